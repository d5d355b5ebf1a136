/* The reach of an object: who would get it, who has it, and who has erased it after a recall (node/control/requests_reach.h). What
   was sent and what the policy would allow now are separate answers. Where this node cannot know, the answer says so. */
#include "gossip/core/delivery.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/control/answer.h"
#include "node/control/requests_reach.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/query/why.h"
#include "node/engine/holdings/recall/receipts/recall_guests.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/formats/json/document_open.h"
#include "node/store/keys.h"
#include "node/engine/base/runtime/health.h"
#include "node/engine/serving/query/arrival.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PROBES_MS      12000 /* a dial that is not answered has failed by then */
#define PROBES_LOOK_MS 100
#define RECEIPTS_MAX   2048 /* most receipts that are listed for one object; all count as waiting */

static bool linked(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return guest_is(agency_id) || gossip_delivery(engine->gossip, agency_id, 0) != DELIVERY_UNLINKED; /* a guest is never offline */
}

static bool same(const uint8_t *agency_id, const uint8_t *other) { return memcmp(agency_id, other, AGENCY_ID_BYTES) == 0; }

/* --- before sending --- */

enum err reach_ask_partners(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows agencies = {0}, groups = {0};
    for (size_t i = 0; i < addressee_count(engine); i++)
        document_row(&agencies, KEY("agency", addressee_at(engine, i)->name),
                     KEY_IF(guest_is(addressee_at(engine, i)->agency_id), KEY("guest", (bool)true)),
                     KEY("linked", linked(engine, addressee_at(engine, i)->agency_id)));
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (group_phase(known, engine_wall_ms(engine)) == ROSTER_RUNNING &&
            group_standing(engine, known, engine->agency_id) == ROSTER_MEMBER &&
            scope_takes(&client->principal.scope, bytes_of(known->id, HASH_BYTES)))
            document_row(&groups, KEY("label", tlp_name(group_ceiling(known))), KEY("name", group_name(known)));
    }
    enum err err = reply(client, frame, KEY("agencies", &agencies), KEY("groups", &groups));
    buf_free(&agencies.values);
    buf_free(&groups.values);
    return err;
}

/* Adds a row that says whether the policy would let one agency have a planned object. An agency that the user has not chosen is
   judged as if it were added to the chosen recipients. */
static void planned_put(struct engine *engine, struct document_rows *rows, const struct publication *publication,
                        const struct policy_object *object, size_t index) {
    const uint8_t *agency_id = addressee_at(engine, index)->agency_id;
    struct policy_facts facts;
    struct verdict verdict;
    bool chosen = false;
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES)
        chosen = chosen || same(publication->agencies.data + at, agency_id);
    policy_context_fill(&facts, engine, POLICY_PUBLISH, agency_id);
    facts.reader.recipients = publication->recipients + !chosen;
    facts.reader.named = publication->named || !chosen;
    policy_decide(&verdict, object, &facts.reader, &facts.context);
    document_row(rows, KEY("agency", addressee_at(engine, index)->name), KEY("chosen", chosen),
                 KEY_IF(guest_is(agency_id), KEY("guest", (bool)true)), KEY("linked", linked(engine, agency_id)),
                 KEY("may", verdict.allow), KEY("reason", verdict.reason), KEY("rule", verdict.rule));
}

enum err reach_ask_planned(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_planned *ask = frame->record;
    struct refusal refusal;
    struct marks marks;
    struct document_rows rows = {0};
    SCOPED struct buf audience = {0};
    if (marks_decode(&marks, ask->marks) != OK) return server_refuse_as(client, ERR_FORMAT, "object.marks-malformed");
    struct publication *publication = calloc(1, sizeof *publication);
    if (!publication) return ERR_MEMORY;
    publication->named = true;
    publication->user.exit = principal_exit(&client->principal);
    publication->user.replace_scope = client->principal.scope;
    enum err err =
        ask->recipients.size > 0 ? recipients_resolve(engine, publication, &ask->recipients, 1, &audience, &refusal) : OK;
    const struct group_known *group = publication->group_set ? groups_find(engine, publication->group_id) : NULL;
    marks.group = bytes_of(group ? group->id : NULL, group ? HASH_BYTES : 0);
    const struct policy_object object = {.tlp = ask->tlp, .type = ask->type, .marks = marks_empty(&marks) ? NULL : &marks};
    for (size_t i = 0; err == OK && i < addressee_count(engine); i++) planned_put(engine, &rows, publication, &object, i);
    err = err == OK ? reply(client, frame, KEY("agencies", &rows), KEY("hidden", (bool)(group && !group->group)))
                    : server_refuse_with(client, err, &refusal);
    publisher_drop(engine, publication);
    free(publication);
    buf_free(&rows.values);
    return err;
}

/* --- asking the partners --- */

static enum err probes_go_on(struct engine *engine, struct client *client) {
    const uint64_t since_ms = reach_asking_of(client)->since_ms, now_ms = engine_monotonic_ms(engine);
    struct gossip_peer_view view;
    uint64_t open = 0;
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) {
        gossip_peer_view(engine->gossip, i, &view);
        open += !health_tried(engine, &view, since_ms);
    }
    if (open == 0 || now_ms >= since_ms + PROBES_MS) return server_counts(client, client->tag, &open, 1);
    engine_wake_at(engine, now_ms + PROBES_LOOK_MS);
    return OK;
}

/* All partners are probed, whoever the recipients are: an observer of the dials learns no audience. */
enum err reach_ask_probe(struct engine *engine, struct client *client, const struct frame *frame) {
    struct gossip_peer_view view;
    reach_asking_of(client)->since_ms = engine_monotonic_ms(engine);
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) {
        gossip_peer_view(engine->gossip, i, &view);
        health_probe(engine, view.node_id, 0);
    }
    gossip_delivery_ask(engine->gossip);
    server_later(client, frame->tag, probes_go_on);
    engine_wake_at(engine, 0);
    return OK;
}

const char *reach_arrival(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], const struct sent *sent,
                          bool answered) {
    if (answered) return "received";
    if (strcmp(sent->state, "no") == 0) return "";
    if (sent->fetched)
        return strcmp(sent->fetched, "yes") == 0 ? "received" : strcmp(sent->fetched, "no") == 0 ? "not yet" : "unknown";
    const char *arrival = health_arrival(engine, agency_id, sent->block);
    return strcmp(sent->state, "waits") == 0 && strcmp(arrival, "unknown") == 0 ? "not yet" : arrival;
}

/* --- a stored object --- */

struct stored {
    struct engine *engine;
    struct bytes id;
    uint64_t cursor;
    uint8_t author[AGENCY_ID_BYTES];
    enum tlp tlp;
    unsigned labels; /* that the client may read, as bits */
    bool own;
    bool hidden; /* it went to a hidden group, whose admins pass it on to members that this node does not know */
    struct sightings_told sightings;
};

/* The agency that this one has permitted to pass the object on to `reader`; "" if there is none. */
static const char *passed_by(const struct stored *stored, const uint8_t *reader) {
    struct permission_row row;
    for (size_t i = 0; stored->own && (i = dialogue_next(stored->engine, &dialogue_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++)
        if (row.head.of_us && same(row.permit.reader, reader) && bytes_equal(row.permit.object_id, stored->id) &&
            row.head.state != PERMISSION_ASKED && row.head.state != PERMISSION_DENIED)
            return engine_agency_name(stored->engine, row.head.other);
    return "";
}

static uint64_t sightings_by(const struct stored *stored, const char *agency) {
    struct pack_reader reader = pack_reader_of(stored->sightings.by.values);
    struct sighter_told told;
    for (uint32_t i = 0; i < stored->sightings.by.count && schema_next(&told, sighter_told_schema(), &reader); i++)
        if (bytes_equal_text(told.name, agency)) return told.counts[SIGHTING_SEEN];
    return 0;
}

/* Of another agency's object this node knows only the author, who passed it on to this agency, and to whom this node passed it. */
static const char *foreign_state(const struct stored *stored, const struct object_view *view, const uint8_t *agency_id) {
    if (list_is_author(view->author)) return "no";
    if (same(agency_id, view->author)) return "author";
    if (view->via && same(agency_id, view->via)) return "via";
    return reshare_passed(stored->engine, stored->id, stored->author, agency_id) ? "yes" : "unknown";
}

static void stored_put(const struct stored *stored, struct why *why, struct document_rows *rows, size_t index) {
    struct engine *engine = stored->engine;
    const uint8_t *agency_id = addressee_at(engine, index)->agency_id;
    const char *name = addressee_at(engine, index)->name;
    const struct verdict verdict = same(agency_id, stored->author) ? WHY_AUTHOR : *why_decide(why, engine, agency_id);
    struct object_view view;
    if (object_view_at(engine, &view, stored->cursor) != OK) return;
    struct sent sent = {.state = stored->own ? "" : foreign_state(stored, &view, agency_id)};
    if (stored->own || guest_is(agency_id)) sent = why_sent(engine, agency_id, stored->id, &view);
    if (!sent.state[0] || (stored->hidden && strcmp(sent.state, "no") == 0)) sent.state = "unknown";
    const bool confirmed = why_received(engine, agency_id, &sent);
    uint64_t seen_ms = 0;
    const bool receipt = stored->own && alert_receipt_of(engine, stored->id, agency_id, &seen_ms);
    const uint64_t sightings = sightings_by(stored, name);
    const bool received = confirmed || receipt || sightings > 0;
    const struct stored_version *held =
        stored->own ? holders_version_at(engine, stored_rivals(engine, stored->id), agency_id) : NULL;
    const bool other = held && held->version.tlp != stored->tlp && (stored->labels >> held->version.tlp & 1);
    const char *label = other ? tlp_name(held->version.tlp) : "";
    document_row(rows, KEY("agency", name), KEY("arrival", stored->own ? reach_arrival(engine, agency_id, &sent, received) : ""),
                 KEY("linked", linked(engine, agency_id)), KEY("may", verdict.allow),
                 KEY("passed_by", passed_by(stored, agency_id)), KEY("reason", verdict.reason), KEY("received", received),
                 KEY("rule", verdict.rule), KEY("seen_ms", seen_ms), KEY("sent", sent.state),
                 KEY_IF(other, KEY("sent_label", label)), KEY("sightings", sightings));
}

static void object_put(struct engine *engine, const struct principal *principal, struct buf *out, struct bytes id,
                       const struct object_view *view) {
    struct stored stored = {.engine = engine, .id = id, .cursor = view->cursor, .own = same(view->author, engine->agency_id)};
    struct document_rows rows = {0};
    SCOPED struct buf sighters = {0}, encoded = {0};
    struct marks marks;
    const enum tlp tlp = stored.tlp = view->item.tlp;
    for (unsigned each = TLP_CLEAR; each <= TLP_RED; each++)
        stored.labels |= (unsigned)secrecy_shown(engine, principal, &(struct secrecy){.tlp = (enum tlp)each}) << each;
    const bool grouped = marks_decode(&marks, view->item.marks) == OK && marks.group.size == HASH_BYTES;
    const struct group_known *group = grouped ? groups_find(engine, marks.group.data) : NULL;
    stored.hidden = group && !group->group;
    memcpy(stored.author, view->author, AGENCY_ID_BYTES);
    buf_put(&encoded, view->item.marks);
    sighting_totals(engine, &stored.sightings, &sighters, view, TLP_NONE);
    struct object_view again; /* other pages have been read */
    if (object_view_at(engine, &again, stored.cursor) == OK) {
        struct why why;
        why_begin(&why, engine, &again);
        for (size_t i = 0; i < addressee_count(engine); i++) stored_put(&stored, &why, &rows, i);
        why_end(&why);
    }
    document_keys(out, KEY("agencies", &rows), KEY("author", AGENCY(engine, stored.author)),
                  KEY("group", group ? group_name(group) : ""), KEY("label", tlp_name(tlp)),
                  KEY_HEX("marks", encoded.data, encoded.size), KEY("own", stored.own));
    out->failed |= encoded.failed;
    buf_free(&rows.values);
}

/* --- a recall --- */

struct recall_view {
    struct engine *engine;
    const struct principal *principal;
    struct document_rows receipts;
    struct bytes id;
    struct buf reason;
    uint64_t since_ms, waiting;
};

static void receipt_put(void *context, const struct recall_reader *reader) {
    struct recall_view *recalled = context;
    const struct receipt *receipt = &reader->receipt;
    if (reader->maker) return;
    recalled->waiting += reader->outlook == OUTLOOK_AWAITED;
    if (recalled->receipts.count == RECEIPTS_MAX) return;
    const bool keeps = recall_guest_keeps(recalled->engine, reader, recalled->id);
    document_row(&recalled->receipts, KEY("agency", reader->agency ? reader->agency : CONTROL_NAMELESS),
                 KEY("erased_ms", receipt->erased_ms), KEY("state", keeps ? RECALL_GUEST_KEEPS : reader->state),
                 KEY("through", receipt->index != RECEIPT_DIRECT ? AGENCY(recalled->engine, receipt->via) : ""),
                 KEY("withdrawn_ms", receipt->withdrawn_ms));
}

static enum err recall_take(struct recall_view *recalled, struct bytes id) {
    struct object_recall recall = {0};
    enum err err = object_recall_get(recalled->engine, id, &recall);
    for (size_t i = 0; err == OK && i < recall.count; i++) {
        const struct recalled_from *from = &recall.blocks[i];
        if (!secrecy_shown(recalled->engine, recalled->principal, &from->source)) continue;
        if (from->time_ms >= recalled->since_ms) {
            recalled->since_ms = from->time_ms;
            buf_clear(&recalled->reason);
            buf_put(&recalled->reason, bytes_of_buf(&from->reason));
        }
        err = recall_readers(recalled->engine, from->block, receipt_put, recalled);
    }
    recalled->waiting += recall.awaited_count;
    object_recall_free(&recall);
    return err;
}

/* Who has a kept object is told by its copy, which takes the place of `view` if there is one. `id` gets the id of either. */
static enum err copy_take(struct engine *engine, const struct principal *principal, struct object_view *view,
                          char id[static ITEM_ID_BYTES_MAX + 1]) {
    const uint64_t original = view->cursor;
    snprintf(id, ITEM_ID_BYTES_MAX + 1, "%.*s", (int)view->item.id.size, (const char *)view->item.id.data);
    if (!originals_copy(engine, bytes_of_text(id), view) || !object_shown(engine, principal, view))
        return object_view_at(engine, view, original);
    snprintf(id, ITEM_ID_BYTES_MAX + 1, "%.*s", (int)view->item.id.size, (const char *)view->item.id.data);
    return OK;
}

enum err reach_ask_object(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    struct recall_view recalled = {.engine = engine, .principal = &client->principal, .id = ask->name};
    struct object_view view;
    struct buf document = {0};
    char id[ITEM_ID_BYTES_MAX + 1];
    ledger_access(engine, client, "why");
    ledger_access_asked(engine, client, 0, ask->name);
    const bool of_us = ask->note.size == 0 || bytes_equal_text(ask->note, engine->own_name);
    enum err err = of_us ? recall_take(&recalled, ask->name) : OK;
    if (err == OK) err = exchange_object(engine, client, ask->name, ask->note, &view);
    const bool kept = err == OK && list_is_author(view.author);
    if (kept && !of_us) err = recall_take(&recalled, ask->name);
    if (kept && err == OK) err = copy_take(engine, &client->principal, &view, id);
    const bool stored = err == OK, recall = recalled.since_ms != 0 && (!stored || author_is_ours(engine, view.author));
    if (stored || (recall && err == ERR_NOT_FOUND)) {
        const size_t map = document_open(&document);
        if (stored) object_put(engine, &client->principal, &document, kept ? bytes_of_text(id) : ask->name, &view);
        if (recall)
            document_keys(&document, KEY("reason", bytes_of_buf(&recalled.reason)), KEY("recalled_ms", recalled.since_ms),
                          KEY("receipts", &recalled.receipts), KEY("waiting", recalled.waiting));
        document_close(&document, map);
        err = server_document(client, frame->tag, &document);
    }
    buf_free(&recalled.receipts.values);
    buf_free(&recalled.reason);
    return err;
}
