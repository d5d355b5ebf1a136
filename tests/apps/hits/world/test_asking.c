#define _GNU_SOURCE /* memmem */
/* A community is asked "has anyone seen this?": what is offered, who learns what, budgets, and how all of it ends. */
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/parts.h"

#include "gossip/statements/offer.h"
#include "node/base/moment.h"
#include "node/apps/hits/engine/hit_lists.h"
#include "node/apps/hits/engine/offers.h"
#include "node/engine/modules.h"
#include "node/engine/base/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { YES, NO, UNANSWERED = 3 }; /* exit codes */

#define HASH "5d41402abc4b2a76b9719d911017c5921b2c3d4e5f60718293a4b5c6d7e8f901"

static bool said(const struct world *world, const char *part) { return strstr(world_said(world), part) != NULL; }
#define assert_said(world, part)                                                                                                   \
    do {                                                                                                                           \
        if (!said(world, part)) fail_msg("no '%s' in: %s%s", part, world_said(world), world_blamed(world));                        \
    } while (0)

/* --- the archive --- */

struct kept {
    unsigned number;
    const char *type, *value;
    const char *tag, *distribution, *creator; /* null: tlp:amber, 1, this agency */
};

/* Each call makes a later state of the event. The attribute of an internal one keeps its own time, as in MISP. */
static void keep(struct world *world, size_t node, struct kept event) {
    char text[900];
    const bool internal = event.distribution && event.distribution[0] == '0';
    world_run(world, SECOND);
    (void)snprintf(text, sizeof text,
                   "{\"Event\":{\"uuid\":\"00000000-0000-4000-8000-%06zu%06u\",\"info\":\"Event %u\",\"date\":\"2026-01-01\","
                   "\"timestamp\":\"%llu\",\"published\":true,\"distribution\":\"%s\",\"Orgc\":{\"name\":\"%s\"},"
                   "\"Tag\":[{\"name\":\"%s\"}],\"Attribute\":[{\"uuid\":\"00000001-0000-4000-8000-%06zu%06u\",\"type\":\"%s\","
                   "\"category\":\"Network activity\",\"value\":\"%s\",\"to_ids\":true,\"distribution\":\"5\"%s}]}}",
                   node, event.number, event.number, (unsigned long long)world_now_ms(world) / 1000,
                   event.distribution ? event.distribution : "1", event.creator ? event.creator : world->nodes[node].name,
                   event.tag ? event.tag : "tlp:amber", node, event.number, event.type, event.value,
                   internal ? ",\"timestamp\":\"1700000000\"" : "");
    world_must(world, node, "publish %s --to self --tlp green", world_file(world, "event.json", text));
}

static void keep_domain(struct world *world, size_t node, unsigned number, const char *name) {
    keep(world, node, (struct kept){.number = number, .type = "domain", .value = name});
}

/* STIX reaches the archive only through a pipe. */
static void keep_piped(struct world *world, size_t node, const char *text) {
    char words[][8] = {"comity", "publish", "-", "--to", "self", "--tlp", "green", "--dir"};
    char *argv[] = {words[0], words[1], words[2], words[3], words[4], words[5], words[6], words[7], world->nodes[node].dir, NULL};
    if (world_command(world, 9, argv, bytes_of_text(text)) != 0) fail_msg("%s", world_blamed(world));
}

static void recall(struct world *world, size_t node, unsigned number) {
    world_must(world, node, "recall indicator--00000001-0000-4000-8000-%06zu%06u --reason wrong", node, number);
}

static int ask(struct world *world, size_t node, const char *value) {
    return world_ask(world, node, "search %s --ask group:net --json", value);
}

/* Asks about `count` addresses from the first on, as a list. */
static int ask_many(struct world *world, size_t node, unsigned count) {
    char words[][10] = {"comity", "search", "--stdin", "--ask", "group:net", "--dir"};
    char *argv[] = {words[0], words[1], words[2], words[3], words[4], words[5], world->nodes[node].dir, NULL};
    struct buf list = {0};
    for (unsigned i = 0; i < count; i++) buf_put_format(&list, "45.%u.%u.9\n", 60 + i / 200, i % 200);
    const int code = world_command(world, 7, argv, bytes_of_buf(&list));
    buf_free(&list);
    return code;
}

static uint64_t key_of(struct world *world, size_t node) {
    return get_be64(offers_of(world->nodes[node].engine)->list[0]->list->now->filters[COMPARISON_DOMAIN].head.public_key);
}

/* --- looking at messages and stores --- */

/* Stands between the links and the handlers of all nodes, where messages are no longer encrypted. */
static struct {
    struct message_type messages[128];
    struct modules modules;
    struct buf heard, wire;
    unsigned parts;
} tap;

static void tapped(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct message_type *message = engine_modules()->messages;
    while (!bytes_equal_text(seen->item->type, message->type)) message++;
    buf_put(&tap.heard, seen->item->text);
    tap.parts += bytes_equal_text(seen->item->type, HIT_TAGS_TYPE);
    message->take(engine, batch, seen);
}

static void tap_all(struct world *world) {
    tap.modules = *engine_modules();
    tap.modules.messages = tap.messages;
    for (size_t i = 0; engine_modules()->messages[i].type; i++) {
        tap.messages[i] = engine_modules()->messages[i];
        tap.messages[i].take = tapped;
    }
    for (size_t node = A; node < world->node_count; node++) world->nodes[node].engine->modules = &tap.modules;
    world->wire = &tap.wire;
}

static bool value_put(void *context, const char *key, struct bytes value) {
    buf_put_text(context, key);
    buf_put(context, value);
    return true;
}

static bool within(const struct buf *all, const char *text) {
    return all->size > 0 && memmem(all->data, all->size, text, strlen(text));
}

/* Is the text in a page of the node, or in any of its unsealed rows, the ledger's too? */
static bool stores(struct world *world, size_t node, const char *text) {
    struct buf all = {0};
    assert_int_equal(store_meta_each(world->nodes[node].engine->store, "secret/", value_put, &all), OK);
    const bool found = within(&all, text) || world_holds(world, node, text);
    buf_free(&all);
    return found;
}

/* --- stories --- */

/* Twenty agencies that know each other only from the roster offer, ask, recall, erase and expel. The last only dials out. */
static void test_twenty(void **state) {
    enum { ASKER = 7, EXPELLED = 9, OFF = 18, DIALLER = 19 };
    static const char *const asked[] = {"nobody-has.example", "held-twice.example", "45.77.1.9", HASH, "c2-host.example"};
    struct world *world = *state = members_founded(DIALLER, OFF, 5281);
    assert_int_equal(world_agency(world, "t", false), DIALLER);
    members_admit(world, DIALLER, DIALLER);
    keep_domain(world, C, 1, asked[1]);
    keep_domain(world, C, 2, asked[1]);
    keep_domain(world, DIALLER, 1, asked[1]);
    keep(world, D, (struct kept){1, "ip-dst", asked[2], NULL, NULL, NULL});
    keep(world, D, (struct kept){2, "sha256", asked[3], NULL, NULL, NULL});
    keep(world, E, (struct kept){1, "url", "https://c2-host.example/gate.php", NULL, NULL, NULL});
    tap_all(world);
    for (size_t node = A; node <= DIALLER; node++)
        if (node <= E || node >= OFF) assert_says(world, node, "hit offer --to group:net", "up to TLP:AMBER, to 19 members");
    world_run(world, MINUTE);
    world_stop(world, OFF);

    /* The lists have come with the news, so the question fetches nothing. */
    const unsigned parts = tap.parts;
    assert_int_equal(ask(world, ASKER, asked[0]), UNANSWERED);
    assert_said(world, "\"no\":6,");
    assert_said(world, "\"agency\":\"s\",\"first\":0,\"kind\":\"domain\",\"reason\":\"offline\"");
    assert_said(world, "\"agency\":\"r\",\"first\":0,\"kind\":\"domain\",\"reason\":\"no-offer\"");
    assert_true(parts > 0 && tap.parts == parts);
    assert_int_equal(world_ask(world, ASKER, "search '%s %s %s %s' --ask group:net", asked[1], asked[2], asked[3], asked[4]), YES);
    assert_said(world, "t (exact value; TLP:AMBER)");
    assert_said(world, "--to c --kind more-information --about held-twice.example");
    assert_said(world, "--to d --kind more-information --about 45.77.1.9");
    assert_said(world, "--to d --kind more-information --about " HASH);
    assert_said(world, "--to e --kind more-information --about c2-host.example");
    assert_says(world, C, "ledger show --json", "of h in group");
    assert_silent(world, ASKER, "matter list --json", "community-questions");

    /* A value leaves with its last object, and a recall keeps the key. */
    const uint64_t keys[] = {key_of(world, C), key_of(world, D)};
    recall(world, C, 1);
    assert_int_equal(ask(world, ASKER, asked[1]), YES);
    assert_said(world, "\"no\":4,");
    recall(world, C, 2);
    assert_int_equal(ask(world, ASKER, asked[1]), YES);
    assert_said(world, "\"yes\":[\"t\"]");
    world_must(world, D, "ledger erase %s --reason 'a court has ordered it'", asked[2]);
    assert_int_equal(ask(world, ASKER, asked[2]), UNANSWERED);
    assert_said(world, "\"no\":6,");

    assert_int_equal(ask(world, EXPELLED, asked[4]), YES);
    world_cut(world, A, EXPELLED);
    world_must(world, A, "group remove net j");
    world_run(world, 10 * SECOND);
    assert_int_equal(ask(world, EXPELLED, asked[4]), UNANSWERED);
    assert_false(said(world, "\"yes\":[\""));
    assert_int_equal(ask(world, ASKER, asked[3]), YES);
    assert_false(said(world, "\"agency\":\"j\""));
    assert_true(key_of(world, C) == keys[0] && key_of(world, D) == keys[1]);

    world_start(world, OFF);
    for (size_t i = 0; i < countof(asked); i++) {
        const unsigned holders[] = {0, 1u << C | 1u << DIALLER, 1u << D, 1u << D, 1u << E | 1u << EXPELLED};
        assert_true(stores(world, ASKER, asked[i]));
        assert_false(within(&tap.wire, asked[i]) || within(&tap.heard, asked[i]));
        for (size_t node = A; node <= DIALLER; node++)
            if (node != ASKER && !(holders[i] >> node & 1) && stores(world, node, asked[i])) fail_msg("%zu has %s", node, asked[i]);
    }
    assert_true(tap.wire.size > tap.heard.size && tap.heard.size > 18 * 4 * 256 * HIT_TAG_BYTES);
    world_close(world);
}

/* Each of these is in the archive, and only the first ones hit. */
static void test_what_is_offered(void **state) {
    static const struct kept events[] = {
        {1, "domain", "amber.example", NULL, NULL, NULL},
        {2, "domain", "green-of-another.example", "tlp:green", "3", "somebody"},
        {3, "domain", "internal.example", "tlp:green", "0", NULL},
        {4, "domain", "amber-of-another.example", NULL, NULL, "somebody"},
        {5, "domain", "internal-of-another.example", "tlp:green", "0", "somebody"},
        {6, "domain", "red.example", "tlp:red", NULL, NULL},
        {7, "domain", "strict.example", "tlp:amber+strict", "0", NULL},
        {8, "domain", "sharing-group.example", "tlp:green", "4", NULL},
        {9, "domain", "marked.example", "PAP:RED", "3", NULL},
        {10, "url", "https://shop.our-customer.example/x", NULL, NULL, NULL},
        {11, "domain", "told-in-confidence.example", NULL, NULL, NULL},
        {13, "url", "https://told-in-confidence.example/x", NULL, NULL, NULL},
        {14, "domain", "cdn.told-in-confidence.example", NULL, NULL, NULL},
        {15, "url", "http://0x2d4d0109/x", NULL, NULL, NULL},
    };
    struct world *world = *state = members_founded(3, C, 5282);
    world_must(world, B, "never-block add our-customer.example");
    world_must(world, B, "never-block add 45.77.1.0/24");
    world_publish(world, C, "told-in-confidence.example", "amber", "b");
    world_publish(world, C, "from-a-partner.example", "green", "b");
    world_publish(world, B, "in-another-list.example", "green", "self");
    for (size_t i = 0; i < countof(events); i++) keep(world, B, events[i]);
    keep(world, B, (struct kept){12, "email-src", "sender@mail.example", NULL, NULL, NULL});
    world_must(world, B, "case open lark");
    world_must(world, B, "case add lark --value in-a-case.example");
    assert_says(world, B, "hit offer --to group:net --dry-run --json", "\"offered\":false");
    assert_said(world, "\"values\":2");
    assert_said(world, "{\"objects\":1,\"reason\":\"internal\"},{\"objects\":2,\"reason\":\"other-creator\"}");
    assert_int_equal(ask(world, A, "amber.example"), UNANSWERED);
    for (size_t wide = 0; wide < 2; wide++) {
        world_must(world, B, "hit offer --to group:net %s", wide ? "--internal --cases lark" : "");
        for (size_t i = 0; i < countof(events); i++)
            if (ask(world, A, events[i].value) != (i < 2 + wide ? YES : NO)) fail_msg("%s: %s", events[i].value, world_said(world));
        assert_int_equal(ask(world, A, "in-a-case.example"), wide ? YES : NO);
    }
    assert_int_equal(ask(world, A, "'shop.our-customer.example from-a-partner.example in-another-list.example mail.example'"), NO);
    assert_int_equal(ask(world, A, "45.77.1.9"), NO);
    world_refused(world, A, "only domains", "search sender@mail.example --ask group:net");
    world_refused(world, A, "only domains", "search 45.77.1.0/24 --ask group:net");
    world_must(world, B, "case close lark");
    assert_int_equal(ask(world, A, "in-a-case.example"), NO);

    world_must(world, B, "hit offer --to group:net --tlp-max green");
    assert_int_equal(ask(world, A, "amber.example"), NO);
    assert_int_equal(ask(world, A, "green-of-another.example"), YES);
    assert_said(world, "\"tlp\":\"TLP:GREEN\"");
    world_must(world, B, "hit offer --to group:net --filter 'value = amber.example'");
    assert_int_equal(ask(world, A, "green-of-another.example"), NO);
    world_refused(world, B, "stops at TLP:AMBER", "hit offer --to group:net --tlp-max red");

    /* A member that may not have all of it gets nothing, and the others lose nothing. */
    members_policy_set(world, B, "version: 1\nagencies: {c: {label_max: TLP:GREEN}}\n");
    assert_int_equal(ask(world, C, "amber.example"), UNANSWERED);
    assert_said(world, "not-admitted");
    assert_int_equal(ask(world, A, "amber.example"), YES);
    world_must(world, B, "never-block add amber.example");
    assert_int_equal(ask(world, A, "amber.example"), NO);
    world_must(world, B, "hit withdraw --to group:net");
    assert_int_equal(ask(world, A, "amber.example"), UNANSWERED);
    world_close(world);
}

/* An object that stays as it is leaves the offer when another one binds it. */
static void test_bound_by_another(void **state) {
#define ID(type, digit) "\"" type "--00000000-0000-4000-8000-00000000000" digit "\""
    static const char file[] = "{\"type\":\"file\",\"spec_version\":\"2.1\",\"id\":" ID("file", "1") //
        ",\"hashes\":{\"SHA-256\":\"" HASH "\"}}";
    static const char link[] = "{\"type\":\"relationship\",\"spec_version\":\"2.1\",\"id\":" ID("relationship", "2") //
        ",\"created\":\"2026-01-01T00:00:00.000Z\",\"modified\":\"2026-01-01T00:00:00.000Z\",\"relationship_type\":\"related-to\""
        ",\"source_ref\":" ID("file", "1") ",\"target_ref\":" ID("identity", "3") "}";
#undef ID
    struct world *world = *state = members_founded(2, B, 5288);
    keep_piped(world, B, file);
    keep(world, B, (struct kept){1, "domain", "internal.example", "tlp:green", "0", NULL});
    world_must(world, B, "hit offer --to group:net --internal");
    assert_int_equal(ask(world, A, HASH), YES);
    keep_piped(world, B, link);
    assert_int_equal(ask(world, A, HASH), NO);
    assert_int_equal(ask(world, A, "internal.example"), YES);
    keep(world, B, (struct kept){1, "domain", "internal.example", "tlp:amber+strict", "0", NULL});
    assert_int_equal(ask(world, A, "internal.example"), NO);
    /* A partner's TLP:AMBER binds the value once the agency's own earlier word is gone, and a later copy does not free it. */
    keep_domain(world, B, 2, "first-here.example");
    world_publish(world, A, "first-here.example", "amber", "b");
    world_run(world, MINUTE);
    keep_domain(world, B, 3, "first-here.example");
    (void)ask(world, A, "first-here.example"); /* the asker finds its own object in any case */
    assert_said(world, "\"yes\":[\"b\"]");
    recall(world, B, 2);
    (void)ask(world, A, "first-here.example");
    assert_said(world, "\"no\":1,");
    world_close(world);
}

/* Every ending stops the hits at once. An erasure and a stricter label also renew the key, and so does a new week. */
static void test_keys(void **state) {
    struct world *world = *state = members_founded(2, B, 5283);
    world_sleep(world, 7 * DAY - world_now_ms(world) % (7 * DAY) + HOUR);
    world_must(world, B, "hit offer --to group:net");
    for (unsigned ending = 0; ending < 5; ending++) {
        char name[32];
        (void)snprintf(name, sizeof name, "ending%u.example", ending);
        keep_domain(world, B, ending, name);
        assert_int_equal(ask(world, A, name), YES);
        const uint64_t key = key_of(world, B);
        if (ending < 2) recall(world, B, ending);
        if (ending == 3) keep(world, B, (struct kept){ending, "domain", name, "tlp:red", NULL, NULL});
        if (ending == 4)
            world_must(world, B, "correct indicator--00000001-0000-4000-8000-000001000004 --tlp red --reason stricter");
        world_run(world, ending == 1 ? MINUTE : 0);
        if (ending == 1 || ending == 2) (void)world_ask(world, B, "ledger erase %s --reason 'a court has ordered it'", name);
        assert_int_equal(ask(world, A, name), NO);
        assert_true(key_of(world, B) == key);
        world_sleep(world, DAY - HOUR);
        if ((key_of(world, B) == key) != (ending == 0)) fail_msg("the key after ending %u", ending);
        if (ending > 0) continue;
        keep_domain(world, B, 100, name);
        assert_int_equal(ask(world, A, name), YES);
    }
    const uint64_t key = key_of(world, B);
    world_sleep(world, 3 * DAY);
    assert_true(key_of(world, B) != key);
    assert_int_equal(ask(world, A, "ending0.example"), YES);
    world_close(world);
}

/* The budget counts values and outlasts a crash. Three days of exhaustion are a matter. Both sides forget after 30 days. */
static void test_budget(void **state) {
    struct world *world = *state = members_founded(2, B, 5284);
    keep(world, B, (struct kept){1, "ip-dst", "45.60.3.9", NULL, NULL, NULL});
    world_must(world, B, "hit offer --to group:net");
    for (unsigned day = 0; day < 3; day++) {
        world_sleep(world, DAY - world_now_ms(world) % DAY + HOUR);
        assert_silent(world, B, "matter list --json", "guessing");
        assert_int_equal(ask_many(world, A, 255), YES);
        assert_int_equal(ask(world, A, "45.60.3.9"), YES);
        world_crash(world, B);
        world_start(world, B);
        world_run(world, MINUTE);
        assert_int_equal(ask(world, A, "45.60.3.9"), UNANSWERED);
        assert_said(world, "budget-spent");
    }
    assert_int_equal(ask(world, A, "another-kind.example"), NO);
    assert_says(world, B, "matter list --json", "on 3 days running");
    world_must(world, A, "hit audit %s --json", world_file(world, "heard.txt", world_must(world, B, "hit heard a")));
    assert_said(world, "another-kind.example");
    world_must(world, A, "ledger erase another-kind.example --reason 'a court has ordered it'");
    assert_false(stores(world, A, "another-kind.example"));
    world_sleep(world, 32 * DAY);
    assert_says(world, B, "hit heard a", "");
    assert_false(said(world, "address"));
    assert_silent(world, A, "hit audit --json", "45.60.3.9");
    world_close(world);
}

/* Asking needs its own right, and an answer is bound by the offer's label. */
static void test_rights(void **state) {
    static const char question[] = "{\"group\": \"net\", \"values\": [\"held.example\", \"anna@mail.example\"]}";
    struct world *world = *state = members_founded(2, B, 5285);
    struct asker user;
    char id[2 * HIT_GROUP_BYTES + 1];
    keep_domain(world, B, 1, "held.example");
    world_must(world, B, "hit offer --to group:net");
    char date[MOMENT_TEXT_BYTES];
    moment_text(date, world_now_ms(world));
    world_must(world, A, "case open community-questions-%.10s --tlp green", date);
    assert_int_equal(ask(world, A, "held.example"), YES);
    (void)snprintf(id, sizeof id, "%s", strstr(world_said(world), "\"id\":\"") + strlen("\"id\":\""));
    world_must(world, A, "user add anna --role analyst --max-label amber --may act,records");
    asker_of_user(&user, world, A, "anna");
    assert_int_equal(asker_do(&user, "hit community", question), ERR_DENIED);
    assert_int_equal(asker_do(&user, "hit show", "{\"name\": \"%s\"}", id), ERR_NOT_FOUND);
    asker_close(&user);
    for (size_t green = 0; green < 2; green++) {
        world_must(world, A, "user change anna --may ask --max-label %s", green ? "green" : "amber");
        asker_of_user(&user, world, A, "anna");
        if (!green) assert_int_equal(asker_do(&user, "hit answers", "{\"id\": \"%s\"}", id), ERR_NOT_FOUND);
        const uint64_t asked_ms = world_now_ms(world);
        assert_int_equal(asker_do(&user, "hit community", question), OK);
        assert_true(world_now_ms(world) == asked_ms && strstr(asker_said(), "not-offered"));
        world_run(world, 2 * SECOND);
        const char *last = world_must(world, A, "hit audit --json");
        while (strstr(last + 1, "\"id\":\"")) last = strstr(last + 1, "\"id\":\"");
        assert_int_equal(asker_do(&user, "hit answers", "{\"id\": \"%.16s\"}", last + strlen("\"id\":\"")), OK);
        assert_true((strstr(asker_said(), "above-label") != NULL) == green);
        assert_true((strstr(asker_said(), "comity request send") == NULL) == green);
        assert_int_equal(asker_do(&user, "hit questions", "{}"), OK);
        size_t listed = 0; /* her own questions, and not the login's; the budget counts them all */
        for (const char *at = asker_said(); (at = strstr(at, "group=")); at++) listed++;
        assert_int_equal(listed, green + 1);
        assert_non_null(strstr(asker_said(), green ? "kind=domain,used=3" : "kind=domain,used=2"));
        asker_close(&user);
    }
    world_close(world);
}

/* A mesh of this size keeps only some links, and waits before it dials one again that has ended. A question does not wait. */
static void test_surplus_links(void **state) {
    enum { COUNT = 24 };
    struct world *world = *state = members_founded(COUNT, COUNT - 1, 5289);
    for (size_t node = A; node < COUNT; node++) world_must(world, node, "hit offer --to group:net");
    world_run(world, 2 * MINUTE);
    for (unsigned i = 0; i < 20; i++) {
        if (ask(world, B, "nobody-has.example") != NO) fail_msg("%u: %s", i, world_said(world));
        world_run(world, (3 + i % 4) * SECOND);
    }
    world_close(world);
}

static void test_through_a_carrier(void **state) {
    struct world *world = *state = members_founded(2, B, 5290);
    (void)world_agency(world, "c", false);
    (void)world_agency(world, "d", false);
    members_admit(world, C, D);
    for (size_t node = A; node <= D; node++) world_must(world, node, "hit offer --to group:net");
    world_run(world, 2 * MINUTE);
    assert_int_equal(ask(world, C, "nobody-has.example"), NO);
    world_close(world);
}

/* A basic member, and one that cannot be linked, are not answered for their true reasons. */
static void test_absent_members(void **state) {
    struct world *world = *state = members_founded(2, B, 5286);
    members_carry_nothing(world);
    (void)world_agency(world, "c", false);
    (void)world_agency(world, "d", false);
    members_admit(world, C, D);
    world_announce(world, B, WORLD_BASIC);
    assert_says(world, D, "hit offer --to group:net", "c: it only dials out");
    assert_int_equal(ask(world, C, "any.example"), UNANSWERED);
    assert_said(world, "\"agency\":\"b\",\"first\":0,\"kind\":\"domain\",\"reason\":\"older-release\"");
    assert_said(world, "\"agency\":\"d\",\"first\":0,\"kind\":\"domain\",\"reason\":\"unlinkable\"");
    world_must(world, A, "group create secret --hidden");
    world_refused(world, A, "hides its members", "hit offer --to group:secret");
    world_close(world);
}

/* Under an agreement, a roster's pin is answered, a URL hits for its host, and a single value costs one point. Neither the budget
   nor the lists of the agreement serve the community, and an offer that cannot be finished holds up no case. */
static void test_beside_an_agreement(void **state) {
    struct world *world = *state = members_founded(3, C, 5287);
    char id[17];
    members_policy_set(world, B, "version: 1\nagencies: {c: {hit_no_hit: {domain: 3}}}\n");
    members_policy_set(world, C, "version: 1\nagencies: {b: {hit_no_hit: yes}}\n");
    const char *terms = "agreement: Hits\nparties: [self, c]\nclauses: [{from: any, to: any, label_max: TLP:AMBER}]\n"
                        "hit_no_hit: {kinds: [domain]}\n";
    const char *made = world_must(world, B, "agreement propose %s --json", world_file(world, "agreement.yaml", terms));
    (void)snprintf(id, sizeof id, "%s", strstr(made, "\"id\":\"") + strlen("\"id\":\""));
    world_run(world, 5 * SECOND);
    world_must(world, C, "agreement sign %s", id);
    world_run(world, 5 * SECOND);
    for (size_t node = B; node <= C; node++) world_must(world, node, "case open lark");
    world_must(world, B, "case add lark --value https://in-a-case.example/login");
    world_must(world, B, "hit offer lark --to c");
    keep_domain(world, B, 1, "in-the-archive.example");
    world_must(world, B, "hit offer --to group:net");
    assert_int_equal(ask(world, C, "in-a-case.example"), NO);
    assert_int_equal(world_ask(world, C, "hit ask lark in-the-archive.example"), NO);

    offers_of(world->nodes[B].engine)->list[0]->list->now->whole = false;
    assert_int_equal(ask(world, C, "in-the-archive.example"), UNANSWERED);
    assert_said(world, "not-ready");
    assert_int_equal(world_ask(world, C, "hit ask lark in-a-case.example"), YES);
    assert_says(world, B, "hit status --json", "\"kind\":\"domain\",\"left\":1,");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_twenty),           world_test(test_what_is_offered),
        world_test(test_bound_by_another), world_test(test_keys),
        world_test(test_budget),           world_test(test_rights),
        world_test(test_absent_members),   world_test(test_beside_an_agreement),
        world_test(test_surplus_links),    world_test(test_through_a_carrier),
    };
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    buf_free(&tap.heard);
    buf_free(&tap.wire);
    return failed;
}
