/* concerns: the newest objects of other agencies that mention this agency: its names and networks, as the operator lists them in
   never-block.txt, its constituency, and this node's own name. The list is updated together with the counters of tallies.h as
   objects arrive and are withdrawn, so that the console's first page and `comity today` read from memory only. */
#ifndef NODE_CONCERNS_H
#define NODE_CONCERNS_H

#include "node/engine/sharing/ingest/tallies.h"
#include "node/neverblock/lists.h"

#define CONCERNS_MAX 512
/* most objects of one author in the list of objects that mention this agency; a further one replaces that author's oldest */
#define CONCERNS_EACH_MAX   128
#define CONCERN_VALUE_BYTES 256

struct concern {
    /* the object's position in the store, its time of arrival, and a keyed hash of its id (store_id_mark) */
    uint64_t cursor, at_ms, mark;
    struct tally tally; /* the object's author, group and label */
    char id[ITEM_ID_BYTES_MAX + 1];
    char value[CONCERN_VALUE_BYTES]; /* this agency's name or address that the object mentions, as text; truncated if too long */
    char list[LISTS_NAME_BYTES_MAX + 1];
};

struct concerns {
    struct concern *rows; /* the objects that mention this agency, unordered */
    size_t count;
    uint64_t stamp; /* concerns_stamp, when the objects were matched */
};

void concerns_free(struct concerns *concerns);
/* Changes with the names and networks of this agency. */
uint64_t concerns_stamp(const struct engine *engine);
/* The object's first value that names this agency, or null. */
const struct observable *concerns_names_us(const struct engine *engine, const struct item *item);
/* Records another agency's object if it mentions this agency's names or networks. Call when it is stored or scanned again. */
void concerns_note(struct engine *engine, struct concerns *concerns, const struct tally *tally, uint64_t cursor, uint64_t at_ms,
                   const struct item *item);
void concerns_withdrawn(struct concerns *concerns, uint64_t cursor);

/* concerns_tell.c: writes "concerns": [{agency, id, list, seen, seen_last_ms, since_ms, tlp, value}...] for the objects that
   arrived after `from_ms` and that the client may see, newest first; and "concerns_more", the number of further objects. `seen`:
   when this agency's logs showed the value, as text; `seen_last_ms`: the last such day. */
struct principal;
void concerns_put(struct engine *engine, struct buf *out, uint64_t from_ms, const struct principal *principal);
/* Fills `out` with the hashed id (store_id_mark) of each listed object that mentions this agency and that the principal may see.
   concerns_marked searches the result. */
void concerns_marks(struct engine *engine, struct buf *out, const struct principal *principal);
bool concerns_marked(const struct buf *marks, uint64_t mark);

#endif
