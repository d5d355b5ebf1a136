#define _GNU_SOURCE /* pipe2 */
#include "node/process/unpacker.h"

#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/process/proc.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define PIECE_BYTES (1 << 20)
#define LOOK_MS     2

static pid_t unpacker; /* 0: it has ended */
/* Set before there are threads, and after they have ended. */
static int orders = -1;
static bool started;

/* An order is one byte, which bears the child's two descriptors. */
struct order {
    uint8_t byte;
    struct iovec data;
    alignas(struct cmsghdr) uint8_t control[CMSG_SPACE(2 * sizeof(int))];
    struct msghdr message;
};

static struct msghdr *order_init(struct order *order) {
    *order = (struct order){.data = {&order->byte, 1}};
    order->message = (struct msghdr){
        .msg_iov = &order->data, .msg_iovlen = 1, .msg_control = order->control, .msg_controllen = sizeof order->control};
    return &order->message;
}

/* --- the unpacker --- */

void unpacker_child_limit(void) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    /* The limit also binds the converters that the child starts, and the alarm does not. */
    (void)setrlimit(RLIMIT_CPU, &(struct rlimit){UNPACKER_SECONDS, UNPACKER_SECONDS});
    alarm(UNPACKER_SECONDS);
}

static void order_obey(const int fds[static 2], void (*confine)(int, int), void (*job)(void)) {
    const pid_t pid = fork();
    if (pid == 0) {
        unpacker_child_limit();
        confine(fds[0], fds[1]);
        job();
        _exit(EXIT_SUCCESS);
    }
    close(fds[0]);
    close(fds[1]);
    /* Nobody wants the answer once the orders' socket is closed. */
    while (pid > 0 && waitpid(pid, NULL, WNOHANG) == 0)
        if (poll(&(struct pollfd){.fd = STDIN_FILENO}, 1, LOOK_MS) > 0 && kill(pid, SIGKILL) == 0) (void)waitpid(pid, NULL, 0);
}

[[noreturn]] static void unpacker_run(int fd, pid_t parent, void (*confine)(int, int), void (*job)(void)) {
    struct order order;
    int fds[2];
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent) _exit(EXIT_FAILURE);
    prctl(PR_SET_NAME, "comity-unpack");
    confine(fd, fd);
    while (recvmsg(STDIN_FILENO, order_init(&order), 0) == 1) {
        const struct cmsghdr *head = CMSG_FIRSTHDR(&order.message);
        if (!head || head->cmsg_type != SCM_RIGHTS || head->cmsg_len != CMSG_LEN(sizeof fds)) break;
        memcpy(fds, CMSG_DATA(head), sizeof fds);
        order_obey(fds, confine, job);
    }
    _exit(EXIT_SUCCESS);
}

void unpacker_start(void (*confine)(int input, int output), void (*job)(void)) {
    const pid_t self = getpid();
    int ends[2];
    started = true;
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0) return;
    unpacker = fork();
    if (unpacker == 0) unpacker_run(ends[1], self, confine, job);
    close(ends[1]);
    orders = ends[0];
}

bool unpacker_started(void) { return started; }

int unpacker_fd(void) { return unpacker > 0 ? orders : -1; }

static int status_await(void) {
    int status = 0;
    while (waitpid(unpacker, &status, 0) < 0 && errno == EINTR) continue;
    unpacker = 0;
    return status;
}

void unpacker_lost(void) {
    const int status = status_await();
    if (!WIFSIGNALED(status) || (WTERMSIG(status) != SIGKILL && WTERMSIG(status) != SIGTERM)) return;
    log_warn("the process that reads files for this one was killed, so both start again");
    _exit(PROC_EXIT_FAILED);
}

void unpacker_stop(void) {
    if (orders >= 0) close(orders);
    orders = -1;
    if (unpacker > 0) (void)status_await();
}

/* --- the side of the process that it serves --- */

static enum err order_give(const int fds[static 2]) {
    struct order order;
    struct cmsghdr *head = CMSG_FIRSTHDR(order_init(&order));
    if (!head) return ERR_IO;
    *head = (struct cmsghdr){.cmsg_len = CMSG_LEN(2 * sizeof *fds), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS};
    memcpy(CMSG_DATA(head), fds, 2 * sizeof *fds);
    return sendmsg(orders, &order.message, MSG_NOSIGNAL | MSG_DONTWAIT) == 1 ? OK : ERR_IO;
}

enum err unpacker_begin(struct unpacking *out, const struct unpacker_wish *wish, struct bytes file) {
    int in[2] = {-1, -1}, answers[2] = {-1, -1};
    const bool piped = pipe2(in, O_CLOEXEC) == 0 && pipe2(answers, O_CLOEXEC) == 0 && fcntl(in[1], F_SETFL, O_NONBLOCK) == 0 &&
                       fcntl(answers[0], F_SETFL, O_NONBLOCK) == 0;
    *out = (struct unpacking){
        in[1], answers[0], {bytes_of(wish, sizeof *wish), file}, clock_monotonic_ms() + UNPACKER_SECONDS * UINT64_C(1000)};
    /* Smaller pipes only need more steps. */
    if (piped && file.size > PIECE_BYTES) (void)fcntl(in[1], F_SETPIPE_SZ, PIECE_BYTES);
    if (piped && file.size > PIECE_BYTES) (void)fcntl(answers[0], F_SETPIPE_SZ, PIECE_BYTES);
    const enum err err = piped ? order_give((const int[]){in[0], answers[1]}) : ERR_IO;
    if (in[0] >= 0) close(in[0]);
    if (answers[1] >= 0) close(answers[1]);
    return err;
}

enum err unpacker_go_on(struct unpacking *unpacking, struct buf *answer) {
    const enum err later = clock_monotonic_ms() < unpacking->until_ms ? ERR_BUSY : ERR_TIMEOUT;
    for (struct bytes *rest = unpacking->unsent; rest < unpacking->unsent + 2; rest++) {
        const ssize_t put = rest->size > 0 ? write(unpacking->in, rest->data, rest->size) : 0;
        if (put < 0 && errno != EAGAIN && errno != EINTR) return ERR_IO;
        if (put > 0) *rest = bytes_of(rest->data + put, rest->size - (size_t)put);
        if (rest->size > 0) return later;
    }
    if (unpacking->in >= 0) close(unpacking->in);
    unpacking->in = -1;
    while (answer->size <= UNPACKER_ANSWER_BYTES_MAX) {
        if (!buf_reserve(answer, PIECE_BYTES)) return ERR_MEMORY;
        const ssize_t got = read(unpacking->out, answer->data + answer->size, PIECE_BYTES);
        if (got <= 0) return got == 0 ? OK : errno == EAGAIN || errno == EINTR ? later : ERR_IO;
        answer->size += (size_t)got;
    }
    return ERR_TOO_BIG;
}

void unpacker_end(struct unpacking *unpacking) {
    if (unpacking->in >= 0) close(unpacking->in);
    if (unpacking->out >= 0) close(unpacking->out);
    unpacking->in = unpacking->out = -1;
}

enum err unpacker_ask(const struct unpacker_wish *wish, struct bytes file, struct buf *answer) {
    struct unpacking unpacking;
    enum err err = unpacker_begin(&unpacking, wish, file);
    if (err == OK)
        while ((err = unpacker_go_on(&unpacking, answer)) == ERR_BUSY)
            (void)poll(unpacking.in >= 0 ? &(struct pollfd){unpacking.in, POLLOUT, 0} : &(struct pollfd){unpacking.out, POLLIN, 0},
                       1, 1000);
    unpacker_end(&unpacking);
    return err;
}
