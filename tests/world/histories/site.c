#include "tests/world/histories/site.h"

#include "node/control/requests_processes.h"
#include "node/engine/server.h"
#include "node/process/proc_spawn.h"
#include "node/web/web_state.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ENGINE_MS 30000

/* --- in place of libmicrohttpd --- */

struct MHD_Connection {
    char authorization[160];
    struct site_query query;
    union MHD_ConnectionInfo guest;
    struct site_answer *answer;
};

struct MHD_Response {
    struct site_answer answer;
    uint64_t size; /* of a body that is read in blocks */
    MHD_ContentReaderCallback read;
    MHD_ContentReaderFreeCallback release;
    void *context;
};

struct MHD_Daemon {
    MHD_AccessHandlerCallback handle;
};

static struct MHD_Daemon server;

struct MHD_Daemon *MHD_start_daemon(unsigned flags, uint16_t port, MHD_AcceptPolicyCallback accept, void *accept_context,
                                    MHD_AccessHandlerCallback handle, void *context, ...) {
    (void)flags;
    (void)port;
    (void)accept;
    (void)accept_context;
    (void)context;
    server.handle = handle;
    return &server;
}

void MHD_stop_daemon(struct MHD_Daemon *stopped) { stopped->handle = NULL; }

const char *MHD_lookup_connection_value(struct MHD_Connection *connection, enum MHD_ValueKind kind, const char *key) {
    if (kind == MHD_GET_ARGUMENT_KIND && strcmp(key, "after") == 0) return connection->query.after;
    if (kind == MHD_GET_ARGUMENT_KIND && strcmp(key, "added_after") == 0) return connection->query.added_after;
    if (kind == MHD_GET_ARGUMENT_KIND) return strcmp(key, "subscription") == 0 ? connection->query.subscription : NULL;
    return strcmp(key, "Authorization") == 0 ? connection->authorization : strcmp(key, "Accept") == 0 ? "*/*" : NULL;
}

int MHD_get_connection_values(struct MHD_Connection *connection, enum MHD_ValueKind kind, MHD_KeyValueIterator visit,
                              void *context) {
    const struct site_query query = kind == MHD_GET_ARGUMENT_KIND ? connection->query : (struct site_query){0};
    if (query.after) (void)visit(context, kind, "after", query.after);
    if (query.subscription) (void)visit(context, kind, "subscription", query.subscription);
    if (query.added_after) (void)visit(context, kind, "added_after", query.added_after);
    return (query.after != NULL) + (query.subscription != NULL) + (query.added_after != NULL);
}

const union MHD_ConnectionInfo *MHD_get_connection_info(struct MHD_Connection *connection, enum MHD_ConnectionInfoType type, ...) {
    return type == MHD_CONNECTION_INFO_SOCKET_CONTEXT ? &connection->guest : NULL;
}

struct MHD_Response *MHD_create_response_from_buffer(size_t size, void *data, enum MHD_ResponseMemoryMode mode) {
    struct MHD_Response *response = calloc(1, sizeof *response);
    assert(response);
    buf_put_raw(&response->answer.body, data, size);
    buf_put_u8(&response->answer.body, 0);
    if (mode == MHD_RESPMEM_MUST_FREE) free(data);
    return response;
}

struct MHD_Response *MHD_create_response_from_callback(uint64_t size, size_t block_size, MHD_ContentReaderCallback read,
                                                       void *context, MHD_ContentReaderFreeCallback release) {
    struct MHD_Response *response = malloc(sizeof *response);
    (void)block_size;
    assert(response);
    *response = (struct MHD_Response){.size = size, .read = read, .release = release, .context = context};
    return response;
}

static void body_read(struct MHD_Response *response) {
    struct buf *body = &response->answer.body;
    char block[4096];
    for (ssize_t got;
         body->size < response->size && (got = response->read(response->context, body->size, block, sizeof block)) > 0;)
        buf_put_raw(body, block, (size_t)got);
    buf_put_u8(body, 0);
}

enum MHD_Result MHD_add_response_header(struct MHD_Response *response, const char *name, const char *value) {
    if (strcmp(name, "X-Comity-Position") == 0 || strcmp(name, "X-TAXII-Date-Added-Last") == 0)
        (void)snprintf(response->answer.position, sizeof response->answer.position, "%s", value);
    return MHD_YES;
}

enum MHD_Result MHD_queue_response(struct MHD_Connection *connection, unsigned status, struct MHD_Response *response) {
    if (response->read) body_read(response);
    *connection->answer = response->answer;
    connection->answer->status = status;
    return MHD_YES;
}

void MHD_destroy_response(struct MHD_Response *response) {
    if (response->release) response->release(response->context);
    free(response);
}

/* --- in place of the parent and of the web process's main thread --- */

static void link_make(struct world_node *node, struct link *link) {
    uint8_t body[5] = {ROLE_WEB};
    int fds[2];
    enum err err = proc_pair(fds);
    assert(err == OK);
    server_link(node->engine, &(struct frame){.fd = fds[1], .body = bytes_of(body, sizeof body)});
    channel_init(&link->channel, fds[0]);
}

static enum err watch_take(void *context, const struct frame *frame) {
    struct web *web = context;
    struct told_newest newest;
    size_t line;
    if (frame->type == FRAME_ANSWER_TOKENS) return tokens_parse(&web->tokens, frame->body, &line);
    if (!told_newest_read(&newest, frame->body)) return ERR_FORMAT;
    web->newest_cursor = newest.cursor;
    web->newest_us = newest.added_us;
    web->newest_gone = newest.gone;
    web->news++;
    return OK;
}

void site_get(struct world_node *node, const char *token, const char *path, struct site_query query, struct site_answer *answer) {
    struct MHD_Connection connection = {.query = query, .answer = answer};
    struct web *web = calloc(1, sizeof *web);
    void *request = NULL;
    char why[256];
    assert(web);
    *answer = (struct site_answer){0};
    (void)snprintf(connection.authorization, sizeof connection.authorization, "Bearer %s", token);
    web->clients = calloc(WEB_CLIENTS_MAX, sizeof *web->clients);
    link_pool_init(&web->links, ENGINE_MS, LOG_WEB_LOST);
    web->links.links[web->links.slots.count++].pool = &web->links;
    link_make(node, &web->links.watch);
    link_make(node, &web->links.links[0]);
    enum err err = link_send(&web->links.watch, QUESTION(WATCH, ask_watch, CONTROL_WATCH_TOKENS));
    while (err == OK && web->news == 0) err = link_receive(&web->links.watch, watch_take, web, ENGINE_MS);
    if (err == OK && web->clients && web_http_start(web, why)) {
        connection.guest.socket_context = web_limiter_enter(web->door, web->links.watch.channel.fd, 0, 0);
        for (int call = 0; call < 2 && !answer->status; call++) /* for the headers, and for the end of the request */
            (void)server.handle(web, &connection, path, "GET", "HTTP/1.1", NULL, &(size_t){0}, &request);
    }
    free(request);
    web_http_stop(web);
    link_pool_close(&web->links);
    tokens_free(&web->tokens);
    free(web->clients);
    free(web);
}
