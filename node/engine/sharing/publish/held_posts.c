#include "node/engine/sharing/publish/held_posts.h"

#include "node/control/items_body.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>

#define WAIT_MS (30 * 60 * 1000ull) /* for each file: a browser may upload slowly */

static void held_free(struct held_post *held) {
    buf_free(&held->post);
    buf_free(&held->files);
    *held = (struct held_post){0};
}

static void expire(struct engine *engine, uint64_t now_ms) {
    for (struct held_post *held = held_posts_of(engine)->list; held < held_posts_of(engine)->list + HELD_POSTS_MAX; held++)
        if (held->id[0] && held->until_ms <= now_ms) held_free(held);
}

void held_posts_work(struct engine *engine) { expire(engine, engine_monotonic_ms(engine)); }

void held_posts_free(struct engine *engine) { expire(engine, UINT64_MAX); }

struct held_post *held_post_find(struct engine *engine, const struct publication *publication, struct bytes id) {
    for (struct held_post *held = held_posts_of(engine)->list; held < held_posts_of(engine)->list + HELD_POSTS_MAX; held++)
        if (held->id[0] && bytes_equal_text(id, held->id) && strcmp(held->by, publication->user.by) == 0) return held;
    return NULL;
}

static uint64_t file_mark(const struct engine *engine, struct bytes id) { return store_id_mark(engine->store, id) | 1; }

static bool is_complete(const struct held_post *held) {
    for (size_t i = 0; i < COMMENT_FILES_MAX; i++)
        if (held->awaited[i] != 0) return false;
    return true;
}

bool held_post_keep(struct engine *engine, struct publication *publication, const struct item *post,
                    const struct comment *comment) {
    struct held_post fresh = {.tlp = post->tlp,
                              .exception = publication->exception,
                              .until_ms = engine_monotonic_ms(engine) + WAIT_MS,
                              .post = publication->box,
                              .items = publication->box_items};
    for (size_t i = 0; i < comment->file_count; i++)
        if (!stored_current(stored_versions(engine, comment->files[i]), engine->agency_id) &&
            !outbox_has(engine, comment->files[i]))
            fresh.awaited[i] = file_mark(engine, comment->files[i]);
    if (is_complete(&fresh)) return false;
    /* An earlier try gives way, or else the post that has waited longest. */
    struct held_post *place = held_post_find(engine, publication, post->id), *all = held_posts_of(engine)->list;
    for (size_t i = 0, oldest = 0; !place; i++) {
        if (all[i].until_ms < all[oldest].until_ms) oldest = i;
        if (i + 1 == HELD_POSTS_MAX) place = &all[oldest];
    }
    held_free(place);
    snprintf(fresh.id, sizeof fresh.id, "%.*s", (int)post->id.size, (const char *)post->id.data);
    memcpy(fresh.by, publication->user.by, sizeof fresh.by);
    memcpy(fresh.group_id, publication->group_id, HASH_BYTES);
    *place = fresh;
    publication->box = (struct buf){0};
    publication->box_items = 0;
    return true;
}

/* Strikes the files among the items off the list. False: there is none, or an item has another label than the post. */
static bool files_strike(const struct engine *engine, struct held_post *held, struct bytes items) {
    uint64_t awaited[COMMENT_FILES_MAX];
    struct items_row row;
    struct item item;
    bool any = false;
    memcpy(awaited, held->awaited, sizeof awaited);
    for (struct cursor rest = cursor_of(items); rest.left > 0;) {
        if (!items_body_next(&row, &rest) || item_decode(&item, row.encoded) != OK || item.tlp != held->tlp) return false;
        for (size_t i = 0; i < COMMENT_FILES_MAX; i++) {
            if (awaited[i] != file_mark(engine, item.id)) continue;
            awaited[i] = 0;
            any = true;
        }
    }
    memcpy(held->awaited, awaited, sizeof awaited);
    return any;
}

enum err held_post_add(struct engine *engine, struct held_post *held, struct publication *publication) {
    size_t bytes = outbox_of(engine)->bytes + publication->box.size;
    for (size_t i = 0; i < HELD_POSTS_MAX; i++)
        bytes += held_posts_of(engine)->list[i].files.size + held_posts_of(engine)->list[i].post.size;
    if (bytes > OUTBOX_BYTES_MAX) return ERR_FULL;
    if (!files_strike(engine, held, bytes_of_buf(&publication->box))) return ERR_DENIED;
    buf_put(&held->files, bytes_of_buf(&publication->box));
    held->items += publication->box_items;
    held->until_ms = engine_monotonic_ms(engine) + WAIT_MS;
    buf_free(&publication->box);
    publication->box_items = 0;
    const bool complete = is_complete(held);
    if (complete) buf_put(&held->files, bytes_of_buf(&held->post)); /* last, so that a reader who sees it has the files */
    const enum err err = buf_result(&held->files);
    if (complete && err == OK) {
        publication->box = held->files;
        publication->box_items = held->items;
        publication->exception |= held->exception;
        held->files = (struct buf){0};
    }
    if (complete || err != OK) held_free(held);
    return err;
}
