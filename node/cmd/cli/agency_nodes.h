/* agency_nodes: a question to all nodes of this agency, which the running node passes on (node/engine/nodes/questions.h): who
   answered, and which node did not, and why. */
#ifndef NODE_AGENCY_NODES_H
#define NODE_AGENCY_NODES_H

#include "crypto/agency.h"
#include "node/cmd/cli/client.h"
#include "node/formats/json/json_out.h"

struct agency_nodes {
    struct buf list
        /* documents: {answered, here, node, why}, with the keys of what the node summed up; this node's own comes first */
        [AGENCY_NODES_MAX];
    size_t count;
    link_part *part; /* receives the parts of a node's answer before its summary; that node is the last one in the list */
    void *context;
};

/* `body`: of FRAME_ASK_NODES, freed. Release with agency_nodes_free, also after a failure. */
enum outcome agency_nodes_ask(struct agency_nodes *nodes, struct client *client, const struct link_question *question) MUST_USE;
/* Nobody can be asked while the own node does not run: all others of the card, as silent. */
void agency_nodes_unasked(struct agency_nodes *nodes, const struct agency *own, const uint8_t node_id[static NODE_ID_BYTES]);
void agency_nodes_free(struct agency_nodes *nodes);

/* Of one of them: its name for people, "node 3f2a0c11"; and why it did not answer, empty: it did. */
#define AGENCY_NODE_TEXT_BYTES 160
void agency_node_name(char out[static AGENCY_NODE_TEXT_BYTES], const struct buf *node);
struct bytes agency_node_silent(const struct buf *node);
/* The key "nodes" and its array. */
void agency_nodes_json(struct json_out *json, const struct agency_nodes *nodes);

/* Prints the result of an erasure at the other nodes, one line each. */
void agency_nodes_erased(struct buf *out, const struct agency_nodes *nodes);

#endif
