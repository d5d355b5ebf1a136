#include "node/engine/sharing/passing/permission_wholes.h"

#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/subject.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/stixid.h"

#include <stdlib.h>
#include <string.h>

struct entry_of {
    struct permission_row row;
    uint64_t number;
    uint8_t event[UUID_CHARS]; /* of the object's MISP event; zeros: none */
    bool taken, content;
};

/* The rows that have the same agencies and state, sorted by their objects. */
struct joining {
    struct engine *engine;
    const struct permission_wholes *wholes;
    struct entry_of *entries;
    size_t count;
    size_t *members, member_count; /* of the whole that is being made */
};

static int kind_compare(const struct permission_row *a, const struct permission_row *b) {
    int order = memcmp(a->head.other, b->head.other, AGENCY_ID_BYTES);
    if (order == 0) order = memcmp(a->permit.reader, b->permit.reader, AGENCY_ID_BYTES);
    if (order == 0) order = (int)a->head.of_us - (int)b->head.of_us;
    return order != 0 ? order : (int)a->head.state - (int)b->head.state;
}

static int entry_compare(const void *one, const void *other) {
    const struct entry_of *a = one, *b = other;
    int order = kind_compare(&a->row, &b->row);
    if (order == 0) order = bytes_compare(a->row.permit.object_id, b->row.permit.object_id);
    return order != 0 ? order : (a->number > b->number) - (a->number < b->number);
}

static const uint8_t *author_of(const struct engine *engine, const struct permission_row *row) {
    return row->head.of_us ? engine->agency_id : row->head.other;
}

static bool object_read(const struct joining *joining, const struct entry_of *entry, struct object_view *view) {
    return object_view_newest(joining->engine, view, entry->row.permit.object_id, author_of(joining->engine, &entry->row)) == OK;
}

static void member_add(struct joining *joining, size_t at, bool content) {
    joining->entries[at].taken = true;
    joining->entries[at].content = content;
    joining->members[joining->member_count++] = at;
}

static void named_add(void *context, struct bytes id, bool content) {
    struct joining *joining = context;
    size_t at = 0;
    for (size_t end = joining->count; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (bytes_compare(joining->entries[middle].row.permit.object_id, id) < 0)
            at = middle + 1;
        else
            end = middle;
    }
    for (; at < joining->count && bytes_equal(joining->entries[at].row.permit.object_id, id); at++)
        if (!joining->entries[at].taken) member_add(joining, at, content);
}

/* Adds what the members lead to, and hands the whole to the visitor. */
static enum err whole_finish(struct joining *joining, struct bytes id) {
    const struct entry_of *first = &joining->entries[joining->members[0]];
    struct permission_whole whole = {.id = id, .row = &first->row, .number = first->number};
    struct object_view view;
    SCOPED struct buf ids = {0};
    enum err err = OK;
    for (size_t i = 0; err == OK && i < joining->member_count; i++) {
        const struct entry_of *entry = &joining->entries[joining->members[i]];
        const struct bytes object = entry->row.permit.object_id;
        if (joining->count > 1 && object_read(joining, entry, &view))
            err = whole_leads(&view.item, bytes_equal(object, id), named_add, joining);
        secrecy_join(&whole.secrecy, dialogue_permissions.secrecy(joining->engine, &entry->row));
        whole.count += !entry->content;
        pack_write_str(&ids, object);
    }
    if (joining->member_count == 1) whole.id = first->row.permit.object_id;
    whole.objects = (struct schema_list){(uint32_t)joining->member_count, bytes_of_buf(&ids)};
    if (err == OK) err = buf_result(&ids);
    if (err == OK) joining->wholes->visit(joining->wholes->context, &whole);
    joining->member_count = 0;
    return err;
}

static bool is_any(struct bytes id) { return id.size > 0; }
static bool is_file(struct bytes id) { return bytes_equal_text(stixid_type(id), "file"); }

static enum err heads_join(struct joining *joining, bool (*is_head)(struct bytes id)) {
    enum err err = OK;
    for (size_t i = 0; err == OK && i < joining->count; i++) {
        if (joining->entries[i].taken || !is_head(joining->entries[i].row.permit.object_id)) continue;
        member_add(joining, i, false);
        err = whole_finish(joining, joining->entries[i].row.permit.object_id);
    }
    return err;
}

/* An event has no row of its own, so only the reason tells one request from another. */
static enum err events_join(struct joining *joining) {
    struct entry_of *entries = joining->entries;
    struct object_view view;
    enum err err = OK;
    for (size_t i = 0; joining->count > 1 && i < joining->count; i++) {
        uint8_t room[UUID_CHARS];
        if (entries[i].taken || !object_read(joining, &entries[i], &view)) continue;
        const struct bytes event = property_event(view.item.text, room);
        if (event.size == UUID_CHARS) memcpy(entries[i].event, event.data, UUID_CHARS);
    }
    for (size_t i = 0; err == OK && i < joining->count; i++) {
        char id[] = REFERENCES_EVENT "00000000-0000-0000-0000-000000000000";
        if (entries[i].taken || entries[i].event[0] == 0) continue;
        for (size_t k = i; k < joining->count; k++)
            if (!entries[k].taken && memcmp(entries[k].event, entries[i].event, UUID_CHARS) == 0 &&
                bytes_equal(entries[k].row.permit.reason, entries[i].row.permit.reason))
                member_add(joining, k, false);
        memcpy(id + strlen(REFERENCES_EVENT), entries[i].event, UUID_CHARS);
        err = whole_finish(joining, bytes_of_text(id));
    }
    return err;
}

enum err permission_wholes_each(struct engine *engine, const struct permission_wholes *wholes) {
    const struct records *records = dialogue_records(engine, &dialogue_permissions);
    if (records->count == 0) return OK;
    struct entry_of *entries = calloc(records->count, sizeof *entries);
    size_t *members = calloc(records->count, sizeof *members), count = 0;
    enum err err = entries && members ? OK : ERR_MEMORY;
    for (size_t i = 0; err == OK && i < records->count; i++) {
        entries[count].number = records->rows[i].number;
        count += dialogue_at(engine, &dialogue_permissions, i, &entries[count].row) &&
                 wholes->takes(wholes->context, &entries[count].row);
    }
    if (count > 1) qsort(entries, count, sizeof *entries, entry_compare);
    for (size_t at = 0, end = 0; err == OK && at < count; at = end) {
        while (end < count && kind_compare(&entries[at].row, &entries[end].row) == 0) end++;
        struct joining joining = {engine, wholes, entries + at, end - at, members, 0};
        err = heads_join(&joining, whole_lists);
        if (err == OK) err = events_join(&joining);
        if (err == OK) err = heads_join(&joining, is_file);
        if (err == OK) err = heads_join(&joining, is_any);
    }
    free(entries);
    free(members);
    return err;
}

/* --- the list --- */

struct listing_wholes {
    struct engine *engine;
    struct client *client;
    uint64_t tag;
    bool failed;
};

static bool row_shown(void *context, const struct permission_row *row) {
    const struct listing_wholes *listing = context;
    return dialogue_shown(listing->engine, listing->client, &dialogue_permissions, row);
}

static void whole_tell(void *context, const struct permission_whole *whole) {
    struct listing_wholes *listing = context;
    struct engine *engine = listing->engine;
    const struct permission_row *row = whole->row;
    const char *lapsed = permission_lapse(engine, row);
    struct object_view view;
    struct title title = {""};
    SCOPED struct buf document = {0};
    struct bytes name = {0};
    uint8_t room[TITLE_BYTES_MAX];
    if (object_view_newest_for(engine, &view, row->permit.object_id, author_of(engine, row), &listing->client->principal) == OK) {
        if (!bytes_equal(whole->id, view.item.id))
            name = jsonpick_string(view.item.text, "extensions." MISP_EXTENSION ".event.info", room, sizeof room);
        if (name.size == 0 || !pack_utf8_valid(name)) name = bytes_of_text(title_of(&title, &view.item));
    }
    document_map(&document, KEY("agency", AGENCY(engine, row->head.other)), KEY("at_ms", row->head.at_ms),
                 KEY("count", whole->count), KEY("direction", row->head.of_us ? "asked of us" : "asked by us"),
                 KEY("incoming", row->head.of_us), KEY("id", whole->id), KEY_IF(lapsed, KEY("lapsed", lapsed)),
                 KEY("objects", whole->objects), KEY("reader", AGENCY(engine, row->permit.reader)),
                 KEY("reason", row->permit.reason), KEY("state", dialogue_permissions.states[row->head.state].name),
                 KEY("title", name.size > 0 ? name : bytes_of_text("")), KEY("until_ms", row->permit.until_ms));
    listing->failed |= document.failed;
    if (!document.failed) server_answer(listing->client, FRAME_ANSWER_DOCUMENT, listing->tag, bytes_of_buf(&document));
}

enum err permission_wholes_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct listing_wholes listing = {engine, client, frame->tag, false};
    accounts_look(engine, client, dialogue_permissions.list);
    const enum err err = permission_wholes_each(engine, &(struct permission_wholes){row_shown, whole_tell, &listing});
    return err != OK ? err : listing.failed ? ERR_MEMORY : server_counts(client, frame->tag, NULL, 0);
}
