#include "node/apps/casework/engine/incidents/deadlines.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/when.h"

#include <stdio.h>
#include <sys/param.h>
#include <time.h>

#define AFTER_MAX       4
#define AFTER_BYTES_MAX (AFTER_MAX * (STEP_NAME_BYTES_MAX + 1))
#define MONTHS_MAX      120
#define WITHIN_MS_MAX   (3660 * DAY_MS)

SCHEMA(deadline_rule, LINE(step, 1, STEP_NAME_BYTES_MAX), LINE(instead, 0, STEP_NAME_BYTES_MAX), LINE(after, 1, AFTER_BYTES_MAX),
       UINT(within_ms, 0, WITHIN_MS_MAX), UINT(months, 0, MONTHS_MAX), BOOL(ours));
SCHEMA(deadline_rules, IS(1), RECORD_ROWS(list, count, deadline_rule));

static const uint8_t nis2[] = {
#embed "node/apps/casework/engine/incidents/nis2.yaml"
};
static const uint8_t nis2_trust[] = {
#embed "node/apps/casework/engine/incidents/nis2-trust.yaml"
};

const char *deadlines_shipped(size_t index, struct bytes *yaml) {
    *yaml = index == 0 ? bytes_of(nis2, sizeof nis2) : bytes_of(nis2_trust, sizeof nis2_trust);
    return index == 0 ? "nis2" : index == 1 ? "nis2-trust" : nullptr;
}

/* --- steps --- */

bool step_name_good(struct bytes name) {
    for (size_t i = 0; i < name.size; i++) {
        const uint8_t c = name.data[i];
        if (!(c >= 'a' && c <= 'z') && (i == 0 || !(c == '-' || (c >= '0' && c <= '9')))) return false;
    }
    return name.size > 0 && name.size <= STEP_NAME_BYTES_MAX;
}

/* The rules' own steps, those that do instead, and those that need no rule. It may be empty. */
static struct bytes step_at(const struct deadline_rules *rules, size_t at) {
    static const char *const always[] = {STEP_HANDLED, STEP_NOTICE, STEP_REFERRAL, STEP_AWARE};
    if (at < 2 * rules->count) return at < rules->count ? rules->list[at].step : rules->list[at - rules->count].instead;
    return bytes_of_text(at - 2 * rules->count < countof(always) ? always[at - 2 * rules->count] : "");
}

bool deadline_step_next(const struct deadline_rules *rules, size_t *at, struct bytes *out) {
    while (*at < 2 * rules->count || step_at(rules, *at).size > 0) {
        size_t first = 0;
        *out = step_at(rules, *at);
        while (!bytes_equal(step_at(rules, first), *out)) first++;
        if (first == (*at)++ && out->size > 0) return true;
    }
    return false;
}

/* --- reading a regime --- */

struct parsing {
    struct yaml_tree tree;
    struct deadline_rules rules;
    char after[DEADLINE_RULES_MAX][AFTER_BYTES_MAX + 1];
};

static bool name_read(struct yaml_tree *tree, const struct yaml_node *node, struct bytes *out) {
    *out = bytes_of_text(node->text);
    return yaml_tree_want(tree, node, YAML_VALUE) &&
           (step_name_good(*out) || yaml_tree_refuse(tree, node, "give the name of a step, such as early-warning"));
}

static bool after_read(struct yaml_tree *tree, const struct yaml_node *node, char out[static AFTER_BYTES_MAX + 1]) {
    const bool list = node->kind == YAML_LIST;
    struct bytes name;
    if (list && (node->count == 0 || node->count > AFTER_MAX)) return yaml_tree_refuse(tree, node, "give 1 to %d steps", AFTER_MAX);
    for (const struct yaml_node *each = list ? node->first : node; each; each = list ? each->next : nullptr) {
        const size_t used = strlen(out);
        if (!name_read(tree, each, &name)) return false;
        if (used > 0) out[used] = ',';
        memcpy(out + used + (used > 0), name.data, name.size + 1);
    }
    return true;
}

static bool within_read(struct yaml_tree *tree, const struct yaml_node *node, struct deadline_rule *rule) {
    struct bytes unit = bytes_of_text(node->text);
    const struct bytes number = fields_split(&unit, ' ');
    const bool good = bytes_equal_text(unit, "month") || bytes_equal_text(unit, "months")
                          ? fields_number(&rule->months, number, MONTHS_MAX)
                          : when_span_parse(&rule->within_ms, bytes_of_text(node->text)) && rule->within_ms <= WITHIN_MS_MAX;
    return (good && rule->months + rule->within_ms > 0) ||
           yaml_tree_refuse(tree, node, "give a period of up to ten years, such as 24h, 14 days or 1 month");
}

static bool member_read(struct parsing *parsing, const struct yaml_node *node, size_t index) {
    struct deadline_rule *rule = &parsing->rules.list[index];
    struct yaml_tree *tree = &parsing->tree;
    if (strcmp(node->key, "after") == 0) return after_read(tree, node, parsing->after[index]);
    if (strcmp(node->key, "within") == 0) return within_read(tree, node, rule);
    if (strcmp(node->key, "or") == 0) return name_read(tree, node, &rule->instead);
    if (strcmp(node->key, "ours") != 0) return yaml_tree_refuse_key(tree, node, "a step has only after, within, or and ours");
    rule->ours = strcmp(node->text, "yes") == 0;
    return rule->ours || strcmp(node->text, "no") == 0 || yaml_tree_refuse(tree, node, "give yes or no");
}

static bool rule_read(struct parsing *parsing, const struct yaml_node *node) {
    struct yaml_tree *tree = &parsing->tree;
    const size_t index = parsing->rules.count;
    if (index == DEADLINE_RULES_MAX) return yaml_tree_refuse_key(tree, node, "a file has at most %d steps", DEADLINE_RULES_MAX);
    struct deadline_rule *rule = &parsing->rules.list[parsing->rules.count++];
    rule->step = bytes_of_text(node->key);
    if (!step_name_good(rule->step))
        return yaml_tree_refuse_key(tree, node, "a step's name has up to %d small letters, digits and dashes", STEP_NAME_BYTES_MAX);
    if (strcmp(node->key, STEP_AWARE) == 0 || strcmp(node->key, STEP_ABROAD) == 0)
        return yaml_tree_refuse_key(tree, node, "nobody owes this step: it only starts clocks");
    if (!yaml_tree_want(tree, node, YAML_MAP)) return false;
    for (const struct yaml_node *member = node->first; member; member = member->next)
        if (!member_read(parsing, member, index)) return false;
    rule->after = bytes_of_text(parsing->after[index]);
    return rule->after.size > 0 || yaml_tree_refuse_key(tree, node, "say which step starts its clock, such as after: aware");
}

static bool step_known(const struct deadline_rules *rules, struct bytes name) {
    struct bytes step;
    for (size_t at = 0; deadline_step_next(rules, &at, &step);)
        if (bytes_equal(step, name)) return true;
    return bytes_equal_text(name, STEP_ABROAD);
}

/* The rules for whose steps this one waits, as bits. */
static unsigned awaited_by(const struct deadline_rules *rules, size_t index) {
    unsigned bits = 0;
    for (struct bytes rest = rules->list[index].after; rest.size > 0;) {
        const struct bytes name = fields_split(&rest, ',');
        for (size_t i = 0; i < rules->count; i++) bits |= (unsigned)bytes_equal(rules->list[i].step, name) << i;
    }
    return bits;
}

/* A misspelled or circular `after` would leave a clock that never starts. */
static bool start_check(struct parsing *parsing, const struct yaml_node *node, size_t index) {
    const struct deadline_rules *rules = &parsing->rules;
    const struct yaml_node *after = yaml_tree_find(node, "after");
    unsigned awaited = awaited_by(rules, index);
    for (struct bytes rest = rules->list[index].after; rest.size > 0;) {
        const struct bytes name = fields_split(&rest, ',');
        if (!step_known(rules, name))
            return yaml_tree_refuse(&parsing->tree, after, "there is no step %.*s: name one of this file, aware, abroad or handled",
                                    (int)name.size, (const char *)name.data);
    }
    for (size_t round = 0; round < rules->count; round++)
        for (size_t i = 0; i < rules->count; i++)
            if (awaited >> i & 1) awaited |= awaited_by(rules, i);
    return !(awaited >> index & 1) || yaml_tree_refuse(&parsing->tree, after, "%s would wait for itself", node->key);
}

static bool rules_read(struct parsing *parsing) {
    const struct yaml_node *root = parsing->tree.root;
    size_t index = 0;
    if (!root || root->kind != YAML_MAP || root->count == 0)
        return yaml_tree_refuse(&parsing->tree, root ? root : &(struct yaml_node){.line = 1, .column = 1, .text = ""},
                                "give a line for each step, such as early-warning: {after: aware, within: 24h}");
    for (const struct yaml_node *node = root->first; node; node = node->next)
        if (!rule_read(parsing, node)) return false;
    for (const struct yaml_node *node = root->first; node; node = node->next)
        if (!start_check(parsing, node, index++)) return false;
    return true;
}

enum err deadlines_parse(struct buf *out, struct bytes yaml, const char *file_name, char message[static YAML_TREE_ERROR_MAX]) {
    struct parsing parsing = {};
    enum err err = yaml_tree_parse(&parsing.tree, yaml, file_name);
    if (err == OK) err = rules_read(&parsing) ? deadline_rules_write(out, &parsing.rules) : ERR_SYNTAX;
    memcpy(message, parsing.tree.message, YAML_TREE_ERROR_MAX);
    yaml_tree_free(&parsing.tree);
    return err;
}

/* --- applying a rule --- */

const char *duty_state_name(enum duty_state state) {
    static const char *const names[] = {"waiting", "owed", "overdue", "done", "late"};
    return names[state];
}

static uint64_t months_after(uint64_t from_ms, uint64_t months) {
    const time_t from = (time_t)(from_ms / SECOND_MS);
    struct tm date;
    if (months == 0 || !gmtime_r(&from, &date)) return from_ms;
    struct tm last = date;
    date.tm_mon += (int)months;
    last.tm_mon = date.tm_mon + 1;
    last.tm_mday = 0; /* the day before the first */
    const time_t same = timegm(&date), end = timegm(&last);
    return (uint64_t)MIN(same, end) * SECOND_MS + from_ms % SECOND_MS;
}

struct duty duty_of(const struct deadline_rule *rule, step_first *first, const void *context, uint64_t now_ms) {
    struct duty duty = {.rule = rule, .done_ms = first(context, rule->step), .at_once = rule->months + rule->within_ms == 0};
    const uint64_t instead_ms = rule->instead.size > 0 ? first(context, rule->instead) : 0;
    bool begun = true;
    if (instead_ms != 0 && (duty.done_ms == 0 || instead_ms < duty.done_ms)) duty.done_ms = instead_ms;
    for (struct bytes rest = rule->after; begun && rest.size > 0;) {
        const uint64_t at_ms = first(context, fields_split(&rest, ','));
        begun = at_ms != 0;
        duty.began_ms = begun ? MAX(duty.began_ms, at_ms) : 0;
    }
    if (begun) duty.due_ms = months_after(duty.began_ms, rule->months) + rule->within_ms;
    const bool past = begun && !duty.at_once && (duty.done_ms != 0 ? duty.done_ms : now_ms) > duty.due_ms;
    if (duty.done_ms != 0 && (begun || first(context, rule->step) != 0))
        duty.state = past ? DUTY_LATE : DUTY_DONE;
    else if (begun)
        duty.state = past ? DUTY_OVERDUE : DUTY_OWED;
    else
        duty.done_ms = 0;
    return duty;
}
