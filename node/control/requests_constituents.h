/* requests_constituents: the table of constituents, their mail and their page (node/engine/constituents/). Each is answered with a
   document. A constituent is named by its name or its id. node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(252, ASK_CONSTITUENT)
/* In the order of their names. Reply: {constituents: [{id, name, sector, contact, language, networks, asns, domains,
   mailed_ms, mail_failed}...], mailer: "here", "elsewhere" or "", cursor: the `from` of the following page or 0, total}. */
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

/* Reply: {link, until_ms}. */
VERB(ASK_CONSTITUENT, "link", "constituent link", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(HARMLESS),
     constituents_ask_link)
/* Makes this node the one that mails. Reply: {from_ms}. */
VERB(ASK_CONSTITUENT, "serve", "constituent serve", TABLE(ask_verb), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS),
     constituents_ask_serve)
/* For a hook that mails. The number is 0, or the `last` of the reply before. Reply: {last, more, mails: [{text}...]}: the mails to
   the constituent `last`, if it is due; they now count as sent. "mail failed" names that number, and has an empty reply. */
VERB(ASK_CONSTITUENT, "mail", "constituent mail", TABLE(ask_verb_number), BY_HOOK, SHOWS, constituents_ask_mail)
VERB(ASK_CONSTITUENT, "mail failed", "constituent mail failed", TABLE(ask_verb_number), BY_HOOK, 0, constituents_ask_mail_failed)

/* The portal process's two requests. ERR_NOT_FOUND: the link is unknown or has ended. Reply: a document {host_key, problem_key,
   host, port, seen_ms, class, type, problem, state} for each line, and then {agency, name, language, total, complete}. */
VERB(ASK_CONSTITUENT, "page", "constituent page", TABLE(ask_portal_page), BY_PORTAL, SHOWS, portal_ask_page)
/* Reply: {answered}. */
VERB(ASK_CONSTITUENT, "answer", "constituent answer", TABLE(ask_portal_answer), BY_PORTAL,
     SHOWS | OWN_ROW | DISCLOSES | IF_STOLEN(LISTED), portal_ask_answer)

/* The hosts that constituents call not theirs. Reply: {disowned: [{id, constituent, host, since_ms}...], total}. */
VERB(ASK_CONSTITUENT, "disowned", "constituent disowned", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | NEEDS_TO_READ(CONSTITUENTS), disowned_ask_list)
/* "confirm" tells the senders that the host is not this agency's; "reject" shows it to the constituent again. Reply: {id}. */
VERB(ASK_CONSTITUENT, "confirm", "constituent confirm", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     SHOWS | CHANGES | NAME | NEEDS(CONSTITUENTS) | DISCLOSES | IF_STOLEN(LISTED), disowned_ask_decide)
VERB(ASK_CONSTITUENT, "reject", "constituent reject", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(CONSTITUENTS) | IF_STOLEN(HARMLESS), disowned_ask_decide)

#elif !defined NODE_REQUESTS_CONSTITUENTS_H
#define NODE_REQUESTS_CONSTITUENTS_H

#include "node/control/bodies.h"

#define CONSTITUENTS_PAGE_MAX 1000
#define PORTAL_PAGE_MAX       500   /* lines of one page, and so of one answer */
#define PORTAL_TABLE_MAX      20000 /* lines of /findings.csv */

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
    uint64_t most; /* lines; 0: PORTAL_PAGE_MAX */
};
SCHEMA_FOR(ask_portal_page);

struct ask_portal_answer {
    struct bytes link;
    bool disowns;            /* "not ours"; otherwise "fixed" */
    struct schema_list keys; /* host_key and problem_key of each line, in turn */
};
SCHEMA_FOR(ask_portal_answer);

#endif
