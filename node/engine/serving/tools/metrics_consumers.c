#include "node/engine/serving/tools/metrics_consumers.h"

#include "node/base/texts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"
#include "node/base/moment.h"
#include "node/hook/settings/hook_file.h"
#include "node/engine/serving/tools/fetcher.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/serving/query/subscriptions.h"
#include "node/engine/serving/query/watch.h"

#include <stdlib.h>
#include <string.h>

static void gauge(struct metrics *out, const char *name, const char *help, uint64_t value) {
    metrics_one(out, METRIC_GAUGE, name, help, value);
}

static void counter(struct metrics *out, const char *name, const char *help, uint64_t value) {
    metrics_one(out, METRIC_COUNTER, name, help, value);
}

/* --- subscriptions --- */

/* Totals of all subscriptions, and the oldest subscriptions. A subscription that has its own metrics keeps them, however many are
   added and removed later. */
struct view {
    uint64_t last, now_ms;
    uint64_t behind, stale, most;
    const struct subscription *told[METRICS_SUBSCRIPTIONS_MAX]; /* by number */
    size_t told_count;
};

static uint64_t behind_of(const struct view *view, const struct subscription *subscription) {
    return view->last > subscription->at.cursor ? view->last - subscription->at.cursor : 0;
}

static void told_add(struct view *view, const struct subscription *subscription) {
    size_t at = view->told_count;
    if (at == METRICS_SUBSCRIPTIONS_MAX && view->told[at - 1]->number < subscription->number) return;
    if (at == METRICS_SUBSCRIPTIONS_MAX)
        at--;
    else
        view->told_count++;
    for (; at > 0 && view->told[at - 1]->number > subscription->number; at--) view->told[at] = view->told[at - 1];
    view->told[at] = subscription;
}

static void look(const struct engine *engine, struct view *view) {
    const struct subscriptions *all = subscriptions_of(engine);
    *view = (struct view){.last = last_cursor(engine), .now_ms = engine_wall_ms(engine)};
    for (size_t i = 0; i < all->count; i++) {
        const struct subscription *subscription = all->list[i];
        uint64_t behind = behind_of(view, subscription);
        uint64_t since_ms = subscription->taken_ms ? subscription->taken_ms : subscription->created_ms;
        view->behind += behind > 0;
        view->stale += behind > 0 && since_ms + METRICS_STALE_MS < view->now_ms;
        if (behind > view->most) view->most = behind;
        told_add(view, subscription);
    }
}

/* A per-subscription counter starts from 0 when a subscription of that name is created again. */
enum each { EACH_BEHIND, EACH_DELIVERED, EACH_REFUSED, EACH_TAKEN };

static void each_put(struct metrics *out, const struct view *view, enum each which, const char *name, const char *help) {
    bool counts = which == EACH_DELIVERED || which == EACH_REFUSED;
    metrics_family(out, counts ? METRIC_COUNTER : METRIC_GAUGE, name, help);
    for (size_t i = 0; i < view->told_count; i++) {
        const struct subscription *subscription = view->told[i];
        uint64_t value = which == EACH_BEHIND      ? behind_of(view, subscription)
                         : which == EACH_DELIVERED ? subscription->counts.delivered
                         : which == EACH_REFUSED   ? subscription->counts.refused
                                                   : subscription->taken_ms / 1000;
        metrics_put(out, "subscription", subscription->name, value);
    }
}

static void subscriptions_put(const struct engine *engine, struct metrics *out) {
    const struct subscription_counts *counts = &subscriptions_of(engine)->counts;
    struct view view;
    look(engine, &view);
    gauge(out, "comity_subscriptions", "Subscriptions of this node.", subscriptions_of(engine)->count);
    gauge(out, "comity_subscriptions_behind", "Subscriptions with unexamined objects after their cursor.", view.behind);
    gauge(out, "comity_subscriptions_stale", "Subscriptions that are behind and were not read for an hour.", view.stale);
    gauge(out, "comity_subscriptions_behind_objects_max", "Unexamined objects of the subscription that is furthest behind.",
          view.most);
    counter(out, "comity_subscriptions_looked_total", "Objects that subscriptions examined.", counts->looked);
    counter(out, "comity_subscriptions_matched_total", "Examined objects that matched the subscription's filters.",
            counts->matched);
    counter(out, "comity_subscriptions_refused_total", "Matched objects that the policy or a label withheld.", counts->refused);
    counter(out, "comity_subscriptions_delivered_total", "Objects and withdrawals that consumers acknowledged.", counts->delivered);
    counter(out, "comity_consumers_reset_total", "Consumers that were reset: told to discard their objects and start again.",
            engine->counters.consumers_reset);
    each_put(out, &view, EACH_BEHIND, "comity_subscription_behind_objects", "Unexamined objects, by subscription.");
    each_put(out, &view, EACH_DELIVERED, "comity_subscription_delivered_total",
             "Objects and withdrawals that the consumer acknowledged, by subscription.");
    each_put(out, &view, EACH_REFUSED, "comity_subscription_refused_total",
             "Objects that the policy or a label withheld, by subscription.");
    each_put(out, &view, EACH_TAKEN, "comity_subscription_taken_timestamp_seconds",
             "When the cursor was last moved, by subscription; 0: never.");
    gauge(out, "comity_subscriptions_untold", "Subscriptions without their own metrics, because there are too many.",
          subscriptions_of(engine)->count - view.told_count);
}

/* --- the live feed --- */

static void live_put(const struct engine *engine, struct metrics *out) {
    static const struct {
        enum control_live which;
        enum metric_type type;
        const char *name, *help;
    } families[] = {
        {CONTROL_LIVE_SESSIONS, METRIC_GAUGE, "comity_live_sessions", "Clients that follow the live feed."},
        {CONTROL_LIVE_STARVING, METRIC_GAUGE, "comity_live_sessions_starving",
         "Clients that have new data waiting and have granted no message for more than a second."},
        {CONTROL_LIVE_STARVED, METRIC_COUNTER, "comity_live_starved_total", "How often a client of the live feed stalled."},
        {CONTROL_LIVE_OBJECTS, METRIC_COUNTER, "comity_live_objects_total", "Objects sent over the live feed."},
        {CONTROL_LIVE_WITHDRAWALS, METRIC_COUNTER, "comity_live_withdrawals_total", "Withdrawals sent over the live feed."},
        {CONTROL_LIVE_RESETS, METRIC_COUNTER, "comity_live_resets_total", "Clients of the live feed that were reset."},
        {CONTROL_LIVE_MESSAGES, METRIC_COUNTER, "comity_live_messages_total", "Messages sent over the live feed, of all kinds."},
        {CONTROL_LIVE_BYTES, METRIC_COUNTER, "comity_live_sent_bytes_total", "Bytes of the messages sent over the live feed."},
        {CONTROL_LIVE_KEYS_REFUSED, METRIC_COUNTER, "comity_live_keys_refused_total",
         "Connections to the live feed with a key that is not admitted."},
        {CONTROL_LIVE_REFUSED, METRIC_COUNTER, "comity_live_refused_total",
         "Connections to the live feed beyond its limit, and messages that it does not understand."},
        {CONTROL_LIVE_PUBLISHED, METRIC_COUNTER, "comity_live_pub_messages_total", "Messages of the lossy publisher."},
        {CONTROL_LIVE_LOST, METRIC_COUNTER, "comity_live_pub_lost_total",
         "Messages of the lossy publisher that were not given to a listener, because it was too slow."},
    };
    const struct live_counts *live = watch_live(engine);
    gauge(out, "comity_live_up", "1 when the live feed process is running.", live != NULL);
    for (size_t i = 0; i < sizeof families / sizeof *families; i++)
        metrics_one(out, families[i].type, families[i].name, families[i].help, live ? live->counts[families[i].which] : 0);
}

/* --- hooks: at most HOOKS_MAX, labelled with the names in the operator's file --- */

struct hook_view {
    char name[HOOK_NAME_BYTES_MAX + 1], subscription[SUBSCRIPTION_NAME_BYTES_MAX + 1];
    bool file;
    uint64_t failing, calls, calls_failed, objects, withdrawals, writings, last_s, behind;
};
struct hook_views {
    struct engine *engine;
    struct hook_view list[HOOKS_MAX];
    size_t count;
};

static void hook_read(void *context, struct bytes document) {
    struct hook_views *views = context;
    uint64_t last_ms = 0;
    if (views->count == HOOKS_MAX) return;
    struct hook_view *view = &views->list[views->count++];
    *view = (struct hook_view){.file = !bytes_equal_text(document_string(document, "kind"), "command")};
    text_cut_copy(view->name, sizeof view->name, document_string(document, "name"));
    text_cut_copy(view->subscription, sizeof view->subscription, document_string(document, "subscription"));
    view->failing = document_string(document, "problem").size > 0;
    view->calls = document_number(document, "calls");
    view->calls_failed = document_number(document, "calls_failed");
    view->objects = document_number(document, "objects");
    view->withdrawals = document_number(document, "withdrawals");
    view->writings = document_number(document, "writings");
    if (moment_parse(&last_ms, document_string(document, "last"))) view->last_s = last_ms / 1000;
    /* A command hook's position is the cursor of its subscription. */
    const struct subscription *place = view->file ? NULL : subscription_find(views->engine, bytes_of_text(view->subscription));
    uint64_t last = last_cursor(views->engine);
    if (place && last > place->at.cursor) view->behind = last - place->at.cursor;
}

/* `of`: 1 commands, 2 files, 3 both. */
static void hook_family(struct metrics *out, const struct hook_views *views, enum metric_type type, unsigned of, size_t offset,
                        const char *name, const char *help) {
    metrics_family(out, type, name, help);
    for (size_t i = 0; i < views->count; i++) {
        const struct hook_view *view = &views->list[i];
        uint64_t value;
        if ((of & (view->file ? 2u : 1u)) == 0) continue;
        memcpy(&value, (const char *)view + offset, sizeof value);
        metrics_put(out, "hook", view->name, value);
    }
}

static void hooks_put(struct engine *engine, struct metrics *out) {
    struct hook_views views = {.engine = engine};
    document_each(bytes_of_buf(&hook_desk_of(engine)->document), "hooks", hook_read, &views);
    gauge(out, "comity_hooks", "Hooks of this node.", hook_desk_of(engine)->count);
    gauge(out, "comity_hooks_failing", "Hooks whose last run failed.", hook_desk_of(engine)->failing);
    hook_family(out, &views, METRIC_GAUGE, 3, offsetof(struct hook_view, failing), "comity_hook_failing",
                "1 when the hook's last run failed.");
    hook_family(out, &views, METRIC_COUNTER, 3, offsetof(struct hook_view, calls), "comity_hook_calls_total",
                "Programs started: commands, and reloads of files.");
    hook_family(out, &views, METRIC_COUNTER, 3, offsetof(struct hook_view, calls_failed), "comity_hook_calls_failed_total",
                "Programs that did not exit with status 0.");
    hook_family(out, &views, METRIC_GAUGE, 3, offsetof(struct hook_view, last_s), "comity_hook_success_timestamp_seconds",
                "When the hook was last up to date and successful; 0: not since the start.");
    hook_family(out, &views, METRIC_COUNTER, 1, offsetof(struct hook_view, objects), "comity_hook_objects_total",
                "Objects given to a command.");
    hook_family(out, &views, METRIC_COUNTER, 1, offsetof(struct hook_view, withdrawals), "comity_hook_withdrawals_total",
                "Withdrawals given to a command.");
    hook_family(out, &views, METRIC_GAUGE, 1, offsetof(struct hook_view, behind), "comity_hook_behind_objects",
                "Objects not yet examined for a command.");
    hook_family(out, &views, METRIC_GAUGE, 2, offsetof(struct hook_view, objects), "comity_hook_file_objects",
                "Objects in a file, when it was last written.");
    hook_family(out, &views, METRIC_COUNTER, 2, offsetof(struct hook_view, writings), "comity_hook_writings_total",
                "How often the file was replaced with different content.");
}

void metrics_consumers(struct engine *engine, struct metrics *out) {
    subscriptions_put(engine, out);
    live_put(engine, out);
    hooks_put(engine, out);
    fetcher_metrics(engine, out);
}
