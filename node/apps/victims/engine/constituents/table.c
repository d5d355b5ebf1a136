#include "node/apps/victims/engine/constituents/table.h"

#include "node/base/hashtable.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/apps/victims/engine/constituents/constituent_grants.h"
#include "node/apps/victims/engine/notify/finding_refile.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <sys/param.h>

#define QUIET_MS    2000 /* a sibling's load arrives over several rounds */
#define PATCHES_MAX 1000 /* each leaves the row's old texts in memory */

/* --- the stored rows --- */

struct gathering {
    struct hashtable journalled;
    struct buf texts; /* struct bytes */
    uint64_t stamp;
};

static void text_gather(struct gathering *gathering, struct bytes text) {
    if (text.size == 0) return;
    buf_put_raw(&gathering->texts, &text, sizeof text);
    gathering->stamp += 2 * hashtable_hash(text);
}

static void change_gather(void *context, uint64_t id, struct bytes text) {
    struct gathering *gathering = context;
    gathering->texts.failed |= hashtable_note(&gathering->journalled, id) == ERR_MEMORY;
    text_gather(gathering, text);
}

static void table_changed(struct engine *engine, struct table_outline before, uint64_t stamp) {
    constituents_watch_of(engine)->stamp = stamp;
    constituents_watch_of(engine)->reads++;
    finding_table_changed(engine, before);
}

static void table_take(struct engine *engine, struct constituents *fresh, uint64_t stamp) {
    struct constituents *table = constituents_of(engine);
    const struct table_outline before = finding_table_outline(engine);
    for (size_t i = 0, k = 0; i < table->count || k < fresh->count;) {
        const bool was = k == fresh->count || (i < table->count && table->rows[i].id <= fresh->rows[k].id);
        const bool is = !was || (k < fresh->count && table->rows[i].id == fresh->rows[k].id);
        finding_claims_change(engine, was ? table->rows[i].claims : (struct bytes){},
                              is ? fresh->rows[k].claims : (struct bytes){});
        i += was;
        k += is;
    }
    fresh->settled = table->settled;
    constituents_release(table);
    *table = *fresh;
    *fresh = (struct constituents){};
    constituents_watch_of(engine)->patches = 0;
    table_changed(engine, before, stamp);
}

static enum err table_read(struct engine *engine) {
    struct constituents_watch *watch = constituents_watch_of(engine);
    struct gathering gathering = {};
    struct constituents fresh = {};
    struct access_line line;
    struct constituent row;
    watch->grants_seen = origins_of(engine)->noted;
    journal_each(engine, change_gather, &gathering);
    for (size_t i = 0; access_each(engine, ACCESS_CONSTITUENT, &i, &line); i++)
        if (line.key.size == CONSTITUENT_KEY_BYTES && !hashtable_find(&gathering.journalled, get_be64(line.key.data)))
            text_gather(&gathering, line.text);
    const bool changed = gathering.stamp != watch->stamp;
    enum err err = buf_result(&gathering.texts);
    for (size_t at = 0; err == OK && changed && at < gathering.texts.size; at += sizeof(struct bytes))
        if (constituent_decode(&row, *(const struct bytes *)(void *)(gathering.texts.data + at)))
            err = constituents_add(&fresh, &row);
    if (err == OK) err = constituents_finish(&fresh);
    if (err == OK && changed) {
        table_take(engine, &fresh, gathering.stamp);
        watch->settle_ms = engine_monotonic_ms(engine) + QUIET_MS;
    }
    constituents_release(&fresh);
    hashtable_free(&gathering.journalled);
    buf_free(&gathering.texts);
    return err;
}

static void settle(struct engine *engine) {
    constituents_of(engine)->settled = constituents_of(engine)->generation;
    constituents_watch_of(engine)->settle_ms = 0;
    engine_wake_at(engine, 0);
}

enum err constituents_read(struct engine *engine) {
    const enum err err = table_read(engine);
    if (err == OK) settle(engine);
    return err;
}

void constituents_replace(struct engine *engine, struct constituents *table) {
    table_take(engine, table, 1);
    if (journal_is_empty(engine)) settle(engine);
}

/* --- the module --- */

enum err constituents_open(struct engine *engine) {
    const enum err err =
        records_load(&constituents_watch_of(engine)->journal.pieces, engine->store, ROW_CONSTITUENT_LOAD, engine->agency_id);
    return err == OK ? constituents_read(engine) : err;
}

void constituents_close(struct engine *engine) { records_free(&constituents_watch_of(engine)->journal.pieces); }

void constituents_work(struct engine *engine) {
    const struct constituents_watch *watch = constituents_watch_of(engine);
    const bool loading = !journal_is_empty(engine);
    journal_work(engine);
    if (loading && journal_is_empty(engine)) settle(engine);
    if (watch->grants_seen != origins_of(engine)->noted && table_read(engine) != OK)
        engine_fail(engine, "out of memory for the table of constituents");
    if (watch->settle_ms == 0) return;
    if (engine_monotonic_ms(engine) >= watch->settle_ms)
        settle(engine);
    else
        engine_wake_at(engine, watch->settle_ms);
}

/* --- one row --- */

const char *constituent_name_text(char out[static CONSTITUENT_NAME_BYTES_MAX + 1], const struct constituent *row) {
    snprintf(out, CONSTITUENT_NAME_BYTES_MAX + 1, "%.*s", (int)row->name.size, (const char *)row->name.data);
    return out;
}

/* A sibling may hear of several changes at once, and sees only the last row. So the row itself shows that it was removed in
   between, or had another contact. */
void constituent_continue(struct engine *engine, struct constituent *row) {
    const struct constituent *held = constituent_find(engine, row->id);
    row->serial = held ? held->serial : random_u64(&engine->random) | 1;
    if (held) row->unlinked = MAX(row->unlinked, held->unlinked + !bytes_equal(held->contact, row->contact));
}

enum err constituent_line_say(struct engine *engine, struct store_batch *batch, uint64_t id, struct bytes text) {
    const uint64_t noted = origins_of(engine)->noted;
    uint8_t key[CONSTITUENT_KEY_BYTES];
    put_be64(key, id);
    const enum err err = access_say_in(engine, batch, ACCESS_CONSTITUENT, bytes_of(key, sizeof key), text);
    constituents_watch_of(engine)->grants_seen += origins_of(engine)->noted - noted;
    return err;
}

enum err constituent_say(struct engine *engine, struct store_batch *batch, const struct client *client, uint64_t id,
                         struct constituent *row) {
    SCOPED struct buf text = {0};
    if (row) constituent_continue(engine, row);
    enum err err = row ? constituent_write(&text, row) : OK;
    origins_asked_by(engine, ACCESS_CONSTITUENT, client);
    if (err == OK) err = constituent_line_say(engine, batch, id, bytes_of_buf(&text));
    origins_asked_end(engine, ACCESS_CONSTITUENT);
    return err;
}

enum err constituent_change(struct engine *engine, const struct client *client, uint64_t id, struct constituent *row) {
    journal_drain(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = constituent_say(engine, batch, client, id, row);
    store_commit(engine->store, batch, 0);
    if (err != OK) return err;
    if (constituents_watch_of(engine)->patches++ >= PATCHES_MAX) return constituents_read(engine);
    const struct table_outline before = finding_table_outline(engine);
    const struct constituent *held = constituent_find(engine, id);
    finding_claims_change(engine, held ? held->claims : (struct bytes){}, row ? row->claims : (struct bytes){});
    if ((err = constituents_put(constituents_of(engine), id, row)) != OK) {
        constituents_release(constituents_of(engine));
        engine_fail(engine, "out of memory for the table of constituents");
    }
    table_changed(engine, before, 1);
    settle(engine);
    return err;
}

/* --- for requests --- */

enum err constituents_allowed(struct client *client) {
    return constituents_shown(&client->principal) ? OK : server_refuse_as(client, ERR_DENIED, "constituent.label");
}

const struct constituent *constituent_asked(struct engine *engine, struct client *client, struct bytes name, enum err *err) {
    *err = constituents_allowed(client);
    const struct constituent *row = *err == OK ? constituent_named(engine, name) : NULL;
    if (*err == OK && !row) *err = server_refuse_as(client, ERR_NOT_FOUND, "constituent.unknown", WITH(name, name));
    return row;
}

enum err constituent_of_ask(struct constituent *out, struct client *client, const struct ask_constituent *ask, struct bytes place,
                            struct arena *arena) {
    const struct constituent_typed typed = {ask->name,   ask->networks, ask->asns,    ask->domains,
                                            ask->sector, ask->contact,  ask->language};
    struct bytes text;
    switch (constituent_make(out, &typed, arena, &text)) {
    case CONSTITUENT_GOOD: return OK;
    case CONSTITUENT_NO_MEMORY: break;
    case CONSTITUENT_BAD_NAME:
    case CONSTITUENT_BAD_SECTOR:
        return server_refuse_as(client, ERR_FORMAT, "constituent.name", WITH(place, place), WITH(most, CONSTITUENT_NAME_BYTES_MAX));
    case CONSTITUENT_BAD_LANGUAGE:
        return server_refuse_as(client, ERR_FORMAT, "constituent.language", WITH(place, place), WITH(text, text));
    case CONSTITUENT_BAD_CONTACT:
        return server_refuse_as(client, ERR_FORMAT, "constituent.contact", WITH(place, place), WITH(text, text));
    case CONSTITUENT_BAD_NETWORK:
        return server_refuse_as(client, ERR_FORMAT, "constituent.network", WITH(place, place), WITH(text, text));
    case CONSTITUENT_BAD_NUMBER:
        return server_refuse_as(client, ERR_FORMAT, "constituent.number", WITH(place, place), WITH(text, text));
    case CONSTITUENT_BAD_DOMAIN:
        return server_refuse_as(client, ERR_FORMAT, "constituent.domain", WITH(place, place), WITH(text, text));
    case CONSTITUENT_TOO_WIDE: return server_refuse_as(client, ERR_RANGE, "constituent.wide", WITH(place, place), WITH(text, text));
    case CONSTITUENT_TOO_MANY:
        return server_refuse_as(client, ERR_RANGE, "constituent.long", WITH(place, place), WITH(most, CONSTITUENT_CONTACTS_MAX));
    }
    return ERR_MEMORY;
}

enum err constituents_refuse_equal(struct client *client, const struct constituent *one, const struct constituent *other,
                                   const struct route_scope *scope) {
    SCOPED struct buf claim = {};
    route_scope_text(&claim, scope);
    return server_refuse_as(client, ERR_EXISTS, "constituent.equal", WITH(one, one->name), WITH(other, other->name),
                            WITH(claim, bytes_of_buf(&claim)));
}
