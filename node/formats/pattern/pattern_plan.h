/* pattern_plan: a STIX pattern made ready to be evaluated: its parts in postfix order, its constants in their native form, its
   regular expressions compiled. */
#ifndef NODE_PATTERN_PLAN_H
#define NODE_PATTERN_PLAN_H

#include "node/formats/values/address.h"
#include "node/formats/pattern/pattern.h"

#define PATTERN_REPEATS_MAX 1000000
/* work budget for compiling the regular expressions of one pattern, in the units of PATTERN_STEPS */
#define PATTERN_COMPILE_STEPS 20000000

struct pattern_regex; /* a compiled regular expression (pattern_regex.h) */

struct pattern_constant {
    enum pattern_literal literal;
    struct bytes text; /* a string's text; for hex and binary constants, the decoded bytes */
    long double number;
    int64_t moment_us;
    bool truth;
};

/* One node of a pattern's expression tree. The nodes are stored in an array in postfix order: a node's right (or only) operand is
   directly before it, and its left operand is directly before the index `first` of the right operand. */
struct pattern_part {
    bool compares; /* true: this node of the pattern is a comparison; false: it is an operator or qualifier */
    enum pattern_joint joint;
    enum pattern_operator relation;
    bool negated;
    bool plain;     /* this node is one [bracketed] expression, or several joined by OR, so one observation can satisfy it */
    uint32_t first; /* index, in the pattern's postfix array of nodes, at which the subexpression that ends with this node begins */
    struct bytes object;
    uint32_t step, step_count; /* the object path: its first index and length in the plan's `steps` */
    /* the constants compared with: first index and count in the plan's `constants`; only IN has several */
    uint32_t constant, constant_count;
    struct pattern_regex *regex; /* the compiled expression of a MATCHES comparison */
    uint8_t network[ADDRESS_IPV6_BYTES + 1];
    uint8_t network_size; /* bytes used in `network`, the operand of ISSUBSET or ISSUPERSET */
    uint32_t times;       /* the count of a REPEATS qualifier */
    int64_t from, to;     /* the times of START and STOP in microseconds; for WITHIN, `to` is the duration */
};

/* A compiled STIX pattern. Zero-initialise it, and reuse it for the next pattern. */
struct pattern_plan {
    struct arena arena;
    struct pattern_part *parts;
    size_t part_count, part_capacity;
    struct pattern_step *steps;
    size_t step_count, step_capacity;
    struct pattern_constant *constants;
    size_t constant_count, constant_capacity;
    uint64_t compile_max;        /* work budget for compiling, set by the caller; 0: PATTERN_COMPILE_STEPS */
    uint64_t compile_left;       /* the steps of the work budget that are left after compiling */
    struct pattern_fault *fault; /* receives the description of an error; set only while the plan is built */
    struct bytes text;
    enum err err;
};

/* Compiles a STIX pattern. Returns the errors of pattern_read, and ERR_SYNTAX for what the grammar allows and the specification
   does not: REPEATS 0 TIMES, a set of different types, an invalid regular expression. ERR_LIMIT: compiling would cost too much. The
   text must outlive the plan. */
enum err pattern_plan_make(struct pattern_plan *plan, struct bytes text, enum pattern_version version, struct pattern_fault *fault);
void pattern_plan_free(struct pattern_plan *plan);

#endif
