/* token_uses: when each token's tool has pulled from this node, also before a restart. A firewall that came every five minutes is
   overdue after little more than an hour; a script that rests at weekends, after about five days. */
#ifndef NODE_TOKEN_USES_H
#define NODE_TOKEN_USES_H

#include "node/access/tokens.h"
#include "node/engine/base/runtime/state.h"

struct engine;

struct token_use {
    uint64_t token;   /* its group_owner_token; 0: a free row */
    uint64_t last_ms; /* 0: never */
    uint64_t pulls;   /* requests within a minute are one pull */
    uint64_t pull_ms; /* when the last pull began */
    /* The longest pause between two requests, in the month that began at month_ms and in the one before. So one outage is
       forgotten. */
    uint64_t pause_ms, pause_before_ms, month_ms;
    uint64_t kept_ms; /* when the row was last stored */
};

struct token_uses {
    struct token_use rows[TOKENS_MAX]; /* when all are taken, the one that was unused for longest goes */
};
MODULE_STATE(token_uses);

enum err token_uses_load(struct engine *engine);
void token_use_note(struct engine *engine, const struct token *token);
struct token_use token_use_of(const struct engine *engine, const struct token *token);
/* From when the tool counts as stopped; 0: it has not pulled regularly. */
uint64_t token_use_overdue_ms(const struct token_use *use);

#endif
