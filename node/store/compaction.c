#include "node/store/compaction.h"

#include "node/store/inspection.h"

#include <stdlib.h>

#define SMALL_BYTES (2ull * 1024 * 1024)
#define RUN_TABLES  4 /* so many small tables side by side are merged */
#define LEVELS      7

static bool table_sound(struct rocks *rocks, const struct manifest_table *table) {
    struct damage found = {0};
    if (inspection_table(rocks->path, table, &found)) return true;
    rocks_damaged(rocks, table->family, found.files[0].name, found.files[0].kind);
    rocks_merging_update(rocks);
    return false;
}

/* A list that cannot be read is empty: an inspection reports that. */
static void list_read(struct rocks *rocks, struct manifest *list) {
    if (manifest_read(list, rocks->path, &(struct watermark){0}) != OK) manifest_free(list);
}

/* The tables that are rewritten at one level take those that they overlap at the next along. */
static bool range_sound(struct rocks *rocks, enum rocks_family family, struct bytes low, struct bytes high) {
    struct manifest list;
    bool sound = true;
    list_read(rocks, &list);
    for (unsigned level = 0; level < LEVELS; level++) {
        const struct bytes from = low, until = high;
        for (const struct manifest_table *table = list.tables; sound && table < list.tables + list.count; table++) {
            const struct bytes first = manifest_key(&table->first), last = manifest_key(&table->last);
            if (table->family != family || table->level != level) continue;
            if (level > 0 && until.data && (bytes_compare(last, from) < 0 || bytes_compare(first, until) > 0)) continue;
            sound = table_sound(rocks, table);
            if (until.data && bytes_compare(first, low) < 0) low = first;
            if (until.data && bytes_compare(last, high) > 0) high = last;
        }
    }
    manifest_free(&list);
    return sound;
}

bool compaction_range(struct rocks *rocks, enum rocks_family family, struct bytes low, struct bytes high) {
    if (!range_sound(rocks, family, low, high)) return false;
    rocksdb_compactoptions_t *compact = rocksdb_compactoptions_create();
    rocksdb_compactoptions_set_exclusive_manual_compaction(compact, 0);
    rocksdb_compactoptions_set_bottommost_level_compaction(compact, 3); /* also what lies at the last level already */
    rocksdb_compact_range_cf_opt(rocks->db, rocks->families[family], compact, (const char *)low.data, low.size,
                                 (const char *)high.data, high.size);
    rocksdb_compactoptions_destroy(compact);
    return true;
}

void compaction_before_flush(struct rocks *rocks) {
    struct manifest list;
    int newest[ROCKS_FAMILY_COUNT] = {0};
    list_read(rocks, &list);
    for (size_t i = 0; i < list.count; i++) newest[list.tables[i].family] += list.tables[i].level == 0;
    for (const struct manifest_table *table = list.tables; table < list.tables + list.count; table++) {
        const int trigger = rocksdb_options_get_level0_file_num_compaction_trigger(rocks->family_options[table->family]);
        if (table->level == 0 && newest[table->family] + 1 >= trigger) (void)table_sound(rocks, table);
    }
    manifest_free(&list);
}

/* A table counts with its blobs, which a merge may rewrite. */
static bool table_small(const struct rocks *rocks, const struct manifest_table *listed) {
    struct table_file table = {.folder = rocks->path, .number = listed->number};
    struct table_record record;
    uint64_t bytes = listed->bytes;
    if (listed->family != ROCKS_PAYLOADS || bytes >= SMALL_BYTES) return bytes < SMALL_BYTES;
    enum err err = table_file_open(&table);
    while (err == OK && bytes < SMALL_BYTES && table_file_more(&table) && (err = table_file_block(&table)) == OK)
        while (table_file_record(&table, &record)) bytes += record.kind == CHANGE_PUT_BLOB ? table_blob_bytes(&record) : 0;
    table_file_free(&table);
    return err == OK && bytes < SMALL_BYTES;
}

static int table_compare(const void *a, const void *b) {
    const struct manifest_table *x = a, *y = b;
    if (x->family != y->family) return x->family < y->family ? -1 : 1;
    if (x->level != y->level) return x->level < y->level ? -1 : 1;
    return bytes_compare(manifest_key(&x->first), manifest_key(&y->first));
}

void compaction_tidy(struct rocks *rocks) {
    struct manifest list;
    list_read(rocks, &list);
    if (list.count > 1) qsort(list.tables, list.count, sizeof *list.tables, table_compare);
    for (size_t at = 0, end; at<list.count; at = end> at ? end : at + 1) {
        const struct manifest_table *first = &list.tables[at];
        for (end = at; end < list.count && first->level > 0; end++) {
            const struct manifest_table *table = &list.tables[end];
            if (table->family != first->family || table->level != first->level || !table_small(rocks, table)) break;
        }
        if (end - at >= RUN_TABLES)
            (void)compaction_range(rocks, first->family, manifest_key(&first->first), manifest_key(&list.tables[end - 1].last));
    }
    manifest_free(&list);
}
