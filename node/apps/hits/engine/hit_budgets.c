#include "node/apps/hits/engine/hit_budgets.h"

#include "gossip/codec/schema_table.h"
#include "node/control/matter.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/apps/hits/engine/asking.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

#define ALARMING_DAYS 3
#define SWEPT_A_ROUND 512

SCHEMA_EITHER(hit_spent, 4, NULL, IS(1), FIXED(agency_id), UINT(day), UINT_ROWS(points, kind_count), UINT(exhausted.first),
              UINT(exhausted.last), UINT(alarming.first), UINT(alarming.last));
SCHEMA_EITHER(hit_heard, 7, NULL, IS(1), FIXED(from.agency_id), FIXED(from.node_id), FIXED(id),
              UINT(kind, 1, COMPARISON_KIND_COUNT - 1), UINT(heard_ms), BIN(points, 0, HIT_POINTS_MAX *VOPRF_POINT_BYTES),
              BOOL(member));

uint32_t member_budget(enum comparison_kind kind) {
    if (kind == COMPARISON_ADDRESS) return 256;
    return kind == COMPARISON_DOMAIN || kind == COMPARISON_URL || kind == COMPARISON_HASH ? 1024 : 0;
}

/* --- accounts --- */

/* A clock that is set back does not begin a new day. */
struct hit_account *hit_account_of(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], bool member) {
    struct hit_budgets *budgets = hit_budgets_of(engine);
    const uint64_t day = engine_wall_ms(engine) / DAY_MS;
    size_t at = 0;
    while (at < budgets->count && (budgets->accounts[at].member != member ||
                                   memcmp(budgets->accounts[at].spent.agency_id, agency_id, AGENCY_ID_BYTES) != 0))
        at++;
    if (at == budgets->count) {
        struct hit_account *grown = array_room(budgets->accounts, budgets->count, &budgets->capacity, sizeof *grown);
        if (!grown) return NULL;
        budgets->accounts = grown;
        grown[budgets->count++] = (struct hit_account){.member = member};
        memcpy(grown[at].spent.agency_id, agency_id, AGENCY_ID_BYTES);
    }
    struct hit_account *account = &budgets->accounts[at];
    if (day > account->spent.day) {
        memset(account->spent.points, 0, sizeof account->spent.points);
        account->spent.day = day;
        account->parts = account->refusals = 0;
    }
    account->spent.kind_count = COMPARISON_KIND_COUNT;
    return account;
}

uint32_t hit_account_budget(const struct engine *engine, const struct hit_account *account, enum comparison_kind kind) {
    return account->member ? member_budget(kind) : hit_budget(engine, account->spent.agency_id, kind);
}

uint32_t hit_account_left(const struct engine *engine, const struct hit_account *account, enum comparison_kind kind) {
    const uint32_t budget = hit_account_budget(engine, account, kind), spent = account->spent.points[kind];
    return answerer_took_over_today(engine) || spent > budget ? 0 : budget - spent;
}

/* False: it is known already. */
static bool exhaustion_note(struct hit_spent *spent) {
    if (spent->exhausted.last == spent->day) return false;
    if (spent->exhausted.last + 1 != spent->day) spent->exhausted.first = spent->day;
    spent->exhausted.last = spent->day;
    if (spent->day - spent->exhausted.first + 1 >= ALARMING_DAYS) spent->alarming = spent->exhausted;
    return true;
}

enum err hit_account_charge(struct engine *engine, struct store_batch *batch, struct hit_account *account,
                            enum comparison_kind kind, size_t points) {
    struct hit_spent *spent = &account->spent;
    const bool covered = points <= hit_account_left(engine, account, kind);
    /* Whoever stays one question below the budget each day guesses just as much. */
    const bool exhausts = account->member && spent->points[kind] + points + HIT_POINTS_MAX > member_budget(kind);
    if (covered) spent->points[kind] += (uint32_t)points;
    if (!(exhausts && exhaustion_note(spent)) && !covered) return OK;
    const struct row_key key =
        account->member ? ROW_KEY(ROW_OFFER_SPENT, spent->agency_id) : ROW_KEY(ROW_HIT_SPENT, spent->agency_id);
    return rows_put_record(batch, key, hit_spent_schema(), spent);
}

static enum err account_load(struct engine *engine, const struct stored_row *row, bool member) {
    struct hit_spent spent = {0};
    if (!hit_spent_read(&spent, row->value)) return ERR_CORRUPT;
    struct hit_account *account = hit_account_of(engine, spent.agency_id, member);
    if (account) account->spent = spent;
    return account ? OK : ERR_MEMORY;
}

static enum err partner_load(void *engine, const struct stored_row *row) { return account_load(engine, row, false); }
static enum err member_load(void *engine, const struct stored_row *row) { return account_load(engine, row, true); }

enum err hit_budgets_load(struct engine *engine) {
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_HIT_SPENT), partner_load, engine);
    return err == OK ? rows_load(engine->store, ROW_RANGE(ROW_OFFER_SPENT), member_load, engine) : err;
}

void hit_budgets_free(struct engine *engine) {
    free(hit_budgets_of(engine)->accounts);
    *hit_budgets_of(engine) = (struct hit_budgets){0};
}

void hit_budgets_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct hit_budgets *budgets = hit_budgets_of(engine);
    for (size_t i = 0; i < budgets->count; i++) {
        const struct hit_spent *spent = &budgets->accounts[i].spent;
        const struct hit_run run = spent->alarming;
        struct matter matter = {.source = secrecy_of_agency(), .once = true, .since_ms = run.first * DAY_MS};
        char hex[9];
        if (run.last == 0 || run.last * DAY_MS + COMMUNITY_KEEP_MS < visitor->now_ms) continue;
        memcpy(matter.agency_id, spent->agency_id, AGENCY_ID_BYTES);
        hex_encode(hex, bytes_of(spent->agency_id, 4));
        matter_id(&matter, MATTER_TRUST, "guessing-%s-%llu", hex, (unsigned long long)run.first);
        matter_cause(&matter, "hit.guessing",
                     "%s has used up its budget of blind questions on %llu days running, and may be guessing what this agency "
                     "offers. Its supervisor can audit the questions",
                     AGENCY(engine, spent->agency_id), (unsigned long long)run.last - run.first + 1);
        matter_command(&matter, "comity hit heard %s", AGENCY(engine, spent->agency_id));
        visitor->visit(visitor->context, &matter);
    }
}

/* --- old questions --- */

struct sweep {
    struct hit_budgets *budgets;
    struct store_batch *batch;
    uint64_t now_ms;
    size_t seen, dropped;
};

static bool row_sweep(void *context, const struct stored_row *row) {
    struct sweep *sweep = context;
    struct hit_heard heard;
    struct hit_trace trace;
    uint64_t end_ms = UINT64_MAX;
    sweep->budgets->sweep_from = row->key;
    if (++sweep->seen == SWEPT_A_ROUND) return false;
    if (sweep->budgets->sweeping == 0 && hit_heard_read(&heard, row->value))
        end_ms = heard.heard_ms + (heard.member ? COMMUNITY_KEEP_MS : HEARD_KEEP_MS);
    /* The asker's trace outlasts the holder's points, whose clock may differ. */
    if (sweep->budgets->sweeping == 1 && hit_trace_read(&trace, row->value))
        end_ms = trace.asked_ms + (trace.member ? COMMUNITY_KEEP_MS : HEARD_KEEP_MS) + COMMUNITY_KEEP_MS;
    if (end_ms > sweep->now_ms) return true;
    rows_drop(sweep->batch, row->key);
    sweep->dropped++;
    return true;
}

void hit_budgets_work(struct engine *engine) {
    struct hit_budgets *budgets = hit_budgets_of(engine);
    const uint64_t day = engine_wall_ms(engine) / DAY_MS;
    if (budgets->swept_day == day) return;
    const struct row_range range = budgets->sweeping == 0 ? ROW_RANGE(ROW_HIT_HEARD) : ROW_RANGE(ROW_HIT_ASKED);
    struct sweep sweep = {budgets, store_batch_new(engine->store), clock_erase_ms(engine), 0, 0};
    const enum err err =
        rows_each_from(engine->store, range, budgets->sweep_from.text[0] ? budgets->sweep_from : range.prefix, row_sweep, &sweep);
    if (sweep.dropped > 0)
        store_commit(engine->store, sweep.batch, 0);
    else
        store_batch_free(sweep.batch);
    engine_wake_at(engine, 0);
    if (err == OK && sweep.seen == SWEPT_A_ROUND) return;
    budgets->sweep_from = (struct row_key){0};
    budgets->sweeping = !budgets->sweeping;
    if (budgets->sweeping == 0) budgets->swept_day = day;
}
