/* follow: the place of a structure that is derived from the stored objects in the background. It goes on past damage, so that one
   bad page does not stop it, and learns when what it missed can be read again:

       if (follow_mended(engine, &state->follow)) ...        begin anew, or just go on: the place has been set back
       struct walk walk = follow_walk(engine, &state->follow, WALK_OBJECTS);
       while (walk_next(&walk, &view)) ...
       follow_end(&state->follow, &walk); */
#ifndef NODE_FOLLOW_H
#define NODE_FOLLOW_H

#include "node/engine/holdings/objects/walk.h"

#define FOLLOW_RETRY_MS 30000

/* Zero: at the start. */
struct follow {
    uint64_t after;    /* the items up to this cursor were read or missed */
    enum err err;      /* OK: none was missed */
    uint64_t missed;   /* else the first such cursor */
    uint64_t retry_ms; /* and the monotonic time at which it is tried again */
    uint64_t end;      /* the store's end when nothing was left */
};

struct walk follow_walk(struct engine *engine, const struct follow *follow, enum walk_depth depth);
void follow_end(struct follow *follow, struct walk *walk);
/* For a read outside the walk that failed, and that concerns the items from `cursor` on. OK is ignored. */
void follow_miss(struct engine *engine, struct follow *follow, uint64_t cursor, enum err err);
/* Is there something to walk? */
bool follow_behind(const struct engine *engine, const struct follow *follow);
/* Call in each round. True once, when the first item that was missed can be read; the place is then in front of it. */
bool follow_mended(struct engine *engine, struct follow *follow);

#endif
