/* stix_core: the state of one stream of STIX objects. Internal to stix.c and stixlabel.c. */
#ifndef NODE_STIX_CORE_H
#define NODE_STIX_CORE_H

#include "node/formats/markings/container_labels.h"
#include "node/formats/markings/markings.h"
#include "node/formats/stix/deferred_objects.h"
#include "node/formats/stix/stix.h"
#include "node/formats/markings/stixmarks.h"
#include "node/formats/stix/stixrules.h"
#include "node/formats/markings/unknown_markings.h"

struct stix {
    const struct intake_options *options;
    struct json *json;
    struct jsonwalk *walk;
    struct stixmarks *reader;
    struct arena arena;
    struct markings markings;

    /* The current object. */
    struct stixobject object;
    struct item item;
    struct marks marks;
    struct unknown_markings unclear;
    struct buf encoded;  /* the current object's markings, encoded */
    struct buf labelled; /* the current object's text with its label added */

    /* objects that wait for a marking-definition, or for a container (such as a report) that refers to them */
    struct deferred_objects aside;
    struct container_labels holders; /* the containers (reports, groupings ...) read so far */
    int containers;                  /* whether the input can have containers such as reports; -1: the callback was not asked yet */
    bool holders_wait;               /* some of the deferred objects are themselves containers */
    bool last;                       /* the input has ended: anything still missing stays unknown */
};

/* stixlabel.c: stores the meaning of a marking-definition of this stream for the objects that refer to it. */
enum err stixlabel_learn(struct stix *stix) MUST_USE;

/* Collects all markings of the object into the item: its TLP label and its encoded marks. *complete is false if a
   marking-definition has not arrived yet. */
enum err stixlabel_collect(struct stix *stix, bool *complete) MUST_USE;

/* After stixlabel_collect, for an object that contains others: records that its label applies to them. */
enum err stixlabel_hold(struct stix *stix) MUST_USE;

/* For a refused object: its label still applies to the objects that it holds. A malformed marking counts as unknown. */
enum err stixlabel_hold_refused(struct stix *stix) MUST_USE;

/* True if the object has no label of its own, and so inherits that of the reports and other containers that refer to it. */
bool stixlabel_missing(const struct stix *stix);

#endif
