/* case_correct: brings the correction of a published object to the own records from which it was published. */
#ifndef NODE_CASE_CORRECT_H
#define NODE_CASE_CORRECT_H

#include "node/engine/holdings/own_records/cases.h"
#include "node/formats/json/document_map.h"

/* Corrects each own record with the object's id that says the same as the text `wrong`. One that says something else may hold more
   than was published, and stays. So does one that the client may not see. Adds a row for each record that it may see. Under
   `two_persons` the record waits for a second person as a `case revise`, and its row names the matter. */
enum err own_records_correct(struct engine *engine, const struct client *client, struct bytes wrong, const struct item *right,
                             struct document_rows *rows);
/* Replaces the record of this row by a corrected one, which keeps its label and marks. The notes on data that it no longer has are
   removed. own_record_revised only appends the new body. */
enum err own_record_revise(struct engine *engine, struct store_batch *batch, const struct client *client, struct case_row row,
                           struct item right);
enum err own_record_revised(struct buf *out, const struct case_row *row, struct item right);

#endif
