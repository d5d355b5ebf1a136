/* fair_slots: a few slots that the threads of many clients share. One client may have dozens of slow calls under way, and must not
   keep the others out. So a client that holds a slot gets another only while more than half are free, and at most FAIR_SLOTS_EACH.
   Otherwise, threads get their slots in the order in which they came. */
#ifndef NODE_FAIR_SLOTS_H
#define NODE_FAIR_SLOTS_H

#include "crypto/bytes.h"

#include <pthread.h>

#define FAIR_SLOTS_MAX  32
#define FAIR_SLOTS_EACH 8

struct fair_slots {
    size_t count; /* at most FAIR_SLOTS_MAX; set before any is taken */
    pthread_mutex_t lock;
    struct {
        bool taken;
        uint64_t client;
    } slots[FAIR_SLOTS_MAX];
    struct fair_waiter *waiters; /* the oldest first */
};

void fair_slots_init(struct fair_slots *slots, size_t count);
/* Waits for a slot, and sets its number. `wait_ms` -1: for as long as it takes. False: the time has passed. */
bool fair_slots_take(struct fair_slots *slots, uint64_t client, int wait_ms, size_t *slot) MUST_USE;
void fair_slots_give(struct fair_slots *slots, size_t slot);

#endif
