/* comity join: uses a partner's invitation code instead of its card file: both sides exchange their cards, review them, and pin
   each other. */
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/partners/guest_link.h"
#include "node/cmd/partners/newcomer.h"
#include "node/cmd/cli/setup.h"
#include "node/identity/card_text.h"
#include "node/identity/guest.h"
#include "node/identity/passphrase.h"
#include "node/cmd/cli/links_known.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define WAIT_SAID_MS 2000 /* time after which `comity join` prints that it is waiting for the inviting agency to accept */
#define LINES_MAX    4    /* the most lines into which a mail program may have broken the code */

struct join {
    const struct invocation *invocation;
    struct guest_link line;
    struct guest guest;
    bool running;
    bool confirmed;                   /* the other side has acknowledged that it is pinned here */
    struct trust_admission admission; /* the check whether the inviting agency may be pinned */
};

/* --- the code --- */

static enum outcome code_get(const struct invocation *invocation, struct invitation_code *code) {
    char problem[INVITATION_PROBLEM_BYTES] = "", line[INVITATION_CODE_BYTES];
    SCOPED struct buf text = {0};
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
    if (err == OK) return OUTCOME_SUCCESS;
    if (!problem[0]) return command_usage(invocation, "CODE is missing: your partner gets it from `comity invite`");
    return command_fail(invocation, OUTCOME_REFUSED, "invalid invitation code: %s.\nIt looks like node.cert.example/XXXX-...-XX",
                        problem);
}

/* --- the exchange --- */

static enum outcome answer_bad(struct join *join, const struct invitation_message *message, enum err err) {
    if (err == OK && message->kind == INVITATION_REFUSED)
        return command_fail(join->invocation, OUTCOME_REFUSED, "%s refused: %.*s.\nNo agency was trusted here",
                            join->line.code->host, (int)message->text.size, (const char *)message->text.data);
    return command_fail(join->invocation, OUTCOME_REFUSED,
                        "%s sent an invalid answer: %s.\nNo agency was trusted here; try the same code again",
                        join->line.code->host, err_text(err == OK ? ERR_FORMAT : err));
}

/* Connects and exchanges the cards. */
static enum outcome cards_swap(struct join *join) {
    struct invitation_message message = {.kind = INVITATION_CARD, .card = bytes_of_buf(&join->guest.own.binary)};
    enum err err = guest_link_open(&join->line);
    if (err != OK) return command_fail(join->invocation, OUTCOME_REFUSED, "%s", join->line.problem);
    err = guest_link_send(&join->line, &message);
    if (err == OK) err = guest_link_receive(&join->line, &message, GUEST_ANSWER_MS);
    if (err == OK && message.kind != INVITATION_REFUSED) err = guest_host_take(&join->guest, &message);
    return err == OK && message.kind == INVITATION_CARD ? OUTCOME_SUCCESS : answer_bad(join, &message, err);
}

/* Takes the cards of the agencies that the other side introduces. */
static enum outcome others_take(struct join *join) {
    struct guest *guest = &join->guest;
    struct trust_admission admission;
    struct invitation_message message;
    while (!command_has(join->invocation, "alone") && guest->heard < guest->offered) {
        enum err err =
            guest_link_send(&join->line, &(struct invitation_message){.kind = INVITATION_INTRODUCED, .more = guest->heard});
        if (err == OK) err = guest_link_receive(&join->line, &message, GUEST_ANSWER_MS);
        if (err != OK || message.kind == INVITATION_REFUSED) return answer_bad(join, &message, err);
        err = guest_other_take(guest, &message, &admission);
        if (err == ERR_REVOKED) command_fail(join->invocation, OUTCOME_SUCCESS, "%s", admission.problem);
        if (err != OK && err != ERR_REVOKED) return answer_bad(join, &message, err);
    }
    return OUTCOME_SUCCESS;
}

static void others_show(const struct join *join) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1], safe[AGENCY_NAME_BYTES_MAX * 4 + 1];
    if (join->guest.other_count == 0) return;
    fprintf(stderr, "\n%s introduces %u of its partners; they will be trusted as well, but not with --alone:\n", join->guest.name,
            (unsigned)join->guest.other_count);
    for (uint32_t i = 0; i < join->guest.other_count; i++) {
        agency_fingerprint(fingerprint, join->guest.others[i].file.card.agency.id);
        log_escape(safe, sizeof safe, bytes_of_text(join->guest.others[i].file.card.agency.name));
        fprintf(stderr, "  %s  %s\n", fingerprint, safe);
    }
}

static enum outcome others_pin(struct join *join) {
    const char *dir = join->invocation->dir;
    struct trust_admission admission;
    for (uint32_t i = 0; i < join->guest.other_count; i++) {
        struct guest_other *other = &join->guest.others[i];
        enum err err = guest_other_admit(&join->guest, other, &admission);
        if (err == ERR_REVOKED) command_fail(join->invocation, OUTCOME_SUCCESS, "%s", admission.problem);
        if (err == ERR_REVOKED) continue;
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
    const enum err err = guest_host_admit(&join->guest, wanted ? wanted : "", &join->admission);
    if (err == ERR_EXISTS && !problem[0]) return command_usage(invocation, "--as %s: another trusted agency has this name", wanted);
    if (join->admission.removed) newcomer_removed_note(invocation, join->guest.name);
    if (err == ERR_RANGE) return command_usage(invocation, "--as %s: %s", join->guest.name, problem);
    const bool unseen = !wanted && command_has(invocation, "yes") && join->admission.change == TRUST_NEW;
    if (err == OK && unseen && trust_name_in_policy(invocation->dir, join->guest.name))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "the agency whose code you gave calls itself %s, a name with rights in the policy file. No agency was "
                            "trusted: leave out --yes and compare its fingerprint, or give --as %s",
                            join->guest.name, join->guest.name);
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
            err = guest_link_receive(&join->line, &message, said ? GUEST_ANSWER_MS : WAIT_SAID_MS);
            if (err == OK && message.kind == INVITATION_AGREED) return OUTCOME_SUCCESS;
            if (err != ERR_TIMEOUT) break;
            if (clock_monotonic_ms() >= deadline_ms)
                return command_fail(join->invocation, OUTCOME_REFUSED,
                                    "the partner did not accept within an hour; no agency was trusted here");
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
                            join->guest.name, err_text(err));
    enum outcome outcome = client_trust_reload(invocation, join->guest.name, &join->running);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = others_pin(join);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    /* Tell the inviting node that we have pinned it. Both agencies have pinned each other even if no answer comes; the invitation
       code then just stays valid until it expires. */
    join->confirmed = guest_link_send(&join->line, &(struct invitation_message){.kind = INVITATION_PINNED}) == OK &&
                      guest_link_receive(&join->line, &message, GUEST_LAST_WORD_MS) == OK;
    return OUTCOME_SUCCESS;
}

static void done_print(struct join *join) {
    terminal_page();
    SCOPED struct buf out = {0};
    if (join->invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_key(&json, "name");
        json_out_text(&json, join->guest.name);
        json_out_key(&json, "introduced");
        json_out_uint(&json, join->guest.other_count);
        json_out_key(&json, "running");
        json_out_bool(&json, join->running);
        card_json(&json, &join->guest.host.card, clock_wall_ms());
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
    } else {
        buf_put_format(&out, "%s and this agency now trust each other%s.\n", join->guest.name,
                       join->running ? "" : "; the node applies it when it starts");
        if (!join->confirmed)
            buf_put_text(&out, "Its node has not confirmed that: `comity peers` shows whether the two are linked.\n");
        if (join->guest.other_count > 0)
            buf_put_format(&out,
                           "%u partner%s that it introduces %s trusted as well; whether they trust you is up to them: `comity "
                           "peers` shows it.\n",
                           (unsigned)join->guest.other_count, join->guest.other_count == 1 ? "" : "s",
                           join->guest.other_count == 1 ? "is" : "are");
    }
    command_print_buf(&out);
}

static enum outcome run(const struct invocation *invocation) {
    struct join join = {.invocation = invocation, .guest.dir = invocation->dir};
    struct invitation_code code;
    struct invitation_keys keys;
    struct config config;
    enum outcome outcome = code_get(invocation, &code);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(invocation, &join.guest.own);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS && !command_has(invocation, "yes") && !isatty(STDIN_FILENO))
        outcome = command_usage(invocation, "there is no terminal to ask on: --yes trusts without asking");
    if (outcome == OUTCOME_SUCCESS) {
        invitation_keys_make(&keys, code.secret);
        guest_link_start(&join.line, &code, &keys, &config);
        outcome = cards_swap(&join);
        if (outcome == OUTCOME_SUCCESS) outcome = judge(&join);
        if (outcome == OUTCOME_SUCCESS) outcome = others_take(&join);
        if (outcome == OUTCOME_SUCCESS) others_show(&join);
        if (outcome == OUTCOME_SUCCESS) outcome = newcomer_confirm(invocation, &join.guest.host.card, join.guest.name);
        if (outcome == OUTCOME_SUCCESS) outcome = agree(&join);
        if (outcome == OUTCOME_SUCCESS) outcome = pin(&join);
        /* With the link come the partner's newest keys, so a publication that follows at once need not wait for them. */
        if (outcome == OUTCOME_SUCCESS && join.running) links_wait(invocation, join.guest.name);
        if (outcome == OUTCOME_SUCCESS) done_print(&join);
        guest_link_end(&join.line);
    }
    guest_free(&join.guest);
    return outcome;
}

static const struct command_option options[] = {
    {"as", "NAME", "your name for the inviting agency (default: the name that it gives itself)"},
    {"alone", NULL, "trust only the inviting agency, not the partners that it introduces"},
    {"yes", NULL, "trust without asking"},
    {0},
};

static const struct example examples[] = {
    {"Join the agency that read you a code", "join CODE --as customs.example --yes"},
    {},
};

const struct command cmd_join = {
    .name = "join",
    .examples = examples,
    .forms = ONE_FORM("[CODE]", "[--as NAME] [--alone] [--yes]", .most = 16),
    .summary = "exchange cards with a partner who read you a code, and trust each other",
    .details = "Your partner gets the code from `comity invite`. The code is valid for one hour and one agency. Without CODE, the\n"
               "command asks for it or reads it from standard input. Case, spaces and line breaks are ignored.\n"
               "Partners that the inviting agency introduces have the policy's label limit for introduced agencies, until\n"
               "`comity trust accept NAME`. One that was removed here, or whose name the policy file mentions, is not trusted.\n"
               "If the command is interrupted, run it again with the same code to resume.",
    .prints_json = true,
    .options = options,
    .run = run,
};
