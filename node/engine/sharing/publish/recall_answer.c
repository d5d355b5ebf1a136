/* Waits until this node has done its part of a recall request (recall_ask.h), and answers with the counts. */
#include "node/engine/sharing/publish/recall_ask.h"

#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/ends/awaited.h"
#include "node/engine/sharing/publish/recall_job.h"
#include "node/formats/json/document_map.h"

#include <stdlib.h>
#include <string.h>

#define BLOCK_NOTE_BYTES (NODE_ID_BYTES + 8)

void recall_block_note(struct buf *blocks, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    buf_put_raw(blocks, node_id, NODE_ID_BYTES);
    buf_put_u64(blocks, seq);
}

static int block_compare(const void *a, const void *b) { return memcmp(a, b, BLOCK_NOTE_BYTES); }

void recall_blocks_count(struct recall_asked *asked, struct buf *blocks) {
    const size_t count = blocks->size / BLOCK_NOTE_BYTES;
    if (count > 1) qsort(blocks->data, count, BLOCK_NOTE_BYTES, block_compare);
    for (size_t i = 0; i < count; i++) {
        const uint8_t *each = blocks->data + i * BLOCK_NOTE_BYTES;
        asked->blocks += i == 0 || block_compare(each - BLOCK_NOTE_BYTES, each) != 0;
    }
    asked->versions += count;
    buf_free(blocks);
}

enum err recall_answer(const struct engine *engine, struct client *client, uint64_t tag, bool dry) {
    const struct recall_asked *asked = recall_asked_of(client);
    struct buf body = {0};
    const bool unlinked = !dry && client->principal.role == BY_LOGIN && awaited_unlinked(engine);
    document_map(&body, KEY("blocks", asked->blocks), KEY("dry_run", dry), KEY("objects", asked->objects),
                 KEY_IF(unlinked, KEY("unlinked", unlinked)), KEY("versions", asked->versions));
    return server_document(client, tag, &body);
}

enum err recall_ask_wait(struct engine *engine, struct client *client) {
    struct recall_asked *asked = recall_asked_of(client);
    if (recall_jobs_of(engine)->done < asked->jobs_end)
        return recall_jobs_of(engine)->retry_ms == 0 ? ERR_BUSY : server_refuse_as(client, ERR_CORRUPT, "recall.pending");
    if (asked->jobs_end != 0) asked->wait.end = ending_of(engine)->next;
    asked->jobs_end = 0;
    const struct ending_wait wait = asked->wait;
    const enum err err = ending_done(engine, wait);
    const char *why = wait.own ? publisher_barred(engine) : NULL;
    if (err == OK) return OK;
    if (err != ERR_BUSY) return server_refuse_as(client, err, "recall.pending");
    return why ? server_refuse_as(client, ERR_DENIED, "recall.unsent", WITH(why, why)) : ERR_BUSY;
}

enum err recall_ask_go_on(struct engine *engine, struct client *client) {
    const enum err err = recall_ask_wait(engine, client);
    return err == OK ? recall_answer(engine, client, client->tag, false) : err == ERR_BUSY ? OK : err;
}
