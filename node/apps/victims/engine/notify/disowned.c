#include "node/apps/victims/engine/notify/disowned.h"

#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

struct changed {
    uint64_t key;
    struct row_mark mark;
};

uint64_t disowned_key(const struct engine *engine, const uint8_t *sender, const uint8_t *member, uint64_t host) {
    uint8_t facts[8 + 2 * AGENCY_ID_BYTES];
    put_be64(facts, host);
    memcpy(facts + 8, sender, AGENCY_ID_BYTES);
    memcpy(facts + 8 + AGENCY_ID_BYTES, member, AGENCY_ID_BYTES);
    return store_id_mark(engine->store, bytes_of(facts, sizeof facts)) | 1;
}

enum err disowning_get(const struct disowning *disowning, struct engine *engine, uint64_t key, struct row_mark *out) {
    const struct changed *changed = hashtable_find(&disowning->changed, key);
    uint64_t numbers[3] = {0};
    const enum err err = changed || !finding_index_of(engine)->disowned
                             ? OK
                             : rows_get_numbers(engine->store, ROW_KEY(ROW_DISOWNED, key), numbers, 3, NULL);
    *out = changed ? changed->mark : row_mark_of(numbers[1], (uint8_t)numbers[2]);
    if (out->at_ms + DISOWNED_MS < engine_wall_ms(engine)) *out = (struct row_mark){0};
    return err;
}

enum err disowned_lacks(struct engine *engine, const uint8_t *member, const struct finding *row) {
    const uint64_t key = disowned_key(engine, engine->agency_id, member, finding_term_host(engine, finding_host(row)));
    struct row_mark said;
    const enum err err = disowning_get(&(struct disowning){0}, engine, key, &said);
    return err == OK && said.state == FINDING_NOT_OURS ? ERR_EXISTS : err;
}

enum err disowning_note(struct disowning *disowning, struct engine *engine, uint64_t key, struct row_mark mark) {
    struct row_mark said;
    if (mark.state == FINDING_UNSAID) return OK;
    const enum err err = disowning_get(disowning, engine, key, &said);
    if (err != OK || mark.at_ms <= said.at_ms || (mark.state == FINDING_HANDLED && said.state != FINDING_NOT_OURS)) return err;
    struct changed *changed = hashtable_put(&disowning->changed, sizeof *changed, key);
    if (changed) changed->mark = mark;
    finding_index_of(engine)->disowned = true;
    return changed ? OK : ERR_MEMORY;
}

void disowning_end(struct disowning *disowning, struct store_batch *batch) {
    for (const struct changed *each = NULL; (each = hashtable_each(&disowning->changed, each));) {
        const uint64_t at_ms = each->mark.at_ms, numbers[] = {at_ms + DISOWNED_MS, at_ms, each->mark.state};
        rows_put_numbers(batch, ROW_KEY(ROW_DISOWNED, each->key), numbers, 3);
    }
    hashtable_free(&disowning->changed);
}
