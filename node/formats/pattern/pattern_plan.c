#include "node/formats/pattern/pattern_plan.h"

#include "node/base/moment.h"
#include "node/formats/pattern/pattern_regex.h"
#include "node/formats/pattern/pattern_value.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void fail(struct pattern_plan *plan, enum err err, struct bytes at, const char *reason) {
    if (plan->err != OK) return;
    plan->err = err;
    bool inside = at.data >= plan->text.data && at.data <= plan->text.data + plan->text.size;
    plan->fault->offset = inside ? (size_t)(at.data - plan->text.data) : 0;
    if (reason != plan->fault->reason) snprintf(plan->fault->reason, sizeof plan->fault->reason, "%s", reason);
}

/* Adds one element to an array of the compiled pattern, and returns a pointer to the new element; null if out of memory. */
static void *grown(struct pattern_plan *plan, void **list, size_t count, size_t *capacity, size_t size) {
    void *bigger = array_room(*list, count, capacity, size);
    if (bigger == NULL) {
        fail(plan, ERR_MEMORY, plan->text, "out of memory");
        return NULL;
    }
    *list = bigger;
    return (uint8_t *)*list + count * size;
}

static struct pattern_part *part_add(struct pattern_plan *plan) {
    struct pattern_part *part = grown(plan, (void **)&plan->parts, plan->part_count, &plan->part_capacity, sizeof *part);
    if (part == NULL || plan->err != OK) return NULL;
    *part = (struct pattern_part){.first = (uint32_t)plan->part_count++};
    return part;
}

/* --- constants --- */

static void constant_add(struct pattern_plan *plan, const struct pattern_comparison *comparison) {
    struct pattern_constant *constant =
        grown(plan, (void **)&plan->constants, plan->constant_count, &plan->constant_capacity, sizeof *constant);
    struct buf decoded = {0};
    struct bytes value = comparison->value;
    if (constant == NULL) return;
    plan->constant_count++;
    *constant = (struct pattern_constant){.literal = comparison->literal, .text = value};
    switch (comparison->literal) {
    case PATTERN_NUMBER: constant->number = pattern_number(value); break;
    case PATTERN_BOOL: constant->truth = bytes_equal_text(value, "true"); break;
    case PATTERN_TIMESTAMP:
        if (!moment_parse_signed(&constant->moment_us, value)) fail(plan, ERR_SYNTAX, value, "there is no such date");
        break;
    case PATTERN_HEX:
    case PATTERN_BINARY:
        if (!pattern_decode(&decoded, value, comparison->literal == PATTERN_HEX ? PATTERN_CODED_HEX : PATTERN_CODED_BASE64))
            fail(plan, ERR_SYNTAX, value, "this is not valid binary data");
        constant->text = arena_copy(&plan->arena, bytes_of_buf(&decoded));
        buf_free(&decoded);
        break;
    default: break;
    }
}

/* --- parts --- */

static void path_add(struct pattern_plan *plan, struct pattern_part *part, const struct pattern_path *path) {
    part->object = path->object;
    part->step = (uint32_t)plan->step_count;
    part->step_count = (uint32_t)path->step_count;
    if (path->cut) fail(plan, ERR_LIMIT, path->object, "a path with more than 12 steps");
    for (size_t i = 0; i < path->step_count; i++) {
        struct pattern_step *step = grown(plan, (void **)&plan->steps, plan->step_count, &plan->step_capacity, sizeof *step);
        if (step == NULL) return;
        *step = path->steps[i];
        plan->step_count++;
    }
}

static void network_read(struct pattern_plan *plan, struct pattern_part *part, struct bytes value) {
    if (address_ipv4(part->network, value))
        part->network_size = ADDRESS_IPV4_BYTES;
    else if (address_ipv6(part->network, value))
        part->network_size = ADDRESS_IPV6_BYTES;
    else
        fail(plan, ERR_SYNTAX, value, "this is neither an address nor a network");
}

static void on_comparison(void *context, const struct pattern_comparison *comparison) {
    struct pattern_plan *plan = context;
    if (comparison->literal != PATTERN_NONE) constant_add(plan, comparison);
    struct pattern_part *part = comparison->relation != PATTERN_IN ? part_add(plan) : NULL;
    if (part == NULL) return;
    part->compares = true;
    part->relation = comparison->relation;
    part->negated = comparison->negated;
    part->constant_count = comparison->literal != PATTERN_NONE;
    part->constant = (uint32_t)(plan->constant_count - part->constant_count);
    path_add(plan, part, &comparison->path);
    if (part->relation == PATTERN_ISSUBSET || part->relation == PATTERN_ISSUPERSET) network_read(plan, part, comparison->value);
    if (part->relation != PATTERN_MATCHES || plan->err != OK) return;
    enum err err =
        pattern_regex_new(&part->regex, comparison->value, &plan->compile_left, plan->fault->reason, sizeof plan->fault->reason);
    if (err == ERR_LIMIT) fail(plan, err, comparison->value, "compiling its regular expressions would take too long");
    if (err != OK) fail(plan, err, comparison->value, err == ERR_SYNTAX ? plan->fault->reason : err_text(err));
}

static void set_add(struct pattern_plan *plan, const struct pattern_join *join) {
    struct pattern_part *part = part_add(plan);
    if (part == NULL) return;
    part->compares = true;
    part->relation = PATTERN_IN;
    part->negated = join->comparison->negated;
    part->constant_count = (uint32_t)join->count;
    part->constant = (uint32_t)(plan->constant_count - join->count);
    path_add(plan, part, &join->comparison->path);
    for (size_t i = 1; i < join->count; i++)
        if (plan->constants[part->constant + i].literal != plan->constants[part->constant].literal)
            fail(plan, ERR_SYNTAX, join->comparison->value, "a set has values of one type");
}

static void qualifier_read(struct pattern_plan *plan, struct pattern_part *part, const struct pattern_join *join) {
    if (join->joint == PATTERN_REPEATS) {
        long double times = pattern_number(join->from);
        if (times < 1) fail(plan, ERR_SYNTAX, join->from, "REPEATS needs a number of at least 1");
        if (times > PATTERN_REPEATS_MAX) fail(plan, ERR_LIMIT, join->from, "REPEATS goes up to 1000000");
        part->times = plan->err == OK ? (uint32_t)times : 1;
    } else if (join->joint == PATTERN_WITHIN) {
        long double us = pattern_number(join->from) * 1000000;
        if (us <= 0) fail(plan, ERR_SYNTAX, join->from, "WITHIN needs more than 0 seconds");
        /* the duration of WITHIN in microseconds, capped at about 3,000 years */
        part->to = us < 1e17L ? (int64_t)us : (int64_t)1e17;
    } else if (join->joint == PATTERN_BETWEEN) {
        if (!moment_parse_signed(&part->from, join->from)) fail(plan, ERR_SYNTAX, join->from, "there is no such date");
        if (!moment_parse_signed(&part->to, join->to)) fail(plan, ERR_SYNTAX, join->to, "there is no such date");
    }
}

static void on_join(void *context, const struct pattern_join *join) {
    struct pattern_plan *plan = context;
    if (join->joint == PATTERN_SET) {
        set_add(plan, join);
        return;
    }
    struct pattern_part *part = part_add(plan);
    if (part == NULL) return;
    bool two = join->joint != PATTERN_OBSERVATION && join->joint < PATTERN_REPEATS;
    part->joint = join->joint;
    part->first = part[-1].first;
    part->plain = join->joint == PATTERN_OBSERVATION;
    if (two) {
        const struct pattern_part *left = &plan->parts[part->first - 1];
        part->first = left->first;
        part->plain = join->joint == PATTERN_ANY && left->plain && part[-1].plain;
    }
    qualifier_read(plan, part, join);
}

static void clear(struct pattern_plan *plan) {
    for (size_t i = 0; i < plan->part_count; i++) pattern_regex_free(plan->parts[i].regex);
    plan->part_count = plan->step_count = plan->constant_count = 0;
    arena_reset(&plan->arena);
}

enum err pattern_plan_make(struct pattern_plan *plan, struct bytes text, enum pattern_version version,
                           struct pattern_fault *fault) {
    struct pattern_fault wrong;
    clear(plan);
    plan->text = text;
    plan->fault = fault;
    plan->err = OK;
    plan->compile_left = plan->compile_max != 0 ? plan->compile_max : PATTERN_COMPILE_STEPS;
    enum err err = pattern_read_joined(text, version, &plan->arena, on_comparison, on_join, plan, &wrong);
    if (err != OK) *fault = wrong;
    return err != OK ? err : plan->err;
}

void pattern_plan_free(struct pattern_plan *plan) {
    clear(plan);
    arena_free(&plan->arena);
    free(plan->parts);
    free(plan->steps);
    free(plan->constants);
    *plan = (struct pattern_plan){0};
}
