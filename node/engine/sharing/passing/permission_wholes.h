/* permission_wholes: a permission names one object, but people ask for a report and answer once. Say B asks A for a report with
   300 indicators. Both nodes then have 301 rows, which they show as one.

   Rows belong together if they have the same agencies and state, and their objects are a whole
   (node/engine/sharing/exchange/whole.h). */
#ifndef NODE_PERMISSION_WHOLES_H
#define NODE_PERMISSION_WHOLES_H

#include "node/control/secrecy.h"
#include "node/engine/base/policy/permission_row.h"

struct permission_whole {
    struct bytes id;                  /* of the head, or of the MISP event */
    const struct permission_row *row; /* the first one */
    uint64_t number;                  /* of that row */
    uint64_t count;                   /* objects, without the content of files */
    struct schema_list objects;       /* the ids of all rows' objects */
    struct secrecy secrecy;           /* of all rows */
};

struct permission_wholes {
    /* Which rows are wanted? The others count as absent. */
    bool (*takes)(void *context, const struct permission_row *row);
    /* Gets each whole, also those of one row. It must not change a row. */
    void (*visit)(void *context, const struct permission_whole *whole);
    void *context;
};

enum err permission_wholes_each(struct engine *engine, const struct permission_wholes *wholes);

#endif
