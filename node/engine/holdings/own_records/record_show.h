/* record_show: shows own records to the clients that may see them. */
#ifndef NODE_RECORD_SHOW_H
#define NODE_RECORD_SHOW_H

#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/own_records/case_subject.h"
#include "node/formats/json/document_map.h"

#define RECORDS_SHOWN_MAX 200 /* records, and meetings, in one document */

/* Reads the record of this row. False: the client may not see it. */
bool own_record_shown(struct engine *engine, const struct client *client, const struct case_row *row, struct own_record *out);
/* False for the part of a file, which stands for nothing by itself. */
bool own_record_listed(const struct item *item);
/* Finds a record of the named case for a client; one that it may not see is not found. Sets the client's error message. */
enum err own_record_asked(struct engine *engine, struct client *client, struct bytes name, struct bytes id, struct case_row *row,
                          struct own_record *out);
/* Notes for the ledger that the client was shown so many things of the named case. */
void case_look_note(struct engine *engine, struct client *client, struct bytes name, uint64_t shown);
/* Appends a record as a map for a reply. `match`: how it matches what was searched for; SUBJECT_ABSENT without a search. */
void own_record_row_put(struct buf *out, const struct sight *sight, const struct case_row *row, const struct own_record *record,
                        enum subject_match match, bool whole);
const char *case_state_name(const struct case_file *file);

/* Appends a map {own_records: [...], stored: [...]} of what this agency holds on a value, a person or an object id, as far as the
   client may see it. Stored objects are found by the index, not by their texts. */
void case_holdings_put(struct engine *engine, struct client *client, struct buf *out, struct bytes subject);
/* Reads one object, whose view outlasts the reading of other pages. Call walk_leave in any case. */
bool walk_one(struct walk *walk, struct engine *engine, uint64_t cursor, struct object_view *out);

/* The alerts about a person: as rows for programs, and in words for a table. */
struct status_shown {
    struct document_rows alerts;
    struct buf words;
};
#define STATUS_KEYS(shown)                                                                                                         \
    KEY_IF((shown)->alerts.count > 0 || (shown)->alerts.values.failed, KEY("alerts", &(shown)->alerts)),                           \
        KEY_IF((shown)->alerts.count > 0, KEY("status", bytes_of_buf(&(shown)->words)))
void status_show(struct status_shown *out, const struct sight *sight, const struct item *item, const uint8_t *author);
void status_shown_free(struct status_shown *shown);

/* When the record was entered, also for its earlier text; if that is not noted, when the row was written. */
uint64_t own_record_since_ms(const struct engine *engine, const struct case_row *row);
/* What stands for the record among the places of a look (ledger/ledger_shown.h). It outlasts corrections, and tells nothing of the
   content. 0: the row is neither a record nor its earlier text. */
uint64_t own_record_place(const struct engine *engine, const struct case_row *row);
/* Adds that place to the client's look. */
void own_record_seen(struct engine *engine, struct client *client, const struct case_row *row);

#endif
