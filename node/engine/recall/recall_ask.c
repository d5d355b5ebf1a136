#include "gossip/statements/inquiry.h"
#include "node/base/clock.h"
#include "node/control/requests_publish.h"
#include "node/engine/policy/principals.h"
#include "node/engine/recall/holds.h"
#include "node/engine/recall/lost_recall.h"
#include "node/engine/recall/orders.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"
#include "node/formats/values/stixid.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/ownlog/publisher.h"
#include "node/engine/recall/narrow.h"
#include "node/formats/values/stixid.h"
#include "node/store/keys.h"
#include "node/engine/policy/secrecy_of.h"
#include "node/engine/recall/recall_secrecy.h"
#include "node/engine/policy/groups.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* comity recall: handles client requests about this node's recalls. */

/* Does the request include this version? A request without cursors includes every version. */
static bool chosen(const struct ask_recall *asked, uint64_t cursor) {
    struct pack_reader reader = pack_reader_of(asked->cursors.values);
    for (uint32_t i = 0; i < asked->cursors.count; i++)
        if (pack_read_uint(&reader) == cursor) return true;
    return !asked->cursors.values.data;
}

/* Was the page published by another node of this agency that can still recall it? */
static bool of_sister(const struct engine *engine, const struct page_head *head) {
    const struct agency_node *node = agency_node_find(gossip_agency(engine->gossip, 0), head->node_id);
    return node && !node->revoked;
}

/* Versions of the objects, collected for the modules that also handle their recall. */
struct noting {
    struct buf returning; /* returning.h */
    struct buf ordered;   /* versions of this agency's other nodes: orders.h */
    struct buf lost;      /* versions of lost nodes: lost_recall.h */
    struct buf blocks;    /* for each version in `ordered` and `lost`: its node and block, OTHER_BLOCK_BYTES in all */
};
#define OTHER_BLOCK_BYTES (NODE_ID_BYTES + 8)

static void noting_free(struct noting *noting) {
    buf_free(&noting->returning);
    buf_free(&noting->ordered);
    buf_free(&noting->lost);
}

static void other_note(struct buf *blocks, const struct page_head *head) {
    buf_put_raw(blocks, head->node_id, NODE_ID_BYTES);
    buf_put_u64(blocks, head->seq);
}

static int other_compare(const void *a, const void *b) { return memcmp(a, b, OTHER_BLOCK_BYTES); }

/* Counts the noted versions and their blocks for the answer, and frees `blocks`. */
static void others_count(struct recall_task *task, struct buf *blocks) {
    task->other_versions = blocks->size / OTHER_BLOCK_BYTES;
    if (task->other_versions > 0) qsort(blocks->data, task->other_versions, OTHER_BLOCK_BYTES, other_compare);
    for (size_t i = 0; i < task->other_versions; i++) {
        const uint8_t *each = blocks->data + i * OTHER_BLOCK_BYTES;
        task->other_blocks += i == 0 || other_compare(each - OTHER_BLOCK_BYTES, each) != 0;
    }
    buf_free(blocks);
}

/* Adds the requested versions of the object that nodes of this agency published. A version that the client may not see counts as
   not stored. */
static enum err object_add(struct engine *engine, struct client *client, struct bytes id, const struct ask_recall *asked,
                           struct noting *noting) {
    struct item item;
    uint64_t *cursors;
    size_t count;
    uint8_t agency_id[AGENCY_ID_BYTES];
    bool own = false, foreign = false, hidden = false;
    enum err found = store_find_id_all(engine->store, id, &cursors, &count);
    if (found != OK) {
        free(cursors);
        return server_refuse(client, found, "the versions of the object cannot be looked up: %s; nothing was recalled",
                             err_text(found));
    }
    for (size_t i = 0; i < count; i++) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(engine->store, cursors[i], &head, &item, &encoded) != OK || !bytes_equal(item.id, id)) continue;
        const bool seen = principal_sees(&client->principal, &item);
        hidden = hidden || (!seen && memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0);
        if (!seen || !chosen(asked, cursors[i])) continue;
        if (statement_is(item.type) && !bytes_equal_text(item.type, INQUIRY_TYPE)) continue;
        enum err err = recall_task_add(engine, recall_task_of(client), cursors[i]);
        bool sister = err == ERR_DENIED && of_sister(engine, &head),
             lost = err == ERR_DENIED && lost_recall_of(engine, head.node_id);
        if (err == OK || lost) returning_note(engine, &noting->returning, &item);
        if (sister || lost) secrecy_join(&recall_task_of(client)->source, secrecy_of_item(engine, &item, engine->agency_id, NULL));
        if (sister || lost) other_note(&noting->blocks, &head);
        if (sister) orders_note(&noting->ordered, &item);
        if (lost) lost_recall_note(&noting->lost, &head, cursors[i], store_id_mark(engine->store, id));
        own = own || err == OK || sister || lost;
        if (err != ERR_DENIED || sister || lost) continue;
        foreign = true;
        memcpy(agency_id, head.agency_id, AGENCY_ID_BYTES);
    }
    free(cursors);
    recall_task_of(client)->objects += own;
    int shown = (int)(id.size < ITEM_ID_BYTES_MAX ? id.size : ITEM_ID_BYTES_MAX);
    /* An order to the agency's other nodes covers all earlier versions, whatever their labels (orders.h). */
    if (own && hidden && orders_wanted(engine))
        return server_refuse(client, ERR_DENIED, "this %s may not recall %.*s: ask the node's operator",
                             principal_role_name(client->principal.role), shown, id.data);
    if (own) return OK;
    if (foreign && memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse(
            client, ERR_DENIED,
            "%.*s was published by a revoked node of this agency. Other nodes can recall it once root keys confirm "
            "that: `comity root charter`, with --confirm NODE if an ops key revoked it",
            shown, id.data);
    if (foreign)
        return server_refuse(client, ERR_DENIED, "%.*s is an object of %s: only its author can recall it", shown, id.data,
                             engine_agency_name(engine, agency_id));
    return server_refuse(client, ERR_NOT_FOUND,
                         stixid_type(id).size > 0
                             ? "%.*s is not stored here; `comity recall status` shows objects that were already recalled"
                             : "%.*s is not an object id, and names no object that fits here; `comity search VALUE` shows ids",
                         shown, id.data);
}

static uint64_t blocks_of(const struct recall_task *task) {
    uint64_t count = 0;
    for (size_t i = 0; i < task->item_count; i++) {
        bool before = false;
        for (size_t k = 0; k < i && !before; k++) before = task->items[k].holder == task->items[i].holder;
        count += !before;
    }
    return count;
}

static enum err task_answer(struct client *client, uint64_t tag, bool dry) {
    struct recall_task *task = recall_task_of(client);
    struct buf body = {0};
    document_map(&body, KEY("blocks", blocks_of(task) + task->other_blocks), KEY("dry_run", dry), KEY("objects", task->objects),
                 KEY("versions", task->item_count + task->other_versions));
    recall_task_free(task);
    return server_document(client, tag, &body);
}

enum err recall_ask_go_on(struct engine *engine, struct client *client) {
    struct recall_task *task = recall_task_of(client);
    const char *why = publisher_barred(engine);
    recall_task_go_on(engine, task);
    const bool done = recall_task_done(engine, task);
    if (done && !task->failed)
        return withdraw_waits(engine) || lost_recall_waits(engine) ? OK : task_answer(client, client->tag, false);
    if (!done && !why) return OK;
    recall_task_free(task);
    return done ? server_refuse(client, ERR_CORRUPT, "some objects could not be recalled: `comity status` says why")
                : server_refuse(client, ERR_DENIED, "the recall stopped: %s", why);
}

void recall_ask_leave(struct engine *engine, struct client *client) {
    struct recalls *recalls = recalls_of(engine);
    bool unfinished = recall_task_of(client)->active && recall_task_of(client)->at < recall_task_of(client)->item_count;
    if (unfinished && recalls->left_count < RECALLS_LEFT_MAX) {
        recalls->left[recalls->left_count++] = *recall_task_of(client);
        *recall_task_of(client) = (struct recall_task){0};
    } else if (unfinished) {
        engine_event(engine, LOG_RECALL_FAILED, NULL,
                     "a recall stopped half way when its client disconnected, because too many are in progress: repeat it");
    }
    recall_task_free(recall_task_of(client));
}

void recall_ask_pump(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    narrow_pump(engine);
    size_t kept = 0;
    for (size_t i = 0; i < recalls->left_count; i++) {
        struct recall_task task = recalls->left[i];
        const char *why = publisher_barred(engine);
        recall_task_go_on(engine, &task);
        bool done = recall_task_done(engine, &task);
        if (!done && !why) {
            recalls->left[kept++] = task;
            continue;
        }
        if (!done || task.failed)
            engine_event(engine, LOG_RECALL_FAILED, NULL, "a recall whose client disconnected is not complete: %s",
                         why ? why : "some objects could not be recalled");
        else
            log_info("a recall whose client disconnected is complete: %llu objects", (unsigned long long)task.objects);
        recall_task_free(&task);
    }
    recalls->left_count = kept;
}

/* Only a login erases, and a token names the versions that it recalls. */
static bool permitted(const struct principal *principal, const struct ask_recall *asked) {
    const bool named = asked->cursors.values.data || (principal->role & BY_USERS) != 0;
    return principal->role == BY_LOGIN || (principal->writes && named && asked->cause == RECALL_BY_AUTHOR);
}

enum err recall_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct recall_task *task = recall_task_of(client);
    const struct ask_recall *ask = frame->record;
    char first[ITEM_ID_BYTES_MAX + 1] = "";
    struct noting noting = {0};
    if (!permitted(&client->principal, ask))
        return server_refuse(client, ERR_DENIED, "this %s may recall only objects that it can see; nothing was recalled",
                             principal_role_name(client->principal.role));
    recall_task_free(task);
    task->cause = (enum recall_cause)(ask->cause & ~(unsigned)CONTROL_RECALL_BY_SOURCE);
    bool good = ask->ids.count > 0 && ask->ids.count <= RECALL_IDS_MAX && ask->cursors.count <= CONTROL_RECALL_COPIES_MAX &&
                ask->reason.size <= RECALL_REASON_BYTES_MAX &&
                (task->cause == RECALL_BY_AUTHOR || task->cause == RECALL_BY_ERASURE);
    if (!good) return server_refuse(client, ERR_FORMAT, "the recall is not well formed");
    buf_put(&task->reason, ask->reason);
    store_wait(engine->store);
    struct pack_reader ids = pack_reader_of(ask->ids.values);
    enum err err = OK;
    for (uint32_t i = 0; err == OK && i < ask->ids.count; i++) {
        struct bytes id = pack_read_str(&ids);
        if (i == 0)
            snprintf(first, sizeof first, "%.*s", (int)(id.size < sizeof first ? id.size : sizeof first - 1),
                     (const char *)id.data);
        err = object_add(engine, client, id, ask, &noting);
    }
    others_count(task, &noting.blocks);
    if (err != OK || ask->dry_run) noting_free(&noting);
    if (err != OK) {
        recall_task_free(task);
        return err;
    }
    if (ask->dry_run) return task_answer(client, frame->tag, true);
    if (ask->cause != task->cause) buf_free(&noting.returning);
    returning_keep(engine, &noting.returning);
    orders_give_noted(engine, &noting.ordered, task->cause, ask->reason);
    lost_recall_make(engine, &noting.lost, task->cause, ask->reason, task->source);
    task->active = true;
    server_later(client, frame->tag, recall_ask_go_on);
    ledger_act(engine, NULL, client, "recall", ask->ids.count == 1 ? first : "several objects");
    log_event(LOG_RECALL_ASKED, LOG_FIELDS(LOG_NUMBER("objects", task->objects), LOG_NUMBER("uid", client->uid)),
              "user %u recalled %llu object%s", (unsigned)client->uid, (unsigned long long)task->objects,
              task->objects == 1 ? "" : "s");
    return recall_ask_go_on(engine, client);
}
