/* pattern_plan: a STIX pattern made ready to be evaluated: its parts in postfix order, its constants in their native form, its
   regular expressions compiled. */
#ifndef NODE_PATTERN_PLAN_H
#define NODE_PATTERN_PLAN_H

#include "node/formats/values/address.h"
#include "node/formats/pattern/pattern.h"

#define PATTERN_REPEATS_MAX   1000000
#define PATTERN_COMPILE_STEPS 20000000 /* of work, for the regular expressions of one pattern: as PATTERN_STEPS */

struct pattern_regex; /* pattern_regex.h */

struct pattern_constant {
    enum pattern_literal literal;
    struct bytes text; /* a string's text; for hex and binary constants, the decoded bytes */
    long double number;
    int64_t moment_us;
    bool truth;
};

/* Parts are in postfix order: the right (or only) operand is directly before its part, and the left operand is before the right
   one's `first`. */
struct pattern_part {
    bool compares; /* a comparison; otherwise an operator or qualifier */
    enum pattern_joint joint;
    enum pattern_operator relation;
    bool negated;
    bool plain;     /* a bracket, or brackets joined by OR: one observation can satisfy it */
    uint32_t first; /* index of the first part of this subexpression */
    struct bytes object;
    uint32_t step, step_count;         /* the steps of the object path */
    uint32_t constant, constant_count; /* several for IN */
    struct pattern_regex *regex;       /* for MATCHES */
    uint8_t network[ADDRESS_IPV6_BYTES + 1];
    uint8_t network_size; /* for ISSUBSET and ISSUPERSET */
    uint32_t times;       /* for REPEATS */
    int64_t from, to;     /* microseconds, for START and STOP; WITHIN uses only `to` */
};

/* Zero-initialise it, and reuse it for the next pattern. */
struct pattern_plan {
    struct arena arena;
    struct pattern_part *parts;
    size_t part_count, part_capacity;
    struct pattern_step *steps;
    size_t step_count, step_capacity;
    struct pattern_constant *constants;
    size_t constant_count, constant_capacity;
    uint64_t compile_max;        /* set by the caller: steps for compiling; 0: PATTERN_COMPILE_STEPS */
    uint64_t compile_left;       /* the steps left after compiling */
    struct pattern_fault *fault; /* set only while the plan is built */
    struct bytes text;
    enum err err;
};

/* Errors of pattern_read, and ERR_SYNTAX for what the grammar allows and the specification does not: REPEATS 0 TIMES, a set of
   different types, a regular expression that is none. ERR_LIMIT: compiling would cost too much.
   The text is borrowed as long as the plan is used. */
enum err pattern_plan_make(struct pattern_plan *plan, struct bytes text, enum pattern_version version,
                           struct pattern_fault *fault) MUST_USE;
void pattern_plan_free(struct pattern_plan *plan);

#endif
