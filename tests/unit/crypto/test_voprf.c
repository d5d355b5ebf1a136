/* The verifiable oblivious pseudorandom function gives the vectors of RFC 9497 A.1.2, and refuses what a dishonest side sends. */
#include "crypto/voprf.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#define INPUT_1     "00"
#define INPUT_2     "5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a"
#define SCALAR_1    "64d37aed22a27f5191de1c1d69fadb899d8862b58eb4220029e036ec4c1f6706"
#define SCALAR_2    "222a5e897cf59db8145db8d16e597e8facb80ae7d4e26d9881aa6f61d645fc0e"
#define BLINDED_1   "863f330cc1a1259ed5a5998a23acfd37fb4351a793a5b3c090b642ddc439b945"
#define EVALUATED_1 "aa8fa048764d5623868679402ff6108d2521884fa138cd7f9c7669a9a014267e"
#define OUTPUT_1                                                                                                                   \
    "b58cfbe118e0cb94d79b5fd6a6dafb98764dff49c14e1770b566e42402da1a7d"                                                             \
    "a4d8527693914139caee5bd03903af43a491351d23b430948dd50cde10d32b3c"
#define OUTPUT_2                                                                                                                   \
    "8a9a2f3c7f085b65933594309041fc1898d42d0858e59f90814ae90571a6df60"                                                             \
    "356f4610bf816f27afdd84f47719e480906d27ecd994985890e5f539e7ea74b6"

static const struct vector {
    const char *inputs[2], *outputs[2];
    const char *blinds, *blinded, *evaluated, *nonce, *proof;
} vectors[] = {
    {{INPUT_1},
     {OUTPUT_1},
     SCALAR_1,
     BLINDED_1,
     EVALUATED_1,
     SCALAR_2,
     "ddef93772692e535d1a53903db24367355cc2cc78de93b3be5a8ffcc6985dd06"
     "6d4346421d17bf5117a2a1ff0fcb2a759f58a539dfbe857a40bce4cf49ec600d"},
    {{INPUT_2},
     {OUTPUT_2},
     SCALAR_1,
     "cc0b2a350101881d8a4cba4c80241d74fb7dcbfde4a61fde2f91443c2bf9ef0c",
     "60a59a57208d48aca71e9e850d22674b611f752bed48b36f7a91b372bd7ad468",
     SCALAR_2,
     "401a0da6264f8cf45bb2f5264bc31e109155600babb3cd4e5af7d181a2c9dc0a"
     "67154fabf031fd936051dec80b0b6ae29c9503493dde7393b722eafdf5a50b02"},
    {{INPUT_1, INPUT_2},
     {OUTPUT_1, OUTPUT_2},
     SCALAR_1 SCALAR_2,
     BLINDED_1 "90a0145ea9da29254c3a56be4fe185465ebb3bf2a1801f7124bbbadac751e654",
     EVALUATED_1 "cc5ac221950a49ceaa73c8db41b82c20372a4c8d63e5dded2db920b7eee36a2a",
     "419c4f4f5052c53c45f3da494d2b67b220d02118e0857cdbcf037f9ea84bbe0c",
     "cc203910175d786927eeb44ea847328047892ddf8590e723c37205cb74600b0a"
     "5ab5337c8eb4ceae0494c2cf89529dcf94572ed267473d567aeed6ab873dee08"},
};

struct decoded {
    uint8_t data[64];
    size_t size;
};

static struct decoded unhex(const char *digits) {
    struct decoded out = {.size = strlen(digits) / 2};
    assert_true(out.size <= sizeof out.data && hex_decode(out.data, out.size, bytes_of_text(digits)));
    return out;
}

static void assert_hex(const uint8_t *got, const char *digits) {
    const struct decoded expected = unhex(digits);
    assert_memory_equal(got, expected.data, expected.size);
}

static struct voprf_key key_of(const char *info) {
    uint8_t seed[VOPRF_SEED_BYTES];
    struct voprf_key key;
    memset(seed, 0xa3, sizeof seed);
    assert_int_equal(voprf_key_derive(&key, seed, bytes_of_text(info)), OK);
    return key;
}

static void test_vectors(void **state) {
    const struct voprf_key key = key_of("test key");
    (void)state;
    assert_hex(key.secret, "e6f73f344b79b379f1a0dd37e07ff62e38d9f71345ce62ae3a9bc60b04ccd909");
    assert_hex(key.public_key, "c803e2cc6b05fc15064549b5920659ca4a77b2cca6f04f6b357009335476ad4e");
    for (const struct vector *vector = vectors; vector < vectors + countof(vectors); vector++) {
        const struct decoded blinds = unhex(vector->blinds), nonce = unhex(vector->nonce);
        uint8_t blinded[2 * VOPRF_POINT_BYTES], evaluated[sizeof blinded], proof[VOPRF_PROOF_BYTES], output[VOPRF_OUTPUT_BYTES];
        for (size_t at = 0; at < blinds.size; at += VOPRF_POINT_BYTES) {
            const struct decoded input = unhex(vector->inputs[at / VOPRF_POINT_BYTES]);
            assert_int_equal(voprf_blind(blinded + at, bytes_of(input.data, input.size), blinds.data + at), OK);
        }
        assert_hex(blinded, vector->blinded);
        assert_int_equal(voprf_answer(evaluated, proof, &key, bytes_of(blinded, blinds.size), nonce.data), OK);
        assert_hex(evaluated, vector->evaluated);
        assert_hex(proof, vector->proof);
        assert_int_equal(voprf_verify(key.public_key, bytes_of(blinded, blinds.size), bytes_of(evaluated, blinds.size), proof), OK);
        for (size_t at = 0; at < blinds.size; at += VOPRF_POINT_BYTES) {
            const struct decoded input = unhex(vector->inputs[at / VOPRF_POINT_BYTES]);
            assert_int_equal(voprf_finalize(output, bytes_of(input.data, input.size), blinds.data + at, evaluated + at), OK);
            assert_hex(output, vector->outputs[at / VOPRF_POINT_BYTES]);
            memset(output, 0, sizeof output);
            assert_int_equal(voprf_evaluate(output, &key, bytes_of(input.data, input.size)), OK);
            assert_hex(output, vector->outputs[at / VOPRF_POINT_BYTES]);
        }
    }
}

/* A server cannot answer under another key, swap its answers, or write its proof in a second way. */
static void test_dishonest_server(void **state) {
    const struct voprf_key key = key_of("test key"), other = key_of("another key");
    const struct decoded blinded = unhex(vectors[2].blinded), evaluated = unhex(vectors[2].evaluated);
    const struct decoded order = unhex("edd3f55c1a631258d69cf7a2def9de1400000000000000000000000000000010");
    const struct bytes asked = bytes_of(blinded.data, blinded.size), answered = bytes_of(evaluated.data, evaluated.size);
    struct decoded proof = unhex(vectors[2].proof), changed = evaluated;
    uint8_t other_proof[VOPRF_PROOF_BYTES];
    (void)state;
    assert_int_equal(voprf_answer(changed.data, other_proof, &other, asked, unhex(SCALAR_1).data), OK);
    assert_int_equal(voprf_verify(key.public_key, asked, bytes_of(changed.data, changed.size), other_proof), ERR_SIGNATURE);
    memcpy(changed.data, evaluated.data + VOPRF_POINT_BYTES, VOPRF_POINT_BYTES);
    memcpy(changed.data + VOPRF_POINT_BYTES, evaluated.data, VOPRF_POINT_BYTES);
    assert_int_equal(voprf_verify(key.public_key, asked, bytes_of(changed.data, changed.size), proof.data), ERR_SIGNATURE);
    assert_int_equal(voprf_verify(key.public_key, asked, bytes_of(evaluated.data, VOPRF_POINT_BYTES), proof.data), ERR_KEY);
    for (unsigned i = 0, carry = 0; i < VOPRF_SCALAR_BYTES; i++, carry >>= 8) {
        carry += proof.data[VOPRF_SCALAR_BYTES + i] + (unsigned)order.data[i];
        proof.data[VOPRF_SCALAR_BYTES + i] = (uint8_t)carry;
    }
    assert_int_equal(voprf_verify(key.public_key, asked, answered, proof.data), ERR_SIGNATURE);
}

/* The identity, which libsodium calls a valid point, and encodings that are not canonical are refused everywhere. */
static void test_bad_points(void **state) {
    const struct voprf_key key = key_of("test key");
    const struct decoded good = unhex(BLINDED_1), scalar = unhex(SCALAR_1), proof = unhex(vectors[0].proof);
    const struct bytes good_point = bytes_of(good.data, good.size);
    uint8_t bad[3][VOPRF_POINT_BYTES] = {{0}, {1}}, out[VOPRF_OUTPUT_BYTES], out_proof[VOPRF_PROOF_BYTES];
    (void)state;
    memcpy(bad[2], good.data, VOPRF_POINT_BYTES);
    bad[2][VOPRF_POINT_BYTES - 1] |= 0x80;
    assert_true(voprf_points_valid(good_point));
    assert_false(voprf_points_valid(bytes_of(good.data, 0)) || voprf_points_valid(bytes_of(good.data, good.size - 1)));
    for (size_t i = 0; i < countof(bad); i++) {
        const struct bytes point = bytes_of(bad[i], VOPRF_POINT_BYTES);
        assert_false(voprf_points_valid(point));
        assert_int_equal(voprf_answer(out, out_proof, &key, point, scalar.data), ERR_KEY);
        assert_int_equal(voprf_verify(key.public_key, good_point, point, proof.data), ERR_KEY);
        assert_int_equal(voprf_verify(bad[i], good_point, good_point, proof.data), ERR_KEY);
        assert_int_equal(voprf_finalize(out, good_point, scalar.data, bad[i]), ERR_KEY);
    }
    assert_int_equal(voprf_blind(out, good_point, bad[0]), ERR_KEY);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_vectors), cmocka_unit_test(test_dishonest_server),
                                       cmocka_unit_test(test_bad_points)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
