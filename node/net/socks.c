#include "node/net/socks.h"

#include <arpa/inet.h>
#include <assert.h>
#include <string.h>

enum { VERSION = 5, LOGIN_VERSION = 1, COMMAND_CONNECT = 1 };
enum { METHOD_NONE = 0, METHOD_LOGIN = 2 };
enum { TYPE_IPV4 = 1, TYPE_NAME = 3, TYPE_IPV6 = 4 };
enum { REPLY_SUCCESS = 0, REPLY_NOT_ALLOWED = 2, REPLY_REFUSED = 5, REPLY_EXPIRED = 6 };

static void put(struct socks *socks, const void *data, size_t size) {
    assert(size <= sizeof socks->out - socks->out_bytes);
    memcpy(socks->out + socks->out_bytes, data, size);
    socks->out_bytes += size;
}

static void put_byte(struct socks *socks, uint8_t byte) { put(socks, &byte, 1); }

static void put_text(struct socks *socks, const char *text) {
    put_byte(socks, (uint8_t)strlen(text));
    put(socks, text, strlen(text));
}

static void await(struct socks *socks, enum socks_step step, enum reach failure) {
    socks->step = step;
    socks->failure = failure;
    socks->heard_bytes = 0;
    socks->out_bytes = 0;
}

static void fail(struct socks *socks, enum reach failure) { await(socks, SOCKS_FAILED, failure); }

enum err socks_begin(struct socks *socks, const char *target, const struct proxy_login *login) {
    *socks = (struct socks){.login = *login};
    await(socks, SOCKS_METHOD, REACH_NO_PROXY);
    put_byte(socks, VERSION);
    put_byte(socks, login->user[0] ? 2 : 1);
    put_byte(socks, METHOD_NONE);
    if (login->user[0]) put_byte(socks, METHOD_LOGIN);
    return endpoint_split(bytes_of_text(target), socks->host, &socks->port);
}

static void request_put(struct socks *socks) {
    uint8_t address[16];
    await(socks, SOCKS_REPLY, REACH_PROXY_FAILED);
    put(socks, (const uint8_t[]){VERSION, COMMAND_CONNECT, 0}, 3);
    if (inet_pton(AF_INET, socks->host, address) == 1) {
        put_byte(socks, TYPE_IPV4);
        put(socks, address, 4);
    } else if (inet_pton(AF_INET6, socks->host, address) == 1) {
        put_byte(socks, TYPE_IPV6);
        put(socks, address, 16);
    } else {
        put_byte(socks, TYPE_NAME);
        put_text(socks, socks->host);
    }
    put_byte(socks, (uint8_t)(socks->port >> 8));
    put_byte(socks, (uint8_t)socks->port);
}

static void method_take(struct socks *socks, uint8_t method) {
    if (method == METHOD_NONE) {
        request_put(socks);
    } else if (method == METHOD_LOGIN && socks->login.user[0]) {
        await(socks, SOCKS_LOGIN, REACH_PROXY_LOGIN);
        put_byte(socks, LOGIN_VERSION);
        put_text(socks, socks->login.user);
        put_text(socks, socks->login.password);
    } else {
        fail(socks, REACH_PROXY_LOGIN);
    }
}

static enum reach reach_of_reply(uint8_t reply) {
    switch (reply) {
    case REPLY_NOT_ALLOWED: return REACH_PROXY_FORBIDS;
    case REPLY_REFUSED: return REACH_REFUSED;
    case REPLY_EXPIRED: return REACH_SILENT;
    default: return REACH_PROXY_FAILED;
    }
}

/* Processes the SOCKS5 proxy's reply to the connect request, which consists of: version, result code, a reserved byte, the type of
   an address, that address, a port. */
static void reply_take(struct socks *socks) {
    const uint8_t code = socks->head[1], type = socks->head[3];
    if (code != REPLY_SUCCESS) {
        fail(socks, reach_of_reply(code));
        return;
    }
    if (socks->heard_bytes < sizeof socks->head) return;
    const size_t address_bytes = type == TYPE_NAME ? 1u + socks->head[4] : type == TYPE_IPV6 ? 16 : 4;
    if (type != TYPE_IPV4 && type != TYPE_NAME && type != TYPE_IPV6)
        fail(socks, REACH_NO_PROXY);
    else if (socks->heard_bytes == 4 + address_bytes + 2)
        await(socks, SOCKS_OPEN, REACH_BROKEN);
}

void socks_hear(struct socks *socks, uint8_t byte) {
    assert(socks->step < SOCKS_OPEN);
    if (socks->heard_bytes < sizeof socks->head) socks->head[socks->heard_bytes] = byte;
    if (++socks->heard_bytes < 2) return;
    /* Proxies differ in the version byte of their answer to a login, so only its status counts. */
    if (socks->step == SOCKS_LOGIN && byte != 0)
        fail(socks, REACH_PROXY_LOGIN);
    else if (socks->step == SOCKS_LOGIN)
        request_put(socks);
    else if (socks->head[0] != VERSION)
        fail(socks, REACH_NO_PROXY);
    else if (socks->step == SOCKS_METHOD)
        method_take(socks, byte);
    else
        reply_take(socks);
}
