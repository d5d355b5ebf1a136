/* console_offers: the values that a pasted statement names, for a user to choose from. Nothing of them is stored or sent. */
#ifndef NODE_CONSOLE_OFFERS_H
#define NODE_CONSOLE_OFFERS_H

#include "node/formats/json/json_out.h"
#include "node/formats/table/report.h"

/* Writes the keys `offers`: [{value, kind}...], each value once, and `offers_more`: true if there are too many to list. `report`
   has read `text`. */
void console_offers_put(struct json_out *json, const struct report *report, struct bytes text);

#endif
