/* Legal holds and evidence for a report with its parts (node/engine/sharing/exchange/whole.h). Each part gets a hold of its own,
   which the agency's other nodes take in every release. */
#include "node/control/requests_wholes.h"
#include "node/engine/holdings/own_records/case_holds.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/law/evidence/evidence.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/holdings/recall/holds/standing_holds.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define HOLDS_ASKED_MAX 256
#define STEP_OBJECTS    512
#define STEP_BYTES      (2u << 20)

/* Holds and exports go by the id, which may stand in the whole for several authors. */
static bool is_repeated(const struct whole *whole, size_t at) {
    return at > 0 && strcmp(whole->parts[at].id, whole->parts[at - 1].id) == 0;
}

static struct bytes id_at(const struct whole *whole, size_t at) { return bytes_of_text(whole->parts[at].id); }

/* --- placing a hold --- */

static enum err parts_hold(struct engine *engine, const struct whole *whole, struct hold hold, struct whole_account *account) {
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf set = {0};
    enum err err = OK;
    prove_many_begin(engine);
    for (size_t i = 0; err == OK && i < whole->count; i++) {
        if (is_repeated(whole, i)) continue;
        hold.id = id_at(whole, i);
        err = hold_set(engine, batch, &hold);
        if (err == OK) buf_put_u64(&set, i);
        account->count += err == OK && !whole->parts[i].content;
        account->known += err == ERR_EXISTS && !whole->parts[i].content;
        if (err == ERR_EXISTS) err = OK;
    }
    prove_many_end(engine);
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    for (size_t at = 0; at < set.size; at += 8) {
        hold.id = id_at(whole, get_be64(set.data + at));
        hold_told(engine, &hold);
    }
    return err;
}

enum err whole_ask_hold(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_whole *ask = frame->record;
    struct whole whole = {0};
    struct whole_account account = {0};
    char by[PRINCIPAL_TEXT_BYTES];
    if (ask->note.size == 0 || ask->note.size > HOLD_ORDER_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "hold.order", WITH(most, HOLD_ORDER_BYTES_MAX));
    principal_text(by, &client->principal);
    engine_settle(engine);
    enum err err = whole_asked(&whole, engine, client, ask, ask->other);
    if (err == OK) {
        err = parts_hold(engine, &whole, (struct hold){.order = ask->note, bytes_of_text(by), engine_wall_ms(engine)}, &account);
        err = err == OK ? reply(client, frame, WHOLE_ACCOUNT_KEYS(&account, &whole, ask->id))
                        : server_refuse_as(client, err, "hold.partial", WITH(why, err_text(err)));
    }
    whole_free(&whole);
    return err;
}

/* --- releasing it --- */

/* Adds the ids of all other reports that are on hold, with their parts, to `ids`. `texts` gets what they point into. */
static enum err others_find(struct engine *engine, struct bytes id, struct buf *texts, struct whole_ids *ids) {
    const struct records *holds = &recalls_of(engine)->holds;
    struct hold hold;
    uint32_t count = 0;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < holds->count; i++) {
        struct whole other = {.kept = true};
        if (!hold_read(&hold, records_at(holds, i)) || hold.derived || !whole_lists(hold.id) || bytes_equal(hold.id, id)) continue;
        err = whole_find(&other, engine, NULL, hold.id, NULL);
        if (err == ERR_NOT_FOUND || err == ERR_LIMIT) err = OK; /* such a report was held alone */
        for (size_t k = other.heads; k < other.count; k++, count++)
            pack_write_str(texts, bytes_equal(id_at(&other, k), id) ? bytes_of_text("") : id_at(&other, k));
        whole_free(&other);
    }
    if (err == OK) err = buf_result(texts);
    if (err == OK) whole_ids_read(ids, (struct schema_list){count, bytes_of_buf(texts)});
    return err == OK ? whole_ids_sort(ids) : err;
}

/* An object has one hold, however many orders name it. So a part stays if another order may need it. */
static enum err lifted_find(struct engine *engine, const struct whole *whole, struct bytes id, struct buf *lifted,
                            struct whole_account *account) {
    struct whole_ids others = {0};
    SCOPED struct buf texts = {0};
    struct bytes order = {0};
    struct hold hold;
    uint64_t number;
    const enum err err = others_find(engine, id, &texts, &others);
    for (size_t i = 0; err == OK && i < whole->count; i++) {
        if (is_repeated(whole, i) || !hold_find(engine, id_at(whole, i), &hold, &number)) continue;
        if (order.size == 0 && !hold.derived) order = hold.order;
        const char *stays = hold.derived                      ? "a standing hold keeps it"
                            : !bytes_equal(hold.order, order) ? "it is held under another order"
                            : whole_ids_has(&others, hold.id) ? "another report that is on hold has it too"
                                                              : NULL;
        if (!stays) buf_put_raw(lifted, &(struct bytes){id_at(whole, i).data, hold.id.size}, sizeof(struct bytes));
        if (!stays && hold.under.size > 0) stays = "a standing hold keeps it";
        if (stays) whole_leave(account, engine, &whole->parts[i], NULL, stays);
        account->count += !stays && !whole->parts[i].content;
    }
    buf_free(&others.list);
    return err == OK ? buf_result(lifted) : err;
}

enum err whole_ask_release(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_whole *ask = frame->record;
    struct whole whole = {.kept = true};
    struct whole_account account = {0};
    SCOPED struct buf lifted = {0};
    engine_settle(engine);
    enum err err = whole_asked(&whole, engine, client, ask, ask->other);
    if (err == OK) err = lifted_find(engine, &whole, ask->id, &lifted, &account);
    const struct bytes *ids = (const void *)lifted.data;
    const size_t count = lifted.size / sizeof *ids;
    if (err == OK && count + account.left_count == 0) err = server_refuse_as(client, ERR_NOT_FOUND, "hold.none");
    for (size_t i = 0; err == OK && i < count; i++) hold_lift_told(engine, ids[i]);
    if (err == OK && count > 0 && (err = holds_lift_here(engine, ids, count)) != OK)
        err = server_refuse_as(client, err, "hold.whole-release-later");
    if (err == OK) err = reply(client, frame, WHOLE_ACCOUNT_KEYS(&account, &whole, ask->id));
    buf_free(&account.left.values);
    whole_free(&whole);
    return err;
}

/* --- showing holds --- */

static bool is_entitled(const struct principal *principal) {
    return principal->role == BY_LOGIN || (principal->rights & (RIGHT_HOLD | RIGHT_EVIDENCE)) != 0;
}

static void single_put(struct document_rows *rows, const struct hold *hold, bool named) {
    document_row(rows, KEY_IF(named, KEY("by", hold->by)), KEY("count", 1u), KEY("held", 1u), KEY("id", hold->id),
                 KEY_IF(named, KEY("order", hold->order)), KEY("since_ms", hold->since_ms));
}

static enum err case_holds_put(struct engine *engine, struct client *client, const struct ask_whole *ask,
                               struct document_rows *rows) {
    const struct standing_holds *standing = standing_holds_of(engine);
    const bool entitled = is_entitled(&client->principal);
    struct pack_reader ids = pack_reader_of(ask->objects.values);
    char room[ITEM_ID_BYTES_MAX + 1];
    struct case_file file;
    struct hold hold;
    uint64_t number;
    const enum err err = case_asked(engine, client, ask->id, &file);
    if (err != OK) return err;
    for (size_t i = 0; entitled && i < standing->count; i++) {
        const struct standing_hold *each = &standing->rows[i].hold;
        hold = (struct hold){.id = each->what, .order = each->order, .by = each->by, .since_ms = each->since_ms};
        if (each->scope == HOLD_CASE && bytes_equal(each->what, file.name)) single_put(rows, &hold, true);
    }
    for (uint32_t i = 0; i < ask->objects.count; i++) {
        const struct bytes id = pack_read_str(&ids);
        const struct bytes name = hold_name(room, id, file.name);
        if (!(hold_find(engine, name, &hold, &number) && (!hold.derived || !hold_ordered(engine, id))) &&
            !hold_find(engine, id, &hold, &number))
            continue;
        /* A hold on the bare id may have been placed in any of the cases that have the record. */
        const struct record_cases cases = case_holds_cases(engine, client, hold.id);
        hold.id = id;
        if (cases.shown > 0 && (entitled || !hold.derived)) single_put(rows, &hold, entitled && !hold.derived && cases.hidden == 0);
    }
    return OK;
}

static enum err hold_put(struct engine *engine, const struct principal *principal, struct bytes id, struct document_rows *rows) {
    const bool entitled = is_entitled(principal);
    /* What only a hold keeps is known to those who may export it. */
    struct whole whole = {.kept = principal->role == BY_LOGIN || (principal->rights & RIGHT_EVIDENCE) != 0};
    struct hold hold, first = {0};
    uint64_t number, held = 0, count = 0;
    if (!whole_lists(id) && !hold_find(engine, id, &hold, &number)) return OK;
    enum err err = whole_find(&whole, engine, principal, id, NULL);
    if (err == ERR_LIMIT) whole.count = whole.heads;
    for (size_t i = 0; i < whole.count; i++) {
        if (is_repeated(&whole, i) || whole.parts[i].content) continue;
        count++;
        if (!hold_find(engine, id_at(&whole, i), &hold, &number) || (hold.derived && !entitled)) continue;
        if (held++ == 0) first = hold;
    }
    const bool named = entitled && !first.derived;
    if (held > 0)
        document_row(rows, KEY_IF(named, KEY("by", first.by)), KEY("count", count), KEY("held", held), KEY("id", id),
                     KEY_IF(named, KEY("order", first.order)), KEY("since_ms", first.since_ms));
    whole_free(&whole);
    return err == ERR_NOT_FOUND || err == ERR_LIMIT ? OK : err;
}

enum err whole_ask_holds(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_whole *ask = frame->record;
    struct pack_reader ids = pack_reader_of(ask->objects.values);
    struct document_rows rows = {0};
    enum err err = OK;
    if (ask->objects.count > HOLDS_ASKED_MAX)
        return server_refuse_as(client, ERR_RANGE, "objects.too-many", WITH(most, HOLDS_ASKED_MAX));
    if (ask->id.size > 0) err = case_holds_put(engine, client, ask, &rows);
    for (uint32_t i = 0; err == OK && ask->id.size == 0 && recalls_of(engine)->holds.count > 0 && i < ask->objects.count; i++)
        err = hold_put(engine, &client->principal, pack_read_str(&ids), &rows);
    if (err == OK) err = reply(client, frame, KEY("holds", &rows));
    buf_free(&rows.values);
    return err;
}

/* --- export --- */

static enum err step_export(struct engine *engine, struct client *client, uint64_t tag, const struct whole *whole, size_t *at) {
    SCOPED struct buf marker = {0};
    document_map(&marker, KEY("content", (bool)true));
    enum err err = buf_result(&marker);
    prove_many_begin(engine);
    for (const size_t first = *at; err == OK && *at < whole->count; ++*at) {
        uint64_t versions = 0;
        if (*at > first && (*at - first == STEP_OBJECTS || channel_backlog(&client->channel) > STEP_BYTES)) break;
        if (is_repeated(whole, *at)) continue;
        if (whole->parts[*at].content) server_answer(client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(&marker));
        err = evidence_versions_answer(engine, client, tag, id_at(whole, *at), &versions);
    }
    prove_many_end(engine);
    return err;
}

static enum err request_export(struct engine *engine, struct client *client, uint64_t tag, struct bytes id) {
    uint64_t versions = 0;
    const enum err err = evidence_versions_answer(engine, client, tag, id, &versions);
    const struct told_whole_export told = {0, versions, versions > 0, 0};
    if (err == OK) server_record(client, FRAME_ANSWER_DONE, tag, told_whole_export_schema(), &told);
    return err;
}

enum err whole_ask_export(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_whole *ask = frame->record;
    if (evidence_of_request(ask->id)) return request_export(engine, client, frame->tag, ask->id);
    struct whole whole = {.kept = true};
    size_t at = ask->after;
    enum err err = whole_asked(&whole, engine, client, ask, ask->other);
    if (err == OK) err = step_export(engine, client, frame->tag, &whole, &at);
    struct told_whole_export told = {at < whole.count ? at : 0, whole.count, 0, whole.missing};
    for (size_t i = 0; i < whole.count; i++) told.objects += !is_repeated(&whole, i) && !whole.parts[i].content;
    if (err == OK) server_record(client, FRAME_ANSWER_DONE, frame->tag, told_whole_export_schema(), &told);
    whole_free(&whole);
    return err;
}
