#include "node/engine/holdings/own_records/record_change.h"

#include "node/engine/holdings/own_records/case_correct.h"
#include "node/engine/holdings/own_records/case_history.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

enum err case_commit(struct engine *engine, struct client *client, struct store_batch *batch, enum err err) {
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    if (err == OK && engine->stopping) err = ERR_IO;
    if (err != ERR_FULL) return err;
    return server_refuse_as(client, err, "cases.full", WITH(entries, CASE_ROWS_MAX), WITH(mebibytes, CASE_ROWS_BYTES_MAX >> 20));
}

enum err own_record_check(struct engine *engine, struct client *client, const struct case_row *row) {
    struct own_record record;
    char name[CASE_NAME_BYTES_MAX + 3];
    const struct marks *marks = &record.marks;
    if (row->body.size > CASE_BODY_BYTES_MAX || !own_record_of(engine, row, &record) || statement_is(record.item.type))
        return server_refuse_as(client, ERR_FORMAT, "record.malformed");
    if (marks->retain_until_ms != 0 && marks->retain_until_ms <= engine_wall_ms(engine))
        return server_refuse_as(client, ERR_DENIED, "record.retention-past", WITH(id, record.item.id));
    /* Nobody may see personal data without their grounds, so that cause is named first. */
    const bool grounded = marks->purposes.count > 0 && marks->legal_basis.size > 0 && marks->retain_until_ms != 0;
    case_name_quoted(name, record.file.name);
    if ((marks->personal || marks->police) && !grounded)
        return server_refuse_as(client, ERR_DENIED, "record.grounds-lacking", WITH(id, record.item.id), WITH(case, name));
    const struct secrecy secrecy = own_record_secrecy(engine, &record);
    if (secrecy_shown(engine, &client->principal, &secrecy)) return OK;
    return server_refuse_as(client, ERR_DENIED, "record.unseen", WITH(id, record.item.id));
}

/* Replaces the record of `row` by `item`, which gets its label and marks. With another id, it is a new record, unless the case has
   that already. */
enum err own_record_rewrite(struct engine *engine, struct client *client, struct case_row row, struct item item) {
    SCOPED struct buf body = {0};
    struct case_row revised = row, held;
    struct own_record other;
    enum err err = own_record_revised(&body, &row, item);
    own_record_key(revised.key, item.id);
    revised.body = bytes_of_buf(&body);
    const bool stays = memcmp(revised.key, row.key, CASE_KEY_BYTES) == 0;
    const bool known = !stays && case_row_find(engine, row.case_id, CASE_ROW_RECORD, revised.key, &held);
    if (err == OK) err = own_record_check(engine, client, &revised);
    if (err == OK && known && !own_record_shown(engine, client, &held, &other))
        err = server_refuse_as(client, ERR_EXISTS, "record.changed");
    if (err == OK) err = acting_destroys(engine);
    struct store_batch *batch = err == OK ? store_batch_new(engine->store) : NULL;
    if (batch && stays) err = own_record_revise(engine, batch, client, row, item);
    if (batch && !stays && !known) err = own_record_put(engine, batch, client, &revised, &row);
    if (batch && known) err = case_history_add(engine, batch, client, &row, revised.key);
    if (batch && !stays && err == OK) err = own_record_remove(engine, batch, &row);
    return batch ? case_commit(engine, client, batch, err) : err;
}

enum err case_ask_revise(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_case_add *ask = frame->record;
    struct pack_reader items = pack_reader_of(ask->items.values);
    struct own_record record;
    struct case_row row;
    struct item item;
    enum err err = ask->items.count == 1 ? item_decode(&item, pack_read_bin(&items)) : ERR_FORMAT;
    if (err == OK) err = own_record_asked(engine, client, ask->name, item.id, &row, &record);
    if (err == OK) err = own_record_rewrite(engine, client, row, item);
    return err == OK ? server_counts(client, frame->tag, (uint64_t[]){1}, 1) : err;
}
