/* The requests that make, count and end an offer to a community. */
#include "node/apps/hits/engine/offer_ask.h"

#include "node/apps/hits/requests.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/apps/hits/engine/hit_budgets.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <sys/param.h>

#define GROUP_PREFIX "group:"
#define BUSY_MS      50

static struct bytes group_name_of(struct bytes typed) {
    const size_t size = strlen(GROUP_PREFIX);
    const bool prefixed = typed.size >= size && memcmp(typed.data, GROUP_PREFIX, size) == 0;
    return prefixed ? bytes_of(typed.data + size, typed.size - size) : typed;
}

enum err community_named(struct engine *engine, struct client *client, struct bytes name, struct group_known **out) {
    const enum err err = group_to_act_on(engine, client, group_name_of(name), community_open, out);
    if (err != OK) return err;
    if (client->principal.role != BY_LOGIN && !scope_takes(&client->principal.scope, bytes_of((*out)->id, HASH_BYTES)))
        return server_refuse_as(client, ERR_DENIED, "community.not-given");
    if (group_hidden(*out)) return server_refuse_as(client, ERR_DENIED, "community.hidden", WITH(group, group_name(*out)));
    return community_open(engine, *out) ? OK : server_refuse_as(client, ERR_DENIED, "community.out", WITH(group, group_name(*out)));
}

/* --- counting --- */

void offer_ask_left(struct engine *engine, struct client *client) {
    struct offer_count *count = offer_count_of(client);
    (void)engine;
    offered_close(&count->offered);
    hashtable_free(&count->values);
    *count = (struct offer_count){0};
}

/* Returns the number of members that may ask. */
static uint64_t members_put(struct engine *engine, const struct offered *offered, struct document_rows *refused) {
    const struct group_known *known = groups_find(engine, offered->group_id);
    uint64_t count = 0;
    size_t at = 0;
    for (const uint8_t *id; (id = community_next(engine, known, &at));) {
        struct verdict verdict;
        offer_decide(&verdict, engine, offered, id);
        const enum hit_outcome reach = verdict.allow ? hit_reach(engine, id) : HIT_ANSWERED;
        const bool linkable = reach == HIT_ANSWERED || reach == HIT_OFFLINE;
        count += verdict.allow && linkable;
        if (!verdict.allow || !linkable)
            document_row(refused, KEY("agency", AGENCY(engine, id)),
                         KEY("why", linkable ? verdict.reason : hit_outcome_text(reach)));
    }
    return count;
}

static enum err count_reply(struct engine *engine, struct client *client, const struct offer_count *count) {
    const struct group_known *known = groups_find(engine, count->offered.group_id);
    struct document_rows refused = {0}, left_out = {0};
    struct buf document = {0};
    const uint64_t members = members_put(engine, &count->offered, &refused);
    for (enum offered_gap gap = OMIT_NONE + 1; gap < OMIT_END; gap++)
        if (count->offered.left_out[gap] > 0)
            document_row(&left_out, KEY("objects", count->offered.left_out[gap]), KEY("reason", offered_gap_name(gap)));
    document_map(&document, KEY("address_budget", member_budget(COMPARISON_ADDRESS)),
                 KEY("budget", member_budget(COMPARISON_DOMAIN)), KEY("group", known ? group_name(known) : ""),
                 KEY("left_out", &left_out), KEY("members", members), KEY("offered", count->in_force), KEY("refused", &refused),
                 KEY("tlp", tlp_name(count->offered.tlp)), KEY("values", count->values.count));
    buf_free(&refused.values);
    buf_free(&left_out.values);
    return server_document(client, client->tag, &document);
}

static enum err count_go_on(struct engine *engine, struct client *client) {
    struct offer_count *count = offer_count_of(client);
    struct buf keys = {0};
    enum comparison_kind kind;
    struct bytes key;
    bool ended = false;
    enum err err = offered_read(engine, &count->offered, &count->place, &keys, &ended);
    for (struct bytes left = bytes_of_buf(&keys); !keys.failed && tag_keys_next(&left, &kind, &key);)
        keys.failed = hashtable_note(&count->values, hashtable_hash(key)) == ERR_MEMORY;
    if (keys.failed) err = ERR_MEMORY;
    buf_free(&keys);
    if (err == ERR_BUSY || (err == OK && !ended)) {
        engine_wake_at(engine, err == OK ? 0 : engine_monotonic_ms(engine) + BUSY_MS);
        return OK;
    }
    if (err == OK) err = count_reply(engine, client, count);
    offer_ask_left(engine, client);
    return err;
}

/* --- offering --- */

static enum err cases_read(struct engine *engine, struct client *client, const struct ask_offer *ask, enum tlp tlp,
                           struct buf *out) {
    struct pack_reader names = pack_reader_of(ask->cases.values);
    if (ask->cases.count > OFFER_CASES_MAX) return server_refuse_as(client, ERR_LIMIT, "offer.cases", WITH(most, OFFER_CASES_MAX));
    for (uint32_t i = 0; i < ask->cases.count; i++) {
        struct case_file file;
        const enum err err = case_asked(engine, client, pack_read_str(&names), &file);
        if (err != OK) return err;
        if (file.state != CASE_OPEN) return server_refuse_as(client, ERR_DENIED, "listing.case-closed");
        if (file.tlp > tlp) return server_refuse_as(client, ERR_DENIED, "offer.case-label", WITH(label, tlp_name(tlp)));
        buf_put_raw(out, file.id, CASE_ID_BYTES);
        buf_put_u64(out, file.opened_ms);
    }
    return buf_result(out);
}

static enum err count_open(struct engine *engine, struct client *client, const struct ask_offer *ask, bool incidents) {
    struct offer_count *count = offer_count_of(client);
    struct offer_terms terms = {ask->label_max == TLP_NONE ? TLP_AMBER : ask->label_max, ask->internal, ask->filter, {0}};
    SCOPED struct buf cases = {0}, encoded = {0};
    struct selection selection;
    struct group_known *known;
    offer_ask_left(engine, client);
    if (terms.label_max > TLP_AMBER) return server_refuse_as(client, ERR_DENIED, "offer.label");
    enum err err = community_named(engine, client, ask->group, &known);
    if (err == OK)
        err = selection_read(&selection, engine, client, &(struct selector){.filter = ask->filter, .exit = POLICY_LOCAL});
    if (err != OK) return err;
    selection_free(&selection);
    /* The offer keeps today's label, so that raising the group's does not widen it. */
    terms.label_max = community_label(engine, known, terms.label_max);
    if (terms.internal && terms.label_max < TLP_AMBER)
        return server_refuse_as(client, ERR_DENIED, "offer.internal", WITH(label, tlp_name(terms.label_max)));
    err = cases_read(engine, client, ask, terms.label_max, &cases);
    terms.cases = bytes_of_buf(&cases);
    if (err == OK) err = offer_terms_write(&encoded, &terms);
    if (err == OK) err = offered_open(&count->offered, known->id, incidents, bytes_of_buf(&encoded));
    count->offered.tlp = terms.label_max;
    return err;
}

static enum err terms_set(struct engine *engine, struct client *client, const uint8_t *id, struct bytes terms) {
    const struct bytes key = bytes_of(id, HASH_BYTES);
    struct access_line line;
    origins_asked_by(engine, ACCESS_OFFER, client);
    access_say(engine, ACCESS_OFFER, key, terms, false);
    origins_asked_end(engine, ACCESS_OFFER);
    offers_look(engine);
    return access_said(engine, ACCESS_OFFER, key, &line) && bytes_equal(line.text, terms) ? OK : ERR_IO;
}

enum err offer_ask_count(struct engine *engine, struct client *client, const struct frame *frame) {
    const enum err err = count_open(engine, client, frame->record, false);
    if (err != OK) return err;
    server_later(client, frame->tag, count_go_on);
    return count_go_on(engine, client);
}

enum err offer_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct offer_count *count = offer_count_of(client);
    answerer_look(engine);
    enum err err = count_open(engine, client, frame->record, false);
    if (err == OK) err = terms_set(engine, client, count->offered.id, bytes_of_buf(&count->offered.encoded));
    if (err != OK) return err;
    count->in_force = true;
    server_later(client, frame->tag, count_go_on);
    return count_go_on(engine, client);
}

/* The count would tell a console user of records that the user may not see. */
enum err offer_ask_alarm(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_alarm *ask = frame->record;
    const bool counts = bytes_equal_text(ask->verb, "alarm-count");
    struct offer_count *count = offer_count_of(client);
    if (!(client->principal.rights & RIGHT_CASES)) return server_refuse_as(client, ERR_DENIED, "alarm.right");
    answerer_look(engine);
    enum err err = count_open(engine, client, &(struct ask_offer){.group = ask->group, .label_max = ask->label_max}, true);
    if (err == OK && !counts) err = terms_set(engine, client, count->offered.id, bytes_of_buf(&count->offered.encoded));
    if (err != OK) return err;
    if (client->principal.role != BY_LOGIN) return reply(client, frame, KEY("group", group_name_of(ask->group)));
    count->in_force = !counts;
    server_later(client, frame->tag, count_go_on);
    return count_go_on(engine, client);
}

static bool has_offer(const struct engine *engine, const struct group_known *known, bool incidents) {
    uint8_t id[HASH_BYTES];
    struct access_line line;
    offered_id(id, known->id, incidents);
    return access_said(engine, ACCESS_OFFER, bytes_of(id, HASH_BYTES), &line) && line.text.size > 0;
}

static bool is_offered_to(const struct engine *engine, const struct group_known *known) {
    return has_offer(engine, known, false) || has_offer(engine, known, true);
}

enum err offer_ask_withdraw(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    const bool both = bytes_equal_text(ask->verb, "withdraw");
    struct group_known *known;
    uint8_t id[HASH_BYTES];
    enum err err = group_to_act_on(engine, client, group_name_of(ask->name), is_offered_to, &known);
    if (err != OK) return err;
    if (!(both ? is_offered_to(engine, known) : has_offer(engine, known, true)))
        return server_refuse_as(client, ERR_NOT_FOUND, "offer.none", WITH(group, group_name(known)));
    for (int incidents = !both; err == OK && incidents <= 1; incidents++) {
        offered_id(id, known->id, incidents);
        if (has_offer(engine, known, incidents)) err = terms_set(engine, client, id, bytes_of(NULL, 0));
    }
    return err == OK ? reply(client, frame, KEY("group", group_name(known))) : err;
}

void alarms_put(struct engine *engine, const struct client *client, struct document_rows *rows) {
    const struct groups *groups = groups_of(engine);
    for (size_t i = 0; i < groups->count; i++) {
        const struct group_known *known = groups->list[i];
        if (community_open(engine, known) && scope_takes(&client->principal.scope, bytes_of(known->id, HASH_BYTES)))
            document_row(rows, KEY("alarm", has_offer(engine, known, true)), KEY("group", group_name(known)));
    }
}

/* --- the state --- */

static const char *offer_state(const struct engine *engine, const struct group_known *known, const struct offer *offer) {
    if (!community_open(engine, known)) return "not in effect: the group does not run, or this agency is no member";
    if (!answerer_is_here(engine)) return "see the node that answers";
    if (!offer || offer->list->now->failed) return "not in effect: it cannot be read";
    return !offer->list->now->whole ? "being listed" : offer->list->next ? "listed; new keys are being made" : "listed";
}

void offers_put(struct engine *engine, struct document_rows *rows) {
    struct access_line line;
    struct offer_terms terms;
    offers_look(engine);
    for (size_t at = 0; access_each(engine, ACCESS_OFFER, &at, &line); at++) {
        const struct group_known *known = line.key.size == HASH_BYTES ? community_of(engine, line.key.data) : NULL;
        if (!known || !offer_terms_read(&terms, line.text)) continue;
        const struct offer *offer = offer_to(engine, line.key.data);
        const bool incidents = memcmp(line.key.data, known->id, HASH_BYTES) != 0;
        uint64_t values = 0, peers = 0;
        for (size_t i = 0; offer && i < offer->alarm.peer_count; i++)
            peers += offer_allows(engine, offer, offer->alarm.peers[i].address.agency_id);
        for (size_t kind = 1; offer && kind < COMPARISON_KIND_COUNT; kind++) values += offer->list->now->filters[kind].listed.count;
        document_row(rows, KEY("cases", terms.cases.size / OFFER_CASE_BYTES), KEY("filter", terms.filter),
                     KEY("group", group_name(known)), KEY_IF(incidents, KEY("incidents", incidents)),
                     KEY("internal", terms.internal), KEY_IF(incidents, KEY("peers", peers)),
                     KEY("state", offer_state(engine, known, offer)),
                     KEY("tlp", tlp_name(community_label(engine, known, terms.label_max))), KEY("values", values));
    }
}
