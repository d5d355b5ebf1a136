/* about: whom or what an alert, a task, a request or a file is about: an object's id, or a text that somebody typed. Also the
   index's terms by which a person's record finds them. Pure. */
#ifndef NODE_ABOUT_H
#define NODE_ABOUT_H

#include "node/formats/stix/particulars.h"
#include "node/formats/text/term.h"

#define ABOUT_TERM_BYTES (ITEM_VALUE_BYTES_MAX + 16)
/* The terms of all alerts and tasks that have a subject, of the alerts about a person's record, and of the tasks with a deadline
   together with the reports that a task is done. */
#define ABOUT_TERM_ANY     "about:any"
#define ABOUT_TERM_RECORDS "about:records"
#define ABOUT_TERM_DUE     "about:due"

bool about_is_notice(struct bytes type); /* an alert or a task */
/* The subject as it was given; empty if the item has none. */
struct bytes about_text(const struct item *item, uint8_t room[static ITEM_VALUE_BYTES_MAX]);
/* The same of a request, or of its copy for a third agency; empty for any other item. */
struct bytes about_request(const struct item *item, uint8_t room[static ITEM_VALUE_BYTES_MAX]);
/* Visits the identifier, or the person with a date of birth, that an alert or task names as its subject. */
void about_particulars(const struct item *item, particular_visit *visit, void *context);
/* Is it an alert of a kind that concerns a person? Any of its words may then be the name. */
bool about_alert_of_person(const struct item *item);
/* The member by which a warning says whether it is about a person: true or false. */
#define ABOUT_PERSON_KEY "about_person"
/* Does the alert say that it is about a person: by its kind, by that member, or by a name with a date of birth? */
bool about_alert_says_person(const struct item *item);
/* Is it such an alert whose subject reads like a name, but has no date of birth, so that no record is found by it? */
bool about_matches_nobody(const struct item *item);
/* Appends the ids in an alert's `file_refs` as MessagePack strings, and returns their number; 0 for any other object. */
uint32_t about_alert_files(struct buf *ids, const struct item *item);
bool about_type_may_be_person(struct bytes type);
/* Is the object to be treated as about a person: such an alert, unless it is a warning that says no, or a record, alert or task
   that gives a name with a date of birth? */
bool about_person(struct bytes type, struct bytes text);

/* Visits the terms under which an alert, a task or a request is indexed. */
void about_terms(const struct item *item, term_visit *visit, void *context);
/* The term of what is about this id, and the terms of what is about this identifier or a name like this one. */
struct bytes about_id_term(char room[static ABOUT_TERM_BYTES], struct bytes id);
void about_particular_terms(const struct particular *particular, term_visit *visit, void *context);

#endif
