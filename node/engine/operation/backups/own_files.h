/* own_files: checks the cards and key files of a node's directory, or of a backup. A key file under a passphrase cannot be opened
   to check it. But sealing it anew changes all of it, so one that has changed only in part since the last check is damaged. */
#ifndef NODE_OWN_FILES_H
#define NODE_OWN_FILES_H

#include "node/identity/trust_files.h"

#define CHECKED_FILE "checked" /* in the node's directory: struct checked */
#define CHECKED_KEYS 4

struct checked {
    uint64_t scrubbed_ms;               /* when the last scrub that found nothing ended; 0: never */
    uint8_t damaged;                    /* the store has had damage since */
    uint8_t keys[CHECKED_KEYS * 2 * 8]; /* hashes of the two halves of each key file, when it was last sound */
};
void checked_read(struct checked *out, const char *dir); /* zeros if there is none */
enum err checked_write(const struct checked *checked, const char *dir);

/* Appends the names of the damaged files to `names`, joined by ", ", and updates checked->keys. Cards for which `passed` is true
   are not read: see trust_files_damaged. Null: all are, the agency's own too. */
void own_files_check(struct buf *names, const char *dir, struct checked *checked, trust_passed *passed, void *context);

#endif
