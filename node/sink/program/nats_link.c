#include "node/sink/program/nats_link.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define CONNECT_MS 5000
#define ANSWER_MS  10000
#define STEP_MS    250
#define PING_MS    5000

static bool failed(struct nats_link *link, natsStatus status) {
    natsStatus last;
    const char *detail = nats_GetLastError(&last);
    return cluster_fail(link->cluster, "NATS: %s", detail && last == status ? detail : natsStatus_GetText(status));
}

/* Without it the library prints to standard error. */
static void on_error(natsConnection *connection, natsSubscription *subscription, natsStatus status, void *context) {
    (void)connection;
    (void)subscription;
    (void)status;
    (void)context;
}

static bool login_set(struct nats_link *link, natsOptions *options) {
    const struct cluster_settings *settings = link->cluster->settings;
    const char *path = settings->user[0]         ? settings->password_file
                       : settings->token_file[0] ? settings->token_file
                                                 : settings->credentials_file;
    struct buf secret = {0};
    natsStatus status = NATS_OK;
    bool good = !settings->key_file[0] || sink_secret_read(&secret, settings->key_file, link->cluster->why);
    sink_secret_free(&secret);
    good = good && (!path[0] || sink_secret_read(&secret, path, link->cluster->why));
    if (good && settings->user[0]) status = natsOptions_SetUserInfo(options, settings->user, (const char *)secret.data);
    if (good && settings->token_file[0]) status = natsOptions_SetToken(options, (const char *)secret.data);
    if (good && settings->credentials_file[0]) status = natsOptions_SetUserCredentialsFromFiles(options, path, NULL);
    sink_secret_free(&secret);
    return good && (status == NATS_OK || failed(link, status));
}

static natsStatus options_set(natsOptions *options, const struct cluster_settings *settings) {
    const char *servers[SINK_SERVERS_MAX];
    for (size_t i = 0; i < settings->server_count; i++) servers[i] = settings->servers[i];
    natsStatus status = natsOptions_SetServers(options, servers, (int)settings->server_count);
    if (status == NATS_OK) status = natsOptions_SetName(options, "comity-sink");
    if (status == NATS_OK) status = natsOptions_SetAllowReconnect(options, false);
    if (status == NATS_OK) status = natsOptions_SetIgnoreDiscoveredServers(options, true);
    if (status == NATS_OK) status = natsOptions_SetTimeout(options, CONNECT_MS);
    if (status == NATS_OK) status = natsOptions_SetWriteDeadline(options, ANSWER_MS);
    if (status == NATS_OK) status = natsOptions_SetPingInterval(options, PING_MS);
    if (status == NATS_OK) status = natsOptions_SetErrorHandler(options, on_error, NULL);
    if (status == NATS_OK && settings->tls) status = natsOptions_SetSecure(options, true);
    if (status == NATS_OK && settings->ca_file[0]) status = natsOptions_LoadCATrustedCertificates(options, settings->ca_file);
    if (status == NATS_OK && settings->certificate_file[0])
        status = natsOptions_LoadCertificatesChain(options, settings->certificate_file, settings->key_file);
    return status;
}

bool nats_link_open(struct nats_link *link, struct cluster *cluster) {
    natsOptions *options = NULL;
    char subject[SINK_TEXT_BYTES];
    *link = (struct nats_link){.cluster = cluster};
    natsStatus status = jsontree_init(&link->tree) == OK ? natsOptions_Create(&options) : NATS_NO_MEMORY;
    if (status == NATS_OK) status = options_set(options, cluster->settings);
    const bool ready = status == NATS_OK ? login_set(link, options) : failed(link, status);
    if (ready) status = natsConnection_Connect(&link->connection, options);
    natsOptions_Destroy(options);
    if (!ready) return false;
    if (status == NATS_OK) status = natsInbox_Create(&link->inbox);
    if (status == NATS_OK) snprintf(subject, sizeof subject, "%s.*", link->inbox);
    if (status == NATS_OK) status = natsConnection_SubscribeSync(&link->answers, link->connection, subject);
    /* The queue of answers needs no limit, because there are no more answers than requests that were sent. */
    if (status == NATS_OK) status = natsSubscription_SetPendingLimits(link->answers, -1, -1);
    return status == NATS_OK || failed(link, status);
}

void nats_link_close(struct nats_link *link) {
    natsMsg_Destroy(link->message);
    natsConnection_Close(link->connection);
    natsSubscription_Destroy(link->answers);
    natsConnection_Destroy(link->connection);
    natsInbox_Destroy(link->inbox);
    jsontree_free(&link->tree);
}

bool nats_link_send(struct nats_link *link, const char *subject, struct bytes body, size_t number) {
    char reply[SINK_TEXT_BYTES];
    snprintf(reply, sizeof reply, "%s.%zu", link->inbox, number);
    const natsStatus status = natsConnection_PublishRequest(link->connection, subject, reply, body.data, (int)body.size);
    return status == NATS_OK || failed(link, status);
}

bool nats_link_next(struct nats_link *link) {
    natsStatus status = NATS_TIMEOUT;
    natsMsg_Destroy(link->message);
    link->message = NULL;
    for (int waited_ms = 0; status == NATS_TIMEOUT && waited_ms < ANSWER_MS; waited_ms += STEP_MS) {
        if (!link->cluster->waiting(link->cluster->context)) return cluster_fail(link->cluster, "stopped");
        status = natsSubscription_NextMsg(&link->message, link->answers, STEP_MS);
    }
    if (status == NATS_NO_RESPONDERS || (status == NATS_OK && natsMsg_IsNoResponders(link->message))) {
        link->cluster->unsettled = link->root != 0; /* an earlier answer shows that JetStream is enabled */
        return cluster_fail(link->cluster, "NATS: nobody answers for the stream %s: is JetStream enabled, and has it a leader?",
                            link->cluster->settings->name);
    }
    if (status != NATS_TIMEOUT) return status == NATS_OK || failed(link, status);
    const char *last = NULL;
    natsConnection_GetLastError(link->connection, &last);
    /* Servers that are not the leader drop a request in silence, so one that came during an election is never answered. */
    link->cluster->unsettled = !last || !last[0];
    return cluster_fail(link->cluster, "NATS: no answer in %d s: %s", ANSWER_MS / 1000,
                        last && last[0] ? last : "has JetStream a leader?");
}

bool nats_link_answer(struct nats_link *link, size_t *number) {
    struct jsonwalk_fault fault;
    if (!nats_link_next(link)) return false;
    const char *dot = strrchr(natsMsg_GetSubject(link->message), '.');
    const struct bytes text = bytes_of(natsMsg_GetData(link->message), (size_t)natsMsg_GetDataLength(link->message));
    *number = dot ? strtoull(dot + 1, NULL, 10) : SIZE_MAX;
    jsontree_clear(&link->tree);
    return jsontree_add(&link->tree, text, &link->root, &fault) == OK || cluster_fail(link->cluster, "NATS: an answer is no JSON");
}

bool nats_link_ask(struct nats_link *link, const char *verb, struct bytes body) {
    char subject[SINK_TEXT_BYTES];
    size_t number;
    snprintf(subject, sizeof subject, "$JS.API.%s.%s", verb, link->cluster->settings->name);
    return nats_link_send(link, subject, body, 0) && nats_link_answer(link, &number);
}

uint64_t nats_link_error(const struct nats_link *link) {
    const uint64_t number = cluster_number(&link->tree, link->root, "error.err_code");
    return number != 0 ? number : cluster_member(&link->tree, link->root, "error") != 0;
}

bool nats_link_good(struct nats_link *link, const char *what) {
    if (nats_link_error(link) == 0) return true;
    link->cluster->unsettled = nats_link_error(link) == JSClusterNotAvailErr;
    const struct bytes text = cluster_text(&link->tree, link->root, "error.description");
    return cluster_fail(link->cluster, "stream %s: %s failed: %.*s (%" PRIu64 ")", link->cluster->settings->name, what,
                        (int)(text.size < 500 ? text.size : 500), (const char *)text.data, nats_link_error(link));
}
