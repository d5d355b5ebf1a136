/* requests_objections: objections and proposals, and the author's answers (node/engine/objections/). Each is answered with a
   document. "comment add" and "sighting" make them. node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(238, ASK_OBJECTION)
/* By object, those without a word of their author first. Reply: {more: some are left out, objections: [{about, agency, answer,
   author, claims, comment, effect, id, kind, own, publication, state, text, time_ms, title, tlp, value}...]}. `effect` is what
   "accept" would do here: recall, correct, add; by-hand: it refuses; "": this agency is not the author. */
VERB(ASK_OBJECTION, "list", "objection list", TABLE(ask_objections), BY_LOGIN | BY_USERS | BY_API, SHOWS, objections_ask_list)
/* Reply: that of "correct" if one value is replaced; otherwise {added: [values], left: [{id, why}...], more: ask again,
   recalled: [ids]}. */
VERB(ASK_OBJECTION, "accept", "objection accept", TABLE(ask_objection_answer), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | CORRECTS | MAY_DESTROY | DISCLOSES | IF_STOLEN(LISTED), objections_ask_accept,
     SECOND(when_overwriting, shows_name, seen_in_agency))
/* Reply: {declined: [{agency, id, untold: why the objector does not learn of it, or ""}...], more: ask again}. */
VERB(ASK_OBJECTION, "decline", "objection decline", TABLE(ask_objection_answer), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(SHARE) | DISCLOSES | IF_STOLEN(LISTED), objections_ask_decline)

#elif !defined NODE_REQUESTS_OBJECTIONS_H
#define NODE_REQUESTS_OBJECTIONS_H

#include "node/control/bodies.h"

#define OBJECTION_NAMES_MAX        5000
#define OBJECTION_REASON_BYTES_MAX 500
/* What the readers of a recall are told, unless the author gives a reason. It names no objector. */
#define OBJECTION_USUAL_REASON     "a false positive: its author has accepted a report that it is harmless"

/* `about` and each of `further` is the id of an objection, comment, object or own publication, or a value. A report stands for
   its parts too. Without any, all are meant. */
struct ask_objections {
    struct bytes about;
    struct schema_list further;
};
SCHEMA_FOR(ask_objections);

/* The names are as above. One of an object or publication means its open objections, or with `proposals` its open proposals. */
struct ask_objection_answer {
    struct bytes verb, id;
    struct schema_list further;
    struct bytes reason; /* "decline": for the objector. "accept": for the recipients; may be empty */
    struct bytes own_source;
    bool proposals;
};
SCHEMA_FOR(ask_objection_answer);

#endif
