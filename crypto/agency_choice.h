/* agency_choice: which of two chains of one agency counts. Root keys overrule ops keys: the chain with the newer ROOT takes the
   place of any continuation without it, from the record on that it follows. PROTOCOL.md 3.8, 3.10 */
#ifndef CRYPTO_AGENCY_CHOICE_H
#define CRYPTO_AGENCY_CHOICE_H

#include "crypto/agency.h"

enum agency_choice {
    AGENCY_SAME,      /* the other one says nothing that the held one does not say, or its end is overruled by the held one's */
    AGENCY_GROWS,     /* all that is held stays, and something new comes */
    AGENCY_OVERRULED, /* what is held ends earlier from now on, and goes on as the other one says */
    AGENCY_PARTED,    /* two continuations, and no root key says which counts */
    AGENCY_SPLIT      /* root keys signed two ROOTs of one generation */
};

/* Both chains are verified ones of one agency. Appends to `out` the chain to hold, when it is another than the held one: with the
   records of the one that counts, and the newest charter of both that stands on it. ERR_MEMORY, ERR_TOO_BIG. */
enum err agency_choose(struct buf *out, enum agency_choice *choice, struct bytes held, struct bytes other) MUST_USE;

/* How many records both begin with, charters aside. */
uint32_t agency_common(struct bytes one, struct bytes two);
/* Does the first chain hold every record of the other, its charter too? */
bool agency_contains(struct bytes chain, struct bytes other);

/* The chain as released versions read it: without its charter. False when records are absent, so that they cannot. */
bool agency_released(struct buf *out, struct bytes chain);
/* The same; false also when behind the charter stands what released versions refuse, such as a new certificate of a node that it
   took back. */
bool agency_released_good(struct buf *out, struct bytes chain);
/* Appends the chain's ROOTs alone. With a new ROOT and its charter behind them that is a chain again, with room for records, which
   released versions cannot read. */
enum err agency_roots(struct buf *out, struct bytes chain) MUST_USE;
/* The charter of a chain, without its length; empty when it has none. */
struct bytes agency_charter_of(struct bytes chain);
/* Appends the chain with this charter in its place, instead of the one that it has. ERR_CHAIN: the charter stands on another
   chain. */
enum err agency_with_charter(struct buf *out, struct bytes chain, struct bytes charter) MUST_USE;

#endif
