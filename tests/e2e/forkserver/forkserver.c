/* forkserver: a library that is loaded before a program (LD_PRELOAD) and stops it just before its main(): for every
   request a copy of the process is forked, which then runs the program's own main() with the arguments, environment, folder and
   standard streams of the request. So the stories start thousands of commands and pay once for the dynamic linker and the
   sanitizers.

   COMITY_FORKSERVER is the number of a SOCK_SEQPACKET socket. A request is one message: the number of arguments, then the folder,
   the arguments and the environment, each ended by a zero byte; three file descriptors are attached. Answers: the child's process
   id, then what waitpid said of its end, both int32_t of the machine. One request at a time; the end of the socket ends the
   server. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define REQUEST_BYTES_MAX (256 * 1024)
#define WORDS_MAX         8192

typedef int program_main(int argc, char **argv, char **envp);
typedef int start_main(program_main *main, int argc, char **argv, void (*init)(void), void (*fini)(void), void (*rtld_fini)(void),
                       void *stack_end);
start_main __libc_start_main;

struct request {
    char text[REQUEST_BYTES_MAX + 1];
    char *words[WORDS_MAX]; /* the arguments, NULL, the environment, NULL */
    int argc;
    const char *folder;
    int streams[3];
};

static program_main *program;
static struct request request;

/* False if the other end is closed, or the request is malformed. */
static bool request_read(int socket) {
    union {
        struct cmsghdr header;
        char space[CMSG_SPACE(sizeof request.streams)];
    } control;
    struct iovec piece = {request.text, REQUEST_BYTES_MAX};
    struct msghdr message = {.msg_iov = &piece, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
    ssize_t size;
    do {
        size = recvmsg(socket, &message, 0);
    } while (size < 0 && errno == EINTR);
    const struct cmsghdr *streams = CMSG_FIRSTHDR(&message);
    if (size <= (ssize_t)sizeof(int32_t) || !streams || streams->cmsg_len != CMSG_LEN(sizeof request.streams)) return false;
    memcpy(request.streams, CMSG_DATA(streams), sizeof request.streams);
    int32_t argc;
    memcpy(&argc, request.text, sizeof argc);
    request.text[size] = 0;
    request.argc = argc;
    request.folder = request.text + sizeof argc;
    size_t count = 0;
    for (char *at = request.text + sizeof argc; at < request.text + size && count + 2 < WORDS_MAX; at += strlen(at) + 1) {
        if (at == request.folder) continue;
        request.words[count++] = at;
        if (count == (size_t)argc) request.words[count++] = NULL;
    }
    request.words[count] = NULL;
    return count > (size_t)argc;
}

static int child_run(int socket) {
    close(socket);
    for (int i = 0; i < 3; i++)
        if (dup2(request.streams[i], i) < 0) _exit(126);
    for (int i = 0; i < 3; i++) close(request.streams[i]);
    if (chdir(request.folder) != 0) _exit(126);
    environ = request.words + request.argc + 1;
    return program(request.argc, request.words, environ);
}

static int serve(int argc, char **argv, char **envp) {
    const char *number = getenv("COMITY_FORKSERVER");
    if (!number) return program(argc, argv, envp);
    int socket = (int)strtol(number, NULL, 10);
    while (request_read(socket)) {
        int32_t child = fork(), status = 0;
        if (child == 0) return child_run(socket);
        for (int i = 0; i < 3; i++) close(request.streams[i]);
        if (child < 0 || send(socket, &child, sizeof child, MSG_NOSIGNAL) < 0) break;
        while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
        if (send(socket, &status, sizeof status, MSG_NOSIGNAL) < 0) break;
    }
    _exit(0);
}

/* The program's first call: the C library sets itself up and calls main. */
int __libc_start_main(program_main *main, int argc, char **argv, void (*init)(void), void (*fini)(void), void (*rtld_fini)(void),
                      void *stack_end) {
    start_main *real;
    void *found = dlsym(RTLD_NEXT, "__libc_start_main");
    memcpy(&real, &found, sizeof real);
    program = main;
    return real(serve, argc, argv, init, fini, rtld_fini, stack_end);
}
