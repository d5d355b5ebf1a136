#include "node/engine/holdings/blocking/blocklists.h"

#include "crypto/units.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/overrules.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/observable.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/store/handover.h"
#include "node/store/read_failures.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define STEP_SPANS  4
#define STEP_VALUES 64
#define STEP_WORK   (128 * 1024) /* see verdict_witness */
#define CLAIM_WORK  16           /* the cost of one claim in a pass, in the same unit */
/* a blocklist that is more than this many items behind waits for the background scan of object ids (versions.h), which saves an
   index look-up for most indicators */
#define LONG_CURSORS     20000
#define DOUBTS_BYTES_MIN (64 * 1024)
#define UNUSED_MS        (48 * HOUR_MS) /* a blocklist that nobody has requested for this long is freed */
#define TURNS_MAX        5
#define FACTS_SHIFT      16
#define STALLED_MS       2000 /* a list stays frozen for a client that reads nothing for no longer than this */
#define HAND_OVER_MS     1500 /* then no further list is begun: a stopping engine has PROC_STOP_MS */

/* --- values to decide again --- */

/* Empties the queue of values whose verdicts must be decided again. Wipes its memory, because it may hold values that were erased
   from the store. */
static void doubts_clear(struct doubts *doubts) {
    if (doubts->values.size > 0) sodium_memzero(doubts->values.data, doubts->values.size);
    buf_free(&doubts->values);
    *doubts = (struct doubts){0};
}

/* If too many values are queued for a new verdict, drops the queue and marks the whole blocklist for rebuilding. That is cheaper,
   because deciding one value costs as much as checking some dozen indicators in a rebuild. */
static void doubts_bound(const struct engine *engine, struct doubts *doubts) {
    if (!doubts->all && !doubts->values.failed && doubts->values.size <= DOUBTS_BYTES_MIN + claims_end(engine) / 2) return;
    doubts_clear(doubts);
    doubts->all = true;
}

static void doubt(const struct engine *engine, struct doubts *doubts, struct observable value, bool overrules) {
    const bool address = value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6;
    /* If a whole network is called benign or revoked, rebuild the whole blocklist: the index cannot list the stored addresses
       inside a network. */
    doubts->all |= overrules && address && value.value.data[value.value.size - 1] < 8 * (value.value.size - 1);
    if (!doubts->all) {
        buf_put_u8(&doubts->values, (uint8_t)value.kind);
        buf_put_u16(&doubts->values, (uint16_t)value.value.size);
        buf_put(&doubts->values, value.value);
    }
    doubts_bound(engine, doubts);
}

static void on_touched(struct engine *engine, struct observable value, bool overrules) {
    doubt(engine, &blocklists_of(engine)->coming, value, overrules);
}

static void doubts_hand_out(struct engine *engine) {
    struct blocklists *all = blocklists_of(engine);
    if (recalls_of(engine)->writing || (all->coming.values.size == 0 && !all->coming.all)) return;
    for (size_t i = 0; i < BLOCKLISTS_MAX; i++) {
        struct doubts *doubts = all->lists[i] ? &all->lists[i]->doubts : NULL;
        if (!doubts) continue;
        doubts->all |= all->coming.all;
        buf_put(&doubts->values, bytes_of_buf(&all->coming.values));
        doubts_bound(engine, doubts);
    }
    doubts_clear(&all->coming);
}

static void change_note(const struct engine *engine, struct blocklist *list, enum observable_kind kind) {
    list->changed[kind] = ++blocklists_of(engine)->changes;
}

static enum err doubts_decide(struct verdict_reader *reader, struct blocklist *list) {
    struct doubts *doubts = &list->doubts;
    struct cursor in = cursor_of(bytes_of_buf(&doubts->values));
    size_t work = STEP_WORK;
    cursor_take(&in, doubts->done);
    for (int i = 0; i < STEP_VALUES && in.left > 0 && work > STEP_WORK / 2; i++) {
        struct observable value = {.kind = (enum observable_kind)cursor_u8(&in)};
        value.value = cursor_take(&in, cursor_u16(&in));
        const uint64_t key = claim_key(reader->engine, value);
        uint64_t witness;
        change_note(reader->engine, list, value.kind);
        const struct read_mark mark = store_read_mark(reader->engine->store);
        doubts->work += work;
        const bool known = verdict_witness(reader, value, &work, &witness);
        doubts->work -= work;
        const enum err err = store_read_since(reader->engine->store, mark);
        if (err != OK) return err;
        /* Values that many objects have cost less in a pass, which reads each object once. */
        if (!known || doubts->work > STEP_WORK + CLAIM_WORK * claims_end(reader->engine)) {
            doubts_clear(doubts);
            doubts->all = true;
            return OK;
        }
        if (witness == 0) blockset_remove(&list->set, key);
        if (witness != 0 && !blockset_put(&list->set, key, value.kind, witness)) return ERR_MEMORY;
        doubts->done = doubts->values.size - in.left;
    }
    if (in.left > 0) return ERR_BUSY;
    if (!doubts->all) doubts_clear(doubts);
    return OK;
}

/* --- the clock --- */

static void earlier(uint64_t *so_far_ms, uint64_t time_ms) {
    if (time_ms != 0 && (*so_far_ms == 0 || time_ms < *so_far_ms)) *so_far_ms = time_ms;
}

/* Writes the times at which the verdict on the indicator in `claims` can change through the clock alone: the start and end of its
   validity, its expiry here, and the start and end of its IEP marking. 0 stands for no such time. */
static void turns_of_claim(const struct engine *engine, const struct claims *claims, uint64_t out[static TURNS_MAX]) {
    struct marks marks;
    const struct item *item = &claims->view.item;
    const bool marked = item->marks.size > 0 && marks_decode(&marks, item->marks) == OK;
    out[0] = claims->claim.from_ms;
    out[1] = claims->claim.until_ms;
    out[2] = lifetime_end_here_ms(engine, &claims->view.head, item);
    out[3] = marked ? marks.iep.start_ms : 0;
    out[4] = marked ? marks.iep.end_ms : 0;
}

static bool turns_note(const struct engine *engine, struct blocklist *list, const struct claims *claims, uint64_t now_ms) {
    uint64_t turns_ms[TURNS_MAX], next_ms = 0;
    const size_t span = claims->view.cursor / STORE_SPAN_CURSORS;
    turns_of_claim(engine, claims, turns_ms);
    for (size_t i = 0; i < TURNS_MAX; i++) earlier(&next_ms, turns_ms[i] > now_ms ? turns_ms[i] : 0);
    if (next_ms == 0) return true;
    if (span >= list->span_count) {
        const size_t count = 2 * span + 1;
        uint64_t *grown = reallocarray(list->turns_ms, count, sizeof *grown);
        if (!grown) return false;
        memset(grown + list->span_count, 0, (count - list->span_count) * sizeof *grown);
        list->turns_ms = grown;
        list->span_count = count;
    }
    earlier(&list->turns_ms[span], next_ms);
    earlier(&list->turn_ms, next_ms);
    return true;
}

static void claim_doubt(const struct engine *engine, struct blocklist *list, const struct claims *claims) {
    for (size_t i = 0; i < claims->view.item.observable_count; i++)
        doubt(engine, &list->doubts, claims->view.item.observables[i], claims->claim.says[i] & CLAIM_OVERRULES);
}

/* Finds the indicators in one span (a fixed range of store positions) that have come into force or ended by `now_ms`, and queues
   their values for a new verdict. */
static enum err span_turn(struct engine *engine, struct blocklist *list, size_t span, uint64_t now_ms) {
    struct claims *claims = &blocklists_of(engine)->claims;
    const uint64_t since_ms = list->turns_ms[span], end = (span + 1) * STORE_SPAN_CURSORS - 1;
    list->turns_ms[span] = 0;
    for (uint64_t at = span > 0 ? span * STORE_SPAN_CURSORS - 1 : 0; at < end && at < list->at; at = claims->last) {
        const enum err err = claims_after(claims, engine, at);
        if (err != OK) return err;
        while (claims_next(claims) && claims->view.cursor <= end) {
            uint64_t turns_ms[TURNS_MAX];
            bool turned = false;
            turns_of_claim(engine, claims, turns_ms);
            for (size_t i = 0; i < TURNS_MAX; i++) turned |= turns_ms[i] >= since_ms && turns_ms[i] <= now_ms;
            if (turned) claim_doubt(engine, list, claims);
            if (!turns_note(engine, list, claims, now_ms)) return ERR_MEMORY;
        }
    }
    return OK;
}

static enum err turns_take(struct engine *engine, struct blocklist *list, uint64_t now_ms) {
    uint64_t next_ms = 0;
    int left = STEP_SPANS;
    if (list->turn_ms == 0 || list->turn_ms > now_ms) return OK;
    for (size_t span = 0; span < list->span_count; span++) {
        const bool due = list->turns_ms[span] != 0 && list->turns_ms[span] <= now_ms;
        if (due && left-- == 0) return ERR_BUSY;
        const enum err err = due ? span_turn(engine, list, span, now_ms) : OK;
        if (err != OK) return err;
        earlier(&next_ms, list->turns_ms[span]);
    }
    list->turn_ms = next_ms;
    return OK;
}

/* --- weighing claims --- */

static bool claim_weigh(struct verdict_reader *reader, struct blocklist *list, struct claims *claims) {
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    struct engine *engine = reader->engine;
    const struct item *item = &claims->view.item;
    if (!turns_note(engine, list, claims, reader->sight.facts.context.now_ms)) return false;
    /* If the policy blocks only values that several agencies report (min_sources), queue this indicator's values for a new verdict:
       even if the indicator does not block by itself, it may be the second source that a quarantined report waits for. */
    if (!list->passing && quarantine_min_sources(engine) > 1) claim_doubt(engine, list, claims);
    if (!(reader->sight.labels >> item->tlp & 1)) return true;
    for (size_t i = 0; i < item->observable_count; i++) change_note(engine, list, item->observables[i].kind);
    if (!claims_stands(claims, engine)) return true;
    if (!verdict_weigh(reader, &claims->view, &claims->claim, reasons)) return true;
    for (size_t i = 0; i < item->observable_count; i++) {
        const struct observable value = item->observables[i];
        if (reasons[i] != VERDICT_REPORTED || observable_doubles(item, i)) continue;
        if (!blockset_put(&list->set, claim_key(engine, value), value.kind, claims->view.cursor)) return false;
    }
    return true;
}

static enum err claims_weigh(struct verdict_reader *reader, struct blocklist *list, uint64_t goal) {
    struct claims *claims = &blocklists_of(reader->engine)->claims;
    const uint64_t followed = overrules_of(reader->engine)->at;
    for (int i = 0; i < STEP_SPANS && list->at < followed; i++) {
        const enum err err = claims_after(claims, reader->engine, list->at);
        if (err != OK) return err;
        while (claims_next(claims) && claims->view.cursor <= followed)
            if (!claim_weigh(reader, list, claims)) return ERR_MEMORY;
        list->at = claims->last < followed ? claims->last : followed;
    }
    if (list->at < goal && list->at < claims_end(reader->engine)) return ERR_BUSY;
    if (list->passing) blockset_sweep(&list->set);
    list->passing = false;
    list->set.recording = true;
    return OK;
}

/* --- keeping a list current --- */

static uint64_t terms_now(const struct engine *engine) {
    /* A change of the never-block lists or the quarantine takes effect at once, even before the fence (the record that announces it
       to consumers) is written. */
    const unsigned pending = (neverblock_of(engine)->anew ? 2u : 0u) | (quarantine_of(engine)->fence ? 1u : 0u);
    /* After a failed read it is not known which values a change or an end concerns. */
    const uint64_t lapses = overrules_of(engine)->lapses + ending_of(engine)->untold;
    return ((overrules_other_fence(engine) + lapses) << 2 | pending) ^ get_be64(ledger_of(engine)->policy_hash);
}

static uint64_t conditions_now(struct engine *engine) {
    struct policy_facts facts;
    uint64_t passed = 0; /* changes whenever a group or an agreement starts or ends */
    policy_context_fill(&facts, engine, POLICY_BLOCKING, NULL);
    for (size_t i = 0; i < facts.reader.group_count; i++) {
        passed += facts.reader.groups[i].starts_ms <= facts.context.now_ms;
        passed += facts.reader.groups[i].ends_ms <= facts.context.now_ms;
    }
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        passed += agreement_phase(&known->state, &known->agreement, facts.context.now_ms);
    }
    return engine->facts_changes << FACTS_SHIFT ^ passed;
}

static bool needs_pass(struct engine *engine, const struct blocklist *list) {
    const bool clock_set_back = engine_wall_ms(engine) + 1000 < list->looked_ms;
    return list->flawed || list->doubts.all || clock_set_back || list->terms != terms_now(engine) ||
           (list->conditional && list->conditions != conditions_now(engine));
}

static void pass_begin(struct engine *engine, struct blocklist *list) {
    doubts_clear(&list->doubts);
    blockset_doubt(&list->set);
    if (list->span_count > 0) memset(list->turns_ms, 0, list->span_count * sizeof *list->turns_ms);
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++) change_note(engine, list, (enum observable_kind)kind);
    list->turn_ms = 0;
    list->at = 0;
    list->passing = true;
    list->flawed = false;
    list->passes++;
    list->terms = terms_now(engine);
    list->conditions = conditions_now(engine);
    list->conditional = false;
    list->looked_ms = 0;
}

struct blocklist_goal blocklist_goal(const struct engine *engine, const struct blocklist *list) {
    return (struct blocklist_goal){claims_end(engine), list->passes};
}

uint64_t blocklist_stamp(const struct blocklist *list, unsigned kinds) {
    uint64_t stamp = 0;
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++)
        if ((kinds >> kind & 1) && list->changed[kind] > stamp) stamp = list->changed[kind];
    return stamp;
}

uint64_t blocklist_frozen_ms(const struct blocklist *list) { return list->senders > 0 ? list->sent_ms + STALLED_MS : 0; }

bool blocklist_current(struct engine *engine, struct blocklist *list) {
    doubts_hand_out(engine);
    return !list->passing && list->at >= claims_end(engine) && list->doubts.values.size == 0 && !needs_pass(engine, list) &&
           (list->turn_ms == 0 || list->turn_ms > engine_wall_ms(engine));
}

enum err blocklist_refresh(struct engine *engine, struct blocklist *list, struct blocklist_goal goal) {
    struct verdict_reader reader;
    if (blocklist_current(engine, list)) return OK;
    if (engine_monotonic_ms(engine) < blocklist_frozen_ms(list)) return ERR_BUSY;
    if (!overrules_reach(engine, goal.cursor)) return overrules_of(engine)->stalled == OK ? ERR_BUSY : overrules_stalled(engine);
    doubts_hand_out(engine);
    /* a request starts at most one rebuild of the blocklist: any rebuild that began after the request arrived is recent enough */
    const bool may_pass = list->passes == goal.passes;
    if (list->flawed || (!list->passing && may_pass && needs_pass(engine, list))) pass_begin(engine, list);
    if (list->at + LONG_CURSORS < goal.cursor) versions_begin(engine);
    if (list->at + LONG_CURSORS < goal.cursor && versions_busy(engine)) return ERR_BUSY;
    verdict_reader_of(&reader, engine, &list->rights);
    reader.followed = true;
    const uint64_t now_ms = reader.sight.facts.context.now_ms;
    if (now_ms > list->looked_ms) list->looked_ms = now_ms;
    const struct read_mark mark = store_read_mark(engine->store);
    enum err err = claims_weigh(&reader, list, goal.cursor);
    if (err == OK) err = turns_take(engine, list, now_ms);
    if (err == OK) err = doubts_decide(&reader, list);
    list->conditional |= reader.conditional;
    if (store_read_since(engine->store, mark) != OK) err = store_read_since(engine->store, mark);
    list->flawed = err != OK && err != ERR_BUSY;
    return err == OK && list->passes == goal.passes && needs_pass(engine, list) ? ERR_BUSY : err;
}

/* --- the lists --- */

static bool same_rights(const struct principal *a, const struct principal *b) {
    return a->labels == b->labels && a->group_labels == b->group_labels && a->exits == b->exits && a->scope.any == b->scope.any &&
           a->scope.only == b->scope.only && a->scope.withheld == b->scope.withheld && a->scope.earlier == b->scope.earlier &&
           a->scope.count == b->scope.count &&
           memcmp(a->scope.groups, b->scope.groups, a->scope.count * sizeof *a->scope.groups) == 0;
}

static void list_drop(struct blocklist **place) {
    if (!*place) return;
    blockset_free(&(*place)->set);
    doubts_clear(&(*place)->doubts);
    free((*place)->turns_ms);
    free(*place);
    *place = NULL;
}

enum err blocklist_enter(struct engine *engine, const struct principal *principal, struct blocklist **out) {
    struct blocklist **lists = blocklists_of(engine)->lists, **spare = NULL;
    *out = NULL;
    for (size_t i = 0; i < BLOCKLISTS_MAX && !*out; i++) {
        if (lists[i] && same_rights(&lists[i]->rights, principal)) *out = lists[i];
        if (lists[i] && lists[i]->users > 0) continue;
        if (!spare || (*spare && (!lists[i] || lists[i]->used_ms < (*spare)->used_ms))) spare = &lists[i];
    }
    if (!*out) {
        if (!spare) return ERR_BUSY;
        list_drop(spare);
        *out = *spare = calloc(1, sizeof **out);
        if (!*out) return ERR_MEMORY;
        (*out)->rights = *principal;
        (*out)->doubts.all = true;
    }
    overrules_of(engine)->touched = on_touched;
    (*out)->users++;
    return OK;
}

void blocklist_leave(struct engine *engine, struct blocklist *list) {
    list->users--;
    list->used_ms = engine_monotonic_ms(engine);
}

const struct blocklist *blocklist_find(const struct engine *engine, const struct principal *principal) {
    for (size_t i = 0; i < BLOCKLISTS_MAX; i++) {
        const struct blocklist *list = blocklists_of(engine)->lists[i];
        if (list && same_rights(&list->rights, principal)) return list;
    }
    return NULL;
}

/* --- from one run to the next --- */

/* Is a change of verdicts known that no fence has announced yet? The next run would not know of it. */
static bool fence_pending(const struct engine *engine) {
    const struct quarantine *quarantine = quarantine_of(engine);
    return neverblock_of(engine)->anew || quarantine->fence || quarantine->fence_due_ms != 0 || stale_of(engine)->revived;
}

void blocklists_hand_over(struct engine *engine, struct handover *handover) {
    const uint64_t began_ms = engine_monotonic_ms(engine);
    if (fence_pending(engine) || recalls_of(engine)->writing) return;
    doubts_hand_out(engine);
    for (size_t i = 0; i < BLOCKLISTS_MAX && engine_monotonic_ms(engine) - began_ms < HAND_OVER_MS; i++) {
        const struct blocklist *list = blocklists_of(engine)->lists[i];
        if (!list || list->passing || list->doubts.values.size > 0 || needs_pass(engine, list)) continue;
        /* What counts from the start of a run does not count in the next: the changes of facts, and the monotonic clock. */
        const struct blocklist kept = {.rights = list->rights,
                                       .at = list->at,
                                       .conditions = list->conditions ^ engine->facts_changes << FACTS_SHIFT,
                                       .conditional = list->conditional,
                                       .span_count = list->span_count,
                                       .turn_ms = list->turn_ms,
                                       .looked_ms = list->looked_ms,
                                       .used_ms = list->users > 0 ? 0 : began_ms - list->used_ms};
        handover_put(handover, &kept, sizeof kept);
        handover_put(handover, list->turns_ms, list->span_count * sizeof *list->turns_ms);
        blockset_hand_over(&list->set, handover);
    }
}

void blocklists_take_over(struct engine *engine, struct handover *handover) {
    const uint64_t now_ms = engine_monotonic_ms(engine);
    struct blocklist **lists = blocklists_of(engine)->lists;
    for (size_t i = 0; i < BLOCKLISTS_MAX && !fence_pending(engine); i++) {
        struct blocklist *list = lists[i] = handover_get_array(handover, 1, sizeof *list);
        if (list) list->turns_ms = handover_get_array(handover, list->span_count, sizeof *list->turns_ms);
        if (!list || !list->turns_ms || !blockset_take_over(&list->set, handover)) {
            list_drop(&lists[i]);
            return;
        }
        list->terms = terms_now(engine);
        list->conditions ^= engine->facts_changes << FACTS_SHIFT;
        list->used_ms = now_ms > list->used_ms ? now_ms - list->used_ms : 0;
        overrules_of(engine)->touched = on_touched;
    }
}

/* --- in the background --- */

/* Updates the blocklists in the background: decides the values that are queued for a new verdict, so that erased values do not stay
   in memory. A full rebuild of a list waits until the list is requested. */
void blocklists_work(struct engine *engine) {
    struct blocklists *all = blocklists_of(engine);
    bool any = false;
    if (!overrules_of(engine)->touched) return;
    doubts_hand_out(engine);
    for (size_t i = 0; i < BLOCKLISTS_MAX; i++) {
        struct blocklist *list = all->lists[i];
        if (list && list->users == 0 && engine_monotonic_ms(engine) - list->used_ms > UNUSED_MS) list_drop(&all->lists[i]);
        any |= all->lists[i] != NULL;
        if (!all->lists[i] || list->users > 0 || list->doubts.values.size == 0) continue;
        struct verdict_reader reader;
        verdict_reader_of(&reader, engine, &list->rights);
        const enum err err = doubts_decide(&reader, list);
        list->conditional |= reader.conditional;
        list->doubts.all |= err != OK && err != ERR_BUSY;
        doubts_bound(engine, &list->doubts);
        if (err == ERR_BUSY) engine_wake_at(engine, 0);
    }
    if (!any) overrules_of(engine)->touched = NULL;
}

void blocklists_stored(struct engine *engine, uint64_t ticket) {
    (void)ticket;
    doubts_hand_out(engine);
}

void blocklists_free(struct engine *engine) {
    struct blocklists *all = blocklists_of(engine);
    for (size_t i = 0; i < BLOCKLISTS_MAX; i++) list_drop(&all->lists[i]);
    doubts_clear(&all->coming);
    claims_free(&all->claims);
}
