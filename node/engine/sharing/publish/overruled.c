#include "node/engine/sharing/publish/overruled.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/restated.h"
#include "node/store/read_failures.h"
#include "node/engine/base/ownlog/novelty.h"

#include <sys/param.h>

struct overruling {
    uint64_t at_ms;                /* first, so that the later one wins; 0: there is none */
    uint64_t modified_ms, over_ms; /* of the version that took the form's place; over_ms 0: it has no end */
    uint8_t labels;                /* the form is overruled under the labels below this number */
};
SCHEMA_FOR(overruling);
LAYOUT(overruling, U64(at_ms), U64(modified_ms), U64(over_ms), U8(labels));

/* How an input is known again: by its date; a row by what it says; a part of a MISP event by its own date, under any terms. */
enum form { FORM_DATED, FORM_ROW, FORM_ENTRY };

/* False: the item has no such form. */
static bool form_hash(struct engine *engine, uint8_t out[static HASH_BYTES], const struct item *item, enum form kind) {
    uint64_t date_ms = item->modified_ms;
    SCOPED struct buf form = {0};
    if (kind == FORM_ENTRY && !novelty_entry_ms(item, CONTROL_ITEM_CONVERTED, &date_ms)) return false;
    buf_put(&form, item->id);
    if (kind == FORM_ROW)
        restated_plain_but_end(&form, item->text);
    else
        buf_put_u64(&form, date_ms);
    if (form.failed) engine_fail(engine, "out of memory for a publication");
    if (kind == FORM_ENTRY)
        hash_of(out, "comity-overruled-entry", bytes_of_buf(&form), bytes_of(NULL, 0));
    else
        hash_of(out, "comity-overruled", bytes_of_buf(&form), item->marks);
    return true;
}

static struct bytes key_of(uint8_t out[static END_HASH_BYTES], const struct engine *engine, size_t key,
                           const uint8_t form[static HASH_BYTES]) {
    ends_hash(engine, key, (struct object_name){engine->agency_id, bytes_of(form, HASH_BYTES)}, out);
    return bytes_of(out, END_HASH_BYTES);
}

/* The latest under any of the agency's keys. */
static struct overruling form_get(struct engine *engine, const uint8_t form[static HASH_BYTES]) {
    uint8_t hash[END_HASH_BYTES];
    struct overruling latest = {0}, each;
    SCOPED struct buf value = {0};
    for (size_t key = 0; key < end_table_of(engine)->key_count; key++) {
        buf_clear(&value);
        const enum err err = memory_get(engine, FACT_OVERRULED, key_of(hash, engine, key, form), &value);
        if (err != OK && err != ERR_NOT_FOUND) (void)store_read_note(engine->store, err);
        if (err == OK && overruling_read(&each, bytes_of_buf(&value)) && each.at_ms > latest.at_ms) latest = each;
    }
    return latest;
}

/* Records that `later` has overruled the item's form. Without `later` the form counts again. */
static void form_put(struct engine *engine, const struct item *item, enum form kind, const struct item *later) {
    uint8_t form[HASH_BYTES], hash[END_HASH_BYTES];
    if (!form_hash(engine, form, item, kind)) return;
    const enum tlp most = kind == FORM_ENTRY ? TLP_RED : item->tlp;
    const struct overruling before = form_get(engine, form);
    struct overruling now = before;
    now.at_ms = MAX(engine_wall_ms(engine), before.at_ms + 1);
    if (later) now = (struct overruling){now.at_ms, later->modified_ms, lifetime_end_ms(later), (uint8_t)(most + 1)};
    if (!later && item->tlp >= before.labels) return;
    if (!later) now.labels = (uint8_t)(kind == FORM_ENTRY ? TLP_NONE : item->tlp);
    const struct bytes key = key_of(hash, engine, ends_key(engine, NULL), form);
    const enum err err = memory_put_record(engine, NULL, FACT_OVERRULED, key, overruling_schema(), &now);
    if (err != OK) engine_notice(engine, "a correction or stricter label cannot be recorded for later nodes: %s", err_text(err));
}

void overruled_note(struct engine *engine, const struct item *before, const struct item *item, bool row) {
    const bool corrects = correction_is(item->text) && !correction_is(before->text);
    const bool restricts = (row || item->modified_ms == before->modified_ms) && later_restricts(before, item);
    if (corrects || (restricts && !row)) form_put(engine, before, FORM_DATED, item);
    if (corrects || (restricts && row)) form_put(engine, before, FORM_ROW, item);
    if (correction_made_ms(item->text) != 0) form_put(engine, before, FORM_ENTRY, item);
}

void overruled_lift(struct engine *engine, const struct item *item, unsigned flags) {
    if (memory_count(engine, FACT_OVERRULED) == 0) return;
    form_put(engine, item, flags & CONTROL_ITEM_GENERATED ? FORM_ROW : FORM_DATED, NULL);
    if ((flags & CONTROL_ITEM_CONVERTED) && correction_made_ms(item->text) == 0) form_put(engine, item, FORM_ENTRY, NULL);
}

/* For a version that this node does not have: is that because it came before this node? Otherwise it has ended, and its source may
   bring the object back. */
static bool was_missed(struct engine *engine, const struct item *input, const struct overruling *later) {
    const struct version version = {.modified_ms = later->modified_ms, .written_ms = later->at_ms};
    uint8_t author[AGENCY_ID_BYTES];
    struct page_head first;
    if (later->over_ms != 0 && later->over_ms <= engine_wall_ms(engine)) return false;
    if (store_page_head(engine->store, 1, &first) == OK && first.added_us / 1000 < later->at_ms) return false;
    kept_author(author, engine, input);
    return !standing_ended(ends_of(engine, (struct object_name){author, input->id}), &version);
}

static bool form_overruled(struct engine *engine, const struct item *input, enum form kind, bool held) {
    uint8_t form[HASH_BYTES];
    if (!form_hash(engine, form, input, kind)) return false;
    const struct overruling later = form_get(engine, form);
    return input->tlp < later.labels && (held || was_missed(engine, input, &later));
}

bool overruled(struct engine *engine, const struct item *input, unsigned flags, bool held) {
    if (memory_count(engine, FACT_OVERRULED) == 0 || gossip_agency(engine->gossip, 0)->node_count == 1) return false;
    return form_overruled(engine, input, flags & CONTROL_ITEM_GENERATED ? FORM_ROW : FORM_DATED, held) ||
           ((flags & CONTROL_ITEM_CONVERTED) && form_overruled(engine, input, FORM_ENTRY, held));
}

bool overruled_entry(struct engine *engine, const struct item *input, unsigned flags) {
    return (flags & CONTROL_ITEM_CONVERTED) && memory_count(engine, FACT_OVERRULED) > 0 &&
           form_overruled(engine, input, FORM_ENTRY, true);
}
