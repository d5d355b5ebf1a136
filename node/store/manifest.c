#include "node/store/manifest.h"

#include "node/base/dir.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#define MANIFEST_BYTES_MAX (1u << 30)
#define KEY_TRAILER_BYTES  8 /* behind each key: its sequence number and kind */
#define READ_TRIES         8

/* A record is a change to the list of one family, as tagged fields (RocksDB's db/version_edit.h). */
enum {
    TAG_COMPARATOR = 1,
    TAG_LOG = 2,
    TAG_NEXT_FILE = 3,
    TAG_SEQUENCE = 4,
    TAG_COMPACT_CURSOR = 5,
    TAG_TABLE_DELETE = 6,
    TAG_PREVIOUS_LOG = 9,
    TAG_OLDEST_LOG = 10,
    TAG_TABLE = 103,
    TAG_FAMILY = 200,
    TAG_FAMILY_ADD = 201,
    TAG_FAMILY_DROP = 202,
    TAG_FAMILY_MAX = 203,
    TAG_GROUP = 300,
    TAG_BLOB = 400,
    TAG_BLOB_GARBAGE = 401,
    TAG_OPTIONAL = 1 << 13, /* with this bit, a field has a size and may be passed over */
};

void manifest_free(struct manifest *manifest) {
    free(manifest->tables);
    manifest->tables = NULL;
    manifest->count = manifest->capacity = 0;
}

enum rocks_family manifest_family(const struct manifest *manifest, uint64_t id) {
    enum rocks_family family = 0;
    while (family < ROCKS_FAMILY_COUNT && !(manifest->families[family].listed && manifest->families[family].id == id)) family++;
    return family;
}

bool manifest_log_needed(const struct manifest *manifest, uint64_t number) {
    for (size_t i = 0; i < ROCKS_FAMILY_COUNT && number >= manifest->oldest_log; i++)
        if (manifest->families[i].listed && manifest->families[i].log <= number) return true;
    return false;
}

uint64_t manifest_log_bytes(const char *folder, uint64_t number) {
    char path[DIR_PATH_MAX], name[FILE_NAME_BYTES];
    struct stat about;
    return dir_path(path, folder, file_name_of(name, "", number, LOG_SUFFIX)) == OK && stat(path, &about) == 0
               ? (uint64_t)about.st_size
               : 0;
}

uint64_t manifest_log_lost(const struct manifest *manifest, const char *folder, const struct watermark *mark) {
    for (const uint8_t *log = mark->logs; log < mark->logs + sizeof mark->logs; log += 16) {
        const uint64_t number = get_be64(log);
        if (number != 0 && manifest_log_needed(manifest, number) && manifest_log_bytes(folder, number) < get_be64(log + 8))
            return number;
    }
    return 0;
}

static void extras_skip(struct cursor *in, uint64_t end_tag) {
    while (cursor_varint(in) != end_tag && !in->failed) (void)cursor_sized(in);
}

static void key_read(struct manifest_key *out, struct cursor *in) {
    const struct bytes key = cursor_sized(in);
    out->size = key.size > KEY_TRAILER_BYTES ? key.size - KEY_TRAILER_BYTES : 0;
    if (out->size > sizeof out->data) out->size = sizeof out->data;
    if (out->size > 0) memcpy(out->data, key.data, out->size);
}

static enum err table_add(struct manifest *manifest, struct cursor *in) {
    struct manifest_table *table = array_room(manifest->tables, manifest->count, &manifest->capacity, sizeof *table);
    if (!table) return ERR_MEMORY;
    manifest->tables = table;
    table += manifest->count++;
    table->family = ROCKS_FAMILY_COUNT; /* named at the end of the record */
    table->level = (unsigned)cursor_varint(in);
    table->number = cursor_varint(in);
    table->bytes = cursor_varint(in);
    key_read(&table->first, in);
    key_read(&table->last, in);
    for (int i = 0; i < 2; i++) (void)cursor_varint(in); /* its sequence numbers */
    extras_skip(in, 1);
    return OK;
}

/* Takes out the table with this number, or all of this family. */
static void tables_delete(struct manifest *manifest, uint64_t number, enum rocks_family family) {
    for (size_t i = manifest->count; i-- > 0;)
        if (number != 0 ? manifest->tables[i].number == number : manifest->tables[i].family == family)
            manifest->tables[i] = manifest->tables[--manifest->count];
}

struct edit {
    uint64_t family_id, log;
    struct bytes added; /* the name of a new family */
    bool dropped;
};

static enum err field_read(struct manifest *manifest, struct edit *edit, struct cursor *in) {
    const uint64_t tag = cursor_varint(in);
    uint64_t sequence;
    switch (tag) {
    case TAG_LOG: edit->log = cursor_varint(in); return OK;
    case TAG_OLDEST_LOG: manifest->oldest_log = cursor_varint(in); return OK;
    case TAG_FAMILY: edit->family_id = cursor_varint(in); return OK;
    case TAG_FAMILY_ADD: edit->added = cursor_sized(in); return OK;
    case TAG_FAMILY_DROP: edit->dropped = true; return OK;
    case TAG_TABLE: return table_add(manifest, in);
    case TAG_SEQUENCE:
        sequence = cursor_varint(in);
        if (sequence > manifest->sequence) manifest->sequence = sequence;
        return OK;
    case TAG_TABLE_DELETE:
        (void)cursor_varint(in);
        tables_delete(manifest, cursor_varint(in), ROCKS_FAMILY_COUNT);
        return OK;
    case TAG_BLOB:
    case TAG_BLOB_GARBAGE: /* tables say which blob files they need */
        for (int i = 0; i < 3; i++) (void)cursor_varint(in);
        for (int i = 0; tag == TAG_BLOB && i < 2; i++) (void)cursor_sized(in);
        extras_skip(in, 0);
        return OK;
    case TAG_NEXT_FILE:
    case TAG_PREVIOUS_LOG:
    case TAG_FAMILY_MAX:
    case TAG_GROUP: (void)cursor_varint(in); return OK;
    default:
        if (tag == TAG_COMPACT_CURSOR) (void)cursor_varint(in);
        (void)cursor_sized(in);
        return tag == TAG_COMPARATOR || tag == TAG_COMPACT_CURSOR || (tag & TAG_OPTIONAL) ? OK : ERR_VERSION;
    }
}

static enum err edit_apply(struct manifest *manifest, struct bytes record) {
    struct cursor in = cursor_of(record);
    struct edit edit = {0};
    enum err err = OK;
    while (err == OK && in.left > 0 && !in.failed) err = field_read(manifest, &edit, &in);
    if (err != OK || in.failed) return err != OK ? err : ERR_VERSION;
    const enum rocks_family family =
        edit.added.size > 0 ? rocks_family_named(edit.added) : manifest_family(manifest, edit.family_id);
    if (family == ROCKS_FAMILY_COUNT) return ERR_VERSION;
    struct manifest_family *row = &manifest->families[family];
    *row = (struct manifest_family){!edit.dropped, edit.family_id, edit.log > row->log ? edit.log : row->log};
    for (size_t i = manifest->count; i-- > 0 && manifest->tables[i].family == ROCKS_FAMILY_COUNT;)
        manifest->tables[i].family = family;
    if (edit.dropped) tables_delete(manifest, 0, family);
    return OK;
}

/* rocks.c has a new MANIFEST written for every change, and CURRENT names it only once it is synced. So no crash leaves it cut. */
static enum err numbered_read(struct manifest *out, const char *folder, uint64_t number, const struct watermark *mark, bool mend) {
    struct record_log log = {.mend = mend};
    struct bytes record;
    enum err understood = OK;
    *out = (struct manifest){.number = number, .families[ROCKS_DEFAULT].listed = true};
    enum err err = dir_read(&log.file, folder, file_name_of(out->name, MANIFEST_PREFIX, number, ""), MANIFEST_BYTES_MAX);
    while (err == OK && record_log_next(&log, &record))
        if (understood == OK) understood = edit_apply(out, record);
    out->bytes = log.at;
    out->missing = err == ERR_NOT_FOUND;
    const bool behind = number < mark->manifest || (number == mark->manifest && out->bytes < mark->manifest_bytes);
    if (err == ERR_NOT_FOUND || (err == OK && (log.end != LOG_WHOLE || log.at == 0 || behind))) err = ERR_CORRUPT;
    record_log_free(&log);
    return err != OK ? err : understood;
}

static enum err current_read(const char *folder, uint64_t *number) {
    SCOPED struct buf text = {0};
    char name[FILE_NAME_BYTES];
    enum err err = dir_read(&text, folder, MANIFEST_CURRENT, FILE_NAME_BYTES);
    buf_put_u8(&text, 0);
    if (err == OK) err = buf_result(&text);
    if (err == OK) {
        const char *line = (const char *)text.data;
        *number = text.size > sizeof MANIFEST_PREFIX ? strtoull(line + strlen(MANIFEST_PREFIX), NULL, 10) : 0;
        if (strcmp(line, file_name_of(name, MANIFEST_PREFIX, *number, "\n")) != 0) err = ERR_CORRUPT;
    }
    return err == ERR_TOO_BIG ? ERR_CORRUPT : err;
}

/* ERR_CORRUPT if a store was here, otherwise ERR_NOT_FOUND. RocksDB writes CURRENT before any file with data. */
static enum err remains_find(const char *folder, const struct watermark *mark) {
    static const char *const suffixes[] = {TABLE_SUFFIX, BLOB_SUFFIX, LOG_SUFFIX};
    enum err err = mark->known ? ERR_CORRUPT : OK;
    for (size_t i = 0; err == OK && i < countof(suffixes); i++) {
        struct file_numbers files;
        err = file_numbers_list(&files, folder, "", suffixes[i]);
        if (err == OK && files.count > 0) err = ERR_CORRUPT;
        free(files.list);
    }
    return err == OK ? ERR_NOT_FOUND : err;
}

enum err manifest_read(struct manifest *out, const char *folder, const struct watermark *mark) {
    uint64_t number = 0, before = 0;
    enum err err = ERR_BUSY;
    *out = (struct manifest){0};
    /* An open store may replace its MANIFEST between the two reads. */
    for (int i = 0; i < READ_TRIES; i++, before = number) {
        const enum err named = current_read(folder, &number);
        if (named == OK && i > 0 && number == before) return err;
        manifest_free(out);
        snprintf(out->name, sizeof out->name, MANIFEST_CURRENT);
        out->missing = named == ERR_NOT_FOUND;
        if (named != OK) return named == ERR_NOT_FOUND ? remains_find(folder, mark) : named;
        err = numbered_read(out, folder, number, mark, false);
        if (err != ERR_CORRUPT) return err;
    }
    return ERR_BUSY;
}

enum err manifest_find(struct manifest *out, const char *folder, const struct watermark *mark) {
    struct file_numbers files;
    *out = (struct manifest){0};
    enum err err = file_numbers_list(&files, folder, MANIFEST_PREFIX, "");
    if (err == OK) err = ERR_CORRUPT;
    while (err == ERR_CORRUPT && files.count > 0) {
        manifest_free(out);
        err = numbered_read(out, folder, files.list[--files.count], mark, true);
    }
    free(files.list);
    return err;
}
