#include "node/engine/sharing/restoring/held_outbox.h"

#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/control/bodies.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/title.h"
#include "node/formats/text/name_list.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define HELD_FILE  "held-outbox"
#define LISTED_MAX 500

/* --- the file --- */

static enum err file_put(const char *dir, const char *text) {
    char folder[DIR_PATH_MAX];
    enum err err = dir_path(folder, dir, DIR_BACKUPS);
    if (err == OK) err = dir_make(folder);
    return err == OK ? dir_write(folder, HELD_FILE, bytes_of_text(text), 0600) : err;
}

static enum err file_remove(const char *dir) {
    char folder[DIR_PATH_MAX];
    enum err err = dir_path(folder, dir, DIR_BACKUPS);
    if (err == OK) err = dir_remove(folder, HELD_FILE);
    return err == ERR_NOT_FOUND ? OK : err;
}

enum err held_outbox_mark(const char *dir) { return file_put(dir, ""); }

void held_outbox_opened(struct engine *engine) {
    struct buf file = {0};
    uint64_t outbox_end, statements_end;
    char text[48];
    const enum err err = dir_read(&file, engine->settings.dir, DIR_BACKUPS "/" HELD_FILE, sizeof text);
    struct bytes rest = bytes_of_buf(&file);
    const bool noted = err == OK && fields_number(&outbox_end, fields_split(&rest, ' '), INT64_MAX) &&
                       fields_number(&statements_end, rest, INT64_MAX);
    buf_free(&file);
    if (err == ERR_NOT_FOUND) return;
    if (!noted) {
        outbox_end = outbox_of(engine)->next;
        statements_end = statements_of(engine)->next;
        (void)snprintf(text, sizeof text, "%" PRIu64 " %" PRIu64, outbox_end, statements_end);
        (void)!file_put(engine->settings.dir, text); /* otherwise the next start holds more */
    }
    outbox_hold_later(engine, outbox_end);
    statement_hold(engine, statements_end);
    if (!engine->unbriefed) held_outbox_begin(engine);
}

static bool statement_keep(void *context, const struct item *item) {
    (void)item;
    ++*(uint64_t *)context;
    return false;
}

static uint64_t held_count(struct engine *engine) {
    uint64_t count = outbox_of(engine)->held.items;
    return statement_held_each(engine, NULL, statement_keep, &count) == OK ? count : count + 1;
}

static void hold_end(struct engine *engine) {
    outbox_release(engine);
    statement_hold(engine, 0);
    engine_wake_at(engine, 0);
}

void held_outbox_begin(struct engine *engine) {
    if (statements_of(engine)->held_end == 0) return;
    if (outbox_hold(engine) == OK && held_count(engine) == 0 && file_remove(engine->settings.dir) == OK) hold_end(engine);
}

void held_outbox_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_unknown()};
    const uint64_t count = engine->unbriefed ? 0 : held_count(engine);
    if (count == 0) return;
    matter_id(&matter, MATTER_DELIVERY, "backup-outbox");
    matter_cause(&matter, "restored.outbox",
                 "the backup had queued objects and messages (%" PRIu64 "), which may have been taken back since. They wait until "
                 "you have read `comity backup --outbox`. Recall single ones and confirm the rest, or run `comity backup "
                 "--drop-outbox`",
                 count);
    matter_command(&matter, "comity backup --confirm-outbox");
    visitor->visit(visitor->context, &matter);
}

/* --- requests --- */

struct listing {
    struct engine *engine;
    struct document_rows rows;
    uint64_t count;
};

static bool row_put(struct listing *listing, const struct item *item, struct bytes agencies) {
    struct name_list to = {0};
    if (listing->count++ >= LISTED_MAX) return false;
    for (size_t at = 0; at < agencies.size; at += AGENCY_ID_BYTES)
        if (memcmp(agencies.data + at, listing->engine->agency_id, AGENCY_ID_BYTES) != 0)
            name_list_add(&to, engine_agency_name(listing->engine, agencies.data + at));
    document_row(&listing->rows, KEY("id", item->id), KEY("title", TITLE_OF(item)), KEY("tlp", tlp_name(item->tlp)),
                 KEY("to", (const char *)to.text));
    return false;
}

static bool object_list(void *context, const struct item *item, const struct outbox_record *record) {
    struct listing *listing = context;
    return record->number < outbox_of(listing->engine)->held.end && row_put(listing, item, record->agencies);
}

static bool statement_list(void *listing, const struct item *item) { return row_put(listing, item, bytes_of(NULL, 0)); }

enum err held_outbox_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    struct listing listing = {.engine = engine};
    store_wait(engine->store);
    enum err err = outbox_take_back(engine, NULL, object_list, &listing, &(uint64_t){0});
    if (err == OK) err = statement_held_each(engine, NULL, statement_list, &listing);
    ledger_access(engine, client, "outbox");
    ledger_client_of(client)->look.shown += listing.rows.count;
    err = err == OK ? reply(client, frame, KEY("count", listing.count), KEY("objects", &listing.rows))
                    : server_refuse_as(client, err, "outbox.unreadable", WITH(why, err_text(err)));
    buf_free(&listing.rows.values);
    return err;
}

static bool is_held(void *engine, const struct item *item, const struct outbox_record *record) {
    (void)item;
    return record->number < outbox_of(engine)->held.end;
}

/* Sent now, it would outrank the version that this node has published meanwhile. */
static bool is_overtaken(void *context, const struct item *item, const struct outbox_record *record) {
    struct engine *engine = context;
    if (!is_held(engine, item, record)) return false;
    const struct stored_versions stored = stored_versions(engine, item->id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (memcmp(each->node_id, engine->node_id, NODE_ID_BYTES) == 0 && each->version.modified_ms >= item->modified_ms)
            return true;
    return false;
}

static bool statement_drop(void *context, const struct item *item) { return !statement_keep(context, item); }

enum err held_outbox_ask_decide(struct engine *engine, struct client *client, const struct frame *frame) {
    const bool sends = bytes_equal_text(((const struct ask_verb *)frame->record)->verb, "confirm-outbox");
    uint64_t objects = 0, statements = 0;
    engine_settle(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = outbox_take_back(engine, batch, sends ? is_overtaken : is_held, engine, &objects);
    if (err == OK && !sends) err = statement_held_each(engine, batch, statement_drop, &statements);
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    if (err == OK) err = file_remove(engine->settings.dir);
    if (err != OK) return server_refuse_as(client, err, "outbox.still-held", WITH(why, err_text(err)));
    const uint64_t released = held_count(engine);
    hold_end(engine);
    return reply(client, frame, KEY("dropped", objects + statements), KEY("released", released));
}
