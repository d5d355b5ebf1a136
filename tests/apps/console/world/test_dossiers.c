/* Dossiers merge what several agencies say, are found by name, value and id, and end with their objects. */
#include "node/apps/console/requests.h"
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
    const bool misp = strncmp(objects, "{`Event`", 8) == 0;
    text_put(&text, misp ? "" : "{`type`:`bundle`,`id`:`bundle--@9`,`objects`:[");
    text_put(&text, objects);
    text_put(&text, misp ? "" : "]}");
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

/* --- a MISP event's context --- */

/* A file that talks to a server, whose address also stands alone; a file for fewer readers; a cluster that must not leave. */
static const char *objects_event(const char *timestamp, const char *verb) {
    static char text[4096];
    snprintf(
        text, sizeof text,
        "{`Event`:{`uuid`:`@d`,`info`:`Egret`,`date`:`2025-03-04`,`timestamp`:`%s`,`distribution`:`3`,`Tag`:["
        "{`name`:`misp-galaxy:mitre-attack-pattern=\\`Phishing - T1566\\``},{`name`:`misp-galaxy:our-threat-actor=\\`@1\\``},"
        "{`name`:`misp-galaxy:our-threat-actor=\\`@2\\``}],`Galaxy`:[{`GalaxyCluster`:["
        "{`tag_name`:`misp-galaxy:mitre-attack-pattern=\\`Phishing - T1566\\``,`default`:true,`distribution`:`0`,"
        "`meta`:{`kill_chain`:[`attack-Linux:initial-access`,`attack-Windows:initial-access`]}},"
        "{`tag_name`:`misp-galaxy:our-threat-actor=\\`@1\\``,`value`:`Night Egret`,`meta`:[]},"
        "{`tag_name`:`misp-galaxy:our-threat-actor=\\`@2\\``,`value`:`Our Informant`,`distribution`:`0`}]}],"
        "`Attribute`:[{`uuid`:`@3`,`timestamp`:`1767000000`,`type`:`ip-dst`,`value`:`203.0.113.7`,`to_ids`:true,"
        "`Tag`:[{`name`:`misp-galaxy:mitre-attack-pattern=\\`Proxy - T1090\\``}]}],`Object`:["
        "{`uuid`:`@a`,`name`:`file`,`meta-category`:`file`,`ObjectReference`:[{`referenced_uuid`:`@b`,`relationship_type`:`%s`},"
        "{`referenced_uuid`:`@3`,`relationship_type`:`calls`},{`referenced_uuid`:`@c`,`relationship_type`:`drops`},"
        "{`referenced_uuid`:`@b`,`relationship_type`:`loves`,`deleted`:true}],`Attribute`:["
        "{`uuid`:`@4`,`timestamp`:`1767000000`,`type`:`md5`,`object_relation`:`md5`,`value`:`0123456789abcdef0123456789abcdef`,`to_"
        "ids`:true},"
        "{`uuid`:`@5`,`timestamp`:`1767000000`,`type`:`filename`,`object_relation`:`filename`,`value`:`egret.so`,`to_ids`:false}]},"
        "{`uuid`:`@b`,`name`:`domain-ip`,`meta-category`:`network`,`Attribute`:["
        "{`uuid`:`@6`,`timestamp`:`1767000000`,`type`:`ip-dst`,`object_relation`:`ip`,`value`:`203.0.113.7`,`to_ids`:true}]},"
        "{`uuid`:`@c`,`name`:`file`,`Attribute`:[{`uuid`:`@7`,`timestamp`:`1767000000`,`type`:`md5`,`to_ids`:true,"
        "`value`:`fedcba9876543210fedcba9876543210`,`Tag`:[{`name`:`tlp:amber`}]}]}]}}",
        timestamp, verb);
    return text;
}

static size_t times(const char *text, const char *part) {
    size_t count = 0;
    for (const char *at = text; (at = strstr(at, part)); at++) count++;
    return count;
}

static void a_dossier_has_the_events_of_all_its_tags(void **unused) {
    (void)unused;
    static const char *const galaxies[][3] = {
        {"threat-actor", "Night Egret", "1"}, {"threat-actor", "Day Egret", "2"}, {"stealer", "Magpie", "5"}};
    struct world *world = world_open(2, 6);
    publish(
        world, B,
        "{`Event`:{`uuid`:`@d`,`info`:`Embassies`,`date`:`2026-01-05`,`timestamp`:`1767600000`,`distribution`:`3`,"
        "`Tag`:[{`name`:`misp-galaxy:threat-actor=\\`@1\\``}],`Galaxy`:[{`GalaxyCluster`:["
        "{`tag_name`:`misp-galaxy:threat-actor=\\`@1\\``,`value`:`Night Egret`}]}],`Attribute`:["
        "{`uuid`:`@6`,`type`:`domain`,`value`:`a.example`,`to_ids`:true,`Tag`:[{`name`:`misp-galaxy:stealer=\\`Magpie\\``}]},"
        "{`uuid`:`@7`,`type`:`domain`,`value`:`b.example`,`to_ids`:true,`Tag`:[{`name`:`misp-galaxy:threat-actor=\\`@2\\``}]}]}}",
        "green");
    assert_has(world_must(world, A, "show 'Night Egret'"), "Embassies");
    for (size_t i = 0; i < countof(galaxies); i++) {
        char text[256];
        snprintf(text, sizeof text, "{\"authors\":[],\"type\":\"%s\",\"values\":[{\"value\":\"%s\",\"uuid\":\"" UUID "%s\"}]}",
                 galaxies[i][0], galaxies[i][1], galaxies[i][2]);
        world_must(world, A, "publish %s --tlp clear --to self", world_file(world, "galaxy.json", text));
        world_run(world, SECOND);
        assert_int_equal(times(world_must(world, A, "show '%s' --json", galaxies[i][1]), "\"section\":\"mention\""), 1);
    }
    world_close(world);
}

static void an_event_keeps_its_references_names_and_tactics(void **unused) {
    (void)unused;
    struct world *world = world_open(2, 6);
    publish(world, B, objects_event("1767600000", "talks-to"), "green");
    const char *said = world_must(world, A, "show x-misp-event--" UUID "d");
    assert_has(said, "  Night Egret  (b)\n");
    assert_has(said, "  our-threat-actor no. 00000000  (b)\n");
    assert_has(said, "  file egret.so talks-to domain-ip 203.0.113.7  (b)\n");
    assert_has(said, "  file egret.so calls 203.0.113.7  (b)\n");
    assert_has(said, "  203.0.113.7 indicates T1090 Proxy  (b)\n");
    said = world_must(world, A, "show x-misp-event--" UUID "d --json");
    assert_has(said, "\"tactics\":\"initial-access\"");
    assert_int_equal(times(said, "\"section\":\"value\""), 4); /* of five attributes */
    assert_int_equal(times(said, "\"section\":\"technique\""), 2);
    said = world_must(world, A, "export jsonl");
    assert_int_equal(times(said, "Informant") + times(said, "drops") + times(said, "loves"), 0);

    struct asker user;
    world_must(world, A, "user add anna --role reader");
    asker_of_user(&user, world, A, "anna");
    assert_int_equal(asker_do(&user, "dossier sorted", "{\"kind\":\"report\"}"), OK);
    assert_int_equal(times(asker_said(), "Egret"), 1);
    assert_has(asker_said(), "indicators=4,");
    assert_has(asker_said(), "techniques=2,");
    assert_has(asker_said(), "TLP:AMBER");
    assert_int_equal(asker_do(&user, "dossier sorted", "{\"kind\":\"report\",\"tlp\":%d}", TLP_GREEN), OK);
    assert_int_equal(times(asker_said(), "Egret"), 0);
    asker_close(&user);

    /* Only a later event's references are news, as an earlier release's objects have none. */
    publish(world, B, objects_event("1767600000", "spies-for"), "green");
    assert_has(world_must(world, A, "show x-misp-event--" UUID "d"), "talks-to");
    publish(world, B, objects_event("1767600099", "spies-for"), "green");
    assert_has(world_must(world, A, "show x-misp-event--" UUID "d"), "spies-for");
    world_close(world);
}

/* --- sorted and filtered lists --- */

/* Appends the texts that follow this key in the answer, each with a space. */
static void texts_put(struct buf *out, const char *key) {
    for (const char *at = asker_said(); (at = strstr(at, key));) {
        at += strlen(key);
        buf_put_format(out, "%.*s ", (int)strcspn(at, ","), at);
    }
}

/* The titles of a whole list, which is asked for two rows at a time. */
static const char *titles(struct asker *asker, const char *request, const char *choice) {
    static char result[4096];
    struct buf all = {0};
    char place[33] = "";
    for (bool more = true; more;) {
        assert_int_equal(asker_do(asker, request, "{%s,\"limit\":2,\"place\":\"%s\"}", choice, place), OK);
        if (!strstr(asker_said(), "waiting=0,")) continue;
        texts_put(&all, "title=");
        more = snprintf(place, sizeof place, "%s", asker_place()) > 0;
    }
    snprintf(result, sizeof result, "%.*s", (int)all.size, all.size > 0 ? (const char *)all.data : "");
    buf_free(&all);
    return result;
}
#define assert_objects(asker, choice, wanted) assert_string_equal(titles(asker, "dossier objects", choice), wanted)
#define assert_subjects(asker, choice, wanted)                                                                                     \
    assert_string_equal(titles(asker, "dossier sorted", "\"kind\":\"report\"," choice), wanted)

static void fillers_publish(struct world *world, size_t node, unsigned count) {
    struct buf text = {0};
    for (unsigned i = 0; i < count; i++) buf_put_format(&text, "f%u.example\n", i);
    buf_put_u8(&text, 0);
    world_must(world, node, "publish %s --tlp green --to a", world_file(world, "list.txt", (const char *)text.data));
    buf_free(&text);
    world_run(world, 5 * SECOND);
}

static void the_feed_is_sorted_and_filtered_over_the_whole_store(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 7);
    struct asker low, high;
    char choice[200];
    world_must(world, A, "user add low --role reader --tlp-max green");
    world_must(world, A, "user add high --role reader --tlp-max amber");
    static const char *const values[][2] = {{"203.0.113.1", "amber"}, {"203.0.113.2", "green"}, {"http://three.example/", "clear"}};
    for (size_t i = 0; i < 3; i++) {
        world_publish(world, i == 0 ? C : B, values[i][0], values[i][1], "a");
        world_run(world, 5 * SECOND);
    }
    fillers_publish(world, B, 5000);
    world_run(world, 30 * MINUTE);
    const unsigned long long between_ms = world_now_ms(world);
    world_run(world, 30 * MINUTE);
    world_publish(world, B, "203.0.113.4", "clear", "a");
    world_run(world, 5 * SECOND);
    asker_of_user(&low, world, A, "low");
    asker_of_user(&high, world, A, "high");
    assert_objects(&high, "\"kind\":\"ip\",\"down\":true", "203.0.113.4 203.0.113.2 203.0.113.1 ");
    assert_objects(&high, "\"kind\":\"ip\"", "203.0.113.1 203.0.113.2 203.0.113.4 ");
    assert_objects(&high, "\"kind\":\"ip\",\"sort\":\"label\",\"down\":true", "203.0.113.1 203.0.113.2 203.0.113.4 ");
    assert_objects(&high, "\"kind\":\"ip\",\"sort\":\"author\",\"down\":true", "203.0.113.1 203.0.113.4 203.0.113.2 ");
    assert_objects(&high, "\"tlp\":1,\"sort\":\"kind\"", "203.0.113.4 http://three.example/ ");
    assert_objects(&high, "\"author\":\"c\"", "203.0.113.1 ");
    assert_objects(&high, "\"filter\":\"value = f17.example\"", "f17.example ");
    snprintf(choice, sizeof choice, "\"from_ms\":%llu", between_ms);
    assert_objects(&high, choice, "203.0.113.4 ");
    snprintf(choice, sizeof choice, "\"kind\":\"ip\",\"to_ms\":%llu", between_ms);
    assert_objects(&high, choice, "203.0.113.1 203.0.113.2 ");
    assert_objects(&low, "\"kind\":\"ip\"", "203.0.113.2 203.0.113.4 ");
    for (struct asker *each = &low; each; each = each == &low ? &high : NULL) {
        assert_int_equal(asker_do(each, "dossier objects", "{\"authors\":true,\"limit\":1}"), OK);
        assert_int_equal(times(asker_said(), "{name=c,}"), each == &high);
    }
    world_must(world, B, "recall 203.0.113.2 --reason mistaken");
    world_publish(world, C, "203.0.113.5", "green", "a");
    world_run(world, 30 * SECOND);
    assert_objects(&low, "\"kind\":\"ip\"", "203.0.113.4 203.0.113.5 ");
    assert_int_equal(asker_do(&low, "dossier objects", "{\"sort\":\"name\"}"), ERR_RANGE);
    assert_int_equal(asker_do(&low, "dossier objects", "{\"place\":\"here\"}"), ERR_RANGE);
    asker_close(&low);
    asker_close(&high);
    world_close(world);
}

#define DATED(digit, name, day, modified)                                                                                          \
    "{`type`:`report`,`id`:`report--@" digit                                                                                       \
    "`,`spec_version`:`2.1`,`created`:`2026-01-01T00:00:00Z`,`modified`:`2026-01-0" modified "T00:00:00Z`,`name`:`" name           \
    "`,`published`:`" day "T00:00:00Z`,`object_refs`:[`indicator--@f`]}"

static void dossiers_are_sorted_and_filtered_over_the_whole_store(void **unused) {
    (void)unused;
    struct world *world = world_open(3, 8);
    struct asker low, high;
    world_must(world, A, "user add low --role reader --tlp-max green");
    world_must(world, A, "user add high --role reader --tlp-max amber");
    publish(world, C, DATED("1", "delta", "2024-01-01", "1") "," DATED("2", "Alpha", "2025-06-01", "1"), "green");
    publish(world, B, DATED("3", "Bravo", "2023-01-01", "1"), "amber");
    publish(world, B, objects_event("1767600000", "talks-to"), "green");
    asker_of_user(&low, world, A, "low");
    asker_of_user(&high, world, A, "high");
    assert_subjects(&high, "\"sort\":\"name\"", "Alpha Bravo delta Egret ");
    assert_subjects(&high, "\"sort\":\"date\",\"down\":true", "Alpha Egret delta Bravo ");
    assert_subjects(&high, "\"sort\":\"author\"", "Egret Bravo Alpha delta ");
    assert_subjects(&high, "\"tlp\":3,\"down\":true", "Egret Bravo ");
    assert_subjects(&high, "\"from_ms\":1704067200000,\"to_ms\":1748736000000,\"sort\":\"name\"",
                    "delta Egret "); /* to 2025-06-01 */
    assert_subjects(&high, "\"words\":\"DEL\"", "delta ");
    assert_subjects(&high, "\"words\":\"elta\"", "");
    assert_subjects(&low, "\"tlp\":2,\"sort\":\"name\",\"down\":true", "Egret delta Alpha "); /* without its stricter attribute */
    assert_subjects(&low, "\"words\":\"bravo\"", "");
    publish(world, C, DATED("1", "Zulu", "2024-01-01", "2"), "green");
    world_must(world, C, "recall report--" UUID "2 --reason mistaken");
    world_must(world, B, "recall indicator--" UUID "7 --reason mistaken");
    world_must(world, B, "recall indicator--" UUID "6 --reason mistaken");
    world_run(world, 30 * SECOND);
    assert_subjects(&high, "\"sort\":\"name\"", "Bravo Egret Zulu ");
    assert_subjects(&high, "\"tlp\":3", "Bravo ");
    asker_close(&low);
    asker_close(&high);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(a_report_shows_its_parts),
                                       world_test(agencies_are_merged_and_recalls_take_names_away),
                                       world_test(an_event_is_a_dossier),
                                       world_test(labels_limit_names_and_leads),
                                       world_test(large_dossiers_come_whole),
                                       world_test(a_dossier_has_the_events_of_all_its_tags),
                                       world_test(an_event_keeps_its_references_names_and_tactics),
                                       world_test(the_feed_is_sorted_and_filtered_over_the_whole_store),
                                       world_test(dossiers_are_sorted_and_filtered_over_the_whole_store)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
