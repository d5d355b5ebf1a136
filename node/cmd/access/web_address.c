#include "node/cmd/access/web_address.h"

#include <string.h>
#include <unistd.h>

void web_address_put(struct buf *out, const struct config *config) {
    const char *listen = config->web_listen, *port = strrchr(listen, ':');
    char host[256] = "";
    if (config->web_url[0]) {
        size_t size = strlen(config->web_url);
        while (config->web_url[size - 1] == '/') size--;
        buf_put_raw(out, config->web_url, size);
    } else if (!port) {
        buf_put_text(out, "https://HOST:PORT");
    } else if (strncmp(listen, "0.0.0.0:", 8) == 0 || strncmp(listen, "[::]:", 5) == 0 || strncmp(listen, "*:", 2) == 0) {
        /* The web process listens on all addresses, so use the machine's host name in the URL: the TLS certificate that the node
           makes is for that name. */
        buf_put_format(out, "https://%s%s", gethostname(host, sizeof host - 1) == 0 ? host : "HOST", port);
    } else {
        buf_put_format(out, "https://%s", listen);
    }
}
