#include "node/engine/base/policy/completeness.h"

#include "gossip/codec/schema_table.h"
#include "node/access/clients.h"
#include "node/base/ids.h"
#include "node/engine/base/policy/earlier_tools.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"

SCHEMA(completeness_row, IS(1), UINT(state, NODE_COMPLETE, NODE_ADDED_LATER), UINT(before_ms), UINT(complete_nodes), BIN(served));

const uint8_t *completeness_holder(const struct engine *engine) {
    return completeness_of(engine)->held && !node_is_complete(engine) ? completeness_of(engine)->holder : NULL;
}

bool completeness_serves(const struct engine *engine, uint64_t tool) {
    uint8_t mark[8];
    put_be64(mark, tool);
    return ids_have(bytes_of_buf(&completeness_of(engine)->served), mark, sizeof mark);
}

bool completeness_gets_all(const struct engine *engine, const struct principal *principal) {
    const struct bytes name = bytes_of_text(principal->name);
    if (completeness_of(engine)->row.state != NODE_ADDED_LATER) return node_is_complete(engine);
    if (principal->role & (BY_TOKEN | BY_API)) return completeness_serves(engine, principal->group_names);
    const struct hook *hook = principal->role == BY_HOOK ? principals_hook(engine, name) : NULL;
    const struct live_client *client =
        principal->role == BY_CLIENT ? live_clients_of_name(principals_client_list(engine), name) : NULL;
    return (hook && completeness_serves(engine, tool_mark_hook(hook))) ||
           (client && completeness_serves(engine, tool_mark_client(client)));
}

bool completeness_shuts(const struct engine *engine) {
    return !node_is_complete(engine) && completeness_of(engine)->row.state != NODE_ADDED_LATER;
}

enum err completeness_admit(const struct engine *engine, struct client *client) {
    if (!(client->principal.role & (BY_TOKEN | BY_HOOK | BY_CLIENT)) || completeness_gets_all(engine, &client->principal))
        return OK;
    return server_refuse_as(client, ERR_BUSY, "node.incomplete");
}

void completeness_warn(const struct engine *engine, struct client *client) {
    SCOPED struct buf document = {0};
    if (!(client->principal.role & (BY_LOGIN | BY_API)) || completeness_gets_all(engine, &client->principal)) return;
    document_map(&document, KEY("incomplete", (bool)true));
    if (document.failed)
        client->closing = true;
    else
        server_answer(client, FRAME_ANSWER_DOCUMENT, 0, bytes_of_buf(&document));
}

const char *completeness_barred(const struct engine *engine) {
    if (completeness_of(engine)->row.state != NODE_BEGUN_EMPTY) return NULL;
    return "this node lacks the agency's older objects, and so does not know which values are restricted: `comity matter list`";
}
