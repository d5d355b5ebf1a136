#include "node/formats/stix/references.h"

#include "gossip/codec/schema_table.h"
#include "node/base/texts.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/stixid.h"
#include "node/formats/values/valueset.h"

#include <string.h>

SCHEMA(reference, STR(id), BOOL(inside));

/* --- finding all ids in a text --- */

static void on_open(void *context, bool object) {
    struct references_walk *walking = context;
    walking->depth++;
    if (walking->next && !object && walking->list_depth == 0) walking->list_depth = walking->depth;
    walking->next = false;
}

static void on_close(void *context, bool object) {
    struct references_walk *walking = context;
    (void)object;
    if (walking->list_depth == walking->depth) walking->list_depth = 0;
    walking->depth--;
    walking->next = false;
}

static void on_key(void *context, struct bytes key) {
    struct references_walk *walking = context;
    walking->next = (bytes_ends(key, "_ref") || bytes_ends(key, "_refs")) && !bytes_ends(key, "marking_ref") &&
                    !bytes_ends(key, "marking_refs");
    if (walking->next) walking->creator = bytes_ends(key, "_by_ref");
    if (walking->others && stixid_type(key).size > 0) walking->visit(walking->context, key, REFERENCE_OTHER);
}

static void on_string(void *context, struct bytes value) {
    struct references_walk *walking = context;
    const bool announced = walking->next || (walking->list_depth != 0 && walking->list_depth == walking->depth);
    const enum reference_kind kind = walking->creator ? REFERENCE_CREATOR : REFERENCE_PROPERTY;
    if ((announced || walking->others) && stixid_type(value).size > 0)
        walking->visit(walking->context, value, announced ? kind : REFERENCE_OTHER);
    walking->next = false;
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct references_walk *walking = context;
    (void)scalar;
    (void)number;
    walking->next = false;
}

const struct jsonwalk_events references_events = {on_open, on_close, on_key, on_string, on_scalar};

enum err references_each(struct bytes text, references_visit *visit, void *context) {
    struct references_walk walking = {.visit = visit, .context = context, .others = true};
    struct jsonwalk_fault fault;
    struct jsonwalk *walk = jsonwalk_new(&references_events);
    const enum err err = walk ? jsonwalk_run(walk, text, &walking, &fault) : ERR_MEMORY;
    jsonwalk_free(walk);
    return err;
}

void references_list_add(void *list, struct bytes id, enum reference_kind kind) {
    if (id.size > ITEM_ID_BYTES_MAX) return;
    buf_put_u8(list, (uint8_t)kind);
    buf_put_u8(list, (uint8_t)id.size);
    buf_put(list, id);
}

void references_list_each(struct bytes list, references_visit *visit, void *context) {
    for (size_t at = 0; at < list.size; at += 2u + list.data[at + 1])
        visit(context, bytes_of(list.data + at + 2, list.data[at + 1]), (enum reference_kind)list.data[at]);
}

/* --- the ids that the store indexes --- */

bool references_is_id(struct bytes text) {
    const struct bytes type = stixid_type(text);
    for (size_t i = 0; i < type.size; i++) {
        const uint8_t c = type.data[i];
        if (!(c >= 'a' && c <= 'z') && !(c >= '0' && c <= '9') && c != '-') return false;
    }
    return type.size > 0 && text.size <= ITEM_ID_BYTES_MAX;
}

struct indexing {
    const struct item *item;
    size_t count;
    references_visit *visit;
    void *context;
};

/* Is it a relationship from a file, such as the one that ties a photograph to a person? */
bool references_ties_file(const struct item *item) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    return bytes_equal_text(item->type, "relationship") &&
           bytes_begins(jsonpick_string(item->text, "source_ref", room, sizeof room), "file--");
}

static void on_indexed(void *context, struct bytes id, enum reference_kind kind) {
    struct indexing *indexing = context;
    if (indexing->count == REFERENCES_INDEXED_MAX || !references_is_id(id) || bytes_equal(id, indexing->item->id)) return;
    if (bytes_begins(id, "identity--") && (kind != REFERENCE_PROPERTY || !references_ties_file(indexing->item))) return;
    if (bytes_begins(id, "marking-definition--") || bytes_begins(id, "extension-definition--")) return;
    indexing->count++;
    indexing->visit(indexing->context, id, kind);
}

struct bytes references_host(char out[static REFERENCES_HOST_BYTES], struct bytes host) {
    static const uint8_t space[UUID_BYTES] = {0x3b, 0x7e, 0x52, 0xc1, 0x0a, 0x94, 0x4f, 0x6d,
                                              0x9b, 0x28, 0xe5, 0x41, 0x73, 0xd0, 0x8c, 0x16};
    uint8_t uuid[UUID_BYTES];
    uuid_v5(uuid, space, host);
    memcpy(out, REFERENCES_HOST, sizeof REFERENCES_HOST);
    uuid_text(out + strlen(REFERENCES_HOST), uuid);
    return bytes_of_text(out);
}

static void hosts_visit(const struct item *item, references_visit *visit, void *context) {
    struct bytes before = {0};
    char id[REFERENCES_HOST_BYTES];
    for (size_t i = 0; i < item->observable_count; i++) {
        if (item->observables[i].kind != OBSERVABLE_URL) continue;
        const struct bytes host = valueset_url_host(item->observables[i].value);
        if (host.size > 0 && !bytes_equal(host, before)) visit(context, references_host(id, host), REFERENCE_HOST);
        before = host;
    }
}

bool references_indexed_with(const struct item *item, struct bytes event_uuid, references_visit *visit, void *context) {
    hosts_visit(item, visit, context);
    struct indexing indexing = {.item = item, .visit = visit, .context = context};
    uint8_t event[] = REFERENCES_EVENT "00000000-0000-0000-0000-000000000000";
    if (event_uuid.size == UUID_CHARS) {
        memcpy(event + strlen(REFERENCES_EVENT), event_uuid.data, UUID_CHARS);
        on_indexed(&indexing, bytes_of(event, sizeof event - 1), REFERENCE_OTHER);
        /* The id of the event's head, by which its parts are recalled, has no capitals. */
        if (!bytes_equal(bytes_lowered(event + strlen(REFERENCES_EVENT), event_uuid), event_uuid))
            on_indexed(&indexing, bytes_of(event, sizeof event - 1), REFERENCE_OTHER);
    }
    if (item->text.size == 0 || bytes_equal_text(item->type, "indicator")) return true;
    return references_each(item->text, on_indexed, &indexing) != ERR_MEMORY;
}

bool references_indexed(const struct item *item, references_visit *visit, void *context) {
    uint8_t room[UUID_CHARS];
    return references_indexed_with(item, property_event(item->text, room), visit, context);
}

struct wanted {
    struct bytes id;
    bool found;
};

static void on_wanted(void *context, struct bytes id, enum reference_kind kind) {
    struct wanted *wanted = context;
    (void)kind;
    wanted->found |= bytes_equal(id, wanted->id);
}

bool references_include(const struct item *item, struct bytes id) {
    struct wanted wanted = {.id = id};
    return references_is_id(id) && references_indexed(item, on_wanted, &wanted) && wanted.found;
}
