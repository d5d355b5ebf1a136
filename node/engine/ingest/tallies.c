#include "node/engine/blocking/sight.h"
#include "node/engine/ingest/concerns.h"

#include "node/engine/objects/follow.h"
#include "node/engine/policy/accounts.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/publish/outbox.h"
#include "node/engine/blocking/neverblock.h"

#include <stdlib.h>

#define HOUR_MS    3600000u
#define TURN_ITEMS 4096
/* most authors with counters of their own: enough for all agencies that can be pinned, and some that were pinned earlier */
#define AUTHORS_MAX 1100
#define GROUPS_MAX  1024
#define TYPES_MAX   (255 - TALLY_KIND_TYPES)
#define OTHERS      UINT16_MAX
#define ROWS_FIRST  1024

struct tallies {
    struct tally *rows; /* the counters of arrived objects, in a hash table with linear probing */
    uint32_t capacity, used, hour;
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

static bool same(const struct tally *a, const struct tally *b) {
    return a->hour == b->hour && a->author == b->author && a->group == b->group && a->kind == b->kind && a->tlp == b->tlp &&
           a->withheld == b->withheld;
}

static uint32_t place_of(const struct tallies *tallies, const struct tally *key) {
    uint64_t word = (uint64_t)key->hour << 32 | (uint64_t)key->author << 16 | (uint64_t)key->kind << 8 | (uint64_t)key->tlp << 1 |
                    key->withheld;
    word = (word ^ (uint64_t)key->group << 20) * 0x9e3779b97f4a7c15u;
    uint32_t at = (uint32_t)(word >> 32) & (tallies->capacity - 1);
    while (tallies->rows[at].hour != 0 && !same(&tallies->rows[at], key)) at = (at + 1) & (tallies->capacity - 1);
    return at;
}

/* Rebuilds the hash table of counters with room for more rows, and drops the counters of hours that are too old. */
static bool table_again(struct tallies *tallies) {
    struct tally *before = tallies->rows;
    uint32_t count = tallies->capacity, live = 0;
    for (uint32_t i = 0; i < count; i++) live += before[i].count > 0 && before[i].hour + TALLIES_HOURS > tallies->hour;
    uint32_t capacity = ROWS_FIRST;
    while (capacity < 3 * live) capacity *= 2;
    struct tally *rows = calloc(capacity, sizeof *rows);
    if (!rows) return false;
    tallies->rows = rows;
    tallies->capacity = capacity;
    tallies->used = live;
    for (uint32_t i = 0; i < count; i++)
        if (before[i].count > 0 && before[i].hour + TALLIES_HOURS > tallies->hour) rows[place_of(tallies, &before[i])] = before[i];
    free(before);
    return true;
}

static void row_add(struct tallies *tallies, const struct tally *tally) {
    struct tally key = *tally;
    if (tallies->used >= TALLIES_ROWS_MAX) key.author = OTHERS;
    uint32_t at = place_of(tallies, &key);
    if (tallies->rows[at].hour == 0) {
        if (4 * (tallies->used + 1) > 3 * tallies->capacity) {
            if (!table_again(tallies)) return; /* out of memory: the items are not counted */
            at = place_of(tallies, &key);
        }
        tallies->rows[at] = key;
        tallies->rows[at].count = 0;
        tallies->used++;
    }
    tallies->rows[at].count += tally->count;
}

/* Subtracts a withdrawn item from its counter. Tries up to four counters, because the item may have been counted with the opposite
   `withheld` flag (if the policy has changed) or under "other authors" (if the table was full). */
static void row_take(struct tallies *tallies, const struct tally *tally) {
    for (int i = 0; i < 4; i++) {
        struct tally key = *tally;
        key.withheld ^= i & 1;
        if (i & 2) key.author = OTHERS;
        struct tally *row = &tallies->rows[place_of(tallies, &key)];
        if (row->hour == 0 || row->count == 0) continue;
        row->count--;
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
    memset(tallies->rows, 0, tallies->capacity * sizeof *tallies->rows);
    tallies->used = 0;
    buf_clear(&tallies->marks);
    concerns_free(&tallies->concerns);
    tallies->concerns.stamp = neverblock_of(engine)->stamp;
    tallies->counted = (struct follow){0};
    if (now_ms > period_ms && store_cursor_at(engine->store, (now_ms - period_ms) * 1000, &tallies->counted.after) != OK)
        tallies->counted.after = 0;
    tallies->first = tallies->counted.after + 1;
}

bool tallies_begin(struct engine *engine) {
    if (tallies_of(engine)) return true;
    struct tallies *tallies = calloc(1, sizeof *tallies);
    if (tallies) tallies->rows = calloc(ROWS_FIRST, sizeof *tallies->rows);
    if (!tallies || !tallies->rows) {
        free(tallies);
        return false;
    }
    tallies->capacity = ROWS_FIRST;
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
    free(tallies_of(engine)->rows);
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
        if (!table_again(tallies)) engine_notice(engine, "out of memory for the console's counts");
    }
    if (follow_mended(engine, &tallies->counted) || tallies->concerns.stamp != neverblock_of(engine)->stamp ||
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
    for (uint32_t i = 0; i < tallies->capacity; i++)
        if (tallies->rows[i].count > 0 && tallies->rows[i].hour + TALLIES_HOURS > tallies->hour) visit(context, &tallies->rows[i]);
}
