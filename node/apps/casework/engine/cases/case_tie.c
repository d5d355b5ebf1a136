/* Gives a case its owner, and files a request, a publication or a group under it (own_records/case_notes.h). The client must see
   both. */
#include "gossip/codec/schema_table.h"
#include "node/apps/casework/requests.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/holdings/own_records/record_change.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"

#include <stdio.h>

static enum err note_store(struct engine *engine, struct client *client, struct case_row row, const struct schema *schema,
                           const void *note) {
    struct store_batch *batch = store_batch_new(engine->store);
    return case_commit(engine, client, batch, case_note_put(engine, batch, row, schema, note));
}

enum err case_ask_assign(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    const struct users *users = accounts_users(engine);
    struct case_row row = {.kind = NOTE_OWNER};
    struct case_file file;
    char who[PRINCIPAL_TEXT_BYTES];
    struct buf document = {0};
    enum err err = case_file_asked(engine, client, ask->name, &file);
    if (err != OK) return err;
    const struct user *user = users ? users_of_name(users, ask->note) : NULL;
    if (!user || (user->rights & (RIGHT_RECORDS | (file.incident ? RIGHT_CASES : 0))) == 0 || user->label_max < file.tlp)
        return server_refuse_as(client, ERR_RANGE, "case.owner");
    snprintf(who, sizeof who, "user %s", user->name);
    memcpy(row.case_id, file.id, CASE_ID_BYTES);
    const struct case_person owner = {bytes_of_text(who), engine_wall_ms(engine)};
    err = note_store(engine, client, row, case_person_schema(), &owner);
    if (err != OK) return err;
    document_map(&document, KEY("name", ask->name), KEY("owner", owner.who));
    return server_document(client, frame->tag, &document);
}

static enum err case_tie_add(struct engine *engine, struct client *client, const struct frame *frame, const struct case_file *file,
                             struct case_tie tie) {
    struct case_row row = {.kind = NOTE_TIE}, held;
    char by[PRINCIPAL_TEXT_BYTES];
    if (file->state != CASE_OPEN) return server_refuse_as(client, ERR_DENIED, "case.closed-to-notes");
    memcpy(row.case_id, file->id, CASE_ID_BYTES);
    own_record_key(row.key, tie.id);
    if (case_row_find(engine, file->id, NOTE_TIE, row.key, &held)) return server_counts(client, frame->tag, NULL, 0);
    principal_text(by, &client->principal);
    tie.by = bytes_of_text(by);
    tie.at_ms = engine_wall_ms(engine);
    const enum err err = note_store(engine, client, row, case_tie_schema(), &tie);
    return err == OK ? server_counts(client, frame->tag, NULL, 0) : err;
}

static enum err case_tie_remove(struct engine *engine, struct client *client, const struct frame *frame,
                                const struct case_file *file, struct bytes id) {
    struct case_row row;
    if (!case_tie_find(engine, client, file, id, &row)) return server_refuse_as(client, ERR_NOT_FOUND, "case.not-filed");
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = case_commit(engine, client, batch, case_row_remove(engine, batch, file->id, NOTE_TIE, row.key));
    return err == OK ? server_counts(client, frame->tag, NULL, 0) : err;
}

#define ID_BYTES (2 * HASH_BYTES + 1)

static enum err request_find_tied(struct engine *engine, struct client *client, struct case_tie *tie, char room[static ID_BYTES]) {
    struct inquiry_row row;
    size_t at;
    const enum err err = inquiry_named(engine, client, tie->id, &at, &row);
    if (err != OK) return err;
    hex_encode(room, bytes_of(row.inquiry.id, INQUIRY_ID_BYTES));
    tie->id = bytes_of_text(room);
    tie->secrecy = dialogue_inquiries.secrecy(engine, &row);
    return OK;
}

static enum err group_find_tied(struct engine *engine, struct client *client, struct case_tie *tie, char room[static ID_BYTES]) {
    struct group_known *known;
    const enum err err = group_named(engine, client, tie->id, &known);
    if (err != OK) return err;
    hex_encode(room, bytes_of(known->id, HASH_BYTES));
    tie->id = bytes_of_text(room);
    tie->secrecy = secrecy_of_group(known->id);
    tie->secrecy.tlp = TLP_CLEAR; /* whoever has the group knows its name, as in "group list" */
    return OK;
}

static enum err publication_find_tied(struct engine *engine, struct client *client, struct case_tie *tie, struct bytes author) {
    struct object_view view;
    const enum err err = exchange_object(engine, client, tie->id, author, &view);
    if (err != OK) return err;
    tie->author = bytes_of_text(engine_agency_name(engine, view.author));
    tie->secrecy = object_secrecy(engine, &view);
    return OK;
}

enum err case_ask_tie(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_case_tie *ask = frame->record;
    struct case_tie tie = {.kind = ask->kind, .id = ask->id};
    struct case_file file;
    char room[ID_BYTES];
    enum err err = case_file_asked(engine, client, ask->name, &file);
    if (err != OK) return err;
    switch (ask->kind) {
    case CASE_TIE_NONE: return case_tie_remove(engine, client, frame, &file, ask->id);
    case CASE_TIE_REQUEST: err = request_find_tied(engine, client, &tie, room); break;
    case CASE_TIE_PUBLICATION: err = publication_find_tied(engine, client, &tie, ask->author); break;
    case CASE_TIE_GROUP: err = group_find_tied(engine, client, &tie, room); break;
    }
    return err == OK ? case_tie_add(engine, client, frame, &file, tie) : err;
}
