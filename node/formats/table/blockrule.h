/* blockrule: the value that a Suricata rule of `comity export` stands for. Pure. */
#ifndef NODE_BLOCKRULE_H
#define NODE_BLOCKRULE_H

#include "gossip/records/item.h"

struct blockrule {
    enum observable_kind kind; /* the value's kind; OBSERVABLE_TEXT: an IP address, whose text shows whether it is IPv4 or IPv6 */
    struct buf value;          /* the blocked value, as text */
    struct bytes label;        /* the last part of the rule's msg, such as "TLP:GREEN"; points into the line */
};

/* Parses one Suricata rule; false if `comity export` did not write it. The export writes two rules for a domain name. The one for
   TLS handshakes only repeats the name, so it sets *known and yields no value. */
bool blockrule_read(struct blockrule *out, struct bytes line, bool *known) MUST_USE;

#endif
