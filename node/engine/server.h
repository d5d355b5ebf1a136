/* server: the control socket: connections, and the requests that come over them. */
#ifndef NODE_SERVER_H
#define NODE_SERVER_H

#include "crypto/bytes.h"

struct client;
struct engine;
struct frame;

enum err server_init(struct engine *engine) MUST_USE;
void server_free(struct engine *engine);
void server_accept(struct engine *engine);
void server_link(struct engine *engine, const struct frame *frame);  /* FRAME_PEER of an outer role: another connection */
void server_login(struct engine *engine, const struct frame *frame); /* FRAME_LOGIN: the login user of a local client */
void server_client(struct engine *engine, struct client *client);
void server_progress(struct engine *engine); /* resumes waiting clients after drafts were stored or pages arrived */

#endif
