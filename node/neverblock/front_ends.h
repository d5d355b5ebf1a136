/* front_ends: the addresses behind which providers serve many customers' sites. They change too often to be part of the program,
   so they are a dated text list (textlist.h) that is installed beside it. That file has two lists; a fetched list with the name of
   the first replaces both, if it is dated and not older. */
#ifndef NODE_NEVERBLOCK_FRONT_ENDS_H
#define NODE_NEVERBLOCK_FRONT_ENDS_H

#include "node/neverblock/lists.h"

#define FRONT_ENDS           "shared-front-ends"
#define FRONT_ENDS_PLATFORMS "shared-platforms"
#define FRONT_ENDS_INSTALLED "share/comity-lists/" FRONT_ENDS ".txt" /* below the prefix */

bool front_ends_has(const struct lists_about *list); /* is it one of the two, or a fetched one of that name? */
/* The first list named FRONT_ENDS; null: front ends are not protected. */
const struct lists_about *front_ends_find(const struct lists *lists);
bool front_ends_old(const struct lists_about *list, uint64_t now_ms);

/* Writes the installed lists. If their file is missing or damaged, it writes those of `earlier`, which may be null, and adds a line
   to `notes`. Not for a process in a sandbox. */
void front_ends_write(struct lists_writer *writer, const struct lists *earlier, struct buf *notes);
/* Drops the installed lists from *lists if a fetched one replaces them. After a failure *lists is as it was. */
enum err front_ends_renew(struct lists **lists);

#endif
