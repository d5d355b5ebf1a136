/* Requests for the verdict on one value. */
#include "node/control/bodies.h"
#include "node/control/verdict_told.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/query/query.h"
#include "node/engine/query/value_score.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/runtime.h"

/* A failed look-up must not pass for "nothing is known". */
static enum err told_send(struct engine *engine, struct client *client, uint64_t tag, const struct told_verdict *told) {
    const enum err err = store_find_result(engine->store);
    if (err != OK)
        return server_refuse(client, ERR_CORRUPT, "the index cannot be read (%s): stop the node and run `comity rebuild`",
                             err_text(err));
    server_record(client, FRAME_ANSWER_DONE, tag, told_verdict_schema(), told);
    return OK;
}

enum err verdict_done(struct verdict_reader *reader, struct client *client, uint64_t tag, uint64_t found,
                      const struct observable *values, size_t count) {
    struct told_verdict told = {.count = found};
    for (size_t i = 0; i < count && found > 0 && store_find_result(reader->engine->store) == OK; i++)
        if (values[i].kind != 0) verdict_of_value(reader, values[i], &told.verdict);
    return told_send(reader->engine, client, tag, &told);
}

enum err verdict_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_values *ask = frame->record;
    struct observable values[LEDGER_MEANINGS_MAX];
    struct verdict_reader reader;
    struct told_verdict told = {0};
    size_t count;
    const enum err err = ledger_asked_take(values, &count, client, &ask->values);
    if (err != OK) return err;
    neverblock_fresh(engine);
    verdict_reader_of(&reader, engine, &client->principal);
    ledger_access(engine, client, "verdict");
    for (size_t i = 0; i < count && (i == 0 || store_find_result(engine->store) == OK); i++) {
        struct value_verdict one = {0};
        if (values[i].kind == 0) continue;
        ledger_access_asked(engine, client, (uint8_t)values[i].kind, values[i].value);
        verdict_of_value(&reader, values[i], &one);
        told.count += one.reason != VERDICT_UNREPORTED;
        told.verdict.reasons |= one.reasons;
        if (one.reason <= told.verdict.reason) continue;
        verdict_add(&told.verdict, one.reason, one.detail);
        told.score = value_score(&(struct value_reader){engine, &reader.seen, reader.scope, reader.labels}, values[i]);
    }
    ledger_client_of(client)->look.shown += told.count;
    return told_send(engine, client, frame->tag, &told);
}
