/* The agency's memory: all nodes of an agency come to hold the same facts, whatever their order, also after an absence or a
   restore. */
#define _GNU_SOURCE /* memmem */
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/police.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define KIND 200 /* which no module knows */

static struct engine *at(struct world *world, size_t node) { return world->nodes[node].engine; }

static size_t joined(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void put_until(struct world *world, size_t node, const char *key, const char *value, uint64_t until_ms) {
    const struct memory_fact fact = {KIND, bytes_of_text(key), bytes_of_text(value), until_ms, {0}};
    assert_int_equal(memory_put(at(world, node), NULL, &fact), OK);
}

static void put(struct world *world, size_t node, const char *key, const char *value) { put_until(world, node, key, value, 0); }

static void put_many(struct world *world, size_t node, unsigned count) {
    for (unsigned i = 0; i < count; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "many%u", i);
        put(world, node, key, "1");
    }
}

static bool list_visit(void *context, const struct memory_fact *fact) {
    char *list = context;
    (void)snprintf(list + strlen(list), 256 - strlen(list), "%.*s=%.*s ", (int)fact->key.size, fact->key.data,
                   (int)fact->value.size, fact->value.data);
    return true;
}

static const char *listed(struct world *world, size_t node, const char *prefix) {
    static char list[256];
    list[0] = 0;
    assert_int_equal(memory_each(at(world, node), KIND, bytes_of_text(prefix), list_visit, list), OK);
    return list;
}

/* A fact can be read before it is written, among those that are, and the greater value stays. */
static void test_table(void **state) {
    struct world *world = *state = world_open(1, 4501);
    put(world, A, "kb", "2");
    put(world, A, "kd", "2");
    put(world, A, "l", "1");
    world_run(world, MINUTE);
    put(world, A, "ka", "1");
    put(world, A, "kb", "1");
    put(world, A, "kd", "3");
    put_until(world, A, "ke", "1", world_now_ms(world) + HOUR);
    assert_string_equal(listed(world, A, "k"), "ka=1 kb=2 kd=3 ke=1 ");
    assert_int_equal(memory_get(at(world, A), KIND, bytes_of_text("kc"), NULL), ERR_NOT_FOUND);
    assert_int_equal(memory_put(at(world, A), NULL, &(struct memory_fact){.key = bytes_of_text("twenty-five bytes of key.")}),
                     ERR_RANGE);
    world_run(world, MINUTE);
    const uint64_t sum = memory_of(at(world, A))->sum;
    world_crash(world, A);
    world_start(world, A);
    assert_int_equal(memory_of(at(world, A))->sum, sum);
    for (unsigned i = 0; i < 8; i++) world_sleep(world, DAY / 4);
    assert_string_equal(listed(world, A, ""), "ka=1 kb=2 kd=3 l=1 ");
    assert_int_equal(memory_count(at(world, A), KIND), 4);
    world_close(world);
}

static char hints[64];

static void hint_note(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    (void)engine;
    (void)batch;
    (void)snprintf(hints + strlen(hints), sizeof hints - strlen(hints), "[%.*s]", (int)fact->hint.size, fact->hint.data);
}

/* A linked sibling gets a fact with its hint, and confirms it. One that was cut off gets the fact alone, and both sides merge. */
static void test_siblings(void **state) {
    static const struct memory_kind kinds[] = {{KIND, hint_note}, {0}};
    struct world *world = *state = world_open(2, 4502);
    const size_t second = joined(world);
    struct memory_fact fact = {KIND, bytes_of_text("a"), bytes_of_text("1"), 0, bytes_of_text("why")};
    memory_of(at(world, second))->kinds = kinds;
    assert_int_equal(memory_put(at(world, A), NULL, &fact), OK);
    assert_int_equal(memory_lagging(at(world, A), MEMORY_UNCONFIRMED, NULL), 1);
    world_run(world, 5 * SECOND);
    assert_int_equal(memory_lagging(at(world, A), ~0u, NULL), 0);
    world_cut(world, A, second);
    fact.value = bytes_of_text("2");
    assert_int_equal(memory_put(at(world, A), NULL, &fact), OK);
    put(world, A, "b", "1");
    put(world, second, "b", "2");
    world_run(world, 61 * MINUTE);
    assert_string_equal(listed(world, second, ""), "a=1 b=2 "); /* the partner between them carries nothing */
    assert_non_null(strstr(world_must(world, A, "matter list"), "needs a direct link"));
    world_heal(world, A, second);
    world_run(world, 5 * MINUTE);
    assert_string_equal(listed(world, A, ""), "a=2 b=2 ");
    assert_string_equal(listed(world, second, ""), "a=2 b=2 ");
    assert_string_equal(hints, "[why][]");
    assert_int_equal(memory_lagging(at(world, A), ~0u, NULL) + memory_lagging(at(world, second), ~0u, NULL), 0);
    assert_int_equal(memory_count(at(world, B), KIND), 0);
    world_close(world);
}

/* An added node gets a large table. Afterwards a small difference costs few messages, and a sibling cannot add without limit. */
static void test_repair(void **state) {
    struct world *world = *state = world_open(1, 4503);
    put_many(world, A, 12000);
    const size_t second = joined(world);
    assert_int_equal(memory_count(at(world, second), KIND), 12000);
    world_stop(world, second);
    world_run(world, SECOND);
    put(world, A, "many7", "2");
    put(world, A, "new", "1");
    world_run(world, MINUTE);
    world_start(world, second);
    world_run(world, 2 * MINUTE);
    assert_int_equal(memory_of(at(world, second))->sum, memory_of(at(world, A))->sum);
    assert_in_range(says_of(at(world, second))->tickets, 1, 16); /* messages that it has heard since its start */
    memory_sync_of(at(world, second))->siblings[0].day_bytes = MEMORY_DAY_BYTES - 1;
    put(world, A, "x1", "1");
    put(world, A, "x2", "1");
    world_run(world, MINUTE);
    assert_string_equal(listed(world, second, "x"), "x1=1 ");
    assert_non_null(strstr(world_must(world, second, "matter list"), "more facts than a day allows"));
    for (unsigned i = 0; i < 5; i++) world_sleep(world, DAY / 4);
    assert_string_equal(listed(world, second, "x"), "x1=1 x2=1 ");
    world_close(world);
}

static void backed_up(struct world *world, size_t node) { world_must(world, node, "backup %s.backup", world_dir(world, node)); }

/* Replaces a node by one from its backup, and gives the new card to a partner. */
static size_t restored(struct world *world, size_t lost, size_t partner) {
    char dir[WORLD_DIR_BYTES + 16];
    world_crash(world, lost);
    (void)snprintf(dir, sizeof dir, "%s.restored", world_dir(world, lost));
    const size_t node = world_add(world, dir);
    world_must(world, node, "restore %s.backup --listen tcp://192.0.2.%zu:7000 --advertise tcp://192.0.2.%zu:7000",
               world_dir(world, lost), node + 1, node + 1);
    world_must(world, partner, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_start(world, node);
    return node;
}

/* When a restored node first shows objects, it has the facts that a sibling made after the backup. */
static void test_restored(void **state) {
    struct world *world = *state = world_open(2, 4504);
    const size_t second = joined(world);
    backed_up(world, A);
    put_many(world, second, 3000);
    const size_t node = restored(world, A, B);
    for (unsigned i = 0; i < 1200 && at(world, node)->replaying; i++) world_run(world, 100);
    assert_false(at(world, node)->replaying);
    assert_int_equal(memory_count(at(world, node), KIND), 3000);
    world_close(world);
}

static bool why_says(struct world *world, size_t node, const char *id, const char *to, const char *words) {
    return strstr(world_must(world, node, "why %s %s --json", id, to), words) != NULL;
}

/* `why` tells at every node who was sent an object, and names the node that knows while this one cannot. */
static void test_who_was_sent(void **state) {
    struct world *world = *state = world_open(3, 4505);
    char id[64];
    const size_t second = joined(world);
    world_run(world, MINUTE);
    world_cut(world, A, second);
    world_publish(world, A, "told.example", "amber", "b");
    world_run(world, 2 * MINUTE);
    (void)snprintf(id, sizeof id, "%s", world_id(world, second, "told.example"));
    assert_true(why_says(world, second, id, "b", "\"sent_known_at\""));
    world_heal(world, A, second);
    world_run(world, 3 * MINUTE);
    assert_true(why_says(world, second, id, "b", "\"sent\":\"yes\""));
    assert_true(why_says(world, second, id, "c", "\"sent\":\"no\""));
    hex_encode(id, bytes_of(at(world, A)->node_id, 4));
    assert_int_equal(world_ask(world, second, "ledger show --objects --to c"), 1);
    assert_non_null(strstr(world_blamed(world), id));
    (void)world_ask(world, second, "hit heard b");
    assert_non_null(strstr(world_blamed(world), id));
    world_close(world);
}

static bool complete(struct world *world, size_t node, const char *id) {
    return strstr(world_must(world, node, "recall status %s --json", id), "\"complete\":true") != NULL;
}

static const char *published(struct world *world, char id[static 64]) {
    world_publish(world, A, "oversight.example", "amber", "b");
    world_run(world, MINUTE);
    (void)snprintf(id, 64, "%s", world_id(world, B, "oversight.example"));
    return id;
}

/* Each node waits for the reader, wherever the recall was typed and even if it was added later. The receipt counts although the
   author's node is off by then. */
static void test_status_everywhere(void **state) {
    struct world *world = *state = world_open(2, 4506);
    char id[64];
    const size_t second = joined(world);
    world_run(world, MINUTE);
    published(world, id);
    world_stop(world, B);
    world_stop(world, A);
    world_must(world, second, "recall %s --reason 'an oversight'", id);
    assert_false(complete(world, second, id));
    world_start(world, A);
    world_run(world, 2 * MINUTE);
    const size_t third = joined(world);
    assert_false(complete(world, A, id) || complete(world, second, id) || complete(world, third, id));
    assert_non_null(strstr(world_must(world, third, "recall status"), "not reached"));
    world_stop(world, A);
    world_start(world, B);
    world_run(world, 10 * MINUTE);
    assert_true(complete(world, second, id) && complete(world, third, id));
    assert_non_null(strstr(world_said(world), "an oversight"));
    world_start(world, A);
    world_run(world, 2 * MINUTE);
    assert_true(complete(world, A, id));
    world_close(world);
}

/* The author is restored from a backup that lacks the receipt, which the reader repeats. Then the reader is restored, and does
   not open the recall again. */
static void test_status_after_restores(void **state) {
    struct world *world = *state = world_open(2, 4507);
    char id[64];
    published(world, id);
    world_stop(world, B);
    world_must(world, A, "recall %s --reason 'an oversight'", id);
    world_run(world, MINUTE);
    backed_up(world, A);
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    assert_true(complete(world, A, id));
    const size_t author = restored(world, A, B);
    world_run(world, 5 * MINUTE);
    assert_true(complete(world, author, id));
    backed_up(world, B);
    (void)restored(world, B, author);
    world_run(world, 5 * MINUTE);
    assert_int_equal(memory_count(at(world, author), FACT_HEIR), 1);
    assert_true(complete(world, author, id));
    world_close(world);
}

/* --- objects that were published again for a partner that is away --- */

#define ID(digit) "indicator--6d2f8a10-3c47-4b9e-a5d1-70e3b9c4f28" digit
#define OBJECT(digit, value)                                                                                                       \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"created\":\"2025-03-01T00:00:00.000Z\",\"pattern_type\":\"stix\","         \
    "\"modified\":\"2025-03-01T00:00:00.000Z\",\"valid_from\":\"2025-03-01T00:00:00.000Z\","                                       \
    "\"pattern\":\"[domain-name:value = '" value "']\",\"id\":\"" ID(digit) "\"}\n"
#define WANTED OBJECT("2", "wanted.example")

struct scene {
    struct world *world;
    size_t second;
};

/* A's second node has sent B three objects, and has queued the middle one for C, which is away. */
static struct scene scene_open(uint64_t seed) {
    struct world *world = world_open(3, seed);
    const size_t second = police_sibling(world, A);
    world_stop(world, C);
    for (size_t i = 0; i < 8; i++) world_sleep(world, 10 * DAY);
    world_run(world, MINUTE);
    world_must(world, second, "publish %s --tlp amber --to b",
               world_file(world, "three.json", OBJECT("1", "first.example") WANTED OBJECT("3", "third.example")));
    world_run(world, SECOND); /* so that the next one is the newest publication of WANTED */
    world_must(world, second, "publish %s --tlp amber --to c", world_file(world, "one.json", WANTED));
    world_run(world, 5 * SECOND);
    return (struct scene){world, second};
}

static void second_revoke(struct scene scene, const char *options) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(scene.world->nodes[scene.second].engine->node_id, NODE_ID_BYTES));
    world_crash(scene.world, scene.second);
    world_must(scene.world, A, "node revoke %s %s", id, options);
    world_run(scene.world, 5 * SECOND);
}

static void c_return(struct world *world) {
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, C, "first.example") || world_holds(world, C, "third.example"));
}

static void test_a_correction_goes_to_who_waits_for_that_object(void **state) {
    (void)state;
    struct world *world = scene_open(1).world;
    world_must(world, A, "correct " ID("2") " --set name=mended --reason wrong");
    world_must(world, A, "correct " ID("3") " --set name=other --reason wrong");
    world_run(world, 5 * SECOND);
    c_return(world);
    assert_true(world_holds(world, C, "mended"));
    world_close(world);
}

static void test_the_queue_of_a_revoked_node_is_sent(void **state) {
    (void)state;
    const struct scene scene = scene_open(2);
    world_must(scene.world, scene.second, "recall " ID("1") " --reason wrong"); /* the others move to a replacement */
    world_run(scene.world, 5 * SECOND);
    second_revoke(scene, "");
    c_return(scene.world);
    assert_true(world_finds(scene.world, C, "wanted.example"));
    world_close(scene.world);
}

static void test_what_a_revoked_node_has_sent_is_not_sent_again(void **state) {
    (void)state;
    const struct scene scene = scene_open(3);
    c_return(scene.world);
    world_stop(scene.world, C);
    for (size_t i = 0; i < 8; i++) world_sleep(scene.world, 10 * DAY);
    second_revoke(scene, "");
    assert_null(strstr(world_must(scene.world, A, "matter list"), "1 object"));
    world_close(scene.world);
}

static void test_a_sibling_explains_what_waits_and_what_was_copied(void **state) {
    (void)state;
    struct world *world = scene_open(5).world;
    assert_non_null(strstr(world_must(world, A, "why " ID("2") " c --json"), "\"sent\":\"waits\""));
    assert_non_null(strstr(world_must(world, A, "publication show " ID("2") " --json"), "\"state\":\"waits\""));
    c_return(world);
    assert_null(strstr(world_must(world, A, "publication show " ID("2") " --json"), "\"state\":\"waits\""));
    assert_non_null(strstr(world_must(world, A, "why " ID("2") " c --json"), "\"sent\":\"yes\""));
    assert_non_null(strstr(world_must(world, A, "why " ID("3") " c --json"), "\"sent\":\"no\""));
    world_close(world);
}

static void test_a_lost_nodes_recall_waits_for_no_absent_partner(void **state) {
    (void)state;
    const struct scene scene = scene_open(6);
    second_revoke(scene, "");
    assert_true(world_finds(scene.world, B, "first.example"));
    world_must(scene.world, A, "recall " ID("1") " --reason wrong");
    world_run(scene.world, 5 * SECOND);
    assert_false(world_finds(scene.world, B, "first.example"));
    world_close(scene.world);
}

static void test_the_queue_of_a_stolen_node_is_void(void **state) {
    (void)state;
    const struct scene scene = scene_open(4);
    char cut[40];
    (void)snprintf(cut, sizeof cut, "--after %" PRIu64, publisher_of(scene.world->nodes[scene.second].engine)->durable);
    world_must(scene.world, scene.second, "publish %s --tlp amber --to c",
               world_file(scene.world, "loot.json", OBJECT("3", "third.example")));
    world_run(scene.world, 5 * SECOND);
    second_revoke(scene, cut);
    c_return(scene.world);
    assert_true(world_finds(scene.world, C, "wanted.example"));
    world_close(scene.world);
}

/* C comes back while it is suspended. One more object has waited for it since its publication. */
static struct scene refusal_open(uint64_t seed) {
    const struct scene scene = scene_open(seed);
    struct world *world = scene.world;
    world_must(world, scene.second, "publish %s --tlp red --to b,c", world_file(world, "red.json", OBJECT("4", "red.example")));
    world_must(world, scene.second, "trust suspend c");
    c_return(world);
    world_must(world, scene.second, "trust resume c");
    world_run(world, 5 * SECOND);
    return scene;
}

static void test_no_correction_follows_a_refused_copy(void **state) {
    (void)state;
    for (int at_sibling = 0; at_sibling < 2; at_sibling++) {
        const struct scene scene = refusal_open(7);
        const size_t node = at_sibling ? A : scene.second;
        world_must(scene.world, node, "correct " ID("2") " --set name=mended --reason wrong");
        world_must(scene.world, node, "correct " ID("4") " --set name=righted --reason wrong");
        world_run(scene.world, 5 * SECOND);
        assert_true(world_holds(scene.world, B, "mended") && world_holds(scene.world, B, "righted"));
        assert_false(world_holds(scene.world, C, "mended") || world_holds(scene.world, C, "righted"));
        world_close(scene.world);
    }
}

static void test_the_recall_of_another_publication_sends_no_refused_copy(void **state) {
    (void)state;
    static const char key[] = "\"publication\":\"";
    const struct scene scene = refusal_open(9);
    struct world *world = scene.world;
    char id[17] = "";
    const char *said =
        strstr(world_must(world, scene.second, "publish %s --tlp red --to b --json", world_file(world, "one.json", WANTED)), key);
    assert_non_null(said);
    memcpy(id, said + strlen(key), sizeof id - 1);
    world_must(world, scene.second, "publication recall %s --reason wrong", id);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "wanted.example"));
    assert_false(world_finds(world, C, "wanted.example"));
    world_close(world);
}

static void test_a_refused_copy_waits_only_if_it_is_published_again(void **state) {
    (void)state;
    for (int again = 0; again < 2; again++) {
        const struct scene scene = refusal_open(8);
        struct world *world = scene.world;
        world_stop(world, C);
        for (size_t i = 0; i < 8; i++) world_sleep(world, 10 * DAY);
        if (again) world_must(world, scene.second, "publish %s --tlp amber --to c", world_file(world, "one.json", WANTED));
        world_run(world, MINUTE);
        second_revoke(scene, "");
        c_return(world);
        assert_int_equal(world_finds(world, C, "wanted.example"), again);
        assert_false(world_finds(world, C, "red.example"));
        world_close(world);
    }
}

static void test_an_added_node_revives_no_corrected_version(void **state) {
    (void)state;
    struct world *world = world_open(2, 10);
    world_must(world, A, "publish %s --tlp green --to b", world_file(world, "one.json", WANTED));
    world_run(world, 5 * SECOND);
    world_must(world, A, "correct " ID("2") " --set pattern=[domain-name:value='right.example'] --reason wrong");
    world_run(world, 5 * MINUTE);
    const size_t added = police_sibling(world, A), partners = police_sibling(world, B);
    world_must(world, added, "publish %s --tlp green --to b", world_file(world, "one.json", WANTED));
    world_run(world, MINUTE);
    assert_false(world_finds(world, added, "wanted.example") || world_finds(world, partners, "wanted.example"));
    assert_true(world_finds(world, B, "right.example"));
    world_close(world);
}

/* --- the ways of the common records, each without the others that usually cover for it --- */

static size_t sibling(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void copy_keep(void *copy, struct bytes value, struct bytes essence) {
    (void)essence;
    buf_put(copy, value);
}

/* The first node stores a record as if a sibling had sent it. Frees the copy. */
static void copy_take(struct world *world, const struct dialogue *dialogue, struct buf *copy) {
    struct engine *engine = world->nodes[A].engine;
    struct store_batch *batch = store_batch_new(engine->store);
    assert_int_equal(dialogue_copy_take(engine, batch, dialogue, bytes_of_buf(copy)), OK);
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    buf_free(copy);
}

/* Counts the first node's blocks with common records that this node has read. */
static unsigned news_count(struct world *world, size_t node) {
    struct page page;
    unsigned count = 0;
    for (uint64_t cursor = 1; store_page_from(world->nodes[node].engine->store, cursor, &page) == OK;
         cursor = page.head.cursor + page.head.item_count)
        count += memcmp(page.head.node_id, world->nodes[A].engine->node_id, NODE_ID_BYTES) == 0 &&
                 memmem(page.plain.data, page.plain.size, COMMON_RECORDS_TYPE, strlen(COMMON_RECORDS_TYPE));
    return count;
}

/* A grant also travels in the statement that names its maker (origins.h), which a sibling of an earlier release cannot read. */
static void test_changed_while_stopped(void **state) {
    (void)state;
    struct world *world = world_open(2, 19);
    const size_t second = sibling(world);
    const unsigned before = news_count(world, second);
    world_stop(world, A);
    world_must(world, A, "trust remove b");
    world_start(world, A);
    world_run(world, MINUTE);
    assert_true(news_count(world, second) > before);
    assert_false(police_says(world, second, "trust list", "b\t"));
    world_close(world);
}

/* A node dies between noting a record and telling it. Its sibling has only just asked, and asks again within an hour. */
static void test_noted_but_not_told(void **state) {
    (void)state;
    struct world *world = world_open(3, 20);
    struct buf request = {0};
    world_must(world, C, "request send --to b --kind context --text 'known to you?'");
    const size_t second = sibling(world);
    dialogue_copies(world->nodes[B].engine, &dialogue_inquiries, copy_keep, &request); /* any record that a's nodes lack */
    copy_take(world, &dialogue_inquiries, &request);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_false(police_says(world, second, "request list --json", "known to you?"));
    world_sleep(world, HOUR);
    assert_true(police_says(world, second, "request list --json", "known to you?"));
    world_close(world);
}

/* A sibling's copy from before a withdrawal and its confirmation does not grant the permission again. */
static void test_a_copy_is_two_steps_behind(void **state) {
    (void)state;
    struct world *world = world_open(3, 10);
    struct buf granted = {0};
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 2 * SECOND);
    const char *id = world_id(world, B, "evil.example");
    world_must(world, A, "permission grant %s --for b --to c", id);
    world_run(world, MINUTE);
    dialogue_copies(world->nodes[A].engine, &dialogue_permissions, copy_keep, &granted);
    world_must(world, A, "permission withdraw %s --reason 'a leak'", id);
    world_run(world, MINUTE);
    copy_take(world, &dialogue_permissions, &granted);
    assert_true(police_says(world, A, "permission list --json", "\"withdrawn\""));
    world_close(world);
}

static uint64_t log_end(struct world *world, size_t node) { return publisher_of(at(world, node))->durable; }

/* With so long a reason most of the ends do not fit into the news, and are fetched. */
static void test_many_fetched_ends_rewrite_a_block_once(void **state) {
    (void)state;
    static char values[4000 * 16];
    struct world *world = world_open(2, 41);
    const size_t second = joined(world);
    for (size_t i = 0, size = 0; i < 4000; i++) size += (size_t)snprintf(values + size, sizeof values - size, "v%zu.example\n", i);
    world_must(world, A, "publish %s --format list --tlp amber --to b", world_file(world, "values.txt", values));
    world_run(world, MINUTE);
    const uint64_t before = log_end(world, A);
    world->nodes[A].slow_ms = 100;
    world_must(world, second, "publication recall v1.example --reason %01000d", 0);
    world_run(world, MINUTE);
    assert_string_equal(world_must(world, B, "feed"), "");
    assert_in_range(log_end(world, A) - before, 1, 20);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_table),
        world_test(test_siblings),
        world_test(test_repair),
        world_test(test_restored),
        world_test(test_who_was_sent),
        world_test(test_status_everywhere),
        world_test(test_status_after_restores),
        world_test(test_a_correction_goes_to_who_waits_for_that_object),
        world_test(test_the_queue_of_a_revoked_node_is_sent),
        world_test(test_what_a_revoked_node_has_sent_is_not_sent_again),
        world_test(test_a_sibling_explains_what_waits_and_what_was_copied),
        world_test(test_a_lost_nodes_recall_waits_for_no_absent_partner),
        world_test(test_the_queue_of_a_stolen_node_is_void),
        world_test(test_no_correction_follows_a_refused_copy),
        world_test(test_the_recall_of_another_publication_sends_no_refused_copy),
        world_test(test_a_refused_copy_waits_only_if_it_is_published_again),
        world_test(test_an_added_node_revives_no_corrected_version),
        world_test(test_changed_while_stopped),
        world_test(test_noted_but_not_told),
        world_test(test_a_copy_is_two_steps_behind),
        world_test(test_many_fetched_ends_rewrite_a_block_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
