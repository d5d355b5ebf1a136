/* thread_wait: a thread waits for a condition, with a limit that no change of the wall clock moves. */
#ifndef NODE_THREAD_WAIT_H
#define NODE_THREAD_WAIT_H

#include <pthread.h>
#include <stdint.h>

#define THREAD_WAIT_FOR_EVER UINT64_MAX

void thread_wait_init(pthread_cond_t *condition);
/* The caller holds `lock`, and checks its condition again afterwards. `until_ms` is of clock_monotonic_ms. False: it has passed. */
bool thread_wait(pthread_cond_t *condition, pthread_mutex_t *lock, uint64_t until_ms);

#endif
