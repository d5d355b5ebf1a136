/* What the engine does for carriers (node/engine/sharing/carriers). Here a story says who names whom, and what is handed over. The
   id of a block's entry stands for its key, which the world tells only to its readers. */
#include "gossip/core/carriers.h"
#include "tests/sim/item.h"
#include "tests/sim/world.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

void world_terms_tell(struct world *world, size_t node) {
    const struct world_node *self = &world->nodes[node];
    for (size_t i = 0; world->carrying && self->gossip && i < world->count; i++)
        gossip_terms_set(self->gossip, world->nodes[i].identity.agency_id,
                         (struct carrier_terms){.used = !self->uses_none, .served = !self->hidden && !self->serves_none});
}

void world_carriers_name(struct world *world, size_t node, size_t first, size_t count) {
    struct level level = {.features = FEATURES_HERE, .number = LEVEL_HERE, .carries = !world->nodes[node].hidden};
    SCOPED struct buf body = {0};
    for (size_t i = first; i < first + count; i++)
        if (i != node) memcpy(level.carriers[level.carrier_count++], world->nodes[i].identity.node_id, NODE_ID_BYTES);
    level_write(&body, &level);
    for (int i = 0; i < 100 && !world_may_publish(world, node); i++) world_run(world, 500);
    const uint64_t seq = world_publish_type(world, node, ENTRY_LEVEL, bytes_of_buf(&body));
    assert(seq != 0);
}

void world_hand(struct world *world, size_t author, uint64_t seq, size_t carrier, bool keep) {
    struct ledger_row *row = world_ledger(world, author, seq);
    if (keep && !ledger_handed(row, carrier)) {
        assert(row->handed_count < LEVEL_CARRIERS_MAX);
        row->handed[row->handed_count++] = (uint32_t)carrier;
    }
    world_step(
        world, author,
        &(struct event){.kind = EVENT_HAND,
                        .hand = {.node_id = world->nodes[carrier].identity.node_id, .seq = seq, .key = keep ? row->id : nullptr}});
}

const struct world_ticket *world_ticket_find(const struct world *world, size_t node, const uint8_t *ticket) {
    const struct world_node *self = &world->nodes[node];
    for (size_t i = 0; i < self->ticket_count; i++)
        if (memcmp(self->tickets[i].ticket, ticket, WIRE_TICKET_BYTES) == 0) return &self->tickets[i];
    return nullptr;
}

void world_keep_asked(struct world *world, size_t node, const struct action *action) {
    struct world_node *self = &world->nodes[node];
    const size_t author = world_node_of(world, action->keep.node_id);
    const struct ledger_row *row = world_ledger(world, author, action->keep.seq);
    if (!action->keep.ticket) {
        if (row && !ledger_reads(row, author, node)) disk_payload_drop(&self->disk, action->keep.node_id, action->keep.seq);
        return;
    }
    if (!world_ticket_find(world, node, action->keep.ticket)) {
        self->tickets = realloc(self->tickets, (self->ticket_count + 1) * sizeof *self->tickets);
        assert(self->tickets);
        self->tickets[self->ticket_count] = (struct world_ticket){.author = author, .seq = action->keep.seq};
        memcpy(self->tickets[self->ticket_count++].ticket, action->keep.ticket, WIRE_TICKET_BYTES);
    }
    struct item_event *item = item_new(world, ITEM_KEEP, node, 2 * world->sync_ms + 1);
    memcpy(item->id, action->keep.node_id, NODE_ID_BYTES);
    item->seq = action->keep.seq;
}

void world_keep_answer(struct world *world, size_t node, const uint8_t *node_id, uint64_t seq) {
    const struct world_node *self = &world->nodes[node];
    const struct ledger_row *row = world_ledger(world, world_node_of(world, node_id), seq);
    const bool taken = row && row->type == ENTRY_BLOCK && row->body.carriage == CARRIAGE_DIRECT &&
                       disk_entry(&self->disk, node_id, seq) && !gossip_recalled(self->gossip, node_id, seq);
    const struct block_body body = taken ? row->body : (struct block_body){0};
    world_step(
        world, node,
        &(struct event){.kind = EVENT_KEEP,
                        .keep = {node_id, seq, taken ? &body : nullptr, taken && disk_payload_here(&self->disk, node_id, seq)}});
}

void world_key_load(struct world *world, size_t node, uint64_t ticket, const uint8_t *node_id, uint64_t seq) {
    const size_t author = world_node_of(world, node_id);
    const struct ledger_row *row = world_ledger(world, author, seq);
    const bool reads = row && ledger_reads(row, author, node);
    world_step(world, node, &(struct event){.kind = EVENT_LOADED_KEY, .loaded_key = {ticket, reads ? row->id : nullptr}});
}
