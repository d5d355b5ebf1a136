#include "node/cmd/access/web_address.h"

#include "node/web/web_identity.h"

#include <string.h>

void web_address_put(struct buf *out, const char *dir, const struct config *config) {
    const char *listen = config->web_listen, *port = strrchr(listen, ':');
    char host[CONFIG_TEXT_MAX];
    if (config->web_url[0]) {
        size_t size = strlen(config->web_url);
        while (config->web_url[size - 1] == '/') size--;
        buf_put_raw(out, config->web_url, size);
    } else if (!port) {
        buf_put_text(out, "https://HOST:PORT");
    } else {
        web_identity_host(host, dir, config);
        buf_put_format(out, strchr(host, ':') ? "https://[%s]%s" : "https://%s%s", host, port);
    }
}
