/* subject_row: one report, event, actor or other subject as a row of a list. Its counts are those of its dossier: an indicator
   counts once for each value, and a technique once for each number. */
#ifndef NODE_DOSSIERS_SUBJECT_ROW_H
#define NODE_DOSSIERS_SUBJECT_ROW_H

#include "node/base/hashtable.h"
#include "node/apps/console/engine/dossiers/reading.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/excerpt.h"

#define SUBJECT_ROWS_MAX 50

/* The rows of one reply. Set `reading`, zero the rest, and call subject_rows_begin. */
struct subject_rows {
    struct reading *reading;
    struct document_rows rows;
    bool roughly; /* a report's parts are counted by their ids and not read, for a list that is polled and shows no counts */
    size_t read;  /* objects so far */
    /* after subject_row_read of a MISP event: the cursors (uint64_t) that need no row of their own */
    struct buf attributes;
    struct buf concerns; /* hashed ids of the objects that mention this agency (concerns_marks) */
    struct hashtable counted;
    struct buf scratch, tagged;
};
void subject_rows_begin(struct subject_rows *rows);
void subject_rows_free(struct subject_rows *rows);

struct subject_row {
    char id[EXCERPT_BYTES(ITEM_ID_BYTES_MAX)], type[EXCERPT_BYTES(ITEM_TYPE_BYTES_MAX)], title[EXCERPT_BYTES(READING_TITLE_BYTES)],
        code[EXCERPT_BYTES(32)];
    uint8_t author[AGENCY_ID_BYTES];
    enum subject_class class;
    enum tlp tlp;    /* of an event: the strictest of its author's attributes */
    uint64_t cursor; /* of an event: the newest attribute with that label */
    uint64_t arrived_ms, date_ms, indicators, techniques, concerns;
    bool revoked, cut;
};

/* Makes the row of the subject that `reading` has parsed. Reads other objects into it. */
void subject_row_read(struct subject_rows *rows, struct subject_row *out);
void subject_row_put(struct subject_rows *rows, const struct subject_row *row, bool exact);

/* A subject's own date: an event's day, when a report was published, or else its last change. */
uint64_t subject_date_ms(const struct subject *subject, const struct jsontree *tree, const struct object_view *view);

#endif
