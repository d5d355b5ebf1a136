/* group_names: binds group names to groups. Once a group has ended, anybody may reuse its name. So a name in a token, subscription
   or hook stays bound permanently to the group that had the name when it was first used there. A later group of that name must be
   named again, by its id or in a new token.
   Meta: "secret/group-name/MARK" holds the id of the group; MARK is a hash of the owner and the name. */
#ifndef NODE_GROUP_NAMES_H
#define NODE_GROUP_NAMES_H

#include "crypto/hash.h"

#include <stddef.h>

#define GROUP_NAMES_MAX 65536 /* most name-to-group bindings; at this limit, a newly used name matches no group */

struct engine;
struct filter;
struct group_known;
struct subscription;
struct token;

/* Identifies the token, subscription or hook that uses a group name; for each such owner, a name stays bound to one group. 0: no
   owner, so the name means whichever group has it now. */
typedef uint64_t group_owner;

struct group_meaning {
    uint64_t mark;
    /* id of the group that a group name in a token, subscription or hook stands for; zeros: it will stand for the next group that
       gets this name */
    uint8_t id[HASH_BYTES];
};
struct group_names {
    struct group_meaning *rows; /* name-to-group bindings, sorted by `mark` (a hash of owner and name) */
    size_t count, capacity;
};

/* Loads the bindings of names to groups; call once groups and subscriptions are loaded. A name left unbound by an earlier version
   is bound to the group that has the name now, or had it last. */
enum err group_names_load(struct engine *engine);
void group_names_free(struct engine *engine);
/* Binds the group names in new tokens to the groups that have them now. Call after DIR/web.tokens has changed. */
void group_names_tokens(struct engine *engine);

/* Fixes which groups the names in the filter of a hook or new subscription stand for: the groups that have those names now.
   `before`: the filter may date from a release that stored no such bindings, so a name that no active group has may stand for the
   ended group that had it. */
void group_names_filter(struct engine *engine, group_owner owner, const struct filter *filter, bool before);

group_owner group_owner_token(const uint8_t token_hash[static HASH_BYTES]);
group_owner group_owner_subscription(uint64_t number, uint64_t created_ms);
group_owner group_owner_hook(struct bytes name, struct bytes filter);

/* Does `text` (a group's name, or at least 8 digits of its id) refer to the group `known` when this owner (a token, subscription or
   hook) uses it? */
bool group_meant(struct engine *engine, group_owner owner, struct bytes text, const struct group_known *known);

#endif
