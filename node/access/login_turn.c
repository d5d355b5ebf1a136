#include "node/access/login_turn.h"

bool login_turn_take(struct login_turn *turn, bool known) {
    if (!known) return atomic_load(&turn->waiting) == 0 && pthread_mutex_trylock(&turn->lock) == 0;
    atomic_fetch_add(&turn->waiting, 1);
    pthread_mutex_lock(&turn->lock);
    atomic_fetch_sub(&turn->waiting, 1);
    return true;
}

void login_turn_end(struct login_turn *turn) { pthread_mutex_unlock(&turn->lock); }
