#include "node/store/store_private.h"

#include <stdio.h>
#include <stdlib.h>

void store_damage(struct store *store, struct damage *out) { rocks_damage(&store->rocks, out); }

uint64_t store_read_errors(struct store *store) { return rocks_read_errors(&store->rocks); }

void store_inspected(struct store *store, const struct damage *found, uint64_t errors_before) {
    struct damage known, now = *found;
    rocks_damage(&store->rocks, &known);
    for (size_t i = 0; i < known.count; i++) {
        const struct damage_file *file = &known.files[i];
        /* An inspection cannot check tags, and may have passed a file before a read failed in it. */
        const bool open = file->kind == DAMAGE_RECORD || (known.errors > errors_before && !damage_in(found, file->family));
        if (open) damage_add(&now, file->family, file->name, file->kind);
    }
    now.errors = known.errors + found->errors;
    rocks_damage_set(&store->rocks, &now);
}

/* --- mending --- */

bool store_mendable(const struct damage *found) {
    for (enum rocks_family family = 0; family < ROCKS_FAMILY_COUNT; family++)
        if (family != ROCKS_INDEX && family != ROCKS_DEFAULT && damage_in(found, family)) return false;
    return found->count > 0;
}

/* RocksDB cannot drop its default family, and deletes a table of it only when no older one is left. */
static enum err summaries_drop(struct store *store) {
    for (uint64_t deleted = 0;;) {
        struct manifest list;
        const struct manifest_table *oldest = NULL;
        char name[FILE_NAME_BYTES];
        enum err err = manifest_read(&list, store->path, &store->mark);
        for (const struct manifest_table *table = list.tables; err == OK && table < list.tables + list.count; table++)
            if (table->family == ROCKS_DEFAULT &&
                (!oldest || table->level > oldest->level || (table->level == oldest->level && table->number < oldest->number)))
                oldest = table;
        const uint64_t number = oldest ? oldest->number : 0;
        manifest_free(&list);
        if (number == 0 || number == deleted) return number == 0 ? err : ERR_BUSY;
        rocksdb_delete_file(store->rocks.db, file_name_of(name, "/", number, TABLE_SUFFIX));
        deleted = number;
    }
}

enum err store_mend(struct store *store, const struct damage *found) {
    if (store->error != OK) return store->error;
    if (store->batches != NULL || eraser_busy(store->eraser)) return ERR_BUSY;
    enum err err = OK;
    pages_changed(store->pages);
    index_rest(store->index);
    if (damage_in(found, ROCKS_FAMILY_COUNT)) err = rocks_flush(&store->rocks, store->why);
    if (err == OK && damage_in(found, ROCKS_FAMILY_COUNT)) err = rocks_list_renew(&store->rocks, store->why);
    if (err == OK && damage_in(found, ROCKS_DEFAULT)) err = summaries_drop(store);
    if (err == OK && damage_in(found, ROCKS_INDEX)) err = store_index_rebuild(store, NULL, NULL);
    if (damage_in(found, ROCKS_DEFAULT) || damage_in(found, ROCKS_INDEX))
        store->stretches_changed = (struct stretch_range){0, UINT64_MAX};
    if (err != ERR_BUSY) store->error = err; /* half an index would answer "not found" */
    return err;
}

/* --- erasure --- */

bool store_has_aside(const struct store *store) {
    char folder[4200];
    struct file_numbers stores;
    snprintf(folder, sizeof folder, "%s" STORE_ASIDE_SUFFIX, store->path);
    const enum err err = file_numbers_list(&stores, folder, "", "");
    free(stores.list);
    return err != OK || stores.count > 0;
}

enum erase_obstacle store_erase_obstacle(struct store *store) {
    struct damage known;
    rocks_damage(&store->rocks, &known);
    return store_has_aside(store) ? ERASE_FILES_ASIDE : known.count > 0 ? ERASE_MET_DAMAGE : ERASE_NEEDS_ROOM;
}

/* --- the watermark --- */

bool store_rolled_back(const struct store *store) { return store->rolled_back; }

/* A log that was noted keeps its size for as long as it is needed, whatever the folder says now. */
static void logs_note(struct store *store, const struct manifest *list, const struct file_numbers *logs) {
    uint8_t *noted = store->mark.logs, now[sizeof store->mark.logs] = {0};
    uint64_t last = 0;
    size_t at = 0;
    for (size_t from = 0; from < sizeof now; from += 16) {
        if (get_be64(noted + from) == 0 || !manifest_log_needed(list, get_be64(noted + from))) continue;
        last = get_be64(noted + from);
        memcpy(now + at, noted + from, 16);
        at += 16;
    }
    for (size_t i = 0; i + 1 < logs->count && at < sizeof now; i++) {
        if (logs->list[i] <= last || !manifest_log_needed(list, logs->list[i])) continue;
        put_be64(now + at, logs->list[i]);
        put_be64(now + at + 8, manifest_log_bytes(store->path, logs->list[i]));
        at += 16;
    }
    char *error = NULL;
    rocksdb_flush_wal(store->rocks.db, 1, &error); /* the watermark is never ahead of the disk */
    if (error != NULL)
        store->error = rocks_err(error, store->why);
    else
        memcpy(noted, now, sizeof now);
}

bool store_logs_mark(struct store *store) {
    struct file_numbers logs;
    struct manifest list = {0};
    const bool news = file_numbers_list(&logs, store->path, "", LOG_SUFFIX) == OK && logs.count > 1 &&
                      logs.list[logs.count - 1] != store->newest_log && manifest_read(&list, store->path, &store->mark) == OK;
    if (news) {
        logs_note(store, &list, &logs);
        store->newest_log = logs.list[logs.count - 1];
    }
    manifest_free(&list);
    free(logs.list);
    return news;
}

uint64_t store_own_log(struct store *store, const uint8_t node_id[static NODE_ID_BYTES]) {
    if (memcmp(store->mark.own_node, node_id, NODE_ID_BYTES) != 0) store->mark.own_seq = 0;
    memcpy(store->mark.own_node, node_id, NODE_ID_BYTES);
    return store->mark.own_seq;
}
