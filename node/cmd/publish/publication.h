/* publication: items out to the engine in batches, several on the way at once; answers back, each refusal with the place of its
   object in the input. */
#ifndef NODE_PUBLICATION_H
#define NODE_PUBLICATION_H

#include "node/cmd/cli/client.h"
#include "node/cmd/publish/source.h"
#include "node/formats/derived.h"

#define PUBLICATION_BATCHES         16 /* on the way at once: what may stand in the engine's buffers */
#define PUBLICATION_BATCH_BYTES     (128 * 1024)
#define PUBLICATION_BATCH_ITEMS_MAX 1024

struct publication;

/* One object that the engine refused. `id` is empty when it has none. */
typedef void publication_refused(void *context, const struct intake_place *place, struct bytes id, struct bytes rule,
                                 struct bytes reason);

/* Borrows the client. Null without memory. */
struct publication *publication_new(struct client *client, publication_refused *refused, void *context);
void publication_free(struct publication *publication);
/* Tells of each object that is passed over because it was recalled or replaced; they count as known. */
void publication_tell_recalled(struct publication *publication, publication_refused *recalled);
/* Is this object to be published although it was recalled? */
typedef bool publication_again(void *context, struct bytes id);
void publication_ask_again(struct publication *publication, publication_again *again);
/* Also tell of accepted objects: in a dry run (FRAME_ASK_LINT) of all, otherwise of those about which the engine has a word. */
void publication_tell_allowed(struct publication *publication, publication_refused *allowed);

/* The facts that the whole input gives about its objects (borrowed, as is the source): an object that tells of a stricter one is
   refused here, and its references go to the engine with it. */
void publication_input_begin(struct publication *publication, struct derived *derived, const struct source *source);
/* Call before the source is closed: the engine's answers may still make a second pass over it necessary. */
void publication_input_end(struct publication *publication);

/* The operator's word on markings by which the next item may go, for the ledger. */
void publication_answers(struct publication *publication, struct bytes answers);

/* Queues one item; sends when a batch is full; waits when PUBLICATION_BATCHES are on the way. ERR_CLOSED: the publication has failed,
   publication_outcome has said why. ERR_TOO_BIG and what item_encode returns concern this item only. */
enum err publication_add(struct publication *publication, const struct item *item, const struct intake_place *place) MUST_USE;

struct publication_counts {
    uint64_t accepted, known, refused; /* refused: by the engine, or for what else is in the input */
    uint64_t cursor;
};

/* Sends what is queued, and waits for the answers. publication_commit returns a failure. */
void publication_drain(struct publication *publication);
/* Call before publication_commit if the engine takes the items as a whole. If any is missing, there is no commit, and all count as
   refused. */
void publication_whole(struct publication *publication, bool all_added);
/* Sends the rest, waits for all answers and for the engine's sync. On anything but success it was said why, and the counts tell only
   what was answered. */
enum outcome publication_commit(struct publication *publication, struct publication_counts *counts) MUST_USE;

/* The number of items that the engine has answered so far. */
uint64_t publication_answered(const struct publication *publication);

#endif
