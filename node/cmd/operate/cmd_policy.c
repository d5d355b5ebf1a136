/* comity policy: which policy a directory's node has, and whether a policy file is one. */
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/json/document_map.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/client/link.h"
#include "node/control/requests_node.h"
#include "node/formats/json/document.h"
#include "node/engine/sharing/inquiries/police_hidden.h"
#include "node/engine/base/policy/hit_terms.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/formats/yaml/yaml_table.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/cli/setup.h"

#include <stdio.h>
#include <string.h>

#define ANSWER_MS 10000

/* The acts that still need two persons although the file does not name them. Only the running node knows them. */
struct still_two {
    bool known;
    char acts[64]; /* with commas between; "": none */
};

static struct still_two still_two_ask(const struct invocation *invocation, const struct policy_settings *settings) {
    struct still_two out = {0};
    struct buf document = {0};
    struct link_end end;
    const struct link_question question = {ASK(GRANT, ask_verb, asked_text("two-persons")), .timeout_ms = ANSWER_MS,
                                           .part = link_document, .context = &document};
    out.known = link_once(invocation->dir, &question, &end) == OK && end.err == OK;
    for (struct bytes rest = document_string(bytes_of_buf(&document), "acts"); out.known && rest.size > 0;) {
        const struct bytes act = fields_split(&rest, ',');
        const size_t size = strlen(out.acts);
        if (!policy_names_has(&settings->two_persons, act))
            snprintf(out.acts + size, sizeof out.acts - size, "%s%.*s", size > 0 ? "," : "", (int)act.size, (const char *)act.data);
    }
    buf_free(&document);
    return out;
}

static void still_two_json(struct json_out *json, const struct still_two *still) {
    if (!still->known) {
        json_out_keys(json, KEY_NIL("two_persons_still"));
        return;
    }
    json_out_key(json, "two_persons_still");
    json_out_array(json);
    for (struct bytes rest = bytes_of_text(still->acts); rest.size > 0;) json_out_string(json, fields_split(&rest, ','));
    json_out_array_end(json);
}

static void still_two_text(struct buf *out, const char *before, const struct still_two *still) {
    if (!still->known)
        buf_put_format(out, "%sNo running node was asked: a two_persons that was deleted from the file may still be in force.\n",
                       before);
    else if (still->acts[0])
        buf_put_format(out, "%sAlso in force: two_persons: [%s], until two persons end it with `comity grant one-person %s`.\n",
                       before, still->acts, still->acts);
}

static enum outcome show(const struct invocation *invocation) {
    terminal_data();
    static struct policy_settings settings;
    struct buf out = {0};
    bool found;
    enum outcome outcome = setup_policy(invocation, &settings, &found);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct still_two still = still_two_ask(invocation, &settings);
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_keys(&json, found ? KEY("file", DIR_POLICY) : KEY_NIL("file"));
        yaml_table_write(&json, policy_table(), &settings, false);
        still_two_json(&json, &still);
        json_out_object_end(&json);
        json_out_line(&json);
    } else {
        buf_put_format(&out, "# The policy of the node in %s: %s.\n", invocation->dir,
                       found ? "the settings of " DIR_POLICY ", and the defaults for the rest"
                             : "the defaults; there is no " DIR_POLICY);
        if (!settings.green_to_communities) buf_put_text(&out, "# No communities: TLP:GREEN may go to every trusted agency.\n");
        still_two_text(&out, "# ", &still);
        yaml_table_print(&out, policy_table(), &settings);
    }
    command_print_buf(&out);
    buf_free(&out);
    policy_file_free(&settings);
    return OUTCOME_SUCCESS;
}

/* Agencies that the file names and nobody is pinned as: no mistake, they may come, but more often one is misspelt. */
static size_t strangers_list(const struct invocation *invocation, const struct policy_settings *settings, struct json_out *json,
                             struct buf *text) {
    size_t count = 0;
    for (size_t i = 0; i < settings->agency_count; i++) {
        const char *name = settings->agencies[i].name;
        if (trust_name_known(invocation->dir, name)) continue;
        if (json)
            json_out_text(json, name);
        else
            buf_put_format(text, "%s %s", count ? "," : "", name);
        count++;
    }
    return count;
}

/* Without a partner that is police, only the running node knows whether such data has come. */
static bool police_hidden(const struct invocation *invocation, const struct policy_settings *settings, bool node) {
    struct buf document = {0};
    struct link_end end;
    if (settings->own.police || policy_names_police(settings) || !node)
        return !settings->own.police && policy_names_police(settings);
    const struct link_question question = {ASK(MATTER, ask_named, asked_text("show"), asked_text(POLICE_HIDDEN_MATTER)),
                                           .timeout_ms = ANSWER_MS, .part = link_document, .context = &document};
    const bool open = link_once(invocation->dir, &question, &end) == OK && end.err == OK;
    buf_free(&document);
    return open;
}

static void check_print(const struct invocation *invocation, const char *path, const struct policy_settings *settings) {
    struct buf out = {0}, strangers = {0};
    bool node = dir_state(invocation->dir) == DIR_NODE;
    const struct still_two still = node ? still_two_ask(invocation, settings) : (struct still_two){0};
    const bool hidden = police_hidden(invocation, settings, node);
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_keys(&json, KEY("good", (bool)true), KEY("agencies", settings->agency_count),
                      KEY_IF(hidden, KEY("police_hidden", hidden)));
        json_out_key(&json, "not_pinned");
        json_out_array(&json);
        if (node) strangers_list(invocation, settings, &json, NULL);
        json_out_array_end(&json);
        still_two_json(&json, &still);
        json_out_object_end(&json);
        json_out_line(&json);
    } else {
        buf_put_format(&out, "%s is valid. A running node reads it at `comity reload`.\n", path);
        if (node && strangers_list(invocation, settings, NULL, &strangers) > 0)
            buf_put_format(&out, "Not trusted in %s:%.*s\n", invocation->dir, (int)strangers.size, (const char *)strangers.data);
        if (node) still_two_text(&out, "", &still);
        if (hidden)
            buf_put_text(&out,
                         "Warning: this agency exchanges police data, but is not declared to be police. So the console hides\n"
                         "such requests and objects from all users. If it is police, add `own: {police: yes}`.\n");
        hit_yields_text(&out, settings);
    }
    command_print_buf(&out);
    buf_free(&out);
    buf_free(&strangers);
}

static enum outcome check(const struct invocation *invocation) {
    static struct policy_settings settings;
    char path[DIR_PATH_MAX], message[POLICY_FILE_ERROR_MAX];
    const char *file = invocation->argument_count > 1 ? invocation->arguments[1] : NULL;
    const enum outcome outcome =
        file ? OUTCOME_SUCCESS : settings_source_path(invocation, settings_source_given(invocation), DIR_POLICY, path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const enum err err = policy_file_read(&settings, file ? file : path, message);
    if (err == ERR_NOT_FOUND && !file)
        return command_fail(invocation, OUTCOME_NOT_FOUND, "there is no %s: the defaults apply, see `comity policy show`", path);
    if (err != OK) return command_fail(invocation, command_outcome(err), "%s", message);
    check_print(invocation, file ? file : path, &settings);
    policy_file_free(&settings);
    return OUTCOME_SUCCESS;
}

static const struct command_form forms[] = {
    {"show", "", "", show, .means = "list"},
    {"check", "[FILE]", "", check},
    {0},
};

static const struct example examples[] = {
    {"Show the policy in force", "policy show"},
    {"Check the policy file after a change", "policy check"},
    {},
};

const struct command cmd_policy = {
    .name = "policy",
    .examples = examples,
    .forms = forms,
    .summary = "show a node's policy, with its defaults; check a policy file and report its errors",
    .details = "DIR/policy.yaml defines who may receive which data; without the file the defaults apply. A node reads the file\n"
               "when it starts, and refuses to start if it does not fully understand it. Later changes apply from\n"
               "`comity reload`. `show` and `check` read the files and need no running node; `check` exits 3 for an invalid file.\n"
               "comity-policy(5) is the manual.",
    .prints_json = true,
};
