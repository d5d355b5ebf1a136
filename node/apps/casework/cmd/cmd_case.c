/* comity case: cases, and the records that the agency keeps under them for itself alone. */
#include "node/apps/casework/cmd/case_add.h"
#include "node/apps/casework/cmd/case_export_run.h"
#include "node/apps/casework/cmd/case_incident.h"
#include "node/apps/casework/cmd/case_roles.h"
#include "node/apps/casework/requests.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/own_records.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/publish/audience.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/table_options.h"
#include "node/cmd/cli/out_option.h"
#include "node/cmd/cli/textfile.h"

#include <inttypes.h>

static struct bytes name_of(const struct invocation *invocation) { return asked_text(invocation->arguments[1]); }

/* --- changes --- */

static enum outcome open_run(const struct invocation *invocation) {
    struct ask_case_open ask = {.name = name_of(invocation),
                                .text = dealing_value(invocation, "text"),
                                .purpose = dealing_value(invocation, "purpose"),
                                .legal_basis = dealing_value(invocation, "legal-basis")};
    static const char *const taken[] = {"tlp", "text", "purpose", "legal-basis", "retain-until"};
    bool incident = false;
    for (size_t i = 0; i < invocation->given_count; i++) {
        const char *option = invocation->command->options[invocation->given[i].option].name;
        bool known = incident_option(option);
        incident |= known;
        for (size_t k = 0; k < countof(taken); k++) known |= strcmp(option, taken[k]) == 0;
        if (!known) return command_usage(invocation, "--%s describes records: give it to `comity case add`", option);
        if (!pack_utf8_valid(bytes_of_text(invocation->given[i].value)))
            return command_usage(invocation, "--%s is not UTF-8", option);
    }
    if (ask.purpose.size > 0 && memchr(ask.purpose.data, ',', ask.purpose.size))
        return command_usage(invocation, "a case has one purpose");
    enum outcome outcome = dealing_label(invocation, "tlp", &ask.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_moment(invocation, "retain-until", true, &ask.retain_until_ms);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (!incident) return client_print(invocation, QUESTION_OF(CASE, ask_case_open, &ask), NULL);
    /* The incident comes first, so that a wrong field leaves no ordinary case behind. */
    SCOPED struct buf changed = {}, opened = {};
    outcome = incident_open(invocation, &changed);
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(CASE, ask_case_open, &ask), &opened);
    return outcome == OUTCOME_SUCCESS ? incident_print(invocation) : outcome;
}

static enum outcome add_run(const struct invocation *invocation) {
    const bool step = command_has(invocation, "step") || command_has(invocation, "at") || command_has(invocation, "for");
    return step ? incident_step_run(invocation) : case_add(invocation);
}

static enum err close_words(struct buf *out, struct bytes document) {
    if (document_count(document, "owed") == 0) return document_text(out, document);
    print_facts(out, document, "name, state, still owed: owed");
    buf_put_text(out, "A closed incident reminds nobody of these steps. `comity case open` opens it again.\n");
    return buf_result(out);
}

static enum outcome close_run(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(CASE, ask_named, asked_text("close"), name_of(invocation)), close_words);
}

/* Not by "show", which would mark the case's meetings as seen. */
static enum outcome erase_foresee(const struct invocation *invocation, struct buf *out) {
    struct client client = {.link.channel.fd = -1};
    struct document_rows rows = {0};
    SCOPED struct buf document = {0};
    if (name_of(invocation).size == 0) return command_usage(invocation, "the case's name is empty, or not UTF-8");
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = own_records_rows(&client, name_of(invocation), bytes_of(NULL, 0), &rows);
    client_close(&client);
    document_map(&document, KEY("records", &rows));
    print_table(out, bytes_of_buf(&document), "records", "record: id, label: tlp, about: title, role", NULL);
    buf_put_format(out, "The case would be erased at all nodes of this agency, with its %" PRIu32 " record%s.\n", rows.count,
                   rows.count == 1 ? "" : "s");
    buf_free(&rows.values);
    return outcome;
}

static enum outcome erase_run(const struct invocation *invocation) {
    const struct bytes reason = asked_text(command_value(invocation, "reason"));
    SCOPED struct buf outlook = {0};
    if (reason.size == 0) return command_usage(invocation, "give a reason: --reason TEXT; the ledger records it");
    enum outcome outcome = consent_wanted(invocation) ? erase_foresee(invocation, &outlook) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = consent_ask(invocation, bytes_of_buf(&outlook), "Erase the case for good?");
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return client_print(invocation, QUESTION(CASE, ask_noted, asked_text("erase"), name_of(invocation), reason), NULL);
}

static enum outcome remove_run(const struct invocation *invocation) {
    const struct ask_noted ask = {asked_text("remove"), name_of(invocation), asked_text(invocation->arguments[2])};
    return client_print(invocation, QUESTION_OF(CASE, ask_noted, &ask), NULL);
}

static enum outcome assign_run(const struct invocation *invocation) {
    const struct ask_noted ask = {asked_text("assign"), name_of(invocation), asked_text(invocation->arguments[2])};
    return client_print(invocation, QUESTION_OF(CASE, ask_noted, &ask), NULL);
}

/* --- reading --- */

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "cases", "case: name, state, label: tlp, records, kept until (UTC): retain_until_ms 10", NULL,
                      "There are no cases: `comity case open NAME` opens one.\n");
}

static enum outcome list_run(const struct invocation *invocation) {
    if (command_has(invocation, "quarter") || command_has(invocation, "csv")) return incident_quarter_run(invocation);
    if (command_has(invocation, "due")) return incident_due_run(invocation);
    return client_print(invocation, QUESTION(CASE, ask_verb, asked_text("list")), list_words);
}

/* Empty: the document lacks it. */
static struct bytes member_of(struct bytes document, const char *key) {
    struct pack_reader reader = pack_reader_of(document);
    for (uint32_t left = pack_read_map(&reader); left > 0; left--) {
        const bool found = bytes_equal_text(pack_read_str(&reader), key);
        const struct bytes value = document_value(bytes_of(reader.cursor.at, reader.cursor.left));
        if (found) return value;
        (void)cursor_take(&reader.cursor, value.size);
    }
    return (struct bytes){};
}

static enum err show_words(struct buf *out, struct bytes document) {
    const uint64_t records = document_number(document, "record_count"), meetings = document_number(document, "meeting_count");
    print_facts(out, document,
                "case: name, state, label: tlp, text, purpose, legal basis: legal_basis, kept until (UTC): retain_until_ms, opened "
                "(UTC): opened_ms, opened by: by, owner");
    const struct bytes incident = member_of(document, "incident");
    if (incident.size > 0) out->failed |= incident_words(out, incident) != OK;
    buf_put_format(out, "\nOwn records: %" PRIu64 "\n", records);
    if (print_table(out, document, "records", "record: id, label: tlp, about: title, role, ALERT: status", NULL) < records)
        buf_put_text(out, "and more: `comity case export` writes all\n");
    buf_put_format(out, "\nPartners' objects with the same value or person: %" PRIu64 "\n", meetings);
    if (print_table(out, document, "meetings",
                    "new, agency, object, about: object_title, match, our record: record_title, ALERT: status", NULL) < meetings)
        buf_put_text(out, "and more: the next `comity case show` lists those that nobody has seen\n");
    if (document_flag(document, "comparing")) buf_put_text(out, "The node is still comparing: ask again shortly.\n");
    return buf_result(out);
}

static enum outcome show_run(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(CASE, ask_named, asked_text("show"), name_of(invocation)), show_words);
}

static enum err found_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "records", "case, record: id, label: tlp, match, about: title, role, ALERT: status", NULL,
                      "No own record mentions it.\n");
}

static enum outcome find_run(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    struct document_rows rows = {0};
    const struct bytes value = asked_text(invocation->arguments[1]);
    if (value.size == 0) return command_usage(invocation, "the value is empty, or not UTF-8");
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = own_records_rows(&client, bytes_of(NULL, 0), value, &rows);
    client_close(&client);
    const bool found = rows.count > 0;
    outcome = client_rows_print(invocation, outcome, "records", &rows, found_words);
    return outcome == OUTCOME_SUCCESS && !found ? OUTCOME_NOT_FOUND : outcome;
}

/* --- the command --- */

static enum outcome export_out(const struct invocation *invocation) {
    return out_as_argument(invocation, 2, false, case_export_run);
}

static const struct command_form forms[] = {
    {"open", "NAME", "[--purpose NAME] [--legal-basis TEXT] [--retain-until TIME] [--constituent NAME]", open_run,
     .means = "create change"},
    {"add", "NAME [FILE]", "[--value VALUE] [--step STEP]", add_run},
    {"send", "NAME", "--to NAME [--text TEXT] [--record RECORD] [--police]", case_send, .marks = FORM_WEIGHTY},
    {"list", "", "[--due] [--quarter QUARTER]", list_run, .marks = FORM_LOOKS},
    {"show", "NAME", "", show_run, .marks = FORM_LOOKS},
    {"find", "VALUE", "", find_run, .marks = FORM_LOOKS},
    {"export", "NAME [FILE]", "[--record ITEM] [--without ITEM] [--dry-run] [--out FILE]", export_out, .marks = FORM_LOOKS},
    {"mark", "NAME RECORD", "--role ROLE", case_mark},
    {"remove", "NAME RECORD", "", remove_run},
    {"assign", "NAME USER", "", assign_run},
    {"close", "NAME", "", close_run},
    {"erase", "NAME", "--reason TEXT", erase_run, .marks = FORM_WEIGHTY, .means = "delete"},
    {0},
};

static const struct command_option options[] = {
    {"tlp", "LABEL", "the case's TLP label, TLP:AMBER by default", "open"},
    {"tlp", "LABEL", "a stricter TLP label for these records", "add"},
    {"tlp", "LABEL", "its TLP label; by default TLP:AMBER, or the case's stricter one", "send"},
    {"constituent", "NAME", "the organisation that is hit, which makes the case an incident", "open"},
    {"deadlines", "NAME", "an incident's deadlines: nis2, nis2-trust, none, or NAME.yaml in DIR/deadlines", "open"},
    {"aware", "TIME", "when the constituent noticed it: 2027-01-08T08:00+01:00, or 3h for so long ago; by default now", "open"},
    {"abroad", "COUNTRIES", "the other countries that it concerns, such as DE,IT; or unknown, no or possible", "open"},
    {"type", "TYPE", "what happened, such as system-compromise, ddos or data-leak", "open"},
    {"kind", "KIND", "significant (the default with deadlines), incident, threat or near-miss", "open"},
    {"cause", "CAUSE", "malicious-actions, system-failures, human-errors, third-party-failures or natural-phenomena", "open"},
    {"sector", "TEXT", "by default that of the constituent", "open"},
    {"step", "STEP", "an incident's step, such as early-warning; `remove NAME STEP` takes a wrong one out", "add"},
    {"at", "TIME", "when the step happened, written as for --aware", "add"},
    {"for", "COUNTRIES", "the countries for which a notice counts, besides those of its recipients", "add, send"},
    {"to", "NAME[,NAME...]", "the teams of other states, or the police", "send"},
    {"police", NULL, "hand the whole case over, with the victim's name; it needs --legal-basis", "send"},
    OWN_SOURCE_OPTION("send"),
    {"exception", "GROUNDS", "hand it over without an agreement this once; the ledger records the grounds", "send"},
    FILE_UNREAD_OPTION("send"),
    {"due", NULL, "only the open incidents of which a step is owed, by its deadline", "list"},
    {"quarter", "QUARTER", "the anonymous table of a quarter's incidents, such as 2027-Q1", "list"},
    {"csv", NULL, "print that table as CSV", "list"},
    {"text", "TEXT", "your own words for the recipients", "send"},
    {"text", "TEXT", "what the case is about", "open"},
    {"text", "TEXT", "a note, or with --value a description", "add"},
    {"value", "VALUE", "'Anna Example 1980-03-04', '+43 660 555 0123', an IBAN, 'plate:W 12345 X', a domain ...; may be repeated",
     "add"},
    {"file", NULL, "FILE is a photograph, a warrant or similar; `comity get ID --out FILE` retrieves it", "add"},
    FILE_LINK_OPTIONS("", "add"),
    {"role", "ROLE[,ROLE...]", "the person is a witness, victim or minor", "add, mark"},
    {"role", "ROLE[,ROLE...]", "none takes the roles away", "mark"},
    {"record", "ITEM[,ITEM...]", "also these items, which are otherwise left out, such as a victim's record", "export"},
    {"record", "RECORD[,RECORD...]", "the values for a notice, or the ids of their records; with --police, as for export", "send"},
    {"without", "ITEM[,ITEM...]", "leave these items out", "export, send"},
    {"earlier", NULL, "also what corrected records said before; only an archive has it", "export"},
    {"format", "FORMAT", "zip: the whole case as a signed archive, the default for a FILE that ends in .zip; stix: its own records",
     "export"},
    {"format", "FORMAT", "the file's format, as for publish", "add"},
    {"language", "LANGUAGE", "of the archive's index: en or de", "export"},
    {"dry-run", NULL, "list each item, and whether it would go; write nothing", "export"},
    {"dry-run", NULL, "show how the file is read, and which rows are refused; change nothing", "add"},
    {"dry-run", NULL, "show all that would go; send nothing", "send"},
    ENCODING_OPTION("add"),
    TABLE_OPTIONS,
    MARKING_OPTIONS,
    {"reason", "TEXT", "the reason, which the ledger records", "erase, list, show, find, export"},
    CONSENT_OPTION("erase, send"),
    {"out", "FILE", "another way to name the FILE to write", "export"},
    {"out", "FILE", "write the notice for a state without a node, which --for names", "send"},
    {0},
};

static const struct example examples[] = {
    {"Open a case", "case open K-12 --purpose investigation --legal-basis 'order 7' --retain-until 365d"},
    {"Keep a suspect and a telephone under it", "case add K-12 --value 'Anna Example 1980-03-04' --value '+43 660 555 0123'"},
    {"See its records, and the partners' objects that meet them", "case show K-12"},
    {"Keep the record of a witness", "case add K-12 --value 'Ben Example 2012-05-06' --role witness,minor"},
    {"Open an incident under the deadlines of NIS2",
     "case open INC-14 --constituent 'City clinic' --deadlines nis2 --aware 2h --abroad DE"},
    {"Enter its early warning", "case add INC-14 --step early-warning --text 'Servers encrypted'"},
    {"See who owes what by when", "case list --due"},
    {},
};

const struct command cmd_case = {
    .name = "case",
    .behind = "why",
    .examples = examples,
    .forms = forms,
    .summary = "keep records for this agency alone, and learn when a partner's object meets one",
    .details =
        "Own records are copied to this agency's other nodes, and to nobody else. They enter no feed, list, score or sighting.\n"
        "`add` reads the same files as `comity publish`; a table of persons needs --personal. Personal data need a purpose, a\n"
        "legal basis and an end of retention: records inherit those of their case, which is erased when its retention ends.\n"
        "A partner's object that has the same value as a record, or the same person with a date of birth, is an open matter\n"
        "until somebody runs `show`. The partner learns nothing. `comity request show` lists the records on a request's subject,\n"
        "and `comity request answer ID --record RECORD` sends one.\n"
        "`export` leaves out a witness, victim or minor, and all that names or is linked to one, unless --record names it.\n"
        "It then also leaves out files that it cannot search. Hit/no-hit never lists such a person.\n"
        "`assign` makes a user of the console the case's owner; until then that is whoever opened it.\n"
        "A closed case keeps its records, takes no new ones and opens no matters. `open` changes a case, or opens it again.\n"
        "`erase` removes a case with all its records from every node. `comity help police` has the whole course of the work.\n"
        "With --constituent a case is an incident. `send` tells other states of it without naming the victim, and `export` writes\n"
        "its closing report.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
