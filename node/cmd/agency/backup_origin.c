#include "node/cmd/agency/backup_origin.h"

#include "crypto/keyfile.h"
#include "node/backup/copy_list.h"
#include "node/base/log.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/setup.h"
#include "node/identity/trust_files.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* By its CURVE key too, since the signing key may live in a token. */
static bool is_certified(const struct invocation *there, const struct keyfile *keys) {
    uint8_t signing[SIGN_PUBLIC_BYTES], curve[CURVE_KEY_BYTES];
    struct card_file own = {0};
    bool found = false;
    sign_public_of_seed(signing, keys->sign_seed);
    const bool read = crypto_scalarmult_base(curve, keys->curve_secret) == 0 && setup_own_card(there, &own) == OUTCOME_SUCCESS;
    for (size_t i = 0; read && i < own.card.agency.node_count; i++) {
        const struct agency_node *node = &own.card.agency.nodes[i];
        found |= memcmp(node->sign_public, signing, sizeof signing) == 0 || memcmp(node->curve_public, curve, sizeof curve) == 0;
    }
    card_file_free(&own);
    return found;
}

enum backup_origin backup_origin_of(const struct backup_source *source, const struct invocation *there,
                                    const struct keyfile *keys) {
    struct backup_list_seal seal = source->snapshot.seal;
    uint8_t digest[HASH_BYTES];
    if (!backup_seal_wanted(there->dir)) return is_certified(there, keys) ? ORIGIN_SOUND : ORIGIN_UNPROVEN;
    if (source->snapshot.count == 0) copy_list_seal_read(&seal, source->path);
    if (!seal.set) return backup_seal_came_with_list(there->dir) ? ORIGIN_CHANGED : ORIGIN_UNPROVEN;
    const enum err err = source->snapshot.count > 0 ? snapshot_digest(digest, &source->snapshot)
                                                    : copy_list_digest(digest, there->dir, source->path);
    return err == OK && source->sealed && backup_list_seal_opens(&seal, keys->store_key, digest) ? ORIGIN_SOUND : ORIGIN_CHANGED;
}

static bool partner_put(void *list, const char *name, enum err error, const struct card_file *file) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1], safe[4 * TRUST_NAME_BYTES_MAX + 1];
    if (error != OK) return true; /* it is not restored */
    agency_fingerprint(fingerprint, file->card.agency.id);
    log_escape(safe, sizeof safe, bytes_of_text(name));
    buf_put_format(list, "  %s  %s\n", fingerprint, safe);
    return true;
}

enum outcome backup_origin_confirm(const struct backup_source *source, const struct invocation *invocation) {
    const char *files = backup_source_files(source);
    char policy[DIR_PATH_MAX];
    SCOPED struct buf list = {0};
    if (command_has(invocation, "confirm-partners")) return OUTCOME_SUCCESS;
    buf_put_text(&list, "No seal proves that this backup is as the node wrote it. Check its partners against your own records:\n");
    const size_t before = list.size;
    const enum err err = trust_files_each(files, partner_put, &list);
    if (list.size == before) buf_put_text(&list, "  none\n");
    const bool has_policy = dir_path(policy, files, DIR_POLICY) == OK && access(policy, F_OK) == 0;
    buf_put_format(&list, "It has %s " DIR_POLICY ".\n", has_policy ? "a" : "NO");
    enum outcome outcome;
    if (err != OK || list.failed) {
        outcome =
            command_fail(invocation, OUTCOME_INTERNAL, "the backup's cards cannot be read: %s", err_text(err ? err : ERR_MEMORY));
    } else if (consent_wanted(invocation)) {
        outcome = consent_ask(invocation, bytes_of_buf(&list), "Is that right?");
    } else {
        (void)fwrite(list.data, 1, list.size, stderr);
        outcome = command_fail(invocation, OUTCOME_REFUSED, "nothing was restored. If that is right, give --confirm-partners");
    }
    return outcome;
}
