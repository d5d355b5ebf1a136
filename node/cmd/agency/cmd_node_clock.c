#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/agency/cmd_node.h"
#include "node/formats/json/document.h"
#include "node/base/log.h"

/* `comity node clock`: shows whether the running node's clock is confirmed, and lets an operator confirm it. */

static void put_safe(struct buf *out, struct bytes text) {
    char safe[1024];
    log_escape(safe, sizeof safe, text);
    buf_put_text(out, safe);
}

static void partner_put(void *context, struct bytes value) {
    struct buf *out = context;
    struct bytes apart = document_string(value, "apart");
    buf_put_text(out, "  ");
    put_safe(out, document_string(value, "agency"));
    buf_put_text(out, apart.size > 0 ? ": " : ": agrees");
    put_safe(out, apart);
    buf_put_text(out, "\n");
}

static enum err words(struct buf *out, struct bytes document) {
    buf_put_text(out, "This node's clock says ");
    put_safe(out, document_string(document, "time"));
    buf_put_text(out, document_flag(document, "confirmed") ? ". It is confirmed: " : ". It is NOT confirmed: ");
    put_safe(out, document_string(document, "reason"));
    buf_put_text(out, ".\n");
    if (!document_flag(document, "confirmed"))
        buf_put_text(
            out, "Until it is, expired objects are hidden but not erased. If the clock is right: `comity node clock --confirm`.\n");
    document_each(document, "partners", partner_put, out);
    return buf_result(out);
}

enum outcome node_clock(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(CLOCK, ask_flag, command_has(invocation, "confirm")), words);
}
