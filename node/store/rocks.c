#include "node/store/rocks.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KIB 1024ULL
#define MIB (1024 * KIB)

/* The write-ahead log may grow to this before the oldest family is flushed: it bounds the disk and the time of a replay. */
#define LOG_BYTES_MAX      (40 * MIB)
#define WRITE_BYTES_MAX    (40 * MIB) /* of all families' write buffers together */
#define OPEN_FILES_MAX     512
#define PAGE_FILE_BYTES    (64 * MIB)
#define BLOB_BYTES_MIN     (4 * KIB)
#define BLOB_FILE_BYTES    (64 * MIB)
#define BACKGROUND_THREADS 1          /* of each kind: flushes and compactions */
#define INDEX_RUNS_MAX     4          /* sorted files of terms side by side before they are merged */
#define INDEX_LEVEL_BYTES  (32 * MIB) /* of the first level below them */
#define INDEX_FILE_BYTES   (4 * MIB)
#define META_LEVEL_BYTES   (16 * MIB)

static const struct family {
    const char *name;
    uint64_t write_bytes;
    size_t block_bytes;
    bool filter;
} families[ROCKS_FAMILY_COUNT] = {
    [ROCKS_DEFAULT] = {"default", 8 * MIB, 4 * KIB, false}, [ROCKS_META] = {"meta", 4 * MIB, 4 * KIB, true},
    [ROCKS_ENTRIES] = {"entries", 4 * MIB, 4 * KIB, true},  [ROCKS_PAYLOADS] = {"payloads", 16 * MIB, 4 * KIB, true},
    [ROCKS_PLACES] = {"places", 1 * MIB, 4 * KIB, true},    [ROCKS_PAGES] = {"pages", 16 * MIB, 4 * KIB, false},
    [ROCKS_INDEX] = {"index", 64 * KIB, 4 * KIB, true},     [ROCKS_BLOCKS] = {"blocks", 1 * MIB, 4 * KIB, true},
    [ROCKS_DUE] = {"due", 1 * MIB, 4 * KIB, false},
};

const char *rocks_family_name(enum rocks_family family) { return families[family].name; }

enum rocks_family rocks_family_named(struct bytes name) {
    enum rocks_family family = 0;
    while (family < ROCKS_FAMILY_COUNT && !bytes_equal_text(name, families[family].name)) family++;
    return family;
}

static rocksdb_block_based_table_options_t *table_of(const struct rocks *rocks, enum rocks_family family) {
    rocksdb_block_based_table_options_t *table = rocksdb_block_based_options_create();
    rocksdb_block_based_options_set_block_cache(table, rocks->cache);
    rocksdb_block_based_options_set_block_size(table, families[family].block_bytes);
    rocksdb_block_based_options_set_format_version(table, 5);
    rocksdb_block_based_options_set_checksum(table, 4); /* XXH3 */
    /* In the cache, so that memory stays bounded however large the store is; before data blocks, so that those don't push them out.
       The index's own are kept outside (1.9 bytes a term): a look-up of an absent value is nothing but filters, and takes a third of
       the time without the cache's locks and lists. */
    bool cached = family != ROCKS_INDEX;
    rocksdb_block_based_options_set_cache_index_and_filter_blocks(table, cached);
    rocksdb_block_based_options_set_cache_index_and_filter_blocks_with_high_priority(table, cached);
    rocksdb_block_based_options_set_pin_l0_filter_and_index_blocks_in_cache(table, cached);
    /* An absent value costs a read for each filter that errs: 14 bits, one in 600, for the index; 10, one in 100, elsewhere. */
    double filter_bits = family == ROCKS_INDEX ? 14 : 10;
    if (families[family].filter)
        rocksdb_block_based_options_set_filter_policy(table, rocksdb_filterpolicy_create_bloom_full(filter_bits));
    if (family == ROCKS_INDEX) rocksdb_block_based_options_set_whole_key_filtering(table, 0);
    return table;
}

static rocksdb_options_t *family_options_of(const struct rocks *rocks, enum rocks_family family) {
    rocksdb_options_t *options = rocksdb_options_create_copy(rocks->options);
    rocksdb_block_based_table_options_t *table = table_of(rocks, family);
    rocksdb_options_set_block_based_table_factory(options, table);
    rocksdb_block_based_options_destroy(table);
    rocksdb_options_set_write_buffer_size(options, families[family].write_bytes);
    rocksdb_options_set_compression(options, rocksdb_no_compression); /* ciphertext and keyed hashes don't compress */
    if (family == ROCKS_PAYLOADS) {
        /* Large values stand apart, so that compactions don't copy them. */
        rocksdb_options_set_enable_blob_files(options, 1);
        rocksdb_options_set_min_blob_size(options, BLOB_BYTES_MIN);
        rocksdb_options_set_blob_file_size(options, BLOB_FILE_BYTES);
        rocksdb_options_set_blob_compression_type(options, rocksdb_no_compression);
        rocksdb_options_set_enable_blob_gc(options, 1);
    }
    if (family == ROCKS_PAGES) {
        /* Cursors only grow, so files never overlap and move down without being rewritten; the fewer lie side by side above, the
           fewer a seek has to look at. */
        rocksdb_options_set_level0_file_num_compaction_trigger(options, 2);
        rocksdb_options_set_target_file_size_base(options, PAGE_FILE_BYTES);
    }
    /* Each merge of new files rewrites the whole first level, and the index of findings makes this family large. */
    if (family == ROCKS_META) {
        rocksdb_options_set_max_bytes_for_level_base(options, META_LEVEL_BYTES);
        rocksdb_options_set_target_file_size_base(options, META_LEVEL_BYTES / 2);
    }
    if (family == ROCKS_INDEX) {
        rocksdb_options_set_prefix_extractor(options, rocksdb_slicetransform_create_fixed_prefix(8));
        /* In levels of small files, so that erasing a term rewrites a few files and not the whole index. Merging writes about twice
           as much as it would in runs. Files triple in size from level to level, so that all can stay open. */
        rocksdb_options_set_level_compaction_dynamic_level_bytes(options, 1);
        rocksdb_options_set_max_bytes_for_level_base(options, INDEX_LEVEL_BYTES);
        rocksdb_options_set_target_file_size_base(options, INDEX_FILE_BYTES);
        rocksdb_options_set_target_file_size_multiplier(options, 3);
        rocksdb_options_set_max_compaction_bytes(options, INDEX_LEVEL_BYTES);
        rocksdb_options_set_level0_file_num_compaction_trigger(options, INDEX_RUNS_MAX);
        rocksdb_options_set_level0_slowdown_writes_trigger(options, 8 * INDEX_RUNS_MAX);
        rocksdb_options_set_level0_stop_writes_trigger(options, 16 * INDEX_RUNS_MAX);
    }
    return options;
}

static rocksdb_options_t *database_options_of(bool torn_log) {
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_options_set_create_if_missing(options, 1);
    rocksdb_options_set_create_missing_column_families(options, 1);
    rocksdb_options_set_paranoid_checks(options, 1);
    /* Mode 0: a record cut at the end of the log, as a kill leaves it, is dropped; damage before it refuses to open, because
       acknowledged batches stand behind it. Point-in-time (2) would drop those without a word. */
    rocksdb_options_set_wal_recovery_mode(options, torn_log ? 2 : 0);
    rocksdb_options_set_max_total_wal_size(options, LOG_BYTES_MAX);
    rocksdb_options_set_db_write_buffer_size(options, WRITE_BYTES_MAX);
    /* The list of files tells the first and last key of each, also of those that were rewritten: it is made anew at every change, so that it
       tells of today's only. A few kilobytes long, it needs no 4 MiB of room each time. */
    rocksdb_options_set_max_manifest_file_size(options, 1);
    rocksdb_options_set_manifest_preallocation_size(options, 64 * KIB);
    rocksdb_options_set_max_open_files(options, OPEN_FILES_MAX);
    rocksdb_options_set_max_file_opening_threads(options, 1);
    rocksdb_options_set_max_background_jobs(options, 2);
    rocksdb_options_set_bytes_per_sync(options, MIB);
    rocksdb_options_set_max_log_file_size(options, MIB);
    rocksdb_options_set_keep_log_file_num(options, 2);
    /* Level 4 logs nothing after opening. On a full disk, a line that cannot be written to RocksDB's own log makes the next one
       abort the process (Debian 12 builds RocksDB with assertions). Important failures are returned as errors. */
    rocksdb_options_set_info_log_level(options, 4);
    rocksdb_options_set_stats_dump_period_sec(options, 0);
    rocksdb_options_set_stats_persist_period_sec(options, 0);
    return options;
}

static void release(struct rocks *rocks) {
    for (size_t i = 0; i < ROCKS_FAMILY_COUNT; i++) {
        if (rocks->families[i] != NULL) rocksdb_column_family_handle_destroy(rocks->families[i]);
        rocks->families[i] = NULL;
    }
    if (rocks->db != NULL) rocksdb_close(rocks->db);
    for (size_t i = 0; i < ROCKS_FAMILY_COUNT; i++)
        if (rocks->family_options[i] != NULL) rocksdb_options_destroy(rocks->family_options[i]);
    if (rocks->options != NULL) rocksdb_options_destroy(rocks->options);
    if (rocks->read != NULL) rocksdb_readoptions_destroy(rocks->read);
    if (rocks->read_once != NULL) rocksdb_readoptions_destroy(rocks->read_once);
    if (rocks->read_prefix != NULL) rocksdb_readoptions_destroy(rocks->read_prefix);
    if (rocks->write != NULL) rocksdb_writeoptions_destroy(rocks->write);
    if (rocks->cache != NULL) rocksdb_cache_destroy(rocks->cache);
    free(rocks->path);
    memset(rocks, 0, sizeof *rocks);
}

enum err rocks_open(struct rocks *rocks, const char *path, uint64_t cache_bytes, bool torn_log, char why[static ROCKS_WHY_BYTES]) {
    *rocks =
        (struct rocks){.path = strdup(path), .damage_lock = PTHREAD_MUTEX_INITIALIZER, .merging_lock = PTHREAD_MUTEX_INITIALIZER};
    if (rocks->path == NULL) return ERR_MEMORY;
    rocks->cache = rocksdb_cache_create_lru(cache_bytes);
    rocks->options = database_options_of(torn_log);
    rocks->read = rocksdb_readoptions_create();
    rocks->read_once = rocksdb_readoptions_create();
    rocksdb_readoptions_set_fill_cache(rocks->read_once, 0);
    rocks->read_prefix = rocksdb_readoptions_create();
    rocksdb_readoptions_set_prefix_same_as_start(rocks->read_prefix, 1);
    rocks->write = rocksdb_writeoptions_create();
    const char *names[ROCKS_FAMILY_COUNT];
    const rocksdb_options_t *options[ROCKS_FAMILY_COUNT];
    for (size_t i = 0; i < ROCKS_FAMILY_COUNT; i++) {
        names[i] = families[i].name;
        options[i] = rocks->family_options[i] = family_options_of(rocks, (enum rocks_family)i);
    }
    rocksdb_env_t *env = rocksdb_create_default_env();
    rocksdb_env_set_background_threads(env, BACKGROUND_THREADS);
    rocksdb_env_set_high_priority_background_threads(env, BACKGROUND_THREADS);
    rocksdb_env_destroy(env);
    /* RocksDB's threads inherit the mask: signals are the main thread's business. */
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_BLOCK, &all, &before);
    char *error = NULL;
    rocks->db = rocksdb_open_column_families(rocks->options, path, ROCKS_FAMILY_COUNT, names, options, rocks->families, &error);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    enum err result = rocks_err(error, why);
    if (result != OK) {
        rocks->db = NULL;
        memset(rocks->families, 0, sizeof rocks->families);
        release(rocks);
    }
    return result;
}

enum err rocks_peek(const char *path, struct bytes key, struct buf *out) {
    const char *names[] = {families[ROCKS_DEFAULT].name, families[ROCKS_META].name};
    rocksdb_options_t *options = database_options_of(true);
    const rocksdb_options_t *each[] = {options, options};
    rocksdb_column_family_handle_t *handles[2];
    char *error = NULL;
    size_t size = 0;
    rocksdb_t *db = rocksdb_open_for_read_only_column_families(options, path, 2, names, each, handles, 0, &error);
    enum err result = rocks_err(error, NULL);
    if (result == OK) {
        rocksdb_readoptions_t *read = rocksdb_readoptions_create();
        char *value = rocksdb_get_cf(db, read, handles[1], (const char *)key.data, key.size, &size, &error);
        result = rocks_err(error, NULL);
        if (result == OK && value == NULL) result = ERR_NOT_FOUND;
        if (result == OK) buf_put_raw(out, value, size);
        rocksdb_free(value);
        rocksdb_readoptions_destroy(read);
        for (size_t i = 0; i < 2; i++) rocksdb_column_family_handle_destroy(handles[i]);
        rocksdb_close(db);
    }
    rocksdb_options_destroy(options);
    return result == OK ? buf_result(out) : result;
}

void rocks_close(struct rocks *rocks) { release(rocks); }

static bool says(const char *text, const char *part) { return strstr(text, part) != NULL; }

enum err rocks_err(char *error, char *why) {
    if (error == NULL) return OK;
    if (why != NULL) snprintf(why, ROCKS_WHY_BYTES, "%s", error);
    enum err result = ERR_IO;
    if (says(error, "lock hold by current process") || (says(error, "While lock file") && says(error, "temporarily unavailable")))
        result = ERR_BUSY;
    else if (says(error, "No space left") || says(error, "Disk quota exceeded") || says(error, "File too large"))
        result = ERR_FULL;
    else if (strncmp(error, "Corruption", 10) == 0)
        result = ERR_CORRUPT;
    rocksdb_free(error);
    return result;
}

/* --- damage --- */

void rocks_damaged(struct rocks *rocks, enum rocks_family family, const char *name, enum damage_kind kind) {
    pthread_mutex_lock(&rocks->damage_lock);
    damage_add(&rocks->damage, family, name, kind);
    pthread_mutex_unlock(&rocks->damage_lock);
}

enum err rocks_read_err(struct rocks *rocks, enum rocks_family family, char *error) {
    char name[FILE_NAME_BYTES] = "";
    if (error == NULL) return OK;
    for (const char *slash = strchr(error, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
        const size_t digits = strspn(slash + 1, "0123456789");
        const char *suffix = slash + 1 + digits;
        const size_t more = strncmp(suffix, ".sst", 4) == 0 ? 4 : strncmp(suffix, ".blob", 5) == 0 ? 5 : 0;
        if (digits > 0 && more > 0) snprintf(name, sizeof name, "%.*s", (int)(digits + more), slash + 1);
    }
    const bool missing = says(error, "No such file");
    const enum err result = rocks_err(error, NULL);
    rocks_damaged(rocks, family, name, missing ? DAMAGE_MISSING : damage_kind_of(result));
    return result;
}

enum err rocks_record_checked(struct rocks *rocks, enum rocks_family family, enum err checked) {
    if (checked == ERR_CORRUPT) rocks_damaged(rocks, family, "", DAMAGE_RECORD);
    return checked;
}

void rocks_damage(struct rocks *rocks, struct damage *out) {
    pthread_mutex_lock(&rocks->damage_lock);
    *out = rocks->damage;
    pthread_mutex_unlock(&rocks->damage_lock);
}

uint64_t rocks_read_errors(struct rocks *rocks) {
    pthread_mutex_lock(&rocks->damage_lock);
    const uint64_t errors = rocks->damage.errors;
    pthread_mutex_unlock(&rocks->damage_lock);
    return errors;
}

void rocks_damage_set(struct rocks *rocks, const struct damage *damage) {
    pthread_mutex_lock(&rocks->damage_lock);
    rocks->damage = *damage;
    pthread_mutex_unlock(&rocks->damage_lock);
    rocks_merging_update(rocks);
}

void rocks_merging_update(struct rocks *rocks) {
    static const char *const name = "disable_auto_compactions";
    struct damage known;
    pthread_mutex_lock(&rocks->merging_lock);
    rocks_damage(rocks, &known);
    for (enum rocks_family family = 0; family < ROCKS_FAMILY_COUNT; family++) {
        const bool unmerged = rocks->cramped || damage_in(&known, family);
        const char *value = unmerged ? "true" : "false";
        char *error = NULL;
        if (unmerged == rocks->unmerged[family] || rocks->families[family] == NULL) continue;
        rocksdb_set_options_cf(rocks->db, rocks->families[family], 1, &name, &value, &error);
        (void)rocks_err(error, NULL); /* the option is in force even if RocksDB cannot write it down */
        rocks->unmerged[family] = unmerged;
    }
    pthread_mutex_unlock(&rocks->merging_lock);
}

void rocks_cramped(struct rocks *rocks, bool cramped) {
    pthread_mutex_lock(&rocks->merging_lock);
    rocks->cramped = cramped;
    pthread_mutex_unlock(&rocks->merging_lock);
    rocks_merging_update(rocks);
}

/* --- families --- */

static enum err family_flush(struct rocks *rocks, enum rocks_family family, char *why) {
    char *error = NULL;
    rocksdb_flushoptions_t *flush = rocksdb_flushoptions_create();
    rocksdb_flushoptions_set_wait(flush, 1);
    rocksdb_flush_cf(rocks->db, flush, rocks->families[family], &error);
    rocksdb_flushoptions_destroy(flush);
    return rocks_err(error, why);
}

enum err rocks_flush(struct rocks *rocks, char *why) {
    enum err result = OK;
    for (enum rocks_family family = 0; result == OK && family < ROCKS_FAMILY_COUNT; family++)
        result = family_flush(rocks, family, why);
    return result;
}

enum err rocks_list_renew(struct rocks *rocks, char *why) {
    char *error = NULL;
    rocksdb_put_cf(rocks->db, rocks->write, rocks->families[ROCKS_DEFAULT], "round", 5, "", 0, &error);
    return error != NULL ? rocks_err(error, why) : family_flush(rocks, ROCKS_DEFAULT, why);
}

enum err rocks_family_clear(struct rocks *rocks, enum rocks_family family, char *why) {
    char *error = NULL;
    rocksdb_drop_column_family(rocks->db, rocks->families[family], &error);
    if (error != NULL) return rocks_err(error, why);
    rocksdb_column_family_handle_destroy(rocks->families[family]);
    rocks->families[family] = rocksdb_create_column_family(rocks->db, rocks->family_options[family], families[family].name, &error);
    if (error != NULL) rocks->families[family] = NULL;
    rocks->unmerged[family] = false;
    return rocks_err(error, why);
}

enum err rocks_get(struct rocks *rocks, enum rocks_family family, struct bytes key, rocksdb_pinnableslice_t **slice,
                   struct bytes *value) {
    char *error = NULL;
    *slice = rocksdb_get_pinned_cf(rocks->db, rocks->read, rocks->families[family], (const char *)key.data, key.size, &error);
    if (error != NULL) return rocks_read_err(rocks, family, error);
    if (*slice == NULL) return ERR_NOT_FOUND;
    size_t size;
    const char *data = rocksdb_pinnableslice_value(*slice, &size);
    *value = bytes_of(data, size);
    return OK;
}

rocksdb_iterator_t *rocks_walk_use(struct rocks *rocks, enum rocks_family family, struct rocks_walk *walk) {
    if (walk->uses >= ROCKS_WALK_USES) rocks_walk_drop(walk);
    if (walk->iterator == NULL) {
        rocksdb_readoptions_t *options = family == ROCKS_INDEX   ? rocks->read_prefix
                                         : family == ROCKS_PAGES ? rocks->read_once
                                                                 : rocks->read;
        walk->iterator = rocksdb_create_iterator_cf(rocks->db, options, rocks->families[family]);
        walk->uses = 0;
    }
    walk->uses++;
    return walk->iterator;
}

void rocks_walk_drop(struct rocks_walk *walk) {
    if (walk->iterator != NULL) rocksdb_iter_destroy(walk->iterator);
    walk->iterator = NULL;
    walk->uses = 0;
}

void rocks_range_begin(struct rocks_range *range, struct rocks *rocks, enum rocks_family family, struct bytes prefix,
                       struct bytes from) {
    range->options = rocksdb_readoptions_create();
    rocksdb_readoptions_set_total_order_seek(range->options, 1);
    /* The first key behind all with this prefix: its last byte that can grow, grown. */
    size_t size = prefix.size <= ROCKS_PREFIX_BYTES ? prefix.size : ROCKS_PREFIX_BYTES;
    while (size > 0 && prefix.data[size - 1] == 0xff) size--;
    if (size > 0) {
        memcpy(range->upper, prefix.data, size);
        range->upper[size - 1]++;
        rocksdb_readoptions_set_iterate_upper_bound(range->options, (const char *)range->upper, size);
    }
    range->iterator = rocksdb_create_iterator_cf(rocks->db, range->options, rocks->families[family]);
    rocksdb_iter_seek(range->iterator, (const char *)from.data, from.size);
    range->started = false;
    range->rocks = rocks;
    range->family = family;
}

bool rocks_range_next(struct rocks_range *range, struct bytes *key, struct bytes *value) {
    if (range->started && rocksdb_iter_valid(range->iterator)) rocksdb_iter_next(range->iterator);
    range->started = true;
    if (!rocksdb_iter_valid(range->iterator)) return false;
    size_t key_size, value_size;
    const char *key_data = rocksdb_iter_key(range->iterator, &key_size);
    const char *value_data = rocksdb_iter_value(range->iterator, &value_size);
    *key = bytes_of(key_data, key_size);
    *value = bytes_of(value_data, value_size);
    return true;
}

enum err rocks_range_end(struct rocks_range *range) {
    char *error = NULL;
    rocksdb_iter_get_error(range->iterator, &error);
    rocksdb_iter_destroy(range->iterator);
    rocksdb_readoptions_destroy(range->options);
    return rocks_read_err(range->rocks, range->family, error);
}
