#include "node/engine/sharing/publish/kept_follow.h"

#include "node/base/texts.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/commonplace.h"
#include "gossip/codec/schema_table.h"
#include "node/base/hashtable.h"
#include "node/engine/holdings/blocking/weak_labels.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/holdings/objects/old_warnings.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/sharing/publish/kept_out.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"

#include <sys/param.h>

#define PAUSE_MS    2000
#define WAIT_MS_MAX 60000
#define TURN_READ   2048 /* objects; but the parts of an event are raised in one turn, and so are its copies recalled */
#define OWNERS_MAX  4    /* a head, its rest, that rest's file, and the file's content */
#define IN_MISP     "extensions." MISP_EXTENSION "."
#define REASON      "its original was dropped, changed or restricted"

SCHEMA_OF(kept_change, kept_change, FIXED(author), STR(id, 1, ITEM_ID_BYTES_MAX), UINT(least, 0, TLP_RED), UINT(ended_ms),
          BOOL(here), BOOL(earlier_too), BOOL(spares));

struct following {
    struct engine *engine;
    struct kept_change change;
    struct store_batch *batch;
    struct kept_out out;
    uint64_t read;
    uint64_t after; /* the parts up to this cursor have been compared, and more are left; 0: none are */
    bool paused;    /* the next round goes on with them */
    bool any_label; /* the copy at hand stays under a weaker label than its original has */
    bool withholds; /* the parts are not raised, but noted among the weak labels */
};

static bool is_here(const struct engine *engine, const uint8_t *node_id) {
    return memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0;
}

static bool is_head(struct bytes id) { return bytes_equal_text(stixid_type(id), MISP_HEAD_TYPE); }

static uint64_t form_mark(const struct item *item) { return hashtable_hash(item->text) ^ item->tlp; }

/* --- noting --- */

static bool number_take(void *context, const struct stored_row *row) {
    struct kept_follow *follow = context;
    if (follow->next == 0) follow->done = row->numbers[0];
    follow->next = row->numbers[0] + 1;
    return true;
}

enum err kept_follow_load(struct engine *engine) {
    return rows_each(engine->store, ROW_RANGE(ROW_KEPT_CHANGE), number_take, kept_follow_of(engine));
}

void kept_follow_free(struct engine *engine) {
    publisher_drop(engine, &kept_follow_of(engine)->publication);
    buf_free(&kept_follow_of(engine)->raised);
    hashtable_free(&kept_follow_of(engine)->spared);
    hashtable_free(weak_labels_of(engine));
}

void kept_follow_note(struct engine *engine, struct store_batch *batch, const struct kept_change *change) {
    struct kept_follow *follow = kept_follow_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    SCOPED struct buf value = {0};
    if (schema_write(&value, kept_change_schema(), change) != OK) engine_fail(engine, "out of memory for a kept object's change");
    const uint64_t hash = hashtable_hash(bytes_of_buf(&value));
    if (follow->done == follow->next) follow->latest_ms = now_ms + WAIT_MS_MAX;
    follow->due_ms = MIN(now_ms + PAUSE_MS, follow->latest_ms);
    if (hash != follow->last) rows_put(batch, ROW_KEY(ROW_KEPT_CHANGE, follow->next++), bytes_of_buf(&value));
    follow->last = hash;
    engine_wake_at(engine, follow->due_ms);
}

/* A list's next edition changes only the list, unless it has MISP events. */
static bool is_followed(const struct engine *engine, const struct page_head *head, const struct item *item,
                        struct kept_change *out) {
    const struct list_id list = kept_list(item);
    if (!list_set(list) || !author_is_ours(engine, head->agency_id)) return false;
    *out = (struct kept_change){.id = item->id, .here = is_here(engine, head->node_id)};
    list_author(out->author, list);
    return own_list_is(list, engine->agency_id) || misp_archive_has(item);
}

void kept_follow_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct kept_change change;
    char head[MISP_ID_BYTES];
    if (versions_single(engine, object->item) || !is_followed(engine, object->head, object->item, &change)) return;
    if (change.here && hashtable_find(&kept_follow_of(engine)->spared, form_mark(object->item))) return;
    if (misp_archive_has(object->item)) {
        misp_id(head, MISP_HEAD, property_event(object->item->text, (uint8_t[UUID_CHARS]){0}));
        change.id = bytes_of_text(head);
    }
    kept_follow_note(engine, batch, &change);
}

void kept_follow_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct kept_change change;
    if (object->cause != TOMBSTONE_RECALL && object->cause != TOMBSTONE_ERASURE) return;
    if (!is_followed(engine, object->head, object->item, &change)) return;
    change.ended_ms = MAX(object_version(engine, object->head, object->cursor, object->item, NULL).written_ms, 1);
    kept_follow_note(engine, batch, &change);
}

/* --- parts --- */

enum err kept_follow_open(struct engine *engine, struct publication *publication, struct list_id list) {
    publication->list = list;
    publication->named = true;
    const enum err err = recipients_add(engine, publication, 0, NULL);
    recipients_close(engine, publication);
    publication->open = true;
    publication->recipients_changes = engine->recipients_changes;
    return err;
}

static enum err relabel(struct following *work, struct item item, enum tlp tlp) {
    struct engine *engine = work->engine;
    struct publication *publication = &kept_follow_of(engine)->publication;
    struct item_verdict verdict;
    SCOPED struct buf encoded = {0};
    item.tlp = tlp;
    enum err err = item_encode(&encoded, &item);
    if (work->change.spares && hashtable_note(&kept_follow_of(engine)->spared, form_mark(&item)) == ERR_MEMORY) err = ERR_MEMORY;
    if (err == OK && !publication->open) err = kept_follow_open(engine, publication, kept_list(&item));
    if (err == OK) err = items_publish(engine, publication, bytes_of_buf(&encoded), 0, &verdict);
    /* It had this label before. */
    if (err == OK && verdict.err == ERR_EXISTS && strcmp(verdict.rule, CONTROL_RULE_REPLACED) == 0)
        err = items_publish(engine, publication, bytes_of_buf(&encoded), CONTROL_ITEM_AGAIN, &verdict);
    if (err == OK && verdict.err != OK && verdict.err != ERR_EXISTS)
        engine_notice(engine, "a part of a kept object cannot take its stricter label: %s", verdict.reason);
    return err;
}

/* Raises the object, and what ends with it or reports a sighting of it. */
static enum err part_raise(struct following *work, struct bytes id, enum tlp least, unsigned depth) {
    struct engine *engine = work->engine;
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view view;
    SCOPED struct buf ids = {0};
    enum err err = object_view_newest(engine, &view, id, work->change.author);
    if (err != OK || depth > OWNERS_MAX) return err == ERR_NOT_FOUND ? OK : err;
    const enum tlp tlp = tlp_stricter(view.item.tlp, least);
    const bool sighted = view.item.observable_count > 0 && (tlp > view.item.tlp || !versions_single(engine, &view.item));
    (void)(misp_archive_parts(&ids, &view.item) + file_object_parts(&ids, &view.item));
    if (tlp > view.item.tlp && work->withholds)
        ids.failed |= hashtable_note(weak_labels_of(engine), weak_labels_key(view.cursor)) == ERR_MEMORY;
    else if (tlp > view.item.tlp && (work->change.here || is_here(engine, view.head.node_id)))
        err = relabel(work, view.item, tlp);
    if (sighted) walk_find(&walk, (struct observable){OBSERVABLE_TEXT, id});
    while (sighted && walk_next(&walk, &view))
        if (bytes_equal_text(view.item.type, "sighting") || bytes_equal_text(view.item.type, "opinion"))
            pack_write_str(&ids, view.item.id);
    const enum err read = walk_end(&walk);
    if (err == OK) err = read == OK ? buf_result(&ids) : read;
    for (struct pack_reader each = pack_reader_of(bytes_of_buf(&ids)); err == OK && each.cursor.left > 0;)
        err = part_raise(work, pack_read_str(&each), tlp, depth + 1);
    return err;
}

static enum tlp label_of(struct following *work, struct bytes id) {
    const struct stored_version *current = stored_current(stored_versions(work->engine, id), work->change.author);
    return current ? current->version.tlp : TLP_NONE;
}

/* Goes on behind work->after. Most changes raise nothing, so the comparison may pause until it finds a part to raise. */
static enum err parts_raise(struct following *work) {
    const struct kept_change *change = &work->change;
    const struct publication *raised = &kept_follow_of(work->engine)->publication;
    struct walk walk = {.engine = work->engine, .depth = WALK_CURRENT, .after = work->after};
    struct object_view view;
    char object[MISP_ID_BYTES];
    const enum tlp head = tlp_stricter(label_of(work, change->id), change->least);
    enum err err = part_raise(work, change->id, change->least, 0);
    if (err != OK || !is_head(change->id)) return err;
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, change->id});
    while (err == OK && (walk.looked < TURN_READ || work->withholds || raised->open) && walk_next(&walk, &view)) {
        if (memcmp(view.author, change->author, AGENCY_ID_BYTES) != 0 || !kept_out_within(&view.item, change->id)) continue;
        const bool within = kept_out_object(&view.item, object);
        err = part_raise(work, view.item.id, tlp_stricter(head, within ? label_of(work, bytes_of_text(object)) : TLP_NONE), 0);
    }
    work->after = walk.done ? 0 : walk.after;
    work->read += walk.looked;
    const enum err read = walk_end(&walk);
    return err == OK ? read : err;
}

/* --- copies --- */

static bool text_differs(const struct item *copy, const char *in_copy, const struct item *original, const char *in_original) {
    static uint8_t rooms[2][ITEM_TEXT_BYTES_MAX];
    return !bytes_equal(jsonpick_string(copy->text, in_copy, rooms[0], sizeof rooms[0]),
                        jsonpick_string(original->text, in_original, rooms[1], sizeof rooms[1]));
}

/* Has the copy a text, a report or a file that its original no longer has? A file's id follows from its content. */
static bool has_other_content(const struct item *copy, const struct item *original) {
    static const char value[] = IN_MISP "attribute.value";
    char file[MISP_ID_BYTES];
    if (!misp_archive_has(original)) return false;
    if (misp_archive_file(file, copy) && !jsonpick_has(original->text, IN_MISP "parts", file)) return true;
    if (bytes_equal_text(copy->type, "x-misp-attribute")) return text_differs(copy, value, original, value);
    return bytes_equal_text(copy->type, "x-misp-report") &&
           (text_differs(copy, "description", original, IN_MISP "rest.content") || text_differs(copy, "name", original, "name"));
}

/* `original` points into the store. */
static enum err says_more(struct following *work, const struct item *copy, struct item original, bool *more) {
    struct misp_outgoing now = {.stay = MISP_NO_PART};
    struct marks marks;
    const enum tlp stored = original.tlp, sent = work->any_label ? TLP_RED : copy->tlp;
    original.tlp = copy->tlp;
    *more = !originals_outdated(&original, copy) && (later_restricts(copy, &original) || has_other_content(copy, &original));
    original.tlp = stored;
    const enum err err = kept_out_judge(&work->out, &original, copy, &now);
    if (now.stay == MISP_NO_PART)
        *more |= stored > sent && (stored != TLP_AMBER_STRICT || !kept_out_is_content(copy));
    else if (now.stay == MISP_GOES)
        *more |= now.tlp > sent || (bytes_equal_text(copy->type, "indicator") && !bytes_equal_text(copy->id, now.id));
    else if (now.stay == MISP_PERSON) /* a file has brought it, with its terms */
        *more |= marks_decode(&marks, copy->marks) != OK || !marks.personal || (stored > sent && stored != TLP_AMBER_STRICT);
    else
        *more |= now.stay < MISP_UNSOUND; /* a head or object that is missing may be on its way */
    return err;
}

static bool has_ended(struct engine *engine, struct object_name name) {
    const struct ends ends = ends_of(engine, name);
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        if ((end->kind == END_DROPPED || end->kind == END_RECALLED || end->kind == END_ERASED) && standing_in_force(ends, end))
            return true;
    return false;
}

/* A copy of which the list knows nothing was published from a file, and stays. */
static enum err is_over(struct following *work, const struct item *copy, bool *over) {
    const bool of_event = property_event(copy->text, (uint8_t[UUID_CHARS]){0}).size > 0;
    struct object_view original;
    char id[MISP_ID_BYTES];
    *over = false;
    if (!originals_names(work->engine, copy, work->change.author)) return OK;
    for (int form = -1; form <= (of_event ? MISP_REPORT : -1); form++) {
        if (form >= 0) misp_id(id, (enum misp_form)form, stixid_uuid(copy->id));
        const struct object_name name = {work->change.author, form < 0 ? copy->id : bytes_of_text(id)};
        const enum err err = object_view_newest(work->engine, &original, name.id, name.author);
        if (err != ERR_NOT_FOUND) return err == OK ? says_more(work, copy, original.item, over) : err;
        *over |= has_ended(work->engine, name);
    }
    return OK;
}

/* It ends with its file as if its source had dropped it, so it can be shared again. `copy` may point into the store. */
static enum err copy_recall(struct following *work, const struct item *copy, unsigned depth) {
    struct engine *engine = work->engine;
    struct object_view view;
    struct buf ids = {0};
    const uint64_t modified_ms = copy->modified_ms;
    pack_write_str(&ids, copy->id);
    (void)(misp_archive_parts(&ids, copy) + file_object_parts(&ids, copy));
    if (ids.failed) {
        buf_free(&ids);
        return ERR_MEMORY;
    }
    struct pack_reader each = pack_reader_of(bytes_of_buf(&ids));
    const struct object_name name = {engine->agency_id, pack_read_str(&each)};
    const struct end end = ending_upto(engine, name, END_DROPPED, modified_ms);
    ending_put(engine, work->batch, name, &end, ending_because(REASON));
    enum err err = OK;
    while (err == OK && depth < OWNERS_MAX && each.cursor.left > 0)
        if (object_view_newest(engine, &view, pack_read_str(&each), name.author) == OK && kept_out_is_content(&view.item))
            err = copy_recall(work, &view.item, depth + 1);
    buf_free(&ids);
    kept_follow_of(engine)->recalled += depth == 0;
    kept_follow_of(engine)->endings = (struct ending_wait){ending_of(engine)->next - 1, ending_of(engine)->next, true};
    return err;
}

/* Has a sibling's change left the object as it was before the upgrade, but for its label? Then that may be the upgrade's work,
   which spares the copies from before. If it is not, the sibling recalls them. */
static bool may_spare(struct following *work) {
    const struct stored_versions stored = stored_versions(work->engine, work->change.id);
    const struct stored_version *current = work->change.here ? NULL : stored_current(stored, work->change.author);
    for (const struct stored_version *each = stored.list; current && each < stored.list + stored.count; each++)
        if (each->cursor < old_warnings_of(work->engine)->before && each->version.modified_ms == current->version.modified_ms &&
            memcmp(each->author, current->author, AGENCY_ID_BYTES) == 0)
            return true;
    return false;
}

static enum err copies_recall(struct following *work) {
    struct engine *engine = work->engine;
    const struct kept_change *change = &work->change;
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view view;
    char other[MISP_ID_BYTES];
    const uint64_t since_ms = change->ended_ms != 0 ? change->ended_ms : originals_since_ms(engine, change->id, change->author);
    const bool event = is_head(change->id) && change->ended_ms == 0, spares = may_spare(work);
    enum err err = OK;
    misp_id(other, bytes_begins(change->id, "indicator--") ? MISP_OBSERVED : MISP_INDICATOR, stixid_uuid(change->id));
    walk_find(&walk, found_id(change->id));
    walk_find(&walk, event ? (struct observable){OBSERVABLE_TEXT, change->id} : found_id(bytes_of_text(other)));
    while (err == OK && walk_next(&walk, &view)) {
        bool over;
        if (!agency_is_own(engine, view.author) || !(change->here || is_here(engine, view.head.node_id))) continue;
        if (event ? !kept_out_within(&view.item, change->id) : !bytes_equal(stixid_uuid(view.item.id), stixid_uuid(change->id)))
            continue;
        if (!change->earlier_too && object_version(engine, &view.head, view.cursor, &view.item, NULL).written_ms < since_ms)
            continue;
        work->any_label = spares && view.cursor < old_warnings_of(engine)->before;
        if ((err = is_over(work, &view.item, &over)) == OK && over) err = copy_recall(work, &view.item, 0);
    }
    work->read += walk.looked;
    const enum err read = walk_end(&walk);
    return err == OK ? read : err;
}

/* --- the work --- */

/* The copies are judged by the raised parts, so those are stored first. ERR_BUSY: call again. */
static enum err change_follow(struct following *work) {
    struct engine *engine = work->engine;
    struct publication *publication = &kept_follow_of(engine)->publication;
    if (publication->last_seq > publisher_of(engine)->durable && publisher_of(engine)->count > 0) return ERR_BUSY;
    if (publication->open && publication->recipients_changes != engine->recipients_changes) {
        publisher_drop(engine, publication);
        *publication = (struct publication){0};
    }
    work->after = kept_follow_of(engine)->compared;
    enum err err = work->change.ended_ms == 0 ? parts_raise(work) : OK;
    if (err == OK && publication->open) err = publisher_flush(engine, publication);
    if (err != OK) return err;
    if (publication->last_seq > publisher_of(engine)->durable && publisher_of(engine)->count > 0) return ERR_BUSY;
    publisher_drop(engine, publication);
    *publication = (struct publication){0};
    kept_follow_of(engine)->compared = work->after;
    work->paused = work->after != 0;
    if (work->paused) return ERR_BUSY;
    if (work->change.spares) return OK;
    kept_out_open(&work->out, engine, work->change.author);
    err = copies_recall(work);
    kept_out_close(&work->out);
    return err;
}

/* Its views point into `value`. */
static enum err change_read(struct following *work, uint64_t number, struct buf *value, bool *found) {
    buf_clear(value);
    const enum err err = rows_get_settled(work->engine->store, ROW_KEY(ROW_KEPT_CHANGE, number), value, found);
    return err == OK && *found ? schema_read(&work->change, kept_change_schema(), bytes_of_buf(value)) : err;
}

/* Readers that have been given the parts begin anew, behind a fence. */
static void parts_withhold(struct engine *engine, const char *why) {
    struct kept_follow *follow = kept_follow_of(engine);
    struct following work = {.engine = engine, .withholds = true};
    struct buf value = {0};
    const size_t count = weak_labels_of(engine)->count;
    enum err err = OK;
    follow->withheld = MAX(follow->withheld, follow->done);
    while (err == OK && follow->withheld < follow->next && work.read++ < TURN_READ) {
        bool found = false;
        err = change_read(&work, follow->withheld, &value, &found);
        if (err == OK && found && work.change.ended_ms == 0) err = parts_raise(&work);
        follow->withheld += err == OK;
    }
    buf_free(&value);
    if (follow->withheld < follow->next) engine_wake_at(engine, err == OK ? 0 : engine_monotonic_ms(engine) + 100);
    if (weak_labels_of(engine)->count == count) return;
    follow->fence_due = true;
    if (count == 0)
        engine_notice(engine, "kept objects are withheld from tools and the console until their stricter label can be written: %s",
                      why);
}

void kept_follow_work(struct engine *engine) {
    struct kept_follow *follow = kept_follow_of(engine);
    SCOPED struct buf value = {0};
    const char *why;
    if (follow->done < follow->next && !publisher_open(engine, &why)) parts_withhold(engine, why);
    if (follow->fence_due && !recalls_of(engine)->writing) {
        follow->fence_due = false;
        tombstones_fence(engine, store_batch_new(engine->store), (1u << POLICY_EXIT_END) - 1);
    }
    if (follow->done == follow->next) return;
    /* What waits in the outbox may be a copy, or the rest of an import. */
    if (engine_monotonic_ms(engine) < follow->due_ms || outbox_awaits(engine, outbox_of(engine)->next)) {
        engine_wake_at(engine, MAX(follow->due_ms, engine_monotonic_ms(engine) + 100));
        return;
    }
    struct following work = {.engine = engine, .batch = store_batch_new(engine->store)};
    const uint64_t first = follow->done;
    enum err err = OK;
    while (err == OK && follow->done < follow->next && work.read++ < TURN_READ) {
        const struct row_key key = ROW_KEY(ROW_KEPT_CHANGE, follow->done);
        bool found = false;
        if (follow->done + 1 == follow->next) follow->last = 0;
        err = change_read(&work, follow->done, &value, &found);
        if (err == OK && found) err = change_follow(&work);
        if (err == OK) (work.change.ended_ms != 0 ? rows_erase : rows_drop)(work.batch, key); /* an id may tell its value */
        follow->done += err == OK;
        if (err != ERR_BUSY) follow->compared = 0;
    }
    if (follow->done > first || err != ERR_BUSY)
        store_commit(engine->store, work.batch, 0);
    else
        store_batch_free(work.batch);
    if (follow->done == follow->next) hashtable_free(weak_labels_of(engine));
    follow->failed = err != OK && err != ERR_BUSY;
    if (follow->failed) follow->due_ms = follow->latest_ms = engine_monotonic_ms(engine) + STORED_RETRY_MS;
    engine_wake_at(engine, err == OK || work.paused ? 0 : engine_monotonic_ms(engine) + 100);
}

bool kept_follow_wait(struct engine *engine, struct kept_wait *wait) {
    struct kept_follow *follow = kept_follow_of(engine);
    const char *why;
    if (!wait->begun) *wait = (struct kept_wait){.begun = true, .end = follow->next, .before = follow->recalled};
    wait->recalled = follow->recalled - wait->before;
    if (!publisher_discloses(engine, &why) || follow->failed) return true;
    if (follow->done >= wait->end) return ending_done(engine, follow->endings) != ERR_BUSY;
    if (follow->latest_ms != 0) engine_wake_at(engine, 0);
    follow->due_ms = follow->latest_ms = 0;
    return false;
}
