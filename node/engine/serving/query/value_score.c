#include "node/engine/serving/query/value_score.h"

#include "node/control/readers/answer_score.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/base/runtime/runtime.h"

#define REPORTS_MAX 256 /* a score is made of the newest so many objects that count for the reader */

unsigned value_score(const struct sight *sight, struct observable value) {
    static struct answer_reader answers; /* `answers` and `sum` are initialised once and never freed */
    static struct answer_score sum;
    static struct buf body;
    struct engine *engine = sight->engine;
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .backwards = true};
    struct object_view view;
    bool over;
    if (!answers.walk && answer_reader_init(&answers) != OK) return 0;
    if (!sum.walk && answer_score_init(&sum) != OK) return 0;
    answer_score_begin(&sum, value.kind, &engine->policy.score, sight->facts.context.now_ms);
    walk_find(&walk, value);
    for (size_t count = 0; count < REPORTS_MAX && walk_next(&walk, &view);) {
        if (!query_item_has(&view.item, value) || !sight_shows(sight, &view)) continue;
        count++;
        buf_clear(&body);
        query_object_counted(sight, &body, &view);
        if (!body.failed && answer_read(&answers, bytes_of_buf(&body)) == OK) (void)answer_score_add(&sum, &answers.answer, &over);
    }
    walk_leave(&walk);
    score_end(&sum.score);
    return sum.score.points;
}
