#include "node/engine/sharing/restoring/completing.h"

#include "crypto/units.h"
#include "node/access/access_files.h"
#include "node/access/clients.h"
#include "node/base/moment.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/earlier_tools.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/token_uses.h"
#include "node/engine/sharing/restoring/copies.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/restoring/later_node.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/restoring/recovery.h"
#include "node/hook/settings/hook_file.h"

#include <string.h>

#define LOOK_MS      1000
#define PATIENT_MS   (5 * MINUTE_MS) /* after a start, in which a copy that catches up is no matter */
#define NAMES_BYTES  60
#define SETTING_MARK 1 /* follows the node's id in the key of its shared setting */

static_assert(AGENCY_NODES_MAX <= 64, "complete_nodes has a bit for each node");

static void keep(struct engine *engine) {
    struct completeness_row row = completeness_of(engine)->row;
    struct store_batch *batch = store_batch_new(engine->store);
    row.served = bytes_of_buf(&completeness_of(engine)->served);
    if (rows_put_record(batch, ROW_KEY(ROW_COMPLETENESS), completeness_row_schema(), &row) != OK)
        engine_fail(engine, "out of memory for the node's state");
    store_commit(engine->store, batch, 0);
}

/* --- the first start --- */

static void first_judge(struct engine *engine) {
    struct completeness *completeness = completeness_of(engine);
    const bool first = memcmp(gossip_agency(engine->gossip, 0)->nodes[0].id, engine->node_id, NODE_ID_BYTES) == 0;
    const bool empty = store_cursor_next(engine->store) <= 1 && !first && !restored_of(engine)->is;
    if (empty || agreements_of(engine)->awaited) {
        completeness->row = (struct completeness_row){.state = NODE_BEGUN_EMPTY, .before_ms = engine_wall_ms(engine)};
        return;
    }
    bool held;
    completeness->row.before_ms = later_node_since(engine, &held);
    if (!held) return;
    completeness->row.state = NODE_ADDED_LATER;
    for (const struct token_use *use = token_uses_of(engine)->rows; use < token_uses_of(engine)->rows + TOKENS_MAX; use++)
        if (use->token != 0) buf_put_u64(&completeness->served, use->token);
    /* No release has recorded which hooks and live clients were reading here, so all that exist now count. */
    if (tool_marks_gather(&completeness->served, engine) != OK)
        engine_notice(engine, "a file of hooks or live clients cannot be read: they are not served until this node is complete");
}

enum err completing_load(struct engine *engine) {
    struct completeness *completeness = completeness_of(engine);
    struct completeness_row *row = &completeness->row;
    struct buf value = {0};
    bool found;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_COMPLETENESS), &value, &found);
    if (err == OK && found && !completeness_row_read(row, bytes_of_buf(&value))) err = ERR_CORRUPT;
    if (err == OK) buf_put(&completeness->served, row->served);
    row->served = bytes_of(NULL, 0);
    buf_free(&value);
    if (err != OK) return err;
    if (!found) first_judge(engine);
    const bool copied = restored_of(engine)->note.beside && engine->replaying;
    if (copied && row->state == NODE_COMPLETE) row->state = NODE_COPYING;
    if (copied) buf_clear(&completeness->served); /* they pull at the sibling */
    if (!found || copied) keep(engine);
    return buf_result(&completeness->served);
}

void completing_free(struct engine *engine) { buf_free(&completeness_of(engine)->served); }

/* --- the siblings --- */

enum said { SAID_NOTHING, SAID_INCOMPLETE, SAID_COMPLETE };

static struct bytes setting_key(uint8_t out[static NODE_ID_BYTES + 1], const uint8_t *node_id) {
    memcpy(out, node_id, NODE_ID_BYTES);
    out[NODE_ID_BYTES] = SETTING_MARK;
    return bytes_of(out, NODE_ID_BYTES + 1);
}

static enum said said_by(const struct engine *engine, const uint8_t *node_id) {
    uint8_t key[NODE_ID_BYTES + 1];
    struct access_line line;
    if (!access_said(engine, ACCESS_HISTORY, setting_key(key, node_id), &line)) return SAID_NOTHING;
    return bytes_equal_text(line.text, "1") ? SAID_COMPLETE : SAID_INCOMPLETE;
}

static void siblings_tell(struct engine *engine) {
    const bool complete = node_is_complete(engine);
    uint8_t key[NODE_ID_BYTES + 1];
    if (said_by(engine, engine->node_id) == (complete ? SAID_COMPLETE : SAID_INCOMPLETE)) return;
    access_say(engine, ACCESS_HISTORY, setting_key(key, engine->node_id), bytes_of_text(complete ? "1" : "0"), false);
}

/* If no node says so of itself, the oldest has most. */
static uint64_t nodes_said_complete(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    uint64_t complete = 0, oldest = 0;
    for (size_t i = 0; i < own->node_count; i++) {
        if (own->nodes[i].revoked) continue;
        if (oldest == 0) oldest = UINT64_C(1) << i;
        if (said_by(engine, own->nodes[i].id) == SAID_COMPLETE) complete |= UINT64_C(1) << i;
    }
    return complete != 0 ? complete : oldest;
}

static uint64_t node_bit(const struct agency *own, const uint8_t *node_id) {
    const struct agency_node *node = agency_node_find(own, node_id);
    return node ? UINT64_C(1) << (node - own->nodes) : 0;
}

/* A2 said that it is complete, and went away. Then A1 imported an archive. So a complete node counts only siblings that are linked.
   An incomplete one counts all, for they have more than itself in any case. */
static uint64_t nodes_in_step(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const uint64_t self = node_bit(own, engine->node_id);
    uint64_t nodes = nodes_said_complete(engine);
    struct gossip_log_view log;
    for (size_t i = 0; i < own->node_count && (nodes & self); i++)
        if (!gossip_log_find(engine->gossip, own->nodes[i].id, &log) || !log.linked) nodes &= ~(UINT64_C(1) << i) | self;
    return nodes;
}

/* Nor does it count one that has yet to acknowledge a direct block. The row omits that, or each block would change it twice. */
uint64_t completing_nodes(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    uint64_t nodes = nodes_in_step(engine), forgotten;
    const uint64_t self = nodes & node_bit(own, engine->node_id);
    for (size_t i = 0; self != 0 && i < gossip_direct_count(engine->gossip, &forgotten); i++) {
        struct gossip_direct_view block;
        gossip_direct_view(engine->gossip, i, &block);
        for (size_t k = 0; k < block.waiting; k++) nodes &= ~node_bit(own, block.readers[k]) | self;
    }
    return nodes;
}

/* Only a younger node that calls itself incomplete surely has no more than this one. */
static const uint8_t *holder_find(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const struct agency_node *self = agency_node_find(own, engine->node_id);
    const uint8_t *holder = NULL;
    if (completeness_of(engine)->row.state < NODE_BEGUN_EMPTY) return NULL;
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++) {
        if (node == self || node->revoked) continue;
        const enum said said = said_by(engine, node->id);
        if (said == SAID_COMPLETE) return node->id;
        if (!holder && (said == SAID_NOTHING || !self || node < self)) holder = node->id;
    }
    return holder;
}

static void complete_now(struct engine *engine) {
    completeness_of(engine)->row.state = NODE_COMPLETE;
    completeness_of(engine)->look_ms = 0;
    buf_clear(&completeness_of(engine)->served);
    keep(engine);
}

void completing_work(struct engine *engine) {
    struct completeness *completeness = completeness_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    const bool copying = completeness->row.state == NODE_COPYING;
    if (copying) engine_wake_at(engine, now_ms < completeness->look_ms ? completeness->look_ms : now_ms + LOOK_MS);
    if (now_ms < completeness->look_ms && completeness->replaying == engine->replaying) return;
    completeness->replaying = engine->replaying;
    const uint8_t *holder = holder_find(engine);
    completeness->held = holder != NULL;
    if (holder) memcpy(completeness->holder, holder, NODE_ID_BYTES);
    if (copying ? copy_caught_up(engine) : !node_is_complete(engine) && !holder) complete_now(engine);
    completeness->look_ms = now_ms + LOOK_MS;
    siblings_tell(engine);
    const uint64_t nodes = nodes_in_step(engine);
    if (nodes == completeness->row.complete_nodes) return;
    completeness->row.complete_nodes = nodes;
    keep(engine);
}

/* --- telling people --- */

static void copying_tell(struct engine *engine, struct matter *matter) {
    char hex[9];
    const uint8_t *node_id = copies_of(engine)->awaited;
    hex_encode(hex, bytes_of(node_id, 4));
    matter_cause(matter, "node.copying",
                 "this new node serves no tool until it has what node %s has sent since the copy was made. That node has to run, "
                 "and to have confirmed this one. To do without it, declare this node complete",
                 hex);
}

static void lacking_tell(struct engine *engine, struct matter *matter, const uint8_t *holder) {
    const struct tokens *tokens = principals_token_list(engine);
    const struct live_clients *clients = principals_client_list(engine);
    const struct hook *hook;
    struct short_names served = {0};
    char hex[9], moment[MOMENT_TEXT_BYTES];
    for (size_t i = 0; tokens && i < tokens->count; i++)
        if (completeness_serves(engine, group_owner_token(tokens->items[i].hash)))
            short_names_add(&served, tokens->items[i].name, NAMES_BYTES);
    for (size_t i = 0; clients && i < clients->count; i++)
        if (completeness_serves(engine, tool_mark_client(&clients->items[i])))
            short_names_add(&served, clients->items[i].name, NAMES_BYTES);
    for (size_t i = 0; (hook = principals_hook_at(engine, i)); i++)
        if (completeness_serves(engine, tool_mark_hook(hook))) short_names_add(&served, bytes_of_text(hook->name), NAMES_BYTES);
    hex_encode(hex, bytes_of(holder, 4));
    moment_text(moment, completeness_of(engine)->row.before_ms);
    matter_cause(matter, "node.incomplete",
                 "this node lacks the objects from before %.10s, which node %s has, and refuses block lists. Tools that still get "
                 "short ones: %s. Replace it: wait for its outbox, export its ledger, add a node from that one's backup, and "
                 "revoke this one. Or declare it complete",
                 moment, hex, short_names_end(&served));
}

void completing_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
    const uint8_t *holder = completeness_holder(engine);
    const bool late = copies_of(engine)->waits && engine_monotonic_ms(engine) >= engine->started_monotonic_ms + PATIENT_MS;
    if (!holder && !(completeness_of(engine)->row.state == NODE_COPYING && late)) return;
    matter_id(&matter, MATTER_PROBLEM, "incomplete");
    if (holder)
        lacking_tell(engine, &matter, holder);
    else
        copying_tell(engine, &matter);
    matter_command(&matter, "comity node complete --confirm");
    visitor->visit(visitor->context, &matter);
}

enum err completeness_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const uint8_t *holder = completeness_holder(engine);
    return reply(client, frame, KEY("complete", completeness_gets_all(engine, &client->principal)),
                 KEY_HEX("earlier_objects_at", holder ? holder : engine->node_id, holder ? NODE_ID_BYTES : 0),
                 KEY_IF(completeness_shuts(engine), KEY("serves_no_tool", (bool)true)));
}

enum err completeness_ask_declare(struct engine *engine, struct client *client, const struct frame *frame) {
    if (engine->replaying) return server_refuse_as(client, ERR_BUSY, "node.restoring", WITH(why, recovery_reason(engine)));
    complete_now(engine);
    engine_settle(engine);
    return completeness_ask(engine, client, frame);
}
