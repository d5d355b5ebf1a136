#include "node/engine/base/ledger/person_data.h"

#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/text/uuid.h"

#include <stdio.h>
#include <string.h>

/* Numbers of entries lie behind all cursors, and below 2^53, which a browser still reads exactly. */
constexpr uint64_t ENTRY_NUMBERS = UINT64_C(1) << 52;
constexpr size_t LINE_BYTES_MAX = 2000; /* of a longer line only the passage is shown */

static bool gap_named_before(const struct engine *engine, const struct person_answer *answer) {
    for (const struct person_answer *other = person_data_of(engine)->answers; other < answer; other++)
        if (other->gap && strcmp(other->gap, answer->gap) == 0) return true;
    return false;
}

void person_data_gaps(struct buf *out, const struct engine *engine, bool of_name) {
    EACH_PERSON_ANSWER (answer, engine) {
        if (!answer->gap || (answer->gap_for_names && !of_name) || gap_named_before(engine, answer)) continue;
        buf_put_text(out, answer->gap);
        buf_put_u8(out, 0);
    }
}

/* --- numbers --- */

bool person_entry_numbered(uint64_t cursor) { return cursor / ENTRY_NUMBERS == 1; }

/* The same in a search and in the erasure that follows it, unless the entry has changed. */
static uint64_t number_of(struct bytes id) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-entry", id, bytes_of(nullptr, 0));
    return ENTRY_NUMBERS + get_be64(hash) % ENTRY_NUMBERS;
}

bool person_item_chosen(const struct person_query *query, struct bytes id) {
    return hashtable_find(&query->chosen_entries, number_of(id));
}

struct bytes person_entry_remedy(uint8_t room[static PERSON_REMEDY_BYTES], uint64_t cursor, struct bytes encoded) {
    struct item item;
    if (!person_entry_numbered(cursor) || item_decode(&item, encoded) != OK) return bytes_of_text("");
    return jsonpick_string(item.text, PERSON_REMEDY_MEMBER, room, PERSON_REMEDY_BYTES);
}

/* --- one entry --- */

struct visited {
    uint64_t number;
    bool goes;
};

static bool found_goes(struct person_query *query, struct person_found found) {
    SCOPED struct buf encoded = {};
    found.number = number_of(found.item->id);
    struct visited *visited = hashtable_find(&query->visited, found.number);
    if (visited) return visited->goes;
    visited = hashtable_add(&query->visited, sizeof *visited, found.number);
    if (query->err == OK) query->err = visited ? item_encode(&encoded, found.item) : ERR_MEMORY;
    found.encoded = bytes_of_buf(&encoded);
    const bool goes = query->err == OK && query->visit(query->context, &found) && !found.stays && query->eraser;
    if (visited) visited->goes = goes;
    query->erased += goes;
    return goes;
}

bool person_item_goes(struct person_query *query, const struct item *item) {
    return found_goes(query, (struct person_found){.item = item, .wanted = true});
}

/* The value may have been typed in another form, such as defanged. Null: the text has none of its normal forms. */
static const struct observable *meaning_in(struct person_query *query, struct bytes text) {
    const struct observable *found = nullptr;
    SCOPED struct buf normal = {};
    for (const struct observable *each = query->asked.list; !found && each < query->asked.list + query->asked.count; each++) {
        if (each->kind == 0 || each->kind == OBSERVABLE_TEXT) continue;
        buf_clear(&normal);
        observable_text(&normal, *each);
        if (normal.failed) query->err = ERR_MEMORY;
        if (!normal.failed && person_exact_in(text, bytes_of_buf(&normal))) found = each;
    }
    return found;
}

static void text_put(struct buf *out, const struct person_entry *entry, const char *id, struct bytes line) {
    struct json_out json = json_out_of(out);
    struct buf shown = {};
    buf_put(&shown, line);
    buf_put_u8(&shown, 0);
    out->failed |= shown.failed;
    if (shown.failed) return buf_free(&shown);
    pack_utf8_mend((char *)shown.data);
    json_out_object(&json);
    json_out_keys(&json, KEY("type", entry->type), KEY("id", id), KEY("description", (const char *)shown.data));
    if (entry->remedy) json_out_keys(&json, KEY(PERSON_REMEDY_MEMBER, entry->remedy));
    json_out_object_end(&json);
    buf_free(&shown);
}

bool person_entry_goes(struct person_query *query, const struct person_entry *entry) {
    if (entry->text.size == 0 || query->err != OK) return false;
    const struct observable *meaning = meaning_in(query, entry->text);
    const enum person_closeness closeness =
        meaning ? PERSON_EXACT : person_find(&query->wanted, entry->text, bytes_of(nullptr, 0)).closeness;
    if (closeness == PERSON_ABSENT && query->chosen_entries.count == 0) return false;

    const struct bytes line = entry->line.size > 0 ? entry->line : entry->text;
    char id[ITEM_ID_BYTES_MAX + 1], uuid_digits[UUID_CHARS + 1];
    uint8_t uuid[UUID_BYTES];
    uuid_v5(uuid, (const uint8_t[UUID_BYTES]){}, line);
    uuid_text(uuid_digits, uuid);
    snprintf(id, sizeof id, "%s--%s", entry->type, uuid_digits);
    const bool wanted = closeness == PERSON_EXACT || person_item_chosen(query, bytes_of_text(id));
    if (closeness == PERSON_ABSENT && !wanted) return false;

    SCOPED struct buf text = {};
    text_put(&text, entry, id, line.size > LINE_BYTES_MAX ? person_excerpt(&query->wanted, line) : line);
    if (text.failed) query->err = ERR_MEMORY;
    struct item item = {
        .type = bytes_of_text(entry->type), .id = bytes_of_text(id), .tlp = entry->tlp, .text = bytes_of_buf(&text)};
    if (meaning) item.observables[item.observable_count++] = *meaning;
    return found_goes(query, (struct person_found){.item = &item, .wanted = wanted, .stays = entry->remedy != nullptr});
}

/* --- all stores --- */

static void query_begin(struct person_query *query) {
    struct pack_reader numbers = pack_reader_of(query->chosen.values);
    struct bytes typed = query->asked.list[0].value;
    for (size_t i = 0; i < query->asked.count; i++)
        if (query->asked.list[i].kind == 0 || query->asked.list[i].kind == OBSERVABLE_TEXT) typed = query->asked.list[i].value;
    person_wanted_of(&query->wanted, typed);
    for (uint32_t i = 0; i < query->chosen.count; i++) {
        const uint64_t number = pack_read_uint(&numbers);
        if (person_entry_numbered(number) && hashtable_note(&query->chosen_entries, number) == ERR_MEMORY) query->err = ERR_MEMORY;
    }
}

static void finder_run(struct person_query *query, const struct person_answer *answer) {
    const uint64_t before = query->erased;
    const enum err err = answer->finder(query);
    if (query->err == OK) query->err = err;
    for (size_t i = 0; query->erased > before && answer->rows && answer->rows[i]; i++)
        rows_scrub(query->batch, answer->rows[i], answer->rows[i]);
}

enum err person_data_each(struct person_query *query) {
    assert(query->asked.count > 0);
    assert(!query->eraser == !query->batch);
    query_begin(query);
    EACH_PERSON_ANSWER (answer, query->engine) {
        if (answer->finder && query->err == OK) finder_run(query, answer);
    }
    hashtable_free(&query->chosen_entries);
    hashtable_free(&query->visited);
    return query->err;
}
