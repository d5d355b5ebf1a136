/* comity publication: lists, shows and recalls publications as wholes. */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/object_row.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/publish/recalling.h"
#include "node/control/requests_publications.h"
#include "node/formats/affected/finding_part.h"

#include <inttypes.h>
#include <stdlib.h>

#define READER_COLUMNS "agency, state, through, arrival, linked"

static enum outcome number_option(const struct invocation *invocation, const char *name, uint64_t *out) {
    const char *text = command_value(invocation, name);
    char *end = NULL;
    *out = text && *text >= '0' && *text <= '9' ? strtoull(text, &end, 10) : 0;
    return !text || (end && *end == 0) ? OUTCOME_SUCCESS : command_usage(invocation, "--%s needs a number", name);
}

static void recipients_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    if (document_flag(row, "to_all"))
        buf_put_text(out, "all");
    else if (document_flag(row, "own") && document_string(row, "group").size == 0)
        document_cell(out, row, "to");
    if (document_string(row, "group").size > 0) buf_put_text(out, "group:");
    buf_put(out, document_string(row, "group"));
}

static void title_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    buf_put(out, document_string(row, "heading"));
    if (document_number(row, "parts") > 0) return;
    buf_put_format(out, "(%s; it had %" PRIu64 ")",
                   document_number(row, "recalled_ms") != 0 ? "recalled"
                   : terminal_present()                     ? "nothing is stored"
                                                            : "no part is stored",
                   document_number(row, "published"));
    if (document_string(row, "reason").size > 0) buf_put_text(out, " reason: ");
    buf_put(out, document_string(row, "reason"));
}

static void label_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes before = document_string(row, "sent_as");
    (void)document;
    document_cell(out, row, "label");
    if (before.size > 0) buf_put_format(out, " (sent as %.*s)", (int)before.size, (const char *)before.data);
}

static void id_cell(struct buf *out, struct bytes row, struct bytes) {
    const struct bytes id = document_string(row, "id");
    buf_put(out, terminal_present() ? object_row_id(id) : id);
}

static const struct print_own cells[] = {
    {"id", id_cell}, {"label", label_cell}, {"to", recipients_cell}, {"title", title_cell}, {0}};

static enum err list_words(struct buf *out, struct bytes document, const char *columns, const char *none) {
    const enum err err = print_list(out, document, "publications", columns, cells, none);
    if (document_number(document, "cursor") != 0)
        buf_put_format(out, "For older ones, add --before %" PRIu64 ".\n", document_number(document, "cursor"));
    return err == OK ? buf_result(out) : err;
}

static enum err own_words(struct buf *out, struct bytes document) {
    return list_words(out, document,
                      terminal_present() ? "title 36, objects: parts, label, to, published (UTC): time_ms, id"
                                         : "id, published (UTC): time_ms, label, parts, to, title",
                      "No publications of this agency. --received lists those of partners.\n");
}

static enum err received_words(struct buf *out, struct bytes document) {
    return list_words(out, document,
                      terminal_present() ? "title 36, objects: parts, label, from: author, arrived (UTC): time_ms, id"
                                         : "id, arrived (UTC): time_ms, from: author, label, parts, title",
                      "No publications.\n");
}

static enum outcome list_run(const struct invocation *invocation) {
    const bool received = command_has(invocation, "received");
    struct ask_publications ask = {asked_text(received ? "received" : "own"), asked_text(command_value(invocation, "search")), 0,
                                   0};
    enum outcome outcome = number_option(invocation, "before", &ask.before);
    if (outcome == OUTCOME_SUCCESS) outcome = number_option(invocation, "limit", &ask.limit);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return client_print(invocation, QUESTION_OF(PUBLICATION, ask_publications, &ask), received ? received_words : own_words);
}

static void unknown_count(void *context, struct bytes reader) {
    *(size_t *)context += bytes_equal_text(document_string(reader, "arrival"), "unknown");
}

static void findings_count(void *context, struct bytes type) {
    *(size_t *)context += bytes_equal_text(document_string(type, "type"), FINDING_PART_TYPE);
}

static void keeper_put(void *out, struct bytes reader) {
    const struct bytes keeper = document_string(reader, "kept_through");
    if (keeper.size == 0) return;
    document_cell(out, reader, "agency");
    buf_put_format(out, " keeps parts through publication %.*s. To take them back, recall that one too.\n", (int)keeper.size,
                   (const char *)keeper.data);
}

static const struct print_own short_ids[] = {{"id", id_cell}, {0}};

static enum err show_words(struct buf *out, struct bytes document) {
    const bool screen = terminal_present();
    print_facts(out, document, screen ? "title: heading, publication: id" : "publication: id, title: heading, report: cover");
    print_facts(out, document,
                "author, by, group, label, sent as: sent_as, time (UTC): time_ms, recalled (UTC): recalled_ms, reason");
    if (screen)
        print_line(out, "objects", "%" PRIu64 " published, %" PRIu64 " still stored", document_number(document, "published"),
                   document_number(document, "parts"));
    else
        print_facts(out, document, "parts stored: parts, parts published: published");
    if (document_number(document, "shared") > 0) print_fact(out, "also in other publications", document, "shared");
    (void)print_table(out, document, "readers", screen ? "recipient: " READER_COLUMNS : "reader: " READER_COLUMNS, NULL);
    document_each(document, "readers", keeper_put, out);
    size_t unknown = 0;
    document_each(document, "readers", unknown_count, &unknown);
    if (unknown > 0)
        buf_put_text(out, "unknown: there was no link to that recipient since. --ask dials the recipients that have an address.\n");
    const size_t shown =
        print_table(out, document, "objects", screen ? "object: heading, label, id" : "part: id, label, name: heading",
                    screen ? short_ids : NULL);
    if (shown < document_number(document, "parts"))
        buf_put_format(out, "%zu of %" PRIu64 " objects; --offset and --limit show others.\n", shown,
                       document_number(document, "parts"));
    const struct bytes id = document_string(document, "id");
    size_t findings = 0;
    document_each(document, "types", findings_count, &findings);
    if (findings > 0)
        buf_put_format(out, "This is a notification: `comity notify status %.*s` shows who has acted.\n", (int)id.size,
                       (const char *)id.data);
    return buf_result(out);
}

static enum outcome show_run(const struct invocation *invocation) {
    struct ask_publication ask = {asked_text(invocation->arguments[1]), asked_text(command_value(invocation, "from")), 0, 0};
    enum outcome outcome = number_option(invocation, "offset", &ask.offset);
    if (outcome == OUTCOME_SUCCESS) outcome = number_option(invocation, "limit", &ask.limit);
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "ask"))
        outcome = client_once(invocation, QUESTION(REACH, ask_verb, asked_text("probe")), NULL, 0);
    return outcome == OUTCOME_SUCCESS ? client_print(invocation, QUESTION_OF(PUBLICATION, ask_publication, &ask), show_words)
                                      : outcome;
}

static enum err recall_words(struct buf *out, struct bytes document) {
    const uint64_t ended = document_number(document, "ended"), kept = document_number(document, "kept");
    const struct bytes id = document_string(document, "id");
    const bool dry = document_flag(document, "dry_run");
    terminal_page();
    if (terminal_present()) {
        buf_put_format(out, "%s %" PRIu64 " object%s.", dry ? "Would recall" : "Recalled", ended, ended == 1 ? "" : "s");
        if (kept > 0) buf_put_format(out, " Other publications keep %" PRIu64 " more, for their own recipients alone.", kept);
        if (dry) buf_put_text(out, " Nothing was done.\n");
        if (!dry)
            buf_put_format(out, "\nTo see who has erased it: comity publication show %.*s\n", (int)id.size, (const char *)id.data);
        return buf_result(out);
    }
    buf_put_format(out, "%" PRIu64 " part%s %s", ended, ended == 1 ? "" : "s", dry ? "would be recalled" : "withdrawn");
    if (kept > 0)
        buf_put_format(out, "; %" PRIu64 " more %s with the readers of other publications alone", kept,
                       dry         ? "would stay"
                       : kept == 1 ? "stays"
                                   : "stay");
    if (dry)
        buf_put_text(out, ". Nothing was done.\n");
    else
        buf_put_format(out, ". `comity publication show %.*s` shows which readers erased%s.\n", (int)id.size, (const char *)id.data,
                       kept > 0 ? ", and which keep parts through another publication" : "");
    return buf_result(out);
}

static enum outcome recall_run(const struct invocation *invocation) {
    const struct ask_whole_recall ask = {asked_text(invocation->arguments[1]), asked_text(command_value(invocation, "reason")),
                                         command_has(invocation, "erasure"), command_has(invocation, "dry-run")};
    struct client client;
    SCOPED struct buf document = {0};
    enum outcome outcome = recalling_reason(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = recalling_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS && !ask.dry_run) client_recall_note(&client);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document(&client, QUESTION_OF(WHOLE_RECALL, ask_whole_recall, &ask), &document);
    if (outcome == OUTCOME_SUCCESS) recalling_unlinked_tell(invocation, bytes_of_buf(&document));
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), recall_words);
    client_close(&client);
    return outcome;
}

static const struct command_form forms[] = {
    {"list", "", "[--received] [--search WORDS]", list_run, .marks = FORM_LOOKS},
    {"show", "PUBLICATION|OBJECT-ID", "[--ask]", show_run, .marks = FORM_LOOKS},
    {"recall", "PUBLICATION|OBJECT-ID", "--reason TEXT", recall_run, .marks = FORM_WEIGHTY, .means = "remove"},
    {0},
};

static const struct command_option options[] = {
    {"received", NULL, "the partners' publications, and not this agency's", "list"},
    {"search", "WORDS", "only those with an object that has all these words", "list"},
    {"before", "POSITION", "go on where an earlier list ended", "list"},
    {"limit", "N", "so many publications or objects; 50 by default, 1,000 at most", "list, show"},
    {"ask", NULL, "first dial the partners that have no link, to learn whether they have received it", "show"},
    {"offset", "N", "pass over so many objects", "show"},
    {"from", "NAME", "the object's author, if several agencies have an object with that id", "show"},
    {"reason", "TEXT", "the reason, which only the recipients can read", "recall"},
    {"reason", "TEXT", "the reason for looking, for the ledger", "list, show"},
    {"erasure", NULL, "the law requires it, so the objects are erased from all other publications too", "recall"},
    {"dry-run", NULL, "count what would be recalled, and change nothing", "recall"},
    {0},
};

static const struct example examples[] = {
    {"List this agency's publications", "publication list"},
    {"Find a partner's publication", "publication list --received --search evil.example"},
    {"See the objects and the recipients of the publication that has a value", "publication show misdirected.example"},
    {"See what recalling all of it would do", "publication recall misdirected.example --reason 'the wrong recipient' --dry-run"},
    {},
};

const struct command cmd_publication = {
    .name = "publication",
    .examples = examples,
    .forms = forms,
    .summary = "list what was published or received, see who has it, and recall it as a whole",
    .details =
        "A publication is what one `comity publish`, one upload or one TAXII POST sent: a list, a bundle, a MISP event. An input\n"
        "that mostly repeats an earlier one to the same recipients continues it. An object stands for its newest publication.\n"
        "`recall` takes all objects back. One that another publication of this agency has too stays at that one's recipients.\n"
        "Any node of the agency that has the objects can do it, and completes it even if the command is interrupted.\n"
        "Partners' objects, and those that earlier releases published, are grouped as they arrived.",
    .prints_json = true,
    .options = options,
};
