#include "node/fetcher/event_cache.h"

#include "node/control/requests_fetcher.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zstd.h>

/* A record is a head, a nonce and the sealed text. The head has the name, the version (8), and the sizes of the text (4) and of
   its sealed form (4). */
#define HEAD_BYTES  (UUID_CHARS + 16)
#define NONCE_BYTES crypto_aead_xchacha20poly1305_ietf_NPUBBYTES
#define TAG_BYTES   crypto_aead_xchacha20poly1305_ietf_ABYTES

static void record_write(struct event_cache *cache, struct bytes record) {
    if (cache->fd >= 0 && write(cache->fd, record.data, record.size) != (ssize_t)record.size) cache->fd = -1;
}

static int name_order(const void *a, const void *b) { return memcmp(a, b, UUID_CHARS); }

bool event_cache_open(struct event_cache *cache) {
    for (struct bytes rest = cache->old; rest.size >= HEAD_BYTES;) {
        const size_t size = HEAD_BYTES + NONCE_BYTES + (size_t)get_be32(rest.data + UUID_CHARS + 12);
        if (size > rest.size) break;
        struct event_cached *entries = array_room(cache->entries, cache->count, &cache->capacity, sizeof *entries);
        if (!entries) return false;
        cache->entries = entries;
        entries[cache->count] =
            (struct event_cached){.version = get_be64(rest.data + UUID_CHARS), .record = bytes_of(rest.data, size)};
        memcpy(entries[cache->count++].name, rest.data, UUID_CHARS);
        rest = bytes_of(rest.data + size, rest.size - size);
    }
    if (cache->count > 1) qsort(cache->entries, cache->count, sizeof *cache->entries, name_order);
    return true;
}

void event_cache_close(struct event_cache *cache) { free(cache->entries); }

struct event_cached *event_cache_find(const struct event_cache *cache, const char *name) {
    return cache->count > 0 ? bsearch(name, cache->entries, cache->count, sizeof *cache->entries, name_order) : NULL;
}

void event_cache_keep(struct event_cache *cache, struct event_cached *entry) {
    if (!entry->settled) record_write(cache, entry->record);
    entry->settled = true;
}

void event_cache_keep_rest(struct event_cache *cache) {
    for (size_t i = 0; i < cache->count; i++) event_cache_keep(cache, &cache->entries[i]);
}

bool event_cache_read(const struct event_cache *cache, const struct event_cached *entry, struct buf *out) {
    const struct bytes record = entry ? entry->record : bytes_of(NULL, 0);
    SCOPED struct buf packed = {0};
    if (record.size <= HEAD_BYTES + NONCE_BYTES + TAG_BYTES) return false;
    const size_t sealed = record.size - HEAD_BYTES - NONCE_BYTES, size = get_be32(record.data + UUID_CHARS + 8);
    buf_clear(out);
    return buf_grow(&packed, sealed - TAG_BYTES) &&
           crypto_aead_xchacha20poly1305_ietf_decrypt(packed.data, NULL, NULL, record.data + HEAD_BYTES + NONCE_BYTES, sealed,
                                                      record.data, HEAD_BYTES, record.data + HEAD_BYTES, cache->key) == 0 &&
           buf_grow(out, size) && ZSTD_decompress(out->data, size, packed.data, packed.size) == size;
}

void event_cache_put(struct event_cache *cache, const char *name, uint64_t version, struct bytes text) {
    struct event_cached *old = event_cache_find(cache, name);
    if (old) old->settled = true;
    struct buf record = {0};
    const size_t room = ZSTD_compressBound(text.size);
    uint8_t *head = text.size <= FETCHER_SIZE_MAX ? buf_grow(&record, HEAD_BYTES + NONCE_BYTES + room + TAG_BYTES) : NULL;
    if (!head) return;
    uint8_t *nonce = head + HEAD_BYTES, *body = nonce + NONCE_BYTES;
    const size_t packed = ZSTD_compress(body, room, text.data, text.size, 1);
    if (!ZSTD_isError(packed)) {
        memcpy(head, name, UUID_CHARS);
        put_be64(head + UUID_CHARS, version);
        put_be32(head + UUID_CHARS + 8, (uint32_t)text.size);
        put_be32(head + UUID_CHARS + 12, (uint32_t)(packed + TAG_BYTES));
        randombytes_buf(nonce, NONCE_BYTES);
        crypto_aead_xchacha20poly1305_ietf_encrypt(body, NULL, body, packed, head, HEAD_BYTES, NULL, nonce, cache->key);
        record_write(cache, bytes_of(head, HEAD_BYTES + NONCE_BYTES + packed + TAG_BYTES));
    }
    buf_free(&record);
}
