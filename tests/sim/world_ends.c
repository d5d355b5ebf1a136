#include "gossip/core/clocks.h"
#include "tests/sim/world.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* Objects expire, and nodes remove them as gossip/core/clocks.h decides. Every second author acts like the released version, which
   trusts its own clock alone and recalls what has expired by it. Invariant ValidStays: no node discards an object that is really
   still valid. */

#define SWEEP_MS 3000
#define SLACK_MS (20ull * 60 * 1000) /* clocks may be ten minutes off, and partners report their time in whole minutes */

static bool released(size_t node) { return node % 2 == 1; }

void world_ends_add(struct world *world, size_t author, struct ledger_row *row) {
    world->ends = realloc(world->ends, (world->end_count + 1) * sizeof *world->ends);
    assert(world->ends);
    row->ends_ms = WORLD_EPOCH_MS + world->now_ms + world->life_ms;
    row->ends_apart = row->body.expires_ms != row->ends_ms;
    world->ends[world->end_count++] = (struct world_end){(uint32_t)author, row->seq};
}

bool world_over(const struct world *world, const struct ledger_row *row) {
    uint64_t soon_ms = WORLD_EPOCH_MS + world->now_ms + SLACK_MS;
    return row->type == ENTRY_BLOCK && (row->body.expires_ms <= soon_ms || (row->ends_ms != 0 && row->ends_ms <= soon_ms));
}

uint64_t world_erase_ms(struct world *world, size_t node) {
    uint64_t clock_ms = world_wall_ms(world, node), monotonic_ms = world->now_ms + 1000;
    return clocks_erase_ms(gossip_clocks(world->nodes[node].gossip, clock_ms, monotonic_ms), clock_ms, monotonic_ms);
}

uint64_t world_earliest_ms(struct world *world, size_t node) {
    uint64_t clock_ms = world_wall_ms(world, node), monotonic_ms = world->now_ms + 1000;
    return clocks_earliest_ms(gossip_clocks(world->nodes[node].gossip, clock_ms, monotonic_ms), clock_ms, monotonic_ms);
}

static bool close(uint64_t a_ms, uint64_t b_ms) { return a_ms <= b_ms + SLACK_MS && b_ms <= a_ms + SLACK_MS; }

/* True if at least three partners have reported a time, and most of them the right one. */
static bool told_right(const struct world *world, const struct clocks *clocks, uint64_t clock_ms) {
    unsigned right = 0;
    int64_t ahead_ms;
    for (size_t i = 0; i < clocks->word_count; i++)
        right += clocks_report_ahead(clocks, &clocks->words[i], &ahead_ms) &&
                 close(clock_ms + (uint64_t)ahead_ms, WORLD_EPOCH_MS + world->now_ms);
    return clocks->told >= CLOCKS_QUORUM && 2 * right > clocks->told;
}

uint64_t world_date_ms(struct world *world, size_t node) {
    uint64_t clock_ms = world_wall_ms(world, node);
    const struct clocks *clocks = gossip_clocks(world->nodes[node].gossip, clock_ms, world->now_ms + 1000);
    uint64_t date_ms = clocks_best_ms(clocks, clock_ms);
    if (told_right(world, clocks, clock_ms) && !close(date_ms, WORLD_EPOCH_MS + world->now_ms))
        check_fail(world, "ValidStays", node, "what it publishes now is dated by a clock that it knows to be wrong");
    return date_ms;
}

void world_payload_end(struct world *world, size_t node, size_t author, uint64_t seq) {
    struct world_node *self = &world->nodes[node];
    const struct ledger_row *row = ledger_find(&world->ledger, author, seq);
    const uint8_t *id = world->nodes[author].identity.node_id;
    bool own = node == author && released(author);
    if (!disk_payload_here(&self->disk, id, seq)) return;
    if (row && row->ends_ms != 0 && !world_over(world, row) && !own && !self->hostile)
        check_fail(world, "ValidStays", node, "it threw away what is valid");
    disk_payload_drop(&self->disk, id, seq);
}

void world_sweep(struct world *world, size_t node) {
    struct world_node *self = &world->nodes[node];
    if (!self->gossip || self->hostile || self->sweep_ms > world->now_ms) return;
    self->sweep_ms = world->now_ms + SWEEP_MS;
    world_recalls_apply(world, node);
    for (size_t i = 0; i < world->end_count && self->gossip; i++) {
        size_t author = world->ends[i].author;
        const struct ledger_row *row = ledger_find(&world->ledger, author, world->ends[i].seq);
        uint64_t until_ms = released(node) ? world_wall_ms(world, node) : world_erase_ms(world, node);
        if (!row || row->ends_ms == 0 || row->ends_ms > until_ms) continue;
        bool over = world_over(world, row); /* read this first: a recall adds a row, which may reallocate `row` */
        /* The block has other objects too, so its author recalls the expired one. */
        if (row->ends_apart && node == author && world_may_publish(world, node) && world_recall(world, node, row->seq)) {
            if (released(node) && !over) world_hit(world, recalled_by_wrong_clock);
        } else if (!row->ends_apart && !released(node)) {
            if (disk_payload_here(&self->disk, world->nodes[author].identity.node_id, row->seq)) world_hit(world, object_ended);
            world_payload_end(world, node, author, row->seq);
        }
    }
}
