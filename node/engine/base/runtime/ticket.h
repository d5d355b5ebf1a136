/* ticket: names a commit to the store, so that its owner learns when it is durable (`stored` in struct module). The highest byte
   says who the owner is; the rest is a number that the owner chooses. A commit that nobody waits for has the ticket 0. */
#ifndef NODE_ENGINE_TICKET_H
#define NODE_ENGINE_TICKET_H

#include <stdint.h>

enum ticket_owner {
    /* owner of the commits that the gossip core asks for. The value is 0 because the core numbers its tickets itself, and those
       numbers leave the highest byte, which names the owner, at 0 */
    TICKET_CORE,
    TICKET_OUTBOX,
    TICKET_RECALL,
    TICKET_LEDGER, /* marks the tickets of commits that write ledger rows, and of commits that store the status of a TAXII POST */
    TICKET_FETCH,
    TICKET_SAY,
    TICKET_MEMORY
};

static inline uint64_t ticket_of(enum ticket_owner owner, uint64_t number) { return (uint64_t)owner << 56 | number; }
static inline enum ticket_owner ticket_owner(uint64_t ticket) { return (enum ticket_owner)(ticket >> 56); }
static inline uint64_t ticket_number(uint64_t ticket) { return ticket & (UINT64_MAX >> 8); }

#endif
