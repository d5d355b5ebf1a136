/* person_status: the alerts in force and the open tasks about a person's record, as far as one reader may see them. An alert that
   names the record by its id is certain. One that has only data in common with it is "possibly" about the person, and so is one
   that names another record with such data. Nothing is stored: the index finds them (node/formats/stix/about.h). */
#ifndef NODE_PERSON_STATUS_H
#define NODE_PERSON_STATUS_H

#include "node/control/status_told.h"
#include "node/engine/holdings/blocking/sight.h"

#define STATUS_ROWS_MAX 32

/* Zero-initialise; release with buf_free(&status.rows). */
struct person_status {
    struct buf rows; /* of struct status_told: alerts first, then by their ties */
    uint32_t count;
};

static inline struct schema_list status_list(const struct person_status *status) {
    return (struct schema_list){status->count, bytes_of_buf(&status->rows)};
}

/* Adds the status of a stored object or own record. That of an alert is the alert itself; other types have none. Reads pages, so
   `item` must not point into the store's cache. */
void status_of(struct person_status *out, const struct sight *sight, const struct item *item,
               const uint8_t author[static AGENCY_ID_BYTES]);
/* Adds a row, unless it would be one too many. Label, conditions and author are taken from the item. */
void status_add(struct person_status *out, const struct engine *engine, struct status_told row, const struct item *item,
                const uint8_t author[static AGENCY_ID_BYTES]);

/* Writes the person whom an alert or task is about into the empty `out`, as far as the reader may see that. Views end. */
void status_person(struct buf *out, const struct sight *sight, const struct object_view *notice);

/* Has the task's agency, or its author, reported it as done? */
bool status_task_done(struct engine *engine, const struct object_view *task);

#endif
