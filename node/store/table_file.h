/* table_file: reads one of RocksDB's tables from the disk, past every cache, block by block: format version 5, not compressed.
   Large payloads lie in blob files, to which their table refers. No file stays open between calls, so none that an erasure has
   deleted lives on here. Errors are ERR_CORRUPT, ERR_NOT_FOUND, ERR_IO, ERR_DENIED and ERR_MEMORY. */
#ifndef NODE_TABLE_FILE_H
#define NODE_TABLE_FILE_H

#include "node/store/families.h"
#include "node/store/rocks_format.h"

struct table_record {
    struct bytes key, value;
    uint64_t sequence;
    uint8_t kind; /* CHANGE_... */
};

/* Set `folder`, `number` and `mend`, and zero the rest. */
struct table_file {
    const char *folder;
    uint64_t number;
    bool mend; /* turn single flipped bits back, and do without what only RocksDB needs */
    unsigned mended;
    char name[FILE_NAME_BYTES]; /* of the file that was read last: the table, or a blob file */
    enum rocks_family family;   /* as the table says; ROCKS_FAMILY_COUNT: not known */
    uint64_t size, bytes_read;
    uint8_t checksum_kind;
    struct buf places; /* offset 8, size 8 of each block of records */
    size_t block_next;
    struct buf block, key, blob;
    struct cursor records; /* what is left of `block` */
    uint64_t blob_checked; /* the blob file whose ends were checked last */
};

/* Reads and checks all but the blocks of records. Call table_file_free in any case. */
enum err table_file_open(struct table_file *table);
void table_file_free(struct table_file *table);

bool table_file_more(const struct table_file *table); /* is a block left? */
/* Reads the next block. After an error the one behind it can still be read. */
enum err table_file_block(struct table_file *table);
/* The block's next record, valid until the next call. */
bool table_file_record(struct table_file *table, struct table_record *out);

/* For a record of the kind CHANGE_PUT_BLOB: the size of its value, and the value, which replaces the reference in the record. */
uint64_t table_blob_bytes(const struct table_record *record);
enum err table_file_blob(struct table_file *table, struct table_record *record);

#endif
