#include "node/engine/sharing/siblings/suspensions.h"

#include "gossip/codec/schema_table.h"
#include "node/base/dir.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/base/policy/policy_gain.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/bonds.h"
#include "node/engine/sharing/siblings/decisions.h"
#include "node/engine/sharing/siblings/descent.h"
#include "node/engine/sharing/siblings/profile_grants.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/siblings/standings.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#define WAKE_MS 20
/* The two values of a shared setting of kind ACCESS_STOLEN, in which a node reports on a theft. TOLD: the node was told of the
   theft. REVIEWED: it has reviewed the stolen node's grants. */
#define TOLD     "0"
#define REVIEWED "1"

SCHEMA(suspension, IS(1), UINT(kind, 1, 255), BIN(key), RECORD(origin, origin), UINT(at_ms), BIN(held), FIXED(left));

/* --- entries --- */

static void key_of(uint8_t out[static SUSPENSION_KEY_BYTES], const struct origin_row *row) {
    uint8_t hash[HASH_BYTES], head[NODE_ID_BYTES + 1];
    memcpy(head, row->origin.node_id, NODE_ID_BYTES);
    head[NODE_ID_BYTES] = (uint8_t)row->change.kind;
    hash_of(hash, "comity-suspension", bytes_of(head, sizeof head), row->change.key);
    memcpy(out, hash, SUSPENSION_KEY_BYTES);
}

static bool has_key(const struct origin_row *row, struct bytes key) {
    uint8_t own[SUSPENSION_KEY_BYTES];
    key_of(own, row);
    return bytes_equal(bytes_of(own, sizeof own), key);
}

static bool entry_read(struct suspension *out, struct bytes text) {
    if (!suspension_read(out, text) || !origin_kind_recorded(out->kind)) return false;
    return origin_key_fits(out->kind, out->key);
}

bool suspension_next(const struct engine *engine, size_t *at, struct access_line *line, struct suspension *out) {
    for (; access_each(engine, ACCESS_SUSPENDED, at, line); ++*at)
        if (line->key.size == SUSPENSION_KEY_BYTES && entry_read(out, line->text)) return true;
    return false;
}

static void partner_put(struct buf *rows, struct buf *since, struct bytes agency_id, unsigned bits, uint64_t since_ms) {
    if (bits == 0 || agency_id.size != AGENCY_ID_BYTES) return;
    buf_put(rows, agency_id);
    buf_put_u8(rows, (uint8_t)bits);
    if (!(bits & (STANDING_SUSPENDED | STANDING_PINNED_BY_THIEF))) return;
    buf_put(since, agency_id);
    buf_put_u64(since, since_ms);
}

static void kept_put(struct buf *kept, const struct access_line *line) {
    struct follow_kept row = {.at_ms = line->changed_ms};
    if (line->key.size != AGENCY_ID_BYTES) return;
    memcpy(row.agency_id, line->key.data, AGENCY_ID_BYTES);
    buf_put_raw(kept, &row, sizeof row);
}

static void bonds_list(struct engine *engine) {
    struct buf *known = &suspended_partners_of(engine)->bonds, bonds = {0};
    struct access_line line;
    struct suspension suspension;
    for (size_t i = 0; suspension_next(engine, &i, &line, &suspension); i++)
        if (suspension.kind == ACCESS_AGREEMENT || suspension.kind == ACCESS_GROUP)
            buf_put_raw(&bonds, suspension.key.data, HASH_BYTES);
    if (bonds.failed) engine_fail(engine, "out of memory for suspended agreements and groups");
    if (!bytes_equal(bytes_of_buf(&bonds), bytes_of_buf(known))) {
        engine->facts_changes++;
        engine->recipients_changes++;
        engine->recipients_changed = "an agreement or group was suspended or confirmed while publishing: publish the rest again";
    }
    buf_free(known);
    *known = bonds;
}

void suspensions_partners_list(struct engine *engine) {
    struct buf *known = &suspended_partners_of(engine)->rows, *since = &suspended_partners_of(engine)->since;
    struct buf rows = {0}, followed = {0}, kept = {0};
    struct access_line line;
    struct suspension suspension;
    bonds_list(engine);
    buf_clear(since);
    for (size_t i = 0; suspension_next(engine, &i, &line, &suspension); i++)
        if (suspension.kind == ACCESS_PIN) partner_put(&rows, since, suspension.key, STANDING_PINNED_BY_THIEF, suspension.at_ms);
    for (size_t i = 0; access_each(engine, ACCESS_STANDING, &i, &line); i++)
        partner_put(&rows, since, line.key, standing_bits(line.text), line.changed_ms);
    if (rows.failed || since->failed) engine_fail(engine, "out of memory for suspended partners");
    for (size_t i = 0; access_each(engine, ACCESS_FOLLOW, &i, &line); i++) follows_row_put(&followed, line.key, line.text);
    /* A person keeps a partner by resuming it, or by accepting one that a roster had pinned. */
    for (size_t i = 0; followed.size > 0 && access_each(engine, ACCESS_STANDING, &i, &line); i++)
        if (!(standing_bits(line.text) & STANDING_SUSPENDED)) kept_put(&kept, &line);
    for (size_t i = 0; followed.size > 0 && access_each(engine, ACCESS_LIMIT, &i, &line); i++)
        if (line.text.size == 0) kept_put(&kept, &line);
    if (follows_set(engine, &followed, &kept) || !bytes_equal(bytes_of_buf(&rows), bytes_of_buf(known))) {
        engine->facts_changes++;
        engine->recipients_changes++;
        engine->recipients_changed = "a partner's standing changed while publishing: publish the rest again";
    }
    buf_free(known);
    *known = rows;
}

enum err suspensions_load(struct engine *engine) {
    suspensions_of(engine)->file_due = true;
    suspensions_partners_list(engine);
    return OK;
}

void suspensions_free(struct engine *engine) {
    buf_free(&suspended_partners_of(engine)->rows);
    buf_free(&suspended_partners_of(engine)->since);
    buf_free(&suspended_partners_of(engine)->bonds);
}

static bool is_revoked(const struct engine *engine, const uint8_t *node_id) {
    const struct agency_node *node = agency_node_find(gossip_agency(engine->gossip, 0), node_id);
    return node && node->revoked;
}

/* A node that has missed the suspension sees no change when the grant is confirmed. The stolen node's row then becomes that of the
   confirming node. Every other row is deleted: the grant was discarded, or its return has a row of its own. */
static enum err row_settle(struct engine *engine, struct store_batch *batch, size_t at, struct origin_row *row,
                           const struct origin *decider) {
    const struct grant_change *change = &row->change;
    SCOPED struct buf state = {0}, narrowed = {0};
    struct origin_row other;
    /* A bond stands, so nothing else would say who has confirmed it. */
    const bool stands = origin_kind_stands(change->kind);
    bool adopted = (stands || !row->reviewed) && change->kind != ACCESS_PIN;
    for (size_t i = 0; adopted && (i = origin_next(engine, i, change->kind, change->key, &other)) != SIZE_MAX; i++)
        adopted =
            memcmp(other.origin.node_id, decider->node_id, NODE_ID_BYTES) != 0 || !bytes_equal(other.change.after, change->after);
    if (adopted && !stands && grant_state(&state, engine, change->kind, change->key) == OK) {
        origin_take_back(&narrowed, change, bytes_of_buf(&state));
        adopted = narrowed.failed || !bytes_equal(bytes_of_buf(&narrowed), bytes_of_buf(&state));
    }
    row->origin = *decider;
    row->inherited = row->reviewed = false;
    if (adopted) return records_keep(&origins_of(engine)->rows, batch, at, origin_row_schema(), row, NULL);
    records_drop(&origins_of(engine)->rows, batch, at);
    return OK;
}

enum err suspension_note(struct engine *engine, struct store_batch *batch, struct bytes before, const struct access_line *line,
                         const struct origin *origin) {
    char name[ORIGIN_NAME_BYTES], node[9], about[ORIGIN_NAME_BYTES + 64];
    const bool ends = line->text.size == 0;
    struct suspension suspension;
    struct origin_row row;
    struct pin pin;
    enum err err = OK;
    origins_of(engine)->changed = true;
    /* When a person ends a grant's suspension, settle the records of the stolen node's changes that caused the suspension. Do so
       only if the ending is reported by the node at which the person decided, and the changes came from a different, revoked node.
       Thus no node can delete the records of its own changes. */
    for (size_t i = origins_of(engine)->rows.count; err == OK && ends && origin && origin->maker && i-- > 0;)
        if (origin_at(engine, i, &row) && has_key(&row, line->key) && is_revoked(engine, row.origin.node_id) &&
            memcmp(row.origin.node_id, origin->node_id, NODE_ID_BYTES) != 0)
            err = row_settle(engine, batch, i, &row, origin);
    if (err != OK || !origin || ends == (before.size == 0) || !entry_read(&suspension, ends ? before : line->text)) return err;
    origin_grant_name(name, engine, suspension.kind, suspension.key);
    hex_encode(node, bytes_of(suspension.origin.node_id, 4));
    snprintf(about, sizeof about, "%s %s, from stolen node %s", origin_kind_name(suspension.kind), name, node);
    ledger_act(engine, batch, NULL, ends ? "suspension ended" : "grant suspended", about);
    if (!ends || suspension.kind != ACCESS_PIN || pin_find(engine, suspension.key.data, &pin) == SIZE_MAX || !pin.pinned) return OK;
    /* A suspended partner stays pinned, so ending the suspension does not change the pin. Record explicitly that the node that
       ended the suspension is now the origin of the pin. */
    const struct grant_change change = {ACCESS_PIN, suspension.key, pin.generation, pin_state(true), pin_state(true)};
    return origin_note(engine, batch, &change, origin);
}

static void state_hash(uint8_t out[static HASH_BYTES], struct bytes state) {
    hash_of(out, "comity-suspended-state", state, bytes_of(NULL, 0));
}

/* --- suspending --- */

/* Reverts a policy change in the running policy too, since the policy file is read only at a start or reload. */
static enum err running_policy_narrow(struct engine *engine, const struct grant_change *change) {
    struct policy_settings *before = policy_text_parse(change->before), *after = policy_text_parse(change->after);
    enum err err = before && after ? policy_take_back(&engine->policy, before, after) : OK;
    engine->facts_changes++;
    policy_text_free(before);
    policy_text_free(after);
    return err;
}

/* Undoes, in `state` (the current state of a grant), each change that a stolen node made to the grant and that the suspension with
   this key covers. The newest comes first, so that a field that was changed twice gets its first value. */
static enum err changes_take_back(struct engine *engine, const struct suspension *suspension, struct bytes key, struct buf *state) {
    struct origin_row row;
    enum err err = buf_result(state);
    for (size_t i = origins_of(engine)->rows.count; err == OK && i-- > 0;) {
        struct buf narrowed = {0};
        if (!origin_at(engine, i, &row) || row.reviewed || !bytes_equal(row.change.key, suspension->key) || !has_key(&row, key))
            continue;
        origin_take_back(&narrowed, &row.change, bytes_of_buf(state));
        buf_free(state);
        *state = narrowed;
        err = buf_result(state);
        if (err == OK && row.change.kind == ACCESS_POLICY) err = running_policy_narrow(engine, &row.change);
    }
    return err;
}

/* Marks the stolen node's changes that a suspension reverted as reviewed, so that they are not reverted again if somebody grants
   the same right later. Call this last, so that after a crash the review runs again. */
static enum err changes_mark(struct engine *engine, const struct suspension *suspension, struct bytes key) {
    struct store_batch *batch = store_batch_new(engine->store);
    struct origin_row row;
    enum err err = OK;
    for (size_t i = 0; err == OK && (i = origin_next(engine, i, suspension->kind, suspension->key, &row)) != SIZE_MAX; i++) {
        row.reviewed = true;
        if (has_key(&row, key)) err = records_keep(&origins_of(engine)->rows, batch, i, origin_row_schema(), &row, NULL);
    }
    store_commit(engine->store, batch, 0);
    return err;
}

static enum err suspend(struct engine *engine, const struct origin_row *first) {
    uint8_t key_bytes[SUSPENSION_KEY_BYTES] = {0};
    const struct bytes key = bytes_of(key_bytes, sizeof key_bytes);
    SCOPED struct buf grant = {0}, held = {0}, left = {0}, text = {0};
    struct suspension suspension = {.kind = first->change.kind, .origin = first->origin, .at_ms = first->at_ms};
    key_of(key_bytes, first);
    buf_put(&grant, first->change.key);
    suspension.key = bytes_of_buf(&grant);
    enum err err = grant.failed ? ERR_MEMORY : grant_state(&held, engine, suspension.kind, suspension.key);
    buf_put(&left, bytes_of_buf(&held));
    if (err == OK) err = changes_take_back(engine, &suspension, key, &left);
    if (err == OK && !bytes_equal(bytes_of_buf(&held), bytes_of_buf(&left))) {
        suspension.held = bytes_of_buf(&held);
        state_hash(suspension.left, bytes_of_buf(&left));
        if (suspension_write(&text, &suspension) == OK) access_say(engine, ACCESS_SUSPENDED, key, bytes_of_buf(&text), false);
        err = grant_impose(engine, suspension.kind, suspension.key, bytes_of_buf(&left), "a suspension", true);
    }
    if (err == OK) err = changes_mark(engine, &suspension, key);
    return err;
}

/* --- stolen nodes --- */

struct report_key {
    uint8_t stolen_id[NODE_ID_BYTES], node_id[NODE_ID_BYTES];
};

static struct bytes report_key(struct report_key *out, const uint8_t *stolen_id, const uint8_t *node_id) {
    memcpy(out->stolen_id, stolen_id, NODE_ID_BYTES);
    memcpy(out->node_id, node_id, NODE_ID_BYTES);
    return bytes_of(out, sizeof *out);
}

bool suspensions_report_by(struct bytes key, const uint8_t *node_id) {
    return key.size == sizeof(struct report_key) && memcmp(key.data + NODE_ID_BYTES, node_id, NODE_ID_BYTES) == 0;
}

uint64_t suspensions_reviewed_ms(const struct engine *engine, const uint8_t *stolen_id, const uint8_t *node_id) {
    struct report_key key;
    struct access_line line;
    const bool said =
        access_said(engine, ACCESS_STOLEN, report_key(&key, stolen_id, node_id), &line) && bytes_equal_text(line.text, REVIEWED);
    return said ? line.changed_ms : UINT64_MAX;
}

bool suspensions_reviewed_at(const struct engine *engine, const uint8_t *stolen_id, const uint8_t *node_id) {
    return suspensions_reviewed_ms(engine, stolen_id, node_id) != UINT64_MAX;
}

static void stolen_say(struct engine *engine, const uint8_t *stolen_id, const char *text) {
    struct report_key key;
    access_say(engine, ACCESS_STOLEN, report_key(&key, stolen_id, engine->node_id), bytes_of_text(text), false);
}

static bool is_stolen(const struct engine *engine, const struct agency *own, const struct agency_node *node) {
    struct report_key key;
    struct access_line line;
    if (!node->revoked) return false;
    bool said = (node->suspended ? node->suspended_seq : node->revoked_seq) == 0;
    for (size_t i = 0; i < own->node_count; i++)
        said =
            said || (access_said(engine, ACCESS_STOLEN, report_key(&key, node->id, own->nodes[i].id), &line) && line.text.size > 0);
    return said;
}

/* `comity node revoke --stolen` writes the node's id to a file, so that it also works while this node is stopped. */
static void file_take(struct engine *engine) {
    SCOPED struct buf file = {0};
    struct bytes line;
    uint8_t node_id[NODE_ID_BYTES];
    size_t number = 0;
    enum err err = dir_read(&file, engine->settings.dir, DIR_STOLEN, DIR_STOLEN_BYTES_MAX);
    for (struct bytes rest = bytes_of_buf(&file); err == OK && fields_line(&line, &rest, &number);)
        if (hex_decode(node_id, sizeof node_id, line) && !suspensions_reviewed_at(engine, node_id, engine->node_id))
            stolen_say(engine, node_id, TOLD);
    if (err == OK) store_wait(engine->store);
    if (err == OK) err = dir_remove(engine->settings.dir, DIR_STOLEN);
    if (err != OK && err != ERR_NOT_FOUND) engine_notice(engine, "the file \"" DIR_STOLEN "\" cannot be used: %s", err_text(err));
}

static bool file_exists(const struct engine *engine, const char *name) {
    char path[DIR_PATH_MAX];
    struct stat facts;
    return dir_path(path, engine->settings.dir, name) == OK && stat(path, &facts) == 0;
}

/* A restored node reads its siblings' logs in any order. So it may hear that a suspension has ended, or that its grant is back,
   before the maker's statement comes, which alone counts. It shows and sends nothing until it has read them all. */
static bool confirmation_may_follow(const struct engine *engine, const struct origin_row *row) {
    uint8_t key[SUSPENSION_KEY_BYTES];
    struct access_line line;
    key_of(key, row);
    if (!engine->replaying) return false;
    if (access_said(engine, ACCESS_SUSPENDED, bytes_of(key, sizeof key), &line) && line.text.size == 0) return true;
    return access_said(engine, row->change.kind, row->change.key, &line) && line.generation > row->change.generation;
}

/* Suspends the grants that were made by the stolen node `node_id`. *found is set if there was one. False: a grant is left. */
static bool grants_review(struct engine *engine, const uint8_t *node_id, bool *found) {
    const struct records *rows = &origins_of(engine)->rows;
    struct origin_row row;
    bool complete = true;
    for (size_t i = rows->count; i-- > 0;) {
        /* A suspension that removes a grant deletes its rows, so the table may have become shorter. */
        if (i >= rows->count || !origin_at(engine, i, &row) || row.reviewed) continue;
        if (memcmp(row.origin.node_id, node_id, NODE_ID_BYTES) != 0) continue;
        if (confirmation_may_follow(engine, &row)) {
            complete = false;
            continue;
        }
        *found = true;
        enum err err = suspend(engine, &row);
        if (err != OK)
            engine_notice(engine, "a grant of a stolen node is NOT suspended (%s): see `comity grant list`", err_text(err));
        complete &= err == OK;
    }
    return complete;
}

/* After the theft of a node, removes all acknowledgements of matters from the settings that this agency's nodes share, because the
   thief may have made any of them. Each node keeps the acknowledgements that were made locally. */
static void acknowledgements_void(struct engine *engine) {
    struct access_line line;
    SCOPED struct buf key = {0};
    for (size_t i = 0; access_each(engine, ACCESS_MATTER, &i, &line); i++) {
        buf_clear(&key);
        buf_put(&key, line.key);
        if (line.text.size > 0 && !key.failed) access_say(engine, ACCESS_MATTER, bytes_of_buf(&key), bytes_of(NULL, 0), false);
    }
}

static void decisions_count(void *context, const struct decisions *some) {
    struct decisions_counted *counted = context;
    *(some->suspended ? &counted->suspended : &counted->in_force) += some->count;
}

static bool decisions_review(struct engine *engine, const uint8_t *node_id, struct decisions_counted *out) {
    *out = (struct decisions_counted){0};
    enum err err = decisions_suspend(engine, node_id);
    if (err == OK) err = decisions_each(engine, node_id, decisions_count, out);
    if (err == OK) err = decisions_each(engine, NULL, decisions_count, out);
    if (err != OK)
        engine_notice(engine, "decisions of a stolen node may NOT be suspended (%s): see `comity grant list`", err_text(err));
    return err == OK;
}

static void node_review(struct engine *engine, const uint8_t *node_id, struct decisions_counted *decisions) {
    const bool first = !suspensions_reviewed_at(engine, node_id, engine->node_id);
    bool news = first, complete = !first || descent_complete(engine) == OK;
    complete &= grants_review(engine, node_id, &news);
    /* Repeat until nothing changes: a partner that has just been suspended may have introduced further partners. */
    for (suspensions_partners_list(engine); news && introduced_attribute(engine, node_id); suspensions_partners_list(engine))
        complete &= grants_review(engine, node_id, &news);
    complete &= decisions_review(engine, node_id, decisions);
    complete &= permissions_withdraw_of(engine, node_id) == OK;
    if (first) acknowledgements_void(engine);
    if (first) complete &= profile_grants_renew(engine) == OK;
    if (complete) stolen_say(engine, node_id, REVIEWED);
}

/* Has the partner been removed, or the agreement or the place in the group ended? Not while this node has yet to hear of it. */
static bool is_gone(const struct engine *engine, const struct suspension *suspension) {
    struct pin pin;
    if (suspension->kind == ACCESS_PIN) return pin_find(engine, suspension->key.data, &pin) != SIZE_MAX && !pin.pinned;
    return bond_ended(engine, suspension->kind, suspension->key);
}

/* What is gone needs no suspension. */
static void gone_forget(struct engine *engine) {
    struct access_line line;
    struct suspension suspension;
    uint8_t key[SUSPENSION_KEY_BYTES];
    for (size_t i = 0; suspension_next(engine, &i, &line, &suspension); i++) {
        if (!is_gone(engine, &suspension)) continue;
        memcpy(key, line.key.data, sizeof key);
        access_say(engine, ACCESS_SUSPENDED, bytes_of(key, sizeof key), bytes_of(NULL, 0), false);
    }
}

bool suspensions_due(const struct engine *engine) {
    const struct suspensions *state = suspensions_of(engine);
    const struct agency *own = gossip_agency(engine->gossip, 0);
    return origins_of(engine)->changed || state->file_due || state->replaying != engine->replaying ||
           memcmp(state->chain_head, own->head, HASH_BYTES) != 0 || memcmp(state->charter, own->charter, HASH_BYTES) != 0;
}

bool suspensions_review(struct engine *engine) {
    struct suspensions *state = suspensions_of(engine);
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const struct agency_node *self = agency_node_find(own, engine->node_id);
    if (!suspensions_due(engine) || access_due(engine)) return false;
    if (state->file_due) file_take(engine);
    for (size_t i = 0; i < own->node_count; i++) {
        state->stolen[i] = self && !self->revoked && is_stolen(engine, own, &own->nodes[i]);
        if (state->stolen[i]) node_review(engine, own->nodes[i].id, &state->decisions[i]);
    }
    gone_forget(engine);
    suspensions_partners_list(engine);
    state->web_key = file_exists(engine, DIR_WEB_KEY);
    state->live_key = file_exists(engine, DIR_LIVE_KEY);
    memcpy(state->chain_head, own->head, HASH_BYTES);
    memcpy(state->charter, own->charter, HASH_BYTES);
    state->replaying = engine->replaying;
    state->file_due = origins_of(engine)->changed = false;
    return access_due(engine);
}

void suspensions_work(struct engine *engine) {
    struct suspensions *state = suspensions_of(engine);
    state->wake_ms = state->awaited ? engine_monotonic_ms(engine) + WAKE_MS : 0;
    state->awaited = false;
}

uint64_t suspensions_due_ms(const struct engine *engine) {
    return suspensions_of(engine)->wake_ms ? suspensions_of(engine)->wake_ms : UINT64_MAX;
}

/* --- a person's decision --- */

enum err suspension_end(struct engine *engine, const struct client *client, struct bytes key, bool restore) {
    char by[PRINCIPAL_TEXT_BYTES];
    uint8_t hash[HASH_BYTES];
    struct access_line line;
    struct suspension suspension;
    SCOPED struct buf text = {0}, state = {0};
    if (access_said(engine, ACCESS_SUSPENDED, key, &line)) buf_put(&text, line.text);
    enum err err = entry_read(&suspension, bytes_of_buf(&text)) ? OK : ERR_NOT_FOUND;
    principal_text(by, &client->principal);
    if (err == OK && restore && !origin_kind_stands(suspension.kind)) {
        err = grant_state(&state, engine, suspension.kind, suspension.key);
        state_hash(hash, bytes_of_buf(&state));
        if (err == OK && memcmp(hash, suspension.left, HASH_BYTES) != 0) err = ERR_CHAIN;
        if (err == OK) err = grant_impose(engine, suspension.kind, suspension.key, suspension.held, by, false);
    }
    if (err == OK) {
        origins_asked(engine, ACCESS_SUSPENDED, by);
        access_say(engine, ACCESS_SUSPENDED, key, bytes_of(NULL, 0), false);
        origins_asked_end(engine, ACCESS_SUSPENDED);
        suspensions_partners_list(engine);
        store_wait(engine->store);
    }
    return err;
}
