/* match_place: how far a log was read by `comity match --remember` before, so that no line counts twice. A log is known by its
   first 4 KiB, also when it was renamed, copied or packed since; a shorter one by its first line and its place on the disk. The
   node keeps where it was read up to. */
#ifndef NODE_MATCH_PLACE_H
#define NODE_MATCH_PLACE_H

#include "node/cmd/match/match_input.h"
#include "node/cmd/match/match_remember.h"

#define MATCH_PLACE_HEAD 4096

/* Zero-initialise; `reads` false: what comes is no file, and counts each time. */
struct match_place {
    bool reads;
    uint8_t head[MATCH_PLACE_HEAD]; /* the first bytes */
    size_t head_size;
    uint64_t known;    /* bytes that were remembered before */
    uint64_t at, kept; /* as far as they are now; as the node has it */
};

/* The next piece of the log. Returns how many of its bytes were remembered before: whole lines, unless the log was cut. */
enum outcome match_place_next(struct match_place *place, struct match_remember *remember, const struct match_input *input,
                              struct bytes piece, size_t *known) MUST_USE;
/* All pieces up to now are remembered: the node keeps that. */
enum outcome match_place_keep(struct match_place *place, struct match_remember *remember, const struct match_input *input) MUST_USE;

#endif
