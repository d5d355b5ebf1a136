#include "node/engine/serving/query/subscriptions.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>

#define PLACE_BYTES     65 /* cursor, gone, high, taken, looked, matched, refused, delivered: 8 each; told: 1 */
#define PLACE_BYTES_OLD 64 /* without `told`, which is then assumed to be true */

/* The index at which a name is, or would be inserted. */
static size_t place_of(const struct subscriptions *all, struct bytes name, bool *found) {
    const size_t at = BISECT(i, 0, all->count, bytes_compare(bytes_of_text(all->list[i]->name), name) < 0);
    *found = at < all->count && bytes_equal_text(name, all->list[at]->name);
    return at;
}

struct subscription *subscription_find(struct engine *engine, struct bytes name) {
    bool found;
    size_t at = place_of(subscriptions_of(engine), name, &found);
    return found ? subscriptions_of(engine)->list[at] : NULL;
}

size_t subscriptions_behind(const struct engine *engine, struct bytes name) {
    bool found;
    size_t at = place_of(subscriptions_of(engine), name, &found);
    return found ? at + 1 : at;
}

static void one_free(struct subscription *subscription) {
    if (subscription) free(subscription->filter);
    free(subscription);
}

void subscriptions_free(struct engine *engine) {
    struct subscriptions *all = subscriptions_of(engine);
    for (size_t i = 0; i < all->count; i++) one_free(all->list[i]);
    free(all->list);
    *all = (struct subscriptions){0};
}

struct subscription *subscription_new(struct bytes name, struct bytes filter) {
    struct subscription *made = calloc(1, sizeof *made);
    if (!made) return NULL;
    made->filter = calloc(1, filter.size + 1);
    if (!made->filter) {
        free(made);
        return NULL;
    }
    memcpy(made->name, name.data, name.size);
    if (filter.size > 0) memcpy(made->filter, filter.data, filter.size);
    return made;
}

enum err subscription_insert(struct engine *engine, struct subscription **made) {
    struct subscriptions *all = subscriptions_of(engine);
    bool found;
    size_t at = place_of(all, bytes_of_text((*made)->name), &found);
    enum err err = found ? ERR_EXISTS : all->count >= SUBSCRIPTIONS_MAX ? ERR_FULL : OK;
    struct subscription **grown = array_room(all->list, all->count, &all->capacity, sizeof *grown);
    if (grown) all->list = grown;
    if (err == OK && !grown) err = ERR_MEMORY;
    if (err != OK) {
        one_free(*made);
        *made = NULL;
        return err;
    }
    if ((*made)->number == 0) (*made)->number = all->next;
    if ((*made)->number >= all->next) all->next = (*made)->number + 1;
    memmove(&all->list[at + 1], &all->list[at], (all->count - at) * sizeof *all->list);
    all->list[at] = *made;
    all->count++;
    return OK;
}

/* --- on disk --- */

SCHEMA(kept_subscription, STR(name), STR(filter, 0, FILTER_BYTES_MAX), UINT(tlp_max, 0, TLP_RED), UINT(exit, 0, POLICY_METRICS),
       UINT(created_ms));

void subscription_put(struct store_batch *batch, const struct subscription *subscription) {
    const struct subscription_counts *counts = &subscription->counts;
    const uint64_t values[] = {subscription->at.cursor, subscription->at.gone, subscription->high, subscription->taken_ms,
                               counts->looked,          counts->matched,       counts->refused,    counts->delivered};
    uint8_t place[PLACE_BYTES];
    for (size_t i = 0; i < sizeof values / sizeof *values; i++) put_be64(place + 8 * i, values[i]);
    place[PLACE_BYTES - 1] = subscription->told;
    rows_put(batch, ROW_KEY(ROW_SUBSCRIPTION_AT, subscription->number), bytes_of(place, sizeof place));
}

enum err subscription_put_all(struct store_batch *batch, const struct subscription *subscription) {
    struct buf value = {0};
    const struct kept_subscription kept = {bytes_of_text(subscription->name), bytes_of_text(subscription->filter),
                                           subscription->tlp_max, subscription->exit, subscription->created_ms};
    enum err err = kept_subscription_write(&value, &kept);
    if (err == OK) rows_put(batch, ROW_KEY(ROW_SUBSCRIPTION, subscription->number), bytes_of_buf(&value));
    buf_free(&value);
    subscription_put(batch, subscription);
    return err;
}

void subscription_remove(struct engine *engine, struct store_batch *batch, struct subscription *subscription) {
    struct subscriptions *all = subscriptions_of(engine);
    bool found;
    size_t at = place_of(all, bytes_of_text(subscription->name), &found);
    rows_erase(batch, ROW_KEY(ROW_SUBSCRIPTION, subscription->number)); /* a filter may name a value */
    rows_drop(batch, ROW_KEY(ROW_SUBSCRIPTION_AT, subscription->number));
    one_free(subscription);
    memmove(&all->list[at], &all->list[at + 1], (all->count - at - 1) * sizeof *all->list);
    all->count--;
}

static enum err place_load(struct engine *engine, struct subscription *into) {
    struct subscription_counts *counts = &into->counts;
    uint64_t *const values[] = {&into->at.cursor, &into->at.gone,   &into->high,      &into->taken_ms,
                                &counts->looked,  &counts->matched, &counts->refused, &counts->delivered};
    struct buf place = {0};
    enum err err = rows_need(engine->store, ROW_KEY(ROW_SUBSCRIPTION_AT, into->number), &place);
    if (err == OK && place.size != PLACE_BYTES && place.size != PLACE_BYTES_OLD) err = ERR_CORRUPT;
    for (size_t i = 0; err == OK && i < sizeof values / sizeof *values; i++) *values[i] = get_be64(place.data + 8 * i);
    into->told = err == OK && (place.size == PLACE_BYTES_OLD || place.data[PLACE_BYTES - 1] != 0);
    buf_free(&place);
    return err == ERR_NOT_FOUND ? ERR_CORRUPT : err;
}

static enum err one_load(void *context, const struct stored_row *row) {
    struct kept_subscription kept;
    if (!kept_subscription_read(&kept, row->value) || !fields_name_valid(kept.name)) return ERR_CORRUPT;
    struct subscription *made = subscription_new(kept.name, kept.filter);
    if (!made) return ERR_MEMORY;
    made->number = row->numbers[0];
    made->tlp_max = kept.tlp_max;
    made->exit = kept.exit;
    made->created_ms = kept.created_ms;
    enum err err = place_load(context, made);
    if (err == OK) return subscription_insert(context, &made);
    one_free(made);
    return err;
}

enum err subscriptions_load(struct engine *engine) {
    subscriptions_of(engine)->next = 1;
    return rows_load(engine->store, ROW_RANGE(ROW_SUBSCRIPTION), one_load, engine);
}

uint64_t subscriptions_heard(const struct engine *engine) {
    uint64_t heard = UINT64_MAX;
    for (size_t i = 0; i < subscriptions_of(engine)->count; i++) {
        const struct subscription *subscription = subscriptions_of(engine)->list[i];
        /* A fresh consumer has seen nothing that could be withdrawn. */
        bool fresh = subscription->at.cursor == 0 && subscription->high == 0;
        if (!fresh && subscription->at.gone < heard) heard = subscription->at.gone;
    }
    return heard;
}

/* A filter may quote a value of any label. */
enum err subscriptions_person(struct person_query *query) {
    const struct subscriptions *all = subscriptions_of(query->engine);
    struct buf line = {};
    for (size_t i = 0; i < all->count && !line.failed; i++) {
        buf_clear(&line);
        buf_put_format(&line, "%s: %s", all->list[i]->name, all->list[i]->filter);
        (void)person_entry_goes(query, &(struct person_entry){"x-comity-subscription", TLP_RED, bytes_of_buf(&line),
                                                              .remedy = "comity subscription remove NAME"});
    }
    const enum err err = buf_result(&line);
    buf_free(&line);
    return err;
}
