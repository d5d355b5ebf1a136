#include "node/engine/constituents/contacts.h"

#include "node/base/hashtable.h"
#include "node/engine/constituents/table.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/siblings/route_grants.h"
#include "node/engine/siblings/suspensions.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/uuid.h"

#include <ctype.h>

struct searching {
    struct engine *engine;
    struct observable value;
    struct bytes address, line; /* in lower case, without and with its line's end */
    contact_visit *visit;
    void *context;
    struct hashtable asked; /* struct asked */
    struct buf rest;        /* a row's other contacts */
    enum err err;
};

struct asked {
    uint64_t id;
    bool goes;
};

static bool visitor_ask(struct searching *searching, const struct constituent *row) {
    char id[sizeof CONTACT_TYPE "--" + UUID_CHARS] = CONTACT_TYPE "--";
    uint8_t name[UUID_BYTES] = {0}, uuid[UUID_BYTES];
    struct buf text = {0}, encoded = {0};
    struct json_out json = json_out_of(&text);
    put_be64(name, row->id);
    uuid_v5(uuid, name, searching->address);
    uuid_text(id + strlen(id), uuid);
    json_out_map(&json, KEY("type", CONTACT_TYPE), KEY("id", id), KEY("name", row->name), KEY("value", searching->address));
    const struct item item = {.type = bytes_of_text(CONTACT_TYPE),
                              .id = bytes_of_text(id),
                              .tlp = TLP_AMBER,
                              .observables = {searching->value},
                              .observable_count = 1,
                              .text = bytes_of_buf(&text)};
    searching->err = text.failed ? ERR_MEMORY : item_encode(&encoded, &item);
    const bool goes = searching->err == OK && searching->visit(searching->context, &item, bytes_of_buf(&encoded));
    buf_free(&text);
    buf_free(&encoded);
    return goes;
}

/* True: the row has the address, which is to go. The row is then without it, until the next call. */
static bool row_loses(struct searching *searching, struct constituent *row) {
    buf_clear(&searching->rest);
    route_lines_without(&searching->rest, row->contact, searching->line);
    if (searching->rest.failed) searching->err = ERR_MEMORY;
    if (searching->err != OK || searching->rest.size == row->contact.size) return false;
    struct asked *asked = hashtable_find(&searching->asked, row->id);
    if (!asked && (asked = hashtable_add(&searching->asked, sizeof *asked, row->id))) asked->goes = visitor_ask(searching, row);
    if (!asked) searching->err = ERR_MEMORY;
    row->contact = bytes_of_buf(&searching->rest);
    return asked && asked->goes;
}

/* The same for an encoded row, whose new text lies in `room`. */
static bool state_loses(struct searching *searching, struct bytes *state, struct buf *room) {
    struct constituent row;
    if (!constituent_decode(&row, *state) || !row_loses(searching, &row)) return false;
    buf_clear(room);
    searching->err = constituent_write(room, &row);
    *state = bytes_of_buf(room);
    return searching->err == OK;
}

static void origins_search(struct searching *searching, struct store_batch *batch) {
    struct records *rows = &origins_of(searching->engine)->rows;
    struct buf before = {0}, after = {0};
    struct origin_row row;
    for (size_t i = 0; searching->err == OK && i < rows->count; i++) {
        if (!origin_at(searching->engine, i, &row) || row.change.kind != ACCESS_CONSTITUENT) continue;
        const bool earlier = state_loses(searching, &row.change.before, &before);
        if ((state_loses(searching, &row.change.after, &after) || earlier) && batch)
            searching->err = records_keep(rows, batch, i, origin_row_schema(), &row, NULL);
    }
    buf_free(&before);
    buf_free(&after);
}

/* A suspended change with the address is discarded, so that nobody confirms it. */
static void suspensions_search(struct searching *searching, const struct client *eraser) {
    struct access_line line;
    struct suspension held;
    struct buf room = {0};
    uint8_t key[SUSPENSION_KEY_BYTES];
    for (size_t i = 0; searching->err == OK && suspension_next(searching->engine, &i, &line, &held); i++) {
        if (held.kind != ACCESS_CONSTITUENT || !state_loses(searching, &held.held, &room) || !eraser) continue;
        memcpy(key, line.key.data, sizeof key);
        searching->err = suspension_end(searching->engine, eraser, bytes_of(key, sizeof key), false);
    }
    buf_free(&room);
}

static enum err address_search(struct searching *searching, const struct client *eraser) {
    struct engine *engine = searching->engine;
    const struct constituents *table = constituents_of(engine);
    struct store_batch *batch = eraser ? store_batch_new(engine->store) : NULL;
    for (size_t i = 0; searching->err == OK && i < table->count; i++) {
        struct constituent row = table->rows[i];
        if (row_loses(searching, &row) && eraser) searching->err = constituent_say(engine, batch, eraser, row.id, &row);
    }
    origins_search(searching, batch);
    if (batch) store_commit(engine->store, batch, 0);
    suspensions_search(searching, eraser);
    return searching->err == OK && eraser ? constituents_read(engine) : searching->err;
}

enum err constituent_contacts_each(struct engine *engine, const struct observable *values, size_t count,
                                   const struct client *eraser, contact_visit *visit, void *context) {
    const struct observable *value = values;
    uint8_t line[CONSTITUENT_CONTACT_BYTES_MAX + 1];
    while (value < values + count && value->kind != OBSERVABLE_EMAIL) value++;
    if (value == values + count || value->value.size > CONSTITUENT_CONTACT_BYTES_MAX) return OK;
    const size_t size = value->value.size;
    for (size_t i = 0; i < size; i++) line[i] = (uint8_t)tolower(value->value.data[i]);
    line[size] = '\n';
    struct searching searching = {engine, *value, bytes_of(line, size), bytes_of(line, size + 1), visit, context, .err = OK};
    const enum err err = address_search(&searching, eraser);
    hashtable_free(&searching.asked);
    buf_free(&searching.rest);
    return err;
}
