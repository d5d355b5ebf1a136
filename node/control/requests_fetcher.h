/* requests_fetcher: the lists that this node fetches by itself (node/engine/admin/fetcher.h).
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Each verb but "done" replies with a document {lists: [{name, url, format, to, label, every_s, state, checked, changed, age_s,
   next_s, runs, failures, error, objects, refused, refusal}...]}: of the list that it names or, for "list", of all. A console user
   gets the lists up to the user's label, of an address only its origin, and no text that may quote the data. */
VERBS(178, ASK_FETCH)
VERB(ASK_FETCH, "add", "fetch add", TABLE(ask_fetch_add), BY_LOGIN, CHANGES | NAMES | WIDENS, fetcher_ask_add)
VERB(ASK_FETCH, "remove", "fetch remove", TABLE(ask_named), BY_LOGIN, CHANGES | NAME, fetcher_ask_remove)
VERB(ASK_FETCH, "now", "fetch now", TABLE(ask_fetch_now), BY_LOGIN, CHANGES | NAME, fetcher_ask_now)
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
#define FETCHER_KEY_BYTES       32
#define FETCHER_SIZE_MAX        (UINT64_C(2) << 30)
#define FETCHER_TIMEOUT_MS_MAX  (6 * 3600 * UINT64_C(1000))
#define FETCHER_EVERY_MS_MAX    (366 * 24 * 3600 * UINT64_C(1000))

enum fetcher_kind { FETCHER_FILE, FETCHER_MISP_FEED, FETCHER_TAXII };

/* What to get, and how to read it. Empty texts: none. */
struct fetcher_wish {
    char url[FETCHER_TEXT_BYTES];
    enum fetcher_kind kind;
    enum tlp tlp;
    uint64_t every_ms, timeout_ms, bytes_max;
    char credentials[FETCHER_PATH_BYTES], authorities[FETCHER_PATH_BYTES]; /* absolute paths */
    char proxy[FETCHER_PATH_BYTES];
    struct schema_list words; /* further arguments of `comity publish` */
};
SCHEMA_FOR(fetcher_wish);

/* By which the last edition is recognised. All empty: the next one is published in any case. */
struct fetcher_seen {
    char etag[FETCHER_VALIDATOR_BYTES], modified[FETCHER_VALIDATOR_BYTES];
    uint8_t digest[HASH_BYTES];
};
SCHEMA_FOR(fetcher_seen);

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
};
SCHEMA_FOR(fetcher_job);

struct ask_fetch_done {
    char error[FETCHER_ERROR_BYTES]; /* "": it worked */
    uint64_t wait_ms;                /* that the server asked for */
    struct fetcher_seen seen;
    bool read, published;              /* the content was read; it became an edition */
    uint64_t objects, refused;         /* of the edition */
    char refusal[FETCHER_ERROR_BYTES]; /* the first one */
};
SCHEMA_FOR(ask_fetch_done);

#endif
