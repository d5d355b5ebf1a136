/* comity token: who may use the web process. */
#include "crypto/random.h"
#include "crypto/secret.h"
#include "node/access/token_file.h"
#include "node/access/token_settings.h"
#include "node/base/dir.h"
#include "node/base/moment.h"
#include "node/cmd/access/access_change.h"
#include "node/cmd/access/gets_option.h"
#include "node/cmd/access/token_options.h"
#include "node/cmd/access/web_address.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/stopped_change.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/affected/constituent.h"
#include "node/control/requests_login.h"
#include "node/formats/affected/constituent.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"

#include <stdio.h>
#include <string.h>

#define RELOAD_MS 10000
#define TRIES     8 /* to reach the node while another command holds the lock on the access files */

/* A change of the tokens. */
struct token_change {
    const struct link_question *question;
    struct bytes name;
    struct token *added;          /* null: the tokens of `name` are removed */
    char text[TOKENS_TEXT_BYTES]; /* receives the new token */
};

/* Changes the file while the node is stopped. A node that has started meanwhile is told. */
static enum outcome change_here(const struct invocation *invocation, struct token_change *change) {
    char why[TOKEN_FILE_WHY_BYTES];
    struct random random;
    struct link_end end;
    int lock = -1;
    enum err err = access_hold(&lock, invocation->dir, true);
    if (err != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s/" ACCESS_LOCK ": %s", invocation->dir, err_text(err));
    if (change->added) {
        random_init_kernel(&random);
        token_issue(change->added, change->text, &random);
        random_wipe(&random);
    }
    err =
        change->added ? token_file_add(invocation->dir, change->added, why) : token_file_remove(invocation->dir, change->name, why);
    access_let_go(&lock);
    if (err != OK) return command_fail(invocation, command_outcome(err), "%s", why);
    err = link_once(invocation->dir, &(struct link_question){.type = FRAME_ASK_TOKENS, .timeout_ms = RELOAD_MS}, &end);
    if (err == ERR_CLOSED) stopped_change_note(invocation, change->added ? token_file_of(change->added) : ACCESS_TOKENS);
    if (err == ERR_CLOSED && !change->added) stopped_change_note(invocation, ACCESS_CONSTITUENTS);
    if (err == ERR_CLOSED || (err == OK && end.err == OK)) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "the change is saved, but the running node was not told (%s): restart it",
                        err_text(err == OK ? ERR_BUSY : err));
}

static enum err text_take(void *context, const struct frame *frame) {
    const struct bytes text = document_string(frame->body, "token");
    if (frame->type != FRAME_ANSWER_DOCUMENT || text.size == 0 || text.size >= TOKENS_TEXT_BYTES) return ERR_FORMAT;
    memcpy(context, text.data, text.size);
    return OK;
}

/* Has the node make the change. It is in force when this returns: the web process has confirmed it. */
static enum outcome change_make(const struct invocation *invocation, struct token_change *change) {
    struct link_question question = *change->question;
    struct link_end end = {.err = ERR_TIMEOUT};
    enum err err = OK;
    question.part = text_take;
    question.context = change->text;
    question.timeout_ms = RELOAD_MS;
    for (int i = 0, lock = -1; i < TRIES && err == OK && end.err == ERR_TIMEOUT; i++) {
        if (i > 0 && access_hold(&lock, invocation->dir, true) == OK) access_let_go(&lock);
        err = link_once(invocation->dir, &question, &end);
    }
    /* ERR_FORMAT: the program was upgraded, and the node still runs a release without these requests. */
    if (err == ERR_CLOSED || (err == OK && end.err == ERR_FORMAT)) return change_here(invocation, change);
    if (err != OK)
        return command_fail(invocation, OUTCOME_INTERNAL, "the node did not answer (%s): see `comity token list`", err_text(err));
    if (end.err == ERR_BUSY)
        return command_fail(invocation, OUTCOME_INTERNAL, "the change is saved, but %s: restart the node", end.why);
    return end.err == OK ? OUTCOME_SUCCESS : command_fail(invocation, command_outcome(end.err), "%s", end.why);
}

/* --- add --- */

/* Prints the token, or the tool's settings with it. The address goes to standard error where standard output is the bare token. */
static void token_say(const struct invocation *invocation, const struct config *config, const struct token *token,
                      const char *text) {
    terminal_data();
    const struct token_tool *tool = token_tool_find(asked_text(command_value(invocation, "for")));
    struct buf out = {0}, settings = {0}, address = {0};
    struct json_out json = json_out_of(&out);
    web_address_put(&address, invocation->dir, config);
    if (tool) token_settings_write(&settings, tool, token, text, bytes_of_buf(&address));
    if (tool && !config->web_certificate[0] && !config->web_url[0]) token_settings_authority(&settings, tool, invocation->dir);
    if (invocation->json) {
        json_out_map(&json, KEY("name", token->name), KEY("token", text), KEY("url", bytes_of_buf(&address)),
                     KEY_IF(tool, KEY("settings", bytes_of_buf(&settings))));
        json_out_line(&json);
    } else if (tool) {
        buf_put(&out, bytes_of_buf(&settings));
    } else {
        buf_put_format(&out, "%s\n", text);
    }
    command_print_buf(&out);
    command_flush();
    buf_put_u8(&address, 0);
    if (!config->web_listen[0])
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: the web process is not enabled: run `comity config set web.listen HOST:PORT`, and restart the node");
    else if (!invocation->json && !address.failed && token->about.size > 0)
        fprintf(stderr, "CSV: %s/findings.csv\nAPI: %s/api/v1/findings\n", (const char *)address.data, (const char *)address.data);
    else if (!invocation->json && !tool && !address.failed && token->rights != 0)
        fprintf(stderr, "API: %s/api/v1/ (described in openapi.json there)\n", (const char *)address.data);
    else if (!invocation->json && !tool && !address.failed)
        fprintf(stderr,
                "TAXII: %s/taxii2/\nLists: %s/lists/ipv4.txt (also ipv6, domain, url)\n`--for TOOL` prints a tool's settings.\n",
                (const char *)address.data, (const char *)address.data);
    secret_wipe(out.data, out.capacity);
    secret_wipe(settings.data, settings.capacity);
    buf_free(&out);
    buf_free(&settings);
    buf_free(&address);
}

static void limits_say(const struct token *token, const char *name) {
    SCOPED struct buf out = {0};
    char until[HUMAN_BYTES];
    human_moment(until, token->expires_ms);
    buf_put_format(&out, "The token %s %s up to %s, and %s%s.\n", name,
                   token->about.size > 0               ? "reads its constituent's findings"
                   : token->read || token->rights != 0 ? "reads"
                                                       : "only writes,",
                   tlp_name(token->label_max), token->expires_ms ? "ends on " : "never ends", token->expires_ms ? until : "");
    if (!token->expires_ms) buf_put_format(&out, "To give it an end: comity token change %s --until 365d\n", name);
    if (token->about.size == 0 && token->read)
        buf_put_text(
            &out,
            "This token is for your own tools: it reads partners' objects too. Another organisation needs `comity guest add`.\n");
    terminal_say(bytes_of_buf(&out));
}

/* The request names the constituent's id, and the node binds the token to it. */
static enum outcome constituent_take(const struct invocation *invocation, struct token *token,
                                     char about[static 1 + CONSTITUENT_ID_BYTES]) {
    const struct ask_named ask = {asked_text("constituent"), asked_text(command_value(invocation, "constituent"))};
    uint64_t id = 0;
    if (command_has(invocation, "about") || ask.name.size == 0)
        return command_usage(invocation, "--constituent takes a name of `comity constituent list`, and no --about");
    const enum outcome outcome = client_once(invocation, QUESTION_OF(TOKEN, ask_named, &ask), &id, 1);
    about[0] = '@';
    constituent_id_text(about + 1, id);
    token->about = bytes_of_text(about);
    token->read = false;
    return outcome;
}

static enum outcome add(const struct invocation *invocation) {
    struct token token = {.name = bytes_of_text(invocation->arguments[1]),
                          .label_max = TLP_AMBER,
                          .read = !command_has(invocation, "write") && !command_has(invocation, "about") &&
                                  !bytes_equal_text(asked_text(command_value(invocation, "may")), "cases"),
                          .rate = token_tool_rate(token_tool_find(asked_text(command_value(invocation, "for")))),
                          .routes = token_tool_routes(token_tool_find(asked_text(command_value(invocation, "for")))),
                          .scope = bytes_of_text("*"),
                          .recipients = bytes_of_text("-")};
    struct config config;
    if (!fields_name_valid(token.name))
        return command_usage(invocation, "%s: a name is 1 to 64 of letters, digits, dot, dash and underscore",
                             invocation->arguments[1]);
    const char *tool = command_value(invocation, "for");
    if (command_has(invocation, "definitions")) return command_usage(invocation, "--definitions belongs to `comity token change`");
    if (command_has(invocation, "without")) return command_usage(invocation, "--without belongs to `comity token change`");
    if (tool && !token_tool_find(bytes_of_text(tool)))
        return command_usage(invocation, "--for %s: give one of " TOKEN_SETTINGS_TOOLS, tool);
    char about[1 + CONSTITUENT_ID_BYTES];
    enum outcome outcome = command_has(invocation, "constituent") ? constituent_take(invocation, &token, about) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = token_options(invocation, &token);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_config(invocation, &config);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct ask_token ask = ask_token_of(&token);
    struct token_change change = {.question = QUESTION_OF(TOKEN, ask_token, &ask), .added = &token};
    outcome = change_make(invocation, &change);
    if (outcome == OUTCOME_SUCCESS) token_say(invocation, &config, &token, change.text);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) limits_say(&token, invocation->arguments[1]);
    secret_wipe(change.text, sizeof change.text);
    return outcome;
}

/* --- list, remove --- */

static void token_json(struct json_out *json, const struct token *token) {
    const struct bytes constituent = constituent_about_name(token->about);
    json_out_object(json);
    json_out_keys(json, KEY("name", token->name), KEY("max_label", tlp_name(token->label_max)), KEY("read", token->read),
                  KEY("write", token->write), KEY("misp_published", token->misp_published), KEY("sightings", token->sightings));
    json_out_key(json, "rights");
    json_out_array(json);
    for (size_t i = 0; token_right_name(token, i); i++) json_out_text(json, token_right_name(token, i));
    json_out_array_end(json);
    gets_member(json, token->gets);
    json_out_key(json, "routes");
    json_out_array(json);
    for (unsigned i = 0; i < TOKEN_ROUTES_COUNT; i++)
        if (token_reads_by(token, 1u << i)) json_out_text(json, token_route_name(i));
    json_out_array_end(json);
    json_out_key(json, "collections");
    json_out_array(json);
    for (struct bytes rest = token->scope; rest.size > 0;) json_out_string(json, fields_split(&rest, ','));
    json_out_array_end(json);
    json_out_keys(json,
                  token->bound ? KEY_HEX("certificate", token->fingerprint, sizeof token->fingerprint) : KEY_NIL("certificate"),
                  KEY("publish_to", token->recipients), KEY("rate", token->rate), KEY_TIME("expires", token->expires_ms),
                  KEY_IF(constituent.size > 0, KEY("constituent", constituent)),
                  KEY_IF(constituent.size == 0 && token->about.size > 0, KEY("about", token->about)));
    json_out_object_end(json);
}

static void item_begin(struct buf *list, const char *words) { buf_put_format(list, "%s%s", list->size > 0 ? "; " : "", words); }

static const char *token_may(const struct token *token) {
    return token->read && token->write ? "read write" : token->read ? "read" : token->write ? "write" : "-";
}

/* Its further rights and limits, as one cell. */
static void terms_put(struct buf *out, const struct token *token) {
    const struct bytes constituent = constituent_about_name(token->about);
    if (token->about.size > 0)
        item_begin(out, constituent.size > 0 ? "only findings about the constituent " : "only findings about ");
    buf_put(out, constituent.size > 0 ? constituent : token->about);
    if (token->bound) item_begin(out, "with its certificate");
    if (token->sightings) item_begin(out, "reports sightings");
    if (token->misp_published) item_begin(out, "MISP events published");
    for (size_t i = 0; token_right_name(token, i); i++) {
        i == 0 ? item_begin(out, "API: ") : buf_put_u8(out, ',');
        buf_put_text(out, token_right_name(token, i));
    }
    for (unsigned i = 0; i < TOKEN_ROUTES_COUNT; i++) {
        if (!(token->routes >> i & 1)) continue;
        token->routes &((1u << i) - 1) ? buf_put_u8(out, ',') : item_begin(out, "only ");
        buf_put_text(out, token_route_name(i));
    }
}

static void token_line(struct buf *out, const struct token *token) {
    SCOPED struct buf terms = {0};
    char moment[MOMENT_TEXT_BYTES] = "never";
    if (token->expires_ms) moment_text(moment, token->expires_ms);
    buf_put(out, token->name);
    buf_put_format(out, "\t%s\t%s\texpires %s\t%u requests/s\t", tlp_name(token->label_max), token_may(token), moment, token->rate);
    buf_put(out, token->scope);
    buf_put_text(out, "\tto ");
    buf_put(out, token->recipients);
    terms_put(&terms, token);
    buf_put_u8(out, '\t');
    buf_put(out, terms.size > 0 ? bytes_of_buf(&terms) : bytes_of_text("-"));
    gets_column(out, token->gets);
    buf_put_text(out, "\n");
}

/* A row for a terminal has only what differs from the defaults. */
static void token_row(struct document_rows *rows, const struct token *token) {
    SCOPED struct buf terms = {0};
    char until[HUMAN_BYTES] = "no end";
    if (token->expires_ms) human_moment(until, token->expires_ms);
    terms_put(&terms, token);
    if (!bytes_equal_text(token->scope, "*")) item_begin(&terms, "collections ");
    if (!bytes_equal_text(token->scope, "*")) buf_put(&terms, token->scope);
    if (!bytes_equal_text(token->recipients, "-")) item_begin(&terms, "publishes to ");
    if (!bytes_equal_text(token->recipients, "-")) buf_put(&terms, token->recipients);
    if (token->gets != 0) item_begin(&terms, "gets ");
    gets_put(&terms, token->gets, ",");
    if (token->rate != token_tool_rate(NULL)) item_begin(&terms, "");
    if (token->rate != token_tool_rate(NULL)) buf_put_format(&terms, "%u requests/s", token->rate);
    document_row(rows, KEY("name", token->name), KEY("label", tlp_name(token->label_max)), KEY("may", token_may(token)),
                 KEY("until", until), KEY("terms", bytes_of_buf(&terms)));
}

/* For people and scripts. */
static void tokens_put(struct buf *out, const struct token *list, size_t count, const char *only) {
    struct document_rows rows = {0};
    SCOPED struct buf table = {0};
    for (size_t i = 0; i < count; i++)
        if (!only || bytes_equal_text(list[i].name, only))
            terminal_present() ? token_row(&rows, &list[i]) : token_line(out, &list[i]);
    document_map(&table, KEY("rows", &rows));
    print_table(out, bytes_of_buf(&table), "rows", "name, labels up to: label, may, valid until: until, terms", NULL);
    out->failed |= table.failed;
    buf_free(&rows.values);
}

static enum outcome list(const struct invocation *invocation) {
    char why[TOKEN_FILE_WHY_BYTES];
    struct config config;
    struct tokens tokens = {0};
    struct buf out = {0};
    struct json_out json = json_out_of(&out);
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS && token_file_read(&tokens, NULL, invocation->dir, why) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", why);
    if (outcome == OUTCOME_SUCCESS) {
        const char *only = command_shown(invocation);
        if (invocation->json && !only) json_out_array(&json);
        for (size_t i = 0; invocation->json && i < tokens.count; i++)
            if (!only || bytes_equal_text(tokens.items[i].name, only)) token_json(&json, &tokens.items[i]);
        if (!invocation->json) tokens_put(&out, tokens.items, tokens.count, only);
        if (invocation->json && !only) json_out_array_end(&json);
        if (out.size > 0 && invocation->json) json_out_line(&json);
        if (out.size == 0 && only) outcome = command_not_listed(invocation);
        if (out.size == 0 && !only) buf_put_text(&out, "There is no token: comity token add NAME\n");
        command_print_buf(&out);
    }
    buf_free(&out);
    tokens_free(&tokens);
    return outcome;
}

static enum outcome remove_one(const struct invocation *invocation) {
    const struct bytes name = asked_text(invocation->arguments[1]);
    struct token_change change = {.question = QUESTION(TOKEN, ask_named, asked_text("remove"), name), .name = name};
    struct config config;
    struct buf out = {0};
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS) outcome = change_make(invocation, &change);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) {
        buf_put_format(&out, "The token of %s is revoked: it is refused from now on.\n", invocation->arguments[1]);
        command_print_buf(&out);
    }
    buf_free(&out);
    return outcome;
}

/* --- change --- */

/* Writes the name's lines with their new rights. Each node of the agency may have issued a token of that name. */
static enum outcome lines_change(const struct invocation *invocation, struct bytes file, struct buf *lines, struct buf *said) {
    enum outcome outcome = OUTCOME_SUCCESS;
    struct json_out json = json_out_of(said);
    struct bytes line;
    for (bool elsewhere; outcome == OUTCOME_SUCCESS && access_next(&line, &elsewhere, &file);) {
        struct tokens one;
        if (!bytes_equal_text(access_key(line, 1), invocation->arguments[1])) continue;
        if (tokens_parse(&one, line, &(size_t){0}) != OK || one.count != 1)
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "its line cannot be read: see `comity token list`");
        if (outcome == OUTCOME_SUCCESS && one.items->about.size == 0 && command_has(invocation, "about"))
            outcome = command_usage(invocation, "--about: this is no constituent's token; add a new one");
        if (outcome == OUTCOME_SUCCESS) outcome = token_options(invocation, one.items);
        if (outcome == OUTCOME_SUCCESS) {
            if (elsewhere) buf_put_text(lines, ACCESS_ELSEWHERE "\n");
            token_write(lines, one.items);
            invocation->json ? token_json(&json, one.items) : tokens_put(said, one.items, 1, NULL);
            if (invocation->json) json_out_line(&json);
        }
        tokens_free(&one);
    }
    if (outcome == OUTCOME_SUCCESS && lines->failed) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome != OUTCOME_SUCCESS || lines->size > 0) return outcome;
    return command_fail(invocation, OUTCOME_NOT_FOUND, "%s has no token; `comity token list` shows who has",
                        invocation->arguments[1]);
}

/* The file that has the name's token. */
static enum access_file file_named(const struct invocation *invocation) {
    char why[TOKEN_FILE_WHY_BYTES];
    struct tokens tokens;
    const bool read = token_file_read(&tokens, NULL, invocation->dir, why) == OK;
    const struct token *token = read ? tokens_of_name(&tokens, bytes_of_text(invocation->arguments[1])) : NULL;
    const enum access_file file = token ? token_file_of(token) : ACCESS_TOKENS;
    tokens_free(&tokens);
    return file;
}

static enum outcome rights_change(const struct invocation *invocation) {
    struct access_change change;
    struct buf lines = {0}, said = {0};
    enum outcome outcome = access_change_open(invocation, &change, file_named(invocation), true);
    if (outcome == OUTCOME_SUCCESS) outcome = lines_change(invocation, bytes_of_buf(&change.file), &lines, &said);
    if (outcome == OUTCOME_SUCCESS)
        outcome = access_change_save(invocation, &change, bytes_of_text(invocation->arguments[1]), bytes_of_buf(&lines),
                                     &(struct link_question){.type = FRAME_ASK_TOKENS, .timeout_ms = RELOAD_MS});
    access_change_end(&change);
    if (!invocation->json && change.which == ACCESS_TOKENS &&
        (command_has(invocation, "tlp-max") || command_has(invocation, "collections") || command_has(invocation, "gets")))
        buf_put_text(&said, "Lists and feeds follow by themselves. A TAXII client that asks only for changes does not: let it read "
                            "everything again.\n");
    if (outcome == OUTCOME_SUCCESS) command_print_buf(&said);
    buf_free(&lines);
    buf_free(&said);
    return outcome;
}

static enum outcome definitions_change(const struct invocation *invocation, bool with) {
    struct client client;
    struct buf out = {0};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(
            &client, QUESTION(TOKEN, ask_named, asked_text(with ? "definitions" : "plain"), asked_text(invocation->arguments[1])),
            NULL, NULL, NULL);
    client_close(&client);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) {
        buf_put_format(&out, "At this node, the TAXII pages of %s now have %s.\n", invocation->arguments[1],
                       with ? "the definitions that their objects refer to" : "published objects only");
        command_print_buf(&out);
    }
    buf_free(&out);
    return outcome;
}

static enum outcome change_one(const struct invocation *invocation) {
    const char *definitions = command_value(invocation, "definitions");
    if (command_has(invocation, "for")) return command_usage(invocation, "--for belongs to `comity token add`");
    if (invocation->given_count == 0)
        return command_usage(invocation, "say what changes, such as --tlp-max green or --without write");
    if (!definitions) return rights_change(invocation);
    if (strcmp(definitions, "yes") != 0 && strcmp(definitions, "no") != 0)
        return command_usage(invocation, "give --definitions yes or --definitions no");
    if (invocation->given_count > 1)
        return command_usage(invocation, "--definitions applies at this node alone, and rights at all: give two commands");
    return definitions_change(invocation, strcmp(definitions, "yes") == 0);
}

/* --- losses --- */

static void loss_put(void *out, struct bytes row) {
    buf_put(out, document_string(row, "kind"));
    buf_put_text(out, " ");
    buf_put(out, document_string(row, "name"));
    buf_put_text(out, ": ");
    buf_put(out, document_string(row, "remedy"));
    buf_put_text(out, "\n");
}

static enum err losses_words(struct buf *out, struct bytes document) {
    if (document_count(document, "tools") == 0) {
        buf_put_text(out, "No token, live client or hook has lost anything by an upgrade.\n");
        return OK;
    }
    buf_put_text(out, "These tools no longer get the kinds that their lines name. Give each only those that it needs:\n");
    (void)document_each(document, "tools", loss_put, out);
    buf_put_text(out, "If the others need none of them: comity matter acknowledge problem-tool-losses\n");
    return OK;
}

static enum outcome losses(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(TOKEN, ask_verb, asked_text("losses")), losses_words);
}

static const struct command_form forms[] = {
    {"add", "NAME",
     "[--for TOOL] [--tlp-max LABEL] [--collections C,...] [--read] [--write --publish-to NAME,...] [--until TIME] [--may "
     "RIGHT,...] [--gets KIND,...] [--constituent NAME] [--about NETWORK,...] [--certificate FINGERPRINT]",
     add},
    {"change", "NAME", "[--tlp-max LABEL] [--gets KIND,...] [--until TIME] [--without RIGHT,...] [--definitions yes|no]",
     change_one},
    {"list", "", "", list},
    {"show", "NAME", "", list},
    {"losses", "", "", losses},
    {"remove", "NAME", "", remove_one, .means = "revoke"},
    {0},
};

static const struct command_option options[] = {
    {"tlp-max", "LABEL", "the most restrictive TLP label that the token shows (a new one: TLP:AMBER); never TLP:RED",
     "add, change"},
    {"collections", "C[,C...]",
     "only these of all, clear, green, amber, amber-strict, and group:NAME; the token then shows a group's objects only if that "
     "group is listed",
     "add, change"},
    {"read", NULL, "may read; this is the default for a new token without --write", "add, change"},
    {"write", NULL, "may post objects, which the node publishes", "add, change"},
    {"may", "RIGHT,...",
     "its rights at /api/v1: query, and with it share, requests, decide, findings, tags, ask, cases, records, case-export, "
     "constituents or advise; or none, the default",
     "add, change"},
    GETS_OPTION,
    {"constituent", "NAME", "a token that gets this constituent's findings, by the table, and nothing else", "add"},
    {"about", "NETWORK,...", "a constituent's token: it gets the findings about these networks and domains, and nothing else",
     "add, change"},
    {"publish-to", "NAME[,NAME...]", "the trusted agencies that may read what it posts or sends; * for all", "add, change"},
    {"misp-published", NULL,
     "the MISP feed marks events above TLP:CLEAR as published too, so that MISP's rule exports take them. First set the feed's "
     "distribution in MISP to \"Inherit from feed\", or MISP passes these events on to other servers",
     "add, change"},
    {"sightings", NULL, "may report sightings through MISP's API; they reach an author by the rule of `comity match --tell`",
     "add, change"},
    {"for", "TOOL", "open only this tool's routes, and print the settings to paste; one of " TOKEN_SETTINGS_TOOLS, "add"},
    {"certificate", "FINGERPRINT",
     "valid only with this client certificate; the certificate alone also gives access (web.client_ca)", "add, change"},
    {"until", "TIME", "30d, 12h, or a date (default: the token is valid until it is removed)", "add, change"},
    {"without", "RIGHT,...", "take away read, write, sightings or misp-published, or the condition certificate or until", "change"},
    {"definitions", "yes|no",
     "whether its TAXII pages at this node end with the definitions that their objects refer to; a new token's do", "change"},
    {"rate", "N", "requests per second; 50 by default, 5000 for crowdsec and graylog", "add, change"},
    {0},
};

static const struct example examples[] = {
    {"Let a tool read up to TLP:AMBER for a year", "token add soc --tlp-max amber --until 365d"},
    {"Let a script use the API", "token add soar --may query,share --publish-to '*'"},
    {"Give it TAXII pages without definitions", "token change soc --definitions no"},
    {"Let it read less; the tool keeps its token", "token change soc --tlp-max green"},
    {"End its access", "token remove soc"},
    {"Print what to paste into Wazuh", "token add wazuh --for wazuh --sightings"},
    {},
};

const struct command cmd_token = {
    .name = "token",
    .examples = examples,
    .forms = forms,
    .summary = "create, change and revoke the tokens that give tools access to the web process",
    .details =
        "The token is printed once; the node stores its hash. A tool sends the token as the password of user NAME (HTTP Basic),\n"
        "or as a Bearer token. A removed token is refused from then on. All nodes of this agency accept the same tokens.\n"
        "A token is for your own tools, and reads partners' objects too. Another organisation needs `comity guest add`.\n"
        "`change` sets the rights that you name, and leaves the others. The tool keeps its token.\n"
        "`losses` lists the tokens, live clients and hooks that got more before an upgrade, and how to give it back.",
    .prints_json = true,
    .options = options,
};
