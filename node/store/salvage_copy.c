/* salvage: the records of the tables and of the write-ahead log, as far as they can be read. */
#include "node/store/salvage_private.h"

#include "node/store/inspection.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#define BATCH_BYTES (1024 * 1024)
#define CACHE_BYTES (8 * 1024 * 1024)

/* The rows of a batch in the write-ahead log, beside CHANGE_DELETE and CHANGE_PUT, which are of the default family. */
enum { ROW_NOTE = 3, ROW_FAMILY_DELETE = 4, ROW_FAMILY_PUT = 5, ROW_NOTHING = 13, ROW_FAMILY_RANGE = 14, ROW_RANGE = 15 };

void salvage_free(struct salvage *salvage) { free(salvage->gaps); }

/* --- writing --- */

void salvaging_fail(struct salvaging *work, enum err err) {
    if (work->err == OK) work->err = err;
}

void salvaging_write(struct salvaging *work) {
    char *error = NULL;
    if (work->err == OK) rocksdb_write(work->to.db, work->to.write, work->batch, &error);
    rocksdb_writebatch_clear(work->batch);
    salvaging_fail(work, rocks_err(error, work->why));
}

void salvaging_put(struct salvaging *work, enum rocks_family family, struct bytes key, struct bytes value) {
    size_t size;
    rocksdb_writebatch_put_cf(work->batch, work->to.families[family], (const char *)key.data, key.size, (const char *)value.data,
                              value.size);
    (void)rocksdb_writebatch_data(work->batch, &size);
    if (size >= BATCH_BYTES) salvaging_write(work);
}

void salvaging_delete(struct salvaging *work, enum rocks_family family, struct bytes key) {
    rocksdb_writebatch_delete_cf(work->batch, work->to.families[family], (const char *)key.data, key.size);
}

void salvaging_gap(struct salvaging *work, uint64_t first, uint64_t last) {
    struct salvage *salvage = work->salvage;
    struct cursor_gap *gaps = array_room(salvage->gaps, salvage->gap_count, &salvage->gap_capacity, sizeof *gaps);
    salvage->hurt[ROCKS_PAGES] = true;
    if (!gaps) {
        salvaging_fail(work, ERR_MEMORY);
        return;
    }
    salvage->gaps = gaps;
    gaps[salvage->gap_count++] = (struct cursor_gap){first, last};
}

static bool derived(enum rocks_family family) { return family == ROCKS_INDEX || family == ROCKS_DEFAULT; }

/* Is the error damage? Others end the work: what a file holds is not lost because this process may not read it. */
static bool damage_is(struct salvaging *work, enum err err, const char *name) {
    if (err == OK) return false;
    if (err == ERR_CORRUPT || err == ERR_NOT_FOUND || err == ERR_IO) return true;
    snprintf(work->why, ROCKS_WHY_BYTES, "%s/%s: %s", work->from, name, err_text(err));
    salvaging_fail(work, err);
    return false;
}

/* --- tables --- */

struct source {
    struct table_file table;
    const struct manifest_table *listed;
    struct table_record record; /* the next one */
    bool more;
    uint64_t gap_first; /* of pages: the lowest key that a block which is not read yet can have */
};

static uint64_t page_key(struct bytes key, uint64_t otherwise) {
    return key.size == PAGES_KEY_BYTES ? get_be64(key.data) : otherwise;
}

/* `skipped`: records are missing before the next one. */
static void source_next(struct salvaging *work, struct source *source, bool skipped) {
    const enum rocks_family family = source->listed->family;
    struct table_file *table = &source->table;
    while (!(source->more = table_file_record(table, &source->record)) && table_file_more(table) && work->err == OK)
        skipped |= damage_is(work, table_file_block(table), table->name);
    work->salvage->hurt[family] |= skipped;
    if (family != ROCKS_PAGES) return;
    const uint64_t next = source->more ? page_key(source->record.key, 0) : 0;
    if (skipped)
        salvaging_gap(work, source->gap_first, source->more ? next - 1 : page_key(manifest_key(&source->listed->last), UINT64_MAX));
    source->gap_first = next + 1;
}

static void source_open(struct salvaging *work, struct source *source, const struct manifest_table *listed) {
    *source = (struct source){.table = {.folder = work->from, .number = listed->number, .mend = true},
                              .listed = listed,
                              .gap_first = page_key(manifest_key(&listed->first), 0)};
    const bool damaged = damage_is(work, inspection_table_open(&source->table, listed), source->table.name);
    if (damaged) buf_clear(&source->table.places);
    source_next(work, source, damaged);
}

static void record_copy(struct salvaging *work, struct source *source) {
    const enum rocks_family family = source->listed->family;
    struct table_record record = source->record;
    if (record.sequence > work->sequence) work->sequence = record.sequence;
    if (record.kind == CHANGE_PUT_BLOB && damage_is(work, table_file_blob(&source->table, &record), source->table.name))
        work->salvage->hurt[family] = true;
    if (record.kind == CHANGE_PUT) salvaging_put(work, family, record.key, record.value);
}

/* The source with the lowest key, and of those the one with its newest state. */
static struct source *source_first(struct source *sources, size_t count) {
    struct source *first = NULL;
    for (struct source *source = sources; source < sources + count; source++) {
        if (!source->more) continue;
        const int order = first ? bytes_compare(source->record.key, first->record.key) : -1;
        if (order < 0 || (order == 0 && source->record.sequence > first->record.sequence)) first = source;
    }
    return first;
}

static void family_copy(struct salvaging *work, enum rocks_family family) {
    struct source *sources = calloc(work->list.count + 1, sizeof *sources);
    SCOPED struct buf done = {0}; /* the key that was copied last */
    size_t count = 0;
    if (!sources) salvaging_fail(work, ERR_MEMORY);
    for (size_t i = 0; sources && i < work->list.count; i++)
        if (work->list.tables[i].family == family) source_open(work, &sources[count++], &work->list.tables[i]);
    for (struct source *source; work->err == OK && (source = source_first(sources, count));) {
        if (!bytes_equal(bytes_of_buf(&done), source->record.key)) record_copy(work, source);
        buf_clear(&done);
        buf_put(&done, source->record.key);
        salvaging_fail(work, buf_result(&done));
        source_next(work, source, false);
    }
    for (size_t i = 0; i < count; i++) {
        work->salvage->bits_mended += sources[i].table.mended;
        table_file_free(&sources[i].table);
    }
    free(sources);
    salvaging_write(work);
}

/* A page that another table has in a gap may be an older state. */
static void gaps_empty(struct salvaging *work) {
    for (size_t i = 0; i < work->salvage->gap_count; i++) {
        const struct cursor_gap *gap = &work->salvage->gaps[i];
        struct rocks_range range;
        struct bytes key, value;
        uint8_t first[PAGES_KEY_BYTES];
        put_be64(first, gap->first);
        rocks_range_begin(&range, &work->to, ROCKS_PAGES, bytes_of(NULL, 0), bytes_of(first, sizeof first));
        while (rocks_range_next(&range, &key, &value) && page_key(key, 0) <= gap->last) salvaging_delete(work, ROCKS_PAGES, key);
        salvaging_fail(work, rocks_range_end(&range));
    }
}

/* --- the write-ahead log --- */

static bool batch_copy(struct salvaging *work, struct bytes batch, uint64_t log) {
    struct cursor in = cursor_of(batch);
    (void)cursor_take(&in, BATCH_HEAD_BYTES);
    while (in.left > 0 && !in.failed) {
        const uint8_t row = cursor_u8(&in);
        const bool put = row == ROW_FAMILY_PUT, named = put || row == ROW_FAMILY_DELETE || row == ROW_FAMILY_RANGE;
        if (row == ROW_NOTHING) continue;
        if (!named && row != CHANGE_DELETE && row != CHANGE_PUT && row != ROW_NOTE && row != ROW_RANGE) return false;
        const enum rocks_family family = named ? manifest_family(&work->list, cursor_varint(&in)) : ROCKS_DEFAULT;
        const bool one = row == CHANGE_DELETE || row == ROW_FAMILY_DELETE || row == ROW_NOTE;
        const struct bytes key = cursor_sized(&in), value = one ? bytes_of(NULL, 0) : cursor_sized(&in);
        if (in.failed || family == ROCKS_FAMILY_COUNT || derived(family) || log < work->list.families[family].log) continue;
        if (put) salvaging_put(work, family, key, value);
        if (row == ROW_FAMILY_DELETE) salvaging_delete(work, family, key);
    }
    if (inspection_batch_last(batch) > work->sequence) work->sequence = inspection_batch_last(batch);
    return !in.failed;
}

/* Up to the first damage: later batches build on the one that is lost. */
static void logs_copy(struct salvaging *work) {
    struct salvage *salvage = work->salvage;
    const uint64_t lost = work->listed ? manifest_log_lost(&work->list, work->from, &salvage->mark) : 0;
    struct file_numbers logs;
    salvaging_fail(work, file_numbers_list(&logs, work->from, "", LOG_SUFFIX));
    for (size_t i = 0; i < logs.count && !salvage->log_lost && (lost == 0 || logs.list[i] <= lost); i++) {
        struct record_log log = {.mend = true};
        struct bytes batch;
        char name[FILE_NAME_BYTES];
        if (!manifest_log_needed(&work->list, logs.list[i])) continue;
        bool whole = !damage_is(work, inspection_log_read(&log, work->from, logs.list[i], name), name);
        while (whole && record_log_next(&log, &batch)) whole = batch_copy(work, batch, logs.list[i]);
        salvage->log_lost = !whole || log.end == LOG_BAD || (log.end == LOG_CUT && i + 1 < logs.count);
        salvage->bits_mended += log.mended;
        record_log_free(&log);
    }
    free(logs.list);
    salvaging_write(work);
    salvage->log_lost |= lost != 0 || work->sequence < salvage->mark.sequence;
}

/* --- the list of files --- */

static void table_list(struct salvaging *work, uint64_t number) {
    struct manifest *list = &work->list;
    struct table_file table = {.folder = work->from, .number = number, .mend = true};
    (void)damage_is(work, table_file_open(&table), table.name);
    table_file_free(&table);
    if (table.family == ROCKS_FAMILY_COUNT) { /* it may have had anything */
        work->table_lost = true;
        return;
    }
    struct manifest_table *tables = array_room(list->tables, list->count, &list->capacity, sizeof *tables);
    if (!tables) {
        salvaging_fail(work, ERR_MEMORY);
        return;
    }
    list->tables = tables;
    tables[list->count++] = (struct manifest_table){.number = number, .family = table.family};
}

/* Without a whole MANIFEST every table and log in the folder counts. Families have the numbers of the order of their making. */
static void list_find(struct salvaging *work) {
    struct file_numbers tables;
    enum err err = manifest_read(&work->list, work->from, &work->salvage->mark);
    if (damage_is(work, err, work->list.name)) {
        manifest_free(&work->list);
        err = manifest_find(&work->list, work->from, &work->salvage->mark);
    }
    work->sequence = work->list.sequence;
    work->listed = !damage_is(work, err, work->list.name);
    if (work->listed) return;
    manifest_free(&work->list);
    work->list.oldest_log = 0;
    for (enum rocks_family family = 0; family < ROCKS_FAMILY_COUNT; family++) {
        const struct manifest_family *known = &work->list.families[family];
        work->list.families[family] = (struct manifest_family){.listed = true, .id = known->listed ? known->id : family};
    }
    salvaging_fail(work, file_numbers_list(&tables, work->from, "", TABLE_SUFFIX));
    for (size_t i = 0; i < tables.count; i++) table_list(work, tables.list[i]);
    free(tables.list);
}

enum err salvage_copy(struct salvage *salvage, const char *from, const struct store_options *to, char why[static 256]) {
    struct salvaging work = {.salvage = salvage, .from = from, .why = why};
    why[0] = 0;
    watermark_read(&salvage->mark, from);
    if (mkdir(to->path, 0700) != 0) return ERR_IO;
    work.err = rocks_open(&work.to, to->path, CACHE_BYTES, false, why);
    if (work.err != OK) return work.err;
    work.batch = rocksdb_writebatch_create();
    list_find(&work);
    for (enum rocks_family family = 0; family < ROCKS_FAMILY_COUNT && work.err == OK; family++)
        if (!derived(family)) family_copy(&work, family);
    gaps_empty(&work);
    logs_copy(&work);
    salvage->log_lost |= work.table_lost;
    for (enum rocks_family family = 0; salvage->log_lost && family < ROCKS_FAMILY_COUNT; family++) salvage->hurt[family] = true;
    if (salvage->log_lost) salvaging_gap(&work, 0, UINT64_MAX);
    if (work.err == OK) salvaging_settle(&work, to->store_key);
    if (work.err == OK) work.err = rocks_flush(&work.to, why);
    rocksdb_writebatch_destroy(work.batch);
    rocks_close(&work.to);
    manifest_free(&work.list);
    salvage->mark.manifest = salvage->mark.manifest_bytes = salvage->mark.sequence = 0;
    memset(salvage->mark.logs, 0, sizeof salvage->mark.logs);
    return work.err == OK ? watermark_put(&salvage->mark, to->path) : work.err;
}
