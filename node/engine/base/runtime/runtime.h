/* runtime: the engine is one loop that many modules share, and a folder may call only those below it. This lowest folder has what
   they all need.

   Say an operator of A1 recalls an object. The server finds the request's row (request.h), knows who asks (principal.h), and notes
   the effects that the row allows (acting.h). The recall's module finds its own state (state.h), writes a batch, and answers
   (answer.h). Modules above it hear of the removal through their rows in modules_*.c (module.h). A long job does a bounded part in
   each round.

   engine.c starts the engine and runs its loop, engine_frames.c handles the other processes' frames, and engine_act.c carries out
   the core's actions. */
#ifndef NODE_RUNTIME_H
#define NODE_RUNTIME_H

#include "gossip/core/gossip.h"
#include "gossip/policy/policy.h"
#include "node/engine/base/runtime/attempts.h"
#include "node/engine/base/runtime/clock_check.h"
#include "node/engine/base/runtime/connection.h"
#include "node/control/protocol.h"
#include "node/control/matter.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/room.h"
#include "node/engine/base/runtime/settings.h"
#include "node/engine/base/runtime/counters.h"
#include "node/engine/base/runtime/ticket.h"
#include "node/identity/trust_files.h"
#include "node/base/clock.h"
#include "node/base/log_event.h"
#include "node/base/log_limit.h"
#include "node/net/net.h"
#include "node/process/proc.h"
#include "node/store/idset.h"
#include "node/store/labelmap.h"
#include "node/store/store.h"

/* how many bytes of an agency's id are written, in hex, after "chain/" in a store key; the whole id does not fit */
#define CHAIN_NAME_BYTES 24

/* The purpose of a frame to the key process, in the highest byte of its tag. The other bytes identify the request. */
enum key_tag {
    KEY_TAG_LINK = 1,
    KEY_TAG_EPOCH = 2,
    KEY_TAG_PREKEY = 3,
    KEY_TAG_ENTRY = 4,
    KEY_TAG_RENEW = 5,
    KEY_TAG_LEDGER = 6,
    KEY_TAG_KEM = 7,
    KEY_TAG_PAIR = 8,
    KEY_TAG_SAY = 9,
    /* The tag of a frame that the key process sends unasked, to say that the PKCS#11 token with the signing key was removed (the
       frame is then a refusal) or is back. See node/process/tokend.h. */
    KEY_TAG_TOKEN = 10,
    KEY_TAG_FILTER = 11,
    KEY_TAG_FORMER = 12,
    KEY_TAG_EXPORT = 13,
    KEY_TAG_HEIR = 14
};
static inline uint64_t key_tag(enum key_tag purpose, uint64_t which) { return (uint64_t)purpose << 56 | which; }

struct name_of_agency {
    uint8_t agency_id[AGENCY_ID_BYTES];
    char name[TRUST_NAME_BYTES_MAX + 1];
    /* the kinds of network addresses, such as loopback or private, that occur in the agency's pinned card
       (node/net/address_kind.h) */
    unsigned address_kinds;
    /* a partner introduced the agency, and the policy pinned it automatically; no person has approved it yet */
    bool by_policy;
    bool by_roster;     /* by_policy, and it was a followed group that listed the agency (policy/follows.h) */
    uint64_t pinned_ms; /* monotonic; 0: it was pinned before this start */
};

struct link_address {
    uint32_t link;
    char text[96];
};

/* An action of the gossip core whose result the engine must feed back to the core as a further event. */
struct follow_up {
    enum action_kind kind;
    uint64_t ticket;
    uint8_t node_id[NODE_ID_BYTES];
    /* for an action that extends an agency's chain of key and certificate records: that agency's id */
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t asker[NODE_ID_BYTES]; /* for a payload: the node that wants it */
    bool by_ticket;               /* and `node_id` is the ticket of a kept payload instead */
    uint64_t seq;
    size_t size_max;
    struct {
        bool keep, wide;
        uint8_t ticket[WIRE_TICKET_BYTES];
    } custody; /* of ACTION_KEEP */
};

struct engine {
    struct states states; /* each module's state; must be the first member (state.h) */
    struct proc_child child;
    /* the source of time; null: the system clock is used. Read the time through engine_wall_ms and related functions */
    const struct clock *clock;
    const struct modules *modules;      /* the tables of modules and message types, from modules.c */
    void (*act)(struct engine *engine); /* engine_act.c: carries out the core's actions */
    /* callback, defined in engine.c, that handles the store commits that have completed */
    void (*completed)(struct engine *engine);
    struct engine_settings settings;
    struct store *store;
    struct gossip *gossip;
    struct actions actions;
    struct follow_up *follow_ups;
    size_t follow_up_count, follow_up_capacity;
    struct random random;
    struct block_codec *codec;
    struct policy_settings policy; /* the policy file as it was read at start-up or at the last reload */
    struct buf scratch, scratch_entry, scratch_page;

    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    char own_name[AGENCY_NAME_BYTES_MAX + 1];
    struct buf own_prekeys; /* the PREKEY log entries of this agency's nodes, as its card contains them */
    uint32_t own_records;   /* number of key and certificate records in this agency's card */
    struct buf renew_draft; /* the certificate that the key process is asked to sign */
    bool renew_asked;
    uint64_t renew_noticed_ms;
    struct name_of_agency *names;
    size_t name_count;

    struct labelmap labels;
    /* set of the ids of all stored items; it is complete once the background scan that fills it has ended (ids_at has reached
       ids_end) */
    struct idset ids;
    /* current and final cursor of the background scan that adds the ids of previously stored items to the set `ids` */
    uint64_t ids_at, ids_end;
    /* the map `labels`, which tells where each label occurs in the store, covers every item from this store position on */
    uint64_t labels_from;
    /* the lowest timestamp of arrival ("added", in microseconds) that the next stored item may get, so that no two items have the
       same one */
    uint64_t added_next_us;
    uint64_t facts_changes; /* counts changes to the policy's facts: a decision is valid only while this count is unchanged */
    /* Counts changes to the data from which a publication's recipients are determined. Each change ends the publications in
       progress, with the reason given in `recipients_changed`. */
    uint64_t recipients_changes;
    const char *recipients_changed;
    struct room room;
    struct clock_check clock_check; /* whether the clock can be trusted for erasing expired objects */

    int listener;
    struct client clients[CONTROL_CLIENTS_MAX];

    char last_notices[16][320]; /* notices for the operator, newest last */
    uint64_t notices_ms[16];    /* wall time of each entry of last_notices */
    uint64_t notice_count;
    struct counters counters;
    struct attempts attempts;
    struct log_limit log_limit;
    /* the partner's message that the gossip core is processing now, kept so that notices to the operator can describe it */
    struct bytes heard;
    struct net_counts net_counts;
    uint64_t started_ms, started_monotonic_ms;
    uint64_t wake_ms; /* the earliest time given to engine_wake_at in this round */
    uint64_t upkeep_due_ms, upkeep_minute_ms;
    bool prekey_asked;
    bool signing_away;       /* the PKCS#11 token with this node's signing key was removed */
    bool replaying;          /* catching up after a restore from backup (DIR/restored exists): no objects are shown */
    bool unbriefed;          /* for at least as long: no objects are disclosed (restoring/briefing.h) */
    uint64_t verify_numbers; /* counter that numbers the consistency checks with partners */
    bool stopping;
    bool again;       /* a reply that had paused has room again, or the modules have not seen an event: the loop must not sleep */
    int landlock_abi; /* the kernel's Landlock version, queried before entering the sandbox */
    int exit_code;
};
static_assert(offsetof(struct engine, states) == 0, "state.h finds the states there");

/* The engine's time: nothing in node/engine reads another clock. */
static inline uint64_t engine_wall_ms(const struct engine *engine) { return clock_wall_ms_of(engine->clock); }
static inline uint64_t engine_monotonic_ns(const struct engine *engine) { return clock_monotonic_ns_of(engine->clock); }
static inline uint64_t engine_monotonic_ms(const struct engine *engine) { return engine_monotonic_ns(engine) / 1000000u; }

/* The loop runs its next round at this monotonic time at the latest. The request lasts for one round, so a module's `work` or a
   deferred reply (server_later) that is still waiting repeats it each time. */
static inline void engine_wake_at(struct engine *engine, uint64_t monotonic_ms) {
    if (monotonic_ms < engine->wake_ms) engine->wake_ms = monotonic_ms;
}

/* Returns the store position of the newest item; 0 when there is none. */
static inline uint64_t last_cursor(const struct engine *engine) {
    uint64_t next = store_cursor_next(engine->store);
    return next ? next - 1 : 0;
}

/* --- notice.c: logging and notices for the operator --- */
/* Ends the node with PROC_EXIT_INTERNAL after this round. The caller still returns normally. */
void engine_fail(struct engine *engine, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Writes to the log and to the notice list that status shows. A repeated message is limited to a few times a minute. */
void engine_notice(struct engine *engine, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Writes to the log and to the notices that status shows, with an event id; `fields` may be null. */
void engine_event(struct engine *engine, enum log_event event, const struct log_field *fields, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Writes to the log only, and limits a repeated message to a few times a minute. For events that a partner can trigger at any
   rate. */
void engine_tell(struct engine *engine, enum log_event event, const struct log_field *fields, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* The agency's local name, or its id in hexadecimal if it is not pinned, as a key of a map (node/formats/json/document_map.h). */
struct document_key agency_key(const struct engine *engine, const char *key, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* --- step.c: events into the gossip core, and frames to other processes --- */
/* Sends an event through the core and carries out the resulting actions. Not reentrant: follow-ups are queued. */
enum err engine_step(struct engine *engine, struct event *event);
void engine_must_step(struct engine *engine, struct event *event); /* like engine_step, but stops the node if memory runs out */
/* Waits until all pending writes are on disk and searchable, then handles their completion. The tables of rows in memory
   (records.h) show new data at once, but pages and the index show it only once it is on disk; this function is for the rare
   requests that need the two to agree. Do not call it within a step of the gossip core, or while a batch is being filled. */
void engine_settle(struct engine *engine);
void engine_to_key(struct engine *engine, enum frame_type type, uint64_t tag, struct bytes body);
/* Asks the key process to sign `subject` for this node's agency. */
void engine_sign(struct engine *engine, uint64_t tag, const struct sign_subject *subject);
void engine_to_net(struct engine *engine, enum frame_type type, uint64_t tag, struct bytes body);
void engine_follow_up(struct engine *engine, const struct follow_up *follow_up);

/* blocks_read.c: the body of a stored BLOCK entry. False: there is none. It uses `scratch_entry`. */
bool blocks_body(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct block_body *body);

/* names.c: agencies by id and by the name under which they are pinned */
const char *engine_agency_name(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Returns the agency with this id if it is pinned or is this node's own; otherwise null. The pointer is valid only until the gossip
   core handles its next event. */
const struct agency *engine_agency(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* The same as an index for gossip_agency. */
bool engine_agency_index(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], size_t *out);
/* Was the agency introduced by a partner and accepted by the policy file alone, without a person's approval? */
bool engine_agency_by_policy(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
bool engine_agency_of_name(const struct engine *engine, struct bytes name, uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
