/* comity evidence: exports an object for a court with its author's signature, so that others can check it without a node. */
#include "crypto/agency.h"
#include "gossip/records/proof.h"
#include "node/base/clock.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/file_parts.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/private_file.h"
#include "node/cmd/cli/recall_notice.h"
#include "node/cmd/cli/setup.h"
#include "node/control/answer.h"
#include "node/control/requests_objects.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"

#include <inttypes.h>
#include <string.h>

struct finding {
    struct buf ids; /* object ids, as MessagePack strings */
    uint64_t count;
};

/* --- export --- */

struct exporting {
    struct answer_reader reader;
    struct buf chains, versions, parts;
    struct json_out chains_json, versions_json, parts_json;
    struct json_out *json; /* where the next version goes: among the object's versions, or among a file's parts */
    struct buf agencies;   /* ids of the agencies whose chains were written */
    uint64_t count, unproved;
    uint64_t missing; /* parts of a file that are not here */
};

/* Writes one version of the object into the JSON export, as its author wrote it. Writes null if its text is not JSON, as with
   requests between agencies. */
static enum err object_put(struct exporting *exporting, struct bytes document) {
    struct bytes encoded = document_bin(document, "item"), proved = document_bin(document, "proof");
    struct json_out *json = exporting->json;
    const struct answer *answer = &exporting->reader.answer;
    struct proof proof;
    if (proved.size > 0) {
        enum err err = proof_decode(&proof, proved);
        if (err != OK) return err;
        encoded = proof.item;
    }
    exporting->unproved += proved.size == 0;
    json_out_key(json, "object");
    enum err err = answer_of_item(&exporting->reader, 0, bytes_of(NULL, 0), TLP_NONE, 0, encoded);
    if (err != OK) return err;
    if (answer_text_is_json(answer) && json != &exporting->parts_json) /* the proof has a part's content already */
        json_out_raw(json, answer->item.text);
    else
        json_out_null(json);
    return OK;
}

static enum err document_take(void *context, const struct frame *frame) {
    struct exporting *exporting = context;
    struct json_out *json = exporting->json;
    struct bytes chain = document_bin(frame->body, "chain");
    char agency[2 * AGENCY_ID_BYTES + 1];
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    if (chain.size > 0) {
        struct bytes id = document_bin(frame->body, "agency");
        if (id.size != AGENCY_ID_BYTES) return ERR_FORMAT;
        for (size_t at = 0; at < exporting->agencies.size; at += AGENCY_ID_BYTES)
            if (memcmp(exporting->agencies.data + at, id.data, AGENCY_ID_BYTES) == 0) return OK;
        buf_put(&exporting->agencies, id);
        hex_encode(agency, id);
        json_out_key(&exporting->chains_json, agency);
        json_out_hex(&exporting->chains_json, chain);
        return OK;
    }
    json_out_object(json);
    enum err err = object_put(exporting, frame->body);
    struct pack_reader reader = pack_reader_of(frame->body);
    json_out_key(json, "evidence");
    if (err == OK) err = document_json(json, &reader);
    json_out_object_end(json);
    exporting->count += json != &exporting->parts_json;
    return err;
}

static void file_put(struct buf *out, const struct exporting *exporting, const char *id, const struct card *own) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("comity_evidence", 1u), KEY("object", id), KEY_MOMENT("exported", clock_wall_ms()),
                  KEY("exported_by", own->agency.name), KEY_HEX("agency", own->agency.id, AGENCY_ID_BYTES));
    json_out_key(&json, "chains");
    json_out_raw(&json, bytes_of_buf(&exporting->chains));
    json_out_key(&json, "versions");
    json_out_raw(&json, bytes_of_buf(&exporting->versions));
    if (exporting->parts.size > 0) {
        json_out_key(&json, "parts");
        json_out_raw(&json, bytes_of_buf(&exporting->parts));
    }
    json_out_object_end(&json);
    json_out_line(&json);
    out->failed |= exporting->chains.failed || exporting->versions.failed || exporting->parts.failed;
}

/* The content of a file is in its parts, each of which its author signed. */
static enum outcome parts_ask(struct client *client, struct exporting *exporting, const char *id) {
    struct buf ids = {0};
    uint32_t count = 0;
    enum outcome outcome = file_parts_ids(client, FILE_EVIDENCE, bytes_of_text(id), &ids, &count);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&ids));
    exporting->json = &exporting->parts_json;
    if (count > 0) json_out_array(exporting->json);
    for (uint32_t i = 0; i < count && outcome == OUTCOME_SUCCESS; i++) {
        uint64_t versions = 0;
        outcome = client_counts(client, QUESTION(EVIDENCE, ask_named, asked_text("export"), pack_read_str(&reader)), document_take,
                                exporting, &versions, 1);
        exporting->missing += versions == 0;
    }
    if (count > 0) json_out_array_end(exporting->json);
    buf_free(&ids);
    return outcome;
}

static enum outcome versions_ask(const struct invocation *invocation, struct exporting *exporting, const char *id) {
    struct client client = {.link.channel.fd = -1};
    json_out_object(&exporting->chains_json);
    json_out_array(&exporting->versions_json);
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&client, QUESTION(EVIDENCE, ask_named, asked_text("export"), asked_text(id)), document_take,
                                  exporting, NULL);
    if (outcome == OUTCOME_SUCCESS) outcome = parts_ask(&client, exporting, id);
    json_out_object_end(&exporting->chains_json);
    json_out_array_end(&exporting->versions_json);
    client_close(&client);
    if (outcome != OUTCOME_SUCCESS || exporting->count > 0) return outcome;
    struct buf notice = {0};
    recall_notice_put(&notice, invocation, id);
    outcome =
        command_fail(invocation, OUTCOME_NOT_FOUND, "%s is not stored here%.*s", id, (int)notice.size, (const char *)notice.data);
    buf_free(&notice);
    return outcome;
}

static enum outcome export_object(const struct invocation *invocation) {
    const char *id = invocation->arguments[1], *path = invocation->argument_count > 2 ? invocation->arguments[2] : "-";
    struct exporting exporting = {0};
    struct private_file file = {0};
    struct card_file own = {0};
    struct buf out = {0};
    const char *content = command_value(invocation, "out");
    const enum outcome saved = content ? file_parts_save(invocation, FILE_EVIDENCE, id, NULL, content) : OUTCOME_SUCCESS;
    if (content && (saved != OUTCOME_SUCCESS || invocation->argument_count == 2)) return saved;
    if (answer_reader_init(&exporting.reader) != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    exporting.chains_json = json_out_of(&exporting.chains);
    exporting.versions_json = json_out_of(&exporting.versions);
    exporting.parts_json = json_out_of(&exporting.parts);
    exporting.json = &exporting.versions_json;
    enum outcome outcome = versions_ask(invocation, &exporting, id);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = private_file_open(&file, invocation, path);
    if (outcome == OUTCOME_SUCCESS) {
        file_put(&out, &exporting, id, &own.card);
        private_file_write(&file, &out);
    }
    outcome = private_file_finish(&file, outcome);
    if (outcome == OUTCOME_SUCCESS && exporting.unproved > 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "%" PRIu64 " of %" PRIu64 " versions could not be proved to be their author's: see \"problem\"",
                               exporting.unproved, exporting.count);
    if (outcome == OUTCOME_SUCCESS && exporting.missing > 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "the file's content is incomplete: %" PRIu64 " of its parts are not here", exporting.missing);
    if (outcome == OUTCOME_SUCCESS && strcmp(path, "-") != 0) {
        buf_put_format(&out, "%" PRIu64 " version%s of %s, with the author's signature, in %s\n", exporting.count,
                       exporting.count == 1 ? "" : "s", id, path);
        command_print_buf(&out);
    }
    card_file_free(&own);
    answer_reader_free(&exporting.reader);
    buf_free(&exporting.chains);
    buf_free(&exporting.versions);
    buf_free(&exporting.parts);
    buf_free(&exporting.agencies);
    buf_free(&out);
    return outcome;
}

/* --- legal holds --- */

/* Asks the node to place or lift an evidence hold on the object, as `verb` says, and prints the result. */
static enum outcome tell(const struct invocation *invocation, struct client *client, const char *verb, struct bytes id,
                         const char *text) {
    enum outcome outcome =
        client_exchange(client, QUESTION(EVIDENCE, ask_noted, asked_text(verb), id, asked_text(text)), NULL, NULL, NULL);
    if (outcome == OUTCOME_SUCCESS) {
        struct buf out = {0};
        buf_put_format(&out, strcmp(verb, "hold") == 0 ? "%.*s is kept as evidence\n" : "%.*s is no longer kept\n", (int)id.size,
                       (const char *)id.data);
        if (!invocation->json) command_print_buf(&out);
        buf_free(&out);
    }
    return outcome;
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
    struct buf parts = {0};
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
    buf_free(&parts);
    return outcome;
}

static enum outcome holds_change(const struct invocation *invocation) {
    const char *verb = invocation->arguments[0], *filter = command_value(invocation, "filter");
    const bool hold = strcmp(verb, "hold") == 0;
    const char *text = command_value(invocation, hold ? "order" : "reason");
    struct client client = {.link.channel.fd = -1};
    struct finding finding = {0};
    if ((filter != NULL) == (invocation->argument_count > 1))
        return command_usage(invocation, "which object? Give its id, as `comity search` shows it");
    if (!text || !*text)
        return command_usage(invocation, hold ? "name the court's order: --order TEXT; the ledger records it"
                                              : "give a reason: --reason TEXT; the ledger records it");
    enum outcome worst = client_open(&client, invocation);
    if (worst == OUTCOME_SUCCESS && filter) worst = ids_find(invocation, &client, filter, &finding);
    for (size_t i = 1; i < invocation->argument_count; i++, finding.count++)
        pack_write_str(&finding.ids, bytes_of_text(invocation->arguments[i]));
    if (worst == OUTCOME_SUCCESS) worst = parts_add(&client, &finding);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&finding.ids));
    for (uint64_t i = 0; i < finding.count && (worst == OUTCOME_SUCCESS || worst == OUTCOME_REFUSED || worst == OUTCOME_NOT_FOUND);
         i++) {
        enum outcome outcome = tell(invocation, &client, verb, pack_read_str(&ids), text);
        if (outcome > worst) worst = outcome;
    }
    client_close(&client);
    buf_free(&finding.ids);
    return worst;
}

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "holds",
                      "OBJECT: object, SINCE: since_ms, VERSIONS: versions, WITHDRAWN: withdrawn, ORDER: order, BY: by", NULL,
                      "Nothing is kept as evidence.\n");
}

static enum outcome holds_list(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(EVIDENCE, ask_verb, asked_text("list")), list_words);
}

/* --- the command --- */

static const struct command_verb verbs[] = {{"export", "OBJECT-ID [FILE]", export_object},
                                            {"hold", "[OBJECT-ID...]", holds_change},
                                            {"release", "[OBJECT-ID...]", holds_change},
                                            {"list", "", holds_list},
                                            {0}};

static const struct command_option options[] = {
    {"out", "FILE", "export: of a photograph or another file, write the content itself to FILE"},
    {"order", "TEXT", "hold: the court order, such as its file number"},
    {"reason", "TEXT", "release: why the hold ends"},
    {"filter", "FILTER", "hold, release: all objects that match, such as 'group = nightfall'; see comity-filter(7)"},
    {0},
};

const struct command cmd_evidence = {
    .name = "evidence",
    .synopsis = "export OBJECT-ID [FILE] [--out FILE] | hold OBJECT-ID... --order TEXT | hold --filter FILTER --order TEXT |\n"
                "                release OBJECT-ID... --reason TEXT | list",
    .summary = "keep objects for a court, and export them with their authors' signatures",
    .details =
        "`export` writes every stored version, with the author's signature, certificates, consents and the time of arrival.\n"
        "verify_evidence.py (/usr/share/doc/comity/audit/) checks the file without a node. The export of a photograph or\n"
        "another file includes its content.\n"
        "\n"
        "`hold` keeps a sealed copy until `release`. If the author recalls the object, if it expires, if its group ends or if it\n"
        "is erased here, nobody can find it any more, but `export` still writes it. The author is notified that the object is\n"
        "kept under a court order. Anyone who may use this node's commands may set and release holds; the ledger records each\n"
        "such action.",
    .prints_json = true,
    .options = options,
    .verbs = verbs,
    .options_of_verbs = true,
};
