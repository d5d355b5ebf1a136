#define _GNU_SOURCE /* closefrom, execvpe */
#include "node/process/confined.h"

#include "node/process/sandbox_program.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#define PIECE_BYTES           65536
#define CONFINED_SECONDS      600 /* of processor time */
#define CONFINED_MEMORY_BYTES (UINT64_C(4) << 30)

static rlim_t mapped; /* when the sandbox was entered; a limit is on top of that */

static rlim_t memory_mapped(void) {
    char pages[64] = "";
    const int fd = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    const bool known = fd >= 0 && read(fd, pages, sizeof pages - 1) > 0;
    if (fd >= 0) close(fd);
    return known ? strtoull(pages, NULL, 10) * (rlim_t)getpagesize() : 0;
}

/* A failure is harmless: it means that the limit is lower already. */
void confined_memory_limit(uint64_t bytes) { (void)setrlimit(RLIMIT_AS, &(struct rlimit){mapped + bytes, mapped + bytes}); }

void confined_run(const char *const *arguments) {
    char search[4096], locale[] = "LC_ALL=C.UTF-8", *const environment[] = {search, locale, NULL};
    snprintf(search, sizeof search, "PATH=%s", getenv("PATH") ? getenv("PATH") : "/usr/bin:/bin");
    execvpe(arguments[0], (char *const *)(uintptr_t)arguments, environment);
    _exit(CONFINED_NOT_INSTALLED);
}

void confined_write(struct bytes text) {
    for (ssize_t put; text.size > 0; text = bytes_of(text.data + put, text.size - (size_t)put))
        if ((put = write(STDOUT_FILENO, text.data, text.size)) <= 0) _exit(EXIT_FAILURE);
}

void confined_enter(int input, int output) {
    static const struct landlock_path paths[] = {
        {"/usr", LANDLOCK_READ | LANDLOCK_RUN, true},
        {"/bin", LANDLOCK_READ | LANDLOCK_RUN, true},
        {"/lib", LANDLOCK_READ | LANDLOCK_RUN, true},
        {"/lib64", LANDLOCK_READ | LANDLOCK_RUN, true},
        {"/etc/ld.so.cache", LANDLOCK_READ, true},
        {"/etc/fonts", LANDLOCK_READ, true},
        {"/dev/null", LANDLOCK_READ | LANDLOCK_WRITE, false},
    };
    const struct sandbox_program wish = {paths, countof(paths), .network = false, .cpu_seconds = CONFINED_SECONDS};
    static bool entered; /* by this process, or by one that forked it */
    char why[256];
    if (!entered) mapped = memory_mapped();
    const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    if (dup2(input, 0) != 0 || dup2(output, 1) != 1 || dup2(nowhere, 2) != 2 || chdir("/") != 0) _exit(CONFINED_NO_SANDBOX);
    closefrom(3);
    if (entered) return;
    entered = true;
    if (sandbox_program_enter(&wish, why) != OK) _exit(CONFINED_NO_SANDBOX);
    confined_memory_limit(CONFINED_MEMORY_BYTES);
}

enum err confined_read(struct buf *out, int fd, size_t bytes_max) {
    while (out->size <= bytes_max) {
        if (!buf_reserve(out, PIECE_BYTES)) return ERR_MEMORY;
        ssize_t got = read(fd, out->data + out->size, PIECE_BYTES);
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) return got < 0 ? ERR_IO : OK;
        out->size += (size_t)got;
    }
    return ERR_TOO_BIG;
}
