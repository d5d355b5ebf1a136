#include "node/cmd/publish/edition.h"

#include "crypto/hash.h"
#include "crypto/units.h"
#include "node/formats/table/victims.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp.h"
#include "node/formats/text/when.h"
#include "node/formats/values/own_list.h"
#include "node/base/budget.h"
#include "node/base/log.h"
#include "node/identity/trust_files.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#define VALID_FOR_MS_MAX (3650 * DAY_MS)

/* --- options --- */

/* Without --edition, a kept list is named after its file. */
static void name_of_path(char out[static LIST_NAME_BYTES_MAX + 1], const char *path) {
    size_t end = strlen(path), size = 0;
    while (end > 0 && path[end - 1] == '/') end--;
    size_t at = end;
    while (at > 0 && path[at - 1] != '/') at--;
    for (; at < end && size < LIST_NAME_BYTES_MAX; at++) {
        const bool plain = (unsigned char)path[at] < 0x80 && isalnum((unsigned char)path[at]);
        if (plain || size > 0) out[size++] = plain || path[at] == '.' || path[at] == '_' ? path[at] : '-';
    }
    out[size] = 0;
    if (size == 0) snprintf(out, LIST_NAME_BYTES_MAX + 1, LIST_SELF);
}

/* MISP events go to the list `own`, and so does what comes through a pipe, which has no name. */
static bool is_for_own_list(const struct invocation *invocation, const char *path) {
    uint8_t head[4096];
    struct stat status;
    bool more;
    if (command_has(invocation, "format") && strcmp(command_value(invocation, "format"), "misp") == 0) return true;
    if (command_has(invocation, "misp-feed") || stat(path, &status) != 0 || !S_ISREG(status.st_mode)) return true;
    gzFile file = gzopen(path, "rbe");
    const int size = file ? gzread(file, head, sizeof head) : 0;
    if (file) gzclose(file);
    return size > 0 && misp_likely(bytes_of(head, (size_t)size), &more);
}

enum outcome edition_options(const struct invocation *invocation, const char *path, struct audience_request *request) {
    const char *name = command_value(invocation, "edition"), *span = command_value(invocation, "valid-for");
    if (span && (!when_parse(&request->valid_for_ms, bytes_of_text(span), 0) || request->valid_for_ms == 0 ||
                 request->valid_for_ms > VALID_FOR_MS_MAX))
        return command_usage(invocation, "--valid-for %s: give a span of up to ten years, such as 12h, 30d or 2w", span);
    if (name && !list_name_valid(bytes_of_text(name)))
        return command_usage(invocation,
                             "--edition: a name has 1 to %d letters, digits, '.', '_' or '-', and starts with a letter or digit",
                             LIST_NAME_BYTES_MAX);
    if (name && (command_has(invocation, "follow") || command_has(invocation, "file") || command_has(invocation, "title")))
        return command_usage(invocation, "--edition is for a whole list: it does not go with --follow, --file or --title");
    /* A partner that was pinned under this name by an earlier release keeps it. */
    request->kept = request->to && strcmp(request->to, LIST_SELF) == 0 && (name || !trust_name_known(invocation->dir, LIST_SELF));
    request->edition = name != NULL;
    if (name) snprintf(request->list, sizeof request->list, "%s", name);
    request->own = !name && request->kept && is_for_own_list(invocation, path);
    if (!name && request->kept) name_of_path(request->list, request->own ? OWN_LIST : path);
    return OUTCOME_SUCCESS;
}

/* --- the first reading --- */

static bool partial, of_misp_server;

void edition_partial(void) { partial = true; }
void edition_of_misp_server(void) { of_misp_server = true; }
bool edition_trusts_drafts(void) { return !of_misp_server; }

struct counting {
    struct edition_run *run;
    const struct misp_folder *folder; /* null: a single file */
    const char *file;                 /* the event's, of a feed */
    struct budget *budget;
    uint64_t now_ms;
    bool victim; /* the last refusal was of a victim's row */
};

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    const struct counting *counting = context;
    struct buf *marks = &counting->run->marks;
    uint8_t hash[HASH_BYTES];
    (void)place;
    if (!budget_takes(counting->budget, marks->size / sizeof(uint64_t) + 1)) return ERR_LIMIT;
    if (item->valid_until_ms != 0 && item->valid_until_ms <= counting->now_ms) {
        counting->run->found.retracted += counting->now_ms - item->valid_until_ms < INTAKE_LATELY_MS;
        return OK;
    }
    hash_of(hash, "comity-edition", item->id, bytes_of(NULL, 0));
    buf_put_raw(marks, hash, sizeof(uint64_t));
    return buf_result(marks);
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct counting *counting = context;
    struct edition_run *run = counting->run;
    char line[INTAKE_LINE_BYTES];
    (void)id;
    /* An earlier release blocked victims, with any number of values from each row. They leave, however few objects remain. */
    counting->victim = victims_placed(place);
    run->found.certain |= counting->victim && place->index == 0 && place->sheet == 0;
    run->found.retracted += place->retracted;
    run->found.unreadable += !place->sound;
    if (!place->sound && !run->found.cut)
        snprintf(run->refusal, sizeof run->refusal, "%s%s%s: %s", counting->file ? counting->file : "", counting->file ? ", " : "",
                 intake_line_text(line, place), reason);
}

static void on_unsent(void *context, const char *id) {
    const struct counting *counting = context;
    (void)id;
    counting->run->found.retracted += counting->victim;
}

static void on_leave_out(void *context, const struct intake_place *place, const char *reason, uint64_t count) {
    (void)reason;
    if (place->retracted) ((const struct counting *)context)->run->found.retracted += count;
}

/* An event that is not what the feed's manifest says was not fetched whole. */
static bool on_misp_judge(void *context, const struct misp_event *event, char reason[static INTAKE_REASON_BYTES]) {
    const struct counting *counting = context;
    if (!counting->folder || misp_folder_judge(counting->folder, event, reason)) return true;
    on_refuse(context, &(struct intake_place){.line = 1}, NULL, reason);
    counting->run->found.cut = true;
    return false;
}

static enum err input_count(struct counting *counting, const struct intake_options *given, const struct source *source) {
    const struct intake_options options = {.format = given->format,
                                           .now_ms = given->now_ms,
                                           .list = given->list,
                                           .misp_drafts = given->misp_drafts,
                                           .since_ms = given->since_ms,
                                           .tlp = given->tlp,
                                           .marks = given->marks,
                                           .answers = given->answers,
                                           .source = given->source,
                                           .columns = given->columns,
                                           .survey = counting->folder ? NULL : given->survey,
                                           .budget = given->budget,
                                           .context = counting,
                                           .accept = on_accept,
                                           .refuse = on_refuse,
                                           .unsent = on_unsent,
                                           .leave_out = given->since_ms > 0 ? on_leave_out : NULL,
                                           .misp_judge = on_misp_judge};
    counting->now_ms = given->now_ms;
    const enum err err = intake_read(&options, source_input(source), NULL);
    counting->run->found.cut |= err != OK;
    return err == ERR_MEMORY || err == ERR_IO ? err : OK;
}

static int mark_compare(const void *a, const void *b) { return memcmp(a, b, sizeof(uint64_t)); }

static enum outcome begin(struct edition_run *run, struct client *client, struct budget *budget, enum err err) {
    const size_t width = sizeof(uint64_t);
    char safe[2 * sizeof run->refusal];
    if (err != OK) return command_fail(client->invocation, OUTCOME_INTERNAL, "reading the edition: %s", err_text(err));
    run->refused = budget && budget->why[0];
    if (run->refused) return command_fail(client->invocation, OUTCOME_REFUSED, "this edition is not taken: %s", budget->why);
    budget_pass(budget);
    if (run->marks.size > width) qsort(run->marks.data, run->marks.size / width, width, mark_compare);
    for (size_t at = 0; at < run->marks.size; at += width)
        run->found.count += at == 0 || mark_compare(run->marks.data + at - width, run->marks.data + at) != 0;
    buf_free(&run->marks);
    run->found.partial = partial;
    log_escape(safe, sizeof safe, bytes_of_text(run->refusal));
    /* The node refuses such an edition in any case. The cause comes first, and the consequence after it. */
    const bool told = run->found.cut && safe[0];
    if (told) (void)command_fail(client->invocation, OUTCOME_REFUSED, "refused: %s", safe);
    const enum outcome outcome = client_exchange(client, QUESTION_OF(EDITION, ask_edition, &run->found), NULL, NULL, NULL);
    run->begun = outcome == OUTCOME_SUCCESS;
    run->refused = !run->begun;
    run->doubted = outcome == OUTCOME_REFUSED;
    return outcome == OUTCOME_REFUSED && safe[0] && !told ? command_fail(client->invocation, outcome, "refused: %s", safe)
                                                          : outcome;
}

enum outcome edition_begin_file(struct edition_run *run, struct client *client, const struct intake_options *options,
                                const struct source *source) {
    return begin(run, client, options->budget,
                 input_count(&(struct counting){.run = run, .budget = options->budget}, options, source));
}

enum outcome edition_begin_folder(struct edition_run *run, struct client *client, const struct intake_options *options,
                                  struct misp_folder *folder) {
    struct counting counting = {.run = run, .folder = folder, .budget = options->budget};
    enum err err = OK;
    while (err == OK && !run->found.cut && (counting.file = misp_folder_next(folder))) {
        struct source source;
        const int fd = open(counting.file, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
        const char *fault = fd < 0 ? strerror(errno) : NULL;
        if (!fault && source_open(&source, fd, bytes_of(NULL, 0), client->invocation) != OK) fault = source.reason;
        if (fault) {
            on_refuse(&counting, &(struct intake_place){.line = 1}, NULL, fault);
            run->found.cut = true;
        } else {
            err = input_count(&counting, options, &source);
            source_close(&source);
        }
        if (fd >= 0) close(fd);
    }
    misp_folder_rewind(folder);
    return begin(run, client, options->budget, err);
}

void edition_run_free(struct edition_run *run) { buf_free(&run->marks); }

/* --- its end --- */

enum outcome edition_end(struct edition_run *run, struct client *client) {
    SCOPED struct buf document = {0};
    const enum outcome outcome = client_document(client, QUESTION(EDITION_END, ask_nothing), &document);
    run->ended = outcome == OUTCOME_SUCCESS;
    run->left = document_number(bytes_of_buf(&document), "ended");
    run->shared = document_number(bytes_of_buf(&document), "shared");
    return outcome;
}

void edition_text(const struct edition_run *run, const struct audience_request *request, struct buf *out) {
    if (!run->ended) return;
    buf_put_format(out, "%" PRIu64 " %s the list %s", run->left, request->lint ? "would leave" : "left", request->list);
    if (run->shared > 0) buf_put_format(out, "; %" PRIu64 " of them stay with the recipients of other publications", run->shared);
    buf_put_text(out, ".\n");
}

void edition_json(const struct edition_run *run, const struct audience_request *request, struct json_out *json) {
    if (!request->list[0]) return;
    json_out_key(json, "list");
    json_out_object(json);
    json_out_keys(json, KEY("name", request->list), KEY("self", request->kept));
    if (request->edition) json_out_keys(json, KEY("taken", run->ended), KEY("ended", run->left), KEY("shared", run->shared));
    json_out_object_end(json);
}
