/* misp_person: MISP's attribute types for the fields of a person, and the `person` template. Pure. */
#ifndef NODE_MISP_PERSON_H
#define NODE_MISP_PERSON_H

#include "node/formats/text/person_field.h"
#include "node/formats/misp/misp_event.h"

#define MISP_PERSON_TEMPLATE         "a15b0477-e9d1-4b9c-9546-abe78a4f4248"
#define MISP_PERSON_TEMPLATE_VERSION "8"

struct misp_person_type {
    const char *type, *category;
    /* the property of x-misp-attribute by which a STIX pattern names this kind of identifier (misp_type.c); null if the field is no
       identifier */
    const char *property;
};

/* `value` is in normal form; it decides among the currencies. */
struct misp_person_type misp_person_type(enum person_field field, struct bytes value);

/* The field that an attribute holds: by its type, or else by its relation in its object. */
enum person_field misp_person_field(struct bytes type, struct bytes relation);

/* The UUID of the person that the attribute helps to describe: that of its `person` object, or its own if it is a full name outside
   one. Empty: there is none. */
struct bytes misp_person_uuid(const struct misp_event *event, const struct misp_attribute *attribute);
/* Returns the field of a person's record that this MISP attribute fills; none if the attribute is published by itself, as an e-mail
   address is. */
enum person_field misp_person_part(const struct misp_attribute *attribute);
/* One attribute that stands for a person's `count` attributes: it has the person's UUID and comment, and the tags of them all. */
struct misp_attribute misp_person_whole(const struct misp_event *event, const struct misp_attribute *first, size_t count);

#endif
