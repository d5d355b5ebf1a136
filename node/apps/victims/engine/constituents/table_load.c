/* Loading a file: its rows replace the table, in one batch (table_journal.h). Only the difference is stored and sent. */
#include "node/apps/victims/engine/constituents/links.h"
#include "node/base/fields.h"
#include "node/apps/victims/requests.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

#define TABLE_BYTES_MAX (16u << 20)
#define CHANGES_TOLD    2000
#define JOINS_TOLD      1000

void constituents_upload_left(struct engine *engine, struct client *client) {
    (void)engine;
    constituents_release(&constituents_upload_of(client)->table);
    hashtable_free(&constituents_upload_of(client)->joined);
    buf_free(&constituents_upload_of(client)->answer);
    *constituents_upload_of(client) = (struct constituents_upload){};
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
    struct journal_draft *draft; /* null: the changes are only counted */
    struct buf text;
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

static void change_take(struct loading *loading, enum change change, const struct constituent *row) {
    static const char *const words[] = {"added", "changed", "removed"};
    if (!loading->draft) loading->counts[change]++;
    if (change == UNCHANGED) return;
    if (!loading->draft) {
        if (loading->told.count < CHANGES_TOLD) document_row(&loading->told, KEY("name", row->name), KEY("change", words[change]));
        return;
    }
    buf_clear(&loading->text);
    if (change != REMOVED && constituent_write(&loading->text, row) != OK) loading->draft->err = ERR_MEMORY;
    journal_draft_add(loading->draft, row->id, bytes_of_buf(&loading->text));
}

/* Removals come first, so that they are always told. */
static void changes_each(struct loading *loading, const struct constituents *wanted) {
    const struct constituents *table = constituents_of(loading->engine);
    for (size_t i = 0; i < table->count; i++)
        if (!constituents_row(wanted, table->rows[i].id)) change_take(loading, REMOVED, &table->rows[i]);
    for (size_t i = 0; i < wanted->count; i++) {
        const struct constituent *row = &wanted->rows[i], *held = constituents_row(table, row->id);
        change_take(loading, !held ? ADDED : is_same(held, row) ? UNCHANGED : CHANGED, row);
    }
}

static enum err upload_check(struct constituents *wanted, struct client *client) {
    const enum err err = constituents_finish(wanted);
    for (size_t i = 1; err == OK && i < wanted->count; i++)
        if (wanted->rows[i - 1].id == wanted->rows[i].id)
            return server_refuse_as(client, ERR_EXISTS, "constituent.twice", WITH(name, wanted->rows[i].name));
    for (size_t i = 1; err == OK && i < wanted->claims.count; i++) {
        const struct route_entry *entry = &wanted->claims.entries[i];
        if (route_scope_compare(&entry[-1].scope, &entry->scope) == 0)
            return constituents_refuse_equal(client, &wanted->rows[entry[-1].member], &wanted->rows[entry->member], &entry->scope);
    }
    return err;
}

static enum err changes_apply(struct loading *loading, struct constituents_upload *upload) {
    struct engine *engine = loading->engine;
    const struct records *settings = dialogue_records(engine, &dialogue_access);
    if (loading->joined > upload->joins)
        return server_refuse_as(loading->client, ERR_DENIED, "constituent.joins", WITH(count, loading->joined),
                                WITH(name, document_string(bytes_of_buf(&loading->joins.values), "name")));
    if (loading->counts[REMOVED] > upload->removals)
        return server_refuse_as(loading->client, ERR_DENIED, "constituent.removes", WITH(count, loading->counts[REMOVED]));
    if (loading->counts[ADDED] > 0 && settings->count + loading->counts[ADDED] > settings->max)
        return server_refuse_as(loading->client, ERR_LIMIT, "constituent.full", WITH(most, CONSTITUENTS_MAX));
    struct journal_draft draft = {.engine = engine, .batch = store_batch_new(engine->store)};
    principal_text(draft.by, &loading->client->principal);
    loading->draft = &draft;
    for (size_t i = 0; i < upload->table.count; i++) constituent_continue(engine, &upload->table.rows[i]);
    changes_each(loading, &upload->table);
    loading->draft = nullptr;
    const enum err err = journal_draft_commit(&draft);
    if (err == OK) constituents_replace(engine, &upload->table);
    return err;
}

/* Compares and replaces in one turn, so that no other change comes between. */
static enum err upload_take(struct engine *engine, struct client *client, struct constituents_upload *upload) {
    struct loading loading = {.engine = engine, .client = client};
    joins_count(&loading, upload);
    changes_each(&loading, &upload->table);
    const enum err err = upload->loads ? changes_apply(&loading, upload) : OK;
    document_map(&upload->answer, KEY("added", loading.counts[ADDED]), KEY("changed", loading.counts[CHANGED]),
                 KEY("removed", loading.counts[REMOVED]), KEY("unchanged", loading.counts[UNCHANGED]), KEY("loaded", upload->loads),
                 KEY("changes", &loading.told), KEY("joined", loading.joined), KEY("joins", &loading.joins),
                 KEY("off", constituent_mails_off(engine)));
    buf_free(&loading.told.values);
    buf_free(&loading.joins.values);
    buf_free(&loading.text);
    return err == OK ? buf_result(&upload->answer) : err;
}

/* Each step has a round of its own, and between the long ones those who have waited get their answers. A load waits for the journal
   of an earlier one, and its answer for its own. */
static enum err load_go_on(struct engine *engine, struct client *client) {
    struct constituents_upload *upload = constituents_upload_of(client);
    enum err err = OK;
    engine_wake_at(engine, 0);
    if (upload->step >= LOAD_TAKES && !journal_is_empty(engine)) return OK;
    const bool answers = upload->step == LOAD_ANSWERS;
    if (upload->step == LOAD_CHECKS) err = upload_check(&upload->table, client);
    if (upload->step == LOAD_TAKES) err = upload_take(engine, client, upload);
    if (answers) err = server_document(client, client->tag, &upload->answer);
    if (answers || err != OK)
        constituents_upload_left(engine, client);
    else
        upload->step++;
    return err;
}

enum err constituents_ask_load(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_constituents_load *ask = frame->record;
    struct constituents_upload *upload = constituents_upload_of(client);
    enum err err = constituents_allowed(client);
    if (err == OK) err = constituents_order(&upload->table);
    if (err != OK) {
        constituents_upload_left(engine, client);
        return err;
    }
    upload->loads = bytes_equal_text(ask->verb, "load");
    upload->removals = ask->removals;
    upload->joins = ask->joins;
    server_later(client, frame->tag, load_go_on);
    engine_wake_at(engine, 0);
    return OK;
}
