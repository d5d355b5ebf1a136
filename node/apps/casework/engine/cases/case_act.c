#include "node/apps/casework/engine/cases/case_act.h"

#include "node/apps/casework/requests.h"
#include "node/base/moment.h"
#include "node/control/matter.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/formats/json/document.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/amendment.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/title.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

struct case_act {
    struct own_record record; /* as it is now */
    struct item typed;        /* the correction; its type is empty for a removal */
};

static bool record_find(struct own_record *out, const struct engine *engine, struct bytes case_name, struct bytes id) {
    struct case_file file;
    struct case_row row;
    uint8_t key[CASE_KEY_BYTES];
    own_record_key(key, id);
    return case_named(engine, case_name, &file) && case_row_find(engine, file.id, CASE_ROW_RECORD, key, &row) &&
           own_record_of(engine, &row, out);
}

static bool case_act_of_amendment(struct case_act *out, const struct engine *engine, const struct waiting_act *act) {
    struct ask_case_amend asked;
    return waiting_act_by_user(act) && ask_case_amend_read(&asked, act->body) && item_decode(&out->typed, asked.item) == OK &&
           record_find(&out->record, engine, asked.name, asked.id);
}

static bool case_act_of_removal(struct case_act *out, const struct engine *engine, const struct waiting_act *act) {
    struct ask_noted asked;
    out->typed = (struct item){0};
    return waiting_act_by_user(act) && ask_noted_read(&asked, act->body) &&
           record_find(&out->record, engine, asked.name, asked.note);
}

static struct secrecy case_act_secrecy(struct engine *engine, const struct case_act *act) {
    struct secrecy secrecy = own_record_secrecy(engine, &act->record);
    secrecy.tlp = MAX(secrecy.tlp, act->typed.tlp);
    return secrecy;
}

static void value_put(void *out, struct bytes field) {
    buf_put(out, document_string(field, "value"));
    buf_put_text(out, "; ");
}

static void record_words(struct buf *out, const struct item *item) {
    struct document_rows fields = {0};
    SCOPED struct buf document = {0};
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
    buf_free(&fields.values);
}

static void case_act_words(struct buf *out, const struct case_act *act) {
    struct item typed = act->typed;
    SCOPED struct buf room = {0};
    record_words(out, &act->record.item);
    if (typed.type.size == 0) return;
    buf_put_text(out, " → ");
    if (amendment_complete(&typed, &act->record.item, &room))
        record_words(out, &typed);
    else
        out->failed = true;
}

enum err shows_retention(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    char until[MOMENT_TEXT_BYTES];
    struct ask_case_open opened;
    (void)engine;
    (void)client;
    if (!ask_case_open_read(&opened, act->body)) return OK;
    moment_text(until, opened.retain_until_ms);
    act_about_add(out, act, " --retain-until %s", until);
    return OK;
}

enum err shows_overwriting(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    struct ask_case_add added;
    (void)engine;
    (void)client;
    if (ask_case_add_read(&added, act->body))
        act_about_add(out, act, ": overwrites records, with %u new ones", (unsigned)added.items.count);
    return OK;
}

enum err shows_amendment(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    struct case_act amended;
    if (client && case_act_of_amendment(&amended, engine, act)) case_act_words(&out->text, &amended);
    return OK;
}

enum err shows_removal(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    struct case_act removed;
    struct ask_noted asked;
    if (ask_noted_read(&asked, act->body) && matter_word_good(asked.note))
        act_about_add(out, act, " %.*s", (int)asked.note.size, (const char *)asked.note.data);
    if (client && case_act_of_removal(&removed, engine, act)) case_act_words(&out->text, &removed);
    return OK;
}

struct secrecy seen_as_amended(struct engine *engine, const struct waiting_act *act) {
    struct case_act amended;
    return case_act_of_amendment(&amended, engine, act) ? case_act_secrecy(engine, &amended) : seen_as_any_case(engine, act);
}

struct secrecy seen_as_removed(struct engine *engine, const struct waiting_act *act) {
    struct case_act removed;
    return case_act_of_removal(&removed, engine, act) ? case_act_secrecy(engine, &removed) : seen_as_any_case(engine, act);
}
