/* sink_settings: the configuration file of comity-sink (deploy/examples/sink/). Pure. */
#ifndef NODE_SINK_SETTINGS_H
#define NODE_SINK_SETTINGS_H

#include "node/base/fields.h"
#include "node/curve/curve_key.h"
#include "node/formats/yaml/yaml_tree.h"

#define SINK_NODES_MAX   8
#define SINK_SERVERS_MAX 16
#define SINK_TEXT_BYTES  512
#define SINK_NAME_BYTES  128

struct sink_node {
    char address[SINK_TEXT_BYTES]; /* "tcp://HOST:PORT" */
    char key[CURVE_KEY_CHARS + 1];
};

/* A path that is empty names no file. */
struct cluster_settings {
    char servers[SINK_SERVERS_MAX][SINK_TEXT_BYTES];
    size_t server_count;
    bool tls;                   /* all servers have it, or none */
    bool plain;                 /* other machines may be reached without TLS */
    char name[SINK_NAME_BYTES]; /* of the index or the stream */
    char subject[SINK_NAME_BYTES];
    unsigned copies; /* of an index or a stream that the sink creates */
    char user[SINK_NAME_BYTES], password_file[SINK_TEXT_BYTES], token_file[SINK_TEXT_BYTES], credentials_file[SINK_TEXT_BYTES];
    char ca_file[SINK_TEXT_BYTES], certificate_file[SINK_TEXT_BYTES], key_file[SINK_TEXT_BYTES];
};

struct sink_settings {
    struct sink_node nodes[SINK_NODES_MAX];
    size_t node_count;
    char key_file[SINK_TEXT_BYTES];
    char subscription[FIELDS_NAME_BYTES_MAX + 1];
    bool personal;                 /* personal data may go to the cluster */
    char metrics[SINK_NAME_BYTES]; /* "ADDRESS:PORT"; empty: none */
    uint64_t compare_ms;
    bool opensearch, jetstream; /* exactly one holds */
    struct cluster_settings cluster;
};

/* ERR_SYNTAX or ERR_TOO_BIG with the message filled in; ERR_MEMORY. */
enum err sink_settings_parse(struct sink_settings *out, struct bytes yaml, const char *file_name,
                             char message[static YAML_TREE_ERROR_MAX]);

#endif
