/* agency_choice: which chain a partner keeps after receiving two chains of one agency, and what a thief can do with each stolen
   key. */
#include "crypto/agency_charter.h"
#include "crypto/agency_choice.h"
#include "crypto/units.h"
#include "tests/unit/support/fixture_crypto.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

/* Key seeds: the root keys of generations 0, 1 and 2, ops keys, and nodes (a node's CURVE key uses the next number). */
enum { ROOT_0 = 10, ROOT_1 = 20, ROOT_2 = 25, OPS = 30, OPS_NEW = 31, NODE = 40, SECOND = 50, HIDDEN = 60 };

struct chain {
    struct buf bytes;
    struct agency agency;
};

static enum err record_add(struct chain *chain, struct buf *body, uint32_t signer) {
    fixture_record(&chain->bytes, bytes_of_buf(body), &signer, 1);
    buf_free(body);
    return agency_parse(&chain->agency, bytes_of_buf(&chain->bytes), NULL);
}

static void node_add(struct chain *chain, uint32_t number, uint32_t signer) {
    struct agency_node node = fixture_node(number);
    struct buf body = {0};
    assert_int_equal(agency_draft_node(&body, &chain->agency, &node, FIXTURE_NOW_MS), OK);
    assert_int_equal(record_add(chain, &body, signer), OK);
}

static void node_renew(struct chain *chain, uint32_t number, uint32_t signer, uint64_t days) {
    struct agency_node node = fixture_node(number);
    struct buf body = {0};
    node.not_before_ms += days * DAY_MS;
    node.not_after_ms += days * DAY_MS;
    assert_int_equal(agency_draft_node(&body, &chain->agency, &node, FIXTURE_NOW_MS), OK);
    assert_int_equal(record_add(chain, &body, signer), OK);
}

static void node_revoke(struct chain *chain, size_t index, uint32_t signer) {
    static const uint8_t hash[HASH_BYTES] = {0};
    struct buf body = {0};
    assert_int_equal(agency_draft_revoke(&body, &chain->agency, chain->agency.nodes[index].id, 0, hash, FIXTURE_NOW_MS), OK);
    assert_int_equal(record_add(chain, &body, signer), OK);
}

static enum err charter_add(struct chain *chain, uint32_t signer, uint64_t now_ms) {
    struct buf body = {0};
    assert_int_equal(agency_draft_charter(&body, &chain->agency, now_ms), OK);
    return record_add(chain, &body, signer);
}

/* Rotates the root keys, keeping the chain's present nodes. */
static void rotate(struct chain *chain, uint32_t root, uint32_t next, uint32_t ops) {
    struct agency_root_draft draft = fixture_root(1, root, next, 1, ops);
    struct buf body = {0};
    for (size_t i = 0; i < chain->agency.node_count; i++)
        if (!chain->agency.nodes[i].revoked)
            memcpy(draft.surviving[draft.surviving_count++], chain->agency.nodes[i].id, NODE_ID_BYTES);
    assert_int_equal(agency_draft_root(&body, &chain->agency, &draft, FIXTURE_NOW_MS), OK);
    assert_int_equal(record_add(chain, &body, root), OK);
}

static struct chain agency_new(bool chartered) {
    struct chain chain = {0};
    struct agency_root_draft root = fixture_root(1, ROOT_0, ROOT_1, 1, OPS);
    struct buf body = {0};
    assert_int_equal(agency_draft_root(&body, NULL, &root, FIXTURE_NOW_MS), OK);
    assert_int_equal(record_add(&chain, &body, ROOT_0), OK);
    node_add(&chain, NODE, OPS);
    if (chartered) assert_int_equal(charter_add(&chain, ROOT_0, FIXTURE_NOW_MS), OK);
    return chain;
}

/* Computes the agency's state after the chain's last record, for a chain that the parser would not accept yet. */
static void root_follow(struct chain *chain, const struct agency *before) {
    struct cursor cursor = cursor_of(bytes_of_buf(&chain->bytes));
    struct bytes record = {0};
    while (cursor.left > 0) record = cursor_take(&cursor, cursor_u16(&cursor));
    chain->agency = *before;
    chain->agency.held = 1;
    assert_int_equal(agency_apply(&chain->agency, record), OK);
}

static struct chain copy_of(const struct chain *chain) {
    struct chain copy = {.agency = chain->agency};
    buf_put(&copy.bytes, bytes_of_buf(&chain->bytes));
    return copy;
}

/* Simulates a node that stores the chain `held` and receives `other`. Afterwards `held` is the chain that the node keeps. */
static enum agency_choice hear(struct chain *held, const struct chain *other) {
    struct buf chosen = {0};
    enum agency_choice choice;
    assert_int_equal(agency_choose(&chosen, &choice, bytes_of_buf(&held->bytes), bytes_of_buf(&other->bytes)), OK);
    assert_int_equal(chosen.size > 0, choice == AGENCY_GROWS || choice == AGENCY_OVERRULED);
    if (chosen.size == 0) return choice;
    buf_free(&held->bytes);
    held->bytes = chosen;
    assert_int_equal(agency_parse(&held->agency, bytes_of_buf(&held->bytes), NULL), OK);
    return choice;
}

static bool names(const struct chain *chain, uint32_t number) {
    const struct agency_node node = fixture_node(number);
    uint8_t id[NODE_ID_BYTES];
    agency_node_id(id, chain->agency.id, node.sign_public);
    const struct agency_node *known = agency_node_find(&chain->agency, id);
    return known && !known->revoked;
}

static void assert_same(const struct chain *one, const struct chain *two) {
    assert_true(bytes_equal(bytes_of_buf(&one->bytes), bytes_of_buf(&two->bytes)));
}

static void drop(struct chain *chain) { buf_free(&chain->bytes); }

/* Once the root keys have signed a charter (the list of nodes), a thief of ops.key can renew a node's certificate, but cannot add a
   node, change its CURVE key, or invalidate its entries. */
static void test_ops_key(void **state) {
    (void)state;
    struct chain chain = agency_new(true);
    struct buf body = {0};
    node_add(&chain, HIDDEN, OPS);
    assert_false(names(&chain, HIDDEN));
    assert_int_equal(chain.agency.record_count, 3); /* the ineffective record is still counted, as released versions count it */
    struct agency_node moved = fixture_node(NODE);
    memcpy(moved.curve_public, fixture_node(HIDDEN).curve_public, CURVE_KEY_BYTES);
    assert_int_equal(agency_draft_node(&body, &chain.agency, &moved, FIXTURE_NOW_MS), OK);
    assert_int_equal(record_add(&chain, &body, OPS), OK);
    assert_memory_equal(chain.agency.nodes[0].curve_public, fixture_node(NODE).curve_public, CURVE_KEY_BYTES);
    node_renew(&chain, NODE, OPS, 30);
    assert_int_equal(chain.agency.nodes[0].not_after_ms, FIXTURE_NOW_MS + 120 * DAY_MS);
    node_add(&chain, SECOND, ROOT_0);
    assert_true(names(&chain, SECOND));
    node_revoke(&chain, 0, OPS);
    assert_false(names(&chain, NODE));
    assert_true(chain.agency.nodes[0].suspended);
    assert_int_equal(chain.agency.nodes[0].revoked_seq, AGENCY_UNCUT);
    node_revoke(&chain, 0, ROOT_0);
    assert_false(names(&chain, NODE) || chain.agency.nodes[0].suspended);
    assert_int_equal(chain.agency.nodes[0].revoked_seq, 0);
    node_revoke(&chain, 0, OPS);
    assert_false(chain.agency.nodes[0].suspended); /* the root keys' decision replaces the suspension */
    drop(&chain);
}

/* A charter (the root-signed list of an agency's nodes) must be signed by the current root keys, name its position, and be the only
   one in its chain. */
static void test_charter(void **state) {
    (void)state;
    struct chain chain = agency_new(false), wrong = copy_of(&chain);
    assert_int_equal(charter_add(&wrong, OPS, FIXTURE_NOW_MS), ERR_SIGNATURE);
    drop(&wrong);
    wrong = copy_of(&chain);
    assert_int_equal(charter_add(&wrong, ROOT_1, FIXTURE_NOW_MS), ERR_SIGNATURE);
    drop(&wrong);
    const uint32_t count = chain.agency.record_count;
    assert_int_equal(charter_add(&chain, ROOT_0, FIXTURE_NOW_MS), OK);
    assert_true(chain.agency.chartered);
    assert_int_equal(chain.agency.record_count, count);
    wrong = copy_of(&chain);
    assert_int_equal(charter_add(&wrong, ROOT_0, FIXTURE_NOW_MS + 1), ERR_EXISTS);
    drop(&wrong);
    drop(&chain);
}

/* A thief sent one partner an extra node, another a revocation, and the third a chain of maximum length. The owner's later key
   rotation overrides all three permanently. */
static void test_rotation_overrules(void **state) {
    (void)state;
    for (int chartered = 0; chartered < 2; chartered++) {
        struct chain owner = agency_new(chartered), partners[3], late;
        for (size_t i = 0; i < 3; i++) partners[i] = copy_of(&owner);
        node_add(&partners[0], HIDDEN, OPS);
        node_revoke(&partners[1], 0, OPS);
        for (uint64_t day = 0; partners[2].agency.held < 40; day++) node_renew(&partners[2], NODE, OPS, day);
        late = copy_of(&partners[2]);
        rotate(&owner, ROOT_1, ROOT_2, OPS_NEW);
        for (size_t i = 0; i < 3; i++) {
            assert_int_equal(hear(&partners[i], &owner), AGENCY_OVERRULED);
            assert_same(&partners[i], &owner);
            assert_true(names(&partners[i], NODE));
            assert_false(names(&partners[i], HIDDEN));
            assert_int_equal(hear(&partners[i], &late), AGENCY_SAME);
            drop(&partners[i]);
        }
        drop(&owner);
        drop(&late);
    }
}

/* A stolen root.key is used before and after the rotation. The thief's node and revocation are valid until the owner rotates, and
   never again. */
static void test_root_key(void **state) {
    (void)state;
    struct chain owner = agency_new(true), thief = copy_of(&owner), partner = copy_of(&owner);
    node_add(&thief, HIDDEN, ROOT_0);
    node_revoke(&thief, 0, ROOT_0);
    assert_int_equal(hear(&partner, &thief), AGENCY_GROWS);
    assert_true(names(&partner, HIDDEN));
    rotate(&owner, ROOT_1, ROOT_2, OPS_NEW);
    assert_int_equal(hear(&partner, &owner), AGENCY_OVERRULED);
    node_add(&thief, SECOND, ROOT_0);
    assert_int_equal(hear(&partner, &thief), AGENCY_SAME);
    assert_same(&partner, &owner);
    assert_true(names(&partner, NODE));
    assert_false(names(&partner, HIDDEN) || names(&partner, SECOND));
    drop(&owner);
    drop(&thief);
    drop(&partner);
}

/* The newest charter (the root-signed list of nodes) replaces the previous one, and overrides what an ops key signed before it. */
static void test_charter_again(void **state) {
    (void)state;
    struct chain chain = agency_new(true), before = copy_of(&chain), next = {0};
    struct buf body = {0}, record = {0};
    rotate(&chain, ROOT_1, ROOT_2, OPS_NEW);
    const uint32_t signer = ROOT_1;
    assert_int_equal(agency_draft_charter(&body, &chain.agency, FIXTURE_NOW_MS + 1), OK);
    fixture_record(&record, bytes_of_buf(&body), &signer, 1);
    struct bytes charter = bytes_of(record.data + 2, record.size - 2);
    assert_int_equal(agency_with_charter(&next.bytes, bytes_of_buf(&chain.bytes), charter), OK);
    assert_int_equal(agency_parse(&next.agency, bytes_of_buf(&next.bytes), NULL), OK);
    assert_true(bytes_equal(agency_charter_of(bytes_of_buf(&next.bytes)), charter));
    assert_int_equal(hear(&chain, &next), AGENCY_GROWS);
    assert_int_equal(hear(&before, &next), AGENCY_GROWS);
    assert_same(&chain, &next);
    assert_same(&before, &next);
    struct chain short_one = agency_new(false);
    assert_int_equal(agency_with_charter(&body, bytes_of_buf(&short_one.bytes), charter), ERR_CHAIN);
    drop(&short_one);
    buf_free(&body);
    buf_free(&record);
    drop(&chain);
    drop(&before);
    drop(&next);
}

/* If a chain forks after a charter (the root-signed list of nodes), all partners choose the same branch, whichever they received
   first. A branch signed by root keys wins over any other. */
static void test_convergence(void **state) {
    (void)state;
    struct chain start = agency_new(true), one = copy_of(&start), two = copy_of(&start), root = copy_of(&start);
    node_renew(&one, NODE, OPS, 1);
    node_renew(&two, NODE, OPS, 2);
    struct chain a = copy_of(&one), b = copy_of(&two);
    enum agency_choice first = hear(&a, &two), second = hear(&b, &one);
    assert_true((first == AGENCY_OVERRULED) != (second == AGENCY_OVERRULED));
    assert_same(&a, &b);
    node_renew(&two, NODE, OPS, 3);
    hear(&a, &two);
    assert_same(&a, &two);
    node_add(&root, SECOND, ROOT_0);
    assert_int_equal(hear(&a, &root), AGENCY_OVERRULED);
    assert_same(&a, &root);
    assert_int_equal(hear(&a, &two), AGENCY_SAME);
    drop(&start);
    drop(&one);
    drop(&two);
    drop(&root);
    drop(&a);
    drop(&b);
}

/* Root keys add and renew nodes on a copy of the chain from before a revocation. The revoked node does not come back. */
static void test_revocation_stays(void **state) {
    (void)state;
    struct chain revoking = agency_new(true), outdated = copy_of(&revoking);
    node_revoke(&revoking, 0, ROOT_0);
    node_add(&outdated, SECOND, ROOT_0);
    node_renew(&outdated, SECOND, ROOT_0, 1);
    assert_int_equal(hear(&revoking, &outdated), AGENCY_SAME);
    assert_int_equal(hear(&outdated, &revoking), AGENCY_OVERRULED);
    assert_true(outdated.agency.nodes[0].revoked);
    drop(&revoking);
    drop(&outdated);
}

/* If a chain without a charter (the root-signed list of nodes) forks, the branch that arrived first stays, as in released
   versions. */
static void test_parted(void **state) {
    (void)state;
    struct chain one = agency_new(false), two = copy_of(&one);
    node_add(&one, SECOND, OPS);
    node_add(&two, HIDDEN, OPS);
    assert_int_equal(hear(&one, &two), AGENCY_PARTED);
    assert_true(names(&one, SECOND));
    drop(&one);
    drop(&two);
}

/* If the next root key is stolen too and both sides rotate, nobody can tell the owner from the thief. */
static void test_split(void **state) {
    (void)state;
    struct chain owner = agency_new(true), thief = copy_of(&owner);
    rotate(&owner, ROOT_1, ROOT_2, OPS_NEW);
    rotate(&thief, ROOT_1, HIDDEN, OPS_NEW);
    assert_int_equal(hear(&owner, &thief), AGENCY_SPLIT);
    assert_int_equal(hear(&thief, &owner), AGENCY_SPLIT);
    drop(&owner);
    drop(&thief);
}

/* A partner that runs a released version forwards the chain without its charter (the root-signed list of nodes). That must not
   remove the stored charter. */
static void test_released(void **state) {
    (void)state;
    struct chain owner = agency_new(true), partner = copy_of(&owner), relayed = {0};
    node_renew(&owner, NODE, OPS, 1);
    assert_true(agency_released(&relayed.bytes, bytes_of_buf(&owner.bytes)));
    assert_int_equal(agency_parse(&relayed.agency, bytes_of_buf(&relayed.bytes), NULL), OK);
    assert_false(relayed.agency.chartered);
    assert_memory_equal(relayed.agency.head, owner.agency.head, HASH_BYTES);
    assert_int_equal(hear(&partner, &relayed), AGENCY_GROWS);
    assert_same(&partner, &owner);
    assert_int_equal(hear(&partner, &relayed), AGENCY_SAME);
    assert_int_equal(hear(&relayed, &owner), AGENCY_GROWS);
    assert_same(&relayed, &owner);
    drop(&owner);
    drop(&partner);
    drop(&relayed);
}

/* Checks that the auditor's tool, which shares no code with this program, finds the same nodes and revocation points in the
   chain. */
static void assert_audited(const struct chain *chain) {
    char told[64 + AGENCY_NODES_MAX * 64] = "", said[sizeof told] = "", *line;
    char hex[2 * HASH_BYTES + 1];
    hex_encode(hex, bytes_of(chain->agency.id, AGENCY_ID_BYTES));
    size_t at = (size_t)snprintf(told, sizeof told, "%s", hex);
    for (size_t i = 0; i < chain->agency.node_count; i++) {
        const struct agency_node *node = &chain->agency.nodes[i];
        hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
        at += (size_t)snprintf(told + at, sizeof told - at, " %s:%lld", hex, node->revoked ? (long long)node->revoked_seq : -1ll);
    }
    struct buf command = {0};
    line = calloc(1, 2 * chain->bytes.size + 1);
    assert_non_null(line);
    hex_encode(line, bytes_of_buf(&chain->bytes));
    buf_put_format(
        &command,
        "/usr/bin/python3 -B - 2>&1 <<'END'\nimport sys\nsys.path.insert(0, 'deploy/audit')\nfrom verify_ledger import "
        "chain_nodes\n"
        "agency, nodes, cuts = chain_nodes(bytes.fromhex('%s'))\n"
        "print(agency.hex(), *('%%s:%%d' %% (node.hex(), cuts[node][0] if node in cuts else -1) for node in nodes))\nEND\n",
        line);
    buf_put_u8(&command, 0);
    FILE *tool = popen((const char *)command.data, "r");
    assert_non_null(tool);
    assert_non_null(fgets(said, sizeof said, tool));
    assert_int_equal(pclose(tool), 0);
    said[strcspn(said, "\n")] = 0;
    assert_string_equal(said, told);
    buf_free(&command);
    free(line);
}

static void test_audited(void **state) {
    (void)state;
    if (system("/usr/bin/python3 -c 'import cryptography' 2>/dev/null") != 0) {
        print_message("python3-cryptography is not installed\n");
        skip();
    }
    struct chain owner = agency_new(false);
    node_add(&owner, SECOND, OPS);
    node_revoke(&owner, 0, OPS);
    assert_audited(&owner);
    assert_int_equal(charter_add(&owner, ROOT_0, FIXTURE_NOW_MS), OK);
    node_add(&owner, HIDDEN, OPS); /* an ops key can no longer add a node */
    assert_audited(&owner);
    rotate(&owner, ROOT_1, ROOT_2, OPS_NEW);
    assert_audited(&owner);
    drop(&owner);
}

/* A chain of maximum length can be compacted to its ROOT records, a new ROOT and a charter (the root-signed list of nodes). Holders
   of the long chain accept the short one. */
static void test_room(void **state) {
    (void)state;
    struct chain owner = agency_new(false), full, shorter = {0};
    while (owner.agency.held < AGENCY_RECORDS_MAX) node_renew(&owner, NODE, OPS, owner.agency.held);
    full = copy_of(&owner);
    assert_int_equal(agency_roots(&shorter.bytes, bytes_of_buf(&owner.bytes)), OK);
    shorter.agency = owner.agency;
    shorter.agency.held = 1;
    struct agency_root_draft draft = fixture_root(1, ROOT_1, ROOT_2, 1, OPS_NEW);
    struct buf body = {0};
    memcpy(draft.surviving[draft.surviving_count++], owner.agency.nodes[0].id, NODE_ID_BYTES);
    assert_int_equal(agency_draft_root(&body, &shorter.agency, &draft, FIXTURE_NOW_MS), OK);
    assert_int_equal(record_add(&shorter, &body, ROOT_1), ERR_CHAIN); /* a compacted chain is invalid until its charter follows */
    root_follow(&shorter, &owner.agency);
    assert_int_equal(charter_add(&shorter, ROOT_1, FIXTURE_NOW_MS), OK);
    assert_true(shorter.agency.records_absent);
    assert_int_equal(shorter.agency.record_count, AGENCY_RECORDS_MAX + 1);
    assert_true(names(&shorter, NODE));
    assert_false(agency_released(&body, bytes_of_buf(&shorter.bytes)));
    if (system("/usr/bin/python3 -c 'import cryptography' 2>/dev/null") == 0) assert_audited(&shorter);
    assert_int_equal(hear(&full, &shorter), AGENCY_OVERRULED);
    assert_same(&full, &shorter);
    node_renew(&shorter, NODE, OPS_NEW, 300);
    assert_int_equal(hear(&full, &shorter), AGENCY_GROWS);
    assert_int_equal(hear(&full, &owner), AGENCY_SAME);
    buf_free(&body);
    drop(&owner);
    drop(&full);
    drop(&shorter);
}

static enum err charter_read(struct agency_charter *out, const struct buf *body, size_t size) {
    struct cursor cursor = cursor_of(bytes_of(body->data, size));
    return agency_charter_read(out, &cursor);
}

/* A charter keeps a revoked node whose log has valid entries, with the last of them. No two of its nodes share a CURVE key. */
static void test_charter_rows(void **state) {
    (void)state;
    static const uint8_t last[HASH_BYTES] = {9, 8, 7};
    static struct agency_charter charter;
    struct chain chain = agency_new(false);
    struct buf body = {0};
    char name[AGENCY_NAME_BYTES_MAX + 1];
    assert_int_equal(agency_charter_of(bytes_of_buf(&chain.bytes)).size, 0);
    node_add(&chain, SECOND, OPS);
    node_add(&chain, HIDDEN, OPS);
    node_revoke(&chain, 2, OPS);
    assert_int_equal(agency_draft_revoke(&body, &chain.agency, chain.agency.nodes[1].id, 17, last, FIXTURE_NOW_MS), OK);
    assert_int_equal(record_add(&chain, &body, OPS), OK);
    assert_int_equal(agency_draft_charter(&body, &chain.agency, FIXTURE_NOW_MS), OK);
    assert_int_equal(charter_read(&charter, &body, body.size), OK);
    assert_int_equal(charter.node_count, 2);
    const struct agency_node *revoked = &charter.nodes[charter.nodes[1].revoked];
    assert_true(charter.nodes[0].revoked != charter.nodes[1].revoked);
    assert_memory_equal(revoked->id, chain.agency.nodes[1].id, NODE_ID_BYTES);
    assert_int_equal(revoked->revoked_seq, 17);
    assert_memory_equal(revoked->revoked_hash, last, HASH_BYTES);
    for (size_t size = 0; size < body.size; size++) assert_int_not_equal(charter_read(&charter, &body, size), OK);
    assert_int_equal(record_add(&chain, &body, ROOT_0), OK);

    memcpy(chain.agency.nodes[1].curve_public, chain.agency.nodes[0].curve_public, CURVE_KEY_BYTES);
    assert_int_equal(agency_draft_charter(&body, &chain.agency, FIXTURE_NOW_MS), OK);
    assert_int_equal(charter_read(&charter, &body, body.size), ERR_EXISTS);

    assert_int_equal(agency_name_of(name, bytes_of_buf(&chain.bytes)), OK);
    assert_string_equal(name, chain.agency.name);
    assert_int_not_equal(agency_name_of(name, bytes_of_buf(&body)), OK);
    buf_free(&body);
    buf_free(&chain.bytes);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_ops_key),
                                       cmocka_unit_test(test_charter),
                                       cmocka_unit_test(test_rotation_overrules),
                                       cmocka_unit_test(test_root_key),
                                       cmocka_unit_test(test_charter_again),
                                       cmocka_unit_test(test_convergence),
                                       cmocka_unit_test(test_parted),
                                       cmocka_unit_test(test_split),
                                       cmocka_unit_test(test_released),
                                       cmocka_unit_test(test_room),
                                       cmocka_unit_test(test_audited),
                                       cmocka_unit_test(test_charter_rows),
                                       cmocka_unit_test(test_revocation_stays)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
