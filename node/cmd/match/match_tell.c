#include "node/cmd/match/match_tell.h"

#include "gossip/codec/pack.h"
#include "node/base/clock.h"
#include "node/control/requests_observed.h"

#include <stdlib.h>

#define PLACES (2 * MATCH_TELL_MAX)

static size_t place_of(struct observable value) {
    uint64_t hash = 14695981039346656037u ^ value.kind;
    for (size_t i = 0; i < value.value.size; i++) hash = (hash ^ value.value.data[i]) * 1099511628211u;
    return (size_t)(hash >> 20) % PLACES;
}

bool match_tell_add(struct match_tell *tell, struct observable value) {
    if (!tell->values && !(tell->values = calloc(PLACES, sizeof *tell->values))) return false;
    size_t at = place_of(value);
    struct match_told *told = &tell->values[at];
    while (told->lines > 0 && (told->value.kind != value.kind || !bytes_equal(told->value.value, value.value))) {
        at = (at + 1) % PLACES;
        told = &tell->values[at];
    }
    if (told->lines == 0) {
        if (tell->count == MATCH_TELL_MAX) return true;
        uint8_t *copy = malloc(value.value.size + 1);
        if (!copy) return false;
        memcpy(copy, value.value.data, value.value.size);
        told->value = (struct observable){value.kind, bytes_of(copy, value.value.size)};
        tell->count++;
    }
    told->lines++;
    return true;
}

static void forget(struct match_tell *tell) {
    for (size_t i = 0; i < PLACES && tell->count > 0; i++) {
        free((void *)(uintptr_t)tell->values[i].value.value.data);
        tell->values[i] = (struct match_told){0};
    }
    tell->count = 0;
}

enum outcome match_tell_hand(struct match_tell *tell, struct client *client, bool now) {
    enum outcome outcome = OUTCOME_SUCCESS;
    if (tell->count == 0 || (!now && clock_monotonic_ms() < tell->due_ms)) return OUTCOME_SUCCESS;
    for (size_t i = 0; i < PLACES && outcome == OUTCOME_SUCCESS; i++) {
        struct match_told *told = &tell->values[i];
        if (told->lines == 0 || told->handed) continue;
        outcome = client_exchange(client, QUESTION(OBSERVED, ask_observed_tell, told->value, told->lines), NULL, NULL, NULL);
        told->handed = outcome == OUTCOME_SUCCESS;
    }
    if (outcome != OUTCOME_SUCCESS) return outcome;
    forget(tell);
    tell->due_ms = clock_monotonic_ms() + MATCH_TELL_MS;
    return outcome;
}

void match_tell_free(struct match_tell *tell) {
    if (tell->values) forget(tell);
    free(tell->values);
}
