#include "node/engine/serving/query/turns.h"

#include "node/engine/serving/query/search.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/serving/query/fetch.h"
#include "node/engine/serving/query/query.h"

/* Has the client a long reply that has more to send? */
static bool has_more(const struct client *client) {
    const struct query_client *query = query_client_of(client);
    return (query->feed.active && query->feed.going) || query->page.active || ledger_client_of(client)->walk.active ||
           fetch_client_of(client)->take.active || search_reply_of(client)->active;
}

/* A feed that waits looks in each round whether its wait is over. */
static bool asks_long(const struct client *client) {
    return client->used && (query_client_of(client)->feed.active || has_more(client));
}

static void turn_take(struct engine *engine, struct client *client) {
    server_turn_begin(client, engine->store);
    if (query_client_of(client)->feed.active) query_feed_pump(engine, client);
    if (ledger_client_of(client)->walk.active) ledger_ask_pump(engine, client);
    if (query_client_of(client)->page.active) query_page_pump(engine, client);
    if (fetch_client_of(client)->take.active) fetch_pump(engine, client);
    if (search_reply_of(client)->active) search_pump(engine, client);
    server_turn_end(client);
}

void turns_take(struct engine *engine) {
    struct turns *turns = turns_of(engine);
    uint64_t end_ns = engine_monotonic_ns(engine) + TURNS_MS * 1000000ull;
    size_t first = turns->first;
    turns->left = false;
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX && !engine->stopping; i++) {
        size_t at = (first + i) % CONTROL_CLIENTS_MAX;
        if (!asks_long(&engine->clients[at])) continue;
        turns->left = engine_monotonic_ns(engine) >= end_ns;
        turns->first = at;
        if (turns->left) return;
        turn_take(engine, &engine->clients[at]);
    }
    turns->first = (turns->first + 1) % CONTROL_CLIENTS_MAX;
}

bool turns_busy(const struct engine *engine) {
    for (const struct client *client = engine->clients; client < engine->clients + CONTROL_CLIENTS_MAX; client++)
        if (client->used && has_more(client) && client_has_room(client)) return true;
    return turns_of(engine)->left;
}
