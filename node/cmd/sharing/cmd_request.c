/* comity request: requests for information between agencies: send, list, take, answer, refuse. */
#include "crypto/units.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/publish/audience.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/sharing/request_answer.h"
#include "node/cmd/sharing/request_copy.h"
#include "node/cmd/sharing/request_preserve.h"
#include "node/control/requests_sharing.h"
#include "node/formats/text/person.h"
#include "node/formats/text/uuid.h"
#include "node/formats/text/when.h"

#include <stdio.h>
#include <string.h>

/* A text option within its limit; says what is wrong. */
static enum outcome text_option(const struct invocation *invocation, const char *name, size_t bytes_max, struct bytes *out) {
    *out = dealing_value(invocation, name);
    if (out->size > bytes_max) return command_usage(invocation, "--%s is longer than %zu bytes", name, bytes_max);
    if (!pack_utf8_valid(*out)) return command_usage(invocation, "--%s is not UTF-8", name);
    return OUTCOME_SUCCESS;
}

/* --- send --- */

/* "indicator--0e2c...": an object's id; anything else is a value. */
static enum inquiry_about about_of(const char *text) {
    const char *dashes = text ? strstr(text, "--") : NULL;
    if (!text) return INQUIRY_ABOUT_NOTHING;
    return dashes && uuid_valid(bytes_of_text(dashes + 2)) ? INQUIRY_ABOUT_OBJECT : INQUIRY_ABOUT_VALUE;
}

/* The marks that options say, encoded. */
static enum outcome marks_pack(const struct invocation *invocation, struct buf *out) {
    struct marks marks;
    enum outcome outcome = marking_options_without_grounds(invocation, &marks);
    if (outcome == OUTCOME_SUCCESS && !marks_empty(&marks) && marks_write(out, &marks) != OK)
        outcome =
            command_usage(invocation, "--level and --case have at most 64 bytes, --handling-text at most 512, and none has control "
                                      "characters or bytes that are not UTF-8");
    return outcome;
}

static enum outcome send_read(const struct invocation *invocation, struct ask_request_send *ask, struct buf *marks) {
    uint64_t kind = 0, urgency = INQUIRY_NORMAL;
    struct inquiry *inquiry = &ask->inquiry;
    const struct {
        const char *option;
        size_t bytes_max;
        struct bytes *out;
    } texts[] = {{"about", ITEM_VALUE_BYTES_MAX, &inquiry->about_text},
                 {"legal-basis", INQUIRY_WORD_BYTES_MAX, &inquiry->legal_basis},
                 {"purpose", INQUIRY_WORD_BYTES_MAX, &inquiry->purpose},
                 {"text", INQUIRY_TEXT_BYTES_MAX, &inquiry->text}};
    ask->own_source = dealing_value(invocation, "own-source");
    ask->asked = dealing_value(invocation, "to");
    if (ask->asked.size == 0 || memchr(ask->asked.data, ',', ask->asked.size))
        return command_usage(invocation, "a request goes to one agency: --to NAME");
    enum outcome outcome = dealing_word(invocation, "kind", inquiry_kind_name, &kind);
    if (kind == INQUIRY_KIND_PRESERVATION) urgency = INQUIRY_IMMEDIATE;
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_word(invocation, "urgency", inquiry_urgency_name, &urgency);
    inquiry->kind = (uint8_t)kind, inquiry->urgency = (enum inquiry_urgency)urgency;
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_moment(invocation, "deadline", true, &inquiry->deadline_ms);
    if (inquiry->deadline_ms == 0 && (kind != INQUIRY_KIND_PRODUCTION || command_has(invocation, "copy")))
        inquiry->deadline_ms = clock_wall_ms() + INQUIRY_SPAN_MS(inquiry->urgency);
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < sizeof texts / sizeof *texts; i++)
        outcome = text_option(invocation, texts[i].option, texts[i].bytes_max, texts[i].out);
    inquiry->about = about_of(command_value(invocation, "about"));
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp", &ask->tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = marks_pack(invocation, marks);
    ask->marks = bytes_of_buf(marks);
    return outcome;
}

static enum err sent_words(struct buf *out, struct bytes document) {
    const bool waits = bytes_equal_text(document_string(document, "state"), "draft");
    print_facts(out, document, waits ? "asked, id, warning" : "asked, id, state, warning");
    if (waits) buf_put_text(out, "It is being sent; `comity request list` shows when it was received.\n");
    return buf_result(out);
}

/* A follow-up may have got a stricter label than was asked for. */
static enum outcome files_send(const struct invocation *invocation, struct attachments *files, enum tlp tlp, struct bytes sent) {
    enum tlp given;
    if (tlp_parse(&given, document_string(sent, "tlp"))) tlp = tlp_stricter(tlp, given);
    const enum outcome outcome = attachments_send(invocation, files, command_value(invocation, "to"), tlp, sent);
    if (outcome == OUTCOME_SUCCESS) return outcome;
    return command_fail(invocation, outcome, "the request was sent, but not all of its attachments");
}

static enum outcome send_run(const struct invocation *invocation) {
    struct ask_request_send ask = {0};
    struct buf marks = {0}, document = {0};
    struct attachments files = {0};
    enum outcome outcome = send_read(invocation, &ask, &marks);
    if (outcome == OUTCOME_SUCCESS) outcome = request_options_read(invocation, &ask.inquiry, &files);
    if (outcome == OUTCOME_SUCCESS) outcome = attachments_check(invocation, &files, ask.tlp);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "copy"))
        outcome = request_copy(invocation, bytes_of(NULL, 0), &ask.inquiry);
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(REQUEST, ask_request_send, &ask), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), sent_words);
    if (outcome == OUTCOME_SUCCESS && files.count > 0) outcome = files_send(invocation, &files, ask.tlp, bytes_of_buf(&document));
    attachments_free(&files);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "copy"))
        outcome = request_copy(invocation, document_string(bytes_of_buf(&document), "id"), &ask.inquiry);
    buf_free(&marks), buf_free(&document);
    return outcome;
}

/* --- list --- */

/* Sent, received by a node there, and seen by a person are three things. */
static void state_cell(struct buf *out, struct bytes row, struct bytes document) {
    struct bytes state = document_string(row, "state");
    (void)document;
    if (document_number(row, "preserved_until_ms") != 0)
        buf_put_text(out, document_number(row, "preserved_until_ms") < clock_wall_ms() ? "preservation ended" : "preserved");
    else if (bytes_equal_text(state, "acknowledged"))
        buf_put_text(out, document_number(row, "seen_ms") ? "seen by a person" : "received");
    else
        buf_put(out, state);
    const struct bytes standing = document_string(row, "standing");
    if (standing.size > 0) buf_put_format(out, ", the agency is %.*s", (int)standing.size, (const char *)standing.data);
    if (document_flag(row, "dropped")) buf_put_text(out, ", NOT SENT");
    if (document_flag(row, "waiting")) buf_put_text(out, ", waits to be sent");
    if (document_flag(row, "waiting_unknown")) buf_put_text(out, ", the queue cannot be read");
    if (document_flag(row, "overdue")) buf_put_text(out, ", OVERDUE");
    if (document_flag(row, "late")) buf_put_text(out, ", late");
}

static const struct print_own cells[] = {{"state", state_cell}, {0}};

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "requests",
                      "id 16, agency, asked: direction, kind, conditions, state, deadline (UTC): deadline_ms 16, about, question: "
                      "text, answer: reason, objects",
                      cells, "No requests were sent or received.\n");
}

/* Is it a name that the index of values cannot find, for want of a full date of birth? */
static bool undated_name(struct bytes about) {
    struct person_wanted wanted;
    person_wanted_of(&wanted, about);
    return wanted.named && wanted.name_words > 1 && wanted.born % 10000 == 0;
}

static enum err one_words(struct buf *out, struct bytes document) {
    print_facts(out, document,
                "conditions, id, agency, it is: standing, asked: direction, kind, urgency, asked (UTC): asked_ms, received (UTC): "
                "received_ms, seen "
                "(UTC): seen_ms, deadline (UTC): deadline_ms, takes longer: delay, about, question: text, purpose, legal basis: "
                "legal_basis, state, answer: reason, objects");
    print_facts(out, document,
                "attached, follows, days to preserve: period_days, preserved until (UTC): preserved_until_ms, wished until (UTC): "
                "wished_until_ms");
    if (document_flag(document, "dropped")) buf_put_text(out, "The request was dropped while it waited, and will NOT be sent.\n");
    if (document_flag(document, "waiting")) buf_put_text(out, "This agency's last message about it waits to be sent.\n");
    if (document_count(document, "attached") > 0) buf_put_text(out, "`comity get ID --out FILE` saves an attachment.\n");
    const struct bytes about = document_string(document, "about");
    if (!document_flag(document, "incoming")) return buf_result(out);
    if (about.size == 0) {
        buf_put_text(out,
                     "\nThe request has no subject, so nothing was looked up: use `comity search` for the names in its text.\n");
        return buf_result(out);
    }
    buf_put_text(out, "\nWhat this agency holds on the subject (the requester does not see this):\n");
    if (print_table(out, document, "own_records", "own record: id, case, match, about: title, role, ALERT: status", NULL) == 0)
        buf_put_text(out, "no own record\n");
    if (print_table(out, document, "stored", "object: id, author, label: tlp, about: title, ALERT: status", NULL) == 0)
        buf_put_text(out, undated_name(about) ? "stored persons were NOT searched, because the name has no full date of birth\n"
                                              : "no stored object with this value\n");
    buf_put_text(out, "`comity search` also reads the texts of stored objects, for names.\n");
    return buf_result(out);
}

static enum outcome show_run(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(REQUEST, ask_numbered, VERB_REQUEST_SHOW, bytes_of_text(invocation->arguments[1])),
                        one_words);
}

static enum outcome list_run(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(REQUEST, ask_number, VERB_REQUEST_LIST), list_words);
}

/* --- replies to the other side --- */

static enum outcome tell(const struct invocation *invocation, enum inquiry_state state) {
    struct ask_request_tell ask = {
        .id = bytes_of_text(invocation->arguments[1]), .state = state, .own_source = dealing_value(invocation, "own-source")};
    enum outcome outcome = text_option(invocation, "reason", INQUIRY_WORD_BYTES_MAX, &ask.reason);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return client_print(invocation, QUESTION_OF(REQUEST, ask_request_tell, &ask), NULL);
}

static enum outcome refuse_run(const struct invocation *invocation) {
    if (dealing_value(invocation, "reason").size == 0) return command_usage(invocation, "a refusal needs a reason: --reason TEXT");
    return tell(invocation, INQUIRY_REFUSED);
}

#define EXTENSION_MS_MAX (366ull * 24 * HOUR_MS)

static enum outcome extend_run(const struct invocation *invocation) {
    const char *by = command_value(invocation, "by");
    struct ask_request_extend ask = {.id = bytes_of_text(invocation->arguments[1]),
                                     .own_source = dealing_value(invocation, "own-source")};
    enum outcome outcome = text_option(invocation, "reason", INQUIRY_WORD_BYTES_MAX, &ask.reason);
    if (!by || !when_parse(&ask.by_ms, bytes_of_text(by), 0) || ask.by_ms == 0 || ask.by_ms > EXTENSION_MS_MAX)
        return command_usage(invocation, "give the additional time: --by 12h, or 3d; a year at most");
    if (outcome == OUTCOME_SUCCESS && ask.reason.size == 0)
        return command_usage(invocation, "an extension needs a reason: --reason TEXT");
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return client_print(invocation, QUESTION_OF(REQUEST, ask_request_extend, &ask), NULL);
}

static enum outcome answer_run(const struct invocation *invocation) {
    struct request_answer_made made = {0};
    enum outcome outcome = text_option(invocation, "reason", INQUIRY_WORD_BYTES_MAX, &made.words);
    if (outcome == OUTCOME_SUCCESS) outcome = request_answer_make(invocation, &made);
    const struct ask_request_tell ask = {.id = bytes_of_text(invocation->arguments[1]),
                                         .state = command_has(invocation, "partly") ? INQUIRY_PARTLY_ANSWERED : INQUIRY_ANSWERED,
                                         .reason = made.words,
                                         .own_source = dealing_value(invocation, "own-source"),
                                         .objects = {made.ids.count, bytes_of_buf(&made.ids.packed)}};
    if (outcome == OUTCOME_SUCCESS) outcome = client_print(invocation, QUESTION_OF(REQUEST, ask_request_tell, &ask), NULL);
    buf_free(&made.ids.packed);
    return outcome;
}

static enum outcome take_run(const struct invocation *invocation) { return tell(invocation, INQUIRY_IN_WORK); }
static enum outcome cancel_run(const struct invocation *invocation) { return tell(invocation, INQUIRY_CANCEL_SENT); }

/* --- the command --- */

static const struct command_form forms[] = {
    {"send", "", "--to NAME --kind KIND [--deadline TIME] [--copy NAME]", send_run, .marks = FORM_WEIGHTY, .means = "add"},
    {"list", "", "", list_run, .marks = FORM_LOOKS},
    {"show", "ID", "", show_run, .marks = FORM_LOOKS},
    {"take", "ID", "", take_run},
    {"extend", "ID", "--by SPAN --reason TEXT", extend_run},
    {"answer", "ID [FILE]", "[--text TEXT] [--record RECORD] [--none]", answer_run},
    {"refuse", "ID", "--reason TEXT", refuse_run},
    {"cancel", "ID", "", cancel_run, .marks = FORM_WEIGHTY, .means = "remove"},
    {"preserve", "ID", "", request_preserve},
    {0},
};

static const struct command_option options[] = {
    {"to", "NAME", "the agency to ask", "send"},
    {"kind", "KIND", "the kind of request: sample, context, subscriber, record-check, wanted, preservation, production, ...",
     "send"},
    {"attach", "FILE", "an order or another file that goes with the request, unless it is marked more strictly; may be repeated",
     "send"},
    {"for", "SPAN", "for how long data are preserved; by default as the policy or the request says", "send, preserve"},
    {"follows", "ID", "the earlier request that this one follows up, such as the one that preserved the data", "send"},
    {"filter", "FILTER", "hold what matches, instead of the request's subject; --group, --case and --about likewise", "preserve"},
    {"group", "NAME", "hold the objects of this group", "preserve"},
    {"order", "TEXT", "the domestic order for the hold; by default the request", "preserve"},
    {"deadline", "TIME", "2026-12-31, 2026-12-31T12:00:00Z, or 3d from now; by default the urgency sets it", "send"},
    {"urgency", "URGENCY", "normal (7 days), urgent (3 days) or immediate (8 hours)", "send"},
    {"about", "OBJECT-ID|VALUE", "the subject of the request", "send"},
    {"text", "TEXT", "the text of the question", "send"},
    {"text", "TEXT", "an answer in words", "answer"},
    {"none", NULL, "this agency has no record of the subject", "answer"},
    {"record", "RECORD[,RECORD...]", "send these own records, by the ids that `show` lists", "answer"},
    {"file", NULL, "FILE is a letter, a photograph or similar, and is sent as it is", "answer"},
    FILE_LINK_OPTIONS("", "answer"),
    FILE_UNREAD_OPTION("send, answer"),
    {"copy", "NAME[,NAME...]", "agencies that receive a copy to read, such as this agency's own contact point", "send"},
    {"reason", "TEXT", "the reason, for the other side", "take, extend, answer, refuse, cancel"},
    {"reason", "TEXT", "the reason, for the ledger", "list, show"},
    {"by", "SPAN", "the additional time needed: 12h, 3d", "extend"},
    {"partly", NULL, "this is a partial answer, and more will follow", "answer"},
    {"tlp", "LABEL", "the request's TLP label, TLP:AMBER by default", "send"},
    {"tlp", "LABEL", "the TLP label for objects without their own", "answer"},
    OWN_SOURCE_OPTION(NULL),
    MARKING_OPTIONS,
    EXCEPTION_OPTION,
    {"format", "FORMAT", "the file's format, as for publish", "answer"},
    {"verbose", NULL, "list all refusals, not just 20", "answer"},
    {"quiet", NULL, "print no progress and no notes", "answer"},
    {0},
};

static const struct example examples[] = {
    {"Ask an agency what it knows about a value",
     "request send --to police.example --kind context --about evil.example --deadline 3d"},
    {"Answer a request, by the id that `comity matter` lists", "request answer request-1 values.txt --tlp amber"},
    {"Agree to a request to preserve data", "request preserve 5d1c09af"},
    {},
};

const struct command cmd_request = {
    .name = "request",
    .examples = examples,
    .forms = forms,
    .summary = "ask another agency for information, and answer other agencies' requests",
    .details =
        "The time limit of an urgency (8 hours, 3 days, 7 days) starts when the request is received; a deadline given as a date\n"
        "is fixed. `show` prints a request in full and notifies the requester that a person has seen it. It also\n"
        "lists what this agency holds on the subject: own records, and stored objects that have the value.\n"
        "An answer is words, \"no record\", own records, a file with objects, or any other file (--file).\n"
        "The objects of an answer are published to the requester, who sees them with the request. Requests past their deadline\n"
        "are shown as overdue, and answers after the deadline as late.\n"
        "An extension also moves the request's retention, unless the requester chose one, and as far as policy and agreements "
        "allow.\n"
        "`preserve` agrees to a request of the kind preservation: it sets a standing hold on the subject, and confirms until "
        "when.\n"
        "The requester is reminded before that period ends, and may ask for more with `extend`, or for the data with --kind\n"
        "production --follows ID. Nothing is released by itself.\n"
        "States: draft (stored, not sent yet), sent, acknowledged, in-work, partly-answered, answered, refused, expired. A\n"
        "request that the requester cancels is cancel-sent, then cancelled once the other side has received the cancellation.",
    .prints_json = true,
    .options = options,
};
