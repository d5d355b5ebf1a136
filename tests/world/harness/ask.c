/* Runs command lines at a node, using the real commands, and captures their output. */
#define _GNU_SOURCE
#include "gossip/records/item.h"
#include "node/base/dir.h"
#include "node/base/folder.h"
#include "node/commands.h"
#include "tests/world/parts.h"

#include <getopt.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <stdio_ext.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cmocka.h>

#define WORDS_MAX  64
#define LINE_BYTES 4096
#define TURN_MS    (5 * SECOND) /* a person needs that long to go to the other node */

/* Splits at spaces, except between quotation marks '...'. */
static int words_of(char *line, char **words) {
    int count = 0;
    for (char *at = line; *at;) {
        char end = ' ';
        if (*at == ' ') {
            at++;
            continue;
        }
        if (*at == '\'') end = *at++;
        assert_true(count < WORDS_MAX - 3);
        words[count++] = at;
        at = strchrnul(at, end);
        if (*at) *at++ = '\0';
    }
    return count;
}

/* Replaces one of the three standard streams with a file in memory. */
static int stream_new(int stream, struct bytes text) {
    int fd = memfd_create("world", MFD_CLOEXEC);
    assert_true(fd >= 0 && write(fd, text.data ? text.data : (const uint8_t *)"", text.size) == (ssize_t)text.size);
    assert_true(lseek(fd, 0, SEEK_SET) == 0 && dup2(fd, stream) == stream);
    return fd;
}

static void stream_end(int fd, struct buf *out) {
    off_t size = lseek(fd, 0, SEEK_END);
    buf_clear(out);
    uint8_t *text = buf_grow(out, (size_t)size + 1);
    assert_non_null(text);
    assert_true(pread(fd, text, (size_t)size, 0) == size);
    text[size] = 0;
    close(fd);
}

void world_streams_back(struct world *world) {
    (void)fflush(stdout);
    (void)fflush(stderr);
    for (int i = 0; i < 3; i++) (void)dup2(world->streams[i], i);
}

int world_command(struct world *world, int argc, char **argv, struct bytes input) {
    (void)fflush(stdout);
    __fpurge(stdin);
    clearerr(stdin);
    int in = stream_new(STDIN_FILENO, input), out = stream_new(STDOUT_FILENO, bytes_of(NULL, 0));
    int err = stream_new(STDERR_FILENO, bytes_of(NULL, 0));
    /* As at the node's own machine, where hints need no --dir. */
    if (argc > 2 && strcmp(argv[argc - 2], "--dir") == 0) setenv("COMITY_DIR", argv[argc - 1], 1);
    optind = 0; /* resets getopt */
    world->err_fd = err;
    int code = (int)command_main(commands_all(), argc, argv);
    world_streams_back(world);
    world->err_fd = world->streams[STDERR_FILENO];
    close(in);
    stream_end(out, &world->said);
    stream_end(err, &world->blamed);
    return code;
}

/* A copy has no open root key. A world's operators keep their root keys with each copy, so that `restore` finds them there. */
static void root_keys_bring(const char *dir, const char *copy) {
    static const char *const names[] = {DIR_ROOT_KEY, DIR_ROOT_NEXT};
    char from[DIR_PATH_MAX], to[DIR_PATH_MAX];
    for (size_t i = 0; i < 2; i++)
        if (dir_path(from, dir, names[i]) == OK && dir_path(to, copy, names[i]) == OK) (void)!folder_file_copy(from, to, 0600);
}

static bool is_siblings_turn(struct world *world, size_t node, const char *command) {
    static const char *const acts[] = {"publish", "correct", "recall", "share", "tag", "constituent"};
    if (node != A || world->sibling == 0 || !world->nodes[A].engine) return false;
    for (size_t i = 0; i < countof(acts); i++)
        if (strcmp(command, acts[i]) == 0) return world->turn++ % 2 == 1;
    return false;
}

static int ask(struct world *world, size_t node, const char *format, va_list arguments) {
    char line[LINE_BYTES], folder[] = "--dir", *words[WORDS_MAX] = {NULL}, comity[] = "comity";
    int size = vsnprintf(line, sizeof line, format, arguments);
    assert_true(size > 0 && (size_t)size < sizeof line);
    words[0] = comity;
    int count = 1 + words_of(line, words + 1);
    const bool turns = is_siblings_turn(world, node, words[1]);
    if (turns) node = world->sibling;
    if (turns) world_run(world, TURN_MS);
    words[count++] = folder;
    words[count++] = world->nodes[node].dir;
    const char *copy = strcmp(words[1], "backup") == 0 && words[2][0] == '/' ? words[2] : NULL;
    const int code = world_command(world, count, words, bytes_of(NULL, 0));
    if (code == 0 && copy) root_keys_bring(world->nodes[node].dir, copy);
    if (turns) world_run(world, TURN_MS);
    return code;
}

int world_ask(struct world *world, size_t node, const char *line, ...) {
    va_list arguments;
    va_start(arguments, line);
    int code = ask(world, node, line, arguments);
    va_end(arguments);
    return code;
}

const char *world_must(struct world *world, size_t node, const char *line, ...) {
    va_list arguments;
    va_start(arguments, line);
    int code = ask(world, node, line, arguments);
    va_end(arguments);
    if (code != 0)
        fail_msg("%s: %s ended with %d: %s%s", world->nodes[node].name, line, code, world_said(world), world_blamed(world));
    return world_said(world);
}

void world_refused(struct world *world, size_t node, const char *why, const char *line, ...) {
    va_list arguments;
    va_start(arguments, line);
    int code = ask(world, node, line, arguments);
    va_end(arguments);
    if (code != 3 || (!strstr(world_said(world), why) && !strstr(world_blamed(world), why)))
        fail_msg("%s: %s ended with %d, not with 3 and '%s': %s%s", world->nodes[node].name, line, code, why, world_said(world),
                 world_blamed(world));
}

void world_user(struct world *world, unsigned number) { world->user = number; }

const char *world_said(const struct world *world) { return world->said.size > 0 ? (const char *)world->said.data : ""; }
const char *world_blamed(const struct world *world) { return world->blamed.size > 0 ? (const char *)world->blamed.data : ""; }

const char *world_file(struct world *world, const char *name, const char *text) {
    assert_int_equal(dir_write(world->dir, name, bytes_of_text(text), 0600), OK);
    (void)snprintf(world->file, sizeof world->file, "%s/%s", world->dir, name);
    return world->file;
}

void world_publish(struct world *world, size_t node, const char *value, const char *label, const char *to) {
    world_must(world, node, "publish %s --format list --tlp %s --to '%s'", world_file(world, "value.txt", value), label, to);
}

bool world_finds(struct world *world, size_t node, const char *value) {
    int code = world_ask(world, node, "search %s --json", value);
    if (code > 1 && !world_crashed(world, node)) fail_msg("search for %s ended with %d: %s", value, code, world_blamed(world));
    return code == 0;
}

const char *world_found(const struct world *world) {
    static char id[ITEM_ID_BYTES_MAX + 1];
    const char *at = strstr(world_said(world), "indicator--");
    assert_non_null(at);
    (void)snprintf(id, sizeof id, "%.47s", at);
    return id;
}

const char *world_id(struct world *world, size_t node, const char *value) {
    assert_true(world_finds(world, node, value));
    return world_found(world);
}
