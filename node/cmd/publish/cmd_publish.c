/* comity publish: the command's door to node/client/publish_send.h. It opens files and feeds, and hears the verdicts for its
   report. Foreign JSON is parsed in this process and nowhere near keys or store. comity lint: the same, as a dry run. */
#include "node/cmd/publish/cmd_publish.h"

#include "gossip/codec/pack.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/publish/input_format.h"
#include "node/cmd/publish/preview.h"
#include "node/cmd/publish/publish_report.h"
#include "node/control/readers/audience_rows.h"
#include "node/control/requests_publications.h"
#include "node/formats/json/document.h"
#include "node/formats/table/victims.h"
#include "node/formats/values/stixid.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define UNSENT_MAX 8000 /* refused entries of which it is asked whether they are still published */

/* --- the ids of what goes out --- */

static void id_add(struct publish_ids *ids, struct bytes id) {
    if (ids->count == PUBLISH_IDS_MAX) {
        ids->left_out++;
        return;
    }
    pack_write_str(&ids->packed, id);
    ids->count++;
}

/* It was refused after all. */
static void id_remove(struct publish_ids *ids, struct bytes id) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&ids->packed));
    for (uint32_t i = 0; i < ids->count; i++) {
        size_t start = ids->packed.size - reader.cursor.left;
        if (!bytes_equal(pack_read_str(&reader), id)) continue;
        size_t end = ids->packed.size - reader.cursor.left;
        memmove(ids->packed.data + start, ids->packed.data + end, reader.cursor.left);
        ids->packed.size -= end - start;
        ids->count--;
        return;
    }
}

/* --- the door --- */

static struct work *work_of(void *send) { return send; }

static void place_move(const struct work *work, struct intake_place *place) {
    if (work->folder) place->source = misp_folder_index(work->folder);
    if (work->task->part) place->line += work->task->part->lines_before;
    if (work->task->part) place->byte_offset += work->task->part->bytes_before;
}

/* The first reading told of all but the objects that are taken now. */
static bool told_before(const struct work *work) { return work->task->talk && work->task->talk->again; }

/* Is this run an edition? One that only adds the objects whose markings were asked about is not. */
static bool is_edition(const struct work *work) { return work->task->request->edition && !told_before(work); }

/* Notes the id of a refused entry, which may have been published in an earlier form. An edition ends it by itself. */
static void unsent_note(struct work *work, struct bytes id) {
    if (work->invocation->command != &cmd_publish || work->task->part || work->task->request->edition) return;
    if (stixid_type(id).size == 0 || id.size > ITEM_ID_BYTES_MAX || !pack_utf8_valid(id)) return;
    work->unsent_cut = work->unsent_count == UNSENT_MAX;
    if (work->unsent_cut) return;
    pack_write_str(&work->unsent, id);
    work->unsent_count++;
}

static void on_unsent(void *send, const char *id) {
    if (!told_before(work_of(send))) unsent_note(work_of(send), bytes_of_text(id));
}

static void on_told(struct publish_send *send, const struct publish_verdict *verdict) {
    struct work *work = work_of(send);
    if (verdict->state > PUBLISH_KNOWN && work->ids) id_remove(work->ids, verdict->id);
    switch (verdict->state) {
    case PUBLISH_GOES: publish_report_remark(work, verdict); break;
    case PUBLISH_RECALLED: still_recalled_add(&work->recalled, verdict->id); break;
    case PUBLISH_REPLACED: work->replaced++; break;
    case PUBLISH_KNOWN: break;
    case PUBLISH_LEFT_OUT: return;
    case PUBLISH_REFUSED:
        unsent_note(work, verdict->id);
        work->sourceless += bytes_equal_text(verdict->rule, DERIVED_HELD);
        break;
    }
    if ((send->dry && !work->task->silent) || verdict->state == PUBLISH_REFUSED) publish_verdict_put(work, verdict);
}

static bool on_again(struct publish_send *send, struct bytes id) { return still_recalled_again(&work_of(send)->recalled, id); }

static bool on_heeds(struct publish_send *send, struct intake_place *place) {
    struct work *work = work_of(send);
    work->victims |= victims_placed(place);
    place_move(work, place);
    return !told_before(work);
}

static void on_unsure(struct publish_send *send, const struct intake_place *place, struct bytes id,
                      const struct intake_unsure *unsure, size_t count) {
    struct work *work = work_of(send);
    struct marking_talk *talk = work->task->talk;
    struct intake_place here = *place;
    char reason[INTAKE_REASON_BYTES];
    place_move(work, &here);
    marking_talk_next(talk);
    talk->objects++;
    if (told_before(work)) return;
    for (size_t i = 0; i < count; i++) marking_questions_add(&talk->questions, &unsure[i], publish_path_of(work, &here), here.line);
    snprintf(reason, sizeof reason, "the marking \"%.*s\" is not understood",
             (int)(unsure->name.size < 200 ? unsure->name.size : 200), (const char *)unsure->name.data);
    if (work->invocation->json || command_has(work->invocation, "verbose"))
        on_told(send, &(struct publish_verdict){PUBLISH_REFUSED, &here, id, bytes_of_text(PUBLISH_RULE_MARKING),
                                                bytes_of_text(reason), false});
}

static void on_answered(struct publish_send *send, const struct answer *answer, struct bytes source) {
    marking_talk_answered(work_of(send)->task->talk, answer, source);
}

static void on_note(void *send, const struct intake_place *place, const char *text) {
    struct work *work = work_of(send);
    struct intake_place here = *place;
    place_move(work, &here);
    if (!told_before(work)) publish_note(work, &here, text);
}

static void on_freed(struct publish_send *send, const struct intake_place *place, const char *text) {
    publish_note(work_of(send), place, text);
}

static bool on_event(struct publish_send *send, const struct misp_event *event, char reason[static INTAKE_REASON_BYTES]) {
    return !work_of(send)->folder || misp_folder_judge(work_of(send)->folder, event, reason);
}

static enum publish_choice on_offer(struct publish_send *send, const struct item *item, struct intake_place *place) {
    struct work *work = work_of(send);
    struct marking_talk *talk = work->task->talk;
    const bool takes = !talk || marking_talk_takes(talk);
    if (talk) marking_talk_next(talk);
    if (work->edition.refused && item->valid_until_ms != 0 && item->valid_until_ms <= send->options.now_ms)
        left_out_add(&send->account.left, ACCOUNT_EXPIRED, 1);
    if (work->edition.refused || !takes) return PUBLISH_LEAVE;
    place_move(work, place);
    if (work->ids) id_add(work->ids, item->id);
    if (terminal_present() && !work->screen.first.text[0]) (void)title_of(&work->screen.first, item);
    neverblock_warning_item(work->neverblock_warning, item);
    return PUBLISH_TAKE;
}

static void on_progress(struct publish_send *send, size_t bytes) {
    work_of(send)->bytes_read += bytes;
    publish_report_progress(work_of(send));
}

static const struct publish_door door = {.offer = on_offer,
                                         .heeds = on_heeds,
                                         .told = on_told,
                                         .unsure = on_unsure,
                                         .freed = on_freed,
                                         .answered = on_answered,
                                         .again = on_again,
                                         .corrected = publish_report_corrected,
                                         .event = on_event,
                                         .progress = on_progress};

/* --- reading the file --- */

/* Only an edition and MISP's events tell what is missing from them. */
static enum outcome missing_check(const struct work *work) {
    const struct publish_send *send = &work->send;
    if (!send->certain || work->task->request->edition || work->folder) return OUTCOME_SUCCESS;
    if (send->derived.options.format == INTAKE_MISP && (!list_set(send->options.list) || work->task->request->own))
        return OUTCOME_SUCCESS;
    return command_usage(work->invocation,
                         "--recall-missing needs --edition NAME, or MISP events: what has left this input stays "
                         "published without that, and `comity recall VALUE` ends a value of today. Nothing was published");
}

static enum outcome input_read(struct work *work, int fd) {
    struct publish_send *send = &work->send;
    struct source source;
    const char *path = work->folder ? "an event of the feed" : work->path;
    enum err err = source_open(&source, fd, work->task->data, work->invocation);
    if (err != OK) return command_fail(work->invocation, command_outcome(err), "%s: %s", path, source.reason);
    if (!source_apply(&source, work->task->path, &send->options, &work->marks, &work->columns)) {
        source_close(&source);
        return command_fail(work->invocation, OUTCOME_REFUSED, "%s: %s", path, source.reason);
    }
    const uint64_t size = source_size(&source);
    enum outcome outcome = preview_outcome(work->invocation, path, publish_send_look(send, source_input(&source), size));
    if (outcome == OUTCOME_SUCCESS) outcome = missing_check(work);
    if (outcome == OUTCOME_SUCCESS && send->edition && !work->folder)
        outcome = edition_begin_file(&work->edition, work->client, &send->options, &source);
    if (outcome == OUTCOME_SUCCESS) outcome = preview_outcome(work->invocation, work->path, publish_send_read(send));
    /* An edition that is not taken still gets its account. */
    if (work->edition.doubted) (void)!publish_send_read(send);
    source_close(&source);
    return outcome;
}

/* The events of a feed that changed, each a file of its own; a bad one costs itself only. */
static enum outcome folder_read(struct work *work) {
    struct publish_send *send = &work->send;
    enum outcome outcome =
        send->edition ? edition_begin_folder(&work->edition, work->client, &send->options, work->folder) : OUTCOME_SUCCESS;
    const char *path;
    while (outcome == OUTCOME_SUCCESS && (path = misp_folder_next(work->folder))) {
        int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
        const uint64_t before = send->unread + send->losses.outdated + send->losses.drafts;
        if (fd < 0) {
            publish_send_refuse(send, &(struct intake_place){.line = 1, .column = 1},
                                errno == ENOENT ? "manifest.json lists it, but it is missing" : strerror(errno));
        } else {
            outcome = input_read(work, fd);
            close(fd);
        }
        /* MISP publishes a draft without giving it a new timestamp, so it is read again next time. */
        misp_folder_done(work->folder, send->unread + send->losses.outdated + send->losses.drafts == before);
    }
    const struct misp_manifest *manifest = misp_folder_manifest(work->folder);
    if (outcome == OUTCOME_SUCCESS && !send->cut && manifest) publish_send_listed(send, manifest);
    return outcome;
}

/* --- all of it --- */

/* May the unchanged events of a feed be passed over? Not if the engine needs all of a list, or may have to renew them. */
static bool remembers(const struct work *work) {
    return !list_set(work->send.options.list) && work->send.options.valid_for_ms == 0;
}

/* Asks which members of a followed group the policy has excluded. */
static void omitted_fetch(struct work *work) {
    struct audience_rows rows = audience_rows_of(bytes_of_buf(&work->send.audience));
    struct audience_row row;
    bool any = false;
    while (!any && audience_rows_next(&rows, &row)) any = row.notes & AUDIENCE_OPTIONAL;
    if (any) (void)!client_document(work->client, QUESTION(GROUP, ask_verb, asked_text("left-out")), &work->omitted);
}

/* Asks which of the refused entries are still published. */
static void unsent_fetch(struct work *work) {
    const struct schema_list ids = {work->unsent_count, bytes_of_buf(&work->unsent)};
    if (ids.count > 0 && !work->unsent.failed)
        (void)!client_document(work->client, QUESTION(PUBLICATION, ask_ids, asked_text("published"), ids), &work->still_published);
}

static enum outcome send_outcome(const struct work *work) {
    return client_ended(work->client, work->send.batches.lost, &work->send.batches.end);
}

/* The commit, and the steps after it. `outcome`: of the reading. */
static enum outcome finish(struct work *work, enum outcome outcome) {
    struct publish_send *send = &work->send;
    send->cut |= outcome != OUTCOME_SUCCESS;
    const bool ended = publish_send_end(send);
    progress_end(&work->progress);
    if (told_before(work)) send->account = (struct account){0};
    if (work->task->continues && send->id[0]) memcpy(work->task->continues, send->id, PUBLISH_ID_BYTES);
    if (!ended) {
        const enum outcome failure = send_outcome(work);
        return outcome == OUTCOME_SUCCESS ? failure : outcome;
    }
    omitted_fetch(work);
    unsent_fetch(work);
    if (outcome == OUTCOME_SUCCESS && work->folder && remembers(work) && !send->dry && send->counts.refused == 0)
        misp_folder_remember(work->folder);
    if (outcome == OUTCOME_SUCCESS && work->edition.begun && !send->cut) outcome = edition_end(&work->edition, work->client);
    if (outcome == OUTCOME_SUCCESS && send->dry && !publish_send_rehearsal(send, &work->rehearsal)) outcome = send_outcome(work);
    return outcome;
}

static enum outcome publish(struct work *work, int fd) {
    const struct publish_task *task = work->task;
    struct publish_send *send = &work->send;
    struct client *client = work->client;
    enum outcome outcome = audience_begin(client, task->request, send);
    if (outcome == OUTCOME_SUCCESS && task->continues && task->continues[0])
        outcome = client_exchange(client, QUESTION(PUBLICATION, ask_named, asked_text("continue"), asked_text(task->continues)),
                                  NULL, NULL, NULL);
    if (outcome == OUTCOME_SUCCESS && task->closed)
        outcome = client_exchange(client, QUESTION(PUBLICATION, ask_verb, asked_text("closed")), NULL, NULL, NULL);
    if (send->dry) client_policy_note(work->invocation);
    if (outcome == OUTCOME_SUCCESS && work->folder && remembers(work) &&
        misp_folder_begin(work->folder, send->options.agency_id, bytes_of_buf(&send->audience), task->request->tlp,
                          send->options.marks) != OK)
        outcome = command_fail(work->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome != OUTCOME_SUCCESS) return outcome;
    progress_start(&work->progress, command_has(work->invocation, "quiet"));
    if (!command_has(work->invocation, "quiet")) work->neverblock_warning = neverblock_warning_new(work->invocation->dir);
    outcome = finish(work, work->folder ? folder_read(work) : input_read(work, fd));
    /* A fetch has its own account, and a feed's other events have gone before. */
    const bool more = client_is_given() || (work->folder && misp_folder_unchanged(work->folder) > 0);
    work->idle = outcome == OUTCOME_SUCCESS && !more && !told_before(work) ? publish_send_idle(send) : NULL;
    if (task->unpublished) *task->unpublished = work->idle && send->losses.drafts > send->losses.internal ? send->losses.drafts : 0;
    const bool short_of =
        work->idle || send->cut || send->torn || send->counts.refused + send->unread + send->losses.kept_events > 0;
    if (outcome != OUTCOME_USAGE && (short_of || !task->silent)) publish_report(work, outcome);
    SCOPED struct buf unreported = {};
    publish_screen_sums(work, &unreported);
    command_print_buf(&unreported);
    neverblock_warning_end(work->neverblock_warning, work->invocation);
    if (task->talk && !told_before(work)) task->talk->others = send->counts.refused + send->unread - task->talk->objects;
    if (task->recalled) *task->recalled = work->recalled.count;
    if (task->missing) *task->missing = send->losses.kept;
    return outcome == OUTCOME_SUCCESS && short_of ? OUTCOME_REFUSED : outcome;
}

/* --- the command --- */

static enum outcome input_open(struct work *work, const char *path, int *fd) {
    bool standard = strcmp(path, "-") == 0;
    work->path = standard ? "standard input" : path;
    enum outcome outcome = setup_input(work->invocation, path, fd);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    off_t end = standard ? -1 : lseek(*fd, 0, SEEK_END);
    if (end > 0 && lseek(*fd, 0, SEEK_SET) == 0) work->bytes_all = (uint64_t)end;
    return OUTCOME_SUCCESS;
}

/* The feed at the task's path, which says itself what it is. */
static enum outcome folder_open(struct work *work) {
    const struct invocation *invocation = work->invocation;
    work->path = work->task->path;
    if (command_has(invocation, "format") && strcmp(command_value(invocation, "format"), "misp") != 0)
        return command_usage(invocation, "--misp-feed is a folder of MISP events: omit --format");
    work->send.options.format = work->send.format = INTAKE_MISP;
    return misp_folder_open(&work->folder, invocation, work->task->path);
}

static enum outcome work_open(struct work *work, int *fd) {
    if (command_has(work->invocation, "misp-feed")) return folder_open(work);
    if (work->task->data.size > 0) {
        work->send.options.format = work->task->part ? work->task->part->format : INTAKE_STIX;
        work->path = work->task->path;
        return OUTCOME_SUCCESS;
    }
    enum outcome outcome = input_format(work->invocation, &work->send.options.format);
    return outcome == OUTCOME_SUCCESS ? input_open(work, work->task->path, fd) : outcome;
}

static enum outcome reading_options(struct work *work, const struct invocation *invocation) {
    enum outcome outcome =
        invocation->command == &cmd_publish || invocation->command == &cmd_lint || strcmp(invocation->command->name, "share") == 0
            ? still_recalled_options(&work->recalled, invocation)
            : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = table_options(invocation, &work->columns, &work->layouts);
    if (outcome == OUTCOME_SUCCESS) outcome = table_options_age(invocation, &work->send.options);
    return outcome == OUTCOME_SUCCESS ? budget_options(invocation, &work->budget) : outcome;
}

static void task_take(struct work *work, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct publish_task *task = work->task;
    const struct audience_request *request = task->request;
    struct publish_send *send = &work->send;
    struct intake_options *options = &send->options;
    memcpy(options->agency_id, agency_id, sizeof options->agency_id);
    options->tlp = request->tlp;
    options->marks = task->marks && !marks_empty(task->marks) ? task->marks : NULL;
    options->basis_yields = task->basis_yields;
    options->case_yields = task->case_yields;
    options->valid_for_ms = request->valid_for_ms;
    options->edition = request->edition;
    if (request->list[0]) options->list = list_id_of(agency_id, bytes_of_text(request->list), request->kept);
    if (task->talk) options->answers = &task->talk->answers;
    if (task->talk) options->source = marking_talk_source(work->invocation, task->path);
    send->door = &door;
    send->words = task->cover;
    send->whole = task->whole;
    send->strict = task->strict;
    send->edition = is_edition(work);
    send->drafts = task->drafts || (send->edition && request->kept && edition_trusts_drafts());
    send->certain = work->edition.found.certain = task->recall_missing;
    send->named = !request->edition && !work->folder;
    send->stream = task->part != NULL;
    send->feed = work->folder ? misp_folder_number(work->folder) : 0;
    if (!task->part || !task->part->before) return;
    task->part->after = *task->part->before;
    send->section = &task->part->after;
}

enum outcome publish_run(const struct invocation *invocation, const struct publish_task *task) {
    struct work *work = calloc(1, sizeof *work);
    struct client client = {.link.channel.fd = -1};
    uint8_t own[AGENCY_ID_BYTES];
    int fd = -1;
    if (!work) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    work->invocation = invocation, work->task = task, work->ids = task->ids, work->client = &client;
    work->send.options = (struct intake_options){.now_ms = clock_wall_ms(),
                                                 .columns = &work->columns,
                                                 .budget = &work->budget,
                                                 .note = on_note,
                                                 .layout = publish_report_layout,
                                                 .unsent = on_unsent};
    enum outcome outcome = reading_options(work, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = work_open(work, &fd);
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_id(invocation, own);
    if (outcome == OUTCOME_SUCCESS) {
        task_take(work, own);
        outcome = publish(work, fd);
    }
    if (task->sourceless) *task->sourceless = work->sourceless;
    publish_send_free(&work->send);
    buf_free(&work->refusals);
    buf_free(&work->notes);
    buf_free(&work->corrected);
    buf_free(&work->layout);
    buf_free(&work->omitted);
    buf_free(&work->unsent);
    buf_free(&work->still_published);
    buf_free(&work->rehearsal);
    layouts_free(&work->layouts);
    still_recalled_free(&work->recalled);
    edition_run_free(&work->edition);
    misp_folder_close(work->folder);
    free(work);
    client_close(&client);
    if (fd > STDIN_FILENO) close(fd);
    return outcome;
}
