#include "node/engine/serving/query/plan.h"

#include "node/engine/holdings/own_records/tags.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/serving/query/words.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/filter/filter_where.h"
#include "node/formats/values/search_key.h"
#include "node/formats/stix/references.h"
#include "node/base/texts.h"

#include <stdlib.h>

#define RANGE_MIN   1024       /* fewer cursors are read at once */
#define VALUE_ITEMS 16         /* so many items are read in the time in which one value is looked up */
#define CURSORS_MAX 8192       /* a more common value may be anywhere */
#define TAGS_MAX    1024       /* and so may a more common private tag */
#define ANY_STRETCH UINT64_MAX /* stands for the stretch in the row that says that a value was looked up */

/* --- values, from the store's index --- */

struct value_row {
    uint64_t key, slices;
};

static uint64_t value_key(const void *test, uint64_t stretch) {
    const uint64_t both[] = {(uintptr_t)test, stretch};
    return hashtable_hash(bytes_of(both, sizeof both));
}

static bool slices_note(struct plan *plan, uint64_t key, uint64_t slices) {
    struct value_row *row = hashtable_put(&plan->own.values, sizeof *row, key);
    if (row) row->slices |= slices;
    return row != NULL;
}

/* Notes the places of a value, or of an id if its kind is 0, for a test. False: the index does not tell all of them. */
static bool value_look_up(struct plan *plan, const void *test, const struct observable *value) {
    struct store *store = plan->own.walk->engine->store;
    const struct read_mark mark = store_read_mark(store);
    /* An object takes room once for each network around the address that it has, but is counted once. */
    const size_t times = value->kind == OBSERVABLE_IPV4 || value->kind == OBSERVABLE_IPV6 ? 8 * value->value.size : 1;
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    uint64_t *cursors = malloc(CURSORS_MAX * sizeof *cursors);
    const size_t count = !cursors           ? 0
                         : value->kind == 0 ? store_find_id(store, value->value, cursors, CURSORS_MAX)
                                            : store_find_value(store, search_key_of(*value, room), cursors, CURSORS_MAX);
    bool whole = cursors && store_find_result(store) == OK && count * times < CURSORS_MAX;
    store_read_excuse(store, mark); /* the pages are read instead */
    for (size_t i = 0; i < count && whole; i++)
        whole = slices_note(plan, value_key(test, cursors[i] / STORE_STRETCH_CURSORS), 1ull << text_index_slice(cursors[i]));
    plan->own.scan.effort += TEXT_INDEX_READ_EFFORT + count / 8;
    free(cursors);
    return whole;
}

static uint64_t test_where(struct plan *plan, const void *test, bool (*look_up)(struct plan *plan, const void *test)) {
    const uint64_t any = value_key(test, ANY_STRETCH);
    if (!hashtable_find(&plan->own.values, any) && !slices_note(plan, any, look_up(plan, test) ? 0 : KEYS_EVERYWHERE))
        return KEYS_EVERYWHERE;
    const struct value_row *always = hashtable_find(&plan->own.values, any);
    const struct value_row *here = hashtable_find(&plan->own.values, value_key(test, plan->own.stretch->number));
    return always->slices | (here ? here->slices : 0);
}

static bool value_itself(struct plan *plan, const void *value) { return value_look_up(plan, value, value); }
static uint64_t value_where(void *plan, const struct observable *value) { return test_where(plan, value, value_itself); }

struct tagged {
    struct plan *plan;
    const void *test;
    bool whole;
};

static void subject_look_up(void *context, const struct case_entry *entry, const struct tag *tag) {
    struct tagged *tagged = context;
    const struct observable term = tag_term(tag);
    (void)entry;
    tagged->whole = tagged->whole && value_look_up(tagged->plan, tagged->test, &term);
    if (tag->value.kind == 0 && bytes_begins(tag->id, REFERENCES_EVENT))
        tagged->whole = tagged->whole && value_look_up(tagged->plan, tagged->test, &(struct observable){OBSERVABLE_TEXT, tag->id});
}

/* Each turn does this anew, so it must leave the turn's effort for going on. */
static bool subjects_look_up(struct plan *plan, const void *tag) {
    struct tagged tagged = {plan, tag, true};
    const uint64_t effort = plan->own.scan.effort;
    const bool few = tags_fitting(plan->own.walk->engine, *(const struct bytes *)tag, TAGS_MAX, subject_look_up, &tagged);
    plan->own.scan.effort = effort;
    return few && tagged.whole;
}
static uint64_t tagged_where(void *plan, const struct bytes *tag) { return test_where(plan, tag, subjects_look_up); }

/* --- the slices of one stretch --- */

static uint64_t since_where(void *context, bool arrived, uint64_t time_ms) {
    return text_index_since(((const struct plan *)context)->own.stretch, arrived, time_ms);
}

static uint64_t types_where(const struct plan *plan, struct key_index keys) {
    uint64_t slices = 0;
    for (size_t i = 0; i < plan->type_count; i++) slices |= type_where(keys, bytes_of_text(plan->types[i]));
    return slices;
}

static uint64_t marks_where(const struct plan *plan, struct key_index keys) {
    const struct text_index_head *head = &plan->own.stretch->head;
    uint64_t slices = head->unkeyed;
    if (head->mark_keys == 0) return slices;
    if (head->mark_keys != register_keys(plan->own.walk->engine)) return KEYS_EVERYWHERE;
    for (size_t i = 0; i < plan->mark_count && slices != KEYS_EVERYWHERE; i++) slices |= mark_where(keys, plan->marks[i]);
    return slices;
}

static uint64_t plan_where(void *wanted, struct text_index_stretch *stretch) {
    struct plan *plan = wanted;
    const struct key_index keys = {text_index_places, stretch};
    const struct filter_index index = {keys, value_where, since_where, tagged_where, plan, plan->now_ms};
    uint64_t slices = KEYS_EVERYWHERE;
    plan->own.stretch = stretch;
    if (plan->side != 0) slices &= mark_where(keys, plan->side);
    if (slices != 0 && plan->type_count > 0) slices &= types_where(plan, keys);
    if (slices != 0 && plan->valueless) slices &= valueless_where(keys, bytes_of_text(plan->valueless));
    if (slices != 0 && plan->id_beginning.size > 0) slices &= id_where(keys, plan->id_beginning);
    if (slices != 0 && plan->inside.kind != 0) slices &= inside_where(keys, plan->inside);
    if (slices != 0 && plan->mark_count > 0) slices &= marks_where(plan, keys);
    for (size_t i = 0; i < 2; i++)
        if (slices != 0 && plan->filters[i]) slices &= filter_where(plan->filters[i], &index);
    if (slices != 0 && plan->words) slices &= words_where(plan->words, keys);
    if (slices != 0 && plan->where) slices &= plan->where(plan->wanted, keys);
    plan->own.stretch = NULL;
    return slices;
}

/* --- the walk --- */

static uint64_t plan_skip(void *context, uint64_t from) {
    struct plan *plan = context;
    struct walk *walk = plan->own.walk;
    const uint64_t end = walk->before != 0 ? walk->before : store_cursor_end(walk->engine->store);
    uint64_t cursor = from;
    if (plan->labels != 0 && !walk->backwards) cursor = labelmap_skip(&walk->engine->labels, cursor, end, plan->labels);
    if (plan->own.indexed)
        cursor = walk->backwards ? text_index_skip_back(&plan->own.scan, cursor, walk->after)
                                 : text_index_skip(&plan->own.scan, cursor, end);
    if (text_index_tired(&plan->own.scan) && (walk->items_max != 0 || walk->bytes_max != 0)) walk->items_max = 1;
    plan->passed += walk->backwards ? from - cursor : cursor - from;
    return plan->own.skip ? plan->own.skip(plan->own.context, cursor) : cursor;
}

void plan_walk(struct plan *plan, struct walk *walk) {
    const uint64_t end = walk->before != 0 ? walk->before : store_cursor_end(walk->engine->store);
    uint64_t values = 0;
    for (size_t i = 0; i < 2; i++) values += plan->filters[i] ? filter_value_count(plan->filters[i]) : 0;
    const bool narrows = values > 0 || plan->where || (plan->words && plan->words->count > 0) || plan->type_count > 0 ||
                         plan->valueless || plan->id_beginning.size > 0 || plan->inside.kind != 0 || plan->side != 0 ||
                         plan->mark_count > 0;
    plan->own.walk = walk;
    plan->own.indexed = narrows && end > walk->after + RANGE_MIN + VALUE_ITEMS * values;
    plan->own.scan = (struct text_index_scan){.engine = walk->engine, .where = plan_where, .wanted = plan};
    plan->own.skip = walk->skip;
    plan->own.context = walk->context;
    walk->skip = plan_skip;
    walk->context = plan;
}

void plan_free(struct plan *plan) { hashtable_free(&plan->own.values); }
