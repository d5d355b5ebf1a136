#include "node/export/misp_write.h"

#include "node/export/misp_tags.h"
#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp_uuid.h"
#include "node/formats/values/observable.h"
#include "node/formats/misp/misp_person.h"
#include "node/formats/stix/particular_terms.h"

#include <gnutls/crypto.h>
#include <sodium.h>
#include <string.h>

#define MD5_BYTES 16

unsigned misp_distribution(enum tlp tlp, unsigned wanted) {
    const unsigned widest = tlp == TLP_CLEAR ? 3 : tlp == TLP_GREEN ? 2 : tlp == TLP_AMBER ? 1 : 0;
    return wanted < widest ? wanted : widest;
}

uint64_t misp_seconds(struct bytes text) {
    uint64_t value = 0;
    for (size_t i = 0; i < text.size && i < 11 && text.data[i] >= '0' && text.data[i] <= '9'; i++)
        value = value * 10 + (uint64_t)(text.data[i] - '0');
    return value;
}

static const char *category_of(enum observable_kind kind) {
    if (kind <= OBSERVABLE_URL) return "Network activity";
    return kind < OBSERVABLE_TEXT ? "Payload delivery" : "Other";
}

/* Gives a value that is one of the item's identifiers MISP's type for it, if there is one. */
static void identifier_type(void *context, const struct particular *particular) {
    struct misp_written *attribute = context;
    char room[IDENTIFIER_TERM_BYTES];
    if (particular->kind != PARTICULAR_IDENTIFIER ||
        !term_spelled(identifier_term(&particular->identifier, room), attribute->value))
        return;
    const struct misp_person_type type = misp_person_type(particular->field, bytes_of_text(particular->identifier.value));
    attribute->type = bytes_of_text(type.type);
    attribute->category = bytes_of_text(type.category);
}

void misp_written_value(struct misp_written *attribute, size_t index, struct buf *room) {
    if (attribute->back) {
        attribute->type = attribute->back->type;
        attribute->category = attribute->back->category;
        attribute->value = attribute->back->value;
        return;
    }
    const struct observable value = attribute->item->observables[index];
    buf_clear(room);
    observable_text(room, value);
    attribute->type = bytes_of_text(misp_made_type(value.kind));
    attribute->category = bytes_of_text(category_of(value.kind));
    attribute->value = bytes_of_buf(room);
    if (value.kind == OBSERVABLE_TEXT) room->failed |= !particulars_of_item(attribute->item, identifier_type, attribute);
}

static void text_write(struct json_out *json, const char *key, struct bytes text) {
    if (text.size > 0) json_out_keys(json, KEY(key, text));
}

void misp_write_data(struct json_out *json, struct bytes content) {
    const size_t size = sodium_base64_ENCODED_LEN(content.size, sodium_base64_VARIANT_ORIGINAL);
    if (content.size == 0) return;
    json_out_key(json, "data");
    json_out_raw(json, bytes_of_text("\""));
    char *room = (char *)buf_grow(json->out, size);
    if (!room) return;
    sodium_bin2base64(room, size, content.data, content.size, sodium_base64_VARIANT_ORIGINAL);
    room[size - 1] = '"';
}

void misp_write_attribute(struct json_out *json, const struct misp_written *attribute) {
    const struct misp_back *back = attribute->back;
    const enum misp_tag_form form = attribute->tags == MISP_TAGS_FEED ? MISP_TAG_OF_FILE : MISP_TAG_OF_API;
    const unsigned own = misp_distribution(attribute->tlp, attribute->distribution);
    const struct bytes comment = !back ? attribute->item->id : back->description.size > 0 ? back->description : back->comment;
    if (back && back->report) {
        json_out_keys(json, KEY("uuid", attribute->uuid), KEY("name", back->name),
                      KEY("content", back->content.size > 0 ? back->content : attribute->file));
    } else {
        json_out_keys(json, KEY("uuid", attribute->uuid), KEY("type", attribute->type), KEY("category", attribute->category),
                      KEY("to_ids", attribute->to_ids), KEY("value", attribute->value), KEY("comment", comment));
        misp_write_data(json, attribute->file);
    }
    json_out_keys(json, KEY("deleted", (bool)false));
    json_out_key(json, "distribution");
    json_out_digits(json, own == attribute->distribution ? 5 : own); /* MISP's distribution 5 means "inherit from the event" */
    json_out_key(json, "timestamp");
    json_out_digits(json, attribute->time_s);
    if (attribute->relation) json_out_keys(json, KEY("object_relation", attribute->relation));
    if (!back) {
        misp_tags(json, attribute->item, attribute->tlp,
                  attribute->tags == MISP_TAGS_FEED ? NULL : &(struct misp_own_tags){.form = form});
        return;
    }
    text_write(json, "first_seen", back->first_seen);
    text_write(json, "last_seen", back->last_seen);
    if (back->object_uuid.size > 0) text_write(json, "object_relation", back->relation);
    if (back->uncorrelated) json_out_keys(json, KEY("disable_correlation", back->uncorrelated));
    const bool with_event = attribute->tags == MISP_TAGS_WITH_EVENT;
    const struct misp_own_tags tags = {back->labels + (with_event ? back->repeated_labels : 0),
                                       back->label_count - (with_event ? back->repeated_labels : back->event_labels),
                                       attribute->labels_before, form};
    misp_tags(json, attribute->item, attribute->tlp, &tags);
}

void misp_write_deleted(struct json_out *json, const char *uuid, bool in_object, uint64_t time_s) {
    json_out_keys(json, KEY("uuid", uuid), KEY("type", "comment"), KEY("category", "Other"), KEY("to_ids", (bool)false),
                  KEY("value", "deleted"), KEY("comment", ""), KEY("deleted", (bool)true), KEY("distribution", "5"));
    if (in_object) json_out_keys(json, KEY("object_relation", "deleted"));
    json_out_key(json, "timestamp");
    json_out_digits(json, time_s);
}

void misp_write_deleted_report(struct json_out *json, const char *uuid, uint64_t time_s) {
    json_out_keys(json, KEY("uuid", uuid), KEY("name", "deleted"), KEY("content", "deleted"), KEY("deleted", (bool)true),
                  KEY("distribution", "5"));
    json_out_key(json, "timestamp");
    json_out_digits(json, time_s);
}

static void hash_write(struct buf *out, struct bytes value, const char *event_uuid) {
    uint8_t digest[MD5_BYTES];
    char hex[2 * MD5_BYTES + 1];
    if (gnutls_hash_fast(GNUTLS_DIG_MD5, value.data, value.size, digest) != 0) return;
    hex_encode(hex, bytes_of(digest, sizeof digest));
    buf_put_format(out, "%s,%s\n", hex, event_uuid);
}

bool misp_written_composite(const struct misp_written *attribute) {
    const struct bytes type = attribute->type;
    return (type.size > 0 && memchr(type.data, '|', type.size)) || bytes_equal_text(type, "malware-sample");
}

void misp_write_hashes(struct buf *out, const struct misp_written *attribute, const char *event_uuid) {
    const struct bytes value = attribute->value;
    const bool composite = misp_written_composite(attribute);
    for (size_t i = 0, start = 0; i <= value.size; i++) {
        if (i < value.size && (!composite || value.data[i] != '|')) continue;
        hash_write(out, bytes_of(value.data + start, i - start), event_uuid);
        start = i + 1;
    }
}

void misp_write_object(struct json_out *json, const struct misp_back *back) {
    json_out_keys(json, KEY("name", back->object_name));
    text_write(json, "meta-category", back->meta_category);
    text_write(json, "template_uuid", back->template_uuid);
    text_write(json, "template_version", back->template_version);
    text_write(json, "comment", back->object_comment);
    text_write(json, "description", back->object_description);
    text_write(json, "first_seen", back->object_first_seen);
    text_write(json, "last_seen", back->object_last_seen);
}

void misp_write_references(struct json_out *json, const struct misp_back *back, uint64_t time_s, misp_rename *rename,
                           const void *context) {
    char object[UUID_CHARS + 1], ends[2 * UUID_CHARS + 1], uuid[UUID_CHARS + 1];
    if (back->reference_count == 0) return;
    rename(context, back->object_uuid, object);
    memcpy(ends, object, UUID_CHARS);
    json_out_key(json, "ObjectReference");
    json_out_array(json);
    for (const struct misp_back_reference *each = back->references; each < back->references + back->reference_count; each++) {
        if (!uuid_valid(each->target)) continue;
        rename(context, each->target, ends + UUID_CHARS);
        if (uuid_valid(each->uuid))
            rename(context, each->uuid, uuid);
        else
            misp_made_uuid(uuid, "reference", bytes_of_text(ends), each->type);
        json_out_object(json);
        json_out_keys(json, KEY("uuid", uuid), KEY("object_uuid", object), KEY("referenced_uuid", (const char *)ends + UUID_CHARS),
                      KEY("relationship_type", each->type), KEY("comment", each->comment));
        json_out_key(json, "timestamp");
        json_out_digits(json, time_s);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

void misp_write_creator(struct json_out *json, struct bytes author) {
    char uuid[UUID_CHARS + 1];
    misp_made_uuid(uuid, MISP_UUID_ORGANISATION, author, bytes_of(NULL, 0));
    json_out_key(json, "Orgc");
    json_out_map(json, KEY("name", author), KEY("uuid", uuid));
}

uint64_t misp_decimal_id(const uint8_t uuid[static UUID_BYTES]) {
    static const uint8_t key[crypto_shorthash_KEYBYTES];
    uint8_t hash[crypto_shorthash_BYTES];
    crypto_shorthash(hash, uuid, UUID_BYTES, key);
    return get_be64(hash) >> 11 | 1;
}

void misp_write_id(struct json_out *json, const char *key, const uint8_t uuid[static UUID_BYTES]) {
    json_out_key(json, key);
    json_out_digits(json, misp_decimal_id(uuid));
}

void misp_write_creator_ids(struct json_out *json, struct bytes author) {
    char text[UUID_CHARS + 1];
    uint8_t uuid[UUID_BYTES];
    misp_made_uuid(text, MISP_UUID_ORGANISATION, author, bytes_of(NULL, 0));
    if (!uuid_parse(uuid, bytes_of_text(text))) return;
    misp_write_id(json, "org_id", uuid);
    misp_write_id(json, "orgc_id", uuid);
    json_out_key(json, "Org");
    json_out_map(json, KEY("name", author), KEY("uuid", text));
}

void misp_write_event_tags(struct json_out *json, const struct misp_back *back, enum misp_tag_form form) {
    for (size_t i = back->label_count - back->event_labels; i < back->label_count; i++)
        if (back->labels[i].size > 0 && !misp_tag_labels(back->labels[i], "tlp:")) misp_tag(json, back->labels[i], form);
}
