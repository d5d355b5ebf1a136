/* zip_out: writes a ZIP archive as a stream, without compression, by minizip. Pure. */
#ifndef NODE_ZIP_OUT_H
#define NODE_ZIP_OUT_H

#include "crypto/bytes.h"

/* The struct must not move. Begins as zeros. */
struct zip_out {
    void *zip;
    struct buf *out;   /* borrowed; the caller may empty it between two calls */
    uint64_t size, at; /* of the archive so far; where minizip writes */
    uint64_t made_ms;
};

/* These fail only with ERR_MEMORY. */
enum err zip_out_open(struct zip_out *zip, struct buf *out, uint64_t made_ms);
/* Adds a file that only its owner may read. The path is UTF-8. */
enum err zip_out_add(struct zip_out *zip, const char *path, struct bytes content);
/* Appends the directory, and frees all. Harmless if it is not open. */
enum err zip_out_close(struct zip_out *zip);

#endif
