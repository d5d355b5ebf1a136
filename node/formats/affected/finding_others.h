/* finding_others: the affected hosts, names and accounts of a whole report, so that one member's row does not name another's. A
   server that a host has contacted is none of them, wherever it stands. Pure. */
#ifndef NODE_FINDING_OTHERS_H
#define NODE_FINDING_OTHERS_H

#include "node/base/hashtable.h"
#include "node/formats/affected/finding.h"

/* `set` is zero-initialised; release it with hashtable_free. */
enum err finding_others_add(struct hashtable *set, const struct finding *row);
/* Does the text name one that is not the row's own? */
bool finding_others_named(const struct hashtable *set, const struct finding *row, struct bytes text);
/* Leaves those cells in the row that do not. They then lie in `room`. */
void finding_others_remove(const struct hashtable *set, struct finding *row,
                           struct finding_column room[static FINDING_COLUMNS_MAX]);

#endif
