/* case_subject: finds and erases the own records about a value or a person. */
#ifndef NODE_CASE_SUBJECT_H
#define NODE_CASE_SUBJECT_H

#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/base/ledger/subject_rules.h"

#define ERASED_VALUES_MAX 16 /* meanings of the value in one erasure */

struct ask_erase;

/* A typed value, name or object id, prepared for comparing with many items. */
struct case_sought {
    struct bytes value;
    struct subject_meanings meanings;
};

/* False: the value is empty or too long. Call case_sought_free in any case. */
bool case_sought_of(struct case_sought *out, struct bytes value) MUST_USE;
void case_sought_free(struct case_sought *sought);
enum subject_match case_sought_in(const struct case_sought *sought, const struct item *item);

/* Visits the own records, earlier texts and descriptions that contain one of the erasure's values or that it names by number, and
   the notes that contain such a value; a record perhaps twice. `visit` may remove the row. */
enum err case_subject_each(struct engine *engine, const struct ask_erase *asked,
                           enum err (*visit)(void *context, struct case_row row), void *context);

/* Appends the released JSON key `summary`: the object's name, value or pattern, shortened. People are shown title_of instead. */
void item_summary(struct buf *out, const struct item *item);

#endif
