/* comity restore: a node from a backup: the store and all settings, under a new key and with a new log, so that the old log is never
   continued from a place where others know more of it. */
#include "crypto/secret.h"
#include "crypto/units.h"
#include "node/cmd/agency/adding.h"
#include "node/engine/admin/backup.h"
#include "node/engine/admin/own_files.h"
#include "node/engine/restoring/heirs.h"
#include "node/engine/ownlog/publisher.h"
#include "node/cmd/cli/cmd.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/cmd/agency/cmd_node.h"
#include "node/base/folder.h"
#include "node/cmd/agency/ownchain.h"
#include "node/cmd/agency/place.h"
#include "node/cmd/cli/setup.h"
#include "node/store/store.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

static enum outcome files_sound(const struct invocation *invocation, const char *path) {
    struct checked checked = {0};
    struct buf names = {0};
    enum outcome outcome = OUTCOME_SUCCESS;
    if (!command_has(invocation, "damaged")) own_files_check(&names, path, &checked, NULL, NULL);
    if (names.size > 0)
        outcome =
            command_fail(invocation, OUTCOME_REFUSED,
                         "files of %s are damaged or cannot be read: %.*s. Use another backup, or put sound copies in their place",
                         path, (int)names.size, (const char *)names.data);
    buf_free(&names);
    return outcome;
}

static enum outcome whole(const struct invocation *invocation, const char *path) {
    char store[DIR_PATH_MAX], why[256];
    enum err err = backup_check(path);
    if (err == OK && dir_path(store, path, DIR_STORE) == OK && store_is_newer(store, why))
        return command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path, why);
    if (err == OK) return files_sound(invocation, path);
    if (err == ERR_NOT_FOUND)
        return command_fail(invocation, dir_state(path) == DIR_MISSING ? OUTCOME_NOT_FOUND : OUTCOME_REFUSED,
                            "%s contains no complete backup: `comity backup PATH` creates one", path);
    if (err == ERR_VERSION)
        return command_fail(invocation, OUTCOME_REFUSED,
                            "%s/" BACKUP_MARK " names a kind of backup that this program does not know", path);
    return command_fail(invocation, command_outcome(err), "%s/" BACKUP_MARK ": %s", path, err_text(err));
}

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

/* Partners give the new node what they sealed to the lost one, on the word of its key. One that lives in a token is not at hand. */
static void heir_put(struct buf *out, const struct keyfile *old, const struct adding *adding, uint64_t since_ms) {
    const struct agency *agency = &adding->request.agency;
    struct heir heir = {.since_ms = since_ms};
    struct sign_subject subject;
    uint8_t public_key[SIGN_PUBLIC_BYTES], node_id[NODE_ID_BYTES];
    sign_public_of_seed(public_key, old->sign_seed);
    agency_node_id(heir.lost, agency->id, public_key);
    if (old->prekey_count == 0 || !agency_node_find(agency, heir.lost)) return;
    agency_node_id(node_id, agency->id, adding->node.sign_public);
    heir_subject(&subject, &heir, agency->id, node_id);
    sign_make(heir.signature, &subject, old->sign_seed);
    heirs_mark_put(out, &heir);
}

/* The copy is what counts, so that is verified. After a failure the directory is empty again. */
static enum outcome store_bring(const struct invocation *invocation, const char *path) {
    char from[DIR_PATH_MAX], to[DIR_PATH_MAX];
    struct buf damaged = {0};
    enum outcome outcome = OUTCOME_SUCCESS;
    enum err err = dir_path(to, invocation->dir, DIR_STORE);
    if (err != OK) return command_fail(invocation, command_outcome(err), "%s: %s", invocation->dir, err_text(err));
    err = dir_path(from, path, DIR_STORE);
    if (err == OK) err = folder_copy(from, to);
    if (err == ERR_NOT_FOUND) return OUTCOME_SUCCESS; /* the node had never run */
    if (err == OK) err = backup_verify(invocation->dir, NULL, &damaged);
    const bool wanted = damaged.size > 0 && command_has(invocation, "damaged");
    if (damaged.size > 0)
        outcome =
            command_fail(invocation, wanted ? OUTCOME_SUCCESS : OUTCOME_INTERNAL, "%sthe store of %s is damaged: %.*s. %s",
                         wanted ? "warning: " : "", path, (int)damaged.size, (const char *)damaged.data,
                         wanted ? "Run `comity rebuild` before you start the node"
                                : "Nothing was restored. Use another backup, or give --damaged and then run `comity rebuild`");
    else if (err != OK)
        outcome = command_fail(invocation, command_outcome(err), "copying %s to %s: %s", from, invocation->dir, err_text(err));
    buf_free(&damaged);
    if (outcome != OUTCOME_SUCCESS && folder_remove(to) != OK) command_fail(invocation, outcome, "%s is left: remove it", to);
    return outcome;
}

/* The configuration comes last (adding_write): before, the directory holds no node. */
static enum outcome files_bring(const struct invocation *invocation, struct adding *adding, const struct keyfile *old,
                                const char *path) {
    const enum outcome outcome = store_bring(invocation, path);
    const char *name = "";
    struct buf mark = {0};
    if (outcome != OUTCOME_SUCCESS) return outcome;
    buf_put_text(&mark, BACKUP_TEXT);
    const struct backup_claim claim = {.restored_ms = clock_wall_ms(), .since_ms = claimed_since_ms(old, path)};
    heir_put(&mark, old, adding, claim.since_ms);
    enum err err = backup_files_copy(path, invocation->dir, true, &name);
    if (err == OK) {
        name = BACKUP_CLAIM_FILE;
        err = backup_claim_write(invocation->dir, claim);
    }
    if (err == OK && !command_has(invocation, "offline"))
        name = DIR_RESTORED, err = dir_create(invocation->dir, DIR_RESTORED, bytes_of_buf(&mark), 0600);
    buf_free(&mark);
    if (err != OK)
        return command_fail(invocation, command_outcome(err), "copying %s/%s to %s: %s", path, name, invocation->dir,
                            err_text(err));
    return adding_write(invocation, adding, path);
}

/* A restored node is a new one for everybody else: without these steps no partner lets it in. */
static void next_tell(const struct invocation *invocation) {
    struct buf out = {0};
    buf_put_format(
        &out,
        "\nNext:\n"
        "  1. Make sure that the old node does not run any more.\n"
        "  2. comity card --dir %s > new.card; at another node of this agency, or else at a partner's: comity trust update "
        "new.card\n"
        "  3. Start your other nodes, and this one. Wait until `comity peers` has links with the partners that ran at the loss.\n"
        "     `comity node list` shows the old node: comity node revoke OLD\n"
        "  4. If no other node of this agency is left, access is as it was at the backup. Repeat what you have taken back since:\n"
        "     pins, tokens, users, rights, passphrases, hit/no-hit listings and policy.\n",
        invocation->dir);
    command_print_buf(&out);
    buf_free(&out);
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

static enum outcome run(const struct invocation *invocation) {
    const char *path = invocation->arguments[0];
    struct invocation there = *invocation; /* whose keys sign, and whose store key is kept */
    struct adding adding = {0};
    struct buf sealed_file = {0};
    bool sealed = false;
    struct keyfile *old = secret_new(sizeof *old);
    if (!old) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome = whole(invocation, path);
    if (outcome == OUTCOME_SUCCESS && strlen(path) >= sizeof there.dir)
        outcome =
            command_fail(invocation, OUTCOME_REFUSED, "the path of the backup is longer than %zu bytes", sizeof there.dir - 1);
    snprintf(there.dir, sizeof there.dir, "%s", path);
    if (outcome == OUTCOME_SUCCESS) outcome = config_find(invocation, &there, &adding.config);
    if (outcome == OUTCOME_SUCCESS) outcome = card_find(invocation, &there, &adding);
    if (outcome == OUTCOME_SUCCESS) outcome = place_empty(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_node_key(&there, &sealed_file, &adding.passphrase, old);
    if (outcome == OUTCOME_SUCCESS) outcome = adding_draft(invocation, &adding, old->store_key);
    if (outcome == OUTCOME_SUCCESS) outcome = ownchain_sign(&there, &adding.request, &sealed);
    if (outcome == OUTCOME_SUCCESS) outcome = files_bring(invocation, &adding, old, path);
    if (outcome == OUTCOME_SUCCESS)
        node_told(invocation, "restored", adding.node.id, &adding.request.agency, sealed ? "stopped" : "request");
    if (outcome == OUTCOME_SUCCESS) obsolete_tell(invocation, &there, &adding.card.card.agency);
    if (outcome == OUTCOME_SUCCESS) age_tell(invocation, old);
    if (outcome == OUTCOME_SUCCESS && sealed && !invocation->json) next_tell(invocation);
    secret_free(old);
    buf_free(&sealed_file);
    adding_free(&adding);
    return outcome;
}

static const struct command_option options[] = {
    {"card", "FILE", "the newest card of this agency, if its chain has grown since the backup"},
    {"listen", "tcp://HOST:PORT", "the address that partners' nodes connect to, if it has changed"},
    {"advertise", "tcp://HOST:PORT", "the address that partners dial, if it has changed"},
    {"key", "FILE", "the root key file to sign with (default: the one in the backup); without a charter, an ops key will do"},
    {"request", "FILE", "do not sign; write a signing request to FILE: see `comity root sign`"},
    {"offline", NULL, "show objects before any peer has answered; objects recalled since the backup reappear"},
    {"damaged", NULL, "restore even if the backup is damaged; `comity rebuild` then repairs what it can"},
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    {0},
};

const struct command cmd_restore = {
    .name = "restore",
    .synopsis = "PATH [--card FILE] [--key FILE | --request FILE] [--listen ...] [--offline] [--damaged]",
    .summary = "create a node from the backup in PATH, in an empty directory, with a new key",
    .details =
        "The old log is never continued: the node gets a new key and log, certified by this agency's root key. The node\n"
        "shows no object until a peer has reported the recalls since the backup. After restoring, revoke the lost node\n"
        "(`comity node revoke`). If none of your nodes is running, give partners the new card (`comity card`), which they load\n"
        "with `comity trust update`.",
    .arguments_min = 1,
    .arguments_max = 1,
    .prints_json = true,
    .options = options,
    .run = run,
};
