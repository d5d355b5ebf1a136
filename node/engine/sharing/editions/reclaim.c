#include "node/engine/sharing/editions/reclaim.h"

#include "node/engine/base/memory/address.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/inherited.h"
#include "node/engine/holdings/recall/ends/relatives.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/table/generate.h"

#include <string.h>

#define SAMPLE 8 /* objects of a block that are tried: a person does not show its list */
/* A block could be fetched for that long, and an edition may take as long again. */
#define BACK_MS (2 * PUBLISHER_EXPIRE_MS)

/* Is the object a copy of a version that was first published in a block of the list? Views end. */
static bool is_copy_from(struct engine *engine, struct list_id list, const struct object_view *view) {
    const struct rank rank = view->head.rank;
    const uint64_t modified_ms = view->item.modified_ms;
    uint8_t id[ITEM_ID_BYTES_MAX];
    if (rank.seq == 0 || view->item.id.size > sizeof id) return false;
    memcpy(id, view->item.id.data, view->item.id.size);
    const struct stored_versions stored = stored_versions(engine, bytes_of(id, view->item.id.size));
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->version.modified_ms == modified_ms && memcmp(each->node_id, rank.node_id, NODE_ID_BYTES) == 0 &&
            list_same(list_of_block(engine, each->node_id, each->seq), list) &&
            recall_first_block(engine, each->node_id, each->seq, NULL) == rank.seq)
            return true;
    return false;
}

static enum err block_reclaim(struct engine *engine, struct list_id list, const uint8_t *node_id, uint64_t seq) {
    char text[ITEM_ID_BYTES_MAX + 1];
    struct object_view view;
    uint64_t cursor;
    uint32_t items;
    bool listed = false;
    if (list_set(list_of_block(engine, node_id, seq)) || !store_block(engine->store, node_id, seq, &cursor, &items)) return OK;
    struct walk walk = {.engine = engine, .depth = WALK_STORED, .after = cursor - 1, .before = cursor + items};
    for (size_t tried = 0; !listed && tried < SAMPLE && walk_next(&walk, &view); tried++) {
        struct item plain = view.item;
        plain.id = relatives_turn(text, view.item.id, list);
        listed = generate_made_any(engine->agency_id, &plain) || is_copy_from(engine, list, &view);
    }
    if (listed) list_block_keep(engine, NULL, node_id, seq, list);
    return walk_end(&walk);
}

/* Goes back to the last block of which the agency's memory knows. */
static enum err log_reclaim(struct engine *engine, struct list_id list, const uint8_t *node_id) {
    struct gossip_log_view log;
    enum err err = OK;
    if (!inherited_from(engine, node_id) || !gossip_log_find(engine->gossip, node_id, &log)) return OK;
    for (uint64_t seq = log.head_durable; err == OK && seq > 0; seq--) {
        if (address_of(engine, node_id, seq)->has_address ||
            object_written_ms(engine, node_id, seq, 0) + BACK_MS < engine_wall_ms(engine))
            break;
        err = block_reclaim(engine, list, node_id, seq);
    }
    return err;
}

enum err reclaim_blocks(struct engine *engine, struct list_id list) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    enum err err = OK;
    for (size_t i = 0; err == OK && i < own->node_count; i++) err = log_reclaim(engine, list, own->nodes[i].id);
    return err;
}
