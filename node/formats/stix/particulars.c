#include "node/formats/stix/particulars.h"

#include "node/formats/json/jsontree.h"
#include "node/formats/pattern/pattern.h"
#include "node/formats/stix/about.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/date.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/identifier_scan.h"
#include "node/formats/text/name.h"
#include "node/formats/values/observable.h"

#define NAME_BYTES_MAX 256 /* a longer text is no name */
#define BIRTHS_MAX     4   /* dates of birth that one person is known under */

/* One object describes at most one person. */
struct reading {
    particular_visit *visit;
    void *context;
    struct jsontree tree;
    size_t identifier_count;
    struct bytes names[PARTICULARS_MAX], parts[PERSON_LAST_NAME - PERSON_FIRST_NAME + 1];
    size_t name_count;
    uint32_t births[BIRTHS_MAX];
    size_t birth_count;
    const uint8_t *contact_end; /* of the last identifier taken from contact_information */
};

/* --- one field --- */

static void identifier_tell(struct reading *reading, const struct identifier *identifier, enum person_field field) {
    if (person_field_identifier(field) != identifier->kind) field = (enum person_field)identifier->kind;
    if (reading->identifier_count++ < PARTICULARS_MAX)
        reading->visit(reading->context,
                       &(struct particular){.kind = PARTICULAR_IDENTIFIER, .identifier = *identifier, .field = field});
}

static void field_read(struct reading *reading, enum person_field field, struct bytes text) {
    struct identifier identifier;
    const enum identifier_kind kind = person_field_identifier(field);
    if (text.size == 0 || text.size > NAME_BYTES_MAX) return;
    if (field == PERSON_FULL_NAME || field == PERSON_ALIAS) {
        for (size_t i = 0; i < reading->name_count; i++)
            if (bytes_equal(reading->names[i], text)) return;
        if (reading->name_count < PARTICULARS_MAX) reading->names[reading->name_count++] = text;
    } else if (field >= PERSON_FIRST_NAME && field <= PERSON_LAST_NAME) {
        reading->parts[field - PERSON_FIRST_NAME] = text;
    } else if (field == PERSON_BORN) {
        if (reading->birth_count < BIRTHS_MAX)
            reading->birth_count += date_birth(&reading->births[reading->birth_count], text, DATE_ORDER_UNKNOWN) == DATE_GOOD;
    } else if ((kind != IDENTIFIER_NONE && !identifier_read(&identifier, kind, text)) || identifier_evident(&identifier, text)) {
        identifier_tell(reading, &identifier, field);
    }
}

/* contact_information is free text. Of its numbers, those that begin with "+" or "0" are taken for telephones. */
static void on_contact(void *context, const struct identifier_found *found) {
    struct reading *reading = context;
    const struct identifier *identifier = &found->identifier;
    if (found->guessed || found->cut || (reading->contact_end && found->text.data < reading->contact_end)) return;
    if (identifier_national(identifier) && (identifier->value[0] != '0' || strlen(identifier->value) < 9)) return;
    reading->contact_end = found->text.data + found->text.size;
    identifier_tell(reading, identifier, PERSON_FIELD_NONE);
}

static void on_comparison(void *context, const struct pattern_comparison *comparison) {
    const struct pattern_path *path = &comparison->path;
    size_t last = path->step_count;
    if (comparison->negated || comparison->literal != PATTERN_STRING) return;
    if (comparison->relation != PATTERN_EQUAL && comparison->relation != PATTERN_IN) return;
    while (last > 0 && path->steps[last - 1].index) last--;
    if (last == 0) return;
    const struct bytes property = path->steps[last - 1].name;
    const bool own = bytes_equal_text(property, "value") || bytes_equal_text(property, "number");
    field_read(context, person_field_of(own ? path->object : property), comparison->value);
}

/* --- the object's text --- */

/* The field that a JSON object's "value" holds, as a STIX observable's type or a MISP attribute's relation or type says. */
static enum person_field declared(const struct jsontree *tree, uint32_t object) {
    static const char *const keys[] = {"object_relation", "x_misp_type", "type"};
    enum person_field field = PERSON_FIELD_NONE;
    for (size_t i = 0; i < countof(keys) && field == PERSON_FIELD_NONE; i++)
        field = person_field_of(jsontree_string(tree, object, keys[i]));
    return field;
}

/* True for the properties that nearly every object has, and for prose. */
static bool common(struct bytes key) {
    char name[24] = {0};
    if (key.size == 0 || key.size >= sizeof name) return false;
    memcpy(name, key.data, key.size);
    return fold_find("type id spec_version created modified name description comment labels object_marking_refs created_by_ref "
                     "external_references first_observed last_observed valid_from pattern pattern_type hashes event extension_type",
                     name);
}

static void value_read(struct reading *reading, uint32_t node, enum person_field field) {
    const struct jsontree *tree = &reading->tree;
    const struct jsontree_node *value = jsontree_at(tree, node);
    if (value->kind == JSONTREE_STRING || (value->kind == JSONTREE_NUMBER && field != PERSON_FIELD_NONE))
        field_read(reading, field, value->text);
    for (uint32_t child = value->child; child != 0; child = jsontree_at(tree, child)->next) {
        const struct bytes key = jsontree_at(tree, child)->key;
        if (value->kind == JSONTREE_ARRAY)
            value_read(reading, child, field);
        else if (bytes_equal_text(key, "value") || bytes_equal_text(key, "x_misp_value") || bytes_equal_text(key, "number"))
            value_read(reading, child, field != PERSON_FIELD_NONE ? field : declared(tree, node));
        else if (bytes_equal_text(key, "contact_information"))
            identifier_scan(jsontree_at(tree, child)->text, IDENTIFIERS_EVIDENT, on_contact, reading);
        else if (!common(key))
            value_read(reading, child, person_field_of(key));
    }
}

static void person_tell(const struct reading *reading, struct bytes name) {
    for (size_t i = 0; i == 0 || i < reading->birth_count; i++) {
        const uint32_t born = reading->birth_count > 0 ? reading->births[i] : 0;
        reading->visit(reading->context, &(struct particular){.kind = PARTICULAR_PERSON, .name = name, .born = born});
    }
}

static void persons_tell(struct reading *reading, const struct item *item, uint32_t root) {
    uint8_t joined[3 * (NAME_BYTES_MAX + 1)];
    size_t size = 0;
    struct identifier identifier;
    const struct bytes name = jsontree_string(&reading->tree, root, "name");
    const struct bytes class = jsontree_string(&reading->tree, root, "identity_class");
    const bool identity = bytes_equal_text(item->type, "identity");
    if (identity && class.size > 0 && !bytes_equal_text(class, "individual") && !bytes_equal_text(class, "unknown")) return;
    /* The unknown owner of a telephone or an account has that as a name. */
    if (identity && identifier_evident(&identifier, name)) {
        if (reading->identifier_count == 0) identifier_tell(reading, &identifier, PERSON_FIELD_NONE);
    } else if (identity || bytes_equal_text(item->type, "threat-actor") || person_field_of(item->type) == PERSON_FULL_NAME) {
        field_read(reading, PERSON_FULL_NAME, name);
    }
    for (size_t i = 0; i < countof(reading->parts); i++) {
        if (reading->parts[i].size == 0) continue;
        if (size > 0) joined[size++] = ' ';
        memcpy(joined + size, reading->parts[i].data, reading->parts[i].size);
        size += reading->parts[i].size;
    }
    for (size_t i = 0; i < reading->name_count; i++) {
        person_tell(reading, reading->names[i]);
        if (bytes_equal(reading->names[i], bytes_of(joined, size))) size = 0;
    }
    if (size > 0) person_tell(reading, bytes_of(joined, size));
}

/* Most objects are indicators of addresses and hashes, or of a type that has no place for persons: their text need not be read. */
static bool text_matters(const struct item *item) {
    static const char others[] = "relationship sighting report note opinion grouping malware tool attack-pattern campaign "
                                 "intrusion-set course-of-action vulnerability marking-definition extension-definition ipv4-addr "
                                 "ipv6-addr domain-name url file artifact network-traffic";
    char type[ITEM_TYPE_BYTES_MAX + 1] = {0};
    if (bytes_equal_text(item->type, "indicator")) {
        for (size_t i = 0; i < item->observable_count; i++)
            if (item->observables[i].kind == OBSERVABLE_TEXT) return true;
        return false;
    }
    if (item->type.size == 0 || item->type.size >= sizeof type) return false;
    memcpy(type, item->type.data, item->type.size);
    return !fold_find(others, type) && strncmp(type, "comity-", 7) != 0;
}

bool particulars_of_item(const struct item *item, particular_visit *visit, void *context) {
    struct jsonwalk_fault fault;
    struct pattern_fault pattern_fault;
    uint32_t root;
    for (size_t i = 0; i < item->observable_count; i++)
        if (item->observables[i].kind != OBSERVABLE_TEXT)
            visit(context, &(struct particular){.kind = PARTICULAR_OBSERVABLE, .observable = item->observables[i]});
    if (!text_matters(item)) return true;
    about_particulars(item, visit, context);
    struct reading reading = {.visit = visit, .context = context};
    if (jsontree_init(&reading.tree) != OK) return false;
    enum err err = jsontree_add(&reading.tree, item->text, &root, &fault);
    if (err == OK && jsontree_at(&reading.tree, root)->kind == JSONTREE_OBJECT) {
        const struct bytes pattern = jsontree_string(&reading.tree, root, "pattern");
        if (pattern.size > 0) err = pattern_read(pattern, PATTERN_21, &reading.tree.arena, on_comparison, &reading, &pattern_fault);
        value_read(&reading, root, PERSON_FIELD_NONE);
        persons_tell(&reading, item, root);
    }
    jsontree_free(&reading.tree);
    return err != ERR_MEMORY;
}

/* --- typed text --- */

/* Why a text with a kind's prefix is no identifier of that kind; null if it has no such prefix. */
static const char *prefixed_fault(struct bytes text) {
    struct identifier identifier;
    for (enum identifier_kind kind = IDENTIFIER_PHONE; kind < IDENTIFIER_KIND_COUNT; kind++) {
        const size_t size = strlen(identifier_kind_name(kind));
        if (text.size > size && memcmp(text.data, identifier_kind_name(kind), size) == 0 && text.data[size] == ':')
            return identifier_read(&identifier, kind, bytes_of(text.data + size + 1, text.size - size - 1));
    }
    return NULL;
}

/* Is it a telephone number as people write it at home: a zero first, and digits in groups? */
static bool written_national(struct identifier *out, struct bytes text) {
    return text.size > 0 && text.data[0] == '0' && !identifier_read(out, IDENTIFIER_PHONE, text) && strlen(out->value) >= 9 &&
           strlen(out->value) < text.size && !memchr(text.data, '.', text.size);
}

/* Turns the fillers of a passport's machine-readable name into blanks. */
static struct bytes fillers_off(uint8_t room[static NAME_BYTES_MAX], struct bytes name) {
    size_t size = 0;
    for (size_t i = 0; i < name.size; i++)
        if (name.data[i] != '<' || i == 0 || name.data[i - 1] != '<') room[size++] = name.data[i] == '<' ? ' ' : name.data[i];
    return bytes_of(room, size);
}

const char *particulars_of_text(struct bytes text, particular_visit *visit, void *context) {
    struct particular particular = {.kind = PARTICULAR_IDENTIFIER};
    struct arena arena = {0};
    struct name name;
    uint8_t room[NAME_BYTES_MAX];
    const char *fault = NULL, *ignored;
    text = blanks_off(text);
    if (identifier_evident(&particular.identifier, text) || written_national(&particular.identifier, text) ||
        (fault = prefixed_fault(text)) != NULL || (fault = identifier_mistyped(text)) != NULL) {
        if (!fault) visit(context, &particular);
        return fault;
    }
    if (!name_split_birth(text, &particular.name, &particular.born))
        return "the date can be read in two ways: write it as YYYY-MM-DD";
    /* A name has no "<" but in machine-readable lines, where it comes with a date. */
    if (particular.born != 0 && particular.name.size <= NAME_BYTES_MAX) particular.name = fillers_off(room, particular.name);
    if (particular.name.size <= NAME_BYTES_MAX && name_read(&name, particular.name))
        particular.kind = PARTICULAR_PERSON;
    else if (observable_of_list(&particular.observable, text, &arena, &ignored) == OK &&
             particular.observable.kind != OBSERVABLE_TEXT)
        particular.kind = PARTICULAR_OBSERVABLE;
    else
        fault = "not a value or name that can be compared: write a telephone number with its country (+43 ...), and "
                "put phone:, plate: or document: before such numbers";
    if (!fault) visit(context, &particular);
    arena_free(&arena);
    return fault;
}

void particular_text(struct buf *out, const struct particular *particular) {
    char room[IDENTIFIER_TERM_BYTES];
    if (particular->kind == PARTICULAR_OBSERVABLE) observable_text(out, particular->observable);
    if (particular->kind == PARTICULAR_IDENTIFIER) buf_put(out, identifier_term(&particular->identifier, room));
    if (particular->kind != PARTICULAR_PERSON) return;
    buf_put(out, particular->name);
    if (particular->born != 0) buf_put_format(out, ", %s", date_birth_text(room, particular->born));
}
