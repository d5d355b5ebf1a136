#include "tests/sim/carriers/tube.h"

#include "gossip/records/limits.h"

#include <assert.h>
#include <sodium.h>
#include <string.h>
#include <sys/param.h>

#define BOX_BYTES (4 + crypto_secretbox_MACBYTES)

void tube_open(struct tube *tube, bool calls, const uint8_t *own_key, const uint8_t *other_key, struct random *random) {
    *tube = (struct tube){.calls = calls, .reported = TUBE_GREETING_BYTES};
    memcpy(tube->keys[!calls], own_key, CURVE_KEY_BYTES);
    memcpy(tube->keys[calls], other_key, CURVE_KEY_BYTES);
    random_bytes(random, tube->greetings[!calls], TUBE_GREETING_BYTES);
    buf_put_raw(&tube->out, tube->greetings[!calls], TUBE_GREETING_BYTES);
}

void tube_free(struct tube *tube) {
    buf_free(&tube->out);
    buf_free(&tube->in);
    buf_free(&tube->sizes);
}

static void front_drop(struct buf *buf, size_t size) {
    buf->size -= size;
    if (size > 0) memmove(buf->data, buf->data + size, buf->size);
}

static void box_keys(const struct tube *tube, bool of_caller, uint64_t number, uint8_t *key, uint8_t *nonce) {
    (void)crypto_generichash(key, crypto_secretbox_KEYBYTES, tube->keys[0], sizeof tube->keys, tube->greetings[0],
                             sizeof tube->greetings);
    memset(nonce, of_caller, crypto_secretbox_NONCEBYTES);
    put_be64(nonce, number);
}

void tube_send(struct tube *tube, struct bytes message) {
    uint8_t key[crypto_secretbox_KEYBYTES], nonce[crypto_secretbox_NONCEBYTES];
    uint8_t *box = buf_grow(&tube->out, BOX_BYTES + message.size), *size = buf_grow(&tube->sizes, 4);
    assert(box && size && tube->up);
    put_be32(box, (uint32_t)message.size);
    put_be32(size, (uint32_t)message.size);
    box_keys(tube, tube->calls, tube->boxed++, key, nonce);
    (void)crypto_secretbox_easy(box + 4, message.data, message.size, nonce, key);
}

void tube_take(struct tube *tube, uint64_t taken, struct bytes data) {
    tube->received += data.size;
    tube->broken |= taken < tube->taken || taken > tube->sent || tube->received - tube->told > LIMIT_PIPE_WINDOW_BYTES;
    tube->taken = taken;
    buf_put(&tube->in, data);
}

static enum tube_news greeting_read(struct tube *tube) {
    if (tube->in.size < TUBE_GREETING_BYTES) return TUBE_QUIET;
    memcpy(tube->greetings[tube->calls], tube->in.data, TUBE_GREETING_BYTES);
    front_drop(&tube->in, TUBE_GREETING_BYTES);
    tube->up = true;
    return TUBE_UP;
}

static enum tube_news box_read(struct tube *tube, struct buf *data) {
    uint8_t key[crypto_secretbox_KEYBYTES], nonce[crypto_secretbox_NONCEBYTES];
    const size_t size = tube->in.size >= BOX_BYTES ? get_be32(tube->in.data) : 0;
    if (size > LIMIT_MESSAGE_BYTES) return TUBE_BROKEN;
    if (tube->in.size < BOX_BYTES + size) return TUBE_QUIET;
    uint8_t *plain = buf_grow(data, size + 1);
    assert(plain);
    data->size = size;
    box_keys(tube, !tube->calls, tube->opened++, key, nonce);
    if (crypto_secretbox_open_easy(plain, tube->in.data + 4, crypto_secretbox_MACBYTES + size, nonce, key) != 0) return TUBE_BROKEN;
    front_drop(&tube->in, BOX_BYTES + size);
    return TUBE_MESSAGE;
}

enum tube_news tube_next(struct tube *tube, uint64_t *number, struct buf *data) {
    buf_clear(data);
    const enum tube_news read = tube->broken ? TUBE_BROKEN : tube->up ? box_read(tube, data) : greeting_read(tube);
    tube->broken = read == TUBE_BROKEN;
    if (read != TUBE_QUIET) return read;
    const size_t size = MIN(MIN(LIMIT_PIPE_WINDOW_BYTES - (tube->sent - tube->taken), LIMIT_PIPE_PIECE_BYTES), tube->out.size);
    if (size > 0 || tube->received - tube->told >= LIMIT_PIPE_WINDOW_BYTES / 4) {
        *number = tube->told = tube->received;
        tube->sent += size;
        buf_put(data, bytes_of(tube->out.data, size));
        front_drop(&tube->out, size);
        return TUBE_PIECE;
    }
    if (tube->sizes.size == 0 || tube->reported + BOX_BYTES + get_be32(tube->sizes.data) > tube->sent) return TUBE_QUIET;
    *number = get_be32(tube->sizes.data);
    tube->reported += BOX_BYTES + *number;
    front_drop(&tube->sizes, 4);
    return TUBE_SENT;
}
