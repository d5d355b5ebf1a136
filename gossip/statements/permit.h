/* permit: what is said about re-sharing one object: it is asked for, permitted, denied, withdrawn. Each is the text of a statement by its author; a
   permission is proved to third parties as an item of its author's log. PROTOCOL.md 5.10 */
#ifndef GOSSIP_PERMIT_H
#define GOSSIP_PERMIT_H

#include "gossip/records/entry.h"
#include "gossip/records/item.h"
#include "gossip/codec/schema.h"

#define PERMIT_ASK_TYPE         "comity-permission-ask"
#define PERMIT_GRANT_TYPE       "comity-permission"
#define PERMIT_DENY_TYPE        "comity-permission-denied"
#define PERMIT_WITHDRAW_TYPE    "comity-permission-withdrawn"
#define PERMIT_REASON_BYTES_MAX 1024
#define PERMIT_CODES_MAX        15 /* bits 0 to 3: H0 to H3, as MARKS_H0 ... */

/* Each of the four messages has some of these fields (permit.c). Readers are asked for one by one, and permitted one by one: what one of them gets to see
   names no other. */
struct permit {
    /* One version of an object, as its author published it: the leaf is its one name, and the place is where its author finds it again. */
    struct bytes object_id; /* 1 to ITEM_ID_BYTES_MAX bytes */
    uint8_t leaf[HASH_BYTES], node_id[NODE_ID_BYTES];
    uint64_t seq;                                              /* of its BLOCK entry */
    uint32_t index;                                            /* within the block */
    uint8_t grantee[AGENCY_ID_BYTES], reader[AGENCY_ID_BYTES]; /* who may re-share it, and to whom */
    uint64_t until_ms;                                         /* when it may no longer be re-shared; 0: no end */
    uint8_t codes;                                             /* handling codes that the originator consents to, by bit */
    struct bytes grant_id; /* the item that permitted what is withdrawn: should it come later, or again, it counts no more */
    bool heard;            /* the withdrawal, as its grantee says back */
    struct bytes reason;   /* 0 to PERMIT_REASON_BYTES_MAX bytes of UTF-8 */
};
SCHEMA_AS(permit_ask, permit);        /* from a reader to the originator */
SCHEMA_AS(permit_grant, permit);      /* from the originator to who asked (the grantee), and by the grantee's proof to the reader */
SCHEMA_AS(permit_denial, permit);     /* from the originator to who asked */
SCHEMA_AS(permit_withdrawal, permit); /* from the originator to the grantee, and back */

#endif
