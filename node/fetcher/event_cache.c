#include "node/fetcher/event_cache.h"

#include "node/control/requests_fetcher.h"

#include <sodium.h>
#include <string.h>
#include <unistd.h>
#include <zstd.h>

/* A record is a head, a nonce and the sealed text. The head has the UUID, the timestamp (8), and the sizes of the text (4) and of
   its sealed form (4). */
#define HEAD_BYTES  (UUID_CHARS + 16)
#define NONCE_BYTES crypto_aead_xchacha20poly1305_ietf_NPUBBYTES
#define TAG_BYTES   crypto_aead_xchacha20poly1305_ietf_ABYTES

static void record_write(struct event_cache *cache, struct bytes record) {
    if (cache->fd >= 0 && write(cache->fd, record.data, record.size) != (ssize_t)record.size) cache->fd = -1;
}

/* The record of this event; empty: there is none. */
static struct bytes record_find(struct event_cache *cache, const struct misp_listed *event) {
    while (cache->old.size >= HEAD_BYTES) {
        const uint8_t *head = cache->old.data;
        const size_t size = HEAD_BYTES + NONCE_BYTES + (size_t)get_be32(head + UUID_CHARS + 12);
        const int order = memcmp(head, event->uuid, UUID_CHARS);
        if (order > 0 || size > cache->old.size) break;
        cache->old = bytes_of(head + size, cache->old.size - size);
        if (order == 0 && event->timestamp != 0 && get_be64(head + UUID_CHARS) == event->timestamp) return bytes_of(head, size);
    }
    return bytes_of(NULL, 0);
}

bool event_cache_take(struct event_cache *cache, const struct misp_listed *event, struct buf *out) {
    const struct bytes record = record_find(cache, event);
    struct buf packed = {0};
    if (record.size <= HEAD_BYTES + NONCE_BYTES + TAG_BYTES) return false;
    const size_t sealed = record.size - HEAD_BYTES - NONCE_BYTES, size = get_be32(record.data + UUID_CHARS + 8);
    buf_clear(out);
    const bool good =
        buf_grow(&packed, sealed - TAG_BYTES) &&
        crypto_aead_xchacha20poly1305_ietf_decrypt(packed.data, NULL, NULL, record.data + HEAD_BYTES + NONCE_BYTES, sealed,
                                                   record.data, HEAD_BYTES, record.data + HEAD_BYTES, cache->key) == 0 &&
        buf_grow(out, size) && ZSTD_decompress(out->data, size, packed.data, packed.size) == size;
    buf_free(&packed);
    if (good) record_write(cache, record);
    return good;
}

void event_cache_put(struct event_cache *cache, const struct misp_listed *event, struct bytes text) {
    struct buf record = {0};
    const size_t room = ZSTD_compressBound(text.size);
    uint8_t *head = text.size <= FETCHER_SIZE_MAX ? buf_grow(&record, HEAD_BYTES + NONCE_BYTES + room + TAG_BYTES) : NULL;
    if (!head) return;
    uint8_t *nonce = head + HEAD_BYTES, *body = nonce + NONCE_BYTES;
    const size_t packed = ZSTD_compress(body, room, text.data, text.size, 1);
    if (!ZSTD_isError(packed)) {
        memcpy(head, event->uuid, UUID_CHARS);
        put_be64(head + UUID_CHARS, event->timestamp);
        put_be32(head + UUID_CHARS + 8, (uint32_t)text.size);
        put_be32(head + UUID_CHARS + 12, (uint32_t)(packed + TAG_BYTES));
        randombytes_buf(nonce, NONCE_BYTES);
        crypto_aead_xchacha20poly1305_ietf_encrypt(body, NULL, body, packed, head, HEAD_BYTES, NULL, nonce, cache->key);
        record_write(cache, bytes_of(head, HEAD_BYTES + NONCE_BYTES + packed + TAG_BYTES));
    }
    buf_free(&record);
}
