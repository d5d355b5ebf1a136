/* comity evidence: exports an object for a court with its author's signature, so that others can check it without a node. */
#include "crypto/agency.h"
#include "node/base/clock.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/shown_rows.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/private_file.h"
#include "node/cmd/cli/recall_notice.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/cli/wholes.h"
#include "node/cmd/ledger/standing_hold.h"
#include "node/control/readers/evidence_file.h"
#include "node/control/requests_objects.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/stixid.h"

#include <inttypes.h>
#include <string.h>

struct finding {
    struct buf ids; /* object ids, as MessagePack strings */
    uint64_t count;
};

/* --- export --- */

/* The content of a file is in its parts, each of which its author signed. */
static enum outcome parts_ask(struct client *client, struct evidence_file *exporting, const char *id) {
    SCOPED struct buf ids = {0};
    uint32_t count = 0;
    enum outcome outcome = file_parts_ids(client, FILE_EVIDENCE, bytes_of_text(id), &ids, &count);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&ids));
    exporting->json = &exporting->parts_json;
    if (count > 0) json_out_array(exporting->json);
    for (uint32_t i = 0; i < count && outcome == OUTCOME_SUCCESS; i++) {
        uint64_t versions = 0;
        outcome = client_counts(client, QUESTION(EVIDENCE, ask_named, asked_text("export"), pack_read_str(&reader)),
                                evidence_file_take, exporting, &versions, 1);
        exporting->missing += versions == 0;
    }
    if (count > 0) json_out_array_end(exporting->json);
    return outcome;
}

static enum outcome whole_steps(struct client *client, struct evidence_file *exporting, const char *id) {
    struct ask_whole ask = {.verb = asked_text("export"), .id = asked_text(id)};
    struct bytes done;
    do {
        ask.after = exporting->whole.after;
        const enum outcome outcome =
            client_exchange(client, QUESTION_OF(WHOLE, ask_whole, &ask), evidence_file_take, exporting, &done);
        if (outcome != OUTCOME_SUCCESS) return outcome;
        if (!evidence_file_step(exporting, done)) return command_fail(client->invocation, OUTCOME_REFUSED, EVIDENCE_FILE_CHANGED);
    } while (exporting->whole.after != 0);
    wholes_missing_note(client->invocation, exporting->whole.missing);
    return OUTCOME_SUCCESS;
}

static enum outcome versions_ask(const struct invocation *invocation, struct evidence_file *exporting, const char *id) {
    struct client client = {.link.channel.fd = -1};
    enum outcome outcome = client_open(&client, invocation);
    const bool whole = command_has(invocation, "whole");
    if (outcome == OUTCOME_SUCCESS && whole) outcome = whole_steps(&client, exporting, id);
    if (outcome == OUTCOME_SUCCESS && !whole)
        outcome = client_exchange(&client, QUESTION(EVIDENCE, ask_named, asked_text("export"), asked_text(id)), evidence_file_take,
                                  exporting, NULL);
    if (outcome == OUTCOME_SUCCESS && !whole) outcome = parts_ask(&client, exporting, id);
    if (outcome == OUTCOME_SUCCESS && exporting->count > 0) wholes_alone_note(invocation, id);
    client_close(&client);
    if (outcome != OUTCOME_SUCCESS || exporting->count > 0) return outcome;
    SCOPED struct buf notice = {0};
    recall_notice_put(&notice, invocation, id);
    outcome =
        command_fail(invocation, OUTCOME_NOT_FOUND, "%s is not stored here%.*s", id, (int)notice.size, (const char *)notice.data);
    return outcome;
}

static enum outcome export_object(const struct invocation *invocation) {
    terminal_data();
    const char *id = invocation->arguments[1], *path = invocation->argument_count > 2 ? invocation->arguments[2] : "-";
    struct evidence_file exporting;
    struct private_file file = {0};
    struct card_file own = {0};
    SCOPED struct buf out = {0};
    const char *content = command_value(invocation, "out");
    const enum outcome saved = content ? file_parts_save(invocation, FILE_EVIDENCE, id, NULL, content) : OUTCOME_SUCCESS;
    if (content && (saved != OUTCOME_SUCCESS || invocation->argument_count == 2)) return saved;
    if (evidence_file_init(&exporting) != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome = versions_ask(invocation, &exporting, id);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = private_file_open(&file, invocation, path);
    if (outcome == OUTCOME_SUCCESS) {
        evidence_file_write(&out, &exporting, bytes_of_text(id), own.card.agency.name, own.card.agency.id, clock_wall_ms());
        private_file_write(&file, &out);
    }
    outcome = private_file_finish(&file, outcome);
    if (outcome == OUTCOME_SUCCESS && exporting.unproved > 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "%" PRIu64 " of the versions and their parts could not be proved to be their author's: see "
                               "\"problem\"",
                               exporting.unproved);
    if (outcome == OUTCOME_SUCCESS && exporting.missing > 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "the file's content is incomplete: %" PRIu64 " of its parts are not here", exporting.missing);
    if (outcome == OUTCOME_SUCCESS && strcmp(path, "-") != 0) {
        buf_put_format(&out, "%" PRIu64 " version%s of %s%s, with the author's signature, in %s\n", exporting.count,
                       exporting.count == 1 ? "" : "s", id, exporting.whole.objects > 1 ? " and its parts" : "", path);
        command_print_buf(&out);
    }
    card_file_free(&own);
    evidence_file_free(&exporting);
    return outcome;
}

/* --- legal holds --- */

/* Asks the node to place or lift an evidence hold on the object, as `verb` says, and prints the result. */
static enum outcome tell(const struct invocation *invocation, struct client *client, const char *verb, struct bytes id,
                         const char *text) {
    const size_t prefix = strlen(STANDING_PREFIX);
    uint64_t done = 1;
    if (strcmp(verb, "hold") != 0 && id.size > prefix && memcmp(id.data, STANDING_PREFIX, prefix) == 0 && stixid_type(id).size == 0)
        return standing_hold_end(client, id);
    enum outcome outcome =
        client_counts(client, QUESTION(EVIDENCE, ask_noted, asked_text(verb), id, asked_text(text)), NULL, NULL, &done, 1);
    if (outcome == OUTCOME_SUCCESS && !done) {
        command_fail(invocation, outcome, "note: a standing hold still keeps %.*s", (int)id.size, (const char *)id.data);
    } else if (outcome == OUTCOME_SUCCESS) {
        struct buf out = {0};
        buf_put_format(&out, strcmp(verb, "hold") == 0 ? "%.*s is kept as evidence\n" : "%.*s is no longer kept\n", (int)id.size,
                       (const char *)id.data);
        if (!invocation->json) command_print_buf(&out);
        buf_free(&out);
    }
    return outcome;
}

static enum outcome wholes_change(const struct invocation *invocation, const char *verb, const char *text) {
    enum outcome worst = OUTCOME_SUCCESS;
    if (invocation->argument_count < 2) return command_usage(invocation, "--whole belongs to an OBJECT-ID");
    for (size_t i = 1; i < invocation->argument_count; i++) {
        const struct ask_whole ask = {
            .verb = asked_text(verb), .id = asked_text(invocation->arguments[i]), .note = asked_text(text)};
        const enum outcome outcome = wholes_act(invocation, &ask);
        if (outcome > worst) worst = outcome;
    }
    return worst;
}

/* Collects the ids of the objects that match a filter, as MessagePack strings. */
static enum err id_take(void *context, const struct answer *answer) {
    struct finding *finding = context;
    pack_write_str(&finding->ids, answer->item.id);
    finding->count++;
    return OK;
}

static enum outcome ids_find(const struct invocation *invocation, struct client *client, const char *filter,
                             struct finding *finding) {
    struct client_answers answers = {client, id_take, finding};
    enum outcome outcome = client_exchange(
        client, QUESTION(FEED, ask_feed, .exit = POLICY_LOCAL, .filter = bytes_of_text(filter), .subscription = bytes_of_text("")),
        client_answer, &answers, NULL);
    if (outcome == OUTCOME_SUCCESS && finding->count == 0)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "no stored object matches; nothing was done");
    return outcome;
}

static bool listed(const struct finding *finding, struct bytes id) {
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&finding->ids));
    for (uint64_t i = 0; i < finding->count; i++)
        if (bytes_equal(pack_read_str(&ids), id)) return true;
    return false;
}

/* Adds the parts of the files among the objects, also of files that only a hold keeps. */
static enum outcome parts_add(struct client *client, struct finding *finding) {
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&finding->ids));
    SCOPED struct buf parts = {0};
    uint32_t count = 0;
    enum outcome outcome = OUTCOME_SUCCESS;
    for (uint64_t i = 0; i < finding->count && outcome == OUTCOME_SUCCESS; i++)
        outcome = file_parts_ids(client, FILE_EVIDENCE, pack_read_str(&ids), &parts, &count);
    ids = pack_reader_of(bytes_of_buf(&parts));
    for (uint32_t i = 0; i < count; i++) {
        const struct bytes id = pack_read_str(&ids);
        if (listed(finding, id)) continue;
        pack_write_str(&finding->ids, id);
        finding->count++;
    }
    return outcome;
}

/* Sets or releases the standing hold. *done false: the objects that match the filter now are meant, one by one. */
static enum outcome standing_change(struct client *client, const struct ask_standing_hold *standing, bool hold, bool *done) {
    uint64_t count = 0;
    *done = hold && standing_possible(standing);
    if (*done) return standing_hold_set(client, standing);
    if (hold) return command_fail(client->invocation, OUTCOME_SUCCESS, "note: such a filter keeps nothing that comes later");
    const enum outcome outcome = standing_holds_release(client, standing, &count);
    *done = count > 0 || standing->scope != HOLD_FILTER;
    if (outcome != OUTCOME_SUCCESS || count > 0 || !*done) return outcome;
    return command_fail(client->invocation, OUTCOME_NOT_FOUND,
                        "no standing hold covers just that: `comity evidence list` shows them");
}

static enum outcome holds_change(const struct invocation *invocation) {
    const char *verb = invocation->arguments[0], *filter = command_value(invocation, "filter");
    const bool hold = strcmp(verb, "hold") == 0;
    const char *text = command_value(invocation, hold ? "order" : "reason");
    struct client client = {.link.channel.fd = -1};
    struct finding finding = {0};
    struct ask_standing_hold standing;
    bool done = false;
    enum outcome worst = standing_options(invocation, &standing);
    if (worst != OUTCOME_SUCCESS) return worst;
    if ((standing.what.size > 0) == (invocation->argument_count > 1))
        return command_usage(invocation, "which object? Give its id, as `comity search` shows it");
    if (!text || !*text)
        return command_usage(invocation, hold ? "name the court's order: --order TEXT; the ledger records it"
                                              : "give a reason: --reason TEXT; the ledger records it");
    if (command_has(invocation, "whole")) return wholes_change(invocation, verb, text);
    worst = client_open(&client, invocation);
    if (worst == OUTCOME_SUCCESS && standing.what.size > 0) worst = standing_change(&client, &standing, hold, &done);
    if (worst == OUTCOME_SUCCESS && filter && !done) worst = ids_find(invocation, &client, filter, &finding);
    for (size_t i = 1; i < invocation->argument_count; i++, finding.count++)
        pack_write_str(&finding.ids, bytes_of_text(invocation->arguments[i]));
    if (worst == OUTCOME_SUCCESS) worst = parts_add(&client, &finding);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&finding.ids));
    for (uint64_t i = 0; i < finding.count && (worst == OUTCOME_SUCCESS || worst == OUTCOME_REFUSED || worst == OUTCOME_NOT_FOUND);
         i++) {
        enum outcome outcome = tell(invocation, &client, verb, pack_read_str(&ids), text);
        if (outcome > worst) worst = outcome;
    }
    for (size_t i = 1; hold && worst == OUTCOME_SUCCESS && i < invocation->argument_count; i++)
        wholes_alone_note(invocation, invocation->arguments[i]);
    client_close(&client);
    buf_free(&finding.ids);
    return worst;
}

static enum err list_words(struct buf *out, struct bytes document) {
    if (print_table(out, document, "standing",
                    "STANDING HOLD: hold, ON: scope, WHAT: what, OBJECTS: objects, SINCE: since_ms, ORDER: order, BY: by",
                    NULL) > 0)
        buf_put_text(out, "\n");
    const enum err err =
        print_list(out, document, "holds",
                   "OBJECT: object, CASE: case, SINCE: since_ms, VERSIONS: versions, WITHDRAWN: withdrawn, ORDER: order, BY: by",
                   NULL, "Nothing is kept as evidence.\n");
    const uint64_t more = document_number(document, "count") - document_count(document, "holds");
    if (more > 0) buf_put_format(out, "and %" PRIu64 " more\n", more);
    return err;
}

static enum outcome holds_list(const struct invocation *invocation) {
    return shown_rows_ask(invocation, QUESTION(EVIDENCE, ask_verb, asked_text("list")),
                          &(struct shown_list){"holds", "object", list_words});
}

/* --- the command --- */

static const struct command_form forms[] = {
    {"export", "OBJECT-ID [FILE]", "[--out FILE]", export_object, .marks = FORM_LOOKS},
    {"hold", "OBJECT-ID...", "--order TEXT", holds_change, .marks = FORM_WEIGHTY, .means = "add"},
    {"hold", "", "--filter FILTER --order TEXT", holds_change, .marks = FORM_WEIGHTY},
    {"hold", "", "--group NAME --order TEXT", holds_change, .marks = FORM_WEIGHTY},
    {"hold", "", "--case NAME --order TEXT", holds_change, .marks = FORM_WEIGHTY},
    {"release", "OBJECT-ID...", "--reason TEXT", holds_change, .marks = FORM_WEIGHTY, .means = "remove"},
    {"release", "", "--filter FILTER|--group NAME|--case NAME --reason TEXT", holds_change, .marks = FORM_WEIGHTY},
    {"list", "", "", holds_list},
    {"show", "OBJECT-ID", "", holds_list},
    {0},
};

static const struct command_option options[] = {
    {"out", "FILE", "of a photograph or another file, write the content itself to FILE", "export"},
    {"whole", NULL, WHOLE_HELP, "export, hold, release"},
    {"order", "TEXT", "the court order, such as its file number", "hold"},
    {"reason", "TEXT", "the reason for the export, or why the hold ends", "export, release"},
    {"filter", "FILTER", "all objects that match, such as 'group = nightfall'; see comity-filter(7)", "hold, release"},
    {"group", "NAME", "all objects of this group", "hold, release"},
    {"case", "NAME", "the own records of this case, and the objects that name it", "hold, release"},
    {"about", "VALUE|NAME", "all objects and own records that have this value or person", "hold, release"},
    {0},
};

static const struct example examples[] = {
    {"Keep all objects of an operation, also later ones", "evidence hold --group nightfall --order 'court of Lyon, 12/2026'"},
    {"Write an object with its proof, for a court", "evidence export evil.example exhibit.json"},
    {"Keep an object, even if it is recalled", "evidence hold evil.example --order 'file 26/118'"},
    {},
};

const struct command cmd_evidence = {
    .name = "evidence",
    .examples = examples,
    .forms = forms,
    .summary = "keep objects for a court, and export them with their authors' signatures",
    .details =
        "`export` writes every stored version, with the author's signature, certificates, consents and the time of arrival.\n"
        "verify_evidence.py (/usr/share/doc/comity/audit/) checks the file without a node. The export of a photograph or\n"
        "another file includes its content.\n"
        "\n"
        "`hold` keeps a sealed copy until `release`. If the author recalls the object, if it expires, if its group ends or if it\n"
        "is erased here, nobody can find it any more, but `export` still writes it. The author is notified that the object is\n"
        "kept under a court order. Anyone who may use this node's commands may set and release holds; the ledger records each\n"
        "such action. An own record can be held like an object; if several cases have it, ID@CASE names one.\n"
        "A hold with --filter, --group, --case or --about is standing: it also covers what comes later. `release` takes the same\n"
        "option, or the hold's name from `list`.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
