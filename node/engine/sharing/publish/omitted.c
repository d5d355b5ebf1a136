#include "node/engine/sharing/publish/omitted.h"

#include "gossip/codec/schema_table.h"
#include "node/control/matter.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/table/generate.h"
#include "node/formats/text/name_list.h"
#include "node/store/keys.h"
#include "crypto/units.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>
#include <string.h>

#define KEPT_MS (30 * DAY_MS) /* a note without a list ends so long after the agency was last left out */

SCHEMA_WITH(omitted_note, 5, NULL, IS(1), FIXED(agency_id), UINT(at_ms), CHARS(rule), CHARS(reason), CHARS(list));

enum err omitted_load(struct engine *engine) {
    return records_load(&omitted_of(engine)->rows, engine->store, ROW_LEFT_OUT, engine->agency_id);
}

void omitted_free(struct engine *engine) {
    records_free(&omitted_of(engine)->rows);
    buf_free(&omitted_of(engine)->fresh);
}

/* --- a publication --- */

static bool has_id(const struct buf *rows, size_t row_bytes, const uint8_t *agency_id) {
    for (size_t at = 0; at + row_bytes <= rows->size; at += row_bytes)
        if (memcmp(rows->data + at, agency_id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

bool omitted_may(const struct engine *engine, const struct publication *publication,
                 const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (publication->user.fetches) return true;
    if (!publication->parts || (publication->named && !publication->group_set) || publication->by_name.failed) return false;
    return follows_tie(engine, agency_id).label_max != TLP_NONE && !has_id(&publication->by_name, AGENCY_ID_BYTES, agency_id);
}

bool omitted_for_label(struct engine *engine, const struct publication *publication, const struct item *item,
                       const uint8_t agency_id[static AGENCY_ID_BYTES], const struct verdict *refusal) {
    if (!publication->parts || publication->copy || partner_suspended(engine, agency_id)) return false;
    if (strcmp(refusal->rule, "reader.label") != 0 && strcmp(refusal->rule, "agreement.label") != 0) return false;
    const struct list_row *list = list_set(publication->list) ? list_row_find(engine, publication->list) : NULL;
    if (list && list->count > 0 && item->tlp == publication->tlp) return true;
    if (versions_none(engine, item->id) || (!list && generate_made_any(engine->agency_id, item))) return false;
    const struct stored_version *held = holders_version_at(engine, stored_versions(engine, item->id), agency_id);
    return held && held->version.tlp < item->tlp && held->version.modified_ms < item->modified_ms + (list != NULL);
}

static const struct list_row *fetched_row(const struct engine *engine, const struct publication *publication) {
    return publication->user.fetches ? list_row_find(engine, publication->list) : NULL;
}

bool omitted_all_may(const struct engine *engine, const struct publication *publication, enum tlp tlp,
                     const struct verdict *refusal) {
    static const char *const rules[] = {"recipients.none",     "reader.label",    "agreement.missing", "agreement.over",
                                        "agreement.direction", "agreement.label", "agreement.purpose", "agreement.retention"};
    const struct list_row *row = fetched_row(engine, publication);
    for (size_t i = 0; row && row->count > 0 && tlp == publication->tlp && i < countof(rules); i++)
        if (strcmp(refusal->rule, rules[i]) == 0) return true;
    return false;
}

void omitted_note(struct buf *notes, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct verdict *refusal) {
    struct omitted_note note = {0};
    memcpy(note.agency_id, agency_id, AGENCY_ID_BYTES);
    snprintf(note.rule, sizeof note.rule, "%s", refusal->rule);
    snprintf(note.reason, sizeof note.reason, "%s", refusal->reason);
    buf_put_raw(notes, &note, sizeof note);
}

void omitted_unseal(struct audience *audience, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const size_t count = audience->count;
    audience->count = 0;
    for (size_t i = 0; i < count; i++)
        if (memcmp(audience->readers[i].agency_id, agency_id, AGENCY_ID_BYTES) != 0)
            audience->readers[audience->count++] = audience->readers[i];
    audience_seal(audience);
}

static bool is_basic(const struct omitted_note *note) { return strcmp(note->rule, LEVEL_RULE) == 0; }

void omitted_basic(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct omitted_note note = {.at_ms = engine_wall_ms(engine), .rule = LEVEL_RULE};
    struct buf *fresh = &omitted_of(engine)->fresh;
    memcpy(note.agency_id, agency_id, AGENCY_ID_BYTES);
    if (!has_id(fresh, sizeof note, agency_id)) buf_put_raw(fresh, &note, sizeof note);
    engine_wake_at(engine, 0);
}

static void note_keep(struct engine *engine, struct publication *publication, struct omitted_note *note) {
    const struct list_row *list = fetched_row(engine, publication);
    note->at_ms = engine_wall_ms(engine);
    if (list) memcpy(note->list, list->name, sizeof note->list);
    buf_put_raw(&publication->omitted, note, sizeof *note);
    if (!publication->lint && !is_basic(note)) buf_put_raw(&omitted_of(engine)->fresh, note, sizeof *note);
    if (publication->away.failed || publication->omitted.failed) engine_fail(engine, "out of memory for a publication");
}

void omitted_apply(struct engine *engine, struct publication *publication, const struct buf *notes) {
    struct omitted_note note;
    for (size_t at = 0; at < notes->size; at += sizeof note) {
        memcpy(&note, notes->data + at, sizeof note);
        if (has_id(&publication->omitted, sizeof note, note.agency_id)) continue;
        omitted_unseal(&publication->audience, note.agency_id);
        /* A guest waits for no copy: each object is decided for it when it reads. */
        if (!guest_is(note.agency_id) && !has_id(&publication->away, AGENCY_ID_BYTES, note.agency_id))
            buf_put_raw(&publication->away, note.agency_id, AGENCY_ID_BYTES);
        note_keep(engine, publication, &note);
    }
}

void omitted_suspended(struct engine *engine, struct publication *publication) {
    for (size_t at = 0; publication->user.fetches && at < publication->by_name.size; at += AGENCY_ID_BYTES) {
        struct omitted_note note = {.rule = "reader.label", .reason = "it is suspended"};
        memcpy(note.agency_id, publication->by_name.data + at, AGENCY_ID_BYTES);
        if (partner_suspended(engine, note.agency_id)) note_keep(engine, publication, &note);
    }
}

/* --- the matter --- */

static bool note_at(const struct engine *engine, size_t index, struct omitted_note *out) {
    return omitted_note_read(out, records_at(&omitted_of(engine)->rows, index));
}

void omitted_work(struct engine *engine) {
    struct omitted *state = omitted_of(engine);
    struct omitted_note note, held;
    if (state->facts_ms == 0 || state->facts_seen != engine->facts_changes) state->facts_ms = engine_wall_ms(engine);
    state->facts_seen = engine->facts_changes;
    if (state->fresh.size == 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t at = 0; at + sizeof note <= state->fresh.size; at += sizeof note) {
        size_t index = SIZE_MAX;
        memcpy(&note, state->fresh.data + at, sizeof note);
        for (size_t i = 0; i < state->rows.count && index == SIZE_MAX; i++)
            if (note_at(engine, i, &held) && memcmp(held.agency_id, note.agency_id, AGENCY_ID_BYTES) == 0 &&
                strcmp(held.list, note.list) == 0 && is_basic(&held) == is_basic(&note))
                index = i;
        if (index != SIZE_MAX && note.list[0]) note.at_ms = held.at_ms;
        const struct records_cause cause = {.agency_id = engine->agency_id};
        if (records_keep(&state->rows, batch, index, omitted_note_schema(), &note, &cause) != OK)
            engine_notice(engine, "%s was left out of a publication [%s]", engine_agency_name(engine, note.agency_id), note.rule);
    }
    buf_free(&state->fresh);
    store_commit(engine->store, batch, 0);
}

void omitted_list_settle(struct engine *engine, const char *list, const struct buf *notes) {
    struct records *rows = &omitted_of(engine)->rows;
    struct store_batch *batch = NULL;
    struct omitted_note note;
    for (size_t i = rows->count; i-- > 0;) {
        if (!note_at(engine, i, &note) || strcmp(note.list, list) != 0 || has_id(notes, sizeof note, note.agency_id)) continue;
        if (!batch) batch = store_batch_new(engine->store);
        records_drop(rows, batch, i);
    }
    if (batch) store_commit(engine->store, batch, 0);
}

bool omitted_open(const struct engine *engine, size_t index, struct omitted_note *out) {
    if (!note_at(engine, index, out) || !(engine_agency(engine, out->agency_id) || guest_find(engine, out->agency_id)))
        return false;
    if (out->list[0]) return true;
    if (engine_wall_ms(engine) >= out->at_ms + KEPT_MS) return false;
    return is_basic(out) ? agency_is_basic(engine, out->agency_id) : follows_tie(engine, out->agency_id).label_max != TLP_NONE;
}

bool omitted_list_outdated(const struct engine *engine, const char *list, uint64_t published_ms) {
    const struct omitted *state = omitted_of(engine);
    struct omitted_note note;
    if (state->facts_seen == engine->facts_changes && state->facts_ms != 0 && state->facts_ms < published_ms) return false;
    for (size_t i = 0; i < state->rows.count; i++)
        if (omitted_open(engine, i, &note) && strcmp(note.list, list) == 0) return true;
    return false;
}

bool omitted_explains(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct omitted_note note;
    for (size_t i = 0; i < omitted_of(engine)->rows.count; i++)
        if (omitted_open(engine, i, &note) && memcmp(note.agency_id, agency_id, AGENCY_ID_BYTES) == 0) return true;
    return follows_tie(engine, agency_id).label_max != TLP_NONE;
}

static void matter_tell(const struct omitted_note *note, const struct name_list *names, uint32_t mark,
                        const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_unknown(), .once = !note->list[0], .since_ms = note->list[0] ? note->at_ms : 0};
    if (names->count == 1) memcpy(matter.agency_id, note->agency_id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_DELIVERY, "left-out-%08x", mark);
    if (note->list[0]) {
        matter_cause(&matter, "fetch.left-out", "the list %s goes on without %s, which still gets its removals [%s]: %s",
                     note->list, names->text, note->rule, note->reason);
        matter_command(&matter, "comity fetch show %s", note->list);
    } else if (is_basic(note)) {
        matter_cause(&matter, "partner.basic",
                     "a request, comment, finding or other message did not go to %s; any other recipients got it. A small node, or "
                     "a release before 0.7.0, gets only objects, rosters and recalls: ask for an upgrade",
                     names->text);
        matter_command(&matter, "comity peers");
    } else {
        matter_cause(&matter, "group.left-out", "this agency's policy left %s out of a publication, which the others got [%s]: %s",
                     names->text, note->rule, note->reason);
        matter_command(&matter, "comity policy show");
    }
    visitor->visit(visitor->context, &matter);
}

/* One matter for each rule and list. It has a new id when it names other agencies, so an acknowledgement hides no newcomer. */
void omitted_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const size_t count = omitted_of(engine)->rows.count;
    struct omitted_note note, other;
    for (size_t i = 0; i < count; i++) {
        struct name_list names = {0};
        uint8_t hash[HASH_BYTES];
        char cause[sizeof note.rule + sizeof note.list];
        uint32_t mark = 0;
        bool first = omitted_open(engine, i, &note);
        for (size_t k = 0; first && k < count; k++) {
            if (!omitted_open(engine, k, &other) || strcmp(other.rule, note.rule) != 0 || strcmp(other.list, note.list) != 0)
                continue;
            first = k >= i;
            name_list_add(&names, engine_agency_name(engine, other.agency_id));
            snprintf(cause, sizeof cause, "%s%s", other.rule, other.list);
            hash_of(hash, "comity-left-out", bytes_of(other.agency_id, AGENCY_ID_BYTES), bytes_of_text(cause));
            mark ^= get_be32(hash);
        }
        if (first) matter_tell(&note, &names, mark, visitor);
    }
}
