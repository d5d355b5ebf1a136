/* Tests which keys (X25519, ML-KEM, pre-shared) really protect each epoch. An attacker who has recorded every log tries every slot
   of every epoch, with the secrets that a break of X25519 would yield, and then with those of ML-KEM as well. What a node says
   about an epoch must match what opens it. */
#include "tests/world/parts.h"

#include "crypto/keyfile.h"
#include "crypto/pair.h"
#include "node/base/dir.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/preshared_keys.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/identity/agency_secret.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <cmocka.h>

#define HYBRID "\"X25519 and ML-KEM-1024\""
#define KEYED  "\"X25519, ML-KEM-1024 and a pre-shared key\""

/* --- the attacker --- */

enum broken { X25519, X25519_AND_ML_KEM };

struct attack {
    struct engine *author;
    struct epoch_author self;
    struct bytes epoch;
    struct epoch_reader reader;
    const struct keyfile_prekey *prekey;
    uint8_t kem_seed[MLKEM_SEED_BYTES];
    bool opened;
};

static void slot_try(struct attack *attack) {
    uint8_t secret[EPOCH_SECRET_BYTES];
    attack->opened |= epoch_open(secret, attack->epoch, &attack->self, &attack->reader, attack->prekey->secret) == OK;
}

static bool ciphertext_try(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct attack *attack = context;
    struct entry entry;
    struct block_body body;
    struct buf payload = {0};
    (void)verified;
    assert_int_equal(entry_parse(&entry, bytes), OK);
    const bool in_payload = entry.type == ENTRY_BLOCK && block_body_read(&body, entry.body) == OK && block_has_keys(&body, seq);
    if (!in_payload && entry.type != ENTRY_KEM_TEXTS) return true;
    if (in_payload) assert_int_equal(store_payload(attack->author->store, entry.node_id, seq, &payload), OK);
    const struct bytes texts = in_payload ? bytes_of_buf(&payload) : entry.body;
    const uint8_t *text = pair_find(texts, &attack->self, &attack->reader, attack->prekey->secret);
    if (text) pair_open(&attack->reader, &attack->self, text, attack->kem_seed);
    if (text) slot_try(attack);
    buf_free(&payload);
    return true;
}

static void node_try(struct attack *attack, const char *dir, enum broken broken) {
    static struct keyfile keys;
    struct buf file = {0};
    uint8_t sign_public[SIGN_PUBLIC_BYTES];
    assert_int_equal(dir_read(&file, dir, DIR_NODE_KEY, KEYFILE_BYTES_MAX), OK);
    assert_int_equal(keyfile_open(&keys, bytes_of_buf(&file), bytes_of(NULL, 0)), OK);
    buf_free(&file);
    sign_public_of_seed(sign_public, keys.sign_seed);
    for (size_t i = 0; i < keys.prekey_count; i++) {
        attack->prekey = &keys.prekeys[i];
        attack->reader = (struct epoch_reader){.prekey_id = attack->prekey->public_half.id};
        memcpy(attack->reader.agency_id, keys.agency_id, AGENCY_ID_BYTES);
        agency_node_id(attack->reader.node_id, keys.agency_id, sign_public);
        memcpy(attack->reader.prekey_public, attack->prekey->public_half.public_key, PREKEY_PUBLIC_BYTES);
        slot_try(attack);
        if (broken == X25519) continue;
        assert_int_equal(keyfile_kem_seed(attack->kem_seed, attack->prekey), OK);
        pair_own(&attack->reader, attack->kem_seed);
        slot_try(attack);
        assert_int_equal(store_entries(attack->author->store, attack->self.node_id, 1, ciphertext_try, attack), OK);
    }
}

/* True if the attacker, having broken the given algorithms, can decrypt any recipient's copy of the secret in this EPOCH entry. */
static bool opens(struct world *world, size_t author, struct bytes epoch, enum broken broken) {
    struct attack attack = {.author = world->nodes[author].engine, .epoch = epoch};
    memcpy(attack.self.agency_id, attack.author->agency_id, AGENCY_ID_BYTES);
    memcpy(attack.self.node_id, attack.author->node_id, NODE_ID_BYTES);
    for (size_t node = 0; node < world->node_count; node++) node_try(&attack, world_dir(world, node), broken);
    return attack.opened;
}

static uint64_t head_of(const struct world *world, size_t node) {
    const struct engine *engine = world->nodes[node].engine;
    uint8_t id[HASH_BYTES];
    return gossip_own_next(engine->gossip, id) - 1;
}

static void entry_get(struct world *world, size_t node, uint64_t seq, struct buf *bytes, struct entry *entry) {
    struct engine *engine = world->nodes[node].engine;
    bool verified;
    buf_clear(bytes);
    assert_int_equal(store_entry(engine->store, engine->node_id, seq, bytes, &verified), OK);
    assert_int_equal(entry_parse(entry, bytes_of_buf(bytes)), OK);
}

/* Returns the STRENGTH_ bits (ML-KEM, pre-shared key) that protect the epoch, found by attacking it. */
static unsigned found_strength(struct world *world, size_t author, struct bytes epoch) {
    if (opens(world, author, epoch, X25519)) return STRENGTH_X25519;
    return opens(world, author, epoch, X25519_AND_ML_KEM) ? STRENGTH_ML_KEM : STRENGTH_ALL;
}

/* Asserts that every epoch of every running node is protected by at least the keys that the node has recorded for it. */
static void all_epochs_check(struct world *world) {
    struct buf bytes = {0};
    struct entry entry;
    unsigned epochs = 0;
    for (size_t node = 0; node < world->node_count; node++)
        for (uint64_t seq = 1; world->nodes[node].engine && seq <= head_of(world, node); seq++) {
            entry_get(world, node, seq, &bytes, &entry);
            if (entry.type != ENTRY_EPOCH) continue;
            const unsigned recorded = slots_of_epoch(world->nodes[node].engine, seq);
            assert_true(strength_covers(found_strength(world, node, entry.body), recorded));
            epochs++;
        }
    assert_true(epochs > 0);
    buf_free(&bytes);
}

/* The number of the epoch of a's last entry, which must be a block. */
static uint64_t last_epoch(struct world *world) {
    struct buf bytes = {0};
    struct entry entry;
    struct block_body body;
    entry_get(world, A, head_of(world, A), &bytes, &entry);
    assert_int_equal(entry.type, ENTRY_BLOCK);
    assert_int_equal(block_body_read(&body, entry.body), OK);
    buf_free(&bytes);
    return body.epoch_seq;
}

static unsigned last_strength(struct world *world) {
    struct buf bytes = {0};
    struct entry entry;
    entry_get(world, A, last_epoch(world), &bytes, &entry);
    const unsigned strength = found_strength(world, A, entry.body);
    buf_free(&bytes);
    return strength;
}

/* Publishes from a. Returns the STRENGTH_ bits (ML-KEM, pre-shared key) that really protect the last block made. */
static unsigned published(struct world *world, const char *value, const char *to) {
    world_publish(world, A, value, "amber", to);
    world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, value));
    return last_strength(world);
}

/* --- operators' commands --- */

static const char *why(struct world *world, size_t node, const char *value) {
    char id[64];
    (void)snprintf(id, sizeof id, "%s", world_id(world, node, value));
    return world_must(world, node, "why %s b --json", id);
}

static bool has_matter(struct world *world, const char *id) { return strstr(world_must(world, A, "matter list --json"), id); }

static const char *key_path(struct world *world, const char *name) {
    static char path[512];
    (void)snprintf(path, sizeof path, "%s/../%s", world_dir(world, A), name);
    return path;
}

static void key_share(struct world *world, const char *name) {
    world_must(world, A, "trust psk b --create %s", key_path(world, name));
    world_must(world, B, "trust psk a --file %s", key_path(world, name));
    world_run(world, MINUTE);
}

static void policy_set(struct world *world, const char *text) {
    world_stop(world, A);
    assert_int_equal(dir_write(world_dir(world, A), DIR_POLICY, bytes_of_text(text), 0600), OK);
    world_start(world, A);
    world_run(world, MINUTE);
}

static size_t sibling(struct world *world, size_t first) {
    size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    return node;
}

static const char *short_id(const struct world *world, size_t node) {
    static char hex[9];
    hex_encode(hex, bytes_of(world->nodes[node].engine->node_id, 4));
    return hex;
}

static bool nobody(size_t by, size_t whom) {
    (void)by;
    (void)whom;
    return false;
}

/* --- tests --- */

/* When stronger keys become available, a new epoch starts at once. Each object keeps the protection that it was sealed with. */
static void test_every_slot(void **state) {
    struct world *world = *state = world_open_where(2, 301, nobody);
    world_cut(world, A, B);
    world_must(world, A, "trust add %s/../b.card --as b --yes", world_dir(world, A));
    world_must(world, B, "trust add %s/../a.card --as a --yes", world_dir(world, B));
    world_publish(world, A, "early.example", "amber", "b");
    world_run(world, MINUTE);
    world_heal(world, A, B);
    world_run(world, 2 * MINUTE);
    assert_int_equal(last_strength(world), STRENGTH_ML_KEM); /* of the copy that has waited */
    assert_int_equal(published(world, "hybrid.example", "b"), STRENGTH_ML_KEM);
    key_share(world, "ab.key");
    assert_int_equal(published(world, "keyed.example", "b"), STRENGTH_ALL);
    const size_t second = sibling(world, A);
    assert_int_equal(published(world, "both.example", "b"), STRENGTH_ALL);
    assert_non_null(strstr(why(world, A, "early.example"), HYBRID));
    assert_non_null(strstr(why(world, A, "hybrid.example"), HYBRID));
    assert_non_null(strstr(why(world, A, "keyed.example"), KEYED));
    assert_non_null(strstr(why(world, second, "both.example"), KEYED));
    assert_non_null(strstr(world_must(world, A, "status --json"), "\"sealed_with\":" HYBRID));
    assert_non_null(strstr(world_must(world, A, "ledger show --json"), "\"sealed_with\":" KEYED));
    all_epochs_check(world);
    world_close(world);
}

/* Replacing a key starts a new epoch, although the kinds of keys in use stay the same. */
static void test_identity(void **state) {
    struct world *world = *state = world_open(2, 302);
    world_run(world, MINUTE);
    key_share(world, "one.key");
    published(world, "first.example", "b");
    const uint64_t epoch = last_epoch(world);
    published(world, "second.example", "b");
    assert_int_equal(last_epoch(world), epoch);
    key_share(world, "two.key");
    assert_int_equal(published(world, "third.example", "b"), STRENGTH_ALL);
    assert_int_not_equal(last_epoch(world), epoch);
    world_close(world);
}

/* If one of the author agency's own nodes has no ML-KEM key, the epoch loses ML-KEM protection. The publisher is warned, and a
   policy with `ml_kem` still publishes. */
static void test_weak_own_node(void **state) {
    struct world *world = *state = world_open(2, 303);
    policy_set(world, "version: 1\nlabels:\n  TLP:AMBER: {ml_kem: yes}\n");
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_run(world, MINUTE);
    assert_int_equal(published(world, "weak.example", "b"), STRENGTH_X25519);
    assert_non_null(strstr(why(world, A, "weak.example"), "\"X25519\""));
    assert_true(has_matter(world, "trust-ml-kem-"));
    world_start(world, second);
    world_run(world, 2 * MINUTE);
    assert_int_equal(published(world, "strong.example", "b"), STRENGTH_ML_KEM);
    assert_false(has_matter(world, "trust-ml-kem-"));
    all_epochs_check(world);
    world_close(world);
}

static void refused_for(struct world *world, const char *node) {
    char named[64];
    (void)snprintf(named, sizeof named, "%s", node);
    world_refused(world, A, "keys.pre-shared", "publish %s --format list --tlp amber --to b",
                  world_file(world, "v", "no.example\n"));
    assert_true(strstr(world_said(world), named) || strstr(world_blamed(world), named));
    assert_true(has_matter(world, "trust-keyless-"));
}

/* If the policy requires a pre-shared key, the partner gets a separate epoch, and receives nothing while a node of either agency
   lacks the key. */
static void test_required(void **state) {
    struct world *world = *state = world_open(3, 304);
    policy_set(world, "version: 1\nagencies:\n  b: {pre_shared_key: yes}\n");
    refused_for(world, "this node");
    key_share(world, "ab.key");
    assert_int_equal(published(world, "all.example", "b,c"), STRENGTH_ALL);
    assert_true(world_finds(world, C, "all.example"));
    assert_non_null(strstr(why(world, A, "all.example"), HYBRID)); /* c's copy of the object is sealed with X25519 and ML-KEM */
    const size_t theirs = declared_complete(world, B);             /* a copy would have the key */
    refused_for(world, short_id(world, theirs));
    world_must(world, theirs, "trust psk a --file %s", key_path(world, "ab.key"));
    const size_t ours = sibling(world, A);
    assert_int_equal(published(world, "four.example", "b"), STRENGTH_ALL);
    assert_true(world_finds(world, theirs, "four.example") && world_finds(world, ours, "four.example"));
    world_must(world, A, "trust psk a --create %s", key_path(world, "own.key"));
    world_run(world, MINUTE);
    refused_for(world, short_id(world, ours));
    world_must(world, ours, "trust psk a --file %s", key_path(world, "own.key"));
    world_run(world, MINUTE);
    assert_int_equal(published(world, "again.example", "b"), STRENGTH_ALL);
    assert_true(world_finds(world, ours, "again.example"));
    assert_false(has_matter(world, "trust-keyless-"));
    all_epochs_check(world);
    world_close(world);
}

/* A node also reads what its sibling tells a partner about their key. That says nothing about the agency's secret. */
static void test_sibling_tells_a_partner(void **state) {
    struct world *world = *state = world_open(2, 314);
    policy_set(world, "version: 1\nagencies:\n  b: {pre_shared_key: yes}\n");
    const size_t ours = sibling(world, A);
    const struct engine *first = world->nodes[A].engine;
    const struct engine *second = world->nodes[ours].engine;
    assert_true(preshared_held(first, first->agency_id, second->node_id));
    assert_true(preshared_held(second, first->agency_id, first->node_id));
    key_share(world, "ab.key");
    world_must(world, ours, "trust psk b --file %s", key_path(world, "ab.key"));
    world_run(world, MINUTE);
    assert_true(preshared_held(first, first->agency_id, second->node_id));
    assert_true(preshared_held(second, first->agency_id, first->node_id));
    assert_int_equal(published(world, "keyed.example", "b"), STRENGTH_ALL);
    world_must(world, ours, "trust psk b --remove");
    world_run(world, MINUTE);
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_int_equal(published(world, "later.example", "b"), STRENGTH_ALL);
    assert_true(world_finds(world, ours, "later.example"));
    assert_false(has_matter(world, "trust-keyless-"));
    world_close(world);
}

/* If a required key is lost between the policy's decision and the sealing, no block is made. */
static void test_keys_change_meanwhile(void **state) {
    struct world *world = *state = world_open(2, 305);
    struct audience audience = {0};
    policy_set(world, "version: 1\nagencies:\n  b: {pre_shared_key: yes}\n");
    key_share(world, "ab.key");
    struct engine *engine = world->nodes[A].engine;
    for (size_t i = 0; i < 2; i++) assert_int_equal(audience_add(&audience, engine->gossip, i, world_now_ms(world)), OK);
    slots_fill(engine, &audience);
    assert_true(slots_allowed(engine, &audience, 1u << TLP_AMBER));
    world_must(world, B, "trust psk a --remove");
    world_run(world, MINUTE);
    slots_fill(engine, &audience);
    assert_false(slots_allowed(engine, &audience, 1u << TLP_AMBER));
    audience_free(&audience);
    world_close(world);
}

/* b is lost, and its successor is restored from a backup. Returns the successor, which does not run yet. */
static size_t succeeded(struct world *world) {
    char dir[WORLD_DIR_BYTES];
    world_must(world, B, "backup %s", key_path(world, "b.backup"));
    world_stop(world, A); /* the backup has the secret of the open epoch */
    world_start(world, A);
    world_run(world, MINUTE);
    assert_int_equal(published(world, "late.example", "b"), STRENGTH_ALL);
    world_crash(world, B);
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    const size_t heir = world_add(world, dir);
    world_must(world, heir, "restore %s --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000",
               key_path(world, "b.backup"));
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, heir, "card")));
    return heir;
}

static const struct say_session *session_to(const struct world *world, size_t node) {
    for (size_t i = 0; i < SAY_SESSIONS_MAX; i++) {
        const struct say_session *session = &says_of(world->nodes[A].engine)->sessions[i];
        if (session->out && memcmp(session->node_id, world->nodes[node].engine->node_id, NODE_ID_BYTES) == 0) return session;
    }
    return NULL;
}

/* The secrets that a restored node gets over the link are protected like their epochs. The backup has kept the agency's secret. */
static void test_secrets_over_the_link(void **state) {
    struct world *world = *state = world_open(2, 306);
    uint8_t lost[PRESHARED_BYTES] = {1};
    uint8_t kept[PRESHARED_BYTES] = {2};
    world_run(world, MINUTE);
    key_share(world, "ab.key");
    const size_t heir = succeeded(world);
    assert_int_equal(agency_secret_get(lost, world_dir(world, B)), OK);
    assert_int_equal(agency_secret_get(kept, world_dir(world, heir)), OK);
    assert_memory_equal(lost, kept, sizeof kept);
    world_start(world, heir);
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, heir, "late.example"));
    const struct say_session *session = session_to(world, heir);
    assert_non_null(session);
    assert_int_equal(session->strength, STRENGTH_ALL);
    assert_int_equal(found_strength(world, A, bytes_of(session->opening, sizeof session->opening - SIGN_BYTES)), STRENGTH_ALL);
    world_close(world);
}

/* A basic node opens no session: it gets the secrets through the log, in an epoch with that key. */
static void test_secrets_through_the_log(void **state) {
    struct world *world = *state = world_open(2, 307);
    world_run(world, MINUTE);
    key_share(world, "ab.key");
    const size_t heir = succeeded(world);
    const uint64_t head = head_of(world, A);
    world_announce(world, heir, WORLD_BASIC);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, heir, "late.example"));
    assert_true(head_of(world, A) > head);
    assert_int_equal(last_strength(world), STRENGTH_ALL);
    world_close(world);
}

/* A successor without the key gets no secrets of epochs that had it, until the key is installed. */
static void test_secrets_wait_for_the_key(void **state) {
    struct world *world = *state = world_open(2, 308);
    world_run(world, MINUTE);
    key_share(world, "ab.key");
    const size_t heir = succeeded(world);
    world_cut(world, A, heir);
    world_start(world, heir);
    world_must(world, heir, "trust psk a --remove");
    world_heal(world, A, heir);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, heir, "late.example"));
    world_must(world, heir, "trust psk a --file %s", key_path(world, "ab.key"));
    world_run(world, 3 * MINUTE);
    assert_true(world_finds(world, heir, "late.example"));
    world_close(world);
}

/* A restored node gets no secrets of epochs that had a pre-shared key while a has replaced that key and no node of b has the new
   one. */
static void test_secrets_wait_for_a_new_key(void **state) {
    struct world *world = *state = world_open(2, 309);
    world_run(world, MINUTE);
    key_share(world, "one.key");
    const size_t heir = succeeded(world);
    world_must(world, A, "trust psk b --create %s", key_path(world, "two.key"));
    world_start(world, heir);
    world_run(world, 5 * MINUTE);
    assert_false(world_finds(world, heir, "late.example"));
    assert_non_null(strstr(why(world, A, "late.example"), KEYED));
    /* Once the pre-shared key is removed, the secrets are sent, and a no longer claims that such a key protects the object. */
    world_must(world, A, "trust psk b --remove");
    world_run(world, 3 * MINUTE);
    assert_true(world_finds(world, heir, "late.example"));
    assert_non_null(strstr(why(world, A, "late.example"), HYBRID));
    world_close(world);
}

static void recalled(struct world *world, const char *value) {
    char id[64];
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, value));
    world_must(world, A, "recall %s --reason wrong", id);
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, value));
}

/* A recall seals the remaining objects of its block again. If weaker keys are in use by then, those objects are permanently less
   protected. */
static void test_recall_seals_again(void **state) {
    struct world *world = *state = world_open(2, 310);
    world_run(world, MINUTE);
    key_share(world, "ab.key");
    world_publish(world, A, "one.example\ntwo.example\nstays.example\n", "amber", "b");
    world_run(world, MINUTE);
    assert_non_null(strstr(why(world, A, "stays.example"), KEYED));
    world_must(world, B, "trust psk a --remove");
    world_run(world, MINUTE);
    recalled(world, "one.example");
    assert_non_null(strstr(why(world, A, "stays.example"), HYBRID));
    assert_non_null(strstr(world_must(world, A, "status --json"), "\"sealed_with\":" HYBRID));
    key_share(world, "new.key");
    recalled(world, "two.example");
    assert_non_null(strstr(why(world, A, "stays.example"), HYBRID));
    world_close(world);
}

/* If a pre-shared key is required, an own node that lacks the agency's secret cannot open the objects that a recall seals again. */
static void test_recall_keeps_a_required_key(void **state) {
    struct world *world = *state = world_open(2, 311);
    policy_set(world, "version: 1\nagencies:\n  b: {pre_shared_key: yes}\n");
    key_share(world, "ab.key");
    const size_t ours = sibling(world, A);
    world_publish(world, A, "one.example\nstays.example\n", "amber", "b");
    world_must(world, ours, "trust psk a --create %s", key_path(world, "own.key"));
    world_run(world, MINUTE);
    recalled(world, "one.example");
    assert_non_null(strstr(why(world, A, "stays.example"), KEYED));
    assert_false(world_finds(world, ours, "one.example"));
    assert_true(world_finds(world, ours, "stays.example") && world_finds(world, B, "stays.example"));
    all_epochs_check(world);
    world_close(world);
}

/* Publishes into a's outbox, has `node` change its key with a, and lets the outbox drain. */
static void boxed_until(struct world *world, const char *value, size_t node, const char *change) {
    world->nodes[A].engine->signing_away = true;
    world_publish(world, A, value, "amber", "b,c");
    world_must(world, node, "trust psk a %s", change);
    world_run(world, MINUTE);
    world->nodes[A].engine->signing_away = false;
    world_run(world, 2 * MINUTE);
    assert_false(world_finds(world, B, value));
}

/* Acknowledged objects wait for a required key that goes missing while they are in the outbox. */
static void test_outbox_waits_for_the_key(void **state) {
    struct world *world = *state = world_open(3, 312);
    char create[600];
    policy_set(world, "version: 1\nagencies:\n  b: {pre_shared_key: yes}\n");
    key_share(world, "ab.key");
    boxed_until(world, "theirs.example", B, "--remove");
    assert_true(world_finds(world, C, "theirs.example"));
    world_must(world, B, "trust psk a --file %s", key_path(world, "ab.key"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "theirs.example"));
    const size_t ours = sibling(world, A);
    (void)snprintf(create, sizeof create, "--create %s", key_path(world, "own.key"));
    boxed_until(world, "ours.example", ours, create);
    world_must(world, A, "trust psk a --file %s", key_path(world, "own.key"));
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "ours.example") && world_finds(world, C, "ours.example"));
    world_close(world);
}

/* Copies that are still to be sent to a partner wait if the required pre-shared key goes missing between two batches. */
static void test_copies_wait_for_the_key(void **state) {
    struct world *world = *state = world_open(3, 313);
    char value[32];
    policy_set(world, "version: 1\nagencies:\n  b: {pre_shared_key: yes}\n");
    key_share(world, "ab.key");
    struct engine *engine = world->nodes[A].engine;
    owed_of(engine)->look_ms = UINT64_MAX;
    for (int i = 0; i < 20; i++) { /* enough pages that sending them takes more than one batch */
        (void)snprintf(value, sizeof value, "n%d.example", i);
        world_publish(world, A, value, "amber", "b,c");
    }
    owed_of(engine)->look_ms = 0;
    owed_pump(engine);
    store_wait(engine->store);
    outbox_stored(engine, ticket_of(TICKET_OUTBOX, outbox_of(engine)->tickets));
    owed_pump(engine);
    assert_true(delivery_of(engine)->open && !delivery_of(engine)->flushing);
    preshared_told_by(engine, world->nodes[B].engine->node_id)->proof[0] ^= 1;
    engine->facts_changes++;
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, value));
    key_share(world, "new.key");
    assert_true(world_finds(world, B, "n0.example") && world_finds(world, B, value));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_every_slot),
        world_test(test_identity),
        world_test(test_weak_own_node),
        world_test(test_required),
        world_test(test_sibling_tells_a_partner),
        world_test(test_keys_change_meanwhile),
        world_test(test_secrets_over_the_link),
        world_test(test_secrets_through_the_log),
        world_test(test_secrets_wait_for_the_key),
        world_test(test_secrets_wait_for_a_new_key),
        world_test(test_recall_seals_again),
        world_test(test_recall_keeps_a_required_key),
        world_test(test_outbox_waits_for_the_key),
        world_test(test_copies_wait_for_the_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
