/* requests_wholes: acts on a report with its parts (node/engine/sharing/exchange/whole.h), and what the agency knows beside its
   objects (node/engine/serving/query/known.c). node/control/requests.h explains the notation.

   An ACCOUNT is a document {count: the objects that the act has covered, once for each recipient; known: those that needed nothing;
   left_count; left_out: [{agency, id, reason, title}...], the first of them; missing: listed objects that are not here, or not for
   the principal; object}. A file's content is covered, but not counted. */
#ifdef REQUEST

VERBS(230, ASK_WHOLE)
/* Reply: a document {author, content, held, id, label, title, type} for each object, then [missing]. With a reader, each also has
   {reason, state}: "goes", "known", "needs" a permission, is "asked" for, or is "refused". */
VERB(ASK_WHOLE, "show", "whole show", TABLE(ask_whole), BY_LOGIN | BY_ANALYSTS, SHOWS, whole_ask_show)
/* What partners would get of a kept object, for a publication (node/client/kept_read.h). Reply: a document {text} with each copy
   as STIX; then {file: it goes whole; kept: false if the id means no kept object; left_out: [{count, reason}...]; restricted:
   [{id, reason, release}...], the first of them; restricted_count}. */
VERB(ASK_WHOLE, "outgoing", "whole outgoing", TABLE(ask_outgoing), BY_LOGIN | BY_USERS | BY_API, SHOWS | NEEDS(SHARE),
     kept_share_ask)
/* These reply with an ACCOUNT. That of a grant may also have codes_in_force and warning. */
VERB(ASK_WHOLE, "share", "whole share", TABLE(ask_whole), BY_LOGIN | BY_ANALYSTS,
     SHOWS | CHANGES | NAME | NEEDS(PASS_ON) | DISCLOSES | IF_STOLEN(LISTED), whole_ask_share)
VERB(ASK_WHOLE, "ask", "whole ask", TABLE(ask_whole), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(PASS_ON) | DISCLOSES | IF_STOLEN(LISTED), whole_ask_permission)
VERB(ASK_WHOLE, "grant", "whole grant", TABLE(ask_whole), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(DECIDE) | WIDENS | DISCLOSES | IF_STOLEN(UNDONE), permission_whole_answer)
VERB(ASK_WHOLE, "deny", "whole deny", TABLE(ask_whole), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(DECIDE) | DISCLOSES | IF_STOLEN(LISTED), permission_whole_answer)
VERB(ASK_WHOLE, "withdraw", "whole withdraw", TABLE(ask_whole), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(DECIDE) | DISCLOSES | IF_STOLEN(LISTED), permission_whole_answer)
VERB(ASK_WHOLE, "hold", "whole hold", TABLE(ask_whole), BY_LOGIN | BY_ANALYSTS, CHANGES | NAMES | NEEDS(HOLD) | IF_STOLEN(LISTED),
     whole_ask_hold)
VERB(ASK_WHOLE, "release", "whole release", TABLE(ask_whole), BY_LOGIN, CHANGES | NAMES | DESTROYS | IF_STOLEN(LISTED),
     whole_ask_release, SECOND(when_erasing, shows_name, seen_without_limit))
/* One step of an export. Reply: the documents of "evidence export", with {content: true} before the content of a file; then
   struct told_whole_export. */
VERB(ASK_WHOLE, "export", "whole export", TABLE(ask_whole), BY_LOGIN | BY_ANALYSTS, SHOWS | NAME | NEEDS(EVIDENCE),
     whole_ask_export)
/* Which of `objects` are on hold? Reply: a document {holds: [{by, count, held, id, order, since_ms}...]}: `held` of the whole's
   `count` objects are. Only the rights `hold` and `evidence` give `by` and `order`, and what a standing hold keeps. If `id` names
   a case, `objects` are its records, and a hold on the whole case has a row with that name. */
VERB(ASK_WHOLE, "holds", "whole holds", TABLE(ask_whole), BY_LOGIN | BY_USERS, SHOWS, whole_ask_holds)
/* The permissions, with those for one whole in one row. Reply: for each a document {agency, at_ms, count, direction, id, lapsed,
   objects: [ids], reader, reason, state, title, until_ms}. */
VERB(ASK_WHOLE, "permissions", "whole permissions", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, SHOWS, permission_wholes_ask)

VERBS(231, ASK_KNOWN)
/* What a search by this principal covers, whatever it is for. Reply: a document {cases: "yes", or else "right" or "policy" for what
   is lacking; police_hidden; requests}. */
VERB(ASK_KNOWN, "limits", "known limits", TABLE(ask_verb), BY_LOGIN | BY_USERS, 0, known_ask_limits)
/* One step of a search. Reply: a document {after: for the next step, or 0 at the end; rows}. A row's `sought` is the place of its
   text in the request. Rows of cases are {case, id, match, role, title, tlp}, without an id if the case itself has the text. */
VERB(ASK_KNOWN, "cases", "known cases", TABLE(ask_known), BY_LOGIN | BY_USERS, SHOWS | NEEDS_TO_READ(RECORDS), known_ask_cases)
/* The rows are those of "request list", with `answer` if only the answer has the text. Their `sought` is a list. */
VERB(ASK_KNOWN, "requests", "known requests", TABLE(ask_known), BY_LOGIN | BY_ANALYSTS, SHOWS | OF_PERSONS, known_ask_requests)
/* The objects that had the value until their author corrected it. Rows: {at_ms, author, id, reason, title}. */
VERB(ASK_KNOWN, "corrections", "known corrections", TABLE(ask_known), BY_LOGIN | BY_USERS, SHOWS, known_ask_corrections)

#elif !defined NODE_REQUESTS_WHOLES_H
#define NODE_REQUESTS_WHOLES_H

#include "node/control/bodies.h"

#define KNOWN_TEXTS_MAX 500

struct ask_whole {
    struct bytes verb, id;
    struct bytes note; /* the reason, or the court's order */
    struct schema_list readers;
    struct schema_list objects; /* only these ids, which the user has seen; empty: all */
    struct bytes other;         /* the author; in an answer about permissions, the agency that gets it. Empty: the only one */
    uint64_t until_ms;          /* of a grant, like `codes` */
    uint8_t codes;
    uint64_t after; /* of an export: the objects so far */
};
SCHEMA_FOR(ask_whole);

struct ask_outgoing {
    struct bytes verb, id;
    struct bytes author; /* the list; empty: the one that a bare id means */
    struct bytes to;     /* the recipients, as a set expression */
    bool whole;          /* of a report, also what it lists */
    bool texts, files;   /* of a MISP event, also these */
};
SCHEMA_FOR(ask_outgoing);

struct told_whole_export {
    uint64_t after; /* for the next step; 0: this was the last */
    uint64_t count; /* of all steps, with the content of files; if it changes, so has the whole */
    uint64_t objects, missing;
};
SCHEMA_FOR(told_whole_export);

struct ask_known {
    struct bytes verb;
    struct schema_list texts;
    uint64_t after;
};
SCHEMA_FOR(ask_known);

#endif
