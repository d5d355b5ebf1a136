#include "node/apps/victims/engine/constituents/contacts.h"

#include "node/base/fields.h"
#include "node/apps/victims/engine/constituents/table.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/apps/victims/engine/routing/route_grants.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/uuid.h"

#include <ctype.h>
#include <string.h>

#define CONTACT_TYPE     "x-comity-contact"
#define CONTACT_ID_BYTES (sizeof CONTACT_TYPE "--" + UUID_CHARS)

struct searching {
    struct person_query *query;
    struct engine *engine;
    struct observable value;
    struct bytes address, line; /* in lower case, without and with its line's end */
    struct buf rest;            /* a row's other contacts */
    enum err err;
};

static struct bytes contact_id(char out[static CONTACT_ID_BYTES], const struct constituent *row, struct bytes address) {
    uint8_t name[UUID_BYTES] = {0}, uuid[UUID_BYTES];
    put_be64(name, row->id);
    uuid_v5(uuid, name, address);
    memcpy(out, CONTACT_TYPE "--", sizeof CONTACT_TYPE "--");
    uuid_text(out + strlen(out), uuid);
    return bytes_of_text(out);
}

static bool contact_goes(struct searching *searching, const struct constituent *row) {
    char id[CONTACT_ID_BYTES];
    SCOPED struct buf text = {0};
    struct json_out json = json_out_of(&text);
    contact_id(id, row, searching->address);
    json_out_map(&json, KEY("type", CONTACT_TYPE), KEY("id", id), KEY("name", row->name), KEY("value", searching->address));
    const struct item item = {.type = bytes_of_text(CONTACT_TYPE),
                              .id = bytes_of_text(id),
                              .tlp = TLP_AMBER,
                              .observables = {searching->value},
                              .observable_count = 1,
                              .text = bytes_of_buf(&text)};
    searching->err = buf_result(&text);
    return searching->err == OK && person_item_goes(searching->query, &item);
}

/* True: the row has the address, which is to go. The row is then without it, until the next call. */
static bool row_loses(struct searching *searching, struct constituent *row) {
    buf_clear(&searching->rest);
    route_lines_without(&searching->rest, row->contact, searching->line);
    if (searching->rest.failed) searching->err = ERR_MEMORY;
    if (searching->err != OK || searching->rest.size == row->contact.size) return false;
    row->contact = bytes_of_buf(&searching->rest);
    return contact_goes(searching, row);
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
    SCOPED struct buf before = {0}, after = {0};
    struct origin_row row;
    for (size_t i = 0; searching->err == OK && i < rows->count; i++) {
        if (!origin_at(searching->engine, i, &row) || row.change.kind != ACCESS_CONSTITUENT) continue;
        const bool earlier = state_loses(searching, &row.change.before, &before);
        if ((state_loses(searching, &row.change.after, &after) || earlier) && batch)
            searching->err = records_keep(rows, batch, i, origin_row_schema(), &row, NULL);
    }
}

/* A suspended change with the address is discarded, so that nobody confirms it. */
static void suspensions_search(struct searching *searching, const struct client *eraser) {
    struct access_line line;
    struct suspension held;
    SCOPED struct buf room = {0};
    uint8_t key[SUSPENSION_KEY_BYTES];
    for (size_t i = 0; searching->err == OK && suspension_next(searching->engine, &i, &line, &held); i++) {
        if (held.kind != ACCESS_CONSTITUENT || !state_loses(searching, &held.held, &room) || !eraser) continue;
        memcpy(key, line.key.data, sizeof key);
        searching->err = suspension_end(searching->engine, eraser, bytes_of(key, sizeof key), false);
    }
}

static enum err address_search(struct searching *searching, const struct client *eraser) {
    struct engine *engine = searching->engine;
    const struct constituents *table = constituents_of(engine);
    if (eraser) journal_drain(engine);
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

static enum err contact_search(struct person_query *query, struct bytes address) {
    uint8_t line[CONSTITUENT_CONTACT_BYTES_MAX + 1];
    if (address.size > CONSTITUENT_CONTACT_BYTES_MAX) return OK;
    for (size_t i = 0; i < address.size; i++) line[i] = (uint8_t)tolower(address.data[i]);
    line[address.size] = '\n';
    const struct bytes lower = bytes_of(line, address.size);
    struct searching searching = {query, query->engine, {OBSERVABLE_EMAIL, lower}, lower, .line = bytes_of(line, address.size + 1)};
    const enum err err = address_search(&searching, query->eraser);
    buf_free(&searching.rest);
    return err;
}

/* The row's name and claims. Also appends those of its addresses that were chosen, a line each. */
static void row_offer(struct person_query *query, const struct constituent *row, struct buf *chosen) {
    char id[CONTACT_ID_BYTES];
    SCOPED struct buf line = {};
    struct person_entry entry = {"x-comity-constituent", TLP_AMBER_STRICT, row->name, .remedy = "comity constituent remove NAME"};
    (void)person_entry_goes(query, &entry);
    entry.remedy = "comity constituent edit NAME";
    for (struct bytes rest = row->claims; rest.size > 0 && !line.failed;) {
        entry.text = fields_split(&rest, '\n');
        buf_clear(&line);
        buf_put_format(&line, "%.*s: %.*s", (int)row->name.size, (const char *)row->name.data, (int)entry.text.size,
                       (const char *)entry.text.data);
        entry.line = bytes_of_buf(&line);
        (void)person_entry_goes(query, &entry);
    }
    for (struct bytes rest = row->contact; rest.size > 0 && query->chosen_entries.count > 0;) {
        const struct bytes address = fields_split(&rest, '\n');
        if (person_item_chosen(query, contact_id(id, row, address)))
            buf_put_format(chosen, "%.*s\n", (int)address.size, (const char *)address.data);
    }
    chosen->failed |= line.failed;
}

enum err constituents_person(struct person_query *query) {
    const struct constituents *table = constituents_of(query->engine);
    SCOPED struct buf chosen = {};
    for (size_t i = 0; i < table->count; i++) row_offer(query, &table->rows[i], &chosen);
    enum err err = buf_result(&chosen);
    for (size_t i = 0; err == OK && i < query->asked.count; i++)
        if (query->asked.list[i].kind == OBSERVABLE_EMAIL) err = contact_search(query, query->asked.list[i].value);
    for (struct bytes rest = bytes_of_buf(&chosen); err == OK && rest.size > 0;)
        err = contact_search(query, fields_split(&rest, '\n'));
    return err;
}
