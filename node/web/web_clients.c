/* web_clients: how many requests each client has made lately, and what each token holds. */
#include "node/web/web_state.h"

bool web_client_take(struct web *web, uint64_t key, unsigned rate) {
    pthread_mutex_lock(&web->clients_lock);
    const bool taken = web_rate_take(web->clients, key, rate);
    pthread_mutex_unlock(&web->clients_lock);
    return taken;
}

struct web_share *web_share_of(struct web *web, uint64_t key) {
    return &web->shares[key % WEB_SHARES];
}
