#include "node/process/login.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

uint32_t login_of(pid_t pid, uint32_t uid) {
    char path[48], text[16] = "";
    snprintf(path, sizeof path, "/proc/%d/loginuid", (int)pid);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t size = fd >= 0 ? read(fd, text, sizeof text - 1) : -1;
    if (fd >= 0) close(fd);
    uint32_t login = size > 0 ? (uint32_t)strtoul(text, NULL, 10) : UINT32_MAX;
    return login == UINT32_MAX ? uid : login; /* UINT32_MAX means that the login uid is unset */
}
