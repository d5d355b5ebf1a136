/* The set of labels under which a value may be stored never misses a label, and seldom has an extra one. */
#include "node/engine/holdings/objects/value_labels.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define VALUES 20000

static struct observable value(char out[static 40], unsigned number) {
    int size = snprintf(out, 40, "host%u.test", number);
    return (struct observable){OBSERVABLE_DOMAIN, bytes_of(out, (size_t)size)};
}

static void every_label_is_known(void **state) {
    static struct item item;
    struct value_labels held = {.key = 0x5eed};
    char text[40];
    size_t wrong = 0;
    (void)state;
    assert_int_equal(value_labels_lookup(&held, value(text, 1)), 0);
    item.observable_count = 1;
    for (unsigned i = 0; i < VALUES; i++) {
        item.tlp = (enum tlp)(TLP_CLEAR + i % 5);
        item.observables[0] = value(text, i);
        value_labels_note(&held, &item, true);
    }
    assert_int_equal(held.labels, 1u << TLP_CLEAR | 1u << TLP_GREEN | 1u << TLP_AMBER | 1u << TLP_AMBER_STRICT | 1u << TLP_RED);
    for (unsigned i = 0; i < VALUES; i++) {
        enum tlp tlp = (enum tlp)(TLP_CLEAR + i % 5);
        unsigned labels = value_labels_lookup(&held, value(text, i)), wanted = tlp == TLP_CLEAR ? 0 : 1u << tlp;
        assert_int_equal(labels & wanted, wanted);
        wrong += labels != wanted;
        wrong += value_labels_lookup(&held, value(text, VALUES + i)) != 0;
    }
    assert_in_range(wrong, 0, VALUES / 200);
    value_labels_free(&held);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_label_is_known)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
