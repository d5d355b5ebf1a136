/* What the engine leaves to its next start (node/store/handover.h): the sources' reliability, where benign verdicts stand, and the
   blocklists. They depend on more than the pages, and making them takes minutes in a large store.

   The store vouches that its content is the same. All else that they depend on is in a hash of the circumstances, and a start under
   other circumstances takes nothing. What the clock has changed meanwhile, the modules find as they do while running. */
#include "node/engine/engine.h"

#include "node/engine/holdings/blocking/blocklists.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/overrules.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/formats/yaml/yaml_table.h"
#include "node/neverblock/suffixes.h"
#include "node/store/handover.h"

#include <sys/stat.h>

static uint8_t program[HASH_BYTES]; /* of the executable and its public suffixes */
static bool program_known;

static bool file_put(struct buf *out, const char *path) {
    struct stat about;
    if (!path || stat(path, &about) != 0) return false;
    const uint64_t facts[] = {about.st_ino, (uint64_t)about.st_size, (uint64_t)about.st_ctim.tv_sec,
                              (uint64_t)about.st_ctim.tv_nsec};
    buf_put_raw(out, facts, sizeof facts);
    return true;
}

void engine_program_note(void) {
    SCOPED struct buf text = {0};
    program_known = file_put(&text, "/proc/self/exe");
    (void)file_put(&text, suffixes_path());
    buf_put_text(&text, psl_builtin_sha1sum());
    program_known = program_known && !text.failed;
    hash_of(program, "comity-program", bytes_of_buf(&text), bytes_of(NULL, 0));
}

/* Appends a sum, because the order of the agencies is that of their pinning, and after a start that of their files. */
static void agencies_put(struct buf *out, const struct engine *engine) {
    uint64_t sum = 0;
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        uint8_t facts[AGENCY_ID_BYTES + 4 + HASH_BYTES], hash[HASH_BYTES];
        memcpy(facts, agency->id, AGENCY_ID_BYTES);
        put_be32(facts + AGENCY_ID_BYTES, agency->held);
        memcpy(facts + AGENCY_ID_BYTES + 4, agency->head, HASH_BYTES);
        hash_of(hash, "comity-pin", bytes_of(facts, sizeof facts), bytes_of_text(engine_agency_name(engine, agency->id)));
        sum += get_be64(hash);
    }
    buf_put_u64(out, sum);
}

/* The counts show whether objects have come or gone while the modules were loaded. False: unknown. */
static bool circumstances_hash(uint8_t out[static HASH_BYTES], struct engine *engine) {
    SCOPED struct buf text = {0};
    struct store_counts counts;
    store_counts(engine->store, &counts);
    buf_put_raw(&text, program, sizeof program);
    buf_put_raw(&text, engine->node_id, NODE_ID_BYTES);
    buf_put_raw(&text, ledger_of(engine)->policy_hash, HASH_BYTES);
    yaml_table_print(&text, policy_table(), &engine->policy);
    agencies_put(&text, engine);
    buf_put_u64(&text, counts.items);
    buf_put_u64(&text, store_cursor_next(engine->store));
    buf_put_u64(&text, tombstones_of(engine)->last);
    buf_put_u64(&text, tombstones_of(engine)->fences[POLICY_BLOCKING]);
    hash_of(out, "comity-circumstances", bytes_of_buf(&text), lists_compact(neverblock_of(engine)->lists));
    return program_known && !text.failed && !engine->replaying;
}

/* Has an object ended of which the modules have not heard yet? */
static bool ends_pending(const struct engine *engine) {
    const struct ending *ending = ending_of(engine);
    return recalls_of(engine)->writing || ending->removed < ending->next || ending->recalled < ending->next ||
           ending->searches > 0 || ending->fence_due;
}

void engine_hand_over(struct engine *engine) {
    uint8_t circumstances[HASH_BYTES];
    struct handover *handover = engine->exit_code == 0 && !engine->room.full ? store_handover_begin(engine->store) : NULL;
    if (!handover || ends_pending(engine) || !circumstances_hash(circumstances, engine)) return;
    handover_put(handover, circumstances, sizeof circumstances);
    sources_hand_over(engine, handover);
    overrules_hand_over(engine, handover);
    blocklists_hand_over(engine, handover);
}

void engine_take_over(struct engine *engine) {
    uint8_t then[HASH_BYTES], now[HASH_BYTES];
    struct handover *handover = store_handover_taken(engine->store);
    if (handover && handover_get(handover, then, sizeof then) && circumstances_hash(now, engine) &&
        memcmp(then, now, sizeof now) == 0 && sources_take_over(engine, handover) && overrules_take_over(engine, handover))
        blocklists_take_over(engine, handover);
    store_handover_drop(engine->store);
}
