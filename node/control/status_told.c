#include "node/control/status_told.h"

#include "gossip/codec/schema_table.h"
#include "node/base/log.h"
#include "node/formats/json/document.h"

#include <ctype.h>

#define LINE_BYTES 2048

SCHEMA(status_told, STR(type), STR(id), STR(author), STR(kind), STR(about), STR(text), STR(tlp), STR(conditions),
       UINT(tie, TIE_ID, TIE_NAME), BOOL(urgent), UINT(until_ms), STR(standing));

static const struct {
    const char *name, *text;
} ties[] = {
    [TIE_ID] = {"id", ""},
    [TIE_VALUE] = {"same-value", "an identifier is the same"},
    [TIE_BIRTH] = {"name-and-date", "name and date of birth agree"},
    [TIE_NAME] = {"name", "only the name agrees"},
};

/* The row that says that the list is not whole counts as an alert, so that no reader takes it for "none". */
static bool is_alert(const struct status_told *one) {
    return bytes_equal_text(one->type, "alert") || bytes_equal_text(one->type, "more");
}

static void part_put(struct buf *out, const char *before, struct bytes text) {
    if (text.size > 0) buf_put_text(out, before);
    for (size_t i = 0; i < text.size; i++) buf_put_u8(out, text.data[i] < ' ' ? ' ' : text.data[i]);
}

static void head_put(struct buf *out, const struct status_told *one) {
    if (one->tie != TIE_ID) buf_put_text(out, "possibly ");
    for (size_t i = 0; i < one->kind.size; i++) {
        const uint8_t byte = one->kind.data[i] < ' ' ? ' ' : one->kind.data[i];
        buf_put_u8(out, is_alert(one) && byte < 0x80 ? (uint8_t)toupper(byte) : byte);
    }
    if (one->urgent) buf_put_text(out, ", urgent");
    part_put(out, ", from an agency that is ", one->standing);
    part_put(out, ": ", one->text);
}

static void line_put(struct buf *out, const char *heading, struct buf *text) {
    char safe[4 * LINE_BYTES];
    log_escape(safe, sizeof safe, bytes_of_buf(text));
    if (text->size > 0) buf_put_format(out, "%-9s %s\n", heading, safe);
    out->failed |= text->failed;
    buf_clear(text);
}

void status_lines(struct buf *out, struct schema_list list) {
    struct pack_reader reader = pack_reader_of(list.values);
    SCOPED struct buf text = {0};
    for (struct status_told one; schema_next(&one, status_told_schema(), &reader);) {
        head_put(&text, &one);
        line_put(out, is_alert(&one) ? "ALERT" : bytes_equal_text(one.type, "task") ? "task" : "request", &text);
        part_put(&text, "about ", one.about);
        part_put(&text, "; ", bytes_of_text(ties[one.tie].text));
        line_put(out, "", &text);
        part_put(&text, "", one.id);
        part_put(&text, ", by ", one.author);
        part_put(&text, ", ", one.tlp);
        part_put(&text, "; ", one.conditions);
        line_put(out, "", &text);
    }
}

void status_words(struct buf *out, const char *before, struct schema_list list) {
    struct pack_reader reader = pack_reader_of(list.values);
    const size_t start = out->size;
    for (struct status_told one; schema_next(&one, status_told_schema(), &reader);) {
        if (!is_alert(&one)) continue;
        buf_put_text(out, out->size > start ? "; " : before);
        head_put(out, &one);
        part_put(out, " (", one.author);
        part_put(out, ", ", one.tlp);
        if (one.author.size > 0) buf_put_text(out, ")");
    }
}

/* Copies the rows of `from`, but for those that `other` has with a stronger tie or, unless `first`, with the same. */
static void rows_keep(struct buf *out, struct bytes from, struct bytes other, bool first) {
    struct pack_reader reader = pack_reader_of(from);
    for (struct status_told one, rival; schema_next(&one, status_told_schema(), &reader);) {
        struct pack_reader rivals = pack_reader_of(other);
        bool beaten = false;
        while (!beaten && schema_next(&rival, status_told_schema(), &rivals))
            beaten = bytes_equal(rival.id, one.id) && bytes_equal(rival.author, one.author) && rival.tie < one.tie + !first;
        if (!beaten) out->failed |= status_told_write(out, &one) != OK;
    }
}

void status_merge(struct buf *rows, struct schema_list list) {
    struct buf merged = {.failed = rows->failed};
    if (list.count == 0) return;
    rows_keep(&merged, bytes_of_buf(rows), list.values, true);
    rows_keep(&merged, list.values, bytes_of_buf(rows), false);
    buf_free(rows);
    *rows = merged;
}

void status_rows(struct document_rows *rows, struct schema_list list, bool alerts) {
    struct pack_reader reader = pack_reader_of(list.values);
    for (struct status_told one; schema_next(&one, status_told_schema(), &reader);)
        if (is_alert(&one) == alerts)
            document_row(rows, KEY("about", one.about), KEY("author", one.author), KEY("conditions", one.conditions),
                         KEY("id", one.id), KEY("kind", one.kind), KEY("possibly", (bool)(one.tie != TIE_ID)),
                         KEY_IF(one.standing.size > 0, KEY("standing", one.standing)), KEY("text", one.text),
                         KEY("tie", ties[one.tie].name), KEY("tlp", one.tlp), KEY("type", one.type), KEY("until_ms", one.until_ms),
                         KEY("urgent", one.urgent));
}

static void member_json(struct json_out *json, const char *key, struct schema_list list, bool alerts) {
    struct document_rows rows = {0};
    status_rows(&rows, list, alerts);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&rows.values));
    if (rows.count > 0) {
        json_out_key(json, key);
        json_out_array(json);
        for (uint32_t i = 0; i < rows.count; i++) json->out->failed |= document_json(json, &reader) != OK;
        json_out_array_end(json);
    }
    buf_free(&rows.values);
}

void status_json(struct json_out *json, struct schema_list list) {
    member_json(json, "alerts", list, true);
    member_json(json, "tasks_and_requests", list, false);
}
