/* Matters about what partners send and ask. */
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"
#include "tests/world/helpers/talking.h"
#include "tests/world/remedies/remedies.h"

#define ANNA     PERSON_ID(1)
#define PERSONAL "--tlp amber --to b --personal " GROUNDS
#define WHY      "--purpose investigation --legal-basis 'order 7'"

static const char *anna(struct world *world) { return police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ""); }

static struct talk_id made(struct world *world, size_t node, const char *line) {
    const struct talk_id id = talk_id_in(world_must(world, node, "%s --json", line), "id");
    world_run(world, TALK_SETTLE);
    return id;
}

struct world *story_alerts(void) {
    struct world *world = world_open(2, 1);
    step(world, A, "alert send --kind warning --tlp amber --to b --text 'Mind the gap'");
    closes(world, B, "alert.unseen");
    step(world, A, "alert send --kind warning --urgent --tlp amber --to b --text 'Now'");
    closes(world, B, "alert.urgent");
    step(world, A, "alert send --kind wanted --about " ANNA " --text 'Has left' " PERSONAL);
    waits(world, A, "alert.without-record", "Has left", "publish the record");
    step(world, A, "publish %s " PERSONAL, anna(world));
    step(world, A, "request send --to b --kind context --about asked.example");
    step(world, B, "trust suspend a");
    closes(world, B, "alert.shunned");
    waits(world, B, "request.shunned", "asked.example", "owed no answer");
    step(world, B, "trust resume a");
    return world;
}

static struct talk_id task_set(struct world *world, const char *how) {
    struct talk_id id;
    assert_int_equal(sscanf(strstr(world_must(world, A, "group task heath --deadline 1h %s", how), "Task "), "Task %51s", id.text),
                     1);
    world_run(world, TALK_SETTLE);
    return id;
}

struct world *story_tasks(void) {
    struct world *world = world_open(2, 2);
    step(world, A, "group create heath");
    step(world, A, "group add heath b");
    const struct talk_id hotel = task_set(world, "--text 'Watch the hotel' --for b");
    const struct talk_id port = task_set(world, "--text 'Watch the port'");
    shows(world, B, "alert.task", "Watch the hotel");
    world_sleep(world, 2 * HOUR);
    waits(world, A, "task.overdue", "Watch the hotel", "group done");
    waits(world, A, "task.overdue.any", "Watch the port", "group done");
    waits(world, B, "task.overdue.own", "Watch the hotel", "group done");
    step(world, B, "group done heath %s", hotel.text);
    step(world, A, "recall %s --reason 'not needed'", port.text);
    return world;
}

struct world *story_requests(void) {
    struct world *world = world_open(2, 3);
    const struct talk_id late = made(world, A, "request send --to b --kind context --about asked.example --tlp red --deadline 1h");
    world_sleep(world, 2 * HOUR);
    waits(world, A, "request.unanswered", late.text, "has not answered");
    remedy_fill("FILE", world_file(world, "answer.txt", "198.51.100.7\n"));
    closes(world, B, "request.about");
    settled(world);
    world_stop(world, B);
    const struct talk_id lost = made(world, A, "request send --to b --kind context --text 'Who knows?' --deadline 1h");
    world_sleep(world, 2 * HOUR);
    waits(world, A, "request.unreceived", lost.text, "has not received");
    world_start(world, B);
    remedy_fill("FILE", world_file(world, "answer.txt", "198.51.100.8\n"));
    closes(world, B, "request.asked");
    return world;
}

struct world *story_preservation(void) {
    struct world *world = world_open(2, 4);
    police_policy(world, A, "own: {police: yes}\nagencies: {b: {police: yes}}\n");
    police_policy(world, B, "own: {police: yes}\nagencies: {a: {police: yes}}\n");
    const struct talk_id kept = made(world, A, "request send --to b --kind preservation --about 198.51.100.77 --text Fraud " WHY);
    closes(world, B, "request.about");
    world_sleep(world, 50 * DAY);
    waits(world, A, "request.preserve.ends", kept.text, "request extend");
    step(world, A, "request extend %s --by 60d --reason 'the court is slow'", kept.text);
    closes(world, B, "request.preserve.longer");
    settled(world);
    step(world, A, "request cancel %s", kept.text);
    closes(world, B, "hold.over");

    const struct talk_id brief = made(world, A, "request send --to b --kind subscriber --about x.example --retain-until 40d " WHY);
    step(world, B, "request extend %s --by 60d --reason slow", brief.text);
    waits(world, A, "request.cut-short", brief.text, "takes a new request");
    step(world, A, "request cancel %s", brief.text);
    return world;
}

struct world *story_permissions(void) {
    struct world *world = world_open(3, 5);
    world_publish(world, A, "evil.example", "amber", "b");
    const struct talk_id report = talk_report(world, "--tlp amber --to b");
    step(world, A, "publish %s --handling H2 " PERSONAL, anna(world));
    step(world, B, "permission ask evil.example --to c");
    step(world, B, "permission ask %s --whole --to c", report.text);
    step(world, B, "permission ask " ANNA " --to c");
    closes(world, A, "permission.asked");
    world_refused(world, B, "", "share " ANNA " --to c");
    closes(world, A, "permission.whole");
    closes(world, A, "permission.coded");
    world_must(world, B, "share evil.example --to c");
    world_must(world, B, "share %s --whole --to c", report.text);
    world_must(world, B, "share " ANNA " --to c");
    return world;
}

static void version_publish(struct world *world, char year, const char *label) {
    char text[1000];
    snprintf(text, sizeof text, "%s", police_read(police_person(world, PERSON_ID(2), "Bert Beispiel", "", "")));
    strstr(text, "\"modified\":\"2020")[15] = year;
    step(world, A, "publish %s --tlp %s --to b", world_file(world, "version.json", text), label);
}

struct world *story_corrections(void) {
    struct world *world = world_open(3, 6);
    step(world, A, "publish %s " PERSONAL, anna(world));
    step(world, A, "alert send --kind wanted --about 'Anna Beispiel 1980-03-04' --text 'Has left' " PERSONAL);
    world_must(world, A, "correct " ANNA " --set x_date_of_birth=1984-10-02 --reason 'a slip' --json");
    const char *mend = police_string(world, "command") + strlen("comity ");
    waits(world, A, "correction.left", "Has left", "correct it too");
    step(world, A, "%s", mend);
    closes(world, B, "correction.personal");
    settled(world);

    version_publish(world, '0', "green");
    step(world, B, "share " PERSON_ID(2) " --to c");
    version_publish(world, '1', "green");
    closes(world, B, "correction.changed");
    version_publish(world, '2', "green");
    step(world, A, "correct " PERSON_ID(2) " --set description=Moved --reason 'a slip'");
    closes(world, B, "correction.recalled");
    assert_says(world, C, "get " PERSON_ID(2), "Moved");
    return world;
}

struct world *story_late_correction(void) {
    struct world *world = world_open(3, 13);
    const size_t second = police_sibling(world, B);
    version_publish(world, '0', "green");
    step(world, B, "share " PERSON_ID(2) " --to c");
    world_stop(world, B);
    version_publish(world, '1', "amber");
    step(world, A, "correct " PERSON_ID(2) " --set description=Moved --reason 'a slip'");
    waits(world, second, "correction.waits", "", "until the node that passed it on is back");
    world_start(world, B);
    return world;
}

struct world *story_objections(void) {
    struct world *world = members_founded(3, C, 7);
    step(world, B, "group profile net --domains ours.example");
    world_publish(world, A, "ours.example", "amber", "group:net");
    world_publish(world, A, "plain.example", "amber", "group:net");
    const struct talk_id report = talk_report(world, "--tlp amber --to group:net");
    step(world, B, "sighting ours.example --false-positive");
    step(world, C, "objection add plain.example --text Harmless");
    closes(world, A, "objection.claimed");
    assert_true(!world_finds(world, C, "ours.example") && world_finds(world, C, "plain.example"));
    closes(world, A, "objection.one");
    step(world, B, "sighting typo.example --false-positive");
    step(world, C, "sighting sound.example --false-positive");
    waits(world, A, "objection.more", "typo.example", "objection decline");
    step(world, B, "group profile net --domains typo.example");
    waits(world, A, "objection.claimed.more", "sound.example", "objection accept");
    step(world, A, "objection decline %s --reason 'Seen twice'", report.text);
    world_publish(world, A, "last.example", "amber", "group:net");
    world_run(world, TALK_SETTLE);
    step(world, C, "objection add last.example --text Harmless");
    step(world, A, "group remove net c");
    waits(world, A, "objection.former", "no longer a member", "objection decline");
    step(world, A, "objection decline last.example --reason 'Seen again'");
    return world;
}

static void claims_accept(struct world *world) {
    step(world, A, "notify review net --accept %s", talk_id_in(world_must(world, A, "notify review net --json"), "code").text);
}

struct world *story_findings(void) {
    struct world *world = members_founded(2, B, 8);
    step(world, A, "notify load net %s", world_file(world, "routes.csv", "10.1.0.0/16,b\n"));
    step(world, B, "group profile net --networks 192.0.2.0/24");
    claims_accept(world);
    step(world, B, "group profile net --networks 192.0.2.0/24,198.51.100.0/24");
    waits(world, A, "routing.claims", "198.51.100.0/24", "--accept");
    claims_accept(world);
    step(world, A, "notify %s --to group:net --type infected-system",
         world_file(world, "report.csv", "timestamp,ip\n2026-03-01T04:05:06Z,10.1.0.7\n"));
    shows(world, B, "findings.open", "10.1.0.7");
    return world;
}

struct world *story_cases(void) {
    struct world *world = world_open(2, 9);
    step(world, A, "case open K-1 --retain-until 20d");
    waits(world, A, "case.ends", "K-1", "--retain-until");
    step(world, A, "case open K-1 --retain-until 200d");
    step(world, A, "case add K-1 --value one.example --value two.example --value three.example");
    world_publish(world, B, "one.example", "green", "a");
    closes(world, A, "case.met.one");
    world_publish(world, B, "two.example\nthree.example", "green", "a");
    closes(world, A, "case.met");

    step(world, A, "observed start --purpose 'find break-ins' --days 30");
    (void)world_ask(world, A, "match --remember %s", world_file(world, "log", "GET often.example\n"));
    world_sleep(world, DAY);
    (void)world_ask(world, A, "match --remember %s", world_file(world, "log", "GET often.example\nGET early.example\n"));
    world_run(world, TALK_SETTLE);
    world_publish(world, B, "early.example\noften.example", "green", "a");
    shows(world, A, "seen.day", "early.example");
    shows(world, A, "seen.days", "often.example");
    return world;
}

struct world *story_hits(void) {
    struct world *world = world_open(2, 10);
    police_policy(world, A, "agencies: {b: {hit_no_hit: yes}}\n");
    police_policy(world, B, "agencies: {a: {hit_no_hit: yes}}\n");
    (void)treaty(world, "Police", "hit_no_hit: {kinds: [person, domain], uses: [questions, deconfliction]}");
    closes(world, B, "agreement.to-sign");
    for (size_t node = A; node <= B; node++) {
        step(world, node, "case open lark " GROUNDS);
        step(world, node, "case add lark --value 'Ivo Primer 1980-0%zu-04'", node + 1);
        step(world, node, "hit deconflict lark --to %c", node == A ? 'b' : 'a');
    }
    shows(world, A, "hit.perhaps", "Primer");
    for (size_t node = A; node <= B; node++) step(world, node, "case add lark --value listed.example");
    shows(world, A, "hit.found", "listed.example");
    step(world, B, "case add lark --value 'Anna Beispiel'");
    shows(world, B, "hit.keyless", "Anna Beispiel");
    step(world, B, "case add lark --value informer.example --police-data");
    shows(world, B, "hit.refused", "lark");

    char addresses[50 * 12] = "";
    for (unsigned i = 0; i < 50; i++) (void)snprintf(addresses + strlen(addresses), 12, "45.60.%u.9 ", i);
    step(world, A, "group create asked");
    step(world, A, "group add asked b");
    step(world, A, "hit offer --to group:asked");
    for (size_t day = 0; day < 3; day++) {
        world_sleep(world, DAY);
        for (size_t part = 0; part < 4; part++) (void)world_ask(world, B, "search '%s' --ask group:asked", addresses);
    }
    shows(world, A, "hit.guessing", "address");
    return world;
}

struct world *story_police_data(void) {
    struct world *world = world_open(2, 11);
    police_policy(world, A, "agencies: {b: {police: yes}}\n");
    step(world, A, "request send --to b --kind subscriber --about 203.0.113.45 --text 'Who?' " WHY);
    waits(world, A, "police.hidden", "police", "own: {police: yes}");
    waits(world, B, "police.hidden.request", "police", "own: {police: yes}");
    for (size_t node = A; node <= B; node++) police_policy(world, node, "own: {police: yes}\n");
    return world;
}

struct world *story_quarantine(void) {
    struct world *world = world_open(2, 12);
    world_publish(world, B,
                  "google.com\nfacebook.com\nyoutube.com\ninstagram.com\ntwitter.com\nlinkedin.com\napple.com\n"
                  "googletagmanager.com\nmicrosoft.com\ngithub.com\nwikipedia.org\nplay.google.com\nyoutu.be\n"
                  "apps.apple.com\nx.com\ngoo.gl\nen.wikipedia.org\nwa.me\nmaps.google.com\npinterest.com\nevil.example",
                  "green", "all");
    closes(world, A, "held.errors");
    assert_says(world, A, "export list", "evil.example");

    assert_int_equal(dir_make(file_in(world, A, "lists")), OK);
    assert_int_equal(dir_make(file_in(world, A, "lists/doubtful")), OK);
    file_put(world, A, "lists/doubtful/list.json",
             "{\"name\":\"doubtful\",\"version\":1,\"type\":\"hostname\",\"list\":[\"popular.example\"],"
             "\"matching_attributes\":[\"domain\"]}");
    char policy[400];
    snprintf(policy, sizeof policy, "never_block: {warninglists: %s, flag: all}\n", file_in(world, A, "lists"));
    police_policy(world, A, policy);
    step(world, A, "never-block reload");
    world_publish(world, B, "popular.example", "green", "a");
    closes(world, A, "held.flagged");
    world_publish(world, B, "26.64.0.0/11", "green", "a");
    closes(world, A, "held.wide");
    step(world, A, "group create ports");
    step(world, A, "group profile ports --domains harbour.example");
    world_publish(world, B, "mail.harbour.example", "green", "a");
    closes(world, A, "held.profile");
    step(world, A, "trust suspend b");
    world_publish(world, B, "meanwhile.example", "green", "a");
    closes(world, A, "held.suspended");
    step(world, A, "trust resume b");

    file_put(world, A, "never-block.txt", "not a value at all\n");
    file_put(world, A, "never-block.skipped", "never-block.txt:1"); /* as `comity run` notes it */
    restart(world, A);
    remedy_exits(3);
    waits(world, A, "never-block.skipped", "never-block.txt", "until you correct it");
    file_put(world, A, "never-block.txt", "ministry.example\n");
    step(world, A, "never-block reload");

    file_put(world, A, "never-block.made", "damaged");
    restart(world, A);
    closes(world, A, "never-block.front-ends");
    return world;
}

struct world *story_surge(void) {
    struct world *world = world_open(2, 14);
    for (unsigned day = 0; day < 4; day++) {
        struct buf values = {0};
        for (unsigned i = 0; i < (day < 3 ? 101 : 1100); i++) buf_put_format(&values, "host%u.day%u.example\n", i, day);
        buf_put_u8(&values, 0);
        world_publish(world, B, (const char *)values.data, "green", "a");
        buf_free(&values);
        world_run(world, MINUTE);
        world_sleep(world, 3 * DAY);
    }
    assert_silent(world, A, "export list", "host1099.day3.example");
    closes(world, A, "held.jump");
    assert_says(world, A, "export list", "host1099.day3.example");
    return world;
}
