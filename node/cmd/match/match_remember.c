#include "node/cmd/match/match_remember.h"

#include "crypto/bisect.h"
#include "crypto/units.h"
#include "gossip/codec/pack.h"
#include "node/base/clock.h"
#include "node/cmd/match/match_logs.h"
#include "node/control/requests_observed.h"
#include "node/store/observed_file.h"

#include <poll.h>
#include <stdlib.h>

#define KEPT_MAX   (1u << 20) /* fingerprints (25 MB) */
#define PART_COUNT (128u * 1024)
#define BUSY_MS    200
#define BUSY_MAX   150 /* the most retries while the node is busy */

static uint32_t today(void) { return (uint32_t)(clock_wall_ms() / DAY_MS); }

static enum outcome key_ask(struct match_remember *remember) {
    const struct ask_verb_number ask = {asked_text("begin"), remember->wanted_day};
    struct told_observed_day told = {0};
    enum outcome outcome = client_exchange(
        &remember->client, QUESTION_OF(OBSERVED, ask_verb_number, &ask, TOLD(told_observed_day, &told)), NULL, NULL, NULL);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    remember->day = (uint32_t)told.day;
    memcpy(remember->key, told.key, sizeof remember->key);
    return outcome;
}

enum outcome match_remember_open(struct match_remember *remember, const struct invocation *invocation, uint32_t day) {
    *remember = (struct match_remember){.wanted_day = day, .due_ms = clock_monotonic_ms() + MATCH_REMEMBER_MS};
    enum outcome outcome = client_open(&remember->client, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return key_ask(remember);
}

void match_remember_close(struct match_remember *remember) {
    client_close(&remember->client);
    hashtable_free(&remember->counts);
    memset(remember->key, 0, sizeof remember->key);
}

/* --- sending fingerprints to the node --- */

struct __attribute__((packed)) counted {
    uint64_t fingerprint;
    uint32_t count;
};

/* Returns the fingerprints, sorted; null without memory. Each gets a code for how often it was seen in its last byte. */
static uint64_t *sorted_make(const struct hashtable *counts) {
    uint64_t *sorted = malloc(counts->count * sizeof *sorted);
    size_t count = 0;
    if (!sorted) return NULL;
    for (const struct counted *row = NULL; (row = hashtable_each(counts, row));)
        sorted[count++] = row->fingerprint | observed_often(row->count);
    qsort(sorted, count, sizeof *sorted, u64_order);
    return sorted;
}

static enum outcome part_hand(struct match_remember *remember, const uint64_t *entries, size_t count) {
    struct link_end end = {.err = ERR_BUSY};
    struct buf part = {0};
    for (size_t i = 0; i < count; i++) buf_put_u64(&part, entries[i]);
    for (unsigned tries = 0; end.err == ERR_BUSY && tries < BUSY_MAX; tries++) {
        if (tries > 0) poll(NULL, 0, BUSY_MS);
        const struct ask_observed_put put = {remember->day, bytes_of_buf(&part)};
        enum err err =
            part.failed ? ERR_MEMORY : link_ask(&remember->client.link, QUESTION_OF(OBSERVED, ask_observed_put, &put), &end);
        if (err != OK) {
            buf_free(&part);
            return client_lost(&remember->client, err);
        }
    }
    buf_free(&part);
    return client_ended(&remember->client, OK, &end);
}

enum outcome match_remember_hand(struct match_remember *remember, bool now, bool *fresh) {
    enum outcome outcome = OUTCOME_SUCCESS;
    bool over = remember->wanted_day == 0 && today() != remember->day;
    *fresh = false;
    if (!now && !over && clock_monotonic_ms() < remember->due_ms) return OUTCOME_SUCCESS;
    if (remember->counts.count > 0) {
        uint64_t *sorted = sorted_make(&remember->counts);
        if (!sorted) return command_fail(remember->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        for (size_t at = 0; at < remember->counts.count && outcome == OUTCOME_SUCCESS; at += PART_COUNT) {
            const size_t count = remember->counts.count - at < PART_COUNT ? remember->counts.count - at : PART_COUNT;
            do {
                outcome = part_hand(remember, sorted + at, count);
            } while (match_logs_await(remember->logs, &remember->client, outcome));
        }
        free(sorted);
        hashtable_clear(&remember->counts);
    }
    remember->due_ms = clock_monotonic_ms() + MATCH_REMEMBER_MS;
    if (outcome != OUTCOME_SUCCESS || !over) return outcome;
    *fresh = true;
    do {
        outcome = key_ask(remember);
    } while (match_logs_await(remember->logs, &remember->client, outcome));
    return outcome;
}

enum outcome match_remember_add(struct match_remember *remember, struct bytes fingerprints) {
    for (size_t i = 0; i + 8 <= fingerprints.size; i += 8) {
        uint64_t fingerprint;
        memcpy(&fingerprint, fingerprints.data + i, sizeof fingerprint);
        /* skip the fingerprint 0 (that of the address 0.0.0.0), because 0 marks a free slot in the hash table */
        if (fingerprint == 0) continue;
        struct counted *row = hashtable_put(&remember->counts, sizeof *row, fingerprint);
        if (!row) return command_fail(remember->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        if (row->count < UINT32_MAX) row->count++;
        if (remember->counts.count < KEPT_MAX) continue;
        /* set if the daily key for hashing values has changed; ignored here, because a change of day is handled between two chunks
           of a log */
        bool fresh;
        uint32_t wanted = remember->wanted_day;
        remember->wanted_day = remember->day;
        enum outcome outcome = match_remember_hand(remember, true, &fresh);
        remember->wanted_day = wanted;
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
    return OUTCOME_SUCCESS;
}
