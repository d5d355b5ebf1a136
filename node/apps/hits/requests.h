/* requests: hit/no-hit, deconfliction, and the audit of blind questions. Each is answered with a document.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(173, ASK_HIT)
/* Asks partners blindly. Replies as "show" does when all have answered or the wait is over. */
VERB(ASK_HIT, "ask", "hit ask", TABLE(ask_hit), BY_LOGIN | BY_USERS, SHOWS | NEEDS(REQUESTS) | OWN_ROW | IF_STOLEN(HARMLESS),
     hit_ask)
/* Reply: {asked, by, case, id, waiting, values: [{hit_at, kind, value}], partners: [{agency, complete, result}], unanswered:
   [{agency, kind, values: how many, first: of them in `values`, reason, why}], skipped: [{reason, value, why}], skipped_more, hits:
   as for "found", outdated: only if a value was corrected or erased since}. */
VERB(ASK_HIT, "show", "hit show", TABLE(ask_named), BY_LOGIN | BY_USERS, SHOWS | NEEDS_TO_READ(RECORDS), hit_ask_show)
/* The hits of one case, or (an empty name) of all. Reply: {hits: [{agency, case, value, kind, grade, found, question, and the
   drafted request: request_kind, text, purpose, legal_basis, tlp, command}], more, skipped and skipped_more: of a listed case}.
   A console user also gets partners: [{agency}], whom the policy allows to be asked. */
VERB(ASK_HIT, "found", "hit found", TABLE(ask_named), BY_LOGIN | BY_USERS, SHOWS | NEEDS_TO_READ(RECORDS), hit_ask_found)
/* Sets what a case does towards partners. Reply: {cases: as for "status"; a console user gets {agency, mode}}. */
VERB(ASK_HIT, "list", "hit list", TABLE(ask_hit_list), BY_LOGIN | BY_ANALYSTS, NEEDS(CASES) | WIDENS | OWN_ROW | IF_STOLEN(UNDONE),
     hit_ask_list)
/* What one case does towards partners. Reply: as for "list". */
VERB(ASK_HIT, "offers", "hit offers", TABLE(ask_named), BY_LOGIN | BY_USERS, NEEDS_TO_READ(RECORDS), hit_ask_offers)
/* Reply: {answering_node, answers_here, building, took_over_today, cases: [{agency, case, left_out, mode, state}], budgets:
   [{agency, kind, budget, left, listed, yield, range}]}. */
VERB(ASK_HIT, "status", "hit status", TABLE(ask_verb), BY_LOGIN, SHOWS, hit_ask_status)
/* Makes this node the one that answers. Reply: as for "status". */
VERB(ASK_HIT, "answer-here", "hit answer-here", TABLE(ask_verb), BY_LOGIN, CHANGES | IF_STOLEN(UNDONE), hit_ask_answer_here)
/* The answered questions of the agency `name` whose ids follow `note`. Reply: {questions: [{heard, id, kind, node, points}]}, a
   few at a time; none at the end. */
VERB(ASK_HIT, "heard", "hit heard", TABLE(ask_noted), BY_LOGIN, 0, hit_ask_heard)
/* Checks this agency's questions after the row `number`. Reply: {next, questions: [...]}, a few at a time; none at the end. */
VERB(ASK_HIT, "audit", "hit audit", TABLE(ask_verb_number), BY_LOGIN, SHOWS, hit_ask_audit)
/* Checks one question as a partner received it. Reply: {questions: [one row, as for "audit"]}. */
VERB(ASK_HIT, "check", "hit check", TABLE(ask_hit_check), BY_LOGIN, SHOWS, hit_ask_check)

/* Offers the own archive to a group's blind questions, in place of any earlier offer to that group. Reply: as for "count". */
VERB(ASK_HIT, "offer", "hit offer", TABLE(ask_offer), BY_LOGIN, SHOWS | WIDENS | NAME | IF_STOLEN(UNDONE), offer_ask)
/* Counts what such an offer would have. Reply: {group, tlp, offered: is it in force, values, members, refused: [{agency, why}],
   left_out: [{objects, reason}]}. */
VERB(ASK_HIT, "count", "hit count", TABLE(ask_offer), BY_LOGIN, SHOWS, offer_ask_count)
/* Ends the offer and the alarm in the group `name`. Reply: {group}. */
VERB(ASK_HIT, "withdraw", "hit withdraw", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | IF_STOLEN(HARMLESS), offer_ask_withdraw)
/* Takes part in a group's alarm (engine/alarm.h); a user also needs the right `cases`. Reply: as for "count"; a console user
   gets {group}. */
VERB(ASK_HIT, "alarm", "hit alarm", TABLE(ask_alarm), BY_LOGIN | BY_ANALYSTS,
     SHOWS | NEEDS(GROUPS) | WIDENS | NAME | IF_STOLEN(UNDONE), offer_ask_alarm)
VERB(ASK_HIT, "alarm-count", "hit alarm count", TABLE(ask_alarm), BY_LOGIN, SHOWS, offer_ask_alarm)
VERB(ASK_HIT, "alarm-end", "hit alarm end", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS,
     NEEDS(GROUPS) | CHANGES | NAME | IF_STOLEN(HARMLESS), offer_ask_withdraw)
/* Asks a group's members blindly. Replies at once, as "answers" does; `skipped` has the values that cannot be asked. */
VERB(ASK_HIT, "community", "hit community", TABLE(ask_community), BY_LOGIN | BY_USERS | BY_API,
     SHOWS | NEEDS(ASK) | OWN_ROW | IF_STOLEN(HARMLESS), community_ask)
/* Reply: as for "show", and `group`. Each partner that has answered has the `tlp` of its offer. Each value has `yes`, the members
   that offer it, and `no`, the number of those that do not. */
VERB(ASK_HIT, "answers", "hit answers", TABLE(ask_answers), BY_LOGIN | BY_USERS | BY_API, SHOWS | NEEDS_TO_READ(ASK),
     community_ask_answers)
/* The asker's questions to communities, as long as they are kept. Reply: {questions: [{asked, group, id, values}], newest first;
   budgets: [{kind, budget: what a member answers in a day, used: what this agency has asked today}]}. */
VERB(ASK_HIT, "questions", "hit questions", TABLE(ask_verb), BY_LOGIN | BY_USERS, NEEDS_TO_READ(ASK), community_ask_questions)

#elif !defined NODE_HITS_REQUESTS_H
#define NODE_HITS_REQUESTS_H

#include "gossip/records/label.h"
#include "gossip/statements/hit.h"
#include "node/control/bodies.h"

#define REQUEST_ROWS "node/apps/hits/requests.h"
#include "node/control/request_names.h"

#define HIT_WAIT_MS_MAX 60000
struct ask_hit {
    struct bytes case_name;
    struct schema_list values;   /* as typed; none: all values of the case's records */
    struct schema_list partners; /* names; none: all that the policy allows */
    uint64_t wait_ms;
};
SCHEMA_FOR(ask_hit);

/* What a case does towards one partner. */
enum listing_mode {
    LISTING_NONE,
    LISTING_OFFERED, /* the partner's questions can hit its values */
    /* the partner's questions can hit the case's values, and this agency regularly asks the partner about them */
    LISTING_DECONFLICT,
    /* this agency regularly asks the partner about the case's values, but the partner's own questions get no hit on them */
    LISTING_COVERT,
};

struct ask_hit_list {
    struct bytes case_name;
    enum listing_mode mode;
    struct schema_list partners; /* the partners' names; an empty list with the mode LISTING_NONE means all partners */
};
SCHEMA_FOR(ask_hit_list);

struct ask_hit_check {
    uint8_t id[HIT_ID_BYTES];
    uint8_t node_id[NODE_ID_BYTES]; /* of the node that asked */
    struct bytes points;
};
SCHEMA_FOR(ask_hit_check);

#define OFFER_FILTER_BYTES_MAX 2048
#define OFFER_CASES_MAX        64
struct ask_offer {
    struct bytes verb, group, filter;
    enum tlp label_max;       /* TLP_NONE: TLP:AMBER */
    bool internal;            /* also this agency's own events that MISP keeps inside the organisation */
    struct schema_list cases; /* names */
};
SCHEMA_FOR(ask_offer);

struct ask_alarm {
    struct bytes verb, group;
    enum tlp label_max; /* TLP_NONE: TLP:AMBER */
};
SCHEMA_FOR(ask_alarm);

struct ask_community {
    struct bytes group;        /* its name, with or without "group:" */
    struct schema_list values; /* as typed */
};
SCHEMA_FOR(ask_community);

struct ask_answers {
    struct bytes id;
    uint64_t wait_ms; /* only the command line waits */
};
SCHEMA_FOR(ask_answers);

#endif
