/* Related values are found through shared addresses, malware and reports, and nobody is shown what it may not read. */
#include "crypto/bytes.h"
#include "tests/world/world.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define MALWARE   "malware--00000000-0000-4000-8000-000000000005"
#define INDICATOR "indicator--00000000-0000-4000-8000-000000000002"

/* The test's objects: drop.example shares an address with start.example, a malware object links gate.example to it, and a report
   links last.example. ` stands for a quotation mark, @ for the beginning of a UUID, and $ for the properties common to all
   objects. */
static const char *const objects[] = {
    "{`type`:`indicator`,`id`:`indicator--@1`,$,`pattern`:`[domain-name:value = 'start.example' OR ipv4-addr:value = "
    "'203.0.113.9']`}",
    "{`type`:`indicator`,`id`:`indicator--@2`,$,`pattern`:`[domain-name:value = 'drop.example' OR ipv4-addr:value = "
    "'203.0.113.9']`}",
    "{`type`:`indicator`,`id`:`indicator--@3`,$,`pattern`:`[domain-name:value = 'gate.example']`}",
    "{`type`:`indicator`,`id`:`indicator--@4`,$,`pattern`:`[domain-name:value = 'last.example']`}",
    "{`type`:`malware`,`id`:`malware--@5`,$,`is_family`:true,`name`:`<Bad>&Co`}",
    "{`type`:`relationship`,`id`:`relationship--@6`,$,`source_ref`:`indicator--@1`,`target_ref`:`malware--@5`}",
    "{`type`:`relationship`,`id`:`relationship--@7`,$,`source_ref`:`indicator--@3`,`target_ref`:`malware--@5`}",
    "{`type`:`report`,`id`:`report--@8`,$,`name`:`R`,`object_refs`:[`indicator--@1`,`indicator--@4`]}",
};

static void text_put(struct buf *out, const char *text) {
    for (; *text; text++) {
        if (*text == '@')
            buf_put_text(out, "00000000-0000-4000-8000-00000000000");
        else if (*text == '$')
            text_put(out, "`spec_version`:`2.1`,`created`:`2026-01-01T00:00:00Z`,`modified`:`2026-01-01T00:00:00Z`,`valid_from`:`"
                          "2026-01-01T00:00:00Z`,"
                          "`published`:`2026-01-01T00:00:00Z`,`pattern_type`:`stix`,`relationship_type`:`indicates`");
        else
            buf_put_u8(out, *text == '`' ? '"' : (uint8_t)*text);
    }
}

/* Writes all objects to a file, and returns its path, valid until the next file. */
static const char *scene(struct world *world) {
    struct buf text = {0};
    text_put(&text, "{`type`:`bundle`,`id`:`bundle--@9`,`objects`:[");
    for (size_t i = 0; i < countof(objects); i++) {
        text_put(&text, i ? "," : "");
        text_put(&text, objects[i]);
    }
    text_put(&text, "]}");
    buf_put_u8(&text, 0);
    const char *path = world_file(world, "scene.json", (const char *)text.data);
    buf_free(&text);
    return path;
}

static void test_links(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    world_publish(world, A, "start.example", "green", "c");
    world_must(world, A, "publish %s --tlp amber --to b", scene(world));
    world_publish(world, A, "alone.example", "green", "b,c");
    world_run(world, 2 * SECOND);
    const char *said = world_must(world, B, "related start.example --all");
    static const char *const found[] = {"\t203.0.113.9\t",  "\tdrop.example\t",     "\tgate.example\t",
                                        "\tlast.example\t", "malware <Bad>&Co (a)", "report R (a)"};
    for (size_t i = 0; i < countof(found); i++)
        if (!strstr(said, found[i])) fail_msg("'%s' is not in\n%s", found[i], said);
    assert_null(strstr(said, "alone.example"));
    said = world_must(world, B, "related start.example --json");
    assert_non_null(strstr(said, "\"path\":[{\"value\":\"start.example\""));
    said = world_must(world, B, "related " MALWARE " --svg --all");
    assert_non_null(strstr(said, "&#60;Bad&#62;&#38;Co"));
    assert_non_null(strstr(said, "gate.example"));
    assert_null(strstr(said, "<Bad>"));
    assert_int_equal(world_ask(world, B, "related alone.example"), 1);
    assert_int_equal(world_ask(world, C, "related start.example --all"), 1); /* c received only that one object */
    world_must(world, A, "recall " INDICATOR " --reason 'a mistake'");
    world_run(world, 10 * SECOND);
    assert_null(strstr(world_must(world, B, "related start.example --all"), "drop.example"));
    world_close(world);
}

#define ATTRIBUTE(digit, type, value, to_ids)                                                                                      \
    "{\"uuid\":\"00000000-0000-4000-8000-00000000000" digit "\",\"type\":\"" type "\",\"value\":\"" value "\",\"to_ids\":" to_ids  \
    "}"

/* The attributes of one MISP event are related. */
static void test_event(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    const char *path =
        world_file(world, "event.json",
                   "{\"Event\":{\"uuid\":\"00000000-0000-4000-8000-000000000009\",\"info\":\"x\",\"timestamp\":\"1767225600\","
                   "\"distribution\":\"3\",\"Attribute\":[" ATTRIBUTE("1", "domain", "one.example", "true") "," ATTRIBUTE(
                       "2", "ip-dst", "203.0.113.9", "true") "," ATTRIBUTE("3", "mutex", "Global-3", "false") "]}}");
    world_must(world, A, "publish %s --tlp amber --to b", path);
    world_run(world, 2 * SECOND);
    const char *said = world_must(world, B, "related one.example");
    if (!strstr(said, "\t203.0.113.9\t") || !strstr(said, "\tGlobal-3\t")) fail_msg("%s", said);
    assert_non_null(strstr(said, "> MISP event 00000000-0000-4000-8000-000000000009 >"));
    world_close(world);
}

#define UNCORRELATED "true,\"disable_correlation\":true"
#define EMPTY_FILE   "da39a3ee5e6b4b0d3255bfef95601890afd80709"

static void event_publish(struct world *world, char digit, const char *attributes) {
    char text[2048];
    (void)snprintf(text, sizeof text,
                   "{\"Event\":{\"uuid\":\"00000000-0000-4000-8000-0000000000%c0\",\"info\":\"x\",\"timestamp\":\"1767225600\","
                   "\"distribution\":\"3\",\"Attribute\":[%s]}}",
                   digit, attributes);
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "event.json", text));
}

/* Two events that share only a meaningless value are not related. */
static void test_meaningless(void **state) {
    static const char *const shared[][3] = {{"ip-dst", "203.0.113.9", "true"}, {"ip-dst", "203.0.113.10", UNCORRELATED},
                                            {"sha1", EMPTY_FILE, "true"},      {"ip-dst", "8.8.8.8", "true"},
                                            {"ip-dst", "192.168.1.1", "true"}, {"domain", "wikipedia.org", "true"}};
    (void)state;
    struct world *world = world_open(2, 1);
    for (unsigned i = 0; i < countof(shared); i++) {
        for (unsigned side = 0; side < 2; side++) {
            char attributes[1024];
            const char digit = "0123456789ab"[2 * i + side];
            (void)snprintf(attributes, sizeof attributes,
                           "{\"uuid\":\"00000000-0000-4000-8000-0000000000%c1\",\"type\":\"domain\",\"value\":\"side%u-%u."
                           "example\",\"to_ids\":true},"
                           "{\"uuid\":\"00000000-0000-4000-8000-0000000000%c2\",\"type\":\"%s\",\"value\":\"%s\",\"to_ids\":%s}",
                           digit, side, i, digit, shared[i][0], shared[i][1], side ? shared[i][2] : "true");
            event_publish(world, digit, attributes);
        }
        world_run(world, 2 * SECOND);
        world_ask(world, B, "related side0-%u.example --all", i);
        assert_int_equal(strstr(world_said(world), "side1-") != NULL, i == 0);
        world_ask(world, B, "related side1-%u.example --all", i);
        assert_int_equal(strstr(world_said(world), "side0-") != NULL, i == 0);
    }
    world_close(world);
}

/* A URL leads to its host and back, unless everybody uses that host. */
static void test_hosts(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    world_publish(world, A, "https://drop.example:8443/a.exe", "green", "b");
    world_publish(world, A, "http://203.0.113.9/b", "green", "b");
    world_publish(world, A, "https://github.com/one/a", "green", "b");
    world_publish(world, A, "https://github.com/other/b", "green", "b");
    event_publish(world, '1', ATTRIBUTE("1", "domain", "drop.example", "true") "," ATTRIBUTE("2", "ip-dst", "203.0.113.9", "true"));
    world_run(world, 2 * SECOND);
    const char *said = world_must(world, B, "related https://drop.example:8443/a.exe");
    assert_non_null(strstr(said, "\tdrop.example\t"));
    assert_non_null(strstr(said, "\thttp://203.0.113.9/b\t"));
    assert_non_null(strstr(world_must(world, B, "related drop.example"), "\thttps://drop.example:8443/a.exe\t"));
    assert_int_equal(world_ask(world, B, "related https://github.com/one/a --all"), 1);
    world_close(world);
}

/* All indicators that an author ties to one malware are shown together; those that share only a technique are not. */
static void test_relationships(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    struct buf text = {0};
    text_put(&text,
             "{`type`:`bundle`,`id`:`bundle--@9`,`objects`:[{`type`:`attack-pattern`,`id`:`attack-pattern--@5`,$,`name`:`T`},");
    text_put(&text, objects[4]);
    for (unsigned i = 0; i < 16; i++) {
        char pair[400];
        (void)snprintf(pair, sizeof pair,
                       ",{`type`:`indicator`,`id`:`indicator--@%x`,$,`pattern`:`[domain-name:value = 'n%u.example']`},"
                       "{`type`:`relationship`,`id`:`relationship--@%x`,$,`source_ref`:`indicator--@%x`,`target_ref`:`%s--@5`}",
                       i, i, i, i, i < 14 ? "malware" : "attack-pattern");
        text_put(&text, pair);
    }
    text_put(&text, "]}");
    buf_put_u8(&text, 0);
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "family.json", (const char *)text.data));
    buf_free(&text);
    world_run(world, 2 * SECOND);
    assert_non_null(strstr(world_must(world, B, "related n0.example"), "\tn13.example\t"));
    assert_int_equal(world_ask(world, B, "related n14.example --all"), 1);
    assert_non_null(
        strstr(world_must(world, B, "related attack-pattern--00000000-0000-4000-8000-000000000005"), "\tn15.example\t"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_links), world_test(test_event), world_test(test_meaningless),
                                       world_test(test_hosts), world_test(test_relationships)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
