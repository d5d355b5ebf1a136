#include "node/apps/logs/cmd/match_tell.h"

#include "gossip/codec/pack.h"
#include "node/base/clock.h"
#include "node/apps/logs/requests.h"

#include <stdlib.h>

struct match_told {
    uint64_t hash;
    struct observable value; /* the value that was seen; this struct owns its bytes */
    uint64_t lines;
    /* this value's count of log lines was already sent to the node, so it is not sent again when a failed report is repeated */
    bool handed;
};

bool match_tell_add(struct match_tell *tell, struct observable value) {
    const uint64_t hash = hashtable_hash(value.value) + value.kind;
    struct match_told *told = hashtable_find(&tell->values, hash);
    if (!told) {
        if (tell->values.count == MATCH_TELL_MAX) return true;
        uint8_t *copy = malloc(value.value.size + 1);
        if (!copy || !(told = hashtable_add(&tell->values, sizeof *told, hash))) {
            free(copy);
            return false;
        }
        memcpy(copy, value.value.data, value.value.size);
        told->value = (struct observable){value.kind, bytes_of(copy, value.value.size)};
    }
    told->lines++;
    return true;
}

static void forget(struct match_tell *tell) {
    for (struct match_told *told = NULL; (told = hashtable_each(&tell->values, told));)
        free((void *)(uintptr_t)told->value.value.data);
    hashtable_free(&tell->values);
}

enum outcome match_tell_hand(struct match_tell *tell, struct client *client, bool now) {
    enum outcome outcome = OUTCOME_SUCCESS;
    if (tell->values.count == 0 || (!now && clock_monotonic_ms() < tell->due_ms)) return OUTCOME_SUCCESS;
    for (struct match_told *told = NULL; outcome == OUTCOME_SUCCESS && (told = hashtable_each(&tell->values, told));) {
        if (told->handed) continue;
        outcome = client_exchange(client, QUESTION(OBSERVED, ask_observed_tell, told->value, told->lines), NULL, NULL, NULL);
        told->handed = outcome == OUTCOME_SUCCESS;
    }
    if (outcome != OUTCOME_SUCCESS) return outcome;
    forget(tell);
    tell->due_ms = clock_monotonic_ms() + MATCH_TELL_MS;
    return outcome;
}

void match_tell_free(struct match_tell *tell) { forget(tell); }
