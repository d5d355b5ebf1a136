#include "node/apps/casework/requests.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/item.h"

SCHEMA(ask_case_amend, WORD("amend"), STR(name), STR(id), BIN(item));
SCHEMA(ask_case_tie, WORD("tie"), STR(name), UINT(kind, CASE_TIE_NONE, CASE_TIE_GROUP), STR(id), STR(author));
SCHEMA_EITHER(ask_case_export, 9, nullptr, WORD("export"), STR(name), UINT(after), NAMES(records, 1, ITEM_ID_BYTES_MAX),
              NAMES(without, 1, ITEM_ID_BYTES_MAX), BOOL(earlier), UINT(form, CASE_EXPORT_PREVIEW, CASE_EXPORT_RECORDS),
              STR(mark, 0, 32), STR(language, 0, 35), BOOL(own));

static const char *const KINDS[] = {nullptr, "significant", "incident", "threat", "near-miss"};
static const char *const CAUSES[] = {nullptr,        "system-failures",   "natural-phenomena",
                                     "human-errors", "malicious-actions", "third-party-failures"};
const char *incident_kind_name(uint64_t number) { return number < countof(KINDS) ? KINDS[number] : nullptr; }
const char *incident_cause_name(uint64_t number) { return number < countof(CAUSES) ? CAUSES[number] : nullptr; }

SCHEMA(ask_incident, STR(verb), STR(name), UINT(tlp, TLP_NONE, TLP_RED), STR(text), STR(constituent), STR(sector), STR(type),
       UINT(kind, 0, countof(KINDS) - 1), UINT(cause, 0, countof(CAUSES) - 1), STR(abroad), STR(deadlines), UINT(aware_ms));
SCHEMA(ask_step, WORD("step"), STR(name), STR(step), UINT(at_ms), STR(text), BOOL(personal), STRS(values), STRS(to), STR(countries),
       LINE(sent, 0, ITEM_ID_BYTES_MAX));
SCHEMA(ask_notice, WORD("notice"), STR(name), STR(text), STRS(records), STRS(to), STR(countries), UINT(tlp, TLP_NONE, TLP_RED),
       STR(own_source));
SCHEMA(ask_incidents, WORD("incidents"), BOOL(due), UINT(after), UINT(limit, 0, INCIDENTS_SHOWN_MAX));
