/* lacking: the payloads of one log that this node should have but refuses or cannot read, with the reasons. Payloads that it is
   still requesting are tracked in log.h. Peers are sent the totals: PROTOCOL.md 6.7 */
#ifndef GOSSIP_LACKING_H
#define GOSSIP_LACKING_H

#include <stddef.h>
#include <stdint.h>

/* Reasons why a node lacks a payload. These numbers are sent on the wire; never reuse one. */
enum lack {
    LACK_REFUSED = 1,    /* refused because its author's agency is over its disk quota */
    LACK_ENDED = 2,      /* removed here before its expiry date: by retention, erasure, or a group's end */
    LACK_UNREADABLE = 3, /* stored and addressed to this node, but not fully readable by it */
    LACK_KINDS = 4,      /* this value and higher ones are reserved for reasons that later versions of Comity add */
    LACK_LOOKING = 255   /* the reasons are not all known yet, because the store is still being scanned */
};

struct lacking_row {
    uint64_t seq;
    uint64_t expires_ms; /* the expiry date that the author gave the payload; after it, the payload no longer counts as lacking */
    uint8_t why;         /* the reason, an enum lack */
    /* report this missing payload only to its author, because other nodes would learn from the report who reads what */
    bool closed;
};

/* The payloads of one log that this node lacks. Initialise with zeros. */
struct lacking {
    struct lacking_row *rows; /* sorted by entry number, without duplicates; at most LIMIT_LACKING_PER_LOG */
    size_t count, capacity;
    /* lacking payloads from this entry number on did not fit into `rows`, so the log must be scanned again from there; 0: all
       fit */
    uint64_t more_from;
};

void lacking_free(struct lacking *lacking);
/* Records a lacking payload. Returns true if its entry number is new; an existing row gets the new reason. If there is no room or
   memory, the row is dropped, and `more_from` notes where the log must be scanned again. */
bool lacking_add(struct lacking *lacking, const struct lacking_row *row);
/* Forgets that the payload of entry `seq` is lacking, and returns the recorded reason (enum lack); 0: it was not recorded as
   lacking. */
uint8_t lacking_remove(struct lacking *lacking, uint64_t seq);
/* Prunes the list of a log's payloads that this node lacks: drops those that have expired and, unless `seq` is 0, those from entry
   number `seq` on. */
void lacking_prune(struct lacking *lacking, uint64_t now_ms, uint64_t seq);
/* Counts the lacking payloads for each reason. If `author` is false, payloads whose lack only the log's author may learn of are
   left out. */
void lacking_sums(const struct lacking *lacking, uint64_t now_ms, bool author, uint64_t sums[static LACK_KINDS]);

#endif
