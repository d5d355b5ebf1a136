/* match_input: one log, in pieces of whole lines: a file, what gzip packed, or a pipe; on request also what is written to it later,
   under its name. */
#ifndef NODE_MATCH_INPUT_H
#define NODE_MATCH_INPUT_H

#include "crypto/bytes.h"

#include <sys/types.h>
#include <zlib.h>

#define MATCH_PIECE_BYTES (4 * 1024 * 1024)
#define MATCH_LINE_BYTES  (1024 * 1024) /* a longer line comes in parts */

struct match_input {
    const char *path; /* "-": standard input */
    int fd;
    bool follow; /* set by the caller: a last line without an end waits for the rest */
    bool begun, packed, ended;
    enum err err; /* told when the lines before it were */
    z_stream unpacker;
    uint8_t *raw; /* of what is packed */
    size_t raw_at, raw_size;
    uint8_t *data;
    size_t size, given; /* of `given` bytes the last piece was made */
    uint64_t lines;     /* in all pieces before: for whoever reads them */
    uint64_t at;        /* bytes in all pieces before, unpacked */
};

/* ERR_IO, ERR_NOT_FOUND, ERR_DENIED with errno; ERR_MEMORY. */
enum err match_input_open(struct match_input *input, const char *path) MUST_USE;
void match_input_close(struct match_input *input);

/* The next whole lines; empty: none is there now, and `ended` tells whether any can come. ERR_IO with errno; ERR_CORRUPT: the
   packed data is damaged or ends early. */
enum err match_input_next(struct match_input *input, struct bytes *lines) MUST_USE;

/* For a file that is written on: goes on at its end; opens what stands under its name now when that is another file, or when it was
   emptied. */
enum err match_input_again(struct match_input *input) MUST_USE;

#endif
