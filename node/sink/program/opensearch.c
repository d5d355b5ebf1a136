/* opensearch: the requests that OpenSearch and Elasticsearch from 7.10 on have in common. */
#include "node/base/clock.h"
#include "node/base/moment.h"
#include "node/formats/json/document_map.h"
#include "node/sink/program/engines.h"
#include "node/sink/program/http.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>

#define LISTED_AT_ONCE "500"
#define SCROLL_TIME    "5m"
#define BUSY_TRIES     7 /* attempts at a write that the cluster refuses because its queues are full; the pause doubles each time */
#define BUSY_MS        100
#define CHANGE_BYTES   100 /* what a change adds to a request beside its document, at most */
#define NO_BODY        bytes_of(NULL, 0)

struct opensearch {
    struct http http;
    struct buf body, document, scroll;
};

static bool no_memory(struct cluster *cluster) { return cluster_fail(cluster, "%s", err_text(ERR_MEMORY)); }

static bool body_send(struct cluster *cluster, const char *method, const char *name, const char *path) {
    struct opensearch *index = cluster->state;
    return index->body.failed ? no_memory(cluster) : http_ask(&index->http, method, name, path, bytes_of_buf(&index->body));
}

/* --- the index --- */

static bool index_create(struct cluster *cluster) {
    struct opensearch *index = cluster->state;
    const struct cluster_settings *settings = cluster->settings;
    char name[SINK_NAME_BYTES + 8];
    snprintf(name, sizeof name, "comity-%s", settings->name);
    buf_clear(&index->body);
    /* An index without a stated interval stops refreshing while nobody searches. */
    buf_put_text(&index->body, "{\"settings\":{\"refresh_interval\":\"1s\",");
    if (settings->copies > 0) buf_put_format(&index->body, "\"number_of_replicas\":%u},", settings->copies - 1);
    if (settings->copies == 0) buf_put_text(&index->body, "\"auto_expand_replicas\":\"0-1\"},");
    buf_put_format(&index->body, "\"aliases\":{\"%s\":{}},\"mappings\":%s}", settings->name, document_ecs_mappings);
    return body_send(cluster, "PUT", name, "") && http_good(&index->http, "creating the index");
}

static bool index_open(struct cluster *cluster) {
    const char *name = cluster->settings->name;
    struct opensearch *index = cluster->state = calloc(1, sizeof *index);
    if (!index) return no_memory(cluster);
    struct http *http = &index->http;
    bool answered = false;
    if (!http_open(http, cluster)) return false;
    for (size_t i = 0; i < cluster->settings->server_count && !answered; i++)
        answered = http_ask(http, "GET", name, "/_mapping", NO_BODY);
    if (!answered) return false;
    if (http->status == 404 && !cluster->read_only) return index_create(cluster);
    if (!http_good(http, "looking for the index")) return false;
    const struct jsontree *tree = &http->tree;
    const uint32_t first = jsontree_at(tree, http->root)->kind == JSONTREE_OBJECT ? jsontree_at(tree, http->root)->child : 0;
    if (first && !jsontree_at(tree, first)->next && cluster_number(tree, first, "mappings._meta.comity_sink") == 1) return true;
    if (first && jsontree_at(tree, first)->next)
        return cluster_fail(cluster,
                            "%s names several indices, as after a rollover; the sink needs one. Take it out of the lifecycle "
                            "policy, and delete the indices",
                            name);
    return cluster_fail(cluster, "the index %s was not made by comity-sink, and is left alone: choose another name", name);
}

static void index_close(struct cluster *cluster) {
    struct opensearch *index = cluster->state;
    http_close(&index->http);
    buf_free(&index->body);
    buf_free(&index->document);
    buf_free(&index->scroll);
    free(index);
    cluster->state = NULL;
}

/* --- counting writes --- */

/* A shard numbers its writes from 0, deletions included. `field` is "max_seq_no" for the last write that it has begun, or
   "local_checkpoint" for the last up to which all are done. Of a shard's copies, the most advanced one counts. */
static bool writes_sum(struct cluster *cluster, const char *field, uint64_t *count) {
    struct http *http = &((struct opensearch *)cluster->state)->http;
    const struct jsontree *tree = &http->tree;
    if (!http_ask(http, "GET", cluster->settings->name, "/_stats/docs?level=shards&filter_path=error,indices.*.shards.*.seq_no",
                  NO_BODY) ||
        !http_good(http, "counting the index's writes"))
        return false;
    const uint32_t indices = cluster_member(tree, http->root, "indices");
    const uint32_t shards = indices ? cluster_member(tree, jsontree_at(tree, indices)->child, "shards") : 0;
    if (!shards) return cluster_fail(cluster, "no shard of %s answered", cluster->settings->name);
    *count = 0;
    for (uint32_t shard = jsontree_at(tree, shards)->child; shard; shard = jsontree_at(tree, shard)->next) {
        uint64_t most = 0;
        for (uint32_t copy = cluster_first(tree, shard); copy; copy = jsontree_at(tree, copy)->next) {
            const uint32_t last = cluster_member(tree, cluster_member(tree, copy, "seq_no"), field);
            const bool none = !last || bytes_equal_text(jsontree_at(tree, last)->text, "-1");
            const uint64_t writes = none ? 0 : cluster_number(tree, last, "") + 1;
            if (writes > most) most = writes;
        }
        *count += most;
    }
    return true;
}

static bool index_count_writes(struct cluster *cluster, uint64_t *count) { return writes_sum(cluster, "max_seq_no", count); }

/* --- listing --- */

/* A search answers 200 even if it missed shards, and a refresh does not count a shard that is still starting as failed. */
static bool whole(struct cluster *cluster, const char *what) {
    struct http *http = &((struct opensearch *)cluster->state)->http;
    if (!http_good(http, what)) return false;
    const uint32_t late = cluster_member(&http->tree, http->root, "timed_out");
    if (cluster_number(&http->tree, http->root, "_shards.failed") == 0 &&
        cluster_number(&http->tree, http->root, "_shards.successful") > 0 &&
        (!late || jsontree_at(&http->tree, late)->kind != JSONTREE_TRUE))
        return true;
    return cluster_fail(cluster, "%s: not all shards of %s answered", what, cluster->settings->name);
}

static bool hits_take(struct cluster *cluster, uint64_t *count) {
    struct opensearch *index = cluster->state;
    const struct jsontree *tree = &index->http.tree;
    for (uint32_t hit = cluster_first(tree, cluster_member(tree, index->http.root, "hits.hits")); hit;
         hit = jsontree_at(tree, hit)->next) {
        struct cluster_found found = {0};
        const uint32_t source = cluster_member(tree, hit, "_source");
        uint64_t surplus;
        ++*count;
        if (!sink_key_parse(found.key, cluster_text(tree, hit, "_id"))) {
            cluster->foreign++;
            continue;
        }
        buf_clear(&index->document);
        if (source) document_ecs_again(&index->document, tree, source);
        if (index->document.failed) return no_memory(cluster);
        found.digest = sink_digest(bytes_of_buf(&index->document));
        if (!moment_parse(&found.written_ms, cluster_text(tree, source, "@timestamp"))) found.written_ms = 0;
        if (!cluster->found(cluster->context, &found, &surplus)) return false;
    }
    return true;
}

static void scroll_body(struct opensearch *index, bool goes_on) {
    struct json_out json = json_out_of(&index->body);
    buf_clear(&index->body);
    json_out_map(&json, KEY_IF(goes_on, KEY("scroll", SCROLL_TIME)), KEY("scroll_id", bytes_of_buf(&index->scroll)));
}

static bool index_list(struct cluster *cluster) {
    struct opensearch *index = cluster->state;
    struct http *http = &index->http;
    const char *name = cluster->settings->name;
    const struct bytes query = bytes_of_text("{\"size\":" LISTED_AT_ONCE ",\"sort\":[\"_doc\"],\"track_total_hits\":true}");
    if (!writes_sum(cluster, "local_checkpoint", &cluster->writes)) return false;
    if (!http_ask(http, "POST", name, "/_refresh", NO_BODY) || !whole(cluster, "refreshing the index")) return false;
    if (!http_ask(http, "POST", name, "/_search?scroll=" SCROLL_TIME, query) || !whole(cluster, "reading the index")) return false;
    const uint64_t total = cluster_number(&http->tree, http->root, "hits.total.value");
    uint64_t count = 0;
    for (;;) {
        const uint64_t before = count;
        buf_clear(&index->scroll);
        buf_put(&index->scroll, cluster_text(&http->tree, http->root, "_scroll_id"));
        if (!hits_take(cluster, &count)) return false;
        if (count == before || count >= total) break;
        scroll_body(index, true);
        if (!body_send(cluster, "POST", NULL, "/_search/scroll") || !whole(cluster, "reading the index")) return false;
    }
    scroll_body(index, false);
    if (!body_send(cluster, "DELETE", NULL, "/_search/scroll")) return false;
    return count == total || cluster_fail(cluster, "%s gave %" PRIu64 " of its %" PRIu64 " documents", name, count, total);
}

/* --- writing --- */

/* Makes a request of the first changes: at least one, and no more than fit into `bytes_max`. Returns how many. */
static size_t bulk_make(struct buf *out, const struct cluster_change *changes, size_t count, struct bytes documents,
                        size_t bytes_max) {
    char key[SINK_KEY_CHARS + 1], now[MOMENT_TEXT_BYTES];
    moment_text(now, clock_wall_ms());
    buf_clear(out);
    for (const struct cluster_change *change = changes; change < changes + count; change++) {
        if (change > changes && out->size + CHANGE_BYTES + change->size > bytes_max) return (size_t)(change - changes);
        hex_encode(key, bytes_of(change->key, SINK_KEY_BYTES));
        buf_put_format(out, "{\"%s\":{\"_id\":\"%s\"}}\n", change->cause[0] ? "delete" : "index", key);
        if (change->cause[0]) continue;
        buf_put_format(out, "{\"@timestamp\":\"%s\",", now);
        buf_put_raw(out, documents.data + change->at + 1, change->size - 1);
        buf_put_u8(out, '\n');
    }
    return count;
}

/* The answer has the status 200 even if items failed. *busy: some met a full queue. */
static bool items_check(struct cluster *cluster, struct cluster_change *changes, size_t count, bool *busy) {
    struct http *http = &((struct opensearch *)cluster->state)->http;
    const struct jsontree *tree = &http->tree;
    uint32_t item = cluster_first(tree, cluster_member(tree, http->root, "items"));
    for (struct cluster_change *change = changes; change < changes + count; change++, item = jsontree_at(tree, item)->next) {
        const uint32_t result = cluster_member(tree, item, change->cause[0] ? "delete" : "index");
        if (!result) return cluster_fail(cluster, "the answer to a write does not name all documents");
        const uint64_t status = cluster_number(tree, result, "status");
        const struct bytes type = cluster_text(tree, result, "error.type"), reason = cluster_text(tree, result, "error.reason");
        char key[SINK_KEY_CHARS + 1];
        change->rejected = false;
        const bool done = type.size == 0 && (status / 100 == 2 || (status == 404 && change->cause[0]));
        cluster->writes += done;
        if (done) continue;
        hex_encode(key, bytes_of(change->key, SINK_KEY_BYTES));
        cluster_fail(cluster, "%s in %s: status %" PRIu64 ", %.*s: %.*s", key, cluster->settings->name, status, (int)type.size,
                     (const char *)type.data, (int)(reason.size < 500 ? reason.size : 500), (const char *)reason.data);
        /* Other errors with the status 400, such as a closed index, are not the document's fault. */
        change->rejected = !change->cause[0] && (bytes_equal_text(type, "mapper_parsing_exception") ||
                                                 bytes_equal_text(type, "document_parsing_exception"));
        *busy |= status == 429;
        if (!change->rejected && status != 429) return false;
    }
    return true;
}

/* Sends the request that was made of these changes. True with the status 413: it is too large, and nothing was written. */
static bool bulk_send(struct cluster *cluster, struct cluster_change *changes, size_t count) {
    struct opensearch *index = cluster->state;
    for (int tries = 1;; tries++) {
        if (!body_send(cluster, "POST", cluster->settings->name,
                       "/_bulk?require_alias=true&filter_path=error,items.*.status,items.*.error.type,items.*.error.reason"))
            return false;
        if (index->http.status == 413) return true;
        bool busy = index->http.status == 429;
        if ((!http_good(&index->http, "writing") || !items_check(cluster, changes, count, &busy)) && !busy) return false;
        if (!busy) return true;
        if (tries == BUSY_TRIES) return false;
        for (int i = 0; i < 1 << tries; i++) {
            if (!cluster->waiting(cluster->context)) return false;
            poll(NULL, 0, BUSY_MS);
        }
    }
}

/* A server, or a proxy before it, does not tell its limit. So requests keep to half of the smallest one that it refused. */
static bool index_write(struct cluster *cluster, struct cluster_change *changes, size_t count, struct bytes documents) {
    struct opensearch *index = cluster->state;
    while (count > 0) {
        const size_t taken =
            bulk_make(&index->body, changes, count, documents, cluster->refused_bytes ? cluster->refused_bytes / 2 : SIZE_MAX);
        if (!bulk_send(cluster, changes, taken)) return false;
        if (index->http.status == 413) {
            if (cluster->refused_bytes == 0 || index->body.size < cluster->refused_bytes) cluster->refused_bytes = index->body.size;
            if (taken > 1) continue;
            cluster_fail(cluster, "a request of %zu bytes is too large for %s (status 413)", index->body.size,
                         cluster->settings->name);
            if (changes->cause[0]) return false;
            changes->rejected = true;
        }
        changes += taken;
        count -= taken;
    }
    return true;
}

const struct cluster_kind opensearch_kind = {.document = document_ecs,
                                             .part = document_ecs_part,
                                             .ages = true,
                                             .open = index_open,
                                             .list = index_list,
                                             .write = index_write,
                                             .count_writes = index_count_writes,
                                             .close = index_close};
