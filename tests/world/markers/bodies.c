/* Finds the text fields of a request's body by its table, also within records, marks and items, and rewrites them. */
#include "crypto/layout.h"
#include "node/control/bodies.h"
#include "node/control/items_body.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/formats/text/arena.h"
#include "tests/world/helpers/usual.h"
#include "tests/world/markers/markers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define TAG 9

const struct schema *marks_schema(void);

static struct arena arena; /* of the body that is being written */
static field_visit *visitor;
static size_t changes; /* texts that the visitor has changed */
static bool unfit;

static struct bytes kept(struct buf *text) {
    const struct bytes copy = arena_copy(&arena, bytes_of_buf(text));
    buf_free(text);
    return copy;
}

static const char *text_of(struct bytes bytes) {
    char *text = (char *)arena_take(&arena, bytes.size + 1);
    assert_non_null(text);
    if (bytes.size > 0) memcpy(text, bytes.data, bytes.size);
    text[bytes.size] = 0;
    return text;
}

static const char *path_of(const char *path, const char *name) {
    char joined[2 * PLACE_BYTES];
    snprintf(joined, sizeof joined, "%s%s%s", path, path[0] && name[0] != '[' ? "." : "", name);
    return text_of(bytes_of_text(joined));
}

static struct bytes text_rewrite(const char *path, struct bytes text) {
    const char *before = text_of(text), *after = visitor(path, before);
    if (strcmp(before, after) == 0) return text;
    changes++;
    return after[0] ? bytes_of_text(text_of(bytes_of_text(after))) : bytes_of(NULL, 0);
}

static void record_rewrite(uint8_t *record, const struct schema *schema, const char *path, size_t first);

static struct bytes marks_rewrite(const char *path, struct bytes encoded) {
    struct marks marks;
    struct buf out = {0};
    assert_int_equal(marks_decode(&marks, encoded), OK);
    record_rewrite((uint8_t *)&marks, marks_schema(), path, 0);
    unfit |= !marks_empty(&marks) && marks_write(&out, &marks) != OK;
    return kept(&out);
}

/* Makes an indicator with a new id. */
static struct bytes item_make(const char *path) {
    static const char *const members[] = {"name", "description", "x_remark"};
    static unsigned count;
    struct draft_terms terms = {.tlp = TLP_AMBER};
    struct buf text = {0}, encoded = {0};
    char refusal[INTAKE_REASON_BYTES] = "";
    buf_put_format(&text,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--6e0b7d31-52c8-4a9f-b3e6-%012u\","
                   "\"created\":\"2020-01-01T00:00:00Z\",\"modified\":\"2020-01-01T00:00:00Z\",\"valid_from\":"
                   "\"2020-01-01T00:00:00Z\",\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = '%s']\"",
                   ++count, visitor(path_of(path, "value"), "%"));
    for (size_t i = 0; i < COUNT(members); i++)
        buf_put_format(&text, ",\"%s\":\"See %s today\"", members[i], visitor(path_of(path, members[i]), "%"));
    buf_put_format(&text, ",\"labels\":[\"%s\"]", visitor(path_of(path, "labels"), "%"));
    buf_put_format(&text, ",\"external_references\":[{\"source_name\":\"web\",\"url\":\"https://%s/a\"}]}",
                   visitor(path_of(path, "url"), "%"));
    assert_int_equal(marks_decode(&terms.marks, marks_rewrite(path_of(path, "marks"), bytes_of(NULL, 0))), OK);
    unfit |= draft_encode(scene.world->nodes[A].engine, INTAKE_STIX, bytes_of_buf(&text), &terms, &encoded, refusal) != OK;
    buf_free(&text);
    return kept(&encoded);
}

static struct bytes value_rewrite(const struct schema_field *field, const char *path, struct bytes value) {
    if (field->kind == SCHEMA_BIN && field_named(field, "marks")) return marks_rewrite(path, value);
    if (field->kind == SCHEMA_BIN && (field_named(field, "item") || field_named(field, "items"))) return item_make(path);
    return text_rewrite(path, value);
}

/* An empty list gets one value, if the visitor gives it a text. */
static void list_rewrite(struct schema_list *list, const struct schema_field *field, const char *path) {
    struct pack_reader reader = pack_reader_of(list->values);
    struct buf out = {0};
    const size_t before = changes;
    for (uint32_t i = 0; i == 0 || i < list->count; i++) {
        char index[16] = "";
        if (i > 0) snprintf(index, sizeof index, "[%u]", i);
        const char *place = i > 0 ? path_of(path, index) : path;
        if (field->kind == SCHEMA_RECORD) {
            alignas(max_align_t) uint8_t record[1024] = {0};
            assert_true(field->of()->bytes <= sizeof record && (list->count == 0 || schema_next(record, field->of(), &reader)));
            record_rewrite(record, field->of(), place, 0);
            unfit |= (list->count > 0 || changes > before) && schema_write(&out, field->of(), record) != OK;
            continue;
        }
        const bool binary = field->kind == SCHEMA_BIN;
        const struct bytes old = list->count == 0 ? bytes_of("", 0) : binary ? pack_read_bin(&reader) : pack_read_str(&reader);
        const struct bytes value = value_rewrite(field, place, old);
        if (value.size == 0) list->count = 0;
        if (value.size > 0) (binary ? pack_write_bin : pack_write_str)(&out, value);
        if (value.size > 0 && list->count == 0) list->count = 1;
    }
    if (list->count == 0 && out.size > 0) list->count = 1;
    list->values = kept(&out);
}

/* The same for an array of records. A text that its first row must have is filled in. */
static void rows_rewrite(uint8_t *record, const struct schema_field *field, const char *path) {
    const struct schema *schema = field->of();
    const size_t before = changes;
    record_rewrite(record + field->at, schema, path, 0);
    if (changes == before) return;
    layout_number_set(record + field->length_at, field->length_size, 1);
    for (const struct schema_field *each = schema->fields; each < schema->fields + schema->count; each++) {
        struct bytes *text = (void *)(record + field->at + each->at);
        if (each->kind == SCHEMA_STR && !each->many && text->size == 0) *text = bytes_of_text("A");
    }
}

static void record_rewrite(uint8_t *record, const struct schema *schema, const char *path, size_t first) {
    for (const struct schema_field *field = schema->fields + first; field < schema->fields + schema->count; field++) {
        void *member = record + field->at;
        const char *place = field->name ? path_of(path, field->name) : path;
        const bool sized = field->limits[0] > 1 && field->limits[0] == field->limits[1]; /* a key or an id */
        const bool text = !sized && (field->kind == SCHEMA_STR || field->kind == SCHEMA_NAME || field->kind == SCHEMA_BIN);
        const bool nested = field->kind == SCHEMA_RECORD || field->kind == SCHEMA_PACKED;
        if (field->many && ((struct schema_list *)member)->count == 0) *(struct schema_list *)member = (struct schema_list){0};
        if (field->many && (text || nested)) {
            list_rewrite(member, field, place);
        } else if (nested && field->rows > 0) {
            rows_rewrite(record, field, place);
        } else if (nested) {
            record_rewrite(member, field->of(), place, 0);
        } else if (text) {
            *(struct bytes *)member = value_rewrite(field, place, *(struct bytes *)member);
            if (field->rows > 0 && ((struct bytes *)member)->size > 0)
                layout_number_set(record + field->length_at, field->length_size, 1);
        } else if (field->kind == SCHEMA_CHARS) {
            snprintf(member, field->size, "%s", text_of(text_rewrite(place, bytes_of_text(member))));
        } else if (field->kind == SCHEMA_OWN && field->size == sizeof(struct marks_names)) {
            const struct bytes name = text_rewrite(place, bytes_of("", 0));
            if (name.size > 0) *(struct marks_names *)member = (struct marks_names){{name}, 1};
        } else if (field->kind == SCHEMA_OWN && !field_named(field, "scope")) {
            fault(place, "bodies.c does not know how to put a text into this field");
        }
    }
}

/* One that sends to everybody is left alone. */
static bool is_flag(const struct schema_field *field) { return field->kind == SCHEMA_BOOL && !field_named(field, "to_all"); }

size_t body_flag_count(const struct request *request) {
    size_t count = 0;
    for (size_t i = 0; request->table && i < request->table()->count; i++) count += is_flag(&request->table()->fields[i]);
    return count;
}

bool body_rewrite(struct buf *out, const struct request *request, struct bytes body, field_visit *visit, size_t flag) {
    static struct usual room;
    visitor = visit;
    unfit = false;
    if (request->table) {
        const struct schema *table = request->table();
        if (schema_read(room.record, table, body) != OK) return false;
        record_rewrite(room.record, table, "", request->verb ? 1 : 0);
        for (const struct schema_field *field = table->fields; flag > 0 && field < table->fields + table->count; field++)
            if (is_flag(field) && --flag == 0) room.record[field->at] ^= 1;
        unfit |= schema_write(out, table, room.record) != OK;
    } else if (request->type == FRAME_ASK_ITEMS) {
        struct item item;
        const struct bytes encoded = item_make(""), none = {0};
        unfit |= item_decode(&item, encoded) != OK || items_body_put(out, 0, &item, none, none) != OK;
    } else {
        unfit = strcmp(visit("body", ""), "") != 0;
    }
    arena_free(&arena);
    return !unfit;
}

void body_fields(const struct request *request, field_visit *visit) {
    static struct usual room;
    memset(room.record, 0, sizeof room.record);
    visitor = visit;
    if (request->table)
        record_rewrite(room.record, request->table(), "", request->verb ? 1 : 0);
    else
        (void)visit("body", "");
    arena_free(&arena);
}

enum err body_send(struct asker *asker, enum frame_type type, struct bytes body, struct buf *out) {
    struct frame frame;
    struct told_error told = {0};
    assert_int_equal(channel_send(&asker->channel, type, TAG, body), OK);
    do {
        const enum err err = channel_wait(&asker->channel, &frame, MINUTE);
        if (err != OK) fail_msg("no answer to request %d: %s", type, err_text(err));
        if (out) buf_put(out, frame.body);
    } while (frame.tag != TAG || (frame.type != FRAME_ANSWER_DONE && frame.type != FRAME_ANSWER_ERROR));
    if (frame.type == FRAME_ANSWER_ERROR) assert_true(told_error_read(&told, frame.body));
    return told.err;
}
