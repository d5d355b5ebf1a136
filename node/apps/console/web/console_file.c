/* console_file: attaches any file to a case, or sends it to one partner, as `comity case add --file` and `comity publish --file`
   do. The user gives its label; a stricter marking in its name or text refuses it, and a file
   that cannot be read waits for the user's yes (node/reader/file_reading.h).

   Fields: name; content (base64url, without padding); tlp; uuid (random, for the file object's id); about (the person in the file);
   personal. Then either `case`; or `to`, marks (encoded, in hexadecimal), answers (the id of a request's copy) own_source and
   unread (the names of unread files that may go, one a line; or "true"). Response: {id, checked}, which is "text", "strings" for a
   picture or sample, "unread", or "" for a case. A partner gets the whole file or nothing. */
#include "node/apps/console/web/console_act.h"

#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/client/publish_send.h"
#include "node/control/fetch_wire.h"
#include "node/control/requests_records.h"
#include "node/control/requests_publish.h"
#include "node/formats/intake.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/file_label.h"
#include "node/formats/stix/file_bundle.h"
#include "node/reader/file_reading.h"

#include <stdio.h>

#define NAME_BYTES_MAX 255
#define FILES_MAX      20   /* of a report or alert */
#define STAND_IN       "AA" /* one byte, for a file whose content has stayed in the browser */
#define FRAME_BYTES    (768 * 1024)

struct attaching {
    struct publish_send send; /* for a case, only its `link` and `options` */
    struct console_ask *ask;
    struct buf *out;
    struct bytes content;   /* as it was sent */
    struct bytes case_name; /* empty: the file goes to a partner */
    struct marks marks;
    uint8_t encoded[MARKS_BYTES_MAX]; /* holds the texts of `marks` */
    struct buf frame, item;
    uint32_t frame_count;
    const char *checked;
    char refusal[600]; /* the first reason for which an object was refused */
};

static bool refuse(struct attaching *attaching, enum err err, const char *text) {
    if (attaching->ask->status == 0) console_refuse(attaching->ask, attaching->out, console_status(err), err, text);
    return false;
}

static bool refuse_as(struct attaching *attaching, enum err err, const char *id) {
    if (attaching->ask->status == 0) console_refuse_as(attaching->ask, attaching->out, console_status(err), err, id);
    return false;
}

/* --- the form --- */

static bool marks_take(struct attaching *attaching, bool personal) {
    const struct bytes digits = console_field(attaching->ask, "marks");
    struct marks *marks = &attaching->marks;
    if (digits.size > 2 * sizeof attaching->encoded || !hex_decode(attaching->encoded, digits.size / 2, digits) ||
        marks_decode(marks, bytes_of(attaching->encoded, digits.size / 2)) != OK)
        return refuse_as(attaching, ERR_FORMAT, "file.conditions");
    marks->group = bytes_of(NULL, 0);
    marks->personal |= personal;
    return true;
}

static bool form_take(struct attaching *attaching, struct file_bundle *file) {
    const struct console_ask *ask = attaching->ask;
    *file = (struct file_bundle){.name = console_text(ask, "name"),
                                 .about = console_text(ask, "about"),
                                 .answers = console_text(ask, "answers"),
                                 .now_ms = attaching->send.options.now_ms};
    if (!tlp_parse(&attaching->send.options.tlp, console_text(ask, "tlp")) || attaching->send.options.tlp == TLP_NONE)
        return refuse_as(attaching, ERR_RANGE, "file.label");
    if (file->name.size == 0 || file->name.size > NAME_BYTES_MAX || file->about.size > FILE_ABOUT_BYTES_MAX)
        return refuse_as(attaching, ERR_RANGE, "file.names-long");
    if (!uuid_parse(file->uuid, console_text(ask, "uuid"))) return refuse_as(attaching, ERR_FORMAT, "file.uuid");
    if ((attaching->case_name.size > 0) == (console_text(ask, "to").size > 0))
        return refuse_as(attaching, ERR_FORMAT, "file.place");
    return marks_take(attaching, file->about.size > 0 || console_field(ask, "personal").size > 0);
}

static bool unread_goes(struct attaching *attaching, struct bytes name) {
    struct link_end end = {.err = ERR_DENIED};
    struct bytes allowed = console_field(attaching->ask, "unread");
    if (bytes_equal_text(allowed, "true")) return true;
    while (allowed.size > 0)
        if (bytes_equal(fields_split(&allowed, '\n'), name)) return true;
    refusal_set(&end.refusal, "file.unread", WITH(name, name));
    console_refused(attaching->ask, attaching->out, end.err, &end);
    return false;
}

static bool label_bind(struct attaching *attaching, struct file_bundle *file, struct buf *words) {
    struct outer_label label = {0};
    struct file_reading reading = {};
    char reason[INTAKE_REASON_BYTES];
    file->read = attaching->case_name.size == 0;
    if (file->read && !bytes_equal_text(attaching->content, STAND_IN))
        file_read(&reading, UNPACKER_JUDGE, file->name, file->content);
    if (!file->read) file_label_read(&label, file->name, file->content);
    file_reading_judged(&reading, file->name, file->content, &label, words);
    const bool unread = reading.fault != FILE_READ;
    attaching->checked = !file->read ? "" : unread ? "unread" : reading.opaque ? "strings" : "text";
    file_reading_free(&reading);
    if (words->failed) return refuse(attaching, ERR_MEMORY, err_text(ERR_MEMORY));
    if (!file_label_bind(&label, attaching->send.options.tlp, &attaching->marks, reason))
        return refuse(attaching, ERR_DENIED, reason);
    if (unread && !unread_goes(attaching, file->name)) return false;
    if (!marks_empty(&attaching->marks)) attaching->send.options.marks = &attaching->marks;
    return true;
}

static bool bundle_make(struct attaching *attaching, struct file_bundle file, struct buf *out, char id[static FILE_ID_BYTES]) {
    SCOPED struct buf content = {0}, words = {0};
    if (!console_content(&content, attaching->content) && !content.failed)
        refuse_as(attaching, ERR_FORMAT, "file.torn");
    else if (!content.failed && (content.size == 0 || content.size > FILE_PARTS_BYTES_MAX))
        refuse_as(attaching, ERR_RANGE, content.size == 0 ? "file.empty" : "file.too-large");
    file.content = bytes_of_buf(&content);
    const bool bound = !content.failed && attaching->ask->status == 0 && label_bind(attaching, &file, &words);
    file.words = bytes_of_buf(&words);
    if (bound) file_bundle_write(out, &file, id);
    if (content.failed || out->failed) refuse(attaching, ERR_MEMORY, err_text(ERR_MEMORY));
    return attaching->ask->status == 0;
}

static void refusal_keep(struct attaching *attaching, struct bytes reason) {
    if (!attaching->refusal[0])
        snprintf(attaching->refusal, sizeof attaching->refusal, "%.*s", (int)reason.size, (const char *)reason.data);
}

/* --- to a case --- */

static bool frame_send(struct attaching *attaching) {
    const struct ask_case_add added = {attaching->case_name, {attaching->frame_count, bytes_of_buf(&attaching->frame)}, false};
    const struct link_question *question = QUESTION_OF(CASE, ask_case_add, &added);
    struct link_end end;
    const bool sent =
        attaching->ask->status == 0 && console_link_ask(attaching->ask, attaching->send.link, question, &end, attaching->out);
    buf_clear(&attaching->frame);
    attaching->frame_count = 0;
    return sent;
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct attaching *attaching = context;
    (void)place;
    if (attaching->frame.size > FRAME_BYTES && !frame_send(attaching)) return ERR_CLOSED;
    buf_clear(&attaching->item);
    const enum err err = item_encode(&attaching->item, item);
    pack_write_bin(&attaching->frame, bytes_of_buf(&attaching->item));
    attaching->frame_count++;
    return err == OK ? buf_result(&attaching->frame) : err;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    (void)place;
    (void)id;
    refusal_keep(context, bytes_of_text(reason));
}

static void case_attach(struct attaching *attaching, struct file_bundle file, struct buf *bundle, char id[static FILE_ID_BYTES]) {
    struct intake_options *options = &attaching->send.options;
    options->context = attaching;
    options->accept = on_accept;
    options->refuse = on_refuse;
    /* The empty frame has the engine check the user's right, before the content is decoded. */
    if (!frame_send(attaching) || !bundle_make(attaching, file, bundle, id)) return;
    const struct bytes text = bytes_of_buf(bundle);
    const enum err err = intake_read(options, intake_input_of(&text), NULL);
    if (err != OK)
        refuse(attaching, err, err_text(err));
    else if (!attaching->refusal[0])
        frame_send(attaching);
}

/* --- to a partner --- */

static void on_told(struct publish_send *send, const struct publish_verdict *verdict) {
    if (verdict->state == PUBLISH_REFUSED || verdict->state == PUBLISH_RECALLED) refusal_keep((void *)send, verdict->reason);
}

static void partner_attach(struct attaching *attaching, struct file_bundle file, struct buf *bundle,
                           char id[static FILE_ID_BYTES]) {
    static const struct publish_door door = {.told = on_told};
    struct publish_send *send = &attaching->send;
    const struct link_end *end = &send->batches.end;
    SCOPED struct buf recipients = {0};
    enum err err = OK;
    pack_write_str(&recipients, console_text(attaching->ask, "to"));
    const struct ask_publish asked = {.tlp = send->options.tlp,
                                      .recipients = {1, bytes_of_buf(&recipients)},
                                      .own_source = console_text(attaching->ask, "own_source"),
                                      .exit = POLICY_CONSOLE,
                                      .labels = FETCH_LABELS_ALL,
                                      .scope.any = true};
    send->door = &door;
    send->whole = true;
    /* The engine checks the user's right here, before the content is decoded. */
    if (publish_send_open(send, &asked)) {
        send->cut = !bundle_make(attaching, file, bundle, id);
        const struct bytes text = bytes_of_buf(bundle);
        if (!send->cut) err = publish_send_look(send, intake_input_of(&text), text.size);
        if (!send->cut) err = publish_send_read(send);
        (void)publish_send_end(send);
    }
    if (publish_send_failed(send) && attaching->ask->status == 0)
        console_refused(attaching->ask, attaching->out, send->batches.lost != OK ? send->batches.lost : end->err, end);
    if (err != OK || (send->torn && !attaching->refusal[0]))
        refuse(attaching, err != OK ? err : ERR_FORMAT, err_text(err != OK ? err : ERR_FORMAT));
}

/* --- with a report or an alert --- */

static enum err line_read(struct attaching *attaching, struct bytes line, const struct intake_options *options, bool dry) {
    const struct bytes linked = console_text(attaching->ask, "linked"), uuid = fields_split(&line, ' ');
    struct file_bundle file = {.linked = {linked}, .now_ms = options->now_ms};
    struct intake_options bound = *options;
    SCOPED struct buf bundle = {0};
    char id[FILE_ID_BYTES];
    attaching->content = fields_split(&line, ' ');
    if (dry && attaching->content.size == 0) attaching->content = bytes_of_text(STAND_IN);
    attaching->marks = options->marks ? *options->marks : (struct marks){0};
    attaching->send.options = (struct intake_options){.tlp = options->tlp};
    file.name = line;
    if (!uuid_parse(file.uuid, uuid) || line.size == 0 || line.size > NAME_BYTES_MAX || !pack_utf8_valid(line)) {
        console_refuse_as(attaching->ask, attaching->out, MHD_HTTP_BAD_REQUEST, ERR_FORMAT, "file.name");
        return ERR_FORMAT;
    }
    enum err err = bundle_make(attaching, file, &bundle, id) ? OK : ERR_FORMAT;
    const struct bytes text = bytes_of_buf(&bundle);
    bound.marks = attaching->send.options.marks;
    if (err == OK) err = intake_read(&bound, intake_input_of(&text), NULL);
    return err;
}

enum err console_files_read(struct console_ask *ask, const struct intake_options *options, bool dry, struct buf *out) {
    struct attaching attaching = {.ask = ask, .out = out};
    struct bytes rest = console_field(ask, "files");
    enum err err = OK;
    for (size_t count = 0; err == OK && rest.size > 0 && count < FILES_MAX; count++)
        err = line_read(&attaching, fields_split(&rest, '\n'), options, dry);
    if (err != OK || rest.size == 0) return err;
    console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_RANGE, "file.too-many");
    return ERR_FORMAT;
}

void console_file_attach(struct console_ask *ask, struct buf *out) {
    struct attaching attaching = {
        .ask = ask, .out = out, .content = console_field(ask, "content"), .case_name = console_text(ask, "case")};
    struct file_bundle file;
    SCOPED struct buf bundle = {0};
    char id[FILE_ID_BYTES];
    attaching.send.options = (struct intake_options){.format = INTAKE_STIX, .now_ms = clock_wall_ms()};
    memcpy(attaching.send.options.agency_id, ask->web->settings.agency_id, AGENCY_ID_BYTES);
    if (!form_take(&attaching, &file)) return;
    attaching.send.link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
    (attaching.case_name.size > 0 ? case_attach : partner_attach)(&attaching, file, &bundle, id);
    if (attaching.refusal[0]) refuse(&attaching, ERR_DENIED, attaching.refusal);
    if (ask->status == 0) {
        struct json_out json = json_out_of(out);
        json_out_map(&json, KEY("checked", attaching.checked), KEY("id", (const char *)id));
    }
    console_link_give(ask, attaching.send.link, out);
    publish_send_free(&attaching.send);
    buf_free(&attaching.frame);
    buf_free(&attaching.item);
}
