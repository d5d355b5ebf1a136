/* Writes tests/golden/vectors.json: the protocol's formulas with all their inputs, secrets included, and their results; and inputs
   that must be refused, with the error. tests/e2e/test_vectors.py reads the same file with an implementation of its own. */
#include "crypto/epoch.h"
#include "gossip/records/card.h"
#include "gossip/statements/invitation.h"
#include "gossip/records/wire.h"
#include "tests/unit/support/fixture_gossip.h"
#include "tests/unit/support/vectors.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <cmocka.h>

#define GOLDEN "tests/golden/vectors.json"

/* --- PROTOCOL.md 2: hashes and signatures --- */

static void hashes(void) {
    uint8_t key[32], result[HASH_BYTES], leaves[8 * HASH_BYTES], seed[32], string[SIGN_STRING_BYTES], signature[SIGN_BYTES];
    const struct bytes x = bytes_of_text("abc");
    fixture_seed(key, 1);
    fixture_seed(seed, 2);
    vector_begin("2.1", "H");
    vector_text("label", "comity-entry");
    vector_hex("x", x.data, x.size);
    hash_of(result, "comity-entry", x, bytes_of(NULL, 0));
    VECTOR_HEX("result", result);
    vector_end();
    vector_begin("2.1", "D");
    VECTOR_HEX("key", key);
    vector_text("label", "comity-tag");
    vector_hex("x", x.data, x.size);
    hash_derive(result, key, "comity-tag", x);
    VECTOR_HEX("result", result);
    vector_end();
    for (size_t size = 1; size <= 8; size++) {
        for (size_t i = 0; i < size; i++) fixture_seed(leaves + i * HASH_BYTES, (uint32_t)i);
        vector_begin("2.1", "Merkle root");
        vector_hex("leaves", leaves, size * HASH_BYTES);
        hash_merkle_root(result, leaves, size);
        VECTOR_HEX("result", result);
        vector_end();
    }
    struct sign_subject subject = {.purpose = SIGN_ENTRY, .type = 3, .suite = 1, .seq = 7};
    memcpy(subject.agency, key, sizeof key);
    memcpy(subject.hash, seed, sizeof seed);
    sign_string(string, &subject);
    sign_make(signature, &subject, seed);
    vector_begin("2.2", "signed string");
    vector_number("purpose", 1);
    vector_number("type", 3);
    VECTOR_HEX("agency", key);
    vector_number("number", 7);
    VECTOR_HEX("hash", seed);
    VECTOR_HEX("seed", seed);
    VECTOR_HEX("signature", signature);
    VECTOR_HEX("result", string);
    vector_end();
}

/* --- PROTOCOL.md 3: agencies --- */

/* The chains include a rotation and a revocation. */
static void chains(void) {
    static const uint32_t seeds[] = {10, 11, 12, 20, 21, 22, 25, 26, 27, 30, 31, 40, 50};
    struct buf chain = {0}, card = {0}, entry = {0};
    struct agency agency;
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    fixture_chain(&chain, &agency, FIXTURE_RECORDS);
    agency_fingerprint(fingerprint, agency.id);
    vector_begin("3", "chain with a rotation and a revocation");
    vector_hex("chain", chain.data, chain.size);
    VECTOR_HEX("agency", agency.id);
    vector_text("fingerprint", fingerprint);
    vector_number("generation", agency.generation);
    vector_text("agency_name", agency.name);
    buf_put_text(&vectors, ", \"nodes\": [");
    for (size_t i = 0; i < agency.node_count; i++) {
        char id[2 * NODE_ID_BYTES + 1];
        hex_encode(id, bytes_of(agency.nodes[i].id, NODE_ID_BYTES));
        buf_put_format(&vectors, "%s{\"id\": \"%s\", \"revoked\": %s}", i ? ", " : "", id,
                       agency.nodes[i].revoked ? "true" : "false");
    }
    buf_put_text(&vectors, "], \"seeds\": {");
    for (size_t i = 0; i < countof(seeds); i++) {
        uint8_t seed[32];
        char digits[65];
        fixture_seed(seed, seeds[i]);
        hex_encode(digits, bytes_of(seed, sizeof seed));
        buf_put_format(&vectors, "%s\"%u\": \"%s\"", i ? ", " : "", (unsigned)seeds[i], digits);
    }
    buf_put_text(&vectors, "}");
    vector_end();
    /* Any changed byte under a signature must be detected. One byte of each record is tried. */
    for (size_t at = 2; at < chain.size;) {
        size_t size = get_be16(chain.data + at - 2);
        chain.data[at + 75] ^= 1; /* the record's time field */
        enum err err = agency_parse(&agency, bytes_of_buf(&chain), NULL);
        assert_int_not_equal(err, OK);
        vector_begin("3", "chain that is refused");
        vector_hex("chain", chain.data, chain.size);
        vector_text("error", err_name(err));
        vector_end();
        chain.data[at + 75] ^= 1;
        at += size + 2;
    }
    buf_clear(&chain);
    fixture_agency(&chain, &agency, 100);
    fixture_entry_prekey(&entry, &agency, 100, 1, FIXTURE_NOW_MS);
    assert_int_equal(card_write(&card, bytes_of_buf(&chain), bytes_of_buf(&entry)), OK);
    vector_begin("3.6", "card");
    vector_hex("chain", chain.data, chain.size);
    vector_hex("prekeys", entry.data, entry.size);
    vector_hex("result", card.data, card.size);
    vector_end();
    buf_free(&chain);
    buf_free(&card);
    buf_free(&entry);
}

static void invitations(void) {
    struct invitation_code code = {.host = "node.cert.example", .port = INVITATION_PORT};
    struct invitation_keys keys;
    struct invitation_message message = {.kind = INVITATION_CARD, .card = bytes_of_text("a card"), .more = 2};
    struct buf body = {0};
    char written[INVITATION_CODE_BYTES];
    uint8_t seed[32];
    fixture_seed(seed, 60);
    memcpy(code.secret, seed, sizeof code.secret);
    invitation_code_write(written, &code);
    invitation_keys_make(&keys, code.secret);
    assert_int_equal(invitation_write(&body, &keys, true, &message), OK);
    vector_begin("3.10", "invitation");
    VECTOR_HEX("secret", code.secret);
    vector_text("host", code.host);
    vector_text("code", written);
    VECTOR_HEX("host_curve_secret", keys.host_secret);
    VECTOR_HEX("guest_curve_secret", keys.guest_secret);
    VECTOR_HEX("guest_curve_public", keys.guest_public);
    vector_hex("card", "a card", 6);
    vector_number("more", 2);
    VECTOR_HEX("sum", message.sum);
    vector_hex("message", body.data, body.size);
    vector_end();
    buf_free(&body);
}

/* --- PROTOCOL.md 4, 5: logs and content --- */

static void entries(void) {
    struct buf chain = {0}, bytes = {0};
    struct agency agency;
    struct entry entry;
    uint8_t seed[32];
    fixture_agency(&chain, &agency, 100);
    fixture_seed(seed, 140);
    fixture_entry_prekey(&bytes, &agency, 100, 1, FIXTURE_NOW_MS);
    assert_int_equal(entry_parse(&entry, bytes_of_buf(&bytes)), OK);
    vector_begin("4.1", "entry");
    vector_hex("entry", bytes.data, bytes.size);
    VECTOR_HEX("node_seed", seed);
    VECTOR_HEX("id", entry.id);
    vector_end();
    for (size_t cut = 0; cut < bytes.size; cut += 41) {
        enum err err = entry_parse(&entry, bytes_of(bytes.data, cut));
        assert_int_not_equal(err, OK);
        vector_begin("4.1", "entry that is refused");
        vector_hex("entry", bytes.data, cut);
        vector_text("error", err_name(err));
        vector_end();
    }
    buf_free(&chain);
    buf_free(&bytes);
}

static void blocks(void) {
    struct random random;
    struct epoch_author author;
    struct epoch_reader reader = {.prekey_id = 1};
    struct block_seal seal;
    struct buf body = {0}, payload = {0}, item = {0};
    uint8_t secret[EPOCH_SECRET_BYTES], prekey_secret[32], seed[32], key[32];
    size_t bad;
    struct block_codec *codec = block_codec_new();
    struct block *block = block_new(codec);
    fixture_random(&random, 70);
    fixture_seed(author.agency_id, 71);
    fixture_seed(reader.agency_id, 72);
    fixture_seed(prekey_secret, 73);
    fixture_seed(seed, 74);
    memcpy(author.node_id, seed, NODE_ID_BYTES);
    memcpy(reader.node_id, seed + NODE_ID_BYTES, NODE_ID_BYTES);
    prekey_public_of_secret(reader.prekey_public, prekey_secret);
    assert_int_equal(epoch_seal(&body, secret, &author, &reader, 1, &random, &bad), OK);
    vector_begin("5.1", "epoch");
    vector_hex("body", body.data, body.size);
    VECTOR_HEX("author_agency", author.agency_id);
    VECTOR_HEX("author_node", author.node_id);
    VECTOR_HEX("reader_agency", reader.agency_id);
    VECTOR_HEX("reader_node", reader.node_id);
    vector_number("prekey_id", 1);
    VECTOR_HEX("prekey_secret", prekey_secret);
    VECTOR_HEX("result", secret);
    vector_end();
    vector_begin("5.2", "block");
    VECTOR_HEX("epoch_secret", secret);
    vector_number("index", 5);
    buf_put_text(&vectors, ", \"items\": [");
    for (uint32_t i = 0; i < 3; i++) {
        buf_clear(&item);
        fixture_item(&item, i, 60);
        assert_int_equal(block_add(block, bytes_of_buf(&item)), OK);
        buf_put_text(&vectors, i ? ", \"" : "\"");
        for (size_t at = 0; at < item.size; at++) buf_put_format(&vectors, "%02x", item.data[at]);
        buf_put_text(&vectors, "\"");
    }
    assert_int_equal(block_close(block, &payload, &seal, secret, 5, &random), OK);
    block_key(key, secret, 5);
    buf_put_text(&vectors, "]");
    vector_hex("payload", payload.data, payload.size);
    VECTOR_HEX("payload_hash", seal.payload_hash);
    VECTOR_HEX("block_key", key);
    VECTOR_HEX("root", seal.root);
    vector_end();
    payload.data[30] ^= 1;
    vector_begin("5.2", "payload that is refused");
    VECTOR_HEX("epoch_secret", secret);
    vector_number("index", 5);
    vector_hex("payload", payload.data, payload.size);
    vector_text("error", err_name(block_open(block, bytes_of_buf(&payload), &seal, secret, 5)));
    vector_end();
    block_free(block);
    block_codec_free(codec);
    buf_free(&body);
    buf_free(&payload);
    buf_free(&item);
}

/* --- PROTOCOL.md 6: messages --- */

static void messages(void) {
    static const char *const refused[] = {"",       "c0",           "90",           "9101",
                                          "9201c0", "930a00",       "9204c40000",   "92cd000fc400",
                                          "910fc0", "9202c4020102", "93cc10c40000", "9212c40f000102030405060708090a0b0c0d0e"};
    uint8_t bytes[64];
    struct message message;
    for (size_t i = 0; i < countof(refused); i++) {
        size_t size = strlen(refused[i]) / 2;
        assert_true(hex_decode(bytes, size, bytes_of_text(refused[i])));
        enum err err = wire_decode(&message, bytes_of(bytes, size));
        assert_int_not_equal(err, OK);
        vector_begin("6", "message that is refused");
        vector_hex("message", bytes, size);
        vector_text("error", err_name(err));
        vector_end();
    }
}

static void test_vectors(void **state) {
    (void)state;
    struct buf held = {0};
    uint8_t part[4096];
    buf_put_text(&vectors, "[\n");
    hashes();
    chains();
    invitations();
    entries();
    blocks();
    vectors_statements();
    vectors_proofs();
    vectors_links();
    messages();
    buf_put_text(&vectors, "\n]\n");
    assert_int_equal(buf_result(&vectors), OK);
    const char *update = getenv("COMITY_GOLDEN_UPDATE");
    FILE *file = fopen(GOLDEN, update ? "w+" : "r");
    assert_non_null(file);
    if (update) assert_int_equal(fwrite(vectors.data, 1, vectors.size, file), vectors.size);
    rewind(file);
    for (size_t size; (size = fread(part, 1, sizeof part, file)) > 0;) buf_put_raw(&held, part, size);
    assert_int_equal(fclose(file), 0);
    assert_true(bytes_equal(bytes_of_buf(&held),
                            bytes_of_buf(&vectors))); /* `make golden` rewrites the file; any change is a break of the protocol */
    buf_free(&held);
    buf_free(&vectors);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_vectors)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
