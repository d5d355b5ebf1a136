/* Random introductions by three partners, one of them dishonest. The policy file pins agencies that two of them vouch for. The
   dishonest one alone can neither add nor remove anybody, whatever it sends: agencies that do not exist, pinned ones with other
   keys, itself, damaged cards, or repeats. An agency that both honest ones introduce is pinned.

   COMITY_SEEDS=20000 tries that many seeds; a failure names its seed, and COMITY_SEED=N repeats it. */
#include "gossip/statements/introduction.h"
#include "node/engine/sharing/trust/introductions.h"
#include "node/identity/trust_files.h"
#include "tests/unit/support/fixture_agencies.h"
#include "tests/unit/support/fixture_gossip.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

/* The node under test, and its three partners: agencies 1 to 3. */
enum { SELF, PARTNERS = 3, NEWCOMERS = 2, FAKES = 2, STEPS = 12 };
#define SEEDS_EACH 50 /* seeds that share the same stores, which are slow to open; each seed has other newcomers */

struct party {
    struct buf card;
    uint8_t id[AGENCY_ID_BYTES];
    unsigned words; /* a bit for each partner that vouched for this agency */
};

static struct party newcomers[NEWCOMERS], fakes[FAKES], partners[PARTNERS];

static void party_of_chain(struct party *party, const struct buf *chain, const uint8_t *id) {
    assert_int_equal(card_write(&party->card, bytes_of_buf(chain), bytes_of(NULL, 0)), OK);
    memcpy(party->id, id, AGENCY_ID_BYTES);
}

static void party_make(struct party *party, uint32_t number) {
    struct buf chain = {0};
    struct agency agency;
    char name[32]; /* a namesake of a pinned agency would wait for a person */
    (void)snprintf(name, sizeof name, "agency-%u", (unsigned)number);
    fixture_agency_named(&chain, &agency, number, name);
    party_of_chain(party, &chain, agency.id);
    buf_free(&chain);
}

/* Pins a partner in the same way as the command does. */
static void partner_pin(size_t which) {
    struct card_file file = {0};
    const char name[2] = {(char)('a' + which), 0};
    buf_put(&file.binary, bytes_of_buf(&partners[which - 1].card));
    assert_int_equal(card_read(&file.card, bytes_of_buf(&file.binary)), OK);
    assert_int_equal(trust_file_write(fixture_agencies[SELF].engine->settings.dir, name, &file), OK);
    card_file_free(&file);
}

static void party_free(struct party *party) {
    buf_free(&party->card);
    *party = (struct party){0};
}

static void policy_set(void) {
    struct policy_introductions *rule = &fixture_agencies[SELF].engine->policy.introductions;
    rule->accept = 2;
    rule->by = (struct policy_names){.names = {"b", "c", "d"}, .count = PARTNERS};
}

static void begin(void) {
    fixture_agencies_open(1 + PARTNERS);
    for (size_t i = 1; i <= PARTNERS; i++) {
        party_of_chain(&partners[i - 1], &fixture_agencies[i].chain, fixture_id_of(i));
        partner_pin(i);
    }
    policy_set();
}

static void end(void) {
    for (size_t i = 0; i < PARTNERS; i++) party_free(&partners[i]);
    fixture_agencies_close();
}

/* --- introductions that the partners send --- */

static void vouch(size_t partner, struct bytes card) {
    struct introduction introduction = {.card = card};
    struct buf text = {0};
    assert_int_equal(introduction_write(&text, &introduction), OK);
    fixture_hear_text(SELF, 1 + partner, INTRODUCTION_TYPE, bytes_of_buf(&text));
    buf_free(&text);
}

static void damaged(struct random *random, size_t partner, const struct party *party) {
    struct buf card = {0};
    buf_put(&card, bytes_of_buf(&party->card));
    card.data[random_below(random, card.size)] ^= (uint8_t)(1 + random_below(random, 255));
    vouch(partner, bytes_of_buf(&card));
    buf_free(&card);
}

static void lie(struct random *random, size_t partner) {
    uint64_t what = random_below(random, 5);
    if (what < 2) vouch(partner, bytes_of_buf(&fakes[random_below(random, FAKES)].card));
    if (what == 2) vouch(partner, bytes_of_buf(&partners[random_below(random, PARTNERS)].card));
    if (what == 3) damaged(random, partner, &newcomers[random_below(random, NEWCOMERS)]);
    if (what == 4) damaged(random, partner, &partners[random_below(random, PARTNERS)]);
}

static void say_anything(struct random *random, size_t dishonest) {
    size_t partner = random_below(random, PARTNERS);
    if (partner == dishonest && random_below(random, 4) > 0) {
        lie(random, partner);
        return;
    }
    struct party *newcomer = &newcomers[random_below(random, NEWCOMERS)];
    vouch(partner, bytes_of_buf(&newcomer->card));
    newcomer->words |= 1u << partner;
}

/* --- checks of the results --- */

static bool pinned(const struct party *party) { return engine_agency(fixture_agencies[SELF].engine, party->id) != NULL; }

static void check(size_t dishonest) {
    for (size_t i = 0; i < FAKES; i++) assert_false(pinned(&fakes[i]));
    for (size_t i = 0; i < PARTNERS; i++) {
        const char name[2] = {(char)('b' + i), 0};
        assert_true(pinned(&partners[i]));
        assert_string_equal(engine_agency_name(fixture_agencies[SELF].engine, partners[i].id), name);
    }
    for (size_t i = 0; i < NEWCOMERS; i++) {
        unsigned honest = (unsigned)__builtin_popcount(newcomers[i].words & ~(1u << dishonest));
        assert_int_equal(pinned(&newcomers[i]), __builtin_popcount(newcomers[i].words) >= 2);
        assert_true(honest > 0 || !pinned(&newcomers[i]));
    }
}

static void play(uint64_t seed) {
    struct random random;
    uint8_t bytes[RANDOM_SEED_BYTES] = {0};
    put_be64(bytes, seed);
    random_init_seed(&random, bytes);
    for (uint32_t i = 0; i < NEWCOMERS; i++) party_make(&newcomers[i], (uint32_t)(1000 * seed) + 100 * i);
    for (uint32_t i = 0; i < FAKES; i++) party_make(&fakes[i], (uint32_t)(1000 * seed) + 500 + 100 * i);
    size_t dishonest = random_below(&random, PARTNERS);
    for (size_t step = 0; step < STEPS; step++) {
        say_anything(&random, dishonest);
        if (random_below(&random, 4) == 0) introductions_work(fixture_agencies[SELF].engine);
    }
    introductions_work(fixture_agencies[SELF].engine);
    check(dishonest);
    for (size_t i = 0; i < NEWCOMERS; i++) party_free(&newcomers[i]);
    for (size_t i = 0; i < FAKES; i++) party_free(&fakes[i]);
}

static uint64_t playing;
static int seed_name(void **state) {
    (void)state;
    print_message("the last seed was %llu\n", (unsigned long long)playing);
    return 0;
}

static void test_introducers(void **state) {
    (void)state;
    const char *count = getenv("COMITY_SEEDS"), *one = getenv("COMITY_SEED");
    uint64_t first = one ? strtoull(one, NULL, 10) : 1, last = one ? first : count ? strtoull(count, NULL, 10) : 100;
    for (uint64_t seed = first; seed <= last; seed++) {
        if ((seed - first) % SEEDS_EACH == 0) begin();
        playing = seed;
        play(seed);
        if ((seed - first) % SEEDS_EACH == SEEDS_EACH - 1 || seed == last) end();
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test_teardown(test_introducers, seed_name)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
