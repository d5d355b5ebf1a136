#include "node/cmd/publish/follow.h"

#include "node/base/clock.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/publish/input_format.h"
#include "node/formats/rules/rulefile.h"
#include "node/cmd/publish/stream_lines.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <unistd.h>

#define CHUNK_BYTES  (64 * 1024)
#define GATHER_BYTES (1024 * 1024) /* once this many bytes of lines wait, they are published without waiting for more */
#define GATHER_MS    200           /* from one publication to the next, so that a steady stream fills blocks */
#define IDLE_MS      500           /* bounds the delay of a signal that comes just before poll */
#define RETRY_MS     250
#define RETRY_MS_MAX 8000

struct follow {
    const struct invocation *invocation;
    const struct publish_task *task;
    const char *path; /* for messages */
    int fd;
    struct stream_lines lines;
    struct list_section section; /* as the published lines left it */
    uint64_t resume_line;        /* from which the stream can be sent again without losing a line or a heading */
    uint64_t published_ms;
    bool refused;
};

static volatile sig_atomic_t stopped;

static void on_signal(int number) {
    (void)number;
    stopped = 1;
}

/* A second signal ends the program at once. */
static void signals_take(void) {
    struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART | (int)SA_RESETHAND};
    sigemptyset(&action.sa_mask);
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
}

/* Reports lines of the stream that are skipped without being sent to the node. `reason` says why they are refused; null: they are
   blank. */
static void passed_over(struct follow *follow, const struct stream_part *part, const char *reason) {
    const uint64_t last = follow->lines.lines_before + part->lines, byte = follow->lines.bytes_before;
    const unsigned refused = reason != NULL;
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    follow->refused |= reason != NULL;
    if (!list_section_aside(&follow->section)) follow->resume_line = last + 1;
    if (follow->invocation->json) {
        json_out_object(&json);
        json_out_keys(&json, KEY("durable_line", last), KEY("resume_line", follow->resume_line), KEY("accepted", 0u),
                      KEY("known", 0u), KEY("refused", refused));
        json_out_key(&json, "refusals");
        json_out_array(&json);
        if (reason)
            json_out_map(&json, KEY("file", follow->path), KEY("line", last), KEY("byte", byte), KEY("index", 0u), KEY_NIL("id"),
                         KEY_NIL("rule"), KEY("reason", reason));
        json_out_array_end(&json);
        json_out_object_end(&json);
        json_out_line(&json);
    } else {
        if (reason) buf_put_format(&out, "refused: line %" PRIu64 " (byte %" PRIu64 "): %s\n", last, byte, reason);
        buf_put_format(&out, "0 accepted, 0 known already, %u refused.", refused);
        publish_part_text(&out, last, follow->resume_line);
    }
    command_print_buf(&out);
}

/* Publishes consecutive lines of the stream. If it succeeds but *durable is false, a fault in one line stopped the reading of the
   others. */
static enum outcome part_publish(struct follow *follow, const struct stream_part *part, bool *durable) {
    struct publish_part place = {.format = part->format,
                                 .lines = part->lines,
                                 .lines_before = follow->lines.lines_before,
                                 .bytes_before = follow->lines.bytes_before,
                                 .resume_line = follow->resume_line,
                                 .before = follow->lines.format == INTAKE_AUTO ? &follow->section : NULL};
    struct publish_task task = *follow->task;
    task.path = follow->path;
    task.data = part->text;
    /* Otherwise a JSON text that ends too early would be reported in the next line. */
    if (part->kind != STREAM_VALUES && task.data.data[task.data.size - 1] == '\n') task.data.size--;
    task.part = &place;
    for (int pause_ms = RETRY_MS;; pause_ms = pause_ms < RETRY_MS_MAX ? 2 * pause_ms : pause_ms) {
        marking_questions_free(&task.talk->questions);
        const enum outcome outcome = publish_run(follow->invocation, &task);
        follow->refused |= outcome == OUTCOME_REFUSED;
        *durable = place.durable;
        if (place.durable) follow->resume_line = publish_part_resume_line(&place);
        if (place.durable && place.before) follow->section = place.after;
        if (place.durable || place.cut_short) return OUTCOME_SUCCESS;
        if (outcome != OUTCOME_NOT_RUNNING || stopped) return outcome;
        command_fail(follow->invocation, OUTCOME_SUCCESS, "note: line %" PRIu64 " and those after it wait for the node",
                     place.lines_before + 1);
        poll(NULL, 0, pause_ms);
    }
}

static enum outcome waiting_publish(struct follow *follow) {
    struct stream_lines *lines = &follow->lines;
    struct stream_part part;
    uint64_t singly_until = 0;
    while (stream_lines_next(lines, lines->lines_before < singly_until ? 1 : UINT64_MAX, &part)) {
        enum outcome outcome = OUTCOME_SUCCESS;
        bool done = true;
        switch (part.kind) {
        case STREAM_BLANK: passed_over(follow, &part, NULL); break;
        case STREAM_TOO_LONG: passed_over(follow, &part, "the line is longer than 16 MiB: publish it as a file"); break;
        case STREAM_CUT: passed_over(follow, &part, "the last line has no line end, so its value may be cut short"); break;
        case STREAM_HEADING:
            return command_fail(follow->invocation, OUTCOME_REFUSED,
                                "line %" PRIu64 " gives a marking or a kind to the lines after it, but each line of a stream "
                                "stands alone. Remove that line, and use options such as --tlp, or a comment behind each value",
                                lines->lines_before + 1);
        default: outcome = part_publish(follow, &part, &done);
        }
        if (outcome != OUTCOME_SUCCESS) return outcome;
        if (done) stream_lines_take(lines, &part);
        if (!done) singly_until = lines->lines_before + part.lines;
        command_show();
    }
    return OUTCOME_SUCCESS;
}

/* Reads until lines wait and their time has come, or the stream ends. */
static enum outcome gather(struct follow *follow) {
    uint8_t chunk[CHUNK_BYTES];
    struct stream_lines *lines = &follow->lines;
    while (!stopped && !lines->ended && stream_lines_waiting(lines) < GATHER_BYTES) {
        const uint64_t now_ms = clock_monotonic_ms(), due_ms = follow->published_ms + GATHER_MS;
        const bool waiting = stream_lines_waiting(lines) > 0;
        struct pollfd input = {.fd = follow->fd, .events = POLLIN};
        const int ready = poll(&input, 1, !waiting ? IDLE_MS : now_ms < due_ms ? (int)(due_ms - now_ms) : 0);
        if (ready == 0 && waiting) break;
        if (ready == 0) continue;
        const ssize_t got = ready > 0 ? read(follow->fd, chunk, sizeof chunk) : -1;
        if (got < 0 && (errno == EINTR || errno == EAGAIN)) continue;
        if (got < 0) return command_fail(follow->invocation, OUTCOME_INTERNAL, "reading %s: %s", follow->path, strerror(errno));
        if (stream_lines_feed(lines, bytes_of(chunk, (size_t)got)) != OK)
            return command_fail(follow->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
        if (waiting && clock_monotonic_ms() >= due_ms + GATHER_MS) break;
    }
    follow->published_ms = clock_monotonic_ms();
    return OUTCOME_SUCCESS;
}

static enum outcome options_check(const struct invocation *invocation, enum intake_format *format) {
    static const char *const for_files[] = {"file", "misp-feed", "dry-run", "remember", "column", "layout"};
    if (strcmp(invocation->command->name, "publish") != 0) return command_usage(invocation, "--follow is for `comity publish`");
    for (size_t i = 0; i < countof(for_files); i++)
        if (command_has(invocation, for_files[i]))
            return command_usage(invocation, "--%s is for files, and does not go with --follow", for_files[i]);
    const enum outcome outcome = input_format(invocation, format);
    if (rulefile_reads(*format)) return command_usage(invocation, "--follow: rules are read as a whole file");
    if (outcome != OUTCOME_SUCCESS || *format != INTAKE_CSV) return outcome;
    return command_usage(invocation, "--follow reads no tables: send a value, STIX or a MISP event in each line");
}

/* A missing node or a wrong recipient shows before a line is taken from the stream. */
static enum outcome recipients_check(const struct invocation *invocation, const struct audience_request *request) {
    SCOPED struct buf audience = {0}, out = {0};
    const enum outcome outcome = audience_check(invocation, request, &audience);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) audience_text(&out, bytes_of_buf(&audience), request);
    command_print_buf(&out);
    command_show();
    return outcome;
}

enum outcome follow_run(const struct invocation *invocation, const struct publish_task *task) {
    struct follow follow = {.invocation = invocation, .task = task, .fd = -1, .resume_line = 1};
    enum intake_format format = INTAKE_AUTO;
    follow.path = strcmp(task->path, "-") == 0 ? "standard input" : task->path;
    enum outcome outcome = options_check(invocation, &format);
    if (outcome == OUTCOME_SUCCESS) outcome = recipients_check(invocation, task->request);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_input(invocation, task->path, &follow.fd);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = marking_talk_open(task->talk, invocation);
    if (stream_lines_init(&follow.lines, format, task->request->tlp) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    follow.lines.encoding.name = command_value(invocation, "encoding");
    signals_take();
    for (bool last = false; outcome == OUTCOME_SUCCESS && !last;) {
        outcome = gather(&follow);
        last = stopped || follow.lines.ended;
        if (outcome == OUTCOME_SUCCESS) outcome = waiting_publish(&follow);
    }
    if (outcome != OUTCOME_SUCCESS)
        command_fail(invocation, outcome, "stopped: send the stream again from line %" PRIu64 "; that creates no duplicates",
                     follow.resume_line);
    if (outcome == OUTCOME_SUCCESS && stream_lines_unended(&follow.lines))
        command_fail(invocation, outcome, "note: line %" PRIu64 " has not ended, and is not published",
                     follow.lines.lines_before + 1);
    marking_talk_close(task->talk);
    stream_lines_free(&follow.lines);
    if (follow.fd > STDIN_FILENO) close(follow.fd);
    return outcome == OUTCOME_SUCCESS && follow.refused ? OUTCOME_REFUSED : outcome;
}
