/* The field tables (schemas) of the bodies in requests_dossiers.h. */
#include "node/control/requests_dossiers.h"

#include "gossip/codec/schema_table.h"

SCHEMA(ask_gather, WORD("gather"), UINT(before), RECORDS(values, observable));
SCHEMA(told_gathered, UINT(before), BOOL(cut));
SCHEMA(ask_subjects, WORD("list"), STR(words), STR(class), UINT(hours), UINT(before), UINT(limit));
SCHEMA(ask_texts, WORD("values"), STRS(texts));
SCHEMA(ask_week, UINT(until_ms), UINT(weeks, 1, 53), UINT(before), BOOL(sightings), STR(figure), STR(agency));
