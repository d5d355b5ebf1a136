/* particulars: the values and persons that an object or a typed text stands for, in normal form. Readers derive them from the
   object's text, so it does not matter which version or program wrote it. Pure. */
#ifndef NODE_PARTICULARS_H
#define NODE_PARTICULARS_H

#include "gossip/records/item.h"
#include "node/formats/text/person_field.h"

#define PARTICULARS_MAX 256 /* the most identifiers, and the most names, that are read from one object */

enum particular_kind { PARTICULAR_OBSERVABLE, PARTICULAR_IDENTIFIER, PARTICULAR_PERSON };

struct particular {
    enum particular_kind kind;
    struct observable observable; /* an address, domain, URL, e-mail address or hash; never OBSERVABLE_TEXT */
    struct identifier identifier;
    enum person_field field; /* of an identifier in an object: its kind, or PERSON_PASSPORT */
    struct bytes name;       /* one name or alias of a person, as written */
    uint32_t born;           /* the person's date of birth as YYYYMMDD; YYYY0000: only the year is known; 0: nothing is */
};

/* Views are valid during the call only. The same particular may be visited twice. */
typedef void particular_visit(void *context, const struct particular *particular);

/* Visits the item's observables, and the identifiers and persons in its pattern and properties. Descriptions and other prose are
   not read. False: out of memory. Invalid JSON is no error. */
bool particulars_of_item(const struct item *item, particular_visit *visit, void *context) MUST_USE;

/* Reads what a user typed: one value, "plate:W 12345 X" (any identifier_kind_name), or a name with or without a date of birth.
   Returns null after one visit; otherwise why the text is none of these. */
const char *particulars_of_text(struct bytes text, particular_visit *visit, void *context) MUST_USE;

/* Appends the particular for people, in a form that particulars_of_text reads: "phone:+436605550123", "Anna Example,
   1980-03-04". */
void particular_text(struct buf *out, const struct particular *particular);

#endif
