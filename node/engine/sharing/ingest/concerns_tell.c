/* Lists what concerns this agency, for the console and `comity today`: objects that mention its names or networks, and indicators
   whose value had already appeared in its own logs. */
#include "crypto/units.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/engine/sharing/sources/seen_here.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/policy/secrecy_of.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SHOWN_MAX 20

/* An object to list because it mentions this agency, because its value appeared in this agency's logs, or both. */
struct shown {
    uint64_t at_ms;
    const struct concern *concern; /* null: the object does not mention this agency */
    size_t seen; /* 1 + index of the object's match in this agency's logs (seen_here_of(engine)->rows); 0: no match */
};

struct showing {
    struct engine *engine;
    struct shown rows[CONCERNS_MAX + OBSERVED_SEEN_MAX];
    size_t count;
};

/* Is the object that mentions this agency still its newest version? If not, it is not listed: the newer version may no longer
   mention this agency. */
static bool newest(struct engine *engine, const struct concern *concern) {
    struct object_view view;
    const struct item item = {.id = bytes_of_text(concern->id)};
    const uint8_t *author = tallies_author(engine, concern->tally.author);
    if (!author || versions_single(engine, &item)) return true;
    return object_view_newest(engine, &view, item.id, author) != OK || view.cursor == concern->cursor;
}

static int compare(const void *a, const void *b) {
    const struct shown *x = a, *y = b;
    return x->at_ms != y->at_ms ? (x->at_ms < y->at_ms ? 1 : -1) : 0;
}

static bool seen_read(struct retro_seen *out, const struct engine *engine, size_t index) {
    return schema_read(out, retro_seen_schema(), records_at(&seen_here_of(engine)->rows, index)) == OK;
}

/* Adds an object whose value appeared in this agency's logs to the reply's list of objects that concern this agency. If the object
   is already listed because it mentions this agency, the match is added to that entry. */
static void seen_add(struct showing *showing, size_t index, const struct retro_seen *seen) {
    uint64_t mark = seen_here_of(showing->engine)->rows.rows[index].mark;
    size_t at = 0;
    while (at < showing->count && (!showing->rows[at].concern || showing->rows[at].concern->mark != mark)) at++;
    if (at == showing->count) showing->rows[showing->count++] = (struct shown){.at_ms = seen->at_ms};
    showing->rows[at].seen = index + 1;
}

static void collect(struct showing *showing, uint64_t from_ms, const struct principal *principal) {
    struct engine *engine = showing->engine;
    const struct concerns *concerns = tallies_concerns(engine);
    for (size_t i = 0; i < concerns->count; i++) {
        const struct secrecy source = tallies_secrecy(engine, &concerns->rows[i].tally);
        if (concerns->rows[i].at_ms >= from_ms && secrecy_shown(engine, principal, &source))
            showing->rows[showing->count++] = (struct shown){concerns->rows[i].at_ms, &concerns->rows[i], 0};
    }
    for (size_t i = 0; i < seen_here_of(engine)->rows.count; i++) {
        struct retro_seen seen;
        if (!seen_read(&seen, engine, i) || seen.at_ms < from_ms) continue;
        const struct secrecy source = retro_secrecy(engine, &seen);
        if (secrecy_shown(engine, principal, &source)) seen_add(showing, i, &seen);
    }
}

static void row_put(struct engine *engine, struct buf *out, const struct shown *row) {
    const struct concern *concern = row->concern;
    struct retro_seen seen = {.tlp = TLP_NONE};
    char text[120] = "";
    if (row->seen > 0 && seen_read(&seen, engine, row->seen - 1)) {
        const struct retro_sum sum = {seen.first_day, seen.last_day, seen.days, seen.times};
        retro_sum_text(text, sizeof text, &sum);
    }
    const uint8_t *author = concern ? tallies_author(engine, concern->tally.author) : seen.author;
    document_map(out, KEY("agency", author ? engine_agency_name(engine, author) : ""),
                 KEY("id", concern ? bytes_of_text(concern->id) : seen.object_id), KEY("list", concern ? concern->list : ""),
                 KEY("seen", text), KEY("seen_last_ms", text[0] ? seen.last_day * DAY_MS : 0), KEY("since_ms", row->at_ms),
                 KEY("tlp", tlp_name(concern ? (enum tlp)concern->tally.tlp : seen.tlp)),
                 KEY("value", concern ? bytes_of_text(concern->value) : seen.value));
}

void concerns_put(struct engine *engine, struct buf *out, uint64_t from_ms, const struct principal *principal) {
    struct showing *showing = calloc(1, sizeof *showing);
    SCOPED struct buf rows = {0};
    uint32_t count = 0;
    size_t at = 0;
    if (showing) {
        showing->engine = engine;
        collect(showing, from_ms, principal);
        if (showing->count > 1) qsort(showing->rows, showing->count, sizeof *showing->rows, compare);
    }
    for (; showing && at < showing->count && count < SHOWN_MAX; at++) {
        const struct shown *row = &showing->rows[at];
        if (row->concern && !row->seen && !newest(engine, row->concern)) continue;
        row_put(engine, &rows, row);
        count++;
    }
    document_put_list(out, "concerns", count, bytes_of_buf(&rows));
    document_put_uint(out, "concerns_more", showing ? showing->count - at : 0);
    free(showing);
}

static int mark_compare(const void *a, const void *b) { return memcmp(a, b, sizeof(uint64_t)); }

void concerns_marks(struct engine *engine, struct buf *out, const struct principal *principal) {
    struct showing *showing = tallies_begin(engine) ? calloc(1, sizeof *showing) : NULL;
    if (!showing) return;
    showing->engine = engine;
    collect(showing, 0, principal);
    for (const struct shown *row = showing->rows; row < showing->rows + showing->count; row++) {
        if (row->concern && !row->seen && !newest(engine, row->concern)) continue;
        buf_put_raw(out, row->concern ? &row->concern->mark : &seen_here_of(engine)->rows.rows[row->seen - 1].mark,
                    sizeof(uint64_t));
    }
    if (out->size > 0) qsort(out->data, out->size / sizeof(uint64_t), sizeof(uint64_t), mark_compare);
    free(showing);
}

bool concerns_marked(const struct buf *marks, uint64_t mark) {
    return marks->size > 0 && bsearch(&mark, marks->data, marks->size / sizeof mark, sizeof mark, mark_compare);
}
