#include "node/engine/holdings/recall/withdrawals/visibility.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/base/runtime/list_rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EVERY_MS    1000
#define PAGES_MAX   4096 /* pages checked for objects of a removed member; if there are more, assume that some exist */
#define TEXT_BYTES  200
#define AWAITED_MAX 1024 /* ids; once the list is full, every id counts as awaited */

/* Does this exit serve consumers? The other exits lead to agencies, or show no objects. */
static bool of_consumers(int exit) { return exit >= POLICY_LOCAL && exit <= POLICY_CONSOLE; }

static unsigned all_exits(void) {
    unsigned exits = 0;
    for (int exit = 0; exit < POLICY_EXIT_END; exit++)
        if (of_consumers(exit)) exits |= 1u << exit;
    return exits;
}

/* --- the terms --- */

LAYOUT_OF(visibility, visibility, IS8(1), IDS8(exits, VISIBILITY_EXIT_BYTES), FIXED(rest), BIN32(agencies), BIN32(groups));

LAYOUT_OF(visibility_exit, policy_exit_limits, FLAG(closed), FLAG(world), U8(label_max), U8(pap_max));
LAYOUT_OF(visibility_own, policy_agency, U8(label_max), FLAG(community), FLAG(client), FLAG(police));

struct visibility_group {
    uint8_t id[HASH_BYTES];
    bool member;        /* this agency is a member */
    uint32_t removed;   /* number of removed members */
    uint64_t newest_ms; /* time of the last removal */
};
LAYOUT_OF(visibility_group, visibility_group, FIXED(id), FLAG(member), U32(removed), U64(newest_ms));

void visibility_exits(struct buf *out, const struct policy_exit_limits exits[static POLICY_EXIT_END]) {
    for (int exit = 0; exit <= POLICY_METRICS; exit++) (void)schema_write(out, visibility_exit_schema(), &exits[exit]);
}

enum err visibility_read(struct visibility *out, struct bytes value) {
    bool good = schema_read(out, visibility_schema(), value) == OK && out->exits.size <= POLICY_EXIT_END * VISIBILITY_EXIT_BYTES &&
                out->agencies.size % AGENCY_ID_BYTES == 0 && out->groups.size % VISIBILITY_GROUP_BYTES == 0;
    return good ? OK : ERR_FORMAT;
}

/* An exit that did not exist yet allowed nothing. */
static struct bytes exit_of(const struct visibility *terms, int exit) {
    static const uint8_t none[VISIBILITY_EXIT_BYTES];
    const size_t at = (size_t)exit * VISIBILITY_EXIT_BYTES;
    return bytes_of(at < terms->exits.size ? terms->exits.data + at : none, VISIBILITY_EXIT_BYTES);
}

/* Returns the next id from *at on that is in `ids` and not in `others`; null: none. Both lists are sorted. */
static const uint8_t *agency_lone(struct bytes ids, struct bytes others, size_t *at) {
    for (size_t low = 0; *at < ids.size;) {
        const uint8_t *id = ids.data + *at;
        while (low < others.size && memcmp(others.data + low, id, AGENCY_ID_BYTES) < 0) low += AGENCY_ID_BYTES;
        *at += AGENCY_ID_BYTES;
        if (low == others.size || memcmp(others.data + low, id, AGENCY_ID_BYTES) != 0) return id;
    }
    return NULL;
}

unsigned visibility_changed(const struct visibility *before, const struct visibility *now) {
    unsigned exits = 0;
    size_t at = 0;
    /* The known markings and this agency's accreditations apply at every exit. An object that was passed on is shown only while its
       author is pinned. */
    if (memcmp(before->rest, now->rest, HASH_BYTES) != 0 || agency_lone(before->agencies, now->agencies, &at)) return all_exits();
    for (int exit = 0; exit < POLICY_EXIT_END; exit++)
        if (of_consumers(exit) && !bytes_equal(exit_of(before, exit), exit_of(now, exit))) exits |= 1u << exit;
    return exits;
}

/* --- the current terms --- */

static void text_put(struct buf *out, const char *text) {
    buf_put_text(out, text);
    buf_put_u8(out, 0);
}

static void names_put(struct buf *out, const struct policy_names *names) {
    buf_put_u32(out, (uint32_t)names->count);
    for (size_t i = 0; i < names->count; i++) text_put(out, names->names[i]);
}

void visibility_rest(uint8_t out[static HASH_BYTES], const struct policy_settings *policy) {
    const struct policy_agency *own = &policy->own;
    struct buf text = {0};
    buf_put_u32(&text, (uint32_t)policy->authority_count);
    for (size_t i = 0; i < policy->authority_count; i++) {
        const struct policy_authority *authority = &policy->authorities[i];
        text_put(&text, authority->name);
        buf_put_u32(&text, (uint32_t)authority->level_count);
        for (size_t j = 0; j < authority->level_count; j++) text_put(&text, authority->levels[j]);
        names_put(&text, &authority->caveats);
    }
    names_put(&text, &policy->purposes);
    names_put(&text, &policy->legal_bases);
    (void)schema_write(&text, visibility_own_schema(), own);
    text_put(&text, own->nation);
    buf_put_u32(&text, (uint32_t)own->accreditation_count);
    for (size_t i = 0; i < own->accreditation_count; i++) {
        text_put(&text, own->accreditations[i].authority);
        text_put(&text, own->accreditations[i].level);
    }
    names_put(&text, &own->caveats);
    names_put(&text, &own->purposes);
    hash_of(out, "comity-gone-terms", bytes_of_buf(&text), bytes_of(NULL, 0));
    if (text.failed) memset(out, 0, HASH_BYTES);
    buf_free(&text);
}

static int ids_compare(const void *a, const void *b) { return memcmp(a, b, AGENCY_ID_BYTES); }

static void agencies_put(const struct engine *engine, struct buf *out) {
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++)
        buf_put_raw(out, gossip_agency(engine->gossip, i)->id, AGENCY_ID_BYTES);
    for (size_t i = 0; i < guest_rows_of(engine)->count; i++) { /* those that are sources */
        const uint8_t *guest = guest_rows_of(engine)->rows[i].line.id;
        if (list_row_find(engine, guest_list(guest))) buf_put_raw(out, guest, AGENCY_ID_BYTES);
    }
    if (out->size > 0) qsort(out->data, out->size / AGENCY_ID_BYTES, AGENCY_ID_BYTES, ids_compare);
}

static void group_put(const struct engine *engine, struct buf *out, const struct group_known *known) {
    struct visibility_group group = {.member = group_standing(engine, known, engine->agency_id) != ROSTER_NEVER};
    memcpy(group.id, known->id, HASH_BYTES);
    for (size_t i = 0; known->group && i < known->group->roster.member_count; i++) {
        const uint64_t removed_ms = group_removed_ms(known->group, known->group->roster.members[i].agency_id);
        group.removed += removed_ms != 0;
        if (removed_ms > group.newest_ms) group.newest_ms = removed_ms;
    }
    (void)schema_write(out, visibility_group_schema(), &group);
}

struct present {
    struct visibility terms;
    struct buf exits, agencies, groups, written;
};

/* False: out of memory. */
static bool present_make(const struct engine *engine, struct present *out) {
    *out = (struct present){0};
    visibility_exits(&out->exits, engine->policy.exits);
    visibility_rest(out->terms.rest, &engine->policy);
    agencies_put(engine, &out->agencies);
    for (size_t i = 0; i < groups_of(engine)->count; i++) group_put(engine, &out->groups, groups_of(engine)->list[i]);
    out->terms.exits = bytes_of_buf(&out->exits);
    out->terms.agencies = bytes_of_buf(&out->agencies);
    out->terms.groups = bytes_of_buf(&out->groups);
    (void)schema_write(&out->written, visibility_schema(), &out->terms);
    return !out->exits.failed && !out->agencies.failed && !out->groups.failed && !out->written.failed;
}

static void present_free(struct present *present) {
    buf_free(&present->exits), buf_free(&present->agencies), buf_free(&present->groups);
    buf_free(&present->written);
}

/* --- groups: objects that a member sent after its removal were shown until this node learned of the removal --- */

static bool came_since(struct engine *engine, const uint8_t *agency_id, uint64_t since_ms) {
    uint64_t cursor = 0;
    if (store_cursor_at(engine->store, since_ms * 1000, &cursor) != OK) return true;
    for (size_t pages = 0; pages < PAGES_MAX; pages++) {
        struct page_head head;
        if (store_page_head(engine->store, cursor + 1, &head) != OK || head.cursor >= store_cursor_end(engine->store)) return false;
        cursor = head.cursor + head.item_count - 1;
        if (head.arrived_ms >= since_ms && memcmp(head.agency_id, agency_id, AGENCY_ID_BYTES) == 0) return true;
    }
    return true;
}

static uint32_t removed_until(const struct group_known *known, uint64_t until_ms) {
    uint32_t count = 0;
    for (size_t i = 0; known && known->group && i < known->group->roster.member_count; i++) {
        const uint64_t removed_ms = group_removed_ms(known->group, known->group->roster.members[i].agency_id);
        count += removed_ms != 0 && removed_ms <= until_ms;
    }
    return count;
}

static bool group_differs(struct engine *engine, struct bytes before, struct bytes now) {
    struct visibility_group was, is;
    if (schema_read(&was, visibility_group_schema(), before) != OK || schema_read(&is, visibility_group_schema(), now) != OK)
        return true;
    if (was.member && !is.member) return true;
    const struct group_known *known = groups_find(engine, was.id);
    if (removed_until(known, was.newest_ms) < was.removed) return true; /* one is back, so what it sent meanwhile is shown */
    if (!known || !known->group || (is.removed == was.removed && is.newest_ms <= was.newest_ms)) return false;
    for (size_t i = 0; i < known->group->roster.member_count; i++) {
        const uint8_t *id = known->group->roster.members[i].agency_id;
        const uint64_t removed_ms = group_removed_ms(known->group, id);
        bool fresh = removed_ms > was.newest_ms || (removed_ms != 0 && is.newest_ms <= was.newest_ms);
        if (fresh && came_since(engine, id, removed_ms)) return true;
    }
    return false;
}

static struct bytes group_of(struct bytes groups, const uint8_t *id) {
    for (size_t i = 0; i < groups.size; i += VISIBILITY_GROUP_BYTES)
        if (memcmp(groups.data + i, id, HASH_BYTES) == 0) return bytes_of(groups.data + i, VISIBILITY_GROUP_BYTES);
    return bytes_of(NULL, 0);
}

static bool group_member(struct bytes group) { return group.size > 0 && group.data[HASH_BYTES] != 0; }

/* Objects of an unknown group are not shown to anybody. */
static bool groups_differ(struct engine *engine, struct bytes before, struct bytes now) {
    for (size_t i = 0; i < before.size; i += VISIBILITY_GROUP_BYTES) {
        struct bytes was = bytes_of(before.data + i, VISIBILITY_GROUP_BYTES), is = group_of(now, was.data);
        if (is.size == 0 || (!bytes_equal(was, is) && group_differs(engine, was, is))) return true;
    }
    return false;
}

/* --- stored objects that are hidden until an agency is pinned or a group is known --- */

/* Returns the offset of the id; SIZE_MAX: it is not awaited. */
static size_t awaited_at(const struct buf *awaited, const uint8_t *id) {
    for (size_t i = 0; i < awaited->size; i += HASH_BYTES)
        if (memcmp(awaited->data + i, id, HASH_BYTES) == 0) return i;
    return SIZE_MAX;
}

void visibility_await(struct engine *engine, struct store_batch *batch, const uint8_t id[static HASH_BYTES]) {
    struct buf *awaited = &tombstones_of(engine)->awaited;
    if (awaited->size == (size_t)AWAITED_MAX * HASH_BYTES || awaited_at(awaited, id) != SIZE_MAX) return;
    buf_put_raw(awaited, id, HASH_BYTES);
    if (awaited->failed)
        engine_fail(engine, "out of memory for the list of awaited agencies and groups");
    else
        rows_put(batch, ROW_KEY(ROW_AWAITED), bytes_of_buf(awaited));
}

void visibility_arrived(struct engine *engine, struct store_batch *batch, struct bytes marks) {
    struct marks read;
    if (marks.size < HASH_BYTES || marks_decode(&read, marks) != OK || read.group.size != HASH_BYTES) return;
    const struct group_known *known = groups_find(engine, read.group.data);
    if (!known || group_standing(engine, known, engine->agency_id) == ROSTER_NEVER)
        visibility_await(engine, batch, read.group.data);
}

/* Removes the id of a new agency or group from the list. Returns whether objects were waiting for it. */
static bool awaited_take(struct engine *engine, struct store_batch *batch, const uint8_t *id) {
    struct buf *awaited = &tombstones_of(engine)->awaited;
    size_t at = awaited_at(awaited, id);
    if (at == SIZE_MAX) return awaited->size == (size_t)AWAITED_MAX * HASH_BYTES;
    memmove(awaited->data + at, awaited->data + at + HASH_BYTES, awaited->size - at - HASH_BYTES);
    awaited->size -= HASH_BYTES;
    rows_put(batch, ROW_KEY(ROW_AWAITED), bytes_of_buf(awaited));
    return true;
}

/* True if objects were waiting for an agency or group that has been added. Agencies and groups that were removed are awaited from
   now on. */
static bool came(struct engine *engine, struct store_batch *batch, const struct visibility *before, const struct visibility *now) {
    const uint8_t *id;
    bool any = false;
    for (size_t at = 0; (id = agency_lone(now->agencies, before->agencies, &at));) any |= awaited_take(engine, batch, id);
    for (size_t at = 0; (id = agency_lone(before->agencies, now->agencies, &at));) visibility_await(engine, batch, id);
    for (size_t i = 0; i < now->groups.size; i += VISIBILITY_GROUP_BYTES) {
        struct bytes is = bytes_of(now->groups.data + i, VISIBILITY_GROUP_BYTES), was = group_of(before->groups, is.data);
        if (group_member(is) && !group_member(was)) any |= awaited_take(engine, batch, is.data);
        if (!group_member(is) && group_member(was)) visibility_await(engine, batch, is.data);
    }
    return any;
}

/* --- the fence --- */

static void exits_text(char out[static TEXT_BYTES], unsigned exits) {
    size_t used = 0;
    out[0] = 0;
    if (exits == all_exits()) {
        snprintf(out, TEXT_BYTES, "for all tools");
        return;
    }
    for (int exit = 0; exit < POLICY_EXIT_END; exit++) {
        if (((exits >> exit) & 1) == 0 || used >= TEXT_BYTES) continue;
        int size = snprintf(out + used, TEXT_BYTES - used, "%s%s", used > 0 ? ", " : "", policy_exit_name((enum policy_exit)exit));
        used += size > 0 ? (size_t)size : 0;
    }
}

/* Returns the exits whose visible objects have changed since consumers were last notified. */
static unsigned changed(struct engine *engine, struct store_batch *batch, struct bytes told, const struct visibility *now) {
    struct visibility before;
    if (visibility_read(&before, told) != OK) return all_exits(); /* written by another version: assume that all changed */
    if (came(engine, batch, &before, now) || groups_differ(engine, before.groups, now->groups)) return all_exits();
    return visibility_changed(&before, now);
}

static void tell(struct engine *engine, struct present *present) {
    struct tombstones *gone = tombstones_of(engine);
    struct bytes told = bytes_of_buf(&gone->terms);
    char text[TEXT_BYTES];
    struct store_batch *batch = store_batch_new(engine->store);
    unsigned exits = told.size > 0 ? changed(engine, batch, told, &present->terms) : 0; /* no terms yet: no consumers */
    rows_put(batch, ROW_KEY(ROW_VISIBILITY), bytes_of_buf(&present->written));
    buf_free(&gone->terms);
    gone->terms = present->written;
    present->written = (struct buf){0};
    if (exits == 0) {
        store_commit(engine->store, batch, 0);
        return;
    }
    tombstones_fence(engine, batch, exits);
    engine_settle(engine); /* the fence must be in effect before the log line appears */
    exits_text(text, exits);
    engine_event(engine, LOG_CONSUMERS_ANEW, LOG_FIELDS(LOG_TEXT("exits", text)),
                 "the set of visible objects has changed (%s): those tools start again, and get the permitted objects anew", text);
}

enum err visibility_load(struct engine *engine) {
    struct buf *awaited = &tombstones_of(engine)->awaited;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_AWAITED), awaited, NULL);
    if (err == OK && (awaited->size % HASH_BYTES != 0 || awaited->size > (size_t)AWAITED_MAX * HASH_BYTES)) err = ERR_CORRUPT;
    return err;
}

/* Loads the stored terms, once. */
static bool told_read(struct engine *engine) {
    struct tombstones *gone = tombstones_of(engine);
    if (gone->terms_read) return true;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_VISIBILITY), &gone->terms, NULL);
    gone->terms_read = err == OK;
    if (!gone->terms_read) engine_fail(engine, "the stored visibility settings cannot be read: %s", err_text(err));
    return gone->terms_read;
}

bool visibility_settle(struct engine *engine) {
    struct present present;
    if (!told_read(engine)) return false;
    const bool made = present_make(engine, &present);
    const bool told = made && bytes_equal(bytes_of_buf(&tombstones_of(engine)->terms), bytes_of_buf(&present.written));
    if (made && !told && !recalls_of(engine)->writing) tell(engine, &present);
    present_free(&present);
    return told;
}

void visibility_pump(struct engine *engine) {
    struct tombstones *gone = tombstones_of(engine);
    uint64_t now = engine_monotonic_ms(engine);
    if (now >= gone->terms_due_ms && !recalls_of(engine)->writing) {
        gone->terms_due_ms = now + EVERY_MS;
        (void)visibility_settle(engine);
    }
    engine_wake_at(engine, gone->terms_due_ms);
}
