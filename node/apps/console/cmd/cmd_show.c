/* comity show: the dossier of a report, an event, an actor or another object, as the console has it. */
#include "node/base/log.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/print.h"
#include "node/apps/console/cmd/fact_words.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/query/tag_words.h"
#include "node/apps/victims/cmd/wave_words.h"
#include "node/apps/console/requests.h"
#include "node/apps/victims/requests.h"
#include "node/control/requests_tags.h"
#include "node/apps/console/dossier/dossier.h"
#include "node/formats/json/document.h"
#include "node/formats/stix/subject.h"
#include "node/base/geo.h"
#include "node/formats/values/address.h"
#include "node/formats/values/cve.h"

#include <inttypes.h>
#include <stdio.h>

#define LIST_REQUESTS_MAX 64

struct showing {
    struct client client;
    enum outcome outcome;       /* of the last request */
    struct buf document, value; /* the answers about the name, and about the value */
};

static bool engine_ask(void *context, const struct link_question *question) {
    struct showing *showing = context;
    showing->outcome = client_exchange(&showing->client, question, question->part, question->context, NULL);
    return showing->outcome == OUTCOME_SUCCESS;
}

static enum err tags_put(void *out, const struct frame *frame) {
    if (document_count(frame->body, "tags") > 0) buf_put_text(out, "\nPrivate tags\n");
    return tag_words(out, frame->body);
}

/* The subject of a dossier need not be a stored object, so a refusal means that it has no tags. */
static enum outcome tags_print(struct showing *showing, struct bytes subject, enum outcome outcome) {
    SCOPED struct buf out = {0};
    struct link_end end;
    const struct ask_tags ask = {subject, bytes_of_text("")};
    if (outcome != OUTCOME_SUCCESS || showing->client.invocation->json) return outcome;
    const enum err err = link_ask(&showing->client.link, QUESTION_OF(TAG, ask_tags, &ask, .part = tags_put, .context = &out), &end);
    command_print_buf(&out);
    return err == OK && end.err == ERR_NOT_FOUND ? OUTCOME_SUCCESS : client_ended(&showing->client, err, &end);
}

/* What is known of a CVE number: its sources' words, this agency's hosts, and the members' totals. `out` gets them for people, or
   as the members `flaw`, `wave` and `totals` of an open JSON object; nothing if there are none. */
static enum err cve_add(struct showing *showing, struct bytes cve, struct buf *out) {
    SCOPED struct buf flaw = {}, wave = {}, totals = {};
    const struct link_question questions[] = {{ASK(NOTIFY, ask_notify_flaw, cve), .part = link_document, .context = &flaw},
                                              {ASK(NOTIFY, ask_notify_wave, cve), .part = link_document, .context = &wave},
                                              {ASK(NOTIFY, ask_notify_totals, cve), .part = link_document, .context = &totals}};
    static const char *const keys[] = {"flaw", "wave", "totals"};
    for (size_t i = 0; i < countof(questions); i++)
        if (!engine_ask(showing, &questions[i])) return ERR_CLOSED;
    const bool hosts = document_number(bytes_of_buf(&wave), "hosts") > 0 || !document_flag(bytes_of_buf(&wave), "complete");
    if (!hosts && document_count(bytes_of_buf(&flaw), "sources") + document_count(bytes_of_buf(&totals), "groups") == 0) return OK;
    if (showing->client.invocation->json) {
        struct json_out json = {out, .comma = out->size > 1};
        enum err err = OK;
        for (size_t i = 0; err == OK && i < countof(keys); i++) {
            struct pack_reader reader = pack_reader_of(bytes_of_buf(questions[i].context));
            json_out_key(&json, keys[i]);
            err = document_json(&json, &reader);
        }
        return err;
    }
    flaw_words(out, bytes_of_buf(&flaw));
    if (hosts) buf_put_text(out, "\nAffected hosts\n");
    if (hosts) wave_words(out, bytes_of_buf(&wave), NULL);
    totals_words(out, bytes_of_buf(&totals));
    return OK;
}

/* A vulnerability's dossier ends with that. */
static enum err wave_add(struct showing *showing, const struct dossier *dossier, struct buf *out) {
    const bool json = showing->client.invocation->json;
    uint8_t room[CVE_BYTES_MAX];
    struct bytes cve = {};
    for (size_t i = 0; i < dossier->count && cve.size == 0; i++) {
        const struct dossier_entry *entry = &dossier->entries[i];
        if (entry->section == DOSSIER_HEAD) cve = cve_read(room, entry->code.size > 0 ? entry->code : entry->title);
    }
    if (cve.size == 0 || out->failed) return OK;
    out->size -= json; /* its closing brace */
    const enum err err = cve_add(showing, cve, out);
    if (json) buf_put_u8(out, '}');
    return err;
}

/* For a number that has no dossier. ERR_NOT_FOUND: nothing is known of it. */
static enum err cve_print(struct showing *showing, struct bytes name) {
    const bool json = showing->client.invocation->json;
    uint8_t room[CVE_BYTES_MAX];
    const struct bytes cve = cve_read(room, name);
    SCOPED struct buf out = {};
    if (cve.size == 0) return ERR_NOT_FOUND;
    buf_put_format(&out, json ? "{\"title\":\"%.*s\"" : "%.*s\n", (int)cve.size, (const char *)cve.data);
    const size_t head = out.size;
    const enum err err = cve_add(showing, cve, &out);
    if (err != OK || out.size == head) return err != OK ? err : ERR_NOT_FOUND;
    if (json) buf_put_text(&out, "}\n");
    command_print_buf(&out);
    return OK;
}

static enum outcome dossier_print(struct showing *showing, struct bytes id) {
    const struct invocation *invocation = showing->client.invocation;
    struct dossier dossier = {0};
    SCOPED struct buf out = {0};
    enum err err = dossier_gather(&dossier, id, engine_ask, showing);
    if (err == OK) (invocation->json ? dossier_json : dossier_text)(&out, &dossier);
    terminal_foreign(&out, 0);
    if (err == OK) err = wave_add(showing, &dossier, &out);
    if (err == OK && invocation->json) buf_put_u8(&out, '\n');
    if (err == OK) err = buf_result(&out);
    if (err == OK) command_print_buf(&out);
    dossier_free(&dossier);
    if (err == ERR_NOT_FOUND) return command_fail(invocation, OUTCOME_NOT_FOUND, "no object here has this id");
    if (err == OK) return tags_print(showing, id, showing->outcome);
    return err == ERR_CLOSED ? showing->outcome : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
}

/* --- lists --- */

static void cell_put(struct buf *out, struct bytes row, const char *key, const char *end) {
    char safe[1600];
    log_escape(safe, sizeof safe, document_string(row, key));
    buf_put_format(out, "%s%s", safe, end);
}

static void row_text(void *out, struct bytes row) {
    buf_put_text(out, "  ");
    cell_put(out, row, "title", "  (");
    cell_put(out, row, "type", "): ");
    cell_put(out, row, "id", "\n");
}

static void author_text(void *out, struct bytes row) {
    buf_put_text(out, " ");
    cell_put(out, row, "agency", "");
}

static enum err facts_words(struct buf *out, struct bytes document) {
    if (fact_count(document) + document_count(document, "cases") > 0) buf_put_u8(out, '\n');
    fact_words(out, document);
    print_table(out, document, "cases", "own record: id, case, about: title, tlp", NULL);
    return OK;
}

static enum err unreported_words(struct buf *out, struct bytes document) {
    cell_put(out, document, "value", ": no object has it\n");
    recall_words(out, document);
    return facts_words(out, document);
}

static enum err value_words(struct buf *out, struct bytes document) {
    const struct bytes name = document_string(document, "verdict_reason");
    enum verdict_reason reason = VERDICT_REASON_END - 1;
    while (reason > VERDICT_UNREPORTED && !bytes_equal_text(name, verdict_reason_name(reason))) reason--;
    cell_put(out, document, "value", ": ");
    buf_put_format(out, "%s: %s\nScore %" PRIu64 "; sources:", verdict_word_text(verdict_word_of(reason)),
                   verdict_reason_text(reason), document_number(document, "score"));
    document_each(document, "authors", author_text, out);
    buf_put_text(out, document_count(document, "dossiers") > 0 ? "\n\nDossiers\n" : "\n\nIt belongs to no dossier.\n");
    document_each(document, "dossiers", row_text, out);
    return facts_words(out, document);
}

static enum err subjects_words(struct buf *out, struct bytes document) {
    buf_put_text(out, "Several dossiers have this name. Show one by its id:\n");
    document_each(document, "subjects", row_text, out);
    if (document_number(document, "cursor") != 0) buf_put_text(out, "There may be more: add a word.\n");
    return OK;
}

/* The choice of the listed dossier that fits a typed name best. */
struct choice {
    struct bytes name, first;
    enum { FIT_NONE, FIT_WORDS, FIT_ALIAS, FIT_NAME } fit;
    bool several; /* another dossier fits as well */
};

static bool same_name(struct bytes one, struct bytes other) {
    char rooms[2][SUBJECT_TERM_BYTES];
    return bytes_equal(subject_name_term(rooms[0], one), subject_name_term(rooms[1], other));
}

static bool same_member(struct bytes row, struct bytes other, const char *key) {
    return same_name(document_string(row, key), document_string(other, key));
}

static void choose(void *context, struct bytes row) {
    struct choice *choice = context;
    const struct bytes class = document_string(row, "class");
    const bool merges = !bytes_equal_text(class, "report") && !document_flag(row, "revoked");
    unsigned fit = document_flag(row, "exact") ? FIT_ALIAS : FIT_WORDS;
    if (merges && same_name(document_string(row, "title"), choice->name)) fit = FIT_NAME;
    if (fit > choice->fit) *choice = (struct choice){choice->name, row, fit, false};
    if (fit < choice->fit || same_member(row, choice->first, "id")) return;
    const bool coded = bytes_equal_text(class, "technique") || bytes_equal_text(class, "other");
    choice->several |= !merges || !same_member(row, choice->first, "class") || (coded && document_string(row, "code").size == 0) ||
                       !same_member(row, choice->first, coded ? "code" : "title");
}

/* Prints the dossier that has this name. If there is none, prints `value`, a document that describes the name as a value, unless
   that is empty. */
static enum outcome named_print(struct showing *showing, struct bytes name, struct bytes value) {
    const struct invocation *invocation = showing->client.invocation;
    struct choice choice = {.name = name};
    uint64_t before = 0;
    for (int i = 0; i < LIST_REQUESTS_MAX && choice.first.size == 0 && (i == 0 || before != 0); i++) {
        buf_clear(&showing->document);
        const enum outcome outcome = client_document(
            &showing->client, QUESTION(DOSSIER, ask_subjects, name, bytes_of_text(""), .before = before), &showing->document);
        if (outcome != OUTCOME_SUCCESS) return outcome;
        before = document_number(bytes_of_buf(&showing->document), "cursor");
        document_each(bytes_of_buf(&showing->document), "subjects", choose, &choice);
    }
    const enum err err = choice.first.size == 0 ? cve_print(showing, name) : ERR_NOT_FOUND;
    if (err != ERR_NOT_FOUND)
        return err == OK || err == ERR_CLOSED ? showing->outcome : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
    if (choice.first.size == 0 && value.size > 0)
        return client_document_print(invocation, value, document_number(value, "found") > 0 ? value_words : unreported_words);
    if (choice.first.size == 0)
        return command_fail(invocation, OUTCOME_NOT_FOUND,
                            "no dossier here has this name, and no object this value; `comity search` also looks into texts");
    if (choice.several || (before != 0 && choice.fit == FIT_WORDS))
        return client_document_print(invocation, bytes_of_buf(&showing->document), subjects_words);
    return dossier_print(showing, document_string(choice.first, "id"));
}

/* Tells people an address's AS number and country, if the operator's files know them. */
static void place_print(const struct invocation *invocation, struct bytes text) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    char why[GEO_WHY_BYTES];
    struct geo geo = {0};
    SCOPED struct buf out = {0};
    const size_t size = address_ipv4(address, text) ? 4 : address_ipv6(address, text) ? 16 : 0;
    if (invocation->json || size == 0 || address[size] != 8 * size) return;
    if (geo_open(&geo, invocation->dir, P_tmpdir, why) != OK) command_fail(invocation, OUTCOME_SUCCESS, "note: %s", why);
    struct geo_place place;
    if (geo_find(&place, &geo, bytes_of(address, size), why) != OK) command_fail(invocation, OUTCOME_SUCCESS, "note: %s", why);
    if (place.asn != 0) buf_put_format(&out, "Network: AS%" PRIu32 "\n", place.asn);
    if (place.country[0]) buf_put_format(&out, "Country: %s\n", place.country);
    if (out.size > 0) command_print_buf(&out);
    geo_close(&geo);
}

static enum outcome show(struct showing *showing, struct bytes text) {
    if (references_is_id(text)) return dossier_print(showing, text);
    enum outcome outcome =
        client_document(&showing->client, QUESTION(DOSSIER, ask_named, asked_text("value"), text), &showing->value);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct bytes value = bytes_of_buf(&showing->value);
    place_print(showing->client.invocation, text);
    const bool found = document_number(value, "found") > 0, known = found || fact_count(value) + document_count(value, "cases") > 0;
    if (!known && terminal_present()) {
        SCOPED struct buf recall = {};
        recall_words(&recall, value);
        command_print_buf(&recall);
    }
    /* A stored text value, such as a file's name, may also name a dossier, which is then preferred. */
    if (!found || bytes_equal_text(document_string(value, "kind"), "text"))
        return named_print(showing, text, known ? value : bytes_of(NULL, 0));
    return client_document_print(showing->client.invocation, value, value_words);
}

static enum outcome run(const struct invocation *invocation) {
    struct showing showing = {.client.invocation = invocation};
    SCOPED struct buf text = {0};
    for (size_t i = 0; i < invocation->argument_count; i++)
        buf_put_format(&text, "%s%s", i > 0 ? " " : "", invocation->arguments[i]);
    enum outcome outcome = text.size > 0 && pack_utf8_valid(bytes_of_buf(&text))
                               ? client_open(&showing.client, invocation)
                               : command_usage(invocation, "give a name, a value or an id, in UTF-8");
    if (outcome == OUTCOME_SUCCESS) {
        outcome = show(&showing, bytes_of_buf(&text));
        client_close(&showing.client);
    }
    buf_free(&showing.document);
    buf_free(&showing.value);
    return outcome;
}

static const struct command_option options[] = {REASON_OPTION, {0}};

static const struct example examples[] = {
    {"Read what all agencies say about an actor", "show Sandworm Team"},
    {},
};

const struct command cmd_show = {
    .name = "show",
    .behind = "search",
    .examples = examples,
    .forms = ONE_FORM("NAME|VALUE|OBJECT-ID", "", .marks = FORM_LOOKS, .most = 32),
    .summary = "print the dossier of a report, MISP event, actor, campaign or malware, or the dossiers of a value",
    .details =
        "A dossier has the texts, indicators with their verdicts, techniques and relationships of all agencies, each with its\n"
        "source. A name may be an alias, a number in ATT&CK, or whole words of a title; case and punctuation do not count.\n"
        "If several dossiers fit, they are listed with their ids. For a value, the command prints the verdict, the\n"
        "dossiers that the value belongs to, its constituent, findings, private tags and own records. For a CVE number, it\n"
        "prints whether that is exploited, what cures it, and who is exposed.",
    .prints_json = true,
    .options = options,
    .run = run,
};
