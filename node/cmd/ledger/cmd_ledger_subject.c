/* comity ledger subject, erase: what is held and was disclosed about a value, and its removal. */
#include "node/base/texts.h"
#include "node/cmd/ledger/cmd_ledger.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/law/privacy/letter_words.h"
#include "node/engine/law/privacy/plain_words.h"
#include "node/formats/json/document_map.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/ledger/erase_outlook.h"

#include "gossip/records/marks.h"
#include "node/control/requests_ledger.h"
#include "node/control/answer.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/runtime/records.h"
#include "node/base/moment.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/formats/stix/mentions.h"
#include "node/formats/stix/title.h"
#include "node/cmd/cli/private_file.h"
#include "node/control/requests_sharing.h"
#include "node/engine/law/privacy/letter.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#define REASON_MAX 1000

#define KINDS_REASON 0 /* not a set of kinds: the rows whose reason has the value */
#define REASONS_STAY "an erasure leaves these rows as they are, because who looked somebody up or acted, and why, stays on record"

/* --- the answer --- */

static bool is_among(const struct found *found, unsigned kinds) {
    return kinds == KINDS_REASON ? found->reason : found->recorded && (kinds >> found->kind & 1);
}

static size_t reasons_count(const struct subject *subject) {
    size_t count = 0;
    for (size_t i = 0; i < subject->found_count; i++) count += subject->found[i].reason;
    return count;
}

/* What has only the person's telephone, account or id stands apart from what is held under the name, and so do unread files. */
enum list { LIST_HELD, LIST_LINKED, LIST_UNREAD };
#define LINKED_BY "linked by a telephone, an account, a record's id, part of the name or a file's content"
#define UNREAD    "files that could not be searched (read them; `comity ledger erase ID` erases one)"

static enum list list_of(const struct subject_object *held) {
    return held->unread ? LIST_UNREAD : !held->named && finding_only_linked(held) ? LIST_LINKED : LIST_HELD;
}

static bool is_apart(const struct subject_object *held) { return list_of(held) != LIST_HELD; }

static size_t list_count(const struct subject *subject, enum list list) {
    size_t count = 0;
    for (size_t i = 0; i < subject->data.count; i++) count += list_of(&subject->data.held[i]) == list;
    return count;
}

/* An entry with the value that an erasure leaves. */
static bool is_left(const struct subject_object *held) { return held->stays && held->named; }

static size_t left_count(const struct subject *subject) {
    size_t count = 0;
    for (size_t i = 0; i < subject->data.count; i++) count += is_left(&subject->data.held[i]);
    return count;
}

static void rows_json(struct json_out *json, const struct subject *subject, const char *key, unsigned kinds) {
    json_out_key(json, key);
    json_out_array(json);
    for (size_t i = 0; i < subject->found_count; i++)
        if (is_among(&subject->found[i], kinds)) json_out_raw(json, bytes_of_buf(&subject->found[i].line));
    json_out_array_end(json);
}

/* Why personal data is held, and for how long. */
static void marks_json(struct json_out *json, struct bytes encoded) {
    struct marks marks;
    if (marks_decode(&marks, encoded) != OK) return;
    json_out_key(json, "purposes");
    json_out_array(json);
    for (size_t i = 0; i < marks.purposes.count; i++) json_out_string(json, marks.purposes.names[i]);
    json_out_array_end(json);
    json_out_keys(json, KEY("legal_basis", marks.legal_basis), KEY_TIME("retain_until", marks.retain_until_ms));
}

static struct bytes case_of(const struct item *item) {
    struct marks marks;
    return marks_decode(&marks, item->marks) == OK ? marks.case_ref : bytes_of(NULL, 0);
}

static void held_json(struct json_out *json, const struct subject_object *held) {
    struct item item;
    if (item_decode(&item, bytes_of_buf(&held->encoded)) != OK) return;
    json_out_object(json);
    json_out_keys(json, KEY("cursor", held->own_record ? 0 : held->cursor), KEY("author", held->author),
                  KEY_HEX("node", held->node_id, NODE_ID_BYTES), KEY("seq", held->seq), KEY_MOMENT("arrived", held->arrived_ms),
                  KEY("tlp", tlp_name(item.tlp)), KEY("personal", held->personal));
    if (held->own_record) json_out_keys(json, KEY("own_record", (bool)true), KEY("case", case_of(&item)));
    if (held->earlier) json_out_keys(json, KEY("earlier_text", (bool)true));
    if (held->stays)
        json_out_keys(
            json, KEY("remedy", person_entry_remedy((uint8_t[PERSON_REMEDY_BYTES]){}, held->cursor, bytes_of_buf(&held->encoded))));
    if (held->personal) marks_json(json, item.marks);
    json_out_keys(json, KEY("id", item.id));
    json_out_key(json, "kept"); /* only as evidence, by a court's order */
    json_out_bool(json, held->kept);
    json_out_key(json, "similar"); /* a name like the value stands in it, not the value itself */
    json_out_bool(json, !held->named && !is_apart(held));
    json_out_keys(json,
                  KEY("closeness", held->unread     ? "unread"
                                   : is_apart(held) ? "linked"
                                                    : person_closeness_name(held->named ? PERSON_EXACT : held->match.closeness)));
    if (held->match.birth != BIRTH_NOT_ASKED) json_out_keys(json, KEY("born", particular_birth_name(held->match.birth)));
    if (held->at[0]) json_out_key(json, "at"), json_out_text(json, held->at);
    struct buf scratch = {0};
    json_out_key(json, "text"); /* as its author wrote it, whatever that is */
    json_out_string(json, statement_is(item.type) ? ledger_words(&item, &scratch) : item.text);
    buf_free(&scratch);
    json_out_object_end(json);
}

static void list_json(struct json_out *json, const struct subject *subject, enum list list) {
    json_out_key(json, (const char *[]){"held", "linked", "unread"}[list]);
    json_out_array(json);
    for (size_t i = 0; i < subject->data.count; i++)
        if (list_of(&subject->data.held[i]) == list) held_json(json, &subject->data.held[i]);
    json_out_array_end(json);
}

static void left_json(struct json_out *json, const struct subject *subject) {
    json_out_key(json, "stays");
    json_out_array(json);
    for (size_t i = 0; i < subject->data.count; i++)
        if (is_left(&subject->data.held[i])) held_json(json, &subject->data.held[i]);
    json_out_array_end(json);
}

#define KINDS_BLOCK (1u << DISCLOSURE_OUT | 1u << DISCLOSURE_IN)
#define KINDS_LOOK  (1u << DISCLOSURE_LOOK)
#define KINDS_ERASE (1u << DISCLOSURE_ERASE)

static void answer_put_json(struct buf *out, const struct subject *subject) {
    char place[SUBJECT_PLACE_BYTES];
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("value", subject->value));
    for (enum list list = LIST_HELD; list <= LIST_UNREAD; list++) list_json(&json, subject, list);
    json_out_keys(&json, KEY("more", subject->data.more), KEY("texts_read", subject->read));
    if (person_caveat(&subject->data.meanings.wanted))
        json_out_keys(&json, KEY("note", person_caveat(&subject->data.meanings.wanted)));
    json_out_key(&json, "not_searched");
    json_out_array(&json);
    for (size_t i = 0; subject_not_searched(place, subject, i); i++) json_out_text(&json, place);
    json_out_array_end(&json);
    rows_json(&json, subject, "blocks", KINDS_BLOCK);
    rows_json(&json, subject, "looked", KINDS_LOOK);
    rows_json(&json, subject, "erased", KINDS_ERASE);
    rows_json(&json, subject, "reasons", KINDS_REASON);
    if (reasons_count(subject) > 0) json_out_keys(&json, KEY("reasons_note", REASONS_STAY));
    agency_nodes_json(&json, &subject->nodes);
    json_out_object_end(&json);
    json_out_line(&json);
}

static void rows_text(struct buf *out, const struct subject *subject, const char *head, unsigned kinds) {
    buf_put_format(out, "%s\n", head);
    for (size_t i = 0; i < subject->found_count; i++) {
        if (!is_among(&subject->found[i], kinds)) continue;
        buf_put_text(out, "  ");
        buf_put(out, bytes_of_buf(&subject->found[i].line));
        buf_put_text(out, "\n");
    }
}

static void nodes_text(struct buf *out, const struct agency_nodes *nodes) {
    char name[AGENCY_NODE_TEXT_BYTES];
    const char *between = "answered by: ";
    for (size_t i = 0; i < nodes->count; i++) {
        if (agency_node_silent(&nodes->list[i]).size > 0) continue;
        agency_node_name(name, &nodes->list[i]);
        buf_put_format(out, "%s%s%s", between, name, i == 0 ? " (this one)" : "");
        between = ", ";
    }
    buf_put_text(out, "\n");
}

/* Ends the line of an entry of another store, and adds what it says, since no `comity get` shows that. */
static void entry_text(struct buf *out, const struct subject_object *held, const struct item *item) {
    const char *kind = letter_words(plain_type(item->type));
    uint8_t room[PERSON_REMEDY_BYTES];
    char line[2 * TITLE_BYTES_MAX];
    struct buf words = {};
    const struct bytes remedy = person_entry_remedy(room, held->cursor, bytes_of_buf(&held->encoded));
    buf_put_format(out, "%c%s%s%.8s\n", tolower(kind[0]), kind + 1, held->at[0] ? ", at node " : "", held->at);
    mentions_prose(&words, item->text);
    log_escape(line, sizeof line, bytes_trimmed(bytes_of_buf(&words)));
    if (line[0]) buf_put_format(out, "    %s\n", line);
    if (remedy.size > 0)
        buf_put_format(out, "    an erasure leaves it; to remove it: %.*s\n", (int)remedy.size, (const char *)remedy.data);
    out->failed |= words.failed;
    buf_free(&words);
}

static void held_text(struct buf *out, const struct subject *subject, const struct subject_object *held) {
    struct item item;
    char moment[MOMENT_TEXT_BYTES] = "-";
    if (item_decode(&item, bytes_of_buf(&held->encoded)) != OK) return;
    if (!person_entry_numbered(held->cursor)) moment_text(moment, held->arrived_ms);
    buf_put_format(out, "  %s%s%s%.*s\t%s\t%s\t%s, ", held->personal ? "PERSONAL " : "",
                   held->kept ? "KEPT BY A COURT'S ORDER " : "",
                   held->named || is_apart(held)         ? ""
                   : subject->data.meanings.wanted.named ? "SIMILAR NAME "
                                                         : "SIMILAR ",
                   (int)item.id.size, (const char *)item.id.data, tlp_name(item.tlp), moment, held->author);
    if (person_entry_numbered(held->cursor))
        entry_text(out, held, &item);
    else if (bytes_equal_text(item.type, CASE_DESCRIPTION_TYPE))
        buf_put_format(out, "the description of the case %.*s\n", (int)case_of(&item).size, (const char *)case_of(&item).data);
    else if (held->own_record)
        buf_put_format(out, "%sown record of the case %.*s\n", held->earlier ? "earlier text of an " : "", (int)case_of(&item).size,
                       (const char *)case_of(&item).data);
    else
        buf_put_format(out, "entry %" PRIu64 "%s%.8s\n", held->seq, held->at[0] ? ", at node " : "", held->at);
    char title[2 * TITLE_BYTES_MAX];
    log_escape(title, sizeof title, bytes_of_text(is_apart(held) ? TITLE_OF(&item) : ""));
    if (is_apart(held) && !person_entry_numbered(held->cursor))
        buf_put_format(out, "    %s\n", title);
    else if (!held->named && !is_apart(held))
        buf_put_format(out, "    %s%s%s\n", person_closeness_text(held->match.closeness), held->match.birth ? "; " : "",
                       particular_birth_text(held->match.birth));
}

static void list_text(struct buf *out, const struct subject *subject, enum list list, const char *head) {
    if (list_count(subject, list) > 0) buf_put_format(out, "%s: %zu\n", head, list_count(subject, list));
    for (size_t i = 0; i < subject->data.count; i++)
        if (list_of(&subject->data.held[i]) == list) held_text(out, subject, &subject->data.held[i]);
}

static void staying_text(struct buf *out, const struct subject *subject, const char *verb) {
    char head[200];
    snprintf(head, sizeof head, "%s, " LINKED_BY " (--linked erases them too)", verb);
    list_text(out, subject, LIST_LINKED, head);
    snprintf(head, sizeof head, "%s, " UNREAD, verb);
    list_text(out, subject, LIST_UNREAD, head);
    if (left_count(subject) > 0) buf_put_format(out, "%s, for a person to remove: %zu\n", verb, left_count(subject));
    for (size_t i = 0; i < subject->data.count; i++)
        if (is_left(&subject->data.held[i])) held_text(out, subject, &subject->data.held[i]);
}

static void answer_put_text(struct buf *out, const struct subject *subject) {
    char place[SUBJECT_PLACE_BYTES];
    if (list_count(subject, LIST_HELD) == 0)
        buf_put_text(out, subject->data.count > 0 ? "held: 0\n" : "held: none was found in what was searched\n");
    list_text(out, subject, LIST_HELD, "held");
    list_text(out, subject, LIST_LINKED, LINKED_BY);
    list_text(out, subject, LIST_UNREAD, UNREAD);
    if (subject->data.more)
        buf_put_text(out, "  and more, which are not listed: ask for more of the name, or erase and ask again\n");
    buf_put_format(out, "searched: the index of values, and %" PRIu64 " texts of objects, alerts, requests and their answers\n",
                   subject->read);
    if (person_caveat(&subject->data.meanings.wanted))
        buf_put_format(out, "note: %s\n", person_caveat(&subject->data.meanings.wanted));
    buf_put_text(out, "not searched: ");
    for (size_t i = 0; subject_not_searched(place, subject, i); i++) buf_put_format(out, "%s%s", i ? "; " : "", place);
    buf_put_text(out, "\n");
    rows_text(out, subject, "batches that carried it:", KINDS_BLOCK);
    buf_put_text(out,
                 "  (with those of a held object's recalled versions. If the object is no longer held, its batches may be missing: "
                 "`comity recall status VALUE` names the recipients)\n");
    rows_text(out, subject, "who searched for it:", KINDS_LOOK);
    rows_text(out, subject, "erased before:", KINDS_ERASE);
    if (reasons_count(subject) > 0) rows_text(out, subject, "named in a reason; " REASONS_STAY ":", KINDS_REASON);
    nodes_text(out, &subject->nodes);
}

/* --- the letter to the person --- */

static enum outcome ledger_answer(struct subject *subject, const char *path) {
    struct private_file file = {0};
    struct buf permissions = {0}, searched = {0}, missed = {0}, out = {0};
    char place[SUBJECT_PLACE_BYTES];
    enum outcome outcome = client_fetch(subject->invocation, QUESTION(PERMISSION, ask_number, VERB_PERMISSION_LIST), &permissions);
    if (outcome == OUTCOME_SUCCESS) outcome = private_file_open(&file, subject->invocation, path);
    buf_put_format(&searched, "the index of values, and %" PRIu64 " texts of objects, alerts, requests and their answers",
                   subject->read);
    for (size_t i = 0; subject_not_searched(place, subject, i); i++) buf_put_format(&missed, "%s%s", i ? "; " : "", place);
    const struct letter_facts facts = {.findings = &subject->data,
                                       .own_name = subject->source.own.card.agency.name,
                                       .name = ledger_names_find,
                                       .names = &subject->names,
                                       .permissions = bytes_of_buf(&permissions),
                                       .now_ms = clock_wall_ms(),
                                       .searched = bytes_of_buf(&searched),
                                       .not_searched = bytes_of_buf(&missed)};
    if (outcome == OUTCOME_SUCCESS) {
        (command_has(subject->invocation, "neutral") ? letter_write_neutral : letter_write)(&out, &facts);
        out.failed |= searched.failed || missed.failed;
        private_file_write(&file, &out);
    }
    buf_free(&permissions);
    buf_free(&searched);
    buf_free(&missed);
    buf_free(&out);
    return private_file_finish(&file, outcome);
}

/* --- both commands --- */

enum outcome ledger_subject(const struct invocation *invocation, const char *value) {
    struct subject subject;
    struct buf out = {0};
    const char *path = command_value(invocation, "answer");
    if (!path && command_has(invocation, "neutral")) return command_usage(invocation, "--neutral is a form of --answer FILE");
    enum outcome outcome = subject_open(&subject, invocation, value, path ? SUBJECT_LINKED_COUNT | SUBJECT_UNDATED_COUNT : 0);
    if (outcome == OUTCOME_SUCCESS && path) outcome = ledger_answer(&subject, path);
    if (outcome == OUTCOME_SUCCESS) {
        (invocation->json ? answer_put_json : answer_put_text)(&out, &subject);
        command_print_buf(&out);
        if (subject.data.count == 0) outcome = OUTCOME_NOT_FOUND;
    }
    subject_close(&subject);
    buf_free(&out);
    return outcome;
}

/* How much went. */
struct erased {
    uint64_t own;
    struct told_erased told;
};

static enum err erased_take(void *context, const struct frame *frame) {
    struct erased *erased = context;
    if (frame->type == FRAME_ANSWER_LEDGER && !told_erased_read(&erased->told, frame->body)) return ERR_FORMAT;
    if (frame->type == FRAME_ANSWER_DOCUMENT) erased->own = ledger_details_uint(frame->body, "objects");
    return OK;
}

/* Of the rows that have to do with the value only questions hold anything of it. */
static bool row_erased(const struct found *found, bool similar) {
    return is_among(found, KINDS_LOOK) && (similar || !found->similar);
}

static enum outcome erase_ask(struct subject *subject, const char *reason, bool similar, struct erased *erased) {
    struct buf values = {0}, rows = {0}, cursors = {0};
    uint32_t count = 0, held = 0;
    for (size_t i = 0; i < subject->data.count; i++)
        if ((subject->data.held[i].by_text || subject->data.held[i].linked) && erase_outlook_takes(&subject->data.held[i], similar))
            pack_write_uint(&cursors, subject->data.held[i].cursor), held++;
    for (size_t i = 0; i < subject->found_count; i++)
        if (row_erased(&subject->found[i], similar)) pack_write_uint(&rows, subject->found[i].number), count++;
    const struct ask_erase ask = {.values = observables_list(&values, subject->data.meanings.list, subject->data.meanings.count),
                                  .rows = {count, bytes_of_buf(&rows)},
                                  .reason = bytes_of_text(reason),
                                  .cursors = {held, bytes_of_buf(&cursors)}};
    enum outcome outcome =
        values.failed || rows.failed || cursors.failed
            ? client_lost(&subject->source.client, ERR_MEMORY)
            : client_exchange(&subject->source.client, QUESTION_OF(ERASE, ask_erase, &ask), erased_take, erased, NULL);
    buf_free(&values), buf_free(&rows), buf_free(&cursors);
    return outcome;
}

/* The other nodes hold objects that this one never had, and rows of their own. */
static enum outcome erase_elsewhere(struct subject *subject, const char *reason, struct agency_nodes *nodes) {
    return agency_nodes_ask(nodes, &subject->source.client,
                            QUESTION(NODES, ask_noted, asked_text("erase"), asked_text(subject->value), asked_text(reason)));
}

static void erased_nodes_json(struct buf *out, const struct agency_nodes *nodes) {
    struct json_out json = json_out_of(out);
    agency_nodes_json(&json, nodes);
    buf_put_text(out, "}\n");
}

static unsigned erasure_how(const struct invocation *invocation) {
    return SUBJECT_ERASING | (command_has(invocation, "linked") ? SUBJECT_LINKED_COUNT : 0);
}

static enum outcome erase_all(const struct invocation *invocation, const char *value, const char *reason) {
    struct subject subject;
    struct buf out = {0};
    struct erased erased = {0};
    struct agency_nodes nodes = {0};
    const bool all = command_has(invocation, "similar");
    uint64_t rows = 0, kept = 0, similar = 0, files = 0;
    enum outcome outcome = subject_open(&subject, invocation, value, SUBJECT_HERE | erasure_how(invocation));
    for (size_t i = 0; i < subject.found_count; i++) rows += row_erased(&subject.found[i], all);
    for (size_t i = 0; i < subject.data.count; i++) kept += subject.data.held[i].on_hold && subject.data.held[i].named;
    for (const struct subject_object *held = subject.data.held; held < subject.data.held + subject.data.count; held++)
        *(held->by_content ? &files : &similar) += !held->named && !held->kept && !held->stays && !is_apart(held);
    if (outcome == OUTCOME_SUCCESS && subject.data.count > 0) client_recall_note(&subject.source.client);
    if (outcome == OUTCOME_SUCCESS) outcome = erase_ask(&subject, reason, all, &erased);
    if (outcome == OUTCOME_SUCCESS) outcome = erase_elsewhere(&subject, reason, &nodes);
    if (outcome == OUTCOME_SUCCESS && invocation->json)
        buf_put_format(&out,
                       "{\"own\":%" PRIu64 ",\"others\":%" PRIu64 ",\"rows\":%" PRIu64 ",\"statuses\":%" PRIu64
                       ",\"waited\":%" PRIu64 ",\"kept\":%" PRIu64 ",\"records\":%" PRIu64 ",\"similar\":%" PRIu64 ",",
                       erased.own, erased.told.others, erased.told.rows, erased.told.statuses, erased.told.waited, kept,
                       erased.told.records, files + (all ? 0 : similar));
    else if (outcome == OUTCOME_SUCCESS)
        buf_put_format(&out,
                       "%" PRIu64 " own objects recalled, %" PRIu64 " taken out of the outbox, %" PRIu64
                       " of other nodes erased here, details of %" PRIu64 " rows erased, %" PRIu64
                       " rows removed from the status reports of clients' posts\n",
                       erased.own, erased.told.waited, erased.told.others, erased.told.rows, erased.told.statuses);
    if (outcome == OUTCOME_SUCCESS && !invocation->json && erased.told.records > 0)
        buf_put_format(&out, "%" PRIu64 " own records erased from their cases, or contacts and notes from other stores\n",
                       erased.told.records);
    if (outcome == OUTCOME_SUCCESS && !invocation->json && kept > 0)
        buf_put_format(&out, "%" PRIu64 " stay as evidence, by a court's order: `comity evidence list`\n", kept);
    if (outcome == OUTCOME_SUCCESS && !invocation->json && erased.told.rows < rows)
        buf_put_format(&out, "%" PRIu64 " rows of searches keep the value while a legal hold does: erase again after its release\n",
                       rows);
    if (outcome == OUTCOME_SUCCESS && !invocation->json && similar > 0 && !all)
        buf_put_format(&out,
                       "%" PRIu64 " with a similar name stay: read them (`comity ledger subject`); if all are about this person, "
                       "--similar erases them, too\n",
                       similar);
    if (outcome == OUTCOME_SUCCESS && !invocation->json && files > 0)
        buf_put_format(&out,
                       "%" PRIu64 " files with a similar name in their content stay: read them (`comity ledger subject`); "
                       "`comity ledger erase ID` erases one\n",
                       files);
    if (outcome == OUTCOME_SUCCESS && invocation->json)
        buf_put_format(&out, "\"linked\":%zu,\"unread\":%zu,\"reasons\":%zu,\"stays\":%zu,", list_count(&subject, LIST_LINKED),
                       list_count(&subject, LIST_UNREAD), reasons_count(&subject), left_count(&subject));
    if (outcome == OUTCOME_SUCCESS && !invocation->json) staying_text(&out, &subject, "not erased");
    if (outcome == OUTCOME_SUCCESS && !invocation->json && reasons_count(&subject) > 0)
        buf_put_format(&out, "%zu rows of this ledger have it in a reason (`comity ledger subject`); " REASONS_STAY "\n",
                       reasons_count(&subject));
    if (outcome == OUTCOME_SUCCESS) (invocation->json ? erased_nodes_json : agency_nodes_erased)(&out, &nodes);
    if (outcome == OUTCOME_SUCCESS && !invocation->json && nodes.count > 1)
        buf_put_text(&out, "`comity ledger subject` lists what stays at those nodes, such as a value seen in their logs\n");
    agency_nodes_free(&nodes);
    command_print_buf(&out);
    subject_close(&subject);
    buf_free(&out);
    return outcome;
}

static void outlook_json(struct buf *out, const struct subject *subject, bool similar) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("dry_run", (bool)true), KEY("value", subject->value), KEY("more", subject->data.more));
    json_out_key(&json, "goes");
    json_out_array(&json);
    for (size_t i = 0; i < subject->data.count; i++)
        if (erase_outlook_takes(&subject->data.held[i], similar)) held_json(&json, &subject->data.held[i]);
    json_out_array_end(&json);
    list_json(&json, subject, LIST_LINKED);
    list_json(&json, subject, LIST_UNREAD);
    left_json(&json, subject);
    agency_nodes_json(&json, &subject->nodes);
    json_out_object_end(&json);
    json_out_line(&json);
}

static void outlook_text(struct buf *out, const struct subject *subject, bool similar) {
    char name[AGENCY_NODE_TEXT_BYTES];
    size_t count = 0;
    for (size_t i = 0; i < subject->data.count; i++) count += erase_outlook_takes(&subject->data.held[i], similar);
    buf_put_format(out, "would be erased: %zu%s\n", count, subject->data.more ? ", and more that are not listed" : "");
    for (size_t i = 0; i < subject->data.count; i++)
        if (erase_outlook_takes(&subject->data.held[i], similar)) held_text(out, subject, &subject->data.held[i]);
    buf_put_text(out,
                 "with them go their earlier versions and attachments, what waits in the outbox with this value, and the value "
                 "in the ledger's searches\n");
    staying_text(out, subject, "would stay");
    count += list_count(subject, LIST_LINKED) + list_count(subject, LIST_UNREAD) + left_count(subject);
    if (count < subject->data.count)
        buf_put_format(out, "would stay: %zu, similar or kept by a court's order (`comity ledger subject`)\n",
                       subject->data.count - count);
    for (size_t i = 0; i < subject->nodes.count; i++) {
        const struct bytes why = agency_node_silent(&subject->nodes.list[i]);
        agency_node_name(name, &subject->nodes.list[i]);
        if (why.size > 0)
            buf_put_format(out, "not listed: what %s would erase: %.*s\n", name, (int)why.size, (const char *)why.data);
    }
}

/* A search of its own, since it leaves ledger rows with the value, which the erasure's search has to find. */
static enum outcome erase_foresee(const struct invocation *invocation, const char *value) {
    const bool similar = command_has(invocation, "similar"), dry = command_has(invocation, "dry-run");
    struct person_wanted wanted;
    struct subject subject;
    struct buf out = {0};
    person_wanted_of(&wanted, bytes_of_text(value));
    if (!wanted.named && !dry && !consent_wanted(invocation)) return OUTCOME_SUCCESS;
    enum outcome outcome = subject_open(&subject, invocation, value, erasure_how(invocation));
    if (outcome == OUTCOME_SUCCESS && wanted.named) outcome = erase_outlook_one_person(&subject, similar);
    if (outcome == OUTCOME_SUCCESS) (invocation->json ? outlook_json : outlook_text)(&out, &subject, similar);
    subject_close(&subject);
    if (outcome == OUTCOME_SUCCESS && dry) command_print_buf(&out);
    if (outcome == OUTCOME_SUCCESS && !dry) outcome = consent_ask(invocation, bytes_of_buf(&out), "Erase this for good?");
    buf_free(&out);
    return outcome;
}

enum outcome ledger_erase(const struct invocation *invocation, const char *value) {
    const char *reason = command_value(invocation, "reason");
    if (command_has(invocation, "dry-run")) return erase_foresee(invocation, value);
    if (!reason || !*reason || strlen(reason) > REASON_MAX || !pack_utf8_valid(bytes_of_text(reason)))
        return command_usage(invocation, "give --reason TEXT, of at most %d bytes: the ledger records it", REASON_MAX);
    const enum outcome outcome = erase_foresee(invocation, value);
    return outcome == OUTCOME_SUCCESS ? erase_all(invocation, value, reason) : outcome;
}
