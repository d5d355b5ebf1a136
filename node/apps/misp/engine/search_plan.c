#include "node/apps/misp/engine/search_plan.h"

#include "node/apps/misp/engine/catch_up.h"
#include "node/apps/misp/engine/search_match.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/misp/misp_uuid.h"
#include "node/formats/text/input.h"
#include "node/formats/values/within.h"

#include <string.h>

#define TERMS_MAX   16    /* of one filter, that the index is asked for */
#define OBJECTS_MAX 16384 /* that a plan reads before it gives up */

/* --- where an attribute may be --- */

/* An attribute's type, value and author's tags stand in its object's JSON, or the value is one of the item's. In JSON, some
   characters may be escaped, so the index is asked for the runs between those. */
static uint64_t text_where(struct key_index keys, struct bytes text, bool wildcard) {
    uint64_t slices = KEYS_EVERYWHERE;
    for (size_t at = 0, from = 0; at <= text.size && slices != 0; at++) {
        const uint8_t byte = at < text.size ? text.data[at] : 0;
        if (byte >= ' ' && byte <= '~' && !strchr(wildcard ? "\"\\/%" : "\"\\/", byte)) continue;
        if (at > from) slices &= substring_where(keys, bytes_of(text.data + from, at - from));
        from = at + 1;
    }
    return slices | escaped_where(keys);
}

static uint64_t term_where(struct key_index keys, const struct misp_term *term) {
    struct arena arena = {0};
    struct observable outer;
    uint64_t slices = KEYS_EVERYWHERE;
    if (!term->inside) return text_where(keys, term->text, term->wildcard);
    if (within_read(&outer, term->text, &arena))
        slices = inside_where(keys, outer) | text_where(keys, outer.kind == OBSERVABLE_DOMAIN ? outer.value : term->text, false);
    arena_free(&arena);
    return slices;
}

static bool filter_narrows(const struct misp_query *query, enum misp_filter filter) {
    const struct misp_filter_terms *terms = &query->filters[filter];
    bool wanted = false;
    if (filter == MISP_FILTER_TAGS && !search_by_authors_tags(query)) return false;
    for (size_t i = terms->first; i < terms->end; i++) wanted |= query->terms[i].use != MISP_TERM_NOT;
    return wanted && terms->end - terms->first <= TERMS_MAX;
}

static uint64_t terms_where(struct key_index keys, const struct misp_query *query, enum misp_filter filter) {
    const struct misp_filter_terms *terms = &query->filters[filter];
    uint64_t all = KEYS_EVERYWHERE, one = terms->any_or ? 0 : KEYS_EVERYWHERE;
    if (!filter_narrows(query, filter)) return KEYS_EVERYWHERE;
    for (const struct misp_term *term = query->terms + terms->first; term < query->terms + terms->end; term++) {
        if (term->use == MISP_TERM_AND) all &= term_where(keys, term);
        if (term->use == MISP_TERM_OR) one |= term_where(keys, term);
    }
    return all & one;
}

/* An object that came from MISP names its type. Any other has it by the kind of its value; a text may have several. */
static uint64_t types_where(struct key_index keys, const struct misp_query *query) {
    if (!filter_narrows(query, MISP_FILTER_TYPE)) return KEYS_EVERYWHERE;
    uint64_t slices = substring_where(keys, bytes_of_text(MISP_EXTENSION));
    if (slices != 0) slices &= terms_where(keys, query, MISP_FILTER_TYPE);
    for (enum observable_kind kind = OBSERVABLE_IPV4; kind <= OBSERVABLE_TEXT; kind++) {
        const struct bytes type = bytes_of_text(misp_made_type(kind));
        if (kind == OBSERVABLE_TEXT || misp_query_passes(query, MISP_FILTER_TYPE, &type, 1)) slices |= kind_where(keys, kind);
    }
    return slices;
}

static uint64_t query_where(const void *query, struct key_index keys) {
    uint64_t slices = types_where(keys, query);
    if (slices != 0) slices &= terms_where(keys, query, MISP_FILTER_VALUE);
    return slices == 0 ? 0 : slices & terms_where(keys, query, MISP_FILTER_TAGS);
}

/* --- the objects --- */

/* A deleted attribute has no object, and passes every filter on types and tags. */
static bool may_plan(const struct misp_query *query) {
    if (!misp_query_has(query, MISP_FILTER_VALUE) && misp_accepts(query->deleted, true)) return false;
    return filter_narrows(query, MISP_FILTER_VALUE) || filter_narrows(query, MISP_FILTER_TYPE) ||
           filter_narrows(query, MISP_FILTER_TAGS);
}

/* Several readers may share the terms, so the walk depends on the pages alone. Rights are checked with each result. */
enum err search_plan(struct engine *engine, const struct misp_catalogue *catalogue, struct search_terms *terms) {
    if (terms->indexed || terms->planned || !may_plan(&terms->query)) return OK;
    struct walk walk = {.engine = engine, .depth = WALK_UNVERIFIED};
    struct plan plan = {.where = query_where, .wanted = &terms->query};
    struct search search;
    enum err err = search_begin(&search, engine, catalogue, terms);
    terms->planned = true;
    plan_walk(&plan, &walk);
    while (err == OK && walk.looked < OBJECTS_MAX && terms->cursor_count <= CATCH_UP_OBJECTS_MAX && offer_next(search.offer, &walk))
        if ((search_object(&search) && search_terms_add(terms, search.offer->object.view.cursor) != OK) || search.failed)
            err = ERR_MEMORY;
    const enum err read = walk_end(&walk);
    terms->indexed = err == OK && read == OK && walk.done;
    plan_free(&plan);
    search_end(&search);
    return err != OK ? err : read;
}
