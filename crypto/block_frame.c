/* block: the frames: items compressed together under the shipped dictionary. PROTOCOL.md 5.2 */
#include "crypto/block.h"

#include "crypto/dictionary.h"

#include <stdlib.h>
#include <string.h>
#include <zstd.h>

/* How frames of up to so many bytes are compressed. hash_log 0: as zstd has it for the level. */
static const struct manner {
    size_t plain_bytes_max;
    int level, hash_log;
} manners[] = {
    /* One indicator is worth more work (12 us in place of 3): it is mostly a block of its own, and pays its size alone. */
    {4096, 12, 0},
    /* Most frames are 32 indicators of 540 to 700 bytes. Level 2 costs a third of the speed and saves nothing; a table of 2,048 places, a quarter of
       what zstd takes by itself, costs a fifth less time and nothing in size. */
    {32 * 1024, 1, 11},
    /* In large texts, such as reports, that table would miss a third of what is found. */
    {BLOCK_PLAIN_BYTES_MAX, 1, 0},
};
#define MANNERS (sizeof manners / sizeof *manners)

#define SKIPPABLE_MAGIC      0x184D2A50u
#define NOTE_MAGIC           (SKIPPABLE_MAGIC + 1)
#define SKIPPABLE_HEAD_BYTES 8

struct block_codec {
    ZSTD_CCtx *compress[MANNERS];
    ZSTD_DCtx *decompress;
    ZSTD_DDict *dictionary;
};

static ZSTD_CCtx *compressor_new(const struct manner *manner) {
    const struct {
        ZSTD_cParameter parameter;
        int value;
    } settings[] = {{ZSTD_c_compressionLevel, manner->level},
                    {ZSTD_c_hashLog, manner->hash_log},
                    /* The container says sizes and version, and the payload's tag covers all. */
                    {ZSTD_c_contentSizeFlag, 0},
                    {ZSTD_c_checksumFlag, 0},
                    {ZSTD_c_dictIDFlag, 0}};
    ZSTD_CCtx *made = ZSTD_createCCtx();
    for (size_t i = 0; made && i < sizeof settings / sizeof *settings; i++)
        ZSTD_CCtx_setParameter(made, settings[i].parameter, settings[i].value);
    /* Its tables are made for these settings. */
    if (made && !ZSTD_isError(ZSTD_CCtx_loadDictionary(made, dictionary_bytes, dictionary_size))) return made;
    ZSTD_freeCCtx(made);
    return NULL;
}

struct block_codec *block_codec_new(void) {
    struct block_codec *codec = calloc(1, sizeof *codec);
    if (codec == NULL) return NULL;
    codec->decompress = ZSTD_createDCtx();
    codec->dictionary = ZSTD_createDDict(dictionary_bytes, dictionary_size);
    bool made = codec->decompress != NULL && codec->dictionary != NULL;
    for (size_t i = 0; i < MANNERS; i++) made = (codec->compress[i] = compressor_new(&manners[i])) != NULL && made;
    if (made) return codec;
    block_codec_free(codec);
    return NULL;
}

void block_codec_free(struct block_codec *codec) {
    if (codec == NULL) return;
    for (size_t i = 0; i < MANNERS; i++) ZSTD_freeCCtx(codec->compress[i]);
    ZSTD_freeDCtx(codec->decompress);
    ZSTD_freeDDict(codec->dictionary);
    free(codec);
}

/* zstd's own fields are little-endian. */
static void skippable_head(uint8_t out[static SKIPPABLE_HEAD_BYTES], uint32_t magic, size_t bytes) {
    const uint32_t head[2] = {magic, (uint32_t)bytes};
    for (size_t i = 0; i < SKIPPABLE_HEAD_BYTES; i++) out[i] = (uint8_t)(head[i / 4] >> 8 * (i % 4));
}

size_t block_note_bytes(struct block_note note) { return note.size > 0 ? SKIPPABLE_HEAD_BYTES + (size_t)note.size : 0; }

enum err block_note_put(struct buf *packed, struct block_note note) {
    if (note.size == 0) return OK;
    uint8_t *at = buf_grow(packed, block_note_bytes(note));
    if (at == NULL) return buf_result(packed);
    skippable_head(at, NOTE_MAGIC, note.size);
    memcpy(at + SKIPPABLE_HEAD_BYTES, note.data, note.size);
    return OK;
}

struct block_note block_note_of(struct bytes packed) {
    struct block_note note = {0};
    uint8_t head[SKIPPABLE_HEAD_BYTES];
    size_t size;
    while (packed.size > 0 && !ZSTD_isError(size = ZSTD_findFrameCompressedSize(packed.data, packed.size)) && size < packed.size)
        packed = bytes_of(packed.data + size, packed.size - size);
    if (packed.size <= sizeof head || packed.size > sizeof head + sizeof note.data) return note;
    skippable_head(head, NOTE_MAGIC, packed.size - sizeof head);
    if (memcmp(packed.data, head, sizeof head) != 0) return note;
    note.size = (uint8_t)(packed.size - sizeof head);
    memcpy(note.data, packed.data + sizeof head, note.size);
    return note;
}

/* Brings a frame that shrank too well up to the ratio that readers accept, with a frame that zstd skips. */
static enum err ratio_pad(struct buf *packed, size_t packed_bytes, size_t plain_bytes) {
    size_t least = (plain_bytes + BLOCK_RATIO_MAX - 1) / BLOCK_RATIO_MAX;
    if (packed_bytes >= least) return OK;
    size_t padding = least - packed_bytes > SKIPPABLE_HEAD_BYTES ? least - packed_bytes : SKIPPABLE_HEAD_BYTES;
    uint8_t *at = buf_grow(packed, padding);
    if (at == NULL) return buf_result(packed);
    memset(at, 0, padding);
    skippable_head(at, SKIPPABLE_MAGIC, padding - SKIPPABLE_HEAD_BYTES);
    return OK;
}

enum err block_frame_pack(struct block_codec *codec, struct buf *packed, struct bytes plain) {
    if (plain.size > BLOCK_PLAIN_BYTES_MAX) return ERR_TOO_BIG;
    size_t start = packed->size, room = ZSTD_compressBound(plain.size);
    if (!buf_reserve(packed, room)) return buf_result(packed);
    size_t manner = 0;
    while (plain.size > manners[manner].plain_bytes_max) manner++;
    size_t size = ZSTD_compress2(codec->compress[manner], packed->data + start, room, plain.data, plain.size);
    if (ZSTD_isError(size)) return ERR_INTERNAL;
    packed->size += size;
    enum err error = ratio_pad(packed, size, plain.size);
    if (error != OK) packed->size = start;
    return error;
}

enum err block_frame_unpack_at(struct block_codec *codec, uint8_t *out, uint32_t plain_bytes, struct bytes packed) {
    size_t size = ZSTD_decompress_usingDDict(codec->decompress, out, plain_bytes, packed.data, packed.size, codec->dictionary);
    return !ZSTD_isError(size) && size == plain_bytes ? OK : ERR_FORMAT;
}

enum err block_frame_unpack(struct block_codec *codec, struct buf *plain, struct bytes packed, uint32_t plain_bytes) {
    buf_clear(plain);
    if (plain_bytes > BLOCK_PLAIN_BYTES_MAX || plain_bytes > packed.size * BLOCK_RATIO_MAX) return ERR_TOO_BIG;
    uint8_t *out = buf_grow(plain, plain_bytes);
    if (out == NULL) return buf_result(plain);
    enum err error = block_frame_unpack_at(codec, out, plain_bytes, packed);
    if (error != OK) buf_clear(plain);
    return error;
}

bool block_frame_next(struct cursor *cursor, struct bytes *item) {
    if (cursor->failed || cursor->left == 0) return false;
    uint32_t size = cursor_u32(cursor);
    *item = cursor_take(cursor, size);
    return !cursor->failed;
}
