/* The engine's handlers of partners' statements. The seeds are the statements of the world's own history, so they never go stale:
   they are written into the first corpus folder of the command line. */
#include "node/base/dir.h"
#include "tests/world/helpers/hearing.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#define INPUTS_PER_WORLD 5000 /* statements end groups and requests, which later inputs need */

static const char *corpus;
static struct world *world;

static void seed_write(struct bytes input) {
    static unsigned count;
    char name[32];
    (void)snprintf(name, sizeof name, "seed-%u", count++);
    if (corpus && dir_write(corpus, name, input, 0600) != OK) abort();
}

static void world_end(void) { (void)world_teardown(NULL); }

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerInitialize(int *argc, char ***argv) { /* NOLINT(readability-non-const-parameter): as libFuzzer calls it */
    struct stat about;
    for (int i = *argc - 1; i > 0; i--)
        if (stat((*argv)[i], &about) == 0 && S_ISDIR(about.st_mode)) corpus = (*argv)[i];
    setenv("CMOCKA_TEST_ABORT", "1", 1);
    world = hearing_open(seed_write);
    corpus = NULL;
    return atexit(world_end);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static unsigned count;
    if (!hearing_take(world, bytes_of(data, size)) || ++count % INPUTS_PER_WORLD != 0) return 0;
    hearing_close(world);
    world = hearing_open(seed_write);
    return 0;
}
