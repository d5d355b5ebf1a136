#include "node/base/fair_slots.h"

#include "node/base/clock.h"
#include "node/base/thread_wait.h"

#include <assert.h>

struct fair_waiter {
    struct fair_waiter *next;
    uint64_t client;
    pthread_cond_t served;
    bool has;
    size_t slot;
};

void fair_slots_init(struct fair_slots *slots, size_t count) {
    assert(count <= FAIR_SLOTS_MAX);
    *slots = (struct fair_slots){.count = count};
    pthread_mutex_init(&slots->lock, NULL);
}

/* The lowest free slot, so that the others stay unused at a quiet node. */
static bool slot_find(struct fair_slots *slots, uint64_t client, size_t *slot) {
    size_t vacant = 0, held = 0;
    for (size_t i = slots->count; i-- > 0;) {
        held += slots->slots[i].taken && slots->slots[i].client == client;
        if (slots->slots[i].taken) continue;
        vacant++;
        *slot = i;
    }
    if (vacant <= (held == 0 ? 0 : slots->count / 2) || held >= FAIR_SLOTS_EACH) return false;
    slots->slots[*slot].taken = true;
    slots->slots[*slot].client = client;
    return true;
}

static bool slot_await(struct fair_slots *slots, uint64_t client, int wait_ms, size_t *slot) {
    struct fair_waiter waiter = {.client = client}, **at = &slots->waiters;
    const uint64_t until_ms = wait_ms < 0 ? THREAD_WAIT_FOR_EVER : clock_monotonic_ms() + (uint64_t)wait_ms;
    thread_wait_init(&waiter.served);
    while (*at) at = &(*at)->next;
    *at = &waiter;
    while (!waiter.has && thread_wait(&waiter.served, &slots->lock, until_ms)) continue;
    for (at = &slots->waiters; *at != &waiter;) at = &(*at)->next;
    *at = waiter.next;
    pthread_cond_destroy(&waiter.served);
    *slot = waiter.slot;
    return waiter.has;
}

/* A slot that a waiter may have is handed over at once, so a newcomer passes only those who may have none. */
bool fair_slots_take(struct fair_slots *slots, uint64_t client, int wait_ms, size_t *slot) {
    pthread_mutex_lock(&slots->lock);
    const bool has = slot_find(slots, client, slot) || slot_await(slots, client, wait_ms, slot);
    pthread_mutex_unlock(&slots->lock);
    return has;
}

void fair_slots_give(struct fair_slots *slots, size_t slot) {
    pthread_mutex_lock(&slots->lock);
    slots->slots[slot].taken = false;
    for (struct fair_waiter *waiter = slots->waiters; waiter; waiter = waiter->next) {
        if (waiter->has || !slot_find(slots, waiter->client, &waiter->slot)) continue;
        waiter->has = true;
        pthread_cond_signal(&waiter->served);
    }
    pthread_mutex_unlock(&slots->lock);
}
