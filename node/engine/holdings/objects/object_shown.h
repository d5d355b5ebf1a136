/* object_shown: stored objects, as far as a principal's label, groups and exit let it see them. The functions are in object.c. */
#ifndef NODE_OBJECT_SHOWN_H
#define NODE_OBJECT_SHOWN_H

#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/principal.h"

/* May the principal see this object? Reads no other page, so views stay valid. */
bool object_shown(struct engine *engine, const struct principal *principal, const struct object_view *view);
/* Like object_view_newest, but versions that the principal (null: anybody) may not see count as not stored. */
enum err object_view_newest_for(struct engine *engine, struct object_view *out, struct bytes id, const uint8_t *author,
                                const struct principal *principal);

#endif
