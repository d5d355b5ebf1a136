/* No request of a console user stops the engine, or keeps a connection of the web process waiting until that process gives up. */
#include "node/control/bodies.h"
#include "node/web/request_json.h"
#include "node/engine/requests.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/server.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static struct world *world_with(struct asker *anna, uint64_t seed) {
    struct world *world = world_open(2, seed);
    world_must(world, A, "user add anna --role operator --may act,records,evidence,groups,pin,accounts,confirm");
    asker_of_user(anna, world, A, "anna");
    return world;
}

/* Writes the request with a text of `size` letters in one member, which may be a list. False: the member takes no such text. */
static bool body_make(struct buf *out, const struct request *request, const struct schema_field *field, size_t size) {
    static uint8_t letters[FRAME_BODY_BYTES_MAX];
    const struct schema *schema = request->table();
    struct request_json plain;
    struct buf list = {0};
    uint8_t *record = calloc(1, schema->bytes);
    const struct bytes text = bytes_of(memset(letters, 'a', size), size);
    bool good = request_json_read(&plain, bytes_of_text(request->name), bytes_of_text("{}")) == OK &&
                schema_read(record, schema, bytes_of_buf(&plain.body)) == OK;
    pack_write_str(&list, text);
    if (field->many)
        memcpy(record + field->at, &(struct schema_list){1, bytes_of_buf(&list)}, sizeof(struct schema_list));
    else
        memcpy(record + field->at, &text, sizeof text);
    buf_clear(out);
    good = good && schema_write(out, schema, record) == OK;
    buf_free(&plain.body);
    buf_free(&list);
    free(record);
    return good;
}

/* Fills each text of each request in turn until the frame is full. An answer that repeats the text is longer than a frame. */
static void test_longest_texts(void **state) {
    enum { SHORT = 70000 }; /* its length takes as many bytes as that of any longer text */
    struct asker anna;
    struct buf body = {0}, said = {0};
    size_t tried = 0, too_long = 0;
    (void)state;
    struct world *world = world_with(&anna, 1);
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        if (!(request->roles & BY_USERS) || !request->table) continue;
        for (size_t i = request->verb ? 1 : 0; i < request->table()->count; i++) {
            const struct schema_field *field = &request->table()->fields[i];
            const bool text = field->kind == SCHEMA_STR || (field->kind == SCHEMA_BIN && !field->many);
            if (!text || field->rows != 0 || !body_make(&body, request, field, SHORT)) continue;
            if (!body_make(&body, request, field, SHORT + FRAME_BODY_BYTES_MAX - body.size)) continue;
            buf_clear(&said);
            (void)asker_ask(&anna, request->type, bytes_of_buf(&body), &said);
            tried++;
            if (anna.err != ERR_TOO_BIG) continue;
            /* The asker uses one tag for all requests, so it would take the rest of this reply for the next one. */
            too_long++;
            asker_close(&anna);
            asker_of_user(&anna, world, A, "anna");
        }
    }
    assert_true(tried > 50 && too_long > 0);
    assert_int_equal(asker_do(&anna, "user self", "{}"), OK);
    buf_free(&body);
    buf_free(&said);
    asker_close(&anna);
    world_close(world);
}

static struct client *client_of(struct engine *engine, const struct asker *asker) {
    for (struct client *client = engine->clients; client < engine->clients + CONTROL_CLIENTS_MAX; client++)
        if (client->used && client->principal.session == asker->principal.session) return client;
    fail_msg("the asker has no connection");
    return NULL;
}

static void test_slow_check_of_the_ledger(void **state) {
    struct asker anna;
    struct request_json made;
    struct frame frame;
    struct told_error told;
    (void)state;
    struct world *world = world_with(&anna, 2);
    struct engine *engine = world->nodes[A].engine;
    assert_int_equal(asker_do(&anna, "nodes verify", "{}"), OK);
    assert_int_equal(request_json_read(&made, bytes_of_text("nodes verify"), bytes_of_text("{}")), OK);
    assert_int_equal(channel_send(&anna.channel, made.type, 1, bytes_of_buf(&made.body)), OK);
    /* The engine takes the first step of the check, and the time passes before the next. */
    server_client(engine, client_of(engine, &anna));
    world->now_ms += 20 * SECOND;
    world->nodes[A].awake = true;
    assert_int_equal(channel_wait(&anna.channel, &frame, SECOND), OK);
    assert_true(frame.type == FRAME_ANSWER_ERROR && told_error_read(&told, frame.body) && told.err == ERR_TIMEOUT);
    assert_int_equal(asker_do(&anna, "nodes verify", "{}"), OK);
    buf_free(&made.body);
    asker_close(&anna);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_longest_texts), world_test(test_slow_check_of_the_ledger)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
