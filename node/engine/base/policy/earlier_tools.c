#include "node/engine/base/policy/earlier_tools.h"

#include "node/access/clients.h"
#include "node/access/tokens.h"
#include "node/base/dir.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/hook/settings/hook_file.h"

#include <stdlib.h>

static uint64_t mark_of(const char *kind, struct bytes identity) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-earlier-tool", bytes_of_text(kind), identity);
    return get_be64(hash);
}

static uint64_t token_of(const struct token *token) { return mark_of("token", bytes_of(token->hash, sizeof token->hash)); }
uint64_t tool_mark_client(const struct live_client *client) { return mark_of("client", bytes_of(client->key, sizeof client->key)); }
uint64_t tool_mark_hook(const struct hook *hook) { return mark_of("hook", bytes_of_text(hook->name)); }

/* --- the first start --- */

/* A missing file counts as empty. */
static enum err file_read(struct buf *out, const struct engine *engine, const char *name, size_t bytes_max) {
    buf_clear(out);
    const enum err err = dir_read(out, engine->settings.dir, name, bytes_max);
    return err == ERR_NOT_FOUND ? OK : err;
}

enum err tool_marks_gather(struct buf *out, const struct engine *engine) {
    struct hook_file *hooks = calloc(1, sizeof *hooks);
    struct tokens tokens = {0};
    struct live_clients clients = {0};
    SCOPED struct buf file = {0};
    size_t line;
    if (!hooks) return ERR_MEMORY;
    bool whole = file_read(&file, engine, DIR_TOKENS, TOKENS_FILE_BYTES_MAX) == OK &&
                 tokens_parse(&tokens, bytes_of_buf(&file), &line) == OK;
    whole &= file_read(&file, engine, DIR_CLIENTS, LIVE_CLIENTS_FILE_BYTES_MAX) == OK &&
             live_clients_parse(&clients, bytes_of_buf(&file), &line) == OK;
    whole &= file_read(&file, engine, DIR_HOOKS, HOOKS_FILE_BYTES_MAX) == OK &&
             (file.size == 0 || hook_file_parse(hooks, bytes_of_buf(&file), DIR_HOOKS, NULL) == OK);
    for (size_t i = 0; i < tokens.count; i++)
        if (tokens.items[i].routes == 0) buf_put_u64(out, token_of(&tokens.items[i]));
    for (size_t i = 0; i < clients.count; i++) buf_put_u64(out, tool_mark_client(&clients.items[i]));
    for (size_t i = 0; i < hooks->count; i++)
        if (hooks->hooks[i].name) buf_put_u64(out, tool_mark_hook(&hooks->hooks[i]));
    tokens_free(&tokens);
    live_clients_free(&clients);
    hook_file_free(hooks);
    free(hooks);
    return whole ? buf_result(out) : ERR_IO;
}

enum err earlier_tools_load(struct engine *engine) {
    struct buf *marks = &earlier_tools_of(engine)->marks;
    bool noted, ran = false, converted = false;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_EARLIER_TOOLS), marks, &noted);
    if (err != OK || noted) return err;
    /* A node that has run has one of these rows. */
    err = rows_get(engine->store, ROW_KEY(ROW_POLICY_HASH), NULL, &ran);
    if (err == OK) err = rows_get(engine->store, ROW_KEY(ROW_CONVERTED), NULL, &converted);
    if (err != OK) return err;
    /* A damaged file admits nobody, and the log says so. The next start tries again. */
    if ((ran || converted) && tool_marks_gather(marks, engine) != OK) return buf_result(marks);
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put(batch, ROW_KEY(ROW_EARLIER_TOOLS), bytes_of_buf(marks));
    store_commit(engine->store, batch, 0);
    return OK;
}

void earlier_tools_free(struct engine *engine) { buf_free(&earlier_tools_of(engine)->marks); }

/* --- who is among them --- */

static bool has(const struct engine *engine, uint64_t mark) {
    const struct buf *marks = &earlier_tools_of(engine)->marks;
    for (size_t at = 0; at + 8 <= marks->size; at += 8)
        if (get_be64(marks->data + at) == mark) return true;
    return false;
}

bool earlier_token(const struct engine *engine, const struct token *token) { return has(engine, token_of(token)); }
bool earlier_client(const struct engine *engine, const struct live_client *client) { return has(engine, tool_mark_client(client)); }
bool earlier_hook(const struct engine *engine, const struct hook *hook) { return has(engine, tool_mark_hook(hook)); }
