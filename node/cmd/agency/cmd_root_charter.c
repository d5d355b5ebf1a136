/* comity root charter: issues a new list of the agency's nodes, signed by the root keys. */
#include "node/base/clock.h"
#include "node/cmd/agency/cmd_root.h"
#include "node/cmd/agency/ownchain.h"
#include "node/cmd/cli/setup.h"

/* Builds the list of nodes that the root keys will sign. Nodes with a bit in `restored` are no longer revoked or suspended, nodes
   named by --end are left out, and all others stay unchanged. */
static void nodes_settle(const struct invocation *invocation, struct agency *agency, unsigned restored) {
    size_t kept = 0;
    for (size_t i = 0; i < agency->node_count; i++) {
        struct agency_node node = agency->nodes[i];
        if (restored >> i & 1) node.revoked = node.suspended = false;
        if (root_naming(invocation, "end", &node) == 0) agency->nodes[kept++] = node;
    }
    agency->node_count = kept;
}

enum outcome root_charter(const struct invocation *invocation) {
    struct card_file own;
    struct request request = {0};
    unsigned restored = 0;
    bool sealed = false, running = false;
    if (invocation->argument_count != 1) return command_usage(invocation, "usage: comity root charter");
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS && request_open(&request, own.card.chain) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "this agency's chain cannot be read");
    if (outcome == OUTCOME_SUCCESS) outcome = root_suspended(invocation, &request.agency, &restored);
    if (outcome == OUTCOME_SUCCESS) {
        struct agency wanted = request.agency;
        nodes_settle(invocation, &wanted, restored);
        enum err err = agency_draft_charter(&request.body, &wanted, clock_wall_ms());
        outcome = err == OK ? ownchain_sign(invocation, &request, &sealed)
                            : command_fail(invocation, OUTCOME_INTERNAL, "no charter can be drafted: %s", err_text(err));
    }
    if (outcome == OUTCOME_SUCCESS && sealed)
        outcome = ownchain_give(invocation, bytes_of_buf(&request.chain), bytes_of(NULL, 0), &running);
    if (outcome == OUTCOME_SUCCESS) root_told(invocation, sealed ? "applied" : "requested", &request, running);
    if (outcome == OUTCOME_SUCCESS && sealed) root_restored_told(invocation, &own.card.agency);
    request_free(&request);
    card_file_free(&own);
    return outcome;
}
