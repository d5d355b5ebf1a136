#include "node/engine/holdings/objects/ranks.h"

#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

/* The author has not signed what a sharer states. So that may lower the rank of the proved block, and never raise it. */
static struct rank sharer_bound(struct rank stated, const struct entry *proved) {
    if (stated.seq == 0 || stated.written_ms > proved->time_ms) return (struct rank){0};
    if (memcmp(stated.node_id, proved->node_id, NODE_ID_BYTES) == 0) return stated.seq < proved->seq ? stated : (struct rank){0};
    /* In another log a number could outrank later blocks. Such ranks stand in a log of their own, in the order of their dates. */
    return (struct rank){.seq = stated.written_ms, .written_ms = stated.written_ms};
}

struct rank ranks_stated(const struct page_head *head, const struct share_facts *share) {
    return share ? sharer_bound(head->rank, &share->object.entry) : head->rank;
}

struct rank ranks_unstated(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t *index) {
    struct rank rank = {.seq = recall_first_block(engine, node_id, seq, index)};
    memcpy(rank.node_id, node_id, NODE_ID_BYTES);
    rank.written_ms = object_written_ms(engine, node_id, rank.seq, END_ALL);
    return rank.written_ms == END_ALL ? (struct rank){0} : rank;
}

struct rank ranks_of_page(struct engine *engine, const struct page_head *head) {
    return head->rank.seq != 0 ? head->rank : ranks_unstated(engine, head->node_id, head->seq, NULL);
}

struct rank ranks_of_older(struct engine *engine, const struct item *item) {
    const struct stored_versions stored = stored_versions(engine, item->id);
    const struct stored_version *later = stored_current(stored, engine->agency_id);
    if (!later || later->version.passed_on || later->version.modified_ms <= item->modified_ms) return (struct rank){0};
    for (const struct stored_version *each = stored.list; each < later; each++)
        if (each->version.modified_ms == item->modified_ms && each->version.tlp < item->tlp) return (struct rank){0};
    const struct rank rank = later->rank.seq != 0 ? later->rank : ranks_unstated(engine, later->node_id, later->seq, NULL);
    const struct version version = {.modified_ms = item->modified_ms, .written_ms = rank.written_ms, .tlp = item->tlp};
    return standing_ended(ends_of(engine, (struct object_name){engine->agency_id, item->id}), &version) ? (struct rank){0} : rank;
}

struct rank ranks_of_statement(struct engine *engine, const struct item *statement) {
    struct share_facts share;
    struct item inside;
    if (!bytes_equal_text(statement->type, SHARE_TYPE) || share_read(&share, &inside, statement->text) != OK)
        return (struct rank){0};
    const uint8_t *node_id = share.object.entry.node_id;
    const struct stored_versions stored = stored_versions(engine, inside.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        const struct version *version = &each->version;
        if (each->rank.seq == 0 || version->modified_ms != inside.modified_ms || version->tlp != inside.tlp) continue;
        if (memcmp(version->node_id, node_id, NODE_ID_BYTES) != 0) continue;
        if (recall_first_block(engine, node_id, version->seq, NULL) ==
            recall_first_block(engine, node_id, share.object.entry.seq, NULL))
            return each->rank;
    }
    return (struct rank){0};
}
