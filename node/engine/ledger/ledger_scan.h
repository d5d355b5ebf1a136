/* ledger_scan: searches all stored texts for a name or value: objects, alerts, requests for information and their answers. The scan
   runs in turns because it reads the whole store. */
#ifndef NODE_LEDGER_SCAN_H
#define NODE_LEDGER_SCAN_H

#include "node/control/bodies.h"
#include "node/store/store.h"

/* A query for values (ASK_SUBJECT) requests a turn with a value of this kind, which no observable uses. The value is the start
   cursor (8 bytes), then the search term. The reply's counts: matches in this turn, 0, the next cursor (0: all was read), objects
   and messages read. */
#define LEDGER_SCAN_KIND       255
#define LEDGER_SCAN_HEAD_BYTES 8

struct client;
struct engine;
struct frame;

/* Builds the values of such a query; `out` holds them. */
struct schema_list ledger_scan_question(struct buf *out, uint64_t cursor, struct bytes value);
/* Are these values a scan query? */
bool ledger_scan_asked(struct bytes *question, const struct schema_list *values) MUST_USE;

/* One turn. `take` gets each object or message whose text mentions the value; `take` must not read another page. */
struct ledger_scan {
    void (*take)(void *context, const struct page_head *head, uint64_t cursor, struct bytes encoded);
    void *context;
    struct bytes value; /* the search term */
    uint64_t found, read, next;
};

/* ERR_FORMAT: the query is malformed. */
enum err ledger_scan_turn(struct engine *engine, struct bytes question, struct ledger_scan *scan) MUST_USE;
/* Sends DONE with the counts, or refuses with the error. */
enum err ledger_scan_answer(struct client *client, uint64_t tag, const struct ledger_scan *scan, enum err err) MUST_USE;
/* Records the query in the ledger, if something was found. */
void ledger_scan_looked(struct engine *engine, struct client *client, const char *command, const struct ledger_scan *scan);

/* Runs one turn over the stored data and sends an ANSWER_HELD for each match. */
enum err ledger_scan(struct engine *engine, struct client *client, const struct frame *frame, struct bytes question) MUST_USE;

/* The human-readable text of an item: an object's text, the inner text of a re-shared object, or the wording of a request or its
   answer. Returns views into the item or into `scratch`. Empty: a message between nodes that no person wrote. */
struct bytes ledger_words(const struct item *item, struct buf *scratch);

#endif
