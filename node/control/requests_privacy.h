/* requests_privacy: the data protection officer's page. Each request covers only what the user may see.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(234, ASK_PRIVACY)
/* Finds the data about a person at all nodes of this agency, and drafts the letter. Reply: empty documents while it searches, then
   {all_groups, found: [{author, closeness, cursors, given_to, kept, node, records, since_ms, ...}...], gone_to, label, letter,
   more, neutral, police, records, siblings, silent}. node/engine/law/privacy/erase_shown.h has a row's further keys. A login gets
   the findings themselves (node/engine/law/privacy/privacy_find.h). */
VERB(ASK_PRIVACY, "find", "privacy find", TABLE(ask_privacy_find), BY_LOGIN | BY_OFFICERS, SHOWS | NEEDS_TO_READ(PRIVACY),
     privacy_ask_find)
/* What would go if the chosen objects and own records were erased; changes nothing. Only what "find" finds can be chosen.
   Reply: a document {goes: [{author, chosen,
   mark, waits, ...}...], label}. */
VERB(ASK_PRIVACY, "preview", "privacy preview", TABLE(ask_privacy), BY_OFFICERS, SHOWS | NEEDS_TO_READ(PRIVACY),
     erase_order_ask_preview)
/* Erases exactly what the preview has shown, by its marks; and the value in the ledger's searches, if nothing about the person
   stays. Reply: as to ASK_ERASE. */
VERB(ASK_PRIVACY, "erase", "privacy erase", TABLE(ask_privacy), BY_OFFICERS,
     DESTROYS | OWN_ROW | NEEDS(PRIVACY) | IF_STOLEN(LISTED), erase_order_ask, SECOND(when_erasing, shows_preview, seen_as_preview))

#elif !defined NODE_REQUESTS_PRIVACY_H
#define NODE_REQUESTS_PRIVACY_H

#include "node/control/bodies.h"

#define PRIVACY_FOUND_MAX 300  /* stored versions and own records in one answer */
#define PRIVACY_GOES_MAX  1000 /* in one erasure, with all that belongs to them */

struct ask_privacy_find {
    struct bytes name;
    bool here;    /* for a login: the agency's other nodes are not asked */
    bool erasing; /* for a login: what every erasure of the value takes along is listed like what has the value */
};
SCHEMA_FOR(ask_privacy_find);

struct ask_privacy {
    struct bytes verb, value;
    struct schema_list cursors, records; /* what the user chose, as "find" numbers it */
    /* The rest is for "erase". */
    struct schema_list marks; /* of the preview's rows */
    enum tlp label;           /* the preview's; a second person must be allowed to see it */
    struct bytes reason;
};
SCHEMA_FOR(ask_privacy);

#endif
