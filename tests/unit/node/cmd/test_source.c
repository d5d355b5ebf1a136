/* An input can be read twice with the same result: a file from its initial offset, a pipe through a private temporary file, and
   bytes in memory. */
#include "node/cmd/publish/source.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#include <zlib.h>

#include <cmocka.h>

#define SIZE (3u * 256 * 1024 + 77)

static const struct command optionless = {.name = "publish", 0};
static const struct invocation plain = {.command = &optionless, .dir = "/tmp"};

static uint8_t content[SIZE];

static void read_twice(struct source *source, struct bytes wanted) {
    uint8_t *got = malloc(wanted.size + 1);
    for (int turn = 0; turn < 2; turn++) {
        size_t have = 0;
        ssize_t more;
        while ((more = source_read(source, got + have, wanted.size + 1 - have < 100000 ? wanted.size + 1 - have : 100000)) > 0)
            have += (size_t)more;
        assert_int_equal(more, 0);
        assert_int_equal(have, wanted.size);
        assert_memory_equal(got, wanted.data, wanted.size);
        assert_int_equal(source_again(source), OK);
    }
    free(got);
}

static void a_pipe_is_kept_sealed(void **state) {
    struct source source;
    int ends[2];
    uint8_t kept[4096];
    (void)state;
    assert_int_equal(pipe(ends), 0);
    pid_t child = fork();
    if (child == 0) {
        for (size_t at = 0; at < SIZE;) {
            ssize_t put = write(ends[1], content + at, SIZE - at < 5000 ? SIZE - at : 5000);
            if (put <= 0) _exit(1);
            at += (size_t)put;
        }
        _exit(0);
    }
    close(ends[1]);
    assert_int_equal(source_open(&source, ends[0], bytes_of(NULL, 0), &plain), OK);
    waitpid(child, NULL, 0);
    assert_int_equal(pread(source.fd, kept, sizeof kept, 0), sizeof kept);
    assert_memory_not_equal(kept, content, sizeof kept);
    read_twice(&source, bytes_of(content, SIZE));
    source_close(&source);
    close(ends[0]);
}

static void a_file_begins_where_it_stood(void **state) {
    char name[] = "/tmp/source-XXXXXX";
    struct source source;
    int fd = mkstemp(name);
    (void)state;
    assert_true(fd >= 0);
    unlink(name);
    assert_int_equal(write(fd, content, SIZE), SIZE);
    lseek(fd, 1000, SEEK_SET);
    assert_int_equal(source_open(&source, fd, bytes_of(NULL, 0), &plain), OK);
    read_twice(&source, bytes_of(content + 1000, SIZE - 1000));
    source_close(&source);
    close(fd);
}

/* gzip data is decompressed; a damaged or truncated file is reported. */
static void a_packed_file(void **state) {
    (void)state;
    for (int turn = 0; turn < 3; turn++) {
        char name[] = "/tmp/source-XXXXXX";
        struct source source;
        int fd = mkstemp(name);
        gzFile packed = gzdopen(dup(fd), "wb");
        assert_int_equal(gzwrite(packed, content, SIZE), SIZE);
        assert_int_equal(gzclose(packed), Z_OK);
        unlink(name);
        off_t size = lseek(fd, 0, SEEK_END);
        if (turn == 1) assert_int_equal(ftruncate(fd, size - 100), 0);
        if (turn == 2) assert_int_equal(pwrite(fd, "damaged!", 8, size / 2), 8);
        lseek(fd, 0, SEEK_SET);
        enum err err = source_open(&source, fd, bytes_of(NULL, 0), &plain);
        if (turn > 0) {
            assert_int_equal(err, ERR_CORRUPT);
            assert_non_null(strstr(source.reason, "gzip"));
        } else {
            assert_int_equal(err, OK);
            read_twice(&source, bytes_of(content, SIZE));
            source_close(&source);
        }
        close(fd);
    }
}

static void bytes_in_memory(void **state) {
    struct source source;
    (void)state;
    assert_int_equal(source_open(&source, -1, bytes_of(content, 300000), &plain), OK);
    read_twice(&source, bytes_of(content, 300000));
    source_close(&source);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_pipe_is_kept_sealed), cmocka_unit_test(a_file_begins_where_it_stood),
                                       cmocka_unit_test(a_packed_file), cmocka_unit_test(bytes_in_memory)};
    for (size_t i = 0; i < SIZE; i++) content[i] = (uint8_t)(' ' + (i * 31 + i / 977) % 95);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
