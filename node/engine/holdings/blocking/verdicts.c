#include "node/engine/holdings/blocking/verdicts.h"

#include "node/engine/holdings/blocking/egress.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/overrules.h"
#include "node/engine/holdings/blocking/own_word.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/policy/reading_facts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/export_value.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"
#include "node/formats/text/identifier.h"
#include "node/formats/values/tlsprint.h"

#include <stdlib.h>
#include <string.h>

/* if at most this many new objects are missing from the table of benign and revoked values (overrules.h), they are read into it at
   once; with more, verdicts search the index instead */
#define FOLLOW_AT_ONCE (2 * STORE_SPAN_CURSORS)
/* Most other objects that are read to compute the verdict that is sent along with one indicator. The limit is low because a feed
   has millions of indicators. */
#define ATTACHED_READS CROWD_MIN
#define REASONS_READS  4096 /* so many of the newest objects add their reasons to a verdict that is already "block" */
#define READ_WORK      16   /* reading an object costs as much as reading so many of its values */

/* --- readers --- */

void verdict_reader_at(struct verdict_reader *out, struct engine *engine, enum policy_exit exit, unsigned labels,
                       const struct scope *scope) {
    const uint64_t end = claims_end(engine);
    const bool followed = overrules_of(engine)->at + FOLLOW_AT_ONCE >= end && overrules_reach(engine, end);
    *out = (struct verdict_reader){.engine = engine, .followed = followed};
    sight_open(&out->sight, engine, exit, labels, scope);
    policy_context_fill(&out->blocking, engine, POLICY_BLOCKING, NULL);
}

void verdict_reader_of(struct verdict_reader *out, struct engine *engine, const struct principal *principal) {
    enum policy_exit exit = principal->role == BY_TOKEN ? POLICY_TAXII : POLICY_LOCAL;
    while (exit < POLICY_METRICS && !(principal->exits >> exit & 1)) exit++;
    verdict_reader_at(out, engine, exit, principal->scope.only ? principal->group_labels : principal->labels, &principal->scope);
    out->blocks = principal->exits >> POLICY_BLOCKING & 1;
}

bool verdict_reader_turn(struct verdict_reader *out, struct engine *engine, const struct principal *principal,
                         const struct verdict_turn *turn) {
    if (*turn->goal <= turn->position) *turn->goal = claims_end(engine);
    const bool followed = overrules_reach(engine, *turn->goal);
    if (!followed && overrules_of(engine)->stalled == OK) return false;
    /* While the table stands still, consumers that keep a blocking export are not told of benign verdicts: their reply fails. */
    if (!followed && turn->exit == POLICY_BLOCKING) (void)store_read_note(engine->store, overrules_of(engine)->stalled);
    if (turn->exit == POLICY_BLOCKING)
        verdict_reader_of(out, engine, principal);
    else
        verdict_reader_at(out, engine, turn->exit, turn->labels, turn->scope);
    out->followed = followed;
    out->in_order = true;
    return true;
}

static bool is_own(const struct verdict_reader *reader, const struct object_view *view) {
    return memcmp(view->author, reader->engine->agency_id, AGENCY_ID_BYTES) == 0;
}

/* May the reader see the object? Also sets *rule to the name of the policy rule that keeps the object out of blocking exports;
   null: no rule does. */
static bool sees(struct verdict_reader *reader, const struct object_view *view, const char **rule) {
    struct marks marks;
    const struct egress leaving = egress_of(view, reader->sight.scope);
    if (!(reader->sight.labels >> view->item.tlp & 1)) return false;
    if (!reader->conditional && view->item.marks.size > 0 && marks_decode(&marks, view->item.marks) == OK)
        reader->conditional = marks.group.size > 0 || reading_facts_needed(&marks);
    reader->conditional |= view->via != NULL;
    const bool may_block = egress_policy(reader->engine, &reader->blocking, &leaving, rule);
    return (may_block && reader->blocks) || egress_policy(reader->engine, &reader->sight.facts, &leaving, NULL);
}

/* --- benign verdicts and revocations --- */

/* This agency's own word against blocking a value holds for all its readers, also for those who may not see the object.
   A guest is no reader of this agency, and must not learn of such an object. */
static bool sees_cancel(struct verdict_reader *reader, const struct object_view *view) {
    const char *rule;
    if (!is_own(reader, view) || scope_guest(reader->sight.scope)) return sees(reader, view, &rule);
    return !lifetime_over_here(reader->engine, &view->head, &view->item, reader->sight.facts.context.now_ms);
}

static bool cancel_stands(void *context, uint64_t cursor) {
    static struct buf copy;
    struct verdict_reader *reader = context;
    struct object_view view;
    return object_copy_at(reader->engine, &view, &copy, cursor) == OK && sees_cancel(reader, &view) &&
           !sight_superseded(&reader->sight, &view);
}

/* Has the author an indicator of this kind for the value, which the reader sees and which was modified at `since_ms` or later? */
static bool cancelled(struct verdict_reader *reader, struct observable value, const uint8_t *author, enum verdict_reason kind,
                      uint64_t since_ms) {
    const struct cancel_question question = {
        value, author, kind, reader->sight.facts.context.now_ms, reader->sight.facts.serial, cancel_stands, reader};
    const struct cancel *newest = cancels_newest(&overrules_of(reader->engine)->table, reader->engine, &question);
    return newest && newest->modified_ms >= since_ms;
}

/* The reason by which the report of this value is overruled; VERDICT_UNREPORTED: it is not. `claim`: the report's; null: it is
   read if needed. */
static enum verdict_reason overruled(struct verdict_reader *reader, const struct object_view *report, const struct claim *claim,
                                     struct observable value) {
    const uint8_t *us = reader->engine->agency_id;
    const uint64_t modified_ms = report->item.modified_ms;
    const bool own = is_own(reader, report);
    const uint64_t objected_ms = own_word_ms(reader->engine, report, value);
    if (objected_ms != 0 && (!own || objected_ms >= modified_ms)) return VERDICT_OWN_BENIGN;
    if (!reader->followed) overrules_take_value(reader->engine, value);
    if (cancelled(reader, value, us, VERDICT_BENIGN, own ? modified_ms : 0)) return VERDICT_OWN_BENIGN;
    if (own) return VERDICT_UNREPORTED;
    if (cancelled(reader, value, report->author, VERDICT_BENIGN, modified_ms)) return VERDICT_BENIGN;
    if (!cancelled(reader, value, us, VERDICT_REVOKED, 0)) return VERDICT_UNREPORTED;
    /* A report is new from the start of its validity, which an edit does not move. */
    struct claim read;
    if (!claim) claim_read(&read, &report->item);
    const uint64_t from_ms = claim ? claim->from_ms : read.from_ms;
    return cancelled(reader, value, us, VERDICT_REVOKED, from_ms) ? VERDICT_OWN_REVOKED : VERDICT_UNREPORTED;
}

/* --- one report --- */

/* An object for whose values verdicts are being computed, with cached results of the checks that are the same for all its values
   (policy and quarantine). */
struct report {
    const struct object_view *view;
    const struct claim *claim; /* of the object; null: it has not been read */
    /* name of the policy rule that keeps the object out of blocking exports; null: no rule does. Set by sees() */
    const char *rule;
    /* the name of the never-block list, policy rule or quarantine reason that caused the most recent verdict of weigh() on a value
       of this object; may be null */
    const char *detail;
    enum observable_kind aged_kind; /* the kind of value that `stale` is about; 0: none yet */
    bool stale;
    bool held_known; /* the quarantine has been checked for this object, so `held`, `held_values` and `free` are set */
    enum quarantine_reason held;
    size_t held_values; /* how many of the object's values are in quarantine; 0 if the object is in quarantine as a whole */
    struct item free;   /* if held_values is above 0: the item without its quarantined values */
};

static void report_begin(struct report *report, const struct object_view *view) {
    report->view = view;
    report->claim = NULL;
    report->rule = NULL;
    report->detail = NULL;
    report->aged_kind = 0;
    report->held_known = false;
}

static bool quarantined(struct verdict_reader *reader, struct report *report, struct observable value) {
    const struct object_view *view = report->view;
    const struct quarantine_object object = {&view->head, view->author, view->cursor, &view->item};
    if (!report->held_known) {
        report->held = quarantine_verdict(reader->engine, &object).reason;
        report->held_values = report->held ? 0 : quarantine_item(reader->engine, &object, &report->free);
        report->held_known = true;
    }
    if (report->held) report->detail = quarantine_reason_name(report->held);
    for (size_t i = 0; report->held_values > 0 && i < report->free.observable_count; i++)
        if (report->free.observables[i].kind == value.kind && report->free.observables[i].value.data == value.value.data &&
            report->free.observables[i].value.size == value.value.size)
            return false;
    return report->held || report->held_values > 0;
}

/* Telephone numbers, accounts and the other texts of personal data are for people to follow up, and never for a tool to block. */
static bool about_person(const struct item *item, struct observable value) {
    struct identifier identifier;
    struct marks marks;
    if (value.kind != OBSERVABLE_TEXT || tlsprint_is_text(value)) return false;
    if (item->marks.size > 0 && marks_decode(&marks, item->marks) == OK && marks.personal) return true;
    return identifier_evident(&identifier, value.value) && identifier.kind != IDENTIFIER_WALLET;
}

/* Returns the reason why the value must not be blocked, whoever reports it: for example, it is a special address or on a
   never-block list. VERDICT_REPORTED: there is no such reason. */
static enum verdict_reason value_obstacle(struct verdict_reader *reader, struct report *report, struct observable value) {
    const enum export_reason form = export_value_judge(value);
    /* An address of a private network is meaningful only in this agency's own reports; even there it cannot be blocked. */
    if (form == EXPORT_LOCAL && is_own(reader, report->view)) return VERDICT_UNBLOCKABLE;
    if (form == EXPORT_LOCAL || form == EXPORT_WIDE) return VERDICT_SPECIAL;
    const struct lists_verdict listed = neverblock_judge(reader->engine, value);
    if (listed.word == LISTS_STOPPED) {
        report->detail = listed.list;
        return VERDICT_NEVER_BLOCK;
    }
    if (form == EXPORT_SUFFIX || form == EXPORT_NOTHING) return VERDICT_SPECIAL;
    return form == EXPORT_FITS && !about_person(&report->view->item, value) ? VERDICT_REPORTED : VERDICT_UNBLOCKABLE;
}

static enum verdict_reason rule_reason(const char *rule) {
    if (strncmp(rule, "pap.", 4) == 0) return VERDICT_PAP;
    return strncmp(rule, "handling.", 9) == 0 || strncmp(rule, "iep.", 4) == 0 ? VERDICT_HANDLING : VERDICT_POLICY;
}

static bool is_stale(struct verdict_reader *reader, struct report *report, enum observable_kind kind) {
    if (report->aged_kind != kind) report->stale = stale_is(reader->engine, report->view, report->claim, kind);
    report->aged_kind = kind;
    return report->stale;
}

/* Decides what one object justifies for one of its values, and returns the reason; VERDICT_REPORTED means "block". `said` is what
   the object's text says about the value. All verdicts are made here. */
static enum verdict_reason weigh(struct verdict_reader *reader, struct report *report, struct observable value,
                                 enum verdict_reason said) {
    report->detail = NULL;
    if (said == VERDICT_BENIGN && is_own(reader, report->view)) return VERDICT_OWN_BENIGN;
    if (!verdict_alarms(said)) return said;
    enum verdict_reason reason = overruled(reader, report->view, report->claim, value);
    if (reason == VERDICT_UNREPORTED) reason = value_obstacle(reader, report, value);
    if (reason != VERDICT_REPORTED) return reason;
    if (said != VERDICT_REPORTED) return said;
    report->detail = report->rule ? report->rule : is_stale(reader, report, value.kind) ? STALE_RULE : NULL;
    if (report->detail) return rule_reason(report->detail);
    return quarantined(reader, report, value) ? VERDICT_QUARANTINE : VERDICT_REPORTED;
}

static enum verdict_reason said_now(const struct verdict_reader *reader, const struct claim *claim, enum verdict_reason said) {
    return verdict_in_time(said, claim->from_ms, claim->until_ms, reader->sight.facts.context.now_ms);
}

bool verdict_weigh(struct verdict_reader *reader, const struct object_view *view, const struct claim *claim,
                   uint8_t reasons[static ITEM_OBSERVABLES_MAX]) {
    struct report report;
    report_begin(&report, view);
    if (!sees(reader, view, &report.rule)) return false;
    report.claim = claim;
    for (size_t i = 0; i < view->item.observable_count; i++)
        reasons[i] = (uint8_t)weigh(reader, &report, view->item.observables[i], said_now(reader, claim, claim_says(claim, i)));
    return true;
}

bool verdict_weigh_here(struct engine *engine, const struct object_view *view, uint8_t reasons[static ITEM_OBSERVABLES_MAX]) {
    struct verdict_reader reader;
    struct claim claim;
    if (versions_superseded(engine, view)) return false;
    verdict_reader_at(&reader, engine, POLICY_LOCAL, ~0u, NULL);
    claim_read(&claim, &view->item);
    return verdict_weigh(&reader, view, &claim, reasons);
}

/* --- all reports of a value --- */

struct question {
    struct observable value;
    /* match only this exact value, not its other spellings or the networks around it, and stop at the first report that justifies
       blocking */
    bool exact;
    uint64_t known; /* store position of an object to skip, because the verdict already includes it; 0: none */
    size_t reads;   /* how many more objects may be read; SIZE_MAX: all */
    size_t work;    /* how much more work may be done (verdict_witness) */
    uint64_t witness;
    uint64_t oldest; /* the answer: the cursor of the newest object that ATTACHED_READS do not reach; 0: they reach all */
    struct value_verdict *verdict;
};

static bool asked_for(const struct question *question, const struct item *item, size_t index) {
    const struct observable held = item->observables[index];
    if (held.kind != question->value.kind) return !question->exact && search_key_implies(held, question->value);
    if (question->exact) return bytes_equal(held.value, question->value.value) && !observable_doubles(item, index);
    return verdict_covers(held, question->value) || search_key_matches(held, question->value);
}

static void holder_add(struct verdict_reader *reader, struct question *question, const struct object_view *view) {
    struct report report;
    struct claim claim;
    report_begin(&report, view);
    if (!sees(reader, view, &report.rule)) return;
    claim_read(&claim, &view->item);
    report.claim = &claim;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        if (!asked_for(question, &view->item, i)) continue;
        const struct observable held = view->item.observables[i];
        enum verdict_reason reason = weigh(reader, &report, held, said_now(reader, &claim, claim_says(&claim, i)));
        /* No list blocks the host of tcp://HOST:PORT, or the URL that is made of a text. */
        if (reason == VERDICT_REPORTED && held.kind != question->value.kind)
            reason = held.kind == OBSERVABLE_URL ? VERDICT_CONJUNCTION : VERDICT_UNBLOCKABLE;
        /* If the report is about a network that contains the queried address, check the address separately: it may be called benign
           although the network is not. */
        const bool inside = verdict_alarms(reason) && !bytes_equal(held.value, question->value.value);
        const enum verdict_reason excepted = inside ? overruled(reader, view, &claim, question->value) : VERDICT_UNREPORTED;
        verdict_add(question->verdict, excepted ? excepted : reason, excepted ? NULL : report.detail);
        if (reason == VERDICT_REPORTED) question->witness = view->cursor;
    }
}

/* Finds the objects that the question may read: of very many only the newest, and more than it has reads for. */
static enum err holders_find(struct engine *engine, const struct question *question, struct found *out) {
    struct crowds *crowds = &overrules_of(engine)->holders;
    uint64_t newest[ATTACHED_READS + 2];
    if (question->reads > ATTACHED_READS) return found_add(out, engine, question->value);
    const struct crowd_key key = {claim_key(engine, question->value), claims_end(engine)};
    if (crowds_get(crowds, key, newest, sizeof newest) && (out->cursors = malloc(sizeof newest)) != NULL) {
        memcpy(out->cursors, newest, sizeof newest);
        out->count = ATTACHED_READS + 2;
        return OK;
    }
    const enum err err = found_add(out, engine, question->value);
    if (err == OK && out->count >= ATTACHED_READS + 2)
        crowds_put(crowds, key, out->cursors + out->count - (ATTACHED_READS + 2), sizeof newest);
    return err;
}

/* Adds the objects with the value, the newest first. False: one that was not read could make the verdict stronger. */
static bool holders_add(struct verdict_reader *reader, struct question *question) {
    struct found found = {0};
    struct object_view view;
    const enum err err = holders_find(reader->engine, question, &found);
    size_t others = 0;
    for (size_t i = 0; i < found.count; i++)
        if (found.cursors[i] != question->known) found.cursors[others++] = found.cursors[i];
    found.count = others;
    question->oldest = others > ATTACHED_READS ? found.cursors[others - ATTACHED_READS - 1] : 0;
    struct walk walk = {.engine = reader->engine, .depth = WALK_OBJECTS, .backwards = true, .among = &found};
    if (question->reads != SIZE_MAX) walk.items_max = question->reads;
    const uint64_t reasons_reads = question->reads != SIZE_MAX || question->exact ? 0 : REASONS_READS;
    while (err == OK && question->reads > 0 && question->work > 0 &&
           (question->verdict->reason != VERDICT_REPORTED || walk.looked < reasons_reads) && walk_next(&walk, &view)) {
        const size_t work = READ_WORK + view.item.observable_count;
        question->work -= work < question->work ? work : question->work;
        if ((!question->exact || claim_possible(&view.item)) && !sight_superseded(&reader->sight, &view))
            holder_add(reader, question, &view);
    }
    const bool read = walk_end(&walk) == OK && err == OK;
    if (question->reads != SIZE_MAX) question->reads -= walk.looked;
    found_free(&found);
    return read && (walk.looked == others || question->verdict->reason == VERDICT_REPORTED);
}

void verdict_of_value(struct verdict_reader *reader, struct observable value, struct value_verdict *verdict) {
    (void)holders_add(reader, &(struct question){.value = value, .reads = SIZE_MAX, .work = SIZE_MAX, .verdict = verdict});
}

bool verdict_witness(struct verdict_reader *reader, struct observable value, size_t *work, uint64_t *witness) {
    struct value_verdict verdict = {0};
    struct question question = {.value = value, .exact = true, .reads = SIZE_MAX, .work = *work, .verdict = &verdict};
    const bool known = holders_add(reader, &question);
    *work = question.work;
    *witness = question.witness;
    return known;
}

/* --- objects that leave --- */

static void weakest(enum verdict_reason *so_far, enum verdict_reason reason) {
    if (*so_far == VERDICT_UNREPORTED || reason < *so_far) *so_far = reason;
}

/* Returns the object's claim (what it says about its values) from the stored summary of its range of cursors, which spares parsing
   its JSON. Null: the JSON has to be parsed. */
static const struct claim *claim_stored(struct verdict_reader *reader, const struct object_view *view) {
    struct claims *claims = &overrules_of(reader->engine)->attached;
    const uint64_t cursor = view->cursor;
    if (!reader->in_order || cursor / STORE_SPAN_CURSORS >= claims_end(reader->engine) / STORE_SPAN_CURSORS) return NULL;
    if (cursor <= claims->after || cursor > claims->last || cursor < claims->view.cursor) {
        claims->view.cursor = 0;
        const struct read_mark mark = store_read_mark(reader->engine->store);
        if (claims_after(claims, reader->engine, cursor - 1) != OK) store_read_excuse(reader->engine->store, mark);
    }
    while (claims->view.cursor < cursor && claims_next(claims)) continue;
    return claims->view.cursor == cursor ? &claims->claim : NULL;
}

/* Returns the verdict's reason for an indicator that makes no claim about single values. `claim` is what was read from its JSON; if
   it is null, the JSON is read here, because a stored summary lacks what the object says as a whole. */
static enum verdict_reason whole_reason(const struct verdict_reader *reader, const struct object_view *view,
                                        const struct claim *claim) {
    struct claim read;
    if (!claim) claim_read(&read, &view->item);
    if (!claim) claim = &read;
    return said_now(reader, claim, claim->text == VERDICT_REPORTED ? VERDICT_PATTERN : claim->text);
}

/* Like holders_add, but reads the newest reports of a common value once for all its older objects. */
static bool others_add(struct verdict_reader *reader, struct question *question) {
    const uint64_t key = store_id_mark(reader->engine->store, question->value.value) + question->value.kind;
    struct crowd_verdict *kept = &reader->crowds[key % CROWD_VERDICTS];
    struct crowd_verdict made = {.key = key, .reads = question->reads, .before = question->verdict->reason};
    if (kept->key == key && kept->reads == made.reads && kept->before == made.before && question->known < kept->oldest) {
        question->verdict->reason = kept->after;
        question->reads = kept->reads_left;
        return kept->known;
    }
    made.known = holders_add(reader, question);
    made.oldest = question->oldest;
    made.reads_left = question->reads;
    made.after = question->verdict->reason;
    if (question->known < made.oldest) *kept = made;
    return made.known;
}

static struct object_verdict object_verdict_of(struct verdict_reader *reader, const struct object_view *view) {
    struct object_verdict out = {0};
    struct claim claim;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    size_t reads = ATTACHED_READS;
    enum verdict_reason open = VERDICT_UNREPORTED; /* the weakest verdict that unread objects could make stronger */
    if (!claim_possible(&view->item)) return out;
    const struct claim *stored = claim_stored(reader, view);
    if (!stored) claim_read(&claim, &view->item);
    if (!verdict_weigh(reader, view, stored ? stored : &claim, reasons)) return out;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        if (reasons[i] == VERDICT_MENTIONED || observable_doubles(&view->item, i)) continue;
        struct value_verdict verdict = {.reason = (enum verdict_reason)reasons[i]};
        struct question question = {view->item.observables[i], .known = view->cursor, .reads = reads, .work = SIZE_MAX,
                                    .verdict = &verdict};
        const bool known = verdict.reason == VERDICT_REPORTED || others_add(reader, &question);
        reads = question.reads;
        weakest(&out.own, (enum verdict_reason)reasons[i]);
        weakest(known ? &out.value : &open, verdict.reason);
    }
    if (open != VERDICT_UNREPORTED && open < out.value) out.value = VERDICT_UNREPORTED;
    if (out.own != VERDICT_UNREPORTED) return out;
    const enum verdict_reason whole = whole_reason(reader, view, stored ? NULL : &claim);
    return (struct object_verdict){whole, whole};
}

enum verdict_reason verdict_of_report(struct verdict_reader *reader, const struct object_view *view,
                                      uint8_t reasons[static ITEM_OBSERVABLES_MAX], uint64_t *next_ms) {
    const uint64_t now_ms = reader->sight.facts.context.now_ms;
    struct claim claim;
    enum verdict_reason strongest = VERDICT_UNREPORTED;
    if (next_ms) *next_ms = 0;
    if (!claim_possible(&view->item)) return VERDICT_UNREPORTED;
    const struct claim *stored = claim_stored(reader, view), *said = stored ? stored : &claim;
    if (!stored) claim_read(&claim, &view->item);
    if (next_ms) *next_ms = said->from_ms > now_ms ? said->from_ms : said->until_ms > now_ms ? said->until_ms : 0;
    if (!verdict_weigh(reader, view, said, reasons)) return VERDICT_UNREPORTED;
    for (size_t i = 0; i < view->item.observable_count; i++)
        if (reasons[i] != VERDICT_MENTIONED && reasons[i] > strongest) strongest = (enum verdict_reason)reasons[i];
    return strongest != VERDICT_UNREPORTED ? strongest : whole_reason(reader, view, stored ? NULL : &claim);
}

/* Removes from an indicator the values that a blocking export must not contain. Two checks are left to the export: whether the
   indicator's own text rules out blocking (verdict_of_text), and special values, which stay in the indicator because the export
   counts them itself. Few items lose a value, and only those are encoded again. */
static void values_strip(struct verdict_reader *reader, struct object_view *view, struct stops *stops) {
    static struct buf out;
    struct report report;
    struct item left;
    const struct item *item = &view->item;
    bool stripped = false;
    report_begin(&report, view);
    for (size_t i = 0; i < item->observable_count; i++) {
        const enum verdict_reason reason = weigh(reader, &report, item->observables[i], VERDICT_REPORTED);
        const bool stays = reason == VERDICT_REPORTED || reason == VERDICT_SPECIAL || reason == VERDICT_UNBLOCKABLE;
        if (!stays && !stripped) {
            left = *item;
            left.observable_count = i;
            stripped = true;
        }
        if (stays && stripped) left.observables[left.observable_count++] = item->observables[i];
        if (reason == VERDICT_NEVER_BLOCK && stops) stops_add(stops, report.detail, 1);
        if (!stays && reason != VERDICT_NEVER_BLOCK && reason != VERDICT_QUARANTINE) view->verdict.own = reason;
    }
    if (!stripped) return;
    buf_clear(&out);
    const enum err err = item_encode(&out, &left);
    if (err != OK) engine_fail(reader->engine, "an object without some of its values cannot be written: %s", err_text(err));
    view->encoded = bytes_of_buf(&out);
}

void verdict_attach(struct verdict_reader *reader, enum policy_exit exit, struct object_view *view, struct stops *stops) {
    if (exit == POLICY_BLOCKING)
        values_strip(reader, view, stops);
    else
        view->verdict = object_verdict_of(reader, view);
}
