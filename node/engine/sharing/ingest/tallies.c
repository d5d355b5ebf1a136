#include "crypto/units.h"
#include "node/base/hashtable.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/sharing/ingest/concerns.h"

#include "node/engine/holdings/objects/follow.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/blocking/neverblock.h"

#include <stdlib.h>

#define TURN_ITEMS 4096
/* most authors with counters of their own: enough for all agencies that can be pinned, and some that were pinned earlier */
#define AUTHORS_MAX (LIMIT_AGENCIES + 128)
#define GROUPS_MAX  1024
#define TYPES_MAX   (255 - TALLY_KIND_TYPES)
#define OTHERS      UINT16_MAX

struct row {
    uint64_t key;
    struct tally tally;
};

struct tallies {
    struct hashtable rows;
    uint32_t hour;
    struct follow counted;
    uint64_t first; /* the objects before this cursor were too old to be counted */
    uint64_t facts; /* the engine's facts_changes under which the objects with marks were counted */
    struct concerns concerns;
    uint8_t authors[AUTHORS_MAX][AGENCY_ID_BYTES], groups[GROUPS_MAX][HASH_BYTES];
    /* numbers of entries in `authors` and `groups`; author_last caches the index of the previous item's author, since most items
       have the same one */
    uint16_t author_count, group_count, author_last;
    char types[TYPES_MAX][ITEM_TYPE_BYTES_MAX + 1];
    uint8_t type_count, type_last;
    /* The encoded marks of the item that was counted last. The next fields hold that item's label, and the group and visibility
       derived from both. They serve as a cache, because all items of one file have the same marks. */
    struct buf marks;
    enum tlp marks_tlp;
    uint16_t marks_group;
    bool marks_withheld;
};

/* --- names as numbers --- */

static uint16_t author_of(struct tallies *tallies, const uint8_t *agency_id) {
    if (tallies->author_count > 0 && memcmp(tallies->authors[tallies->author_last], agency_id, AGENCY_ID_BYTES) == 0)
        return tallies->author_last;
    uint16_t at = 0;
    while (at < tallies->author_count && memcmp(tallies->authors[at], agency_id, AGENCY_ID_BYTES) != 0) at++;
    if (at == AUTHORS_MAX) return OTHERS;
    if (at == tallies->author_count) memcpy(tallies->authors[tallies->author_count++], agency_id, AGENCY_ID_BYTES);
    return tallies->author_last = at;
}

static uint16_t group_of(struct tallies *tallies, struct bytes id) {
    uint16_t at = 0;
    if (id.size != HASH_BYTES) return 0;
    while (at < tallies->group_count && memcmp(tallies->groups[at], id.data, HASH_BYTES) != 0) at++;
    if (at == GROUPS_MAX) return OTHERS;
    if (at == tallies->group_count) memcpy(tallies->groups[tallies->group_count++], id.data, HASH_BYTES);
    return (uint16_t)(at + 1);
}

static uint8_t kind_of(struct tallies *tallies, const struct item *item) {
    if (item->observable_count > 0) return (uint8_t)item->observables[0].kind;
    if (tallies->type_count > 0 && bytes_equal_text(item->type, tallies->types[tallies->type_last]))
        return (uint8_t)(TALLY_KIND_TYPES + tallies->type_last);
    uint8_t at = 0;
    while (at < tallies->type_count && !bytes_equal_text(item->type, tallies->types[at])) at++;
    if (at == TYPES_MAX) return (uint8_t)(TALLY_KIND_TYPES + at - 1);
    if (at == tallies->type_count) memcpy(tallies->types[tallies->type_count++], item->type.data, item->type.size);
    tallies->type_last = at;
    return (uint8_t)(TALLY_KIND_TYPES + at);
}

const uint8_t *tallies_author(const struct engine *engine, uint16_t author) {
    return author == OTHERS ? NULL : tallies_of(engine)->authors[author];
}

struct secrecy tallies_secrecy(const struct engine *engine, const struct tally *tally) {
    const struct tallies *tallies = tallies_of(engine);
    struct secrecy secrecy = {.tlp = (enum tlp)tally->tlp, .closed = tally->withheld ? 1u << POLICY_CONSOLE : 0};
    secrecy.any_group = tally->group > tallies->group_count;
    if (tally->group > 0 && !secrecy.any_group) memcpy(secrecy.group_id, tallies->groups[tally->group - 1], HASH_BYTES);
    return secrecy;
}

const char *tallies_kind(const struct engine *engine, uint8_t kind) {
    const char *name = kind < TALLY_KIND_TYPES ? observable_kind_name((enum observable_kind)kind)
                                               : tallies_of(engine)->types[kind - TALLY_KIND_TYPES];
    return name ? name : "value";
}

/* --- the table --- */

/* All but the count. The hours of the rows differ by far less than the 2^20 that fit. */
static uint64_t key_of(const struct tally *tally) {
    return (uint64_t)tally->hour << 44 | (uint64_t)tally->author << 28 | (uint64_t)tally->group << 12 | (uint64_t)tally->kind << 4 |
           (uint64_t)tally->tlp << 1 | tally->withheld;
}

static bool counts(const struct tallies *tallies, const struct row *row) {
    return row->tally.count > 0 && row->tally.hour + TALLIES_HOURS > tallies->hour;
}

static void old_rows_drop(struct tallies *tallies) {
    for (size_t at = 0; at < tallies->rows.capacity; at++)
        for (struct row *row; (row = hashtable_at(&tallies->rows, at)) && !counts(tallies, row);)
            hashtable_remove(&tallies->rows, row);
}

static void row_add(struct tallies *tallies, const struct tally *tally) {
    struct tally sum = *tally;
    if (tallies->rows.count >= TALLIES_ROWS_MAX) sum.author = OTHERS;
    struct row *row = hashtable_put(&tallies->rows, sizeof *row, key_of(&sum));
    if (!row) return; /* out of memory: the items are not counted */
    sum.count += row->tally.count;
    row->tally = sum;
}

static void row_take(struct tallies *tallies, const struct tally *tally) {
    for (int i = 0; i < 4; i++) {
        struct tally key = *tally;
        key.withheld ^= i & 1;
        if (i & 2) key.author = OTHERS;
        struct row *row = hashtable_find(&tallies->rows, key_of(&key));
        if (!row || row->tally.count == 0) continue;
        row->tally.count--;
        return;
    }
}

/* --- items --- */

/* Sets in `out` the group that the item's marks name, and whether those marks hide the item from the console. */
static void marks_read_of(struct engine *engine, const struct object_view *view, struct tally *out) {
    struct marks marks;
    struct sight sight;
    struct tallies *tallies = tallies_of(engine);
    const struct item *item = &view->item;
    if (item->marks.size == 0) return;
    if (!bytes_equal(item->marks, bytes_of_buf(&tallies->marks)) || tallies->marks_tlp != item->tlp) {
        buf_clear(&tallies->marks);
        buf_put(&tallies->marks, item->marks);
        tallies->marks_tlp = item->tlp;
        tallies->marks_group = marks_decode(&marks, item->marks) == OK ? group_of(tallies, marks.group) : OTHERS;
        sight_open(&sight, engine, POLICY_CONSOLE, SIGHT_ALL_LABELS, NULL);
        tallies->marks_withheld = !sight_allows(&sight, view);
    }
    out->group = tallies->marks_group;
    out->withheld = tallies->marks_withheld;
}

/* False: the item is not counted. */
static bool tally_of(struct engine *engine, const struct object_view *view, struct tally *out) {
    struct tallies *tallies = tallies_of(engine);
    if (statement_is(view->item.type) || owed_is_copy(engine, view->cursor)) return false;
    *out = (struct tally){.hour = (uint32_t)(view->head.arrived_ms / HOUR_MS),
                          .author = author_of(tallies, view->author),
                          .kind = kind_of(tallies, &view->item),
                          .tlp = (uint8_t)view->item.tlp,
                          .count = 1};
    marks_read_of(engine, view, out);
    return true;
}

void tallies_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct tallies *tallies = tallies_of(engine);
    struct tally tally;
    (void)batch;
    if (!tallies || object->cursor < tallies->first || object->cursor > tallies->counted.after) return;
    const struct object_view view = {
        .head = *object->head, .cursor = object->cursor, .author = object->author, .item = *object->item};
    concerns_withdrawn(&tallies->concerns, object->cursor);
    if (tally_of(engine, &view, &tally)) row_take(tallies, &tally);
}

/* --- following the store --- */

static void count_anew(struct engine *engine, struct tallies *tallies) {
    const uint64_t now_ms = engine_wall_ms(engine), period_ms = TALLIES_HOURS * (uint64_t)HOUR_MS;
    hashtable_clear(&tallies->rows);
    buf_clear(&tallies->marks);
    concerns_free(&tallies->concerns);
    tallies->concerns.stamp = concerns_stamp(engine);
    tallies->counted = (struct follow){0};
    if (now_ms > period_ms && store_cursor_at(engine->store, (now_ms - period_ms) * 1000, &tallies->counted.after) != OK)
        tallies->counted.after = 0;
    tallies->first = tallies->counted.after + 1;
}

bool tallies_begin(struct engine *engine) {
    if (tallies_of(engine)) return true;
    struct tallies *tallies = calloc(1, sizeof *tallies);
    if (!tallies) return false;
    tallies->hour = (uint32_t)(engine_wall_ms(engine) / HOUR_MS);
    count_anew(engine, tallies);
    tallies_set(engine, tallies);
    return true;
}

enum err tallies_load(struct engine *engine) {
    const struct users *users = accounts_users(engine);
    return !users || users->count == 0 || tallies_begin(engine) ? OK : ERR_MEMORY;
}

void tallies_free(struct engine *engine) {
    if (!tallies_of(engine)) return;
    buf_free(&tallies_of(engine)->marks);
    concerns_free(&tallies_of(engine)->concerns);
    hashtable_free(&tallies_of(engine)->rows);
    free(tallies_of(engine));
    tallies_set(engine, NULL);
}

/* While a removal is being written, the pages still show what it removes. */
bool tallies_busy(const struct engine *engine) {
    const struct tallies *tallies = tallies_of(engine);
    return tallies && follow_behind(engine, &tallies->counted) && !recalls_of(engine)->writing;
}

void tallies_work(struct engine *engine) {
    struct tallies *tallies = tallies_of(engine);
    struct object_view view;
    struct tally tally;
    if (!tallies) return;
    uint32_t hour = (uint32_t)(engine_wall_ms(engine) / HOUR_MS);
    if (hour != tallies->hour) {
        tallies->hour = hour;
        old_rows_drop(tallies);
    }
    if (follow_mended(engine, &tallies->counted) || tallies->concerns.stamp != concerns_stamp(engine) ||
        (tallies->marks.size > 0 && tallies->facts != engine->facts_changes))
        count_anew(engine, tallies);
    tallies->facts = engine->facts_changes;
    if (!tallies_busy(engine)) return;
    struct walk walk = follow_walk(engine, &tallies->counted, WALK_UNVERIFIED);
    walk.items_max = TURN_ITEMS;
    while (walk_next(&walk, &view)) {
        if (!tally_of(engine, &view, &tally)) continue;
        row_add(tallies, &tally);
        if (memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) != 0)
            concerns_note(engine, &tallies->concerns, &tally, view.cursor, view.head.arrived_ms, &view.item);
    }
    follow_end(&tallies->counted, &walk);
}

const struct concerns *tallies_concerns(const struct engine *engine) { return &tallies_of(engine)->concerns; }

void tallies_each(struct engine *engine, tally_visit *visit, void *context) {
    const struct tallies *tallies = tallies_of(engine);
    (void)store_read_note(engine->store, tallies->counted.err);
    for (const struct row *row = NULL; (row = hashtable_each(&tallies->rows, row));)
        if (counts(tallies, row)) visit(context, &row->tally);
}
