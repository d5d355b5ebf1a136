/* comity token: who may use the web process. */
#include "gossip/codec/pack.h"
#include "node/cmd/access/access_change.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/access/token_settings.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/base/dir.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/base/moment.h"
#include "node/cmd/cli/setup.h"
#include "node/access/tokens.h"
#include "crypto/random.h"
#include "crypto/secret.h"
#include "node/cmd/cli/terminal.h"

#include <string.h>

#define RELOAD_MS 10000

/* DIR/web.tokens, as it is, and what stands in it. */
struct held_tokens {
    struct tokens tokens;
    struct access_change change;
};

static void tokens_end(struct held_tokens *held) {
    tokens_free(&held->tokens);
    access_change_end(&held->change);
}

/* Ends with tokens_end, also after a failure. */
static enum outcome tokens_load(const struct invocation *invocation, struct held_tokens *held, bool change) {
    size_t line = 0;
    *held = (struct held_tokens){0};
    enum outcome outcome = access_change_open(invocation, &held->change, ACCESS_TOKENS, change);
    enum err err = outcome == OUTCOME_SUCCESS ? tokens_parse(&held->tokens, bytes_of_buf(&held->change.file), &line) : OK;
    if (err == OK) return outcome;
    return command_fail(invocation, OUTCOME_INTERNAL, "%s/" DIR_TOKENS ":%zu: %s; remove that line, or the file with all tokens",
                        invocation->dir, line, err_text(err));
}

/* Without those of `without`, and with `added` if not null. The node tells the web process, and it holds when that has it. */
static enum outcome tokens_save(const struct invocation *invocation, struct held_tokens *held, struct bytes without,
                                const struct token *added) {
    const struct link_question question = {.type = FRAME_ASK_TOKENS, .timeout_ms = RELOAD_MS};
    struct buf line = {0};
    if (added) token_write(&line, added);
    enum outcome outcome = line.failed ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY))
                                       : access_change_save(invocation, &held->change, without, bytes_of_buf(&line), &question);
    buf_free(&line);
    return outcome;
}

/* --- add --- */

static bool recipients_good(struct bytes text) {
    size_t count = 0;
    if (bytes_equal_text(text, "*")) return true;
    while (count++ < TOKENS_RECIPIENTS_MAX) {
        const uint8_t *comma = memchr(text.data, ',', text.size);
        struct bytes name = bytes_of(text.data, comma ? (size_t)(comma - text.data) : text.size);
        if (!fields_name_valid(name)) return false;
        if (!comma) return true;
        text = bytes_of(comma + 1, text.size - name.size - 1);
    }
    return false;
}

static enum outcome token_rights(const struct invocation *invocation, struct token *token) {
    const char *to = command_value(invocation, "publish-to");
    token->read = command_has(invocation, "read") || !command_has(invocation, "write");
    token->write = command_has(invocation, "write");
    token->misp_published = command_has(invocation, "misp-published");
    token->sightings = command_has(invocation, "sightings");
    token->recipients = bytes_of_text(to ? to : "-");
    bool group = !token_groups_all(token) && token_groups_some(token);
    if (token->misp_published && !token->read) return command_usage(invocation, "--misp-published needs --read");
    if (token->sightings && !token->read) return command_usage(invocation, "--sightings needs --read");
    if (to && !token->write) return command_usage(invocation, "--publish-to needs --write");
    if (token->write && !to && !group)
        return command_usage(invocation, "--write needs --publish-to NAME[,NAME...]: the recipients of posted objects (* for all "
                                         "pinned), or --collections group:NAME: to that group");
    if (to && !recipients_good(token->recipients))
        return command_usage(invocation, "--publish-to %s: give the names of at most %d pinned agencies with commas between, or *",
                             to, TOKENS_RECIPIENTS_MAX);
    return OUTCOME_SUCCESS;
}

static enum outcome token_options(const struct invocation *invocation, struct token *token) {
    const char *label = command_value(invocation, "tlp-max"), *collections = command_value(invocation, "collections");
    const char *rate = command_value(invocation, "rate");
    const char *certificate = command_value(invocation, "certificate");
    uint64_t number = TOKENS_RATE_DEFAULT;
    token->label_max = TLP_AMBER;
    if (label && (!tlp_parse(&token->label_max, bytes_of_text(label)) || token->label_max > TLP_AMBER_STRICT))
        return command_usage(
            invocation,
            "--tlp-max %s: give TLP:CLEAR, TLP:GREEN, TLP:AMBER or TLP:AMBER+STRICT; the web process never serves TLP:RED", label);
    if (collections_parse(token, bytes_of_text(collections ? collections : "*")) != OK)
        return command_usage(
            invocation,
            "--collections %s: give some of all, clear, green, amber, amber-strict, and group:NAME (at most %d), with "
            "commas between, or * for all of them",
            collections, TOKENS_GROUPS_MAX);
    token->bound = certificate != NULL;
    if (certificate && !fingerprint_parse(token->fingerprint, bytes_of_text(certificate)))
        return command_usage(
            invocation,
            "--certificate %s: give the SHA-256 fingerprint of the client's certificate, 64 hexadecimal digits, as "
            "`openssl x509 -noout -fingerprint -sha256 -in client.crt` prints it",
            certificate);
    if (dealing_moment(invocation, "until", true, &token->expires_ms) != OUTCOME_SUCCESS) return OUTCOME_USAGE;
    if (rate && (!fields_number(&number, bytes_of_text(rate), TOKENS_RATE_MAX) || number == 0))
        return command_usage(invocation, "--rate %s: give requests a second, 1 to %d", rate, TOKENS_RATE_MAX);
    token->rate = (unsigned)number;
    return token_rights(invocation, token);
}

static void settings_put(struct buf *out, const struct invocation *invocation, const struct token *token, const char *text) {
    struct config config;
    struct buf settings = {0}, address = {0};
    struct json_out json = json_out_of(out);
    /* The token is stored by now, so it is printed even if the address is not known. */
    if (setup_config(invocation, &config) != OUTCOME_SUCCESS) memset(&config, 0, sizeof config);
    token_settings_address(&address, &config);
    token_settings_write(invocation->json ? &settings : out, token_tool_find(command_value(invocation, "for")), token, text,
                         &config, invocation->dir);
    if (invocation->json) {
        json_out_map(&json, KEY("name", token->name), KEY("token", text), KEY("url", bytes_of_buf(&address)),
                     KEY("settings", bytes_of_buf(&settings)));
        json_out_line(&json);
    }
    secret_wipe(settings.data, settings.capacity);
    buf_free(&settings);
    buf_free(&address);
}

static void token_say(const struct invocation *invocation, const struct token *token, const char *text) {
    struct buf out = {0};
    if (command_has(invocation, "for")) {
        settings_put(&out, invocation, token, text);
    } else if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("name", token->name), KEY("token", text));
        json_out_line(&json);
    } else {
        buf_put_format(&out, "%s\n", text);
    }
    command_print_buf(&out);
    secret_wipe(out.data, out.capacity);
    buf_free(&out);
    command_flush();
}

/* A token opens nothing where no web process listens. */
static void web_note(const struct invocation *invocation) {
    struct config config;
    if (setup_config(invocation, &config) == OUTCOME_SUCCESS && !config.web_listen[0])
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: the web process is not enabled: set web.listen in %s/" DIR_CONFIG " and start it again",
                     invocation->dir);
}

static enum outcome add(const struct invocation *invocation) {
    struct token token = {.name = bytes_of_text(invocation->arguments[1])};
    struct held_tokens held;
    struct random random;
    uint8_t secret[32];
    char text[TOKENS_TEXT_BYTES];
    if (!fields_name_valid(token.name))
        return command_usage(invocation, "%s: a name is 1 to 64 of letters, digits, dot, dash and underscore",
                             invocation->arguments[1]);
    const char *tool = command_value(invocation, "for");
    if (tool && !token_tool_find(tool)) return command_usage(invocation, "--for %s: give one of " TOKEN_SETTINGS_TOOLS, tool);
    enum outcome outcome = token_options(invocation, &token);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = tokens_load(invocation, &held, true);
    /* Creating a token of the same name at each node of the agency is allowed: each node issues one. */
    if (outcome == OUTCOME_SUCCESS && !access_is_elsewhere(bytes_of_buf(&held.change.file), token.name))
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s has a token already: `comity token remove %s` revokes it",
                               invocation->arguments[1], invocation->arguments[1]);
    if (outcome == OUTCOME_SUCCESS && held.tokens.count == TOKENS_MAX)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "there are %d tokens already; remove some", TOKENS_MAX);
    if (outcome == OUTCOME_SUCCESS) {
        random_init_kernel(&random);
        random_bytes(&random, secret, sizeof secret);
        random_wipe(&random);
        token_text(text, secret);
        token_hash(token.hash, bytes_of_text(text));
        outcome = tokens_save(invocation, &held, bytes_of(NULL, 0), &token);
        if (outcome == OUTCOME_SUCCESS) token_say(invocation, &token, text);
        if (outcome == OUTCOME_SUCCESS) web_note(invocation);
        secret_wipe(secret, sizeof secret);
        secret_wipe(text, sizeof text);
    }
    tokens_end(&held);
    return outcome;
}

/* --- list, remove --- */

static void token_json(struct json_out *json, const struct token *token) {
    json_out_object(json);
    json_out_keys(json, KEY("name", token->name), KEY("max_label", tlp_name(token->label_max)), KEY("read", token->read),
                  KEY("write", token->write), KEY("misp_published", token->misp_published), KEY("sightings", token->sightings));
    json_out_key(json, "collections");
    json_out_array(json);
    for (struct bytes rest = token->scope; rest.size > 0;) json_out_string(json, fields_split(&rest, ','));
    json_out_array_end(json);
    json_out_keys(json,
                  token->bound ? KEY_HEX("certificate", token->fingerprint, sizeof token->fingerprint) : KEY_NIL("certificate"),
                  KEY("publish_to", token->recipients), KEY("rate", token->rate), KEY_TIME("expires", token->expires_ms));
    json_out_object_end(json);
}

static void token_line(struct buf *out, const struct token *token) {
    char moment[MOMENT_TEXT_BYTES] = "never";
    if (token->expires_ms) moment_text(moment, token->expires_ms);
    buf_put(out, token->name);
    buf_put_format(out, "\t%s\t%s%s\texpires %s\t%u requests/s\t", tlp_name(token->label_max), token->read ? "read " : "",
                   token->write ? "write" : "", moment, token->rate);
    buf_put(out, token->scope);
    buf_put_text(out, "\tto ");
    buf_put(out, token->recipients);
    if (token->bound) buf_put_text(out, "\twith its certificate");
    if (token->sightings) buf_put_text(out, "\treports sightings");
    if (token->misp_published) buf_put_text(out, "\tMISP events published");
    buf_put_text(out, "\n");
}

static enum outcome list(const struct invocation *invocation) {
    struct held_tokens held;
    const struct tokens *tokens = &held.tokens;
    struct buf out = {0};
    struct json_out json = json_out_of(&out);
    enum outcome outcome = tokens_load(invocation, &held, false);
    if (outcome == OUTCOME_SUCCESS) {
        terminal_table("name 16, labels up to 16, may 10, validity 32, rate 15, collections 16, may publish");
        if (invocation->json) json_out_array(&json);
        for (size_t i = 0; i < tokens->count; i++)
            invocation->json ? token_json(&json, &tokens->items[i]) : token_line(&out, &tokens->items[i]);
        if (invocation->json) {
            json_out_array_end(&json);
            json_out_line(&json);
        }
        if (!invocation->json && tokens->count == 0) buf_put_text(&out, "There is no token: comity token add NAME\n");
        command_print_buf(&out);
    }
    buf_free(&out);
    tokens_end(&held);
    return outcome;
}

static enum outcome remove_one(const struct invocation *invocation) {
    struct held_tokens held;
    struct buf out = {0};
    struct bytes name = bytes_of_text(invocation->arguments[1]);
    enum outcome outcome = tokens_load(invocation, &held, true);
    if (outcome == OUTCOME_SUCCESS && !tokens_of_name(&held.tokens, name))
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "%s has no token; `comity token list` shows who has",
                               invocation->arguments[1]);
    if (outcome == OUTCOME_SUCCESS) outcome = tokens_save(invocation, &held, name, NULL);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) {
        buf_put_format(&out, "The token of %s is revoked: it is refused from now on.\n", invocation->arguments[1]);
        command_print_buf(&out);
    }
    buf_free(&out);
    tokens_end(&held);
    return outcome;
}

static const struct command_verb verbs[] = {{"add", "NAME", add}, {"list", "", list}, {"remove", "NAME", remove_one}, {0}};

static const struct command_option options[] = {
    {"tlp-max", "LABEL", "add: the most restrictive label that the token shows (default: TLP:AMBER); never TLP:RED"},
    {"collections", "C[,C...]",
     "add: only these of all, clear, green, amber, amber-strict, and group:NAME; the token then shows a group's objects only if "
     "that group is listed"},
    {"read", NULL, "add: may read; this is the default for a token without --write"},
    {"write", NULL, "add: may post objects, which the node publishes"},
    {"publish-to", "NAME[,NAME...]", "add: the pinned agencies that may read the posted objects; * for all"},
    {"misp-published", NULL,
     "add: the MISP feed marks events above TLP:CLEAR as published too, so that MISP's rule exports take them. First set the "
     "feed's distribution in MISP to \"Inherit from feed\", or MISP passes these events on to other servers"},
    {"sightings", NULL, "add: may report sightings through MISP's API; they reach an author by the rule of `comity match --tell`"},
    {"for", "TOOL", "add: print the address and the settings to paste, for one of " TOKEN_SETTINGS_TOOLS},
    {"certificate", "FINGERPRINT",
     "add: valid only with this client certificate; the certificate alone also gives access (web.client_ca)"},
    {"until", "TIME", "add: 30d, 12h, or a date (default: the token is valid until it is removed)"},
    {"rate", "N", "add: requests per second, 50 by default"},
    {0},
};

const struct command cmd_token = {
    .name = "token",
    .synopsis =
        "add NAME [--for TOOL] [--tlp-max LABEL] [--collections C,...] [--read] [--write --publish-to NAME,...] [--until TIME] "
        "[--certificate FINGERPRINT] | "
        "list | remove NAME",
    .summary = "create, list and revoke the tokens that give tools access to the web process",
    .details =
        "The token is printed once; the node stores its hash. A tool sends the token as the password of user NAME (HTTP Basic),\n"
        "or as a Bearer token. A removed token is refused from then on. All nodes of this agency accept the same tokens.",
    .prints_json = true,
    .options = options,
    .verbs = verbs,
};
