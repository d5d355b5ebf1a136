#include "node/engine/base/policy/principals.h"

#include "node/access/clients.h"
#include "node/access/inherited_guests.h"
#include "node/access/token_file.h"
#include "node/base/dir.h"
#include "node/hook/settings/hook_settings.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/earlier_tools.h"
#include "node/engine/base/policy/fetched_lists.h"
#include "node/engine/base/policy/plain_pages.h"
#include "node/engine/base/policy/token_uses.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/barred.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/policy/suspended.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EXITS_TOKEN  (1u << POLICY_TAXII | 1u << POLICY_LIVE | 1u << POLICY_LIST | 1u << POLICY_BLOCKING)
#define GROUP_PREFIX "group:"

struct principals {
    struct tokens tokens;
    struct live_clients clients;
    struct hook_file hooks;
};

/* --- loading tokens, live clients and hooks --- */

static struct principals *known(struct engine *engine) {
    if (!principals_of(engine)) principals_set(engine, calloc(1, sizeof *principals_of(engine)));
    if (!principals_of(engine)) engine_fail(engine, "out of memory for tokens");
    return principals_of(engine);
}

void principals_free(struct engine *engine) {
    if (!principals_of(engine)) return;
    tokens_free(&principals_of(engine)->tokens);
    live_clients_free(&principals_of(engine)->clients);
    hook_file_free(&principals_of(engine)->hooks);
    free(principals_of(engine));
    principals_set(engine, NULL);
}

static void file_read(struct engine *engine, const char *name, size_t bytes_max, struct buf *out) {
    enum err err = dir_read(out, engine->settings.dir, name, bytes_max);
    if (err == OK || err == ERR_NOT_FOUND) return;
    buf_clear(out);
    engine_event(engine, LOG_TOKENS_BAD, NULL, "%s cannot be read (%s): nobody listed in it is admitted", name, err_text(err));
}

void principals_tokens(struct engine *engine, struct buf *told) {
    struct principals *principals = known(engine);
    SCOPED struct buf file = {0};
    char why[TOKEN_FILE_WHY_BYTES];
    size_t line;
    if (!principals) return;
    file_read(engine, DIR_TOKENS, TOKENS_FILE_BYTES_MAX, &file);
    if (token_file_append(&file, engine->settings.dir, ACCESS_CONSTITUENTS, why) != OK)
        engine_event(engine, LOG_TOKENS_BAD, NULL, "no constituent is admitted: %s", why);
    barred_lines_drop(engine, ACCESS_TOKENS, &file);
    barred_lines_drop(engine, ACCESS_CONSTITUENTS, &file);
    tokens_free(&principals->tokens);
    enum err err = tokens_parse(&principals->tokens, bytes_of_buf(&file), &line);
    if (err != OK) {
        log_event(LOG_TOKENS_BAD, LOG_FIELDS(LOG_NUMBER("line", line)),
                  DIR_TOKENS ":%zu: %s: no token is accepted until it is corrected", line, err_text(err));
        tokens_free(&principals->tokens);
    }
    for (size_t i = 0; i < principals->tokens.count; i++) {
        struct token token = principals->tokens.items[i];
        token.plain_pages = plain_pages_of(engine, &token);
        token_mark(token.hash, principals->tokens.items[i].hash);
        token_write(told, &token);
    }
}

void principals_clients(struct engine *engine, struct buf *told) {
    struct principals *principals = known(engine);
    size_t line;
    if (!principals) return;
    file_read(engine, DIR_CLIENTS, LIVE_CLIENTS_FILE_BYTES_MAX, told);
    barred_lines_drop(engine, ACCESS_CLIENTS, told);
    live_clients_free(&principals->clients);
    if (live_clients_parse(&principals->clients, bytes_of_buf(told), &line) != OK) live_clients_free(&principals->clients);
}

enum err principals_guests(struct engine *engine) {
    SCOPED struct buf file = {};
    file_read(engine, GUESTS_FILE, GUESTS_FILE_BYTES_MAX, &file);
    barred_lines_drop(engine, ACCESS_GUESTS, &file);
    const enum err err = inherited_guests_take(&file, engine->settings.dir, engine->node_id);
    if (err != OK)
        engine_notice(engine, IN_PLACE_OF_FILE " cannot be read, so a lost node's guests are refused: %s", err_text(err));
    guest_rows_set(engine, bytes_of_buf(&file));
    return OK;
}

void principals_hooks(struct engine *engine, struct bytes settings) {
    struct principals *principals = known(engine);
    struct hook_settings read;
    if (!principals) return;
    hook_file_free(&principals->hooks);
    principals->hooks = (struct hook_file){0};
    if (settings.size == 0) return;
    if (hook_settings_read(&read, settings) && hook_file_parse(&principals->hooks, read.file, DIR_HOOKS, read.dir) == OK) return;
    log_warn("the hooks' settings cannot be read: no hook may see anything");
    hook_file_free(&principals->hooks);
    principals->hooks = (struct hook_file){0};
}

/* --- from a process to its users --- */

void principal_of_process(struct engine *engine, struct client *client) {
    static const enum principal_role roles[ROLE_COUNT] = {
        [ROLE_WEB] = BY_WEB, [ROLE_LIVE] = BY_LIVE, [ROLE_HOOK] = BY_HOOKS, [ROLE_SSO] = BY_SSO, [ROLE_PORTAL] = BY_PORTAL};
    struct principal *principal = &client->principal;
    *principal = (struct principal){.role = roles[client->process]};
    if (principal->role != BY_LIVE) return;
    /* When it acts for no particular client, the live process may read only the labels that are allowed on its PUB socket, whose
       subscribers are unknown. */
    principal->labels = engine->settings.live_pub_max == TLP_NONE ? 0 : rights_labels(engine->settings.live_pub_max);
    principal->exits = 1u << POLICY_LIVE;
    principal->scope = (struct scope){.any = true, .withheld = GETS_ALL};
}

static void name_take(struct principal *out, struct bytes name) {
    snprintf(out->name, sizeof out->name, "%.*s", (int)name.size, (const char *)name.data);
}

/* Collects the active groups that the token names and this agency is a member of. */
static void groups_take(struct engine *engine, struct scope *out, const struct token *token, group_owner owner) {
    uint64_t now_ms = engine_wall_ms(engine);
    for (size_t i = 0; i < groups_of(engine)->count && out->count < TOKENS_GROUPS_MAX; i++) {
        const struct group_known *group = groups_of(engine)->list[i];
        struct bytes rest = token->scope, text;
        bool meant = false;
        if (group_standing(engine, group, engine->agency_id) != ROSTER_MEMBER || group_phase(group, now_ms) == ROSTER_OVER)
            continue;
        while (!meant && token_group_next(&rest, &text)) meant = group_meant(engine, owner, text, group);
        if (meant) memcpy(out->groups[out->count++], group->id, HASH_BYTES);
    }
}

static const struct token *token_of(const struct engine *engine, struct bytes proof) {
    const struct principals *principals = principals_of(engine);
    if (proof.size != TOKEN_PROOF_BYTES) return NULL;
    const uint8_t kind = proof.data[0];
    const struct token *token = NULL;
    if (kind == TOKEN_PROOF_HASH || kind == TOKEN_PROOF_API_HASH) token = tokens_of_hash(&principals->tokens, proof.data + 1);
    if (kind == TOKEN_PROOF_CERTIFICATE || kind == TOKEN_PROOF_API_CERTIFICATE)
        token = tokens_of_certificate(&principals->tokens, proof.data + 1);
    return token && (token->expires_ms == 0 || token->expires_ms > engine_wall_ms(engine)) ? token : NULL;
}

/* A token that lacks "*" sees only the groups that it names. */
unsigned token_withheld(const struct token *token) {
    return GETS_ALL & ~token->gets & (token_groups_all(token) ? ~0u : ~(unsigned)GETS_HIDDEN);
}

void principal_of_token(struct engine *engine, struct principal *out, const struct token *token) {
    bool groups = token_groups_some(token);
    *out = (struct principal){.role = BY_TOKEN,
                              .exits = EXITS_TOKEN,
                              .writes = token->write,
                              .write_max = token->label_max,
                              .group_names = group_owner_token(token->hash)};
    name_take(out, token->name);
    if (token->read) out->labels = token_labels_any(token);
    if (token->read && groups) out->group_labels = token_labels_group(token);
    out->scope = (struct scope){.any = token_groups_all(token),
                                .only = token->collections == 0,
                                .withheld = token_withheld(token),
                                .earlier = earlier_token(engine, token)};
    if (groups && !out->scope.any) groups_take(engine, &out->scope, token, out->group_names);
}

const struct tokens *principals_token_list(const struct engine *engine) {
    return principals_of(engine) ? &principals_of(engine)->tokens : NULL;
}

const struct live_clients *principals_client_list(const struct engine *engine) {
    return principals_of(engine) ? &principals_of(engine)->clients : NULL;
}

/* A console user reads what a token with the same label and collections reads, but only through the console. */
void principal_of_user(struct engine *engine, struct principal *out, const struct user *user) {
    static const enum principal_role roles[USER_ROLE_COUNT] = {BY_READER, BY_ANALYST, BY_OFFICER, BY_OPERATOR};
    const struct token token = user_token(user);
    principal_of_token(engine, out, &token);
    out->role = roles[user->role];
    out->exits = 1u << POLICY_CONSOLE;
    out->scope.withheld = 0;
    /* A reader never acts, whatever rights are left from a higher role that an operator or the provider has taken away. */
    out->rights = out->role == BY_READER ? user->rights & (RIGHT_RECORDS | RIGHT_TAGS) : user->rights;
    out->writes = (out->rights & RIGHT_SHARE) != 0;
}

/* At the API a token is treated like a user with its rights, but under the limits of the exit `taxii`. */
static void api_take(struct principal *out, const struct token *token) {
    out->role = BY_API;
    out->exits = 1u << POLICY_TAXII;
    out->rights = token_rights_fault(token) ? 0 : token->rights;
    out->writes = (out->rights & RIGHT_SHARE) != 0;
    /* Each right opens operations that name these kinds. */
    if (out->rights & RIGHT_QUERY) out->scope.withheld &= ~(unsigned)(GETS_DISCUSSIONS | GETS_TASKS | GETS_ALERTS);
    if (out->rights & RIGHT_REQUESTS) out->scope.withheld &= ~(unsigned)GETS_REQUESTS;
    out->withheld = out->scope.withheld;
    if (out->rights == RIGHT_CASES) out->labels = token_labels_any(token);
    if (token->about.size == 0) return;
    /* Without the right query, a constituent can only ask for the rows of findings (server.c). */
    out->rights = RIGHT_FINDINGS;
    out->labels = out->group_labels = token_labels_group(token);
}

static const struct live_client *client_of(const struct engine *engine, struct bytes key) {
    const struct principals *principals = principals_of(engine);
    const struct live_client *client = key.size == CURVE_KEY_BYTES ? live_clients_of_key(&principals->clients, key.data) : NULL;
    return client && (client->expires_ms == 0 || client->expires_ms > engine_wall_ms(engine)) ? client : NULL;
}

static const struct hook *hook_of(const struct principals *principals, struct bytes name) {
    for (size_t i = 0; i < principals->hooks.count; i++)
        if (bytes_equal_text(name, principals->hooks.hooks[i].name)) return &principals->hooks.hooks[i];
    return NULL;
}

const struct hook *principals_hook(const struct engine *engine, struct bytes name) {
    return principals_of(engine) ? hook_of(principals_of(engine), name) : NULL;
}

const struct hook *principals_hook_at(const struct engine *engine, size_t index) {
    const struct principals *principals = principals_of(engine);
    return principals && index < principals->hooks.count ? &principals->hooks.hooks[index] : NULL;
}

struct scope principals_hook_scope(const struct engine *engine, const struct hook *hook) {
    return (struct scope){.any = true, .withheld = GETS_ALL & ~hook->gets, .earlier = earlier_hook(engine, hook)};
}

static struct scope client_scope(const struct engine *engine, const struct live_client *reader) {
    return (struct scope){.any = true, .withheld = GETS_ALL & ~live_client_gets(reader), .earlier = earlier_client(engine, reader)};
}

static void reader_take(struct principal *out, enum principal_role role, struct bytes name, unsigned labels, enum policy_exit exit,
                        struct scope scope) {
    *out = (struct principal){.role = role, .labels = labels, .group_labels = labels, .exits = 1u << exit, .scope = scope};
    name_take(out, name);
}

/* The principal's labels are for reading, where only what was addressed to the guest counts (blocking/egress.c). */
static void guest_take(const struct engine *engine, struct principal *out, const uint8_t key_hash[static HASH_BYTES]) {
    const struct guest_rows *guests = guest_rows_of(engine);
    for (size_t i = 0; i < guests->count && !sodium_is_zero(key_hash, HASH_BYTES); i++) {
        const struct guest_line *guest = &guests->rows[i].line;
        if (sodium_memcmp(guest->key_hash, key_hash, HASH_BYTES) != 0) continue;
        *out = (struct principal){.role = BY_GUEST,
                                  .labels = rights_labels(TLP_AMBER_STRICT),
                                  .exits = 1u << POLICY_LIST,
                                  .scope.withheld = GETS_ALL,
                                  .group_names = get_be64(key_hash),
                                  .writes = guest->writes,
                                  .write_max = TLP_RED};
        memcpy(out->scope.guest, guest->id, AGENCY_ID_BYTES);
        name_take(out, bytes_of_text(guest->name));
    }
}

const struct guest_row *principal_guest(const struct engine *engine, const struct principal *principal) {
    const struct guest_row *guest = principal->role == BY_GUEST ? guest_find(engine, principal->scope.guest) : nullptr;
    const bool admitted = guest && get_be64(guest->line.key_hash) == principal->group_names && guest_served_here(engine, guest) &&
                          !partner_suspended(engine, guest->line.id);
    return admitted ? guest : nullptr;
}

void principal_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct principals *principals = known(engine);
    struct principal *out = &client->principal;
    /* write the ledger row for the queries so far, because they belong to the previous principal */
    ledger_access_end(engine, client);
    *out = (struct principal){0};
    if (!principals) return;
    if (frame->body.size == 0) {
        principal_of_process(engine, client);
    } else if (client->process == ROLE_WEB) {
        const uint8_t kind = frame->body.size == TOKEN_PROOF_BYTES ? frame->body.data[0] : 0;
        const bool session = kind == TOKEN_PROOF_SESSION || kind == TOKEN_PROOF_GLANCE;
        const struct token *token = token_of(engine, frame->body);
        uint64_t number = 0;
        const struct user *user =
            session ? accounts_session(engine, frame->body.data + 1, kind == TOKEN_PROOF_SESSION, &number) : NULL;
        if (token) principal_of_token(engine, out, token);
        if (token && (kind == TOKEN_PROOF_API_HASH || kind == TOKEN_PROOF_API_CERTIFICATE)) api_take(out, token);
        if (token) token_use_note(engine, token);
        if (user) principal_of_user(engine, out, user);
        if (kind == TOKEN_PROOF_GUEST) guest_take(engine, out, frame->body.data + 1);
        out->session = number;
    } else if (client->process == ROLE_LIVE) {
        const struct live_client *reader = client_of(engine, frame->body);
        if (reader)
            reader_take(out, BY_CLIENT, reader->name, rights_labels(reader->label_max), POLICY_LIVE, client_scope(engine, reader));
    } else if (client->process == ROLE_FETCH) {
        fetched_list_principal(engine, client, frame->body);
    } else if (client->process == ROLE_HOOK) {
        const struct hook *hook = hook_of(principals, frame->body);
        if (hook)
            reader_take(out, BY_HOOK, bytes_of_text(hook->name), hook->labels, hook_exit(hook),
                        principals_hook_scope(engine, hook));
    }
}

/* --- what a principal may fetch, publish and recall --- */

bool principal_sights(const struct engine *engine, const struct client *client) {
    if (client->principal.role != BY_TOKEN || !principals_of(engine)) return false;
    const struct token *token = tokens_of_name(&principals_of(engine)->tokens, bytes_of_text(client->principal.name));
    /* Compare the token's hash too, because two nodes may each have issued a token with the same name. */
    return token && token->sightings && group_owner_token(token->hash) == client->principal.group_names;
}

bool principal_takes(const struct engine *engine, const struct client *client, struct bytes name, enum policy_exit exit) {
    const struct principal *principal = &client->principal;
    const struct bytes own = bytes_of_text(principal->name);
    if (principal->role == BY_LOGIN) return true;
    if (principal->role == BY_TOKEN) return exit == POLICY_LIVE;
    if (principal->role == BY_CLIENT) {
        const struct live_client *reader = live_clients_of_name(&principals_of(engine)->clients, own);
        return reader && live_client_follows(reader, name);
    }
    const struct hook *hook = principal->role == BY_HOOK ? hook_of(principals_of(engine), own) : NULL;
    if (!hook) return false;
    if (hook->subscription) return bytes_equal_text(name, hook->subscription);
    size_t prefix = sizeof HOOK_PLACE_PREFIX - 1;
    return name.size > prefix && memcmp(name.data, HOOK_PLACE_PREFIX, prefix) == 0 &&
           bytes_equal(own, bytes_of(name.data + prefix, name.size - prefix));
}

/* True if the recipient `name` is "group:" followed by the name or id of a group in `scope`, and nothing else. */
static bool group_reached(const struct engine *engine, const struct scope *scope, struct bytes name) {
    struct group_known *known;
    uint8_t id[HASH_BYTES];
    const size_t prefix = sizeof GROUP_PREFIX - 1;
    if (name.size <= prefix || memcmp(name.data, GROUP_PREFIX, prefix) != 0) return false;
    const struct bytes group = bytes_of(name.data + prefix, name.size - prefix);
    if (group.size == 2 * sizeof id && hex_decode(id, sizeof id, group)) return scope_takes(scope, bytes_of(id, sizeof id));
    return fields_name_valid(group) && groups_named(engine, group, &known) == OK &&
           scope_takes(scope, bytes_of(known->id, HASH_BYTES));
}

static bool listed(struct bytes list, struct bytes name) {
    while (list.size > 0)
        if (bytes_equal(fields_split(&list, ','), name)) return true;
    return false;
}

/* Returns the token that authenticated this principal. The token's name alone is not unique: each node of the agency may have
   issued a token of that name. */
static const struct token *token_named(const struct tokens *tokens, const struct principal *principal) {
    for (size_t i = 0; i < tokens->count; i++)
        if (bytes_equal_text(tokens->items[i].name, principal->name) &&
            group_owner_token(tokens->items[i].hash) == principal->group_names)
            return &tokens->items[i];
    return NULL;
}

bool principal_addresses(const struct engine *engine, const struct principal *principal, struct bytes name) {
    const struct token *token = token_named(&principals_of(engine)->tokens, principal);
    return token && (bytes_equal_text(token->recipients, "*") ||
                     (fields_name_valid(name) && !bytes_equal_text(token->recipients, "-") && listed(token->recipients, name)));
}

const char *principal_sends(const struct engine *engine, const struct client *client, bool to_all, const struct bytes *names,
                            size_t count, enum tlp tlp) {
    const struct principal *principal = &client->principal;
    /* A fetch process and a guest are held to their lists when their publications begin (publish/listing.c). */
    if (principal->role & (BY_LOGIN | BY_FETCH | BY_GUEST)) return NULL;
    /* A console user may name any partner; recipients.c keeps the user to the user's groups. */
    if (principal->role & BY_USERS) return tlp > principal->write_max ? "its label is stricter than this user's" : NULL;
    const struct token *token = token_named(&principals_of(engine)->tokens, principal);
    if (!token || !principal->writes) return "this token may not write";
    if (tlp > token->label_max) return "its label is stricter than this token's";
    bool all = bytes_equal_text(token->recipients, "*");
    if (to_all && !all) return "this token may not publish to everybody";
    for (size_t i = 0; i < count && !all; i++)
        for (struct bytes rest = names[i]; rest.size > 0;) {
            const struct bytes name = fields_split(&rest, ',');
            if (!listed(token->recipients, name) && !group_reached(engine, &principal->scope, name))
                return "this token may not publish to one of the recipients";
        }
    return NULL;
}

bool principal_sees(const struct principal *principal, const struct item *item) {
    struct marks marks;
    struct bytes group = {0};
    if (principal->role == BY_LOGIN) return true;
    if (principal->role == BY_GUEST) return list_same(kept_list(item), guest_list(principal->scope.guest));
    if (item->marks.size > 0) {
        if (marks_decode(&marks, item->marks) != OK) return false;
        group = marks.group;
    }
    unsigned labels = principal->labels | (group.size > 0 ? principal->group_labels : 0);
    return (labels >> item->tlp & 1) != 0 && scope_takes(&principal->scope, group);
}
