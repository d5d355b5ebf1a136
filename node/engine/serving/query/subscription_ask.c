/* Clients' requests about subscriptions: add, list, show, test, rewind, remove. */
#include "node/engine/serving/query/fetch.h"

#include "node/control/requests_objects.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shown.h"
#include "node/base/moment.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/holdings/recall/recalls.h"

#define LIST_BYTES_MAX (512 * 1024) /* most bytes of one reply that lists subscriptions; the client requests the rest */

/* --- documents --- */

static uint64_t behind(const struct engine *engine, const struct subscription *subscription) {
    uint64_t last = last_cursor(engine);
    return last > subscription->at.cursor ? last - subscription->at.cursor : 0;
}

static const char *label_of(const struct subscription *subscription) {
    return subscription->tlp_max == TLP_NONE ? "" : tlp_name(subscription->tlp_max);
}

static const char *moment_of(uint64_t ms, char text[static MOMENT_TEXT_BYTES]) {
    if (ms != 0) moment_text(text, ms);
    return text;
}
#define MOMENT(ms) moment_of(ms, (char[MOMENT_TEXT_BYTES]){0})

static void row_put(const struct engine *engine, struct buf *out, const struct subscription *subscription) {
    document_map(out, KEY("behind", behind(engine, subscription)), KEY("delivered", subscription->counts.delivered),
                 KEY("exit", policy_exit_name(subscription->exit)), KEY("filter", subscription->filter),
                 KEY("name", subscription->name), KEY("taken", MOMENT(subscription->taken_ms)),
                 KEY("tlp_max", label_of(subscription)));
}

static void all_put(const struct engine *engine, struct buf *out, const struct subscription *subscription) {
    const struct subscription_counts *counts = &subscription->counts;
    document_map(out, KEY("behind", behind(engine, subscription)), KEY("created", MOMENT(subscription->created_ms)),
                 KEY("cursor", subscription->at.cursor), KEY("delivered", counts->delivered),
                 KEY("exit", policy_exit_name(subscription->exit)), KEY("filter", subscription->filter),
                 KEY("gone", subscription->at.gone), KEY("looked", counts->looked), KEY("matched", counts->matched),
                 KEY("name", subscription->name), KEY("refused", counts->refused), KEY("taken", MOMENT(subscription->taken_ms)),
                 KEY("tlp_max", label_of(subscription)));
}

static enum err answer(const struct engine *engine, struct client *client, const struct frame *frame,
                       const struct subscription *subscription) {
    struct buf document = {0};
    /* Only command-line users get a subscription's statistics, because these count objects that the policy withheld and objects
       that other consumers received. */
    if (client->principal.role == BY_LOGIN)
        all_put(engine, &document, subscription);
    else
        document_map(&document, KEY("cursor", subscription->at.cursor), KEY("exit", policy_exit_name(subscription->exit)),
                     KEY("gone", subscription->at.gone), KEY("name", subscription->name));
    return server_document(client, frame->tag, &document);
}

/* --- the requests --- */

static void commit(struct engine *engine, struct store_batch *batch, enum err err) {
    if (err == OK)
        store_commit(engine->store, batch, 0);
    else
        engine_fail(engine, "out of memory for a subscription");
}

/* If an earlier subscription had the same name, prepares the new one to reset that subscription's consumers, and returns true.
   Those consumers may hold objects that the new subscription does not show, and have missed withdrawals. They start from the
   beginning, whatever start position the request gives for new consumers. */
static bool former_heed(struct engine *engine, struct subscription *made) {
    struct consumer_stand stand;
    consumer_of_subscription(&stand, made);
    if (!consumers_find(consumers_of(engine), &stand)) return false;
    made->told = true;
    made->high = last_cursor(engine);
    return true;
}

/* Stores a new subscription. If an earlier subscription had the same name (`former`), its consumers are reset by a fence among the
   tombstones; writing the fence also wakes consumers that are waiting for new objects. If other tombstones are being written just
   now, that write wakes the consumers instead, and the fence is set at their next request. */
static void made_keep(struct engine *engine, struct store_batch *batch, const struct subscription *made, bool former) {
    struct consumer_stand stand;
    enum err err = subscription_put_all(batch, made);
    former = former && !recalls_of(engine)->writing;
    consumer_of_subscription(&stand, made);
    if (err == OK && former) err = consumers_fence(engine, batch, &stand, 1);
    if (err == OK && former)
        withdraw_commit(engine, batch);
    else
        commit(engine, batch, err);
}

/* An operator may make the same subscription at each node, as earlier versions required. Returns the identical subscription that
   another node has already shared; null: there is none. */
static struct subscription *made_before(struct engine *engine, const struct ask_subscription_add *asked) {
    struct subscription *held = shown_matters(engine) ? subscription_find(engine, asked->name) : NULL;
    bool same =
        held && bytes_equal_text(asked->filter, held->filter) && held->tlp_max == asked->tlp_max && held->exit == asked->exit;
    return same ? held : NULL;
}

enum err subscription_ask_add(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_subscription_add *ask = frame->record;
    struct selection selection;
    if (!fields_name_valid(ask->name))
        return server_refuse_as(client, ERR_RANGE, "subscription.name", WITH(most, SUBSCRIPTION_NAME_BYTES_MAX));
    if (!principal_takes(engine, client, ask->name, ask->exit))
        return server_refuse_as(client, ERR_DENIED, "subscription.name-denied");
    enum err err = selection_read(&selection, engine, client, &(struct selector){.filter = ask->filter});
    if (err != OK) return err;
    selection_free(&selection);
    if (made_before(engine, ask)) return answer(engine, client, frame, made_before(engine, ask));
    struct subscription *made = subscription_new(ask->name, ask->filter);
    struct store_batch *batch = store_batch_new(engine->store);
    if (!made) err = ERR_MEMORY;
    if (made) {
        made->tlp_max = ask->tlp_max;
        made->exit = ask->exit;
        made->created_ms = engine_wall_ms(engine);
        made->at = (struct fetch_position){ask->from_start ? 0 : last_cursor(engine), tombstones_of(engine)->last};
        made->high = made->at.cursor;
        err = subscription_insert(engine, &made);
    }
    bool former = err == OK && former_heed(engine, made);
    if (err != OK) {
        store_batch_free(batch);
        return server_refuse_as(client, err,
                                err == ERR_EXISTS ? "subscription.exists"
                                : err == ERR_FULL ? "subscription.too-many"
                                                  : "subscription.not-created",
                                WITH(why, err_text(err)));
    }
    made_keep(engine, batch, made, former);
    subscription_groups(engine, made, false);
    subscription_shared(engine, made, false);
    if (ask->from_start) subscription_claimed(engine, made); /* or the other nodes would begin at this moment */
    return answer(engine, client, frame, made);
}

enum err subscription_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_subscription_list *ask = frame->record;
    struct document_rows rows = {0};
    size_t at = ask->after.size > 0 ? subscriptions_behind(engine, ask->after) : 0;
    for (; at < subscriptions_of(engine)->count && rows.values.size < LIST_BYTES_MAX; at++, rows.count++)
        row_put(engine, &rows.values, subscriptions_of(engine)->list[at]);
    (void)reply(client, frame, KEY("more", (bool)(at < subscriptions_of(engine)->count)), KEY("subscriptions", &rows));
    buf_free(&rows.values);
    return OK;
}

enum err subscription_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    struct subscription *subscription;
    enum err err = selection_subscription(engine, client, ((const struct ask_named *)frame->record)->name, &subscription);
    return err == OK ? answer(engine, client, frame, subscription) : err;
}

enum err subscription_ask_rewind(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_subscription_rewind *ask = frame->record;
    const uint64_t cursor = ask->cursor;
    struct subscription *subscription;
    enum err err = selection_subscription(engine, client, ask->name, &subscription);
    if (err != OK) return err;
    if (cursor > last_cursor(engine))
        return server_refuse_as(client, ERR_RANGE, "subscription.cursor", WITH(newest, last_cursor(engine)), WITH(cursor, cursor));
    struct store_batch *batch = store_batch_new(engine->store);
    subscription->at.cursor = cursor;
    subscription->rewound = true;
    if (cursor > subscription->high) subscription->high = cursor;
    subscription_put(batch, subscription);
    commit(engine, batch, OK);
    return answer(engine, client, frame, subscription);
}

enum err subscription_ask_remove(struct engine *engine, struct client *client, const struct frame *frame) {
    struct subscription *subscription;
    enum err err = selection_subscription(engine, client, ((const struct ask_named *)frame->record)->name, &subscription);
    if (err != OK) return err;
    (void)answer(engine, client, frame, subscription);
    subscription_shared(engine, subscription, true);
    struct store_batch *batch = store_batch_new(engine->store);
    subscription_remove(engine, batch, subscription);
    commit(engine, batch, OK);
    return OK;
}

enum err subscription_ask_test(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_subscription_test *ask = frame->record;
    struct subscription *subscription = NULL;
    enum err err = ask->name.size > 0 ? selection_subscription(engine, client, ask->name, &subscription) : OK;
    return err == OK ? fetch_test(engine, client, frame->tag, subscription, ask->filter, ask->limit) : err;
}
