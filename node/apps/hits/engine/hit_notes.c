#include "node/apps/hits/engine/hit_notes.h"

#include "crypto/hash.h"
#include "crypto/secret.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/principal.h"

static bool asked_sound(const void *record) {
    const struct hit_asked *asked = record;
    size_t count = 0;
    if (asked->subjects.size % HIT_REFERENCE_BYTES != 0 || asked->partners.size % AGENCY_ID_BYTES != 0) return false;
    for (size_t at = CASE_KEY_BYTES; at < asked->subjects.size; at += HIT_REFERENCE_BYTES) count += asked->subjects.data[at];
    return count <= HIT_POINTS_MAX && asked->group.size % HASH_BYTES == 0;
}

#define KIND(m)  UINT(m, 1, COMPARISON_KIND_COUNT - 1)
#define GRADE(m) UINT(m, COMPARISON_SAME_VALUE, COMPARISON_NAME_AND_YEAR)
SCHEMA(hit_listing, IS(1), FIXED(agency_id), UINT(mode, LISTING_OFFERED, LISTING_COVERT), STR(by, 0, PRINCIPAL_TEXT_BYTES));
SCHEMA(hit_key, GRADE(grade), BIN(key, 1, COMPARISON_KEY_BYTES));
SCHEMA(hit_subject, IS(1), STR(text), UINT(made_ms), VIEW(seed, VOPRF_SEED_BYTES), RECORDS(keys, hit_key));
SCHEMA_EITHER(hit_asked, 14, asked_sound, IS(1), FIXED(id), FIXED(node_id), KIND(kind), UINT(use, 0, HIT_USE_COUNT - 1),
              UINT(asked_ms), STR(by, 0, PRINCIPAL_TEXT_BYTES), BIN(subjects), BIN(partners), FIXED(seed), FIXED(digest),
              BOOL(begins), UINT(until.row), UINT(until.values), BOOL(unpadded), BIN(group, 0, HASH_BYTES));
SCHEMA_EITHER(hit_result, 3, NULL, FIXED(agency_id), UINT(outcome, 0, UINT8_MAX), UINT(hits), UINT(tlp, TLP_NONE, TLP_RED));
SCHEMA(hit_results, IS(1), RECORDS(results, hit_result));
SCHEMA(hit_found, IS(1), FIXED(agency_id), FIXED(subject), FIXED(question), KIND(kind), GRADE(grade), UINT(found_ms));

const char *listing_mode_name(enum listing_mode mode) {
    static const char *const names[] = {"none", "offered", "deconflict", "covert"};
    return names[mode];
}

uint32_t listing_mode_uses(enum listing_mode mode) {
    return mode == LISTING_DECONFLICT ? 1u << HIT_DECONFLICTION : mode == LISTING_COVERT ? 1u << HIT_COVERT : HIT_ANY_USE;
}

static const struct outcome_words {
    unsigned outcome;
    const char *name, *text;
} outcomes[] = {
    {HIT_ANSWERED, "", ""},
    {HIT_NOT_ALLOWED, "not-allowed", "its policy, or the agreement as it knows it, allows no such question"},
    {HIT_NO_LIST, "no-list", "it lists no case for this agency"},
    {HIT_BUDGET_SPENT, "budget-spent", "this agency's budget there does not cover the question today (days change at 00:00 UTC)"},
    {HIT_NOT_READY, "not-ready", "its list is not ready: ask again later"},
    {HIT_OTHER_KEYS, "other-keys", "its release compares values by other rules"},
    {HIT_WAITING, "waiting", "its answer has not arrived yet"},
    {HIT_SILENT, "silent", "no answer arrived in time"},
    {HIT_INVALID, "invalid", "its answer failed the check of its proof, signature or filter"},
    {HIT_LIST_CHANGED, "list-changed", "it withdrew its filter during the question: ask again"},
    {HIT_INTERRUPTED, "interrupted", "no result is recorded: the node that asked has stopped, or is still waiting"},
    {HIT_NO_POLICY, "no-policy", "this agency's policy has no hit_no_hit for it (`comity help hit`)"},
    {HIT_NO_AGREEMENT, "no-agreement", "no agreement in force with it allows this kind and use of hit/no-hit (`comity help hit`)"},
    {HIT_NOT_TRUSTED, "not-trusted", "it is not trusted here, is suspended, or came by an introduction that nobody has accepted"},
    {HIT_OLDER_RELEASE, "older-release", "its release is too old for this question"},
    {HIT_UNLINKABLE, "unlinkable", "it only dials out, as this node does, and they share no carrier: one of the two has to listen"},
    {HIT_OFFLINE, "offline", "it is offline"},
    {HIT_NO_OFFER, "no-offer", "it offers nothing to the group"},
    {HIT_NOT_ADMITTED, "not-admitted", "its policy, or the roster as it knows it, allows this agency no answer"},
    {HIT_ABOVE_LABEL, "above-label", "its offer has a label that you may not read"},
    {0, "refused", "it refused for a reason that this release does not know"},
};

static const struct outcome_words *words_of(enum hit_outcome outcome) {
    size_t at = 0;
    while (at + 1 < countof(outcomes) && outcomes[at].outcome != (unsigned)outcome) at++;
    return &outcomes[at];
}

const char *hit_outcome_name(enum hit_outcome outcome) { return words_of(outcome)->name; }
const char *hit_outcome_text(enum hit_outcome outcome) { return words_of(outcome)->text; }

enum err hit_note_put(struct engine *engine, struct store_batch *batch, const struct hit_note *note) {
    struct case_row row = {.kind = note->kind, .about = note->about};
    SCOPED struct buf body = {0};
    memcpy(row.case_id, note->case_id, CASE_ID_BYTES);
    memcpy(row.key, note->key, CASE_KEY_BYTES);
    enum err err = schema_write(&body, note->schema, note->record);
    row.body = bytes_of_buf(&body);
    if (err == OK) err = case_row_put(engine, batch, &row);
    if (body.size > 0) secret_wipe(body.data, body.size);
    return err;
}

/* --- the points of a question --- */

static void subject_read(struct hit_points *out, const struct engine *engine, const uint8_t *case_id, const struct hit_asked *asked,
                         const uint8_t *reference) {
    const size_t count = reference[CASE_KEY_BYTES];
    const uint64_t set = count == 0 ? 0 : UINT64_MAX >> (64 - count) << out->real;
    struct hit_subject subject = {0};
    struct case_row row;
    /* A stored value that is newer than the question has replaced an erased one and has another blinding seed, so the question's
       value counts as erased. */
    const bool there = case_row_find(engine, case_id, NOTE_SUBJECT, reference, &row) && hit_subject_read(&subject, row.body) &&
                       subject.made_ms <= asked->asked_ms && subject.keys.count == count;
    struct pack_reader keys = pack_reader_of(subject.keys.values);
    for (size_t i = 0; i < count; i++) {
        struct hit_point *point = &out->points[out->real++];
        struct hit_key key;
        *point = (struct hit_point){.erased = true};
        if (there && schema_next(&key, hit_key_schema(), &keys))
            *point = (struct hit_point){false, key.key, subject.seed, key.grade, reference, subject.text, row.about, set};
    }
}

void hit_points_read(struct hit_points *out, const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES],
                     const struct hit_asked *asked) {
    out->real = 0;
    for (size_t at = 0; at < asked->subjects.size; at += HIT_REFERENCE_BYTES)
        subject_read(out, engine, case_id, asked, asked->subjects.data + at);
    out->count = asked->unpadded ? out->real : hit_points_padded(out->real);
    for (size_t i = out->real; i < out->count; i++)
        out->points[i] = (struct hit_point){.input = bytes_of_text(HIT_PADDING_INPUT), .seed = asked->seed};
}

enum err hit_point_make(uint8_t point[static VOPRF_POINT_BYTES], uint8_t blind[static VOPRF_SCALAR_BYTES],
                        const struct hit_points *points, const struct hit_asked *asked, size_t index) {
    struct voprf_key derived;
    uint8_t place[HIT_ID_BYTES + 1];
    memcpy(place, asked->id, HIT_ID_BYTES);
    place[HIT_ID_BYTES] = (uint8_t)index;
    enum err err = voprf_key_derive(&derived, points->points[index].seed, bytes_of(place, sizeof place));
    memcpy(blind, derived.secret, VOPRF_SCALAR_BYTES);
    secret_wipe(&derived, sizeof derived);
    return err == OK ? voprf_blind(point, points->points[index].input, blind) : err;
}

void hit_points_digest(uint8_t out[static HASH_BYTES], struct bytes points) {
    hash_of(out, "comity-hit-points", points, bytes_of(NULL, 0));
}

bool hit_point_leads(const struct hit_points *points, size_t index) {
    const struct hit_point *point = &points->points[index];
    return !point->erased && (size_t)__builtin_ctzll(point->of_subject) == index;
}

enum comparison_grade hit_points_grade(const struct hit_points *points, uint64_t set) {
    enum comparison_grade best = COMPARISON_NAME_AND_YEAR;
    for (size_t i = 0; i < points->real; i++)
        if ((set >> i & 1) && points->points[i].grade < best) best = points->points[i].grade;
    return best;
}
