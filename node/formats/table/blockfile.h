/* blockfile: reads blocking files back and generates indicators from them: response policy zones, nftables sets, and Suricata rules
   as `comity export` writes them. Pure. */
#ifndef NODE_BLOCKFILE_H
#define NODE_BLOCKFILE_H

#include "node/formats/text/input.h"

struct blockfile;

/* Create a reader of blocking files, feed it chunks, and finish it, like list_new, list_feed and list_finish. A line that is not
   understood is refused, and the other lines are still read. */
struct blockfile *blockfile_new(const struct intake_options *options, uint64_t offset_first);
void blockfile_free(struct blockfile *file);
enum err blockfile_feed(struct blockfile *file, struct bytes chunk);
enum err blockfile_finish(struct blockfile *file);

/* True if the first line that is not a comment looks like a response policy zone, an nftables set or a Suricata rule. */
bool blockfile_likely(struct bytes head);

#endif
