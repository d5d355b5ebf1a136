#include "node/formats/stix/amendment.h"

#include "node/formats/stix/correction.h"
#include "node/formats/stix/particulars.h"
#include "node/formats/stix/person_record.h"
#include "node/formats/stix/roles.h"
#include "node/formats/values/observable.h"

#include <stdio.h>

/* --- the fields --- */

struct listing {
    struct document_rows *rows;
    struct buf name; /* the first one; the others are aliases */
};

static void field_put(struct document_rows *rows, enum person_field field, struct bytes value) {
    document_row(rows, KEY("field", field == PERSON_FIELD_NONE ? "value" : person_field_word(field)), KEY("value", value));
}

static void particular_put(void *context, const struct particular *particular) {
    struct listing *listing = context;
    SCOPED struct buf text = {0};
    char date[DATE_BIRTH_BYTES];
    if (particular->kind == PARTICULAR_IDENTIFIER) {
        field_put(listing->rows, particular->field, bytes_of_text(particular->identifier.value));
    } else if (particular->kind == PARTICULAR_OBSERVABLE) {
        observable_text(&text, particular->observable);
        field_put(listing->rows, PERSON_FIELD_NONE, bytes_of_buf(&text));
    } else {
        if (listing->name.size == 0) buf_put(&listing->name, particular->name);
        const bool first = bytes_equal(bytes_of_buf(&listing->name), particular->name);
        field_put(listing->rows, first ? PERSON_FULL_NAME : PERSON_ALIAS, particular->name);
        if (particular->born != 0) field_put(listing->rows, PERSON_BORN, bytes_of_text(date_birth_text(date, particular->born)));
    }
    listing->rows->values.failed |= text.failed || listing->name.failed;
}

void amendment_fields(struct document_rows *out, const struct item *record) {
    struct listing listing = {.rows = out};
    struct person_record person = {0};
    struct jsontree tree;
    if (jsontree_init(&tree) != OK) {
        out->values.failed = true;
        return;
    }
    if (person_record_read(&person, record, &tree))
        for (size_t i = 0; i < person.count; i++) field_put(out, person.values[i].field, person.values[i].text);
    else
        out->values.failed |= !particulars_of_item(record, particular_put, &listing);
    jsontree_free(&tree);
    buf_free(&listing.name);
}

/* --- the rest --- */

struct carrying {
    struct buf *text;
    bool person, failed;
};

static bool is_carried(bool person, struct bytes property, bool typed) {
    if (!person) return !typed && (bytes_equal_text(property, "description") || bytes_equal_text(property, ROLES_KEY));
    if (typed) return bytes_equal_text(property, "id") || bytes_equal_text(property, "created");
    return person_field_of(property) == PERSON_FIELD_NONE && !bytes_equal_text(property, "contact_information") &&
           !bytes_equal_text(property, ROLES_KEY);
}

static void property_carry(void *context, struct bytes property, struct bytes before, struct bytes typed) {
    struct carrying *carrying = context;
    struct buf next = {0};
    char key[256];
    if (before.size == 0 || !is_carried(carrying->person, property, typed.size > 0)) return;
    carrying->failed |= snprintf(key, sizeof key, "%.*s", (int)property.size, (const char *)property.data) >= (int)sizeof key ||
                        !correction_member_set(&next, bytes_of_buf(carrying->text), key, before);
    buf_free(carrying->text);
    *carrying->text = next;
}

bool amendment_complete(struct item *typed, const struct item *before, struct buf *room) {
    struct carrying carrying = {room, bytes_equal_text(typed->type, "identity") && bytes_equal(before->type, typed->type), false};
    buf_put(room, typed->text);
    if (!correction_changes(before->text, typed->text, property_carry, &carrying) || carrying.failed || room->failed) return false;
    typed->text = bytes_of_buf(room);
    if (carrying.person) typed->id = before->id;
    return true;
}
