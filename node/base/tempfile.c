#define _GNU_SOURCE /* O_TMPFILE */
#include "node/base/tempfile.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#define CIPHER_BLOCK 64
#define PIECE_BYTES  (32 * 1024)

int tempfile_make(const char *folder) { return open(folder, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600); }

void tempfile_open(struct tempfile *file, int fd) {
    *file = (struct tempfile){.fd = fd};
    randombytes_buf(file->key, sizeof file->key);
    randombytes_buf(file->nonce, sizeof file->nonce);
}

void tempfile_close(struct tempfile *file) {
    if (file->fd >= 0) close(file->fd);
    sodium_memzero(file, sizeof *file);
    file->fd = -1;
}

void tempfile_unseal(const struct tempfile *file, uint64_t at, uint8_t *data, size_t size) {
    uint8_t block[CIPHER_BLOCK] = {0};
    size_t skip = at % CIPHER_BLOCK, part = CIPHER_BLOCK - skip < size ? CIPHER_BLOCK - skip : size;
    if (skip > 0 && size > 0) { /* the data begins in the middle of a cipher block: process the rest of that block first */
        memcpy(block + skip, data, part);
        crypto_stream_xchacha20_xor_ic(block, block, sizeof block, file->nonce, at / CIPHER_BLOCK, file->key);
        memcpy(data, block + skip, part);
        at += part;
        data += part;
        size -= part;
    }
    crypto_stream_xchacha20_xor_ic(data, data, size, file->nonce, at / CIPHER_BLOCK, file->key);
}

bool tempfile_put(struct tempfile *file, struct bytes text) {
    uint8_t piece[PIECE_BYTES];
    while (text.size > 0 && !file->full) {
        const size_t size = MIN(text.size, sizeof piece);
        memcpy(piece, text.data, size);
        tempfile_unseal(file, file->size, piece, size); /* a stream cipher is its own inverse */
        const ssize_t put = write(file->fd, piece, size);
        file->full = put <= 0 && errno != EINTR;
        if (put <= 0) continue;
        file->size += (uint64_t)put;
        text = bytes_of(text.data + put, text.size - (size_t)put);
    }
    return !file->full;
}

bool tempfile_get(const struct tempfile *file, uint64_t at, size_t size, struct buf *out) {
    uint8_t *room = buf_grow(out, size);
    for (size_t have = 0; room && have < size;) {
        const ssize_t got = pread(file->fd, room + have, size - have, (off_t)(at + have));
        if (got == 0 || (got < 0 && errno != EINTR)) return false;
        if (got > 0) have += (size_t)got;
    }
    if (room) tempfile_unseal(file, at, room, size);
    return room != NULL;
}
