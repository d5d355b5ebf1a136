/* pattern_regex: evaluates MATCHES and LIKE of a STIX pattern on a value. Patterns come from partners, so the work of compiling and
   matching any expression is charged to a budget, and stops when the budget is used up. */
#ifndef NODE_PATTERN_REGEX_H
#define NODE_PATTERN_REGEX_H

#include "crypto/bytes.h"

struct pattern_regex;

/* Compiles a PCRE, as STIX 2.1 asks for (9.6.1): it may match anywhere, and a dot also matches a new line. Takes the cost of
   compiling from *budget. ERR_LIMIT: the budget does not cover it. ERR_SYNTAX with a reason; ERR_MEMORY. */
enum err pattern_regex_new(struct pattern_regex **out, struct bytes expression, uint64_t *budget, char *reason, size_t reason_size);
void pattern_regex_free(struct pattern_regex *regex); /* frees a compiled regular expression; accepts null */

/* Searches UTF-8 text, or the bytes of a binary property. Subtracts its cost from *budget; when that reaches 0, it gives up and
   returns false. */
bool pattern_regex_finds(struct pattern_regex *regex, struct bytes value, bool binary, uint64_t *budget);

/* SQL's LIKE: % is any text, _ any character. Both sides are compared in normal form C. */
bool pattern_like(struct bytes like, struct bytes value, bool binary, uint64_t *budget);

#endif
