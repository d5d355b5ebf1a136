/* pattern_value: a JSON value in its native form, and its comparisons with the constants of STIX patterns (STIX 2.1, 9.2 and
   9.6). */
#ifndef NODE_PATTERN_VALUE_H
#define NODE_PATTERN_VALUE_H

#include "node/formats/json/jsontree.h"
#include "node/formats/pattern/pattern_plan.h"

/* how a property's value is encoded: hex if its name ends in _hex, base64 if in _bin */
enum pattern_coding { PATTERN_PLAIN, PATTERN_CODED_HEX, PATTERN_CODED_BASE64 };

struct pattern_value {
    enum { PATTERN_IS_OTHER, PATTERN_IS_NUMBER, PATTERN_IS_BOOL, PATTERN_IS_STRING, PATTERN_IS_BINARY } kind;
    struct bytes text; /* the content, if the value is a string or binary data */
    long double number;
    bool truth;
};

/* Converts a JSON node to a value for comparisons. Decoded hex or base64 data is stored in `scratch`, and valid until that is
   cleared. */
struct pattern_value pattern_value_of(const struct jsontree_node *node, enum pattern_coding coding, struct buf *scratch);

/* True if the value satisfies this comparison, which must not be EXISTS. Subtracts the cost of LIKE and MATCHES from *budget. */
bool pattern_value_fits(const struct pattern_value *value, const struct pattern_plan *plan, const struct pattern_part *part,
                        uint64_t *budget);

/* Parses a number in the notation of JSON and of patterns. */
long double pattern_number(struct bytes text);
/* Appends the decoded bytes; false if the text is not valid in this encoding. */
bool pattern_decode(struct buf *out, struct bytes text, enum pattern_coding coding) MUST_USE;

#endif
