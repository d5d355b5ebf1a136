/* lacking: the payloads of one log that this node should hold and that it does not take, or cannot read, and why. Those that it
   still asks for stand in log.h. Peers hear the sums: PROTOCOL.md 6.7 */
#ifndef GOSSIP_LACKING_H
#define GOSSIP_LACKING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Numbers of the wire, never used twice. */
enum lack {
    LACK_REFUSED = 1,    /* over the quota of its author's agency */
    LACK_ENDED = 2,      /* taken out here before its author's date: by retention, erasure, or a group's end */
    LACK_UNREADABLE = 3, /* here, addressed to this node, and not to be read by it in full */
    LACK_KINDS = 4,      /* what stands from here on is of a later version */
    LACK_LOOKING = 255   /* not known in full yet: the store is being looked through */
};

struct lacking_row {
    uint64_t seq;
    uint64_t expires_ms; /* by its author's word: from then on nobody misses it */
    uint8_t why;         /* enum lack */
    bool closed;         /* only its author may hear of it: others would learn who reads what */
};

/* Zero-initialise. */
struct lacking {
    struct lacking_row *rows; /* by number, each once, at most LIMIT_LACKING_PER_LOG */
    size_t count, capacity;
    uint64_t more_from; /* rows from here on found no place: the log is to be looked through again; 0: none */
};

void lacking_free(struct lacking *lacking);
/* True when the number is new here. One that is there gets the new reason. Without room or memory only `more_from` tells of it. */
bool lacking_add(struct lacking *lacking, const struct lacking_row *row);
/* Why it was lacking; 0: it was not. */
uint8_t lacking_remove(struct lacking *lacking, uint64_t seq);
/* Takes out rows that are over, and those from `seq` on (0: none). */
void lacking_prune(struct lacking *lacking, uint64_t now_ms, uint64_t seq);
/* How many for each reason, as the log's author may hear it, or as anybody may. */
void lacking_sums(const struct lacking *lacking, uint64_t now_ms, bool author, uint64_t sums[static LACK_KINDS]);

#endif
