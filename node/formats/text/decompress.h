/* decompress: decompresses gzip, zstd, xz and bzip2 input chunk by chunk. Several concatenated compressed streams are read as one.
   Pure. */
#ifndef NODE_DECOMPRESS_H
#define NODE_DECOMPRESS_H

#include "crypto/bytes.h"

#define DECOMPRESS_MAGIC_BYTES 10 /* bytes needed to detect the format */

struct decompress;

/* Returns the name of the compression format that `head` begins with; null if it is not a supported one. */
const char *decompress_format(struct bytes head);

/* The most bytes that so many packed ones may unpack to, in any container. Real logs and feeds shrink to a hundredth at best; a
   decompression bomb shrinks to a thousandth or less. */
static inline uint64_t decompress_plausible(uint64_t packed) { return packed * 700 > 256u << 20 ? packed * 700 : 256u << 20; }

/* Creates a decompressor for the format that `head` begins with. Null if out of memory. */
struct decompress *decompress_new(struct bytes head);
void decompress_free(struct decompress *stream); /* frees the decompressor; accepts null */

/* Decompresses: takes bytes off the front of *packed, and writes at most `room` bytes to `out`. If it does neither, it needs more
   input. Fails with ERR_CORRUPT, or with ERR_MEMORY, also if the data needs more memory than the decoder's limit. */
enum err decompress_step(struct decompress *stream, struct bytes *packed, uint8_t *out, size_t room, size_t *written);

/* True if the compressed input may end here; false means that it was truncated. */
bool decompress_whole(const struct decompress *stream);

#endif
