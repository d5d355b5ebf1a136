#include "node/web/taxii_page.h"

#include "node/web/taxii_versions.h"
#include "node/control/requests_objects.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A lookup of all stored versions of some objects, as far as the TAXII collection shows them. */
struct lookup {
    struct taxii_filter scan;
    struct {
        struct taxii_copy *items;
        size_t count, room;
        /* for each object id that is looked up, the stored versions and duplicates found; in the same order as the ids in `scan` */
    } copies[TAXII_VALUES_MAX];
    bool failed;
};

void taxii_page_free(struct taxii_page *page) {
    buf_free(&page->text);
    buf_free(&page->ids);
    free(page->entries);
    *page = (struct taxii_page){0};
}

void taxii_page_add(struct taxii_page *page, const struct web_record *record, size_t start, bool doubtful) {
    struct taxii_entry *grown = array_room(page->entries, page->count, &page->room, sizeof *grown);
    if (!grown) {
        page->text.failed = true;
        return;
    }
    page->entries = grown;
    page->entries[page->count++] = (struct taxii_entry){.start = start,
                                                        .id = page->ids.size,
                                                        .cursor = record->cursor,
                                                        .added_us = record->added_us,
                                                        .doubtful = doubtful,
                                                        .names_spec = record->facts.spec_version[0] != 0,
                                                        .verdict = record->verdict.value};
    if (doubtful) {
        buf_put(&page->ids, record->item->id);
        buf_put_u8(&page->ids, 0);
    }
    buf_put_text(&page->text, ",");
}

void taxii_page_verdicts(const struct taxii_page *page, struct buf *out) {
    size_t first = 0;
    while (first < page->count && page->entries[first].verdict == VERDICT_UNREPORTED) first++;
    if (first == page->count) return;
    buf_put_text(out, "\"x_comity_verdicts\":[");
    for (size_t i = 0; i < page->count; i++) {
        const enum verdict_word word = verdict_word_of(page->entries[i].verdict);
        const char *quote = word == VERDICT_NONE ? "" : "\"";
        buf_put_text(out, quote);
        buf_put_text(out, word == VERDICT_NONE ? "null" : verdict_word_name(word));
        buf_put_text(out, quote);
        buf_put_text(out, i + 1 < page->count ? "," : "],");
    }
}

/* --- the other versions --- */

static size_t id_index(const struct taxii_filter *scan, struct bytes id) {
    size_t at = 0;
    while (at < scan->id_count && !bytes_equal_text(id, scan->ids[at])) at++;
    return at;
}

static bool on_copy(void *context, const struct web_record *record) {
    struct lookup *lookup = context;
    size_t at = id_index(&lookup->scan, record->item->id), count;
    if (at == lookup->scan.id_count) return true;
    count = lookup->copies[at].count;
    if (count == lookup->copies[at].room) {
        size_t room = count ? 2 * count : 16;
        struct taxii_copy *grown = reallocarray(lookup->copies[at].items, room, sizeof *grown);
        lookup->failed |= !grown;
        if (!grown) return false;
        lookup->copies[at].items = grown;
        lookup->copies[at].room = room;
    }
    struct taxii_copy *copy = &lookup->copies[at].items[lookup->copies[at].count++];
    *copy = (struct taxii_copy){.cursor = record->cursor, .modified_us = web_facts_version_us(&record->facts)};
    snprintf(copy->author, sizeof copy->author, "%.*s", (int)record->author.size, (const char *)record->author.data);
    return true;
}

static enum err lookup_run(struct lookup *lookup, struct web *web, const struct taxii_filter *filter, unsigned labels) {
    struct told_page_end end = {.more = true};
    enum err err = OK;
    for (size_t i = 0; i < TAXII_VALUES_MAX; i++) lookup->copies[i].count = 0;
    lookup->scan.position = 0;
    while (err == OK && end.more && !lookup->failed) {
        err = web_page(web, &lookup->scan, labels, on_copy, lookup, &end);
        lookup->scan.position = end.after;
    }
    for (size_t i = 0; err == OK && i < lookup->scan.id_count; i++)
        taxii_versions_choose(lookup->copies[i].items, lookup->copies[i].count, filter, filter->copies);
    return err == OK && lookup->failed ? ERR_MEMORY : err;
}

static bool chosen(const struct lookup *lookup, const struct taxii_page *page, const struct taxii_entry *entry) {
    size_t at = entry->doubtful ? id_index(&lookup->scan, bytes_of_text((const char *)page->ids.data + entry->id)) : 0;
    if (!entry->doubtful || at == lookup->scan.id_count) return !entry->doubtful;
    for (size_t i = 0; i < lookup->copies[at].count; i++)
        if (lookup->copies[at].items[i].cursor == entry->cursor) return lookup->copies[at].items[i].chosen;
    /* the lookup of the object's versions no longer found this stored copy, so the object was withdrawn in the meantime: leave it
       out of the TAXII page */
    return false;
}

/* Collects into the lookup's filter the ids of the page's entries, from index `from` on, whose other versions must be looked up: as
   many as fit into one request to the engine. Returns the index of the first entry not handled. */
static size_t ids_gather(struct lookup *lookup, const struct taxii_page *page, size_t from) {
    struct taxii_filter *scan = &lookup->scan;
    scan->id_count = 0;
    for (; from < page->count; from++) {
        if (!page->entries[from].doubtful) continue;
        const char *id = (const char *)page->ids.data + page->entries[from].id;
        if (id_index(scan, bytes_of_text(id)) < scan->id_count) continue;
        if (scan->id_count == TAXII_VALUES_MAX) break;
        snprintf(scan->ids[scan->id_count++], sizeof *scan->ids, "%s", id);
    }
    return from;
}

enum err taxii_page_settle(struct taxii_page *page, struct web *web, const struct taxii_filter *filter, unsigned labels) {
    size_t kept = 0, end = page->count > 0 ? page->entries[0].start : 0;
    enum err err = page->text.failed || page->ids.failed ? ERR_MEMORY : OK;
    if (err != OK || page->ids.size == 0) return err;
    struct lookup *lookup = calloc(1, sizeof *lookup);
    if (!lookup) return ERR_MEMORY;
    taxii_filter_init(&lookup->scan);
    lookup->scan.chosen_later = true;
    lookup->scan.specs = filter->specs;
    lookup->scan.scope = filter->scope;
    lookup->scan.user = filter->user;
    for (size_t i = 0; i < page->count && err == OK;) {
        size_t behind = ids_gather(lookup, page, i);
        if (lookup->scan.id_count > 0) err = lookup_run(lookup, web, filter, labels);
        for (; i < behind && err == OK; i++) {
            struct taxii_entry entry = page->entries[i];
            size_t size = (i + 1 < page->count ? page->entries[i + 1].start : page->text.size) - entry.start;
            if (!chosen(lookup, page, &entry)) continue;
            memmove(page->text.data + end, page->text.data + entry.start, size);
            entry.start = end;
            entry.doubtful = false;
            end += size;
            page->entries[kept++] = entry;
        }
    }
    if (err == OK) {
        page->count = kept;
        page->text.size = end;
    }
    buf_clear(&page->ids);
    for (size_t i = 0; i < TAXII_VALUES_MAX; i++) free(lookup->copies[i].items);
    free(lookup);
    return err;
}
