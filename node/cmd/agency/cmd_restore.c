/* comity restore: a node from a backup: the store and all settings, under a new key and with a new log, so that the old log is never
   continued from a place where others know more of it. */
#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/cmd/agency/adding.h"
#include "node/engine/backups/backup.h"
#include "node/cmd/agency/backup_origin.h"
#include "node/identity/recovery_phrase.h"
#include "node/identity/root_file.h"
#include "node/cmd/agency/restore_advice.h"
#include "node/engine/restoring/restored.h"
#include "node/engine/restoring/heirs.h"
#include "node/engine/restoring/held_outbox.h"
#include "node/engine/ownlog/publisher.h"
#include "node/cmd/cli/cmd.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/cmd/agency/cmd_node.h"
#include "node/cmd/agency/ownchain.h"
#include "node/cmd/agency/place.h"
#include "node/cmd/cli/setup.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

/* The card of the backup, or a newer one of the same agency: records that were made since must not be contradicted. */
static enum outcome card_find(const struct invocation *invocation, const struct invocation *there, struct adding *adding) {
    const char *path = command_value(invocation, "card");
    struct card_file old = {0};
    enum outcome outcome = setup_own_card(there, path ? &old : &adding->card);
    if (!path) return outcome;
    enum err err = outcome == OUTCOME_SUCCESS ? card_file_read(&adding->card, path) : OK;
    if (err == ERR_DENIED)
        outcome = setup_unreadable(invocation, path, err);
    else if (err != OK)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path, err_text(err));
    enum trust_change change;
    if (outcome == OUTCOME_SUCCESS && trust_compare(&change, &old.card, &adding->card.card) != OK)
        outcome = command_fail(
            invocation, OUTCOME_REFUSED,
            "%s: this card does not continue the chain of the backup's card: give the newest card of this agency", path);
    card_file_free(&old);
    return outcome;
}

/* --listen and --advertise, where the new machine has another address. */
static enum outcome config_find(const struct invocation *invocation, const struct invocation *there, struct config *config) {
    struct config given;
    enum outcome outcome = setup_config(there, config);
    if (outcome == OUTCOME_SUCCESS) outcome = place_config(invocation, config->agency_name, &given);
    if (outcome != OUTCOME_SUCCESS || (!command_value(invocation, "listen") && !command_value(invocation, "advertise")))
        return outcome;
    if (given.listen[0]) memcpy(config->listen, given.listen, sizeof config->listen);
    memcpy(config->advertise, given.advertise, sizeof config->advertise);
    return outcome;
}

/* What was sealed to the lost node may have been in transit since its oldest prekey. If it was itself restored lately, a partner
   may not have heard whom it replaced, so its own claim passes to its heir. */
static uint64_t claimed_since_ms(const struct keyfile *old, const char *path) {
    const uint64_t oldest_ms = old->prekey_count > 0 ? old->prekeys[0].public_half.created_ms : clock_wall_ms();
    const struct backup_claim before = backup_claim_read(path);
    return before.since_ms != 0 && oldest_ms < before.restored_ms + PUBLISHER_EXPIRE_MS ? MIN(oldest_ms, before.since_ms)
                                                                                        : oldest_ms;
}

struct restoring {
    const struct invocation *invocation;
    struct invocation there; /* whose keys sign, and whose store key is kept */
    struct backup_source source;
    struct owner owner;
    struct adding adding;
    struct keyfile *old;
    const struct agency_node *lost; /* null if its key lives in a token */
};

static const struct agency_node *lost_find(const struct agency *agency, const struct keyfile *old) {
    uint8_t public_key[SIGN_PUBLIC_BYTES], node_id[NODE_ID_BYTES];
    sign_public_of_seed(public_key, old->sign_seed);
    agency_node_id(node_id, agency->id, public_key);
    return agency_node_find(agency, node_id);
}

/* Partners give the new node what they sealed to the lost one, on the word of its key. One that lives in a token is not at hand. */
static void heir_put(struct buf *out, const struct restoring *restoring, uint64_t since_ms) {
    const struct agency *agency = &restoring->adding.request.agency;
    struct heir heir = {.since_ms = since_ms};
    struct sign_subject subject;
    if (restoring->old->prekey_count == 0 || !restoring->lost) return;
    memcpy(heir.lost, restoring->lost->id, NODE_ID_BYTES);
    heir_subject(&subject, &heir, agency->id, restoring->adding.node.id);
    sign_make(heir.signature, &subject, restoring->old->sign_seed);
    heirs_mark_put(out, &heir);
}

static bool introduces(const struct restoring *restoring) {
    if (command_has(restoring->invocation, "offline")) return false; /* it may be an exercise */
    return restoring->lost && (!restoring->lost->revoked || restoring->lost->suspended);
}

/* Only what a link needs (node/process/former_key.h). */
static enum err former_key_put(struct restoring *restoring) {
    struct keyfile *former = secret_new(sizeof *former);
    if (!former) return ERR_MEMORY;
    *former = (struct keyfile){.kind = KEYFILE_NODE};
    memcpy(former->agency_id, restoring->old->agency_id, sizeof former->agency_id);
    memcpy(former->sign_seed, restoring->old->sign_seed, sizeof former->sign_seed);
    memcpy(former->curve_secret, restoring->old->curve_secret, sizeof former->curve_secret);
    const enum err err = place_key_write(restoring->invocation->dir, DIR_FORMER_KEY, former,
                                         passphrase_bytes(&restoring->adding.passphrase), restoring->adding.random);
    secret_free(former);
    return err;
}

/* What the new node has to know of its origin. */
static enum err notes_put(struct restoring *restoring) {
    const char *dir = restoring->invocation->dir;
    const struct backup_claim claim = {clock_wall_ms(), claimed_since_ms(restoring->old, restoring->there.dir)};
    struct restored_note note = {.backup_ms = restoring->source.snapshot.time_ms};
    struct backup_state state = {0};
    struct buf mark = {0};
    memcpy(note.node_id, restoring->adding.node.id, NODE_ID_BYTES);
    memcpy(note.lost, restoring->lost ? restoring->lost->id : restoring->source.snapshot.node_id, NODE_ID_BYTES);
    /* The folder was used before, so on this machine an empty one is not taken for it. */
    if (restoring->source.snapshot.count > 0) memcpy(state.folder, restoring->adding.config.backup_folder, sizeof state.folder);
    buf_put_text(&mark, BACKUP_TEXT);
    heir_put(&mark, restoring, claim.since_ms);
    enum err err = backup_claim_write(dir, claim);
    if (err == OK) err = restored_note_put(&note, dir);
    if (err == OK) err = held_outbox_mark(dir);
    if (err == OK) err = backup_state_write(&state, dir);
    if (err == OK && introduces(restoring)) err = former_key_put(restoring);
    if (err == OK && !command_has(restoring->invocation, "offline")) err = dir_create(dir, DIR_RESTORED, bytes_of_buf(&mark), 0600);
    buf_free(&mark);
    return err;
}

static bool extra_move(void *context, const char *name, enum backup_part part) {
    const struct restoring *restoring = context;
    char from[DIR_PATH_MAX], to[DIR_PATH_MAX];
    (void)part;
    return dir_path(from, restoring->there.dir, name) == OK && dir_path(to, restoring->invocation->dir, name) == OK &&
           (rename(from, to) == 0 || errno == ENOENT);
}

/* The configuration comes last (adding_write): before, the directory holds no node. */
static enum outcome files_bring(struct restoring *restoring) {
    const struct invocation *invocation = restoring->invocation;
    const enum outcome outcome = backup_source_store(&restoring->source, invocation, invocation->dir);
    const char *name = "";
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = backup_files_copy(restoring->there.dir, invocation->dir, true, NULL, &name);
    if (err == OK) name = "";
    if (err == OK && restoring->source.staged[0] && !backup_extras_each(restoring->there.dir, extra_move, restoring)) err = ERR_IO;
    if (err == OK) err = notes_put(restoring);
    if (err != OK)
        return command_fail(invocation, command_outcome(err), "copying %s/%s to %s: %s", restoring->source.path, name,
                            invocation->dir, err_text(err));
    return adding_write(invocation, &restoring->adding, restoring->there.dir);
}

static bool any_shared(const uint8_t (*one)[SIGN_PUBLIC_BYTES], size_t one_count, const uint8_t (*other)[SIGN_PUBLIC_BYTES],
                       size_t other_count) {
    for (size_t i = 0; i < one_count; i++)
        for (size_t k = 0; k < other_count; k++)
            if (memcmp(one[i], other[k], SIGN_PUBLIC_BYTES) == 0) return true;
    return false;
}

static void name_add(struct buf *names, const char *dir, const char *name) {
    char path[DIR_PATH_MAX];
    if (dir_path(path, dir, name) == OK && access(path, F_OK) == 0)
        buf_put_format(names, "%s%s", names->size > 0 ? ", " : "", name);
}

/* Warns of the restored key files that a rotation has replaced since the backup. */
static void obsolete_tell(const struct invocation *invocation, const struct invocation *there, const struct agency *now) {
    struct card_file old = {0};
    struct buf names = {0};
    const struct agency *then = &old.card.agency;
    if (setup_own_card(there, &old) == OUTCOME_SUCCESS && then->generation != now->generation) {
        name_add(&names, invocation->dir, DIR_ROOT_KEY);
        name_add(&names, invocation->dir, DIR_ROOT_NEXT);
        if (!any_shared(then->ops_public, then->ops_count, now->ops_public, now->ops_count))
            name_add(&names, invocation->dir, DIR_OPS_KEY);
    }
    if (names.size > 0)
        command_fail(
            invocation, OUTCOME_SUCCESS,
            "warning: the agency's keys were rotated after this backup, so the restored %.*s are obsolete. Keep the files that "
            "`comity root rotate` wrote: only they can sign now and rotate again",
            (int)names.size, (const char *)names.data);
    buf_free(&names);
    card_file_free(&old);
}

/* Warns if payloads from after the backup may have expired. The backup is about as old as its newest prekey, whose date survives
   any copying. */
static void age_tell(const struct invocation *invocation, const struct keyfile *old) {
    uint64_t newest_ms = 0;
    for (size_t i = 0; i < old->prekey_count; i++) newest_ms = MAX(newest_ms, old->prekeys[i].public_half.created_ms);
    const uint64_t now_ms = clock_wall_ms();
    if (old->prekey_count == 0 || now_ms <= newest_ms + PUBLISHER_EXPIRE_MS) return;
    command_fail(invocation, OUTCOME_SUCCESS,
                 "warning: this backup is about %llu days old, and partners can give back only the last %llu. Of the time "
                 "before those, you lose your publications and your recalls of a lost or revoked node's objects, unless another "
                 "of your nodes has them. Repeat those recalls before you share or publish anything",
                 (unsigned long long)((now_ms - newest_ms) / DAY_MS), PUBLISHER_EXPIRE_MS / DAY_MS);
}

/* A snapshot has to be unpacked, sealed files opened, and root reads no directory of another user as a node's. Any other backup is read in place. */
static enum outcome source_read(struct restoring *restoring) {
    const struct invocation *invocation = restoring->invocation;
    struct backup_source *source = &restoring->source;
    struct stat facts;
    const bool staged =
        source->snapshot.count > 0 || source->sealed || (geteuid() == 0 && stat(source->path, &facts) == 0 && facts.st_uid != 0);
    enum outcome outcome = staged ? owner_take(&restoring->owner, invocation) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS && staged) outcome = backup_source_stage(source, invocation, invocation->dir);
    (void)snprintf(restoring->there.dir, sizeof restoring->there.dir, "%.*s", COMMAND_DIR_MAX - 1, backup_source_files(source));
    if (outcome == OUTCOME_SUCCESS) outcome = backup_source_sound(source, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = config_find(invocation, &restoring->there, &restoring->adding.config);
    if (outcome == OUTCOME_SUCCESS) outcome = card_find(invocation, &restoring->there, &restoring->adding);
    return outcome == OUTCOME_SUCCESS && !staged ? owner_take(&restoring->owner, invocation) : outcome;
}

static enum outcome node_make(struct restoring *restoring, bool *sealed) {
    const struct invocation *invocation = restoring->invocation;
    struct adding *adding = &restoring->adding;
    const bool has_root = root_file_of(restoring->there.dir, DIR_ROOT_KEY) != ROOT_FILE_ABSENT;
    if (!has_root && adding->card.card.agency.chartered && !command_has(invocation, "key") && !command_has(invocation, "request"))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "a new node needs the agency's root key, which this backup lacks: give --key FILE with " DIR_ROOT_KEY
                            ", or --request FILE to sign elsewhere. `comity backup --drill` tests a backup without it");
    enum outcome outcome = backup_source_keys(&restoring->source, &restoring->there, &adding->passphrase, restoring->old);
    if (outcome == OUTCOME_SUCCESS && restoring->source.unproven) outcome = backup_origin_confirm(&restoring->source, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = adding_draft(invocation, adding, restoring->old->store_key);
    if (outcome == OUTCOME_SUCCESS) outcome = ownchain_sign(&restoring->there, &adding->request, sealed);
    if (outcome == OUTCOME_SUCCESS) restoring->lost = lost_find(&adding->request.agency, restoring->old);
    return outcome == OUTCOME_SUCCESS ? files_bring(restoring) : outcome;
}

static void all_tell(const struct restoring *restoring, bool sealed) {
    const struct invocation *invocation = restoring->invocation;
    const struct adding *adding = &restoring->adding;
    const struct restore_facts facts = {adding, &restoring->owner, restoring->lost, restoring->source.snapshot.time_ms,
                                        introduces(restoring)};
    node_told(invocation, "restored", adding->node.id, &adding->request.agency, sealed ? "stopped" : "request");
    obsolete_tell(invocation, &restoring->there, &adding->card.card.agency);
    age_tell(invocation, restoring->old);
    restore_missing_tell(invocation, &adding->config);
    if (sealed && !invocation->json) restore_next_tell(invocation, &facts);
}

static enum outcome run(const struct invocation *invocation) {
    struct restoring restoring = {.invocation = invocation, .there = *invocation, .old = secret_new(sizeof *restoring.old)};
    bool sealed = false;
    if (!restoring.old) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome = backup_source_open(&restoring.source, invocation, invocation->arguments[0]);
    if (outcome == OUTCOME_SUCCESS) outcome = owner_find(&restoring.owner, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = source_read(&restoring);
    if (outcome == OUTCOME_SUCCESS) outcome = node_make(&restoring, &sealed);
    if (outcome == OUTCOME_SUCCESS) all_tell(&restoring, sealed);
    backup_source_close(&restoring.source);
    const enum outcome given = owner_give(&restoring.owner, invocation);
    secret_free(restoring.old);
    adding_free(&restoring.adding);
    return outcome == OUTCOME_SUCCESS ? given : outcome;
}

static const struct command_option options[] = {
    {"card", "FILE", "the newest card of this agency, if its chain has grown since the backup"},
    {"listen", "tcp://HOST:PORT", "the address that partners' nodes connect to, if it has changed"},
    {"advertise", "tcp://HOST:PORT", "the address that partners dial, if it has changed"},
    {"key", "FILE", "the root key file to sign with (default: the one in the backup); without a charter, an ops key will do"},
    {"request", "FILE", "do not sign; write a signing request to FILE: see `comity root sign`"},
    {"owner", "USER", "as root: the node's user (default: the directory's owner; for " DIR_SYSTEM ", comity)"},
    {"offline", NULL, "show objects before any peer has answered; objects recalled since the backup reappear"},
    {"damaged", NULL, "restore even if the backup is damaged; `comity rebuild` then repairs what it can"},
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    RECOVERY_OPTION,
    {"confirm-partners", NULL, "restore a backup without a seal, as of an earlier release, after you have checked its partners"},
    {0},
};

const struct command cmd_restore = {
    .name = "restore",
    .forms = ONE_FORM("PATH", "[--card FILE] [--key FILE | --request FILE] [--owner USER] [--listen ...] [--offline] [--damaged]"),
    .summary = "create a node from the backup in PATH, in an empty directory, with a new key",
    .details =
        "PATH is the backup folder, a node's subfolder in it, or what `comity backup PATH` has made. Run it with sudo: it gives\n"
        "the node to its user, and says how to start it. A root key from --key only signs, and is not copied.\n"
        "If the node's keys have a passphrase, a backup in which a file was added, changed or removed is refused.\n"
        "The node gets a new key and log. It introduces itself to its partners, and shows no object until one has reported the\n"
        "recalls since the backup. `comity status` then says when to revoke the lost node.",
    .prints_json = true,
    .options = options,
    .run = run,
};
