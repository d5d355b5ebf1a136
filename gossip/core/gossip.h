/* gossip: the core's front door. A node is a state machine: event in, actions out, deadline out. No clock, socket, file, thread or
   global: time arrives inside the event, randomness as a seed at the open. Same events, same seed, same actions, byte for byte.
   Opaque because a lifetime hides behind it. */
#ifndef GOSSIP_GOSSIP_H
#define GOSSIP_GOSSIP_H

#include "gossip/core/action.h"
#include "gossip/core/allowance.h"
#include "gossip/core/event.h"
#include "gossip/records/features.h"

struct gossip;
struct agencies;

struct gossip_options {
    struct bytes own_chain;         /* this agency's chain */
    uint8_t node_id[NODE_ID_BYTES]; /* this node, named in it */
    uint32_t features;              /* announced to peers (gossip/records/features.h); 0: none, as a small node may */
    uint64_t payload_quota_bytes;   /* held for each foreign agency at most; 0: no bound */
    struct allowance_limits limits;
    bool confirmed_only;  /* nothing is sealed to a partner's node that no card of an operator names */
    uint64_t own_reached; /* the own log is known to have had so many entries: nothing is signed while it has fewer */
    uint8_t seed[RANDOM_SEED_BYTES];
    struct agencies *agencies; /* chains shared with other cores of this process, which it must outlive; null: none */
};

/* ERR_FORMAT and others when the chain does not verify; ERR_NOT_FOUND when the node is not in it. */
enum err gossip_open(struct gossip **out, const struct gossip_options *options) MUST_USE;
void gossip_close(struct gossip *gossip);

/* While there is no room payloads are neither asked for nor taken, and not given up; entries are taken as always. */
void gossip_room(struct gossip *gossip, bool room);

/* Takes one event and fills `actions` (cleared first). What the event points to may be freed afterwards. An error is returned only
   for local input (EVENT_PUBLISH, EVENT_TRUST, EVENT_LOG): a peer's misbehaviour is never an error of ours. */
enum err gossip_step(struct gossip *gossip, const struct event *event, struct actions *actions) MUST_USE;

/* When to send EVENT_TICK at the latest, on the monotonic clock. */
uint64_t gossip_deadline(const struct gossip *gossip);

/* The CURVE keys that may connect now; borrowed until the next step. */
const uint8_t (*gossip_allowed(const struct gossip *gossip, size_t *count))[CURVE_KEY_BYTES];

/* The CURVE key of the node that this dial goes to; null when the dial was given up. */
const uint8_t *gossip_dial_key(const struct gossip *gossip, uint32_t link);

/* The own log: next sequence number and the id it follows, pending entries included. */
uint64_t gossip_own_next(const struct gossip *gossip, uint8_t previous[static HASH_BYTES]);

/* Nobody is left who could say where the own log ends, although the chain names another node. */
void gossip_own_unasked(struct gossip *gossip);

/* May this node write on in its log? PROTOCOL.md 4.4 */
enum gossip_own {
    GOSSIP_OWN_READY,
    GOSSIP_OWN_ASKING, /* since the start no peer has said yet where it ends, so that what a lost disk or an old copy forgot is not written again */
    GOSSIP_OWN_BEHIND, /* a peer has entries of it that this node lost, or others: they are fetched first */
    GOSSIP_OWN_FORKED  /* it holds two entries at one number: nothing more is written, for good */
};
enum gossip_own gossip_own_ready(const struct gossip *gossip);

/* The account of each foreign agency (allowance.h). The core charges entries, signatures and chains; the node adds what only it
   knows. These functions ask for no action, so they may be called while actions are carried out. */
struct gossip_cost {
    uint64_t entry_bytes, work_us;
};
void gossip_charge(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], struct gossip_cost cost); /* to its agency */
/* What the store holds of one log now, besides payloads. Objects are pages and index terms. */
struct gossip_stored {
    uint64_t entry_bytes, object_bytes;
};
void gossip_stored(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], struct gossip_stored stored);
struct gossip_account {
    uint64_t entry_bytes, payload_bytes, object_bytes; /* stored */
    uint64_t payloads_refused;
    struct gossip_cost used;        /* of the daily allowances, and not refilled yet */
    bool entries_spent, work_spent; /* this allowance holds the agency's data back */
};
void gossip_account(const struct gossip *gossip, size_t index, struct gossip_account *out); /* index: as for gossip_agency */

/* What status shows. */
struct gossip_log_view {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t head;         /* verified */
    uint64_t head_durable; /* and synced: what is claimed to others */
    uint64_t head_heard;   /* highest that any peer claimed */
    uint64_t missing;      /* payloads this node wants and does not have */
    uint64_t refused;      /* payloads of its agency not asked for: over the quota */
    bool frozen;
    uint64_t fork_seq; /* two entries stand there; 0: no fork is known. A cut may have settled it: then it is not frozen */
    bool own;
    bool pathless;           /* no link leads to anybody who holds it */
    uint64_t missing_direct; /* of `missing`: those that only the author gives */
    uint64_t sought_ms;      /* monotonic: since when no link has given the first of those; 0: none waits so */
    bool linked;             /* there is an open link to its author */
    bool slowed;             /* entries or payloads of it wait for an allowance of its agency */
};
size_t gossip_log_count(const struct gossip *gossip);
void gossip_log_view(const struct gossip *gossip, size_t index, struct gossip_log_view *out);
bool gossip_log_find(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], struct gossip_log_view *out);

/* The first entry of a log whose payload this node may still want; UINT64_MAX: none. 0 while that is being found out. */
uint64_t gossip_first_awaited(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);

/* Ends the pause before this node's refused `direct` payloads are asked for again. */
void gossip_direct_again(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);

/* Has this node dialled soon, as a probe, unless it has a link by then. A full mesh dials all nodes anyway. PROTOCOL.md 7.1 */
void gossip_probe(struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);
/* Are there so few nodes that each has a link to every other? */
bool gossip_mesh_full(const struct gossip *gossip);
/* Was this block recalled? */
bool gossip_recalled(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

/* Is this entry past the cut of its author's revocation? What it brought is shown to nobody. PROTOCOL.md 3.3 */
bool gossip_retracted(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

struct gossip_link_view {
    uint32_t link;
    bool outbound, open;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t since_ms; /* monotonic */
    uint64_t messages_in, bytes_in, messages_out, bytes_out, pushes_dropped, broken_answers, ignored_tags;
    uint64_t unknown_in; /* messages of a later version, passed over */
    uint64_t features;   /* that the peer announced: gossip/records/features.h */
    uint64_t clock_ms;   /* what the peer's clock shows now, by what it said in HELLO, to a minute; 0: it did not tell */
    uint64_t copies_in;  /* entries that it pushed and that were here already, or came first from it */
    uint64_t announces_in, grafts_out, prunes_out;
    uint64_t charge; /* bytes of memory that it costs now */
    bool eager_in, eager_out, probe, piped;
    uint32_t rtt_ms;
};
uint32_t gossip_features(const struct gossip *gossip); /* that this node announces */
size_t gossip_link_count(const struct gossip *gossip);
void gossip_link_view(const struct gossip *gossip, size_t index, struct gossip_link_view *out);
/* Does the peer of this link carry that node's log too? */
bool gossip_link_carries(const struct gossip *gossip, size_t index, const uint8_t node_id[static NODE_ID_BYTES]);
/* What the peer of this link said it lacks of this agency's logs, by reason; the last: for reasons that only a later version knows. False: nothing. */
bool gossip_link_lacks(struct gossip *gossip, size_t index, uint64_t lacks[static LACK_KINDS + 1]);

/* A node that is known from a pinned agency's chain, linked or not: as many as logs, in their order. */
struct gossip_peer_view {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    bool self, linked, dialling, revoked;
    bool reachable;                       /* it has an endpoint: it can be dialled */
    uint64_t not_before_ms, not_after_ms; /* of the certificate that counts, wall clock */
    uint64_t refused_until_ms;            /* monotonic; in the past: not refused */
    uint64_t dial_next_ms;                /* monotonic; not dialled before */
    enum err misdeed;                     /* the last thing that no network fault explains; OK: none */
    uint64_t misdeed_ms;                  /* monotonic */
    uint64_t misdeeds;
};
void gossip_peer_view(const struct gossip *gossip, size_t index, struct gossip_peer_view *out);

/* Own `direct` blocks that somebody has not acknowledged, oldest first. `readers` is borrowed until the next step. */
struct gossip_direct_view {
    uint64_t seq;
    uint64_t since_ms; /* monotonic */
    size_t readers_all, waiting;
    const uint8_t (*readers)[NODE_ID_BYTES]; /* those that have not */
};
size_t gossip_direct_count(const struct gossip *gossip, uint64_t *forgotten);
void gossip_direct_view(const struct gossip *gossip, size_t index, struct gossip_direct_view *out);

/* Trust, for resolving audiences and for status. Borrowed until the next step. */
size_t gossip_agency_count(const struct gossip *gossip); /* index 0 is the own one */
const struct agency *gossip_agency(const struct gossip *gossip, size_t index);
/* Two valid chains of it contradict each other: nothing is sealed to it, and its links are refused. */
bool gossip_agency_split(const struct gossip *gossip, size_t index);
/* Does a card that an operator pinned name this node? Of the own agency's nodes: always. */
bool gossip_node_confirmed(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);
/* Changes the option confirmed_only, for all blocks that are sealed from now on. */
void gossip_confirmed_only(struct gossip *gossip, bool only);
/* Is nothing sealed to it before that (confirmed_only)? */
bool gossip_node_waits(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);
/* Is the node revoked, or its agency frozen or not pinned? */
bool gossip_node_withdrawn(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);
/* May a node have all that this author wrote, because it belongs to the same agency? Only where that one's root keys certified it, as a charter says,
   and no operator has yet to confirm it. PROTOCOL.md 5.16 */
bool gossip_gives_back(const struct gossip *gossip, const uint8_t author[static NODE_ID_BYTES],
                       const uint8_t node_id[static NODE_ID_BYTES]);
/* The same for what a node has said for a lost one, in this entry of its log: that counts for as long as the entry does, also when the node was
   revoked since. */
bool gossip_speaks_for(const struct gossip *gossip, const uint8_t lost[static NODE_ID_BYTES],
                       const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
struct bytes gossip_agency_chain(const struct gossip *gossip, size_t index);
/* The newest prekey known of a node; null when there is none. */
const struct prekey *gossip_prekey(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);
/* Is everything that was heard of here? (No log behind, no payload missing that a link has.) */
bool gossip_caught_up(const struct gossip *gossip);
/* The same of entries alone, and without logs that wait for an allowance: one member must not hold up the node.
   *payloads: so many are still asked for, perhaps where nobody has them any more. */
bool gossip_entries_here(const struct gossip *gossip, uint64_t *payloads);
/* False if the block's entry is here, and its payload is not requested or all peers that might have it have refused. */
bool gossip_payload_coming(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);

#endif
