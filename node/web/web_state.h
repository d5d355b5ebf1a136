/* web_state: the web process's state, shared by the files that act on it: server/ (start, routes), web_links.c (requests to the
   engine), web_http.c (responses), web_limiter.c (connections), web_clients.c (limits per client), web_peer.c
   (client certificates), web_groups.c, taxii*.c, web_publish.c, web_status.c and web_posts.c (status resources), web_feed.c,
   web_lists.c, web_metrics.c and web_health.c (the metrics listener). If only the metrics listener is configured, the HTTPS server
   and its resources do not exist.
   Each connection has a thread of its own, so a call may simply wait. Shared state is locked or atomic, and is marked as such. Two
   things are scarce, and clients share them fairly (node/base/fair_slots.h): the calls that are being worked on, which bound the
   memory, and the connections to the engine. */
#ifndef NODE_WEB_STATE_H
#define NODE_WEB_STATE_H

#include "node/control/requests_objects.h"
#include "node/client/link_pool.h"
#include "node/base/moment.h"
#include "node/base/log_event.h"
#include "node/web/taxii_filter.h"
#include "node/access/tokens.h"
#include "node/web/web.h"
#include "node/web/web_limiter.h"
#include "node/web/web_socket.h"
#include "node/control/fetch_wire.h"
#include "node/formats/stix/web_facts.h"

#include <microhttpd.h>
#include <pthread.h>
#include <stdatomic.h>

#define WEB_CALLS_MAX         32    /* that are being worked on at once */
#define WEB_CALL_WAIT_MS      30000 /* for a place among them; then the client is asked to come back */
#define WEB_CONNECTIONS_MAX   1024
#define WEB_IDLE_SECONDS      60
#define WEB_BODY_BYTES_MAX    (8 * 1024 * 1024)   /* of a POST */
#define WEB_BODIES_BYTES_MAX  (64 * 1024 * 1024)  /* of all POSTs that are being received; beyond, likewise */
#define WEB_ANSWERS_BYTES_MAX (256 * 1024 * 1024) /* of answers under way; beyond, clients are asked to come back */
#define WEB_TOKEN_BYTES_MAX   (64 * 1024 * 1024)  /* of one token's answers and POSTs under way, before the next request */
#define WEB_TOKEN_STREAMS_MAX 64                  /* of one token */
#define WEB_SHARES            1024                /* places for what tokens hold; a few may stand in one */

/* For whom the engine is asked: node/access/tokens.h. */
struct web_proof {
    uint8_t bytes[TOKEN_PROOF_BYTES];
};

/* The resources that one token currently uses. */
struct web_share {
    _Atomic uint64_t bytes; /* of its answers and POSTs under way */
    _Atomic uint64_t streams;
};

struct web {
    struct proc_child child;
    struct web_settings settings;
    char *certificate, *key; /* with a zero; the key is guarded */
    char *client_ca;         /* likewise; null: clients are asked for no certificate */
    uint8_t next_key[TAXII_KEY_BYTES];
    uint8_t collections[COLLECTION_COUNT][UUID_BYTES];
    int listener, metrics_listener, guests_listener;
    struct web_guests *guests; /* their port; null without one */
    struct MHD_Daemon *daemon, *metrics;
    struct web_door *door; /* of the daemon; null without one */
    struct web_share shares[WEB_SHARES];

    struct fair_slots calls; /* WEB_CALLS_MAX */
    struct link_pool links;  /* to the engine, for calls, streams and the publisher */
    _Atomic uint64_t newest_cursor, newest_us, newest_gone;
    _Atomic uint64_t news;    /* how often something was new: an object, or a withdrawal */
    struct link figures_link; /* the metrics thread's, as what follows */
    uint64_t figures_ms;
    struct buf figures;          /* as the engine told them last, then */
    uint64_t certificate_ends_s; /* of the HTTPS server; 0: there is none */
    uint64_t started_ms;

    pthread_rwlock_t tokens_lock;
    struct tokens tokens;

    pthread_mutex_t clients_lock;
    struct web_client *clients; /* WEB_CLIENTS_MAX */

    struct web_publisher *publisher;
    struct web_feeds *feeds;

    _Atomic uint64_t answers_bytes; /* of answers under way */
    _Atomic uint64_t bodies_bytes;  /* of POSTs that are being received */
    _Atomic uint64_t requests, refused_unknown, refused_rate, objects_sent, objects_unsound, bytes_sent;
    _Atomic uint64_t lists_sent, lists_same;                      /* same: the client already had the list */
    _Atomic uint64_t feed_objects, feed_withdrawals, feed_resets; /* of streams and lines */
    _Atomic uint64_t streams, streams_opened, streams_refused;    /* streams: open now */
};

/* The user of a request: a copy of its token, so that a change meanwhile does no harm. */
struct web_user {
    char name[TOKENS_NAME_BYTES_MAX + 1];
    struct token token; /* name, scope and recipients point into this struct; its hash is a mark (token_mark) */
    struct web_proof proof;
    char scope[TOKENS_SCOPE_MAX + 1];
    char recipients[TOKENS_RECIPIENTS_MAX * (TOKENS_NAME_BYTES_MAX + 1) + 1];
};

/* --- web_links.c --- */
/* link_pool_ask for the owner of this token; null: for nobody else than this process. */
enum err web_ask(struct web *web, const struct web_proof *proof, const struct link_question *question, struct link_end *end,
                 struct buf *done) MUST_USE;
/* Why this thread's last web_ask was refused, if the node is incomplete or catching up. */
const char *web_refused(const char *otherwise);

/* Objects of a page, as the engine tells them. Views live until the return. */
struct web_record {
    uint64_t cursor, added_us;
    enum tlp tlp;
    unsigned versions;
    struct bytes author;
    const struct item *item;
    struct web_facts facts;
    struct object_verdict verdict;
};
/* False ends the page here: this object and what follows are not taken. */
typedef bool web_visit(void *context, const struct web_record *record);
/* Asks for the objects that the filter lets through, of these labels; all up to end->after was looked at. ERR_CLOSED,
   ERR_MEMORY; ERR_CORRUPT: the engine refuses. */
enum err web_page(struct web *web, const struct taxii_filter *filter, unsigned labels, web_visit *visit, void *context,
                  struct told_page_end *end) MUST_USE;

/* A consumer's question; where it stands moves on with each page. */
struct web_taking {
    char subscription[SUBSCRIPTION_NAME_BYTES_MAX + 1]; /* "": none */
    char filter[FILTER_BYTES_MAX + 1];                  /* "": none */
    struct web_proof proof;                             /* whose token */
    struct scope scope;                                 /* of which groups */
    bool stored;                                        /* begin where the subscription stands itself; otherwise at end.at */
    bool fresh;                                         /* end.at is not the client's word: it begins with what comes now */
    struct fetch_position kept;                         /* where the subscription stood when the request came */
    uint64_t limit;
    struct fetch_end end; /* the end state of the last page */
};
/* Fetches the next page: objects, and withdrawals with CONTROL_VERSION_GONE (node/control/protocol.h), whose added_us is their
   number. The visitor's return value is ignored. Errors as for web_page. */
enum err web_take(struct web *web, struct web_taking *taking, unsigned labels, web_visit *visit, void *context) MUST_USE;
/* The client has all up to here: the subscription's own place moves. */
enum err web_taken(struct web *web, const struct web_taking *taking) MUST_USE;

/* --- web_groups.c --- */
#define WEB_GROUPS_MAX     256
#define WEB_GROUP_NAME_MAX 64
struct web_group {
    uint8_t id[HASH_BYTES];
    char name[WEB_GROUP_NAME_MAX + 1];
};
struct web_groups {
    struct web_group items[WEB_GROUPS_MAX];
    size_t count;
};
/* Those that this token may see. */
enum err web_groups(struct web *web, const struct web_user *user, struct web_groups *out) MUST_USE;
/* Of which groups objects are shown to this token, where it asks for no group's own collection. */
enum err web_scope(struct web *web, const struct web_user *user, struct scope *out) MUST_USE;

/* --- web_http.c --- */
struct web_request {
    struct web *web;
    struct MHD_Connection *connection;
    const char *method, *url;
    struct web_user user;
    struct buf body;
    struct web_share *share;       /* its token's; null: it has none */
    size_t answer_bytes;           /* counted in web->answers_bytes and the share */
    size_t body_bytes;             /* counted in web->bodies_bytes and the share */
    bool bodied;                   /* the method has a body: the sender was checked before the body was read */
    const struct web_route *route; /* an application's (web_route.h); null: the core answers */
    bool foreign_api;              /* it is for MISP's or CrowdSec's API, which have their own keys and errors */
    bool api;                      /* it is for /api/v1, whose errors are problems (web_problem.h) */
    unsigned refused;              /* the body is not taken: with this status; 0: it is */
    struct guest_call *guest;      /* null: it did not come by the guests' port (guest_call.h) */
};

/* An answer under construction. Headers are pairs of name and value, ended by null. */
struct web_answer {
    unsigned status;
    const char *type;
    struct buf body;                                        /* taken over */
    char first[MOMENT_TEXT_BYTES], last[MOMENT_TEXT_BYTES]; /* X-TAXII-Date-Added; "" when there is none */
    const char *headers[11];
};
enum MHD_Result web_answer(struct web_request *request, struct web_answer *answer);
/* Like web_answer, with the body in `response`, which it takes over. */
enum MHD_Result web_respond(struct web_request *request, const struct web_answer *answer, struct MHD_Response *response);
/* Counts a body for web_respond towards the limits and metrics, as web_answer does. */
void web_answer_count(struct web_request *request, size_t size);
/* Counts memory that the call holds until its answer is sent. False: the process holds too much, and the call should give up. */
bool web_call_holds(struct web_request *request, size_t size);
/* The standard's error body. */
enum MHD_Result web_error(struct web_request *request, unsigned status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
const char *web_header(const struct web_request *request, const char *name); /* null when it was not sent */
/* Where the requests of one client are counted, as far as that can be known. */
uint64_t web_address_key(const struct web_request *request);
/* Somebody whom the engine knows sent it: the connection is no stranger's any more. */
void web_request_known(struct web_request *request, uint64_t key);
struct web_guest *web_guest_of(const struct web_request *request);

/* --- server/web_routes.c --- */
bool web_http_start(struct web *web, char why[static 256]);
void web_http_stop(struct web *web);
/* What differs between the ports. */
struct web_port {
    int listener;
    struct web_door *door;
    MHD_AccessHandlerCallback on_request;
    MHD_RequestCompletedCallback on_completed;
    bool asks_certificates;
};
struct MHD_Daemon *web_port_start(struct web *web, const struct web_port *port); /* null: it does not start */

/* --- server/web_guests.c --- */
bool web_guests_start(struct web *web, char why[static 256]);
void web_guests_step(struct web *web); /* every few seconds */
void web_guests_stop(struct web *web);

/* --- web_peer.c --- */
/* The fingerprint of the client's certificate, if one was sent and one of web.client_ca vouches for it, now and for clients. */
bool web_peer(const struct web_request *request, uint8_t fingerprint[static TOKENS_FINGERPRINT]);

/* --- web_clients.c --- */
/* Takes one request of what `key` may have; false when it has to wait. */
bool web_client_take(struct web *web, uint64_t key, unsigned rate);
/* Where it is counted what a token holds, by the first bytes of its hash. */
struct web_share *web_share_of(struct web *web, uint64_t key);

/* --- taxii.c --- */
enum MHD_Result taxii_handle(struct web_request *request);
/* taxii_collections.c */
struct web_collection {
    unsigned number; /* of its label; COLLECTION_ALL also for a group's */
    unsigned labels; /* that it shows to this token, as bits of enum tlp */
    uint8_t uuid[UUID_BYTES];
    char alias[WEB_GROUP_NAME_MAX + 8], title[WEB_GROUP_NAME_MAX + 48];
    bool writes; /* the token may post to it */
    /* To whom goes what is posted to a group's: by the group's id, for another group may have its name by then. */
    char recipients[2 * HASH_BYTES + 8];
    bool of_group;
    struct web_group group;
};
enum MHD_Result taxii_collections(struct web_request *request);
enum MHD_Result taxii_collection_one(struct web_request *request, const struct web_collection *collection);
/* By its id or its alias. ERR_NOT_FOUND: there is none, or none that this token may see. */
enum err taxii_collection_find(const struct web_request *request, const char *name, struct web_collection *out) MUST_USE;
/* Of which groups the collection shows objects to this token. */
enum err taxii_collection_scope(const struct web_request *request, const struct web_collection *collection,
                                struct scope *out) MUST_USE;
/* taxii_objects.c */
enum taxii_list { TAXII_OBJECTS, TAXII_MANIFEST, TAXII_VERSIONS };
enum MHD_Result taxii_list(struct web_request *request, const struct web_collection *collection, enum taxii_list list,
                           const char *id);
/* taxii_delete.c */
enum MHD_Result taxii_delete(struct web_request *request, const struct web_collection *collection, const char *id);

/* --- web_publish.c: publishes posted objects on a thread of its own --- */
#define WEB_POST_OBJECTS_MAX 50000 /* each has a row in memory until its post is done */
enum err web_publisher_start(struct web *web) MUST_USE;
void web_publisher_stop(struct web *web);
/* Takes the body over. ERR_SYNTAX, ERR_TRUNCATED: it is no JSON; nothing was taken. ERR_FULL: too much waits, or too many status
   resources are kept. ERR_TOO_BIG: more than WEB_POST_OBJECTS_MAX objects. Appends the status resource. */
enum err web_publisher_post(struct web *web, const struct web_user *user, const struct web_collection *collection, struct buf *body,
                            struct buf *status) MUST_USE;
/* Appends the status resource of this id, if it is this user's. ERR_NOT_FOUND. */
enum err web_publisher_status(struct web *web, const struct web_user *user, const char *id, struct buf *status) MUST_USE;

/* --- web_status.c --- */
struct post_status;
void web_status_write(struct buf *out, const char *id, const struct post_status *status); /* node/control/post_status.h, as JSON */

/* --- web_posts.c: status resources that outlive this process, kept by the engine --- */
/* On disk when it returns. ERR_FULL: this user has too many. */
enum err web_kept_put(struct web *web, const char *user, const char *id, uint64_t asked_ms, struct bytes document) MUST_USE;
/* Appends it. ERR_NOT_FOUND: there is none of this user. */
enum err web_kept_get(struct web *web, const struct web_user *user, const char *id, struct buf *out) MUST_USE;
/* DIR/markings.yaml; empty without one. */
enum err web_kept_markings(struct web *web, struct buf *out) MUST_USE;

/* --- web_feed.c --- */
enum err web_feeds_start(struct web *web) MUST_USE;
void web_feeds_stop(struct web *web); /* ends all streams: before the server stops */
void web_feeds_free(struct web *web);
/* Something is new, or a token was revoked. */
void web_feeds_wake(struct web *web);
enum MHD_Result web_feed_lines(struct web_request *request);
/* Reads the parameters `subscription` and `filter`. False: the request has been answered. */
bool web_selection_read(struct web_request *request, struct web_taking *taking, enum MHD_Result *result);
enum MHD_Result web_feed_events(struct web_request *request);

/* --- web_lists.c --- */
enum MHD_Result web_list(struct web_request *request, const char *file);
/* The same, in the formats that have bare values, of those that `values` adds. `kinds`: bits of enum observable_kind. */
struct value_sort;
typedef enum err web_list_values(struct web_request *request, unsigned kinds, struct value_sort *out);
enum MHD_Result web_list_of(struct web_request *request, const char *file, web_list_values *values);
/* Answers with the spool as the body, and takes it over. */
struct spool;
enum MHD_Result web_answer_spool(struct web_request *request, struct web_answer *answer, struct spool *body);

/* --- web_metrics.c: for the metrics thread --- */
enum err web_figures_open(struct web *web) MUST_USE;
void web_figures_close(struct web *web);
/* Makes web->figures new. ERR_TIMEOUT, ERR_BUSY: the engine has no answer now; others: it never will, and the process ends. */
enum err web_figures_ask(struct web *web) MUST_USE;

/* --- web_health.c: metrics and health, without TLS and tokens --- */
bool web_health_start(struct web *web, char why[static 256]);
void web_health_stop(struct web *web);

#endif
