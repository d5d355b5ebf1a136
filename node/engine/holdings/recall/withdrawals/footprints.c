#include "node/engine/holdings/recall/withdrawals/footprints.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/affected/host_state.h"
#include "node/formats/stix/sensitive.h"
#include "node/formats/values/own_list.h"

#include <stdlib.h>
#include <string.h>

SCHEMA(footprint, IS(1), UINT(id_mark), FIXED(author), FIXED(node_id), UINT(seq), UINT(at_ms), BOOL(tellable),
       RECORD(secrecy, secrecy));

static uint64_t mark_of(const struct engine *engine, struct observable term) {
    return store_id_mark(engine->store, term.value) + term.kind;
}

/* --- the values of an object --- */

/* Those of a notification's part are its hosts. */
static enum err values_each(const struct item *item, void (*visit)(void *context, struct observable value), void *context) {
    struct finding row;
    for (size_t i = 0; i < item->observable_count; i++) visit(context, item->observables[i]);
    if (!finding_part_is(item)) return OK;
    struct finding_reader *reader = calloc(1, sizeof *reader);
    if (!reader) return ERR_MEMORY;
    const enum err err = finding_reader_open(reader, item);
    for (size_t i = 0; err == OK && i < reader->count; i++)
        if (finding_reader_row(reader, i, &row)) visit(context, finding_host(&row));
    finding_reader_free(reader);
    free(reader);
    return err == ERR_MEMORY ? err : OK;
}

/* --- writing --- */

struct noting {
    struct engine *engine;
    struct store_batch *batch;
    uint64_t cursor;
    struct buf footprint;
};

static void term_note(void *context, struct observable term) {
    const struct noting *noting = context;
    rows_put(noting->batch, ROW_KEY(ROW_FOOTPRINT, mark_of(noting->engine, term), noting->cursor),
             bytes_of_buf(&noting->footprint));
}

static bool leaves_footprint(const struct engine *engine, const struct withdrawn *object) {
    if (object->cause == TOMBSTONE_EXPIRY || object->cause == TOMBSTONE_RETENTION || object->cause == TOMBSTONE_ERASURE)
        return false;
    if (statement_is(object->item->type)) return false;
    return !list_is_author(object->author) || strcmp(engine_agency_name(engine, object->author), OWN_LIST_AUTHOR) == 0;
}

void footprints_note(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    if (!leaves_footprint(engine, object)) return;
    const struct item *item = object->item;
    struct noting noting = {engine, batch, object->cursor, {0}};
    struct footprint footprint = {.id_mark = store_id_mark(engine->store, item->id),
                                  .seq = object->head->seq,
                                  .at_ms = engine_wall_ms(engine),
                                  .tellable = object->cause == TOMBSTONE_RECALL && sensitive_itself(item) == 0,
                                  .secrecy = secrecy_of_item(engine, item, object->author, NULL)};
    memcpy(footprint.author, object->author, AGENCY_ID_BYTES);
    memcpy(footprint.node_id, object->head->node_id, NODE_ID_BYTES);
    enum err err = footprint_write(&noting.footprint, &footprint);
    if (err == OK) term_note(&noting, (struct observable){.value = item->id});
    if (err == OK) err = values_each(item, term_note, &noting);
    if (err != OK) engine_fail(engine, "a withdrawn object cannot be noted for the ledger: %s", err_text(err));
    buf_free(&noting.footprint);
}

/* --- reading --- */

struct reading {
    struct engine *engine;
    const struct principal *principal; /* null: sees all */
    footprint_visit *visit;
    void *context;
};

static enum err row_read(void *context, const struct stored_row *row) {
    const struct reading *reading = context;
    struct footprint footprint;
    if (!footprint_read(&footprint, row->value)) return ERR_CORRUPT;
    if (!reading->principal || secrecy_shown(reading->engine, reading->principal, &footprint.secrecy))
        reading->visit(reading->context, row->numbers[1], &footprint);
    return OK;
}

enum err footprints_each(struct engine *engine, const struct principal *principal, struct observable term, footprint_visit *visit,
                         void *context) {
    return rows_load(engine->store, ROW_RANGE(ROW_FOOTPRINT, mark_of(engine, term)), row_read,
                     &(struct reading){engine, principal, visit, context});
}

struct recalling {
    const struct engine *engine;
    struct footprint *newest;
};

static void recall_take(void *context, uint64_t, const struct footprint *footprint) {
    const struct recalling *recalling = context;
    const bool recent = footprint->at_ms + TOMBSTONE_KEEP_MS > engine_wall_ms(recalling->engine);
    if (footprint->tellable && recent && footprint->at_ms > recalling->newest->at_ms &&
        !notices_erased(recalling->engine, footprint->id_mark))
        *recalling->newest = *footprint;
}

enum err footprints_recall(struct engine *engine, const struct principal *principal, struct observable value,
                           struct footprint *newest) {
    return footprints_each(engine, principal, value, recall_take, &(struct recalling){engine, newest});
}

/* --- erasing --- */

struct erasing {
    struct store_batch *batch;
    uint64_t mark;
};

static void footprint_drop(void *context, uint64_t cursor, const struct footprint *footprint) {
    const struct erasing *erasing = context;
    rows_erase(erasing->batch, ROW_KEY(ROW_FOOTPRINT, erasing->mark, cursor));
    rows_erase(erasing->batch, ROW_KEY(ROW_FOOTPRINT, footprint->id_mark, cursor)); /* an id may be computed from the value */
}

enum err footprints_person(struct person_query *query) {
    enum err err = OK;
    for (size_t i = 0; query->batch && err == OK && i < query->asked.count; i++) {
        const struct observable term = query->asked.list[i];
        err = footprints_each(query->engine, NULL, term, footprint_drop,
                              &(struct erasing){query->batch, mark_of(query->engine, term)});
    }
    return err;
}
