/* attempts: the result of the last attempt to link with each node, for the operator. Kept in memory, by CURVE key. */
#ifndef NODE_ATTEMPTS_H
#define NODE_ATTEMPTS_H

#include "crypto/agency.h"
#include "node/net/reach.h"

struct attempt {
    uint8_t curve_public[CURVE_KEY_BYTES];
    uint32_t trying, open;                        /* numbers of the link being set up and of the open link; 0: none */
    bool up;                                      /* the link being set up has completed the CURVE handshake */
    bool ended;                                   /* the fields below describe the end of an open link, not of an attempt */
    enum reach reach;                             /* the result; REACH_UNKNOWN: see `why` */
    char why[96];                                 /* the reason as text, if `reach` does not give it; "": not known yet */
    char endpoint[AGENCY_ENDPOINT_BYTES_MAX + 1]; /* last dialled, as the certificate names it; "": none */
    uint64_t ended_ms;                            /* monotonic; 0: nothing has ended */
};

struct attempts {
    struct attempt *list;
    size_t count, capacity;
};

void attempts_free(struct attempts *attempts);
/* Returns null if no attempt was made. */
const struct attempt *attempts_find(const struct attempts *attempts, const uint8_t curve_public[static CURVE_KEY_BYTES]);

/* A dial begins; the endpoint is as the certificate names it. */
void attempts_dial(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES],
                   const char *endpoint);
/* The CURVE handshake is complete, on an inbound or outbound link. */
void attempts_up(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES]);
/* The link is open: both sides have authenticated. */
void attempts_open(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES]);
/* A link or a dial ended: this node closed it, or the network process reported it down. The first reason given is kept. */
void attempts_close(struct attempts *attempts, uint32_t link, const char *why, uint64_t now_ms);
void attempts_down(struct attempts *attempts, uint32_t link, struct bytes why, uint64_t now_ms);

#endif
