#include "node/formats/rules/rule.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

const char *rule_language_name(enum rule_language language) {
    static const char *const names[] = {"", "yara", "sigma", "suricata"};
    return names[language];
}

const struct rule_format rule_formats[] = {
    {"yara", "YARA rules, as they were published", RULE_YARA},
    {"sigma", "Sigma rules, as they were published", RULE_SIGMA},
    {"suricata-rules", "Suricata rules, as they were published", RULE_SURICATA},
    {0},
};

const struct rule_format *rule_format_find(const char *name) {
    for (const struct rule_format *format = rule_formats; format->name; format++)
        if (strcmp(format->name, name) == 0) return format;
    return NULL;
}

bool rule_broken(struct rule_fault *fault, const char *format, ...) {
    va_list arguments;
    if (fault->kind != RULE_FITS) return false;
    fault->kind = RULE_BROKEN;
    va_start(arguments, format);
    vsnprintf(fault->why, sizeof fault->why, format, arguments);
    va_end(arguments);
    for (char *c = fault->why; *c; c++)
        if (*c < ' ' || *c > '~') *c = '?';
    return false;
}

bool rule_never(struct rule_fault *fault, const char *why) {
    fault->kind = RULE_NEVER;
    snprintf(fault->why, sizeof fault->why, "%s", why);
    return false;
}

bool rule_of_item(struct rule *out, struct jsontree *tree, const struct item *item) {
    struct jsonwalk_fault fault;
    uint32_t root;
    *out = (struct rule){0};
    if (item->observable_count > 0 || !bytes_equal_text(item->type, "indicator")) return false;
    jsontree_clear(tree);
    if (jsontree_add(tree, item->text, &root, &fault) != OK) return false;
    const struct bytes type = jsontree_string(tree, root, "pattern_type");
    for (enum rule_language language = RULE_YARA; language <= RULE_SURICATA; language++)
        if (bytes_equal_text(type, rule_language_name(language))) out->language = language;
    if (bytes_equal_text(type, "snort")) out->language = RULE_SURICATA;
    out->name = jsontree_string(tree, root, "name");
    out->pattern = jsontree_string(tree, root, "pattern");
    return out->language != RULE_NONE;
}

/* --- words and lines --- */

struct bytes rule_line(struct bytes *text) {
    const uint8_t *end = text->size > 0 ? memchr(text->data, '\n', text->size) : NULL;
    struct bytes line = bytes_of(text->data, end ? (size_t)(end - text->data) : text->size);
    if (text->size > 0) *text = bytes_of(text->data + line.size + (end != NULL), text->size - line.size - (end != NULL));
    if (line.size > 0 && line.data[line.size - 1] == '\r') line.size--;
    return line;
}

struct bytes rule_trim(struct bytes text) {
    while (text.size > 0 && isspace(text.data[0])) text = bytes_of(text.data + 1, text.size - 1);
    while (text.size > 0 && isspace(text.data[text.size - 1])) text.size--;
    return text;
}

bool rule_word_in(struct bytes word, const char *list) {
    for (size_t size; *list; list += size + (list[size] == ' ')) {
        size = strcspn(list, " ");
        if (size == word.size && strncasecmp(list, (const char *)word.data, size) == 0) return true;
    }
    return false;
}

/* --- labels --- */

static struct bytes letters_take(struct bytes text, size_t *at) {
    const size_t from = *at;
    while (*at < text.size && isalpha(text.data[*at])) ++*at;
    return bytes_of(text.data + from, *at - from);
}

/* The next word, if only a few of the signs that rules put between a key and its value come before it. */
static struct bytes word_take(struct bytes text, size_t *at, bool *assigned) {
    for (; *at < text.size && text.data[*at] != 0 && strchr(" \t=:._+-\"'", text.data[*at]); ++*at)
        *assigned |= text.data[*at] == '=';
    return letters_take(text, at);
}

static void label_take(struct textlabel *label, struct bytes scheme, struct bytes text, size_t at) {
    char spelled[32];
    bool assigned = false;
    struct bytes colour = word_take(text, &at, &assigned);
    if (rule_word_in(colour, "level label marking")) colour = word_take(text, &at, &assigned);
    if (rule_word_in(colour, "tlp pap")) colour = word_take(text, &at, &assigned);
    const bool known = rule_word_in(colour, "white clear green amber red");
    if (!known && assigned && colour.size > 0 && !label->unknown[0])
        snprintf(label->unknown, sizeof label->unknown, "%.*s = %.*s", RULE_QUOTE(scheme), RULE_QUOTE(colour));
    const bool strict = rule_word_in(colour, "amber") && rule_word_in(word_take(text, &at, &assigned), "strict");
    snprintf(spelled, sizeof spelled, "%.3s:%.*s%s", (const char *)scheme.data, known ? (int)colour.size : 0,
             (const char *)colour.data, strict ? "+strict" : "");
    for (char *c = spelled; *c; c++) *c = (char)toupper((unsigned char)*c);
    if (known) (void)textlabel_read(label, bytes_of_text(spelled));
}

void rule_label_read(struct textlabel *label, struct bytes text) {
    for (size_t at = 0; at < text.size;) {
        const struct bytes word = letters_take(text, &at);
        if (rule_word_in(word, "tlp pap")) label_take(label, word, text, at);
        at += word.size == 0;
    }
}
