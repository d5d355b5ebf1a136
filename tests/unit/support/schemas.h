/* schemas: every record that is a table of its fields (gossip/codec/schema.h). make finds them in the sources (schemas.sh).
   test_schema.c tests each one, fuzz_schema.c fuzzes it, and tests/golden/schemas.txt holds its fields and bytes. */
#ifndef TESTS_SCHEMAS_H
#define TESTS_SCHEMAS_H

#include "gossip/records/wire.h"
#include "tests/unit/schemas_found.h"

#define SCHEMAS_DECLARE(name) const struct schema *name##_schema(void);
SCHEMAS(SCHEMAS_DECLARE)

#define SCHEMAS_NAME(name) name##_schema,
static const struct schema *(*const schemas[])(void) = {SCHEMAS(SCHEMAS_NAME)};
#define SCHEMAS_NAMED      countof(schemas)
#define SCHEMAS_COUNT      (SCHEMAS_NAMED + MESSAGE_SAID)
#define SCHEMAS_STRUCT_MAX 32768 /* size of the largest record's struct */

/* Iterates over the named tables, then the link messages by number. */
static inline const struct schema *schema_listed(size_t i) {
    return i < SCHEMAS_NAMED ? schemas[i]() : wire_schema(i - SCHEMAS_NAMED + 1);
}

#endif
