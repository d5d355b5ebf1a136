#include "node/store/rocks_format.h"

#include "node/base/dir.h"

#include <dirent.h>
#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#define CRC_POLYNOMIAL 0x82f63b78u
#define CRC_MASK       0xa282ead8u

uint64_t get_le(const uint8_t *in, size_t size) {
    uint64_t value = 0;
    while (size-- > 0) value = value << 8 | in[size];
    return value;
}

uint64_t cursor_varint(struct cursor *cursor) {
    uint64_t value = 0;
    for (unsigned shift = 0; shift < 64; shift += 7) {
        const uint8_t byte = cursor_u8(cursor);
        value |= (uint64_t)(byte & 0x7f) << shift;
        if (byte < 0x80) return value;
    }
    cursor->failed = true;
    return 0;
}

struct bytes cursor_sized(struct cursor *cursor) {
    return cursor_take(cursor, cursor_varint(cursor));
}

/* --- CRC-32C --- */

static uint32_t crc_table[256];

static void crc_table_fill(void) {
    for (uint32_t i = 0; i < 256; i++) {
        uint32_t value = i;
        for (int bit = 0; bit < 8; bit++) value = value & 1 ? value >> 1 ^ CRC_POLYNOMIAL : value >> 1;
        crc_table[i] = value;
    }
}

uint32_t crc32c_masked(struct bytes data) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    uint32_t crc = ~0u;
    pthread_once(&once, crc_table_fill);
    for (size_t i = 0; i < data.size; i++) crc = crc_table[(crc ^ data.data[i]) & 0xff] ^ crc >> 8;
    crc = ~crc;
    return (crc >> 15 | crc << 17) + CRC_MASK;
}

static uint32_t unmasked(uint32_t masked) {
    const uint32_t turned = masked - CRC_MASK;
    return turned >> 17 | turned << 15;
}

/* A CRC is linear: the difference of the two, run backwards, is a single bit when it reaches the byte that changed. */
bool crc32c_mend(uint8_t *data, size_t size, uint32_t masked) {
    const uint32_t found = crc32c_masked(bytes_of(data, size));
    uint32_t rest = unmasked(found) ^ unmasked(masked);
    if (__builtin_popcount(found ^ masked) == 1) return true;
    while (size-- > 0) {
        for (int bit = 0; bit < 8; bit++) rest = rest >> 31 ? (rest ^ CRC_POLYNOMIAL) << 1 | 1 : rest << 1;
        if (rest > 0xff || __builtin_popcount(rest) != 1) continue;
        data[size] ^= (uint8_t)rest;
        return true;
    }
    return false;
}

/* --- logs --- */

static bool zeros_from(const struct buf *file, size_t at) {
    while (at < file->size && file->data[at] == 0) at++;
    return at >= file->size;
}

static bool ended(struct record_log *log, enum log_end end) {
    log->end = end;
    return false;
}

bool record_log_next(struct record_log *log, struct bytes *record) {
    bool open = false;
    buf_clear(&log->record);
    for (size_t at = log->at;;) {
        const size_t room = LOG_BLOCK_BYTES - at % LOG_BLOCK_BYTES;
        if (room < LOG_HEAD_BYTES) {
            at += room;
            continue;
        }
        if (zeros_from(&log->file, at)) return ended(log, open ? LOG_CUT : LOG_WHOLE);
        if (log->file.size - at < LOG_HEAD_BYTES) return ended(log, LOG_CUT);
        uint8_t *head = log->file.data + at;
        const size_t length = get_le(head + 4, 2);
        const uint32_t crc = (uint32_t)get_le(head, 4);
        if (length > room - LOG_HEAD_BYTES) return ended(log, LOG_BAD);
        if (length > log->file.size - at - LOG_HEAD_BYTES) return ended(log, LOG_CUT);
        if (crc != crc32c_masked(bytes_of(head + 6, length + 1))) {
            if (!log->mend || !crc32c_mend(head + 6, length + 1, crc)) return ended(log, LOG_BAD);
            log->mended++;
        }
        const uint8_t type = head[6];
        if (open ? type != PIECE_MIDDLE && type != PIECE_LAST : type != PIECE_FULL && type != PIECE_FIRST)
            return ended(log, LOG_BAD);
        buf_put_raw(&log->record, head + LOG_HEAD_BYTES, length);
        if (log->record.failed) return ended(log, LOG_BAD);
        at += LOG_HEAD_BYTES + length;
        open = type == PIECE_FIRST || type == PIECE_MIDDLE;
        if (open) continue;
        log->at = at;
        *record = bytes_of_buf(&log->record);
        return true;
    }
}

void record_log_free(struct record_log *log) {
    buf_free(&log->file);
    buf_free(&log->record);
}

/* --- names --- */

static int number_compare(const void *a, const void *b) {
    const uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return (x > y) - (x < y);
}

enum err file_numbers_list(struct file_numbers *out, const char *folder, const char *prefix, const char *suffix) {
    const size_t skip = strlen(prefix);
    enum err err = OK;
    *out = (struct file_numbers){0};
    DIR *listing = opendir(folder);
    if (!listing) return errno == ENOENT ? OK : dir_err_of(errno);
    while (err == OK) {
        char *end;
        errno = 0;
        const struct dirent *entry = readdir(listing);
        if (!entry && errno != 0) err = ERR_IO;
        if (!entry) break;
        if (strncmp(entry->d_name, prefix, skip) != 0) continue;
        const uint64_t number = strtoull(entry->d_name + skip, &end, 10);
        if (end == entry->d_name + skip || strcmp(end, suffix) != 0) continue;
        uint64_t *grown = array_room(out->list, out->count, &out->capacity, sizeof *grown);
        if (grown) {
            out->list = grown;
            grown[out->count++] = number;
        } else {
            err = ERR_MEMORY;
        }
    }
    closedir(listing);
    if (out->count > 1) qsort(out->list, out->count, sizeof *out->list, number_compare);
    return err;
}

const char *file_name_of(char out[static FILE_NAME_BYTES], const char *prefix, uint64_t number, const char *suffix) {
    snprintf(out, FILE_NAME_BYTES, "%s%06llu%s", prefix, (unsigned long long)number, suffix);
    return out;
}
