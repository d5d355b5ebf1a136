/* A group's topics. */
#include "node/apps/discussions/engine/comments/remarks.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

static struct world *ring_open(size_t nodes, uint64_t seed) {
    struct world *world = world_open(nodes, seed);
    world_must(world, A, "group create ring --history all");
    world_must(world, A, "group add ring b c");
    world_run(world, TALK_SETTLE);
    return world;
}

static struct talk_id start(struct world *world, size_t node, const char *title, const char *options) {
    const struct talk_id id = talk_id_in(world_must(world, node, "topic start ring --title '%s' %s --json", title, options), "id");
    world_run(world, TALK_SETTLE);
    return id;
}

static struct talk_id answer(struct world *world, size_t node, struct talk_id topic, const char *options) {
    const struct talk_id id = talk_id_in(world_must(world, node, "topic reply %s %s --json", topic.text, options), "id");
    world_run(world, TALK_SETTLE);
    return id;
}

static size_t count_of(const char *text, const char *part) {
    size_t count = 0;
    for (; (text = strstr(text, part)); text++) count++;
    return count;
}

static void in_order(const char *text, const char *first, const char *second) {
    talk_has(text, first);
    talk_has(strstr(text, first), second);
}

/* A post is unread for the writer's colleagues, and does not mark what the writer has not read. */
static void colleagues_post(void **state) {
    (void)state;
    struct world *world = ring_open(3, 21);
    struct asker anna;
    world_must(world, A, "user add anna --role analyst --may act");
    asker_of_user(&anna, world, A, "anna");
    const struct talk_id topic = start(world, A, "Ports", "--text 'Who sees this?' --tlp amber");
    talk_has(world_must(world, A, "topic list ring --json"), "\"unread\":0");
    assert_int_equal(asker_do(&anna, "topic list", "{\"group\":\"ring\"}"), OK);
    talk_has(asker_said(), "unread=1");
    answer(world, B, topic, "--text 'We do'");
    assert_int_equal(asker_do(&anna, "topic reply", "{\"id\":\"%s\",\"text\":\"So do I\"}", topic.text), OK);
    world_run(world, TALK_SETTLE);
    assert_int_equal(asker_do(&anna, "topic list", "{\"group\":\"ring\"}"), OK);
    talk_has(asker_said(), "unread=2");
    talk_has(world_must(world, A, "news --json"), "So do I");

    struct buf title = {0};
    for (int i = 0; i < 100; i++) buf_put_text(&title, "灯");
    buf_put_u8(&title, 0);
    world_refused(world, A, "characters to take out: 20", "topic start ring --title %s --text x --tlp amber", (char *)title.data);
    buf_free(&title);
    asker_close(&anna);
    world_close(world);
}

static void replies_are_one_piece_of_news(void **state) {
    (void)state;
    struct world *world = ring_open(3, 1);
    const struct talk_id ports = start(world, B, "Ports", "--text 'Who sees this?' --tlp amber");
    for (int i = 0; i < 3; i++) answer(world, C, ports, "--text 'We do'");
    answer(world, B, ports, "--text Thanks");
    const struct talk_id lunch = start(world, B, "Meeting", "--text 'In May?' --tlp green");
    assert_int_equal(count_of(world_must(world, A, "news --json"), "\"kind\":\"topic\""), 2);
    talk_has(world_said(world), "\"further\":4");
    in_order(world_must(world, A, "topic list ring --json"), "Meeting", "Ports");
    talk_has(world_said(world), "\"replies\":4");
    talk_has(world_said(world), "\"unread\":5");
    talk_has(world_must(world, A, "topic show %s", lunch.text), "In May?");
    in_order(world_must(world, A, "topic list ring --json"), "Ports", "Meeting");
    in_order(world_must(world, A, "topic show %s", ports.text), "We do", "Thanks");
    talk_has(world_must(world, A, "news --json"), "\"news\":[]");
    const struct talk_id hasty = start(world, B, "Cranes", "--text 'Whose?' --tlp amber");
    world_must(world, C, "topic reply %s --text 'Ours' --json", hasty.text);
    const struct talk_id last = talk_id_in(world_said(world), "id");
    world_run(world, TALK_SETTLE);
    talk_has(world_must(world, A, "topic show %s", hasty.text), "Ours");
    world_must(world, C, "recall %s --reason hasty", last.text);
    world_run(world, MINUTE);
    talk_has(world_must(world, A, "news --json"), "\"news\":[]"); /* what was read stays so without the newest post */
    answer(world, C, ports, "--text 'One more'");
    talk_has(world_must(world, A, "topic list ring --json"), "\"unread\":1");
    talk_has(world_must(world, B, "publication list --json"), "\"publications\":[]");

    struct asker gerd;
    world_must(world, A, "user add gerd --role analyst --may act --max-label green");
    asker_of_user(&gerd, world, A, "gerd");
    assert_int_equal(asker_do(&gerd, "topic list", "{\"group\":\"ring\"}"), OK);
    talk_has(asker_said(), "unread=1");
    talk_lacks(asker_said(), "Ports");
    assert_int_equal(asker_do(&gerd, "topic reply", "{\"id\":\"%s\",\"text\":\"x\"}", ports.text), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&gerd, "topic start", "{\"group\":\"ring\",\"title\":\"x\",\"text\":\"x\",\"tlp\":3}"), ERR_DENIED);
    asker_close(&gerd);
    world_close(world);
}

static void history_and_expulsion_apply(void **state) {
    (void)state;
    struct world *world = ring_open(4, 2);
    const struct talk_id topic = start(world, B, "Ports", "--text First --tlp amber");
    answer(world, C, topic, "--text Second");
    answer(world, A, topic, "--text Third");
    answer(world, B, topic, "--text Fourth");
    assert_false(world_holds(world, D, "Ports"));
    world_must(world, A, "group add ring d");
    world_run(world, MINUTE);
    const char *thread = world_must(world, D, "topic show %s", topic.text);
    in_order(thread, "First", "Second");
    in_order(thread, "Second", "Third");
    in_order(thread, "Third", "Fourth");
    world_must(world, A, "group remove ring c");
    world_run(world, TALK_SETTLE);
    answer(world, D, topic, "--text Fifth");
    assert_true(world_holds(world, B, "Fifth") && !world_holds(world, C, "Fifth"));
    assert_int_equal(world_ask(world, C, "topic reply %s --text 'Still here'", topic.text), 3);
    world_close(world);
}

/* c has not heard of its removal. */
static void expelled_member_is_not_counted(void **state) {
    (void)state;
    struct world *world = ring_open(3, 5);
    const struct talk_id topic = start(world, B, "Ports", "--text First --tlp amber");
    answer(world, C, topic, "--text Second");
    world_cut(world, A, C);
    world_cut(world, B, C);
    world_must(world, A, "group remove ring c");
    world_run(world, MINUTE);
    answer(world, C, topic, "--text Unheard");
    start(world, C, "Unheard", "--text First --tlp amber");
    world_heal(world, B, C);
    world_run(world, 2 * MINUTE);
    talk_has(world_must(world, B, "topic list ring --json"), "\"replies\":1");
    talk_lacks(world_said(world), "Unheard");
    talk_lacks(world_must(world, B, "news --json"), "Unheard");
    talk_has(world_must(world, B, "topic show %s", topic.text), "Second");
    talk_lacks(world_said(world), "Unheard");
    world_close(world);
}

/* A file ends with its post, and all posts end with the first one, also those of a member that is off. */
static void files_and_replies_end_with_the_topic(void **state) {
    (void)state;
    struct world *world = ring_open(3, 3);
    char options[200];
    snprintf(options, sizeof options, "--text First --tlp amber --attach %s", world_file(world, "minutes.txt", "Agreed in May\n"));
    const struct talk_id topic = start(world, B, "Ports", options);
    snprintf(options, sizeof options, "--text Second --attach %s", world_file(world, "slides.txt", "Twelve slides\n"));
    const struct talk_id second = answer(world, C, topic, options);
    snprintf(options, sizeof options, "--text Third --attach %s", world_file(world, "capture.txt", "Packets\n"));
    answer(world, C, topic, options);
    char id[64];
    assert_int_equal(sscanf(strstr(world_must(world, A, "topic show %s --json", topic.text), "file--"), "%63[^\"]", id), 1);
    const char *saved = world_file(world, "saved.txt", "");
    remove(saved);
    world_must(world, A, "get %s --out %s", id, saved);
    assert_string_equal(police_read(saved), "Agreed in May\n");

    world_must(world, C, "recall %s --reason draft", second.text);
    world_run(world, MINUTE);
    assert_true(!world_holds(world, A, "slides.txt") && world_holds(world, A, "capture.txt"));
    world_stop(world, C);
    world_must(world, B, "recall %s --reason over", topic.text);
    world_run(world, MINUTE);
    for (size_t node = A; node <= C; node++) {
        world_start(world, node);
        if (node == C) world_run(world, MINUTE);
        assert_false(world_holds(world, node, "Third") || world_holds(world, node, ".txt") ||
                     world_holds(world, node, "payload_bin"));
        assert_int_equal(remarks_of(world->nodes[node].engine)->rows.count, 0);
    }
    world_close(world);
}

static void bad_posts_are_refused(void **state) {
    (void)state;
    struct world *world = ring_open(4, 4);
    world_must(world, A, "group create dark --hidden");
    world_must(world, A, "group add dark b c");
    world_publish(world, A, "secret.example", "red", "b");
    const struct talk_id topic = start(world, B, "Ports", "--text First --tlp green");
    for (size_t node = A; node <= B; node++) {
        world_refused(world, node, "hidden group", "topic start dark --title x --text x --tlp green");
        world_refused(world, node, "hidden group", "topic list dark");
    }
    world_refused(world, B, "TLP:RED", "topic start ring --title 'On secret.example' --text x --tlp green");
    world_refused(world, B, "TLP:RED", "topic reply %s --text 'See secret.example'", topic.text);
    world_refused(world, C, "reply to it", "comment add %s --text 'Only for b'", topic.text);
    assert_int_not_equal(world_ask(world, B, "topic start ring --title 'Two\nlines' --text x --tlp green"), 0);
    assert_int_not_equal(world_ask(world, B, "topic start ring --title x --text x"), 0);
    assert_int_not_equal(world_ask(world, B, "topic reply %s --text x", world_id(world, B, "secret.example")), 0);

    /* d is no member, and sends a post that it has written by hand. */
    char text[2048];
    const struct talk_id reply = answer(world, C, topic, "--text Honest");
    talk_forge(text, sizeof text, world, C, reply);
    world_publish(world, A, "other.example", "green", "d");
    world_run(world, TALK_SETTLE);
    talk_say(world, D, "add", talk_id_of(world, D, "other.example"), "--text First"); /* the next one is looked at after a pause */
    world_must(world, D, "publish %s --tlp green --to a", world_file(world, "note.json", text));
    world_run(world, SECOND / 4);
    world_stop(world, D);
    assert_true(world_holds(world, A, "Forged"));
    talk_has(world_must(world, A, "topic list ring --json"), "\"replies\":1");
    talk_lacks(world_must(world, A, "news --json"), "Forged");
    talk_lacks(world_must(world, A, "topic show %s", topic.text), "Forged");
    world_close(world);
}

static void marked_files_are_refused(void **state) {
    (void)state;
    struct world *world = ring_open(3, 6);
    const struct talk_id topic = start(world, B, "Ports", "--text First --tlp green");
    world_refused(world, C, "TLP:RED stands in the name", "topic reply %s --text Unsent --attach %s", topic.text,
                  world_file(world, "TLP-RED-list.txt", "one.example\n"));
    const char *marked = world_file(world, "marked.txt", "TLP:AMBER+STRICT\ntwo.example\n");
    world_refused(world, C, "first lines", "topic reply %s --text Unsent --attach %s", topic.text, marked);
    world_refused(world, C, "first lines", "topic start ring --title x --text Unsent --tlp amber --attach %s", marked);
    world_refused(world, C, "first lines", "request send --to a --kind context --text Unsent --attach %s", marked);
    world_must(world, C, "topic reply %s --text Sent --attach %s", topic.text,
               world_file(world, "fitting.txt", "TLP:GREEN\nuser,secret,tlp\n"));
    world_run(world, TALK_SETTLE);
    assert_true(world_holds(world, A, "fitting.txt"));
    assert_false(world_holds(world, A, "Unsent") || world_holds(world, A, "marked.txt") || world_holds(world, A, "RED-list"));

    /* An answer's file still takes the label of its name. */
    const struct talk_id asked = talk_id_in(world_must(world, A, "request send --to c --kind context --text More --json"), "id");
    world_run(world, MINUTE);
    world_refused(world, C, "first lines", "request answer %s %s --file", asked.text,
                  world_file(world, "late.txt", "TLP:RED\nfour.example\n"));
    world_must(world, C, "request answer %s %s --file", asked.text, world_file(world, "TLP-RED.txt", "three.example\n"));
    world_run(world, MINUTE);
    talk_has(world_must(world, A, "feed --type file"), "TLP:RED");
    world_close(world);
}

static void excluded_member_is_left_out(void **state) {
    (void)state;
    struct world *world = ring_open(3, 7);
    const struct talk_id topic = start(world, B, "Ports", "--text First --tlp amber");
    world_must(world, A, "group follow ring --tlp-max amber");
    members_policy_set(world, A, "version: 1\nagencies: {c: {label_max: TLP:GREEN}}\n");
    talk_has(world_must(world, A, "topic reply %s --text Narrow --attach %s", topic.text, world_file(world, "few.txt", "x\n")),
             "LEFT OUT");
    talk_has(world_must(world, A, "topic start ring --title Narrower --text x --tlp amber --json"), "\"to\":[\"b\"]");
    talk_has(world_said(world), "\"left_out\":[{\"agency\":\"c\"");
    world_run(world, MINUTE);
    talk_has(world_must(world, B, "topic show %s", topic.text), "Narrow");
    assert_true(world_holds(world, B, "Narrower") && world_holds(world, B, "few.txt"));
    assert_false(world_holds(world, C, "Narrow") || world_holds(world, C, "few.txt"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(colleagues_post),
        world_test(replies_are_one_piece_of_news),
        world_test(history_and_expulsion_apply),
        world_test(expelled_member_is_not_counted),
        world_test(files_and_replies_end_with_the_topic),
        world_test(bad_posts_are_refused),
        world_test(marked_files_are_refused),
        world_test(excluded_member_is_left_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
