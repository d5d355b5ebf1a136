/* lacking: the payloads of one log that this node should have but refuses or cannot read, with the reasons. Payloads that it is
   still requesting are tracked in log.h. Peers are sent the totals: PROTOCOL.md 6.7 */
#ifndef GOSSIP_LACKING_H
#define GOSSIP_LACKING_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Reasons why a node lacks a payload. These numbers are sent on the wire; never reuse one. */
enum lack {
    LACK_REFUSED = 1,    /* refused because its author's agency is over its disk quota */
    LACK_ENDED = 2,      /* removed here before its expiry date: by retention, erasure, or a group's end */
    LACK_UNREADABLE = 3, /* stored and addressed to this node, but not fully readable by it */
    LACK_KINDS = 4,      /* values from here on belong to later versions */
    LACK_LOOKING = 255   /* the reasons are not all known yet, because the store is still being scanned */
};

struct lacking_row {
    uint64_t seq;
    uint64_t expires_ms; /* the author's expiry date: after it the payload is not missing */
    uint8_t why;         /* the reason, an enum lack */
    bool closed;         /* report this row only to the payload's author, because others would learn who reads what */
};

/* The payloads of one log that this node lacks. Initialise with zeros. */
struct lacking {
    struct lacking_row *rows; /* sorted by entry number, without duplicates; at most LIMIT_LACKING_PER_LOG */
    size_t count, capacity;
    uint64_t more_from; /* rows from this number on did not fit, so the log must be scanned again; 0: none */
};

void lacking_free(struct lacking *lacking);
/* Records a lacking payload. Returns true if its entry number is new; an existing row gets the new reason. If there is no room or
   memory, only `more_from` records the row. */
bool lacking_add(struct lacking *lacking, const struct lacking_row *row);
/* Removes a row and returns its reason; 0: there was no such row. */
uint8_t lacking_remove(struct lacking *lacking, uint64_t seq);
/* Removes expired rows, and rows from `seq` on (0: none). */
void lacking_prune(struct lacking *lacking, uint64_t now_ms, uint64_t seq);
/* Counts the rows for each reason. Without `author`, rows that only the log's author may learn of are left out. */
void lacking_sums(const struct lacking *lacking, uint64_t now_ms, bool author, uint64_t sums[static LACK_KINDS]);

#endif
