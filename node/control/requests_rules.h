/* requests_rules: detection rules, and the decisions on them (node/engine/holdings/blocking/rule_gate.h). node/control/requests.h
   explains the notation. */
#ifdef REQUEST

VERBS(188, ASK_RULE)
/* The current rules after the cursor `number`, as far as one turn reads. Reply: a document {cursor: where to go on, or 0 at the
   end; rules: [{author, cursor, id, label, language, name, never_block, state}...]}. */
VERB(ASK_RULE, "list", "rule list", TABLE(ask_verb_number), BY_LOGIN, SHOWS, rules_ask_list)
/* Decide on the rules at these cursors, so on the texts that the list has shown. Reply: [number of rules], once it is on disk. */
VERB(ASK_RULE, "release", "rule release", TABLE(ask_rules), BY_LOGIN, OWN_ROW | IF_STOLEN(UNDONE), rules_ask_decide)
VERB(ASK_RULE, "refuse", "rule refuse", TABLE(ask_rules), BY_LOGIN, OWN_ROW | IF_STOLEN(LISTED), rules_ask_decide)

#elif !defined NODE_REQUESTS_RULES_H
#define NODE_REQUESTS_RULES_H

#include "node/control/bodies.h"

#define RULES_DECIDED_MAX 256 /* in one request */

struct ask_rules {
    struct bytes verb;
    struct schema_list cursors;
};
SCHEMA_FOR(ask_rules);

#endif
