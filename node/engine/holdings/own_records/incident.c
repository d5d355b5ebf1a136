#include "node/engine/holdings/own_records/incident.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/affected/constituent.h"

SCHEMA(incident, IS(1), LINE(constituent, 1, CONSTITUENT_NAME_BYTES_MAX), LINE(sector, 0, CONSTITUENT_NAME_BYTES_MAX),
       LINE(type, 0, INCIDENT_WORD_BYTES_MAX), LINE(cause, 0, INCIDENT_WORD_BYTES_MAX),
       UINT(kind, INCIDENT_SIGNIFICANT, INCIDENT_NEAR_MISS), UINT(abroad, ABROAD_UNKNOWN, ABROAD_NAMED),
       LINE(countries, 0, INCIDENT_COUNTRIES_BYTES_MAX), LINE(regime, 0, INCIDENT_WORD_BYTES_MAX), BIN(rules, 0, 8192));

bool incident_of(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], struct incident *out) {
    struct case_row row;
    return case_row_find(engine, case_id, NOTE_INCIDENT, nullptr, &row) && incident_read(out, row.body);
}
