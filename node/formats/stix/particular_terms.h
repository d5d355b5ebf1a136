/* particular_terms: finds objects by their identifiers and persons: the terms (term.h) under which an object is indexed, and how
   closely an object matches what a user asks for. Pure. */
#ifndef NODE_PARTICULAR_TERMS_H
#define NODE_PARTICULAR_TERMS_H

#include "node/formats/stix/particulars.h"
#include "node/formats/text/person.h"
#include "node/formats/text/term.h"

/* Visits the terms of the item's identifiers, and of its persons with a full date of birth. False: out of memory. */
bool particular_terms(const struct item *item, term_visit *visit, void *context) MUST_USE;
/* The same for one particular. */
void particular_terms_of(const struct particular *particular, term_visit *visit, void *context);

/* Does the item have this term? If so, and unless `text` is null, appends the particular that has it (particular_text). */
bool particular_terms_include(const struct item *item, struct bytes term, struct buf *text);

/* An object with any such term is also indexed under the term of its span of cursors, so that these objects can be listed without
   reading all others. */
#define PARTICULAR_SPAN       1024
#define PARTICULAR_SPAN_BYTES 40
struct observable particular_span_term(uint64_t cursor, char room[static PARTICULAR_SPAN_BYTES]);

/* Changes when the same object may get other terms; the index is then made anew. Never 0. */
uint32_t particular_terms_version(void);

/* How a record's date of birth compares with the wanted one, from the worst to the best. */
enum particular_birth { BIRTH_NOT_ASKED, BIRTH_DIFFERS, BIRTH_NOT_RECORDED, BIRTH_SAME_YEAR, BIRTH_SAME };
const char *particular_birth_name(enum particular_birth birth); /* "same-year" */
const char *particular_birth_text(enum particular_birth birth);

struct particular_match {
    enum person_closeness closeness;
    enum particular_birth birth;
    bool own_name; /* the wanted name is that of the person whom the object describes, and does not merely stand in its text */
};

/* Visits the particulars of the item, and what a request or a file says that it is about. False: out of memory. */
bool particular_persons(const struct item *item, particular_visit *visit, void *context) MUST_USE;

/* Searches `words`, the item's text or a message's wording, and the persons that the item describes. The same words of a name with
   the same date of birth are an exact match. It finds every person whom hit/no-hit would. */
struct particular_match particular_match_of(const struct person_wanted *wanted, const struct item *item, struct bytes words);

#endif
