/* match_place: how far `comity match --remember` has read a log, so that no line counts twice. A log is identified by its first 4
   KiB, even if it was renamed, copied or compressed since; a shorter log by its first line and its location on disk. The node
   stores the offset. */
#ifndef NODE_MATCH_PLACE_H
#define NODE_MATCH_PLACE_H

#include "node/apps/logs/cmd/match_input.h"
#include "node/apps/logs/cmd/match_remember.h"

#define MATCH_PLACE_HEAD 4096

/* How far a log has been read. Zero-initialise. If `reads` is false the input is not a file, so no offset is stored and its lines
   count in every run. */
struct match_place {
    bool reads;
    uint8_t head[MATCH_PLACE_HEAD]; /* the log's first bytes, which identify it */
    size_t head_size;
    /* number of bytes at the start of the log whose values an earlier run of `comity match --remember` has already recorded */
    uint64_t known;
    uint32_t dated;    /* as for match_remember_lines */
    uint32_t day;      /* the latest that has its lines; the node forgets the offset with that day */
    uint64_t at, kept; /* at: the offset up to which the log file has been read. kept: the offset that the node has stored for it */
};

/* Advances the read offset past `piece`, the next chunk of the log. *known: how many of its first bytes an earlier run of `comity
   match --remember` has already recorded. These are whole lines, unless the log was truncated. */
enum outcome match_place_next(struct match_place *place, struct match_remember *remember, const struct match_input *input,
                              struct bytes piece, size_t *known) MUST_USE;
/* Asks the node to store the offset up to which the log file has been read. Call it only after the node has stored the values found
   before that offset. */
enum outcome match_place_keep(struct match_place *place, struct match_remember *remember, const struct match_input *input) MUST_USE;

#endif
