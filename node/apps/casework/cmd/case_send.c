/* comity case send: a notice for other states (engine/reporting/notice.h), or the whole case for the police. */
#include "node/apps/casework/cmd/case_export_run.h"
#include "node/apps/casework/cmd/case_incident.h"
#include "node/apps/casework/requests.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/own_records.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/print_lines.h"
#include "node/cmd/cli/private_file.h"
#include "node/cmd/publish/own_object.h"
#include "node/cmd/sharing/attachments.h"
#include "node/control/requests_sharing.h"

#include <stdio.h>

struct sending {
    const struct invocation *invocation;
    struct ask_step step; /* that is entered once it has gone */
    struct buf to, records, outlook;
};

/* With --dry-run it is printed, and *goes is false. */
static enum outcome outlook_show(struct sending *sending, struct bytes document, bool *goes) {
    const struct invocation *invocation = sending->invocation;
    *goes = !command_has(invocation, "dry-run");
    if (*goes && consent_wanted(invocation)) return consent_ask(invocation, bytes_of_buf(&sending->outlook), "Send it?");
    if (invocation->json) return *goes ? OUTCOME_SUCCESS : client_document_print(invocation, document, nullptr);
    if (!*goes) buf_put_text(&sending->outlook, "Nothing was sent.\n");
    command_print_buf(&sending->outlook);
    return OUTCOME_SUCCESS;
}

static enum outcome step_enter(const struct sending *sending, struct buf *incident) {
    const enum outcome outcome = client_fetch(sending->invocation, QUESTION_OF(CASE, ask_step, &sending->step), incident);
    if (outcome == OUTCOME_SUCCESS) return outcome;
    return command_fail(sending->invocation, outcome,
                        "it has gone, but the case lacks the step: enter it with `comity case add --step`");
}

/* --- the notice --- */

static void notice_outlook(struct sending *sending, struct bytes draft) {
    struct buf *out = &sending->outlook;
    const char *to = command_value(sending->invocation, "to");
    print_text(out, "to", bytes_of_text(to ? to : command_value(sending->invocation, "out")));
    print_facts(out, draft, "label: tlp, counts for: countries, still untold: untold");
    if (document_string(draft, "countries").size == 0 && document_string(draft, "untold").size > 0)
        buf_put_text(out,
                     "No recipient has a country in the policy (`nation`) or in its profile. --for DE says for whom it counts.\n");
    buf_put_text(out, "\nThis is all that it says:\n\n");
    print_lines(out, 0, document_string(draft, "text"));
    buf_put_u8(out, '\n');
}

/* As a file and the case's note have it: the label is the first line. */
static void labelled_put(struct buf *out, struct bytes draft) {
    buf_put(out, document_string(draft, "tlp"));
    buf_put_text(out, "\n\n");
    buf_put(out, document_string(draft, "text"));
}

static enum outcome notice_write(const struct invocation *invocation, struct bytes draft) {
    struct private_file file = {};
    SCOPED struct buf text = {};
    labelled_put(&text, draft);
    buf_put_u8(&text, '\n');
    const enum outcome outcome = private_file_open(&file, invocation, command_value(invocation, "out"));
    if (outcome == OUTCOME_SUCCESS) private_file_write(&file, &text);
    return private_file_finish(&file, outcome);
}

static enum outcome notice_publish(const struct invocation *invocation, struct bytes draft, bool dry) {
    struct audience_request request = {.to = command_value(invocation, "to"), .lint = dry};
    struct buf object = {};
    if (!tlp_parse(&request.tlp, document_string(draft, "tlp"))) request.tlp = TLP_RED;
    const enum outcome outcome = audience_source_option(invocation, &request.own_source);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    buf_put(&object, document_string(draft, "object"));
    return own_object_publish(invocation, (struct publish_task){.request = &request, .path = "the notice", .silent = true}, &object,
                              nullptr, nullptr);
}

static enum err notice_words(struct buf *out, struct bytes document) {
    const struct bytes id = document_string(document, "id");
    print_facts(out, document, "sent: id, written to: file, still untold: untold");
    if (id.size > 0) buf_put_text(out, "`comity case show` has the receipts, and `comity recall ID` takes it back.\n");
    return buf_result(out);
}

static enum outcome notice_send(struct sending *sending) {
    const struct invocation *invocation = sending->invocation;
    const char *path = command_value(invocation, "out");
    struct ask_notice ask = {.name = sending->step.name,
                             .text = dealing_value(invocation, "text"),
                             .records = own_records_named(invocation, "record", &sending->records),
                             .to = sending->step.to,
                             .countries = dealing_value(invocation, "for"),
                             .own_source = dealing_value(invocation, "own-source")};
    SCOPED struct buf drafted = {}, labelled = {}, incident = {}, result = {};
    bool goes = false;
    if (command_has(invocation, "legal-basis") || command_has(invocation, "purpose") || command_has(invocation, "without"))
        return command_usage(invocation, "--legal-basis, --purpose and --without are for a hand-over: add --police");
    if (path ? ask.to.count > 0 || ask.countries.size == 0 : ask.to.count == 0)
        return command_usage(invocation, "give --to NAME[,NAME...]; or, for a state without a node, --out FILE --for COUNTRY");
    enum outcome outcome = dealing_label(invocation, "tlp", &ask.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(CASE, ask_notice, &ask), &drafted);
    const struct bytes draft = bytes_of_buf(&drafted);
    if (outcome == OUTCOME_SUCCESS && !path) outcome = notice_publish(invocation, draft, true);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    notice_outlook(sending, draft);
    outcome = outlook_show(sending, draft, &goes);
    if (outcome != OUTCOME_SUCCESS || !goes) return outcome;
    outcome = path ? notice_write(invocation, draft) : notice_publish(invocation, draft, false);
    sending->step.step = asked_text("notice");
    labelled_put(&labelled, draft);
    sending->step.text = bytes_of_buf(&labelled);
    sending->step.countries = ask.countries;
    if (!path) sending->step.sent = document_string(draft, "id");
    if (outcome == OUTCOME_SUCCESS) outcome = step_enter(sending, &incident);
    document_map(&result, KEY_IF(path, KEY("file", asked_text(path))), KEY_IF(!path, KEY("id", sending->step.sent)),
                 KEY("text", document_string(draft, "text")), KEY("untold", document_string(bytes_of_buf(&incident), "untold")));
    return outcome == OUTCOME_SUCCESS ? client_document_print(invocation, bytes_of_buf(&result), notice_words) : outcome;
}

/* --- the hand-over --- */

struct exported {
    struct buf file, last;
};

static enum err piece_take(void *context, const struct frame *frame) {
    struct exported *exported = context;
    if (frame->type == FRAME_ANSWER_KEPT) return link_bytes(&exported->file, frame);
    buf_clear(&exported->last);
    buf_put(&exported->last, frame->body);
    return buf_result(&exported->last);
}

/* Attaches the archive and the records. *tlp becomes their label, if that is stricter. */
static enum outcome files_make(const struct invocation *invocation, struct ask_case_export ask, struct attachments *files,
                               enum tlp *tlp) {
    static const char *const names[] = {"case.zip", "records.json"};
    struct client client = {.link.channel.fd = -1};
    enum outcome outcome = client_open(&client, invocation);
    for (; outcome == OUTCOME_SUCCESS && files->count < countof(names); files->count++) {
        struct exported exported = {};
        char id[FILE_ID_BYTES];
        enum tlp own;
        ask.form = files->count == 0 ? CASE_EXPORT_ARCHIVE : CASE_EXPORT_RECORDS;
        outcome = client_exchange(&client, QUESTION_OF(CASE, ask_case_export, &ask), piece_take, &exported, nullptr);
        if (outcome == OUTCOME_SUCCESS)
            outcome = file_parts_make(invocation, names[files->count], bytes_of_buf(&exported.file), nullptr,
                                      &files->bundles[files->count], id, &files->labels[files->count]);
        if (outcome == OUTCOME_SUCCESS) pack_write_str(&files->ids, bytes_of_text(id));
        if (tlp_parse(&own, document_string(bytes_of_buf(&exported.last), "tlp"))) *tlp = tlp_stricter(*tlp, own);
        buf_free(&exported.file);
        buf_free(&exported.last);
    }
    client_close(&client);
    return outcome;
}

static enum err referral_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "handed to: asked, request: id, warning");
    buf_put_text(out, "`comity request list` shows when it was received, and the answer.\n");
    return buf_result(out);
}

static enum outcome referral_go(struct sending *sending, struct ask_request_send *ask, struct attachments *files) {
    const struct invocation *invocation = sending->invocation;
    SCOPED struct buf sent = {}, incident = {};
    ask->inquiry.attached = attachments_ids(files);
    enum outcome outcome = attachments_check(invocation, files, ask->tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(REQUEST, ask_request_send, ask), &sent);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct bytes id = document_string(bytes_of_buf(&sent), "id");
    outcome = client_once(invocation, QUESTION(CASE, ask_case_tie, sending->step.name, CASE_TIE_REQUEST, id), nullptr, 0);
    if (outcome == OUTCOME_SUCCESS)
        outcome = attachments_send(invocation, files, command_value(invocation, "to"), ask->tlp, bytes_of_buf(&sent));
    if (outcome != OUTCOME_SUCCESS)
        return command_fail(invocation, outcome, "the request has gone, but not the case: end it with `comity request cancel %.*s`",
                            (int)id.size, (const char *)id.data);
    sending->step.step = asked_text("referral");
    sending->step.sent = id;
    outcome = step_enter(sending, &incident);
    return outcome == OUTCOME_SUCCESS ? client_document_print(invocation, bytes_of_buf(&sent), referral_words) : outcome;
}

static enum outcome referral_send(struct sending *sending) {
    const struct invocation *invocation = sending->invocation;
    const char *text = command_value(invocation, "text"), *purpose = command_value(invocation, "purpose");
    SCOPED struct buf without = {}, incident = {}, items = {};
    struct attachments files = {};
    const struct ask_case_export export = {.name = sending->step.name,
                                           .records = own_records_named(invocation, "record", &sending->records),
                                           .without = own_records_named(invocation, "without", &without),
                                           .own = true};
    struct ask_request_send ask = {
        .asked = dealing_value(invocation, "to"),
        .inquiry = {.kind = INQUIRY_KIND_REFERRAL,
                    .urgency = INQUIRY_NORMAL,
                    .about = INQUIRY_ABOUT_VALUE,
                    .legal_basis = dealing_value(invocation, "legal-basis"),
                    .purpose = asked_text(purpose ? purpose : "investigation"),
                    .text = asked_text(text ? text : "We hand this incident to you. The case is attached.")},
        .tlp = TLP_AMBER,
        .own_source = dealing_value(invocation, "own-source")};
    bool goes = false;
    if (sending->step.to.count != 1 || command_has(invocation, "out") || command_has(invocation, "for"))
        return command_usage(invocation, "a hand-over goes to one agency: --to NAME, without --out and --for");
    if (ask.inquiry.legal_basis.size == 0)
        return command_usage(invocation, "a hand-over names the victim, so it needs --legal-basis TEXT");
    if (ask.inquiry.legal_basis.size > INQUIRY_WORD_BYTES_MAX || ask.inquiry.purpose.size > INQUIRY_WORD_BYTES_MAX ||
        ask.inquiry.text.size > INQUIRY_TEXT_BYTES_MAX)
        return command_usage(invocation, "--legal-basis and --purpose have at most %d bytes, and --text %d", INQUIRY_WORD_BYTES_MAX,
                             INQUIRY_TEXT_BYTES_MAX);
    enum outcome outcome = dealing_label(invocation, "tlp", &ask.tlp);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_fetch(invocation, QUESTION(CASE, ask_named, asked_text("course"), export.name), &incident);
    if (outcome == OUTCOME_SUCCESS && !bytes_equal_text(document_string(bytes_of_buf(&incident), "state"), "open"))
        outcome = command_fail(invocation, OUTCOME_REFUSED, "the case is closed: `comity case open` opens it again");
    ask.inquiry.about_text = document_string(bytes_of_buf(&incident), "constituent");
    if (outcome == OUTCOME_SUCCESS) outcome = case_export_preview(invocation, &export, &items, &sending->outlook);
    if (outcome == OUTCOME_SUCCESS) outcome = files_make(invocation, export, &files, &ask.tlp);
    print_text(&sending->outlook, "to", ask.asked);
    print_text(&sending->outlook, "label", bytes_of_text(tlp_name(ask.tlp)));
    print_text(&sending->outlook, "names", ask.inquiry.about_text);
    print_text(&sending->outlook, "legal basis", ask.inquiry.legal_basis);
    if (outcome == OUTCOME_SUCCESS) outcome = outlook_show(sending, bytes_of_buf(&items), &goes);
    if (outcome == OUTCOME_SUCCESS && goes) outcome = referral_go(sending, &ask, &files);
    attachments_free(&files);
    return outcome;
}

enum outcome case_send(const struct invocation *invocation) {
    static const char *const marks[] = {"pap",  "handling", "handling-text", "level",     "caveat",   "releasable-to",
                                        "case", "grading",  "retain-until",  "sightings", "personal", "police-data"};
    struct sending sending = {.invocation = invocation, .step = {.name = asked_text(invocation->arguments[1])}};
    for (size_t i = 0; i < countof(marks); i++)
        if (command_has(invocation, marks[i])) return command_usage(invocation, "--%s does not apply to send", marks[i]);
    for (size_t i = 0; i < invocation->given_count; i++)
        if (!pack_utf8_valid(bytes_of_text(invocation->given[i].value)))
            return command_usage(invocation, "--%s is not UTF-8", invocation->command->options[invocation->given[i].option].name);
    enum outcome outcome = dealing_names(invocation, "to", command_value(invocation, "to"), &sending.to);
    if (outcome == OUTCOME_SUCCESS) {
        sending.step.to = dealing_list(&sending.to);
        outcome = command_has(invocation, "police") ? referral_send(&sending) : notice_send(&sending);
    }
    buf_free(&sending.to);
    buf_free(&sending.records);
    buf_free(&sending.outlook);
    return outcome;
}
