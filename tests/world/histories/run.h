/* run: one history on its way: the world, the model, and what the nodes have shown so far. */
#ifndef TESTS_HISTORIES_RUN_H
#define TESTS_HISTORIES_RUN_H

#include "tests/world/histories/outcome.h"
#include "tests/world/histories/week.h"
#include "tests/world/parts.h"

#define NOTHING     (-1)
#define FOLLOWERS   2 /* at each node: up to TLP:GREEN, and up to TLP:AMBER+STRICT */
#define ID_TEXT     48
#define BLOCKS_MAX  256
#define FIRST_SLOTS (BIT(A1) | BIT(A2) | BIT(B1) | BIT(C1) | BIT(D1))

/* What a reader has: the versions of each object, as sets. */
struct view {
    unsigned versions[OBJECTS];
};
static inline int newest_in(const struct view *view, unsigned object) {
    return view->versions[object] ? 31 - __builtin_clz(view->versions[object]) : NOTHING;
}

struct place {
    size_t node; /* in the world */
    bool used, lost;
    unsigned backups; /* the last one is used */
    char id[33];      /* of a lost node, which is revoked after the restore */
    uint64_t looked;  /* the node's number of commits when `shown` was read */
    struct view shown;
    int highest[OBJECTS];   /* the newest version that it has shown, */
    bool withdrew[OBJECTS]; /* and whether it has shown none since */
    unsigned standing;      /* objects on whose first value it has set a standing hold, */
    struct view evidence;   /* and the versions with that value that it has shown since */
    char stolen_id[33];
    bool restored;        /* from a backup or a copy */
    uint64_t restored_ms; /* after its loss */
    bool subscribed;
    struct follower {
        struct view subscription, feed; /* `comity feed --subscription`, and /feed.jsonl */
        char position[64];
    } followers[FOLLOWERS];
    struct careless { /* a client of /feed.jsonl?subscription= that is cut off, and loses its position */
        struct view view;
        char position[64];
        unsigned polls;
    } careless;
};

#define LISTS 3
struct lists_model {
    bool lost;     /* editions were lost with an only node */
    bool orphaned; /* and perhaps their values too, which readers then keep */
    struct listed {
        unsigned to;        /* agencies; none: the list is kept */
        unsigned values;    /* of the last edition */
        unsigned lingering; /* values that may have stayed, because an edition failed or raced with another */
        unsigned slots;     /* that have published it */
    } each[LISTS];
    unsigned recalled;
    uint64_t acted_ms; /* of the last edition or recall */
    bool raced;        /* a recall may have missed an edition, or the other way round */
};

struct filed {
    unsigned parts; /* 0: it is not published */
    unsigned author, label;
    unsigned to, shared; /* agencies: the author and those that it named; those to which a reader may have passed it on */
    unsigned torn;       /* those for which it could not pass on all parts */
    unsigned slots;      /* the nodes that the sender knew */
    size_t sent;         /* a fact */
    uint64_t sent_ms;
    char hash[65], id[ID_TEXT]; /* the id is empty until a node has shown it */
    bool doubled;               /* the command was repeated, so there may be two */
    bool recalled;
    bool ended_waiting; /* it may have ended in an outbox that a backup has */
    bool lost;          /* its author may have lost it with an only node */
    struct file_claim {
        enum end ended;
        size_t fact;    /* of that end */
        bool by_reader; /* the end is this reader's own erasure */
        enum exemption unsure;
    } claims[AGENCIES];
    const struct world_node *shown_by[SLOTS]; /* the slot's last node that has shown it */
};

struct run {
    bool twin;
    bool settled;               /* the last step was `settle` */
    const struct outcome *calm; /* for the second of two twins: how the first has ended */
    struct outcome *outcome;
    const char *folder;
    int trace;
    unsigned ignored;
    struct world *world;
    struct model model;
    struct lists_model lists;
    struct week week;
    struct filed files[FILES];
    struct place places[SLOTS];
    char ids[OBJECTS][ID_TEXT];   /* that of a list's value is empty until a node has shown it */
    unsigned held;                /* objects under an evidence hold somewhere */
    unsigned ever_asked[OBJECTS]; /* like `asked`, without erasures */
    unsigned asked[OBJECTS];      /* agencies that may have a request about the object's first value */
    struct block {
        uint8_t node_id[NODE_ID_BYTES];
        uint64_t seq;
        unsigned object, value, openers; /* openers: slots that had its page */
    } blocks[BLOCKS_MAX];                /* those in which a node had a value when it was taken back */
    size_t block_count;
    unsigned forgetful; /* agencies whose only node was restored */
    /* Objects of whose recall no notice may be left: they shared a block, or were recalled in a lost node's name. */
    unsigned unnoticed;
    unsigned two_persons;                     /* agencies with that rule */
    unsigned planted, stolen;                 /* slots in whose node a thief has acted; those whose node was then revoked */
    unsigned confirmers, confirmers_lost;     /* slots at which suspended grants were confirmed; those that were lost since */
    char agreements[AGENCIES * AGENCIES][64]; /* their ids */
    uint64_t mended_ms;                       /* when the nodes will have noticed that their disks are sound again */
    bool repeated;                            /* the last command's node crashed, and the command was given again */
};

/* Carries out the steps, lets the mesh come to rest, and judges it (driver.c). */
bool run_step(struct run *run, struct step step); /* false: it does not fit, and is skipped */
void run_history(struct run *run, const struct history *history);
void run_fault(struct run *run, enum fault fault, const char *format, ...) __attribute__((format(printf, 3, 4)));

/* --- mesh.c --- */
void mesh_make(struct run *run); /* sets up a1, a2, b1, c1 and d1 once */
void mesh_open(struct run *run); /* starts a copy of them */
static inline struct world_node *mesh_node(const struct run *run, unsigned slot) {
    return &run->world->nodes[run->places[slot].node];
}
unsigned mesh_running(const struct run *run); /* a set of slots */
unsigned mesh_links(const struct run *run, unsigned slot);
void mesh_place(struct run *run, unsigned slot);        /* gives the slot a new, empty directory */
bool mesh_outbox(const struct run *run, unsigned slot); /* do objects wait at this running node? */
void mesh_start(struct run *run, unsigned slot);
/* Runs a command, and returns its exit code. If the node crashes meanwhile, it is started and the command is repeated. */
int mesh_ask(struct run *run, unsigned slot, const char *format, ...) __attribute__((format(printf, 3, 4)));
/* Like mesh_ask, but a failure is a fault that ends the history. */
const char *mesh_must(struct run *run, unsigned slot, const char *format, ...) __attribute__((format(printf, 3, 4)));
/* Runs a command of the checks. Its commits do not bring a scheduled crash nearer. */
int mesh_look(struct run *run, unsigned slot, const char *line);
bool mesh_said(const struct run *run, const char *text);
/* Waits a little until `comity status` says that the node writes its log and shows objects. */
bool mesh_ready(struct run *run, unsigned slot);
void mesh_settle(struct run *run);
void mesh_save_card(struct run *run, unsigned slot);

/* --- the steps: each returns false, before it has changed anything, if it does not fit --- */
typedef bool step_function(struct run *run, const struct step *step);
step_function step_publish, step_resend, step_correct, step_recall, step_erase, step_share, step_hold, step_standing, step_request,
    step_again_to; /* objects.c */
step_function step_group, step_member, step_close, step_pin, step_add, step_revoke, step_backup, step_lose,
    step_restore; /* agencies.c */
/* Starts all nodes, heals all lines, pins all agencies, and settles (agencies.c). */
void run_calm(struct run *run);
/* The indicator's value, such as "o3x1.example"; valid until the next call (objects.c). */
const char *value_text(unsigned object, unsigned value);

/* --- publications.c --- */
step_function step_withdraw;
/* After the model has heard of a `publish` of these objects. `version`: VERSIONS_MAX for the newest of each. */
void publication_note(struct run *run, const struct step *step, unsigned objects, unsigned version, bool sure);

/* --- lists.c --- */
step_function step_edition, step_unlist;
void lists_check(struct run *run);                   /* at rest; it publishes */
void lists_restored(struct run *run, unsigned slot); /* call when an agency's only node is */

/* --- week_sources.c, week_checks.c --- */
step_function step_issue, step_change, step_amend, step_retract, step_ask, step_pass, step_attend;
void week_compare(struct run *run);                        /* lets the mesh settle, and compares each node with the model */
unsigned week_readers(const struct run *run, unsigned to); /* the agencies that get what is published for `to` */
void week_poll(struct run *run);
void week_end(struct run *run);

/* --- files.c --- */
step_function step_file, step_recall_file, step_erase_file, step_share_file;
void files_restoring(struct run *run, unsigned slot); /* call before a lost node is restored */
void files_settled(struct run *run);
void files_check(struct run *run); /* at rest */

/* --- guards.c --- */
step_function step_suspend, step_two_persons, step_agree, step_terminate, step_plant;
/* Like mesh_ask, for a command that `two_persons` holds back. A second person then confirms it. */
int guarded_ask(struct run *run, unsigned slot, const char *line);
void guards_restored(struct run *run, unsigned slot);
void theft_report(struct run *run, unsigned slot, unsigned stolen);
void theft_confirm(struct run *run, unsigned slot);
void theft_check(struct run *run, unsigned slot);

/* --- disk.c --- */
step_function step_unreadable, step_mend;
bool disk_harmed(const struct run *run, unsigned slot);
void derived_check(struct run *run, unsigned slot);

/* --- invariants.c --- */
/* Reads what the node shows into places[slot].shown, and checks what holds at any time. False if the node does not show objects. */
bool check_node(struct run *run, unsigned slot);
void check_changed(struct run *run); /* every node that has written since */
void check_gains(struct run *run, unsigned author);
void check_recall_status(struct run *run, unsigned slot, unsigned object, bool at_rest);
void check_at_rest(struct run *run);
void feed_apply(struct run *run, unsigned slot, struct view *view, const char *lines); /* of `comity feed --json` */

/* --- exits.c: what tools get from a node --- */
void exits_make(struct run *run, unsigned slot); /* the agency's tokens */
void exits_poll(struct run *run, unsigned slot); /* its followers fetch what is new */
bool exits_admit(struct run *run, unsigned slot, const char *token_file);
void exits_check(struct run *run, unsigned slot); /* at the end */
/* TAXII's objects that were added after `date`, which moves on; empty: all. Valid until the next call. */
const char *exits_added(struct run *run, unsigned slot, char date[static 64]);
/* On the way, while other nodes may be off. These compare the node with itself, so they need no model. */
void exits_agree(struct run *run, unsigned slot);    /* after it has settled */
void exits_followed(struct run *run, unsigned slot); /* after its followers have then polled */

/* --- stored.c: looks into the stores --- */
/* Blocks and recalls in the running nodes' own logs, but for those in which siblings compare their records, which the clock
   brings. */
unsigned stored_writings(const struct run *run);
const char *stored_last_written(const struct run *run); /* the type of the newest item, and its node */
/* Counts the blocks of the agency's revoked nodes that still stand, and whose payload no node has. */
unsigned stored_nowhere(const struct run *run, unsigned agency);
/* The row or page in which the node has this text; null: in none. Valid until the next call. */
const char *stored_where(struct run *run, unsigned slot, const char *text);
void residue_note(struct run *run, unsigned object); /* before the step that takes a value back */
void residue_check(struct run *run, unsigned slot, unsigned object);

/* twins.c */
bool twin_step(struct run *run, struct step step);
void twin_compare(struct run *run);

#endif
