/* fields: parses the fields of files with one record per line: separated parts, integers, names. Pure. */
#ifndef NODE_FIELDS_H
#define NODE_FIELDS_H

#include "crypto/bytes.h"

#define FIELDS_NAME_BYTES_MAX 64

/* Returns the text before the next `end`, or all of it; the rest is left in `text`. */
struct bytes fields_split(struct bytes *text, char end);
/* The next line of a file that is not empty and does not begin with '#'; *number is counted up by all lines passed. False: no more. */
bool fields_line(struct bytes *line, struct bytes *text, size_t *number);
/* Decimal digits only, at most `most`. */
bool fields_number(uint64_t *out, struct bytes text, uint64_t most);
/* 1 to 64 of [A-Za-z0-9._-]. */
bool fields_name_valid(struct bytes name);
/* Appends the text as one part of a URL or form: every byte but RFC 3986's unreserved ones becomes %XX. */
void fields_percent_put(struct buf *out, struct bytes text);

#endif
