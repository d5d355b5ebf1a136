/* requests: the work on cases. The core has the other verbs of ASK_CASE (node/control/requests_records.h).
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* Opens a case, or changes it and opens it again; a console user changes no label.
   Reply, as to "erase": a document {name, state}. */
VERB(ASK_CASE, "open", "case open", TABLE(ask_case_open), BY_LOGIN | BY_ANALYSTS,
     NEEDS(CASES) | CHANGES | NAME | MAY_DESTROY | WIDENS | OF_CASE | IF_STOLEN(UNDONE), case_ask_open,
     SECOND(when_overwriting, shows_retention, seen_as_any_case))
/* A token closes only incidents. Reply: {name, state}; for an incident also `owed`, the steps that are. */
VERB(ASK_CASE, "close", "case close", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     NEEDS(CASES) | CHANGES | NAME | OF_CASE | IF_STOLEN(LISTED), case_ask_close)
/* The note is the reason. A console user erases only a case without records. */
VERB(ASK_CASE, "erase", "case erase", TABLE(ask_noted), BY_LOGIN | BY_ANALYSTS,
     NEEDS(GROUNDS) | CHANGES | NAMES | DESTROYS | OF_CASE | IF_STOLEN(LISTED), case_ask_erase,
     SECOND(when_erasing, shows_name, seen_as_any_case))
/* Adds all of the records or none; a console user replaces none. Reply, once they are on disk: [added, known, the case's label]. */
VERB(ASK_CASE, "add", "case add", TABLE(ask_case_add), BY_LOGIN | BY_ANALYSTS,
     NEEDS(CASES) | CHANGES | NAME | MAY_DESTROY | WIDENS | OF_CASE | IF_STOLEN(LISTED), case_ask_add,
     SECOND(when_overwriting, shows_overwriting, seen_as_any_case))
/* Replaces one record by what a user typed in its form (node/formats/stix/amendment.h); label and marks stay. Reply, once it is on
   disk: a document {id}. Without an item, it only checks that the client may do so. */
VERB(ASK_CASE, "amend", "case amend", TABLE(ask_case_amend), BY_LOGIN | BY_ANALYSTS,
     NEEDS(AMEND) | CHANGES | NAME | MAY_DESTROY | WIDENS | OF_CASE | IF_STOLEN(LISTED), case_ask_amend,
     SECOND(when_overwriting, shows_amendment, seen_as_amended))
/* The note is a record's id, or the name of an incident's step. Reply: a document {name, removed}. */
VERB(ASK_CASE, "remove", "case remove", TABLE(ask_noted), BY_LOGIN | BY_ANALYSTS,
     NEEDS(AMEND) | CHANGES | NAME | MAY_DESTROY | OF_CASE | IF_STOLEN(LISTED), case_ask_remove,
     SECOND(when_overwriting, shows_removal, seen_as_removed))
/* Makes the console user whom the note names the case's owner. Reply: a document {name, owner}. */
VERB(ASK_CASE, "assign", "case assign", TABLE(ask_noted), BY_LOGIN | BY_ANALYSTS,
     NEEDS(CASES) | CHANGES | NAMES | OF_CASE | IF_STOLEN(LISTED), case_ask_assign)
/* Files a request, publication or group under the case, or takes it out. Nothing leaves the agency. */
VERB(ASK_CASE, "tie", "case tie", TABLE(ask_case_tie), BY_LOGIN | BY_ANALYSTS,
     NEEDS(CASES) | CHANGES | NAME | OF_CASE | IF_STOLEN(LISTED), case_ask_tie)
/* Reply: a document for each note and file, as for "record", for each tie {author, by, entered_ms, id, tie: its kind, until_ms},
   for each piece of one that has ended {agency, cause, ended: what, entered_ms, id: the tie's, reason}, and for each change of
   another record {by, corrected: its title, entered_ms, id}, newest first; then [documents, how many were left out]. */
VERB(ASK_CASE, "timeline", "case timeline", TABLE(ask_named), BY_LOGIN | BY_USERS, SHOWS | READS_CASES, case_ask_timeline)
/* The note is a record's id. Reply: a document as for "records", with {by, change_count, changes
   (node/engine/holdings/own_records/case_history.h), entered_ms, fields: [{field, value}...], personal}. */
VERB(ASK_CASE, "record", "case record", TABLE(ask_noted), BY_LOGIN | BY_USERS, SHOWS | READS_CASES, case_ask_record)
/* Reply: a document with the case, its first records, and the partners' objects that meet them, which then count as seen.
   An incident also has `incident`, as "course" gives it. */
VERB(ASK_CASE, "show", "case show", TABLE(ask_named), BY_LOGIN | BY_USERS, SHOWS | READS_CASES, case_ask_show)
/* Exports the case (engine/case_export/case_export.h). Reply: empty documents while it works. For a preview, a document for each
   item, {by, depth, facts: [{name, value}...], goes, key, kind, names, reason, role, text, time_ms, title, tlp, type, unread}; for
   a file, such a document for each item that is left out, and the file in pieces (ANSWER_KEPT, struct told_bytes). Then a document
   {after: for the next preview, or 0 at the end; count; file: a name for it; left_out; mark; signs; tlp}. */
VERB(ASK_CASE, "export", "case export", TABLE(ask_case_export), BY_LOGIN | BY_ANALYSTS | BY_API, SHOWS | NEEDS(CASE_EXPORT),
     case_ask_export)

/* --- incidents (engine/incidents/steps.h) --- */

/* Reply: {abroad, alarms: [...], aware_ms, cause, constituent, countries, deadlines, duties: [{after, at_once, done, due, ours,
   state, step}], kind, known: the table has the constituent, name, opened_ms, owed: the steps that closing would name,
   quarter, receipts: [{agency, at_ms, sent, state}], sector, sector_told: to others, state, steps: [{at_ms, by, countries,
   entered_ms, recalled, revised, sent, step, text, to}], takes: the steps that can be entered, tlp, type, untold: countries}. */
VERB(ASK_CASE, "course", "case course", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API, SHOWS | NEEDS_TO_READ(CASES),
     incident_ask_course)
/* Opens an incident, or changes its fields. It reopens none. Reply, here and to "step": as to "course". */
VERB(ASK_CASE, "incident", "case incident", TABLE(ask_incident), BY_LOGIN | BY_ANALYSTS | BY_API,
     NEEDS(CASES) | CHANGES | NAME | OF_CASE | IF_STOLEN(LISTED), incident_ask_change)
VERB(ASK_CASE, "step", "case step", TABLE(ask_step), BY_LOGIN | BY_ANALYSTS | BY_API,
     NEEDS(CASES) | CHANGES | NAME | OF_CASE | IF_STOLEN(LISTED), incident_ask_step)
/* Drafts a notice, and sends nothing (engine/reporting/notice.h). Reply: {countries: those that it reaches, id, object: the alert,
   text: all that it says, tlp, untold, values}. */
VERB(ASK_CASE, "notice", "case notice", TABLE(ask_notice), BY_LOGIN | BY_ANALYSTS, SHOWS | NEEDS_TO_READ(CASES),
     incident_ask_notice)
/* Reply: {cursor, incidents: [{at_once, constituent, due, kind, name, opened_ms, ours, overdue, state, step, tlp}], more}. */
VERB(ASK_CASE, "incidents", "case incidents", TABLE(ask_incidents), BY_LOGIN | BY_ANALYSTS | BY_API, SHOWS | NEEDS_TO_READ(CASES),
     incident_ask_list)
/* The name is a quarter: "2027-Q1". Reply: {limit: the label up to which it counts, unless that is all; quarter; rows: [{by, value,
   significant, incident, threat, near_miss}]}. */
VERB(ASK_CASE, "quarter", "case quarter", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, SHOWS | NEEDS_TO_READ(CASES),
     incident_ask_quarter)
/* For forms. Reply: {communities: [{alarm, group}], deadlines, partners: [{agency, country, police}], types}. */
VERB(ASK_CASE, "choices", "case choices", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(CASES), incident_ask_choices)

#elif !defined NODE_CASEWORK_REQUESTS_H
#define NODE_CASEWORK_REQUESTS_H

#include "node/control/requests_records.h"

#define REQUEST_ROWS "node/apps/casework/requests.h"
#include "node/control/request_names.h"

struct ask_case_amend {
    struct bytes name, id;
    struct bytes item; /* encoded */
};
SCHEMA_FOR(ask_case_amend);

/* A publication goes by one of its objects, whose `author` may be empty. CASE_TIE_NONE takes the id out of the case. */
struct ask_case_tie {
    struct bytes name;
    enum case_tie_kind kind;
    struct bytes id, author;
};
SCHEMA_FOR(ask_case_tie);

enum case_export_form {
    CASE_EXPORT_PREVIEW,
    CASE_EXPORT_ARCHIVE, /* a ZIP file */
    CASE_EXPORT_RECORDS  /* the own records alone, as a STIX bundle */
};

/* Items go by the keys of the preview. An own record's key is its id. */
struct ask_case_export {
    struct bytes name;
    uint64_t after;             /* of a preview: the items so far */
    struct schema_list records; /* the items that go, although they would be left out */
    struct schema_list without; /* those that are left out, although they would go */
    bool earlier;               /* the earlier texts of records go too */
    enum case_export_form form;
    struct bytes mark;     /* of a preview; if other items would go now, the export is refused. May be empty */
    struct bytes language; /* of the index; empty: English */
    bool own;              /* only the case and its records: nothing that is filed under it, and nothing of partners */
};
SCHEMA_FOR(ask_case_export);

/* Null for a number without a name. The causes are those of MISP's taxonomy `nis2`. */
const char *incident_kind_name(uint64_t number);
const char *incident_cause_name(uint64_t number);

/* Fields that are empty or 0 stay as they are. */
struct ask_incident {
    struct bytes verb, name;
    enum tlp tlp; /* this and the text are for a new case */
    struct bytes text, constituent, sector, type;
    uint64_t kind, cause;
    struct bytes abroad;    /* "unknown", "no", "possible", or countries */
    struct bytes deadlines; /* a regime, or "none" */
    uint64_t aware_ms;
};
SCHEMA_FOR(ask_incident);

#define STEP_TEXT_BYTES_MAX 32768
#define STEP_VALUES_MAX     256
struct ask_step {
    struct bytes name, step; /* without a step, only the text and the values are added */
    uint64_t at_ms;          /* 0: now */
    struct bytes text;
    bool personal; /* the text is */
    struct schema_list values;
    /* Of a notice or a referral: */
    struct schema_list to;  /* partners */
    struct bytes countries; /* for which it counts, besides theirs */
    struct bytes sent;      /* the id of the alert or request */
};
SCHEMA_FOR(ask_step);

struct ask_notice {
    struct bytes name, text;
    struct schema_list records; /* by their ids, or by one of their values */
    struct schema_list to;      /* none: it is for a file */
    struct bytes countries;
    enum tlp tlp;            /* TLP_NONE: TLP:AMBER, or the stricter one of the case or a record */
    struct bytes own_source; /* for a file; as in struct ask_publish */
};
SCHEMA_FOR(ask_notice);

#define INCIDENTS_SHOWN_MAX 1000
struct ask_incidents {
    bool due;       /* only those of which a step is owed, by its deadline; otherwise all, the newest first */
    uint64_t after; /* the `cursor` of the page before */
    uint64_t limit; /* 0: INCIDENTS_SHOWN_MAX */
};
SCHEMA_FOR(ask_incidents);

#endif
