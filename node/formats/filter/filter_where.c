#include "node/formats/filter/filter_where.h"

#include "node/formats/filter/filter_tree.h"
#include "node/formats/values/within.h"

static uint64_t kinds_where(const struct filter_index *index, uint64_t kinds) {
    uint64_t sets = 0;
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++)
        if (kinds >> kind & 1) sets |= kind_where(index->keys, (enum observable_kind)kind);
    return sets;
}

static uint64_t value_where(const struct filter_index *index, const struct filter_value *value) {
    uint64_t sets = 0;
    if (value->suffix)
        sets =
            inside_where(index->keys, (struct observable){OBSERVABLE_DOMAIN, bytes_of(value->text.data + 1, value->text.size - 1)});
    for (const struct observable *each = value->observables; each < value->observables + value->observable_count; each++)
        sets |= index->value(index->context, each) | (within_network(*each) ? inside_where(index->keys, *each) : 0);
    return sets;
}

/* A test with "=". */
static uint64_t same_where(const struct filter_index *index, enum filter_field field, const struct filter_value *value) {
    switch (field) {
    case FILTER_KIND: return kinds_where(index, value->number);
    case FILTER_TYPE: return type_where(index->keys, value->text);
    case FILTER_ID: return id_where(index->keys, value->text);
    case FILTER_LABEL:
    case FILTER_NAME: return text_keys_string_where(value->text, index->keys.places, index->keys.context);
    case FILTER_VALUE: return value_where(index, value);
    case FILTER_WITHIN: return index->value(index->context, value->observables) | inside_where(index->keys, value->observables[0]);
    case FILTER_PRIVATE: return index->tagged(index->context, &value->text);
    case FILTER_AFTER: return index->since(index->context, false, value->number);
    default: return KEYS_EVERYWHERE;
    }
}

static uint64_t test_where(const struct filter_index *index, const struct filter_node *node, const struct filter_value *value) {
    if (node->sign == SIGN_EQ) return same_where(index, node->field, value);
    if ((node->field == FILTER_MODIFIED || node->field == FILTER_ARRIVED) && (node->sign & (SIGN_GT | SIGN_GE)))
        return index->since(index->context, node->field == FILTER_ARRIVED, value->number);
    if (node->field == FILTER_AGE && (node->sign & (SIGN_LT | SIGN_LE)) && value->number < index->now_ms)
        return index->since(index->context, false, index->now_ms - value->number);
    return KEYS_EVERYWHERE;
}

static uint64_t node_where(const struct filter *filter, const struct filter_index *index, uint16_t at) {
    const struct filter_node *node = &filter->nodes[at];
    const bool all = node->kind == FILTER_AND;
    uint64_t sets = all ? KEYS_EVERYWHERE : 0;
    if (node->kind == FILTER_NOT) return KEYS_EVERYWHERE;
    if (node->kind == FILTER_TEST) {
        for (size_t i = 0; i < node->value_count && sets != KEYS_EVERYWHERE; i++)
            sets |= test_where(index, node, &filter->values[node->value + i]);
        return sets;
    }
    for (uint16_t child = node->child; child != 0 && sets != (all ? 0 : KEYS_EVERYWHERE); child = filter->nodes[child].next) {
        const uint64_t one = node_where(filter, index, child);
        sets = all ? sets & one : sets | one;
    }
    return sets;
}

uint64_t filter_where(const struct filter *filter, const struct filter_index *index) {
    return filter->root == 0 ? KEYS_EVERYWHERE : node_where(filter, index, filter->root);
}

size_t filter_value_count(const struct filter *filter) { return filter->value_count; }
