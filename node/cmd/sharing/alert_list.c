#include "node/cmd/sharing/alert_list.h"

#include "gossip/statements/alert.h"
#include "node/cmd/cli/object_row.h"
#include "node/control/requests_objects.h"
#include "node/control/requests_sharing.h"
#include "node/base/apps.h"
#include "node/cmd/sharing/alert_part.h"
#include "node/cmd/cli/client_objects.h"
#include "node/cmd/cli/object_texts.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/print_lines.h"
#include "node/base/moment.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/text/excerpt.h"

#define HEADING_WIDTH 10
#define LISTED_BYTES  300 /* of an alert's text, at a terminal */

static void alert_words(struct buf *out, const struct answer *answer) {
    static const char *const shown[][2] = {
        {"alert_kind", "  "}, {"about", " about "}, {"valid_until", " until "}, {"description", ": "}, {0}};
    object_texts_line(out, answer, true, shown);
}

static void alert_screen(struct buf *out, const struct answer *answer) {
    enum { KIND, ABOUT, UNTIL, TEXT, COUNT };
    static const char *const names[COUNT] = {"alert_kind", "about", "valid_until", "description"};
    struct object_texts alert = {.names = names, .count = COUNT};
    SCOPED struct buf notes = {};
    uint64_t until_ms;
    (void)!object_texts_read(&alert, answer->item.text);
    buf_put_text(out, "  * ");
    print_safe(out, object_row_id(answer->item.id));
    buf_put_text(out, ": ");
    print_safe(out, bytes_of_buf(&alert.texts[KIND]));
    if (alert.texts[ABOUT].size > 0) buf_put_text(out, " about ");
    print_safe(out, bytes_of_buf(&alert.texts[ABOUT]));
    buf_put_text(out, " from ");
    print_safe(out, answer->author);
    buf_put_format(out, " (%s, ", tlp_name(answer->tlp));
    print_when(out, answer->item.modified_ms);
    if (moment_parse(&until_ms, bytes_of_buf(&alert.texts[UNTIL]))) {
        char until[HUMAN_BYTES];
        human_moment(until, until_ms);
        buf_put_format(out, ", until %s", until);
    }
    buf_put_text(out, ")\n");
    object_row_notes(&notes, answer);
    if (notes.size > 0) buf_put_format(out, "    %.*s\n", (int)notes.size, (const char *)notes.data);
    buf_put_text(out, "    \"");
    char line[2 * LISTED_BYTES], start[EXCERPT_BYTES(LISTED_BYTES)];
    buf_put_text(out,
                 excerpt(start, LISTED_BYTES, bytes_of(line, print_escape(line, sizeof line, bytes_of_buf(&alert.texts[TEXT])))));
    buf_put_text(out, "\"\n");
    out->failed |= notes.failed;
    object_texts_free(&alert);
}

/* Formats one alert in full, starting with the conditions of use that its author set. */
static void alert_whole(struct buf *out, const struct answer *answer) {
    static const char *const names[] = {"alert_kind", "about", "valid_until", "description"}, *const headings[] = {"kind", "about",
                                                                                                                   "until", "text"};
    SCOPED struct buf conditions = {0};
    struct object_texts alert = {.names = names, .count = 4};
    answer_conditions(&conditions, answer);
    if (conditions.size > 0) print_text(out, "conditions", bytes_of_buf(&conditions));
    object_block_put(out, answer);
    for (int i = 0, read = object_texts_read(&alert, answer->item.text); read && i < alert.count; i++) {
        if (alert.texts[i].size == 0) continue;
        buf_put_format(out, "%-*s", HEADING_WIDTH, headings[i]);
        print_lines(out, HEADING_WIDTH, bytes_of_buf(&alert.texts[i]));
    }
    object_texts_free(&alert);
}

enum outcome alert_list(const struct invocation *invocation) {
    uint64_t count;
    enum outcome outcome = client_objects(invocation, QUESTION(FEED, ask_feed, .type = bytes_of_text(ALERT_TYPE)),
                                          terminal_present() ? alert_screen : alert_words, &count, 1);
    if (outcome == OUTCOME_SUCCESS && count == 0 && !invocation->json)
        command_fail(invocation, OUTCOME_SUCCESS, "no alert is stored here");
    if (outcome == OUTCOME_SUCCESS && count > 0 && terminal_present())
        terminal_say(bytes_of_text("To read one, which tells its author so: comity alert show ALERT-ID\n"));
    return outcome;
}

/* --- received, and seen by a person --- */

/* Prints the alert in full, and notifies its author that somebody has seen it. */
enum outcome alert_show(const struct invocation *invocation) {
    const char *id = invocation->arguments[1];
    SCOPED struct buf document = {0};
    uint64_t count = 0;
    enum outcome outcome = client_objects(invocation, QUESTION(GET, ask_get, .id = asked_text(id)), alert_whole, &count, 1);
    if (outcome == OUTCOME_SUCCESS && count == 0)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "no alert with the id %s is readable here", id);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_fetch(invocation, QUESTION(REQUEST, ask_numbered, VERB_ALERT_SEEN, bytes_of_text(id)), &document);
    return outcome;
}

const struct alert_part *alert_part_find(void) {
    EACH_APP (app)
        if (app->alerts) return app->alerts;
    return nullptr;
}

static enum err receipts_words(struct buf *out, struct bytes document) {
    if (alert_part_find()) alert_part_find()->status_words(out, document);
    if (out->size > 0 && document_count(document, "receipts") == 0) return buf_result(out);
    if (out->size > 0) buf_put_u8(out, '\n');
    return print_list(out, document, "receipts", "alert, agency, received (UTC): received_ms 16, seen by a person: seen_ms 16",
                      NULL, "No agency has confirmed receipt of an alert.\n");
}

enum outcome alert_status(const struct invocation *invocation) {
    const struct alert_part *part = alert_part_find();
    const bool named = part && invocation->argument_count > 1;
    SCOPED struct buf receipts = {}, more = {};
    enum outcome outcome =
        named ? OUTCOME_SUCCESS : client_fetch(invocation, QUESTION(REQUEST, ask_number, VERB_ALERT_RECEIPTS), &receipts);
    if (outcome == OUTCOME_SUCCESS && part) outcome = part->status(invocation, named ? &receipts : &more);
    if (outcome == OUTCOME_SUCCESS && more.size > 0 && document_merge(&receipts, bytes_of_buf(&more)) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    return outcome == OUTCOME_SUCCESS ? client_document_print(invocation, bytes_of_buf(&receipts), receipts_words) : outcome;
}
