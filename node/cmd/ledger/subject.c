#include "node/cmd/ledger/subject.h"

#include "node/client/lacking.h"
#include "node/control/requests_privacy.h"
#include "node/engine/base/ledger/ledger_told.h"
#include "node/engine/law/privacy/letter_words.h"
#include "node/formats/json/document.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- the ledger rows about the subject --- */

static void found_line(struct subject *subject, struct found *found, const struct disclosure_row *row,
                       const struct disclosure_record *record) {
    struct buf *out = &found->line;
    if (!subject->invocation->json) {
        if (found->similar) buf_put_text(out, subject->data.meanings.wanted.named ? "SIMILAR NAME " : "SIMILAR ");
        ledger_row_line(out, row, record, &subject->names);
        if (subject->data.at[0]) buf_put_format(out, "\tat node %.8s", subject->data.at);
        return;
    }
    struct json_out json = json_out_of(out);
    ledger_put_row(&json, row);
    json_out_key(&json, "details");
    ledger_put_details(&json, record);
    json_out_key(&json, "similar");
    json_out_bool(&json, found->similar);
    if (subject->data.at[0]) {
        json_out_key(&json, "at");
        json_out_text(&json, subject->data.at);
    }
    json_out_object_end(&json);
}

static enum err row_take(void *context, const struct frame *frame) {
    struct subject *subject = context;
    struct told_ledger_row told;
    struct disclosure_record record = {0};
    struct disclosure_row row;
    if (frame->type != FRAME_ANSWER_LEDGER || !told_ledger_row_read(&told, frame->body)) return ERR_FORMAT;
    const struct bytes node = subject->nodes.count > 0
                                  ? document_string(bytes_of_buf(&subject->nodes.list[subject->nodes.count - 1]), "node")
                                  : bytes_of("", 0);
    (void)snprintf(subject->data.at, sizeof subject->data.at, "%.*s", (int)node.size, (const char *)node.data);
    struct found *grown = array_room(subject->found, subject->found_count, &subject->found_capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    subject->found = grown;
    ledger_record_read(&record, &told);
    if (record.details_state == DISCLOSURE_GOOD && disclosure_row_read(&row, told.row) == OK) {
        const enum subject_match match = findings_in_row(&subject->data, &row, &record);
        const enum subject_match reason = subject_in_reason(&subject->data.meanings, bytes_of_buf(&record.details));
        struct found *found = &grown[subject->found_count++];
        *found = (struct found){.number = row.number,
                                .kind = row.kind,
                                .similar = (match ? match : reason) == SUBJECT_SIMILAR_NAME,
                                .recorded = match || !reason,
                                .reason = reason != SUBJECT_ABSENT};
        found_line(subject, found, &row, &record);
        subject->data.memory_failed |= found->line.failed;
    }
    buf_free(&record.details);
    return OK;
}

/* --- the engine's reply --- */

static enum err part_take(void *context, const struct frame *frame) {
    struct subject *subject = context;
    struct findings *findings = &subject->data;
    const size_t before = findings->count;
    if (frame->type != FRAME_ANSWER_HELD) return agency_nodes_take(&subject->nodes, frame);
    findings_read(findings, frame->body, &subject->read);
    if (findings->count == before) return OK;
    struct subject_object *held = &findings->held[before];
    if (held->undated && !(subject->how & SUBJECT_UNDATED_COUNT)) held->named = false;
    if (held->linked && !(subject->how & SUBJECT_LINKED_COUNT)) held->named = false;
    return OK;
}

bool subject_not_searched(char out[static SUBJECT_PLACE_BYTES], const struct subject *subject, size_t index) {
    size_t count = 0;
    if (lacking_heard() && index-- == 0) {
        (void)snprintf(out, SUBJECT_PLACE_BYTES, "older objects that this node lacks, unless another node has searched them");
        return true;
    }
    while (findings_not_searched(&subject->data, count)) count++;
    (void)snprintf(out, SUBJECT_PLACE_BYTES, "%s", index < count ? letter_words(findings_not_searched(&subject->data, index)) : "");
    for (size_t i = 0, at = count; i < subject->nodes.count && index >= count; i++) {
        char name[AGENCY_NODE_TEXT_BYTES];
        const struct bytes why = agency_node_silent(&subject->nodes.list[i]);
        if (why.size == 0 || at++ != index) continue;
        agency_node_name(name, &subject->nodes.list[i]);
        (void)snprintf(out, SUBJECT_PLACE_BYTES, "%s of this agency: %.*s", name, (int)why.size, (const char *)why.data);
        return true;
    }
    return index < count;
}

enum outcome subject_open(struct subject *subject, const struct invocation *invocation, const char *value, unsigned how) {
    *subject =
        (struct subject){.invocation = invocation, .value = value, .how = how, .nodes = {.part = row_take, .context = subject}};
    subject->source.lock = subject->source.client.link.channel.fd = -1;
    const struct ask_privacy_find ask = {asked_text(value), how & SUBJECT_HERE, how & SUBJECT_ERASING};
    if (!findings_begin(&subject->data, ask.name, FINDINGS_MAX))
        return command_usage(invocation, "invalid value: it is empty, not UTF-8, or longer than %d bytes", ITEM_VALUE_BYTES_MAX);
    enum outcome outcome = ledger_source_open(&subject->source, invocation, true);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    ledger_names_read(&subject->names, &subject->source);
    outcome = client_exchange(&subject->source.client, QUESTION_OF(PRIVACY, ask_privacy_find, &ask), part_take, subject, NULL);
    subject->data.at[0] = 0;
    for (size_t i = 0; i < subject->nodes.count; i++)
        subject->read += document_number(bytes_of_buf(&subject->nodes.list[i]), "texts_read");
    if (outcome == OUTCOME_SUCCESS && subject->data.memory_failed)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    return outcome;
}

void subject_close(struct subject *subject) {
    findings_free(&subject->data);
    ledger_source_close(&subject->source);
    ledger_names_free(&subject->names);
    agency_nodes_free(&subject->nodes);
    for (size_t i = 0; i < subject->found_count; i++) buf_free(&subject->found[i].line);
    free(subject->found);
}
