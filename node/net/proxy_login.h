/* proxy_login: the user and password for a SOCKS5 proxy, and the file that holds them. */
#ifndef NODE_PROXY_LOGIN_H
#define NODE_PROXY_LOGIN_H

#include "crypto/bytes.h"

#define PROXY_LOGIN_PROBLEM_MAX 400

/* The user name and password for a SOCKS5 proxy. Each has 1 to 255 bytes (RFC 1929); both are empty if the proxy needs no login. */
struct proxy_login {
    char user[256], password[256];
};

/* Reads a file of one line, USER:PASSWORD. An empty path gives no login. After an error `problem` says what to do. */
enum err proxy_login_read(struct proxy_login *out, const char *path, char problem[static PROXY_LOGIN_PROBLEM_MAX]);

#endif
