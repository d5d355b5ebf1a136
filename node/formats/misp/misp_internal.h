/* misp_internal: the own archive (misp_archive.h) keeps the parts of an internal event, which has MISP's distribution 0, under
   TLP:AMBER+STRICT. Sharing groups, drafts and tags give that label too, and this tells them apart. Pure. */
#ifndef NODE_MISP_INTERNAL_H
#define NODE_MISP_INTERNAL_H

#include "gossip/records/item.h"

/* Gets a stored part, which stays valid until the next call. False: there is none. */
typedef bool misp_part_find(void *context, struct bytes id, struct item *out);

/* Has this attribute, its object or its event the distribution 0, and none of them a sharing group or a tag above TLP:AMBER? False
   if a part that would tell is missing. */
bool misp_internal(const struct item *attribute, misp_part_find *find, void *context);

#endif
