/* xml: walks through an XML part of an Office file, with expat. Names come without their prefixes, so that the strict and the
   transitional form of the standard read alike. Pure. */
#ifndef NODE_XML_H
#define NODE_XML_H

#include "node/formats/office/package.h"

struct xml_walker {
    void *context;
    void (*open)(void *context, const char *name, const char **attributes);
    void (*close)(void *context, const char *name); /* may be null */
    void (*text)(void *context, struct bytes text); /* may be null; a text may come in pieces */
};

/* A part that is not well-formed, has a document type or is nested too deeply is an error. */
enum err xml_walk(struct package *package, const struct package_member *part, struct xml_walker walker);

static inline bool xml_is(const char *name, const char *other) { return name[0] == other[0] && strcmp(name, other) == 0; }

const char *xml_attribute(const char **attributes, const char *name); /* "": it is absent */
bool xml_flag(const char **attributes, const char *name);             /* it is "1" or "true" */
bool xml_switched_on(const char **attributes);                        /* of an element such as <strike/>: no "val" turns it off */
uint32_t xml_number(const char **attributes, const char *name);       /* 0: it is absent or no number */

#endif
