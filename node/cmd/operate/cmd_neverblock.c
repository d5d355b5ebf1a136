/* comity never-block: shows which names and addresses never appear in blocking exports, and which list protects each. */
#include "node/base/dir.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/operate/neverblock_edit.h"
#include "node/cmd/operate/neverblock_make.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/neverblock/collect.h"
#include "node/neverblock/textlist.h"

#include <string.h>

/* --- list, reload --- */

static void rows_json(struct buf *out, const struct lists *lists) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_key(&json, "lists");
    json_out_array(&json);
    for (size_t i = 0; i < lists_count(lists); i++) {
        const struct lists_about *about = lists_about(lists, i);
        json_out_object(&json);
        json_out_keys(&json, KEY("name", about->name), KEY("action", about->refuses ? "refuse" : "flag"),
                      KEY("entries", about->entries));
        json_out_key(&json, "date");
        uint64_t date_ms = lists_date_ms(about);
        if (date_ms > 0)
            json_out_time(&json, date_ms);
        else
            json_out_null(&json);
        json_out_object_end(&json);
    }
    json_out_array_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
}

static void rows_text(struct buf *out, const struct lists *lists) {
    terminal_table("list 32, action 6, entries 9, date");
    for (size_t i = 0; i < lists_count(lists); i++) {
        const struct lists_about *about = lists_about(lists, i);
        char entries[HUMAN_BYTES];
        human_count(entries, about->entries);
        buf_put_format(out, "%s\t%s\t%s\t%s\n", about->name, about->refuses ? "refuse" : "flag", entries,
                       about->date[0] ? about->date : "-");
    }
}

/* Prints the never-block lists. With the verb `reload`, also saves them for the running node to use. */
static enum outcome list(const struct invocation *invocation) {
    const bool keep = strcmp(invocation->arguments[0], "reload") == 0;
    struct lists *lists = NULL;
    SCOPED struct buf out = {0};
    enum outcome outcome = neverblock_make(invocation, keep ? NEVERBLOCK_RELOAD : NEVERBLOCK_LOOK, &lists);
    if (outcome == OUTCOME_SUCCESS) (invocation->json ? rows_json : rows_text)(&out, lists);
    if (outcome == OUTCOME_SUCCESS && keep && !invocation->json)
        buf_put_text(&out, "A running node uses these lists from now on.\n");
    const bool entries = outcome == OUTCOME_SUCCESS && !keep && terminal_present();
    if (entries) buf_put_text(&out, "\nYour own entries:\n");
    command_print_buf(&out);
    lists_free(lists);
    return entries ? neverblock_show(invocation) : outcome;
}

/* --- check --- */

/* A parent domain that "block anyway" exempts, so that it may be blocked with all names below it. Empty: there is none. */
static struct bytes exempt_parent(const struct lists *lists, struct observable value) {
    const uint8_t *dot;
    while (value.kind == OBSERVABLE_DOMAIN && (dot = memchr(value.value.data, '.', value.value.size))) {
        value.value = bytes_of(dot + 1, (size_t)(value.value.data + value.value.size - dot - 1));
        const struct lists_verdict verdict = lists_judge(lists, value);
        if (verdict.word == LISTS_FREE && verdict.list[0]) return value.value;
    }
    return bytes_of(NULL, 0);
}

/* The lists that the running node uses; null if none runs. Without usable ones in DIR, it has those that come with the program. */
static struct lists *running_read(const struct invocation *invocation) {
    struct channel channel;
    struct lists *lists = NULL;
    if (control_connect(&channel, invocation->dir) != OK) return NULL;
    channel_close(&channel);
    return collect_made(&lists, invocation->dir) == OK || collect_shipped(&lists, invocation->dir) == OK ? lists : NULL;
}

/* `verdict` is that of the files, and `now` that of the running node. */
static void verdict_put(struct buf *out, bool json, const char *text, struct lists_verdict verdict, enum lists_word now,
                        struct bytes parent) {
    static const char *const words[] = {"free", "flagged", "stopped"};
    if (json) {
        struct json_out row = json_out_of(out);
        json_out_object(&row);
        json_out_keys(&row, KEY("value", text), KEY("verdict", words[verdict.word]),
                      verdict.list[0] ? KEY("list", verdict.list) : KEY_NIL("list"),
                      KEY("reload_needed", (bool)(now != verdict.word)));
        if (parent.size > 0) json_out_keys(&row, KEY("exempt_parent", parent));
        json_out_object_end(&row);
        json_out_line(&row);
    } else if (now != verdict.word) {
        buf_put_format(out, "%s: still %s in the running node; after `comity reload`: %s%s%s\n", text, words[now],
                       words[verdict.word], verdict.list[0] ? " by " : "", verdict.list);
    } else if (verdict.word == LISTS_FREE) {
        buf_put_format(out, "%s: free%s%s\n", text, verdict.list[0] ? ", \"block anyway\" in " : "", verdict.list);
    } else {
        buf_put_format(out, "%s: %s by %s\n", text, words[verdict.word], verdict.list);
        if (parent.size > 0)
            buf_put_format(out, "  but \"block anyway\" lets %.*s be blocked with all names below it\n", (int)parent.size,
                           (const char *)parent.data);
    }
}

static enum outcome check(const struct invocation *invocation) {
    struct lists *lists = NULL;
    struct arena arena = {0};
    SCOPED struct buf out = {0};
    bool stopped = false;
    enum outcome outcome = neverblock_make(invocation, NEVERBLOCK_LOOK, &lists);
    struct lists *running = outcome == OUTCOME_SUCCESS ? running_read(invocation) : NULL;
    for (size_t i = 1; outcome == OUTCOME_SUCCESS && i < invocation->argument_count; i++) {
        struct observable value;
        const char *reason = "", *text = invocation->arguments[i];
        if (textlist_value(&value, bytes_of_text(text), &arena, &reason) != OK) {
            outcome = command_usage(invocation, "%s: %s", text, reason);
            break;
        }
        struct lists_verdict verdict = lists_explain(lists, value);
        stopped = stopped || verdict.word == LISTS_STOPPED;
        verdict_put(&out, invocation->json, text, verdict, running ? lists_explain(running, value).word : verdict.word,
                    verdict.word == LISTS_STOPPED ? exempt_parent(lists, value) : bytes_of(NULL, 0));
    }
    command_print_buf(&out);
    arena_free(&arena);
    lists_free(running);
    lists_free(lists);
    return outcome == OUTCOME_SUCCESS && stopped ? OUTCOME_REFUSED : outcome;
}

static enum outcome show(const struct invocation *invocation) {
    return invocation->argument_count > 1 ? check(invocation) : neverblock_show(invocation);
}

static const struct command_form forms[] = {
    {"add", "VALUE...", "[--note TEXT]", neverblock_edit},
    {"remove", "VALUE...", "", neverblock_edit},
    {"list", "", "", list},
    {"show", "[VALUE...]", "", show},
    {"check", "VALUE...", "", check},
    {"reload", "", "", list},
    {0},
};

static const struct command_option options[] = {{"note", "TEXT", "why; it stands beside the value as a comment", "add"}, {0}};

static const struct example examples[] = {
    {"Never block the agency's own mail server and network", "never-block add mail.cert.example 192.0.2.128/26 --note 'our own'"},
    {"Take an entry out again", "never-block remove mail.cert.example"},
    {"List what no export may block", "never-block list"},
    {},
};

const struct command cmd_neverblock = {
    .name = "never-block",
    .examples = examples,
    .forms = forms,
    .summary = "manage the never-block list: names and addresses that no firewall, resolver or sensor gets",
    .details =
        "These lists stop a partner from making this agency block its own mail, a public resolver or an update server.\n"
        "`add` and `remove` change DIR/never-block.txt, with effect at all own nodes. '*.name' covers all names below it.\n"
        "`show` prints the entries of that file, or checks VALUEs. `list` counts the entries of all lists.\n"
        "That file can also exempt a value from all lists (\"block anyway: VALUE\"); `add` deletes that line.\n"
        "`never_block` in DIR/policy.yaml enables MISP warninglists.\n"
        "DIR/popular-names.txt replaces the built-in popular names. See comity-policy(5), section 6.1.\n"
        "`reload` reads all lists again, also for a running node; after a bad line it changes nothing and exits 3.\n"
        "`check` exits 3 if the files put one of the values on a list, and says if the running node needs a reload for that.\n"
        "Only the running node knows the addresses of linked partners: use\n"
        "`comity why ID export-blocking` or `comity status` for those.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
