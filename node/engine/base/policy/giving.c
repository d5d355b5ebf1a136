#include "node/engine/base/policy/giving.h"

#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"

/* May the giver see all groups that the token names? Each name is resolved to the group that has it now, because a new token or
   user would get that group. */
bool giving_groups_known(const struct engine *engine, const struct principal *giver, const struct token *token) {
    struct group_known *known;
    struct bytes rest = token->scope, name;
    while (!giver->scope.any && token_group_next(&rest, &name))
        if (groups_named(engine, name, &known) != OK || !scope_takes(&giver->scope, bytes_of(known->id, HASH_BYTES))) return false;
    return true;
}

static const char *reading_beyond(const struct engine *engine, const struct principal *giver, const struct token *token) {
    const unsigned labels = token_labels_any(token), group_labels = token_groups_some(token) ? token_labels_group(token) : 0;
    if (token->label_max > giver->write_max || (labels & ~giver->labels) || (group_labels & ~(giver->labels | giver->group_labels)))
        return "a stricter label than yours";
    if (giver->scope.only && token->collections != 0) return "objects outside your groups";
    const bool within = token_groups_all(token) ? giver->scope.any : giving_groups_known(engine, giver, token);
    return within ? NULL : "a group that is not yours";
}

const char *giving_user_beyond(const struct engine *engine, const struct principal *giver, const struct user *user) {
    static const enum principal_role at_least[USER_ROLE_COUNT] = {BY_USERS, BY_ANALYSTS, BY_OFFICERS, BY_OPERATOR};
    const struct token token = user_token(user);
    if (giver->role == BY_LOGIN) return NULL;
    if (!(giver->role & at_least[user->role])) return "a higher role than yours";
    if (user->rights & ~giver->rights) return "a right that you lack";
    return reading_beyond(engine, giver, &token);
}

/* Does the policy let objects out to tokens that it keeps from the console, whatever their label? */
static bool tokens_see_more(const struct policy_settings *policy) {
    static const enum policy_exit exits[] = {POLICY_TAXII, POLICY_LIVE, POLICY_LIST, POLICY_BLOCKING};
    const struct policy_exit_limits *console = &policy->exits[POLICY_CONSOLE];
    for (size_t i = 0; i < countof(exits); i++) {
        const struct policy_exit_limits *limits = &policy->exits[exits[i]];
        const bool wider = console->closed || limits->pap_max > console->pap_max || (console->world && !limits->world);
        if (wider && !limits->closed) return true;
    }
    return false;
}

const char *giving_token_beyond(const struct engine *engine, const struct principal *giver, const struct token *token) {
    if (giver->role == BY_LOGIN) return NULL;
    if ((token->write || token->sightings) && !(giver->rights & RIGHT_SHARE)) return "the right to share, which you lack";
    if (token->rights & ~(giver->rights | RIGHT_QUERY | RIGHT_FINDINGS)) return "a right that you lack";
    /* Else a user could read through a token what the policy keeps from the console. */
    if (token->label_max > engine->policy.exits[POLICY_CONSOLE].label_max) return "a stricter label than the console may show";
    if ((token->read || token->about.size > 0) && tokens_see_more(&engine->policy))
        return "objects that the policy keeps from the console";
    if (giver->scope.only && token_sends(token) && !bytes_equal_text(token->recipients, "-"))
        return "recipients outside your groups";
    return reading_beyond(engine, giver, token);
}
