/* A consumer acknowledges its progress. The subscription's new position is on disk before the reply is sent. */
#include "node/engine/serving/query/fetch.h"

#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/request_answers.h"

/* True if the position is older than the withdrawal list, or belongs to another store or to wider terms. The consumer was then
   reset, and reports its new position. */
static bool lost(const struct engine *engine, const struct subscription *subscription) {
    const struct tombstones *gone = tombstones_of(engine);
    bool other = subscription->at.cursor > last_cursor(engine) || subscription->at.gone > gone->last;
    enum policy_exit exit = subscription->taken_exit ? subscription->taken_exit : subscription->exit;
    if (other || subscription->high == 0) return other;
    return subscription->at.gone + 1 < gone->first || tombstones_fenced(gone, exit, subscription->at.gone);
}

void acknowledge_move(const struct engine *engine, struct subscription *subscription, struct fetch_position to) {
    struct fetch_position *at = &subscription->at;
    if (to.cursor == 0 && to.gone == 0) return; /* only the counters change */
    if (subscription->rewound) return;
    if (lost(engine, subscription)) {
        *at = to;
        subscription->high = to.cursor;
        return;
    }
    if (to.cursor > at->cursor) at->cursor = to.cursor;
    if (to.gone > at->gone) at->gone = to.gone;
    if (at->cursor > subscription->high) subscription->high = at->cursor;
}

static void counts_add(struct subscription_counts *counts, const struct fetch_tally *tally) {
    counts->looked += tally->looked;
    counts->matched += tally->matched;
    counts->refused += tally->refused;
}

static void count(struct subscriptions *all, struct subscription *subscription, struct fetch_tally *tally, uint64_t delivered) {
    subscription->counts.delivered += delivered;
    all->counts.delivered += delivered;
    if (tally->number != subscription->number) return;
    counts_add(&subscription->counts, tally);
    counts_add(&all->counts, tally);
    *tally = (struct fetch_tally){0};
}

enum err acknowledge_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct acknowledge_question *taken = frame->record;
    struct subscription *subscription = subscription_find(engine, taken->subscription);
    if (!subscription || !principal_takes(engine, client, taken->subscription, subscription->exit))
        return server_refuse_as(client, ERR_NOT_FOUND, "subscription.unknown");
    if (taken->at.cursor > last_cursor(engine) || taken->at.gone > tombstones_of(engine)->last)
        return server_refuse_as(client, ERR_RANGE, "position.beyond");
    struct store_batch *batch = store_batch_new(engine->store);
    acknowledge_move(engine, subscription, taken->at);
    count(subscriptions_of(engine), subscription, &fetch_client_of(client)->tally, taken->delivered);
    subscription->taken_ms = engine_wall_ms(engine);
    subscription_put(batch, subscription);
    subscription_claimed(engine, subscription);
    server_later(client, frame->tag, NULL);
    fetch_client_of(client)->taken_ticket = ticket_of(TICKET_FETCH, ++subscriptions_of(engine)->tickets);
    store_commit(engine->store, batch, fetch_client_of(client)->taken_ticket);
    return OK;
}

void acknowledge_stored(struct engine *engine, uint64_t ticket) {
    if (ticket_owner(ticket) != TICKET_FETCH) return;
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        struct client *client = &engine->clients[i];
        if (!client->used || fetch_client_of(client)->taken_ticket != ticket) continue;
        fetch_client_of(client)->taken_ticket = 0;
        (void)server_counts(client, client->tag, NULL, 0);
    }
}
