/* kept_out: asks the one way out of a kept MISP event (node/formats/misp/misp_out.h) about stored parts. It supplies what that pure
   function cannot know: the other parts of the list, and which group the policy names for a sharing group. */
#ifndef NODE_KEPT_OUT_H
#define NODE_KEPT_OUT_H

#include "node/formats/misp/misp_out.h"
#include "crypto/agency.h"

struct engine;

/* Close it before the store changes. */
struct kept_out {
    struct engine *engine;
    uint8_t author[AGENCY_ID_BYTES]; /* the list */
    struct buf group;                /* the name of the one group that the copies go to; empty: they go to others */
    struct misp_out *misp;
    struct buf found;
};

void kept_out_open(struct kept_out *out, struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES]);
void kept_out_close(struct kept_out *out);

/* Sets `misp` for making copies, of which stale values are observations. */
enum err kept_out_begin(struct kept_out *out, struct misp_wanted wanted, struct bytes group);
/* What could the readers of `copy` get of the part now, if they asked for all? Views end, but `part` may be one. */
enum err kept_out_judge(struct kept_out *out, const struct item *part, const struct item *copy, struct misp_outgoing *result);

/* Is the object at this cursor kept under TLP:AMBER+STRICT only because MISP restricted it, and may it go where `item` goes now,
   under that label? A file goes with its part. Views end. */
bool kept_out_releases(struct engine *engine, uint64_t cursor, const struct item *item);

/* Is the item a part of the event with this head, or the head itself? */
bool kept_out_within(const struct item *item, struct bytes head);
/* The id of the MISP object that has this attribute. False: it stands in none. */
bool kept_out_object(const struct item *attribute, char out[static MISP_ID_BYTES]);
/* Is it a file, or a piece of one? Those name no event. */
static inline bool kept_out_is_content(const struct item *item) {
    return bytes_equal_text(item->type, "file") || bytes_equal_text(item->type, "artifact");
}

#endif
