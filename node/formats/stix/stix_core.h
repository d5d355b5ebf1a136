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
    const struct personal_rows *persons; /* stix_spare */
    const struct intake_options *options;
    struct json *json;
    struct jsonwalk *walk;
    struct stixmarks *reader;
    struct arena arena;
    struct markings markings;

    /* The STIX object that is being read. */
    struct stixobject object;
    struct item item;
    struct marks marks;
    struct unknown_markings unclear;
    struct buf encoded;  /* the current object's markings, encoded */
    struct buf labelled; /* the current object's text with its label added */

    /* objects that wait for a marking-definition, or for a container (such as a report) that refers to them */
    struct deferred_objects aside;
    struct container_labels holders; /* the containers (reports, groupings ...) read so far */
    /* whether the input can have containers such as reports; -1: the `containers` callback of the options was not asked yet */
    int containers;
    /* some of the objects that wait for the end of the input are themselves containers, such as reports */
    bool holders_wait;
    /* the input has ended, so a marking-definition that has not arrived is now an unknown marking */
    bool last;
};

/* stixlabel.c: stores the meaning of a marking-definition of this stream for the objects that refer to it. */
enum err stixlabel_learn(struct stix *stix);

/* Collects all markings of the STIX object into its item: the TLP label and the encoded marks. *complete is false if the object
   refers to a marking-definition that has not yet appeared in the input. */
enum err stixlabel_collect(struct stix *stix, bool *complete);

/* For a container, such as a report: records that its label applies to the objects that it refers to. Call it after
   stixlabel_collect. */
enum err stixlabel_hold(struct stix *stix);

/* For a container, such as a report, that was refused: records that its label still applies to the objects that it refers to. A
   malformed marking is treated as an unknown marking. */
enum err stixlabel_hold_refused(struct stix *stix);

/* True if the object has no label of its own, and so inherits that of the reports and other containers that refer to it. */
bool stixlabel_missing(const struct stix *stix);

#endif
