#include "node/apps/logs/cmd/match_remember.h"

#include "crypto/bisect.h"
#include "crypto/units.h"
#include "gossip/codec/pack.h"
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/apps/logs/cmd/match_logs.h"
#include "node/apps/logs/requests.h"
#include "node/store/observed_file.h"

#include <poll.h>
#include <stdlib.h>
#include <sys/param.h>

#define KEPT_MAX   (1u << 20) /* fingerprints (25 MB) */
#define PART_COUNT (128u * 1024)
#define BUSY_MS    200
#define BUSY_MAX   150 /* the most retries while the node is busy */

/* With `past`, a day that the node does not keep is no error. */
static enum outcome day_ask(struct match_remember *remember, uint32_t day, bool past) {
    const struct ask_verb_number ask = {asked_text("begin"), day};
    struct told_observed_day told = {0};
    struct link_end end = {0};
    const enum err lost =
        link_ask(&remember->client.link, QUESTION_OF(OBSERVED, ask_verb_number, &ask, TOLD(told_observed_day, &told)), &end);
    if (past && lost == OK && end.err == ERR_RANGE) remember->too_old = day;
    if (lost != OK || end.err != OK)
        return past && remember->too_old == day ? OUTCOME_SUCCESS : client_ended(&remember->client, lost, &end);
    if (day == 0) {
        remember->today = (uint32_t)told.day;
        remember->today_ends_ms = (clock_wall_ms() / DAY_MS + 1) * DAY_MS;
    }
    struct match_day *days = array_room(remember->days, remember->day_count, &remember->day_capacity, sizeof *days);
    if (!days) return client_lost(&remember->client, ERR_MEMORY);
    remember->days = days;
    remember->current = &days[remember->day_count++];
    *remember->current = (struct match_day){.day = (uint32_t)told.day};
    memcpy(remember->current->key, told.key, sizeof told.key);
    return OUTCOME_SUCCESS;
}

enum outcome match_remember_open(struct match_remember *remember, const struct invocation *invocation, uint32_t day) {
    *remember = (struct match_remember){.wanted_day = day, .due_ms = clock_monotonic_ms() + MATCH_REMEMBER_MS};
    const enum outcome outcome = client_open(&remember->client, invocation);
    return outcome == OUTCOME_SUCCESS ? day_ask(remember, day, false) : outcome;
}

void match_remember_close(struct match_remember *remember) {
    client_close(&remember->client);
    for (size_t i = 0; i < remember->day_count; i++) {
        hashtable_free(&remember->days[i].counts);
        memset(remember->days[i].key, 0, sizeof remember->days[i].key);
    }
    free(remember->days);
}

enum outcome match_remember_lines(struct match_remember *remember, struct bytes lines, uint32_t *dated, size_t *size) {
    const uint64_t now_ms = clock_wall_ms();
    enum outcome outcome = OUTCOME_SUCCESS;
    while (remember->wanted_day == 0 && now_ms >= remember->today_ends_ms) {
        outcome = day_ask(remember, 0, false);
        if (outcome != OUTCOME_SUCCESS && !match_logs_await(remember->logs, &remember->client, outcome)) return outcome;
    }
    const uint32_t today = remember->today;
    const bool reads = remember->wanted_day == 0 && !remember->logs->follow;
    uint32_t day = remember->wanted_day != 0 ? remember->wanted_day : *dated != 0 ? *dated : today;
    uint64_t count = 0;
    *size = lines.size;
    for (struct bytes rest = lines; reads && rest.size > 0; count++) {
        const size_t at = lines.size - rest.size;
        const uint64_t ms = line_time_of(&remember->time, fields_split(&rest, '\n'), now_ms);
        const uint32_t own = ms < DAY_MS ? day : (uint32_t)MIN(ms / DAY_MS, today);
        if (own != day && at > 0) {
            *size = at;
            break;
        }
        if (ms >= DAY_MS) *dated = day = own;
    }
    remember->current = NULL;
    for (size_t i = remember->day_count; i-- > 0 && !remember->current;)
        if (remember->days[i].day == day) remember->current = &remember->days[i];
    while (!remember->current && day > remember->too_old) {
        outcome = day_ask(remember, day, day < today);
        if (!match_logs_await(remember->logs, &remember->client, outcome)) break;
    }
    if (!remember->current) remember->too_old_lines += count;
    return outcome;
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

static enum outcome part_hand(struct match_remember *remember, uint32_t day, const uint64_t *entries, size_t count) {
    struct link_end end = {.err = ERR_BUSY};
    struct buf part = {0};
    for (size_t i = 0; i < count; i++) buf_put_u64(&part, entries[i]);
    for (unsigned tries = 0; end.err == ERR_BUSY && tries < BUSY_MAX; tries++) {
        if (tries > 0) poll(NULL, 0, BUSY_MS);
        const struct ask_observed_put put = {day, bytes_of_buf(&part)};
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

static enum outcome day_hand(struct match_remember *remember, struct match_day *day) {
    enum outcome outcome = OUTCOME_SUCCESS;
    if (day->counts.count == 0) return outcome;
    uint64_t *sorted = sorted_make(&day->counts);
    if (!sorted) return command_fail(remember->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    for (size_t at = 0; at < day->counts.count && outcome == OUTCOME_SUCCESS; at += PART_COUNT) {
        do {
            outcome = part_hand(remember, day->day, sorted + at, MIN(day->counts.count - at, PART_COUNT));
        } while (match_logs_await(remember->logs, &remember->client, outcome));
    }
    free(sorted);
    hashtable_free(&day->counts);
    return outcome;
}

enum outcome match_remember_hand(struct match_remember *remember, bool now) {
    enum outcome outcome = OUTCOME_SUCCESS;
    if (!now && clock_monotonic_ms() < remember->due_ms) return outcome;
    for (size_t i = 0; i < remember->day_count && outcome == OUTCOME_SUCCESS; i++) outcome = day_hand(remember, &remember->days[i]);
    remember->kept = 0;
    remember->due_ms = clock_monotonic_ms() + MATCH_REMEMBER_MS;
    return outcome;
}

enum outcome match_remember_add(struct match_remember *remember, struct bytes fingerprints) {
    for (size_t i = 0; i + 8 <= fingerprints.size; i += 8) {
        uint64_t fingerprint;
        memcpy(&fingerprint, fingerprints.data + i, sizeof fingerprint);
        /* skip the fingerprint 0 (that of the address 0.0.0.0), because 0 marks a free slot in the hash table */
        if (fingerprint == 0) continue;
        struct counted *row = hashtable_put(&remember->current->counts, sizeof *row, fingerprint);
        if (!row) return command_fail(remember->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        remember->kept += row->count == 0;
        if (row->count < UINT32_MAX) row->count++;
        const enum outcome outcome = remember->kept < KEPT_MAX ? OUTCOME_SUCCESS : match_remember_hand(remember, true);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
    return OUTCOME_SUCCESS;
}
