/* term: the texts under which the index, the ledger and `comity match` know identifiers and persons. They pass for values of the
   kind OBSERVABLE_TEXT, and are derived by each reader; they do not travel. Pure.

   phone:+436605550123, iban:..., plate:...   identifier_term
   national:6605550123                        identifier_national_term
   person:KTP MHMT:19800304                   one of a name's keys, and the date of birth */
#ifndef NODE_TERM_H
#define NODE_TERM_H

#include "node/formats/text/identifier.h"
#include "node/formats/text/name.h"

/* The numbers from 1 to IDENTIFIER_KIND_COUNT - 1 are those of enum identifier_kind. */
enum term_kind { TERM_NONE, TERM_NATIONAL = IDENTIFIER_KIND_COUNT, TERM_PERSON };
enum term_kind term_kind_of(struct bytes text);

/* A callback that receives one index term. The view is valid during the call only. */
typedef void term_visit(void *context, struct bytes term);

/* Visits the terms of a person. `date`: YYYYMMDD, or a year. */
void term_persons(const struct name *name, uint32_t date, term_visit *visit, void *context);

/* True if `term` is an identifier's, and `text` is that identifier in some spelling. */
bool term_spelled(struct bytes term, struct bytes text);

#endif
