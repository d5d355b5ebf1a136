/* recall_ask: a client's request to recall objects. It records their ends (recall/ends/ending.h), and answers when this node has
   done its part. The node completes the recall without the client, also after a restart. */
#ifndef NODE_RECALL_ASK_H
#define NODE_RECALL_ASK_H

#include "node/engine/holdings/recall/ends/ending.h"

struct recall_asked {
    struct ending_wait wait;
    uint64_t objects, versions, blocks; /* of this agency, for the answer */
    struct recalling *finding;          /* a large request, while its objects are looked for in turns; null: none */
    uint64_t jobs_end;                  /* then its slices (recall_job.h) lie before this number; 0: it has its ends */
};
CLIENT_STATE(recall_asked);

/* Ends the objects durably, and does not answer. An error comes with its message, and nothing is recalled then. */
struct ask_recall;
enum err recall_begin(struct engine *engine, struct client *client, const struct ask_recall *sent);
void recall_ask_left(struct engine *engine, struct client *client);

/* --- recall_answer.c --- */

enum err recall_answer(const struct engine *engine, struct client *client, uint64_t tag, bool dry);
/* Are the jobs in `wait` done? ERR_BUSY: not yet. Any other error comes with its message. */
enum err recall_ask_wait(struct engine *engine, struct client *client);
/* Answers with the counts once the jobs in `wait` are done. */
enum err recall_ask_go_on(struct engine *engine, struct client *client);

/* Notes the block of a version that is recalled. recall_blocks_count counts the different ones, and frees `blocks`. */
void recall_block_note(struct buf *blocks, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
void recall_blocks_count(struct recall_asked *asked, struct buf *blocks);

#endif
