/* scrub: the matters and metrics of damage. */
#include "node/engine/operation/repair/scrub.h"

#include "node/base/dir.h"
#include "node/control/metrics.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/health.h"

#define LOOK_AGAIN_MS 250 /* matters are collected often */

static uint64_t own_entries_lost(struct engine *engine) {
    const uint64_t end = scrub_of(engine)->own_end;
    struct gossip_log_view log;
    return gossip_log_find(engine->gossip, engine->node_id, &log) && log.head < end ? end - log.head : 0;
}

static void tell(const struct matter_visitor *visitor, struct matter *matter, const char *id, const char *command) {
    matter_id(matter, MATTER_PROBLEM, "%s", id);
    matter_command(matter, "%s", command);
    visitor->visit(visitor->context, matter);
}

void scrub_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct scrub *scrub = scrub_of(engine);
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
    struct damage known;
    SCOPED struct buf text = {0};
    /* Only while one of these is open, so that it closes as soon as it is settled. */
    if ((scrub->aside || scrub->files.size > 0) && visitor->now_ms - scrub->files_looked_ms >= LOOK_AGAIN_MS)
        scrub_files_look(engine, false);
    store_damage(engine->store, &known);
    if (known.count > 0) {
        damage_text(&text, &known, 3);
        matter_cause(&matter, "damage.store",
                     "the store is damaged: %.*s. Answers that need that data fail. Check the disk, stop the node and repair it",
                     (int)text.size, (const char *)text.data);
        tell(visitor, &matter, "damage", "comity rebuild");
    }
    if (scrub->files.size > 0) {
        matter_cause(
            &matter, "damage.files",
            "key files or cards are damaged: %.*s. Put sound copies in their place; a partner without its card receives nothing",
            (int)(scrub->files.size < 200 ? scrub->files.size : 200), (const char *)scrub->files.data);
        tell(visitor, &matter, "files", "comity scrub");
    }
    if (own_entries_lost(engine) > 0) {
        matter_cause(
            &matter, "damage.own-log",
            "%llu entries of this node's own log were lost, and it signs nothing until a peer has sent them back. If none has "
            "them, give the node a new key",
            (unsigned long long)own_entries_lost(engine));
        tell(visitor, &matter, "own-log", "comity node add");
    }
    if (scrub->aside) {
        matter_cause(&matter, "damage.kept",
                     "a repair has kept the damaged store in store.damaged, in the node's directory. Nothing counts as erased "
                     "while it is there: remove it once the lost data is back or given up");
        tell(visitor, &matter, "aside", "rm -r " DIR_STORE STORE_ASIDE_SUFFIX);
    }
}

void scrub_metrics(struct engine *engine, struct metrics *out) {
    const struct scrub *scrub = scrub_of(engine);
    struct damage known;
    uint64_t files = scrub->files.size > 0;
    for (size_t i = 0; i < scrub->files.size; i++) files += scrub->files.data[i] == ',';
    store_damage(engine->store, &known);
    metrics_one(out, METRIC_COUNTER, "comity_store_read_errors_total", "Reads of the store that failed, those of scrubs included.",
                known.errors);
    metrics_one(out, METRIC_GAUGE, "comity_files_damaged", "Files of the store, key files and cards that are known to be damaged.",
                known.count + files);
    metrics_one(out, METRIC_GAUGE, "comity_scrub_timestamp_seconds", "When the last scrub that found no damage ended; 0: never.",
                scrub->checked.scrubbed_ms / 1000);
}
