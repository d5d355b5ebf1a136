/* inspection: reads all files of a store from the disk, and checks them against their checksums, the MANIFEST and the watermark. It
   needs no key and changes nothing. The store may be open: a file that it has dropped meanwhile is not missed. */
#ifndef NODE_INSPECTION_H
#define NODE_INSPECTION_H

#include "node/store/damage.h"
#include "node/store/manifest.h"
#include "node/store/table_file.h"

struct inspection {
    const char *folder;
    struct damage found;
    enum err failed;       /* ERR_MEMORY, ERR_VERSION, ERR_BUSY: not all could be checked, and no file is to blame */
    uint64_t files, bytes; /* read so far */
    struct manifest list;
    size_t at; /* in `list` */
    struct table_file table;
};

/* Checks the list of files and the write-ahead log. `folder` is borrowed. */
void inspection_begin(struct inspection *inspection, const char *folder);
/* Reads about `bytes` more of the tables. False: none is left. */
bool inspection_step(struct inspection *inspection, uint64_t bytes);
void inspection_free(struct inspection *inspection); /* `found` and the counts stay */

/* Opens a table. ERR_CORRUPT also if it is sound, but is not the one that is listed under its name. */
enum err inspection_table_open(struct table_file *table, const struct manifest_table *listed);

/* Checks one table, with its blobs. False: it has added a file to `found`. */
bool inspection_table(const char *folder, const struct manifest_table *listed, struct damage *found);

/* All at once, for a store that is not open; what a power cut left at the end of its log is cut off first. ERR_CORRUPT: see
   `found`. Otherwise as `failed`. */
enum err inspection_all(const char *folder, struct damage *found);

/* Reads a write-ahead log into `log`. Its records are batches, which begin with their first sequence number 8 and their count 4. */
#define BATCH_HEAD_BYTES 12
enum err inspection_log_read(struct record_log *log, const char *folder, uint64_t number, char name[static FILE_NAME_BYTES]);
uint64_t inspection_batch_last(struct bytes batch); /* the sequence number of its last change */

#endif
