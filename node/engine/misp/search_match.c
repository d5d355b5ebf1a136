#include "node/engine/misp/search_match.h"

#include "crypto/bisect.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"
#include "node/engine/objects/versions.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ID_BYTES 24

/* --- the objects that have the query's values --- */

/* The index gives the oldest objects first, so it is asked again with more room until it has given all. */
static enum err reading_add(struct search *search, struct search_reading reading) {
    size_t count = 0;
    for (bool full = true; full;) {
        if (search->cursor_room - search->cursor_count <= count) {
            if (search->cursor_room >= SEARCH_HOLDERS_MAX) return ERR_LIMIT;
            const size_t room = search->cursor_room ? 4 * search->cursor_room : 256;
            uint64_t *cursors = realloc(search->cursors, room * sizeof *cursors);
            if (!cursors) return ERR_MEMORY;
            search->cursors = cursors;
            search->cursor_room = room;
        }
        const size_t left = search->cursor_room - search->cursor_count;
        count = store_find_value(search->engine->store, reading.value, search->cursors + search->cursor_count, left);
        full = count == left;
    }
    search->cursor_count += count;
    if (count == 0) return store_find_result(search->engine->store);
    struct search_reading *readings = array_room(search->readings, search->reading_count, &search->reading_room, sizeof *readings);
    if (!readings) return ERR_MEMORY;
    search->readings = readings;
    readings[search->reading_count++] = reading;
    return store_find_result(search->engine->store);
}

static enum err text_find(struct search *search, struct bytes text, struct bytes spelled) {
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    enum err err = OK;
    const size_t count = observable_guess(values, text, &search->arena);
    for (size_t i = 0; i < count && err == OK; i++) err = reading_add(search, (struct search_reading){values[i], spelled});
    return err;
}

/* The index has a URL with its spaces escaped. */
static enum err spaced_find(struct search *search, struct bytes text) {
    uint8_t *escaped = arena_take(&search->arena, 3 * text.size);
    size_t size = 0;
    if (!escaped) return ERR_MEMORY;
    for (size_t i = 0; i < text.size; i++) {
        const struct bytes part = text.data[i] == ' ' ? bytes_of_text("%20") : bytes_of(text.data + i, 1);
        memcpy(escaped + size, part.data, part.size);
        size += part.size;
    }
    return text_find(search, bytes_of(escaped, size), text);
}

/* Looks up the values of a MISP query in the index, to find the objects that contain them. The index stores the halves of a
   composite value such as "domain|ip" separately, so the first half of such a value is looked up too. */
static enum err holders_find(struct search *search) {
    const struct misp_query *query = search->query;
    enum err err = OK;
    for (const struct misp_term *term = query->terms; term < query->terms + query->term_count && err == OK; term++) {
        if (term->filter != MISP_FILTER_VALUE || term->use == MISP_TERM_NOT) continue;
        const uint8_t *bar = memchr(term->text.data, '|', term->text.size);
        err = text_find(search, term->text, term->text);
        if (err == OK && memchr(term->text.data, ' ', term->text.size)) err = spaced_find(search, term->text);
        if (err == OK && bar)
            err = text_find(search, bytes_of(term->text.data, (size_t)(bar - term->text.data)), (struct bytes){0});
    }
    if (search->cursor_count > 1) qsort(search->cursors, search->cursor_count, sizeof *search->cursors, u64_order);
    return err;
}

enum err search_begin(struct search *search, struct engine *engine, const struct misp_catalogue *catalogue,
                      const struct misp_query *query) {
    *search = (struct search){.engine = engine, .query = query, .indexed = misp_query_indexed(query)};
    enum err err = search->indexed ? holders_find(search) : OK;
    if (err != OK || (search->indexed && search->cursor_count == 0)) return err;
    search->offer = offer_new();
    if (!search->offer) return ERR_MEMORY;
    offer_begin(search->offer, engine, &catalogue->view);
    return jsontree_init(&search->tree);
}

void search_end(struct search *search) {
    offer_free(search->offer);
    free(search->cursors);
    free(search->readings);
    free(search->texts);
    arena_free(&search->arena);
    jsontree_free(&search->tree);
    buf_free(&search->json);
    *search = (struct search){0};
}

/* Does any object that contains one of the query's values have a cursor from `low` to `high`, inclusive? */
static bool holder_between(const struct search *search, uint64_t low, uint64_t high) {
    const size_t from = BISECT(i, 0, search->cursor_count, search->cursors[i] < low);
    return from < search->cursor_count && search->cursors[from] <= high;
}

/* --- texts for a filter --- */

static void text_add(struct search *search, struct bytes text) {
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
    if (search->indexed && !holder_between(search, event->cursor_low, event->cursor_high)) return false;
    if (event->labels == 0 && !misp_accepts(query->deleted, true)) return false;
    if (!misp_accepts(query->published, true) || !misp_period_has(query->event_time, event->changed_s)) return false;
    if (event->changed_s < query->attribute_time.from_s || event->made_s > query->attribute_time.to_s) return false;
    return names_pass(search, MISP_FILTER_EVENT, event->uuid, NULL) && facts_pass(search, event);
}

/* --- attributes --- */

bool search_row(struct search *search, const struct misp_head *event, const struct misp_row *row) {
    const struct misp_query *query = search->query;
    /* In a search for events, the parameter `deleted` only adds deleted attributes to the events; it never excludes live ones. */
    const bool wanted = misp_accepts(query->deleted, row->deleted) || (query->kind == MISP_QUERY_EVENTS && !row->deleted);
    if (!wanted || (search->indexed && !holder_between(search, row->cursor, row->cursor))) return false;
    if (!row->deleted && !search->rejudge && !misp_accepts(query->to_ids, row->to_ids)) return false;
    return misp_period_has(query->attribute_time, row->changed_s) &&
           names_pass(search, MISP_FILTER_ATTRIBUTE, row->uuid, event->uuid);
}

/* Does the attribute's value match the MISP query's filter on values? It can match as written, by either half if it is composite
   ("domain|ip"), or in any spelling with the same normal form. */
static bool value_passes(struct search *search, const struct misp_row *row) {
    const struct misp_written *attribute = &search->attribute;
    const struct bytes value = attribute->value;
    const uint8_t *bar = misp_written_composite(attribute) && value.size > 0 ? memchr(value.data, '|', value.size) : NULL;
    text_add(search, value);
    if (bar) {
        text_add(search, bytes_of(value.data, (size_t)(bar - value.data)));
        text_add(search, bytes_of(bar + 1, value.size - (size_t)(bar + 1 - value.data)));
    }
    const size_t from = attribute->back ? 0 : row->index, to = attribute->back ? attribute->item->observable_count : from + 1;
    for (const struct search_reading *each = search->readings; each && each < search->readings + search->reading_count; each++)
        for (size_t i = from; i < to && each->spelled.size > 0; i++)
            if (search_key_matches(attribute->item->observables[i], each->value)) text_add(search, each->spelled);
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
    if (misp_query_has(query, MISP_FILTER_VALUE) && !value_passes(search, row)) return false;
    if (query->warninglist && offer_never_blocked(search->offer, row->index)) return false;
    return !misp_query_has(query, MISP_FILTER_TAGS) || attribute_tags_pass(search);
}

bool search_needs_attributes(const struct misp_query *query) {
    for (enum misp_filter filter = MISP_FILTER_VALUE; filter <= MISP_FILTER_ATTRIBUTE; filter++)
        if (misp_query_has(query, filter)) return true;
    return query->to_ids != MISP_ACCEPTS_BOTH || query->attribute_time.from_s > 0 || query->attribute_time.to_s < UINT64_MAX;
}
