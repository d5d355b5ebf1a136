/* corrected: a correction goes only to the readers of the version that it corrects.

   Say A publishes version 1, which B passes on to C. A adds a secret in version 2, which nobody passes on, and then corrects a typo
   in that. The correction has the secret, so C must not get it. Three nodes have to know which version is corrected: the author's,
   for its readers and their permissions (correct_ask.c), the one that has passed it on (corrections.c), and the admin of a hidden
   group, for members that came later (group_pass.c). */
#ifndef NODE_CORRECTED_H
#define NODE_CORRECTED_H

#include "node/engine/holdings/objects/stored.h"

struct corrected {
    uint64_t modified_ms;  /* of the newest version that is no correction, or cannot be read; 0: there is none */
    uint64_t cursor;       /* of that version or, without it, of the oldest correction that was read; 0: there is none */
    struct page_head head; /* of the item at `cursor` */
    struct item item;      /* only its numbers: the views have ended */
};

/* Goes back from `before_ms` through the versions that the author has sent here, past corrections. `group_id`: only through those
   of this group; may be null. Views end. */
void corrected_find(struct engine *engine, struct stored_versions stored, const uint8_t author[static AGENCY_ID_BYTES],
                    const uint8_t *group_id, uint64_t before_ms, struct corrected *out);
/* A version may have gone out in several forms. Do the readers of `form` count as readers of `corrected`? */
bool corrected_in_form(const struct item *corrected, const struct item *form);

#endif
