/* Versions and ends that come in the wrong order: a version that arrives after its end, one that no recall will ever reach, and
   the ends that were lost with a node. */
#include "gossip/statements/share.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/holdings/recall/ends/secondhand.h"
#include "node/engine/holdings/recall/inherited.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

/* --- a version comes after its end --- */

bool ending_orphaned(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct ends ends,
                     const struct version *version) {
    struct gossip_log_view log;
    if (!gossip_log_find(engine->gossip, node_id, &log) || author_is_ours(engine, log.agency_id)) return false;
    if (!lost_recall_node(engine_agency(engine, log.agency_id), node_id) || revocation_hides(engine, node_id, seq)) return false;
    if (version->passed_on && reshare_was_recalled(engine, version->node_id, version->seq, version->index)) return true;
    return ends.err == OK && standing_ended(ends, version);
}

/* The job finds out whether the item has left its list, or has returned to it. */
static void listed_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    uint8_t author[AGENCY_ID_BYTES];
    if (!left_author(author, list_of_block(engine, object->head->node_id, object->head->seq))) return;
    const struct object_name name = {author, object->item->id};
    const struct ends ends = ends_of(engine, name);
    if (ends.count > 0 || ends.err != OK)
        ending_again(engine, batch, name, END_DROPPED, (struct ending_reason){.text = recall_ground_text(GROUND_LEFT_LIST)});
}

/* Say A1 recalls an object, and a copy that A2 had sent before reaches B afterwards. The end hides the copy at once; the job that
   is made here takes it out of the store. If the ends cannot be read, the job finds out later. */
void ending_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct page_head *head = object->head;
    struct share_facts facts;
    struct item inside;
    const bool passed_on =
        bytes_equal_text(object->item->type, SHARE_TYPE) && share_read(&facts, &inside, object->item->text) == OK;
    const struct item *item = passed_on ? &inside : object->item;
    if (!passed_on && end_table_of(engine)->count == 0) return;
    listed_arrived(engine, batch, object);
    const struct object_name name = {passed_on ? facts.object.entry.agency_id : head->agency_id, item->id};
    /* Its block's date may not be stored yet. The job knows it, and may find nothing to do. */
    struct version version = {.modified_ms = item->modified_ms};
    const struct ends ends = ends_of(engine, name);
    const struct end *end = standing_removal(ends, &version, true);
    if (passed_on) version = object_version(engine, head, object->cursor, item, &facts);
    const bool orphan = (passed_on || ends.count > 0) && ending_orphaned(engine, head->node_id, head->seq, ends, &version);
    if (end || orphan || ends.err != OK || standing_due(ends, &version))
        ending_again(engine, batch, name, end ? end->kind : END_RECALLED, ending_because("its author has withdrawn it"));
}

/* Say A2 was restored, and a user recalls a report of which the lost A1's versions have yet to come back from the partners. A2 can
   only note END_UNSEEN. Here such a version has arrived, and gets the end that the user meant. An end for the newest one covers the
   older ones. */
enum err ending_unseen(struct engine *engine, struct store_batch *batch, struct object_name name) {
    const struct ends ends = ends_of(engine, name);
    bool awaited = false;
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++) awaited |= end->kind == END_UNSEEN;
    if (!awaited) return OK;
    const struct stored_versions stored = stored_versions(engine, name.id);
    for (size_t i = stored.count; i-- > 0;) {
        const struct stored_version *each = &stored.list[i];
        struct page_head head;
        struct item item;
        struct bytes encoded;
        if (memcmp(each->author, name.author, AGENCY_ID_BYTES) != 0 || revocation_hides(engine, each->node_id, each->seq)) continue;
        const enum end_kind kind = standing_due(ends_of(engine, name), &each->version);
        if (kind == 0 || memcmp(each->version.node_id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        const enum err err = store_item(engine->store, each->cursor, &head, &item, &encoded);
        if (err != OK) return err;
        const uint64_t said = ends_said(engine, batch, &item);
        struct end end = ending_upto(engine, name, kind, item.modified_ms);
        end.said = said;
        ending_put(engine, batch, name, &end, ending_because("its author has withdrawn it"));
        break;
    }
    return stored.err;
}

/* --- the ends of a lost node --- */

/* The `at_ms` of the END_AGAIN that brought this version back; 0: there is none. */
static uint64_t brought_back_ms(struct ends ends, uint64_t written_ms) {
    uint64_t at_ms = 0;
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        if (end->kind == END_AGAIN && end->written_ms <= written_ms && end->at_ms > at_ms) at_ms = end->at_ms;
    return at_ms;
}

/* Has a sibling kept the lost node's own end of this version, or its word that the older ones stay? What was said before the
   version was brought back does not count. */
static bool end_is_known(struct ends ends, uint64_t modified_ms, uint64_t again_ms) {
    for (const struct end *known = ends.list; known < ends.list + ends.count; known++) {
        if (again_ms != 0 && known->at_ms <= again_ms) continue;
        if (known->kind == END_ALONE || (known->kind != END_IMPLIED && known->modified_ms >= modified_ms)) return true;
    }
    return false;
}

/* Say A1 recalls a report and is lost, and A2 is restored from an older backup. A2 reads the recall in A1's log, and removes the
   report. But the end was lost with A1, so the same file would publish the report again. This makes that end anew. */
void ending_lost_renew(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct ending *ending = ending_of(engine);
    const struct page_head *head = object->head;
    if (!engine->replaying || !inherited_from(engine, head->node_id)) return;
    /* A recall in the lost node's name has a date only if a person made it; without one, the object has expired. */
    const bool by_person = ending->recall_for_lost && ending->recall_written_ms != 0;
    const bool expired = ending->recall_for_lost && !by_person;
    /* A list's value may only have left its list. A RECALL entry does not tell, but its notice does (inherited_notice). */
    const struct list_id list = list_of_block(engine, head->node_id, head->seq);
    if (list_set(list) && !by_person) return;

    const struct object_name name = {.author = engine->agency_id, .id = object->item->id};
    const uint64_t written_ms = object_written_ms(engine, head->node_id, head->seq, head->arrived_ms);
    const struct ends ends = ends_of(engine, name);
    const uint64_t again_ms = brought_back_ms(ends, written_ms);
    if (end_is_known(ends, object->item->modified_ms, again_ms)) return;
    /* The end has no date, so it removes nothing and only bars publishing. What has expired may return with a later `modified`. */
    struct end end = {.kind = END_RECALLED,
                      .modified_ms = object->item->modified_ms,
                      .written_ms = END_ALL,
                      .at_ms = END_UNDATED,
                      .said = expired ? 0 : END_SAID_NOTHING};
    /* Say A1 recalled the report, published it with --again, and recalled it once more. A2 may know of the --again, which lifts
       every end without a date. So this end is dated just after it. It covers no version, and bars only this content. */
    if (again_ms != 0)
        end = (struct end){.kind = END_RECALLED, .at_ms = again_ms + 1, .said = ends_said(engine, batch, object->item)};
    inherited_end(engine, batch, head->node_id, name.id, &end);
    if (list_set(list)) inherited_bar(engine, batch, head->node_id, list, name.id);
}
