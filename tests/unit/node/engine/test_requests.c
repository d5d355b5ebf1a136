/* The control socket's requests: each role may make only those listed here, bodies match their rows, and a process that acts for a
   user sees no more than that user may. */
#include "node/base/dir.h"
#include "node/control/requests_objects.h"
#include "node/client/link.h"
#include "node/curve/curve_key.h"
#include "node/engine/operation/approval/approval.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/requests.h"
#include "tests/unit/support/fixture_engine.h"
#include "tests/unit/support/store_fixture.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/server.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

static struct engine *engine;
static struct client *client;
static struct channel asker;

static int setup(void **state) {
    int fds[2];
    (void)state;
    engine = calloc(1, sizeof *engine);
    assert_non_null(engine);
    fixture_engine(engine);
    engine->listener = -1;
    client = &engine->clients[0];
    client->used = true;
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, fds), 0);
    channel_init(&client->channel, fds[0]);
    channel_init(&asker, fds[1]);
    return 0;
}

static int teardown(void **state) {
    (void)state;
    principals_free(engine);
    channel_close(&client->channel);
    channel_close(&asker);
    fixture_engine_end(engine);
    free(engine);
    return 0;
}

/* --- who may ask what --- */

/* What console users may ask without any right besides their role. tests/world/test_acting.c lists the requests for each right. */
#define FOR_READERS                                                                                                                \
    ",user self,user logout,factor offer,factor enrol,factor show,today,look value,look newest,matter list,reason,correct "        \
    "show,person status,whole holds,known limits,known corrections,"                                                               \
    "own passphrase,dossier gather,dossier list,dossier values,dossier value,week,publication list,publication show,"              \
    "dossier sorted,dossier objects,dossier export,news list,news count,news read,comment list,topic list,"                        \
    "matter withdraw,news ended,objection list,notify list,notify status,notify rows,notify wave,notify hosts,notify flaw,"
#define FOR_ANALYSTS                                                                                                               \
    "look readers,why,peers,links,work,partners,group list,group show,request list,permission list,held list,held values,reach "   \
    "partners,reach object,backup show,reach probe,group directory,who,whole show,whole permissions,known requests,"               \
    "notify routes,notify review,notify count,notify preview,notify totals,"
#define FOR_OFFICERS "fetch list,ledger newest,nodes verify,"

/* The requests that the network-facing processes may make, for themselves and for their users. */
static const struct {
    enum principal_role role;
    const char *names; /* the permitted requests, with a comma before and after each name */
} permitted[] = {
    {BY_WEB,
     ",figures,watch,held,keep,markings,layouts,user salt,user login,user welcome,user passphrase,sso offer,sso begin,sso finish,"},
    {BY_SSO, ",sso found,sso next,sso token,"},
    {BY_GUEST, ",guest hello,guest known,guest delivered,misp feed,publish,publish items,publish commit,"
               "publication event,publication gone,publication settle,"},
    {BY_PORTAL, ",constituent page,constituent answer,"},
    {BY_FETCH,
     ",fetch done,publish,publish items,publish commit,publication draft,edition,edition end,notify begin,notify send,notify end,"},
    {BY_TOKEN, ",publish,publish items,publish commit,verdict,blocklist,listed,page,take,taken,subscription "
               "show,recall,groups,kept,matter list,matter show,misp feed,misp search,"},
    {BY_LIVE, ",page,watch,held,live clients,"},
    {BY_CLIENT, ",take,taken,subscription show,"},
    {BY_HOOKS, ",watch,hook attach,hook tell,"},
    {BY_HOOK, ",constituent mail,constituent mail done,blocklist,take,taken,subscription add,subscription show,matter "
              "list,matter show,misp feed,news list,news "
              "read,parcel next,parcel put,parcel settle,"},
    {BY_READER, FOR_READERS},
    {BY_ANALYST, FOR_READERS FOR_ANALYSTS},
    {BY_OFFICER, FOR_READERS FOR_ANALYSTS FOR_OFFICERS},
    {BY_OPERATOR, FOR_READERS FOR_ANALYSTS FOR_OFFICERS "parcel status,node overview,"},
    {BY_API, ","}, /* without a right */
    {0, ","},
};
/* Internal requests of the processes, which a command line user may not make. */
static const char not_for_logins[] =
    ",groups,keep,kept,markings,layouts,held,hook attach,hook tell,user self,user logout,user salt,user login,user welcome,"
    "user passphrase,factor offer,factor enrol,factor show,own passphrase,misp search,"
    "sso offer,sso begin,sso finish,sso found,sso next,sso token,fetch done,parcel next,privacy preview,"
    "constituent page,constituent answer,constituent mail,constituent mail done,"
    "key begin,key resume,key end,privacy erase,guest hello,guest known,guest delivered,";

static bool listed(const char *names, const char *name) {
    char text[64];
    snprintf(text, sizeof text, ",%s,", name);
    return strstr(names, text) != NULL;
}

/* Sends the request over the socket. True if it was refused because of the caller's role. */
static bool refused(const struct request *request) {
    struct buf body = {0};
    struct frame frame;
    pack_write_array(&body, request->verb ? 1 : 0);
    if (request->verb && request->verb[0] >= '0' && request->verb[0] <= '9')
        pack_write_uint(&body, strtoull(request->verb, NULL, 10));
    else if (request->verb)
        pack_write_str(&body, bytes_of_text(request->verb));
    assert_int_equal(channel_send(&asker, request->type, 7, bytes_of_buf(&body)), OK);
    buf_free(&body);
    server_client(engine, client);
    assert_int_equal(channel_flush(&client->channel), OK);
    assert_int_equal(channel_wait(&asker, &frame, 10000), OK);
    assert_int_equal(frame.type, FRAME_ANSWER_ERROR);
    assert_int_equal(frame.tag, 7);
    struct pack_reader reader = pack_reader_of(frame.body);
    assert_true(pack_read_array(&reader) >= 2);
    return pack_read_uint(&reader) == ERR_DENIED;
}

static void every_request_with_every_role(void **state) {
    (void)state;
    size_t count = 0;
    for (const struct request *request = requests_all(); request->type != 0; request++, count++) {
        for (size_t i = 0; i < countof(permitted); i++) {
            bool may = listed(permitted[i].names, request->name);
            const bool needs_right =
                permitted[i].role == BY_API || ((permitted[i].role & BY_USERS) != 0 && request_right(request) != 0);
            if (((request->roles & permitted[i].role) != 0 && !needs_right) != may)
                fail_msg("'%s' by %s", request->name, principal_role_name(permitted[i].role));
            client->principal = (struct principal){.role = permitted[i].role};
            if (!may) assert_true(refused(request));
        }
        if (((request->roles & BY_LOGIN) != 0) == listed(not_for_logins, request->name)) fail_msg("'%s' by a login", request->name);
    }
    assert_true(count > 60);
}

/* A token manages nothing but the table of constituents, changes no own record, makes no act that may need two persons, and is held
   to its recipients. */
static void the_api_has_only_the_daily_work(void **state) {
    (void)state;
    size_t count = 0;
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        if (!(request->roles & BY_API)) continue;
        count++;
        if (request_right(request) & ~(unsigned)RIGHTS_TOKEN) fail_msg("no token has the right for '%s'", request->name);
        const uint64_t widens = request_right(request) == RIGHT_CONSTITUENTS ? 0 : REQUEST_WIDENS;
        if (request->flags & (REQUEST_DESTROYS | widens | REQUEST_SIGNS | REQUEST_CLOSES))
            fail_msg("'%s' is not for tokens", request->name);
        if ((request->flags & REQUEST_EFFECTS) && request_right(request) == 0) fail_msg("'%s' needs a right", request->name);
        client->principal = (struct principal){.role = BY_API, .rights = RIGHTS_TOKEN & ~request_right(request)};
        if (request_right(request) != 0) assert_true(refused(request));
    }
    assert_true(count > 30);
}

/* Requests are defined in several files. Checks that no two have the same number and verb, because the second would never be
   found. */
static void rows_are_distinct(void **state) {
    (void)state;
    for (const struct request *row = requests_all(); row->type != 0; row++) {
        assert_in_range(row->type, FRAME_ASK_PUBLISH, FRAME_CLIENT_LAST);
        assert_true(row->type != FRAME_ASK_AS && row->type != FRAME_ANSWER_DONE && row->type != FRAME_ANSWER_ERROR);
        for (const struct request *other = requests_all(); other < row; other++)
            if (strcmp(other->name, row->name) == 0 ||
                (other->type == row->type && (!other->verb || !row->verb || strcmp(other->verb, row->verb) == 0)))
                fail_msg("'%s' and '%s' have the same name, or the same number and verb", other->name, row->name);
    }
}

/* The compiler demands a SECOND, but cannot tell whether it fits. With DESTROYS and when_overwriting, for one, a request would
   never wait. */
static void each_effect_waits_by_its_own_word(void **state) {
    (void)state;
    size_t count = 0;
    for (const struct request *row = requests_all(); row->type != 0; row++) {
        if (!row->approval) continue;
        count++;
        approval_when *const when = row->approval->when;
        const bool erases = when == when_erasing || when == when_erasing_elsewhere;
        if ((row->flags & REQUEST_DESTROYS) && !erases) fail_msg("'%s' destroys, and needs when_erasing", row->name);
        if ((row->flags & REQUEST_SIGNS) && when != when_signing) fail_msg("'%s' signs, and needs when_signing", row->name);
        if ((row->flags & REQUEST_CLOSES) && when != when_closing) fail_msg("'%s' closes, and needs when_closing", row->name);
        if (when == when_overwriting && !(row->flags & REQUEST_MAY_DESTROY))
            fail_msg("'%s' never waits: when_overwriting needs MAY_DESTROY", row->name);
    }
    assert_true(count > 10);
}

/* --- bodies --- */

static bool fits(const char *name, const char *hex) {
    const struct request *request = requests_all();
    uint8_t bytes[16];
    while (request->type != 0 && strcmp(request->name, name) != 0) request++;
    assert_true(request->type != 0 && hex_decode(bytes, strlen(hex) / 2, bytes_of_text(hex)));
    return request_record(request, &(struct frame){.body = bytes_of(bytes, strlen(hex) / 2)});
}

static void bodies(void **state) {
    (void)state;
    assert_true(fits("status", "90") && fits("status", "") && !fits("status", "9101") && !fits("status", "9000"));
    assert_true(fits("trust", "90") && fits("trust", "91a161") && !fits("trust", "9105"));
    assert_true(fits("search", "90") && fits("search", "919201c401aa") && !fits("search", "9101"));
    /* A login needs a key; only the request for the salt may omit it. */
    assert_true(fits("user salt", "94a473616c74a161a0c400") && !fits("user login", "94a56c6f67696ea161a0c400"));
    for (const struct request *request = requests_all(); request->type != 0; request++)
        if (request->table && fits(request->name, "c1")) fail_msg("'%s' takes any body", request->name);
}

/* A user's text that is too long for its field gets an error reply, and the connection stays open. */
static void too_long(void **state) {
    char id[ITEM_ID_BYTES_MAX + 2] = "";
    struct link link = {.channel = asker};
    struct link_end end;
    struct frame frame;
    (void)state;
    memset(id, 'x', sizeof id - 1);
    assert_int_equal(link_ask(&link, QUESTION(WHY, ask_why, asked_text(id), asked_text("local")), &end), OK);
    assert_int_equal(end.err, ERR_RANGE);
    assert_string_not_equal(end.why, "");
    assert_int_equal(channel_fill(&client->channel), OK);
    assert_int_equal(channel_next(&client->channel, &frame), ERR_NOT_FOUND);
}

static void answer_is(enum frame_type type, uint64_t tag) {
    struct frame frame;
    assert_int_equal(channel_flush(&client->channel), OK);
    assert_int_equal(channel_wait(&asker, &frame, 10000), OK);
    assert_int_equal(frame.type, type);
    assert_int_equal(frame.tag, tag);
}

/* A client's next request is read when its own last request was answered, not when another request was. */
static void in_order(void **state) {
    struct frame frame;
    (void)state;
    client->principal = (struct principal){0};
    server_later(client, 7, NULL);
    assert_int_equal(channel_send(&asker, FRAME_ASK_STATUS, 8, bytes_of(NULL, 0)), OK);
    server_client(engine, client);
    (void)server_counts(client, 6, NULL, 0);
    answer_is(FRAME_ANSWER_DONE, 6);
    server_client(engine, client);
    assert_int_equal(channel_flush(&client->channel), OK);
    assert_int_equal(channel_wait(&asker, &frame, 0), ERR_TIMEOUT);
    (void)server_counts(client, 7, NULL, 0);
    answer_is(FRAME_ANSWER_DONE, 7);
    server_client(engine, client);
    answer_is(FRAME_ANSWER_ERROR, 8);
}

/* --- principals --- */

static void file_write(const char *name, const char *text) {
    char path[DIR_PATH_MAX];
    assert_int_equal(dir_path(path, engine->settings.dir, name), OK);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fputs(text, file);
    assert_int_equal(fclose(file), 0);
}

static void asks_for(enum role process, struct bytes whom) {
    const struct frame frame = {.type = FRAME_ASK_AS, .body = whom};
    client->process = process;
    principal_ask(engine, client, &frame);
}

#define RED_AND_NONE (1u << TLP_RED | 1u << TLP_NONE)

static void tokens_and_clients(void **state) {
    char dir[] = "/tmp/test_requests.XXXXXX", line[400], digits[2 * HASH_BYTES + 1], key[CURVE_KEY_CHARS + 1];
    uint8_t proof[TOKEN_PROOF_BYTES] = {TOKEN_PROOF_HASH}, curve[CURVE_KEY_BYTES] = {1, 2, 3};
    struct buf told = {0};
    struct fixture fixture; /* a token's use is stored */
    (void)state;
    fixture_setup(&fixture, 0);
    engine->store = fixture.store;
    assert_non_null(mkdtemp(dir));
    snprintf(engine->settings.dir, sizeof engine->settings.dir, "%s", dir);
    token_hash(proof + 1, bytes_of_text("cty_secret"));
    hex_encode(digits, bytes_of(proof + 1, HASH_BYTES));
    snprintf(line, sizeof line, "soc\t%s\tTLP:GREEN\tr\t0\t50\tall\t-\n", digits);
    file_write(DIR_TOKENS, line);
    principals_tokens(engine, &told);

    asks_for(ROLE_WEB, bytes_of(proof, sizeof proof));
    assert_int_equal(client->principal.role, BY_TOKEN);
    assert_string_equal(client->principal.name, "soc");
    unsigned labels = ~0u;
    struct scope scope = {.any = true};
    const struct principal_view taxii = {POLICY_TAXII, &labels, &scope}, local = {POLICY_LOCAL, &labels, &scope};
    assert_true(principal_narrow(&client->principal, &taxii));
    assert_int_equal(labels, 1u << TLP_CLEAR | 1u << TLP_GREEN);
    assert_false(scope.any);
    assert_false(principal_narrow(&client->principal, &local));
    assert_non_null(principal_sends(engine, client, true, NULL, 0, TLP_CLEAR)); /* a read-only token */

    proof[5] ^= 1;
    asks_for(ROLE_WEB, bytes_of(proof, sizeof proof));
    assert_int_equal(client->principal.role, 0);
    asks_for(ROLE_HOOK, bytes_of_text("soc"));
    assert_int_equal(client->principal.role, 0);

    buf_clear(&told);
    curve_key_text(key, curve);
    snprintf(line, sizeof line, "probe\t%s\tTLP:AMBER\t0\tfirewall\n", key);
    file_write(DIR_CLIENTS, line);
    principals_clients(engine, &told);
    asks_for(ROLE_LIVE, bytes_of(curve, sizeof curve));
    assert_int_equal(client->principal.role, BY_CLIENT);
    assert_int_equal(client->principal.labels & (RED_AND_NONE | 1u << TLP_AMBER_STRICT), 0);
    assert_true(principal_takes(engine, client, bytes_of_text("firewall"), POLICY_LIVE));
    assert_false(principal_takes(engine, client, bytes_of_text("other"), POLICY_LIVE));
    file_write(DIR_CLIENTS, "");
    buf_clear(&told);
    principals_clients(engine, &told);
    asks_for(ROLE_LIVE, bytes_of(curve, sizeof curve));
    assert_int_equal(client->principal.role, 0);

    buf_free(&told);
    engine->store = NULL;
    fixture_teardown(&fixture);
    assert_int_equal(dir_remove(dir, DIR_TOKENS), OK);
    assert_int_equal(dir_remove(dir, DIR_CLIENTS), OK);
    assert_int_equal(rmdir(dir), 0);
}

/* Clients accept a reply that quotes a user's text, even if the text had to be cut inside a character. */
static void cut_texts(void **state) {
    struct frame frame;
    (void)state;
    server_error(client, 9, ERR_RANGE, "'%.*s' and '%.*s'", 4, "a\xc3\xa4\xc3\xa4", 5, "a\xc3\xa4\xc3\xa4");
    assert_int_equal(channel_flush(&client->channel), OK);
    assert_int_equal(channel_wait(&asker, &frame, 10000), OK);
    struct pack_reader reader = pack_reader_of(frame.body);
    assert_int_equal(pack_read_array(&reader), 2);
    pack_read_uint(&reader);
    assert_true(bytes_equal_text(pack_read_str(&reader), "'a\xc3\xa4?' and 'a\xc3\xa4\xc3\xa4'"));
    assert_int_equal(pack_done(&reader), OK);
}

int main(void) {
    log_open("test", LOG_LEVEL_FATAL);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(every_request_with_every_role, setup, teardown),
        cmocka_unit_test_setup_teardown(the_api_has_only_the_daily_work, setup, teardown),
        cmocka_unit_test(rows_are_distinct),
        cmocka_unit_test(each_effect_waits_by_its_own_word),
        cmocka_unit_test(bodies),
        cmocka_unit_test_setup_teardown(too_long, setup, teardown),
        cmocka_unit_test_setup_teardown(in_order, setup, teardown),
        cmocka_unit_test_setup_teardown(cut_texts, setup, teardown),
        cmocka_unit_test_setup_teardown(tokens_and_clients, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
