/* file_parts: a file, such as a photograph or a warrant, as objects: a STIX file object that names it, and its content in artifacts
   of one part each, since an object has a largest size. */
#ifndef NODE_FILE_PARTS_H
#define NODE_FILE_PARTS_H

#include "node/cmd/cli/client.h"

#define FILE_PARTS_BYTES_MAX (32u * 1024 * 1024)
#define FILE_PART_BYTES      (128u * 1024)

/* With the option --file appends the bundle of the file's objects; says what keeps it from that, and leaves nothing then. */
enum outcome file_parts_option(const struct invocation *invocation, const char *path, struct buf *out) MUST_USE;
/* Puts the file of this id together again, checks it, and writes it to `path` for the user alone. `from`: its author's name; null:
   any. */
enum outcome file_parts_save(const struct invocation *invocation, const char *id, const char *from, const char *path) MUST_USE;
/* Appends the ids of the file's parts, packed; none where the id is not that of a file. */
enum outcome file_parts_ids(struct client *client, const char *id, struct buf *ids, uint32_t *count) MUST_USE;

#endif
