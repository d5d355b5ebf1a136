#include "node/engine/serving/query/event_feed.h"

#include "node/base/texts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"

#include <stdlib.h>
#include <string.h>

void event_feed_free(struct event_feed *feed) {
    found_free(&feed->cursors);
    buf_free(&feed->next);
    hashtable_free(&feed->named);
    *feed = (struct event_feed){0};
}

enum err event_feed_begin(struct event_feed *feed, struct engine *engine, struct bytes uuid) {
    char head[sizeof REFERENCES_EVENT + UUID_CHARS] = REFERENCES_EVENT;
    if (!uuid_valid(uuid)) return ERR_FORMAT;
    *feed = (struct event_feed){.active = true};
    memcpy(head + strlen(head), bytes_lowered((uint8_t *)feed->uuid, uuid).data, UUID_CHARS);
    enum err err = found_add(&feed->cursors, engine, found_id(bytes_of_text(head)));
    if (err == OK) err = found_add(&feed->cursors, engine, (struct observable){OBSERVABLE_TEXT, bytes_of_text(head)});
    if (err != OK) event_feed_free(feed);
    return err;
}

bool event_feed_has(const struct event_feed *feed, const struct item *item) {
    const struct bytes event = property_event(item->text, (uint8_t[UUID_CHARS]){0});
    if (!feed->files) return bytes_same_any_case(event, feed->uuid);
    return event.size == 0 && hashtable_find(&feed->named, hashtable_hash(item->id));
}

struct naming {
    struct event_feed *feed;
    struct engine *engine;
};

static void file_note(void *context, struct bytes id, enum reference_kind kind) {
    const struct naming *naming = context;
    struct found found = {0};
    (void)kind;
    if (!bytes_begins(id, "file--") && !bytes_begins(id, "artifact--")) return;
    enum err err = hashtable_note(&naming->feed->named, hashtable_hash(id));
    if (err == OK) err = found_add(&found, naming->engine, found_id(id));
    if (found.count > 0) buf_put_raw(&naming->feed->next, found.cursors, found.count * sizeof *found.cursors);
    if (err == ERR_MEMORY || naming->feed->next.failed) (void)store_read_note(naming->engine->store, ERR_MEMORY);
    found_free(&found);
}

void event_feed_sent(struct event_feed *feed, struct engine *engine, const struct item *item) {
    if (bytes_equal_text(item->type, "artifact")) return;
    if (references_each(item->text, file_note, &(struct naming){feed, engine}) == ERR_MEMORY)
        (void)store_read_note(engine->store, ERR_MEMORY);
}

static int cursor_order(const void *one, const void *other) {
    const uint64_t *a = one, *b = other;
    return *a < *b ? -1 : *a > *b;
}

bool event_feed_next(struct event_feed *feed) {
    if (feed->next.size == 0) return false;
    found_free(&feed->cursors);
    feed->cursors = (struct found){(uint64_t *)(void *)feed->next.data, feed->next.size / sizeof(uint64_t)};
    feed->next = (struct buf){0};
    qsort(feed->cursors.cursors, feed->cursors.count, sizeof(uint64_t), cursor_order);
    feed->files = true;
    return true;
}
