#include "node/engine/holdings/blocking/overrules.h"

#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/search_key.h"
#include "node/store/handover.h"

#include <stdlib.h>
#include <string.h>

#define STEP_SPANS 4
/* the background scan of new indicators starts only after this long without arrivals, so that it does not slow publishing */
#define IDLE_MS         250
#define HOLDERS_MAX     8
#define HOLDERS_FEW     16 /* asking the index again for so few costs less than remembering the value */
#define SPELLINGS_READS 64 /* objects with a value that are searched for its other spellings */
#define TURNS_APART_MS  1000
#define RETRY_MS        5000

enum taken { TAKEN_NOT, TAKEN_OTHER, TAKEN_CANCEL };

static bool is_address(struct observable value) { return value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6; }

/* --- filling the table --- */

static enum taken taken_at(const struct overrules *all, uint64_t cursor) {
    return cursor < all->taken.size ? (enum taken)all->taken.data[cursor] : TAKEN_NOT;
}

static void taken_set(struct engine *engine, uint64_t cursor, enum taken taken) {
    static const uint8_t none[4096];
    struct buf *marks = &overrules_of(engine)->taken;
    while (marks->size <= cursor && !marks->failed) buf_put(marks, bytes_of(none, sizeof none));
    if (marks->failed)
        engine_fail(engine, "out of memory for the values that are called benign");
    else
        marks->data[cursor] = (uint8_t)taken;
}

/* The first start or end of the indicator that consumers do not know of; 0: none. */
static uint64_t turn_next_ms(const struct cancel *cancel) {
    if (cancel->from_ms > cancel->told_ms) return cancel->from_ms;
    return cancel->until_ms > cancel->told_ms ? cancel->until_ms : 0;
}

static void turn_note(struct overrules *all, const struct cancel *cancel) {
    const uint64_t next_ms = turn_next_ms(cancel);
    if (next_ms != 0 && (all->turn_ms == 0 || next_ms < all->turn_ms)) all->turn_ms = next_ms;
}

static void table_add(struct engine *engine, const struct object_view *view, const struct claim *claim, const uint8_t *author) {
    struct overrules *all = overrules_of(engine);
    struct cancel *cancel = taken_at(all, view->cursor) ? NULL : cancels_add(&all->table, engine, view, claim, author);
    if (!cancel) return;
    taken_set(engine, view->cursor, TAKEN_CANCEL);
    cancel->told_ms = view->cursor <= all->told ? all->told_ms : engine_wall_ms(engine);
    turn_note(all, cancel);
}

void overrules_take_value(struct engine *engine, struct observable value) {
    struct overrules *all = overrules_of(engine);
    const struct read_mark mark = store_read_mark(engine->store);
    struct found found = {0};
    struct object_view view;
    struct claim claim;
    uint64_t *taken_to = cancels_note(&all->table, engine, value, false);
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    if (taken_to && *taken_to == claims_end(engine)) return;
    const enum err err = found_add(&found, engine, search_key_of(value, room));
    for (size_t i = found.count; i-- > 0 && found.cursors[i] > all->at;) {
        if (taken_at(all, found.cursors[i]) || object_view_at(engine, &view, found.cursors[i]) != OK) continue;
        claim_read(&claim, &view.item);
        table_add(engine, &view, &claim, view.author);
        if (!taken_at(all, view.cursor)) taken_set(engine, view.cursor, TAKEN_OTHER);
    }
    const bool whole = err == OK && store_read_since(engine->store, mark) == OK;
    taken_to = whole && found.count > HOLDERS_FEW ? cancels_note(&all->table, engine, value, true) : NULL;
    if (taken_to) *taken_to = claims_end(engine);
    found_free(&found);
}

/* --- who has to hear of a change --- */

/* Might an object other than the one with this author and id contain the value? Always true for a network, which may contain any
   stored address. */
static bool others_have(struct engine *engine, struct observable value, struct bytes id, const uint8_t *author) {
    struct object_view other;
    uint64_t cursors[HOLDERS_MAX];
    if (is_address(value) && value.value.data[value.value.size - 1] < 8 * (value.value.size - 1)) return true;
    const size_t count = store_find_value(engine->store, value, cursors, HOLDERS_MAX);
    for (size_t i = 0; i < count; i++)
        if (object_view_at(engine, &other, cursors[i]) == OK && claim_possible(&other.item) &&
            (!bytes_equal(other.item.id, id) || memcmp(other.author, author, AGENCY_ID_BYTES) != 0))
            return true;
    return count == HOLDERS_MAX;
}

/* Tells of the other spellings in which stored objects have a value that is overruled. Reads pages. */
static void spellings_touch(struct engine *engine, struct observable value) {
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .items_max = SPELLINGS_READS};
    struct object_view other;
    if (value.kind != OBSERVABLE_URL && value.kind != OBSERVABLE_EMAIL && value.kind != OBSERVABLE_TEXT) return;
    walk_find(&walk, value);
    while (walk_next(&walk, &other))
        for (const struct observable *held = other.item.observables; held < other.item.observables + other.item.observable_count;
             held++)
            if (search_key_matches(*held, value) && !bytes_equal(held->value, value.value))
                overrules_of(engine)->touched(engine, *held, false);
    walk_leave(&walk);
    overrules_of(engine)->lapses += !walk.done;
}

/* Calls the callback `touched`, which has verdicts decided again, for each value whose other reports the item cancels by calling it
   benign or revoking it; with `all_values`, also for the values that the item merely reports. `item` and `author` point into the
   caller's memory. */
static void item_touch(struct engine *engine, const struct item *item, const struct claim *claim, bool all_values,
                       const uint8_t *author) {
    const bool own = agency_is_own(engine, author);
    struct overrules *all = overrules_of(engine);
    for (size_t i = 0; i < item->observable_count; i++) {
        const bool overrules = claim_overrules(claim, i, own);
        if (all->touched && (overrules || all_values)) all->touched(engine, item->observables[i], overrules);
        if (!overrules) continue;
        uint8_t room[ITEM_VALUE_BYTES_MAX];
        const struct observable key = search_key_of(item->observables[i], room);
        if (all->touched) spellings_touch(engine, key);
        if (!all->fence) all->fence = others_have(engine, key, item->id, author);
    }
}

static uint64_t values_digest(const struct engine *engine, const struct item *item) {
    uint64_t digest = 0;
    for (size_t i = 0; i < item->observable_count; i++) digest += claim_key(engine, item->observables[i]);
    return digest;
}

/* Touches the values of the author's other versions. Reports that repeat the values of the version before are left out. */
static void others_touch(struct engine *engine, const struct withdrawn *object) {
    static const struct claim cancels_nothing;
    struct overrules *all = overrules_of(engine);
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS};
    struct object_view other;
    struct claim claim;
    uint64_t last_digest = 0, touched;
    const struct crowd_key key = {(store_id_mark(engine->store, object->item->id) ^ get_be64(object->author)) | 1, all->rounds};
    if (crowds_get(&all->versions, key, &touched, sizeof touched) && touched == claims_end(engine)) return;
    walk_find(&walk, found_id(object->item->id));
    while (walk.among->count > 1 && walk_next(&walk, &other)) {
        if (memcmp(other.author, object->author, AGENCY_ID_BYTES) != 0 || !bytes_equal(other.item.id, object->item->id)) continue;
        if (other.cursor == object->cursor) continue;
        const bool cancels = taken_at(all, other.cursor) == TAKEN_CANCEL || other.cursor > all->at;
        const uint64_t digest = values_digest(engine, &other.item);
        if (cancels) claim_read(&claim, &other.item);
        if (cancels || digest != last_digest)
            item_touch(engine, &other.item, cancels ? &claim : &cancels_nothing, true, other.author);
        last_digest = digest;
    }
    touched = claims_end(engine);
    if (walk_end(&walk) == OK && walk.looked > CROWD_MIN) crowds_put(&all->versions, key, &touched, sizeof touched);
}

/* The author's newest version hides the others when it comes, and uncovers one when it goes. Any other version changes nothing. */
static void versions_touch(struct engine *engine, const struct withdrawn *object, bool comes) {
    static struct buf copy;
    struct object_view view;
    const struct overrules *all = overrules_of(engine);
    if ((!all->touched && all->table.count == 0) || versions_single(engine, object->item)) return;
    if (object_copy_at(engine, &view, &copy, object->cursor) == OK ? !versions_superseded(engine, &view) : !comes)
        others_touch(engine, object);
}

/* After a failed read it is not known whom a change concerns, so everybody starts again. */
static void lapse_check(struct engine *engine, struct read_mark mark) {
    if (store_read_since(engine->store, mark) == OK) return;
    store_read_excuse(engine->store, mark);
    overrules_of(engine)->lapses++;
    overrules_of(engine)->fence = true;
}

void overrules_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct claim claim;
    const struct overrules *all = overrules_of(engine);
    (void)batch;
    if (!claim_possible(object->item) || (!all->touched && all->table.count == 0 && all->at >= object->cursor)) return;
    const struct read_mark mark = store_read_mark(engine->store);
    claim_read(&claim, object->item);
    item_touch(engine, object->item, &claim, true, object->author);
    versions_touch(engine, object, false);
    lapse_check(engine, mark);
}

/* Tells of the indicators that have started or ended. */
static void turns_take(struct engine *engine, uint64_t now_ms) {
    static struct buf copy;
    struct overrules *all = overrules_of(engine);
    struct object_view view;
    struct claim claim;
    const struct read_mark mark = store_read_mark(engine->store);
    all->turn_ms = 0;
    for (struct cancel *cancel = all->table.list; cancel < all->table.list + all->table.count; cancel++) {
        const bool due = turn_next_ms(cancel) != 0 && turn_next_ms(cancel) <= now_ms;
        /* Blocklists watch the clock themselves, so one reason for a reset is enough. */
        if (due && !all->fence && object_copy_at(engine, &view, &copy, cancel->cursor) == OK) {
            claim_read(&claim, &view.item);
            item_touch(engine, &view.item, &claim, false, view.author);
        }
        if (due) cancel->told_ms = now_ms;
        turn_note(all, cancel);
    }
    lapse_check(engine, mark);
    if (all->turn_ms != 0 && all->turn_ms < now_ms + TURNS_APART_MS) all->turn_ms = now_ms + TURNS_APART_MS;
}

/* --- following the claims --- */

/* The author that a re-shared indicator names. Its proof is checked whenever it would count. */
static enum err author_named(struct engine *engine, uint64_t cursor, uint8_t author[static AGENCY_ID_BYTES]) {
    struct walk walk = {.engine = engine, .depth = WALK_UNVERIFIED, .after = cursor - 1, .before = cursor + 1};
    struct object_view view;
    if (walk_next(&walk, &view)) memcpy(author, view.author, AGENCY_ID_BYTES);
    return walk_end(&walk);
}

static enum err claim_take(struct engine *engine, const struct claims *claims) {
    const struct object_view *view = &claims->view;
    uint8_t author[AGENCY_ID_BYTES];
    memcpy(author, view->author, AGENCY_ID_BYTES);
    const enum err err = claims->passed_on ? author_named(engine, view->cursor, author) : OK;
    if (err != OK) return err;
    table_add(engine, view, &claims->claim, author);
    if (view->cursor <= overrules_of(engine)->told) return OK;
    const struct read_mark mark = store_read_mark(engine->store);
    item_touch(engine, &view->item, &claims->claim, false, author);
    versions_touch(engine, &(struct withdrawn){&view->head, author, view->cursor, &view->item, 0}, true);
    lapse_check(engine, mark);
    return OK;
}

/* Who finds the table behind asks the index, and so learns whether the damage concerns its own values. */
static void span_take(struct engine *engine) {
    struct overrules *all = overrules_of(engine);
    const struct read_mark mark = store_read_mark(engine->store);
    for (size_t span = (all->at + 1) / STORE_SPAN_CURSORS; span < all->idle_count && all->idle_spans[span]; span++)
        all->at = (span + 1) * STORE_SPAN_CURSORS - 1;
    if (all->at >= claims_end(engine)) return;
    all->stalled = claims_after(&all->claims, engine, all->at);
    while (all->stalled == OK && claims_next(&all->claims)) {
        all->stalled = claim_take(engine, &all->claims);
        if (all->stalled != OK) all->at = all->claims.view.cursor - 1;
    }
    if (all->stalled == OK) all->at = all->claims.last;
    all->retry_ms = all->stalled == OK ? 0 : engine_monotonic_ms(engine) + RETRY_MS;
    store_read_excuse(engine->store, mark);
}

bool overrules_reach(struct engine *engine, uint64_t goal) {
    struct overrules *all = overrules_of(engine);
    for (int i = 0; i < STEP_SPANS && all->at < claims_end(engine) && engine_monotonic_ms(engine) >= all->retry_ms; i++)
        span_take(engine);
    if (all->turn_ms != 0 && all->turn_ms <= engine_wall_ms(engine)) turns_take(engine, engine_wall_ms(engine));
    if (all->fence) engine_wake_at(engine, 0);
    return all->at >= goal || all->at >= claims_end(engine);
}

enum err overrules_stalled(struct engine *engine) { return store_read_note(engine->store, overrules_of(engine)->stalled); }

uint64_t overrules_other_fence(const struct engine *engine) {
    const uint64_t fence = tombstones_of(engine)->fences[POLICY_BLOCKING];
    return fence == overrules_of(engine)->own_fence ? overrules_of(engine)->other_fence : fence;
}

/* Consumers know of the indicators that have been read, and of their starts and ends up to `told_ms`. */
static void told_put(struct overrules *all, struct store_batch *batch, uint64_t told_ms) {
    if (all->at > all->told) all->told = all->at;
    all->told_ms = told_ms;
    rows_put_numbers(batch, ROW_KEY(ROW_OVERRULED_AT), (const uint64_t[]){all->told, all->told_ms}, 2);
}

/* Notes that there was nothing to tell, or each start would look up the other versions of these indicators again. */
static void nothing_told(struct engine *engine, uint64_t wall_ms) {
    if (engine->room.full) return;
    struct store_batch *batch = store_batch_new(engine->store);
    told_put(overrules_of(engine), batch, wall_ms - TURNS_APART_MS); /* a later turn may be waiting */
    store_commit(engine->store, batch, 0);
}

static void consumers_reset(struct engine *engine) {
    struct overrules *all = overrules_of(engine);
    if (recalls_of(engine)->writing) return;
    struct store_batch *batch = store_batch_new(engine->store);
    all->fence = false;
    all->other_fence = overrules_other_fence(engine);
    told_put(all, batch, engine_wall_ms(engine)); /* a consumer that is reset learns of every start and end so far */
    tombstones_fence(engine, batch, 1u << POLICY_BLOCKING);
    all->own_fence = tombstones_of(engine)->fences[POLICY_BLOCKING];
}

void overrules_work(struct engine *engine) {
    struct overrules *all = overrules_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine), end = claims_end(engine);
    all->rounds++;
    if (end != all->seen_end) all->idle_ms = now_ms + IDLE_MS;
    all->seen_end = end;
    if (all->at < end && (now_ms < all->idle_ms || !overrules_reach(engine, end)))
        engine_wake_at(engine, all->idle_ms > all->retry_ms ? all->idle_ms : all->retry_ms);
    const uint64_t wall_ms = engine_wall_ms(engine);
    if (all->turn_ms != 0 && all->turn_ms <= wall_ms) turns_take(engine, wall_ms);
    if (all->turn_ms != 0) engine_wake_at(engine, now_ms + (all->turn_ms - wall_ms));
    if (all->fence)
        consumers_reset(engine);
    else if (all->at >= end && all->at >= all->told + STORE_SPAN_CURSORS)
        nothing_told(engine, wall_ms);
}

enum err overrules_load(struct engine *engine) {
    uint64_t numbers[2] = {0};
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_OVERRULED_AT), numbers, 2, NULL);
    overrules_of(engine)->told = numbers[0];
    overrules_of(engine)->told_ms = numbers[1];
    return err;
}

void overrules_hand_over(const struct engine *engine, struct handover *handover) {
    const struct overrules *all = overrules_of(engine);
    size_t count = (all->at < all->told ? all->at : all->told) / STORE_SPAN_CURSORS;
    bool *idle = malloc(count + 1);
    if (!idle) count = 0;
    for (size_t span = 0; span < count; span++) idle[span] = true;
    for (size_t i = 0; i < all->table.count; i++)
        if (all->table.list[i].cursor / STORE_SPAN_CURSORS < count) idle[all->table.list[i].cursor / STORE_SPAN_CURSORS] = false;
    handover_put(handover, &count, sizeof count);
    handover_put(handover, idle, count * sizeof *idle);
    free(idle);
}

bool overrules_take_over(struct engine *engine, struct handover *handover) {
    struct overrules *all = overrules_of(engine);
    size_t count;
    if (!handover_get(handover, &count, sizeof count)) return false;
    all->idle_spans = handover_get_array(handover, count, sizeof *all->idle_spans);
    all->idle_count = all->idle_spans ? count : 0;
    return all->idle_spans != NULL;
}

void overrules_free(struct engine *engine) {
    free(overrules_of(engine)->idle_spans);
    cancels_free(&overrules_of(engine)->table);
    crowds_free(&overrules_of(engine)->holders);
    crowds_free(&overrules_of(engine)->versions);
    buf_free(&overrules_of(engine)->taken);
    claims_free(&overrules_of(engine)->claims);
    claims_free(&overrules_of(engine)->attached);
}
