/* ledger_scan: searches all stored texts for a name or value: objects, alerts, requests for information and their answers. The scan
   runs in bounded steps because it may have to read much of the store; text_index.h tells what it can pass over. */
#ifndef NODE_LEDGER_SCAN_H
#define NODE_LEDGER_SCAN_H

#include "node/control/bodies.h"
#include "node/store/store.h"
#include "node/formats/stix/particular_terms.h"

/* A pseudo-kind of value, which no observable has. A query for values (ASK_SUBJECT) uses it to ask for one step of a full-text
   scan. The value is then the position to start at (8 bytes), followed by the search term. The reply has four counts: matches in
   this step, 0, the next position (0: the scan is complete), and the number of objects and messages read. */
#define LEDGER_SCAN_KIND       255
#define LEDGER_SCAN_HEAD_BYTES 8

struct client;
struct engine;
struct frame;

/* Builds the value list of a query that scans for `value` from position `cursor` on. The result points into `out`. */
struct schema_list ledger_scan_question(struct buf *out, uint64_t cursor, struct bytes value);
/* True if a query's list of values encodes a request to scan the texts of all stored objects. If so, sets `question` to the scan's
   start position and search term. */
bool ledger_scan_asked(struct bytes *question, const struct schema_list *values) MUST_USE;

/* One bounded step of a full-text scan. `take` gets each object or message whose text mentions the value; `take` must not read
   another page. */
struct ledger_scan {
    void (*take)(void *context, const struct page_head *head, uint64_t cursor, struct bytes encoded);
    void *context;
    struct bytes value; /* the search term */
    uint64_t found, read, next;
};

/* Runs one bounded step of a scan of the stored objects' texts; `question` holds the scan's start position and search term.
   ERR_FORMAT: `question` is malformed. */
enum err ledger_scan_turn(struct engine *engine, struct bytes question, struct ledger_scan *scan);
/* Ends a request for one step of a full-text scan: sends the client the numbers of matches and of objects read, and the next
   position; or sends `err` if that is an error. */
enum err ledger_scan_answer(struct client *client, uint64_t tag, const struct ledger_scan *scan, enum err err);
/* Records the full-text search in the ledger, if this step of the scan found something. */
void ledger_scan_looked(struct engine *engine, struct client *client, const char *command, const struct ledger_scan *scan);

/* Runs one bounded step of a full-text scan over the store, and sends the client an ANSWER_HELD frame for each match. */
enum err ledger_scan(struct engine *engine, struct client *client, const struct frame *frame, struct bytes question);

/* The object in a share, or else the item itself. False: the share cannot be read. */
bool ledger_original(struct item *out, const struct item *item) MUST_USE;
/* The human-readable text of an item: an object's text, the inner text of a re-shared object, or the wording of a request or its
   answer; never a file's content. Returns views into the item or into `scratch`.
   Empty: a message between nodes that no person wrote. */
struct bytes ledger_words(const struct item *item, struct buf *scratch);
/* Searches the item's human-readable text (ledger_words), and the persons that the item describes, for the wanted name or value. */
struct particular_match ledger_match(const struct person_wanted *wanted, const struct item *item, struct buf *scratch);

#endif
