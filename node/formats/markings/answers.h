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
    struct bytes source;  /* the objects' creator: an identity's id, a MISP organisation, a file or a token; empty: any */
    struct bytes name;    /* of the marking, or its id */
    struct bytes meaning; /* "TLP:AMBER", "PAP:RED", "EU:R-UE/EU-R", "none" */
    struct marks marks;   /* `meaning`, parsed; views live as long as the answers */
    enum tlp tlp;
    bool fresh; /* given while the input was being read; for the caller's use */
};

/* Zero-initialise it; release it with answers_free. */
struct answers {
    struct answer *list;
    size_t count, capacity;
    struct arena texts;
};

void answers_free(struct answers *answers);

/* Adds an answer, or changes the one for the same source and name. ERR_RANGE: the meaning is invalid, or a name is empty, too long
   or has control characters; ERR_LIMIT, ERR_MEMORY. */
enum err answers_add(struct answers *answers, struct bytes source, struct bytes name, struct bytes meaning, bool fresh) MUST_USE;

/* Finds the answer for a marking by its name or its definition's id (may be empty), for this source or for any source. A fresh
   answer wins, then the source's own. Names are compared ignoring case; "Classification: Stufe 3" also matches "Classification".
   Null: there is no answer. */
const struct answer *answers_find(const struct answers *answers, struct bytes source, struct bytes name, struct bytes id);

#endif
