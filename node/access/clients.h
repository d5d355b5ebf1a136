/* clients: the clients that may follow the live feed: names, CURVE keys and read permissions, as the lines of DIR/live.clients.
   Pure.
   A line has these tab-separated fields: name, public key (Z85), label, expiry (milliseconds, 0: none), subscriptions
   (comma-separated names, or "*" for all). Lines that begin with "# " are comments.

   A further field would make the whole file invalid at a sibling of release 0.6.0. So what a client gets by name (gets.h) stands
   among its subscriptions, as "_gets.tasks", and "_all" then replaces "*". To such a sibling these are subscriptions that it
   lacks. */
#ifndef NODE_CLIENTS_H
#define NODE_CLIENTS_H

#include "node/access/gets.h"
#include "node/access/rights.h"
#include "node/curve/curve_key.h"
#include "node/base/fields.h"

#define LIVE_CLIENTS_MAX            1024
#define LIVE_CLIENTS_FILE_BYTES_MAX (1024 * 1024)
#define LIVE_SUBSCRIPTIONS_MAX      64 /* that one client may be bound to */
#define LIVE_GETS_PREFIX            "_gets."
#define LIVE_ALL                    "_all"

struct live_client {
    struct bytes name; /* fields_name_valid */
    uint8_t key[CURVE_KEY_BYTES];
    enum tlp label_max;         /* CLEAR to AMBER_STRICT */
    uint64_t expires_ms;        /* 0: no end */
    struct bytes subscriptions; /* the field as it is stored: "*", or valid names with commas between */
};

/* Sorted by key, no name and no key twice. Views point into `text`, which is owned. */
struct live_clients {
    struct live_client *items;
    size_t count;
    struct buf text;
};

/* ERR_SYNTAX with the number of the bad line, ERR_EXISTS (a name or key stands twice; line 0), ERR_LIMIT, ERR_MEMORY; release with
   live_clients_free, also after an error. */
enum err live_clients_parse(struct live_clients *out, struct bytes file, size_t *line) MUST_USE;
void live_clients_free(struct live_clients *clients);
void live_client_write(struct buf *out, const struct live_client *client); /* one line */

/* Null when nobody has it. */
const struct live_client *live_clients_of_key(const struct live_clients *clients, const uint8_t key[static CURVE_KEY_BYTES]);
const struct live_client *live_clients_of_name(const struct live_clients *clients, struct bytes name);

/* Is this a list of subscriptions as a line holds it? */
bool live_subscriptions_valid(struct bytes text);
bool live_client_follows(const struct live_client *client, struct bytes subscription);

unsigned live_client_gets(const struct live_client *client);
/* Appends the field `subscriptions` with `gets` in place of those that it has. With 0, that is the list as an operator writes
   it. */
void live_subscriptions_put(struct buf *out, struct bytes subscriptions, unsigned gets);
/* The kind that this name of the field gives; 0: it is a subscription. */
unsigned live_gets_named(struct bytes name);

#endif
