/* The rules of a source's rating, as properties of seeded random meshes: sparse and dense, with few and with many denials. */
#include "node/assess/rating.h"

#include "crypto/random.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#define SEEDS    300
#define SOURCES  12
#define CLAIMS   60
#define TRIES    20
#define ROUNDING 1e-9

enum said { SILENT, NO, YES };

struct mesh {
    struct random random;
    uint32_t sources, own;
    enum said said[CLAIMS][SOURCES];
};

static uint32_t below(struct mesh *mesh, uint32_t limit) { return (uint32_t)random_below(&mesh->random, limit); }

static void mesh_make(struct mesh *mesh, uint64_t seed) {
    uint8_t bytes[RANDOM_SEED_BYTES] = {0};
    put_be64(bytes, seed);
    *mesh = (struct mesh){0};
    random_init_seed(&mesh->random, bytes);
    mesh->sources = 3 + below(mesh, SOURCES - 2);
    mesh->own = below(mesh, 3) > 0 ? 0 : RATING_NOBODY;
    const uint32_t speaks = 5 + below(mesh, 70);
    for (uint32_t source = 0; source < mesh->sources; source++) {
        const uint32_t denies = below(mesh, 4) > 0 ? below(mesh, 10) : below(mesh, 101);
        for (uint32_t claim = 0; claim < CLAIMS; claim++)
            if (below(mesh, 100) < speaks) mesh->said[claim][source] = below(mesh, 100) < denies ? NO : YES;
    }
}

static struct rating rating_of(const struct mesh *mesh, uint32_t rated) {
    struct vote list[CLAIMS * SOURCES];
    struct rating ratings[SOURCES];
    struct votes votes = {list, 0, mesh->sources, CLAIMS, mesh->own};
    for (uint32_t claim = 0; claim < CLAIMS; claim++)
        for (uint32_t source = 0; source < mesh->sources; source++)
            if (mesh->said[claim][source]) list[votes.count++] = (struct vote){claim, source, mesh->said[claim][source] == YES};
    assert_int_equal(rating_count(ratings, &votes), OK);
    return ratings[rated];
}

static bool no_better(struct rating one, struct rating other) {
    return one.right <= other.right + ROUNDING && one.wrong + ROUNDING >= other.wrong &&
           rating_trust(one, 0) <= rating_trust(other, 0) && rating_standing(one) <= rating_standing(other) + ROUNDING;
}

/* Contradicting a source never raises it, and confirming it never lowers it. */
static void test_monotone(void **state) {
    unsigned changes[2] = {0};
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct mesh mesh;
        mesh_make(&mesh, seed);
        for (unsigned i = 0; i < TRIES; i++) {
            enum said *said = mesh.said[below(&mesh, CLAIMS)];
            const uint32_t rated = below(&mesh, mesh.sources), judge = below(&mesh, mesh.sources);
            const bool confirms = below(&mesh, 2);
            if (said[rated] == SILENT || said[judge] != SILENT) continue;
            const struct rating before = rating_of(&mesh, rated);
            said[judge] = confirms == (said[rated] == YES) ? YES : NO;
            const struct rating after = rating_of(&mesh, rated);
            if (!(confirms ? no_better(before, after) : no_better(after, before))) fail_msg("seed %u, try %u", (unsigned)seed, i);
            changes[confirms] += !no_better(before, after) || !no_better(after, before);
        }
    }
    assert_true(changes[false] > 100 && changes[true] > 100);
}

static void claim_clear(struct mesh *mesh, uint32_t claim) {
    for (uint32_t source = 0; source < SOURCES; source++) mesh->said[claim][source] = SILENT;
}

/* This agency denies reports that nobody else mentions: each counts against their source, and none against this agency. */
static void test_own_verdict(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct mesh mesh;
        mesh_make(&mesh, seed);
        mesh.own = 0;
        const uint32_t accused = 1 + below(&mesh, mesh.sources - 1), count = 1 + below(&mesh, CLAIMS);
        for (uint32_t claim = 0; claim < count; claim++) claim_clear(&mesh, claim);
        const struct rating own = rating_of(&mesh, mesh.own), before = rating_of(&mesh, accused);
        for (uint32_t claim = 0; claim < count; claim++) {
            mesh.said[claim][accused] = YES;
            mesh.said[claim][mesh.own] = NO;
        }
        const struct rating after = rating_of(&mesh, accused);
        if (!no_better(own, rating_of(&mesh, mesh.own)) || after.right > before.right ||
            after.wrong + ROUNDING < before.wrong + count)
            fail_msg("seed %u", (unsigned)seed);
    }
}

/* A source on whose claims nobody else votes has full trust and no standing, whatever the others do. */
static void test_prior(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct mesh mesh;
        mesh_make(&mesh, seed);
        const uint32_t lone = below(&mesh, mesh.sources);
        for (uint32_t claim = 0; claim < CLAIMS; claim++) {
            const enum said said = mesh.said[claim][lone];
            if (said != SILENT) claim_clear(&mesh, claim);
            mesh.said[claim][lone] = said;
        }
        const struct rating rating = rating_of(&mesh, lone);
        if (rating_trust(rating, 0) != 100 || rating_standing(rating) > 0 || rating.wrong > 0) fail_msg("seed %u", (unsigned)seed);
    }
}

/* Four newcomers deny all reports of a source. That costs it little, and nothing if somebody confirms the reports. */
static void test_framed(void **state) {
    struct mesh mesh = {.sources = 6, .own = RATING_NOBODY};
    (void)state;
    for (uint32_t claim = 0; claim < CLAIMS; claim++)
        for (uint32_t source = 0; source < 5; source++) mesh.said[claim][source] = source == 0 ? YES : NO;
    assert_int_equal(rating_of(&mesh, 0).wrong, 12);
    for (uint32_t claim = 0; claim < CLAIMS; claim++) mesh.said[claim][5] = YES;
    assert_int_equal(rating_trust(rating_of(&mesh, 0), 0), 100);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_monotone), cmocka_unit_test(test_own_verdict),
                                       cmocka_unit_test(test_prior), cmocka_unit_test(test_framed)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
