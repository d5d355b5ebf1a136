/* object_row: an object as one row of a table at a terminal. */
#ifndef NODE_OBJECT_ROW_H
#define NODE_OBJECT_ROW_H

#include "node/control/answer.h"

/* The digits by which commands take the object (ids.h). */
struct bytes object_row_id(struct bytes id);
/* Appends what nobody may miss about it, on one line and escaped: its conditions of use, how it came, and doubts. */
void object_row_notes(struct buf *out, const struct answer *answer);

/* For terminal_table, and a line of that table. */
#define OBJECT_ROW_COLUMNS "arrived 10, from 14, label 9, id 8, object"
void object_row_put(struct buf *out, const struct answer *answer);

/* Like answer_block. At a terminal it has no cursor. */
void object_block_put(struct buf *out, const struct answer *answer);

#endif
