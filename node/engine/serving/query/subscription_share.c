/* Subscriptions exist at all nodes of the agency, so a consumer can switch nodes. Each node keeps its own position, and the nodes
   tell each other which node's position is valid. */
#include "node/access/access_files.h"
#include "node/hook/settings/hook_file.h"
#include "node/engine/serving/query/subscriptions.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"

#include <string.h>

/* Is this subscription shared with the agency's other nodes? Those that hold a hook's position are not. */
static bool shared(const char *name) { return strncmp(name, HOOK_PLACE_PREFIX, strlen(HOOK_PLACE_PREFIX)) != 0; }

static void tell(struct engine *engine, const struct subscription *subscription, bool removed, bool first) {
    const struct kept_subscription kept = {bytes_of_text(subscription->name), bytes_of_text(subscription->filter),
                                           subscription->tlp_max, subscription->exit, subscription->created_ms};
    SCOPED struct buf text = {0};
    if (!shared(subscription->name)) return;
    if (removed || kept_subscription_write(&text, &kept) == OK)
        access_say(engine, ACCESS_SUBSCRIPTION, kept.name, bytes_of_buf(&text), first);
}

void subscription_shared(struct engine *engine, const struct subscription *subscription, bool removed) {
    tell(engine, subscription, removed, false);
}

void subscription_claimed(struct engine *engine, const struct subscription *subscription) {
    if (shared(subscription->name))
        access_say(engine, ACCESS_TAKER, bytes_of_text(subscription->name), bytes_of(engine->node_id, NODE_ID_BYTES), false);
}

static void place_write(struct engine *engine, const struct subscription *subscription, bool all) {
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    if (all) err = subscription_put_all(batch, subscription);
    if (err == OK && !all) subscription_put(batch, subscription);
    store_commit(engine->store, batch, 0);
    if (err != OK) engine_fail(engine, "out of memory for a subscription");
}

/* Invalidates the subscription's position at this node, so that its consumer must start over here. Used when the consumer has
   received objects from a sibling node, whose positions differ. */
static void place_void(const struct engine *engine, struct subscription *subscription) {
    subscription->at.gone = tombstones_elsewhere(tombstones_of(engine));
    subscription->told = true;
}

static void taker_heard(struct engine *engine, const struct access_line *line) {
    struct subscription *subscription = subscription_find(engine, line->key);
    if (!subscription || line->text.size == 0 || bytes_equal(line->text, bytes_of(engine->node_id, NODE_ID_BYTES))) return;
    place_void(engine, subscription);
    place_write(engine, subscription, false);
}

static void removed_here(struct engine *engine, struct subscription *subscription) {
    struct store_batch *batch = store_batch_new(engine->store);
    subscription_remove(engine, batch, subscription);
    store_commit(engine->store, batch, 0);
}

/* Creates at this node a subscription that a sibling node made. It delivers the objects that arrived here after the subscription's
   creation time. */
static void made_here(struct engine *engine, const struct kept_subscription *kept) {
    struct subscription *made = subscription_new(kept->name, kept->filter);
    struct access_line taker;
    uint64_t before = 0;
    if (!made) return;
    made->tlp_max = kept->tlp_max;
    made->exit = kept->exit;
    made->created_ms = kept->created_ms;
    if (store_cursor_at(engine->store, kept->created_ms * 1000, &before) != OK) before = 0;
    made->at = (struct fetch_position){before, tombstones_of(engine)->last};
    made->high = before;
    if (access_said(engine, ACCESS_TAKER, kept->name, &taker) && taker.text.size > 0) place_void(engine, made);
    if (subscription_insert(engine, &made) != OK) return;
    place_write(engine, made, true);
    subscription_groups(engine, made, false);
}

static void subscription_heard(struct engine *engine, const struct access_line *line) {
    struct subscription *held = subscription_find(engine, line->key);
    struct kept_subscription kept;
    bool made = line->text.size > 0 && kept_subscription_read(&kept, line->text) && bytes_equal(kept.name, line->key);
    if (held && made && held->created_ms == kept.created_ms) return;
    if (held) removed_here(engine, held);
    if (made && fields_name_valid(kept.name)) made_here(engine, &kept);
}

void subscriptions_share(struct engine *engine) {
    static const struct bytes begun = {(const uint8_t *)"", 0};
    struct access_line mark;
    if (!access_due(engine)) return;
    if (!access_said(engine, ACCESS_SUBSCRIPTION, begun, &mark)) {
        for (size_t i = 0; i < subscriptions_of(engine)->count; i++) tell(engine, subscriptions_of(engine)->list[i], false, true);
        access_say(engine, ACCESS_SUBSCRIPTION, begun, bytes_of_text("1"), true);
    }
    access_do(engine, ACCESS_SUBSCRIPTION, subscription_heard);
    access_do(engine, ACCESS_TAKER, taker_heard);
    held_share(engine);
    policy_hear(engine);
    if (access_done(engine)) policy_tell(engine);
}

void subscription_groups(struct engine *engine, const struct subscription *subscription, bool before) {
    struct filter_problem problem;
    struct filter *filter = NULL;
    if (!strstr(subscription->filter, "group") || filter_parse(&filter, bytes_of_text(subscription->filter), &problem) != OK)
        return;
    group_names_filter(engine, group_owner_subscription(subscription->number, subscription->created_ms), filter, before);
    filter_free(filter);
}

enum err subscriptions_groups_load(struct engine *engine) {
    for (size_t i = 0; i < subscriptions_of(engine)->count; i++)
        subscription_groups(engine, subscriptions_of(engine)->list[i], true);
    return OK;
}
