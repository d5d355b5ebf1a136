/* stock: the inventory of a link that leads out: the cursors of the current versions that may leave by it. It reads all objects at
   first, when the terms or the quarantine change, and once an hour. In between it follows arrivals and the withdrawal list. It is
   never on disk. */
#ifndef NODE_STOCK_H
#define NODE_STOCK_H

#include "node/base/spans.h"
#include "node/engine/serving/query/gate.h"

struct stock {
    bool begun;
    bool whole; /* it has been up to date since it began */
    uint64_t terms;
    uint64_t fences;      /* of the quarantine, when it began */
    uint64_t after, gone; /* it has seen the objects up to this cursor, and the withdrawals up to this number */
    uint64_t stored;      /* the last cursor when it began */
    uint64_t began_ms;    /* monotonic */
    uint64_t until_ms;    /* wall time at which a date changes a decision; 0: none does */
    struct spans inventory;
    struct spans unread;          /* a read failed, so nobody knows whether they may leave; the next reading tries again */
    struct spans withheld;        /* they stay only because the hook lets no personal data leave */
    struct spans erased, expired; /* of those that have left; the owner empties them */
    struct spans ended;           /* see stock_withdrawn */
    struct buf authors, groups;   /* ids of those in the inventory, and of some that were since it began */
};

/* Does a bounded piece of work. *current: the inventory is now up to date, and whole but for `unread`; nothing else may be
   sent, for the inner node removes what it does not name. After an error it begins again. */
enum err stock_turn(struct stock *stock, const struct gate *gate, bool *current);
/* The object is being removed. It leaves the inventory even if the withdrawal list gets no row for it. */
void stock_withdrawn(struct stock *stock, uint64_t cursor);
size_t stock_author(const struct stock *stock, const uint8_t author[static AGENCY_ID_BYTES]); /* its place; SIZE_MAX: none */
void stock_free(struct stock *stock);

#endif
