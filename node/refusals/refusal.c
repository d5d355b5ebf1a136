#include "node/refusals/refusal.h"

#include "node/base/apps.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_open.h"
#include "node/refusals/refusal_rows.h"

#include <stdio.h>
#include <string.h>

#define NAME_BYTES 32 /* of a value's name */

enum general { NOT_FOUND, INVALID, DENIED, EXISTS, TOO_LARGE, LIMIT, EXPIRED, BUSY, FAILED };

static const struct refusal_row general_rows[] = {
    [NOT_FOUND] = {"general.not-found", "it was not found", NULL},
    [INVALID] = {"general.invalid", "the request is not valid", NULL},
    [DENIED] = {"general.denied", "it is not permitted", NULL},
    [EXISTS] = {"general.conflict", "it conflicts with what is stored", NULL},
    [TOO_LARGE] = {"general.too-large", "it is larger than the limit", NULL},
    [LIMIT] = {"general.limit", "a limit was reached", NULL},
    [EXPIRED] = {"general.expired", "it has expired", NULL},
    [BUSY] = {"general.busy", "the node cannot answer at this moment", NULL},
    [FAILED] = {"general.failed", "the node could not do it", NULL},
    {0},
};

static const struct refusal_row *const parts[] = {general_rows,        refusals_of_access,  refusals_of_objects,
                                                  refusals_of_sharing, refusals_of_records, refusals_of_partners,
                                                  refusals_of_reading, refusals_of_node,    refusals_of_api};

static enum general general_of(enum err err) {
    switch (err) {
    case ERR_NOT_FOUND: return NOT_FOUND;
    case ERR_TRUNCATED:
    case ERR_FORMAT:
    case ERR_RANGE:
    case ERR_SYNTAX:
    case ERR_UTF8: return INVALID;
    case ERR_DENIED:
    case ERR_PASSPHRASE:
    case ERR_SIGNATURE:
    case ERR_UNKNOWN_AUTHOR:
    case ERR_REVOKED:
    case ERR_UNCONFIRMED: return DENIED;
    case ERR_EXISTS: return EXISTS;
    case ERR_TOO_BIG: return TOO_LARGE;
    case ERR_LIMIT:
    case ERR_FULL: return LIMIT;
    case ERR_EXPIRED: return EXPIRED;
    case ERR_BUSY:
    case ERR_CLOSED:
    case ERR_TIMEOUT: return BUSY;
    default: return FAILED;
    }
}

/* --- the table --- */

const struct refusal_row *refusal_row_at(size_t index) {
    for (size_t part = 0; part < countof(parts); part++)
        for (const struct refusal_row *row = parts[part]; row->id; row++)
            if (index-- == 0) return row;
    EACH_APP_ROW (row, refusals, id)
        if (index-- == 0) return row;
    return NULL;
}

static const struct refusal_row *row_of(struct bytes id) {
    for (size_t part = 0; part < countof(parts); part++)
        for (const struct refusal_row *row = parts[part]; row->id; row++)
            if (bytes_equal_text(id, row->id)) return row;
    EACH_APP_ROW (row, refusals, id)
        if (bytes_equal_text(id, row->id)) return row;
    return NULL;
}

const char *refusal_page_words(const struct refusal_row *row) {
    for (const struct refusal_row *other = refusals_on_pages; other->id; other++)
        if (strcmp(other->id, row->id) == 0) return other->sentence;
    return row->sentence;
}

/* --- making --- */

void refusal_take(struct refusal *out, struct bytes id, struct bytes values) {
    out->row = values.size <= sizeof out->values ? row_of(id) : NULL;
    out->size = out->row ? values.size : 0;
    if (out->size > 0) memcpy(out->values, values.data, values.size);
}

/* A user's text may be of any length and encoding. It is cut to the room that is left, so that the id is never lost. The last
   value is often another module's message, and may fill the whole sentence. */
static void text_put(struct buf *out, struct bytes text, size_t later) {
    char mended[REFUSAL_WORDS_BYTES];
    const size_t taken = out->size + (later + 1) * 2 * NAME_BYTES;
    const size_t room = taken < REFUSAL_VALUES_BYTES ? REFUSAL_VALUES_BYTES - taken : 0;
    const size_t limit = later > 0 ? REFUSAL_TEXT_BYTES : sizeof mended - 1, most = room < limit ? room : limit;
    snprintf(mended, most + 1, "%.*s", (int)(text.size < most ? text.size : most), text.size > 0 ? (const char *)text.data : "");
    pack_utf8_mend(mended);
    pack_write_str(out, bytes_of_text(mended));
}

void refusal_make(struct refusal *out, const char *id, const struct document_key *values) {
    SCOPED struct buf document = {0};
    uint32_t count = 0;
    while (values[count].name) count++;
    const size_t map = document_open(&document);
    for (uint32_t i = 0; i < count; i++) {
        pack_write_str(&document, bytes_of_text(values[i].name));
        if (values[i].kind == DOCUMENT_TEXT)
            text_put(&document, values[i].text, count - i - 1);
        else
            pack_write_uint(&document, values[i].number);
    }
    document_close(&document, map);
    refusal_take(out, bytes_of_text(document.failed ? "" : id), bytes_of_buf(&document));
}

/* --- reading --- */

const char *refusal_id(const struct refusal *refusal, enum err err) {
    return refusal->row ? refusal->row->id : general_rows[general_of(err)].id;
}

struct bytes refusal_values(const struct refusal *refusal) {
    static const uint8_t empty_map[] = {0x80};
    return refusal->row && refusal->size > 0 ? bytes_of(refusal->values, refusal->size) : bytes_of(empty_map, sizeof empty_map);
}

void refusal_values_json(struct json_out *json, const struct refusal *refusal) {
    struct pack_reader reader = pack_reader_of(refusal_values(refusal));
    if (document_json(json, &reader) != OK) json->out->failed = true;
}

static void sentence_put(struct buf *out, const char *sentence, struct bytes values) {
    for (const char *open; (open = strchr(sentence, '{')) != NULL; sentence = strchr(open, '}') + 1) {
        char name[NAME_BYTES];
        uint64_t number;
        snprintf(name, sizeof name, "%.*s", (int)strcspn(open + 1, "}"), open + 1);
        buf_put(out, bytes_of(sentence, (size_t)(open - sentence)));
        if (document_uint(&number, values, name))
            buf_put_format(out, "%llu", (unsigned long long)number);
        else
            buf_put(out, document_string(values, name));
    }
    buf_put_text(out, sentence);
}

void refusal_words(char out[static REFUSAL_WORDS_BYTES], const struct refusal *refusal, enum refusal_reader reader) {
    const struct refusal_row *row = refusal->row;
    SCOPED struct buf words = {0};
    const char *advice = row && row->advice && reader == REFUSAL_FOR_SHELL ? row->advice : "";
    const bool instead = advice[0] == '=';
    if (row && !instead) sentence_put(&words, row->sentence, refusal_values(refusal));
    sentence_put(&words, advice + instead, refusal_values(refusal));
    snprintf(out, REFUSAL_WORDS_BYTES, "%.*s", (int)words.size, words.size > 0 ? (const char *)words.data : "");
    pack_utf8_mend(out);
}
