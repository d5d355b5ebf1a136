/* blockrule: the value that a Suricata rule of `comity export` stands for. Pure. */
#ifndef NODE_BLOCKRULE_H
#define NODE_BLOCKRULE_H

#include "gossip/records/item.h"

struct blockrule {
    enum observable_kind kind; /* OBSERVABLE_TEXT: an address, whose form shows its version */
    struct buf value;          /* its text */
    struct bytes label;        /* the message's last part, such as "TLP:GREEN": a view of the line */
};

/* False if `comity export` did not write the rule. A name has two rules; the one for TLS handshakes sets *known and adds
   nothing. */
bool blockrule_read(struct blockrule *out, struct bytes line, bool *known) MUST_USE;

#endif
