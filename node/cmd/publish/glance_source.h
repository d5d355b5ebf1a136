/* glance_source: the quick look (node/formats/stix/glance.h) over a whole input; over both halves of a large one at once, as
   nothing else can begin before it has ended. */
#ifndef NODE_GLANCE_SOURCE_H
#define NODE_GLANCE_SOURCE_H

#include "node/cmd/publish/source.h"
#include "node/formats/stix/glance.h"

#define GLANCE_HALVED_MIN (4 * 1024 * 1024) /* bytes of a large input */

/* Adds to *glance what it finds. ERR_IO: errno says more; ERR_MEMORY. */
enum err glance_source(struct glance *glance, const struct source *source, uint64_t halved_min) MUST_USE;

#endif
