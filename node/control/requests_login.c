/* The field tables (schemas) by which the bodies of requests_login.h are encoded and decoded. */
#include "node/control/requests_login.h"

#include "node/access/token_settings.h"

#include "gossip/codec/schema_table.h"
#include "node/access/rights.h"
#include "node/formats/affected/constituent.h"

#include <string.h>

SCHEMA(ask_enrol, WORD("enrol"), STR(code), STR(address), FIXED(key));
SCHEMA(ask_own_passphrase, WORD("passphrase"), STR(address), FIXED(key), FIXED(new_key));

SCHEMA(told_sso_begun, BIN(secret, SSO_SECRET_BYTES, SSO_SECRET_BYTES), STR(url));
SCHEMA(ask_sso_finish, WORD("finish"), FIXED(secret), STR(state), LINE(code, 1, SSO_CODE_BYTES_MAX), STR(issuer), STR(origin),
       STR(address));
SCHEMA(told_sso_job, UINT(number), STR(code), STR(verifier));
SCHEMA(ask_sso_token, WORD("token"), UINT(number), BIN(token), BIN(keys), BIN(problem), BIN(userinfo));

SCHEMA_SHORT(ask_token, 14, NULL, WORD("add"), STR(name), STR(label), STR(collections), STR(recipients), BOOL(read), BOOL(write),
             BOOL(misp_published), BOOL(sightings), UINT(expires_ms), UINT(rate, 0, TOKENS_RATE_MAX), BIN(certificate), STR(tool),
             LINE(address, 0, 512), UINT(rights), STR(about), UINT(routes, 0, (1u << TOKEN_ROUTES_COUNT) - 1),
             UINT(gets, 0, GETS_ALL));
SCHEMA(ask_guest, STR(verb), STR(name), UINT(label_max, 0, TLP_AMBER_STRICT), UINT(writes, 0, GUEST_ONLY_READS), BOOL(new_key));
SCHEMA(told_guest, FIXED(id), BOOL(writes));
SCHEMA(ask_token_reach, WORD("reach"), STR(name), UINT(after));

struct ask_token ask_token_of(const struct token *token) {
    return (struct ask_token){.name = token->name,
                              .label = bytes_of_text(tlp_name(token->label_max)),
                              .collections = token->scope,
                              .recipients = token->recipients,
                              .read = token->read,
                              .write = token->write,
                              .misp_published = token->misp_published,
                              .sightings = token->sightings,
                              .rights = token->rights,
                              .about = token->about,
                              .routes = token->routes,
                              .gets = token->gets,
                              .expires_ms = token->expires_ms,
                              .rate = token->rate,
                              .certificate = bytes_of(token->fingerprint, token->bound ? TOKENS_FINGERPRINT : 0)};
}

static bool place_good(struct bytes text) {
    struct arena arena = {0};
    struct route_scope scope;
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] <= ' ') return false;
    const bool good = route_scope_read(&scope, text, &arena) && scope.kind != ROUTE_AS && scope.kind != ROUTE_COUNTRY;
    arena_free(&arena);
    return good;
}

const char *token_about_fault(const struct token *token) {
    size_t count = 0;
    if (token->read || token->write || token->sightings || token->misp_published || token->rights != 0 || token->gets != 0 ||
        !token_groups_all(token))
        return "a constituent's token gets its findings, and has no other rights or collections";
    if (constituent_of_about(token->about) != 0) return NULL;
    if (token->about.size > TOKENS_ABOUT_MAX * 64) return "the networks and domains are too long for one token";
    for (struct bytes rest = token->about; count == 0 || rest.size > 0; count++)
        if (count == TOKENS_ABOUT_MAX || !place_good(fields_split(&rest, ',')))
            return "give 1 to 200 networks and domains with commas between, such as 192.0.2.0/24,example.org";
    return NULL;
}

const char *ask_token_take(struct token *out, const struct ask_token *ask) {
    *out = (struct token){.name = ask->name,
                          .read = ask->read,
                          .write = ask->write,
                          .misp_published = ask->misp_published,
                          .sightings = ask->sightings,
                          .rights = ask->rights,
                          .about = ask->about,
                          .routes = ask->routes != 0 ? ask->routes : token_tool_routes(token_tool_find(ask->tool)),
                          .gets = ask->gets,
                          .expires_ms = ask->expires_ms,
                          .rate = ask->rate != 0 ? ask->rate : token_tool_rate(token_tool_find(ask->tool)),
                          .recipients = ask->recipients.size > 0 ? ask->recipients : bytes_of_text("-"),
                          .bound = ask->certificate.size > 0};
    if (!fields_name_valid(ask->name)) return "a name is 1 to 64 of letters, digits, dot, dash and underscore";
    if (!rights_label_parse(&out->label_max, ask->label)) return "the label is TLP:CLEAR, TLP:GREEN, TLP:AMBER or TLP:AMBER+STRICT";
    if (ask->collections.size == 0 || collections_parse(out, ask->collections) != OK)
        return "the collections are *, or some of all, clear, green, amber, amber-strict and group:NAME, with commas between";
    if (!token_recipients_good(out->recipients)) return "the recipients are *, or at most 64 names with commas between";
    if (!token_sends(out) && !bytes_equal_text(out->recipients, "-")) return "only a token that writes has recipients";
    if (out->about.size == 0 && !out->read && (!out->write || out->sightings || out->misp_published || out->gets != 0))
        return "such a token has to read";
    if (out->bound && ask->certificate.size != TOKENS_FINGERPRINT) return "a certificate's fingerprint has 32 bytes";
    if (out->bound) memcpy(out->fingerprint, ask->certificate.data, TOKENS_FINGERPRINT);
    return out->about.size > 0 ? token_about_fault(out) : token_rights_fault(out);
}
