/* Loading a file: its rows replace the table, in one batch. Only the difference is stored and sent to siblings. */
#include "node/apps/victims/engine/constituents/links.h"
#include "node/base/fields.h"
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"

#define TABLE_BYTES_MAX (16u << 20)
#define CHANGES_TOLD    2000
#define JOINS_TOLD      1000

void constituents_upload_left(struct engine *engine, struct client *client) {
    (void)engine;
    constituents_release(&constituents_upload_of(client)->table);
    hashtable_free(&constituents_upload_of(client)->joined);
    constituents_upload_of(client)->bytes = 0;
}

enum err constituents_ask_put(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_constituents_put *ask = frame->record;
    struct constituents_upload *upload = constituents_upload_of(client);
    struct pack_reader rows = pack_reader_of(ask->rows.values);
    struct ask_constituent typed;
    struct constituent row;
    struct arena arena = {0};
    struct pack_reader joined = pack_reader_of(ask->joined.values);
    enum err err = constituents_allowed(client);
    for (uint32_t i = 0; err == OK && i < ask->joined.count; i++)
        if (upload->joined.count < CONSTITUENTS_MAX && hashtable_note(&upload->joined, pack_read_uint(&joined) | 1) == ERR_MEMORY)
            err = ERR_MEMORY;
    for (uint32_t i = 0; err == OK && i < ask->rows.count; i++) {
        arena_reset(&arena);
        err = schema_next(&typed, ask_constituent_schema(), &rows) ? constituent_of_ask(&row, client, &typed, typed.verb, &arena)
                                                                   : ERR_FORMAT;
        if (err == OK && (upload->table.count == CONSTITUENTS_MAX || (upload->bytes += row.claims.size) > TABLE_BYTES_MAX))
            err = server_refuse_as(client, ERR_LIMIT, "constituent.full", WITH(most, CONSTITUENTS_MAX));
        if (err == OK) err = constituents_add(&upload->table, &row);
    }
    arena_free(&arena);
    if (err != OK) constituents_upload_left(engine, client);
    return err == OK ? server_counts(client, frame->tag, NULL, 0) : err;
}

enum change { ADDED, CHANGED, REMOVED, UNCHANGED, CHANGE_COUNT };

struct loading {
    struct engine *engine;
    struct client *client;
    struct store_batch *batch; /* null: the changes are only counted */
    uint64_t counts[CHANGE_COUNT];
    uint64_t joined;
    struct document_rows told, joins;
};

static bool is_same(const struct constituent *one, const struct constituent *other) {
    return bytes_equal(one->name, other->name) && bytes_equal(one->sector, other->sector) &&
           bytes_equal(one->claims, other->claims) && bytes_equal(one->contact, other->contact) &&
           bytes_equal(one->language, other->language);
}

/* Does the constituent have all these contacts already? Then an earlier load has joined its rows. */
static bool has_contacts(const struct constituent *held, struct bytes contacts) {
    while (held && contacts.size > 0) {
        const struct bytes wanted = fields_split(&contacts, '\n');
        bool found = false;
        for (struct bytes rest = held->contact; !found && rest.size > 0;) found = bytes_equal(fields_split(&rest, '\n'), wanted);
        if (!found) return false;
    }
    return held != nullptr;
}

static void joins_count(struct loading *loading, const struct constituents_upload *upload) {
    for (size_t i = 0; i < upload->table.count; i++) {
        const struct constituent *row = &upload->table.rows[i];
        if (!hashtable_find(&upload->joined, row->id) || has_contacts(constituent_find(loading->engine, row->id), row->contact))
            continue;
        if (loading->joined++ < JOINS_TOLD) document_row(&loading->joins, KEY("name", row->name));
    }
}

static enum err change_take(struct loading *loading, enum change change, const struct constituent *row) {
    static const char *const words[] = {"added", "changed", "removed"};
    if (loading->batch)
        return change == UNCHANGED
                   ? OK
                   : constituent_say(loading->engine, loading->batch, loading->client, row->id, change == REMOVED ? NULL : row);
    loading->counts[change]++;
    if (change != UNCHANGED && loading->told.count < CHANGES_TOLD)
        document_row(&loading->told, KEY("name", row->name), KEY("change", words[change]));
    return OK;
}

/* Removals come first, so that they are always told. */
static enum err changes_each(struct loading *loading, const struct constituents *wanted) {
    const struct constituents *table = constituents_of(loading->engine);
    enum err err = OK;
    for (size_t i = 0; err == OK && i < table->count; i++)
        if (!constituents_row(wanted, table->rows[i].id)) err = change_take(loading, REMOVED, &table->rows[i]);
    for (size_t i = 0; err == OK && i < wanted->count; i++) {
        const struct constituent *row = &wanted->rows[i], *held = constituents_row(table, row->id);
        err = change_take(loading, !held ? ADDED : is_same(held, row) ? UNCHANGED : CHANGED, row);
    }
    return err;
}

static enum err upload_check(struct constituents *wanted, struct client *client) {
    const enum err err = constituents_finish(wanted);
    for (size_t i = 1; err == OK && i < wanted->count; i++)
        if (wanted->rows[i - 1].id == wanted->rows[i].id)
            return server_refuse_as(client, ERR_EXISTS, "constituent.twice", WITH(name, wanted->rows[i].name));
    return err == OK ? constituents_distinct(wanted, client, 0) : err;
}

static enum err changes_apply(struct loading *loading, const struct constituents *wanted, const struct ask_constituents_load *ask) {
    struct engine *engine = loading->engine;
    if (loading->joined > ask->joins)
        return server_refuse_as(loading->client, ERR_DENIED, "constituent.joins", WITH(count, loading->joined),
                                WITH(name, document_string(bytes_of_buf(&loading->joins.values), "name")));
    if (loading->counts[REMOVED] > ask->removals)
        return server_refuse_as(loading->client, ERR_DENIED, "constituent.removes", WITH(count, loading->counts[REMOVED]));
    loading->batch = store_batch_new(engine->store);
    const enum err err = changes_each(loading, wanted);
    /* Memory has some of the changes already, and only a new start undoes them. */
    if (err != OK) engine_fail(engine, "the table of constituents cannot be loaded: %s", err_text(err));
    if (err == OK)
        store_commit(engine->store, loading->batch, 0);
    else
        store_batch_free(loading->batch);
    return err == OK ? constituents_read(engine) : err;
}

enum err constituents_ask_load(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_constituents_load *ask = frame->record;
    const bool loads = bytes_equal_text(ask->verb, "load");
    struct constituents *wanted = &constituents_upload_of(client)->table;
    struct loading loading = {.engine = engine, .client = client};
    enum err err = constituents_allowed(client);
    if (err == OK) err = upload_check(wanted, client);
    if (err == OK) joins_count(&loading, constituents_upload_of(client));
    if (err == OK) err = changes_each(&loading, wanted);
    if (err == OK && loads) err = changes_apply(&loading, wanted, ask);
    if (err == OK)
        err = reply(client, frame, KEY("added", loading.counts[ADDED]), KEY("changed", loading.counts[CHANGED]),
                    KEY("removed", loading.counts[REMOVED]), KEY("unchanged", loading.counts[UNCHANGED]), KEY("loaded", loads),
                    KEY("changes", &loading.told), KEY("joined", loading.joined), KEY("joins", &loading.joins),
                    KEY("off", constituent_mails_off(engine)));
    constituents_upload_left(engine, client);
    buf_free(&loading.told.values);
    buf_free(&loading.joins.values);
    return err;
}
