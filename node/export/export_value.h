/* export_value: may this value go into a file that blocks or raises alarms? Pure but for the list of public suffixes
   (node/neverblock/suffixes.h): processes with a sandbox open it before that closes. */
#ifndef NODE_EXPORT_VALUE_H
#define NODE_EXPORT_VALUE_H

#include "node/export/export.h"

#define EXPORT_IPV4_PREFIX_MIN 8
#define EXPORT_IPV6_PREFIX_MIN 16

/* Addresses and networks that are not in public use (RFC 6890) would block the reader's own, wide ones half the world, and a public
   suffix everybody below it. Domains have letters, digits, hyphens and underscores (RFC 1035 2.3.4 for the lengths). */
enum export_reason export_value_judge(struct observable value);

/* Appends the row's fingerprint as sensors compute it: hexadecimal digits in lower case. */
void export_fingerprint_put(struct buf *out, const struct export_row *row);

/* What a tool is to block: of a URL, the request that it stands for, which is then in `room`. Other values stay as they are. */
struct observable export_value_sent(struct observable value, uint8_t room[static ITEM_VALUE_BYTES_MAX]);

#endif
