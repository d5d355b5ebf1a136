#include "node/web/spool.h"

#include <malloc.h>
#include <pthread.h>
#include <stdlib.h>
#include <zstd.h>

#define PACK_LEVEL  1
#define LARGE_BYTES ((uint64_t)2 * 1024 * 1024)

struct spool_block {
    struct spool_block *next;
    size_t plain_bytes, size;
    uint8_t packed[];
};

/* One pair of contexts for all threads: a block takes some microseconds, and making a context as long. */
static struct {
    pthread_mutex_t lock;
    ZSTD_CCtx *packer;
    ZSTD_DCtx *unpacker;
} shared = {.lock = PTHREAD_MUTEX_INITIALIZER};

static struct spool_block *block_pack(struct bytes plain) {
    const size_t most = ZSTD_compressBound(plain.size);
    uint8_t *room = malloc(most);
    size_t size = SIZE_MAX; /* an error of zstd */
    pthread_mutex_lock(&shared.lock);
    if (!shared.packer) shared.packer = ZSTD_createCCtx();
    if (room && shared.packer) size = ZSTD_compressCCtx(shared.packer, room, most, plain.data, plain.size, PACK_LEVEL);
    pthread_mutex_unlock(&shared.lock);
    struct spool_block *block = room && !ZSTD_isError(size) ? malloc(sizeof *block + size) : NULL;
    if (block) {
        *block = (struct spool_block){.plain_bytes = plain.size, .size = size};
        memcpy(block->packed, room, size);
    }
    free(room);
    return block;
}

static bool block_unpack(struct buf *out, const struct spool_block *block) {
    uint8_t *room = buf_grow(out, block->plain_bytes);
    pthread_mutex_lock(&shared.lock);
    if (!shared.unpacker) shared.unpacker = ZSTD_createDCtx();
    const bool good =
        room && shared.unpacker && ZSTD_decompressDCtx(shared.unpacker, room, out->size, block->packed, block->size) == out->size;
    pthread_mutex_unlock(&shared.lock);
    return good;
}

static void tail_pack(struct spool *spool) {
    struct spool_block *block = spool->failed ? NULL : block_pack(bytes_of_buf(&spool->tail));
    buf_clear(&spool->tail);
    spool->failed = !block;
    if (!block) return;
    *(spool->first ? &spool->last->next : &spool->first) = block;
    spool->last = block;
}

void spool_put(struct spool *spool, struct bytes piece) {
    buf_put(&spool->tail, piece);
    spool->size += piece.size;
    spool->failed |= spool->tail.failed;
    if (spool->tail.size >= SPOOL_BLOCK_BYTES) tail_pack(spool);
}

void spool_rest(struct spool *spool) {
    if (spool->tail.size > 0) tail_pack(spool);
    buf_free(&spool->tail);
}

struct bytes spool_next(struct spool *spool) {
    struct spool_block *block = spool->first;
    if (block) {
        buf_clear(&spool->block);
        spool->failed |= !block_unpack(&spool->block, block);
        spool->first = block->next;
        free(block);
    } else {
        buf_free(&spool->block);
        spool->block = spool->tail;
        spool->tail = (struct buf){0};
    }
    return spool->failed ? bytes_of(NULL, 0) : bytes_of_buf(&spool->block);
}

void spool_free(struct spool *spool) {
    for (struct spool_block *block = spool->first, *next; block; block = next) {
        next = block->next;
        free(block);
    }
    buf_free(&spool->tail);
    buf_free(&spool->block);
    if (spool->size >= LARGE_BYTES) malloc_trim(0); /* or each thread's arena would keep the memory of its largest list */
    *spool = (struct spool){0};
}
