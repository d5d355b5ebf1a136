#include "node/apps/logs/cmd/match_input.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static void log_write(const char *path, const char *mode, const char *text) {
    FILE *file = fopen(path, mode);
    assert_true(file && fputs(text, file) >= 0 && fclose(file) == 0);
}

static void next_is(struct match_input *input, const char *text) {
    struct bytes lines;
    assert_int_equal(match_input_next(input, &lines), OK);
    assert_true(bytes_equal(lines, bytes_of_text(text)));
}

/* The writer empties the log, and writes more than it had: before the reader looks for that, or between its look and its read. */
static void test_a_log_is_emptied_at_any_moment(void **) {
    for (int between = 0; between <= 1; between++) {
        char path[] = "/tmp/comity-log-XXXXXX";
        struct match_input input;
        assert_int_equal(close(mkstemp(path)), 0);
        log_write(path, "w", "first line\n");
        assert_int_equal(match_input_open(&input, path), OK);
        input.follow = true;
        next_is(&input, "first line\n");
        log_write(path, "a", "second line\n");
        match_input_again(&input);
        next_is(&input, "second line\n");
        assert_false(input.cut);

        if (between) match_input_again(&input);
        log_write(path, "w", "the new log has one line, which is longer than the old ones\n");
        if (!between) match_input_again(&input);
        next_is(&input, "");
        assert_true(input.cut);
        match_input_close(&input);
        assert_int_equal(unlink(path), 0);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_a_log_is_emptied_at_any_moment)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
