/* snapshot: one backup in a backup folder. The folder may be on any file system: it needs no links, only a file's renaming.

     FOLDER/comity-backups.txt      tells the folder from an empty mount point
     FOLDER/NODE/comity-backup      the newest snapshot of that node: a text that lists its pieces
     FOLDER/NODE/kept-TIME          an earlier one that stays until a person drops it
     FOLDER/NODE/files/HASH-NAME    the pieces, named by their BLAKE2b-256 (`b2sum -l 256`), and never changed
     FOLDER/NODE/lock               flock: exclusive to write, shared to read

   A backup adds its new pieces, renames its list over the old one, and then removes the pieces that no list names. So the subfolder
   restores at every moment. A file is one piece, or several in consecutive lines:

     comity backup 2                with " sealed" if its files are (node/identity/backup_seal.h)
     NODE SERIAL TIME FORMAT SEAL   the seal covers all other fields; a list that is not sealed has none
     HASH BYTES STAMP PATH
     ...
     HASH                           of all that precedes */
#ifndef NODE_SNAPSHOT_H
#define NODE_SNAPSHOT_H

#include "crypto/agency.h"
#include "node/identity/backup_seal.h"

#define SNAPSHOT_FOLDER_MARK "comity-backups.txt"
#define SNAPSHOT_KEPT        "kept-"
#define SNAPSHOT_PIECES      "files"
#define SNAPSHOT_LOCK        "lock"
#define PIECE_PATH_BYTES     128
#define PIECE_NAME_BYTES     (2 * HASH_BYTES + 1 + PIECE_PATH_BYTES)

struct piece {
    uint8_t hash[HASH_BYTES];
    uint64_t bytes;
    uint64_t stamp;              /* stands for the original's inode, size and time, if that is written only once; otherwise 0 */
    char path[PIECE_PATH_BYTES]; /* in the node's directory: NAME or FOLDER/NAME */
};

/* Zero-initialise. */
struct snapshot {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t serial, time_ms, format;
    bool sealed;
    struct backup_list_seal seal;
    struct piece *pieces;
    size_t count, capacity;
};

/* ERR_NOT_FOUND. ERR_VERSION: it is another kind of backup. ERR_CORRUPT. Free it in any case. */
enum err snapshot_read(struct snapshot *out, const char *subfolder, const char *name);
enum err snapshot_write(const struct snapshot *snapshot, const char *subfolder, const char *name);
enum err snapshot_digest(uint8_t out[static HASH_BYTES], const struct snapshot *snapshot); /* what is sealed */
enum err snapshot_add(struct snapshot *snapshot, const struct piece *piece);
void snapshot_free(struct snapshot *snapshot);

/* May a list have this path? It must stay below the directory into which it is unpacked. */
bool piece_path_valid(struct bytes path);
void piece_name(char out[static PIECE_NAME_BYTES], const struct piece *piece);
enum err piece_locate(char out[static DIR_PATH_MAX], const char *subfolder, const struct piece *piece);

/* Called after each megabyte or so. */
struct pulse {
    void (*beat)(void *context);
    void *context;
};
/* Hashes `bytes` of `in` from `offset` on, and appends them to `out` unless that is -1. ERR_CORRUPT: the file ends before. `pulse`
   may be null. */
enum err piece_pass(uint8_t hash[static HASH_BYTES], int in, uint64_t offset, uint64_t bytes, int out, const struct pulse *pulse);

/* Waits for the subfolder's lock, which *fd holds until it is closed. ERR_BUSY: a reader has waited for ten seconds. */
enum err snapshot_lock(int *fd, const char *subfolder, bool writing);

/* Makes the files of the store (`store`), or all others, in the directory `to`, and checks them. ERR_CORRUPT: pieces are missing or
   changed; all else was made, and `damaged` names the first of them. */
enum err snapshot_unpack(const struct snapshot *snapshot, const char *subfolder, const char *to, bool store, struct buf *damaged);

#endif
