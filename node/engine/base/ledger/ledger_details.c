#include "node/engine/base/ledger/ledger_details.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/json_out.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/condition_table.h"
#include "node/base/log.h"

#include <string.h>

#define SHOWN_BYTES 200

bool ledger_details_find(struct bytes details, const char *key, struct pack_reader *out) {
    struct pack_reader reader = pack_reader_of(details);
    struct buf scratch = {0};
    struct json_out drop = json_out_of(&scratch);
    bool found = false;
    uint32_t count = pack_read_map(&reader);
    for (uint32_t i = 0; i < count && !found && !pack_failed(&reader); i++) {
        found = bytes_equal_text(pack_read_str(&reader), key);
        if (found)
            *out = reader;
        else if (document_json(&drop, &reader) != OK)
            break;
    }
    buf_free(&scratch);
    return found && !pack_failed(&reader);
}

void ledger_details_without(struct buf *out, struct bytes details, const char *key) {
    struct pack_reader reader = pack_reader_of(details);
    struct buf scratch = {0};
    struct json_out drop = json_out_of(&scratch);
    const uint32_t count = pack_read_map(&reader);
    const size_t map = document_open(out);
    for (uint32_t i = 0; i < count && !out->failed; i++) {
        const uint8_t *field = reader.cursor.at;
        const bool stays = !bytes_equal_text(pack_read_str(&reader), key);
        out->failed |= document_json(&drop, &reader) != OK;
        if (stays && !out->failed) buf_put_raw(out, field, (size_t)(reader.cursor.at - field));
    }
    document_close(out, map);
    buf_free(&scratch);
}

uint64_t ledger_details_uint(struct bytes details, const char *key) {
    struct pack_reader reader;
    return ledger_details_find(details, key, &reader) ? pack_read_uint(&reader) : 0;
}

struct bytes ledger_details_bin(struct bytes details, const char *key) {
    struct pack_reader reader;
    return ledger_details_find(details, key, &reader) ? pack_read_bin(&reader) : bytes_of(NULL, 0);
}

struct bytes ledger_details_str(struct bytes details, const char *key) {
    struct pack_reader reader;
    return ledger_details_find(details, key, &reader) ? pack_read_str(&reader) : bytes_of(NULL, 0);
}

const char *ledger_details_outcome(struct bytes details) {
    if (bytes_ends(ledger_details_str(details, "command"), LEDGER_ENDED)) return "ended";
    const bool hit = bytes_equal_text(ledger_details_str(details, "act"), "hit asked");
    return hit && bytes_ends(ledger_details_str(details, "about"), LEDGER_UNSENT) ? "unsent" : "";
}

bool ledger_details_to(struct bytes details, struct bytes agency_id) {
    struct pack_reader reader;
    if (!ledger_details_find(details, "to", &reader)) return false;
    for (uint32_t count = pack_read_array(&reader); count > 0 && !pack_failed(&reader); count--)
        if (bytes_equal(pack_read_bin(&reader), agency_id)) return true;
    return false;
}

/* A block whose only rule is "recall" has what stayed of a recalled one, for those who had it. */
uint64_t ledger_details_transferred(struct bytes details) {
    struct pack_reader rules;
    const bool again = ledger_details_find(details, "rules", &rules) && pack_read_array(&rules) == 1 &&
                       bytes_equal_text(pack_read_str(&rules), "recall");
    return again ? 0 : ledger_details_uint(details, "personal");
}

bool ledger_details_asked(struct bytes details, const uint8_t salt[static DISCLOSURE_SALT_BYTES], uint8_t kind,
                          struct bytes value) {
    struct pack_reader reader;
    uint8_t asked[DISCLOSURE_ASKED_BYTES];
    if (!ledger_details_find(details, "asked", &reader)) return false;
    disclosure_asked(asked, salt, kind, value);
    uint32_t count = pack_read_array(&reader);
    for (uint32_t i = 0; i < count && !pack_failed(&reader); i++)
        if (bytes_equal(pack_read_bin(&reader), bytes_of(asked, sizeof asked))) return true;
    return false;
}

/* --- the facts in an act's text --- */

/* Moves what follows the last `words` from *text to *behind, and drops the words. False: the text lacks them. */
static bool tail_take(struct bytes *text, const char *words, struct bytes *behind) {
    for (struct bytes head = *text; head.size > 0; head.size--) {
        if (!bytes_ends(head, words)) continue;
        *behind = bytes_of(text->data + head.size, text->size - head.size);
        text->size = head.size - strlen(words);
        return true;
    }
    return false;
}

static void grant_take(struct buf *out, struct bytes *about) {
    struct document_rows makers = {0};
    struct bytes origin, by = {0};
    const bool here = tail_take(about, LEDGER_MADE_AT, &origin);
    if (!here && !tail_take(about, LEDGER_MADE_FROM, &origin)) return;
    (void)tail_take(&origin, LEDGER_MADE_BY, &by);
    for (; by.size > 0; makers.count++) pack_write_str(&makers.values, condition_take(&by, LEDGER_MADE_OR));
    const struct bytes kind = fields_split(about, ' ');
    document_keys(out, KEY_IF(!here, KEY("from_node", origin)), KEY("grant", kind), KEY("made_by", &makers));
    buf_free(&makers.values);
}

void ledger_details_facts(struct buf *out, struct bytes details) {
    const struct bytes act = ledger_details_str(details, "act");
    struct bytes about = ledger_details_str(details, "about"), rest = about;
    uint64_t count;
    if (bytes_begins(act, "grant")) {
        grant_take(out, &about);
    } else if (bytes_ends(act, " as second person") && tail_take(&about, LEDGER_ASKED_BY, &rest)) {
        document_keys(out, KEY("asked_by", rest));
        about = bytes_trimmed_of(about, ", ");
    } else if (bytes_equal_text(act, "hit asked") || bytes_equal_text(act, "hit result")) {
        (void)condition_take(&rest, bytes_equal_text(act, "hit asked") ? ":" LEDGER_HIT_TO " " : ": ");
        if (rest.size > 0) about = rest;
    } else if (bytes_equal_text(act, "publish") && fields_number(&count, fields_split(&rest, ' '), UINT64_MAX)) {
        document_keys(out, KEY("count", count));
    }
    document_keys(out, KEY("subject", about));
}

/* --- a human-readable line --- */

/* What only a proof or a filter needs. */
static bool is_technical(struct bytes key) {
    return bytes_equal_text(key, "root") || bytes_equal_text(key, "asked") || bytes_equal_text(key, LEDGER_PLACES);
}

static bool is_array(const struct pack_reader *reader) {
    uint8_t first = reader->cursor.left ? *reader->cursor.at : 0;
    return (first >= 0x90 && first <= 0x9f) || first == 0xdc || first == 0xdd;
}

static bool is_bin(const struct pack_reader *reader) {
    return reader->cursor.left && *reader->cursor.at >= 0xc4 && *reader->cursor.at <= 0xc6;
}

static bool is_str(const struct pack_reader *reader) {
    uint8_t first = reader->cursor.left ? *reader->cursor.at : 0;
    return (first >= 0xa0 && first <= 0xbf) || (first >= 0xd9 && first <= 0xdb);
}

static void put_scalar(struct buf *out, struct pack_reader *reader, ledger_name *name, void *context) {
    char safe[SHOWN_BYTES * 4 + 1];
    if (is_bin(reader)) {
        struct bytes value = pack_read_bin(reader);
        const char *known = value.size == AGENCY_ID_BYTES && name ? name(context, value.data) : NULL;
        if (known)
            buf_put_text(out, known);
        else
            for (size_t i = 0; i < value.size && i < 8; i++) buf_put_format(out, "%02x", value.data[i]);
    } else if (is_str(reader)) {
        struct bytes text = pack_read_str(reader);
        if (text.size > SHOWN_BYTES) text.size = SHOWN_BYTES;
        log_escape(safe, sizeof safe, text);
        buf_put_text(out, safe);
    } else {
        buf_put_format(out, "%llu", (unsigned long long)pack_read_uint(reader));
    }
}

void ledger_details_line(struct buf *out, struct bytes details, ledger_name *name, void *context) {
    struct pack_reader reader = pack_reader_of(details);
    uint32_t count = pack_read_map(&reader);
    for (uint32_t i = 0; i < count && !pack_failed(&reader); i++) {
        struct bytes key = pack_read_str(&reader);
        if (bytes_equal_text(key, LEDGER_PLACES)) {
            for (uint32_t j = pack_read_array(&reader); j > 0 && !pack_failed(&reader); j--) (void)pack_read_uint(&reader);
            continue;
        }
        buf_put_format(out, "%s%.*s=", i ? " " : "", (int)key.size, (const char *)key.data);
        uint32_t values = 1;
        bool many = is_array(&reader);
        if (many) values = pack_read_array(&reader);
        if (many && values > 8 && is_bin(&reader) && bytes_equal_text(key, "asked")) {
            buf_put_format(out, "(%u commitments)", values);
            for (uint32_t j = 0; j < values; j++) (void)pack_read_bin(&reader);
            continue;
        }
        for (uint32_t j = 0; j < values && !pack_failed(&reader); j++) {
            if (j) buf_put_text(out, ",");
            put_scalar(out, &reader, name, context);
        }
    }
}

void ledger_details_words(struct buf *out, struct bytes details, ledger_name *name, void *context) {
    struct pack_reader reader = pack_reader_of(details);
    const size_t start = out->size;
    for (uint32_t count = pack_read_map(&reader); count > 0 && !pack_failed(&reader); count--) {
        const struct bytes key = pack_read_str(&reader);
        const size_t before = out->size;
        if (before > start) buf_put_text(out, "; ");
        for (size_t i = 0; i < key.size; i++) buf_put_u8(out, key.data[i] == '_' ? ' ' : key.data[i]);
        buf_put_text(out, ": ");
        const size_t empty = out->size;
        const uint32_t values = is_array(&reader) ? pack_read_array(&reader) : 1;
        for (uint32_t i = 0; i < values && !pack_failed(&reader); i++) {
            if (i > 0) buf_put_text(out, ", ");
            put_scalar(out, &reader, name, context);
        }
        if (out->size == empty || is_technical(key)) out->size = before;
    }
}

uint32_t ledger_details_fields(struct buf *out, struct bytes details, ledger_name *name, void *context) {
    struct pack_reader reader = pack_reader_of(details);
    struct document_rows values = {0};
    struct buf text = {0};
    uint32_t fields = 0;
    for (uint32_t count = pack_read_map(&reader); count > 0 && !pack_failed(&reader); count--) {
        const struct bytes key = pack_read_str(&reader);
        buf_clear(&values.values);
        values.count = is_array(&reader) ? pack_read_array(&reader) : 1;
        for (uint32_t i = 0; i < values.count && !pack_failed(&reader); i++) {
            buf_clear(&text);
            if (is_str(&reader))
                buf_put(&text, pack_read_str(&reader));
            else
                put_scalar(&text, &reader, name, context);
            pack_write_str(&values.values, bytes_of_buf(&text));
        }
        if (pack_failed(&reader) || is_technical(key)) continue;
        document_map(out, KEY("key", key), KEY("values", &values));
        fields++;
    }
    buf_free(&values.values);
    buf_free(&text);
    return fields;
}

enum tlp ledger_details_label(struct bytes details) {
    struct pack_reader reader;
    enum tlp strictest = TLP_CLEAR, label;
    if (!ledger_details_find(details, "labels", &reader)) return TLP_RED;
    for (uint32_t count = pack_read_array(&reader); count > 0 && !pack_failed(&reader); count--)
        if (tlp_parse(&label, pack_read_str(&reader)) && label > strictest) strictest = label;
    return strictest;
}
