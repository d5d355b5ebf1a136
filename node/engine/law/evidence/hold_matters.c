/* Holds that need a person: one that keeps less than its order may ask for, and one whose reason has ended. */
#include "node/engine/law/evidence/evidence.h"

#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/holds/standing_holds.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/base/policy/group_word.h"

#define ORDERS_MAX 32 /* earlier orders that are told at a time */

static bool has_standing(const struct engine *engine, struct bytes order) {
    const struct standing_holds *holds = standing_holds_of(engine);
    for (size_t i = 0; i < holds->count; i++)
        if (bytes_equal(holds->rows[i].hold.order, order)) return true;
    return false;
}

static void earlier_tell(struct engine *engine, const struct matter_visitor *visitor, const struct hold *hold, uint64_t mark) {
    struct matter matter = {.source = secrecy_unknown(), .once = true, .since_ms = standing_holds_of(engine)->known_ms};
    struct object_view view;
    const struct group_known *group = object_view_newest(engine, &view, hold->id, NULL) == OK
                                          ? groups_find(engine, object_secrecy(engine, &view).group_id)
                                          : NULL;
    bool plain = hold->order.size < 100;
    for (size_t i = 0; i < hold->order.size; i++) plain &= hold->order.data[i] >= ' ' && hold->order.data[i] != '\'';
    const struct bytes order = plain ? hold->order : bytes_of_text("ORDER");
    matter_id(&matter, MATTER_HOLD, "%016llx", (unsigned long long)mark);
    matter_cause(
        &matter, "hold.earlier",
        "the order \"%.*s\" was entered under an earlier release, and keeps nothing that has come since. If it covers a whole "
        "group, case or filter, make it a standing hold",
        (int)order.size, (const char *)order.data);
    if (group)
        matter_command(&matter, "comity evidence hold --group %s --order '%.*s'", GROUP_WORD(engine, group), (int)order.size,
                       (const char *)order.data);
    else
        matter_command(&matter, "comity evidence list");
    visitor->visit(visitor->context, &matter);
}

static void earlier_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct records *rows = &recalls_of(engine)->holds;
    const uint64_t known_ms = standing_holds_of(engine)->known_ms;
    struct bytes told[ORDERS_MAX];
    uint8_t hash[HASH_BYTES];
    struct hold hold;
    for (size_t i = 0, count = 0; known_ms != 0 && i < rows->count && count < ORDERS_MAX; i++) {
        if (!hold_read(&hold, records_at(rows, i)) || hold.derived || hold.since_ms >= known_ms) continue;
        size_t at = 0;
        while (at < count && !bytes_equal(told[at], hold.order)) at++;
        if (at < count || has_standing(engine, hold.order)) continue;
        told[count++] = hold.order;
        hash_of(hash, "comity-hold-order", hold.order, bytes_of(NULL, 0));
        earlier_tell(engine, visitor, &hold, get_be64(hash));
    }
}

static void standing_tell(struct engine *engine, const struct matter_visitor *visitor, const struct standing_row *row) {
    struct matter matter = {.source = secrecy_unknown(), .since_ms = row->hold.since_ms};
    const enum err failure = row->failure != OK ? row->failure : row->objects.err;
    char name[STANDING_NAME_BYTES];
    standing_hold_name(name, row->id);
    matter_command(&matter, "comity evidence list");
    if (failure != OK) {
        matter.urgent = true;
        matter_id(&matter, MATTER_HOLD, "%s-failed", name + strlen(STANDING_PREFIX));
        matter_cause(&matter, "hold.failed", "the standing hold %s could not keep all that it covers: %s", name, err_text(failure));
    } else if (row->hold.request.size == INQUIRY_ID_BYTES && !inquiry_preservation_needed(engine, row->hold.request.data)) {
        matter_id(&matter, MATTER_HOLD, "%s-over", name + strlen(STANDING_PREFIX));
        matter_cause(
            &matter, "hold.over",
            "the preservation for which %s was set has ended, and no request to produce the data is open: release it, unless "
            "another order needs it",
            name);
        matter_command(&matter, "comity evidence release %s --reason 'the preservation has ended'", name);
    } else {
        return;
    }
    visitor->visit(visitor->context, &matter);
}

void hold_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct standing_holds *holds = standing_holds_of(engine);
    earlier_matters(engine, visitor);
    for (size_t i = 0; i < holds->count; i++) standing_tell(engine, visitor, &holds->rows[i]);
}
