/* console_case: a case's archive, which the engine makes (node/apps/casework/engine/export/case_export.h).

   Fields: `body`, that of the request "case export" as for "do", and a `reason` where the policy wants one. The response is the
   file itself. */
#include "node/web/request_json.h"
#include "node/apps/console/web/console_act.h"

#define ARCHIVE_BYTES_MAX WEB_ANSWERS_BYTES_MAX

struct taking {
    struct console_ask *ask;
    struct buf file;
    const char *refusal;
};

/* The room counts as an answer under way from its first byte, so that several exports cannot each take all of it. */
static enum err piece_take(void *context, const struct frame *frame) {
    struct taking *taking = context;
    const size_t before = taking->file.size;
    if (frame->type != FRAME_ANSWER_KEPT || taking->refusal) return OK;
    if (link_bytes(&taking->file, frame) != OK) return ERR_MEMORY;
    const size_t more = taking->file.size - before, all = atomic_fetch_add(&taking->ask->web->answers_bytes, more) + more;
    if (all > ARCHIVE_BYTES_MAX) taking->refusal = taking->file.size > ARCHIVE_BYTES_MAX / 2 ? "export.large" : "console.too-many";
    return OK;
}

void console_case_export(struct console_ask *ask, struct buf *out) {
    struct taking taking = {.ask = ask};
    struct request_json made;
    struct link_end end;
    const enum err err = request_json_read(&made, bytes_of_text("case export"), console_field(ask, "body"));
    if (err != OK) {
        console_refuse(ask, out, MHD_HTTP_BAD_REQUEST, err, made.problem);
        buf_free(&made.body);
        return;
    }
    const struct link_question question = {.type = made.type, .body = &made.body, .part = piece_take, .context = &taking};
    struct link *link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
    const bool good = console_reasoned_ask(ask, link, &question, &end, out);
    console_link_give(ask, link, out);
    atomic_fetch_sub(&ask->web->answers_bytes, taking.file.size);
    if (good && taking.refusal) console_refuse_as(ask, out, MHD_HTTP_CONFLICT, ERR_TOO_BIG, taking.refusal);
    if (good && !taking.refusal) {
        buf_free(out);
        *out = taking.file;
        taking.file = (struct buf){0};
        ask->type = "application/zip";
    }
    buf_free(&taking.file);
    buf_free(&made.body);
}
