#include "tests/world/unreadable/unreadable.h"

#include "node/engine/holdings/objects/follow.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/store_private.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

struct disk disk = {.node = A};

static struct engine *engine_harmed(void) { return world_here->nodes[disk.node].engine; }
static const struct store *store_harmed(void) { return engine_harmed() ? engine_harmed()->store : NULL; }

static bool page_harmed(const struct pages *pages, const struct page_head *head) {
    return disk.harm != NO_HARM && disk.harm != INDEX && store_harmed() && store_harmed()->pages == pages &&
           head->cursor <= disk.last && head->cursor + head->item_count > disk.first;
}

enum err __real_pages_from(struct pages *pages, uint64_t cursor, struct page *out);
enum err __real_pages_head_from(struct pages *pages, uint64_t cursor, struct page_head *out);
enum err __real_index_find(struct index *index, uint64_t hash, uint64_t *cursors, size_t max, size_t *count);
enum err __real_index_find_observable(struct index *index, struct observable value, uint64_t *cursors, size_t max, size_t *count);
typeof(__real_pages_from) __wrap_pages_from, __wrap_pages_at;
typeof(__real_pages_head_from) __wrap_pages_head_from;
typeof(__real_index_find) __wrap_index_find;
typeof(__real_index_find_observable) __wrap_index_find_observable;

enum err __wrap_pages_from(struct pages *pages, uint64_t cursor, struct page *out) {
    const enum err err = __real_pages_from(pages, cursor, out);
    if (err == OK && store_harmed() && store_harmed()->pages == pages) disk.work += 1 + out->plain.size / 4096;
    if (err != OK || !page_harmed(pages, &out->head)) return err;
    if (disk.harm != PAGE_SEAL) out->head.item_count = 0;
    return disk.harm == PAGE_IO ? ERR_IO : ERR_CORRUPT;
}

enum err __wrap_pages_at(struct pages *pages, uint64_t cursor, struct page *out) {
    const enum err err = __wrap_pages_from(pages, cursor, out);
    return out->head.item_count > 0 && out->head.cursor > cursor ? ERR_NOT_FOUND : err;
}

enum err __wrap_pages_head_from(struct pages *pages, uint64_t cursor, struct page_head *out) {
    const enum err err = __real_pages_head_from(pages, cursor, out);
    if (err != OK || disk.harm == PAGE_SEAL || !page_harmed(pages, out)) return err;
    return disk.harm == PAGE_IO ? ERR_IO : ERR_CORRUPT;
}

static enum err index_found(const struct index *index, enum err err, size_t *count) {
    if (!store_harmed() || store_harmed()->index != index) return err;
    disk.work += 1 + *count;
    if (disk.harm == INDEX) *count = 0;
    return disk.harm == INDEX ? ERR_CORRUPT : err;
}

enum err __wrap_index_find(struct index *index, uint64_t hash, uint64_t *cursors, size_t max, size_t *count) {
    return index_found(index, __real_index_find(index, hash, cursors, max, count), count);
}

enum err __wrap_index_find_observable(struct index *index, struct observable value, uint64_t *cursors, size_t max, size_t *count) {
    return index_found(index, __real_index_find_observable(index, value, cursors, max, count), count);
}

void harm(enum harm how, const char *name) {
    struct found found = {0};
    disk.harm = NO_HARM;
    assert_int_equal(found_add(&found, engine_harmed(), (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(name)}), OK);
    assert_true(found.count > 0);
    disk.first = disk.last = found.cursors[found.count - 1];
    disk.harm = how;
    found_free(&found);
}

void mend(struct world *world) {
    disk.harm = NO_HARM;
    world_run(world, 2ull * FOLLOW_RETRY_MS + 10 * SECOND);
}
