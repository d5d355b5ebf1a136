/* blockfile: files that make resolvers, firewalls and sensors block, read back: response policy zones, sets of nftables, and
   Suricata rules as `comity export` writes them; generated indicators out. Pure. */
#ifndef NODE_BLOCKFILE_H
#define NODE_BLOCKFILE_H

#include "node/formats/text/input.h"

struct blockfile;

/* As list_new, list_feed and list_finish: a line that says something else is refused by itself. */
struct blockfile *blockfile_new(const struct intake_options *options, uint64_t offset_first);
void blockfile_free(struct blockfile *file);
enum err blockfile_feed(struct blockfile *file, struct bytes chunk) MUST_USE;
enum err blockfile_finish(struct blockfile *file) MUST_USE;

/* Is it one of these? The first line that is no comment tells. */
bool blockfile_likely(struct bytes head);

#endif
