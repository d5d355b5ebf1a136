/* Files saved by other programs are read, and look-alike white space is reported with its position. */
#include "node/formats/yaml/yaml_tree.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

static void test_encodings(void **state) {
    (void)state;
    static const struct {
        const char *text;
        size_t size;
    } rows[] = {
        {"\xef\xbb\xbfname: a\n", 11},
        {"name: a\r\n", 9},
        {"\xff\xfen\0a\0m\0e\0:\0 \0a\0\n\0", 18},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        struct yaml_tree tree;
        assert_int_equal(yaml_tree_parse(&tree, bytes_of((const uint8_t *)rows[i].text, rows[i].size), "FILE"), OK);
        const struct yaml_node *name = yaml_tree_find(tree.root, "name");
        assert_non_null(name);
        assert_string_equal(name->text, "a");
        yaml_tree_free(&tree);
    }
}

static void test_blanks(void **state) {
    (void)state;
    static const struct {
        const char *text, *message;
    } rows[] = {
        {"a: 1\nb:\n\tc: 2\n", "FILE:3:1: this is not YAML: the indentation contains a tab; use spaces"},
        {"a:\xc2\xa0"
         "1\nb: 2\n",
         "FILE:1:3: this is not YAML: a no-break space is here; use a plain space"},
    };
    for (size_t i = 0; i < countof(rows); i++) {
        struct yaml_tree tree;
        assert_int_equal(yaml_tree_parse(&tree, bytes_of_text(rows[i].text), "FILE"), ERR_SYNTAX);
        assert_string_equal(tree.message, rows[i].message);
        yaml_tree_free(&tree);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_encodings), cmocka_unit_test(test_blanks)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
