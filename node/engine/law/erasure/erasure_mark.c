/* The mark that stands for a thing in a preview of an erasure. */
#include "node/engine/holdings/own_records/case_rows.h"
#include "node/engine/law/erasure/erase.h"
#include "node/engine/base/runtime/runtime.h"

void erasure_mark(uint8_t out[static ERASURE_MARK_BYTES], const struct engine *engine, const struct erasure_thing *thing) {
    uint8_t place[HASH_BYTES], hash[HASH_BYTES];
    if (thing->row)
        hash_of(place, "comity-erasure", bytes_of(thing->row->case_id, CASE_ID_BYTES), bytes_of(thing->row->key, CASE_KEY_BYTES));
    else
        hash_of(place, "comity-erasure", bytes_of(thing->author, AGENCY_ID_BYTES), thing->item->id);
    hash_of(hash, "comity-erasure", bytes_of(place, sizeof place), thing->row ? thing->row->body : thing->item->text);
    put_be64(out, store_id_mark(engine->store, bytes_of(hash, sizeof hash)));
}
