#include "node/engine/law/privacy/letter.h"

#include "gossip/records/marks.h"
#include "gossip/statements/inquiry.h"
#include "gossip/statements/share.h"
#include "node/base/texts.h"
#include "node/engine/law/privacy/letter_words.h"
#include "node/engine/law/privacy/plain_words.h"
#include "node/formats/json/document.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsonwalk.h"
#include "node/base/moment.h"
#include "node/formats/pattern/pattern.h"
#include "node/formats/stix/person_record.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/roles.h"
#include "node/engine/base/runtime/records.h"
#include "gossip/statements/alert.h"
#include "node/formats/stix/title.h"
#include "node/formats/stix/value_kind.h"

#include <stdio.h>
#include <string.h>

struct letter {
    const struct letter_facts *facts;
    struct jsonwalk *walk;
    struct buf out;
    struct buf key;     /* the plain name of the JSON value that comes next */
    bool passed_over;   /* that value is technical, and left out of the answer to the person */
    const char *list;   /* it is a word of this fixed list, such as "alert.kind."; null: of none */
    bool earlier;       /* it belongs to an earlier version */
    bool fields;        /* the object has a person's fields one by one, so its contact details say nothing more */
    bool number;        /* the object is a telephone number or the like, which its name only repeats */
    bool task;          /* the object is a task, whose state is in other objects */
    struct buf lines;   /* hashes of the lines that the object has so far */
    const char *reason; /* why the object's content may have to be withheld; null: no reason */
};

/* --- writing text --- */

static void line_begin(struct buf *out, const char *name, const char *reason) {
    buf_put_format(out, "<tr><th>%s<td>%s", name, reason ? "<mark>" : "");
}

static void line_end(struct buf *out, const char *reason) {
    if (reason) buf_put_format(out, "</mark> <small>{letter.withhold} %s</small>", reason);
    buf_put_text(out, "\n");
}

/* Writes one named value as a line of the HTML answer to a person's request for their data. With a `reason`, the line is marked, so
   that the officer decides whether to withhold it. */
static void line_put(struct buf *out, const char *name, struct bytes text, const char *reason) {
    if (text.size == 0) return;
    line_begin(out, name, reason);
    letter_text_put(out, text);
    line_end(out, reason);
}

/* The same for a value of the letter's own texts and agencies' names. */
static void own_line_put(struct buf *out, const char *name, struct bytes text, const char *reason) {
    if (text.size == 0) return;
    line_begin(out, name, reason);
    letter_own_put(out, text);
    line_end(out, reason);
}

static void moment_put(struct buf *out, const char *name, uint64_t ms) {
    char moment[MOMENT_TEXT_BYTES];
    if (ms == 0) return;
    moment_text(moment, ms);
    line_put(out, name, bytes_of(moment, sizeof "2026-01-31" - 1), NULL);
}

/* --- the object's properties that mean something to a lay reader --- */

static void key_set(struct letter *letter, struct bytes key) {
    if (letter->fields && bytes_equal_text(key, "name") && !letter->number)
        key = bytes_of_text("full_name"); /* one line for both */
    buf_clear(&letter->key);
    letter->passed_over = !plain_property(&letter->key, key) || (letter->fields && bytes_equal_text(key, "contact_information"));
    letter->list = bytes_equal_text(key, "alert_kind")     ? "alert.kind."
                   : bytes_equal_text(key, "request_kind") ? "request.kind."
                   : bytes_equal_text(key, ROLES_KEY)      ? "person.role."
                                                           : NULL;
    letter->passed_over |= (letter->task && bytes_equal_text(key, "state")) || (letter->number && bytes_equal_text(key, "name"));
}

static void on_key(void *letter, struct bytes key) { key_set(letter, key); }

static bool said_before(struct letter *letter, struct bytes value) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-letter", bytes_of_buf(&letter->key), value);
    for (size_t at = 0; at < letter->lines.size; at += HASH_BYTES)
        if (memcmp(letter->lines.data + at, hash, HASH_BYTES) == 0) return true;
    buf_put_raw(&letter->lines, hash, HASH_BYTES);
    return false;
}

static void value_put(struct letter *letter, struct bytes value) {
    struct buf *out = &letter->out;
    const bool reference = references_is_id(value);
    uint64_t ms;
    (void)value_kind_of_title(&value); /* takes "iban:" off */
    if (moment_parse(&ms, value)) value.size = sizeof "2026-01-31" - 1;
    if (reference) value = bytes_of_text("{letter.value.record}");
    if (value.size == 0 || letter->passed_over || said_before(letter, value)) return;
    SCOPED struct buf name = {0};
    if (letter->earlier) buf_put_text(&name, "{letter.line.earlier} ");
    buf_put(&name, bytes_of_buf(&letter->key));
    buf_put_u8(&name, 0);
    if (!name.failed) line_begin(out, (const char *)name.data, letter->reason);
    if (reference)
        letter_own_put(out, value);
    else if (letter->list)
        letter_code_put(out, letter->list, value, value);
    else
        letter_text_put(out, value);
    line_end(out, letter->reason);
    out->failed |= name.failed;
}

static void on_comparison(void *letter, const struct pattern_comparison *comparison) { value_put(letter, comparison->value); }

/* Of a pattern, a lay reader needs the values. */
static void on_string(void *context, struct bytes value) {
    struct letter *letter = context;
    struct pattern_fault fault;
    struct arena arena = {0};
    if (!bytes_begins(value, "[") || pattern_read(value, PATTERN_21, &arena, on_comparison, letter, &fault) != OK)
        value_put(letter, value);
    arena_free(&arena);
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    if (scalar == JSONWALK_NUMBER) on_string(context, number);
}

static void on_bracket(void *context, bool object) {
    (void)context;
    (void)object;
}

static void member_put(struct letter *letter, const char *key, struct bytes value) {
    key_set(letter, bytes_of_text(key));
    if (value.size > 0) on_string(letter, value);
}

/* Tells the officer whom else the object may name. False: nobody. */
static bool others_put(struct letter *letter, const struct item *item, struct bytes words) {
    const struct letter_facts *facts = letter->facts;
    struct mentions mentions;
    if (facts->mentions)
        facts->mentions(&mentions, facts->search, item);
    else
        mentions_of(&mentions, &facts->findings->meanings.wanted, (struct mentions_known){}, item, words);
    const uint32_t count = mentions.others.count;
    struct pack_reader others = pack_reader_of(bytes_of_buf(&mentions.others.values));
    for (uint32_t i = 0; i < count; i++) {
        buf_put_text(&letter->out, i == 0 ? "<tr class=\"officer\"><th>{letter.line.others}<td><mark>" : ", ");
        letter_text_put(&letter->out, pack_read_str(&others));
    }
    if (count > 0) buf_put_text(&letter->out, "</mark>\n");
    letter->out.failed |= mentions.text.failed || mentions.others.values.failed;
    mentions_free(&mentions);
    return count > 0;
}

static void words_put(struct letter *letter, const struct item *item) {
    struct jsonwalk_fault fault;
    struct inquiry inquiry;
    struct title kind;
    SCOPED struct buf scratch = {0};
    const struct bytes words = ledger_words(item, &scratch);
    const char *reason = letter->reason;
    if (others_put(letter, item, words) && !reason) letter->reason = "{letter.why.others}";
    const size_t before = letter->out.size;
    letter->task = bytes_equal_text(item->type, TASK_TYPE);
    letter->fields = jsonpick_exists(words, "extensions." PERSON_EXTENSION);
    key_set(letter, bytes_of_text("description"));
    if (bytes_equal_text(item->type, INQUIRY_TYPE) && inquiry_read(&inquiry, item->text)) {
        member_put(letter, "request_kind", bytes_of_text(title_of_type(&kind, bytes_of_text(inquiry_kind_name(inquiry.kind)))));
        member_put(letter, "about", inquiry.about_text);
        member_put(letter, "question", inquiry.text);
    } else if (statement_is(item->type) || jsonwalk_run(letter->walk, words, letter, &fault) != OK) {
        letter->out.size = before;
        member_put(letter, "description", words);
    }
    letter->reason = reason;
}

/* --- one object --- */

/* Is the object a case's record, or the copy of one that went to partners? */
static bool is_of_case(const struct findings *findings, const struct subject_object *held) {
    for (const struct subject_object *one = findings->held; one < findings->held + findings->count; one++)
        if (one->own_record && one->thing == held->thing) return true;
    return false;
}

static const char *reason_of(const struct letter *letter, const struct subject_object *held, const struct item *item,
                             const struct marks *marks) {
    if (strcmp(held->author, letter->facts->own_name) != 0) return "{letter.why.foreign}";
    if (held->unread) return "{letter.why.unread}";
    if (held->answers) return "{letter.why.answers}";
    if (held->undated) return "{letter.why.undated}";
    if (held->linked) return "{letter.why.linked}";
    if (held->earlier) return "{letter.why.earlier}";
    if (is_of_case(letter->facts->findings, held)) return "{letter.why.record}";
    if (marks->level_count > 0) return "{letter.why.classified}";
    if (marks->police || bytes_equal_text(item->type, ALERT_TYPE)) return "{letter.why.police}";
    return item->tlp >= TLP_AMBER_STRICT ? "{letter.why.label}" : NULL;
}

static bool is_ours(const struct letter_facts *facts, const struct subject_object *held) {
    return strcmp(held->author, facts->own_name) == 0;
}

/* Is `other` this agency's message that passed the object on? */
static bool passes_on(const struct letter_facts *facts, const struct subject_object *other, const struct item *object) {
    struct item item;
    bool passed_on;
    return is_ours(facts, other) && finding_object(other, &item, &passed_on) && passed_on && bytes_equal(item.id, object->id) &&
           item.modified_ms == object->modified_ms;
}

static uint64_t version_ms(const struct subject_object *held) {
    struct item item;
    bool passed_on;
    return finding_object(held, &item, &passed_on) ? item.modified_ms : 0;
}

static void names_add(const struct letter_facts *facts, struct buf *names, struct buf *ids, struct bytes readers) {
    for (size_t at = 0; at < readers.size; at += AGENCY_ID_BYTES) {
        bool again = false;
        for (size_t k = 0; k < ids->size; k += AGENCY_ID_BYTES)
            again |= memcmp(ids->data + k, readers.data + at, AGENCY_ID_BYTES) == 0;
        if (again) continue;
        const char *name = facts->name(facts->names, readers.data + at);
        buf_put_format(names, "%s%s", names->size > 0 ? ", " : "", name ? name : "{letter.value.former}");
        buf_put_raw(ids, readers.data + at, AGENCY_ID_BYTES);
    }
}

struct onward {
    struct bytes id;
    struct buf words;
};

/* Adds to the letter the recipient of one permission to pass the object on. Withdrawn permissions are listed too, because they may
   have been used before. */
static void onward_add(void *context, struct bytes row) {
    struct onward *onward = context;
    const struct bytes state = document_string(row, "state"), reader = document_string(row, "reader");
    const struct bytes by = document_string(row, "agency");
    SCOPED struct buf one = {0};
    if (!bytes_equal(document_string(row, "object"), onward->id) || !document_flag(row, "incoming")) return;
    if (bytes_equal_text(state, "asked") || bytes_equal_text(state, "denied")) return;
    buf_put_format(&one, "%.*s ({letter.value.permitted|%.*s})", (int)reader.size, (const char *)reader.data, (int)by.size,
                   (const char *)by.data);
    bool again = false;
    for (size_t at = 0; at + one.size <= onward->words.size; at++)
        again |= (at == 0 || onward->words.data[at - 1] == ' ') && memcmp(onward->words.data + at, one.data, one.size) == 0;
    if (!again) buf_put_format(&onward->words, "%s%.*s", onward->words.size > 0 ? "; " : "", (int)one.size, (const char *)one.data);
}

bool letter_lists_with(const struct letter_facts *facts, const struct subject_object *held, const struct subject_object *other) {
    struct item item;
    bool passed_on;
    if (other->thing != held->thing) return false;
    return finding_same_thing(held, other) ||
           (!held->own_record && finding_object(held, &item, &passed_on) && passes_on(facts, other, &item));
}

uint64_t letter_since_ms(const struct letter_facts *facts, const struct subject_object *held) {
    const struct findings *findings = facts->findings;
    uint64_t since_ms = held->arrived_ms;
    for (const struct subject_object *one = findings->held; one < findings->held + findings->count; one++)
        if (one->arrived_ms < since_ms && finding_same_thing(one, held)) since_ms = one->arrived_ms;
    return since_ms;
}

void letter_readers(struct buf *out, struct buf *earlier, const struct letter_facts *facts, const struct subject_object *held) {
    const struct subject_object *first = facts->findings->held, *end = first + facts->findings->count;
    SCOPED struct buf ids = {0};
    if (held->own_record) return;
    names_add(facts, out, &ids, bytes_of_buf(&held->version_readers));
    for (const struct subject_object *one = first; one < end; one++)
        if (one->readers.size > 0 && letter_lists_with(facts, held, one) && version_ms(one) == version_ms(held))
            names_add(facts, out, &ids, bytes_of_buf(&one->version_readers));
    for (const struct subject_object *one = first; one < end; one++)
        if (one->readers.size > 0 && letter_lists_with(facts, held, one))
            names_add(facts, earlier, &ids, bytes_of_buf(&one->readers));
    out->failed |= ids.failed;
}

static void readers_put(struct letter *letter, const struct subject_object *held, const struct item *item,
                        const struct marks *marks) {
    struct onward onward = {.id = item->id};
    SCOPED struct buf readers = {0}, earlier = {0};
    letter_readers(&readers, &earlier, letter->facts, held);
    const bool given = readers.size + earlier.size > 0;
    /* An own record gets the line "given to" only if no agency got any data on the subject. What was sent from the record is a
       separate object, which is listed with its own recipients, or has been erased. */
    if (!held->own_record || letter->facts->findings->readers.size == 0)
        own_line_put(&letter->out, "{letter.line.given}",
                     readers.size > 0 ? bytes_of_buf(&readers) : bytes_of_text("{letter.value.nobody}"), letter->reason);
    own_line_put(&letter->out, "{letter.line.given.earlier}", bytes_of_buf(&earlier), letter->reason);
    if (!held->own_record && is_ours(letter->facts, held))
        (void)document_each(letter->facts->permissions, "permissions", onward_add, &onward);
    own_line_put(&letter->out, "{letter.line.passed}", bytes_of_buf(&onward.words), letter->reason);
    if (given && !share_needs_permission(item->tlp, marks))
        own_line_put(&letter->out, "{letter.line.passed}", bytes_of_text("{letter.value.unknown}"), NULL);
    else if (given && marks->group.size > 0)
        own_line_put(&letter->out, "{letter.line.passed}", bytes_of_text("{letter.value.members}"), "{letter.why.operation}");
    letter->out.failed |= readers.failed || earlier.failed || onward.words.failed;
    buf_free(&onward.words);
}

/* An object is listed once, by its newest version. The message by which this agency passed an object on is listed with that object,
   if the object is still held. */
bool letter_lists(const struct letter_facts *facts, const struct subject_object *held) {
    struct item item, other;
    bool passed_on, other_passed_on;
    if (!finding_object(held, &item, &passed_on)) return false;
    for (const struct subject_object *one = facts->findings->held; one < facts->findings->held + facts->findings->count; one++) {
        if (one == held || one->named != held->named || !finding_same_thing(one, held)) continue;
        if (version_ms(one) > item.modified_ms || (version_ms(one) == item.modified_ms && one < held)) return false;
    }
    for (size_t i = 0; passed_on && is_ours(facts, held) && i < facts->findings->count; i++) {
        const struct subject_object *one = &facts->findings->held[i];
        if (!is_ours(facts, one) && finding_object(one, &other, &other_passed_on) && passes_on(facts, held, &other)) return false;
    }
    return true;
}

/* What only the other stored versions say. */
static void earlier_put(struct letter *letter, const struct subject_object *held) {
    struct item item;
    bool passed_on;
    const struct findings *findings = letter->facts->findings;
    letter->earlier = true;
    for (const struct subject_object *one = findings->held; one < findings->held + findings->count; one++)
        if (one != held && one->named == held->named && finding_same_thing(one, held) && finding_object(one, &item, &passed_on))
            words_put(letter, &item);
    letter->earlier = false;
}

static void object_put(struct letter *letter, const struct subject_object *held, unsigned number) {
    struct item item;
    struct marks marks;
    SCOPED struct buf purposes = {0};
    bool passed_on;
    if (!finding_object(held, &item, &passed_on) || marks_decode(&marks, item.marks) != OK) return;
    letter->reason = reason_of(letter, held, &item, &marks);
    struct bytes title = bytes_of_text(TITLE_OF(&item));
    letter->number = bytes_equal_text(item.type, "identity") && value_kind_of_title(&title)[0];
    buf_put_format(&letter->out, "<h2>%u. {%s}</h2>\n<table>\n", number,
                   letter->number ? "letter.type.number" : plain_type(item.type));
    buf_clear(&letter->lines);
    letter->earlier = held->earlier;
    words_put(letter, &item);
    earlier_put(letter, held);
    line_put(&letter->out, "{letter.line.from}", bytes_of_text(held->author), letter->reason);
    moment_put(&letter->out, "{letter.line.since}", letter_since_ms(letter->facts, held));
    for (size_t i = 0; i < marks.purposes.count; i++) {
        if (i > 0) buf_put_text(&purposes, ", ");
        buf_put(&purposes, marks.purposes.names[i]);
    }
    line_put(&letter->out, "{letter.line.purpose}", bytes_of_buf(&purposes), letter->reason);
    if (purposes.size == 0)
        own_line_put(&letter->out, "{letter.line.purpose}", bytes_of_text("{letter.value.purpose}"), "{letter.why.purpose}");
    line_put(&letter->out, "{letter.line.basis}", marks.legal_basis, letter->reason);
    if (marks.legal_basis.size == 0)
        own_line_put(&letter->out, "{letter.line.basis}", bytes_of_text("{letter.value.basis}"), "{letter.why.basis}");
    line_put(&letter->out, "{letter.line.case}", marks.case_ref, "{letter.why.case}");
    const uint64_t end_ms = marks.retain_until_ms ? marks.retain_until_ms : item.valid_until_ms;
    if (held->on_hold)
        own_line_put(&letter->out, "{letter.line.until}", bytes_of_text("{letter.value.court}"), NULL);
    else if (end_ms)
        moment_put(&letter->out, "{letter.line.until}", end_ms);
    else
        own_line_put(&letter->out, "{letter.line.until}", bytes_of_text("{letter.value.end}"), "{letter.why.end}");
    readers_put(letter, held, &item, &marks);
    buf_put_text(&letter->out, "</table>\n");
}

/* --- the page --- */

static const char STYLE[] = "<style>body{font:11pt/1.5 serif;max-width:45em;margin:2em auto;padding:0 "
                            "1em}table{border-collapse:collapse;width:100%}th{text-align:left;vertical-align:top;font-weight:"
                            "normal;width:9em;color:#555}td{overflow-wrap:anywhere}mark{background:#fe6}small,.officer{color:#a00}."
                            "officer{border:1px solid #a00;padding:0 1em}@media print{.officer,small{display:none}}</style>\n";

static void title_put(struct buf *out) {
    buf_put_text(out, "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\">");
    buf_put_text(out, "<title>{letter.title}</title>\n");
    buf_put_text(out, STYLE);
    buf_put_text(out, "<h1>{letter.heading}</h1>\n");
}

#define AUTHORITY "<mark>{letter.authority}</mark>"

static void paragraph_put(struct buf *out, const char *html) { buf_put_format(out, "<p>%s</p>\n", html); }

static void advice_put(struct buf *out) {
    buf_put_text(out, "<div class=\"officer\"><p><b>{letter.officer}</b> ");
    buf_put_text(out, "{letter.advice}");
    buf_put_text(out, "</p></div>\n");
}

static size_t objects_put(struct letter *letter, bool named) {
    const struct findings *findings = letter->facts->findings;
    unsigned number = 0;
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++)
        if (held->named == named && letter_lists(letter->facts, held)) object_put(letter, held, ++number);
    return number;
}

void letter_gone_to(struct buf *out, const struct letter_facts *facts) {
    const struct findings *findings = facts->findings;
    SCOPED struct buf ids = {0};
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++)
        if (held->named) buf_put(&ids, bytes_of_buf(&held->readers));
    names_add(facts, out, &ids, bytes_of_buf(&findings->readers));
    out->failed |= ids.failed;
}

static void gone_put(struct letter *letter) {
    SCOPED struct buf names = {0};
    letter_gone_to(&names, letter->facts);
    if (names.size > 0) {
        buf_put_text(&letter->out, "<h2>{letter.gone}</h2>\n<table>\n");
        own_line_put(&letter->out, "{letter.line.given}", bytes_of_buf(&names), "{letter.why.gone}");
        buf_put_text(&letter->out, "</table>\n");
    }
    letter->out.failed |= names.failed;
}

static void head_put(struct buf *out, const struct letter_facts *facts) {
    buf_put_text(out, "<table>\n");
    line_put(out, "{letter.line.from}", bytes_of_text(facts->own_name), NULL);
    line_put(out, "{letter.line.asked}", facts->findings->value, NULL);
    own_line_put(out, "{letter.line.searched}", facts->scope, NULL);
    moment_put(out, "{letter.line.date}", facts->now_ms);
    buf_put_text(out, "</table>\n");
}

/* The file is the same whatever is stored, down to its last byte: a frame for the officer could be sent along by mistake. */
void letter_write_neutral(struct buf *out, const struct letter_facts *facts) {
    title_put(out);
    head_put(out, facts);
    buf_put_text(out, "<p>{letter.neutral}");
    buf_put_text(out, " <mark>{letter.neutral.law}</mark>.</p>\n");
    buf_put_text(out, "<p>{letter.neutral.rights}");
    buf_put_text(out, " " AUTHORITY ". {letter.neutral.court}</p>\n");
    if (!facts->template) letter_english(out);
}

static void letter_put(struct letter *letter) {
    const struct letter_facts *facts = letter->facts;
    struct buf *out = &letter->out;
    title_put(out);
    advice_put(out);
    head_put(out, facts);
    if (objects_put(letter, true) == 0) buf_put_text(out, "<p>{letter.no.data}</p>\n");
    gone_put(letter);
    paragraph_put(out, "{letter.rights} " AUTHORITY ".");
    buf_put_text(out, "<div class=\"officer\"><h1>{letter.similar}</h1>\n");
    paragraph_put(out, "{letter.similar.note}");
    if (objects_put(letter, false) == 0) buf_put_text(out, "<p>{letter.similar.none}</p>\n");
    buf_put_text(out, "<p>{letter.searched} ");
    letter_own_put(out, facts->searched);
    buf_put_text(out, facts->findings->more ? ". <b>{letter.more}</b>" : ".");
    buf_put_text(out, "</p>\n<p>{letter.missed} ");
    letter_own_put(out, facts->not_searched);
    buf_put_text(out, ".</p></div>\n");
}

void letter_write(struct buf *out, const struct letter_facts *facts) {
    static const struct jsonwalk_events events = {
        .open = on_bracket, .close = on_bracket, .key = on_key, .string = on_string, .scalar = on_scalar};
    struct letter letter = {.facts = facts, .walk = jsonwalk_new(&events), .out = *out};
    if (letter.walk) letter_put(&letter);
    *out = letter.out;
    if (!facts->template) letter_english(out);
    out->failed |= !letter.walk;
    jsonwalk_free(letter.walk);
    buf_free(&letter.key);
    buf_free(&letter.lines);
}
