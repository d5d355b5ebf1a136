#include "node/formats/markings/markings.h"

#include <stdlib.h>

void markings_free(struct markings *markings) {
    free(markings->entries);
    arena_free(&markings->texts);
    *markings = (struct markings){0};
}

static struct marking_entry *find(const struct markings *markings, struct bytes id) {
    for (size_t i = 0; i < markings->count; i++)
        if (bytes_equal(markings->entries[i].id, id)) return &markings->entries[i];
    return NULL;
}

const struct marking_entry *markings_find(const struct markings *markings, struct bytes id) { return find(markings, id); }

static struct marking_entry *entry_new(struct markings *markings) {
    struct marking_entry *grown = array_room(markings->entries, markings->count, &markings->capacity, sizeof *grown);
    if (!grown) return NULL;
    markings->entries = grown;
    return &markings->entries[markings->count];
}

static bool same(const struct marking_entry *known, const struct marking_said *said, struct bytes encoded) {
    return known->understood == said->understood && known->tlp == said->tlp && bytes_equal(known->encoded, encoded);
}

enum err markings_add(struct markings *markings, struct bytes id, const struct marking_said *said) {
    struct buf encoded = {0};
    enum err err = said->understood && !marks_empty(said->marks) ? marks_write(&encoded, said->marks) : OK;
    struct marking_entry *known = find(markings, id);
    if (err == OK && known && !same(known, said, bytes_of_buf(&encoded))) known->understood = false;
    if (err == OK && !known && markings->count == MARKINGS_MAX) err = ERR_LIMIT;
    if (err == OK && !known) {
        struct marking_entry *entry = entry_new(markings);
        struct bytes id_kept = arena_copy(&markings->texts, id);
        struct bytes kept = encoded.size > 0 ? arena_copy(&markings->texts, bytes_of_buf(&encoded)) : bytes_of(NULL, 0);
        struct bytes title = said->title.size > 0 ? arena_copy(&markings->texts, said->title) : said->title;
        if (!entry || id_kept.size == 0 || kept.size != encoded.size || title.size != said->title.size) {
            err = ERR_MEMORY;
        } else {
            *entry = (struct marking_entry){id_kept, kept, title, said->tlp, said->understood};
            markings->count++;
        }
    }
    buf_free(&encoded);
    return err;
}
