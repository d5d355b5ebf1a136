/* foreign: recognises files that are not lists of values (office documents, web pages, STIX 1 and others), and says how to convert
   them. Pure. */
#ifndef NODE_FOREIGN_H
#define NODE_FOREIGN_H

#include "crypto/bytes.h"

/* Describes the file type that begins with `head`, and how to get its values; null: unknown type. */
const char *foreign_file(struct bytes head);

/* Like foreign_file, for only the binary file types. */
const char *foreign_binary(struct bytes head);

/* Like foreign_file, for texts that `--format` may still have read as a list: a script, a mail, a server's error. */
const char *foreign_text(struct bytes head);

/* Like foreign_text, for rows in JSON: a lone object that tells of an error. */
const char *foreign_json(struct bytes head);

/* The text without a byte order mark, and without the empty lines and blanks that pasting leaves before it. */
struct bytes foreign_start(struct bytes head);

/* Does the text begin with the header of a saved mail, or of a mailbox (mbox)? *more: the header's end may still show it. */
bool foreign_mail(struct bytes head, bool *more);

/* What a line that is no line of a list looks like. FOREIGN_INDICATOR: one of a kind that lists cannot carry, such as a mutex. */
enum foreign_shape {
    FOREIGN_SETTING,
    FOREIGN_CODE,
    FOREIGN_MARKUP,
    FOREIGN_LOG,
    FOREIGN_WORDS,
    FOREIGN_INDICATOR,
    FOREIGN_SHAPE_COUNT
};
enum foreign_shape foreign_shape(struct bytes line);

/* Is this binary data of an unknown type? `head` is not UTF-16. */
bool foreign_noise(struct bytes head);

#endif
