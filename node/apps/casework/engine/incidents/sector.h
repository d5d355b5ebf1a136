/* sector: an incident's sector. It is free text, which a portal may have sent, so it can be a name. What leaves the agency, in a
   notice or the quarter's table, is therefore a word of a fixed list or of the team's own table of constituents. */
#ifndef NODE_SECTOR_H
#define NODE_SECTOR_H

#include "node/engine/holdings/own_records/incident.h"

/* The incident's own, or else that of its constituent. */
struct bytes sector_of(const struct engine *engine, const struct incident *incident);
/* The same for other agencies: "other" unless it is such a word. Empty: it has none. */
struct bytes sector_anonymous(const struct engine *engine, const struct incident *incident);

#endif
