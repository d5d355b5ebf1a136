#include "node/cmd/agency/other_nodes.h"

#include "node/cmd/agency/lastentry.h"
#include "node/cmd/cli/setup.h"

#include <stdio.h>
#include <string.h>

void other_nodes_tell(const struct invocation *invocation, const uint8_t *self, const char *what) {
    struct card_file own;
    struct told_entry entry;
    char list[AGENCY_NODES_MAX * 24] = "", hex[9];
    const struct agency *agency = &own.card.agency;
    if (setup_own_card(invocation, &own) == OUTCOME_SUCCESS && agency->node_count > 1) {
        if (!self && lastentry_find(invocation, NULL, false, 0, &entry) == OUTCOME_SUCCESS) self = entry.node_id;
        for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++) {
            if (self && memcmp(node->id, self, NODE_ID_BYTES) == 0) continue;
            hex_encode(hex, bytes_of(node->id, 4));
            (void)snprintf(list + strlen(list), sizeof list - strlen(list), "%s%s%s", list[0] ? ", " : "", hex,
                           node->revoked ? " (revoked)" : "");
        }
        command_show();
        (void)fprintf(stderr,
                      "comity %s: these are only the %s of this node and of a backup that it was restored from. "
                      "Ask at this agency's other nodes too: %s\n",
                      invocation->command->name, what, list);
    }
    card_file_free(&own);
}
