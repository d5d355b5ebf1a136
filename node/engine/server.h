/* server: the control socket: connections, and the requests that come over them. */
#ifndef NODE_SERVER_H
#define NODE_SERVER_H

#include "crypto/bytes.h"

struct client;
struct engine;
struct frame;

enum err server_init(struct engine *engine);
void server_free(struct engine *engine);
void server_accept(struct engine *engine);
/* Accepts a connection from the web, live or hook process, passed in FRAME_PEER. */
void server_link(struct engine *engine, const struct frame *frame);
/* Handles FRAME_LOGIN, in which the parent reports a local client's login user. */
void server_login(struct engine *engine, const struct frame *frame);
void server_client(struct engine *engine, struct client *client);
void server_progress(struct engine *engine); /* resumes waiting clients after own log entries or received objects were stored */

#endif
