#include "node/engine/sharing/passing/corrected.h"

#include "node/engine/holdings/objects/later.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/restated.h"

void corrected_find(struct engine *engine, struct stored_versions stored, const uint8_t author[static AGENCY_ID_BYTES],
                    const uint8_t *group_id, uint64_t before_ms, struct corrected *out) {
    out->modified_ms = out->cursor = 0;
    for (size_t i = stored.count; i-- > 0;) {
        const struct stored_version *each = &stored.list[i];
        struct bytes encoded;
        struct page_head head;
        struct item item;
        if (each->version.passed_on || each->version.modified_ms >= before_ms) continue;
        if (memcmp(each->author, author, AGENCY_ID_BYTES) != 0) continue;
        if (group_id && (!each->grouped || memcmp(each->group_id, group_id, HASH_BYTES) != 0)) continue;
        const bool read = store_item(engine->store, each->cursor, &head, &item, &encoded) == OK;
        if (read) *out = (struct corrected){0, each->cursor, head, item};
        if (read && correction_is(item.text)) continue;
        out->modified_ms = each->version.modified_ms;
        return;
    }
}

/* A form that the corrected version has made stricter was for readers who have lost the object since. */
bool corrected_in_form(const struct item *corrected, const struct item *form) {
    return form->modified_ms == corrected->modified_ms && restated_same(form->text, corrected->text, false) &&
           !later_restricts(form, corrected);
}
