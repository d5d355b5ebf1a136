/* Requests about the tokens of the web process. */
#include "node/access/access_files.h"
#include "node/access/token_file.h"
#include "node/access/token_settings.h"
#include "node/control/requests_login.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/policy/giving.h"
#include "node/engine/base/policy/plain_pages.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/token_uses.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/values/observable.h"

#include <sodium.h>

#define REACH_SPANS 16 /* how many spans (ranges of cursors) of the store one request "token reach" examines for indicators */

static enum err tokens_of(struct engine *engine, struct client *client, struct tokens *out) {
    char why[TOKEN_FILE_WHY_BYTES];
    enum err err = token_file_read(out, NULL, engine->settings.dir, why);
    return err == OK ? OK : server_refuse_as(client, err, "token.file", WITH(why, why));
}

/* Checks that all tokens of this name lie within the client's own rights. */
static enum err within(struct engine *engine, struct client *client, const struct tokens *tokens, struct bytes name) {
    for (size_t i = 0; i < tokens->count; i++) {
        const char *beyond =
            bytes_equal(tokens->items[i].name, name) ? giving_token_beyond(engine, &client->principal, &tokens->items[i]) : NULL;
        if (beyond) return server_refuse_as(client, ERR_DENIED, "token.beyond", WITH(beyond, beyond));
    }
    return OK;
}

/* The engine never waits for the lock on the access files: a command that holds it may be suspended. */
static enum err hold(struct engine *engine, struct client *client, int *lock) {
    enum err err = access_hold(lock, engine->settings.dir, false);
    return err == OK ? OK : server_refuse_as(client, err == ERR_BUSY ? ERR_TIMEOUT : err, "token.locked");
}

/* --- add, remove --- */

static void added_send(struct client *client, const struct frame *frame, const struct token *token, const char *text) {
    const struct ask_token *ask = frame->record;
    const struct token_tool *tool = token_tool_find(ask->tool);
    SCOPED struct buf settings = {0}, document = {0};
    if (tool) token_settings_write(&settings, tool, token, text, ask->address);
    document_map(&document, KEY("settings", bytes_of_buf(&settings)), KEY("token", text));
    client->closing |= document.failed;
    server_answer(client, FRAME_ANSWER_DOCUMENT, frame->tag, bytes_of_buf(&document));
    if (settings.data) sodium_memzero(settings.data, settings.size);
    if (document.data) sodium_memzero(document.data, document.size);
}

/* Binds the token to the constituent that now has the id which the request names. `room` gets its new `about`. */
static enum err constituent_bind(struct token *token, struct buf *room, const struct engine *engine, struct client *client) {
    const uint64_t id = constituent_of_about(token->about);
    if (id == 0) return OK;
    const struct constituent *row = constituents_shown(&client->principal) ? constituent_find(engine, id) : NULL;
    if (!row) return server_refuse_as(client, ERR_NOT_FOUND, "constituent.unknown", WITH(name, token->about));
    constituent_about_put(room, row);
    token->about = bytes_of_buf(room);
    return buf_result(room);
}

enum err tokens_ask_add(struct engine *engine, struct client *client, const struct frame *frame) {
    char why[TOKEN_FILE_WHY_BYTES], text[TOKENS_TEXT_BYTES];
    struct token token;
    struct buf about = {0};
    int lock = -1;
    const char *problem = ask_token_take(&token, frame->record);
    if (problem) return server_refuse_as(client, ERR_FORMAT, "token.invalid", WITH(why, problem));
    if (token.expires_ms != 0 && token.expires_ms <= engine_wall_ms(engine) && client->principal.role != BY_LOGIN)
        return server_refuse_as(client, ERR_RANGE, "token.end-past");
    problem = giving_token_beyond(engine, &client->principal, &token);
    if (problem) return server_refuse_as(client, ERR_DENIED, "token.would-exceed", WITH(beyond, problem));
    enum err err = constituent_bind(&token, &about, engine, client);
    if (err == OK) err = hold(engine, client, &lock);
    if (err != OK) {
        buf_free(&about);
        return err;
    }
    token_issue(&token, text, &engine->random);
    err = token_file_add(engine->settings.dir, &token, why);
    access_let_go(&lock);
    if (err == OK) added_send(client, frame, &token, text);
    sodium_memzero(text, sizeof text);
    buf_free(&about);
    return err == OK ? watch_tokens(engine, client, frame) : server_refuse_as(client, err, "token.file", WITH(why, why));
}

enum err tokens_ask_remove(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_named *)frame->record)->name;
    char why[TOKEN_FILE_WHY_BYTES];
    struct tokens tokens = {0};
    int lock = -1;
    enum err err = hold(engine, client, &lock);
    if (err == OK) err = tokens_of(engine, client, &tokens);
    if (err == OK) err = within(engine, client, &tokens, name);
    if (err == OK && (err = token_file_remove(engine->settings.dir, name, why)) != OK)
        err = server_refuse_as(client, err, "token.file", WITH(why, why));
    access_let_go(&lock);
    tokens_free(&tokens);
    return err == OK ? watch_tokens(engine, client, frame) : err;
}

enum err tokens_ask_pages(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct tokens tokens;
    enum err err = tokens_of(engine, client, &tokens);
    if (err == OK && !tokens_of_name(&tokens, ask->name)) err = server_refuse_as(client, ERR_NOT_FOUND, "token.unknown");
    struct store_batch *batch = err == OK ? store_batch_new(engine->store) : NULL;
    if (err == OK) {
        for (size_t i = 0; i < tokens.count; i++)
            if (bytes_equal(tokens.items[i].name, ask->name))
                plain_pages_put(batch, &tokens.items[i], bytes_equal_text(ask->verb, "plain"));
        store_commit(engine->store, batch, 0);
        store_wait(engine->store);
    }
    tokens_free(&tokens);
    return err == OK ? watch_tokens(engine, client, frame) : err;
}

/* --- list --- */

enum err tokens_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const uint64_t now_ms = engine_wall_ms(engine);
    struct document_rows rows = {0};
    struct tokens tokens;
    enum err err = tokens_of(engine, client, &tokens);
    for (size_t i = 0; err == OK && i < tokens.count; i++) {
        const struct token *token = &tokens.items[i];
        const bool known = giving_groups_known(engine, &client->principal, token);
        const struct bytes name_of = constituent_about_name(token->about), about = name_of.size > 0 ? name_of : token->about;
        struct document_rows rights = {0};
        for (const char *name; (name = token_right_name(token, rights.count)); rights.count++)
            pack_write_str(&rights.values, bytes_of_text(name));
        document_row(&rows, KEY_IF(about.size > 0, KEY("about", about)), KEY("certificate", token->bound),
                     KEY_IF(known, KEY("collections", token->scope)), KEY_TIME("expires", token->expires_ms),
                     KEY("label", tlp_name(token->label_max)), KEY("name", token->name), KEY("publish_to", token->recipients),
                     KEY("read", token->read), KEY("rights", &rights), KEY("sightings", token->sightings),
                     KEY_TIME("used", token_use_of(engine, token).last_ms),
                     KEY("within", (bool)(giving_token_beyond(engine, &client->principal, token) == NULL)),
                     KEY("write", token->write));
        buf_free(&rights.values);
    }
    accounts_look(engine, client, "token list");
    if (err == OK)
        (void)reply(client, frame, KEY_TIME("started", now_ms - (engine_monotonic_ms(engine) - engine->started_monotonic_ms)),
                    KEY("tokens", &rows));
    buf_free(&rows.values);
    tokens_free(&tokens);
    return err;
}

/* --- what a token's block lists have, and what they leave out --- */

struct reach_count {
    struct principal tool;
    struct verdict_reader asker, reader;
    struct claims claims;
    uint64_t unseen;                      /* values that the asker sees and the token does not */
    uint64_t reasons[VERDICT_REASON_END]; /* the other values, by the reason for their verdict */
};

static void claim_count(struct engine *engine, struct reach_count *count) {
    const struct object_view *view = &count->claims.view;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    if (!claims_stands(&count->claims, engine) || !verdict_weigh(&count->asker, view, &count->claims.claim, reasons)) return;
    const bool seen = verdict_weigh(&count->reader, view, &count->claims.claim, reasons);
    for (size_t i = 0; i < view->item.observable_count; i++)
        if (!observable_doubles(&view->item, i)) ++*(seen ? &count->reasons[reasons[i]] : &count->unseen);
}

static enum err reach_send(struct engine *engine, struct client *client, const struct frame *frame, const struct token *token) {
    struct reach_count count = {0};
    struct document_rows rows = {0};
    uint64_t at = ((const struct ask_token_reach *)frame->record)->after;
    enum err err = OK;
    principal_of_token(engine, &count.tool, token);
    verdict_reader_of(&count.asker, engine, &client->principal);
    verdict_reader_of(&count.reader, engine, &count.tool);
    for (int i = 0; err == OK && i < REACH_SPANS && at < claims_end(engine); i++) {
        err = claims_after(&count.claims, engine, at);
        while (err == OK && claims_next(&count.claims)) claim_count(engine, &count);
        at = count.claims.last;
    }
    for (unsigned reason = 0; reason < VERDICT_REASON_END; reason++)
        if (count.reasons[reason] > 0)
            document_row(&rows, KEY("count", count.reasons[reason]), KEY("reason", verdict_reason_name(reason)));
    const bool more = at < claims_end(engine);
    if (err == OK)
        (void)reply(client, frame, KEY("after", more ? at : 0), KEY("end", more ? claims_end(engine) : 0), KEY("reasons", &rows),
                    KEY("unseen", count.unseen));
    claims_free(&count.claims);
    buf_free(&rows.values);
    return err;
}

enum err tokens_ask_reach(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_token_reach *ask = frame->record;
    struct tokens tokens;
    enum err err = tokens_of(engine, client, &tokens);
    const struct token *token = err == OK ? tokens_of_name(&tokens, ask->name) : NULL;
    if (err == OK && !token) err = server_refuse_as(client, ERR_NOT_FOUND, "token.unknown");
    if (err == OK) err = within(engine, client, &tokens, ask->name);
    accounts_look(engine, client, "token reach");
    if (err == OK) err = reach_send(engine, client, frame, token);
    tokens_free(&tokens);
    return err;
}

enum err tokens_ask_constituent(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_named *)frame->record)->name;
    const struct constituent *row = constituent_named(engine, name);
    if (!row) return server_refuse_as(client, ERR_NOT_FOUND, "constituent.unknown", WITH(name, name));
    return server_counts(client, frame->tag, &row->id, 1);
}
