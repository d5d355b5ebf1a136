/* module: one part of the engine. The main loop, start-up and shutdown call all modules in one order
   (node/engine/modules.c). A folder of the engine calls only folders below it. To reach a module above, lower code announces an
   event here. Every member is optional. */
#ifndef NODE_MODULE_H
#define NODE_MODULE_H

#include "crypto/bytes.h"
#include "gossip/records/label.h"
#include "gossip/records/rank.h"

struct client;
struct engine;
struct epoch;
struct item;
struct matter_visitor;
struct news_desk;
struct page_head;
struct recall;
struct statement_seen;
struct store_batch;
struct dialogue;

/* An object or statement that the current batch adds to the store's pages, whether it was published here or came from the mesh. */
struct arrived {
    const struct page_head *head;
    uint64_t cursor;
    const struct item *item;
};

/* An object that this batch removes from the pages. `author` is the object's author, even if another agency passed it on. */
struct withdrawn {
    const struct page_head *head;
    const uint8_t *author;
    uint64_t cursor;
    const struct item *item;
    unsigned cause; /* an enum tombstone_cause; 0: not known */
};

/* Describes a state struct that a module declares with the macros of state.h. */
struct module_state {
    /* points to a variable that is set to the index of this module's state in the engine's table of states (struct states); null:
       the module has no state */
    size_t *slot;
    size_t bytes; /* size of the state; 0: the module allocates and frees it itself */
};

/* A module's state in the engine, and in each connection (node/engine/base/runtime/state.h). */
#define STATE(name)      .state = {&name##_slot, sizeof *name##_of(NULL)}
#define LATE_STATE(name) .state = {&name##_slot, 0}
#define CLIENT(name)     .client = {&name##_slot, sizeof *name##_of(NULL)}

struct module {
    const char *name;
    /* Of an application's module: the module that it follows, of the core or of a lower application. Null: the row above. */
    const char *behind;
    struct module_state state; /* the module's state, one per engine */
    /* called at start-up, before the engine enters its sandbox, for work that the sandbox would not allow */
    enum err (*prepare)(struct engine *engine);
    /* loads the module's state; called at start-up, once the store is open and the gossip core knows the stored logs */
    enum err (*load)(struct engine *engine);
    void (*free)(struct engine *engine); /* called at shutdown, even if `load` was not called */
    void (*work)(struct engine *engine); /* once a round of the loop: a bounded piece of work, if there is any */
    /* The monotonic time at which the loop has to run a round at the latest; UINT64_MAX: any time. Asked before each wait.
       `work` may call engine_wake_at instead. */
    uint64_t (*due_ms)(const struct engine *engine);
    /* returns true if the module has work left, so that the engine's loop starts its next round without waiting */
    bool (*busy)(const struct engine *engine);
    void (*stored)(struct engine *engine, uint64_t ticket); /* called when the commit `ticket` is durable */
    /* Called for each item of a page that is being added to the store; after the page's last item, the module's function
       `page_arrived` is called once. Both functions may write to `batch`, but must not commit it or wait for the store (see
       statement_handler). */
    void (*arrived)(struct engine *engine, struct store_batch *batch, const struct arrived *object);
    /* A search of the whole store (recall/ends/ending.h) has found this item. The module makes up for what it has missed. */
    void (*found)(struct engine *engine, struct store_batch *batch, const struct arrived *object);
    void (*page_arrived)(struct engine *engine, struct store_batch *batch);
    void (*withdrawn)(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
    /* The same for an object that is no longer shown, but stays in its page. `withdrawn` follows when it is removed. */
    void (*hidden)(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
    /* Called after a recall of objects in a block of node `node_id` was carried out. */
    void (*recalled)(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);
    /* Called once it is known whether this node can decrypt the epoch. */
    void (*epoch_known)(struct engine *engine, const struct epoch *epoch);
    /* Called when pins, keys or rosters have changed, so that readers which were chosen before may be wrong. */
    void (*trust_changed)(struct engine *engine);
    /* Gets the key process's answer to a frame that was sent with this tag (enum key_tag). Null: it has refused to sign. */
    unsigned key_tag;
    void (*key_signed)(struct engine *engine, uint64_t ticket, const uint8_t *signature);
    const struct pass *pass; /* shows the module what an earlier release has stored (migrations/passes.h) */
    /* describes the state that the module keeps for each connection to the control socket */
    struct module_state client;
    void (*left)(struct engine *engine, struct client *client); /* called when a control socket connection has closed */
    /* Reports all open matters from the module's own state (matter.h). Called often: it must read only memory, not the disk. */
    void (*matters)(struct engine *engine, const struct matter_visitor *visitor);
    /* Offers the module's news for one user (news_lead.h). It too must read only memory. */
    void (*news)(struct news_desk *desk);
};

/* Called once for each received statement, on the engine's thread, while the batch that stores the statement's page is built. The
   handler's writes to `batch` become durable with the page, or not at all. The handler must not commit the batch or wait for the
   store. Its writes cannot be read back until the commit has completed. It may call statement_publish with this batch. */
typedef void statement_handler(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen);

/* Who gets an item (ownlog/node_levels.h). */
enum level_reach {
    GOES_TO_FULL,
    GOES_TO_ALL /* basic nodes too: it is or carries an object or an ending, or those do not arrive without it */
};

/* A type of signed message between nodes (ownlog/statement.h), and its handler. */
struct message_type {
    const char *type;
    statement_handler *take;
    /* a message of this type may also arrive directly from a peer over their link, instead of in a signed log entry; it then has no
       signature of its own (ownlog/say.h) */
    bool over_link;
    enum level_reach reach;
};

/* May a statement that was allowed on the grounds `queued` go to this agency now? OK adds today's grounds to `cause`.
   ERR_DENIED: it never goes there. ERR_BUSY: it waits. */
struct ledger_basis;
struct statement;
typedef enum err statement_judge(struct engine *engine, const struct item *statement, const uint8_t *reader,
                                 const struct ledger_basis *queued, struct ledger_basis *cause);

/* The tables of modules and of message types. Each ends with a row whose name or type is null. */
struct modules {
    const struct module *table;
    const struct message_type *messages;
    const struct dialogue *const *dialogues; /* exchange/dialogue.h; ends with null */
    statement_judge *judge;
    /* The name that an agency which is not pinned gives itself, in a card that a partner has sent. False: there is none. */
    bool (*stranger_name)(const struct engine *engine, const uint8_t *agency_id, char *name);
    struct rank (*rank)(struct engine *engine, const struct item *statement); /* of the object that it carries */
    /* The judge of what leaves (publish/outgoing.h). */
    enum err (*statement_goes)(struct engine *engine, const struct statement *statement);
    bool (*reason_goes)(struct engine *engine, struct bytes reason, enum tlp tlp, struct bytes readers);
    /* The `arrived` of those modules that have one, up to a null: each object would otherwise go through the whole table. */
    const typeof(((struct module *)NULL)->arrived) *hearers;
};

/* Loops over all modules, in their order. `modules` may be null. */
#define EACH_MODULE(module, modules)                                                                                               \
    for (const struct module *module = (modules) ? (modules)->table : nullptr; module && module->name; module++)

/* Assigns each module's state its index in struct states, and allocates the state, zeroed. */
enum err modules_new(struct engine *engine, const struct modules *modules);
/* modules_prepare calls each module's `prepare` callback, and modules_load each module's `load` callback. Both stop at the first
   callback that fails. */
enum err modules_prepare(struct engine *engine);
enum err modules_load(struct engine *engine);
void modules_free(struct engine *engine);                               /* frees the modules' resources */
void modules_end(struct engine *engine, const struct modules *modules); /* frees the states from modules_new */
/* Allocate the modules' states for a new connection, and free them at its end. */
enum err modules_client_new(const struct modules *modules, struct client *client);
void modules_client_end(const struct modules *modules, struct client *client);
void modules_client_left(struct engine *engine, struct client *client);
void modules_round_begin(struct engine *engine); /* forgets what engine_wake_at was told in the round before */
void modules_work(struct engine *engine);        /* calls each module's `work`; stops early if the engine is stopping */
/* the earliest monotonic time at which a module has work due; 0 if a module is busy */
uint64_t modules_due_ms(const struct engine *engine);
void modules_stored(struct engine *engine, uint64_t ticket);
void modules_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void modules_found(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void modules_page_arrived(struct engine *engine, struct store_batch *batch);
void modules_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void modules_hidden(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void modules_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);
void modules_epoch_known(struct engine *engine, const struct epoch *epoch);
void modules_key_signed(struct engine *engine, unsigned key_tag, uint64_t ticket, const uint8_t *signature);
void modules_trust_changed(struct engine *engine);
void modules_matters(struct engine *engine, const struct matter_visitor *visitor);
void modules_news(struct news_desk *desk);

#endif
