#include "node/engine/base/ownlog/prekeys.h"

#include "crypto/keyfile.h"
#include "crypto/units.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/runtime/records.h"

#include <string.h>

#define SAVE_MS  (10ull * 60000)
#define STILL_MS (25 * HOUR_MS)

/* Returns the time between two rotations of this node's short-lived key. */
static uint64_t every_ms(const struct engine *engine) {
    uint64_t days = (gossip_log_count(engine->gossip) + PREKEYS_NODES_EACH - 1) / PREKEYS_NODES_EACH;
    return days < 1 ? DAY_MS : days * DAY_MS < PREKEY_ROTATE_MS ? days * DAY_MS : PREKEY_ROTATE_MS;
}

bool prekeys_due(struct engine *engine, const struct prekey *newest, uint64_t now_ms) {
    const struct prekeys *prekeys = prekeys_of(engine);
    if (!newest || prekey_rotate_due(newest, now_ms)) return true;
    if (now_ms < newest->created_ms + every_ms(engine) || prekeys->counted_ms == 0) return false;
    /* The key file holds at most eight prekeys, so make a new one only if there is room for it. */
    return newest->id - (prekeys->over > 0 ? prekeys->over - 1 : 0) < KEYFILE_PREKEYS_MAX;
}

static void ages_keep(struct engine *engine) {
    struct prekeys *prekeys = prekeys_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf value = {0};
    buf_put_u64(&value, prekeys->together_ms);
    for (size_t i = 0; i < prekeys->count; i++) {
        buf_put_u32(&value, prekeys->noted[i].id);
        buf_put_u64(&value, prekeys->noted[i].at_ms);
    }
    if (!value.failed) rows_put(batch, ROW_KEY(ROW_PREKEY_TIME), bytes_of_buf(&value));
    store_commit(engine->store, batch, 0);
    prekeys->kept_ms = prekeys->together_ms;
}

/* Records when this node's newest short-lived key first appeared. Returns true if there is a new key. */
static bool newest_note(struct engine *engine) {
    struct prekeys *prekeys = prekeys_of(engine);
    const struct prekey *newest = gossip_prekey(engine->gossip, engine->node_id);
    if (!newest || (prekeys->count > 0 && prekeys->noted[prekeys->count - 1].id >= newest->id)) return false;
    if (prekeys->count == PREKEYS_NOTED) memmove(prekeys->noted, prekeys->noted + 1, --prekeys->count * sizeof *prekeys->noted);
    prekeys->noted[prekeys->count].id = newest->id;
    prekeys->noted[prekeys->count++].at_ms = prekeys->together_ms;
    return true;
}

/* Records the time at which this node last deleted old prekeys. An epoch that was made well before that time and arrives only now
   can no longer be opened, because its prekey is gone. */
static void gone_note(struct engine *engine) {
    struct prekeys *prekeys = prekeys_of(engine);
    if (prekeys->over <= prekeys->gone[0]) return;
    struct store_batch *batch = store_batch_new(engine->store);
    prekeys->gone[0] = prekeys->over;
    prekeys->gone[1] = engine_wall_ms(engine);
    rows_put_numbers(batch, ROW_KEY(ROW_PREKEY_GONE), prekeys->gone, 2);
    store_commit(engine->store, batch, 0);
}

uint32_t prekeys_minute(struct engine *engine, uint64_t monotonic_ms, bool together) {
    struct prekeys *prekeys = prekeys_of(engine);
    uint64_t payloads;
    const bool behind = !gossip_entries_here(engine->gossip, &payloads) || payloads > 0;
    /* Add the time since the last call to the total time for which this node has been linked, which decides when old prekeys are
       deleted. A gap longer than STILL_MS is not added, because the machine cannot have been linked all that time. */
    uint64_t passed_ms = together && prekeys->counted_ms ? monotonic_ms - prekeys->counted_ms : 0;
    if (passed_ms > STILL_MS) passed_ms = 0;
    /* While this node still lacks data that peers have announced, time counts half towards the deletion of old prekeys. It must not
       stop counting, because any member can announce data that never comes. */
    prekeys->together_ms += behind ? passed_ms / 2 : passed_ms;
    prekeys->counted_ms = together ? monotonic_ms : 0;
    if (newest_note(engine) || prekeys->together_ms >= prekeys->kept_ms + SAVE_MS) ages_keep(engine);
    prekeys->over = 0;
    for (size_t i = 0; i < prekeys->count; i++)
        if (prekeys->together_ms >= prekeys->noted[i].at_ms + WEEK_MS) prekeys->over = prekeys->noted[i].id;
    gone_note(engine);
    return prekeys->over;
}

enum err prekeys_load(struct engine *engine) {
    struct prekeys *prekeys = prekeys_of(engine);
    SCOPED struct buf value = {0};
    bool found;
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_PREKEY_TIME), &value, &found);
    struct cursor cursor = cursor_of(bytes_of_buf(&value));
    if (found) prekeys->together_ms = prekeys->kept_ms = cursor_u64(&cursor);
    while (err == OK && cursor.left >= 12 && prekeys->count < PREKEYS_NOTED) {
        prekeys->noted[prekeys->count].id = cursor_u32(&cursor);
        prekeys->noted[prekeys->count++].at_ms = cursor_u64(&cursor);
    }
    return found ? rows_get_numbers(engine->store, ROW_KEY(ROW_PREKEY_GONE), prekeys->gone, 2, NULL) : err;
}
