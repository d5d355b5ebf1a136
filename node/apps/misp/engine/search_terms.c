#include "node/apps/misp/engine/search_terms.h"

#include "crypto/bisect.h"
#include "node/apps/misp/engine/unindexed.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/term.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"

#include <stdlib.h>
#include <string.h>

#define KEPT_MS        10000
#define KEPT_NODES_MAX (2 * MISP_QUERY_TERMS_MAX) /* a query with more JSON values is padded, and not worth its memory */

/* --- the objects that have the query's values --- */

static int value_order(struct observable a, struct observable b) {
    return a.kind != b.kind ? (int)a.kind - (int)b.kind : bytes_compare(a.value, b.value);
}

static int reading_order(const void *a, const void *b) {
    return value_order(((const struct search_reading *)a)->value, ((const struct search_reading *)b)->value);
}

/* The index gives the oldest objects first, so it is asked again with more room until it has given all. */
static enum err reading_add(struct engine *engine, struct search_terms *terms, struct search_reading reading) {
    size_t count = 0;
    for (bool full = true; full;) {
        if (terms->cursor_room - terms->cursor_count <= count) {
            if (terms->cursor_room >= SEARCH_HOLDERS_MAX) return ERR_LIMIT;
            const size_t room = terms->cursor_room ? 4 * terms->cursor_room : 256;
            uint64_t *cursors = reallocarray(terms->cursors, room, sizeof *cursors);
            if (!cursors) return ERR_MEMORY;
            terms->cursors = cursors;
            terms->cursor_room = room;
        }
        const size_t left = terms->cursor_room - terms->cursor_count;
        count = store_find_value(engine->store, reading.value, terms->cursors + terms->cursor_count, left);
        full = count == left;
    }
    terms->cursor_count += count;
    if (count == 0 || reading.spelled.size == 0) return store_find_result(engine->store);
    struct search_reading *readings = array_room(terms->readings, terms->reading_count, &terms->reading_room, sizeof *readings);
    if (!readings) return ERR_MEMORY;
    terms->readings = readings;
    readings[terms->reading_count++] = reading;
    return store_find_result(engine->store);
}

static enum err text_find(struct engine *engine, struct search_terms *terms, struct bytes text, struct bytes spelled) {
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    enum err err = OK;
    const size_t count = observable_guess(values, text, &terms->arena);
    for (size_t i = 0; i < count && err == OK; i++) err = reading_add(engine, terms, (struct search_reading){values[i], spelled});
    return err;
}

/* The index has a URL with its spaces escaped. */
static enum err spaced_find(struct engine *engine, struct search_terms *terms, struct bytes text) {
    uint8_t *escaped = arena_take(&terms->arena, 3 * text.size);
    size_t size = 0;
    if (!escaped) return ERR_MEMORY;
    for (size_t i = 0; i < text.size; i++) {
        const struct bytes part = text.data[i] == ' ' ? bytes_of_text("%20") : bytes_of(text.data + i, 1);
        memcpy(escaped + size, part.data, part.size);
        size += part.size;
    }
    return text_find(engine, terms, bytes_of(escaped, size), text);
}

enum err search_terms_add(struct search_terms *terms, uint64_t cursor) {
    if (terms->cursor_count >= SEARCH_HOLDERS_MAX) return ERR_LIMIT;
    uint64_t *cursors = array_room(terms->cursors, terms->cursor_count, &terms->cursor_room, sizeof *cursors);
    if (!cursors) return ERR_MEMORY;
    terms->cursors = cursors;
    cursors[terms->cursor_count++] = cursor;
    return OK;
}

/* Looks up the values of a MISP query in the index, to find the objects that contain them. The index stores the halves of a
   composite value such as "domain|ip" separately, so the first half of such a value is looked up too. */
static enum err holders_find(struct engine *engine, struct search_terms *terms) {
    const struct misp_query *query = &terms->query;
    enum err err = OK;
    for (size_t i = 0; i < query->term_count && err == OK; i++) {
        const struct misp_term *term = &query->terms[i];
        if (term->filter != MISP_FILTER_VALUE || term->use == MISP_TERM_NOT) continue;
        const uint8_t *bar = memchr(term->text.data, '|', term->text.size);
        err = text_find(engine, terms, term->text, term->text);
        const uint64_t key = unindexed_key(term->text);
        uint64_t cursor;
        for (uint32_t at = 0; err == OK && multimap_next(&unindexed_of(engine)->cursors, key, &at, &cursor);)
            err = search_terms_add(terms, cursor);
        if (err == OK && memchr(term->text.data, ' ', term->text.size)) err = spaced_find(engine, terms, term->text);
        if (err == OK && bar)
            err = text_find(engine, terms, bytes_of(term->text.data, (size_t)(bar - term->text.data)), (struct bytes){0});
    }
    if (terms->cursor_count > 1) qsort(terms->cursors, terms->cursor_count, sizeof *terms->cursors, u64_order);
    if (terms->reading_count > 1) qsort(terms->readings, terms->reading_count, sizeof *terms->readings, reading_order);
    return err;
}

enum err search_terms_find(struct engine *engine, struct search_terms *terms) {
    if (!terms->indexed || terms->planned || (terms->looked_up && terms->store_end == store_cursor_end(engine->store))) return OK;
    terms->store_end = store_cursor_end(engine->store);
    terms->cursor_count = terms->reading_count = 0;
    terms->entered = 0;
    arena_reset(&terms->arena);
    const enum err err = holders_find(engine, terms);
    terms->looked_up = err == OK;
    return err;
}

bool search_terms_between(const struct search_terms *terms, uint64_t low, uint64_t high) {
    const size_t from = BISECT(i, 0, terms->cursor_count, terms->cursors[i] < low);
    return from < terms->cursor_count && terms->cursors[from] <= high;
}

static void spellings_visit(const struct search_terms *terms, struct observable value, search_spelling_visit *visit,
                            void *context) {
    size_t at = BISECT(i, 0, terms->reading_count, value_order(terms->readings[i].value, value) < 0);
    for (; at < terms->reading_count && value_order(terms->readings[at].value, value) == 0; at++)
        visit(context, terms->readings[at].spelled);
}

void search_terms_spellings(const struct search_terms *terms, struct observable held, search_spelling_visit *visit, void *context) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct observable key = search_key_of(held, room);
    spellings_visit(terms, held, visit, context);
    if (!bytes_equal(key.value, held.value)) spellings_visit(terms, key, visit, context);
    for (enum identifier_kind kind = IDENTIFIER_PHONE; held.kind == OBSERVABLE_TEXT && kind < IDENTIFIER_KIND_COUNT; kind++) {
        struct identifier identifier;
        char term[IDENTIFIER_TERM_BYTES];
        if (identifier_read(&identifier, kind, held.value) != NULL) continue;
        spellings_visit(terms, (struct observable){OBSERVABLE_TEXT, identifier_term(&identifier, term)}, visit, context);
    }
}

/* --- between the requests of a search --- */

static bool terms_are(const struct search_terms *terms, const struct ask_misp_search *ask) {
    return terms && terms->query.kind == ask->kind && terms->now_s == ask->now_s &&
           bytes_equal(bytes_of_buf(&terms->address), ask->address) && bytes_equal(bytes_of_buf(&terms->body), ask->body);
}

enum err search_terms_take(struct engine *engine, const struct ask_misp_search *ask, struct search_terms **out) {
    struct search_terms **kept = misp_catalogues_of(engine)->searches;
    for (size_t i = 0; i < CATALOGUE_SEARCHES; i++) {
        if (!terms_are(kept[i], ask)) continue;
        *out = kept[i];
        kept[i] = NULL;
        return OK;
    }
    struct search_terms *terms = *out = calloc(1, sizeof *terms);
    if (!terms) return ERR_MEMORY;
    buf_put(&terms->address, ask->address);
    buf_put(&terms->body, ask->body);
    terms->now_s = ask->now_s;
    if (terms->address.failed || terms->body.failed) return ERR_MEMORY;
    const enum err err = misp_query_read(&terms->query, (enum misp_query_kind)ask->kind, bytes_of_buf(&terms->address),
                                         bytes_of_buf(&terms->body), ask->now_s);
    terms->indexed = err == OK && misp_query_indexed(&terms->query);
    return err;
}

void search_terms_keep(struct engine *engine, struct search_terms **terms) {
    struct search_terms **kept = misp_catalogues_of(engine)->searches;
    size_t oldest = 0;
    if ((*terms)->query.tree.count > KEPT_NODES_MAX) return;
    for (size_t i = 1; i < CATALOGUE_SEARCHES && kept[oldest]; i++)
        if (!kept[i] || kept[i]->kept_ms < kept[oldest]->kept_ms) oldest = i;
    search_terms_free(kept[oldest]);
    kept[oldest] = *terms;
    kept[oldest]->kept_ms = engine_monotonic_ms(engine);
    *terms = NULL;
}

void search_terms_free(struct search_terms *terms) {
    if (!terms) return;
    misp_query_free(&terms->query);
    buf_free(&terms->address);
    buf_free(&terms->body);
    free(terms->cursors);
    free(terms->readings);
    arena_free(&terms->arena);
    free(terms);
}

void search_terms_sweep(struct engine *engine, bool all) {
    struct search_terms **kept = misp_catalogues_of(engine)->searches;
    for (size_t i = 0; i < CATALOGUE_SEARCHES; i++) {
        if (!kept[i]) continue;
        if (!all && engine_monotonic_ms(engine) < kept[i]->kept_ms + KEPT_MS) {
            engine_wake_at(engine, kept[i]->kept_ms + KEPT_MS);
            continue;
        }
        search_terms_free(kept[i]);
        kept[i] = NULL;
    }
}
