/* The addresses of the MISP feed and of MISP's API, and those of the guests' port. */
#include "node/apps/misp/web/web_misp.h"
#include "node/apps/misp/web/web_misp_api.h"
#include "node/web/web_route.h"
#include "node/apps/misp/web/guest_sync.h"

#include <string.h>

#define FEED "/misp/"

static bool feed_takes(const struct web_request *request) { return strncmp(request->url, FEED, strlen(FEED)) == 0; }

static enum MHD_Result feed_handle(struct web_request *request) { return web_misp(request, request->url + strlen(FEED)); }

/* A client that sends its key as MISP's clients do, and asks for a route that does not exist, is answered as MISP would. Otherwise
   it would be told that its key is wrong. */
static bool misp_api_takes(const struct web_request *request) {
    const char *key = web_header(request, "Authorization");
    const bool exists = feed_takes(request) && web_misp_has(request->url + strlen(FEED));
    return web_misp_api_takes(request->url) || (key && !strchr(key, ' ') && !exists);
}

const struct web_route misp_routes[] = {
    {.takes = feed_takes, .handle = feed_handle, .by_token = TOKEN_MISP_FEED},
    {.takes = misp_api_takes, .handle = web_misp_api, .by_token = TOKEN_MISP_API, .foreign_api = true},
    {.takes = guest_sync_takes, .handle = guest_sync, .guest_body_max = guest_sync_body_max},
    {},
};
