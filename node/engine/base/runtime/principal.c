#include "node/engine/base/runtime/principal.h"

#include <stdio.h>

static const struct {
    enum principal_role role;
    const char *name;
} names[] = {{BY_LOGIN, "login"},   {BY_WEB, "web"},    {BY_TOKEN, "token"}, {BY_LIVE, "live"},    {BY_CLIENT, "client"},
             {BY_HOOKS, "hooks"},   {BY_HOOK, "hook"},  {BY_READER, "user"}, {BY_ANALYST, "user"}, {BY_OFFICER, "user"},
             {BY_OPERATOR, "user"}, {BY_NODE, "node"},  {BY_SSO, "sso"},     {BY_FETCH, "fetch"},  {BY_API, "token"},
             {BY_PORTAL, "portal"}, {BY_GUEST, "guest"}};

const char *principal_role_name(enum principal_role role) {
    for (size_t i = 0; i < countof(names); i++)
        if (names[i].role == role) return names[i].name;
    return "unknown";
}

void principal_of_login(struct principal *out, uint32_t uid) {
    *out = (struct principal){.role = BY_LOGIN,
                              .login = uid,
                              .labels = ~0u,
                              .group_labels = ~0u,
                              .exits = ~0u,
                              .scope.any = true,
                              .rights = RIGHTS_ALL,
                              .writes = true,
                              .write_max = TLP_RED};
}

void principal_text(char out[static PRINCIPAL_TEXT_BYTES], const struct principal *principal) {
    const char *role = principal_role_name(principal->role);
    if (principal->role == BY_LOGIN)
        snprintf(out, PRINCIPAL_TEXT_BYTES, "%s %u", role, (unsigned)principal->login);
    else
        snprintf(out, PRINCIPAL_TEXT_BYTES, "%s%s%s", role, principal->name[0] ? " " : "", principal->name);
}

enum policy_exit principal_exit(const struct principal *principal) {
    if (principal->role == BY_LOGIN) return POLICY_LOCAL;
    if (principal->role == BY_HOOK) return POLICY_HOOK;
    return principal->role == BY_API ? POLICY_TAXII : POLICY_CONSOLE;
}

/* Keeps only the groups that are in both scopes. */
static void scope_narrow(struct scope *asked, const struct scope *allowed) {
    asked->only = asked->only || allowed->only;
    asked->withheld = allowed->withheld;
    asked->earlier = allowed->earlier;
    memcpy(asked->guest, allowed->guest, sizeof asked->guest);
    if (allowed->any) return;
    if (asked->any) {
        bool only = asked->only;
        *asked = *allowed;
        asked->only = only;
        return;
    }
    size_t kept = 0;
    for (size_t i = 0; i < asked->count; i++)
        if (scope_takes(allowed, bytes_of(asked->groups[i], HASH_BYTES)))
            memmove(asked->groups[kept++], asked->groups[i], HASH_BYTES);
    asked->count = kept;
}

bool principal_narrow(const struct principal *principal, const struct principal_view *view) {
    if ((principal->exits >> view->exit & 1) == 0) return false;
    scope_narrow(view->scope, &principal->scope);
    *view->labels &= view->scope->only ? principal->group_labels : principal->labels;
    return true;
}
