/* taxii_objects: the content of a collection: objects, manifest and versions, all from the same ordered pages. Each object has its
   label in its object_marking_refs. Every collection returns the definitions of node/formats/markings/markdefs.h to a client that
   requests them by id or by type. An unfiltered page ends with the definitions that its objects refer to (taxii_definitions.h). */
#define _GNU_SOURCE /* memmem */
#include "node/base/clock.h"
#include "node/control/page_record.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/stixid.h"
#include "node/web/taxii_definitions.h"
#include "node/web/taxii_media.h"
#include "node/web/taxii_page.h"
#include "node/web/taxii_recalls.h"
#include "node/web/web_state.h"
#include "node/control/requests_objects.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ROUNDS_MS         5000                /* a page that is still empty is asked for again this long */
#define DEFINITION_PLACE  (1ull << 63)        /* a `next` with it goes on among the marking-definitions of markdefs.h, */
#define DEFINITIONS_US    1664582400000000ull /* which were added one microsecond after the other, before all objects */
#define DECIMAL_BYTES     24
#define DEFINITION_PREFIX "marking-definition--"

struct listing {
    enum taxii_list list;
    const struct taxii_filter *filter;
    struct taxii_page page;
    struct taxii_definitions definitions;
};

static void manifest_put(struct listing *listing, const struct web_record *record, const char *added, const char *version) {
    struct json_out json = json_out_of(&listing->page.text);
    json_out_map(&json, KEY("id", record->item->id), KEY("date_added", added), KEY("version", version),
                 KEY("media_type", web_facts_stix_20(&record->facts) ? TAXII_MEDIA_STIX_20 : TAXII_MEDIA_STIX));
}

/* Agencies may publish the same version of one object, each for itself: TAXII knows it by its date, once. */
static bool version_listed(const struct listing *listing, const char *version) {
    char text[WEB_FACTS_TEXT_MAX + 2];
    int size = snprintf(text, sizeof text, "\"%s\"", version);
    return memmem(listing->page.text.data, listing->page.text.size, text, (size_t)size) != NULL;
}

static bool on_record(void *context, const struct web_record *record) {
    struct listing *listing = context;
    const struct web_facts *facts = &record->facts;
    const struct taxii_filter *filter = listing->filter;
    size_t start = listing->page.text.size;
    /* A version that the engine reports as last is also the last of its specification version. Any other version may still be the
       last of its own specification version. */
    bool asked = taxii_filter_asks(filter, record->versions, filter->moment_count > 0 ? web_facts_version_us(facts) : 0);
    if (!asked && filter->versions == 0) return true;
    char added[MOMENT_TEXT_BYTES] = "";
    if (listing->list != TAXII_OBJECTS) moment_text_us(added, record->added_us);
    const char *version = facts->modified[0] ? facts->modified : facts->created[0] ? facts->created : added;
    if (listing->list == TAXII_VERSIONS && version_listed(listing, version)) return true;
    const unsigned definitions =
        listing->list == TAXII_OBJECTS ? taxii_object_put(&listing->page.text, record, &listing->definitions) : 0;
    if (listing->list == TAXII_MANIFEST) manifest_put(listing, record, added, version);
    if (listing->list == TAXII_VERSIONS) {
        struct json_out json = json_out_of(&listing->page.text);
        json_out_text(&json, version);
    }
    taxii_page_add(&listing->page, record, start, !asked || (record->versions & PAGE_RECORD_COPIED) != 0);
    if (!listing->page.text.failed) listing->page.entries[listing->page.count - 1].definitions = definitions;
    return true;
}

/* --- marking-definitions --- */

/* Was this one asked for? */
static bool definition_wanted(const struct taxii_filter *filter, size_t at) {
    bool by_id = filter->id_count == 0, by_type = filter->type_count == 0;
    uint64_t created_us = 0;
    /* The extensions' creator is not listed among the identities that agencies publish. */
    if (by_id && (by_type || strncmp(markdefs[at].id, "identity--", strlen("identity--")) == 0)) return false;
    for (size_t i = 0; i < filter->id_count; i++) by_id |= markdefs_find(bytes_of_text(filter->ids[i])) == at;
    for (size_t i = 0; i < filter->type_count; i++)
        by_type |= bytes_equal_text(stixid_type(bytes_of_text(markdefs[at].id)), filter->types[i]);
    if (!by_id || !by_type || DEFINITIONS_US + at <= filter->after_us) return false;
    return moment_parse_us(&created_us, bytes_of_text(markdefs[at].created)) && taxii_filter_spec(filter, TAXII_SPEC_21) &&
           taxii_filter_version(filter, CONTROL_VERSION_LAST | CONTROL_VERSION_FIRST, created_us);
}

/* They come first. *end: where to go on, if the page is full. */
static enum err definitions_list(struct taxii_filter *filter, struct listing *listing, struct told_page_end *end) {
    size_t at = filter->position & DEFINITION_PLACE ? filter->position & ~DEFINITION_PLACE : filter->position ? MARKDEFS_COUNT : 0;
    struct item *item = NULL;
    for (; at < MARKDEFS_COUNT && listing->page.count < filter->limit; at++) {
        if (!definition_wanted(filter, at)) continue;
        if (!item) item = calloc(1, sizeof *item);
        if (!item) return ERR_MEMORY;
        struct web_record record = {
            .added_us = DEFINITIONS_US + at, .versions = CONTROL_VERSION_LAST | CONTROL_VERSION_FIRST, .item = item};
        item->id = bytes_of_text(markdefs[at].id);
        item->text = bytes_of_text(markdefs[at].text);
        snprintf(record.facts.created, sizeof record.facts.created, "%s", markdefs[at].created);
        snprintf(record.facts.spec_version, sizeof record.facts.spec_version, "2.1");
        on_record(listing, &record);
    }
    free(item);
    if (filter->position & DEFINITION_PLACE) filter->position = 0;
    if (listing->page.count == filter->limit) *end = (struct told_page_end){.after = DEFINITION_PLACE | at, .more = true};
    return OK;
}

/* A published definition may have a weaker label than the objects that refer to it. A client that requests only definitions
   therefore also gets them in the collection of those objects. */
static unsigned labels_shown(const struct web_request *request, const struct web_collection *collection,
                             const struct taxii_filter *filter) {
    if (filter->id_count == 0) return collection->labels;
    for (size_t i = 0; i < filter->id_count; i++)
        if (strncmp(filter->ids[i], DEFINITION_PREFIX, strlen(DEFINITION_PREFIX)) != 0) return collection->labels;
    return collection->labels | taxii_labels_weaker(&request->user, collection->labels);
}

/* --- the filter --- */

struct query {
    struct taxii_filter *filter;
    enum err err;
    char why[TAXII_WHY_MAX];
};

static enum MHD_Result on_argument(void *context, enum MHD_ValueKind kind, const char *key, const char *value) {
    struct query *query = context;
    (void)kind;
    if (strcmp(key, "next") != 0) query->err = taxii_filter_add(query->filter, key, value, query->why);
    return query->err == OK ? MHD_YES : MHD_NO;
}

static enum MHD_Result query_refused(struct web_request *request, const char *why) {
    return web_error(request, MHD_HTTP_BAD_REQUEST, "%s", why);
}

/* A good `next` wins over all other filters; only the limit may change on the way. False: the answer was queued. */
static bool filter_read(struct web_request *request, const struct web_collection *collection, struct taxii_filter *filter,
                        enum MHD_Result *result) {
    struct query query = {.filter = filter};
    const char *next = MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, "next");
    const char *limit = MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, "limit");
    taxii_filter_init(filter);
    enum err err = next && *next ? taxii_next_read(filter, next, collection->uuid, request->web->next_key) : ERR_NOT_FOUND;
    if (err == OK) {
        query.err = limit ? taxii_filter_add(filter, "limit", limit, query.why) : OK;
    } else if (err == ERR_NOT_FOUND) {
        MHD_get_connection_values(request->connection, MHD_GET_ARGUMENT_KIND, on_argument, &query);
        taxii_filter_finish(filter);
        filter->shown_us = filter->after_us;
        filter->polls = filter->after_us > 0;
    } else {
        *result = query_refused(request, "next: not one that this server gave; begin again without it");
        return false;
    }
    if (query.err == OK) return true;
    *result = query_refused(request, query.why);
    return false;
}

/* One object: the versions resource shows all of its versions unless it is asked otherwise. */
static bool filter_object(struct taxii_filter *filter, enum taxii_list list, const char *id) {
    if (strlen(id) > ITEM_ID_BYTES_MAX) return false;
    memcpy(filter->ids[0], id, strlen(id) + 1);
    filter->id_count = 1;
    filter->type_count = 0;
    if (list == TAXII_VERSIONS) filter->all_versions = true;
    return true;
}

/* --- the answer --- */

static enum MHD_Result listing_send(struct web_request *request, struct listing *listing, struct taxii_filter *filter,
                                    const struct web_collection *collection, const struct told_page_end *end) {
    struct taxii_page *page = &listing->page;
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = TAXII_MEDIA};
    uint64_t first_us = page->count > 0 ? page->entries[0].added_us : filter->shown_us;
    /* An answer names its node: after another one's the client may be given what it has. */
    char node[DECIMAL_BYTES];
    snprintf(node, sizeof node, "%llu", (unsigned long long)(atomic_load(&request->web->newest_gone) >> 32));
    answer.headers[0] = "X-Comity-Node", answer.headers[1] = node;
    if (page->count > 0) filter->shown_us = page->entries[page->count - 1].added_us, page->text.size--; /* the last comma */
    atomic_fetch_add(&request->web->objects_sent, page->count);
    const bool empty = page->count == 0;
    answer.body = page->text;
    page->text = (struct buf){0};
    /* TAXII allows no empty list. An empty `objects` stays, because Elastic's integration needs the key. */
    const bool no_versions = listing->list == TAXII_VERSIONS && empty;
    if (no_versions) buf_clear(&answer.body);
    buf_put_text(&answer.body, no_versions ? "{" : "],");
    if (listing->list == TAXII_OBJECTS) taxii_page_verdicts(page, &answer.body);
    /* OpenCTI's connector taxii2 takes the server for one of TAXII 2.0 if neither the envelope nor its first object names a
       version. It then pages by the manifest's dates, and never comes to an end. */
    if (listing->list == TAXII_OBJECTS && !empty && !page->entries[0].names_spec)
        buf_put_text(&answer.body, "\"spec_version\":\"2.1\",");
    taxii_page_free(page);
    /* Both dates belong to every such answer (3.2). Where nothing is shown they tell where the client stands, so that one that goes on
       by the last date neither forgets its place nor leaves anything out. */
    moment_text_us(answer.first, first_us);
    moment_text_us(answer.last, filter->shown_us);
    if (end->more) {
        filter->position = end->after;
        filter->after_us = 0;
        buf_put_text(&answer.body, "\"more\":true,\"next\":\"");
        enum err err = taxii_next_write(&answer.body, filter, collection->uuid, request->web->next_key);
        if (err != OK) answer.body.failed = true;
        buf_put_text(&answer.body, "\"}");
    } else {
        buf_put_text(&answer.body, "\"more\":false}");
    }
    return web_answer(request, &answer);
}

static enum MHD_Result listing_failed(struct web_request *request, struct listing *listing, enum err err) {
    taxii_page_free(&listing->page);
    if (err == ERR_CORRUPT)
        return web_error(request, MHD_HTTP_INTERNAL_SERVER_ERROR, "The store cannot be read; the operator's log says more");
    return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "%s", web_refused("The node does not answer at this moment"));
}

static enum MHD_Result list_filtered(struct web_request *request, const struct web_collection *collection, enum taxii_list list,
                                     bool one, struct taxii_filter *filter) {
    struct web *web = request->web;
    struct listing listing = {.list = list, .filter = filter};
    struct told_page_end end = {.after = filter->position};
    uint64_t deadline_ms = clock_monotonic_ms() + ROUNDS_MS;
    enum err err = taxii_collection_scope(request, collection, &filter->scope);
    if (err != OK) return listing_failed(request, &listing, err);
    filter->user = &request->user;
    filter->chosen_later = filter->specs != 0 && !filter->all_versions;
    filter->copies = list == TAXII_MANIFEST;
    unsigned labels = labels_shown(request, collection, filter);
    uint64_t limit = filter->limit;
    buf_put_text(&listing.page.text, list == TAXII_VERSIONS ? "{\"versions\":[" : "{\"objects\":[");
    err = definitions_list(filter, &listing, &end);
    if (err != OK) return listing_failed(request, &listing, err);
    filter->limit -= listing.page.count;
    /* Most polls find nothing new: they cost the engine nothing. A `next` always asks it, for the last page may have come from the
       engine before its news did. */
    const bool recalls = list == TAXII_OBJECTS && !one && taxii_recalls_wanted(web, filter);
    bool nothing = filter->limit == 0;
    nothing |= filter->after_us > 0 && filter->after_us >= atomic_load(&web->newest_us);
    struct taxii_page recalled = {0};
    if (recalls) err = taxii_recalls_find(&recalled, web, filter, labels);
    nothing &= recalled.count == 0 || filter->limit == 0;
    while (err == OK && !nothing) {
        err = web_page(web, filter, labels, on_record, &listing, &end);
        if (err == OK) err = taxii_page_settle(&listing.page, web, filter, labels);
        /* If all objects were skipped and more follow, continue instead of returning an empty page. */
        if (!end.more || listing.page.count > 0 || clock_monotonic_ms() > deadline_ms) break;
        filter->position = end.after;
    }
    filter->limit = limit;
    if (err == OK) taxii_recalls_merge(&listing.page, &recalled, limit, &end);
    taxii_page_free(&recalled);
    if (err != OK) return listing_failed(request, &listing, err);
    if (one && listing.page.count == 0 && filter->after_us == 0 && filter->position == 0) {
        taxii_page_free(&listing.page);
        return web_error(request, MHD_HTTP_NOT_FOUND, "There is no such object in this collection");
    }
    if (list == TAXII_OBJECTS) err = taxii_definitions_add(&listing.page, &listing.definitions, web, filter, labels, &end);
    if (err != OK) return listing_failed(request, &listing, err);
    return listing_send(request, &listing, filter, collection, &end);
}

enum MHD_Result taxii_list(struct web_request *request, const struct web_collection *collection, enum taxii_list list,
                           const char *id) {
    struct taxii_filter *filter = calloc(1, sizeof *filter);
    enum MHD_Result result = MHD_NO;
    if (filter && filter_read(request, collection, filter, &result)) {
        if (!id || filter_object(filter, list, id))
            result = list_filtered(request, collection, list, id != NULL, filter);
        else
            result = web_error(request, MHD_HTTP_NOT_FOUND, "There is no such object in this collection");
    }
    free(filter);
    return result;
}
