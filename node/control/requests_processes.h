/* requests_processes: requests of the web, live and hook processes, and about them.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* First the files that were asked for and that this process may have (ANSWER_TOKENS: the tokens; ANSWER_CLIENTS: DIR/live.clients),
   each again when it changes. Then ANSWER_WATCH told_newest, at once and after every change. No DONE. */
REQUEST(113, ASK_WATCH, "watch", TABLE(ask_watch), BY_LOGIN | BY_WEB | BY_LIVE | BY_HOOKS, 0, watch_begin)
/* The process confirms the oldest file that it has not confirmed yet. No answer. */
REQUEST(124, ASK_HELD, "held", TABLE(ask_nothing), BY_WEB | BY_LIVE, 0, watch_held)
/* DONE [] once all watchers have confirmed the current file. ERR_BUSY: one watcher is late; the file takes effect there when it
   confirms. */
REQUEST(114, ASK_TOKENS, "tokens", TABLE(ask_nothing), BY_LOGIN, 0, watch_tokens)
/* From a login: [act str], answered like `tokens`. From the live process: its counts; DONE []. */
REQUEST(118, ASK_CLIENTS, "live clients", ANY, BY_LOGIN | BY_LIVE, 0, watch_clients)
/* The groups that the token names: ANSWER_GROUPS [[id bin, name str]...], DONE [] */
REQUEST(98, ASK_GROUPS, "groups", TABLE(ask_nothing), BY_TOKEN, 0, query_groups)
/* Stores the status of a TAXII POST. DONE [] once it is on disk. */
REQUEST(96, ASK_KEEP, "keep", TABLE(ask_keep), BY_WEB, 0, post_store_put)
REQUEST(97, ASK_KEPT, "kept", TABLE(ask_kept), BY_TOKEN, 0, post_store_get) /* ANSWER_KEPT [document bin], DONE [] */
/* ANSWER_KEPT [DIR/markings.yaml bin; empty if there is none], DONE [] */
REQUEST(99, ASK_MARKINGS, "markings", TABLE(ask_nothing), BY_WEB, 0, marking_answers_ask)

VERBS(119, ASK_HOOK)
/* ANSWER_HOOK told_hook for every `run`. No DONE. */
VERB(ASK_HOOK, "attach", "hook attach", TABLE(ask_verb), BY_HOOKS, 0, hooks_ask_attach)
/* Sets the document that answers `list`. */
VERB(ASK_HOOK, "tell", "hook tell", TABLE(ask_hook_tell), BY_HOOKS, 0, hooks_ask_tell)
/* document {hooks: [{name, answered, ...}...]} */
VERB(ASK_HOOK, "list", "hook list", TABLE(ask_verb), BY_LOGIN, 0, hooks_ask_list)
/* DONE [number uint] once the run is passed to the hook process. */
VERB(ASK_HOOK, "run", "hook run", TABLE(ask_named), BY_LOGIN, 0, hooks_ask_run)
VERB(ASK_HOOK, "reload", "hook reload", TABLE(ask_verb), BY_LOGIN, 0, hooks_ask_reload) /* DONE told_reload */

#elif !defined NODE_REQUESTS_PROCESSES_H
#define NODE_REQUESTS_PROCESSES_H

#include "node/access/tokens.h"
#include "node/control/bodies.h"
#include "node/control/protocol.h"

/* files: CONTROL_WATCH_ bits. */
struct ask_watch {
    uint64_t files;
};
SCHEMA_FOR(ask_watch);

/* The newest object, its time of arrival, and the newest tombstone. added_us UINT64_MAX: other nodes of the agency have assigned
   times too, so every object has to be checked. */
struct told_newest {
    uint64_t cursor;
    uint64_t added_us;
    uint64_t gone;
};
SCHEMA_FOR(told_newest);

/* who: a token's name. number and document: the POST's number and status (node/control/post_status.h). */
struct ask_keep {
    struct bytes who;
    struct bytes number;
    uint64_t asked_ms;
    struct bytes document;
};
SCHEMA_FOR(ask_keep);

struct ask_kept {
    struct bytes who;
    struct bytes number;
};
SCHEMA_FOR(ask_kept);

struct ask_hook_tell {
    struct bytes document;
    uint64_t hooks;
    uint64_t failing;
};
SCHEMA_FOR(ask_hook_tell);

/* The number of a run, and the name of its hook. */
struct told_hook {
    uint64_t number;
    struct bytes name;
};
SCHEMA_FOR(told_hook);

struct told_reload {
    uint64_t hooks;
    bool changed;
};
SCHEMA_FOR(told_reload);

#endif
