#include "node/apps/victims/engine/advisories/exposure.h"

#include "node/apps/victims/engine/constituents/disowned.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#define WAIT_MS 15000 /* for an index that is behind */

void exposure_begin(struct host_tally *tally, const struct engine *engine, struct bytes problem) {
    host_tally_free(tally);
    (void)host_survey_of_problem(&tally->survey, engine, problem);
    tally->survey.waits = disowned_waits;
}

enum err exposure_turn(struct host_tally *tally, struct engine *engine) {
    struct finding_sight sight;
    const bool begins = tally->survey.today == 0;
    const enum err err = begins ? finding_index_settle(engine) : OK;
    if (err != OK) return err;
    if (begins && !finding_index_complete(engine)) return ERR_BUSY;
    finding_sight_public(&sight, engine);
    return host_tally_turn(tally, &sight);
}

void exposure_left(struct engine *, struct client *client) {
    host_tally_free(&exposure_question_of(client)->tally);
    buf_free(&exposure_question_of(client)->body);
}

static enum err question_go_on(struct engine *engine, struct client *client) {
    struct exposure_question *question = exposure_question_of(client);
    enum err err = exposure_turn(&question->tally, engine);
    if (err == OK ? !question->tally.done : err == ERR_BUSY && engine_monotonic_ms(engine) < question->wait_ms) {
        engine_wake_at(engine, err == OK ? 0 : engine_monotonic_ms(engine) + 100);
        return OK;
    }
    if (err == ERR_BUSY)
        err = server_refuse_as(client, ERR_BUSY, "wave.incomplete");
    else if (err == OK)
        err = question->answer(engine, client, bytes_of_buf(&question->body), &question->tally);
    exposure_left(engine, client);
    return err;
}

enum err exposure_later(struct engine *engine, struct client *client, const struct frame *frame, struct bytes problem,
                        exposure_answer *answer) {
    struct exposure_question *question = exposure_question_of(client);
    exposure_left(engine, client);
    exposure_begin(&question->tally, engine, problem);
    buf_put(&question->body, frame->body);
    question->answer = answer;
    question->wait_ms = engine_monotonic_ms(engine) + WAIT_MS;
    if (question->body.failed) return ERR_MEMORY;
    server_later(client, frame->tag, question_go_on);
    engine_wake_at(engine, 0);
    return OK;
}
