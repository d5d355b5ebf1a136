#include "node/cmd/publish/correct_rest.h"

#include "node/engine/holdings/objects/recall_text.h"
#include "node/base/clock.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/own_records.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/publish/recalling.h"
#include "node/control/answer.h"
#include "node/control/requests_publish.h"
#include "node/control/requests_sharing.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/formats/intake.h"
#include "node/formats/text/intake_quiet.h"
#include "node/formats/json/document.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/mending.h"
#include "node/formats/stix/particulars.h"
#include "node/formats/text/uuid.h"

#include <stdio.h>
#include <sys/param.h>

enum remedy { REMEDY_CORRECT, REMEDY_RECALL, REMEDY_REVISE, REMEDY_BY_HAND, REMEDY_AUTHOR, REMEDY_KEPT };
static const struct {
    const char *name, *text;
} remedies[] = {
    [REMEDY_CORRECT] = {"correct", "a correction"},
    [REMEDY_RECALL] = {"recall", "a recall"},
    [REMEDY_REVISE] = {"revise", "a correction of the own record"},
    [REMEDY_BY_HAND] = {"by-hand", "none: `comity case add` replaces it, `case remove` removes it"},
    [REMEDY_AUTHOR] = {"author", "none: tell its author"},
    [REMEDY_KEPT] = {"kept", "none: --keep"},
};

struct carrier {
    enum remedy remedy;
    char id[ITEM_ID_BYTES_MAX + 1];
    char where[128];   /* its author, or its case */
    struct buf mended; /* the text of a correction, or the encoded own record */
    struct buf parts;  /* of a file: the ids that are recalled with it */
    uint32_t part_count;
};

struct rest {
    struct client client;
    struct mending mending;
    struct bytes corrected; /* the id of the record whose correction this follows; may be empty */
    struct buf carriers;
    struct document_rows rows, commands;
    enum outcome outcome;
};

static size_t carrier_count(const struct rest *rest) { return rest->carriers.size / sizeof(struct carrier); }
static struct carrier *carrier_at(const struct rest *rest, size_t index) {
    return (struct carrier *)(void *)rest->carriers.data + index;
}

static void carriers_free(struct rest *rest) {
    for (size_t i = 0; i < carrier_count(rest); i++) {
        buf_free(&carrier_at(rest, i)->mended);
        buf_free(&carrier_at(rest, i)->parts);
    }
    buf_free(&rest->carriers);
}

/* --- finding --- */

static bool is_kept(const struct rest *rest, struct bytes id) {
    const char *list;
    for (size_t i = 0; (list = command_value_at(rest->client.invocation, "keep", i)); i++)
        for (const char *at = list, *end; at; at = *end ? end + 1 : NULL) {
            end = at + strcspn(at, ",");
            if (bytes_equal(bytes_of(at, (size_t)(end - at)), id)) return true;
        }
    return false;
}

/* Takes the carrier's buffers. */
static enum err carrier_add(struct rest *rest, struct carrier *carrier, struct bytes id, struct bytes where) {
    (void)snprintf(carrier->id, sizeof carrier->id, "%.*s", (int)id.size, (const char *)id.data);
    (void)snprintf(carrier->where, sizeof carrier->where, "%.*s", (int)where.size, (const char *)where.data);
    if (is_kept(rest, id)) carrier->remedy = REMEDY_KEPT;
    buf_put_raw(&rest->carriers, carrier, sizeof *carrier);
    return carrier->mended.failed || carrier->parts.failed ? ERR_MEMORY : buf_result(&rest->carriers);
}

/* Does the item have the wrong data? `mended` then gets its text with the right ones, if that can be made. */
static bool carries(const struct rest *rest, const struct item *item, struct buf *mended) {
    SCOPED struct buf text = {0};
    const struct bytes words = correction_without_reason(&text, item->text) ? bytes_of_buf(&text) : item->text;
    const bool needed = !item->revoked && mending_needed(&rest->mending, words);
    if (needed && !mending_apply(mended, &rest->mending, words)) buf_clear(mended);
    return needed;
}

static enum err object_take(void *context, const struct answer *answer) {
    struct rest *rest = context;
    const struct item *item = &answer->item;
    struct carrier carrier = {.remedy = REMEDY_AUTHOR};
    if ((answer->evidence.own && bytes_equal(item->id, rest->corrected)) || !carries(rest, item, &carrier.mended)) return OK;
    if (answer->evidence.own)
        carrier.remedy = carrier.mended.size > 0 && jsonpick_exists(item->text, "modified") ? REMEDY_CORRECT : REMEDY_RECALL;
    carrier.part_count = file_object_parts(&carrier.parts, item);
    return carrier_add(rest, &carrier, item->id, answer->author);
}

static enum outcome objects_find(struct rest *rest, struct bytes value) {
    struct client_answers answers = {&rest->client, object_take, rest};
    uint64_t counts[4] = {0};
    enum outcome outcome;
    do {
        struct buf list = {0};
        const struct ask_values ask = {ledger_scan_question(&list, counts[2], value)};
        outcome = client_counts(&rest->client, QUESTION_OF(SEARCH, ask_values, &ask), client_answer, &answers, counts, 4);
        buf_free(&list);
    } while (outcome == OUTCOME_SUCCESS && counts[2] != 0);
    return outcome;
}

static void request_take(void *context, struct bytes row) {
    struct rest *rest = context;
    const bool ours = !document_flag(row, "incoming");
    SCOPED struct buf text = {0};
    uint8_t id[UUID_BYTES];
    char name[sizeof INQUIRY_TYPE "--" + UUID_CHARS] = INQUIRY_TYPE "--";
    buf_put(&text, document_string(row, "about"));
    buf_put_text(&text, "; ");
    buf_put(&text, document_string(row, "text"));
    if (mending_needed(&rest->mending, bytes_of_buf(&text)) && hex_decode(id, sizeof id, document_string(row, "id"))) {
        uuid_text(name + strlen(name), id);
        (void)carrier_add(rest, &(struct carrier){.remedy = ours ? REMEDY_RECALL : REMEDY_AUTHOR}, bytes_of_text(name),
                          document_string(row, "agency"));
    }
    rest->carriers.failed |= text.failed;
}

static enum err item_keep(void *out, const struct item *item, const struct intake_place *place) {
    (void)place;
    return ((struct buf *)out)->size == 0 ? item_encode(out, item) : OK;
}

/* Encodes the mended text as a later version of the record, with the values that it now has. Nothing if it is no valid object. */
static void record_make(struct buf *out, const struct rest *rest, const struct item *item, struct bytes mended) {
    const struct correction correction = {.before = item->text,
                                          .text = mended,
                                          .reason = dealing_value(rest->client.invocation, "reason"),
                                          .modified_ms = MAX(clock_wall_ms(), item->modified_ms + 1)};
    const struct intake_options options = {.format = INTAKE_STIX,
                                           .now_ms = clock_wall_ms(),
                                           .tlp = item->tlp,
                                           .context = out,
                                           .accept = item_keep,
                                           .refuse = intake_refusal_pass};
    SCOPED struct buf text = {0};
    if (!correction_write(&text, &correction)) mended = bytes_of_buf(&text);
    struct intake *intake = intake_new(&options);
    if (!intake || intake_feed(intake, mended) != OK || intake_finish(intake) != OK) buf_clear(out);
    intake_free(intake);
}

static enum err record_take(void *context, const struct told_own_record *told, const struct item *item) {
    struct rest *rest = context;
    struct carrier carrier = {0};
    struct buf mended = {0};
    struct marks marks;
    (void)told;
    if (marks_decode(&marks, item->marks) != OK) return ERR_FORMAT;
    if (!carries(rest, item, &mended)) return OK;
    if (mended.size > 0) record_make(&carrier.mended, rest, item, bytes_of_buf(&mended));
    buf_free(&mended);
    carrier.remedy = carrier.mended.size > 0 ? REMEDY_REVISE : REMEDY_BY_HAND;
    return carrier_add(rest, &carrier, item->id, marks.case_ref);
}

/* A text need not have the date in a form that a search compares, so a person is sought by the name alone. */
static void sought_put(void *out, const struct particular *particular) {
    if (particular->kind == PARTICULAR_PERSON)
        buf_put(out, particular->name);
    else
        particular_text(out, particular);
}

static enum outcome carriers_find(struct rest *rest) {
    SCOPED struct buf sought = {0}, requests = {0};
    (void)!particulars_of_text(rest->mending.wrong, sought_put, &sought);
    const struct bytes value = sought.size > 0 ? bytes_of_buf(&sought) : rest->mending.wrong;
    enum outcome outcome = objects_find(rest, value);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document(&rest->client, QUESTION(REQUEST, ask_number, VERB_REQUEST_LIST), &requests);
    if (outcome == OUTCOME_SUCCESS) (void)document_each(bytes_of_buf(&requests), "requests", request_take, rest);
    if (outcome == OUTCOME_SUCCESS) outcome = own_records_each(&rest->client, bytes_of(NULL, 0), value, record_take, rest);
    return outcome == OUTCOME_SUCCESS && rest->carriers.failed ? client_lost(&rest->client, ERR_MEMORY) : outcome;
}

/* The reason of the correction is also the reason for looking. */
static enum outcome rest_open(struct rest *rest, const struct invocation *invocation) {
    const struct ask_named reason = {asked_text("reason"), dealing_value(invocation, "reason")};
    const enum outcome outcome = client_open(&rest->client, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return client_exchange(&rest->client, QUESTION_OF(EVIDENCE, ask_named, &reason), NULL, NULL, NULL);
}

static void rest_close(struct rest *rest) {
    client_close(&rest->client);
    carriers_free(rest);
    buf_free(&rest->rows.values);
    buf_free(&rest->commands.values);
}

static void row_put(struct rest *rest, const struct carrier *carrier, bool done) {
    document_row(&rest->rows, KEY("done", done), KEY("id", carrier->id), KEY("remedy", remedies[carrier->remedy].name),
                 KEY("remedy_text", remedies[carrier->remedy].text), KEY("where", carrier->where),
                 KEY("wrong", rest->mending.wrong));
}

/* --- after a correction --- */

static void quoted_put(struct buf *out, const char *before, struct bytes text) {
    if (text.size == 0) return;
    buf_put_format(out, "%s '", before);
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] == '\'')
            buf_put_text(out, "'\\''");
        else
            buf_put_u8(out, text.data[i]);
    buf_put_text(out, "'");
}

static void replaced_look(void *context, struct bytes row) {
    struct rest *rest = context;
    SCOPED struct buf command = {0};
    bool curable = false;
    rest->mending = (struct mending){document_string(row, "wrong"), document_string(row, "right")};
    if (rest->outcome == OUTCOME_SUCCESS) rest->outcome = carriers_find(rest);
    for (size_t i = 0; i < carrier_count(rest); i++) {
        row_put(rest, carrier_at(rest, i), false);
        curable |= carrier_at(rest, i)->remedy <= REMEDY_REVISE;
    }
    carriers_free(rest);
    quoted_put(&command, "comity correct rest", rest->mending.wrong);
    quoted_put(&command, " --right", rest->mending.right);
    quoted_put(&command, " --reason", dealing_value(rest->client.invocation, "reason"));
    if (curable) document_row(&rest->commands, KEY("command", bytes_of_buf(&command)));
}

enum outcome correct_rest_find(const struct invocation *invocation, struct buf *document) {
    struct rest rest = {.client.link.channel.fd = -1, .corrected = document_string(bytes_of_buf(document), "object")};
    SCOPED struct buf more = {0};
    if (document_count(bytes_of_buf(document), "replaced") == 0) return OUTCOME_SUCCESS;
    rest.outcome = rest_open(&rest, invocation);
    if (rest.outcome == OUTCOME_SUCCESS) (void)document_each(bytes_of_buf(document), "replaced", replaced_look, &rest);
    document_map(&more, KEY("carriers", &rest.rows), KEY("commands", &rest.commands));
    if (rest.outcome == OUTCOME_SUCCESS && (more.failed || document_merge(document, bytes_of_buf(&more)) != OK))
        rest.outcome = client_lost(&rest.client, ERR_MEMORY);
    rest_close(&rest);
    return rest.outcome;
}

static void command_put(void *out, struct bytes row) { print_text(out, "", document_string(row, "command")); }

void correct_rest_words(struct buf *out, struct bytes document) {
    if (document_count(document, "carriers") == 0) return;
    buf_put_text(out, "\nThese STILL have the wrong data:\n");
    (void)print_table(out, document, "carriers", "id, agency or case: where, has: wrong, remedy: remedy_text", NULL);
    if (document_count(document, "commands") > 0)
        buf_put_text(out, "This applies the remedies; add --keep ID for what is rightly about another person:\n");
    (void)document_each(document, "commands", command_put, out);
}

/* --- the one step --- */

static enum outcome remedy_apply(struct rest *rest, struct carrier *carrier) {
    const struct bytes reason = dealing_value(rest->client.invocation, "reason"), id = bytes_of_text(carrier->id);
    SCOPED struct buf document = {0};
    enum outcome outcome = OUTCOME_REFUSED;
    if (carrier->remedy == REMEDY_REVISE)
        return own_record_replace(&rest->client, bytes_of_text(carrier->where), bytes_of_buf(&carrier->mended));
    if (carrier->remedy == REMEDY_CORRECT) {
        const struct ask_correct ask = {.id = id,
                                        .reason = reason,
                                        .text = bytes_of_buf(&carrier->mended),
                                        .own_source = dealing_value(rest->client.invocation, "own-source")};
        outcome = client_document(&rest->client, QUESTION_OF(CORRECT, ask_correct, &ask), &document);
    }
    /* What the policy does not let be corrected must not stay wrong. */
    if (outcome == OUTCOME_REFUSED) {
        carrier->remedy = REMEDY_RECALL;
        pack_write_str(&carrier->parts, id);
        const struct ask_recall ask = {
            .cause = RECALL_BY_AUTHOR, .reason = reason, .ids = {carrier->part_count + 1, bytes_of_buf(&carrier->parts)}};
        outcome = client_document(&rest->client, QUESTION_OF(RECALL, ask_recall, &ask), &document);
    }
    return outcome;
}

static enum err rest_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "carriers", "id, agency or case: where, remedy: remedy_text, done", NULL,
                      "Nothing else has these data.\n");
}

enum outcome correct_rest(const struct invocation *invocation) {
    struct rest rest = {.client.link.channel.fd = -1};
    if (invocation->argument_count != 2 || command_has(invocation, "set"))
        return command_usage(invocation, "which data are wrong? comity correct rest 'NAME DATE' --right 'NAME DATE' --reason TEXT");
    rest.mending = (struct mending){asked_text(invocation->arguments[1]), dealing_value(invocation, "right")};
    const char *fault = mending_fault(&rest.mending);
    if (fault) return command_usage(invocation, "%s", fault);
    enum outcome outcome = rest_open(&rest, invocation), worst = OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = carriers_find(&rest);
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < carrier_count(&rest); i++) {
        struct carrier *carrier = carrier_at(&rest, i);
        const bool acts = carrier->remedy <= REMEDY_REVISE && !command_has(invocation, "dry-run");
        const enum outcome one = acts ? remedy_apply(&rest, carrier) : OUTCOME_SUCCESS;
        row_put(&rest, carrier, acts && one == OUTCOME_SUCCESS);
        worst = MAX(worst, one);
    }
    if (outcome == OUTCOME_SUCCESS) recalling_earlier_tell(&rest.client);
    outcome = client_rows_print(invocation, outcome, "carriers", &rest.rows, rest_words);
    rest.rows = (struct document_rows){0};
    rest_close(&rest);
    return outcome == OUTCOME_SUCCESS ? worst : outcome;
}
