#include "node/cmd/access/token_options.h"

#include "node/cmd/access/gets_option.h"
#include "node/cmd/cli/dealing.h"
#include "node/control/requests_login.h"
#include "node/identity/trust_files.h"

#include <stdio.h>

static enum outcome rights_drop(const struct invocation *invocation, struct token *token) {
    const char *without = command_value(invocation, "without");
    for (struct bytes rest = bytes_of_text(without ? without : ""); rest.size > 0;) {
        const struct bytes name = fields_split(&rest, ',');
        char option[32];
        snprintf(option, sizeof option, "%.*s", (int)name.size, (const char *)name.data);
        if (bytes_equal_text(name, "read"))
            token->read = false;
        else if (bytes_equal_text(name, "write"))
            token->write = false;
        else if (bytes_equal_text(name, "sightings"))
            token->sightings = false;
        else if (bytes_equal_text(name, "misp-published"))
            token->misp_published = false;
        else if (bytes_equal_text(name, "certificate"))
            token->bound = false;
        else if (bytes_equal_text(name, "until"))
            token->expires_ms = 0;
        else
            return command_usage(invocation, "--without %s: give read, write, sightings, misp-published, certificate or until",
                                 option);
        if (command_has(invocation, option)) return command_usage(invocation, "give --%s or --without %s", option, option);
    }
    return OUTCOME_SUCCESS;
}

static enum outcome about_read(const struct invocation *invocation, struct token *token) {
    if (command_has(invocation, "about")) token->about = bytes_of_text(command_value(invocation, "about"));
    if (command_has(invocation, "publish-to") || command_has(invocation, "for"))
        return command_usage(invocation, "a constituent's token has no --publish-to and no --for");
    return token_about_fault(token) ? command_usage(invocation, "--about: %s", token_about_fault(token)) : OUTCOME_SUCCESS;
}

static enum outcome rights_read(const struct invocation *invocation, struct token *token) {
    const char *to = command_value(invocation, "publish-to");
    token->read |= command_has(invocation, "read");
    token->write |= command_has(invocation, "write");
    token->misp_published |= command_has(invocation, "misp-published");
    token->sightings |= command_has(invocation, "sightings");
    if (rights_drop(invocation, token) != OUTCOME_SUCCESS) return OUTCOME_USAGE;
    const char *may = command_value(invocation, "may");
    if (may && !user_rights_parse_token(&token->rights, bytes_of_text(may)))
        return command_usage(
            invocation,
            "--may %s: give some of query, share, requests, decide, findings, tags, ask, cases, records, case-export, "
            "constituents and advise, with commas between, or none",
            may);
    if (gets_option(invocation, &token->gets) != OUTCOME_SUCCESS) return OUTCOME_USAGE;
    if (token->about.size > 0 || command_has(invocation, "about")) return about_read(invocation, token);
    if (token_rights_fault(token)) return command_usage(invocation, "--may: %s", token_rights_fault(token));
    if (to || !token_sends(token)) token->recipients = bytes_of_text(to ? to : "-");
    const bool group = !token_groups_all(token) && token_groups_some(token);
    if (!token->read && !token->write && token->rights != RIGHT_CASES)
        return command_usage(invocation, "a token must read or write; to end it, remove it");
    if (token->misp_published && !token->read) return command_usage(invocation, "--misp-published needs --read");
    if (command_has(invocation, "gets") && token->gets != 0 && !token->read)
        return command_usage(invocation, "--gets needs --read");
    if (token->sightings && !token->read) return command_usage(invocation, "--sightings needs --read");
    if (to && !token_sends(token)) return command_usage(invocation, "--publish-to needs --write, or --may with share or requests");
    if (token_sends(token) && !to && bytes_equal_text(token->recipients, "-") && !group)
        return command_usage(invocation,
                             "%s needs --publish-to NAME[,NAME...]: the recipients of posted objects (* for all "
                             "trusted agencies), or --collections group:NAME: to that group",
                             token->write ? "--write" : "--may");
    if (to && !token_recipients_good(token->recipients))
        return command_usage(invocation, "--publish-to %s: give the names of at most %d trusted agencies with commas between, or *",
                             to, TOKENS_RECIPIENTS_MAX);
    return OUTCOME_SUCCESS;
}

/* Such rights are allowed, for a partner or a group may come later. */
static void doubts_tell(const struct invocation *invocation, const struct token *token) {
    char name[256];
    if (token->read && token_labels_any(token) == 0)
        (void)command_fail(invocation, OUTCOME_SUCCESS,
                           "warning: this token reads nothing: all its collections are above its label");
    for (struct bytes rest = token->recipients; command_has(invocation, "publish-to") && rest.size > 0;) {
        const struct bytes one = fields_split(&rest, ',');
        snprintf(name, sizeof name, "%.*s", (int)one.size, (const char *)one.data);
        if (!bytes_equal_text(one, "*") && !trust_name_known(invocation->dir, name))
            (void)command_fail(invocation, OUTCOME_SUCCESS,
                               "warning: no trusted partner is named %s: `comity trust list` has the names", name);
    }
}

enum outcome token_options(const struct invocation *invocation, struct token *token) {
    const char *label = command_value(invocation, "tlp-max"), *collections = command_value(invocation, "collections");
    const char *rate = command_value(invocation, "rate"), *certificate = command_value(invocation, "certificate");
    uint64_t number = token->rate;
    if (label && (!tlp_parse(&token->label_max, bytes_of_text(label)) || token->label_max > TLP_AMBER_STRICT))
        return command_usage(
            invocation,
            "--tlp-max %s: give TLP:CLEAR, TLP:GREEN, TLP:AMBER or TLP:AMBER+STRICT; the web process never serves TLP:RED", label);
    if (collections_parse(token, collections ? bytes_of_text(collections) : token->scope) != OK)
        return command_usage(
            invocation,
            "--collections %s: give some of all, clear, green, amber, amber-strict, and group:NAME (at most %d), with "
            "commas between, or * for all of them",
            collections ? collections : "", TOKENS_GROUPS_MAX);
    token->bound |= certificate != NULL;
    if (certificate && !fingerprint_parse(token->fingerprint, bytes_of_text(certificate)))
        return command_usage(
            invocation,
            "--certificate %s: give the SHA-256 fingerprint of the client's certificate, 64 hexadecimal digits, as "
            "`openssl x509 -noout -fingerprint -sha256 -in client.crt` prints it",
            certificate);
    if (command_has(invocation, "until") && dealing_moment(invocation, "until", true, &token->expires_ms) != OUTCOME_SUCCESS)
        return OUTCOME_USAGE;
    if (rate && (!fields_number(&number, bytes_of_text(rate), TOKENS_RATE_MAX) || number == 0))
        return command_usage(invocation, "--rate %s: give requests a second, 1 to %d", rate, TOKENS_RATE_MAX);
    token->rate = (unsigned)number;
    const enum outcome outcome = rights_read(invocation, token);
    if (outcome == OUTCOME_SUCCESS) doubts_tell(invocation, token);
    return outcome;
}
