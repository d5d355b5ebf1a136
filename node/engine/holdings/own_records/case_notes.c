#include "node/engine/holdings/own_records/case_notes.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"

#include <stdio.h>

SCHEMA(case_person, IS(1), STR(who, 1, PRINCIPAL_TEXT_BYTES), UINT(at_ms));
SCHEMA(case_tie, IS(1), UINT(kind, CASE_TIE_REQUEST, CASE_TIE_GROUP), STR(id, 1, ITEM_ID_BYTES_MAX), STR(author, 0, 255),
       RECORD(secrecy, secrecy), STR(by, 1, PRINCIPAL_TEXT_BYTES), UINT(at_ms));

enum err case_note_put(struct engine *engine, struct store_batch *batch, struct case_row row, const struct schema *schema,
                       const void *note) {
    SCOPED struct buf body = {0};
    enum err err = schema_write(&body, schema, note);
    row.body = bytes_of_buf(&body);
    if (err == OK) err = case_row_put(engine, batch, &row);
    return err;
}

/* --- the owner --- */

struct bytes case_owner(const struct engine *engine, const struct case_file *file) {
    struct case_person owner;
    struct case_row row;
    return case_row_find(engine, file->id, NOTE_OWNER, NULL, &row) && case_person_read(&owner, row.body) ? owner.who : file->by;
}

/* --- notes and files --- */

bool case_entry_is(const struct item *item) {
    return bytes_equal_text(item->type, "x-comity-note") || bytes_equal_text(item->type, "file");
}

enum err case_entered_put(struct engine *engine, struct store_batch *batch, const struct client *client,
                          const struct case_row *record) {
    struct case_row row = *record;
    char who[PRINCIPAL_TEXT_BYTES];
    principal_text(who, &client->principal);
    row.kind = NOTE_ENTERED;
    row.about = bytes_of(record->key, CASE_KEY_BYTES);
    return case_note_put(engine, batch, row, case_person_schema(),
                         &(struct case_person){bytes_of_text(who), engine_wall_ms(engine)});
}

bool case_entered_of(const struct engine *engine, const struct case_row *record, struct case_person *out) {
    struct case_row row;
    return case_row_find(engine, record->case_id, NOTE_ENTERED, record->key, &row) && case_person_read(out, row.body);
}

/* --- ties --- */

const char *case_tie_kind_name(enum case_tie_kind kind) {
    static const char *const names[] = {"", "request", "publication", "group"};
    return names[kind];
}

bool case_tie_shown(const struct engine *engine, const struct client *client, const struct case_row *row, struct case_tie *out) {
    return case_tie_read(out, row->body) && secrecy_shown(engine, &client->principal, &out->secrecy);
}

bool case_tie_find(const struct engine *engine, const struct client *client, const struct case_file *file, struct bytes id,
                   struct case_row *out) {
    struct case_tie tie;
    uint8_t key[CASE_KEY_BYTES];
    own_record_key(key, id);
    return case_row_find(engine, file->id, NOTE_TIE, key, out) && case_tie_shown(engine, client, out, &tie);
}

enum err case_ask_having(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes id = ((const struct ask_named *)frame->record)->name;
    struct document_rows cases = {0};
    struct buf document = {0};
    struct case_file file;
    struct case_row row;
    for (size_t at = 0; case_next(engine, &at, &file);) {
        const struct secrecy secrecy = case_file_secrecy(&file);
        if (secrecy_shown(engine, &client->principal, &secrecy) && case_tie_find(engine, client, &file, id, &row))
            document_row(&cases, KEY("name", file.name));
    }
    document_map(&document, KEY("cases", &cases));
    buf_free(&cases.values);
    return server_document(client, frame->tag, &document);
}
