/* login_limits: rate limits for login attempts, as token buckets. Each address has a few attempts, and so has each account, counted
   over all addresses. A browser in which the user has logged in before is counted separately, so that guessing an account's
   passphrase elsewhere does not lock its owner out. Pure. */
#ifndef NODE_LOGIN_LIMITS_H
#define NODE_LOGIN_LIMITS_H

#include <stddef.h>
#include <stdint.h>

/* number of rate-limit counters (token buckets) for each of addresses, accounts and browsers; when all are in use, the one with the
   most login attempts left is reused */
#define LOGIN_LIMITS_PLACES 2048

enum login_limit { LOGIN_ADDRESS, LOGIN_ACCOUNT, LOGIN_DEVICE, LOGIN_LIMIT_COUNT };

struct login_bucket {
    uint64_t key; /* hash of the address, account or browser; 0: the bucket is free */
    uint64_t at_ms;
    /* the login attempts left in this rate-limiting bucket, measured in time: each attempt is worth the milliseconds that it takes
       to refill one attempt */
    uint32_t tries_ms;
};
struct login_limits {
    struct login_bucket buckets[LOGIN_LIMIT_COUNT][LOGIN_LIMITS_PLACES];
};

/* The origin of a login attempt. Keys are hashes, never 0. */
struct login_try {
    uint64_t address;
    uint64_t account; /* hash of the user name, whether or not such a user exists */
    uint64_t device;  /* hash that identifies the browser; 0: it has not logged in to this account before */
};

/* Returns how many milliseconds this login attempt must wait because of the rate limits; 0: it may proceed now. */
uint64_t login_limits_wait(struct login_limits *limits, const struct login_try *by, uint64_t now_ms);
/* Charges one login attempt to its rate limits. If the attempt is over a limit, returns false and charges nothing. */
bool login_limits_take(struct login_limits *limits, const struct login_try *by, uint64_t now_ms);
/* Call after a successful login: refunds the attempt to the token buckets, so that only failed logins are limited. */
void login_limits_good(struct login_limits *limits, const struct login_try *by);

#endif
