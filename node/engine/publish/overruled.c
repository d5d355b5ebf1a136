#include "node/engine/publish/overruled.h"

#include "node/engine/memory/memory.h"
#include "node/engine/objects/ends.h"
#include "node/engine/policy/kept.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/restated.h"
#include "node/store/read_failures.h"

#define VALUE_BYTES 17

/* A row has the date of its reading, so its form is what it says. Any other form is its date and label. */
static void form_hash(struct engine *engine, uint8_t out[static HASH_BYTES], const struct item *item, bool row) {
    struct buf form = {0};
    buf_put(&form, item->id);
    if (row) {
        restated_plain_but_end(&form, item->text);
    } else {
        buf_put_u64(&form, item->modified_ms);
        buf_put_u8(&form, (uint8_t)item->tlp);
    }
    if (form.failed) engine_fail(engine, "out of memory for a publication");
    hash_of(out, "comity-overruled", bytes_of_buf(&form), row ? item->marks : bytes_of(NULL, 0));
    buf_free(&form);
}

static struct bytes key_of(uint8_t out[static END_HASH_BYTES], const struct engine *engine, size_t key,
                           const uint8_t form[static HASH_BYTES]) {
    ends_hash(engine, key, (struct object_name){engine->agency_id, bytes_of(form, HASH_BYTES)}, out);
    return bytes_of(out, END_HASH_BYTES);
}

void overruled_note(struct engine *engine, const struct item *before, const struct item *item) {
    const bool raises = item->modified_ms == before->modified_ms && item->tlp > before->tlp;
    if (!raises && (!correction_is(item->text) || correction_is(before->text))) return;
    uint8_t form[HASH_BYTES], hash[END_HASH_BYTES], value[VALUE_BYTES];
    form_hash(engine, form, before, !raises);
    put_be64(value, item->modified_ms);
    put_be64(value + 8, engine_wall_ms(engine));
    value[16] = (uint8_t)before->tlp;
    const struct memory_fact fact = {.kind = FACT_OVERRULED,
                                     .key = key_of(hash, engine, ends_key(engine, NULL), form),
                                     .value = bytes_of(value, sizeof value),
                                     .until_ms = item->valid_until_ms};
    const enum err err = memory_put(engine, NULL, &fact);
    if (err != OK) engine_notice(engine, "a correction or stricter label cannot be recorded for later nodes: %s", err_text(err));
}

/* For a version that this node does not have: is that because it came before this node? Otherwise it has ended, and its source may
   bring the object back. */
static bool was_missed(struct engine *engine, const struct item *input, struct version version) {
    uint8_t author[AGENCY_ID_BYTES];
    struct page_head first;
    if (store_page_head(engine->store, 1, &first) == OK && first.added_us / 1000 < version.written_ms) return false;
    kept_author(author, engine, input);
    return !standing_ended(ends_of(engine, (struct object_name){author, input->id}), &version);
}

bool overruled(struct engine *engine, const struct item *input, bool row, bool held) {
    uint8_t form[HASH_BYTES], hash[END_HASH_BYTES];
    struct buf value = {0};
    bool found = false;
    if (memory_count(engine, FACT_OVERRULED) == 0 || gossip_agency(engine->gossip, 0)->node_count == 1) return false;
    form_hash(engine, form, input, row);
    for (size_t key = 0; !found && key < end_table_of(engine)->key_count; key++) {
        buf_clear(&value);
        const enum err err = memory_get(engine, FACT_OVERRULED, key_of(hash, engine, key, form), &value);
        if (err != OK && err != ERR_NOT_FOUND) (void)store_read_note(engine->store, err);
        if (err != OK || value.size != VALUE_BYTES || input->tlp > value.data[16]) continue;
        const struct version later = {.modified_ms = get_be64(value.data), .written_ms = get_be64(value.data + 8)};
        found = held || was_missed(engine, input, later);
    }
    buf_free(&value);
    return found;
}
