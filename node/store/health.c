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
    if (damage_in(found, ROCKS_DEFAULT) || damage_in(found, ROCKS_INDEX)) store->stretch_changed = 1;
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

uint64_t store_own_log(struct store *store, const uint8_t node_id[static NODE_ID_BYTES]) {
    if (memcmp(store->mark.own_node, node_id, NODE_ID_BYTES) != 0) store->mark.own_seq = 0;
    memcpy(store->mark.own_node, node_id, NODE_ID_BYTES);
    return store->mark.own_seq;
}
