/* One-time codes at an agency with two nodes: enrolment, login, no second use, links and resets. */
#include "node/base/dir.h"
#include "node/control/requests_users.h"
#include "node/control/requests_login.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/sso/rules/sso_file.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static const uint8_t passphrase[USERS_SECRET_BYTES] = {1}, other_passphrase[USERS_SECRET_BYTES] = {2};
static uint8_t phone[TOTP_SECRET_BYTES]; /* the secret in anna's app */
static struct world *world;
static size_t second;

static struct user *anna(size_t node) { return users_of_name(accounts_users(world->nodes[node].engine), bytes_of_text("anna")); }

static const char *code(void) {
    static char text[16];
    snprintf(text, sizeof text, "%06u", totp_code(phone, engine_wall_ms(world->nodes[A].engine) / TOTP_STEP_MS, TOTP_DIGITS));
    return text;
}

static enum err answered(struct asker *asker, enum frame_type type, const struct schema *schema, const void *record) {
    struct buf body = {0};
    struct frame frame = {0};
    struct told_error error = {0};
    assert_int_equal(schema_write(&body, schema, record), OK);
    assert_int_equal(channel_send(&asker->channel, type, 7, bytes_of_buf(&body)), OK);
    buf_free(&body);
    world->nodes[A].awake = world->nodes[second].awake = true;
    world_run(world, 100);
    while (frame.type != FRAME_ANSWER_DONE && frame.type != FRAME_ANSWER_ERROR)
        assert_int_equal(channel_wait(&asker->channel, &frame, 1000), OK);
    if (frame.type == FRAME_ANSWER_ERROR) assert_true(told_error_read(&error, frame.body));
    return error.err;
}

static enum err web_asks(size_t node, const struct schema *schema, const void *record) {
    struct asker web;
    asker_of_principal(&web, world, node, &(struct principal){.role = BY_WEB});
    const enum err err = answered(&web, FRAME_ASK_USER, schema, record);
    asker_close(&web);
    return err;
}

static enum err login(size_t node, const uint8_t *key, const char *typed) {
    const struct ask_login ask = {.verb = bytes_of_text("login"),
                                  .name = bytes_of_text("anna"),
                                  .key = bytes_of(key, USERS_SECRET_BYTES),
                                  .code = bytes_of_text(typed)};
    return web_asks(node, ask_login_schema(), &ask);
}

static void link_get(uint8_t out[static USERS_SECRET_BYTES], const char *command) {
    const char *text = strstr(world_must(world, A, "%s", command), "#welcome/") + strlen("#welcome/");
    assert_int_equal(
        sodium_base642bin(out, USERS_SECRET_BYTES, text, 43, NULL, NULL, NULL, sodium_base64_VARIANT_URLSAFE_NO_PADDING), 0);
}

static enum err link_use(const uint8_t *link, const uint8_t *key, const char *typed) {
    const struct ask_welcome ask = {.verb = bytes_of_text("passphrase"),
                                    .link = bytes_of(link, USERS_SECRET_BYTES),
                                    .key = bytes_of(key, USERS_SECRET_BYTES),
                                    .code = bytes_of_text(typed)};
    return web_asks(A, ask_welcome_schema(), &ask);
}

static struct session *session_of(const struct asker *asker) {
    return accounts_session_numbered(world->nodes[A].engine, asker->principal.session);
}

static void offer_scan(struct asker *asker) {
    assert_int_equal(answered(asker, FRAME_ASK_FACTOR, ask_verb_schema(), &(struct ask_verb){bytes_of_text("offer")}), OK);
    memcpy(phone, session_of(asker)->offered, sizeof phone);
}

static enum err enrol(struct asker *asker, const uint8_t *key, const char *typed) {
    struct ask_enrol ask = {.code = bytes_of_text(typed)};
    memcpy(ask.key, key, sizeof ask.key);
    return answered(asker, FRAME_ASK_FACTOR, ask_enrol_schema(), &ask);
}

static enum err show(struct asker *asker, const char *typed) {
    return answered(asker, FRAME_ASK_FACTOR, ask_named_schema(), &(struct ask_named){bytes_of_text("show"), bytes_of_text(typed)});
}

/* Anna gets an account, chooses a passphrase and sets up codes. Her session alone is not enough for that. */
static void anna_enrols(uint64_t seed) {
    uint8_t link[USERS_SECRET_BYTES];
    struct asker asker;
    world = world_open(1, seed);
    second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, MINUTE);
    link_get(link, "user add anna --role analyst");
    assert_int_equal(link_use(link, passphrase, ""), OK);
    link_get(link, "user link anna");
    asker_of_user(&asker, world, A, "anna");
    assert_int_equal(enrol(&asker, passphrase, "000000"), ERR_EXPIRED);
    offer_scan(&asker);
    assert_int_equal(enrol(&asker, other_passphrase, code()), ERR_PASSPHRASE);
    assert_int_equal(enrol(&asker, passphrase, "abcdef"), ERR_SIGNATURE);
    assert_int_equal(enrol(&asker, passphrase, code()), OK);
    assert_null(session_of(&asker));
    assert_false(anna(A)->linked);
    asker_close(&asker);
    world_run(world, MINUTE);
}

static void test_login_needs_an_unused_code(void **state) {
    char used[16];
    (void)state;
    anna_enrols(1);
    assert_non_null(strstr(world_must(world, second, "user list --json"), "\"factor\":\"code\""));
    assert_int_equal(login(second, passphrase, ""), ERR_UNCONFIRMED);
    assert_int_equal(login(second, other_passphrase, code()), ERR_PASSPHRASE);
    snprintf(used, sizeof used, "%s", code());
    assert_int_equal(login(second, passphrase, used), OK);
    assert_int_equal(login(second, passphrase, used), ERR_EXISTS);
    world_run(world, 3 * SECOND);
    assert_int_equal(login(A, passphrase, used), ERR_EXISTS);
    world_crash(world, second);
    world_start(world, second);
    assert_int_equal(login(second, passphrase, used), ERR_EXISTS);
    /* Neither a restart nor the other node gives a guesser further attempts. */
    world_run(world, MINUTE);
    for (int i = 0; i < TOTP_WRONG_FREE; i++) assert_int_equal(login(A, passphrase, "guess"), ERR_SIGNATURE);
    world_run(world, 3 * SECOND);
    world_crash(world, A);
    world_start(world, A);
    assert_int_equal(login(A, passphrase, code()), ERR_LIMIT);
    assert_int_equal(login(second, passphrase, code()), ERR_LIMIT);
    world_run(world, MINUTE);
    assert_int_equal(login(A, passphrase, code()), OK);
    world_close(world);
}

static void test_session_knows_when(void **state) {
    struct asker asker;
    uint8_t old_phone[sizeof phone], new_phone[sizeof phone];
    (void)state;
    anna_enrols(2);
    asker_of_user(&asker, world, A, "anna");
    session_of(&asker)->factor_ms = 0;
    memcpy(old_phone, phone, sizeof phone);
    offer_scan(&asker);
    assert_int_equal(enrol(&asker, passphrase, code()), ERR_UNCONFIRMED); /* a new device needs a code of the old one */
    assert_int_equal(show(&asker, code()), ERR_SIGNATURE);
    assert_int_equal(session_of(&asker)->factor_ms, 0);
    memcpy(new_phone, phone, sizeof phone);
    memcpy(phone, old_phone, sizeof phone);
    const uint64_t before_ms = engine_wall_ms(world->nodes[A].engine);
    assert_int_equal(show(&asker, code()), OK);
    assert_in_range(session_of(&asker)->factor_ms, before_ms, before_ms + SECOND);
    memcpy(phone, new_phone, sizeof phone);
    assert_int_equal(enrol(&asker, passphrase, code()), OK);
    asker_close(&asker);
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_in_range(accounts_session_numbered(world->nodes[A].engine, asker.principal.session + 1)->factor_ms, before_ms,
                    before_ms + SECOND);
    assert_int_equal(login(second, passphrase, code()), OK);
    memcpy(phone, old_phone, sizeof phone);
    assert_int_equal(login(A, passphrase, code()), ERR_SIGNATURE);
    world_close(world);
}

static void test_link_keeps_codes_and_reset_ends_them(void **state) {
    uint8_t link[USERS_SECRET_BYTES], hash[HASH_BYTES];
    (void)state;
    anna_enrols(3);
    link_get(link, "user link anna");
    /* A release without codes compares these two hashes, and so admits her neither by passphrase nor by link. */
    user_key_hash(hash, passphrase);
    assert_memory_not_equal(hash, anna(A)->key, HASH_BYTES);
    user_link_hash(hash, link);
    assert_memory_not_equal(hash, anna(A)->link, HASH_BYTES);
    assert_int_equal(link_use(link, other_passphrase, ""), ERR_UNCONFIRMED);
    assert_int_equal(link_use(link, other_passphrase, code()), OK);
    world_run(world, MINUTE);
    assert_int_equal(login(second, passphrase, code()), ERR_PASSPHRASE);
    assert_int_equal(login(second, other_passphrase, ""), ERR_UNCONFIRMED);
    assert_int_equal(login(second, other_passphrase, code()), OK);

    link_get(link, "user reset anna");
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, second, "user sessions --json"), "anna"));
    assert_int_equal(login(second, other_passphrase, code()), ERR_PASSPHRASE);
    assert_int_equal(link_use(link, passphrase, ""), OK);
    assert_int_equal(login(A, passphrase, ""), OK);
    world_close(world);
}

static bool matter_open(const char *id) { return strstr(world_must(world, A, "matter list --json"), id) != NULL; }

static void test_theft_names_login_secrets(void **state) {
    char id[2 * NODE_ID_BYTES + 1];
    struct buf settings = {0};
    (void)state;
    anna_enrols(4);
    assert_false(matter_open("trust-codes-"));
    hex_encode(id, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    world_stop(world, second);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, A));
    world_run(world, MINUTE);
    assert_true(matter_open("trust-codes-"));
    assert_false(matter_open("trust-sso-secret-"));
    assert_int_equal(dir_read_path(&settings, "deploy/examples/sso.yaml.example", SSO_FILE_BYTES_MAX), OK);
    assert_int_equal(dir_write(world_dir(world, A), SSO_FILE, bytes_of_buf(&settings), 0600), OK);
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_true(matter_open("trust-sso-secret-"));
    buf_free(&settings);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_login_needs_an_unused_code), world_test(test_session_knows_when),
                                       world_test(test_link_keeps_codes_and_reset_ends_them),
                                       world_test(test_theft_names_login_secrets)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
