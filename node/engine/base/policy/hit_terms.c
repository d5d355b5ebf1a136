#include "node/engine/base/policy/hit_terms.h"

#include "node/base/fields.h"
#include "node/formats/json/document_map.h"
#include "node/formats/yaml/yaml_table.h"

#include <assert.h>
#include <stdio.h>

#define BUDGET_MAX     1000000
#define BUDGET_SMALL   64 /* offered for the kinds that are easy to guess, and so have no default */
#define EXAMPLE_LISTED 100000

static_assert(COMPARISON_KIND_COUNT <= POLICY_HIT_KINDS, "each kind has a budget");

#define GUESSING(kind, number, name, budget, values, range) [kind] = {budget, values, range},
static const struct {
    unsigned budget;
    double values;
    const char *range;
} kinds[COMPARISON_KIND_COUNT] = {COMPARISON_KINDS(GUESSING)};

const char *hit_use_name(enum hit_use use) {
    static const char *const names[HIT_USE_COUNT] = {"questions", "deconfliction", "covert"};
    return (unsigned)use < HIT_USE_COUNT ? names[use] : "unknown";
}

/* --- agreements --- */

/* The terms that one word stands for; none for a word of a later release. */
static struct hit_terms word_terms(struct bytes word) {
    struct hit_terms terms = {0};
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++)
        if (bytes_equal_text(word, comparison_kind_name(kind))) terms.kinds = 1u << kind;
    for (enum hit_use use = 0; use < HIT_USE_COUNT; use++)
        if (bytes_equal_text(word, hit_use_name(use))) terms.uses = 1u << use;
    return terms;
}

struct hit_terms hit_terms_of(const struct agreement *agreement) {
    struct hit_terms terms = {0};
    for (size_t i = 0; i < agreement->level_count; i++) {
        if (!bytes_equal_text(agreement->levels[i].authority, AGREEMENT_HIT_NO_HIT)) continue;
        for (struct bytes words = agreement->levels[i].level; words.size > 0;) {
            const struct hit_terms one = word_terms(fields_split(&words, ' '));
            terms.kinds |= one.kinds;
            terms.uses |= one.uses;
        }
    }
    return terms;
}

static void word_add(char rows[][AGREEMENT_LEVEL_BYTES + 1], size_t *count, const char *word) {
    if (*count == 0 || strlen(rows[*count - 1]) + 1 + strlen(word) > AGREEMENT_LEVEL_BYTES) {
        assert(*count < HIT_TERMS_ROWS_MAX);
        rows[(*count)++][0] = 0;
    }
    char *row = rows[*count - 1];
    const size_t used = strlen(row);
    snprintf(row + used, AGREEMENT_LEVEL_BYTES + 1 - used, "%s%s", used ? " " : "", word);
}

size_t hit_terms_rows(char out[static HIT_TERMS_ROWS_MAX][AGREEMENT_LEVEL_BYTES + 1], struct hit_terms terms) {
    size_t count = 0;
    for (enum hit_use use = 0; use < HIT_USE_COUNT; use++)
        if (terms.uses >> use & 1) word_add(out, &count, hit_use_name(use));
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++)
        if (terms.kinds >> kind & 1) word_add(out, &count, comparison_kind_name(kind));
    return count;
}

void hit_terms_text(struct buf *out, struct hit_terms terms) {
    char uses[YAML_LIST_BYTES] = "", names[YAML_LIST_BYTES] = "";
    for (enum hit_use use = 0; use < HIT_USE_COUNT; use++)
        if (terms.uses >> use & 1) yaml_list_add(uses, ", ", hit_use_name(use));
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++)
        if (terms.kinds >> kind & 1) yaml_list_add(names, ", ", comparison_kind_name(kind));
    if (terms.uses && terms.kinds) buf_put_format(out, "%s about %s", uses, names);
}

static bool kind_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    const uint32_t kind = word_terms(bytes_of_text(node->text)).kinds;
    char known[YAML_LIST_BYTES] = "";
    for (enum comparison_kind i = 1; i < COMPARISON_KIND_COUNT; i++) yaml_list_add(known, ", ", comparison_kind_name(i));
    *(uint32_t *)member |= kind;
    return kind != 0 || yaml_tree_refuse(tree, node, "there is no kind \"%s\"; valid values: %s", node->text, known);
}

static bool use_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    const uint32_t use = word_terms(bytes_of_text(node->text)).uses;
    *(uint32_t *)member |= use;
    return use != 0 ||
           yaml_tree_refuse(tree, node, "there is no use \"%s\"; valid values: questions, deconfliction, covert", node->text);
}

static bool terms_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    struct hit_terms *terms = record;
    if (!map) return true;
    if (!yaml_tree_find(map, "uses")) terms->uses = 1u << HIT_QUESTIONS | 1u << HIT_DECONFLICTION;
    return (terms->kinds != 0 && terms->uses != 0) ||
           yaml_tree_refuse(tree, map, "this allows nothing; write at least one kind, such as kinds: [person], and one use");
}

YAML_TABLE(hit_terms_table, hit_terms, "line about hit/no-hit", terms_whole,
           {
               OWN("kinds", kinds, .read = kind_read, .each = YAML_LIST),
               OWN("uses", uses, .read = use_read, .each = YAML_LIST),
           });

/* --- the policy file --- */

#define BUDGET(kind, number, name, ...) NUMBER(name, budgets[kind], 0, BUDGET_MAX),
static YAML_TABLE(budgets_table, policy_hits, "kind of value", NULL, {COMPARISON_KINDS(BUDGET)});

bool hit_budgets_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    struct policy_hits *hits = member;
    *hits = (struct policy_hits){.said = true};
    if (node->kind == YAML_VALUE && strcmp(node->text, "no") == 0) return true;
    hits->allowed = true;
    for (size_t kind = 0; kind < COMPARISON_KIND_COUNT; kind++) hits->budgets[kind] = kinds[kind].budget;
    for (enum comparison_kind kind = 1; node->kind == YAML_MAP && kind < COMPARISON_KIND_COUNT; kind++)
        if (yaml_tree_find(node, comparison_kind_name(kind))) hits->written |= (uint16_t)(1u << kind);
    if (node->kind == YAML_MAP) return yaml_table_read(tree, node, budgets_table(), hits);
    return (node->kind == YAML_VALUE && strcmp(node->text, "yes") == 0) ||
           yaml_tree_refuse(tree, node, "write \"yes\" or \"no\", or budgets for a day, such as {person: 2048, phone: 64}");
}

void hit_budgets_write(struct json_out *json, const void *member, bool yaml) {
    const struct policy_hits *hits = member;
    if (!hits->allowed) {
        json_out_null(json);
        return;
    }
    json_out_object(json);
    yaml_table_write(json, budgets_table(), hits, yaml);
    json_out_object_end(json);
}

/* --- budgets that come with a signature --- */

uint32_t hit_budget_offered(enum comparison_kind kind) { return kinds[kind].budget != 0 ? kinds[kind].budget : BUDGET_SMALL; }

bool hit_budgets_parse(uint32_t out[static POLICY_HIT_KINDS], struct bytes text, uint32_t listed) {
    for (size_t kind = 0; kind < COMPARISON_KIND_COUNT; kind++) out[kind] = listed >> kind & 1 ? kinds[kind].budget : 0;
    while (text.size > 0) {
        struct bytes number = fields_split(&text, ',');
        const uint32_t kind = word_terms(fields_split(&number, '=')).kinds & listed;
        uint64_t budget;
        if (kind == 0 || !fields_number(&budget, number, BUDGET_MAX)) return false;
        out[__builtin_ctz(kind)] = (uint32_t)budget;
    }
    return true;
}

bool hit_budget_fixed(const struct policy_hits *hits, enum comparison_kind kind) {
    return hits->said && (!hits->allowed || (hits->written >> kind & 1));
}

/* --- what guessing yields --- */

const char *hit_guessed_range(enum comparison_kind kind) { return kinds[kind].range; }

void hit_yield(char out[static HIT_YIELD_BYTES], enum comparison_kind kind, uint64_t budget, uint64_t listed) {
    const double yield = kinds[kind].range ? (double)budget * (double)listed / kinds[kind].values : 0;
    int decimals = 0;
    double shifted = yield;
    for (; yield > 0 && shifted < 10; decimals++) shifted *= 10; /* two significant digits */
    snprintf(out, HIT_YIELD_BYTES, "%.*f", decimals, yield);
}

void hit_yields_text(struct buf *out, const struct policy_settings *settings) {
    bool first = true;
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++) {
        char yield[HIT_YIELD_BYTES];
        unsigned budget = 0;
        for (size_t i = 0; i < settings->agency_count; i++)
            if (settings->agencies[i].hits.budgets[kind] > budget) budget = settings->agencies[i].hits.budgets[kind];
        if (budget == 0 || !kinds[kind].range) continue;
        if (first)
            buf_put_text(out, "Hit/no-hit: a partner that spends its budget on guesses finds, of every 100,000 listed keys:\n");
        first = false;
        hit_yield(yield, kind, budget, EXAMPLE_LISTED);
        buf_put_format(out, "  %-8s  %5s a day, with %u guesses in %s\n", comparison_kind_name(kind), yield, budget,
                       kinds[kind].range);
    }
    if (!first) buf_put_text(out, "`comity hit status` has the figures for the lists as they are.\n");
}
