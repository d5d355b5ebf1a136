#include "node/engine/holdings/objects/roll.h"

#include "node/engine/holdings/objects/value_labels.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/particular_terms.h"

#include <string.h>

#define LAYOUT_VERSION 2 /* raise it also when the hashes change */
#define PLACE_BITS     26
#define PLACE_MASK     ((1u << PLACE_BITS) - 1)
#define LABELS_AT      4
#define SPANS_AT       5
#define SPANS          (STORE_STRETCH_CURSORS / LABELMAP_SPAN)
#define MARKS_AT       (SPANS_AT + SPANS)
#define AHEAD_BYTES    64
static_assert((IDSET_PLACES - 1) >> PLACE_BITS == 0, "a mark has too few bits for an id");
static_assert((VALUE_LABELS_PLACES - 1) >> PLACE_BITS == 0, "a mark has too few bits for a value");

static uint32_t version(void) { return particular_terms_version() << 8 | LAYOUT_VERSION; }

void roll_begin(struct buf *roll) {
    static const uint8_t none[MARKS_AT - LABELS_AT];
    buf_put_u32(roll, version());
    buf_put(roll, bytes_of(none, sizeof none));
}

static void id_put(struct buf *roll, const struct engine *engine, struct bytes id) {
    buf_put_u32(roll, (uint32_t)store_id_mark(engine->store, id) & PLACE_MASK);
}

void roll_add(struct buf *roll, const struct engine *engine, const struct object_view *view) {
    struct item original;
    struct share_facts facts;
    const struct item *item = &view->item;
    if (roll->failed) return;
    roll->data[SPANS_AT + view->cursor % STORE_STRETCH_CURSORS / LABELMAP_SPAN] |= (uint8_t)(1u << item->tlp);
    id_put(roll, engine, item->id);
    if (bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK) {
        item = &original;
        id_put(roll, engine, item->id);
    }
    roll->data[LABELS_AT] |= (uint8_t)(1u << item->tlp);
    const bool foreign = item == &original || memcmp(view->head.agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
    for (size_t i = 0; item->tlp > TLP_CLEAR && i < item->observable_count; i++) {
        uint32_t hashes[1 + VALUE_LABELS_HOST_HASHES] = {value_labels_hash(value_labels_of(engine), item->observables[i])};
        const bool host = foreign && value_labels_host_hashes(value_labels_of(engine), item->tlp, item->observables[i], hashes + 1);
        for (size_t k = 0; k <= (host ? VALUE_LABELS_HOST_HASHES : 0u); k++)
            buf_put_u32(roll, (uint32_t)item->tlp << PLACE_BITS | (hashes[k] & PLACE_MASK));
    }
}

static void marks_note(struct engine *engine, struct bytes roll) {
    for (size_t at = MARKS_AT; at + 4 <= roll.size; at += 4) {
        const uint32_t mark = get_be32(roll.data + at), label = mark >> PLACE_BITS;
        if (at + AHEAD_BYTES + 4 <= roll.size) idset_ahead(&engine->ids, get_be32(roll.data + at + AHEAD_BYTES));
        if (label == 0) idset_note(&engine->ids, mark);
        if (label != 0 && label <= TLP_RED) value_labels_set(value_labels_of(engine), (enum tlp)label, mark);
    }
}

bool roll_call(struct engine *engine, uint64_t stretch) {
    SCOPED struct buf roll = {0};
    const uint64_t first = stretch * STORE_STRETCH_CURSORS;
    const bool usable = store_stretch(engine->store, (struct stretch_part){stretch, ROLL_PART}, &roll) == OK &&
                        roll.size >= MARKS_AT && get_be32(roll.data) == version();
    if (usable) {
        struct value_labels *held = value_labels_of(engine);
        held->labels |= roll.data[LABELS_AT];
        held->valued |= roll.data[LABELS_AT];
        held->foreign |= roll.data[LABELS_AT]; /* a roll does not say whose they are */
        for (uint64_t span = 0; span < SPANS; span++)
            for (enum tlp tlp = TLP_NONE; tlp <= TLP_RED; tlp++)
                if (roll.data[SPANS_AT + span] >> tlp & 1) labelmap_note(&engine->labels, first + span * LABELMAP_SPAN, tlp);
        labelmap_known(&engine->labels, first, first + STORE_STRETCH_CURSORS);
        marks_note(engine, bytes_of_buf(&roll));
    }
    return usable;
}
