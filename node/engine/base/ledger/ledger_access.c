/* ledger: access records. One row covers a client's queries of one turn, or those made while its previous row was being written. So
   a bulk search costs one hash a query and one sync a row. */
#include "node/engine/base/ledger/ledger_values.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/formats/json/document_open.h"
#include "node/formats/values/search_key.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/engine/base/ledger/ledger.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

/* In one row. An own record's place is a hash, so at worst each takes a run of ten bytes. The last value may bring further hashes. */
#define PLACES_MAX 4096
static_assert(10 * PLACES_MAX + (LEDGER_ASKED_MAX + 2 * LEDGER_MEANINGS_MAX) * (DISCLOSURE_ASKED_BYTES + 2) + 2048 <=
              DISCLOSURE_DETAILS_BYTES_MAX);

static bool is_full(const struct ledger_access *look) {
    return look->asked.size >= LEDGER_ASKED_MAX * DISCLOSURE_ASKED_BYTES || look->places.size >= PLACES_MAX * sizeof(uint64_t);
}

void ledger_access(struct engine *engine, struct client *client, const char *command) {
    struct ledger_access *look = &ledger_client_of(client)->look;
    if (strcmp(look->command, command) != 0 || is_full(look)) ledger_access_end(engine, client);
    if (look->questions++ > 0) return;
    snprintf(look->command, sizeof look->command, "%s", command);
    random_bytes(&engine->random, look->salt, sizeof look->salt);
}

void ledger_access_room(struct engine *engine, struct client *client) {
    const struct ledger_access *look = &ledger_client_of(client)->look;
    char command[LEDGER_COMMAND_MAX];
    if (look->questions > 0 && is_full(look)) ledger_access(engine, client, memcpy(command, look->command, sizeof command));
}

static void asked_put(struct ledger_access *look, uint8_t kind, struct bytes value) {
    uint8_t asked[DISCLOSURE_ASKED_BYTES];
    disclosure_asked(asked, look->salt, kind, value);
    buf_put_raw(&look->asked, asked, sizeof asked);
}

static void name_text_put(void *context, enum ledger_name kind, struct bytes text) {
    (void)kind;
    asked_put(context, OBSERVABLE_TEXT, text);
}

/* The row must be found under other spellings too, so it also gets the value's search key, and the keys of a name. */
void ledger_access_asked(struct engine *engine, struct client *client, uint8_t kind, struct bytes value) {
    struct ledger_access *look = &ledger_client_of(client)->look;
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct bytes key = search_key_for_identity((struct observable){(enum observable_kind)kind, value}, room).value;
    struct name name;
    struct bytes words;
    uint32_t born;
    ledger_access_room(engine, client);
    asked_put(look, kind, value);
    if (!bytes_equal(key, value)) asked_put(look, kind, key);
    if (kind == OBSERVABLE_TEXT && name_split_birth(value, &words, &born) && name_read(&name, words))
        ledger_name_texts(&name, born, name_text_put, look);
    if (look->asked.failed) engine_fail(engine, "out of memory for a row of the ledger");
}

static void details_put(struct buf *out, const struct ledger_access *look, const struct ledger_asker *asker, uint64_t *places,
                        size_t count) {
    const size_t map = document_open(out);
    document_put_bins(out, "asked", bytes_of_buf(&look->asked), DISCLOSURE_ASKED_BYTES);
    ledger_by_put(out, &asker->principal);
    document_keys(out, KEY("command", look->command), KEY("pid", asker->pid));
    ledger_places_put(out, places, count);
    document_keys(out, KEY("questions", look->questions), KEY("shown", look->shown), KEY("uid", asker->uid));
    document_close(out, map);
}

static bool under_way(const struct engine *engine, const struct ledger_access *look) {
    return look->ticket > ledger_of(engine)->tickets_durable;
}

/* One turn's list may show more than a row holds before its look begins. The rest gets rows without values, under other salts. */
void ledger_access_put(struct engine *engine, struct ledger_access *look, const struct ledger_asker *asker, uint64_t ticket) {
    struct store_batch *batch = store_batch_new(engine->store);
    struct ledger_access row = *look;
    uint64_t *places = (uint64_t *)(void *)look->places.data;
    for (size_t left = look->places.size / sizeof *places;; places += PLACES_MAX, left -= PLACES_MAX) {
        SCOPED struct buf details = {};
        details_put(&details, &row, asker, places, MIN(left, PLACES_MAX));
        if (details.failed) engine_fail(engine, "out of memory for a row of the ledger");
        if (!details.failed)
            store_batch_disclosure(batch, DISCLOSURE_LOOK, engine_wall_ms(engine), row.salt, bytes_of_buf(&details));
        if (left <= PLACES_MAX) break;
        row.asked.size = row.shown = 0;
        random_bytes(&engine->random, row.salt, sizeof row.salt);
    }
    store_commit(engine->store, batch, ticket);
}

static void row_write(struct engine *engine, struct client *client) {
    struct ledger_access *look = &ledger_client_of(client)->look;
    bool alone = look->questions == 1 && !under_way(engine, look);
    look->ahead = under_way(engine, look) ? look->ahead + look->questions : look->questions;
    look->ticket = ++ledger_of(engine)->tickets;
    if (alone || look->ahead > LEDGER_AHEAD_MAX) look->hold = look->ticket;
    const struct ledger_asker asker = {client->pid, client->uid, client->principal};
    ledger_access_put(engine, look, &asker, ticket_of(TICKET_LEDGER, look->ticket));
    buf_clear(&look->asked);
    buf_clear(&look->places);
    look->command[0] = 0;
    look->questions = 0, look->shown = 0;
}

void ledger_access_end(struct engine *engine, struct client *client) {
    if (ledger_client_of(client)->look.questions > 0) row_write(engine, client);
}

void ledger_left(struct engine *engine, struct client *client) {
    ledger_access_end(engine, client);
    buf_free(&ledger_client_of(client)->look.asked);
    buf_free(&ledger_client_of(client)->look.places);
}

void ledger_access_turn(struct engine *engine, struct client *client) {
    const struct ledger_access *look = &ledger_client_of(client)->look;
    if (look->questions == 0) return;
    if (!under_way(engine, look) || look->ahead + look->questions > LEDGER_AHEAD_MAX) row_write(engine, client);
}

bool ledger_access_holds(const struct engine *engine, const struct client *client) {
    return ledger_client_of(client)->look.hold > ledger_of(engine)->tickets_durable;
}
