#include "node/formats/pattern/pattern_account.h"

#include <stdlib.h>

/* steps of work that each pattern may use without charge to its author's budget: this many to compile it, and as many to match
   it */
#define SHARE_STEPS 10000
/* for each observed object, a pattern may use this many more steps without charge to its author's budget */
#define SHARE_OBJECT_STEPS 100

struct pattern_account *pattern_account_of(struct pattern_accounts *accounts, struct bytes author) {
    for (size_t i = 0; i < accounts->count; i++)
        if (bytes_equal(bytes_of_buf(&accounts->list[i].author), author)) return &accounts->list[i];
    struct pattern_account *grown = array_room(accounts->list, accounts->count, &accounts->capacity, sizeof *grown);
    if (grown == NULL) return NULL;
    accounts->list = grown;
    struct pattern_account *account = &grown[accounts->count++];
    *account = (struct pattern_account){.pool = PATTERN_POOL_STEPS};
    buf_put(&account->author, author);
    return account->author.failed ? NULL : account;
}

void pattern_accounts_free(struct pattern_accounts *accounts) {
    for (size_t i = 0; i < accounts->count; i++) buf_free(&accounts->list[i].author);
    free(accounts->list);
    *accounts = (struct pattern_accounts){0};
}

/* Takes up to `most` steps for evaluating a STIX pattern from the work budget of the pattern's author, and returns how many it
   took. */
static uint64_t lend(struct pattern_account *account, uint64_t most) {
    const uint64_t lent = account->pool < most ? account->pool : most;
    account->pool -= lent;
    return lent;
}

/* Returns the evaluation steps that a pattern borrowed (`lent`) but did not use to its author's budget. Each pattern also gets some
   steps for free; those count as used first, and are never credited to the budget. */
static void settle(struct pattern_account *account, uint64_t lent, uint64_t left, enum err err) {
    account->pool += left < lent ? left : lent;
    account->left_out += err == ERR_LIMIT;
}

enum err pattern_account_plan(struct pattern_account *account, struct pattern_plan *plan, struct bytes text,
                              enum pattern_version version, struct pattern_fault *fault) {
    const uint64_t lent = lend(account, PATTERN_COMPILE_STEPS);
    plan->compile_max = SHARE_STEPS + lent;
    const enum err err = pattern_plan_make(plan, text, version, fault);
    settle(account, lent, plan->compile_left, err);
    return err;
}

enum err pattern_account_run(struct pattern_account *account, struct pattern_match *match, const struct pattern_plan *plan,
                             const struct observed *observed, bool *fits) {
    const uint64_t lent = lend(account, PATTERN_STEPS);
    match->budget = SHARE_STEPS + SHARE_OBJECT_STEPS * (uint64_t)observed->object_count + lent;
    const enum err err = pattern_match_run(match, plan, observed, fits);
    settle(account, lent, match->budget, err);
    return err;
}
