/* made: a STIX 2.1 object that is made here of something other than a value, such as a report of a title. Like a value's indicator
   (generate.h) it has the time of the reading, and the same id whenever the same agency makes it. Pure. */
#ifndef NODE_MADE_H
#define NODE_MADE_H

#include "node/formats/text/input.h"

struct made {
    const char *type;          /* "report" gets the day as `published`, "indicator" gets `valid_from` */
    struct bytes name;         /* the id is TYPE--UUIDv5(the agency's space, TYPE ":" name) */
    struct bytes members;      /* JSON, without braces */
    enum tlp tlp;              /* the options' label is added */
    const struct marks *marks; /* beside the options'; null: none */
    bool converted;            /* another content under its id is a new version that replaces it, as for a MISP attribute */
    struct observable value;   /* under which it is found; kind 0: none */
};

enum err made_id(char out[static ITEM_ID_BYTES_MAX + 1], const struct made *made, const struct intake_options *options);
/* Passes the object to options->accept, and returns that result. ERR_TOO_BIG, ERR_MEMORY. */
enum err made_deliver(const struct made *made, const struct intake_options *options, struct intake_place place);

#endif
