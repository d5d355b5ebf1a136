/* replay: runs every fuzz target on its inputs in tests/fuzz/corpus/TARGET/, without libFuzzer. The inputs are seeds, and findings
   that were fixed. make compiles each target's entry point under the target's name, and lists the names in TARGETS. */
#include "node/base/dir.h"

#include <glob.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define INPUT_BYTES_MAX (1024 * 1024)

#define X(name)                                                                                                                    \
    int name(const uint8_t *data, size_t size);                                                                                    \
    int name##_start(int *argc, char ***argv) __attribute__((weak));
TARGETS
#undef X

static const struct target {
    const char *name;
    int (*run)(const uint8_t *data, size_t size);
    int (*start)(int *argc, char ***argv); /* null: the target needs no preparation */
} targets[] = {
#define X(name) {#name, name, name##_start},
    TARGETS
#undef X
};

/* The input gets a block of exactly its size, so that the sanitizer sees a read past its end. */
static void input_replay(const struct target *target, const char *path) {
    struct buf file = {0};
    printf("# %s\n", path);
    fflush(stdout);
    if (dir_read_path(&file, path, INPUT_BYTES_MAX) != OK || file.size == 0) abort();
    uint8_t *exact = malloc(file.size);
    if (!exact) abort();
    target->run(memcpy(exact, file.data, file.size), file.size);
    free(exact);
    buf_free(&file);
}

int main(void) {
    const size_t count = countof(targets);
    if (sodium_init() < 0) return 1;
    printf("1..%zu\n", count);
    for (size_t i = 0; i < count; i++) {
        char pattern[128];
        glob_t found = {0};
        snprintf(pattern, sizeof pattern, "tests/fuzz/corpus/%s/*", targets[i].name);
        if (targets[i].start && targets[i].start(NULL, NULL) != 0) return 1;
        targets[i].run((const uint8_t *)"", 0);
        if (glob(pattern, 0, NULL, &found) == 0)
            for (size_t k = 0; k < found.gl_pathc; k++) input_replay(&targets[i], found.gl_pathv[k]);
        printf("ok %zu - %s: %zu inputs\n", i + 1, targets[i].name, found.gl_pathc);
        globfree(&found);
    }
    return 0;
}
