#include "node/formats/table/generate.h"

#include "crypto/units.h"
#include "node/formats/table/survey.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/marklabel.h"
#include "node/formats/markings/markrefs.h"
#include "node/formats/text/input.h"
#include "node/formats/misp/misp_type.h"
#include "node/formats/values/observable.h"
#include "node/formats/misp/misp_person.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/judgement.h"
#include "node/formats/values/cve.h"

#include <stdio.h>
#include <string.h>

#define RECENT_MS     (7 * DAY_MS)
#define DOUBTS_MAX    20 /* rows that are named for their remarks */
#define NAMESAKES_MAX 64 /* rows of one input with the same name and date of birth, and different details */

void generate_space(uint8_t out[static UUID_BYTES], const uint8_t agency_id[static INTAKE_AGENCY_BYTES]) {
    static const uint8_t space[UUID_BYTES] = GENERATE_SPACE;
    char agency[2 * INTAKE_AGENCY_BYTES + 1];
    hex_encode(agency, bytes_of(agency_id, INTAKE_AGENCY_BYTES));
    uuid_v5(out, space, bytes_of_text(agency));
}

void generate_init(struct generate *generate, const struct intake_options *options) {
    memset(generate, 0, offsetof(struct generate, item));
    generate->options = options;
    generate->unclear = (struct unknown_markings){.options = options, .source = options->source};
    if (options->survey) generate->heading = options->survey->label;
    generate->marked = textlabel_said(&generate->heading);
    generate->block.before = generate->heading.tlp;
    buf_init(&generate->text, ITEM_TEXT_BYTES_MAX);
    buf_init(&generate->scratch, 0);
    buf_init(&generate->marks, 0);
    generate_space(generate->space, options->agency_id);
    moment_text(generate->now, options->now_ms);
}

void generate_free(struct generate *generate) {
    buf_free(&generate->text);
    buf_free(&generate->scratch);
    buf_free(&generate->marks);
    buf_free(&generate->disowned);
    buf_free(&generate->block.text);
    repeats_free(&generate->repeats);
    arena_free(&generate->texts);
}

/* Writes the content of a JSON string, escaping only the characters that require it. */
static void put_json(struct buf *out, struct bytes text) {
    for (size_t i = 0; i < text.size; i++) {
        size_t plain = i;
        while (i < text.size && text.data[i] >= ' ' && text.data[i] != '"' && text.data[i] != '\\') i++;
        buf_put_raw(out, text.data + plain, i - plain);
        if (i == text.size) break;
        uint8_t c = text.data[i];
        if (c == '"' || c == '\\') {
            buf_put_u8(out, '\\');
            buf_put_u8(out, c);
        } else {
            buf_put_format(out, "\\u%04x", c);
        }
    }
}

/* A value inside a STIX pattern's quotes. */
static void put_quoted(struct buf *out, struct bytes value) {
    if (!memchr(value.data, '\'', value.size) && !memchr(value.data, '\\', value.size)) {
        buf_put(out, value);
        return;
    }
    for (size_t i = 0; i < value.size; i++) {
        if (value.data[i] == '\'' || value.data[i] == '\\') buf_put_u8(out, '\\');
        buf_put_u8(out, value.data[i]);
    }
}

static const char *path_of(enum observable_kind kind) {
    switch (kind) {
    case OBSERVABLE_IPV4: return "ipv4-addr:value";
    case OBSERVABLE_IPV6: return "ipv6-addr:value";
    case OBSERVABLE_DOMAIN: return "domain-name:value";
    case OBSERVABLE_URL: return "url:value";
    case OBSERVABLE_EMAIL: return "email-addr:value";
    case OBSERVABLE_MD5: return "file:hashes.MD5";
    case OBSERVABLE_SHA1: return "file:hashes.'SHA-1'";
    case OBSERVABLE_SHA256: return "file:hashes.'SHA-256'";
    case OBSERVABLE_SHA512: return "file:hashes.'SHA-512'";
    default: return "user-account:account_login";
    }
}

static const char *fingerprint_path(enum tlsprint print, enum observable_kind kind) {
    if (tlsprint_kind(print)->path) return tlsprint_kind(print)->path;
    return kind == OBSERVABLE_MD5      ? "x509-certificate:hashes.MD5"
           : kind == OBSERVABLE_SHA1   ? "x509-certificate:hashes.'SHA-1'"
           : kind == OBSERVABLE_SHA256 ? "x509-certificate:hashes.'SHA-256'"
                                       : "x509-certificate:hashes.'SHA-512'";
}

static struct observable written_of(const struct generate_source *source) {
    return source->written.kind != 0 ? source->written : source->observable;
}

static void person_name_put(struct buf *out, const struct person_record *person, unsigned namesake) {
    struct bytes mark = person_record_first(person, PERSON_BORN);
    for (size_t i = 0; i < person->count && mark.size == 0; i++)
        if (person_field_identifier(person->values[i].field) != IDENTIFIER_NONE) mark = person->values[i].text;
    buf_put_text(out, "person:");
    person_record_name(out, person);
    buf_put_u8(out, ':');
    buf_put(out, mark);
    if (namesake > 0) buf_put_format(out, ":%u", namesake);
}

static void value_name_put(struct buf *out, const struct generate_source *source) {
    const struct observable observable = written_of(source);
    buf_put_text(out, source->field   ? identifier_kind_name(person_field_identifier(source->field))
                      : source->print ? tlsprint_label(source->print)
                                      : observable_kind_name(observable.kind));
    buf_put_u8(out, ':');
    observable_text(out, observable);
    if (source->port.size > 0) buf_put_u8(out, ':');
    buf_put(out, source->port);
}

/* Does one of the item's values, in the form of `source`, give its id? */
static bool made_as(const uint8_t *agency_id, const struct item *item, struct generate_source source) {
    uint8_t space[UUID_BYTES], uuid[UUID_BYTES];
    char id[UUID_CHARS + 1];
    struct buf name = {0};
    bool made = false;
    generate_space(space, agency_id);
    for (size_t i = 0; i < item->observable_count && item->id.size > UUID_CHARS && !made; i++) {
        buf_clear(&name);
        source.observable = item->observables[i];
        value_name_put(&name, &source);
        uuid_v5(uuid, space, bytes_of_buf(&name));
        uuid_text(id, uuid);
        made = memcmp(item->id.data + item->id.size - UUID_CHARS, id, UUID_CHARS) == 0;
    }
    buf_free(&name);
    return made;
}

bool generate_made(const uint8_t agency_id[static INTAKE_AGENCY_BYTES], const struct item *item) {
    return made_as(agency_id, item, (struct generate_source){0});
}

bool generate_made_any(const uint8_t agency_id[static INTAKE_AGENCY_BYTES], const struct item *item) {
    static const char before[] = "port "; /* see put_description */
    char description[4096] = "";
    const char *digits = description + strlen(before);
    const struct bytes text = jsonpick_string(item->text, "description", (uint8_t *)description, sizeof description - 1);
    bool made = text.size > 0 && strncmp(description, before, strlen(before)) == 0 &&
                made_as(agency_id, item, (struct generate_source){.port = bytes_of(digits, strspn(digits, "0123456789"))});
    for (int print = TLSPRINT_NONE; print < TLSPRINT_COUNT && !made; print++)
        made = made_as(agency_id, item, (struct generate_source){.print = (enum tlsprint)print});
    for (int field = PERSON_FIELD_NONE + 1; field < IDENTIFIER_KIND_COUNT && !made; field++)
        made = made_as(agency_id, item, (struct generate_source){.field = (enum person_field)field});
    return made;
}

/* Returns 8 bytes of it that are as good as random. */
static uint64_t put_id(struct generate *generate, char id[static UUID_CHARS + 1], const struct generate_source *source) {
    uint8_t uuid[UUID_BYTES];
    buf_clear(&generate->scratch);
    if (source->person)
        person_name_put(&generate->scratch, source->person, generate->namesake);
    else
        value_name_put(&generate->scratch, source);
    uuid_v5(uuid, generate->space, bytes_of_buf(&generate->scratch));
    list_uuid_turn(uuid, generate->options->list);
    uuid_text(id, uuid);
    return get_be64(uuid + 8);
}

static void put_pattern(struct generate *generate, const struct generate_source *source) {
    const struct observable observable = written_of(source);
    struct buf *scratch = &generate->scratch;
    buf_clear(scratch);
    observable_text(scratch, observable);
    size_t plain = scratch->size;
    buf_put_text(scratch, "[");
    if (source->field)
        buf_put_format(scratch, "x-misp-attribute:%s", misp_person_type(source->field, observable.value).property);
    else
        buf_put_text(scratch, source->print ? fingerprint_path(source->print, observable.kind) : path_of(observable.kind));
    buf_put_text(scratch, " = '");
    if (buf_reserve(scratch, 2 * plain + 2)) put_quoted(scratch, bytes_of(scratch->data, plain)); /* reserved: the view stays put */
    buf_put_text(scratch, "']");
    if (!scratch->failed) put_json(&generate->text, bytes_of(scratch->data + plain, scratch->size - plain));
}

/* A member that holds the description, and the port that stood behind the value; none of both: nothing. */
static void put_description(struct buf *text, const char *name, const struct generate_source *source) {
    if (source->description.size == 0 && source->port.size == 0) return;
    buf_put_text(text, ",\"");
    buf_put_text(text, name);
    buf_put_text(text, "\":\"");
    if (source->port.size > 0) buf_put_format(text, "port %.*s", (int)source->port.size, (const char *)source->port.data);
    if (source->port.size > 0 && source->description.size > 0) buf_put_text(text, ": ");
    put_json(text, source->description);
    buf_put_text(text, "\"");
}

static bool is_vulnerability(const struct generate_source *source) {
    return !source->person && !source->field && !source->print && source->observable.kind == OBSERVABLE_TEXT &&
           cve_read((uint8_t[CVE_BYTES_MAX]){0}, source->observable.value).size > 0;
}

static const char *type_of(const struct generate_source *source) {
    return source->person ? "identity" : is_vulnerability(source) ? "vulnerability" : source->told ? "observed-data" : "indicator";
}

static uint64_t until_of(const struct generate *generate, const struct generate_source *source) {
    const struct intake_options *options = generate->options;
    if (source->told || source->person || is_vulnerability(source)) return 0;
    return source->valid_until_ms == 0 && options->valid_for_ms != 0 ? options->now_ms + options->valid_for_ms
                                                                     : source->valid_until_ms;
}

/* Must readers know when the row's value was last seen, so as not to block it for too long? A recent date is not stated: it moves
   every day, and each move would be a new version. An end date or an edition says itself how long a value is blocked. */
static bool is_old(const struct generate *generate, const struct generate_source *source) {
    const struct intake_options *options = generate->options;
    if (until_of(generate, source) != 0 || options->edition) return false;
    return source->last_seen_ms != 0 && source->last_seen_ms + RECENT_MS < options->now_ms;
}

/* Writes the properties specific to an indicator: the value is to be detected from now on. */
static void put_indicator(struct generate *generate, const struct generate_source *source) {
    struct buf *text = &generate->text;
    char until[MOMENT_TEXT_BYTES];
    buf_put_text(text, ",\"pattern\":\"");
    put_pattern(generate, source);
    buf_put_text(text, "\",\"pattern_type\":\"stix\",\"valid_from\":\"");
    buf_put_text(text, generate->now);
    buf_put_text(text, "\"");
    if (is_old(generate, source)) {
        moment_text(until, source->last_seen_ms);
        buf_put_format(text, ",\"last_seen\":\"%s\"", until);
    }
    if (until_of(generate, source) == 0) return;
    moment_text(until, until_of(generate, source));
    buf_put_format(text, ",\"valid_until\":\"%s\"", until);
}

/* Writes the properties of an observation: the value was seen. The form is that of MISP attributes without to_ids (misp_put.h),
   which also has a place for a comment. */
static void put_observation(struct generate *generate, const struct generate_source *source) {
    static const char *const types[OBSERVABLE_KIND_COUNT] = {
        [OBSERVABLE_IPV4] = "ip-dst", [OBSERVABLE_IPV6] = "ip-dst",   [OBSERVABLE_DOMAIN] = "domain",
        [OBSERVABLE_URL] = "url",     [OBSERVABLE_EMAIL] = "email",   [OBSERVABLE_MD5] = "md5",
        [OBSERVABLE_SHA1] = "sha1",   [OBSERVABLE_SHA256] = "sha256", [OBSERVABLE_SHA512] = "sha512",
    };
    struct buf *text = &generate->text, *scratch = &generate->scratch;
    char first[MOMENT_TEXT_BYTES], last[MOMENT_TEXT_BYTES];
    moment_text(first, source->first_seen_ms != 0 ? source->first_seen_ms : generate->options->now_ms);
    moment_text(last, source->last_seen_ms != 0 ? source->last_seen_ms : generate->options->now_ms);
    buf_clear(scratch);
    observable_text(scratch, written_of(source));
    struct misp_value value = {.parts = {bytes_of_buf(scratch)}, .kinds = {written_of(source).kind}, .count = 1};
    buf_put_format(text, ",\"first_observed\":\"%s\",\"last_observed\":\"%s\",\"number_observed\":1,\"objects\":{", first, last);
    (void)misp_type_observables(text, misp_type_find(bytes_of_text(types[written_of(source).kind])), &value);
    buf_put_text(text, "},\"extensions\":{\"" MISP_EXTENSION
                       "\":{\"extension_type\":\"property-extension\",\"attribute\":{\"to_ids\":false");
    put_description(text, "comment", source);
    buf_put_text(text, "}}}");
}

static void put_person(struct generate *generate, const struct person_record *person) {
    struct json_out json = json_out_of(&generate->text);
    json.comma = true;
    person_record_members(&json, person);
    json_out_key(&json, "extensions");
    json_out_object(&json);
    person_record_extension(&json, person);
    json_out_object_end(&json);
}

static void put_extras(struct buf *text, const struct generate_source *source) {
    if (source->confidence != GENERATE_NO_CONFIDENCE) {
        buf_put_text(text, ",\"confidence\":");
        buf_put_decimal(text, (uint64_t)source->confidence);
    }
    if (!source->told) put_description(text, "description", source);
    for (size_t i = 0; i < source->label_count; i++) {
        buf_put_text(text, i == 0 ? ",\"labels\":[\"" : "\",\"");
        put_json(text, source->labels[i]);
    }
    if (source->label_count > 0) buf_put_text(text, "\"]");
}

/* Is the row about nobody, in an input with personal data? */
static bool is_spared(struct generate *generate, const struct generate_source *source, const struct intake_place *place) {
    const struct intake_options *options = generate->options;
    struct bytes texts[1 + GENERATE_LABELS_MAX] = {source->description};
    if (source->person || !survey_persons(options)) return false;
    memcpy(texts + 1, source->labels, source->label_count * sizeof *texts);
    if (!personal_rows_spare(&options->survey->persons, place, source->observable, texts, 1 + source->label_count)) return false;
    if (!generate->spared_told && options->note) options->note(options->context, place, PERSONAL_ROWS_NOTE);
    return generate->spared_told = true;
}

/* The options' marks, and what the row says. */
static enum err put_marks(struct generate *generate, const struct generate_source *source, const struct intake_place *place) {
    struct marks marks = {0}, label;
    struct item *item = &generate->item;
    struct unknown_markings *unclear = &generate->unclear;
    unclear->count = 0;
    item->marks = bytes_of(NULL, 0);
    if (!generate->options->marks && source->label_count == 0 && !source->marks && source->unknown_count == 0 && !generate->marked)
        return OK;
    if (generate->options->marks) marks = *generate->options->marks;
    if (marks.personal && is_spared(generate, source, place)) marks.personal = false;
    if (source->marks) unknown_markings_merge(&marks, source->marks);
    if (generate->marked) unknown_markings_merge(&marks, &generate->heading.marks);
    item->tlp = tlp_stricter(item->tlp, generate->heading.tlp);
    for (size_t i = 0; i < source->label_count; i++) {
        label = (struct marks){0};
        if (marklabel_read(source->labels[i], &label, &item->tlp) != SCHEME_UNKNOWN)
            unknown_markings_merge(&marks, &label);
        else
            unknown_markings_add(unclear, source->labels[i], bytes_of(NULL, 0), &marks, &item->tlp);
    }
    for (size_t i = 0; i < source->unknown_count; i++)
        unknown_markings_add(unclear, source->unknown[i], bytes_of(NULL, 0), &marks, &item->tlp);
    if (generate->heading.unknown[0])
        unknown_markings_add(unclear, bytes_of_text(generate->heading.unknown), bytes_of(NULL, 0), &marks, &item->tlp);
    if (marks_empty(&marks)) return OK;
    buf_clear(&generate->marks);
    enum err err = marks_write(&generate->marks, &marks);
    item->marks = bytes_of_buf(&generate->marks);
    return err;
}

/* A value is either an indicator or an observation: withdraw its object of the other type. */
static void other_withdraw(const struct generate *generate, const struct generate_source *source, const char *uuid,
                           const struct intake_place *place) {
    char id[sizeof "observed-data--" + UUID_CHARS];
    snprintf(id, sizeof id, "%s--%s", source->told ? "indicator" : "observed-data", uuid);
    if (generate->options->withdraw) generate->options->withdraw(generate->options->context, place, id);
}

static void observables_set(struct item *item, const struct generate_source *source) {
    item->observable_count = 0;
    if (source->person) person_record_observe(source->person, item);
    if (!source->person) item->observables[item->observable_count++] = source->observable;
    if (observable_apart(source->observable, source->written)) item->observables[item->observable_count++] = source->written;
    if (item->observable_count > 1) item_sort_observables(item);
}

/* Handles an object whose id the input has had before, with other details. Two rows may be two people with one name, or one person
   with two telephones; both are kept. */
static enum err repeat_take(struct generate *generate, const struct generate_source *source, struct intake_place place) {
    if (source->person && ++generate->namesake < NAMESAKES_MAX) return generate_indicator(generate, source, place);
    generate->options->leave_out(generate->options->context, &place,
                                 "the value appears earlier with different details; the earlier ones apply", 1);
    return OK;
}

static struct repeats *repeats_of(struct generate *generate) {
    return generate->options->repeats ? generate->options->repeats : &generate->repeats;
}

void generate_remark(struct generate *generate, struct bytes remark, const struct intake_place *place) {
    const struct intake_options *options = generate->options;
    char text[INTAKE_REASON_BYTES];
    if (remark.size == 0 || !options->note || generate->doubts == DOUBTS_MAX || !judgement_doubtful(remark)) return;
    snprintf(text, sizeof text, "this is taken as an indicator, but its remark may call it harmless; if it is, remove the row%s",
             ++generate->doubts == DOUBTS_MAX ? " (further such rows are not named)" : "");
    options->note(options->context, place, text);
}

enum err generate_indicator(struct generate *generate, const struct generate_source *source, struct intake_place place) {
    struct buf *text = &generate->text;
    struct item *item = &generate->item;
    const char *type = type_of(source);
    char id[UUID_CHARS + 1];
    struct survey *survey = generate->options->survey;
    survey_value(survey, place.line);
    buf_clear(&generate->block.text);
    generate->block = (struct comment_block){.text = generate->block.text, .before = generate->heading.tlp, .below = true};
    if (survey && survey->running) return OK;
    uint64_t random = put_id(generate, id, source);
    item->tlp = tlp_stricter(source->tlp, generate->options->tlp);
    enum err err = put_marks(generate, source, &place);
    if (err != OK) return err;
    if (generate->unclear.count > 0) {
        buf_clear(text);
        buf_put_format(text, "%s--%s", type, id);
        if (unknown_markings_report(&generate->unclear, &place, bytes_of_buf(text))) return OK;
    }
    if (source->to_ids_known) other_withdraw(generate, source, id, &place);
    if (source->told && source->print != TLSPRINT_NONE) {
        generate->options->refuse(generate->options->context, &place, NULL,
                                  "a fingerprint whose to_ids is off cannot be published from a table; publish it in a MISP event");
        return OK;
    }
    buf_clear(text);
    buf_put_text(text, "{\"type\":\"");
    buf_put_text(text, type);
    buf_put_text(text, "\",\"spec_version\":\"2.1\",\"id\":\"");
    size_t id_at = text->size;
    buf_put_text(text, type);
    buf_put_text(text, "--");
    buf_put_text(text, id);
    size_t id_size = text->size - id_at;
    buf_put_text(text, "\",\"created\":\"");
    buf_put_text(text, generate->now);
    buf_put_text(text, "\",\"modified\":\"");
    buf_put_text(text, generate->now);
    buf_put_text(text, "\"");
    if (source->person)
        put_person(generate, source->person);
    else if (is_vulnerability(source))
        flaw_members_put(text, source->observable.value, &source->flaw);
    else
        source->told ? put_observation(generate, source) : put_indicator(generate, source);
    put_extras(text, source);
    markrefs_member(text, markrefs_label_of(item, item->tlp), false);
    buf_put_text(text, "}");
    if (generate->scratch.failed) return ERR_MEMORY;
    if (buf_result(text) != OK) return buf_result(text);
    if (generate->options->leave_out &&
        repeats_add(repeats_of(generate), random, bytes_of_buf(text), source->person ? TLP_CLEAR : item->tlp) == REPEATS_OTHER)
        return repeat_take(generate, source, place);
    item->type = bytes_of_text(type);
    item->id = bytes_of(text->data + id_at, id_size);
    item->modified_ms = generate->options->now_ms;
    item->valid_until_ms = until_of(generate, source);
    item->revoked = false;
    observables_set(item, source);
    item->text = bytes_of_buf(text);
    /* A list that adds a date or a patch to a vulnerability makes a new version of it. */
    place.converted = is_vulnerability(source) && flaw_says(&source->flaw);
    place.generated = !place.converted;
    if (!source->told && !source->person) generate_remark(generate, source->description, &place);
    return generate->options->accept(generate->options->context, item, &place);
}

void generate_id(struct generate *generate, const struct generate_source *source, char out[static GENERATE_ID_BYTES]) {
    char uuid[UUID_CHARS + 1];
    put_id(generate, uuid, source);
    snprintf(out, GENERATE_ID_BYTES, "%s--%s", type_of(source), uuid);
}

void generate_disown(struct generate *generate, const struct generate_source *source) {
    char uuid[UUID_CHARS + 1];
    if (!generate->options->withdraw || (generate->options->survey && generate->options->survey->running)) return;
    const uint64_t random = put_id(generate, uuid, source);
    repeats_forget(repeats_of(generate), random);
    buf_put_u64(&generate->disowned, random);
    buf_put_raw(&generate->disowned, uuid, UUID_CHARS);
}

enum err generate_finish(struct generate *generate, const struct intake_place *place) {
    char id[GENERATE_ID_BYTES];
    if (generate->disowned.failed) return ERR_MEMORY;
    for (struct cursor in = cursor_of(bytes_of_buf(&generate->disowned)); in.left > 0;) {
        const bool listed = repeats_has(repeats_of(generate), cursor_u64(&in));
        snprintf(id, sizeof id, "indicator--%.*s", UUID_CHARS, (const char *)cursor_take(&in, UUID_CHARS).data);
        if (!listed) generate->options->withdraw(generate->options->context, place, id);
    }
    buf_clear(&generate->disowned);
    return OK;
}

/* --- persons and identifiers --- */

static const char *only_personal(void) {
    return FOR_SHELL("this is about a person, and is published only with --personal",
                     "this is about a person, and is published only as personal data");
}

const char *generate_handle(struct generate *generate, const struct generate_source *source, const char *handle,
                            struct intake_place place, enum err *err) {
    struct generate_source own = *source;
    *err = OK;
    if (!intake_personal(generate->options)) return only_personal();
    survey_person(generate->options, &place, bytes_of(NULL, 0));
    own.observable = (struct observable){OBSERVABLE_TEXT, bytes_of_text(handle)};
    *err = generate_indicator(generate, &own, place);
    return NULL;
}

static void national_note(struct generate *generate, const struct person_record *record, const struct intake_place *place) {
    for (size_t i = 0; i < record->count && !generate->national_told && generate->options->note; i++) {
        const struct person_value *value = &record->values[i];
        if (person_field_identifier(value->field) != IDENTIFIER_PHONE || value->text.data[0] == '+') continue;
        generate->national_told = true;
        generate->options->note(
            generate->options->context, place,
            "a telephone number has no country code: such numbers give only possible hits; write them as +43 ...");
    }
}

enum err generate_person(struct generate *generate, const struct generate_source *source, const struct person_record *record,
                         struct intake_place place) {
    struct generate_source own = *source;
    enum err err = OK;
    size_t identifiers = 0;
    own.observable = own.written = (struct observable){0};
    own.port = bytes_of(NULL, 0);
    own.print = TLSPRINT_NONE;
    own.told = own.to_ids_known = false; /* nothing of this is ever blocked, so to_ids has no meaning */
    national_note(generate, record, &place);
    buf_clear(&generate->scratch);
    person_record_name(&generate->scratch, record);
    if (generate->scratch.size > 0) {
        survey_person(generate->options, &place, bytes_of_buf(&generate->scratch));
        own.person = record;
        own.valid_until_ms = 0;
        generate->namesake = 0;
        return generate_indicator(generate, &own, place);
    }
    for (size_t i = 0; i < record->count && err == OK; i++) {
        own.field = record->values[i].field;
        own.observable = (struct observable){OBSERVABLE_TEXT, record->values[i].text};
        if (person_field_identifier(own.field) == IDENTIFIER_NONE) continue;
        if (person_field_identifier(own.field) != IDENTIFIER_WALLET) survey_person(generate->options, &place, bytes_of(NULL, 0));
        identifiers++;
        err = generate_indicator(generate, &own, place);
    }
    if (identifiers == 0)
        generate->options->refuse(generate->options->context, &place, NULL, "the row has no name, and no identifier");
    return err;
}

const char *generate_field(struct generate *generate, const struct generate_source *source, enum person_field field,
                           struct bytes text, struct intake_place place, enum err *err) {
    struct person_record record;
    struct arena arena = {0};
    record.count = 0;
    *err = OK;
    const char *fault = person_record_add(&record, field, text, DATE_ORDER_UNKNOWN, &arena);
    if (!fault && person_field_identifier(field) != IDENTIFIER_WALLET && !intake_personal(generate->options))
        fault = only_personal();
    if (!fault) *err = generate_person(generate, source, &record, place);
    arena_free(&arena);
    return fault;
}
