#include "node/cmd/publish/publish_report.h"
#include "gossip/codec/pack.h"
#include "node/base/log.h"
#include "node/control/protocol.h"
#include "node/formats/json/document_map.h"

#include "node/cmd/publish/input_format.h"
#include "node/cmd/cli/links_known.h"
#include "node/formats/table/list.h"
#include "node/formats/json/document.h"
#include "node/formats/values/observable.h"

#include <inttypes.h>
#include <stdio.h>

uint64_t publish_part_resume_line(const struct publish_part *part) {
    return part->before && list_section_aside(&part->after) ? part->resume_line : part->lines_before + part->lines + 1;
}

void publish_part_text(struct buf *out, uint64_t durable_line, uint64_t resume_line) {
    buf_put_format(out, " On disk up to line %" PRIu64, durable_line);
    if (resume_line <= durable_line) buf_put_format(out, "; a heading applies, so resume only from line %" PRIu64, resume_line);
    buf_put_text(out, ".\n");
}

#define STILL_LISTED_MAX 20

static void id_json(void *json, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    json_out_string(json, pack_read_str(&reader));
}

static void still_published_json(const struct work *work, struct json_out *json) {
    if (document_count(bytes_of_buf(&work->still_published), "ids") == 0) return;
    json_out_key(json, "still_published");
    json_out_array(json);
    document_each(bytes_of_buf(&work->still_published), "ids", id_json, json);
    json_out_array_end(json);
}

struct listing {
    struct buf *out;
    size_t count;
};

static void id_text(void *context, struct bytes value) {
    struct listing *listing = context;
    struct pack_reader reader = pack_reader_of(value);
    char safe[2 * ITEM_ID_BYTES_MAX];
    log_escape(safe, sizeof safe, pack_read_str(&reader));
    if (listing->count++ < STILL_LISTED_MAX) buf_put_format(listing->out, "still published: %s\n", safe);
}

static void still_published_text(const struct work *work, struct buf *out) {
    const size_t count = document_each(bytes_of_buf(&work->still_published), "ids", id_text, &(struct listing){out, 0});
    if (count == 0) return;
    buf_put_format(out,
                   "%s%zu of the refused %s still published from before: `comity recall ID` ends one. With --edition, what a "
                   "list no longer has ends by itself.\n",
                   work->unsent_cut ? "At least " : "", count, count == 1 ? "is" : "are");
}

void publish_report_remark(struct work *work, const struct publish_verdict *verdict) {
    char text[2 * INTAKE_REASON_BYTES];
    if (bytes_equal_text(verdict->rule, CONTROL_RULE_DISPLACES)) {
        snprintf(text, sizeof text, "%.*s", (int)verdict->reason.size, (const char *)verdict->reason.data);
        publish_note(work, verdict->place, text);
    } else if (bytes_equal_text(verdict->rule, CONTROL_RULE_OLDER) && work->older++ == 0) {
        log_escape(work->older_example, sizeof work->older_example, verdict->id);
    }
}

void publish_report_corrected(struct publish_send *send, const struct intake_place *place, const struct item *row,
                              struct bytes right) {
    struct work *work = (struct work *)send;
    struct json_out json = json_out_of(&work->corrected);
    SCOPED struct buf wrong = {0};
    char safe[2][256];
    if (work->corrected_count++ >= (work->invocation->json ? STILL_RECALLED_NAMED_MAX : STILL_LISTED_MAX)) return;
    observable_text(&wrong, row->observables[0]);
    log_escape(safe[0], sizeof safe[0], bytes_of_buf(&wrong));
    log_escape(safe[1], sizeof safe[1], right);
    json.comma = work->corrected.size > 0;
    if (work->invocation->json)
        json_out_map(&json, KEY("line", place->line), KEY("id", row->id), KEY("value", bytes_of_buf(&wrong)),
                     KEY("corrected_to", right));
    else
        buf_put_format(&work->corrected, "NOT sent: %s was corrected to %s, which stands for it. `--again %.*s` sends it.\n",
                       safe[0], safe[1], (int)row->id.size, (const char *)row->id.data);
}

static void corrected_text(const struct work *work, struct buf *out) {
    buf_put(out, bytes_of_buf(&work->corrected));
    if (work->corrected_count > STILL_LISTED_MAX)
        buf_put_format(out, "... and %" PRIu64 " more that were corrected; --json lists them\n",
                       work->corrected_count - STILL_LISTED_MAX);
}

static void labels_text(const struct publish_send *send, struct buf *out) {
    size_t count = 0, told = 0;
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) count += send->labels[tlp] > 0;
    if (count == 0 || send->torn || !send->committed) return;
    buf_put_text(out, count == 1 ? "Label:" : "Labels:");
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) {
        if (send->labels[tlp] == 0) continue;
        buf_put_format(out, "%s %s", told++ > 0 ? "," : "", tlp_name(tlp));
        if (count > 1) buf_put_format(out, " (%" PRIu64 ")", send->labels[tlp]);
    }
    buf_put_text(out, "\n");
}

/* What went, where that is not what the counts suggest. */
static void effects_json(const struct work *work, struct json_out *json) {
    const struct publish_send *send = &work->send;
    json_out_key(json, "labels");
    json_out_object(json);
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED && send->committed && !send->torn; tlp++)
        if (send->labels[tlp] > 0) json_out_keys(json, KEY(tlp_name(tlp), send->labels[tlp]));
    json_out_object_end(json);
    json_out_keys(json, KEY("stale", send->torn ? 0 : send->stale),
                  KEY_IF(send->undetected > 0 && !send->torn, KEY("detection_off", send->undetected)),
                  KEY_IF(work->idle, KEY("nothing_published", work->idle ? work->idle : "")));
    if (work->corrected.size == 0) return;
    json_out_key(json, "corrected");
    json_out_array(json);
    json_out_raw(json, bytes_of_buf(&work->corrected));
    json_out_array_end(json);
}

static void older_text(const struct work *work, struct buf *out) {
    if (work->older == 0) return;
    buf_put_format(
        out,
        "note: a later version or correction still counts for %" PRIu64 " of the accepted objects, such as %s.\n"
        "      Its content, label and recipients stay. If this input is meant to replace it, give the input a later `modified`.\n",
        work->older, work->older_example);
}

/* How far a publication came that has stopped midway: the line of the last object that the node took. 0: it took none. */
static uint64_t stopped_line(const struct work *work) {
    const struct publish_send *send = &work->send;
    return send->committed || publish_send_whole(send) || work->folder ? 0 : send->batches.reached.line;
}

static void omitted_json(void *json, struct bytes row) {
    json_out_map(json, KEY("agency", document_string(row, "agency")), KEY("reason", document_string(row, "reason")),
                 KEY("rule", document_string(row, "rule")));
}

static void omitted_text(void *out, struct bytes row) {
    const struct bytes agency = document_string(row, "agency"), reason = document_string(row, "reason");
    const struct bytes rule = document_string(row, "rule");
    buf_put_format(out, "LEFT OUT: %.*s: %.*s [%.*s]\n", (int)agency.size, (const char *)agency.data, (int)reason.size,
                   (const char *)reason.data, (int)rule.size, (const char *)rule.data);
}

static void counts_json(const struct work *work, struct json_out *json) {
    const struct publish_send *send = &work->send;
    json_out_keys(json, KEY(send->dry ? "allowed" : "accepted", send->counts.accepted),
                  KEY("known", send->counts.known - work->recalled.count));
    still_recalled_json(&work->recalled, json);
    if (work->replaced > 0) json_out_keys(json, KEY("replaced", work->replaced));
    if (work->older > 0) json_out_keys(json, KEY("older", work->older));
    json_out_keys(json, KEY("refused", send->counts.refused + send->unread), KEY_IF(send->torn, KEY("torn", send->torn)));
    if (send->dry) {
        publish_rehearsal_json(work, json);
        return;
    }
    json_out_keys(json, KEY("cursor", send->counts.cursor), KEY("committed", send->committed),
                  KEY_IF(stopped_line(work) > 0, KEY("reached_line", stopped_line(work))),
                  KEY_IF(send->id[0] != 0, KEY("publication", (const char *)send->id)));
    links_awaited_json(json, work->invocation, bytes_of_buf(&send->audience));
}

static void report_json(const struct work *work) {
    const struct publish_send *send = &work->send;
    const struct publish_part *part = work->task->part;
    const struct bytes audience = bytes_of_buf(&send->audience);
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    json_out_object(&json);
    if (part)
        json_out_keys(&json, KEY("durable_line", part->lines_before + part->lines),
                      KEY("resume_line", publish_part_resume_line(part)));
    counts_json(work, &json);
    effects_json(work, &json);
    json_out_keys(&json, KEY("complete", (bool)!send->cut), KEY("format", intake_format_name(send->format)));
    if (send->format == INTAKE_MISP || send->account.left.count + send->account.refused.count > 0)
        account_json(&json, &send->account);
    if (work->notes.size > 0) {
        json_out_key(&json, "notes");
        json_out_array(&json);
        json_out_raw(&json, bytes_of_buf(&work->notes));
        json_out_array_end(&json);
    }
    if (send->format == INTAKE_MISP) {
        json_out_keys(&json, KEY("withdrawn", send->losses.withdrawn), KEY("events_gone", send->losses.events_gone),
                      KEY("missing_kept", send->losses.kept + send->losses.parts));
    }
    if (work->folder) {
        json_out_keys(&json, KEY("unchanged_events", misp_folder_unchanged(work->folder)));
    }
    edition_json(&work->edition, work->task->request, &json);
    still_published_json(work, &json);
    json_out_keys(&json, KEY("invalid", send->invalid));
    json_out_key(&json, "audience");
    audience_json(&json, audience);
    if (document_count(bytes_of_buf(&work->omitted), "left_out") > 0) {
        json_out_key(&json, "recipients_left_out");
        json_out_array(&json);
        document_each(bytes_of_buf(&work->omitted), "left_out", omitted_json, &json);
        json_out_array_end(&json);
    }
    if (work->task->talk) {
        json_out_key(&json, "markings");
        marking_questions_json(&work->task->talk->questions, &json);
    }
    if (work->layout.size > 0) {
        buf_put_u8(&out, ',');
        buf_put(&out, bytes_of_buf(&work->layout));
    }
    json_out_key(&json, send->dry ? "objects" : "refusals");
    json_out_array(&json);
    if (work->refusals.size > 0) json_out_raw(&json, bytes_of_buf(&work->refusals));
    json_out_array_end(&json);
    json_out_keys(&json, KEY(send->dry ? "objects_left_out" : "refusals_left_out", work->left_out));
    json_out_object_end(&json);
    json_out_line(&json);
    command_print_buf(&out);
}

void publish_report_progress(struct work *work) {
    const struct publish_counts *counts = &work->send.batches.counts;
    const uint64_t answered = counts->accepted + counts->known + counts->refused;
    if (!progress_due(&work->progress)) return;
    if (work->bytes_all > 0)
        progress_say(&work->progress, "%s: %" PRIu64 " MB of %" PRIu64 " MB read, %" PRIu64 " objects at the node", work->path,
                     work->bytes_read / 1000000, work->bytes_all / 1000000, answered);
    else
        progress_say(&work->progress, "%s: %" PRIu64 " MB read, %" PRIu64 " objects at the node", work->path,
                     work->bytes_read / 1000000, answered);
}

static void remark_text(void *out, const char *text) { buf_put_format(out, "note: %s\n", text); }

static void losses_text(const struct publish_send *send, struct buf *out) {
    const struct publish_losses *losses = &send->losses;
    if (losses->withdrawn > 0)
        buf_put_format(out, "%" PRIu64 " objects %s that have left their events, or are false positives.\n", losses->withdrawn,
                       send->dry ? "would be withdrawn" : "withdrawn");
    if (losses->events_gone > 0)
        buf_put_format(out, "%" PRIu64 " events are not in the feed any more: %s.\n", losses->events_gone,
                       send->dry ? "they would be recalled" : "recalled");
    if (losses->kept_events == 0) return;
    buf_put_format(out,
                   "NOT recalled: %" PRIu64 " attributes that are gone from %" PRIu64
                   " events, such as %s. So little is left that the file may be "
                   "broken.\nIf it is right, publish it again with --recall-missing.\n",
                   losses->kept, losses->kept_events, losses->example);
}

static void replaced_text(const struct work *work, struct buf *out) {
    if (work->replaced <= work->corrected_count) return;
    buf_put_format(
        out,
        "note: a later version has replaced %" PRIu64
        " of the known objects, so no further recipient gets %s. Publish the later version, unless this input has it too.\n"
        "      If that version is a correction, correct this input. If it only has another label, that label stays,\n"
        "      even if this input's is stricter: `--again ID` sets this one.\n",
        work->replaced, work->replaced == 1 ? "it" : "them");
}

static const char *torn_words(const struct publish_send *send) {
    return send->whole ? " Nothing was published: a file goes whole or not at all.\n"
                       : " Nothing was published: a report goes whole or not at all.\n";
}

static void dry_counts_text(const struct work *work, struct buf *out) {
    const struct publish_send *send = &work->send;
    const uint64_t known = send->counts.known - work->recalled.count;
    buf_put_format(out, "%" PRIu64 " may go, ", send->counts.accepted);
    if (known > 0) buf_put_format(out, "%" PRIu64 " known already, ", known);
    buf_put_format(out, "%" PRIu64 " refused (%s).%s", send->counts.refused + send->unread, intake_format_name(send->format),
                   send->torn ? torn_words(send) : " Nothing was published.\n");
}

static void counts_text(const struct work *work, struct buf *out) {
    const struct publish_send *send = &work->send;
    const struct publish_part *part = work->task->part;
    const uint64_t taken = send->counts.accepted + send->counts.known, refused = send->counts.refused + send->unread;
    if (!part && send->id[0] && taken > 1)
        buf_put_format(out, "Publication %s: `comity publication` shows or recalls it as a whole.\n", send->id);
    buf_put_format(out, "%" PRIu64 " accepted, %" PRIu64 " known already, %" PRIu64 " refused (%s).", send->counts.accepted,
                   send->counts.known - work->recalled.count, refused, intake_format_name(send->format));
    if (part) publish_part_text(out, part->lines_before + part->lines, publish_part_resume_line(part));
    if (send->committed && send->torn)
        buf_put_text(out, torn_words(send));
    else if (send->committed && !part && taken == 0 && (refused > 0 || work->idle))
        buf_put_text(out, " Nothing was published.\n");
    else if (send->committed && !part)
        buf_put_format(out, " On disk; cursor %" PRIu64 ".\n", send->counts.cursor);
}

/* What has not gone as the counts suggest. */
static void caveats_text(const struct work *work, struct buf *out) {
    const struct publish_send *send = &work->send;
    const struct publish_part *part = work->task->part;
    if (send->committed && !part && send->counts.accepted > 0)
        links_awaited_text(out, work->invocation, bytes_of_buf(&send->audience), work->task->request->tlp >= TLP_AMBER_STRICT);
    if (send->cover.left_out > 0 && !send->torn)
        buf_put_format(out, "note: the report names the first %d objects; the publication has all.\n", COVER_PARTS_MAX);
    if (stopped_line(work) > 0) buf_put_format(out, " It stopped after line %" PRIu64 ".", stopped_line(work));
    if (!send->committed)
        buf_put_format(out, " NOT confirmed to be on disk: publish again, %s.\n",
                       send->whole ? "unless `comity feed --type file` lists it" : "which creates no duplicates");
    if (send->cut && !part)
        buf_put_format(out, "%s was not read to its end%s.\n", work->path,
                       send->committed ? ": correct it and publish again, which creates no duplicates" : "");
}

static void report_text(struct work *work) {
    const struct publish_send *send = &work->send;
    const struct publish_part *part = work->task->part;
    const bool none = !part && !send->cut && send->counts.accepted + send->counts.known + send->counts.refused == 0;
    /* A publication that has failed midway needs its counts. */
    const bool screen = publish_screen_wanted(work) && (send->committed || send->dry);
    SCOPED struct buf out = {0};
    if (screen) publish_screen_answer(work, &out);
    publish_screen_sums(work, &out);
    if (work->left_out > 0) buf_put_format(&out, "... and %" PRIu64 " more refusals; --verbose lists all\n", work->left_out);
    if (work->task->talk && (part || !marking_talk_asks(work->invocation, work->task->path)))
        marking_questions_text(&work->task->talk->questions, &out);
    account_text(&out, &send->account);
    losses_text(send, &out);
    still_published_text(work, &out);
    edition_text(&work->edition, work->task->request, &out);
    publish_send_remarks(send, remark_text, &out);
    if (work->folder && misp_folder_unchanged(work->folder) > 0)
        buf_put_format(&out, "%" PRIu64 " events of the feed did not change since they were published last.\n",
                       misp_folder_unchanged(work->folder));
    if (!part && !screen) labels_text(send, &out);
    if (!part && !screen) audience_text(&out, bytes_of_buf(&send->audience), work->task->request);
    if (screen && send->counts.accepted > 0) audience_remarks(&out, bytes_of_buf(&send->audience), work->task->request);
    document_each(bytes_of_buf(&work->omitted), "left_out", omitted_text, &out);
    if (none && !work->victims && send->unread > 0) input_format_prose(&out, send->format);
    still_recalled_text(&work->recalled, &out);
    older_text(work, &out);
    corrected_text(work, &out);
    replaced_text(work, &out);
    if (work->idle)
        buf_put_format(&out, "Nothing of %s goes: %s.\n", work->path, work->idle);
    else if (none && !work->folder && send->unread + send->losses.outdated + send->losses.drafts == 0)
        buf_put_format(&out, "%s contains nothing to publish: is it the right file, and complete?\n", work->path);
    if (send->dry) publish_rehearsal_text(work, &out);
    if (!screen) (send->dry ? dry_counts_text : counts_text)(work, &out);
    if (!send->dry) caveats_text(work, &out);
    if (screen) publish_screen_undo(work, &out);
    command_print_buf(&out);
}

void publish_report(struct work *work, enum outcome outcome) {
    struct publish_part *part = work->task->part;
    if (part) {
        part->cut_short = outcome == OUTCOME_SUCCESS && work->send.cut && part->lines > 1;
        part->durable = outcome == OUTCOME_SUCCESS && !part->cut_short;
        if (!part->durable) return;
    }
    if (work->edition.refused && !work->invocation->json) { /* the engine has said the rest */
        struct buf out = {0};
        account_text(&out, &work->send.account);
        command_print_buf(&out);
        buf_free(&out);
        return;
    }
    if (work->invocation->json)
        report_json(work);
    else
        report_text(work);
}

void publish_report_layout(void *context, const struct table *table) {
    struct work *work = context;
    struct json_out json = json_out_of(&work->layout);
    if (!work->send.dry || table->refused) return;
    buf_clear(&work->layout);
    if (work->invocation->json) {
        table_options_json(&json, table);
        return;
    }
    progress_end(&work->progress);
    table_options_text(&work->layout, table);
    command_print_buf(&work->layout);
}
