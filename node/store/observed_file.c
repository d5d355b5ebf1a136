#include "node/store/observed_file.h"

#include "crypto/bisect.h"
#include "node/base/outfile.h"

#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdlib.h>
#include <unistd.h>

/* File layout: the blocks of fingerprints; an index with each block's offset and the upper half of its first fingerprint, kept in
   memory while the file is open; then an unencrypted tail. Each block, and the index, is encrypted with its own number as the
   nonce, under a key derived from the day's key and the file's nonce, as in XChaCha20. */

/* number of fingerprints in each block of a file, unless the file has so many that it uses BLOCK_LARGE */
#define BLOCK_SMALL     256
#define BLOCK_LARGE     1024
#define COUNT_LARGE     (20ull << 20) /* a file with at least this many fingerprints uses large blocks, to keep its index small */
#define BLOCK_BYTES_MAX (BLOCK_LARGE * 9 + 16)
/* size of a block's header, which has: the number of entries, the bits of each Rice code's remainder, the trailing zero bits common
   to all gaps between fingerprints, and the first fingerprint */
#define HEAD_BYTES  12
#define TAG_BYTES   crypto_aead_chacha20poly1305_ietf_ABYTES
#define MAGIC       "comity-observed1"
#define MAGIC_BYTES 16
#define NONCE_BYTES 16
#define TAIL_BYTES  (MAGIC_BYTES + NONCE_BYTES + 1 + 2 * 8)
/* the number from which the nonce of the file's index is made; the blocks use numbers from 0 */
#define INDEX_NUMBER (1ull << 63)
/* A file of fingerprints (hashes of values seen in logs) shortens each one, and the more it holds, the more bits it must keep. A
   merge cannot restore bits that were cut. So a file that will be merged later is written as if it held at least this many
   fingerprints. */
#define GROWS_COUNT (1ull << 26)
#define OUT_BYTES   (256 * 1024)

struct place {
    uint32_t first, at;
};

struct observed_file {
    int fd;
    uint8_t key[OBSERVED_KEY_BYTES];
    unsigned width; /* number of leading bits kept of each fingerprint */
    uint64_t count, blocks, bytes;
    struct place *places; /* the start of each block, and the end of the last one */
};

/* --- approximate counts --- */

static const struct {
    uint64_t from, about;
} often[OBSERVED_OFTEN_END] = {{1, 1},     {2, 3},       {5, 7},         {10, 16},        {25, 45},
                               {100, 300}, {1000, 3000}, {10000, 30000}, {100000, 300000}};

unsigned observed_often(uint64_t times) {
    unsigned found = 0;
    while (found + 1 < OBSERVED_OFTEN_END && times >= often[found + 1].from) found++;
    return found;
}

uint64_t observed_times(unsigned which) { return often[which < OBSERVED_OFTEN_END ? which : OBSERVED_OFTEN_END - 1].about; }

/* --- encrypting and decrypting blocks and the index --- */

static void key_make(uint8_t out[static OBSERVED_KEY_BYTES], const uint8_t *key, const uint8_t nonce[static NONCE_BYTES]) {
    crypto_core_hchacha20(out, nonce, key, NULL);
}

static void number_put(uint8_t out[static 12], uint64_t number) {
    memset(out, 0, 4);
    put_be64(out + 4, number);
}

/* Reads a block or the index from offset `at`, and decrypts it in place in `data`. */
static enum err part_read(const struct observed_file *file, uint64_t number, uint64_t at, uint8_t *data, size_t size) {
    uint8_t nonce[12];
    ssize_t got = pread(file->fd, data, size, (off_t)at);
    number_put(nonce, number);
    if (got < 0) return ERR_IO;
    if ((size_t)got != size || size < TAG_BYTES ||
        crypto_aead_chacha20poly1305_ietf_decrypt(data, NULL, NULL, data, size, NULL, 0, nonce, file->key) != 0)
        return ERR_CORRUPT;
    return OK;
}

/* --- blocks: for each fingerprint its count, in 1 or 4 bits, and its distance from the previous fingerprint --- */

struct block {
    uint64_t keys[BLOCK_LARGE];
    uint8_t often[BLOCK_LARGE];
    size_t count;
};

struct bits {
    uint8_t *bytes;
    size_t at; /* current position, in bits */
};

/* Writes at most 56 bits. The buffer must have eight spare bytes after the last one used. */
static void bits_put(struct bits *bits, uint64_t value, unsigned count) {
    uint64_t word;
    memcpy(&word, bits->bytes + bits->at / 8, sizeof word);
    word |= htole64(value << bits->at % 8);
    memcpy(bits->bytes + bits->at / 8, &word, sizeof word);
    bits->at += count;
}

static uint64_t bits_look(const struct bits *bits) {
    uint64_t word;
    memcpy(&word, bits->bytes + bits->at / 8, sizeof word);
    return le64toh(word) >> bits->at % 8;
}

static uint64_t bits_get(struct bits *bits, unsigned count) {
    uint64_t value = bits_look(bits) & ((1ull << count) - 1);
    bits->at += count;
    return value;
}

/* the Rice code's remainder of a gap between fingerprints may have 63 bits, too many for one write; this many low bits are written
   separately */
#define REST_LOW 32

static void distance_put(struct bits *bits, uint64_t distance, unsigned rest) {
    for (uint64_t ones = distance >> rest; ones > 0; ones -= ones < REST_LOW ? ones : REST_LOW)
        bits_put(bits, (1ull << (ones < REST_LOW ? ones : REST_LOW)) - 1, (unsigned)(ones < REST_LOW ? ones : REST_LOW));
    bits_put(bits, 0, 1);
    unsigned low = rest < REST_LOW ? rest : REST_LOW;
    bits_put(bits, distance & ((1ull << low) - 1), low);
    bits_put(bits, distance >> low & ((1ull << (rest - low)) - 1), rest - low);
}

static uint64_t distance_get(struct bits *bits, unsigned rest, size_t end) {
    uint64_t ones = 0;
    while (bits->at < end) {
        unsigned run = (unsigned)__builtin_ctzll(~(bits_look(bits) & ((1ull << REST_LOW) - 1)));
        ones += run;
        bits->at += run;
        if (run < REST_LOW) break;
    }
    bits->at++;
    unsigned low = rest < REST_LOW ? rest : REST_LOW;
    uint64_t value = bits_get(bits, low);
    return ones << rest | bits_get(bits, rest - low) << low | value;
}

/* Compresses a block of fingerprints into `out`, which must be all zeros. Returns the encoded size. */
static size_t block_write(uint8_t out[static BLOCK_BYTES_MAX + 8], const struct block *block) {
    struct bits bits = {out, 8 * HEAD_BYTES};
    /* number of trailing zero bits common to all gaps between consecutive fingerprints; those of IPv4 addresses have many, being
       shorter than hashes */
    unsigned zeros = 0;
    uint64_t span = block->keys[block->count - 1] - block->keys[0], ends = 0;
    for (size_t i = 1; i < block->count; i++) ends |= block->keys[i] - block->keys[i - 1];
    if (ends) zeros = (unsigned)__builtin_ctzll(ends);
    uint64_t each = (span >> zeros) / block->count;
    unsigned rest = each ? 63 - (unsigned)__builtin_clzll(each) : 0;
    put_be16(out, (uint16_t)block->count);
    out[2] = (uint8_t)rest;
    out[3] = (uint8_t)zeros;
    put_be64(out + 4, block->keys[0]);
    for (size_t i = 0; i < block->count; i++) {
        if (i > 0) distance_put(&bits, ((block->keys[i] - block->keys[i - 1]) >> zeros) - 1, rest);
        bits_put(&bits, block->often[i] ? 1 | (block->often[i] - 1u) << 1 : 0, block->often[i] ? 4 : 1);
    }
    return (bits.at + 7) / 8;
}

/* Decodes one compressed block of a file of sorted fingerprints, and stops after the first fingerprint that is greater than
   `until`. */
static enum err block_read(struct block *block, uint64_t until, uint8_t *in, size_t size) {
    struct bits bits = {in, 8 * HEAD_BYTES};
    block->count = get_be16(in);
    unsigned rest = in[2], zeros = in[3];
    if (block->count == 0 || block->count > BLOCK_LARGE || rest > 63 || zeros > 63) return ERR_CORRUPT;
    for (size_t i = 0; i < block->count; i++) {
        if (bits.at >= 8 * size) return ERR_CORRUPT;
        block->keys[i] = i == 0 ? get_be64(in + 4) : block->keys[i - 1] + ((distance_get(&bits, rest, 8 * size) + 1) << zeros);
        block->often[i] = bits_get(&bits, 1) ? (uint8_t)(1 + bits_get(&bits, 3)) : 0;
        if (block->keys[i] > until) block->count = i + 1;
    }
    return bits.at <= 8 * size ? OK : ERR_CORRUPT;
}

/* --- reading --- */

static enum err file_block(const struct observed_file *file, uint64_t number, uint64_t until, struct block *block) {
    uint8_t data[BLOCK_BYTES_MAX + TAG_BYTES + 8];
    uint32_t at = file->places[number].at, end = file->places[number + 1].at;
    if (end < at + TAG_BYTES + HEAD_BYTES || end - at > BLOCK_BYTES_MAX + TAG_BYTES) return ERR_CORRUPT;
    size_t size = end - at - TAG_BYTES;
    enum err err = part_read(file, number, at, data, end - at);
    return err == OK ? block_read(block, until, data, size) : err;
}

static enum err tail_read(struct observed_file *file, const uint8_t *key) {
    uint8_t tail[TAIL_BYTES];
    off_t size = lseek(file->fd, 0, SEEK_END);
    if (size < TAIL_BYTES) return size < 0 ? ERR_IO : ERR_CORRUPT;
    if (pread(file->fd, tail, sizeof tail, size - TAIL_BYTES) != TAIL_BYTES) return ERR_IO;
    struct cursor in = cursor_of(bytes_of(tail, sizeof tail));
    bool known = bytes_equal(cursor_take(&in, MAGIC_BYTES), bytes_of(MAGIC, MAGIC_BYTES));
    key_make(file->key, key, cursor_take(&in, NONCE_BYTES).data);
    file->width = cursor_u8(&in);
    file->count = cursor_u64(&in);
    file->blocks = cursor_u64(&in);
    file->bytes = (uint64_t)size;
    if (!known || file->width < 33 || file->width > 64 || file->blocks == 0 || file->blocks > file->bytes) return ERR_CORRUPT;
    size_t index = sizeof *file->places * (file->blocks + 1) + TAG_BYTES;
    if (index + TAIL_BYTES > file->bytes) return ERR_CORRUPT;
    uint8_t *places = malloc(index);
    file->places = (struct place *)(void *)places;
    if (!places) return ERR_MEMORY;
    enum err err = part_read(file, INDEX_NUMBER, file->bytes - TAIL_BYTES - index, places, index);
    for (uint64_t i = 0; err == OK && i <= file->blocks; i++)
        file->places[i] = (struct place){get_be32(places + 8 * i), get_be32(places + 8 * i + 4)};
    return err;
}

enum err observed_file_open(struct observed_file **out, const char *path, const uint8_t key[static OBSERVED_KEY_BYTES]) {
    struct observed_file *file = calloc(1, sizeof *file);
    if (!file) return ERR_MEMORY;
    file->fd = open(path, O_RDONLY | O_CLOEXEC);
    enum err err = file->fd < 0 ? dir_err_of(errno) : tail_read(file, key);
    *out = file;
    if (err == OK) return OK;
    observed_file_close(file);
    *out = NULL;
    return err;
}

void observed_file_close(struct observed_file *file) {
    if (!file) return;
    if (file->fd >= 0) close(file->fd);
    free(file->places);
    sodium_memzero(file->key, sizeof file->key);
    free(file);
}

uint64_t observed_file_count(const struct observed_file *file) { return file->count; }
uint64_t observed_file_bytes(const struct observed_file *file) { return file->bytes; }

/* Returns the number of the file's last block that begins before this fingerprint; 0 if none does. */
static uint64_t block_before(const struct observed_file *file, uint64_t fingerprint) {
    uint32_t upper = (uint32_t)(fingerprint >> 32);
    return BISECT(i, 1, file->blocks, file->places[i].first < upper) - 1;
}

/* the most blocks of the file that one lookup reads; only a lookup of a large IP network reaches this limit */
#define FIND_BLOCKS 64

enum err observed_file_find(const struct observed_file *file, uint64_t first, uint64_t last, uint64_t *times) {
    struct block block;
    uint64_t from = first >> (64 - file->width), to = last >> (64 - file->width), number = block_before(file, first);
    *times = 0;
    for (uint64_t end = number + FIND_BLOCKS; number < file->blocks && number < end; number++) {
        enum err err = file_block(file, number, to, &block);
        if (err != OK) return err;
        for (size_t i = 0; i < block.count && block.keys[i] <= to; i++)
            if (block.keys[i] >= from) *times += observed_times(block.often[i]);
        if (block.keys[block.count - 1] >= to) break;
    }
    return OK;
}

/* --- writing --- */

/* One input from which a new file of observed values is merged: either entries in memory, or an existing file, which is read block
   by block. */
struct source {
    const uint64_t *entries;
    size_t left;
    const struct observed_file *file;
    struct block block;
    uint64_t next; /* number of the next block of fingerprints to read from the file that is being merged */
    size_t at;
    uint64_t key; /* the current fingerprint, widened to 64 bits however many its file keeps */
    uint64_t times;
    bool over;
};

static enum err source_next(struct source *source) {
    if (!source->file) {
        source->over = source->left == 0;
        if (source->over) return OK;
        source->key = *source->entries & ~0xffull;
        source->times = observed_times(*source->entries & 0xff);
        source->entries++;
        source->left--;
        return OK;
    }
    if (source->at == source->block.count) {
        source->over = source->next == source->file->blocks;
        if (source->over) return OK;
        enum err err = file_block(source->file, source->next++, UINT64_MAX, &source->block);
        if (err != OK) return err;
        source->at = 0;
    }
    source->key = source->block.keys[source->at] << (64 - source->file->width);
    source->times = observed_times(source->block.often[source->at++]);
    return OK;
}

struct writing {
    struct outfile file;
    const atomic_bool *stop;
    uint8_t key[OBSERVED_KEY_BYTES], nonce[NONCE_BYTES];
    unsigned width;
    size_t block_entries;
    struct block block;
    uint64_t count, blocks, bytes;
    struct buf out, index; /* out: bytes not yet written to the file; index: a struct place for each block written so far */
};

static enum err out_flush(struct writing *writing) {
    enum err err = buf_result(&writing->out);
    if (err == OK) err = outfile_write(&writing->file, bytes_of_buf(&writing->out));
    buf_clear(&writing->out);
    return err;
}

static void part_put(struct writing *writing, uint64_t number, const uint8_t *plain, size_t size) {
    uint8_t nonce[12], *out = buf_grow(&writing->out, size + TAG_BYTES);
    number_put(nonce, number);
    if (out) crypto_aead_chacha20poly1305_ietf_encrypt(out, NULL, plain, size, NULL, 0, NULL, nonce, writing->key);
    writing->bytes += size + TAG_BYTES;
}

static void place_put(struct writing *writing, uint64_t first) {
    buf_put_u32(&writing->index, (uint32_t)(first << (64 - writing->width) >> 32));
    buf_put_u32(&writing->index, (uint32_t)writing->bytes);
}

static enum err block_end(struct writing *writing) {
    uint8_t plain[BLOCK_BYTES_MAX + 8] = {0};
    if (writing->block.count == 0) return OK;
    if (writing->stop && atomic_load(writing->stop)) return ERR_CLOSED;
    if (writing->bytes > UINT32_MAX - BLOCK_BYTES_MAX) return ERR_TOO_BIG;
    place_put(writing, writing->block.keys[0]);
    part_put(writing, writing->blocks++, plain, block_write(plain, &writing->block));
    writing->count += writing->block.count;
    writing->block.count = 0;
    return writing->out.size >= OUT_BYTES ? out_flush(writing) : buf_result(&writing->out);
}

static enum err index_put(struct writing *writing) {
    place_put(writing, 0);
    if (writing->index.failed) return ERR_MEMORY;
    part_put(writing, INDEX_NUMBER, writing->index.data, writing->index.size);
    buf_put_raw(&writing->out, MAGIC, MAGIC_BYTES);
    buf_put_raw(&writing->out, writing->nonce, NONCE_BYTES);
    buf_put_u8(&writing->out, (uint8_t)writing->width);
    buf_put_u64(&writing->out, writing->count);
    buf_put_u64(&writing->out, writing->blocks);
    return out_flush(writing);
}

/* Merges the sources: repeatedly takes their smallest fingerprint, with the sum of its counts. */
static enum err join(struct writing *writing, struct source *sources, size_t count) {
    const unsigned shift = 64 - writing->width;
    for (;;) {
        uint64_t least = UINT64_MAX, times = 0;
        bool any = false;
        for (size_t i = 0; i < count; i++)
            if (!sources[i].over && (!any || sources[i].key >> shift < least)) {
                least = sources[i].key >> shift;
                any = true;
            }
        if (!any) return block_end(writing);
        for (size_t i = 0; i < count; i++)
            while (!sources[i].over && sources[i].key >> shift == least) {
                times += sources[i].times;
                enum err err = source_next(&sources[i]);
                if (err != OK) return err;
            }
        struct block *block = &writing->block;
        block->keys[block->count] = least;
        block->often[block->count++] = (uint8_t)observed_often(times);
        enum err err = block->count == writing->block_entries ? block_end(writing) : OK;
        if (err != OK) return err;
    }
}

/* Chooses, for a new file, how many bits of each fingerprint to keep, and how many fingerprints a block holds. */
static void form_choose(struct writing *writing, const struct observed_sources *sources) {
    uint64_t count = sources->entry_count;
    unsigned bits = 0, width;
    for (size_t i = 0; i < sources->file_count; i++) count += sources->files[i]->count;
    writing->block_entries = count < COUNT_LARGE ? BLOCK_SMALL : BLOCK_LARGE;
    if (sources->grows && count < GROWS_COUNT) count = GROWS_COUNT;
    while (bits < 34 && 1ull << bits < count) bits++;
    /* Each logged value's fingerprint is truncated to `width` bits in the file: one bit that tells hashes from IPv4 addresses, log2
       of the number of fingerprints, and extra bits that make false matches rare. */
    width = 1 + bits + OBSERVED_MISS_BITS;
    if (width < 33) width = 33; /* keep at least 33 bits, so that the flag bit and a whole IPv4 address fit */
    for (size_t i = 0; i < sources->file_count; i++)
        if (sources->files[i]->width < width) width = sources->files[i]->width;
    writing->width = width;
}

enum err observed_file_write(const char *path, const uint8_t key[static OBSERVED_KEY_BYTES],
                             const struct observed_sources *sources) {
    size_t count = sources->file_count + 1;
    struct writing *writing = calloc(1, sizeof *writing);
    struct source *all = calloc(count, sizeof *all);
    enum err err = writing && all ? OK : ERR_MEMORY;
    if (err == OK) {
        writing->file.fd = -1;
        writing->stop = sources->stop;
        form_choose(writing, sources);
        randombytes_buf(writing->nonce, NONCE_BYTES);
        key_make(writing->key, key, writing->nonce);
        all[0].entries = sources->entries;
        all[0].left = sources->entry_count;
        for (size_t i = 1; i < count; i++) all[i].file = sources->files[i - 1];
        for (size_t i = 0; i < count && err == OK; i++) err = source_next(&all[i]);
        if (err == OK) err = outfile_open_path(&writing->file, path);
        if (err == OK) err = join(writing, all, count);
        if (err == OK) err = index_put(writing);
        if (err == OK) err = outfile_place(&writing->file);
        outfile_drop(&writing->file);
        buf_free(&writing->out);
        buf_free(&writing->index);
    }
    if (writing) sodium_memzero(writing->key, sizeof writing->key);
    free(writing);
    free(all);
    return err;
}
