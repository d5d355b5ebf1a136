/* secrecy: the label, group and handling markings of the data from which a matter, a row or a count is derived. Derived data
   carries the secrecy of its source, and is shown only to those who may see that source. node/engine/base/policy/secrecy_of.h takes
   it from objects and messages, and decides who sees it. Pure.

   tests/world/test_comparison.c tries every request. */
#ifndef NODE_SECRECY_H
#define NODE_SECRECY_H

#include "crypto/hash.h"
#include "gossip/codec/schema.h"
#include "gossip/records/label.h"

/* A bit of `closed` below that is no exit's: the source is an own record. Beyond the command line, such data needs an exit for
   which the policy says `own_records: yes`, and in the console the user's right as well. */
#define SECRECY_OWN_RECORD 1u
/* Another such bit: the source is an incident, or one of its records that is not personal. Whoever sees own records sees that,
   and so does a console user with the right `cases`, under any policy. */
#define SECRECY_INCIDENT (1u << 15)
/* Above the exits, `closed` has the kinds of the source that a tool gets only by name (node/access/gets.h). */
#define SECRECY_GETS_SHIFT 16
#define SECRECY_EXITS      ((1u << SECRECY_GETS_SHIFT) - 1)

/* Who may see a piece of derived data: the label, group and handling restrictions of its source. All zeros means no source:
   secrecy_join ignores it, and a reader must treat it as secrecy_unknown(). */
struct secrecy {
    enum tlp tlp;
    /* the group of the object from which the data is derived; zeros if that object is in no group, or if `any_group` is set */
    uint8_t group_id[HASH_BYTES];
    /* the data is derived from objects of several groups, or of an unknown group, so only readers who may see all groups may see
       it */
    bool any_group;
    /* the exits through which the derived data must not leave, because the markings of the data that it was derived from forbid
       them; bits of enum policy_exit */
    unsigned closed;
};
SCHEMA_FOR(secrecy);

/* The secrecy of the agency's own affairs, which come from no object or message: keys, certificates, clocks, disks, partners,
   agreements. They stay inside the organisation. */
struct secrecy secrecy_of_agency(void);
/* The secrecy of one group's internal affairs. */
struct secrecy secrecy_of_group(const uint8_t group_id[static HASH_BYTES]);
/* The strictest secrecy, for a source that is gone or unreadable and so may have had any label and group. */
struct secrecy secrecy_unknown(void);

/* Restricts `secrecy` for data that is also derived from a second source, `other`: only those who may see both sources may then see
   the data. */
void secrecy_join(struct secrecy *secrecy, struct secrecy other);
bool secrecy_equal(const struct secrecy *a, const struct secrecy *b);
/* Returns the group's id; empty if there is no group, or if `any_group` is set. */
struct bytes secrecy_group(const struct secrecy *secrecy);

#endif
