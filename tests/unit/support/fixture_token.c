#include "tests/unit/support/fixture_token.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

static char folder[] = "/tmp/comity-tokens-XXXXXX";

/* Runs a shell command; $TOKENS is the tokens' folder. */
static void run(const char *line) { assert_int_equal(system(line), 0); }

void fixture_tokens_open(void) {
    char path[128];
    snprintf(folder, sizeof folder, "/tmp/comity-tokens-XXXXXX");
    assert_non_null(mkdtemp(folder));
    setenv("TOKENS", folder, 1);
    snprintf(path, sizeof path, "%s/softhsm2.conf", folder);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fprintf(file, "directories.tokendir = %s/tokens\nlog.level = ERROR\n", folder);
    fclose(file);
    setenv("SOFTHSM2_CONF", path, 1);
    snprintf(path, sizeof path, "%s/tokens", folder);
    assert_int_equal(mkdir(path, 0700), 0);
}

void fixture_token_make(const char *label) {
    setenv("TOKEN", label, 1);
    run("softhsm2-util --init-token --free --so-pin 12345678 --pin " TOKEN_PIN " --label \"$TOKEN\" >$TOKENS/log 2>&1");
}

void fixture_tokens_pull(void) { run("mv $TOKENS/tokens $TOKENS/pulled && mkdir $TOKENS/tokens"); }
void fixture_tokens_return(void) { run("rmdir $TOKENS/tokens && mv $TOKENS/pulled $TOKENS/tokens"); }
void fixture_tokens_close(void) { run("rm -r $TOKENS"); }
