#define _GNU_SOURCE /* memmem */
#include "node/web/web_share.h"

#include "node/base/fields.h"
#include "node/client/freed.h"
#include "node/base/clock.h"
#include "node/base/texts.h"
#include "node/client/first_pass.h"
#include "node/control/fetch_wire.h"
#include "node/control/readers/audience_rows.h"
#include "node/control/requests_publications.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/title.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/table/victims.h"
#include "node/formats/text/foreign.h"
#include "node/formats/text/html.h"
#include "node/formats/values/observable.h"
#include "node/web/web_markings.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define ASIDE_MAX   100 /* values that were not taken, and are named */
#define NOTES_BYTES 4096
#define SHOWN_BYTES 300  /* of a value or name in a row */
#define HEAD_BYTES  8192 /* that tell a text from other files */

static struct web_sharing *share_of(void *send) { return send; }

static bool refuse(struct web_sharing *share, enum err err, const char *text) {
    if (share->fault != SHARE_FAULT_NONE) return false;
    share->fault = SHARE_FAULT_INPUT;
    share->end = (struct link_end){.err = err};
    text_cut_copy(share->end.why, sizeof share->end.why, bytes_of_text(text));
    return false;
}

static bool refuse_as(struct web_sharing *share, enum err err, const char *id) {
    if (share->fault != SHARE_FAULT_NONE) return false;
    refuse(share, err, "");
    refusal_take(&share->end.refusal, bytes_of_text(id), bytes_of(NULL, 0));
    refusal_words(share->end.why, &share->end.refusal, REFUSAL_FOR_ANYBODY);
    return false;
}

/* --- rows --- */

static struct bytes kept(struct web_sharing *share, struct bytes text, size_t most) {
    return arena_copy(&share->arena, bytes_of(text.data, MIN(text.size, most)));
}

/* Null: the input has too many entries, or memory ran out. */
static struct web_share_row *row_add(struct web_sharing *share, struct intake_place *place) {
    const size_t number = share->count;
    struct web_share_row *grown =
        number < share->rows_max ? array_room(share->rows, number, &share->capacity, sizeof *grown) : NULL;
    if (!grown) {
        refuse_as(share, ERR_TOO_BIG, "share.too-many");
        return NULL;
    }
    const bool left = !share->attaching && share->left[number / 8] >> number % 8 & 1;
    share->rows = grown;
    place->source = (uint32_t)share->count++;
    grown[number] = (struct web_share_row){.line = place->line,
                                           .attached = share->attaching,
                                           .state = left                 ? SHARE_LEFT
                                                    : share->send.unsent ? SHARE_READ
                                                                         : SHARE_GOES};
    return &grown[number];
}

/* The preview lists values by themselves, so that the user sees what partners would block. */
static struct bytes shown_of(struct web_sharing *share, const struct item *item) {
    buf_clear(&share->scratch);
    if (item->observable_count > 0 && !share->attaching)
        observable_text(&share->scratch, item->observables[0]);
    else
        buf_put_text(&share->scratch, TITLE_OF(item));
    return kept(share, bytes_of_buf(&share->scratch), SHOWN_BYTES);
}

static void kind_count(struct web_sharing *share, const struct item *item, const struct web_share_row *row) {
    struct web_share_kind *kind = share->kinds, *end = kind + share->kind_count;
    while (kind < end && !(kind->tlp == item->tlp && bytes_equal(kind->type, item->type) && bytes_equal(kind->marks, item->marks)))
        kind++;
    if (kind == share->kinds + WEB_SHARE_KINDS_MAX) return;
    if (kind == end)
        share->kinds[share->kind_count++] = (struct web_share_kind){item->tlp, row->type, kept(share, item->marks, SIZE_MAX), 0};
    kind->objects++;
}

/* The row is listed only if a piece is refused. */
static enum publish_choice piece_offer(struct web_sharing *share, const struct item *item, struct intake_place *place) {
    if (share->pieces == 0) {
        struct web_share_row *row = row_add(share, place);
        if (!row) return PUBLISH_STOP;
        row->type = kept(share, item->type, ITEM_TYPE_BYTES_MAX);
        row->state = SHARE_UNLISTED;
        share->pieces = share->count;
    }
    place->source = (uint32_t)share->pieces - 1;
    return PUBLISH_TAKE;
}

static enum publish_choice on_offer(struct publish_send *send, const struct item *item, struct intake_place *place) {
    struct web_sharing *share = share_of(send);
    const bool piece = share->attaching && bytes_equal_text(item->type, "artifact");
    if (share->attaching) send->covers = !piece;
    if (piece) return piece_offer(share, item, place);
    struct web_share_row *row = row_add(share, place);
    if (!row) return PUBLISH_STOP;
    row->unmatched = about_matches_nobody(item);
    row->id = kept(share, item->id, ITEM_ID_BYTES_MAX);
    row->type = kept(share, item->type, ITEM_TYPE_BYTES_MAX);
    row->value = shown_of(share, item);
    row->values = share->attaching ? 0 : item->observable_count;
    row->kind = row->values > 0 ? observable_kind_name(item->observables[0].kind) : NULL;
    row->value_kind = value_kind_of_item(item);
    row->tlp = item->tlp;
    if (row->state == SHARE_LEFT) return PUBLISH_LEAVE;
    kind_count(share, item, row);
    return PUBLISH_TAKE;
}

/* A user may leave out an entry that cannot be read, so that a report goes without it. */
static bool on_heeds(struct publish_send *send, struct intake_place *place) {
    const struct web_share_row *row = row_add(share_of(send), place);
    share_of(send)->victims |= victims_placed(place);
    return row && row->state != SHARE_LEFT;
}

static void on_remark(void *share, const char *text) {
    struct buf *notes = &share_of(share)->notes;
    buf_put_format(notes, "%s%c", text, 0);
}

static void on_note(void *share, const struct intake_place *place, const char *text) {
    struct buf *notes = &share_of(share)->notes;
    char line[INTAKE_LINE_BYTES];
    if (notes->size < NOTES_BYTES) buf_put_format(notes, "%s: %s%c", intake_line_text(line, place), text, 0);
}

static void on_told(struct publish_send *send, const struct publish_verdict *verdict) {
    /* An object that stays recalled is not shared, so it counts as refused. */
    static const enum web_share_state states[] = {
        [PUBLISH_GOES] = SHARE_GOES,      [PUBLISH_KNOWN] = SHARE_KNOWN,       [PUBLISH_RECALLED] = SHARE_REFUSED,
        [PUBLISH_REPLACED] = SHARE_KNOWN, [PUBLISH_LEFT_OUT] = SHARE_UNLISTED, [PUBLISH_REFUSED] = SHARE_REFUSED};
    struct web_sharing *share = share_of(send);
    struct web_share_row *row = &share->rows[verdict->place->source];
    char text[2 * INTAKE_REASON_BYTES];
    if (verdict->place->source + 1 == share->pieces && states[verdict->state] != SHARE_REFUSED) return;
    row->state = states[verdict->state];
    row->sound = verdict->sound;
    if (row->id.size == 0) row->id = kept(share, verdict->id, ITEM_ID_BYTES_MAX);
    if (bytes_equal_text(verdict->rule, CONTROL_RULE_DISPLACES)) {
        text_cut_copy(text, sizeof text, verdict->reason);
        on_note(share, verdict->place, text);
    }
    const bool warns =
        bytes_equal_text(verdict->rule, CONTROL_RULE_UNBLOCKED) || bytes_equal_text(verdict->rule, CONTROL_RULE_OLDER);
    if (verdict->state == PUBLISH_GOES && !warns) return;
    row->rule = verdict->rule.size > 0 || row->type.size > 0 ? kept(share, verdict->rule, 64) : bytes_of_text("input");
    row->reason = kept(share, verdict->reason, 600);
}

static void on_corrected(struct publish_send *send, const struct intake_place *place, const struct item *item, struct bytes right) {
    struct web_sharing *share = share_of(send);
    struct web_share_row *row = &share->rows[place->source];
    char text[2 * INTAKE_REASON_BYTES];
    (void)item;
    row->wrong = row->value;
    row->value = kept(share, right, INTAKE_REASON_BYTES);
    snprintf(text, sizeof text, "%.*s is NOT sent: it was corrected to %.*s, which stands for it", (int)MIN(row->wrong.size, 200),
             (const char *)row->wrong.data, (int)MIN(row->value.size, 200), (const char *)row->value.data);
    on_note(share, place, text);
}

static bool on_again(struct publish_send *send, struct bytes id) {
    const struct bytes ids = share_of(send)->again;
    return ids.size > 0 && memmem(ids.data, ids.size, id.data, id.size);
}

static const struct publish_door door = {
    .offer = on_offer, .heeds = on_heeds, .told = on_told, .corrected = on_corrected, .again = on_again};

/* --- the input --- */

/* A reading that sends nothing. */
struct probe {
    size_t entries;
    char victims[INTAKE_REASON_BYTES]; /* the first refusal of a victim's row */
};

static enum err probe_accept(void *probe, const struct item *item, const struct intake_place *place) {
    (void)item;
    (void)place;
    return ++((struct probe *)probe)->entries > WEB_SHARE_ENTRIES_MAX ? ERR_LIMIT : OK;
}

static void probe_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct probe *probe = context;
    (void)id;
    probe->entries++;
    if (victims_placed(place) && !probe->victims[0]) text_cut_copy(probe->victims, sizeof probe->victims, bytes_of_text(reason));
}

static struct intake_options probe_options(const struct intake_options *given, struct probe *probe) {
    return (struct intake_options){.format = given->format,
                                   .now_ms = given->now_ms,
                                   .tlp = given->tlp,
                                   .marks = given->marks,
                                   .answers = given->answers,
                                   .columns = given->columns,
                                   .survey = given->survey,
                                   .context = probe,
                                   .accept = probe_accept,
                                   .refuse = probe_refuse};
}

/* As prose, a report about victims would give all its victims as indicators. */
static bool prose_allowed(struct web_sharing *share) {
    struct probe probe = {0};
    struct survey survey = {0};
    struct intake_options options = probe_options(&share->send.options, &probe);
    options.format = INTAKE_AUTO;
    enum err err = intake_survey(&survey, &options, intake_input_of(&share->text));
    if (err == OK) err = intake_read(&options, intake_input_of(&share->text), NULL);
    survey_free(&survey);
    if (err == ERR_MEMORY) return refuse(share, err, err_text(err));
    return !probe.victims[0] || refuse(share, ERR_FORMAT, probe.victims);
}

static bool prose_read(struct web_sharing *share, struct bytes *input) {
    bool more;
    if (foreign_binary(share->text)) return refuse_as(share, ERR_FORMAT, "share.not-text");
    if (!share->report.converted && foreign_mail(share->text, &more)) return refuse_as(share, ERR_FORMAT, "share.mail-source");
    if (!prose_allowed(share)) return false;
    share->send.options.format = INTAKE_CSV;
    share->send.options.columns = NULL;
    const enum err err = report_read(&share->report, share->text);
    if (err == OK) report_table(&share->table, &share->report, false);
    *input = bytes_of_buf(&share->table);
    if (err == ERR_FORMAT) return refuse(share, err, share->report.reason);
    return (err == OK && !share->table.failed) || refuse(share, ERR_MEMORY, err_text(ERR_MEMORY));
}

/* Large parsers run only in the confined child, so all that is not plain text goes there. */
static bool text_make(struct web_sharing *share) {
    const struct bytes head = bytes_of(share->text.data, MIN(share->text.size, HEAD_BYTES));
    bool more;
    const bool page = html_likely(share->text), mail = share->file && foreign_mail(share->text, &more);
    const bool packed = share->file && (foreign_binary(head) || foreign_noise(head) || share->encoding.size > 0);
    share->prose |= share->file && share->documents && (page || mail);
    if (!packed && !(share->prose && (page || mail || (share->file && !pack_utf8_valid(share->text))))) return true;
    share->report.converted = web_unpack(share);
    if (!share->report.converted) share->fault = SHARE_FAULT_FILE;
    return share->report.converted;
}

void web_share_named(struct web_sharing *share) {
    text_cut_copy(share->file_name, sizeof share->file_name, share->name);
    share->choices.file = share->archive.name[0] ? share->archive.name : share->file_name[0] ? share->file_name : NULL;
    outer_label_path(&share->archive.label, share->name);
}

static void input_read(struct web_sharing *share) {
    struct publish_send *send = &share->send;
    char reason[2 * INTAKE_REASON_BYTES];
    if (!text_make(share)) return;
    web_share_named(share);
    /* The user should know that the label cannot be lowered, even if it is the chosen one. */
    if (share->archive.label.label.tlp != TLP_NONE && share->archive.label.label.tlp == send->options.tlp)
        outer_label_tell(&share->archive.label, &(struct intake_options){.context = send, .note = on_note});
    struct bytes input = share->text;
    if (share->prose && !prose_read(share, &input)) return;
    if (!archive_apply(&share->archive, &send->options, &share->marks, reason)) {
        refuse(share, ERR_RANGE, reason);
        return;
    }
    enum err err = publish_send_look(send, intake_input_of(&input), input.size);
    if (err == ERR_LIMIT) {
        snprintf(reason, sizeof reason, "the input " FIRST_PASS_FULL, STRICTEST_MAX);
        refuse(share, ERR_TOO_BIG, reason);
    }
    if (err == OK && !send->dry) { /* an input with too many entries is refused before any of them goes out */
        struct probe probe = {0};
        const struct intake_options options = probe_options(&send->options, &probe);
        (void)!intake_read(&options, intake_input_of(&input), NULL);
        if (probe.entries > WEB_SHARE_ENTRIES_MAX) refuse_as(share, ERR_TOO_BIG, "share.too-many");
    }
    if (err == OK && share->fault == SHARE_FAULT_NONE) err = publish_send_read(send);
    share->rows_max = WEB_SHARE_ROWS_MAX;
    if (err == OK && share->fault == SHARE_FAULT_NONE && share->more) err = share->more(share);
    if (err == ERR_MEMORY) refuse(share, err, err_text(err));
}

/* --- a kept object --- */

static void restricted_add(void *context, struct bytes told) {
    struct web_sharing *share = context;
    struct web_share_row *row = row_add(share, &(struct intake_place){0});
    if (!row) return;
    row->state = SHARE_REFUSED;
    row->id = kept(share, document_string(told, "id"), ITEM_ID_BYTES_MAX);
    row->rule = bytes_of_text(document_string(told, "release").size > 0 ? "misp.restricted" : "misp.part");
    row->reason = kept(share, document_string(told, "reason"), 600);
}

static void left_add(void *context, struct bytes told) {
    char reason[INTAKE_REASON_BYTES];
    text_cut_copy(reason, sizeof reason, document_string(told, "reason"));
    left_out_add(&share_of(context)->send.account.left, reason, document_number(told, "count"));
}

/* The engine's copies become the input. */
static bool kept_take(struct web_sharing *share) {
    share->kept.to = share->to;
    if (bytes_equal_text(share->to, LIST_SELF)) return refuse_as(share, ERR_RANGE, "share.kept-already");
    const enum err lost = kept_read(&share->outgoing, share->send.link, share->kept, &share->end);
    const struct bytes account = bytes_of_buf(&share->outgoing.account);
    if (lost != OK) share->end = (struct link_end){.err = ERR_CLOSED};
    if (share->end.err != OK) share->fault = SHARE_FAULT_ENGINE;
    if (share->end.err != OK) return false;
    if (!document_flag(account, "kept")) return refuse_as(share, ERR_NOT_FOUND, "share.not-kept");
    share->text = bytes_of_buf(&share->outgoing.text);
    share->send.options.format = INTAKE_STIX;
    share->send.whole = document_flag(account, "file");
    document_each(account, "restricted", restricted_add, share);
    document_each(account, "left_out", left_add, share);
    return true;
}

/* --- the steps --- */

void web_layouts_load(struct layouts *layouts, struct web *web) {
    SCOPED struct buf packed = {0};
    const struct link_question question = {.type = FRAME_ASK_LAYOUTS, .part = link_bytes, .context = &packed};
    enum err err = web_ask(web, NULL, &question, NULL, NULL);
    if (err == OK) err = buf_result(&packed);
    if (err == OK)
        layouts_unpack(layouts, bytes_of_buf(&packed));
    else
        snprintf(layouts->fault, sizeof layouts->fault, "the node does not give them: %s", err_text(err));
}

void web_share_init(struct web_sharing *share, struct web *web) {
    share->web = web;
    share->rows_max = WEB_SHARE_ENTRIES_MAX;
    share->choices.layouts = &share->layouts;
    share->send.door = &door;
    share->send.options =
        (struct intake_options){.now_ms = clock_wall_ms(), .answers = &share->answers, .columns = &share->choices, .note = on_note};
    memcpy(share->send.options.agency_id, web->settings.agency_id, AGENCY_ID_BYTES);
    web_markings_load(&share->answers, web);
    web_layouts_load(&share->layouts, web);
}

void web_share_free(struct web_sharing *share) {
    publish_send_free(&share->send);
    kept_read_free(&share->outgoing);
    answers_free(&share->answers);
    layouts_free(&share->layouts);
    report_free(&share->report);
    arena_free(&share->arena);
    buf_free(&share->notes);
    buf_free(&share->unpacked);
    buf_free(&share->table);
    buf_free(&share->rehearsal);
    buf_free(&share->scratch);
    free(share->rows);
}

/* A list that stops midway says how far it came. */
static void failure_take(struct web_sharing *share) {
    const struct publish_send *send = &share->send;
    const uint64_t taken = send->batches.counts.accepted + send->batches.counts.known;
    share->fault = SHARE_FAULT_ENGINE;
    share->end = send->batches.lost == OK ? send->batches.end : (struct link_end){.err = ERR_CLOSED};
    if (send->dry || taken == 0 || (publish_send_whole(send) && !send->committed)) return;
    char why[sizeof share->end.why];
    snprintf(why, sizeof why, "%s", share->end.why[0] ? share->end.why : err_text(share->end.err));
    refusal_set(&share->end.refusal, "publish.midway", WITH(count, taken), WITH(line, send->batches.reached.line), WITH(why, why));
}

static void remarks_note(struct web_sharing *share) {
    const struct publish_losses *losses = &share->send.losses;
    const char *idle = publish_send_idle(&share->send);
    if (idle) buf_put_format(&share->notes, "Nothing goes: %s.%c", idle, 0);
    for (struct bytes rest = freed_lines(); rest.size > 0;) {
        const struct bytes value = fields_split(&rest, '\n');
        buf_put_format(&share->notes, FREED_WORDS "%.*s%c", (int)value.size, (const char *)value.data, 0);
    }
    publish_send_remarks(&share->send, on_remark, share);
    if (losses->kept_events == 0) return;
    buf_put_format(&share->notes,
                   "NOT recalled: %" PRIu64 " attributes that are gone from %" PRIu64 " events, such as %s. So little is left that "
                   "the file may be broken. If it is right, recall them one by one, or ask the node's operator to publish it.%c",
                   losses->kept, losses->kept_events, losses->example, 0);
}

/* Even an input that is only read opens a dry run, so that nobody without the right to share has a file parsed. */
bool web_share_run(struct web_sharing *share, const struct web_proof *proof) {
    struct publish_send *send = &share->send;
    SCOPED struct buf recipients = {0};
    if (!send->unsent && share->to.size > 0) pack_write_str(&recipients, share->to);
    share->ask.recipients = (struct schema_list){recipients.size > 0, bytes_of_buf(&recipients)};
    share->ask.to_all |= send->unsent;
    share->ask.labels = FETCH_LABELS_ALL;
    share->ask.scope.any = true;
    send->link = link_pool_take(&share->web->links, bytes_of(proof->bytes, sizeof proof->bytes));
    if ((share->kept.id.size == 0 || kept_take(share)) && publish_send_open(send, &share->ask)) {
        if (share->kept.id.size == 0 || share->text.size > 0) input_read(share);
        send->cut |= share->fault != SHARE_FAULT_NONE;
        if (publish_send_end(send) && send->dry && !send->unsent) (void)publish_send_rehearsal(send, &share->rehearsal);
    }
    link_pool_give(send->link);
    if (publish_send_failed(send) && share->fault == SHARE_FAULT_NONE) failure_take(share);
    remarks_note(share);
    return share->fault == SHARE_FAULT_NONE;
}

void web_share_tear(struct web_sharing *share) {
    for (struct web_share_row *row = share->rows; share->send.torn && row < share->rows + share->count; row++) {
        if (row->state != SHARE_GOES) continue;
        row->state = SHARE_REFUSED;
        row->rule = bytes_of_text(WEB_SHARE_RULE_WHOLE);
        row->reason = bytes_of_text("another part of the report is refused, and a report goes whole or not at all");
    }
}

/* --- the response --- */

size_t web_share_count(const struct web_sharing *share, enum web_share_state state) {
    size_t count = 0;
    for (size_t i = 0; i < share->count; i++) count += share->rows[i].state == state;
    return count;
}

static void rows_put(struct json_out *json, const struct web_sharing *share) {
    static const char *const states[SHARE_STATE_COUNT] = {"read", "left", "goes", "known", "refused"};
    const size_t accepted = web_share_count(share, SHARE_GOES) + web_share_count(share, SHARE_READ);
    json_out_key(json, "rows");
    json_out_array(json);
    for (const struct web_share_row *row = share->rows; row < share->rows + share->count; row++) {
        if (row->state == SHARE_UNLISTED) continue;
        json_out_map(
            json, KEY("number", (size_t)(row - share->rows)), KEY("line", row->line), KEY("id", row->id), KEY("type", row->type),
            KEY("value", row->value), KEY("values", row->values), KEY_IF(row->kind, KEY("kind", row->kind ? row->kind : "")),
            VALUE_KIND_KEY(row->value_kind ? row->value_kind : ""), KEY_IF(row->tlp != TLP_NONE, KEY("tlp", tlp_name(row->tlp))),
            KEY("state", states[row->state]), KEY_IF(row->wrong.size > 0, KEY("instead_of", row->wrong)),
            KEY_IF(row->sound, KEY("left_out", row->sound)), KEY_IF(row->attached, KEY("attached", row->attached)),
            KEY_IF(row->unmatched, KEY("unmatched", row->unmatched)), KEY_IF(row->reason.size > 0, KEY("rule", row->rule)),
            KEY_IF(row->reason.size > 0, KEY("reason", row->reason)));
    }
    json_out_array_end(json);
    json_out_keys(json, KEY("accepted", share->send.torn ? 0 : accepted), KEY("known", web_share_count(share, SHARE_KNOWN)),
                  KEY("refused", web_share_count(share, SHARE_REFUSED)), KEY("torn", share->send.torn));
}

static void untaken_put(struct json_out *json, const struct untaken *untaken) {
    json_out_key(json, "untaken");
    json_out_array(json);
    for (enum untaken_kind kind = 0; kind < UNTAKEN_KINDS; kind++) {
        const struct untaken_values *values = &untaken->kinds[kind];
        if (values->count == 0) continue;
        json_out_object(json);
        json_out_keys(json, KEY("kind", untaken_kind_name(kind)), KEY("more", values->more));
        json_out_key(json, "values");
        json_out_array(json);
        for (size_t i = 0; i < values->count; i++) json_out_text(json, values->list[i]);
        json_out_array_end(json);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

static void report_put(struct json_out *json, struct web_sharing *share) {
    const struct report *report = &share->report;
    buf_clear(&share->scratch);
    textlabel_put(&share->scratch, textlabel_said(&report->label) ? &report->label : &share->send.survey.label);
    json_out_keys(json, KEY("label", bytes_of_buf(&share->scratch)), KEY("aside_count", report->count - report->taken),
                  KEY("prose", share->prose), KEY("victims", share->victims));
    account_json(json, &share->send.account);
    untaken_put(json, &report->untaken);
    json_out_key(json, "notes");
    json_out_array(json);
    for (size_t at = 0; !share->notes.failed && at < share->notes.size; at += strlen((const char *)share->notes.data + at) + 1)
        json_out_text(json, (const char *)share->notes.data + at);
    json_out_array_end(json);
    json_out_key(json, "aside");
    json_out_array(json);
    for (size_t i = 0, named = 0; i < report->count && named < ASIDE_MAX; i++) {
        if (report_takes(report, &report->rows[i])) continue;
        json_out_string(json, report_value(report, &report->rows[i]));
        named++;
    }
    json_out_array_end(json);
}

void web_share_json(struct json_out *json, struct web_sharing *share) {
    const struct publish_send *send = &share->send;
    struct audience_rows recipients = audience_rows_of(bytes_of_buf(&send->audience));
    struct pack_reader forecast = pack_reader_of(bytes_of_buf(&share->rehearsal));
    struct audience_row recipient;
    rows_put(json, share);
    report_put(json, share);
    json_out_keys(json, KEY("format", intake_format_name(send->format)), KEY("withdrawn", send->losses.withdrawn),
                  KEY("drafts", send->losses.drafts), KEY("stale", send->torn ? 0 : send->stale),
                  KEY("missing_kept", send->losses.kept + send->losses.parts + send->losses.barred),
                  KEY_IF(send->id[0] != 0, KEY("publication", (const char *)send->id)));
    json_out_key(json, "kinds");
    json_out_array(json);
    for (const struct web_share_kind *kind = share->kinds; kind < share->kinds + share->kind_count; kind++)
        json_out_map(json, KEY("tlp", tlp_name(kind->tlp)), KEY("type", kind->type),
                     KEY_HEX("marks", kind->marks.data, kind->marks.size), KEY("objects", kind->objects));
    json_out_array_end(json);
    json_out_key(json, "recipients");
    json_out_array(json);
    while (!send->unsent && audience_rows_next(&recipients, &recipient))
        json_out_map(json, KEY("name", recipient.name), KEY("nodes", recipient.nodes), KEY("away", recipient.away),
                     KEY_IF(recipient.notes & AUDIENCE_GUEST, KEY("guest", (bool)true)));
    json_out_array_end(json);
    json_out_key(json, "forecast");
    json_out_array(json);
    while (forecast.cursor.left > 0 && document_json(json, &forecast) == OK) continue;
    json_out_array_end(json);
}
