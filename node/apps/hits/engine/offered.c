#define _GNU_SOURCE /* memmem */
#include "node/apps/hits/engine/offered.h"

#include "node/control/filter_refusal.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/own_records/victim.h"
#include "node/neverblock/shipped.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/engine/holdings/objects/personal.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/holding.h"
#include "node/engine/sharing/publish/origin.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/misp/misp_out.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/url_form.h"

#define ITEMS_A_TURN 512
#define ROWS_A_TURN  4096

const char *offered_gap_name(enum offered_gap gap) {
#define NAME(name, word) word,
    static const char *const names[] = {"", OFFERED_GAPS(NAME)};
#undef NAME
    return names[gap];
}

void offered_id(uint8_t out[static HASH_BYTES], const uint8_t group_id[static HASH_BYTES], bool incidents) {
    memcpy(out, group_id, HASH_BYTES);
    if (incidents) hash_of(out, "comity-incident-list", bytes_of(group_id, HASH_BYTES), (struct bytes){});
}

enum err offered_open(struct offered *out, const uint8_t group_id[static HASH_BYTES], bool incidents, struct bytes terms) {
    struct refusal why;
    *out = (struct offered){.incidents = incidents};
    offered_id(out->id, group_id, incidents);
    memcpy(out->group_id, group_id, HASH_BYTES);
    buf_put(&out->encoded, terms);
    if (out->encoded.failed) return ERR_MEMORY;
    if (!offer_terms_read(&out->terms, bytes_of_buf(&out->encoded))) return ERR_FORMAT;
    return out->terms.filter.size > 0 ? filter_read(&out->selection.asked, out->terms.filter, &why) : OK;
}

void offered_close(struct offered *offered) {
    selection_free(&offered->selection);
    buf_free(&offered->encoded);
    buf_free(&offered->cleared);
    offered_doubt(offered);
    offered->terms = (struct offer_terms){0};
}

/* --- values --- */

static bool value_fits(struct observable value) {
    if (value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6)
        return value.value.data[value.value.size - 1] == 8 * (value.value.size - 1);
    return value.kind != OBSERVABLE_EMAIL && value.kind != OBSERVABLE_TEXT;
}

static bool values_any(const struct item *item) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (value_fits(item->observables[i])) return true;
    return false;
}

static void value_keys(struct buf *keys, struct observable value) {
    tag_keys_add(keys, &(struct particular){.kind = PARTICULAR_OBSERVABLE, .observable = value}, NULL, true);
}

void offered_keys(struct buf *keys, const struct item *item) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (value_fits(item->observables[i])) value_keys(keys, item->observables[i]);
}

static bool in_archive(const struct engine *engine, const struct item *item) {
    return item->marks.size > 0 && own_list_is(kept_list(item), engine->agency_id);
}

bool offered_candidate(const struct engine *engine, const struct item *item) {
    return values_any(item) && in_archive(engine, item);
}

/* A link can make a file a person's. An internal attribute keeps its label when its event gets a stricter tag. */
bool offered_binds_others(const struct engine *engine, const struct offered *offered, const struct item *item) {
    const bool stricter = offered->terms.internal && item->tlp > TLP_AMBER && !values_any(item);
    return in_archive(engine, item) && (stricter || personal_link_is(item));
}

/* --- what earlier readings have found --- */

static bool bit_has(const struct buf *bits, uint64_t cursor) {
    return cursor / 8 < bits->size && (bits->data[cursor / 8] >> cursor % 8 & 1);
}

/* Without memory the bit stays clear. */
static void bit_put(struct buf *bits, uint64_t cursor, bool set) {
    const size_t at = cursor / 8, lacking = at < bits->size ? 0 : at + 1 - bits->size;
    uint8_t *room = lacking > 0 ? buf_grow(bits, lacking) : NULL;
    if (room) memset(room, 0, lacking);
    if (at < bits->size) bits->data[at] = (uint8_t)((bits->data[at] & ~(1u << cursor % 8)) | (unsigned)set << cursor % 8);
}

void offered_doubt(struct offered *offered) {
    buf_free(&offered->unopposed);
    hashtable_free(&offered->ended);
}

void offered_ended(struct offered *offered, const struct item *candidate) {
    SCOPED struct buf keys = {0};
    enum comparison_kind kind;
    struct bytes key;
    offered_keys(&keys, candidate);
    for (struct bytes left = bytes_of_buf(&keys); !keys.failed && tag_keys_next(&left, &kind, &key);)
        keys.failed = hashtable_note(&offered->ended, hashtable_hash(key)) == ERR_MEMORY;
    if (keys.failed) offered_doubt(offered);
}

/* False: the object's values have to be judged, and nothing was added. */
static bool unopposed_take(struct buf *keys, const struct offered *offered, const struct object_view *view) {
    const size_t before = keys->size;
    enum comparison_kind kind;
    struct bytes key;
    bool stands = bit_has(&offered->unopposed, view->cursor);
    if (stands) offered_keys(keys, &view->item);
    if (keys->failed || keys->size == before) return stands;
    for (struct bytes left = bytes_of(keys->data + before, keys->size - before); stands && tag_keys_next(&left, &kind, &key);)
        stands = !hashtable_find(&offered->ended, hashtable_hash(key));
    if (!stands) keys->size = before;
    return stands;
}

/* --- what is left out --- */

/* A yes carries a label and nothing else, so any mark that binds a reader keeps the value out. */
static bool marks_bind(struct marks marks) {
    marks.kept = bytes_of(NULL, 0);
    marks.sightings = 0;
    marks.grade_count = 0;
    if (marks.pap == PAP_CLEAR) marks.pap = PAP_NONE;
    return !marks_empty(&marks);
}

bool offered_record_bound(struct marks marks) {
    marks.case_ref = (struct bytes){};
    marks.retain_until_ms = 0;
    return marks_bind(marks);
}

/* All but the label. */
static enum offered_gap content_gap(const struct engine *engine, const struct item *item, const struct marks *marks) {
    if (marks->personal || marks->police || personal_itself(item)) return OMIT_PERSONAL;
    if (marks_bind(*marks)) return OMIT_MARKED;
    if (item->revoked) return OMIT_REVOKED;
    return concerns_names_us(engine, item) ? OMIT_OURS : OMIT_NONE;
}

static enum offered_gap item_gap(const struct engine *engine, const struct offered *offered, const struct item *item) {
    struct marks marks;
    if (marks_decode(&marks, item->marks) != OK) return OMIT_MARKED;
    const enum offered_gap gap = content_gap(engine, item, &marks);
    if (gap != OMIT_NONE) return gap;
    if (item->tlp >= TLP_AMBER && origin_names_another(engine, item)) return OMIT_CREATOR;
    return item->tlp > offered->tlp ? OMIT_LABEL : OMIT_NONE;
}

bool offered_doubtful(const struct engine *engine, const struct offered *offered, const struct item *item) {
    return item_gap(engine, offered, item) != OMIT_NONE || misp_out_has_role(item);
}

struct reading {
    struct engine *engine;
    struct offered *offered;
    struct buf *keys;
    struct holding_ask holding;
    struct misp_out *out;
    offered_visit *visit; /* gets an alarm's values */
    void *context;
};

static bool part_find(void *context, struct bytes id, struct item *out) {
    struct engine *engine = context;
    uint8_t author[AGENCY_ID_BYTES];
    struct object_view view;
    list_author(author, own_list(engine->agency_id));
    const bool found = object_view_newest(engine, &view, id, author) == OK;
    if (found) *out = view.item;
    return found;
}

/* A value is offered only if `share` could send it, on request or as an internal one. */
static enum err leaving_gap(const struct reading *reading, const struct item *item, enum offered_gap *gap) {
    const struct offered *offered = reading->offered;
    struct misp_outgoing outgoing;
    const enum err err = misp_out_judge(reading->out, item, &outgoing);
    if (outgoing.stay >= MISP_VICTIM && outgoing.stay <= MISP_CREDENTIAL)
        *gap = OMIT_ROLE;
    else if (outgoing.stay == MISP_GOES && outgoing.internal && outgoing.tlp <= offered->tlp && *gap == OMIT_LABEL)
        *gap = offered->terms.internal ? OMIT_NONE : OMIT_INTERNAL;
    else if (outgoing.stay != MISP_NO_PART && outgoing.stay != MISP_EXPIRED &&
             (outgoing.stay != MISP_GOES || outgoing.tlp > offered->tlp))
        *gap = outgoing.stay == MISP_PERSON ? OMIT_PERSONAL : OMIT_LABEL;
    return err;
}

static enum err object_gap(const struct reading *reading, const struct object_view *view, enum offered_gap *gap) {
    struct offered *offered = reading->offered;
    const struct item *item = &view->item;
    const bool cleared = bit_has(&offered->cleared, view->cursor);
    const enum offered_gap own = *gap = cleared ? OMIT_NONE : item_gap(reading->engine, offered, item);
    const bool internal = own == OMIT_LABEL && item->tlp == TLP_AMBER_STRICT && offered->tlp == TLP_AMBER;
    const enum err err = !cleared && (own == OMIT_NONE || internal) ? leaving_gap(reading, item, gap) : OK;
    bit_put(&offered->cleared, view->cursor, err == OK && own == OMIT_NONE && *gap == OMIT_NONE);
    if (*gap == OMIT_NONE && personal_belongs(reading->engine, item, UNKNOWN_IS_PERSON)) *gap = OMIT_PERSONAL;
    return err;
}

/* Clears *may if the stored objects stand against the value. The label of an internal event does not stand against its own. */
static enum err value_judge(const struct reading *reading, const struct item *item, struct observable value,
                            const struct observable *whole, bool *may) {
    struct holding holding;
    const enum err err = holding_of_value(&holding, &reading->holding, value, whole);
    if (err == OK && holding.against.tlp != TLP_NONE && !(holding.against.own && holding.against.tlp <= item->tlp)) *may = false;
    return err;
}

/* A URL also gives away its host, and a name the domains above it. */
static enum err parts_judge(const struct reading *reading, const struct item *item, const struct observable *whole, bool *may) {
    struct observable part = *whole;
    struct url_comparable url;
    enum err err = OK;
    if (reading->holding.valued == 0) return OK;
    if (whole->kind == OBSERVABLE_URL && url_comparable(&url, whole->value)) {
        part = url.site;
        err = value_judge(reading, item, part, whole, may);
    }
    while (err == OK && *may && part.kind == OBSERVABLE_DOMAIN) {
        const uint8_t *dot = memchr(part.value.data, '.', part.value.size);
        if (!dot) break;
        part.value = bytes_of(dot + 1, part.value.size - (size_t)(dot + 1 - part.value.data));
        if (memchr(part.value.data, '.', part.value.size)) err = value_judge(reading, item, part, whole, may);
    }
    return err;
}

/* After an error nothing of the item was added. */
static enum err values_take(struct reading *reading, const struct item *item) {
    bool taken[ITEM_OBSERVABLES_MAX] = {false};
    for (size_t i = 0; i < item->observable_count; i++) {
        if (!value_fits(item->observables[i])) continue;
        taken[i] = true;
        enum err err = value_judge(reading, item, item->observables[i], NULL, &taken[i]);
        if (err == OK && taken[i]) err = parts_judge(reading, item, &item->observables[i], &taken[i]);
        if (err != OK) return err;
        reading->offered->left_out[OMIT_RESTRICTED] += !taken[i];
    }
    for (size_t i = 0; i < item->observable_count; i++)
        if (taken[i]) value_keys(reading->keys, item->observables[i]);
    return OK;
}

static enum err object_take(struct reading *reading, const struct object_view *view) {
    struct offered *offered = reading->offered;
    const uint64_t cursor = view->cursor, restricted = offered->left_out[OMIT_RESTRICTED];
    if (unopposed_take(reading->keys, offered, view)) return OK;
    const enum err err = values_take(reading, &view->item);
    bit_put(&offered->unopposed, cursor, err == OK && offered->left_out[OMIT_RESTRICTED] == restricted);
    return err;
}

/* --- reading --- */

/* The offer names the case, so the case's name and retention keep nothing out. */
static enum offered_gap record_gap(const struct reading *reading, struct own_record *record) {
    record->marks.case_ref = bytes_of(NULL, 0);
    record->marks.retain_until_ms = 0;
    const enum offered_gap gap = content_gap(reading->engine, &record->item, &record->marks);
    if (gap != OMIT_NONE) return gap;
    if (record->item.tlp > reading->offered->tlp) return OMIT_LABEL;
    return record->item.tlp >= TLP_AMBER && origin_names_another(reading->engine, &record->item) ? OMIT_CREATOR : OMIT_NONE;
}

static enum err record_take(struct reading *reading, const struct case_row *row) {
    struct own_record record;
    if (!own_record_of(reading->engine, row, &record) || record.file.state != CASE_OPEN || !values_any(&record.item)) return OK;
    if (!offer_names_case(&reading->offered->terms, record.file.id, record.file.opened_ms)) return OK;
    const enum offered_gap gap = record_gap(reading, &record);
    reading->offered->left_out[gap]++;
    return gap == OMIT_NONE ? values_take(reading, &record.item) : OK;
}

static bool is_allowlisted(const struct engine *engine, struct observable value) {
    return neverblock_explain(engine, value).word == LISTS_STOPPED ||
           (value.kind == OBSERVABLE_DOMAIN && shipped_service(value.value));
}

/* A URL also stands for its host, unless that is everybody's. */
static void incident_value_visit(const struct reading *reading, const struct case_row *row, struct observable value) {
    struct url_comparable url;
    reading->visit(reading->context, row, value);
    if (value.kind == OBSERVABLE_URL && url_comparable(&url, value.value) && !is_allowlisted(reading->engine, url.site))
        reading->visit(reading->context, row, url.site);
}

/* After an error nothing of the record was visited. */
static enum err incident_take(struct reading *reading, const struct case_row *row) {
    struct engine *engine = reading->engine;
    enum offered_gap gaps[ITEM_OBSERVABLES_MAX] = {};
    struct incident incident;
    struct own_record record;
    const struct item *item = &record.item;
    if (!incident_of(engine, row->case_id, &incident) || !own_record_of(engine, row, &record) || !values_any(item)) return OK;
    const enum offered_gap gap = constituent_named(engine, incident.constituent) ? record_gap(reading, &record) : OMIT_STRANGER;
    reading->offered->left_out[gap]++;
    for (size_t i = 0; gap == OMIT_NONE && i < item->observable_count; i++) {
        const struct observable *value = &item->observables[i];
        bool may = true;
        if (!value_fits(*value)) continue;
        enum err err = value_judge(reading, item, *value, nullptr, &may);
        if (err == OK && may) err = parts_judge(reading, item, value, &may);
        if (err != OK) return err;
        if (!may) gaps[i] = OMIT_RESTRICTED;
        if (is_allowlisted(engine, *value)) gaps[i] = OMIT_ALLOWLISTED;
        if (victim_in_value(engine, &incident, *value, nullptr) != VICTIM_ABSENT) gaps[i] = OMIT_OURS;
    }
    for (size_t i = 0; gap == OMIT_NONE && i < item->observable_count; i++) {
        reading->offered->left_out[gaps[i]]++;
        if (gaps[i] == OMIT_NONE && value_fits(item->observables[i])) incident_value_visit(reading, row, item->observables[i]);
    }
    return OK;
}

static bool is_named(const struct reading *reading, const struct case_row *row) {
    struct case_file file;
    if (!reading->offered->incidents) return offer_names_case(&reading->offered->terms, row->case_id, 0);
    return case_of_id(reading->engine, row->case_id, &file) && file.incident && file.state == CASE_OPEN;
}

static enum err records_read(struct reading *reading, uint64_t *after, bool *ended) {
    struct case_row row;
    *ended = reading->offered->terms.cases.size == 0 && !reading->offered->incidents;
    for (size_t work = 0; !*ended && work < ROWS_A_TURN; work++) {
        uint64_t number = *after;
        *ended = !case_row_next(reading->engine, NULL, CASE_ROW_RECORD, &number, &row);
        const bool named = !*ended && is_named(reading, &row);
        const enum err err = !named ? OK : reading->offered->incidents ? incident_take(reading, &row) : record_take(reading, &row);
        if (err != OK) return err;
        work += named ? ROWS_A_TURN / ITEMS_A_TURN : 0;
        *after = number;
    }
    return OK;
}

static enum err objects_read(struct reading *reading, uint64_t *after, bool *ended) {
    struct engine *engine = reading->engine;
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .after = *after, .items_max = ITEMS_A_TURN};
    struct object_view view;
    struct sight sight;
    reading->out = misp_out_new(
        &(struct misp_out_ask){.wanted = {.context = true, .texts = true, .files = true, .drafts = true, .internal = true},
                               .now_ms = engine_wall_ms(engine),
                               .context = engine,
                               .find = part_find});
    enum err err = reading->out ? OK : ERR_MEMORY;
    sight_open(&sight, engine, POLICY_LOCAL, SIGHT_ALL_LABELS, NULL);
    while (err == OK && walk_next(&walk, &view)) {
        if (!list_is_author(view.head.agency_id) && !agency_is_own(engine, view.head.agency_id)) walk_page_skip(&walk);
        if (view.via || !list_is_author(view.author) || !offered_candidate(engine, &view.item)) continue;
        if (versions_superseded(engine, &view) || !selection_matches(&reading->offered->selection, &sight, &view)) continue;
        enum offered_gap gap;
        err = object_gap(reading, &view, &gap);
        reading->offered->left_out[gap] += err == OK;
        if (err == OK && gap == OMIT_NONE) err = object_take(reading, &view);
        if (err != OK) walk_back(&walk);
    }
    const enum err walked = walk_end(&walk);
    misp_out_free(reading->out);
    *after = walk.after;
    *ended = walk.done;
    return err != OK ? err : walked;
}

static enum err turn_read(struct reading reading, struct tag_place *place, bool *ended) {
    const struct item words = {.type = bytes_of_text(STRICTER_WORDS_TYPE), .tlp = reading.offered->tlp};
    struct sender node;
    if (!sender_take(&node, &(struct ask_publish){0})) return ERR_RANGE;
    const struct stricter_question question = {
        .user = &node, .item = &words, .readers = bytes_of(reading.offered->group_id, HASH_BYTES), .more_readers = true};
    holding_ask_open(&reading.holding, reading.engine, &question);
    const enum err err = records_read(&reading, &place->row, ended);
    return err != OK || !*ended || reading.offered->incidents ? err : objects_read(&reading, &place->cursor, ended);
}

static void key_add(void *keys, const struct case_row *, struct observable value) {
    tag_keys_add(keys, &(struct particular){.kind = PARTICULAR_OBSERVABLE, .observable = value}, nullptr, false);
}

enum err offered_read(struct engine *engine, void *owner, struct tag_place *place, struct buf *keys, bool *ended) {
    return turn_read((struct reading){.engine = engine, .offered = owner, .keys = keys, .visit = key_add, .context = keys}, place,
                     ended);
}

enum err offered_incidents(struct engine *engine, struct offered *offered, uint64_t *after, bool *ended, offered_visit *visit,
                           void *context) {
    struct tag_place place = {.row = *after};
    *ended = case_entry_after(engine, *after) == nullptr;
    if (*ended) return OK;
    const enum err err =
        turn_read((struct reading){.engine = engine, .offered = offered, .visit = visit, .context = context}, &place, ended);
    *after = place.row;
    return err;
}
