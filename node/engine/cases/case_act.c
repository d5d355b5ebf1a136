#include "node/engine/cases/case_act.h"

#include "node/formats/json/document.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/amendment.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/title.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* The type of `typed` is empty for a removal. */
static bool act_read(const struct engine *engine, const struct waiting_act *act, struct own_record *record, struct item *typed) {
    struct ask_case_amend amended = {0};
    struct ask_noted removed;
    struct case_file file;
    struct case_row row;
    uint8_t key[CASE_KEY_BYTES];
    *typed = (struct item){0};
    if (strncmp(act->by, "user ", strlen("user ")) != 0) return false;
    if (strcmp(act->name, "case remove") == 0 && ask_noted_read(&removed, act->body))
        amended = (struct ask_case_amend){.name = removed.name, .id = removed.note};
    else if (strcmp(act->name, "case amend") != 0 || !ask_case_amend_read(&amended, act->body) ||
             item_decode(typed, amended.item) != OK)
        return false;
    own_record_key(key, amended.id);
    return case_named(engine, amended.name, &file) && case_row_find(engine, file.id, CASE_ROW_RECORD, key, &row) &&
           own_record_of(engine, &row, record);
}

bool case_act_secrecy(struct engine *engine, const struct waiting_act *act, struct secrecy *out) {
    struct own_record record;
    struct item typed;
    if (!act_read(engine, act, &record, &typed)) return false;
    *out = own_record_secrecy(engine, &record);
    out->tlp = MAX(out->tlp, typed.tlp);
    return true;
}

static void value_put(void *out, struct bytes field) {
    buf_put(out, document_string(field, "value"));
    buf_put_text(out, "; ");
}

static void record_words(struct buf *out, const struct item *item) {
    struct document_rows fields = {0};
    struct buf document = {0};
    uint8_t *room = malloc(item->text.size + 1);
    const size_t before = out->size;
    if (!bytes_equal_text(item->type, "file")) amendment_fields(&fields, item);
    document_map(&document, KEY("fields", &fields));
    (void)document_each(bytes_of_buf(&document), "fields", value_put, out);
    roles_text(out, roles_of(item->text));
    if (roles_of(item->text) == 0 && out->size > before) out->size -= strlen("; ");
    if (room && bytes_equal_text(item->type, "x-comity-note"))
        buf_put(out, jsonpick_string(item->text, "description", room, item->text.size));
    if (out->size == before) buf_put_text(out, TITLE_OF(item));
    out->failed |= !room || document.failed;
    free(room);
    buf_free(&document);
    buf_free(&fields.values);
}

void case_act_words(struct buf *out, const struct engine *engine, const struct waiting_act *act) {
    struct own_record record;
    struct item typed;
    struct buf room = {0};
    if (!act_read(engine, act, &record, &typed)) return;
    record_words(out, &record.item);
    if (typed.type.size == 0) return;
    buf_put_text(out, " → ");
    if (amendment_complete(&typed, &record.item, &room))
        record_words(out, &typed);
    else
        out->failed = true;
    buf_free(&room);
}
