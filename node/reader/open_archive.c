/* open_archive: archives and compressed files, by libarchive. Only the reader's child loads that library. */
#include "node/reader/opening.h"

#include "node/base/library.h"
#include "node/base/texts.h"
#include "node/formats/office/archive.h"
#include "node/formats/text/decompress.h"

#include <archive.h>
#include <archive_entry.h>

#define PIECE_BYTES (256 * 1024)
#define ISO_SIGN_AT 32769

/* clang-format off */
#define ARCHIVE_FORMATS(X) \
    X(archive_read_support_format_zip) X(archive_read_support_format_tar) X(archive_read_support_format_7zip) \
    X(archive_read_support_format_rar) X(archive_read_support_format_rar5) X(archive_read_support_format_cab) \
    X(archive_read_support_format_iso9660)
#define ARCHIVE_FILTERS(X) \
    X(archive_read_support_format_raw) X(archive_read_support_filter_gzip) X(archive_read_support_filter_bzip2) \
    X(archive_read_support_filter_xz) X(archive_read_support_filter_zstd) X(archive_read_support_filter_lz4) \
    X(archive_read_support_filter_compress)
#define ARCHIVE_FUNCTIONS(X) \
    ARCHIVE_FORMATS(X) ARCHIVE_FILTERS(X) X(archive_read_new) X(archive_read_open_memory) X(archive_read_next_header) \
    X(archive_read_data) X(archive_read_has_encrypted_entries) X(archive_filter_count) X(archive_read_free) \
    X(archive_entry_pathname) X(archive_entry_symlink) X(archive_entry_size) X(archive_entry_is_encrypted)
/* clang-format on */
#define ARCHIVE_FOUND(name)   &&LIBRARY_FOUND(LIBRARY_ARCHIVE, name)
#define ARCHIVE_SUPPORT(name) (void)loaded.name(archive);

static struct { ARCHIVE_FUNCTIONS(LIBRARY_MEMBER) } loaded;

static bool is_compressed(struct bytes content) {
    return decompress_format(content) || bytes_begins(content, "\x04\x22\x4d\x18") || bytes_begins(content, "\x1f\x9d\x90");
}

bool open_archive_is(struct bytes content) {
    return is_compressed(content) || archive_is_tar(content) || bytes_begins(content, "PK\x03\x04") ||
           bytes_begins(content, "PK\x05\x06") || bytes_begins(content, "7z\xbc\xaf") || bytes_begins(content, "Rar!\x1a") ||
           (content.size > 8 && memcmp(content.data, "MSCF\0\0\0\0", 8) == 0) ||
           (content.size > ISO_SIGN_AT + 5 && memcmp(content.data + ISO_SIGN_AT, "CD001", 5) == 0);
}

static struct bytes text_of(const char *text) { return bytes_of_text(text ? text : ""); }

/* The size that an entry claims refuses most bombs before anything is unpacked. */
static void data_read(struct opening *opening, struct archive *archive, struct bytes container, struct bytes name, uint64_t size) {
    SCOPED struct buf content = {};
    la_ssize_t got = 0;
    bool fits = size <= opening->bytes_left || opening_spend(opening, container, size);
    while (fits && buf_reserve(&content, PIECE_BYTES) &&
           (got = loaded.archive_read_data(archive, content.data + content.size, PIECE_BYTES)) > 0) {
        content.size += (size_t)got;
        fits = opening_spend(opening, container, (uint64_t)got);
    }
    if (content.failed) fits = opening_spend(opening, container, UINT64_MAX);
    if (got < 0) opening_fault(opening, container, FILE_DAMAGED);
    opening_member(opening, name, bytes_of(content.data, fits ? content.size : 0));
}

/* A compressed file is named after its content, and gzip also keeps the name that the content had. */
static void stream_read(struct opening *opening, struct archive *archive, struct bytes name, struct bytes former) {
    struct bytes stem = name;
    while (stem.size > 0 && stem.data[--stem.size] != '.') continue;
    if (!bytes_equal_text(former, "data")) opening_name(opening, former); /* libarchive's word for no name */
    if (loaded.archive_filter_count(archive) > 1)
        data_read(opening, archive, name, stem, 0);
    else
        opening_fault(opening, name, FILE_DAMAGED);
}

void open_archive(struct opening *opening, struct bytes name, struct bytes content) {
    const bool compressed = is_compressed(content);
    struct archive *archive =
        loaded.archive_entry_is_encrypted || (true ARCHIVE_FUNCTIONS(ARCHIVE_FOUND)) ? loaded.archive_read_new() : NULL;
    struct archive_entry *entry;
    if (!archive) {
        opening_fault(opening, name, FILE_NO_READER);
        return;
    }
    if (compressed) {
        ARCHIVE_FILTERS(ARCHIVE_SUPPORT)
    } else {
        ARCHIVE_FORMATS(ARCHIVE_SUPPORT)
    }
    int result = loaded.archive_read_open_memory(archive, content.data, content.size);
    while (result >= ARCHIVE_WARN && opening->members <= OPENING_MEMBERS_MAX &&
           (result = loaded.archive_read_next_header(archive, &entry)) >= ARCHIVE_WARN && result != ARCHIVE_EOF) {
        const struct bytes path = text_of(loaded.archive_entry_pathname(entry));
        const bool locked = loaded.archive_entry_is_encrypted(entry) != 0;
        opening->opaque |= locked;
        opening_name(opening, text_of(loaded.archive_entry_symlink(entry)));
        if (compressed)
            stream_read(opening, archive, name, path);
        else if (locked)
            opening_member(opening, path, bytes_of(NULL, 0));
        else
            data_read(opening, archive, name, path, (uint64_t)loaded.archive_entry_size(entry));
        if (compressed) result = ARCHIVE_EOF;
        if (compressed) break;
    }
    /* A password may also hide the names. */
    const bool locked = loaded.archive_read_has_encrypted_entries(archive) > 0;
    opening->opaque |= locked;
    if (result != ARCHIVE_EOF && !locked) opening_fault(opening, name, FILE_DAMAGED);
    (void)loaded.archive_read_free(archive);
}
