/* fact_kinds: all kinds of facts in the agency's memory (memory.h), each with its key and value. gossip/AGENCY.md 6 has the bytes.
   A new kind also has to say what a theft does to it, in node/engine/sharing/siblings/theft_rules.c. */
#ifndef NODE_FACT_KINDS_H
#define NODE_FACT_KINDS_H

enum fact_kind {
    MEMORY_END = 1,     /* key: the hash, and a mark; value: a struct end */
    MEMORY_END_KEY = 2, /* key: a mark; value: the key */
    /* Like MEMORY_END, for a partner's object that one person has erased. A node whose policy needs two passes over it; every
       other keeps it as an end of its own. */
    MEMORY_END_OF_ONE = 3,
    FACT_OVERRULED = 4,        /* a keyed hash of the form: a struct overruling */
    FACT_PACK = 5,             /* a hash of the value: many facts of one kind (fact_pack.h) */
    FACT_EPOCH = 10,           /* node, epoch: its audience */
    FACT_AUDIENCE = 11,        /* hash, part: some readers */
    FACT_HEIR = 12,            /* a reader's restored node, the own node that heard of it: the lost node */
    FACT_RECALL = 13,          /* block: a struct own_recall */
    FACT_RECALLED_OBJECT = 14, /* mark, block: the object was recalled from this block */
    FACT_ENDED_ITEM = 15,      /* mark, item: a node removed this item of another, which that one has to recall */
    FACT_RECEIPT = 16,         /* block, reader: receipts.h */
    FACT_SOURCE_ENDED = 17,    /* the source's hash, an enum source_end: up to when */
    FACT_WITNESS = 18,         /* a lost node, its epoch, a node that has given the secret back: that reader */
    FACT_ATTACHED = 19,        /* a hash of the id of an own request: the ids of its attachments. gossip/AGENCY.md 6.2 */
    FACT_ADDRESS = 20,         /* node, block */
    FACT_COPIED = 21,          /* an original's block, a copy's block: which items it has, and where */
    FACT_COPY = 22,            /* node, block: it holds copies */
    FACT_QUEUED = 23,          /* a block, a hash of the value: a struct queued */
    FACT_REFUSED = 24,         /* like FACT_QUEUED */
    FACT_GUESTS = 25,          /* a block, a hash of the value: a struct guest_address */
    FACT_LIST = 45,            /* list: its struct list_row */
    FACT_LIST_BLOCK = 46,      /* node, block: its list */
    FACT_PUBLICATION = 56,     /* publication: a struct publication_head */
    /* publication, a hash, a time: some parts, each a mark (8 bytes) and a version (4) */
    FACT_PUBLICATION_PARTS = 57,
    FACT_PUBLICATION_RECALLED = 58, /* publication: when it was recalled (8 bytes) */
    /* a keyed hash of author and text: when it was decided (8 bytes), and an enum rule_state */
    FACT_RULE = 59,
    FACT_PUBLICATION_COMMENTS = 62, /* publication: an enum comments_to (1 byte) */
    /* The key is the hold's id. The value is the byte 1 and a struct standing_hold, or the byte 2 once it is released. */
    FACT_STANDING_HOLD = 63,
    /* publication: a node that lacks parts has recalled it (1 byte: 1 as an erasure, otherwise 0). publication, node: that node has
       taken the recall up (no value). */
    FACT_PUBLICATION_HANDED = 64,
    FACT_RESTRICTED = 66, /* keyed hashes of a value and of an object: a struct restriction, for a node that lacks the object */
    FACT_RESTRICTED_TOLD = 67, /* two own nodes: the first has told the second all restrictions (no value) */
    FACT_NEWS_READ = 70,       /* keyed hashes of a reader, and of the reader with the news: the key of the news (8 bytes) */
    FACT_EVENT = 75,           /* a keyed hash of a MISP event, and for a part its maker and number: publish/event_memory.h */
};

#endif
