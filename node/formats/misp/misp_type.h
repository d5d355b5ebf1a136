/* misp_type: maps each MISP attribute type (draft-dulaunoy-misp-core-format 2.3.2.3) to searchable values, a STIX pattern and a
   STIX observable. deploy/manual/misp/files.md documents the mapping. */
#ifndef NODE_MISP_TYPE_H
#define NODE_MISP_TYPE_H

#include "node/formats/values/observable.h"

#define MISP_VALUES_MAX 2

enum misp_use {
    MISP_USE_VALUE,   /* a pattern over values */
    MISP_USE_RULE,    /* the value is a pattern of another language, as it stands */
    MISP_USE_CONTEXT, /* says nothing that can be matched */
    MISP_USE_PRIVATE  /* a person's data: taken only with the mark "personal", and only those that misp_person.h knows */
};

struct misp_type;
/* Null: the type is not known. */
const struct misp_type *misp_type_find(struct bytes name);
/* The type by which an attribute that holds an identifier is read, whatever it is called; null: it holds none. */
const struct misp_type *misp_type_identifier(struct bytes name, struct bytes relation);
enum misp_use misp_type_use(const struct misp_type *type);
const char *misp_type_language(const struct misp_type *type); /* of MISP_USE_RULE: the STIX pattern_type */

/* A value of the type, taken apart. Views into the text given, or into the arena. */
struct misp_value {
    struct bytes parts[MISP_VALUES_MAX];         /* in form 1 (observable.h); the second may be empty */
    enum observable_kind kinds[MISP_VALUES_MAX]; /* OBSERVABLE_TEXT for what has no kind of its own */
    size_t count;
};

/* Of MISP_USE_VALUE. ERR_SYNTAX with *reason: it is no value of this type. Defanged forms are undone. */
enum err misp_type_value(struct misp_value *out, const struct misp_type *type, struct bytes text, struct arena *arena,
                         const char **reason) MUST_USE;

/* The STIX pattern of a value, appended. */
void misp_type_pattern(struct buf *out, const struct misp_type *type, const struct misp_value *value);

const char *misp_type_name(const struct misp_type *type);
/* How STIX calls the hash of a file that the value holds, in its last part; empty: it holds none. */
struct bytes misp_type_hash(const struct misp_type *type);

/* misp_observable.c: appends the value as comma-separated STIX observables ("0":{...}), the content of observed-data. False: the
   value has no such form. */
bool misp_type_observables(struct buf *out, const struct misp_type *type, const struct misp_value *value);

#endif
