/* ML-KEM ciphertexts in payloads that expire (PROTOCOL.md 5.15): who gets them, and what a reader does when one is late or lost. */
#include "tests/world/parts.h"

#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

/* What a's log has of ML-KEM ciphertexts. */
struct texts {
    unsigned in_entries, in_payloads;
    uint64_t payload_seq; /* of the newest payload */
};

static bool texts_count(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct texts *texts = context;
    struct entry entry;
    struct block_body body;
    (void)verified;
    assert_int_equal(entry_parse(&entry, bytes), OK);
    texts->in_entries += entry.type == ENTRY_KEM_TEXTS;
    if (entry.type != ENTRY_BLOCK || block_body_read(&body, entry.body) != OK || !block_has_keys(&body, seq)) return true;
    texts->in_payloads++;
    texts->payload_seq = seq;
    return true;
}

static struct engine *author(const struct world *world) { return world->nodes[A].engine; }

static struct texts texts_of(const struct world *world) {
    struct texts texts = {0};
    assert_int_equal(store_entries(author(world)->store, author(world)->node_id, 1, texts_count, &texts), OK);
    return texts;
}

static bool payload_held(const struct world *world, size_t node, uint64_t seq) {
    return store_payload_exists(world->nodes[node].engine->store, author(world)->node_id, seq);
}

static bool sealed_with_ml_kem(struct world *world, const char *value, const char *reader) {
    char id[64];
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, value));
    return strstr(world_must(world, A, "why %s %s --json", id, reader), "\"X25519 and ML-KEM-1024\"") != NULL;
}

/* Five readers need more than a PUSH carries, so the payload arrives after the epoch. */
static void test_ciphertexts_expire(void **state) {
    struct world *world = *state = world_open(6, 71);
    world_run(world, MINUTE);
    world_publish(world, A, "first.example", "amber", "b,c,d,e,f");
    world_run(world, 2 * SECOND);
    const struct texts texts = texts_of(world);
    assert_int_equal(texts.in_entries, 0);
    assert_int_equal(texts.in_payloads, 1);
    assert_true(sealed_with_ml_kem(world, "first.example", "b"));
    for (size_t node = B; node < 6; node++) assert_true(world_finds(world, node, "first.example"));
    assert_true(payload_held(world, B, texts.payload_seq));
    world_must(world, A, "ledger verify");
    for (uint64_t slept = 0; slept <= PAIRS_PAYLOAD_KEPT_MS; slept += 5 * DAY) world_sleep(world, 5 * DAY);
    world_run(world, 15 * MINUTE);
    assert_false(payload_held(world, A, texts.payload_seq) || payload_held(world, B, texts.payload_seq));
    assert_true(world_finds(world, B, "first.example"));
    world_close(world);
}

static void test_basic_reader_gets_an_entry(void **state) {
    struct world *world = *state = world_open(3, 72);
    world_announce(world, C, WORLD_BASIC);
    world_publish(world, A, "first.example", "amber", "b,c");
    world_run(world, 2 * SECOND);
    assert_int_equal(texts_of(world).in_entries, 1);
    assert_int_equal(texts_of(world).in_payloads, 1);
    assert_true(sealed_with_ml_kem(world, "first.example", "c"));
    assert_true(world_finds(world, B, "first.example") && world_finds(world, C, "first.example"));
    world_close(world);
}

static char recalled[64]; /* the id of the recalled object */

/* a publishes two values for b, and recalls one. b gets everything except the ciphertext, which is moved to `payload`. */
static struct world *world_without_payload(uint64_t seed, struct buf *payload) {
    struct world *world = world_open(2, seed);
    world_run(world, MINUTE);
    world_stop(world, B);
    world_publish(world, A, "kept.example", "amber", "b");
    world_publish(world, A, "recalled.example", "amber", "b");
    (void)snprintf(recalled, sizeof recalled, "%s", world_id(world, A, "recalled.example"));
    world_must(world, A, "recall %s --reason mistaken", recalled);
    const uint64_t seq = texts_of(world).payload_seq;
    struct store_batch *batch = store_batch_new(author(world)->store);
    assert_int_equal(store_payload(author(world)->store, author(world)->node_id, seq, payload), OK);
    store_batch_payload_delete(batch, author(world)->node_id, seq);
    store_commit(author(world)->store, batch, 0);
    store_wait(author(world)->store);
    world_crash(world, A); /* it must not serve the payload from memory either */
    world_start(world, A);
    world_start(world, B);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, B, "kept.example"));
    return world;
}

static void test_late_payload(void **state) {
    struct buf payload = {0};
    struct world *world = *state = world_without_payload(73, &payload);
    world_crash(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
    struct store_batch *batch = store_batch_new(author(world)->store);
    store_batch_payload(batch, author(world)->node_id, texts_of(world).payload_seq, bytes_of_buf(&payload));
    store_commit(author(world)->store, batch, 0);
    buf_free(&payload);
    world_run(world, 10 * MINUTE);
    assert_true(world_finds(world, B, "kept.example"));
    assert_false(world_finds(world, B, "recalled.example"));
    assert_non_null(strstr(world_must(world, A, "recall status %s --json", recalled), "\"state\":\"erased\""));
    assert_int_equal(texts_of(world).in_entries, 0); /* b did not have to ask */
    world_close(world);
}

static void test_lost_payload(void **state) {
    struct buf payload = {0};
    struct world *world = *state = world_without_payload(74, &payload);
    buf_free(&payload);
    world_run(world, PAIR_TEXTS_WAIT_MS + 5 * MINUTE);
    assert_true(world_finds(world, B, "kept.example"));
    assert_true(sealed_with_ml_kem(world, "kept.example", "b"));
    assert_non_null(strstr(world_must(world, B, "status"), "ML-KEM ciphertexts of a did not arrive"));
    world_close(world);
}

/* b is away until the ciphertext of day 0 has expired. The block of day 35 depends on it, and has not expired. */
static void test_reader_away_past_expiry(void **state) {
    struct world *world = *state = world_open(3, 75);
    world_run(world, MINUTE);
    world_stop(world, B);
    world_publish(world, A, "first.example", "amber", "b");
    const uint64_t first = texts_of(world).payload_seq;
    for (int step = 0; step < 7; step++) world_sleep(world, 5 * DAY);
    world_publish(world, A, "second.example", "amber", "b");
    for (int step = 0; step < 9; step++) world_sleep(world, 5 * DAY);
    world_run(world, 15 * MINUTE);
    assert_true(first != 0 && !payload_held(world, A, first));
    world_start(world, B);
    world_run(world, 15 * MINUTE);
    assert_true(world_finds(world, B, "second.example"));
    assert_non_null(strstr(world_must(world, B, "status"), "ML-KEM ciphertexts of a did not arrive"));
    world_close(world);
}

/* a publishes while it has b's new PREKEY entry, but not yet the KEM_KEY entry after it. */
static void test_no_fallback_at_a_new_prekey(void **state) {
    struct world *world = *state = world_open(2, 76);
    uint8_t reader[NODE_ID_BYTES];
    memcpy(reader, world->nodes[B].engine->node_id, sizeof reader);
    world_run(world, MINUTE);
    const uint32_t first = gossip_prekey(author(world)->gossip, reader)->id;
    world_sleep(world, DAY - 5 * MINUTE);
    const uint64_t end_ms = world->now_ms + HOUR;
    while (gossip_prekey(world->nodes[B].engine->gossip, reader)->id == first && world->now_ms < end_ms)
        if (!world_round(world)) world_pass(world, end_ms);
    pairs_of(world->nodes[B].engine)->asked = true; /* as if the key process were slow */
    world_run(world, 10 * SECOND);
    assert_int_equal(gossip_prekey(author(world)->gossip, reader)->id, first + 1);
    assert_false(sealing_kem_known(author(world), reader, first + 1));
    world_publish(world, A, "between.example", "amber", "b");
    world_run(world, 2 * SECOND);
    assert_true(sealed_with_ml_kem(world, "between.example", "b"));
    assert_true(world_finds(world, B, "between.example"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_ciphertexts_expire),
                                       world_test(test_basic_reader_gets_an_entry),
                                       world_test(test_late_payload),
                                       world_test(test_lost_payload),
                                       world_test(test_reader_away_past_expiry),
                                       world_test(test_no_fallback_at_a_new_prekey)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
