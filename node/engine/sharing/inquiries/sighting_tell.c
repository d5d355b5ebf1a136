#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/policy/groups.h"

#include <stdlib.h>
#include <string.h>

/* Forwards readers' sightings of an own object to its other readers, if the object's marks say so. Only the author knows the
   readers, and it checks the current policy for each. Counts that arrive close together are sent together. Sightings from an agency
   that is not one of those readers are not forwarded: only that agency and its supplier should know that it has the object.
   PROTOCOL.md 5.11 */

#define TELL_EVERY_MS 1000
#define TELL_MAX      64 /* most sightings forwarded in one step */

/* Appends the ids of the nodes to which this node published any version of the object. */
static void nodes_find(struct engine *engine, struct bytes id, struct buf *out) {
    struct item item;
    uint64_t *cursors;
    size_t count;
    if (store_find_id_all(engine->store, id, &cursors, &count) != OK) count = 0;
    for (size_t i = 0; i < count; i++) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(engine->store, cursors[i], &head, &item, &encoded) != OK || !bytes_equal(item.id, id)) continue;
        if (memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) == 0 && !statement_is(item.type))
            (void)recall_block_readers(engine, head.seq, out);
    }
    free(cursors);
}

/* Does the policy allow the agency to have the object now? */
static bool may_have(struct engine *engine, const struct item *item, const struct marks *marks, const uint8_t *agency_id) {
    struct policy_facts facts;
    struct verdict verdict;
    const struct policy_object object = {
        .tlp = item->tlp, .valid_until_ms = item->valid_until_ms, .id = item->id, .type = item->type, .marks = marks};
    policy_context_fill(&facts, engine, POLICY_PUBLISH, agency_id);
    policy_decide(&verdict, &object, &facts.reader, &facts.context);
    return verdict.allow;
}

/* Finds the newest version of the object with this id. Succeeds only if this node published it, and its marks say that sightings of
   it are to be forwarded to all its readers. */
static bool object_find(struct engine *engine, struct bytes id, struct object_view *view, struct marks *marks) {
    return object_view_newest(engine, view, id, engine->agency_id) == OK && !view->via &&
           memcmp(view->head.node_id, engine->node_id, NODE_ID_BYTES) == 0 && marks_decode(marks, view->item.marks) == OK &&
           marks->sightings == SIGHTINGS_TO_AUDIENCE;
}

static void pseudonym(const struct engine *engine, uint8_t *id, size_t size, struct bytes object_id) {
    uint8_t hash[HASH_BYTES], mark[8];
    hash_of(hash, "comity-sighting-nameless", bytes_of(id, size), object_id);
    /* hash with the store's secret key, so that only this node can compute the pseudonym */
    put_be64(mark, store_id_mark(engine->store, bytes_of(hash, sizeof hash)));
    hash_of(hash, "comity-sighting-nameless", bytes_of(mark, sizeof mark), object_id);
    memcpy(id, hash, size);
}

struct sighting_told sighting_nameless(const struct engine *engine, const struct sighting_told *row) {
    struct sighting_told nameless = *row;
    pseudonym(engine, nameless.agency_id, AGENCY_ID_BYTES, row->sighting.object_id);
    pseudonym(engine, nameless.node_id, NODE_ID_BYTES, row->sighting.object_id);
    return nameless;
}

static enum err readers_tell(struct engine *engine, struct store_batch *batch, const struct sighting_told *row,
                             const struct item *item, const struct buf *readers) {
    uint8_t uuid[INQUIRY_ID_BYTES];
    if (readers->size == 0) return buf_result(readers);
    sighting_uuid(uuid, &row->sighting, row->node_id);
    const struct statement statement = {.type = SIGHTING_TOLD_TYPE,
                                        .schema = sighting_told_schema(),
                                        .record = row,
                                        .agencies = readers->data,
                                        .agency_count = readers->size / AGENCY_ID_BYTES,
                                        .tlp = item->tlp,
                                        .carriage = policy_carriage(item->tlp),
                                        .valid_until_ms = lifetime_end_ms(item),
                                        .marks = item->marks,
                                        .uuid = uuid};
    return readers->failed ? ERR_MEMORY : recipients_say(engine, batch, &statement);
}

static enum err row_tell(struct engine *engine, struct store_batch *batch, const struct sighting_told *row) {
    struct object_view view;
    struct marks marks;
    /* `members` collects the recipients that are non-admins of a hidden group, who must not learn which agency reported the
       sighting */
    SCOPED struct buf nodes = {0}, readers = {0}, members = {0};
    const bool own = memcmp(row->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    bool reads = own; /* is the agency that reported the sighting one of the object's readers? */
    nodes_find(engine, row->sighting.object_id, &nodes);
    bool found = object_find(engine, row->sighting.object_id, &view, &marks);
    const struct group_known *group = found && marks.group.size == HASH_BYTES ? groups_find(engine, marks.group.data) : NULL;
    const bool hidden = group && group_hidden(group) && !own;
    for (size_t i = 1; found && i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (!exchange_is_reader(agency, bytes_of_buf(&nodes)) || !may_have(engine, &view.item, &marks, agency->id)) continue;
        if (memcmp(agency->id, row->agency_id, AGENCY_ID_BYTES) == 0)
            reads = true;
        else
            buf_put_raw(hidden && !group_admin(group, agency->id) ? &members : &readers, agency->id, AGENCY_ID_BYTES);
    }
    enum err err = buf_result(&nodes);
    const struct sighting_told nameless = sighting_nameless(engine, row);
    if (err == OK && found && reads) err = readers_tell(engine, batch, row, &view.item, &readers);
    if (err == OK && found && reads) err = readers_tell(engine, batch, &nameless, &view.item, &members);
    return err;
}

/* Forwards the pending sightings of this agency's objects to the objects' other readers. True: all were forwarded. */
static bool rows_tell(struct engine *engine, struct store_batch *batch) {
    size_t told = 0;
    for (size_t i = 0; i < sighting_rows_of(engine)->count; i++) {
        struct sighting_told row;
        if (!dialogue_at(engine, &dialogue_sightings, i, &row) || !row.tell) continue;
        if (told++ == TELL_MAX) return false;
        enum err err = row_tell(engine, batch, &row);
        if (err == ERR_FULL) return false; /* too many statements are waiting to be sent: retry later */
        row.tell = false;
        if (err == OK) err = dialogue_keep(engine, batch, &dialogue_sightings, i, row.agency_id, &row);
        if (err != OK) {
            engine_fail(engine, "a sighting cannot be forwarded: %s", err_text(err));
            return false;
        }
    }
    return true;
}

void sightings_pump(struct engine *engine) {
    struct exchanges *exchanges = exchanges_of(engine);
    uint64_t now_ms = engine_monotonic_ms(engine);
    if (!exchanges->telling) return;
    if (now_ms >= exchanges->tell_due_ms && store_terms_ready(engine->store)) {
        struct store_batch *batch = store_batch_new(engine->store);
        exchanges->telling = !rows_tell(engine, batch);
        store_commit(engine->store, batch, 0);
        exchanges->tell_due_ms = now_ms + TELL_EVERY_MS;
    }
    if (exchanges->telling) engine_wake_at(engine, exchanges->tell_due_ms);
}
