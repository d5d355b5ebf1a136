#include "node/apps/casework/engine/cases/meetings.h"

#include "node/engine/holdings/blocking/egress.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/nations.h"

#include <stdlib.h>

#define TURN_RECORDS 256
#define TURN_OBJECTS 2048
#define TURN_CHECKS  128
/* the meetings are rebuilt from scratch when the outdated index entries exceed both this number and the valid ones */
#define STALE_MIN 1024

static void must(struct engine *engine, bool done) {
    if (!done) engine_fail(engine, "out of memory while own records are compared with partners' objects");
}

/* --- keys --- */

struct keying {
    struct engine *engine;
    void (*take)(struct keying *keying, const struct comparison_key *key, uint64_t hash);
    const struct particular *particular;
    const struct country *home; /* of the agency that wrote the item */
    /* the row number of the own record, or the cursor of the object, whose comparison keys are visited; for key_confirm, the hash
       to look for */
    uint64_t number;
    enum comparison_grade grade; /* for key_confirm: the best grade of the keys with that hash */
    bool confirmed;
    struct buf *found; /* struct candidate values */
};

/* A possible meeting: an own record (`row`) and a partner's object (`cursor`) that both have a comparison key with this hash. If
   `row` is 0, `cursor` is instead the index of an existing meeting to check again. */
struct candidate {
    uint64_t row, cursor, hash;
};

static void key_visit(void *context, const struct comparison_key *key) {
    struct keying *keying = context;
    keying->take(keying, key, store_id_mark(keying->engine->store, key->key));
}

static void particular_take(void *context, const struct particular *particular) {
    struct keying *keying = context;
    keying->particular = particular;
    (void)comparison_keys(particular, keying->home, key_visit, keying);
}

static void keys_each(struct keying *keying, const struct item *item, const uint8_t *author) {
    keying->home = nations_country(keying->engine, author);
    must(keying->engine, particulars_of_item(item, particular_take, keying));
}

static void candidate_add(struct buf *found, struct candidate candidate) { buf_put_raw(found, &candidate, sizeof candidate); }

/* --- one meeting --- */

static uint64_t pair_hash(const struct engine *engine, uint64_t row, const uint8_t *author) {
    return store_id_mark(engine->store, bytes_of(author, AGENCY_ID_BYTES)) + row;
}

static void meeting_end(struct meetings *meetings, struct meeting *meeting) {
    meetings->over += meeting->row != 0;
    meeting->row = 0;
}

/* Decides whether the meeting is shown, and to whom. */
static void meeting_check(struct engine *engine, struct meeting *meeting) {
    struct object_view view;
    struct own_record record;
    struct policy_facts facts;
    struct case_row row;
    if (!case_row_at(engine, meeting->row, &row) || !own_record_of(engine, &row, &record)) {
        meeting_end(meetings_of(engine), meeting);
        return;
    }
    meeting->hidden = object_view_at(engine, &view, meeting->cursor) != OK;
    if (meeting->hidden) return;
    const struct egress leaving = egress_of(&view, NULL);
    meeting->secrecy = own_record_secrecy(engine, &record);
    secrecy_join(&meeting->secrecy, object_secrecy(engine, &view));
    policy_context_fill(&facts, engine, POLICY_LOCAL, NULL);
    meeting->hidden = !egress_policy(engine, &facts, &leaving, NULL) || versions_superseded(engine, &view);
}

/* Finds the slot in which to store a meeting: that of the meeting with another version of the same object, that of the record's
   oldest meeting with this partner, or a new one. Null: the meeting adds nothing. */
static struct meeting *place_for(struct engine *engine, const struct meeting *meeting) {
    struct meetings *meetings = meetings_of(engine);
    const uint64_t hash = pair_hash(engine, meeting->row, meeting->author);
    struct meeting *oldest = NULL;
    uint64_t index, count = 0;
    for (uint32_t at = 0; multimap_next(&meetings->places, hash, &at, &index);) {
        struct meeting *held = &meetings->list[index];
        if (held->row != meeting->row || memcmp(held->author, meeting->author, AGENCY_ID_BYTES) != 0) continue;
        if (held->cursor == meeting->cursor) return meeting->grade < held->grade ? held : NULL;
        if (held->id_mark == meeting->id_mark) return meeting->hidden ? NULL : held;
        if (!oldest || held->cursor < oldest->cursor) oldest = held;
        count++;
    }
    if (count >= MEETINGS_EACH_MAX) return !meeting->hidden && oldest->cursor < meeting->cursor ? oldest : NULL;
    struct meeting *grown = array_room(meetings->list, meetings->count, &meetings->capacity, sizeof *grown);
    if (grown) meetings->list = grown;
    const bool added = grown && multimap_add(&meetings->places, hash, meetings->count);
    must(engine, added);
    return added ? &meetings->list[meetings->count++] : NULL;
}

static void key_confirm(struct keying *keying, const struct comparison_key *key, uint64_t hash) {
    if (hash != keying->number || (keying->confirmed && keying->grade <= key->grade)) return;
    keying->confirmed = true;
    keying->grade = key->grade;
}

/* Confirms that the item has a comparison key with this hash. The store's index also returns networks that contain an address, and
   rare hash collisions. Lowers *grade to that of the key. */
static bool has_key(struct engine *engine, const struct item *item, const uint8_t *author, uint64_t hash,
                    enum comparison_grade *grade) {
    struct keying keying = {.engine = engine, .take = key_confirm, .number = hash};
    keys_each(&keying, item, author);
    if (keying.grade > *grade) *grade = keying.grade;
    return keying.confirmed;
}

static void meet(struct engine *engine, const struct candidate *candidate) {
    struct meetings *meetings = meetings_of(engine);
    struct meeting meeting = {.row = candidate->row, .cursor = candidate->cursor};
    struct object_view view;
    struct case_row row;
    struct item item;
    uint8_t hash[HASH_BYTES];
    if (!case_row_at(engine, candidate->row, &row) || object_view_at(engine, &view, candidate->cursor) != OK) return;
    if (memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) == 0 ||
        !has_key(engine, &view.item, view.author, candidate->hash, &meeting.grade))
        return;
    if (item_decode(&item, row.body) != OK || !has_key(engine, &item, engine->agency_id, candidate->hash, &meeting.grade)) return;
    memcpy(meeting.author, view.author, AGENCY_ID_BYTES);
    meeting.id_mark = store_id_mark(engine->store, view.item.id);
    meeting.arrived_ms = view.head.arrived_ms;
    hash_of(hash, "comity-meeting", bytes_of(view.author, AGENCY_ID_BYTES), view.item.id);
    hash_of(hash, "comity-meeting", bytes_of(hash, sizeof hash), bytes_of(row.key, CASE_KEY_BYTES));
    memcpy(meeting.seen_key, hash, CASE_KEY_BYTES);
    meeting_check(engine, &meeting);
    struct meeting *place = meeting.row != 0 ? place_for(engine, &meeting) : NULL;
    if (!place) return;
    const uint64_t index = (uint64_t)(place - meetings->list);
    *place = meeting;
    must(engine, multimap_add(&meetings->places, meeting.id_mark, index) && multimap_add(&meetings->places, meeting.cursor, index));
}

static void candidates_take(struct engine *engine, struct buf *found) {
    struct candidate candidate;
    must(engine, !found->failed);
    for (size_t at = 0; at < found->size; at += sizeof candidate) {
        memcpy(&candidate, found->data + at, sizeof candidate);
        if (candidate.row != 0)
            meet(engine, &candidate);
        else
            meeting_check(engine, &meetings_of(engine)->list[candidate.cursor]);
    }
    buf_free(found);
}

/* --- a new record looks for the objects that were compared before it --- */

static void record_key_take(struct keying *keying, const struct comparison_key *key, uint64_t hash) {
    struct found holders = {0};
    (void)key;
    struct meetings *meetings = meetings_of(keying->engine);
    struct candidate candidate = {.row = keying->number, .hash = hash};
    must(keying->engine, multimap_add(&meetings->records, hash, keying->number));
    for (uint32_t at = 0; multimap_next(&meetings->objects, hash, &at, &candidate.cursor);) candidate_add(keying->found, candidate);
    if (keying->particular->kind != PARTICULAR_OBSERVABLE || meetings->compared.after == 0) return;
    const enum err err = found_add(&holders, keying->engine, keying->particular->observable);
    for (size_t i = holders.count; err == OK && i-- > 0;) {
        candidate.cursor = holders.cursors[i];
        if (candidate.cursor <= meetings->compared.after) candidate_add(keying->found, candidate);
    }
    found_free(&holders);
}

/* Indexes the comparison keys of the next own records, and looks for partners' objects that have them. True if there may be more to
   do. */
static bool records_index(struct engine *engine) {
    struct meetings *meetings = meetings_of(engine);
    struct buf found = {0};
    struct keying keying = {.engine = engine, .take = record_key_take, .found = &found};
    struct case_row row;
    struct item item;
    size_t count = 0;
    while (count < TURN_RECORDS && found.size < TURN_OBJECTS * sizeof(struct candidate) &&
           case_row_next(engine, NULL, CASE_ROW_RECORD, &meetings->indexed, &row)) {
        keying.number = meetings->indexed;
        if (item_decode(&item, row.body) == OK) keys_each(&keying, &item, engine->agency_id);
        count++;
    }
    candidates_take(engine, &found);
    return count > 0;
}

/* --- each stored object is compared once --- */

static void object_key_take(struct keying *keying, const struct comparison_key *key, uint64_t hash) {
    struct meetings *meetings = meetings_of(keying->engine);
    struct candidate candidate = {.cursor = keying->number, .hash = hash};
    (void)key;
    for (uint32_t at = 0; multimap_next(&meetings->records, hash, &at, &candidate.row);) candidate_add(keying->found, candidate);
    if (keying->particular->kind != PARTICULAR_OBSERVABLE)
        must(keying->engine, multimap_add(&meetings->objects, hash, keying->number));
}

static void object_compare(struct keying *keying, const struct object_view *view) {
    const struct meetings *meetings = meetings_of(keying->engine);
    keying->number = view->cursor;
    /* A new version ends the meetings of the earlier ones. */
    const uint64_t id_mark = store_id_mark(keying->engine->store, view->item.id);
    struct candidate earlier = {0};
    for (uint32_t at = 0; multimap_next(&meetings->places, id_mark, &at, &earlier.cursor);) candidate_add(keying->found, earlier);
    keys_each(keying, &view->item, view->author);
}

static bool objects_compare(struct engine *engine) {
    struct meetings *meetings = meetings_of(engine);
    struct buf found = {0};
    struct keying keying = {.engine = engine, .take = object_key_take, .found = &found};
    struct walk walk = follow_walk(engine, &meetings->compared, WALK_UNVERIFIED);
    struct object_view view;
    if (!follow_behind(engine, &meetings->compared)) return false;
    walk.items_max = TURN_OBJECTS;
    while (walk_next(&walk, &view)) {
        if (memcmp(view.head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
            walk_page_skip(&walk);
        else if (!statement_is(view.item.type))
            object_compare(&keying, &view);
    }
    follow_end(&meetings->compared, &walk);
    candidates_take(engine, &found);
    return true;
}

/* --- the module --- */

void meetings_free(struct engine *engine) {
    struct meetings *meetings = meetings_of(engine);
    free(meetings->list);
    multimap_free(&meetings->places);
    multimap_free(&meetings->records);
    multimap_free(&meetings->objects);
    *meetings = (struct meetings){0};
}

/* Checks all meetings again after a change of the policy, of a group, or of a case. */
static bool meetings_check(struct engine *engine) {
    struct meetings *meetings = meetings_of(engine);
    const uint64_t facts = engine->facts_changes + cases_losses(engine);
    if (meetings->facts != facts) meetings->checked = 0;
    meetings->facts = facts;
    for (size_t i = 0; i < TURN_CHECKS && meetings->checked < meetings->count; i++)
        meeting_check(engine, &meetings->list[meetings->checked++]);
    return meetings->checked < meetings->count;
}

void meetings_work(struct engine *engine) {
    struct meetings *meetings = meetings_of(engine);
    const uint64_t stale = cases_losses(engine) - meetings->losses + meetings->over;
    const bool mended = follow_mended(engine, &meetings->compared);
    const struct read_mark mark = store_read_mark(engine->store);
    const bool same_facts = meetings->nations != 0 && meetings->facts == engine->facts_changes + cases_losses(engine);
    const uint64_t nations = same_facts ? meetings->nations : nations_mark(engine);
    if (mended || nations != meetings->nations ||
        (stale > STALE_MIN && stale > case_rows_of(engine)->live + meetings->count - meetings->over)) {
        meetings_free(engine);
        meetings->losses = cases_losses(engine);
        meetings->nations = nations;
    }
    meetings->busy = records_index(engine) || (meetings->records.count > 0 && objects_compare(engine));
    meetings->busy |= meetings_check(engine);
    if (meetings->compared.err == OK) follow_miss(engine, &meetings->compared, 1, store_read_since(engine->store, mark));
}

bool meetings_busy(const struct engine *engine) {
    const struct meetings *meetings = meetings_of(engine);
    uint64_t after = meetings->indexed;
    struct case_row row;
    return meetings->busy || case_row_next(engine, NULL, CASE_ROW_RECORD, &after, &row);
}

bool meetings_incomplete(const struct engine *engine) { return meetings_busy(engine) || meetings_of(engine)->compared.err != OK; }

void meetings_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct meetings *meetings = meetings_of(engine);
    uint64_t index;
    (void)batch;
    for (uint32_t at = 0; multimap_next(&meetings->places, object->cursor, &at, &index);)
        if (meetings->list[index].cursor == object->cursor) meeting_end(meetings, &meetings->list[index]);
}

/* --- persons see meetings --- */

bool meeting_record(const struct engine *engine, const struct meeting *meeting, struct case_row *out) {
    return !meeting->hidden && case_row_at(engine, meeting->row, out);
}

bool meeting_seen(const struct engine *engine, const struct meeting *meeting, const struct case_row *record) {
    struct case_row seen;
    return case_row_find(engine, record->case_id, CASE_ROW_SEEN, meeting->seen_key, &seen);
}

enum err meeting_see(struct engine *engine, struct store_batch *batch, const struct meeting *meeting) {
    struct case_row record;
    if (!meeting_record(engine, meeting, &record) || meeting_seen(engine, meeting, &record)) return OK;
    struct case_row seen = {.kind = CASE_ROW_SEEN, .about = bytes_of(record.key, CASE_KEY_BYTES), .body = bytes_of_text("1")};
    memcpy(seen.case_id, record.case_id, CASE_ID_BYTES);
    memcpy(seen.key, meeting->seen_key, CASE_KEY_BYTES);
    return case_row_put(engine, batch, &seen);
}

/* An unseen meeting, as it is sorted for the matters: by case and partner, the newest last. */
struct unseen {
    uint8_t case_id[CASE_ID_BYTES], author[AGENCY_ID_BYTES], cursor[8];
    const struct meeting *meeting;
};
#define UNSEEN_GROUP_BYTES offsetof(struct unseen, cursor)

static int unseen_compare(const void *a, const void *b) { return memcmp(a, b, offsetof(struct unseen, meeting)); }

static void matter_tell(struct engine *engine, const struct matter_visitor *visitor, const struct unseen *group, size_t count) {
    struct matter matter = {.since_ms = group[0].meeting->arrived_ms};
    struct case_file file;
    char hex[17], name[CASE_NAME_BYTES_MAX + 3];
    uint8_t hash[HASH_BYTES];
    size_t objects = 0;
    if (!case_of_id(engine, group->case_id, &file) || file.state != CASE_OPEN) return;
    for (size_t i = 0; i < count; i++) {
        secrecy_join(&matter.source, group[i].meeting->secrecy);
        objects += i == 0 || group[i].meeting->cursor != group[i - 1].meeting->cursor;
    }
    /* A further meeting changes the id, so that an acknowledgement does not hide it. */
    hash_of(hash, "comity-meeting", bytes_of(group, UNSEEN_GROUP_BYTES),
            bytes_of(group[count - 1].meeting->seen_key, CASE_KEY_BYTES));
    hex_encode(hex, bytes_of(hash, 8));
    case_name_quoted(name, file.name);
    memcpy(matter.agency_id, group->author, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_CASE, "%s", hex);
    matter_cause(&matter, objects == 1 ? "case.met.one" : "case.met", "%zu object%s of %s %s a value or person of the case %s",
                 objects, objects == 1 ? "" : "s", engine_agency_name(engine, group->author), objects == 1 ? "has" : "have", name);
    matter_command(&matter, "comity case show %s", name);
    matter_subject(&matter, ABOUT_CASE, file.name, 0);
    visitor->visit(visitor->context, &matter);
}

void meetings_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct meetings *meetings = meetings_of(engine);
    struct unseen *list = meetings->count > 0 ? calloc(meetings->count, sizeof *list) : NULL;
    struct case_row record;
    size_t count = 0;
    for (size_t i = 0; list && i < meetings->count; i++) {
        const struct meeting *meeting = &meetings->list[i];
        if (!meeting_record(engine, meeting, &record) || meeting_seen(engine, meeting, &record)) continue;
        if (!matter_sees(visitor, meeting->secrecy)) continue;
        memcpy(list[count].case_id, record.case_id, CASE_ID_BYTES);
        memcpy(list[count].author, meeting->author, AGENCY_ID_BYTES);
        put_be64(list[count].cursor, meeting->cursor);
        list[count++].meeting = meeting;
    }
    if (count > 1) qsort(list, count, sizeof *list, unseen_compare);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && memcmp(&list[first], &list[end], UNSEEN_GROUP_BYTES) == 0) end++;
        matter_tell(engine, visitor, &list[first], end - first);
    }
    free(list);
}
