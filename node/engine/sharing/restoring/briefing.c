#include "node/engine/sharing/restoring/briefing.h"

#include "node/base/dir.h"
#include "node/engine/sharing/restoring/backup_outbox.h"
#include "node/engine/sharing/restoring/held_outbox.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/siblings/lost_grants.h"

#include <string.h>

/* The node that made the backup counts only if it was copied, and is not lost. */
static bool can_brief(const struct engine *engine, const uint8_t *node_id) {
    if (!node_id) return false;
    return memcmp(node_id, memory_sync_of(engine)->former, NODE_ID_BYTES) != 0 || sibling_linked(engine, node_id);
}

static bool facts_needed(struct engine *engine, const uint8_t *node_id) {
    struct briefing *briefing = briefing_of(engine);
    if (memory_heard(engine, node_id)) return false;
    if (memory_heard(engine, memory_sync_of(engine)->former)) return false;
    /* The search reads the whole outbox, so it is repeated only when something was taken back. */
    if (!briefing->unsent || outbox_of(engine)->items < briefing->outbox_items) briefing->unsent = backup_outbox_unsent(engine);
    briefing->outbox_items = outbox_of(engine)->items;
    return briefing->unsent;
}

bool briefing_complete(struct engine *engine, bool *linked) {
    struct briefing *briefing = briefing_of(engine);
    bool away = false;
    briefing->awaited = 0;
    *linked = false;
    for (size_t i = 0; i < AGENCY_NODES_MAX && !briefing->waived; i++) {
        const uint8_t *node_id = sibling_at(engine, i);
        if (!can_brief(engine, node_id) || (common_records_answered(engine) && !facts_needed(engine, node_id))) continue;
        briefing->awaited |= 1u << i;
        *linked |= sibling_linked(engine, node_id);
        away |= !sibling_linked(engine, node_id);
    }
    if (briefing->awaited != 0) common_records_need(engine, away);
    /* A sibling's policy file is only copied. Status asks for the reload. */
    if (common_records_answered(engine) && ledger_policy_changed(engine)) return false;
    return briefing->waived || (briefing->awaited == 0 && !memory_awaited(engine));
}

void briefing_end(struct engine *engine) {
    backup_outbox_settle(engine);
    lost_grants_settle(engine);
    store_wait(engine->store);
    held_outbox_begin(engine);
    const enum err err = dir_remove(engine->settings.dir, DIR_HELD_BACK);
    if (err != OK && err != ERR_NOT_FOUND)
        engine_notice(engine, "the mark \"" DIR_HELD_BACK "\" cannot be removed: %s", err_text(err));
    if (!engine->replaying) engine_notice(engine, "this restored node waits for no other node any more, and sends objects again");
    engine->unbriefed = false;
    statement_again(engine);
    engine_wake_at(engine, 0);
}

void briefing_matters(struct engine *engine, const struct matter_visitor *visitor) {
    held_outbox_matters(engine, visitor);
    for (size_t i = 0; i < AGENCY_NODES_MAX && !engine->replaying; i++) {
        const uint8_t *node_id = sibling_at(engine, i);
        struct matter matter = {.source = secrecy_of_agency()};
        char hex[9];
        if (!node_id || (briefing_of(engine)->awaited >> i & 1u) == 0) continue;
        hex_encode(hex, bytes_of(node_id, 4));
        matter_id(&matter, MATTER_PROBLEM, "held-back-%s", hex);
        matter_cause(
            &matter, "restored.held-back",
            "this restored node sends no objects until node %s says what has changed since the backup: start that node, or "
            "revoke it if it is lost",
            hex);
        matter_command(&matter, "comity node list");
        visitor->visit(visitor->context, &matter);
    }
}
