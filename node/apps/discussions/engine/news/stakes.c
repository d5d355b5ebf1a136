#include "node/apps/discussions/engine/news/stakes.h"

#include "node/engine/holdings/own_records/case_notes.h"
#include "node/apps/casework/engine/cases/meetings.h"
#include "node/apps/discussions/engine/comments/remarks.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/apps/discussions/engine/objections/objection.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/formats/stix/comment.h"

#include <sys/param.h>

#define STALE_MIN 1024 /* the index of ties is made anew when it has so many entries more than the cases have rows */

void stakes_free(struct engine *engine) {
    multimap_free(&stakes_of(engine)->ties);
    inflight_free(&stakes_of(engine)->doubted);
    *stakes_of(engine) = (struct stakes){0};
}

static void filed_each(struct engine *engine, const struct withdrawn *object, stake_visit *visit, void *context) {
    struct stakes *stakes = stakes_of(engine);
    uint8_t key[CASE_KEY_BYTES];
    struct case_row row;
    uint64_t number;
    if (stakes->ties.count > case_rows_of(engine)->live + STALE_MIN) stakes_free(engine);
    while (case_row_next(engine, NULL, NOTE_TIE, &stakes->indexed, &row))
        if (!multimap_add(&stakes->ties, get_be64(row.key), stakes->indexed)) engine_fail(engine, "out of memory for news");
    if (stakes->ties.count == 0) return;
    own_record_key(key, object->item->id);
    for (uint32_t at = 0; multimap_next(&stakes->ties, get_be64(key), &at, &number);) {
        struct stake stake = {.kind = STAKE_FILED};
        struct case_tie tie;
        if (!case_row_at(engine, number, &row) || !case_tie_read(&tie, row.body) || !bytes_equal(tie.id, object->item->id))
            continue;
        memcpy(stake.case_id, row.case_id, CASE_ID_BYTES);
        stake.secrecy = tie.secrecy;
        visit(context, &stake);
    }
}

static void matched_each(struct engine *engine, const struct withdrawn *object, stake_visit *visit, void *context) {
    const struct meetings *meetings = meetings_of(engine);
    struct case_row record;
    uint64_t index;
    for (uint32_t at = 0; multimap_next(&meetings->places, object->cursor, &at, &index);) {
        const struct meeting *meeting = &meetings->list[index];
        struct stake stake = {.kind = STAKE_MATCHED, .secrecy = meeting->secrecy};
        if (meeting->cursor != object->cursor || !meeting_record(engine, meeting, &record)) continue;
        memcpy(stake.case_id, record.case_id, CASE_ID_BYTES);
        visit(context, &stake);
    }
}

/* Sets the kind, and the least secrecy of this agency's comments on the object. False: it has made none. */
static bool commented(struct engine *engine, const struct withdrawn *object, uint64_t mark, struct stake *stake) {
    const struct records *rows = &remarks_of(engine)->rows;
    struct remark row;
    bool found = false;
    for (size_t i = 0; i < rows->count; i++) {
        if (rows->rows[i].mark != mark || !remarks_at(engine, i, &row) || !agency_is_own(engine, row.agency_id)) continue;
        if (memcmp(row.about_author, object->author, AGENCY_ID_BYTES) != 0) continue;
        const enum stake_kind kind = objection_is_dispute(&row) ? STAKE_OBJECTED : STAKE_COMMENTED;
        if (!found || kind > stake->kind || (kind == stake->kind && row.least.tlp < stake->secrecy.tlp))
            *stake = (struct stake){.kind = kind, .secrecy = row.least};
        found = true;
    }
    return found;
}

static bool reports_us(const struct engine *engine, const struct item *item) {
    return bytes_equal_text(item->type, "indicator") && !item->revoked && concerns_names_us(engine, item) &&
           !sources_harmless(item);
}

/* Has this agency reported a false positive, or disagreed? An opinion changes within its row, so all are in the index. */
static bool doubted(struct engine *engine, const struct withdrawn *object) {
    const struct records *rows = sighting_rows_of(engine);
    struct stakes *stakes = stakes_of(engine);
    struct sighting_told like = {.sighting = {.object_id = object->item->id}}, row;
    for (size_t i = rows->count; i-- > 0 && rows->rows[i].number >= stakes->doubted_next;)
        if (dialogue_at(engine, &dialogue_sightings, i, &row) && agency_is_own(engine, row.agency_id) &&
            (row.sighting.kind == SIGHTING_OPINION || row.sighting.kind == SIGHTING_FALSE_POSITIVE))
            (void)inflight_add(&stakes->doubted, rows->rows[i].mark);
    stakes->doubted_next = rows->next;
    if (stakes->doubted.marks.count == 0 || !inflight_has(&stakes->doubted, dialogue_mark(object->item->id))) return false;
    memcpy(like.sighting.author, object->author, AGENCY_ID_BYTES);
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_sightings, i, &like, 2, &row)) != SIZE_MAX; i++)
        if (agency_is_own(engine, row.agency_id) && objection_is_sighting(&row)) return true;
    return false;
}

void stakes_each(struct engine *engine, const struct withdrawn *object, stake_visit *visit, void *context) {
    const struct remarks *remarks = remarks_of(engine);
    const uint64_t mark = remarks->rows.count > 0 ? remarks_mark(engine, object->item->id) : 0;
    const bool watched = remarks->rows.count > 0 && inflight_has(&remarks->watched, mark);
    struct stake stake = {.kind = STAKE_COMMENTED};
    filed_each(engine, object, visit, context);
    matched_each(engine, object, visit, context);
    if (watched && comment_has_type(object->item->type)) return; /* a comment comes and goes with its subject */
    if (doubted(engine, object))
        visit(context, &(struct stake){.kind = STAKE_OBJECTED});
    else if (watched && commented(engine, object, mark, &stake))
        visit(context, &stake);
    else if (reports_us(engine, object->item))
        visit(context, &(struct stake){.kind = STAKE_REPORTED});
    else
        visit(context, &(struct stake){.kind = STAKE_SENT});
}
