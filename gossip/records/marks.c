#include "gossip/records/marks.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/list_id.h"

#include <string.h>

static const char *const pap_names[] = {"none", "PAP:CLEAR", "PAP:GREEN", "PAP:AMBER", "PAP:RED"};

const char *pap_name(enum pap pap) { return (unsigned)pap <= PAP_RED ? pap_names[pap] : "unknown"; }

bool pap_parse(enum pap *out, struct bytes text) {
    enum tlp word;
    if (text.size > 4 && (text.data[3] == ':') && (text.data[0] | 0x20) == 'p' && (text.data[1] | 0x20) == 'a' &&
        (text.data[2] | 0x20) == 'p')
        text = bytes_of(text.data + 4, text.size - 4);
    /* The same words as TLP's, but for AMBER+STRICT; a prefix of its own was taken off. */
    if (memchr(text.data ? (const char *)text.data : "", ':', text.size) || !tlp_parse(&word, text)) return false;
    switch (word) {
    case TLP_CLEAR: *out = PAP_CLEAR; return true;
    case TLP_GREEN: *out = PAP_GREEN; return true;
    case TLP_AMBER: *out = PAP_AMBER; return true;
    case TLP_RED: *out = PAP_RED; return true;
    default: return false;
    }
}

const char *sightings_to_name(enum sightings_to to) { return to == SIGHTINGS_TO_AUDIENCE ? "audience" : "author"; }

bool sightings_to_parse(enum sightings_to *out, struct bytes text) {
    *out = bytes_equal_text(text, "audience") ? SIGHTINGS_TO_AUDIENCE : SIGHTINGS_TO_AUTHOR;
    return bytes_equal_text(text, sightings_to_name(*out));
}

/* --- the map --- */

static bool grade_sound(const void *record) {
    const struct marks_grade *grade = record;
    return grade->source.size + grade->information.size > 0;
}

#define A_NAME      1, MARKS_NAME_BYTES_MAX
#define A_TEXT      0, MARKS_TEXT_BYTES_MAX
#define NAMES_IN(m) LINES_SORTED(m.names, m.count, A_NAME)

const struct schema *marks_schema(void), *marks_iep_schema(void), *marks_level_schema(void), *marks_grade_schema(void);
SCHEMA(marks_iep, LINE(id, A_NAME), UINT(tlp, 0, IEP_TLP_RED), UINT(actions, 0, IEP_DIRECT), UINT(encrypt, 0, IEP_MUST),
       UINT(attribution, 0, IEP_MUST_NOT), UINT(resale, 0, IEP_MUST_NOT), UINT(notify, 0, IEP_MUST_NOT), UINT(start_ms),
       UINT(end_ms));
SCHEMA(marks_level, LINE(authority, A_NAME), LINE(level, A_NAME), NAMES_IN(caveats), NAMES_IN(releasable_to));
SCHEMA_WITH(marks_grade, 0, grade_sound, LINE(scheme, A_NAME), LINE(source, 0, MARKS_NAME_BYTES_MAX),
            LINE(information, 0, MARKS_NAME_BYTES_MAX));
SCHEMA_MAPPED(marks, NULL, UINT(pap, 0, PAP_RED), RECORD(iep, marks_iep), RECORD_ROWS(levels, level_count, marks_level),
              UINT(handling, 0, 15), LINE(handling_text, A_TEXT), RECORD_ROWS(grades, grade_count, marks_grade), NAMES_IN(purposes),
              LINE(legal_basis, A_NAME), LINE(case_ref, A_NAME), UINT(retain_until_ms), BITS(personal, police),
              BIN(group, MARKS_GROUP_BYTES, MARKS_GROUP_BYTES), LINE(unknown, A_TEXT), LINE(selector, A_TEXT),
              UINT(sightings, 0, SIGHTINGS_TO_AUDIENCE), BIN(kept, LIST_ID_BYTES, LIST_ID_BYTES));

bool marks_empty(const struct marks *marks) { return schema_empty(marks_schema(), marks); }

unsigned marks_item_version(const struct marks *marks) { return marks->kept.size > 0 ? 4 : marks->sightings != 0 ? 3 : 2; }

enum err marks_write(struct buf *out, const struct marks *marks) {
    size_t start = out->size;
    enum err err = schema_write(out, marks_schema(), marks);
    if (err == OK && out->size - start == 1) return ERR_RANGE; /* an empty map */
    return err == OK && out->size - start > MARKS_BYTES_MAX ? ERR_TOO_BIG : err;
}

enum err marks_read(struct marks *out, struct pack_reader *reader) {
    size_t before = reader->cursor.left;
    enum err err = schema_take(out, marks_schema(), reader);
    if (err == OK && marks_empty(out)) return ERR_FORMAT;
    return err != ERR_FORMAT && before - reader->cursor.left > MARKS_BYTES_MAX ? ERR_TOO_BIG : err;
}

enum err marks_decode(struct marks *out, struct bytes encoded) {
    struct pack_reader reader = pack_reader_of(encoded);
    if (encoded.size == 0) {
        *out = (struct marks){0};
        return OK;
    }
    enum err err = marks_read(out, &reader);
    return err == OK ? pack_done(&reader) : err;
}

/* --- names --- */

static bool name_valid(struct bytes name) {
    for (size_t i = 0; i < name.size; i++)
        if (name.data[i] < ' ' || name.data[i] == 0x7f) return false;
    return name.size > 0 && name.size <= MARKS_NAME_BYTES_MAX && pack_utf8_valid(name);
}

enum err marks_names_add(struct marks_names *names, struct bytes name) {
    if (!name_valid(name)) return ERR_RANGE;
    size_t at = 0;
    while (at < names->count && bytes_compare(names->names[at], name) < 0) at++;
    if (at < names->count && bytes_equal(names->names[at], name)) return OK;
    if (names->count == MARKS_NAMES_MAX) return ERR_LIMIT;
    memmove(&names->names[at + 1], &names->names[at], (names->count - at) * sizeof *names->names);
    names->names[at] = name;
    names->count++;
    return OK;
}

bool marks_names_has(const struct marks_names *names, struct bytes name) {
    for (size_t i = 0; i < names->count; i++)
        if (bytes_equal(names->names[i], name)) return true;
    return false;
}
