/* Evaluates the content of a pattern's brackets for one object, following the paths from that object (STIX 2.1, 9.5 and 9.7). */
#include "node/formats/pattern/pattern_match.h"
#include "node/base/texts.h"
#include "node/formats/pattern/pattern_value.h"

#include <assert.h>

/* Stack size: each open parenthesis leaves two values pending, one for AND and one for OR. */
#define VALUES_MAX (3 * PATTERN_DEPTH_MAX)

struct walk {
    struct pattern_match *match;
    const struct pattern_part *part;
    const struct observation *observation;
};

static bool spent(struct pattern_match *match) {
    if (match->budget > 0) match->budget--;
    return match->budget == 0;
}

static enum pattern_coding coding_of(struct bytes name) {
    return bytes_ends(name, "_hex") ? PATTERN_CODED_HEX : bytes_ends(name, "_bin") ? PATTERN_CODED_BASE64 : PATTERN_PLAIN;
}

/* Resolves a STIX reference, the JSON string at `node`: returns the JSON node of the object that it names, or 0 if the same
   observation has no such object. */
static uint32_t referred(const struct walk *walk, uint32_t node) {
    const struct jsontree_node *ref = jsontree_at(&walk->match->observed->tree, node);
    return ref->kind == JSONTREE_STRING ? observed_find(walk->match->observed, walk->observation, ref->text) : 0;
}

static bool value_fits(const struct walk *walk, uint32_t node, enum pattern_coding coding) {
    struct pattern_match *match = walk->match;
    if (walk->part->relation == PATTERN_EXISTS) return true;
    buf_clear(&match->scratch);
    struct pattern_value value = pattern_value_of(jsontree_at(&match->observed->tree, node), coding, &match->scratch);
    return pattern_value_fits(&value, match->plan, walk->part, &match->budget);
}

/* Follows a comparison's object path from the JSON node `node`, starting at the path's step `at`. True if a value at the path's end
   satisfies the comparison. `refs`: `node` is a list of references, which are followed. */
static bool path_fits(const struct walk *walk, uint32_t node, uint32_t at, enum pattern_coding coding, bool refs) {
    const struct jsontree *tree = &walk->match->observed->tree;
    if (node == 0 || spent(walk->match)) return false;
    if (at == walk->part->step_count) return value_fits(walk, node, coding);
    const struct pattern_step *step = &walk->match->plan->steps[walk->part->step + at];
    bool last = at + 1 == walk->part->step_count, exists = last && walk->part->relation == PATTERN_EXISTS;
    if (!step->index) {
        uint32_t member = jsontree_member(tree, node, step->name);
        if (member != 0 && !exists && bytes_ends(step->name, "_ref")) member = referred(walk, member);
        return path_fits(walk, member, at + 1, coding_of(step->name), bytes_ends(step->name, "_refs"));
    }
    if (jsontree_at(tree, node)->kind != JSONTREE_ARRAY || step->name.data[0] == '-') return false;
    bool all = step->name.data[0] == '*';
    long double wanted = all ? 0 : pattern_number(step->name), number = 0;
    for (uint32_t item = jsontree_at(tree, node)->child; item != 0; item = jsontree_at(tree, item)->next, number++) {
        if (!all && number < wanted) continue;
        if (path_fits(walk, refs && !exists ? referred(walk, item) : item, at + 1, coding, false)) return true;
        if (!all || walk->match->budget == 0) return false;
    }
    return false;
}

/* A quick check whether the comparison can be true for any object: most constants of most patterns appear in no observation. */
static bool comparison_possible(const struct pattern_match *match, const struct pattern_part *part) {
    const struct pattern_plan *plan = match->plan;
    if (!observed_has_text(match->observed, part->object)) return false;
    if (part->negated || (part->relation != PATTERN_EQUAL && part->relation != PATTERN_IN)) return true;
    for (size_t i = 0; i < part->step_count; i++)
        if (coding_of(plan->steps[part->step + i].name) != PATTERN_PLAIN) return true;
    for (size_t i = 0; i < part->constant_count; i++) {
        const struct pattern_constant *constant = &plan->constants[part->constant + i];
        if (constant->literal != PATTERN_STRING || observed_has_text(match->observed, constant->text)) return true;
    }
    return false;
}

static bool comparison_fits(struct pattern_match *match, const struct pattern_part *part, const struct observation *observation,
                            const struct observed_object *object) {
    if (object == NULL) return comparison_possible(match, part);
    if (!bytes_equal(object->type, part->object)) return false;
    const struct walk walk = {match, part, observation};
    bool fits = path_fits(&walk, object->node, 0, PATTERN_PLAIN, false);
    return part->relation == PATTERN_EXISTS ? fits != part->negated : fits;
}

/* Evaluates the pattern's subexpression `part` for one object. [Bracketed] expressions that are joined by OR are evaluated as one,
   because a single object that satisfies any of them is enough. */
static bool formula(struct pattern_match *match, uint32_t part, const struct observation *observation,
                    const struct observed_object *object) {
    bool values[VALUES_MAX] = {false};
    size_t count = 0;
    for (uint32_t i = match->plan->parts[part].first; i <= part; i++) {
        const struct pattern_part *read = &match->plan->parts[i];
        if (read->compares) {
            assert(count < VALUES_MAX);
            values[count++] = !spent(match) && comparison_fits(match, read, observation, object);
        } else if (read->joint != PATTERN_OBSERVATION) {
            assert(count >= 2);
            bool right = values[--count];
            values[count - 1] = read->joint == PATTERN_AND ? values[count - 1] && right : values[count - 1] || right;
        }
    }
    return values[0];
}

bool pattern_object_fits(struct pattern_match *match, uint32_t part, const struct observation *observation,
                         const struct observed_object *object) {
    return formula(match, part, observation, object);
}

bool pattern_object_possible(struct pattern_match *match, uint32_t part) { return formula(match, part, NULL, NULL); }
