/* hit_terms: what the policy file and agreements say about hit/no-hit: the budgets that a partner gets, and the kinds of values and
   the uses that the parties have agreed on. Pure. */
#ifndef NODE_HIT_TERMS_H
#define NODE_HIT_TERMS_H

#include "gossip/policy/policy_facts.h"
#include "node/formats/stix/comparison_keys.h"
#include "node/formats/yaml/yaml_tree.h"

struct json_out;
struct yaml_table;

enum hit_use {
    HIT_QUESTIONS,     /* a person asks about any value, under a case */
    HIT_DECONFLICTION, /* a node asks regularly about the values of a case that it lists for the same partner */
    HIT_COVERT,        /* a node asks a partner regularly about the values of a case that it does not list for that partner */
    HIT_USE_COUNT
};
#define HIT_ANY_USE ((1u << HIT_USE_COUNT) - 1)
const char *hit_use_name(enum hit_use use);

/* Sets of enum comparison_kind and of enum hit_use. */
struct hit_terms {
    uint32_t kinds, uses;
};

/* An agreement has its terms as words in rows of its table of equivalent levels, under this authority. Each row equates a level
   with itself, so releases without hit/no-hit accept the agreement, and the row allows nothing there. */
#define AGREEMENT_HIT_NO_HIT "comity:hit-no-hit"
#define HIT_TERMS_ROWS_MAX   2
struct hit_terms hit_terms_of(const struct agreement *agreement);
/* Writes the hit/no-hit terms as the words that an agreement stores in rows of its table of equivalent levels, and returns the
   number of rows. */
size_t hit_terms_rows(char out[static HIT_TERMS_ROWS_MAX][AGREEMENT_LEVEL_BYTES + 1], struct hit_terms terms);
/* Appends the allowed uses and kinds of values as readable text, such as "questions, covert about person, phone"; nothing if the
   terms allow nothing. */
void hit_terms_text(struct buf *out, struct hit_terms terms);
/* The section `hit_no_hit` of an agreement's file, for a struct hit_terms. */
const struct yaml_table *hit_terms_table(void);

/* The setting `hit_no_hit` of an agency in the policy file, for a struct policy_hits. */
bool hit_budgets_read(struct yaml_tree *tree, const struct yaml_node *node, void *member);
void hit_budgets_write(struct json_out *json, const void *member, bool yaml);

/* Whoever signs an agreement may set the daily budgets of its kinds, in place of a line in the policy file. */
uint32_t hit_budget_offered(enum comparison_kind kind); /* what the console's form begins with */
/* Reads "person=2048,phone=64"; other `listed` kinds get their defaults. False: a kind is not listed, or has no valid number. */
bool hit_budgets_parse(uint32_t out[static POLICY_HIT_KINDS], struct bytes text, uint32_t listed) MUST_USE;
/* Does the policy file decide this budget, whatever was signed? It does by naming it, or by `hit_no_hit: no`. */
bool hit_budget_fixed(const struct policy_hits *hits, enum comparison_kind kind);

/* The size of hit_yield's text, which estimates what a partner could find by spending its budget on guessed values. */
#define HIT_YIELD_BYTES 24
/* Writes, as a decimal number, how many of this agency's `listed` keys a partner can expect to find in a day by spending its
   `budget` on guesses. */
void hit_yield(char out[static HIT_YIELD_BYTES], enum comparison_kind kind, uint64_t budget, uint64_t listed);
/* The range of values in which hit_yield assumes that a partner guesses, such as "one mobile range"; null: there are too many
   values to guess. */
const char *hit_guessed_range(enum comparison_kind kind);
/* Appends, as readable text, how many listed values a partner could find by guessing with the policy's largest budget of each kind;
   nothing if the policy has no budget. */
void hit_yields_text(struct buf *out, const struct policy_settings *settings);

#endif
