/* keys: what the store keeps under which key. This table is the disk format: a released key never changes.

   The store is a RocksDB database with these column families (sizes in bytes, numbers big-endian):

     family     key                           value                                                     protection
     entries    node id 16, seq 8             flags 1, the signed log entry, tag 8                      clear
     payloads   node id 16, seq 8             the block as received, tag 8                              encrypted with its own key
     places     node id 16, seq 8             the payload's size 4 and key 32                           clear
     pages      last cursor 8                 a head, and the objects of one frame                      objects sealed
     index      keyed hash 8, cursor 8        nothing: the key says which object has a value or id      values hashed
     blocks     node id 16, seq 8             the cursor of the block's first object 8, its objects 4   clear
     default    "summary:", span 8            what the indicators of 1,024 cursors say of their values  sealed
                "summary:", span 8, part 1    keyed hashes of words, ids and values of 16,384 cursors   sealed
     due        time 8, kind 1, subject 24    nothing: the key says what expires when                   clear
     meta       text, listed below            the state of the store and of the engine's modules        see below

   In meta, a value is sealed under the store key if its key begins with "secret/". Keys are always in clear, so they hold no
   indicator, name or object id; a keyed hash stands in for those. A ROW_KIND line declares a kind of the engine's rows: its name,
   its prefix, and the parts that follow the prefix (row_key.h). Its comment begins with what the parts mean. A block number is the
   number of the block's entry in its log; a cursor is an object's number in arrival order. The file that writes a row has the
   layout of its value. The store and the agency's memory make their keys themselves, from the META_ prefixes.

   To add a kind of row, add a ROW_KIND line here, or for an application an APP_ROW line. So one table shows that no prefix lies
   within another. tests/rules/store_keys.py refuses key strings in other files. */
#ifndef NODE_STORE_KEYS_H
#define NODE_STORE_KEYS_H

#include "node/store/row_key.h"

#ifndef ROW_KIND
#define ROW_KIND ROW_DECLARE
#endif
#ifndef APP_ROW_KIND
#define APP_ROW_KIND ROW_KIND
#endif

#define META_SEALED "secret/"
/* The end of the range of "secret/" keys whose database files are rewritten when objects are erased, so that no old copy of an
   object stays on disk. Keys that begin with "secret/~" sort after this one, so an erasure does not rewrite them. */
#define META_SEALED_END "secret/~"

/* clang-format off */
/* --- The store's own (node/store/) --- */
/* the format's number, the store's random id, and a value that verifies the store key */
#define META_IDENTITY          "store/identity"
/* the format before the last conversion, its time, and 1 once the engine has settled what follows from it */
#define META_CONVERTED         "store/converted"
ROW_KIND(ROW_IDENTITY, META_IDENTITY) /* the engine reads these two as well */
ROW_KIND(ROW_CONVERTED, META_CONVERTED)
#define META_COUNTS            "store/counts"             /* the next cursor, and the totals of objects, pages and entries */
/* per node id: the counts and sizes of that node's entries, payloads and objects */
#define META_USAGE             "store/usage/"
/* the position in the objects' arrival order (cursor) up to which the index has been flushed to disk */
#define META_INDEX_MARK        "store/mark"
#define META_BUCKET_PAGES      "store/bucket/"            /* per month N: the number of pages that expire in month N */
#define META_BUCKET_KEY        "secret/bucket/"           /* per month N: the key that seals the pages that expire in month N */
/* followed by a row number; stores that row of the disclosure ledger, without its details */
#define META_LEDGER_ROW        "ledger/"
/* followed by a row number; stores the salt and details of that row of the ledger */
#define META_LEDGER_DETAILS    "secret/ledger/"
/* followed by a row number; stores this node's signature over the ledger up to that row */
#define META_LEDGER_END        "ledger-end/"
/* after a repair that could not save all rows of the ledger: the number and hash of the last row that it had */
#define META_LEDGER_REACHED    "store/ledger-reached"

/* --- This node (node/engine/, runtime/, backups/, repair/, matters/, nodes/) --- */
ROW_KIND(ROW_OWN_NODE, "own-node") /* the id of the node that last used this store */
ROW_KIND(ROW_BLOCKS_READ, "blocks-read") /* a counter of the blocks that this node has opened and read */
/* what the check for a wrong system clock remembers across restarts: the last clock readings, and how long it has waited */
ROW_KIND(ROW_CLOCK_CHECK, "clock-check")
/* when this node last sent its ledger's state to the partners that witness it (8 bytes), and the number of the ledger's last row
   then (8 bytes) */
ROW_KIND(ROW_LEDGER_WITNESS, "ledger-witness")
/* per node id of a sibling: where that sibling's log ended in the backup from which this node was restored */
ROW_KIND(ROW_REPLAY, "replay/", PER_NODE)
ROW_KIND(ROW_POST_STATUS, "secret/post/", PER_TEXT) /* per UUID: the status of a TAXII POST */
ROW_KIND(ROW_TOKEN_USE, "secret/token-use/", PER_NUMBER) /* per hash of a token: when its tool has pulled */
/* per day and hash: an Idempotency-Key of the API, with the ids and counts of its answer */
ROW_KIND(ROW_API_KEY, "secret/api-key/", PER_NUMBER, PER_ID(12))
/* per serial number: an action that waits for a second person's approval */
ROW_KIND(ROW_PENDING_ACT, "secret/act/", PER_TEXT)
/* Stores of 0.5.0 and 0.6.0 have "rules-held-back", which nothing reads. */
/* per hash of a matter's id: the record that somebody has acknowledged that open matter */
ROW_KIND(ROW_MATTER, "secret/matter/", PER_ID(8))
/* per serial number: an erasure that this agency's other nodes have yet to confirm */
ROW_KIND(ROW_ERASURE, "secret/erasure/", PER_NUMBER)

/* --- Agencies and their logs (trust/, ingest/) --- */
/* per agency id: that agency's signed records of keys and nodes, as far as known here */
ROW_KIND(ROW_CHAIN, "chain/", PER_ID(24))
/* per agency id: signed records of that agency that contradict the known ones */
ROW_KIND(ROW_RIVAL_CHAIN, "rival/", PER_ID(24))
/* per node id: the proof that the node's log has two entries with one number */
ROW_KIND(ROW_FORK, "fork/", PER_NODE)
/* which records of this agency's own chain were made by another node; each is an open matter until a person acknowledges it */
ROW_KIND(ROW_OWN_RECORDS, "own-records")
/* per serial number: an agency that a partner introduced */
ROW_KIND(ROW_INTRODUCTION, "secret/introduction/", PER_NUMBER)
ROW_KIND(ROW_ALLOWANCES, "allowances") /* how much of its daily quota each member of the mesh has used */
/* per node id: the protocol features that the node last said it supports */
ROW_KIND(ROW_FEATURES, "announced/", PER_NODE)
ROW_KIND(ROW_LEVEL, "level/", PER_NODE) /* per node id: the body of that node's newest LEVEL entry */
ROW_KIND(ROW_CARRIERS_NEW, "carriers-new") /* when a release without carriers was upgraded */
/* per number of an own `direct` block that carriers may keep: the ids of the nodes that were asked to */
ROW_KIND(ROW_HANDED, "secret/handed/", PER_NUMBER)
ROW_KIND(ROW_HANDING, "secret/handing/", PER_NUMBER) /* the same block, while a reader may lack it or a carrier keep it */
ROW_KIND(ROW_CUSTODY, "custody/", PER_NODE, PER_NUMBER) /* per block that this node keeps as a carrier: its ticket and expiry */
ROW_KIND(ROW_CUSTODY_TICKET, "custody-ticket/", PER_ID(16)) /* per such ticket: the block's node id and number */
/* per node id, block number: the expiry of a block addressed to us that could not be read */
ROW_KIND(ROW_UNREAD, "unread/", PER_NODE, PER_NUMBER)

/* --- Keys and epochs (ownlog/, ingest/) --- */
ROW_KIND(ROW_PREKEY, "prekey/", PER_NODE) /* per node id: the body of that node's newest PREKEY entry */
ROW_KIND(ROW_PREKEY_TIME, "prekey-time") /* the ages of this node's prekeys */
ROW_KIND(ROW_PREKEY_GONE, "prekey-gone") /* when this node last deleted a prekey */
ROW_KIND(ROW_KEM_KEY, "kem/", PER_NODE) /* per node id: that node's newest ML-KEM key */
/* followed by a node's id; stores the ML-KEM secret that this node shares with that node, for sealing epochs to it */
ROW_KIND(ROW_PAIR_SECRET, "secret/pair/", PER_NODE)
/* followed by another node's id and the number of an entry in its log; stores the ML-KEM ciphertext that this entry addresses to
   this node */
ROW_KIND(ROW_PAIR_TEXT, "pair/", PER_NODE, PER_NUMBER)
/* per node id and entry number: that log entry, or its payload, has ML-KEM ciphertexts that have not been searched yet for one
   addressed to this node */
ROW_KIND(ROW_PAIR_ASKED, "pair-asked/", PER_NODE, PER_NUMBER)
ROW_KIND(ROW_PRESHARED, "secret/preshared/", PER_ID(16)) /* per agency id: the pre-shared keys with that partner */
/* per node id: that node's proof that it holds the pre-shared key */
ROW_KIND(ROW_PRESHARED_PROOF, "secret/preshared-told/", PER_NODE)
/* followed by a node's id and the number of an EPOCH entry in its log; stores "0" if this node is not a reader of that epoch, and
   otherwise "1" followed by the epoch's secret */
ROW_KIND(ROW_EPOCH, "secret/ours/", PER_NODE, PER_NUMBER)
/* per entry number of one of this node's epochs: the ids of the nodes that can read that epoch */
ROW_KIND(ROW_AUDIENCE, "secret/audience/", PER_NUMBER)
/* per entry number of one of this node's epochs: which extra keys (ML-KEM, pre-shared) protect it for its least protected
   recipient */
ROW_KIND(ROW_STRENGTH, "secret/strength/", PER_NUMBER)
/* per node id: a flag that we still have to send that node epoch secrets */
ROW_KIND(ROW_LATE_OWED, "grant/", PER_NODE)
/* per node id and time: an epoch of that node arrived too late for this node to open it, so its secret must be requested from that
   node */
ROW_KIND(ROW_LATE_ASK, "grant-ask/", PER_NODE, PER_NUMBER)
/* per node id and entry number: an epoch's secret that another node sent to this one, kept until the epoch's blocks are read */
ROW_KIND(ROW_LATE_GIVEN, "secret/granted/", PER_NODE, PER_NUMBER)
/* per node id: a flag that the node replaces a lost one and still awaits its epoch secrets */
ROW_KIND(ROW_HEIR, "heir/", PER_NODE)
ROW_KIND(ROW_UNFETCHED, "unfetched") /* for each log, up to where no payload was missed */
ROW_KIND(ROW_ABSENT, "absent") /* 1: no sibling was heard since a long absence */
ROW_KIND(ROW_COMPLETENESS, "completeness") /* whether this node, and which of its siblings, have all objects */
ROW_KIND(ROW_GAPS, "gaps") /* what this restored node may lack from partners' retired nodes */
ROW_KIND(ROW_LOST_EPOCHS, "lost-epochs") /* the time at which this node was restored from a backup */
ROW_KIND(ROW_LOST_EPOCHS_ASK, "lost-ask/", PER_NODE) /* per node id: that node's request for the epoch secrets that it lost */

/* --- The agency's memory (memory/) --- */
#define META_FACT              "secret/~fact/"            /* per kind and key, without '/': the fact's end and value */
/* per table, kind and keyed hash: the own node from which a decision came, or how many came
   (node/engine/sharing/siblings/decisions.h) */
#define META_DECISION          "decision/"
#define META_FACT_PLACE        "fact/"                    /* per bucket, kind and key, without '/': nothing */

/* --- Publishing (publish/, ownlog/, objects/) --- */
/* per serial number: part of the outbox: accepted objects that are not yet in a block */
ROW_KIND(ROW_OUTBOX, "secret/outbox/", PER_NUMBER)
/* per keyed hash of a MISP event's UUID: the attributes that it had when this node published it last */
ROW_KIND(ROW_EVENT_PUBLISHED, "secret/~event-published/", PER_NUMBER)
/* per keyed hash of a MISP event's UUID: the state that this node was sent last, until no sibling can have anything older */
ROW_KIND(ROW_EVENT_SENT, "secret/event-sent/", PER_NUMBER)
/* per serial number: a kept object that has changed or ended, and whose parts and copies have yet to follow */
ROW_KIND(ROW_KEPT_CHANGE, "secret/kept-change/", PER_NUMBER)
/* per serial number: a statement that is not yet in a block */
ROW_KIND(ROW_STATEMENT, "secret/statement/", PER_NUMBER)
/* per node id and serial number: a statement sent to that node over the direct link, kept until that node has stored it */
ROW_KIND(ROW_LINK_STATEMENT, "secret/say/", PER_NODE, PER_NUMBER)
/* per agency id and serial number: this node's objects that the agency should have but that are not yet sealed to it */
ROW_KIND(ROW_OWED, "secret/owed/", PER_ID(16), PER_NUMBER)
ROW_KIND(ROW_MADE_UP, "secret/made-up/", PER_NUMBER) /* per serial number: the state in which a reader was last served */
ROW_KIND(ROW_REVIEWED, "reviewed") /* the cursor up to which this agency's objects have been reviewed */
ROW_KIND(ROW_WITHHELD, "secret/withheld/", PER_NUMBER) /* per block number: the group members that this block excludes */
/* per entry number: a block that this node wrote after its log forked, and whose objects can be published again */
ROW_KIND(ROW_FORKED, "secret/forked/", PER_NUMBER)
/* per node id and block number: the key that is needed to make a proof that an object is part of that block */
ROW_KIND(ROW_LEAF_KEY, "secret/leaf/", PER_NODE, PER_NUMBER)

/* --- Recall, expiry and legal holds (recall/) --- */
ROW_KIND(ROW_RECALL, "recall/", PER_NODE, PER_NUMBER) /* per node id, block number: the state of a recalled block */
/* per node id and block number, for a block in which the author sends again the objects that remain after part of an earlier block
   was recalled: which objects already stored here it carries */
ROW_KIND(ROW_ALIAS, "alias/", PER_NODE, PER_NUMBER)
/* per node id and block number: a flag that the author has confirmed that block's recall, although the recall is dated in the
   future */
ROW_KIND(ROW_RECALL_MEANT, "meant/", PER_NODE, PER_NUMBER)
/* per node id and block number: a flag for a block of a lost node. It says that, besides the items that the lost node's agency
   recalled, this node has removed other items of the block by its own decision */
ROW_KIND(ROW_RECALL_ENDED, "ended/", PER_NODE, PER_NUMBER)
/* per number of a partly recalled block of this node: the number of the later block that now carries its remaining objects */
ROW_KIND(ROW_RECALL_CARRIER, "recall-now/", PER_NUMBER)
/* the cursor below which the copies of releases up to 0.3.0 have yet to become facts; 0: none has */
ROW_KIND(ROW_COPIES_UNTOLD, "copies-untold")
/* a flag that the next four keys and ROW_LOST_RECALLED, which only releases up to 0.3.0 wrote, have become facts */
ROW_KIND(ROW_RECALLS_SHARED, "recalls-shared")
/* followed by a keyed hash of an object's id and a block number; stores when and why this agency recalled that object from that
   block */
ROW_KIND(ROW_RECALLED, "secret/recalled/", PER_NUMBER, PER_NUMBER)
/* per block number: the label and group of the objects that were recalled from that block */
ROW_KIND(ROW_RECALL_SECRECY, "secret/recall-label/", PER_NUMBER)
/* per block number and node id: that reader's receipt for the block's recall. The key's suffix says what the reader did: none for
   erased, /w for withdrawn, /k for kept */
ROW_KIND(ROW_RECEIPT, "receipt/", PER_NUMBER, PER_NODE, PER_JOINED(PER_TEXT))
/* per block number, node id and item index: a recall receipt from a node that got the object by a re-share */
ROW_KIND(ROW_RELAYED_RECEIPT, "third/", PER_NUMBER, PER_NODE, PER_TEXT)
/* followed by the node id and number of a recalled block; lists the re-shared objects in that block, for which this node still owes
   a recall receipt to their original authors */
ROW_KIND(ROW_RECEIPT_OWED, "secret/third/", PER_NODE, PER_NUMBER)
/* per node id and block number: that the receipt waits for those to whom objects of the block were passed on */
ROW_KIND(ROW_PASSED_ON, "passed-on/", PER_NODE, PER_NUMBER)
/* per node id and block number: a further reader of that recalled block has not answered */
ROW_KIND(ROW_PASSED_ON_DOUBT, "passed-doubt/", PER_NODE, PER_NUMBER)
/* per mark of a block, and guest: which of its items the guest has fetched from this node */
ROW_KIND(ROW_GUEST_FETCHED, "secret/guest-got/", PER_NUMBER, PER_NUMBER)
/* per guest: the bytes of its objects that this node stores */
ROW_KIND(ROW_GUEST_STORED, "guest-stored/", PER_NUMBER)
/* per node id, block number and index: the cursor of a share with that item */
ROW_KIND(ROW_SECONDHAND, "second/", PER_NODE, PER_NUMBER, PER_HEX(4))
ROW_KIND(ROW_SECONDHAND_SOUGHT, "second-sought") /* a flag that the search for the shares of earlier releases has begun */
ROW_KIND(ROW_RECALL_NOTICE, "secret/notice/", PER_NUMBER) /* per serial number: who recalled an object, and why */
/* per serial number: a recall that another node of this agency has to carry out */
ROW_KIND(ROW_RECALL_ORDER, "secret/order/", PER_NUMBER)
/* per block number: older versions of the block's objects that must be recalled, because the block's newer versions have fewer
   readers */
ROW_KIND(ROW_NARROWED, "secret/narrowed/", PER_NUMBER)
ROW_KIND(ROW_END, "secret/end/", PER_ID(16), PER_NUMBER) /* per keyed hash of author and id, and a mark: an end of that object */
ROW_KIND(ROW_LEFT, "left/", PER_NODE, PER_NUMBER) /* per node id and block number: the items that have left a list */
ROW_KIND(ROW_ENDING_SEARCH, "ending-search") /* a flag that the store is to be searched for ended versions */
ROW_KIND(ROW_WHOLE_KEPT, "secret/whole-kept/", PER_NUMBER) /* per publication: recalled parts stay for it */
ROW_KIND(ROW_WHOLE_RECALL, "secret/whole-recall/", PER_NUMBER) /* per publication: how far its recall has come */
ROW_KIND(ROW_RECALL_JOB, "secret/recall-job/", PER_NUMBER) /* per serial number: objects of a large recall that have no end yet */
ROW_KIND(ROW_COUNTS, "secret/counts/", PER_NUMBER) /* per 4,096 cursors: how many parts of own publications they have */
ROW_KIND(ROW_ENDING, "secret/ending/", PER_NUMBER) /* per serial number: an end that is to be carried out */
/* per serial number: an ended item that another node of this agency has yet to recall */
ROW_KIND(ROW_AWAITED_RECALL, "secret/awaited/", PER_NUMBER)
/* per keyed hash: a version that release 0.3.0 or earlier recalled, so that it is not published again by accident */
ROW_KIND(ROW_RECALLED_VERSION, "secret/returning/", PER_NUMBER)
/* a flag that the recalls made under earlier releases were copied into ROW_RECALLED_VERSION, the list of object versions that must
   not be published again by accident */
ROW_KIND(ROW_RECALLED_IMPORTED, "returning")
/* per node id, block number and keyed hash: a recall of objects in a lost node's block, kept until that block arrives here */
ROW_KIND(ROW_LOST_RECALL, "lost/", PER_NODE, PER_NUMBER, PER_HEX(8))
/* per node id and block number: the items of such recalls while this node does not hold the block */
ROW_KIND(ROW_LOST_UNHELD, "lost-unheld/", PER_NODE, PER_NUMBER)
/* per keyed hash: the node id and number of a lost node's block from which this node recalled objects */
ROW_KIND(ROW_LOST_RECALLED, "lost-recalled/", PER_NUMBER)
/* per node id and block number: how many of its items a repair has lost, until they are back */
ROW_KIND(ROW_LOST_PAGES, "lost-pages/", PER_NODE, PER_NUMBER)
ROW_KIND(ROW_RETENTION, "retention") /* the policy's retention limits at the last start */
/* the labels of the police data that came or went while the policy did not declare this agency to be police */
ROW_KIND(ROW_POLICE_SEEN, "secret/police-seen")
/* per serial number: an evidence hold, which keeps objects for a court */
ROW_KIND(ROW_HOLD, "secret/hold/", PER_NUMBER)
/* per number of an evidence hold and an object's arrival number (cursor): the hold's copy of that object */
ROW_KIND(ROW_HOLD_COPY, "secret/evidence/", PER_NUMBER, PER_NUMBER)
ROW_KIND(ROW_HOLD_AT, "hold-at/standing-", PER_ID(8)) /* per standing hold: how far this node has looked */
ROW_KIND(ROW_HOLDS_KNOWN, "hold-at/") /* until when holds were set by a release without standing ones */
/* per number of an evidence hold and an object's arrival number (cursor): when and why that object was removed from the store */
ROW_KIND(ROW_HOLD_REMOVAL, "secret/gone/", PER_NUMBER, PER_NUMBER)
/* per node id, block number and an item's index in that block: the evidence hold that keeps a copy of that removed item */
ROW_KIND(ROW_HOLD_OF_ITEM, "kept/", PER_NODE, PER_NUMBER, PER_HEX(4))
/* per node id, block number: the legal holds that keep objects of a recalled block */
ROW_KIND(ROW_HOLDS_OF_BLOCK, "held/", PER_NODE, PER_NUMBER)

/* --- What consumers are told (recall/, query/) --- */
/* per serial number: a batch of tombstones (records of removed objects, for consumers), of which the last has that
   number */
ROW_KIND(ROW_TOMBSTONES, "secret/~gone/", PER_NUMBER)
/* per keyed hash of a value or id, and cursor: where a withdrawn object was, for questions to the ledger */
ROW_KIND(ROW_FOOTPRINT, "secret/~footprint/", PER_NUMBER, PER_NUMBER)
/* the serial numbers of the first and the last stored tombstone (record of a removed object) */
ROW_KIND(ROW_TOMBSTONE_RANGE, "gone")
/* for each exit, the number of the tombstone (record of a removed object) at which its consumers were last reset */
ROW_KIND(ROW_FENCES, "gone-fences")
/* the policy, pins and groups as they were when consumers were last told of changes; a comparison shows whether other objects are
   visible now */
ROW_KIND(ROW_VISIBILITY, "gone-terms")
/* the ids of agencies that are not pinned and of groups that are not known, whose objects are stored here but stay hidden until
   that changes */
ROW_KIND(ROW_AWAITED, "gone-awaited")
/* per node id: the last entry of that revoked node's log that is still valid */
ROW_KIND(ROW_REVOKED_CUT, "gone-cut/", PER_NODE)
/* per node id: a suspended node's last valid entry, and the date from which later ones are hidden */
ROW_KIND(ROW_SUSPENDED_CUT, "gone-doubt/", PER_NODE)
/* per hash of a consumer: the labels, groups and filter under which it last received objects */
ROW_KIND(ROW_CONSUMER, "secret/~consumer/", PER_ID(16))
ROW_KIND(ROW_SUBSCRIPTION, "secret/subscription/", PER_NUMBER) /* per serial number: a subscription's definition */
/* followed by a subscription's number; stores its read position and counters */
ROW_KIND(ROW_SUBSCRIPTION_AT, "subscription/", PER_NUMBER)

/* --- What MISP servers were offered (misp/) --- */
/* the cursor of the first object stored by release 0.3 or later, which records what its MISP feed has offered; earlier objects may
   have been offered without such a record */
APP_ROW(misp, ROW_MISP_SINCE, "misp-since")
ROW_KIND(ROW_PLAIN_PAGES, "plain-pages/", PER_ID(16)) /* per token's mark: its TAXII pages have no definitions */
/* one record per MISP catalogue (the events that the MISP feed has offered to readers with the same rights), under a hash of those
   rights: how far the catalogue is up to date */
APP_ROW(misp, ROW_MISP_CATALOGUE, "secret/~misp/", PER_NUMBER)
/* one record per event that the MISP feed has offered, under the hash of the readers' rights (which identifies their catalogue) and
   the event's number */
APP_ROW(misp, ROW_MISP_EVENT, "secret/~misp-event/", PER_NUMBER, PER_NUMBER)
/* the UUIDs and times of the attributes of one event that the MISP feed has offered, under the hash of the readers' rights and the
   event's number */
APP_ROW(misp, ROW_MISP_ROWS, "secret/~misp-rows/", PER_NUMBER, PER_NUMBER)

/* --- Exports that block (blocking/) --- */
ROW_KIND(ROW_QUARANTINE, "secret/~held/", PER_HEX(8)) /* per serial number: an entry of the quarantine */
ROW_KIND(ROW_QUARANTINE_LAST, "held-number") /* the last number given to a quarantine entry */
ROW_KIND(ROW_VOLUME, "held-volume/", PER_ID(24)) /* per agency id: how many values that agency sends a day */
/* a flag that each agency's daily volume has been computed from the stored objects */
ROW_KIND(ROW_VOLUME_SEEDED, "held-seeded")
/* a hash of the never-block lists that stored objects were checked against */
ROW_KIND(ROW_QUARANTINE_LISTS, "held-lists")
/* the policy's min_sources (how many agencies must report a value before it may be blocked) and the agencies' weights in that
   count, as they were when consumers were last reset */
ROW_KIND(ROW_QUARANTINE_TERMS, "held-sources")
/* the position in the objects' arrival order (cursor) up to which consumers were told about indicators that call a value benign or
   revoked, and so cancel other reports of that value */
ROW_KIND(ROW_OVERRULED_AT, "overruled-at")
ROW_KIND(ROW_OWN_WORD, "own-word") /* a digest of the values that this agency objected to when consumers were last reset */
ROW_KIND(ROW_LIFTED, "lifted")     /* a flag that the blocks which an upgrade from 0.6.0 has lifted were counted */
/* how far the kept objects of 0.7.0 were checked for their labels, and how many were raised */
ROW_KIND(ROW_KEPT_LABELS, "kept-labels")
ROW_KIND(ROW_LEFT_WEAK, "secret/left-weak/", PER_NUMBER) /* per cursor: an object that 0.7.0 sent under too weak a label */
ROW_KIND(ROW_PARTNER_LIST, "partner-list/", PER_NUMBER) /* per keyed hash of a partner's block: it is part of a list's edition */
ROW_KIND(ROW_PARTNER_ADDRESSES, "neverblock-partners") /* partners' addresses, which no export may block */

/* --- Groups, agreements and exchanges (policy/, groups/, exchange/, passing/) --- */
ROW_KIND(ROW_GROUP, "secret/group/", PER_ID(16)) /* per id: a group's roster */
/* followed by a group's id; stores what this node knows about the group apart from its member list, such as its default case and
   when this agency left it */
ROW_KIND(ROW_GROUP_MORE, "secret/group-more/", PER_ID(16))
ROW_KIND(ROW_PROFILE, "secret/profile/", PER_NUMBER) /* per serial number: a member's profile for a group */
/* per serial number: which members of a group have this agency's profile, or the other members' cards */
ROW_KIND(ROW_GROUP_TOLD, "secret/group-told/", PER_NUMBER)
ROW_KIND(ROW_LEFT_OUT, "secret/left-out/", PER_NUMBER) /* per serial number: why a member was last left out */
ROW_KIND(ROW_HANDOVER, "secret/group-handover/", PER_NUMBER) /* per serial number: a proof of other admins, or a part of one */
ROW_KIND(ROW_PLACE_REFUSED, "secret/place-refused/", PER_NUMBER) /* per serial number: a group or agreement without a place */
ROW_KIND(ROW_HISTORY_FLOOR, "history-floor") /* the cursor from which a first pin brings a group's history */
ROW_KIND(ROW_GROUP_NAME, "secret/group-name/", PER_NUMBER) /* per keyed hash: the group that a name in a token or filter means */
ROW_KIND(ROW_AGREEMENT, "secret/agreement/", PER_ID(16)) /* per id: a sharing agreement and its signatures */
/* the time at which this node began to enforce the expiry of agreements. An agreement that expires later stops the sharing that it
   covered; one that expired earlier stops nothing */
ROW_KIND(ROW_LAPSE_SINCE, "agreements-lapse-since")
/* per serial number: a permission to re-share, asked for or given */
ROW_KIND(ROW_PERMISSION, "secret/permission/", PER_NUMBER)
/* per serial number: which object or request a stored statement derives from */
ROW_KIND(ROW_DERIVED, "secret/derived/", PER_NUMBER)
ROW_KIND(ROW_DERIVED_AT, "derived-at") /* the cursors between which old statements are still unread */
ROW_KIND(ROW_SHARE, "secret/share/", PER_NUMBER) /* per serial number: a re-share of an object */
/* per serial number: one agency's sightings of one object */
ROW_KIND(ROW_SIGHTING, "secret/sighting/", PER_NUMBER)
/* prefix of numbered rows; each row says when the author last renewed (published again unchanged) each item of one block */
ROW_KIND(ROW_RENEWAL, "secret/renewal/", PER_NUMBER)
ROW_KIND(ROW_FETCHED_LIST, "secret/fetched-list/", PER_NUMBER) /* per serial number: a list that this node fetches */
ROW_KIND(ROW_INQUIRY, "secret/inquiry/", PER_NUMBER) /* per serial number: a request for information */
/* per serial number: a partner's alert that nobody here has seen yet */
ROW_KIND(ROW_ALERT, "secret/alert/", PER_NUMBER)
/* per keyed hash of a file's id: its link to a person was erased (node/engine/holdings/objects/personal.h) */
ROW_KIND(ROW_UNLINKED, "unlinked-file/", PER_NUMBER)
APP_ROW(discussions, ROW_HAPPENING, "secret/happening/", PER_NUMBER) /* per serial number: names an object that is news */
APP_ROW(discussions, ROW_REMARK, "secret/remark/", PER_NUMBER) /* per serial number: names a comment or a correction */
APP_ROW(discussions, ROW_REMARKS_UNLISTED, "remarks-unlisted") /* a cursor; the comments in front of it have no ROW_REMARK yet */
/* per keyed hash of an id, and cursor: that item was added to the publication of this object (publications/additions.h) */
ROW_KIND(ROW_ADDITION, "addition/", PER_NUMBER, PER_NUMBER)
ROW_KIND(ROW_ALERT_RECEIPT, "secret/alert-receipt/", PER_NUMBER) /* per serial number: the receipt for an alert */

/* --- Findings (notify/). None of these rows has a word of them --- */
APP_ROW(victims, ROW_FINDINGS, "secret/~findings/", PER_NUMBER) /* per cursor: an object with findings */
APP_ROW(victims, ROW_FINDINGS_UNLISTED, "findings-unlisted") /* a cursor; the objects in front of it have no ROW_FINDINGS yet */
/* per keyed hash of a notification, time of an answer or count of a receipt, and hash: what a recipient has said */
APP_ROW(victims, ROW_FINDINGS_ANSWER, "secret/~said/", PER_NUMBER, PER_NUMBER, PER_NUMBER)
/* per serial number: changes of a loaded table of constituents that are no shared settings yet (constituents/table_journal.h) */
APP_ROW(victims, ROW_CONSTITUENT_LOAD, "secret/constituent-load/", PER_NUMBER)
/* per constituent's id: when it was mailed, and which of its links hold (constituents/links.h) */
APP_ROW(victims, ROW_CONSTITUENT_MAIL, "secret/~mailed/", PER_NUMBER)
APP_ROW(victims, ROW_CONSTITUENT_LINK, "secret/~link/", PER_ID(24)) /* per hash of a link: whose it is, and until when */
/* per constituent's id and keyed hash of a host: when the constituent said that the host is not theirs */
APP_ROW(victims, ROW_DISOWNED_WAITS, "secret/~not-theirs/", PER_NUMBER, PER_NUMBER)
/* per keyed hash of a constituent, host and problem: when it answered about rows that it shares with another (owner_marks.h) */
APP_ROW(victims, ROW_OWNER_MARK, "secret/~owner-mark/", PER_NUMBER)
APP_ROW(victims, ROW_FINDINGS_REST, "secret/~rest/", PER_NUMBER) /* per cursor: where the partner's part stood (finding_rest.h) */
APP_ROW(victims, ROW_BULLETIN, "secret/~bulletin/", PER_NUMBER) /* per keyed hash of its id: an alert to constituents */
/* per keyed hash of such an alert, and constituent's id: whether it was mailed, and has opened its page */
APP_ROW(victims, ROW_BULLETIN_MAIL, "secret/~bulletin-mail/", PER_NUMBER, PER_NUMBER)
APP_ROW(victims, ROW_EXPLOITED, "secret/~exploited/", PER_NUMBER) /* per keyed hash of a CVE number: its news (exploited.h) */
APP_ROW(victims, ROW_TOTALS, "secret/~totals/", PER_NUMBER) /* per row: a member's totals of a wave (totals.h) */
APP_ROW(victims, ROW_TOTALS_UNLISTED, "totals-unlisted") /* the cursors between which old totals have no ROW_TOTALS yet */
/* per day on which they were seen, and keyed hash of their object: keyed hashes of findings that were sent */
APP_ROW(victims, ROW_NOTIFIED, "secret/~notified/", PER_NUMBER, PER_NUMBER)
/* per keyed hash of sender, member and host: when the member said that the host is not its own */
APP_ROW(victims, ROW_DISOWNED, "secret/~disowned/", PER_NUMBER)
/* The index of findings (finding_index.h). Per cursor: how that object was indexed, and under which keyed hashes */
APP_ROW(victims, ROW_INDEXED, "~indexed/", PER_HEX(12))
APP_ROW(victims, ROW_INDEXED_TERMS, "~terms/", PER_HEX(12))
APP_ROW(victims, ROW_INDEXED_TABLE, "indexed-table") /* which table of constituents the index has followed (finding_refile.h) */
/* per keyed hash and cursor: the places of that object's rows of one constituent, host, network or domain; of one problem */
APP_ROW(victims, ROW_FINDINGS_BY, "~by/", PER_NUMBER, PER_HEX(12))
APP_ROW(victims, ROW_FINDINGS_OF, "~of/", PER_NUMBER, PER_HEX(12))
/* per keyed hash of a value, and inverted cursor: a flag that the object names this value */
APP_ROW(victims, ROW_FINDINGS_NAME, "~at/", PER_NUMBER, PER_HEX(12))
/* a cursor; the objects from there on have no ROW_FINDINGS_NAME yet; 0: none */
APP_ROW(victims, ROW_FINDINGS_UNNAMED, "findings-unnamed")

/* --- Hit/no-hit (hits/) --- */
/* which node answers for this agency, and the day on which this node last took over */
APP_ROW(hits, ROW_HIT_ANSWERER, "hit-answerer")
APP_ROW(hits, ROW_HIT_SPENT, "secret/~spent/", PER_ID(8)) /* per agency id: the points that were answered on its last day */
APP_ROW(hits, ROW_OFFER_SPENT, "secret/~spent-offers/", PER_ID(8)) /* the same for its questions as a member of a community */
/* per first 8 bytes of an agency id, and question id: the blinded points that were answered */
APP_ROW(hits, ROW_HIT_HEARD, "secret/~heard/", PER_NUMBER, PER_JOINED(PER_ID(16)))
/* per question id: the case that this node asked it for, and a hash of its points */
APP_ROW(hits, ROW_HIT_ASKED, "secret/~asked/", PER_ID(16))

/* --- One-way links (oneway/) --- */
APP_ROW(oneway, ROW_OUTWARD, "secret/outward/", PER_TEXT) /* per name: the keys of a link that leads out, and its last parcel */
APP_ROW(oneway, ROW_OUTWARD_SETS, "secret/~outward/", PER_TEXT) /* per name: the cursors that have left by that link */
/* per keyed hash of an object's id: the link by which it had left when it was withdrawn here */
APP_ROW(oneway, ROW_OUTWARD_LEFT, "secret/~crossed/", PER_NUMBER)
APP_ROW(oneway, ROW_INWARD, "secret/inward/", PER_TEXT) /* per name: the keys of a link that leads in, and its newest parcel */
/* per name: that link's inventory, and where its objects are stored */
APP_ROW(oneway, ROW_INWARD_SETS, "secret/~inward/", PER_TEXT)
APP_ROW(oneway, ROW_INWARD_REPAIRED, "inward-repaired") /* a repair has lost pages of links, which have yet to count them */

/* --- Cases (cases/) --- */
/* per serial number: a case, an own record or a note that lies with a case. The name sorts just before
   ROW_LINK_STATEMENT, so that one short range of files is rewritten when a row is erased from both */
ROW_KIND(ROW_CASE_ROW, "secret/row-of-case/", PER_NUMBER)
/* per cursor of a file, or number of its own record: how it was read; its text; a filter of its words. They sort into that range */
ROW_KIND(ROW_FILE_READ, "secret/row-of-file/", PER_NUMBER)
ROW_KIND(ROW_FILE_TEXT, "secret/row-of-file-text/", PER_NUMBER)
ROW_KIND(ROW_FILE_WORDS, "secret/row-of-file-words/", PER_NUMBER)
ROW_KIND(ROW_TAG, "secret/row-of-tag/", PER_NUMBER) /* per serial number: a private tag. It sorts into that range too */
/* per serial number: what a partner's correction leaves to be done: to read it, or to pass it on */
ROW_KIND(ROW_CORRECTION, "secret/correction/", PER_NUMBER)

/* --- Users, and state that all nodes of this agency share (policy/, siblings/) --- */
/* per index in the engine's table of sessions: a console user's session */
ROW_KIND(ROW_SESSION, "secret/session/", PER_HEX(3))
/* per serial number: a user, token or live client shared by this agency's nodes */
ROW_KIND(ROW_ACCESS, "secret/access/", PER_NUMBER)
/* per serial number: a pinned partner shared by this agency's nodes */
ROW_KIND(ROW_PIN, "secret/pinned/", PER_NUMBER)
/* per serial number: a grant (a change that widened access), with the node and principal that made it */
ROW_KIND(ROW_ORIGIN, "secret/grant-origin/", PER_NUMBER)
/* followed by a keyed hash of a grant, its inverted generation and a keyed hash of the row; stores a change that a restored node
   has set aside until it has caught up */
ROW_KIND(ROW_LOST_GRANT, "secret/lost-grant/", PER_NUMBER, PER_HEX(8), PER_NUMBER)
ROW_KIND(ROW_LEDGER_LABELS, "ledger-labels") /* the number of the last ledger row from a release whose acts carry no label */
/* the actions that need a second person's approval, whatever the policy file says */
ROW_KIND(ROW_TWO_PERSONS, "secret/two-persons")
/* the hash of the policy file that this node last sent to, or accepted from, its siblings */
ROW_KIND(ROW_POLICY_HASH, "secret/policy-here")
/* marks of the tokens, live clients and hooks that this node had at its upgrade from 0.6.0 (policy/earlier_tools.h) */
ROW_KIND(ROW_EARLIER_TOOLS, "secret/earlier-tools")
/* per TAXII client: the position (cursor) up to which this node has shown it every object. Later objects are sent to it whatever
   its `added_after` says, because that time may come from another node of this agency */
ROW_KIND(ROW_SHOWN, "secret/shown/", PER_NUMBER)
/* per node id and entry number: a direct block of another node of this agency that some readers still lack, remembered so that this
   node can deliver it too */
ROW_KIND(ROW_SISTER_BLOCK, "secret/sister/", PER_NODE, PER_NUMBER)

/* --- Values seen in this agency's own logs (observed/); the values are in files beside the store --- */
APP_ROW(logs, ROW_OBSERVED_SETTINGS, "secret/observed/settings") /* the settings for remembering values seen in logs */
/* per day: the key that protects that day's files of values seen in this agency's own log files */
APP_ROW(logs, ROW_OBSERVED_DAY, "secret/observed/day/", PER_DECIMAL(5))
/* per serial number: an indicator whose value was seen in this agency's own log files */
ROW_KIND(ROW_OBSERVED_SEEN, "secret/observed/seen/", PER_NUMBER)
/* per serial number: how far one of this agency's own log files has been read */
APP_ROW(logs, ROW_OBSERVED_PLACE, "secret/observed/place/", PER_NUMBER)
/* the position in the objects' arrival order (cursor) up to which indicators were looked up among the values seen in this agency's
   own log files */
APP_ROW(logs, ROW_OBSERVED_AT, "observed-at")
/* clang-format on */

#endif
