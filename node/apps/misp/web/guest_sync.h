/* guest_sync: the routes of the guests' port: what a MISP server asks of another when it tests, pulls and pushes, and block lists.
   They follow MISP 2.5.57 and 3.0.2: app/Lib/Tools/ServerSyncTool.php, and the pull and push of app/Model/Server.php. */
#ifndef NODE_MISP_GUEST_SYNC_H
#define NODE_MISP_GUEST_SYNC_H

#include "node/formats/json/jsontree.h"
#include "node/web/guest_call.h"

bool guest_sync_takes(const struct web_request *request);
size_t guest_sync_body_max(const struct web_request *request);
enum MHD_Result guest_sync(struct web_request *request);

/* --- for the routes --- */

#define GUEST_JSON "application/json; charset=UTF-8"

struct guest_asked {
    struct web_request *request;
    const char *rest;     /* of the path, behind the route's own part */
    struct jsontree tree; /* the body of a POST */
    uint32_t root;        /* 0: it was empty */
};
/* 0: there is none. */
static inline uint32_t guest_member(const struct guest_asked *asked, uint32_t object, const char *key) {
    const bool has = object != 0 && jsontree_at(&asked->tree, object)->kind == JSONTREE_OBJECT;
    return has ? jsontree_member(&asked->tree, object, bytes_of_text(key)) : 0;
}
/* Takes the body over. */
enum MHD_Result guest_answer(struct web_request *request, struct buf *body);
enum MHD_Result guest_failed(struct web_request *request, enum err err);

/* guest_pull.c */
enum MHD_Result guest_index(struct guest_asked *asked);
enum MHD_Result guest_view(struct guest_asked *asked);
enum MHD_Result guest_lists(struct guest_asked *asked);

/* guest_push.c */
enum MHD_Result guest_exists(struct guest_asked *asked);
enum MHD_Result guest_wanted(struct guest_asked *asked);
enum MHD_Result guest_push(struct guest_asked *asked);

#endif
