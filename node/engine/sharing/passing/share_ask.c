/* `comity share`: passes an object on to the agencies that an operator names, to all of them or to none. */
#include "node/engine/sharing/passing/reshare.h"

#include "node/formats/stix/title.h"
#include "node/control/requests_sharing.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/formats/stix/file_object.h"
#include "node/engine/base/runtime/guest_rows.h"

#define READERS_MAX (64 + GUESTS_MAX)

static enum err refuse(const struct sharing *sharing, struct client *client, const char *name, enum err err) {
    if (sharing->verdict.allow || !sharing->verdict.rule)
        return server_refuse_as(client, err, "pass.failed", WITH(agency, name), WITH(why, err_text(err)));
    if (sharing->lacks)
        return server_refuse_as(client, err, "pass.permission-lacking", WITH(agency, name), WITH(why, sharing->lacks));
    return server_refuse_as(client, err, sharing->askable ? "pass.askable" : "pass.policy", WITH(agency, name),
                            WITH(reason, sharing->verdict.reason), WITH(rule, sharing->verdict.rule));
}

/* A file goes with all its content, or not at all. `piece` then tells why not. */
static enum err content_share(const struct sharing *file, struct sharing *piece, struct engine *engine, struct store_batch *batch,
                              const uint8_t *reader) {
    SCOPED struct buf ids = {0};
    struct object_view view;
    (void)file_object_parts(&ids, &file->item);
    enum err err = buf_result(&ids);
    for (struct pack_reader each = pack_reader_of(bytes_of_buf(&ids)); err == OK && each.cursor.left > 0;) {
        *piece =
            (struct sharing){.verdict = {.rule = "file.content", .reason = "a piece of the file's content is not stored here"}};
        err = object_view_newest(engine, &view, pack_read_str(&each), file->author);
        if (err == OK) err = sharing_once(piece, engine, batch, &view, reader);
        if (err == ERR_EXISTS) err = OK;
    }
    if (err != OK && piece->lacks) piece->lacks = "its author's permission does not cover the file's content";
    return err;
}

static enum err share_all(struct sharing *sharing, struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_share *ask = frame->record;
    uint8_t readers[READERS_MAX][AGENCY_ID_BYTES];
    size_t count = 0, at = 0;
    struct document_rows rows = {0};
    enum err err = exchange_addressees(engine, client, &ask->readers, readers, READERS_MAX, &count);
    if (err != OK) return err;
    struct sharing piece = {0};
    bool torn = false;
    struct store_batch *batch = store_batch_new(engine->store);
    for (const struct ledger_basis of_item = sharing->cause; err == OK && at < count; at++) {
        sharing->cause = of_item;
        err = sharing_to(sharing, engine, batch, readers[at]);
        const bool known = err == ERR_EXISTS;
        document_row(&rows,
                     KEY("reader", guest_is(readers[at]) ? addressee_name(engine, readers[at]) : AGENCY(engine, readers[at])),
                     KEY("state", known ? "known" : "shared"));
        if (known) err = OK;
        if (err == OK) torn = (err = content_share(sharing, &piece, engine, batch, readers[at])) != OK;
    }
    err = dialogue_commit(engine, batch, err);
    if (err == OK)
        (void)reply(client, frame, KEY("author", AGENCY(engine, sharing->author)), KEY("object", ask->object), KEY("shares", &rows),
                    KEY("title", TITLE_OF(&sharing->item)), KEY("tlp", tlp_name(sharing->item.tlp)));
    buf_free(&rows.values);
    return err == OK ? OK : refuse(torn ? &piece : sharing, client, addressee_name(engine, readers[at > 0 ? at - 1 : 0]), err);
}

enum err reshare_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct object_view view;
    struct sharing sharing = {0};
    const struct ask_share *ask = frame->record;
    engine_settle(engine); /* finish pending writes, so that every listed permission is on disk and can be proved */
    enum err err = exchange_object(engine, client, ask->object, ask->author, &view);
    if (err != OK) return err;
    err = sharing_open(&sharing, engine, &view);
    err = err == OK ? share_all(&sharing, engine, client, frame)
                    : server_refuse_as(client, err, "pass.unsharable", WITH(why, sharing.verdict.reason));
    sharing_free(&sharing);
    return err;
}
