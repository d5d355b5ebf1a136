/* publishing: a client's publication, and the items that the client has sent for it. */
#ifndef NODE_PUBLISHING_H
#define NODE_PUBLISHING_H

#include "node/control/frame.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/sharing/publish/events.h"
#include "node/engine/sharing/publish/rehearsal.h"
#include "node/engine/base/runtime/state.h"

/* For one connection: whether its items go through the outbox, and which outbox records it must wait for (route.h). */
struct route {
    bool queued;     /* the log could not be written when the publication began, so all its items go through the outbox */
    bool whole;      /* its items wait in memory until the commit, and then enter the outbox together */
    bool torn;       /* it is to go whole, and a part cannot */
    bool decided;    /* publication.boxed is set for the current frame */
    uint64_t bytes;  /* bytes of the client's frames of items since its last commit */
    uint64_t before; /* the outbox records below this number were written before the client's current frame of items */
    /* for each label: the number after that of the last outbox record with this label from before the client's current frame */
    uint64_t label_ends[TLP_RED + 1];
    uint64_t whole_end;                 /* the commit waits for the records below this number; 0: it does not */
    struct buf effects;                 /* of a whole's items, which wait for the commit too */
    struct inflight held;               /* the items of a whole or a dry run, so that one that comes twice is known */
    bool asked;                         /* a question of this client has waited for the outbox already */
    uint64_t awaited, awaited_until_ms; /* the next request waits for the records below this number; 0: none waits */
    uint64_t key_until_ms;              /* monotonic: its publication waits so long for a new partner's key; 0: it does not */
};

/* For node/engine/serving/publications/raising.h. */
struct raising {
    enum earlier_readers earlier;
    bool judged;                             /* the input at hand */
    char refusal[POLICY_REASON_BYTES + 200]; /* of that input; "": none */
    struct buf weaker;                       /* for each object whose weaker forms are to end: `modified`, label, id */
    size_t ended;                            /* the bytes of that which are done */
};

struct publishing {
    struct publication publication;
    struct route route;
    struct events events;
    struct rehearsal rehearsal;
    struct raising raising;
    bool recalled_too;                /* as in struct ask_publish */
    char post[ITEM_ID_BYTES_MAX + 1]; /* the publication has a file of this post (held_posts.h); "": of none */
    uint64_t follows_changes;         /* when the recipients were last compared with the followed groups */
    const char *over;                 /* why the publication ended before the client ended it; null: it did not */
    bool stalled;                     /* processing is paused in the middle of an ASK_ITEMS frame */
    struct frame frame;               /* the ASK_ITEMS frame being processed */
    struct cursor items;              /* read position in the ASK_ITEMS frame being processed */
    uint64_t item_index;
    struct buf answer; /* the ANSWER_ITEMS reply being built */
    uint32_t answer_count;
    uint64_t frame_accepted, frame_known, frame_refused;
};
CLIENT_STATE(publishing);

/* Refuses the request unless the client has a publication open that is its own. */
enum err publishing_open(struct client *client);
void publish_left(struct engine *engine, struct client *client);
/* Ends the client's publication if the facts that determined its recipients have changed; the client must start it again. */
void publish_look(struct engine *engine, struct client *client);

/* under_way.c: brings the open publication's recipients up to date with the followed groups. False: it has to end. */
bool under_way_follow(const struct engine *engine, struct publishing *publishing);
/* Call when this pin has just been counted in recipients_changes. If a roster made it, the open publications go on. */
void under_way_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
