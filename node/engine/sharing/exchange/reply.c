#include "node/engine/sharing/exchange/reply.h"

#include "gossip/records/list_id.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/carried.h"

enum err reply_keys(struct client *client, const struct frame *frame, const struct document_key *keys) {
    struct buf document = {0};
    document_map_write(&document, keys);
    return server_document(client, frame->tag, &document);
}

const char *reply_agency(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                         char hex[static 2 * AGENCY_ID_BYTES + 1]) {
    if (engine_agency(engine, agency_id) || list_is_author(agency_id) || carried_author_name(engine, agency_id))
        return engine_agency_name(engine, agency_id);
    hex_encode(hex, bytes_of(agency_id, AGENCY_ID_BYTES));
    return hex;
}
