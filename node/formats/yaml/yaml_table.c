#include "node/formats/yaml/yaml_table.h"
#include "node/formats/text/when.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void yaml_list_add(char list[static YAML_LIST_BYTES], const char *separator, const char *word) {
    size_t size = strlen(list);
    snprintf(list + size, YAML_LIST_BYTES - size, "%s%s", size > 0 ? separator : "", word);
}

static uint64_t number_of(const void *member, size_t size) {
    return size == sizeof(bool)       ? *(const bool *)member
           : size == sizeof(unsigned) ? *(const unsigned *)member
                                      : *(const uint64_t *)member;
}

static void number_store(void *member, size_t size, uint64_t value) {
    if (size == sizeof(bool))
        *(bool *)member = value != 0;
    else if (size == sizeof(unsigned))
        *(unsigned *)member = (unsigned)value;
    else
        *(uint64_t *)member = value;
}

/* --- lengths of time --- */

static const struct unit {
    const char *one, *many;
    uint64_t ms;
} units[] = {
    {" day", " days", 86400000}, {" hour", " hours", 3600000}, {" minute", " minutes", 60000}, {" second", " seconds", 1000}};
#define UNIT_COUNT countof(units)

struct duration_text {
    char text[40];
};

static struct duration_text duration_text(uint64_t ms) {
    struct duration_text out;
    const struct unit *unit = units;
    while (unit + 1 < units + UNIT_COUNT && (ms == 0 || ms % unit->ms != 0)) unit++;
    snprintf(out.text, sizeof out.text, "%" PRIu64 "%s", ms / unit->ms, ms == unit->ms ? unit->one : unit->many);
    return out;
}

/* A duration that must be at least an hour is a whole number of hours. */
static bool duration_fits(const struct yaml_field *field, uint64_t ms) {
    const struct unit *unit = units + UNIT_COUNT - 1;
    while (unit > units && unit->ms < field->least) unit--;
    return ms >= field->least && ms <= field->most && ms % unit->ms == 0;
}

static bool duration_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, void *member) {
    uint64_t ms, whole = field->unit ? field->unit : 1;
    if (!when_span_parse(&ms, bytes_of_text(node->text)) || !duration_fits(field, ms) || ms % whole != 0)
        return yaml_tree_refuse(tree, node, "\"%s\" is not a valid duration here; write one from \"%s\" to \"%s\"%s", node->text,
                                duration_text(field->least < whole ? whole : field->least).text, duration_text(field->most).text,
                                field->unit ? ", in whole days" : "");
    number_store(member, field->size, ms / whole);
    return true;
}

/* --- other values --- */

bool yaml_text_good(struct yaml_tree *tree, const struct yaml_node *node, uint64_t most) {
    size_t size = strlen(node->text);
    for (const char *at = node->text; *at; at++)
        if ((unsigned char)*at < ' ' || *at == 0x7f) size = 0;
    return (size > 0 && size <= most) ||
           yaml_tree_refuse(tree, node, "1 to %" PRIu64 " bytes without control characters are expected here", most);
}

static bool text_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, void *member) {
    uint64_t most = field->kind == YAML_CHARS ? field->size - 1 : YAML_TREE_TEXT_MAX - 1;
    if (field->kind == YAML_CHARS)
        snprintf(member, field->size, "%s", node->text);
    else if (field->kind == YAML_BYTES)
        *(struct bytes *)member = bytes_of_text(node->text);
    else
        *(const char **)member = node->text;
    return yaml_text_good(tree, node, field->most ? field->most : most);
}

static bool label_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, enum tlp *label) {
    enum tlp most = field->most ? (enum tlp)field->most : TLP_RED;
    char known[YAML_LIST_BYTES] = "";
    if (tlp_parse(label, bytes_of_text(node->text)) && *label <= most) return true;
    for (int each = TLP_CLEAR; each <= (int)most; each++) yaml_list_add(known, ", ", tlp_name((enum tlp)each));
    return yaml_tree_refuse(tree, node, "\"%s\" is not a valid label here; write one of %s", node->text, known);
}

/* Finds the YAML value among the field's allowed words, and stores its index in *place. Otherwise the error message lists the words
   from last to first: "neither yes nor no". */
static bool word_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, size_t *place) {
    char known[YAML_LIST_BYTES] = "";
    for (*place = YAML_WORDS_MAX; (*place)-- > 0;) {
        const char *word = field->words[*place];
        if (word && strcmp(word, node->text) == 0) return true;
        if (word) yaml_list_add(known, " nor ", word);
    }
    return yaml_tree_refuse(tree, node, "\"%s\" is neither %s; write one of them", node->text, known);
}

static bool number_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, void *member) {
    uint64_t number = strtoull(node->text, NULL, 10);
    bool digits = *node->text && node->text[strspn(node->text, "0123456789")] == 0;
    number_store(member, field->size, number);
    return (digits && number >= field->least && number <= field->most) ||
           yaml_tree_refuse(tree, node, "a number from %" PRIu64 " to %" PRIu64 " is expected here", field->least, field->most);
}

static bool kind_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, void *member) {
    size_t place;
    switch (field->kind) {
    case YAML_OWN: return true;
    case YAML_IS_1:
        return strcmp(node->text, "1") == 0 ||
               yaml_tree_refuse(tree, node, "this program understands version 1; write \"version: 1\"");
    case YAML_CHARS:
    case YAML_BYTES:
    case YAML_VIEW: return text_read(tree, node, field, member) && (!field->words[0] || word_read(tree, node, field, &place));
    case YAML_LABEL: return label_read(tree, node, field, member);
    case YAML_WORD:
        if (!word_read(tree, node, field, &place)) return false;
        number_store(member, field->size, place);
        return true;
    case YAML_NUMBER: return number_read(tree, node, field, member);
    case YAML_DURATION: return duration_read(tree, node, field, member);
    case YAML_SECTION: return yaml_table_read(tree, node, field->of(), member);
    }
    return false;
}

static bool value_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, void *member) {
    if (!field->any && !yaml_tree_want(tree, node, field->kind == YAML_SECTION ? YAML_MAP : YAML_VALUE)) return false;
    if (field->empty && !node->text[0]) {
        memset(member, 0, field->size);
        return true;
    }
    if (!kind_read(tree, node, field, member)) return false;
    const char *problem = field->problem ? field->problem(node->text) : NULL;
    if (problem)
        return yaml_tree_refuse(tree, node, "%s%s%s", problem, field->such ? "; for example " : "", field->such ? field->such : "");
    return !field->read || field->read(tree, node, member);
}

/* --- fields --- */

static bool stands_before(const struct yaml_node *list, const struct yaml_node *node) {
    const struct yaml_node *other = list->first;
    while (other != node && strcmp(other->text, node->text) != 0) other = other->next;
    return other != node;
}

static bool children_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, char *record) {
    char *row = record + field->at;
    if (!yaml_tree_want(tree, node, field->each ? field->each : YAML_LIST)) return false;
    if (node->count < field->least_rows) return yaml_tree_refuse(tree, node, "%d or more are expected here", field->least_rows);
    if (field->rows && node->count > field->rows) return yaml_tree_refuse(tree, node, "more than %d are too many", field->rows);
    if (field->rows) *(size_t *)(record + field->count_at) = 0;
    for (const struct yaml_node *child = node->first; child; child = child->next) {
        if (!value_read(tree, child, field, row)) return false;
        if (field->unique && stands_before(node, child))
            return yaml_tree_refuse(tree, child, "\"%s\" appears twice; remove one", child->text);
        if (!field->rows) continue;
        row += field->size;
        ++*(size_t *)(record + field->count_at);
    }
    return true;
}

bool yaml_field_read(struct yaml_tree *tree, const struct yaml_node *node, const struct yaml_field *field, void *record) {
    char *at = record;
    if (field->defaults) memcpy(at + field->at, field->defaults, field->size);
    if (field->said_at) *(bool *)(at + field->said_at) = true;
    return field->each || field->rows ? children_read(tree, node, field, at) : value_read(tree, node, field, at + field->at);
}

/* --- tables --- */

static const struct yaml_field *field_find(const struct yaml_table *table, const char *key) {
    for (const struct yaml_field *field = table->fields; field < table->fields + table->count; field++)
        if (!field->json_only && strcmp(field->name, key) == 0) return field;
    return NULL;
}

/* Is the key the first part of a dotted name, as "web" is of "web.listen"? */
static bool begins_names(const struct yaml_table *table, const char *key) {
    const size_t size = strlen(key);
    for (const struct yaml_field *field = table->fields; field < table->fields + table->count; field++)
        if (strncmp(field->name, key, size) == 0 && field->name[size] == '.') return !field_find(table, key);
    return false;
}

/* Puts the lines of a section "web:" in its place, as "web.listen" and so on. */
static bool sections_flatten(struct yaml_tree *tree, const struct yaml_node *given, const struct yaml_table *table) {
    struct yaml_node *map = &tree->nodes[given - tree->nodes];
    for (struct yaml_node **place = &map->first, *section; (section = *place) != NULL;) {
        if (!begins_names(table, section->key) || section->kind == YAML_LIST || section->text[0]) {
            place = &section->next;
            continue;
        }
        *place = section->next;
        map->count--;
        struct yaml_node **end = place;
        for (struct yaml_node *child = section->first, *next; child; child = next) {
            const size_t size = strlen(section->key) + strlen(child->key) + 2;
            char *key = (char *)arena_take(&tree->texts, size);
            if (!key) return yaml_tree_refuse(tree, child, "%s", err_text(ERR_MEMORY));
            snprintf(key, size, "%s.%s", section->key, child->key);
            if (!field_find(table, key)) { /* "log:" holds both log.format and log_level */
                key[strlen(section->key)] = '_';
                if (!field_find(table, key)) key[strlen(section->key)] = '.';
            }
            child->key = key;
            const struct yaml_node *twin = yaml_tree_find(map, key);
            if (twin) return yaml_tree_refuse_key(tree, child, "appears twice, also in line %zu; remove one", twin->key_line);
            next = child->next;
            child->next = *end;
            *end = child;
            end = &child->next;
            map->count++;
        }
    }
    return true;
}

static bool keys_good(struct yaml_tree *tree, const struct yaml_node *map, const struct yaml_table *table) {
    char known[YAML_LIST_BYTES] = "";
    const struct yaml_node *child = map->first;
    while (child && field_find(table, child->key)) child = child->next;
    for (const struct yaml_field *field = table->fields; field < table->fields + table->count; field++) {
        if (!field->json_only) yaml_list_add(known, ", ", field->name);
        if (!child && field->needed && !yaml_tree_find(map, field->name))
            return yaml_tree_refuse_key(tree, map, "%s is missing; for example \"%s: %s\"", field->name, field->name,
                                        field->needed);
    }
    return !child || yaml_tree_refuse_key(tree, child, "there is no such %s; valid values: %s", table->what, known);
}

bool yaml_table_read(struct yaml_tree *tree, const struct yaml_node *map, const struct yaml_table *table, void *record) {
    const struct yaml_field *fields = table->fields;
    if (!map) return yaml_tree_refuse(tree, NULL, "the file is empty; begin with \"%s: %s\"", fields->name, fields->needed);
    if (!yaml_tree_want(tree, map, YAML_MAP) || !sections_flatten(tree, map, table) || !keys_good(tree, map, table)) return false;
    for (const struct yaml_field *field = fields; field < fields + table->count; field++) {
        const struct yaml_node *child = field->json_only ? NULL : yaml_tree_find(map, field->name);
        if (child && !yaml_field_read(tree, child, field, record)) return false;
    }
    return !table->whole || table->whole(tree, map, record);
}

enum err yaml_table_parse(void *record, const struct yaml_table *table, struct bytes yaml, const char *file_name,
                          char message[static YAML_TREE_ERROR_MAX]) {
    struct yaml_tree tree;
    enum err err = yaml_tree_parse(&tree, yaml, file_name);
    tree.context = record;
    if (err == OK && !yaml_table_read(&tree, tree.root, table, record)) err = ERR_SYNTAX;
    snprintf(message, YAML_TREE_ERROR_MAX, "%s", err == OK || tree.message[0] ? tree.message : err_text(err));
    yaml_tree_free(&tree);
    return err;
}

/* --- writing --- */

/* Writes a field whose value is one of several words. In JSON, a bool member is written as a boolean: true for the word "yes" or,
   if there is no such word, for the second word. */
static void word_write(struct json_out *json, const struct yaml_field *field, uint64_t place, bool yaml) {
    if (yaml || field->size != sizeof(bool))
        json_out_text(json, field->words[place]);
    else
        json_out_bool(json, strcmp(field->words[0], "yes") == 0 ? place == 0 : place == 1);
}

static void text_write(struct json_out *json, const char *text) {
    if (text)
        json_out_text(json, text);
    else
        json_out_null(json);
}

static void value_write(struct json_out *json, const struct yaml_field *field, const void *member, bool yaml) {
    const char *text = member;
    const enum tlp *label = member;
    uint64_t number;
    switch (field->write ? YAML_OWN : field->kind) {
    case YAML_OWN:
        if (field->write) field->write(json, member, yaml);
        break;
    case YAML_IS_1: json_out_uint(json, 1); break;
    case YAML_CHARS: text_write(json, *text || field->empty ? text : NULL); break;
    case YAML_BYTES: json_out_string(json, *(const struct bytes *)member); break;
    case YAML_VIEW: text_write(json, *(const char *const *)member); break;
    case YAML_LABEL: text_write(json, *label ? tlp_name(*label) : NULL); break;
    case YAML_WORD: word_write(json, field, number_of(member, field->size), yaml); break;
    /* a stored number below the field's minimum means that the YAML file omitted this setting; write the minimum in its place */
    case YAML_NUMBER:
        number = number_of(member, field->size);
        json_out_uint(json, number > field->least ? number : field->least);
        break;
    case YAML_DURATION:
        number = number_of(member, field->size) * (yaml && field->unit ? field->unit : 1);
        if (number == 0)
            json_out_null(json);
        else if (yaml)
            json_out_text(json, duration_text(number).text);
        else
            json_out_uint(json, number);
        break;
    case YAML_SECTION:
        json_out_object(json);
        yaml_table_write(json, field->of(), member, yaml);
        json_out_object_end(json);
        break;
    }
}

static void rows_write(struct json_out *json, const struct yaml_field *field, const char *record, bool yaml) {
    size_t count = *(const size_t *)(record + field->count_at);
    bool map = field->each == YAML_MAP;
    if (map)
        json_out_object(json);
    else
        json_out_array(json);
    for (size_t i = 0; i < count; i++) value_write(json, field, record + field->at + i * field->size, yaml);
    if (map)
        json_out_object_end(json);
    else
        json_out_array_end(json);
}

static void field_write(struct json_out *json, const struct yaml_field *field, const char *record, bool yaml) {
    const char *key = field->json && !yaml ? field->json : field->name;
    bool said = !field->said_at || *(const bool *)(record + field->said_at), comma = json->comma;
    size_t before = json->out->size;
    if (!*key || (field->kind == YAML_OWN && !field->write) || (yaml && field->json_only)) return;
    json_out_key(json, key);
    if (!said && (yaml || !field->defaults))
        json_out_null(json);
    else if (field->rows)
        rows_write(json, field, record, yaml);
    else
        value_write(json, field, said ? record + field->at : field->defaults, yaml);
    struct bytes text = bytes_of_buf(json->out);
    if (!yaml || text.size < 4) return;
    if (memcmp(text.data + text.size - 4, "null", 4) == 0 || memcmp(text.data + text.size - 2, "{}", 2) == 0) {
        json->out->size = before; /* remove the key and value just written, because a YAML file omits null values and empty maps */
        json->comma = comma;
    }
}

void yaml_table_write(struct json_out *json, const struct yaml_table *table, const void *record, bool yaml) {
    for (size_t i = 0; i < table->count; i++) field_write(json, &table->fields[i], record, yaml);
}

#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

/* Appends a JSON string, without its quotes if YAML needs none. U+2028 and U+2029 end a line in YAML, but not in JSON. Returns the
   string's end. */
static const char *quoted_put(struct buf *out, const char *text) {
    const char *first = text + 1, *end = first;
    while (*end != '"') end += *end == '\\' ? 2 : 1;
    size_t size = (size_t)(end - first);
    bool bare = strspn(first, LETTERS "_.+-/:") == size || strspn(first, LETTERS "_.+-/ ") == size;
    if (size > 0 && bare && strchr(LETTERS, *first) && strchr(LETTERS, end[-1])) {
        buf_put_raw(out, first, size);
        return end;
    }
    for (; text <= end; text++) {
        const char *escape = strncmp(text, "\xe2\x80\xa8", 3) == 0   ? "\\u2028"
                             : strncmp(text, "\xe2\x80\xa9", 3) == 0 ? "\\u2029"
                                                                     : NULL;
        if (escape)
            buf_put_text(out, escape);
        else
            buf_put_raw(out, text, 1);
        if (escape) text += 2;
    }
    return end;
}

/* Appends JSON text laid out as YAML, which needs few changes because JSON is valid YAML. Each key of the outer two maps gets its
   own line; deeper values stay in braces. */
static void lines_put(struct buf *out, const char *json) {
    /* nesting depth in the JSON text; a list counts as two levels, because only the outer two levels are broken into lines and a
       list's content must stay on one line */
    unsigned depth = 1;
    for (const char *at = json; *at; at++) {
        switch (*at) {
        case '"': at = quoted_put(out, at); break;
        case ':': buf_put_text(out, depth == 1 && at[1] == '{' ? ":" : ": "); break;
        case ',': buf_put_text(out, depth == 2 ? "\n  " : ", "); break;
        case '{': buf_put_text(out, depth++ == 1 ? "\n  " : "{"); break;
        case '}': buf_put_text(out, --depth == 1 ? "" : "}"); break;
        case '[':
            depth += 2;
            buf_put_text(out, "[");
            break;
        case ']':
            depth -= 2;
            buf_put_text(out, "]");
            break;
        default: buf_put_u8(out, (uint8_t)*at);
        }
    }
    buf_put_text(out, "\n");
}

void yaml_table_print(struct buf *out, const struct yaml_table *table, const void *record) {
    for (const struct yaml_field *field = table->fields; field < table->fields + table->count; field++) {
        struct buf text = {0};
        struct json_out json = json_out_of(&text);
        field_write(&json, field, record, true);
        bool said = text.size > 0;
        buf_put_u8(&text, 0);
        if (said && field->about) buf_put_format(out, "\n# %s\n", field->about);
        if (text.failed)
            out->failed = out->memory_failed = true;
        else if (said)
            lines_put(out, (const char *)text.data);
        buf_free(&text);
    }
}
