#include "node/export/misp_events.h"

#include "node/export/misp_tags.h"

#include <stdlib.h>
#include <string.h>

struct misp_events *misp_events_of(struct export *work) {
    struct misp_events *state = export_state(work, sizeof *state);
    if (state && !state->reader) state->reader = misp_back_new();
    if (state && !state->reader) export_out(work)->failed = true;
    return state && state->reader ? state : NULL;
}

static struct misp_made *event_of(const struct misp_events *state, struct bytes key) {
    const uint64_t hash = hashtable_hash(key);
    size_t i;
    for (const void *at = NULL; hashtable_index_next(&state->by_key, hash, &at, &i);)
        if (bytes_equal(state->events[i].key, key)) return &state->events[i];
    return NULL;
}

/* The event of this key, or a new, empty one. Null without memory. */
static struct misp_made *event_find(struct export *work, struct misp_events *state, struct bytes key) {
    struct misp_made *event = event_of(state, key);
    if (event) return event;
    struct misp_made *grown = array_room(state->events, state->count, &state->room, sizeof *grown);
    if (!grown) return NULL;
    state->events = grown;
    event = &state->events[state->count];
    *event = (struct misp_made){.key = export_keep(work, key)};
    if (event->key.size != key.size || !hashtable_index_add(&state->by_key, hashtable_hash(key), state->count)) return NULL;
    state->count++;
    return event;
}

static void key_put(struct buf *key, struct bytes author, const struct bytes *event_uuid, enum tlp tlp) {
    buf_put_u8(key, event_uuid ? 0xff : (uint8_t)tlp);
    buf_put_u32(key, (uint32_t)author.size);
    buf_put(key, author);
    if (event_uuid) buf_put(key, *event_uuid);
}

struct misp_made *misp_made_find(const struct misp_events *state, struct bytes author, struct bytes uuid, enum tlp tlp) {
    struct buf key = {0};
    key_put(&key, author, uuid.size > 0 ? &uuid : NULL, tlp);
    struct misp_made *found = key.failed ? NULL : event_of(state, bytes_of_buf(&key));
    buf_free(&key);
    return found;
}

/* The first author to use a UUID keeps it, so nobody can write into another author's event by naming it. Returns the index of the
   other author's event, or state->count if there is none. */
static size_t uuid_keeper(const struct misp_events *state, struct bytes author, const char *uuid) {
    for (size_t i = 0; i < state->count; i++)
        if (strcmp(state->events[i].uuid, uuid) == 0 && !bytes_equal(state->events[i].author, author)) return i;
    return state->count;
}

static void origin_set(struct export *work, struct misp_events *state, struct misp_made *event, struct bytes origin) {
    event->origin = export_keep(work, origin);
    for (size_t i = 0; i < UUID_CHARS; i++) {
        uint8_t c = origin.data[i];
        event->uuid[i] = (char)(c >= 'A' && c <= 'F' ? c + ('a' - 'A') : c);
    }
    event->keeper = uuid_keeper(state, event->author, event->uuid);
    event->derived = event->keeper < state->count;
    if (event->derived) misp_made_uuid(event->uuid, "event of another author", event->author, origin);
}

struct misp_made *misp_made_of(struct export *work, struct misp_events *state, const struct answer *answer,
                               const struct misp_back *back) {
    struct buf key = {0};
    key_put(&key, answer->author, back ? &back->event_uuid : NULL, answer->tlp);
    size_t before = state->count;
    struct misp_made *event = key.failed ? NULL : event_find(work, state, bytes_of_buf(&key));
    buf_free(&key);
    if (!event) return NULL;
    if (state->count > before) {
        state->count = before; /* it is not among those that it is compared with */
        event->author = export_keep(work, answer->author);
        event->tlp = answer->tlp;
        if (back)
            origin_set(work, state, event, back->event_uuid);
        else
            misp_made_uuid(event->uuid, "event", answer->author, bytes_of_text(misp_label_tag(answer->tlp)));
        state->count = before + 1;
    }
    if (answer->tlp < event->tlp) event->tlp = answer->tlp;
    if (event->arrived_first_ms == 0 || answer->arrived_ms < event->arrived_first_ms) event->arrived_first_ms = answer->arrived_ms;
    if (answer->arrived_ms > event->arrived_last_ms) event->arrived_last_ms = answer->arrived_ms;
    return event;
}

void misp_made_free(struct misp_made *event) {
    buf_free(&event->members);
    buf_free(&event->attributes);
    buf_free(&event->reports);
    buf_free(&event->texts);
    free(event->parts);
    event->parts = NULL;
}

void misp_events_release(void *memory) {
    struct misp_events *state = memory;
    for (size_t i = 0; i < state->count; i++) misp_made_free(&state->events[i]);
    misp_kept_free(&state->kept);
    free(state->waiting);
    hashtable_free(&state->attached);
    free(state->events);
    hashtable_free(&state->by_key);
    misp_back_free(state->reader);
}
