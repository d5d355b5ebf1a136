/* copy_list: the seal of a single copy (`comity backup PATH`). The copy has no list of its files, so the seal is made over their
   names and hashes in the order of the names. It stands in COPY_LIST_SEAL. */
#ifndef NODE_COPY_LIST_H
#define NODE_COPY_LIST_H

#include "crypto/hash.h"
#include "node/identity/backup_seal.h"

#define COPY_LIST_SEAL "comity-backup.seal"

/* Of the store in `copy`, and of all other files in `files`, which is the copy or has them from there. */
enum err copy_list_digest(uint8_t out[static HASH_BYTES], const char *files, const char *copy);
enum err copy_list_seal_write(const char *copy, const struct backup_seal *seal);
void copy_list_seal_read(struct backup_list_seal *out, const char *copy); /* not set if there is none */

#endif
