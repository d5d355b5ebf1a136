#include "node/engine/sharing/siblings/origins.h"

#include "gossip/codec/schema_table.h"
#include "node/access/changed_by.h"
#include "node/base/dir.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/descent.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/siblings/unapplied.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <string.h>

SCHEMA(grant_change, UINT(kind, 1, 255), BIN(key), UINT(generation), BIN(before), BIN(after));
SCHEMA(origin, FIXED(node_id), LINE_CHARS(by), BOOL(maker));
SCHEMA_WITH(origin_row, 5, NULL, IS(1), RECORD(change, grant_change), RECORD(origin, origin), UINT(at_ms), BOOL(reviewed),
            BOOL(inherited));

/* The body of a statement of type ORIGIN_TYPE: a changed record that this agency's nodes share, such as a token's line, and the
   principal who changed it. */
struct change_said {
    char by[PRINCIPAL_TEXT_BYTES];
    struct bytes record;
};
SCHEMA_FOR(change_said);
SCHEMA(change_said, IS(1), LINE_CHARS(by), BIN(record));

/* --- rows --- */

static uint64_t mark_of(uint64_t kind, struct bytes key) { return dialogue_mark(key) << 8 | kind; }

uint64_t origin_kind_at(const struct engine *engine, size_t index) { return origins_of(engine)->rows.rows[index].mark & UINT8_MAX; }

bool origin_at(const struct engine *engine, size_t index, struct origin_row *out) {
    return origin_row_read(out, records_at(&origins_of(engine)->rows, index));
}

static void login_take(void *context, enum access_file kind, uint32_t login) {
    char by[PRINCIPAL_TEXT_BYTES];
    struct principal principal;
    principal_of_login(&principal, login);
    principal_text(by, &principal);
    origins_asked(context, kind, by);
}

enum err origins_load(struct engine *engine) {
    struct records *rows = &origins_of(engine)->rows;
    struct origin_row row;
    rows->max = rows->each_max = SIZE_MAX;
    origins_of(engine)->changed = true;
    enum err err = changed_by_take(engine->settings.dir, login_take, engine);
    if (err != OK) engine_notice(engine, "the file \"" CHANGED_BY_FILE "\" cannot be used: %s", err_text(err));
    err = records_load(rows, engine->store, ROW_ORIGIN, engine->agency_id);
    for (size_t i = 0; i < rows->count; i++)
        if (origin_at(engine, i, &row)) rows->rows[i].mark = mark_of(row.change.kind, row.change.key);
    return err;
}

void origins_free(struct engine *engine) {
    records_free(&origins_of(engine)->rows);
    records_index_free(&origins_of(engine)->index);
}

static size_t row_keys(const struct records *records, size_t at, uint64_t out[static RECORDS_KEYS_MAX]) {
    out[0] = records->rows[at].mark;
    return 1;
}

size_t origin_next(const struct engine *engine, size_t at, uint64_t kind, struct bytes key, struct origin_row *out) {
    const struct records *rows = &origins_of(engine)->rows;
    const uint64_t mark = mark_of(kind, key);
    for (; (at = records_index_next(&origins_of(engine)->index, rows, row_keys, mark, at)) < rows->count; at++)
        if (origin_at(engine, at, out) && out->change.kind == kind && bytes_equal(out->change.key, key)) return at;
    return SIZE_MAX;
}

static enum err row_add(struct engine *engine, struct store_batch *batch, const struct origin_row *row) {
    struct records *rows = &origins_of(engine)->rows;
    const struct records_cause cause = {engine->agency_id, NULL, NULL};
    enum err err = records_keep(rows, batch, SIZE_MAX, origin_row_schema(), row, &cause);
    if (err == OK) rows->rows[rows->count - 1].mark = mark_of(row->change.kind, row->change.key);
    origins_of(engine)->changed = true;
    return err;
}

enum err origin_add(struct engine *engine, struct store_batch *batch, const struct origin_row *row) {
    struct origin_row held;
    for (size_t i = 0; (i = origin_next(engine, i, row->change.kind, row->change.key, &held)) != SIZE_MAX; i++)
        if (memcmp(held.origin.node_id, row->origin.node_id, NODE_ID_BYTES) == 0 &&
            held.change.generation == row->change.generation && bytes_equal(held.change.after, row->change.after))
            return OK;
    return row_add(engine, batch, row);
}

void origins_forget_gone(struct engine *engine, struct store_batch *batch, uint64_t kind) {
    struct origin_row row;
    SCOPED struct buf state = {0};
    for (size_t i = origins_of(engine)->rows.count; i-- > 0;) {
        buf_clear(&state);
        if (!origin_at(engine, i, &row) || row.change.kind != kind) continue;
        if (grant_state(&state, engine, kind, row.change.key) == OK && state.size == 0)
            records_drop(&origins_of(engine)->rows, batch, i);
    }
}

/* Does the state `now` still have something that the change added? */
static bool is_in_force(const struct grant_change *change, struct bytes now) {
    SCOPED struct buf narrowed = {0};
    origin_take_back(&narrowed, change, now);
    return narrowed.failed || !bytes_equal(bytes_of_buf(&narrowed), now);
}

bool origin_widens(const struct grant_change *change) { return is_in_force(change, change->after); }

/* --- spent changes --- */

/* A thief widens a token, grants something with it at another node, and narrows it again. That grant may arrive last, and must
   still descend from the stolen node (descent.h). So an account keeps each node's first row, and those whose maker is unknown. */
static bool descent_needs(const struct engine *engine, size_t index, const struct origin_row *row) {
    struct origin_row earlier;
    if (row->reviewed || (row->change.kind != ACCESS_TOKENS && row->change.kind != ACCESS_RIGHTS)) return false;
    for (size_t i = 0; row->origin.maker && (i = origin_next(engine, i, row->change.kind, row->change.key, &earlier)) < index; i++)
        if (earlier.origin.maker && !earlier.reviewed && memcmp(earlier.origin.node_id, row->origin.node_id, NODE_ID_BYTES) == 0)
            return false;
    return true;
}

static bool is_spent(const struct engine *engine, size_t index, const struct origin_row *row, struct bytes now) {
    return origin_kind_spends(row->change.kind) && !is_in_force(&row->change, now) && !descent_needs(engine, index, row);
}

void origins_work(struct engine *engine) {
    struct origins *origins = origins_of(engine);
    struct origin_row row;
    struct access_line line;
    bool some = false;
    if (origins->swept) return;
    origins->swept = true;
    for (size_t i = 0; i < origins->rows.count; i++) {
        /* The change that made a grant lasts as long as the grant. */
        if (!origin_at(engine, i, &row) || row.change.before.size == 0) continue;
        some |= origins->rows.rows[i].gone =
            access_said(engine, row.change.kind, row.change.key, &line) && is_spent(engine, i, &row, line.text);
    }
    if (!some) return;
    struct store_batch *batch = store_batch_new(engine->store);
    records_sweep(&origins->rows, batch);
    store_commit(engine->store, batch, 0);
}

/* --- the principal of a local change --- */

void origins_asked(struct engine *engine, uint64_t kind, const char *by) {
    char *known = origins_of(engine)->asked_by[kind];
    const size_t size = strlen(known);
    /* If several principals make changes in one round of the loop, or while the node is stopped, it is unknown who made which, so
       record all their names: "A or B". */
    if (strcmp(known, by) != 0) snprintf(known + size, PRINCIPAL_TEXT_BYTES - size, "%s%s", size > 0 ? LEDGER_MADE_OR : "", by);
}

void origins_asked_by(struct engine *engine, uint64_t kind, const struct client *client) {
    char by[PRINCIPAL_TEXT_BYTES];
    struct origins *origins = origins_of(engine);
    principal_text(by, &client->principal);
    if (!origins->asked_by[kind][0] || origins->narrowing[kind]) origins->narrowing[kind] = acting_without(engine, REQUEST_WIDENS);
    origins_asked(engine, kind, by);
}

void origins_asked_end(struct engine *engine, uint64_t kind) {
    origins_of(engine)->asked_by[kind][0] = 0;
    origins_of(engine)->narrowing[kind] = NULL;
}

struct origin origin_here(const struct engine *engine, uint64_t kind) {
    struct origin origin = {.maker = true};
    memcpy(origin.node_id, engine->node_id, NODE_ID_BYTES);
    memcpy(origin.by, origins_of(engine)->asked_by[kind], sizeof origin.by);
    return origin;
}

/* --- recording --- */

static void ledger_write(struct engine *engine, struct store_batch *batch, const char *act, const struct grant_change *change,
                         const struct origin *origin) {
    char name[ORIGIN_NAME_BYTES], node[9], about[ORIGIN_NAME_BYTES + PRINCIPAL_TEXT_BYTES + 64];
    origin_grant_name(name, engine, change->kind, change->key);
    hex_encode(node, bytes_of(origin->node_id, 4));
    snprintf(about, sizeof about, "%s %s%s%s%s%s", origin_kind_name(change->kind), name,
             origin->maker ? LEDGER_MADE_AT : LEDGER_MADE_FROM, node, origin->by[0] ? LEDGER_MADE_BY : "", origin->by);
    ledger_act(engine, batch, NULL, act, about);
}

enum err origin_note(struct engine *engine, struct store_batch *batch, const struct grant_change *change,
                     const struct origin *origin) {
    /* An empty new state normally means that the grant was removed. But an empty policy means that the defaults apply, and an empty
       limit or standing that a partner's rights are wider. */
    const bool removable = change->kind != ACCESS_POLICY && change->kind != ACCESS_LIMIT && change->kind != ACCESS_STANDING;
    const bool removed = removable && change->after.size == 0;
    const bool begins_anew = removable ? removed || change->before.size == 0 : change->kind == ACCESS_LIMIT;
    struct origin_row row;
    for (size_t i = 0; (i = origin_next(engine, i, change->kind, change->key, &row)) != SIZE_MAX;) {
        if (begins_anew || is_spent(engine, i, &row, change->after))
            records_drop(&origins_of(engine)->rows, batch, i);
        else
            i++;
    }
    origins_of(engine)->changed = true;
    origins_of(engine)->noted++;
    if (!origin) return OK;
    const bool wider = origin_widens(change);
    if (wider && memcmp(origin->node_id, engine->node_id, NODE_ID_BYTES) == 0)
        acting_undeclared(engine, origins_of(engine)->narrowing[change->kind]);
    row = (struct origin_row){.change = *change, .origin = *origin, .at_ms = engine_wall_ms(engine)};
    enum err err = wider ? row_add(engine, batch, &row) : OK;
    if (err == OK && wider) err = descent_note(engine, batch, &row);
    if (err == OK) ledger_write(engine, batch, wider ? "grant" : removed ? "grant removed" : "grant restricted", change, origin);
    return err;
}

enum err origin_correct(struct engine *engine, struct store_batch *batch, const struct grant_change *change,
                        const struct origin *origin) {
    struct origin_row row;
    for (size_t i = 0; (i = origin_next(engine, i, change->kind, change->key, &row)) != SIZE_MAX; i++) {
        if (row.origin.maker || row.change.generation != change->generation || !bytes_equal(row.change.after, change->after))
            continue;
        row.origin = *origin;
        origins_of(engine)->changed = true;
        ledger_write(engine, batch, "grant", change, origin);
        return records_keep(&origins_of(engine)->rows, batch, i, origin_row_schema(), &row, NULL);
    }
    return OK;
}

/* --- messages between this agency's nodes --- */

static bool alone(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; i < own->node_count; i++)
        if (!own->nodes[i].revoked && memcmp(own->nodes[i].id, engine->node_id, NODE_ID_BYTES) != 0) return false;
    return true;
}

enum err origin_say(struct engine *engine, struct store_batch *batch, unsigned kind, const struct schema *schema, const void *row,
                    const char *by) {
    SCOPED struct buf value = {0}, record = {0};
    struct change_said said = {0};
    const struct statement statement = {
        .type = ORIGIN_TYPE, .schema = change_said_schema(), .record = &said, .tlp = TLP_AMBER_STRICT, .carriage = CARRIAGE_RELAY};
    if (alone(engine)) return OK;
    enum err err = schema_write(&value, schema, row);
    common_record_write(&record, kind, bytes_of_buf(&value));
    snprintf(said.by, sizeof said.by, "%s", by);
    said.record = bytes_of_buf(&record);
    if (err == OK) err = buf_result(&record);
    if (err == OK) err = statement_publish(engine, batch, &statement);
    return err;
}

void origin_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct change_said said;
    struct origin origin = {.maker = true};
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) return;
    if (memcmp(seen->node_id, engine->node_id, NODE_ID_BYTES) == 0 || !change_said_read(&said, seen->item->text)) return;
    memcpy(origin.node_id, seen->node_id, NODE_ID_BYTES);
    memcpy(origin.by, said.by, sizeof origin.by);
    unapplied_record_note(engine, said.record, &origin, common_record_take(engine, batch, said.record, &origin));
    common_records_again(engine);
}

enum err origins_repeat(struct engine *engine, struct store_batch *batch) {
    struct origin_row row;
    struct access_line line;
    struct pin pin;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < origins_of(engine)->rows.count; i++) {
        const struct grant_change *change = &row.change;
        if (!origin_at(engine, i, &row) || row.inherited || memcmp(row.origin.node_id, engine->node_id, NODE_ID_BYTES) != 0)
            continue;
        if (change->kind == ACCESS_PIN) {
            if (pin_find(engine, change->key.data, &pin) != SIZE_MAX && pin.generation == change->generation)
                err = origin_say(engine, batch, COMMON_PIN, pin_schema(), &pin, row.origin.by);
        } else if (access_said(engine, change->kind, change->key, &line) && line.generation == change->generation &&
                   bytes_equal(access_state(&line), change->after)) {
            err = origin_say(engine, batch, COMMON_ACCESS, access_line_schema(), &line, row.origin.by);
        }
    }
    return err;
}
