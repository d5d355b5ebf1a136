/* console_notify: the form that sends a table of affected hosts, as a door to node/apps/victims/client/notify_send.h.

   Fields: content (the file in base64url, without padding) with its name and encoding; step ("send"; any other is a dry run);
   group; tlp; until_ms; text; type; zone; seen_ms; dates ("day-first" or "month-first"); columns (NAME=WORD, a line each); again;
   personal, purpose and legal_basis; own_source.

   Response: the keys of "notify end", and {layout, unreadable, unreadable_line, unreadable_why, undetermined, withheld, offers,
   harmless, others_left_out, unsent: the rows that go nowhere, as CSV}. */
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/apps/victims/client/notify_send.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/foreign.h"
#include "node/apps/console/web/console_act.h"
#include "node/web/web_share.h"

#include <stdlib.h>
#include <sys/param.h>

#define WORD_BYTES 256
#define HEAD_BYTES 8192 /* that tell a text from other files */

struct notifying {
    struct notify_send send;
    struct console_ask *ask;
    struct buf *out;
    struct web_sharing file; /* only unpacks it, and has the node's layouts */
    char zone[WORD_BYTES], texts[COLUMN_CHOICES_MAX][WORD_BYTES];
    const char *columns[COLUMN_CHOICES_MAX];
    struct buf content, unsent;
};

static bool refuse_as(struct notifying *notifying, enum err err, const char *id) {
    console_refuse_as(notifying->ask, notifying->out, MHD_HTTP_BAD_REQUEST, err, id);
    return false;
}

static enum err unsent_keep(void *context, struct bytes lines) {
    struct notifying *notifying = context;
    buf_put(&notifying->unsent, lines);
    return buf_result(&notifying->unsent);
}

/* --- the form --- */

static bool reading_take(struct notifying *notifying) {
    const struct console_ask *ask = notifying->ask;
    const struct bytes type = console_text(ask, "type"), dates = console_field(ask, "dates");
    struct findings_options *options = &notifying->send.options;
    text_cut_copy(notifying->zone, sizeof notifying->zone, console_text(ask, "zone"));
    *options = (struct findings_options){.type = finding_type_named(type),
                                         .zone = notifying->zone[0] ? notifying->zone : NULL,
                                         .seen_ms = console_number(ask, "seen_ms", 0),
                                         .columns = notifying->columns,
                                         .choices = &notifying->file.choices};
    if (bytes_equal_text(dates, "day-first")) options->dates = DATE_DAY_FIRST;
    if (bytes_equal_text(dates, "month-first")) options->dates = DATE_MONTH_FIRST;
    for (struct bytes rest = console_text(ask, "columns"); rest.size > 0;) {
        const struct bytes line = fields_split(&rest, '\n');
        const size_t at = options->column_count;
        if (line.size == 0) continue;
        if (at == COLUMN_CHOICES_MAX || line.size >= WORD_BYTES) return refuse_as(notifying, ERR_RANGE, "notify.form");
        text_cut_copy(notifying->texts[at], WORD_BYTES, line);
        notifying->columns[options->column_count++] = notifying->texts[at];
    }
    return type.size == 0 || options->type || refuse_as(notifying, ERR_RANGE, "notify.form");
}

static bool sending_take(struct notifying *notifying) {
    const struct console_ask *ask = notifying->ask;
    struct notify_send *send = &notifying->send;
    const struct bytes label = console_text(ask, "tlp");
    send->ask = (struct ask_notify_begin){.group = console_text(ask, "group"),
                                          .until_ms = console_number(ask, "until_ms", 0),
                                          .text = console_text(ask, "text"),
                                          .own_source = console_text(ask, "own_source"),
                                          .dry_run = !bytes_equal_text(console_field(ask, "step"), "send"),
                                          .again = console_field(ask, "again").size > 0};
    send->marks =
        (struct marks){.personal = console_field(ask, "personal").size > 0, .legal_basis = console_text(ask, "legal_basis")};
    bool good = label.size == 0 || tlp_parse(&send->ask.tlp, label);
    for (struct bytes rest = console_text(ask, "purpose"); good && rest.size > 0;)
        good = marks_names_add(&send->marks.purposes, fields_split(&rest, ',')) == OK;
    return good || refuse_as(notifying, ERR_RANGE, "notify.form");
}

/* Archives and workbooks are opened by the confined child. */
static bool file_take(struct notifying *notifying) {
    struct web_sharing *file = &notifying->file;
    if (!console_content(&notifying->content, console_field(notifying->ask, "content")))
        return refuse_as(notifying, ERR_FORMAT, "file.torn");
    file->text = bytes_of_buf(&notifying->content);
    file->name = console_text(notifying->ask, "name");
    file->encoding = console_text(notifying->ask, "encoding");
    const struct bytes head = bytes_of(file->text.data, MIN(file->text.size, HEAD_BYTES));
    if ((foreign_binary(head) || foreign_noise(head) || file->encoding.size > 0) && !web_unpack(file)) {
        console_refuse(notifying->ask, notifying->out, MHD_HTTP_BAD_REQUEST, file->end.err, file->end.why);
        return false;
    }
    web_share_named(file);
    notifying->send.label = file->archive.label;
    notifying->send.options.file = file->choices.file;
    notifying->send.input = intake_input_of(&file->text);
    return true;
}

/* --- the response --- */

static void response_put(struct notifying *notifying, struct buf *document) {
    const struct findings_summary *summary = &notifying->send.summary;
    struct json_out json = json_out_of(notifying->out);
    SCOPED struct buf more = {0};
    document_map(&more, KEY("layout", summary->source ? summary->source : ""), KEY("offers", summary->offers),
                 KEY("others_left_out", notifying->send.others_left_out), KEY("undetermined", summary->undetermined),
                 KEY("harmless", summary->harmless), KEY("unreadable", summary->skipped),
                 KEY("unreadable_line", summary->place.line), KEY("unreadable_why", summary->reason),
                 KEY("unsent", bytes_of_buf(&notifying->unsent)), KEY("withheld", summary->withheld));
    notifying->out->failed |= document_merge(document, bytes_of_buf(&more)) != OK;
    struct pack_reader reader = pack_reader_of(bytes_of_buf(document));
    notifying->out->failed |= document_json(&json, &reader) != OK;
}

static void table_send(struct notifying *notifying) {
    struct notify_send *send = &notifying->send;
    SCOPED struct buf document = {0};
    const enum err err = notify_send(send, &document);
    if (err == OK)
        response_put(notifying, &document);
    else if (send->lost == OK && send->end.err != OK)
        console_refused(notifying->ask, notifying->out, send->end.err, &send->end);
    else if (err == ERR_SYNTAX)
        console_refuse(notifying->ask, notifying->out, MHD_HTTP_BAD_REQUEST, err, send->summary.reason);
    else
        console_refuse(notifying->ask, notifying->out, console_status(err), err, err_text(err));
}

/* A dry run is begun first, so that nobody without the right to share has a file parsed. */
static bool right_check(struct notifying *notifying) {
    const struct ask_notify_begin probe = {.group = notifying->send.ask.group, .tlp = notifying->send.ask.tlp, .dry_run = true};
    const struct link_question end = {ASK(NOTIFY, ask_verb, asked_text("end")), .part = link_document};
    struct notify_send *send = &notifying->send;
    return console_link_ask(notifying->ask, send->link, QUESTION_OF(NOTIFY, ask_notify_begin, &probe, .part = link_document),
                            &send->end, notifying->out) &&
           console_link_ask(notifying->ask, send->link, &end, &send->end, notifying->out);
}

void console_notify(struct console_ask *ask, struct buf *out) {
    struct notifying *notifying = calloc(1, sizeof *notifying);
    if (!notifying) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
        return;
    }
    struct notify_send *send = &notifying->send;
    notifying->ask = ask;
    notifying->out = out;
    web_share_init(&notifying->file, ask->web);
    if (reading_take(notifying) && sending_take(notifying)) {
        send->context = notifying;
        send->unsent = unsent_keep;
        send->link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
        if (right_check(notifying) && file_take(notifying)) table_send(notifying);
        console_link_give(ask, send->link, out);
    }
    web_share_free(&notifying->file);
    buf_free(&notifying->content);
    buf_free(&notifying->unsent);
    free(notifying);
}
