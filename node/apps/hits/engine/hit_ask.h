/* hit_ask: what the requests about hit/no-hit (node/apps/hits/requests.h) share. */
#ifndef NODE_HIT_ASK_H
#define NODE_HIT_ASK_H

#include "node/apps/hits/engine/hit_values.h"
#include "node/formats/json/document_map.h"

/* A client that waits for the answers to its questions. */
struct hit_waiting {
    uint8_t case_id[CASE_ID_BYTES], id[HIT_ID_BYTES];
    uint64_t until_ms; /* the monotonic time at which the client stops waiting for answers */
};
CLIENT_STATE(hit_waiting);
uint64_t hit_ask_due_ms(const struct engine *engine);

/* Appends the ids of the named partners, each once. Sets the client's error message. */
enum err hit_partners_named(const struct engine *engine, struct client *client, const struct schema_list *names, struct buf *ids);

/* Sends the values as the questions of one command, under the case in the client's hit_waiting, and sets the id there. `asked` has
   the partners, and the group if there is one. Sets the client's error message. */
enum err hit_questions_send(struct engine *engine, struct client *client, struct hit_values *values, struct hit_asked asked);
/* Replies with the questions in the client's hit_waiting, when they have ended or the wait is over. */
enum err hit_answers_await(struct engine *engine, struct client *client, uint64_t tag, uint64_t wait_ms);

/* hit_show.c: replies with the questions of one command, whose first has this id. `skipped`, which may be null, has the typed
   values that were not asked. */
enum err hit_show(struct engine *engine, struct client *client, uint64_t tag, const uint8_t case_id[static CASE_ID_BYTES],
                  const uint8_t id[static HIT_ID_BYTES], struct document_rows *skipped);

#endif
