/* secrecy: the label, group and marks of the data from which a matter, a row or a count is derived. Derived data carries the
   secrecy of its source, and is shown only to those who may see that source. node/engine/policy/secrecy_of.h takes it from objects
   and messages, and decides who sees it. Pure. */
#ifndef NODE_SECRECY_H
#define NODE_SECRECY_H

#include "crypto/hash.h"
#include "gossip/codec/schema.h"
#include "gossip/records/label.h"

/* Zero-initialised, it stands for no source at all: a join ignores it, and a reader must treat it as secrecy_unknown(). */
struct secrecy {
    enum tlp tlp;
    uint8_t group_id[HASH_BYTES]; /* zeros: no group, or `any_group` */
    bool any_group;               /* several groups, or an unknown one: only for readers of all groups */
    unsigned closed;              /* the exits that the source's marks close: bits of enum policy_exit */
};
SCHEMA_FOR(secrecy);

/* The agency's own affairs, which come from no object or message: keys, certificates, clocks, disks, partners, agreements. They
   stay inside the organisation. */
struct secrecy secrecy_of_agency(void);
/* The secrecy of one group's internal affairs. */
struct secrecy secrecy_of_group(const uint8_t group_id[static HASH_BYTES]);
/* The source is gone or cannot be read, so it may have any label and group. */
struct secrecy secrecy_unknown(void);

/* Adds another source: a reader must then be allowed to see both. */
void secrecy_join(struct secrecy *secrecy, struct secrecy other);
bool secrecy_equal(const struct secrecy *a, const struct secrecy *b);
/* The group's id; empty: no group, or `any_group`. */
struct bytes secrecy_group(const struct secrecy *secrecy);

#endif
