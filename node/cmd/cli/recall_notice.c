#include "node/cmd/cli/recall_notice.h"

#include "node/client/link.h"
#include "node/formats/json/document.h"
#include "node/formats/values/stixid.h"

void recall_notice_put(struct buf *out, const struct invocation *invocation, const char *id) {
    SCOPED struct buf document = {0};
    struct link_end end;
    if (stixid_type(bytes_of_text(id)).size == 0) {
        buf_put_text(
            out, "; this is not an object id, and names no object: `comity search VALUE` shows the ids of those that mention it");
        return;
    }
    const struct link_question question = {ASK(EVIDENCE, ask_named, asked_text("notice"), asked_text(id)), .part = link_document,
                                           .context = &document};
    if (link_once(invocation->dir, &question, &end) == OK && end.err == OK) {
        const struct bytes told = bytes_of_buf(&document), reason = document_string(told, "reason");
        buf_put_text(out, "; ");
        buf_put(out, document_string(told, "by"));
        buf_put_text(out, bytes_equal_text(document_string(told, "cause"), "erasure") ? " had it erased on " : " recalled it on ");
        document_cell(out, told, "withdrawn_ms");
        if (reason.size > 0) {
            buf_put_text(out, ": ");
            buf_put(out, reason);
        }
    }
}

enum outcome recall_notice_unreadable(const struct invocation *invocation, const char *id) {
    SCOPED struct buf notice = {0};
    recall_notice_put(&notice, invocation, id);
    return command_fail(invocation, OUTCOME_NOT_FOUND, "no object with the id %s is readable here%.*s", id, (int)notice.size,
                        (const char *)notice.data);
}
