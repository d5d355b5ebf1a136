#include "node/engine/base/policy/constituents.h"

#include "crypto/bisect.h"
#include "node/base/hashtable.h"
#include "node/engine/base/runtime/principal.h"
#include "node/formats/affected/finding_parties.h"

#include <stdlib.h>

bool constituents_shown(const struct principal *principal) {
    const bool all = (principal->labels >> TLP_AMBER & 1) != 0 && principal->scope.any && !principal->scope.only;
    return principal->role == BY_LOGIN || all;
}

static int id_order(const void *a, const void *b) {
    const uint64_t one = ((const struct constituent *)a)->id, other = ((const struct constituent *)b)->id;
    return (one > other) - (one < other);
}

const struct constituent *constituents_row(const struct constituents *table, uint64_t id) {
    return table->count > 0 ? bsearch(&(struct constituent){.id = id}, table->rows, table->count, sizeof *table->rows, id_order)
                            : NULL;
}

const struct constituent *constituent_find(const struct engine *engine, uint64_t id) {
    return constituents_row(constituents_of(engine), id);
}

const struct constituent *constituent_named(const struct engine *engine, struct bytes name) {
    const struct constituent *row = constituent_find(engine, constituent_id(name));
    return row ? row : constituent_find(engine, constituent_id_read(name));
}

const struct constituent *constituent_of_token(const struct engine *engine, struct bytes about) {
    const struct constituents *table = constituents_of(engine);
    const uint64_t serial = constituent_of_about(about);
    for (size_t i = 0; serial != 0 && i < table->count; i++)
        if (table->rows[i].serial == serial) return &table->rows[i];
    return NULL;
}

const struct constituent *constituent_of_host(const struct engine *engine, const struct route_host *host) {
    const struct constituents *table = constituents_of(engine);
    if (table->claims.count == 0) return NULL;
    const struct route_answer answer = route_table_find(&table->claims, host);
    return answer.entry && !answer.rival ? &table->rows[answer.entry->member] : NULL;
}

size_t constituents_of_row(const struct engine *engine, const struct finding *row, const uint64_t **ids) {
    const struct constituents *table = constituents_of(engine);
    struct finding_parties parties = {.members = table->places};
    *ids = table->ids;
    if (table->claims.count > 0) finding_parties_find(&parties, &table->claims, row);
    for (size_t i = 0; i < parties.count; i++) table->ids[i] = table->rows[table->places[i]].id;
    return parties.count;
}

bool constituent_owns(const struct engine *engine, uint64_t id, const struct finding *row) {
    const uint64_t *ids;
    for (size_t i = constituents_of_row(engine, row, &ids); i-- > 0;)
        if (ids[i] == id) return true;
    return false;
}

enum err constituents_route(struct route_table *out, const struct engine *engine, uint32_t member) {
    const struct route_table *claims = &constituents_of(engine)->claims;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < claims->count; i++) err = route_table_add(out, &claims->entries[i].scope, member);
    return err;
}

enum err constituents_add(struct constituents *table, const struct constituent *row) {
    struct constituent *rows = array_room(table->rows, table->count, &table->capacity, sizeof *rows), copy = *row;
    struct bytes *const texts[] = {&copy.name, &copy.sector, &copy.contact, &copy.language, &copy.claims};
    if (!rows) return ERR_MEMORY;
    table->rows = rows;
    for (size_t i = 0; i < countof(texts); i++) {
        const size_t size = texts[i]->size;
        *texts[i] = size > 0 ? arena_copy(&table->texts, *texts[i]) : bytes_of_text("");
        if (texts[i]->size != size) return ERR_MEMORY;
    }
    rows[table->count++] = copy;
    return OK;
}

/* Call once the rows are in order, and all their claims are added. */
static enum err claims_finish(struct constituents *table) {
    free(table->places);
    free(table->ids);
    table->places = calloc(table->count + 1, sizeof *table->places);
    table->ids = calloc(table->count + 1, sizeof *table->ids);
    table->generation = table->count > 0 ? FNV_START : 0;
    for (size_t i = 0; i < table->count; i++) {
        uint8_t id[8];
        put_be64(id, table->rows[i].id);
        table->generation = fnv_add(fnv_add(table->generation, bytes_of(id, sizeof id)), table->rows[i].claims);
    }
    if (table->claims.count == 0) route_table_free(&table->claims);
    return table->places && table->ids ? route_table_finish(&table->claims) : ERR_MEMORY;
}

enum err constituents_order(struct constituents *table) {
    enum err err = OK;
    if (table->count == 0 || table->claims.count > 0) return OK;
    qsort(table->rows, table->count, sizeof *table->rows, id_order);
    for (size_t i = 0; err == OK && i < table->count; i++)
        err = route_table_add_lines(&table->claims, table->rows[i].claims, (uint32_t)i);
    return err;
}

enum err constituents_finish(struct constituents *table) {
    const enum err err = constituents_order(table);
    return err == OK && table->count > 0 ? claims_finish(table) : err;
}

enum err constituents_put(struct constituents *table, uint64_t id, const struct constituent *row) {
    const size_t count = table->count, at = BISECT(i, 0, count, table->rows[i].id < id);
    const bool held = at < count && table->rows[at].id == id;
    const bool same_claims = held && row && bytes_equal(table->rows[at].claims, row->claims);
    if (!row && !held) return OK;
    enum err err = row ? constituents_add(table, row) : OK;
    if (err != OK) return err;
    const struct constituent copy = table->rows[table->count - 1];
    table->count = count - held + (row != nullptr);
    if (table->count != count) memmove(table->rows + at + !held, table->rows + at + held, (count - at - held) * sizeof copy);
    if (row) table->rows[at] = copy;
    if (same_claims) return OK;
    struct route_table *claims = &table->claims;
    size_t kept = 0;
    for (size_t i = 0; i < claims->count; i++) {
        struct route_entry entry = claims->entries[i];
        if (held && entry.member == at) continue;
        if (entry.member >= at) entry.member = (uint32_t)(entry.member + table->count - count);
        claims->entries[kept++] = entry;
    }
    claims->count = kept;
    if (row) err = route_table_add_lines(claims, copy.claims, (uint32_t)at);
    return err == OK ? claims_finish(table) : err;
}

void constituents_release(struct constituents *table) {
    route_table_free(&table->claims);
    arena_free(&table->texts);
    free(table->rows);
    free(table->places);
    free(table->ids);
    *table = (struct constituents){0};
}

void constituents_free(struct engine *engine) { constituents_release(constituents_of(engine)); }
