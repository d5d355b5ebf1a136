/* principals: maps a process's claim ("for the owner of this token") to the rights that the node's own files grant. The engine
   reads the files, not the requesting process. So a compromised process can reach only the data that its tokens, clients or hooks
   may see. */
#ifndef NODE_PRINCIPALS_H
#define NODE_PRINCIPALS_H

#include "node/engine/base/runtime/principal.h"
#include "node/engine/base/runtime/state.h"

struct engine;
struct client;
struct frame;

/* The contents of DIR/web.tokens and DIR/live.clients, and the running hooks. */
struct principals;

void principals_free(struct engine *engine);
/* Reloads the access tokens from DIR/web.tokens. `told` receives a copy of the tokens for the web process, in which each token's
   hash is replaced by an identifier that grants no access (token_mark). If the file cannot be read, no token is accepted. */
void principals_tokens(struct engine *engine, struct buf *told);
void principals_clients(struct engine *engine, struct buf *told);
enum err principals_guests(struct engine *engine); /* reads DIR/guests */
/* Called when the parent starts a hook process: takes the hooks' rights from these settings
   (node/hook/settings/hook_settings.h). Empty: there are no hooks any more. */
void principals_hooks(struct engine *engine, struct bytes settings);
/* The running hook of this name; null: none. */
const struct hook *principals_hook(const struct engine *engine, struct bytes name);
const struct hook *principals_hook_at(const struct engine *engine, size_t index); /* null: there are no more */
struct scope principals_hook_scope(const struct engine *engine, const struct hook *hook);

struct token;
unsigned token_withheld(const struct token *token); /* bits of enum gets */
void principal_of_token(struct engine *engine, struct principal *out, const struct token *token);
/* The tokens and live clients that the web and live processes were last given. Null or empty without such a process. */
const struct tokens *principals_token_list(const struct engine *engine);
const struct live_clients *principals_client_list(const struct engine *engine);

/* Sets the client's principal to the process at the other end of the connection. */
void principal_of_process(struct engine *engine, struct client *client);
struct user;
void principal_of_user(struct engine *engine, struct principal *out, const struct user *user);
/* Handles FRAME_ASK_AS, by which a process names the principal for whom it makes its following requests. An unknown or removed
   principal may make no request. */
void principal_ask(struct engine *engine, struct client *client, const struct frame *frame);

/* The guest for whom the principal acts, if it is admitted now: its key stands, this node serves it, and it is not suspended. */
struct guest_row;
const struct guest_row *principal_guest(const struct engine *engine, const struct principal *principal);

/* May the client fetch from the subscription `name`, which delivers through the output channel `exit`? */
bool principal_takes(const struct engine *engine, const struct client *client, struct bytes name, enum policy_exit exit);
/* May the principal publish to these recipients with labels up to `tlp`? Returns null if so, else the reason. */
const char *principal_sends(const struct engine *engine, const struct client *client, bool to_all, const struct bytes *names,
                            size_t count, enum tlp tlp);
/* May the principal see this item, which this node published? Only then may the principal recall it. */
struct item;
bool principal_sees(const struct principal *principal, const struct item *item);

MODULE_LATE_STATE(principals);

/* Does the client act for a token that may report sightings? */
bool principal_sights(const struct engine *engine, const struct client *client);
/* Is the agency with this name among the recipients of the principal's token? The empty name stands for everybody. */
bool principal_addresses(const struct engine *engine, const struct principal *principal, struct bytes name);

#endif
