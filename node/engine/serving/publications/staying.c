#include "node/engine/serving/publications/staying.h"

#include "node/engine/holdings/objects/holders.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/holdings/recall/ends/narrow.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/correction.h"
#include "node/formats/table/generate.h"
#include "node/store/read_failures.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdlib.h>
#include <string.h>

/* A publication of the object. */
struct claim {
    struct publication_head head;
    uint32_t version;
    bool recalled;
};

/* A shown version of the object. */
struct shown {
    const struct stored_version *held;
    uint32_t version;
    bool listed; /* a value of a list: each list has a version of its own, and none replaces another */
    bool corrects;
    struct holders holders;
};

struct weighing {
    struct engine *engine;
    struct staying *out;
    struct claim *claims;
    struct shown *shown; /* the newest first */
    size_t claim_count, shown_count;
    bool ended; /* the object has ends, so a publication's readers may have lost it */
};

static void stays_clear(struct staying *staying) {
    for (size_t i = 0; i < staying->count; i++) {
        buf_free(&staying->list[i].agencies);
        buf_free(&staying->list[i].withheld);
    }
    *staying = (struct staying){.list = staying->list, .capacity = staying->capacity};
}

void staying_free(struct staying *staying) {
    stays_clear(staying);
    free(staying->list);
    *staying = (struct staying){0};
}

/* --- the facts --- */

static enum err claims_gather(struct weighing *weighing, struct recalled_publication recalled, struct bytes id) {
    const struct inclusions found = register_of_object(weighing->engine, id);
    weighing->claims = calloc(found.count + 1, sizeof *weighing->claims);
    if (!weighing->claims) return ERR_MEMORY;
    if (recalled.id == 0) weighing->claims[weighing->claim_count++] = (struct claim){.head = *recalled.head, .recalled = true};
    for (const struct inclusion *each = found.list; each < found.list + found.count; each++) {
        struct claim *claim = &weighing->claims[weighing->claim_count];
        const struct registered *row = register_find(weighing->engine, each->id, &claim->head);
        if (!row) continue;
        claim->version = each->version;
        claim->recalled = row->recalled_ms != 0 || row->id == recalled.id;
        weighing->claim_count++;
    }
    return OK;
}

static enum err shown_gather(struct weighing *weighing, struct bytes id, const struct principal *principal) {
    struct engine *engine = weighing->engine;
    const struct read_mark reads = store_read_mark(engine->store);
    const uint64_t oldest_ms = narrow_oldest_kept(engine, id);
    const struct stored_versions stored = stored_versions(engine, id);
    struct buf copy = {0};
    size_t current = 0;
    enum err err = (weighing->shown = calloc(stored.count + 1, sizeof *weighing->shown)) ? stored.err : ERR_MEMORY;
    if (err == OK) err = store_read_since(engine->store, reads);
    for (size_t i = stored.count; i-- > 0 && err == OK;) {
        struct page_head head;
        struct item item;
        struct bytes encoded;
        size_t same = 0;
        if (!stored.list[i].shown || !holders_own(engine, &stored.list[i])) continue;
        if ((err = store_item(engine->store, stored.list[i].cursor, &head, &item, &encoded)) != OK) break;
        weighing->out->unseen |= principal && !principal_sees(principal, &item);
        if (stored.list[i].version.written_ms > weighing->out->written_ms)
            weighing->out->written_ms = stored.list[i].version.written_ms;
        if (item.modified_ms < oldest_ms) continue;
        const uint32_t version = part_version(&item);
        while (same < weighing->shown_count && weighing->shown[same].version != version) same++;
        if (stored.list[i].current) current = same;
        if (same < weighing->shown_count) continue;
        struct shown *shown = &weighing->shown[weighing->shown_count++];
        *shown = (struct shown){.held = &stored.list[i], .version = version};
        shown->listed = stored.count > 1 && generate_made(engine->agency_id, &item);
        shown->corrects = correction_is(item.text);
        buf_clear(&copy);
        buf_put(&copy, encoded); /* its page may leave the cache */
        err = copy.failed ? ERR_MEMORY : item_decode(&item, bytes_of_buf(&copy));
        if (err == OK) holders_of(engine, stored, item.modified_ms, &item, &shown->holders);
    }
    buf_free(&copy);
    if (current > 0) { /* versions with one date may have arrived in any order */
        const struct shown first = weighing->shown[current];
        memmove(weighing->shown + 1, weighing->shown, current * sizeof first);
        weighing->shown[0] = first;
    }
    return err;
}

/* Was the claim's version recalled since? Then the object is back through another publication, and not through this one. */
static bool is_void(const struct weighing *weighing, const struct claim *claim, struct ends ends) {
    uint64_t modified_ms = 0;
    for (size_t i = 0; i < weighing->shown_count; i++)
        if (weighing->shown[i].version == claim->version) modified_ms = weighing->shown[i].held->version.modified_ms;
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        if (end->kind <= END_ERASED && end->at_ms > claim->head.time_ms && end->modified_ms >= modified_ms) return true;
    return false;
}

static enum err claims_sift(struct weighing *weighing, struct bytes id) {
    const struct ends ends = ends_of(weighing->engine, (struct object_name){weighing->engine->agency_id, id});
    size_t kept = 0;
    for (const struct claim *claim = weighing->claims; claim < weighing->claims + weighing->claim_count; claim++)
        if (claim->recalled || !is_void(weighing, claim, ends)) weighing->claims[kept++] = *claim;
    weighing->claim_count = kept;
    weighing->ended = ends.count > 0;
    return ends.err;
}

/* --- who keeps which version --- */

static enum publication_reach nearest(const struct weighing *weighing, bool recalled, const uint8_t *agency_id,
                                      const struct shown *shown) {
    enum publication_reach most = REACH_NONE;
    for (const struct claim *claim = weighing->claims; claim < weighing->claims + weighing->claim_count; claim++) {
        const uint8_t *group_id = shown->held->grouped ? shown->held->group_id : NULL;
        const enum publication_reach reach = publication_reaches(&claim->head, agency_id, group_id);
        if (claim->recalled == recalled && reach > most) most = reach;
    }
    return most;
}

static bool loses(const struct weighing *weighing, const uint8_t *agency_id, const struct shown *shown) {
    return nearest(weighing, false, agency_id, shown) < nearest(weighing, true, agency_id, shown);
}

/* Does a standing publication keep exactly this version alive? An older one must not become current again. */
static bool keeps(const struct weighing *weighing, const struct claim *claim, const struct shown *shown) {
    const bool newest = shown->held->version.modified_ms == weighing->shown->held->version.modified_ms;
    return !claim->recalled && claim->version == shown->version && (newest || shown->listed);
}

/* The holders do not tell of a copy that a sibling sealed to one partner alone, but the register does. */
static bool was_sent(const struct weighing *weighing, const struct shown *shown, const uint8_t *agency_id) {
    if (!holders_agency(&shown->holders, agency_id) &&
        (weighing->ended || holders_refused(weighing->engine, shown->held, agency_id)))
        return false;
    for (const struct claim *claim = weighing->claims; claim < weighing->claims + weighing->claim_count; claim++)
        if (keeps(weighing, claim, shown) && publication_reaches(&claim->head, agency_id, NULL) == REACH_NAMED) return true;
    return false;
}

static bool for_everybody(const struct weighing *weighing, const struct shown *shown) {
    for (const struct claim *claim = weighing->claims; claim < weighing->claims + weighing->claim_count; claim++)
        if (keeps(weighing, claim, shown) && claim->head.everybody) return true;
    return false;
}

/* False for an agency that only waits for it. */
static bool was_sealed(const struct shown *shown, const struct agency *agency) {
    for (size_t i = 0; agency && i < agency->node_count; i++)
        if (holders_node(&shown->holders, agency->nodes[i].id)) return true;
    return false;
}

/* Publishing refuses an item for all recipients if one of them may not have it, so that one is left out here. Personal data needs
   no new exception for an agency that has it. */
static bool may_have(const struct weighing *weighing, const struct shown *shown, const uint8_t *id) {
    struct engine *engine = weighing->engine;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    struct marks marks;
    struct policy_object object;
    struct policy_facts facts;
    struct verdict verdict;
    if (store_item(engine->store, shown->held->cursor, &head, &item, &encoded) != OK || !policy_object_of(&object, &marks, &item))
        return false;
    policy_context_fill(&facts, engine, POLICY_PUBLISH, id);
    facts.reader.recipients = 1;
    facts.reader.named = !for_everybody(weighing, shown);
    facts.reader.exception = was_sealed(shown, engine_agency(engine, id));
    policy_decide(&verdict, &object, &facts.reader, &facts.context);
    return verdict.allow;
}

static struct stay *stay_of(struct weighing *weighing, const struct shown *shown) {
    struct staying *out = weighing->out;
    for (size_t i = 0; i < out->count; i++)
        if (out->list[i].cursor == shown->held->cursor) return &out->list[i];
    struct stay *grown = array_room(out->list, out->count, &out->capacity, sizeof *grown);
    if (!grown) return NULL;
    out->list = grown;
    struct stay *stay = &grown[out->count++];
    *stay = (struct stay){
        .rank = (size_t)(shown - weighing->shown), .cursor = shown->held->cursor, .everybody = for_everybody(weighing, shown)};
    for (const struct claim *claim = weighing->claims; claim < weighing->claims + weighing->claim_count; claim++) {
        if (!keeps(weighing, claim, shown)) continue;
        if (stay->grouped || !publication_grouped(&claim->head)) continue;
        stay->grouped = true;
        memcpy(stay->group_id, claim->head.group_id, HASH_BYTES);
        buf_put(&stay->withheld, claim->head.withheld);
    }
    stay->group_lost = shown->held->grouped && !stay->grouped;
    return stay;
}

/* A correction is in no publication, and stands in for the version that the agency had then. Null: that was a later one, of the
   recalled publication, so `sent` is wrong and has no correction of its own. */
static const struct shown *as_corrected(const struct weighing *weighing, const struct shown *sent, const uint8_t *agency_id) {
    bool overtaken = false;
    for (const struct shown *later = sent; later-- > weighing->shown;) {
        if (!holders_agency(&later->holders, agency_id)) continue;
        if (later->corrects && overtaken) return NULL;
        if (later->corrects) sent = later;
        overtaken |= !later->corrects;
    }
    return sent;
}

/* The newest version that a standing publication sent the agency; otherwise the newest that it holds, if it is to keep that. */
static const struct shown *kept_by(const struct weighing *weighing, const uint8_t *agency_id) {
    const struct shown *shown = weighing->shown, *end = shown + weighing->shown_count;
    for (const struct shown *each = shown; each < end; each++)
        if (was_sent(weighing, each, agency_id)) return as_corrected(weighing, each, agency_id);
    for (; shown < end && !holders_agency(&shown->holders, agency_id); shown++)
        if (shown->holders.unknown && !shown->listed) return NULL; /* it may have this one, and must not go back */
    return shown < end && !loses(weighing, agency_id, shown) ? shown : NULL;
}

/* Is it the version outside a group, which the agency was sent besides the group's form? It may have left that group. */
static bool also_sent(const struct weighing *weighing, const struct shown *shown, const struct shown *kept, const uint8_t *id) {
    const struct version *one = &shown->held->version, *other = &kept->held->version;
    const bool same = (shown->listed || one->modified_ms == other->modified_ms) && one->tlp == other->tlp;
    return kept->held->grouped && !shown->held->grouped && same && was_sent(weighing, shown, id);
}

/* Of two versions with one date the later counts, so they are sealed again in their order. */
static int stay_compare(const void *a, const void *b) {
    const struct stay *x = a, *y = b;
    return x->rank > y->rank ? -1 : x->rank < y->rank;
}

static enum err stays_find(struct weighing *weighing) {
    struct engine *engine = weighing->engine;
    for (size_t index = 1; index < recipient_count(engine); index++) {
        const uint8_t *id = recipient_at(engine, index);
        const struct shown *kept = kept_by(weighing, id);
        for (const struct shown *shown = kept; kept && shown < weighing->shown + weighing->shown_count; shown++) {
            if ((shown != kept && !also_sent(weighing, shown, kept, id)) || !may_have(weighing, shown, id)) continue;
            struct stay *stay = stay_of(weighing, shown);
            if (stay) buf_put_raw(&stay->agencies, id, AGENCY_ID_BYTES);
            if (!stay || stay->agencies.failed || stay->withheld.failed) return ERR_MEMORY;
        }
    }
    /* The agency itself keeps the current version, even if none of its readers may have it now. */
    for (size_t i = 0; i < weighing->claim_count && weighing->out->count > 0; i++)
        if (keeps(weighing, &weighing->claims[i], weighing->shown) && !stay_of(weighing, weighing->shown)) return ERR_MEMORY;
    if (weighing->out->count > 1) qsort(weighing->out->list, weighing->out->count, sizeof(struct stay), stay_compare);
    return OK;
}

/* --- is there anything to take? --- */

static bool includes(const struct publication_head *head, const struct publication_head *other) {
    if (other->others || (other->everybody && !head->everybody)) return false;
    if (head->withheld.size > 0 && !bytes_equal(head->withheld, other->withheld)) return false;
    for (size_t at = 0; at + REGISTER_READER_BYTES <= other->readers.size; at += REGISTER_READER_BYTES)
        if (publication_reaches(head, other->readers.data + at, NULL) != REACH_NAMED) return false;
    return true;
}

static bool is_unchanged(const struct weighing *weighing, const struct publication_head *recalled) {
    for (size_t i = 0; i < weighing->claim_count && weighing->shown_count == 1; i++)
        if (keeps(weighing, &weighing->claims[i], weighing->shown) && includes(&weighing->claims[i].head, recalled)) return true;
    return false;
}

static bool has_surplus(const struct weighing *weighing) {
    for (const struct shown *shown = weighing->shown; shown < weighing->shown + weighing->shown_count; shown++)
        for (size_t at = 0; at < shown->holders.agencies.size; at += REGISTER_READER_BYTES)
            if (loses(weighing, shown->holders.agencies.data + at, shown)) return true;
    return false;
}

enum err staying_find(struct staying *out, struct engine *engine, struct recalled_publication recalled, struct bytes id,
                      const struct principal *principal) {
    struct weighing weighing = {.engine = engine, .out = out};
    stays_clear(out);
    enum err err = claims_gather(&weighing, recalled, id);
    if (err == OK) err = shown_gather(&weighing, id, principal);
    if (err == OK && weighing.shown_count > 0) err = claims_sift(&weighing, id);
    if (err == OK && weighing.shown_count > 0) {
        for (size_t i = 0; i < weighing.claim_count; i++) out->claimed |= !weighing.claims[i].recalled && !recalled.erasure;
        out->surplus = has_surplus(&weighing);
        out->cursor = weighing.shown->held->cursor;
        out->modified_ms = weighing.shown->held->version.modified_ms;
        out->fate = !recalled.erasure && is_unchanged(&weighing, recalled.head) ? FATE_UNCHANGED : FATE_ENDS;
    }
    if (out->fate == FATE_ENDS && !recalled.erasure) err = stays_find(&weighing);
    if (out->count > 0) out->fate = FATE_NARROWS;
    for (size_t i = 0; i < weighing.shown_count; i++) holders_free(&weighing.shown[i].holders);
    free(weighing.shown);
    free(weighing.claims);
    return err;
}

bool staying_claimed(struct engine *engine, struct bytes id) {
    const struct inclusions found = register_of_object(engine, id);
    for (size_t i = 0; i < found.count; i++) {
        const struct registered *row = register_find(engine, found.list[i].id, NULL);
        if (row && row->recalled_ms == 0) return true;
    }
    return false;
}

bool staying_awaited(struct engine *engine, struct bytes id, struct bytes agencies) {
    const struct inclusions found = register_of_object(engine, id);
    for (size_t at = 0; at < agencies.size; at += AGENCY_ID_BYTES) {
        bool reached = memcmp(agencies.data + at, engine->agency_id, AGENCY_ID_BYTES) == 0;
        for (const struct inclusion *each = found.list; each < found.list + found.count && !reached; each++) {
            struct publication_head head;
            const struct registered *row = register_find(engine, each->id, &head);
            reached = row && row->recalled_ms == 0 &&
                      publication_reaches(&head, agencies.data + at, NULL) >= (head.others ? REACH_OPEN : REACH_NAMED);
        }
        if (!reached) return false;
    }
    return true;
}
