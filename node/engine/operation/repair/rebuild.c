#include "node/engine/operation/repair/rebuild.h"

#include "node/base/clock.h"
#include "crypto/secret.h"
#include "node/base/folder.h"
#include "node/engine/operation/backups/backup.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/store/inspection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The state of a walk over the stored logs. */
struct walk {
    struct store *store;
    struct rebuild_report *report;
    uint8_t node_id[NODE_ID_BYTES];
    uint8_t previous[HASH_BYTES];
    uint64_t expected;
    struct buf payload;
    struct salvage *salvage; /* of a new store, in which what fails a check is dropped; null: it is only counted */
    enum err err;
    bool progress;
    uint64_t told_ms;
};

static void progress_tell(struct walk *walk, const char *what, uint64_t done, uint64_t total) {
    uint64_t now_ms = clock_monotonic_ms();
    if (!walk->progress || now_ms - walk->told_ms < 1000) return;
    walk->told_ms = now_ms;
    if (total)
        fprintf(stderr, "comity rebuild: %s, %llu of %llu\n", what, (unsigned long long)done, (unsigned long long)total);
    else
        fprintf(stderr, "comity rebuild: %s, %llu so far\n", what, (unsigned long long)done);
}

static void commit(struct walk *walk, struct store_batch *batch) {
    const enum err err = salvage_commit(walk->store, batch);
    if (walk->err == OK) walk->err = err;
}

static void payload_due(struct walk *walk, uint64_t seq, uint64_t expires_ms) {
    const uint64_t most_ms = clock_wall_ms() + PUBLISHER_EXPIRE_MS;
    struct store_batch *batch = store_batch_new(walk->store);
    store_batch_due_payload(batch, expires_ms < most_ms ? expires_ms : most_ms, walk->node_id, seq);
    commit(walk, batch);
}

/* Drops a payload that differs from the one its author signed, so that the mesh delivers it again. */
static void payload_check(struct walk *walk, const struct entry *entry) {
    struct block_body body;
    buf_clear(&walk->payload);
    if (entry->type != ENTRY_BLOCK || block_body_read(&body, entry->body) != OK) return;
    enum err err = store_payload(walk->store, walk->node_id, entry->seq, &walk->payload);
    if (err == ERR_NOT_FOUND) return;
    walk->report->payloads++;
    if (walk->salvage && walk->salvage->hurt[ROCKS_DUE]) payload_due(walk, entry->seq, body.expires_ms);
    if (err == OK && block_payload_matches(bytes_of_buf(&walk->payload), &body.seal)) return;
    walk->report->damaged++;
    if (!walk->salvage) return;
    struct store_batch *batch = store_batch_new(walk->store);
    store_batch_payload_delete(batch, walk->node_id, entry->seq);
    walk->salvage->hurt[ROCKS_PAYLOADS] = true;
    commit(walk, batch);
}

static bool entry_check(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct walk *walk = context;
    struct entry entry;
    (void)verified;
    bool good = entry_parse(&entry, bytes) == OK && entry.seq == seq && seq == walk->expected &&
                memcmp(entry.previous, walk->previous, HASH_BYTES) == 0;
    if (!good) return false; /* the chain ends here */
    memcpy(walk->previous, entry.id, HASH_BYTES);
    walk->expected = seq + 1;
    walk->report->entries++;
    payload_check(walk, &entry);
    progress_tell(walk, "checking entries", walk->report->entries, 0);
    return true;
}

/* A log is cut where its chain breaks, and fetched from there. Entries take effect as they arrive, recalls among them: so if the
   node's state is lost, all other nodes' logs must arrive again. */
static bool log_check(void *context, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq_first, uint64_t seq_last) {
    struct walk *walk = context;
    const struct salvage *salvage = walk->salvage;
    (void)seq_first;
    memcpy(walk->node_id, node_id, NODE_ID_BYTES);
    memset(walk->previous, 0, HASH_BYTES);
    walk->expected = 1;
    const bool again = salvage && salvage->hurt[ROCKS_META] && memcmp(node_id, salvage->mark.own_node, NODE_ID_BYTES) != 0;
    const enum err err = again ? OK : store_entries(walk->store, node_id, 1, entry_check, walk);
    if (err != OK && walk->err == OK) walk->err = err;
    if (walk->expected > seq_last || walk->err != OK) return walk->err == OK;
    walk->report->damaged++;
    if (!salvage) return true;
    struct store_batch *batch = store_batch_new(walk->store);
    walk->err = store_batch_truncate(batch, node_id, walk->expected);
    walk->salvage->hurt[ROCKS_ENTRIES] = true;
    commit(walk, batch);
    return walk->err == OK;
}

static void index_progress(void *context, uint64_t done, uint64_t total) {
    struct walk *walk = context;
    walk->report->items = done;
    progress_tell(walk, "indexing items", done, total);
}

static enum err all_check(struct walk *walk, char why[static 256]) {
    struct store_counts counts;
    walk->report->entries = walk->report->payloads = walk->report->damaged = 0;
    walk->err = OK;
    snprintf(why, 256, "the stored logs cannot be read");
    enum err err = store_logs(walk->store, log_check, walk);
    if (err == OK) err = walk->err;
    if (err != OK) return err;
    snprintf(why, 256, "the index cannot be rebuilt");
    err = store_index_rebuild(walk->store, index_progress, walk);
    store_counts(walk->store, &counts);
    walk->report->items = counts.items;
    return err == OK && counts.pages_damaged > 0 ? ERR_CORRUPT : err;
}

/* ERR_CORRUPT, ERR_IO: it needs a repair. */
static enum err in_place(struct walk *walk, const struct store_options *options, char why[static 256]) {
    enum err err = inspection_all(options->path, &walk->report->files);
    if (err == ERR_CORRUPT || err == ERR_IO) return err;
    err = store_open(&walk->store, options, why, 256);
    if (err != OK) return err;
    err = store_rolled_back(walk->store) ? ERR_CORRUPT : all_check(walk, why);
    store_damage(walk->store, &walk->report->files);
    store_close(walk->store);
    return err == OK && (walk->report->damaged > 0 || walk->report->files.count > 0) ? ERR_CORRUPT : err;
}

/* --- a damaged store --- */

static enum err pages_make(struct walk *walk) {
    struct block_codec *codec = block_codec_new();
    struct rebuild_source source = {.store = walk->store,
                                    .now_ms = clock_wall_ms(),
                                    .state_lost = walk->salvage->hurt[ROCKS_META],
                                    .block = codec ? block_new(codec) : NULL};
    const enum err err = source.block ? salvage_pages(walk->salvage, walk->store, rebuild_source_find, &source) : ERR_MEMORY;
    if (source.row.data) secret_wipe(source.row.data, source.row.capacity);
    buf_free(&source.row);
    buf_free(&source.entry);
    buf_free(&source.payload);
    block_free(source.block);
    block_codec_free(codec);
    return err != OK ? err : source.err;
}

static uint64_t fewer(uint64_t before, uint64_t now) { return before > now ? before - now : 0; }

/* True if the old store may have something that the new one lacks. */
static bool report_fill(struct walk *walk) {
    const struct salvage *salvage = walk->salvage;
    struct rebuild_report *report = walk->report;
    struct store_counts counts;
    uint64_t own_end = 0;
    store_counts(walk->store, &counts);
    if (store_log_end(walk->store, salvage->mark.own_node, &own_end) != OK) own_end = 0;
    const uint64_t entries = fewer(salvage->entries_before, counts.entries),
                   payloads = fewer(salvage->payloads_before, counts.payloads);
    if (entries + payloads > report->damaged) report->damaged = entries + payloads;
    report->bits_mended = salvage->bits_mended;
    report->items_remade = salvage->items_remade;
    report->items_lost = salvage->items_lost;
    report->ledger_rows_lost = salvage->hurt[ROCKS_META] ? salvage->ledger_rows_lost : 0;
    report->own_entries_lost = fewer(salvage->mark.own_seq, own_end);
    report->state_lost = salvage->hurt[ROCKS_META];
    report->recovers = report->state_lost || report->items_lost > 0 || report->own_entries_lost > 0;
    report->payloads_only = !report->recovers && !salvage->hurt[ROCKS_ENTRIES] && entries == 0;
    return !report->payloads_only || salvage->hurt[ROCKS_PAYLOADS] || salvage->hurt[ROCKS_PLACES] || payloads > 0;
}

static enum err copy_make(struct walk *walk, const char *from, const struct store_options *to, bool *lossy, char why[static 256]) {
    enum err err = salvage_copy(walk->salvage, from, to, why);
    if (err == OK) err = store_open(&walk->store, to, why, 256);
    if (err != OK) return err;
    snprintf(why, 256, "the lost pages cannot be made again");
    err = pages_make(walk);
    if (err == OK) err = all_check(walk, why);
    if (err == OK) *lossy = report_fill(walk);
    if (err == OK) why[0] = 0;
    if (err == OK) err = salvage_finish(walk->store);
    store_close(walk->store);
    return err;
}

/* The next free number within `folder`. */
static enum err aside_name(char out[static DIR_PATH_MAX], const char *folder) {
    struct file_numbers stores = {0};
    char name[24];
    enum err err = dir_make(folder);
    if (err == OK) err = file_numbers_list(&stores, folder, "", "");
    snprintf(name, sizeof name, "%llu", (unsigned long long)(stores.count > 0 ? stores.list[stores.count - 1] + 1 : 1));
    free(stores.list);
    return err == OK ? dir_path(out, folder, name) : err;
}

/* The new store is made where the old one is to lie, and the two then change places. */
static enum err repair(struct walk *walk, const char *dir, struct store_options *options, bool accept_loss, char why[static 256]) {
    const char *store = options->path;
    char folder[DIR_PATH_MAX], aside[DIR_PATH_MAX];
    bool lossy = true;
    snprintf(why, 256, "cannot make " DIR_STORE STORE_ASIDE_SUFFIX);
    enum err err = dir_path(folder, dir, DIR_STORE STORE_ASIDE_SUFFIX);
    if (err == OK) err = aside_name(aside, folder);
    if (err != OK) return err;
    options->path = aside;
    options->sync = false;
    err = copy_make(walk, store, options, &lossy, why);
    options->path = store;
    if (err == OK && walk->report->state_lost && !accept_loss) err = ERR_UNCONFIRMED;
    if (err == OK) err = backup_keep_ask(dir);
    if (err == OK && walk->report->recovers) err = dir_create(dir, DIR_RESTORED, bytes_of_text(BACKUP_TEXT), 0600);
    if (err == OK || err == ERR_EXISTS) err = folder_exchange(store, aside);
    const bool exchanged = err == OK;
    if (exchanged) err = folder_sync(folder);
    if (exchanged && err == OK) err = folder_sync(dir);
    const bool keep = exchanged && (lossy || err != OK);
    if (keep || folder_remove(aside) != OK) memcpy(walk->report->aside, aside, strlen(aside) + 1);
    (void)rmdir(folder); /* if it is empty */
    return err;
}

enum err rebuild_run(struct rebuild_report *out, const char *dir, const struct keyfile *keys, const struct rebuild_options *options,
                     char why[static 256]) {
    char path[DIR_PATH_MAX];
    struct store_options opening = {.path = path,
                                    .cache_bytes = 64u << 20,
                                    .sync = true,
                                    .read_only_rebuild = true,
                                    .upgrade = true,
                                    .now_ms = clock_wall_ms()};
    struct walk walk = {.report = out, .progress = options->progress, .told_ms = clock_monotonic_ms()};
    struct salvage salvage = {0};
    *out = (struct rebuild_report){0};
    enum err err = dir_path(path, dir, DIR_STORE);
    if (err != OK) return err;
    memcpy(opening.store_key, keys->store_key, sizeof opening.store_key);
    err = in_place(&walk, &opening, why);
    out->repaired = err == ERR_CORRUPT || err == ERR_IO;
    walk.salvage = &salvage;
    if (out->repaired) err = repair(&walk, dir, &opening, options->accept_loss, why);
    explicit_bzero(opening.store_key, sizeof opening.store_key);
    salvage_free(&salvage);
    buf_free(&walk.payload);
    return err;
}
