#include "node/formats/stix/correction.h"

#include "node/base/contains.h"
#include "node/formats/json/json_out.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/stix/person_record.h"
#include "node/formats/text/input.h"
#include "node/base/moment.h"
#include "node/formats/json/document_map.h"

#define REASON_KEY  "x_comity_correction"
#define TIME_KEY    "x_comity_corrected"
#define FIELDS_KEY  "x_comity_changed"
#define EARLIER_KEY "x_comity_changed_earlier"
#define TIME_BYTES  40
#define CHANGES_MAX 64

/* The properties that a correction takes from the earlier version, and those that it sets by itself. */
static const char *const KEPT[] = {
    "type", "spec_version", "id", "created", "created_by_ref", "object_marking_refs", "granular_markings", NULL};
static const char *const SET[] = {"modified", REASON_KEY, TIME_KEY, FIELDS_KEY, EARLIER_KEY, NULL};
/* What an object has from the MISP event or table in which it stands. */
#define SETTING_KEYS "labels", "confidence", "object_marking_refs", MISP_EXTENSION
static const char *const SETTING[] = {SETTING_KEYS, NULL};

static bool among(const char *const *keys, struct bytes key) {
    while (*keys && !bytes_equal_text(key, *keys)) keys++;
    return *keys != NULL;
}

static bool object_add(struct jsontree *tree, struct bytes text, uint32_t *root) {
    struct jsonwalk_fault fault;
    return jsontree_add(tree, text, root, &fault) == OK && jsontree_at(tree, *root)->kind == JSONTREE_OBJECT;
}

/* --- writing JSON --- */

static void string_put(struct buf *out, struct bytes text) {
    struct json_out json = json_out_of(out);
    json_out_string(&json, text);
}

/* Appends a node of the tree as JSON text. The recursion is bounded, because the parser limits the depth. */
static void value_put(struct buf *out, const struct jsontree *tree, uint32_t at) { /* NOLINT(misc-no-recursion) */
    const struct jsontree_node *node = jsontree_at(tree, at);
    const bool object = node->kind == JSONTREE_OBJECT;
    switch (node->kind) {
    case JSONTREE_NULL: buf_put_text(out, "null"); return;
    case JSONTREE_FALSE: buf_put_text(out, "false"); return;
    case JSONTREE_TRUE: buf_put_text(out, "true"); return;
    case JSONTREE_NUMBER: buf_put(out, node->text); return;
    case JSONTREE_STRING: string_put(out, node->text); return;
    default: break;
    }
    buf_put_u8(out, object ? '{' : '[');
    for (uint32_t child = node->child; child; child = jsontree_at(tree, child)->next) {
        if (child != node->child) buf_put_u8(out, ',');
        if (object) string_put(out, jsontree_at(tree, child)->key);
        if (object) buf_put_u8(out, ':');
        value_put(out, tree, child);
    }
    buf_put_u8(out, object ? '}' : ']');
}

static void key_put(struct buf *out, struct bytes key) {
    string_put(out, key);
    buf_put_u8(out, ':');
}

static void member_put(struct buf *out, const struct jsontree *tree, uint32_t at) {
    key_put(out, jsontree_at(tree, at)->key);
    value_put(out, tree, at);
    buf_put_u8(out, ',');
}

/* --- single changes --- */

struct change {
    struct bytes key, value;
};

static const char *changes_read(struct change out[static CHANGES_MAX], const struct schema_list *list) {
    struct pack_reader reader = pack_reader_of(list->values);
    if (list->count > CHANGES_MAX) return "a correction has at most 64 single changes: give the whole object instead";
    for (uint32_t i = 0; i < list->count; i++) {
        const struct bytes text = pack_read_str(&reader);
        const uint8_t *equals = text.size > 0 ? memchr(text.data, '=', text.size) : NULL;
        if (!equals || equals == text.data) return "a change is written PROPERTY=VALUE, such as name=Anna";
        const size_t size = (size_t)(equals - text.data);
        out[i] = (struct change){bytes_of(text.data, size), bytes_of(equals + 1, text.size - size - 1)};
        if (among(KEPT, out[i].key) || among(SET, out[i].key))
            return "a correction changes neither id, times, creator nor markings";
        for (uint32_t k = 0; k < i; k++)
            if (bytes_equal(out[k].key, out[i].key)) return "a property is changed twice";
    }
    return NULL;
}

/* Optional numbers, flags and lists of STIX 2.1's domain and relationship objects. */
static const char *const NO_TEXT[] = {"confidence",        "count",   "latitude",      "longitude",           "precision",
                                      "revoked",           "summary", "aliases",       "external_references", "indicator_types",
                                      "kill_chain_phases", "labels",  "malware_types", "report_types",        "roles",
                                      "sectors",           NULL};

/* The other properties of an indicator that may be absent. */
static const char *const OF_INDICATOR[] = {"name", "description", "pattern_version", "valid_until", "lang", "extensions", NULL};

/* Such as `domain=right.example` for an indicator: readers would ignore it, and go on blocking the wrong value. */
static bool beside_pattern(const struct jsontree *tree, uint32_t base, struct bytes key) {
    const bool custom = key.size > 2 && memcmp(key.data, "x_", 2) == 0;
    return jsontree_string(tree, base, "pattern").size > 0 && !custom && !among(OF_INDICATOR, key) && !among(NO_TEXT, key);
}

/* Appends one changed property. The new value is taken as a string, unless the existing property is no string, or the property is
   new and is in NO_TEXT or its value begins with '['; then it is parsed as JSON. Returns null, or what is wrong. */
static const char *change_put(struct buf *out, struct jsontree *tree, uint32_t base, struct change change) {
    struct jsonwalk_fault fault;
    const uint32_t held = jsontree_member(tree, base, change.key);
    uint32_t parsed;
    if (change.value.size == 0) return held ? NULL : "a property that is to be removed is not there";
    if (!held && beside_pattern(tree, base, change.key))
        return "an indicator has no such property. Its value is in the pattern: pattern=[domain-name:value = 'right.example']";
    const bool text =
        held ? jsontree_at(tree, held)->kind == JSONTREE_STRING : change.value.data[0] != '[' && !among(NO_TEXT, change.key);
    if (!text && jsontree_add(tree, change.value, &parsed, &fault) != OK)
        return "a property that is not text needs its value in JSON, such as [\"one\", \"two\"] or 70";
    key_put(out, change.key);
    if (text)
        string_put(out, change.value);
    else
        value_put(out, tree, parsed);
    buf_put_u8(out, ',');
    return NULL;
}

/* --- persons --- */

/* A person's record from a table or from MISP has each field in PERSON_EXTENSION, and repeats some in `name` and
   `contact_information`. A change of a field must reach all these places, or readers would still find the wrong value. */
struct person_change {
    struct person_record record; /* empty: the object is no such record */
    uint32_t fields;             /* a bit for each field that was changed */
};

#define FIELD_BIT(field) (1u << (field))
#define NAME_FIELDS                                                                                                                \
    (FIELD_BIT(PERSON_FULL_NAME) | FIELD_BIT(PERSON_FIRST_NAME) | FIELD_BIT(PERSON_MIDDLE_NAME) | FIELD_BIT(PERSON_LAST_NAME))
#define CONTACT_FIELDS (FIELD_BIT(IDENTIFIER_PHONE) | FIELD_BIT(PERSON_EMAIL))

static enum person_field field_of(struct bytes key) {
    if (bytes_equal_text(key, "name")) return PERSON_FULL_NAME;
    return bytes_equal_text(key, "email") || bytes_equal_text(key, "e-mail") ? PERSON_EMAIL : person_field_of(key);
}

/* Returns the number of values that were removed. */
static size_t fields_remove(struct person_record *record, uint32_t fields) {
    const size_t before = record->count;
    record->count = 0;
    for (size_t i = 0; i < before; i++)
        if (!(fields & FIELD_BIT(record->values[i].field))) record->values[record->count++] = record->values[i];
    return before - record->count;
}

static const char *field_change(struct person_change *person, struct jsontree *tree, enum person_field field, struct bytes value) {
    static const char unfit[] = "a value does not fit its field: write a date as YYYY-MM-DD and a telephone number as +43 ..., and "
                                "check the digits of an account";
    struct person_record *record = &person->record;
    struct jsonwalk_fault fault;
    uint32_t list;
    if (person->fields & FIELD_BIT(field)) return "a property is changed twice";
    if (field != PERSON_FULL_NAME && person_field_names(field) && person_record_first(record, PERSON_FULL_NAME).size > 0)
        return "the record has the name in one piece: change it with name=...";
    const size_t held = fields_remove(record, FIELD_BIT(field));
    if (field == PERSON_FULL_NAME) (void)fields_remove(record, NAME_FIELDS);
    person->fields |= FIELD_BIT(field);
    if (value.size == 0) return held > 0 ? NULL : "a property that is to be removed is not there";
    if (value.data[0] != '[' && held > 1)
        return "the record has several such values: give all that are right, as [\"one\", \"two\"]";
    if (value.data[0] != '[') return person_record_add(record, field, value, DATE_ORDER_UNKNOWN, &tree->arena) ? unfit : NULL;
    if (jsontree_add(tree, value, &list, &fault) != OK) return "several values are written in JSON, as [\"one\", \"two\"]";
    for (uint32_t at = jsontree_at(tree, list)->child; at; at = jsontree_at(tree, at)->next)
        if (jsontree_at(tree, at)->kind != JSONTREE_STRING ||
            person_record_add(record, field, jsontree_at(tree, at)->text, DATE_ORDER_UNKNOWN, &tree->arena))
            return unfit;
    return NULL;
}

/* Does a property at any depth hold this field? The parser limits the depth. */
static bool field_held(const struct jsontree *tree, uint32_t node, enum person_field field) { /* NOLINT(misc-no-recursion) */
    for (uint32_t at = jsontree_at(tree, node)->child; at; at = jsontree_at(tree, at)->next) {
        const struct bytes key = jsontree_at(tree, at)->key;
        if (field == (enum person_field)IDENTIFIER_PHONE && bytes_equal_text(key, "contact_information")) return true;
        if ((key.size > 0 && person_field_of(key) == field) || field_held(tree, at, field)) return true;
    }
    return false;
}

/* Applies the changes of a record's fields, and takes them out of `changes`. In other objects about a person, refuses a new
   property that would stand beside the wrong value. */
static const char *person_change(struct person_change *out, struct jsontree *tree, uint32_t base, struct bytes text,
                                 struct change *changes, uint32_t *count) {
    const struct item item = {.type = jsontree_string(tree, base, "type"), .text = text};
    const bool record = person_record_read(&out->record, &item, tree);
    const bool person = bytes_equal_text(item.type, "identity") || bytes_equal_text(item.type, "threat-actor");
    bool extensions = false;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < *count; i++) {
        const enum person_field field = person ? field_of(changes[i].key) : PERSON_FIELD_NONE;
        const char *why = NULL;
        extensions |= bytes_equal_text(changes[i].key, "extensions");
        if (record && bytes_equal_text(changes[i].key, "contact_information"))
            why = "a person's contact_information follows from the fields phone and email: change those";
        else if (record && field != PERSON_FIELD_NONE)
            why = field_change(out, tree, field, changes[i].value);
        else if (field != PERSON_FIELD_NONE && !jsontree_member(tree, base, changes[i].key) && field_held(tree, base, field))
            why = "the object has this under another property, where the wrong value would stay: `comity get` shows its name";
        else
            changes[kept++] = changes[i];
        if (why) return why;
    }
    *count = kept;
    return extensions && out->fields != 0 ? "change either the extensions or single fields of the person" : NULL;
}

/* Does the changed record replace this member of the object? */
static bool person_replaces(const struct person_change *person, struct bytes key) {
    if (person->fields == 0) return false;
    if (bytes_equal_text(key, "name")) return (person->fields & NAME_FIELDS) != 0;
    if (bytes_equal_text(key, "contact_information")) return (person->fields & CONTACT_FIELDS) != 0;
    return bytes_equal_text(key, "extensions") || (person->fields & FIELD_BIT(field_of(key))) != 0;
}

static const char *person_put(struct buf *out, struct jsontree *tree, uint32_t base, const struct person_change *person) {
    struct buf text = {0};
    struct json_out json = json_out_of(&text);
    uint32_t made;
    json_out_object(&json);
    person_record_members(&json, &person->record);
    json_out_object_end(&json);
    const bool good = !text.failed && object_add(tree, bytes_of_buf(&text), &made);
    buf_free(&text);
    if (!good) return err_text(ERR_MEMORY);
    if (jsontree_string(tree, made, "name").size == 0 && (person->fields & NAME_FIELDS)) return "a person's record needs a name";
    for (uint32_t at = jsontree_at(tree, made)->child; at; at = jsontree_at(tree, at)->next)
        if (person_replaces(person, jsontree_at(tree, at)->key)) member_put(out, tree, at);
    buf_put_text(out, "\"extensions\":{");
    const uint32_t extensions = jsontree_member(tree, base, bytes_of_text("extensions"));
    for (uint32_t at = jsontree_at(tree, extensions)->child; at; at = jsontree_at(tree, at)->next)
        if (!bytes_equal_text(jsontree_at(tree, at)->key, PERSON_EXTENSION)) member_put(out, tree, at);
    json = json_out_of(out);
    person_record_extension(&json, &person->record);
    buf_put_text(out, "},");
    return NULL;
}

/* --- the whole object --- */

static const char *members_put(struct buf *out, struct jsontree *tree, const struct correction *correction) {
    struct change changes[CHANGES_MAX];
    struct person_change person = {0};
    uint32_t count = correction->changes.count;
    uint32_t before, base;
    const char *why = changes_read(changes, &correction->changes);
    if (why) return why;
    if (!object_add(tree, correction->before, &before)) return "the stored object is not JSON";
    if (!jsontree_member(tree, before, bytes_of_text("modified")))
        return "objects of this type have no versions: recall it, and publish the right one";
    base = before;
    if (correction->text.size > 0 && !object_add(tree, correction->text, &base)) return "the new text is not one JSON object";
    if (!bytes_equal(jsontree_string(tree, base, "id"), jsontree_string(tree, before, "id")))
        return "the new text must be the object itself, with the same id, and no bundle";
    why = person_change(&person, tree, base, base == before ? correction->before : correction->text, changes, &count);
    if (!why && (person.fields & FIELD_BIT(PERSON_BORN))) why = person_record_unborn(&person.record, correction->modified_ms);
    if (why) return why;
    for (uint32_t at = jsontree_at(tree, before)->child; at; at = jsontree_at(tree, at)->next)
        if (among(KEPT, jsontree_at(tree, at)->key)) member_put(out, tree, at);
    for (uint32_t at = jsontree_at(tree, base)->child; at; at = jsontree_at(tree, at)->next) {
        const struct bytes key = jsontree_at(tree, at)->key;
        bool replaced = among(KEPT, key) || among(SET, key) || person_replaces(&person, key);
        for (uint32_t i = 0; i < count; i++) replaced |= bytes_equal(changes[i].key, key);
        if (!replaced) member_put(out, tree, at);
    }
    for (uint32_t i = 0; i < count && !why; i++) why = change_put(out, tree, base, changes[i]);
    return why || person.fields == 0 ? why : person_put(out, tree, base, &person);
}

static void field_name_put(void *json, struct bytes field, struct bytes before, struct bytes after) {
    (void)before;
    (void)after;
    json_out_string(json, field);
}

/* The names stay with the correction, because a recipient may have lost the wrong version by the time somebody reads it. */
static const char *fields_put(struct buf *out, size_t start, const struct correction *correction) {
    SCOPED struct buf names = {0};
    struct json_out json = json_out_of(&names);
    json_out_array(&json);
    const bool compared =
        correction_fields(correction->before, bytes_of(out->data + start, out->size - start), field_name_put, &json);
    if (correction->relabels) json_out_text(&json, "object_marking_refs");
    const bool differs = names.size > 1;
    json_out_array_end(&json);
    out->size--;
    buf_put_text(out, ",\"" FIELDS_KEY "\":");
    buf_put(out, bytes_of_buf(&names));
    buf_put_u8(out, '}');
    out->failed |= names.failed;
    return !compared ? "the corrected object is nested too deeply" : differs ? NULL : "nothing differs from the published version";
}

bool correction_changed(struct bytes text, const char *field) {
    return jsonpick_has(text, FIELDS_KEY, field) || jsonpick_has(text, EARLIER_KEY, field);
}

/* Of the fields that a corrected object takes from its source again, names those that earlier corrections have changed. */
static void earlier_put(struct json_out *json, struct bytes before) {
    static const char *const taken[] = {SETTING_KEYS, "description", NULL};
    bool any = false;
    for (const char *const *field = taken; *field && correction_made_ms(before) != 0; field++) {
        if (!correction_changed(before, *field)) continue;
        if (!any) json_out_key(json, EARLIER_KEY);
        if (!any) json_out_array(json);
        json_out_text(json, *field);
        any = true;
    }
    if (any) json_out_array_end(json);
}

const char *correction_write(struct buf *out, const struct correction *correction) {
    const size_t start = out->size;
    struct jsontree tree;
    if (correction->reason.size == 0 || correction->reason.size > CORRECTION_REASON_BYTES_MAX)
        return "a correction needs a reason of 1 to 512 bytes, which the recipients read";
    if (jsontree_init(&tree) != OK) return err_text(ERR_MEMORY);
    buf_put_u8(out, '{');
    const char *why = members_put(out, &tree, correction);
    jsontree_free(&tree);
    struct json_out json = json_out_of(out);
    json_out_key(&json, "modified");
    json_out_time(&json, correction->modified_ms);
    json_out_key(&json, TIME_KEY);
    json_out_time(&json, correction->modified_ms);
    json_out_key(&json, REASON_KEY);
    json_out_string(&json, correction->reason);
    earlier_put(&json, correction->before);
    buf_put_u8(out, '}');
    if (why || out->failed) return why ? why : err_text(ERR_MEMORY);
    return fields_put(out, start, correction);
}

bool correction_member_set(struct buf *out, struct bytes text, const char *key, struct bytes value) {
    struct jsontree tree;
    uint32_t root;
    if (jsontree_init(&tree) != OK) return false;
    const bool good = object_add(&tree, text, &root);
    const size_t start = out->size;
    for (uint32_t at = good ? jsontree_at(&tree, root)->child : 0; at; at = jsontree_at(&tree, at)->next) {
        if (bytes_equal_text(jsontree_at(&tree, at)->key, key)) continue;
        if (out->size == start) buf_put_u8(out, '{');
        member_put(out, &tree, at);
    }
    jsontree_free(&tree);
    if (out->size == start || out->failed) return false;
    if (value.size > 0) key_put(out, bytes_of_text(key));
    buf_put(out, value);
    out->size -= value.size == 0;
    buf_put_u8(out, '}');
    return !out->failed;
}

/* --- a correction in a new setting --- */

static bool follows_setting(struct bytes corrected, struct bytes key) {
    const char *const *field = SETTING;
    while (*field && !bytes_equal_text(key, *field)) field++;
    return *field && !correction_changed(corrected, *field);
}

/* Appends the members of the object `own` of the corrected version, each with a comma, and those of the setting from `input`. */
/* NOLINTNEXTLINE(misc-no-recursion): once, for the extensions */
static void carried_put(struct buf *out, const struct jsontree *tree, struct bytes corrected, uint32_t own, uint32_t input,
                        bool top) {
    for (uint32_t at = jsontree_at(tree, own)->child; at; at = jsontree_at(tree, at)->next) {
        const struct bytes key = jsontree_at(tree, at)->key;
        const uint32_t other = jsontree_member(tree, input, key);
        const bool nested = top && bytes_equal_text(key, "extensions") && other && jsontree_at(tree, at)->child;
        if (top && (bytes_equal_text(key, "modified") || bytes_equal_text(key, REASON_KEY))) continue;
        if (nested) {
            key_put(out, key);
            buf_put_u8(out, '{');
            carried_put(out, tree, corrected, at, other, false);
            out->size -= !out->failed && out->data[out->size - 1] == ',';
            buf_put_text(out, "},");
        } else if (!follows_setting(corrected, key)) {
            member_put(out, tree, at);
        } else if (other) {
            member_put(out, tree, other);
        }
    }
    for (uint32_t at = jsontree_at(tree, input)->child; at; at = jsontree_at(tree, at)->next) {
        const struct bytes key = jsontree_at(tree, at)->key;
        if (follows_setting(corrected, key) && !jsontree_member(tree, own, key)) member_put(out, tree, at);
    }
}

bool correction_carry(struct buf *out, struct bytes corrected, struct bytes input, uint64_t modified_ms) {
    struct jsontree tree;
    uint32_t own, other;
    if (jsontree_init(&tree) != OK) return false;
    const bool good = object_add(&tree, corrected, &own) && object_add(&tree, input, &other);
    buf_put_u8(out, '{');
    if (good) carried_put(out, &tree, corrected, own, other, true);
    const uint32_t reason = good ? jsontree_member(&tree, own, bytes_of_text(REASON_KEY)) : 0;
    if (reason && modified_ms == correction_made_ms(corrected)) member_put(out, &tree, reason);
    jsontree_free(&tree);
    struct json_out json = json_out_of(out);
    json_out_keys(&json, KEY_MOMENT("modified", modified_ms));
    buf_put_u8(out, '}');
    return good && !out->failed;
}

/* --- reading corrections --- */

uint64_t correction_made_ms(struct bytes text) {
    uint8_t room[TIME_BYTES];
    uint64_t made_ms;
    return moment_parse(&made_ms, jsonpick_string(text, TIME_KEY, room, sizeof room)) ? made_ms : 0;
}

struct bytes correction_reason(struct bytes text, uint8_t room[static CORRECTION_REASON_BYTES_MAX]) {
    uint8_t times[2][TIME_BYTES];
    const struct bytes corrected = jsonpick_string(text, TIME_KEY, times[0], TIME_BYTES);
    if (corrected.size == 0 || !bytes_equal(corrected, jsonpick_string(text, "modified", times[1], TIME_BYTES)))
        return bytes_of(NULL, 0);
    return jsonpick_string(text, REASON_KEY, room, CORRECTION_REASON_BYTES_MAX);
}

bool correction_may_be(struct bytes text) { return bytes_contain_text(text, TIME_KEY); }

bool correction_is(struct bytes text) {
    uint8_t room[CORRECTION_REASON_BYTES_MAX];
    return correction_reason(text, room).size > 0;
}

bool correction_changes(struct bytes before, struct bytes after, correction_visit *visit, void *context) {
    struct jsontree tree;
    struct buf values[2] = {0};
    uint32_t roots[2];
    if (jsontree_init(&tree) != OK) return false;
    bool good = object_add(&tree, before, &roots[0]) && object_add(&tree, after, &roots[1]);
    for (int side = 0; good && side < 2; side++)
        for (uint32_t at = jsontree_at(&tree, roots[side])->child; good && at; at = jsontree_at(&tree, at)->next) {
            const struct bytes key = jsontree_at(&tree, at)->key;
            const uint32_t other = jsontree_member(&tree, roots[!side], key);
            if (among(SET, key) || (side == 1 && other)) continue;
            buf_clear(&values[0]);
            buf_clear(&values[1]);
            value_put(&values[side], &tree, at);
            if (other) value_put(&values[!side], &tree, other);
            good = !values[0].failed && !values[1].failed;
            if (good && !bytes_equal(bytes_of_buf(&values[0]), bytes_of_buf(&values[1])))
                visit(context, key, bytes_of_buf(&values[0]), bytes_of_buf(&values[1]));
        }
    jsontree_free(&tree);
    buf_free(&values[0]);
    buf_free(&values[1]);
    return good;
}

bool correction_without_reason(struct buf *out, struct bytes text) {
    return correction_member_set(out, text, REASON_KEY, bytes_of(NULL, 0));
}

/* --- fields, as people read them --- */

static void plain_put(struct buf *out, const struct jsontree *tree, uint32_t at) {
    const struct jsontree_node *node = jsontree_at(tree, at);
    const bool list = node->kind == JSONTREE_ARRAY;
    for (uint32_t one = list ? node->child : at; one; one = list ? jsontree_at(tree, one)->next : 0) {
        if (out->size > 0) buf_put_text(out, "; ");
        if (jsontree_at(tree, one)->kind == JSONTREE_STRING)
            buf_put(out, jsontree_at(tree, one)->text);
        else
            value_put(out, tree, one);
    }
}

/* Appends the field's value in the object; nothing if it has none. The fields of a person's record come first. */
static void field_put(struct buf *out, struct bytes text, struct bytes field) {
    struct jsontree tree;
    uint32_t root, at = 0;
    if (jsontree_init(&tree) != OK) {
        out->failed = true;
        return;
    }
    if (object_add(&tree, text, &root)) {
        at = jsontree_member(&tree, root, bytes_of_text("extensions"));
        if (at) at = jsontree_member(&tree, at, bytes_of_text(PERSON_EXTENSION));
        if (at) at = jsontree_member(&tree, at, field);
        if (!at) at = jsontree_member(&tree, root, field);
    }
    if (at) plain_put(out, &tree, at);
    jsontree_free(&tree);
}

struct fields {
    struct bytes before, after;
    correction_visit *visit;
    void *context;
    bool good;
};

static void field_visit(void *context, struct bytes field, struct bytes before, struct bytes after) {
    struct fields *fields = context;
    struct buf values[2] = {0};
    (void)before;
    (void)after;
    field_put(&values[0], fields->before, field);
    field_put(&values[1], fields->after, field);
    fields->good &= !values[0].failed && !values[1].failed;
    fields->visit(fields->context, field, bytes_of_buf(&values[0]), bytes_of_buf(&values[1]));
    buf_free(&values[0]);
    buf_free(&values[1]);
}

static struct bytes or_empty(struct bytes object) { return object.size > 0 ? object : bytes_of_text("{}"); }

static void extension_visit(void *context, struct bytes name, struct bytes before, struct bytes after) {
    struct fields *fields = context;
    if (!bytes_equal_text(name, PERSON_EXTENSION) || !correction_changes(or_empty(before), or_empty(after), field_visit, fields))
        fields->visit(fields->context, name, before, after);
}

static void property_visit(void *context, struct bytes name, struct bytes before, struct bytes after) {
    if (!bytes_equal_text(name, "extensions") || !correction_changes(or_empty(before), or_empty(after), extension_visit, context))
        field_visit(context, name, before, after);
}

bool correction_fields(struct bytes before, struct bytes after, correction_visit *visit, void *context) {
    struct fields fields = {before, after, visit, context, true};
    return correction_changes(before, after, property_visit, &fields) && fields.good;
}

bool correction_fields_said(struct bytes text, correction_visit *visit, void *context) {
    struct fields fields = {.after = text, .visit = visit, .context = context, .good = true};
    struct jsontree tree;
    uint32_t root;
    if (jsontree_init(&tree) != OK) return false;
    const uint32_t list = object_add(&tree, text, &root) ? jsontree_member(&tree, root, bytes_of_text(FIELDS_KEY)) : 0;
    size_t count = 0;
    for (uint32_t at = list ? jsontree_at(&tree, list)->child : 0; at && count++ < CHANGES_MAX; at = jsontree_at(&tree, at)->next)
        if (jsontree_at(&tree, at)->kind == JSONTREE_STRING) field_visit(&fields, jsontree_at(&tree, at)->text, text, text);
    jsontree_free(&tree);
    return list != 0 && fields.good;
}
