#include "node/formats/rules/sigma_text.h"

#include "node/base/texts.h"
#include "node/formats/rules/sigma_values.h"
#include "node/formats/text/uuid.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#define DEPTH_MAX   16
#define MEMBERS_MAX 1024 /* of one map */

/* Keys without which a rule detects the same. */
static const char *const optional[] = {"tags",   "falsepositives", "references", "related", "fields",   "scope", "level",
                                       "status", "description",    "author",     "license", "taxonomy", "date",  "modified"};
#define OPTIONAL_COUNT countof(optional)

/* --- lines --- */

static bool separates(struct bytes line) {
    return (bytes_begins(line, "---") || bytes_begins(line, "...")) && (line.size == 3 || isspace(line.data[3]));
}

bool sigma_likely(struct bytes head) {
    bool source = false, search = false, title = false, correlation = false;
    while (head.size > 0) {
        const struct bytes line = rule_line(&head);
        source |= bytes_begins(line, "logsource:");
        search |= bytes_begins(line, "detection:") || bytes_begins(line, "filter:");
        title |= bytes_begins(line, "title:");
        correlation |= bytes_begins(line, "correlation:");
    }
    return (source && search) || (title && (correlation || search));
}

struct bytes sigma_document(struct bytes *text, uint64_t *lines) {
    struct bytes document = bytes_of(text->data, 0);
    while (text->size > 0) {
        ++*lines;
        if (separates(rule_line(text))) break;
        document.size = (size_t)(text->data - document.data);
    }
    return document;
}

bool sigma_blank(struct bytes document) {
    while (document.size > 0) {
        const struct bytes line = rule_trim(rule_line(&document));
        if (line.size > 0 && line.data[0] != '#') return false;
    }
    return true;
}

const char *sigma_faulty_key(unsigned faulty) { return optional[__builtin_ctz(faulty)]; }

static bool opens_faulty(struct bytes line, unsigned faulty) {
    for (size_t i = 0; i < OPTIONAL_COUNT; i++)
        if ((faulty >> i & 1) && bytes_begins(line, optional[i]) && line.size > strlen(optional[i]) &&
            strchr(": ", line.data[strlen(optional[i])]))
            return true;
    return false;
}

void sigma_put(struct buf *out, struct bytes document, unsigned faulty, const char *id, const char *name) {
    for (bool passing = false; document.size > 0;) {
        const struct bytes line = rule_line(&document);
        if (line.size > 0 && line.data[0] > ' ' && line.data[0] != '-' && line.data[0] != '#') passing = opens_faulty(line, faulty);
        if (passing) buf_put_text(out, "# ");
        if (id && bytes_begins(line, "id:"))
            buf_put_format(out, "id: %s", id);
        else if (name && bytes_begins(line, "name:"))
            buf_put_format(out, "name: %s", name);
        else
            buf_put(out, line);
        buf_put_u8(out, '\n');
    }
}

/* --- YAML --- */

/* One document without aliases and tags, by which a text could make a reader spend its memory or run code. */
static bool plain_yaml(struct bytes text, struct rule_fault *fault) {
    yaml_parser_t parser;
    yaml_token_t token;
    size_t depth = 0;
    if (!yaml_parser_initialize(&parser)) return rule_broken(fault, "%s", err_text(ERR_MEMORY));
    yaml_parser_set_input_string(&parser, text.data, text.size);
    yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
    while (fault->kind == RULE_FITS && yaml_parser_scan(&parser, &token)) {
        const yaml_token_type_t type = token.type;
        yaml_token_delete(&token);
        if (type == YAML_STREAM_END_TOKEN) break;
        if (type >= YAML_VERSION_DIRECTIVE_TOKEN && type <= YAML_DOCUMENT_END_TOKEN)
            rule_broken(fault, "it is several YAML documents");
        if (type == YAML_ALIAS_TOKEN || type == YAML_ANCHOR_TOKEN || type == YAML_TAG_TOKEN)
            rule_broken(fault, "it has a YAML anchor, alias or tag");
        depth += type == YAML_BLOCK_SEQUENCE_START_TOKEN || type == YAML_BLOCK_MAPPING_START_TOKEN ||
                 type == YAML_FLOW_SEQUENCE_START_TOKEN || type == YAML_FLOW_MAPPING_START_TOKEN;
        depth -= depth > 0 &&
                 (type == YAML_BLOCK_END_TOKEN || type == YAML_FLOW_SEQUENCE_END_TOKEN || type == YAML_FLOW_MAPPING_END_TOKEN);
        if (depth > DEPTH_MAX) rule_broken(fault, "it is nested too deeply");
    }
    yaml_parser_delete(&parser);
    return fault->kind == RULE_FITS;
}

struct reading {
    yaml_document_t document;
    struct budget *budget;
    struct rule_fault *fault;
};

static yaml_node_t *node_at(struct reading *reading, int index) { return yaml_document_get_node(&reading->document, index); }

static bool is_map(const yaml_node_t *node) { return node && node->type == YAML_MAPPING_NODE; }
static bool is_list(const yaml_node_t *node) { return node && node->type == YAML_SEQUENCE_NODE; }

/* Empty for a map or a list. The text is terminated. */
static struct bytes text_of(const yaml_node_t *node) {
    return node && node->type == YAML_SCALAR_NODE ? bytes_of(node->data.scalar.value, node->data.scalar.length) : bytes_of("", 0);
}

/* NOLINTBEGIN(bugprone-macro-parentheses): the first argument is the name of the loop's variable */
#define EACH_PAIR(pair, map)                                                                                                       \
    for (const yaml_node_pair_t *pair = (map)->data.mapping.pairs.start; pair < (map)->data.mapping.pairs.top; pair++)
#define EACH_ITEM(item, list)                                                                                                      \
    for (const int *item = (list)->data.sequence.items.start; item < (list)->data.sequence.items.top; item++)
/* NOLINTEND(bugprone-macro-parentheses) */

static enum sigma_type type_of(const yaml_node_t *node) {
    if (node->type != YAML_SCALAR_NODE) return SIGMA_UNREADABLE;
    return sigma_type_of((const char *)text_of(node).data, node->data.scalar.style == YAML_PLAIN_SCALAR_STYLE);
}

static const yaml_node_t *member(struct reading *reading, const yaml_node_t *map, const char *key) {
    EACH_PAIR(pair, map)
    if (bytes_equal_text(text_of(node_at(reading, pair->key)), key)) return node_at(reading, pair->value);
    return NULL;
}

static bool keys_good(struct reading *reading, const yaml_node_t *map) {
    if (map->data.mapping.pairs.top - map->data.mapping.pairs.start > MEMBERS_MAX)
        return rule_broken(reading->fault, "a map is too large");
    EACH_PAIR(pair, map) {
        const yaml_node_t *key = node_at(reading, pair->key);
        if (key->type != YAML_SCALAR_NODE || member(reading, map, (const char *)text_of(key).data) != node_at(reading, pair->value))
            return rule_broken(reading->fault, "the key \"%.*s\" stands twice, or is no text", RULE_QUOTE(text_of(key)));
    }
    return true;
}

/* --- the detection --- */

static void value_check(struct reading *reading, const char *field, const yaml_node_t *value) {
    if (budget_spent(reading->budget))
        rule_broken(reading->fault, RULE_TOO_SLOW);
    else if (value->type != YAML_SCALAR_NODE)
        rule_broken(reading->fault, "the field %.60s needs a value or a list of values", field);
    else
        sigma_value_check(field, (const char *)text_of(value).data, type_of(value), reading->fault);
}

static void search_check(struct reading *reading, const yaml_node_t *search) {
    if (is_list(search)) {
        EACH_ITEM(item, search) search_check(reading, node_at(reading, *item));
    } else if (!is_map(search)) {
        value_check(reading, "", search);
    } else {
        if (search->data.mapping.pairs.top == search->data.mapping.pairs.start) rule_broken(reading->fault, "a search is empty");
        EACH_PAIR(pair, search) {
            const yaml_node_t *key = node_at(reading, pair->key), *value = node_at(reading, pair->value);
            const char *field = (const char *)text_of(key).data;
            if (type_of(key) != SIGMA_STRING) rule_broken(reading->fault, "put the field %.60s in quotes", field);
            sigma_value_check(field, NULL, SIGMA_NULL, reading->fault);
            if (is_list(value)) EACH_ITEM(item, value) value_check(reading, field, node_at(reading, *item));
            if (!is_list(value)) value_check(reading, field, value);
        }
    }
}

static bool names_search(struct reading *reading, const yaml_node_t *detection, struct bytes word, bool several) {
    char pattern[SIGMA_TEXT_BYTES];
    if (budget_spent(reading->budget)) return rule_broken(reading->fault, RULE_TOO_SLOW);
    snprintf(pattern, sizeof pattern, "%.*s", (int)word.size, (const char *)word.data);
    EACH_PAIR(pair, detection) {
        const char *name = (const char *)text_of(node_at(reading, pair->key)).data;
        if (strcmp(name, "condition") == 0) continue;
        if (several ? strcmp(pattern, "them") == 0 || fnmatch(pattern, name, 0) == 0 : strcmp(pattern, name) == 0) return true;
    }
    return rule_broken(reading->fault, "the condition names %.*s, which the detection lacks", RULE_QUOTE(word));
}

static struct bytes word_take(const char **text) {
    *text += strspn(*text, " \t\r\n");
    const struct bytes word = bytes_of(*text, **text == '(' || **text == ')' ? 1 : strcspn(*text, " \t\r\n()"));
    *text += word.size;
    return word;
}

static void condition_check(struct reading *reading, const yaml_node_t *detection, const yaml_node_t *condition) {
    const char *text = (const char *)text_of(condition).data;
    bool good = true, operand = true; /* an operand comes next */
    size_t depth = 0;
    for (struct bytes word; good && (word = word_take(&text)).size > 0;) {
        const char *after = text;
        if (!operand) {
            operand = bytes_equal_text(word, "and") || bytes_equal_text(word, "or");
            good = operand || (bytes_equal_text(word, ")") && depth-- > 0);
        } else if (bytes_equal_text(word, "(") || bytes_equal_text(word, "not")) {
            depth += word.size == 1;
        } else {
            const bool several = rule_word_in(word, "1 any all") && bytes_equal_text(word_take(&after), "of");
            if (several) word = word_take(&after);
            if (several) text = after;
            good = names_search(reading, detection, word, several);
            operand = false;
        }
    }
    if (!good || operand || depth > 0)
        rule_broken(reading->fault, "the condition is not well formed: %.*s", RULE_QUOTE(text_of(condition)));
}

static void detection_check(struct reading *reading, const yaml_node_t *detection) {
    const yaml_node_t *condition = member(reading, detection, "condition");
    EACH_PAIR(pair, detection) search_check(reading, node_at(reading, pair->value));
    if (!is_list(condition) || condition->data.sequence.items.top == condition->data.sequence.items.start)
        condition_check(reading, detection, condition);
    else
        EACH_ITEM(item, condition) condition_check(reading, detection, node_at(reading, *item));
}

/* --- the rule --- */

static bool is_uuid(const yaml_node_t *node) {
    const char *text = (const char *)text_of(node).data;
    size_t digits = 0;
    for (; isxdigit((uint8_t)*text) || *text == '-'; text++) digits += *text != '-';
    return node && !*text && digits == 2 * UUID_BYTES && type_of(node) == SIGMA_STRING;
}

static bool item_good(struct reading *reading, struct bytes key, const yaml_node_t *item) {
    if (bytes_equal_text(key, "tags")) return type_of(item) == SIGMA_STRING && strchr((const char *)text_of(item).data, '.');
    if (!bytes_equal_text(key, "related")) return item->type != YAML_SCALAR_NODE || type_of(item) != SIGMA_UNREADABLE;
    return is_map(item) && is_uuid(member(reading, item, "id")) &&
           rule_word_in(text_of(member(reading, item, "type")), "correlation derived merged obsolete renamed similar");
}

/* Does pySigma take this value of an optional key? */
static bool optional_good(struct reading *reading, struct bytes key, const yaml_node_t *value) {
    const struct bytes text = text_of(value);
    if (type_of(value) == SIGMA_NULL) return true;
    if (bytes_equal_text(key, "level")) return rule_word_in(text, "informational low medium high critical");
    if (bytes_equal_text(key, "status")) return rule_word_in(text, "stable test experimental deprecated unsupported");
    if (rule_word_in(key, "date modified")) return type_of(value) == SIGMA_DATE || sigma_date((const char *)text.data);
    if (rule_word_in(key, "description author license taxonomy"))
        return type_of(value) == SIGMA_STRING && (text.size > 0 || !bytes_equal_text(key, "taxonomy"));
    if (!is_list(value)) return false;
    EACH_ITEM(item, value) {
        if (!item_good(reading, key, node_at(reading, *item))) return false;
    }
    return true;
}

/* Has the node a scalar at which PyYAML stops, such as the 30th of February? */
static bool unreadable(struct reading *reading, const yaml_node_t *node) {
    bool found = node->type == YAML_SCALAR_NODE && type_of(node) == SIGMA_UNREADABLE;
    if (is_list(node)) EACH_ITEM(item, node) found = found || unreadable(reading, node_at(reading, *item));
    if (!is_map(node)) return found;
    for (const yaml_node_pair_t *pair = node->data.mapping.pairs.start; !found && pair < node->data.mapping.pairs.top; pair++)
        found = unreadable(reading, node_at(reading, pair->key)) || unreadable(reading, node_at(reading, pair->value));
    return found;
}

static void member_check(struct sigma_rule *out, struct reading *reading, struct bytes key, const yaml_node_t *value) {
    bool good = true;
    for (size_t i = 0; i < OPTIONAL_COUNT; i++) {
        if (!bytes_equal_text(key, optional[i])) continue;
        if (!optional_good(reading, key, value) || unreadable(reading, value)) out->faulty |= 1u << i;
        return;
    }
    if (bytes_equal_text(key, "filter")) rule_never(reading->fault, "a filter makes exceptions to other rules");
    if (rule_word_in(key, "correlation action"))
        rule_broken(reading->fault, "a correlation or a collection depends on other rules");
    if (rule_word_in(key, "title id name"))
        good = text_of(value).size > 0 && (bytes_equal_text(key, "id") || type_of(value) == SIGMA_STRING);
    if (bytes_equal_text(key, "title") && text_of(value).size > SIGMA_TEXT_BYTES)
        rule_broken(reading->fault, "its title has more than 256 characters");
    if (bytes_equal_text(key, "logsource") && is_map(value)) EACH_PAIR(pair, value) {
            const enum sigma_type type = type_of(node_at(reading, pair->value));
            if (rule_word_in(text_of(node_at(reading, pair->key)), "category product service definition"))
                good = good && (type == SIGMA_STRING || type == SIGMA_NULL);
        }
    if (!good || (!bytes_equal_text(key, "detection") && unreadable(reading, value)))
        rule_broken(reading->fault, "%.*s is not well formed", RULE_QUOTE(key));
}

static bool has_text(struct reading *reading, const yaml_node_t *map, const char *key) {
    return member(reading, map, key) && type_of(member(reading, map, key)) == SIGMA_STRING;
}

static void text_copy(char out[static SIGMA_TEXT_BYTES + 1], const yaml_node_t *node) {
    snprintf(out, SIGMA_TEXT_BYTES + 1, "%s", (const char *)text_of(node).data);
}

static void root_read(struct sigma_rule *out, struct reading *reading, const yaml_node_t *root) {
    for (const yaml_node_t *node = reading->document.nodes.start; node < reading->document.nodes.top; node++)
        if (is_map(node) && !keys_good(reading, node)) return;
    EACH_PAIR(pair, root) member_check(out, reading, text_of(node_at(reading, pair->key)), node_at(reading, pair->value));
    const yaml_node_t *source = member(reading, root, "logsource"), *detection = member(reading, root, "detection");
    text_copy(out->title, member(reading, root, "title"));
    text_copy(out->id, member(reading, root, "id"));
    text_copy(out->name, member(reading, root, "name"));
    const bool sourced = is_map(source) && (has_text(reading, source, "category") || has_text(reading, source, "product") ||
                                            has_text(reading, source, "service"));
    if (!out->title[0] || !sourced || !is_map(detection))
        rule_broken(reading->fault, "a rule needs a title, a logsource and a detection");
    else
        detection_check(reading, detection);
}

void sigma_labels_read(struct textlabel *label, struct bytes document) {
    for (bool searching = false; document.size > 0;) {
        const struct bytes line = rule_line(&document), trimmed = rule_trim(line);
        if (line.size > 0 && isalpha(line.data[0])) searching = bytes_begins(line, "detection:");
        if (!searching || bytes_begins(trimmed, "#")) rule_label_read(label, line);
    }
}

bool sigma_read(struct sigma_rule *out, struct bytes document, struct budget *budget, struct rule_fault *fault) {
    struct reading reading = {.budget = budget, .fault = fault};
    yaml_parser_t parser;
    *out = (struct sigma_rule){0};
    if (document.size == 0 || document.size > RULE_BYTES_MAX) return rule_broken(fault, "it is empty, or has more than 512 KiB");
    if (!plain_yaml(document, fault)) return false;
    if (!yaml_parser_initialize(&parser)) return rule_broken(fault, "%s", err_text(ERR_MEMORY));
    yaml_parser_set_input_string(&parser, document.data, document.size);
    yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
    if (yaml_parser_load(&parser, &reading.document)) {
        const yaml_node_t *root = yaml_document_get_root_node(&reading.document);
        if (is_map(root) && root->data.mapping.style == YAML_BLOCK_MAPPING_STYLE && root->start_mark.column == 0)
            root_read(out, &reading, root);
        else
            rule_broken(fault, "this is no rule: its keys begin their lines");
        yaml_document_delete(&reading.document);
    } else {
        rule_broken(fault, "YAML, in its line %zu: %s", parser.problem_mark.line + 1,
                    parser.problem ? parser.problem : "out of memory");
    }
    yaml_parser_delete(&parser);
    sigma_labels_read(&out->label, document);
    return fault->kind == RULE_FITS;
}
