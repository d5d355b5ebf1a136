#include "node/engine/serving/query/value_score.h"

#include "node/control/readers/answer_score.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

#define REPORTS_MAX 256 /* a score is made of the newest so many objects that count for the reader */

struct summing {
    struct answer_score sum; /* only the first has a parser */
    size_t reports;
    bool takes; /* the object at hand */
};

static void object_add(const struct sight *sight, const struct object_view *view, struct summing *sums, size_t count) {
    static struct answer_reader answers; /* both are initialised once and never freed */
    static struct buf body;
    struct answer_term term;
    bool over;
    if (!answers.walk && answer_reader_init(&answers) != OK) return;
    buf_clear(&body);
    query_object_counted(sight, &body, view);
    if (body.failed || answer_read(&answers, bytes_of_buf(&body)) != OK || !answer_term_read(&term, &sums->sum, &answers.answer))
        return;
    for (size_t i = 0; i < count; i++)
        if (sums[i].takes) answer_term_add(&sums[i].sum, &term, &answers.answer, &over);
}

void value_scores(const struct sight *sight, struct observable value, struct dated_score *scores, size_t count) {
    struct walk walk = {.engine = sight->engine, .depth = WALK_OBJECTS, .backwards = true};
    struct summing *sums = malloc(count * sizeof *sums);
    struct sight then = *sight;
    struct object_view view;
    for (size_t i = 0; i < count; i++) scores[i].points = 0;
    if (!sums || answer_score_init(&sums->sum) != OK) {
        free(sums);
        (void)store_read_note(sight->engine->store, ERR_MEMORY);
        return;
    }
    for (size_t i = 0; i < count; i++) {
        answer_score_begin(&sums[i].sum, value.kind, &sight->engine->policy.score, scores[i].at_ms);
        sums[i].reports = 0;
    }
    walk_find(&walk, value);
    for (size_t full = 0; full < count && walk_next(&walk, &view);) {
        bool allowed = false;
        if (!query_item_has(&view.item, value)) continue;
        for (size_t i = 0; i < count; i++) {
            then.facts.context.now_ms = scores[i].at_ms;
            sums[i].takes = sums[i].reports < REPORTS_MAX && sight_allows(&then, &view);
            allowed |= sums[i].takes;
        }
        if (!allowed || sight_superseded(sight, &view)) continue;
        for (size_t i = 0; i < count; i++) full += sums[i].takes && ++sums[i].reports == REPORTS_MAX;
        object_add(sight, &view, sums, count);
    }
    walk_leave(&walk);
    for (size_t i = 0; i < count; i++) {
        score_end(&sums[i].sum.score);
        scores[i].points = sums[i].sum.score.points;
    }
    answer_score_free(&sums->sum);
    free(sums);
}

unsigned value_score(const struct sight *sight, struct observable value) {
    struct dated_score now = {.at_ms = sight->facts.context.now_ms};
    value_scores(sight, value, &now, 1);
    return now.points;
}
