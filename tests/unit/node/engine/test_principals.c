/* Principals: what a token, a live client or a hook may see, fetch and send is what the node's own files say, and nothing when they
   cannot be read. */
#include "node/base/dir.h"
#include "node/curve/curve_key.h"
#include "node/engine/base/policy/principals.h"
#include "node/hook/settings/hook_settings.h"
#include "tests/unit/support/fixture_engine.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define UP_TO_GREEN (1u << TLP_CLEAR | 1u << TLP_GREEN)
#define UP_TO_AMBER (UP_TO_GREEN | 1u << TLP_AMBER)
#define ONES        "1111111111111111111111111111111111111111111111111111111111111111"
#define TWOS        "2222222222222222222222222222222222222222222222222222222222222222"
#define THREES      "3333333333333333333333333333333333333333333333333333333333333333"

static struct engine *engine;
static struct client *client;
static uint64_t now_ms;

static uint64_t wall_ms(const struct clock *clock) {
    (void)clock;
    return now_ms;
}
static uint64_t monotonic_ns(const struct clock *clock) { return wall_ms(clock) * 1000000; }
static const struct clock test_clock = {wall_ms, monotonic_ns};

static const char *path_of(const char *name) {
    static char path[DIR_PATH_MAX];
    assert_int_equal(dir_path(path, engine->settings.dir, name), OK);
    return path;
}

static int setup(void **state) {
    (void)state;
    engine = calloc(1, sizeof *engine);
    assert_non_null(engine);
    fixture_engine(engine);
    engine->clock = &test_clock;
    now_ms = 1000;
    client = &engine->clients[0];
    snprintf(engine->settings.dir, sizeof engine->settings.dir, "/tmp/test_principals.XXXXXX");
    assert_non_null(mkdtemp(engine->settings.dir));
    return 0;
}

static int teardown(void **state) {
    (void)state;
    (void)remove(path_of(DIR_TOKENS));
    (void)remove(path_of(DIR_CLIENTS));
    assert_int_equal(rmdir(engine->settings.dir), 0);
    principals_free(engine);
    fixture_engine_end(engine);
    free(engine);
    return 0;
}

/* Writes the file, unless `text` is null, and lets the engine read it. */
static void file_is(const char *name, const char *text) {
    struct buf told = {0};
    if (text) {
        FILE *file = fopen(path_of(name), "w");
        assert_non_null(file);
        fputs(text, file);
        assert_int_equal(fclose(file), 0);
    }
    if (strcmp(name, DIR_TOKENS) == 0)
        principals_tokens(engine, &told);
    else
        principals_clients(engine, &told);
    buf_free(&told);
}

static const struct principal *acts_for(enum role process, struct bytes whom) {
    client->process = process;
    principal_ask(engine, client, &(struct frame){.type = FRAME_ASK_AS, .body = whom});
    return &client->principal;
}

/* The web process shows a proof of this kind, whose bytes are all `fill`. */
static const struct principal *shows(uint8_t kind, uint8_t fill) {
    uint8_t proof[TOKEN_PROOF_BYTES];
    memset(proof, fill, sizeof proof);
    proof[0] = kind;
    return acts_for(ROLE_WEB, bytes_of(proof, sizeof proof));
}

static bool takes(const char *name, enum policy_exit exit) { return principal_takes(engine, client, bytes_of_text(name), exit); }

static bool sends(const char *first, const char *second, enum tlp tlp) {
    const struct bytes names[] = {bytes_of_text(first), bytes_of_text(second ? second : "")};
    return principal_sends(engine, client, false, names, second ? 2 : 1, tlp) == NULL;
}

static void proofs_of_tokens(void **state) {
    (void)state;
    file_is(DIR_TOKENS, "soc\t" ONES "\tTLP:GREEN\tr\t2000\t50\tall\t-\t" TWOS "\n");
    assert_int_equal(shows(TOKEN_PROOF_CERTIFICATE, 0x22)->role, BY_TOKEN);
    assert_int_equal(client->principal.labels, UP_TO_GREEN);
    assert_true(takes("any", POLICY_LIVE));
    assert_false(takes("any", POLICY_HOOK));
    assert_int_equal(shows(TOKEN_PROOF_CERTIFICATE, 0x11)->role, 0);
    assert_false(takes("any", POLICY_LIVE));
    assert_int_equal(shows(TOKEN_PROOF_HASH, 0x22)->role, 0);
    assert_int_equal(shows('x', 0x11)->role, 0);
    assert_int_equal(acts_for(ROLE_WEB, bytes_of_text("h\x11"))->role, 0);
    now_ms = 1999;
    assert_int_equal(shows(TOKEN_PROOF_HASH, 0x11)->role, BY_TOKEN);
    now_ms = 2000;
    assert_int_equal(shows(TOKEN_PROOF_HASH, 0x11)->role, 0);
    assert_int_equal(shows(TOKEN_PROOF_CERTIFICATE, 0x22)->role, 0);
}

static void a_bad_file_admits_nobody(void **state) {
    static const char good[] = "soc\t" ONES "\tTLP:GREEN\tr\t0\t50\tall\t-\n";
    char damaged[sizeof good + 16];
    (void)state;
    file_is(DIR_TOKENS, good);
    assert_int_equal(shows(TOKEN_PROOF_HASH, 0x11)->role, BY_TOKEN);
    snprintf(damaged, sizeof damaged, "%sno token\n", good);
    file_is(DIR_TOKENS, damaged);
    assert_int_equal(shows(TOKEN_PROOF_HASH, 0x11)->role, 0);
    file_is(DIR_TOKENS, good);
    assert_int_equal(truncate(path_of(DIR_TOKENS), TOKENS_FILE_BYTES_MAX + 1), 0);
    file_is(DIR_TOKENS, NULL);
    assert_int_equal(shows(TOKEN_PROOF_HASH, 0x11)->role, 0);
}

static void what_tokens_send(void **state) {
    (void)state;
    file_is(DIR_TOKENS, "anywhere\t" ONES "\tTLP:GREEN\tw\t0\t50\tall\t*\n"
                        "narrow\t" TWOS "\tTLP:AMBER\trw\t0\t50\tall\tcert,police\n");
    assert_int_equal(shows(TOKEN_PROOF_HASH, 0x11)->labels, 0); /* who only writes sees nothing */
    assert_null(principal_sends(engine, client, true, NULL, 0, TLP_GREEN));
    assert_true(sends("ministry", NULL, TLP_GREEN));
    assert_false(sends("ministry", NULL, TLP_AMBER));

    shows(TOKEN_PROOF_HASH, 0x22);
    assert_non_null(principal_sends(engine, client, true, NULL, 0, TLP_CLEAR));
    assert_true(sends("police", "cert", TLP_AMBER));
    assert_false(sends("police", "ministry", TLP_CLEAR));
    assert_false(sends("poli", NULL, TLP_CLEAR));
    assert_true(sends("cert,police", NULL, TLP_CLEAR));
    assert_false(sends("cert,ministry", NULL, TLP_CLEAR));
    assert_false(sends("cert + ministry", NULL, TLP_CLEAR));

    /* A group counts only if the token reaches it. One that is not known here needs its whole id. */
    assert_false(sends("group:" THREES, NULL, TLP_GREEN));
    memset(client->principal.scope.groups[client->principal.scope.count++], 0x33, HASH_BYTES);
    assert_true(sends("group:" THREES, NULL, TLP_GREEN));
    assert_false(sends("group:" TWOS, NULL, TLP_GREEN));
    assert_false(sends("group:33333333", NULL, TLP_GREEN));
    assert_false(sends("troop:" THREES, NULL, TLP_GREEN));

    /* A connection that outlives its token sends nothing, even if another token has the name. */
    file_is(DIR_TOKENS, "narrow\t" ONES "\tTLP:AMBER\trw\t0\t50\tall\t*\n");
    assert_false(sends("police", NULL, TLP_CLEAR));
}

static void live_clients_and_their_process(void **state) {
    const uint8_t key[CURVE_KEY_BYTES] = {4, 5, 6};
    char text[CURVE_KEY_CHARS + 1], line[200];
    (void)state;
    curve_key_text(text, key);
    snprintf(line, sizeof line, "probe\t%s\tTLP:GREEN\t2000\t*\n", text);
    file_is(DIR_CLIENTS, line);
    assert_int_equal(acts_for(ROLE_LIVE, bytes_of(key, sizeof key))->labels, UP_TO_GREEN);
    assert_int_equal(acts_for(ROLE_LIVE, bytes_of(key, sizeof key - 1))->role, 0);
    assert_int_equal(acts_for(ROLE_WEB, bytes_of(key, sizeof key))->role, 0);
    now_ms = 2000;
    assert_int_equal(acts_for(ROLE_LIVE, bytes_of(key, sizeof key))->role, 0);

    /* For itself, the process sees what its open socket may show. */
    assert_int_equal(acts_for(ROLE_LIVE, (struct bytes){0})->role, BY_LIVE);
    assert_int_equal(client->principal.labels, 0);
    engine->settings.live_pub_max = TLP_GREEN;
    assert_int_equal(acts_for(ROLE_LIVE, (struct bytes){0})->labels, UP_TO_GREEN);
    assert_int_equal(client->principal.exits, 1u << POLICY_LIVE);
    assert_int_equal(acts_for(ROLE_WEB, (struct bytes){0})->labels, 0);
}

static void hooks_are(const char *yaml) {
    struct hook_settings settings = {.dir = "/var/lib/comity", .file = bytes_of_text(yaml)};
    struct buf encoded = {0};
    assert_int_equal(hook_settings_write(&encoded, &settings), OK);
    principals_hooks(engine, bytes_of_buf(&encoded));
    buf_free(&encoded);
}

static void what_hooks_fetch(void **state) {
    (void)state;
    hooks_are("version: 1\nhooks:\n  tell: {command: [/bin/true], max-label: 'TLP:GREEN'}\n"
              "  desk: {command: [/bin/true], max-label: 'TLP:AMBER', subscription: tickets}\n");
    assert_int_equal(acts_for(ROLE_HOOK, bytes_of_text("tell"))->role, BY_HOOK);
    assert_int_equal(client->principal.labels, UP_TO_GREEN);
    assert_int_equal(client->principal.exits, 1u << POLICY_HOOK);
    assert_true(takes(HOOK_PLACE_PREFIX "tell", POLICY_HOOK));
    assert_false(takes(HOOK_PLACE_PREFIX "desk", POLICY_HOOK));
    assert_false(takes("nook.tell", POLICY_HOOK));
    assert_false(takes("tickets", POLICY_HOOK));
    assert_int_equal(acts_for(ROLE_HOOK, bytes_of_text("desk"))->labels, UP_TO_AMBER);
    assert_true(takes("tickets", POLICY_HOOK));
    assert_false(takes(HOOK_PLACE_PREFIX "desk", POLICY_HOOK));

    hooks_are("version: 1\nhooks:\n  desk: {command: [/bin/true], max-label: 'TLP:AMBER', subscription: tickets}\n  bad: {}\n");
    assert_false(takes("tickets", POLICY_HOOK));
    assert_int_equal(acts_for(ROLE_HOOK, bytes_of_text("desk"))->role, 0);
}

/* What a request asks for is cut down to the principal's groups, and to its labels for them. */
static void requests_are_narrowed(void **state) {
    struct principal principal = {.role = BY_TOKEN, .labels = UP_TO_GREEN, .group_labels = UP_TO_AMBER};
    struct scope asked = {.only = true, .count = 2, .groups = {{1}, {2}}};
    unsigned labels = ~0u;
    const struct principal_view view = {POLICY_TAXII, &labels, &asked};
    (void)state;
    principal.exits = 1u << POLICY_TAXII;
    principal.scope = (struct scope){.count = 2, .groups = {{2}, {3}}};
    assert_true(principal_narrow(&principal, &view));
    assert_int_equal(asked.count, 1);
    assert_int_equal(asked.groups[0][0], 2);
    assert_int_equal(labels, UP_TO_AMBER);
    asked = (struct scope){.any = true};
    assert_true(principal_narrow(&principal, &view));
    assert_false(asked.any || asked.only);
    assert_int_equal(asked.count, 2);
    assert_int_equal(labels, UP_TO_GREEN);

    assert_true(principal_sees(&principal, &(struct item){.tlp = TLP_GREEN}));
    assert_false(principal_sees(&principal, &(struct item){.tlp = TLP_AMBER}));
    assert_false(principal_sees(&principal, &(struct item){.tlp = TLP_GREEN, .marks = bytes_of_text("damaged")}));
}

int main(void) {
    log_open("test", LOG_LEVEL_FATAL);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(proofs_of_tokens, setup, teardown),
        cmocka_unit_test_setup_teardown(a_bad_file_admits_nobody, setup, teardown),
        cmocka_unit_test_setup_teardown(what_tokens_send, setup, teardown),
        cmocka_unit_test_setup_teardown(live_clients_and_their_process, setup, teardown),
        cmocka_unit_test_setup_teardown(what_hooks_fetch, setup, teardown),
        cmocka_unit_test(requests_are_narrowed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
