/* privacy_files: the step of a person's search that reads the content of files: those of all cases, then those in the store. */
#include "node/engine/privacy/privacy_find.h"

#include "node/base/hashtable.h"
#include "node/engine/cases/case_notes.h"
#include "node/engine/cases/stored_file.h"
#include "node/engine/inquiries/unsent.h"
#include "node/engine/query/plan.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/references.h"

#include <string.h>

#define TURN_WORK (4u << 20) /* bytes that are read, or compared with one value */
#define ITEM_WORK 2048       /* of passing over one */

struct reading {
    struct privacy_search *search;
    size_t work;
};

static bool passage_find(struct reading *reading, const struct person_wanted *wanted, enum person_closeness least,
                         struct bytes text, struct bytes *out) {
    const struct person_match match = person_find(wanted, text, bytes_of(NULL, 0));
    reading->work += text.size;
    if (match.closeness >= least) *out = person_passage(text, match.at);
    return match.closeness >= least;
}

/* `scope`: of a case of the person; 0: the file lies elsewhere. The scattered words of a name do not count: a long text has any. */
static enum file_finding text_judge(struct reading *reading, uint64_t scope, struct bytes text, struct bytes *passage) {
    struct privacy_search *search = reading->search;
    struct person_wanted wanted;
    if (passage_find(reading, &search->person.meanings.wanted, PERSON_SAME_WORDS, text, passage))
        return scope != 0 ? FILE_HAS_LINK : FILE_HAS_VALUE; /* in the person's case, it needs no date of birth */
    for (size_t at = 0; at < search->links.size; at += strlen((const char *)search->links.data + at) + 1) {
        const struct bytes link = bytes_of_text((const char *)search->links.data + at);
        if (references_is_id(link)) continue;
        person_wanted_of(&wanted, link);
        if (passage_find(reading, &wanted, PERSON_NO_COUNTRY, text, passage)) return FILE_HAS_LINK;
    }
    if (passage_find(reading, &search->person.meanings.wanted, PERSON_CONSONANTS, text, passage)) return FILE_HAS_VALUE;
    struct bytes rest = text;
    if (scope == 0 || name_owners_find(&search->names, scope, &rest) == NAME_OWNER_NONE) return FILE_UNCONCERNED;
    *passage = person_passage(text, rest.data);
    return FILE_HAS_LINK;
}

/* Lists the file with the passage as its member `content`, so that the page and the letter show why it was found. */
static void file_list(struct findings *findings, struct told_held told, struct bytes passage, enum file_finding how) {
    struct buf text = {0}, encoded = {0};
    struct json_out json = json_out_of(&text);
    struct item item;
    const uint8_t *brace =
        passage.size > 0 && item_decode(&item, told.encoded) == OK ? memchr(item.text.data, '{', item.text.size) : NULL;
    if (brace) {
        json_out_object(&json);
        json_out_keys(&json, KEY("content", passage));
        buf_put_u8(&text, ',');
        buf_put(&text, bytes_of(brace + 1, item.text.size - (size_t)(brace + 1 - item.text.data)));
        item.text = bytes_of_buf(&text);
        if (!text.failed && item_encode(&encoded, &item) == OK) told.encoded = bytes_of_buf(&encoded);
    }
    findings_file(findings, &told, how);
    buf_free(&text);
    buf_free(&encoded);
}

static void file_look(struct reading *reading, struct stored_file place, const struct told_held *told) {
    struct privacy_search *search = reading->search;
    const struct subject_object *listed = findings_at(&search->person, told->cursor);
    uint64_t scope = place.case_id ? privacy_case_scope(search, place.case_id) : 0;
    struct file_content file = {0};
    struct bytes passage = {0};
    struct item item;
    if ((listed && listed->named) || item_decode(&item, told->encoded) != OK) return;
    if (!place.case_id) (void)multimap_next(&search->filed, hashtable_hash(item.id), &(uint32_t){0}, &scope);
    place.engine = search->engine;
    place.principal = search->scope == PRIVACY_UNLIMITED ? NULL : &search->client->principal;
    const enum err err = stored_file_text(&place, &item, &file);
    const enum file_finding how = err == OK ? text_judge(reading, scope, bytes_of_buf(&file.content), &passage)
                                  : err != ERR_NOT_FOUND && scope != 0 && !listed ? FILE_UNREAD
                                                                                  : FILE_UNCONCERNED;
    if (how != FILE_UNCONCERNED) file_list(&search->person, *told, passage, how);
    search->person.memory_failed |= err == ERR_MEMORY;
    reading->work += file.content.size;
    file_content_free(&file);
}

/* --- the attachments of requests in the person's cases --- */

static void attachments_note(struct privacy_search *search, struct schema_list ids, uint64_t scope) {
    struct pack_reader reader = pack_reader_of(ids.values);
    for (uint32_t i = 0; i < ids.count; i++)
        search->person.memory_failed |= !multimap_add(&search->filed, hashtable_hash(pack_read_str(&reader)), scope);
}

static void filed_note(struct privacy_search *search) {
    struct inquiry_row wanted = {0}, request;
    struct case_tie tie;
    struct case_row row;
    for (uint64_t after = 0; search->cases.count > 0 && case_row_next(search->engine, NULL, NOTE_TIE, &after, &row);) {
        const uint64_t scope = privacy_case_scope(search, row.case_id);
        if (scope == 0 || !case_tie_read(&tie, row.body) || tie.kind != CASE_TIE_REQUEST) continue;
        if (!privacy_sees(search, tie.secrecy) || !hex_decode(wanted.inquiry.id, INQUIRY_ID_BYTES, tie.id)) continue;
        if (dialogue_find(search->engine, &dialogue_inquiries, &wanted, &request) == SIZE_MAX) continue;
        attachments_note(search, request.inquiry.attached, scope);
        attachments_note(search, request.objects, scope);
    }
}

/* --- the turns --- */

enum err privacy_case_files_turn(struct privacy_search *search) {
    struct reading reading = {search, 0};
    struct buf encoded = {0};
    struct own_record record;
    struct case_row row;
    for (; reading.work < TURN_WORK; reading.work += ITEM_WORK) {
        if (!case_row_next(search->engine, NULL, CASE_ROW_RECORD, &search->next, &row)) {
            filed_note(search);
            search->step = PRIVACY_STORED_FILES;
            search->next = 0;
            break;
        }
        if (item_decode(&record.item, row.body) != OK || !bytes_equal_text(record.item.type, "file")) continue;
        if (!own_record_of(search->engine, &row, &record) || !privacy_sees(search, own_record_secrecy(search->engine, &record)))
            continue;
        buf_clear(&encoded);
        search->person.memory_failed |= own_record_encode(&encoded, &record) != OK;
        file_look(&reading, (struct stored_file){.case_id = row.case_id},
                  &(struct told_held){.cursor = CASE_CURSOR | search->next,
                                      .author = bytes_of_text(search->engine->own_name),
                                      .arrived_ms = row.changed_ms,
                                      .encoded = bytes_of_buf(&encoded)});
    }
    buf_free(&encoded);
    return OK;
}

/* Most objects of the type "file" are only hashes. */
static uint64_t content_where(const void *wanted, struct key_index keys) {
    (void)wanted;
    return substring_where(keys, bytes_of_text(FILE_OBJECT_PARTS_KEY));
}

enum err privacy_stored_files_turn(struct privacy_search *search) {
    char types[1][ITEM_TYPE_BYTES_MAX + 1] = {"file"};
    struct walk walk = {.engine = search->engine, .depth = WALK_CURRENT, .after = search->next, .items_max = TURN_WORK / ITEM_WORK};
    struct plan plan = {.types = types, .type_count = 1, .where = content_where};
    struct reading reading = {search, 0};
    struct buf encoded = {0};
    struct object_view view;
    plan_walk(&plan, &walk);
    while (reading.work < TURN_WORK && walk_next(&walk, &view)) {
        if (!bytes_equal_text(view.item.type, "file") || !privacy_sees_object(search, &view.item, view.author)) continue;
        buf_clear(&encoded);
        search->person.memory_failed |= item_encode(&encoded, &view.item) != OK;
        struct told_held told = {.cursor = view.cursor,
                                 .seq = view.head.seq,
                                 .author = bytes_of_text(engine_agency_name(search->engine, view.author)),
                                 .arrived_ms = view.head.arrived_ms,
                                 .encoded = bytes_of_buf(&encoded)};
        memcpy(told.node_id, view.head.node_id, NODE_ID_BYTES);
        file_look(&reading, (struct stored_file){.author = view.author}, &told);
    }
    const enum err err = walk_end(&walk);
    plan_free(&plan);
    buf_free(&encoded);
    search->next = walk.after;
    if (walk.done) search->step = PRIVACY_FOUND;
    return err;
}
