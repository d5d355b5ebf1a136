#include "tests/world/helpers/uncompared.h"

#include "node/access/user_rights.h"
#include "node/apps/victims/requests.h"
#include "node/control/frame.h"

#include <string.h>

static bool is(const struct request *request, const char *name) { return strcmp(request->name, name) == 0; }

/* True for changes that need several fields to fit together, and for the steps of an invitation. test_delegation.c and
   test_console.c make them, and notify/test_routing.c those of routes. */
static bool administers(const struct request *request) {
    const unsigned rights = RIGHT_ACCOUNTS | RIGHT_PIN | RIGHT_JOIN | RIGHT_GROUPS | RIGHT_CASES | RIGHT_AMEND | RIGHT_HOLD |
                            RIGHT_PASS_ON | RIGHT_SUSPEND | RIGHT_GROUNDS | RIGHT_ROUTES | RIGHT_TABLES | RIGHT_SIGN;
    const bool changes = request_acts(request) && (request_right(request) & rights) != 0;
    return changes || is(request, "invite show") || is(request, "notify put") || is(request, "notify compare");
}

bool refused_here(const struct request *request) {
    /* A request for a permission is granted before it can be denied. */
    if (is(request, "permission deny") || is(request, "whole deny")) return true;
    if (request->type == FRAME_ASK_QUARANTINE && request_acts(request)) return true;
    /* An act that waits for a second person has a random id; test_acting.c hides one from a user. */
    if (is(request, "matter withdraw")) return true;
    /* A blind question has a random id; test_hits.c hides its values and hits from a user. */
    if (is(request, "hit ask") || is(request, "hit show")) return true;
    /* So has one to a community; community/test_asking.c hides the answers from a user. */
    if (is(request, "hit community") || is(request, "hit answers") || is(request, "hit questions")) return true;
    /* A comment has a random id. "comment plan" makes the same decisions, and test_comments.c the comments. */
    if (is(request, "comment add") || is(request, "comment accept")) return true;
    /* A notification has a random id, and its rows come in several requests; test_findings.c hides one from a user. */
    const bool reads =
        is(request, "notify list") || is(request, "notify rows") || is(request, "notify wave") || is(request, "notify hosts");
    if (request->type == FRAME_ASK_NOTIFY && !reads) return true;
    /* Only those who see all groups and TLP:AMBER may have the table; notify/test_constituents.c has them try. */
    if (request->type == FRAME_ASK_CONSTITUENT) return true;
    /* So has an objection; talk/test_objections.c hides one from a user. */
    if (is(request, "objection accept") || is(request, "objection decline")) return true;
    /* Only a hook of a one-way link gets a parcel, and a parcel comes in ordered pieces; test_oneway.c does both. */
    if (is(request, "parcel next") || is(request, "parcel put")) return true;
    /* A post has a random id, and no own object is published to a group here; tests/world/talk/ has users try these. */
    if (is(request, "topic start") || is(request, "topic reply") || is(request, "comment close")) return true;
    /* The story has neither a failing list nor an agreement; test_node_page.c has both. */
    if (is(request, "fetch retry") || is(request, "agreement show")) return true;
    /* An erasure needs its preview's marks; test_persons.c orders one. */
    if (is(request, "privacy erase")) return true;
    /* A correction needs a change, which no word gives; test_corrections.c has a user make one. */
    return is(request, "correct") || is(request, "kept") || is(request, "subscription add") || is(request, "factor enrol") ||
           is(request, "factor show") || request_right(request) == RIGHT_CONFIRM || is(request, "own passphrase") ||
           administers(request);
}
