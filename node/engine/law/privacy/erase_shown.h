/* erase_shown: an erasure that a console user orders. It takes only what its preview has shown.

   Say the officer chooses a person's record. The preview runs the erasure's own search (erase.h) without changing anything, and
   lists the record, its photograph and a request about it, each with a mark. The order carries these marks, and nothing without
   one is erased: neither what the user may not see, nor what arrives while a second person is awaited. Marks are keyed hashes, so
   only a preview gives them. erase_order.h answers the requests, and checks first that the choice is about the person. */
#ifndef NODE_ERASE_SHOWN_H
#define NODE_ERASE_SHOWN_H

#include "gossip/codec/schema.h"
#include "gossip/records/item.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/person.h"

struct ask_privacy;
struct client;
struct engine;
struct erasure_thing;
struct mentions;
struct privacy_search;

/* Whom the item names. The numbers that the search has found are the person's own; it may be null. */
void erase_shown_mentions(struct mentions *out, const struct engine *engine, const struct privacy_search *search,
                          const struct person_wanted *wanted, const struct item *item);
/* Writes the keys that tell a person what the item is, and whom else it names, into an open map. */
void erase_shown_describe(struct buf *out, const struct engine *engine, struct client *client, const struct person_wanted *wanted,
                          const struct item *item);

/* For the second person: appends the preview's rows for this order. An error means that the client cannot confirm it, and says
   why. */
enum err erase_shown_rows(struct engine *engine, struct client *client, const struct ask_privacy *ask, struct document_rows *rows);

/* Ends the client's request with the preview of this choice. */
enum err erase_shown_preview(struct engine *engine, struct client *client, const struct ask_privacy *ask);
/* Visits what the order would take, perhaps several times, and changes nothing. An error refuses the order. */
typedef void erasure_taken(void *context, const struct erasure_thing *thing);
enum err erase_shown_try(struct engine *engine, struct client *client, const struct ask_privacy *ask, erasure_taken *taken,
                         void *context);
/* Erases what the order's marks stand for, and the value in the ledger's rows `looks`. */
enum err erase_shown_carry_out(struct engine *engine, struct client *client, const struct ask_privacy *ask,
                               struct schema_list looks);

#endif
