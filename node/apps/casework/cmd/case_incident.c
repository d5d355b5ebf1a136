#include "node/apps/casework/cmd/case_incident.h"

#include "node/apps/casework/requests.h"
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/formats/text/csvcell.h"
#include "node/formats/text/when.h"

#include <inttypes.h>
#include <stdio.h>

/* --- words --- */

/* 0: the duty has no such time. */
static uint64_t moment_of(struct bytes duty, const char *key) {
    uint64_t ms;
    return moment_parse(&ms, document_string(duty, key)) ? ms : 0;
}

static void moment_put(struct buf *out, uint64_t ms) {
    char text[MOMENT_TEXT_BYTES];
    moment_text(text, ms);
    buf_put_format(out, "%.10s %.5s", text, text + 11);
}

/* What is left is never rounded up. */
static void span_put(struct buf *out, uint64_t ms) {
    const bool minutes = 2 * HOUR_MS > ms, days = ms > 4 * DAY_MS;
    const uint64_t unit = minutes ? MINUTE_MS : days ? DAY_MS : HOUR_MS;
    buf_put_format(out, "%" PRIu64 " %s", ms / unit, minutes ? "min" : days ? "days" : "h");
}

static void owed_put(struct buf *out, struct bytes duty, struct bytes constituent) {
    const uint64_t due_ms = moment_of(duty, "due"), now_ms = clock_wall_ms();
    buf_put(out, document_flag(duty, "ours") ? bytes_of_text("we") : constituent);
    buf_put_text(out, document_flag(duty, "ours") ? " owe it" : " owes it");
    if (document_flag(duty, "at_once")) {
        buf_put_text(out, " now");
        return;
    }
    buf_put_text(out, now_ms > due_ms ? ", OVERDUE by " : " in ");
    span_put(out, now_ms > due_ms ? now_ms - due_ms : due_ms - now_ms);
}

static void duty_cell(struct buf *out, struct bytes row, struct bytes incident) {
    const struct bytes state = document_string(row, "state"), untold = document_string(incident, "untold");
    if (bytes_equal_text(state, "waiting")) {
        buf_put_text(out, "not begun; it follows ");
        buf_put(out, document_string(row, "after"));
    } else if (moment_of(row, "done") != 0) {
        buf_put_text(out, document_flag(row, "ours") ? "done " : "received ");
        moment_put(out, moment_of(row, "done"));
        if (bytes_equal_text(state, "late")) buf_put_text(out, ", LATE");
    } else {
        owed_put(out, row, document_string(incident, "constituent"));
        if (!bytes_equal_text(document_string(row, "step"), "notice") || untold.size == 0) return;
        buf_put_text(out, ": ");
        buf_put(out, untold);
    }
}

static void due_cell(struct buf *out, struct bytes row, struct bytes) {
    if (moment_of(row, "due") != 0 && !document_flag(row, "at_once")) moment_put(out, moment_of(row, "due"));
}

static void remark_cell(struct buf *out, struct bytes row, struct bytes) {
    buf_put_text(out, document_flag(row, "recalled") ? "RECALLED" : document_flag(row, "revised") ? "revised" : "");
}

static void receipt_cell(struct buf *out, struct bytes row, struct bytes) {
    static const char *const words[][2] = {{"seen", "seen by a person"},
                                           {"received", "received; nobody has opened it"},
                                           {"awaited", "none yet"},
                                           {"slow", "none yet; it runs 0.7.0, whose receipt takes a day without a direct link"},
                                           {"never", "none will come: ask it another way"}};
    for (size_t i = 0; i < countof(words); i++)
        if (bytes_equal_text(document_string(row, "state"), words[i][0])) buf_put_text(out, words[i][1]);
}

static void alarm_cell(struct buf *out, struct bytes row, struct bytes) {
    const uint64_t ended_ms = moment_of(row, "ended");
    buf_put_text(out, ended_ms != 0 ? "ended " : "open");
    if (ended_ms != 0) moment_put(out, ended_ms);
}

void case_text_cell(struct buf *out, struct bytes row, struct bytes) {
    for (struct bytes rest = document_string(row, "text"); rest.size > 0;) {
        const struct bytes line = bytes_trimmed(fields_split(&rest, '\n'));
        if (line.size > 0 && out->size > 0) buf_put_u8(out, ' ');
        buf_put(out, line);
    }
}

static void listed_cell(struct buf *out, struct bytes row, struct bytes) {
    owed_put(out, row, document_string(row, "constituent"));
}

static void duties_put(struct buf *out, struct bytes incident) {
    static const struct print_own cells[] = {{"state", duty_cell}, {"due (UTC)", due_cell}, {}};
    if (document_count(incident, "duties") == 0)
        buf_put_text(out, "It has no deadlines: `comity case open NAME --deadlines nis2` sets them.\n");
    print_table(out, incident, "duties", "step, state, due (UTC)", cells);
    if (document_flag(incident, "known")) return;
    buf_put_text(out,
                 "\nThe table of constituents lacks this organisation, so the incident's values go into no notice and no alarm.\n"
                 "Add it with `comity constituent add`, or correct --constituent.\n");
}

static enum err changed_words(struct buf *out, struct bytes incident) {
    print_facts(out, incident, "incident: name, constituent, deadlines, counts in: quarter");
    buf_put_u8(out, '\n');
    duties_put(out, incident);
    return buf_result(out);
}

enum err incident_words(struct buf *out, struct bytes incident) {
    static const struct print_own cells[] = {
        {"remark", remark_cell}, {"text", case_text_cell}, {"receipt", receipt_cell}, {"alarm", alarm_cell}, {}};
    print_facts(out, incident, "constituent, sector, kind, type, cause, abroad, countries, deadlines, counts in: quarter");
    if (bytes_equal_text(document_string(incident, "sector_told"), "other"))
        buf_put_text(out, "Notices and the quarter's table give the sector as \"other\": use one of NIS2's, or a constituent's.\n");
    buf_put_u8(out, '\n');
    duties_put(out, incident);
    buf_put_u8(out, '\n');
    print_table(out, incident, "steps", "entered: step, at (UTC): at_ms 16, remark, by, to, for: countries, text 60, id: sent",
                cells);
    if (document_count(incident, "receipts") > 0) buf_put_u8(out, '\n');
    print_table(out, incident, "receipts", "notice to: agency, sent (UTC): at_ms 16, receipt", cells);
    if (document_count(incident, "alarms") > 0) buf_put_text(out, "\nOther members' incidents with the same value:\n");
    print_table(out, incident, "alarms", "agency, value: title, label: tlp, since (UTC): found_ms 16, alarm", cells);
    return buf_result(out);
}

/* --- changes --- */

/* A time may lack its seconds, as people note it: 2027-01-08T07:00Z. */
static enum outcome past_read(const struct invocation *invocation, const char *option, uint64_t *out_ms) {
    const char *given = command_value(invocation, option);
    char whole[64];
    if (!given) return OUTCOME_SUCCESS;
    const bool minutes = strlen(given) > 16 && given[13] == ':' && given[16] != ':';
    snprintf(whole, sizeof whole, "%.16s%s%.32s", given, minutes ? ":00" : "", strlen(given) > 16 ? given + 16 : "");
    if (when_past_parse(out_ms, bytes_of_text(whole), clock_wall_ms()) && *out_ms != 0) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--%s %s: give a time with its zone, such as 2027-01-08T08:00+01:00, or how long ago: 3h",
                         option, given);
}

bool incident_option(const char *name) {
    static const char *const own[] = {"constituent", "sector", "kind", "type", "cause", "abroad", "deadlines", "aware"};
    for (size_t i = 0; i < countof(own); i++)
        if (strcmp(name, own[i]) == 0) return true;
    return false;
}

enum outcome incident_print(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(CASE, ask_named, asked_text("course"), asked_text(invocation->arguments[1])),
                        changed_words);
}

enum outcome incident_open(const struct invocation *invocation, struct buf *document) {
    struct ask_incident ask = {.verb = asked_text("incident"),
                               .name = asked_text(invocation->arguments[1]),
                               .text = dealing_value(invocation, "text"),
                               .constituent = dealing_value(invocation, "constituent"),
                               .sector = dealing_value(invocation, "sector"),
                               .type = dealing_value(invocation, "type"),
                               .abroad = dealing_value(invocation, "abroad"),
                               .deadlines = dealing_value(invocation, "deadlines")};
    enum outcome outcome = dealing_label(invocation, "tlp", &ask.tlp);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "kind"))
        outcome = dealing_word(invocation, "kind", incident_kind_name, &ask.kind);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "cause"))
        outcome = dealing_word(invocation, "cause", incident_cause_name, &ask.cause);
    if (outcome == OUTCOME_SUCCESS) outcome = past_read(invocation, "aware", &ask.aware_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(CASE, ask_incident, &ask), document);
    if (outcome == OUTCOME_SUCCESS && document_number(bytes_of_buf(document), "aware_ms") < ask.aware_ms)
        fputs("comity case: the clocks still run from the earlier --aware. If that was a mistake, take it out with\n"
              "`comity case remove NAME aware`, and give the right time again.\n",
              stderr);
    return outcome;
}

enum outcome incident_step_run(const struct invocation *invocation) {
    static const char *const taken[] = {"step", "at", "for", "text", "value", "personal"};
    struct ask_step ask = {.name = asked_text(invocation->arguments[1]),
                           .step = dealing_value(invocation, "step"),
                           .text = dealing_value(invocation, "text"),
                           .personal = command_has(invocation, "personal"),
                           .countries = dealing_value(invocation, "for")};
    SCOPED struct buf values = {};
    if (ask.step.size == 0) return command_usage(invocation, "name the step: --step early-warning");
    if (invocation->argument_count > 2) return command_usage(invocation, "add the FILE by a command of its own, without --step");
    for (size_t i = 0; i < invocation->given_count; i++) {
        const char *option = invocation->command->options[invocation->given[i].option].name, *value = invocation->given[i].value;
        bool known = false;
        for (size_t k = 0; k < countof(taken); k++) known |= strcmp(option, taken[k]) == 0;
        if (!known)
            return command_usage(invocation, "--%s does not go with --step: add such a record by a command of its own", option);
        if (!pack_utf8_valid(bytes_of_text(value))) return command_usage(invocation, "--%s is not UTF-8", option);
        if (strcmp(option, "value") != 0) continue;
        pack_write_str(&values, bytes_of_text(value));
        ask.values.count++;
    }
    ask.values.values = bytes_of_buf(&values);
    const enum outcome outcome = past_read(invocation, "at", &ask.at_ms);
    return outcome == OUTCOME_SUCCESS ? client_print(invocation, QUESTION_OF(CASE, ask_step, &ask), changed_words) : outcome;
}

/* --- lists --- */

static enum err due_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"state", listed_cell}, {"due (UTC)", due_cell}, {}};
    const enum err err = print_list(out, document, "incidents", "incident: name, constituent, step, state, due (UTC)", cells,
                                    "Nobody owes a step of an open incident.\n");
    if (document_number(document, "more") > 0)
        buf_put_format(out, "and %" PRIu64 " that are due later\n", document_number(document, "more"));
    return err;
}

enum outcome incident_due_run(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(CASE, ask_incidents, .due = true), due_words);
}

static enum err quarter_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "rows", "by, value, significant, incident, threat, near miss: near_miss", nullptr, "");
}

static void line_put(void *out, struct bytes row) {
    csvcell_put(out, document_string(row, "by"));
    buf_put_u8(out, ',');
    csvcell_put(out, document_string(row, "value"));
    buf_put_format(out, ",%" PRIu64 ",%" PRIu64 ",%" PRIu64 ",%" PRIu64 "\n", document_number(row, "significant"),
                   document_number(row, "incident"), document_number(row, "threat"), document_number(row, "near_miss"));
}

static enum err csv_words(struct buf *out, struct bytes document) {
    buf_put_text(out, "by,value,significant,incident,threat,near_miss\n");
    document_each(document, "rows", line_put, out);
    return buf_result(out);
}

enum outcome incident_quarter_run(const struct invocation *invocation) {
    if (!command_has(invocation, "quarter")) return command_usage(invocation, "--csv is for the table of a --quarter");
    if (command_has(invocation, "due")) return command_usage(invocation, "--due and --quarter are two lists: give one");
    return client_print(invocation,
                        QUESTION(CASE, ask_named, asked_text("quarter"), asked_text(command_value(invocation, "quarter"))),
                        command_has(invocation, "csv") ? csv_words : quarter_words);
}
