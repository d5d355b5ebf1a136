/* The kinds of expiries.h that end by the calendar. */
#include "node/access/token_file.h"
#include "node/engine/operation/health/expiries.h"

#include "node/access/clients.h"
#include "node/base/moment.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/token_uses.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/neverblock/front_ends.h"
#include "node/neverblock/shipped.h"

#include <stdio.h>
#include <string.h>

#define END_BYTES     48
#define LISTS_LIFE_MS (730 * DAY_MS) /* names change owners, and resolvers their addresses */
#define NEW_NODE_MS   (30 * DAY_MS)

/* Writes "ends in 3 days" or "ended on 2026-01-31". Returns whether it has ended. */
static bool end_text(char out[static END_BYTES], const struct expiry_look *look, uint64_t ends_ms) {
    char moment[MOMENT_TEXT_BYTES];
    moment_text(moment, ends_ms);
    if (ends_ms > look->now_ms)
        snprintf(out, END_BYTES, "ends in %llu days", (unsigned long long)((ends_ms - look->now_ms) / DAY_MS));
    else
        snprintf(out, END_BYTES, "ended on %.10s", moment);
    return ends_ms <= look->now_ms;
}

/* --- certificates --- */

static void self_tell(const struct expiry_look *look, struct matter *matter) {
    char end[END_BYTES];
    matter->urgent = end_text(end, look, matter->deadline_ms);
    matter_id(matter, MATTER_CERTIFICATE, "node");
    matter_cause(
        matter, matter->urgent ? "certificate.own.ended" : "certificate.own.ends",
        "the node certificate %s, and this node has not been able to renew it: that takes the current ops.key and a correct "
        "clock. Partners refuse an expired certificate",
        end);
    matter_command(matter, "comity node renew");
    expiry_tell(look, matter);
}

static void sibling_tell(const struct expiry_look *look, struct matter *matter, const struct agency_node *node) {
    char end[END_BYTES], hex[2 * NODE_ID_BYTES + 1];
    const bool ended = end_text(end, look, matter->deadline_ms);
    hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
    matter_id(matter, MATTER_CERTIFICATE, "node-%.16s", hex);
    matter_cause(matter, ended ? "certificate.sibling.ended" : "certificate.sibling.ends",
                 "the certificate of this agency's node %.8s %s, and no node has renewed it. Renew it, or revoke the node if it is "
                 "out of service",
                 hex, end);
    matter_command(matter, "comity node renew %.16s", hex);
    expiry_tell(look, matter);
}

void expiry_node_certificates(const struct expiry_look *look) {
    const struct agency *own = gossip_agency(look->engine->gossip, 0);
    struct matter matter;
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++) {
        if (node->revoked || !expiry_near(look, 0, agency_node_term(node, look->now_ms).not_after_ms, &matter)) continue;
        if (memcmp(node->id, look->engine->node_id, NODE_ID_BYTES) == 0)
            self_tell(look, &matter);
        else
            sibling_tell(look, &matter, node);
    }
}

void expiry_web_certificate(const struct expiry_look *look) {
    struct matter matter;
    char end[END_BYTES];
    if (!expiry_near(look, 0, look->engine->settings.web_ends_ms, &matter)) return;
    matter.urgent = end_text(end, look, matter.deadline_ms);
    matter_id(&matter, MATTER_CERTIFICATE, "web");
    matter_cause(&matter, matter.urgent ? "certificate.web.ended" : "certificate.web.ends",
                 "the web certificate %s, and tools refuse an expired one: replace it, and restart the node", end);
    matter_command(&matter, "comity check-config");
    expiry_tell(look, &matter);
}

/* --- tokens and live clients --- */

/* Like expiry_near, for a line of an access file. Its life begins with its first recorded grant. Frees the line. */
static bool grant_near(const struct expiry_look *look, enum access_file file, struct buf *line, uint64_t ends_ms,
                       struct matter *out) {
    const struct bytes key = access_key(bytes_of_buf(line), access_kind(file)->key_fields);
    struct origin_row first;
    const uint64_t begins_ms = origin_next(look->engine, 0, file, key, &first) != SIZE_MAX ? first.at_ms : 0;
    buf_free(line);
    return expiry_near(look, begins_ms, ends_ms, out);
}

/* Names may be longer than a matter's id, and two nodes may each have issued a token of one name. */
static void grant_id(struct matter *matter, const char *what, const uint8_t secret[static HASH_BYTES]) {
    matter_id(matter, MATTER_PROBLEM, "%s-%08x", what, (unsigned)(group_owner_token(secret) >> 32));
    matter->source = secrecy_unknown(); /* a name may tell of any group */
}

static void token_tell(const struct expiry_look *look, struct matter *matter, const struct token *token) {
    char end[END_BYTES];
    const bool ended = end_text(end, look, token->expires_ms);
    grant_id(matter, "token", token->hash);
    matter_cause(matter, ended ? "token.ended" : "token.ends",
                 "the token %.*s %s, and its tool is refused from then on: extend it, or remove it", (int)token->name.size,
                 (const char *)token->name.data, end);
    matter_command(matter, "comity token change %.*s --until 365d", (int)token->name.size, (const char *)token->name.data);
    expiry_tell(look, matter);
}

void expiry_tokens_all(const struct expiry_look *look) {
    const struct tokens *tokens = principals_token_list(look->engine);
    struct matter matter;
    for (size_t i = 0; tokens && i < tokens->count; i++)
        if (expiry_near(look, 0, tokens->items[i].expires_ms, &matter)) token_tell(look, &matter, &tokens->items[i]);
}

void expiry_tokens(const struct expiry_look *look) {
    const struct tokens *tokens = principals_token_list(look->engine);
    struct matter matter;
    for (size_t i = 0; tokens && i < tokens->count; i++) {
        const struct token *token = &tokens->items[i];
        struct buf line = {0};
        if (!expiry_near(look, 0, token->expires_ms, &matter)) continue;
        token_write(&line, token);
        if (grant_near(look, token_file_of(token), &line, token->expires_ms, &matter)) token_tell(look, &matter, token);
    }
}

void expiry_clients(const struct expiry_look *look) {
    const struct live_clients *clients = principals_client_list(look->engine);
    struct matter matter;
    char end[END_BYTES];
    for (size_t i = 0; clients && i < clients->count; i++) {
        const struct live_client *client = &clients->items[i];
        struct buf line = {0};
        if (!expiry_near(look, 0, client->expires_ms, &matter)) continue;
        live_client_write(&line, client);
        if (!grant_near(look, ACCESS_CLIENTS, &line, client->expires_ms, &matter)) continue;
        const bool ended = end_text(end, look, client->expires_ms);
        grant_id(&matter, "client", client->key);
        matter_cause(
            &matter, ended ? "client.ended" : "client.ends",
            "the admission of the live client %.*s %s, and it is refused from then on: remove it, and add its key again with "
            "a later end",
            (int)client->name.size, (const char *)client->name.data, end);
        matter_command(&matter, "comity client list");
        expiry_tell(look, &matter);
    }
}

void expiry_tools(const struct expiry_look *look) {
    const struct tokens *tokens = principals_token_list(look->engine);
    struct matter matter;
    char last[MOMENT_TEXT_BYTES];
    for (size_t i = 0; tokens && i < tokens->count; i++) {
        const struct token *token = &tokens->items[i];
        const struct token_use use = token_use_of(look->engine, token);
        if (token->expires_ms != 0 && token->expires_ms <= look->now_ms) continue;
        if (!expiry_near(look, 0, token_use_overdue_ms(&use), &matter)) continue;
        moment_text(last, use.last_ms);
        grant_id(&matter, "tool", token->hash);
        matter_cause(&matter, "tool.stopped",
                     "the tool with the token %.*s pulled regularly, and has stopped: its last pull was at %s. It learns of no new "
                     "values and no recalls. See to it, or remove the token",
                     (int)token->name.size, (const char *)token->name.data, last);
        matter_command(&matter, "comity token list");
        expiry_tell(look, &matter);
    }
}

/* --- agreements and lists --- */

void expiry_agreements(const struct expiry_look *look) {
    const struct agreements *agreements = agreements_of(look->engine);
    struct matter matter;
    char id[9];
    for (size_t i = 0; i < agreements->count; i++) {
        const struct agreement_known *known = agreements->list[i];
        const struct agreement *agreement = &known->agreement;
        if (agreement_phase(&known->state, agreement, look->now_ms) != AGREEMENT_IN_FORCE) continue;
        if (!expiry_near(look, agreement->from_ms, agreement->until_ms, &matter)) continue;
        hex_encode(id, bytes_of(known->id, 4));
        if (memcmp(known->introducer, look->engine->agency_id, AGENCY_ID_BYTES) != 0)
            memcpy(matter.agency_id, known->introducer, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_AGREEMENT, "%s", id);
        matter_cause(&matter, "agreement.ends", "the agreement \"%.*s\" ends, and sharing under it is refused after that",
                     (int)agreement->title.size, (const char *)agreement->title.data);
        matter_command(&matter, "comity agreement show %s", id);
        expiry_tell(look, &matter);
    }
}

/* Whoever has just installed a node is not told to upgrade it. */
static bool node_is_new(const struct expiry_look *look) {
    const struct agency_node *self = agency_node_find(gossip_agency(look->engine->gossip, 0), look->engine->node_id);
    return self && self->earlier_count == 0 && look->now_ms < self->not_before_ms + NEW_NODE_MS;
}

void expiry_never_block(const struct expiry_look *look) {
    const struct lists *lists = node_is_new(look) ? NULL : neverblock_of(look->engine)->lists;
    const struct lists_about *oldest = NULL;
    struct matter matter;
    for (size_t i = 0; lists && i < lists_count(lists); i++) {
        const struct lists_about *about = lists_about(lists, i);
        const uint64_t date_ms = lists_date_ms(about);
        if (date_ms == 0 || (oldest && lists_date_ms(oldest) <= date_ms)) continue;
        if (expiry_near(look, 0, date_ms + LISTS_LIFE_MS, &matter) && (shipped_has(about->name) || front_ends_has(about)))
            oldest = about;
    }
    if (!oldest || !expiry_near(look, 0, lists_date_ms(oldest) + LISTS_LIFE_MS, &matter)) return;
    matter_id(&matter, MATTER_PROBLEM, "never-block-old");
    matter_cause(&matter, "never-block.old",
                 "the never-block list %s is of %s. It still applies, but lacks what has become important since: upgrade Comity, "
                 "and renew popular-names.txt if the node's directory has one",
                 oldest->name, oldest->date);
    matter_command(&matter, "comity never-block list");
    expiry_tell(look, &matter);
}
