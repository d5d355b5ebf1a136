#include "node/engine/sharing/publish/recall_ask.h"

#include "gossip/statements/inquiry.h"
#include "node/engine/sharing/publish/addressing.h"
#include "node/control/requests_publish.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/sharing/publish/kept_parts.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/holdings/recall/ends/orders.h"
#include "node/engine/holdings/recall/ends/belongings.h"
#include "node/engine/holdings/recall/ends/relatives.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/publish/recall_job.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/formats/misp/misp_archive.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define EVENT_PARTS_A_TARGET 8 /* so many parts of an event are listed in the time in which one is weighed */

struct recalling {
    struct engine *engine;
    struct client *client;
    struct ask_recall *ask, whole; /* the first points to the second, a copy to which the ids of the parts are added */
    struct buf body;               /* of the request, if it lasts for several turns */
    uint8_t reason[RECALL_REASON_BYTES_MAX];
    struct schema_list asked; /* the ids that the client gave */
    struct buf ids;
    struct belongings belongings, staying; /* of the versions that end, and of those that do not */
    bool part;                 /* the object at hand is one: the cursors of the request do not choose among its versions */
    struct store_batch *batch; /* null in a dry run */
    struct buf targets;        /* struct recall_target */
    struct buf blocks;
    bool single;                 /* CONTROL_RECALL_SINGLE */
    bool unaddressed, of_others; /* a version is not this token's to recall (addressing.h) */
    struct secrecy source;       /* of all that is recalled: the reason may mention any of it */
    struct name {
        uint64_t mark;
        bool waits; /* in the outbox */
    } * names;      /* of the request, sorted */
    /* A pass goes through all ids, and another follows if that has found parts. */
    bool passing, waiting; /* one is under way; it has found objects in the outbox */
    struct pack_reader rest;
    uint32_t at, known;   /* the number of the next id; of the first that no pass has seen */
    struct buf events;    /* the ids of their heads, as MessagePack strings */
    size_t event_at;      /* those before this byte are listed */
    uint64_t event_after; /* and the next one up to this cursor */
    size_t allowed;       /* so many targets are */
};

static struct recall_target target_of(struct recalling *recalling, const struct item *item, uint64_t cursor, bool alone) {
    struct recall_target target = {.id_bytes = item->id.size, .modified_ms = item->modified_ms, .alone = alone, .cursor = cursor};
    memcpy(target.id, item->id.data, item->id.size);
    kept_author(target.author, recalling->engine, item);
    belongings_add(&recalling->belongings, recalling->engine, target.author, item);
    if (recalling->batch) target.said = ends_said(recalling->engine, recalling->batch, item);
    secrecy_join(&recalling->source, secrecy_of_item(recalling->engine, item, recalling->engine->agency_id, NULL));
    return target;
}

static void target_add(struct recalling *recalling, const struct recall_target *target) {
    buf_put_raw(&recalling->targets, (const uint8_t *)target, sizeof *target);
}

/* Does the request name single stored items? One that names a kept list has an empty list of them. */
static bool by_cursors(const struct ask_recall *ask) { return ask->cursors.values.data && ask->kept.size == 0; }

/* Is it a person's word about the object, and so about every list that has it? */
static bool is_general(const struct ask_recall *ask) { return !(ask->cause & CONTROL_RECALL_BY_SOURCE) && !by_cursors(ask); }

/* Does the request reach the objects of this author? A source takes back only what it has brought. */
static bool reaches(const struct recalling *recalling, const uint8_t *author) {
    const struct bytes kept = recalling->ask->kept;
    if (!list_is_author(author)) return kept.size == 0;
    return kept.size > 0 ? bytes_equal(kept, bytes_of(author, LIST_ID_BYTES)) : is_general(recalling->ask);
}

/* --- what waits in the outbox --- */

static int name_compare(const void *a, const void *b) {
    const struct name *x = a, *y = b;
    return x->mark < y->mark ? -1 : x->mark > y->mark;
}

static struct name *name_find(const struct recalling *recalling, struct bytes text) {
    const struct name wanted = {.mark = store_id_mark(recalling->engine->store, text)};
    return bsearch(&wanted, recalling->names, recalling->ask->ids.count, sizeof wanted, name_compare);
}

/* At the API, what the policy keeps from its exit does not exist either. */
static bool sees(const struct recalling *recalling, const struct item *item, const uint8_t author[static AGENCY_ID_BYTES]) {
    const struct principal *principal = &recalling->client->principal;
    if (principal->role == BY_GUEST) return true; /* it reaches only its own list */
    if (principal->role != BY_API) return principal_sees(principal, item);
    const struct secrecy secrecy = secrecy_of_item(recalling->engine, item, author, NULL);
    return secrecy_shown(recalling->engine, principal, &secrecy);
}

/* No search finds an object that waits, so the command passes on a value as it was typed. */
static bool waiting_take(void *context, const struct item *item, const struct outbox_record *record) {
    struct recalling *recalling = context;
    struct name *name = name_find(recalling, item->id);
    struct buf text = {0};
    for (size_t i = 0; i < item->observable_count && !name; i++) {
        buf_clear(&text);
        observable_text(&text, item->observables[i]);
        name = name_find(recalling, bytes_of_buf(&text));
    }
    buf_free(&text);
    uint8_t author[AGENCY_ID_BYTES];
    kept_author(author, recalling->engine, item);
    if (!name || !sees(recalling, item, recalling->engine->agency_id) || !reaches(recalling, author)) return false;
    recalling->unaddressed |= !record ? !addressing_everybody(recalling->engine)
                                      : !record->group_set && !addressing_agencies(recalling->engine, record->agencies);
    /* Only a login is sure to see all stored versions. */
    const struct recall_target target = target_of(recalling, item, 0, record && recalling->client->principal.role != BY_LOGIN);
    target_add(recalling, &target);
    recall_asked_of(recalling->client)->versions++;
    name->waits = recalling->waiting = true;
    return true;
}

static bool request_take(void *context, const struct item *item) {
    return bytes_equal_text(item->type, INQUIRY_TYPE) && waiting_take(context, item, NULL);
}

/* With `batch`, the objects leave the outbox, and the requests their queue. */
static enum err waiting_find(struct recalling *recalling, struct store_batch *batch) {
    const struct ask_recall *ask = recalling->ask;
    struct pack_reader ids = pack_reader_of(ask->ids.values);
    uint64_t count;
    bool requests = false;
    for (uint32_t i = 0; i < ask->ids.count; i++) {
        const struct bytes id = pack_read_str(&ids);
        recalling->names[i] = (struct name){.mark = store_id_mark(recalling->engine->store, id)};
        requests |= statement_is(id);
    }
    qsort(recalling->names, ask->ids.count, sizeof *recalling->names, name_compare);
    if (by_cursors(ask)) return OK;
    const enum err err = outbox_take_back(recalling->engine, batch, waiting_take, recalling, &count);
    return err == OK && requests ? statement_take_back(recalling->engine, batch, request_take, recalling, &count) : err;
}

/* --- what is stored --- */

/* Does the request include this version? A request without cursors includes every version. */
static bool chosen(const struct recalling *recalling, uint64_t cursor) {
    const struct ask_recall *ask = recalling->ask;
    struct pack_reader reader = pack_reader_of(ask->cursors.values);
    for (uint32_t i = 0; i < ask->cursors.count; i++)
        if (pack_read_uint(&reader) == cursor) return true;
    return recalling->part || !by_cursors(ask);
}

/* No client sees the copies of a version that were sealed later, for a recipient that had to wait. They go with their original. */
static bool copy_chosen(const struct recalling *recalling, struct stored_versions stored, const struct stored_version *copy) {
    if (!owed_is_copy(recalling->engine, copy->cursor)) return false;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->form == copy->form && memcmp(each->author, copy->author, AGENCY_ID_BYTES) == 0 && chosen(recalling, each->cursor))
            return true;
    return false;
}

/* Can this node recall what that node of its agency published, or have it recalled? */
static bool answers_for(const struct engine *engine, const uint8_t *node_id) {
    const struct agency_node *node = agency_node_find(gossip_agency(engine->gossip, 0), node_id);
    return node && (!node->revoked || lost_recall_of(engine, node_id));
}

struct versions_found {
    bool own, hidden;
    bool published;         /* some are not merely kept */
    bool too_wide;          /* a version would end that the request does not include */
    const uint8_t *foreign; /* the author of a version that this node cannot recall */
    enum err err;
};

/* The least `modified` of the author's versions that the request leaves alone; END_ALL: it leaves none. */
static uint64_t staying_ms(const struct recalling *recalling, struct stored_versions stored, const uint8_t *author) {
    struct engine *engine = recalling->engine;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        struct page_head head;
        struct item item;
        struct bytes encoded;
        if (!each->shown || each->version.passed_on || memcmp(each->author, author, AGENCY_ID_BYTES) != 0) continue;
        const bool read = store_item(engine->store, each->cursor, &head, &item, &encoded) == OK;
        if (read && statement_is(item.type) && !bytes_equal_text(item.type, INQUIRY_TYPE)) continue;
        if (!read || !sees(recalling, &item, author) || !chosen(recalling, each->cursor)) return each->version.modified_ms;
    }
    return END_ALL;
}

/* Goes through the versions of this agency or of one kept list, from the oldest. One that the client may not see counts as not
   stored. */
static struct versions_found author_add(struct recalling *recalling, struct stored_versions stored, const uint8_t *author,
                                        struct versions_found found) {
    struct engine *engine = recalling->engine;
    struct recall_target upto = {0};
    const uint64_t stays_ms = staying_ms(recalling, stored, author);
    const bool keeps_older = recalling->single;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count && found.err == OK; each++) {
        struct page_head head;
        struct item item;
        struct bytes encoded;
        if (each->version.passed_on || (found.err = store_item(engine->store, each->cursor, &head, &item, &encoded)) != OK)
            continue;
        if (statement_is(item.type) && !bytes_equal_text(item.type, INQUIRY_TYPE)) continue;
        const bool ours = memcmp(each->author, author, AGENCY_ID_BYTES) == 0;
        if (!ours && author_is_ours(engine, each->author)) continue;
        const bool here = memcmp(each->node_id, engine->node_id, NODE_ID_BYTES) == 0;
        const bool seen = sees(recalling, &item, each->author);
        found.hidden = found.hidden || (ours && !seen);
        if (!seen || !(chosen(recalling, each->cursor) || copy_chosen(recalling, stored, each))) {
            if (ours && each->shown) belongings_add(&recalling->staying, engine, engine->agency_id, &item);
            continue;
        }
        if (!here && !(ours && answers_for(engine, each->node_id))) {
            found.foreign = each->author;
            continue;
        }
        recalling->of_others |= !recalling->part && addressing_of_others(engine, &item);
        const struct recall_target target = target_of(recalling, &item, each->cursor, item.modified_ms >= stays_ms);
        /* Another node can only be told to recall all up to a version. And older versions end with the current one. */
        found.too_wide |= target.alone && (!here || (each->current && item.modified_ms > stays_ms && !keeps_older));
        if (target.alone) target_add(recalling, &target);
        if (!target.alone) upto = target;
        recall_block_note(&recalling->blocks, each->node_id, each->seq);
        recall_asked_of(recalling->client)->wait.own |= here;
        found.own = true;
        found.published = found.published || !list_is_author(author);
    }
    if (upto.id_bytes > 0) target_add(recalling, &upto);
    return found;
}

/* Is this the first version of a kept list among them? */
static bool begins_list(struct stored_versions stored, const struct stored_version *version) {
    if (!list_is_author(version->author)) return false;
    for (const struct stored_version *earlier = version; earlier-- > stored.list;)
        if (memcmp(earlier->author, version->author, AGENCY_ID_BYTES) == 0) return false;
    return true;
}

/* `published`: also the versions that went to others, and not only those of kept lists. `whole`: only if all can go. */
static struct versions_found versions_add(struct recalling *recalling, struct bytes id, bool published, bool whole) {
    const struct stored_versions stored = stored_versions(recalling->engine, id);
    struct versions_found found = {.err = stored.err};
    for (size_t i = 0; i <= stored.count; i++) {
        const uint8_t *author = i == 0 ? recalling->engine->agency_id : stored.list[i - 1].author;
        if (!(i == 0 ? published : begins_list(stored, &stored.list[i - 1])) || !reaches(recalling, author)) continue;
        if (!whole || staying_ms(recalling, stored, author) == END_ALL) found = author_add(recalling, stored, author, found);
    }
    return found;
}

/* The same value in other lists. To recall what is only kept here takes nothing from a partner. */
static enum err relatives_add(struct recalling *recalling, struct bytes id, bool published) {
    SCOPED struct buf ids = {0};
    if (is_general(recalling->ask)) relatives_find(recalling->engine, id, &ids);
    struct pack_reader each = pack_reader_of(bytes_of_buf(&ids));
    enum err err = buf_result(&ids);
    while (err == OK && each.cursor.left > 0)
        err = versions_add(recalling, pack_read_str(&each), published || recalling->ask->cause == RECALL_BY_ERASURE, true).err;
    return err;
}

/* A person's recall of a MISP event's head means all of the event, and that of an attribute its twin in the other form too. */
static enum err archived_add(struct recalling *recalling, struct bytes id) {
    char room[ITEM_ID_BYTES_MAX + 1];
    if (bytes_equal_text(stixid_type(id), MISP_HEAD_TYPE)) {
        if (recalling->at >= recalling->known) pack_write_str(&recalling->events, id);
        return buf_result(&recalling->events);
    }
    const struct bytes other = originals_other_form(recalling->engine, id, room);
    return other.size > 0 ? versions_add(recalling, other, true, true).err : OK;
}

/* No search finds an object that has left its list, so the command passes on a value as it was typed. */
static struct versions_found hidden_add(struct recalling *recalling, struct bytes text) {
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    struct versions_found found = {0};
    struct walk walk = {.engine = recalling->engine, .depth = WALK_STORED};
    struct object_view view;
    const size_t count = observable_guess_named(values, text, &arena);
    for (size_t i = 0; i < count; i++) walk_find(&walk, values[i]);
    while (count > 0 && found.err == OK && walk_next(&walk, &view)) {
        bool has = false;
        for (size_t i = 0; i < count && view.item.observable_count == 1; i++)
            has = has ||
                  (view.item.observables->kind == values[i].kind && bytes_equal(view.item.observables->value, values[i].value));
        if (!has || !author_is_ours(recalling->engine, view.author)) continue;
        if (!left_ended(recalling->engine, &view.head, view.cursor, &view.item)) continue;
        const struct versions_found one = versions_add(recalling, view.item.id, true, true);
        found.own = found.own || one.own;
        found.err = one.err;
    }
    const enum err err = walk_end(&walk);
    if (found.err == OK) found.err = err;
    arena_free(&arena);
    return found;
}

/* A source asks by a dry run whether any of many ids is here. One that is not is then no reason to refuse. */
static bool only_counts(const struct ask_recall *ask) {
    return ask->dry_run && (ask->cause & CONTROL_RECALL_BY_SOURCE) && ask->ids.count > 1;
}

static enum err object_add(struct recalling *recalling, struct bytes id) {
    struct engine *engine = recalling->engine;
    struct client *client = recalling->client;
    const bool value = stixid_type(id).size == 0 && is_general(recalling->ask) && list_rows_of(engine)->count > 0;
    struct versions_found found = versions_add(recalling, id, true, false);
    if (value && !found.own && found.err == OK) found = hidden_add(recalling, id);
    if (found.own && found.err == OK) found.err = relatives_add(recalling, id, found.published);
    if (found.own && found.err == OK && is_general(recalling->ask)) found.err = archived_add(recalling, id);
    const int shown = (int)(id.size < ITEM_ID_BYTES_MAX ? id.size : ITEM_ID_BYTES_MAX);
    if (found.err != OK)
        return server_refuse_as(client, found.err, "recall.unreadable", WITH(id, id), WITH(why, err_text(found.err)));
    /* The agency's other nodes would recall all earlier versions, whatever their labels. */
    if (found.own && found.hidden && (found.too_wide || orders_wanted(engine)))
        return server_refuse_as(client, ERR_DENIED, "recall.denied", WITH(role, principal_role_name(client->principal.role)),
                                WITH(id, id));
    if (found.too_wide)
        return server_refuse_as(client, ERR_DENIED, "recall.older-versions", WITH(id, bytes_of(id.data, (size_t)shown)));
    if (found.own || name_find(recalling, id)->waits) {
        recall_asked_of(client)->objects++;
        return OK;
    }
    if (recalling->part) return OK; /* it may be gone already */
    if (found.foreign && memcmp(found.foreign, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse_as(client, ERR_DENIED, "recall.revoked-node", WITH(id, id));
    if (found.foreign)
        return server_refuse_as(client, ERR_DENIED, "recall.foreign", WITH(id, id),
                                WITH(author, engine_agency_name(engine, found.foreign)));
    if (only_counts(recalling->ask)) return OK;
    return server_refuse_as(client, ERR_NOT_FOUND, stixid_type(id).size > 0 ? "recall.unknown" : "recall.not-own", WITH(id, id));
}

/* --- the request --- */

static enum err pass_begin(struct recalling *recalling) {
    *recall_asked_of(recalling->client) = (struct recall_asked){.finding = recall_asked_of(recalling->client)->finding};
    buf_clear(&recalling->targets);
    buf_clear(&recalling->blocks);
    free(recalling->names);
    recalling->names = calloc(recalling->ask->ids.count, sizeof *recalling->names);
    recalling->rest = pack_reader_of(recalling->ask->ids.values);
    recalling->known = recalling->at;
    recalling->at = 0;
    recalling->passing = true;
    recalling->waiting = false;
    const enum err err = recalling->names ? waiting_find(recalling, NULL) : ERR_MEMORY;
    return err == OK ? OK : server_refuse_as(recalling->client, err, "recall.outbox-unreadable", WITH(why, err_text(err)));
}

static enum err id_weigh(struct recalling *recalling) {
    const struct bytes id = pack_read_str(&recalling->rest);
    recalling->part = recalling->at >= recalling->asked.count;
    if (recalling->ask->kept.size > 0 && (recalling->ask->cause & CONTROL_RECALL_BY_SOURCE))
        kept_part_files(&recalling->staying, recalling->engine, id);
    const enum err err = object_add(recalling, id);
    recalling->at++;
    return err != OK ? err : recalling->staying.ids.failed || recalling->targets.failed ? ERR_MEMORY : OK;
}

/* Lists further parts of the next event, and adds its work to *steps. */
static enum err event_list(struct recalling *recalling, size_t *steps) {
    const struct buf *events = &recalling->events;
    struct pack_reader rest = pack_reader_of(bytes_of(events->data + recalling->event_at, events->size - recalling->event_at));
    const struct bytes head = pack_read_str(&rest);
    struct walk walk = {.engine = recalling->engine,
                        .depth = WALK_OBJECTS,
                        .after = recalling->event_after,
                        .items_max = (uint64_t)EVENT_PARTS_A_TARGET * RECALL_SLICE};
    const enum err err = belongings_event(&recalling->belongings, &walk, head);
    recalling->event_after = walk.done ? 0 : walk.after;
    if (walk.done) recalling->event_at = events->size - rest.cursor.left;
    *steps += walk.looked / EVENT_PARTS_A_TARGET;
    return err == OK ? OK : server_refuse_as(recalling->client, err, "recall.unreadable", WITH(id, head), WITH(why, err_text(err)));
}

/* Adds the parts that the request does not name yet, and that no staying version needs. False: there are none. */
static bool parts_name(struct recalling *recalling) {
    struct schema_list *ids = &recalling->ask->ids;
    struct pack_reader belongings = pack_reader_of(bytes_of_buf(&recalling->belongings.ids));
    uint32_t added = 0;
    if (recalling->belongings.count == 0) return false;
    if (recalling->ids.size == 0) buf_put(&recalling->ids, ids->values);
    for (uint32_t i = 0; i < recalling->belongings.count; i++) {
        const struct bytes id = pack_read_str(&belongings);
        if (name_find(recalling, id) ||
            belongings_have(&recalling->staying, (struct object_name){recalling->engine->agency_id, id}))
            continue;
        pack_write_str(&recalling->ids, id);
        added++;
    }
    *ids = (struct schema_list){ids->count + added, bytes_of_buf(&recalling->ids)};
    return added > 0 || recalling->belongings.ids.failed;
}

static enum err target_allow(struct recalling *recalling) {
    const struct recall_target *target = (const struct recall_target *)(const void *)recalling->targets.data + recalling->allowed++;
    const struct bytes id = bytes_of(target->id, target->id_bytes);
    return list_is_author(target->author) || addressing_ends(recalling->engine, id, target->modified_ms) ? OK : ERR_DENIED;
}

/* Finds what the request ends, and whether it may. This changes nothing, so other requests can come in between; but what waits in
   the outbox would leave it meanwhile. *found stays false if more than `steps_max` objects were to be weighed. */
static enum err targets_find(struct recalling *recalling, size_t steps_max, bool *found) {
    enum err err = OK;
    for (size_t steps = 0; err == OK && !*found && (steps < steps_max || recalling->waiting); steps++) {
        if (!recalling->passing)
            err = pass_begin(recalling);
        else if (recalling->at < recalling->ask->ids.count)
            err = id_weigh(recalling);
        else if (recalling->event_at < recalling->events.size)
            err = event_list(recalling, &steps);
        else if (recalling->allowed == 0 && parts_name(recalling))
            err = recalling->ids.failed || recalling->belongings.ids.failed ? ERR_MEMORY : pass_begin(recalling);
        else if (recalling->of_others)
            err = server_refuse_as(recalling->client, ERR_DENIED, "recall.token");
        else if (recalling->unaddressed)
            err = ERR_DENIED;
        else if (recalling->allowed < recalling->targets.size / sizeof(struct recall_target))
            err = target_allow(recalling);
        else
            *found = true;
    }
    return err;
}

/* `sliced`: many objects may get their ends in later rounds. */
static void targets_end(struct recalling *recalling, bool sliced) {
    struct engine *engine = recalling->engine;
    struct recall_asked *asked = recall_asked_of(recalling->client);
    const unsigned cause = recalling->ask->cause;
    const struct recall_job job = {.kind = (cause & ~(unsigned)CONTROL_RECALL_BY_SOURCE) == RECALL_BY_ERASURE ? END_ERASED
                                           : cause & CONTROL_RECALL_BY_SOURCE                                 ? END_DROPPED
                                                                                                              : END_RECALLED,
                                   .reason = recalling->ask->reason,
                                   .source = recalling->source,
                                   .unseen_ms = is_general(recalling->ask) ? recalling->client->unseen_ms : 0};
    const struct recall_target *targets = (const void *)recalling->targets.data;
    const size_t count = recalling->targets.size / sizeof *targets;
    const uint64_t versions = asked->versions;
    asked->wait.first = ending_of(engine)->next;
    if (sliced && count > RECALL_SLICE && !recalling->waiting) {
        recall_job_keep(engine, recalling->batch, job, targets, count);
        asked->jobs_end = recall_jobs_of(engine)->next;
    } else {
        recall_job_run(engine, recalling->batch, &job, targets, count);
    }
    asked->wait.end = ending_of(engine)->next;
    /* If that fails, their ends still keep them from leaving. */
    if (recalling->waiting && waiting_find(recalling, recalling->batch) != OK) engine_notice(engine, "the outbox cannot be read");
    asked->versions = versions;
}

/* Only a login erases or reaches a kept list other than `own`, and a token of TAXII names the versions that it recalls. */
static bool permitted(const struct engine *engine, const struct principal *principal, const struct ask_recall *asked) {
    /* A guest makes no request for a recall. Its push does, with the list that the engine gave to its publication. */
    if (principal->role == BY_GUEST) return asked->kept.size > 0 && (asked->cause & CONTROL_RECALL_BY_SOURCE);
    const struct list_id own = own_list(engine->agency_id);
    const bool reached = asked->kept.size == 0 || bytes_equal(asked->kept, bytes_of(own.bytes, LIST_ID_BYTES));
    const bool entitled = (principal->role & BY_ENTITLED) != 0;
    const unsigned cause = asked->cause & ~(entitled && reached ? (unsigned)CONTROL_RECALL_BY_SOURCE : 0);
    return principal->role == BY_LOGIN || (principal->writes && (by_cursors(asked) || entitled) && cause == RECALL_BY_AUTHOR);
}

static bool well_formed(const struct ask_recall *ask) {
    const unsigned cause = ask->cause & ~(unsigned)CONTROL_RECALL_BY_SOURCE;
    return ask->ids.count > 0 && ask->ids.count <= RECALL_IDS_MAX && ask->cursors.count <= CONTROL_RECALL_COPIES_MAX &&
           ask->reason.size <= RECALL_REASON_BYTES_MAX && (cause == RECALL_BY_AUTHOR || cause == RECALL_BY_ERASURE);
}

static void act_record(struct engine *engine, struct client *client, struct schema_list asked) {
    struct pack_reader ids = pack_reader_of(asked.values);
    const struct bytes id = pack_read_str(&ids);
    const uint64_t objects = recall_asked_of(client)->objects;
    char first[ITEM_ID_BYTES_MAX + 1];
    snprintf(first, sizeof first, "%.*s", (int)(id.size < sizeof first ? id.size : sizeof first - 1), (const char *)id.data);
    const char *what = asked.count > 1 ? "several objects" : stixid_type(id).size > 0 ? first : "waiting objects";
    ledger_act(engine, NULL, client, "recall", what);
    log_event(LOG_RECALL_ASKED, LOG_FIELDS(LOG_NUMBER("objects", objects), LOG_NUMBER("uid", client->uid)),
              "user %u recalled %llu object%s", (unsigned)client->uid, (unsigned long long)objects, objects == 1 ? "" : "s");
}

static void finding_free(struct client *client) {
    struct recalling *recalling = recall_asked_of(client)->finding;
    if (!recalling) return;
    buf_free(&recalling->targets);
    buf_free(&recalling->blocks);
    buf_free(&recalling->ids);
    buf_free(&recalling->events);
    buf_free(&recalling->body);
    belongings_free(&recalling->belongings);
    belongings_free(&recalling->staying);
    free(recalling->names);
    free(recalling);
    recall_asked_of(client)->finding = NULL;
}

/* Checks the request, and makes it the client's `finding`. */
static enum err finding_begin(struct engine *engine, struct client *client, const struct ask_recall *sent) {
    struct ask_recall ask = *sent;
    const bool single = sent->cause == (RECALL_BY_AUTHOR | CONTROL_RECALL_SINGLE) && by_cursors(sent);
    if (single) ask.cause = RECALL_BY_AUTHOR;
    if (!permitted(engine, &client->principal, &ask))
        return server_refuse_as(client, ERR_DENIED, "recall.unseen", WITH(role, principal_role_name(client->principal.role)));
    if (!well_formed(&ask)) return server_refuse_as(client, ERR_FORMAT, "recall.malformed");
    struct recalling *recalling = recall_asked_of(client)->finding = malloc(sizeof *recalling);
    if (!recalling) return ERR_MEMORY;
    *recalling = (struct recalling){
        .engine = engine, .client = client, .ask = &recalling->whole, .whole = ask, .asked = ask.ids, .single = single};
    recalling->whole.reason = single ? recall_ground_text(GROUND_SINGLE) : recall_reason_typed(ask.reason, recalling->reason);
    return OK;
}

/* One turn. The client's `finding` is null afterwards, unless another turn has to follow. */
static enum err finding_turn(struct engine *engine, struct client *client, bool sliced) {
    struct recalling *recalling = recall_asked_of(client)->finding;
    bool found = false;
    engine_settle(engine);
    recalling->batch = recalling->ask->dry_run ? NULL : store_batch_new(engine->store);
    const enum err err = targets_find(recalling, sliced ? RECALL_SLICE : SIZE_MAX, &found);
    if (found && recalling->batch) targets_end(recalling, sliced);
    if (recalling->batch && (found || store_batch_bytes(recalling->batch) > 0))
        store_commit(engine->store, recalling->batch, 0);
    else if (recalling->batch)
        store_batch_free(recalling->batch);
    if (err == OK && !found) {
        engine_wake_at(engine, 0);
        return OK;
    }
    recall_blocks_count(recall_asked_of(client), &recalling->blocks);
    if (recalling->batch) engine_settle(engine); /* the outbox reads its records again */
    if (found && recalling->batch) act_record(engine, client, recalling->asked);
    finding_free(client);
    return err;
}

enum err recall_begin(struct engine *engine, struct client *client, const struct ask_recall *sent) {
    const enum err err = finding_begin(engine, client, sent);
    return err == OK ? finding_turn(engine, client, false) : err;
}

static enum err finding_go_on(struct engine *engine, struct client *client) {
    const bool dry = recall_asked_of(client)->finding->ask->dry_run;
    const enum err err = finding_turn(engine, client, true);
    if (err != OK || recall_asked_of(client)->finding) return err;
    if (dry) return recall_answer(engine, client, client->tag, true);
    server_later(client, client->tag, recall_ask_go_on);
    return recall_ask_go_on(engine, client);
}

/* A recall that the node has begun to weigh is carried out, whether or not anybody waits for the answer. */
void recall_ask_left(struct engine *engine, struct client *client) {
    const struct recall_asked *asked = recall_asked_of(client);
    while (asked->finding && !asked->finding->ask->dry_run && !engine->stopping) {
        *acting_of(engine) = acting_client_of(client)->later;
        if (acting_end(engine, finding_turn(engine, client, true)) != OK)
            engine_notice(engine, "a recall failed, and its client is gone");
    }
    finding_free(client);
}

enum err recall_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf body = {0};
    struct ask_recall ask;
    buf_put(&body, frame->body);
    const enum err err =
        !body.failed && ask_recall_read(&ask, bytes_of_buf(&body)) ? finding_begin(engine, client, &ask) : ERR_MEMORY;
    if (err != OK) {
        buf_free(&body);
        return err;
    }
    recall_asked_of(client)->finding->body = body;
    server_later(client, frame->tag, finding_go_on);
    return finding_go_on(engine, client);
}
