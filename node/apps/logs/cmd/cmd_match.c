/* comity match: finds the log lines that contain a stored value. */
#include "node/base/clock.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/day_option.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/query/match_cases.h"
#include "node/apps/logs/cmd/match_held.h"
#include "node/apps/logs/cmd/match_logs.h"
#include "node/apps/logs/cmd/match_observed.h"
#include "node/apps/logs/cmd/match_remember.h"
#include "node/apps/logs/cmd/match_scan.h"
#include "node/apps/logs/cmd/match_tell.h"
#include "node/cmd/cli/setup.h"
#include "node/control/bodies.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/observable.h"
#include "node/control/verdict_told.h"
#include "node/formats/text/term.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define FILES_MAX  64
#define REFRESH_MS 2000 /* interval for fetching new and withdrawn indicators */

struct matching {
    const struct invocation *invocation;
    struct match_held held;
    struct match_scan *scan;
    /* With --cases. Own records have a scan of their own, so that they hide no match of a stored value. */
    struct match_cases cases;
    struct match_scan *own_scan;
    bool own_stale; /* records may have been removed since they were read */
    struct match_logs logs;
    struct buf out, value;
    struct buf last; /* the kind and value of the previous match, so that a value is reported only once for each log line */
    uint64_t last_line, found;
    uint64_t quiet;     /* number of matches that were not printed because the value's verdict raises no alarm */
    uint64_t active_ms; /* when a log last had new lines (monotonic clock) */
    /* exact, remembers, tells: the command's options. again: the lines being scanned were already recorded by an earlier run with
       --remember. */
    bool exact, remembers, tells, again;
    struct match_remember remember;
    struct match_tell tell;
};

static enum term_kind term_of(struct observable value) {
    return value.kind == OBSERVABLE_TEXT ? term_kind_of(value.value) : TERM_NONE;
}

static const char *kind_name(struct observable value) {
    const enum term_kind term = term_of(value);
    if (term == TERM_NONE || term == TERM_PERSON) return term == TERM_PERSON ? "person" : observable_kind_name(value.kind);
    return identifier_kind_name(term == TERM_NATIONAL ? IDENTIFIER_PHONE : (enum identifier_kind)term);
}

/* An identifier is shown in its normal form, and a person by the stored name. */
static void value_put(struct buf *out, struct observable value, const struct match_answer *answer) {
    const size_t front = term_of(value) == TERM_PERSON ? 0 : strlen(kind_name(value)) + 1;
    buf_clear(out);
    if (answer->particular.size <= front) observable_text(out, value);
    for (size_t i = front; i < answer->particular.size; i++)
        buf_put_u8(out, answer->particular.data[i] < ' ' ? ' ' : answer->particular.data[i]);
}

static void hit_json(struct matching *matching, const struct match_log *log, const struct match_hit *hit,
                     const struct match_answer *answer, bool own) {
    struct json_out json = json_out_of(&matching->out);
    json_out_object(&json);
    json_out_keys(&json, KEY("file", bytes_of_text(log->name)), KEY("line", log->input.lines + hit->line),
                  KEY("value", bytes_of_buf(&matching->value)), KEY("kind", kind_name(hit->value)));
    json_out_keys(&json, KEY("possible", (bool)(hit->doubt != LOGSCAN_SURE)));
    if (hit->doubt != LOGSCAN_SURE) json_out_keys(&json, KEY("doubt", logscan_doubt_name(hit->doubt)));
    if (answer->incomplete)
        json_out_keys(&json, KEY("incomplete", (bool)true));
    else
        value_verdict_json(&json, &answer->verdict);
    json_out_key(&json, "objects");
    if (own) {
        json_out_raw(&json, bytes_of_text("[]"));
        json_out_key(&json, "records");
    }
    json_out_raw(&json, bytes_of_buf(&answer->text));
    json_out_keys(&json, KEY("text", hit->text));
    json_out_object_end(&json);
    json_out_line(&json);
}

/* Control characters that would move the cursor or change colours are shown escaped, such as \x1b. */
static void log_line_put(struct buf *out, struct bytes line) {
    for (size_t i = 0; i < line.size; i++) {
        uint8_t byte = line.data[i];
        if ((byte < ' ' && byte != '\t') || byte == 0x7f)
            buf_put_format(out, "\\x%02x", byte);
        else
            buf_put_u8(out, byte);
    }
}

static void hit_text(struct matching *matching, const struct match_log *log, const struct match_hit *hit,
                     const struct match_answer *answer) {
    buf_put(&matching->out, bytes_of_buf(&matching->value));
    buf_put_u8(&matching->out, '\t');
    buf_put(&matching->out, bytes_of_buf(&answer->text));
    if (hit->doubt != LOGSCAN_SURE) buf_put_format(&matching->out, ", possible hit: %s", logscan_doubt_text(hit->doubt));
    buf_put_format(&matching->out, "\t%s:%" PRIu64 "\t", log->name, log->input.lines + hit->line);
    log_line_put(&matching->out, hit->text);
    buf_put_u8(&matching->out, '\n');
}

/* True if this match is not printed: a line reports each value once, and a certain match replaces a possible one of the same
   value. */
static bool passed_over(struct matching *matching, struct match_scan *scan, const struct match_hit *hit) {
    struct buf *last = &matching->last;
    if (hit->doubt != LOGSCAN_SURE && (matching->exact || match_scan_sure_follows(scan, hit))) return true;
    if (matching->last_line != hit->line) buf_clear(last);
    matching->last_line = hit->line;
    struct pack_reader before = pack_reader_of(bytes_of_buf(last));
    struct observable told;
    while (schema_next(&told, observable_schema(), &before))
        if (told.kind == hit->value.kind && bytes_equal(told.value, hit->value.value)) return true;
    (void)observable_write(last, &hit->value);
    return false;
}

static void hit_print(struct matching *matching, const struct match_log *log, const struct match_hit *hit,
                      const struct match_answer *answer, bool own) {
    value_put(&matching->value, hit->value, answer);
    if (matching->invocation->json)
        hit_json(matching, log, hit, answer, own);
    else
        hit_text(matching, log, hit, answer);
    command_print_buf(&matching->out);
    matching->found++;
}

static enum outcome hits_print(struct matching *matching, const struct match_log *log) {
    struct match_hit hit;
    const struct match_answer *answer;
    enum outcome asked = OUTCOME_SUCCESS;
    while (asked == OUTCOME_SUCCESS && match_scan_next(matching->scan, &hit))
        if (!matching->exact || hit.doubt == LOGSCAN_SURE) asked = match_held_ask(&matching->held, hit.value);
    if (asked == OUTCOME_SUCCESS) asked = match_held_settle(&matching->held);
    if (asked != OUTCOME_SUCCESS) return asked;
    match_scan_again(matching->scan);
    matching->last_line = 0;
    while (match_scan_next(matching->scan, &hit)) {
        if (passed_over(matching, matching->scan, &hit)) continue;
        enum outcome outcome = match_held_answer(&matching->held, hit.value, &answer);
        if (outcome != OUTCOME_SUCCESS) return outcome;
        const bool quiet =
            !matching->held.all && !answer->recorded && !answer->incomplete && !verdict_alarms(answer->verdict.reason);
        matching->quiet += quiet && answer->verdict.reason > VERDICT_MENTIONED;
        /* skip the match if its verdict raises no alarm, or if there is no text to print because the value's objects were recalled
           or may not be shown */
        if (quiet || answer->text.size == 0) continue;
        hit_print(matching, log, &hit, answer, false);
        /* A sighting of a person or an account is for an officer to pass on. */
        const bool tells = matching->tells && !answer->incomplete && term_of(hit.value) == TERM_NONE;
        if (tells && !matching->again && hit.doubt == LOGSCAN_SURE && !match_tell_add(&matching->tell, hit.value))
            return command_fail(matching->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    }
    command_flush();
    return OUTCOME_SUCCESS;
}

/* Writes the own records that were just found in the place of a value's objects. */
static void own_answer(const struct matching *matching, size_t count, struct match_answer *out) {
    const struct match_record *records = match_cases_found(&matching->cases);
    const uint64_t now_ms = clock_wall_ms();
    uint64_t newest_ms = 0;
    enum tlp tlp = records->tlp;
    char age[HUMAN_BYTES];
    if (matching->invocation->json) {
        match_cases_json(&matching->cases, &out->text);
        return;
    }
    for (size_t i = 0; i < count; i++) {
        newest_ms = MAX(newest_ms, records[i].changed_ms);
        tlp = MAX(tlp, records[i].tlp);
    }
    human_span(age, now_ms > newest_ms + 1000 ? now_ms - newest_ms : 1000);
    buf_put_text(&out->text, "own case ");
    match_cases_names(&matching->cases, &out->text);
    buf_put_format(&out->text, "\t%s\t%s old", tlp_name(tlp), age);
}

/* Prints the lines that have a value of an own record. The node is asked about each value, so that the ledger records it. */
static enum outcome own_print(struct matching *matching, const struct match_log *log, struct bytes lines) {
    const struct match_answer *stored;
    struct match_hit hit;
    uint64_t count;
    enum outcome outcome = OUTCOME_SUCCESS;
    if (!match_scan_run(matching->own_scan, lines, &count)) return client_lost(&matching->held.client, ERR_MEMORY);
    matching->last_line = 0;
    while (outcome == OUTCOME_SUCCESS && match_scan_next(matching->own_scan, &hit)) {
        if (passed_over(matching, matching->own_scan, &hit)) continue;
        if (matching->own_stale) outcome = match_cases_read(&matching->cases, true);
        matching->own_stale = false;
        if (outcome == OUTCOME_SUCCESS) outcome = match_held_answer(&matching->held, hit.value, &stored);
        const size_t found = outcome == OUTCOME_SUCCESS ? match_cases_of_value(&matching->cases, hit.value) : 0;
        if (outcome == OUTCOME_SUCCESS) outcome = match_cases_status(&matching->cases);
        if (outcome != OUTCOME_SUCCESS || found == 0) continue;
        struct match_answer own = {.verdict = stored->verdict, .incomplete = stored->incomplete};
        if (term_of(hit.value) != TERM_NONE) buf_put(&own.particular, match_cases_found(&matching->cases)->particular);
        own_answer(matching, found, &own);
        hit_print(matching, log, &hit, &own, true);
        buf_free(&own.text);
        buf_free(&own.particular);
    }
    command_flush();
    return outcome;
}

/* Fetches what is new at the node. A node that has `restarted` may number its own records anew. */
static enum outcome values_again(struct matching *matching, bool restarted) {
    const enum outcome outcome = match_held_again(&matching->held);
    matching->own_stale = !restarted;
    return outcome == OUTCOME_SUCCESS && matching->own_scan ? match_cases_read(&matching->cases, restarted) : outcome;
}

/* Reports a log that cannot be opened. Never gives exit code 1, which would mean that nothing was found in the log. */
static enum outcome open_fail(const struct matching *matching, const char *path, enum err err) {
    if (err == ERR_DENIED) return setup_unreadable(matching->invocation, path, err);
    return command_fail(matching->invocation, err == ERR_NOT_FOUND ? OUTCOME_USAGE : command_outcome(err), "%s: %s", path,
                        err == ERR_MEMORY ? err_text(err) : strerror(errno));
}

/* With --follow: if *outcome says that the node has stopped, waits for it, fetches its new values, and returns true so that the
   caller retries. Otherwise returns false, and *outcome is the result. */
static bool node_back(struct matching *matching, enum outcome *outcome) {
    while (match_logs_await(&matching->logs, &matching->held.client, *outcome)) {
        *outcome = values_again(matching, true);
        if (*outcome == OUTCOME_SUCCESS) return true;
    }
    return false;
}

/* When that is due, or if `now`, sends the node the fingerprints of the values seen in the logs (--remember) and the sightings to
   report to authors (--tell). */
static enum outcome hand_in(struct matching *matching, bool now) {
    enum outcome outcome = OUTCOME_SUCCESS;
    if (matching->remembers) outcome = match_remember_hand(&matching->remember, now);
    for (size_t i = 0; i < matching->logs.count && matching->remembers && matching->remember.kept == 0; i++) {
        struct match_log *log = matching->logs.list[i];
        if (outcome == OUTCOME_SUCCESS) outcome = match_place_keep(&log->place, &matching->remember, &log->input);
    }
    if (outcome != OUTCOME_SUCCESS || !matching->tells) return outcome;
    do {
        outcome = match_tell_hand(&matching->tell, &matching->held.client, now);
    } while (node_back(matching, &outcome));
    return outcome;
}

/* Searches complete lines of a log for stored values, and prints the matches. `again`: an earlier run with --remember has already
   recorded the values in these lines, so they are not recorded twice. */
static enum outcome run_look(struct matching *matching, struct match_log *log, struct bytes lines, bool again) {
    enum outcome outcome;
    uint64_t count;
    const struct match_day *day = again ? NULL : matching->remember.current;
    matching->again = again;
    match_scan_remember(matching->scan, day ? day->key : NULL);
    if (day) log->place.day = MAX(log->place.day, day->day);
    do {
        if (!match_scan_run(matching->scan, lines, &count)) return open_fail(matching, log->name, ERR_MEMORY);
        outcome = hits_print(matching, log);
        if (outcome == OUTCOME_SUCCESS && matching->own_scan) outcome = own_print(matching, log, lines);
    } while (node_back(matching, &outcome));
    for (size_t i = 0; i < MATCH_PARTS_MAX && day && outcome == OUTCOME_SUCCESS; i++)
        outcome = match_remember_add(&matching->remember, match_scan_met(matching->scan, i));
    /* do not count an unterminated last line: its rest comes in the next chunk, under the same number */
    log->input.lines += count - (lines.data[lines.size - 1] != '\n');
    return outcome;
}

static enum outcome lines_look(struct matching *matching, struct match_log *log, struct bytes lines, bool again) {
    enum outcome outcome = OUTCOME_SUCCESS;
    for (size_t size = lines.size; outcome == OUTCOME_SUCCESS && lines.size > 0;
         lines = bytes_of(lines.data + size, lines.size - size)) {
        if (matching->remembers && !again) outcome = match_remember_lines(&matching->remember, lines, &log->place.dated, &size);
        if (outcome == OUTCOME_SUCCESS) outcome = run_look(matching, log, bytes_of(lines.data, size), again);
    }
    return outcome;
}

/* Reads all data that is available now. *unreadable: the error comes from the log itself. */
static enum outcome log_look(struct matching *matching, struct match_log *log, bool *unreadable) {
    struct bytes lines;
    enum err err;
    while ((err = match_input_next(&log->input, &lines)) == OK && lines.size > 0) {
        size_t known = 0;
        enum outcome outcome = OUTCOME_SUCCESS;
        log->active_ms = matching->active_ms = clock_monotonic_ms();
        if (matching->remembers) outcome = match_place_next(&log->place, &matching->remember, &log->input, lines, &known);
        if (outcome == OUTCOME_SUCCESS) outcome = lines_look(matching, log, bytes_of(lines.data, known), true);
        if (outcome == OUTCOME_SUCCESS)
            outcome = lines_look(matching, log, bytes_of(lines.data + known, lines.size - known), false);
        if (outcome == OUTCOME_SUCCESS) outcome = hand_in(matching, false);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
    *unreadable = err != OK;
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(matching->invocation, command_outcome(err), "%s: %s%s", log->name, log->input.text.reason,
                        log->input.at > 0 ? "; the lines before that were checked" : "");
}

static enum outcome follow(struct matching *matching) {
    uint64_t refreshed_ms = clock_monotonic_ms();
    const char *unopened_before = NULL;
    enum outcome outcome = OUTCOME_SUCCESS;
    while (outcome == OUTCOME_SUCCESS) {
        const uint64_t begun_ms = clock_monotonic_ms();
        const char *unopened = match_logs_again(&matching->logs);
        bool unreadable;
        if (unopened && unopened != unopened_before)
            (void)command_fail(matching->invocation, OUTCOME_SUCCESS, "%s was replaced, and is NOT read until it can be opened: %s",
                               unopened, strerror(errno));
        unopened_before = unopened;
        for (size_t i = 0; i < matching->logs.count && outcome == OUTCOME_SUCCESS; i++) {
            /* look for new lines in this log file again, because reading the log files before it may have taken long */
            match_input_again(&matching->logs.list[i]->input);
            outcome = log_look(matching, matching->logs.list[i], &unreadable);
        }
        if (outcome == OUTCOME_SUCCESS) outcome = hand_in(matching, false);
        if (outcome != OUTCOME_SUCCESS) break;
        match_logs_prune(&matching->logs);
        if (matching->active_ms < begun_ms) poll(NULL, 0, MATCH_PAUSE_MS);
        if (clock_monotonic_ms() - refreshed_ms < REFRESH_MS) continue;
        outcome = values_again(matching, false);
        (void)node_back(matching, &outcome);
        refreshed_ms = clock_monotonic_ms();
    }
    return outcome;
}

/* Scans all logs. One that cannot be read decides the exit code, but the others are still scanned. */
static enum outcome match(struct matching *matching) {
    enum outcome failed = OUTCOME_SUCCESS;
    if (matching->logs.follow) return follow(matching);
    for (size_t i = 0; i < matching->logs.count; i++) {
        bool unreadable = false;
        enum outcome outcome = log_look(matching, matching->logs.list[i], &unreadable);
        if (outcome != OUTCOME_SUCCESS && !unreadable) return outcome;
        if (unreadable) failed = outcome;
        textfile_close(&matching->logs.list[i]->input.text); /* free the buffers now: a document's text may be large */
    }
    enum outcome outcome = hand_in(matching, true);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (matching->quiet > 0)
        (void)command_fail(matching->invocation, OUTCOME_SUCCESS,
                           "hits left out as context only or harmless: %" PRIu64 "; --all shows them", matching->quiet);
    if (matching->remember.too_old_lines > 0)
        (void)command_fail(matching->invocation, OUTCOME_SUCCESS,
                           "lines not remembered, because they are older than the days that `comity observed show` names: %" PRIu64,
                           matching->remember.too_old_lines);
    if (failed != OUTCOME_SUCCESS) return failed;
    return matching->found > 0 ? OUTCOME_SUCCESS : OUTCOME_NOT_FOUND;
}

static enum outcome own_open(struct matching *matching) {
    matching->cases.client = &matching->held.client;
    if (!command_has(matching->invocation, "cases")) {
        match_cases_left_out(&matching->held.client, "--cases compares them");
        return OUTCOME_SUCCESS;
    }
    const enum outcome outcome = match_cases_read(&matching->cases, true);
    if (outcome == OUTCOME_SUCCESS) matching->own_scan = match_scan_new(&matching->cases.set);
    return outcome == OUTCOME_SUCCESS && !matching->own_scan ? client_lost(&matching->held.client, ERR_MEMORY) : outcome;
}

static enum outcome run(const struct invocation *invocation) {
    char standard_path[] = "-", *const standard[] = {standard_path};
    char *const *paths = invocation->argument_count > 0 ? invocation->arguments : standard;
    size_t count = invocation->argument_count > 0 ? invocation->argument_count : 1;
    uint32_t day;
    enum outcome outcome = day_option(invocation, command_value(invocation, "day"), &day);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (day != 0 && !command_has(invocation, "remember")) return command_usage(invocation, "--day belongs to --remember");
    if (match_observed_likely(paths[0]) && !command_has(invocation, "follow")) return match_observed(invocation, paths, count);
    struct matching *matching = calloc(1, sizeof *matching);
    if (!matching) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    matching->invocation = invocation;
    matching->remembers = command_has(invocation, "remember");
    matching->exact = command_has(invocation, "exact");
    matching->tells = command_has(invocation, "tell");
    matching->logs.follow = command_has(invocation, "follow");
    matching->logs.encoding = command_value(invocation, "encoding");
    for (size_t i = 0; i < count && outcome == OUTCOME_SUCCESS; i++) {
        enum err err = match_logs_add(&matching->logs, paths[i]);
        if (err != OK) outcome = open_fail(matching, paths[i], err);
    }
    if (outcome == OUTCOME_SUCCESS) {
        outcome = match_held_open(&matching->held, invocation);
        if (outcome == OUTCOME_SUCCESS && matching->remembers) outcome = match_remember_open(&matching->remember, invocation, day);
        matching->remember.logs = &matching->logs;
        if (outcome == OUTCOME_SUCCESS) matching->scan = match_scan_new(&matching->held.set);
        if (outcome == OUTCOME_SUCCESS && !matching->scan)
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        if (outcome == OUTCOME_SUCCESS) outcome = own_open(matching);
        if (outcome == OUTCOME_SUCCESS) outcome = client_outcome(&matching->held.client, match(matching));
        match_scan_free(matching->own_scan);
        match_cases_free(&matching->cases);
        match_scan_free(matching->scan);
        match_held_free(&matching->held);
        match_tell_free(&matching->tell);
        if (matching->remembers) match_remember_close(&matching->remember);
    }
    match_logs_free(&matching->logs);
    buf_free(&matching->out);
    buf_free(&matching->value);
    buf_free(&matching->last);
    free(matching);
    return outcome;
}

static const struct command_option options[] = {
    REASON_OPTION,
    {"follow", NULL,
     "keep reading the files as they grow or are rotated, also across a restart of the node, and also match indicators that arrive "
     "meanwhile"},
    {"cases", NULL, "also compare with the own records of all cases (`comity case`), which count as found"},
    ENCODING_OPTION(NULL),
    {"exact", NULL, "omit possible hits"},
    {"all", NULL, "also match values that are context only or harmless: revoked, benign, never to be blocked, or in no indicator"},
    {"remember", NULL,
     "let the node remember all values in the lines, for indicators that arrive later (`comity observed --help`)"},
    {"day", "DAY", "remember: the date of all lines, such as 2031-01-31; by default each line's own, or else today"},
    {"tell", NULL,
     "send authors an approximate count of matches, for indicators confirmed here (`comity sighting ID --opinion agree`) or whose "
     "author the policy file lists under tell_sightings; never for popular names"},
    {0},
};

static const struct example examples[] = {
    {"Find stored indicators in a log", "match proxy.log"},
    {"Compare a bank statement with the own cases too", "match statement.csv --cases"},
    {},
};

const struct command cmd_match = {
    .name = "match",
    .behind = "today",
    .examples = examples,
    .forms = ONE_FORM("[FILE...]", "[--cases] [--follow] [--exact] [--all] [--remember [--day DAY]] [--tell]", .marks = FORM_LOOKS,
                      .most = FILES_MAX),
    .summary =
        "print the log lines that match a stored indicator: value, authors, label, age, place, line; exit 1 when there are none",
    .details =
        "FILE is any line-based log (Zeek, Suricata EVE, squid, BIND, unbound, syslog, JSON), also packed by\n"
        "gzip, zstd, xz, bzip2 or zip. Without FILE, or with -, standard input is read. Input that cannot be read is an error.\n"
        "If part of the store cannot be read, the other matches are printed and the exit code is 5.\n"
        "The command finds listed names and their subdomains, listed addresses and\n"
        "addresses in a listed network, URLs, e-mail addresses and hashes.\n"
        "It also finds the telephone numbers, IBANs, wallets, plates, VINs and document numbers of indicators and persons, and a\n"
        "person's name if the line has the date of birth too. A name alone is not looked for; --tell and --remember leave these "
        "out.\n"
        "Dates of birth may be written as in passports, and their machine-readable lines are read.\n"
        "Own records are compared only with --cases; their lines name the case in place of the authors.\n"
        "Escapes (JSON, CEF, syslog, URLs, terminal colours) are undone first. A line that shows less than a stored URL (no "
        "query,\n"
        "or only the host of a CONNECT), has another query, or can be read in two ways is marked as a possible hit.\n"
        "STIX observed data is matched against the whole patterns of indicators.\n"
        "The age is that of the newest version. The ledger records the search and each value that was found.",
    .prints_json = true,
    .options = options,
    .run = run,
};
