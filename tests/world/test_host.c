/* host: a world for stories in Python (tests/e2e/world.py). Their requests come over the descriptor whose number is the first
   argument, and are answered in turn; without an argument this tests itself.
   A request is u32 size, that many bytes of words, each ended by a zero, u32 size, standard input of a command.
   An answer is u32 exit code, u32 size, standard output, u32 size, standard error. Numbers are big-endian. */
#include "tests/world/parts.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#define WORDS_MAX 4096

static int story_fd;

static void fail_if(bool wrong, const char *what) {
    if (!wrong) return;
    (void)fprintf(stderr, "the world's host: %s\n", what);
    exit(1);
}

/* Reads `size` bytes from the Python test. False if it has closed the connection. */
static bool take(void *out, size_t size) {
    for (size_t at = 0; at < size;) {
        ssize_t got = read(story_fd, (char *)out + at, size - at);
        if (got <= 0) return false;
        at += (size_t)got;
    }
    return true;
}

static bool take_text(struct buf *out) {
    uint8_t size[4];
    buf_clear(out);
    if (!take(size, sizeof size)) return false;
    uint8_t *text = buf_grow(out, get_be32(size) + 1u);
    fail_if(!text, "out of memory");
    text[get_be32(size)] = 0;
    out->size--;
    return take(text, out->size);
}

static void give(struct world *world, uint32_t code) {
    struct buf answer = {0};
    const struct buf *texts[] = {&world->said, &world->blamed};
    buf_put_u32(&answer, code);
    for (int i = 0; i < 2; i++) {
        size_t size = texts[i]->size > 0 ? texts[i]->size - 1 : 0; /* without its terminating zero */
        buf_put_u32(&answer, (uint32_t)size);
        buf_put(&answer, bytes_of(texts[i]->data, size));
    }
    for (size_t at = 0; at < answer.size;) {
        ssize_t sent = write(story_fd, answer.data + at, answer.size - at);
        fail_if(sent <= 0, "the story went away");
        at += (size_t)sent;
    }
    buf_free(&answer);
}

static size_t node_of(struct world *world, const char *dir) {
    for (size_t i = 0; i < world->node_count; i++)
        if (strcmp(world->nodes[i].dir, dir) == 0) return i;
    return world_add(world, dir);
}

/* Runs one request: start DIR LOG, stop DIR, crash DIR, cut DIR DIR, heal DIR DIR, run MS, or comity WORD... */
static uint32_t carry_out(struct world *world, int count, char **words, struct bytes input) {
    const char *what = words[0];
    if (strcmp(what, "comity") == 0) return (uint32_t)world_command(world, count, words, input);
    buf_clear(&world->said);
    buf_clear(&world->blamed);
    fail_if(count < 2, "a request without a subject");
    if (strcmp(what, "run") == 0) {
        world_run(world, strtoull(words[1], NULL, 10));
        return 0;
    }
    size_t node = node_of(world, words[1]);
    if (strcmp(what, "start") == 0 && count == 3) {
        close(world->nodes[node].log_fd);
        world->nodes[node].log_fd = open(words[2], O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
        world_start(world, node);
    } else if (strcmp(what, "stop") == 0) {
        world_stop(world, node);
    } else if (strcmp(what, "crash") == 0) {
        world_crash(world, node);
    } else if (strcmp(what, "cut") == 0 && count == 3) {
        world_cut(world, node, node_of(world, words[2]));
    } else if (strcmp(what, "heal") == 0 && count == 3) {
        world_heal(world, node, node_of(world, words[2]));
    } else {
        fail_if(true, "an unknown request");
    }
    return 0;
}

/* Serves requests until the Python test closes the connection. */
static void serve(int fd) {
    struct world *world = world_new((uint64_t)getpid(), 1000 * (uint64_t)time(NULL));
    static char *words[WORDS_MAX];
    struct buf line = {0}, input = {0};
    story_fd = fd;
    while (take_text(&line) && take_text(&input)) {
        int count = 0;
        for (size_t at = 0; at < line.size && count < WORDS_MAX - 1; at += strlen(words[count++]) + 1)
            words[count] = (char *)line.data + at;
        words[count] = NULL;
        fail_if(count == 0, "an empty request");
        give(world, carry_out(world, count, words, bytes_of_buf(&input)));
    }
    buf_free(&line);
    buf_free(&input);
    world_close(world);
}

/* The self-test: a client asks for a command's help and disconnects. */
static void test_answers(void **state) {
    (void)state;
    static const char asked[] = "\0\0\0\x15"
                                "comity\0search\0--help\0"
                                "\0\0\0";
    char answer[4096] = "";
    int fds[2];
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, fds), 0);
    assert_int_equal(write(fds[0], asked, sizeof asked), sizeof asked);
    assert_int_equal(shutdown(fds[0], SHUT_WR), 0);
    serve(fds[1]);
    ssize_t size = read(fds[0], answer, sizeof answer - 1);
    assert_true(size > 8);
    assert_int_equal(get_be32((const uint8_t *)answer), 0);
    assert_int_equal(get_be32((const uint8_t *)answer + 4) + 12, size);
    assert_non_null(strstr(answer + 8, "Usage: comity search"));
    close(fds[0]);
    close(fds[1]);
}

int main(int argc, char **argv) {
    const struct CMUnitTest tests[] = {world_test(test_answers)};
    if (argc == 1) return cmocka_run_group_tests(tests, NULL, NULL);
    serve((int)strtol(argv[1], NULL, 10));
    return 0;
}
