#include "node/engine/base/ownlog/inflight.h"

#include "node/control/protocol.h"

#include <sodium.h>
#include <string.h>

#define KEPT 512 /* slots that stay allocated when the table is cleared */

void inflight_free(struct inflight *inflight) { hashtable_free(&inflight->marks); }

uint64_t inflight_mark(const struct inflight *inflight, const struct item *item, unsigned flags,
                       const uint8_t audience_key[static HASH_BYTES]) {
    uint8_t text[ITEM_ID_BYTES_MAX + 17 + HASH_BYTES], out[crypto_shorthash_BYTES];
    memcpy(text, audience_key, HASH_BYTES);
    put_be64(text + HASH_BYTES, flags & CONTROL_ITEM_GENERATED ? 0 : item->modified_ms);
    text[HASH_BYTES + 8] = (uint8_t)item->tlp;
    crypto_shorthash(text + HASH_BYTES + 9, item->marks.size > 0 ? item->marks.data : text, item->marks.size, inflight->key);
    memcpy(text + HASH_BYTES + 17, item->id.data, item->id.size);
    crypto_shorthash(out, text, HASH_BYTES + 17 + item->id.size, inflight->key);
    return get_be64(out) | 1;
}

uint64_t inflight_mark_of(const struct inflight *inflight, struct bytes text) {
    uint8_t out[crypto_shorthash_BYTES];
    crypto_shorthash(out, text.data, text.size, inflight->key);
    return get_be64(out) | 1;
}

bool inflight_has(const struct inflight *inflight, uint64_t mark) { return hashtable_find(&inflight->marks, mark) != NULL; }

bool inflight_add(struct inflight *inflight, uint64_t mark) { return hashtable_note(&inflight->marks, mark) != ERR_EXISTS; }

void inflight_remove(struct inflight *inflight, uint64_t mark) {
    void *row = hashtable_find(&inflight->marks, mark);
    if (row) hashtable_remove(&inflight->marks, row);
}

void inflight_clear(struct inflight *inflight) {
    /* Free a table that a bulk publication enlarged, so that later small publications need not clear all of it. */
    if (inflight->marks.capacity > KEPT) inflight_free(inflight);
    hashtable_clear(&inflight->marks);
}
