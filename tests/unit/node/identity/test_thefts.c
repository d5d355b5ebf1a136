/* Random key thefts. A thief of ops or root keys signs anything before, during and after the owner's rotation, and gives every
   partner a different chain. No partner ever accepts a node from a thief of ops keys, or loses what a legitimate node wrote. Once
   the owner has rotated, all partners have the owner's chain.

   COMITY_SEEDS=20000 tries that many seeds; a failure names its seed, and COMITY_SEED=N repeats it. */
#include "crypto/agency_charter.h"
#include "crypto/agency_choice.h"
#include "crypto/units.h"
#include "node/identity/rotation.h"
#include "tests/unit/support/fixture_crypto.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#define PARTNERS  3
#define TALES_MAX 24 /* the most chains in circulation */

/* Numbers of fixture seeds. Rightful nodes begin at NODE, a thief's at HIDDEN. */
enum { ROOT_0 = 10, ROOT_1 = 20, ROOT_2 = 25, OPS = 30, OPS_NEW = 31, NODE = 40, HIDDEN = 60, THIEF = 90 };

struct theft {
    struct random random;
    struct buf owner, partners[PARTNERS], tales[TALES_MAX + 1];
    size_t tale_count;
    unsigned nodes, hidden; /* nodes added by the owner, and by the thief */
    bool root_stolen, rotated;
    uint64_t day;
};

static void copy(struct buf *out, const struct buf *from) {
    struct buf same = {0};
    buf_put(&same, bytes_of_buf(from));
    buf_free(out);
    *out = same;
}

static void state_of(struct agency *out, const struct buf *chain) {
    assert_int_equal(agency_parse(out, bytes_of_buf(chain), NULL), OK);
}

/* Signs a drafted record, and appends it if the chain accepts it. */
static bool record_put(struct buf *chain, struct buf *body, enum err drafted, uint32_t signer) {
    struct agency after;
    const size_t before = chain->size;
    bool good = drafted == OK;
    if (good) fixture_record(chain, bytes_of_buf(body), &signer, 1);
    if (good) good = agency_parse(&after, bytes_of_buf(chain), NULL) == OK;
    if (!good) chain->size = before;
    buf_free(body);
    return good;
}

/* `curve`: the fixture number of the node's CURVE key. */
static bool node_put(struct buf *chain, uint32_t number, uint32_t curve, uint64_t day, uint32_t signer) {
    struct agency agency;
    struct agency_node node = fixture_node(number);
    struct buf body = {0};
    state_of(&agency, chain);
    memcpy(node.curve_public, fixture_node(curve).curve_public, CURVE_KEY_BYTES);
    node.not_before_ms += day * DAY_MS;
    node.not_after_ms += day * DAY_MS;
    enum err err = agency_draft_node(&body, &agency, &node, FIXTURE_NOW_MS + day * DAY_MS);
    return record_put(chain, &body, err, signer);
}

static void start(struct theft *theft, uint64_t seed) {
    struct agency_root_draft root = fixture_root(1, ROOT_0, ROOT_1, 1, OPS);
    struct agency agency;
    struct buf body = {0};
    uint8_t bytes[RANDOM_SEED_BYTES] = {0};
    *theft = (struct theft){.nodes = 2, .day = 1};
    put_be64(bytes, seed);
    random_init_seed(&theft->random, bytes);
    theft->root_stolen = random_below(&theft->random, 2) == 1;
    enum err err = agency_draft_root(&body, NULL, &root, FIXTURE_NOW_MS);
    assert_true(record_put(&theft->owner, &body, err, ROOT_0));
    for (uint32_t i = 0; i < theft->nodes; i++) assert_true(node_put(&theft->owner, NODE + 2 * i, NODE + 2 * i, 0, ROOT_0));
    state_of(&agency, &theft->owner);
    err = agency_draft_charter(&body, &agency, FIXTURE_NOW_MS);
    assert_true(record_put(&theft->owner, &body, err, ROOT_0));
    for (size_t i = 0; i < PARTNERS; i++) copy(&theft->partners[i], &theft->owner);
}

/* --- checks of what partners accept --- */

static void partner_check(const struct theft *theft, const struct buf *chain) {
    struct agency agency;
    state_of(&agency, chain);
    if (theft->root_stolen && agency.generation == 0) return; /* until the owner rotates, the root key's thief has full control */
    for (size_t i = 0; i < agency.node_count; i++) {
        const struct agency_node *node = &agency.nodes[i];
        bool rightful = false;
        for (uint32_t k = 0; k < theft->nodes; k++) {
            const struct agency_node known = fixture_node(NODE + 2 * k);
            rightful = rightful || (memcmp(known.sign_public, node->sign_public, SIGN_PUBLIC_BYTES) == 0 &&
                                    memcmp(known.curve_public, node->curve_public, CURVE_KEY_BYTES) == 0);
        }
        assert_true(rightful);                                            /* none of the thief's nodes is accepted */
        assert_true(!node->revoked || node->revoked_seq == AGENCY_UNCUT); /* no written entry is invalidated */
    }
}

static void hear(const struct theft *theft, struct buf *held, const struct buf *told) {
    struct buf chosen = {0};
    enum agency_choice choice;
    assert_int_equal(agency_choose(&chosen, &choice, bytes_of_buf(held), bytes_of_buf(told)), OK);
    assert_int_not_equal(choice, AGENCY_SPLIT); /* the next root key was not stolen */
    if (chosen.size > 0) copy(held, &chosen);
    buf_free(&chosen);
    partner_check(theft, held);
}

/* --- actions of the owner and the thief --- */

static const struct buf *any_tale(struct theft *theft) {
    size_t pick = random_below(&theft->random, theft->tale_count + 1 + PARTNERS);
    if (pick < theft->tale_count) return &theft->tales[pick];
    return pick == theft->tale_count ? &theft->owner : &theft->partners[pick - theft->tale_count - 1];
}

/* Forges a charter (the root-signed list of nodes) in which the thief's node replaces all others. */
static void charter_forge(struct theft *theft, struct buf *chain, uint32_t signer) {
    struct agency agency;
    struct buf body = {0}, record = {0}, joined = {0};
    state_of(&agency, chain);
    agency.nodes[0] = fixture_node(HIDDEN + 2 * (theft->hidden++ % 10));
    agency_node_id(agency.nodes[0].id, agency.id, agency.nodes[0].sign_public);
    agency.node_count = 1;
    if (agency_draft_charter(&body, &agency, FIXTURE_NOW_MS + ++theft->day) == OK)
        fixture_record(&record, bytes_of_buf(&body), &signer, 1);
    if (record.size > 0 && agency_with_charter(&joined, bytes_of_buf(chain), bytes_of(record.data + 2, record.size - 2)) == OK &&
        agency_parse(&agency, bytes_of_buf(&joined), NULL) == OK)
        copy(chain, &joined);
    buf_free(&body);
    buf_free(&record);
    buf_free(&joined);
}

/* Forges new root keys that the agency's last ROOT did not commit to. */
static void root_forge(struct theft *theft, struct buf *chain) {
    struct agency_root_draft draft = fixture_root(1, THIEF, THIEF + 1, 1, OPS);
    struct agency agency;
    struct buf body = {0};
    state_of(&agency, chain);
    enum err err = agency_draft_root(&body, &agency, &draft, FIXTURE_NOW_MS + ++theft->day * DAY_MS);
    assert_false(record_put(chain, &body, err, THIEF));
}

static void thief_signs(struct theft *theft) {
    struct agency agency;
    struct buf chain = {0}, body = {0};
    static const uint8_t hash[HASH_BYTES] = {0};
    uint32_t signer = theft->root_stolen && random_below(&theft->random, 2) == 1 ? ROOT_0 : OPS;
    if (theft->tale_count == TALES_MAX) return;
    copy(&chain, any_tale(theft));
    for (uint64_t i = random_below(&theft->random, 4); i < 4; i++) {
        state_of(&agency, &chain);
        uint64_t what = random_below(&theft->random, 5);
        const uint32_t hidden = HIDDEN + 2 * (theft->hidden++ % 10),
                       rightful = NODE + 2 * (uint32_t)random_below(&theft->random, theft->nodes);
        if (what == 0) node_put(&chain, hidden, hidden, ++theft->day, signer);
        if (what == 1) {
            const struct agency_node *node = &agency.nodes[random_below(&theft->random, agency.node_count)];
            enum err err = agency_draft_revoke(&body, &agency, node->id, random_below(&theft->random, 3), hash, FIXTURE_NOW_MS);
            record_put(&chain, &body, err, signer);
        }
        if (what == 2) node_put(&chain, rightful, random_below(&theft->random, 2) ? rightful : hidden, ++theft->day, signer);
        if (what == 3) charter_forge(theft, &chain, signer);
        if (what == 4) root_forge(theft, &chain);
    }
    theft->tales[theft->tale_count++] = chain;
}

static void owner_signs(struct theft *theft) {
    if (theft->nodes < 5 && random_below(&theft->random, 3) == 0) {
        if (node_put(&theft->owner, NODE + 2 * theft->nodes, NODE + 2 * theft->nodes, ++theft->day,
                     theft->rotated ? ROOT_1 : ROOT_0))
            theft->nodes++;
    } else {
        node_put(&theft->owner, NODE, NODE, ++theft->day, theft->rotated ? OPS_NEW : OPS);
    }
}

/* Rotates from the chain at the owner's node, which may include the thief's ops key records. Nodes that the thief suspended are
   reinstated. */
static void owner_rotates(struct theft *theft) {
    struct agency_root_draft draft = fixture_root(1, ROOT_1, ROOT_2, 1, OPS_NEW);
    struct request request;
    uint8_t seed[SIGN_SEED_BYTES];
    unsigned restored = 0;
    assert_int_equal(request_open(&request, bytes_of_buf(&theft->owner)), OK);
    for (size_t i = 0; i < request.agency.node_count; i++)
        if (request.agency.nodes[i].revoked)
            restored |= 1u << i;
        else
            memcpy(draft.surviving[draft.surviving_count++], request.agency.nodes[i].id, NODE_ID_BYTES);
    assert_int_equal(rotation_follow(&request, &draft, &restored), OK);
    assert_int_equal(agency_draft_root(&request.body, &request.agency, &draft, FIXTURE_NOW_MS + ++theft->day * DAY_MS), OK);
    fixture_seed(seed, ROOT_1);
    assert_int_equal(rotation_seal(&request, sign_key_of_seed(seed), restored, FIXTURE_NOW_MS + theft->day * DAY_MS), OK);
    copy(&theft->owner, &request.chain);
    theft->rotated = true;
    request_free(&request);
}

/* Finally delivers every chain to everybody, in any order. */
static void all_told(struct theft *theft) {
    struct buf *last = &theft->tales[theft->tale_count++];
    copy(last, &theft->owner);
    for (size_t i = 0; i < PARTNERS; i++) {
        size_t first = random_below(&theft->random, theft->tale_count);
        for (size_t k = 0; k < theft->tale_count; k++)
            hear(theft, &theft->partners[i], &theft->tales[(first + k) % theft->tale_count]);
        assert_true(bytes_equal(bytes_of_buf(&theft->partners[i]), bytes_of_buf(&theft->partners[0])));
    }
    if (theft->rotated) assert_true(bytes_equal(bytes_of_buf(&theft->partners[0]), bytes_of_buf(&theft->owner)));
}

static void play(uint64_t seed) {
    struct theft theft;
    struct agency agency;
    start(&theft, seed);
    uint64_t steps = 10 + random_below(&theft.random, 20), rotation = random_below(&theft.random, steps);
    bool rotates = theft.root_stolen || random_below(&theft.random, 4) > 0;
    for (uint64_t step = 0; step < steps; step++) {
        uint64_t what = random_below(&theft.random, 6);
        if (step == rotation && rotates) owner_rotates(&theft);
        if (what == 0) owner_signs(&theft);
        if (what == 1 || what == 2) thief_signs(&theft);
        if (what == 3 && !theft.root_stolen) hear(&theft, &theft.owner, any_tale(&theft));
        if (what > 3) hear(&theft, &theft.partners[random_below(&theft.random, PARTNERS)], any_tale(&theft));
    }
    all_told(&theft);
    state_of(&agency, &theft.partners[0]);
    assert_int_equal(agency.node_count,
                     theft.nodes); /* the count includes nodes that the owner's root key added while the thief's chain was longer */
    for (size_t i = 0; theft.rotated && i < agency.node_count; i++) assert_false(agency.nodes[i].revoked);
    for (size_t i = 0; i < theft.tale_count; i++) buf_free(&theft.tales[i]);
    for (size_t i = 0; i < PARTNERS; i++) buf_free(&theft.partners[i]);
    buf_free(&theft.owner);
}

static uint64_t playing;
static int seed_name(void **state) {
    (void)state;
    print_message("the last seed was %llu\n", (unsigned long long)playing);
    return 0;
}

static void test_thefts(void **state) {
    (void)state;
    const char *count = getenv("COMITY_SEEDS"), *one = getenv("COMITY_SEED");
    uint64_t first = one ? strtoull(one, NULL, 10) : 1, last = one ? first : count ? strtoull(count, NULL, 10) : 1000;
    for (uint64_t seed = first; seed <= last; seed++) {
        playing = seed;
        play(seed);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test_teardown(test_thefts, seed_name)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
