#include "node/apps/victims/engine/notify/finding_refile.h"

#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/apps/victims/engine/routing/route_grants.h"
#include "node/base/fields.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <sys/param.h>

#define TERMS_MAX 100000 /* a network of /8 has 65,536 */
#define TURN_COST 4000   /* postings; a term costs as much as TERM_COST */
#define TERM_COST 10

static struct finding_refiling *refiling_of(const struct engine *engine) { return &finding_index_of(engine)->refiling; }

enum err finding_refile_load(struct engine *engine) {
    uint64_t numbers[2] = {};
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_INDEXED_TABLE), numbers, 2, nullptr);
    *refiling_of(engine) = (struct finding_refiling){.filing = numbers[0], .followed = numbers[1], .heading = numbers[1]};
    return err;
}

/* --- what has changed --- */

struct table_outline finding_table_outline(const struct engine *engine) {
    const struct constituents *table = constituents_of(engine);
    return (struct table_outline){table->generation, route_table_has(&table->claims, ROUTE_AS),
                                  route_table_has(&table->claims, ROUTE_DOMAIN)};
}

/* An IPv4 network that is too wide for one question is asked for in pieces. */
static bool scope_terms(struct buf *out, const struct engine *engine, struct route_scope scope) {
    const uint64_t last = scope.last.low;
    if (scope.kind != ROUTE_IPV4) return finding_terms_of_scope(out, engine, &scope);
    for (; scope.first.low <= last; scope.first.low = scope.last.low + 1) {
        scope.last.low = MIN(last, scope.first.low | 0xffff);
        if (!finding_terms_of_scope(out, engine, &scope)) return false;
    }
    return true;
}

void finding_claims_change(struct engine *engine, struct bytes before, struct bytes after) {
    struct finding_refiling *state = refiling_of(engine);
    if (bytes_equal(before, after)) return;
    state->wide |= finding_index_of(engine)->count == 0; /* which costs nothing */
    if (state->wide) return;
    SCOPED struct buf lines = {}, terms = {};
    struct arena arena = {};
    struct route_scope scope;
    route_lines_without(&lines, before, after);
    route_lines_without(&lines, after, before);
    for (struct bytes rest = bytes_of_buf(&lines); !state->wide && rest.size > 0; buf_clear(&terms)) {
        state->wide = !route_scope_read(&scope, fields_split(&rest, '\n'), &arena) || !scope_terms(&terms, engine, scope);
        for (size_t at = 0; at < terms.size; at += sizeof(uint64_t))
            state->wide |= hashtable_note(&state->terms, *(const uint64_t *)(void *)(terms.data + at)) == ERR_MEMORY;
        state->wide |= terms.failed || state->terms.count > TERMS_MAX;
    }
    state->wide |= lines.failed;
    state->slot = state->cursor = 0;
    arena_free(&arena);
}

void finding_table_changed(struct engine *engine, struct table_outline before) {
    struct finding_refiling *state = refiling_of(engine);
    const struct table_outline now = finding_table_outline(engine);
    state->wide |= state->heading != before.generation || now.numbers != before.numbers || now.domains != before.domains;
    state->heading = now.generation;
    engine_wake_at(engine, 0);
}

/* --- the turn --- */

struct spoiling {
    struct engine *engine;
    struct store_batch *batch;
    size_t cost;
    bool paused;
};

static bool part_spoil(void *context, struct posting posting) {
    struct spoiling *spoiling = context;
    struct finding_index *index = finding_index_of(spoiling->engine);
    struct indexed_part *part = finding_index_from(spoiling->engine, posting.part->cursor);
    index->refiling.cursor = part->cursor;
    spoiling->paused = spoiling->cost++ > TURN_COST + TERM_COST;
    if (spoiling->paused || part->stamp.generation != index->refiling.filing) return !spoiling->paused;
    part->stamp.generation = ~index->refiling.filing;
    finding_stamp_put(spoiling->batch, part);
    index->next = MIN(index->next, part->cursor);
    return true;
}

static void refiling_end(struct engine *engine, struct store_batch *batch) {
    struct finding_index *index = finding_index_of(engine);
    const uint64_t generation = constituents_of(engine)->generation;
    const bool all = index->refiling.wide || index->refiling.heading != generation;
    const uint64_t numbers[] = {all ? random_u64(&engine->random) : index->refiling.filing, generation};
    if (all) index->next = index->retry_ms = 0;
    hashtable_free(&index->refiling.terms);
    index->refiling = (struct finding_refiling){.filing = numbers[0], .followed = generation, .heading = generation};
    rows_put_numbers(batch, ROW_KEY(ROW_INDEXED_TABLE), numbers, countof(numbers));
}

bool finding_refile_turn(struct engine *engine) {
    struct finding_refiling *state = refiling_of(engine);
    if (state->followed == constituents_of(engine)->generation && state->terms.count == 0 && !state->wide) return false;
    finding_index_wait(engine);
    struct spoiling spoiling = {.engine = engine, .batch = store_batch_new(engine->store)};
    for (; !state->wide && state->slot < state->terms.capacity && spoiling.cost < TURN_COST; state->slot++, state->cursor = 0) {
        const uint64_t *term = hashtable_at(&state->terms, state->slot);
        if (!term) continue;
        spoiling.cost += TERM_COST;
        state->wide = postings_each(engine, ROW_FINDINGS_BY, *term, state->cursor, part_spoil, &spoiling) != OK;
        if (spoiling.paused) break;
    }
    if (state->wide || state->slot == state->terms.capacity) refiling_end(engine, spoiling.batch);
    store_commit(engine->store, spoiling.batch, 0);
    return true;
}
