/* lists_edit: makes new never-block lists (lists.h) from others. Pure. */
#ifndef NODE_NEVERBLOCK_LISTS_EDIT_H
#define NODE_NEVERBLOCK_LISTS_EDIT_H

#include "node/neverblock/lists.h"

/* Writes the entries for which `keeps` is true. A list of which none is left is dropped. `lists` may be null. */
typedef bool lists_filter(void *context, const struct lists_about *list, enum lists_match match, struct observable value);
void lists_copy(struct lists_writer *writer, const struct lists *lists, lists_filter *keeps, void *context);

/* How much of the internet the list of this name protects, in IPv4 addresses. An IPv6 network wider than /28, and all names below a
   public suffix, each count as LISTS_VAST. Null `name`: all lists. */
#define LISTS_VAST (UINT64_C(1) << 22)
uint64_t lists_breadth(const struct lists *lists, const char *name);

#endif
