/* `comity node complete`: says whether the running node has all objects of its agency, and lets an operator declare that. */
#include "node/cmd/agency/cmd_node.h"
#include "node/cmd/cli/client.h"
#include "node/formats/json/document.h"

static enum err words(struct buf *out, struct bytes document) {
    const struct bytes holder = document_string(document, "earlier_objects_at");
    if (document_flag(document, "complete"))
        buf_put_text(out, "This node is complete.\n");
    else if (holder.size < 8)
        buf_put_text(out, "This node is NOT complete yet: it is fetching what has arrived since it was copied.\n");
    else
        buf_put_format(out,
                       "This node is NOT complete: node %.8s has older objects. If this node is to serve tools without them:\n"
                       "`comity node complete --confirm`\n",
                       (const char *)holder.data);
    return buf_result(out);
}

enum outcome node_complete(const struct invocation *invocation) {
    const char *verb = command_has(invocation, "confirm") ? "declare-complete" : "complete";
    SCOPED struct buf document = {0};
    enum outcome outcome = client_fetch(invocation, QUESTION(BACKUPS, ask_verb, asked_text(verb)), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), words);
    if (outcome == OUTCOME_SUCCESS && !document_flag(bytes_of_buf(&document), "complete")) outcome = OUTCOME_NOT_FOUND;
    return outcome;
}
