/* rowstatus: cells that say that their row is no indicator, or none any more: revoked, benign, inactive, not for detection. Pure.
   */
#ifndef NODE_ROWSTATUS_H
#define NODE_ROWSTATUS_H

#include "crypto/bytes.h"

/* How a column's cells are read. */
enum rowstatus {
    ROWSTATUS_NONE,    /* its name says nothing: only words that can mean nothing else count */
    ROWSTATUS_WORDS,   /* "status", "verdict" */
    ROWSTATUS_AGAINST, /* "revoked": anything but no speaks against the row, also a date */
    ROWSTATUS_FOR      /* "active": no speaks against the row */
};

/* `folded`: the column's name (fold.h). */
enum rowstatus rowstatus_of_name(const char *folded);

/* Does the cell, which is not empty, speak against its row? */
bool rowstatus_objects(enum rowstatus column, struct bytes cell);

#endif
