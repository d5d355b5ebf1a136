/* match_input: one log (textfile.h), in pieces of whole lines; on request also what is written to it later. */
#ifndef NODE_MATCH_INPUT_H
#define NODE_MATCH_INPUT_H

#include "node/cmd/cli/textfile.h"

#define MATCH_PIECE_BYTES (4 * 1024 * 1024)
#define MATCH_LINE_BYTES  (1024 * 1024) /* a longer line comes in parts, which are cut between words */
#define MATCH_TAIL_BYTES  64

struct match_input {
    const char *path; /* "-": standard input */
    int fd;
    bool follow;  /* set by the caller: a last line without an end waits for the rest */
    bool ended;   /* no more data is available for now */
    bool cut;     /* the file was truncated: its content is now a new log */
    enum err err; /* told when the lines before it were */
    struct textfile text;
    uint8_t *data;
    size_t size, given;             /* of `given` bytes the last piece was made */
    uint64_t lines;                 /* in all pieces before: for whoever reads them */
    uint64_t at;                    /* bytes in all pieces before, as text */
    uint8_t tail[MATCH_TAIL_BYTES]; /* the last bytes that were read from a followed file */
    size_t tail_size;
};

/* ERR_IO, ERR_NOT_FOUND, ERR_DENIED with errno; ERR_MEMORY. */
enum err match_input_open(struct match_input *input, const char *path) MUST_USE;
void match_input_close(struct match_input *input);

/* Returns the next whole lines; empty if none is available now. After an error, `text` has the reason. */
enum err match_input_next(struct match_input *input, struct bytes *lines) MUST_USE;

/* For a growing file: continues at its end, unless it was truncated meanwhile (`cut`). */
void match_input_again(struct match_input *input);

/* True if the path now names another file. */
bool match_input_replaced(const struct match_input *input);

#endif
