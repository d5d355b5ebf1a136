/* single_copy: the node's note of where `comity backup PATH` put its last copy, which `comity status` shows. */
#ifndef NODE_SINGLE_COPY_H
#define NODE_SINGLE_COPY_H

#include "crypto/bytes.h"

/* Notes the copy that is now in `path`. `same_disk` says whether that is the disk of `dir`. */
enum err single_copy_note(const char *dir, const char *path, uint64_t time_ms, bool same_disk);
/* Appends a document {backup_copy: the whole path, backup_copy_same_disk, backup_copy_time}; nothing if no copy is noted. */
void single_copy_document(struct buf *out, const char *dir);

#endif
