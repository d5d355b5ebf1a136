/* requests: what dossiers, the look-up of values and the officers' pages are made of. A request for a dossier reads the store for
   one turn at most.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(181, ASK_DOSSIER)
/* The objects under up to DOSSIER_ASKED_MAX terms of the index: an id (kind 0), or as OBSERVABLE_TEXT an id that they refer to or a
   subject_name_term. Hits are not compared with the terms. Reply: ANSWER_OBJECT frames, newest first, then struct told_gathered. */
VERB(ASK_DOSSIER, "gather", "dossier gather", TABLE(ask_gather), BY_LOGIN | BY_USERS | BY_API, SHOWS, dossiers_ask_gather)
/* Lists subjects (node/formats/stix/subject.h), newest first, after those that have exactly this name. Reply: a document {cursor:
   `before` for the next part, or 0 at the end; subjects: [{arrived_ms, author, class, code, concerns, cut, date_ms, exact, id,
   indicators, own, revoked, techniques, title, tlp, type}...]}. */
VERB(ASK_DOSSIER, "list", "dossier list", TABLE(ask_subjects), BY_LOGIN | BY_USERS | BY_API, SHOWS, dossiers_ask_list)
/* The sorted and filtered lists of subjects and of objects (node/apps/console/engine/dossiers/lists.c). Reply: a document {authors:
   [{name}...], damaged: a part of the store could not be read, rows, upto, waiting: items that must be read before there are rows;
   place: for the next request, empty at the end}. A subject's row is that of "list", and an object's is
   {arrived_ms, author, cursor, id, kind, title, tlp, type}. */
VERB(ASK_DOSSIER, "sorted", "dossier sorted", TABLE(ask_sorted), BY_LOGIN | BY_USERS, SHOWS, dossiers_ask_sorted)
VERB(ASK_DOSSIER, "objects", "dossier objects", TABLE(ask_listed), BY_LOGIN | BY_USERS, SHOWS, dossiers_ask_objects)
/* Up to DOSSIER_EXPORTED_MAX objects for a file. Reply: ANSWER_OBJECT frames, then struct told_export. */
VERB(ASK_DOSSIER, "export", "dossier export", TABLE(ask_export), BY_LOGIN | BY_USERS, SHOWS, dossiers_ask_export)
/* Looks up to DOSSIER_ASKED_MAX texts up as values. Reply: for each a document {authors: [{agency}...], dossiers: [{id, title,
   type}...], found, kind, matched: the rows of node/apps/console/engine/dossiers/matched.h, never_block: the list that has it,
   score, value, verdict, verdict_detail, verdict_reason, verdict_reasons}, and the keys of
   node/apps/console/engine/dossiers/value_facts.h. */
VERB(ASK_DOSSIER, "values", "dossier values", TABLE(ask_texts), BY_LOGIN | BY_USERS | BY_API, SHOWS, dossiers_ask_values)
/* One value in full. Reply: a document as for "values", with normal: its normal form, events: [{agency, at_ms, count, until_ms,
   what}...] and scores: [{at_ms, points}...], the score from the last event on if nothing else happens. */
VERB(ASK_DOSSIER, "value", "dossier value", TABLE(ask_named), BY_LOGIN | BY_USERS, SHOWS, dossiers_ask_value)
/* One step of counting the figures of The week (node/apps/console/engine/dossiers/week.c). Reply: a document {cursor: `before` for
   the next step, or 0 at the end; objects: [{agency, at_ms, id, title, tlp, type, valued}...]; sums: [{agency, count, figure,
   week}...]}. */
REQUEST(220, ASK_WEEK, "week", TABLE(ask_week), BY_LOGIN | BY_USERS, SHOWS, week_ask)

VERBS(153, ASK_OFFICE)
/* The groups whose objects the principal may see, and this node's newest recalls. Reply: a document {groups: [{ends_ms, label,
   members, name}...], recalls: [{reason, receipts: [{agency, erased_ms, state, withdrawn_ms}...], since_ms, waiting}...]} */
VERB(ASK_OFFICE, "work", "work", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, 0, office_ask_work)
/* Reply: a document {certificate_ends, disk_bytes, disk_percent, fingerprint, hooks, hooks_failing, matters_shown: may the user see
   the node's own matters, node, partners, shows_cases: the policy does so in the console,
   started, tokens, users, version, warnings: [{cause, cause_id, command, deadline_ms, id, kind, tlp, values}...]}. */
VERB(ASK_OFFICE, "node", "node overview", TABLE(ask_verb), BY_LOGIN | BY_OPERATOR, 0, office_ask_node)
/* Reply: a document {changed: the file is not the one in force, text: empty if there is no file}. */
VERB(ASK_OFFICE, "policy", "policy text", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(POLICY), office_ask_policy)
/* Returns a batch of the disclosure ledger's rows, newest first. Reply: a document {before: where the next batch starts, or 0 at
   the end; rows: [{by, fields: [{key, values}...], kind, number, object, text, time_ms, title, type}...]}. */
VERB(ASK_OFFICE, "ledger", "ledger newest", TABLE(ask_rows), BY_LOGIN | BY_OFFICERS, 0, ledger_pages_ask_rows)
/* Reply: for each pinned agency, a document {agency, agreements, carriers, confirmed, contact, contradicted, fingerprint, groups,
   id, standing, suspended, taken_back, title, trust}. */
REQUEST(218, ASK_PARTNERS, "partners", TABLE(ask_nothing), BY_LOGIN | BY_ANALYSTS, 0, partners_ask)
/* A part of an export of the ledger. Reply: a document {next: for the next request, or 0 at the end; rows; text}. */
REQUEST(219, ASK_LEDGER_PART, "ledger part", TABLE(ask_ledger_part), BY_LOGIN | BY_OFFICERS,
        OWN_ROW | NEEDS(EVIDENCE) | IF_STOLEN(HARMLESS), ledger_pages_ask_part)
/* What the node knows of one value beside its objects. Reply: a document with the keys of value_facts.h. */
VERB(ASK_KNOWN, "value", "known value", TABLE(ask_known_value), BY_LOGIN, SHOWS, value_facts_ask)

#elif !defined NODE_CONSOLE_REQUESTS_H
#define NODE_CONSOLE_REQUESTS_H

#include "node/control/bodies.h"

#define REQUEST_ROWS "node/apps/console/requests.h"
#include "node/control/request_names.h"

#define DOSSIER_ASKED_MAX    512
#define DOSSIER_EXPORTED_MAX 1024

/* `before`: only objects below this cursor; 0: all. */
struct ask_gather {
    uint64_t before;
    struct schema_list values;
    bool folded; /* without the copies of kept objects */
};
SCHEMA_FOR(ask_gather);

struct told_gathered {
    uint64_t before; /* for the next request; 0: there is no more */
    bool cut;        /* the terms have more objects than a request looks at */
};
SCHEMA_FOR(told_gathered);

/* `words` must all be in a subject's names, and `class` is a subject_class_name; if both are empty, reports are listed. `hours`:
   only what arrived in this time; 0: all. */
struct ask_subjects {
    struct bytes words, class;
    uint64_t hours, before, limit;
};
SCHEMA_FOR(ask_subjects);

/* What is empty or 0 leaves nothing out. */
struct ask_list {
    struct bytes kind; /* a subject_class_name (empty: report), or for objects a shelf_kind_name */
    struct bytes author;
    enum tlp tlp;
    uint64_t from_ms, to_ms; /* a subject's own date, an object's arrival; `to_ms` is excluded */
    struct bytes words;      /* for subjects: each begins a word of their names */
    struct bytes filter;     /* for objects: in the filter language */
    struct bytes sort;       /* arrived, author, label; for objects also kind, for subjects date and name */
    bool down, authors;      /* `authors`: also list those of whom the asker sees an object */
    uint64_t upto;           /* the last cursor that the list covers, so that it does not shift while it is read */
    struct bytes place;
    uint64_t limit;
};
SCHEMA_AS(ask_sorted, ask_list);
SCHEMA_AS(ask_listed, ask_list);

struct ask_export {
    struct schema_list cursors;
    bool whole; /* the file has whole objects, and not only their values */
};
SCHEMA_FOR(ask_export);

/* `done` of the cursors were dealt with. `gone`: not there, or not for the asker. `withheld`: by the policy's exit. */
struct told_export {
    uint64_t done, gone, withheld;
};
SCHEMA_FOR(told_export);

/* The `weeks` weeks before `until_ms` (0: now); week 0 is the last. With `figure`, its objects are listed and nothing is summed;
   `agency` then selects one partner. The figures of objects are "blocked", "concerns" and "published"; those of sightings are
   "seen-here" and "seen-there". */
struct ask_week {
    uint64_t until_ms, weeks, before;
    bool sightings;
    struct bytes figure, agency;
};
SCHEMA_FOR(ask_week);

struct ask_texts {
    struct schema_list texts;
};
SCHEMA_FOR(ask_texts);

/* Selects the ledger rows before row `before` (0: from the newest) that have this kind and whose user's name contains `by`, that
   concern `partner`, that lie in the period, that record a query for `value` or its disclosure, and that concern the object with
   the id `object` (node/apps/console/engine/office/ledger_object.h). An empty text or a 0 matches all. */
struct ask_rows {
    uint64_t before;
    struct bytes kind;
    struct bytes by;
    struct bytes partner;
    uint64_t since_ms, until_ms;
    struct bytes value, object;
};
SCHEMA_FOR(ask_rows);

/* `end` is the row that "ledger sign" returned. `next` and `rows` are 0 at first, and then those of the last reply. until_ms 0: the
   period has no end. */
struct ask_ledger_part {
    uint64_t end, since_ms, until_ms, next, rows;
};
SCHEMA_FOR(ask_ledger_part);

struct ask_known_value {
    struct bytes text;
};
SCHEMA_FOR(ask_known_value);

#endif
