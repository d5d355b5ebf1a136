#include "node/engine/operation/accounts/guests_ask.h"

#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/control/requests_login.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/holdings/objects/guest_fetched.h"
#include "node/engine/holdings/objects/guest_objects.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/recall/receipts/passed_on.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TURN_ITEMS 4096
#define REASON     "its guest was removed"

/* Replaces the lines of the name by `line`, or by none. */
static enum err file_change(struct engine *engine, struct client *client, struct bytes name, const struct guest_line *line) {
    SCOPED struct buf text = {}, changed = {};
    int lock = -1;
    /* The engine never waits for the lock: a command that holds it may be suspended. */
    if (access_hold(&lock, engine->settings.dir, false) != OK) return server_refuse_as(client, ERR_BUSY, "token.locked");
    enum err err = dir_read(&text, engine->settings.dir, GUESTS_FILE, GUESTS_FILE_BYTES_MAX);
    access_without(&changed, bytes_of_buf(&text), name);
    if (line) guest_line_write(&changed, line);
    if (err == OK || err == ERR_NOT_FOUND) err = buf_result(&changed);
    if (err == OK) err = dir_write(engine->settings.dir, GUESTS_FILE, bytes_of_buf(&changed), 0600);
    access_let_go(&lock);
    if (err != OK) return server_refuse_as(client, err, "guest.file", WITH(why, err_text(err)));
    origins_asked_by(engine, ACCESS_GUESTS, client);
    access_changed(engine);
    err = principals_guests(engine);
    passed_on_guests_moved(engine);
    return err;
}

/* --- add, change --- */

static enum err line_take(struct engine *engine, struct client *client, const struct frame *frame, struct guest_line line,
                          bool new_key) {
    const struct ask_guest *ask = frame->record;
    char key[GUEST_KEY_CHARS + 1] = "";
    SCOPED struct buf document = {};
    if (ask->label_max != TLP_NONE) line.label_max = ask->label_max;
    if (ask->writes != GUEST_WRITES_AS_IT_IS) line.writes = ask->writes == GUEST_WRITES;
    if (new_key) guest_key_issue(&line, key, &engine->random);
    if (new_key && memcmp(line.node_id, engine->node_id, NODE_ID_BYTES) != 0) line.since_ms = engine_wall_ms(engine);
    if (new_key) memcpy(line.node_id, engine->node_id, NODE_ID_BYTES);
    enum err err = file_change(engine, client, ask->name, &line);
    document_map(&document, KEY("agency", (const char *)engine->own_name), KEY("key", (const char *)key),
                 KEY("label", tlp_name(line.label_max)), KEY("name", ask->name), KEY("write", line.writes));
    if (err == OK) err = buf_result(&document);
    if (err == OK) server_answer(client, FRAME_ANSWER_DOCUMENT, frame->tag, bytes_of_buf(&document));
    if (document.data) sodium_memzero(document.data, document.size);
    sodium_memzero(key, sizeof key);
    return err == OK ? server_counts(client, frame->tag, nullptr, 0) : err;
}

/* It must stand for itself in an expression of recipients. */
static bool name_fits(struct bytes name) {
    static const char *const words[] = {GUESTS_ALL, LIST_SELF, "all"};
    for (size_t i = 0; i < countof(words); i++)
        if (bytes_equal_text(name, words[i])) return false;
    return list_name_valid(name) && name.size <= GUEST_NAME_BYTES_MAX;
}

enum err guests_ask_add(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_guest *)frame->record)->name;
    struct guest_line line = {.label_max = TLP_AMBER};
    if (!name_fits(name)) return server_refuse_as(client, ERR_DENIED, "guest.name", WITH(most, GUEST_NAME_BYTES_MAX));
    if (guest_named(engine, name)) return server_refuse_as(client, ERR_EXISTS, "guest.exists", WITH(name, name));
    if (engine_agency_of_name(engine, name, line.id))
        return server_refuse_as(client, ERR_EXISTS, "guest.partner", WITH(name, name));
    if (guest_rows_of(engine)->count >= GUESTS_MAX)
        return server_refuse_as(client, ERR_LIMIT, "guest.too-many", WITH(most, GUESTS_MAX));
    memcpy(line.name, name.data, name.size);
    memcpy(line.node_id, engine->node_id, NODE_ID_BYTES);
    guest_id_make(line.id, &engine->random);
    return line_take(engine, client, frame, line, true);
}

enum err guests_ask_change(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_guest *ask = frame->record;
    const struct guest_row *guest = guest_named(engine, ask->name);
    if (!guest) return server_refuse_as(client, ERR_NOT_FOUND, "guest.unknown", WITH(name, ask->name));
    return line_take(engine, client, frame, guest->line, ask->new_key);
}

/* --- remove --- */

/* By its name, so that a removal that broke off can be made again. */
static bool is_removed(const struct engine *engine, const struct guest_removal *removal, const uint8_t *author) {
    return guest_is(author) && !guest_find(engine, author) && strcmp(engine_agency_name(engine, author), removal->author) == 0;
}

static enum err pushed_end(struct engine *engine, struct guest_removal *removal) {
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT, .after = removal->after, .items_max = TURN_ITEMS};
    struct store_batch *batch = store_batch_new(engine->store);
    struct object_view view;
    while (walk_next(&walk, &view)) {
        if (!author_is_ours(engine, view.author)) walk_page_skip(&walk);
        if (!is_removed(engine, removal, view.author)) continue;
        const struct object_name name = {view.author, view.item.id};
        const struct end end = ending_upto(engine, name, END_DROPPED, view.item.modified_ms);
        ending_put(engine, batch, name, &end, ending_because(REASON));
        removal->ended++;
    }
    store_commit(engine->store, batch, 0);
    removal->after = walk.after;
    removal->walked = walk.done;
    removal->wait.end = ending_of(engine)->next;
    engine_wake_at(engine, 0);
    return walk_end(&walk);
}

static enum err remove_go_on(struct engine *engine, struct client *client) {
    struct guest_removal *removal = guest_removal_of(client);
    SCOPED struct buf document = {};
    enum err err = removal->walked ? OK : pushed_end(engine, removal);
    if (err == OK) err = !removal->walked ? ERR_BUSY : removal->ended > 0 ? ending_done(engine, removal->wait) : OK;
    if (err == ERR_BUSY) return OK;
    if (err != OK) return server_refuse_as(client, err, "guest.unended", WITH(why, err_text(err)));
    document_map(&document, KEY("ended", removal->ended), KEY_IF(removal->holds_known, KEY("holds", removal->holds)),
                 KEY("name", removal->author + strlen(GUEST_AUTHOR_PREFIX)));
    return server_document(client, client->tag, &document);
}

enum err guests_ask_remove(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_named *)frame->record)->name;
    const struct guest_row *guest = guest_named(engine, name);
    struct guest_removal *removal = guest_removal_of(client);
    *removal = (struct guest_removal){.wait = {.first = ending_of(engine)->next, .own = true}};
    if (name_fits(name))
        snprintf(removal->author, sizeof removal->author, GUEST_AUTHOR_PREFIX "%.*s", (int)name.size, (const char *)name.data);
    bool pushed = false;
    for (size_t i = 0; i < list_rows_of(engine)->count; i++)
        pushed |= strcmp(list_rows_of(engine)->rows[i].author, removal->author) == 0;
    if (!guest && !pushed) return server_refuse_as(client, ERR_NOT_FOUND, "guest.unknown", WITH(name, name));
    uint64_t *holds = calloc(guest_rows_of(engine)->count + 1, sizeof *holds);
    removal->holds_known = holds && guest && guest_served_here(engine, guest) && guest->line.since_ms == 0 &&
                           guest_fetched_counts(engine, holds) == OK;
    if (removal->holds_known) removal->holds = holds[guest - guest_rows_of(engine)->rows];
    free(holds);
    removal->walked = !pushed;
    const enum err err = guest ? file_change(engine, client, name, nullptr) : OK;
    if (err != OK) return err;
    engine_settle(engine);
    server_later(client, frame->tag, remove_go_on);
    return remove_go_on(engine, client);
}

/* --- list, hello --- */

enum err guests_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct guest_rows *guests = guest_rows_of(engine);
    struct document_rows rows = {};
    uint64_t *holds = calloc(guests->count + 1, sizeof *holds);
    enum err err = holds ? guest_fetched_counts(engine, holds) : ERR_MEMORY;
    for (size_t i = 0; err == OK && i < guests->count; i++) {
        const struct guest_line *guest = &guests->rows[i].line;
        const struct guest_note *note = guest_note_of(engine, guest->id);
        const uint64_t came_ms = note ? note->came_ms : 0;
        const bool here = guest_served_here(engine, &guests->rows[i]), keyed = !sodium_is_zero(guest->key_hash, HASH_BYTES);
        document_row(&rows, KEY_TIME("came", came_ms), KEY_IF(here, KEY("holds", holds[i])), KEY("key", keyed),
                     KEY("label", tlp_name(guest->label_max)), KEY("name", (const char *)guest->name),
                     KEY_HEX("node", guest->node_id, 4),
                     KEY("standing", partner_standing_name(partner_standing(engine, guest->id))),
                     KEY("stored_bytes", guest_stored_bytes(engine, guest->id)), KEY("write", guest->writes));
    }
    if (err == OK) err = reply(client, frame, KEY("guests", &rows));
    buf_free(&rows.values);
    free(holds);
    return err;
}

enum err guests_ask_hello(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct guest_row *guest = principal_guest(engine, &client->principal);
    struct guest_note *note = guest ? guest_note_of(engine, guest->line.id) : nullptr;
    if (!note) return server_refuse_as(client, ERR_DENIED, "guest.refused");
    struct told_guest told = {.writes = guest->line.writes};
    memcpy(told.id, guest->line.id, AGENCY_ID_BYTES);
    note->came_ms = engine_wall_ms(engine);
    server_record(client, FRAME_ANSWER_DONE, frame->tag, told_guest_schema(), &told);
    return OK;
}
