/* Lists detection rules, and records what a person has decided on them (node/control/requests_rules.h). */
#include "node/control/requests_rules.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/rule_gate.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"

#include <stdio.h>

#define TURN_ITEMS 16384
#define TURN_RULES 512
#define NAME_BYTES 160

static struct bytes name_cut(struct bytes name) {
    if (name.size > NAME_BYTES) name.size = NAME_BYTES;
    while (!pack_utf8_valid(name)) name.size--;
    return name;
}

static void row_put(struct document_rows *rows, struct engine *engine, const struct object_view *view, const struct rule *rule) {
    SCOPED struct buf protected = {0};
    rule_gate_protected(&protected, engine, rule);
    document_row(rows, KEY("author", AGENCY(engine, view->author)), KEY("cursor", view->cursor), KEY("id", view->item.id),
                 KEY("label", tlp_name(view->item.tlp)), KEY("language", rule_language_name(rule->language)),
                 KEY("name", name_cut(rule->name)), KEY("never_block", bytes_of_buf(&protected)),
                 KEY("state", rule_state_name(rule_gate_state(engine, view, rule))));
    rows->values.failed |= protected.failed;
}

enum err rules_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_verb_number *ask = frame->record;
    struct walk walk = {
        .engine = engine, .depth = WALK_OBJECTS, .after = ask->number, .past_damage = true, .items_max = TURN_ITEMS};
    struct plan plan = {.valueless = "indicator"};
    struct document_rows rows = {0};
    struct object_view view;
    struct jsontree tree;
    struct sight sight;
    struct rule rule;
    if (jsontree_init(&tree) != OK) return ERR_MEMORY;
    neverblock_fresh(engine);
    sight_of_person(&sight, engine, &client->principal);
    plan_walk(&plan, &walk);
    while (rows.count < TURN_RULES && walk_next(&walk, &view))
        if (rule_of_item(&rule, &tree, &view.item) && !view.item.revoked && sight_shows(&sight, &view))
            row_put(&rows, engine, &view, &rule);
    walk_leave(&walk);
    plan_free(&plan);
    jsontree_free(&tree);
    ledger_session_look(engine, client, sight_exit(&sight), client->principal.name);
    ledger_session_shown(engine, client, sight_exit(&sight), client->principal.name, rows.count);
    const enum err err = reply(client, frame, KEY("cursor", walk.done ? 0 : walk.after), KEY("rules", &rows));
    buf_free(&rows.values);
    return err;
}

/* Each decision has its row in the ledger. */
static enum err rule_decide(struct engine *engine, struct client *client, struct store_batch *batch, struct jsontree *tree,
                            uint64_t cursor, bool releases) {
    char about[ITEM_ID_BYTES_MAX + 2 * AGENCY_ID_BYTES + AGENCY_NAME_BYTES_MAX];
    struct object_view view;
    struct rule rule;
    enum err err = object_view_at(engine, &view, cursor);
    if (err == OK && !rule_of_item(&rule, tree, &view.item)) err = ERR_NOT_FOUND;
    if (err == OK) err = rule_gate_decide(engine, batch, &view, &rule, releases ? RULE_RELEASED : RULE_REFUSED);
    if (err != OK) return err;
    snprintf(about, sizeof about, "%.*s of %s", (int)view.item.id.size, (const char *)view.item.id.data,
             AGENCY(engine, view.author));
    ledger_act(engine, batch, client, releases ? "rule release" : "rule refuse", about);
    return OK;
}

enum err rules_ask_decide(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_rules *ask = frame->record;
    struct pack_reader cursors = pack_reader_of(ask->cursors.values);
    struct jsontree tree;
    uint64_t count = 0;
    if (ask->cursors.count > RULES_DECIDED_MAX) return ERR_LIMIT;
    if (jsontree_init(&tree) != OK) return ERR_MEMORY;
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    for (uint32_t i = 0; i < ask->cursors.count && err == OK; i++) {
        err = rule_decide(engine, client, batch, &tree, pack_read_uint(&cursors), bytes_equal_text(ask->verb, "release"));
        count += err == OK;
        if (err == ERR_NOT_FOUND || err == ERR_REVOKED) err = OK; /* it has ended since it was listed */
    }
    jsontree_free(&tree);
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    return err == OK ? server_counts(client, frame->tag, &count, 1) : err;
}
