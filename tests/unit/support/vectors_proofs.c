#include "crypto/agency_charter.h"
#include "crypto/pair.h"
#include "gossip/records/fork.h"
#include "gossip/records/proof.h"
#include "gossip/records/recall.h"
#include "tests/unit/support/fixture_gossip.h"
#include "tests/unit/support/vectors.h"

#include <assert.h>
#include <string.h>

#define AUTHOR 100
#define OTHER  200

/* --- PROTOCOL.md 3.9: charters (root-signed lists of an agency's nodes) --- */

/* The seeds that fixture_agency uses for agency number 100. */
enum { ROOT = 110, OPS = 130, NODE = 140, NODE_NEW = 150, NODE_LATE = 160 };

static enum err record_add(struct buf *chain, struct agency *agency, struct buf *body, uint32_t signer) {
    fixture_record(chain, bytes_of_buf(body), &signer, 1);
    buf_free(body);
    return agency_parse(agency, bytes_of_buf(chain), NULL);
}

static void chain_vector(const struct buf *chain, const struct agency *agency) {
    vector_begin("3.9", "chain with a charter");
    vector_bytes("chain", chain);
    VECTOR_HEX("agency", agency->id);
    vector_number("records", agency->record_count);
    VECTOR_HEX("charter", agency->charter);
    buf_put_text(&vectors, ", \"nodes\": [");
    for (size_t i = 0; i < agency->node_count; i++) {
        char id[2 * NODE_ID_BYTES + 1];
        hex_encode(id, bytes_of(agency->nodes[i].id, NODE_ID_BYTES));
        buf_put_format(&vectors, "%s{\"id\": \"%s\", \"revoked\": %s}", i ? ", " : "", id,
                       agency->nodes[i].revoked ? "true" : "false");
    }
    buf_put_text(&vectors, "]");
    vector_end();
}

/* Writes a vector that must be refused: a charter record with the byte at `at` changed, or signed by another key. */
static void charter_refused(const struct buf *chain, const struct agency *agency, size_t at, uint32_t signer) {
    struct buf other = {0}, body = {0};
    struct agency parsed;
    buf_put(&other, bytes_of_buf(chain));
    enum err err = agency_draft_charter(&body, agency, FIXTURE_NOW_MS);
    assert(err == OK);
    if (at) body.data[at] ^= 1;
    err = record_add(&other, &parsed, &body, signer);
    vector_begin("3.9", "charter that is refused");
    vector_bytes("chain", &other);
    vector_refused(err);
    buf_free(&other);
}

static void charters(void) {
    static struct agency agency, before;
    struct buf chain = {0}, body = {0};
    struct agency_node late = fixture_node(NODE_LATE);
    static const uint8_t hash[HASH_BYTES] = {9};
    fixture_agency(&chain, &agency, AUTHOR);
    fixture_agency_node(&chain, &agency, AUTHOR, NODE_NEW);
    charter_refused(&chain, &agency, 0, OPS);
    charter_refused(&chain, &agency, 39, ROOT); /* names another preceding record */
    charter_refused(&chain, &agency, 83, ROOT); /* wrong generation */
    charter_refused(&chain, &agency, 84, ROOT); /* wrong node count */
    before = agency;
    enum err err = agency_draft_charter(&body, &agency, FIXTURE_NOW_MS);
    if (err == OK) err = record_add(&chain, &agency, &body, ROOT);
    assert(err == OK);
    chain_vector(&chain, &agency);
    err = agency_draft_node(&body, &agency, &late, FIXTURE_NOW_MS);
    if (err == OK) err = record_add(&chain, &agency, &body, OPS); /* a thief's node: this record has no effect */
    assert(err == OK && agency.node_count == before.node_count);
    chain_vector(&chain, &agency);
    err = agency_draft_revoke(&body, &agency, agency.nodes[1].id, 7, hash, FIXTURE_NOW_MS);
    if (err == OK) err = record_add(&chain, &agency, &body, ROOT);
    assert(err == OK);
    chain_vector(&chain, &agency);
    buf_free(&chain);
}

/* --- PROTOCOL.md 4.5: forks of a log --- */

static void fork_vector(const struct buf *chain, const struct agency *agency, struct bytes one, struct bytes other) {
    struct fork fork;
    enum err err = fork_read(&fork, one, other);
    if (err == OK) err = fork_verify(&fork, agency->id, agency->nodes[0].sign_public);
    vector_begin("4.5", err == OK ? "fork" : "fork that is refused");
    vector_bytes("chain", chain);
    vector_hex("first", one.data, one.size);
    vector_hex("second", other.data, other.size);
    if (err == OK) {
        vector_number("number", fork.seq);
        vector_end();
    } else
        vector_refused(err);
}

static void forks(void) {
    static struct agency agency;
    struct buf chain = {0}, runs[3] = {{0}, {0}, {0}};
    struct fork fork;
    struct entry entry;
    static const uint8_t previous[HASH_BYTES] = {5};
    fixture_agency(&chain, &agency, AUTHOR);
    for (size_t i = 0; i < 3; i++)
        fixture_entry(&runs[i], &agency, AUTHOR, ENTRY_STATEMENT, i < 2 ? 8 : 9, previous, bytes_of_text(i ? "two" : "one"));
    enum err err = fork_make(&fork, bytes_of_buf(&runs[0]), bytes_of_buf(&runs[1]));
    assert(err == OK);
    fork_vector(&chain, &agency, fork.runs[0], fork.runs[1]);
    fork_vector(&chain, &agency, fork.runs[1], fork.runs[0]);
    fork_vector(&chain, &agency, fork.runs[0], fork.runs[0]);
    fork_vector(&chain, &agency, bytes_of_buf(&runs[0]), bytes_of_buf(&runs[2])); /* entries with different numbers */
    /* Damage the first signature in a sequence of entries: the proof then extends to the next valid signature. */
    struct buf *damaged = &runs[0];
    err = entry_parse(&entry, bytes_of_buf(damaged));
    assert(err == OK);
    damaged->data[damaged->size - 1] ^= 1;
    err = fork_make(&fork, bytes_of_buf(damaged), bytes_of_buf(&runs[1]));
    assert(err == OK);
    fork_vector(&chain, &agency, fork.runs[0], fork.runs[1]);
    fixture_entry(damaged, &agency, AUTHOR, ENTRY_STATEMENT, 9, entry.id, bytes_of_text("behind"));
    err = fork_make(&fork, bytes_of_buf(damaged), bytes_of_buf(&runs[1]));
    assert(err == OK);
    fork_vector(&chain, &agency, fork.runs[0], fork.runs[1]);
    buf_free(&chain);
    for (size_t i = 0; i < 3; i++) buf_free(&runs[i]);
}

/* --- PROTOCOL.md 5.6: recalls --- */

static void recall_vector(uint64_t seq, struct bytes body) {
    struct recall recall;
    enum err err = recall_read(&recall, seq, body);
    vector_begin("5.6", err == OK ? "RECALL" : "RECALL that is refused");
    vector_number("number", seq);
    vector_hex("body", body.data, body.size);
    if (err != OK) {
        vector_refused(err);
        return;
    }
    vector_number("block", recall.block);
    vector_number("replacement", recall.replacement);
    buf_put_text(&vectors, ", \"items\": [");
    for (uint32_t i = 0, count = 0; i < BLOCK_ITEMS_MAX; i++)
        if (recall_marked(&recall, i)) buf_put_format(&vectors, "%s%u", count++ ? ", " : "", (unsigned)i);
    buf_put_text(&vectors, "]");
    vector_end();
}

static void recalls(void) {
    static const uint32_t items[][3] = {{0, 0, 0}, {0, 7, 8}, {31, 100, 4095}};
    struct buf body = {0};
    for (size_t i = 0; i < countof(items); i++) {
        struct recall recall = {.block = 3, .replacement = i ? 5 : 0};
        for (size_t j = 0; j < 3; j++) recall_mark(&recall, items[i][j]);
        buf_clear(&body);
        recall_write(&body, &recall);
        recall_vector(6, bytes_of_buf(&body));
    }
    struct recall recall = {.block = 3, .replacement = 5};
    recall_mark(&recall, 9);
    buf_clear(&body);
    recall_write(&body, &recall);
    recall_vector(5, bytes_of_buf(&body)); /* the replacement does not precede the recall */
    recall_vector(3, bytes_of_buf(&body));
    recall_vector(6, bytes_of(body.data, body.size - 1));
    static const struct {
        size_t at;
        uint8_t value;
    } faults[] = {{0, 2}, {1, 1}, {9, 0}, {17, 2}, {19, 3}, {21, 0}};
    for (size_t i = 0; i < countof(faults);
         i++) { /* faults in: version, zero byte, block count, position of the replacement, length, final zero */
        uint8_t before = body.data[faults[i].at];
        body.data[faults[i].at] = faults[i].value;
        recall_vector(6, bytes_of_buf(&body));
        body.data[faults[i].at] = before;
    }
    buf_free(&body);
}

/* --- PROTOCOL.md 5.9: proofs of authorship --- */

static void proof_vector(const struct buf *chain, const struct agency *agency, struct bytes encoded, struct bytes item) {
    struct proof proof;
    struct proof_facts facts;
    enum err err = proof_decode(&proof, encoded);
    if (err == OK) err = proof_verify(&facts, &proof, agency);
    vector_begin("5.9", err == OK ? "proof" : "proof that is refused");
    vector_bytes("chain", chain);
    vector_hex("proof", encoded.data, encoded.size);
    if (err == OK) {
        vector_hex("item", item.data, item.size);
        VECTOR_HEX("leaf", facts.leaf);
        vector_end();
    } else
        vector_refused(err);
}

static void proofs(void) {
    static struct agency agency, other;
    struct buf chain = {0}, other_chain = {0}, item = {0}, encoded = {0};
    fixture_agency(&chain, &agency, AUTHOR);
    fixture_agency(&other_chain, &other, OTHER);
    fixture_item(&item, 1, 100);
    fixture_proof(&encoded, &agency, AUTHOR, 7, bytes_of_buf(&item));
    proof_vector(&chain, &agency, bytes_of_buf(&encoded), bytes_of_buf(&item));
    proof_vector(&other_chain, &other, bytes_of_buf(&encoded), bytes_of_buf(&item));
    /* Each case changes one byte: in the version, the entry, its signature, the salt, the path or the item. One more case lacks a
       byte. */
    const size_t behind = encoded.size - item.size, places[] = {1, 60, 260, behind - 70, behind - 10, encoded.size - 1};
    for (size_t i = 0; i < countof(places); i++) {
        encoded.data[places[i]] ^= 1;
        proof_vector(&chain, &agency, bytes_of_buf(&encoded), bytes_of_buf(&item));
        encoded.data[places[i]] ^= 1;
    }
    proof_vector(&chain, &agency, bytes_of(encoded.data, encoded.size - 1), bytes_of_buf(&item));
    fixture_agency_revoke(&chain, &agency, AUTHOR, 6); /* revoke the node from an entry before the proven block */
    proof_vector(&chain, &agency, bytes_of_buf(&encoded), bytes_of_buf(&item));
    buf_free(&chain);
    buf_free(&other_chain);
    buf_free(&item);
    buf_free(&encoded);
}

/* --- PROTOCOL.md 5.15: ML-KEM --- */

static void pairs(void) {
    static struct epoch_author author;
    static struct epoch_reader reader = {.prekey_id = 4};
    struct random random;
    struct buf body = {0}, epoch = {0};
    uint8_t seed[MLKEM_SEED_BYTES], public_key[MLKEM_PUBLIC_BYTES], shared[MLKEM_SHARED_BYTES], prekey_secret[32], node[32],
        secret[EPOCH_SECRET_BYTES], proof[HASH_BYTES];
    size_t bad;
    fixture_random(&random, 95);
    fixture_seed(seed, 96);
    fixture_seed(seed + 32, 97);
    fixture_seed(prekey_secret, 98);
    fixture_seed(node, 99);
    fixture_seed(author.agency_id, 71);
    fixture_seed(reader.agency_id, 72);
    memcpy(author.node_id, node, NODE_ID_BYTES);
    memcpy(reader.node_id, node + NODE_ID_BYTES, NODE_ID_BYTES);
    prekey_public_of_secret(reader.prekey_public, prekey_secret);
    mlkem_public_of_seed(public_key, seed);
    struct pair pair = {&reader, public_key};
    enum err err = pair_seal(&body, &author, &pair, 1, &random);
    if (err == OK) err = epoch_seal(&epoch, secret, &author, &reader, 1, &random, &bad);
    const uint8_t *text = err == OK ? pair_find(bytes_of_buf(&body), &author, &reader, prekey_secret) : NULL;
    assert(text);
    mlkem_open(shared, text, seed);
    vector_begin("5.15", "KEM_TEXTS");
    VECTOR_HEX("author_agency", author.agency_id);
    VECTOR_HEX("author_node", author.node_id);
    VECTOR_HEX("reader_agency", reader.agency_id);
    VECTOR_HEX("reader_node", reader.node_id);
    vector_number("prekey_id", reader.prekey_id);
    VECTOR_HEX("prekey_secret", prekey_secret);
    VECTOR_HEX("kem_seed", seed);
    VECTOR_HEX("kem_public", public_key);
    vector_bytes("body", &body);
    vector_hex("ciphertext", text, MLKEM_CIPHERTEXT_BYTES);
    VECTOR_HEX("shared", shared);
    VECTOR_HEX("pair_secret", reader.pair_secret);
    vector_bytes("epoch", &epoch);
    VECTOR_HEX("result", secret);
    vector_end();
    fixture_seed(node, 94);
    vector_begin("5.17", "pre-shared key");
    VECTOR_HEX("key", node);
    VECTOR_HEX("pair_secret", reader.pair_secret);
    VECTOR_HEX("agency", reader.agency_id);
    VECTOR_HEX("node", reader.node_id);
    VECTOR_HEX("other_agency", author.agency_id);
    pair_mix(&reader, node);
    pair_proof(proof, node, reader.agency_id, reader.node_id, author.agency_id);
    VECTOR_HEX("result", reader.pair_secret);
    VECTOR_HEX("proof", proof);
    vector_end();
    body.data[2]++; /* the count is one more than the ciphertexts */
    vector_begin("5.15", "KEM_TEXTS that is refused");
    vector_bytes("body", &body);
    vector_refused(pair_check(bytes_of_buf(&body)));
    vector_begin("5.15", "KEM_TEXTS that is refused");
    vector_hex("body", body.data, PAIR_HEAD_BYTES);
    vector_refused(pair_check(bytes_of(body.data, PAIR_HEAD_BYTES)));
    buf_free(&body);
    buf_free(&epoch);
}

void vectors_proofs(void) {
    charters();
    forks();
    recalls();
    proofs();
    pairs();
}
