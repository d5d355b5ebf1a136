#include "node/cmd/agency/from_backup.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/access/inherited_guests.h"
#include "node/cmd/agency/adding.h"
#include "node/engine/operation/backups/backup.h"
#include "node/cmd/agency/backup_origin.h"
#include "node/identity/root_file.h"
#include "node/cmd/agency/restore_advice.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/sharing/restoring/heirs.h"
#include "node/engine/sharing/restoring/held_outbox.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/cmd/agency/cmd_node.h"
#include "node/cmd/agency/ownchain.h"
#include "node/cmd/agency/place.h"
#include "node/cmd/cli/setup.h"
#include "node/identity/agency_secret.h"
#include "node/identity/node_signing.h"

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
    enum from_backup how;
    struct keyfile *old;
    struct token_key old_token;     /* has the signing key of a node whose directory is copied, if that lives in a token */
    const struct agency_node *lost; /* the node that is copied; null if its signing key is not at hand */
};

static bool is_beside(const struct restoring *restoring) { return restoring->how != IN_PLACE_OF_LOST; }

static struct sign_key old_signing(struct restoring *restoring) {
    return restoring->old_token.ref.kind != 0 ? token_key_signing(&restoring->old_token)
                                              : sign_key_of_seed(restoring->old->sign_seed);
}

/* No backup says where a key in a token is, but the node's own directory does. */
static enum outcome old_token_open(struct restoring *restoring) {
    SCOPED struct buf file = {0};
    struct keyref ref;
    if (restoring->how != BESIDE_DIRECTORY || !node_signing_in_token(restoring->old)) return OUTCOME_SUCCESS;
    enum err err = dir_read(&file, restoring->there.dir, DIR_NODE_SIGNING, KEYFILE_BYTES_MAX);
    if (err == OK) err = keyref_read(&ref, bytes_of_buf(&file));
    if (err == OK) return token_key_open(&restoring->old_token, restoring->invocation, &ref);
    return command_fail(restoring->invocation, command_outcome(err), "%s/" DIR_NODE_SIGNING ": %s", restoring->there.dir,
                        err_text(err));
}

static const struct agency_node *lost_find(struct restoring *restoring) {
    const struct agency *agency = &restoring->adding.request.agency;
    uint8_t node_id[NODE_ID_BYTES];
    agency_node_id(node_id, agency->id, old_signing(restoring).public_key);
    return agency_node_find(agency, node_id);
}

/* Partners give the new node what they sealed to the old one, on the word of its key. */
static enum err heir_put(struct buf *out, struct restoring *restoring, uint64_t since_ms) {
    const struct agency *agency = &restoring->adding.request.agency;
    const struct sign_key key = old_signing(restoring);
    struct heir heir = {.since_ms = since_ms};
    struct sign_subject subject;
    if (restoring->old->prekey_count == 0) return OK;
    if (!restoring->lost && is_beside(restoring)) heirs_mark_put(out, &heir); /* the running sibling will sign it */
    if (!restoring->lost) return OK;
    memcpy(heir.lost, restoring->lost->id, NODE_ID_BYTES);
    heir_subject(&subject, &heir, agency->id, restoring->adding.node.id);
    const enum err err = sign_key_make(heir.signature, &subject, &key);
    if (err == OK) heirs_mark_put(out, &heir);
    return err;
}

static bool is_offline(const struct restoring *restoring) {
    return !is_beside(restoring) && command_has(restoring->invocation, "offline");
}

/* An offline restore may be an exercise. A running node on this machine is given the new chain, and passes it on. */
static bool introduces(const struct restoring *restoring) {
    if (is_offline(restoring) || restoring->source.held.running || node_signing_in_token(restoring->old)) return false;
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
    struct restored_note note = {.backup_ms = restoring->source.snapshot.time_ms, .beside = is_beside(restoring)};
    struct backup_state state = {0};
    SCOPED struct buf mark = {0};
    memcpy(note.node_id, restoring->adding.node.id, NODE_ID_BYTES);
    memcpy(note.lost, restoring->lost ? restoring->lost->id : restoring->source.snapshot.node_id, NODE_ID_BYTES);
    /* The folder was used before, so on this machine an empty one is not taken for it. */
    if (restoring->source.snapshot.count > 0 && !is_beside(restoring))
        memcpy(state.folder, restoring->adding.config.backup_folder, sizeof state.folder);
    buf_put_text(&mark, BACKUP_TEXT);
    enum err err = heir_put(&mark, restoring, claim.since_ms);
    if (err == OK) err = backup_claim_write(dir, claim);
    if (err == OK) err = restored_note_put(&note, dir);
    if (err == OK && !is_beside(restoring)) err = held_outbox_mark(dir);
    if (err == OK && !is_beside(restoring)) err = inherited_guests_note(dir, note.lost, claim.restored_ms);
    if (err == OK) err = backup_state_write(&state, dir);
    if (err == OK && introduces(restoring)) err = former_key_put(restoring);
    if (err == OK && !is_offline(restoring)) err = dir_create(dir, DIR_RESTORED, bytes_of_buf(&mark), 0600);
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
    enum err err = backup_files_copy(restoring->there.dir, invocation->dir, is_beside(restoring) ? BACKUP_SIBLING : BACKUP_RESTORED,
                                     NULL, &name);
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
    SCOPED struct buf names = {0};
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

/* A snapshot has to be unpacked, sealed files opened, and root reads no directory of another user as a node's. Any other backup is
   read in place. */
static enum outcome source_read(struct restoring *restoring) {
    const struct invocation *invocation = restoring->invocation;
    struct backup_source *source = &restoring->source;
    struct adding *adding = &restoring->adding;
    struct stat facts;
    const bool foreign =
        restoring->how != BESIDE_DIRECTORY && geteuid() == 0 && stat(source->path, &facts) == 0 && facts.st_uid != 0;
    const bool staged = source->snapshot.count > 0 || source->sealed || foreign;
    enum outcome outcome = staged ? owner_take(&restoring->owner, invocation) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS && staged) outcome = backup_source_stage(source, invocation, invocation->dir);
    (void)snprintf(restoring->there.dir, sizeof restoring->there.dir, "%.*s", COMMAND_DIR_MAX - 1, backup_source_files(source));
    if (outcome == OUTCOME_SUCCESS && restoring->how != BESIDE_DIRECTORY) outcome = backup_source_sound(source, invocation);
    if (outcome == OUTCOME_SUCCESS && !is_beside(restoring)) outcome = config_find(invocation, &restoring->there, &adding->config);
    if (outcome == OUTCOME_SUCCESS) outcome = card_find(invocation, &restoring->there, adding);
    if (outcome == OUTCOME_SUCCESS && is_beside(restoring))
        outcome = place_config(invocation, adding->card.card.agency.name, &adding->config);
    return outcome == OUTCOME_SUCCESS && !staged ? owner_take(&restoring->owner, invocation) : outcome;
}

/* Opens the old node's keys, and leaves the new node's passphrase in `adding`. */
static enum outcome keys_open(struct restoring *restoring) {
    const struct invocation *invocation = restoring->invocation;
    struct passphrase *passphrase = &restoring->adding.passphrase;
    SCOPED struct buf file = {0};
    enum outcome outcome = restoring->how == BESIDE_DIRECTORY
                               ? setup_node_key(&restoring->there, &file, passphrase, restoring->old)
                               : backup_source_keys(&restoring->source, &restoring->there, passphrase, restoring->old);
    if (outcome == OUTCOME_SUCCESS && restoring->source.unproven) outcome = backup_origin_confirm(&restoring->source, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = old_token_open(restoring);
    return outcome == OUTCOME_SUCCESS && is_beside(restoring) ? adding_passphrase(invocation, &restoring->adding) : outcome;
}

/* Holds the store of the node that is copied. One that has never run lacks the secret that all nodes of the agency share. */
static enum outcome directory_hold(struct restoring *restoring) {
    struct random *random = restoring->adding.random;
    uint8_t secret[PRESHARED_BYTES];
    random_bytes(random, secret, sizeof secret);
    const enum err err = agency_secret_get(secret, restoring->there.dir);
    secret_wipe(secret, sizeof secret);
    if (err == OK) return held_store_take(&restoring->source.held, &restoring->there);
    return command_fail(restoring->invocation, command_outcome(err), "%s/" AGENCY_SECRET_FILE ": %s", restoring->there.dir,
                        err_text(err));
}

static enum outcome node_make(struct restoring *restoring, bool *sealed) {
    const struct invocation *invocation = restoring->invocation;
    struct adding *adding = &restoring->adding;
    const bool has_root =
        restoring->how == BESIDE_DIRECTORY || root_file_of(restoring->there.dir, DIR_ROOT_KEY) != ROOT_FILE_ABSENT;
    if (!has_root && adding->card.card.agency.chartered && !command_has(invocation, "key") && !command_has(invocation, "request"))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "a new node needs the agency's root key, which this backup lacks: give --key FILE with " DIR_ROOT_KEY
                            ", or --request FILE to sign elsewhere. `comity backup --drill` tests a backup without it");
    enum outcome outcome = keys_open(restoring);
    if (outcome == OUTCOME_SUCCESS) outcome = adding_draft(invocation, adding, restoring->old->store_key);
    if (outcome == OUTCOME_SUCCESS) outcome = ownchain_sign(&restoring->there, &adding->request, sealed);
    if (outcome == OUTCOME_SUCCESS) restoring->lost = lost_find(restoring);
    if (outcome == OUTCOME_SUCCESS && restoring->how == BESIDE_DIRECTORY) outcome = directory_hold(restoring);
    if (outcome == OUTCOME_SUCCESS) outcome = files_bring(restoring);
    held_store_release(&restoring->source.held, &restoring->there);
    return outcome;
}

/* The node of a directory on this machine learns of its copy at once. */
static enum outcome sibling_tell(const struct restoring *restoring, bool sealed) {
    const struct invocation *invocation = restoring->invocation;
    const struct adding *adding = &restoring->adding;
    const bool given = sealed && restoring->how == BESIDE_DIRECTORY;
    bool running = false;
    const enum outcome outcome = given ? ownchain_give(&restoring->there, bytes_of_buf(&adding->request.chain),
                                                       bytes_of_buf(&adding->request.prekeys), &running)
                                       : OUTCOME_SUCCESS;
    if (outcome != OUTCOME_SUCCESS) return outcome;
    node_told(invocation, "added", adding->node.id, &adding->request.agency, !sealed ? "request" : running ? "running" : "stopped");
    age_tell(invocation, restoring->old);
    const struct restore_facts facts = {adding, &restoring->owner, restoring->lost, 0, given || introduces(restoring)};
    if (sealed && !invocation->json) restore_sibling_tell(invocation, &facts);
    return outcome;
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

enum outcome from_backup(const struct invocation *invocation, const char *path, enum from_backup how) {
    struct restoring restoring = {
        .invocation = invocation, .there = *invocation, .how = how, .old = secret_new(sizeof *restoring.old)};
    bool sealed = false;
    if (!restoring.old) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (how == BESIDE_DIRECTORY) backup_source_of_node(&restoring.source, path);
    enum outcome outcome = how == BESIDE_DIRECTORY ? OUTCOME_SUCCESS : backup_source_open(&restoring.source, invocation, path);
    if (outcome == OUTCOME_SUCCESS) outcome = owner_find(&restoring.owner, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = source_read(&restoring);
    if (outcome == OUTCOME_SUCCESS) outcome = node_make(&restoring, &sealed);
    if (outcome == OUTCOME_SUCCESS && is_beside(&restoring))
        outcome = sibling_tell(&restoring, sealed);
    else if (outcome == OUTCOME_SUCCESS)
        all_tell(&restoring, sealed);
    token_key_close(&restoring.old_token);
    backup_source_close(&restoring.source);
    const enum outcome given = owner_give(&restoring.owner, invocation);
    secret_free(restoring.old);
    adding_free(&restoring.adding);
    return outcome == OUTCOME_SUCCESS ? given : outcome;
}
