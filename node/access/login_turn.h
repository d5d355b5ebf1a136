/* login_turn: lets only one login at a time hash its passphrase, because each hash takes 64 MiB. Strangers can attempt logins from
   many addresses, so a browser that is known from an earlier login or a login link may wait for its turn, and goes before all
   strangers. */
#ifndef NODE_LOGIN_TURN_H
#define NODE_LOGIN_TURN_H

#include <pthread.h>
#include <stdatomic.h>

struct login_turn {
    pthread_mutex_t lock;
    /* number of logins that wait for their turn to hash a passphrase; only browsers known from an earlier login or a login link may
       wait */
    atomic_uint waiting;
};
#define LOGIN_TURN_INIT                                                                                                            \
    { PTHREAD_MUTEX_INITIALIZER, 0 }

/* Takes the lock that lets only one passphrase be hashed at a time. If the browser is `known` (from an earlier login or a link),
   waits for the lock. Otherwise returns false if the lock is taken or a known browser is waiting for it. */
bool login_turn_take(struct login_turn *turn, bool known);
void login_turn_end(struct login_turn *turn);

#endif
