/* hook_report: the status report of the hooks. */
#include "node/hook/hook_state.h"

#include "gossip/codec/pack.h"
#include "node/base/moment.h"
#include "node/base/clock.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"

/* Keys in order. Behind the lock. */
static void hook_put(struct buf *out, const struct hook_work *work) {
    char last[MOMENT_TEXT_BYTES] = "";
    uint64_t now_ms = clock_monotonic_ms();
    if (work->last_ms > 0) moment_text(last, work->last_ms);
    const bool hangs = work->hanging[0] != 0; /* that also answers `comity hook run` */
    document_map(out, KEY("answered", hangs ? work->asked : work->answered), KEY("calls", work->calls),
                 KEY("calls_failed", work->calls_failed), KEY("kind", hook_kind(work->hook)), KEY("last", last),
                 KEY("name", work->hook->name), KEY("objects", work->objects),
                 KEY("problem", hangs ? work->hanging : work->problem),
                 KEY("retry_s", work->next_ms > now_ms ? (work->next_ms - now_ms + 999) / 1000 : 0),
                 KEY("running", (bool)(work->running && !hangs)), KEY("set_aside", work->set_aside),
                 KEY("subscription", work->place), KEY("withdrawals", work->withdrawals), KEY("writings", work->writings));
}

uint64_t hook_report(struct hooks *hooks, struct buf *out) {
    uint64_t failing = 0;
    const size_t map = document_open(out);
    document_put_array(out, "hooks", hooks->file.count);
    pthread_mutex_lock(&hooks->lock);
    for (size_t i = 0; i < hooks->file.count; i++) {
        hook_put(out, &hooks->work[i]);
        failing += hooks->work[i].problem[0] != 0 || hooks->work[i].hanging[0] != 0;
    }
    pthread_mutex_unlock(&hooks->lock);
    document_close(out, map);
    return failing;
}
