#include "node/config/config_edit.h"

#include <stdio.h>
#include <string.h>

/* What follows a section's name in a setting's name: "folder" for "backup" and "backup.folder". Null: it is of another section. */
static const char *name_within(const char *name, const char *section, size_t size) {
    return strncmp(name, section, size) == 0 && (name[size] == '.' || name[size] == '_') ? name + size + 1 : NULL;
}

const struct yaml_field *config_field(const char *name) {
    const struct yaml_table *table = config_table();
    const size_t size = strcspn(name, ".");
    for (const struct yaml_field *field = table->fields; field < table->fields + table->count; field++) {
        const char *rest = name[size] ? name_within(field->name, name, size) : NULL;
        if (strcmp(field->name, name) == 0 || (rest && strcmp(rest, name + size + 1) == 0)) return field;
    }
    return NULL;
}

enum err config_values(struct yaml_tree *out, const struct config *config) {
    SCOPED struct buf text = {0};
    *out = (struct yaml_tree){0};
    yaml_table_print(&text, config_table(), config);
    return text.failed ? ERR_MEMORY : yaml_tree_parse(out, bytes_of_buf(&text), "settings");
}

static const struct yaml_node *node_find(const struct yaml_tree *tree, const char *name) {
    for (const struct yaml_node *node = tree->root ? tree->root->first : NULL; node && node->key; node = node->next) {
        const char *rest = node->kind == YAML_MAP ? name_within(name, node->key, strlen(node->key)) : NULL;
        if (strcmp(node->key, name) == 0) return node;
        if (rest && yaml_tree_find(node, rest)) return yaml_tree_find(node, rest);
    }
    return NULL;
}

/* Where a value begins. Columns count characters, and not the byte order mark. */
static size_t offset_of(struct bytes yaml, const struct yaml_node *node) {
    size_t at = yaml.size >= 3 && memcmp(yaml.data, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    for (size_t line = 1; at < yaml.size && line < node->line; at++) line += yaml.data[at] == '\n';
    for (size_t column = 1; at < yaml.size && column < node->column; column++) {
        at++;
        while (at < yaml.size && (yaml.data[at] & 0xc0) == 0x80) at++;
    }
    return at;
}

/* The size of a value as it is written at the beginning of `rest`. False: it is neither quoted nor plain on one line. */
static bool written_size(size_t *out, struct bytes rest, const struct yaml_node *node) {
    const uint8_t quote = rest.size > 0 ? rest.data[0] : 0;
    *out = strlen(node->text);
    if (node->kind != YAML_VALUE) return false;
    if (quote != '"' && quote != '\'') return *out <= rest.size && memcmp(rest.data, node->text, *out) == 0;
    for (size_t at = 1; at < rest.size; at++) {
        const bool doubled = rest.data[at] == '\'' && at + 1 < rest.size && rest.data[at + 1] == '\'';
        if (quote == '"' ? rest.data[at] == '\\' : doubled) {
            at++;
        } else if (rest.data[at] == quote) {
            *out = at + 1;
            return true;
        }
    }
    return false;
}

/* Appends "NAME: VALUE\n", with quotes where YAML needs them. */
static void line_put(struct buf *out, const char *name, const char *value) {
    const struct yaml_field field = {.name = name, .kind = YAML_VIEW};
    yaml_table_print(out, &(struct yaml_table){.fields = &field, .count = 1}, &value);
}

static bool edited_put(struct buf *out, struct bytes yaml, const struct yaml_tree *tree, const char *name, const char *value) {
    const struct yaml_node *node = node_find(tree, name), *first = tree->root ? tree->root->first : NULL;
    if (!node) {
        buf_put(out, yaml);
        if (yaml.size > 0 && yaml.data[yaml.size - 1] != '\n') buf_put_text(out, "\n");
        buf_put_format(out, "%*s", first && first->key ? (int)first->key_column - 1 : 0, "");
        line_put(out, name, value);
        return true;
    }
    const size_t at = offset_of(yaml, node), skipped = strlen(name) + strlen(": ");
    SCOPED struct buf line = {0};
    size_t size;
    if (!written_size(&size, bytes_of(yaml.data + at, yaml.size - at), node)) return false;
    line_put(&line, name, value);
    buf_put_raw(out, yaml.data, at);
    if (size == 0) buf_put_text(out, " "); /* an absent value begins right after its colon */
    if (!line.failed) buf_put_raw(out, line.data + skipped, line.size - skipped - 1);
    buf_put_raw(out, yaml.data + at + size, yaml.size - at - size);
    out->failed |= line.failed;
    return true;
}

/* YAML has more forms than edited_put knows, so its result is read again. */
static bool reads_as(struct bytes yaml, const char *name, const char *value) {
    struct yaml_tree tree;
    const struct yaml_node *node = yaml_tree_parse(&tree, yaml, "") == OK ? node_find(&tree, name) : NULL;
    const bool same = node && strcmp(node->text, value) == 0;
    yaml_tree_free(&tree);
    return same;
}

enum err config_edit(struct buf *yaml, const char *file_name, const struct yaml_field *field, const char *value,
                     char message[static CONFIG_ERROR_TEXT_MAX]) {
    struct yaml_tree tree;
    struct buf edited = {0};
    enum err err = yaml_tree_parse(&tree, bytes_of_buf(yaml), file_name);
    snprintf(message, CONFIG_ERROR_TEXT_MAX, "%s", tree.message[0] ? tree.message : err_text(err));
    if (err == OK && !(edited_put(&edited, bytes_of_buf(yaml), &tree, field->name, value) && !edited.failed &&
                       reads_as(bytes_of_buf(&edited), field->name, value))) {
        err = edited.failed ? ERR_MEMORY : ERR_SYNTAX;
        snprintf(message, CONFIG_ERROR_TEXT_MAX, "%s: %s: %s", file_name, field->name,
                 edited.failed ? err_text(err) : "the file has a form of YAML that only an editor can change here");
    }
    yaml_tree_free(&tree);
    buf_free(err == OK ? yaml : &edited);
    if (err == OK) *yaml = edited;
    return err;
}
