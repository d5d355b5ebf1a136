/* A MISP event that was shared is no object, and yet is named, tagged and commented on as a whole. */
#include "tests/world/helpers/askers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define UUID  "00000000-0000-4000-8000-00000000000"
#define EVENT "x-misp-event--" UUID "e"
#define TITLE "Reedbed loader"
#define ATTRIBUTE(number, type, value, more)                                                                                       \
    "{\"uuid\":\"" UUID number "\",\"type\":\"" type "\",\"category\":\"Network activity\",\"value\":\"" value "\"," more "}"
#define EVENT_OF(more, attributes)                                                                                                 \
    "{\"Event\":{\"uuid\":\"" UUID "e\",\"info\":\"" TITLE "\",\"date\":\"2026-01-05\",\"timestamp\":\"1767600000\"," more         \
    "\"Attribute\":[" attributes "]}}"
#define DOMAIN   ATTRIBUTE("1", "domain", "stage.example", "\"to_ids\":true")
#define PORT     ATTRIBUTE("2", "ip-dst|port", "45.10.1.23|8443", "\"to_ids\":true")
#define RESOLVER ATTRIBUTE("3", "ip-dst", "45.10.1.53", "\"to_ids\":false,\"comment\":\"do not block\"")
#define WEAKNESS ATTRIBUTE("4", "vulnerability", "CVE-2026-12345", "\"to_ids\":false")
#define STRICTER ATTRIBUTE("5", "domain", "inner.example", "\"to_ids\":true,\"Tag\":[{\"name\":\"tlp:amber\"}]")

static void has(const char *text, const char *part) {
    if (!strstr(text, part)) fail_msg("no '%s' in %s", part, text);
}

static void lacks(const char *text, const char *part) {
    if (strstr(text, part)) fail_msg("'%s' in %s", part, text);
}

static struct world *shared(const char *event) {
    struct world *world = world_open(2, 1);
    world_must(world, A, "publish %s --tlp green --to b", world_file(world, "event.json", event));
    world_run(world, 5 * SECOND);
    return world;
}

static void recall(struct world *world, const char *id) {
    world_must(world, A, "recall %s --reason wrong", id);
    world_run(world, 30 * SECOND);
}

/* It takes the strictest attribute's label, outlasts that attribute, and ends with the last one. */
static void a_comment_is_about_the_whole_event(void **unused) {
    (void)unused;
    struct world *world = shared(EVENT_OF("", DOMAIN "," STRICTER "," PORT));
    has(world_must(world, B, "comment add " EVENT " --text 'Which day?' --json"), "\"tlp\":\"TLP:AMBER\"");
    assert_int_not_equal(world_ask(world, B, "objection add " EVENT " --text wrong"), 0);
    world_run(world, 5 * SECOND);
    has(world_must(world, A, "news --json"), "\"about\":\"" EVENT "\"");
    has(world_said(world), "\"title\":\"" TITLE "\"");
    recall(world, "indicator--" UUID "5");
    recall(world, "indicator--" UUID "2");
    world_crash(world, A);
    world_start(world, A);
    has(world_must(world, A, "news --json"), "Which day?");
    for (size_t node = A; node <= B; node++) has(world_must(world, node, "comment list " EVENT), "Which day?");
    recall(world, "indicator--" UUID "1");
    for (size_t node = A; node <= B; node++) assert_false(world_holds(world, node, "Which day?"));
    world_close(world);
}

static void an_event_shows_its_title_comments_and_ports(void **unused) {
    (void)unused;
    struct world *world = shared(EVENT_OF("", DOMAIN "," PORT "," RESOLVER "," WEAKNESS));
    has(world_must(world, A, "publication list --json"), "\"cover\":\"" EVENT "\"");
    has(world_said(world), "\"heading\":\"" TITLE "\"");
    has(world_must(world, B, "show " EVENT " --json"), "\"text\":\"do not block\"");
    has(world_said(world), "\"title\":\"45.10.1.23:8443\"");
    world_close(world);
}

static void a_tag_on_an_event_finds_its_attributes(void **unused) {
    (void)unused;
    struct world *world = shared(EVENT_OF("", DOMAIN "," PORT));
    world_publish(world, A, "other.example", "green", "b");
    world_run(world, 5 * SECOND);
    world_must(world, B, "tag " EVENT " relevant");
    has(world_must(world, B, "feed --filter 'private = \"relevant\"' --json"), "stage.example");
    lacks(world_said(world), "other.example");
    world_close(world);
}

/* What MISP shows to fewer people, such as a local tag, is kept under TLP:AMBER+STRICT. That is not the event's label. */
static void a_kept_event_is_listed_under_its_own_label(void **unused) {
    (void)unused;
    struct world *world = world_open(1, 1);
    struct asker user;
    const char *event =
        EVENT_OF("\"Tag\":[{\"name\":\"tlp:green\"},{\"name\":\"to-do\",\"local\":true}],",
                 ATTRIBUTE("1", "domain", "stage.example", "\"to_ids\":true,\"Tag\":[{\"name\":\"x\",\"local\":true}]"));
    world_must(world, A, "publish %s --to self", world_file(world, "event.json", event));
    world_run(world, 5 * SECOND);
    world_must(world, A, "user add anna --role analyst --tlp-max amber+strict");
    asker_of_user(&user, world, A, "anna");
    do assert_int_equal(asker_do(&user, "dossier sorted", "{\"kind\":\"report\"}"), OK);
    while (!strstr(asker_said(), "waiting=0,"));
    has(asker_said(), "TLP:GREEN");
    lacks(asker_said(), "STRICT");
    assert_int_equal(asker_do(&user, "dossier list", "{\"words\":\"reedbed\"}"), OK);
    has(asker_said(), "TLP:GREEN");
    asker_close(&user);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(a_comment_is_about_the_whole_event), world_test(an_event_shows_its_title_comments_and_ports),
        world_test(a_tag_on_an_event_finds_its_attributes), world_test(a_kept_event_is_listed_under_its_own_label)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
