#include "node/web/taxii_definitions.h"

#include "node/control/requests_objects.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/markrefs.h"

#include <stdlib.h>
#include <string.h>

static void on_other(void *context, struct bytes id) {
    struct taxii_definitions *others = context;
    if (id.size != MARKDEFS_ID_BYTES || others->count == TAXII_VALUES_MAX) return;
    for (size_t i = 0; i < others->count; i++)
        if (bytes_equal_text(id, others->ids[i])) return;
    memcpy(others->ids[others->count], id.data, id.size);
    others->ids[others->count++][id.size] = 0;
}

unsigned taxii_object_put(struct buf *out, const struct web_record *record, struct taxii_definitions *others) {
    const size_t start = out->size;
    struct markrefs_seen seen = {.context = others, .other = others ? on_other : NULL};
    markrefs_put_at(out, record->item->text, markrefs_label_of(record->item, record->tlp), &record->facts.places, &seen);
    conditions_put(out, start, record->item->marks);
    if (out->failed) return 0;
    return markdefs_complete(seen.known | markdefs_extensions_in(bytes_of(out->data + start, out->size - start)));
}

unsigned taxii_labels_weaker(const struct web_user *user, unsigned labels) {
    unsigned weaker = labels;
    for (unsigned tlp = TLP_RED; tlp > TLP_NONE; tlp--) weaker |= (weaker >> tlp & 1) << (tlp - 1);
    return weaker & ~labels & token_labels_any(&user->token);
}

/* The marking-definitions, published as objects, that were found in the store for a page of a TAXII response. */
struct found {
    struct taxii_filter filter;
    /* for each marking id that is looked up: a marking-definition with that id was already added to the response, so further ones
       are skipped; several agencies may have published the same id */
    bool taken[TAXII_VALUES_MAX];
    struct buf text; /* the JSON of the marking-definitions found, each followed by a comma */
    size_t count, count_max;
    /* bit set of the well-known marking-definitions (markdefs.h) to which the found definitions themselves refer */
    unsigned definitions;
};

static bool on_found(void *context, const struct web_record *record) {
    struct found *found = context;
    for (size_t i = 0; i < found->filter.id_count && found->count < found->count_max; i++) {
        if (found->taken[i] || !bytes_equal_text(record->item->id, found->filter.ids[i])) continue;
        found->taken[i] = true;
        found->count++;
        found->definitions |= taxii_object_put(&found->text, record, NULL);
        buf_put_u8(&found->text, ',');
    }
    return true;
}

static enum err published_find(struct found *found, const struct taxii_definitions *others, struct web *web,
                               const struct taxii_filter *filter, unsigned labels) {
    const unsigned weaker = taxii_labels_weaker(filter->user, labels);
    struct told_page_end end = {.more = others->count > 0 && weaker != 0};
    enum err err = OK;
    taxii_filter_init(&found->filter);
    taxii_filter_finish(&found->filter);
    found->filter.scope = filter->scope;
    found->filter.user = filter->user;
    found->filter.id_count = others->count;
    found->count_max = filter->limit - 1;
    for (size_t i = 0; i < others->count; i++) memcpy(found->filter.ids[i], others->ids[i], sizeof *others->ids);
    while (err == OK && end.more) {
        err = web_page(web, &found->filter, weaker, on_found, found, &end);
        found->filter.position = end.after;
    }
    return err == OK ? buf_result(&found->text) : err;
}

/* Shortens a TAXII page so that its objects and the well-known marking-definitions that they need number at most `room`.
   Definitions in the bit set `sent` are not needed again. Returns the bit set of the definitions to append. */
static unsigned objects_fit(struct taxii_page *page, unsigned definitions, unsigned sent, size_t room, struct told_page_end *end) {
    size_t kept = 1;
    definitions = (definitions | page->entries[0].definitions) & ~sent;
    for (; kept < page->count; kept++) {
        const unsigned more = definitions | (page->entries[kept].definitions & ~sent);
        if (kept + 1 + (size_t)__builtin_popcount(more) > room) break;
        definitions = more;
    }
    if (kept == page->count) return definitions;
    page->text.size = page->entries[kept].start;
    page->count = kept;
    end->after = page->entries[kept - 1].cursor;
    end->more = true;
    return definitions;
}

enum err taxii_definitions_add(struct taxii_page *page, const struct taxii_definitions *others, struct web *web,
                               struct taxii_filter *filter, unsigned labels, struct told_page_end *end) {
    const bool versions_chosen = filter->moment_count > 0 || (!filter->all_versions && filter->versions != CONTROL_VERSION_LAST);
    if (page->count == 0 || page->text.failed || filter->user->token.plain_pages) return OK;
    if (filter->type_count > 0 || filter->id_count > 0 || filter->specs != 0 || versions_chosen) return OK;
    struct found *found = calloc(1, sizeof *found);
    if (!found) return ERR_MEMORY;
    const enum err err = published_find(found, others, web, filter, labels);
    if (err == OK) {
        const unsigned definitions =
            objects_fit(page, found->definitions, filter->definitions_sent, filter->limit - found->count, end);
        size_t left = filter->limit - found->count - page->count;
        buf_put(&page->text, bytes_of_buf(&found->text));
        for (size_t i = 0; i < MARKDEFS_COUNT && left > 0; i++) {
            if (!(definitions >> i & 1)) continue;
            buf_put_format(&page->text, "%s,", markdefs[i].text);
            filter->definitions_sent |= 1u << i;
            left--;
        }
    }
    buf_free(&found->text);
    free(found);
    return err;
}
