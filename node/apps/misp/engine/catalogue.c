#include "node/apps/misp/engine/catalogue.h"

#include "crypto/bisect.h"
#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/apps/misp/engine/search_terms.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define EXPORTS_MAX 16 /* the most MISP catalogues kept for export commands; a further one replaces the least recently used */
#define SWEEP_MS    (DAY_SECONDS * 1000)

SCHEMA_SHORT(misp_row, 11, NULL, FIXED(uuid), FIXED_OR_EMPTY(object), UINT(cursor), UINT(first), UINT(report), UINT(changed_s),
             UINT(bytes), UINT(index, 0, ITEM_OBSERVABLES_MAX - 1), UINT(tlp, 0, TLP_RED), UINT(labels_before), BITS(to_ids, stale),
             UINT(kinds), UINT(got.item), UINT(got.ways), UINT(outdated.item), UINT(outdated.ways), UINT(got.report),
             UINT(outdated.report));
SCHEMA_WITH(misp_head, 24, NULL, FIXED(uuid), FIXED_OR_EMPTY(extends), FIXED(author),
            UINT(kind, MISP_EVENT_ORIGINAL, MISP_EVENT_RELEASED), UINT(part), UINT(number), UINT(arrived_s), UINT(made_s),
            UINT(changed_s), UINT(source_s), UINT(top), UINT(due_s), UINT(touched_from), UINT(touched_to), UINT(tlp, 0, TLP_RED),
            UINT(labels_before), UINT(labels_ever), BITS(grouped_ever, stale), UINT(labels), UINT(bytes), UINT(cursor_low),
            UINT(cursor_high), UINT(sample), UINT(prune_s), UINT(listed_s), BITS(fetched, outdated));
SCHEMA_WITH(misp_catalogue_state, 10, NULL, UINT(cursor), UINT(tombstone), UINT(terms), UINT(again), UINT(again_end),
            UINT(compared_s), UINT(changed_s), UINT(used_s), UINT(events), BOOL(of_export), UINT(listed_s), UINT(guest));

static uint64_t now_s(const struct engine *engine) { return engine_wall_ms(engine) / 1000; }

static void *failed(struct misp_catalogue *catalogue, enum err err) {
    if (catalogue->err == OK) catalogue->err = err;
    return NULL;
}

uint64_t catalogue_stamp(const struct engine *engine, const struct misp_catalogue *catalogue) {
    const uint64_t least = catalogue->state.changed_s + (catalogue->state.changed_s <= catalogue->shown_s);
    return now_s(engine) > least ? now_s(engine) : least;
}

/* --- events --- */

/* Binary search: returns the index at which this UUID is, or belongs, among the MISP catalogue's events sorted by UUID. */
static size_t uuid_place(const struct misp_catalogue *catalogue, const uint8_t *uuid) {
    return BISECT(i, 0, catalogue->count, memcmp(catalogue->by_uuid[i]->uuid, uuid, UUID_BYTES) < 0);
}

uint64_t catalogue_event_due_s(const struct misp_head *event) {
    if (event->stale || event->touched_to != 0) return 0;
    return MIN(event->due_s != 0 ? event->due_s : UINT64_MAX, event->prune_s != 0 ? event->prune_s : UINT64_MAX);
}

const struct misp_overview *catalogue_overview(struct misp_catalogue *catalogue) {
    struct misp_overview *overview = &catalogue->overview;
    if (overview->known) return overview;
    free(overview->spans);
    *overview =
        (struct misp_overview){.known = true, .due_s = UINT64_MAX, .spans = calloc(catalogue->count + 1, sizeof *overview->spans)};
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct misp_head *event = catalogue->heads[i];
        overview->due_s = MIN(overview->due_s, catalogue_event_due_s(event));
        if (overview->spans) overview->spans[i] = (struct misp_cursors){event->cursor_low, event->cursor_high};
    }
    return overview;
}

struct misp_head *catalogue_event(const struct misp_catalogue *catalogue, const uint8_t uuid[static UUID_BYTES]) {
    const size_t at = uuid_place(catalogue, uuid);
    return at < catalogue->count && memcmp(catalogue->by_uuid[at]->uuid, uuid, UUID_BYTES) == 0 ? catalogue->by_uuid[at] : NULL;
}

size_t catalogue_after(const struct misp_catalogue *catalogue, uint64_t number) {
    return BISECT(i, 0, catalogue->count, catalogue->heads[i]->number <= number);
}

/* Appends a copy of the event to the catalogue's arrays `heads` and `by_uuid`, and returns the copy; null: out of memory. */
static struct misp_head *head_keep(struct misp_catalogue *catalogue, const struct misp_head *event) {
    struct misp_head **heads = array_room(catalogue->heads, catalogue->count, &catalogue->room, sizeof(void *));
    struct misp_head **by_uuid = array_room(catalogue->by_uuid, catalogue->count, &catalogue->by_uuid_room, sizeof(void *));
    if (heads) catalogue->heads = heads;
    if (by_uuid) catalogue->by_uuid = by_uuid;
    struct misp_head *kept = heads && by_uuid ? malloc(sizeof *kept) : NULL;
    if (!kept) return failed(catalogue, ERR_MEMORY);
    *kept = *event;
    catalogue->cursor_top = MAX(catalogue->cursor_top, event->cursor_high);
    heads[catalogue->count] = by_uuid[catalogue->count] = kept;
    catalogue->count++;
    return kept;
}

struct misp_head *catalogue_event_add(struct misp_catalogue *catalogue, const struct misp_head *event) {
    const size_t at = uuid_place(catalogue, event->uuid);
    struct misp_head *kept = head_keep(catalogue, event);
    if (!kept) return NULL;
    memmove(&catalogue->by_uuid[at + 1], &catalogue->by_uuid[at], (catalogue->count - 1 - at) * sizeof(void *));
    catalogue->by_uuid[at] = kept;
    kept->number = ++catalogue->state.events;
    kept->rows = calloc(1, sizeof *kept->rows);
    kept->rows_changed = true;
    catalogue_event_changed(catalogue, kept);
    return kept->rows ? kept : failed(catalogue, ERR_MEMORY);
}

void catalogue_event_changed(struct misp_catalogue *catalogue, struct misp_head *event) {
    if (event->listed) return;
    struct misp_head **grown = array_room(catalogue->listed, catalogue->listed_count, &catalogue->listed_room, sizeof(void *));
    if (!grown) {
        failed(catalogue, ERR_MEMORY);
        return;
    }
    catalogue->listed = grown;
    catalogue->listed[catalogue->listed_count++] = event;
    event->listed = true;
}

/* Frees the attribute rows and the cached JSON that were loaded into memory for a MISP event. */
static void head_close(struct misp_head *event) {
    if (event->rows) {
        free(event->rows->list);
        hashtable_free(&event->rows->by_name);
    }
    free(event->rows);
    buf_free(&event->facts);
    buf_free(&event->tags);
    buf_free(&event->api_tags);
    event->rows = NULL;
    event->listed = event->rows_changed = false;
}

static void head_free(struct misp_head *event) {
    head_close(event);
    free(event);
}

/* --- rows --- */

/* Passes over a row without decoding it, and returns its cursor. Behind its two UUIDs a row has only numbers. */
static uint64_t row_pass(struct pack_reader *reader) {
    const uint32_t fields = pack_read_array(reader);
    (void)pack_read_bin(reader);
    (void)pack_read_bin(reader);
    const uint64_t cursor = pack_read_uint(reader);
    for (uint32_t i = 3; i < fields && !pack_failed(reader); i++) (void)pack_read_uint(reader);
    return cursor;
}

enum err catalogue_rows_read(struct engine *engine, const struct misp_catalogue *catalogue, const struct misp_head *event,
                             const struct found *among, struct misp_rows *out) {
    SCOPED struct buf value = {0};
    *out = (struct misp_rows){0};
    enum err err = rows_need(engine->store, ROW_KEY(ROW_MISP_ROWS, catalogue->view.key, event->number), &value);
    size_t at = 0;
    for (struct cursor rest = cursor_of(bytes_of_buf(&value)); err == OK && rest.left > 0;) {
        struct pack_reader reader = pack_reader_of(bytes_of(rest.at, rest.left)), passing = reader;
        const uint64_t cursor = among ? row_pass(&passing) : 0;
        /* Rows mostly ascend, so the place among the wanted cursors seldom moves. */
        if (among && ((at > 0 && among->cursors[at - 1] >= cursor) || (at < among->count && among->cursors[at] < cursor)))
            at = BISECT(i, 0, among->count, among->cursors[i] < cursor);
        if (among && !pack_failed(&passing) && (at == among->count || among->cursors[at] != cursor)) {
            rest = passing.cursor;
            continue;
        }
        struct misp_row *grown = array_room(out->list, out->count, &out->room, sizeof *grown);
        if (grown) out->list = grown;
        err = !grown ? ERR_MEMORY : schema_next(&out->list[out->count++], misp_row_schema(), &reader) ? OK : ERR_CORRUPT;
        rest = reader.cursor;
    }
    return err == ERR_NOT_FOUND ? ERR_CORRUPT : err;
}

/* Marks the touched rows as stale before anything changes the rows. So a row that is set or added later needs no second look. */
static struct misp_rows *rows_marked(struct misp_head *event) {
    for (size_t i = 0; event->touched_to != 0 && i < event->rows->count; i++) {
        struct misp_row *row = &event->rows->list[i];
        const uint64_t cursors[] = {row->cursor, row->first, row->report};
        bool touched = false;
        for (size_t k = 0; k < 3; k++)
            touched |= cursors[k] != 0 && cursors[k] >= event->touched_from && cursors[k] <= event->touched_to;
        if (touched && !row->deleted) row->stale = event->stale = event->rows_changed = true;
    }
    event->touched_from = event->touched_to = 0;
    return event->rows;
}

struct misp_rows *catalogue_rows(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event) {
    if (catalogue->err != OK) return NULL;
    if (event->rows) return rows_marked(event);
    catalogue_event_changed(catalogue, event);
    event->rows = malloc(sizeof *event->rows);
    const enum err err = event->rows ? catalogue_rows_read(engine, catalogue, event, NULL, event->rows) : ERR_MEMORY;
    if (err != OK) return failed(catalogue, err);
    catalogue->rows_open += event->rows->count;
    return rows_marked(event);
}

static struct bytes name_of_row(const struct misp_row *row) { return bytes_of(row, offsetof(struct misp_row, cursor)); }

struct misp_row *catalogue_row(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event,
                               const struct misp_row *like) {
    struct misp_rows *rows = catalogue_rows(engine, catalogue, event);
    if (!rows) return failed(catalogue, ERR_MEMORY);
    for (size_t i = rows->by_name.count; i < rows->count; i++)
        if (!hashtable_index_add(&rows->by_name, hashtable_hash(name_of_row(&rows->list[i])), i))
            return failed(catalogue, ERR_MEMORY);
    const uint64_t hash = hashtable_hash(name_of_row(like));
    struct misp_row *last = NULL;
    size_t i;
    for (const void *at = NULL; rows->list && hashtable_index_next(&rows->by_name, hash, &at, &i);)
        if (bytes_equal(name_of_row(&rows->list[i]), name_of_row(like)) && (!last || last < &rows->list[i])) last = &rows->list[i];
    return last;
}

struct misp_row *catalogue_row_add(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event,
                                   const struct misp_row *row) {
    struct misp_rows *rows = catalogue_rows(engine, catalogue, event);
    if (!rows) return failed(catalogue, ERR_MEMORY);
    struct misp_row *grown = array_room(rows->list, rows->count, &rows->room, sizeof *grown);
    if (!grown) return failed(catalogue, ERR_MEMORY);
    rows->list = grown;
    rows->list[rows->count] = *row;
    catalogue->rows_open++;
    return &rows->list[rows->count++];
}

/* --- writing --- */

static void range_add(struct misp_head *event, uint64_t cursor) {
    if (cursor != 0 && (event->cursor_low == 0 || cursor < event->cursor_low)) event->cursor_low = cursor;
    if (cursor > event->cursor_high) event->cursor_high = cursor;
}

/* Returns when a deleted attribute's row may be dropped from the feed. The time is rounded up to midnight, so that files are
   rewritten for such rows only once a day. */
static uint64_t prune_time(const struct misp_row *row) {
    return (row->changed_s + CATALOGUE_DELETED_S) / DAY_SECONDS * DAY_SECONDS + DAY_SECONDS;
}

static void sums_add(struct misp_head *event, const struct misp_row *row, uint64_t prune_s) {
    event->bytes += row->bytes;
    event->outdated |= row->outdated.item != 0;
    if (row->deleted) {
        if (event->prune_s == 0 || prune_s < event->prune_s) event->prune_s = prune_s;
        return;
    }
    const uint64_t sample = event->kind == MISP_EVENT_ORIGINAL ? row->cursor : row->report;
    if (sample > event->sample) event->sample = sample;
    event->stale |= row->stale;
    event->labels |= (uint8_t)(1u << row->tlp);
    range_add(event, row->cursor);
    range_add(event, row->first);
    range_add(event, row->report);
}

/* Encodes into `out` the attribute rows that a MISP event keeps, and recomputes the event's summary fields from them. Returns
   whether the row of a deleted attribute was dropped because it had been kept long enough. */
static bool rows_sum(const struct engine *engine, const struct misp_catalogue *catalogue, struct misp_head *event,
                     struct buf *out) {
    const uint64_t now = now_s(engine);
    bool pruned = false;
    event->stale = event->outdated = false;
    event->labels = 0;
    event->bytes = event->cursor_low = event->cursor_high = event->sample = event->prune_s = 0;
    for (size_t i = 0; i < event->rows->count; i++) {
        const struct misp_row *row = &event->rows->list[i];
        const bool over = row->deleted && prune_time(row) <= now;
        const bool shown = row->changed_s <= catalogue->shown_s && row->outdated.item == 0;
        pruned |= over && shown;
        if ((over && shown) || (row->deleted && row->fresh)) continue;
        sums_add(event, row, over ? now + DAY_SECONDS : prune_time(row));
        out->failed |= misp_row_write(out, row) != OK;
    }
    const enum tlp least = event->labels ? (enum tlp)__builtin_ctz(event->labels) : event->tlp;
    if (catalogue_guest(catalogue) ? event->fetched : event->made_s <= catalogue->shown_s)
        event->labels_before = (uint8_t)((event->labels_before | 1u << event->tlp) & ~(1u << least));
    event->tlp = least;
    return pruned;
}

/* Adds the event's changes to the store's batch. Returns false if the event has no attribute rows left and is therefore deleted. */
static bool event_write(struct engine *engine, struct misp_catalogue *catalogue, struct store_batch *batch,
                        struct misp_head *event) {
    SCOPED struct buf rows = {0}, head = {0};
    const struct row_key head_key = ROW_KEY(ROW_MISP_EVENT, catalogue->view.key, event->number);
    const struct row_key rows_key = ROW_KEY(ROW_MISP_ROWS, catalogue->view.key, event->number);
    const bool pruned = event->rows && rows_sum(engine, catalogue, event, &rows), stays = !event->rows || rows.size > 0;
    if (misp_head_write(&head, event) != OK || head.failed || rows.failed) failed(catalogue, ERR_MEMORY);
    if (pruned) store_batch_erase_between(batch, rows_key.text, rows_key.text);
    if (stays) rows_put(batch, head_key, bytes_of_buf(&head));
    if (stays && (event->rows_changed || pruned)) rows_put(batch, rows_key, bytes_of_buf(&rows));
    if (!stays) {
        rows_drop(batch, head_key);
        rows_drop(batch, rows_key);
    }
    return stays;
}

/* Removes the deleted events from the MISP catalogue in memory; they were marked by setting their number to 0. */
static void events_drop(struct misp_catalogue *catalogue) {
    size_t kept = 0;
    for (size_t i = 0; i < catalogue->count; i++)
        if (catalogue->by_uuid[i]->number != 0) catalogue->by_uuid[kept++] = catalogue->by_uuid[i];
    kept = 0;
    for (size_t i = 0; i < catalogue->count; i++) {
        struct misp_head *event = catalogue->heads[i];
        event->next_part = NULL;
        if (event->number != 0) {
            catalogue->heads[kept++] = event;
            continue;
        }
        head_free(event);
    }
    catalogue->count = kept;
}

static void catalogue_close(struct engine *engine, struct misp_catalogue *catalogue) {
    struct misp_catalogue **link = &misp_catalogues_of(engine)->first;
    while (*link != catalogue) link = &(*link)->next;
    *link = catalogue->next;
    for (size_t i = 0; i < catalogue->count; i++) head_free(catalogue->heads[i]);
    free(catalogue->by_uuid);
    (void)guest_tally_write(engine, NULL, catalogue->view.scope.guest, &catalogue->tally);
    selection_free(&catalogue->view.selection);
    free(catalogue->heads);
    free(catalogue->overview.spans);
    free(catalogue->listed);
    free(catalogue);
}

enum err catalogue_save(struct engine *engine, struct misp_catalogue *catalogue) {
    struct buf state = {0};
    bool dropped = false;
    struct store_batch *batch = store_batch_new(engine->store);
    catalogue->state.used_s = catalogue->used_s;
    if (misp_catalogue_state_write(&state, &catalogue->state) != OK || state.failed) failed(catalogue, ERR_MEMORY);
    if (catalogue->err == OK) rows_put(batch, ROW_KEY(ROW_MISP_CATALOGUE, catalogue->view.key), bytes_of_buf(&state));
    buf_free(&state);
    for (size_t i = 0; catalogue->err == OK && i < catalogue->listed_count; i++) {
        struct misp_head *event = catalogue->listed[i];
        if (!event_write(engine, catalogue, batch, event)) event->number = 0;
        dropped |= event->number == 0;
        catalogue->cursor_top = MAX(catalogue->cursor_top, event->cursor_high);
        catalogue->calm_until_s = MIN(catalogue->calm_until_s, catalogue_event_due_s(event));
        head_close(event);
    }
    failed(catalogue, guest_tally_write(engine, batch, catalogue->view.scope.guest, &catalogue->tally));
    const enum err err = catalogue->err;
    if (err != OK) {
        store_batch_free(batch);
        catalogue_close(engine, catalogue);
        return err;
    }
    catalogue->listed_count = catalogue->rows_open = 0;
    if (dropped) events_drop(catalogue);
    store_commit(engine->store, batch, 0);
    /* wait for the disk: if a reader got a MISP attribute and a crash then lost its row, the feed could never tell the reader to
       delete that attribute */
    store_wait(engine->store);
    return OK;
}

/* --- whole catalogues --- */

struct misp_catalogue *catalogue_find(const struct engine *engine, uint64_t key) {
    struct misp_catalogue *catalogue = misp_catalogues_of(engine)->first;
    while (catalogue && catalogue->view.key != key) catalogue = catalogue->next;
    return catalogue;
}

static bool event_erase(void *batch, const struct stored_row *row) {
    rows_erase(batch, row->key);
    rows_erase(batch, ROW_KEY(ROW_MISP_ROWS, row->numbers[0], row->numbers[1]));
    return true;
}

static void catalogue_delete(struct engine *engine, uint64_t key) {
    struct misp_catalogue *open = catalogue_find(engine, key);
    struct store_batch *batch = store_batch_new(engine->store);
    if (rows_each(engine->store, ROW_RANGE(ROW_MISP_EVENT, key), event_erase, batch) != OK) {
        store_batch_free(batch);
        return;
    }
    if (open) catalogue_close(engine, open);
    rows_drop(batch, ROW_KEY(ROW_MISP_CATALOGUE, key));
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
}

/* The state of a search for the least recently used MISP catalogue: index 0 is for the catalogues of tokens, index 1 for those of
   export commands. */
struct oldest {
    const struct engine *engine;
    uint64_t key[2], used_s[2], count[2];
};

static bool oldest_note(void *context, const struct stored_row *row) {
    struct oldest *oldest = context;
    struct misp_catalogue_state state;
    if (!misp_catalogue_state_read(&state, row->value)) state = (struct misp_catalogue_state){0};
    const size_t which = state.of_export;
    uint8_t mark[GUEST_MARK_BYTES];
    put_be64(mark, state.guest);
    if (state.guest != 0 && guest_of_mark(oldest->engine, mark)) return true;
    if (oldest->count[which]++ > 0 && state.used_s >= oldest->used_s[which]) return true;
    oldest->key[which] = row->numbers[0];
    oldest->used_s[which] = state.used_s;
    return true;
}

void catalogues_sweep(struct engine *engine) {
    struct misp_catalogues *all = misp_catalogues_of(engine);
    struct oldest oldest = {.engine = engine};
    if (engine_monotonic_ms(engine) < all->sweep_due_ms) return;
    all->sweep_due_ms = engine_monotonic_ms(engine) + SWEEP_MS;
    if (rows_each(engine->store, ROW_RANGE(ROW_MISP_CATALOGUE), oldest_note, &oldest) != OK) return;
    for (size_t i = 0; i < 2; i++) {
        const bool idle = oldest.count[i] > 0 && oldest.used_s[i] + CATALOGUE_IDLE_S < now_s(engine);
        if (!idle && (i == 0 || oldest.count[i] <= EXPORTS_MAX)) continue;
        catalogue_delete(engine, oldest.key[i]);
        /* check again in a second: more catalogues may be due for deletion */
        all->sweep_due_ms = engine_monotonic_ms(engine) + 1000;
    }
}

static bool head_load(void *context, const struct stored_row *row) {
    struct misp_head event = {0};
    return (misp_head_read(&event, row->value) ? head_keep(context, &event) : failed(context, ERR_CORRUPT)) != NULL;
}

static int uuid_order(const void *one, const void *other) {
    const struct misp_head *const *a = one, *const *b = other;
    return memcmp((*a)->uuid, (*b)->uuid, UUID_BYTES);
}

static enum err catalogue_load(struct engine *engine, struct misp_catalogue *catalogue) {
    struct buf value = {0};
    bool found;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_MISP_CATALOGUE, catalogue->view.key), &value, &found);
    if (found && !misp_catalogue_state_read(&catalogue->state, bytes_of_buf(&value))) err = ERR_CORRUPT;
    buf_free(&value);
    if (err == OK && !found) {
        catalogue->state = (struct misp_catalogue_state){.tombstone = tombstones_of(engine)->last,
                                                         .of_export = catalogue->view.of_export,
                                                         .guest = get_be64(catalogue->view.scope.guest)};
        misp_catalogues_of(engine)->sweep_due_ms = 0;
        return OK;
    }
    catalogue->shown_s = catalogue->state.changed_s;
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_MISP_EVENT, catalogue->view.key), head_load, catalogue);
    if (catalogue->count > 1) qsort(catalogue->by_uuid, catalogue->count, sizeof(void *), uuid_order);
    return err == OK ? catalogue->err : err;
}

enum err catalogue_open(struct engine *engine, struct misp_view *view, struct misp_catalogue **out) {
    struct misp_catalogues *all = misp_catalogues_of(engine);
    struct misp_catalogue *catalogue = catalogue_find(engine, view->key);
    const bool known = catalogue != NULL;
    if (!known) catalogue = calloc(1, sizeof *catalogue);
    selection_free(catalogue ? &catalogue->view.selection : &view->selection);
    if (!catalogue) return ERR_MEMORY;
    catalogue->view = *view;
    catalogue->used_s = now_s(engine);
    *out = catalogue;
    if (known) return OK;
    catalogue->next = all->first;
    all->first = catalogue;
    const enum err err = catalogue_load(engine, catalogue);
    if (err != OK) catalogue_close(engine, catalogue);
    return err;
}

enum err catalogues_load(struct engine *engine) {
    uint64_t *end = &misp_catalogues_of(engine)->released_end;
    bool found;
    misp_catalogues_of(engine)->life = engine_wall_ms(engine) << 20;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_MISP_SINCE), end, 1, &found);
    if (err != OK || found) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    *end = store_cursor_next(engine->store);
    rows_put_numbers(batch, ROW_KEY(ROW_MISP_SINCE), end, 1);
    store_commit(engine->store, batch, 0);
    return OK;
}

void catalogues_free(struct engine *engine) {
    search_terms_sweep(engine, true);
    while (misp_catalogues_of(engine)->first) catalogue_close(engine, misp_catalogues_of(engine)->first);
}
