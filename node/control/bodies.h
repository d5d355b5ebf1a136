/* bodies: the request bodies (ask_...) and answers (told_...) that many requests of the control socket share. A body that only one
   request uses is declared beside that request's row (node/control/requests.h). Views point into the frame. The length of texts is
   not limited here: for an overlong name, the request's handler answers that no such name exists. Pure. */
#ifndef NODE_BODIES_H
#define NODE_BODIES_H

#include "gossip/records/item.h"
#include "gossip/codec/schema.h"

/* Converts a command line argument to a text field of a request. Null gives a view with a null pointer. A text that is not UTF-8
   becomes the empty text, which likewise matches no name. */
struct bytes asked_text(const char *text);
/* Reads the first `count` numbers from the body of ANSWER_DONE, the frame that ends a reply. */
bool told_counts_read(uint64_t *out, size_t count, struct bytes body) MUST_USE;

struct ask_nothing {
    char none;
};
SCHEMA_FOR(ask_nothing);
/* A request body that is one name: of an agency, or the id of an object, or the like. */
struct ask_name {
    struct bytes name;
};
SCHEMA_FOR(ask_name);

struct ask_flag {
    bool on;
};
SCHEMA_FOR(ask_flag);

struct ask_number {
    uint64_t number;
};
SCHEMA_FOR(ask_number);

/* The body of ANSWER_ERROR. */
struct told_error {
    enum err err;
    struct bytes text; /* in the command line's words */
    /* The refusal as a value (node/refusals/refusal.h). Both are left out for a general refusal. */
    struct bytes id, values;
};
SCHEMA_FOR(told_error);

/* The body of answers that are just bytes: a card's chain, a file. */
struct told_bytes {
    struct bytes bytes;
};
SCHEMA_FOR(told_bytes);

struct ask_verb {
    struct bytes verb;
};
SCHEMA_FOR(ask_verb);

struct ask_named {
    struct bytes verb;
    struct bytes name;
};
SCHEMA_FOR(ask_named);

/* A request body with a verb, a name and a note. Depending on the verb, the note is a reason or a second name. */
struct ask_noted {
    struct bytes verb;
    struct bytes name;
    struct bytes note;
};
SCHEMA_FOR(ask_noted);

struct ask_verb_number {
    struct bytes verb;
    uint64_t number;
};
SCHEMA_FOR(ask_verb_number);

/* Encoding of one value in a list. Kind 0 means an object's id, and LEDGER_SCAN_KIND any other text
   (node/engine/base/ledger/ledger_scan.h). */
SCHEMA_FOR(observable);
/* The values to look for: all possible readings of a command line argument. */
struct ask_values {
    struct schema_list values;
};
SCHEMA_FOR(ask_values);

struct ask_look {
    struct bytes verb;
    struct schema_list values;
};
SCHEMA_FOR(ask_look);

/* Encodes `values` into `out`, and returns them as a list for the field `values` of a request. */
struct schema_list observables_list(struct buf *out, const struct observable *values, size_t count);

#endif
