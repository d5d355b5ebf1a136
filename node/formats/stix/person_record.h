/* person_record: a person from a table, a list or a MISP object, as a STIX identity. Name and contact information are standard
   properties; the other fields are lists in PERSON_EXTENSION, under their person_field_word. Pure. */
#ifndef NODE_PERSON_RECORD_H
#define NODE_PERSON_RECORD_H

#include "gossip/records/item.h"
#include "node/formats/json/json_out.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/text/date.h"
#include "node/formats/text/person_field.h"

#define PERSON_RECORD_VALUES_MAX 128

/* Zero-initialise it. The values are in normal form, and point into the arena or tree that they were read with. */
struct person_record {
    struct person_value {
        enum person_field field;
        struct bytes text;
    } values[PERSON_RECORD_VALUES_MAX];
    size_t count;
};

/* Adds one value. Returns null, or why the text is no value of this field. */
const char *person_record_add(struct person_record *record, enum person_field field, struct bytes text, enum date_order order,
                              struct arena *arena) MUST_USE;
/* Returns null, or why a date of birth that this record has is impossible at this time. */
const char *person_record_unborn(const struct person_record *record, uint64_t now_ms) MUST_USE;
/* Adds these roles (roles.h), which stand beside the extension. Returns null, or why that is impossible. */
const char *person_record_roles(struct person_record *record, unsigned roles) MUST_USE;
/* The first value of this field; empty: there is none. */
struct bytes person_record_first(const struct person_record *record, enum person_field field);
/* Appends the name: the full one, or else its parts, or else an alias. Appends nothing if the record has no name. */
void person_record_name(struct buf *out, const struct person_record *record);

/* Writes the identity's members name, identity_class and contact_information. */
void person_record_members(struct json_out *json, const struct person_record *record);
/* Writes the member of `extensions` with all other fields. */
void person_record_extension(struct json_out *json, const struct person_record *record);

/* Reads such an identity again. False: the item is none. */
bool person_record_read(struct person_record *out, const struct item *item, struct jsontree *tree) MUST_USE;

/* Adds the record's identifiers and e-mail addresses to the item's observables, where nodes of older versions look for them. The
   caller sorts them. */
void person_record_observe(const struct person_record *record, struct item *item);

#endif
