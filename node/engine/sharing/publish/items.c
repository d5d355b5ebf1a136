#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/derived.h"
#include "node/engine/sharing/publish/addressing.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/list_note.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/holdings/objects/ranks.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/ends/relatives.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/restated.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/recall/ends/narrow.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/sharing/publish/relayed.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/outdated.h"
#include "node/store/read_failures.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/ownlog/novelty.h"
#include "node/engine/holdings/objects/guest_objects.h"

#include <stdio.h>
#include <string.h>

#define KEEP_PAUSE_MS     20
#define SURELY_FITS_BYTES (250 * 1024) /* an item of this size fits into a block even if it does not compress */

static const char RULE_UNREADABLE[] = "store.unreadable";

static void refuse(struct item_verdict *verdict, enum err err, const char *rule, const char *reason) {
    *verdict = (struct item_verdict){.err = err, .rule = rule, .reason = reason};
}

bool items_key_missing(const struct item_verdict *verdict) {
    return verdict->err == ERR_DENIED && verdict->rule &&
           (strcmp(verdict->rule, SEALING_RULE_ML_KEM) == 0 || strcmp(verdict->rule, SEALING_RULE_PRESHARED) == 0);
}

/* Refuses an item that does not fit into a block when it is compressed. */
static void size_judge(struct engine *engine, const struct item *item, struct bytes encoded, struct item_verdict *verdict) {
    static char reason[POLICY_REASON_BYTES];
    SCOPED struct buf packed = {0};
    struct block *block = encoded.size > SURELY_FITS_BYTES ? publisher_block_take(engine) : NULL;
    const bool too_big = block && block_add(block, encoded) == ERR_TOO_BIG;
    publisher_block_give(engine, block);
    if (!too_big) return;
    if (block_frame_pack(engine->codec, &packed, encoded) != OK) packed.size = encoded.size;
    snprintf(reason, sizeof reason, "compressed, it has %zu KiB, and a block holds %d KiB: %s", (packed.size + 1023) / 1024,
             BLOCK_PAYLOAD_BYTES_MAX / 1024,
             jsonpick_exists(item->text, "object_refs") ? "split it into objects that list at most 10,000 others each"
                                                        : "split it, or publish its content with `comity publish --file`");
    refuse(verdict, ERR_TOO_BIG, "size", reason);
}

/* Does the converted item say the same as the stored version at `cursor`? Then only its date is older. */
static bool restates(struct engine *engine, const struct item *item, unsigned flags, uint64_t cursor) {
    struct page_head head;
    struct item held;
    struct bytes encoded;
    return (flags & CONTROL_ITEM_CONVERTED) && store_item(engine->store, cursor, &head, &held, &encoded) == OK &&
           novelty_of(&held, item, flags, false) != NOVELTY_CONTENT;
}

/* Do all partners that lack the item have a later form with its date? Then nothing would be sent (owed_send.c). */
static bool all_have_later(struct engine *engine, const struct buf *lacks, const struct item *item) {
    bool any = false;
    for (const uint8_t *id = lacks->data; id && id < lacks->data + lacks->size; id += AGENCY_ID_BYTES) {
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0) continue;
        if (guest_is(id) || later_versions_of(engine, item, engine_agency(engine, id)).read == 0) return false;
        any = true;
    }
    return any;
}

/* Passes over an old version, if a further agency would get it without the version that has replaced it. A value from a list is
   exempt: it has a version for each list, and each is meant for its own recipients. */
static void later_judge(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                        struct item_verdict *verdict) {
    const bool stored = publisher_of(engine)->same.size > 0; /* in this form; otherwise all recipients lack it */
    const struct buf *lacks = stored ? &publication->lacks : &publication->agencies;
    if (publisher_of(engine)->hit_count < 1u + stored || (flags & CONTROL_ITEM_GENERATED)) return;
    if (!stored && (verdict->err != OK || (flags & CONTROL_ITEM_AGAIN))) return;
    const struct later_versions newest = later_versions_of(engine, item, NULL);
    if (stored && verdict->err == OK && newest.same_date && later_stands_in(engine, item, newest) &&
        all_have_later(engine, lacks, item))
        *verdict = ITEMS_REPLACED;
    if (newest.newest == 0 || (newest.same_date && !newest.restricts)) return;
    if (!stored && (newest.same_date || restates(engine, item, flags, newest.newest))) return;
    publication->unmarked = false;
    verdict->older = !newest.same_date;
    for (size_t at = 0; at < lacks->size && verdict->err == OK; at += AGENCY_ID_BYTES) {
        const uint8_t *agency_id = lacks->data + at;
        if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 || publisher_agency_reads(engine, agency_id)) continue;
        if (guest_is(agency_id) ? guest_lacks(engine, agency_id, item->id, newest.newest)
                                : later_versions_of(engine, item, engine_agency(engine, agency_id)).read == 0 &&
                                      !owed_has(engine, agency_id, newest.newest))
            *verdict = ITEMS_REPLACED;
    }
}

/* Was the item accepted for a group that has ended while it waited? A moment earlier it would have ended with the group. */
static bool outlived_group(struct engine *engine, const struct publication *publication) {
    const bool waited = publication == &outbox_of(engine)->round.publication && publication->group_set;
    const struct group_known *known = waited ? groups_find(engine, publication->group_id) : NULL;
    return known && group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER;
}

static bool says_its_end(const struct engine *engine, const struct item *item) {
    return item->revoked || lifetime_over(item, engine_wall_ms(engine));
}

/* Taking back always passes. Is the item, which the policy refuses, a version by which this agency revokes or ends an object? */
static bool takes_back(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags) {
    const bool ends = says_its_end(engine, item);
    if ((flags & CONTROL_ITEM_GENERATED) || !(ends || outlived_group(engine, publication))) return false;
    uint8_t author[AGENCY_ID_BYTES];
    kept_author(author, engine, item);
    const struct stored_versions held =
        versions_none(engine, item->id) ? (struct stored_versions){0} : stored_versions(engine, item->id);
    const struct stored_version *current = stored_current(held, author);
    if (held.err != OK) return false;
    if (!current && publication->acknowledged) return ending_older_elsewhere(engine, engine->agency_id, engine->node_id, item);
    /* An outbox that flows is waited for (route.h). Only a login is sure to see what is in it. */
    if (!current) return ends && !sender_limited(&publication->user) && !outbox_flows(engine) && outbox_has(engine, item->id);
    if (current->version.modified_ms >= item->modified_ms + item->revoked) return false;
    for (const struct stored_version *each = held.list; each < held.list + held.count; each++) {
        struct page_head head;
        struct item stored;
        struct bytes encoded;
        if (each->version.passed_on || memcmp(each->author, author, AGENCY_ID_BYTES) != 0) continue;
        if (store_item(engine->store, each->cursor, &head, &stored, &encoded) != OK) return false;
        if (!sender_replaces(&publication->user, &stored)) return false;
        /* This revocation is out already, and only its further audience is refused. */
        if (each == current && stored.revoked && stored.modified_ms == item->modified_ms) return false;
    }
    return true;
}

/* Does the item end its object instead of being sent? *upto_ms: the `modified` of the last version that ends. */
static bool ends_object(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                        bool allowed, uint64_t *upto_ms) {
    *upto_ms = item->modified_ms;
    if (outdated_revokes(engine, &publication->user, item, upto_ms)) return true;
    if (allowed || !takes_back(engine, publication, item, flags)) return false;
    /* As when its group ends later, the version itself may still go to others. Those that it replaced may not. */
    if (!says_its_end(engine, item) && *upto_ms > 0) --*upto_ms;
    return true;
}
#define ENDS ((struct item_verdict){.err = OK, .rule = "ends", .reason = "it ends the object, which is recalled", .ends = true})

/* A TAXII client ends by a new version only what it could delete. Would the item end what somebody else has published? */
static bool ends_for_others(struct engine *engine, const struct item *item, unsigned flags) {
    const struct client *client = acting_of(engine)->client;
    if (!client || client->principal.role != BY_TOKEN || (flags & (CONTROL_ITEM_GENERATED | CONTROL_ITEM_CONVERTED))) return false;
    if (!says_its_end(engine, item) || versions_none(engine, item->id)) return false;
    const struct stored_versions held = stored_versions(engine, item->id);
    const struct stored_version *current = stored_current(held, engine->agency_id);
    if (!current || (!item->revoked && item->modified_ms <= current->version.modified_ms)) return false;
    bool of_others = false;
    for (const struct stored_version *each = held.list; each < held.list + held.count; each++) {
        struct page_head head;
        struct item stored;
        struct bytes encoded;
        if (!each->shown || !holders_own(engine, each)) continue;
        if (store_item(engine->store, each->cursor, &head, &stored, &encoded) != OK) return true;
        /* The object has ended already, and the client only repeats that. */
        if (each == current && says_its_end(engine, &stored) && stored.modified_ms >= item->modified_ms) return false;
        of_others = of_others || addressing_of_others(engine, &stored);
    }
    return of_others;
}

/* Would the item be a TAXII client's later version of what somebody else has published first? */
static bool replaces_for_others(struct engine *engine, const struct item *item, unsigned flags) {
    const struct client *client = acting_of(engine)->client;
    if (!client || client->principal.role != BY_TOKEN || (flags & (CONTROL_ITEM_GENERATED | CONTROL_ITEM_CONVERTED))) return false;
    if (versions_none(engine, item->id)) return false;
    const struct stored_versions held = stored_versions(engine, item->id);
    const struct stored_version *current = stored_current(held, engine->agency_id), *first = current;
    if (!current || item->modified_ms <= current->version.modified_ms) return false;
    for (const struct stored_version *each = held.list; each < held.list + held.count; each++)
        if (each->shown && holders_own(engine, each) && each->version.modified_ms < first->version.modified_ms) first = each;
    struct page_head head;
    struct item stored;
    struct bytes encoded;
    return store_item(engine->store, first->cursor, &head, &stored, &encoded) != OK ||
           addressing_posted(engine, &stored) == POSTED_BY_OTHERS;
}

/* True: the item ends its object, or would end or replace another's, and has its verdict. */
static bool ends_judge(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                       bool allowed, struct item_verdict *verdict) {
    uint64_t upto_ms;
    if (ends_for_others(engine, item, flags)) {
        refuse(verdict, ERR_DENIED, ADDRESSING_RULE, "a token revokes or ends only what it alone has posted");
        return true;
    }
    if (allowed && replaces_for_others(engine, item, flags)) {
        refuse(verdict, ERR_DENIED, ADDRESSING_RULE,
               "a token replaces only what it alone has posted: give the object an id of its own");
        return true;
    }
    if (!ends_object(engine, publication, item, flags, allowed, &upto_ms)) return false;
    *verdict = ENDS;
    verdict->ends_ms = upto_ms;
    if (!addressing_ends(engine, item->id, upto_ms)) refuse(verdict, ERR_DENIED, ADDRESSING_RULE, ADDRESSING_REASON);
    return true;
}

/* An ending always goes, if need be without its text. */
static bool ends_withheld(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                          struct item_verdict *verdict) {
    if (verdict->err != ERR_DENIED || !says_its_end(engine, item)) return false;
    const bool for_text = strcmp(verdict->rule, DERIVED_HELD) == 0 || strcmp(verdict->rule, ITEMS_RULE_PERSON) == 0;
    return for_text && ends_judge(engine, publication, item, flags, false, verdict);
}

static void take_back(struct engine *engine, struct publication *publication, const struct item *item, uint64_t upto_ms) {
    uint8_t author[AGENCY_ID_BYTES];
    kept_author(author, engine, item);
    const struct object_name name = {author, item->id};
    const struct end end = ending_upto(engine, name, END_RECALLED, upto_ms);
    struct store_batch *batch = store_batch_new(engine->store);
    const char *reason = item->revoked ? "its author has revoked it" : "its author has ended it";
    ending_put(engine, batch, name, &end, (struct ending_reason){.text = bytes_of_text(reason)});
    outbox_commit(engine, publication, batch);
}

static void again_allow(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags) {
    uint8_t author[AGENCY_ID_BYTES];
    struct store_batch *batch = store_batch_new(engine->store);
    kept_author(author, engine, item);
    const struct object_name name = {author, item->id};
    const struct version older = {.modified_ms = item->modified_ms - 1, .written_ms = END_ALL};
    const bool older_ended =
        item->modified_ms > 0 && !(flags & CONTROL_ITEM_GENERATED) && standing_removal(ends_of(engine, name), &older, true);
    ends_lift(engine, batch, name);
    if (older_ended) { /* nobody has asked for those */
        const struct end end = ends_now(engine, name, END_RECALLED, older.modified_ms);
        ending_put(engine, batch, name, &end, (struct ending_reason){.text = bytes_of_text("its author has withdrawn it")});
    }
    relatives_lift(engine, batch, publication->list, item, flags & CONTROL_ITEM_GENERATED);
    store_commit(engine->store, batch, 0);
}

/* Each list has items of its own, so that it can end them alone. What has left a list is still stored, and may return. So is
   an ended item of a sibling, until that node has recalled it. */
static bool is_same_list(struct engine *engine, const struct publication *publication, const struct page_head *head,
                         uint64_t cursor, const struct item *held) {
    if (!list_same(list_of_block(engine, head->node_id, head->seq), publication->list)) return false;
    const bool own = memcmp(head->node_id, engine->node_id, NODE_ID_BYTES) == 0;
    return (own && !list_set(publication->list)) || !object_ended(engine, head, cursor, held);
}

/* Adds the guests to those who lack an item that is stored already. False: there is none. */
static bool guests_lack(struct engine *engine, struct publication *publication, const struct item *item) {
    const size_t before = publication->lacks.size;
    for (size_t at = 0; publication->parts && publisher_of(engine)->same.size > 0 && at < publication->agencies.size;
         at += AGENCY_ID_BYTES) {
        const uint8_t *id = publication->agencies.data + at;
        if (guest_is(id) && guest_lacks(engine, id, item->id, publication->held))
            buf_put_raw(&publication->lacks, id, AGENCY_ID_BYTES);
    }
    if (publication->lacks.failed) engine_fail(engine, "out of memory for a publication");
    return publication->lacks.size > before;
}

/* The copy of a kept event's part has one date, but names its file, and its object's texts, only if those go too. */
static bool is_shared_part(struct engine *engine, const struct item *item) {
    struct object_view original;
    return !misp_archive_has(item) && originals_find(engine, item->id, &original) && misp_archive_has(&original.item);
}

/* May this sender say such a thing at all? */
static bool sender_says(const struct publication *publication, const struct item *item, unsigned flags,
                        struct item_verdict *verdict) {
    const bool made_here = flags & (CONTROL_ITEM_GENERATED | CONTROL_ITEM_CONVERTED);
    const char *why = publication->user.fetches ? relayed_left_out(item, list_kept(publication->list), made_here) : NULL;
    if (statement_is(item->type))
        refuse(verdict, ERR_DENIED, "item.type", "types that begin with \"" STATEMENT_PREFIX "\" are reserved for the mesh");
    else if (why)
        refuse(verdict, ERR_DENIED, RELAYED_RULE, why);
    return verdict->err == OK;
}

/* Decides whether an item may be published: checks its form, the policy, and whether it was published before. It changes
   nothing, so a dry run gets the same verdict. */
static void judge(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags, struct item *item,
                  enum carriage *carriage, struct item_verdict *verdict) {
    *verdict = (struct item_verdict){.err = OK};
    publication->unmarked = false;
    buf_clear(&publication->lacks);
    enum err err = item_decode(item, encoded);
    if (err != OK) {
        refuse(verdict, err, "item.form", "the client sent an item that is not well formed");
        return;
    }
    if (!sender_says(publication, item, flags, verdict)) return;
    const struct read_mark reads = store_read_mark(engine->store);
    versions_ahead(engine, item->id);
    const struct verdict *decision = items_decide(engine, publication, item);
    bool is_new = versions_none(engine, item->id); /* most items are new and need no index lookup */
    /* An item that the policy refuses may still end its object, which a list may do only to its own. */
    if ((decision->allow || publication->user.fetches) && !is_new && sender_displaces(engine, publication, item)) {
        engine_tell(engine, LOG_CONTROL_REFUSED, LOG_FIELDS(LOG_TEXT("by", publication->user.by), LOG_TEXT("request", "publish")),
                    "%s tried to replace an object that it may not see: refused", publication->user.by);
        refuse(verdict, ERR_DENIED, "id.taken",
               publication->user.fetches ? "this agency has published another version of it outside this list"
                                         : "this token may not publish under this id: give the object an id of its own");
        return;
    }
    if (ends_judge(engine, publication, item, flags, decision->allow, verdict)) return;
    const bool ended = outdated_ended(engine, publication, item, flags);
    is_new = is_new || (ended && (flags & CONTROL_ITEM_AGAIN)); /* what is still stored of it is about to go */
    bool known = decision->allow && !is_new && publisher_known(engine, publication, item, flags, is_same_list);
    if (is_new) publisher_known_none(engine);
    if (decision->allow && guests_lack(engine, publication, item)) known = false;
    const bool relabelled =
        decision->allow && publisher_of(engine)->same.size > 0 && outdated_relabelled(engine, publication, item, flags);
    if (relabelled && (flags & CONTROL_ITEM_AGAIN)) { /* only a later publication makes its label count again */
        buf_clear(&publisher_of(engine)->same);
        buf_clear(&publication->lacks);
        known = publication->unmarked = false;
    }
    *carriage = decision->carriage;
    refuse(verdict, OK, decision->rule, decision->reason);
    /* A version that has taken its object back stays in its file. */
    if (!decision->allow && ended && !(flags & CONTROL_ITEM_AGAIN) && says_its_end(engine, item))
        *verdict = ITEMS_KNOWN;
    else if (!decision->allow)
        refuse(verdict, ERR_DENIED, decision->rule, decision->reason);
    else if (known)
        *verdict = relabelled ? ITEMS_REPLACED : ITEMS_KNOWN;
    else if (publisher_of(engine)->unmarked_change && publisher_of(engine)->same.size == 0 && !is_shared_part(engine, item))
        refuse(verdict, ERR_DENIED, "modified",
               "it differs from what was published under this id and `modified`, so that readers would keep the old one: set "
               "`modified` to "
               "the time of the change");
    else if (ended && !(flags & CONTROL_ITEM_AGAIN))
        *verdict = ITEMS_RECALLED;
    else
        items_look(engine, publication, item, flags, verdict);
    if (ends_withheld(engine, publication, item, flags, verdict)) {
        buf_clear(&publication->lacks);
        publication->unmarked = false;
        return;
    }
    if (verdict->err == OK) size_judge(engine, item, encoded, verdict);
    later_judge(engine, publication, item, flags, verdict);
    /* What could not be read may be a later version, or the value under a stricter label. */
    err = store_read_since(engine->store, reads);
    if (err != OK) refuse(verdict, err, RULE_UNREADABLE, "the stored objects that it must be compared with cannot be read");
    known = known && err == OK;
    /* Items converted from MISP are not renewed: a MISP event describes its own day, so fetching it again does not say that its
       values are still in use. A list's row has no date but that of its publication, so it is renewed for further readers too. */
    const bool listed = (flags & CONTROL_ITEM_GENERATED) && verdict->err == OK && publication->lacks.size > 0;
    verdict->repeats =
        (known || listed) && bytes_equal_text(item->type, "indicator") && !item->revoked && !(flags & CONTROL_ITEM_CONVERTED);
    if (verdict->err != OK) buf_clear(&publication->lacks);
    if (verdict->err != OK && !known) publication->unmarked = false;
    verdict->lifts = verdict->err == OK && ended;
}

enum err items_undecided(const struct item_verdict *verdict) {
    return verdict->err == ERR_BUSY || verdict->rule == RULE_UNREADABLE ? verdict->err : OK;
}

void items_lint(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                struct item_verdict *verdict) {
    struct item item;
    enum carriage carriage;
    judge(engine, publication, encoded, flags, &item, &carriage, verdict);
}

void items_act(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
               const struct item_verdict *verdict) {
    struct item item;
    if (!(verdict->ends || verdict->lifts) || item_decode(&item, encoded) != OK) return;
    if (verdict->ends)
        take_back(engine, publication, &item, verdict->ends_ms);
    else
        again_allow(engine, publication, &item, flags);
}

void items_judge(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                 struct item_verdict *verdict) {
    items_lint(engine, publication, encoded, flags, verdict);
    items_act(engine, publication, encoded, flags, verdict);
}

/* Adds the item to the block for its delivery mode (`carriage`). An item that is already on its way to the store counts as a
   duplicate. */
static enum err item_put(struct engine *engine, struct publication *publication, const struct item *item, struct bytes encoded,
                         unsigned flags, enum carriage carriage, struct item_verdict *verdict) {
    struct builder *builder = &publication->builders[carriage];
    uint8_t key[HASH_BYTES];
    publisher_key(key, publication);
    uint64_t mark = inflight_mark(&publisher_of(engine)->inflight, item, flags, key);
    if (!inflight_add(&publisher_of(engine)->inflight, mark)) {
        *verdict = ITEMS_KNOWN;
        return OK;
    }
    publication->note = list_note_of(engine, publication->list);
    enum err err = publisher_block_put(engine, publication, carriage, item, encoded);
    if (err == OK) {
        buf_put_u64(&builder->recent, mark);
        ledger_basis_add(&builder->cause, NULL, verdict->rule);
        ledger_clauses_join(builder->cause.clauses, publication->decision.clauses);
    } else {
        inflight_remove(&publisher_of(engine)->inflight, mark);
    }
    if (err == ERR_TOO_BIG) size_judge(engine, item, encoded, verdict);
    return verdict->err == ERR_TOO_BIG ? OK : err;
}

/* For a new version of an object that was generated from a plain value: copies the item to `out`, and gives the copy's JSON text
   the creation time of the previous version. */
static void version_begin(struct engine *engine, struct buf *out, struct item *item, struct bytes encoded) {
    struct item before;
    struct page_head head;
    struct bytes held;
    if (store_item(engine->store, publisher_of(engine)->before, &head, &before, &held) != OK) return;
    buf_put(out, encoded);
    if (out->failed || item_decode(item, bytes_of_buf(out)) != OK) return;
    restated_begin(out->data + (item->text.data - out->data), item->text.size, before.text);
}

/* Notes that an already stored item must be sent to the recipients that lack it. */
static void owing_note(struct publication *publication) {
    for (size_t at = 0; at < publication->lacks.size; at += AGENCY_ID_BYTES)
        owed_note(&publication->owing, publication->lacks.data + at, publication->held);
    if (publication->unmarked) owed_note(&publication->owing, OWED_EVERYBODY, publication->held);
}

enum err items_publish(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                       struct item_verdict *verdict) {
    struct item item;
    enum carriage carriage = CARRIAGE_RELAY;
    enum err err = publisher_room(engine, 2);
    if (err != OK) return err;
    judge(engine, publication, encoded, flags, &item, &carriage, verdict);
    items_act(engine, publication, encoded, flags, verdict);
    owing_note(publication);
    if (verdict->err != OK) return items_undecided(verdict);
    if (publication->lacks.size > 0 || verdict->ends) return OK;
    SCOPED struct buf version = {0};
    if ((flags & CONTROL_ITEM_GENERATED) && publisher_of(engine)->before != 0) version_begin(engine, &version, &item, encoded);
    publication->rank = verdict->older ? ranks_of_older(engine, &item) : (struct rank){0};
    err = item_put(engine, publication, &item, version.size > 0 ? bytes_of_buf(&version) : encoded, flags, carriage, verdict);
    if (err == OK && verdict->err == OK) {
        struct builder *builder = &publication->builders[carriage];
        items_answer(publication, verdict, &builder->cause);
        buf_put_u8(&builder->effects, (uint8_t)narrow_effect(engine, publication, &item, flags));
        if (builder->effects.failed) engine_fail(engine, "out of memory for a publication");
        ledger_basis_answer(&builder->cause, publication->answers);
        outdated_note(engine, &item, flags);
    }
    return err;
}

/* `stays`: its readers have it already, so the ledger counts no transfer. */
static enum err copy_put(struct engine *engine, struct publication *publication, struct bytes encoded, bool stays,
                         struct item_verdict *verdict, struct builder **builder) {
    struct item item;
    enum err err = publisher_room(engine, 2);
    if (err == OK) err = item_decode(&item, encoded);
    if (err != OK) return err;
    const struct verdict *decision = items_decide(engine, publication, &item);
    refuse(verdict, decision->allow ? OK : ERR_DENIED, decision->allow && stays ? "recall" : decision->rule, decision->reason);
    const struct read_mark reads = store_read_mark(engine->store);
    if (ends_bar(engine, &item, false)) refuse(verdict, ERR_EXISTS, CONTROL_RULE_RECALLED, "it was recalled");
    err = store_read_since(engine->store, reads);
    if (err != OK) return err;
    *builder = &publication->builders[decision->carriage];
    return verdict->err == OK ? item_put(engine, publication, &item, encoded, 0, decision->carriage, verdict) : OK;
}

enum err items_copy(struct engine *engine, struct publication *publication, struct bytes encoded, const struct item_place *original,
                    struct item_verdict *verdict) {
    struct builder *builder;
    const enum err err = copy_put(engine, publication, encoded, false, verdict, &builder);
    if (err != OK || verdict->err != OK) return err;
    buf_put_raw(&builder->originals, original, sizeof *original);
    return buf_result(&builder->originals);
}

enum err items_keep(struct engine *engine, struct publication *publication, struct bytes encoded, struct item_verdict *verdict) {
    struct item item;
    struct builder *builder;
    enum err err = item_decode(&item, encoded);
    if (err != OK) return err;
    /* The end is dated after all stored versions, whose nodes' clocks may be ahead. */
    const struct version version = {.modified_ms = item.modified_ms, .written_ms = engine_wall_ms(engine)};
    if (standing_ended(ends_of(engine, (struct object_name){engine->agency_id, item.id}), &version) &&
        !ends_bar(engine, &item, false)) {
        outbox_wake_at(engine, engine_monotonic_ms(engine) + KEEP_PAUSE_MS);
        return ERR_BUSY;
    }
    err = copy_put(engine, publication, encoded, true, verdict, &builder);
    if (err != OK || verdict->err != OK) return err;
    buf_put_u8(&builder->effects, EFFECT_NONE);
    return buf_result(&builder->effects);
}
