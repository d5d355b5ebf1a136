/* Console users: their file, the rate limit on logins, and the sessions by which the engine identifies them. */
#include "node/access/login_limits.h"
#include "node/base/dir.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/store_fixture.h"
#include "tests/unit/support/fixture_engine.h"
#include "node/access/login_turn.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#define MINUTE 60000ull
#define HOUR   (60 * MINUTE)

static uint64_t now_ms = 1800000000000u;
static uint64_t wall_ms(const struct clock *clock) {
    (void)clock;
    return now_ms;
}
static uint64_t monotonic_ns(const struct clock *clock) {
    (void)clock;
    return now_ms * 1000000;
}
static const struct clock told = {wall_ms, monotonic_ns};

static struct user person(const char *name, enum user_role role, const char *scope) {
    struct user user = {.role = role, .label_max = TLP_GREEN, .made_ms = 5, .salt = {1, 2, 3}};
    snprintf(user.name, sizeof user.name, "%s", name);
    snprintf(user.scope, sizeof user.scope, "%s", scope);
    return user;
}

/* --- the file --- */

static void file_comes_back(void **state) {
    struct users users = {0}, again;
    struct buf file = {0};
    struct user zoe = person("zoe", USER_OFFICER, "*"), anna = person("anna", USER_READER, "all,group:nightfall");
    uint8_t secret[USERS_SECRET_BYTES] = {7};
    size_t line;
    (void)state;
    anna.keyed = true;
    user_key_hash(anna.key, secret);
    zoe.linked = true;
    zoe.link_ends_ms = 99;
    user_link_hash(zoe.link, secret);
    assert_int_equal(users_add(&users, &zoe), OK);
    assert_int_equal(users_add(&users, &anna), OK);
    assert_int_equal(users_add(&users, &anna), ERR_EXISTS);
    users_write(&file, &users);
    assert_int_equal(users_parse(&again, bytes_of_buf(&file), &line), OK);
    assert_int_equal(again.count, 2);
    assert_memory_equal(&again.items[0], &anna, sizeof anna);
    assert_memory_equal(&again.items[1], &zoe, sizeof zoe);
    assert_ptr_equal(users_of_link(&again, zoe.link, 98), &again.items[1]);
    assert_null(users_of_link(&again, zoe.link, 99)); /* the link for setting a passphrase has expired */
    assert_null(users_of_link(&again, anna.key, 98)); /* a passphrase's key is not accepted as a link's secret */
    users_remove(&again, bytes_of_text("anna"));
    assert_null(users_of_name(&again, bytes_of_text("anna")));
    assert_non_null(users_of_name(&again, bytes_of_text("zoe")));
    users_free(&again);
    buf_put_text(&file, "eve\tadmin\tTLP:GREEN\t*\t0\t00\t-\t-\t0\n"); /* no such role */
    assert_int_equal(users_parse(&again, bytes_of_buf(&file), &line), ERR_SYNTAX);
    assert_int_equal(line, 3);
    users_free(&again);
    users_free(&users);
    buf_free(&file);
}

/* A browser is recognised as long as the passphrase is unchanged. */
static void device(void **state) {
    struct user anna = person("anna", USER_READER, "*"), zoe = person("zoe", USER_READER, "*");
    uint8_t random[USERS_SALT_BYTES] = {9}, made[USERS_DEVICE_BYTES], secret[USERS_SECRET_BYTES] = {1};
    (void)state;
    anna.keyed = zoe.keyed = true;
    user_key_hash(anna.key, secret);
    secret[0]++;
    user_key_hash(zoe.key, secret);
    user_device_make(made, &anna, random);
    assert_true(user_device_good(&anna, bytes_of(made, sizeof made)));
    assert_false(user_device_good(&zoe, bytes_of(made, sizeof made)));
    assert_false(user_device_good(&anna, bytes_of(made, sizeof made - 1)));
    made[0] ^= 1;
    assert_false(user_device_good(&anna, bytes_of(made, sizeof made)));
}

/* --- rate limits on logins --- */

static int tries(struct login_limits *limits, struct login_try by, uint64_t at_ms) {
    int count = 0;
    while (count < 1000 && login_limits_take(limits, &by, at_ms)) count++;
    return count;
}

static void attempts(void **state) {
    struct login_limits *limits = calloc(1, sizeof *limits);
    uint64_t at_ms = 1000;
    (void)state;
    assert_non_null(limits);
    /* An attacker who guesses anna's passphrase from many addresses gets few tries in total. */
    int all = 0;
    for (uint64_t address = 1; address <= 100; address++) all += tries(limits, (struct login_try){address, 77, 0}, at_ms);
    assert_in_range(all, 5, 20);
    assert_true(login_limits_wait(limits, &(struct login_try){5000, 77, 0}, at_ms) > 0);
    /* The attacker's failed tries do not lock anna out of a browser in which she has logged in before. */
    assert_true(tries(limits, (struct login_try){5000, 77, 4}, at_ms) >= 3);
    assert_true(tries(limits, (struct login_try){5000, 78, 0}, at_ms) >= 3); /* failed tries for anna do not lock out other users */
    /* One address gets few tries, whichever names it uses. */
    all = 0;
    for (uint64_t account = 1000; account < 1100; account++) all += tries(limits, (struct login_try){6000, account, 0}, at_ms);
    assert_in_range(all, 5, 40);
    assert_int_equal(tries(limits, (struct login_try){6000, 0, 0}, at_ms), 0);
    /* Tries are regained one by one over time, and by a successful login. */
    assert_int_equal(tries(limits, (struct login_try){6000, 0, 0}, at_ms + 10000), 1);
    login_limits_good(limits, &(struct login_try){6000, 0, 0});
    assert_int_equal(tries(limits, (struct login_try){6000, 0, 0}, at_ms + 10000), 1);
    free(limits);
}

/* Login attempts under very many other names do not reset the limit of the name that is being guessed. */
static void attempts_are_not_flushed(void **state) {
    struct login_limits *limits = calloc(1, sizeof *limits);
    (void)state;
    assert_non_null(limits);
    assert_true(tries(limits, (struct login_try){1, 77, 0}, 1000) > 0);
    for (uint64_t other = 100; other < 100 + 8 * LOGIN_LIMITS_PLACES; other++)
        assert_true(login_limits_take(limits, &(struct login_try){other, other, 0}, 1001));
    assert_int_equal(tries(limits, (struct login_try){2, 77, 0}, 1002), 0);
    free(limits);
}

static void *known_login(void *turn) {
    if (!login_turn_take(turn, true)) return NULL;
    login_turn_end(turn);
    return turn;
}

/* While the passphrase of an unknown browser is being hashed, another unknown browser is refused, but one that has logged in before
   waits and is served. */
static void known_browsers_go_first(void **state) {
    static struct login_turn turn = LOGIN_TURN_INIT;
    pthread_t thread;
    void *got;
    (void)state;
    assert_true(login_turn_take(&turn, false));
    assert_false(login_turn_take(&turn, false));
    assert_int_equal(pthread_create(&thread, NULL, known_login, &turn), 0);
    while (atomic_load(&turn.waiting) == 0) sched_yield();
    atomic_fetch_add(&turn.waiting, 1); /* a second known browser is about to take the lock */
    login_turn_end(&turn);
    assert_int_equal(pthread_join(thread, &got), 0);
    assert_non_null(got);
    assert_false(login_turn_take(&turn, false));
    atomic_fetch_sub(&turn.waiting, 1);
    assert_true(login_turn_take(&turn, false));
    login_turn_end(&turn);
}

/* --- sessions --- */

static struct engine *engine;
static struct client client = {.process = ROLE_WEB};
static struct fixture fixture;

static int setup(void **state) {
    char dir[] = "/tmp/test_accounts.XXXXXX";
    (void)state;
    engine = calloc(1, sizeof *engine);
    fixture_engine(engine);
    fixture_client(&client);
    if (!engine || !mkdtemp(dir)) return -1;
    fixture_setup(&fixture, 0); /* sessions are kept in the store */
    engine->clock = &told;
    engine->store = fixture.store;
    random_init_kernel(&engine->random);
    snprintf(engine->settings.dir, sizeof engine->settings.dir, "%s", dir);
    return accounts_load(engine) == OK ? 0 : -1;
}

static int teardown(void **state) {
    (void)state;
    store_wait(engine->store);
    accounts_free(engine);
    principals_free(engine);
    fixture_teardown(&fixture);
    enum err gone = dir_remove(engine->settings.dir, DIR_USERS);
    (void)!dir_remove(engine->settings.dir, USER_RIGHTS_FILE);
    int removed = rmdir(engine->settings.dir);
    fixture_client_end(&client);
    fixture_engine_end(engine);
    free(engine);
    return gone == OK && removed == 0 ? 0 : -1;
}

/* The principal that the web process gets by presenting this secret's hash. */
static const struct principal *asks(const uint8_t *secret) {
    uint8_t proof[TOKEN_PROOF_BYTES] = {TOKEN_PROOF_SESSION};
    user_session_hash(proof + 1, secret);
    principal_ask(engine, &client, &(struct frame){.type = FRAME_ASK_AS, .body = bytes_of(proof, sizeof proof)});
    return &client.principal;
}

static void sessions(void **state) {
    struct user anna = person("anna", USER_ANALYST, "all");
    uint8_t first[USERS_SECRET_BYTES], second[USERS_SECRET_BYTES];
    (void)state;
    assert_int_equal(users_add(accounts_users(engine), &anna), OK);
    assert_int_equal(accounts_save(engine), OK);
    accounts_session_begin(engine, &anna, bytes_of_text("192.0.2.1"), first);
    accounts_session_begin(engine, &anna, bytes_of_text("192.0.2.2"), second);
    const struct principal *principal = asks(first);
    assert_int_equal(principal->role, BY_ANALYST);
    assert_string_equal(principal->name, "anna");
    assert_int_equal(principal->labels, 1u << TLP_CLEAR | 1u << TLP_GREEN);
    assert_int_equal(principal->exits, 1u << POLICY_CONSOLE);
    assert_false(principal->writes || principal->scope.any);
    uint64_t number = principal->session;
    first[0] ^= 1;
    assert_int_equal(asks(first)->role, 0);
    first[0] ^= 1;
    /* An operator's change applies at once. */
    struct user *held = users_of_name(accounts_users(engine), bytes_of_text("anna"));
    held->role = USER_READER;
    held->label_max = TLP_CLEAR;
    assert_int_equal(asks(first)->role, BY_READER);
    assert_int_equal(principal->labels, 1u << TLP_CLEAR);
    /* Use keeps one session alive, though not for ever; the unused one expires. */
    for (int i = 0; i < 11; i++) {
        now_ms += HOUR;
        assert_int_equal(asks(first)->role, BY_READER);
    }
    assert_int_equal(asks(second)->role, 0);
    now_ms += HOUR;
    assert_int_equal(asks(first)->role, 0);
    /* Sessions can be ended, and are removed with their user. */
    accounts_session_begin(engine, &anna, bytes_of_text("192.0.2.1"), first);
    accounts_session_begin(engine, &anna, bytes_of_text("192.0.2.1"), second);
    number = asks(second)->session;
    assert_int_equal(accounts_sessions_end(engine, "anna", number), 1);
    assert_int_equal(asks(second)->role, 0);
    assert_int_equal(asks(first)->role, BY_READER);
    users_remove(accounts_users(engine), bytes_of_text("anna"));
    assert_int_equal(asks(first)->role, 0);
}

/* Too many logins of one user end that user's sessions, and nobody else's. */
static void many_sessions(void **state) {
    struct user anna = person("anna", USER_READER, "*"), zoe = person("zoe", USER_READER, "*");
    uint8_t zoes[USERS_SECRET_BYTES], secret[USERS_SECRET_BYTES];
    (void)state;
    assert_int_equal(users_add(accounts_users(engine), &anna), OK);
    assert_int_equal(users_add(accounts_users(engine), &zoe), OK);
    assert_int_equal(accounts_save(engine), OK);
    accounts_session_begin(engine, &zoe, bytes_of_text(""), zoes);
    for (int i = 0; i < 2 * ACCOUNTS_SESSIONS_MAX; i++) accounts_session_begin(engine, &anna, bytes_of_text(""), secret);
    assert_int_equal(asks(zoes)->role, BY_READER);
    assert_string_equal(asks(secret)->name, "anna");
    assert_int_equal(accounts_sessions_end(engine, "anna", 0), ACCOUNTS_SESSIONS_MAX_EACH);
}

/* An unreadable file admits nobody, and is not overwritten. */
static void damaged(void **state) {
    (void)state;
    accounts_free(engine);
    assert_int_equal(dir_write(engine->settings.dir, DIR_USERS, bytes_of_text("anna\n"), 0600), OK);
    assert_int_equal(accounts_load(engine), OK);
    assert_null(accounts_users(engine));
}

int main(void) {
    log_open("test", LOG_LEVEL_FATAL);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(file_comes_back),
        cmocka_unit_test(device),
        cmocka_unit_test(attempts),
        cmocka_unit_test(attempts_are_not_flushed),
        cmocka_unit_test(known_browsers_go_first),
        cmocka_unit_test_setup_teardown(sessions, setup, teardown),
        cmocka_unit_test_setup_teardown(many_sessions, setup, teardown),
        cmocka_unit_test_setup_teardown(damaged, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
