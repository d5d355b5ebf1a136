/* rowjudge: the one judgement of a table's row, for `publish` and `notify`. Its columns (text/judgement.h) and the rules of a known
   format (affected_layouts.h) feed it. Pure. */
#ifndef NODE_ROWJUDGE_H
#define NODE_ROWJUDGE_H

#include "node/formats/table/affected_layouts.h"
#include "node/formats/text/judgement.h"

/* What is decided once for a header. It begins as zeros. */
struct rowjudge {
    struct rowjudge_column {
        uint16_t field;
        enum judgement_field speaks;
    } columns[3 * CSV_COLUMNS_MAX]; /* a column may speak in several ways */
    size_t count;
    bool disregarded[CSV_COLUMNS_MAX]; /* by the operator, so that the format's rules do not see it either */
};

static inline void rowjudge_add(struct rowjudge *judge, size_t field, enum judgement_field speaks) {
    judge->columns[judge->count++] = (struct rowjudge_column){(uint16_t)field, speaks};
}

/* How a column of this name speaks, if nobody has said what it is. */
enum judgement_field rowjudge_field_of(struct bytes name);

struct rowjudge_said {
    enum judgement judgement;
    size_t field;         /* the column that says so; CSV_COLUMNS_MAX: none */
    struct bytes hostile; /* the kinds that a known format blocks; empty: it does not narrow them */
};
/* `cells` has one for each column. */
struct rowjudge_said rowjudge_row(const struct rowjudge *judge, const struct affected_fit *fit, const struct bytes *cells);

#endif
