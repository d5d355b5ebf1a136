#include "node/apps/oneway/engine/stock.h"

#include "crypto/units.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/serving/query/fetch.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/hook/settings/hook_file.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/objects/personal.h"

#define TURN_ITEMS 8192
#define WHOLE_MS   HOUR_MS

/* Changes with everything that decides about all objects alike. */
static uint64_t gate_terms(const struct gate *gate) {
    struct engine *engine = gate->sight.engine;
    const struct fetch_state take = {.exit = POLICY_ONEWAY, .selection = gate->selection, .scope = gate->scope};
    uint8_t hash[HASH_BYTES], numbers[17];
    put_be64(numbers, fetch_terms(engine, &take, NULL));
    put_be64(numbers + 8, engine->facts_changes);
    numbers[16] = gate->hook->personal;
    hash_of(hash, "comity-oneway-terms", bytes_of(numbers, sizeof numbers),
            bytes_of_text(gate->hook->filter ? gate->hook->filter : ""));
    return get_be64(hash);
}

static size_t id_place(const struct buf *ids, const uint8_t *id) {
    for (size_t at = 0; at < ids->size; at += AGENCY_ID_BYTES)
        if (memcmp(ids->data + at, id, AGENCY_ID_BYTES) == 0) return at / AGENCY_ID_BYTES;
    return SIZE_MAX;
}

size_t stock_author(const struct stock *stock, const uint8_t author[static AGENCY_ID_BYTES]) {
    return id_place(&stock->authors, author);
}

static enum err id_note(struct buf *ids, const uint8_t *id) {
    if (id_place(ids, id) == SIZE_MAX) buf_put_raw(ids, id, AGENCY_ID_BYTES);
    return buf_result(ids);
}

static enum err judge(struct stock *stock, const struct gate *gate, const struct object_view *view) {
    struct marks marks;
    fetch_until_object(&stock->until_ms, &view->item, gate->sight.facts.context.now_ms);
    const enum gate_answer answer = gate_ask(gate, view);
    if (answer != GATE_OPEN) return answer == GATE_PERSONAL ? spans_add(&stock->withheld, view->cursor, view->cursor + 1) : OK;
    enum err err = id_note(&stock->authors, view->author);
    const bool marked = view->item.marks.size > 0 && marks_decode(&marks, view->item.marks) == OK;
    if (err == OK && marked && marks.group.size == MARKS_GROUP_BYTES) err = id_note(&stock->groups, marks.group.data);
    return err == OK ? spans_add(&stock->inventory, view->cursor, view->cursor + 1) : err;
}

static enum err cursor_drop(struct stock *stock, uint64_t cursor) {
    enum err err = spans_remove(&stock->inventory, cursor, cursor + 1);
    if (err == OK) err = spans_remove(&stock->unread, cursor, cursor + 1);
    return err == OK ? spans_remove(&stock->withheld, cursor, cursor + 1) : err;
}

/* A new version takes out the one that counted, whether or not it may leave itself. The walk notices a failed read. */
static enum err replaced_drop(struct stock *stock, struct engine *engine, struct bytes id) {
    const struct stored_versions stored = stored_rivals(engine, id);
    enum err err = OK;
    for (size_t i = 0; err == OK && i < stored.count; i++)
        if (!stored.list[i].current) err = cursor_drop(stock, stored.list[i].cursor);
    return err;
}

/* Steps over the item, or the pages, in front of which the reading has stopped. A closed exit keeps them back like all others. */
static enum err damage_pass(struct stock *stock, struct engine *engine, enum err read) {
    struct walk walk = {.engine = engine, .after = stock->after, .past_damage = true, .items_max = 1};
    struct object_view view;
    const uint64_t from = stock->after + 1;
    (void)walk_next(&walk, &view);
    walk_leave(&walk);
    if (walk.after < from) return read;
    stock->after = walk.after;
    const enum err err = spans_remove(&stock->inventory, from, walk.after + 1);
    return err != OK || engine->policy.exits[POLICY_ONEWAY].closed ? err : spans_add(&stock->unread, from, walk.after + 1);
}

struct reviewing {
    struct stock *stock;
    const struct gate *gate;
    uint64_t before; /* the later objects have yet to be judged */
    enum err err;
};

static void on_affected(void *context, const struct object_view *view) {
    struct reviewing *reviewing = context;
    if (reviewing->err != OK || view->cursor >= reviewing->before) return;
    reviewing->err = cursor_drop(reviewing->stock, view->cursor);
    if (reviewing->err == OK) reviewing->err = judge(reviewing->stock, reviewing->gate, view);
}

/* A link that arrives late makes an earlier photograph personal data. */
static enum err belongings_review(struct stock *stock, const struct gate *gate, const struct object_view *view) {
    struct reviewing reviewing = {stock, gate, view->cursor, OK};
    if (gate_guards_files(gate)) personal_affected(gate->sight.engine, &view->item, on_affected, &reviewing);
    return reviewing.err;
}

static enum err arrivals_take(struct stock *stock, const struct gate *gate, bool *done) {
    const struct read_mark mark = store_read_mark(gate->sight.engine->store);
    struct walk walk = {.engine = gate->sight.engine, .depth = WALK_OBJECTS, .after = stock->after, .items_max = TURN_ITEMS};
    struct object_view view;
    enum err err = OK;
    while (err == OK && walk_next(&walk, &view)) {
        err = judge(stock, gate, &view);
        if (err == OK && view.cursor > stock->stored) err = replaced_drop(stock, walk.engine, view.item.id);
        if (err == OK && view.cursor > stock->stored) err = belongings_review(stock, gate, &view);
    }
    const enum err read = walk_end(&walk);
    stock->after = walk.after;
    *done = walk.done;
    if (err != OK || read == OK || read == ERR_MEMORY) return err != OK ? err : read;
    err = damage_pass(stock, walk.engine, read);
    if (err == OK) store_read_excuse(walk.engine->store, mark); /* the parcel tells of it */
    return err;
}

struct following {
    struct stock *stock;
    const struct gate *gate;
    size_t rows;
    enum err err;
};

/* Another copy of a withdrawn object may count now. */
static enum err successors_take(struct stock *stock, const struct gate *gate, struct bytes id) {
    struct walk walk = {.engine = gate->sight.engine, .depth = WALK_CURRENT, .before = stock->after + 1};
    struct object_view view;
    enum err err = OK;
    walk_find(&walk, found_id(id));
    while (err == OK && walk_next(&walk, &view))
        if (!spans_has(&stock->inventory, view.cursor)) err = judge(stock, gate, &view);
    const enum err read = walk_end(&walk);
    return err != OK ? err : read;
}

static bool on_gone(void *context, const struct tombstone_row *row) {
    struct following *following = context;
    struct stock *stock = following->stock;
    const struct bytes id = bytes_of_text(row->id);
    const bool expired = row->cause == TOMBSTONE_EXPIRY || row->cause == TOMBSTONE_RETENTION;
    const bool hinted = (expired || row->cause == TOMBSTONE_ERASURE) && spans_has(&stock->inventory, row->cursor);
    enum err err = hinted ? spans_add(expired ? &stock->expired : &stock->erased, row->cursor, row->cursor + 1) : OK;
    if (err == OK) err = cursor_drop(stock, row->cursor);
    if (err == OK && !versions_single_id(following->gate->sight.engine, id)) err = successors_take(stock, following->gate, id);
    stock->gone = row->number;
    following->err = err;
    return err == OK && ++following->rows < TURN_ITEMS;
}

static enum err withdrawals_take(struct stock *stock, const struct gate *gate, bool *done) {
    struct following following = {stock, gate, 0, OK};
    const uint64_t last = tombstones_of(gate->sight.engine)->last;
    const enum err err = stock->gone < last ? tombstones_each(gate->sight.engine, stock->gone, on_gone, &following) : OK;
    *done = following.rows < TURN_ITEMS;
    if (*done) stock->gone = last;
    return err != OK ? err : following.err;
}

void stock_withdrawn(struct stock *stock, uint64_t cursor) {
    if (stock->begun && spans_add(&stock->ended, cursor, cursor + 1) != OK) stock->begun = false;
}

/* Rows that are on their way to the disk come first, for they say why. */
static enum err ended_drop(struct stock *stock, const struct tombstones *gone) {
    if (stock->ended.count == 0 || gone->next > gone->last + 1) return OK;
    enum err err = spans_select(&stock->inventory, &stock->inventory, &stock->ended, false);
    if (err == OK) err = spans_select(&stock->unread, &stock->unread, &stock->ended, false);
    spans_free(&stock->ended);
    return err;
}

/* Whatever resets the consumers of all exits also resets those of the local one. */
static bool outdated(const struct stock *stock, const struct gate *gate, uint64_t terms) {
    const struct engine *engine = gate->sight.engine;
    const struct tombstones *gone = tombstones_of(engine);
    /* The quarantine may change more often than a large store can be read. */
    if (stock->whole && stock->fences != quarantine_of(engine)->fences) return true;
    return !stock->begun || terms != stock->terms || engine_monotonic_ms(engine) - stock->began_ms >= WHOLE_MS ||
           (stock->until_ms != 0 && engine_wall_ms(engine) >= stock->until_ms) || stock->gone + 1 < gone->first ||
           tombstones_fenced(gone, POLICY_LOCAL, stock->gone);
}

static void begin(struct stock *stock, const struct gate *gate, uint64_t terms) {
    struct engine *engine = gate->sight.engine;
    const struct selection unfiltered = {0}; /* the hourly reading follows a filter on age or score */
    stock_free(stock);
    *stock = (struct stock){.begun = true,
                            .terms = terms,
                            .fences = quarantine_of(engine)->fences,
                            .gone = tombstones_of(engine)->last,
                            .stored = store_cursor_end(engine->store) - (store_cursor_end(engine->store) > 0),
                            .began_ms = engine_monotonic_ms(engine),
                            .until_ms = fetch_until(&unfiltered, &gate->sight.facts, &gate->scope)};
    versions_begin(engine);
}

enum err stock_turn(struct stock *stock, const struct gate *gate, bool *current) {
    const uint64_t terms = gate_terms(gate);
    *current = false;
    if (!visibility_settle(gate->sight.engine)) return OK;
    if (outdated(stock, gate, terms)) begin(stock, gate, terms);
    enum err err = arrivals_take(stock, gate, current);
    if (err == OK && *current) err = withdrawals_take(stock, gate, current);
    if (err == OK && *current) err = ended_drop(stock, tombstones_of(gate->sight.engine));
    stock->whole |= *current;
    if (err == OK) return OK;
    stock->begun = *current = false;
    return err;
}

void stock_free(struct stock *stock) {
    spans_free(&stock->inventory);
    spans_free(&stock->unread);
    spans_free(&stock->withheld);
    spans_free(&stock->ended);
    spans_free(&stock->erased);
    spans_free(&stock->expired);
    buf_free(&stock->authors);
    buf_free(&stock->groups);
    *stock = (struct stock){0};
}
