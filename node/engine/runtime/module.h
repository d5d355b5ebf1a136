/* module: one part of the engine. modules.c lists all of them, and is the only file that names them all: the loop, the start and the end walk
   over that list. A folder of the engine calls only folders below it; where something below has to reach a module above, it announces an event
   here. Every member is optional; modules are called in the order of the list. */
#ifndef NODE_MODULE_H
#define NODE_MODULE_H

#include "crypto/bytes.h"

struct client;
struct engine;
struct epoch;
struct item;
struct matter_visitor;
struct page_head;
struct recall;
struct statement_seen;
struct store_batch;

/* An object is leaving the pages with this batch. `author`: of the object, which may have come by way of another agency. */
struct withdrawn {
    const struct page_head *head;
    const uint8_t *author;
    uint64_t cursor;
    const struct item *item;
};

/* A struct that a module declares by state.h. */
struct module_state {
    size_t *slot; /* null: the module has none */
    size_t bytes; /* 0: the module allocates and frees it */
};

struct module {
    const char *name;
    struct module_state state;                              /* in the engine */
    enum err (*prepare)(struct engine *engine);             /* at the start: what needs more than the sandbox allows */
    enum err (*load)(struct engine *engine);                /* at the start: the store is open, the core knows its logs */
    void (*free)(struct engine *engine);                    /* also without load */
    void (*work)(struct engine *engine);                    /* once a round of the loop: a bounded piece of work, if there is any */
    void (*stored)(struct engine *engine, uint64_t ticket); /* this commit is durable */
    void (*withdrawn)(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
    /* A recall of objects in a block of this node was carried out. */
    void (*recalled)(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);
    void (*epoch_known)(struct engine *engine, const struct epoch *epoch); /* it can be read here, or not */
    struct module_state client;                                            /* in each connection to the control socket */
    void (*left)(struct engine *engine, struct client *client);            /* that connection is gone */
    /* Tells of all that waits for a person, from the module's own state (matter.h). Asked often: a look at memory, not at the disk. */
    void (*matters)(struct engine *engine, const struct matter_visitor *visitor);
};

/* Called once for each, on the engine's thread, while the batch that stores its page is made: what the handler puts into `batch` becomes
   durable with the page, or not at all. It must not commit the batch nor wait for the store; what was put into it is not read back
   before the commit has completed. It may call statement_publish with this batch. */
typedef void statement_handler(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);

/* A signed message between nodes (ownlog/statement.h), and the function that takes it. */
struct message_type {
    const char *type;
    statement_handler *take;
    bool over_link; /* it may come over a link, without a signature of its own (ownlog/say.h) */
};

/* Both lists end with a row without a name or type. */
struct modules {
    const struct module *list;
    const struct message_type *messages;
};

/* Numbers the slots and allocates each state, zeroed. */
enum err modules_new(struct engine *engine, const struct modules *modules) MUST_USE;
/* Both stop at the first that fails. */
enum err modules_prepare(struct engine *engine) MUST_USE;
enum err modules_load(struct engine *engine) MUST_USE;
void modules_free(struct engine *engine);                               /* what they hold */
void modules_end(struct engine *engine, const struct modules *modules); /* what modules_new made */
/* A connection begins: the module's structs of it; and ends. */
enum err modules_client_new(const struct modules *modules, struct client *client) MUST_USE;
void modules_client_end(const struct modules *modules, struct client *client);
void modules_client_left(struct engine *engine, struct client *client);
void modules_work(struct engine *engine); /* until the engine stops */
void modules_stored(struct engine *engine, uint64_t ticket);
void modules_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void modules_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);
void modules_epoch_known(struct engine *engine, const struct epoch *epoch);
void modules_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
