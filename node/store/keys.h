/* keys: what the store keeps under which key. This table is the disk format: a released key never changes.

   The store is a RocksDB database with these column families (sizes in bytes, numbers big-endian):

     family     key                           value                                                     protection
     entries    node id 16, seq 8             flags 1, the signed log entry, tag 8                      clear
     payloads   node id 16, seq 8             the block as received, tag 8                              encrypted with its own key
     places     node id 16, seq 8             the payload's size 4 and key 32                           clear
     pages      last cursor 8                 a head, and the objects of one frame                      objects sealed
     index      keyed hash 8, cursor 8        nothing: the key says which object has a value or id      values hashed
     blocks     node id 16, seq 8             the cursor of the block's first object 8, its objects 4   clear
     due        time 8, kind 1, subject 24    nothing: the key says what expires when                   clear
     meta       text, listed below            the state of the store and of the engine's modules        see below

   In meta, a value is sealed under the store key if its key begins with "secret/". Keys are always in clear, so they hold no
   indicator, name or object id; MARK stands for a keyed hash of one. A key that ends in '/' is a prefix, and its comment begins
   with what follows. NODE, AGENCY and other ids are in hexadecimal; BLOCK and SEQ are entry numbers in a log; CURSOR is an
   object's number in arrival order. The file that writes a key has the layout of its value.

   To add a key, add a line here; tests/rules/store_keys.py refuses key strings in other files. */
#ifndef NODE_STORE_KEYS_H
#define NODE_STORE_KEYS_H

#define META_SEALED "secret/"
/* An erasure of objects rewrites the sealed keys before this one. Keys with a '~' sort after it, and are not rewritten. */
#define META_SEALED_END "secret/~"

/* clang-format off */
/* --- The store's own (node/store/) --- */
#define META_IDENTITY          "store/identity"           /* the format's number, the store's random id, a check of the store key */
#define META_COUNTS            "store/counts"             /* the next cursor, and the totals of objects, pages and entries */
#define META_USAGE             "store/usage/"             /* NODE: the numbers and bytes of its entries, payloads and objects */
#define META_INDEX_MARK        "store/mark"               /* the cursor up to which the index is in files */
#define META_BUCKET_PAGES      "store/bucket/"            /* N: the number of pages that expire in month N */
#define META_BUCKET_KEY        "secret/bucket/"           /* N: the key that seals those pages */
#define META_LEDGER_ROW        "ledger/"                  /* NUMBER: a row of the disclosure ledger, without details */
#define META_LEDGER_DETAILS    "secret/ledger/"           /* NUMBER: that row's salt and details */
#define META_LEDGER_END        "ledger-end/"              /* NUMBER: this node's signature over the ledger up to that row */

/* --- This node (node/engine/, runtime/, admin/, matters/, nodes/) --- */
#define META_OWN_NODE          "own-node"                 /* the id of the node that last used this store */
#define META_BLOCKS_READ       "blocks-read"              /* the number of blocks read so far */
#define META_CLOCK_CHECK       "clock-check"              /* the state of the check against a wrong clock */
#define META_LEDGER_WITNESS    "ledger-witness"           /* time 8 and row 8 of the ledger's last announcement to partners */
#define META_REPLAY            "replay/"                  /* NODE: where the log of another own node ended in the restored backup */
#define META_POST_STATUS       "secret/post/"             /* UUID: the status of a TAXII POST */
#define META_PENDING_ACT       "secret/act/"              /* NUMBER: an act that waits for a second person */
#define META_MATTER            "secret/matter/"           /* HASH: the acknowledgement of an open matter */
#define META_ERASURE           "secret/erasure/"          /* NUMBER: an erasure that other own nodes have yet to confirm */

/* --- Agencies and their logs (trust/, ingest/) --- */
#define META_CHAIN             "chain/"                   /* AGENCY: its chain of records, as far as this node knows it */
#define META_RIVAL_CHAIN       "rival/"                   /* AGENCY: a chain that contradicts the known one */
#define META_FORK              "fork/"                    /* NODE: the proof that this log has two entries with one number */
#define META_OWN_RECORDS       "own-records"              /* records of this agency's chain that were made elsewhere */
#define META_INTRODUCTION      "secret/introduction/"     /* NUMBER: an agency that a partner introduced */
#define META_ALLOWANCES        "allowances"               /* what the members have used of their daily allowances */
#define META_FEATURES          "announced/"               /* NODE: the features that it last announced */
#define META_UNREAD            "unread/"                  /* NODE/BLOCK: a block for this node that could not be read; its expiry */

/* --- Keys and epochs (ownlog/, ingest/) --- */
#define META_PREKEY            "prekey/"                  /* NODE: the body of its newest PREKEY entry */
#define META_PREKEY_TIME       "prekey-time"              /* the ages of this node's prekeys */
#define META_KEM_KEY           "kem/"                     /* NODE: its newest ML-KEM key */
#define META_PAIR_SECRET       "secret/pair/"             /* NODE: the ML-KEM secret shared with that reader */
#define META_PAIR_TEXT         "pair/"                    /* NODE/SEQ: an author's ML-KEM ciphertext for this node */
#define META_PAIR_ASKED        "pair-asked/"              /* NODE/SEQ: the key process is searching that entry for a ciphertext */
#define META_PRESHARED         "secret/preshared/"        /* AGENCY: the pre-shared keys with that partner */
#define META_PRESHARED_PROOF   "secret/preshared-told/"   /* NODE: its proof that it holds the pre-shared key */
#define META_EPOCH             "secret/ours/"             /* NODE/SEQ: "0": that epoch is not for this node; "1", then its secret */
#define META_AUDIENCE          "secret/audience/"         /* SEQ: the ids of the nodes that can read this node's epoch */
#define META_STRENGTH          "secret/strength/"         /* SEQ: what the weakest slot of this node's epoch is sealed with */
#define META_GRANT_OWED        "grant/"                   /* NODE: epoch secrets are owed to that node */
#define META_GRANTED           "secret/granted/"          /* NODE/SEQ: a received epoch secret, until its blocks are read */
#define META_HEIR              "heir/"                    /* NODE: the successor of a lost node, not yet served */
#define META_LOST_EPOCHS       "lost-epochs"              /* when this node was restored */
#define META_LOST_EPOCHS_ASK   "lost-ask/"                /* NODE: its request for the secrets of lost epochs */

/* --- Publishing (publish/, ownlog/, objects/) --- */
#define META_OUTBOX            "secret/outbox/"           /* NUMBER: accepted objects that are not yet in a block */
#define META_STATEMENT         "secret/statement/"        /* NUMBER: a statement that is not yet in a block */
#define META_LINK_STATEMENT    "secret/say/"              /* NODE/NUMBER: a statement for a link, until NODE has stored it */
#define META_OWED              "secret/owed/"             /* AGENCY/NUMBER: objects that are yet to be sealed to that agency */
#define META_WITHHELD          "secret/withheld/"         /* BLOCK: the group members that this block excludes */
#define META_FORKED            "secret/forked/"           /* SEQ: a block of a forked own log that can be published again */
#define META_LEAF_KEY          "secret/leaf/"             /* NODE/BLOCK: the key for proofs that an object is in that block */

/* --- Recall, expiry and legal holds (recall/) --- */
#define META_RECALL            "recall/"                  /* NODE/BLOCK: the state of a recalled block */
#define META_ALIAS             "alias/"                   /* NODE/BLOCK: which stored objects a replacement block carries */
#define META_RECALL_MEANT      "meant/"                   /* NODE/BLOCK: its author has confirmed a future-dated recall */
#define META_RECALL_CARRIER    "recall-now/"              /* BLOCK: the own block that now carries this block's objects */
#define META_RECALLED          "secret/recalled/"         /* MARK/BLOCK: this agency recalled that object */
#define META_RECALL_SECRECY    "secret/recall-label/"     /* BLOCK: the label and group of the objects recalled from it */
#define META_RECEIPT           "receipt/"                 /* BLOCK/NODE: a reader erased, withdrew (/w) or kept (/k) the block */
#define META_RELAYED_RECEIPT   "third/"                   /* BLOCK/NODE/INDEX: the same from a node that got the object re-shared */
#define META_RECEIPT_OWED      "secret/third/"            /* NODE/BLOCK: re-shared objects whose authors await a receipt */
#define META_RECALL_NOTICE     "secret/notice/"           /* NUMBER: who recalled an object, and why */
#define META_RECALL_ORDER      "secret/order/"            /* NUMBER: a recall that another own node has to carry out */
#define META_NARROWED          "secret/narrowed/"         /* BLOCK: older versions to recall because this block has fewer readers */
#define META_RECALLED_VERSION  "secret/returning/"        /* MARK: a recalled version, not to be published again by accident */
#define META_RECALLED_IMPORTED "returning"                /* older recalls have been imported into the records above */
#define META_LOST_RECALL       "lost/"                    /* NODE/BLOCK/MARK: a recall that waits for a lost node's block */
#define META_LOST_RECALLED     "lost-recalled/"           /* MARK: a lost node's block from which this node recalled */
#define META_RETENTION         "retention"                /* the policy's retention limits at the last start */
#define META_HOLD              "secret/hold/"             /* NUMBER: a legal hold */
#define META_HOLD_COPY         "secret/evidence/"         /* NUMBER/CURSOR: that hold's copy of an object */
#define META_HOLD_REMOVAL      "secret/gone/"             /* NUMBER/CURSOR: when and why that object left the pages */
#define META_HOLD_OF_ITEM      "kept/"                    /* NODE/BLOCK/INDEX: the hold that keeps a removed object */
#define META_HOLDS_OF_BLOCK    "held/"                    /* NODE/BLOCK: the holds that keep objects of a recalled block */

/* --- What consumers are told (recall/, query/) --- */
#define META_TOMBSTONES        "secret/~gone/"            /* NUMBER: the tombstones of removed objects, up to that number */
#define META_TOMBSTONE_RANGE   "gone"                     /* the first and the last tombstone's number */
#define META_FENCES            "gone-fences"              /* for each exit, where its consumers last had to start over */
#define META_VISIBILITY        "gone-terms"               /* the policy, trust and groups of which consumers were last told */
#define META_AWAITED           "gone-awaited"             /* unknown agencies and groups for which objects are waiting */
#define META_REVOKED_CUT       "gone-cut/"                /* NODE: the last valid entry of a revoked node */
#define META_SUSPENDED_CUT     "gone-doubt/"              /* NODE: the same for a suspended node, with a date */
#define META_CONSUMER          "secret/~consumer/"        /* HASH: the terms under which a hook or feed last read */
#define META_SUBSCRIPTION      "secret/subscription/"     /* NUMBER: its definition */
#define META_SUBSCRIPTION_AT   "subscription/"            /* NUMBER: its position and counters */

/* --- Exports that block (blocking/) --- */
#define META_QUARANTINE        "secret/~held/"            /* NUMBER: a quarantine entry */
#define META_QUARANTINE_LAST   "held-number"              /* the last number given to an entry */
#define META_VOLUME            "held-volume/"             /* AGENCY: how many values it sends a day */
#define META_VOLUME_SEEDED     "held-seeded"              /* the volumes of the stored objects have been counted */
#define META_QUARANTINE_LISTS  "held-lists"               /* a hash of the lists that stored objects were checked against */
#define META_QUARANTINE_TERMS  "held-sources"             /* the policy for sources when consumers last started over */
#define META_PARTNER_ADDRESSES "neverblock-partners"      /* partners' addresses, which no export may block */

/* --- Groups, agreements and exchanges (policy/, sharing/) --- */
#define META_GROUP             "secret/group/"            /* ID: a group's roster */
#define META_GROUP_MORE        "secret/group-more/"       /* ID: the group's other data */
#define META_GROUP_NAME        "secret/group-name/"       /* MARK: the group that a name in a token or filter means */
#define META_AGREEMENT         "secret/agreement/"        /* ID: a sharing agreement and its signatures */
#define META_LAPSE_SINCE       "agreements-lapse-since"   /* since when this node enforces the end of agreements */
#define META_PERMISSION        "secret/permission/"       /* NUMBER: a permission to re-share, asked for or given */
#define META_SHARE             "secret/share/"            /* NUMBER: a re-share of an object */
#define META_SIGHTING          "secret/sighting/"         /* NUMBER: one agency's sightings of one object */
#define META_INQUIRY           "secret/inquiry/"          /* NUMBER: a request for information */
#define META_ALERT             "secret/alert/"            /* NUMBER: a partner's alert that nobody here has seen */
#define META_ALERT_RECEIPT     "secret/alert-receipt/"    /* NUMBER: an alert's receipt */

/* --- Users, and state that all nodes of this agency share (policy/, sharing/) --- */
#define META_SESSION           "secret/session/"          /* PLACE: a console session */
#define META_ACCESS            "secret/access/"           /* NUMBER: a user, token or live client of all own nodes */
#define META_PIN               "secret/pinned/"           /* NUMBER: a pin of all own nodes */
#define META_ORIGIN "secret/grant-origin/" /* NUMBER: a change that widened access, with its node and principal */
#define META_TWO_PERSONS "secret/two-persons" /* the acts that need a second person, whatever the policy file says */
#define META_POLICY_HASH       "secret/policy-here"       /* the hash of the policy file last sent or accepted */
#define META_SHOWN             "secret/shown/"            /* KEY: how far a client that may change nodes has read here */
#define META_SISTER_BLOCK      "secret/sister/"           /* NODE/SEQ: a direct block of another own node that waits for readers */

/* --- Values seen in this agency's own logs (observed/); the values are in files beside the store --- */
#define META_OBSERVED_SETTINGS "secret/observed/settings" /* the settings */
#define META_OBSERVED_DAY      "secret/observed/day/"     /* DAY: the key of that day's files */
#define META_OBSERVED_SEEN     "secret/observed/seen/"    /* NUMBER: an indicator whose value was seen here */
#define META_OBSERVED_PLACE    "secret/observed/place/"   /* NUMBER: the read position in a log file */
#define META_OBSERVED_AT       "observed-at"              /* the cursor up to which indicators were looked up */
/* clang-format on */

#endif
