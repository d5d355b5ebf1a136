#include "node/engine/base/policy/new_nodes.h"

#include "node/engine/base/policy/follows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/newnode.h"

#include <sys/param.h>

enum new_node new_node_kind(const struct engine *engine, const struct agency *agency, const struct agency_node *node,
                            uint64_t now_ms) {
    if (node->revoked || !agency_node_valid(node, now_ms) || gossip_node_confirmed(engine->gossip, node->id)) return NEW_NODE_NONE;
    const bool news = follows_tie(engine, agency->id).by_roster && !gossip_node_waits(engine->gossip, node->id);
    return news ? NEW_NODE_NEWS : NEW_NODE_MATTER;
}

uint64_t new_node_made_ms(const struct agency_node *node, uint64_t now_ms) {
    return MIN(node->not_before_ms + NEWNODE_EARLY_MS, now_ms);
}
