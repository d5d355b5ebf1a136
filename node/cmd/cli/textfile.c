#define _GNU_SOURCE /* needed for memfd_create */
#include "node/cmd/cli/textfile.h"

#include "node/formats/text/decompress.h"
#include "node/formats/text/foreign.h"
#include "node/formats/text/html.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#define RAW_BYTES       (256 * 1024)
#define PAGE_SIGN_BYTES 4096 /* within which a web page shows that it is one */

static enum err fail(struct textfile *file, enum err err, const char *reason) {
    snprintf(file->reason, sizeof file->reason, "%s", reason);
    return err;
}

void textfile_close(struct textfile *file) {
    buf_free(&file->raw);
    buf_free(&file->left_out);
    decompress_free(file->stream);
    encoding_free(&file->encoding);
    *file = (struct textfile){.fd = -1};
}

bool textfile_plain(struct bytes head) { return !document_file_begins(head) && !foreign_binary(head) && !foreign_noise(head); }

void textfile_path_label(struct outer_label *label, const char *path) {
    char *real = strcmp(path, "-") == 0 ? NULL : realpath(path, NULL);
    if (!real) return;
    outer_label_path(label, bytes_of_text(path));
    outer_label_path(label, bytes_of_text(real));
    free(real);
}

/* --- bytes --- */

static enum err fd_read(struct textfile *file, uint8_t *out, size_t room, size_t *got) {
    ssize_t size;
    do {
        size = read(file->fd, out, room);
    } while (size < 0 && errno == EINTR);
    *got = size > 0 ? (size_t)size : 0;
    file->bytes_read += *got;
    return size < 0 ? fail(file, ERR_IO, strerror(errno)) : OK;
}

/* Appends more input to the buffer `raw`, and marks the whole buffer as not yet consumed. */
static enum err raw_fill(struct textfile *file, size_t *got) {
    *got = 0;
    if (!buf_reserve(&file->raw, RAW_BYTES)) return fail(file, ERR_MEMORY, err_text(ERR_MEMORY));
    enum err err = fd_read(file, file->raw.data + file->raw.size, RAW_BYTES, got);
    file->raw.size += *got;
    file->raw_left = bytes_of_buf(&file->raw);
    return err;
}

/* Where the rest of a document comes from. */
typedef enum err rest_read(struct textfile *file, uint8_t *out, size_t room, size_t *got);

/* Reads an input that is a document or ZIP archive: copies `head` and the rest into a file in memory, extracts its text, and puts
   that text into the buffer `raw`. */
static enum err document_read(struct textfile *file, struct bytes head, rest_read *rest) {
    int copy = memfd_create("document", MFD_CLOEXEC);
    uint8_t *piece = malloc(RAW_BYTES);
    enum err err = copy < 0 || !piece ? fail(file, ERR_IO, strerror(errno)) : OK;
    for (uint64_t size = head.size; err == OK && head.size > 0; size += head.size) {
        if (write(copy, head.data, head.size) != (ssize_t)head.size) err = fail(file, ERR_IO, strerror(errno));
        if (size > DOCUMENT_FILE_BYTES_MAX) err = fail(file, ERR_TOO_BIG, "it has more than 1 GB: unpack or split it yourself");
        head.data = piece;
        if (err == OK) err = rest(file, piece, RAW_BYTES, &head.size);
    }
    free(piece);
    buf_clear(&file->raw);
    decompress_free(file->stream);
    file->stream = NULL;
    file->packed = true;
    if (file->archive && file->bytes_max > 0 && file->bytes_max < DOCUMENT_FILE_BYTES_MAX) {
        buf_free(&file->raw);
        file->raw.size_max = (size_t)file->bytes_max;
    }
    const char *encoding = file->decoding ? NULL : file->encoding_name; /* `rest` has converted it */
    if (err == OK)
        err = document_file_read(&file->raw, &file->left_out, copy, file->purpose, file->archive, encoding, &file->converted,
                                 file->reason);
    file->raw_left = bytes_of_buf(&file->raw);
    if (copy >= 0) close(copy);
    return err;
}

static bool reads_mail(const struct textfile *file) {
    return (file->purpose != CONVERSION_TABLES || (file->archive && file->archive->attached)) && !file->growing;
}

/* True if the bytes so far are too few to tell what the input is. */
static bool undecided(const struct textfile *file) {
    const struct buf *raw = &file->raw;
    bool more = false;
    if (raw->size < DECOMPRESS_MAGIC_BYTES && raw->data[raw->size - 1] != '\n') return true;
    if (file->purpose == CONVERSION_REPORT && raw->size < PAGE_SIGN_BYTES) return true;
    if (file->archive && raw->size < 512 && memchr(raw->data, 0, raw->size)) return true; /* a tar's header, perhaps */
    return reads_mail(file) && raw->size < RAW_BYTES && !foreign_mail(bytes_of_buf(raw), &more) && more;
}

/* gzip keeps the name that the file had (RFC 1952, 2.3.1). */
static void gzip_name_read(struct archive_wish *archive, struct bytes head) {
    enum { HEADER_BYTES = 10, HAS_EXTRA = 4, HAS_NAME = 8 };
    if (head.size < HEADER_BYTES + 2 || head.data[0] != 0x1f || head.data[1] != 0x8b || !(head.data[3] & HAS_NAME)) return;
    const size_t at = HEADER_BYTES + (head.data[3] & HAS_EXTRA ? 2 + head.data[10] + 256 * (size_t)head.data[11] : 0);
    if (at < head.size)
        outer_label_path(&archive->label, bytes_of(head.data + at, strnlen((const char *)head.data + at, head.size - at)));
}

/* Detects compression or a document format, without delaying a short line in a pipe. */
static enum err begin(struct textfile *file) {
    enum err err;
    size_t got;
    do {
        err = raw_fill(file, &got);
    } while (err == OK && got > 0 && undecided(file));
    file->begun = file->raw.size > 0;
    if (err != OK) return err;
    file->format = decompress_format(file->raw_left);
    file->packed = file->format || document_file_begins(file->raw_left);
    if (!file->format) return file->packed ? document_read(file, file->raw_left, fd_read) : OK;
    if (file->archive) gzip_name_read(file->archive, file->raw_left);
    file->stream = decompress_new(file->raw_left);
    return file->stream ? OK : fail(file, ERR_MEMORY, err_text(ERR_MEMORY));
}

static enum err size_check(struct textfile *file) {
    bool implausible = file->bytes_unpacked > decompress_plausible(file->bytes_read);
    if (!implausible && (file->bytes_max == 0 || file->bytes_unpacked <= file->bytes_max)) return OK;
    if (!implausible && file->archive && file->bytes_max <= DOCUMENT_FILE_BYTES_MAX)
        return fail(file, ERR_TOO_BIG, ARCHIVE_TOO_BIG);
    snprintf(file->reason, sizeof file->reason,
             "%" PRIu64 " bytes of it unpack to more than %" PRIu64 " MB: unpack it yourself if that is right", file->bytes_read,
             file->bytes_unpacked >> 20);
    return ERR_TOO_BIG;
}

static enum err stream_read(struct textfile *file, uint8_t *out, size_t room, size_t *got) {
    enum err err = size_check(file);
    while (err == OK && *got == 0) {
        size_t more = file->raw_left.size;
        err = decompress_step(file->stream, &file->raw_left, out, room, got);
        file->bytes_unpacked += *got;
        if (err != OK || *got > 0 || file->raw_left.size < more) continue;
        buf_clear(&file->raw);
        err = more == 0 ? raw_fill(file, &more) : ERR_CORRUPT;
        if (err == OK && more == 0 && decompress_whole(file->stream)) return OK;
        if (err == OK && more == 0) err = ERR_CORRUPT;
    }
    if (err == ERR_CORRUPT) snprintf(file->reason, sizeof file->reason, "the %s data is damaged, or ends early", file->format);
    return err == ERR_MEMORY ? fail(file, err, "unpacking it takes too much memory") : err;
}

static size_t take(struct bytes *left, uint8_t *out, size_t room) {
    size_t size = left->size < room ? left->size : room;
    if (left->data != out) memmove(out, left->data, size);
    *left = bytes_of(left->data + size, left->size - size);
    return size;
}

static enum err unpacked_read(struct textfile *file, uint8_t *out, size_t room, size_t *got) {
    *got = 0;
    enum err err = file->begun ? OK : begin(file);
    if (err != OK || !file->begun) return err;
    if (file->stream) return stream_read(file, out, room, got);
    if (file->raw_left.size == 0) return file->packed ? OK : fd_read(file, out, room, got);
    *got = take(&file->raw_left, out, room);
    return OK;
}

/* --- text --- */

/* Converts the first chunk of the input to UTF-8. */
static enum err decoding_begin(struct textfile *file, struct bytes head) {
    struct encoding *encoding = &file->encoding;
    if (foreign_binary(head)) return fail(file, ERR_FORMAT, foreign_binary(head));
    encoding->name = file->converted ? NULL : file->encoding_name;
    struct bytes text = encoding_read(encoding, head);
    if (foreign_noise(text))
        return fail(file, ERR_FORMAT, "this is binary data, or packed in an unknown way: convert it to text first");
    text = encoding_lines(encoding, text, false);
    size_t mark = text.size >= 3 && memcmp(text.data, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    file->text_left = bytes_of(text.data + mark, text.size - mark);
    file->decoding = true;
    return OK;
}

/* If the input is a mail or a report's web page, which may come out of any container and in any encoding, or a tar archive, its
   text takes the input's place. `head` and `rest` give the input. */
static bool wrapping_taken(struct textfile *file, struct bytes head, rest_read *rest) {
    const bool tar = file->purpose == CONVERSION_TABLES || file->growing ? file->archive && archive_is_tar(head) : false;
    const bool wrapped = tar || (reads_mail(file) && foreign_mail(head, &(bool){false}));
    const bool page = file->purpose == CONVERSION_REPORT && file->decoding && !file->converted && html_likely(head);
    if (file->unwrapped || file->error != OK || !(wrapped || page)) return false;
    file->unwrapped = true;
    file->text_left = bytes_of(NULL, 0);
    file->error = document_read(file, head, rest);
    encoding_free(&file->encoding);
    file->decoding = false;
    return true;
}

enum err textfile_read(struct textfile *file, uint8_t *out, size_t room, size_t *got) {
    *got = 0;
    while (file->text_left.size == 0) {
        size_t size = 0;
        for (size_t more = 1; file->error == OK && more > 0 && size < room; size += more) {
            /* The encoding is detected from the first chunk, so for compressed input keep reading until that chunk is full. */
            if (size > 0 && (file->decoding || !file->packed || size >= RAW_BYTES)) break;
            file->error = unpacked_read(file, out + size, room - size, &more);
        }
        if (size == 0 && file->error == OK && !file->growing) file->text_left = encoding_end(&file->encoding);
        if (size == 0 && file->text_left.size > 0) break;
        if (size == 0) return file->error;
        const bool first = !file->decoding;
        if (first && wrapping_taken(file, bytes_of(out, size), unpacked_read)) continue;
        if (!first) file->text_left = encoding_read(&file->encoding, bytes_of(out, size));
        enum err err = first ? decoding_begin(file, bytes_of(out, size)) : OK;
        if (file->encoding.text.failed) err = fail(file, ERR_MEMORY, err_text(ERR_MEMORY));
        if (err != OK) return file->error = err;
        if (first) (void)wrapping_taken(file, file->text_left, textfile_read);
    }
    /* Copy the converted text to `out`. Text that needed no conversion to UTF-8 was read directly into `out`, so this call takes
       all of it and none is left over. */
    *got = take(&file->text_left, out, room);
    return OK;
}

enum err textfile_read_all(struct textfile *file, struct buf *out) {
    for (size_t got = 1; got > 0; out->size += got) {
        if (!buf_reserve(out, RAW_BYTES))
            return fail(file, buf_result(out),
                        out->memory_failed ? err_text(ERR_MEMORY) : "its text is too long to be read as a whole");
        enum err err = textfile_read(file, out->data + out->size, RAW_BYTES, &got);
        if (err != OK) return err;
    }
    return OK;
}
