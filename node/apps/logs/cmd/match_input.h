/* match_input: reads one log file (textfile.h) in chunks of whole lines, and optionally follows it as it grows. */
#ifndef NODE_MATCH_INPUT_H
#define NODE_MATCH_INPUT_H

#include "node/cmd/cli/textfile.h"

#define MATCH_PIECE_BYTES (4 * 1024 * 1024)
#define MATCH_LINE_BYTES  (1024 * 1024) /* a longer line is returned in several chunks, which are cut between words */
#define MATCH_TAIL_BYTES  64

struct match_input {
    const char *path; /* the log file; "-": standard input */
    int fd;
    bool follow;  /* set by the caller if the file may grow: an unterminated last line is held back until it is complete */
    bool ended;   /* no more data is available for now */
    bool cut;     /* the file was truncated: its content is now a new log */
    enum err err; /* a read error; it is reported only after the lines before it have been returned */
    struct textfile text;
    uint8_t *data;
    /* size: number of bytes in the buffer. given: how many of them were returned to the caller as the last chunk. */
    size_t size, given;
    uint64_t lines;                 /* number of lines in all earlier chunks; the caller keeps it up to date */
    uint64_t at;                    /* bytes of decoded text in all earlier chunks */
    uint8_t tail[MATCH_TAIL_BYTES]; /* the last bytes that were read from a followed file */
    size_t tail_size;
};

/* Opens the log file at `path` for reading lines. Fails with ERR_IO, ERR_NOT_FOUND or ERR_DENIED, which set errno, or with
   ERR_MEMORY. */
enum err match_input_open(struct match_input *input, const char *path);
void match_input_close(struct match_input *input);

/* Returns the next whole lines; empty if none is available now. After an error, input->text.reason has the message. */
enum err match_input_next(struct match_input *input, struct bytes *lines);

/* Lets reading continue on a followed file that had reached its end. If the file was truncated meanwhile, sets input->cut
   instead. */
void match_input_again(struct match_input *input);

/* True if the path now names another file. */
bool match_input_replaced(const struct match_input *input);

#endif
