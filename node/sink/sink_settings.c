#include "node/sink/sink_settings.h"

#include "crypto/units.h"
#include "node/formats/yaml/yaml_table.h"

#include <arpa/inet.h>
#include <stdio.h>

#define LOWER "abcdefghijklmnopqrstuvwxyz0123456789_-"
#define UPPER "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

static bool made_of(const char *text, const char *characters) { return text[strspn(text, characters)] == 0; }

static const char *after(const char *text, const char *start) {
    return strncmp(text, start, strlen(start)) == 0 ? text + strlen(start) : NULL;
}

/* Checks "HOST" or "HOST:PORT", and copies the host without brackets. */
static bool host_read(char host[static SINK_TEXT_BYTES], const char *text, bool needs_port) {
    const bool bracket = text[0] == '[';
    const size_t size = strspn(text + bracket, bracket ? "0123456789abcdefABCDEF:." : LOWER UPPER ".");
    const char *rest = text + bracket + size;
    snprintf(host, SINK_TEXT_BYTES, "%.*s", (int)size, text + bracket);
    if (size == 0 || (bracket && *rest++ != ']')) return false;
    if (*rest == 0) return !needs_port;
    return rest[0] == ':' && rest[1] != 0 && made_of(rest + 1, "0123456789") && strlen(rest) <= 6;
}

static bool loopback(const char *host) {
    uint8_t address[4];
    return strcmp(host, "localhost") == 0 || strcmp(host, "::1") == 0 ||
           (inet_pton(AF_INET, host, address) == 1 && address[0] == 127);
}

static const char *address_problem(const char *text) {
    char host[SINK_TEXT_BYTES];
    const char *rest = after(text, "tcp://");
    return rest && host_read(host, rest, true) ? NULL : "write tcp://HOST:PORT, with the node's live.listen";
}

static const char *key_problem(const char *text) {
    uint8_t key[CURVE_KEY_BYTES];
    return curve_key_parse(key, bytes_of_text(text)) ? NULL : "write the 40 characters of `comity client show`, in single quotes";
}

static const char *subscription_problem(const char *text) {
    return fields_name_valid(bytes_of_text(text)) ? NULL : "write a name that `comity subscription list` shows";
}

static const char *metrics_problem(const char *text) {
    char host[SINK_TEXT_BYTES];
    uint8_t address[16];
    const bool good = host_read(host, text, true) && inet_pton(text[0] == '[' ? AF_INET6 : AF_INET, host, address) == 1;
    return good ? NULL : "write an address and a port, such as 127.0.0.1:9479";
}

static const char *index_problem(const char *text) {
    return text[0] >= 'a' && made_of(text, LOWER ".") ? NULL : "begin with a letter, and use small letters, digits and . _ -";
}

static const char *stream_problem(const char *text) { return made_of(text, LOWER UPPER) ? NULL : "use letters, digits, _ and -"; }

static const char *subject_problem(const char *text) {
    const bool good = made_of(text, LOWER UPPER ".") && text[0] != '.' && text[strlen(text) - 1] != '.' && !strstr(text, "..");
    if (good && strcspn(text, ".") == strlen("_INBOX") && strncmp(text, "_INBOX", strlen("_INBOX")) == 0)
        return "NATS sends its replies below _INBOX: choose another subject";
    return good ? NULL : "use words of letters, digits, _ and -, joined by dots";
}

static bool cluster_whole(struct yaml_tree *tree, const struct yaml_node *map, struct cluster_settings *cluster, const char *secure,
                          const char *plain) {
    const struct yaml_node *servers = yaml_tree_find(map, "servers");
    char host[SINK_TEXT_BYTES];
    cluster->tls = after(cluster->servers[0], secure) != NULL;
    for (size_t i = 0; i < cluster->server_count; i++) {
        const char *rest = after(cluster->servers[i], cluster->tls ? secure : plain);
        if (!rest || !host_read(host, rest, false))
            return yaml_tree_refuse(tree, servers, "write %sHOST:PORT for all servers, or %sHOST:PORT for all; no user and no path",
                                    secure, plain);
        if (!cluster->tls && !cluster->plain && !loopback(host))
            return yaml_tree_refuse(tree, servers, "%s would get objects unencrypted; use %s, or say `without_tls: allow`", host,
                                    secure);
    }
    if (!cluster->tls && (cluster->ca_file[0] || cluster->certificate_file[0]))
        return yaml_tree_refuse(tree, servers, "certificates need servers with %s", secure);
    if (!cluster->user[0] != !cluster->password_file[0]) return yaml_tree_refuse(tree, map, "give both user and password_file");
    if (!cluster->certificate_file[0] != !cluster->key_file[0])
        return yaml_tree_refuse(tree, map, "give both certificate_file and key_file");
    if (!!cluster->user[0] + !!cluster->token_file[0] + !!cluster->credentials_file[0] > 1)
        return yaml_tree_refuse(tree, map, "give one way to log in, not several");
    return true;
}

static bool opensearch_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    return cluster_whole(tree, map, record, "https://", "http://");
}

static bool jetstream_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    return cluster_whole(tree, map, record, "tls://", "nats://");
}

#define CLUSTER_ROWS                                                                                                               \
    NUMBER("copies", copies, 1, 5), FLAG("without_tls", plain, "refuse", "allow"), TEXT("user", user),                             \
        TEXT("password_file", password_file), TEXT("ca_file", ca_file), TEXT("certificate_file", certificate_file),                \
        TEXT("key_file", key_file)

static YAML_TABLE(opensearch_table, cluster_settings, "setting of opensearch", opensearch_whole,
                  {
                      TEXTS("servers", servers, server_count, .needed = "[https://search.example:9200]", .least_rows = 1),
                      TEXT("index", name, .needed = "logs-ti_comity.amber", .problem = index_problem),
                      TEXT("api_key_file", token_file),
                      CLUSTER_ROWS,
                  });

static YAML_TABLE(jetstream_table, cluster_settings, "setting of jetstream", jetstream_whole,
                  {
                      TEXTS("servers", servers, server_count, .needed = "[tls://nats.example:4222]", .least_rows = 1),
                      TEXT("stream", name, .needed = "COMITY_AMBER", .problem = stream_problem),
                      TEXT("subject", subject, .needed = "comity.amber", .problem = subject_problem),
                      TEXT("token_file", token_file),
                      TEXT("credentials_file", credentials_file),
                      CLUSTER_ROWS,
                  });

static YAML_TABLE(node_table, sink_node, "setting of a node", NULL,
                  {
                      TEXT("address", address, .needed = "tcp://node.example:7448", .problem = address_problem),
                      TEXT("key", key, .needed = "'KEY'", .problem = key_problem),
                  });

static bool whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    struct sink_settings *settings = record;
    settings->opensearch = yaml_tree_find(map, "opensearch") != NULL;
    settings->jetstream = yaml_tree_find(map, "jetstream") != NULL;
    if (settings->opensearch != settings->jetstream && settings->cluster.server_count > 0) return true;
    return yaml_tree_refuse(tree, map,
                            "give either the section opensearch or the section jetstream; each cluster has its own file");
}

static YAML_TABLE(settings_table, sink_settings, "setting", whole,
                  {
                      VERSION_1,
                      TABLES("nodes", nodes, node_count, node_table, .needed = "[{address: tcp://node.example:7448, key: 'KEY'}]",
                             .least_rows = 1),
                      TEXT("key_file", key_file, .needed = "sink.key"),
                      TEXT("subscription", subscription, .problem = subscription_problem),
                      FLAG("personal_data", personal, "refuse", "allow"),
                      TEXT("metrics", metrics, .problem = metrics_problem),
                      DURATION("compare_every", compare_ms, SECOND_MS, 7 * 24 * HOUR_MS),
                      TABLE("opensearch", cluster, opensearch_table),
                      TABLE("jetstream", cluster, jetstream_table),
                  });

enum err sink_settings_parse(struct sink_settings *out, struct bytes yaml, const char *file_name,
                             char message[static YAML_TREE_ERROR_MAX]) {
    *out = (struct sink_settings){.compare_ms = 6 * HOUR_MS};
    const enum err err = yaml_table_parse(out, settings_table(), yaml, file_name, message);
    if (err != OK || out->node_count > 0) return err;
    snprintf(message, YAML_TREE_ERROR_MAX, "%s: the file is empty; comity-sink(8) has an example", file_name);
    return ERR_SYNTAX;
}
