#include "node/engine/recall/successors.h"

#include "node/engine/objects/recall_rows.h"
#include "node/engine/objects/versions.h"
#include "node/engine/ownlog/owed.h"
#include "node/engine/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>

static bool sealed_to(struct engine *engine, uint64_t block, const struct agency *agency) {
    struct buf readers = {0};
    bool sealed = false;
    if (recall_block_readers(engine, block, &readers) != OK) buf_clear(&readers);
    for (size_t at = 0; at + NODE_ID_BYTES <= readers.size && !sealed; at += NODE_ID_BYTES)
        sealed = agency_node_find(agency, readers.data + at) != NULL;
    buf_free(&readers);
    return sealed;
}

struct successors successors_of(struct engine *engine, const struct item *item, const struct agency *agency) {
    struct item other;
    struct successors found = {0};
    uint64_t *cursors = NULL, newest_ms = 0, read_ms = 0;
    size_t count = 0;
    if (versions_single(engine, item)) return found;
    if (store_find_id_all(engine->store, item->id, &cursors, &count) == ERR_MEMORY)
        engine_fail(engine, "out of memory for the versions of an object");
    for (size_t i = count; count > 1 && i-- > 0;) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(engine->store, cursors[i], &head, &other, &encoded) != OK || !bytes_equal(other.id, item->id)) continue;
        if (other.modified_ms <= item->modified_ms || memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (revocation_hides(engine, head.node_id, head.seq)) continue;
        if (other.modified_ms > newest_ms) {
            newest_ms = other.modified_ms;
            found.stricter = other.tlp > item->tlp;
        }
        const bool own = memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) == 0;
        if (!agency || !own || other.modified_ms <= read_ms || !sealed_to(engine, head.seq, agency)) continue;
        read_ms = other.modified_ms;
        found.read = cursors[i];
    }
    free(cursors);
    return found;
}

void successors_owe(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    uint64_t cursor) {
    const unsigned flags = owed_has(engine, OWED_EVERYBODY, cursor) ? 0 : OWED_NAMED;
    owed_add(engine, batch, agency_id, flags, bytes_of(NULL, 0), &(struct span){cursor, cursor + 1}, 1);
    owed_of(engine)->look_ms = 0;
}

bool successors_needed(const struct audience *audience, const struct agency *agency, struct bytes node_ids) {
    for (const struct epoch_reader *reader = audience->readers; reader < audience->readers + audience->count; reader++) {
        size_t at = 0;
        if (memcmp(reader->agency_id, agency->id, AGENCY_ID_BYTES) != 0) continue;
        while (at < node_ids.size && memcmp(node_ids.data + at, reader->node_id, NODE_ID_BYTES) != 0) at += NODE_ID_BYTES;
        if (at >= node_ids.size) return true;
    }
    return false;
}
