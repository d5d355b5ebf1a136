#include "node/engine/holdings/objects/sighting_row.h"

#include "gossip/codec/schema_table.h"

SCHEMA_OF(sighting_row, sighting_told, FIXED(node_id), PACKED(sighting, sighting), FIXED(agency_id), BOOL(tell));
