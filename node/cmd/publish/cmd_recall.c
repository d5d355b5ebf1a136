/* comity recall: take back what this agency published, and see who complied. */
#include "gossip/statements/inquiry.h"
#include "gossip/policy/policy_facts.h"
#include "gossip/records/list_id.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/ids.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/publish/recall_screen.h"
#include "node/control/answer.h"
#include "node/control/requests_objects.h"
#include "node/control/requests_publish.h"
#include "node/control/requests_publications.h"
#include "node/cmd/publish/recalling.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/subject.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/filter/filter_flaw.h"
#include "node/base/clock.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/cmd/cli/setup.h"
#include "node/formats/text/uuid.h"
#include "node/engine/base/ownlog/inflight.h"
#include "node/cmd/publish/value_id.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SHOWN_MAX 20 /* objects that a person sees before a recall by a filter */

struct recalling {
    struct client client;
    struct filter *filter;
    bool asked; /* the node has asked it of what it answers */
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct buf ids; /* packed, each once */
    struct inflight seen;
    uint32_t id_count;
    struct buf last;
    struct buf shown; /* a line for each of the first that are stored */
    uint32_t shown_count;
};

/* --- which objects --- */

static void id_add(struct recalling *recalling, struct bytes id) {
    if (!inflight_add(&recalling->seen, inflight_mark_of(&recalling->seen, id))) return;
    buf_clear(&recalling->last);
    buf_put(&recalling->last, id);
    pack_write_str(&recalling->ids, id);
    recalling->id_count++;
}

static bool takes(struct recalling *recalling, const struct answer *answer) {
    struct filter_subject subject = {.item = &answer->item,
                                     .author = answer->author,
                                     .author_id = answer->agency_id.data,
                                     .arrived_ms = answer->arrived_ms,
                                     .now_ms = clock_wall_ms()};
    return recalling->asked || filter_takes(recalling->filter, &subject);
}

/* Own objects among the answers that the filter takes. */
static enum err answer_take(void *context, const struct answer *answer) {
    struct recalling *recalling = context;
    bool own = memcmp(answer->agency_id.data, recalling->agency_id, AGENCY_ID_BYTES) == 0 || list_is_author(answer->agency_id.data);
    const uint32_t count = recalling->id_count;
    if (own && takes(recalling, answer)) id_add(recalling, answer->item.id);
    if (recalling->id_count == count || recalling->shown_count == SHOWN_MAX) return OK;
    buf_put_format(&recalling->shown, "  %s  ", tlp_name(answer->tlp));
    print_safe(&recalling->shown, bytes_of_text(TITLE_OF(&answer->item)));
    buf_put_u8(&recalling->shown, '\n');
    recalling->shown_count++;
    return OK;
}

static enum outcome answers_take(struct recalling *recalling, const struct link_question *question) {
    struct client_answers answers = {&recalling->client, answer_take, recalling};
    return client_exchange(&recalling->client, question, client_answer, &answers, NULL);
}

/* The values stand in the index: what it finds is asked of here, but for names, types, tags and scores, which the node alone knows. */
static enum outcome values_take(struct recalling *recalling, const struct observable *values, size_t count) {
    struct buf list = {0};
    enum outcome outcome = answers_take(recalling, QUESTION(SEARCH, ask_values, observables_list(&list, values, count)));
    buf_free(&list);
    return outcome;
}

static enum outcome id_take(struct recalling *recalling, struct bytes id) {
    return answers_take(recalling, QUESTION(GET, ask_get, .id = id));
}

/* All objects here, as the node's own filter takes them. */
static enum outcome feed_take_all(struct recalling *recalling, const char *text) {
    recalling->asked = true;
    return answers_take(recalling, QUESTION(FEED, ask_feed, .exit = POLICY_LOCAL, .filter = bytes_of_text(text),
                                            .subscription = bytes_of_text("")));
}

static void waiting_add(void *context, struct bytes object) { id_add(context, document_string(object, "id")); }

static enum err waiting_part(void *context, const struct frame *frame) {
    document_each(frame->body, "objects", waiting_add, context);
    return OK;
}

/* Before the stored objects are searched, for one may leave the outbox in between. */
static enum outcome waiting_take(struct recalling *recalling, const char *text) {
    struct buf status = {0};
    enum outcome outcome = client_document(&recalling->client, &(struct link_question){.type = FRAME_ASK_STATUS}, &status);
    if (outcome == OUTCOME_SUCCESS && document_number(bytes_of_buf(&status), "outbox") > 0)
        outcome =
            client_exchange(&recalling->client, QUESTION(WAITING, ask_name, bytes_of_text(text)), waiting_part, recalling, NULL);
    buf_free(&status);
    return outcome;
}

static enum outcome query(struct recalling *recalling, const char *text) {
    const struct invocation *invocation = recalling->client.invocation;
    struct observable values[FILTER_REQUIRED_MAX];
    struct filter_problem problem;
    struct bytes id;
    if (filter_parse(&recalling->filter, bytes_of_text(text), &problem) != OK)
        return command_usage(invocation, "--filter, line %u, column %u: %s", problem.line, problem.column, problem.text);
    if (filter_empty(recalling->filter)) return command_usage(invocation, "--filter: an empty filter would match everything");
    enum outcome outcome = setup_own_id(invocation, recalling->agency_id);
    if (outcome == OUTCOME_SUCCESS) outcome = waiting_take(recalling, text);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    bool local = !filter_asks_words(recalling->filter) && !filter_asks_score(recalling->filter);
    size_t count = local ? filter_requires_value(recalling->filter, values) : 0;
    if (local && filter_requires_id(recalling->filter, &id))
        outcome = id_take(recalling, id);
    else if (count > 0)
        outcome = values_take(recalling, values, count);
    else
        outcome = feed_take_all(recalling, text);
    if (outcome == OUTCOME_SUCCESS && recalling->id_count == 0)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "no object of this agency matches; nothing was recalled");
    return outcome;
}

static enum outcome filtered_confirm(struct recalling *recalling) {
    const uint32_t count = recalling->id_count;
    if (count > recalling->shown_count) buf_put_format(&recalling->shown, "and %" PRIu32 " more\n", count - recalling->shown_count);
    buf_put_format(&recalling->shown, "%" PRIu32 " object%s would be erased at all recipients.\n", count, count == 1 ? "" : "s");
    return consent_ask(recalling->client.invocation, bytes_of_buf(&recalling->shown), "Recall for good?");
}

/* --- the recall --- */

static void sums_tell(const uint64_t *sums, bool dry, struct bytes id) {
    struct buf out = {0};
    buf_put_format(&out, "%" PRIu64 " object%s of %" PRIu64 " batch%s ", sums[1], sums[1] == 1 ? "" : "s", sums[0],
                   sums[0] == 1 ? "" : "es");
    if (dry)
        buf_put_text(&out, "would be recalled, in every version; nothing was done.\n");
    else
        buf_put_format(&out, "withdrawn, in every version: `comity recall status %.*s` shows which readers erased.\n", (int)id.size,
                       (const char *)id.data);
    command_print_buf(&out);
    buf_free(&out);
}

/* An erasure leaves nothing by which its value could be found. */
static void sums_show(const struct recalling *recalling, uint64_t objects, bool dry) {
    const struct invocation *invocation = recalling->client.invocation;
    const char *value = recalling->filter ? NULL : ids_value_typed(invocation, 0);
    SCOPED struct buf out = {0};
    buf_put_text(&out, dry ? "Would recall " : "Recalled ");
    if (value) print_safe(&out, bytes_of_text(value));
    if (!value || objects != 1)
        buf_put_format(&out,
                       value          ? " (%" PRIu64 " objects)"
                       : objects == 1 ? "%" PRIu64 " object"
                                      : "%" PRIu64 " objects",
                       objects);
    buf_put_text(&out, dry ? ". Nothing was done.\n" : ".\nTo see who has erased it: comity recall status");
    if (!dry && !recalling->filter) {
        buf_put_u8(&out, ' ');
        hint_word(&out, value && !command_has(invocation, "erasure") ? bytes_of_text(value) : bytes_of_buf(&recalling->last));
    }
    if (!dry) buf_put_u8(&out, '\n');
    command_print_buf(&out);
}

enum outcome recalling_open(struct client *client, const struct invocation *invocation) {
    const enum outcome outcome = client_open(client, invocation);
    if (outcome != OUTCOME_SUCCESS || client_recalling(client)) return outcome;
    return command_fail(invocation, OUTCOME_SUCCESS,
                        "note: this restored node may still lack objects that were published after the backup, and does not find "
                        "those. Repeat the command once their recipients have linked: `comity peers` shows the links");
}

void recalling_earlier_tell(struct client *client) {
    struct buf status = {0};
    const bool told = client_document(client, &(struct link_question){.type = FRAME_ASK_STATUS}, &status) == OUTCOME_SUCCESS;
    const struct bytes holder = document_string(bytes_of_buf(&status), "earlier_objects_at");
    if (told && holder.size >= 8)
        command_fail(client->invocation, OUTCOME_SUCCESS,
                     "note: this node lacks the agency's older objects. For those, run this at node %.8s too",
                     (const char *)holder.data);
    buf_free(&status);
}

void recalling_unlinked_tell(const struct invocation *invocation, struct bytes answer) {
    if (!document_flag(answer, "unlinked")) return;
    command_fail(invocation, OUTCOME_SUCCESS,
                 "note: another node of this agency is not linked. Recipients keep the recalled objects that it published until "
                 "it is back, or revoked with `comity node revoke`. `comity peers` shows the links");
}

/* A report is one object, and its parts stay. Those of a MISP event end with it. */
struct rest {
    struct bytes report;
    uint64_t parts;
    char publication[ITEM_ID_BYTES_MAX + 1];
};

/* A publication that is not in the register goes by one of its objects, which must be one that stays. */
static void rest_name(void *context, struct bytes object) {
    struct rest *rest = context;
    const struct bytes id = document_string(object, "id");
    if (bytes_equal(id, rest->report) || id.size > ITEM_ID_BYTES_MAX) return;
    snprintf(rest->publication, sizeof rest->publication, "%.*s", (int)id.size, (const char *)id.data);
}

static enum err rest_take(void *context, const struct frame *frame) {
    struct rest *rest = context;
    const struct bytes id = document_string(frame->body, "id");
    if (!document_flag(frame->body, "own") || document_number(frame->body, "parts") == 0) return OK;
    rest->parts = document_number(frame->body, "parts") - 1;
    snprintf(rest->publication, sizeof rest->publication, "%.*s", (int)id.size, (const char *)id.data);
    if (stixid_type(id).size > 0) document_each(frame->body, "objects", rest_name, rest);
    return OK;
}

/* If this fails, the recall says why. */
static void rest_find(struct recalling *recalling, struct rest *rest) {
    struct link_question question = *QUESTION(PUBLICATION, ask_publication, .id = rest->report, .limit = 2);
    struct link_end end = {0};
    question.part = rest_take;
    question.context = rest;
    const struct bytes type = stixid_type(rest->report);
    if (subject_class_of(type) != SUBJECT_REPORT || bytes_equal_text(type, MISP_HEAD_TYPE)) return;
    if (link_ask(&recalling->client.link, &question, &end) != OK || end.err != OK) rest->parts = 0;
}

static void rest_tell(const struct rest *rest) {
    struct buf out = {0};
    if (rest->parts > 0)
        buf_put_format(&out,
                       "%" PRIu64 " other object%s of its publication remain%s with the recipients: `comity publication recall %s "
                       "--reason TEXT` takes %s too.\n",
                       rest->parts, rest->parts == 1 ? "" : "s", rest->parts == 1 ? "s" : "", rest->publication,
                       rest->parts == 1 ? "it" : "them");
    command_print_buf(&out);
    buf_free(&out);
}

/* In requests of RECALL_IDS_MAX ids. */
static enum outcome recall(struct recalling *recalling, const char *reason) {
    const struct invocation *invocation = recalling->client.invocation;
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&recalling->ids));
    bool dry = command_has(invocation, "dry-run");
    uint64_t sums[3] = {0};
    struct buf document = {0};
    enum outcome outcome = OUTCOME_SUCCESS;
    struct rest rest = {.report = bytes_of_buf(&recalling->last)};
    if (!recalling->filter) rest_find(recalling, &rest);
    if (!dry) client_recall_note(&recalling->client);
    for (uint32_t left = recalling->id_count; left > 0 && outcome == OUTCOME_SUCCESS;) {
        uint32_t count = left < RECALL_IDS_MAX ? left : RECALL_IDS_MAX;
        left -= count;
        const uint8_t *first = ids.cursor.at;
        for (uint32_t i = 0; i < count; i++) pack_read_str(&ids);
        const struct ask_recall ask = {.cause = command_has(invocation, "erasure") ? RECALL_BY_ERASURE : RECALL_BY_AUTHOR,
                                       .reason = bytes_of_text(reason),
                                       .dry_run = dry,
                                       .ids = {count, bytes_of(first, (size_t)(ids.cursor.at - first))}};
        buf_clear(&document);
        outcome = client_document(&recalling->client, QUESTION_OF(RECALL, ask_recall, &ask), &document);
        if (outcome != OUTCOME_SUCCESS) break;
        sums[0] += document_number(bytes_of_buf(&document), "blocks");
        sums[1] += document_number(bytes_of_buf(&document), "objects");
        sums[2] += document_number(bytes_of_buf(&document), "versions");
    }
    if (outcome == OUTCOME_SUCCESS) recalling_unlinked_tell(invocation, bytes_of_buf(&document));
    buf_clear(&document);
    document_map(&document, KEY("blocks", sums[0]), KEY("dry_run", dry), KEY("objects", sums[1]),
                 KEY_IF(rest.parts > 0, KEY("parts_remaining", rest.parts)),
                 KEY_IF(rest.parts > 0, KEY("publication", rest.publication)), KEY("versions", sums[2]));
    terminal_page();
    if (outcome == OUTCOME_SUCCESS && terminal_present())
        sums_show(recalling, sums[1], dry);
    else if (outcome == OUTCOME_SUCCESS && !invocation->json)
        sums_tell(sums, dry,
                  recalling->last.size > 0 && !recalling->filter ? bytes_of_buf(&recalling->last) : bytes_of_text("OBJECT-ID"));
    else if (outcome == OUTCOME_SUCCESS)
        outcome = client_document_print(invocation, bytes_of_buf(&document), NULL);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) rest_tell(&rest);
    buf_free(&document);
    return outcome;
}

#define REQUEST_ID_BYTES (sizeof INQUIRY_TYPE + 2 + UUID_CHARS)

/* A request for information is named by 32 digits, and travels as an object with them as its UUID. */
static const char *object_id(char room[static REQUEST_ID_BYTES], const char *name) {
    uint8_t uuid[UUID_BYTES];
    char text[UUID_CHARS + 1];
    if (!hex_decode(uuid, sizeof uuid, bytes_of_text(name))) return name;
    uuid_text(text, uuid);
    snprintf(room, REQUEST_ID_BYTES, INQUIRY_TYPE "--%s", text);
    return room;
}

static void row_keep(void *context, struct bytes row) {
    struct document_rows *rows = context;
    buf_put(&rows->values, document_value(row));
    rows->count++;
}

/* Several recalls have no one reason and time: each has its own in a table. */
static enum err unfinished_words(struct buf *out, struct bytes document) {
    struct document_rows recalls = {0}, receipts = {0};
    struct buf brief = {0};
    document_each(document, "recalls", row_keep, &recalls);
    document_each(document, "receipts", row_keep, &receipts);
    document_map(&brief, KEY("complete", document_flag(document, "complete")), KEY("recalls", &recalls), KEY("receipts", &receipts),
                 KEY("waiting", document_number(document, "waiting")));
    enum err err = buf_result(&brief);
    if (err == OK) err = terminal_document(out, bytes_of_buf(&brief));
    buf_free(&recalls.values);
    buf_free(&receipts.values);
    buf_free(&brief);
    return err;
}

/* Without a recipient there is no table, and the other keys are empty. */
static enum err status_words(struct buf *out, struct bytes document) {
    struct buf brief = {0};
    if (document_count(document, "recalls") > 0) return unfinished_words(out, document);
    if (document_count(document, "receipts") > 0 || !document_flag(document, "complete")) {
        const enum err err = terminal_document(out, document);
        if (document_number(document, "unconfirmed") > 0)
            buf_put_text(out,
                         "The recall is unconfirmed: a reader that cannot answer may still have the object. Ask its operators.\n");
        return err;
    }
    document_map(&brief, KEY("complete", (bool)true));
    const enum err err = terminal_document(out, bytes_of_buf(&brief));
    buf_put_text(out, "The node waits for no recipient's receipt.\n");
    buf_free(&brief);
    return err;
}

static enum err part_skip(void *context, const struct frame *frame) {
    (void)context;
    (void)frame;
    return OK;
}

/* Appends a blank, and the value as the node writes it. */
static void value_text_put(struct buf *out, const char *typed) {
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    buf_put_u8(out, ' ');
    if (observable_guess(values, bytes_of_text(typed), &arena) > 0) observable_text(out, values[0]);
    arena_free(&arena);
}

static enum outcome status(const struct invocation *invocation) {
    char request[REQUEST_ID_BYTES], made[VALUE_ID_BYTES];
    const char *name = invocation->argument_count == 2 ? invocation->arguments[1] : "", *id = object_id(request, name);
    const char *derived = *name ? value_id(made, invocation, name) : NULL;
    struct client client;
    struct link_end end = {0};
    /* 32 digits are a request's id, or else an MD5 hash. */
    if (derived && id != name) {
        const enum outcome opened = client_open(&client, invocation);
        if (opened != OUTCOME_SUCCESS) return opened;
        struct link_question question = *QUESTION(RECALL_STATUS, ask_name, asked_text(id));
        question.part = part_skip;
        if (link_ask(&client.link, &question, &end) != OK || end.err != ERR_NOT_FOUND) derived = NULL;
        client_close(&client);
    }
    SCOPED struct buf asked = {0};
    buf_put_text(&asked, derived ? derived : id);
    if (derived) value_text_put(&asked, name);
    buf_put_u8(&asked, 0);
    if (asked.failed) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    const char *text = (const char *)asked.data;
    const enum outcome outcome = terminal_present()
                                     ? recall_screen(invocation, text, name)
                                     : client_print(invocation, QUESTION(RECALL_STATUS, ask_name, asked_text(text)), status_words);
    if (outcome != OUTCOME_NOT_FOUND || !derived) return outcome;
    return command_fail(invocation, outcome,
                        "after an erasure, or a recall of hundreds of objects at once, a STIX or MISP object needs its whole id; "
                        "`comity publication list` has the recalled publications");
}

enum outcome recalling_reason(const struct invocation *invocation) {
    const char *reason = command_value(invocation, "reason");
    if (!reason || !*reason) return command_usage(invocation, "give a reason: --reason TEXT; it goes to the recipients");
    if (!pack_utf8_valid(bytes_of_text(reason)) || strlen(reason) > RECALL_REASON_BYTES_MAX)
        return command_usage(invocation, "--reason: at most %d bytes of UTF-8", RECALL_REASON_BYTES_MAX);
    return OUTCOME_SUCCESS;
}

static enum outcome run(const struct invocation *invocation) {
    const char *filter = command_value(invocation, "filter"), *reason = command_value(invocation, "reason");
    if (invocation->argument_count > 0 && strcmp(invocation->arguments[0], "status") == 0) return status(invocation);
    if ((filter != NULL) == (invocation->argument_count == 1) || invocation->argument_count > 1)
        return command_usage(invocation, "give one OBJECT-ID or REQUEST-ID, or --filter FILTER");
    if (recalling_reason(invocation) != OUTCOME_SUCCESS) return OUTCOME_USAGE;
    if (!filter && !pack_utf8_valid(bytes_of_text(invocation->arguments[0])))
        return command_usage(invocation, "this is not an object id");
    struct recalling *recalling = calloc(1, sizeof *recalling);
    if (!recalling) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome = recalling_open(&recalling->client, invocation);
    if (outcome == OUTCOME_SUCCESS && filter) outcome = query(recalling, filter);
    if (outcome == OUTCOME_SUCCESS && filter && !command_has(invocation, "dry-run")) outcome = filtered_confirm(recalling);
    if (outcome == OUTCOME_SUCCESS && !filter)
        id_add(recalling, bytes_of_text(object_id((char[REQUEST_ID_BYTES]){0}, invocation->arguments[0])));
    if (outcome == OUTCOME_SUCCESS) outcome = recall(recalling, reason);
    if (outcome == OUTCOME_NOT_FOUND || (outcome == OUTCOME_SUCCESS && filter)) recalling_earlier_tell(&recalling->client);
    client_close(&recalling->client);
    filter_free(recalling->filter);
    buf_free(&recalling->ids);
    inflight_free(&recalling->seen);
    buf_free(&recalling->last);
    buf_free(&recalling->shown);
    free(recalling);
    return outcome;
}

static const struct command_option options[] = {
    {"filter", "FILTER", "all own objects that match, such as 'type = indicator and label = test'; see comity-filter(7)"},
    {"reason", "TEXT", "the reason, which only the recipients can read"},
    {"erasure", NULL, "state that the law requires the recall: a duty to erase, not a mistake"},
    {"dry-run", NULL, "count the objects that would be recalled, and change nothing; `comity feed --filter` shows objects"},
    CONSENT_OPTION(NULL),
    {"details", NULL, "at a terminal, show the receipt of each node, with exact times", "status"},
    {0},
};

static const struct command_form forms[] = {
    {NULL, "OBJECT-ID|REQUEST-ID", "--reason TEXT"},
    {NULL, "", "--filter FILTER --reason TEXT"},
    {"status", "[OBJECT-ID]", "", .means = "list show"},
    {0},
};

static const struct example examples[] = {
    {"Recall an object by its value", "recall mistake.example --reason 'a false positive'"},
    {"Count what a filter would recall", "recall --filter 'kind = domain' --reason 'the case is closed' --dry-run"},
    {},
};

const struct command cmd_recall = {
    .name = "recall",
    .examples = examples,
    .forms = forms,
    .summary = "recall objects that this agency published, and see who has erased them",
    .details =
        "Every version of the object is recalled. A request for information that this agency sent is recalled in the same way.\n"
        "With --filter, a person at a terminal sees the objects first, and is asked.\n"
        "A report is one object: the objects that it lists remain, and `comity publication recall` takes them too.\n"
        "A node that receives the recall stops showing the object (withdrawn), and soon afterwards removes it from all its files\n"
        "(erased). Each recipient's node replies with a signed receipt. Any node of the publishing agency that has the object\n"
        "can recall it.\n"
        "`status` lists the recipients: which withdrew the object, which erased it, when they did, and which were not reached.\n"
        "A recall is complete when every recipient has confirmed it. One that cannot answer leaves it unconfirmed.\n"
        "It also takes a recalled value, or the first 8 digits of the id.\n"
        "Without an id it lists the oldest recalls for which the node still waits, each with its reason, time and recipients.\n"
        "\n"
        "Exit 0 when the recall is on this node's disk, 1 when there is no such object, 3 when the object is another agency's.\n"
        "The node completes a recall even if the command is interrupted, or the node itself stops. A recall cannot remove\n"
        "copies that a recipient has made.",
    .prints_json = true,
    .options = options,
    .run = run,
};
