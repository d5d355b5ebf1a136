/* cases: investigators want to know when a partner reports their suspect, without telling anybody whom they look for. Say an
   officer at A1 enters a telephone number in a case. It is stored apart from all objects, and goes only to A2. When B publishes
   that number, the two meet, and A has an open matter.

   This file: an agency's cases and their own records: objects that it keeps for itself alone. case_rows.h stores them,
   case_sync.h copies them to the agency's other nodes, and meetings.h finds the partners' objects that concern them.
   deploy/manual/casework/cases.md

   case_notes.h has a case's owner and what is filed under it, and node/apps/casework/engine/cases/filed.h warns before that ends.
   node/formats/stix/amendment.h completes a record that a user corrects, and case_history.h keeps what it said before.
   case_copies.h ends a copy of a partner's object with that object. */
#ifndef NODE_CASES_H
#define NODE_CASES_H

#include "crypto/units.h"
#include "gossip/records/item.h"
#include "gossip/records/marks.h"
#include "node/control/requests_records.h"
#include "node/control/secrecy.h"
#include "node/engine/holdings/own_records/tags.h"

#define CASES_MAX 10000

struct matter_visitor;
struct principal;
struct request;

enum case_state { CASE_OPEN = 1, CASE_CLOSED = 2 };

/* Views are valid until the next change of any row. */
struct case_file {
    uint8_t id[CASE_ID_BYTES]; /* a hash of the agency's id and the name; not part of the encoding */
    enum case_state state;
    enum tlp tlp; /* the case's label; its records have this label or a stricter one */
    struct bytes name, text, purpose, legal_basis;
    struct bytes by; /* who opened it */
    uint64_t opened_ms;
    uint64_t retain_until_ms; /* the case is erased at this time; 0: never */
    bool incident;            /* it has such a row (incident.h); not part of the encoding */
};
SCHEMA_FOR(case_file);

/* When cases and records are next due for erasure. */
struct case_expiry {
    uint64_t after;  /* the case rows up to this number have been considered for `due_ms`, the time of the next erasure */
    uint64_t due_ms; /* by the wall clock; 0: never */
};
MODULE_STATE(case_expiry);
void cases_expire(struct engine *engine);
#define CASE_WARNING_MS (30 * DAY_MS)
/* A case is an open matter for this long before it is erased. The erasure does not wait for anybody. */
void cases_expiry_matters(struct engine *engine, const struct matter_visitor *visitor);

void case_id_of(uint8_t out[static CASE_ID_BYTES], const struct engine *engine, struct bytes name);
bool case_of_id(const struct engine *engine, const uint8_t id[static CASE_ID_BYTES], struct case_file *out);
bool case_named(const struct engine *engine, struct bytes name, struct case_file *out);
/* Gets the next case, the one changed last first. *at is 0 at the start; a change ends the walk. */
bool case_next(const struct engine *engine, size_t *at, struct case_file *out);
/* Like case_named, for a client: a case that it may not see is not found. Sets the client's error message. */
enum err case_asked(struct engine *engine, struct client *client, struct bytes name, struct case_file *out);
/* The same for the work on the case itself, which goes by case_file_secrecy. */
enum err case_file_asked(struct engine *engine, struct client *client, struct bytes name, struct case_file *out);
enum err case_put(struct engine *engine, struct store_batch *batch, const struct case_file *file);
/* The secrecy of whatever is derived from the case. */
struct secrecy case_secrecy(const struct case_file *file);
/* That of its name, description and terms alone. An incident's reach more users. */
struct secrecy case_file_secrecy(const struct case_file *file);
/* The secrecy of the case that the body of a request FRAME_ASK_CASE names. */
struct secrecy cases_named_secrecy(const struct engine *engine, struct bytes body);
/* The secrecy of the cases that a request's row in the ledger names; zeros: it names none. */
struct secrecy cases_request_secrecy(const struct engine *engine, const struct request *request, struct bytes body);
/* Writes the name as one word of a shell command. */
void case_name_quoted(char out[static CASE_NAME_BYTES_MAX + 3], struct bytes name);

/* The label that the row of a case or record itself states; TLP_NONE for other rows. */
enum tlp case_row_label(const struct case_row *row);
/* Appends the body of such a row with another label. */
enum err case_row_relabelled(struct buf *out, const struct case_row *row, enum tlp label);

/* An own record as it is shown: with the label, purpose, legal basis, reference and retention that it inherits from its case. An
   incident's purpose and legal basis bind only its personal records. An earlier text also inherits the label and marks that its
   record has now. A person's search and erasure read a private tag as a record too, of a case that stands for all tags; and a
   case's row as a record with its description, if it has one. */
#define CASE_DESCRIPTION_TYPE "x-comity-case"
struct own_record {
    struct case_file file;
    struct item item;
    struct marks marks;                         /* the whole marks; item.marks has only the record's own */
    struct tag tag;                             /* all zeros unless it is one */
    char id[64], text[8 * CASE_TEXT_BYTES_MAX]; /* of a tag's or a description's item */
};
bool own_record_of(const struct engine *engine, const struct case_row *row, struct own_record *out);
/* The same if the principal (null: anybody) may see it. A token gets the records of persons only by name. */
bool own_record_read_by(struct engine *engine, const struct principal *principal, const struct case_row *row,
                        struct own_record *out);
void own_record_key(uint8_t out[static CASE_KEY_BYTES], struct bytes id);
/* Appends the record as an item with its whole marks. */
enum err own_record_encode(struct buf *out, const struct own_record *record);
/* `late`: by a sibling's order. This node's copy of the case may be out of date, and must not undo what has changed since. */
enum err case_description_remove(struct engine *engine, struct store_batch *batch, const struct case_row *row, bool late);
/* Removes a record; a file goes with its parts. */
enum err own_record_remove(struct engine *engine, struct store_batch *batch, const struct case_row *row);
struct secrecy own_record_secrecy(struct engine *engine, const struct own_record *record);

#endif
