/* case_notes: what makes a case a workplace: its owner, who entered a note or file, and the requests, publications and groups that
   belong to it. Each is a row of the case (case_rows.h), so it stays within the agency and is erased with the case. Nodes of
   earlier releases keep and pass on such rows without reading them. gossip/AGENCY.md 5 */
#ifndef NODE_CASE_NOTES_H
#define NODE_CASE_NOTES_H

#include "node/engine/holdings/own_records/cases.h"

enum {
    NOTE_OWNER = 32,                 /* a struct case_person; the key is zeros */
    NOTE_ENTERED,                    /* a struct case_person; the key is that of the record, which the row is about */
    NOTE_TIE,                        /* a struct case_tie; the key is own_record_key of its id */
    NOTE_CHANGE,                     /* a struct case_change (case_history.h), with the key of its CASE_ROW_EARLIER */
    NOTE_END = CASE_ROW_EARLIER + 1, /* a struct filed_end (node/apps/casework/engine/cases/filed.h) */
    NOTE_SOURCE,                     /* a struct case_source (case_copies.h); the row is about the copy */
    NOTE_INCIDENT = 40,              /* a struct incident (incident.h); the key is zeros */
    NOTE_STEP                        /* a struct incident_step (node/apps/casework/engine/incidents/steps.h) */
};

struct case_person {
    struct bytes who; /* as principal_text writes it */
    uint64_t at_ms;
};
SCHEMA_FOR(case_person);

/* The request or object itself never names the case. */
struct case_tie {
    enum case_tie_kind kind;
    struct bytes id, author; /* `author`: of a publication, as this node names it */
    struct secrecy secrecy;  /* of what is tied, which the tie outlives */
    struct bytes by;
    uint64_t at_ms;
};
SCHEMA_FOR(case_tie);
const char *case_tie_kind_name(enum case_tie_kind kind);
/* Reads the tie of this row. False: the client may not see it. */
bool case_tie_shown(const struct engine *engine, const struct client *client, const struct case_row *row, struct case_tie *out);

/* The person to whom the case was assigned, or else the one who opened it. Valid until the next change of any row. */
struct bytes case_owner(const struct engine *engine, const struct case_file *file);

/* Is it a note or a file, and so part of the case's timeline? */
bool case_entry_is(const struct item *item);
enum err case_entered_put(struct engine *engine, struct store_batch *batch, const struct client *client,
                          const struct case_row *record);
bool case_entered_of(const struct engine *engine, const struct case_row *record, struct case_person *out);

/* Finds the tie of this id, if the client may see it. */
bool case_tie_find(const struct engine *engine, const struct client *client, const struct case_file *file, struct bytes id,
                   struct case_row *out);
/* Stores a row whose body is `note`, a record of this table. */
enum err case_note_put(struct engine *engine, struct store_batch *batch, struct case_row row, const struct schema *schema,
                       const void *note);

#endif
