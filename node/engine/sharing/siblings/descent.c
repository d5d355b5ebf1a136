#include "node/engine/sharing/siblings/descent.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/suspensions.h"

#include <string.h>

/* A console user, or a token that keeps the table of constituents. */
struct actor {
    enum access_file file;
    struct bytes name;
};

static bool is_account(uint64_t kind, struct bytes key, struct actor actor) {
    return (kind == actor.file || (kind == ACCESS_RIGHTS && actor.file == ACCESS_USERS)) &&
           bytes_equal(access_key(key, 1), actor.name);
}

/* Appends the ids of the nodes to which the user owed rights at that time. */
static void sources_put(const struct engine *engine, struct buf *nodes, struct actor user, uint64_t at_ms) {
    struct suspension suspension;
    struct access_line line, account;
    struct origin_row row;
    for (size_t i = 0; i < origins_of(engine)->rows.count; i++)
        if (origin_kind_at(engine, i) < ACCESS_FILE_END && origin_at(engine, i, &row) && !row.reviewed && row.at_ms <= at_ms &&
            is_account(row.change.kind, row.change.key, user))
            buf_put_raw(nodes, row.origin.node_id, NODE_ID_BYTES);
    /* A change may arrive after its user's account was suspended here, and lost its origins with that. */
    for (size_t i = 0; suspension_next(engine, &i, &line, &suspension); i++)
        if (suspension.kind == user.file && is_account(suspension.kind, suspension.key, user) &&
            !(access_said(engine, user.file, suspension.key, &account) && account.text.size > 0))
            buf_put_raw(nodes, suspension.origin.node_id, NODE_ID_BYTES);
}

enum err descent_note(struct engine *engine, struct store_batch *batch, const struct origin_row *made) {
    struct origin_row row = *made;
    SCOPED struct buf nodes = {0};
    /* "user anna", or "user anna or login 1000" if it is not known which of them made the change */
    for (struct bytes words = bytes_of_text(made->origin.by); words.size > 0;) {
        const struct bytes role = fields_split(&words, ' ');
        const bool token = bytes_equal_text(role, "token");
        if (token || bytes_equal_text(role, "user"))
            sources_put(engine, &nodes, (struct actor){token ? ACCESS_TOKENS : ACCESS_USERS, fields_split(&words, ' ')},
                        made->at_ms);
    }
    enum err err = buf_result(&nodes);
    row.inherited = row.origin.maker = true;
    for (size_t at = 0; err == OK && at < nodes.size; at += NODE_ID_BYTES) {
        memcpy(row.origin.node_id, nodes.data + at, NODE_ID_BYTES);
        if (memcmp(row.origin.node_id, made->origin.node_id, NODE_ID_BYTES) != 0) err = origin_add(engine, batch, &row);
    }
    return err;
}

/* The rows are in the order of their changes, so an account has inherited before what its user granted does. */
enum err descent_complete(struct engine *engine) {
    const struct records *rows = &origins_of(engine)->rows;
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf copy = {0};
    struct origin_row row;
    enum err err = OK;
    for (size_t i = 0, count = rows->count; err == OK && i < count; i++) {
        buf_clear(&copy);
        buf_put(&copy, records_at(rows, i));
        err = buf_result(&copy);
        if (err == OK && origin_row_read(&row, bytes_of_buf(&copy)) && !row.inherited) err = descent_note(engine, batch, &row);
    }
    store_commit(engine->store, batch, 0);
    return err;
}

void descent_deed(struct engine *engine, const struct client *client, const struct request *request) {
    struct origin_row row = {.change = {.kind = ACCESS_DEED, .key = bytes_of_text(request->name)}, .at_ms = engine_wall_ms(engine)};
    /* Changes of accounts and tokens are grants. The steps of a publication follow the request that begins it. */
    const bool grant = (request->flags & REQUEST_OWN_ACCOUNT) || request_right(request) == RIGHT_ACCOUNTS;
    const bool step = request->type == FRAME_ASK_ITEMS || request->type == FRAME_ASK_COMMIT;
    if (!(client->principal.role & BY_USERS) || !(request->flags & REQUEST_EFFECTS) || grant || step) return;
    principal_text(row.origin.by, &client->principal);
    memcpy(row.origin.node_id, engine->node_id, NODE_ID_BYTES);
    row.change.after = bytes_of_text(row.origin.by);
    const size_t before = origins_of(engine)->rows.count;
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = descent_note(engine, batch, &row);
    if (origins_of(engine)->rows.count != before)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
    if (err != OK) engine_notice(engine, "the origin of a user's action cannot be recorded: %s", err_text(err));
}
