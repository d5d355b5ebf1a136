/* match_place: how far `comity match --remember` has read a log, so that no line counts twice. A log is identified by its first 4
   KiB, even if it was renamed, copied or compressed since; a shorter log by its first line and its location on disk. The node
   stores the offset. */
#ifndef NODE_MATCH_PLACE_H
#define NODE_MATCH_PLACE_H

#include "node/cmd/match/match_input.h"
#include "node/cmd/match/match_remember.h"

#define MATCH_PLACE_HEAD 4096

/* Zero-initialise. `reads` false: the input is not a file, and counts every time. */
struct match_place {
    bool reads;
    uint8_t head[MATCH_PLACE_HEAD]; /* the first bytes */
    size_t head_size;
    uint64_t known;    /* bytes that were remembered before */
    uint64_t at, kept; /* the current offset; the offset that the node has stored */
};

/* The next piece of the log. Returns how many of its bytes were remembered before: whole lines, unless the log was cut. */
enum outcome match_place_next(struct match_place *place, struct match_remember *remember, const struct match_input *input,
                              struct bytes piece, size_t *known) MUST_USE;
/* Call when all pieces so far are remembered: the node stores the offset. */
enum outcome match_place_keep(struct match_place *place, struct match_remember *remember, const struct match_input *input) MUST_USE;

#endif
