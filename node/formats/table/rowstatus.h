/* rowstatus: recognises cells that say that their row is not an indicator, or no longer one: revoked, benign, inactive, not for
   detection. Pure. */
#ifndef NODE_ROWSTATUS_H
#define NODE_ROWSTATUS_H

#include "crypto/bytes.h"

/* How a column's cells can mark their row as not an indicator. */
enum rowstatus {
    ROWSTATUS_NONE, /* an ordinary column: only unambiguous words such as "revoked" exclude the row */
    /* a column such as "status" or "verdict": ambiguous words also exclude the row, besides clear ones such as "revoked" */
    ROWSTATUS_WORDS,
    /* the column has a name such as "revoked": any cell in it other than "no", even a date, marks its row as not being an
       indicator */
    ROWSTATUS_AGAINST,
    ROWSTATUS_FOR, /* a column such as "active": the cell "no" excludes the row */
    /* an unknown column that may give the day on which a row was removed: a date in it holds the row back */
    ROWSTATUS_DATED
};

/* Classifies a column by its name, which must be normalised by fold(). */
enum rowstatus rowstatus_of_name(const char *folded);

/* Does the name, normalised by fold(), show that a column's dates are of something other than a removal ("last_seen")? */
bool rowstatus_other_dates(const char *folded);

/* True if this cell, which must not be empty, marks its row as not an indicator. */
bool rowstatus_objects(enum rowstatus column, struct bytes cell);

#endif
