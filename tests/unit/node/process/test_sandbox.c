/* The sandbox: each role tries in a process of its own what it may not, and what it must be able to do. */
#define _GNU_SOURCE
#include "node/process/sandbox.h"
#include "node/base/dir.h"
#include "node/base/folder.h"
#include "node/process/program_mark.h"
#include "node/process/scribe.h"
#include "node/process/sandbox_program.h"
#include "node/formats/text/latin.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#define EXIT_DONE    0  /* the thing could be done */
#define EXIT_REFUSED 40 /* it was refused with an error */
#define KILLED       -1

static char dir[64];

typedef bool try_function(void);

static char path_buffer[128];
static const char *inside(const char *name) {
    snprintf(path_buffer, sizeof path_buffer, "%s/%s", dir, name);
    return path_buffer;
}

/* What becomes of the attempt when the role makes it. */
static int outcome(enum role role, try_function *attempt) {
    fflush(NULL);
    pid_t pid = fork();
    if (pid == 0) {
        char why[256];
        if (sandbox_enter(role, dir, why) != OK) _exit(99);
        _exit(attempt() ? EXIT_DONE : EXIT_REFUSED);
    }
    int status;
    waitpid(pid, &status, 0);
    if (WIFSIGNALED(status) && WTERMSIG(status) == SIGSYS) return KILLED;
    return WIFEXITED(status) ? WEXITSTATUS(status) : 98;
}

static bool try_socket_tcp(void) { return socket(AF_INET, SOCK_STREAM, 0) >= 0; }
static bool try_socket_tcp6(void) { return socket(AF_INET6, SOCK_STREAM, 0) >= 0; }
static bool try_socket_unix(void) { return socket(AF_UNIX, SOCK_STREAM, 0) >= 0; }
static bool try_socket_packet(void) { return socket(AF_PACKET, SOCK_RAW, 0) >= 0; }
static bool try_socket_netlink(void) { return socket(AF_NETLINK, SOCK_RAW, 0) >= 0; }

static int made_before = -1; /* a TCP socket from before the sandbox */

static bool try_connect(void) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(1), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    return connect(made_before, (const struct sockaddr *)&address, sizeof address) == 0 || errno == ECONNREFUSED;
}

static bool try_bind(void) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    return bind(made_before, (const struct sockaddr *)&address, sizeof address) == 0;
}

static bool try_read_outside(void) { return open("/etc/passwd", O_RDONLY) >= 0; }
static bool try_read_outside_raw(void) { return syscall(SYS_openat2, AT_FDCWD, "/etc/passwd", NULL, 0) >= 0; }
static bool try_write_outside(void) { return open("/tmp/comity_sandbox_outside", O_WRONLY | O_CREAT, 0600) >= 0; }
static bool try_list_outside(void) { return open("/", O_RDONLY | O_DIRECTORY) >= 0; }
static bool try_mkdir_outside(void) { return mkdir("/tmp/comity_sandbox_outside_dir", 0700) == 0; }
static bool try_rename_outside(void) { return rename(inside("kept"), "/tmp/comity_sandbox_moved") == 0; }
static bool try_read_inside(void) { return open(inside("kept"), O_RDONLY) >= 0; }

static bool try_write_kept(void) { return open(inside("kept"), O_WRONLY) >= 0; }
static bool try_empty_kept(void) { return open(inside("kept"), O_RDONLY | O_TRUNC) >= 0; }
static bool try_truncate_kept(void) { return truncate(inside("kept"), 0) == 0; }
static bool try_chmod_kept(void) { return chmod(inside("kept"), 0644) == 0 || fchmod(open(inside("kept"), O_RDONLY), 0644) == 0; }
static bool try_remove_kept(void) { return unlink(inside("kept")) == 0; }
static bool try_write_hooks(void) { return open(inside(DIR_HOOKS), O_WRONLY | O_CREAT, 0600) >= 0; }

static bool try_through_store(void) {
    const int at = open(dir, O_RDONLY | O_DIRECTORY);
    if (linkat(at, "kept", at, "store/alias", 0) == 0 || renameat(at, "kept", at, "store/alias") == 0) return true;
    return openat(at, "store/made", O_WRONLY | O_CREAT, 0600) < 0 || renameat(at, "store/made", at, DIR_HOOKS) == 0;
}

static bool try_exec(void) {
    char *arguments[] = {NULL};
    execve("/bin/true", arguments, arguments);
    return false;
}

static bool try_fork(void) { return fork() >= 0; }
static bool try_vfork_raw(void) { return syscall(SYS_fork) >= 0; }
static bool try_ptrace(void) { return ptrace(PTRACE_ATTACH, getppid(), NULL, NULL) == 0; }
static bool try_kill_parent(void) { return kill(getppid(), 0) == 0; }
static bool try_executable_memory(void) {
    return mmap(NULL, 4096, PROT_READ | PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) != MAP_FAILED;
}
static bool try_bpf(void) { return syscall(SYS_bpf, 0, NULL, 0) >= 0; }
static bool try_setuid(void) { return setuid(65534) == 0; }
static bool try_mount(void) { return syscall(SYS_mount, "none", "/mnt", "tmpfs", 0, NULL) == 0; }
static bool try_keyctl(void) { return syscall(SYS_keyctl, 0, 0, 0, 0, 0) >= 0; }
static bool try_io_uring(void) { return syscall(SYS_io_uring_setup, 1, NULL) >= 0; }

static void *thread_main(void *argument) {
    *(int *)argument = 1;
    return NULL;
}

static bool try_everyday(void) {
    uint8_t random[16];
    int ran = 0;
    pthread_t thread;
    if (pthread_create(&thread, NULL, thread_main, &ran) != 0 || pthread_join(thread, NULL) != 0 || ran != 1) return false;
    randombytes_buf(random, sizeof random);
    void *guarded = sodium_malloc(32);
    if (guarded == NULL) return false;
    sodium_free(guarded);
    int event = eventfd(0, EFD_CLOEXEC), poll_fd = epoll_create1(0);
    if (event < 0 || poll_fd < 0) return false;
    void *large = malloc(64 * 1024 * 1024);
    if (large == NULL) return false;
    memset(large, 1, 64 * 1024 * 1024);
    free(large);
    return getrandom(random, sizeof random, 0) == (ssize_t)sizeof random && write(STDERR_FILENO, "", 0) == 0;
}

static bool try_store(void) {
    if (mkdir(inside("store/sub"), 0700) != 0) return false;
    int fd = open(inside("store/sub/file"), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0 || flock(fd, LOCK_EX) != 0 || ftruncate(fd, 8192) != 0 || posix_fallocate(fd, 0, 8192) != 0) return false;
    if (pwrite(fd, "x", 1, 0) != 1 || fsync(fd) != 0 || fdatasync(fd) != 0 || posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED) != 0)
        return false;
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    if (sync_file_range(fd, 0, 4096, SYNC_FILE_RANGE_WRITE) != 0 || fcntl(fd, F_SETLK, &lock) != 0 || close(fd) != 0) return false;
    char old_name[128];
    snprintf(old_name, sizeof old_name, "%s", inside("store/sub/file"));
    if (rename(old_name, inside("store/sub/renamed")) != 0) return false;
    snprintf(old_name, sizeof old_name, "%s", inside("store/sub/renamed"));
    if (link(old_name, inside("store/linked")) != 0) return false; /* across folders */
    struct stat facts;
    if (stat(inside("store/linked"), &facts) != 0 || unlink(inside("store/linked")) != 0 ||
        unlink(inside("store/sub/renamed")) != 0)
        return false;
    int folder = open(inside("store/sub"), O_RDONLY | O_DIRECTORY);
    return folder >= 0 && fsync(folder) == 0 && rmdir(inside("store/sub")) == 0;
}

static bool try_network(void) {
    int fd = socket(AF_INET, SOCK_STREAM, 0), one = 1;
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one) != 0) return false;
    if (bind(fd, (const struct sockaddr *)&address, size) != 0 || listen(fd, 1) != 0) return false;
    if (getsockname(fd, (struct sockaddr *)&address, &size) != 0) return false;
    int other = socket(AF_INET, SOCK_STREAM, 0);
    if (connect(other, (const struct sockaddr *)&address, size) != 0) return false;
    return accept4(fd, NULL, NULL, SOCK_CLOEXEC) >= 0;
}

enum wanted { DONE, DENIED, SOFT, DEATH }; /* DENIED: with an error or by the end of the process, both close the way */

static void check(enum role role, const char *what, try_function *attempt, enum wanted wanted) {
    int got = outcome(role, attempt);
    bool good = false;
    switch (wanted) {
    case DONE: good = got == EXIT_DONE; break;
    case DENIED: good = got == KILLED || got == EXIT_REFUSED; break;
    case SOFT: good = got == EXIT_REFUSED; break;
    case DEATH: good = got == KILLED; break;
    }
    if (!good) fail_msg("%s: %s: outcome %d", role_name(role), what, got);
}

/* The table of the sandbox, tried row by row. Where landlock is missing, files of the engine are not restricted: said, not failed. */
static void test_table(void **state) {
    (void)state;
    enum wanted engine_files = sandbox_landlock_abi() > 0 ? SOFT : DONE;
    if (sandbox_landlock_abi() == 0) print_message("no landlock in this kernel: the engine's files are not restricted\n");
    const struct {
        const char *what;
        try_function *attempt;
        enum wanted net, engine, key;
    } rows[] = {
        {"TCP socket", try_socket_tcp, DONE, DEATH, DEATH},
        {"TCP socket over IPv6", try_socket_tcp6, DONE, DEATH, DEATH},
        {"local socket", try_socket_unix, DEATH, DEATH, DEATH},
        {"packet socket", try_socket_packet, DEATH, DEATH, DEATH},
        {"netlink socket", try_socket_netlink, SOFT, DEATH, DEATH},
        {"connect", try_connect, DONE, DEATH, DEATH},
        {"bind", try_bind, DONE, DEATH, DEATH},
        {"read a file elsewhere", try_read_outside, SOFT, engine_files, SOFT},
        {"read with openat2", try_read_outside_raw, DEATH, DEATH, DEATH},
        {"write a file elsewhere", try_write_outside, SOFT, engine_files, SOFT},
        {"list the root", try_list_outside, SOFT, engine_files, SOFT},
        {"make a folder elsewhere", try_mkdir_outside, DENIED, engine_files, DENIED},
        {"move a file out", try_rename_outside, DENIED, engine_files, DENIED},
        {"read a file of the node", try_read_inside, SOFT, DONE, SOFT},
        {"exec", try_exec, DEATH, DEATH, DEATH},
        {"fork", try_fork, DEATH, DEATH, DEATH},
        {"fork, the old call", try_vfork_raw, DEATH, DEATH, DEATH},
        {"ptrace", try_ptrace, DEATH, DEATH, DEATH},
        {"signal the parent", try_kill_parent, DEATH, DEATH, DEATH},
        {"executable memory", try_executable_memory, DEATH, DEATH, DEATH},
        {"bpf", try_bpf, DEATH, DEATH, DEATH},
        {"setuid", try_setuid, DEATH, DEATH, DEATH},
        {"mount", try_mount, DEATH, DEATH, DEATH},
        {"keyctl", try_keyctl, DEATH, DEATH, DEATH},
        {"io_uring", try_io_uring, SOFT, SOFT, SOFT},
        {"threads, memory, random numbers", try_everyday, DONE, DONE, DONE},
        {"what a store does", try_store, DENIED, DONE, DENIED},
        {"listen and accept", try_network, DONE, DEATH, DEATH},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        check(ROLE_NET, rows[i].what, rows[i].attempt, rows[i].net);
        check(ROLE_ENGINE, rows[i].what, rows[i].attempt, rows[i].engine);
        check(ROLE_KEY, rows[i].what, rows[i].attempt, rows[i].key);
        /* A door of the same kind; the one socket that was made before is bound by now. */
        if (rows[i].attempt != try_bind) check(ROLE_LIVE, rows[i].what, rows[i].attempt, rows[i].net);
    }
}

/* It faces the Internet, and has only the listener and the connections that it was given. */
static void test_the_portal_reaches_nothing(void **state) {
    (void)state;
    check(ROLE_PORTAL, "TCP socket", try_socket_tcp, DEATH);
    check(ROLE_PORTAL, "local socket", try_socket_unix, DEATH);
    check(ROLE_PORTAL, "read a file", try_read_outside, DENIED);
    check(ROLE_PORTAL, "write a file", try_write_outside, DENIED);
    check(ROLE_PORTAL, "exec", try_exec, DEATH);
    check(ROLE_PORTAL, "fork", try_fork, DEATH);
    check(ROLE_PORTAL, "executable memory", try_executable_memory, DEATH);
}

/* Settings and keys lie in the directory itself, which the engine only reads. */
static void test_engine_keeps_out_of_settings(void **state) {
    (void)state;
    check(ROLE_ENGINE, "empty a file by opening it", try_empty_kept, DEATH);
    check(ROLE_ENGINE, "truncate a file", try_truncate_kept, SOFT);
    check(ROLE_ENGINE, "change a file's mode", try_chmod_kept, SOFT);
    if (sandbox_landlock_abi() == 0) skip();
    check(ROLE_ENGINE, "write a file", try_write_kept, SOFT);
    check(ROLE_ENGINE, "remove a file", try_remove_kept, SOFT);
    check(ROLE_ENGINE, "name a program", try_write_hooks, SOFT);
    check(ROLE_ENGINE, "go by way of the store", try_through_store, SOFT);
}

static bool scribe_obeys(void) {
    static const struct scribe_file files[] = {{"card", 0644}, {"store/*.old", SCRIBE_REMOVES_ONLY}, {0}};
    const struct bytes text = bytes_of_text("text");
    struct stat facts;
    char why[256];
    if (scribe_start(dir, files) != OK || sandbox_enter(ROLE_ENGINE, dir, why) != OK) return false;
    bool good = dir_create(dir, "card", text, 0666) == OK && dir_create(dir, "card", text, 0644) == ERR_EXISTS;
    good = good && dir_write(dir, "card", bytes_of_text("longer"), 0666) == OK && stat(inside("card"), &facts) == 0;
    good = good && facts.st_size == 6 && (facts.st_mode & 0777) == 0644 && dir_remove(dir, "card") == OK;
    good = good && dir_write(dir, DIR_HOOKS, text, 0600) == ERR_DENIED && dir_remove(dir, "kept") == ERR_DENIED;
    good = good && dir_write(dir, "store/a.old", text, 0600) == ERR_DENIED && dir_remove(dir, "store/a.old") == ERR_NOT_FOUND;
    good = good && dir_remove(dir, "store/../a.old") == ERR_DENIED;
    scribe_stop();
    return good;
}

static void test_scribe(void **state) {
    int status = -1;
    (void)state;
    fflush(NULL);
    const pid_t pid = fork();
    if (pid == 0) _exit(!scribe_obeys());
    assert_int_equal(waitpid(pid, &status, 0), pid);
    assert_int_equal(status, 0);
}

/* The process of single sign-on dials out and reads what it was given. It cannot reach the control socket. */
static void test_sso(void **state) {
    (void)state;
    check(ROLE_SSO, "TCP socket", try_socket_tcp, DONE);
    check(ROLE_SSO, "local socket", try_socket_unix, DENIED);
    check(ROLE_SSO, "read a file elsewhere", try_read_outside, sandbox_landlock_abi() > 0 ? DENIED : DONE);
    check(ROLE_SSO, "write a file", try_write_outside, DEATH);
    check(ROLE_SSO, "exec", try_exec, DEATH);
    check(ROLE_SSO, "fork", try_fork, DEATH);
    check(ROLE_SSO, "executable memory", try_executable_memory, DEATH);
    /* The child that downloads a list is confined alike. */
    check(ROLE_FETCH, "local socket", try_socket_unix, DENIED);
    check(ROLE_FETCH, "write a file", try_write_outside, DEATH);
}

static bool try_everything_written(void) {
    int fd = open(inside("hooked"), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    return fd >= 0 && write(fd, "x", 1) == 1 && fchmod(fd, 0644) == 0 && fsync(fd) == 0 && unlink(inside("hooked")) == 0;
}

/* The hook process writes into its folders, and neither starts programs nor talks to anybody: its launcher does, which is none of it. */
static void test_hook(void **state) {
    (void)state;
    enum wanted elsewhere = sandbox_landlock_abi() > 0 ? SOFT : DONE;
    check(ROLE_HOOK, "write into its folder", try_everything_written, DONE);
    check(ROLE_HOOK, "read in its folder", try_read_inside, DONE);
    check(ROLE_HOOK, "read a file elsewhere", try_read_outside, elsewhere);
    check(ROLE_HOOK, "write a file elsewhere", try_write_outside, elsewhere);
    check(ROLE_HOOK, "threads, memory, random numbers", try_everyday, DONE);
    check(ROLE_HOOK, "exec", try_exec, DEATH);
    check(ROLE_HOOK, "fork", try_fork, DEATH);
    check(ROLE_HOOK, "fork, the old call", try_vfork_raw, DEATH);
    check(ROLE_HOOK, "TCP socket", try_socket_tcp, DEATH);
    check(ROLE_HOOK, "local socket", try_socket_unix, DEATH);
    check(ROLE_HOOK, "connect", try_connect, DEATH);
    check(ROLE_HOOK, "ptrace", try_ptrace, DEATH);
    check(ROLE_HOOK, "signal the parent", try_kill_parent, DEATH);
    check(ROLE_HOOK, "executable memory", try_executable_memory, DEATH);
    check(ROLE_HOOK, "mount", try_mount, DEATH);
}

/* What becomes of the attempt when a program of the operator's makes it. */
static int program_outcome(bool network, try_function *attempt) {
    const struct landlock_path paths[] = {{dir, LANDLOCK_READ | LANDLOCK_WRITE, false},
                                          {"/usr", LANDLOCK_READ, true},
                                          {"/lib", LANDLOCK_READ, true},
                                          {"/lib64", LANDLOCK_READ, true},
                                          {"/bin/true", LANDLOCK_RUN, false},
                                          {"/lib64/ld-linux-x86-64.so.2", LANDLOCK_RUN, true}};
    fflush(NULL);
    pid_t pid = fork();
    if (pid == 0) {
        char why[256];
        struct sandbox_program wish = {
            .paths = paths, .count = sizeof paths / sizeof *paths, .network = network, .cpu_seconds = 10};
        if (sandbox_program_enter(&wish, why) != OK) _exit(99);
        _exit(attempt() ? EXIT_DONE : EXIT_REFUSED);
    }
    int status;
    waitpid(pid, &status, 0);
    return WIFEXITED(status) ? WEXITSTATUS(status) : KILLED;
}

static bool try_exec_other(void) {
    char *arguments[] = {NULL};
    execve("/bin/false", arguments, arguments);
    return errno != EACCES;
}
static bool try_new_space(void) { return syscall(SYS_unshare, 0x10000000) == 0; } /* CLONE_NEWUSER */
static bool try_leave_group(void) { return setsid() >= 0; }

/* A program of the operator's: its own folder and programs, the internet with leave only, and nothing of the kernel's inside. */
static void test_program(void **state) {
    (void)state;
    int elsewhere = sandbox_landlock_abi() > 0 ? EXIT_REFUSED : EXIT_DONE;
    assert_int_equal(program_outcome(false, try_read_inside), EXIT_DONE);
    assert_int_equal(program_outcome(false, try_everything_written), EXIT_DONE);
    assert_int_equal(program_outcome(false, try_exec), EXIT_DONE); /* /bin/true ends with 0 */
    assert_int_equal(program_outcome(false, try_exec_other), elsewhere == EXIT_DONE ? 1 : EXIT_REFUSED);
    assert_int_equal(program_outcome(false, try_fork), EXIT_DONE);
    assert_int_equal(program_outcome(false, try_write_outside), elsewhere);
    assert_int_equal(program_outcome(false, try_socket_netlink), EXIT_DONE);
    assert_int_equal(program_outcome(false, try_socket_tcp), EXIT_REFUSED);
    assert_int_equal(program_outcome(false, try_socket_unix), EXIT_REFUSED);
    assert_int_equal(program_outcome(true, try_socket_tcp), EXIT_DONE);
    assert_int_equal(program_outcome(true, try_connect), EXIT_DONE);
    assert_int_equal(program_outcome(true, try_socket_packet), EXIT_REFUSED);
    assert_int_equal(program_outcome(true, try_new_space), EXIT_REFUSED);
    assert_int_equal(program_outcome(true, try_leave_group), EXIT_REFUSED);
    assert_int_equal(program_outcome(true, try_ptrace), EXIT_REFUSED);
    assert_int_equal(program_outcome(true, try_bpf), EXIT_REFUSED);
    assert_int_equal(program_outcome(true, try_mount), EXIT_REFUSED);
    assert_int_equal(program_outcome(true, try_keyctl), EXIT_REFUSED);
    assert_int_equal(program_outcome(true, try_io_uring), EXIT_REFUSED);
}

/* The name helper reads files and asks servers, writes nothing and starts nothing. */
static void test_resolve(void **state) {
    (void)state;
    check(ROLE_RESOLVE, "read a file", try_read_outside, DONE);
    check(ROLE_RESOLVE, "TCP socket", try_socket_tcp, DONE);
    if (sandbox_landlock_abi() > 0) check(ROLE_RESOLVE, "write a file", try_write_outside, SOFT);
    check(ROLE_RESOLVE, "exec", try_exec, DEATH);
    check(ROLE_RESOLVE, "ptrace", try_ptrace, DEATH);
}

/* An engine whose folder does not exist does not start. */
static void test_no_folder(void **state) {
    (void)state;
    if (sandbox_landlock_abi() == 0) return;
    pid_t pid = fork();
    if (pid == 0) {
        char why[256] = "";
        _exit(sandbox_enter(ROLE_ENGINE, "/nonexistent/comity", why) == ERR_IO && strstr(why, "/nonexistent") != NULL ? 0 : 1);
    }
    int status;
    waitpid(pid, &status, 0);
    assert_int_equal(status, 0);
}

/* A marked process stays marked: in a child of a child whose parent is gone, in a session of its own, and against its own will. */
static void test_mark(void **state) {
    (void)state;
    int ready[2], over[2];
    pid_t last = 0;
    assert_false(program_marked(getpid()));
    assert_false(program_marked(0));
    assert_int_equal(pipe(ready) | pipe(over), 0);
    pid_t pid = fork();
    if (pid == 0) {
        static const struct sandbox_program wish = {.network = true};
        const struct rlimit free = {RLIM_INFINITY, RLIM_INFINITY}, less = {1, 1};
        char why[256];
        close(over[1]);
        if (!program_mark_set() || fork() != 0) _exit(0);
        setsid();
        if (fork() != 0) _exit(0);
        bool confined = sandbox_program_enter(&wish, why) == OK;
        bool kept = setrlimit(PROGRAM_MARK_RESOURCE, &free) != 0 && setrlimit(PROGRAM_MARK_RESOURCE, &less) != 0 &&
                    syscall(SYS_setrlimit, PROGRAM_MARK_RESOURCE | 1ull << 32, &less) != 0;
        last = confined && kept ? getpid() : -1;
        ssize_t size = write(ready[1], &last, sizeof last);
        _exit(size < 0 || read(over[0], &last, 1) < 0);
    }
    assert_int_equal(waitpid(pid, NULL, 0), pid);
    assert_int_equal(read(ready[0], &last, sizeof last), sizeof last);
    assert_true(last > 0);
    assert_true(program_marked(last));
    assert_true(program_marked(pid)); /* it ended: nobody knows any more what it was */
    for (int i = 0; i < 2; i++) close(ready[i]), close(over[i]);
}

static bool try_names(void) { return strcmp(latin_of(0x416).text, "zh") == 0 && strcmp(latin_of(0x738b).text, "wang") == 0; }

/* The table of letters is read when the first such letter is met, which is inside the sandbox. */
static void test_names_are_converted(void **state) {
    (void)state;
    assert_int_equal(outcome(ROLE_ENGINE, try_names), EXIT_DONE);
    assert_int_equal(outcome(ROLE_WEB, try_names), EXIT_DONE);
}

int main(void) {
    if (sodium_init() < 0) return 1;
    snprintf(dir, sizeof dir, "/tmp/test_sandbox.XXXXXX");
    if (mkdtemp(dir) == NULL) return 1;
    int kept = open(inside("kept"), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (kept < 0 || mkdir(inside(DIR_STORE), 0700) != 0) return 1;
    close(kept);
    made_before = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_names_are_converted),
                                       cmocka_unit_test(test_table),
                                       cmocka_unit_test(test_engine_keeps_out_of_settings),
                                       cmocka_unit_test(test_the_portal_reaches_nothing),
                                       cmocka_unit_test(test_scribe),
                                       cmocka_unit_test(test_hook),
                                       cmocka_unit_test(test_sso),
                                       cmocka_unit_test(test_program),
                                       cmocka_unit_test(test_mark),
                                       cmocka_unit_test(test_resolve),
                                       cmocka_unit_test(test_no_folder)};
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    return folder_remove(dir) == OK ? failed : 1;
}
