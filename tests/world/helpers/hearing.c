#include "tests/world/helpers/hearing.h"

#include "crypto/layout.h"
#include "node/base/dir.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/uuid.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define TYPES_MAX 128
#define KEPT      "kept-at-home.example"

/* The start of an input. The item's marks and its text follow. */
struct head {
    uint8_t author, type, tlp, marks_size;
    uint64_t modified_ms, valid_until_ms;
    uint8_t uuid[UUID_BYTES];
};
FIXED_LAYOUT(head_layout, head, NUMBER(author, 1), NUMBER(type, 1), NUMBER(tlp, 1), NUMBER(marks_size, 1), NUMBER(modified_ms, 8),
             NUMBER(valid_until_ms, 8), RAW(uuid));

/* --- listening to the history --- */

static const struct message_type *types;
static size_t type_count;
static void (*seed_take)(struct bytes input);

static void overhear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const struct item *item = seen->item;
    struct buf input = {0};
    struct head head = {.author = memcmp(seen->agency_id, world_here->nodes[C].engine->agency_id, AGENCY_ID_BYTES) == 0,
                        .tlp = (uint8_t)item->tlp,
                        .marks_size = (uint8_t)item->marks.size,
                        .modified_ms = item->modified_ms,
                        .valid_until_ms = item->valid_until_ms};
    while (!bytes_equal_text(item->type, types[head.type].type)) head.type++;
    const char *uuid = (const char *)item->id.data + item->id.size - UUID_CHARS; /* any 16 bytes, so not for uuid_parse */
    assert_int_equal(sodium_hex2bin(head.uuid, UUID_BYTES, uuid, UUID_CHARS, "-", NULL, NULL), 0);
    layout_write(&input, head_layout(), &head);
    buf_put(&input, bytes_of(item->marks.data, head.marks_size));
    buf_put(&input, item->text);
    seed_take(bytes_of_buf(&input));
    buf_free(&input);
    if (types[head.type].take) types[head.type].take(engine, batch, seen);
}

static void listen_at(struct engine *engine) {
    static struct message_type listening[TYPES_MAX];
    static struct modules modules;
    modules = *engine->modules;
    types = modules.messages;
    for (type_count = 0; types[type_count].type; type_count++) {
        assert_true(type_count + 1 < TYPES_MAX);
        listening[type_count] = types[type_count];
        listening[type_count].take = overhear;
    }
    modules.messages = listening;
    engine->modules = &modules;
}

/* --- the history --- */

static void step(struct world *world, size_t node, const char *line, const char *word) {
    world_must(world, node, "%s %s", line, word);
    world_run(world, 5 * SECOND);
}

/* Runs a command that makes something, and returns the thing's id. */
static const char *made(struct world *world, size_t node, const char *line, const char *word) {
    static char id[100];
    const char *at = strstr(world_must(world, node, "%s %s --json", line, word), "\"id\":\"");
    assert_true(at && sscanf(at, "\"id\":\"%99[^\"]", id) == 1);
    world_run(world, 5 * SECOND);
    return id;
}

static void objects_pass(struct world *world) {
    world_publish(world, A, KEPT, "red", "self");
    world_publish(world, A, "ours.example", "amber", "b");
    world_publish(world, B, "theirs.example", "amber", "a");
    world_publish(world, C, "open.example", "green", "b");
    step(world, A, "group create", "nightfall");
    step(world, A, "group add nightfall", "b");
    step(world, B, "group join", "nightfall");
    step(world, B, "group create", "daybreak");
    step(world, B, "group add daybreak", "a");
    step(world, A, "group join", "daybreak");
    step(world, B, "share open.example --to", "a");
    step(world, B, "sighting --seen", world_id(world, B, "ours.example"));
    step(world, B, "permission ask ours.example --to", "c");
    step(world, A, "permission ask theirs.example --to", "c");
    step(world, B, "permission grant --for a --to c", world_id(world, B, "theirs.example"));
    step(world, B, "permission withdraw --reason mistake", world_id(world, B, "theirs.example"));
    world_publish(world, A, "wrong.example", "amber", "b,c");
    world_run(world, 5 * SECOND);
    step(world, A, "recall --reason mistake", world_id(world, A, "wrong.example"));
    step(world, B, "introduce c --to", "a");
    (void)world_ask(world, B, "verify --with a");
}

static void requests_pass(struct world *world) {
    const char *id = made(world, A, "request send --kind context --text Whose? --to", "b");
    step(world, B, "request take", id);
    step(world, B, "request extend --by 12h --reason judge", id);
    id = made(world, B, "request send --kind context --about ours.example --to", "a");
    step(world, B, "request cancel --reason found", id);
    step(world, B, "request send --kind context --text Whose? --to", "a");
    step(world, A, "alert send --kind warning --tlp amber --text Wave --to", "b,c");
}

static void hits_pass(struct world *world) {
    const char *terms = "agreement: Police\nparties: [self, a]\nclauses: [{from: any, to: any, label_max: TLP:RED}]\n"
                        "hit_no_hit: {kinds: [person, domain], uses: [questions, deconfliction]}\n";
    step(world, A, "agreement sign", made(world, B, "agreement propose", world_file(world, "agreement.yaml", terms)));
    for (size_t node = A; node <= B; node++) {
        const char *partner = node == A ? "b" : "a";
        char policy[100];
        (void)snprintf(policy, sizeof policy, "version: 1\nagencies: {%s: {hit_no_hit: yes}}\n", partner);
        assert_int_equal(dir_write(world_dir(world, node), DIR_POLICY, bytes_of_text(policy), 0600), OK);
        step(world, node, "reload", "");
        step(world, node, "case open lark --purpose fraud --legal-basis 'Art. 3' --retain-until", "900d");
        step(world, node, "case add lark --value", "listed.example");
        step(world, node, "hit offer lark --to", partner);
        step(world, node, "hit deconflict lark --to", partner);
    }
    step(world, B, "hit ask lark listed.example --to", "a");
    step(world, A, "hit ask lark listed.example --to", "b");
    step(world, A, "group create asked", "");
    step(world, A, "group add asked", "b");
    for (size_t node = A; node <= B; node++) step(world, node, "hit offer --cases lark --tlp-max amber --to", "group:asked");
    for (size_t node = A; node <= B; node++) (void)world_ask(world, node, "search listed.example --ask group:asked");
}

struct world *hearing_open(void (*seed)(struct bytes input)) {
    struct world *world = world_open(3, 1);
    const struct modules *modules = world->nodes[A].engine->modules;
    const size_t sibling = world_join(world, "--from %s", world_dir(world, A));
    seed_take = seed;
    world_start(world, sibling);
    for (size_t node = A; node <= sibling; node++) listen_at(world->nodes[node].engine);
    world_run(world, 10 * SECOND);
    objects_pass(world);
    requests_pass(world);
    hits_pass(world);
    for (size_t node = A; node <= sibling; node++) world->nodes[node].engine->modules = modules;
    return world;
}

/* --- inputs --- */

static bool item_of(struct item *out, struct buf *encoded, struct engine *author, const struct head *head, struct cursor *in) {
    struct statement statement = {.type = types[head->type % type_count].type,
                                  .tlp = head->tlp,
                                  .modified_ms = head->modified_ms,
                                  .valid_until_ms = head->valid_until_ms,
                                  .uuid = head->uuid};
    statement.marks = cursor_take(in, head->marks_size);
    statement.text = cursor_take(in, in->left);
    return statement_item(author, encoded, &statement) == OK && item_decode(out, bytes_of_buf(encoded)) == OK;
}

bool hearing_take(struct world *world, struct bytes input) {
    static struct item item;
    static uint32_t index;
    struct cursor in = cursor_of(input);
    struct buf encoded = {0};
    struct head head;
    if (layout_read(&head, head_layout(), &in) != OK) return false;
    struct engine *engine = world->nodes[A].engine, *author = world->nodes[head.author % 2 ? C : B].engine;
    const bool sound = item_of(&item, &encoded, author, &head, &in);
    if (sound) {
        const struct statement_seen seen = {.agency_id = author->agency_id,
                                            .node_id = author->node_id,
                                            .seq = 1000,
                                            .index = index++ % STATEMENT_BATCH_MAX,
                                            .arrived_ms = world_now_ms(world),
                                            .item = &item};
        struct store_batch *batch = store_batch_new(engine->store);
        assert_non_null(batch);
        world->running = &world->nodes[A];
        statement_take(engine, batch, &seen);
        store_commit(engine->store, batch, 0);
        store_wait(engine->store);
        world->running = NULL;
        world->nodes[A].awake = true;
    }
    buf_free(&encoded);
    world_run(world, sound ? 20 : 0);
    return sound;
}

void hearing_close(struct world *world) {
    world_run(world, MINUTE);
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, KEPT));
    assert_false(world_holds(world, B, KEPT) || world_holds(world, C, KEPT));
    world_close(world);
}
