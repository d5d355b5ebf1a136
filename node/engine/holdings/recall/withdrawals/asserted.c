#include "node/engine/holdings/recall/withdrawals/asserted.h"

#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/runtime/records.h"

#include <string.h>

#define VALUES_MAX 8 /* most values of a withdrawn object that are looked up to see whether another agency still reports them */
/* for each value of a withdrawn object: most stored objects that are checked to see whether another agency still reports the
   value */
#define HITS_MAX 32

static bool has_value(const struct item *item, struct observable asked) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (item->observables[i].kind == asked.kind && bytes_equal(item->observables[i].value, asked.value)) return true;
    return false;
}

static bool grouped(const struct item *item) {
    struct marks marks;
    return item->marks.size > 0 && (marks_decode(&marks, item->marks) != OK || marks.group.size > 0);
}

/* Returns the exits, as bits, that may show the stored object at `cursor`, if it has another author than `author` (null: any) and
   the value `asked` (null: the id of the withdrawn object `gone`). Otherwise returns 0. */
static unsigned exits_at(struct engine *engine, uint64_t cursor, const struct item *gone, const struct observable *asked,
                         const uint8_t *author) {
    struct object_view other;
    if (object_view_at(engine, &other, cursor) != OK || (author && memcmp(other.author, author, AGENCY_ID_BYTES) == 0)) return 0;
    if (asked ? !has_value(&other.item, *asked) : !bytes_equal(other.item.id, gone->id)) return 0;
    if (statement_is(other.item.type) || other.item.tlp > gone->tlp || grouped(&other.item)) return 0;
    if (lifetime_over_here(engine, &other.head, &other.item, engine_wall_ms(engine))) return 0;
    return tombstones_exits(engine, &other.head, &other.item, other.author,
                            other.via && other.facts.permitted ? &other.facts.grant : NULL);
}

static bool has_left(struct engine *engine, const struct item *item, const uint8_t *author) {
    const struct ends ends = ends_of(engine, (struct object_name){author, item->id});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].kind != END_LEFT) return false;
    return ends.count > 0;
}

unsigned asserted_exits(struct engine *engine, uint64_t cursor, const struct item *item, const uint8_t *author) {
    uint64_t cursors[HITS_MAX];
    unsigned exits = 0;
    if (!engine->gossip) return 0;                     /* without the gossip core we cannot tell which authors are trusted */
    if (has_left(engine, item, author)) author = NULL; /* its author's other lists count too */
    size_t count = store_find_id(engine->store, item->id, cursors, HITS_MAX);
    for (size_t i = 0; i < count; i++)
        if (cursors[i] != cursor) exits |= exits_at(engine, cursors[i], item, NULL, author);
    for (size_t value = 0; value < item->observable_count && value < VALUES_MAX; value++) {
        count = store_find_value(engine->store, item->observables[value], cursors, HITS_MAX);
        for (size_t i = 0; i < count; i++)
            if (cursors[i] != cursor) exits |= exits_at(engine, cursors[i], item, &item->observables[value], author);
    }
    return exits;
}
