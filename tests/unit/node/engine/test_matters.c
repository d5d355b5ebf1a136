/* Open matters (the operator's to-do list): what each module lists, their order, who may see them, and what an acknowledgement
   does. */
#include "crypto/units.h"
#include "node/base/clock.h"
#include "node/engine/operation/health/node_matters.h"
#include "node/engine/serving/matters/matters.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/sharing_matters.h"
#include "node/identity/genesis.h"
#include "node/store/keys.h"
#include "tests/unit/support/fixture_crypto.h"
#include "tests/unit/support/fixture_engine.h"
#include "tests/unit/support/store_fixture.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "gossip/statements/alert.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static struct fixture fixture;
static struct engine *engine;
static struct principal login;
static uint64_t now_ms;
static const uint8_t own[AGENCY_ID_BYTES] = {9}, partner[AGENCY_ID_BYTES] = {7}, third[AGENCY_ID_BYTES] = {8};

/* --- an engine with one module under test --- */

static struct module list[2];
static const struct dialogue *const dialogues[] = {&dialogue_alerts, NULL};
static const struct message_type messages[2] = {{.type = ALERT_RECEIPT_TYPE, .reach = GOES_TO_ALL}};
static const struct modules modules = {.table = list, .messages = messages, .dialogues = dialogues};

static int setup(void **state) {
    (void)state;
    fixture_setup(&fixture, 0);
    engine = calloc(1, sizeof *engine);
    assert_non_null(engine);
    fixture_engine(engine);
    engine->store = fixture.store;
    engine->modules = &modules;
    memcpy(engine->agency_id, own, sizeof own);
    policy_settings_default(&engine->policy);
    principal_of_login(&login, 1000);
    now_ms = clock_wall_ms();
    return 0;
}

static int teardown(void **state) {
    (void)state;
    fixture_engine_end(engine);
    free(engine);
    fixture_teardown(&fixture);
    return 0;
}

static void module_is(void (*matters)(struct engine *engine, const struct matter_visitor *visitor)) {
    list[0] = (struct module){.name = "under test", .matters = matters};
}

static struct matters collected(const struct principal *principal, size_t limit) {
    const struct matters_question question = {.principal = principal, .limit = limit};
    struct matters matters = {0};
    assert_int_equal(matters_collect(engine, &question, &matters), OK);
    return matters;
}

/* Formats the matters in order as "ID: COMMAND, ", with a '!' for urgent ones. */
static const char *listed(void) {
    static char text[2000];
    struct matters matters = collected(&login, MATTERS_ROWS_MAX);
    text[0] = 0;
    for (size_t i = 0; i < matters.count; i++) {
        const struct matter *matter = &matters.rows[i].matter;
        size_t used = strlen(text);
        snprintf(text + used, sizeof text - used, "%s%s: %s, ", matter->urgent ? "!" : "", matter->id, matter->command);
    }
    matters_free(&matters);
    return text;
}

/* --- the list --- */

#define MANY 6000
/* Lists many matters. Every third is past its deadline, and every thousandth is urgent. */
static void many(struct engine *ignored, const struct matter_visitor *visitor) {
    (void)ignored;
    for (unsigned i = 0; i < MANY; i++) {
        unsigned number = i * 7 % MANY; /* scrambles the order */
        struct matter matter = {.source.tlp = TLP_GREEN, .since_ms = 1 + number, .urgent = number % 1000 == 0};
        if (number % 3 == 0) matter.deadline_ms = now_ms - MANY + number;
        matter_id(&matter, number % 2 ? MATTER_REQUEST : MATTER_TRUST, "%u", number);
        visitor->visit(visitor->context, &matter);
    }
}

/* Each matter is listed once, urgent ones first, for any batch size. */
static void order_and_parts(void **state) {
    (void)state;
    module_is(many);
    for (size_t limit = 7; limit <= 7 * MANY; limit *= 31) {
        struct matters_question question = {.principal = &login, .limit = limit};
        static char last[MATTER_ID_BYTES];
        static bool met[MANY];
        uint64_t place = 0, rows = 0;
        memset(met, 0, sizeof met);
        for (bool more = true; more;) {
            struct matters part = {0};
            assert_int_equal(matters_collect(engine, &question, &part), OK);
            assert_true(part.open == MANY && part.urgent == 6 && part.due == MANY / 3 - 2 && part.acknowledged == 0);
            assert_true(part.kinds[MATTER_REQUEST] == MANY / 2 && part.kinds[MATTER_TRUST] == MANY / 2);
            assert_true(part.count <= limit && part.more == (rows + part.count < MANY));
            for (size_t i = 0; i < part.count; i++) {
                const struct matter_row *row = &part.rows[i];
                unsigned number = (unsigned)strtoul(strchr(row->matter.id, '-') + 1, NULL, 10);
                assert_true(row->place >= place && !met[number]);
                assert_true(row->matter.urgent == (rows < 6) && (row->matter.urgent || row->due == (rows < 6 + MANY / 3 - 2)));
                place = row->place;
                met[number] = true;
                rows++;
                snprintf(last, sizeof last, "%s", row->matter.id);
            }
            more = part.more;
            question.after_place = place;
            question.after_id = last;
            matters_free(&part);
        }
        assert_int_equal(rows, MANY);
    }
}

/* --- who may see a matter --- */

static void labelled(struct engine *ignored, const struct matter_visitor *visitor) {
    (void)ignored;
    for (int tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
        for (uint8_t group = 0; group < 3; group++) {
            struct matter matter = {.source = {.tlp = (enum tlp)tlp, .group_id = {group}}};
            matter_id(&matter, MATTER_REQUEST, "%d-%u", tlp, group);
            visitor->visit(visitor->context, &matter);
        }
}

static uint64_t told(const struct principal *principal) {
    struct matters matters = collected(principal, 1);
    uint64_t open = matters.open;
    matters_free(&matters);
    return open;
}

static void principals(void **state) {
    static struct principal hook, token;
    (void)state;
    module_is(labelled);
    hook = (struct principal){
        .role = BY_HOOK, .labels = 1u << TLP_CLEAR | 1u << TLP_GREEN, .exits = 1u << POLICY_HOOK, .scope.any = true};
    hook.group_labels = hook.labels;
    token = hook;
    token.role = BY_TOKEN;
    assert_int_equal(told(&login), 15);
    assert_int_equal(told(&hook), 6);
    hook.exits = 1u << POLICY_LIST; /* a hook that writes a file */
    assert_int_equal(told(&hook), 0);
    hook.exits = 1u << POLICY_HOOK;
    engine->policy.exits[POLICY_HOOK].label_max = TLP_CLEAR;
    assert_int_equal(told(&hook), 3);
    engine->policy.exits[POLICY_HOOK].closed = true;
    assert_int_equal(told(&hook), 0);
    assert_int_equal(told(&token), 0); /* a tool's token sees objects, not matters */
    token.exits = 1u << POLICY_CONSOLE;
    assert_int_equal(told(&token), 6);
    token.scope = (struct scope){.count = 1, .groups = {{2}}};
    assert_int_equal(told(&token), 4); /* matters without a group, and those of that group */
    token.scope.only = true;
    assert_int_equal(told(&token), 2);
}

/* --- acknowledgements --- */

static void two(struct engine *ignored, const struct matter_visitor *visitor) {
    (void)ignored;
    struct matter matter = {.urgent = true};
    matter_id(&matter, MATTER_TRUST, "stays");
    visitor->visit(visitor->context, &matter);
    matter_id(&matter, MATTER_TRUST, "happened");
    matter.once = true;
    visitor->visit(visitor->context, &matter);
}

static void acknowledge(const char *id) {
    struct acknowledgement said = {.by = "login 1000", .at_ms = now_ms, .note = "Anna looks"};
    struct store_batch *batch = store_batch_new(fixture.store);
    snprintf(said.id, sizeof said.id, "%s", id);
    acknowledgement_put(batch, &said);
    fixture_commit(&fixture, batch);
}

/* Acknowledgements survive a restart, and close the matters that cannot end by themselves. */
static void acknowledged(void **state) {
    (void)state;
    module_is(two);
    assert_string_equal(listed(), "!trust-happened: , !trust-stays: , ");
    acknowledge("trust-stays");
    acknowledge("trust-happened");
    acknowledge("trust-gone");
    fixture_close(&fixture);
    fixture_open(&fixture);
    engine->store = fixture.store;
    struct matters matters = collected(&login, 10);
    assert_true(matters.count == 1 && matters.open == 1 && matters.acknowledged == 1 && matters.urgent == 0);
    assert_string_equal(matters.rows[0].matter.id, "trust-stays");
    assert_string_equal(matters.rows[0].acknowledged.by, "login 1000");
    assert_string_equal(matters.rows[0].acknowledged.note, "Anna looks");
    assert_true(matters.rows[0].acknowledged.at_ms == now_ms && matters.kinds[MATTER_TRUST] == 0);
    matters_free(&matters);
}

/* --- texts --- */

static void texts(void **state) {
    struct matter matter = {0};
    char longer[2 * MATTER_CAUSE_BYTES];
    (void)state;
    for (size_t i = 0; i + 1 < sizeof longer; i += 2) memcpy(longer + i, "\xc3\xa9", 2);
    longer[sizeof longer - 1] = 0;
    for (int shift = 0; shift < 2; shift++) {
        matter_cause(&matter, "long", "%s%s", shift ? "x" : "", longer);
        size_t size = strlen(matter.cause);
        assert_true(size > MATTER_CAUSE_BYTES - 5 && (size - (size_t)shift) % 2 == 0);
    }
    assert_true(matter.value_count == 2 && matter.values_size <= sizeof matter.values && strlen(matter.values + 2) % 2 == 0);
    matter_cause(&matter, "mixed", "%s has 5 %% of %.*s%s: %llu", "a %s b", 3, "abcdef", "", 1ull << 40);
    matter_value(&matter, "%d", -1);
    assert_string_equal(matter.cause, "a %s b has 5 % of abc: 1099511627776");
    static const char values[] = "a %s b\0abc\0\0"
                                 "1099511627776\0-1";
    assert_true(matter.value_count == 5 && matter.values_size == sizeof values);
    assert_memory_equal(matter.values, values, sizeof values);
    assert_true(matter_word_good(bytes_of_text("indicator--11111111-1111-4111-8111-111111111111")));
    assert_false(matter_word_good(bytes_of_text("x;reboot")) || matter_word_good(bytes_of_text("$(x)")));
    assert_false(matter_word_good(bytes_of_text("--dir")) || matter_word_good(bytes_of_text("")));
    for (int kind = MATTER_NONE + 1; kind < MATTER_KIND_END; kind++)
        assert_int_equal(matter_kind_of(bytes_of_text(matter_kind_name((enum matter_kind)kind))), kind);
}

/* --- permissions and requests --- */

static void permission_add(struct records *records, bool ours, enum permission_state permission, const char *object) {
    struct permission_row row = {.head = {.of_us = ours, .state = permission, .at_ms = now_ms},
                                 .permit.object_id = bytes_of_text(object)};
    struct buf value = {0};
    struct store_batch *batch = store_batch_new(fixture.store);
    memcpy(row.head.other, partner, AGENCY_ID_BYTES);
    memcpy(row.permit.reader, third, AGENCY_ID_BYTES);
    assert_int_equal(permission_row_write(&value, &row), OK);
    assert_int_equal(records_add(records, batch, partner, bytes_of_buf(&value)), OK);
    buf_free(&value);
    fixture_commit(&fixture, batch);
}

static void request_add(struct records *records, bool of_us, enum inquiry_state inquiry_state, enum inquiry_urgency urgency,
                        uint64_t deadline_ms) {
    struct inquiry inquiry = {.kind = 2, .urgency = urgency, .asked_ms = deadline_ms - DAY_MS, .deadline_ms = deadline_ms};
    struct buf text = {0}, value = {0};
    struct store_batch *batch = store_batch_new(fixture.store);
    inquiry.text = bytes_of_text("Who has seen it?");
    inquiry.id[0] = 0xab;
    assert_int_equal(inquiry_write(&text, &inquiry), OK);
    pack_write_array(&value, 8);
    pack_write_bool(&value, of_us);
    pack_write_bin(&value, bytes_of(partner, AGENCY_ID_BYTES));
    pack_write_uint(&value, inquiry_state);
    pack_write_uint(&value, now_ms);
    pack_write_str(&value, bytes_of_text(""));
    pack_write_uint(&value, 0);
    pack_write_bin(&value, bytes_of(NULL, 0));
    pack_write_bin(&value, bytes_of_buf(&text));
    assert_int_equal(records_add(records, batch, partner, bytes_of_buf(&value)), OK);
    buf_free(&text);
    buf_free(&value);
    fixture_commit(&fixture, batch);
}

static void exchange(void **state) {
    struct records *permissions = permission_rows_of(engine), *inquiries = inquiry_rows_of(engine);
    struct gossip *gossip = NULL;
    struct genesis genesis;
    struct random random;
    (void)state;
    fixture_random(&random, 1);
    assert_int_equal(genesis_make(&genesis, &(struct genesis_options){.agency_name = "Own", .now_ms = now_ms}, &random), OK);
    struct gossip_options options = {.own_chain = bytes_of_buf(&genesis.chain)};
    memcpy(options.node_id, genesis.agency.nodes[0].id, NODE_ID_BYTES);
    assert_int_equal(gossip_open(&gossip, &options), OK);
    engine->gossip = gossip;
    assert_int_equal(records_load(permissions, fixture.store, ROW_PERMISSION, own), OK);
    assert_int_equal(records_load(inquiries, fixture.store, ROW_INQUIRY, own), OK);
    module_is(exchange_matters);
    permission_add(permissions, true, PERMISSION_GRANTED, "indicator--1");
    permission_add(permissions, false, PERMISSION_ASKED, "indicator--2");
    permission_add(permissions, true, PERMISSION_ASKED, "indicator--3"); /* no such object is stored, so there is no matter */
    permission_add(permissions, true, PERMISSION_ASKED, "x;reboot");
    request_add(inquiries, true, INQUIRY_ACKNOWLEDGED, INQUIRY_NORMAL, now_ms + 3 * DAY_MS);
    request_add(inquiries, true, INQUIRY_ANSWERED, INQUIRY_NORMAL, now_ms + DAY_MS);
    request_add(inquiries, true, INQUIRY_IN_WORK, INQUIRY_IMMEDIATE, now_ms + 2 * DAY_MS);
    request_add(inquiries, false, INQUIRY_SENT, INQUIRY_NORMAL, now_ms + HOUR_MS);
    request_add(inquiries, false, INQUIRY_SENT, INQUIRY_NORMAL, now_ms - HOUR_MS);
    request_add(inquiries, true, INQUIRY_SENT, INQUIRY_NORMAL, now_ms - 31 * DAY_MS);
    assert_string_equal(listed(), "!request-3: comity request answer ab000000000000000000000000000000 FILE --tlp TLP:AMBER, "
                                  "request-5: comity request show ab000000000000000000000000000000, "
                                  "request-1: comity request answer ab000000000000000000000000000000 FILE --tlp TLP:AMBER, ");
    records_free(permissions);
    records_free(inquiries);
    gossip_close(gossip);
    genesis_free(&genesis);
}

/* --- alerts --- */

/* Only each agency's latest alerts are listed, so that no agency can crowd out the others. */
static void alerts(void **state) {
    struct item item = {.type = bytes_of_text("x-comity-alert")};
    struct page_head page = {0};
    (void)state;
    assert_int_equal(alerts_load(engine), OK);
    for (uint64_t cursor = 1; cursor <= 50; cursor++) {
        struct store_batch *batch = store_batch_new(fixture.store);
        memcpy(page.agency_id, cursor % 10 ? partner : cursor == 50 ? own : third, AGENCY_ID_BYTES);
        alert_arrived(engine, batch, &(struct arrived){&page, cursor, &item});
        fixture_commit(&fixture, batch);
    }
    item.type = bytes_of_text("indicator");
    struct store_batch *batch = store_batch_new(fixture.store);
    alert_arrived(engine, batch, &(struct arrived){&page, 51, &item});
    fixture_commit(&fixture, batch);
    for (int again = 0; again < 2; again++) {
        assert_int_equal(noted_alert_rows_of(engine)->count, 16 + 4);
        records_free(noted_alert_rows_of(engine));
        assert_int_equal(alerts_load(engine), OK);
    }
    records_free(noted_alert_rows_of(engine));
}

/* --- agreements --- */

static void agreement_add(struct agreement_known *known, uint8_t id, uint64_t until_ms, bool signed_here, bool signed_there) {
    *known =
        (struct agreement_known){.id = {id}, .agreement = {.title = bytes_of_text("A treaty"), .party_count = 2, .from_ms = 1}};
    memcpy(known->introducer, partner, AGENCY_ID_BYTES);
    memcpy(known->agreement.parties[0], partner, AGENCY_ID_BYTES);
    memcpy(known->agreement.parties[1], own, AGENCY_ID_BYTES);
    known->agreement.until_ms = until_ms;
    known->state.signed_ms[0] = signed_there;
    known->state.signed_ms[1] = signed_here;
    static struct agreement_known *all[8];
    agreements_of(engine)->list = all;
    agreements_of(engine)->list[agreements_of(engine)->count++] = known;
}

static void agreements(void **state) {
    static struct agreement_known known[6];
    (void)state;
    module_is(agreement_matters);
    agreement_add(&known[0], 1, 0, false, true);
    agreement_add(&known[1], 2, 0, true, false); /* the partner must sign next */
    agreement_add(&known[2], 3, now_ms + 29 * DAY_MS, true, true);
    agreement_add(&known[3], 4, now_ms + 31 * DAY_MS, true, true);
    agreement_add(&known[4], 5, now_ms - DAY_MS, true, true);
    agreement_add(&known[5], 6, now_ms + DAY_MS / 2, true, true);
    known[5].state.ended_ms = 5;
    assert_string_equal(listed(), "signature-01000000: comity agreement sign 01000000, ");
}

/* --- groups --- */

static void group_next_by(struct group *group, const uint8_t *author, const uint8_t *joins, uint64_t time_ms) {
    SCOPED_ROSTER struct roster next = {0};
    struct buf bytes = {0};
    group_next(group, &next, time_ms);
    if (joins) assert_int_equal(roster_add(&next, joins), OK);
    next.closed = !joins;
    assert_int_equal(roster_encode(&bytes, &next), OK);
    assert_int_equal(group_take(group, author, bytes_of_buf(&bytes)), OK);
    buf_free(&bytes);
}

static void groups(void **state) {
    static struct group_known known;
    SCOPED_ROSTER struct roster first = {
        .version = 1, .time_ms = now_ms, .name = "nightfall", .ceiling = TLP_RED, .starts_ms = now_ms};
    struct buf bytes = {0};
    (void)state;
    module_is(group_matters);
    first.admin_count = 2;
    first.threshold = 2;
    memcpy(first.admins[0], partner, AGENCY_ID_BYTES);
    memcpy(first.admins[1], own, AGENCY_ID_BYTES);
    memcpy(first.originator, partner, AGENCY_ID_BYTES);
    memcpy(first.lead, partner, AGENCY_ID_BYTES);
    assert_true(roster_add(&first, partner) == OK && roster_add(&first, own) == OK);
    assert_int_equal(roster_encode(&bytes, &first), OK);
    known = (struct group_known){.group = calloc(1, sizeof *known.group)};
    assert_int_equal(group_open(known.group, bytes_of_buf(&bytes)), OK);
    static struct group_known *all[] = {&known};
    groups_of(engine)->list = all;
    groups_of(engine)->count = 1;
    assert_string_equal(listed(), "signature-00000000: comity group join nightfall, ");
    buf_put_raw(&known.agreed, own, AGENCY_ID_BYTES);
    buf_put_u64(&known.agreed, now_ms);
    assert_string_equal(listed(), "");
    struct name_of_agency name = {.name = "third.example"};
    memcpy(name.agency_id, third, AGENCY_ID_BYTES);
    engine->names = &name;
    engine->name_count = 1;
    group_next_by(known.group, partner, third, now_ms + 1);
    assert_non_null(strstr(listed(), ": comity group add nightfall third.example, "));
    group_next_by(known.group, own, third, now_ms + 1); /* the same change, signed again: it is now in force */
    assert_string_equal(listed(), "");
    group_next_by(known.group, own, NULL, now_ms + 2); /* now the partner must sign next */
    assert_string_equal(listed(), "");
    group_free(known.group);
    free(known.group);
    buf_free(&bytes);
    buf_free(&known.agreed);
}

/* --- the quarantine --- */

static void quarantined(void **state) {
    struct quarantine_entry entries[] = {
        {.number = 1, .reason = QUARANTINE_JUMP, .state = QUARANTINE_WAITS, .objects = 5, .since_ms = 9},
        {.number = 2, .reason = QUARANTINE_JUMP, .state = QUARANTINE_RELEASED, .objects = 5},
        {.number = 3, .reason = QUARANTINE_SOURCES, .state = QUARANTINE_WAITS, .objects = 5},
        {.number = 4, .reason = QUARANTINE_FLAGGED, .state = QUARANTINE_WAITS, .since_ms = 8, .list = "popular"}};
    struct quarantine_source source = {.entries = entries, .count = 4}, *sources[] = {&source};
    (void)state;
    module_is(quarantine_matters);
    quarantine_of(engine)->sources = sources;
    quarantine_of(engine)->count = 1;
    assert_string_equal(listed(), "held-4: comity held release 4, held-1: comity held release 1, ");
    assert_int_equal(quarantine_sums(engine).entries, 2);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(order_and_parts, setup, teardown),
        cmocka_unit_test_setup_teardown(principals, setup, teardown),
        cmocka_unit_test_setup_teardown(acknowledged, setup, teardown),
        cmocka_unit_test_setup_teardown(texts, setup, teardown),
        cmocka_unit_test_setup_teardown(exchange, setup, teardown),
        cmocka_unit_test_setup_teardown(agreements, setup, teardown),
        cmocka_unit_test_setup_teardown(groups, setup, teardown),
        cmocka_unit_test_setup_teardown(alerts, setup, teardown),
        cmocka_unit_test_setup_teardown(quarantined, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
