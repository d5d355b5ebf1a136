/* Evaluates a pattern (the first line) on observations (JSON, the rest). It must finish within the budget, every bound observation
   must match its bracket, and none may be used more often than it was observed. */
#include "gossip/codec/pack.h"
#include "node/formats/pattern/pattern_match.h"

#include <stdlib.h>

static struct pattern_plan plan;
static struct pattern_match match;

static void bindings_check(const struct observed *observed) {
    for (size_t i = 0; i < match.binding_count; i++) {
        const struct pattern_binding *binding = &match.bindings[i];
        if (binding->observation >= observed->count) abort();
        const struct observation *observation = &observed->list[binding->observation];
        uint64_t takers = 0;
        for (size_t k = 0; k < match.binding_count; k++) takers += match.bindings[k].observation == binding->observation;
        if (takers > observation->count || observation->first_us > binding->first_max || observation->last_us < binding->last_min)
            abort();
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const uint8_t *end = size > 0 ? memchr(data, '\n', size) : NULL;
    size_t pattern_size = end ? (size_t)(end - data) : size;
    struct bytes pattern = bytes_of(data, pattern_size);
    struct bytes text = end ? bytes_of(end + 1, size - pattern_size - 1) : bytes_of(NULL, 0);
    struct pattern_fault fault;
    struct jsonwalk_fault json_fault;
    struct observed observed;
    bool fits = false;
    if (!pack_utf8_valid(pattern) || pattern_plan_make(&plan, pattern, PATTERN_21, &fault) != OK) return 0;
    if (observed_init(&observed, 1) != OK) abort();
    if (observed_add(&observed, text, &json_fault) == OK && observed_end(&observed) == OK) {
        match.budget = 200000;
        enum err err = pattern_match_run(&match, &plan, &observed, &fits);
        if (err != OK && err != ERR_LIMIT) abort();
        if (err == OK && fits && match.binding_count < 1000) bindings_check(&observed);
    }
    observed_free(&observed);
    pattern_match_free(&match);
    return 0;
}
