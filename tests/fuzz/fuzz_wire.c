/* Messages from peers: what decodes is also MessagePack to msgpack-c, and is written again to the same bytes from its fields alone. */
#include "gossip/records/wire.h"

#include <msgpack.h>
#include <stdlib.h>

static void oracle(const uint8_t *data, size_t size, uint64_t kind) {
    msgpack_unpacked result;
    size_t offset = 0;
    msgpack_unpacked_init(&result);
    if (msgpack_unpack_next(&result, (const char *)data, size, &offset) != MSGPACK_UNPACK_SUCCESS || offset != size) abort();
    if (result.data.type != MSGPACK_OBJECT_ARRAY || result.data.via.array.ptr[0].via.u64 != kind) abort();
    msgpack_unpacked_destroy(&result);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct message message;
    struct buf again = {0};
    if (wire_decode(&message, bytes_of(data, size)) != OK || message.kind == MESSAGE_UNKNOWN) return 0;
    oracle(data, size, message.kind);
    wire_write(&again, &message);
    if (!bytes_equal(bytes_of_buf(&again), bytes_of(data, size))) abort();
    buf_free(&again);
    return 0;
}
