#include "node/access/login_limits.h"

/* number of slots of the hash table in which the rate-limit counter for one key may be placed (the table is set-associative) */
#define WAYS 8

static const struct {
    uint32_t tries, every_ms; /* burst size, and the interval at which one try is regained */
} rates[LOGIN_LIMIT_COUNT] = {[LOGIN_ADDRESS] = {20, 10000}, [LOGIN_ACCOUNT] = {10, 30000}, [LOGIN_DEVICE] = {10, 15000}};

static uint32_t full(enum login_limit kind) { return rates[kind].tries * rates[kind].every_ms; }

static uint32_t left_of(const struct login_bucket *bucket, enum login_limit kind, uint64_t now_ms) {
    const uint64_t left_ms = bucket->tries_ms + (now_ms - bucket->at_ms);
    return bucket->key != 0 && left_ms < full(kind) ? (uint32_t)left_ms : full(kind);
}

/* Returns the key's token bucket or, if it has none, the bucket to evict. That is the fullest one, so that an attacker cannot reset
   an account's limit by trying other names. */
static struct login_bucket *place_of(struct login_limits *limits, enum login_limit kind, uint64_t key, uint64_t now_ms) {
    struct login_bucket *set = &limits->buckets[kind][(key >> 1) % (LOGIN_LIMITS_PLACES / WAYS) * WAYS], *found = set;
    for (size_t i = 0; i < WAYS; i++) {
        if (set[i].key == key) return &set[i];
        if (left_of(&set[i], kind, now_ms) > left_of(found, kind, now_ms)) found = &set[i];
    }
    return found;
}

static uint32_t tries_left_ms(struct login_limits *limits, enum login_limit kind, uint64_t key, uint64_t now_ms) {
    const struct login_bucket *bucket = place_of(limits, kind, key, now_ms);
    return bucket->key == key ? left_of(bucket, kind, now_ms) : full(kind);
}

/* Lists the token buckets (kind and key) that a login attempt is charged to, and returns their number. */
static size_t kinds_of(enum login_limit kinds[static 2], uint64_t keys[static 2], const struct login_try *by) {
    size_t count = 0;
    if (by->device != 0) {
        kinds[0] = LOGIN_DEVICE;
        keys[0] = by->device;
        return 1;
    }
    kinds[count] = LOGIN_ADDRESS;
    keys[count++] = by->address;
    if (by->account != 0) {
        kinds[count] = LOGIN_ACCOUNT;
        keys[count++] = by->account;
    }
    return count;
}

uint64_t login_limits_wait(struct login_limits *limits, const struct login_try *by, uint64_t now_ms) {
    enum login_limit kinds[2];
    uint64_t keys[2], wait_ms = 0;
    size_t count = kinds_of(kinds, keys, by);
    for (size_t i = 0; i < count; i++) {
        uint32_t left_ms = tries_left_ms(limits, kinds[i], keys[i], now_ms), every_ms = rates[kinds[i]].every_ms;
        if (left_ms < every_ms && every_ms - left_ms > wait_ms) wait_ms = every_ms - left_ms;
    }
    return wait_ms;
}

bool login_limits_take(struct login_limits *limits, const struct login_try *by, uint64_t now_ms) {
    enum login_limit kinds[2];
    uint64_t keys[2];
    size_t count = kinds_of(kinds, keys, by);
    if (login_limits_wait(limits, by, now_ms) > 0) return false;
    for (size_t i = 0; i < count; i++) {
        const uint32_t left_ms = tries_left_ms(limits, kinds[i], keys[i], now_ms) - rates[kinds[i]].every_ms;
        *place_of(limits, kinds[i], keys[i], now_ms) = (struct login_bucket){keys[i], now_ms, left_ms};
    }
    return true;
}

void login_limits_good(struct login_limits *limits, const struct login_try *by) {
    enum login_limit kinds[2];
    uint64_t keys[2];
    size_t count = kinds_of(kinds, keys, by);
    for (size_t i = 0; i < count; i++) {
        struct login_bucket *set = &limits->buckets[kinds[i]][(keys[i] >> 1) % (LOGIN_LIMITS_PLACES / WAYS) * WAYS];
        for (size_t j = 0; j < WAYS; j++) {
            uint32_t every_ms = rates[kinds[i]].every_ms;
            if (set[j].key == keys[i])
                set[j].tries_ms = set[j].tries_ms + every_ms < full(kinds[i]) ? set[j].tries_ms + every_ms : full(kinds[i]);
        }
    }
}
