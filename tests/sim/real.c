/* real: the simulator, and the worlds of tests/world, with real signatures. A mesh verifies every signature and key at every node, and some seeds run twice: the linker
   (--wrap) sends these calls through a table of what was calculated before. All of them depend on their arguments alone, which the table holds completely. */
#include "tests/sim/real.h"

#include "crypto/mlkem.h"
#include "crypto/sign.h"
#include "crypto/verify.h"

#include <pthread.h>
#include <sodium.h>
#include <string.h>

const bool sim_real_signatures = true;
uint64_t sim_signatures_checked;

#define KNOWN_MAX 32768 /* a power of two */

enum call { CALL_NONE, CALL_VERIFY, CALL_IMPORT, CALL_MAKE, CALL_PUBLIC, CALL_SHARE, CALL_SHARE_BASE, CALL_KEM };

struct known {
    struct question {
        uint8_t call, text[SIGN_STRING_BYTES], key[32], signature[SIGN_BYTES];
    } question;
    uint8_t answer[SIGN_BYTES];
    int result;
};

static struct known table[KNOWN_MAX];
static pthread_mutex_t table_lock = PTHREAD_MUTEX_INITIALIZER; /* a node's threads verify, too */

/* The place of this question, until answered(); what stands there answers it when the questions are the same. */
static struct known *place_of(const struct question *question) {
    uint64_t sum = 0, word;
    const uint8_t *bytes = (const uint8_t *)question;
    for (size_t at = 0; at + sizeof word <= sizeof *question; at += sizeof word) {
        memcpy(&word, bytes + at, sizeof word);
        sum = (sum ^ word) * 0x9e3779b97f4a7c15u;
        sum ^= sum >> 32;
    }
    (void)pthread_mutex_lock(&table_lock);
    return &table[sum % KNOWN_MAX];
}

/* Takes a copy of the answer, if it has bytes. */
static int answered(const struct known *known, uint8_t *out, size_t size) {
    int result = known->result;
    if (size > 0) memcpy(out, known->answer, size);
    (void)pthread_mutex_unlock(&table_lock);
    return result;
}

static bool same(const struct known *known, const struct question *question) {
    return memcmp(&known->question, question, sizeof *question) == 0;
}

enum err __real_verify_signature(const uint8_t *signature, const struct sign_subject *subject, const uint8_t *key);
enum err __wrap_verify_signature(const uint8_t *signature, const struct sign_subject *subject, const uint8_t *key);
enum err __wrap_verify_signature(const uint8_t *signature, const struct sign_subject *subject, const uint8_t *key) {
    struct question question = {.call = CALL_VERIFY};
    sim_signatures_checked++;
    sign_string(question.text, subject);
    memcpy(question.key, key, sizeof question.key);
    memcpy(question.signature, signature, sizeof question.signature);
    struct known *known = place_of(&question);
    if (!same(known, &question))
        *known = (struct known){.question = question, .result = __real_verify_signature(signature, subject, key)};
    return (enum err)answered(known, NULL, 0);
}

enum err __real_verify_key_import(const uint8_t *key);
enum err __wrap_verify_key_import(const uint8_t *key);
enum err __wrap_verify_key_import(const uint8_t *key) {
    struct question question = {.call = CALL_IMPORT};
    memcpy(question.key, key, sizeof question.key);
    struct known *known = place_of(&question);
    if (!same(known, &question)) *known = (struct known){.question = question, .result = __real_verify_key_import(key)};
    return (enum err)answered(known, NULL, 0);
}

void __real_sign_make(uint8_t *out, const struct sign_subject *subject, const uint8_t *seed);
void __wrap_sign_make(uint8_t *out, const struct sign_subject *subject, const uint8_t *seed);
void __wrap_sign_make(uint8_t *out, const struct sign_subject *subject, const uint8_t *seed) {
    struct question question = {.call = CALL_MAKE};
    sign_string(question.text, subject);
    memcpy(question.key, seed, sizeof question.key);
    struct known *known = place_of(&question);
    if (!same(known, &question)) {
        *known = (struct known){.question = question};
        __real_sign_make(known->answer, subject, seed);
    }
    (void)answered(known, out, SIGN_BYTES);
}

void __real_sign_public_of_seed(uint8_t *out, const uint8_t *seed);
void __wrap_sign_public_of_seed(uint8_t *out, const uint8_t *seed);
void __wrap_sign_public_of_seed(uint8_t *out, const uint8_t *seed) {
    struct question question = {.call = CALL_PUBLIC};
    memcpy(question.key, seed, sizeof question.key);
    struct known *known = place_of(&question);
    if (!same(known, &question)) {
        *known = (struct known){.question = question};
        __real_sign_public_of_seed(known->answer, seed);
    }
    (void)answered(known, out, SIGN_PUBLIC_BYTES);
}

/* X25519; without a second point, that of the base. */
int __real_crypto_scalarmult(unsigned char *q, const unsigned char *n, const unsigned char *p);
int __real_crypto_scalarmult_base(unsigned char *q, const unsigned char *n);
static int share(unsigned char *q, const unsigned char *n, const unsigned char *p) {
    struct question question = {.call = p ? CALL_SHARE : CALL_SHARE_BASE};
    memcpy(question.key, n, sizeof question.key);
    if (p) memcpy(question.text, p, 32);
    struct known *known = place_of(&question);
    if (!same(known, &question)) {
        *known = (struct known){.question = question};
        known->result = p ? __real_crypto_scalarmult(known->answer, n, p) : __real_crypto_scalarmult_base(known->answer, n);
    }
    return answered(known, q, 32);
}

int __wrap_crypto_scalarmult(unsigned char *q, const unsigned char *n, const unsigned char *p);
int __wrap_crypto_scalarmult(unsigned char *q, const unsigned char *n, const unsigned char *p) { return share(q, n, p); }

int __wrap_crypto_scalarmult_base(unsigned char *q, const unsigned char *n);
int __wrap_crypto_scalarmult_base(unsigned char *q, const unsigned char *n) { return share(q, n, NULL); }

/* ML-KEM. A reader opens the same ciphertext for each of an author's epochs; the table holds its hash. */
void __real_mlkem_open(uint8_t *shared, const uint8_t *ciphertext, const uint8_t *seed);
void __wrap_mlkem_open(uint8_t *shared, const uint8_t *ciphertext, const uint8_t *seed);
void __wrap_mlkem_open(uint8_t *shared, const uint8_t *ciphertext, const uint8_t *seed) {
    struct question question = {.call = CALL_KEM};
    (void)crypto_generichash(question.key, sizeof question.key, ciphertext, MLKEM_CIPHERTEXT_BYTES, NULL, 0);
    memcpy(question.signature, seed, MLKEM_SEED_BYTES);
    struct known *known = place_of(&question);
    if (!same(known, &question)) {
        *known = (struct known){.question = question};
        __real_mlkem_open(known->answer, ciphertext, seed);
    }
    (void)answered(known, shared, MLKEM_SHARED_BYTES);
}
