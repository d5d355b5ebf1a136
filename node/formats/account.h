/* account: what an input's report says was left out, the same for `publish`, `lint`, an edition and the console. Pure.

   A sound entry, such as a harmless or expired row, is left out everywhere, for the same reason. Outside an edition it is refused
   as well, because scripts rely on that line, count and exit code; so JSON has these apart, and counts add up. */
#ifndef NODE_ACCOUNT_H
#define NODE_ACCOUNT_H

#include "node/formats/json/json_out.h"
#include "node/formats/text/left_out.h"

#define ACCOUNT_EXPIRED "objects whose time is over"

/* Zeros: nothing was left out. */
struct account {
    struct left_out left;
    struct left_out refused; /* left out too, but also counted as refused */
};

/* The reason for leaving out an object that the policy refuses by this rule; null: the object is only refused. */
const char *account_reason_of(struct bytes rule);
/* Counts a refusal whose entry is sound for `reason`; null counts nothing. Returns whether it is still reported as refused. */
bool account_refusal(struct account *account, const char *reason, bool edition);

void account_text(struct buf *out, const struct account *account);
/* Writes the members "left_out" and, unless it is empty, "left_out_and_refused". */
void account_json(struct json_out *json, const struct account *account);

#endif
