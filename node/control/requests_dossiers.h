/* requests_dossiers: what dossiers, the inbox and the look-up of values are made of (node/engine/dossiers/). Each request reads the
   index and a bounded number of objects. node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(181, ASK_DOSSIER)
/* The objects under up to DOSSIER_ASKED_MAX terms of the index: an id (kind 0), or as OBSERVABLE_TEXT an id that they refer to or a
   subject_name_term. Hits are not compared with the terms. Reply: ANSWER_OBJECT frames, newest first, then struct told_gathered. */
VERB(ASK_DOSSIER, "gather", "dossier gather", TABLE(ask_gather), BY_LOGIN | BY_USERS, SHOWS, dossiers_ask_gather)
/* Lists subjects (node/formats/stix/subject.h), newest first, after those that have exactly this name. Reply: a document {cursor:
   `before` for the next part, or 0 at the end; subjects: [{arrived_ms, author, class, code, concerns, cut, date_ms, exact, id, indicators,
   own, revoked, techniques, title, tlp, type}...]}. */
VERB(ASK_DOSSIER, "list", "dossier list", TABLE(ask_subjects), BY_LOGIN | BY_USERS, SHOWS, dossiers_ask_list)
/* Looks up to DOSSIER_ASKED_MAX texts up as values. Reply: for each a document {authors: [{agency}...], dossiers: [{id, title,
   type}...], found, kind, matched: the rows of node/engine/dossiers/matched.h, never_block: the list that has it, score, value,
   verdict, verdict_detail, verdict_reason}. */
VERB(ASK_DOSSIER, "values", "dossier values", TABLE(ask_texts), BY_LOGIN | BY_USERS, SHOWS, dossiers_ask_values)
/* One value in full. Reply: a document as for "values", with normal: its normal form, events: [{agency, at_ms, count, until_ms,
   what}...] and scores: [{at_ms, points}...], the score from the last event on if nothing else happens. */
VERB(ASK_DOSSIER, "value", "dossier value", TABLE(ask_named), BY_LOGIN | BY_USERS, SHOWS, dossiers_ask_value)
/* One step of counting the figures of The week (node/engine/dossiers/week.c). Reply: a document {cursor: `before` for the next
   step, or 0 at the end; objects: [{agency, at_ms, id, title, tlp, type, valued}...]; sums: [{agency, count, figure,
   week}...]}. */
REQUEST(220, ASK_WEEK, "week", TABLE(ask_week), BY_LOGIN | BY_USERS, SHOWS, week_ask)

#elif !defined NODE_REQUESTS_DOSSIERS_H
#define NODE_REQUESTS_DOSSIERS_H

#include "node/control/bodies.h"

#define DOSSIER_ASKED_MAX 512

/* `before`: only objects below this cursor; 0: all. */
struct ask_gather {
    uint64_t before;
    struct schema_list values;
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

#endif
