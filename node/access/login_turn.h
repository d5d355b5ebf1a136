/* login_turn: one passphrase is hashed at a time, because each takes 64 MiB. Strangers can ask for that work from many addresses,
   so a browser that has proved itself, by an earlier login or by a link, waits for its turn, and goes before all of them. */
#ifndef NODE_LOGIN_TURN_H
#define NODE_LOGIN_TURN_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

struct login_turn {
    pthread_mutex_t lock;
    atomic_uint waiting; /* number of waiting logins from known browsers */
};
#define LOGIN_TURN_INIT                                                                                                            \
    { PTHREAD_MUTEX_INITIALIZER, 0 }

/* Takes the lock for hashing a passphrase. A `known` browser waits for it; for any other, returns false if the lock is taken or
   awaited. */
bool login_turn_take(struct login_turn *turn, bool known);
void login_turn_end(struct login_turn *turn);

#endif
