#include "node/formats/values/urlindex.h"

struct urlindex_place {
    uint64_t hash;     /* of the URL's prefix */
    uint32_t at, size; /* in `texts` */
};

void urlindex_free(struct urlindex *index) {
    buf_free(&index->texts);
    hashtable_free(&index->places);
    *index = (struct urlindex){0};
}

/* Returns the hash table's slot for a new URL with this prefix hash: a free slot or, if the maximum number of URLs have this hash
   already, the slot of the oldest, which is then replaced. */
static struct urlindex_place *place_for(struct urlindex *index, uint64_t hash) {
    struct urlindex_place *oldest = NULL;
    size_t same = 0;
    for (struct urlindex_place *place = NULL; (place = hashtable_next(&index->places, hash, place)); same++)
        if (!oldest || place->at < oldest->at) oldest = place;
    return same == URLINDEX_FOUND_MAX ? oldest : hashtable_add(&index->places, sizeof *oldest, hash);
}

bool urlindex_add(struct urlindex *index, uint64_t hash, struct bytes url) {
    const size_t at = index->texts.size;
    if (at + url.size > UINT32_MAX) return false;
    buf_put(&index->texts, url);
    if (index->texts.failed) return false;
    struct urlindex_place *place = place_for(index, hash);
    if (place) *place = (struct urlindex_place){place->hash, (uint32_t)at, (uint32_t)url.size};
    return place != NULL;
}

size_t urlindex_find(const struct urlindex *index, uint64_t hash, struct bytes out[static URLINDEX_FOUND_MAX]) {
    size_t count = 0;
    for (const struct urlindex_place *place = NULL; (place = hashtable_next(&index->places, hash, place));)
        out[count++] = bytes_of(index->texts.data + place->at, place->size);
    return count;
}
