/* erase_outlook: what `comity ledger erase` would take at all nodes of the agency, and whether that is one person.

   Two cases have a Peter Example, born 24 years apart. The name alone matches both exactly, and one of them has asked for nothing.
   So the erasure is refused until the date of birth is given. */
#ifndef NODE_ERASE_OUTLOOK_H
#define NODE_ERASE_OUTLOOK_H

#include "node/cmd/ledger/subject.h"

/* Would an erasure take this object? `similar`: --similar is given, which holds at this node only. */
bool erase_outlook_takes(const struct subject_object *held, bool similar);
/* Refuses, and lists the persons, if what the erasure would take has the name with dates of birth that contradict each other, or
   the one that was asked for. */
enum outcome erase_outlook_one_person(const struct subject *subject, bool similar) MUST_USE;

#endif
