/* draft: objects that the engine writes for a client, and publishes as any others: through the policy and the outbox. An error of
   the functions that take a client comes with its message. */
#ifndef NODE_COMMENT_DRAFT_H
#define NODE_COMMENT_DRAFT_H

#include "gossip/records/marks.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/state.h"
#include "node/formats/intake.h"
#include "node/formats/text/uuid.h"

#define DRAFT_NOTHING "nothing was sent"

/* The label and marks that an object takes from the one that it belongs to. */
struct draft_terms {
    enum tlp tlp;
    struct marks marks; /* point into that object */
};
enum err draft_terms_of(struct draft_terms *out, struct client *client, const struct item *source);

/* Writes the UUID of a new object. With a form's `key`, it follows from the whole request, so the object itself records that the
   key was used, and a form that is sent twice makes it once. */
void draft_uuid(struct engine *engine, struct bytes key, struct bytes request, char out[static UUID_CHARS + 1]);
/* Has this agency sent the object, even if it has ended since? */
bool draft_was_sent(struct engine *engine, const char *id);

/* Turns one STIX object, or one value (INTAKE_LIST), into an item under these terms. `item` points into `out`. */
enum err draft_make(struct engine *engine, struct client *client, enum intake_format format, struct bytes text,
                    const struct draft_terms *terms, struct buf *out, struct item *item);
/* The same without a client. ERR_DENIED: `refusal` says why. */
enum err draft_encode(struct engine *engine, enum intake_format format, struct bytes text, const struct draft_terms *terms,
                      struct buf *out, char refusal[static INTAKE_REASON_BYTES]);
/* Opens the publication for the agencies with these ids, or for none. It keeps the group of `terms`, which decides who sees it
   within an agency, and is withheld from all other members. */
enum err draft_audience(struct engine *engine, struct publication *publication, const struct draft_terms *terms, struct bytes to);
/* Judges the item, and adds it to the publication. One that all recipients have already is no error. */
enum err draft_add(struct engine *engine, struct client *client, struct publication *publication, struct bytes encoded,
                   unsigned flags);
/* Puts one STIX object that the node itself has written into the outbox. ERR_DENIED: it cannot have these terms or readers. */
enum err draft_publish(struct engine *engine, struct bytes text, const struct draft_terms *terms, struct bytes to);
/* Puts the publication into the outbox, and waits for the disk. */
enum err draft_commit(struct engine *engine, struct client *client, struct publication *publication);
/* Answers with the document, which it takes, once the objects are in the store; at once if the outbox has to wait. */
enum err draft_answer(struct engine *engine, struct client *client, uint64_t tag, struct buf *document);

struct draft_reply {
    struct buf document;
    uint64_t outbox_end, until_ms;
};
CLIENT_STATE(draft_reply);
void draft_left(struct engine *engine, struct client *client);

#endif
