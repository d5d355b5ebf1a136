#include "node/apps/victims/client/notify_send.h"

#include "node/base/texts.h"
#include "node/formats/affected/finding_csv.h"
#include "node/formats/affected/finding_others.h"
#include "node/formats/json/document.h"
#include "node/formats/text/csvcell.h"

#include <stdio.h>

#define BATCH_BYTES (256 * 1024)
#define BATCH_ROWS  1024 /* each may become an object, in one turn of the engine */
/* Among the rows that went nowhere, this column says why. It is no part of a finding when these rows are sent again. */
#define NOTIFY_WHY_COLUMN   "not_sent"
#define NOTIFY_LABEL_COLUMN "not_sent_marking"

/* One batch is filled while the engine works on the other. */
struct stream {
    struct notify_send *send;
    enum { SURVEYING, PROBING, SENDING } pass;
    enum date_order dates;
    struct hashtable affected;
    struct batch {
        struct buf rows;
        uint32_t count;
    } filling, sent;
    struct buf cells, answer, line;
    struct buf label;         /* of the notification, which the rows that go nowhere keep */
    struct finding_csv table; /* of the rows that go nowhere */
    bool headed;
};

static enum err result(struct notify_send *send, enum err lost) {
    send->lost = lost;
    return lost != OK ? lost : send->end.err;
}

static enum err unsent_tell(struct stream *stream, const struct finding *row, enum finding_fate fate) {
    struct buf *line = &stream->line;
    buf_clear(line);
    if (!stream->headed) buf_put_text(line, NOTIFY_WHY_COLUMN "," NOTIFY_LABEL_COLUMN ",");
    if (!stream->headed) finding_csv_header(line, &stream->table);
    stream->headed = true;
    csvcell_put(line, bytes_of_text(finding_fate_text(fate)));
    buf_put_u8(line, ',');
    csvcell_put(line, bytes_of_buf(&stream->label));
    buf_put_u8(line, ',');
    line->failed |= stream->label.failed;
    finding_csv_row(line, &stream->table, row);
    return line->failed || stream->table.failed ? ERR_MEMORY : stream->send->unsent(stream->send->context, bytes_of_buf(line));
}

static enum err fates_tell(struct stream *stream, struct bytes fates) {
    const struct notify_send *send = stream->send;
    struct pack_reader rows = pack_reader_of(bytes_of_buf(&stream->sent.rows));
    struct finding_column columns[FINDING_COLUMNS_MAX];
    struct finding row;
    enum err err = fates.size == stream->sent.count ? OK : ERR_FORMAT;
    size_t end = send->unsent && stream->pass == SENDING ? fates.size : 0;
    while (end > 0 && fates.data[end - 1] < '0' + FATE_UNROUTED) end--;
    for (size_t i = 0; err == OK && i < end; i++) {
        const unsigned fate = (unsigned)fates.data[i] - '0';
        if (fate >= FATE_COUNT || !asked_finding_next(&row, columns, &rows)) return ERR_FORMAT;
        if (fate >= FATE_UNROUTED) err = unsent_tell(stream, &row, fate);
    }
    return err;
}

static enum err answer_await(struct stream *stream) {
    struct notify_send *send = stream->send;
    const struct link_question question = {.type = FRAME_ASK_NOTIFY, .part = link_document, .context = &stream->answer};
    if (stream->sent.count == 0) return OK;
    buf_clear(&stream->answer);
    send->end = (struct link_end){0};
    enum err err = result(send, link_answer(send->link, &question, &send->end, -1));
    if (err == OK) err = fates_tell(stream, document_string(bytes_of_buf(&stream->answer), "fates"));
    stream->sent.count = 0;
    return err;
}

static enum err batch_send(struct stream *stream) {
    const struct batch full = stream->filling;
    const struct ask_notify_send ask = {{full.count, bytes_of_buf(&full.rows)}};
    enum err err = answer_await(stream);
    if (err != OK || full.count == 0) return err;
    err = result(stream->send, link_send(stream->send->link, QUESTION_OF(NOTIFY, ask_notify_send, &ask)));
    if (err != OK) return err;
    stream->filling = stream->sent;
    stream->sent = full;
    buf_clear(&stream->filling.rows);
    return OK;
}

static enum err on_row(void *context, const struct finding *read) {
    struct stream *stream = context;
    struct notify_send *send = stream->send;
    struct finding_column room[FINDING_COLUMNS_MAX];
    struct finding row = *read;
    row.columns = room;
    row.column_count = 0;
    for (size_t i = 0; i < read->column_count; i++)
        if (!bytes_begins(read->columns[i].name, NOTIFY_WHY_COLUMN)) room[row.column_count++] = read->columns[i];
    if (stream->pass == SURVEYING && send->unsent) finding_csv_learn(&stream->table, &row);
    if (stream->pass == SURVEYING) return finding_others_add(&stream->affected, &row);
    const size_t count = row.column_count;
    finding_others_remove(&stream->affected, &row, room);
    if (stream->pass == SENDING) send->others_left_out += count - row.column_count;
    const enum err err = asked_finding_put(&stream->filling.rows, &row, &stream->cells);
    if (err != OK) return err;
    return ++stream->filling.count == BATCH_ROWS || stream->filling.rows.size >= BATCH_BYTES ? batch_send(stream) : OK;
}

static void on_skip(void *context, const struct intake_place *place, const char *reason) {
    const struct stream *stream = context;
    if (stream->pass == SENDING && stream->send->options.skip) stream->send->options.skip(stream->send->context, place, reason);
}

static enum err report_read(struct stream *stream) {
    struct findings_options options = stream->send->options;
    options.context = stream;
    options.dates = stream->dates;
    options.visit = on_row;
    options.skip = on_skip;
    return findings_file_read(&options, stream->send->input, &stream->send->summary);
}

static enum err begin(struct notify_send *send, bool dry_run, struct buf *label) {
    struct intake_options terms = {.tlp = send->ask.tlp != TLP_NONE ? send->ask.tlp : TLP_AMBER, .marks = &send->marks};
    struct ask_notify_begin ask = send->ask;
    struct marks room;
    SCOPED struct buf marks = {0};
    outer_label_add(&send->label, &send->summary.label, "the report", bytes_of(NULL, 0));
    char reason[INTAKE_REASON_BYTES];
    if (!outer_label_apply(&send->label, &terms, &room, reason)) {
        send->summary.place = (struct intake_place){0};
        snprintf(send->summary.reason, sizeof send->summary.reason,
                 "the marking \"%.50s\" in %.140s is not understood: remove it, and give what it means with --tlp",
                 send->label.label.unknown, send->label.where);
        return ERR_SYNTAX;
    }
    enum err err = marks_empty(terms.marks) ? OK : marks_write(&marks, terms.marks);
    buf_clear(label);
    textlabel_put(label, &(struct textlabel){.tlp = terms.tlp, .marks = *terms.marks});
    ask.dry_run |= dry_run;
    ask.tlp = terms.tlp;
    ask.marks = bytes_of_buf(&marks);
    if (err == OK)
        err = result(send, link_ask(send->link, QUESTION_OF(NOTIFY, ask_notify_begin, &ask, .part = link_document), &send->end));
    return err;
}

/* A date such as 31/01/2031 says what 01/02/2031 means in the same report. */
static enum err survey(struct stream *stream) {
    const struct findings_summary *summary = &stream->send->summary;
    const enum err err = report_read(stream);
    const bool day_first = summary->orders >> DATE_DAY_FIRST & 1, month_first = summary->orders >> DATE_MONTH_FIRST & 1;
    if (err != OK || !summary->unclear || day_first == month_first) return err;
    stream->dates = day_first ? DATE_DAY_FIRST : DATE_MONTH_FIRST;
    return report_read(stream);
}

static enum err rows_send(struct stream *stream, struct buf *document) {
    const struct link_question end = {ASK(NOTIFY, ask_verb, asked_text("end")), .part = link_document, .context = document};
    struct notify_send *send = stream->send;
    enum err err = begin(send, stream->pass == PROBING, &stream->label);
    if (err == OK) err = report_read(stream);
    if (err == OK) err = batch_send(stream);
    const enum err last = answer_await(stream); /* also after an error: a shared connection must not keep an answer */
    if (err == OK) err = last;
    return err == OK ? result(send, link_ask(send->link, &end, &send->end)) : err;
}

static void party_count(void *count, struct bytes member) {
    *(uint64_t *)count +=
        document_number(member, "sent") + document_number(member, "repeated") + document_number(member, "refused") > 0;
}

/* All recipients read the sender's words. So these may name an affected host only if the whole report is one member's. */
static enum err words_check(struct stream *stream) {
    struct notify_send *send = stream->send;
    SCOPED struct buf document = {0};
    if (!finding_others_named(&stream->affected, &(struct finding){0}, send->ask.text)) return OK;
    stream->pass = PROBING;
    const enum err err = rows_send(stream, &document);
    const struct bytes told = bytes_of_buf(&document);
    uint64_t parties = document_number(told, "unrouted") + document_number(told, "tied") + document_number(told, "unread");
    document_each(told, "members", party_count, &parties);
    if (err != OK || parties <= 1) return err;
    send->summary.place = (struct intake_place){0};
    snprintf(send->summary.reason, sizeof send->summary.reason,
             "your text names an affected host or account, and every recipient would read it: leave that out");
    return ERR_SYNTAX;
}

enum err notify_send(struct notify_send *send, struct buf *document) {
    struct stream stream = {.send = send, .pass = SURVEYING, .dates = send->options.dates};
    enum err err = survey(&stream);
    if (err == OK) err = words_check(&stream);
    stream.pass = SENDING;
    if (err == OK) err = rows_send(&stream, document);
    hashtable_free(&stream.affected);
    buf_free(&stream.filling.rows);
    buf_free(&stream.sent.rows);
    buf_free(&stream.cells);
    buf_free(&stream.answer);
    buf_free(&stream.line);
    buf_free(&stream.label);
    finding_csv_free(&stream.table);
    return err;
}
