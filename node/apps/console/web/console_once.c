#include "node/apps/console/web/console_once.h"

#include "crypto/units.h"
#include "node/base/clock.h"
#include "node/base/fields.h"

#include <pthread.h>
#include <sodium.h>
#include <string.h>
#include <sys/param.h>

#define TABS_MAX       256 /* with a reply that they have not seen; the oldest gives way */
#define KEPT_BYTES_MAX (16u << 20)
#define KEPT_MS        HOUR_MS

/* A tab's last act. `number` is the wall time at which it began, made unique; 0: the place is free. */
struct last_act {
    uint8_t tab[HASH_BYTES], form[HASH_BYTES];
    uint64_t number;
    bool running;
    unsigned status;
    struct buf reply;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct last_act last_acts[TABS_MAX];
static uint64_t newest;
static size_t kept_bytes;

static void forget(struct last_act *act) {
    kept_bytes -= act->reply.size;
    if (act->reply.size > 0) sodium_memzero(act->reply.data, act->reply.size); /* it may have a new token */
    buf_free(&act->reply);
    *act = (struct last_act){0};
}

/* Returns the tab's act, or else the place that is most easily spared. Forgets what is seen or old. */
static struct last_act *place_find(const uint8_t tab[static HASH_BYTES], uint64_t seen) {
    struct last_act *own = NULL, *oldest = last_acts;
    const uint64_t now_ms = clock_wall_ms();
    for (struct last_act *act = last_acts; act < last_acts + TABS_MAX; act++) {
        const bool of_tab = memcmp(act->tab, tab, HASH_BYTES) == 0;
        if (act->number != 0 && (act->number + KEPT_MS < now_ms || (of_tab && act->number <= seen))) forget(act);
        if (act->number != 0 && of_tab) own = act;
        if (act->number < oldest->number) oldest = act;
    }
    return own ? own : oldest;
}

static void form_hash(uint8_t out[static HASH_BYTES], const struct console_ask *ask) {
    hash_of(out, "comity-console-form", bytes_of_text(ask->request->url), bytes_of(NULL, 0));
    for (const struct console_field *field = ask->fields; field < ask->fields + ask->field_count; field++) {
        hash_of(out, "comity-console-form", bytes_of(out, HASH_BYTES), field->name);
        hash_of(out, "comity-console-form", bytes_of(out, HASH_BYTES), field->value);
    }
}

/* An error of the node's own leaves it open what was done, so a second try is passed on. */
static void reply_keep(struct last_act *act, const struct console_ask *ask, const struct buf *reply) {
    if (act->number != ask->act) return;
    act->running = false;
    act->status = ask->status;
    const bool settled =
        ask->status < MHD_HTTP_INTERNAL_SERVER_ERROR && ask->status != MHD_HTTP_TOO_MANY_REQUESTS && !reply->failed;
    if (settled && kept_bytes + reply->size <= KEPT_BYTES_MAX) buf_put(&act->reply, bytes_of_buf(reply));
    kept_bytes += act->reply.size;
    if (act->reply.size == 0) forget(act);
}

void console_once(struct console_ask *ask, struct buf *out, console_answer *answer, bool acts) {
    const char *tab = web_header(ask->request, "Comity-Tab"), *said = web_header(ask->request, "Comity-Seen");
    struct last_act begun = {.running = true};
    uint64_t seen = 0;
    if (!ask->logged_in || !tab || !said || !fields_number(&seen, bytes_of_text(said), UINT64_MAX)) {
        answer(ask, out);
        return;
    }
    hash_of(begun.tab, "comity-console-tab", bytes_of(ask->proof.bytes, sizeof ask->proof.bytes), bytes_of_text(tab));
    if (acts) form_hash(begun.form, ask);

    pthread_mutex_lock(&lock);
    struct last_act *act = place_find(begun.tab, seen);
    const bool again = acts && memcmp(act->tab, begun.tab, HASH_BYTES) == 0 && memcmp(act->form, begun.form, HASH_BYTES) == 0;
    if (again && act->running) {
        console_refuse_as(ask, out, MHD_HTTP_CONFLICT, ERR_EXISTS, "console.still-working");
    } else if (again) {
        buf_put(out, bytes_of_buf(&act->reply));
        ask->status = act->status;
        ask->act = act->number;
    } else if (acts) {
        forget(act);
        ask->act = begun.number = newest = MAX(newest + 1, clock_wall_ms());
        *act = begun;
    }
    pthread_mutex_unlock(&lock);

    if (again) console_session_check(ask, out);
    if (!again) answer(ask, out);
    if (again || !acts) return;
    pthread_mutex_lock(&lock);
    reply_keep(act, ask, out);
    pthread_mutex_unlock(&lock);
}
