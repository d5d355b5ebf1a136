#include "node/formats/rules/sigma_text.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#define DEPTH_MAX   16
#define MEMBERS_MAX 1024 /* of one map */

static const char MODIFIERS[] =
    "all base64 base64offset cased cidr contains day dotall endswith exists expand fieldref gt gte hour i ignorecase lt "
    "lte m minute month multiline neq re s startswith utf16 utf16be utf16le week wide windash year";

/* --- lines --- */

static bool opens(struct bytes line, const char *text) {
    return line.size >= strlen(text) && memcmp(line.data, text, strlen(text)) == 0;
}

static bool separates(struct bytes line) {
    return (opens(line, "---") || opens(line, "...")) && (line.size == 3 || isspace(line.data[3]));
}

bool sigma_likely(struct bytes head) {
    bool source = false, search = false, title = false, correlation = false;
    while (head.size > 0) {
        const struct bytes line = rule_line(&head);
        source |= opens(line, "logsource:");
        search |= opens(line, "detection:") || opens(line, "filter:");
        title |= opens(line, "title:");
        correlation |= opens(line, "correlation:");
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

void sigma_put(struct buf *out, struct bytes document, const char *id, const char *name) {
    while (document.size > 0) {
        const struct bytes line = rule_line(&document);
        if (id && opens(line, "id:"))
            buf_put_format(out, "id: %s", id);
        else if (name && opens(line, "name:"))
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

static void fields_check(struct reading *reading, const yaml_node_t *map) {
    EACH_PAIR(pair, map) {
        const yaml_node_t *value = node_at(reading, pair->value);
        const char *field = (const char *)text_of(node_at(reading, pair->key)).data;
        bool nested = is_map(value);
        for (const char *bar = strchr(field, '|'); bar; bar = strchr(bar + 1, '|')) {
            const struct bytes modifier = bytes_of(bar + 1, strcspn(bar + 1, "|"));
            if (!rule_word_in(modifier, MODIFIERS)) rule_broken(reading->fault, "there is no modifier %.*s", RULE_QUOTE(modifier));
        }
        if (is_list(value)) EACH_ITEM(item, value) nested |= node_at(reading, *item)->type != YAML_SCALAR_NODE;
        if (nested) rule_broken(reading->fault, "the field %.60s needs a value or a list of values", field);
    }
}

static void search_check(struct reading *reading, const yaml_node_t *search) {
    if (is_map(search)) fields_check(reading, search);
    if (is_list(search)) EACH_ITEM(item, search)
    if (is_map(node_at(reading, *item))) fields_check(reading, node_at(reading, *item));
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

static bool is_date(struct bytes text) {
    unsigned parts[3] = {0}, count = 0;
    for (size_t i = 0; i < text.size && count < 3; i++) {
        if (text.data[i] == '-' || text.data[i] == '/')
            count++;
        else if (isdigit(text.data[i]) && parts[count] < 1000)
            parts[count] = parts[count] * 10 + (text.data[i] - '0');
        else
            return false;
    }
    return count == 2 && parts[0] >= 1000 && parts[1] >= 1 && parts[1] <= 12 && parts[2] >= 1 && parts[2] <= 31;
}

static void member_check(struct reading *reading, struct bytes key, const yaml_node_t *value) {
    const struct bytes text = text_of(value);
    bool good = true;
    if (bytes_equal_text(key, "filter")) rule_never(reading->fault, "a filter makes exceptions to other rules");
    if (rule_word_in(key, "correlation action"))
        rule_broken(reading->fault, "a correlation or a collection depends on other rules");
    if (bytes_equal_text(key, "level")) good = rule_word_in(text, "informational low medium high critical");
    if (bytes_equal_text(key, "status")) good = rule_word_in(text, "stable test experimental deprecated unsupported");
    if (rule_word_in(key, "date modified")) good = is_date(text);
    if (rule_word_in(key, "title id name author")) good = text.size > 0;
    if (rule_word_in(key, "tags references related fields")) good = is_list(value);
    if (!good) rule_broken(reading->fault, "%.*s is not well formed", RULE_QUOTE(key));
}

static void text_copy(char out[static SIGMA_TEXT_BYTES + 1], const yaml_node_t *node) {
    snprintf(out, SIGMA_TEXT_BYTES + 1, "%s", (const char *)text_of(node).data);
}

static void root_read(struct sigma_rule *out, struct reading *reading, const yaml_node_t *root) {
    for (const yaml_node_t *node = reading->document.nodes.start; node < reading->document.nodes.top; node++)
        if (is_map(node) && !keys_good(reading, node)) return;
    EACH_PAIR(pair, root) member_check(reading, text_of(node_at(reading, pair->key)), node_at(reading, pair->value));
    const yaml_node_t *source = member(reading, root, "logsource"), *detection = member(reading, root, "detection");
    text_copy(out->title, member(reading, root, "title"));
    text_copy(out->id, member(reading, root, "id"));
    text_copy(out->name, member(reading, root, "name"));
    const bool sourced = is_map(source) && (member(reading, source, "category") || member(reading, source, "product") ||
                                            member(reading, source, "service"));
    if (!out->title[0] || !sourced || !is_map(detection))
        rule_broken(reading->fault, "a rule needs a title, a logsource and a detection");
    else
        detection_check(reading, detection);
}

/* What a rule looks for may be a label that is not its own. */
static void labels_read(struct textlabel *label, struct bytes document) {
    for (bool searching = false; document.size > 0;) {
        const struct bytes line = rule_line(&document), trimmed = rule_trim(line);
        if (line.size > 0 && isalpha(line.data[0])) searching = opens(line, "detection:");
        if (!searching || opens(trimmed, "#")) rule_label_read(label, line);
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
    labels_read(&out->label, document);
    return fault->kind == RULE_FITS;
}
