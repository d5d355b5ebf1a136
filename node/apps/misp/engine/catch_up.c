#include "node/apps/misp/engine/catch_up.h"

#include "crypto/bisect.h"
#include "crypto/units.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/overrules.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/apps/misp/engine/compare.h"
#include "node/apps/misp/engine/search_terms.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/references.h"
#include "node/engine/holdings/objects/guest_objects.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define TURN_WORK 2048 /* the most objects and attributes that one step of updating a MISP catalogue examines */
/* one step of updating a MISP catalogue loads no further event once this many attribute rows are in memory */
#define TURN_ROWS       200000
#define TURN_TOMBSTONES 4096
#define HOLDERS_MAX     1024 /* with so many objects of one value, all attributes are checked again */
#define AHEAD_S         1    /* most seconds by which a timestamp in the MISP feed may be ahead of the clock */
/* if the feed's timestamps are more seconds than this ahead of the clock, the clock was set back, and waiting for it is useless */
#define CLOCK_BACK_S 10
#define WORK_MS      60000 /* interval at which the background job updates the MISP catalogues */
/* the background job does not update a MISP catalogue that no reader has asked for in this time */
#define WORK_IDLE_S (2 * DAY_SECONDS)

#define UNTIMED_S (1ull << 40) /* as compared_s: no object has depended on the time in a way that due_s does not cover */

struct turn {
    struct comparing comparing;
    /* cursors of the objects whose attributes in the MISP catalogue may be out of date, and have to be checked again */
    uint64_t *touched;
    size_t touched_count, touched_room;
    bool touched_all;
    uint64_t addressed; /* what addressed_take has taken */
    bool informed;      /* the object at hand lies before `informed.end` of the catalogue */
};

static uint64_t now_s(const struct engine *engine) { return engine_wall_ms(engine) / 1000; }

static bool turn_over(const struct turn *turn) {
    const struct misp_catalogue *catalogue = turn->comparing.catalogue;
    return turn->comparing.work >= TURN_WORK || catalogue->rows_open >= TURN_ROWS || catalogue->err != OK;
}

static void turn_fail(struct turn *turn, enum err err) {
    if (turn->comparing.catalogue->err == OK) turn->comparing.catalogue->err = err;
}

static void cursor_compare(struct turn *turn, uint64_t cursor) {
    if (offer_load(turn->comparing.offer, cursor))
        compare_object(&turn->comparing);
    else
        turn->comparing.work++;
}

/* --- rows that have to be compared again --- */

static void touch(struct turn *turn, uint64_t cursor) {
    if (turn->informed && cursor > turn->comparing.catalogue->informed.after) return;
    uint64_t *grown = array_room(turn->touched, turn->touched_count, &turn->touched_room, sizeof *grown);
    if (!grown) {
        turn_fail(turn, ERR_MEMORY);
        return;
    }
    turn->touched = grown;
    turn->touched[turn->touched_count++] = cursor;
}

static void event_touch(struct misp_catalogue *catalogue, struct misp_head *event, uint64_t from, uint64_t to) {
    if (event->touched_from == 0 || from < event->touched_from) event->touched_from = from;
    if (to > event->touched_to) event->touched_to = to;
    catalogue->calm_until_s = 0;
    catalogue_event_changed(catalogue, event);
}

static int cursor_order(const void *one, const void *other) {
    const uint64_t *a = one, *b = other;
    return *a < *b ? -1 : *a > *b;
}

/* Returns how many cursors in the sorted array turn->touched are lower than `cursor`. */
static size_t touched_below(const struct turn *turn, uint64_t cursor) {
    return BISECT(i, 0, turn->touched_count, turn->touched[i] < cursor);
}

/* For each stored object that may have changed (turn->touched), notes its cursor in every MISP event that may contain the object.
   These notes of what must be checked again are then saved together with the position that the MISP catalogue has reached. */
static void touched_note(struct turn *turn) {
    struct misp_catalogue *catalogue = turn->comparing.catalogue;
    if (turn->touched_count > 1) qsort(turn->touched, turn->touched_count, sizeof *turn->touched, cursor_order);
    for (size_t i = 0; (turn->touched_count > 0 || turn->touched_all) && i < catalogue->count; i++) {
        struct misp_head *event = catalogue->heads[i];
        /* if the MISP event's attributes have changed, the recorded range of its objects' store positions is out of date until the
           event is saved, so assume that any object may belong to the event */
        const bool unknown = event->rows_changed;
        const size_t from = unknown ? 0 : touched_below(turn, event->cursor_low);
        const size_t end = unknown ? turn->touched_count : touched_below(turn, event->cursor_high + 1);
        if (turn->touched_all)
            event_touch(catalogue, event, 1, UINT64_MAX);
        else if (from < end)
            event_touch(catalogue, event, turn->touched[from], turn->touched[end - 1]);
    }
    turn->touched_count = 0;
    turn->touched_all = false;
}

static void event_compare(struct turn *turn, struct misp_head *event) {
    if (event->due_s != 0 && event->due_s <= now_s(turn->comparing.engine)) {
        event_touch(turn->comparing.catalogue, event, 1, UINT64_MAX);
        event->due_s = 0;
    }
    struct misp_rows *rows = catalogue_rows(turn->comparing.engine, turn->comparing.catalogue, event);
    uint64_t compared = 0;
    if (!rows) return;
    for (size_t i = 0; i < rows->count && turn->comparing.catalogue->err == OK; i++) {
        if (!rows->list[i].stale) continue;
        if (rows->list[i].cursor != compared) {
            if (turn->comparing.work >= TURN_WORK) return;
            compared = rows->list[i].cursor;
            cursor_compare(turn, compared);
        }
        if (rows->list[i].stale) compare_delete(&turn->comparing, event, &rows->list[i]);
    }
}

static void events_compare(struct turn *turn) {
    struct misp_catalogue *catalogue = turn->comparing.catalogue;
    const uint64_t now = now_s(turn->comparing.engine);
    uint64_t calm_until_s = UINT64_MAX;
    size_t i = 0;
    if (now < catalogue->calm_until_s) return;
    for (; i < catalogue->count && !turn_over(turn); i++) {
        const uint64_t due_s = catalogue_event_due_s(catalogue->heads[i]);
        if (due_s <= now) event_compare(turn, catalogue->heads[i]);
        if (due_s > now) calm_until_s = MIN(calm_until_s, due_s);
    }
    /* Saving an event that was compared or changed lowers it again. */
    if (i == catalogue->count) catalogue->calm_until_s = calm_until_s;
}

/* --- objects --- */

/* Touches the objects with this id that stand before the cursor `before`. */
static void id_touch(struct turn *turn, struct bytes id, uint64_t before) {
    struct found found = {0};
    turn_fail(turn, found_add(&found, turn->comparing.engine, found_id(id)));
    for (size_t i = 0; i < found.count && found.cursors[i] < before; i++) touch(turn, found.cursors[i]);
    found_free(&found);
}

static void member_touch(void *context, struct bytes id, enum reference_kind kind) {
    struct turn *turn = context;
    if (kind == REFERENCE_PROPERTY) id_touch(turn, id, UINT64_MAX);
    turn->comparing.work++;
}

/* Marks the earlier objects that share a value with this one for another check: if the policy requires several sources, this report
   may change their verdict to "block". */
static void reports_touch(struct turn *turn, const struct object_view *object) {
    uint64_t cursors[HOLDERS_MAX];
    for (size_t i = 0; i < object->item.observable_count && !turn->touched_all; i++) {
        const size_t count = store_find_value(turn->comparing.engine->store, object->item.observables[i], cursors, HOLDERS_MAX);
        turn->touched_all = count == HOLDERS_MAX;
        for (size_t k = 0; k < count && cursors[k] < object->cursor; k++) touch(turn, cursors[k]);
    }
}

/* Marks for another check the stored objects whose MISP attributes may change because the object in offer->object has become the
   current version. */
static void others_touch(struct turn *turn) {
    struct engine *engine = turn->comparing.engine;
    const struct object_view *object = &turn->comparing.offer->object.view;
    char file[MISP_ID_BYTES];
    if (!versions_single(engine, &object->item)) id_touch(turn, object->item.id, object->cursor);
    /* An attachment that has come before its attribute was offered as a file of its own. */
    if (misp_archive_file(file, &object->item)) id_touch(turn, bytes_of_text(file), object->cursor);
    if (quarantine_min_sources(engine) > 1 && claim_possible(&object->item)) reports_touch(turn, object);
    if (bytes_equal_text(object->item.type, "report") && references_each(object->item.text, member_touch, turn) == ERR_MEMORY)
        turn_fail(turn, ERR_MEMORY);
}

static uint64_t pages_skip(void *context, uint64_t cursor) {
    const struct comparing *comparing = context;
    return guest_skip(comparing->engine, catalogue_guest(comparing->catalogue), cursor);
}

/* Updates the catalogue (the record of the events and attributes in the MISP feed) from the stored objects after the cursor `*at`,
   up to `end`, and advances `*at`. `arrived`: these objects are new, so they may also change the attributes of earlier objects. */
static void objects_compare(struct turn *turn, uint64_t *at, uint64_t end, bool arrived) {
    struct engine *engine = turn->comparing.engine;
    const struct misp_catalogue *catalogue = turn->comparing.catalogue;
    struct offer *offer = turn->comparing.offer;
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .after = *at, .before = end + 1, .items_max = TURN_WORK};
    if (catalogue_guest(catalogue)) {
        walk.skip = pages_skip;
        walk.context = &turn->comparing;
    }
    offer->reader.in_order = true;
    while (!turn_over(turn) && offer_next(offer, &walk)) {
        turn->comparing.work++;
        turn->informed = at == &catalogue->state.cursor && offer->object.view.cursor < catalogue->informed.end;
        const bool touches = arrived && !(turn->informed && catalogue->informed.after == 0);
        if (touches && !sight_superseded(&offer->sight, &offer->object.view)) others_touch(turn);
        turn->informed = false;
        compare_object(&turn->comparing);
        *at = walk.after;
    }
    offer->reader.in_order = false;
    turn_fail(turn, walk_end(&walk));
    *at = walk.done && end > *at ? end : walk.after;
}

/* --- withdrawals --- */

static bool tombstone_take(void *context, const struct tombstone_row *row) {
    struct turn *turn = context;
    struct engine *engine = turn->comparing.engine;
    struct misp_catalogue *catalogue = turn->comparing.catalogue;
    /* For a guest, a version may count that is not the current one. */
    struct walk walk = {
        .engine = engine, .depth = catalogue_guest(catalogue) ? WALK_OBJECTS : WALK_CURRENT, .before = catalogue->state.cursor + 1};
    if (turn->touched_count >= TURN_TOMBSTONES || turn_over(turn)) return false;
    touch(turn, row->cursor);
    /* When a version is withdrawn, an earlier version of the object may become the current one again. */
    walk_find(&walk, found_id(bytes_of_text(row->id)));
    while (offer_next(turn->comparing.offer, &walk)) {
        others_touch(turn);
        compare_object(&turn->comparing);
    }
    turn_fail(turn, walk_end(&walk));
    catalogue->state.tombstone = row->number;
    return true;
}

static void tombstones_take(struct turn *turn) {
    struct engine *engine = turn->comparing.engine;
    struct misp_catalogue *catalogue = turn->comparing.catalogue;
    turn_fail(turn, tombstones_each(engine, catalogue->state.tombstone, tombstone_take, turn));
    if (turn->touched_count < TURN_TOMBSTONES && !turn_over(turn)) catalogue->state.tombstone = tombstones_of(engine)->last;
}

/* --- a turn --- */

static uint64_t terms_of(struct engine *engine, const struct misp_view *view) {
    const struct tombstones *gone = tombstones_of(engine);
    uint8_t hash[HASH_BYTES], numbers[4 * 8];
    put_be64(numbers, gone->fences[POLICY_LIST]);
    put_be64(numbers + 8, gone->fences[POLICY_BLOCKING]);
    /* No fence tells of a change in what a guest may have, and the policy file may have changed while the node was stopped. */
    put_be64(numbers + 16,
             view->filters + (scope_guest(&view->scope) ? misp_catalogues_of(engine)->life + engine->facts_changes : 0));
    put_be64(numbers + 24, view->scope.withheld);
    /* The name's number rises when a release offers attributes differently, so that stored catalogues are compared again. */
    hash_of(hash, "comity-misp-terms-4", bytes_of(numbers, sizeof numbers),
            bytes_of(view->scope.groups, view->scope.count * HASH_BYTES));
    return get_be64(hash);
}

static bool tombstones_missed(const struct engine *engine, const struct misp_catalogue_state *state) {
    const struct tombstones *gone = tombstones_of(engine);
    return !tombstones_same_life(gone, state->tombstone) || state->tombstone + 1 < gone->first || state->tombstone > gone->last;
}

static bool all_due(struct engine *engine, const struct misp_catalogue *catalogue) {
    const struct misp_catalogue_state *state = &catalogue->state;
    return state->terms != terms_of(engine, &catalogue->view) || tombstones_missed(engine, state) ||
           state->compared_s + DAY_SECONDS <= now_s(engine);
}

static void all_begin(struct turn *turn) {
    struct engine *engine = turn->comparing.engine;
    struct misp_catalogue_state *state = &turn->comparing.catalogue->state;
    state->terms = terms_of(engine, &turn->comparing.catalogue->view);
    state->compared_s = UNTIMED_S;
    state->again = 0;
    state->again_end = state->cursor;
    turn->touched_all = true;
}

static uint64_t cursor_last(const struct engine *engine, uint64_t until) {
    const uint64_t end = store_cursor_end(engine->store) < until ? store_cursor_end(engine->store) : until;
    return end > 0 ? end - 1 : 0;
}

/* The lowest cursor of the objects that were addressed to the catalogue's guest after it had passed them. Null: it has no guest. */
static uint64_t *addressed_since(struct engine *engine, const struct misp_catalogue *catalogue) {
    struct guest_note *note = catalogue_guest(catalogue) ? guest_note_of(engine, catalogue_guest(catalogue)) : nullptr;
    return note ? &note->touched : nullptr;
}

/* Such objects get no new cursors, so a pass goes over them. Returns where it begins; 0: there are none. */
static uint64_t addressed_take(struct engine *engine, struct misp_catalogue *catalogue) {
    struct misp_catalogue_state *state = &catalogue->state;
    uint64_t *since = addressed_since(engine, catalogue);
    const uint64_t from = since ? *since : 0;
    if (since) *since = 0;
    if (from == 0 || from > state->cursor) return 0;
    state->again = state->again < state->again_end ? MIN(state->again, from - 1) : from - 1;
    state->again_end = state->cursor;
    return from;
}

static bool is_current(struct engine *engine, struct misp_catalogue *catalogue, uint64_t until) {
    const struct misp_catalogue_state *state = &catalogue->state;
    const uint64_t now = now_s(engine);
    if (state->cursor < cursor_last(engine, until) || state->again < state->again_end) return false;
    const uint64_t *since = addressed_since(engine, catalogue);
    if (since && *since != 0) return false;
    if (state->tombstone != tombstones_of(engine)->last || all_due(engine, catalogue)) return false;
    const struct misp_overview *overview = catalogue_overview(catalogue);
    return overview->due_s > now;
}

bool catch_up_complete(const struct engine *engine, struct misp_catalogue *catalogue) {
    if (catalogue->state.cursor < cursor_last(engine, UINT64_MAX)) return false;
    if (catalogue->state.tombstone != tombstones_of(engine)->last) return false;
    return catalogue_overview(catalogue)->due_s != 0;
}

/* Renews `informed` once the catalogue has passed its end. Objects that look-ups have entered ahead of their turn were compared
   with less, so they are compared again now. */
static void informed_renew(struct engine *engine, struct misp_catalogue *catalogue) {
    const uint64_t cursor = catalogue->state.cursor;
    if (cursor + 1 < catalogue->informed.end) return;
    catalogue->informed.after = cursor;
    catalogue->informed.end = store_cursor_end(engine->store);
    for (size_t i = 0; catalogue->cursor_top > cursor && i < catalogue->count; i++)
        if (catalogue->heads[i]->cursor_high > cursor) event_touch(catalogue, catalogue->heads[i], cursor + 1, UINT64_MAX);
}

/* Does one bounded step of updating the MISP catalogue. Withdrawals come first, but new objects get a part of every step. */
static void turn_take(struct turn *turn) {
    struct engine *engine = turn->comparing.engine;
    struct misp_catalogue *catalogue = turn->comparing.catalogue;
    offer_begin(turn->comparing.offer, engine, &catalogue->view);
    informed_renew(engine, catalogue);
    if (tombstones_missed(engine, &catalogue->state)) {
        catalogue->state.terms = 0;
        catalogue->state.tombstone = tombstones_of(engine)->last;
    }
    /* Start a new pass that compares all stored objects with the MISP feed's catalogue only after the previous pass has ended: a
       pass that restarted at every change might never reach the last events. */
    if (catalogue->state.again >= catalogue->state.again_end && all_due(engine, catalogue)) all_begin(turn);
    turn->addressed = addressed_take(engine, catalogue);
    tombstones_take(turn);
    turn->comparing.work /= 2;
    objects_compare(turn, &catalogue->state.cursor, cursor_last(engine, UINT64_MAX), true);
    touched_note(turn);
    turn->comparing.work /= 2;
    events_compare(turn);
    objects_compare(turn, &catalogue->state.again, catalogue->state.again_end, catalogue_guest(catalogue) != nullptr);
    touched_note(turn);
    if (offer_timed(turn->comparing.offer)) catalogue->state.compared_s = MIN(catalogue->state.compared_s, now_s(engine));
}

enum err catch_up(struct engine *engine, struct misp_catalogue *catalogue, uint64_t until, enum catch_up *state) {
    struct turn turn = {.comparing = {.engine = engine, .catalogue = catalogue, .stamp = catalogue_stamp(engine, catalogue)}};
    const uint64_t ahead_s = turn.comparing.stamp - now_s(engine);
    *state = CATCH_UP_MORE;
    if (!overrules_reach(engine, cursor_last(engine, until))) return overrules_stalled(engine);
    *state = CATCH_UP_WAIT;
    /* wait: the never-block lists or verdicts have changed, and the fence (the record that announces this to consumers) is not
       written yet */
    if (neverblock_of(engine)->anew || overrules_of(engine)->fence) return OK;
    *state = CATCH_UP_CURRENT;
    if (is_current(engine, catalogue, until))
        return catalogue->state.used_s + DAY_SECONDS < catalogue->used_s ? catalogue_save(engine, catalogue) : OK;
    *state = CATCH_UP_WAIT;
    if (ahead_s > AHEAD_S && ahead_s <= CLOCK_BACK_S) return OK;
    *state = CATCH_UP_MORE;
    versions_begin(engine);
    const struct read_mark mark = store_read_mark(engine->store);
    turn.comparing.offer = offer_new();
    if (turn.comparing.offer)
        turn_take(&turn);
    else
        turn_fail(&turn, ERR_MEMORY);
    /* A catalogue that took "unreadable" for "gone" would tell its readers to delete attributes. */
    turn_fail(&turn, store_read_since(engine->store, mark));
    offer_free(turn.comparing.offer);
    buf_free(&turn.comparing.text);
    free(turn.touched);
    catalogue->overview.known = false;
    uint8_t guest[GUEST_MARK_BYTES];
    memcpy(guest, catalogue->view.scope.guest, sizeof guest);
    const enum err err = catalogue_save(engine, catalogue);
    if (err != OK && turn.addressed != 0) guest_touch(engine, guest, turn.addressed);
    if (err == OK && is_current(engine, catalogue, until)) *state = CATCH_UP_CURRENT;
    return err;
}

bool catch_up_far(const struct engine *engine, const struct misp_catalogue *catalogue) {
    return catalogue->state.cursor + TURN_WORK < cursor_last(engine, UINT64_MAX);
}

bool catch_up_first(const struct misp_catalogue *catalogue) {
    return catalogue->informed.after < catalogue->informed.end / 2 && catalogue->state.cursor + 1 < catalogue->informed.end;
}

enum err catch_up_objects(struct engine *engine, struct misp_catalogue *catalogue, const uint64_t *cursors, size_t count) {
    /* Look-ups come faster than seconds, so their timestamps must not run ahead. */
    const uint64_t stamp = MAX(now_s(engine), catalogue->state.changed_s);
    struct turn turn = {.comparing = {.engine = engine, .catalogue = catalogue, .stamp = stamp, .offer = offer_new()}};
    if (!turn.comparing.offer) return ERR_MEMORY;
    const struct read_mark mark = store_read_mark(engine->store);
    offer_begin(turn.comparing.offer, engine, &catalogue->view);
    for (size_t i = 0; i < count; i++) cursor_compare(&turn, cursors[i]);
    turn_fail(&turn, store_read_since(engine->store, mark));
    offer_free(turn.comparing.offer);
    buf_free(&turn.comparing.text);
    catalogue->overview.known = false;
    return catalogue->listed_count > 0 || catalogue->err != OK ? catalogue_save(engine, catalogue) : OK;
}

void catch_up_work(struct engine *engine) {
    struct misp_catalogues *all = misp_catalogues_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    search_terms_sweep(engine, false);
    if (engine->replaying || engine->room.full) return;
    catalogues_sweep(engine);
    if (!all->first || now_ms < all->work_due_ms) return;
    for (struct misp_catalogue *catalogue = all->first; catalogue; catalogue = catalogue->next) {
        enum catch_up state;
        if (catalogue->state.cursor == 0) continue; /* it has only served look-ups */
        if (catalogue->view.of_export || catalogue->used_s + WORK_IDLE_S < now_s(engine)) continue;
        const enum err err = catch_up(engine, catalogue, UINT64_MAX, &state);
        if (err != OK) engine_notice(engine, "the MISP feed cannot be brought up to date: %s", err_text(err));
        if (err != OK) break;
        if (state != CATCH_UP_MORE) continue;
        engine_wake_at(engine, now_ms);
        return;
    }
    all->work_due_ms = now_ms + WORK_MS;
}
