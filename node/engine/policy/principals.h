/* principals: from a process's word ("for the owner of this token") to what the node's own files say that one may see and do. The files are read
   here, not in the process that asks: one that was taken over reaches what its tokens, clients or hooks may see, and nothing else. */
#ifndef NODE_PRINCIPALS_H
#define NODE_PRINCIPALS_H

#include "node/engine/runtime/principal.h"
#include "node/engine/runtime/state.h"

struct engine;
struct client;
struct frame;

/* What stands in DIR/web.tokens, in DIR/live.clients and in the hooks that run. */
struct principals;

void principals_free(struct engine *engine);
/* Reads the file again. `told`: as the web process gets it, with marks instead of hashes (token_mark): these let nobody in. What cannot be read
   permits nobody. */
void principals_tokens(struct engine *engine, struct buf *told);
void principals_clients(struct engine *engine, struct buf *told);
/* The parent starts a hook process with these settings (node/config/hook_settings.h). */
void principals_hooks(struct engine *engine, struct bytes settings);

/* The process of this role has the other end of the connection. */
void principal_of_process(struct engine *engine, struct client *client);
/* FRAME_ASK_AS: for whom it asks from now on. Who is not known here (any more) may ask nothing. */
void principal_ask(struct engine *engine, struct client *client, const struct frame *frame);

/* May the principal take from the subscription of this name, which is for this exit? */
bool principal_takes(const struct engine *engine, const struct client *client, struct bytes name, enum policy_exit exit);
/* May it publish to these, under a label up to this one? Null when it may; else why not. */
const char *principal_sends(const struct engine *engine, const struct client *client, bool to_all, const struct bytes *names,
                            size_t count, enum tlp tlp);
/* May it see this item of the node's own, and so take it back? */
struct item;
bool principal_sees(const struct principal *principal, const struct item *item);

MODULE_LATE_STATE(principals);

#endif
