#include "node/engine/base/policy/group_names.h"

#include "crypto/bisect.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/base/dir.h"
#include "node/access/tokens.h"
#include "node/engine/base/policy/groups.h"
#include "node/formats/filter/filter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MARK_DIGITS 16

/* --- the sorted table of name-to-group bindings --- */

static uint64_t mark_of(group_owner owner, struct bytes text) {
    uint8_t hash[HASH_BYTES], who[8];
    put_be64(who, owner);
    hash_of(hash, "comity-group-name", bytes_of(who, sizeof who), text);
    return get_be64(hash);
}

static group_owner owner_of(const char *label, struct bytes a, struct bytes b) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, label, a, b);
    return get_be64(hash) | 1; /* set the low bit, because 0 means "no owner" */
}

/* Binary search among the bindings of names to groups: returns the index of the binding with hash `mark`, or the index at which to
   insert it. */
static size_t place_of(const struct group_names *names, uint64_t mark) {
    return BISECT(i, 0, names->count, names->rows[i].mark < mark);
}

static struct group_meaning *row_find(struct group_names *names, uint64_t mark) {
    size_t at = place_of(names, mark);
    return at < names->count && names->rows[at].mark == mark ? &names->rows[at] : NULL;
}

/* Inserts a new binding of a name to a group, with hash `mark`. Returns null if there is no room. */
static struct group_meaning *row_add(struct group_names *names, uint64_t mark) {
    size_t at = place_of(names, mark);
    if (names->count == GROUP_NAMES_MAX) return NULL;
    struct group_meaning *grown = array_room(names->rows, names->count, &names->capacity, sizeof *grown);
    if (!grown) return NULL;
    names->rows = grown;
    memmove(&names->rows[at + 1], &names->rows[at], (names->count - at) * sizeof *names->rows);
    names->rows[at] = (struct group_meaning){.mark = mark};
    names->count++;
    return &names->rows[at];
}

/* Records which group a group name in a token, subscription or hook stands for; `mark` is a hash of the name and of that token,
   subscription or hook. With a null group, the name will stand for the next group that gets it. */
static void bind(struct engine *engine, uint64_t mark, const struct group_known *known) {
    struct group_names *names = &groups_of(engine)->names;
    struct group_meaning *row = row_find(names, mark);
    if (!row) row = row_add(names, mark);
    if (!row) {
        engine_notice(engine, "the name of a group cannot be stored: a new user of the name sees nothing of that group");
        return;
    }
    struct store_batch *batch = store_batch_new(engine->store);
    if (known) memcpy(row->id, known->id, HASH_BYTES);
    rows_put(batch, ROW_KEY(ROW_GROUP_NAME, mark), bytes_of(row->id, HASH_BYTES));
    store_commit(engine->store, batch, 0);
}

static bool row_load(void *context, const struct stored_row *stored) {
    struct engine *engine = context;
    uint64_t mark = stored->numbers[0];
    struct group_meaning *row = stored->value.size == HASH_BYTES ? row_add(&groups_of(engine)->names, mark) : NULL;
    if (row) memcpy(row->id, stored->value.data, HASH_BYTES);
    return true;
}

void group_names_free(struct engine *engine) {
    free(groups_of(engine)->names.rows);
    groups_of(engine)->names = (struct group_names){0};
}

/* --- resolving a name to its group --- */

static bool unbound(const struct group_meaning *row) {
    static const uint8_t nothing[HASH_BYTES];
    return memcmp(row->id, nothing, HASH_BYTES) == 0;
}

/* The only active group that `text` names; null: none, or several. */
static const struct group_known *at_work(const struct engine *engine, struct bytes text) {
    struct group_known *found = NULL;
    if (groups_named(engine, text, &found) != OK) return NULL;
    return group_phase(found, engine_wall_ms(engine)) == ROSTER_OVER ? NULL : found;
}

/* Group names can be reused, so this records which group the name `text` stands for in one token, subscription or hook (`owner`),
   unless that is recorded already. It is the active group of that name, or else the next group to get the name. `before` says that
   the owner may date from a release that did not record this; then, if no active group has the name, the name stands for the ended
   group that had it. */
static void settle(struct engine *engine, group_owner owner, struct bytes text, bool before) {
    uint64_t mark = mark_of(owner, text);
    if (row_find(&groups_of(engine)->names, mark)) return;
    struct group_known *last = NULL;
    const struct group_known *known = at_work(engine, text);
    if (!known && before && groups_named(engine, text, &last) != ERR_NOT_FOUND) known = last;
    bind(engine, mark, known);
}

bool group_meant(struct engine *engine, group_owner owner, struct bytes text, const struct group_known *known) {
    if (owner == 0) return group_is_named(known, text);
    uint64_t mark = mark_of(owner, text);
    const struct group_meaning *row = row_find(&groups_of(engine)->names, mark);
    if (row && !unbound(row)) return memcmp(row->id, known->id, HASH_BYTES) == 0;
    if (!group_is_named(known, text) || at_work(engine, text) != known) return false;
    bind(engine, mark, known);
    return true;
}

/* --- ids of the tokens, subscriptions and hooks that use names --- */

group_owner group_owner_token(const uint8_t token_hash[static HASH_BYTES]) {
    return owner_of("comity-group-token", bytes_of(token_hash, HASH_BYTES), bytes_of(NULL, 0));
}

/* Returns a subscription's id in the table that records which group each group name in a subscription, token or hook stands for.
   The id includes the subscription's creation time, because a subscription's number may be reused after the last subscription was
   removed. */
group_owner group_owner_subscription(uint64_t number, uint64_t created_ms) {
    uint8_t which[16];
    put_be64(which, number);
    put_be64(which + 8, created_ms);
    return owner_of("comity-group-subscription", bytes_of(which, sizeof which), bytes_of(NULL, 0));
}

group_owner group_owner_hook(struct bytes name, struct bytes filter) { return owner_of("comity-group-hook", name, filter); }

static void token_settle(struct engine *engine, const struct token *token, bool before) {
    struct bytes rest = token->scope, text;
    while (token_group_next(&rest, &text)) settle(engine, group_owner_token(token->hash), text, before);
}

static void tokens_settle(struct engine *engine, bool before) {
    SCOPED struct buf file = {0};
    struct tokens tokens = {0};
    size_t line;
    enum err err = dir_read(&file, engine->settings.dir, DIR_TOKENS, TOKENS_FILE_BYTES_MAX);
    if (err == OK) err = tokens_parse(&tokens, bytes_of_buf(&file), &line);
    for (size_t i = 0; err == OK && i < tokens.count; i++) token_settle(engine, &tokens.items[i], before);
    tokens_free(&tokens);
}

void group_names_tokens(struct engine *engine) { tokens_settle(engine, false); }

void group_names_filter(struct engine *engine, group_owner owner, const struct filter *filter, bool before) {
    for (size_t i = 0; filter_asks_group(filter) && i < groups_of(engine)->count; i++)
        settle(engine, owner, bytes_of_text(group_name(groups_of(engine)->list[i])), before);
}

enum err group_names_load(struct engine *engine) {
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_GROUP_NAME), row_load, engine);
    if (err != OK) return err;
    tokens_settle(engine, true);
    return OK;
}
