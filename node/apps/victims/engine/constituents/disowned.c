#include "node/apps/victims/engine/constituents/disowned.h"

#include "node/apps/victims/engine/constituents/table.h"
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <sys/param.h>

#define WAITING_MAX 100000
#define LISTED_MAX  1000
#define SWEEP_MS    HOUR_MS

struct waiting {
    uint64_t id; /* id_of */
    uint64_t constituent, host, since_ms;
    bool found; /* by the look that is under way */
};

static uint64_t id_of(const struct engine *engine, uint64_t constituent, uint64_t host) {
    uint8_t both[16];
    put_be64(both, constituent);
    put_be64(both + 8, host);
    return store_id_mark(engine->store, bytes_of(both, sizeof both)) | 1;
}

static struct hashtable *waiting_all(const struct engine *engine) { return &disowned_answers_of(engine)->waiting; }

static struct waiting *waiting_find(const struct engine *engine, uint64_t constituent, uint64_t host) {
    return waiting_all(engine)->count > 0 ? hashtable_find(waiting_all(engine), id_of(engine, constituent, host)) : NULL;
}

bool disowned_waits(const struct engine *engine, uint64_t constituent, uint64_t host) {
    return waiting_find(engine, constituent, host) != NULL;
}

static enum err waiting_add(struct engine *engine, uint64_t constituent, uint64_t host, uint64_t since_ms) {
    struct waiting *row = hashtable_put(waiting_all(engine), sizeof *row, id_of(engine, constituent, host));
    if (row) *row = (struct waiting){row->id, constituent, host, since_ms, false};
    return row ? OK : ERR_MEMORY;
}

static void waiting_drop(struct engine *engine, struct store_batch *batch, struct waiting *row) {
    rows_drop(batch, ROW_KEY(ROW_DISOWNED_WAITS, row->constituent, row->host));
    hashtable_remove(waiting_all(engine), row);
}

static enum err waiting_load(void *engine, const struct stored_row *row) {
    return row->value.size == 8 ? waiting_add(engine, row->numbers[0], row->numbers[1], get_be64(row->value.data)) : ERR_CORRUPT;
}

enum err disowned_answers_load(struct engine *engine) {
    return rows_load(engine->store, ROW_RANGE(ROW_DISOWNED_WAITS), waiting_load, engine);
}

void disowned_answers_free(struct engine *engine) { hashtable_free(waiting_all(engine)); }

/* --- a constituent's hosts --- */

struct looking {
    struct engine *engine;
    uint64_t constituent;
    struct hashtable chosen;   /* hosts that are sought; each is removed when it is found */
    struct buf found;          /* those hosts */
    struct document_rows rows; /* of a list */
};

static bool host_waits(void *context, uint64_t host) {
    const struct looking *looking = context;
    struct waiting *row = waiting_find(looking->engine, looking->constituent, host);
    if (row) row->found = true;
    return row != NULL;
}

enum err disowned_sum_without(struct engine *engine, uint64_t constituent, struct constituent_sum *out) {
    return constituent_hosts_sum(engine, constituent, host_waits, &(struct looking){engine, .constituent = constituent}, out);
}

static bool host_seek(void *context, uint64_t host) {
    struct looking *looking = context;
    void *chosen = hashtable_find(&looking->chosen, id_of(looking->engine, looking->constituent, host));
    if (!chosen) return true;
    hashtable_remove(&looking->chosen, chosen);
    if (!disowned_waits(looking->engine, looking->constituent, host)) buf_put_u64(&looking->found, host);
    return true;
}

enum err disowned_note(struct engine *engine, uint64_t constituent, const struct host_problem *chosen, size_t count,
                       size_t *noted) {
    struct looking looking = {engine, .constituent = constituent};
    const uint64_t now_ms = engine_wall_ms(engine);
    struct constituent_sum sum;
    enum err err = OK;
    *noted = 0;
    for (size_t i = 0; err == OK && i < count; i++)
        if (hashtable_note(&looking.chosen, id_of(engine, constituent, chosen[i].host)) == ERR_MEMORY) err = ERR_MEMORY;
    if (err == OK) err = constituent_hosts_sum(engine, constituent, host_seek, &looking, &sum);
    if (err == OK) err = waiting_all(engine)->count + looking.found.size / 8 > WAITING_MAX ? ERR_FULL : buf_result(&looking.found);
    struct store_batch *batch = store_batch_new(engine->store);
    for (; err == OK && *noted < looking.found.size / 8; ++*noted) {
        const uint64_t host = get_be64(looking.found.data + 8 * *noted);
        rows_put_numbers(batch, ROW_KEY(ROW_DISOWNED_WAITS, constituent, host), &now_ms, 1);
        err = waiting_add(engine, constituent, host, now_ms);
    }
    store_commit(engine->store, batch, 0);
    hashtable_free(&looking.chosen);
    buf_free(&looking.found);
    return err;
}

size_t disowned_undo(struct engine *engine, uint64_t constituent) {
    struct hashtable *all = waiting_all(engine);
    const size_t before = all->count;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t slot = 0; slot < all->capacity; slot++)
        for (struct waiting *row; (row = hashtable_at(all, slot)) && row->constituent == constituent;)
            waiting_drop(engine, batch, row);
    store_commit(engine->store, batch, 0);
    return before - all->count;
}

/* Calls `look` once for each constituent that has answers waiting. It sets `found` in those whose host it meets. */
static enum err constituents_each(struct looking *looking, enum err (*look)(struct looking *looking)) {
    struct hashtable *all = waiting_all(looking->engine), done = {0};
    enum err err = OK;
    for (struct waiting *row = NULL; (row = hashtable_each(all, row));) row->found = false;
    for (const struct waiting *row = NULL; (err == OK || err == ERR_EXISTS) && (row = hashtable_each(all, row));) {
        looking->constituent = row->constituent;
        err = hashtable_note(&done, row->constituent);
        if (err == OK && constituent_find(looking->engine, row->constituent)) err = look(looking);
    }
    hashtable_free(&done);
    return err == ERR_EXISTS ? OK : err;
}

/* --- answers whose host has gone, or is another constituent's now --- */

static enum err hosts_find(struct looking *looking) {
    struct constituent_sum sum;
    return disowned_sum_without(looking->engine, looking->constituent, &sum);
}

static enum err sweep(struct engine *engine) {
    struct hashtable *all = waiting_all(engine);
    if (all->count == 0 || !constituent_hosts_complete(engine)) return OK;
    disowned_answers_of(engine)->reads_seen = constituents_watch_of(engine)->reads;
    disowned_answers_of(engine)->sweep_ms = engine_monotonic_ms(engine) + SWEEP_MS;
    const enum err err = constituents_each(&(struct looking){.engine = engine}, hosts_find);
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t slot = 0; slot < all->capacity;) {
        struct waiting *row = hashtable_at(all, slot);
        if (row && !row->found)
            waiting_drop(engine, batch, row);
        else
            slot++;
    }
    store_commit(engine->store, batch, 0);
    return OK;
}

void disowned_answers_work(struct engine *engine) {
    const struct disowned_answers *state = disowned_answers_of(engine);
    if (state->reads_seen == constituents_watch_of(engine)->reads && engine_monotonic_ms(engine) < state->sweep_ms) return;
    const enum err err = sweep(engine);
    if (err != OK) engine_notice(engine, "the constituents' answers cannot be compared with their hosts: %s", err_text(err));
}

void disowned_answers_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = UINT64_MAX};
    if (waiting_all(engine)->count == 0) return;
    for (const struct waiting *row = NULL; (row = hashtable_each(waiting_all(engine), row));) {
        matter.since_ms = MIN(matter.since_ms, row->since_ms);
        matter.renewed_ms = MAX(matter.renewed_ms, row->since_ms);
    }
    matter_id(&matter, MATTER_FINDINGS, "not-theirs");
    matter_cause(&matter, "constituents.disowned", "constituents say that hosts are not theirs; confirm or reject each: %zu",
                 waiting_all(engine)->count);
    matter_command(&matter, "comity constituent disowned");
    matter_subject(&matter, ABOUT_CONSTITUENTS, bytes_of(NULL, 0), 0);
    visitor->visit(visitor->context, &matter);
}

/* --- requests --- */

static bool host_list(void *context, const struct constituent_host *host) {
    struct looking *looking = context;
    struct waiting *row = waiting_find(looking->engine, looking->constituent, host->host);
    char id[CONSTITUENT_ID_BYTES];
    if (!row || row->found) return true;
    row->found = true;
    constituent_id_text(id, row->id);
    document_row(&looking->rows, KEY("id", id), KEY("constituent", constituent_find(looking->engine, row->constituent)->name),
                 KEY("host", host->text), KEY("since_ms", row->since_ms));
    return looking->rows.count < LISTED_MAX;
}

static enum err hosts_list(struct looking *looking) {
    size_t total;
    if (looking->rows.count == LISTED_MAX) return OK;
    return constituent_hosts_each(looking->engine, looking->constituent, SIZE_MAX, host_list, looking, &total);
}

enum err disowned_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    struct looking looking = {.engine = engine};
    enum err err = constituents_allowed(client);
    if (err == OK) err = sweep(engine);
    if (err == OK) err = constituents_each(&looking, hosts_list);
    if (err == OK && looking.rows.count > 0) {
        ledger_access(engine, client, "constituent disowned");
        ledger_client_of(client)->look.shown += looking.rows.count;
    }
    if (err == OK) err = reply(client, frame, KEY("disowned", &looking.rows), KEY("total", waiting_all(engine)->count));
    buf_free(&looking.rows.values);
    return err;
}

enum err disowned_ask_decide(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    const uint64_t id = constituent_id_read(ask->name);
    size_t marked;
    enum err err = constituents_allowed(client);
    if (err != OK) return err;
    struct waiting *row = id != 0 ? hashtable_find(waiting_all(engine), id) : NULL;
    if (!row) return server_refuse_as(client, ERR_NOT_FOUND, "constituent.no-answer");
    if (bytes_equal_text(ask->verb, "confirm")) {
        if (!constituent_hosts_complete(engine)) return server_refuse_as(client, ERR_BUSY, "node.starting");
        err = constituent_hosts_mark(engine, row->constituent, &(struct host_problem){.host = row->host}, 1, FINDING_NOT_OURS,
                                     &marked);
    }
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    waiting_drop(engine, batch, row);
    store_commit(engine->store, batch, 0);
    return reply(client, frame, KEY("id", ask->name));
}
