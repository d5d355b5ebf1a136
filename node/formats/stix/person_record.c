#include "node/formats/stix/person_record.h"

#include "crypto/units.h"
#include "node/base/moment.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/roles.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/input.h"
#include "node/formats/values/observable.h"
#include "node/formats/text/advice.h"

#define TEXT_BYTES_MAX 256

/* --- values --- */

/* Brings *text into its field's normal form. Returns null, or why it has none. */
static const char *normalise(struct bytes *text, enum person_field field, enum date_order order, struct arena *arena) {
    struct identifier identifier;
    struct observable email;
    char date[DATE_BIRTH_BYTES];
    uint32_t born;
    const char *fault = NULL;
    struct bytes normal = *text;
    if (person_field_identifier(field) != IDENTIFIER_NONE) {
        if ((fault = identifier_read(&identifier, person_field_identifier(field), *text)) != NULL) return fault;
        normal = bytes_of_text(identifier.value);
    } else if (field == PERSON_EMAIL) {
        if (observable_normalise(&email, OBSERVABLE_EMAIL, *text, arena, &fault) != OK) return fault;
        normal = email.value;
    } else if (field == PERSON_BORN) {
        const enum date_said said = date_birth(&born, *text, order);
        if (said == DATE_UNCLEAR) return ADVISED("could be two dates", "; say which with --dates day-first or --dates month-first");
        if (said == DATE_NONE) return "is no date of birth; write YYYY-MM-DD, or at least the year, with four digits";
        normal = bytes_of_text(date_birth_text(date, born));
    }
    *text = arena_copy(arena, normal);
    return text->size > 0 ? NULL : "out of memory";
}

static unsigned roles_held(const struct person_record *record) {
    unsigned roles = 0;
    for (size_t i = 0; i < record->count; i++)
        if (record->values[i].field == PERSON_ROLE) roles |= roles_of_words(record->values[i].text, &(bool){false});
    return roles;
}

const char *person_record_roles(struct person_record *record, unsigned roles) {
    roles &= ~roles_held(record);
    for (enum policy_role role = 0; role < POLICY_ROLES; role++) {
        if (!(roles >> role & 1)) continue;
        if (record->count == PERSON_RECORD_VALUES_MAX) return "one person may have at most 128 values";
        record->values[record->count++] = (struct person_value){PERSON_ROLE, bytes_of_text(policy_role_name(role))};
    }
    return NULL;
}

const char *person_record_add(struct person_record *record, enum person_field field, struct bytes text, enum date_order order,
                              struct arena *arena) {
    text = blanks_off(text);
    if (text.size == 0) return NULL;
    if (field == PERSON_ROLE) return person_record_roles(record, roles_of_words(text, &(bool){false}));
    if (text.size > TEXT_BYTES_MAX) return "is longer than 256 bytes";
    const char *fault = normalise(&text, field, order, arena);
    if (fault) return fault;
    for (size_t i = 0; i < record->count; i++)
        if (record->values[i].field == field && bytes_equal(record->values[i].text, text)) return NULL;
    if (record->count == PERSON_RECORD_VALUES_MAX) return "one person may have at most 128 values";
    record->values[record->count++] = (struct person_value){field, text};
    return NULL;
}

const char *person_record_unborn(const struct person_record *record, uint64_t now_ms) {
    char latest[MOMENT_TEXT_BYTES];
    moment_text(latest, now_ms + DAY_MS); /* somewhere it is tomorrow already */
    for (const struct person_value *value = record->values; value < record->values + record->count; value++)
        if (value->field == PERSON_BORN && value->text.size < DATE_BIRTH_BYTES &&
            memcmp(value->text.data, latest, value->text.size) > 0)
            return "a date of birth cannot lie in the future";
    return NULL;
}

struct bytes person_record_first(const struct person_record *record, enum person_field field) {
    for (size_t i = 0; i < record->count; i++)
        if (record->values[i].field == field) return record->values[i].text;
    return bytes_of(NULL, 0);
}

void person_record_name(struct buf *out, const struct person_record *record) {
    const size_t before = out->size;
    buf_put(out, person_record_first(record, PERSON_FULL_NAME));
    if (out->size > before) return;
    for (enum person_field field = PERSON_FIRST_NAME; field <= PERSON_LAST_NAME; field++)
        for (size_t i = 0; i < record->count; i++) {
            if (record->values[i].field != field) continue;
            if (out->size > before) buf_put_u8(out, ' ');
            buf_put(out, record->values[i].text);
        }
    if (out->size == before) buf_put(out, person_record_first(record, PERSON_ALIAS));
}

/* --- STIX --- */

void person_record_members(struct json_out *json, const struct person_record *record) {
    SCOPED struct buf text = {0};
    person_record_name(&text, record);
    json_out_keys(json, KEY("name", bytes_of_buf(&text)), KEY("identity_class", "individual"));
    json->out->failed |= text.failed;
    buf_clear(&text);
    /* contact_information is written as "RELATION: VALUE / ...", the form that MISP's own converter writes and reads. */
    for (const struct person_value *value = record->values; value < record->values + record->count; value++) {
        if (person_field_identifier(value->field) != IDENTIFIER_PHONE && value->field != PERSON_EMAIL) continue;
        buf_put_format(&text, "%s%s: ", text.size > 0 ? " / " : "", person_field_relation(value->field));
        buf_put(&text, value->text);
    }
    if (text.size > 0) json_out_keys(json, KEY("contact_information", bytes_of_buf(&text)));
    json->out->failed |= text.failed;
    roles_member(json, roles_held(record));
}

void person_record_extension(struct json_out *json, const struct person_record *record) {
    json_out_key(json, PERSON_EXTENSION);
    json_out_object(json);
    json_out_keys(json, KEY("extension_type", "property-extension"));
    for (enum person_field field = 1; field < PERSON_ROLE; field++) {
        if (person_record_first(record, field).size == 0) continue;
        json_out_key(json, person_field_word(field));
        json_out_array(json);
        for (size_t i = 0; i < record->count; i++)
            if (record->values[i].field == field) json_out_string(json, record->values[i].text);
        json_out_array_end(json);
    }
    json_out_object_end(json);
}

bool person_record_read(struct person_record *out, const struct item *item, struct jsontree *tree) {
    struct jsonwalk_fault fault;
    uint32_t node;
    out->count = 0;
    if (!bytes_equal_text(item->type, "identity") || jsontree_add(tree, item->text, &node, &fault) != OK) return false;
    if ((node = jsontree_member(tree, node, bytes_of_text("extensions"))) == 0) return false;
    if ((node = jsontree_member(tree, node, bytes_of_text(PERSON_EXTENSION))) == 0) return false;
    for (enum person_field field = 1; field < PERSON_ROLE; field++) {
        const uint32_t list = jsontree_member(tree, node, bytes_of_text(person_field_word(field)));
        /* A partner may have written anything: what is no value of its field is passed over. */
        for (uint32_t at = list ? jsontree_at(tree, list)->child : 0; at != 0; at = jsontree_at(tree, at)->next)
            (void)!person_record_add(out, field, jsontree_at(tree, at)->text, DATE_ORDER_UNKNOWN, &tree->arena);
    }
    return out->count > 0;
}

void person_record_observe(const struct person_record *record, struct item *item) {
    for (const struct person_value *value = record->values; value < record->values + record->count; value++) {
        const bool email = value->field == PERSON_EMAIL;
        if ((email || person_field_identifier(value->field) != IDENTIFIER_NONE) && item->observable_count < ITEM_OBSERVABLES_MAX)
            item->observables[item->observable_count++] =
                (struct observable){email ? OBSERVABLE_EMAIL : OBSERVABLE_TEXT, value->text};
    }
}
