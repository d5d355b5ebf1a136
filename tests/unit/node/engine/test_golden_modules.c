/* The modules' order decides behaviour, and an application places its own by name. So tests/golden/modules.txt records it.
   COMITY_GOLDEN_UPDATE=1 rewrites that file; review the difference. */
#include "node/engine/modules.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static void test_order(void **) {
    char line[128];
    const char *update = getenv("COMITY_GOLDEN_UPDATE");
    FILE *file = fopen("tests/golden/modules.txt", update ? "w+" : "r");
    assert_non_null(file);
    EACH_MODULE (module, engine_modules())
        if (update) assert_true(fprintf(file, "%s\n", module->name) > 0);
    rewind(file);
    EACH_MODULE (module, engine_modules()) {
        assert_non_null(fgets(line, sizeof line, file));
        line[strcspn(line, "\n")] = 0;
        assert_string_equal(module->name, line);
    }
    assert_null(fgets(line, sizeof line, file));
    assert_int_equal(fclose(file), 0);
}

/* `behind` names a module. */
static void test_names_differ(void **) {
    EACH_MODULE (module, engine_modules())
        for (const struct module *other = module + 1; other->name; other++) assert_string_not_equal(module->name, other->name);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_order), cmocka_unit_test(test_names_differ)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
