/* table: the one table of constituents. A national team has 200 hospitals and ministries without a node. The table says which
   networks, AS numbers and domains are whose. It routes the agency's own findings, limits the constituents' tokens, and makes a
   partner's indicator on one of them news.

   Each constituent is a shared setting (siblings/constituent_grants.h), of which this file keeps a copy for look-ups
   (policy/constituents.h). table_ask.c changes one constituent, and table_load.c all. links.h has what constituents get. */
#ifndef NODE_CONSTITUENTS_TABLE_H
#define NODE_CONSTITUENTS_TABLE_H

#include "node/apps/victims/engine/constituents/table_journal.h"
#include "node/apps/victims/requests.h"
#include "node/base/hashtable.h"
#include "node/engine/base/policy/constituents.h"

struct client;
struct store_batch;

struct constituents_watch {
    uint64_t grants_seen;
    uint64_t settle_ms; /* monotonic time at which a sibling's changes count as complete; 0: none has come */
    uint64_t reads;     /* counts the changes of the table */
    uint64_t stamp;     /* a hash of all rows; any odd number after a change at this node */
    uint64_t patches;   /* the rows that were changed in place since the table was made */
    struct constituents_journal journal;
};
MODULE_STATE(constituents_watch);

enum err constituents_open(struct engine *engine);
void constituents_close(struct engine *engine);
void constituents_work(struct engine *engine);
/* Makes the table of the stored rows. Call it after constituent_say. */
enum err constituents_read(struct engine *engine);
/* Takes over a finished table whose changes are in the journal. */
void constituents_replace(struct engine *engine, struct constituents *table);

/* The name as a C string, for the ledger. */
const char *constituent_name_text(char out[static CONSTITUENT_NAME_BYTES_MAX + 1], const struct constituent *row);
/* Sets the serial of a row that is to be stored, and never lowers `unlinked`. */
void constituent_continue(struct engine *engine, struct constituent *row);
/* Stores an encoded row, of which the caller tells the table. */
enum err constituent_line_say(struct engine *engine, struct store_batch *batch, uint64_t id, struct bytes text);
/* Stores the row with this id, after constituent_continue; null removes it. */
enum err constituent_say(struct engine *engine, struct store_batch *batch, const struct client *client, uint64_t id,
                         struct constituent *row);
/* The same in a batch of its own, and the table has the change. */
enum err constituent_change(struct engine *engine, const struct client *client, uint64_t id, struct constituent *row);

/* --- for requests. An error comes with its message --- */

/* The table decides who sees findings up to TLP:AMBER of any group, so it is only for those who see all of that themselves. */
enum err constituents_allowed(struct client *client);
/* Checks that too. Null: *err has its message. */
const struct constituent *constituent_asked(struct engine *engine, struct client *client, struct bytes name, enum err *err);
/* `place` names the row in a refusal. */
enum err constituent_of_ask(struct constituent *out, struct client *client, const struct ask_constituent *ask, struct bytes place,
                            struct arena *arena);
/* Refuses a claim that two constituents make. */
enum err constituents_refuse_equal(struct client *client, const struct constituent *one, const struct constituent *other,
                                   const struct route_scope *scope);

/* The rows of a file that a client has sent so far. */
struct constituents_upload {
    struct constituents table;
    size_t bytes;
    struct hashtable joined; /* the ids of those that are made of rows with different contacts */
    enum { LOAD_RESTS, LOAD_CHECKS, LOAD_RESTS_AGAIN, LOAD_TAKES, LOAD_ANSWERS } step; /* in the next round */
    bool loads;
    uint64_t removals, joins; /* that the load may make */
    struct buf answer;        /* which waits for the journal */
};
CLIENT_STATE(constituents_upload);
void constituents_upload_left(struct engine *engine, struct client *client);

#endif
