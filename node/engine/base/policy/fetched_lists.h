/* fetched_lists: the lists that this node fetches, and what each one's process may write. The recipients are kept by their ids, so
   an agency or group that gets one of their names later receives nothing. The rows belong to this node alone. */
#ifndef NODE_FETCHED_LISTS_H
#define NODE_FETCHED_LISTS_H

#include "node/control/requests_fetcher.h"
#include "node/engine/base/runtime/principal.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/state.h"

#define FETCHED_LISTS_MAX 128

struct ask_publish;

struct fetched_list {
    char name[FIELDS_NAME_BYTES_MAX + 1];
    struct fetcher_wish wish;
    struct bytes agencies, group; /* the recipients' ids; both empty: this agency alone */
    uint8_t key[FETCHER_KEY_BYTES];
    struct fetcher_seen seen;
    /* Wall times of the last attempt, of the last one that worked, of the last one with new content, and of the last edition,
       which may have repeated the one before. 0: never. */
    uint64_t tried_ms, checked_ms, changed_ms, published_ms;
    uint64_t pause_ms; /* from tried_ms to the next attempt */
    uint64_t runs;     /* attempts that have ended */
    uint64_t failures; /* in a row */
    bool certain;      /* the next edition counts, however little is left in it */
    char error[FETCHER_ERROR_BYTES];
    bool error_quotes; /* the error arose from the content, and may repeat some of it */
    uint64_t objects;  /* of the last edition that was taken */
    /* The account of the last edition that was read, taken or not, and of the last download. */
    uint64_t refused;
    char refusal[FETCHER_ERROR_BYTES];
    uint64_t ended;
    struct fetcher_remarks downloading, reading;
    /* A list that an earlier release has read by a guess keeps that reading as a layout. A matter says so while it is KEPT. */
    enum { FETCHED_GUESSED, FETCHED_KEPT, FETCHED_SETTLED } columns;
};
SCHEMA_FOR(fetched_list);

struct fetched_lists {
    struct records rows;
    char running[FIELDS_NAME_BYTES_MAX + 1]; /* the list of the job under way; "": none */
    uint8_t ticket[FETCHER_KEY_BYTES];
    uint64_t client; /* the number of the connection that has shown the ticket; 0: none has */
};
MODULE_STATE(fetched_lists);

enum err fetched_lists_load(struct engine *engine);
void fetched_lists_free(struct engine *engine);

/* Views of `out` live until the row changes. fetched_list_find returns the row's index, or SIZE_MAX. */
bool fetched_list_at(const struct engine *engine, size_t index, struct fetched_list *out);
size_t fetched_list_find(const struct engine *engine, struct bytes name, struct fetched_list *out);
/* Is this author a list for self that this node takes from a MISP server? */
bool fetched_list_is_misp(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES]);
/* Stores the row at `index`, or with SIZE_MAX as a new one. */
enum err fetched_list_keep(struct engine *engine, size_t index, const struct fetched_list *list);

/* Reads the operator's recipients into `ids`, to which `list` then points. Returns a name that is unknown, if any. */
struct bytes fetched_list_to_read(const struct engine *engine, struct bytes to, struct buf *ids, struct fetched_list *list);
/* The recipients as `--to` takes them; a group by its id if `exact`. Partners that are no longer pinned are left out. */
void fetched_list_to(const struct engine *engine, const struct fetched_list *list, bool exact, char out[static FETCHER_TEXT_BYTES]);

/* Gives a fetch process's connection the rights of the job under way, if `ticket` is that job's. */
void fetched_list_principal(struct engine *engine, struct client *client, struct bytes ticket);
/* Why this fetch process may not begin this publication; null: it may. */
const char *fetched_list_refuses(const struct engine *engine, const struct client *client, const struct ask_publish *ask);
/* May this fetch process begin this notification? */
bool fetched_list_notifies(const struct engine *engine, const struct client *client, struct bytes group, struct bytes source,
                           enum tlp tlp);

#endif
