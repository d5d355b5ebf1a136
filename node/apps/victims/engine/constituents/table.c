#include "node/apps/victims/engine/constituents/table.h"

#include "node/base/hashtable.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/apps/victims/engine/constituents/constituent_grants.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <stdio.h>
#include <sys/param.h>

#define QUIET_MS 2000 /* a sibling's load arrives over several rounds */

static enum err table_read(struct engine *engine) {
    struct constituents_watch *watch = constituents_watch_of(engine);
    struct constituents fresh = {.settled = constituents_of(engine)->settled};
    struct access_line line;
    struct constituent row;
    uint64_t stamp = 0;
    enum err err = OK;
    watch->grants_seen = origins_of(engine)->noted;
    for (size_t i = 0; access_each(engine, ACCESS_CONSTITUENT, &i, &line); i++)
        if (line.text.size > 0) stamp += hashtable_hash(line.text);
    if (stamp == watch->stamp) return OK;
    for (size_t i = 0; err == OK && access_each(engine, ACCESS_CONSTITUENT, &i, &line); i++)
        if (constituent_decode(&row, line.text)) err = constituents_add(&fresh, &row);
    if (err == OK) err = constituents_finish(&fresh);
    constituents_release(err == OK ? constituents_of(engine) : &fresh);
    if (err != OK) return err;
    *constituents_of(engine) = fresh;
    watch->stamp = stamp;
    watch->reads++;
    watch->settle_ms = engine_monotonic_ms(engine) + QUIET_MS;
    return OK;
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

void constituents_work(struct engine *engine) {
    const struct constituents_watch *watch = constituents_watch_of(engine);
    if (watch->grants_seen != origins_of(engine)->noted && table_read(engine) != OK)
        engine_fail(engine, "out of memory for the table of constituents");
    if (watch->settle_ms == 0) return;
    if (engine_monotonic_ms(engine) >= watch->settle_ms)
        settle(engine);
    else
        engine_wake_at(engine, watch->settle_ms);
}

const char *constituent_name_text(char out[static CONSTITUENT_NAME_BYTES_MAX + 1], const struct constituent *row) {
    snprintf(out, CONSTITUENT_NAME_BYTES_MAX + 1, "%.*s", (int)row->name.size, (const char *)row->name.data);
    return out;
}

/* A sibling may hear of several changes at once, and sees only the last row. So the row itself shows that it was removed in
   between, or had another contact. */
static enum err row_write(struct buf *out, struct engine *engine, struct constituent row) {
    const struct constituent *held = constituent_find(engine, row.id);
    row.serial = held ? held->serial : random_u64(&engine->random) | 1;
    if (held) row.unlinked = MAX(row.unlinked, held->unlinked + !bytes_equal(held->contact, row.contact));
    return constituent_write(out, &row);
}

enum err constituent_say(struct engine *engine, struct store_batch *batch, const struct client *client, uint64_t id,
                         const struct constituent *row) {
    uint8_t key[CONSTITUENT_KEY_BYTES];
    SCOPED struct buf text = {0};
    put_be64(key, id);
    enum err err = row ? row_write(&text, engine, *row) : OK;
    origins_asked_by(engine, ACCESS_CONSTITUENT, client);
    if (err == OK) err = access_say_in(engine, batch, ACCESS_CONSTITUENT, bytes_of(key, sizeof key), bytes_of_buf(&text));
    origins_asked_end(engine, ACCESS_CONSTITUENT);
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

enum err constituents_distinct(const struct constituents *table, struct client *client, uint64_t only) {
    for (size_t i = 1; i < table->claims.count; i++) {
        const struct route_entry *entry = &table->claims.entries[i];
        const struct constituent *one = &table->rows[entry[-1].member], *other = &table->rows[entry->member];
        struct buf claim = {0};
        if (route_scope_compare(&entry[-1].scope, &entry->scope) != 0 || (only != 0 && one->id != only && other->id != only))
            continue;
        route_scope_text(&claim, &entry->scope);
        const enum err err = server_refuse_as(client, ERR_EXISTS, "constituent.equal", WITH(one, one->name),
                                              WITH(other, other->name), WITH(claim, bytes_of_buf(&claim)));
        buf_free(&claim);
        return err;
    }
    return OK;
}
