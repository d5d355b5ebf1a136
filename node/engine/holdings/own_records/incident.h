/* incident: the one row that makes a case an incident: whose it is, what happened, and which countries it may concern.
   Its steps and deadlines are the casework's (node/apps/casework/engine/incidents/steps.h). gossip/AGENCY.md 5 */
#ifndef NODE_INCIDENT_H
#define NODE_INCIDENT_H

#include "node/engine/holdings/own_records/case_notes.h"

#define INCIDENT_WORD_BYTES_MAX      48
#define INCIDENT_COUNTRIES_BYTES_MAX 768

/* The numbers are stored and sent, and never change. The kinds are those of Directive 2022/2555, Article 23(9). */
enum incident_kind { INCIDENT_SIGNIFICANT = 1, INCIDENT_PLAIN, INCIDENT_THREAT, INCIDENT_NEAR_MISS, INCIDENT_KIND_END };
enum incident_abroad { ABROAD_UNKNOWN, ABROAD_NO, ABROAD_POSSIBLE, ABROAD_NAMED };

/* Views are valid until the next change of any row. */
struct incident {
    struct bytes constituent; /* its name, which the table of constituents may lack */
    struct bytes sector, type, cause;
    enum incident_kind kind;
    enum incident_abroad abroad;
    struct bytes countries;     /* "DE,IT", sorted; empty unless ABROAD_NAMED */
    struct bytes regime, rules; /* the name of its deadlines, and a copy of them; empty: it has none */
};
SCHEMA_FOR(incident);

bool incident_of(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], struct incident *out) MUST_USE;

#endif
