/* answers: the operator's definitions of markings that only their creators understand: for example, "Acme Restricted" from one
   source is TLP:AMBER, and another marking restricts nothing. Pure. */
#ifndef NODE_ANSWERS_H
#define NODE_ANSWERS_H

#include "gossip/records/marks.h"
#include "node/formats/text/arena.h"

#define ANSWERS_MAX            4096
#define ANSWERS_NAME_BYTES_MAX 256
#define ANSWERS_HARMLESS       "none" /* the meaning of a marking that restricts nothing */

struct answer {
    /* whose objects this definition applies to: an identity's id, a MISP organisation, a file or a token; empty: anybody's */
    struct bytes source;
    struct bytes name;    /* the marking's name, or its definition's id */
    struct bytes meaning; /* what the operator says the marking means: "TLP:AMBER", "PAP:RED", "EU:R-UE/EU-R", "none" */
    struct marks marks;   /* `meaning` in parsed form; its texts are valid as long as the struct answers */
    enum tlp tlp;
    bool fresh; /* the operator entered this definition during the current run, not in the saved file */
};

/* The operator's definitions of unknown markings. Zero-initialise it; release it with answers_free. */
struct answers {
    struct answer *list;
    size_t count, capacity;
    struct arena texts;
};

void answers_free(struct answers *answers);

/* Adds the operator's definition of a marking, or changes the one for the same source and name. ERR_RANGE: the meaning is invalid,
   or a name is empty, too long or has control characters; ERR_LIMIT, ERR_MEMORY. */
enum err answers_add(struct answers *answers, struct bytes source, struct bytes name, struct bytes meaning, bool fresh);

/* Finds the operator's definition of a marking by its name or id (may be empty), for this source or for any source. One entered
   during this run wins, then one for this very source. Names are compared ignoring case; "Classification: Stufe 3" also matches
   "Classification". Null: there is none. */
const struct answer *answers_find(const struct answers *answers, struct bytes source, struct bytes name, struct bytes id);

#endif
