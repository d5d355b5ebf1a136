/* stix_core: inside stix.c and stixlabel.c: one stream of objects. */
#ifndef NODE_STIX_CORE_H
#define NODE_STIX_CORE_H

#include "node/formats/markings/holders.h"
#include "node/formats/markings/markings.h"
#include "node/formats/stix/setaside.h"
#include "node/formats/stix/stix.h"
#include "node/formats/markings/stixmarks.h"
#include "node/formats/stix/stixrules.h"
#include "node/formats/markings/unclear.h"

struct stix {
    const struct intake_options *options;
    struct json *json;
    struct jsonwalk *walk;
    struct stixmarks *reader;
    struct arena arena;
    struct markings markings;

    /* The object under way. */
    struct stixobject object;
    struct item item;
    struct marks marks;
    struct unclear unclear;
    struct buf encoded;  /* marks */
    struct buf labelled; /* its text with its label */

    struct setaside aside;  /* objects that wait: for a marking-definition, or for who refers to them */
    struct holders holders; /* of the objects so far */
    int containers;         /* can there be holders? -1: not asked yet */
    bool holders_wait;      /* some of those that wait are holders */
    bool last;              /* the input has ended: anything still missing stays unknown */
};

/* stixlabel.c: stores the meaning of a marking-definition of this stream for the objects that refer to it. */
enum err stixlabel_learn(struct stix *stix) MUST_USE;

/* All that marks the object, put into the item: its TLP label, and its marks encoded. *complete is false when a marking-definition
   has not come yet. */
enum err stixlabel_collect(struct stix *stix, bool *complete) MUST_USE;

/* After that: the object holds others, which its label holds for. */
enum err stixlabel_hold(struct stix *stix) MUST_USE;

/* For a refused object: its label still applies to the objects that it holds. A malformed marking counts as unknown. */
enum err stixlabel_hold_refused(struct stix *stix) MUST_USE;

/* It has no label of its own, so that those of its holders hold for it. */
bool stixlabel_missing(const struct stix *stix);

#endif
