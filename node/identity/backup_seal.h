/* backup_seal: what keeps a backup from being a key ring. If the node's keys have a passphrase, every file of a backup is encrypted
   under a key that only node.key yields. So a file that a later release adds is protected without anybody thinking of it. Only
   these go in as they are: the store and the observed values, which are encrypted already; key files that have a passphrase; and
   cards and comity.yaml, which hold no secret and are read before the passphrase is asked for.

   A backup is made without the passphrase, so the node's directory keeps the derived key in BACKUP_SEAL_FILE, which no backup has.
   Whoever can read it there can read the files beside it too. Each directory draws its own salt, so the key on a stolen disk opens
   no backup of the node that replaces it.

       key  = hash_derive(store key, "comity-backup", salt)
       file = "comity sealed 2\n", salt 16, nonce 24, XChaCha20-Poly1305 of the content, with all before it as associated data

   The nonce is a keyed hash of the content, so a file that has not changed is not copied again.

   The list of a backup's files has a seal too, so that a restore notices an added card or a missing policy. Files that begin with
   "comity sealed 1" are of backups that had no such seal.

       list seal = salt 16, hash_derive(key, "comity-backup-list", digest of the list) */
#ifndef NODE_BACKUP_SEAL_H
#define NODE_BACKUP_SEAL_H

#include "node/base/dir.h"

#define BACKUP_SEAL_NAME       "seal"
#define BACKUP_SEAL_FILE       DIR_BACKUPS "/" BACKUP_SEAL_NAME
#define BACKUP_SEAL_SALT_BYTES 16

/* Wipe it after use. */
struct backup_seal {
    bool on; /* false: files go in as they are */
    uint8_t salt[BACKUP_SEAL_SALT_BYTES], key[32];
};

/* Have the keys of the node in `dir` a passphrase? */
bool backup_seal_wanted(const char *dir);
/* Writes BACKUP_SEAL_FILE, unless it fits this store key already. */
enum err backup_seal_keep(const char *dir, const uint8_t store_key[static 32]);
/* ERR_KEY: a seal is wanted, and its file is missing or damaged; out->on is false then. */
enum err backup_seal_load(struct backup_seal *out, const char *dir);

/* Appends what a backup has in place of the open file `fd`, whose path in the node's directory is `path`; or nothing, if the file
   goes in as it is. */
enum err backup_seal_file(struct buf *out, const struct backup_seal *seal, int fd, const char *path);
/* As folder_file_copy; `seal` is a const struct backup_seal. Not for the store. */
enum err backup_seal_copy(const void *seal, const char *from, const char *to);

struct backup_list_seal {
    bool set;
    uint8_t bytes[BACKUP_SEAL_SALT_BYTES + 32];
};
struct backup_list_seal backup_list_seal_make(const struct backup_seal *seal, const uint8_t digest[static 32]); /* not set if off */
bool backup_list_seal_fits(const struct backup_list_seal *given, const struct backup_seal *seal, const uint8_t digest[static 32]);
/* The same for a backup of any directory that had this store key. */
bool backup_list_seal_opens(const struct backup_list_seal *given, const uint8_t store_key[static 32],
                            const uint8_t digest[static 32]);
/* Has `dir` a sealed file of a backup whose list was sealed? */
bool backup_seal_came_with_list(const char *dir);

bool backup_seal_is(struct bytes file);
/* Decrypts the sealed files below `dir` in place. ERR_CORRUPT: some do not open and stay; `damaged` gets their names. */
enum err backup_seal_open_all(const char *dir, const uint8_t store_key[static 32], struct buf *damaged);

#endif
