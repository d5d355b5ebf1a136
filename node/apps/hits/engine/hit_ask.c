/* A person's blind question: the values become one question for each kind and 64 keys. */
#include "node/apps/hits/engine/hit_ask.h"

#include "node/apps/hits/engine/asking.h"
#include "node/apps/hits/engine/keyless.h"
#include "node/apps/hits/requests.h"
#include "node/engine/base/policy/nations.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/roles.h"

#include <stdlib.h>
#include <sys/param.h>

/* This limit and the following ones keep the engine's work for one `comity hit ask` below a third of a second. */
#define KEYS_MAX      1536
#define RECORDS_READ  KEYLESS_READ_MAX
#define QUESTIONS_MAX (2 * KEYS_MAX / HIT_POINTS_MAX + COMPARISON_KIND_COUNT)
/* A console user waits with a thread of the web process, which ends if the engine is silent for half a minute. */
#define USER_WAIT_MS 5000

enum err hit_partners_named(const struct engine *engine, struct client *client, const struct schema_list *names, struct buf *ids) {
    struct pack_reader each = pack_reader_of(names->values);
    for (uint32_t i = 0; i < names->count; i++) {
        const struct bytes name = pack_read_str(&each);
        uint8_t id[AGENCY_ID_BYTES];
        bool known = false;
        if (!engine_agency_of_name(engine, name, id) || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0)
            return server_refuse_as(client, ERR_DENIED, "hit.partner-unknown", WITH(name, name));
        for (size_t at = 0; at < ids->size; at += AGENCY_ID_BYTES) known |= memcmp(ids->data + at, id, AGENCY_ID_BYTES) == 0;
        if (!known) buf_put_raw(ids, id, sizeof id);
    }
    return buf_result(ids);
}

static enum err partners_choose(const struct engine *engine, struct client *client, const struct ask_hit *ask, struct buf *ids) {
    uint8_t id[AGENCY_ID_BYTES];
    if (ask->partners.count > 0) return hit_partners_named(engine, client, &ask->partners, ids);
    for (size_t at = 0; hit_partner_next(engine, &at, id);) buf_put_raw(ids, id, sizeof id);
    if (ids->size > 0 || ids->failed) return buf_result(ids);
    return server_refuse_as(client, ERR_DENIED, "hit.no-partner");
}

/* --- the values --- */

static enum err typed_read(struct engine *engine, struct client *client, const struct ask_hit *ask, struct hit_values *values) {
    struct pack_reader each = pack_reader_of(ask->values.values);
    if (ask->values.count > KEYS_MAX) return server_refuse_as(client, ERR_LIMIT, "hit.too-many", WITH(most, KEYS_MAX));
    for (uint32_t i = 0; i < ask->values.count && values->key_count <= KEYS_MAX; i++) {
        const char *why =
            hit_values_typed(values, pack_read_str(&each), nations_country(engine, engine->agency_id), &engine->random);
        if (why) return server_refuse_as(client, ERR_DENIED, "hit.value", WITH(number, i + 1), WITH(why, why));
    }
    return OK;
}

/* A hit would tell of a witness, victim or minor, so these are asked only by name. */
static enum err records_read(struct engine *engine, struct client *client, const struct case_file *file,
                             struct hit_values *values) {
    struct hit_record_walk walk = {.kinds = UINT32_MAX, .home = nations_country(engine, engine->agency_id)};
    struct case_row row;
    size_t count = 0;
    for (uint64_t after = 0; values->key_count <= KEYS_MAX && case_row_next(engine, file->id, CASE_ROW_RECORD, &after, &row);) {
        struct own_record record;
        if (!own_record_of(engine, &row, &record) || roles_of(record.item.text) != 0) continue;
        const struct secrecy secrecy = own_record_secrecy(engine, &record);
        if (!secrecy_shown(engine, &client->principal, &secrecy)) continue;
        if (++count > RECORDS_READ) return server_refuse_as(client, ERR_LIMIT, "hit.case-large", WITH(most, RECORDS_READ));
        walk.row = &row;
        walk.item = &record.item;
        hit_values_of_record(values, &walk);
    }
    if (values->count > 0 || values->failed) return OK;
    return server_refuse_as(client, ERR_DENIED, "hit.no-value");
}

static enum err values_read(struct engine *engine, struct client *client, const struct ask_hit *ask, const struct case_file *file,
                            struct hit_values *values) {
    enum err err = ask->values.count > 0 ? typed_read(engine, client, ask, values) : records_read(engine, client, file, values);
    if (err != OK || values->failed) return err != OK ? err : ERR_MEMORY;
    if (values->key_count <= KEYS_MAX) return OK;
    return server_refuse_as(client, ERR_LIMIT, "hit.keys", WITH(most, KEYS_MAX));
}

/* --- the questions --- */

static int value_compare(const void *one, const void *other) {
    const struct hit_value *first = one, *second = other;
    if (first->kind != second->kind) return first->kind < second->kind ? -1 : 1;
    return bytes_compare(bytes_of_buf(&first->text), bytes_of_buf(&second->text));
}

enum err hit_questions_send(struct engine *engine, struct client *client, struct hit_values *values, struct hit_asked asked) {
    struct hit_waiting *waiting = hit_waiting_of(client);
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    asked.use = HIT_QUESTIONS;
    memset(waiting->id, 0, HIT_ID_BYTES);
    random_bytes(&engine->random, waiting->id, HIT_GROUP_BYTES);
    qsort(values->list, values->count, sizeof *values->list, value_compare);
    for (size_t at = 0, number = 0; err == OK && at < values->count; number++) {
        struct question_plan plan = {waiting->case_id, asked, client, &values->list[at], 0};
        memcpy(plan.asked.id, waiting->id, HIT_ID_BYTES);
        plan.asked.id[HIT_ID_BYTES - 1] = (uint8_t)number;
        for (size_t keys = 0; at < values->count && values->list[at].kind == plan.values->kind; at++, plan.value_count++)
            if ((keys += values->list[at].key_count) > HIT_POINTS_MAX) break;
        err = asking_send(engine, batch, &plan);
    }
    store_commit(engine->store, batch, 0);
    return err == OK ? OK : server_refuse_as(client, err, "hit.partial", WITH(why, err_text(err)));
}

static bool under_way(const struct engine *engine, const uint8_t *id) {
    for (size_t i = 0; i < asking_of(engine)->flight_count; i++)
        if (memcmp(asking_of(engine)->flights[i]->id, id, HIT_GROUP_BYTES) == 0) return true;
    return false;
}

static enum err answers_await(struct engine *engine, struct client *client) {
    struct hit_waiting *waiting = hit_waiting_of(client);
    if (under_way(engine, waiting->id) && engine_monotonic_ms(engine) < waiting->until_ms) return OK;
    return hit_show(engine, client, client->tag, waiting->case_id, waiting->id, NULL);
}

enum err hit_answers_await(struct engine *engine, struct client *client, uint64_t tag, uint64_t wait_ms) {
    hit_waiting_of(client)->until_ms = engine_monotonic_ms(engine) + wait_ms;
    server_later(client, tag, answers_await);
    return answers_await(engine, client);
}

enum err hit_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_hit *ask = frame->record;
    struct hit_waiting *waiting = hit_waiting_of(client);
    struct hit_values values = {0};
    SCOPED struct buf partners = {0};
    struct case_file file;
    enum err err = case_asked(engine, client, ask->case_name, &file);
    if (err != OK) return err;
    if (file.state != CASE_OPEN) return server_refuse_as(client, ERR_DENIED, "hit.case-closed");
    if (asking_of(engine)->flight_count + QUESTIONS_MAX > FLIGHTS_MAX) return server_refuse_as(client, ERR_BUSY, "hit.busy");
    *waiting = (struct hit_waiting){0};
    memcpy(waiting->case_id, file.id, CASE_ID_BYTES);
    err = partners_choose(engine, client, ask, &partners);
    if (err == OK) err = values_read(engine, client, ask, &file, &values);
    if (err == OK) err = hit_questions_send(engine, client, &values, (struct hit_asked){.partners = bytes_of_buf(&partners)});
    hit_values_cut(&values, 0);
    if (err != OK) return err;
    const uint64_t wait_ms = client->principal.role == BY_LOGIN ? ask->wait_ms : MIN(ask->wait_ms, USER_WAIT_MS);
    return hit_answers_await(engine, client, frame->tag, wait_ms);
}

uint64_t hit_ask_due_ms(const struct engine *engine) {
    uint64_t due_ms = UINT64_MAX;
    for (size_t i = 0; asking_of(engine)->flight_count > 0 && i < CONTROL_CLIENTS_MAX; i++) {
        const struct client *client = &engine->clients[i];
        if (client->used && client->go_on == answers_await) due_ms = MIN(due_ms, hit_waiting_of(client)->until_ms);
    }
    return due_ms;
}
