/* requests_fetcher: the lists that this node fetches by itself (node/engine/serving/tools/fetcher.h).
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Each verb but "done" replies with a document {lists: [{name, url, format, to, label, every_s, state, checked, changed, age_s,
   next_s, runs, failures, error, objects, ended, refused, refusal, left_out, notes, refusals, stale}...]}: of the list that it
   names or, for "list", of all. A console user gets the lists up to the user's label, of an address only its origin, and no text
   that may quote the data. */
VERBS(178, ASK_FETCH)
VERB(ASK_FETCH, "add", "fetch add", TABLE(ask_fetch_add), BY_LOGIN, CHANGES | NAMES | WIDENS | IF_STOLEN(HARMLESS), fetcher_ask_add)
VERB(ASK_FETCH, "remove", "fetch remove", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | IF_STOLEN(HARMLESS), fetcher_ask_remove)
VERB(ASK_FETCH, "now", "fetch now", TABLE(ask_fetch_now), BY_LOGIN, CHANGES | NAME | IF_STOLEN(HARMLESS), fetcher_ask_now)
/* Brings forward the next attempt at a failing list, which the node would make anyway. Reply: as for "list". */
VERB(ASK_FETCH, "retry", "fetch retry", TABLE(ask_named), BY_LOGIN | BY_OPERATOR,
     CHANGES | NAME | NEEDS(DECIDE) | IF_STOLEN(HARMLESS), fetcher_ask_retry)
/* The note is a host, to which the list's server may redirect from now on. */
VERB(ASK_FETCH, "allow", "fetch allow", TABLE(ask_noted), BY_LOGIN, CHANGES | NAME | IF_STOLEN(HARMLESS), fetcher_ask_allow)
VERB(ASK_FETCH, "show", "fetch show", TABLE(ask_named), BY_LOGIN, 0, fetcher_ask_show)
VERB(ASK_FETCH, "list", "fetch list", TABLE(ask_verb), BY_LOGIN | BY_OFFICERS, 0, fetcher_ask_list)
/* The fetch process tells how its job ended. Reply: empty. */
VERB(ASK_FETCH, "done", "fetch done", TABLE(ask_fetch_done), BY_FETCH, 0, fetcher_ask_done)

#elif !defined NODE_REQUESTS_FETCHER_H
#define NODE_REQUESTS_FETCHER_H

#include "crypto/hash.h"
#include "gossip/records/label.h"
#include "node/base/log.h"
#include "node/control/bodies.h"

#define FETCHER_TEXT_BYTES      2048 /* an address, or the recipients; each size includes the terminator */
#define FETCHER_PATH_BYTES      512
#define FETCHER_VALIDATOR_BYTES 256
#define FETCHER_ERROR_BYTES     400
#define FETCHER_WORDS_MAX       80
#define FETCHER_REMARKS_MAX     32
#define FETCHER_REMARK_BYTES    320
#define FETCHER_KEY_BYTES       32
#define FETCHER_SIZE_MAX        (UINT64_C(2) << 30)
#define FETCHER_TIMEOUT_MS_MAX  (6 * 3600 * UINT64_C(1000))
#define FETCHER_EVERY_MS_MAX    (366 * 24 * 3600 * UINT64_C(1000))

/* FETCHER_REPORT: a file about affected hosts, which goes to `comity notify` and is never published.
   FETCHER_NEVER_BLOCK: a file of what must not be blocked (node/engine/holdings/blocking/neverblock_edition.h). */
enum fetcher_kind {
    FETCHER_FILE,
    FETCHER_MISP_FEED,
    FETCHER_TAXII,
    FETCHER_MISP_SERVER,
    FETCHER_REPORT,
    FETCHER_NEVER_BLOCK,
    FETCHER_CSAF_FOLDER
};
static inline bool fetcher_kind_is_file(enum fetcher_kind kind) {
    return kind == FETCHER_FILE || kind == FETCHER_REPORT || kind == FETCHER_NEVER_BLOCK;
}

/* What to get, and how to read it. Empty texts: none. */
struct fetcher_wish {
    char url[FETCHER_TEXT_BYTES];
    enum fetcher_kind kind;
    enum tlp tlp;
    uint64_t every_ms, timeout_ms, bytes_max;
    char credentials[FETCHER_PATH_BYTES], authorities[FETCHER_PATH_BYTES]; /* absolute paths */
    char proxy[FETCHER_PATH_BYTES];
    struct schema_list words;                                      /* further arguments of `comity publish` or `notify` */
    char certificate[FETCHER_PATH_BYTES], key[FETCHER_PATH_BYTES]; /* the client's; absolute paths */
    char hosts[FETCHER_PATH_BYTES];         /* to which the server may redirect: HOST or HOST:PORT, each followed by a comma */
    uint64_t age_max_ms, valid_for_ms;      /* 0: none */
    struct schema_list tags, organisations; /* select a MISP server's events */
};
SCHEMA_FOR(fetcher_wish);

/* By which the last edition is recognised. */
struct fetcher_seen {
    char etag[FETCHER_VALIDATOR_BYTES], modified[FETCHER_VALIDATOR_BYTES];
    uint8_t digest[HASH_BYTES];
    uint64_t dated_ms; /* when it last changed, as the server says; 0: not said */
    uint64_t size;
    bool line_end; /* its last byte was one */
};
SCHEMA_FOR(fetcher_seen);

/* A line of a fetch's account. */
struct fetcher_remark {
    enum { FETCHER_LEFT_OUT, FETCHER_NOTE, FETCHER_REFUSAL } kind;
    uint64_t count; /* of what was left out */
    char text[FETCHER_REMARK_BYTES];
};
SCHEMA_FOR(fetcher_remark);

struct fetcher_remarks {
    struct fetcher_remark list[FETCHER_REMARKS_MAX];
    size_t count;
};
SCHEMA_FOR(fetcher_remarks);

/* Adds a line, whose text is escaped. What is left out for one reason is summed up, and so is all for which there is no room. */
void fetcher_remarks_add(struct fetcher_remarks *remarks, unsigned kind, uint64_t count, struct bytes text);

/* to: "self", group:NAME, or pinned names with commas between them. */
struct ask_fetch_add {
    struct bytes name, to;
    struct fetcher_wish wish;
    bool replace;
};
SCHEMA_FOR(ask_fetch_add);

/* certain: the edition counts, however little is left in it. */
struct ask_fetch_now {
    struct bytes name;
    bool certain;
};
SCHEMA_FOR(ask_fetch_now);

/* The settings of a fetch process, which does one job. */
struct fetcher_job {
    enum log_level log_level;
    char dir[FETCHER_PATH_BYTES], name[FETCHER_VALIDATOR_BYTES], to[FETCHER_TEXT_BYTES];
    uint8_t ticket[FETCHER_KEY_BYTES]; /* the process shows it with FRAME_ASK_AS */
    uint8_t key[FETCHER_KEY_BYTES];    /* of the list's cache */
    struct fetcher_wish wish;
    struct fetcher_seen seen;
    bool certain;
    bool afresh; /* the list is published even if it is as `seen` */
    bool keeps;  /* a table that does not say who is hostile is read as before the upgrade (node/formats/table/events.h) */
};
SCHEMA_FOR(fetcher_job);

struct ask_fetch_done {
    char error[FETCHER_ERROR_BYTES]; /* "": it worked */
    uint64_t wait_ms;                /* that the server asked for */
    struct fetcher_seen seen;
    bool read, published;              /* the content was read; it became an edition */
    uint64_t objects, refused;         /* of the edition */
    char refusal[FETCHER_ERROR_BYTES]; /* the first one */
    uint64_t ended;
    bool same;    /* the server says that nothing has changed */
    bool resumes; /* it failed at a rate limit, and the next attempt goes on from there */
    struct fetcher_remarks downloading, reading;
    struct bytes layout; /* the file that keeps this reading, if the job's `keeps` was needed */
};
SCHEMA_FOR(ask_fetch_done);

#endif
