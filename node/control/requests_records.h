/* requests_records: the agency's own records, as the core's commands find and correct them (own_records/cases.h in the engine).
   An application may add verbs to ASK_CASE. node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(161, ASK_CASE)
/* Replaces one record by the item with its id; label and marks stay. Reply, once it is on disk: [1]. */
VERB(ASK_CASE, "revise", "case revise", TABLE(ask_case_revise), BY_LOGIN,
     CHANGES | NAME | MAY_DESTROY | WIDENS | OF_CASE | IF_STOLEN(LISTED), case_ask_revise,
     SECOND(when_overwriting, shows_name, seen_as_any_case))
/* The cases under which this id is filed. Reply: a document {cases: [{name}...]}. */
VERB(ASK_CASE, "having", "case having", TABLE(ask_named), BY_LOGIN | BY_USERS, READS_CASES, case_ask_having)
/* Reply: a document {cases: [...]}. */
VERB(ASK_CASE, "list", "case list", TABLE(ask_verb), BY_LOGIN | BY_USERS, SHOWS | READS_CASES, case_ask_list)
/* One step of a walk over own records. Reply: a document for each record or, with `encoded`, an ANSWER_HELD (told_own_record); then
   [records, `after` for the next step or 0 at the end]. */
VERB(ASK_CASE, "records", "case records", TABLE(ask_case_records), BY_LOGIN | BY_USERS, SHOWS | READS_CASES, case_ask_records)

#elif !defined NODE_REQUESTS_RECORDS_H
#define NODE_REQUESTS_RECORDS_H

#include "node/control/bodies.h"

#define CASE_NAME_BYTES_MAX 64
#define CASE_TEXT_BYTES_MAX 1024
/* In the cursors of an erasure (struct ask_erase), this bit marks the number of an own record. */
#define CASE_CURSOR         (1ull << 62)

struct ask_case_add {
    struct bytes name;
    struct schema_list items; /* the records to add, each an encoded item */
    bool exported;            /* they come from the table of `comity export csv` (node/apps/casework/engine/cases/case_copies.h) */
};
SCHEMA_FOR(ask_case_add);
SCHEMA_AS(ask_case_revise, ask_case_add);

/* The numbers are stored and sent, and never change. */
enum case_tie_kind { CASE_TIE_NONE, CASE_TIE_REQUEST, CASE_TIE_PUBLICATION, CASE_TIE_GROUP };

/* Selects the records of one case (empty: of all) that mention a value, a person or an object id (empty: all). */
struct ask_case_records {
    struct bytes name, value;
    uint64_t after;
    bool encoded;
    bool one; /* look at the first record after `after` only */
};
SCHEMA_FOR(ask_case_records);

struct told_own_record {
    uint64_t number, changed_ms;
    bool exact;           /* it has the value itself, not just a similar name */
    struct bytes encoded; /* an item, whose marks name the case */
    bool earlier;         /* it is the earlier text of a record */
};
SCHEMA_FOR(told_own_record);

/* Fields that are empty or 0 leave an existing case as it is. */
struct ask_case_open {
    struct bytes name;
    enum tlp tlp;
    struct bytes text, purpose, legal_basis;
    uint64_t retain_until_ms;
};
SCHEMA_FOR(ask_case_open);

#endif
