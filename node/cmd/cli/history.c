#include "node/cmd/cli/history.h"

#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"

#include <inttypes.h>

enum outcome history_give(const struct invocation *invocation, const char *name, uint64_t *objects) {
    enum outcome outcome = client_once(invocation, QUESTION(HISTORY, ask_name, asked_text(name)), objects, 1);
    /* use the same exit code as publish does for an unknown recipient */
    return outcome == OUTCOME_NOT_FOUND ? OUTCOME_REFUSED : outcome;
}

enum outcome history_ready(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    enum outcome outcome = client_open(&client, invocation);
    client_close(&client);
    return outcome;
}

void history_text(struct buf *out, const char *name, uint64_t objects) {
    if (objects == 0)
        buf_put_text(out, "Nothing has been published for everybody at this node yet.\n");
    else
        buf_put_format(out,
                       "%s gets the objects published for everybody that it may have and lacks: %" PRIu64
                       " objects at most. This continues in the\nbackground; `comity status` shows how many are pending.\n",
                       name, objects);
    buf_put_format(out,
                   "An object is sent by the node that published it last. If your agency has other nodes, run\n"
                   "`comity publish --again-to %s` at each of them too.\n",
                   name);
}

enum outcome history_run(const struct invocation *invocation, const char *name) {
    SCOPED struct buf out = {0};
    uint64_t objects = 0;
    enum outcome outcome = history_give(invocation, name, &objects);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("name", name), KEY("objects", objects));
        json_out_line(&json);
    } else {
        history_text(&out, name, objects);
    }
    command_print_buf(&out);
    return outcome;
}
