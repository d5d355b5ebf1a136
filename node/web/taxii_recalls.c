#include "node/web/taxii_recalls.h"

#include "node/control/requests_objects.h"
#include "node/web/taxii_definitions.h"

#include <stdlib.h>

/* The properties that STIX requires of each type. The others cannot be revoked, or not without naming what they were about. */
#define NAMED "\"name\":\"Recalled by its author\""
static const char *const required[][2] = {
    {"indicator", NAMED ",\"pattern_type\":\"stix\",\"pattern\":\"[x-comity-recalled:id = '$I']\",\"valid_from\":\"$T\""},
    {"malware", NAMED ",\"is_family\":false"},
    {"report", NAMED ",\"published\":\"$T\",\"object_refs\":[\"$I\"]"},
    {"grouping", NAMED ",\"context\":\"unspecified\",\"object_refs\":[\"$I\"]"},
    {"note", "\"content\":\"Recalled by its author\",\"object_refs\":[\"$I\"]"},
    {"attack-pattern", NAMED},
    {"campaign", NAMED},
    {"course-of-action", NAMED},
    {"identity", NAMED},
    {"incident", NAMED},
    {"infrastructure", NAMED},
    {"intrusion-set", NAMED},
    {"threat-actor", NAMED},
    {"tool", NAMED},
    {"vulnerability", NAMED},
};

struct recalls_found {
    struct taxii_filter filter;
    struct taxii_page *page;
    struct item item;
    struct web_facts_reader *facts;
};

static void template_put(struct buf *out, const char *text, struct bytes id, const char *time) {
    for (; *text; text++) {
        if (*text != '$')
            buf_put_u8(out, (uint8_t)*text);
        else
            buf_put(out, *++text == 'I' ? id : bytes_of_text(time));
    }
}

static bool id_is_plain(struct bytes id) {
    for (size_t i = 0; i < id.size; i++)
        if (id.data[i] <= ' ' || id.data[i] > '~' || strchr("\"'\\", id.data[i])) return false;
    return true;
}

static bool on_recall(void *context, const struct web_record *gone) {
    struct recalls_found *found = context;
    struct web_record record = {.added_us = gone->added_us, .tlp = gone->tlp, .item = &found->item};
    char time[MOMENT_TEXT_BYTES];
    SCOPED struct buf text = {0};
    size_t type = 0;
    while (type < countof(required) && !bytes_equal_text(gone->item->type, required[type][0])) type++;
    if (type == countof(required) || !id_is_plain(gone->item->id)) return true;
    moment_text(time, gone->item->modified_ms);
    buf_put_format(&text, "{\"type\":\"%s\",\"spec_version\":\"2.1\",", required[type][0]);
    template_put(&text, "\"id\":\"$I\",\"created\":\"$T\",\"modified\":\"$T\",\"revoked\":true,", gone->item->id, time);
    template_put(&text, required[type][1], gone->item->id, time);
    buf_put_u8(&text, '}');
    found->item = *gone->item;
    found->item.text = bytes_of_buf(&text);
    struct taxii_page *page = found->page;
    page->text.failed |= text.failed || web_facts_read(found->facts, &found->item, &record.facts) != OK;
    if (!page->text.failed) {
        const size_t start = page->text.size;
        const unsigned definitions = taxii_object_put(&page->text, &record, NULL);
        taxii_page_add(page, &record, start, false);
        if (!page->text.failed) page->entries[page->count - 1].definitions = definitions;
    }
    return true;
}

bool taxii_recalls_wanted(struct web *web, const struct taxii_filter *filter) {
    return filter->polls && taxii_filter_asks(filter, CONTROL_VERSION_LAST, 0) && taxii_filter_spec(filter, TAXII_SPEC_21) &&
           (uint32_t)atomic_load(&web->newest_gone) != 0;
}

enum err taxii_recalls_find(struct taxii_page *out, struct web *web, const struct taxii_filter *filter, unsigned labels) {
    struct told_page_end end = {.more = filter->limit > 0};
    struct recalls_found *found = calloc(1, sizeof *found);
    if (!found) return ERR_MEMORY;
    found->page = out;
    found->facts = web_facts_new();
    found->filter = *filter;
    found->filter.gone = true;
    found->filter.specs = 0;
    found->filter.after_us = filter->shown_us;
    enum err err = found->facts ? OK : ERR_MEMORY;
    while (err == OK && end.more && out->count <= filter->limit && !out->text.failed) {
        found->filter.position = end.after;
        err = web_page(web, &found->filter, labels, on_recall, found, &end);
    }
    web_facts_free(found->facts);
    free(found);
    return err == OK ? buf_result(&out->text) : err;
}

static void entry_copy(struct taxii_page *out, const struct taxii_page *from, size_t at, uint64_t cursor) {
    const struct taxii_entry *entry = &from->entries[at];
    const size_t end = at + 1 < from->count ? entry[1].start : from->text.size;
    struct taxii_entry *grown = array_room(out->entries, out->count, &out->room, sizeof *grown);
    out->text.failed |= !grown;
    if (!grown) return;
    out->entries = grown;
    grown[out->count] = *entry;
    grown[out->count].start = out->text.size;
    grown[out->count++].cursor = cursor;
    buf_put(&out->text, bytes_of(from->text.data + entry->start, end - entry->start));
}

/* A recall's cursor is the one before the next object, so that the page can end after any entry. */
void taxii_recalls_merge(struct taxii_page *page, const struct taxii_page *recalls, size_t limit, struct told_page_end *end) {
    struct taxii_page both = {0};
    size_t object = 0, recall = 0;
    if (recalls->count == 0 || page->text.failed) return;
    buf_put(&both.text, bytes_of(page->text.data, page->count > 0 ? page->entries[0].start : page->text.size));
    /* While more objects follow, the recalls after the page's last one wait for their page. */
    while (object + recall < limit && (object < page->count || (recall < recalls->count && !end->more))) {
        const struct taxii_entry *next = object < page->count ? &page->entries[object] : NULL;
        if (next && (recall == recalls->count || next->added_us < recalls->entries[recall].added_us))
            entry_copy(&both, page, object++, next->cursor);
        else
            entry_copy(&both, recalls, recall++, next ? next->cursor - 1 : end->after);
    }
    if (object < page->count) end->after = page->entries[object].cursor - 1;
    end->more |= object < page->count || recall < recalls->count;
    taxii_page_free(page);
    *page = both;
}
