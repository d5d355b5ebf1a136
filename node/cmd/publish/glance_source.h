/* glance_source: runs the prescan (node/formats/stix/glance.h) over a whole input. The two halves of a large input are scanned in
   parallel, because nothing else can start before the prescan ends. */
#ifndef NODE_GLANCE_SOURCE_H
#define NODE_GLANCE_SOURCE_H

#include "node/cmd/publish/source.h"
#include "node/formats/stix/glance.h"

#define GLANCE_HALVED_MIN (4 * 1024 * 1024) /* inputs of this size or more are halved */

/* Adds the findings to *glance. ERR_IO, with errno set; ERR_MEMORY. */
enum err glance_source(struct glance *glance, const struct source *source, uint64_t halved_min) MUST_USE;

#endif
