/* A court's order applies to the whole agency: a hold that is set or lifted at one node is set or lifted at all nodes. Each node
   keeps copies of the versions that it has itself. */
#include "node/access/access_files.h"
#include "node/engine/law/evidence/evidence.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/holdings/recall/recalls.h"

void hold_told(struct engine *engine, const struct hold *hold) {
    SCOPED struct buf text = {0};
    (void)hold_write(&text, &(struct hold){hold->id, hold->order, hold->by, .since_ms = hold->since_ms});
    if (!text.failed) access_say(engine, ACCESS_HOLD, hold->id, bytes_of_buf(&text), false);
}

void hold_lift_told(struct engine *engine, struct bytes id) { access_say(engine, ACCESS_HOLD, id, bytes_of(NULL, 0), false); }

/* Waits for the store's pending writes. False: a commit that changes pages is still in progress, so the caller may not start
   another. */
static bool settled(struct engine *engine) {
    engine_settle(engine);
    return !recalls_of(engine)->writing;
}

enum err holds_lift_here(struct engine *engine, const struct bytes *ids, size_t count) {
    struct store_batch *batch = settled(engine) ? store_batch_new(engine->store) : NULL;
    enum err err = batch ? holds_lift(engine, batch, ids, count) : ERR_BUSY;
    if (err == OK) {
        withdraw_commit(engine, batch);
        engine_settle(engine);
    } else if (batch)
        store_batch_free(batch);
    return err;
}

enum err hold_set_here(struct engine *engine, const struct hold *hold) {
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = hold_set(engine, batch, hold);
    if (err != ERR_EXISTS) {
        store_commit(engine->store, batch, 0);
        engine_settle(engine);
    }
    if (err == ERR_EXISTS) store_batch_free(batch);
    return err;
}

static void heard(struct engine *engine, const struct access_line *line) {
    struct hold hold;
    enum err err = ERR_FORMAT;
    if (line->text.size == 0)
        err = holds_lift_here(engine, &line->key, 1);
    else if (hold_read(&hold, line->text) && bytes_equal(hold.id, line->key))
        err = hold_set_here(engine, &hold);
    if (err != OK && err != ERR_EXISTS && err != ERR_NOT_FOUND)
        engine_notice(engine, "a court's order entered at another node of this agency cannot be applied here: %s", err_text(err));
}

/* Announces the holds that the other nodes do not know yet, and lifts the holds that were about to be lifted when this node
   stopped. */
static void unfinished_do(struct engine *engine) {
    const struct records *records = &recalls_of(engine)->holds;
    struct access_line line;
    struct hold hold;
    for (size_t i = records->count; i-- > 0;) {
        if (!hold_read(&hold, records_at(records, i)) || hold.derived) continue;
        if (!access_said(engine, ACCESS_HOLD, hold.id, &line))
            hold_told(engine, &hold);
        else if (line.text.size == 0 && holds_lift_here(engine, &line.key, 1) != OK)
            return;
    }
}

bool holds_share(struct engine *engine) {
    if (!access_due(engine)) return true;
    if (!settled(engine)) return false;
    unfinished_do(engine);
    access_do(engine, ACCESS_HOLD, heard);
    return true;
}
