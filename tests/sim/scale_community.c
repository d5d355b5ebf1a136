/* A community in which all trust all, ten members listen, and ten of the others publish: with carriers, and at level 0, where a
   feed for one partner goes `relay`. Then its first listener, the secretariat, is gone. This runs in the stories' world, which has
   pipes. */
#include "tests/sim/baseline_net.h"
#include "tests/sim/scale_report.h"
#include "tests/sim/world.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LISTENERS  10
#define AUTHORS    10 /* the next nodes; and the next ten read what is for one partner */
#define FEED_BYTES (48 * 1024)
#define ROUNDS     3

void figure_community(struct report *report);

struct arrivals {
    uint64_t since_ms;
    uint32_t *delays;
    size_t count;
};

struct outcome {
    uint32_t all_p50_ms, all_p99_ms, red_ms;
    size_t all_missed, red_missed, recall_missed;
    double sent_bytes;                 /* by all nodes, for each delivery of a publication to all */
    double feed_bytes, epoch_bytes;    /* on a bystander's disk: of the ten feeds; entries for an epoch to all */
    double idle_member, idle_listener; /* bytes sent a second */
};

static uint32_t latency(struct world *world, size_t from, size_t to) {
    return plan_latency_ms(world->seed, (uint32_t)from, (uint32_t)to);
}

static void arrived(struct world *world, size_t node, size_t author, uint64_t seq) {
    struct arrivals *arrivals = world->context;
    const struct ledger_row *row = world_ledger(world, author, seq);
    if (node != author && row->readers && ledger_reads(row, author, node))
        arrivals->delays[arrivals->count++] = (uint32_t)(world->now_ms - arrivals->since_ms);
}

static int delay_order(const void *one, const void *other) { return (int)*(const uint32_t *)one - (int)*(const uint32_t *)other; }

static uint32_t delay_at(struct arrivals *arrivals, size_t percent) {
    qsort(arrivals->delays, arrivals->count, sizeof *arrivals->delays, delay_order);
    return arrivals->count > 0 ? arrivals->delays[(arrivals->count - 1) * percent / 100] : 0;
}

/* Each author publishes one block at the same moment: to its one partner, or to all. */
static void authors_publish(struct world *world, bool to_all, enum carriage carriage, size_t bytes, uint64_t *seqs) {
    enum err err;
    ((struct arrivals *)world->context)->since_ms = world->now_ms;
    for (uint32_t i = 0; i < AUTHORS; i++) {
        const uint32_t partner = LISTENERS + AUTHORS + i;
        seqs[i] = to_all ? world_publish_all(world, LISTENERS + i, bytes)
                         : world_publish_to(world, LISTENERS + i, &partner, 1, carriage, bytes, &err);
        assert(seqs[i] != 0);
    }
    world_run(world, 8000);
}

static double disk_bytes(const struct world *world, size_t node, bool payloads) {
    const struct disk *disk = &world->nodes[node].disk;
    double bytes = 0;
    for (const struct disk_log *log = disk->logs; log < disk->logs + disk->count; log++)
        for (const struct disk_entry *row = log->entries; row < log->entries + log->count; row++) {
            const struct blob *blob = payloads ? row->payload : row->entry;
            bytes += blob ? (double)blob->size : 0;
        }
    return bytes;
}

static void idle_measure(struct world *world, struct outcome *out) {
    double members = 0, listeners = 0;
    for (size_t i = 0; i < world->count; i++) world->nodes[i].bytes_sent = 0;
    world_run(world, 60000);
    for (size_t i = 0; i < world->count; i++) *(i < LISTENERS ? &listeners : &members) += (double)world->nodes[i].bytes_sent / 60;
    out->idle_member = members / (double)(world->count - LISTENERS);
    out->idle_listener = listeners / LISTENERS;
}

static struct outcome work_measure(struct world *world, size_t running) {
    struct arrivals *arrivals = world->context;
    struct outcome out = {0};
    const size_t bystander = world->count - 1;
    uint64_t seqs[AUTHORS];
    const double entries = disk_bytes(world, bystander, false);
    authors_publish(world, true, CARRIAGE_RELAY, 400, seqs); /* with the epochs, and the trees form */
    out.epoch_bytes = (disk_bytes(world, bystander, false) - entries) / AUTHORS;
    const uint64_t bytes = world->bytes;
    arrivals->count = 0;
    for (int round = 0; round < ROUNDS; round++) authors_publish(world, true, CARRIAGE_RELAY, 400, seqs);
    out.all_missed = (size_t)ROUNDS * AUTHORS * (running - 1) - arrivals->count;
    out.sent_bytes = (double)(world->bytes - bytes) / (double)arrivals->count;
    out.all_p50_ms = delay_at(arrivals, 50);
    out.all_p99_ms = delay_at(arrivals, 99);
    for (size_t i = 0; i < AUTHORS; i++) out.recall_missed += !world_recall(world, LISTENERS + i, seqs[i]);
    world_run(world, 8000);
    for (size_t i = 0; i < AUTHORS * world->count; i++)
        out.recall_missed += world->nodes[i / AUTHORS].gossip &&
                             disk_payload_here(&world->nodes[i / AUTHORS].disk,
                                               world->nodes[LISTENERS + i % AUTHORS].identity.node_id, seqs[i % AUTHORS]);
    arrivals->count = 0;
    authors_publish(world, false, CARRIAGE_DIRECT, 400, seqs);
    out.red_missed = AUTHORS - arrivals->count;
    out.red_ms = delay_at(arrivals, 100);
    const double payloads = disk_bytes(world, bystander, true);
    authors_publish(world, false, world->slots_apart ? CARRIAGE_DIRECT : CARRIAGE_RELAY, FEED_BYTES, seqs);
    out.feed_bytes = disk_bytes(world, bystander, true) - payloads;
    return out;
}

static void community_found(struct world *world, size_t members, bool carriers) {
    world_open(world, 41, LISTENERS);
    world->hidden = world->carrying = world->unchecked = world->plain_payloads = true;
    world->slots_apart = carriers;
    world->latency = latency;
    world->arrived = arrived;
    while (world->count < members) (void)world_add(world);
    for (size_t i = 0; i < members * members; i++)
        if (i / members != i % members) world_pin(world, i / members, i % members);
    for (size_t i = 0; i < members; i++) world_start(world, i);
    world_run(world, 30000);
    for (size_t i = 0; carriers && i < members; i++) {
        world_carriers_name(world, i, 0, LEVEL_CARRIERS_MAX);
        world_run(world, 20);
    }
    world_run(world, 40000);
}

static void rows_add(struct report *report, const char *round, const struct outcome *outcome, bool carriers) {
    char figure[80], text[64];
    report_check(report, outcome->all_missed + outcome->recall_missed + (carriers ? outcome->red_missed : 0) == 0,
                 "%s: %zu deliveries, %zu recalls and %zu strict blocks are missing", round, outcome->all_missed,
                 outcome->recall_missed, outcome->red_missed);
    report_check(report, !carriers || outcome->feed_bytes == 0, "%s: a bystander stores others' feeds", round);
    (void)snprintf(figure, sizeof figure, "%s: to all, p50, p99; sent a delivery", round);
    (void)snprintf(text, sizeof text, "%u, %u ms; %.0f bytes", outcome->all_p50_ms, outcome->all_p99_ms, outcome->sent_bytes);
    report_beside(report, figure, text);
    (void)snprintf(text, sizeof text, "%zu of %d, the last after %u ms", AUTHORS - outcome->red_missed, AUTHORS, outcome->red_ms);
    report_beside(report, "    TLP:RED between two that dial out", outcome->red_missed == AUTHORS ? "none arrives" : text);
    if (outcome->idle_member == 0) return;
    (void)snprintf(text, sizeof text, "%.0f bytes; %.0f KB", outcome->epoch_bytes, outcome->feed_bytes / 1000);
    report_beside(report, "    disk: entries of an epoch to all; ten others' feeds", text);
    (void)snprintf(text, sizeof text, "%.0f; %.0f bytes/s", outcome->idle_member, outcome->idle_listener);
    report_beside(report, "    messages sent when idle: a member; a listener", text);
}

static void community_measure(struct report *report, size_t members, bool carriers) {
    static struct world world;
    struct arrivals arrivals = {.delays = calloc((size_t)ROUNDS * AUTHORS * members, sizeof *arrivals.delays)};
    char round[40];
    assert(arrivals.delays);
    community_found(&world, members, carriers);
    world.context = &arrivals;
    struct outcome outcome = work_measure(&world, members);
    world_run(&world, 30000);
    idle_measure(&world, &outcome);
    (void)snprintf(round, sizeof round, "%zu members, %s", members, carriers ? "carriers" : "level 0");
    rows_add(report, round, &outcome, carriers);
    report_say("%s: %llu events", round, (unsigned long long)world.events);
    if (carriers) {
        world_crash(&world, 0);
        arrivals.count = 0;
        outcome = work_measure(&world, members - 1);
        rows_add(report, "without the secretariat", &outcome, true);
    }
    report_check(report, !world.broken[0], "%s: %s", round, world.broken);
    world_close(&world);
    free(arrivals.delays);
}

static void gossipsub_measure(struct report *report, uint32_t members) {
    struct plan plan;
    char text[64];
    plan_make(&plan, &(struct plan_wish){.seed = 41,
                                         .nodes = members,
                                         .authors = AUTHORS,
                                         .warm = AUTHORS,
                                         .count = (size_t)ROUNDS * AUTHORS,
                                         .bytes = 512,
                                         .begin_ms = 30000,
                                         .interval_ms = 800,
                                         .rest_ms = 10000});
    plan.listeners = LISTENERS;
    const struct tally_result result = baseline_run(&baseline_gossipsub, &plan);
    (void)snprintf(text, sizeof text, "%u, %u ms; %.1f copies; %llu", result.p50_ms, result.p99_ms, result.copies,
                   (unsigned long long)result.missed);
    report_beside(report, "gossipsub-like, same listeners: p50, p99; payloads; missed", text);
    plan_free(&plan);
}

void figure_community(struct report *report) {
    const char *asked = getenv("SCALE_MEMBERS");
    const uint32_t members = report->quick ? 40 : asked ? (uint32_t)strtoul(asked, nullptr, 10) : 1000;
    assert(members > LISTENERS + 2 * AUTHORS);
    community_measure(report, members, false);
    community_measure(report, members, true);
    gossipsub_measure(report, members);
    report_note(report,
                "community: level 0 is today's core without carriers; a listener of 0.7.0 serves only 56. Epochs are sealed "
                "with X25519 alone. Gossipsub has no recipients, so all members get every feed");
}
