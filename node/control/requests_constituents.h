/* requests_constituents: the table of constituents, their mail and their page (node/engine/constituents/). Each is answered with a
   document. A constituent is named by its name or its id. node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(252, ASK_CONSTITUENT)
/* In the order of their names. Reply: {constituents: [{id, name, sector, contact, language, networks, asns, domains}...],
   next: the `from` of the following page or 0, total}. */
VERB(ASK_CONSTITUENT, "list", "constituent list", TABLE(ask_constituents), BY_LOGIN | BY_ANALYSTS | BY_API,
     NEEDS_TO_READ(CONSTITUENTS), constituents_ask_list)
/* "edit" replaces all but the name. Reply to both: the constituent, as in the list. */
VERB(ASK_CONSTITUENT, "add", "constituent add", TABLE(ask_constituent), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | WIDENS | IF_STOLEN(UNDONE), constituents_ask_set)
VERB(ASK_CONSTITUENT, "edit", "constituent edit", TABLE(ask_constituent), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | WIDENS | IF_STOLEN(UNDONE), constituents_ask_set)
/* Reply to both: {name}. "unlink" ends all links that the constituent was given. */
VERB(ASK_CONSTITUENT, "remove", "constituent remove", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | IF_STOLEN(LISTED), constituents_ask_end)
VERB(ASK_CONSTITUENT, "unlink", "constituent unlink", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | IF_STOLEN(HARMLESS), constituents_ask_end)
/* Some rows of a file. They wait at this connection for "load", with which they replace the table, or for "compare", which changes
   nothing. The number says how many constituents the load may remove. Reply to both: {added, changed, removed, unchanged, loaded,
   changes: [{name, change}...]}. */
VERB(ASK_CONSTITUENT, "put", "constituent put", TABLE(ask_constituents_put), BY_LOGIN, 0, constituents_ask_put)
VERB(ASK_CONSTITUENT, "compare", "constituent compare", TABLE(ask_verb_number), BY_LOGIN, 0, constituents_ask_load)
VERB(ASK_CONSTITUENT, "load", "constituent load", TABLE(ask_verb_number), BY_LOGIN, CHANGES | WIDENS | IF_STOLEN(UNDONE),
     constituents_ask_load)

#elif !defined NODE_REQUESTS_CONSTITUENTS_H
#define NODE_REQUESTS_CONSTITUENTS_H

#include "node/control/bodies.h"

#define CONSTITUENTS_PAGE_MAX 1000
#define PORTAL_PAGE_MAX       500 /* lines of one page, and so of one answer */

struct ask_constituents {
    struct bytes name;   /* only this one */
    struct bytes search; /* words of a name, sector or contact; or an address, AS number or domain, which finds its owner */
    uint64_t from, limit;
};
SCHEMA_FOR(ask_constituents);

/* As typed (formats/affected/constituent.h). */
struct ask_constituent {
    struct bytes verb, name, networks, asns, domains, sector, contact, language;
};
SCHEMA_FOR(ask_constituent);

struct ask_constituents_put {
    struct schema_list rows; /* struct ask_constituent, with the row's place in its file as the verb */
};
SCHEMA_FOR(ask_constituents_put);

struct ask_portal_page {
    struct bytes link;
    uint64_t from;
};
SCHEMA_FOR(ask_portal_page);

struct ask_portal_answer {
    struct bytes link;
    bool disowns;            /* "not ours"; otherwise "fixed" */
    struct schema_list keys; /* of lines of the page */
};
SCHEMA_FOR(ask_portal_answer);

#endif
