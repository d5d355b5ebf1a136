/* match_place: how far `comity match --remember` has read a log, so that no line counts twice. A log is identified by its first 4
   KiB, even if it was renamed, copied or compressed since; a shorter log by its first line and its location on disk. The node
   stores the offset. */
#ifndef NODE_MATCH_PLACE_H
#define NODE_MATCH_PLACE_H

#include "node/cmd/match/match_input.h"
#include "node/cmd/match/match_remember.h"

#define MATCH_PLACE_HEAD 4096

/* How far a log has been read. Zero-initialise. If `reads` is false the input is not a file, so no offset is stored and its lines
   count in every run. */
struct match_place {
    bool reads;
    uint8_t head[MATCH_PLACE_HEAD]; /* the log's first bytes, which identify it */
    size_t head_size;
    uint64_t known;    /* number of bytes that an earlier run has already recorded */
    uint64_t at, kept; /* the current offset; the offset that the node has stored */
};

/* Accounts for the next chunk of the log, and reports how many of its bytes an earlier run has already recorded: whole lines,
   unless the log was truncated. */
enum outcome match_place_next(struct match_place *place, struct match_remember *remember, const struct match_input *input,
                              struct bytes piece, size_t *known) MUST_USE;
/* Has the node store the current offset. Call it once the values of all chunks so far are stored. */
enum outcome match_place_keep(struct match_place *place, struct match_remember *remember, const struct match_input *input) MUST_USE;

#endif
