#include "node/store/table_file.h"

#include "node/base/dir.h"
#include "node/store/manifest.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include <xxhash.h>

/* A table ends with: checksum kind 1, the places of the block of names and of the index (varints, in 40), version 4, magic 8. */
#define FOOTER_BYTES  53
#define TABLE_VERSION 5
#define TABLE_MAGIC   0x88e241b785f4cff7ull
#define TRAILER_BYTES 5 /* behind each block: compression 1, checksum 4 */
#define TRAILER_PRIME 0x6b9083d9u
enum { CHECKSUM_CRC32C = 1, CHECKSUM_XXH3 = 4 };
/* Finding a flipped bit takes one hash for each bit of the block, and one try in 2^32 fits by chance. */
#define MEND_BYTES_MAX (32 * 1024)

#define BLOB_MAGIC        0x00248f37u
#define BLOB_HEAD_BYTES   30 /* magic 4, version 4, family 4, and zeros */
#define BLOB_FOOT_BYTES   32 /* magic 4, count 8, zeros 16, CRC 4 */
#define BLOB_RECORD_BYTES 32 /* before key and value: their sizes 16, zeros 8, the CRC of that 4, their CRC 4 */

struct place {
    uint64_t offset, size;
};

/* Reads from the file that table->name names. An `offset` of UINT64_MAX: its last bytes. */
static enum err part_read(struct table_file *table, struct place place, struct buf *out, uint64_t *file_bytes) {
    char path[DIR_PATH_MAX];
    struct stat about;
    enum err err = dir_path(path, table->folder, table->name);
    if (err != OK) return ERR_IO;
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) return dir_err_of(errno);
    const uint64_t size = fstat(fd, &about) == 0 ? (uint64_t)about.st_size : 0;
    if (file_bytes) *file_bytes = size;
    if (place.offset == UINT64_MAX) place.offset = size - place.size;
    buf_clear(out);
    if (place.size > size || place.offset > size - place.size) err = ERR_CORRUPT;
    if (err == OK && !buf_grow(out, place.size)) err = ERR_MEMORY;
    for (size_t done = 0; err == OK && done < place.size;) {
        const ssize_t got = pread(fd, out->data + done, place.size - done, (off_t)(place.offset + done));
        if (got > 0)
            done += (size_t)got;
        else if (got == 0 || errno != EINTR)
            err = ERR_IO;
    }
    close(fd);
    table->bytes_read += out->size;
    return err;
}

/* --- blocks --- */

static struct place place_read(struct cursor *in) {
    const uint64_t offset = cursor_varint(in);
    return (struct place){offset, cursor_varint(in)};
}

static enum err block_load(struct table_file *table, struct place place, struct buf *out) {
    (void)file_name_of(table->name, "", table->number, TABLE_SUFFIX);
    if (place.size >= table->size || place.offset >= table->size) return ERR_CORRUPT;
    return part_read(table, (struct place){place.offset, place.size + TRAILER_BYTES}, out, NULL);
}

static uint32_t checksum_of(const struct table_file *table, const uint8_t *data, size_t size) {
    if (table->checksum_kind == CHECKSUM_CRC32C) return crc32c_masked(bytes_of(data, size + 1));
    return (uint32_t)XXH3_64bits(data, size) ^ data[size] * TRAILER_PRIME;
}

static enum err block_check(struct table_file *table, struct buf *block) {
    const size_t size = block->size - TRAILER_BYTES;
    const uint32_t stored = (uint32_t)get_le(block->data + size + 1, 4), found = checksum_of(table, block->data, size);
    if (found == stored) return OK;
    bool mended = table->mend && __builtin_popcount(found ^ stored) == 1;
    for (size_t bit = 0; table->mend && !mended && size <= MEND_BYTES_MAX && bit < 8 * (size + 1); bit++) {
        block->data[bit / 8] ^= (uint8_t)(1 << bit % 8);
        mended = checksum_of(table, block->data, size) == stored;
        if (!mended) block->data[bit / 8] ^= (uint8_t)(1 << bit % 8);
    }
    table->mended += mended;
    return mended ? OK : ERR_CORRUPT;
}

static enum err block_read(struct table_file *table, struct place place, struct buf *out) {
    const enum err err = block_load(table, place, out);
    return err == OK ? block_check(table, out) : err;
}

/* A block's rows are followed by a list of offsets, 4 bytes each, and its length. */
static struct cursor rows_of(const struct buf *block) {
    const size_t size = block->size - TRAILER_BYTES;
    const uint64_t tail = size >= 4 ? 4 * (get_le(block->data + size - 4, 4) + 1) : UINT64_MAX;
    return tail <= size ? cursor_of(bytes_of(block->data, size - tail)) : (struct cursor){.failed = true};
}

/* A row has how much of the key before it is kept, and the rest of its key. Null `value`: a row of the index, which does not give
   the size of its value; the caller reads that. */
static bool row_next(struct cursor *rows, struct buf *key, struct bytes *value) {
    if (rows->left == 0 || rows->failed) return false;
    const uint64_t kept = cursor_varint(rows), rest = cursor_varint(rows), value_bytes = value ? cursor_varint(rows) : 0;
    if (kept > key->size || (!value && kept > 0)) rows->failed = true;
    if (!rows->failed) key->size = kept;
    buf_put(key, cursor_take(rows, rest));
    if (value) *value = cursor_take(rows, value_bytes);
    if (key->failed) rows->failed = true;
    return !rows->failed;
}

/* --- opening --- */

/* RocksDB writes a number into the properties of a table that it ingests, and leaves their checksum as it was. */
static enum err properties_read(struct table_file *table, struct place place) {
    struct bytes value;
    enum err err = block_load(table, place, &table->block);
    for (struct cursor rows = err == OK ? rows_of(&table->block) : (struct cursor){0}; row_next(&rows, &table->key, &value);)
        if (bytes_equal_text(bytes_of_buf(&table->key), "rocksdb.external_sst_file.global_seqno"))
            memset(table->block.data + (value.data - table->block.data), 0, value.size);
    if (err == OK) err = block_check(table, &table->block);
    for (struct cursor rows = err == OK ? rows_of(&table->block) : (struct cursor){0}; row_next(&rows, &table->key, &value);)
        if (bytes_equal_text(bytes_of_buf(&table->key), "rocksdb.column.family.name")) table->family = rocks_family_named(value);
    return err;
}

/* The blocks with names: properties, filter, deleted ranges. */
static enum err named_read(struct table_file *table, struct place place) {
    SCOPED struct buf names = {0}, name = {0};
    struct bytes value;
    enum err err = block_read(table, place, &names);
    for (struct cursor rows = err == OK ? rows_of(&names) : (struct cursor){0}; err == OK && row_next(&rows, &name, &value);) {
        struct cursor in = cursor_of(value);
        if (bytes_equal_text(bytes_of_buf(&name), "rocksdb.properties"))
            err = properties_read(table, place_read(&in));
        else if (!table->mend)
            err = block_read(table, place_read(&in), &table->block);
    }
    return table->mend && err == ERR_CORRUPT ? OK : err;
}

static enum err index_read(struct table_file *table, struct place place) {
    const enum err err = block_read(table, place, &table->block);
    if (err != OK) return err;
    struct cursor rows = rows_of(&table->block);
    while (row_next(&rows, &table->key, NULL)) {
        const struct place block = place_read(&rows);
        buf_put_u64(&table->places, block.offset);
        buf_put_u64(&table->places, block.size);
    }
    return rows.failed ? ERR_CORRUPT : buf_result(&table->places);
}

enum err table_file_open(struct table_file *table) {
    table->family = ROCKS_FAMILY_COUNT;
    (void)file_name_of(table->name, "", table->number, TABLE_SUFFIX);
    enum err err = part_read(table, (struct place){UINT64_MAX, FOOTER_BYTES}, &table->block, &table->size);
    if (err != OK) return err;
    const uint8_t *footer = table->block.data;
    table->checksum_kind = footer[0];
    if (!table->mend && (get_le(footer + 41, 4) != TABLE_VERSION || get_le(footer + 45, 8) != TABLE_MAGIC ||
                         (footer[0] != CHECKSUM_XXH3 && footer[0] != CHECKSUM_CRC32C)))
        return ERR_CORRUPT;
    struct cursor in = cursor_of(bytes_of(footer + 1, 40));
    const struct place names = place_read(&in), index = place_read(&in);
    err = named_read(table, names);
    return err == OK ? index_read(table, index) : err;
}

void table_file_free(struct table_file *table) {
    buf_free(&table->places);
    buf_free(&table->block);
    buf_free(&table->key);
    buf_free(&table->blob);
}

/* --- records --- */

bool table_file_more(const struct table_file *table) { return 16 * table->block_next < table->places.size; }

enum err table_file_block(struct table_file *table) {
    const uint8_t *place = table->places.data + 16 * table->block_next++;
    const enum err err = block_read(table, (struct place){get_be64(place), get_be64(place + 8)}, &table->block);
    table->records = err == OK ? rows_of(&table->block) : (struct cursor){0};
    return table->records.failed ? ERR_CORRUPT : err;
}

bool table_file_record(struct table_file *table, struct table_record *out) {
    if (!row_next(&table->records, &table->key, &out->value) || table->key.size < 8) return false;
    out->key = bytes_of(table->key.data, table->key.size - 8);
    out->kind = out->key.data[out->key.size];
    out->sequence = get_le(out->key.data + out->key.size + 1, 7);
    return true;
}

/* --- blobs --- */

/* A reference is: kind 1, then as varints the file's number and the value's place. */
static struct place reference_read(const struct table_record *record, uint64_t *number) {
    struct cursor in = cursor_of(record->value);
    (void)cursor_u8(&in);
    *number = cursor_varint(&in);
    return place_read(&in);
}

uint64_t table_blob_bytes(const struct table_record *record) {
    uint64_t number;
    return reference_read(record, &number).size;
}

/* RocksDB reads no value of a file whose ends are damaged. */
static enum err blob_ends_check(struct table_file *table) {
    static const uint8_t zeros[BLOB_HEAD_BYTES - 12];
    enum err err = part_read(table, (struct place){0, BLOB_HEAD_BYTES}, &table->blob, NULL);
    if (err != OK) return err;
    const uint8_t *end = table->blob.data;
    if (get_le(end, 4) != BLOB_MAGIC || get_le(end + 4, 4) != 1 || get_le(end + 8, 4) != ROCKS_PAYLOADS ||
        memcmp(end + 12, zeros, sizeof zeros) != 0)
        return ERR_CORRUPT;
    err = part_read(table, (struct place){UINT64_MAX, BLOB_FOOT_BYTES}, &table->blob, NULL);
    end = table->blob.data;
    return err != OK || get_le(end + 28, 4) == crc32c_masked(bytes_of(end, 28)) ? err : ERR_CORRUPT;
}

enum err table_file_blob(struct table_file *table, struct table_record *record) {
    uint64_t number;
    const struct place place = reference_read(record, &number);
    const size_t before = BLOB_RECORD_BYTES + record->key.size;
    (void)file_name_of(table->name, "", number, BLOB_SUFFIX);
    enum err err = table->mend || number == table->blob_checked ? OK : blob_ends_check(table);
    if (err == OK) table->blob_checked = number;
    if (err == OK) err = part_read(table, (struct place){place.offset - before, place.size + before}, &table->blob, NULL);
    if (err != OK) return err;
    uint8_t *head = table->blob.data, *data = head + BLOB_RECORD_BYTES;
    const size_t size = table->blob.size - BLOB_RECORD_BYTES;
    const uint32_t crc = (uint32_t)get_le(head + 28, 4);
    if (!table->mend && get_le(head + 24, 4) != crc32c_masked(bytes_of(head, 24))) return ERR_CORRUPT;
    if (crc != crc32c_masked(bytes_of(data, size))) {
        if (!table->mend || !crc32c_mend(data, size, crc)) return ERR_CORRUPT;
        table->mended++;
    }
    record->value = bytes_of(head + before, place.size);
    record->kind = CHANGE_PUT;
    return OK;
}
