/* comity hook: the programs and files that a node's news go to: list, check, run. */
#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/control/requests_processes.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/cli/setup.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/hook/folder_probe.h"
#include "node/hook/program.h"
#include "node/base/clock.h"
#include "node/base/dir.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define ASK_AGAIN_MS 100
#define PATIENCE_MS  60000

/* --- list --- */

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(
        out, document, "hooks",
        "name, kind, objects, withdrawals, calls, failed: calls_failed, writings, set aside: set_aside, last, problem", NULL,
        "There is no hook.\n");
}

static enum outcome list(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(HOOK, ask_verb, asked_text("list")), list_words);
}

static enum outcome show(const struct invocation *invocation) {
    return client_print_named(invocation, QUESTION(HOOK, ask_verb, asked_text("list")), "hooks");
}

/* --- check --- */

/* Returns null if everything that the hook needs exists. */
static const char *hook_problem(const struct hook *hook, bool hangs, char why[static 256]) {
    static struct program_paths paths;
    struct stat facts;
    char folder[HOOK_PATH_BYTES_MAX + 1];
    const bool has_folder = hook_folder_path(hook, folder);
    if (hangs) return snprintf(why, 256, "%.170s " FOLDER_HANGS_WORDS, folder), why;
    if (has_folder && (hook_folder_now(folder).number == 0 || access(folder, (hook->inward ? R_OK : W_OK) | X_OK) != 0)) {
        snprintf(why, 256, "%.180s: not a folder that this user can %s", folder, hook->inward ? "read" : "write to");
        return why;
    }
    for (size_t i = 0; i < hook->reads.count; i++)
        if (stat(hook->reads.words[i], &facts) != 0)
            return snprintf(why, 256, "reads: %.180s: %s", hook->reads.words[i], strerror(errno)), why;
    for (size_t i = 0; i < hook->writes.count; i++)
        if (stat(hook->writes.words[i], &facts) != 0)
            return snprintf(why, 256, "writes: %.180s: %s", hook->writes.words[i], strerror(errno)), why;
    return hook->command.count > 0 && program_paths(&paths, hook, why) != OK ? why : NULL;
}

static void hook_print(struct buf *out, struct json_out *json, const struct hook *hook, const char *problem) {
    if (!json) {
        buf_put_format(out, "%s: %s %s%s%s\n", hook->name,
                       hook->parcels ? (hook->inward ? "parcels from" : "parcels to")
                       : hook->file  ? hook->format->name
                                     : "calls",
                       hook->parcels ? hook->parcels
                       : hook->file  ? hook->file
                                     : hook->command.words[0],
                       problem ? ": " : "", problem ? problem : "");
        return;
    }
    json_out_map(json, KEY("name", hook->name), KEY("kind", hook_kind(hook)), KEY("problem", problem ? problem : ""));
}

static enum outcome check_print(const struct invocation *invocation, const struct hook_file *hooks) {
    struct buf out = {0};
    struct json_out json = json_out_of(&out);
    bool good = true, hangs[HOOKS_MAX];
    folder_probe(hooks, hangs);
    if (invocation->json) json_out_array(&json);
    for (size_t i = 0; i < hooks->count; i++) {
        char why[256];
        const char *problem = hook_problem(&hooks->hooks[i], hangs[i], why);
        hook_print(&out, invocation->json ? &json : NULL, &hooks->hooks[i], problem);
        good = good && !problem;
    }
    if (invocation->json) {
        json_out_array_end(&json);
        json_out_line(&json);
    } else {
        buf_put_format(&out, "%zu hook%s%s. A running node reads the file at `comity reload`, or when it starts again.\n",
                       hooks->count, hooks->count == 1 ? "" : "s",
                       good ? ", good" : ", the file is valid, but some paths that it names cannot be used");
    }
    command_print_buf(&out);
    buf_free(&out);
    return good ? OUTCOME_SUCCESS : OUTCOME_REFUSED;
}

static enum outcome check(const struct invocation *invocation) {
    const char *file = invocation->argument_count > 1 ? invocation->arguments[1] : NULL;
    struct buf text = {0};
    struct hook_file hooks = {0};
    char path[DIR_PATH_MAX];
    bool found;
    enum outcome outcome =
        file ? OUTCOME_SUCCESS : settings_source_path(invocation, settings_source_given(invocation), DIR_HOOKS, path);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_hooks(invocation, file ? file : path, &text, &hooks, &found);
    if (outcome == OUTCOME_SUCCESS && !found)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "there is no %s, so there are no hooks; comity-hooks(5) describes it",
                               file ? file : path);
    else if (outcome == OUTCOME_SUCCESS)
        outcome = check_print(invocation, &hooks);
    hook_file_free(&hooks);
    buf_free(&text);
    return outcome;
}

/* --- run --- */

struct row {
    uint64_t answered, objects, withdrawals;
    struct bytes problem;
    bool known, running;
};

struct row_search {
    const char *name;
    struct row *out;
};

static void row_read(void *context, struct bytes value) {
    const struct row_search *search = context;
    if (!bytes_equal_text(document_string(value, "name"), search->name)) return;
    *search->out = (struct row){.answered = document_number(value, "answered"),
                                .objects = document_number(value, "objects"),
                                .withdrawals = document_number(value, "withdrawals"),
                                .problem = document_string(value, "problem"),
                                .known = true,
                                .running = document_flag(value, "running")};
}

static enum outcome row_get(struct client *client, struct buf *document, const char *name, struct row *out) {
    buf_clear(document);
    enum outcome outcome = client_document(client, QUESTION(HOOK, ask_verb, asked_text("list")), document);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    struct row_search search = {name, out};
    *out = (struct row){0};
    document_each(bytes_of_buf(document), "hooks", row_read, &search);
    return out->known ? OUTCOME_SUCCESS
                      : command_fail(client->invocation, OUTCOME_NOT_FOUND,
                                     "%s: the running node has no such hook; `comity hook list` shows those that it has", name);
}

static enum outcome run_ask(struct client *client, const char *name, uint64_t *number) {
    return client_counts(client, QUESTION(HOOK, ask_named, asked_text("run"), asked_text(name)), NULL, NULL, number, 1);
}

static enum outcome run_tell(const struct invocation *invocation, const char *name, const struct row *row) {
    struct buf out = {0};
    if (row->problem.size > 0)
        return command_fail(invocation, OUTCOME_REFUSED, "%s: %.*s", name, (int)row->problem.size, (const char *)row->problem.data);
    buf_put_format(&out, "%s: done; %llu objects, %llu withdrawals so far\n", name, (unsigned long long)row->objects,
                   (unsigned long long)row->withdrawals);
    command_print_buf(&out);
    buf_free(&out);
    return OUTCOME_SUCCESS;
}

static enum outcome run_now(const struct invocation *invocation) {
    const char *name = invocation->arguments[1];
    struct client client;
    struct buf document = {0};
    struct row row;
    uint64_t number = 0, idle_ms = clock_monotonic_ms();
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = row_get(&client, &document, name, &row);
    if (outcome == OUTCOME_SUCCESS) outcome = run_ask(&client, name, &number);
    if (outcome == OUTCOME_SUCCESS) outcome = row_get(&client, &document, name, &row);
    while (outcome == OUTCOME_SUCCESS && row.answered < number) {
        if (row.running) idle_ms = clock_monotonic_ms();
        if (clock_monotonic_ms() - idle_ms > PATIENCE_MS) {
            outcome =
                command_fail(invocation, OUTCOME_INTERNAL, "%s: the hook process reported no result; see the node's log", name);
            break;
        }
        poll(NULL, 0, ASK_AGAIN_MS);
        outcome = row_get(&client, &document, name, &row);
    }
    if (outcome == OUTCOME_SUCCESS) outcome = run_tell(invocation, name, &row);
    client_close(&client);
    buf_free(&document);
    return outcome;
}

/* --- reload --- */

/* A missing program or folder keeps only its own hook from working; the operator is told. */
static void problems_say(const struct invocation *invocation, const struct hook_file *hooks) {
    bool hangs[HOOKS_MAX];
    folder_probe(hooks, hangs);
    for (size_t i = 0; i < hooks->count; i++) {
        char why[256];
        const char *problem = hook_problem(&hooks->hooks[i], hangs[i], why);
        if (problem) (void)command_fail(invocation, OUTCOME_SUCCESS, "%s: %s", hooks->hooks[i].name, problem);
    }
}

static void reload_tell(const struct invocation *invocation, uint64_t count, bool changed) {
    struct buf out = {0};
    if (invocation->json)
        buf_put_format(&out, "{\"hooks\":%llu,\"changed\":%s}\n", (unsigned long long)count, changed ? "true" : "false");
    else if (count == 0)
        buf_put_text(&out, changed ? "There are no hooks any more.\n" : "There are no hooks.\n");
    else
        buf_put_format(&out, changed ? "%llu hook%s active.\n" : "The file is unchanged: %llu hook%s active.\n",
                       (unsigned long long)count, count == 1 ? " is" : "s are");
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome reload_ask(struct client *client) {
    struct link_end end;
    struct told_reload told;
    const struct link_question question = {ASK(HOOK, ask_verb, asked_text("reload")), .timeout_ms = PATIENCE_MS,
                                           TOLD(told_reload, &told)};
    enum err err = link_ask(&client->link, &question, &end);
    if (err == ERR_TIMEOUT)
        return command_fail(client->invocation, OUTCOME_INTERNAL,
                            "the file was accepted, but no hook process started with it within %d s: the node's log says why",
                            PATIENCE_MS / 1000);
    enum outcome outcome = client_ended(client, err, &end);
    if (outcome == OUTCOME_SUCCESS) reload_tell(client->invocation, told.hooks, told.changed);
    return outcome;
}

/* This reload reads the directory's file, which with `run --config` is only a copy. */
static void original_tell(const struct invocation *invocation) {
    char path[DIR_PATH_MAX], own[DIR_PATH_MAX];
    if (settings_source_path(invocation, NULL, DIR_HOOKS, path) == OUTCOME_SUCCESS &&
        dir_path(own, invocation->dir, DIR_HOOKS) == OK && strcmp(path, own) != 0)
        (void)command_fail(invocation, OUTCOME_SUCCESS, "note: a change of %s takes `comity reload`", path);
}

/* The file is looked at here first, where what is wrong with it can be said without a running node. */
static enum outcome reload(const struct invocation *invocation) {
    struct buf text = {0};
    struct hook_file hooks;
    struct client client;
    bool found;
    enum outcome outcome = setup_hooks(invocation, NULL, &text, &hooks, &found);
    if (outcome == OUTCOME_SUCCESS) {
        problems_say(invocation, &hooks);
        original_tell(invocation);
        outcome = client_open(&client, invocation);
        if (outcome == OUTCOME_SUCCESS) outcome = reload_ask(&client);
        client_close(&client);
    }
    hook_file_free(&hooks);
    buf_free(&text);
    return outcome;
}

static const struct command_form forms[] = {
    {"list", "", "", list},       {"show", "NAME", "", show}, {"check", "[FILE]", "", check},
    {"run", "NAME", "", run_now}, {"reload", "", "", reload}, {0},
};

static const struct example examples[] = {
    {"Check a file of hooks before the node uses it", "hook check hooks.yaml"},
    {},
};

const struct command cmd_hook = {
    .name = "hook",
    .examples = examples,
    .forms = forms,
    .summary = "manage hooks, which call programs and write files when objects arrive or are withdrawn",
    .details =
        "DIR/hooks.yaml defines the hooks; see comity-hooks(5). A node reads the file when it starts, and on `reload`. If\n"
        "the file has any error, `reload` changes nothing and exits 3. Otherwise running programs get 10 seconds to finish,\n"
        "and every hook resumes at its position. `list` shows each hook's activity and its last problem. `check` reports\n"
        "errors in the file and in the paths that it names, and needs no running node. `run` triggers one hook immediately,\n"
        "and exits 3 if the hook failed.",
    .prints_json = true,
};
