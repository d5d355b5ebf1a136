#include "node/apps/hits/engine/offers.h"

#include "gossip/core/carriers.h"
#include "gossip/core/keep.h"
#include "gossip/statements/offer.h"
#include "node/access/access_files.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/apps/hits/engine/filters.h"
#include "node/apps/hits/engine/hit_budgets.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define LOOK_MS 1000
/* New keys cost every member the whole list, so the erasures of some hours share them. */
#define GRACE_MS       (20 * HOUR_MS)
#define ALARM_PAUSE_MS 5000          /* between the news of an alarm's list, which do not wait for the hour */
#define KEEP_MS        (3 * HOUR_MS) /* a link outlasts two news that are lost */

/* --- who may --- */

bool community_open(const struct engine *engine, const struct group_known *known) {
    return known && known->group && !group_hidden(known) && group_has_us(engine, known) && !bond_suspended(engine, known->id) &&
           group_phase(known, engine_wall_ms(engine)) == ROSTER_RUNNING;
}

struct group_known *community_of(const struct engine *engine, const uint8_t id[static HASH_BYTES]) {
    const struct groups *groups = groups_of(engine);
    struct group_known *known = groups_find(engine, id);
    uint8_t derived[HASH_BYTES];
    for (size_t i = 0; !known && i < groups->count; i++) {
        offered_id(derived, groups->list[i]->id, true);
        if (memcmp(derived, id, HASH_BYTES) == 0) known = groups->list[i];
    }
    return known;
}

bool community_shares(const struct engine *engine, const uint8_t group_id[static HASH_BYTES],
                      const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct group_known *known = community_of(engine, group_id);
    return community_open(engine, known) && group_standing(engine, known, agency_id) == ROSTER_MEMBER &&
           engine_agency(engine, agency_id) && !partner_suspended(engine, agency_id);
}

const uint8_t *community_next(const struct engine *engine, const struct group_known *known, size_t *at) {
    while (known && known->group && *at < known->group->roster.member_count) {
        const uint8_t *id = known->group->roster.members[(*at)++].agency_id;
        if (!agency_is_own(engine, id) && group_standing(engine, known, id) == ROSTER_MEMBER) return id;
    }
    return NULL;
}

enum tlp community_label(const struct engine *engine, const struct group_known *known, enum tlp label_max) {
    struct follow_terms terms;
    if (follows_group(engine, known->id, &terms)) label_max = MIN(label_max, terms.label_max);
    return MIN(label_max, group_ceiling(known));
}

void offer_decide(struct verdict *out, struct engine *engine, const struct offered *offered,
                  const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct marks marks = {.group = bytes_of(offered->group_id, HASH_BYTES)};
    const struct policy_object value = {.tlp = offered->tlp, .type = bytes_of_text("indicator"), .marks = &marks};
    struct policy_facts facts;
    const bool shares = community_shares(engine, offered->group_id, agency_id);
    if (!shares || (offered->incidents && !agency_has_level(engine, agency_id))) {
        *out = (struct verdict){.rule = shares ? LEVEL_RULE : "reader.untrusted"};
        snprintf(out->reason, sizeof out->reason, "%s", hit_outcome_text(shares ? HIT_OLDER_RELEASE : HIT_NOT_TRUSTED));
        return;
    }
    policy_context_fill(&facts, engine, POLICY_PUBLISH, agency_id);
    facts.reader.exception = false;
    policy_decide(out, &value, &facts.reader, &facts.context);
}

static bool policy_allows(struct engine *engine, const struct offer *offer, const uint8_t *agency_id) {
    struct verdict verdict;
    offer_decide(&verdict, engine, &offer->offered, agency_id);
    return verdict.allow;
}

bool offer_allows(struct engine *engine, const struct offer *offer, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return (!offer->offered.incidents || alarm_peer_of(engine, &offer->alarm, agency_id)) &&
           policy_allows(engine, offer, agency_id);
}

/* --- news --- */

static bool listens(const struct engine *engine, const uint8_t *agency_id, const uint8_t *node_id) {
    const struct agency_node *node = agency_node_find(engine_agency(engine, agency_id), node_id);
    return node && node->endpoint_count > 0;
}

static void link_keep(struct engine *engine, const uint8_t *node_id) {
    if (!gossip_route(engine->gossip, node_id).possible) gossip_keep(engine->gossip, node_id, KEEP_MS);
}

/* Unless it is for `all`, only the peers of an alarm get it to whom it is owed. */
static void news_send(struct engine *engine, const struct offer *offer, struct schema_list filters, bool all) {
    SCOPED struct buf greeting = {};
    const struct group_known *known = groups_find(engine, offer->offered.group_id);
    struct offer_news news = {.filters = filters};
    struct store_batch *batch = store_batch_new(engine->store);
    memcpy(news.group_id, offer->offered.id, HASH_BYTES);
    const bool greets = offer->offered.incidents && filters.count > 0;
    if (greets && hit_filter_write(&greeting, &(struct hit_filter){.kind = COMPARISON_DOMAIN}) != OK) all = false;
    size_t at = 0;
    for (const uint8_t *id; (id = community_next(engine, known, &at));) {
        const struct hit_address to = hit_address_of(id, NULL);
        const struct alarm_peer *peer = alarm_peer_of(engine, &offer->alarm, id);
        if ((!all && !(peer && peer->owed)) || !policy_allows(engine, offer, id)) continue;
        news.filters = greets && !peer ? (struct schema_list){1, bytes_of_buf(&greeting)} : filters;
        /* A member that misses the news fetches when it asks. */
        if (hit_send(engine, batch, &to, OFFER_NEWS_TYPE, offer_news_schema(), &news) != OK || filters.count == 0) continue;
        /* Nobody can dial a node that only dials out, so it keeps a link to each node that may ask and has no pipe to it. */
        const struct agency *agency = listens(engine, engine->agency_id, engine->node_id) ? NULL : engine_agency(engine, id);
        for (size_t i = 0; agency && i < agency->node_count; i++) link_keep(engine, agency->nodes[i].id);
    }
    store_commit(engine->store, batch, 0);
}

static uint64_t tags_count(const struct offer *offer) {
    uint64_t count = 0;
    for (size_t kind = 1; kind < COMPARISON_KIND_COUNT; kind++) count += offer->list->now->filters[kind].head.tag_count;
    return count;
}

/* An alarm's peers do not ask again, so they need news of each change. Is some due now? */
static bool peers_wait(struct engine *engine, struct offer *offer) {
    bool changed = tags_count(offer) != offer->told_tags, owed = false;
    for (const struct tag_filter *filter = offer->list->now->filters; filter < offer->list->now->filters + COMPARISON_KIND_COUNT;
         filter++)
        changed |= filter->grown || filter->gone.size > 0;
    for (size_t i = 0; i < offer->alarm.peer_count; i++) owed |= offer->alarm.peers[i].owed |= changed;
    if (owed && engine_monotonic_ms(engine) < offer->told_ms + ALARM_PAUSE_MS)
        engine_wake_at(engine, offer->told_ms + ALARM_PAUSE_MS);
    return owed && engine_monotonic_ms(engine) >= offer->told_ms + ALARM_PAUSE_MS;
}

/* Members hear of new keys at once, and otherwise hourly. An answer names the newest filter, so no withdrawal waits for that. */
static void news_work(struct engine *engine, struct offer *offer) {
    const uint8_t *key = offer->list->now->filters[COMPARISON_DOMAIN].head.public_key;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    SCOPED struct buf heads = {0};
    uint32_t count = 0;
    bool waits = false;
    if (memcmp(offer->told, key, VOPRF_POINT_BYTES) != 0) offer->news_ms = MIN(offer->news_ms, now_ms);
    const bool all = now_ms >= offer->news_ms, owed = peers_wait(engine, offer);
    if (offer->alarm.peer_count > 0 && !tag_list_ready(offer->list, now_ms)) engine_wake_at(engine, now_ms + LOOK_MS);
    if (!(all || owed) || !tag_list_ready(offer->list, all ? offer->news_ms : offer->told_ms) || engine->unbriefed) return;
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++) {
        const enum err err = member_budget(kind) > 0 ? tag_list_seal(engine, offer->list, kind) : ERR_RANGE;
        waits |= err == ERR_BUSY;
        if (err == OK) count += hit_filter_write(&heads, &offer->list->now->filters[kind].head) == OK;
    }
    if (!waits && !heads.failed) news_send(engine, offer, (struct schema_list){count, bytes_of_buf(&heads)}, all);
    if (waits) return;
    for (size_t i = 0; i < offer->alarm.peer_count; i++) offer->alarm.peers[i].owed = false;
    offer->told_tags = tags_count(offer);
    offer->told_ms = now_ms;
    memcpy(offer->told, key, VOPRF_POINT_BYTES);
    if (all) offer->news_ms = now_ms + HOUR_MS;
}

void offers_news(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct hit_address holder = hit_address_of(seen->agency_id, seen->node_id);
    struct offer_news news;
    (void)batch;
    if (!hit_from_partner(engine, seen) || !offer_news_read(&news, seen->item->text)) return;
    if (!community_shares(engine, news.group_id, seen->agency_id)) return;
    const bool of_alarm = !groups_find(engine, news.group_id);
    struct offer *own = of_alarm ? offer_to(engine, news.group_id) : nullptr;
    if (of_alarm && (!own || !policy_allows(engine, own, seen->agency_id))) return;
    if (!own || alarm_news(engine, &own->alarm, &holder, news.filters))
        filters_expect(engine, &holder, news.group_id, news.filters);
    if (news.filters.count > 0 && !listens(engine, seen->agency_id, seen->node_id)) link_keep(engine, seen->node_id);
}

/* --- the offers --- */

struct offer *offer_to(const struct engine *engine, const uint8_t id[static HASH_BYTES]) {
    const struct offers *offers = offers_of(engine);
    for (size_t i = 0; i < offers->count; i++)
        if (memcmp(offers->list[i]->offered.id, id, HASH_BYTES) == 0) return offers->list[i];
    return NULL;
}

static void offer_drop(struct engine *engine, size_t index) {
    struct offers *offers = offers_of(engine);
    struct offer *offer = offers->list[index];
    offers->list[index] = offers->list[--offers->count];
    tag_list_free(engine, offer->list);
    offered_close(&offer->offered);
    alarm_free(&offer->alarm);
    free(offer);
}

static struct offer *offer_add(struct engine *engine) {
    struct offers *offers = offers_of(engine);
    struct offer **grown = array_room(offers->list, offers->count, &offers->capacity, sizeof(struct offer *));
    if (grown) offers->list = grown;
    struct offer *offer = grown ? calloc(1, sizeof *offer) : NULL;
    if (offer) offer->list = tag_list_new(engine, offered_read, &offer->offered, GRACE_MS);
    if (offer && offer->list) return offers->list[offers->count++] = offer;
    free(offer);
    engine_fail(engine, "out of memory for an offer to a community");
    return NULL;
}

static uint64_t basis_of(const struct engine *engine, const struct offered *offered) {
    const struct policy_names *own = &engine->policy.own_identities;
    uint64_t hash = hashtable_hash(bytes_of_buf(&offered->encoded)) + concerns_stamp(engine) * (TLP_RED + 1) + offered->tlp;
    /* A constituent without hosts changes no stamp, and its incidents' values may be offered from then on. Nor does a
       contact, whose name and domain must leave the list. */
    const struct constituents *table = constituents_of(engine);
    if (offered->incidents) hash += table->generation;
    for (size_t i = 0; offered->incidents && i < table->count; i++) hash = fnv_add(hash, table->rows[i].contact);
    for (size_t i = 0; i < own->count; i++) hash = fnv_add(hash, bytes_of_text(own->names[i]));
    return hash;
}

/* Terms that this release cannot read offer nothing. */
static void offer_follow(struct engine *engine, const struct group_known *known, const uint8_t *id, struct bytes terms) {
    const bool incidents = memcmp(id, known->id, HASH_BYTES) != 0;
    struct offer *offer = offer_to(engine, id);
    if (!offer || !bytes_equal(bytes_of_buf(&offer->offered.encoded), terms)) {
        struct offered offered;
        const bool good = offered_open(&offered, known->id, incidents, terms) == OK && (offer || (offer = offer_add(engine)));
        offered_close(good ? &offer->offered : &offered);
        if (!good) return;
        offer->offered = offered;
    }
    offer->used = true;
    offer->offered.tlp = community_label(engine, known, offer->offered.terms.label_max);
    neverblock_fresh(engine);
    const uint64_t basis = basis_of(engine, &offer->offered);
    if (basis == offer->basis) return;
    buf_free(&offer->offered.cleared);
    offered_doubt(&offer->offered);
    alarm_doubt(&offer->alarm);
    tag_list_lost(engine, offer->list, true);
    offer->review_ms = engine_monotonic_ms(engine) + HOUR_MS;
    offer->basis = basis;
}

void offers_look(struct engine *engine) {
    struct offers *offers = offers_of(engine);
    struct access_line line;
    offers->due_ms = engine_monotonic_ms(engine) + LOOK_MS;
    for (size_t i = 0; i < offers->count; i++) offers->list[i]->used = false;
    for (size_t at = 0; answerer_is_here(engine) && access_each(engine, ACCESS_OFFER, &at, &line); at++) {
        const struct group_known *known = line.key.size == HASH_BYTES ? community_of(engine, line.key.data) : NULL;
        if (line.text.size > 0 && community_open(engine, known)) offer_follow(engine, known, line.key.data, line.text);
    }
    for (size_t i = offers->count; i-- > 0;) {
        if (offers->list[i]->used) continue;
        if (answerer_is_here(engine)) news_send(engine, offers->list[i], (struct schema_list){0}, true);
        offer_drop(engine, i);
    }
    alarms_lapse(engine);
}

/* --- changes of the objects --- */

static bool may_be_listed(const struct offer *offer, const struct item *item) {
    SCOPED struct buf keys = {0};
    enum comparison_kind kind;
    struct bytes key;
    offered_keys(&keys, item);
    bool listed = keys.failed;
    for (struct bytes left = bytes_of_buf(&keys); !listed && tag_keys_next(&left, &kind, &key);)
        listed = tag_list_may_have(offer->list, kind, key);
    return listed;
}

static struct ends candidate_ends(struct engine *engine, const struct item *item) {
    uint8_t author[AGENCY_ID_BYTES];
    kept_author(author, engine, item);
    return ends_of(engine, (struct object_name){author, item->id});
}

/* An agency erases its own objects by a recall, so only the object's ends tell the two apart. */
static bool is_erased(struct engine *engine, const struct withdrawn *object) {
    const struct ends ends = candidate_ends(engine, object->item);
    bool erased = ends.err != OK || (object->cause != TOMBSTONE_RECALL && object->cause != TOMBSTONE_EXPIRY);
    for (size_t i = 0; i < ends.count; i++) erased |= ends.list[i].kind == END_ERASED;
    return erased;
}

void offers_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct offers *offers = offers_of(engine);
    (void)batch;
    for (size_t i = 0; i < offers->count; i++)
        offers->list[i]->narrowed |=
            !offers->list[i]->offered.incidents && offered_binds_others(engine, &offers->list[i]->offered, object->item);
    if (offers->count == 0 || !offered_candidate(engine, object->item)) return;
    for (size_t i = 0; i < offers->count; i++) {
        struct offer *offer = offers->list[i];
        if (offer->offered.incidents) continue;
        offer->arrived = object->cursor;
        if (!offer->narrowed)
            offer->narrowed = may_be_listed(offer, object->item) && offered_doubtful(engine, &offer->offered, object->item);
        /* A correction may have recalled the weaker version first. */
        if (!offer->erased && candidate_ends(engine, object->item).count > 0)
            offer->erased = offered_doubtful(engine, &offer->offered, object->item);
    }
}

void offers_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    const struct offers *offers = offers_of(engine);
    (void)batch;
    if (offers->count == 0 || !offered_candidate(engine, object->item)) return;
    for (size_t i = 0; i < offers->count; i++) {
        struct offer *offer = offers->list[i];
        if (offer->offered.incidents) continue;
        offered_ended(&offer->offered, object->item);
        if (!offer->ended) offer->ended = may_be_listed(offer, object->item);
        if (!offer->erased) offer->erased = is_erased(engine, object);
    }
}

enum err offers_person(struct person_query *query) {
    const struct offers *offers = offers_of(query->engine);
    for (size_t i = 0; query->eraser && i < offers->count; i++) offers->list[i]->erased = true;
    return OK;
}

/* New keys make every peer ask about all its values again. So closing an incident only withdraws its values, and they come with
   an erasure, a stricter label, or a record that is taken out. */
static void incidents_follow(struct engine *engine, struct offer *offer) {
    bool lost = false, strict = false, added = false;
    for (const struct case_entry *entry; (entry = case_entry_after(engine, offer->followed)); offer->followed = entry->number) {
        const struct case_row *row = &entry->row;
        const bool replaces = entry->label_before != TLP_NONE;
        if (row->kind > CASE_ROW_ERASURE && row->kind != NOTE_INCIDENT) continue;
        if (row->kind != CASE_ROW_ERASURE && !case_row_find(engine, row->case_id, NOTE_INCIDENT, nullptr, &(struct case_row){}))
            continue;
        added |= row->kind == CASE_ROW_RECORD;
        lost |= replaces || row->kind == NOTE_INCIDENT;
        strict |= row->kind == CASE_ROW_ERASURE ||
                  (replaces && (row->kind == CASE_ROW_RECORD || case_row_label(row) > entry->label_before));
    }
    if (added) tag_list_added(engine, offer->list);
    if (!lost && !strict) return;
    tag_list_lost(engine, offer->list, strict);
    alarm_doubt(&offer->alarm);
}

static void changes_follow(struct engine *engine, struct offer *offer) {
    const struct offers *offers = offers_of(engine);
    const bool cases = offer->offered.terms.cases.size > 0;
    /* A pass must find the store as the change has left it. */
    if (offer->ended || offer->narrowed) {
        engine_settle(engine);
        if (offer->narrowed) offered_doubt(&offer->offered);
        tag_list_lost(engine, offer->list, offer->narrowed);
    }
    if (offer->erased) tag_list_forget(engine, offer->list);
    offer->ended = offer->erased = offer->narrowed = false;
    if (offer->arrived != 0 && offer->arrived < store_cursor_end(engine->store)) {
        tag_list_added(engine, offer->list);
        offer->arrived = 0;
    }
    if (cases && offers->case_losses != cases_losses(engine)) tag_list_lost(engine, offer->list, true);
    if (cases && offers->case_changes != cases_changes(engine)) tag_list_added(engine, offer->list);
    if (offer->offered.incidents) incidents_follow(engine, offer);
    if (engine_monotonic_ms(engine) < offer->review_ms) return;
    alarm_doubt(&offer->alarm);
    offered_doubt(&offer->offered);
    tag_list_review(offer->list);
    offer->review_ms = engine_monotonic_ms(engine) + HOUR_MS;
}

void offers_work(struct engine *engine) {
    struct offers *offers = offers_of(engine);
    if (engine_monotonic_ms(engine) >= offers->due_ms) offers_look(engine);
    for (size_t i = 0; i < offers->count; i++) {
        changes_follow(engine, offers->list[i]);
        news_work(engine, offers->list[i]);
        if (offers->list[i]->offered.incidents) alarm_work(engine, &offers->list[i]->alarm, &offers->list[i]->offered);
    }
    offers->case_losses = cases_losses(engine);
    offers->case_changes = cases_changes(engine);
}

void offers_free(struct engine *engine) {
    while (offers_of(engine)->count > 0) offer_drop(engine, 0);
    free(offers_of(engine)->list);
    *offers_of(engine) = (struct offers){0};
}
