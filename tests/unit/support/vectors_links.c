#include "gossip/core/links.h"
#include "tests/unit/support/fixture_crypto.h"
#include "tests/unit/support/vectors.h"

#include <string.h>

/* The formulas are written out here, because in the core they are mixed into the link's code. tests/conformance checks them against
   a node. */

static void xored(uint8_t sum[static HASH_BYTES], const uint8_t hash[static HASH_BYTES]) {
    for (size_t i = 0; i < HASH_BYTES; i++) sum[i] ^= hash[i];
}

/* Writes the vector of a link's handshake: both nonces, both CURVE keys, and the dialler's signature over them. */
static void link_vector(struct link *link, const uint8_t *agency, const uint8_t *seed) {
    enum { CURVE, CURVE_OTHER, NONCE, NONCE_OTHER, COUNT };
    uint8_t text[COUNT][32], signature[SIGN_BYTES];
    struct sign_subject subject = {.purpose = SIGN_LINK, .type = 1, .suite = AGENCY_SUITE};
    for (uint32_t i = 0; i < COUNT; i++) fixture_seed(text[i], 200 + i);
    bool first = memcmp(text[NONCE], text[NONCE_OTHER], 32) < 0;
    hash_of(link->key, "comity-link-key", bytes_of(text[first ? NONCE : NONCE_OTHER], 32),
            bytes_of(text[first ? NONCE_OTHER : NONCE], 32));
    memcpy(subject.agency, agency, AGENCY_ID_BYTES);
    hash_of(subject.hash, "comity-link", bytes_of(text[0], sizeof text), bytes_of(NULL, 0));
    sign_make(signature, &subject, seed);
    vector_begin("6.1", "link");
    VECTOR_HEX("curve", text[CURVE]);
    VECTOR_HEX("other_curve", text[CURVE_OTHER]);
    VECTOR_HEX("nonce", text[NONCE]);
    VECTOR_HEX("other_nonce", text[NONCE_OTHER]);
    vector_hex("agency", agency, AGENCY_ID_BYTES);
    vector_hex("node_seed", seed, 32);
    vector_number("side", 1);
    VECTOR_HEX("link_key", link->key);
    VECTOR_HEX("proof", signature);
    vector_end();
}

static void tags_vector(const struct link *link, const uint8_t *agency, const uint8_t *node) {
    uint8_t log_tag[WIRE_TAG_BYTES], agency_tag[WIRE_TAG_BYTES];
    link_tag(log_tag, link, bytes_of(node, NODE_ID_BYTES));
    link_tag_agency(agency_tag, link, agency, true);
    vector_begin("6.2", "tags");
    VECTOR_HEX("link_key", link->key);
    vector_hex("node", node, NODE_ID_BYTES);
    vector_hex("agency", agency, AGENCY_ID_BYTES);
    vector_number("side", 1);
    VECTOR_HEX("log_tag", log_tag);
    VECTOR_HEX("agency_tag", agency_tag);
    vector_end();
}

/* Writes the vector of a TRUST message for two certificate chains, of 3 and 4 records. */
static void trust_vector(const struct link *link) {
    uint8_t agencies[2][32], last[2][32], text[68], hash[HASH_BYTES], sum[HASH_BYTES + 1] = {0};
    for (uint32_t i = 0; i < 2; i++) {
        fixture_seed(agencies[i], 210 + i);
        fixture_seed(last[i], 212 + i);
        memcpy(text, agencies[i], 32);
        put_be32(text + 32, 3 + i);
        memcpy(text + 36, last[i], 32);
        hash_of(hash, "comity-trust", bytes_of(text, sizeof text), bytes_of(NULL, 0));
        xored(sum, hash);
    }
    sum[HASH_BYTES] = 1; /* the dialling node's sum */
    hash_derive(hash, link->key, "comity-trust", bytes_of(sum, sizeof sum));
    vector_begin("6.2", "TRUST");
    VECTOR_HEX("link_key", link->key);
    vector_number("side", 1);
    vector_hexes("agencies", agencies, 32, 2);
    vector_json("records", "[3, 4]");
    vector_hexes("last", last, 32, 2);
    vector_hex("result", hash, WIRE_DIGEST_BYTES);
    vector_end();
}

/* Writes the vector of the digest over three logs, of which one is empty. */
static void digest_vector(const struct link *link) {
    static const uint64_t heads[] = {5, 0, 6};
    uint8_t nodes[3][NODE_ID_BYTES], last[3][HASH_BYTES] = {{0}}, text[NODE_ID_BYTES + 8 + HASH_BYTES], seed[32], hash[HASH_BYTES],
                                     sum[HASH_BYTES] = {0};
    for (uint32_t i = 0; i < 3; i++) {
        fixture_seed(seed, 220 + i);
        memcpy(nodes[i], seed, NODE_ID_BYTES);
        if (heads[i] == 0) continue;
        fixture_seed(last[i], 223 + i);
        memcpy(text, nodes[i], NODE_ID_BYTES);
        put_be64(text + NODE_ID_BYTES, heads[i]);
        memcpy(text + NODE_ID_BYTES + 8, last[i], HASH_BYTES);
        hash_derive(hash, link->key, "comity-digest", bytes_of(text, sizeof text));
        xored(sum, hash);
    }
    vector_begin("6.3", "DIGEST");
    VECTOR_HEX("link_key", link->key);
    vector_hexes("nodes", nodes, NODE_ID_BYTES, 3);
    vector_json("heads", "[5, 0, 6]");
    vector_hexes("last", last, HASH_BYTES, 3);
    vector_hex("result", sum, WIRE_DIGEST_BYTES);
    vector_end();
}

static void verified_vector(const uint8_t *agency, const uint8_t *seed, const uint8_t *asker) {
    uint8_t head[WIRE_NONCE_VERIFY_BYTES + NODE_ID_BYTES + 8], rows[WIRE_HEAD_ROW_BYTES] = {1}, nonce[32], signature[SIGN_BYTES];
    struct sign_subject subject = {.purpose = SIGN_HEADS, .type = 1, .suite = AGENCY_SUITE};
    fixture_seed(nonce, 230);
    put_be64(rows + NODE_ID_BYTES, 9);
    memcpy(head, nonce, WIRE_NONCE_VERIFY_BYTES);
    memcpy(head + WIRE_NONCE_VERIFY_BYTES, asker, NODE_ID_BYTES);
    put_be64(head + 32, 2);
    memcpy(subject.agency, agency, AGENCY_ID_BYTES);
    hash_of(subject.hash, "comity-heads", bytes_of(head, sizeof head), bytes_of(rows, sizeof rows));
    sign_make(signature, &subject, seed);
    vector_begin("6.7", "VERIFIED");
    vector_hex("nonce", nonce, WIRE_NONCE_VERIFY_BYTES);
    vector_hex("asker", asker, NODE_ID_BYTES);
    vector_number("lacking", 2);
    VECTOR_HEX("rows", rows);
    vector_hex("agency", agency, AGENCY_ID_BYTES);
    vector_hex("node_seed", seed, 32);
    VECTOR_HEX("signature", signature);
    vector_end();
}

void vectors_links(void) {
    static struct link link = {.outbound = true};
    uint8_t agency[32], seed[32], node[32];
    fixture_seed(agency, 205);
    fixture_seed(seed, 206);
    fixture_seed(node, 207);
    link_vector(&link, agency, seed);
    tags_vector(&link, agency, node);
    trust_vector(&link);
    digest_vector(&link);
    verified_vector(agency, seed, node);
}
