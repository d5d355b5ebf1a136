#include "node/formats/table/rowjudge.h"

#include "node/formats/text/encoding.h"
#include "node/formats/text/fold.h"

enum judgement_field rowjudge_field_of(struct bytes name) {
    char folded[AFFECTED_KEY_BYTES];
    (void)fold(folded, sizeof folded, name, true);
    const bool status = fold_find(folded, "category") || fold_find(folded, "class") || fold_find(folded, "result");
    return status ? JUDGEMENT_STATUS : judgement_field_of(folded);
}

static size_t reading_judge(struct bytes cell, void *speaks) { return judgement_of(*(enum judgement_field *)speaks, cell); }

/* Every type of the row has to be an attacker's, or to leave that open. */
static struct rowjudge_said types_judge(const struct rowjudge *judge, const struct affected_fit *fit, const struct bytes *cells) {
    const struct affected_fields *types = &fit->parts[AFFECTED_TYPE];
    struct rowjudge_said all = {.field = CSV_COLUMNS_MAX, .hostile = fit->hostile};
    for (const size_t *field = types->list; fit->known && field < types->list + types->count; field++) {
        if (judge->disregarded[*field]) continue;
        if (all.field == CSV_COLUMNS_MAX) all.field = *field;
        const struct affected_said said = affected_said(fit, cells[*field]);
        if (cells[*field].size > 0 && !said.open && said.hostile.size == 0)
            return (struct rowjudge_said){.judgement = JUDGED_AFFECTED, .field = *field};
        if (all.hostile.size == 0) all.hostile = said.hostile;
    }
    all.judgement = all.hostile.size > 0 ? JUDGED_HOSTILE : all.field < CSV_COLUMNS_MAX ? JUDGED_AFFECTED : JUDGED_UNKNOWN;
    return all;
}

struct rowjudge_said rowjudge_row(const struct rowjudge *judge, const struct affected_fit *fit, const struct bytes *cells) {
    struct rowjudge_said all = types_judge(judge, fit, cells);
    for (const struct affected_void *rule = fit->voids; rule < fit->voids + fit->void_count && all.judgement < JUDGED_VOID; rule++)
        if (!judge->disregarded[rule->fields[0]] && affected_voids(rule, cells))
            all = (struct rowjudge_said){.judgement = JUDGED_VOID, .field = rule->fields[0]};
    for (const struct rowjudge_column *column = judge->columns; column < judge->columns + judge->count; column++) {
        SCOPED struct buf room = {0};
        enum judgement_field speaks = column->speaks;
        if (cells[column->field].size == 0) continue;
        const enum judgement said = judgement_of(speaks, encoding_legible(&room, cells[column->field], reading_judge, &speaks));
        if (said > all.judgement) all = (struct rowjudge_said){.judgement = said, .field = column->field};
    }
    return all;
}
