/* The known faults of ordinary weeks (week.h). */
#include "tests/world/histories/known.h"

#include <stdcountof.h>

/* clang-format off */
const struct known week_histories[] = {
    {"an event that is raised for fewer readers is recalled at the others, also as an edition",
     "issue a1 green bc event; issue a1 green bc feed; issue a1 green d event; amend a1 o1 event; issue a1 amber b event; "
     "issue a1 amber b feed", CURED},
    {"an event's label is raised and lowered again",
     "issue a1 green b event; issue a1 amber b event; issue a1 green b event; issue a1 amber b event", CURED},
    {"a change of an event undoes no correction and no recall, but a change of the attribute does",
     "issue a1 green b event; amend a2 o1 event; retract a1 o2 event; edit a1 o0 event; retitle a1 event; issue a1 amber bc event; "
     "edit a1 o1 event; edit a1 o2 event", CURED},
    {"a corrected row takes a stricter label, also if its wrong version was recalled",
     "issue a1 green b table; amend a1 o0 table; amend a1 o1 table; amend a2 o1 table; issue a1 amber b table; "
     "edit a1 o0 table", CURED},
    {"a row whose value was corrected at two nodes takes its table's later description",
     "issue a1 amber bcd table; amend a1 o1 table; amend a2 o1 table; edit a1 o1 table", CURED},
    {"the values that stay in a list can be proved, also by a replacement that has one which left",
     "issue a1 amber b list; toggle a1 o1 list; ask b1 o0 c list; attend a1; retract a1 o2 list; ask b1 o3 d list; "
     "attend a2", CURED},
    {"a hidden group's new member gets a list from which a value has left",
     "group b1 hidden-history; admit b1 a; settle; issue a1 green group list; toggle a1 o1 list; admit b1 c", CURED},
    {"a hidden group's admin keeps to its agreement with the author",
     "group b1 hidden-history; admit b1 a; agree a1 b; issue a1 green group list; admit b1 d", CURED},
    {"requests for permission meet a new version, a recall, and a replaced block",
     "issue a1 amber b bundle; ask b1 o0 c bundle; ask b1 o1 c bundle; ask b1 o2 c bundle; edit a1 o0 bundle; "
     "retract a1 o1 bundle; attend a1; pass b1 o0 c bundle", CURED},
    {"a permission is for one version, and `why` knows that",
     "issue a1 amber b bundle; ask b1 o0 c bundle; attend a1; edit a1 o0 bundle; pass b1 o0 c bundle", CURED},
    {"a poll by date after the newest object was recalled",
     "issue a1 green b bundle; poll; amend a1 o0 bundle; amend a1 o1 bundle; retract a1 o1 bundle; poll", CURED},
};
/* clang-format on */
const size_t week_count = countof(week_histories);
