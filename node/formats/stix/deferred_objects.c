#include "node/formats/stix/deferred_objects.h"

#include <stdlib.h>
#include <string.h>
#include <zstd.h>

/* queued objects are compressed in pieces of this uncompressed size; a smaller input is never compressed */
#define PIECE_BYTES (4 * 1024 * 1024)
#define HEAD_BYTES  (sizeof(struct intake_place) + sizeof(size_t))

struct deferred_objects_piece {
    uint8_t *data;
    size_t size, plain;
};

void deferred_objects_free(struct deferred_objects *aside) {
    for (size_t i = 0; i < aside->count; i++) free(aside->pieces[i].data);
    free(aside->pieces);
    buf_free(&aside->filling);
    *aside = (struct deferred_objects){0};
}

/* Compresses the buffer of newly queued objects, and stores the result as the queue's next piece. */
static enum err compress(struct deferred_objects *aside) {
    struct deferred_objects_piece *grown = array_room(aside->pieces, aside->count, &aside->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    aside->pieces = grown;
    size_t most = ZSTD_compressBound(aside->filling.size);
    uint8_t *data = malloc(most);
    size_t size = data ? ZSTD_compress(data, most, aside->filling.data, aside->filling.size, 1) : 0;
    if (!data || ZSTD_isError(size)) {
        free(data);
        return ERR_MEMORY;
    }
    uint8_t *fitting = realloc(data, size);
    aside->pieces[aside->count++] = (struct deferred_objects_piece){fitting ? fitting : data, size, aside->filling.size};
    aside->bytes += size;
    buf_clear(&aside->filling);
    return OK;
}

enum err deferred_objects_add(struct deferred_objects *aside, struct bytes text, const struct intake_place *place) {
    if (aside->bytes > DEFERRED_OBJECTS_BYTES_MAX) return ERR_LIMIT;
    if (aside->filling.size > 0 && aside->filling.size + text.size > PIECE_BYTES) {
        enum err err = compress(aside);
        if (err != OK) return err;
    }
    buf_put_raw(&aside->filling, place, sizeof *place);
    buf_put_raw(&aside->filling, &text.size, sizeof text.size);
    buf_put(&aside->filling, text);
    return buf_result(&aside->filling);
}

static enum err records_visit(struct bytes records, deferred_objects_visit *visit, void *context) {
    enum err err = OK;
    while (records.size >= HEAD_BYTES && err == OK) {
        struct intake_place place;
        size_t size;
        memcpy(&place, records.data, sizeof place);
        memcpy(&size, records.data + sizeof place, sizeof size);
        err = visit(context, bytes_of(records.data + HEAD_BYTES, size), &place);
        records = bytes_of(records.data + HEAD_BYTES + size, records.size - HEAD_BYTES - size);
    }
    return err;
}

enum err deferred_objects_each(const struct deferred_objects *aside, deferred_objects_visit *visit, void *context) {
    enum err err = OK;
    for (size_t i = 0; i < aside->count && err == OK; i++) {
        const struct deferred_objects_piece *piece = &aside->pieces[i];
        uint8_t *plain = malloc(piece->plain);
        size_t size = plain ? ZSTD_decompress(plain, piece->plain, piece->data, piece->size) : 0;
        err = plain && size == piece->plain ? records_visit(bytes_of(plain, size), visit, context) : ERR_MEMORY;
        free(plain);
    }
    return err == OK ? records_visit(bytes_of_buf(&aside->filling), visit, context) : err;
}
