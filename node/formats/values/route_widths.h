/* route_widths: which claims are wider than any real constituency: more than a /8 of IPv4 or a /16 of IPv6, all networks of one
   claimant that add up to more than 16 such, and a top-level domain that is no country's. Pure. */
#ifndef NODE_ROUTE_WIDTHS_H
#define NODE_ROUTE_WIDTHS_H

#include "node/formats/values/route_table.h"

struct route_widths {
    uint64_t sum[ROUTE_AS];
};

/* `claims`: all of one claimant. */
struct route_widths route_widths_of(const struct route_table *claims);
bool route_too_wide(const struct route_widths *widths, const struct route_scope *scope);

#endif
