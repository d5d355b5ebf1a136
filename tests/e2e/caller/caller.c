#include "tests/e2e/caller/caller.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* Rows: "sl local_address rem_address st queues timer retransmits uid timeout inode ...", ports in hexadecimal behind ':'. */
static unsigned long inode_find(const char *table, unsigned local_port, unsigned remote_port) {
    char line[512];
    unsigned long inode = 0;
    FILE *file = fopen(table, "r");
    if (file == NULL) return 0;
    while (inode == 0 && fgets(line, sizeof line, file) != NULL) {
        unsigned local, remote;
        unsigned long found;
        if (sscanf(line, " %*d: %*[0-9A-F]:%x %*[0-9A-F]:%x %*x %*x:%*x %*x:%*x %*x %*d %*d %lu", &local, &remote, &found) != 3)
            continue;
        if (local == local_port && remote == remote_port) inode = found;
    }
    fclose(file);
    return inode;
}

/* Where the kernel has no sock_diag. Reading its tables takes milliseconds. */
static unsigned long listed_inode(unsigned local_port, unsigned remote_port) {
    unsigned long inode = inode_find("/proc/self/net/tcp", local_port, remote_port);
    return inode != 0 ? inode : inode_find("/proc/self/net/tcp6", local_port, remote_port);
}

/* Asks for the one socket with these two ends (sock_diag(7)). An IPv6 socket that speaks IPv4 is found, too. */
unsigned long caller_inode(int fd) {
    struct sockaddr_in theirs = {0}, ours = {0};
    socklen_t theirs_size = sizeof theirs, ours_size = sizeof ours;
    if (getpeername(fd, (struct sockaddr *)&theirs, &theirs_size) != 0) return 0;
    if (getsockname(fd, (struct sockaddr *)&ours, &ours_size) != 0) return 0;
    const struct inet_diag_sockid ends = {.idiag_sport = theirs.sin_port,
                                          .idiag_dport = ours.sin_port,
                                          .idiag_src = {theirs.sin_addr.s_addr},
                                          .idiag_dst = {ours.sin_addr.s_addr},
                                          .idiag_cookie = {INET_DIAG_NOCOOKIE, INET_DIAG_NOCOOKIE}};
    struct {
        struct nlmsghdr header;
        struct inet_diag_req_v2 body;
    } question = {{.nlmsg_len = sizeof question, .nlmsg_type = SOCK_DIAG_BY_FAMILY, .nlmsg_flags = NLM_F_REQUEST},
                  {.sdiag_family = AF_INET, .sdiag_protocol = IPPROTO_TCP, .idiag_states = ~0u, .id = ends}};
    struct {
        struct nlmsghdr header;
        struct inet_diag_msg body;
    } answer;
    int kernel = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    bool found = kernel >= 0 && send(kernel, &question, sizeof question, 0) > 0 &&
                 recv(kernel, &answer, sizeof answer, 0) == sizeof answer && answer.header.nlmsg_type == SOCK_DIAG_BY_FAMILY;
    if (kernel >= 0) close(kernel);
    return found ? answer.body.idiag_inode : listed_inode(ntohs(theirs.sin_port), ntohs(ours.sin_port));
}

bool caller_is(unsigned long inode, long pid) {
    char path[64], wanted[64], target[64];
    bool found = false;
    snprintf(path, sizeof path, "/proc/%ld/fd", pid);
    snprintf(wanted, sizeof wanted, "socket:[%lu]", inode);
    DIR *folder = opendir(path);
    if (folder == NULL) return false;
    for (struct dirent *row; !found && (row = readdir(folder)) != NULL;) {
        ssize_t size = readlinkat(dirfd(folder), row->d_name, target, sizeof target - 1);
        if (size <= 0) continue;
        target[size] = 0;
        found = strcmp(target, wanted) == 0;
    }
    closedir(folder);
    return found;
}
