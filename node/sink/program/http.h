/* http: requests with JSON answers to the servers of a cluster, over libcurl. No proxy and no redirect is followed. */
#ifndef NODE_SINK_HTTP_H
#define NODE_SINK_HTTP_H

#include "node/sink/cluster.h"

#include <curl/curl.h>

struct http {
    struct cluster *cluster;
    CURL *curl;
    struct curl_slist *json, *lines; /* the HTTP headers for a body of JSON, and for one of JSON lines */
    char error[CURL_ERROR_SIZE];
    struct buf url, text;
    /* the last answer; `root` is 0 if it is no JSON */
    long status;
    struct jsontree tree;
    uint32_t root;
};

/* Reads the credentials. Close it after a failure, too. */
bool http_open(struct http *http, struct cluster *cluster) MUST_USE;
void http_close(struct http *http);

/* Asks for "/NAME" and `path`; for `path` alone if `name` is null. A body that ends with a line end goes as JSON lines. True: there
   is an answer, of any status. After a failure the next server is tried first. */
bool http_ask(struct http *http, const char *method, const char *name, const char *path, struct bytes body) MUST_USE;
/* True if the last answer is JSON with a status of success; else it says that `what` failed. */
bool http_good(struct http *http, const char *what) MUST_USE;

#endif
