/* status_told: the alerts in force about a person, and the open tasks and requests, as the engine tells them with the person's
   record (node/engine/holdings/own_records/person_status.h). */
#ifndef NODE_STATUS_TOLD_H
#define NODE_STATUS_TOLD_H

#include "gossip/codec/schema.h"
#include "node/formats/json/document_map.h"

/* How an alert is tied to a record, from the strongest. All but the first mean "possibly". */
enum status_tie {
    TIE_ID,    /* it names this record */
    TIE_VALUE, /* it is about one of the record's identifiers, or about another record that has one */
    TIE_BIRTH, /* likewise, by a similar name with the same date of birth */
    TIE_NAME
};

struct status_told {
    struct bytes type; /* "alert", "task" or "request"; "more": the list is not whole */
    struct bytes id, author, kind;
    struct bytes about; /* the person's name and date of birth, if they are known here; else the subject as it was given */
    struct bytes text;  /* its beginning */
    struct bytes tlp, conditions;
    enum status_tie tie;
    bool urgent;
    uint64_t until_ms;     /* the end of an alert, the deadline of the others; 0: none */
    struct bytes standing; /* of the author: "expelled" or "suspended"; otherwise empty */
};
SCHEMA_FOR(status_told);

/* All take a list of struct status_told. */
/* Appends a line for each, safe for a terminal. */
void status_lines(struct buf *out, struct schema_list list);
/* Appends the alerts in a few words, such as "WANTED: May be armed (police.example)", without control characters. `before` stands
   in front of the first. */
void status_words(struct buf *out, const char *before, struct schema_list list);
/* Adds the list's rows to those in `rows`. Of two about the same alert, the one with the stronger tie stays. */
void status_merge(struct buf *rows, struct schema_list list);
/* Writes the members "alerts" and "tasks_and_requests", each unless it is empty. */
void status_json(struct json_out *json, struct schema_list list);
/* Adds a document for each alert, or for each of the others. */
void status_rows(struct document_rows *rows, struct schema_list list, bool alerts);

#endif
