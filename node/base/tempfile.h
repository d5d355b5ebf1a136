/* tempfile: a temporary file without a name, for what is too large to hold in memory. It is sealed under a key that only this
   process has, so nothing that can be read stays on the disk. */
#ifndef NODE_TEMPFILE_H
#define NODE_TEMPFILE_H

#include "crypto/bytes.h"

struct tempfile {
    int fd;
    uint64_t size;
    bool full; /* a write has failed */
    uint8_t key[32], nonce[24];
};

/* An unnamed file in this folder; -1: its file system has none such, or this process may not write there. */
int tempfile_make(const char *folder);
/* Takes an empty file, or -1: then nothing can be put. */
void tempfile_open(struct tempfile *file, int fd);
void tempfile_close(struct tempfile *file);

/* Appends at file->size. False: errno says why, and nothing more can be put. */
bool tempfile_put(struct tempfile *file, struct bytes text) MUST_USE;
/* Appends what was put at this offset. */
bool tempfile_get(const struct tempfile *file, uint64_t at, size_t size, struct buf *out) MUST_USE;
/* For a caller that has read the file itself, from this offset. */
void tempfile_unseal(const struct tempfile *file, uint64_t at, uint8_t *data, size_t size);

#endif
