/* comity policy: which policy a directory's node has, and whether a policy file is one. */
#include "node/cmd/cli/cmd.h"
#include "node/formats/json/document_map.h"
#include "node/base/dir.h"
#include "node/engine/policy/policy_file.h"
#include "node/formats/yaml/yaml_table.h"
#include "node/cmd/cli/setup.h"

#include <string.h>

static enum outcome show(const struct invocation *invocation) {
    static struct policy_settings settings;
    struct buf out = {0};
    bool found;
    enum outcome outcome = setup_policy(invocation, &settings, &found);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_keys(&json, found ? KEY("file", DIR_POLICY) : KEY_NIL("file"));
        yaml_table_write(&json, policy_table(), &settings, false);
        json_out_object_end(&json);
        json_out_line(&json);
    } else {
        buf_put_format(&out, "# The policy of the node in %s: %s.\n", invocation->dir,
                       found ? "the settings of " DIR_POLICY ", and the defaults for the rest"
                             : "the defaults; there is no " DIR_POLICY);
        if (!settings.green_to_communities) buf_put_text(&out, "# No communities: TLP:GREEN may go to every pinned agency.\n");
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

static void check_print(const struct invocation *invocation, const char *path, const struct policy_settings *settings) {
    struct buf out = {0}, strangers = {0};
    bool node = dir_state(invocation->dir) == DIR_NODE;
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_keys(&json, KEY("good", (bool)true), KEY("agencies", settings->agency_count));
        json_out_key(&json, "not_pinned");
        json_out_array(&json);
        if (node) strangers_list(invocation, settings, &json, NULL);
        json_out_array_end(&json);
        json_out_object_end(&json);
        json_out_line(&json);
    } else {
        buf_put_format(&out, "%s is valid. A running node reads it when it starts again.\n", path);
        if (node && strangers_list(invocation, settings, NULL, &strangers) > 0)
            buf_put_format(&out, "Not pinned in %s:%.*s\n", invocation->dir, (int)strangers.size, (const char *)strangers.data);
    }
    command_print_buf(&out);
    buf_free(&out);
    buf_free(&strangers);
}

static enum outcome check(const struct invocation *invocation) {
    static struct policy_settings settings;
    char path[DIR_PATH_MAX], message[POLICY_FILE_ERROR_MAX];
    const char *file = invocation->argument_count > 1 ? invocation->arguments[1] : NULL;
    enum err err = file ? OK : dir_path(path, invocation->dir, DIR_POLICY);
    if (err == OK) err = policy_file_read(&settings, file ? file : path, message);
    if (err == ERR_NOT_FOUND && !file)
        return command_fail(invocation, OUTCOME_NOT_FOUND, "there is no %s: the defaults apply, see `comity policy show`", path);
    if (err != OK) return command_fail(invocation, command_outcome(err), "%s", message);
    check_print(invocation, file ? file : path, &settings);
    policy_file_free(&settings);
    return OUTCOME_SUCCESS;
}

static const struct command_verb verbs[] = {{"show", "", show}, {"check", "[FILE]", check}, {0}};

const struct command cmd_policy = {
    .name = "policy",
    .synopsis = "show | check [FILE]",
    .summary = "show a node's policy, with its defaults; check a policy file and report its errors",
    .details = "DIR/policy.yaml defines who may receive which data; without the file the defaults apply. A node reads the file\n"
               "when it starts, and refuses to start if it does not fully understand it. Later changes apply from the next\n"
               "start. `show` and `check` read the files and need no running node; `check` exits 3 for an invalid file.\n"
               "comity-policy(5) is the manual.",
    .prints_json = true,
    .verbs = verbs,
};
