/* sighting_row: the stored form of one node's report that it has seen one object. */
#ifndef NODE_SIGHTING_ROW_H
#define NODE_SIGHTING_ROW_H

#include "gossip/statements/sighting.h"
#include "node/engine/base/runtime/state.h"

SCHEMA_AS(sighting_row, sighting_told);

MODULE_STATE_AS(sighting_rows, records);

#endif
