#include "node/engine/holdings/objects/object_shown.h"

#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/holdings/objects/old_warnings.h"
#include "node/engine/holdings/objects/ranks.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/share_verdicts.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/objects/stored.h"

#include <stdlib.h>
#include <string.h>

enum err object_share_check(struct engine *engine, struct object_view *out, struct item *original, const char **why) {
    struct entry held;
    bool verified;
    enum err err = share_read(&out->facts, original, out->item.text);
    *why = "it is not well formed";
    if (err != OK) return err;
    const struct agency *author = engine_agency(engine, out->facts.object.entry.agency_id);
    *why = "its author is not trusted here, so that nothing vouches for it";
    if (!author) return ERR_UNKNOWN_AUTHOR;
    struct share_way way = {out->head.agency_id, engine->agency_id, reshare_admitted(engine, out->head.agency_id, original),
                            out->head.arrived_ms};
    err = share_verify_once(engine, &out->facts, original, out->item.text, author, &way, why);
    if (err != OK) return err;
    /* The entry must also match the one stored at that number in the author's log. */
    buf_clear(&engine->scratch_entry);
    err =
        store_entry(engine->store, out->facts.object.entry.node_id, out->facts.object.entry.seq, &engine->scratch_entry, &verified);
    if (err == OK) err = entry_parse(&held, bytes_of_buf(&engine->scratch_entry));
    *why = "it contradicts its author's log";
    return err == OK && memcmp(held.id, out->facts.object.entry.id, HASH_BYTES) != 0 ? ERR_FORK : OK;
}

/* Replaces a share with the object inside. */
static enum err unwrap(struct engine *engine, struct object_view *out, const char **why) {
    struct item original;
    const enum err err = object_share_check(engine, out, &original, why);
    if (err != OK) return err;
    *why = "its author recalled it";
    if (reshare_was_recalled(engine, out->facts.object.entry.node_id, out->facts.object.entry.seq, out->facts.item_index))
        return ERR_REVOKED;
    *why = NULL;
    out->via = out->head.agency_id;
    out->author = out->facts.object.entry.agency_id;
    out->encoded = out->facts.encoded;
    out->item = original;
    return OK;
}

uint64_t object_written_ms(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint64_t unknown_ms) {
    struct stored_cache *cache = stored_cache_of(engine);
    struct buf text = {0};
    struct entry entry;
    bool verified;
    if (seq != 0 && cache->dated.seq == seq && cache->dated.rounds == cache->rounds &&
        memcmp(cache->dated.node_id, node_id, NODE_ID_BYTES) == 0)
        return cache->dated.time_ms;
    const bool known =
        store_entry(engine->store, node_id, seq, &text, &verified) == OK && entry_parse(&entry, bytes_of_buf(&text)) == OK;
    buf_free(&text);
    if (!known) return unknown_ms;
    memcpy(cache->dated.node_id, node_id, NODE_ID_BYTES);
    cache->dated.seq = seq;
    cache->dated.rounds = cache->rounds;
    cache->dated.time_ms = entry.time_ms;
    return entry.time_ms;
}

uint64_t object_date_ms(const struct item *item) {
    struct share_facts share;
    struct item object;
    const bool passes_on = bytes_equal_text(item->type, SHARE_TYPE) && share_read(&share, &object, item->text) == OK;
    return passes_on ? share.object.entry.time_ms : item->modified_ms;
}

struct version object_version(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item,
                              const struct share_facts *share) {
    struct version version = {.modified_ms = item->modified_ms, .tlp = item->tlp, .passed_on = share != NULL};
    memcpy(version.node_id, share ? share->object.entry.node_id : head->node_id, NODE_ID_BYTES);
    version.seq = share ? share->object.entry.seq : head->seq;
    version.index = share ? share->item_index : head->item_first + (uint32_t)(cursor - head->cursor);
    const struct rank rank = ranks_stated(head, share);
    version.written_ms = rank.seq != 0 ? rank.written_ms
                         : share       ? share->object.entry.time_ms
                                       : object_written_ms(engine, head->node_id, head->seq, head->arrived_ms);
    return version;
}

/* ERR_REVOKED: it has ended. Any other error: its ends cannot be read. */
static enum err end_look(struct engine *engine, const uint8_t *author, const struct arrived *object,
                         const struct share_facts *share) {
    const struct ends ends = ends_of(engine, (struct object_name){author, object->item->id});
    if (ends.count == 0) return ends.err;
    const struct version version = object_version(engine, object->head, object->cursor, object->item, share);
    return standing_ended(ends, &version) ? ERR_REVOKED : OK;
}

bool object_ended(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item) {
    struct page_head own = *head;
    kept_head(engine, &own, item);
    return end_look(engine, own.agency_id, &(struct arrived){head, cursor, item}, NULL) != OK;
}

enum err object_view_of(struct engine *engine, struct object_view *out, const struct page_head *head, uint64_t cursor,
                        struct bytes encoded, const char **why) {
    *why = NULL;
    out->head = *head;
    out->cursor = cursor;
    out->author = out->head.agency_id;
    out->via = NULL;
    out->verdict = (struct object_verdict){0};
    out->encoded = encoded;
    if (revocation_hides(engine, head->node_id, head->seq)) return ERR_REVOKED;
    if (owed_is_copy(engine, cursor)) return ERR_EXISTS;
    enum err err = item_decode(&out->item, encoded);
    if (err == OK) kept_head(engine, &out->head, &out->item);
    if (err == OK && bytes_equal_text(out->item.type, SHARE_TYPE)) err = unwrap(engine, out, why);
    if (err != OK) return err;
    err = end_look(engine, out->author, &(struct arrived){&out->head, cursor, &out->item}, out->via ? &out->facts : NULL);
    if (err == ERR_REVOKED) *why = "it has ended";
    return err;
}

enum err object_view_at(struct engine *engine, struct object_view *out, uint64_t cursor) {
    const char *why;
    struct page page;
    struct bytes encoded = {0};
    enum err err = store_page_at(engine->store, cursor, &page);
    if (err != OK) return err;
    struct cursor walk = cursor_of(page.plain);
    for (uint64_t at = page.head.cursor; at <= cursor; at++)
        if (!block_frame_next(&walk, &encoded)) return ERR_CORRUPT;
    return object_view_of(engine, out, &page.head, cursor, encoded, &why);
}

enum err object_view_newest(struct engine *engine, struct object_view *out, struct bytes id, const uint8_t *author) {
    return object_view_newest_for(engine, out, id, author, NULL);
}

bool object_shown(struct engine *engine, const struct principal *principal, const struct object_view *view) {
    if (principal->role == BY_LOGIN) return true;
    const struct secrecy secrecy = object_secrecy(engine, view);
    return secrecy_shown(engine, principal, &secrecy);
}

enum err object_view_newest_for(struct engine *engine, struct object_view *out, struct bytes id, const uint8_t *author,
                                const struct principal *principal) {
    const struct stored_versions stored = stored_versions(engine, id);
    const struct stored_version *best = NULL;
    if (stored.err != OK) return stored.err;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (!each->shown || (author && memcmp(each->author, author, AGENCY_ID_BYTES) != 0)) continue;
        if (principal && (object_view_at(engine, out, each->cursor) != OK || !object_shown(engine, principal, out))) continue;
        if (best && memcmp(each->author, best->author, AGENCY_ID_BYTES) != 0) return ERR_EXISTS;
        if (!best || !best->current) best = each;
    }
    return best ? object_view_at(engine, out, best->cursor) : ERR_NOT_FOUND;
}

struct secrecy object_secrecy(struct engine *engine, const struct object_view *view) {
    const struct permit *grant = view->via && view->facts.permitted ? &view->facts.grant : NULL;
    struct secrecy secrecy = secrecy_of_item(engine, &view->item, view->author, grant);
    secrecy.closed &= ~(old_warning_spared(engine, &view->item, view->cursor) << SECRECY_GETS_SHIFT);
    return secrecy;
}

struct secrecy object_secrecy_of_id(struct engine *engine, struct bytes id, const uint8_t author[static AGENCY_ID_BYTES]) {
    struct object_view view;
    struct secrecy secrecy = {0};
    uint64_t *cursors = NULL;
    size_t count = 0;
    const enum err err = store_find_id_all(engine->store, id, &cursors, &count);
    for (size_t i = 0; err == OK && i < count; i++)
        if (object_view_at(engine, &view, cursors[i]) == OK && bytes_equal(view.item.id, id) &&
            memcmp(view.author, author, AGENCY_ID_BYTES) == 0)
            secrecy_join(&secrecy, object_secrecy(engine, &view));
    free(cursors);
    return err == OK ? secrecy : secrecy_unknown();
}
