/* attempts: the result of the last attempt to link with each node, for the operator. Kept in memory, by CURVE key. */
#ifndef NODE_ATTEMPTS_H
#define NODE_ATTEMPTS_H

#include "crypto/agency.h"
#include "node/net/reach.h"

struct attempt {
    uint8_t curve_public[CURVE_KEY_BYTES];
    uint32_t trying, open; /* numbers of the link being set up and of the open link; 0: none */
    bool up;               /* the link being set up has completed the CURVE handshake */
    /* true: the members `reach` and `why` say why an open link ended; false: they say why a connection attempt failed */
    bool ended;
    /* how the last attempt to connect to this peer ended; if it is REACH_UNKNOWN, the member `why` has the reason as text */
    enum reach reach;
    /* why the last connection attempt failed or the link ended, as text, if the code in `reach` does not say it; "": not known
       yet */
    char why[96];
    char endpoint[AGENCY_ENDPOINT_BYTES_MAX + 1]; /* the address last dialled, as the node's certificate gives it; "": none */
    uint64_t ended_ms;                            /* monotonic time at which the last attempt or link ended; 0: none has */
    uint64_t linked_ms;                           /* monotonic time at which the last open link ended; 0: none has */
    uint64_t opened_ms;                           /* monotonic time at which the newest link opened */
    uint64_t failing_ms;                          /* monotonic time since which every dial has failed; 0: the last one did not */
    uint64_t entry_ms; /* wall time of the newest entry of its log that has arrived since the start; 0: none has */
    bool logged;       /* the log has a line for the open link */
};

struct attempts {
    struct attempt *list;
    size_t count, capacity;
};

void attempts_free(struct attempts *attempts);
/* Returns the last connection attempt to the node with this key; null if none was made. */
const struct attempt *attempts_find(const struct attempts *attempts, const uint8_t curve_public[static CURVE_KEY_BYTES]);

/* Records the start of an outbound connection attempt; `endpoint` is as the node's certificate gives it. */
void attempts_dial(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES],
                   const char *endpoint);
/* Records that the CURVE handshake is complete, on an inbound or outbound link. */
void attempts_up(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES]);
/* Records that the link is open: both sides have authenticated. */
void attempts_open(struct attempts *attempts, uint32_t link, const uint8_t curve_public[static CURVE_KEY_BYTES], uint64_t now_ms);
/* Records that an entry of the node's log, written at this wall time, has arrived by any way. */
void attempts_entry(struct attempts *attempts, const uint8_t curve_public[static CURVE_KEY_BYTES], uint64_t written_ms);
/* Marks the node's open link as logged. False: it was marked already. */
bool attempts_log(struct attempts *attempts, const uint8_t curve_public[static CURVE_KEY_BYTES]);
/* A link or a dial ended: this node closed it, or the network process reported it down. The first reason given is kept. */
void attempts_close(struct attempts *attempts, uint32_t link, const char *why, uint64_t now_ms);
void attempts_down(struct attempts *attempts, uint32_t link, struct bytes why, uint64_t now_ms);
/* Drops the reasons why attempts to link with the agency's nodes have failed. */
void attempts_forget(struct attempts *attempts, const struct agency *agency);

#endif
