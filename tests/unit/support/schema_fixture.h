/* schema_fixture: random records of any table of fields, within its limits; and damaged encodings. */
#ifndef TESTS_SCHEMA_FIXTURE_H
#define TESTS_SCHEMA_FIXTURE_H

#include "crypto/random.h"
#include "gossip/codec/schema.h"

/* The storage that the views of a random record point into. */
struct schema_fixture {
    struct random random;
    uint8_t texts[1 << 18];
    size_t used;
    uint64_t text_max; /* size limit of texts in bytes, if the table allows texts this short */
};

void schema_fixture_init(struct schema_fixture *fixture, uint8_t seed);
/* Makes a random record. Values at the limits are as frequent as those in between. */
void schema_fixture_record(struct schema_fixture *fixture, const struct schema *schema, void *out);
/* Damages an encoding: changes, adds or removes a byte, or truncates it. */
void schema_fixture_damage(struct schema_fixture *fixture, struct buf *text);

#endif
