/* scoid: the id that STIX 2.1 (section 2.9) gives an observable by its value, so that whoever writes the object gives it the same. Pure. */
#ifndef NODE_SCOID_H
#define NODE_SCOID_H

#include "gossip/records/item.h"
#include "node/formats/text/uuid.h"

#define SCOID_BYTES_MAX 64 /* with its zero */

/* Of addresses, domains, URLs and e-mail addresses. False: of another kind, whose id depends on more than the value; or too long. */
bool scoid_of(char out[static SCOID_BYTES_MAX], struct observable observable);
/* Of a type whose only property that counts is `value`. False: no memory. */
bool scoid_value(char out[static SCOID_BYTES_MAX], const char *type, struct bytes value);
/* Of a type by all of its properties that count, in canonical JSON without the braces. False: no memory. */
bool scoid_properties(char out[static SCOID_BYTES_MAX], const char *type, struct bytes properties);
/* Of a file by its name ("": none) and one hash, whose algorithm is called as STIX does (null: none). */
bool scoid_file(char out[static SCOID_BYTES_MAX], struct bytes name, const char *algorithm, struct bytes hash);

#endif
