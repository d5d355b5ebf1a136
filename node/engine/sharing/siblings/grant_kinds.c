/* The core's kinds of grants. */
#include "node/access/rights.h"
#include "node/base/apps.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/policy_gain.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/bonds.h"
#include "node/engine/sharing/siblings/case_grants.h"
#include "node/engine/sharing/siblings/grant_kinds.h"
#include "node/engine/sharing/siblings/profile_grants.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/siblings/standings.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>
#include <sys/param.h>

/* --- names --- */

static void name_or_hex(char out[static ORIGIN_NAME_BYTES], struct bytes name, struct bytes key) {
    if (fields_name_valid(name))
        snprintf(out, ORIGIN_NAME_BYTES, "%.*s", (int)name.size, (const char *)name.data);
    else
        hex_encode(out, bytes_of(key.data, MIN(key.size, 8)));
}

static void line_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    (void)engine;
    name_or_hex(out, access_key(key, 1), key);
}

static void partner_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    struct pin pin;
    const struct bytes earlier = pin_find(engine, key.data, &pin) != SIZE_MAX ? pin.name : bytes_of(NULL, 0);
    const bool named = engine_agency(engine, key.data) || guest_find(engine, key.data);
    name_or_hex(out, named ? bytes_of_text(addressee_name(engine, key.data)) : earlier, key);
}

void grant_group_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    const struct group_known *group = groups_find(engine, key.data);
    name_or_hex(out, bytes_of_text(group ? group_name(group) : ""), key);
}

/* --- taking a change back --- */

static void rights_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    rights_take_back(out, (enum access_file)change->kind, now, change->before, change->after);
}

static void policy_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    policy_file_take_back(out, now, change->before, change->after);
}

static void standing_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    standing_take_back(out, now, change->before, change->after);
}

static void limit_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    buf_put(out, now.size == 0 && change->after.size == 0 ? change->before : now);
}

void grant_whole_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    if (change->after.size == 0) buf_put(out, now);
}

/* A group that was followed before stays followed, with the earlier limit and for the members that the earlier decision covered. */
static void follow_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    struct follow_terms before, after, terms;
    if (!follow_terms_read(&before, change->before) || !follow_terms_read(&after, change->after) ||
        !follow_terms_read(&terms, now)) {
        grant_whole_back(out, change, now);
        return;
    }
    if (after.label_max > before.label_max) terms.label_max = MIN(terms.label_max, before.label_max);
    terms.decided_ms = MIN(terms.decided_ms, before.decided_ms);
    /* A decision that was made before the roster came has no members, and would take today's. */
    if (before.members.size > 0) {
        terms.members = before.members;
        terms.former = before.former;
    }
    out->failed |= follow_terms_write(out, &terms) != OK;
}

/* --- states that are no shared settings --- */

static enum err pin_state_read(struct buf *out, const struct engine *engine, struct bytes key) {
    struct pin pin;
    if (pin_find(engine, key.data, &pin) != SIZE_MAX && pin.pinned) buf_put(out, pin_state(true));
    return buf_result(out);
}

/* See origin_kind_stands. */
static enum err leave(struct engine *engine, struct bytes key, struct bytes state, const char *by) {
    (void)engine;
    (void)key;
    (void)state;
    (void)by;
    return OK;
}

static enum err policy_state_read(struct buf *out, const struct engine *engine, struct bytes key) {
    (void)key;
    return policy_here(out, engine);
}

static enum err policy_state_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by) {
    (void)key;
    origins_asked(engine, ACCESS_POLICY, by);
    const enum err err = policy_impose(engine, state);
    origins_asked_end(engine, ACCESS_POLICY);
    return err;
}

/* --- the table --- */

static bool line_gone(struct bytes before, struct bytes after) { return before.size > 0 && after.size == 0; }

static const struct grant_kind KINDS[] = {
    {ACCESS_TOKENS, "token", 0, line_name, rights_back},
    {ACCESS_CONSTITUENTS, "token", 0, line_name, rights_back},
    {ACCESS_GUESTS, "guest", 0, line_name, rights_back, .drops = line_gone, .dropped = WORK_GUEST_GONE},
    {ACCESS_CLIENTS, "client", 0, line_name, rights_back},
    {ACCESS_USERS, "user", 0, line_name, rights_back},
    {ACCESS_RIGHTS, "user-rights", 0, line_name, rights_back},
    {ACCESS_PIN, "partner", AGENCY_ID_BYTES, partner_name, grant_whole_back, pin_state_read, leave},
    {ACCESS_AGREEMENT, "agreement", AGREEMENT_BOND_KEY_BYTES, agreement_bond_name, grant_whole_back, agreement_bond_state, leave},
    {ACCESS_GROUP, "group", HASH_BYTES, grant_group_name, grant_whole_back, group_bond_state, leave},
    {ACCESS_GROUP_LINK, "group-link", HASH_BYTES, grant_group_name, link_bond_take_back, link_bond_state, link_bond_impose},
    {ACCESS_LIMIT, "label-limit", AGENCY_ID_BYTES, partner_name, limit_back},
    {ACCESS_STANDING, "standing", AGENCY_ID_BYTES, partner_name, standing_back},
    {ACCESS_POLICY, "policy", 0, line_name, policy_back, policy_state_read, policy_state_impose},
    {ACCESS_FOLLOW, "followed-group", HASH_BYTES, grant_group_name, follow_back},
    {ACCESS_PROFILE, "profile", HASH_BYTES, grant_group_name, profile_grant_take_back, profile_grant_state, profile_grant_impose},
    {ACCESS_CASE_LABEL, "case-label", sizeof(struct case_grant_key), label_grant_name, label_grant_take_back, label_grant_state,
     label_grant_impose},
};

/* Only a later release knows the kind. */
static const struct grant_kind UNKNOWN = {.name = "", .name_of = line_name, .take_back = grant_whole_back};

const struct grant_kind *grant_kind_of(uint64_t kind) {
    for (size_t i = 0; i < countof(KINDS); i++)
        if (KINDS[i].kind == kind) return &KINDS[i];
    EACH_APP_ROW (row, grants, name)
        if (row->kind == kind) return row;
    return &UNKNOWN;
}

const char *origin_kind_name(uint64_t kind) { return grant_kind_of(kind)->name; }

bool origin_kind_recorded(uint64_t kind) { return grant_kind_of(kind) != &UNKNOWN; }

/* Not so a user: a login link that is gone still voids the passphrase that it sets, also if that has yet to arrive. */
bool origin_kind_spends(uint64_t kind) {
    return (access_kind(kind) && kind != ACCESS_USERS) || kind == ACCESS_STANDING || grant_kind_of(kind)->spends;
}

bool origin_key_fits(uint64_t kind, struct bytes key) {
    return grant_kind_of(kind)->key_bytes == 0 || grant_kind_of(kind)->key_bytes == key.size;
}

void origin_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, uint64_t kind, struct bytes key) {
    (origin_key_fits(kind, key) ? grant_kind_of(kind) : &UNKNOWN)->name_of(out, engine, key);
}

void origin_take_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    grant_kind_of(change->kind)->take_back(out, change, now);
}

enum err grant_state(struct buf *out, const struct engine *engine, uint64_t kind, struct bytes key) {
    struct access_line line;
    if (grant_kind_of(kind)->state) return grant_kind_of(kind)->state(out, engine, key);
    if (access_said(engine, kind, key, &line)) buf_put(out, line.text);
    return buf_result(out);
}

enum err grant_impose(struct engine *engine, uint64_t kind, struct bytes key, struct bytes state, const char *by, bool narrows) {
    if (grant_kind_of(kind)->impose) return grant_kind_of(kind)->impose(engine, key, state, by);
    origins_asked(engine, kind, by);
    const enum err err = access_impose(engine, kind, key, state, narrows);
    origins_asked_end(engine, kind);
    return err;
}
