/* The file is a head and then chunks, each sealed: the head has RocksDB's number of the last change and a random salt, and is
   written last. A chunk is its size (4 bytes) and its bytes, bound to the salt and its number. Nothing is synced: a file that a
   power cut has torn fails like a damaged one. */
#include "node/store/handover.h"

#include "node/base/dir.h"
#include "node/formats/stix/particular_terms.h"
#include "node/store/store_private.h"

#include <fcntl.h>
#include <sodium.h>
#include <stdlib.h>
#include <unistd.h>

#define CHUNK_BYTES ((size_t)256 * 1024)
#define SALT_BYTES  16
#define HEAD_BYTES  (8 + SALT_BYTES)
#define TERMS_GROUP 1024
#define LAYOUT      2 /* of struct terms_head and struct term; it also tells the byte order */
/* A smaller store is read again in less time than the processes need to start. */
#define WORTH_CURSORS 10000
#define WORTH_BYTES   (2u << 20)

struct handover {
    const struct keyring *vault;
    int fd;
    bool writing, failed;
    uint8_t name[SALT_BYTES + 8]; /* the salt, and the number of the last chunk */
    off_t offset;                 /* of the next chunk */
    struct buf plain, sealed;
    size_t at; /* so many bytes of `plain` have been read */
};

static struct handover *handover_new(const struct store *store, int flags) {
    char path[DIR_PATH_MAX];
    const int fd = dir_path(path, store->path, HANDOVER_FILE) == OK ? open(path, flags | O_CLOEXEC | O_NOFOLLOW, 0600) : -1;
    struct handover *handover = fd >= 0 ? calloc(1, sizeof *handover) : NULL;
    if (handover) *handover = (struct handover){.vault = store->vault, .fd = fd, .offset = HEAD_BYTES + KEYRING_OVERHEAD_BYTES};
    if (!handover && fd >= 0) close(fd);
    return handover;
}

static void handover_free(struct store *store) {
    close(store->handover->fd);
    buf_free(&store->handover->plain);
    buf_free(&store->handover->sealed);
    free(store->handover);
    store->handover = NULL;
}

static bool file_remove(const struct store *store) {
    char path[DIR_PATH_MAX];
    return dir_path(path, store->path, HANDOVER_FILE) == OK && unlink(path) == 0;
}

void store_handover_drop(struct store *store) {
    if (!store->handover) return;
    if (store->handover->writing) (void)file_remove(store);
    handover_free(store);
}

static struct bytes name_next(struct handover *handover) {
    put_be64(handover->name + SALT_BYTES, get_be64(handover->name + SALT_BYTES) + 1);
    return bytes_of(handover->name, sizeof handover->name);
}

/* --- writing --- */

static void sealed_write(struct handover *handover, off_t offset) {
    const struct buf *sealed = &handover->sealed;
    handover->failed =
        handover->failed || sealed->failed || pwrite(handover->fd, sealed->data, sealed->size, offset) != (ssize_t)sealed->size;
}

static void chunk_write(struct handover *handover) {
    handover->failed |= handover->plain.failed;
    buf_clear(&handover->sealed);
    buf_put_u32(&handover->sealed, (uint32_t)handover->plain.size);
    keyring_seal(handover->vault, &handover->sealed, name_next(handover), bytes_of_buf(&handover->plain));
    sealed_write(handover, handover->offset);
    handover->offset += (off_t)handover->sealed.size;
    buf_clear(&handover->plain);
}

void handover_put(struct handover *handover, const void *data, size_t size) {
    for (size_t done = 0; done < size && !handover->failed;) {
        const size_t room = CHUNK_BYTES - handover->plain.size, part = size - done < room ? size - done : room;
        buf_put_raw(&handover->plain, (const uint8_t *)data + done, part);
        done += part;
        if (part == room) chunk_write(handover);
    }
}

/* --- reading --- */

/* Opens `size` bytes of text that stand at `offset`. */
static bool sealed_read(struct handover *handover, off_t offset, size_t size, struct bytes name) {
    buf_clear(&handover->sealed);
    buf_clear(&handover->plain);
    uint8_t *room = size <= CHUNK_BYTES ? buf_grow(&handover->sealed, size + KEYRING_OVERHEAD_BYTES) : NULL;
    return room && pread(handover->fd, room, handover->sealed.size, offset) == (ssize_t)handover->sealed.size &&
           keyring_unseal(handover->vault, &handover->plain, name, bytes_of_buf(&handover->sealed)) == OK;
}

static void chunk_read(struct handover *handover) {
    uint8_t size[4];
    handover->failed = pread(handover->fd, size, sizeof size, handover->offset) != sizeof size ||
                       !sealed_read(handover, handover->offset + (off_t)sizeof size, get_be32(size), name_next(handover));
    handover->offset += (off_t)(sizeof size + handover->sealed.size);
    handover->at = 0;
}

bool handover_get(struct handover *handover, void *out, size_t size) {
    for (size_t done = 0; done < size && !handover->failed;) {
        const size_t left = handover->plain.size - handover->at, part = size - done < left ? size - done : left;
        if (left == 0)
            chunk_read(handover);
        else
            memcpy((uint8_t *)out + done, handover->plain.data + handover->at, part);
        handover->at += part;
        done += part;
    }
    return !handover->failed;
}

void *handover_get_array(struct handover *handover, size_t count, size_t size) {
    void *array = handover->failed ? NULL : calloc(count > 0 ? count : 1, size);
    handover->failed |= !array;
    if (array && handover_get(handover, array, count * size)) return array;
    free(array);
    return NULL;
}

/* --- the table of new terms: a head, then groups, each behind its count; the last is empty --- */

struct terms_head {
    uint64_t layout, version;
    uint64_t mark, end; /* the terms of the items between these cursors follow */
    struct index_lengths lengths;
    uint64_t page_bytes;
};

struct terms_group {
    struct handover *handover;
    uint64_t end, count;
    struct term terms[TERMS_GROUP];
};

static void group_put(struct terms_group *group) {
    handover_put(group->handover, &group->count, sizeof group->count);
    handover_put(group->handover, group->terms, group->count * sizeof *group->terms);
    group->count = 0;
}

static bool term_put(void *context, struct term term) {
    struct terms_group *group = context;
    if (term.cursor < group->end) group->terms[group->count++] = term;
    if (group->count == TERMS_GROUP) group_put(group);
    return true;
}

static void terms_put(struct store *store) {
    struct terms_group group = {.handover = store->handover, .end = store_cursor_uncompleted(store)};
    const struct terms_head head = {LAYOUT,    particular_terms_version(),     index_mark(store->index),
                                    group.end, index_lengths_of(store->index), index_page_bytes(store->index)};
    handover_put(store->handover, &head, sizeof head);
    store->handover->failed |= !terms_each_sorted(index_table(store->index), term_put, &group);
    if (group.count > 0) group_put(&group);
    group_put(&group);
}

/* Returns the cursor up to which the index has all terms then. */
static uint64_t terms_take(struct store *store) {
    struct handover *handover = store->handover;
    struct terms_head head;
    SCOPED struct buf all = {0};
    const uint64_t mark = index_mark(store->index);
    bool good = handover_get(handover, &head, sizeof head) && head.layout == LAYOUT && head.version == particular_terms_version() &&
                head.mark == mark;
    for (uint64_t count = 1; good && count > 0;) {
        good = handover_get(handover, &count, sizeof count) && count <= TERMS_GROUP;
        uint8_t *room = good && count > 0 ? buf_grow(&all, count * sizeof(struct term)) : NULL;
        good = good && (count == 0 || (room && handover_get(handover, room, count * sizeof(struct term))));
    }
    if (good) index_pages_note(store->index, head.page_bytes);
    /* index_add takes all terms or, for want of memory, none. */
    good = good && index_add(store->index, (const void *)all.data, all.size / sizeof(struct term), &head.lengths, head.end) == OK;
    if (!good) store_handover_drop(store);
    return good ? head.end : mark;
}

/* --- the store's opening and closing --- */

void store_handover_take(struct store *store) {
    store->handover = handover_new(store, O_RDONLY);
    if (!file_remove(store)) store_handover_drop(store);
}

void store_handover_check(struct store *store) {
    struct handover *handover = store->handover;
    if (!handover) return;
    handover->vault = store->vault;
    if (store->rolled_back || !sealed_read(handover, 0, HEAD_BYTES, bytes_of_text(HANDOVER_FILE)) ||
        get_be64(handover->plain.data) != rocksdb_get_latest_sequence_number(store->rocks.db)) {
        store_handover_drop(store);
        return;
    }
    memcpy(handover->name, handover->plain.data + 8, SALT_BYTES);
    buf_clear(&handover->plain);
}

uint64_t store_handover_terms(struct store *store) { return store->handover ? terms_take(store) : index_mark(store->index); }

struct handover *store_handover_taken(struct store *store) {
    return store->handover;
}

static bool sound(struct store *store) {
    return store->error == OK && store->read_failures == 0 && store->pages_damaged == 0 && store_read_errors(store) == 0 &&
           committer_error(store->committer, store->why) == OK && index_error(store->index, NULL) == OK;
}

bool store_handover_pays(const struct store *store) {
    return store_cursor_next(store) > WORTH_CURSORS || index_page_bytes(store->index) > WORTH_BYTES;
}

struct handover *store_handover_begin(struct store *store) {
    store_handover_drop(store);
    store->handover = sound(store) ? handover_new(store, O_WRONLY | O_CREAT | O_TRUNC) : NULL;
    if (!store->handover) return NULL;
    store->handover->writing = true;
    randombytes_buf(store->handover->name, SALT_BYTES);
    terms_put(store);
    return store->handover;
}

void store_handover_end(struct store *store) {
    struct handover *handover = store->handover;
    uint8_t head[HEAD_BYTES];
    if (handover && handover->writing) {
        index_wait(store->index); /* an ingestion counts as a change */
        chunk_write(handover);
        put_be64(head, rocksdb_get_latest_sequence_number(store->rocks.db));
        memcpy(head + 8, handover->name, SALT_BYTES);
        buf_clear(&handover->sealed);
        keyring_seal(store->vault, &handover->sealed, bytes_of_text(HANDOVER_FILE), bytes_of(head, sizeof head));
        handover->failed |= !sound(store);
        sealed_write(handover, 0);
        if (!handover->failed) handover_free(store);
    }
    store_handover_drop(store);
}
