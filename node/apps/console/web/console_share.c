/* console_share: the form Share, as a door to node/web/web_share.h.

   Fields: text, or content (a file in base64url, without padding) with its name and encoding; step ("read": only list the objects,
   "check": a dry run, "send"); tlp; to (a set expression); prose (take the indicators out of a running text); leave (numbers of
   rows to leave out, with commas between); title, summary and source (of a report, which is the last row); drafts (MISP events go
   although they are not published); own_source; marks (encoded, in hexadecimal), pap, purpose, legal_basis, retain_until_ms,
   personal; files and linked (console_act.h), which make it a whole.
   kept (an id, with its author, texts and attachments) stands for the text: see struct ask_outgoing.
   earlier ("recall" or "keep") and recalled_too are as in struct ask_publish, and again as in struct web_sharing.

   Response: {rows: [{number, line, id, type, value, values, tlp, state, rule, reason}...], kinds: [{tlp, type, marks, objects}...],
   recipients: [{name, nodes, away}...], forecast (of a dry run: what happens at each agency), format, accepted, known, refused,
   torn (a part of a report is refused, so nothing goes), withdrawn, missing_kept and drafts (of MISP events), label (that the text
   gives itself), prose (it was read so), victims (it has some, and so is no prose), aside: [values of a running text that were not
   taken], aside_count, untaken: [{kind, more, values}...], left_out: [{reason, count}...], notes: [text...]}. A row's state is
   "read", "left", "goes", "known" or "refused", and its `kind` that of its first value. console_table.h, console_offers.h and
   console_report.h have the further fields for tables and for reports. */
#include "node/base/fields.h"
#include "node/apps/console/web/console_act.h"
#include "node/apps/console/web/console_offers.h"
#include "node/apps/console/web/console_report.h"
#include "node/apps/console/web/console_table.h"
#include "node/web/web_share.h"

#include <stdlib.h>

struct sharing {
    struct web_sharing share;
    struct console_ask *ask;
    struct buf *out;
    struct marks marks;
    uint8_t encoded[MARKS_BYTES_MAX]; /* holds the texts of `marks` */
    struct buf content;
    struct console_table table;
    struct console_report written;
};

static struct sharing *sharing_of(void *share) { return share; }

static bool refuse(struct sharing *sharing, enum err err, const char *text) {
    console_refuse(sharing->ask, sharing->out, MHD_HTTP_BAD_REQUEST, err, text);
    return false;
}

static bool refuse_as(struct sharing *sharing, enum err err, const char *id) {
    console_refuse_as(sharing->ask, sharing->out, MHD_HTTP_BAD_REQUEST, err, id);
    return false;
}

/* --- the form --- */

static bool marks_take(struct sharing *sharing) {
    const struct console_ask *ask = sharing->ask;
    const struct bytes digits = console_field(ask, "marks"), pap = console_text(ask, "pap"),
                       basis = console_text(ask, "legal_basis");
    struct intake_options *options = &sharing->share.send.options;
    struct marks *marks = &sharing->marks;
    SCOPED struct buf scratch = {0};
    bool good = digits.size <= 2 * sizeof sharing->encoded && hex_decode(sharing->encoded, digits.size / 2, digits) &&
                marks_decode(marks, bytes_of(sharing->encoded, digits.size / 2)) == OK;
    if (good && !console_report_load(&sharing->written, sharing->ask, &options->tlp, marks, sharing->out)) return false;
    marks->group = bytes_of(NULL, 0); /* the engine sets the group mark from the recipients */
    good = good && (pap.size == 0 || pap_parse(&marks->pap, pap));
    for (struct bytes rest = console_text(ask, "purpose"); good && rest.size > 0;)
        good = marks_names_add(&marks->purposes, fields_split(&rest, ',')) == OK;
    if (basis.size > 0) marks->legal_basis = basis;
    /* These are the marks of a request. As with `comity request answer`, the objects of a STIX file keep their own. */
    options->case_yields = digits.size > 0;
    options->basis_yields = digits.size > 0 && basis.size == 0;
    marks->retain_until_ms = console_number(ask, "retain_until_ms", marks->retain_until_ms);
    marks->personal |= console_field(ask, "personal").size > 0;
    if (good && !marks_empty(marks)) {
        options->marks = marks;
        good = marks_write(&scratch, marks) == OK;
    }
    return good || refuse_as(sharing, ERR_RANGE, "share.grounds");
}

static bool input_take(struct sharing *sharing) {
    const struct console_ask *ask = sharing->ask;
    struct web_sharing *share = &sharing->share;
    uint64_t number;
    share->file = console_field(ask, "content").size > 0;
    if (share->file && !console_content(&sharing->content, console_field(ask, "content")))
        return refuse_as(sharing, ERR_FORMAT, "file.torn");
    share->text = share->file ? bytes_of_buf(&sharing->content) : console_field(ask, "text");
    if (share->text.size > WEB_BODY_BYTES_MAX) {
        console_refuse_as(sharing->ask, sharing->out, MHD_HTTP_CONTENT_TOO_LARGE, ERR_TOO_BIG, "share.too-long");
        return false;
    }
    share->kept = (struct ask_outgoing){.id = console_text(ask, "kept"),
                                        .author = console_text(ask, "author"),
                                        .whole = true,
                                        .texts = console_field(ask, "texts").size > 0,
                                        .files = console_field(ask, "attachments").size > 0};
    share->name = console_text(ask, "name");
    if (share->file) share->encoding = console_text(ask, "encoding");
    share->prose = console_field(ask, "prose").size > 0;
    share->documents = true;
    for (enum intake_format format = INTAKE_AUTO; format <= INTAKE_FORMAT_LAST; format++)
        if (bytes_equal_text(console_field(ask, "format"), intake_format_name(format))) share->send.options.format = format;
    for (struct bytes rest = console_field(ask, "leave"); rest.size > 0;) {
        if (!fields_number(&number, fields_split(&rest, ','), WEB_SHARE_ROWS_MAX - 1))
            return refuse_as(sharing, ERR_RANGE, "share.leave");
        share->left[number / 8] |= (uint8_t)(1u << number % 8);
    }
    const char *fault = share->prose ? NULL : console_table_choose(&share->choices, ask);
    return !fault || refuse(sharing, ERR_RANGE, fault);
}

/* A file may tell all that the other parts do, so it gets their strictest label and restrictions. */
static enum err files_read(struct sharing *sharing) {
    struct publish_send *send = &sharing->share.send;
    struct intake_options bound = send->options;
    struct marks marks = bound.marks ? *bound.marks : (struct marks){0};
    SCOPED struct buf encoded = {0}; /* the marks may not point into the cover, which grows */
    bound.tlp = tlp_stricter(bound.tlp, cover_terms(&send->cover, &marks));
    marks.group = bytes_of(NULL, 0);
    enum err err = marks_empty(&marks) ? OK : marks_write(&encoded, &marks);
    if (err == OK) err = marks_decode(&marks, bytes_of_buf(&encoded));
    bound.marks = marks_empty(&marks) ? NULL : &marks;
    bound.format = INTAKE_STIX;
    bound.survey = NULL;
    sharing->share.attaching = true;
    if (err == OK) err = console_report_content(&sharing->written, &send->options);
    if (err == OK) err = console_files_read(sharing->ask, &bound, send->dry, sharing->out);
    sharing->share.attaching = false;
    send->covers = true;
    send->cut |= err != OK;
    return err;
}

/* What follows the text. The context names every part, so it waits until none is refused. */
static enum err rest_read(struct web_sharing *share) {
    struct sharing *sharing = sharing_of(share);
    struct publish_send *send = &share->send;
    enum err err = console_report_kept(&sharing->written, &send->options);
    if (err == OK) err = files_read(sharing);
    if (err != OK || console_field(sharing->ask, "context").size == 0 || !publish_send_sound(send)) return err;
    struct cover parts = send->cover; /* the marks of the context point into it, so nothing may drop from it */
    send->cover = (struct cover){0};
    send->covers = false;
    const enum err read =
        parts.parts.failed ? ERR_MEMORY : console_report_context(console_field(sharing->ask, "context"), &parts, &send->options);
    cover_free(&parts);
    send->cut |= read != OK;
    return read;
}

static void on_layout(void *share, const struct table *table) {
    struct sharing *sharing = sharing_of(share);
    if (!sharing->share.prose) console_table_note(&sharing->table, &sharing->share.choices, table);
}

static bool form_take(struct sharing *sharing) {
    const struct console_ask *ask = sharing->ask;
    struct web_sharing *share = &sharing->share;
    struct publish_send *send = &share->send;
    const struct bytes label = console_text(ask, "tlp"), step = console_field(ask, "step");
    if (label.size > 0 && !tlp_parse(&send->options.tlp, label)) return refuse_as(sharing, ERR_RANGE, "share.label");
    send->words = (struct cover_words){console_text(ask, "title"), console_text(ask, "summary"), console_text(ask, "source")};
    const char *fault = cover_words_fault(&send->words);
    if (fault) return refuse(sharing, ERR_RANGE, fault);
    if (!input_take(sharing) || !marks_take(sharing)) return false;
    send->dry = !bytes_equal_text(step, "send");
    send->unsent = send->dry && !bytes_equal_text(step, "check");
    send->unread_too = bytes_equal_text(console_field(ask, "unread"), "true");
    send->drafts = console_field(ask, "drafts").size > 0;
    share->again = console_field(ask, "again");
    send->options.layout = on_layout;
    if (console_field(ask, "context").size > 0) send->words = (struct cover_words){0};
    if (console_field(ask, "context").size + console_field(ask, "files").size > 0) {
        send->whole = send->covers = true;
        share->more = rest_read;
    }
    const struct bytes earlier = console_field(ask, "earlier");
    share->to = console_text(ask, "to");
    share->ask = (struct ask_publish){.tlp = console_report_laxest(&sharing->written, send->options.tlp),
                                      .to_all = console_field(ask, "to_all").size > 0,
                                      .own_source = console_text(ask, "own_source"),
                                      .exit = POLICY_CONSOLE,
                                      .earlier = bytes_equal_text(earlier, "recall") ? EARLIER_RECALL
                                                 : bytes_equal_text(earlier, "keep") ? EARLIER_KEEP
                                                                                     : EARLIER_UNSAID,
                                      .recalled_too = console_field(ask, "recalled_too").size > 0};
    return true;
}

/* --- the response --- */

static void response_put(struct sharing *sharing) {
    struct web_sharing *share = &sharing->share;
    struct json_out json = json_out_of(sharing->out);
    if (!share->send.dry) web_share_tear(share);
    json_out_object(&json);
    web_share_json(&json, share);
    if (share->table.size > 0) console_offers_put(&json, &share->report, share->text);
    console_table_put(&json, &sharing->table);
    json_out_object_end(&json);
}

static void share_run(struct sharing *sharing) {
    const struct link_end *end = &sharing->share.end;
    const bool ran = web_share_run(&sharing->share, &sharing->ask->proof);
    if (sharing->ask->status != 0) return; /* a file is refused */
    if (ran) {
        response_put(sharing);
    } else if (sharing->share.fault == SHARE_FAULT_ENGINE) {
        console_refused(sharing->ask, sharing->out, end->err, end);
        if (sharing->ask->status == MHD_HTTP_FORBIDDEN) console_session_check(sharing->ask, sharing->out);
    } else {
        console_refused(sharing->ask, sharing->out, end->err, end);
        sharing->ask->status = MHD_HTTP_BAD_REQUEST;
    }
}

void console_share(struct console_ask *ask, struct buf *out) {
    struct sharing *sharing = calloc(1, sizeof *sharing);
    if (!sharing) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
        return;
    }
    sharing->ask = ask;
    sharing->out = out;
    web_share_init(&sharing->share, ask->web);
    if (form_take(sharing)) share_run(sharing);
    web_share_free(&sharing->share);
    console_report_free(&sharing->written);
    console_table_free(&sharing->table);
    buf_free(&sharing->content);
    free(sharing);
}
