/* agency_nodes: a query to all nodes of this agency, which the running node forwards (node/engine/law/nodes/questions.h). The
   result lists which nodes answered, and why the others did not. */
#ifndef NODE_AGENCY_NODES_H
#define NODE_AGENCY_NODES_H

#include "crypto/agency.h"
#include "node/cmd/cli/client.h"
#include "node/formats/json/json_out.h"

struct agency_nodes {
    struct buf list
        /* One document for each node of the agency, this node's first. It says whether the node answered and, if not, why:
           {answered, here, node, why}, plus the keys of the summary that ended the node's answer. */
        [AGENCY_NODES_MAX];
    size_t count;
    /* callback for each frame of a node's answer, except the summary that ends the answer; during the call, the last entry of
       `list` describes the node that is answering */
    link_part *part;
    void *context;
};

/* Sends a query to all nodes of this agency (FRAME_ASK_NODES), and collects their answers in `nodes`. Release with
   agency_nodes_free, also after a failure. */
enum outcome agency_nodes_ask(struct agency_nodes *nodes, struct client *client, const struct link_question *question) MUST_USE;
/* Takes one frame of such a reply; `context` is the struct agency_nodes. */
enum err agency_nodes_take(void *context, const struct frame *frame);
/* For when this node is not running: lists all other nodes in the agency's card as not having answered. */
void agency_nodes_unasked(struct agency_nodes *nodes, const struct agency *own, const uint8_t node_id[static NODE_ID_BYTES]);
void agency_nodes_free(struct agency_nodes *nodes);

/* Buffer size for a node's display name ("node 3f2a0c11"). */
#define AGENCY_NODE_TEXT_BYTES 160
void agency_node_name(char out[static AGENCY_NODE_TEXT_BYTES], const struct buf *node);
struct bytes agency_node_silent(const struct buf *node);
/* Writes the JSON key "nodes" with an array that says which of the agency's nodes answered the query. */
void agency_nodes_json(struct json_out *json, const struct agency_nodes *nodes);

/* Prints the result of an erasure at the other nodes, one line each. */
void agency_nodes_erased(struct buf *out, const struct agency_nodes *nodes);

#endif
