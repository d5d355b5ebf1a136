#include "node/apps/victims/engine/constituents/links.h"

#include "crypto/secret.h"
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#define LINK_BYTES            32
#define POST_NUMBERS          9
#define POST_NUMBERS_RELEASED 7 /* of 0.7.0, whose `failed` stood for all contacts */

enum { LINK_OWNER, LINK_STAMP, LINK_UNTIL, LINK_NUMBERS };

/* --- posts --- */

static enum err post_load(void *context, const struct stored_row *row) {
    struct cursor in = cursor_of(row->value);
    const size_t count = row->value.size / sizeof(uint64_t);
    if (row->value.size % sizeof(uint64_t) != 0 || (count != POST_NUMBERS && count != POST_NUMBERS_RELEASED)) return ERR_CORRUPT;
    struct constituent_post *post = hashtable_put(context, sizeof *post, row->numbers[0]);
    if (!post) return ERR_MEMORY;
    uint64_t *const fields[POST_NUMBERS] = {&post->stamp, &post->contact, &post->unlinked, &post->node,  &post->mailed_ms,
                                            &post->owed,  &post->failed,  &post->pending,  &post->due_ms};
    for (size_t i = 0; i < count; i++) *fields[i] = cursor_u64(&in);
    if (count == POST_NUMBERS_RELEASED) post->owed |= post->failed;
    if (count == POST_NUMBERS_RELEASED) post->due_ms = post->mailed_ms;
    return OK;
}

enum err constituent_links_load(struct engine *engine) {
    constituent_links_of(engine)->reads_seen = UINT64_MAX;
    return rows_load(engine->store, ROW_RANGE(ROW_CONSTITUENT_MAIL), post_load, &constituent_links_of(engine)->posts);
}

void constituent_links_free(struct engine *engine) { hashtable_free(&constituent_links_of(engine)->posts); }

void constituent_post_put(struct store_batch *batch, const struct constituent_post *post) {
    const uint64_t numbers[POST_NUMBERS] = {post->stamp, post->contact, post->unlinked, post->node,  post->mailed_ms,
                                            post->owed,  post->failed,  post->pending,  post->due_ms};
    rows_put_numbers(batch, ROW_KEY(ROW_CONSTITUENT_MAIL, post->id), numbers, POST_NUMBERS);
}

/* Draws a new stamp if one is due. Another contact has had no mail today. */
static bool post_follow(struct constituent_post *post, struct engine *engine, const struct constituent *row) {
    const uint64_t contact = store_id_mark(engine->store, row->contact);
    const uint64_t node = store_id_mark(engine->store, bytes_of(engine->node_id, NODE_ID_BYTES));
    const uint64_t unlinked = row->serial + row->unlinked;
    if (post->contact == contact && post->unlinked == unlinked && post->node == node) return false;
    *post = (struct constituent_post){.id = post->id,
                                      .stamp = random_u64(&engine->random),
                                      .contact = contact,
                                      .unlinked = unlinked,
                                      .node = node,
                                      .mailed_ms = post->contact == contact ? post->mailed_ms : 0,
                                      .due_ms = post->contact == contact && post->pending == 0 ? post->due_ms : 0,
                                      .owed = 1};
    return true;
}

static void posts_follow(struct engine *engine) {
    struct constituent_links *links = constituent_links_of(engine);
    if (links->reads_seen == constituents_watch_of(engine)->reads) return;
    links->reads_seen = constituents_watch_of(engine)->reads;
    if (links->posts.count == 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t slot = 0; slot < links->posts.capacity;) {
        struct constituent_post *post = hashtable_at(&links->posts, slot);
        const struct constituent *row = post ? constituent_find(engine, post->id) : NULL;
        if (row && post_follow(post, engine, row)) constituent_post_put(batch, post);
        if (post && !row) {
            rows_drop(batch, ROW_KEY(ROW_CONSTITUENT_MAIL, post->id));
            hashtable_remove(&links->posts, post);
        } else {
            slot++;
        }
    }
    store_commit(engine->store, batch, 0);
}

struct constituent_post *constituent_post_find(struct engine *engine, uint64_t id) {
    posts_follow(engine);
    return hashtable_find(&constituent_links_of(engine)->posts, id);
}

/* --- links --- */

/* One that was made while the clock was ahead does not last longer for that. */
static bool link_lasts(uint64_t until_ms, uint64_t now_ms) {
    return now_ms < until_ms && until_ms <= now_ms + (LINK_DAYS + 1) * DAY_MS;
}

static struct row_key link_key(uint8_t hash[static HASH_BYTES], const uint8_t secret[static LINK_BYTES], bool shown) {
    hash_of(hash, shown ? "comity-constituent-shown-link" : "comity-constituent-link", bytes_of(secret, LINK_BYTES),
            bytes_of(NULL, 0));
    return ROW_KEY(ROW_CONSTITUENT_LINK, hash);
}

static struct constituent_post *link_make(struct buf *url, uint8_t hash[static HASH_BYTES], struct engine *engine,
                                          struct store_batch *batch, const struct constituent *row, bool shown) {
    uint8_t secret[LINK_BYTES];
    char text[2 * LINK_BYTES + 1];
    struct constituent_post *post = hashtable_put(&constituent_links_of(engine)->posts, sizeof *post, row->id);
    if (!post) return NULL;
    (void)post_follow(post, engine, row);
    constituent_post_put(batch, post);
    random_bytes(&engine->random, secret, sizeof secret);
    const uint64_t numbers[LINK_NUMBERS] = {row->id, post->stamp, engine_wall_ms(engine) + LINK_DAYS * DAY_MS};
    rows_put_numbers(batch, link_key(hash, secret, shown), numbers, LINK_NUMBERS);
    hex_encode(text, bytes_of(secret, sizeof secret));
    buf_put_format(url, "%s/?link=%s", engine->settings.portal_url, text);
    secret_wipe(secret, sizeof secret);
    secret_wipe(text, sizeof text);
    return url->failed ? NULL : post;
}

struct constituent_post *constituent_link_make(struct buf *url, uint8_t hash[static HASH_BYTES], struct engine *engine,
                                               struct store_batch *batch, const struct constituent *row) {
    return link_make(url, hash, engine, batch, row, false);
}

enum err constituent_link_open(const struct constituent **out, bool *shown, struct engine *engine, struct bytes link) {
    uint8_t secret[LINK_BYTES];
    uint64_t numbers[LINK_NUMBERS] = {0};
    if (link.size != 2 * LINK_BYTES || !hex_decode(secret, sizeof secret, link)) return ERR_NOT_FOUND;
    for (int kind = 0; kind < 2 && numbers[LINK_UNTIL] == 0; kind++) {
        *shown = kind == 1;
        const enum err err =
            rows_get_numbers(engine->store, link_key((uint8_t[HASH_BYTES]){}, secret, *shown), numbers, LINK_NUMBERS, NULL);
        if (err != OK && err != ERR_NOT_FOUND) return err;
    }
    const struct constituent_post *post = constituent_post_find(engine, numbers[LINK_OWNER]);
    *out = constituent_find(engine, numbers[LINK_OWNER]);
    return *out && post && post->stamp == numbers[LINK_STAMP] && link_lasts(numbers[LINK_UNTIL], engine_wall_ms(engine))
               ? OK
               : ERR_NOT_FOUND;
}

enum err constituents_ask_link(struct engine *engine, struct client *client, const struct frame *frame) {
    SCOPED struct buf url = {0};
    enum err err;
    const struct constituent *row = constituent_asked(engine, client, ((const struct ask_named *)frame->record)->name, &err);
    if (!row) return err;
    if (!engine->settings.portal_url[0]) return server_refuse_as(client, ERR_DENIED, "constituent.no-page");
    struct store_batch *batch = store_batch_new(engine->store);
    err = link_make(&url, (uint8_t[HASH_BYTES]){}, engine, batch, row, true) ? OK : ERR_MEMORY;
    store_commit(engine->store, batch, 0);
    if (err == OK) engine_settle(engine); /* the link may be opened at once */
    if (err == OK)
        err = reply(client, frame, KEY("link", bytes_of_buf(&url)), KEY("until_ms", engine_wall_ms(engine) + LINK_DAYS * DAY_MS));
    return err;
}

/* --- expired links --- */

struct sweeping {
    struct store_batch *batch;
    uint64_t now_ms;
};

static bool link_sweep(void *context, const struct stored_row *row) {
    const struct sweeping *sweeping = context;
    if (row->value.size != LINK_NUMBERS * sizeof(uint64_t) ||
        !link_lasts(get_be64(row->value.data + LINK_UNTIL * sizeof(uint64_t)), sweeping->now_ms))
        rows_drop(sweeping->batch, row->key);
    return true;
}

void constituent_links_work(struct engine *engine) {
    struct constituent_links *links = constituent_links_of(engine);
    const bool any = links->posts.count > 0;
    posts_follow(engine);
    if (!any || engine_monotonic_ms(engine) < links->sweep_ms) return;
    struct sweeping sweeping = {store_batch_new(engine->store), engine_wall_ms(engine)};
    const enum err err = rows_each(engine->store, ROW_RANGE(ROW_CONSTITUENT_LINK), link_sweep, &sweeping);
    store_commit(engine->store, sweeping.batch, 0);
    links->sweep_ms = engine_monotonic_ms(engine) + (err == OK ? DAY_MS : HOUR_MS);
}
