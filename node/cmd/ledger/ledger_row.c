#include "node/cmd/ledger/ledger_row.h"
#include "node/formats/json/document_map.h"

#include "node/formats/json/document.h"
#include "node/base/moment.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/cmd/cli/terminal.h"
#include "node/access/guests.h"
#include "node/base/dir.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/print.h"
#include "node/base/texts.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- names --- */

static void name_add(struct ledger_names *names, const uint8_t *agency_id, const char *name) {
    struct ledger_named *grown = array_room(names->list, names->count, &names->capacity, sizeof *grown);
    if (!grown) return; /* the id is shown then */
    names->list = grown;
    struct ledger_named *named = &names->list[names->count++];
    memcpy(named->agency_id, agency_id, AGENCY_ID_BYTES);
    snprintf(named->name, sizeof named->name, "%s", name);
}

static bool card_visit(void *context, const char *name, enum err error, const struct card_file *file) {
    if (error == OK) name_add(context, file->card.agency.id, name);
    return true;
}

static void guests_add(struct ledger_names *names, const char *dir) {
    SCOPED struct buf file = {};
    struct guest_line guest;
    if (dir_read(&file, dir, GUESTS_FILE, GUESTS_FILE_BYTES_MAX) != OK) return;
    for (struct bytes rest = bytes_of_buf(&file); guest_line_next(&guest, &rest);) name_add(names, guest.id, guest.name);
}

void ledger_names_read(struct ledger_names *out, const struct ledger_source *source) {
    *out = (struct ledger_names){0};
    name_add(out, source->own.card.agency.id, source->own.card.agency.name);
    if (trust_files_each(source->invocation->dir, card_visit, out) != OK) out->count = out->count > 0;
    guests_add(out, source->invocation->dir);
}

void ledger_names_free(struct ledger_names *names) { free(names->list); }

const char *ledger_names_find(void *context, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct ledger_names *names = context;
    for (size_t i = 0; i < names->count; i++)
        if (memcmp(names->list[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return names->list[i].name;
    return NULL;
}

/* --- rows --- */

void ledger_put_row(struct json_out *json, const struct disclosure_row *row) {
    json_out_object(json);
    json_out_keys(json, KEY("number", row->number), KEY_MOMENT("time", row->time_ms), KEY("kind", disclosure_kind_name(row->kind)));
}

static const char *lost_words(const struct disclosure_record *record) {
    return record->details_state == DISCLOSURE_MISSING ? "(details erased)" : "(details damaged)";
}

void ledger_row_line(struct buf *out, const struct disclosure_row *row, const struct disclosure_record *record,
                     struct ledger_names *names) {
    char moment[MOMENT_TEXT_BYTES];
    moment_text(moment, row->time_ms);
    buf_put_format(out, "%" PRIu64 "\t%s\t%s\t", row->number, moment, disclosure_kind_name(row->kind));
    if (record->details_state == DISCLOSURE_GOOD)
        (terminal_present() ? ledger_details_words : ledger_details_line)(out, bytes_of_buf(&record->details), ledger_names_find,
                                                                          names);
    else
        buf_put_text(out, lost_words(record));
}

/* --- a row as a sentence --- */

struct sentence {
    struct buf *out;
    struct bytes fields; /* a document {fields: [{key, values}...]} */
    struct buf told;     /* the keys that the sentence has or leaves out, with blanks between them */
    const char *sought;
    struct buf value;
};

static void value_add(void *out, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    if (((struct buf *)out)->size > 0) buf_put_text(out, ", ");
    buf_put(out, pack_read_str(&reader));
}

static void field_find(void *context, struct bytes field) {
    struct sentence *sentence = context;
    if (bytes_equal_text(document_string(field, "key"), sentence->sought))
        document_each(field, "values", value_add, &sentence->value);
}

/* The view lasts until the next call. */
static struct bytes value_of(struct sentence *sentence, const char *key) {
    sentence->sought = key;
    buf_clear(&sentence->value);
    document_each(sentence->fields, "fields", field_find, sentence);
    return bytes_of_buf(&sentence->value);
}

/* Appends the key's value between two texts, or nothing if it has none. */
static void part_put(struct sentence *sentence, const char *before, const char *key, const char *after) {
    SCOPED struct buf text = {};
    const struct bytes value = value_of(sentence, key);
    buf_put_format(&sentence->told, " %s", key);
    if (value.size == 0) return;
    (strcmp(key, "by") == 0 ? print_person : buf_put)(&text, value);
    buf_put_text(sentence->out, before);
    print_safe(sentence->out, bytes_of_buf(&text));
    buf_put_text(sentence->out, after);
}

static void objects_put(struct sentence *sentence) {
    part_put(sentence, "", "count", bytes_equal_text(value_of(sentence, "count"), "1") ? " object" : " objects");
}

static void sent_put(struct sentence *sentence) {
    const struct bytes rules = value_of(sentence, "rules");
    const char *what = bytes_equal_text(rules, "recall")      ? "a recall"
                       : bytes_equal_text(rules, "statement") ? "a node's message"
                                                              : nullptr;
    const bool by_label = bytes_begins(rules, "tlp.") && !memchr(rules.data, ',', rules.size);
    if (what || by_label) buf_put_text(&sentence->told, " rules");
    part_put(sentence, "", "by", ": ");
    buf_put_text(sentence->out, value_of(sentence, "to").size > 0 ? "sent " : "wrote ");
    if (what) buf_put_text(sentence->out, what);
    if (what && bytes_equal_text(value_of(sentence, "count"), "1"))
        buf_put_text(&sentence->told, " count");
    else if (!what)
        objects_put(sentence);
    part_put(sentence, " (", "labels", ")");
    part_put(sentence, " to ", "to", "");
}

/* An audit leaves out no fact that it has no words for. */
static void rest_put(void *context, struct bytes field) {
    struct sentence *sentence = context;
    const struct bytes key = document_string(field, "key");
    SCOPED struct buf value = {};
    document_each(field, "values", value_add, &value);
    const bool idle = bytes_equal_text(key, "personal") && bytes_equal_text(bytes_of_buf(&value), "0");
    if (value.size == 0 || idle || grammar_names((const char *)sentence->told.data, key)) return;
    if (sentence->out->data[sentence->out->size - 1] != '\t') buf_put_text(sentence->out, "; ");
    for (size_t i = 0; i < key.size; i++) buf_put_u8(sentence->out, key.data[i] == '_' ? ' ' : key.data[i]);
    buf_put_text(sentence->out, ": ");
    print_safe(sentence->out, bytes_of_buf(&value));
}

static void sentence_put(struct sentence *sentence, enum disclosure_kind kind) {
    buf_put_text(&sentence->told, "node seq pid uid policy questions sealed_with");
    if (kind == DISCLOSURE_OUT && value_of(sentence, "rules").size > 0) {
        sent_put(sentence);
    } else if (kind == DISCLOSURE_IN && value_of(sentence, "count").size > 0) {
        buf_put_text(sentence->out, "received ");
        objects_put(sentence);
        part_put(sentence, " from ", "from", "");
    } else {
        part_put(sentence, "", "by", ": ");
        part_put(sentence, "", value_of(sentence, "act").size > 0 ? "act" : "command", "");
        part_put(sentence, " ", "about", "");
        part_put(sentence, ", ", "shown", " shown");
        part_put(sentence, "; trusted: ", "pinned", "");
    }
    buf_put_u8(&sentence->told, 0);
    sentence->out->failed |= sentence->told.failed || sentence->value.failed;
    if (!sentence->out->failed) document_each(sentence->fields, "fields", rest_put, sentence);
}

void ledger_row_words(struct buf *out, const struct disclosure_row *row, const struct disclosure_record *record,
                      struct ledger_names *names) {
    char moment[MOMENT_TEXT_BYTES];
    struct document_rows fields = {};
    SCOPED struct buf document = {};
    moment_text(moment, row->time_ms);
    buf_put_format(out, "%" PRIu64 "\t%.10s %.8s\t%s\t", row->number, moment, moment + 11, disclosure_kind_name(row->kind));
    if (record->details_state != DISCLOSURE_GOOD) {
        buf_put_text(out, lost_words(record));
        return;
    }
    fields.count = ledger_details_fields(&fields.values, bytes_of_buf(&record->details), ledger_names_find, names);
    document_map(&document, KEY("fields", &fields));
    struct sentence sentence = {.out = out, .fields = bytes_of_buf(&document)};
    out->failed |= document.failed;
    sentence_put(&sentence, row->kind);
    buf_free(&fields.values);
    buf_free(&sentence.told);
    buf_free(&sentence.value);
}
