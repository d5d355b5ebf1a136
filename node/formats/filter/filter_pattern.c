#include "node/formats/filter/filter_pattern.h"

#include "node/formats/pattern/pattern_match.h"

#include <stdlib.h>

#define STEPS 200000 /* most steps for evaluating a STIX pattern against one object: about 3 ms */

struct filter_pattern {
    struct pattern_plan plan;
    struct pattern_match match;
};

struct filter_pattern *filter_pattern_new(struct bytes text) {
    struct filter_pattern *pattern = calloc(1, sizeof *pattern);
    struct pattern_fault fault;
    if (pattern == NULL || pattern_plan_make(&pattern->plan, text, PATTERN_21, &fault) == OK) return pattern;
    filter_pattern_free(pattern);
    return NULL;
}

void filter_pattern_free(struct filter_pattern *pattern) {
    if (pattern == NULL) return;
    pattern_match_free(&pattern->match);
    pattern_plan_free(&pattern->plan);
    free(pattern);
}

bool filter_pattern_fits(struct filter_pattern *pattern, const struct item *item) {
    struct observed observed;
    struct jsonwalk_fault fault;
    bool fits = false;
    if (bytes_equal_text(item->type, "indicator")) return false;
    pattern->match.budget = STEPS;
    bool good = observed_init(&observed, 0) == OK && observed_add_alone(&observed, item->text, &fault) == OK &&
                observed_end(&observed) == OK;
    if (good && observed.count > 0 && pattern_match_run(&pattern->match, &pattern->plan, &observed, &fits) != OK) fits = false;
    observed_free(&observed);
    return fits;
}
