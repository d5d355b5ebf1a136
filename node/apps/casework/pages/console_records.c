/* console_records: adds what a user typed to a case, with the request of `comity case add`, or corrects a record.

   Fields: case; tlp; text (a list of values, or a table); personal. Response: {added, known}. If a line cannot be read, nothing is
   added. With the field `corrects`, a record's id, the text is one record that takes its place. Response: {id}.

   With the field `offer`, nothing is added. Response: {} if the text can be added as it is. Otherwise it is read as a statement:
   the keys of console_offers.h, the text's own `label`, and the first `problem` if some of its lines are values. */
#include "node/apps/console/web/console_act.h"

#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/apps/casework/requests.h"
#include "node/formats/intake.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/person_record.h"
#include "node/formats/table/exported.h"
#include "node/formats/table/survey.h"
#include "node/apps/console/web/console_offers.h"

#include <stdio.h>

#define ITEMS_BYTES_MAX (256 * 1024)

struct adding {
    struct buf items, item;
    uint32_t count;
    bool exported;
    char problem[400];
};

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct adding *adding = context;
    char line[INTAKE_LINE_BYTES];
    (void)id;
    if (!adding->problem[0])
        snprintf(adding->problem, sizeof adding->problem, "%s: %.250s; nothing was added", intake_line_text(line, place), reason);
}

static void on_layout(void *context, const struct table *table) { ((struct adding *)context)->exported = table_exported(table); }

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct adding *adding = context;
    buf_clear(&adding->item);
    const enum err err = item_encode(&adding->item, item);
    if (err != OK) on_refuse(adding, place, NULL, err_text(err));
    if (adding->items.size + adding->item.size > ITEMS_BYTES_MAX) {
        on_refuse(adding, place, NULL, "these are too many records at once");
        return ERR_LIMIT;
    }
    pack_write_bin(&adding->items, bytes_of_buf(&adding->item));
    adding->count++;
    return buf_result(&adding->items);
}

/* Returns null, or why the text gives no records. */
static const char *text_read(struct adding *adding, const struct console_ask *ask, bool personal) {
    struct bytes text = console_field(ask, "text");
    const struct marks marks = {.personal = true};
    struct survey survey = {0};
    struct intake_options options = {.now_ms = clock_wall_ms(),
                                     .marks = personal ? &marks : NULL,
                                     .own_records = true,
                                     .context = adding,
                                     .accept = on_accept,
                                     .layout = on_layout,
                                     .refuse = on_refuse};
    if (!tlp_parse(&options.tlp, console_text(ask, "tlp"))) return "the label is unknown";
    memcpy(options.agency_id, ask->web->settings.agency_id, AGENCY_ID_BYTES);
    enum err err = intake_survey(&survey, &options, intake_input_of(&text));
    if (err == OK) err = intake_read(&options, intake_input_of(&text), NULL);
    survey_free(&survey);
    return adding->problem[0] ? adding->problem : err != OK ? err_text(err) : adding->count == 0 ? "there is nothing to add" : NULL;
}

static bool says_personal(const struct console_ask *ask) { return console_field(ask, "personal").size > 0; }

/* A form sends its fields beside the table that it makes of them. Its user has typed no line and no column. */
static bool field_refuse(struct console_ask *ask, struct buf *out) {
    struct person_record record;
    struct arena arena = {0};
    struct link_end end = {0};
    const char *why = NULL;
    for (enum person_field field = PERSON_FIELD_NONE + 1; !why && field < PERSON_FIELD_COUNT; field++) {
        for (struct bytes rest = console_text(ask, person_field_word(field)); !why && rest.size > 0;) {
            const struct bytes value = fields_split(&rest, ';');
            record.count = 0;
            why = person_record_add(&record, field, value, DATE_ORDER_UNKNOWN, &arena);
            if (!why) why = person_record_unborn(&record, clock_wall_ms());
            if (why) refusal_set(&end.refusal, "record.value", WITH(value, value), WITH(why, why));
        }
    }
    arena_free(&arena);
    if (why) console_refused(ask, out, ERR_FORMAT, &end);
    return why != NULL;
}

/* If the text would be taken as personal data, the refusal says so. */
static void text_refuse(struct console_ask *ask, struct buf *out, const char *problem) {
    struct adding again = {0};
    if (field_refuse(ask, out)) return;
    if (!says_personal(ask) && !text_read(&again, ask, true))
        console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_FORMAT, "record.personal");
    else
        console_refuse(ask, out, MHD_HTTP_BAD_REQUEST, ERR_FORMAT, problem);
    buf_free(&again.items);
    buf_free(&again.item);
}

/* Here and below an empty request comes first, so that nobody without the right has this process parse a text. */
static void record_correct(struct console_ask *ask, struct buf *out) {
    struct ask_case_amend asked = {.name = console_text(ask, "case"), .id = console_text(ask, "corrects")};
    struct adding adding = {0};
    if (!console_engine(ask, QUESTION_OF(CASE, ask_case_amend, &asked), NULL, out)) return;
    const char *problem = text_read(&adding, ask, says_personal(ask));
    asked.item = bytes_of_buf(&adding.item);
    if (problem)
        text_refuse(ask, out, problem);
    else if (adding.count > 1)
        console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_FORMAT, "record.several");
    else
        console_document(ask, QUESTION_OF(CASE, ask_case_amend, &asked), out);
    buf_free(&adding.items);
    buf_free(&adding.item);
}

static void records_add(struct console_ask *ask, struct buf *out) {
    struct ask_case_add asked = {.name = console_text(ask, "case")};
    struct adding adding = {0};
    SCOPED struct buf done = {0};
    uint64_t counts[3];
    if (!console_engine(ask, QUESTION_OF(CASE, ask_case_add, &asked), NULL, out)) return;
    const char *problem = text_read(&adding, ask, says_personal(ask));
    asked.items = (struct schema_list){adding.count, bytes_of_buf(&adding.items)};
    asked.exported = adding.exported;
    if (problem) {
        text_refuse(ask, out, problem);
    } else if (console_engine(ask, QUESTION_OF(CASE, ask_case_add, &asked), &done, out)) {
        struct json_out json = json_out_of(out);
        out->failed |= !told_counts_read(counts, 3, bytes_of_buf(&done));
        if (!out->failed) json_out_map(&json, KEY("added", counts[0]), KEY("known", counts[1]));
    }
    buf_free(&adding.items);
    buf_free(&adding.item);
}

static void values_offer(struct console_ask *ask, struct buf *out) {
    struct ask_case_add asked = {.name = console_text(ask, "case")};
    struct adding adding = {0};
    struct report report = {0};
    SCOPED struct buf label = {0};
    if (!console_engine(ask, QUESTION_OF(CASE, ask_case_add, &asked), NULL, out)) return;
    const char *problem = text_read(&adding, ask, true);
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    if (problem) {
        out->failed |= report_read(&report, console_field(ask, "text")) == ERR_MEMORY;
        textlabel_put(&label, &report.label);
        console_offers_put(&json, &report, console_field(ask, "text"));
        json_out_keys(&json, KEY("label", bytes_of_buf(&label)), KEY("problem", adding.count > 0 ? problem : ""));
    }
    json_out_object_end(&json);
    out->failed |= label.failed;
    report_free(&report);
    buf_free(&adding.items);
    buf_free(&adding.item);
}

void console_records(struct console_ask *ask, struct buf *out) {
    if (console_field(ask, "offer").size > 0)
        values_offer(ask, out);
    else
        (console_field(ask, "corrects").size > 0 ? record_correct : records_add)(ask, out);
}
