#define _GNU_SOURCE /* memrchr */
#include "node/cmd/match/match_input.h"

#include "node/base/dir.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define RAW_BYTES    (256 * 1024)
#define GZIP_OR_ZLIB 47 /* zlib.h: inflateInit2 finds out by itself */

enum err match_input_open(struct match_input *input, const char *path) {
    bool standard = strcmp(path, "-") == 0;
    *input = (struct match_input){.path = path, .fd = standard ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC)};
    if (input->fd < 0) return dir_err_of(errno);
    input->data = malloc(MATCH_PIECE_BYTES);
    input->raw = malloc(RAW_BYTES);
    if (input->data && input->raw) return OK;
    match_input_close(input);
    return ERR_MEMORY;
}

void match_input_close(struct match_input *input) {
    if (input->packed) inflateEnd(&input->unpacker);
    if (input->fd > STDIN_FILENO) close(input->fd);
    free(input->data);
    free(input->raw);
    *input = (struct match_input){.fd = -1};
}

static ssize_t read_some(int fd, uint8_t *out, size_t size) {
    ssize_t got;
    do {
        got = read(fd, out, size);
    } while (got < 0 && errno == EINTR);
    return got;
}

/* One step: some bytes more, or `ended`. A file may hold several packed parts, one behind the other. */
static enum err unpack(struct match_input *input) {
    z_stream *unpacker = &input->unpacker;
    if (input->raw_at == input->raw_size) {
        ssize_t got = read_some(input->fd, input->raw, RAW_BYTES);
        if (got < 0) return ERR_IO;
        input->raw_at = 0;
        input->raw_size = (size_t)got;
        input->ended = got == 0;
        if (got == 0) return unpacker->total_in > 0 ? ERR_CORRUPT : OK;
    }
    unpacker->next_in = input->raw + input->raw_at;
    unpacker->avail_in = (unsigned)(input->raw_size - input->raw_at);
    unpacker->next_out = input->data + input->size;
    unpacker->avail_out = (unsigned)(MATCH_PIECE_BYTES - input->size);
    int result = inflate(unpacker, Z_NO_FLUSH);
    input->raw_at = input->raw_size - unpacker->avail_in;
    input->size = MATCH_PIECE_BYTES - unpacker->avail_out;
    if (result == Z_STREAM_END) result = inflateReset(unpacker);
    return result == Z_OK || result == Z_BUF_ERROR ? OK : ERR_CORRUPT;
}

static enum err begin(struct match_input *input) {
    while (input->size < 2 && !input->ended) {
        ssize_t got = read_some(input->fd, input->data + input->size, RAW_BYTES - input->size);
        if (got < 0) return ERR_IO;
        input->size += (size_t)got;
        input->ended = got == 0;
    }
    input->begun = true;
    input->packed = input->size >= 2 && input->data[0] == 0x1f && input->data[1] == 0x8b;
    if (!input->packed) return OK;
    memcpy(input->raw, input->data, input->size);
    input->raw_size = input->size;
    input->size = 0;
    return inflateInit2(&input->unpacker, GZIP_OR_ZLIB) == Z_OK ? OK : ERR_MEMORY;
}

/* As much as fits; of a pipe what is there. */
static enum err fill(struct match_input *input) {
    bool regular = lseek(input->fd, 0, SEEK_CUR) >= 0;
    if (!regular && input->size > 0 && memrchr(input->data, '\n', input->size)) return OK; /* of the first bytes */
    while (input->size < MATCH_PIECE_BYTES && !input->ended) {
        if (input->packed) {
            enum err err = unpack(input);
            if (err != OK) return err;
            continue;
        }
        ssize_t got = read_some(input->fd, input->data + input->size, MATCH_PIECE_BYTES - input->size);
        if (got < 0) return ERR_IO;
        input->size += (size_t)got;
        input->ended = got == 0;
        if (!regular) break;
    }
    return OK;
}

enum err match_input_next(struct match_input *input, struct bytes *lines) {
    memmove(input->data, input->data + input->given, input->size - input->given);
    input->at += input->given;
    input->size -= input->given;
    input->given = 0;
    *lines = bytes_of(NULL, 0);
    if (!input->begun) input->err = begin(input);
    while (input->given == 0) {
        if (input->err == OK) input->err = fill(input);
        if (input->err != OK) input->ended = true; /* the data before the error is still scanned */
        const uint8_t *end = input->size > 0 ? memrchr(input->data, '\n', input->size) : NULL;
        if (end)
            input->given = (size_t)(end - input->data) + 1;
        else if ((input->ended && !input->follow) || input->size >= MATCH_LINE_BYTES)
            input->given = input->size;
        if (input->ended) break;
    }
    *lines = bytes_of(input->data, input->given);
    return input->given > 0 ? OK : input->err;
}

enum err match_input_again(struct match_input *input) {
    struct stat now, there;
    off_t at = lseek(input->fd, 0, SEEK_CUR);
    if (input->fd == STDIN_FILENO || input->packed || at < 0 || fstat(input->fd, &now) != 0) return OK;
    if (now.st_size > at) {
        input->ended = false;
    } else if (stat(input->path, &there) == 0 && (there.st_ino != now.st_ino || there.st_dev != now.st_dev)) {
        int fd = open(input->path, O_RDONLY | O_CLOEXEC);
        if (fd < 0) return errno == ENOENT ? OK : dir_err_of(errno);
        close(input->fd);
        input->fd = fd;
        input->lines = input->at = 0;
        input->begun = input->ended = false;
    } else if (now.st_size < at) {
        if (lseek(input->fd, 0, SEEK_SET) < 0) return ERR_IO;
        input->lines = input->at = 0;
        input->ended = false;
    }
    return OK;
}
