/* A walk with a plan gives the same objects as a plain one, for every reader: before the index is made, with it, and after a recall
   has taken parts of it away. Objects and questions are drawn from a seed. */
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/own_records/case_keys.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/serving/query/words.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/within.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SEED      20261
#define FILE_SIZE 3000 /* six files fill one stretch, and enough of the next for an index in memory */
#define RARE      40   /* the objects that stand out have numbers below this one */

static uint64_t dice;
static unsigned draw(unsigned below) {
    dice = dice * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(dice >> 33) % below;
}

/* --- objects --- */

static void pattern_put(struct buf *out, unsigned rare) {
    switch (draw(8)) {
    case 0: buf_put_format(out, "[ipv4-addr:value = '45.%u.%u.%u']", rare, draw(3), draw(200)); break;
    case 1: buf_put_format(out, "[ipv4-addr:value = '45.%u.0.0/%u']", rare, 16 + draw(12)); break;
    case 2: buf_put_format(out, "[ipv6-addr:value = '2a0b:%x:%x::%x']", rare, draw(3), 1 + draw(200)); break;
    case 3: buf_put_format(out, "[ipv6-addr:value = '2a0b:%x::/%u']", rare, 32 + draw(40)); break;
    case 4: buf_put_format(out, "[domain-name:value = 'zone%u.test']", rare); break;
    case 5: buf_put_format(out, "[domain-name:value = 'h%u.in.zone%u.test']", draw(3), rare); break;
    case 6: buf_put_format(out, "[url:value = 'https://h%u.in.zone%u.test:8443/p#f']", draw(3), rare); break;
    default: buf_put_format(out, "[email-addr:value = 'Post%u@mail.test']", rare);
    }
}

static void object_put(struct buf *out, unsigned number) {
    static const char *const tags[] = {"Wave-", "kit:name=\\\"Gr\\u00fcn\\\" ", "a\\\\n", "Grün "};
    const unsigned rare = draw(60) == 0 ? draw(RARE) : RARE, shape = rare < RARE ? draw(6) : 5;
    char type[16] = "indicator";
    if (shape == 0) snprintf(type, sizeof type, "x-sort%u", rare % 4);
    buf_put_format(out, "{\"type\":\"%s\",\"spec_version\":\"2.1\",\"id\":\"%s--%08x-44ea-4bcd-bbf3-%012u\",", type, type,
                   rare < RARE ? 0xabc00000 + rare : number * 2654435761u, number);
    buf_put_format(out, "\"created\":\"2024-01-01T00:00:00Z\",\"modified\":\"2024-%02u-01T00:00:00Z\",", rare < 11 ? 2 + rare : 1);
    if (rare < RARE)
        buf_put_format(out, "\"name\":\"Operation Quokka%u\",\"description\":\"%s\",\"labels\":[\"%s%u\"],", rare,
                       rare % 8 == 0 ? "Ask Vasile Dumitrescu" : "plain", tags[draw(4)], rare);
    buf_put_text(out, "\"valid_from\":\"2024-01-01T00:00:00Z\",\"pattern_type\":\"stix\",\"pattern\":\"");
    if (rare < RARE) pattern_put(out, rare);
    if (rare == RARE) buf_put_format(out, "[domain-name:value = 'n%u.bulk.test']", number);
    buf_put_text(out, "\"}\n");
}

static void fill(struct world *world) {
    static const char *const labels[] = {"green", "amber", "red"};
    struct buf text = {0};
    for (unsigned file = 0; file < 6; file++) {
        buf_clear(&text);
        for (unsigned i = 0; i < FILE_SIZE; i++) object_put(&text, file * FILE_SIZE + i);
        buf_put_u8(&text, 0);
        world_must(world, file % 2 ? A : B, "publish %s --tlp %s --to %s --own-source lab",
                   world_file(world, "many.json", (const char *)text.data), labels[file / 2], file % 2 ? "b" : "a");
        world_run(world, SECOND);
    }
    buf_free(&text);
}

/* --- questions --- */

static void test_put(struct buf *out) {
    const unsigned rare = draw(RARE);
    switch (draw(23)) {
    case 0: buf_put_format(out, "value = 45.%u.0.0/%u", rare, 16 + draw(17)); break;
    case 1: buf_put_format(out, "value = 45.%u.0.%u", rare, draw(9)); break;
    case 2: buf_put_format(out, "value = 45.0.0.0/%u", 8 + draw(8)); break;
    case 3: buf_put_format(out, "value = 2a0b:%x::/%u", rare, 32 + draw(97)); break;
    case 4: buf_put_format(out, "value = *.%szone%u.test", draw(2) ? "in." : "", rare); break;
    case 5: buf_put_format(out, "value = zone%u.test, \"https://h1.in.zone%u.test:8443/p#f\"", rare, draw(RARE)); break;
    case 6: buf_put_format(out, "value = post%u@mail.test", rare); break;
    case 7: buf_put_format(out, "tag = WAVE-%u, \"Grün %u\"", rare, draw(RARE)); break;
    case 8: buf_put_format(out, "tag = \"kit:name=\\\"Grün\\\" %u\"", rare); break;
    case 9: buf_put_format(out, "tag = \"a\\\\n%u\"", rare); break;
    case 10: buf_put_format(out, "name = \"operation quokka%u\"", rare); break;
    case 11: buf_put_format(out, "type = X-Sort%u", draw(5)); break;
    case 12: buf_put_format(out, "kind = %s", (const char *[]){"ip", "url", "email"}[draw(3)]); break;
    case 13: buf_put_format(out, "modified >= 2024-%02u-01", 2 + draw(11)); break;
    case 14: buf_put_format(out, "after = 2024-%02u-01", 2 + draw(11)); break;
    case 15: buf_put_format(out, "value != *.bulk.test"); break;
    case 16: buf_put_format(out, "not type = indicator"); break;
    case 17: buf_put_format(out, "arrived > 2024-01-01 and value = 44.0.0.0/7"); break;
    case 18:
    case 20:
    case 21:
        buf_put_format(out, "within = zone%u.test", rare);
        for (unsigned i = 0; i < 9; i++) buf_put_format(out, ", h%u.in.zone%u.test", draw(3), draw(RARE));
        break;
    case 19: buf_put_format(out, "within = 45.%u.0.0/%u", rare, 16 + draw(10)); break;
    default: {
        const unsigned number = draw(6 * FILE_SIZE);
        buf_put_format(out, "id = indicator--%08X-44ea-4bcd-bbf3-%012u", number * 2654435761u, number);
    }
    }
}

struct question {
    struct buf filter_text;
    char text[40], beginning[40], domain[40];
    struct selection selection;
    struct words words;
};

static void question_draw(struct question *out) {
    static const char *const words[] = {"UOKKA1", "quokka2 peration", "Dumitresku Vasile", "in.zone7.", "absent"};
    struct filter_problem problem;
    const unsigned shape = draw(9);
    *out = (struct question){0};
    if (shape == 0) snprintf(out->text, sizeof out->text, "%s", words[draw(5)]);
    if (shape == 1)
        snprintf(out->beginning, sizeof out->beginning, "%s%08x", draw(2) ? "indicator--" : "", 0xabc00000 + draw(RARE));
    if (shape == 2) snprintf(out->domain, sizeof out->domain, "%szone%u.test", draw(2) ? "in." : "", draw(RARE));
    words_read(&out->words, bytes_of_text(out->text));
    for (unsigned i = 0; shape > 2 && i < shape / 3 + shape / 8; i++) {
        if (i > 0) buf_put_text(&out->filter_text, draw(4) ? " or " : " and ");
        test_put(&out->filter_text);
    }
    if (filter_parse(&out->selection.asked, bytes_of_buf(&out->filter_text), &problem) != OK)
        fail_msg("%.*s: %s", (int)out->filter_text.size, out->filter_text.data, problem.text);
}

static struct observable outer_of(const struct question *question) {
    return (struct observable){question->domain[0] ? OBSERVABLE_DOMAIN : 0, bytes_of_text(question->domain)};
}

static bool question_takes(const struct question *question, const struct sight *sight, const struct object_view *view) {
    const struct bytes id = view->item.id;
    const size_t size = strlen(question->beginning), at = strstr(question->beginning, "--") ? 0 : id.size - 36;
    if (question->domain[0])
        return within_item(&view->item, outer_of(question)) && !query_item_has(&view->item, outer_of(question));
    return memcmp(id.data + at, question->beginning, size) == 0 &&
           (!question->text[0] || words_take(&question->words, &view->item)) &&
           selection_matches(&question->selection, sight, view);
}

/* A bit for each reader that is shown the object. */
static uint64_t readers_of(struct engine *engine, const struct object_view *view) {
    static const enum policy_exit exits[] = {POLICY_LOCAL, POLICY_CONSOLE, POLICY_TAXII, POLICY_BLOCKING};
    uint64_t readers = 0;
    for (size_t i = 0; i < countof(exits); i++)
        for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
            for (int grouped = 0; grouped < 2; grouped++) {
                struct sight sight;
                const struct scope scope = {.any = true, .only = grouped};
                sight_open(&sight, engine, exits[i], selection_labels(tlp), &scope);
                readers = readers << 1 | sight_shows(&sight, view);
            }
    return readers;
}

struct answer_sum {
    uint64_t count, sum, looked;
};

/* Walks in turns, as a reply does. */
static struct answer_sum answer_of(struct engine *engine, const struct question *question, struct walk range, bool planned) {
    struct answer_sum answer = {0};
    struct object_view view;
    struct sight sight;
    sight_open(&sight, engine, POLICY_LOCAL, SIGHT_ALL_LABELS, NULL);
    for (bool done = false; !done;) {
        struct walk walk = range;
        struct plan plan = {.filters = {NULL, question->selection.asked},
                            .now_ms = sight.facts.context.now_ms,
                            .words = &question->words,
                            .inside = outer_of(question),
                            .id_beginning = bytes_of_text(question->beginning)};
        if (planned) plan_walk(&plan, &walk);
        while (walk_next(&walk, &view)) {
            if (!question_takes(question, &sight, &view)) continue;
            answer.count++;
            answer.sum += (view.cursor * 0x9e3779b97f4a7c15u) ^ readers_of(engine, &view);
        }
        assert_int_equal(walk_end(&walk), OK);
        plan_free(&plan);
        answer.looked += walk.looked;
        range.after = walk.after;
        range.before = walk.before;
        done = walk.done;
    }
    return answer;
}

/* Returns how many of the questions had an answer, and were answered from less than a third of their range. */
static unsigned compare(struct world *world, unsigned questions) {
    struct engine *engine = world->nodes[A].engine;
    unsigned spared = 0;
    for (unsigned i = 0; i < questions; i++) {
        struct question question;
        question_draw(&question);
        const struct walk range = {.engine = engine,
                                   .depth = WALK_OBJECTS,
                                   .after = draw(2) ? draw(9000) : 0,
                                   .before = draw(4) ? 0 : 12000 + draw(6000),
                                   .backwards = draw(2),
                                   .items_max = 100 + draw(4000)};
        const struct answer_sum plain = answer_of(engine, &question, range, false),
                                planned = answer_of(engine, &question, range, true);
        if (plain.count != planned.count || plain.sum != planned.sum)
            fail_msg("seed %d: '%.*s%s%s%s' gives %llu objects, and with a plan %llu", SEED, (int)question.filter_text.size,
                     question.filter_text.data ? (const char *)question.filter_text.data : "", question.text, question.beginning,
                     question.domain, (unsigned long long)plain.count, (unsigned long long)planned.count);
        spared += plain.count > 0 && 3 * planned.looked < plain.looked;
        selection_free(&question.selection);
        buf_free(&question.filter_text);
    }
    return spared;
}

/* The answers of the commands whose requests have plans of their own. */
static void commands_put(struct buf *out, struct world *world) {
    buf_put_text(out, world_must(world, A, "feed --type x-sort1 --json"));
    buf_put_text(out, world_must(world, A, "publication show first.small.test --json"));
    buf_put_text(out, world_must(world, A, "rule list --json"));
    buf_put_u8(out, 0);
}

static void test_same_answers(void **state) {
    struct world *world = *state = world_open(2, SEED);
    struct buf before = {0}, after = {0};
    dice = SEED;
    world_must(world, A, "publish %s --tlp green --to self", world_file(world, "small.txt", "first.small.test\nlast.small.test\n"));
    world_must(world, A, "publish %s --tlp green --to self", world_file(world, "r.yar", "rule Marten { condition: true }\n"));
    fill(world);
    world_run(world, 10 * SECOND);
    struct engine *engine = world->nodes[A].engine;
    assert_true(text_index_head_load(engine->store, 0, &(struct text_index_head){0}));
    assert_non_null(text_indexer_of(engine)->last.keys);
    assert_true(compare(world, 70) >= 20);
    commands_put(&before, world);
    assert_non_null(strstr((const char *)before.data, "last.small.test"));
    assert_non_null(strstr((const char *)before.data, "Marten"));
    /* A recall takes the index of its stretch away, also from memory. */
    world_must(world, A, "recall n%u.bulk.test --reason wrong", FILE_SIZE + 5);
    world_must(world, A, "recall n%u.bulk.test --reason wrong", 6 * FILE_SIZE - 200);
    assert_false(text_index_head_load(engine->store, 0, &(struct text_index_head){0}));
    assert_null(text_indexer_of(engine)->last.keys);
    (void)compare(world, 10);
    commands_put(&after, world);
    assert_string_equal((const char *)before.data, (const char *)after.data);
    world_run(world, 2 * MINUTE);
    assert_true(compare(world, 20) >= 5);
    buf_free(&before);
    buf_free(&after);
    world_close(world);
}

/* Passing over what a text shares with an earlier one loses no gram. */
static void test_same_grams(void **state) {
    static uint64_t plain[GRAMS], spared[GRAMS];
    uint8_t like[200], text[200];
    (void)state;
    dice = SEED;
    for (unsigned round = 0; round < 300; round++) {
        const size_t cut = draw(20), at = draw(sizeof text - 20);
        for (size_t i = 0; i < sizeof like; i++) like[i] = (uint8_t)('a' + draw(26));
        memcpy(text, like, at);
        memcpy(text + at, like + at + cut, sizeof text - at - cut);
        text[draw(sizeof text - 20)] = '!';
        memset(plain, 0, sizeof plain);
        grams_note(plain, bytes_of(like, sizeof like), bytes_of(NULL, 0), 1);
        memcpy(spared, plain, sizeof plain);
        grams_note(plain, bytes_of(text, sizeof text - cut), bytes_of(NULL, 0), 1);
        grams_note(spared, bytes_of(text, sizeof text - cut), bytes_of(like, sizeof like), 1);
        assert_true(memcmp(plain, spared, sizeof plain) == 0);
    }
}

/* --- own records --- */

/* Asserts that a search finds the same as a comparison of all records, and something. Returns how many it compared. */
static size_t records_compare(struct engine *engine, const char *text) {
    struct case_sought sought;
    struct case_row row;
    struct item item;
    uint64_t sums[2] = {0};
    size_t compared = 0;
    assert_true(case_sought_of(&sought, bytes_of_text(text)));
    for (int sieved = 0; sieved < 2; sieved++) {
        struct case_search search = {.sought = sieved ? &sought : NULL};
        for (uint64_t after = 0; case_search_next(engine, &search, &after, &row); compared += (size_t)sieved) {
            assert_int_equal(item_decode(&item, row.body), OK);
            sums[sieved] += after * after * case_sought_in(&sought, &item);
        }
    }
    case_sought_free(&sought);
    if (sums[0] == 0 || sums[0] != sums[1]) fail_msg("seed %d: '%s' finds other records with sieves, or none", SEED, text);
    return compared;
}

static void test_same_records(void **state) {
    enum { PERSONS = 640 };
    static char names[PERSONS][2][12];
    struct world *world = *state = world_open(1, SEED);
    struct buf table = {0};
    char text[80];
    dice = SEED;
    buf_put_text(&table, "name,date_of_birth,phone,email\n");
    for (unsigned i = 0; i < PERSONS; i++) {
        for (unsigned k = 0; k < 2 * 7; k++)
            names[i][k / 7][k % 7] = k % 7 == 0 ? "BDKLMPRT"[draw(8)] : k % 7 % 2 ? "aeiou"[draw(5)] : "bdfgklmnprst"[draw(12)];
        buf_put_format(&table, "%s %s,19%u-05-17,+49 171 39%05u,Box%u@post.test\n", names[i][0],
                       i % 64 < 9 ? "Lindqvist" : names[i][1], 50 + i % 40, i, i);
    }
    buf_put_u8(&table, 0);
    world_must(world, A, "case open V-7 --purpose investigation --legal-basis warrant --retain-until 90d");
    world_must(world, A, "case add V-7 %s --personal", world_file(world, "persons.csv", (const char *)table.data));
    world_run(world, SECOND);
    struct engine *engine = world->nodes[A].engine;
    const size_t all = case_rows_of(engine)->count;
    for (unsigned round = 0; round < 8; round++) {
        const unsigned i = 64 * draw(PERSONS / 64) + 9 + draw(55);
        snprintf(text, sizeof text, "%s %s", names[i][1], names[i][0]);
        assert_in_range(records_compare(engine, text), 1, all / 3);
        snprintf(text, sizeof text, "%s %.6s 19%u-05-17", names[i][0], names[i][1], 50 + i % 40);
        (void)records_compare(engine, text);
        snprintf(text, sizeof text, round % 2 ? "0171/39%05u" : "+4917139%05u", i);
        assert_in_range(records_compare(engine, text), 1, all / 3);
        snprintf(text, sizeof text, "box%u@post.test", i);
        assert_in_range(records_compare(engine, text), 1, all / 3);
    }
    (void)records_compare(engine, "Lindqvist");
    /* The keys of erased records leave the memory. */
    world_must(world, A, "case erase V-7 --yes --reason closed");
    const struct buf *sieves = &case_rows_of(engine)->sieves;
    for (size_t i = 0; i < sieves->size; i++) assert_int_equal(sieves->data[i], 0);
    buf_free(&table);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_same_answers), cmocka_unit_test(test_same_grams),
                                       world_test(test_same_records)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
