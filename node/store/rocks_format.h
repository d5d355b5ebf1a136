/* rocks_format: what RocksDB's files have in common: numbers, CRC-32C, and the records of its logs (the write-ahead log and the
   MANIFEST). RocksDB's C interface can neither check a file nor read around damage, so the store reads these formats itself, for
   those two purposes only. rocks.c fixes the options on which they depend. */
#ifndef NODE_ROCKS_FORMAT_H
#define NODE_ROCKS_FORMAT_H

#include "crypto/bytes.h"

#define FILE_NAME_BYTES 32

/* A log is blocks of pieces {masked CRC 4, length 2, type 1, data}, little-endian. A record is one full piece, or several. */
#define LOG_BLOCK_BYTES 32768
#define LOG_HEAD_BYTES  7
enum { PIECE_FULL = 1, PIECE_FIRST = 2, PIECE_MIDDLE = 3, PIECE_LAST = 4 };

/* The kinds of changes that the store makes, in tables and in the write-ahead log. */
enum { CHANGE_DELETE = 0, CHANGE_PUT = 1, CHANGE_PUT_BLOB = 0x11 };

uint64_t get_le(const uint8_t *in, size_t size);
uint64_t cursor_varint(struct cursor *cursor);
struct bytes cursor_sized(struct cursor *cursor); /* a varint, and so many bytes */

uint32_t crc32c_masked(struct bytes data);
/* If one flipped bit, in the data or in `masked`, explains why they disagree: turns it back in the data, and returns true. */
bool crc32c_mend(uint8_t *data, size_t size, uint32_t masked);

enum log_end { LOG_WHOLE, LOG_CUT, LOG_BAD };

/* Zero-initialise, and read the file into `file`. */
struct record_log {
    struct buf file;
    bool mend; /* turn single flipped bits back */
    unsigned mended;
    size_t at;        /* the end of the last whole record */
    enum log_end end; /* why record_log_next returned false */
    struct buf record;
};
/* The record is valid until the next call. Zeros that fill the rest of the file are no damage. */
bool record_log_next(struct record_log *log, struct bytes *record);
void record_log_free(struct record_log *log);

/* The numbers of the files in `folder` that are named PREFIX, digits, SUFFIX, rising. Free `list`. A missing folder has none. */
struct file_numbers {
    uint64_t *list;
    size_t count, capacity;
};
enum err file_numbers_list(struct file_numbers *out, const char *folder, const char *prefix, const char *suffix);
const char *file_name_of(char out[static FILE_NAME_BYTES], const char *prefix, uint64_t number, const char *suffix);

#endif
