#include "node/engine/serving/matters/matters.h"

#include "node/access/access_files.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/base/policy/secrecy_of.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RANK_SHIFT 56
/* bit position of an urgent matter's kind in the number by which matters are sorted; the bits below it hold a time in
   milliseconds */
#define KIND_SHIFT 48

struct collecting {
    const struct engine *engine;
    const struct matters_question *question;
    struct acknowledgements acknowledgements;
    struct matters *out;
    /* capacity of the array of collected matters (out->rows); it holds up to twice the requested number, so that it seldom has to
       be sorted and cut */
    size_t capacity;
    uint64_t now_ms;
    enum err err;
};

/* --- visibility --- */

static bool sees(void *context, const struct secrecy *source) {
    const struct collecting *collecting = context;
    return secrecy_shown(collecting->engine, collecting->question->principal, source);
}

/* --- the order --- */

static uint64_t place_of(const struct matter_row *row) {
    const struct matter *matter = &row->matter;
    enum matter_rank rank = row->acknowledged.at_ms ? MATTER_RANK_ACKNOWLEDGED
                            : matter->urgent        ? MATTER_RANK_URGENT
                            : row->due              ? MATTER_RANK_DUE
                            : matter->deadline_ms   ? MATTER_RANK_DATED
                                                    : MATTER_RANK_OPEN;
    uint64_t moment_ms = matter->deadline_ms ? matter->deadline_ms : matter->since_ms, last_ms = (1ull << KIND_SHIFT) - 1;
    /* Sort urgent matters by their kind, so that those which partners mark as urgent come after this agency's own alarms. */
    uint64_t kind = rank == MATTER_RANK_URGENT ? (uint64_t)matter->kind : 0;
    return (uint64_t)rank << RANK_SHIFT | kind << KIND_SHIFT | (moment_ms < last_ms ? moment_ms : last_ms);
}

static int order(uint64_t place, const char *id, uint64_t other_place, const char *other_id) {
    if (place != other_place) return place < other_place ? -1 : 1;
    return strcmp(id, other_id);
}

static int row_compare(const void *a, const void *b) {
    const struct matter_row *one = a, *two = b;
    return order(one->place, one->matter.id, two->place, two->matter.id);
}

/* Sorts the collected matters, most urgent first, and keeps only the first `limit`. */
static void rows_cut(struct matters *out, size_t limit) {
    if (out->count > 1) qsort(out->rows, out->count, sizeof *out->rows, row_compare);
    if (out->count <= limit) return;
    out->count = limit;
    out->more = true;
}

static void row_add(struct collecting *collecting, const struct matter_row *row) {
    const struct matters_question *question = collecting->question;
    struct matters *out = collecting->out;
    if (question->after_id && order(row->place, row->matter.id, question->after_place, question->after_id) <= 0) return;
    if (question->limit == 0) return;
    if (out->count == 2 * question->limit) rows_cut(out, question->limit);
    struct matter_row *grown = array_room(out->rows, out->count, &collecting->capacity, sizeof *grown);
    if (!grown) {
        collecting->err = ERR_MEMORY;
        return;
    }
    out->rows = grown;
    out->rows[out->count++] = *row;
}

/* --- acknowledgements --- */

uint64_t matter_seen(const struct matter *matter) {
    uint8_t hash[HASH_BYTES], facts[10] = {matter->urgent, matter->once};
    put_be64(facts + 2, matter->deadline_ms);
    hash_of(hash, "comity-matter-seen", bytes_of(facts, sizeof facts), bytes_of(matter->agency_id, AGENCY_ID_BYTES));
    return get_be64(hash) | 1;
}

bool matter_id_is_common(const struct matter *matter) {
    return matter->kind == MATTER_TRUST || matter->kind == MATTER_SIGNATURE || matter->kind == MATTER_AGREEMENT;
}

bool matter_common(char out[static MATTER_ID_BYTES], const struct matter *matter) {
    uint8_t hash[HASH_BYTES], facts[8 + AGENCY_ID_BYTES];
    if (matter->kind == MATTER_TRUST && matter->urgent) return false;
    switch (matter->kind) {
    case MATTER_TRUST:
    case MATTER_SIGNATURE:
    case MATTER_AGREEMENT:
    case MATTER_ALERT:
    case MATTER_REQUEST:
    case MATTER_CORRECTION:
    case MATTER_PERMISSION: break;
    default: return false;
    }
    put_be64(facts, matter->deadline_ms);
    memcpy(facts + 8, matter->agency_id, AGENCY_ID_BYTES);
    hash_of(hash, "comity-matter-common", bytes_of(facts, sizeof facts), bytes_of_text(matter->cause));
    hash_of(hash, "comity-matter-common", bytes_of(hash, sizeof hash), bytes_of_text(matter->command));
    if (matter_id_is_common(matter)) hash_of(hash, "comity-matter-common", bytes_of(hash, sizeof hash), bytes_of_text(matter->id));
    hex_encode(out, bytes_of(hash, 16));
    return true;
}

/* True if somebody acknowledged the matter at another node. */
static bool acknowledged_there(const struct engine *engine, const struct matter *matter, struct acknowledgement *out) {
    char key[MATTER_ID_BYTES];
    struct access_line line;
    if (!matter_common(key, matter) || !access_said(engine, ACCESS_MATTER, bytes_of_text(key), &line)) return false;
    if (!acknowledgement_read(out, line.text)) return false;
    snprintf(out->id, sizeof out->id, "%s", matter->id);
    return true;
}

bool matter_acknowledged(const struct engine *engine, const struct acknowledgements *here, const struct matter *matter,
                         struct acknowledgement *out) {
    const struct acknowledgement *known = acknowledgements_find(here, matter->id);
    if (known && known->at_ms < matter->renewed_ms) return false;
    if (!known || (known->seen != 0 && known->seen != matter_seen(matter))) return acknowledged_there(engine, matter, out);
    *out = *known;
    return true;
}

/* --- collecting the matters --- */

static void words_drop(struct matter *matter) {
    matter_cause(matter, "matter.withheld", "a matter of the kind %s waits for a person", matter_kind_name(matter->kind));
    matter_command(matter, "comity matter show %s", matter->id);
}

/* A pager has to ring for an urgent request, also if its hook was not given requests. An alert's matter has none of its words, and
   those about own records need the policy's `own_records`. */
static void words_withhold(const struct engine *engine, const struct principal *principal, struct matter *matter) {
    const unsigned harmless = matter->subject == ABOUT_ALERT ? GETS_ALL : GETS_ALERTS | GETS_TASKS | GETS_DISCUSSIONS;
    if (!principal || (matter->source.closed & (SECRECY_OWN_RECORD | SECRECY_INCIDENT))) return;
    if ((secrecy_withheld(engine, principal, &matter->source) & ~harmless) != 0) words_drop(matter);
}

/* It has to ring for an incident too. Without `own_records` the hook learns neither the case nor the partner. */
static bool incident_pages(struct collecting *collecting, struct matter *matter) {
    struct secrecy source = matter->source;
    source.closed &= ~SECRECY_INCIDENT;
    if (collecting->question->principal->role != BY_HOOK || !sees(collecting, &source)) return false;
    words_drop(matter);
    matter->subject_id[0] = 0;
    memset(matter->agency_id, 0, AGENCY_ID_BYTES);
    return true;
}

static void take(void *context, const struct matter *matter) {
    struct collecting *collecting = context;
    const struct matters_question *question = collecting->question;
    struct matters *out = collecting->out;
    struct matter_row row = {.matter = *matter};
    if (matter->source.tlp == TLP_NONE) row.matter.source = secrecy_unknown();
    if (!sees(collecting, &row.matter.source) && !incident_pages(collecting, &row.matter)) return;
    /* What waits for a second person is theirs alone, and may name whom it would erase. */
    if (matter->subject == ABOUT_ACT && question->principal && question->principal->role == BY_API) return;
    const bool done = matter_acknowledged(collecting->engine, &collecting->acknowledgements, matter, &row.acknowledged);
    if (done && matter->once) return;
    words_withhold(collecting->engine, question->principal, &row.matter);
    row.due = matter->deadline_ms != 0 && matter->deadline_ms <= collecting->now_ms + MATTERS_DUE_MS;
    row.place = place_of(&row);
    out->open++;
    out->acknowledged += done;
    out->urgent += !done && matter->urgent;
    out->due += !done && !matter->urgent && row.due;
    out->kinds[matter->kind] += !done;
    if (question->kind != MATTER_NONE && question->kind != matter->kind) return;
    if (question->id && strcmp(question->id, matter->id) != 0) return;
    row_add(collecting, &row);
}

enum err matters_collect(struct engine *engine, const struct matters_question *question, struct matters *out) {
    struct collecting collecting = {.engine = engine, .question = question, .out = out, .now_ms = engine_wall_ms(engine)};
    const struct matter_visitor visitor = {take, &collecting, collecting.now_ms, sees};
    enum err err = acknowledgements_read(&collecting.acknowledgements, engine->store);
    if (err == OK) modules_matters(engine, &visitor);
    rows_cut(out, question->limit);
    acknowledgements_free(&collecting.acknowledgements);
    return err == OK ? collecting.err : err;
}

void matters_free(struct matters *matters) {
    free(matters->rows);
    *matters = (struct matters){0};
}
