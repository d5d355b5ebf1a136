#include "node/engine/base/policy/plain_pages.h"

#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"

static struct row_key token_key(const struct token *token) {
    uint8_t mark[HASH_BYTES];
    token_mark(mark, token->hash);
    return ROW_KEY(ROW_PLAIN_PAGES, mark);
}

void plain_pages_put(struct store_batch *batch, const struct token *token, bool plain) {
    if (plain)
        rows_put_numbers(batch, token_key(token), &(uint64_t){1}, 1);
    else
        rows_drop(batch, token_key(token));
}

bool plain_pages_of(struct engine *engine, const struct token *token) {
    bool plain;
    if (!engine->store) return false;
    if (rows_get(engine->store, token_key(token), NULL, &plain) != OK) return false; /* the definitions disclose nothing more */
    return plain;
}
