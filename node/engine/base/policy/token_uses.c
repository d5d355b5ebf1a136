#include "node/engine/base/policy/token_uses.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <sys/param.h>

#define PULL_MS       MINUTE_MS
#define PULLS_REGULAR 4
#define MONTH_MS      (31 * DAY_MS)
#define KEEP_EVERY_MS (15 * MINUTE_MS)
#define GRACE_MS      HOUR_MS /* more than a restart can forget */

SCHEMA_FOR(token_use);
SCHEMA(token_use, IS(1), UINT(token), UINT(last_ms), UINT(pulls), UINT(pull_ms), UINT(pause_ms), UINT(pause_before_ms),
       UINT(month_ms));

/* The token's row, else a free one, else the one that was unused for longest. */
static struct token_use *row_for(const struct engine *engine, uint64_t token) {
    struct token_use *rows = token_uses_of(engine)->rows, *oldest = rows;
    for (struct token_use *row = rows; row < rows + TOKENS_MAX; row++) {
        if (row->token == token || row->token == 0) return row;
        if (row->last_ms < oldest->last_ms) oldest = row;
    }
    return oldest;
}

/* A row of another form only costs a warning, so the node starts without it. */
static bool row_load(void *context, const struct stored_row *row) {
    struct token_use use = {0};
    if (token_use_read(&use, row->value)) *row_for(context, use.token) = use;
    return true;
}

enum err token_uses_load(struct engine *engine) { return rows_each(engine->store, ROW_RANGE(ROW_TOKEN_USE), row_load, engine); }

static void keep(struct engine *engine, struct token_use *use, uint64_t replaced) {
    struct store_batch *batch = store_batch_new(engine->store);
    if (replaced != 0) rows_drop(batch, ROW_KEY(ROW_TOKEN_USE, replaced));
    if (rows_put_record(batch, ROW_KEY(ROW_TOKEN_USE, use->token), token_use_schema(), use) == OK) use->kept_ms = use->last_ms;
    store_commit(engine->store, batch, 0);
}

void token_use_note(struct engine *engine, const struct token *token) {
    const uint64_t now_ms = engine_wall_ms(engine), owner = group_owner_token(token->hash);
    struct token_use *use = row_for(engine, owner);
    const uint64_t replaced = use->token != owner ? use->token : 0;
    if (use->token != owner) *use = (struct token_use){.token = owner, .last_ms = now_ms, .month_ms = now_ms};
    /* The differences wrap if the clock was set back, which begins a new month and a new pull. */
    if (now_ms - use->month_ms >= MONTH_MS) {
        use->pause_before_ms = use->pause_ms;
        use->pause_ms = 0;
        use->month_ms = now_ms;
    }
    if (now_ms > use->last_ms) use->pause_ms = MAX(use->pause_ms, now_ms - use->last_ms);
    use->last_ms = now_ms;
    const bool pull = now_ms - use->pull_ms >= PULL_MS;
    if (pull) use->pull_ms = now_ms;
    use->pulls += pull;
    if ((pull && use->pulls <= PULLS_REGULAR) || now_ms - use->kept_ms >= KEEP_EVERY_MS) keep(engine, use, replaced);
}

struct token_use token_use_of(const struct engine *engine, const struct token *token) {
    const uint64_t owner = group_owner_token(token->hash);
    const struct token_use *use = row_for(engine, owner);
    return use->token == owner ? *use : (struct token_use){0};
}

uint64_t token_use_overdue_ms(const struct token_use *use) {
    return use->pulls < PULLS_REGULAR ? 0 : use->last_ms + 2 * MAX(use->pause_ms, use->pause_before_ms) + GRACE_MS;
}
