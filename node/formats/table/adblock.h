/* adblock: the rules of ad blockers' lists (Adblock Plus, uBlock Origin, AdGuard). Only a rule that blocks a site or an address
   for everybody is an indicator. Pure. */
#ifndef NODE_ADBLOCK_H
#define NODE_ADBLOCK_H

#include "crypto/bytes.h"

enum adblock_said {
    ADBLOCK_NO_RULE,
    ADBLOCK_BLOCKS,  /* the name or URL */
    ADBLOCK_CANCELS, /* any rule of the list that blocks the name: "@@||name^", "||name^$badfilter" */
    ADBLOCK_OTHER    /* it hides elements, changes requests, or blocks only some of them */
};

/* Reads a line without blanks around it. `listed`: it stands in such a list, where a pattern without anchor is a rule too. Sets
   *target for ADBLOCK_BLOCKS and ADBLOCK_CANCELS. */
enum adblock_said adblock_rule(struct bytes line, bool listed, struct bytes *target);

/* Does the text begin like such a list? */
bool adblock_likely(struct bytes head);

#endif
