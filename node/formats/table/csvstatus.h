/* csvstatus: the columns of a table that may cancel a row, as revoked, removed or harmless, and what to tell the operator. Pure. */
#ifndef NODE_CSVSTATUS_H
#define NODE_CSVSTATUS_H

#include "node/formats/table/rowstatus.h"
#include "node/formats/table/table.h"

/* Zero-initialise it for each table. */
struct csvstatus {
    struct csvstatus_column {
        size_t field;
        enum rowstatus reading;
        enum column_use use;
    } columns[CSV_COLUMNS_MAX];
    size_t count;
};

/* Call for each column of the table. */
void csvstatus_column(struct csvstatus *statuses, const struct table_column *column, size_t field);

/* The first column that cancels this row; null: none does. */
const struct csvstatus_column *csvstatus_objects(const struct csvstatus *statuses, const struct csvrow *row);

/* Why the row with this cell is refused, and which option changes that. */
void csvstatus_reason(char out[static TABLE_REASON_BYTES], const struct csvstatus_column *status, struct bytes cell);
/* The same for all rows that a column of ROWSTATUS_DATED holds back. */
void csvstatus_held(char out[static TABLE_REASON_BYTES], const struct csvstatus_column *status, struct bytes name);
/* Does such a cell say that the row is wrong or taken back? One that only says "inactive", or that is in doubt, does not. */
bool csvstatus_disowns(const struct csvstatus_column *status, struct bytes cell);

#endif
