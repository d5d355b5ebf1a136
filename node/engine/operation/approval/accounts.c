/* Acts on an account that has more than the user who asks. Say Otto runs the node, and an investigator has lost her telephone.
   With her link he could read her cases, so the link is made when a second person confirms, and that person gets it. */
#include "node/control/requests_users.h"
#include "node/engine/operation/approval/approval.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/giving.h"
#include "node/engine/base/runtime/runtime.h"

static const struct user *user_find(struct engine *engine, struct bytes name) {
    const struct users *users = accounts_users(engine);
    return users ? users_of_name(users, name) : NULL;
}

/* Null: the account was removed, and a later one of its name is somebody else's. */
static const struct user *user_meant(struct engine *engine, const struct waiting_act *act, struct bytes name) {
    const struct user *user = user_find(engine, name);
    return user && user->made_ms <= act->at_ms ? user : NULL;
}

/* Whatever does not wait is judged by the request's own function. */
enum err when_account_beyond(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts) {
    const struct user *user = user_find(engine, ((const struct ask_named *)frame->record)->name);
    if (user && !user_is_provided(user) && giving_user_beyond(engine, &client->principal, user))
        *acts = bytes_of_text(ACTS_OF_ACCOUNTS);
    return OK;
}

enum err shows_account(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    struct ask_named asked;
    (void)out;
    if (!client || !ask_named_read(&asked, act->body) || user_meant(engine, act, asked.name)) return OK;
    return server_refuse_as(client, ERR_NOT_FOUND, "user.unknown", WITH(name, asked.name));
}

/* Is the account beyond the principal, as it is or with these rights? */
static const char *rights_beyond(const struct engine *engine, const struct principal *principal, struct user user,
                                 unsigned rights) {
    user.rights |= rights;
    return giving_user_beyond(engine, principal, &user);
}

/* Only a change of nothing but rights waits. The right to confirm is given by the command line alone. */
enum err when_rights_beyond(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts) {
    const struct ask_user *ask = frame->record;
    const struct user *user = user_find(engine, ask->name);
    unsigned rights;
    if (!user || ask->role.size + ask->label.size + ask->collections.size > 0 || ask->rights.size == 0) return OK;
    if (!user_rights_parse(&rights, ask->rights) || (rights & ~user->rights & RIGHT_CONFIRM)) return OK;
    if (rights_beyond(engine, &client->principal, *user, rights)) *acts = bytes_of_text(ACTS_OF_ACCOUNTS);
    return OK;
}

/* The second person gives the rights, and so needs all that the account has and gets. */
enum err shows_rights(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    struct ask_user asked;
    unsigned rights;
    if (!ask_user_read(&asked, act->body) || !user_rights_parse(&rights, asked.rights)) return OK;
    const struct user *user = user_meant(engine, act, asked.name);
    if (user) user_rights_text(&out->text, rights);
    if (!client) return OK;
    if (!user) return server_refuse_as(client, ERR_NOT_FOUND, "user.unknown", WITH(name, asked.name));
    const char *beyond = rights_beyond(engine, &client->principal, *user, rights);
    return beyond ? server_refuse_as(client, ERR_DENIED, "user.would-exceed", WITH(beyond, beyond)) : OK;
}
