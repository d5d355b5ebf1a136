/* An older version never becomes current again. Say A publishes versions 1 and 2 of an indicator, because version 1 was wrong, and
   then version 2 expires or is recalled. B still stores version 1, and would now block by it. So whenever the current version
   leaves its page, the versions before it get an end. Only the author can say that they are to stay (ending_notice). */
#include "gossip/statements/share.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/ends/secondhand.h"
#include "node/engine/base/runtime/list_rows.h"
#include "gossip/statements/alert.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/table/generate.h"

#include <string.h>

/* --- the end of the older versions --- */

/* Version 2 has expired. Its author may publish it again with a later expiry, and a sibling's clock may not have reached the expiry
   yet. So the end stops just before version 2 itself. */
static void older_expire(struct engine *engine, struct store_batch *batch, struct object_name name, const struct version *last) {
    struct end end = ends_now(engine, name, END_EXPIRED, last->modified_ms);
    end.written_ms = last->written_ms > 0 ? last->written_ms - 1 : 0;
    if (end.at_ms < last->written_ms) end.at_ms = last->written_ms;
    ending_put(engine, batch, name, &end, ending_because("expired"));
}

/* Returns the end that hides the versions before `last`: those with an earlier `modified`, and some with the same one.

   Say A publishes a version as TLP:GREEN, and then with the same `modified` as TLP:AMBER. When the AMBER one is removed, the GREEN
   one has to end. A second AMBER one is the same version, sent once more, and stays. */
static struct end end_before(struct engine *engine, struct object_name name, const struct version *last) {
    struct end end = ends_now(engine, name, END_IMPLIED, last->modified_ms - 1);
    const struct stored_versions stored = stored_versions(engine, name.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        const struct version *version = &each->version;
        if (!stored_shown_of(each, name.author) || version->modified_ms != last->modified_ms || version->tlp == last->tlp) continue;
        if (end.modified_ms != last->modified_ms || version->written_ms > end.written_ms) end.written_ms = version->written_ms;
        end.modified_ms = last->modified_ms;
    }
    /* The versions cannot be read, so the end itself has to tell them apart. */
    if (stored.err != OK && last->written_ms > 0) {
        end.modified_ms = last->modified_ms;
        end.written_ms = last->written_ms - 1;
        end.spared = last->tlp;
    }
    return end;
}

/* A consumer may have got version 1, and never have seen version 2. So it is told of each version that the end hides. */
static void consumers_tell(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                           enum tombstone_cause cause) {
    const struct ends only_this = {.list = end, .count = 1, .err = OK};
    const struct stored_versions stored = stored_versions(engine, name.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (stored_shown_of(each, name.author) && standing_ended(only_this, &each->version))
            tombstones_hidden(engine, batch, each->cursor, cause);
}

/* Version 2 was recalled or erased. The node that wrote it recalls the older ones too. Every other node only hides them, because
   the author's notice may yet say that they are to stay. */
static void older_withdraw(struct engine *engine, struct store_batch *batch, struct object_name name,
                           const struct stored_version *last, enum tombstone_cause cause) {
    const struct ending_reason reason = ending_because("a later version was withdrawn");
    const bool ours = author_is_ours(engine, name.author);
    struct end end = end_before(engine, name, &last->version);
    const uint64_t now_ms = end.at_ms;
    /* A recall may arrive days late. What its author has published since is new, so the end has the recall's date. */
    if (cause == TOMBSTONE_RECALL)
        end.at_ms = last->version.passed_on ? last->version.written_ms + 1 : ending_of(engine)->recall_written_ms;
    if (!standing_in_force(ends_of(engine, name), &end)) return; /* the notice has come first */
    if (ours && memcmp(last->node_id, engine->node_id, NODE_ID_BYTES) == 0) {
        end.kind = END_RECALLED;
        end.at_ms = now_ms;
    }
    consumers_tell(engine, batch, name, &end, cause);
    ending_put(engine, batch, name, &end, reason);
    /* Say A1 wrote versions 1 and 2 and was lost, and A2 recalls version 2 in its name. Such a recall has no notice, and A1 will
       never recall version 1. So a reader need not wait: a job removes what ending_orphaned finds. */
    if (ending_of(engine)->recall_for_lost && !ours) ending_again(engine, batch, name, end.kind, reason);
}

/* --- is there an older version? --- */

static bool is_first_version(const struct item *item) {
    uint8_t created[40], modified[40];
    return bytes_equal(jsonpick_string(item->text, "created", created, sizeof created),
                       jsonpick_string(item->text, "modified", modified, sizeof modified));
}

bool ending_older_elsewhere(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                            const uint8_t node_id[static NODE_ID_BYTES], const struct item *item) {
    const struct agency *author = engine_agency(engine, agency_id);
    bool has_other_node = false;
    for (size_t i = 0; author && i < author->node_count && !has_other_node; i++) {
        const struct agency_node *node = &author->nodes[i];
        if (memcmp(node->id, node_id, NODE_ID_BYTES) == 0 || memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        has_other_node = !node->revoked;
    }
    return has_other_node && !list_set(kept_list(item)) && !is_first_version(item) && !generate_made(agency_id, item);
}

/* Say A1 has published version 1 and A2 version 2, and B gets version 2 and its recall first. B stores no older version, but one is
   on its way, and has to find an end. */
static bool older_may_come(struct engine *engine, const struct arrived *object) {
    const struct page_head *head = object->head;
    return ending_older_elsewhere(engine, head->agency_id, head->node_id, object->item) &&
           !revocation_hides(engine, head->node_id, head->seq) && !object_ended(engine, head, object->cursor, object->item);
}

/* Notes the cursors of the versions that `current` has covered so far. False: there is none. */
static bool uncovered_note(struct ending *ending, struct stored_versions stored, const struct stored_version *current) {
    const size_t before = ending->uncovered.size;
    for (const struct stored_version *other = stored.list; other < stored.list + stored.count; other++)
        if (other != current && stored_shown_of(other, current->author)) buf_put_u64(&ending->uncovered, other->cursor);
    return ending->uncovered.size > before;
}

/* --- a version leaves its page --- */

/* `item` is the object itself; `share` is set if a partner has passed it on. */
static void version_leaves(struct engine *engine, struct store_batch *batch, const struct arrived *object, const struct item *item,
                           const struct share_facts *share, enum tombstone_cause cause) {
    const struct stored_versions stored = stored_rivals(engine, item->id);
    const struct stored_version *found = stored_at(stored, item->modified_ms, object->cursor);
    const bool current = found && found->current, unreadable = stored.err != OK;
    const bool older_stored = current && uncovered_note(ending_of(engine), stored, found);
    if (store_carried(object->head->node_id)) return; /* behind a one-way link, its inventory alone says which version is here */
    const bool older_awaited = (current || stored.count == 0) && !share && older_may_come(engine, object);
    if (!older_stored && !older_awaited && !unreadable) return;
    ending_of(engine)->fence_due |= unreadable; /* consumers cannot be told which versions end, so they start over */

    struct stored_version last = {.version = object_version(engine, object->head, object->cursor, item, share)};
    memcpy(last.author, share ? share->object.entry.agency_id : object->head->agency_id, AGENCY_ID_BYTES);
    memcpy(last.node_id, object->head->node_id, NODE_ID_BYTES);
    const struct object_name name = {.author = last.author, .id = item->id};
    const bool may_be_forged = share && unreadable; /* a share that could not be judged must not end its author's versions */
    /* Each list is meant for its own recipients, so its version of a value does not replace those of other lists. */
    const bool replaces_none = item->modified_ms == 0 || generate_made(last.author, item);
    if (cause == TOMBSTONE_EXPIRY || cause == TOMBSTONE_RETENTION)
        older_expire(engine, batch, name, &last.version);
    else if (!may_be_forged && !replaces_none)
        older_withdraw(engine, batch, name, &last, cause);
}

/* Does an alert that is still in force have the file too? */
static bool is_wanted(struct engine *engine, struct object_name file) {
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view view;
    bool wanted = false;
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, file.id});
    while (!wanted && walk_next(&walk, &view))
        wanted = bytes_equal_text(view.item.type, ALERT_TYPE) && memcmp(view.author, file.author, AGENCY_ID_BYTES) == 0 &&
                 !lifetime_over_here(engine, &view.head, &view.item, engine_wall_ms(engine));
    walk_leave(&walk);
    return wanted;
}

static void part_expire(struct engine *engine, struct store_batch *batch, struct object_name name) {
    const struct end end = ending_upto(engine, name, END_EXPIRED, END_ALL);
    ending_put(engine, batch, name, &end, ending_because("its alert has expired"));
}

/* An alert's photographs have no date of their own. Each node ends them when the alert expires there. */
static void files_expire(struct engine *engine, struct store_batch *batch, const uint8_t *author, const struct item *alert) {
    SCOPED struct buf files = {0}, parts = {0};
    struct object_view view;
    uint32_t count = about_alert_files(&files, alert);
    for (struct pack_reader ids = pack_reader_of(bytes_of_buf(&files)); count > 0 && !files.failed; count--) {
        const struct object_name file = {author, pack_read_str(&ids)};
        if (is_wanted(engine, file) || object_view_newest(engine, &view, file.id, author) != OK) continue;
        buf_clear(&parts);
        uint32_t left = file_object_parts(&parts, &view.item);
        for (struct pack_reader each = pack_reader_of(bytes_of_buf(&parts)); left > 0 && !parts.failed; left--)
            part_expire(engine, batch, (struct object_name){author, pack_read_str(&each)});
        part_expire(engine, batch, file);
    }
    if (files.failed || parts.failed) engine_fail(engine, "out of memory for an alert's files");
}

void ending_follows(struct engine *engine, struct store_batch *batch, const struct arrived *object, enum tombstone_cause cause) {
    const struct ending *ending = ending_of(engine);
    const bool passed_on = bytes_equal_text(object->item->type, SHARE_TYPE);
    struct share_facts share;
    struct item inside;
    if ((ending->recall_for_lost || ending->recall_written_ms != 0) && !statement_is(object->item->type))
        ending_lost_renew(engine, batch, object);
    if (passed_on && share_read(&share, &inside, object->item->text) != OK) return;
    if (passed_on) secondhand_leaves(engine, batch, &share, inside.id, object->cursor);
    /* Without a recall that is being carried out, the item has only moved to a replacement block, or has an end already. */
    if (cause == TOMBSTONE_RECALL && ending->recall_written_ms == 0 && !store_carried(object->head->node_id)) return;
    const struct item *item = passed_on ? &inside : object->item;
    if (!statement_is(item->type)) version_leaves(engine, batch, object, item, passed_on ? &share : NULL, cause);
    if (!passed_on && (cause == TOMBSTONE_EXPIRY || cause == TOMBSTONE_RETENTION))
        files_expire(engine, batch, object->head->agency_id, item);
}

/* Say B has version 1 from A, and version 2 as C passed it on. A recalls version 2. Version 1 ends too, unless A has published it
   after version 2. */
void ending_follows_share(struct engine *engine, struct store_batch *batch, struct bytes id, const struct stored_version *last) {
    const struct stored_version *current = stored_current(stored_rivals(engine, id), last->author);
    if (!current || current->version.modified_ms > last->version.modified_ms) return;
    if (current->version.written_ms <= last->version.written_ms)
        older_withdraw(engine, batch, (struct object_name){last->author, id}, last, TOMBSTONE_RECALL);
}

/* --- the author lets the older versions stay --- */

static bool older_are_hidden(struct ends ends) {
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        if (end->kind == END_IMPLIED && standing_in_force(ends, end)) return true;
    return ends.err != OK;
}

/* Say A recalls version 2 alone, or version 2 leaves its list. The RECALL entry does not tell that, so B may have hidden version 1.
   The notice does: END_ALONE lifts that end, or keeps it from being made. Consumers that were told of it have to start over. */
void ending_notice(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                   const struct recall_notice *notice) {
    struct pack_reader ids = pack_reader_of(notice->ids.values);
    const enum recall_ground ground = recall_ground_of(notice->reason);
    if (notice->cause != RECALL_BY_AUTHOR || (ground != GROUND_SINGLE && ground != GROUND_LEFT_LIST)) return;
    const struct end alone = {.kind = END_ALONE, .at_ms = object_written_ms(engine, head->node_id, head->seq, head->arrived_ms)};
    for (uint32_t i = 0; i < notice->ids.count; i++) {
        const struct object_name name = {head->agency_id, pack_read_str(&ids)};
        uint64_t cursor;
        const bool stored = store_find_id(engine->store, name.id, &cursor, 1) > 0,
                   implied = older_are_hidden(ends_of(engine, name));
        if (!stored && !implied) continue;
        ending_of(engine)->fence_due |= stored && implied;
        ends_add(engine, batch, name, &alone);
    }
}
