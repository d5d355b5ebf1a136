/* Dossiers merge what several agencies say, are found by name, value and id, and end with their objects. */
#include "node/control/requests_dossiers.h"
#include "tests/world/helpers/askers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define UUID   "00000000-0000-4000-8000-00000000000"
#define REPORT "report--" UUID "8"
#define ACTOR  "intrusion-set--" UUID "1"

/* In these texts ` stands for a quotation mark, @ for the beginning of a UUID, and $ for the properties that all objects have. */
static const char report[] =
    "{`type`:`intrusion-set`,`id`:`intrusion-set--@1`,$,`name`:`Grey "
    "Heron`,`aliases`:[`Wader-7`],`description`:`Wades.\\u001b[2J`},"
    "{`type`:`indicator`,`id`:`indicator--@2`,$,`pattern`:`[domain-name:value = 'gate.example']`},"
    "{`type`:`attack-pattern`,`id`:`attack-pattern--@3`,$,`name`:`Phishing`,`external_references`:[{`source_name`:`mitre-attack`,"
    "`external_id`:`T1566`}],`kill_chain_phases`:[{`kill_chain_name`:`mitre-attack`,`phase_name`:`initial-access`}]},"
    "{`type`:`relationship`,`id`:`relationship--@4`,$,`relationship_type`:`indicates`,`source_ref`:`indicator--@2`,"
    "`target_ref`:`intrusion-set--@1`},"
    "{`type`:`relationship`,`id`:`relationship--@5`,$,`relationship_type`:`uses`,`source_ref`:`intrusion-set--@1`,"
    "`target_ref`:`attack-pattern--@3`},"
    "{`type`:`report`,`id`:`report--@8`,$,`name`:`Grey Heron: second wave`,`object_refs`:[`intrusion-set--@1`,`relationship--@4`,"
    "`relationship--@5`,`indicator--@f`]}";
/* Another agency knows the actor by its alias, under another id. */
static const char second_view[] =
    "{`type`:`threat-actor`,`id`:`threat-actor--@a`,$,`name`:`WADER 7`,`description`:`Stands still.`},"
    "{`type`:`indicator`,`id`:`indicator--@b`,$,`pattern`:`[domain-name:value = 'gate.example']`},"
    "{`type`:`relationship`,`id`:`relationship--@c`,$,`relationship_type`:`indicates`,`source_ref`:`indicator--@b`,"
    "`target_ref`:`threat-actor--@a`}";
static const char event[] =
    "{`Event`:{`uuid`:`@d`,`info`:`Egret backdoor at embassies`,`date`:`2026-01-05`,`timestamp`:`1767600000`,"
    "`Tag`:[{`name`:`misp-galaxy:mitre-attack-pattern=\\`Phishing - T1566\\``}],`Attribute`:["
    "{`uuid`:`@6`,`type`:`domain`,`category`:`Network activity`,`value`:`drop.example`,`to_ids`:false},"
    "{`uuid`:`@7`,`type`:`domain`,`category`:`Network activity`,`value`:`stage.example`,`to_ids`:true}]}}";

static void text_put(struct buf *out, const char *text) {
    for (; *text; text++) {
        if (*text == '@')
            buf_put_text(out, UUID);
        else if (*text == '$')
            text_put(out, "`spec_version`:`2.1`,`created`:`2026-01-01T00:00:00Z`,`modified`:`2026-01-01T00:00:00Z`,`pattern_type`:"
                          "`stix`,`valid_from`:`2026-01-01T00:00:00Z`,`published`:`2026-01-01T00:00:00Z`");
        else
            buf_put_u8(out, *text == '`' ? '"' : (uint8_t)*text);
    }
}

static void publish(struct world *world, size_t node, const char *objects, const char *label) {
    struct buf text = {0};
    text_put(&text, objects == event ? "" : "{`type`:`bundle`,`id`:`bundle--@9`,`objects`:[");
    text_put(&text, objects);
    text_put(&text, objects == event ? "" : "]}");
    buf_put_u8(&text, 0);
    world_must(world, node, "publish %s --tlp %s --to a", world_file(world, "scene.json", (const char *)text.data), label);
    buf_free(&text);
    world_run(world, 5 * SECOND);
}

#define assert_has(text, part)                                                                                                     \
    do {                                                                                                                           \
        const char *whole = (text);                                                                                                \
        if (!strstr(whole, (part))) fail_msg("no '%s' in: %s", (part), whole);                                                     \
    } while (0)

static void a_report_shows_its_parts(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 1);
    publish(world, B, report, "green");
    const char *said = world_must(world, A, "show " REPORT);
    assert_has(said, "gate.example: block  (b)\n");
    assert_has(said, "Grey Heron uses T1566 Phishing  (b)\n");
    assert_has(world_must(world, A, "show second WAVE --json"), "\"id\":\"" REPORT "\",\"cut\":false,\"missing\":1,");
    said = world_must(world, A, "show gate.example --json");
    assert_has(said, "\"verdict\":\"block\"");
    assert_has(said, "\"id\":\"" ACTOR "\"");
    assert_has(world_must(world, A, "show t1566 --json"), "\"tactics\":\"initial-access\"");
    assert_has(world_must(world, A, "show heron --json"), "\"subjects\":["); /* two dossiers have this word */
    said = world_must(world, A, "show grey heron");
    assert_has(said, "Mentioned in\n  Grey Heron: second wave");
    assert_null(strchr(said, 0x1b));
    assert_has(world_must(world, A, "show relationship--" UUID "5 --json"), "{\"title\":\"Grey Heron uses Phishing\"");
    assert_int_equal(world_ask(world, A, "show grey wader wave"), 1);
    assert_int_equal(world_ask(world, A, "show report--" UUID "0"), 1);
    assert_int_equal(world_ask(world, A, "show '!?'"), 1);
    world_close(world);
}

static void agencies_are_merged_and_recalls_take_names_away(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 2);
    publish(world, B, report, "green");
    publish(world, C, second_view, "amber");
    for (int i = 0; i < 2; i++) {
        const char *said = world_must(world, A, "show %s", i ? ACTOR : "threat-actor--" UUID "a");
        assert_has(said, "Wades.");
        assert_has(said, "Stands still.");
        assert_has(said, "  gate.example: block  (b, c)\n");
    }
    world_crash(world, A);
    world_start(world, A);
    assert_has(world_must(world, A, "show wader 7 --json"), "\"sources\":[\"b\",\"c\"]");
    world_must(world, C, "recall threat-actor--" UUID "a --reason mistaken");
    world_must(world, B, "recall " REPORT " --reason mistaken");
    world_run(world, 30 * SECOND);
    assert_null(strstr(world_must(world, A, "show wader 7"), "Stands still."));
    assert_int_equal(world_ask(world, A, "show second wave"), 1);
    world_close(world);
}

/* An event has no object of its own. Its tags get their tactics from what else the node has. */
static void an_event_is_a_dossier(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 3);
    publish(world, B, report, "green");
    publish(world, C, event, "green");
    const char *said = world_must(world, A, "show egret backdoor");
    assert_has(said, "drop.example: context only  (c)\n");
    assert_has(said, "stage.example: block  (c)\n");
    assert_has(said, "T1566 Phishing  (c)\n");
    assert_has(world_must(world, A, "show x-misp-event--" UUID "d --json"), "\"tactics\":\"initial-access\"");
    assert_has(world_must(world, A, "show drop.example"), "Egret backdoor at embassies");
    world_close(world);
}

static const char *listed(struct asker *asker, const char *words) {
    const struct ask_subjects ask = {bytes_of_text(words), bytes_of_text(""), .hours = 24};
    return asker_text(asker, FRAME_ASK_DOSSIER, ask_subjects_schema(), &ask);
}

static const char *looked_up(struct asker *asker, const char *value) {
    const struct ask_named ask = {bytes_of_text("value"), bytes_of_text(value)};
    return asker_text(asker, FRAME_ASK_DOSSIER, ask_named_schema(), &ask);
}

static void labels_limit_names_and_leads(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 4);
    struct asker low, high;
    publish(world, B, report, "amber");
    publish(world, C, event, "amber");
    publish(world, C, second_view, "green");
    world_must(world, A, "user add low --role analyst --tlp-max green");
    world_must(world, A, "user add high --role analyst --tlp-max amber");
    asker_of_user(&low, world, A, "low");
    asker_of_user(&high, world, A, "high");
    assert_has(listed(&high, ""), "second wave");
    assert_has(listed(&high, ""), "Egret");
    assert_has(listed(&high, "wader"), "Grey Heron");
    assert_has(looked_up(&high, "gate.example"), "Grey Heron");
    assert_null(strstr(listed(&low, ""), "title"));
    assert_has(listed(&low, "wader"), "WADER 7");
    assert_null(strstr(listed(&low, "wader"), "Heron"));
    assert_has(looked_up(&low, "gate.example"), "WADER 7");
    assert_null(strstr(looked_up(&low, "gate.example"), "Heron"));
    asker_close(&low);
    asker_close(&high);
    world_close(world);
}

/* More parts than one request has, and a name in an earlier span of cursors. */
static void large_dossiers_come_whole(void **unused) {
    (void)unused;
    enum { PARTS = 1300, FILLERS = 16500 };
    struct world *world = world_open(2, 5);
    struct buf text = {0};
    const char *mark = "{`type`:`indicator`,`id`:`indicator--00000000-0000-4000-9000-00000000";
    text_put(&text, "{`type`:`bundle`,`id`:`bundle--@9`,`objects`:[{`type`:`campaign`,`id`:`campaign--@1`,$,`name`:`Long March`}");
    for (unsigned i = 0; i < PARTS; i++) {
        char part[600];
        snprintf(part, sizeof part,
                 ",%s%04u`,$,`pattern`:`[domain-name:value = 'p%u.example']`},{`type`:`relationship`,`id`:`relationship--00000000-"
                 "0000-4000-9000-00000000%04u`,$,`relationship_type`:`indicates`,`source_ref`:%s%04u`,`target_ref`:`campaign--@1`}",
                 mark, i, i, i, strstr(mark, "`indicator--"), i);
        text_put(&text, part);
    }
    buf_put_raw(&text, "]}", 3);
    world_must(world, A, "publish %s --tlp green --to-all", world_file(world, "scene.json", (const char *)text.data));
    buf_clear(&text);
    for (unsigned i = 0; i < FILLERS; i++) buf_put_format(&text, "f%u.example\n", i);
    buf_put_u8(&text, 0);
    world_must(world, A, "publish %s --tlp green --to-all", world_file(world, "list.txt", (const char *)text.data));
    buf_free(&text);
    world_run(world, 5 * SECOND);
    size_t values = 0, sentences = 0;
    const char *said = world_must(world, A, "show march");
    for (const char *at = said; (at = strstr(at, ".example: block")); at++) values++;
    for (const char *at = said; (at = strstr(at, " indicates Long March")); at++) sentences++;
    assert_int_equal(values, PARTS);
    assert_int_equal(sentences, PARTS);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(a_report_shows_its_parts), world_test(agencies_are_merged_and_recalls_take_names_away),
        world_test(an_event_is_a_dossier), world_test(labels_limit_names_and_leads), world_test(large_dossiers_come_whole)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
