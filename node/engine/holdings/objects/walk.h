/* walk: the one way to read many stored objects: those in a range of cursors, or those that the index lists under a value or an id.

       struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .after = state->after, .items_max = 4096};
       struct object_view view;
       while (walk_next(&walk, &view)) ...
       const enum err err = walk_end(&walk);            OK, or why something is missing; never "not found"
       state->after = walk.after;                       walk.done: nothing is left

   A walk lasts for one turn at most, and owns a copy of its page: a view is valid until the next call, whatever is read meanwhile.
   A read that fails in the body of the loop (node/store/read_failures.h) counts as a failure to read that item. */
#ifndef NODE_WALK_H
#define NODE_WALK_H

#include "node/engine/holdings/objects/object.h"
#include "node/store/read_failures.h"

enum walk_depth {
    WALK_STORED, /* every item as it was written: also statements, shares, copies, and what is hidden */
    /* The same, but in place of a share the object inside, with the author that it names. Nothing vouches for that author: this is
       for indexes, which must depend on the pages alone. */
    WALK_UNVERIFIED,
    WALK_OBJECTS, /* the objects that object_view_of accepts, in all their versions; no statements */
    WALK_CURRENT  /* of those, the versions that count */
};

/* Cursors from the index, ascending, each once. A hash may collide, so readers compare. Zero it first. */
struct found {
    uint64_t *cursors;
    size_t count;
};
/* Adds all cursors under a value (for an address also those of the networks around it), or under an id if the kind is 0. After an
   error some may be missing. */
enum err found_add(struct found *found, struct engine *engine, struct observable term);
void found_free(struct found *found);
static inline struct observable found_id(struct bytes id) { return (struct observable){.value = id}; }

struct walk {
    struct engine *engine;
    enum walk_depth depth;
    /* The items between these cursors are left; `before` 0: up to the end of the store. The walk raises `after`, or lowers `before`
       if it goes backwards. */
    uint64_t after, before;
    bool backwards;
    const struct found *among; /* only these; borrowed. Null: all */
    /* Goes on past what cannot be read. Otherwise the walk stops in front of it, so that a position never passes an unread item. */
    bool past_damage;
    /* The limits of the turn: items looked at, bytes of pages, and a monotonic time. 0: none. */
    uint64_t items_max, bytes_max, end_ms;
    /* Asked before each page: the next cursor, from this one on, that is worth reading (query/plan.h). May be null. */
    uint64_t (*skip)(void *context, uint64_t cursor);
    void *context;

    bool done;              /* no item is left */
    uint64_t looked, bytes; /* so far, with the items that were passed over */
    uint64_t missed;        /* the first cursor at which a read failed; 0: none */

    struct {
        bool begun, stopped;
        enum err err;
        struct read_mark mark; /* the failures up to here are accounted for */
        uint64_t cursor;       /* of the item that was read last */
        struct found found;    /* of walk_find */
        struct page_head head; /* of the copy; item_count 0: none */
        struct buf page, items;
    } own;
};

/* Before the first walk_next: limits the walk to the items under this term (found_add), or adds those to the earlier terms'. */
void walk_find(struct walk *walk, struct observable term);
/* False: no item is left, the turn is over, or the walk has stopped at damage. */
bool walk_next(struct walk *walk, struct object_view *out);
/* The item that was given last is left after all, as when a reply has no room for it. The caller ends the walk. */
void walk_back(struct walk *walk);
/* Passes over the rest of the page of the item that was given last. */
void walk_page_skip(struct walk *walk);
/* Frees the walk's memory; its position and counts stay valid. ERR_CORRUPT, ERR_IO, ERR_MEMORY. */
enum err walk_end(struct walk *walk);
/* Ends a walk whose caller cannot return an error. The failure stays counted, so a reply or an outer walk still reports it. */
void walk_leave(struct walk *walk);

/* Turns a view of WALK_STORED into one of WALK_UNVERIFIED. False: it is a share that is not well formed. */
bool walk_unwrap(struct object_view *view) MUST_USE;
/* The item itself, or for a share the object inside, which is decoded into `room`. Null: the share is not well formed. */
const struct item *walk_inside(const struct item *item, struct item *room);

#endif
