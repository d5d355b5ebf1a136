/* comity root rotate, comity root offer: the next ROOT, from one holder of root keys or from several. */
#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/cmd/agency/cmd_root.h"
#include "node/base/dir.h"
#include "node/identity/offer.h"
#include "node/identity/rotation.h"
#include "node/cmd/agency/ownchain.h"
#include "node/cmd/agency/root_in_token.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/agency/signer.h"

#include <inttypes.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

/* The path of the file with the next root key: --key, or the directory's. Released versions kept it in the root key's own file. */
static void next_path(const struct invocation *invocation, char out[static DIR_PATH_MAX]) {
    const char *given = command_value(invocation, "key");
    snprintf(out, DIR_PATH_MAX, given ? "%s" : "%s/" DIR_ROOT_NEXT, given ? given : invocation->dir);
    if (!given && access(out, F_OK) != 0) snprintf(out, DIR_PATH_MAX, "%s/" DIR_ROOT_KEY, invocation->dir);
}

static bool committed(const struct agency *agency, const struct keyfile *keys) {
    uint8_t key[SIGN_PUBLIC_BYTES], hash[HASH_BYTES];
    sign_public_of_seed(key, offer_committed(keys));
    hash_of(hash, "comity-next-root", bytes_of(key, sizeof key), bytes_of(NULL, 0));
    for (size_t i = 0; i < agency->next_count; i++)
        if (memcmp(agency->next_hash[i], hash, HASH_BYTES) == 0) return true;
    return false;
}

/* Opens the next root key, which signer->key then is, and gets what follows it: that key, and a new next one. Both are on disk, as FILE.next, before
   anybody can hear of them; a file that waits there already is used again. *out has no kind where each key has a file of its own (root_in_token.h). */
static enum outcome step_make(const struct invocation *invocation, const struct agency *agency, struct signer *signer,
                              struct keyfile **out, struct offer *offer) {
    char path[DIR_PATH_MAX];
    next_path(invocation, path);
    if (!command_value(invocation, "key") && access(path, F_OK) != 0)
        return command_fail(invocation, OUTCOME_REFUSED,
                            "the next root key is not in %s: give --key FILE with " DIR_ROOT_NEXT " from where you keep it",
                            invocation->dir);
    struct random *random = secret_new(sizeof *random);
    *out = secret_new(sizeof **out);
    signer->next = true;
    enum outcome outcome = signer_open_file(signer, invocation, path, KEYFILE_ROOT);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = random && *out ? signer_settle(signer, agency, *out) : ERR_MEMORY;
        if ((err == OK || err == ERR_EXISTS) && root_in_token(invocation, signer)) {
            secret_free(random);
            secret_wipe(*out, sizeof **out);
            return root_in_token_make(invocation, agency, signer, offer);
        }
        if (err == OK && !committed(agency, signer->keys)) {
            outcome = command_fail(
                invocation, OUTCOME_REFUSED,
                "%s: this is not the next root key, which alone puts new root keys in force: give --key FILE with\n" DIR_ROOT_NEXT
                " from where you keep it",
                path);
        } else if (err == OK && (*out)->kind != KEYFILE_ROOT) {
            random_init_kernel(random);
            offer_step(*out, signer->keys, random);
            err = signer_write(signer, path, ".next", *out);
        }
        if (err == OK && outcome == OUTCOME_SUCCESS) {
            offer_make(offer, *out);
            signer->key = sign_key_of_seed(offer_committed(signer->keys));
        }
        if (err == ERR_EXISTS)
            outcome = command_fail(invocation, OUTCOME_REFUSED, "%s.next does not follow %s: put the right one there", path, path);
        else if (err != OK)
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s.next: %s", path, err_text(err));
    }
    secret_free(random);
    return outcome;
}

/* --- offer --- */

static enum outcome new_holder(const struct invocation *invocation, const uint8_t *agency_id, struct keyfile **out,
                               struct offer *offer) {
    const char *path = command_value(invocation, "new");
    struct signer signer = {0};
    char problem[PASSPHRASE_PROBLEM_MAX] = "";
    struct random *random = secret_new(sizeof *random);
    *out = secret_new(sizeof **out);
    enum err err = random && *out ? OK : ERR_MEMORY;
    if (err == OK && !command_has(invocation, "no-passphrase"))
        err = passphrase_get(&signer.passphrase, command_value(invocation, "passphrase-file"),
                             "New passphrase for the root keys: ", true, problem);
    if (err == OK) {
        random_init_kernel(random);
        **out = (struct keyfile){.kind = KEYFILE_ROOT};
        memcpy((*out)->agency_id, agency_id, AGENCY_ID_BYTES);
        random_bytes(random, (*out)->sign_seed, SIGN_SEED_BYTES);
        random_bytes(random, (*out)->next_seed, SIGN_SEED_BYTES);
        err = signer_write(&signer, path, "", *out);
        offer_make(offer, *out);
    }
    signer_close(&signer);
    secret_free(random);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, problem[0] ? OUTCOME_REFUSED : OUTCOME_INTERNAL, "%s: %s", path,
                        problem[0] ? problem : err_text(err));
}

enum outcome root_offer(const struct invocation *invocation) {
    struct card_file own;
    struct signer signer = {0};
    struct keyfile *keys = NULL;
    struct offer offer;
    struct buf text = {0};
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS)
        outcome = command_value(invocation, "new") ? new_holder(invocation, own.card.agency.id, &keys, &offer)
                                                   : step_make(invocation, &own.card.agency, &signer, &keys, &offer);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = offer_write(&text, &offer);
        outcome = err == OK ? ownchain_file_write(invocation, invocation->arguments[1], bytes_of_buf(&text))
                            : command_fail(invocation, OUTCOME_INTERNAL, "making the offer: %s", err_text(err));
    }
    buf_free(&text);
    secret_free(keys);
    signer_close(&signer);
    card_file_free(&own);
    return outcome;
}

/* --- rotate --- */

#define PREFIX_CHARS_MIN 4

size_t root_naming(const struct invocation *invocation, const char *option, const struct agency_node *node) {
    char hex[2 * NODE_ID_BYTES + 1];
    size_t count = 0;
    hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
    for (size_t i = 0; command_value_at(invocation, option, i); i++) {
        const char *text = command_value_at(invocation, option, i);
        count += strlen(text) >= PREFIX_CHARS_MIN && strncasecmp(hex, text, strlen(text)) == 0;
    }
    return count;
}

/* Does each value of this option name a revoked node? One that was mistyped would change nothing, and nobody would be told. */
static enum outcome revoked_named(const struct invocation *invocation, const char *option, const struct agency *agency) {
    size_t fits = 0, named = 0;
    for (size_t i = 0; i < agency->node_count; i++)
        if (agency->nodes[i].revoked) fits += root_naming(invocation, option, &agency->nodes[i]);
    while (command_value_at(invocation, option, named)) named++;
    if (fits == named) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_NOT_FOUND,
                        "--%s: each takes one revoked node of this agency, by at least %d characters of its id: `comity node list`",
                        option, PREFIX_CHARS_MIN);
}

void root_restored_told(const struct invocation *invocation, const struct agency *before) {
    bool shut_out = false;
    for (size_t i = 0; i < before->node_count; i++) {
        const struct agency_node *node = &before->nodes[i];
        shut_out = shut_out || (node->revoked && !node->suspended && root_naming(invocation, "restore", node) > 0);
    }
    if (shut_out && !invocation->json)
        command_print(bytes_of_text(
            "Partners admit a revoked node again once they know that it is reinstated. If no other node of this agency runs to "
            "tell\n"
            "them, send one partner `comity card`, for `comity trust update`: the others learn it from that partner.\n"));
}

enum outcome root_suspended(const struct invocation *invocation, const struct agency *agency, unsigned *restored) {
    char hex[2 * NODE_ID_BYTES + 1];
    *restored = 0;
    enum outcome outcome = revoked_named(invocation, "restore", agency);
    if (outcome == OUTCOME_SUCCESS) outcome = revoked_named(invocation, "confirm", agency);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    for (size_t i = 0; i < agency->node_count; i++) {
        const struct agency_node *node = &agency->nodes[i];
        bool back = root_naming(invocation, "restore", node) > 0;
        if (back && node->revoked) *restored |= 1u << i;
        if (!node->suspended || back || root_naming(invocation, "confirm", node) > 0) continue;
        hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
        return command_fail(invocation, OUTCOME_REFUSED,
                            "an ops key revoked node %.8s after its entry %" PRIu64
                            ". Give --restore %.8s if a thief of that key did it,\n"
                            "and --confirm %.8s if it was you: then all later entries of that node are invalid",
                            hex, node->suspended_seq, hex, hex);
    }
    return OUTCOME_SUCCESS;
}

/* Everything but the keys of the next ROOT is as it is now: name, ops keys, and all nodes that are neither revoked nor ended here. */
static enum outcome draft_begin(const struct invocation *invocation, struct agency_root_draft *draft, const struct agency *agency) {
    size_t ended = 0, named = 0;
    *draft = (struct agency_root_draft){.name = agency->name, .ops_count = agency->ops_count};
    memcpy(draft->ops_public, agency->ops_public, sizeof draft->ops_public);
    for (size_t i = 0; i < agency->node_count; i++) {
        const struct agency_node *node = &agency->nodes[i];
        size_t here = node->revoked ? 0 : root_naming(invocation, "end", node);
        ended += here;
        if (!node->revoked && here == 0) memcpy(draft->surviving[draft->surviving_count++], node->id, NODE_ID_BYTES);
    }
    while (command_value_at(invocation, "end", named)) named++;
    if (ended == named) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_NOT_FOUND,
                        "--end: each takes one node of this agency, by at least %d characters of its id: `comity node list`",
                        PREFIX_CHARS_MIN);
}

static void draft_add(struct agency_root_draft *draft, const struct offer *offer) {
    memcpy(draft->root_public[draft->root_count++], offer->root_public, SIGN_PUBLIC_BYTES);
    memcpy(draft->next_hash[draft->next_count++], offer->next_hash, HASH_BYTES);
}

static enum outcome offers_add(const struct invocation *invocation, struct agency_root_draft *draft, const struct agency *agency) {
    for (size_t i = 1; i < invocation->argument_count; i++) {
        const char *path = invocation->arguments[i];
        struct buf text = {0};
        struct offer offer;
        enum err err = dir_read_given(&text, path, OFFER_BYTES_MAX);
        if (err == OK) err = offer_read(&offer, bytes_of_buf(&text));
        buf_free(&text);
        if (err == ERR_DENIED) return setup_unreadable(invocation, path, err);
        if (err != OK) return command_fail(invocation, OUTCOME_REFUSED, "%s: invalid offer: %s", path, err_text(err));
        if (memcmp(offer.agency_id, agency->id, AGENCY_ID_BYTES) != 0)
            return command_fail(invocation, OUTCOME_REFUSED, "%s: this offer is for another agency", path);
        if (draft->root_count == AGENCY_KEYS_MAX)
            return command_usage(invocation, "an agency has at most %d root keys", AGENCY_KEYS_MAX);
        draft_add(draft, &offer);
    }
    return OUTCOME_SUCCESS;
}

static enum outcome threshold_set(const struct invocation *invocation, struct agency_root_draft *draft) {
    const char *text = command_value(invocation, "threshold");
    char *end = NULL;
    unsigned long value = text ? strtoul(text, &end, 10) : draft->root_count;
    if (text && (*end || value < 1 || value > draft->root_count))
        return command_usage(invocation, "--threshold %s: with %zu keys it is 1 to %zu", text, draft->root_count,
                             draft->root_count);
    if (!text && draft->root_count > 1)
        return command_usage(invocation, "--threshold N is missing: how many of the %zu keys sign", draft->root_count);
    draft->threshold = draft->next_threshold = (uint8_t)value;
    return OUTCOME_SUCCESS;
}

enum outcome root_sealing(const struct invocation *invocation, const struct signer *next, struct signer *out) {
    static const char *const names[] = {DIR_OPS_KEY, DIR_ROOT_KEY, DIR_NODE_KEY};
    char path[DIR_PATH_MAX];
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (dir_path(path, invocation->dir, names[i]) != OK || access(path, F_OK) != 0) continue;
        enum outcome outcome =
            signer_opens(out, path, &next->passphrase) ? OUTCOME_SUCCESS : signer_open_file(out, invocation, path, 0);
        if (outcome != OUTCOME_SUCCESS || out->ref.kind == 0) return outcome; /* a key in a token has no passphrase */
    }
    out->ref = (struct keyref){0};
    if (!out->keys) out->keys = secret_new(sizeof *out->keys);
    enum err err = out->keys ? passphrase_copy(&out->passphrase, &next->passphrase) : ERR_MEMORY;
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
}

/* A fresh ops key takes the place of the directory's old one once the ROOT is in force: it waits as ops.key.next. */
static enum outcome ops_new(const struct invocation *invocation, struct agency_root_draft *draft, const struct agency *agency,
                            const struct signer *signer) {
    char path[DIR_PATH_MAX];
    struct keyfile *ops = secret_new(sizeof *ops);
    struct random *random = secret_new(sizeof *random);
    enum err err = ops && random ? dir_path(path, invocation->dir, DIR_OPS_KEY) : ERR_MEMORY;
    const char *url = command_value(invocation, "ops-key");
    draft->ops_count = 1;
    if (err == OK && url) {
        secret_free(ops);
        secret_free(random);
        return root_in_token_ops(invocation, agency, url, path, draft->ops_public[0]);
    }
    if (err == OK) {
        random_init_kernel(random);
        *ops = (struct keyfile){.kind = KEYFILE_OPS};
        memcpy(ops->agency_id, agency->id, AGENCY_ID_BYTES);
        random_bytes(random, ops->sign_seed, SIGN_SEED_BYTES);
        sign_public_of_seed(draft->ops_public[0], ops->sign_seed);
        err = signer_write(signer, path, ".next", ops);
    }
    secret_free(ops);
    secret_free(random);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "a new ops key: %s", err_text(err));
}

static enum outcome body_draft(const struct invocation *invocation, struct request *request,
                               const struct agency_root_draft *draft) {
    enum err err = agency_draft_root(&request->body, &request->agency, draft, clock_wall_ms());
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_REFUSED, "no ROOT can be drafted: %s", err_text(err));
}

struct places {
    char root[DIR_PATH_MAX], next[DIR_PATH_MAX];
};

enum err root_places(const struct invocation *invocation, const char *opened, char *root, char *next) {
    char folder[DIR_PATH_MAX], name[DIR_PATH_MAX];
    snprintf(folder, sizeof folder, "%s", opened);
    snprintf(name, sizeof name, "%s", opened);
    const char *beside = dirname(folder);
    bool old = strcmp(basename(name), DIR_ROOT_KEY) == 0; /* of a released version: both keys were in it */
    enum err err = dir_path(root, old ? beside : invocation->dir, DIR_ROOT_KEY);
    if (err == OK && access(root, F_OK) != 0) err = dir_path(root, beside, DIR_ROOT_KEY);
    if (err == OK && old) err = dir_path(next, beside, DIR_ROOT_NEXT);
    if (err == OK && !old) snprintf(next, DIR_PATH_MAX, "%s", opened);
    return err;
}

/* The ROOT is in force: each of the new keys gets a file of its own. A crash before this is made up for when FILE.next is next used. */
static enum outcome files_settle(const struct invocation *invocation, const struct signer *signer, struct signer *agency,
                                 const struct keyfile *keys, const struct agency *now, struct places *places) {
    char waiting[DIR_PATH_MAX + sizeof ".next"];
    struct keyfile *one = secret_new(sizeof *one);
    snprintf(waiting, sizeof waiting, "%s.next", signer->path);
    enum err err = one ? root_places(invocation, signer->path, places->root, places->next) : ERR_MEMORY;
    const bool apart = keys->kind == 0;
    const struct signer *sealing = signer->passphrase.recovery ? signer : agency;
    if (err == OK && apart) err = root_in_token_settle(signer, sealing, places->root, places->next);
    if (err == OK && !apart) {
        *one = (struct keyfile){.kind = KEYFILE_ROOT};
        memcpy(one->agency_id, keys->agency_id, AGENCY_ID_BYTES);
        memcpy(one->sign_seed, keys->next_seed, SIGN_SEED_BYTES);
        err = signer_write(signer, places->next, "", one);
    }
    if (err == OK && !apart) {
        memcpy(one->sign_seed, keys->sign_seed, SIGN_SEED_BYTES);
        err = signer_write(sealing, places->root, "", one);
    }
    if (err == OK && !apart && unlink(waiting) != 0) err = ERR_IO;
    if (err == OK && command_has(invocation, "new-ops")) {
        snprintf(agency->path, sizeof agency->path, "%s/" DIR_OPS_KEY, invocation->dir);
        err = signer_settle(agency, now, NULL);
    }
    secret_free(one);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "the new root is in force, but its keys wait in %s: %s", waiting,
                        err_text(err));
}

static void keys_told(const struct places *places, const struct agency *now) {
    struct buf out = {0};
    char hex[9];
    buf_put_text(&out, "These nodes stay:");
    for (size_t i = 0; i < now->node_count; i++) {
        hex_encode(hex, bytes_of(now->nodes[i].id, 4));
        if (!now->nodes[i].revoked) buf_put_format(&out, " %s", hex);
    }
    buf_put_text(&out, ". If one of them is not yours, revoke it: `comity node revoke`.\n");
    buf_put_format(
        &out, "%s is the root key now. %s is the next one: store it in another place; it replaces the first if that is stolen.\n",
        places->root, places->next);
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome alone_seal(const struct invocation *invocation, struct request *request, const struct signer *signer,
                               unsigned restored) {
    if (command_value(invocation, "request")) {
        bool sealed;
        return ownchain_sign(invocation, request, &sealed);
    }
    enum err err = rotation_seal(request, signer->key, restored, clock_wall_ms());
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "signing the new root: %s", err_text(err));
}

/* One holder: the committed key signs at once, and the new keys take their places when the chain holds the ROOT. */
static enum outcome rotate_alone(const struct invocation *invocation, struct request *request, struct agency_root_draft *draft) {
    struct signer signer = {0}, agency = {0};
    struct keyfile *next = NULL;
    struct offer offer;
    struct places places;
    const bool sealed = !command_value(invocation, "request");
    bool running = false;
    unsigned restored = 0;
    if (request->agency.next_threshold > 1)
        return command_fail(invocation, OUTCOME_REFUSED,
                            "a rotation needs %u of %zu holders: each runs `comity root offer`, then give the offers here with\n"
                            "--threshold and --request",
                            (unsigned)request->agency.next_threshold, request->agency.next_count);
    enum outcome outcome = sealed ? root_suspended(invocation, &request->agency, &restored) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = step_make(invocation, &request->agency, &signer, &next, &offer);
    if (outcome == OUTCOME_SUCCESS) outcome = root_sealing(invocation, &signer, &agency);
    if (outcome == OUTCOME_SUCCESS) {
        draft_add(draft, &offer);
        outcome = threshold_set(invocation, draft);
    }
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "new-ops"))
        outcome = ops_new(invocation, draft, &request->agency, &agency);
    if (rotation_full(bytes_of_buf(&request->chain))) request->agency.held = 0; /* rotation_seal makes room */
    if (outcome == OUTCOME_SUCCESS && sealed && rotation_follow(request, draft, &restored) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) outcome = body_draft(invocation, request, draft);
    if (outcome == OUTCOME_SUCCESS) outcome = alone_seal(invocation, request, &signer, restored);
    if (outcome == OUTCOME_SUCCESS && sealed)
        outcome = ownchain_give(invocation, bytes_of_buf(&request->chain), bytes_of(NULL, 0), &running);
    if (outcome == OUTCOME_SUCCESS && sealed) outcome = files_settle(invocation, &signer, &agency, next, &request->agency, &places);
    if (outcome == OUTCOME_SUCCESS) root_told(invocation, sealed ? "rotated" : "requested", request, running);
    if (outcome == OUTCOME_SUCCESS && sealed && !invocation->json) keys_told(&places, &request->agency);
    secret_free(next);
    signer_close(&signer);
    signer_close(&agency);
    return outcome;
}

static enum outcome rotate_together(const struct invocation *invocation, struct request *request, struct agency_root_draft *draft) {
    bool sealed = false;
    if (!command_value(invocation, "request"))
        return command_usage(invocation, "--request FILE is missing: the file for the holders to sign");
    if (command_has(invocation, "new-ops")) return command_usage(invocation, "--new-ops is for a single holder");
    enum outcome outcome = offers_add(invocation, draft, &request->agency);
    if (outcome == OUTCOME_SUCCESS) outcome = threshold_set(invocation, draft);
    if (outcome == OUTCOME_SUCCESS) outcome = body_draft(invocation, request, draft);
    if (outcome == OUTCOME_SUCCESS) outcome = ownchain_sign(invocation, request, &sealed);
    if (outcome == OUTCOME_SUCCESS) root_told(invocation, "requested", request, false);
    return outcome;
}

enum outcome root_rotate(const struct invocation *invocation) {
    if (command_value(invocation, "ops-key") && !command_has(invocation, "new-ops"))
        return command_usage(invocation, "--ops-key is for a new ops key: give --new-ops too");
    struct card_file own;
    struct request request = {0};
    struct agency_root_draft draft;
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS && request_open(&request, own.card.chain) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "this agency's chain cannot be read");
    if (outcome == OUTCOME_SUCCESS) {
        outcome = draft_begin(invocation, &draft, &own.card.agency);
        if (outcome == OUTCOME_SUCCESS && command_value(invocation, "request") &&
            (command_value(invocation, "restore") || command_value(invocation, "confirm")))
            outcome = command_usage(invocation,
                                    "--restore and --confirm are for `comity root charter`, when the new root keys are in force");
        if (outcome == OUTCOME_SUCCESS)
            outcome = invocation->argument_count > 1 ? rotate_together(invocation, &request, &draft)
                                                     : rotate_alone(invocation, &request, &draft);
        if (outcome == OUTCOME_SUCCESS) root_restored_told(invocation, &own.card.agency);
    }
    request_free(&request);
    card_file_free(&own);
    return outcome;
}
