/* prescan_source: runs the prescan (node/formats/stix/prescan.h) over a whole input. The two halves of a large input are scanned in
   parallel, because nothing else can start before the prescan ends. */
#ifndef NODE_PRESCAN_SOURCE_H
#define NODE_PRESCAN_SOURCE_H

#include "node/cmd/publish/source.h"
#include "node/formats/stix/prescan.h"

#define PRESCAN_HALVED_MIN (4 * 1024 * 1024) /* inputs of this size or more are scanned as two halves in parallel */

/* Scans the whole input for labels and references between objects, which decide whether it must be read twice, and adds the
   findings to *prescan. Fails with ERR_IO, which sets errno, or ERR_MEMORY. */
enum err prescan_source(struct prescan *prescan, const struct source *source, uint64_t halved_min) MUST_USE;

#endif
