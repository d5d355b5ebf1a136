/* comity config: shows, gets and sets the settings of comity.yaml. */
#include "node/access/access_files.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/text/suggestion.h"
#include "node/cmd/operate/low_port.h"
#include "node/config/config_edit.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/cmd/agency/place.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

static enum outcome field_find(const struct invocation *invocation, const char *name, const struct yaml_field **out) {
    const struct yaml_table *table = config_table();
    struct suggestion meant = {.typed = bytes_of_text(name)};
    *out = config_field(name);
    if (*out) return OUTCOME_SUCCESS;
    char section[512] = "";
    for (size_t i = 0; i < table->count; i++) {
        const char *known = table->fields[i].name;
        const size_t used = strlen(section);
        suggestion_offer(&meant, "", known);
        if (strncmp(known, name, strlen(name)) == 0 && known[strlen(name)] == '.')
            snprintf(section + used, sizeof section - used, "%s%s", used > 0 ? ", " : "", known);
    }
    if (*section) return command_fail(invocation, OUTCOME_NOT_FOUND, "'%s' has several settings: %s", name, section);
    return command_fail(invocation, OUTCOME_NOT_FOUND, "there is no setting '%s'%s; `comity config show` lists them", name,
                        meant.text);
}

/* --- show, get --- */

/* `only`: null for all settings. */
static void values_put(struct buf *out, const struct invocation *invocation, const struct yaml_node *values,
                       const struct yaml_field *only) {
    struct json_out json = json_out_of(out);
    if (invocation->json) json_out_object(&json);
    for (const struct yaml_node *node = values->first; node; node = node->next) {
        if (only && strcmp(only->name, node->key) != 0) continue;
        if (invocation->json) {
            json_out_key(&json, node->key);
            json_out_text(&json, node->text);
        } else if (only) {
            buf_put_format(out, "%s\n", node->text);
        } else {
            buf_put_format(out, "%-20s%s\n", node->key, node->text[0] ? node->text : "\"\"");
        }
    }
    if (invocation->json) json_out_object_end(&json);
    if (invocation->json) json_out_line(&json);
}

/* With a NAME, `show` also says what the setting is for; `get` prints the value alone. */
static enum outcome values_print(const struct invocation *invocation, bool explained) {
    terminal_data();
    const struct yaml_field *only = NULL;
    struct config config;
    struct yaml_tree values;
    SCOPED struct buf out = {0};
    char path[DIR_PATH_MAX];
    enum outcome outcome =
        invocation->argument_count > 1 ? field_find(invocation, invocation->arguments[1], &only) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = settings_source_config(invocation, &config, path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const enum err err = config_values(&values, &config);
    if (err == OK && explained && only && only->about && !invocation->json) buf_put_format(&out, "# %s\n", only->about);
    if (err == OK) values_put(&out, invocation, values.root, only);
    command_print_buf(&out);
    yaml_tree_free(&values);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "%s: %s", path, err_text(err));
}

static enum outcome show(const struct invocation *invocation) { return values_print(invocation, true); }
static enum outcome get(const struct invocation *invocation) { return values_print(invocation, false); }

/* --- set --- */

struct change {
    char path[DIR_PATH_MAX];
    struct buf text;
    mode_t mode;
    bool changed;
    bool backup; /* a backup folder was named */
    struct config config;
};

/* The node only reads the settings of `run --config`, and would overwrite a changed copy. A link, too, is somebody else's file. */
static enum outcome file_read(const struct invocation *invocation, struct change *change) {
    char own[DIR_PATH_MAX];
    struct stat facts;
    const enum outcome outcome = settings_source_path(invocation, settings_source_given(invocation), DIR_CONFIG, change->path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const bool outside = dir_path(own, invocation->dir, DIR_CONFIG) != OK || strcmp(own, change->path) != 0;
    if (!outside && lstat(own, &facts) != 0) return setup_absent(invocation, OUTCOME_REFUSED);
    if (outside || S_ISLNK(facts.st_mode))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "this node takes its settings from %s%s: edit that file, then `comity check-config`",
                            outside ? "" : "the target of the link ", change->path);
    change->mode = facts.st_mode & 0777;
    const enum err err = dir_read_path(&change->text, own, YAML_TREE_BYTES_MAX);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, command_outcome(err), "%s: %s", own, err_text(err));
}

static enum outcome pair_set(const struct invocation *invocation, struct change *change, const char *name, const char *value) {
    const struct yaml_field *field;
    char message[CONFIG_ERROR_TEXT_MAX];
    const enum outcome outcome = field_find(invocation, name, &field);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    value = place_typed((char[PLACE_TYPED_BYTES]){}, field->name, value);
    change->backup |= strcmp(field->name, "backup.folder") == 0 && *value;
    if (config_edit(&change->text, change->path, field, value, message) == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "%s\nNothing was changed.", message);
}

/* What would keep the node from starting. */
static enum outcome text_check(const struct invocation *invocation, const struct change *change, struct config *config) {
    char message[CONFIG_ERROR_TEXT_MAX];
    struct card_file own;
    unsigned port;
    if (config_parse(config, bytes_of_buf(&change->text), change->path, message) != OK)
        return command_fail(invocation, OUTCOME_REFUSED, "%s\nNothing was changed.", message);
    const char *setting = low_port_setting(config, &port);
    if (setting)
        return command_fail(invocation, OUTCOME_REFUSED,
                            "%s: the node's user may not open port %u: choose one from 1024 on.\nNothing was changed.", setting,
                            port);
    if (dir_state(invocation->dir) != DIR_NODE) return OUTCOME_SUCCESS;
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS && strcmp(own.card.agency.name, config->agency_name) != 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "agency: the name is %s, as in the signed card.\nNothing was changed.",
                               own.card.agency.name);
    card_file_free(&own);
    return outcome;
}

static enum outcome file_change(const struct invocation *invocation, struct change *change) {
    SCOPED struct buf before = {0};
    enum outcome outcome = file_read(invocation, change);
    buf_put(&before, bytes_of_buf(&change->text));
    for (size_t i = 1; outcome == OUTCOME_SUCCESS && i < invocation->argument_count; i += 2)
        outcome = pair_set(invocation, change, invocation->arguments[i], invocation->arguments[i + 1]);
    if (outcome == OUTCOME_SUCCESS) outcome = text_check(invocation, change, &change->config);
    change->changed = !bytes_equal(bytes_of_buf(&before), bytes_of_buf(&change->text));
    if (outcome != OUTCOME_SUCCESS || !change->changed) return outcome;
    const enum err err = dir_write(invocation->dir, DIR_CONFIG, bytes_of_buf(&change->text), change->mode);
    return err == OK ? outcome : command_fail(invocation, command_outcome(err), "%s: %s", change->path, err_text(err));
}

/* A node reads the file only when it starts, and writes its lock file then. */
static bool restart_needed(const struct invocation *invocation, const struct change *change) {
    struct channel channel;
    if (control_connect(&channel, invocation->dir) != OK) return false;
    channel_close(&channel);
    return change->changed || settings_source_newer(invocation->dir);
}

static void change_print(const struct invocation *invocation, const struct change *change) {
    const bool restart = restart_needed(invocation, change);
    SCOPED struct buf out = {0};
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_keys(&json, KEY("changed", change->changed), KEY("restart_needed", restart));
        json_out_object_end(&json);
        json_out_line(&json);
    } else {
        buf_put_format(&out, "%s %s.\n", change->path, change->changed ? "is changed" : "says so already");
        const bool guided = change->backup && terminal_present();
        if (guided) place_backup_prepare(&out, invocation->dir, change->config.backup_folder);
        if (restart)
            buf_put_text(&out, "The node needs a restart: `systemctl restart comity`, or `comity stop` and `comity run "
                               "--background`.\n");
        else if (change->changed)
            buf_put_text(&out, "The node reads it at its next start.\n");
        if (guided) buf_put_text(&out, "It then backs up every hour. To see that it works: comity backup --now\n");
    }
    command_print_buf(&out);
}

static enum outcome set(const struct invocation *invocation) {
    struct change change = {0};
    int lock = -1;
    if (invocation->argument_count % 2 == 0)
        return command_usage(invocation, "%s has no value; '' stands for none",
                             invocation->arguments[invocation->argument_count - 1]);
    enum outcome outcome = setup_owner(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const enum err err = access_hold(&lock, invocation->dir, true);
    if (err == ERR_NOT_FOUND) return setup_absent(invocation, OUTCOME_REFUSED);
    if (err != OK) return command_fail(invocation, command_outcome(err), "%s: %s", invocation->dir, err_text(err));
    outcome = file_change(invocation, &change);
    access_let_go(&lock);
    if (outcome == OUTCOME_SUCCESS) change_print(invocation, &change);
    buf_free(&change.text);
    return outcome;
}

static const struct command_form forms[] = {
    {"show", "[NAME]", "", show, .means = "list"},
    {"get", "NAME", "", get},
    {"set", "NAME VALUE...", "", set, .means = "change"},
    {0},
};

static const struct example examples[] = {
    {"List the node's settings", "config show"},
    {"Change a setting", "config set log_level info"},
    {},
};

const struct command cmd_config = {
    .name = "config",
    .examples = examples,
    .forms = forms,
    .summary = "show and change this node's settings",
    .details =
        "  comity config set backup.folder /mnt/backup\n"
        "`show` lists the settings of the next start, with their defaults; with a NAME it explains that one.\n"
        "`set` changes DIR/comity.yaml and keeps its comments. It writes nothing that is invalid, and says if the node needs\n"
        "a restart. Give settings that belong together in one call: set web.certificate FILE web.key FILE.\n"
        "It does not change the settings of `run --config`. `comity policy` shows the rules for sharing.",
    .prints_json = true,
};
