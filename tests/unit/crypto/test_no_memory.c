/* Each allocation of sealing fails in turn: the caller gets an error and no part of a payload, and nothing leaks. */
#include "crypto/block.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>
#include <sodium.h>
#include <zstd.h>

/* The Makefile lets the linker lead these functions through here. */
#define FAILING(type, name, parameters, arguments)                                                                                 \
    type __real_##name parameters;                                                                                                 \
    type __wrap_##name parameters;                                                                                                 \
    type __wrap_##name parameters { return --until_failure == 0 ? NULL : __real_##name arguments; }

static long until_failure; /* the allocation with this number, counted from now, fails; none if it is not positive */
FAILING(void *, malloc, (size_t size), (size))
FAILING(void *, calloc, (size_t count, size_t size), (count, size))
FAILING(void *, realloc, (void *old, size_t size), (old, size))
FAILING(ZSTD_CCtx *, ZSTD_createCCtx, (void), ())

static const uint8_t epoch_secret[EPOCH_SECRET_BYTES] = {42};

static enum err seal_one(struct buf *payload, struct block_seal *seal) {
    struct random random;
    random_init_seed(&random, epoch_secret);
    struct block_codec *codec = block_codec_new();
    struct block *block = codec ? block_new(codec) : NULL;
    enum err err = block ? block_add(block, bytes_of_text("an item")) : ERR_MEMORY;
    if (err == OK) err = block_close(block, payload, seal, epoch_secret, 7, &random);
    block_free(block);
    block_codec_free(codec);
    return err;
}

static void test_sealing(void **state) {
    (void)state;
    long failures = 0;
    for (bool failed = true; failed; failures += failed) {
        struct buf payload = {0};
        struct block_seal seal;
        until_failure = failures + 1;
        enum err err = seal_one(&payload, &seal);
        failed = until_failure <= 0;
        until_failure = 0;
        assert_int_equal(err, failed ? ERR_MEMORY : OK);
        assert_true(failed ? payload.size == 0 : block_payload_matches(bytes_of_buf(&payload), &seal));
        buf_free(&payload);
    }
    assert_true(failures >= 6);
}

static void test_long_text(void **state) {
    (void)state;
    struct buf text = {0};
    until_failure = 1;
    buf_put_format(&text, "%1000d", 1);
    assert_int_equal(buf_result(&text), ERR_MEMORY);
    assert_int_equal(text.size, 0);
    buf_free(&text);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_sealing), cmocka_unit_test(test_long_text)};
    return sodium_init() < 0 ? 1 : cmocka_run_group_tests_name("no memory", tests, NULL, NULL);
}
