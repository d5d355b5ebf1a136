#include "node/engine/sharing/publish/marking_answers.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/formats/markings/answers_file.h"
#include "node/base/dir.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/publish/publishing.h"

enum err marking_answers_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    SCOPED struct buf file = {0};
    enum err err = dir_read(&file, engine->settings.dir, ANSWERS_FILE, ANSWERS_FILE_BYTES_MAX);
    err = err == OK || err == ERR_NOT_FOUND
              ? server_bytes(client, FRAME_ANSWER_KEPT, frame->tag, bytes_of_buf(&file))
              : server_refuse_as(client, err, "marking.answers-unreadable", WITH(file, ANSWERS_FILE), WITH(why, err_text(err)));
    return err;
}

void marking_answers_boxed(struct engine *engine, struct client *client) {
    struct publication *publication = &publishing_of(client)->publication;
    struct buf *told = &publication->answers_told;
    /* True if the item is put into a block only later. That block's ledger row would lack the operator's definitions of the item's
       unknown markings, so in this case the definitions are recorded in the ledger now. */
    bool later = publication->boxed || publication->lacks.size > 0;
    if (!later || publication->lint || publication->answers.size == 0) return;
    if (bytes_equal(publication->answers, bytes_of_buf(told))) return;
    struct ledger_basis cause = {0};
    buf_clear(told);
    buf_put(told, publication->answers);
    ledger_basis_answer(&cause, publication->answers);
    for (size_t i = 0; i < LEDGER_ANSWERS_MAX && cause.answers[i][0]; i++)
        ledger_act(engine, NULL, client, "marking", cause.answers[i]);
}
