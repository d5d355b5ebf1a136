#include "node/engine/base/runtime/attempts.h"

#include "node/base/texts.h"

#include <stdlib.h>
#include <string.h>

/* most nodes whose link attempts are tracked; a full table is cleared, which also gets rid of nodes of agencies that are no longer
   pinned */
#define ATTEMPTS_MAX 16384

void attempts_free(struct attempts *attempts) {
    free(attempts->list);
    *attempts = (struct attempts){0};
}

const struct attempt *attempts_find(const struct attempts *attempts, const uint8_t curve_public[static CURVE_KEY_BYTES]) {
    for (size_t i = 0; i < attempts->count; i++)
        if (memcmp(attempts->list[i].curve_public, curve_public, CURVE_KEY_BYTES) == 0) return &attempts->list[i];
    return NULL;
}

/* Finds or adds the record of connection attempts to the peer with this public key. Returns null if memory runs out; then no reason
   for a missing link to that peer is reported. */
static struct attempt *take(struct attempts *attempts, const uint8_t *curve_public) {
    for (size_t i = 0; i < attempts->count; i++)
        if (memcmp(attempts->list[i].curve_public, curve_public, CURVE_KEY_BYTES) == 0) return &attempts->list[i];
    if (attempts->count == ATTEMPTS_MAX) attempts->count = 0;
    struct attempt *grown = array_room(attempts->list, attempts->count, &attempts->capacity, sizeof *grown);
    if (!grown) return NULL;
    attempts->list = grown;
    struct attempt *attempt = &attempts->list[attempts->count++];
    *attempt = (struct attempt){0};
    memcpy(attempt->curve_public, curve_public, CURVE_KEY_BYTES);
    return attempt;
}

void attempts_dial(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES],
                   const char *endpoint) {
    struct attempt *attempt = take(attempts, curve_public);
    if (!attempt) return;
    attempt->trying = link;
    attempt->up = false;
    text_cut_copy(attempt->endpoint, sizeof attempt->endpoint, bytes_of_text(endpoint));
}

void attempts_up(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES]) {
    struct attempt *attempt = take(attempts, curve_public);
    if (!attempt) return;
    attempt->trying = link;
    attempt->up = true;
}

void attempts_entry(struct attempts *attempts, const uint8_t curve_public[static CURVE_KEY_BYTES], uint64_t written_ms) {
    struct attempt *attempt = take(attempts, curve_public);
    if (attempt && written_ms > attempt->entry_ms) attempt->entry_ms = written_ms;
}

bool attempts_log(struct attempts *attempts, const uint8_t curve_public[static CURVE_KEY_BYTES]) {
    struct attempt *attempt = take(attempts, curve_public);
    if (!attempt || attempt->logged) return false;
    attempt->logged = true;
    return true;
}

void attempts_open(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES], uint64_t now_ms) {
    struct attempt *attempt = take(attempts, curve_public);
    if (!attempt) return;
    if (attempt->trying == link) attempt->trying = 0;
    attempt->open = link;
    attempt->opened_ms = now_ms;
    attempt->failing_ms = 0;
    attempt->logged = false;
    attempt->reach = REACH_UNKNOWN;
    attempt->why[0] = 0;
}

static void ended(struct attempts *attempts, uint32_t link, enum reach reach, struct bytes why, uint64_t now_ms) {
    for (size_t i = 0; link != 0 && i < attempts->count; i++) {
        struct attempt *attempt = &attempts->list[i];
        bool was_open = attempt->open == link;
        if (!was_open && attempt->trying != link) continue;
        if (was_open)
            (attempt->open = 0);
        else
            (attempt->trying = 0);
        /* another link to the node is still open, so do not record why this link or connection attempt ended */
        if (attempt->open) return;
        attempt->ended = was_open;
        attempt->ended_ms = now_ms;
        if (was_open) attempt->linked_ms = now_ms;
        /* A node that has answered under its key is there, whatever became of the link. */
        const bool failed = !was_open && reach != REACH_UNKNOWN && reach != REACH_FULL && reach != REACH_HANDSHAKE;
        if (failed && attempt->failing_ms == 0) attempt->failing_ms = now_ms;
        attempt->reach = reach;
        text_cut_copy(attempt->why, sizeof attempt->why, why);
        return;
    }
}

void attempts_close(struct attempts *attempts, uint32_t link, const char *why, uint64_t now_ms) {
    bool up = true;
    for (size_t i = 0; i < attempts->count; i++)
        if (attempts->list[i].trying == link) up = attempts->list[i].up;
    /* If we close a link before its handshake is complete, the reason is always that the peer did not answer. */
    ended(attempts, link, up ? REACH_UNKNOWN : REACH_SILENT, up ? bytes_of_text(why) : bytes_of(NULL, 0), now_ms);
}

void attempts_down(struct attempts *attempts, uint32_t link, struct bytes why, uint64_t now_ms) {
    enum reach reach = reach_of(why);
    ended(attempts, link, reach, reach == REACH_UNKNOWN ? why : bytes_of(NULL, 0), now_ms);
}

void attempts_forget(struct attempts *attempts, const struct agency *agency) {
    for (struct attempt *attempt = attempts->list; attempt < attempts->list + attempts->count; attempt++)
        for (size_t i = 0; i < agency->node_count; i++) {
            if (memcmp(attempt->curve_public, agency->nodes[i].curve_public, CURVE_KEY_BYTES) != 0) continue;
            attempt->reach = REACH_UNKNOWN;
            attempt->why[0] = 0;
            attempt->failing_ms = 0;
        }
}
