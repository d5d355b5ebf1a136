/* pattern_account: the work that each author's patterns may take in one run over many patterns. Every pattern has a small share
   for free. What it needs beyond that, to be compiled and matched, comes from its author's pool, so costly patterns crowd out
   only those of the same author. */
#ifndef NODE_PATTERN_ACCOUNT_H
#define NODE_PATTERN_ACCOUNT_H

#include "node/formats/pattern/pattern_match.h"

#define PATTERN_POOL_STEPS (50ull * PATTERN_STEPS)

struct pattern_account {
    struct buf author;
    uint64_t pool;     /* evaluation steps left in this author's budget */
    uint64_t left_out; /* number of this author's patterns that were refused with ERR_LIMIT */
};

/* The work budgets of all authors of patterns. Zero-initialise it. */
struct pattern_accounts {
    struct pattern_account *list;
    size_t count, capacity;
};

/* Returns this author's work budget, valid until the next call; null if out of memory. */
struct pattern_account *pattern_account_of(struct pattern_accounts *accounts, struct bytes author);
void pattern_accounts_free(struct pattern_accounts *accounts);

/* Wrappers of pattern_plan_make and pattern_match_run that limit the work to the author's budget, and charge it there. */
enum err pattern_account_plan(struct pattern_account *account, struct pattern_plan *plan, struct bytes text,
                              enum pattern_version version, struct pattern_fault *fault);
enum err pattern_account_run(struct pattern_account *account, struct pattern_match *match, const struct pattern_plan *plan,
                             const struct observed *observed, bool *fits);

#endif
