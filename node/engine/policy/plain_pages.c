#include "node/engine/policy/plain_pages.h"

#include "node/engine/runtime/records.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/keys.h"

static void key_of(char out[static STORE_META_KEY_BYTES_MAX + 1], const struct token *token) {
    uint8_t mark[HASH_BYTES];
    token_mark(mark, token->hash);
    meta_name_of(out, META_PLAIN_PAGES, mark);
}

void plain_pages_put(struct store_batch *batch, const struct token *token, bool plain) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    key_of(key, token);
    if (plain)
        meta_numbers_put(batch, key, &(uint64_t){1}, 1);
    else
        store_batch_meta_delete(batch, key);
}

bool plain_pages_of(struct engine *engine, const struct token *token) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    uint64_t plain;
    if (!engine->store) return false;
    key_of(key, token);
    return meta_numbers(engine->store, key, &plain, 1) == OK;
}
