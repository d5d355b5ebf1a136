#include "node/apps/misp/engine/search_match.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/export/export.h"
#include "node/export/misp_tags.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ID_BYTES 24

enum err search_begin(struct search *search, struct engine *engine, const struct misp_catalogue *catalogue,
                      const struct search_terms *terms) {
    *search = (struct search){.engine = engine, .query = &terms->query, .terms = terms};
    if (terms->indexed && terms->cursor_count == 0) return OK;
    search->offer = offer_new();
    if (!search->offer) return ERR_MEMORY;
    offer_begin(search->offer, engine, &catalogue->view);
    return jsontree_init(&search->tree);
}

void search_end(struct search *search) {
    offer_free(search->offer);
    free(search->texts);
    jsontree_free(&search->tree);
    buf_free(&search->json);
    arena_free(&search->outers);
    *search = (struct search){0};
}

/* --- texts for a filter --- */

static void text_add(void *context, struct bytes text) {
    struct search *search = context;
    struct bytes *texts = array_room(search->texts, search->text_count, &search->text_room, sizeof *texts);
    search->failed |= !texts;
    if (!texts) return;
    search->texts = texts;
    texts[search->text_count++] = text;
}

/* Does the query's filter accept the texts collected in search->texts? Empties that list. */
static bool texts_pass(struct search *search, enum misp_filter filter) {
    const size_t count = search->text_count;
    search->text_count = 0;
    return misp_query_passes(search->query, filter, search->texts, count);
}

static bool text_passes(const struct search *search, enum misp_filter filter, struct bytes text) {
    return misp_query_passes(search->query, filter, &text, 1);
}

/* Parses the JSON in search->json and returns its root node; 0: out of memory. Filters test the same JSON that the reader would
   get, so that filter and output cannot disagree. */
static uint32_t written_read(struct search *search) {
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    jsontree_clear(&search->tree);
    search->failed |= search->json.failed || jsontree_add(&search->tree, bytes_of_buf(&search->json), &root, &fault) != OK;
    buf_clear(&search->json);
    return search->failed ? 0 : root;
}

static bool tags_pass(struct search *search, uint32_t root, enum misp_filter filter) {
    const struct jsontree *tree = &search->tree;
    const uint32_t tags = jsontree_member(tree, root, bytes_of_text("Tag"));
    for (uint32_t tag = tags ? jsontree_at(tree, tags)->child : 0; tag; tag = jsontree_at(tree, tag)->next)
        text_add(search, jsontree_string(tree, tag, "name"));
    return texts_pass(search, filter);
}

/* Does the query's filter accept this UUID, the decimal id derived from it, or the further UUID `also` (which may be null)? */
static bool names_pass(const struct search *search, enum misp_filter filter, const uint8_t *uuid, const uint8_t *also) {
    char id[ID_BYTES], text[UUID_CHARS + 1], other[UUID_CHARS + 1] = "";
    if (!misp_query_has(search->query, filter)) return true;
    snprintf(id, sizeof id, "%" PRIu64, misp_decimal_id(uuid));
    uuid_text(text, uuid);
    if (also) uuid_text(other, also);
    const struct bytes names[] = {bytes_of_text(id), bytes_of_text(text), bytes_of_text(other)};
    return misp_query_passes(search->query, filter, names, also ? 3 : 2);
}

/* --- events --- */

static bool facts_pass(struct search *search, struct misp_head *event) {
    const struct misp_query *query = search->query;
    const bool dated = query->event_date.from_s > 0 || query->event_date.to_s < UINT64_MAX;
    if (!dated && !misp_query_has(query, MISP_FILTER_EVENT_TAGS) && !misp_query_has(query, MISP_FILTER_INFO) &&
        !misp_query_has(query, MISP_FILTER_THREAT_LEVEL) && !misp_query_has(query, MISP_FILTER_ORG))
        return true;
    struct json_out json = json_out_of(&search->json);
    json_out_object(&json);
    event_facts(&json, search->offer, event, &SEARCH_AUDIENCE);
    json_out_object_end(&json);
    const uint32_t root = written_read(search);
    if (!root) return false;
    const uint32_t creator = jsontree_member(&search->tree, root, bytes_of_text("Orgc"));
    text_add(search, jsontree_string(&search->tree, creator, "name"));
    text_add(search, jsontree_string(&search->tree, creator, "uuid"));
    text_add(search, jsontree_string(&search->tree, root, "orgc_id"));
    return texts_pass(search, MISP_FILTER_ORG) && tags_pass(search, root, MISP_FILTER_EVENT_TAGS) &&
           misp_period_has(query->event_date, misp_day_s(jsontree_string(&search->tree, root, "date"))) &&
           text_passes(search, MISP_FILTER_INFO, jsontree_string(&search->tree, root, "info")) &&
           text_passes(search, MISP_FILTER_THREAT_LEVEL, jsontree_string(&search->tree, root, "threat_level_id"));
}

bool search_event(struct search *search, struct misp_head *event) {
    const struct misp_query *query = search->query;
    if (search->terms->indexed && !search_terms_between(search->terms, event->cursor_low, event->cursor_high)) return false;
    if (event->labels == 0 && !misp_accepts(query->deleted, true)) return false;
    if (!misp_accepts(query->published, true) || !misp_period_has(query->event_time, event->changed_s)) return false;
    if (event->changed_s < query->attribute_time.from_s || event->made_s > query->attribute_time.to_s) return false;
    return names_pass(search, MISP_FILTER_EVENT, event->uuid, NULL) && facts_pass(search, event);
}

/* --- attributes --- */

bool search_row(struct search *search, const struct misp_head *event, const struct misp_row *row) {
    const struct misp_query *query = search->query;
    if (offer_row_is_report(row)) return false;
    /* In a search for events, the parameter `deleted` only adds deleted attributes to the events; it never excludes live ones. */
    const bool wanted = misp_accepts(query->deleted, row->deleted) || (query->kind == MISP_QUERY_EVENTS && !row->deleted);
    if (!wanted || (search->terms->indexed && !search_terms_between(search->terms, row->cursor, row->cursor))) return false;
    if (!row->deleted && !search->rejudge && !misp_accepts(query->to_ids, row->to_ids)) return false;
    return misp_period_has(query->attribute_time, row->changed_s) &&
           names_pass(search, MISP_FILTER_ATTRIBUTE, row->uuid, event->uuid);
}

/* Does the attribute's value match the MISP query's filter on values? It can match as written, by either half if it is composite
   ("domain|ip"), in any spelling with the same normal form, or by a network or *.name that it lies in. */
static bool value_passes(struct search *search, size_t index) {
    const struct misp_written *attribute = &search->attribute;
    const struct bytes value = attribute->value;
    const uint8_t *bar = misp_written_composite(attribute) && value.size > 0 ? memchr(value.data, '|', value.size) : NULL;
    text_add(search, value);
    if (bar) {
        text_add(search, bytes_of(value.data, (size_t)(bar - value.data)));
        text_add(search, bytes_of(bar + 1, value.size - (size_t)(bar + 1 - value.data)));
    }
    const size_t from = attribute->back ? 0 : index, to = attribute->back ? attribute->item->observable_count : from + 1;
    for (size_t i = from; i < to && search->terms->reading_count > 0; i++)
        search_terms_spellings(search->terms, attribute->item->observables[i], text_add, search);
    arena_reset(&search->outers);
    for (size_t i = from; i < to && i < attribute->item->observable_count; i++)
        search->failed |= !misp_query_outers(search->query, attribute->item->observables[i], &search->outers, text_add, search);
    return texts_pass(search, MISP_FILTER_VALUE);
}

static bool attribute_tags_pass(struct search *search) {
    struct misp_written attribute = search->attribute;
    struct json_out json = json_out_of(&search->json);
    attribute.tags = MISP_TAGS_WITH_EVENT;
    json_out_object(&json);
    misp_write_attribute(&json, &attribute);
    json_out_object_end(&json);
    const uint32_t root = written_read(search);
    return root && tags_pass(search, root, MISP_FILTER_TAGS);
}

bool search_attribute(struct search *search, const struct misp_row *row) {
    const struct misp_query *query = search->query;
    struct misp_written *attribute = &search->attribute;
    if (row->deleted) return !misp_query_has(query, MISP_FILTER_VALUE);
    if (!event_read_attribute(search->offer, row, search->uuid, attribute)) return false;
    if (search->rejudge) {
        if (versions_superseded(search->engine, &search->offer->object.view)) return false;
        (void)offer_judge(search->offer);
        attribute->to_ids = offer_to_ids(search->offer, row->index);
        if (!misp_accepts(query->to_ids, attribute->to_ids)) return false;
    }
    attribute->labels_before = 0;
    attribute->tags = query->event_tags ? MISP_TAGS_WITH_EVENT : MISP_TAGS_OWN;
    if (!text_passes(search, MISP_FILTER_TYPE, attribute->type) || !text_passes(search, MISP_FILTER_CATEGORY, attribute->category))
        return false;
    if (misp_query_has(query, MISP_FILTER_VALUE) && !value_passes(search, row->index)) return false;
    if (query->warninglist && offer_never_blocked(search->offer, row->index)) return false;
    return !misp_query_has(query, MISP_FILTER_TAGS) || attribute_tags_pass(search);
}

bool search_by_authors_tags(const struct misp_query *query) {
    const struct misp_filter_terms *terms = &query->filters[MISP_FILTER_TAGS];
    for (const struct misp_term *term = query->terms + terms->first; term < query->terms + terms->end; term++)
        if (term->wildcard || !misp_tag_is_authors(term->text)) return false;
    return terms->end > terms->first;
}

bool search_object(struct search *search) {
    struct offer *offer = search->offer;
    const bool by_tags = search_by_authors_tags(search->query);
    if (!export_carries_values(offer->object.view.item.type) && !misp_back_context(offer->object.view.item.type)) return false;
    (void)offer_back_read(offer);
    for (size_t i = 0; i < offer_count(offer); i++) {
        search->attribute = offer_attribute(offer, i);
        const struct misp_back *back = search->attribute.back;
        if (!text_passes(search, MISP_FILTER_TYPE, search->attribute.type)) continue;
        if (by_tags &&
            !misp_query_passes(search->query, MISP_FILTER_TAGS, back ? back->labels : NULL, back ? back->label_count : 0))
            continue;
        if (!misp_query_has(search->query, MISP_FILTER_VALUE) || value_passes(search, i)) return true;
    }
    return false;
}

bool search_needs_attributes(const struct misp_query *query) {
    for (enum misp_filter filter = MISP_FILTER_VALUE; filter <= MISP_FILTER_ATTRIBUTE; filter++)
        if (misp_query_has(query, filter)) return true;
    return query->to_ids != MISP_ACCEPTS_BOTH || query->attribute_time.from_s > 0 || query->attribute_time.to_s < UINT64_MAX;
}
