#include "node/cmd/query/rule_export.h"

#include "node/base/clock.h"
#include "node/base/outfile.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/query/rule_judges.h"
#include "node/cmd/query/rule_list.h"
#include "node/cmd/query/yara_child.h"
#include "node/control/fetch_wire.h"
#include "node/control/requests_objects.h"
#include "node/export/export.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/blockable.h"
#include "node/cmd/query/since_option.h"

#include <inttypes.h>
#include <string.h>

#define TOLD_MAX 20 /* rules that are left out, on text output */

struct work {
    const struct invocation *invocation;
    const struct rule_format *format;
    struct ruleset set;
    struct jsontree tree;
    struct buf status, conditions;
    uint64_t withheld, waiting, idle; /* idle: revoked, benign, or not in force */
};

/* --- the rules --- */

static enum err answer_take(void *context, const struct answer *answer) {
    struct work *work = context;
    const struct item *item = &answer->item;
    struct rule rule;
    const bool timely = verdict_in_time(VERDICT_REPORTED, answer->blockable.from_ms, answer->blockable.until_ms, clock_wall_ms()) ==
                        VERDICT_REPORTED;
    if (answer->problem || item->revoked || !timely || blockable_benign(item->text)) {
        work->idle++;
        return OK;
    }
    if (!rule_of_item(&rule, &work->tree, item)) return ERR_MEMORY; /* the engine has read it */
    buf_clear(&work->conditions);
    export_conditions_line(&work->conditions, item->marks);
    const struct ruleset_entry entry = {.author = answer->author,
                                        .id = item->id,
                                        .pattern = rule.pattern,
                                        .conditions = bytes_of_buf(&work->conditions),
                                        .label = markrefs_label_of(item, answer->tlp),
                                        .own = bytes_equal(answer->author, document_string(bytes_of_buf(&work->status), "agency"))};
    return work->conditions.failed ? ERR_MEMORY : ruleset_add(&work->set, &entry);
}

static void waiting_count(void *context, struct bytes row) {
    struct work *work = context;
    work->waiting +=
        rule_row_waits(row) && bytes_equal_text(document_string(row, "language"), rule_language_name(work->format->language));
}

static enum outcome rules_take(struct work *work, const struct ask_feed *ask) {
    struct client client;
    struct client_answers answers = {&client, answer_take, work};
    struct bytes done;
    struct feed_end end = {0};
    enum outcome outcome = client_open(&client, work->invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document(&client, QUESTION(STATUS, ask_nothing), &work->status);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&client, QUESTION_OF(FEED, ask_feed, ask), client_answer, &answers, &done);
    if (outcome == OUTCOME_SUCCESS && !feed_end_read(&end, done)) outcome = client_lost(&client, ERR_FORMAT);
    work->withheld = end.withheld;
    if (outcome == OUTCOME_SUCCESS && !command_has(work->invocation, "quiet"))
        outcome = rule_list_each(&client, waiting_count, work);
    client_close(&client);
    return outcome;
}

static enum tlp label_written(const struct ruleset *set) {
    enum tlp label = TLP_CLEAR;
    for (const struct ruleset_entry *entry = set->entries; entry < set->entries + set->count; entry++)
        if (ruleset_entry_written(entry)) label = tlp_stricter(label, entry->label.tlp);
    return label;
}

static enum outcome file_write(struct work *work) {
    const char *path = command_value(work->invocation, "out"), *config = command_value(work->invocation, "test-with");
    char why[RULE_WHY_BYTES] = "";
    struct outfile file = {.fd = -1};
    SCOPED struct buf text = {0};
    enum err err = ruleset_join(&work->set);
    if (err == OK && work->set.language == RULE_YARA) err = rule_judge_yara(&work->set, why);
    if (err == OK && config) err = rule_judge_suricata(&work->set, config, why);
    if (why[0]) return command_fail(work->invocation, OUTCOME_REFUSED, "%s; nothing was written", why);
    if (err == OK) ruleset_put(&text, &work->set);
    if (err == OK) err = buf_result(&text);
    if (err == OK && !path) command_print(bytes_of_buf(&text));
    if (err == OK && path) err = outfile_open_path(&file, path);
    if (err == OK && path) err = outfile_write(&file, bytes_of_buf(&text));
    outfile_label(&file, label_written(&work->set));
    if (err == OK) err = outfile_place(&file);
    outfile_drop(&file);
    command_show();
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(work->invocation, command_outcome(err), "%s: %s; the old file is unchanged",
                        path ? path : "standard output", err_text(err));
}

/* --- the report --- */

struct counts {
    uint64_t written, doubles, renamed, faults[RULE_NEVER + 1];
};

static struct counts counts_of(const struct ruleset *set) {
    struct counts counts = {0};
    for (const struct ruleset_entry *entry = set->entries; entry < set->entries + set->count; entry++) {
        counts.written += ruleset_entry_written(entry);
        counts.renamed += ruleset_entry_written(entry) && entry->renamed;
        counts.doubles += entry->repeats && entry->fault.kind == RULE_FITS;
        counts.faults[entry->fault.kind]++;
    }
    return counts;
}

static const char *fault_name(const struct rule_fault *fault) { return fault->kind == RULE_NEVER ? "never" : "broken"; }

static void report_text(const struct work *work, struct counts counts) {
    const struct invocation *invocation = work->invocation;
    uint64_t left = counts.faults[RULE_BROKEN] + counts.faults[RULE_NEVER], told = 0;
    command_fail(invocation, OUTCOME_SUCCESS,
                 "%" PRIu64 " rules written, %" PRIu64 " of them under another name or id; %" PRIu64 " duplicates", counts.written,
                 counts.renamed, counts.doubles);
    if (work->waiting > 0)
        command_fail(invocation, OUTCOME_SUCCESS, "%" PRIu64 " rules of partners wait for a release: `comity rule list --waiting`",
                     work->waiting);
    if (work->withheld > 0)
        command_fail(invocation, OUTCOME_SUCCESS,
                     "withheld by policy or quarantine: %" PRIu64 " rules; `comity why ID %s` shows why", work->withheld,
                     policy_exit_name(POLICY_BLOCKING));
    if (work->idle > 0)
        command_fail(invocation, OUTCOME_SUCCESS, "left out %" PRIu64 ": revoked, benign or not in force", work->idle);
    for (const struct ruleset_entry *entry = work->set.entries; entry < work->set.entries + work->set.count; entry++)
        if (entry->fault.kind != RULE_FITS && told++ < TOLD_MAX)
            command_fail(invocation, OUTCOME_SUCCESS, "left out %.*s of %.*s: %s [%s]", (int)entry->id.size,
                         (const char *)entry->id.data, (int)entry->author.size, (const char *)entry->author.data, entry->fault.why,
                         fault_name(&entry->fault));
    if (left > TOLD_MAX) command_fail(invocation, OUTCOME_SUCCESS, "left out %" PRIu64 " more; --json lists all", left - TOLD_MAX);
}

static void report_json(const struct work *work, struct counts counts) {
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    json_out_object(&json);
    json_out_keys(&json, KEY("format", work->format->name), KEY("objects", work->set.count + work->idle),
                  KEY("written", counts.written), KEY("doubles", counts.doubles), KEY("renamed", counts.renamed),
                  KEY("kept_back", work->withheld), KEY("held", work->waiting));
    json_out_key(&json, "left_out");
    json_out_map(&json, KEY("broken", counts.faults[RULE_BROKEN]), KEY("never", counts.faults[RULE_NEVER]),
                 KEY("not-in-force", work->idle));
    json_out_key(&json, "faults");
    json_out_array(&json);
    for (const struct ruleset_entry *entry = work->set.entries; entry < work->set.entries + work->set.count; entry++)
        if (entry->fault.kind != RULE_FITS)
            json_out_map(&json, KEY("id", entry->id), KEY("author", entry->author), KEY("kind", fault_name(&entry->fault)),
                         KEY("reason", entry->fault.why));
    json_out_array_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
    command_print_buf(&out);
}

/* --- the command line --- */

static enum outcome options_read(const struct work *work, struct ask_feed *ask) {
    static const char *const own[] = {"out", "tlp-max", "from", "filter", "since", "subscription", "reason", "quiet", "test-with"};
    const struct invocation *invocation = work->invocation;
    const char *subscription = command_value(invocation, "subscription");
    for (size_t i = 0; i < invocation->given_count; i++) {
        const char *name = invocation->command->options[invocation->given[i].option].name;
        bool known = work->format->language == RULE_YARA && strcmp(name, "external") == 0;
        for (size_t k = 0; k < countof(own) - (work->format->language != RULE_SURICATA); k++) known |= strcmp(name, own[k]) == 0;
        if (!known) return command_usage(invocation, "--%s is not for %s", name, work->format->name);
    }
    for (size_t i = 0; command_value_at(invocation, "external", i); i++) {
        const char *definition = command_value_at(invocation, "external", i), *problem = yara_child_declare(definition);
        if (problem) return command_usage(invocation, "--external %s: %s", definition, problem);
    }
    if (invocation->json && !command_has(invocation, "out"))
        return command_usage(invocation, "--json prints the report: give --out PATH for the export itself");
    *ask = (struct ask_feed){.type = bytes_of_text("indicator"),
                             .author = asked_text(command_value(invocation, "from")),
                             .exit = POLICY_BLOCKING,
                             .subscription = bytes_of_text(subscription ? subscription : ""),
                             .rules = work->format->language};
    const enum outcome outcome = since_filter(invocation, &ask->filter);
    return outcome == OUTCOME_SUCCESS ? dealing_label(invocation, "tlp-max", &ask->tlp_max) : outcome;
}

enum outcome rule_export(const struct invocation *invocation, const struct rule_format *format) {
    struct work work = {invocation, format,
                        .set = {.language = format->language, .any_setting = command_has(invocation, "test-with")}};
    struct ask_feed ask;
    if (jsontree_init(&work.tree) != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome = options_read(&work, &ask);
    if (outcome == OUTCOME_SUCCESS) outcome = rules_take(&work, &ask);
    if (outcome == OUTCOME_SUCCESS) outcome = file_write(&work);
    if (outcome == OUTCOME_SUCCESS && !command_has(invocation, "quiet"))
        (invocation->json ? report_json : report_text)(&work, counts_of(&work.set));
    ruleset_free(&work.set);
    jsontree_free(&work.tree);
    buf_free(&work.status);
    buf_free(&work.conditions);
    return outcome;
}
