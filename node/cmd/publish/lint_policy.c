#include "node/cmd/publish/lint_policy.h"

#include "gossip/policy/policy.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/base/log.h"
#include "node/cmd/publish/budget_options.h"
#include "node/cmd/publish/input_format.h"
#include "node/cmd/publish/preview.h"
#include "node/formats/account.h"
#include "node/formats/table/survey.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/publish/source.h"
#include "node/cmd/publish/table_options.h"
#include "node/engine/base/policy/policy_file.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define READERS_MAX   64
#define LISTED_MAX    20 /* the most refusals that are listed without --verbose */
#define OBJECTS_BYTES (64 * 1024 * 1024)

struct linting {
    const struct invocation *invocation;
    struct policy_settings settings;
    struct derived derived;
    struct survey survey;
    struct layouts layouts;
    struct account account;
    char names[READERS_MAX][POLICY_NAME_BYTES];
    size_t name_count;
    bool to_all;
    uint64_t now_ms, allowed, refused, listed, left_out;
    struct buf out;
};

/* --- the report on an object --- */

static void object_json(struct linting *linting, const struct intake_place *place, struct bytes id, bool allow, struct bytes rule,
                        struct bytes reason) {
    struct json_out json = json_out_of(&linting->out);
    if (linting->out.size > OBJECTS_BYTES) {
        linting->left_out++;
        return;
    }
    json.comma = linting->out.size > 0;
    json_out_object(&json);
    json_out_key(&json, "allowed");
    json_out_bool(&json, allow);
    json_out_key(&json, "line");
    json_out_uint(&json, place->line);
    json_out_key(&json, "id");
    json_out_string(&json, id);
    json_out_key(&json, "rule");
    json_out_string(&json, rule);
    json_out_key(&json, "reason");
    json_out_string(&json, reason);
    json_out_object_end(&json);
}

static void object_tell(struct linting *linting, const struct intake_place *place, struct bytes id, bool allow, struct bytes rule,
                        struct bytes reason) {
    char safe_id[512], safe_rule[128], safe_reason[1024];
    const char *sound = place->sound ? place->sound : account_reason_of(rule);
    if (!allow && !account_refusal(&linting->account, sound, command_has(linting->invocation, "edition"))) return;
    *(allow ? &linting->allowed : &linting->refused) += 1;
    if (linting->invocation->json) {
        object_json(linting, place, id, allow, rule, reason);
        return;
    }
    if (allow) return;
    if (linting->listed == LISTED_MAX && !command_has(linting->invocation, "verbose")) {
        linting->left_out++;
        return;
    }
    linting->listed++;
    log_escape(safe_id, sizeof safe_id, id);
    log_escape(safe_rule, sizeof safe_rule, rule);
    log_escape(safe_reason, sizeof safe_reason, reason);
    buf_put_format(&linting->out, "refused: line %" PRIu64 "%s%s: %s%s%s%s\n", place->line, *safe_id ? ", " : "", safe_id,
                   safe_reason, *safe_rule ? " [" : "", safe_rule, *safe_rule ? "]" : "");
    command_print_buf(&linting->out);
}

/* --- one object --- */

/* Checks each reader in turn. As at a node, the object is refused if any reader may not have it. */
static void decide(const struct linting *linting, const struct item *item, struct verdict *verdict) {
    struct marks marks;
    struct policy_object object = {
        .tlp = item->tlp, .valid_until_ms = item->valid_until_ms, .id = item->id, .type = item->type, .marks = &marks};
    struct policy_context context = {.settings = &linting->settings, .now_ms = linting->now_ms};
    if (marks_decode(&marks, item->marks) != OK) object.tlp = TLP_NONE;
    if (item->marks.size == 0) object.marks = NULL;
    for (size_t i = 0; i < linting->name_count; i++) {
        const char *name = linting->names[i];
        struct policy_reader reader = {
            .exit = POLICY_PUBLISH, .name = name, .recipients = linting->name_count, .named = !linting->to_all};
        reader.agency = policy_settings_agency(&linting->settings, name);
        /* only a running node knows which keys (ML-KEM, pre-shared) partners have, so assume all of them */
        reader.strength = reader.strength_there = STRENGTH_ALL;
        policy_decide(verdict, &object, &reader, &context);
        if (!verdict->allow) return;
    }
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct linting *linting = context;
    struct verdict verdict = {.rule = ""};
    SCOPED struct buf references = {0};
    char reason[DERIVED_REASON_BYTES];
    const char *rule = derived_refuses(&linting->derived, item, place, &references, reason);
    if (!rule) decide(linting, item, &verdict);
    object_tell(linting, place, item->id, !rule && verdict.allow, bytes_of_text(rule ? rule : verdict.rule),
                bytes_of_text(rule ? reason : verdict.reason));
    return OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    object_tell(context, place, bytes_of_text(id ? id : ""), false, bytes_of(NULL, 0), bytes_of_text(reason));
}

static bool on_containers(void *context) { return derived_containers(&((struct linting *)context)->derived); }

/* --- the readers --- */

static enum outcome name_add(struct linting *linting, struct bytes name) {
    char safe[256];
    log_escape(safe, sizeof safe, name);
    if (name.size == 0 || name.size >= POLICY_NAME_BYTES || memchr(name.data, ':', name.size) || memchr(name.data, ' ', name.size))
        return command_usage(linting->invocation,
                             "--policy takes names of agencies only, and '%s' is not one: groups are known to a running node",
                             safe);
    if (linting->name_count == READERS_MAX)
        return command_usage(linting->invocation, "--policy takes at most %d agencies", READERS_MAX);
    memcpy(linting->names[linting->name_count], name.data, name.size);
    linting->names[linting->name_count++][name.size] = 0;
    return OUTCOME_SUCCESS;
}

/* --to-all means all agencies that the policy file declares. */
static enum outcome readers_find(struct linting *linting, const struct audience_request *request) {
    enum outcome outcome = OUTCOME_SUCCESS;
    linting->to_all = request->to_all;
    for (size_t i = 0; request->to_all && i < linting->settings.agency_count && outcome == OUTCOME_SUCCESS; i++)
        outcome = name_add(linting, bytes_of_text(linting->settings.agencies[i].name));
    for (const char *at = request->to_all ? NULL : request->to, *end; at && outcome == OUTCOME_SUCCESS;
         at = *end ? end + 1 : NULL) {
        end = at + strcspn(at, ",");
        outcome = name_add(linting, bytes_of(at, (size_t)(end - at)));
    }
    if (outcome == OUTCOME_SUCCESS && linting->name_count == 0)
        outcome = command_usage(linting->invocation, "the policy file declares no agency: name the recipients with --to");
    return outcome;
}

/* --- the file --- */

static void on_leave_out(void *context, const struct intake_place *place, const char *reason, uint64_t count) {
    (void)place;
    left_out_add(&((struct linting *)context)->account.left, reason, count);
}

static void report(struct linting *linting, enum intake_format format, bool complete) {
    struct buf out = {0};
    struct json_out json = json_out_of(&out);
    if (!linting->invocation->json) {
        if (linting->left_out > 0)
            buf_put_format(&out, "... and %" PRIu64 " more refusals; --verbose lists all\n", linting->left_out);
        account_text(&out, &linting->account);
        buf_put_format(&out, "%" PRIu64 " could be published, %" PRIu64 " would be refused (%s). No node was asked.\n",
                       linting->allowed, linting->refused, intake_format_name(format));
        command_print_buf(&out);
        buf_free(&out);
        return;
    }
    json_out_object(&json);
    json_out_key(&json, "allowed");
    json_out_uint(&json, linting->allowed);
    json_out_key(&json, "refused");
    json_out_uint(&json, linting->refused);
    json_out_key(&json, "complete");
    json_out_bool(&json, complete);
    json_out_key(&json, "format");
    json_out_text(&json, intake_format_name(format));
    account_json(&json, &linting->account);
    json_out_key(&json, "objects");
    json_out_array(&json);
    if (linting->out.size > 0) json_out_raw(&json, bytes_of_buf(&linting->out));
    json_out_array_end(&json);
    json_out_key(&json, "objects_left_out");
    json_out_uint(&json, linting->left_out);
    json_out_object_end(&json);
    json_out_line(&json);
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome lint(struct linting *linting, struct intake_options *options, struct column_choices *columns,
                         const char *path) {
    int fd;
    struct source source;
    enum intake_format format = INTAKE_AUTO;
    enum outcome outcome = setup_input(linting->invocation, path, &fd);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = source_open(&source, fd, bytes_of(NULL, 0), linting->invocation);
    struct marks marks;
    if (err == OK && !source_apply(&source, path, options, &marks, columns)) err = ERR_FORMAT;
    if (err != OK)
        outcome = command_fail(linting->invocation, command_outcome(err), "%s: %s", path, source.reason);
    else
        outcome = preview(&linting->derived, &linting->survey, linting->invocation, options, &source, path, false);
    if (outcome == OUTCOME_SUCCESS) {
        err = intake_read(options, source_input(&source), &format);
        report(linting, format, err == OK);
        if (err == ERR_MEMORY || err == ERR_IO)
            outcome = command_fail(linting->invocation, OUTCOME_INTERNAL, "reading %s: %s", path, err_text(err));
        if (outcome == OUTCOME_SUCCESS && (err != OK || linting->refused > 0)) outcome = OUTCOME_REFUSED;
    }
    source_close(&source);
    if (fd != STDIN_FILENO) close(fd);
    return outcome;
}

enum outcome lint_policy(const struct invocation *invocation, const struct audience_request *request, const struct marks *marks) {
    char message[POLICY_FILE_ERROR_MAX];
    enum intake_format format;
    struct column_choices columns;
    struct budget budget;
    if (strcmp(invocation->command->name, "lint") != 0)
        return command_usage(invocation, "--policy applies only to `comity lint`: a node publishes by its own policy");
    enum outcome outcome = input_format(invocation, &format);
    if (outcome == OUTCOME_SUCCESS) outcome = budget_options(invocation, &budget);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    struct linting *linting = calloc(1, sizeof *linting);
    if (!linting) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    linting->invocation = invocation;
    linting->now_ms = clock_wall_ms();
    struct intake_options options = {.format = format,
                                     .now_ms = linting->now_ms,
                                     .tlp = request->tlp,
                                     .marks = marks && !marks_empty(marks) ? marks : NULL,
                                     .columns = &columns,
                                     .budget = &budget,
                                     .context = linting,
                                     .accept = on_accept,
                                     .refuse = on_refuse,
                                     .leave_out = on_leave_out,
                                     .containers = on_containers};
    enum err err = policy_file_read(&linting->settings, command_value(invocation, "policy"), message);
    outcome = err == OK ? readers_find(linting, request) : command_fail(invocation, OUTCOME_REFUSED, "%s", message);
    if (outcome == OUTCOME_SUCCESS) outcome = table_options(invocation, &columns, &linting->layouts);
    if (outcome == OUTCOME_SUCCESS) outcome = table_options_age(invocation, &options);
    if (outcome == OUTCOME_SUCCESS) outcome = lint(linting, &options, &columns, invocation->arguments[0]);
    policy_file_free(&linting->settings);
    derived_free(&linting->derived);
    survey_free(&linting->survey);
    layouts_free(&linting->layouts);
    buf_free(&linting->out);
    free(linting);
    return outcome;
}
