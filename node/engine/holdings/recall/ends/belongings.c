#include "node/engine/holdings/recall/ends/belongings.h"

#include "gossip/records/list_id.h"
#include "gossip/statements/alert.h"
#include "gossip/statements/inquiry.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/request_object.h"
#include "node/formats/stix/task.h"
#include "node/formats/text/person.h"
#include "node/formats/values/stixid.h"
#include "node/formats/values/own_list.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/access/guests.h"
#include "node/engine/holdings/objects/originals.h"

#include <string.h>

static uint64_t mark_of(const struct inflight *set, struct object_name name, uint64_t modified_ms) {
    uint8_t all[24];
    put_be64(all, inflight_mark_of(set, bytes_of(name.author, AGENCY_ID_BYTES)));
    put_be64(all + 8, inflight_mark_of(set, name.id));
    put_be64(all + 16, modified_ms);
    return inflight_mark_of(set, bytes_of(all, sizeof all));
}

static void name_add(struct belongings *belongings, struct engine *engine, struct object_name name) {
    if (name.id.size == 0 || name.id.size > ITEM_ID_BYTES_MAX) return;
    if (belongings->count == 0) random_bytes(&engine->random, belongings->names.key, sizeof belongings->names.key);
    if (!inflight_add(&belongings->names, mark_of(&belongings->names, name, END_ALL))) return;
    pack_write_str(&belongings->ids, name.id);
    belongings->ids.failed |= !inflight_has(&belongings->names, mark_of(&belongings->names, name, END_ALL));
    belongings->count++;
}

void belongings_add(struct belongings *belongings, struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES],
                    const struct item *whole) {
    SCOPED struct buf content = {0};
    struct inquiry request;
    uint32_t count = file_object_parts(&content, whole) + comment_files(&content, whole) + misp_archive_parts(&content, whole);
    count += about_alert_files(&content, whole);
    if (bytes_equal_text(whole->type, INQUIRY_TYPE) && inquiry_read(&request, whole->text)) {
        buf_put(&content, request.attached.values);
        pack_write_str(&content, request_object_id((char[REQUEST_OBJECT_ID_BYTES]){0}, whole->id));
        count = request.attached.count + 1;
    }
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&content));
    for (uint32_t i = 0; i < count; i++) name_add(belongings, engine, (struct object_name){author, pack_read_str(&ids)});
    belongings->ids.failed |= content.failed;
}

enum err belongings_event(struct belongings *belongings, struct walk *walk, struct bytes head) {
    struct engine *engine = walk->engine;
    struct object_view view;
    char id[MISP_ID_BYTES];
    walk_find(walk, (struct observable){OBSERVABLE_TEXT, head});
    while (walk_next(walk, &view)) {
        misp_id(id, MISP_HEAD, property_event(view.item.text, (uint8_t[UUID_CHARS]){0}));
        /* A guest may put any id into its event. */
        const bool usurped = guest_is(view.author) && originals_repeated(engine, &view);
        if (author_is_ours(engine, view.author) && bytes_equal_text(head, id) && !usurped)
            name_add(belongings, engine, (struct object_name){engine->agency_id, view.item.id});
    }
    return walk_end(walk);
}

bool belongings_have(const struct belongings *belongings, struct object_name name) {
    return belongings->count > 0 && inflight_has(&belongings->names, mark_of(&belongings->names, name, END_ALL));
}

/* --- parts that name their whole --- */

/* False: it was there already. */
static bool erased_add(struct belongings *belongings, uint64_t mark) {
    const bool added = inflight_add(&belongings->erased, mark);
    belongings->wholes.failed |= !inflight_has(&belongings->erased, mark);
    return added;
}

/* An attribute goes in both its forms, from the own archive and from what the agency has published (objects/originals.h). */
static void twins_add(struct belongings *belongings, struct engine *engine, const struct item *item) {
    const bool indicator = bytes_equal_text(item->type, "indicator");
    uint8_t archive[AGENCY_ID_BYTES];
    char id[MISP_ID_BYTES];
    if (!indicator && !bytes_equal_text(item->type, "observed-data")) return;
    if (property_event(item->text, (uint8_t[UUID_CHARS]){0}).size == 0) return;
    list_author(archive, own_list(engine->agency_id));
    misp_id(id, indicator ? MISP_OBSERVED : MISP_INDICATOR, stixid_uuid(item->id));
    name_add(belongings, engine, (struct object_name){misp_archive_has(item) ? engine->agency_id : archive, bytes_of_text(id)});
}

void belongings_erased(struct belongings *belongings, struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES],
                       const struct item *whole) {
    char room[REQUEST_OBJECT_ID_BYTES];
    const struct bytes request = request_object_id(room, whole->id);
    struct object_name name = {author, request.size > 0 ? request : whole->id};
    const bool file = bytes_equal_text(whole->type, "file") && jsonpick_exists(whole->text, FILE_OBJECT_PARTS_KEY);
    belongings_add(belongings, engine, author, whole);
    const bool head = bytes_equal_text(whole->type, MISP_HEAD_TYPE);
    if (author_is_ours(engine, author)) twins_add(belongings, engine, whole);
    if (head && author_is_ours(engine, author)) name.author = engine->agency_id; /* for the archive and its twins alike */
    if (request.size == 0 && !file && !head && !person_record_type(whole->type) && !bytes_equal_text(whole->type, TASK_TYPE))
        return;
    if (belongings->wholes.size == 0) random_bytes(&engine->random, belongings->erased.key, sizeof belongings->erased.key);
    if (erased_add(belongings, inflight_mark_of(&belongings->erased, name.id))) pack_write_str(&belongings->wholes, name.id);
    erased_add(belongings, mark_of(&belongings->erased, name, file || head ? END_ALL : whole->modified_ms));
}

static bool id_is_erased(const struct belongings *belongings, struct bytes id) {
    return inflight_has(&belongings->erased, inflight_mark_of(&belongings->erased, id));
}

/* A reference names no author and no version, so it outlasts the erasure if any record of that id does. */
static bool person_is_erased(const struct belongings *belongings, struct engine *engine, struct bytes id) {
    if (!person_record_type(stixid_type(id)) || !id_is_erased(belongings, id)) return false;
    const struct stored_versions stored = stored_versions(engine, id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        const uint64_t mark = mark_of(&belongings->erased, (struct object_name){each->author, id}, each->version.modified_ms);
        if (each->current && !inflight_has(&belongings->erased, mark)) return false;
    }
    return stored.err == OK;
}

static bool event_is_erased(const struct belongings *belongings, const uint8_t *author, const struct item *item) {
    uint8_t room[UUID_CHARS];
    char id[MISP_ID_BYTES];
    misp_id(id, MISP_HEAD, property_event(item->text, room));
    return inflight_has(&belongings->erased,
                        mark_of(&belongings->erased, (struct object_name){author, bytes_of_text(id)}, END_ALL));
}

bool belongings_erase_takes(const struct belongings *belongings, struct engine *engine,
                            const uint8_t author[static AGENCY_ID_BYTES], const struct item *item) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    if (belongings_have(belongings, (struct object_name){author, item->id})) return true;
    if (belongings->wholes.size == 0) return false;
    if (event_is_erased(belongings, author_is_ours(engine, author) ? engine->agency_id : author, item)) return true;
    struct task task;
    if (task_read(&task, item) && task.of[0])
        return bytes_equal_text(stixid_type(bytes_of_text(task.of)), TASK_TYPE) && id_is_erased(belongings, bytes_of_text(task.of));
    const struct bytes about = (about_is_notice(item->type) ? about_text : about_request)(item, (uint8_t[ITEM_VALUE_BYTES_MAX]){0});
    if (about.size > 0 && about.size <= sizeof room)
        return person_is_erased(belongings, engine, bytes_of(memcpy(room, about.data, about.size), about.size));
    if (!bytes_equal_text(item->type, "relationship")) {
        const struct bytes request = jsonpick_string(item->text, REQUEST_ANSWERED_KEY, room, sizeof room);
        return bytes_equal_text(stixid_type(request), REQUEST_OBJECT_TYPE) && id_is_erased(belongings, request);
    }
    const struct object_name file = {author, jsonpick_string(item->text, "source_ref", room, sizeof room)};
    if (!bytes_equal_text(stixid_type(file.id), "file") || !jsonpick_has(item->text, "relationship_type", "related-to"))
        return false;
    return inflight_has(&belongings->erased, mark_of(&belongings->erased, file, END_ALL)) ||
           person_is_erased(belongings, engine, jsonpick_string(item->text, "target_ref", room, sizeof room));
}

void belongings_free(struct belongings *belongings) {
    buf_free(&belongings->ids);
    inflight_free(&belongings->names);
    buf_free(&belongings->wholes);
    inflight_free(&belongings->erased);
}

/* --- the parts of a request that has ended --- */

/* The id of a request's copy is random, so its hash needs no key. */
static struct bytes fact_key(uint8_t room[static HASH_BYTES], struct bytes copy) {
    hash_of(room, "comity-fact-attached", copy, bytes_of(NULL, 0));
    return bytes_of(room, 16);
}

enum err belongings_remember(struct engine *engine, struct store_batch *batch, const struct inquiry *request) {
    char copy[REQUEST_OBJECT_ID_BYTES];
    uint8_t room[HASH_BYTES];
    if (request->attached.count == 0) return OK;
    const struct memory_fact fact = {
        .kind = FACT_ATTACHED, .key = fact_key(room, request_object_id_of(copy, request->id)), .value = request->attached.values};
    return memory_put(engine, batch, &fact);
}

enum err belongings_remembered(const struct engine *engine, struct bytes id, struct buf *out) {
    char text[REQUEST_OBJECT_ID_BYTES];
    uint8_t room[HASH_BYTES];
    const struct bytes copy = request_object_id(text, id);
    if (copy.size == 0) return OK;
    pack_write_str(out, copy);
    const enum err err = memory_get(engine, FACT_ATTACHED, fact_key(room, copy), out);
    return err == OK || err == ERR_NOT_FOUND ? buf_result(out) : err;
}
