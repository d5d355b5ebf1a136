/* parts: people think of what they have published as one thing, and the log knows only objects. Say a user at A1 publishes a
   file with 300 indicators for the wrong agency. These are the *parts* of one publication, which the user can list and recall as
   a whole, also at A2 (whole_recall.h). A part that another publication has too stays for the readers of that one (staying.h).

   This file: notes what a client publishes, and enters it in the register as one publication. An input that mostly repeats an
   earlier one of the same user to the same recipients continues that publication, so a list that is published every hour stays
   one.

   sorting.h makes rows of own and received objects. */
#ifndef NODE_PARTS_H
#define NODE_PARTS_H

#include "node/engine/holdings/objects/register.h"
#include "node/engine/sharing/publish/items.h"

struct parts {
    struct buf notes;
    uint64_t stored;       /* how many of the noted objects were stored before */
    bool covered;          /* one of them is a new report, which makes a new publication */
    uint64_t report;       /* the mark of a report of which a user of the console sends a new version; 0: none */
    struct secrecy source; /* of all of them */
    uint64_t continues;    /* the publication that they belong to in any case; 0: not decided */
    uint64_t last;         /* the publication that was last entered for this connection; 0: none */
    bool closed;           /* comments on what this connection publishes are not passed on (comments/onward.h) */
};
CLIENT_STATE(parts);

/* Call with the verdict on each item that a client has sent. */
void parts_note(struct engine *engine, struct client *client, const struct item *item, unsigned flags,
                const struct item_verdict *verdict);
/* Call at the end of an input, also if it is broken off, and before its publication is dropped. */
void parts_close(struct engine *engine, struct client *client);
/* Call instead if nothing of the input was published. */
void parts_forget(struct client *client);
void parts_left(struct engine *engine, struct client *client);

/* Did the recall of a publication take this object from one of the recipients, and leave it to others? Then it stays recalled for
   them like any other part. */
bool parts_bar(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags);

/* Is the own item a part of this publication? Call register_open first. */
bool parts_include(struct engine *engine, uint64_t id, const struct item *item);
/* Makes the head of the notification `id` name the agency to which `part` goes. `by`: the user who sends it now; null: the part is
   stored, and the head may have been lost with a node. */
void parts_notified(struct engine *engine, uint64_t id, const struct item *part, const uint8_t to[static AGENCY_ID_BYTES],
                    const char *by);

/* Begins the head for what a publication sends now. The head points into `readers` and `publication`. */
void parts_head_make(struct engine *engine, const struct publication *publication, struct publication_head *head,
                     struct buf *readers);
/* Sorts the readers of a head that is being made, and cuts them to its limit. The head then points into `readers`. */
void parts_readers_set(struct publication_head *head, struct buf *readers);

#endif
