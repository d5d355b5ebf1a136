/* foreign: recognises files that are not lists of values (office documents, web pages, STIX 1 and others), and says how to convert
   them. Pure. */
#ifndef NODE_FOREIGN_H
#define NODE_FOREIGN_H

#include "crypto/bytes.h"

/* Describes the file type that begins with `head`, and how to get its values; null: unknown type. */
const char *foreign_file(struct bytes head);

/* Like foreign_file, for only the binary file types. */
const char *foreign_binary(struct bytes head);

/* Is this binary data of an unknown type? `head` is not UTF-16. */
bool foreign_noise(struct bytes head);

#endif
