/* A question to all members of a community. The questions of one day lie with one closed case that the node opens itself, so that
   the audit, a person's search and erasure reach them like any others. */
#include "node/apps/hits/requests.h"
#include "node/base/moment.h"
#include "node/apps/hits/engine/asking.h"
#include "node/apps/hits/engine/hit_ask.h"
#include "node/apps/hits/engine/hit_budgets.h"
#include "node/apps/hits/engine/offer_ask.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>

#define VALUES_MAX      1024
#define SKIPPED_SHOWN   200 /* bytes of a value that cannot be asked */
#define CASE_NAME_BYTES 48

static struct bytes day_case_name(char out[static CASE_NAME_BYTES], uint64_t day) {
    char date[MOMENT_TEXT_BYTES];
    moment_text(date, day * DAY_MS);
    snprintf(out, CASE_NAME_BYTES, "community-questions-%.10s", date);
    return bytes_of_text(out);
}

/* Nobody knows the label of an asked value, so the case has the strictest, also if a user has opened it first. */
enum err day_case_open(struct engine *engine, uint8_t id[static CASE_ID_BYTES]) {
    const uint64_t day = engine_wall_ms(engine) / DAY_MS;
    char name[CASE_NAME_BYTES];
    struct case_file held;
    const struct case_file file = {.state = CASE_CLOSED,
                                   .tlp = TLP_RED,
                                   .name = day_case_name(name, day),
                                   .opened_ms = engine_wall_ms(engine),
                                   .retain_until_ms = (day + 1) * DAY_MS + COMMUNITY_KEEP_MS};
    case_id_of(id, engine, file.name);
    const bool there = case_of_id(engine, id, &held);
    if (there && held.tlp == TLP_RED) return OK;
    held.tlp = TLP_RED;
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = case_put(engine, batch, there ? &held : &file);
    store_commit(engine->store, batch, 0);
    return err;
}

/* A network would get a no from everybody, also from a member that holds addresses in it. */
static bool value_offered(const struct hit_value *value) {
    return member_budget(value->kind) > 0 &&
           (value->kind != COMPARISON_ADDRESS || !memchr(value->text.data, '/', value->text.size));
}

static void values_read(struct engine *engine, const struct ask_community *ask, struct hit_values *values,
                        struct document_rows *skipped) {
    struct pack_reader each = pack_reader_of(ask->values.values);
    for (uint32_t i = 0; i < ask->values.count && !values->failed; i++) {
        struct bytes text = pack_read_str(&each);
        const size_t before = values->count;
        const bool read = !hit_values_typed(values, text, NULL, &engine->random);
        if (read && (values->count == before || value_offered(&values->list[before]))) continue;
        hit_values_cut(values, before);
        if (text.size > SKIPPED_SHOWN) text.size = SKIPPED_SHOWN;
        while (!pack_utf8_valid(text)) text.size--;
        document_row(skipped, KEY("reason", "not-offered"), KEY("value", text),
                     KEY("why", "members offer only domains, URLs, single addresses and hashes"));
    }
}

static enum err members_ask(struct engine *engine, struct client *client, const struct group_known *known,
                            struct hit_values *values) {
    struct hit_waiting *waiting = hit_waiting_of(client);
    SCOPED struct buf members = {0};
    size_t at = 0;
    for (const uint8_t *id; (id = community_next(engine, known, &at));) buf_put_raw(&members, id, AGENCY_ID_BYTES);
    enum err err = buf_result(&members);
    if (err == OK && members.size == 0)
        err = server_refuse_as(client, ERR_DENIED, "community.alone", WITH(group, group_name(known)));
    if (err == OK) err = day_case_open(engine, waiting->case_id);
    const struct hit_asked asked = {.partners = bytes_of_buf(&members), .group = bytes_of(known->id, HASH_BYTES)};
    if (err == OK) err = hit_questions_send(engine, client, values, asked);
    return err;
}

enum err community_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_community *ask = frame->record;
    const struct hit_waiting *waiting = hit_waiting_of(client);
    struct document_rows skipped = {0};
    struct hit_values values = {0};
    struct group_known *known;
    enum err err = community_named(engine, client, ask->group, &known);
    if (err != OK) return err;
    if (ask->values.count > VALUES_MAX) return server_refuse_as(client, ERR_LIMIT, "hit.too-many", WITH(most, VALUES_MAX));
    /* Half of the places stay free for questions under agreements. */
    if (asking_of(engine)->flight_count >= FLIGHTS_MAX / 2) return server_refuse_as(client, ERR_BUSY, "hit.busy");
    values_read(engine, ask, &values, &skipped);
    if (values.failed)
        err = ERR_MEMORY;
    else if (values.count == 0)
        err = server_refuse_as(client, ERR_DENIED, "community.no-value");
    if (err == OK) err = members_ask(engine, client, known, &values);
    if (err == OK) err = hit_show(engine, client, frame->tag, waiting->case_id, waiting->id, &skipped);
    hit_values_cut(&values, 0);
    buf_free(&skipped.values);
    return err;
}

static bool own_question(const struct engine *engine, const struct client *client, const struct hit_waiting *waiting) {
    char by[PRINCIPAL_TEXT_BYTES];
    struct hit_asked asked;
    struct case_row row;
    principal_text(by, &client->principal);
    return case_row_find(engine, waiting->case_id, NOTE_QUESTION, waiting->id, &row) && hit_asked_read(&asked, row.body) &&
           asked.group.size > 0 && (client->principal.role == BY_LOGIN || bytes_equal_text(asked.by, by));
}

enum err community_ask_answers(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_answers *ask = frame->record;
    struct hit_waiting *waiting = hit_waiting_of(client);
    char name[CASE_NAME_BYTES];
    *waiting = (struct hit_waiting){0};
    const bool valid = hex_decode(waiting->id, HIT_GROUP_BYTES, ask->id);
    for (uint64_t age = 0; valid && age <= COMMUNITY_KEEP_MS / DAY_MS; age++) {
        case_id_of(waiting->case_id, engine, day_case_name(name, engine_wall_ms(engine) / DAY_MS - age));
        if (own_question(engine, client, waiting))
            return hit_answers_await(engine, client, frame->tag, client->principal.role == BY_LOGIN ? ask->wait_ms : 0);
    }
    return server_refuse_as(client, ERR_NOT_FOUND, "community.question-unknown");
}
