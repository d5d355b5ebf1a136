/* A year in virtual time in which every agency publishes one value a day to all others. Prints what one node then keeps for keys
   and epochs, what a newcomer must fetch of it, and the processor time of a start. The same sizes are calculated for this
   community, as a check of the calculation, and for communities that are too large to run.

   Usage: year [AGENCIES [DAYS]] */
#include "gossip/records/limits.h"
#include "node/engine/base/ownlog/carriage.h"
#include "tests/world/parts.h"

#include "crypto/pair.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/ownlog/prekeys.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

#define ENTRY_OVERHEAD (ENTRY_HEADER_BYTES + SIGN_BYTES)
#define MEGA           1e6

/* Bytes that one node keeps. A newcomer fetches the same. */
struct kept {
    double keys;         /* PREKEY and KEM_KEY entries */
    double epochs;       /* EPOCH entries */
    double text_entries; /* entries that carry or name ML-KEM ciphertexts or slots */
    double payloads;     /* payloads with those */
};

struct counting {
    struct store *store;
    struct kept kept;
};

static bool entry_count(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct counting *counting = context;
    struct entry entry;
    struct block_body body;
    (void)verified;
    if (entry_parse(&entry, bytes) != OK) return false;
    const bool names = entry.type == ENTRY_BLOCK && block_body_read(&body, entry.body) == OK && block_has_keys(&body, seq);
    if (entry.type == ENTRY_PREKEY || entry.type == ENTRY_KEM_KEY) counting->kept.keys += (double)entry.size;
    if (entry.type == ENTRY_EPOCH) counting->kept.epochs += (double)entry.size;
    if (entry.type == ENTRY_KEM_TEXTS || names) counting->kept.text_entries += (double)entry.size;
    if (names && store_payload_exists(counting->store, entry.node_id, seq)) counting->kept.payloads += body.seal.payload_bytes;
    return true;
}

static struct kept measured(const struct world *world) {
    struct counting counting = {.store = world->nodes[A].engine->store};
    for (size_t node = 0; node < world->node_count; node++)
        if (store_entries(counting.store, world->nodes[node].engine->node_id, 1, entry_count, &counting) != OK) abort();
    return counting.kept;
}

enum keeper { AT_MEMBER, AT_CARRIER, AT_LEVEL_0 /* a member where all run release 0.7.0 */ };

/* One node for each agency, one epoch a day, and one ciphertext for each pair and prekey. */
static struct kept calculated(unsigned agencies, unsigned days, enum keeper keeper) {
    const unsigned prekey_days = (agencies + PREKEYS_NODES_EACH - 1) / PREKEYS_NODES_EACH;
    const unsigned texts = (agencies - 1 + prekey_days - 1) / prekey_days; /* of one author on one day */
    const unsigned bodies = (texts + PAIR_TEXTS_MAX - 1) / PAIR_TEXTS_MAX;
    const double text_bytes = (double)texts * PAIR_TEXT_BYTES + (double)bodies * PAIR_HEAD_BYTES;
    const double author_days = (double)agencies * days;
    const uint64_t kept_ms = keeper == AT_MEMBER && agencies > OVERLAY_FULL + 1 ? KEYS_BRIEF_MS : PAIRS_PAYLOAD_KEPT_MS;
    const double kept_days = (double)(days < kept_ms / DAY ? days : kept_ms / DAY);
    const bool apart = keeper != AT_LEVEL_0 && agencies > CARRIAGE_READERS_FEW;
    unsigned slots = 16;
    while (slots < agencies) slots *= 2;
    struct kept kept = {.keys = author_days / prekey_days * (2 * ENTRY_OVERHEAD + PREKEY_BODY_BYTES + 4 + MLKEM_PUBLIC_BYTES),
                        .epochs = author_days *
                                  (ENTRY_OVERHEAD + EPOCH_HEAD_BYTES + (apart ? EPOCH_SLOTS_MIN : slots) * EPOCH_SLOT_BYTES),
                        .text_entries = author_days * (bodies + apart) * (ENTRY_OVERHEAD + BLOCK_BODY_BYTES)};
    kept.payloads = agencies * kept_days * (text_bytes + (apart ? EPOCH_HEAD_BYTES + slots * EPOCH_SLOT_BYTES : 0));
    return kept;
}

static void row_print(unsigned agencies, const char *how, struct kept kept) {
    printf("%8u  %-28s %8.2f %8.2f %12.2f %9.2f %9.2f\n", agencies, how, kept.keys / MEGA, kept.epochs / MEGA,
           kept.text_entries / MEGA, kept.payloads / MEGA, (kept.keys + kept.epochs + kept.text_entries + kept.payloads) / MEGA);
}

static double processor_s(void) {
    struct rusage usage;
    getrusage(RUSAGE_SELF, &usage);
    return (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
           (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / MEGA;
}

/* Starts the first node while no other runs, and lets it scan its logs. */
static double start_s(struct world *world) {
    for (size_t node = 0; node < world->node_count; node++) world_stop(world, node);
    const double before = processor_s();
    world_start(world, A);
    world_run(world, 10 * SECOND);
    return processor_s() - before;
}

static void day_live(struct world *world, unsigned day) {
    char value[64];
    for (size_t node = 0; node < world->node_count; node++) {
        (void)snprintf(value, sizeof value, "day%u.agency%zu.example", day, node);
        world_publish(world, node, value, "green", "all");
    }
    /* In quarters, because a node does not count a longer sleep as time in which it was linked. */
    for (int quarter = 0; quarter < 4; quarter++) world_sleep(world, DAY / 4 + SECOND);
    if (!world_finds(world, A, value)) abort();
}

int main(int argc, char **argv) {
    const unsigned agencies = argc > 1 ? (unsigned)strtoul(argv[1], NULL, 10) : 4;
    const unsigned days = argc > 2 ? (unsigned)strtoul(argv[2], NULL, 10) : 365;
    if (agencies < 2 || agencies > WORLD_NODES_MAX || days == 0) {
        fprintf(stderr, "usage: year [AGENCIES (2 to %d) [DAYS]]\n", WORLD_NODES_MAX);
        return 2;
    }
    struct world *world = world_open(agencies, 1);
    world_run(world, MINUTE);
    for (unsigned day = 0; day < days; day++) day_live(world, day);
    printf("MB at each node after %u days\n", days);
    printf("%8s  %-28s %8s %8s %12s %9s %9s\n", "agencies", "", "keys", "epochs", "text entries", "payloads", "all");
    row_print(agencies, "measured", measured(world));
    const unsigned sizes[] = {agencies, 200, 1000};
    for (size_t i = 0; i < countof(sizes); i++) {
        row_print(sizes[i], "calculated", calculated(sizes[i], days, AT_MEMBER));
        row_print(sizes[i], "calculated, at a carrier", calculated(sizes[i], days, AT_CARRIER));
        row_print(sizes[i], "calculated, under 0.7.0", calculated(sizes[i], days, AT_LEVEL_0));
    }
    printf("a start with these logs: %.2f s of processor time\n", start_s(world));
    world_close(world);
    return 0;
}
