#include "node/engine/serving/query/why.h"

#include "node/control/requests_objects.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/memory/sent.h"
#include "node/base/moment.h"
#include "node/engine/holdings/blocking/egress.h"
#include "node/engine/holdings/blocking/weak_labels.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/policy/reading_facts.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/sharing/carriers/carriers_tell.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/policy/completeness.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/formats/values/stixid.h"
#include "node/engine/serving/query/gate.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/passing/corrections.h"
#include "node/formats/stix/correction.h"
#include "node/formats/table/generate.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/holdings/objects/guest_objects.h"
#include "node/engine/holdings/objects/guest_fetched.h"
#include "gossip/core/delivery.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* ASK_WHY: the policy's decision about a stored object for an agency or a local output (an "exit"), with all inputs of the
   decision. */

#define EXIT_PREFIX  "exit:"
#define PREFIX_BYTES (sizeof EXIT_PREFIX - 1)

/* The agency or local output for which ASK_WHY explains the policy's decision on an object. */
struct target {
    enum policy_exit exit; /* the local output, such as TAXII; 0: the destination is the agency `agency_id` */
    uint8_t agency_id[AGENCY_ID_BYTES];
};

/* Reads the name of a pinned agency or of a local output. With the prefix "exit:" the name always means an output. */
static bool target_read(const struct engine *engine, struct bytes name, struct target *out) {
    *out = (struct target){0};
    if (name.size > PREFIX_BYTES && memcmp(name.data, EXIT_PREFIX, PREFIX_BYTES) == 0)
        return policy_exit_parse(&out->exit, bytes_of(name.data + PREFIX_BYTES, name.size - PREFIX_BYTES));
    return addressee_of_name(engine, name, out->agency_id) || policy_exit_parse(&out->exit, name);
}

/* Writes one input of a policy decision into the reply. An input whose name ends in _ms is a time in ms since 1970; it is written
   as a formatted time, under its name without that suffix. */
static void put_input(struct buf *out, const struct policy_input *input) {
    size_t name = strlen(input->name), digits = strspn(input->value, "0123456789");
    char text[MOMENT_TEXT_BYTES];
    bool time = name > 3 && strcmp(input->name + name - 3, "_ms") == 0 && digits > 0 && digits < 20 && !input->value[digits];
    if (time) moment_text(text, strtoull(input->value, NULL, 10));
    document_map(out, KEY("name", bytes_of((const uint8_t *)input->name, time ? name - 3 : name)),
                 KEY("value", time ? text : input->value));
}

/* Writes the facts on which the policy based its decision, as the document's array "inputs". Adds `more_count` further elements,
   which are already encoded in `more`. */
static void put_inputs(struct buf *out, const struct verdict *verdict, const struct policy_object *object,
                       const struct policy_facts *facts, const struct sent *sent, struct bytes more, uint32_t more_count) {
    static struct policy_input inputs[POLICY_INPUTS_MAX];
    size_t count = policy_inputs(inputs, verdict, object, &facts->reader, &facts->context);
    document_put_array(out, "inputs", count + more_count);
    for (size_t i = 0; i < count; i++) {
        if (sent->sealed_with && strcmp(inputs[i].name, "sealed_with") == 0)
            snprintf(inputs[i].value, sizeof inputs[i].value, "%s", sent->sealed_with);
        put_input(out, &inputs[i]);
    }
    buf_put(out, more);
}

/* Turns the policy's "allow" into a refusal, with the reason, if the object is held in the quarantine. */
static void held_put(struct engine *engine, const struct quarantine_verdict *held, struct verdict *verdict) {
    static const char *const rules[] = {
        [QUARANTINE_JUMP] = "held.jump",          [QUARANTINE_FLAGGED] = "held.flagged", [QUARANTINE_SOURCES] = "held.sources",
        [QUARANTINE_ERRORS] = "held.errors",      [QUARANTINE_PROFILE] = "held.profile", [QUARANTINE_WIDE] = "held.wide",
        [QUARANTINE_SUSPENDED] = "held.suspended"};
    char why[QUARANTINE_WHY_BYTES];
    if (held->reason == 0 || !verdict->allow) return;
    quarantine_why(engine, why, held);
    verdict->allow = false;
    verdict->rule = rules[held->reason];
    if (held->entry && held->entry->state == QUARANTINE_REFUSED)
        snprintf(verdict->reason, sizeof verdict->reason, "it was refused (`comity held`, entry %u): %s",
                 (unsigned)held->entry->number, why);
    else if (held->entry)
        snprintf(verdict->reason, sizeof verdict->reason, "it waits for a decision (`comity held`, entry %u): %s",
                 (unsigned)held->entry->number, why);
    else
        snprintf(verdict->reason, sizeof verdict->reason, "it waits: %s", why);
}

/* The kinds of keys of the weakest epoch that has carried the block's objects. */
static unsigned strength_of(struct engine *engine, const struct page_head *head) {
    struct sent_readers readers = {0};
    struct recall_row row = {.recall.replacement = head->seq};
    unsigned strength = STRENGTH_ALL;
    if (memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0) return slots_of_block(engine, head->seq);
    for (uint64_t block = 0; row.recall.replacement > block;) {
        block = row.recall.replacement;
        strength &= sent_readers(engine, head->node_id, block, &readers) == OK ? readers.strength : STRENGTH_X25519;
        if (recall_row_get(engine, head->node_id, block, &row) != OK) break;
    }
    sent_readers_free(&readers);
    return strength;
}

struct found_sent {
    enum sent_state best;
    bool waits;
    unsigned strength;
    unsigned labels; /* a bit for each label under which it was sent */
};

static void sent_add(struct found_sent *found, enum sent_state state, enum tlp tlp) {
    found->best = MAX(found->best, state);
    if (state == SENT_YES) found->labels |= 1u << tlp;
}

/* Otherwise a sibling has worked off its queue: what it has not sent was refused. */
static bool is_hindered(struct engine *engine, const uint8_t *agency_id) {
    return recipients_unreachable(engine, agency_id) || sealing_awaits_key(engine, agency_id) ||
           memory_lagging(engine, MEMORY_UNLINKED, NULL) > 0;
}

static void copies_add(struct engine *engine, const uint8_t *agency_id, struct stored_versions stored,
                       const struct stored_version *version, struct found_sent *found) {
    SCOPED struct buf places = {0};
    struct item_place place;
    if (holders_copies(engine, stored, version, &places) != OK) found->best = MAX(found->best, SENT_UNKNOWN);
    for (size_t at = 0; at + sizeof place <= places.size; at += sizeof place) {
        memcpy(&place, places.data + at, sizeof place);
        struct page_head head = {.seq = place.seq};
        memcpy(head.node_id, place.node_id, NODE_ID_BYTES);
        sent_add(found, sent_block(engine, place.node_id, place.seq, agency_id), version->version.tlp);
        found->strength &= strength_of(engine, &head);
    }
}

/* Adds what the agency's other nodes have copied or queued, which is not stored here. */
static void siblings_add(struct engine *engine, const uint8_t *agency_id, struct bytes id, uint64_t modified_ms, bool any_date,
                         struct found_sent *found) {
    const struct stored_versions stored = stored_versions(engine, id);
    struct holders holders = {0};
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (!holders_own(engine, each) || (!any_date && each->version.modified_ms != modified_ms)) continue;
        copies_add(engine, agency_id, stored, each, found);
        holders_of(engine, stored, each->version.modified_ms, NULL, &holders);
        if (memcmp(each->node_id, engine->node_id, NODE_ID_BYTES) != 0 && !address_retired(engine, each->node_id))
            found->waits |= holders_agency(&holders, agency_id) && is_hindered(engine, agency_id);
    }
    holders_free(&holders);
}

/* Whether the block went to the agency. Only its own node knows the copies of a block of release 0.3.0, which has no address. */
static enum sent_state block_sent(struct engine *engine, const struct page_head *head, const uint8_t *agency_id) {
    const enum sent_state state = sent_block(engine, head->node_id, head->seq, agency_id);
    if (state != SENT_NO || memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0) return state;
    const uint64_t first = recall_first_block(engine, head->node_id, head->seq, NULL);
    const bool told = address_of(engine, head->node_id, first)->has_address || copied_block(engine, head->node_id, first);
    return told ? SENT_NO : SENT_UNKNOWN;
}

/* A correction has a form of its own for the readers of each older version, dated just before it (passing/correct_ask.c). Returns
   the date of the agency's form. Views end. */
static uint64_t form_date(struct engine *engine, const uint8_t *agency_id, struct bytes id, const struct object_view *view) {
    const uint64_t modified_ms = view->item.modified_ms;
    struct object_view form;
    if (!correction_is(view->item.text)) return modified_ms;
    const struct stored_version *held = holders_version_at(engine, stored_rivals(engine, id), agency_id);
    if (!held || held->version.modified_ms >= modified_ms || modified_ms - held->version.modified_ms > CORRECTION_FORMS_MAX)
        return modified_ms;
    return object_view_at(engine, &form, held->cursor) == OK && correction_is(form.item.text) ? form.item.modified_ms : modified_ms;
}

/* A guest has the version that counts there, which may be an earlier one of a list's value. */
static struct sent guest_sent(struct engine *engine, const struct guest_row *guest, struct bytes id,
                              const struct object_view *view) {
    uint8_t author[AGENCY_ID_BYTES];
    const enum tlp tlp = view->item.tlp;
    const uint64_t modified_ms = generate_made(view->author, &view->item) ? 0 : view->item.modified_ms;
    memcpy(author, view->author, sizeof author);
    const struct stored_version *held = guest_version(engine, guest->line.id, stored_versions(engine, id), author);
    if (!held || held->version.modified_ms < modified_ms) return (struct sent){.state = "no"};
    return (struct sent){.state = "yes",
                         .fetched = guest_fetched_word(engine, guest, held->cursor),
                         .other_label = held->version.tlp != tlp ? held->version.tlp : TLP_NONE};
}

/* "waits": one of the agency's nodes will send the object as soon as it can seal to that agency (owed.h). The kinds of keys are
   those that protect the weakest epoch that carries the object. */
struct sent why_sent(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes id,
                     const struct object_view *view) {
    const unsigned shown = 1u << view->item.tlp;
    const bool listed = generate_made(view->author, &view->item); /* each list has a version, dated when it was read */
    struct sent sent = {.state = ""};
    struct found_sent found = {SENT_NO, false, STRENGTH_ALL, 0};
    uint64_t *cursors = NULL;
    size_t count = 0;
    if (guest_find(engine, agency_id)) return guest_sent(engine, guest_find(engine, agency_id), id, view);
    if (view->via || memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) != 0) return sent;
    const uint64_t modified_ms = form_date(engine, agency_id, id, view);
    if (store_find_id_all(engine->store, id, &cursors, &count) != OK) found.best = SENT_UNKNOWN;
    for (size_t i = 0; i < count; i++) {
        struct page_head head;
        struct bytes encoded;
        struct item item;
        if (store_item(engine->store, cursors[i], &head, &item, &encoded) != OK || !bytes_equal(item.id, id) ||
            (item.modified_ms != modified_ms && !listed) || memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0)
            continue;
        const enum sent_state state = block_sent(engine, &head, agency_id);
        const bool here = memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) == 0;
        found.waits = found.waits || owed_has(engine, agency_id, cursors[i]);
        found.strength &= strength_of(engine, &head);
        sent_add(&found, state, item.tlp);
        if (state == SENT_UNKNOWN) hex_encode(sent.ask, bytes_of(head.node_id, 4));
        if (state == SENT_YES && here && sent.block == 0) sent.block = head.seq;
    }
    free(cursors);
    if (!(found.labels & shown)) siblings_add(engine, agency_id, id, modified_ms, listed, &found);
    /* An incomplete node lacks the earlier publications of an object that is older than it. */
    const uint8_t *holder = completeness_holder(engine);
    if (found.best == SENT_NO && !found.waits && holder && completeness_of(engine)->row.before_ms > (listed ? 0 : modified_ms)) {
        found.best = SENT_UNKNOWN;
        hex_encode(sent.ask, bytes_of(holder, 4));
    }
    if (found.best == SENT_UNKNOWN) {
        sent.sealed_with = "not known here: another node of this agency sealed it";
        return sent;
    }
    sent.ask[0] = 0;
    for (unsigned tlp = TLP_CLEAR; tlp <= TLP_RED && !(found.labels & shown); tlp++)
        if (found.labels & 1u << tlp) sent.other_label = (enum tlp)tlp;
    sent.state = found.best == SENT_YES ? "yes" : found.waits ? "waits" : "no";
    sent.sealed_with = strength_name(found.best == SENT_YES ? found.strength : found.strength & sealing_agency(engine, agency_id));
    return sent;
}

bool why_received(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct sent *sent) {
    if (guest_is(agency_id)) return sent->fetched && strcmp(sent->fetched, "yes") == 0;
    return gossip_delivery(engine->gossip, agency_id, sent->block) == DELIVERY_CONFIRMED;
}

static bool is_foreign(const struct engine *engine, const struct object_view *view) {
    return memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) != 0;
}

/* Fills in the policy's inputs for the object and the target. `object` points into `marks`. Returns the kind of output. */
static enum policy_exit inputs_fill(struct engine *engine, const struct target *target, const struct object_view *view,
                                    struct policy_object *object, struct marks *marks, struct policy_facts *facts) {
    if (!policy_object_of(object, marks, &view->item)) object->tlp = TLP_NONE;
    object->foreign = is_foreign(engine, view);
    object->author_removed = groups_shut_out(engine, marks->group, view->author, view->head.arrived_ms);
    enum policy_exit exit = target->exit ? target->exit : object->foreign ? POLICY_RESHARE : POLICY_PUBLISH;
    policy_context_fill(facts, engine, exit, target->exit ? NULL : target->agency_id);
    if (object->foreign) policy_context_author(facts, engine, view->author);
    return exit;
}

void why_begin(struct why *why, struct engine *engine, const struct object_view *view) {
    *why = (struct why){.foreign = is_foreign(engine, view)};
    why->err = why->foreign ? sharing_open(&why->sharing, engine, view) : sharing_begin(&why->sharing, engine, view);
}

const struct verdict *why_decide(struct why *why, struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct sharing *sharing = &why->sharing;
    struct ledger_basis unused = {0};
    if (!why->foreign)
        (void)leaving_allowed(engine, &(struct leaving_question){.item = &sharing->item}, agency_id, &sharing->verdict, &unused);
    if (why->foreign && why->err == OK) (void)sharing_to(sharing, engine, NULL, agency_id);
    return &sharing->verdict;
}

void why_end(struct why *why) { sharing_free(&why->sharing); }

/* The decision for one agency. Returns the number of permissions that its author has given for that. */
static size_t agency_decide(struct engine *engine, const uint8_t *agency_id, const struct object_view *view, struct verdict *out) {
    struct policy_permission permission;
    struct why why;
    why_begin(&why, engine, view);
    *out = *why_decide(&why, engine, agency_id);
    const size_t count = permission_facts(engine, &permission, 1, why.sharing.facts.leaf, view->author, agency_id);
    why_end(&why);
    return count;
}

/* For `comity why`: changes the policy's "allow" into a refusal if the indicator has a single value and that value is kept from
   being blocked, for example by a never-block list. For an indicator with several values the "allow" stays, since some of them may
   be blocked. */
static void verdict_put(const struct object_view *view, struct verdict *verdict) {
    const enum verdict_reason reason = view->verdict.own;
    if (!verdict->allow || view->item.observable_count != 1 || reason == VERDICT_UNREPORTED || reason == VERDICT_REPORTED) return;
    verdict->allow = false;
    verdict->rule = verdict_reason_name(reason);
    snprintf(verdict->reason, sizeof verdict->reason, "its value is not blocked: %s", verdict_reason_text(reason));
}

/* Every exit also keeps back some objects that the policy's own rules allow. */
static void egress_put(struct engine *engine, enum policy_exit exit, const struct object_view *view, struct verdict *verdict) {
    static const char *const reasons[][2] = {
        {"group.expelled", "a followed group has removed its author, whose values block nothing"},
        {EGRESS_REMOVED_RULE, "its author is no partner any more, so its values block nothing"},
        {"comment.internal", "an internal comment is shown to this agency's people, and given to no tool"},
        {WEAK_LABELS_RULE, "it gets a stricter label as soon as this node can write its log"},
        {"findings", "findings are shown to this agency's people, and given to no tool that does not ask for them"},
        {"expired", "the time for which this node may keep it is over"}};
    const struct egress leaving = egress_of(view, NULL);
    struct policy_facts facts;
    const char *rule;
    policy_context_fill(&facts, engine, exit, NULL);
    if (!verdict->allow || egress_policy(engine, &facts, &leaving, &rule)) return;
    verdict->allow = false;
    verdict->rule = rule;
    snprintf(verdict->reason, sizeof verdict->reason, "this exit keeps it back");
    for (size_t i = 0; i < countof(reasons); i++)
        if (strcmp(rule, reasons[i][0]) == 0) snprintf(verdict->reason, sizeof verdict->reason, "%s", reasons[i][1]);
}

static void decision_put(struct engine *engine, struct buf *out, const struct target *target, const struct object_view *view,
                         const struct quarantine_verdict *held, const struct sent *sent) {
    const struct item *item = &view->item;
    struct policy_facts facts;
    struct verdict verdict;
    struct policy_object object;
    struct marks marks;
    const size_t permissions = target->exit ? 0 : agency_decide(engine, target->agency_id, view, &verdict);
    const enum policy_exit exit = inputs_fill(engine, target, view, &object, &marks, &facts);
    facts.context.permission_count = permissions; /* only their number is shown */
    if (target->exit) {
        const struct permit *grant = view->via && view->facts.permitted ? &view->facts.grant : NULL;
        const struct policy_facts *reading = reading_facts(engine, &facts, &marks, view->author, grant);
        policy_decide(&verdict, &object, &reading->reader, &reading->context);
    }
    if (target->exit) egress_put(engine, exit, view, &verdict);
    held_put(engine, held, &verdict);
    if (exit == POLICY_ONEWAY) gate_explain(engine, view, &verdict);
    SCOPED struct buf stopped = {0};
    uint32_t stopped_count = neverblock_why(engine, exit, item, &stopped, &verdict);
    char carriers[CARRIERS_TEXT_BYTES];
    if (sent->block != 0 && carriers_of_block(engine, sent->block, target->agency_id, carriers)) {
        document_map(&stopped, KEY("name", "carriers"), KEY("value", (const char *)carriers));
        stopped_count++;
    }
    if (exit == POLICY_BLOCKING) verdict_put(view, &verdict);
    const size_t map = document_open(out);
    document_keys(out, KEY("author", engine_agency_name(engine, view->author)), KEY("label", tlp_name(item->tlp)),
                  KEY("exit", policy_exit_name(exit) ? policy_exit_name(exit) : "unknown"), KEY("allow", verdict.allow),
                  KEY("rule", verdict.rule), KEY("reason", verdict.reason));
    put_inputs(out, &verdict, &object, &facts, sent, bytes_of_buf(&stopped), stopped_count);
    document_put_text(out, "sent", sent->state);
    if (sent->fetched) document_put_text(out, "fetched", sent->fetched);
    if (sent->ask[0]) document_put_text(out, "sent_known_at", sent->ask);
    if (sent->other_label != TLP_NONE) document_put_text(out, "sent_label", tlp_name(sent->other_label));
    document_close(out, map);
}

/* Writes the policy's decision on the object for each pinned agency; local outputs are not evaluated. */
static void readers_put(struct engine *engine, struct buf *out, const struct object_view *view) {
    struct why why;
    const size_t map = document_open(out);
    document_keys(out, KEY("author", engine_agency_name(engine, view->author)), KEY("label", tlp_name(view->item.tlp)));
    document_put_array(out, "readers", addressee_count(engine));
    why_begin(&why, engine, view);
    for (size_t i = 0; i < addressee_count(engine); i++) {
        const uint8_t *agency_id = addressee_at(engine, i)->agency_id;
        const struct verdict *verdict =
            memcmp(agency_id, view->author, AGENCY_ID_BYTES) == 0 ? &WHY_AUTHOR : why_decide(&why, engine, agency_id);
        document_map(out, KEY("agency", addressee_at(engine, i)->name), KEY("allow", verdict->allow),
                     KEY("reason", verdict->reason), KEY("rule", verdict->rule));
    }
    document_close(out, map);
    why_end(&why);
}

/* Writes a decision for each author's newest version of the object, if the client may see that version; returns the number of
   decisions. Null target: the decisions for all agencies. */
static uint32_t decisions_put(struct engine *engine, const struct client *client, struct buf *out, const struct target *target,
                              struct bytes id) {
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT, .past_damage = true};
    struct object_view view;
    struct verdict_reader reader;
    struct sight sight;
    uint32_t count = 0;
    verdict_reader_of(&reader, engine, &client->principal);
    sight_of_person(&sight, engine, &client->principal);
    walk_find(&walk, found_id(id));
    while (walk_next(&walk, &view)) {
        if (!bytes_equal(view.item.id, id) || (client->principal.role != BY_LOGIN && !sight_allows(&sight, &view))) continue;
        count++;
        if (!target) {
            readers_put(engine, out, &view);
            continue;
        }
        const struct egress leaving = egress_of(&view, NULL);
        const struct quarantine_verdict held = egress_held(engine, target->exit, &leaving);
        const struct sent sent = target->exit ? (struct sent){.state = ""} : why_sent(engine, target->agency_id, id, &view);
        verdict_attach(&reader, sight_exit(&sight), &view, NULL);
        decision_put(engine, out, target, &view, &held, &sent);
    }
    walk_leave(&walk);
    return count;
}

static enum err answer(struct engine *engine, struct client *client, const struct frame *frame, struct bytes id,
                       const struct target *target, struct bytes name) {
    struct document_rows rows = {0};
    rows.count = decisions_put(engine, client, &rows.values, target, id);
    if (rows.count > 0) (void)reply(client, frame, KEY("id", id), KEY_IF(target, KEY("to", name)), KEY("decisions", &rows));
    buf_free(&rows.values);
    if (rows.count > 0) return OK;
    return server_refuse_as(client, ERR_NOT_FOUND, stixid_type(id).size > 0 ? "why.unknown" : "why.no-id");
}

enum err why_readers(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    ledger_access(engine, client, "why");
    ledger_access_asked(engine, client, 0, ask->name);
    return answer(engine, client, frame, ask->name, NULL, ask->name);
}

enum err why_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_why *ask = frame->record;
    const struct bytes id = ask->id, name = ask->to;
    struct target target;
    if (!target_read(engine, name, &target))
        return server_refuse_as(client, ERR_NOT_FOUND, "why.target",
                                WITH(name, bytes_of(name.data, name.size < 64 ? name.size : 64)));
    if (client->principal.role != BY_LOGIN) {
        ledger_access(engine, client, "why");
        ledger_access_asked(engine, client, 0, id);
    }
    return answer(engine, client, frame, id, &target, name);
}
