#include "node/formats/values/urlindex.h"

#include <stdlib.h>

#define PLACES_FIRST 256 /* initial capacity of the hash table; always a power of two */

void urlindex_free(struct urlindex *index) {
    buf_free(&index->texts);
    free(index->places);
    *index = (struct urlindex){0};
}

/* Returns the hash table's slot for a new URL with this prefix hash: a free slot or, if the maximum number of URLs have this hash
   already, the slot of the oldest, which is then replaced. */
static struct urlindex_place *place_for(const struct urlindex *index, uint64_t hash) {
    struct urlindex_place *oldest = NULL;
    size_t same = 0;
    for (size_t at = hash >> 1;; at++) {
        struct urlindex_place *place = &index->places[at & (index->capacity - 1)];
        if (place->hash == 0) return place;
        if (place->hash != hash) continue;
        if (!oldest || place->at < oldest->at) oldest = place;
        if (++same == URLINDEX_FOUND_MAX) return oldest;
    }
}

static bool grow(struct urlindex *index) {
    struct urlindex grown = *index;
    grown.capacity = index->capacity ? 2 * index->capacity : PLACES_FIRST;
    grown.places = calloc(grown.capacity, sizeof *grown.places);
    if (!grown.places) return false;
    for (size_t i = 0; i < index->capacity; i++)
        if (index->places[i].hash) *place_for(&grown, index->places[i].hash) = index->places[i];
    free(index->places);
    *index = grown;
    return true;
}

bool urlindex_add(struct urlindex *index, uint64_t hash, struct bytes url) {
    const size_t at = index->texts.size;
    if (at + url.size > UINT32_MAX || (2 * index->count >= index->capacity && !grow(index))) return false;
    buf_put(&index->texts, url);
    if (index->texts.failed) return false;
    struct urlindex_place *place = place_for(index, hash);
    index->count += place->hash == 0;
    *place = (struct urlindex_place){hash, (uint32_t)at, (uint32_t)url.size};
    return true;
}

size_t urlindex_find(const struct urlindex *index, uint64_t hash, struct bytes out[static URLINDEX_FOUND_MAX]) {
    size_t count = 0;
    for (size_t at = hash >> 1; index->count > 0 && count < URLINDEX_FOUND_MAX; at++) {
        const struct urlindex_place *place = &index->places[at & (index->capacity - 1)];
        if (place->hash == 0) break;
        if (place->hash == hash) out[count++] = bytes_of(index->texts.data + place->at, place->size);
    }
    return count;
}
