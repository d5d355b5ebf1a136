/* outbox_record: one record of the outbox: the items of one client frame, after a head that says who publishes them to whom.
   Records with equal heads can share a block. Pure. */
#ifndef NODE_OUTBOX_RECORD_H
#define NODE_OUTBOX_RECORD_H

#include "crypto/hash.h"
#include "gossip/records/label.h"
#include "gossip/records/list_id.h"
#include "node/control/protocol.h"
#include "node/engine/base/runtime/principal.h"

enum outbox_recipients {
    OUTBOX_NAMED = 1,
    OUTBOX_EVERYBODY = 2, /* all pinned agencies, none excluded; earlier versions wrote 0 */
    OUTBOX_EXCEPTION = 3, /* named, and with an exception for personal data */
};

/* The flag of an item that is published anew for the readers that keep it (items_keep). No client's item has it in the outbox. */
#define OUTBOX_ITEM_KEPT CONTROL_ITEM_AGAIN

struct outbox_record {
    uint8_t version;
    uint8_t recipients; /* enum outbox_recipients, or 0 */
    enum tlp tlp;
    bool group_set;
    uint8_t group_id[HASH_BYTES];
    struct bytes agencies; /* ids, one after the other */
    struct bytes withheld; /* the list of group members that the publication excludes (node/engine/base/ownlog/exclusion.h) */
    char by[PRINCIPAL_TEXT_BYTES]; /* the publisher's name for the ledger; "": the node itself, or an earlier version's record */
    uint32_t uid;
    struct list_id list;
    uint64_t valid_for_ms; /* as in struct publication */
    struct bytes items;    /* node/control/items_body.h; always the last bytes of the record */
    uint64_t number;       /* from its key; only outbox_take_back sets it */
};

enum err outbox_record_write(struct buf *out, const struct outbox_record *record); /* ignores record->version */
bool outbox_record_read(struct outbox_record *out, struct bytes bytes) MUST_USE;
void outbox_record_item(struct buf *items, unsigned flags, struct bytes encoded); /* appends one */
uint64_t outbox_record_count(const struct outbox_record *record);                 /* the number of its items */

#endif
