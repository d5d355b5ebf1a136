#include "node/process/proc_watchdog.h"

#include "node/base/clock.h"

#include <systemd/sd-daemon.h>

void proc_watchdog_open(struct proc_watchdog *watchdog) {
    uint64_t within_us = 0;
    const bool asked = sd_watchdog_enabled(0, &within_us) > 0;
    *watchdog = (struct proc_watchdog){.every_ms = within_us / 1000 / 3 + 1, .due_ms = asked ? clock_monotonic_ms() : UINT64_MAX};
}

void proc_watchdog_step(struct proc_watchdog *watchdog) {
    const uint64_t now_ms = clock_monotonic_ms();
    if (now_ms < watchdog->due_ms) return;
    watchdog->due_ms = now_ms + watchdog->every_ms;
    sd_notify(0, "WATCHDOG=1");
}
