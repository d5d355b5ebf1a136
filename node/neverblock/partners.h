/* partners: the names and addresses of agencies that this node is linked with, as one more never-block list. A host stays on the
   list until PARTNERS_KEPT_MS after it was last linked, so that a link that keeps going up and down does not change the exports
   each time. Pure. */
#ifndef NODE_NEVERBLOCK_PARTNERS_H
#define NODE_NEVERBLOCK_PARTNERS_H

#include "crypto/units.h"
#include "node/neverblock/lists.h"

#define PARTNERS_MAX         4096 /* an address and a name for each link */
#define PARTNERS_KEPT_MS     (7 * DAY_MS)
#define PARTNERS_VALUE_BYTES 253
#define PARTNERS_LIST        "linked-partners"

struct partner_row {
    uint64_t seen_ms; /* wall-clock time at which this partner's host was last linked */
    uint8_t kind, size, value[PARTNERS_VALUE_BYTES];
};

/* The hosts of partners, which no export may block. Zero-initialise; release with partners_free. */
struct partners {
    struct partner_row *rows;
    size_t count;
    struct lists *lists; /* the partners' hosts as a never-block list that can be queried */
    bool changed;        /* the partners' hosts have changed, so `lists` must be rebuilt */
};

/* Records that the host of "tcp://HOST:PORT", "HOST:PORT" or an address is linked now. True if the host is new. */
bool partners_note(struct partners *partners, const char *endpoint, uint64_t now_ms);
/* Removes hosts that have not been linked for a long time, and calls `gone`, if given, for each. */
void partners_expire(struct partners *partners, uint64_t now_ms, void (*gone)(void *context, struct observable value),
                     void *context);
struct observable partners_value(const struct partners *partners, size_t index);
/* If the partners' hosts have changed, rebuilds the never-block list of those hosts (partners->lists). Fails only with
   ERR_MEMORY. */
enum err partners_finish(struct partners *partners);
void partners_free(struct partners *partners);

/* Appends the partners' hosts in the form in which the store keeps them. Each host has: the time when it was last linked (8 bytes),
   the value's kind (1), its length (1), and the value. */
void partners_write(struct buf *out, const struct partners *partners);
enum err partners_read(struct partners *out, struct bytes value);

#endif
