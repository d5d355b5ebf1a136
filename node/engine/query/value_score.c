#include "node/engine/query/value_score.h"

#include "node/control/answer_score.h"
#include "node/engine/blocking/egress.h"
#include "node/engine/objects/object.h"
#include "node/engine/query/query.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/objects/versions.h"
#include "node/engine/sources/sources.h"

#define HITS_MAX 256 /* most objects read to compute one value's score; a score takes no more reports than this into account */

static bool may_read(const struct value_reader *reader, const struct object_view *view) {
    const struct egress leaving = egress_of(view, reader->scope);
    return ((reader->labels >> view->item.tlp) & 1) && egress_allowed(reader->engine, reader->facts, &leaving);
}

unsigned value_score(const struct value_reader *reader, struct observable value) {
    struct object_view view;
    static struct answer_reader answers; /* `answers` and `sum` are initialised once and never freed */
    static struct answer_score sum;
    static struct buf body;
    struct engine *engine = reader->engine;
    uint64_t cursors[HITS_MAX];
    bool over;
    if (!answers.walk && answer_reader_init(&answers) != OK) return 0;
    if (!sum.walk && answer_score_init(&sum) != OK) return 0;
    answer_score_begin(&sum, value.kind, &engine->policy.score, reader->facts->context.now_ms);
    size_t count = store_find_value(engine->store, value, cursors, HITS_MAX);
    for (size_t i = 0; i < count; i++) {
        if (object_view_at(engine, &view, cursors[i]) != OK || !query_item_has(&view.item, value) || !may_read(reader, &view))
            continue;
        if (versions_superseded(engine, &view)) continue;
        /* Read the object again, because looking up its other versions may have evicted its page from the cache. */
        if (object_view_at(engine, &view, cursors[i]) != OK) continue;
        buf_clear(&body);
        query_object_counted(engine, &body, &view,
                             sources_level(engine, reader->facts->reader.exit, reader->labels, reader->scope));
        if (!body.failed && answer_read(&answers, bytes_of_buf(&body)) == OK) (void)answer_score_add(&sum, &answers.answer, &over);
    }
    score_end(&sum.score);
    return sum.score.points;
}
