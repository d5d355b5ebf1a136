/* Slots that threads share: a client with many slow calls keeps no other out, and a waiting thread gets the next free slot. */
#include "node/base/fair_slots.h"

#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* How many slots the client gets without waiting. */
static size_t all_take(struct fair_slots *slots, uint64_t client) {
    size_t count = 0, slot;
    while (fair_slots_take(slots, client, 0, &slot)) count++;
    return count;
}

static void half_are_kept_for_clients_that_have_none(void **state) {
    (void)state;
    struct fair_slots slots;
    fair_slots_init(&slots, 20);
    assert_int_equal(all_take(&slots, 1), FAIR_SLOTS_EACH);
    assert_int_equal(all_take(&slots, 2), 2);
    for (uint64_t client = 3; client <= 12; client++) assert_int_equal(all_take(&slots, client), 1);
    assert_int_equal(all_take(&slots, 13), 0);
    fair_slots_give(&slots, 0);
    assert_int_equal(all_take(&slots, 1), 0);
    assert_int_equal(all_take(&slots, 13), 1);
}

struct caller {
    pthread_t thread;
    struct fair_slots *slots;
    uint64_t client;
    size_t slot;
};

static void *call(void *context) {
    struct caller *caller = context;
    return fair_slots_take(caller->slots, caller->client, -1, &caller->slot) ? caller : NULL;
}

static void a_free_slot_goes_to_the_thread_that_waits(void **state) {
    (void)state;
    struct fair_slots slots;
    struct caller caller = {.slots = &slots, .client = 3};
    void *served = NULL;
    fair_slots_init(&slots, 2);
    assert_int_equal(all_take(&slots, 1) + all_take(&slots, 2), 2);
    assert_int_equal(pthread_create(&caller.thread, NULL, call, &caller), 0);
    for (bool waits = false; !waits; sched_yield()) {
        pthread_mutex_lock(&slots.lock);
        waits = slots.waiters != NULL;
        pthread_mutex_unlock(&slots.lock);
    }
    fair_slots_give(&slots, 1);
    assert_int_equal(all_take(&slots, 4), 0);
    assert_int_equal(pthread_join(caller.thread, &served), 0);
    assert_non_null(served);
    assert_int_equal(caller.slot, 1);
    assert_null(slots.waiters);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(half_are_kept_for_clients_that_have_none),
                                       cmocka_unit_test(a_free_slot_goes_to_the_thread_that_waits)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
