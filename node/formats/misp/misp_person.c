#include "node/formats/misp/misp_person.h"

#include "node/formats/text/wallet.h"
#include "node/formats/misp/misp_type.h"
#include "node/formats/text/uuid.h"

#include <stdio.h>

struct misp_person_type misp_person_type(enum person_field field, struct bytes value) {
    char address[IDENTIFIER_BYTES];
    const struct person_field_misp *row = &person_fields[field].misp;
    struct misp_person_type type = {row->type, row->category, row->property};
    if (field == PERSON_BORN && value.size == sizeof "YYYY" - 1) type.type = "text"; /* MISP refuses a year as a date */
    if (person_field_identifier(field) != IDENTIFIER_WALLET) return type;
    snprintf(address, sizeof address, "%.*s", (int)value.size, (const char *)value.data);
    const char *currency = wallet_misp_type(address);
    return currency ? (struct misp_person_type){currency, type.category, currency} : type;
}

enum person_field misp_person_field(struct bytes type, struct bytes relation) {
    /* The template `coin-address` has this relation for currencies without a type of their own. */
    if (bytes_equal_text(relation, "address-crypto")) return (enum person_field)IDENTIFIER_WALLET;
    const enum person_field field = person_field_of(type);
    return field != PERSON_FIELD_NONE ? field : person_field_of(relation);
}

struct bytes misp_person_uuid(const struct misp_event *event, const struct misp_attribute *attribute) {
    const struct misp_object *object = attribute->object > 0 ? &event->objects[attribute->object - 1] : NULL;
    struct bytes uuid = {0};
    if (object && bytes_equal_text(object->name, "person")) uuid = object->uuid;
    if (!object && (bytes_equal_text(attribute->type, "full-name") || bytes_equal_text(attribute->type, "whois-registrant-name")))
        uuid = attribute->uuid;
    return uuid_valid(uuid) ? uuid : bytes_of(NULL, 0);
}

enum person_field misp_person_part(const struct misp_attribute *attribute) {
    const struct misp_type *type = misp_type_find(attribute->type);
    return type && misp_type_use(type) > MISP_USE_RULE ? misp_person_field(attribute->type, attribute->relation)
                                                       : PERSON_FIELD_NONE;
}

struct misp_attribute misp_person_whole(const struct misp_event *event, const struct misp_attribute *first, size_t count) {
    struct misp_attribute whole = {
        .uuid = misp_person_uuid(event, first), .comment = first->comment, .timestamp = first->timestamp};
    if (whole.uuid.size == 0) return whole;
    if (first->object > 0) whole.comment = event->objects[first->object - 1].comment;
    for (const struct misp_attribute *each = first; each < first + count; each++) {
        if (each->tags.count == 0) continue;
        if (whole.tags.count == 0) whole.tags.first = each->tags.first;
        whole.tags.count = each->tags.first + each->tags.count - whole.tags.first;
    }
    return whole;
}
