/* workbook: an Excel workbook (.xlsx) as text. Pure.

   For tables, the text begins with WORKBOOK_BEGIN, and lines about the workbook stand between the sheets' rows. Such a line has a
   form feed, one of the letters below, a number, a space and a text. node/formats/sheets.h reads it. */
#ifndef NODE_WORKBOOK_H
#define NODE_WORKBOOK_H

#include "node/formats/office/conversion.h"
#include "node/formats/office/package.h"

#define WORKBOOK_BEGIN    "\fW0 workbook\n"
#define WORKBOOK_LABEL    'L' /* the label of the whole workbook; it precedes all sheets */
#define WORKBOOK_LEFT_OUT 'O' /* how many of what */
#define WORKBOOK_SHEET    'S' /* the number and the name of the sheet whose rows follow */
#define WORKBOOK_MEMBER   'M' /* the same for a file of an archive, with its path */

#define WORKBOOK_PART "xl/workbook.xml"

enum err workbook_read(struct conversion *out, struct package *package);

#endif
