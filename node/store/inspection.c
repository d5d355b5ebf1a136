#include "node/store/inspection.h"

#include "node/base/dir.h"
#include "node/store/waltail.h"

#include <stdlib.h>

#define LOG_FILE_BYTES_MAX (1u << 30)

/* --- the write-ahead log --- */

enum err inspection_log_read(struct record_log *log, const char *folder, uint64_t number, char name[static FILE_NAME_BYTES]) {
    return dir_read(&log->file, folder, file_name_of(name, "", number, LOG_SUFFIX), LOG_FILE_BYTES_MAX);
}

uint64_t inspection_batch_last(struct bytes batch) {
    return batch.size >= BATCH_HEAD_BYTES ? get_le(batch.data, 8) + get_le(batch.data + 8, 4) - 1 : 0;
}

/* Returns the sequence number of the last change in the logs. `name` gets the last log's. */
static uint64_t logs_check(struct inspection *inspection, char name[static FILE_NAME_BYTES]) {
    struct file_numbers logs;
    struct bytes batch;
    uint64_t last = 0;
    inspection->failed = file_numbers_list(&logs, inspection->folder, "", LOG_SUFFIX);
    for (size_t i = 0; i < logs.count; i++) {
        struct record_log log = {0};
        if (!manifest_log_needed(&inspection->list, logs.list[i])) continue;
        enum err err = inspection_log_read(&log, inspection->folder, logs.list[i], name);
        while (err == OK && record_log_next(&log, &batch)) last = inspection_batch_last(batch);
        if (err == OK && (log.end == LOG_BAD || (log.end == LOG_CUT && i + 1 < logs.count))) err = ERR_CORRUPT;
        if (err == ERR_MEMORY)
            inspection->failed = err;
        else if (err != OK && err != ERR_NOT_FOUND)
            damage_add(&inspection->found, ROCKS_FAMILY_COUNT, name, damage_kind_of(err));
        inspection->files++;
        inspection->bytes += log.file.size;
        record_log_free(&log);
    }
    free(logs.list);
    return last;
}

static bool list_read(struct inspection *inspection, const struct watermark *mark) {
    manifest_free(&inspection->list);
    const enum err err = manifest_read(&inspection->list, inspection->folder, mark);
    if (err == ERR_MEMORY || err == ERR_VERSION || err == ERR_BUSY)
        inspection->failed = err;
    else if (err != OK && err != ERR_NOT_FOUND)
        damage_add(&inspection->found, ROCKS_FAMILY_COUNT, inspection->list.name,
                   inspection->list.missing ? DAMAGE_MISSING : damage_kind_of(err));
    if (err != OK) manifest_free(&inspection->list);
    return err == OK;
}

void inspection_begin(struct inspection *inspection, const char *folder) {
    char log[FILE_NAME_BYTES] = "";
    struct watermark mark;
    *inspection = (struct inspection){.folder = folder};
    watermark_read(&mark, folder);
    if (!list_read(inspection, &mark)) return;
    const uint64_t last = logs_check(inspection, log);
    const uint64_t lost = manifest_log_lost(&inspection->list, folder, &mark);
    /* The list again: an open store may have moved a log's changes into tables meanwhile. */
    if (!list_read(inspection, &mark) || inspection->failed != OK) return;
    if (lost != 0 && manifest_log_needed(&inspection->list, lost))
        damage_add(&inspection->found, ROCKS_FAMILY_COUNT, file_name_of(log, "", lost, LOG_SUFFIX),
                   manifest_log_bytes(folder, lost) > 0 ? DAMAGE_CHANGED : DAMAGE_MISSING);
    else if (last < mark.sequence && inspection->list.sequence < mark.sequence)
        damage_add(&inspection->found, ROCKS_FAMILY_COUNT, log[0] ? log : "the write-ahead log",
                   log[0] ? DAMAGE_CHANGED : DAMAGE_MISSING);
}

/* --- tables --- */

enum err inspection_table_open(struct table_file *table, const struct manifest_table *listed) {
    const enum err err = table_file_open(table);
    if (err != OK) return err;
    const bool other_family = table->family != ROCKS_FAMILY_COUNT && table->family != listed->family;
    /* A list that a repair has made without a MANIFEST has no sizes. */
    return other_family || (listed->bytes > 0 && table->size != listed->bytes) ? ERR_CORRUPT : OK;
}

static enum err table_begin(struct table_file *table, const char *folder, const struct manifest_table *listed) {
    *table = (struct table_file){.folder = folder, .number = listed->number};
    return inspection_table_open(table, listed);
}

static enum err block_next(struct table_file *table, enum rocks_family family) {
    struct table_record record;
    enum err err = table_file_block(table);
    while (err == OK && family == ROCKS_PAYLOADS && table_file_record(table, &record))
        if (record.kind == CHANGE_PUT_BLOB) err = table_file_blob(table, &record);
    return err;
}

/* Is the table's error one of the store? Not if the store has dropped the table since it was listed. */
static bool error_counts(const struct table_file *table, enum err err) {
    struct manifest now;
    if (err == OK || err == ERR_MEMORY) return false;
    bool listed = manifest_read(&now, table->folder, &(struct watermark){0}) != OK;
    for (size_t i = 0; i < now.count && !listed; i++) listed = now.tables[i].number == table->number;
    manifest_free(&now);
    return listed;
}

bool inspection_table(const char *folder, const struct manifest_table *listed, struct damage *found) {
    struct table_file table;
    enum err err = table_begin(&table, folder, listed);
    while (err == OK && table_file_more(&table)) err = block_next(&table, listed->family);
    const bool damaged = error_counts(&table, err);
    if (damaged) damage_add(found, listed->family, table.name, damage_kind_of(err));
    table_file_free(&table);
    return !damaged;
}

bool inspection_step(struct inspection *inspection, uint64_t bytes) {
    struct table_file *table = &inspection->table;
    for (const uint64_t before = inspection->bytes;
         inspection->at < inspection->list.count && inspection->bytes - before < bytes;) {
        const struct manifest_table *listed = &inspection->list.tables[inspection->at];
        const enum err err = table->folder ? block_next(table, listed->family) : table_begin(table, inspection->folder, listed);
        inspection->bytes += table->bytes_read;
        table->bytes_read = 0;
        if (err == OK && table_file_more(table)) continue;
        if (err == ERR_MEMORY) inspection->failed = err;
        if (error_counts(table, err)) damage_add(&inspection->found, listed->family, table->name, damage_kind_of(err));
        table_file_free(table);
        table->folder = NULL;
        inspection->files++;
        inspection->at++;
    }
    return inspection->at < inspection->list.count;
}

void inspection_free(struct inspection *inspection) {
    table_file_free(&inspection->table);
    manifest_free(&inspection->list);
}

enum err inspection_all(const char *folder, struct damage *found) {
    struct inspection inspection;
    uint64_t cut;
    const enum err trimmed = waltail_trim(folder, &cut); /* the inspection names the log that is at fault */
    inspection_begin(&inspection, folder);
    (void)inspection_step(&inspection, UINT64_MAX);
    inspection_free(&inspection);
    *found = inspection.found;
    return found->count > 0 ? ERR_CORRUPT : inspection.failed != OK ? inspection.failed : trimmed;
}
