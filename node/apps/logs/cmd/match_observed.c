#define _GNU_SOURCE /* needed for memmem */
#include "node/apps/logs/cmd/match_observed.h"

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/textfile.h"
#include "node/control/answer.h"
#include "node/control/requests_objects.h"
#include "node/formats/json/json_out.h"
#include "node/formats/pattern/pattern_account.h"
#include "node/cmd/query/match_cases.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEAD_BYTES        4096
#define OBJECT_BYTES      (64 * 1024 * 1024) /* size limit of one observed-data object, including its contents */
#define TEXT_SHOWN        120
#define OBSERVED_SHOWN    3
#define UNEVALUATED_SHOWN 100

struct matching {
    const struct invocation *invocation;
    struct client client;
    struct observed observed;
    struct pattern_plan plan;
    struct pattern_match match;
    struct jsontree object; /* the parsed JSON of the indicator whose pattern is being matched */
    struct buf out;
    const char *path;
    struct pattern_accounts accounts;
    uint64_t found, unevaluated, now_ms;
    bool refused;
};

bool match_observed_likely(const char *path) {
    char head[HEAD_BYTES];
    struct stat status;
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0) return false;
    struct textfile file = {.fd = fd, .purpose = CONVERSION_TABLES};
    size_t got = 0;
    bool regular = fstat(fd, &status) == 0 && S_ISREG(status.st_mode);
    ssize_t size = regular && textfile_read(&file, (uint8_t *)head, sizeof head, &got) == OK ? (ssize_t)got : 0;
    textfile_close(&file);
    close(fd);
    size_t at = 0, rest;
    while (size > 0 && at < (size_t)size && strchr(" \t\r\n", head[at]) != NULL && head[at] != 0) at++;
    if (size <= 0 || at == (size_t)size || (head[at] != '{' && head[at] != '[')) return false;
    for (const char *type = head; (type = memmem(type, (size_t)(head + size - type), "\"type\"", 6)) != NULL;) {
        type += 6;
        while (type < head + size && (*type == ' ' || *type == ':')) type++;
        rest = (size_t)(head + size - type);
        if ((rest >= 8 && memcmp(type, "\"bundle\"", 8) == 0) || (rest >= 15 && memcmp(type, "\"observed-data\"", 15) == 0))
            return true;
    }
    return false;
}

/* --- the observations --- */

static void on_refuse(void *context, const struct intake_place *place, const char *reason) {
    struct matching *matching = context;
    matching->refused = true;
    (void)command_fail(matching->invocation, OUTCOME_SUCCESS, "%s, line %" PRIu64 ": %s: left out", matching->path, place->line,
                       reason);
}

static enum err on_value(void *context, struct bytes text, const struct intake_place *place) {
    struct matching *matching = context;
    struct jsonwalk_fault fault;
    enum err err = observed_add(&matching->observed, text, &fault);
    if (err == ERR_MEMORY || err == OK) return err;
    on_refuse(matching, place, fault.reason);
    return OK;
}

static enum err on_shell(void *context, struct bytes text, const struct intake_place *place, bool complete, bool *enter) {
    (void)context;
    (void)text;
    (void)place;
    (void)complete;
    *enter = true; /* descend into every object that has a list of "objects": only STIX bundles have one */
    return OK;
}

static enum outcome file_read(struct matching *matching, const char *path) {
    const struct json_handlers handlers = {.context = matching, .value = on_value, .shell = on_shell, .refuse = on_refuse};
    static uint8_t piece[256 * 1024];
    struct textfile file = {.fd = open(path, O_RDONLY | O_CLOEXEC),
                            .encoding_name = command_value(matching->invocation, "encoding")};
    if (file.fd < 0) return command_fail(matching->invocation, OUTCOME_USAGE, "%s: %s", path, strerror(errno));
    struct json *json = json_new(&handlers, OBJECT_BYTES, 0);
    enum err err = json != NULL ? OK : ERR_MEMORY;
    /* a syntax error is no failure here: it has been reported, and the data before it is still used */
    enum outcome outcome = OUTCOME_SUCCESS;
    matching->path = path;
    for (size_t size = 1; err == OK && size > 0;) {
        err = textfile_read(&file, piece, sizeof piece, &size);
        if (err != OK) outcome = command_fail(matching->invocation, command_outcome(err), "%s: %s", path, file.reason);
        if (err == OK) err = size > 0 ? json_feed(json, bytes_of(piece, size)) : json_finish(json);
    }
    close(file.fd);
    textfile_close(&file);
    json_free(json);
    return err == ERR_MEMORY ? command_fail(matching->invocation, OUTCOME_INTERNAL, "%s", err_text(err)) : outcome;
}

/* --- the patterns --- */

static void observed_json(struct matching *matching, struct json_out *json) {
    json_out_key(json, "observed");
    json_out_array(json);
    for (size_t i = 0; i < matching->match.found_count; i++)
        json_out_string(json, matching->observed.list[matching->match.found[i]].id);
    json_out_array_end(json);
}

static void hit_json(struct matching *matching, const struct answer *answer, struct bytes pattern, uint64_t said_ms, bool expired) {
    struct json_out json = json_out_of(&matching->out);
    json_out_object(&json);
    json_out_key(&json, "id");
    json_out_string(&json, answer->item.id);
    json_out_key(&json, "author");
    json_out_string(&json, answer->author);
    json_out_key(&json, "tlp");
    json_out_text(&json, tlp_name(answer->tlp));
    json_out_key(&json, "modified");
    json_out_time(&json, said_ms);
    json_out_key(&json, "expired");
    json_out_bool(&json, expired);
    json_out_key(&json, "pattern");
    json_out_string(&json, pattern);
    observed_json(matching, &json);
    json_out_object_end(&json);
    json_out_line(&json);
}

/* Appends a text, escaped for a terminal and truncated if long. */
static void text_put(struct buf *out, struct bytes text) {
    char safe[TEXT_SHOWN];
    log_escape(safe, sizeof safe, text);
    buf_put_text(out, safe);
}

static void hit_text(struct matching *matching, const struct answer *answer, struct bytes pattern, uint64_t said_ms, bool expired) {
    char age[HUMAN_BYTES];
    human_span(age, matching->now_ms > said_ms + 1000 ? matching->now_ms - said_ms : 1000);
    text_put(&matching->out, pattern);
    buf_put_u8(&matching->out, '\t');
    text_put(&matching->out, answer->author);
    buf_put_format(&matching->out, "\t%s\t%s old%s\t", tlp_name(answer->tlp), age, expired ? ", expired" : "");
    text_put(&matching->out, answer->item.id);
    buf_put_u8(&matching->out, '\t');
    for (size_t i = 0; i < matching->match.found_count && i <= OBSERVED_SHOWN; i++) {
        if (i > 0) buf_put_text(&matching->out, ", ");
        text_put(&matching->out, i < OBSERVED_SHOWN ? matching->observed.list[matching->match.found[i]].id : bytes_of_text("..."));
    }
    buf_put_u8(&matching->out, '\n');
}

/* True if a match of this indicator is not to be reported, because of the indicator's verdict. That verdict is the one of its
   weakest value, so a reason that concerns a single value (such as a never-block list) suppresses the match only if the pattern has
   no other value. An expired indicator is still reported, because the observations may date from when it was valid. */
static bool raises_no_alarm(const struct answer *answer) {
    const enum verdict_reason text = verdict_of_text(&answer->blockable), own = answer->verdict.own;
    if (!verdict_alarms(text)) return text != VERDICT_UNSOUND;
    const bool one_value = answer->item.observable_count == 1 && !answer->conjunction;
    return own == VERDICT_NOT_YET_VALID || (one_value && own > VERDICT_EXPIRED && !verdict_alarms(own));
}

static enum err indicator_look(void *context, const struct answer *answer) {
    struct matching *matching = context;
    const struct item *item = &answer->item;
    struct jsonwalk_fault json_fault;
    struct pattern_fault fault = {0};
    uint32_t root;
    bool fits = false;
    jsontree_clear(&matching->object);
    if (raises_no_alarm(answer) || jsontree_add(&matching->object, item->text, &root, &json_fault) != OK) return OK;
    struct bytes pattern = jsontree_string(&matching->object, root, "pattern"),
                 type = jsontree_string(&matching->object, root, "pattern_type");
    /* Recognise a STIX 2.0 indicator: it has neither pattern_type nor spec_version. */
    bool old = jsontree_string(&matching->object, root, "spec_version").size == 0 && type.size == 0;
    if (pattern.size == 0 || (type.size > 0 && !bytes_equal_text(type, "stix"))) return OK;
    struct pattern_account *account = pattern_account_of(&matching->accounts, answer->author);
    if (account == NULL) return ERR_MEMORY;
    enum err err = pattern_account_plan(account, &matching->plan, pattern, old ? PATTERN_20 : PATTERN_21, &fault);
    if (err == OK) err = pattern_account_run(account, &matching->match, &matching->plan, &matching->observed, &fits);
    if (err == ERR_MEMORY) return err;
    if (err != OK && ++matching->unevaluated <= UNEVALUATED_SHOWN)
        (void)command_fail(matching->invocation, OUTCOME_SUCCESS, "the pattern of %.*s from %.*s was NOT evaluated: %s",
                           (int)item->id.size, (const char *)item->id.data, (int)answer->author.size,
                           (const char *)answer->author.data, fault.reason[0] ? fault.reason : "it would take too long");
    if (err != OK || !fits) return OK;
    uint64_t said_ms = item->modified_ms ? item->modified_ms : answer->arrived_ms;
    bool expired = item->valid_until_ms > 0 && item->valid_until_ms <= matching->now_ms;
    (matching->invocation->json ? hit_json : hit_text)(matching, answer, pattern, said_ms, expired);
    matching->found++;
    err = buf_result(&matching->out);
    command_print_buf(&matching->out);
    return err;
}

static enum outcome indicators_look(struct matching *matching) {
    struct client_answers answers = {&matching->client, indicator_look, matching};
    enum outcome outcome = client_exchange(&matching->client, QUESTION(FEED, ask_feed, .type = bytes_of_text("indicator")),
                                           client_answer, &answers, NULL);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    for (size_t i = 0; i < matching->accounts.count; i++) {
        const struct pattern_account *account = &matching->accounts.list[i];
        char author[TEXT_SHOWN];
        if (account->left_out == 0) continue;
        log_escape(author, sizeof author, bytes_of_buf(&account->author));
        (void)command_fail(matching->invocation, OUTCOME_SUCCESS,
                           "%" PRIu64 " pattern%s would take too long on these observations, and %s left out (author: %s)",
                           account->left_out, account->left_out == 1 ? "" : "s", account->left_out == 1 ? "was" : "were", author);
    }
    if (matching->unevaluated > UNEVALUATED_SHOWN)
        (void)command_fail(matching->invocation, OUTCOME_SUCCESS, "%" PRIu64 " more patterns were not evaluated",
                           matching->unevaluated - UNEVALUATED_SHOWN);
    if (matching->found > 0) return OUTCOME_SUCCESS;
    /* do not report "not found" if some input was unreadable: it might have matched */
    return matching->refused ? OUTCOME_REFUSED : OUTCOME_NOT_FOUND;
}

static enum outcome look(struct matching *matching, char *const *paths, size_t count) {
    uint64_t seed;
    enum outcome outcome = OUTCOME_SUCCESS;
    randombytes_buf(&seed, sizeof seed);
    if (observed_init(&matching->observed, seed) != OK || jsontree_init(&matching->object) != OK)
        return command_fail(matching->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    for (size_t i = 0; i < count && outcome == OUTCOME_SUCCESS; i++) outcome = file_read(matching, paths[i]);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (observed_end(&matching->observed) != OK)
        return command_fail(matching->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (matching->observed.unusable > 0)
        (void)command_fail(matching->invocation, OUTCOME_SUCCESS,
                           "%zu observations have no time, or were observed 0 times: left out", matching->observed.unusable);
    if (matching->observed.count == 0)
        return command_fail(matching->invocation, OUTCOME_USAGE, "no usable observed-data in %s%s", paths[0],
                            count > 1 ? " and the other files" : "");
    outcome = client_open(&matching->client, matching->invocation);
    if (outcome == OUTCOME_SUCCESS) match_cases_left_out(&matching->client, "observed data is compared with indicators only");
    return outcome == OUTCOME_SUCCESS ? indicators_look(matching) : outcome;
}

enum outcome match_observed(const struct invocation *invocation, char *const *paths, size_t count) {
    if (command_has(invocation, "cases"))
        return command_usage(invocation, "--cases takes logs and lists, but no STIX observed data");
    struct matching *matching = calloc(1, sizeof *matching);
    if (matching == NULL) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    matching->invocation = invocation;
    matching->now_ms = clock_wall_ms();
    matching->client.link.channel.fd = -1;
    enum outcome outcome = look(matching, paths, count);
    command_flush();
    client_close(&matching->client);
    jsontree_free(&matching->object);
    pattern_match_free(&matching->match);
    pattern_plan_free(&matching->plan);
    pattern_accounts_free(&matching->accounts);
    observed_free(&matching->observed);
    buf_free(&matching->out);
    free(matching);
    return outcome;
}
