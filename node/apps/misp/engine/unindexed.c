#include "node/apps/misp/engine/unindexed.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/misp/misp_back.h"
#include "node/formats/text/input.h"

#include <sys/param.h>

#define STEP_ITEMS 16384
#define KEY_BYTES  256

void unindexed_free(struct engine *engine) { multimap_free(&unindexed_of(engine)->cursors); }

uint64_t unindexed_key(struct bytes value) {
    uint8_t room[KEY_BYTES];
    return hashtable_hash(bytes_lowered(room, bytes_of(value.data, MIN(value.size, sizeof room))));
}

static uint64_t misp_where(const void *, struct key_index keys) { return substring_where(keys, bytes_of_text(MISP_EXTENSION)); }

static bool lacks_index(const struct item *item) {
    if (bytes_equal_text(item->type, "x-misp-attribute")) return true;
    for (size_t i = 0; i < item->observable_count; i++)
        if (item->observables[i].kind != OBSERVABLE_TEXT) return false;
    return bytes_equal_text(item->type, "observed-data");
}

/* A composite value is also found by either half. */
static bool value_add(struct multimap *cursors, const struct misp_back *back, uint64_t cursor) {
    struct bytes second = back->value;
    const struct bytes first = fields_split(&second, '|');
    return multimap_add(cursors, unindexed_key(back->value), cursor) &&
           (second.size == 0 ||
            (multimap_add(cursors, unindexed_key(first), cursor) && multimap_add(cursors, unindexed_key(second), cursor)));
}

enum err unindexed_read(struct engine *engine, bool *whole) {
    static char types[][ITEM_TYPE_BYTES_MAX + 1] = {"x-misp-attribute", "observed-data"};
    struct unindexed *texts = unindexed_of(engine);
    *whole = texts->after + 1 >= store_cursor_end(engine->store);
    if (*whole) return OK;
    struct walk walk = {.engine = engine,
                        .depth = WALK_UNVERIFIED,
                        .after = texts->after,
                        .before = store_cursor_end(engine->store),
                        .past_damage = true,
                        .items_max = STEP_ITEMS};
    struct plan plan = {.types = types, .type_count = countof(types), .where = misp_where};
    struct misp_back_reader *reader = misp_back_new();
    struct object_view view;
    bool good = reader != NULL;
    plan_walk(&plan, &walk);
    while (good && walk_next(&walk, &view)) {
        const struct misp_back *back = lacks_index(&view.item) ? misp_back_read(reader, &view.item) : NULL;
        good = !back || value_add(&texts->cursors, back, view.cursor);
    }
    walk_leave(&walk);
    plan_free(&plan);
    misp_back_free(reader);
    if (good) texts->after = walk.done ? walk.before - 1 : walk.after;
    *whole = walk.done;
    return good ? OK : ERR_MEMORY;
}
