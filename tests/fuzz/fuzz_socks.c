/* What a SOCKS5 proxy answers, to a client with a login and to one without. */
#include "node/net/socks.h"

#include <assert.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static const struct proxy_login logins[] = {{"", ""}, {"user", "password"}};
    for (size_t i = 0; i < countof(logins); i++) {
        struct socks socks;
        if (socks_begin(&socks, "tcp://node.example:7447", &logins[i]) != OK) return 0;
        for (size_t at = 0; at < size && socks.step < SOCKS_OPEN; at++) socks_hear(&socks, data[at]);
        /* No handshake is longer than two short answers and a reply with the longest name. */
        assert(size < 2 + 2 + 262 || socks.step >= SOCKS_OPEN);
    }
    return 0;
}
