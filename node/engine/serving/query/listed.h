/* listed: answers ASK_LISTED: the rows from which the web process writes a list in a format, with a selection, or up to a limit.

   A blocking format gets the reports by which the values are in the principal's block list (blocking/blocklists.h). They come from
   the stored claims, so an object is read only for a filter, a fingerprint or a pair. A table gets the values of all objects.

   A *stamp* stands for everything that the rows depend on. A client that names the current one is told so at once. Scores fade
   all the time, so rows that depend on them are good for LISTED_FADING_MS. */
#ifndef NODE_LISTED_H
#define NODE_LISTED_H

#include "crypto/units.h"
#include "node/control/requests_objects.h"
#include "node/engine/holdings/blocking/blocklists.h"
#include "node/engine/serving/query/selection.h"

#define LISTED_FADING_MS HOUR_MS

struct listed_reply {
    struct client *client;
    const struct export_format *format;
    struct blocklist *list; /* null: the format is a table */
    struct blocklist_goal goal;
    struct selection selection;
    unsigned kinds;
    bool scored;
    uint64_t terms, asked;   /* the part of the stamp that all objects share; the client's stamp */
    struct told_listed told; /* its stamp is set once the list is up to date */
    uint64_t at, count;      /* the last cursor that is done; rows so far */
    size_t work;             /* of this turn */
    struct hashtable scores; /* the keys of the values whose score was sent */
    struct web_facts_reader *facts;
    struct buf out, copy;
    uint64_t sign_ms; /* monotonic: when a frame is due, even an empty one, so that the client goes on waiting */
};
CLIENT_STATE(listed_reply);

void listed_left(struct engine *engine, struct client *client);

#endif
