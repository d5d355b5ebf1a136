/* export_misp: withdrawals, which the MISP formats take in addition to objects. A MISP server fetches an event again when the
   event's timestamp has increased, and deletes the attributes marked as deleted. It keeps attributes that are merely missing from
   the event. */
#ifndef NODE_EXPORT_MISP_H
#define NODE_EXPORT_MISP_H

#include "node/export/export.h"

struct export_withdrawal {
    struct bytes author, id; /* the withdrawn object's author and id */
    struct bytes event;      /* UUID of the MISP event that the object belonged to; empty: none */
    enum tlp tlp;
    uint64_t time_ms;
};

/* Adds a withdrawal to an export in a MISP format. Call it after all objects, and before export_finish. */
void export_misp_withdrawn(struct export *work, const struct export_withdrawal *withdrawal);

#endif
