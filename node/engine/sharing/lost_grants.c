#include "node/engine/sharing/lost_grants.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/memory/memory_sync.h"
#include "node/engine/recall/inherited.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/sharing/common_records.h"
#include "node/store/keys.h"

#include <inttypes.h>
#include <stdio.h>

/* A row of META_LOST_GRANT. */
struct lost_grant {
    struct origin origin;
    struct bytes record;
};
SCHEMA_FOR(lost_grant);
SCHEMA(lost_grant, IS(1), RECORD(origin, origin), BIN(record));

/* The second reading of the rows. */
struct lost_grants_walk {
    struct engine *engine;
    struct store_batch *batch;
    uint64_t named; /* the mark of the grant in the last notice; the rows of one grant follow each other */
};

static uint64_t grant_mark(const struct engine *engine, const struct grant_change *change) {
    return store_id_mark(engine->store, change->key) + change->kind;
}

static void set_aside(struct engine *engine, struct store_batch *batch, unsigned kind, struct bytes value,
                      const struct grant_change *change, const struct origin *origin) {
    char name[STORE_META_KEY_BYTES_MAX + 1];
    struct buf record = {0}, row = {0};
    common_record_write(&record, kind, value);
    enum err err = buf_result(&record);
    if (err == OK) err = lost_grant_write(&row, &(struct lost_grant){*origin, bytes_of_buf(&record)});
    (void)snprintf(name, sizeof name, META_LOST_GRANT "%016" PRIx64 "/%016" PRIx64, grant_mark(engine, change),
                   store_id_mark(engine->store, bytes_of_buf(&row)));
    if (err == OK) store_batch_meta(batch, name, bytes_of_buf(&row));
    if (err != OK) engine_notice(engine, "the origin of a change of access cannot be recorded: %s", err_text(err));
    buf_free(&record);
    buf_free(&row);
}

static void name_once(struct lost_grants_walk *walk, const struct grant_change *change) {
    char name[ORIGIN_NAME_BYTES];
    const uint64_t mark = grant_mark(walk->engine, change);
    if (mark == walk->named) return;
    walk->named = mark;
    origin_grant_name(name, walk->engine, change->kind, change->key);
    engine_notice(walk->engine,
                  "a grant since the backup is not restored, since it may have been taken back: %s %s. See `comity grant list`",
                  origin_kind_name(change->kind), name);
}

bool lost_grant_refuse(struct engine *engine, struct store_batch *batch, unsigned kind, struct bytes value,
                       const struct grant_change *change, const struct origin *origin) {
    struct lost_grants_walk *walk = origins_of(engine)->walk;
    if (!origin || !engine->unbriefed || sibling_linked(engine, origin->node_id) || !origin_widens(change)) return false;
    if (walk && !inherited_gone(engine, origin->node_id)) return false;
    if (walk)
        name_once(walk, change);
    else
        set_aside(engine, batch, kind, value, change, origin);
    return true;
}

static enum err row_read_again(void *context, const char *key, struct bytes value) {
    const struct lost_grants_walk *walk = context;
    struct lost_grant row;
    if (!lost_grant_read(&row, value)) return ERR_CORRUPT;
    store_batch_meta_delete(walk->batch, key);
    return common_record_take(walk->engine, walk->batch, row.record, &row.origin);
}

void lost_grants_settle(struct engine *engine) {
    store_wait(engine->store);
    struct lost_grants_walk walk = {engine, store_batch_new(engine->store), 0};
    origins_of(engine)->walk = &walk;
    const enum err err = walk.batch ? meta_load(engine->store, META_LOST_GRANT, row_read_again, &walk) : ERR_MEMORY;
    origins_of(engine)->walk = NULL;
    if (walk.batch) store_commit(engine->store, walk.batch, 0);
    if (err != OK)
        engine_notice(engine, "the grants since the backup cannot be checked: %s. See `comity grant list`", err_text(err));
}
