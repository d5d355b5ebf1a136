#define _GNU_SOURCE /* memfd_create, mkostemp */
#include "node/cmd/publish/source.h"

#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/cmd/cli/textfile.h"
#include "node/formats/table/column.h"
#include "node/formats/text/foreign.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sodium.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define PIECE_BYTES (256 * 1024)
#define HEAD_BYTES  8192

static ssize_t read_all(int fd, uint8_t *out, size_t size) {
    size_t have = 0;
    while (have < size) {
        ssize_t got = read(fd, out + have, size - have);
        if (got < 0 && errno == EINTR) continue;
        if (got < 0) return -1;
        if (got == 0) break;
        have += (size_t)got;
    }
    return (ssize_t)have;
}

static int temporary(const char *dir) {
    char name[] = "/tmp/comity-XXXXXX";
    int fd = tempfile_make(dir);
    if (fd >= 0) return fd;
    /* fall back to /tmp: the file system does not support unnamed files, or we may not write to the directory */
    fd = mkostemp(name, O_CLOEXEC);
    if (fd >= 0) unlink(name);
    return fd >= 0 ? fd : memfd_create("input", MFD_CLOEXEC); /* a sandbox may allow no file at all */
}

static bool plain(int fd, off_t first, bool attached) {
    uint8_t head[HEAD_BYTES];
    ssize_t got = pread(fd, head, sizeof head, first);
    return got >= 0 && textfile_plain(bytes_of(head, (size_t)got)) &&
           !(attached && foreign_mail(bytes_of(head, (size_t)got), &(bool){false}));
}

static enum err system_fail(struct source *source) {
    snprintf(source->reason, sizeof source->reason, "it cannot be kept until it is read: %s", strerror(errno));
    return ERR_IO;
}

enum outcome source_size_option(const struct invocation *invocation, uint64_t *out) {
    static const char units[] = "KMG";
    const char *text = command_value(invocation, "max-size");
    if (!text) return OUTCOME_SUCCESS;
    const size_t digits = strspn(text, "0123456789");
    const char *unit = text[digits] && !text[digits + 1] ? strchr(units, text[digits]) : NULL;
    const unsigned shift = unit ? 10 * (unsigned)(unit - units + 1) : 0;
    if ((unit || !text[digits]) && fields_number(out, bytes_of(text, digits), SOURCE_SIZE_MAX >> shift) && *out > 0) {
        *out <<= shift;
        return OUTCOME_SUCCESS;
    }
    return command_usage(invocation, "--max-size %s: write a size such as 500K or 20M, up to 2G", text);
}

/* Copies the rest of the input's text into the temporary file. */
static enum err keep(struct source *source, int from, uint64_t bytes_max, const char *encoding) {
    struct textfile input = {
        .fd = from, .purpose = CONVERSION_TABLES, .bytes_max = bytes_max, .archive = &source->archive, .encoding_name = encoding};
    uint8_t *piece = malloc(PIECE_BYTES);
    enum err err = piece ? OK : system_fail(source);
    for (size_t got = 1; err == OK && got > 0;) {
        err = textfile_read(&input, piece, PIECE_BYTES, &got);
        if (err != OK) memcpy(source->reason, input.reason, sizeof source->reason);
        if (!tempfile_put(&source->copy, bytes_of(piece, got))) err = system_fail(source);
    }
    textfile_close(&input);
    free(piece);
    return err == OK && source_again(source) != OK ? system_fail(source) : err;
}

enum err source_open(struct source *source, int fd, struct bytes data, const struct invocation *invocation) {
    const char *encoding = command_value(invocation, "encoding");
    uint64_t bytes_max = SOURCE_UNPACKED_MAX;
    *source = (struct source){.fd = fd, .data = data, .archive.member = command_value(invocation, "member")};
    source->archive.attached = strcmp(invocation->command->name, "notify") == 0; /* reports come by mail */
    if (source_size_option(invocation, &bytes_max) != OUTCOME_SUCCESS) {
        snprintf(source->reason, sizeof source->reason, "it was not read");
        return ERR_RANGE;
    }
    if (fd < 0 ||
        (!encoding && (source->first = lseek(fd, 0, SEEK_CUR)) >= 0 && plain(fd, source->first, source->archive.attached)))
        return OK;
    source->first = 0;
    source->fd = temporary(invocation->dir);
    if (source->fd < 0) return system_fail(source);
    source->sealed = true;
    tempfile_open(&source->copy, source->fd);
    enum err err = keep(source, fd, bytes_max, encoding);
    if (err != OK) source_close(source);
    return err;
}

static char downloaded[PATH_MAX];
static struct buf *downloaded_kept;

void source_downloaded(struct bytes path, struct buf *kept) {
    size_t size = 0;
    downloaded_kept = kept;
    for (size_t at = 0; at < path.size && size + 1 < sizeof downloaded; at++) {
        uint8_t byte = path.data[at];
        if (byte == '%' && at + 2 < path.size && hex_decode(&byte, 1, bytes_of(path.data + at + 1, 2))) at += 2;
        downloaded[size++] = byte < ' ' ? ' ' : (char)byte;
    }
    downloaded[size] = 0;
}

bool source_apply(struct source *source, const char *path, struct intake_options *options, struct marks *room,
                  struct column_choices *choices) {
    struct archive_wish *archive = &source->archive;
    choices->file = archive->name[0] ? archive->name : downloaded[0] ? downloaded : strcmp(path, "-") != 0 ? path : NULL;
    choices->kept = downloaded_kept;
    textfile_path_label(&archive->label, path);
    outer_label_path(&archive->label, bytes_of_text(downloaded));
    return archive_apply(archive, options, room, source->reason);
}

void source_close(struct source *source) {
    if (source->sealed) tempfile_close(&source->copy);
    sodium_memzero(source, offsetof(struct source, reason));
    source->fd = -1;
}

ssize_t source_read(struct source *source, uint8_t *out, size_t size) {
    ssize_t got;
    if (source->fd < 0) {
        size_t left = source->data.size - (size_t)source->at;
        got = (ssize_t)(left < size ? left : size);
        if (got > 0) memcpy(out, source->data.data + source->at, (size_t)got);
    } else {
        got = read_all(source->fd, out, size);
        if (got > 0 && source->sealed) tempfile_unseal(&source->copy, source->at, out, (size_t)got);
    }
    if (got > 0) source->at += (uint64_t)got;
    return got;
}

ssize_t source_read_at(const struct source *source, uint64_t at, uint8_t *out, size_t size) {
    if (source->fd < 0) {
        size_t left = at < source->data.size ? source->data.size - (size_t)at : 0, got = left < size ? left : size;
        if (got > 0) memcpy(out, source->data.data + at, got);
        return (ssize_t)got;
    }
    size_t have = 0;
    while (have < size) {
        ssize_t got = pread(source->fd, out + have, size - have, source->first + (off_t)(at + have));
        if (got < 0 && errno == EINTR) continue;
        if (got < 0) return -1;
        if (got == 0) break;
        have += (size_t)got;
    }
    if (source->sealed) tempfile_unseal(&source->copy, at, out, have);
    return (ssize_t)have;
}

static ssize_t input_read_at(const void *source, uint64_t at, uint8_t *out, size_t size) {
    return source_read_at(source, at, out, size);
}

struct intake_input source_input(const struct source *source) {
    return (struct intake_input){source, input_read_at};
}

uint64_t source_size(const struct source *source) {
    struct stat about;
    if (source->fd < 0) return source->data.size;
    return fstat(source->fd, &about) == 0 && about.st_size > source->first ? (uint64_t)(about.st_size - source->first) : 0;
}

enum err source_again(struct source *source) {
    source->at = 0;
    return source->fd < 0 || lseek(source->fd, source->first, SEEK_SET) == source->first ? OK : dir_err_of(errno);
}
