/* comity join: uses a partner's invitation code instead of its card file: both sides exchange their cards, review them, and pin
   each other. */
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/partners/guest_link.h"
#include "node/cmd/partners/newcomer.h"
#include "node/cmd/cli/setup.h"
#include "node/identity/card_text.h"
#include "node/identity/passphrase.h"
#include "node/identity/trust_admission.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ANSWER_MS    20000
#define LAST_WORD_MS 2000
#define WAIT_SAID_MS 2000 /* time after which `comity join` prints that it is waiting for the inviting agency to accept */
#define LINES_MAX    4    /* the most lines into which a mail program may have broken the code */

/* A partner that the inviting agency introduces. */
struct other {
    struct card_file file;
    char name[TRUST_NAME_BYTES_MAX + 1];
};

struct join {
    struct other *others;
    /* other_count: number of introduced agencies' cards kept in `others`. more: number of such cards that the inviting node
       offers. */
    uint32_t other_count, more;
    const struct invocation *invocation;
    struct guest_link line;
    struct card_file own, host;
    char name[TRUST_NAME_BYTES_MAX + 1];
    bool running;
    bool confirmed;                   /* the other side has acknowledged that it is pinned here */
    struct trust_admission admission; /* the check whether the inviting agency may be pinned */
};

/* --- the code --- */

static enum outcome code_get(const struct invocation *invocation, struct invitation_code *code) {
    char problem[INVITATION_PROBLEM_BYTES] = "", line[INVITATION_CODE_BYTES];
    struct buf text = {0};
    enum err err = ERR_SYNTAX;
    for (size_t i = 0; i < invocation->argument_count; i++) buf_put_text(&text, invocation->arguments[i]);
    if (text.size > 0) err = invitation_code_read(code, bytes_of_buf(&text), problem);
    for (int i = 0; invocation->argument_count == 0 && err != OK && i < LINES_MAX; i++) {
        if (isatty(STDIN_FILENO) ? terminal_ask(i == 0 ? "The code: " : "its next line: ", line, sizeof line) != OK
                                 : fgets(line, sizeof line, stdin) == NULL)
            break;
        if (line[strspn(line, " \t\r\n")] == 0 && i > 0) break;
        buf_put_text(&text, line);
        err = invitation_code_read(code, bytes_of_buf(&text), problem);
    }
    buf_free(&text);
    if (err == OK) return OUTCOME_SUCCESS;
    if (!problem[0]) return command_usage(invocation, "CODE is missing: your partner gets it from `comity invite`");
    return command_fail(invocation, OUTCOME_REFUSED, "invalid invitation code: %s.\nIt looks like node.cert.example/XXXX-...-XX",
                        problem);
}

/* --- the exchange --- */

static enum outcome answer_bad(struct join *join, const struct invitation_message *message, enum err err) {
    if (err == OK && message->kind == INVITATION_REFUSED)
        return command_fail(join->invocation, OUTCOME_REFUSED, "%s refused: %.*s.\nNothing was pinned here", join->line.code->host,
                            (int)message->text.size, (const char *)message->text.data);
    return command_fail(join->invocation, OUTCOME_REFUSED,
                        "%s sent an invalid answer: %s.\nNothing was pinned here; try the same code again", join->line.code->host,
                        err_text(err == OK ? ERR_FORMAT : err));
}

/* Connects and exchanges the cards. */
static enum outcome cards_swap(struct join *join) {
    struct invitation_message message = {.kind = INVITATION_CARD, .card = bytes_of_buf(&join->own.binary)};
    enum err err = guest_link_open(&join->line);
    if (err != OK) return command_fail(join->invocation, OUTCOME_REFUSED, "%s", join->line.problem);
    err = guest_link_send(&join->line, &message);
    if (err == OK) err = guest_link_receive(&join->line, &message, ANSWER_MS);
    if (err != OK || message.kind != INVITATION_CARD) return answer_bad(join, &message, err);
    join->more = message.more;
    card_file_free(&join->host);
    buf_put(&join->host.binary, message.card);
    err = buf_result(&join->host.binary);
    if (err == OK) err = card_read(&join->host.card, bytes_of_buf(&join->host.binary));
    return err == OK ? OUTCOME_SUCCESS : answer_bad(join, &message, err);
}

/* Checks whether an introduced agency may be pinned, under a local name that is still free, because two agencies may call
   themselves the same. */
static enum err other_admit(const struct join *join, struct other *other, struct trust_admission *out) {
    *out = (struct trust_admission){
        .dir = join->invocation->dir, .name = other->name, .file = &other->file, .own_id = join->own.card.agency.id};
    snprintf(out->origin.introducers, sizeof out->origin.introducers, "%s", join->name);
    enum err err = trust_name_for(out->dir, &other->file.card.agency, "", other->name);
    return err == OK ? trust_admit(out) : err;
}

/* Takes the cards of the agencies that the other side introduces, except those that are pinned here or were removed. */
static enum outcome others_take(struct join *join) {
    struct trust_admission admission;
    struct invitation_message message;
    join->others = command_has(join->invocation, "alone") ? NULL : calloc(join->more + 1, sizeof *join->others);
    for (uint32_t i = 0; join->others && i < join->more; i++) {
        struct other *other = &join->others[join->other_count];
        enum err err = guest_link_send(&join->line, &(struct invitation_message){.kind = INVITATION_INTRODUCED, .more = i});
        if (err == OK) err = guest_link_receive(&join->line, &message, ANSWER_MS);
        if (err != OK || message.kind != INVITATION_INTRODUCED || message.more != i) return answer_bad(join, &message, err);
        buf_put(&other->file.binary, message.card);
        err = buf_result(&other->file.binary);
        if (err == OK) err = card_read(&other->file.card, bytes_of_buf(&other->file.binary));
        bool known = err == OK && (memcmp(other->file.card.agency.id, join->own.card.agency.id, AGENCY_ID_BYTES) == 0 ||
                                   trust_name_of(join->invocation->dir, other->file.card.agency.id, other->name) != ERR_NOT_FOUND);
        if (err == OK && !known && other_admit(join, other, &admission) == ERR_REVOKED) {
            command_fail(join->invocation, OUTCOME_SUCCESS, "%s", admission.problem);
            known = true;
        }
        if (err == OK && !known)
            join->other_count++;
        else
            card_file_free(&other->file);
    }
    return OUTCOME_SUCCESS;
}

static void others_show(const struct join *join) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1], safe[AGENCY_NAME_BYTES_MAX * 4 + 1];
    if (join->other_count == 0) return;
    fprintf(stderr, "\n%s introduces %u of its partners; they will be pinned as well, but not with --alone:\n", join->name,
            (unsigned)join->other_count);
    for (uint32_t i = 0; i < join->other_count; i++) {
        agency_fingerprint(fingerprint, join->others[i].file.card.agency.id);
        log_escape(safe, sizeof safe, bytes_of_text(join->others[i].file.card.agency.name));
        fprintf(stderr, "  %s  %s\n", fingerprint, safe);
    }
}

static enum outcome others_pin(struct join *join) {
    const char *dir = join->invocation->dir;
    struct trust_admission admission;
    for (uint32_t i = 0; i < join->other_count; i++) {
        struct other *other = &join->others[i];
        enum err err = other_admit(join, other, &admission);
        if (err == OK) err = trust_admitted_write(&admission);
        if (err != OK)
            return command_fail(join->invocation, OUTCOME_INTERNAL, "writing %s/trust: %s.\nTry the same code again", dir,
                                err_text(err));
        enum outcome outcome = client_trust_reload(join->invocation, other->name, &join->running);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
    return OUTCOME_SUCCESS;
}

static enum outcome judge(struct join *join) {
    const struct invocation *invocation = join->invocation;
    const char *wanted = command_value(invocation, "as");
    const char *problem = join->admission.problem;
    join->admission = (struct trust_admission){
        .dir = invocation->dir, .name = join->name, .file = &join->host, .own_id = join->own.card.agency.id, .chosen = true};
    enum err err = trust_name_for(invocation->dir, &join->host.card.agency, wanted ? wanted : "", join->name);
    if (err == ERR_EXISTS) return command_usage(invocation, "--as %s: another agency is pinned under this name", wanted);
    if (err == OK) err = trust_admit(&join->admission);
    if (join->admission.removed) newcomer_removed_note(invocation, join->name);
    if (err == ERR_RANGE) return command_usage(invocation, "--as %s: %s", join->name, problem);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "%s", problem[0] ? problem : err_text(err));
}

/* Sends our acceptance and waits for the other operator's. Reconnects if the connection breaks meanwhile. */
static enum outcome agree(struct join *join) {
    uint64_t deadline_ms = clock_monotonic_ms() + INVITATION_MS;
    struct invitation_message message;
    bool said = false;
    enum err err;
    for (;;) {
        err = guest_link_send(&join->line, &(struct invitation_message){.kind = INVITATION_AGREED});
        while (err == OK) {
            err = guest_link_receive(&join->line, &message, said ? ANSWER_MS : WAIT_SAID_MS);
            if (err == OK && message.kind == INVITATION_AGREED) return OUTCOME_SUCCESS;
            if (err != ERR_TIMEOUT) break;
            if (clock_monotonic_ms() >= deadline_ms)
                return command_fail(join->invocation, OUTCOME_REFUSED,
                                    "the partner did not accept within an hour; nothing was pinned here");
            if (!said)
                fprintf(stderr,
                        "Waiting until your partner accepts, too: at the prompt of `comity invite`, or by `comity invite accept`.\n"
                        "If interrupted, run this command again with the same code within an hour.\n");
            said = true;
            err = OK;
        }
        if (err != ERR_CLOSED) return answer_bad(join, &message, err);
        enum outcome outcome = cards_swap(join);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
}

static enum outcome pin(struct join *join) {
    const struct invocation *invocation = join->invocation;
    struct invitation_message message;
    enum err err = trust_admitted_write(&join->admission);
    if (err != OK)
        return command_fail(invocation, OUTCOME_INTERNAL, "writing %s/trust/%s.card: %s.\nTry the same code again", invocation->dir,
                            join->name, err_text(err));
    enum outcome outcome = client_trust_reload(invocation, join->name, &join->running);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = others_pin(join);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    /* Tell the inviting node that we have pinned it. Both agencies have pinned each other even if no answer comes; the invitation
       code then just stays valid until it expires. */
    join->confirmed = guest_link_send(&join->line, &(struct invitation_message){.kind = INVITATION_PINNED}) == OK &&
                      guest_link_receive(&join->line, &message, LAST_WORD_MS) == OK;
    return OUTCOME_SUCCESS;
}

static void done_print(struct join *join) {
    struct buf out = {0};
    if (join->invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_key(&json, "name");
        json_out_text(&json, join->name);
        json_out_key(&json, "introduced");
        json_out_uint(&json, join->other_count);
        json_out_key(&json, "running");
        json_out_bool(&json, join->running);
        card_json(&json, &join->host.card, clock_wall_ms());
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
    } else {
        buf_put_format(&out, "%s and this agency have pinned each other%s.\n", join->name,
                       join->running ? "" : "; the node applies it when it starts");
        if (!join->confirmed)
            buf_put_text(&out, "Its node has not confirmed that: `comity peers` shows whether the two are linked.\n");
        if (join->other_count > 0)
            buf_put_format(
                &out,
                "%u partner%s that it introduces %s pinned as well; whether they pin you is up to them: `comity peers` shows it.\n",
                (unsigned)join->other_count, join->other_count == 1 ? "" : "s", join->other_count == 1 ? "is" : "are");
    }
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome run(const struct invocation *invocation) {
    struct join join = {.invocation = invocation};
    struct invitation_code code;
    struct invitation_keys keys;
    struct config config;
    enum outcome outcome = code_get(invocation, &code);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(invocation, &join.own);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS && !command_has(invocation, "yes") && !isatty(STDIN_FILENO))
        outcome = command_usage(invocation, "there is no terminal to ask on: --yes pins without asking");
    if (outcome == OUTCOME_SUCCESS) {
        invitation_keys_make(&keys, code.secret);
        guest_link_start(&join.line, &code, &keys, &config);
        outcome = cards_swap(&join);
        if (outcome == OUTCOME_SUCCESS) outcome = judge(&join);
        if (outcome == OUTCOME_SUCCESS) outcome = others_take(&join);
        if (outcome == OUTCOME_SUCCESS) others_show(&join);
        if (outcome == OUTCOME_SUCCESS) outcome = newcomer_confirm(invocation, &join.host.card, join.name);
        if (outcome == OUTCOME_SUCCESS) outcome = agree(&join);
        if (outcome == OUTCOME_SUCCESS) outcome = pin(&join);
        if (outcome == OUTCOME_SUCCESS) done_print(&join);
        guest_link_end(&join.line);
    }
    for (uint32_t i = 0; i < join.other_count; i++) card_file_free(&join.others[i].file);
    free(join.others);
    card_file_free(&join.own);
    card_file_free(&join.host);
    return outcome;
}

static const struct command_option options[] = {
    {"as", "NAME", "your name for the inviting agency (default: the name that it gives itself)"},
    {"alone", NULL, "pin only the inviting agency, not the partners that it introduces"},
    {"yes", NULL, "pin without asking"},
    {0},
};

const struct command cmd_join = {
    .name = "join",
    .synopsis = "[CODE] [--as NAME] [--alone] [--yes]",
    .summary = "exchange cards with a partner who read you a code, and pin each other",
    .details = "Your partner gets the code from `comity invite`. The code is valid for one hour and one agency. Without CODE, the\n"
               "command asks for it or reads it from standard input. Case, spaces and line breaks are ignored.\n"
               "Partners that the inviting agency introduces have the policy's label limit for introduced agencies, until\n"
               "`comity trust accept NAME`. One that was removed here is not pinned again.\n"
               "If the command is interrupted, run it again with the same code to resume.",
    .arguments_max = 16,
    .prints_json = true,
    .options = options,
    .run = run,
};
