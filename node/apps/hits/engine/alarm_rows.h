/* alarm_rows: what the alarm (alarm.h) has found. A row says that a member's open incident has a value of one own record. It is
   about that record, so it reaches all nodes of the agency, holds no value, and goes with the record. */
#ifndef NODE_ALARM_ROWS_H
#define NODE_ALARM_ROWS_H

#include "node/apps/hits/engine/hit_notes.h"
#include "node/formats/json/document_map.h"

struct alarm_found {
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum tlp tlp;                /* of the member's list */
    uint64_t found_ms, ended_ms; /* `ended_ms`: since when its list is not known to have the value; 0: it has it */
};
SCHEMA_FOR(alarm_found);

/* The numbers of these rows, so that listing the matters passes over no others. */
struct alarm_rows {
    uint64_t *numbers;
    size_t count, capacity;
    uint64_t after;
    uint64_t answers_ms, lapse_ms; /* alarm.c: since when this node answers (0: it does not), and when it next ends rows */
};
MODULE_STATE(alarm_rows);
void alarm_rows_work(struct engine *engine);
void alarm_rows_free(struct engine *engine);
void alarm_rows_matters(struct engine *engine, const struct matter_visitor *visitor);

/* Notes whether the member's list has a value of the record. *batch is made with the first change. */
struct alarm_result {
    const uint8_t *case_id, *record, *list_id, *agency_id;
    enum tlp tlp;
    bool hit;
};
enum err alarm_row_note(struct engine *engine, struct store_batch **batch, const struct alarm_result *result);

/* Ends the rows of closed cases, and those of which nothing would tell the end. `list` is the beginning of a list's id. */
typedef bool alarm_watched(const struct engine *engine, const uint8_t list[static CASE_KEY_BYTES], const uint8_t *agency_id);
void alarm_rows_lapse(struct engine *engine, alarm_watched *watched);

/* Adds {agency, ended_ms, found_ms, record, title, tlp} for each row of the case that the client may see. */
void alarm_rows_put(struct document_rows *out, struct engine *engine, const struct client *client,
                    const uint8_t case_id[static CASE_ID_BYTES]);

#endif
