/* comity user: the people who use the console. */
#include "gossip/codec/pack.h"
#include "node/access/user_jobs.h"
#include "node/base/fields.h"
#include "node/cmd/access/user_link.h"
#include "node/cmd/access/web_address.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/requests_users.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"

#include <string.h>

#define CONSOLE_PATH "/console/"

/* --- the one-time login link --- */

enum outcome user_link_say(const struct invocation *invocation, struct bytes name, struct bytes done) {
    struct pack_reader reader = pack_reader_of(done);
    struct config config;
    struct buf out = {0}, link = {0};
    struct json_out json = json_out_of(&out);
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    pack_read_array(&reader);
    struct bytes secret = pack_read_str(&reader);
    web_address_put(&link, invocation->dir, &config);
    buf_put_text(&link, CONSOLE_PATH "#welcome/");
    buf_put(&link, secret);
    if (invocation->json) {
        json_out_map(&json, KEY("name", name), KEY("link", bytes_of_buf(&link)));
        json_out_line(&json);
    } else {
        if (terminal_present())
            buf_put_format(&out, "Send this link to %.*s. It works once, within three days:\n", (int)name.size,
                           (const char *)name.data);
        buf_put(&out, bytes_of_buf(&link));
        buf_put_text(&out, "\n");
    }
    command_print_buf(&out);
    command_flush();
    buf_free(&out);
    buf_free(&link);
    if (!config.web_listen[0])
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: the console is not enabled: run `comity config set web.listen HOST:PORT`, and restart the node");
    return OUTCOME_SUCCESS;
}

/* --- requests to the node --- */

/* Sends a change of a user to the node, and prints the text `said`; if that is null, prints the login link from the reply. */
static enum outcome change(const struct invocation *invocation, const struct link_question *question, const char *said) {
    struct client client = {.link.channel.fd = -1};
    struct bytes done = {0};
    SCOPED struct buf out = {0};
    if (!fields_name_valid(bytes_of_text(invocation->arguments[1])))
        return command_usage(invocation, "%s: a name is 1 to 64 of letters, digits, dot, dash and underscore",
                             invocation->arguments[1]);
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_exchange(&client, question, NULL, NULL, &done);
    if (outcome == OUTCOME_SUCCESS && !said) outcome = user_link_say(invocation, bytes_of_text(invocation->arguments[1]), done);
    if (outcome == OUTCOME_SUCCESS && said && !invocation->json) {
        buf_put_format(&out, "%s %s\n", invocation->arguments[1], said);
        command_print_buf(&out);
    }
    client_close(&client);
    return outcome;
}

static void user_find(void *context, struct bytes row) {
    struct bytes *name_and_row = context;
    if (bytes_equal(document_string(row, "name"), name_and_row[0])) name_and_row[1] = document_value(row);
}

/* A new job lowers the account's label to its own, and never raises it. Sets *label only if it must be lowered. */
static enum outcome label_lower(const struct invocation *invocation, const struct user_job *job, const char **label) {
    SCOPED struct buf document = {};
    struct bytes name_and_row[2] = {bytes_of_text(invocation->arguments[1]), {}};
    enum tlp held;
    const enum outcome outcome = client_fetch(invocation, QUESTION(USER, ask_verb, asked_text("list")), &document);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    document_each(bytes_of_buf(&document), "users", user_find, name_and_row);
    if (tlp_parse(&held, document_string(name_and_row[1], "label")) && held > job->label) *label = tlp_name(job->label);
    return OUTCOME_SUCCESS;
}

static enum outcome facts_change(const struct invocation *invocation) {
    const bool fresh = strcmp(invocation->arguments[0], "add") == 0;
    const char *role = command_value(invocation, "role"), *label = command_value(invocation, "tlp-max"),
               *groups = command_value(invocation, "groups"), *rights = command_value(invocation, "may");
    unsigned parsed;
    const char *jobs = command_value(invocation, "job");
    struct user_job job = {.label = TLP_AMBER};
    SCOPED struct buf of_job = {0};
    if (jobs && (role || rights))
        return command_usage(invocation, "--job sets the role and the rights: leave out --role and --may");
    if (jobs && !user_jobs_parse(&job, bytes_of_text(jobs)))
        return command_usage(invocation, "--job %s: the jobs are " USER_JOBS_WORDS, jobs);
    if (jobs) {
        user_rights_text(&of_job, job.rights);
        buf_put_u8(&of_job, 0);
        if (of_job.failed) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        role = user_role_name(job.role);
        rights = (const char *)of_job.data;
    }
    if (rights && !user_rights_parse(&parsed, bytes_of_text(rights)))
        return command_usage(invocation, "--may %s: the rights are " USER_RIGHTS_WORDS, rights);
    if (fresh && !role)
        return command_usage(
            invocation, "give %s a job: --job " USER_JOBS_WORDS "; or give %s a role: --role reader, analyst, officer or operator",
            invocation->arguments[1], invocation->arguments[1]);
    if (!fresh && !role && !label && !groups && !rights)
        return command_usage(invocation, "specify what to change: --job, --role, --tlp-max, --groups or --may");
    struct user user;
    if (!user_groups_set(&user, bytes_of_text(groups ? groups : "*")))
        return command_fail(invocation, OUTCOME_REFUSED, "the groups are names with commas between, or * for all");
    const enum outcome outcome = jobs && !fresh && !label ? label_lower(invocation, &job, &label) : OUTCOME_SUCCESS;
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct ask_user ask = {.verb = asked_text(invocation->arguments[0]),
                                 .name = asked_text(invocation->arguments[1]),
                                 .role = asked_text(role),
                                 .label = asked_text(!label && fresh ? tlp_name(job.label) : label),
                                 .collections = asked_text(groups || fresh ? user.scope : NULL),
                                 .rights = asked_text(rights)};
    return change(invocation, QUESTION_OF(USER, ask_user, &ask), fresh ? NULL : "is changed, with immediate effect.");
}

static enum outcome end(const struct invocation *invocation) {
    uint64_t number = 0;
    if (invocation->argument_count == 3 && !fields_number(&number, bytes_of_text(invocation->arguments[2]), UINT64_MAX))
        return command_usage(invocation, "%s: give a session's number, as `comity user sessions` shows it",
                             invocation->arguments[2]);
    return change(invocation, QUESTION(USER, ask_user_end, asked_text(invocation->arguments[1]), number), "is logged out.");
}

/* Creates a new one-time login link for the named user, or locks or removes the account. */
static enum outcome named(const struct invocation *invocation) {
    const struct ask_named ask = {asked_text(invocation->arguments[0]), asked_text(invocation->arguments[1])};
    const char *said = bytes_equal_text(ask.verb, "lock") ? "is locked and logged out. `comity user link` lets the user in again."
                       : bytes_equal_text(ask.verb, "remove") ? "is removed and logged out."
                                                              : NULL;
    return change(invocation, QUESTION_OF(USER, ask_named, &ask), said);
}

/* An account does not remember its jobs, so these are the ones that its role and rights add up to. */
static void job_cell(struct buf *out, struct bytes row, struct bytes) {
    unsigned rights = 0, covered = 0;
    enum user_role role = USER_READER;
    (void)!user_rights_parse(&rights, document_string(row, "rights"));
    /* "casework" includes "analysis", which stands before it. */
    for (const struct user_job *job = user_jobs; job->name; job++) {
        bool named = (job->rights & ~rights) == 0;
        for (const struct user_job *other = job + 1; named && other->name; other++)
            named = (other->rights & ~rights) != 0 || (job->rights & ~other->rights) != 0;
        if (!named) continue;
        buf_put_format(out, "%s%s", out->size > 0 ? "," : "", job->name);
        covered |= job->rights;
        if (job->role > role) role = job->role;
    }
    const bool exact = covered == rights && bytes_equal_text(document_string(row, "role"), user_role_name(role));
    if (exact) return;
    buf_clear(out);
    buf_put_text(out, "custom");
}

static enum err show_words(struct buf *out, struct bytes user) {
    const struct bytes groups = document_string(user, "collections"), rights = document_string(user, "rights");
    SCOPED struct buf job = {}, may = {};
    job_cell(&job, user, user);
    for (struct bytes rest = rights; rest.size > 0;) {
        if (may.size > 0) buf_put_text(&may, ", ");
        buf_put(&may, fields_split(&rest, ','));
    }
    print_fact(out, "user", user, "name");
    print_text(out, "job", bytes_of_buf(&job));
    print_facts(out, user, "role, sees up to: label");
    print_text(out, "groups", bytes_equal_text(groups, "*") ? bytes_of_text("all") : groups);
    print_text(out, "may", bytes_equal_text(rights, "none") ? bytes_of_text("only read") : bytes_of_buf(&may));
    print_line(out, "login", "%s",
               document_flag(user, "passphrase")           ? "has a passphrase"
               : document_number(user, "link_ends_ms") > 0 ? "has not used the link yet"
                                                           : "locked, or the link has expired: `comity user link` makes one");
    print_facts(out, user, "link until: link_ends_ms, 2nd factor: factor, sessions, created: made_ms");
    return job.failed || may.failed ? ERR_MEMORY : buf_result(out);
}

static enum err list_words(struct buf *out, struct bytes document) {
    const char *none = "There is no user. `comity user add NAME --job JOB` creates one.\n";
    if (terminal_present())
        return print_list(out, document, "users", "name, job, role, sees up to: label, 2nd factor: factor, sessions",
                          (const struct print_own[]){{"job", job_cell}, {}}, none);
    return print_list(out, document, "users",
                      "name, role, labels up to: label, rights, collections, second factor: factor, sessions, link valid until "
                      "(UTC): link_ends_ms 16",
                      NULL, none);
}

static enum outcome list(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(USER, ask_verb, asked_text("list")), list_words);
}

static enum outcome sessions(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(USER, ask_verb, asked_text("sessions")), NULL);
}

static enum outcome show(const struct invocation *invocation) {
    const struct link_question *question = QUESTION(USER, ask_verb, asked_text("list"));
    if (!terminal_present()) return client_print_named(invocation, question, "users");
    SCOPED struct buf document = {};
    struct bytes name_and_row[2] = {bytes_of_text(invocation->arguments[1]), {}};
    const enum outcome outcome = client_fetch(invocation, question, &document);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    document_each(bytes_of_buf(&document), "users", user_find, name_and_row);
    return name_and_row[1].size > 0 ? client_document_print(invocation, name_and_row[1], show_words)
                                    : command_not_listed(invocation);
}

static const struct command_form forms[] = {
    {"add", "NAME", "--job JOB,...|--role ROLE [--tlp-max LABEL] [--groups NAME,...] [--may RIGHT,...]", facts_change},
    {"list", "", "", list},
    {"show", "NAME", "", show},
    {"link", "NAME", "", named},
    {"reset", "NAME", "", named},
    {"lock", "NAME", "", named},
    {"change", "NAME", "[--job JOB,...|--role ROLE] [--tlp-max LABEL] [--groups NAME,...] [--may RIGHT,...]", facts_change},
    {"remove", "NAME", "", named},
    {"sessions", "", "", sessions},
    {"end", "NAME [NUMBER]", "", end},
    {0},
};

static const struct command_option options[] = {
    {"job", "JOB[,JOB...]", "what the user does, which sets the role and the rights; the jobs are listed above", "add, change"},
    {"role", "ROLE", "reader, analyst, officer or operator; each role includes the ones before it", "add, change"},
    {"tlp-max", "LABEL", "the most restrictive TLP label that the user sees (default: the job's, or TLP:AMBER); never TLP:RED",
     "add, change"},
    {"groups", "NAME[,NAME...]", "the groups whose objects the user sees; * for all (the default), - for none", "add, change"},
    {"may", "RIGHT[,RIGHT...]", "all that the user may do besides reading (default: none); the rights are listed above",
     "add, change"},
    {0},
};

static const struct example examples[] = {
    {"Add an investigator, who keeps cases and asks partners", "user add officer1 --job casework"},
    {"Give an analyst access to the console", "user add analyst1 --role analyst --tlp-max amber"},
    {"Replace the passphrase and one-time codes of a user whose telephone is lost", "user reset analyst1"},
    {"List the users", "user list"},
    {},
};

const struct command cmd_user = {
    .name = "user",
    .examples = examples,
    .forms = forms,
    .summary = "create, list and remove the accounts of people who use the console in a browser",
    .details =
        "The jobs are reading, analysis (reports, shares, asks and answers), casework (the same, and cases), warning (tells\n"
        "constituents), privacy (answers citizens), supervision (audits, signs agreements, is the second person) and node (runs\n"
        "it). The last three see up to TLP:AMBER+STRICT. `change --job` lowers a user's label to the job's, and never raises it.\n"
        "In place of a job, give a role and single rights.\n"
        "A reader sees objects. An analyst also sees open matters, the mesh, and why an agency may read an object. An officer\n"
        "also sees the ledger. An operator also sees the page This node, and the state of one-way links.\n"
        "A user only reads, unless --may gives rights: share (publish, correct, recall, sightings, alerts), requests (ask and\n"
        "answer), decide (permissions, quarantine, matters), act (these three), records (see own records), evidence, groups, pin\n"
        "(invite partners), accounts (users and tokens), confirm (as second person), cases (open them, add records, offer them),\n"
        "amend (correct and remove records), hold (legal holds), pass-on (partners' objects), join (by a partner's code),\n"
        "privacy (an officer finds and erases a person's data), case-export (a whole case), suspend (a partner), policy (read it\n"
        "and the agreements), sign (agreements), tags (private tags), ask (a community, blindly), constituents (their table),\n"
        "advise (write to them, and get their links), routes (accept claims), tables (load routes or constituents from files),\n"
        "grounds (of a case), or none.\n"
        "`add` and `link` print a link that works once within three days; there the user chooses a passphrase. A session lasts\n"
        "twelve hours, or two hours without use. It survives a restart of the node, and ends when the user's passphrase changes.\n"
        "Users set up one-time codes in the console; a link does not replace them. For a lost device, `reset` takes away\n"
        "passphrase, codes and sessions, and prints a link. `lock` takes them away, and makes no link.",
    .prints_json = true,
    .options = options,
};
