/* keys: what the store keeps under which key. This table is the disk format: a released key never changes.

   The store is a RocksDB database with these column families (sizes in bytes, numbers big-endian):

     family     key                           value                                                     protection
     entries    node id 16, seq 8             flags 1, the signed log entry, tag 8                      clear
     payloads   node id 16, seq 8             the block as received, tag 8                              encrypted with its own key
     places     node id 16, seq 8             the payload's size 4 and key 32                           clear
     pages      last cursor 8                 a head, and the objects of one frame                      objects sealed
     index      keyed hash 8, cursor 8        nothing: the key says which object has a value or id      values hashed
     blocks     node id 16, seq 8             the cursor of the block's first object 8, its objects 4   clear
                "summary:", span 8            what the indicators of 1,024 cursors say of their values  sealed
     due        time 8, kind 1, subject 24    nothing: the key says what expires when                   clear
     meta       text, listed below            the state of the store and of the engine's modules        see below

   In meta, a value is sealed under the store key if its key begins with "secret/". Keys are always in clear, so they hold no
   indicator, name or object id; a keyed hash stands in for those. A key that ends in '/' is a prefix, and its comment begins with
   what follows it, separated by '/'. Ids are in hexadecimal; a block number is the number of the block's entry in its log; a cursor
   is an object's number in arrival order. The file that writes a key has the layout of its value.

   To add a key, add a line here; tests/rules/store_keys.py refuses key strings in other files. */
#ifndef NODE_STORE_KEYS_H
#define NODE_STORE_KEYS_H

#define META_SEALED "secret/"
/* An erasure of objects rewrites the sealed keys before this one. Keys with a '~' sort after it, and are not rewritten. */
#define META_SEALED_END "secret/~"

/* clang-format off */
/* --- The store's own (node/store/) --- */
/* the format's number, the store's random id, and a value that verifies the store key */
#define META_IDENTITY          "store/identity"
#define META_COUNTS            "store/counts"             /* the next cursor, and the totals of objects, pages and entries */
/* per node id: the counts and sizes of that node's entries, payloads and objects */
#define META_USAGE             "store/usage/"
#define META_INDEX_MARK        "store/mark"               /* the cursor up to which the index has been flushed to disk */
#define META_BUCKET_PAGES      "store/bucket/"            /* per month N: the number of pages that expire in month N */
#define META_BUCKET_KEY        "secret/bucket/"           /* per month N: the key that seals the pages that expire in month N */
#define META_LEDGER_ROW        "ledger/"                  /* numbered; each is a row of the disclosure ledger, without details */
#define META_LEDGER_DETAILS    "secret/ledger/"           /* numbered; each is the salt and details of a row of the ledger */
/* numbered; each is this node's signature over the ledger up to that row */
#define META_LEDGER_END        "ledger-end/"

/* --- This node (node/engine/, runtime/, admin/, matters/, nodes/) --- */
#define META_OWN_NODE          "own-node"                 /* the id of the node that last used this store */
#define META_BLOCKS_READ       "blocks-read"              /* the number of blocks read so far */
#define META_CLOCK_CHECK       "clock-check"              /* the state of the check against a wrong clock */
/* time (8 bytes) and row number (8) of the ledger state last sent to partners */
#define META_LEDGER_WITNESS    "ledger-witness"
/* per node id: where the log of that other node of this agency ended in the restored backup */
#define META_REPLAY            "replay/"
#define META_POST_STATUS       "secret/post/"             /* per UUID: the status of a TAXII POST */
/* numbered; each is an action that waits for a second person's approval */
#define META_PENDING_ACT       "secret/act/"
#define META_MATTER            "secret/matter/"           /* per hash: the acknowledgement of an open matter */
/* numbered; each is an erasure that this agency's other nodes have yet to confirm */
#define META_ERASURE           "secret/erasure/"

/* --- Agencies and their logs (trust/, ingest/) --- */
/* per agency id: that agency's signed records of keys and nodes, as far as known here */
#define META_CHAIN             "chain/"
/* per agency id: signed records of that agency that contradict the known ones */
#define META_RIVAL_CHAIN       "rival/"
/* per node id: the proof that the node's log has two entries with one number */
#define META_FORK              "fork/"
/* signed records of this agency's keys and nodes that were made elsewhere */
#define META_OWN_RECORDS       "own-records"
#define META_INTRODUCTION      "secret/introduction/"     /* numbered; each is an agency that a partner introduced */
#define META_ALLOWANCES        "allowances"               /* how much of its daily quota each member of the mesh has used */
/* per node id: the protocol features that the node last said it supports */
#define META_FEATURES          "announced/"
/* per node id, block number: the expiry of a block addressed to us that could not be read */
#define META_UNREAD            "unread/"

/* --- Keys and epochs (ownlog/, ingest/) --- */
#define META_PREKEY            "prekey/"                  /* per node id: the body of that node's newest PREKEY entry */
#define META_PREKEY_TIME       "prekey-time"              /* the ages of this node's prekeys */
#define META_PREKEY_GONE       "prekey-gone"              /* when this node last deleted a prekey */
#define META_KEM_KEY           "kem/"                     /* per node id: that node's newest ML-KEM key */
#define META_PAIR_SECRET       "secret/pair/"             /* per node id: the ML-KEM secret shared with that reader */
/* per node id, entry number: an author's ML-KEM ciphertext for this node */
#define META_PAIR_TEXT         "pair/"
/* per node id, entry number: the key process is searching that entry for a ciphertext */
#define META_PAIR_ASKED        "pair-asked/"
#define META_PRESHARED         "secret/preshared/"        /* per agency id: the pre-shared keys with that partner */
#define META_PRESHARED_PROOF   "secret/preshared-told/"   /* per node id: that node's proof that it holds the pre-shared key */
/* per node id, entry number: "0" if we are no recipient of that epoch, else "1" and its secret */
#define META_EPOCH             "secret/ours/"
/* per entry number: the ids of the nodes that can read this node's epoch */
#define META_AUDIENCE          "secret/audience/"
/* per entry number: which keys (ML-KEM, pre-shared) protect our epoch for its least protected recipient */
#define META_STRENGTH          "secret/strength/"
/* per node id: a flag that we still have to send that node epoch secrets */
#define META_GRANT_OWED        "grant/"
/* per node id, time: an epoch of that node has arrived late, and its secret must be requested */
#define META_GRANT_ASK         "grant-ask/"
/* per node id, entry number: a received epoch secret, until its blocks are read */
#define META_GRANTED           "secret/granted/"
/* per node id: a flag that the node replaces a lost one and still awaits its epoch secrets */
#define META_HEIR              "heir/"
#define META_LOST_EPOCHS       "lost-epochs"              /* the time at which this node was restored from a backup */
#define META_LOST_EPOCHS_ASK   "lost-ask/"                /* per node id: that node's request for the epoch secrets that it lost */

/* --- Publishing (publish/, ownlog/, objects/) --- */
#define META_OUTBOX            "secret/outbox/"           /* numbered; each holds accepted objects that are not yet in a block */
#define META_STATEMENT         "secret/statement/"        /* numbered; each is a statement that is not yet in a block */
/* per node id, number: a statement sent directly to that node, until it has stored it */
#define META_LINK_STATEMENT    "secret/say/"
/* per agency id, number: objects that are yet to be sealed to that agency */
#define META_OWED              "secret/owed/"
#define META_WITHHELD          "secret/withheld/"         /* per block number: the group members that this block excludes */
/* per entry number: a block after a fork of this node's log, which can be published again */
#define META_FORKED            "secret/forked/"
/* per node id, block number: the key for proofs that an object is in that block */
#define META_LEAF_KEY          "secret/leaf/"

/* --- Recall, expiry and legal holds (recall/) --- */
#define META_RECALL            "recall/"                  /* per node id, block number: the state of a recalled block */
/* per node id, block number: which stored objects a replacement block carries */
#define META_ALIAS             "alias/"
/* per node id, block number: its author has confirmed a future-dated recall */
#define META_RECALL_MEANT      "meant/"
/* per node id, block number: a flag that this node also removed items itself from a block recalled for a lost node */
#define META_RECALL_ENDED      "ended/"
/* per block number: the block of ours that now carries this block's objects */
#define META_RECALL_CARRIER    "recall-now/"
/* per keyed hash, block number: a flag that this agency recalled that object */
#define META_RECALLED          "secret/recalled/"
/* per block number: the label and group of the objects recalled from it */
#define META_RECALL_SECRECY    "secret/recall-label/"
/* per block number, node id: that reader's receipt: it erased, withdrew (/w) or kept (/k) the recalled block */
#define META_RECEIPT           "receipt/"
/* per block number, node id, index: a recall receipt from a node to which the object was re-shared */
#define META_RELAYED_RECEIPT   "third/"
/* per node id, block number: re-shared objects whose authors await a receipt */
#define META_RECEIPT_OWED      "secret/third/"
#define META_RECALL_NOTICE     "secret/notice/"           /* numbered; each says who recalled an object, and why */
/* numbered; each is a recall that another node of this agency has to carry out */
#define META_RECALL_ORDER      "secret/order/"
/* per block number: older versions to recall because this block has fewer readers */
#define META_NARROWED          "secret/narrowed/"
/* per keyed hash: a recalled version, not to be published again by accident */
#define META_RECALLED_VERSION  "secret/returning/"
/* a flag that recalls from earlier releases were imported into META_RECALLED_VERSION */
#define META_RECALLED_IMPORTED "returning"
/* per node id, block number, keyed hash: a recall that waits for a lost node's block */
#define META_LOST_RECALL       "lost/"
/* per keyed hash: a lost node's block from which this node recalled objects */
#define META_LOST_RECALLED     "lost-recalled/"
#define META_RETENTION         "retention"                /* the policy's retention limits at the last start */
#define META_HOLD              "secret/hold/"             /* numbered; each is a legal hold */
#define META_HOLD_COPY         "secret/evidence/"         /* per number, cursor: a legal hold's copy of an object */
/* per number, cursor: when and why an object under legal hold was removed from the store */
#define META_HOLD_REMOVAL      "secret/gone/"
/* per node id, block number, index: the legal hold that keeps a removed object */
#define META_HOLD_OF_ITEM      "kept/"
/* per node id, block number: the legal holds that keep objects of a recalled block */
#define META_HOLDS_OF_BLOCK    "held/"

/* --- What consumers are told (recall/, query/) --- */
/* numbered; each holds the tombstones of removed objects, up to that number */
#define META_TOMBSTONES        "secret/~gone/"
#define META_TOMBSTONE_RANGE   "gone"                     /* the first and the last tombstone's number */
/* for each output channel, the tombstone number at which its consumers last had to start over */
#define META_FENCES            "gone-fences"
/* the policy, pins and groups that applied when consumers were last notified of changes */
#define META_VISIBILITY        "gone-terms"
#define META_AWAITED           "gone-awaited"             /* unknown agencies and groups for which objects are waiting */
#define META_REVOKED_CUT       "gone-cut/"                /* per node id: the last valid entry of a revoked node */
/* per node id: a suspended node's last valid entry, and the date from which later ones are hidden */
#define META_SUSPENDED_CUT     "gone-doubt/"
#define META_CONSUMER          "secret/~consumer/"        /* per hash: the permissions with which a hook or feed last read */
#define META_SUBSCRIPTION      "secret/subscription/"     /* numbered; each is a subscription's definition */
#define META_SUBSCRIPTION_AT   "subscription/"            /* numbered; each is a subscription's read position and counters */

/* --- What MISP servers were offered (misp/) --- */
#define META_MISP_SINCE        "misp-since"               /* the first cursor that no release before 0.3 has offered */
#define META_MISP_CATALOGUE    "secret/~misp/"            /* per hash of a reader's rights: how far its catalogue is current */
#define META_MISP_EVENT        "secret/~misp-event/"      /* per hash, number: an event of that catalogue */
#define META_MISP_ROWS         "secret/~misp-rows/"       /* per hash, number: the UUIDs and times of that event's attributes */

/* --- Exports that block (blocking/) --- */
#define META_QUARANTINE        "secret/~held/"            /* numbered; each is a quarantine entry */
#define META_QUARANTINE_LAST   "held-number"              /* the last number given to a quarantine entry */
#define META_VOLUME            "held-volume/"             /* per agency id: how many values that agency sends a day */
/* a flag that each agency's daily volume has been computed from the stored objects */
#define META_VOLUME_SEEDED     "held-seeded"
/* a hash of the never-block lists that stored objects were checked against */
#define META_QUARANTINE_LISTS  "held-lists"
/* the policy on sources that applied when consumers last had to start over */
#define META_QUARANTINE_TERMS  "held-sources"
/* the cursor up to which consumers know of benign verdicts and of this agency's revocations */
#define META_OVERRULED_AT      "overruled-at"
#define META_PARTNER_ADDRESSES "neverblock-partners"      /* partners' addresses, which no export may block */

/* --- Groups, agreements and exchanges (policy/, sharing/) --- */
#define META_GROUP             "secret/group/"            /* per id: a group's roster */
#define META_GROUP_MORE        "secret/group-more/"       /* per id: a group's data other than its roster */
#define META_GROUP_NAME        "secret/group-name/"       /* per keyed hash: the group that a name in a token or filter means */
#define META_AGREEMENT         "secret/agreement/"        /* per id: a sharing agreement and its signatures */
#define META_LAPSE_SINCE       "agreements-lapse-since"   /* since when this node enforces the end of agreements */
#define META_PERMISSION        "secret/permission/"       /* numbered; each is a permission to re-share, asked for or given */
#define META_SHARE             "secret/share/"            /* numbered; each is a re-share of an object */
#define META_SIGHTING          "secret/sighting/"         /* numbered; each is one agency's sightings of one object */
#define META_RENEWAL           "secret/renewal/"          /* numbered; each says when the items of one block were last renewed */
#define META_INQUIRY           "secret/inquiry/"          /* numbered; each is a request for information */
#define META_ALERT             "secret/alert/"            /* numbered; each is a partner's alert that nobody here has seen */
#define META_ALERT_RECEIPT     "secret/alert-receipt/"    /* numbered; each is an alert's receipt */

/* --- Users, and state that all nodes of this agency share (policy/, sharing/) --- */
#define META_SESSION           "secret/session/"          /* per slot: a console session */
/* numbered; each is a user, token or live client shared by this agency's nodes */
#define META_ACCESS            "secret/access/"
#define META_PIN               "secret/pinned/"           /* numbered; each is a pinned partner shared by this agency's nodes */
#define META_ORIGIN "secret/grant-origin/" /* numbered; each is a change that widened access, with its node and principal */
#define META_TWO_PERSONS "secret/two-persons" /* the actions that need a second person's approval, whatever the policy file says */
#define META_POLICY_HASH       "secret/policy-here"       /* the hash of the policy file last sent or accepted */
#define META_SHOWN             "secret/shown/"            /* per client: how far a client that may change nodes has read here */
/* per node id, entry number: a block that another node of this agency sends directly, and that waits for its readers */
#define META_SISTER_BLOCK      "secret/sister/"

/* --- Values seen in this agency's own logs (observed/); the values are in files beside the store --- */
#define META_OBSERVED_SETTINGS "secret/observed/settings" /* the settings for remembering values seen in logs */
#define META_OBSERVED_DAY      "secret/observed/day/"     /* per day: the key of that day's files of values seen in logs */
#define META_OBSERVED_SEEN     "secret/observed/seen/"    /* numbered; each is an indicator whose value was seen here */
#define META_OBSERVED_PLACE    "secret/observed/place/"   /* numbered; each is the read position in a log file */
#define META_OBSERVED_AT       "observed-at"              /* the cursor up to which indicators were looked up */
/* clang-format on */

#endif
