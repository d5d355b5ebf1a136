#include "node/formats/markings/answers_file.h"

#include "node/formats/json/json_out.h"
#include "node/formats/yaml/yaml_tree.h"

#include <stdio.h>
#include <string.h>

#define HEAD                                                                                                                       \
    "# Meanings of markings that only their makers know (comity-policy(5), section 4). comity publish --remember adds to the "     \
    "end.\n"                                                                                                                       \
    "version: 1\nmarkings:\n"

static bool answer_read(struct yaml_tree *tree, const struct yaml_node *node, struct answers *out, enum err *err) {
    if (!yaml_tree_want(tree, node, YAML_MAP)) return false;
    const struct yaml_node *name = yaml_tree_find(node, "marking"), *means = yaml_tree_find(node, "means");
    const struct yaml_node *source = yaml_tree_find(node, "source");
    for (const struct yaml_node *child = node->first; child; child = child->next) {
        if (child != name && child != means && child != source)
            return yaml_tree_refuse_key(tree, child,
                                        "unknown; an answer has marking, means and, if it is of one source alone, source");
        if (!yaml_tree_want(tree, child, YAML_VALUE)) return false;
    }
    if (!name || !means) return yaml_tree_refuse(tree, node, "an answer needs marking and means");
    *err =
        answers_add(out, bytes_of_text(source ? source->text : ""), bytes_of_text(name->text), bytes_of_text(means->text), false);
    if (*err != ERR_RANGE) return *err == OK;
    return yaml_tree_refuse(tree, means,
                            "\"%s\" is not a valid meaning (or the marking has no name); write a label such as TLP:AMBER or "
                            "PAP:RED, AUTHORITY:LEVEL, or none",
                            means->text);
}

static bool root_read(struct yaml_tree *tree, struct answers *out, enum err *err) {
    const struct yaml_node *root = tree->root;
    if (!root) return true;
    if (!yaml_tree_want(tree, root, YAML_MAP)) return false;
    const struct yaml_node *version = yaml_tree_find(root, "version"), *markings = yaml_tree_find(root, "markings");
    for (const struct yaml_node *child = root->first; child; child = child->next)
        if (child != version && child != markings)
            return yaml_tree_refuse_key(tree, child, "unknown; the file has version and markings");
    if (!version || strcmp(version->text, "1") != 0) return yaml_tree_refuse(tree, version ? version : root, "write version: 1");
    if (!markings || (markings->kind == YAML_VALUE && !markings->text[0])) return true;
    if (!yaml_tree_want(tree, markings, YAML_LIST)) return false;
    for (const struct yaml_node *child = markings->first; child; child = child->next)
        if (!answer_read(tree, child, out, err)) return false;
    return true;
}

enum err answers_file_read(struct answers *out, struct bytes yaml, char message[static ANSWERS_ERROR_BYTES]) {
    struct yaml_tree tree;
    size_t before = out->count;
    enum err err = yaml_tree_parse(&tree, yaml, ANSWERS_FILE);
    if (err == OK && !root_read(&tree, out, &err) && err == OK) err = ERR_SYNTAX;
    if (err == ERR_RANGE || err == ERR_TOO_BIG) err = ERR_SYNTAX;
    if (err == ERR_LIMIT) (void)yaml_tree_refuse(&tree, tree.root, "markings: more than %d answers", ANSWERS_MAX);
    if (err != OK) out->count = before;
    snprintf(message, ANSWERS_ERROR_BYTES, "%s", tree.message);
    yaml_tree_free(&tree);
    return err == ERR_LIMIT ? ERR_SYNTAX : err;
}

/* Appends one line, `key: value`, for markings.yaml. The value is written as a JSON string, which YAML reads in the same way. */
static void line_put(struct buf *out, const char *key, struct bytes value) {
    struct json_out json = json_out_of(out);
    buf_put_text(out, key);
    json_out_string(&json, value);
    buf_put_text(out, "\n");
}

void answers_file_add(struct buf *yaml, struct bytes source, struct bytes name, struct bytes meaning) {
    if (yaml->size == 0) buf_put_text(yaml, HEAD);
    if (yaml->size > 0 && yaml->data[yaml->size - 1] != '\n') buf_put_text(yaml, "\n");
    line_put(yaml, "  - marking: ", name);
    line_put(yaml, "    means: ", meaning);
    if (source.size > 0) line_put(yaml, "    source: ", source);
}
