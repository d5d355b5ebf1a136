#include "node/apps/victims/engine/notify/finding_plan.h"

#include "node/engine/base/runtime/rows.h"

#include <stdlib.h>
#include <sys/param.h>

#define TURN_ROWS    2048
#define TERM_ROWS    8 /* each term may add so many, however many the others have */
#define PARTS_UNREAD 64

struct planning {
    struct finding_plan *plan;
    uint64_t since_ms, end;
    size_t most; /* of `rows` */
};

static size_t rows_of(const struct finding_plan *plan) { return plan->rows.size / sizeof(struct planned_row); }

static bool posting_plan(void *context, struct posting posting) {
    struct planning *planning = context;
    struct finding_entry entry;
    const uint64_t cursor = posting.part->cursor;
    if (rows_of(planning->plan) >= planning->most) planning->end = MIN(planning->end, cursor);
    if (cursor >= planning->end) return false;
    while (posting.part->stamp.newest_ms >= planning->since_ms && posting_next(&posting, &entry))
        buf_put_raw(&planning->plan->rows, &(struct planned_row){cursor, entry.row, entry.span}, sizeof(struct planned_row));
    return true;
}

/* A reader's own limit goes first, since it is the narrower as a rule. */
static bool terms_choose(struct buf *out, const struct engine *engine, const struct finding_filter *filter) {
    const uint64_t owner = filter->constituent != 0 ? finding_term_owner(engine, filter->constituent) : 0;
    bool narrow = filter->limited;
    if (owner != 0) buf_put_raw(out, &owner, sizeof owner);
    for (size_t i = 0; narrow && i < filter->within_count; i++) narrow = finding_terms_of_scope(out, engine, &filter->within[i]);
    if (narrow) return true;
    buf_clear(out);
    return filter->choice->about.size > 0 && finding_terms_of_scope(out, engine, &filter->about);
}

static void unindexed_plan(struct planning *planning, const struct engine *engine, uint64_t cursor, bool owners) {
    const struct indexed_part *part = finding_index_from(engine, MAX(cursor, finding_index_current_before(engine)));
    size_t count = 0;
    for (const struct indexed_part *end = finding_index_from(engine, planning->end); part < end; part++) {
        if (!part->ours || part->gone || indexed_is_current(engine, part, owners)) continue;
        if (count++ == PARTS_UNREAD) {
            planning->end = part->cursor;
            return;
        }
        buf_put_raw(&planning->plan->rows, &(struct planned_row){.cursor = part->cursor}, sizeof(struct planned_row));
    }
}

static int planned_compare(const void *a, const void *b) {
    const struct planned_row *x = a, *y = b;
    if (x->cursor != y->cursor) return x->cursor < y->cursor ? -1 : 1;
    return x->row != y->row ? (x->row > y->row) - (x->row < y->row) : (x->span.size > y->span.size) - (x->span.size < y->span.size);
}

static void rows_order(struct finding_plan *plan, uint64_t end) {
    struct planned_row *rows = (struct planned_row *)(void *)plan->rows.data;
    const size_t count = rows_of(plan);
    size_t kept = 0;
    if (count > 1) qsort(rows, count, sizeof *rows, planned_compare);
    for (size_t i = 0; i < count && rows[i].cursor < end; i++) {
        const struct planned_row *last = kept > 0 ? &rows[kept - 1] : NULL;
        if (!last || last->cursor != rows[i].cursor || (last->row != rows[i].row && last->span.size > 0)) rows[kept++] = rows[i];
    }
    plan->rows.size = kept * sizeof *rows;
}

enum err finding_plan_make(struct finding_plan *plan, struct engine *engine, const struct finding_filter *filter, uint64_t cursor) {
    struct planning planning = {.plan = plan, .since_ms = filter->choice->since_ms, .end = UINT64_MAX};
    SCOPED struct buf terms = {0};
    enum err err = terms_choose(&terms, engine, filter) ? buf_result(&terms) : ERR_NOT_FOUND;
    for (size_t at = 0; err == OK && at < terms.size; at += sizeof(uint64_t)) {
        const size_t room = TURN_ROWS - MIN(rows_of(plan), TURN_ROWS);
        planning.most = rows_of(plan) + MAX(TERM_ROWS, room / 2);
        err = postings_each(engine, ROW_FINDINGS_BY, *(const uint64_t *)(void *)(terms.data + at), cursor, posting_plan, &planning);
    }
    if (err != OK) return err;
    unindexed_plan(&planning, engine, cursor, filter->constituent != 0);
    rows_order(plan, planning.end);
    plan->end = planning.end != UINT64_MAX ? planning.end : 0;
    return buf_result(&plan->rows);
}
