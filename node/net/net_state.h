/* net_state: the state of the network process, shared only by its files (net*.c). */
#ifndef NODE_NET_STATE_H
#define NODE_NET_STATE_H

#include "node/curve/curve_listener.h"
#include "node/net/net.h"
#include "node/net/reach.h"
#include "node/net/tunnel.h"
#include "node/process/proc.h"

#include <poll.h>

#define CALLERS_MAX         8                   /* networks whose next connections are taken for an invited guest's */
#define REACH_ASK_MS        1500                /* for the system to tell why no connection came about */
#define NET_LINKS_TABLE_MAX (2 * NET_LINKS_MAX) /* inbound and outbound */
#define NET_PART_MS         20                  /* between looks at links that are parting */

/* What a link had received at its last sign of life. */
struct net_watch {
    uint64_t alive_ms, delivered, received;
    uint64_t floor, floor_ms; /* undelivered bytes that handshake and heartbeats explain, and when that was reckoned */
};

/* This end of a pipe. Bytes are counted from its beginning. */
struct net_pipe {
    bool calls;
    int listener, local;     /* the loopback port until ZeroMQ has connected to it, then that connection; -1: none */
    struct buf in;           /* of the other end, and not yet given to ZeroMQ */
    uint64_t sent, taken;    /* of this end: given to the engine, and taken by the other end */
    uint64_t received, told; /* of the other end: given to ZeroMQ, and told so */
};

/* One authenticated connection, or a dial on its way to become one. */
struct net_link {
    uint64_t number; /* odd: it has a socket of its own, for we dialled, or it runs in a pipe */
    uint8_t key[CURVE_KEY_BYTES];
    bool up;          /* NET_UP was told */
    bool closing;     /* the connection ended; messages queued in ZeroMQ are delivered, then NET_DOWN */
    bool lossy;       /* messages are dropped until the queue is half empty */
    bool lossy_again; /* more than the one that was told of */
    int connection;   /* ZeroMQ's descriptor number for the guard; -1: none yet, or no longer */
    const char *reason;
    struct net_watch watch;

    /* inbound */
    uint8_t routing_id[CURVE_LISTENER_ROUTING_ID_BYTES_MAX];
    size_t routing_id_bytes;
    struct curve_origin origin; /* every message must be of the same */

    /* outbound */
    bool guest; /* of an invitation: it has these keys instead of the node's, and needs no place in the list of allowed keys */
    uint8_t guest_curve[2 * CURVE_KEY_BYTES];
    struct curve_socket socket, monitor;
    char endpoint[ENDPOINT_BYTES_MAX];
    struct tunnel *tunnel; /* through the proxy; null: the link is direct. `socket` is made once the tunnel is open */
    struct net_pipe *pipe; /* through a carrier; null: not */
    uint64_t deadline_ms;
    int reach_fd;        /* the question why nothing could be connected; -1: none */
    uint64_t asked_ms;   /* since when */
    uint64_t parting_ms; /* since when it is closed for the engine, and still open in ZeroMQ */
    struct net_link *parting_next;

    /* sending: queue -> ZeroMQ -> TCP -> acknowledged by the peer's kernel */
    struct buf queue;            /* u32 size and bytes of each message that ZeroMQ did not take yet */
    size_t queue_taken;          /* prefix that it took */
    uint64_t handed_bytes;       /* of messages given to ZeroMQ */
    uint64_t reported_bytes;     /* of those told as NET_SENT */
    uint64_t dropped_bytes;      /* of dropped messages, to be told as NET_SENT */
    uint64_t wire_bytes;         /* position in the TCP stream after all that was handed over */
    uint64_t acknowledged_bytes; /* position that the peer's kernel has, when last looked */
    uint64_t looked_ns;
};

/* While an invitation is open: a second listener at the same port, with its own key, for one guest. */
struct net_invite {
    struct curve_socket router, monitor;
    uint8_t guest[CURVE_KEY_BYTES];
    char user[2 * CURVE_KEY_BYTES + 1];                      /* the same as ZAP tells it with every message */
    uint8_t routing_id[CURVE_LISTENER_ROUTING_ID_BYTES_MAX]; /* where the guest spoke from last */
    size_t routing_id_bytes;
    int connection; /* -1: it is not connected */
    bool patient;   /* the guest is a node that calls a restored one's predecessor (node/engine/sharing/trust/courier.h) */
    struct net_caller {
        uint8_t version, network[8]; /* as in struct curve_connection */
        uint64_t until_ms;           /* 0: free */
    } callers[CALLERS_MAX];
};

struct net {
    struct proc_child child;
    struct net_settings settings;
    uint8_t *curve; /* public key 32, secret key 32, in guarded memory */
    struct curve_listener door;
    struct net_invite invite;
    bool listed; /* the engine has said who may connect */
    struct net_link *links[NET_LINKS_TABLE_MAX];
    size_t link_count;
    struct net_link *link_recent, *link_inbound_recent; /* the last ones looked up; null after one of them went */
    uint64_t number_next;                               /* of the next inbound link */
    struct net_link *parting;                           /* a list of links that are no longer in the table: net_links_part */
    uint64_t waiting_bytes;                             /* in ZeroMQ, at the last look */
    uint64_t left_bytes;                                /* and of connections that have ended since it was last empty */
    bool unread;                                        /* the last turn left messages there */
    bool stop;
    bool engine_failed; /* its channel is to be given up at the end of the turn */
    bool zsys_open;
    struct net_counts counts, counts_told;
    uint64_t counts_ms, guard_ms;
};

#define NET_ENGINE(net) (&(net)->child.peers[ROLE_ENGINE])

/* net.c: queues a frame to the engine; without an engine it is dropped. */
void net_tell(struct net *net, enum frame_type type, uint64_t tag, struct bytes body);
bool net_engine_behind(const struct net *net); /* nothing more is read from the network until it has caught up */

/* net_link.c */
struct net_link *net_link_new(struct net *net, uint64_t number); /* null without memory or room */
struct net_link *net_link_by_number(struct net *net, uint64_t number);
struct net_link *net_link_by_routing_id(struct net *net, struct bytes routing_id);
struct net_link *net_link_by_connection(struct net *net, int connection);
size_t net_link_count(const struct net *net, bool outbound);
/* Tells NET_DOWN and frees the link. An inbound connection is shut down; an outbound one closes after what was just sent. */
void net_link_up(struct net *net, struct net_link *link, bool outbound, const char *address);
void net_link_down(struct net *net, struct net_link *link, const char *reason);
/* As above for a misbehaving or removed peer: at once, counted, said in the log and to the engine. */
void net_link_cut(struct net *net, struct net_link *link, const char *reason);
void net_links_drop(struct net *net, const char *reason); /* all */
/* Closes the links and connections of keys that are no longer allowed. */
void net_links_review(struct net *net);
/* NET_DOWN for links whose connection ended, once nothing of them waits in ZeroMQ. */
void net_links_closing(struct net *net);
/* Ends the connections of closed outbound links, and then frees them. `all`: frees them now. */
void net_links_part(struct net *net, uint64_t now_ms, bool all);

/* net_intake.c: holds or cuts connections of which too much waits, and ends silent links. Returns in how many ms it is due
   again. */
int net_intake_step(struct net *net, uint64_t now_ms);
void net_intake_ended(struct net *net, int fd); /* an inbound connection ends: what it has sent stays in ZeroMQ */

/* net_dial.c */
void net_dial(struct net *net, uint64_t number, struct bytes body, bool guest);
void net_dial_step(struct net *net, struct net_link *link, uint64_t now_ms); /* monitor events, deadline */

/* net_pipe.c: `body` as the frames have it */
void net_pipe_open(struct net *net, uint64_t number, struct bytes body);
void net_pipe_take(struct net *net, struct net_link *link, struct bytes body);
void net_pipe_step(struct net *net, struct net_link *link);
struct pollfd net_pipe_poll(const struct net *net, const struct net_pipe *pipe);
void net_pipe_free(struct net_pipe *pipe); /* null is fine */

/* net_send.c */
void net_send(struct net *net, struct net_link *link, struct bytes body);
void net_send_start(struct net *net, struct net_link *link); /* at NET_UP: where the stream stands */
/* Gives queued messages to ZeroMQ, tells NET_SENT. Returns in how many ms it wants to be called again, -1: not needed. */
int net_send_step(struct net *net);

/* net_watch.c */
enum net_life { NET_ALIVE, NET_RECEIVING /* more of a long message has come */, NET_DEAD };
void net_watch_start(struct net *net, struct net_link *link, uint64_t now_ms);
/* `reading`: false while this process holds the peer up. */
enum net_life net_watch_look(struct net_watch *watch, uint64_t delivered, uint64_t undelivered, bool reading, uint64_t now_ms);

/* net_receive.c: up to a batch; clears the socket's `check` when nothing is left. */
void net_receive_router(struct net *net, uint64_t now_ms);
void net_receive_dealer(struct net *net, struct net_link *link);

/* net_invite.c: `body` as FRAME_NET_INVITE has it */
void net_invite_open(struct net *net, struct bytes body);
void net_invite_close(struct net *net);
void net_invite_send(struct net *net, struct bytes message);
void net_invite_step(struct net *net, uint64_t now_ms);
/* A connection without a link ended. It may be a guest with an invitation code, which cannot know better than to try the node's own
   key first. */
void net_invite_called(struct net *net, int fd);

#endif
