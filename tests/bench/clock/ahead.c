/* ahead: a library that, preloaded, sets a program's calendar AHEAD_S seconds forward. tests/bench/costs.py compiles it. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <time.h>

#ifndef AHEAD_S
#define AHEAD_S 86400
#endif

static int (*real)(clockid_t, struct timespec *);

int clock_gettime(clockid_t clock, struct timespec *out) {
    if (!real) *(void **)&real = dlsym(RTLD_NEXT, "clock_gettime");
    const int result = real(clock, out);
    if (result == 0 && clock == CLOCK_REALTIME) out->tv_sec += AHEAD_S;
    return result;
}
