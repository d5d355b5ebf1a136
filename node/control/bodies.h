/* bodies: the bodies (ask_...) and answers (told_...) that many requests of the control socket share. A body of one request is declared beside its row
   (node/control/requests.h). Views point into the frame. Texts have no limit here: the answering function says that no such name exists. Pure. */
#ifndef NODE_BODIES_H
#define NODE_BODIES_H

#include "gossip/records/item.h"
#include "gossip/codec/schema_struct.h"

/* A command line argument as a field. Null gives a view without data. A text that is not UTF-8 becomes the empty text: neither can name anything. */
struct bytes asked_text(const char *text);
/* Reads the first `count` numbers of a DONE. */
bool told_counts_read(uint64_t *out, size_t count, struct bytes body) MUST_USE;

struct ask_nothing {
    char none;
};
SCHEMA_FOR(ask_nothing);
/* The name of an agency, the id of an object, and the like. */
SCHEMA_STRUCT(ask_name, (STR, name));
SCHEMA_STRUCT(ask_flag, (BOOL, on));
SCHEMA_STRUCT(ask_number, (UINT, number));

/* The body of ANSWER_ERROR. */
SCHEMA_STRUCT(told_error, (NUMBER, enum err, err, 1, ERR_COUNT - 1), (STR, text));
/* The body of answers that are just bytes: a card's chain, a file. */
SCHEMA_STRUCT(told_bytes, (BIN, bytes));

SCHEMA_STRUCT(ask_verb, (STR, verb));
SCHEMA_STRUCT(ask_named, (STR, verb), (STR, name));
/* The note is a reason, or another name. */
SCHEMA_STRUCT(ask_noted, (STR, verb), (STR, name), (STR, note));
SCHEMA_STRUCT(ask_verb_number, (STR, verb), (UINT, number));

/* A value; kind 0: an object's id; LEDGER_SCAN_KIND: any other text (node/engine/ledger/ledger_scan.h). */
SCHEMA_FOR(observable);
/* The values to look for: all possible readings of a command line argument. */
SCHEMA_STRUCT(ask_values, (RECORDS_BEHIND, values, observable));
SCHEMA_STRUCT(ask_look, (STR, verb), (RECORDS, values, observable));
/* Encodes such a list into `out`. */
struct schema_list observables_list(struct buf *out, const struct observable *values, size_t count);

#endif
