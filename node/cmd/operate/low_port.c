#include "node/cmd/operate/low_port.h"

#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define PORT_OF_ANYBODY 1024

static bool forbidden(unsigned port) {
    const struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons((uint16_t)port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0) return false;
    const bool refused = bind(fd, (const struct sockaddr *)&address, sizeof address) != 0 && errno == EACCES;
    close(fd);
    return refused;
}

/* In the kernel's table, a listener has no remote address. */
static bool listed(const char *table, unsigned port) {
    char line[256], wanted[32];
    bool found = false;
    FILE *file = fopen(table, "re");
    if (!file) return false;
    (void)snprintf(wanted, sizeof wanted, ":%04X 00000000", port);
    while (!found && fgets(line, sizeof line, file)) found = strstr(line, wanted) && strstr(line, ":0000 0A ");
    (void)fclose(file);
    return found;
}

const char *low_port_setting(const struct config *config, unsigned *port) {
    const char *const settings[][2] = {{"listen", config->listen},           {"web.listen", config->web_listen},
                                       {"web.guests", config->web_guests},   {"web.metrics", config->web_metrics},
                                       {"live.listen", config->live_listen}, {"live.pub", config->live_pub}};
    for (size_t i = 0; i < countof(settings); i++) {
        const char *colon = strrchr(settings[i][1], ':');
        *port = colon ? (unsigned)strtoul(colon + 1, NULL, 10) : 0;
        if (*port == 0 || *port >= PORT_OF_ANYBODY || !forbidden(*port)) continue;
        if (!listed("/proc/net/tcp", *port) && !listed("/proc/net/tcp6", *port)) return settings[i][0];
    }
    return NULL;
}
