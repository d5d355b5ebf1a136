#define ZLIB_CONST
#include "node/formats/text/decompress.h"

#include <bzlib.h>
#include <lzma.h>
#include <stdlib.h>
#include <zlib.h>
#include <zstd.h>

#define GZIP_WINDOW    31           /* zlib's windowBits for the largest window with a gzip header */
#define XZ_MEMORY_MAX  (512u << 20) /* memory limit of the xz decoder; a file from `xz -9` needs 65 MB */
#define STEP_BYTES_MAX (1u << 30)   /* the most bytes in one call, because zlib and bzip2 count in unsigned int */

enum format { NONE, GZIP, ZSTD, XZ, BZIP2 };

struct decompress {
    enum format format;
    bool open; /* a compressed stream is being read, so the library's state exists */
    union {
        z_stream gzip;
        ZSTD_DStream *zstd;
        lzma_stream xz;
        bz_stream bzip2;
    };
};

/* The input and output buffers of one call to a decompression library, which reduces both sizes by what it used. */
struct step {
    const uint8_t *in;
    size_t in_left;
    uint8_t *out;
    size_t out_left;
    bool part_ended;
};

static bool begins(struct bytes head, const char *magic, size_t size) {
    return head.size >= size && memcmp(head.data, magic, size) == 0;
}

static enum format format_of(struct bytes head) {
    if (begins(head, "\x1f\x8b", 2)) return GZIP;
    /* the second magic number begins files from pzstd */
    if (begins(head, "\x28\xb5\x2f\xfd", 4) || begins(head, "\x50\x2a\x4d\x18", 4)) return ZSTD;
    if (begins(head, "\3757zXZ", 5)) return XZ;
    if (head.size < DECOMPRESS_MAGIC_BYTES || !begins(head, "BZh", 3)) return NONE;
    /* Plain text may begin with "BZh" too, so require the magic number of a bzip2 block or end of stream after it. */
    return memcmp(head.data + 4, "1AY&SY", 6) == 0 || memcmp(head.data + 4, "\x17rE8P\x90", 6) == 0 ? BZIP2 : NONE;
}

const char *decompress_format(struct bytes head) {
    static const char *const names[] = {[GZIP] = "gzip", [ZSTD] = "zstd", [XZ] = "xz", [BZIP2] = "bzip2"};
    return names[format_of(head)];
}

struct decompress *decompress_new(struct bytes head) {
    struct decompress *stream = calloc(1, sizeof *stream);
    if (stream) stream->format = format_of(head);
    return stream;
}

static bool part_begin(struct decompress *stream) {
    switch (stream->format) {
    case GZIP: stream->gzip = (z_stream){0}; return inflateInit2(&stream->gzip, GZIP_WINDOW) == Z_OK;
    case ZSTD: stream->zstd = ZSTD_createDStream(); return stream->zstd != NULL;
    case XZ: stream->xz = (lzma_stream)LZMA_STREAM_INIT; return lzma_stream_decoder(&stream->xz, XZ_MEMORY_MAX, 0) == LZMA_OK;
    case BZIP2: stream->bzip2 = (bz_stream){0}; return BZ2_bzDecompressInit(&stream->bzip2, 0, 0) == BZ_OK;
    case NONE: break;
    }
    return false;
}

static void part_end(struct decompress *stream) {
    if (!stream->open) return;
    if (stream->format == GZIP) inflateEnd(&stream->gzip);
    if (stream->format == ZSTD) ZSTD_freeDStream(stream->zstd);
    if (stream->format == XZ) lzma_end(&stream->xz);
    if (stream->format == BZIP2) BZ2_bzDecompressEnd(&stream->bzip2);
    stream->open = false;
}

void decompress_free(struct decompress *stream) {
    if (stream) part_end(stream);
    free(stream);
}

static enum err gzip_step(z_stream *gzip, struct step *step) {
    gzip->next_in = step->in;
    gzip->avail_in = (unsigned)step->in_left;
    gzip->next_out = step->out;
    gzip->avail_out = (unsigned)step->out_left;
    int result = inflate(gzip, Z_NO_FLUSH);
    step->in_left = gzip->avail_in;
    step->out_left = gzip->avail_out;
    step->part_ended = result == Z_STREAM_END;
    if (result == Z_MEM_ERROR) return ERR_MEMORY;
    return result == Z_OK || result == Z_BUF_ERROR || step->part_ended ? OK : ERR_CORRUPT;
}

static enum err zstd_step(ZSTD_DStream *zstd, struct step *step) {
    ZSTD_inBuffer in = {step->in, step->in_left, 0};
    ZSTD_outBuffer out = {step->out, step->out_left, 0};
    size_t result = ZSTD_decompressStream(zstd, &out, &in);
    step->in_left -= in.pos;
    step->out_left -= out.pos;
    step->part_ended = result == 0;
    return ZSTD_isError(result) ? ERR_CORRUPT : OK;
}

static enum err xz_step(lzma_stream *xz, struct step *step) {
    xz->next_in = step->in;
    xz->avail_in = step->in_left;
    xz->next_out = step->out;
    xz->avail_out = step->out_left;
    lzma_ret result = lzma_code(xz, LZMA_RUN);
    step->in_left = xz->avail_in;
    step->out_left = xz->avail_out;
    step->part_ended = result == LZMA_STREAM_END;
    if (result == LZMA_MEM_ERROR || result == LZMA_MEMLIMIT_ERROR) return ERR_MEMORY;
    return result == LZMA_OK || result == LZMA_BUF_ERROR || step->part_ended ? OK : ERR_CORRUPT;
}

static enum err bzip2_step(bz_stream *bzip2, struct step *step) {
    bzip2->next_in = (char *)(uintptr_t)step->in; /* the cast drops const, which is safe: bzip2 only reads its input */
    bzip2->avail_in = (unsigned)step->in_left;
    bzip2->next_out = (char *)step->out;
    bzip2->avail_out = (unsigned)step->out_left;
    int result = BZ2_bzDecompress(bzip2);
    step->in_left = bzip2->avail_in;
    step->out_left = bzip2->avail_out;
    step->part_ended = result == BZ_STREAM_END;
    if (result == BZ_MEM_ERROR) return ERR_MEMORY;
    return result == BZ_OK || step->part_ended ? OK : ERR_CORRUPT;
}

enum err decompress_step(struct decompress *stream, struct bytes *packed, uint8_t *out, size_t room, size_t *written) {
    *written = 0;
    if (!stream->open) {
        /* skip zero bytes that pad the input between or after compressed streams */
        while (packed->size > 0 && packed->data[0] == 0) *packed = bytes_of(packed->data + 1, packed->size - 1);
        if (packed->size == 0) return OK;
        stream->open = part_begin(stream);
        if (!stream->open) return ERR_MEMORY;
    }
    const size_t offered = packed->size < STEP_BYTES_MAX ? packed->size : STEP_BYTES_MAX;
    if (room > STEP_BYTES_MAX) room = STEP_BYTES_MAX;
    struct step step = {.in = packed->data, .in_left = offered, .out_left = room};
    step.out = out;
    enum err err = stream->format == GZIP   ? gzip_step(&stream->gzip, &step)
                   : stream->format == ZSTD ? zstd_step(stream->zstd, &step)
                   : stream->format == XZ   ? xz_step(&stream->xz, &step)
                                            : bzip2_step(&stream->bzip2, &step);
    *packed = bytes_of(packed->data + (offered - step.in_left), packed->size - (offered - step.in_left));
    *written = room - step.out_left;
    if (step.part_ended) part_end(stream);
    return err;
}

bool decompress_whole(const struct decompress *stream) { return !stream->open; }
