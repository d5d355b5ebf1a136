#include "node/cmd/cli/agency_nodes.h"

#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_put.h"

#include <stdio.h>
#include <string.h>

enum err agency_nodes_take(void *context, const struct frame *frame) {
    struct agency_nodes *nodes = context;
    if (frame->type != FRAME_ANSWER_DOCUMENT) return nodes->part ? nodes->part(nodes->context, frame) : ERR_FORMAT;
    if (document_string(frame->body, "node").size == 0)
        return nodes->count > 0 ? document_merge(&nodes->list[nodes->count - 1], frame->body) : ERR_FORMAT;
    if (nodes->count == AGENCY_NODES_MAX) return ERR_TOO_BIG;
    buf_put(&nodes->list[nodes->count], frame->body);
    return buf_result(&nodes->list[nodes->count++]);
}

enum outcome agency_nodes_ask(struct agency_nodes *nodes, struct client *client, const struct link_question *question) {
    return client_exchange(client, question, agency_nodes_take, nodes, NULL);
}

void agency_nodes_unasked(struct agency_nodes *nodes, const struct agency *own, const uint8_t node_id[static NODE_ID_BYTES]) {
    for (size_t i = 0; i < own->node_count; i++) {
        const bool here = memcmp(own->nodes[i].id, node_id, NODE_ID_BYTES) == 0;
        struct buf *out = &nodes->list[nodes->count];
        if (own->nodes[i].revoked) continue;
        document_map(out, KEY("answered", here), KEY("here", here), KEY_HEX("node", own->nodes[i].id, NODE_ID_BYTES),
                     KEY("why", here ? "" : "this node is not running"));
        nodes->count++;
    }
}

void agency_nodes_free(struct agency_nodes *nodes) {
    for (size_t i = 0; i < nodes->count; i++) buf_free(&nodes->list[i]);
    nodes->count = 0;
}

void agency_node_name(char out[static AGENCY_NODE_TEXT_BYTES], const struct buf *node) {
    (void)snprintf(out, AGENCY_NODE_TEXT_BYTES, "node %.8s", (const char *)document_string(bytes_of_buf(node), "node").data);
}

struct bytes agency_node_silent(const struct buf *node) {
    return document_string(bytes_of_buf(node), "why");
}

void agency_nodes_json(struct json_out *json, const struct agency_nodes *nodes) {
    json_out_key(json, "nodes");
    json_out_array(json);
    for (size_t i = 0; i < nodes->count; i++) {
        struct pack_reader reader = pack_reader_of(bytes_of_buf(&nodes->list[i]));
        if (document_json(json, &reader) != OK) json->out->failed = true;
    }
    json_out_array_end(json);
}

void agency_nodes_erased(struct buf *out, const struct agency_nodes *nodes) {
    char name[AGENCY_NODE_TEXT_BYTES];
    for (size_t i = 1; i < nodes->count; i++) {
        const struct bytes why = agency_node_silent(&nodes->list[i]);
        agency_node_name(name, &nodes->list[i]);
        if (why.size == 0)
            buf_put_format(out, "%s: erased as well\n", name);
        else
            buf_put_format(out, "%s: NOT ERASED YET: %.*s\n", name, (int)why.size, (const char *)why.data);
    }
}
