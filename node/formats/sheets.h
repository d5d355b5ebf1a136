/* sheets: reads the text that a workbook became (node/formats/office/workbook.h). Each sheet is a list or table. Pure. */
#ifndef NODE_SHEETS_H
#define NODE_SHEETS_H

#include "node/formats/text/input.h"

struct sheets;

bool sheets_likely(struct bytes head);

/* As list_new, list_free, list_feed and list_finish. A sheet that is no table is refused, and the others are still read. */
struct sheets *sheets_new(const struct intake_options *options);
void sheets_free(struct sheets *sheets);
enum err sheets_feed(struct sheets *sheets, struct bytes chunk);
enum err sheets_finish(struct sheets *sheets);

#endif
