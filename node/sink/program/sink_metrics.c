#include "node/sink/program/sink_metrics.h"

#include "node/base/clock.h"

#include <inttypes.h>
#include <microhttpd.h>
#include <netdb.h>
#include <stdio.h>

#define CONNECTIONS_MAX 16u
#define SILENT_SECONDS  10u

static void metric(struct buf *out, const char *name, const char *help, uint64_t value) {
    buf_put_format(out, "# HELP comity_sink_%s %s\n# TYPE comity_sink_%s %s\ncomity_sink_%s %" PRIu64 "\n", name, help, name,
                   strstr(name, "_total") ? "counter" : "gauge", name, value);
}

static void metrics_write(struct buf *out, const struct sink_gauges *gauges) {
    const uint64_t behind_ms = gauges->behind_ms, lag_ms = behind_ms > 0 ? clock_monotonic_ms() - behind_ms : 0;
    buf_put_format(out,
                   "# HELP comity_sink_lag_seconds Time since the cluster was last known to equal the node.\n"
                   "# TYPE comity_sink_lag_seconds gauge\ncomity_sink_lag_seconds %" PRIu64 ".%03u\n",
                   lag_ms / 1000, (unsigned)(lag_ms % 1000));
    metric(out, "node_up", "Whether a node is followed.", gauges->node_up);
    metric(out, "cluster_up", "Whether the last request to the cluster succeeded.", gauges->cluster_up);
    metric(out, "objects", "Objects in the cluster.", gauges->objects);
    metric(out, "withheld_objects", "Objects that are left out as personal data.", gauges->withheld);
    metric(out, "rejected_objects", "Objects that the cluster does not take.", gauges->rejected);
    metric(out, "foreign_entries", "Entries of the cluster that no sink wrote.", gauges->foreign);
    metric(out, "removals_waiting", "Objects that stay until all nodes lack them.", gauges->removals_waiting);
    metric(out, "writes_total", "Documents written.", gauges->writes);
    metric(out, "removals_total", "Documents removed.", gauges->removals);
    metric(out, "passes_total", "Complete comparisons with a node.", gauges->passes);
    metric(out, "node_failures_total", "Sessions with a node that failed or ended.", gauges->node_failures);
    metric(out, "cluster_failures_total", "Failures of the cluster.", gauges->cluster_failures);
}

static enum MHD_Result on_request(void *context, struct MHD_Connection *connection, const char *url, const char *method,
                                  const char *version, const char *upload, size_t *upload_size, void **request) {
    SCOPED struct buf out = {0};
    const bool known = strcmp(url, "/metrics") == 0 && strcmp(method, "GET") == 0;
    (void)version;
    (void)upload;
    (void)request;
    *upload_size = 0;
    if (known) metrics_write(&out, context);
    struct MHD_Response *response = out.failed ? NULL : MHD_create_response_from_buffer(out.size, out.data, MHD_RESPMEM_MUST_COPY);
    if (!response) return MHD_NO;
    MHD_add_response_header(response, "Content-Type", "text/plain; version=0.0.4");
    const enum MHD_Result result = MHD_queue_response(connection, known ? MHD_HTTP_OK : MHD_HTTP_NOT_FOUND, response);
    MHD_destroy_response(response);
    return result;
}

struct MHD_Daemon *sink_metrics_start(const char *listen, struct sink_gauges *gauges) {
    const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV, .ai_socktype = SOCK_STREAM};
    const char *colon = strrchr(listen, ':');
    const int bracket = listen[0] == '[';
    struct addrinfo *found;
    char host[SINK_NAME_BYTES];
    snprintf(host, sizeof host, "%.*s", (int)(colon - listen) - 2 * bracket, listen + bracket);
    if (getaddrinfo(host, colon + 1, &hints, &found) != 0) return NULL;
    struct MHD_Daemon *daemon =
        MHD_start_daemon(MHD_USE_AUTO_INTERNAL_THREAD | (bracket ? MHD_USE_IPv6 : 0), 0, NULL, NULL, on_request, gauges,
                         MHD_OPTION_SOCK_ADDR, found->ai_addr, MHD_OPTION_CONNECTION_LIMIT, CONNECTIONS_MAX,
                         MHD_OPTION_CONNECTION_TIMEOUT, SILENT_SECONDS, MHD_OPTION_END);
    freeaddrinfo(found);
    return daemon;
}

void sink_metrics_stop(struct MHD_Daemon *daemon) {
    if (daemon) MHD_stop_daemon(daemon);
}
