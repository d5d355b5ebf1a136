#include "node/control/post_status.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/scoid.h"

#include <string.h>

#define ROW_BYTES_MAX 20 /* besides its texts */

SCHEMA(post_row, BIN(id), BIN(version), BIN_OR_NIL(message));
SCHEMA_OF(post_status, post_status, IS(1), BOOL(complete), UINT(asked_ms), UINT(total), UINT(successes), UINT(failures),
          RECORDS(rows, post_row));
SCHEMA_OF(post_status_away, post_status, IS(2), BOOL(complete), UINT(asked_ms), UINT(total), UINT(successes), UINT(failures),
          BIN(away, 1), RECORDS(rows, post_row));

void post_status_write(struct buf *out, const struct post_status *status) {
    (void)schema_write(out, status->away.size > 0 ? post_status_away_schema() : post_status_schema(), status);
}

size_t post_row_bytes_max(const struct post_row *row) {
    return ROW_BYTES_MAX + row->id.size + row->version.size + row->message.size;
}

bool post_status_read(struct post_status *out, struct bytes document) {
    return schema_read(out, post_status_schema(), document) == OK || schema_read(out, post_status_away_schema(), document) == OK;
}

/* --- erasing --- */

static bool letter(uint8_t c) { return c >= 0x80 || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

static uint8_t lower(uint8_t c) { return c >= 'A' && c <= 'Z' ? (uint8_t)(c - 'A' + 'a') : c; }

/* Does the text contain `word`, ignoring case, with no letter or digit next to it? */
static bool holds(struct bytes text, struct bytes word) {
    for (size_t at = 0; word.size > 0 && at + word.size <= text.size; at++) {
        size_t same = 0, end = at + word.size;
        while (same < word.size && lower(text.data[at + same]) == lower(word.data[same])) same++;
        if (same < word.size) continue;
        if ((at == 0 || !letter(text.data[at - 1])) && (end == text.size || !letter(text.data[end]))) return true;
    }
    return false;
}

static bool row_names(const struct post_row *row, const struct post_subject *subject) {
    struct cursor ids = cursor_of(subject->ids);
    while (ids.left > 0) {
        struct bytes id = cursor_take(&ids, cursor_u16(&ids));
        if (ids.failed) return false;
        if (bytes_equal(row->id, id) || holds(row->message, id)) return true;
    }
    return false;
}

/* A refused object was never stored, but its id may be derived from the value, and its reason may repeat the value. */
static bool row_tells(const struct post_row *row, struct observable value) {
    char id[SCOID_BYTES_MAX];
    struct buf text = {0};
    if (value.kind == 0) return bytes_equal(row->id, value.value) || holds(row->message, value.value);
    if (scoid_of(id, value) && bytes_equal_text(row->id, id)) return true;
    observable_text(&text, value);
    bool told = text.failed || holds(row->message, bytes_of_buf(&text));
    buf_free(&text);
    return told;
}

static bool row_goes(const struct post_row *row, const struct post_subject *subject) {
    struct pack_reader values = pack_reader_of(subject->values.values);
    struct observable value;
    bool goes = row_names(row, subject);
    while (!goes && schema_next(&value, observable_schema(), &values)) goes = row_tells(row, value);
    return goes;
}

uint64_t post_status_without(struct buf *out, struct bytes document, const struct post_subject *subject) {
    struct post_status status;
    struct post_row row;
    struct buf kept = {0};
    if (!post_status_read(&status, document)) return 0;
    struct pack_reader rows = pack_reader_of(status.rows.values);
    uint64_t gone = 0;
    while (schema_next(&row, post_row_schema(), &rows)) row_goes(&row, subject) ? (void)gone++ : (void)post_row_write(&kept, &row);
    status.rows = (struct schema_list){status.rows.count - (uint32_t)gone, bytes_of_buf(&kept)};
    if (gone > 0) {
        post_status_write(out, &status);
        out->failed |= kept.failed;
    }
    buf_free(&kept);
    return gone;
}

SCHEMA(post_subject, RECORDS(values, observable), BIN(ids));
