/* events: what the MISP events of a publication end. An analyst deletes a false positive in MISP, and a script sends the event
   again. The client says which attributes each event has now, and which objects it marks as gone. After the commit the engine
   recalls those, and the attributes that the event had last time (event_memory.h) and that no other event has.

   Three things keep a missing attribute published:
   - The event's timestamp has not risen. MISP raises it when an attribute is deleted, so this may be a partial export.
   - The event or feed is empty, or has lost most of its content, so the export may be broken. Only a login overrules these two.
   - The client may not recall it: a user or token does not see it, or it went to an agency that is not among the token's
     recipients. It stays in the memory, for a client who may.

   A sibling may have published the event. A missing attribute whose object has not arrived from there also stays in the memory,
   and ends when the state is compared again (rechecks.h).

   A *draft* is an event that is not published in MISP. Its attributes go to nobody, but what it takes back ends at once. */
#ifndef NODE_EVENTS_H
#define NODE_EVENTS_H

#include "node/base/hashtable.h"
#include "node/engine/sharing/publish/kept_wait.h"
#include "node/engine/sharing/publish/event_memory.h"

struct client;

/* An event or feed may lose so many entries without a person's word, if some are left. */
#define EVENTS_FEW 20

struct event_sent {
    uint8_t uuid[UUID_BYTES];
    uint64_t timestamp;
    size_t at, size; /* of its attributes in events.attributes */
    size_t number;   /* in the order of the input */
    bool draft;
};

/* What the client has said since it opened its publication. */
struct events {
    struct buf sent;         /* struct event_sent */
    struct buf attributes;   /* UUIDs */
    struct hashtable latest; /* for each of these events, its last timestamp */
    struct buf gone;         /* packed ids that are to be recalled */
    struct hashtable unseen; /* hashes of the ids that are gone too, but are not published as far as this node knows */
    struct buf listed;       /* the UUIDs of the feed's events, if `swept` */
    uint64_t source;         /* the feed; 0: none */
    bool swept, certain;
    uint64_t settle_ms; /* monotonic: until then the comparison waits for what the siblings remember */
    unsigned draft;     /* enum control_draft: what the items that come now belong to */

    /* What events_settle.c has found: */
    uint64_t withdrawn, events_gone;
    struct kept_wait copies;     /* of a kept list; no dry run counts them */
    uint64_t kept, kept_events;  /* published attributes that stay because too many are missing, and their events */
    uint64_t parts, barred;      /* those that stay because of the timestamp, and because of the token's recipients */
    uint8_t example[UUID_BYTES]; /* one of the kept events */
};
void events_free(struct events *events);

/* Takes an attribute of a draft. True: its published object stands, for the draft takes nothing back of it. */
bool events_draft_take(struct engine *engine, struct client *client, struct bytes encoded);

/* Is an object of the client's publication, or of its list, stored or waiting under this id? Views end. */
bool events_published(struct engine *engine, const struct client *client, struct bytes id);

/* For rechecks.c: recalls what the client's one state ends of the objects that were published before it. *awaits: more of
   them may be on their way. */
enum err events_settle_again(struct engine *engine, struct client *client, bool *awaits);

#endif
