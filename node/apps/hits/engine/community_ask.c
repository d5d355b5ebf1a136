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
#include "node/engine/sharing/exchange/reply.h"

#include <stdio.h>
#include <stdlib.h>

#define VALUES_MAX       1024
#define SKIPPED_SHOWN    200 /* bytes of a value that cannot be asked */
#define CASE_NAME_BYTES  48
#define QUESTIONS_LISTED 200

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

/* --- earlier questions --- */

/* A question has a row for each kind and 64 values, and those share the beginning of their ids. */
struct earlier {
    uint64_t asked_ms, values;
    uint8_t id[HIT_GROUP_BYTES];
    const struct group_known *group;
};

static int latest_first(const void *one, const void *other) {
    const struct earlier *a = one, *b = other;
    return a->asked_ms != b->asked_ms ? (a->asked_ms < b->asked_ms ? 1 : -1) : memcmp(a->id, b->id, sizeof a->id);
}

static void earlier_add(struct buf *list, const struct engine *engine, const struct hit_asked *asked) {
    struct earlier *known = (struct earlier *)(void *)list->data;
    struct earlier one = {asked->asked_ms, asked->subjects.size / HIT_REFERENCE_BYTES,
                          .group = groups_find(engine, asked->group.data)};
    memcpy(one.id, asked->id, sizeof one.id);
    for (size_t i = list->size / sizeof one; i-- > 0;) {
        if (memcmp(known[i].id, one.id, sizeof one.id) != 0) continue;
        known[i].values += one.values;
        return;
    }
    buf_put_raw(list, &one, sizeof one);
}

enum err community_ask_questions(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows questions = {0}, budgets = {0};
    SCOPED struct buf list = {0};
    uint64_t used[COMPARISON_KIND_COUNT] = {0};
    char by[PRINCIPAL_TEXT_BYTES];
    struct hit_asked asked;
    struct case_row row;
    principal_text(by, &client->principal);
    for (uint64_t after = 0; case_row_next(engine, NULL, NOTE_QUESTION, &after, &row);) {
        if (!hit_asked_read(&asked, row.body) || asked.group.size != HASH_BYTES) continue;
        if (asked.asked_ms / DAY_MS == engine_wall_ms(engine) / DAY_MS)
            used[asked.kind] += asked.subjects.size / HIT_REFERENCE_BYTES;
        if (bytes_equal_text(asked.by, by)) earlier_add(&list, engine, &asked);
    }
    struct earlier *all = (struct earlier *)(void *)list.data;
    const size_t count = list.size / sizeof *all;
    if (count > 1) qsort(all, count, sizeof *all, latest_first);
    for (size_t i = 0; i < count && i < QUESTIONS_LISTED; i++)
        document_row(&questions, KEY_TIME("asked", all[i].asked_ms), KEY("group", all[i].group ? group_name(all[i].group) : ""),
                     KEY_HEX("id", all[i].id, HIT_GROUP_BYTES), KEY("values", all[i].values));
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++)
        if (member_budget(kind) > 0)
            document_row(&budgets, KEY("budget", member_budget(kind)), KEY("kind", comparison_kind_name(kind)),
                         KEY("used", used[kind]));
    const enum err err = list.failed ? ERR_MEMORY : reply(client, frame, KEY("budgets", &budgets), KEY("questions", &questions));
    buf_free(&questions.values);
    buf_free(&budgets.values);
    return err;
}
