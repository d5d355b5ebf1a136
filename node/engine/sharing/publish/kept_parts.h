/* kept_parts: a part of a kept MISP event (node/formats/misp/misp_archive.h) is compared with what its list has under its id, so
   that an import loses nothing in silence. */
#ifndef NODE_KEPT_PARTS_H
#define NODE_KEPT_PARTS_H

#include "node/engine/sharing/publish/items.h"
#include "node/engine/holdings/recall/ends/belongings.h"

/* False: another event of the list has the part's UUID, as the verdict says. If the part lacks the file that its stored version
   has, `out` gets the item with that file, which takes its place. */
bool kept_part_takes(struct engine *engine, struct bytes encoded, unsigned flags, struct buf *out,
                     struct item_verdict *verdict) MUST_USE;
/* Visits the stored file of such an item, and the file's pieces, encoded. Views end. */
typedef void kept_content_visit(void *context, struct bytes encoded);
void kept_part_content(struct engine *engine, struct bytes encoded, kept_content_visit *visit, void *context);

/* An import ends the part `id`. If that is only its earlier form, adds what the new one lists, such as the file that it has taken
   over. Views end. */
void kept_part_files(struct belongings *staying, struct engine *engine, struct bytes id);

/* Explains the refusal of an item that is above its sender's label, if it is a part that is kept closed; else returns `why`. */
const char *kept_part_why(const struct item *item, const char *why);

#endif
