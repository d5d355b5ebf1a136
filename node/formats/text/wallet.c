#include "node/formats/text/wallet.h"

#include "crypto/keccak.h"

#include <sodium.h>

#define KECCAK_PADDING   0x01 /* Ethereum and Monero use Keccak as it was before SHA-3 */
#define BECH32_CONSTANT  1
#define BECH32M_CONSTANT 0x2bc830a3

static const char bitcoin_digits[] = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
static const char ripple_digits[] = "rpshnaf39wBUDNEGHJKLM4PQRST7VWXYZ2bcdeCg65jkm8oFqi1tuvAxyz";
static const char bech32_digits[] = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";

static const char mistyped[] = "the wallet's checksum is wrong: a character is mistyped or missing";

/* --- Base58 --- */

/* Decodes `count` digits into a big-endian number of `size` bytes. False: a character is no digit, or the number is too big. */
static bool base58_decode(uint8_t *out, size_t size, const char *text, size_t count, const char *digits) {
    memset(out, 0, size);
    for (size_t i = 0; i < count; i++) {
        const char *digit = strchr(digits, text[i]);
        if (!digit) return false;
        unsigned carry = (unsigned)(digit - digits);
        for (size_t at = size; at-- > 0; carry >>= 8) {
            carry += 58u * out[at];
            out[at] = (uint8_t)carry;
        }
        if (carry != 0) return false;
    }
    return true;
}

/* A version of one byte (two for Zcash), 20 bytes of hash, and a checksum. Each leading zero byte is one leading zero digit. */
static bool base58check(const char *text, size_t count, const char *digits) {
    uint8_t bytes[26], hash[crypto_hash_sha256_BYTES];
    size_t zeros = 0, zero_digits = 0;
    if (count > 36 || !base58_decode(bytes, sizeof bytes, text, count, digits)) return false;
    const uint8_t *data = bytes + (bytes[0] == 0);
    const size_t size = sizeof bytes - (bytes[0] == 0);
    while (zeros < size && data[zeros] == 0) zeros++;
    while (text[zero_digits] == digits[0]) zero_digits++;
    crypto_hash_sha256(hash, data, size - 4);
    crypto_hash_sha256(hash, hash, sizeof hash);
    return zeros == zero_digits && memcmp(hash, data + size - 4, 4) == 0;
}

/* Monero encodes blocks of 8 bytes as 11 digits; the last 5 bytes take 7. */
static bool monero(const char *text, size_t count) {
    uint8_t bytes[77], hash[32];
    const size_t blocks = count / 11, size = 8 * blocks + 5;
    if (count != 95 && count != 106) return false;
    for (size_t i = 0; i <= blocks; i++)
        if (!base58_decode(bytes + 8 * i, i < blocks ? 8 : 5, text + 11 * i, i < blocks ? 11 : 7, bitcoin_digits)) return false;
    keccak_hash(hash, sizeof hash, SHA3_256_RATE, KECCAK_PADDING, bytes_of(bytes, size - 4), bytes_of(NULL, 0));
    return memcmp(hash, bytes + size - 4, 4) == 0;
}

/* --- Bech32 and CashAddr, in lower case --- */

struct code {
    unsigned bits; /* of the checksum */
    uint64_t generators[5];
};

static uint64_t code_step(const struct code *code, uint64_t sum, unsigned value) {
    const uint64_t top = sum >> (code->bits - 5);
    sum = (sum & ((1ull << (code->bits - 5)) - 1)) << 5 ^ value;
    for (unsigned i = 0; i < 5; i++)
        if (top >> i & 1) sum ^= code->generators[i];
    return sum;
}

/* Continues the checksum over the digits; 0 if a character is none. */
static uint64_t code_digits(const struct code *code, uint64_t sum, const char *text) {
    for (; *text; text++) {
        const char *digit = strchr(bech32_digits, *text);
        if (!digit) return 0;
        sum = code_step(code, sum, (unsigned)(digit - bech32_digits));
    }
    return sum;
}

static bool bech32(const char *text) {
    static const struct code code = {30, {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3}};
    const char *one = strrchr(text, '1');
    uint64_t sum = 1;
    if (!one || one == text || strlen(one + 1) < 8) return false;
    for (const char *at = text; at < one; at++) sum = code_step(&code, sum, (uint8_t)*at >> 5);
    sum = code_step(&code, sum, 0);
    for (const char *at = text; at < one; at++) sum = code_step(&code, sum, *at & 31);
    sum = code_digits(&code, sum, one + 1);
    const bool witness = strncmp(text, "bc1", 3) == 0 || strncmp(text, "tb1", 3) == 0 || strncmp(text, "ltc1", 4) == 0;
    if (!witness) return sum == BECH32_CONSTANT || sum == BECH32M_CONSTANT;
    /* BIP 350: version 0 has Bech32 and a program of 20 or 32 bytes; versions 1 to 16 have Bech32m. */
    const size_t digits = strlen(one + 2) - 6;
    if (one[1] == 'q') return sum == BECH32_CONSTANT && (digits == 32 || digits == 52);
    return sum == BECH32M_CONSTANT && strchr(bech32_digits, one[1]) - bech32_digits <= 16 && digits >= 4 && digits <= 64;
}

static bool cashaddr(const char *text) {
    static const struct code code = {40, {0x98f2bc8e61, 0x79b76d99e2, 0xf33e5fb3c4, 0xae2eabe2a8, 0x1e4f43e470}};
    uint64_t sum = 1;
    if (strlen(text) != 42) return false;
    for (const char *at = "bitcoincash"; *at; at++) sum = code_step(&code, sum, *at & 31);
    return code_digits(&code, code_step(&code, sum, 0), text) == 1;
}

/* --- Ethereum --- */

/* EIP-55: a letter is a capital if the same digit of the lower-case address's hash is 8 or more. */
static bool capitals_fit(const char *written, const char *lower) {
    uint8_t hash[32];
    keccak_hash(hash, sizeof hash, SHA3_256_RATE, KECCAK_PADDING, bytes_of(lower, 40), bytes_of(NULL, 0));
    for (size_t i = 0; i < 40; i++)
        if (lower[i] >= 'a' && (written[i] != lower[i]) != ((hash[i / 2] & (i % 2 ? 0x08 : 0x80)) != 0)) return false;
    return true;
}

/* --- all of them --- */

const char *wallet_read(char out[static IDENTIFIER_BYTES], struct bytes text) {
    static const char unknown[] = "not a wallet address of a known form (Base58Check, Bech32, CashAddr, Ethereum, Monero)";
    char lower[IDENTIFIER_BYTES];
    uint8_t account[20];
    bool small = false, capital = false;
    const uint8_t *colon = text.size > 0 ? memchr(text.data, ':', text.size < 16 ? text.size : 16) : NULL;
    if (colon) text = bytes_of(colon + 1, (size_t)(text.data + text.size - colon) - 1);
    if (text.size < WALLET_BYTES_MIN || text.size >= IDENTIFIER_BYTES) return unknown;
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t byte = text.data[i];
        const bool letter = (byte | 0x20) >= 'a' && (byte | 0x20) <= 'z';
        if (!letter && (byte < '0' || byte > '9')) return unknown;
        small |= letter && byte >= 'a' && i != 1;
        capital |= letter && byte < 'a' && i != 1;
        out[i] = (char)byte;
        lower[i] = (char)(byte | 0x20);
    }
    out[text.size] = lower[text.size] = 0;
    if (lower[0] == '0' && lower[1] == 'x') {
        if (!hex_decode(account, sizeof account, bytes_of_text(lower + 2))) return unknown;
        if (small && capital && !capitals_fit(out + 2, lower + 2)) return mistyped;
    } else if (base58check(out, text.size, bitcoin_digits) || (out[0] == 'r' && base58check(out, text.size, ripple_digits)) ||
               monero(out, text.size)) {
        return NULL;
    } else if (!bech32(lower) && !cashaddr(lower)) {
        return mistyped;
    }
    memcpy(out, lower, text.size);
    return NULL;
}

const char *wallet_misp_type(const char *address) {
    const size_t size = strlen(address);
    if (strncmp(address, "bc1", 3) == 0 || (size <= 35 && (address[0] == '1' || address[0] == '3'))) return "btc";
    if (size == 34 && (address[0] == 'X' || address[0] == '7')) return "dash";
    return size >= 95 && (address[0] == '4' || address[0] == '8') ? "xmr" : NULL;
}
