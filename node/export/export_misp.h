/* export_misp: tells an export in the format misp about withdrawn objects. A withdrawal raises the timestamp of the MISP event that
   the object belonged to. */
#ifndef NODE_EXPORT_MISP_H
#define NODE_EXPORT_MISP_H

#include "node/export/export.h"

/* `export misp --archive` */
extern const struct export_format export_misp_archive;

struct export_withdrawal {
    struct bytes author; /* the author of the withdrawn object */
    struct bytes event;  /* UUID of the MISP event that the object belonged to; empty: none */
    enum tlp tlp;
    uint64_t time_ms;
};

/* Adds a withdrawal to an export in the format misp. Call it after all objects, and before export_finish. */
void export_misp_withdrawn(struct export *work, const struct export_withdrawal *withdrawal);

#endif
