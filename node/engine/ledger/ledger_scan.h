/* ledger_scan: the texts of all that is held, read for a name or value: objects, alerts, requests for information and their answers. In turns, for it reads
   the whole store. */
#ifndef NODE_LEDGER_SCAN_H
#define NODE_LEDGER_SCAN_H

#include "node/control/bodies.h"
#include "node/store/store.h"

/* How the question for values (ASK_SUBJECT) asks for a turn: as a value of this kind, which is no observable's. Its value: the cursor to begin with (8
   bytes), then what is looked for. The answer's counts: found here, 0, the next cursor (0: all was read), objects and messages read. */
#define LEDGER_SCAN_KIND       255
#define LEDGER_SCAN_HEAD_BYTES 8

struct client;
struct engine;
struct frame;

/* Such a question's values; `out` holds them. */
struct schema_list ledger_scan_question(struct buf *out, uint64_t cursor, struct bytes value);
/* Is it one? */
bool ledger_scan_asked(struct bytes *question, const struct schema_list *values) MUST_USE;

/* One turn. `take` gets each object or message whose words tell of the value; it asks for no other page. */
struct ledger_scan {
    void (*take)(void *context, const struct page_head *head, uint64_t cursor, struct bytes encoded);
    void *context;
    struct bytes value; /* that was asked for */
    uint64_t found, read, next;
};

/* ERR_FORMAT: the question is not well formed. */
enum err ledger_scan_turn(struct engine *engine, struct bytes question, struct ledger_scan *scan) MUST_USE;
/* DONE, with the counts, or why not. */
enum err ledger_scan_answer(struct client *client, uint64_t tag, const struct ledger_scan *scan, enum err err) MUST_USE;
/* A row of the ledger, if something was found. */
void ledger_scan_looked(struct engine *engine, struct client *client, const char *command, const struct ledger_scan *scan);

/* A turn for what is held: ANSWER_HELD... */
enum err ledger_scan(struct engine *engine, struct client *client, const struct frame *frame, struct bytes question) MUST_USE;

/* What people read of an item: an object's text, of one that was passed on the text inside, of a request or its answer the words. Views into the item,
   or into `scratch`. Empty: nodes say it to each other, and no person wrote it. */
struct bytes ledger_words(const struct item *item, struct buf *scratch);

#endif
