/* privacy_files: the step of a person's search that looks at the texts of files (files/file_texts.h): those of all cases, then
   those in the store. A file's filter spares reading most of them. */
#include "node/engine/law/privacy/privacy_find.h"

#include "node/base/hashtable.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/law/files/file_texts.h"
#include "node/engine/sharing/inquiries/unsent.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/references.h"
#include "node/formats/text/word_filter.h"

#include <string.h>

#define TURN_WORK (4u << 20) /* bytes that are read, or compared with one value */
#define ITEM_WORK 2048       /* of passing over one */

struct reading {
    struct privacy_search *search;
    size_t work;
    struct stored_file place;
    struct item item;
    struct file_text file;
    bool loaded;
};

static struct bytes text_of(struct reading *reading) {
    if (!reading->loaded) file_text_load(&reading->file, &reading->place, &reading->item);
    reading->loaded = true;
    reading->work += reading->file.text.size;
    return bytes_of_buf(&reading->file.text);
}

static bool passage_find(struct reading *reading, const struct person_wanted *wanted, enum person_closeness least,
                         struct bytes *out) {
    const struct bytes text = word_filter_may(bytes_of_buf(&reading->file.filter), wanted) ? text_of(reading) : bytes_of(NULL, 0);
    if (text.size == 0) return false;
    const struct person_match match = person_find(wanted, text, bytes_of(NULL, 0));
    if (match.closeness >= least) *out = person_passage(text, match.at);
    return match.closeness >= least;
}

/* `scope`: of a case of the person; 0: the file lies elsewhere. The scattered words of a name do not count: a long text has any. */
static enum file_finding text_judge(struct reading *reading, uint64_t scope, struct bytes *passage) {
    struct privacy_search *search = reading->search;
    struct person_wanted wanted;
    if (passage_find(reading, &search->person.meanings.wanted, PERSON_SAME_WORDS, passage))
        return scope != 0 ? FILE_HAS_LINK : FILE_HAS_VALUE; /* in the person's case, it needs no date of birth */
    for (size_t at = 0; at < search->links.size; at += strlen((const char *)search->links.data + at) + 1) {
        const struct bytes link = bytes_of_text((const char *)search->links.data + at);
        if (references_is_id(link)) continue;
        person_wanted_of(&wanted, link);
        if (passage_find(reading, &wanted, PERSON_NO_COUNTRY, passage)) return FILE_HAS_LINK;
    }
    if (passage_find(reading, &search->person.meanings.wanted, PERSON_CONSONANTS, passage)) return FILE_HAS_VALUE;
    const struct bytes text = scope != 0 ? text_of(reading) : bytes_of(NULL, 0);
    struct bytes rest = text;
    if (text.size == 0 || name_owners_find(&search->names, scope, &rest) == NAME_OWNER_NONE) return FILE_UNCONCERNED;
    *passage = person_passage(text, rest.data);
    return FILE_HAS_LINK;
}

/* Lists the file with the passage as its member `content`, so that the page and the letter show why it was found. */
static void file_list(struct findings *findings, struct told_held told, struct bytes passage, enum file_finding how) {
    SCOPED struct buf text = {0}, encoded = {0};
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
}

/* Unread files are listed last, so that they take no other finding's place. */
static void unread_keep(struct privacy_search *search, const struct told_held *told) {
    SCOPED struct buf encoded = {};
    search->person.memory_failed |= told_held_write(&encoded, told) != OK;
    if (search->unread_count++ <= search->person.most) pack_write_bin(&search->unread, bytes_of_buf(&encoded));
}

static void unread_list(struct privacy_search *search) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&search->unread));
    struct told_held told;
    search->person.memory_failed |= search->unread.failed;
    while (reader.cursor.left > 0 && told_held_read(&told, pack_read_bin(&reader)))
        findings_file(&search->person, &told, FILE_UNREAD);
}

/* False: the file is about to be read, so the turn ends before it. A photograph is listed only in the person's cases. */
static bool file_look(struct reading *reading, struct stored_file place, const struct told_held *told) {
    struct privacy_search *search = reading->search;
    const struct subject_object *listed = findings_at(&search->person, told->cursor);
    const uint64_t now_ms = engine_monotonic_ms(search->engine);
    uint64_t scope = place.case_id ? privacy_case_scope(search, place.case_id) : 0;
    struct bytes passage = {0};
    *reading = (struct reading){.search = search, .work = reading->work, .place = place};
    if ((listed && listed->named) || item_decode(&reading->item, told->encoded) != OK) return true;
    if (!place.case_id) (void)multimap_next(&search->filed, hashtable_hash(reading->item.id), &(uint32_t){0}, &scope);
    reading->place.engine = search->engine;
    reading->place.principal = search->scope == PRIVACY_UNLIMITED ? NULL : &search->client->principal;
    if (!file_text_find(&reading->file, &reading->place, &reading->item, told->cursor)) return true;
    if (reading->file.waits && search->patience_ms == 0) search->patience_ms = now_ms + FILE_TEXTS_PATIENCE_MS;
    const bool waits = reading->file.waits && now_ms < search->patience_ms;
    const enum file_finding how = waits ? FILE_UNCONCERNED : text_judge(reading, scope, &passage);
    const bool unread = reading->file.unread || (reading->file.opaque && scope != 0);
    if (how != FILE_UNCONCERNED) file_list(&search->person, *told, passage, how);
    if (how == FILE_UNCONCERNED && unread && !waits && !listed && search->scope != PRIVACY_UNLIMITED) unread_keep(search, told);
    search->wake_ms = waits ? now_ms + FILE_TEXTS_STEP_MS : 0;
    reading->work += reading->file.filter.size;
    file_text_free(&reading->file);
    return !waits;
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
    struct reading reading = {.search = search};
    SCOPED struct buf encoded = {0};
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
        const struct told_held told = {.cursor = CASE_CURSOR | search->next,
                                       .author = bytes_of_text(search->engine->own_name),
                                       .arrived_ms = row.changed_ms,
                                       .encoded = bytes_of_buf(&encoded)};
        if (file_look(&reading, (struct stored_file){.case_id = row.case_id}, &told)) continue;
        search->next--;
        break;
    }
    return OK;
}

enum err privacy_stored_files_turn(struct privacy_search *search) {
    struct walk walk = {.engine = search->engine, .depth = WALK_CURRENT, .after = search->next, .items_max = TURN_WORK / ITEM_WORK};
    struct plan plan = file_texts_plan();
    struct reading reading = {.search = search};
    SCOPED struct buf encoded = {0};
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
        if (file_look(&reading, (struct stored_file){.author = view.author}, &told)) continue;
        walk_back(&walk);
        break;
    }
    const enum err err = walk_end(&walk);
    plan_free(&plan);
    search->next = walk.done ? 0 : walk.after;
    if (walk.done) unread_list(search);
    if (walk.done) search->step = PRIVACY_ANSWERS;
    return err;
}
