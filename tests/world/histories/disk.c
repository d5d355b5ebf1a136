/* A disk that cannot be read for a while; and whether what a node has derived from its objects equals what it builds from nothing.
   The store's functions for pages and index are wrapped. */
#include "node/store/store_private.h"
#include "tests/world/histories/run.h"

#include <string.h>

#define MENDING_MS (65 * SECOND) /* a node tries twice in this time what it could not read */

static enum how harms[WORLD_NODES_MAX]; /* HOW_PLAIN: none */

static enum how harm_now(void) {
    return world_here && world_here->running ? harms[world_here->running - world_here->nodes] : HOW_PLAIN;
}

static bool harmed(const struct page_head *head) { return harm_now() == HOW_PAGES || (harm_now() == HOW_SOME && head->cursor % 2); }

enum err __real_pages_from(struct pages *pages, uint64_t cursor, struct page *out);
enum err __real_pages_at(struct pages *pages, uint64_t cursor, struct page *out);
enum err __real_pages_head_from(struct pages *pages, uint64_t cursor, struct page_head *out);
enum err __real_index_find(struct index *index, uint64_t hash, uint64_t *cursors, size_t max, size_t *count);
enum err __real_index_find_observable(struct index *index, struct observable value, uint64_t *cursors, size_t max, size_t *count);
typeof(__real_pages_from) __wrap_pages_from, __wrap_pages_at;
typeof(__real_pages_head_from) __wrap_pages_head_from;
typeof(__real_index_find) __wrap_index_find;
typeof(__real_index_find_observable) __wrap_index_find_observable;

static enum err page_read(enum err err, struct page *page) {
    if (err != OK || !harmed(&page->head)) return err;
    *page = (struct page){0};
    return ERR_IO;
}

enum err __wrap_pages_from(struct pages *pages, uint64_t cursor, struct page *out) {
    return page_read(__real_pages_from(pages, cursor, out), out);
}

enum err __wrap_pages_at(struct pages *pages, uint64_t cursor, struct page *out) {
    return page_read(__real_pages_at(pages, cursor, out), out);
}

enum err __wrap_pages_head_from(struct pages *pages, uint64_t cursor, struct page_head *out) {
    const enum err err = __real_pages_head_from(pages, cursor, out);
    return err == OK && harmed(out) ? ERR_IO : err;
}

enum err __wrap_index_find(struct index *index, uint64_t hash, uint64_t *cursors, size_t max, size_t *count) {
    *count = 0;
    return harm_now() == HOW_INDEX ? ERR_IO : __real_index_find(index, hash, cursors, max, count);
}

enum err __wrap_index_find_observable(struct index *index, struct observable value, uint64_t *cursors, size_t max, size_t *count) {
    *count = 0;
    return harm_now() == HOW_INDEX ? ERR_IO : __real_index_find_observable(index, value, cursors, max, count);
}

/* --- the steps --- */

bool disk_harmed(const struct run *run, unsigned slot) {
    return run->places[slot].used && harms[run->places[slot].node] != HOW_PLAIN;
}

bool step_unreadable(struct run *run, const struct step *step) {
    if (!HAS(run->model.living, step->slot) || disk_harmed(run, step->slot)) return false;
    harms[run->places[step->slot].node] = (enum how)step->how;
    return true;
}

bool step_mend(struct run *run, const struct step *step) {
    if (!disk_harmed(run, step->slot)) return false;
    harms[run->places[step->slot].node] = HOW_PLAIN;
    run->mended_ms = run->world->now_ms + MENDING_MS;
    return true;
}

/* --- derived structures --- */

static void answer_add(struct run *run, unsigned slot, const char *line, struct buf *out) {
    int code = mesh_look(run, slot, line);
    buf_put_format(out, "%s -> %d\n", line, code);
    buf_put_text(out, world_said(run->world));
}

/* They come from the indexes of ids and values, the versions' cache, the claims and the blocklists. */
static void answers_get(struct run *run, unsigned slot, struct buf *out) {
    char line[100];
    answer_add(run, slot, "export list --tlp-max red", out);
    for (unsigned object = 0; object < OBJECTS; object++) {
        for (unsigned value = 0; value < run->model.objects[object].count; value++) {
            (void)snprintf(line, sizeof line, "search %s --json", value_text(object, value));
            answer_add(run, slot, line, out);
        }
        (void)snprintf(line, sizeof line, "get %s", run->ids[object]);
        if (run->ids[object][0]) answer_add(run, slot, line, out);
    }
    buf_put_u8(out, 0);
}

void derived_check(struct run *run, unsigned slot) {
    struct buf before = {0}, after = {0};
    size_t same = 0;
    answers_get(run, slot, &before);
    world_stop(run->world, run->places[slot].node);
    mesh_must(run, slot, "rebuild");
    mesh_start(run, slot);
    answers_get(run, slot, &after);
    while (before.data[same] && before.data[same] == after.data[same]) same++;
    size_t from = same > 60 ? same - 60 : 0;
    if (before.data[same] != after.data[same])
        run_fault(run, FAULT_DERIVED, "%s says %.100s; after a rebuild, %.100s", slot_names[slot], before.data + from,
                  after.data + from);
    buf_free(&before);
    buf_free(&after);
    exits_check(run, slot);
}
