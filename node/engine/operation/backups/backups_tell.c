/* backups: what people are told of them, and what they can ask for. */
#include "node/engine/operation/backups/backups.h"

#include "crypto/units.h"
#include "node/base/moment.h"
#include "node/control/bodies.h"
#include "node/control/metrics.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

#include <inttypes.h>

#define READ_HOLDS_MS 250 /* matters are collected often */

/* `comity backup PATH` writes the file too. */
static uint64_t backed_up_ms(struct engine *engine) {
    struct backups *backups = backups_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (backups->backed_up_read_ms == 0 || now_ms >= backups->backed_up_read_ms + READ_HOLDS_MS) {
        backups->backed_up_ms = backup_last_ms(engine->settings.dir);
        backups->backed_up_read_ms = now_ms;
    }
    return backups->backed_up_ms;
}

/* --- matters --- */

void backups_failure(const struct engine *engine, struct matter *matter) {
    const char *folder = engine->settings.backup_folder, *detail = backups_of(engine)->last.detail;
    matter_command(matter, "comity backup --now");
    switch (backups_of(engine)->last.problem) {
    case BACKUP_ABSENT:
        matter_cause(matter, "backup.absent", "no backup is made: the folder %.120s does not exist. Mount or create it", folder);
        break;
    case BACKUP_UNMOUNTED:
        matter_cause(matter, "backup.unmounted",
                     "no backup is made: %.120s looks like an empty mount point. Mount it. If it is mounted, and is a new disk or "
                     "was emptied, say so with `comity backup --init`",
                     folder);
        break;
    case BACKUP_DENIED:
        matter_cause(matter, "backup.denied",
                     "no backup is made: the node may not write to %.120s. Give the folder to the node's user. The service also "
                     "needs a drop-in with ReadWritePaths=, unless the folder is /var/backups/comity",
                     folder);
        break;
    case BACKUP_FULL:
        matter_cause(matter, "backup.full", "no backup is made: %.120s is full. It needs room for the store and its changes",
                     folder);
        break;
    case BACKUP_FOREIGN:
        matter_cause(matter, "backup.foreign",
                     "no backup is made: %.120s has a later backup of this node than the node remembers. Its directory was copied "
                     "or rolled back. If no copy runs, `comity backup --init` keeps that backup and goes on",
                     folder);
        break;
    case BACKUP_DAMAGED:
        matter_cause(matter, "backup.damaged",
                     "no backup is made, since files of this node are damaged: %s. The last good one stays", detail);
        matter_command(matter, "comity scrub");
        break;
    case BACKUP_HANGS:
        matter_cause(matter, "backup.hangs", "no backup is made: %.120s does not answer, or another program holds its lock",
                     folder);
        break;
    default: matter_cause(matter, "backup.failed", "the backup to %.120s has failed: %s", folder, detail);
    }
}

static void tell(const struct matter_visitor *visitor, struct matter *matter, const char *id) {
    matter->source = secrecy_of_agency();
    matter_id(matter, MATTER_PROBLEM, "%s", id);
    visitor->visit(visitor->context, matter);
}

static void lacking_tell(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {0};
    char moment[MOMENT_TEXT_BYTES];
    if (engine->settings.backup_other_means) return;
    const uint64_t last_ms = backed_up_ms(engine);
    if (visitor->now_ms < last_ms + WEEK_MS) return;
    moment_text(moment, last_ms);
    if (last_ms == 0)
        matter_cause(&matter, "backup.none",
                     "this node has no backup: a lost disk would take its cases, ledger and settings for good. Run `comity config "
                     "set backup.folder PATH` and restart the node, or set backup.other_means");
    else
        matter_cause(
            &matter, "backup.old",
            "the last backup of this node is of %.10s. Run `comity config set backup.folder PATH` and restart the node, and it "
            "backs itself up; or set backup.other_means",
            moment);
    matter_command(&matter, "comity config set backup.folder PATH");
    tell(visitor, &matter, "no-backup");
}

static void leftovers_tell(const struct backup_report *made, const struct matter_visitor *visitor) {
    struct matter matter = {0};
    char moment[MOMENT_TEXT_BYTES];
    moment_text(moment, made->kept_ms);
    matter_command(&matter, "comity backup --drop-kept");
    if (made->kept > 0) {
        matter_cause(&matter, "backup.kept",
                     "the backup of %.19sZ is kept beside the newest (%" PRIu64 " in all), after damage, a repair or a change of "
                     "the store's format. It still has what was erased since: drop it once the node is well",
                     moment, made->kept);
        tell(visitor, &matter, "backup-kept");
    }
    if (made->retired > 0) {
        matter_cause(&matter, "backup.retired",
                     "the backup folder has backups of revoked nodes (%" PRIu64 "). They keep what was erased since: drop them, "
                     "unless you need a ledger from them",
                     made->retired);
        tell(visitor, &matter, "backup-retired");
    }
}

void backups_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct backups *backups = backups_of(engine);
    struct matter matter = {.since_ms = backups->failing_ms};
    if (!engine->settings.backup_folder[0]) {
        if (visitor->now_ms >= backups->born_ms + WEEK_MS) lacking_tell(engine, visitor);
        return;
    }
    if (backups->last.problem != BACKUP_FINE) {
        backups_failure(engine, &matter);
        tell(visitor, &matter, "backup");
    }
    leftovers_tell(&backups->made, visitor);
    if (!backups->made.same_disk) return;
    matter = (struct matter){.once = true};
    matter_cause(&matter, "backup.same-disk",
                 "the backup folder %.120s is on the node's own disk, and would be lost with it. Name a folder on another disk or "
                 "machine and restart the node, or archive this one there",
                 engine->settings.backup_folder);
    matter_command(&matter, "comity config set backup.folder PATH");
    tell(visitor, &matter, "backup-disk");
}

void backups_warnings(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {0};
    if (!engine->settings.backup_folder[0]) {
        lacking_tell(engine, visitor);
    } else if (backed_up_ms(engine) == 0 && backups_of(engine)->last.problem == BACKUP_FINE) {
        matter_cause(&matter, "backup.first", "the first backup of this node is not finished yet");
        matter_command(&matter, "comity backup --now");
        tell(visitor, &matter, "no-backup");
    }
}

void backups_metrics(struct engine *engine, struct metrics *out) {
    metrics_one(out, METRIC_GAUGE, "comity_backup_timestamp_seconds", "When the last verified backup was made; 0: never.",
                backed_up_ms(engine) / 1000);
    metrics_one(out, METRIC_GAUGE, "comity_backup_failing", "1 if the last backup to the backup folder has failed.",
                backups_of(engine)->last.problem != BACKUP_FINE);
}

/* --- requests --- */

static enum err show(struct engine *engine, struct client *client, uint64_t tag) {
    const struct backups *backups = backups_of(engine);
    const uint64_t last_ms = backed_up_ms(engine), now_ms = engine_wall_ms(engine);
    const bool login = client->principal.role == BY_LOGIN; /* sizes move with objects of every label */
    return reply(client, &(struct frame){.tag = tag}, KEY_TIME("backup_at", last_ms),
                 last_ms ? KEY("backup_age_s", now_ms > last_ms ? (now_ms - last_ms) / 1000 : 0) : KEY_NIL("backup_age_s"),
                 KEY_IF(login, KEY("backup_bytes", backups->made.bytes)),
                 KEY_IF(login, KEY("backup_bytes_copied", backups->made.bytes_copied)),
                 KEY("backup_failing", (bool)(backups->last.problem != BACKUP_FINE)),
                 KEY("backup_folder", engine->settings.backup_folder),
                 KEY("backup_in_clear", (bool)!backup_seal_wanted(engine->settings.dir)),
                 KEY("backup_kept", backups->made.kept + backups->made.retired), KEY("backup_open", backups->made.open),
                 KEY("backup_other_means", engine->settings.backup_other_means), KEY("backup_same_disk", backups->made.same_disk));
}

enum err backups_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    return show(engine, client, frame->tag);
}

static enum err made_wait(struct engine *engine, struct client *client) {
    struct matter matter = {0};
    if (backups_of(engine)->jobs_ended < backups_asking_of(client)->job) return OK;
    if (backups_of(engine)->last.problem == BACKUP_FINE) return show(engine, client, client->tag);
    backups_failure(engine, &matter);
    return server_refuse_as(client, backups_of(engine)->last.problem == BACKUP_DAMAGED ? ERR_CORRUPT : ERR_DENIED, "backup.failed",
                            WITH(why, matter.cause));
}

/* A job under way may have its checkpoint already, so the client waits for the next. */
enum err backups_ask_make(struct engine *engine, struct client *client, const struct frame *frame) {
    struct backups *backups = backups_of(engine);
    const struct bytes verb = ((const struct ask_verb *)frame->record)->verb;
    if (!engine->settings.backup_folder[0]) return server_refuse_as(client, ERR_DENIED, "backup.no-folder");
    backups->asked.confirmed |= bytes_equal_text(verb, "init");
    backups->asked.drop |= bytes_equal_text(verb, "drop");
    backups->due_ms = engine_monotonic_ms(engine);
    backups_asking_of(client)->job = backups->jobs + 1;
    server_later(client, frame->tag, made_wait);
    return OK;
}
