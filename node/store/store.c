#include "node/store/store_private.h"

#include "crypto/secret.h"
#include "gossip/statements/share.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/subject.h"
#include "node/formats/values/search_key.h"
#include "node/store/handover.h"
#include "node/store/waltail.h"
#include "node/store/keys.h"
#include "node/formats/stix/particular_terms.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define CACHE_BYTES_MIN (8ULL * 1024 * 1024)
/* The first byte of the identity record. Raise it when earlier programs would misread the node's directory: every release refuses
   a number above its own. The first two releases both wrote 2. */
#define FORMAT             6
#define REPLAY_CHEAP_BYTES (2u << 20)
#define REPLAY_TOLD_MS     5000 /* between two lines on the progress of a long start */
#define FORMAT_OLDEST      2
#define COUNTS_BYTES       48

/* Makes the directory when it is missing, and its name durable. */
static enum err directory_make(const char *path, char *why) {
    if (mkdir(path, 0700) != 0) {
        if (errno == EEXIST) return OK;
        snprintf(why, ROCKS_WHY_BYTES, "cannot make %s: %s", path, strerror(errno));
        return errno == ENOSPC || errno == EDQUOT ? ERR_FULL : ERR_IO;
    }
    char parent[4096];
    int length = snprintf(parent, sizeof parent, "%s", path);
    if (length < 0 || (size_t)length >= sizeof parent) return OK;
    while (length > 1 && parent[length - 1] == '/') parent[--length] = '\0';
    char *slash = strrchr(parent, '/');
    if (slash == NULL)
        snprintf(parent, sizeof parent, ".");
    else
        slash[slash == parent] = '\0';
    int fd = open(parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) return OK; /* a parent that can't be read: nothing to be done */
    int failed = fsync(fd);
    close(fd);
    if (failed == 0 || errno == EINVAL) return OK;
    snprintf(why, ROCKS_WHY_BYTES, "cannot sync the directory above it: %s", strerror(errno));
    return ERR_IO;
}

/* Our own lock, held from before the log is looked through until closing: RocksDB's is taken only when it opens. */
static enum err lock_take(struct store *store, char *why) {
    char name[4200];
    snprintf(name, sizeof name, "%s/" WATERMARK_FILE, store->path);
    store->lock_fd = open(name, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (store->lock_fd >= 0 && flock(store->lock_fd, LOCK_EX | LOCK_NB) == 0) return OK;
    if (store->lock_fd >= 0 && errno == EWOULDBLOCK) return ERR_BUSY;
    snprintf(why, ROCKS_WHY_BYTES, "cannot lock " WATERMARK_FILE ": %s", strerror(errno));
    return errno == ENOSPC || errno == EDQUOT ? ERR_FULL : ERR_IO;
}

/* Before anything is changed: a store is never made over the remains of one, and never opened by a list that lacks tables. */
static enum err list_check(struct store *store, char *why) {
    struct manifest list;
    watermark_read(&store->mark, store->path);
    const enum err error = manifest_read(&list, store->path, &store->mark);
    const uint64_t lost = error == OK ? manifest_log_lost(&list, store->path, &store->mark) : 0;
    manifest_free(&list);
    if (lost != 0) {
        snprintf(why, ROCKS_WHY_BYTES, "its write-ahead log %s is cut or missing", file_name_of(list.name, "", lost, LOG_SUFFIX));
        return ERR_CORRUPT;
    }
    if (error == OK || error == ERR_NOT_FOUND || error == ERR_VERSION) return OK;
    snprintf(why, ROCKS_WHY_BYTES, "its file %s %s", list.name,
             list.missing           ? "is missing"
             : error == ERR_CORRUPT ? "is cut or changed"
                                    : "cannot be read");
    return error == ERR_CORRUPT || error == ERR_MEMORY ? error : ERR_IO;
}

static void watermark_open(struct store *store) {
    struct manifest list;
    if (store->rolled_back) return;
    memcpy(store->mark.instance, store->instance, sizeof store->instance);
    if (manifest_read(&list, store->path, &store->mark) == OK) {
        store->mark.manifest = list.number;
        store->mark.manifest_bytes = list.bytes;
    }
    manifest_free(&list);
    (void)watermark_write(&store->mark, store->lock_fd);
}

void store_totals_put(const struct rocks *rocks, const struct store_totals *totals, rocksdb_writebatch_t *batch) {
    uint8_t record[COUNTS_BYTES];
    const uint64_t values[] = {totals->cursor_next, totals->items,         totals->pages,
                               totals->payloads,    totals->payload_bytes, totals->entries};
    for (size_t i = 0; i < sizeof values / sizeof *values; i++) put_be64(record + 8 * i, values[i]);
    rocksdb_writebatch_put_cf(batch, rocks->families[ROCKS_META], META_COUNTS, sizeof META_COUNTS - 1, (const char *)record,
                              sizeof record);
}

/* The counts, checked against the last page: a cursor must never be given twice. */
static enum err totals_read(struct store *store) {
    rocksdb_pinnableslice_t *slice;
    struct bytes value;
    uint64_t end;
    enum err error = pages_end(store->pages, &end);
    if (error != OK) return error;
    error = rocks_get(&store->rocks, ROCKS_META, bytes_of_text(META_COUNTS), &slice, &value);
    if (error == ERR_NOT_FOUND && end == 0) return OK;
    if (error != OK) return error == ERR_NOT_FOUND ? ERR_CORRUPT : error;
    struct cursor cursor = cursor_of(value);
    struct store_totals *totals = &store->totals;
    uint64_t *const values[] = {&totals->cursor_next, &totals->items,         &totals->pages,
                                &totals->payloads,    &totals->payload_bytes, &totals->entries};
    for (size_t i = 0; i < sizeof values / sizeof *values; i++) *values[i] = cursor_u64(&cursor);
    bool whole = cursor_done(&cursor);
    rocksdb_pinnableslice_destroy(slice);
    return whole && end <= totals->cursor_next ? OK : ERR_CORRUPT;
}

static bool family_empty(struct store *store, enum rocks_family family) {
    rocksdb_iterator_t *iterator = rocksdb_create_iterator_cf(store->rocks.db, store->rocks.read, store->rocks.families[family]);
    rocksdb_iter_seek_to_first(iterator);
    char *error = NULL;
    rocksdb_iter_get_error(iterator, &error);
    bool empty = rocks_read_err(&store->rocks, family, error) == OK && !rocksdb_iter_valid(iterator);
    rocksdb_iter_destroy(iterator);
    return empty;
}

void store_identity_put(uint8_t record[static STORE_IDENTITY_BYTES], const uint8_t instance[static 16],
                        const struct keyring *vault) {
    record[0] = FORMAT;
    memcpy(record + 1, instance, 16);
    memcpy(record + 17, vault->check, KEYRING_CHECK_BYTES);
}

static enum err identity_write(struct store *store, char *why) {
    uint8_t record[STORE_IDENTITY_BYTES];
    store_identity_put(record, store->instance, store->vault);
    char *error = NULL;
    rocksdb_put_cf(store->rocks.db, store->rocks.write, store->rocks.families[ROCKS_META], META_IDENTITY, sizeof META_IDENTITY - 1,
                   (const char *)record, sizeof record, &error);
    if (error == NULL) rocksdb_flush_wal(store->rocks.db, 1, &error);
    return rocks_err(error, why);
}

/* The record stands before the new format in the write-ahead log, so no crash leaves a converted store without it. */
static enum err format_convert(struct store *store, unsigned from, uint64_t now_ms, char *why) {
    uint8_t record[3 * 8] = {0};
    char *error = NULL;
    log_info("converting the store from format %u to %d, without a copy: the only way back is a backup from before", from, FORMAT);
    put_be64(record, from);
    put_be64(record + 8, now_ms);
    rocksdb_put_cf(store->rocks.db, store->rocks.write, store->rocks.families[ROCKS_META], META_CONVERTED,
                   sizeof META_CONVERTED - 1, (const char *)record, sizeof record, &error);
    return error != NULL ? rocks_err(error, why) : identity_write(store, why);
}

static enum err identity_make(struct store *store, const uint8_t *store_key, char *why) {
    randombytes_buf(store->instance, sizeof store->instance);
    store->vault = keyring_new(store_key, bytes_of(store->instance, sizeof store->instance));
    return store->vault != NULL ? identity_write(store, why) : ERR_MEMORY;
}

/* A later format may have a record of another size. */
static bool identity_is_newer(struct bytes record, char *why) {
    if (record.size == 0 || record.data[0] <= FORMAT) return false;
    snprintf(why, ROCKS_WHY_BYTES,
             "the store has format %u, and this program reads formats up to %d. Use the newer comity that wrote it, or restore a "
             "backup from before the upgrade",
             record.data[0], FORMAT);
    return true;
}

enum err store_identity_check(const uint8_t record[static STORE_IDENTITY_BYTES], const struct keyring *vault, char *why) {
    if (identity_is_newer(bytes_of(record, STORE_IDENTITY_BYTES), why)) return ERR_VERSION;
    if (memcmp(record + 17, vault->check, KEYRING_CHECK_BYTES) == 0) return OK;
    snprintf(why, ROCKS_WHY_BYTES, "the store was made with another store key");
    return ERR_KEY;
}

bool store_is_newer(const char *path, char why[static 256]) {
    struct buf record = {0};
    bool newer = rocks_peek(path, bytes_of_text(META_IDENTITY), &record) == OK && identity_is_newer(bytes_of_buf(&record), why);
    buf_free(&record);
    return newer;
}

/* Reads who this store is, or makes it; then the vault is there. */
static enum err identity_open(struct store *store, const struct store_options *options, char *why) {
    const uint8_t *store_key = options->store_key;
    rocksdb_pinnableslice_t *slice;
    struct bytes value;
    enum err error = rocks_get(&store->rocks, ROCKS_META, bytes_of_text(META_IDENTITY), &slice, &value);
    if (error == ERR_NOT_FOUND) {
        if (family_empty(store, ROCKS_ENTRIES) && family_empty(store, ROCKS_PAGES)) return identity_make(store, store_key, why);
        snprintf(why, ROCKS_WHY_BYTES, "the store's identity record is missing");
        return ERR_CORRUPT;
    }
    if (error != OK) return error;
    uint8_t record[STORE_IDENTITY_BYTES];
    const bool newer = identity_is_newer(value, why);
    bool whole = value.size == sizeof record;
    if (whole) memcpy(record, value.data, sizeof record);
    rocksdb_pinnableslice_destroy(slice);
    if (newer) return ERR_VERSION;
    if (!whole || record[0] < FORMAT_OLDEST) return ERR_CORRUPT;
    memcpy(store->instance, record + 1, sizeof store->instance);
    store->vault = keyring_new(store_key, bytes_of(store->instance, sizeof store->instance));
    if (store->vault == NULL) return ERR_MEMORY;
    error = store_identity_check(record, store->vault, why);
    return error == OK && options->upgrade && record[0] < FORMAT ? format_convert(store, record[0], options->now_ms, why) : error;
}

static void replay_tell(void *told_ms, uint64_t done, uint64_t total) {
    if (clock_monotonic_ms() < *(uint64_t *)told_ms + REPLAY_TOLD_MS) return;
    *(uint64_t *)told_ms = clock_monotonic_ms();
    log_info("indexing the store: %" PRIu64 " of %" PRIu64 " objects; the node answers when this is done", done, total);
}

static enum err parts_open(struct store *store, const struct store_options *options) {
    store->pages = pages_new(&store->rocks, store->vault);
    if (store->pages == NULL) return ERR_MEMORY;
    enum err error = totals_read(store);
    if (error == OK) error = bucket_counts_load(&store->bucket_counts, &store->rocks);
    if (error == OK) error = store_ledger_open(store);
    if (error == OK) error = store_usage_open(store);
    if (error != OK) return error;
    size_t table_terms = options->table_terms > 0 ? options->table_terms : STORE_TABLE_TERMS;
    error = index_open(&store->index, &store->rocks, store->vault, store->path, table_terms, store->event_fd);
    if (error != OK) return error;
    /* A crash between an ingestion and its mark leaves terms in a file that are also read into the table again. */
    index_filed_until(store->index, store->totals.cursor_next);
    /* An index that lacks today's terms is made anew, by the replay below. */
    if (options->upgrade && index_outdated(store->index) && (error = index_clear(store->index)) != OK) return error;
    store->committer = committer_new(&store->rocks, options->sync, store->event_fd);
    store->eraser = eraser_new(&store->rocks, store->event_fd);
    if (store->committer == NULL || store->eraser == NULL) return ERR_MEMORY;
    return options->read_only_rebuild
               ? OK
               : store_index_replay(store, store_handover_terms(store), replay_tell, &(uint64_t){clock_monotonic_ms()});
}

enum err store_open(struct store **out, const struct store_options *options, char *why, size_t why_bytes) {
    char said[ROCKS_WHY_BYTES] = "";
    struct store *store = calloc(1, sizeof *store);
    if (store == NULL) return ERR_MEMORY;
    buf_init(&store->scratch, 0);
    store->lock_fd = -1;
    store->event_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    store->path = strdup(options->path);
    store->item = malloc(sizeof *store->item);
    enum err error = store->event_fd < 0 || store->path == NULL || store->item == NULL ? ERR_MEMORY : OK;
    if (error == OK) error = directory_make(options->path, said);
    if (error == OK) error = lock_take(store, said);
    if (error == OK) store_handover_take(store);
    if (error == OK) error = list_check(store, said);
    if (error == OK && !options->torn_log) {
        error = waltail_trim(store->path, &store->log_bytes_cut);
        if (error == ERR_CORRUPT) snprintf(said, sizeof said, "the write-ahead log is damaged before its end");
    }
    if (error == OK) {
        uint64_t cache = options->cache_bytes > CACHE_BYTES_MIN ? options->cache_bytes : CACHE_BYTES_MIN;
        error = rocks_open(&store->rocks, options->path, cache, options->torn_log, said);
        /* RocksDB refuses a database that has more families than it was asked for. */
        if (error == ERR_IO && store_is_newer(options->path, said)) error = ERR_VERSION;
    }
    if (error == ERR_BUSY) snprintf(said, sizeof said, "another process uses this directory");
    if (error == OK) store->rolled_back = rocksdb_get_latest_sequence_number(store->rocks.db) < store->mark.sequence;
    if (error == OK) error = identity_open(store, options, said);
    if (error == OK) store_handover_check(store);
    if (error == OK) watermark_open(store);
    if (error == OK) error = parts_open(store, options);
    if (error == OK) {
        *out = store;
        return OK;
    }
    struct buf files = {0};
    if (said[0] == '\0') damage_text(&files, &store->rocks.damage, 2);
    if (files.size > 0) snprintf(said, sizeof said, "%.*s", (int)files.size, (const char *)files.data);
    buf_free(&files);
    if (why_bytes > 0) snprintf(why, why_bytes, "%s%s%s", err_text(error), said[0] != '\0' ? ": " : "", said);
    store_close(store);
    return error;
}

void store_close(struct store *store) {
    if (store == NULL) return;
    if (store->committer != NULL) {
        committer_wait(store->committer);
        for (struct commit *commit = committer_take(store->committer); commit != NULL; commit = committer_take(store->committer))
            store_batch_free((struct store_batch *)commit);
    }
    if (store->commits_marked > 0 && store->error == OK && store_logs_mark(store))
        (void)watermark_write(&store->mark, store->lock_fd);
    store_handover_end(store);
    committer_free(store->committer);
    eraser_free(store->eraser);
    index_close(store->index);
    pages_free(store->pages);
    if (store->rocks.db != NULL) rocks_close(&store->rocks);
    keyring_free(store->vault);
    if (store->event_fd >= 0) close(store->event_fd);
    if (store->lock_fd >= 0) close(store->lock_fd);
    if (store->scratch.data != NULL) secret_wipe(store->scratch.data, store->scratch.capacity);
    buf_free(&store->scratch);
    free(store->terms);
    free(store->usage.list);
    free(store->item);
    free(store->path);
    free(store);
}

void store_instance(const struct store *store, uint8_t out[static 16]) { memcpy(out, store->instance, sizeof store->instance); }

const char *store_why(struct store *store) { return store->why; }

uint64_t store_cursor_next(const struct store *store) { return store->totals.cursor_next; }

/* The disk space that the directory's files use; 0 if the directory cannot be listed. */
static uint64_t disk_bytes(const char *path) {
    DIR *directory = opendir(path);
    if (directory == NULL) return 0;
    uint64_t bytes = 0;
    const struct dirent *entry;
    while ((entry = readdir(directory)) != NULL) {
        struct stat about;
        if (fstatat(dirfd(directory), entry->d_name, &about, AT_SYMLINK_NOFOLLOW) == 0 && S_ISREG(about.st_mode))
            bytes += (uint64_t)about.st_blocks * 512;
    }
    closedir(directory);
    return bytes;
}

void store_counts(struct store *store, struct store_counts *out) {
    *out = (struct store_counts){
        .items = store->totals.items,
        .pages = store->totals.pages,
        .payloads = store->totals.payloads,
        .payload_bytes = store->totals.payload_bytes,
        .entries = store->totals.entries,
        .disk_bytes = disk_bytes(store->path),
        .terms_in_memory = index_terms_in_memory(store->index),
        .pages_damaged = store->pages_damaged,
        .log_bytes_cut = store->log_bytes_cut,
    };
}

void store_sync_times(struct store *store, struct histogram *out) { committer_times(store->committer, out); }

bool store_disk(const struct store *store, uint64_t *free_bytes, uint64_t *size_bytes) {
    struct statvfs about;
    if (statvfs(store->path, &about) != 0) return false;
    *free_bytes = (uint64_t)about.f_bavail * about.f_frsize;
    *size_bytes = (uint64_t)about.f_blocks * about.f_frsize;
    return true;
}

void store_growth(struct store *store, bool growth) { rocks_cramped(&store->rocks, !growth); }

struct referring {
    const struct store *store;
    struct buf hashes; /* 8 bytes each */
};

static void on_term(void *context, struct bytes term) {
    struct referring *referring = context;
    buf_put_u64(&referring->hashes,
                index_hash_observable(referring->store->vault, (struct observable){OBSERVABLE_TEXT, term}, NULL));
}

/* Indexes the item under its identifiers and persons. False: out of memory. */
static bool particulars_add(struct referring *referring, const struct item *item, uint64_t cursor) {
    char room[PARTICULAR_SPAN_BYTES];
    const size_t before = referring->hashes.size;
    if (!particular_terms(item, on_term, referring)) return false;
    if (referring->hashes.size > before) on_term(referring, particular_span_term(cursor, room).value);
    return true;
}

/* Indexes the item under the id of another object, as if that id were one of its values. A search for an id then finds the objects
   that refer to it. */
static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    (void)kind;
    on_term(context, id);
}

static bool terms_reserve(struct term **terms, size_t *capacity, size_t needed) {
    if (needed <= *capacity) return true;
    size_t wider = *capacity * 2 > needed ? *capacity * 2 : needed + 64;
    struct term *grown = realloc(*terms, wider * sizeof *grown);
    if (grown == NULL) return false;
    *terms = grown;
    *capacity = wider;
    return true;
}

bool store_terms_of(const struct store *store, const struct item *item, uint64_t cursor, struct index_lengths *lengths,
                    struct term **terms, size_t *count, size_t *capacity) {
    struct item original;
    struct share_facts facts;
    /* A re-shared object is indexed as the original object. */
    if (bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK) item = &original;
    struct referring referring = {.store = store};
    struct property_event_names event;
    property_event_names(&event, item->text);
    about_terms(item, on_term, &referring);
    if (!references_indexed_with(item, event.uuid, on_reference, &referring) || !particulars_add(&referring, item, cursor) ||
        !subject_terms(item, cursor, event.title, on_term, &referring) || referring.hashes.failed ||
        !terms_reserve(terms, capacity, *count + 1 + 3 * item->observable_count + referring.hashes.size / 8)) {
        buf_free(&referring.hashes);
        return false;
    }
    struct term *at = *terms + *count;
    *at++ = (struct term){.hash = index_hash_id(store->vault, item->id), .cursor = cursor};
    for (size_t i = 0; i < item->observable_count; i++) {
        uint8_t room[ITEM_VALUE_BYTES_MAX];
        const struct observable value = item->observables[i], sought = search_key_of(value, room);
        *at++ = (struct term){.hash = index_hash_observable(store->vault, value, lengths), .cursor = cursor};
        if (!bytes_equal(sought.value, value.value))
            *at++ = (struct term){.hash = index_hash_observable(store->vault, sought, NULL), .cursor = cursor};
        struct observable implied;
        if (search_key_implied(&implied, value, room))
            *at++ = (struct term){.hash = index_hash_observable(store->vault, implied, lengths), .cursor = cursor};
    }
    for (size_t i = 0; i < referring.hashes.size; i += 8)
        *at++ = (struct term){.hash = get_be64(referring.hashes.data + i), .cursor = cursor};
    buf_free(&referring.hashes);
    *count = (size_t)(at - *terms);
    return true;
}

/* One page's terms into the index. */
static enum err page_replay(struct store *store, const struct page *page) {
    struct index_lengths lengths = {0};
    size_t count = 0;
    struct cursor items = cursor_of(page->plain);
    struct bytes encoded;
    for (uint64_t cursor = page->head.cursor; block_frame_next(&items, &encoded); cursor++) {
        if (cursor - page->head.cursor >= page->head.item_count) return ERR_CORRUPT;
        if (encoded.size == 0) continue; /* taken back */
        if (item_decode(store->item, encoded) != OK) return ERR_CORRUPT;
        if (!store_terms_of(store, store->item, cursor, &lengths, &store->terms, &count, &store->terms_capacity)) return ERR_MEMORY;
    }
    if (items.failed) return ERR_CORRUPT;
    uint64_t end = page->head.cursor + page->head.item_count, uncompleted = store_cursor_uncompleted(store);
    index_pages_note(store->index, page->plain.size);
    return index_add(store->index, store->terms, count, &lengths, end < uncompleted ? end : uncompleted);
}

enum err store_index_replay(struct store *store, uint64_t cursor, store_progress *progress, void *context) {
    uint64_t begin = cursor;
    for (;;) {
        struct page page;
        enum err error = store_page_from(store, cursor, &page);
        if (error == ERR_NOT_FOUND) return OK;
        if (error == OK) error = page_replay(store, &page);
        /* One damaged page must not keep a node from starting: its content is fetched again when it is found missing. */
        if (error == ERR_CORRUPT && page.head.item_count > 0)
            store->pages_damaged++;
        else if (error != OK)
            return error;
        cursor = page.head.cursor + page.head.item_count;
        if (progress != NULL) progress(context, cursor - begin, store->totals.cursor_next - begin);
    }
}

enum err store_index_file(struct store *store) {
    if (store->error != OK || index_page_bytes(store->index) < REPLAY_CHEAP_BYTES) return store->error;
    store->error = index_seal(store->index, store_cursor_uncompleted(store));
    if (store->error != OK) (void)index_error(store->index, store->why);
    return store->error;
}

enum err store_index_rebuild(struct store *store, store_progress *progress, void *context) {
    if (store->error != OK) return store->error;
    store->pages_damaged = 0;
    enum err error = index_clear(store->index);
    if (error == OK) error = store_summaries_clear(store);
    if (error == OK) error = store_index_replay(store, 0, progress, context);
    if (error == OK) index_wait(store->index);
    return error != OK ? error : index_error(store->index, store->why);
}
