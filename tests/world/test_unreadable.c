/* What readers of stored objects do when pages or the index cannot be read for a while, and what reading costs. The store's
   functions for both are wrapped. Agency a reads; b publishes. */
#include "node/base/dir.h"
#include "node/base/moment.h"
#include "node/control/fetch_wire.h"
#include "node/control/requests_users.h"
#include "node/engine/holdings/objects/follow.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/parts.h"
#include "tests/world/unreadable/unreadable.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))
#define INCOMPLETE   5 /* the exit code */

/* --- a's disk --- */

static struct engine *engine_a(void) { return world_here->nodes[A].engine; }

static struct world *world_sound(size_t nodes, uint64_t seed) {
    disk.harm = NO_HARM;
    return world_open(nodes, seed);
}

static void restart(struct world *world) {
    world_stop(world, A);
    world_start(world, A);
    world_run(world, 5 * SECOND);
}

static bool said(const struct world *world, const char *text) { return strstr(world_said(world), text) != NULL; }

/* --- many indicators --- */

struct many {
    unsigned first, count;
    const char *value; /* of all; null: each has its own */
    bool versions;     /* of one indicator, a minute apart */
    const char *more;
};

static void many_publish(struct world *world, struct many many) {
    struct buf text = {0};
    char created[MOMENT_TEXT_BYTES], modified[MOMENT_TEXT_BYTES], own[32];
    moment_text(created, world->start_ms - 30 * DAY);
    buf_put_text(&text, "{\"type\":\"bundle\",\"id\":\"bundle--6b1d7c30-52e4-4a9f-8d17-000000000000\",\"objects\":[");
    for (unsigned i = 0; i < many.count; i++) {
        moment_text(modified, world->start_ms - 30 * DAY + i * MINUTE);
        snprintf(own, sizeof own, "host%u.example", many.first + i);
        buf_put_format(&text,
                       "%s{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"%s\",\"modified\":\"%s\","
                       "\"valid_from\":\"%s\",\"name\":\"edition %u.\",\"pattern_type\":\"stix\","
                       "\"pattern\":\"[domain-name:value = '%s']\"%s}",
                       i > 0 ? "," : "", said_id(many.first + (many.versions ? 0 : i)), created, modified, created, i,
                       many.value ? many.value : own, many.more ? many.more : "");
    }
    buf_put_raw(&text, "]}", 3);
    world_must(world, B, "publish %s --tlp green --to a --own-source 'our sensors'",
               world_file(world, "many.json", (char *)text.data));
    world_run(world, 5 * SECOND);
    buf_free(&text);
}

/* --- the walk --- */

static bool stands_at(uint64_t cursor) {
    struct object_view view;
    return object_view_at(engine_a(), &view, cursor) == OK && !statement_is(view.item.type);
}

/* Walks in turns, and compares each step with reading the cursors one by one. */
static void walk_check(struct walk plan) {
    const uint64_t end = plan.before != 0 ? plan.before : store_cursor_end(engine_a()->store), after = plan.after;
    const int step = plan.backwards ? -1 : 1;
    uint64_t at = plan.backwards ? end : after;
    struct object_view view;
    bool failed = false;
    for (bool going = true; going;) {
        struct walk walk = plan;
        uint64_t given[64];
        size_t count = 0;
        while (walk_next(&walk, &view)) given[count++] = view.cursor;
        failed |= walk_end(&walk) != OK;
        for (size_t i = 0; i < count; i++) {
            for (at += step; at != given[i]; at += step) assert_false(stands_at(at));
            assert_true(at > after && at < end && stands_at(at));
        }
        going = !walk.done && (plan.past_damage || !failed);
        plan.after = walk.after;
        plan.before = walk.before;
    }
    /* It ended at the end, or in front of the damage, and reported that if it lay on its way. */
    const enum harm kept = disk.harm;
    disk.harm = NO_HARM;
    if (disk.first > after && disk.first < end && stands_at(disk.first)) assert_int_equal(failed, kept != NO_HARM);
    if (failed && !plan.past_damage) {
        for (at += step; at > plan.after && plan.backwards && at >= plan.before; at += step) assert_false(stands_at(at));
        for (; !plan.backwards && at <= plan.after; at += step) assert_false(stands_at(at));
    }
    disk.harm = kept;
    for (at += step; (plan.past_damage || !failed) && at > after && at < end; at += step) assert_false(stands_at(at));
}

/* In either direction and in turns of any length, over gaps and damage, a walk gives what single reads give. */
static void walks_equal_single_reads(void **unused) {
    (void)unused;
    struct world *world = world_sound(2, 1);
    for (unsigned i = 0; i < 12; i++) many_publish(world, (struct many){100 * i + 1, .count = i % 3 == 0 ? 1 : 3 * i});
    for (unsigned i = 0; i < 12; i += i % 2 + 2) world_must(world, B, "recall %s --reason wrong", said_id(100 * i + 1));
    world_run(world, 30 * SECOND);
    const uint64_t end = store_cursor_end(engine_a()->store);
    for (int i = 0; i < 600; i++) {
        const uint64_t draw = random_u64(&world->random), after = draw & 1 ? 0 : random_u64(&world->random) % end;
        disk.harm = (enum harm)(random_u64(&world->random) % INDEX);
        disk.first = 1 + random_u64(&world->random) % end;
        disk.last = disk.first + (draw & 2 ? 0 : random_u64(&world->random) % 40);
        walk_check((struct walk){.engine = engine_a(),
                                 .depth = WALK_OBJECTS,
                                 .after = after,
                                 .before = draw & 4 ? 0 : after + 1 + random_u64(&world->random) % (end - after),
                                 .backwards = draw & 8,
                                 .past_damage = draw & 16,
                                 .items_max = 1 + random_u64(&world->random) % 64});
    }
    world_close(world);
}

/* --- readers --- */

static struct world *world_of_three_names(void) {
    struct world *world = world_sound(2, 2);
    world_must(world, A, "token add firewall --max-label green --collections all");
    said_publish(world, B, (struct said){1, .value = "early.example"});
    said_publish(world, B, (struct said){2, .value = "harmed.example"});
    said_publish(world, B, (struct said){3, .value = "late.example"});
    return world;
}

static int stdin_search(struct world *world, const char *lines, bool json) {
    char words[][WORLD_DIR_BYTES] = {"comity", "search", "--stdin", "--dir", "", "--json"};
    char *argv[] = {words[0], words[1], words[2], words[3], words[4], json ? words[5] : NULL, NULL};
    snprintf(words[4], sizeof words[4], "%s", world_dir(world, A));
    return world_command(world, json ? 6 : 5, argv, bytes_of_text(lines));
}

static void commands_check(struct world *world, enum harm how, const char *log) {
    static const struct {
        const char *line;
        bool by_index, gives_others;
    } commands[] = {{"search harmed.example", true, false},
                    {"search harmed.example --json --explain", true, false},
                    {"search example.org --below", true, false},
                    {"search 'Erika Beispiel'", true, false},
                    {"get indicator--6b1d7c30-52e4-4a9f-8d17-000000000002", true, false},
                    {"why indicator--6b1d7c30-52e4-4a9f-8d17-000000000002 b", true, false},
                    {"show harmed.example", true, false},
                    {"related harmed.example", true, false},
                    {"ledger subject harmed.example", true, false},
                    {"export rpz", false, false},
                    {"export misp", false, false},
                    {"feed --json", false, true},
                    {"match", true, true},
                    {"match --all", true, true}};
    for (size_t i = 0; i < COUNT(commands); i++) {
        if (how == INDEX && !commands[i].by_index) continue;
        const int code = world_ask(world, A, "%s %s", commands[i].line, strncmp(commands[i].line, "match", 5) == 0 ? log : "");
        const bool others = said(world, "early.example") && said(world, "late.example");
        if (code != (how == NO_HARM ? code & 1 : INCOMPLETE) || (commands[i].gives_others && how != INDEX && !others))
            fail_msg("harm %d: '%s' ends with %d: %s%s", how, commands[i].line, code, world_said(world), world_blamed(world));
    }
}

/* No command says "none" for what it could not read, and what it could read is given. */
static void commands_say_what_they_missed(void **unused) {
    (void)unused;
    struct world *world = world_of_three_names();
    char log[2 * WORLD_DIR_BYTES];
    snprintf(log, sizeof log, "%s", world_file(world, "log", "ask early.example\nask harmed.example\nask late.example\n"));
    for (enum harm how = PAGE_SEAL; how < HARM_END; how++) {
        harm(how, "harmed.example");
        if (how == PAGE_BLOCK) restart(world);
        commands_check(world, how, log);
        assert_int_equal(stdin_search(world, "early.example\nharmed.example\nnone.example\nlate.example\n", false), INCOMPLETE);
        if (how != INDEX)
            assert_string_equal(world_said(world), "early.example\t1\nharmed.example\t?\nnone.example\t0\nlate.example\t1\n");
        assert_int_equal(stdin_search(world, "harmed.example\n", true), INCOMPLETE);
        assert_string_equal(world_said(world), "{\"value\":\"harmed.example\",\"incomplete\":true}\n");
        if (how != INDEX) assert_true(world_finds(world, A, "late.example"));
        mend(world);
        commands_check(world, NO_HARM, log);
        assert_true(world_finds(world, A, "harmed.example"));
    }
    world_close(world);
}

static enum err record_count(void *count, const struct page_record *record) {
    (void)record;
    ++*(size_t *)count;
    return OK;
}

static bool fails(struct asker *asker, const struct link_question *question) {
    (void)asker_text(asker, question->type, question->schema, question->record);
    return asker->err == ERR_CORRUPT;
}

/* A consumer's position never passes what it was not given. */
static void positions_wait_in_front_of_damage(void **unused) {
    (void)unused;
    struct world *world = world_of_three_names();
    struct ask_page page = {
        .labels = FETCH_LABELS_ALL, .versions = CONTROL_VERSION_LAST, .limit = 100, .exit = POLICY_TAXII, .scope.any = true};
    struct fetch_question take = {.labels = FETCH_LABELS_ALL, .exit = POLICY_LOCAL, .scope.any = true};
    struct told_page_end page_end;
    struct fetch_end take_end;
    struct principal login;
    struct asker asker;
    size_t paged = 0, taken = 0;
    const struct link_question page_asked = *QUESTION_OF(PAGE, ask_page, &page, .part = link_page, TOLD(told_page_end, &page_end),
                                                         .context = &(struct link_records){record_count, &paged});
    const struct link_question take_asked = *QUESTION_OF(TAKE, fetch_question, &take, .part = link_page, TOLD(fetch_end, &take_end),
                                                         .context = &(struct link_records){record_count, &taken});
    principal_of_login(&login, 0);
    harm(PAGE_SEAL, "harmed.example");
    restart(world);
    asker_of_principal(&asker, world, A, &login);
    asker_exchange(&asker, &page_asked);
    for (int i = 0; i < 3 && taken == 0; i++, take.at = take_end.at) asker_exchange(&asker, &take_asked);
    assert_true(paged == 1 && page_end.more && taken == 1 && take_end.more);
    page.after = page_end.after;
    assert_true(fails(&asker, &page_asked) && fails(&asker, &take_asked));
    mend(world);
    asker_exchange(&asker, &page_asked);
    asker_exchange(&asker, &take_asked);
    assert_true(paged == 3 && !page_end.more && taken == 3 && !take_end.more);
    asker_close(&asker);
    world_close(world);
}

/* Neither a report nor the benign verdict that cancels one can drop out of a firewall's list. */
static void lists_are_whole_or_an_error(void **unused) {
    static struct blocker blocker;
    (void)unused;
    struct world *world = world_of_three_names();
    struct asker token;
    char folder[2 * WORLD_DIR_BYTES];
    snprintf(folder, sizeof folder, "%s-feed", world_dir(world, A));
    said_publish(world, A, (struct said){4, "late.example", .more = SAID_BENIGN});
    for (int i = 0; i < 2; i++) {
        harm(i ? PAGE_BLOCK : PAGE_SEAL, i ? "harmed.example" : "late.example");
        restart(world);
        asker_of_token(&token, world, A, "firewall");
        assert_true(fails(&token, QUESTION(BLOCKLIST, ask_blocklist, 0)));
        assert_int_equal(world_ask(world, A, "export misp-feed --out %s", folder), INCOMPLETE);
        assert_int_equal(world_ask(world, A, "export list --out %s.txt", folder), INCOMPLETE);
        assert_int_equal(world_ask(world, A, "search late.example"), i ? 0 : INCOMPLETE);
        assert_false(said(world, "may block    yes"));
        mend(world);
        blocker_follow(&blocker, &token);
        assert_true(blocker.count == 2 && blocker_has(&blocker, "harmed.example") && !blocker_has(&blocker, "late.example"));
        asker_close(&token);
    }
    assert_int_equal(world_ask(world, A, "export misp-feed --out %s", folder), 0);
    world_close(world);
}

/* --- followers --- */

/* A sum over the values of a MISP feed. Each number makes another filter, and so another catalogue, for the same objects. */
static unsigned feed_sum(struct world *world, int number) {
    char folder[2 * WORLD_DIR_BYTES];
    struct buf hashes = {0};
    unsigned sum = 0;
    snprintf(folder, sizeof folder, "%s-feed%d", world_dir(world, A), number);
    world_must(world, A, "export misp-feed --out %s --filter 'value != none%d.example'", folder, number);
    assert_int_equal(dir_read(&hashes, folder, "hashes.csv", 1 << 20), OK);
    for (size_t i = 0; i + 4 < hashes.size; i++)
        if (i == 0 || hashes.data[i - 1] == '\n') sum += get_be32(hashes.data + i);
    buf_free(&hashes);
    return sum;
}

/* What the tallies, the meetings, the lists of blocked values and a MISP catalogue say. */
static void derived_put(struct world *world, struct buf *out, int catalogue) {
    static const char *const lines[] = {"today --json", "export list"};
    static struct blocker blocker;
    struct asker token;
    buf_clear(out);
    for (size_t i = 0; i < COUNT(lines); i++) {
        const char *text = world_must(world, A, "%s", lines[i]);
        for (const char *end; (end = strchr(text, '\n')) != NULL; text = end + 1)
            if (text[0] != '#') buf_put_raw(out, text, (size_t)(end - text));
    }
    const char *meetings = strstr(world_must(world, A, "case show K-1 --json"), "\"meeting_count\"");
    assert_non_null(meetings);
    buf_put_format(out, " %.*s %u ", (int)strcspn(meetings, ","), meetings, feed_sum(world, catalogue));
    asker_of_token(&token, world, A, "firewall");
    blocker.told.position = 0;
    blocker_follow(&blocker, &token);
    asker_close(&token);
    buf_put_format(out, "%llu%c", (unsigned long long)blocker.told.position, 0);
}

static void random_step(struct world *world) {
    const uint64_t draw = random_u64(&world->random);
    const unsigned id = 1 + (unsigned)(draw >> 8) % 6;
    char value[32];
    snprintf(value, sizeof value, "name%u.example", (unsigned)(draw >> 40) % 6);
    switch (draw % 8) {
    case 0: (void)world_ask(world, B, "recall %s --reason wrong", said_id(id)); break;
    case 1: said_publish(world, A, (struct said){10 + id, value, .more = SAID_BENIGN}); break;
    case 2: said_publish(world, C, (struct said){20 + id, value, .how = "--tlp green --to b"}); break;
    case 3: (void)world_ask(world, B, "share %s --to a", said_id(20 + id)); break;
    case 4: said_publish(world, C, (struct said){30 + id, value, .how = "--tlp green --to group:nightfall"}); break;
    default: said_publish(world, B, (struct said){id, .value = value});
    }
    world_run(world, 3 * SECOND);
}

/* After a random history, in which new pages could not be read for a while, what followed the store equals what a restart builds
   from nothing. */
static void followers_equal_new_ones(void **unused) {
    (void)unused;
    struct world *world = world_sound(3, 3);
    struct buf followed = {0}, built = {0};
    world_must(world, A, "token add firewall --max-label green --collections all");
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall c");
    world_must(world, A, "case open K-1 --tlp clear");
    for (int i = 0; i < 6; i += 2) world_must(world, A, "case add K-1 --value name%d.example", i);
    world_run(world, 30 * SECOND);
    derived_put(world, &followed, 0);
    for (int round = 0; round < 6; round++) {
        for (int i = 0; i < 12; i++) {
            if (i == 6) disk.first = store_cursor_end(engine_a()->store);
            disk.last = UINT64_MAX;
            disk.harm = i >= 6 && i < 9 ? (enum harm)(round % INDEX) : NO_HARM;
            random_step(world);
        }
        mend(world);
        derived_put(world, &followed, 0);
        restart(world);
        derived_put(world, &built, 1 + round);
        assert_string_equal((char *)followed.data, (char *)built.data);
    }
    buf_free(&followed);
    buf_free(&built);
    world_close(world);
}

/* A sibling has ordered the recall, and the node that published the object cannot read its page. */
static void recall_is_not_complete(void **unused) {
    (void)unused;
    struct world *world = world_sound(2, 5);
    const size_t sibling = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, sibling);
    world_run(world, MINUTE);
    said_publish(world, A, (struct said){1, "wrong.example", .how = "--tlp green --to b"});
    world_run(world, MINUTE);
    harm(PAGE_IO, "wrong.example");
    world_must(world, sibling, "recall %s --reason wrong", said_id(1));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "wrong.example"));
    assert_non_null(strstr(world_must(world, A, "recall status --json"), "\"complete\":false"));
    mend(world);
    world_run(world, 20 * MINUTE);
    assert_false(world_finds(world, B, "wrong.example"));
    assert_non_null(strstr(world_must(world, A, "recall status --json"), "\"complete\":true"));
    world_close(world);
}

/* An indicator that could not be read when it came is compared with the logs later, also after a restart. */
static void seen_here_catches_up(void **unused) {
    (void)unused;
    struct world *world = world_sound(2, 4);
    world_must(world, A, "observed start --purpose 'find break-ins' --days 30");
    assert_int_equal(world_ask(world, A, "match --remember %s", world_file(world, "log", "ask one.example\nask two.example\n")), 1);
    world_run(world, 10 * MINUTE);
    disk.first = store_cursor_end(engine_a()->store);
    disk.last = UINT64_MAX;
    disk.harm = PAGE_SEAL;
    said_publish(world, B, (struct said){1, .value = "one.example"});
    disk.last = store_cursor_end(engine_a()->store) - 1;
    said_publish(world, B, (struct said){2, .value = "two.example"});
    world_run(world, 2 * MINUTE);
    restart(world);
    world_must(world, A, "matter --kind seen");
    assert_true(said(world, "two.example") && !said(world, "one.example"));
    mend(world);
    assert_non_null(strstr(world_must(world, A, "matter --kind seen"), "one.example"));
    world_close(world);
}

/* b's object goes through c and a to d. c takes its share back while a cannot look up its own. */
static void a_share_ends_with_its_source(void **unused) {
    (void)unused;
    struct world *world = world_sound(4, 9);
    char id[64];
    world_publish(world, B, "evil.example", "green", "c");
    world_run(world, 5 * SECOND);
    (void)snprintf(id, sizeof id, "%s", world_id(world, C, "evil.example"));
    world_must(world, C, "share %s --to a", id);
    world_run(world, 5 * SECOND);
    world_must(world, A, "share %s --to d", id);
    world_run(world, 5 * SECOND);
    assert_true(world_finds(world, D, "evil.example"));
    disk.harm = INDEX;
    world_must(world, C, "ledger erase evil.example --reason order");
    world_run(world, 10 * SECOND);
    mend(world);
    assert_false(world_finds(world, A, "evil.example"));
    assert_false(world_finds(world, D, "evil.example"));
    world_close(world);
}

/* --- crowds --- */

static size_t lines_said(const struct world *world) {
    size_t count = 0;
    for (const char *at = world_said(world); (at = strchr(at, '\n')) != NULL; at++) count++;
    return count;
}

/* Returns the work of reading `count` versions of one indicator, and as many revoked indicators of one value. */
static uint64_t crowd_work(unsigned count) {
    struct world *world = world_sound(2, 5);
    char newest[32];
    snprintf(newest, sizeof newest, "edition %u.", count - 1);
    many_publish(world, (struct many){1, count, "often.example", .versions = true});
    many_publish(world, (struct many){2, count, "crowded.example", .more = SAID_REVOKED});
    disk.work = 0;
    assert_non_null(strstr(world_must(world, A, "search often.example --json"), newest));
    assert_non_null(strstr(world_must(world, A, "get %s", said_id(1)), newest));
    assert_non_null(strstr(world_must(world, A, "show often.example --json"), "\"events_cut\":true"));
    world_must(world, A, "why %s b", said_id(1));
    world_must(world, A, "search crowded.example --json");
    assert_int_equal(lines_said(world), count);
    world_must(world, A, "feed --json");
    assert_int_equal(lines_said(world), count + 1);
    world_must(world, A, "export misp-feed --out %s-feed", world_dir(world, A));
    world_close(world);
    return disk.work;
}

/* Returns the work of exporting one agency's `count` reports of a value, where the policy wants two sources. */
static uint64_t lone_source_work(unsigned count) {
    struct world *world = world_sound(3, 6);
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", bytes_of_text("version: 1\nmin_sources: 2\n"), 0600), OK);
    world_must(world, A, "reload");
    many_publish(world, (struct many){1, count, .value = "crowded.example"});
    disk.work = 0;
    assert_null(strstr(world_must(world, A, "export list"), "crowded.example"));
    const uint64_t work = disk.work;
    said_publish(world, C, (struct said){9999, .value = "crowded.example"});
    assert_non_null(strstr(world_must(world, A, "export list"), "crowded.example"));
    world_close(world);
    return work;
}

/* Returns the work of the MISP feed after a new version of a report with `count` members. */
static uint64_t report_work(unsigned count) {
    struct world *world = world_sound(2, 7);
    struct buf text = {0};
    many_publish(world, (struct many){1, .count = count});
    for (int version = 1; version <= 2; version++) {
        buf_clear(&text);
        buf_put_format(&text,
                       "{\"type\":\"report\",\"spec_version\":\"2.1\",\"id\":\"report--6b1d7c30-52e4-4a9f-8d17-000000000000\","
                       "\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"2020-01-0%dT00:00:00.000Z\",\"name\":\"Wave %d\","
                       "\"published\":\"2020-01-01T00:00:00Z\",\"object_refs\":[",
                       version, version);
        for (unsigned i = 1; i <= count; i++) buf_put_format(&text, "\"%s\"%s", said_id(i), i < count ? "," : "]}");
        buf_put_u8(&text, 0);
        world_must(world, B, "publish %s --tlp green --to a", world_file(world, "report.json", (char *)text.data));
        world_run(world, 5 * SECOND);
        disk.work = 0;
        world_must(world, A, "export misp-feed --out %s-feed", world_dir(world, A));
    }
    buf_free(&text);
    world_close(world);
    return disk.work;
}

/* The newest version is found at any count, and four times the objects cost at most six times the work. */
static void crowds_cost_linear_work(void **unused) {
    uint64_t (*const works[])(unsigned count) = {crowd_work, lone_source_work, report_work};
    (void)unused;
    for (size_t i = 0; i < COUNT(works); i++) {
        const uint64_t few = works[i](400), many = works[i](1600);
        if (many > 6 * few) fail_msg("work %zu grows from %llu to %llu", i, (unsigned long long)few, (unsigned long long)many);
    }
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(walks_equal_single_reads),
                                       world_test(commands_say_what_they_missed),
                                       world_test(positions_wait_in_front_of_damage),
                                       world_test(lists_are_whole_or_an_error),
                                       world_test(followers_equal_new_ones),
                                       world_test(seen_here_catches_up),
                                       world_test(a_share_ends_with_its_source),
                                       world_test(crowds_cost_linear_work),
                                       world_test(recall_is_not_complete),
                                       world_test(parcels_go_past_damage)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
