/* reach: the outcome of a connection attempt, found by the network process and used by all processes. Each has a keyword for
   programs and a sentence for people. */
#ifndef NODE_REACH_H
#define NODE_REACH_H

#include "crypto/bytes.h"

#define REACH_LIST(X)                                                                                                              \
    X(REFUSED, "refused", "nothing listens at this address")                                                                       \
    X(NO_ROUTE, "no-route", "this machine has no route to this address")                                                           \
    X(SILENT, "no-answer", "no answer from this address")                                                                          \
    X(FORBIDDEN, "forbidden", "this machine does not allow connections to this address")                                           \
    X(BROKEN, "broken", "the connection broke off at once, though something listens there")                                        \
    X(NOT_ADMITTED, "not-admitted", "it does not admit this node: it does not trust this agency, or refuses it")                   \
    X(STRANGER, "stranger", "the server there has another key, or is not a Comity node")                                           \
    X(ADDRESS_KIND, "address", "its address is private or local, unlike this node's address and the one in its trusted card")      \
    X(NO_NAME, "no-name", "its host name cannot be resolved")                                                                      \
    X(NO_PROXY, "no-proxy", "the proxy cannot be reached, or does not speak SOCKS5")                                               \
    X(PROXY_LOGIN, "proxy-login", "the proxy refuses this node's login, or wants one")                                             \
    X(PROXY_FORBIDS, "proxy-forbids", "the proxy's rules forbid this address")                                                     \
    X(PROXY_FAILED, "proxy", "the proxy cannot resolve or reach this address")                                                     \
    X(FULL, "full", "this node has reached its link limit")                                                                        \
    X(HANDSHAKE, "handshake", "the link ended before both sides were authenticated")

enum reach {
    REACH_UNKNOWN,
#define REACH_ENUM(name, word, text) REACH_##name,
    REACH_LIST(REACH_ENUM)
#undef REACH_ENUM
        REACH_COUNT
};

const char *reach_word(enum reach reach); /* the outcome's keyword; "" if it is unknown */
const char *reach_text(enum reach reach);
/* Parses the reason in a NET_DOWN frame, which reports a failed connection. REACH_UNKNOWN if the reason is not one of the keywords
   of enum reach. */
enum reach reach_of(struct bytes text);

/* Finds out why a TCP connection to a literal endpoint fails. ZeroMQ reports only that it failed, so this opens a probe connection
   that carries no data. Returns a descriptor for reach_step, or -1 if *out is known at once. */
int reach_ask(const char *endpoint, enum reach *out);
/* Polls the probe connection that reach_ask opened. Returns true, and closes the descriptor, when *out is known or `last` says that
   time is up. */
bool reach_step(int fd, bool last, enum reach *out);

#endif
