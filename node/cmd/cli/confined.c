#define _GNU_SOURCE /* needed for closefrom */
#include "node/cmd/cli/confined.h"

#include "node/process/sandbox_program.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#define PIECE_BYTES           65536
#define CONFINED_SECONDS      600 /* of processor time */
#define CONFINED_MEMORY_BYTES (UINT64_C(4) << 30)

/* The limit is on top of what the command has mapped already. */
static rlim_t memory_limit(void) {
    char pages[64] = "";
    const int fd = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    const bool known = fd >= 0 && read(fd, pages, sizeof pages - 1) > 0;
    if (fd >= 0) close(fd);
    return CONFINED_MEMORY_BYTES + (known ? strtoull(pages, NULL, 10) * (rlim_t)getpagesize() : 0);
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
    const struct sandbox_program wish = {paths, sizeof paths / sizeof *paths, .network = false, .cpu_seconds = CONFINED_SECONDS};
    static bool entered; /* by this process, or by one that forked it */
    const rlim_t memory = memory_limit();
    char why[256];
    const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    if (dup2(input, 0) != 0 || dup2(output, 1) != 1 || dup2(nowhere, 2) != 2 || chdir("/") != 0) _exit(CONFINED_NO_SANDBOX);
    closefrom(3);
    if (entered) return;
    entered = true;
    if (sandbox_program_enter(&wish, why) != OK) _exit(CONFINED_NO_SANDBOX);
    /* a failure is harmless: it means that the memory limit is lower already */
    (void)setrlimit(RLIMIT_AS, &(struct rlimit){memory, memory});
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
