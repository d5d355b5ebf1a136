/* events: a table that records connections, events, scans or resolutions names attackers, victims and bystanders alike. Unless its
   format is known, it blocks only the columns that the operator or a layout names, or whose own names call them hostile, such as
   "c2_ip". Without any, it is refused with both readings. The same holds for JSON that has its values only in nested members. A
   plain table of indicators is not concerned. known_formats.txt has the words. Pure. */
#ifndef NODE_TABLE_EVENTS_H
#define NODE_TABLE_EVENTS_H

#include "node/formats/table/tablecells.h"

/* Call it when the columns of values are chosen. False: table->reason asks. With `keeps` it asks nothing, and sets table->kept if
   that makes a difference. */
bool events_settle(struct table *table, const struct tablecells *cells, bool keeps) MUST_USE;

#endif
