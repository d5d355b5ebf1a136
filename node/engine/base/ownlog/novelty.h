/* novelty: is an input a new version of an object? STIX says so itself, by `modified`. Other inputs cannot: a row has the date of
   its reading, and a MISP attribute that of its event, which rises whenever anything in the event changes.

   For example, a CERT publishes an event with the attributes x and y by a timer. It corrects x and recalls y, and its MISP knows of
   neither. Then an analyst renames the event. Both attributes now read differently and have a later date, but nobody has changed
   them: x keeps its correction under the new title, and y stays recalled. They return only when the analyst edits x or y itself.

   So there are two questions, and every form of input gets its answers here. Pure. `flags`: CONTROL_ITEM_ bits. */
#ifndef NODE_NOVELTY_H
#define NODE_NOVELTY_H

#include "gossip/records/item.h"

/* --- What does the input say that a stored version does not? --- */

enum novelty {
    NOVELTY_NONE,
    NOVELTY_TERMS,    /* the same, under a label or marks that the publisher has chosen otherwise */
    NOVELTY_RETAGGED, /* the same, under a label or marks that have changed in its source */
    NOVELTY_CONTENT
};

/* `end_moves`: each publication gives a row a new `valid_until`, which is no news. */
enum novelty novelty_of(const struct item *stored, const struct item *input, unsigned flags, bool end_moves);
bool novelty_same_terms(const struct item *one, const struct item *other);

/* --- Has the entry itself changed since an act of the agency? A row is compared with the version that the act met. --- */

/* Is the item a part of a MISP event? Then *out_ms is when that part itself was last changed; 0: the event does not say. */
bool novelty_entry_ms(const struct item *item, unsigned flags, uint64_t *out_ms);
/* Is the input a part of a MISP event that is as it was when `corrected` got its correction? */
bool novelty_predates(const struct item *input, unsigned flags, const struct item *corrected);
/* The date of the MISP event from which a corrected version has its title and tags; its own date if it does not tell. */
uint64_t novelty_event_ms(const struct item *corrected);

#endif
