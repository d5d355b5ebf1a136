/* What `comity status` says of the tools: how many values may be blocked, and when each tool last read from this node. */
#include "node/access/token_file.h"
#include "node/base/moment.h"
#include "node/control/bodies.h"
#include "node/engine/serving/tools/faded.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/holdings/blocking/shortfall.h"
#include "node/engine/holdings/blocking/blocklists.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/policy/token_uses.h"
#include "node/engine/serving/query/subscriptions.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"

/* To count, the node builds a blocklist and keeps it in memory. A health check must not cause that in a large store. */
#define COUNTED_CURSORS_MAX 100000
#define TOKENS_COUNTED      16 /* each may need a blocklist of its own */
#define SUBSCRIPTIONS_TOLD  1000

struct tools {
    struct document_rows rows;
    uint64_t now_ms;
    const struct blocklist *all; /* of every value that may be blocked; null: it is not up to date */
    bool counting;               /* a token's list is not yet */
};

static uint64_t ago_s(const struct tools *tools, uint64_t ms) { return tools->now_ms > ms ? (tools->now_ms - ms) / 1000 : 0; }

static void tokens_put(struct engine *engine, struct tools *tools) {
    char why[TOKEN_FILE_WHY_BYTES];
    struct tokens tokens;
    const bool read = token_file_read(&tokens, NULL, engine->settings.dir, why) == OK;
    for (size_t i = 0, counted = 0; read && i < tokens.count; i++) {
        const struct token *token = &tokens.items[i];
        const struct token_use use = token_use_of(engine, token);
        const uint64_t overdue_ms = token_use_overdue_ms(&use);
        struct shortfall lacking = {0};
        const bool counts = tools->all && !tools->counting && counted < TOKENS_COUNTED;
        const enum err err = counts
                                 ? shortfall_count(engine, tools->all, token, claims_end(engine) <= COUNTED_CURSORS_MAX, &lacking)
                                 : ERR_NOT_FOUND;
        counted += err != ERR_NOT_FOUND;
        tools->counting |= err == ERR_BUSY;
        document_row(&tools->rows, KEY_IF(use.last_ms != 0, KEY("ago_s", ago_s(tools, use.last_ms))),
                     KEY("expired", (bool)(token->expires_ms != 0 && token->expires_ms <= tools->now_ms)), KEY("kind", "token"),
                     KEY_IF(lacking.values > 0, KEY("lacking_values", lacking.values)),
                     KEY_IF(lacking.values > 0, KEY("lacking_why", (const char *)lacking.why)), KEY("name", token->name),
                     KEY("stopped", (bool)(overdue_ms != 0 && overdue_ms <= tools->now_ms)));
    }
    tokens_free(&tokens);
}

/* A hook that runs a command has a subscription, and stands there. */
static void hook_put(void *context, struct bytes hook) {
    struct tools *tools = context;
    uint64_t last_ms = 0;
    if (!bytes_equal_text(document_string(hook, "kind"), "file")) return;
    const bool written = moment_parse(&last_ms, document_string(hook, "last"));
    document_row(&tools->rows, KEY_IF(written, KEY("ago_s", ago_s(tools, last_ms))), KEY("kind", "hook"),
                 KEY("name", document_string(hook, "name")));
}

static void subscriptions_put(const struct engine *engine, struct tools *tools) {
    const struct subscriptions *all = subscriptions_of(engine);
    for (size_t i = 0; i < all->count && i < SUBSCRIPTIONS_TOLD; i++) {
        const struct subscription *one = all->list[i];
        document_row(&tools->rows, KEY_IF(one->taken_ms != 0, KEY("ago_s", ago_s(tools, one->taken_ms))),
                     KEY("kind", "subscription"), KEY("name", one->name));
    }
}

struct blocked {
    uint64_t values, faded;
    enum err faded_err; /* as faded_count returns it */
};

static const char *state_name(enum err err) { return err == OK ? "counted" : err == ERR_BUSY ? "counting" : "unknown"; }

/* One step of counting. ERR_BUSY: ask again. */
static enum err blocked_count(struct engine *engine, const struct client *client, bool patient, struct blocked *out) {
    struct blocklist *list;
    enum err err = blocklist_enter(engine, &client->principal, &list);
    if (err != OK) return err;
    neverblock_fresh(engine);
    /* A list must not change while another reply sends it. */
    if (!blocklist_current(engine, list))
        err = list->senders > 0 ? ERR_BUSY : blocklist_refresh(engine, list, blocklist_goal(engine, list));
    out->values = list->set.values.count;
    if (err == OK) out->faded_err = faded_count(engine, list, patient, &out->faded);
    blocklist_leave(engine, list);
    return err;
}

enum err tools_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const bool patient = ((const struct ask_flag *)frame->record)->on;
    const bool wanted = patient || claims_end(engine) <= COUNTED_CURSORS_MAX;
    struct tools tools = {.now_ms = engine_wall_ms(engine)};
    struct blocked blocked = {0};
    const enum err counted = !wanted             ? ERR_TOO_BIG
                             : engine->replaying ? ERR_DENIED
                                                 : blocked_count(engine, client, patient, &blocked);
    const char *state = wanted ? state_name(counted) : "not asked";
    const size_t subscriptions = subscriptions_of(engine)->count;
    struct blocklist *all = NULL;
    if (counted == OK && blocklist_enter(engine, &client->principal, &all) == OK) tools.all = all;
    tokens_put(engine, &tools);
    if (all) blocklist_leave(engine, all);
    document_each(bytes_of_buf(&hook_desk_of(engine)->document), "hooks", hook_put, &tools);
    subscriptions_put(engine, &tools);
    const enum err err =
        reply(client, frame, KEY("blocked_state", state), KEY_IF(counted == OK, KEY("blocked_values", blocked.values)),
              KEY_IF(counted == OK, KEY("faded_state", state_name(blocked.faded_err))),
              KEY_IF(counted == OK, KEY("faded_values", blocked.faded)), KEY_IF(tools.counting, KEY("lacking_state", "counting")),
              KEY("tools", &tools.rows),
              KEY("tools_left_out", subscriptions > SUBSCRIPTIONS_TOLD ? subscriptions - SUBSCRIPTIONS_TOLD : 0));
    buf_free(&tools.rows.values);
    return err;
}
