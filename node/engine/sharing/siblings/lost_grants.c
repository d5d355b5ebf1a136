#include "node/engine/sharing/siblings/lost_grants.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/recall/inherited.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/siblings/suspensions.h"

#include <stdio.h>

#define ACT "grant not restored"

/* A row of ROW_LOST_GRANT. */
struct lost_grant {
    struct origin origin;
    struct bytes record;
};
SCHEMA_FOR(lost_grant);
SCHEMA(lost_grant, IS(1), RECORD(origin, origin), BIN(record));

/* The second reading of the rows. Those of one grant follow each other, the newest first. */
struct lost_grants_walk {
    struct engine *engine;
    uint64_t named; /* the mark of the last grant that was refused */
    size_t refused;
    /* what the row that is being read leaves of its grant, if it also narrows it; kind 0: it does not */
    uint64_t kind;
    struct buf key, narrowed;
};

static uint64_t grant_mark(const struct engine *engine, const struct grant_change *change) {
    return store_id_mark(engine->store, change->key) + change->kind;
}

static void set_aside(struct engine *engine, struct store_batch *batch, unsigned kind, struct bytes value,
                      const struct grant_change *change, const struct origin *origin) {
    SCOPED struct buf record = {0}, row = {0};
    common_record_write(&record, kind, value);
    enum err err = buf_result(&record);
    if (err == OK) err = lost_grant_write(&row, &(struct lost_grant){*origin, bytes_of_buf(&record)});
    if (err == OK)
        rows_put(batch,
                 ROW_KEY(ROW_LOST_GRANT, grant_mark(engine, change), (uint32_t)~change->generation,
                         store_id_mark(engine->store, bytes_of_buf(&row))),
                 bytes_of_buf(&row));
    if (err != OK) engine_notice(engine, "the origin of a change of access cannot be recorded: %s", err_text(err));
}

static void name_once(struct lost_grants_walk *walk, struct store_batch *batch, struct bytes value,
                      const struct grant_change *change) {
    char name[ORIGIN_NAME_BYTES], about[2 * ORIGIN_NAME_BYTES];
    struct pin pin;
    const uint64_t mark = grant_mark(walk->engine, change);
    if (mark == walk->named) return;
    walk->named = mark;
    walk->refused++;
    origin_grant_name(name, walk->engine, change->kind, change->key);
    if (change->kind == ACCESS_PIN && pin_read(&pin, value) && fields_name_valid(pin.name))
        (void)snprintf(name, sizeof name, "%.*s", (int)pin.name.size, (const char *)pin.name.data);
    (void)snprintf(about, sizeof about, "%s %s", origin_kind_name(change->kind), name);
    ledger_act(walk->engine, batch, NULL, ACT, about);
}

static void narrowing_note(struct lost_grants_walk *walk, const struct grant_change *change) {
    buf_clear(&walk->key);
    buf_clear(&walk->narrowed);
    buf_put(&walk->key, change->key);
    origin_take_back(&walk->narrowed, change, change->after);
    if (walk->narrowed.failed || !bytes_equal(bytes_of_buf(&walk->narrowed), change->before)) walk->kind = change->kind;
}

bool lost_grant_refuse(struct engine *engine, struct store_batch *batch, unsigned kind, struct bytes value,
                       const struct grant_change *change, const struct origin *origin) {
    struct lost_grants_walk *walk = origins_of(engine)->walk;
    if (!origin || !engine->unbriefed || sibling_linked(engine, origin->node_id) || !origin_widens(change)) return false;
    if (!walk) {
        set_aside(engine, batch, kind, value, change, origin);
        return true;
    }
    if (common_records_answered(engine) && !inherited_gone(engine, origin->node_id)) return false;
    name_once(walk, batch, value, change);
    narrowing_note(walk, change);
    return true;
}

static enum err row_read_again(void *context, const struct stored_row *stored) {
    struct lost_grants_walk *walk = context;
    struct engine *engine = walk->engine;
    struct lost_grant row;
    if (!lost_grant_read(&row, stored->value)) return ERR_CORRUPT;
    struct store_batch *batch = store_batch_new(engine->store);
    walk->kind = 0;
    enum err err = common_record_take(engine, batch, row.record, &row.origin);
    store_commit(engine->store, batch, 0);
    if (err == OK && (walk->key.failed || walk->narrowed.failed)) err = ERR_MEMORY;
    if (err == OK && walk->kind != 0)
        err = grant_impose(engine, walk->kind, bytes_of_buf(&walk->key), bytes_of_buf(&walk->narrowed), "a restore", true);
    if (err != OK) return err;
    /* The row goes last, so that a crash loses no narrowing. */
    batch = store_batch_new(engine->store);
    rows_drop(batch, stored->key);
    store_commit(engine->store, batch, 0);
    return OK;
}

void lost_grants_settle(struct engine *engine) {
    struct lost_grants_walk walk = {.engine = engine};
    store_wait(engine->store);
    origins_of(engine)->walk = &walk;
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_LOST_GRANT), row_read_again, &walk);
    origins_of(engine)->walk = NULL;
    if (walk.refused > 0)
        engine_notice(engine,
                      "grants since the backup may have been taken back, and are left out: %zu. `comity ledger show --kind act` "
                      "lists each as \"" ACT "\"",
                      walk.refused);
    if (err != OK)
        engine_notice(engine, "the grants since the backup cannot be checked: %s. See `comity grant list`", err_text(err));
    buf_free(&walk.key);
    buf_free(&walk.narrowed);
}
