/* console_share: reads what a user pasted or dropped, and has the engine check or publish it, with the requests of `comity
   publish`.

   Fields: text; step ("read": only list the objects, "check": a dry run, "send"); tlp; to (a set expression); prose (take the
   indicators out of a running text); leave (numbers of objects to leave out, with commas between); title, summary and source
   (of a report, which is the last row); own_source; marks (encoded, in
   hexadecimal), pap, purpose, legal_basis, retain_until_ms, personal. Response: {rows: [{number, line, id, type, value, values,
   tlp, state, rule, reason}...], kinds: [{tlp, type, marks, objects}...], recipients: [{name, nodes, away}...], format, accepted,
   known, refused, withdrawn, label (that the text gives itself), aside: [values of a running text that were not taken],
   aside_count, untaken: [{kind, more, values}...], left_out: [{reason, count}...], notes: [text...]}. A row's state is "read",
   "left", "goes", "known" or "refused", and its `kind` that of its first value. console_table.h, console_offers.h and
   console_report.h have the
   further fields for tables and for reports. The API also sends format and to_all, and gets publication: the id. */
#include "node/web/console/console_act.h"
#include "node/formats/stix/value_kind.h"
#include "node/web/console/console_offers.h"
#include "node/web/console/console_report.h"
#include "node/web/console/console_table.h"

#include "node/base/clock.h"
#include "node/control/readers/audience_rows.h"
#include "node/control/fetch_wire.h"
#include "node/control/items_body.h"
#include "node/control/requests_publish.h"
#include "node/formats/cover.h"
#include "node/formats/derived.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/references.h"
#include "node/formats/account.h"
#include "node/formats/table/report.h"
#include "node/formats/table/survey.h"
#include "node/formats/values/observable.h"
#include "node/web/web_markings.h"
#include "node/formats/stix/title.h"

#include <stdio.h>
#include <stdlib.h>

#define OBJECTS_MAX     20000 /* most objects in one input of the console; a larger file needs `comity publish` */
#define KINDS_MAX       64    /* combinations of label, type and marks for which the page can ask who would get them */
#define ASIDE_MAX       100   /* values that were not taken, and are named */
#define NOTES_BYTES     4096
#define FRAME_BYTES     (256 * 1024)
#define FRAME_ITEMS_MAX 1024
#define SHOWN_BYTES     300 /* of a value or name in a row */

/* One object of the input, or one error in it. The texts are in the arena. */
struct row {
    uint64_t line, values;
    struct bytes id, type, value, rule, reason;
    enum tlp tlp;
    const char *state, *kind, *value_kind;
    bool sound; /* it is refused, but the account has it as left out */
};

struct kind {
    enum tlp tlp;
    struct bytes type, marks;
    uint64_t objects;
};

struct sharing {
    struct console_ask *ask;
    struct buf *out;
    struct link *link;
    bool submits; /* the objects go to the engine */
    bool covers;  /* they are noted in `cover`, for a report */
    bool stopped; /* the request was refused, and `out` holds the response that says so */
    struct intake_options options;
    struct marks marks;
    uint8_t encoded[MARKS_BYTES_MAX]; /* holds the texts of `marks` */
    struct web_markings markings;
    struct survey survey;
    struct console_table columns;
    struct account account;
    struct buf notes; /* the readers' remarks, each ended by a zero */
    struct derived derived;
    struct cover_words words;
    struct cover cover;
    struct console_report written;
    struct report report; /* of a running text */
    struct arena arena;
    struct buf table, audience, frame, scratch;
    struct buf last; /* the engine's document with the publication's id */
    struct row *rows;
    size_t count, capacity;
    uint8_t left[OBJECTS_MAX / 8 + 1]; /* a bit for each row that the user leaves out */
    size_t framed[FRAME_ITEMS_MAX];    /* the row of each item in `frame` */
    size_t frame_count, kind_count;
    struct kind kinds[KINDS_MAX];
    uint64_t withdrawn; /* objects that a MISP event marks as deleted */
};

static bool refuse(struct sharing *sharing, enum err err, const char *text) {
    if (!sharing->stopped) console_refuse(sharing->ask, sharing->out, MHD_HTTP_BAD_REQUEST, err, text);
    sharing->stopped = true;
    return false;
}

/* --- the form --- */

static bool marks_take(struct sharing *sharing) {
    const struct console_ask *ask = sharing->ask;
    const struct bytes digits = console_field(ask, "marks"), pap = console_text(ask, "pap"),
                       basis = console_text(ask, "legal_basis");
    struct marks *marks = &sharing->marks;
    bool good = digits.size <= 2 * sizeof sharing->encoded && hex_decode(sharing->encoded, digits.size / 2, digits) &&
                marks_decode(marks, bytes_of(sharing->encoded, digits.size / 2)) == OK;
    sharing->stopped = good && !console_report_load(&sharing->written, sharing->ask, &sharing->options.tlp, marks, sharing->out);
    if (sharing->stopped) return false;
    marks->group = bytes_of(NULL, 0); /* the engine sets the group mark from the recipients */
    good = good && (pap.size == 0 || pap_parse(&marks->pap, pap));
    for (struct bytes rest = console_text(ask, "purpose"); good && rest.size > 0;)
        good = marks_names_add(&marks->purposes, fields_split(&rest, ',')) == OK;
    if (basis.size > 0) marks->legal_basis = basis;
    marks->retain_until_ms = console_number(ask, "retain_until_ms", marks->retain_until_ms);
    marks->personal |= console_field(ask, "personal").size > 0;
    if (good && !marks_empty(marks)) {
        sharing->options.marks = marks;
        good = marks_write(&sharing->scratch, marks) == OK;
    }
    return good || refuse(sharing, ERR_RANGE, "a purpose and the legal basis have 1 to 64 bytes, and no control characters");
}

static bool form_take(struct sharing *sharing) {
    const struct bytes label = console_text(sharing->ask, "tlp");
    uint64_t number;
    if (label.size > 0 && !tlp_parse(&sharing->options.tlp, label)) return refuse(sharing, ERR_RANGE, "the label is unknown");
    for (struct bytes rest = console_field(sharing->ask, "leave"); rest.size > 0;) {
        if (!fields_number(&number, fields_split(&rest, ','), OBJECTS_MAX - 1))
            return refuse(sharing, ERR_RANGE, "leave: give numbers of objects");
        sharing->left[number / 8] |= (uint8_t)(1u << number % 8);
    }
    for (enum intake_format format = INTAKE_AUTO; format <= INTAKE_FORMAT_LAST; format++)
        if (bytes_equal_text(console_field(sharing->ask, "format"), intake_format_name(format))) sharing->options.format = format;
    sharing->words = (struct cover_words){console_text(sharing->ask, "title"), console_text(sharing->ask, "summary"),
                                          console_text(sharing->ask, "source")};
    const char *fault = cover_words_fault(&sharing->words);
    if (!fault) fault = console_table_open(&sharing->columns, sharing->ask, &sharing->options);
    return fault ? refuse(sharing, ERR_RANGE, fault) : marks_take(sharing);
}

/* The text to publish. Of a running text only the values are taken: its sentences may say more than the user wants to share. */
static struct bytes input_of(struct sharing *sharing) {
    const struct bytes text = console_field(sharing->ask, "text");
    if (console_field(sharing->ask, "prose").size == 0) return text;
    bool more;
    /* Documents and mails need the converters, which this process does not load. */
    if (foreign_binary(text))
        refuse(sharing, ERR_FORMAT, "this is no text");
    else if (foreign_mail(text, &more))
        refuse(sharing, ERR_FORMAT, "this is the source of a mail: paste the text that the mail shows");
    if (sharing->stopped) return text;
    sharing->options.format = INTAKE_CSV;
    const enum err err = report_read(&sharing->report, text);
    if (err == OK) report_table(&sharing->table, &sharing->report, false);
    if (err == ERR_FORMAT)
        refuse(sharing, err, sharing->report.reason);
    else if (err != OK || sharing->table.failed)
        refuse(sharing, ERR_MEMORY, err_text(ERR_MEMORY));
    return bytes_of_buf(&sharing->table);
}

/* --- the engine --- */

static struct bytes kept(struct sharing *sharing, struct bytes text, size_t most) {
    return arena_copy(&sharing->arena, bytes_of(text.data, text.size < most ? text.size : most));
}

static void row_judge(struct sharing *sharing, struct row *row, const char *state, struct bytes rule, struct bytes reason) {
    row->state = state;
    row->rule = kept(sharing, rule, 64);
    row->reason = kept(sharing, reason, 600);
}

/* `sound` is the reason for which the account has the row as left out, or null. */
static void row_account(struct sharing *sharing, struct row *row, const char *sound) {
    row->sound = sound && account_refusal(&sharing->account, sound, false);
}

static enum err part_take(void *context, const struct frame *frame) {
    struct sharing *sharing = context;
    struct pack_reader reader = pack_reader_of(frame->body);
    struct told_item told;
    if (frame->type == FRAME_ANSWER_AUDIENCE) buf_put(&sharing->audience, frame->body);
    if (frame->type == FRAME_ANSWER_DOCUMENT) buf_put(&sharing->last, frame->body);
    if (frame->type != FRAME_ANSWER_ITEMS) return OK;
    for (uint32_t left = pack_read_array(&reader); left > 0 && schema_next(&told, told_item_schema(), &reader); left--) {
        /* An object that stays recalled is not shared, so it counts as refused. */
        const bool known = told.err == ERR_EXISTS && !bytes_equal_text(told.rule, CONTROL_RULE_RECALLED);
        if (told.index >= sharing->frame_count) continue;
        struct row *row = &sharing->rows[sharing->framed[told.index]];
        if (bytes_equal_text(told.rule, CONTROL_RULE_AUDIENCE)) row_judge(sharing, row, "goes", told.rule, told.reason);
        if (told.err == OK) continue;
        row_judge(sharing, row, known ? "known" : "refused", told.rule, told.reason);
        if (!known) row_account(sharing, row, account_reason_of(told.rule));
    }
    return OK;
}

static bool engine_ask(struct sharing *sharing, struct link_question question) {
    struct link_end own, *end = sharing->ask->by_token ? sharing->ask->by_token : &own;
    question.part = part_take;
    question.context = sharing;
    if (!sharing->stopped) sharing->stopped = !console_link_ask(sharing->ask, sharing->link, &question, end, sharing->out);
    return !sharing->stopped;
}

/* Even an input that is only read opens a dry run, so that nobody without the right to share has this process parse a file. */
static bool publication_open(struct sharing *sharing, bool sends) {
    const struct bytes to = console_text(sharing->ask, "to");
    struct buf recipients = {0};
    if (sharing->submits && to.size > 0) pack_write_str(&recipients, to);
    const struct ask_publish asked = {.tlp = console_report_laxest(&sharing->written, sharing->options.tlp),
                                      .to_all = !sharing->submits || console_field(sharing->ask, "to_all").size > 0,
                                      .recipients = {recipients.size > 0, bytes_of_buf(&recipients)},
                                      .own_source = console_text(sharing->ask, "own_source"),
                                      .exit = sharing->ask->by_token ? POLICY_TAXII : POLICY_CONSOLE,
                                      .labels = FETCH_LABELS_ALL,
                                      .scope.any = true};
    const bool open = engine_ask(sharing, (struct link_question){.type = sends ? FRAME_ASK_PUBLISH : FRAME_ASK_LINT,
                                                                 .schema = ask_publish_schema(),
                                                                 .record = &asked});
    buf_free(&recipients);
    return open;
}

static bool frame_send(struct sharing *sharing) {
    if (sharing->frame_count > 0)
        (void)engine_ask(sharing, (struct link_question){.type = FRAME_ASK_ITEMS, .body = &sharing->frame});
    buf_clear(&sharing->frame);
    sharing->frame_count = 0;
    return !sharing->stopped;
}

static void item_submit(struct sharing *sharing, const struct item *item, const struct intake_place *place, struct row *row) {
    const unsigned flags = (place->generated ? CONTROL_ITEM_GENERATED : 0) | (place->converted ? CONTROL_ITEM_CONVERTED : 0);
    struct buf *references = &sharing->scratch;
    char reason[DERIVED_REASON_BYTES];
    buf_clear(references);
    const char *rule = derived_refuses(&sharing->derived, item, place, references, reason);
    if (rule) {
        row_judge(sharing, row, "refused", bytes_of_text(rule), bytes_of_text(reason));
        return;
    }
    if (place->from.size > 0) {
        pack_write_array(references, 1);
        reference_write(references, &(struct reference){place->from, false});
    }
    enum err err = buf_result(references);
    if (sharing->frame_count == FRAME_ITEMS_MAX || sharing->frame.size + item->text.size > FRAME_BYTES) (void)frame_send(sharing);
    if (err == OK)
        err = items_body_put(&sharing->frame, flags, item, bytes_of_buf(references), bytes_of_buf(&sharing->markings.used));
    if (err == OK) sharing->framed[sharing->frame_count++] = (size_t)(row - sharing->rows);
    row_judge(sharing, row, err == OK ? "goes" : "refused", bytes_of(NULL, 0), bytes_of_text(err == OK ? "" : items_body_why(err)));
}

/* --- the input --- */

/* Null: the input has too many objects, or memory ran out. */
static struct row *row_add(struct sharing *sharing, const struct intake_place *place, struct bytes id) {
    struct row *grown =
        sharing->count < OBJECTS_MAX ? array_room(sharing->rows, sharing->count, &sharing->capacity, sizeof *grown) : NULL;
    if (!grown) {
        refuse(sharing, ERR_TOO_BIG,
               "the console takes up to 20,000 objects at once: ask the node's operator to publish this file");
        return NULL;
    }
    sharing->rows = grown;
    grown[sharing->count] = (struct row){.line = place->line, .id = kept(sharing, id, ITEM_ID_BYTES_MAX), .state = "read"};
    return &grown[sharing->count++];
}

/* The preview lists values by themselves, so that the user sees what partners would block. */
static struct bytes shown_of(struct sharing *sharing, const struct item *item) {
    buf_clear(&sharing->scratch);
    if (item->observable_count > 0)
        observable_text(&sharing->scratch, item->observables[0]);
    else
        buf_put_text(&sharing->scratch, TITLE_OF(item));
    return kept(sharing, bytes_of_buf(&sharing->scratch), SHOWN_BYTES);
}

static void kind_count(struct sharing *sharing, const struct item *item, const struct row *row) {
    struct kind *kind = sharing->kinds, *end = kind + sharing->kind_count;
    while (kind < end && !(kind->tlp == item->tlp && bytes_equal(kind->type, item->type) && bytes_equal(kind->marks, item->marks)))
        kind++;
    if (kind == sharing->kinds + KINDS_MAX) return;
    if (kind == end)
        sharing->kinds[sharing->kind_count++] = (struct kind){item->tlp, row->type, kept(sharing, item->marks, SIZE_MAX), 0};
    kind->objects++;
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct sharing *sharing = context;
    const size_t number = sharing->count;
    struct row *row = row_add(sharing, place, item->id);
    if (!row) return ERR_LIMIT;
    row->type = kept(sharing, item->type, ITEM_TYPE_BYTES_MAX);
    row->value = shown_of(sharing, item);
    row->values = item->observable_count;
    row->kind = item->observable_count > 0 ? observable_kind_name(item->observables[0].kind) : NULL;
    row->value_kind = value_kind_of_item(item);
    row->tlp = item->tlp;
    if (sharing->left[number / 8] >> number % 8 & 1) {
        row->state = "left";
    } else {
        kind_count(sharing, item, row);
        if (sharing->covers) cover_add(&sharing->cover, item);
        if (sharing->submits) item_submit(sharing, item, place, row);
    }
    buf_clear(&sharing->markings.used);
    return sharing->stopped ? ERR_CLOSED : OK;
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct row *row = row_add(context, place, bytes_of_text(id ? id : ""));
    if (!row) return;
    row_judge(context, row, "refused", bytes_of_text("input"), bytes_of_text(reason));
    row_account(context, row, place->sound);
}

static void on_unsure(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                      size_t count) {
    struct sharing *sharing = context;
    struct row *row = row_add(sharing, place, id);
    char reason[400];
    (void)count;
    buf_clear(&sharing->markings.used);
    web_markings_reason(reason, sizeof reason, unsure);
    if (row) row_judge(sharing, row, "refused", bytes_of_text("marking.unknown"), bytes_of_text(reason));
}

static void on_answered(void *context, const struct answer *answer, struct bytes source) {
    (void)source;
    web_markings_answered(&((struct sharing *)context)->markings, answer);
}

static void on_leave_out(void *context, const struct intake_place *place, const char *reason, uint64_t count) {
    struct sharing *sharing = context;
    /* The console recalls nothing, and has words of its own for that. */
    if (place->withdraws)
        sharing->withdrawn += count;
    else
        left_out_add(&sharing->account.left, reason, count);
}

static void on_note(void *context, const struct intake_place *place, const char *text) {
    struct buf *notes = &((struct sharing *)context)->notes;
    char line[INTAKE_LINE_BYTES];
    if (notes->size < NOTES_BYTES) buf_put_format(notes, "%s: %s%c", intake_line_text(line, place), text, 0);
}

static void on_layout(void *context, const struct table *table) {
    console_table_note(&((struct sharing *)context)->columns, table);
}

static bool on_containers(void *context) { return derived_containers(&((const struct sharing *)context)->derived); }

/* Makes a first pass over the input before any object is published, to find the objects that it labels more strictly than
   others. */
static bool input_look(struct sharing *sharing, struct bytes input) {
    struct derived *derived = &sharing->derived;
    char reason[INTAKE_REASON_BYTES];
    if (!outer_label_apply(&sharing->columns.named, &sharing->options, &sharing->columns.marks, reason))
        return refuse(sharing, ERR_RANGE, reason);
    enum err err = intake_survey(&sharing->survey, &sharing->options, intake_input_of(&input));
    if (err == OK) err = derived_begin(derived, &sharing->options, input);
    if (err == OK && derived_wants_prescan(derived)) derived_prescan(derived, input, true);
    if (err == OK && derived_wants_full_pass(derived)) err = derived_feed(derived, input);
    if (err == OK) err = derived_finish(derived);
    return (err != ERR_MEMORY && !derived->full) || refuse(sharing, ERR_TOO_BIG, "the input is too large to be checked");
}

/* The report comes last, so that it names only what the node has taken. */
static enum err cover_read(struct sharing *sharing) {
    if (!frame_send(sharing)) return OK;
    for (const struct row *row = sharing->rows; row < sharing->rows + sharing->count; row++)
        if (row->type.size > 0 && strcmp(row->state, "refused") == 0) cover_drop(&sharing->cover, row->id);
    struct cover parts = sharing->cover;
    sharing->cover = (struct cover){0};
    const enum err err = cover_deliver(&parts, &sharing->options, &sharing->words);
    cover_free(&parts);
    return err;
}

/* The context names every part, so it waits until none is refused. */
static enum err context_read(struct sharing *sharing, struct bytes context) {
    const enum err err = console_report_kept(&sharing->written, &sharing->options);
    if (err != OK || !frame_send(sharing)) return err;
    for (const struct row *row = sharing->rows; row < sharing->rows + sharing->count; row++)
        if (row->type.size > 0 && strcmp(row->state, "refused") == 0) return OK;
    sharing->covers = false;
    return buf_result(&sharing->cover.parts) == OK ? console_report_context(context, &sharing->cover, &sharing->options)
                                                   : ERR_MEMORY;
}

static enum intake_format input_read(struct sharing *sharing, struct bytes input) {
    enum intake_format format = INTAKE_AUTO;
    sharing->account = (struct account){0};
    buf_clear(&sharing->notes);
    console_table_begin(&sharing->columns, &sharing->options);
    const struct bytes context = console_field(sharing->ask, "context");
    sharing->covers = sharing->words.title.size > 0 || context.size > 0;
    enum err err = input.size > 0 || context.size == 0 ? intake_read(&sharing->options, intake_input_of(&input), &format) : OK;
    if (err != ERR_MEMORY && sharing->covers) err = context.size > 0 ? context_read(sharing, context) : cover_read(sharing);
    cover_free(&sharing->cover);
    sharing->cover = (struct cover){0};
    if (err == ERR_MEMORY) refuse(sharing, err, err_text(err));
    return format;
}

/* --- the response --- */

static void rows_put(struct json_out *json, const struct sharing *sharing) {
    uint64_t accepted = 0, known = 0, refused = 0;
    json_out_key(json, "rows");
    json_out_array(json);
    for (const struct row *row = sharing->rows; row < sharing->rows + sharing->count; row++) {
        json_out_map(
            json, KEY("number", (size_t)(row - sharing->rows)), KEY("line", row->line), KEY("id", row->id), KEY("type", row->type),
            KEY("value", row->value), KEY("values", row->values), KEY_IF(row->kind, KEY("kind", row->kind ? row->kind : "")),
            VALUE_KIND_KEY(row->value_kind ? row->value_kind : ""), KEY_IF(row->tlp != TLP_NONE, KEY("tlp", tlp_name(row->tlp))),
            KEY("state", row->state), KEY_IF(row->sound, KEY("left_out", row->sound)),
            KEY_IF(row->reason.size > 0, KEY("rule", row->rule)), KEY_IF(row->reason.size > 0, KEY("reason", row->reason)));
        accepted += strcmp(row->state, "goes") == 0 || strcmp(row->state, "read") == 0;
        known += strcmp(row->state, "known") == 0;
        refused += strcmp(row->state, "refused") == 0;
    }
    json_out_array_end(json);
    json_out_keys(json, KEY("accepted", accepted), KEY("known", known), KEY("refused", refused));
}

static void untaken_put(struct json_out *json, const struct untaken *untaken) {
    json_out_key(json, "untaken");
    json_out_array(json);
    for (enum untaken_kind kind = 0; kind < UNTAKEN_KINDS; kind++) {
        const struct untaken_values *values = &untaken->kinds[kind];
        if (values->count == 0) continue;
        json_out_object(json);
        json_out_keys(json, KEY("kind", untaken_kind_name(kind)), KEY("more", values->more));
        json_out_key(json, "values");
        json_out_array(json);
        for (size_t i = 0; i < values->count; i++) json_out_text(json, values->list[i]);
        json_out_array_end(json);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

static void report_put(struct json_out *json, struct sharing *sharing) {
    const struct report *report = &sharing->report;
    buf_clear(&sharing->scratch);
    textlabel_put(&sharing->scratch, textlabel_said(&report->label) ? &report->label : &sharing->survey.label);
    json_out_keys(json, KEY("label", bytes_of_buf(&sharing->scratch)), KEY("aside_count", report->count - report->taken));
    account_json(json, &sharing->account);
    untaken_put(json, &report->untaken);
    if (sharing->table.size > 0 && !sharing->ask->by_token) console_offers_put(json, report, console_field(sharing->ask, "text"));
    console_table_put(json, &sharing->columns);
    json_out_key(json, "notes");
    json_out_array(json);
    for (size_t at = 0; at < sharing->notes.size; at += strlen((const char *)sharing->notes.data + at) + 1)
        json_out_text(json, (const char *)sharing->notes.data + at);
    json_out_array_end(json);
    json_out_key(json, "aside");
    json_out_array(json);
    for (size_t i = 0, named = 0; i < report->count && named < ASIDE_MAX; i++) {
        if (report_takes(report, &report->rows[i])) continue;
        json_out_string(json, report_value(report, &report->rows[i]));
        named++;
    }
    json_out_array_end(json);
}

static void response_put(struct sharing *sharing, enum intake_format format) {
    struct json_out json = json_out_of(sharing->out);
    struct audience_rows recipients = audience_rows_of(bytes_of_buf(&sharing->audience));
    struct audience_row recipient;
    json_out_object(&json);
    rows_put(&json, sharing);
    report_put(&json, sharing);
    json_out_keys(&json, KEY("format", intake_format_name(format)), KEY("withdrawn", sharing->withdrawn),
                  KEY_IF(sharing->last.size > 0, KEY("publication", document_string(bytes_of_buf(&sharing->last), "id"))));
    json_out_key(&json, "kinds");
    json_out_array(&json);
    for (const struct kind *kind = sharing->kinds; kind < sharing->kinds + sharing->kind_count; kind++)
        json_out_map(&json, KEY("tlp", tlp_name(kind->tlp)), KEY("type", kind->type),
                     KEY_HEX("marks", kind->marks.data, kind->marks.size), KEY("objects", kind->objects));
    json_out_array_end(&json);
    json_out_key(&json, "recipients");
    json_out_array(&json);
    while (sharing->submits && audience_rows_next(&recipients, &recipient))
        json_out_map(&json, KEY("name", recipient.name), KEY("nodes", recipient.nodes), KEY("away", recipient.away));
    json_out_array_end(&json);
    json_out_object_end(&json);
}

static void share(struct sharing *sharing, bool sends) {
    if (!publication_open(sharing, sends)) return;
    const struct bytes input = input_of(sharing);
    if (sharing->stopped || !input_look(sharing, input)) return;
    if (sends) {
        /* A first reading, so that an input with too many objects is refused before any of them goes out. */
        sharing->submits = false;
        (void)input_read(sharing, input);
        sharing->count = sharing->kind_count = 0;
        sharing->withdrawn = 0;
        sharing->submits = true;
    }
    const enum intake_format format = sharing->stopped ? INTAKE_AUTO : input_read(sharing, input);
    if (frame_send(sharing) && sends && engine_ask(sharing, (struct link_question){.type = FRAME_ASK_COMMIT}) &&
        sharing->ask->by_token)
        (void)engine_ask(sharing, *QUESTION(PUBLICATION, ask_verb, asked_text("last")));
    if (!sharing->stopped) response_put(sharing, format);
}

void console_share(struct console_ask *ask, struct buf *out) {
    const bool sends = bytes_equal_text(console_field(ask, "step"), "send");
    struct sharing *sharing = calloc(1, sizeof *sharing);
    if (!sharing) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
        free(sharing);
        return;
    }
    sharing->ask = ask;
    sharing->out = out;
    sharing->submits = sends || bytes_equal_text(console_field(ask, "step"), "check");
    sharing->options = (struct intake_options){.now_ms = clock_wall_ms(),
                                               .answers = &sharing->markings.answers,
                                               .context = sharing,
                                               .accept = on_accept,
                                               .refuse = on_refuse,
                                               .unsure = on_unsure,
                                               .answered = on_answered,
                                               .note = on_note,
                                               .layout = on_layout,
                                               .leave_out = on_leave_out,
                                               .containers = on_containers};
    memcpy(sharing->options.agency_id, ask->web->settings.agency_id, AGENCY_ID_BYTES);
    web_markings_open(&sharing->markings, ask->web); /* this borrows its own connection to the engine, and returns it */
    if (form_take(sharing)) {
        sharing->link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
        share(sharing, sends);
        console_link_give(ask, sharing->link, out);
    }
    web_markings_close(&sharing->markings);
    console_report_free(&sharing->written);
    derived_free(&sharing->derived);
    survey_free(&sharing->survey);
    console_table_free(&sharing->columns);
    buf_free(&sharing->notes);
    report_free(&sharing->report);
    arena_free(&sharing->arena);
    buf_free(&sharing->last);
    buf_free(&sharing->table);
    buf_free(&sharing->audience);
    buf_free(&sharing->frame);
    buf_free(&sharing->scratch);
    free(sharing->rows);
    free(sharing);
}
