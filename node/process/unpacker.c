#define _GNU_SOURCE /* pipe2 */
#include "node/process/unpacker.h"

#include "node/base/clock.h"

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

#define PIECE_BYTES      65536
#define ANSWER_BYTES_MAX (UNPACKER_TEXT_BYTES_MAX + PIECE_BYTES)

static int orders = -1; /* set once, before there are threads */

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

static void order_obey(const int fds[static 2], void (*confine)(int, int), void (*job)(void)) {
    const pid_t pid = fork();
    if (pid == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        /* The limit also binds the converters that the child starts, and the alarm does not. */
        (void)setrlimit(RLIMIT_CPU, &(struct rlimit){UNPACKER_SECONDS, UNPACKER_SECONDS});
        alarm(UNPACKER_SECONDS);
        confine(fds[0], fds[1]);
        job();
        _exit(EXIT_SUCCESS);
    }
    close(fds[0]);
    close(fds[1]);
    while (pid > 0 && waitpid(pid, NULL, 0) < 0 && errno == EINTR) continue;
}

[[noreturn]] static void unpacker_run(int fd, pid_t web, void (*confine)(int, int), void (*job)(void)) {
    struct order order;
    int fds[2];
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != web) _exit(EXIT_FAILURE);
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
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0) return;
    if (fork() == 0) unpacker_run(ends[1], self, confine, job);
    close(ends[1]);
    orders = ends[0];
}

/* --- the web process's side --- */

static enum err order_give(const int fds[static 2]) {
    struct order order;
    struct cmsghdr *head = CMSG_FIRSTHDR(order_init(&order));
    if (!head) return ERR_IO;
    *head = (struct cmsghdr){.cmsg_len = CMSG_LEN(2 * sizeof *fds), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS};
    memcpy(CMSG_DATA(head), fds, 2 * sizeof *fds);
    return sendmsg(orders, &order.message, MSG_NOSIGNAL | MSG_DONTWAIT) == 1 ? OK : ERR_IO;
}

static enum err ready(int fd, short events, uint64_t until_ms) {
    for (uint64_t now_ms; (now_ms = clock_monotonic_ms()) < until_ms;)
        if (poll(&(struct pollfd){.fd = fd, .events = events}, 1, (int)(until_ms - now_ms)) > 0) return OK;
    return ERR_TIMEOUT;
}

static enum err all_write(int fd, struct bytes rest, uint64_t until_ms) {
    enum err err = OK;
    while (rest.size > 0 && (err = ready(fd, POLLOUT, until_ms)) == OK) {
        const ssize_t put = write(fd, rest.data, rest.size);
        if (put < 0 && errno != EAGAIN && errno != EINTR) return ERR_IO;
        if (put > 0) rest = bytes_of(rest.data + put, rest.size - (size_t)put);
    }
    return err;
}

static enum err all_read(int fd, struct buf *out, uint64_t until_ms) {
    enum err err;
    while ((err = ready(fd, POLLIN, until_ms)) == OK) {
        if (!buf_reserve(out, PIECE_BYTES)) return ERR_MEMORY;
        const ssize_t got = read(fd, out->data + out->size, PIECE_BYTES);
        if (got <= 0) return got == 0 ? OK : ERR_IO;
        out->size += (size_t)got;
        if (out->size > ANSWER_BYTES_MAX) return ERR_TOO_BIG;
    }
    return err;
}

enum err unpacker_ask(const struct unpacker_wish *wish, struct bytes file, struct buf *answer) {
    const uint64_t until_ms = clock_monotonic_ms() + UNPACKER_SECONDS * UINT64_C(1000);
    int in[2], out[2];
    if (pipe2(in, O_CLOEXEC) != 0) return ERR_IO;
    enum err err = fcntl(in[1], F_SETFL, O_NONBLOCK) == 0 && pipe2(out, O_CLOEXEC) == 0 ? OK : ERR_IO;
    const bool piped = err == OK;
    if (piped) err = order_give((const int[]){in[0], out[1]});
    close(in[0]);
    if (piped) close(out[1]);
    if (err == OK) err = all_write(in[1], bytes_of(wish, sizeof *wish), until_ms);
    if (err == OK) err = all_write(in[1], file, until_ms);
    close(in[1]);
    if (err == OK) err = all_read(out[0], answer, until_ms);
    if (piped) close(out[0]);
    return err;
}
