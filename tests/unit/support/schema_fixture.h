/* schema_fixture: random records of any table of fields, within its limits; and texts that are damaged. */
#ifndef TESTS_SCHEMA_FIXTURE_H
#define TESTS_SCHEMA_FIXTURE_H

#include "crypto/random.h"
#include "gossip/codec/schema.h"

/* What the views of a random record point into. */
struct schema_fixture {
    struct random random;
    uint8_t texts[1 << 18];
    size_t used;
    uint64_t text_max; /* bytes, where the table allows as few */
};

void schema_fixture_init(struct schema_fixture *fixture, uint8_t seed);
/* Limits are met as often as anything between them. */
void schema_fixture_record(struct schema_fixture *fixture, const struct schema *schema, void *out);
/* A byte is changed, added or missing, or the text ends too early. */
void schema_fixture_damage(struct schema_fixture *fixture, struct buf *text);

#endif
