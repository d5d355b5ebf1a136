#include "node/engine/sharing/passing/corrected.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/policy/lifetime.h"
#include "gossip/records/recall.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/ranks.h"
#include "node/formats/stix/correction.h"
#include "node/store/read_failures.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* Hidden groups: a member knows only the admins, and seals to them. The group's id in an object's marks is the author's permission
   to pass the object on to the members. Each admin's node does so in shares, with the author's proof (5.10). Readers recognise the
   copies from several admins as one object by its leaf. PROTOCOL.md 5.7 */

#define PAGES_MAX 16 /* pages per step */
#define LOOK_MS   2000
/* Allowed difference between an admin's clock and this node's. Some members then receive an object twice, but see it once. */
#define CLOCKS_MS 60000

struct passing {
    struct engine *engine;
    struct group_known *known;
    struct store_batch *batch;
    struct sharing sharing; /* the current object */
    uint64_t first_ms;      /* the latest time at which it can have been published */
};

/* Must this node pass on the members' objects? */
static bool passes(const struct engine *engine, const struct group_known *known) {
    return group_led(engine, known) && known->group->roster.hidden && group_phase(known, engine_wall_ms(engine)) == ROSTER_RUNNING;
}

#define MISSED_BYTES (AGENCY_ID_BYTES + 8)
/* With a cursor, in place of a row's time: the last of this member's objects that were left out for want of a proof. */
#define UNPROVEN (1ull << 63)

static void missed_put(struct group_known *known, const uint8_t *agency_id, uint64_t since_ms) {
    buf_put_raw(&known->pass_missed, agency_id, AGENCY_ID_BYTES);
    buf_put_u64(&known->pass_missed, since_ms);
}

/* The offset of that row for the author, or for any if it is null; SIZE_MAX: there is none. */
static size_t unproven_at(const struct group_known *known, const uint8_t *author) {
    for (size_t at = 0; at + MISSED_BYTES <= known->pass_missed.size; at += MISSED_BYTES) {
        const uint8_t *row = known->pass_missed.data + at;
        if (get_be64(row + AGENCY_ID_BYTES) >= UNPROVEN && (!author || memcmp(row, author, AGENCY_ID_BYTES) == 0)) return at;
    }
    return SIZE_MAX;
}

static bool has_missed(const struct group_known *known, const uint8_t *agency_id, uint64_t arrived_ms) {
    for (size_t at = 0; at + MISSED_BYTES <= known->pass_missed.size; at += MISSED_BYTES) {
        const uint8_t *row = known->pass_missed.data + at;
        if (memcmp(row, agency_id, AGENCY_ID_BYTES) == 0 && get_be64(row + AGENCY_ID_BYTES) <= arrived_ms) return true;
    }
    return false;
}

/* Does the member lack an object that was passed on before? Then it has joined since, or has missed it. */
static bool lacks_old(const struct group_known *known, const struct roster_member *member, uint64_t arrived_ms) {
    const bool history = known->group->roster.history == ROSTER_HISTORY_ALL;
    if (history && member->since_ms + CLOCKS_MS > arrived_ms) return true;
    return member->since_ms <= arrived_ms && has_missed(known, member->agency_id, arrived_ms);
}

/* An author's clock may be behind. But what is dated before this node's start may just as well be that old. */
static uint64_t written_by(const struct engine *engine, uint64_t written_ms) {
    const uint64_t running_ms = engine_monotonic_ms(engine) - engine->started_monotonic_ms;
    return written_ms + running_ms < engine_wall_ms(engine) ? written_ms : written_ms + CLOCKS_MS;
}

static bool is_in_group(const struct passing *passing, const struct stored_version *stored) {
    return stored->grouped && memcmp(stored->group_id, passing->known->id, HASH_BYTES) == 0 &&
           memcmp(stored->author, passing->sharing.author, AGENCY_ID_BYTES) == 0;
}

/* Dates a version by its first publication. A late arrival, a replacement or a second copy does not make it newer. */
static uint64_t version_published_by(const struct passing *passing, struct stored_versions stored, const struct page_head *own,
                                     uint64_t cursor, const struct item *item) {
    const struct rank rank = ranks_of_page(passing->engine, own);
    struct page_head head;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->cursor < cursor && each->version.modified_ms == item->modified_ms && each->version.tlp == item->tlp &&
            is_in_group(passing, each) && store_page_head(passing->engine->store, each->cursor, &head) == OK)
            return MIN(head.arrived_ms, written_by(passing->engine, each->version.written_ms));
    return written_by(passing->engine, rank.seq != 0 ? rank.written_ms : own->arrived_ms);
}

/* A correction has the date of the version that it corrects (corrected.h). */
static uint64_t published_by(const struct passing *passing, const struct object_view *view) {
    const struct item *item = &passing->sharing.item;
    const struct stored_versions stored = stored_rivals(passing->engine, item->id);
    struct corrected corrected;
    if (correction_is(item->text)) {
        corrected_find(passing->engine, stored, passing->sharing.author, passing->known->id, item->modified_ms, &corrected);
        if (corrected.cursor != 0) return version_published_by(passing, stored, &corrected.head, corrected.cursor, &corrected.item);
    }
    return version_published_by(passing, stored, &view->head, view->cursor, item);
}

/* Is there a stricter version, or a later one for the group? A member that may not have that one has lost this one too. Only a
   version that arrived before the cursor `until` counts. */
static bool is_replaced(const struct passing *passing, uint64_t until) {
    const struct sharing *sharing = &passing->sharing;
    const struct stored_version *current = stored_current(stored_rivals(passing->engine, sharing->item.id), sharing->author);
    if (!current || current->cursor >= until) return false;
    if (current->version.tlp > sharing->item.tlp) return true;
    if (!is_in_group(passing, current)) return false;
    return current->version.modified_ms > sharing->item.modified_ms || current->version.tlp != sharing->item.tlp;
}

/* The members that the policy allows as readers, except the author and this agency. The author's group mark counts as a permission.
   `old`: the object was passed on before. */
static size_t readers_find(struct passing *passing, const struct object_view *view, bool old, uint8_t (*readers)[AGENCY_ID_BYTES],
                           enum carriage *carriage) {
    struct engine *engine = passing->engine;
    struct sharing *sharing = &passing->sharing;
    const struct group *group = passing->known->group;
    size_t count = 0;
    sharing->leaving.for_group = true;
    for (size_t i = 0; i < group->roster.member_count; i++) {
        const struct roster_member *member = &group->roster.members[i];
        const uint8_t *id = member->agency_id;
        if (old && !lacks_old(passing->known, member, view->head.arrived_ms)) continue;
        if (member->since_ms > passing->first_ms && group->roster.history != ROSTER_HISTORY_ALL) continue;
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0 || memcmp(id, sharing->author, AGENCY_ID_BYTES) == 0) continue;
        if (group_place(group, id) != ROSTER_MEMBER || roster_admin(&group->roster, id) >= 0) continue;
        if (!leaving_allowed(engine, &sharing->leaving, id, &sharing->verdict, &sharing->cause)) continue;
        if (sharing->verdict.carriage == CARRIAGE_DIRECT) *carriage = CARRIAGE_DIRECT;
        memcpy(readers[count++], id, AGENCY_ID_BYTES);
    }
    return count;
}

/* A member that is removed, or that may not have this version, loses the earlier ones. */
static void older_take_back(struct passing *passing, const uint8_t (*readers)[AGENCY_ID_BYTES], size_t count, bool old) {
    const struct sharing *sharing = &passing->sharing;
    const struct group *group = passing->known->group;
    for (size_t i = 0; i < group->roster.member_count; i++) {
        const uint8_t *id = group->roster.members[i].agency_id;
        if (memcmp(id, sharing->author, AGENCY_ID_BYTES) == 0 || roster_admin(&group->roster, id) >= 0) continue;
        if (old ? group_place(group, id) == ROSTER_REMOVED
                : !exchange_among(readers, count, id) || !engine_agency(passing->engine, id))
            reshare_take_back(passing->engine, passing->batch, sharing->author, sharing->item.id, sharing->item.modified_ms, id);
    }
}

/* A proof needs the author's pin and, after a recall from the object's block, the replacement. */
static bool proof_may_come(enum err err) { return err == ERR_UNKNOWN_AUTHOR || err == ERR_NOT_FOUND; }

static void unproven_note(struct passing *passing, const uint8_t *readers, size_t count, const struct object_view *view) {
    struct group_known *known = passing->known;
    const size_t at = unproven_at(known, passing->sharing.author);
    if (at == SIZE_MAX)
        missed_put(known, passing->sharing.author, UNPROVEN | view->cursor);
    else
        put_be64(known->pass_missed.data + at + AGENCY_ID_BYTES, UNPROVEN | view->cursor);
    for (const uint8_t *id = readers; id < readers + count * AGENCY_ID_BYTES; id += AGENCY_ID_BYTES)
        if (!has_missed(known, id, view->head.arrived_ms)) missed_put(known, id, view->head.arrived_ms);
    if (known->pass_missed.failed) engine_fail(passing->engine, "out of memory for a group");
}

static bool is_unproven(struct engine *engine, uint64_t cursor) {
    struct object_view view;
    struct proof_facts facts;
    struct buf proof = {0};
    const bool unproven = object_view_at(engine, &view, cursor) == OK && proof_may_come(prove_item(engine, cursor, &proof, &facts));
    buf_free(&proof);
    return unproven;
}

/* Goes through the group's objects again once such an object can be proven, or has gone. */
static void unproven_resume(struct engine *engine, struct group_known *known) {
    struct buf *rows = &known->pass_missed;
    if (engine_monotonic_ms(engine) < known->pass_look_ms) return;
    known->pass_look_ms = engine_monotonic_ms(engine) + LOOK_MS;
    for (size_t i = rows->size / MISSED_BYTES; i-- > 0;) {
        uint8_t *row = rows->data + i * MISSED_BYTES;
        const uint64_t number = get_be64(row + AGENCY_ID_BYTES);
        if (number < UNPROVEN) continue;
        const bool member = group_place(known->group, row) == ROSTER_MEMBER;
        if (member && (!engine_agency(engine, row) || is_unproven(engine, number - UNPROVEN))) continue;
        if (member) group_pass_again(engine, known);
        rows->size -= MISSED_BYTES;
        memmove(row, rows->data + rows->size, MISSED_BYTES);
    }
}

/* Decodes the marks of the item or, for a share, of the object inside it. */
static bool object_of(struct bytes encoded, struct item *item, struct marks *marks) {
    struct item original;
    struct share_facts facts;
    if (encoded.size == 0 || item_decode(item, encoded) != OK) return false;
    if (bytes_equal_text(item->type, SHARE_TYPE)) {
        if (share_read(&facts, &original, item->text) != OK) return false;
        return original.marks.size > 0 && marks_decode(marks, original.marks) == OK;
    }
    return item->marks.size > 0 && marks_decode(marks, item->marks) == OK;
}

bool group_page_marks(const struct page *page, const uint8_t group_id[static HASH_BYTES], struct recall *marked) {
    struct item item;
    struct marks marks;
    struct cursor walk = cursor_of(page->plain);
    struct bytes encoded;
    bool any = false;
    *marked = (struct recall){0};
    for (uint32_t i = 0; block_frame_next(&walk, &encoded); i++) {
        if (!object_of(encoded, &item, &marks) || !bytes_equal(marks.group, bytes_of(group_id, HASH_BYTES))) continue;
        recall_mark(marked, page->head.item_first + i);
        any = true;
    }
    return any;
}

/* Passes on one object of the group. After an error it is tried again later. */
static enum err object_pass(struct passing *passing, uint64_t cursor) {
    struct object_view view;
    static uint8_t readers[LIMIT_GROUP_MEMBERS][AGENCY_ID_BYTES];
    struct engine *engine = passing->engine;
    struct sharing *sharing = &passing->sharing;
    const struct group *group = passing->known->group;
    struct proof_facts facts;
    enum carriage carriage = CARRIAGE_RELAY;
    const struct read_mark reads = store_read_mark(engine->store);
    if (object_view_at(engine, &view, cursor) != OK) return store_read_since(engine->store, reads);
    if (view.via || statement_is(view.item.type)) return OK;
    if (lifetime_over_here(engine, &view.head, &view.item, engine_wall_ms(engine))) return OK;
    /* Admins seal to the members themselves, and objects of non-members are not passed on. */
    if (group_place(group, view.author) != ROSTER_MEMBER || roster_admin(&group->roster, view.author) >= 0) return OK;
    *sharing = (struct sharing){0};
    enum err err = sharing_begin(sharing, engine, &view);
    const enum err unread = err == OK ? stored_rivals(engine, sharing->item.id).err : OK; /* older ones may have to be taken back */
    if (unread != OK) {
        sharing_free(sharing);
        return unread;
    }
    const bool old = cursor < passing->known->pass_old_until;
    passing->first_ms = err == OK ? published_by(passing, &view) : 0;
    const bool due = err == OK && !is_replaced(passing, old ? UINT64_MAX : cursor);
    size_t count = due ? readers_find(passing, &view, old, readers, &carriage) : 0;
    if (count > 0) err = prove_item(engine, cursor, &sharing->proof, &facts);
    if (count > 0 && proof_may_come(err)) unproven_note(passing, readers[0], count, &view);
    if (count > 0 && err == OK) err = sharing_say(sharing, engine, passing->batch, bytes_of(NULL, 0), readers[0], count, carriage);
    if ((err == OK || (count > 0 && proof_may_come(err))) && !versions_single(engine, &sharing->item))
        older_take_back(passing, (const uint8_t(*)[AGENCY_ID_BYTES])readers, count, old);
    sharing_free(sharing);
    if (err == ERR_FULL || err == ERR_MEMORY) return err;
    if (err != OK)
        engine_notice(engine, "group %s: an object of %s cannot be passed on: %s", group_name(passing->known),
                      engine_agency_name(engine, sharing->author), err_text(err));
    return OK;
}

static enum err page_pass(struct passing *passing, const struct page *page) {
    struct recall marked;
    uint64_t first = page->head.cursor;
    uint32_t index = page->head.item_first, count = page->head.item_count;
    if (memcmp(page->head.agency_id, passing->engine->agency_id, AGENCY_ID_BYTES) == 0) return OK;
    if (!group_page_marks(page, passing->known->id, &marked)) return OK;
    for (uint32_t i = 0; i < count; i++) {
        if (!recall_marked(&marked, index + i) || first + i < passing->known->pass_cursor) continue;
        enum err err = object_pass(passing, first + i);
        if (err != OK) return err;
        passing->known->pass_cursor = first + i + 1;
    }
    return OK;
}

static void walk(struct passing *passing) {
    struct engine *engine = passing->engine;
    struct group_known *known = passing->known;
    uint64_t before = known->pass_cursor;
    enum err err = OK;
    for (size_t pages = 0; err == OK && pages < PAGES_MAX && !engine->stopping; pages++) {
        struct page page;
        err = store_page_from(engine->store, known->pass_cursor, &page);
        uint64_t end = page.head.cursor + page.head.item_count;
        if (err == ERR_CORRUPT && page.head.item_count > 0)
            err = OK;
        else if (err == OK)
            err = page_pass(passing, &page);
        if (err == OK) known->pass_cursor = end;
    }
    if (known->pass_cursor == before) return;
    if (known->pass_cursor >= known->pass_old_until && unproven_at(known, NULL) == SIZE_MAX) buf_clear(&known->pass_missed);
    enum err kept = group_keep(passing->batch, known);
    if (kept != OK) engine_fail(engine, "a group cannot be stored: %s", err_text(kept));
    store_commit(engine->store, passing->batch, 0);
    passing->batch = NULL;
}

void group_pass_again(const struct engine *engine, struct group_known *known) {
    if (!passes(engine, known)) return;
    if (known->pass_cursor > known->pass_old_until) known->pass_old_until = known->pass_cursor;
    known->pass_cursor = 1;
}

static enum err missed_note(struct engine *engine, struct store_batch *batch, struct group_known *known,
                            const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t since_ms) {
    uint64_t before = 0;
    if (!passes(engine, known) || group_place(known->group, agency_id) != ROSTER_MEMBER || group_admin(known, agency_id)) return OK;
    since_ms -= MIN(since_ms, CLOCKS_MS); /* what arrived just before may not have been sealed yet */
    const enum err err = store_cursor_at(engine->store, since_ms * 1000, &before);
    if (err != OK) return err;
    if (known->pass_cursor <= before + 1 && has_missed(known, agency_id, since_ms)) return OK;
    known->pass_old_until = MAX(known->pass_old_until, known->pass_cursor);
    known->pass_cursor = MIN(known->pass_cursor, before + 1);
    missed_put(known, agency_id, since_ms);
    return known->pass_missed.failed ? ERR_MEMORY : group_keep(batch, known);
}

enum err group_pass_missed(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                           uint64_t since_ms) {
    enum err err = OK;
    for (size_t i = 0; err == OK && i < groups_of(engine)->count; i++)
        err = missed_note(engine, batch, groups_of(engine)->list[i], agency_id, since_ms);
    return err;
}

bool group_pass_has(struct engine *engine, struct bytes share) {
    struct share_facts facts;
    struct item item;
    struct marks marks;
    if (share_read(&facts, &item, share) != OK || facts.permitted || marks_decode(&marks, item.marks) != OK) return false;
    const struct group_known *known = marks.group.size == HASH_BYTES ? groups_find(engine, marks.group.data) : NULL;
    if (!known || !passes(engine, known) || group_place(known->group, facts.object.entry.agency_id) != ROSTER_MEMBER) return false;
    const struct stored_versions stored = stored_versions(engine, item.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (!each->version.passed_on && each->grouped && each->version.modified_ms == item.modified_ms &&
            memcmp(each->author, facts.object.entry.agency_id, AGENCY_ID_BYTES) == 0)
            return true;
    return false;
}

bool group_pass_pump(struct engine *engine) {
    struct groups *groups = groups_of(engine);
    uint64_t next = store_cursor_next(engine->store);
    bool more = false;
    for (size_t i = 0; i < groups->count && !more && !engine->unbriefed; i++) {
        struct group_known *known = groups->list[i];
        if (known->pass_missed.size > 0 && passes(engine, known)) unproven_resume(engine, known);
        if (known->pass_cursor >= next || !passes(engine, known) || store_pending(engine->store) > 4) continue;
        struct passing *passing = calloc(1, sizeof *passing);
        if (!passing) return false;
        uint64_t before = known->pass_cursor;
        passing->engine = engine, passing->known = known, passing->batch = store_batch_new(engine->store);
        walk(passing);
        store_batch_free(passing->batch);
        free(passing);
        more = known->pass_cursor != before;
    }
    return more;
}
