#include "node/engine/operation/health/allowances.h"

#include "node/engine/base/runtime/meter.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"

#include <inttypes.h>
#include <string.h>

#define LOOK_MS 5000
#define PARTS   32 /* a partner's usage is saved to the store again when it has changed by 1/PARTS of its allowance */

static uint64_t work_limit_us(const struct engine *engine) { return engine->settings.allowance_time_ms * 1000; }

/* --- across restarts --- */

/* Format of ROW_ALLOWANCES: the time of saving (8 bytes); then for each agency the id of one of its nodes (16), the bytes of
   entries used (8), and the microseconds of processor time used (8). */

/* How much of a daily allowance is still used up after it has refilled for `pause_ms`. */
static uint64_t after_pause(uint64_t used, uint64_t per_day, uint64_t pause_ms) {
    return allowance_used(&(struct allowance){.used = used}, per_day, pause_ms);
}

enum err allowances_load(struct engine *engine) {
    SCOPED struct buf record = {0};
    enum err err = rows_get(engine->store, ROW_KEY(ROW_ALLOWANCES), &record, NULL);
    struct cursor cursor = cursor_of(bytes_of_buf(&record));
    const uint64_t saved_ms = cursor_u64(&cursor), now_ms = engine_wall_ms(engine);
    const uint64_t pause_ms = now_ms > saved_ms ? now_ms - saved_ms : 0;
    while (err == OK && cursor.left >= NODE_ID_BYTES + 16) {
        struct gossip_cost used;
        const uint8_t *node_id = cursor_take(&cursor, NODE_ID_BYTES).data;
        used.entry_bytes = after_pause(cursor_u64(&cursor), engine->settings.allowance_entry_bytes, pause_ms);
        used.work_us = after_pause(cursor_u64(&cursor), work_limit_us(engine), pause_ms);
        gossip_charge(engine->gossip, node_id, used);
    }
    /* if the saved usage cannot be read, carry on: every partner then starts with its daily allowances unused */
    return err == ERR_MEMORY ? err : OK;
}

static uint64_t parts_of(uint64_t used, uint64_t per_day) { return used / (per_day / PARTS + 1); }

static void usage_keep(struct engine *engine) {
    SCOPED struct buf record = {0};
    uint64_t sum = 0;
    buf_put_u64(&record, engine_wall_ms(engine));
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        struct gossip_account account;
        gossip_account(engine->gossip, i, &account);
        const uint64_t entries = parts_of(account.used.entry_bytes, engine->settings.allowance_entry_bytes);
        const uint64_t work = parts_of(account.used.work_us, work_limit_us(engine));
        if (entries + work == 0 || agency->node_count == 0) continue;
        sum += (get_be64(agency->id) | 1) * (entries << 24 | work);
        buf_put_raw(&record, agency->nodes[0].id, NODE_ID_BYTES);
        buf_put_u64(&record, account.used.entry_bytes);
        buf_put_u64(&record, account.used.work_us);
    }
    if (sum != allowances_of(engine)->saved && !record.failed) {
        struct store_batch *batch = store_batch_new(engine->store);
        rows_put(batch, ROW_KEY(ROW_ALLOWANCES), bytes_of_buf(&record));
        store_commit(engine->store, batch, 0);
        allowances_of(engine)->saved = sum;
    }
}

void allowances_work(struct engine *engine) {
    struct gossip_log_view log;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (now_ms < allowances_of(engine)->look_ms) return;
    allowances_of(engine)->look_ms = now_ms + LOOK_MS;
    /* Recalls and expiry free disk space. Measure the disk usage again now only for nodes whose payloads were refused; the usage of
       other nodes is measured when their next data arrives. */
    for (size_t i = 0; i < gossip_log_count(engine->gossip); i++) {
        gossip_log_view(engine->gossip, i, &log);
        if (log.refused > 0) meter_stored(engine, log.node_id);
    }
    usage_keep(engine);
}

/* --- for the operator --- */

/* The name of the setting whose limit this partner has reached; "" if none. */
static const char *limit_reached(const struct engine *engine, const struct gossip_account *account) {
    if (account->entries_spent) return "allowance.entries";
    if (account->work_spent) return "allowance.time";
    if (account->payloads_refused == 0) return "";
    const uint64_t stored = account->entry_bytes + account->payload_bytes + account->object_bytes;
    /* The partner's payloads were refused either by its disk allowance or by its payload quota: report the limit that has less room
       left. */
    const bool disk =
        engine->settings.allowance_disk_bytes + account->payload_bytes < engine->settings.payload_quota_bytes + stored;
    return disk ? "allowance.disk" : "payload_quota";
}

static uint64_t percent_of(uint64_t used, uint64_t limit) { return limit > 0 ? used * 100 / limit : 0; }

/* Warns when a partner has filled half of the room that it has here, and anew at three quarters and at nine tenths. */
static void room_matter(struct engine *engine, const struct matter_visitor *visitor, const uint8_t *id,
                        const struct gossip_account *account) {
    const struct engine_settings *settings = &engine->settings;
    const uint64_t stored = account->entry_bytes + account->payload_bytes + account->object_bytes;
    const uint64_t of_quota = percent_of(account->payload_bytes, settings->payload_quota_bytes);
    const uint64_t of_disk = percent_of(stored, settings->allowance_disk_bytes);
    const uint64_t percent = of_disk > of_quota ? of_disk : of_quota;
    if (percent < 50) return;
    struct matter matter = {.source = secrecy_of_agency()};
    char hex[17];
    hex_encode(hex, bytes_of(id, 8));
    memcpy(matter.agency_id, id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_DELIVERY, "room%d-%s", percent < 75 ? 50 : percent < 90 ? 75 : 90, hex);
    matter_cause(&matter, "allowance.room",
                 "%s has used %" PRIu64 " %% of its share of the disk, at whose end its new objects are not fetched. If it goes on "
                 "growing, raise %s with `comity config set` and restart this node",
                 engine_agency_name(engine, id), percent, of_disk > of_quota ? "allowance.disk" : "payload_quota");
    matter_command(&matter, "comity peers --accounts");
    visitor->visit(visitor->context, &matter);
}

void allowances_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        struct gossip_account account;
        gossip_account(engine->gossip, i, &account);
        const char *setting = limit_reached(engine, &account);
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        if (account.payloads_refused == 0) room_matter(engine, visitor, id, &account);
        if (!setting[0]) continue;
        const char *effect = account.entries_spent ? "its daily allowance of entries: its new objects and its recalls arrive slowly"
                             : account.work_spent
                                 ? "its daily allowance of processor time: its new objects and its recalls arrive slowly"
                                 : "its share of the disk: its new objects are not fetched";
        struct matter matter = {.source = secrecy_of_agency()};
        char hex[17];
        hex_encode(hex, bytes_of(id, 8));
        memcpy(matter.agency_id, id, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_DELIVERY, "allowance-%s", hex);
        matter_cause(&matter,
                     account.entries_spent ? "allowance.entries"
                     : account.work_spent  ? "allowance.work"
                                           : "allowance.disk",
                     "%s has used up %s. Ask its operators why, or raise %s with `comity config set` and restart this node",
                     engine_agency_name(engine, id), effect, setting);
        matter_command(&matter, "comity peers --accounts");
        visitor->visit(visitor->context, &matter);
    }
}

static void account_put(struct engine *engine, struct buf *out, size_t index) {
    const struct agency *agency = gossip_agency(engine->gossip, index);
    struct gossip_account account;
    for (size_t i = 0; i < agency->node_count; i++) meter_stored(engine, agency->nodes[i].id);
    gossip_account(engine->gossip, index, &account);
    document_map(out, KEY("agency", engine_agency_name(engine, agency->id)),
                 KEY("disk_bytes", account.entry_bytes + account.payload_bytes + account.object_bytes),
                 KEY("entries_used_bytes", account.used.entry_bytes), KEY("entry_bytes", account.entry_bytes),
                 KEY("limit_reached", limit_reached(engine, &account)), KEY("object_bytes", account.object_bytes),
                 KEY("payload_bytes", account.payload_bytes), KEY("payloads_refused", account.payloads_refused),
                 KEY("time_used_us", account.used.work_us));
}

enum err allowances_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct engine_settings *settings = &engine->settings;
    struct document_rows rows = {0};
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        account_put(engine, &rows.values, i);
        rows.count++;
    }
    enum err err =
        reply(client, frame, KEY("accounts", &rows), KEY("allowance_disk_bytes", settings->allowance_disk_bytes),
              KEY("allowance_entries_bytes", settings->allowance_entry_bytes), KEY("allowance_time_us", work_limit_us(engine)),
              KEY("payload_quota_bytes", settings->payload_quota_bytes));
    buf_free(&rows.values);
    return err;
}
