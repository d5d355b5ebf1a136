/* Makes a link's next parcel, when its hook asks and one is due. */
#include "node/apps/oneway/engine/outward.h"

#include "gossip/codec/pack.h"
#include "node/apps/oneway/requests.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_values.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/apps/oneway/engine/oneway.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/holdings/recall/receipts/passed_on.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/sources/renewals.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/hook/settings/hook_file.h"
#include "node/engine/holdings/objects/personal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define OBJECTS_BYTES (4u << 20) /* a parcel is closed when its objects take so much */
#define FRESH_SPANS   1024       /* or when its row in the ledger would name so many ranges */

struct making {
    struct engine *engine;
    struct client *client;
    struct outward_link *link;
    const struct gate *gate;
    struct store_batch *batch;
    struct spans wanted, taken;
    struct spans fresh, personal; /* of those taken: they leave for the first time; and are personal or police data */
    struct buf lines, file;
    struct buf personal_items; /* as in a frame of a block */
    size_t personal_values;
};

/* --- which objects --- */

/* Has so many objects sent again that all have their turn within the hook's time. */
static enum err rotate(struct outward_link *link, uint64_t repeat_ms, uint64_t now_ms) {
    struct outward_row *row = &link->row;
    const struct spans *all = &link->stock.inventory;
    struct spans due = {0};
    enum err err = OK;
    if (all->total == 0 || row->turned_ms == 0 || row->turned_ms > now_ms) row->turned_ms = now_ms;
    const uint64_t passed_ms = MIN(now_ms - row->turned_ms, repeat_ms);
    const uint64_t count = (uint64_t)((double)all->total * ((double)passed_ms / (double)repeat_ms));
    if (count == 0) return OK;
    row->turned_ms = now_ms - passed_ms + (uint64_t)((double)repeat_ms * ((double)count / (double)all->total));
    size_t at = 0;
    while (at < all->count && all->list[at].until <= row->turn) at++;
    for (; err == OK && due.total < count; at++) {
        if (at == all->count) at = row->turn = 0;
        const uint64_t from = MAX(all->list[at].from, row->turn);
        row->turn = MIN(all->list[at].until, from + count - due.total);
        err = spans_add(&due, from, row->turn);
    }
    if (err == OK) err = spans_select(&link->sent, &link->sent, &due, false);
    spans_free(&due);
    return err;
}

/* What has never left goes first, so that a new version travels with the inventory that drops the old one. */
static enum err wanted_find(struct making *making) {
    const struct outward_link *link = making->link;
    struct spans fresh = {0};
    enum err err = spans_select(&making->wanted, &link->stock.inventory, &link->sent, false);
    if (err == OK) err = spans_select(&fresh, &making->wanted, &link->crossed, false);
    if (err == OK && fresh.total > 0 && making->wanted.total > PARCEL_OBJECTS_MAX / 4)
        err = spans_select(&making->wanted, &making->wanted, &fresh, true);
    spans_free(&fresh);
    return err;
}

static bool is_full(const struct making *making, const struct item *item) {
    return making->taken.total == PARCEL_OBJECTS_MAX || making->lines.size >= OBJECTS_BYTES || making->fresh.count == FRESH_SPANS ||
           (making->personal_values > 0 && making->personal_values + ledger_values_count(item) > LEDGER_VALUES_MAX);
}

static enum err fresh_note(struct making *making, const struct object_view *view) {
    const enum err err = spans_add(&making->fresh, view->cursor, view->cursor + 1);
    if (err != OK || !making->gate->hook->personal || !personal_is(making->engine, &view->item)) return err;
    making->personal_values += ledger_values_count(&view->item);
    buf_put_u32(&making->personal_items, (uint32_t)view->encoded.size);
    buf_put(&making->personal_items, view->encoded);
    /* The author's recall of an object that was passed on names a block which has no cursors here. */
    if (view->via)
        passed_on_unconfirmed(making->engine, making->batch, view->facts.object.entry.node_id, view->facts.object.entry.seq);
    return spans_add(&making->personal, view->cursor, view->cursor + 1);
}

static enum err object_put(struct making *making, struct jsonwalk *checker, const struct object_view *view) {
    const struct parcel_object object = {.cursor = view->cursor,
                                         .author = stock_author(&making->link->stock, view->author),
                                         .arrived_ms = view->head.arrived_ms,
                                         .renewed_ms = renewals_last_ms(making->engine, view)};
    parcel_object_write(&making->lines, checker, &object, &view->item);
    const enum err err = spans_add(&making->taken, view->cursor, view->cursor + 1);
    return err != OK || spans_has(&making->link->crossed, view->cursor) ? err : fresh_note(making, view);
}

static uint64_t wanted_next(void *wanted, uint64_t cursor) {
    const uint64_t next = spans_next(wanted, cursor);
    return next == UINT64_MAX ? cursor : next;
}

/* Each object is judged once more as it leaves. One that fails is taken out of the inventory. */
static enum err objects_put(struct making *making) {
    struct spans *wanted = &making->wanted, *inventory = &making->link->stock.inventory;
    if (wanted->count == 0) return OK;
    struct walk walk = {.engine = making->engine,
                        .depth = WALK_OBJECTS,
                        .after = wanted->list[0].from - 1,
                        .before = wanted->list[wanted->count - 1].until,
                        .skip = wanted_next,
                        .context = wanted};
    struct object_view view;
    struct jsonwalk *checker = parcel_checker_new();
    uint64_t reached = UINT64_MAX;
    enum err err = checker ? OK : ERR_MEMORY;
    while (err == OK && reached == UINT64_MAX && walk_next(&walk, &view)) {
        if (!spans_has(wanted, view.cursor)) continue;
        if (is_full(making, &view.item))
            reached = view.cursor;
        else if (gate_ask(making->gate, &view) == GATE_OPEN)
            err = object_put(making, checker, &view);
    }
    const enum err read = walk_end(&walk);
    jsonwalk_free(checker);
    if (read != OK) making->link->stock.begun = false; /* the next reading finds out how far the damage goes */
    if (err == OK) err = read;
    struct span before = {0, reached};
    if (err == OK) err = spans_select(wanted, wanted, &(struct spans){.list = &before, .count = 1}, true);
    if (err == OK) err = spans_select(wanted, wanted, &making->taken, false);
    return err == OK && wanted->count > 0 ? spans_select(inventory, inventory, wanted, false) : err;
}

/* --- the file --- */

/* Only those that the inventory needs: a name may itself be a secret. */
static enum err names_make(struct parcel_head *head, const struct making *making) {
    const struct stock *stock = &making->link->stock;
    const struct policy_reader *reader = &making->gate->sight.facts.reader;
    const size_t count = (stock->authors.size + stock->groups.size) / AGENCY_ID_BYTES;
    if (count > PARCEL_NAMES_MAX) return ERR_TOO_BIG;
    head->names = calloc(count + 1, sizeof *head->names);
    if (!head->names) return ERR_MEMORY;
    for (size_t at = 0; at < stock->authors.size; at += AGENCY_ID_BYTES) {
        struct parcel_name *name = &head->names[head->name_count++];
        memcpy(name->id, stock->authors.data + at, AGENCY_ID_BYTES);
        snprintf(name->name, sizeof name->name, "%s", engine_agency_name(making->engine, name->id));
    }
    for (size_t at = 0; at < stock->groups.size; at += MARKS_GROUP_BYTES)
        for (const struct policy_group *group = reader->groups; group < reader->groups + reader->group_count; group++) {
            if (memcmp(group->id, stock->groups.data + at, MARKS_GROUP_BYTES) != 0) continue;
            struct parcel_name *name = &head->names[head->name_count++];
            *name = (struct parcel_name){.group = true,
                                         .ceiling = group->label_max,
                                         .starts_ms = MIN(group->starts_ms, PARCEL_CURSOR_MAX),
                                         .ends_ms = MIN(group->ends_ms, PARCEL_CURSOR_MAX)};
            memcpy(name->id, group->id, MARKS_GROUP_BYTES);
            snprintf(name->name, sizeof name->name, "%s", group->name);
            break;
        }
    return OK;
}

static enum err file_make(struct making *making, const struct outward_row *row) {
    const struct outward_link *link = making->link;
    const struct hook *hook = making->gate->hook;
    struct parcel_head head = {.series = row->series,
                               .number = row->number,
                               .written_ms = row->written_ms,
                               .heartbeat_ms = MAX(hook->heartbeat_ms, hook->interval_ms),
                               .inventory = link->stock.inventory,
                               .unread = link->stock.unread,
                               .erased = link->stock.erased,
                               .expired = link->stock.expired};
    SCOPED struct buf text = {0};
    memcpy(head.link, row->key.link, PARCEL_LINK_BYTES);
    enum err err = names_make(&head, making);
    if (err == OK) parcel_head_write(&text, &head);
    buf_put(&text, bytes_of_buf(&making->lines));
    for (size_t i = 0; i < link->renewal_count; i++) parcel_renewal_write(&text, &link->renewals[i]);
    if (err == OK) err = making->lines.failed || making->personal_items.failed ? ERR_MEMORY : buf_result(&text);
    if (err == OK)
        err =
            envelope_close(&making->file, bytes_of_buf(&text), &row->key, row->seed, hook->clear ? NULL : &making->engine->random);
    free(head.names);
    return err;
}

/* A row of the kind that all exits write. It names the cursors, and personal data by salted hashes. */
static void ledger_note(struct making *making) {
    const struct outward_row *row = &making->link->row;
    uint8_t salt[DISCLOSURE_SALT_BYTES];
    char command[LEDGER_COMMAND_MAX];
    struct buf details = {0}, cursors = {0};
    random_bytes(&making->engine->random, salt, sizeof salt);
    snprintf(command, sizeof command, "oneway %s parcel %" PRIu64 "-%" PRIu64, row->key.name, row->series, row->number);
    for (const struct span *span = making->fresh.list; span < making->fresh.list + making->fresh.count; span++)
        buf_put_format(&cursors, "%s%" PRIu64 "-%" PRIu64, cursors.size > 0 ? "," : "", span->from, span->until - 1);
    const size_t map = document_open(&details);
    pack_write_str(&details, bytes_of_text("asked"));
    ledger_values_of_frame(&details, salt, bytes_of_buf(&making->personal_items));
    ledger_by_put(&details, &making->client->principal);
    document_keys(&details, KEY("command", command), KEY("cursors", bytes_of_buf(&cursors)), KEY("pid", making->client->pid),
                  KEY("questions", 1u), KEY("shown", making->fresh.total), KEY("uid", making->client->uid));
    document_close(&details, map);
    details.failed |= cursors.failed;
    ledger_row_put(making->engine, making->batch, DISCLOSURE_LOOK, &details, salt);
    buf_free(&cursors);
}

/* The parcel counts as written from here on. */
static void sent_note(struct making *making, const struct outward_row *row, bool changed) {
    struct outward_link *link = making->link;
    link->row = *row;
    link->beat_ms = engine_wall_ms(making->engine);
    link->unread = link->stock.unread.total;
    if (spans_select(&link->sent, &link->sent, &link->stock.inventory, true) != OK ||
        spans_join(&link->sent, &making->taken) != OK || spans_join(&link->crossed, &making->fresh) != OK ||
        spans_join(&link->personal, &making->personal) != OK)
        engine_fail(making->engine, "out of memory for the one-way link %s", row->key.name);
    spans_free(&link->last);
    link->last = making->taken;
    making->taken = (struct spans){0};
    spans_free(&link->stock.erased);
    spans_free(&link->stock.expired);
    outward_renewals_drop(link);
    if (making->fresh.count > 0) ledger_note(making);
    outward_keep(making->engine, making->batch, link, changed || link->sent.total < row->named);
}

/* `changed`: the set of those that were sent is not as it is stored. */
static enum err parcel_make(struct making *making, bool changed) {
    struct engine *engine = making->engine;
    struct outward_link *link = making->link;
    making->batch = store_batch_new(engine->store);
    enum err err = rotate(link, making->gate->hook->repeat_ms, engine_wall_ms(engine));
    if (err == OK) err = wanted_find(making);
    if (err == OK) err = objects_put(making);
    struct outward_row row = link->row;
    row.number++;
    row.written_ms = MAX(engine_wall_ms(engine), row.written_ms + 1);
    row.named = link->stock.inventory.total;
    if (err == OK) err = file_make(making, &row);
    if (err != OK) {
        store_batch_free(making->batch);
        return err;
    }
    sent_note(making, &row, changed);
    return oneway_commit(engine, making->batch);
}

static void making_free(struct making *making) {
    spans_free(&making->wanted);
    spans_free(&making->taken);
    spans_free(&making->fresh);
    spans_free(&making->personal);
    buf_free(&making->lines);
    buf_free(&making->file);
    buf_free(&making->personal_items);
}

/* --- the request --- */

static enum err parcel_send(struct client *client, uint64_t tag, struct outward_link *link, const struct gate *gate,
                            struct told_parcel *told) {
    struct making making = {.engine = gate->sight.engine, .client = client, .link = link, .gate = gate};
    const uint64_t now_ms = engine_wall_ms(making.engine);
    const bool changed = !spans_equal(&link->sent, &link->stock.inventory) || link->row.named != link->sent.total;
    const bool beats = link->beat_ms == 0 || now_ms < link->beat_ms || now_ms - link->beat_ms >= gate->hook->heartbeat_ms;
    if (!changed && !beats && link->renewal_count == 0 && link->unread == link->stock.unread.total) return OK;
    const enum err err = parcel_make(&making, changed);
    for (size_t at = 0; err == OK && at < making.file.size; at += PARCEL_PIECE_BYTES) {
        const struct told_bytes piece = {bytes_of(making.file.data + at, MIN(making.file.size - at, PARCEL_PIECE_BYTES))};
        server_record(client, FRAME_ANSWER_KEPT, tag, told_bytes_schema(), &piece);
    }
    making_free(&making);
    told->number = link->row.number;
    told->more = link->sent.total < link->row.named;
    return err;
}

static enum err wishes_take(struct engine *engine, struct outward_link *link, const struct ask_parcel_next *ask) {
    const bool lost = ask->lost != 0 && ask->lost == link->row.number;
    if (link->restored || !tombstones_same_life(tombstones_of(engine), link->row.life)) outward_series_begin(engine, link);
    if (ask->all || lost) link->beat_ms = 0;
    if (ask->all) {
        spans_free(&link->sent);
        link->stock.begun = false;
    }
    return lost ? spans_select(&link->sent, &link->sent, &link->last, false) : OK;
}

enum err outward_ask_next(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct hook *hook = principals_hook(engine, bytes_of_text(client->principal.name));
    struct gate gate;
    bool current = false;
    if (!hook || !hook->parcels || hook->inward) return server_refuse_as(client, ERR_DENIED, "oneway.hook-writes-none");
    struct outward_link *link = outward_find(engine, bytes_of_text(hook->name));
    if (!link) return server_refuse_as(client, ERR_NOT_FOUND, "oneway.no-key", WITH(name, hook->name));
    enum err err = wishes_take(engine, link, frame->record);
    /* Once something has left, a closed exit goes on to send its empty inventory, also in a new series. */
    if (link->row.number == 0 && link->crossed.total == 0 && engine->policy.exits[POLICY_ONEWAY].closed)
        return server_refuse_as(client, ERR_DENIED, "oneway.closed");
    if (err == OK) err = gate_open(&gate, engine, hook);
    if (err != OK) return err;
    err = stock_turn(&link->stock, &gate, &current);
    struct told_parcel told = {.series = link->row.series, .more = !current};
    if (err == OK && current) err = parcel_send(client, frame->tag, link, &gate, &told);
    gate_close(&gate);
    told.objects = link->row.named;
    told.unconfirmed = link->row.unconfirmed;
    if (err == ERR_TOO_BIG) return server_refuse_as(client, err, "oneway.inventory-large");
    if (err != OK) return server_refuse_as(client, err, "oneway.unwritten", WITH(why, err_text(err)));
    server_record(client, FRAME_ANSWER_DONE, frame->tag, told_parcel_schema(), &told);
    return OK;
}
