/* comity node add: a further node of this agency in an empty directory, or a new key for the node of this directory. */
#include "crypto/secret.h"
#include "node/cmd/agency/adding.h"
#include "node/cmd/agency/cmd_node.h"
#include "node/cmd/agency/from_backup.h"
#include "node/base/dir.h"
#include "node/cmd/agency/ownchain.h"
#include "node/cmd/agency/place.h"
#include "node/cmd/cli/setup.h"

/* --- a new directory, for an agency that has no node or backup left --- */

static enum outcome add_empty(const struct invocation *invocation, const char *card) {
    struct adding adding = {0};
    bool sealed = false;
    if (!command_value(invocation, "request") && !command_value(invocation, "key"))
        return command_usage(invocation, "with --card, specify the signer: --request FILE, or --key FILE");
    enum err err = card_file_read(&adding.card, card);
    enum outcome outcome = err == OK           ? OUTCOME_SUCCESS
                           : err == ERR_DENIED ? setup_unreadable(invocation, card, err)
                                               : command_fail(invocation, OUTCOME_REFUSED, "%s: %s", card, err_text(err));
    if (outcome == OUTCOME_SUCCESS) outcome = place_config(invocation, adding.card.card.agency.name, &adding.config);
    if (outcome == OUTCOME_SUCCESS) outcome = place_empty(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = adding_passphrase(invocation, &adding);
    if (outcome == OUTCOME_SUCCESS) outcome = adding_draft(invocation, &adding, NULL);
    if (outcome == OUTCOME_SUCCESS) outcome = ownchain_sign(invocation, &adding.request, &sealed);
    if (outcome == OUTCOME_SUCCESS && (err = dir_create(invocation->dir, DIR_JOINED, bytes_of_text(""), 0600)) != OK)
        outcome = command_fail(invocation, command_outcome(err), "writing %s/" DIR_JOINED ": %s", invocation->dir, err_text(err));
    if (outcome == OUTCOME_SUCCESS) outcome = adding_write(invocation, &adding, NULL);
    if (outcome == OUTCOME_SUCCESS) {
        node_told(invocation, "added", adding.node.id, &adding.request.agency, sealed ? "stopped" : "request");
        command_fail(
            invocation, OUTCOME_SUCCESS,
            "the new node has no objects. It serves no tool and publishes nothing until the older nodes are revoked. If you "
            "still have a node or a backup, revoke this node and run `comity node add BACKUP`. Otherwise save its card "
            "(`comity card --dir %s`), and give that to `comity trust update` at a partner",
            invocation->dir);
    }
    adding_free(&adding);
    return outcome;
}

/* --- a new key for this directory --- */

/* The new keys wait beside the old ones; `comity run` puts them in force once the chain names them (setup_next_key). */
static enum outcome add_key(const struct invocation *invocation) {
    struct adding adding = {0};
    struct buf sealed_file = {0}, next = {0};
    struct keyfile *old = secret_new(sizeof *old);
    enum outcome outcome = old ? setup_own_card(invocation, &adding.card) : OUTCOME_INTERNAL;
    if (outcome == OUTCOME_SUCCESS) outcome = setup_config(invocation, &adding.config);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_node_key(invocation, &sealed_file, &adding.passphrase, old);
    if (outcome == OUTCOME_SUCCESS) outcome = adding_draft(invocation, &adding, old->store_key);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = keyfile_seal(&next, adding.keys, passphrase_bytes(&adding.passphrase), adding.random);
        if (err == OK) err = dir_write(invocation->dir, DIR_NODE_NEXT, bytes_of_buf(&next), 0600);
        if (err != OK)
            outcome =
                command_fail(invocation, OUTCOME_INTERNAL, "writing %s/" DIR_NODE_NEXT ": %s", invocation->dir, err_text(err));
    }
    if (outcome == OUTCOME_SUCCESS) outcome = node_record_finish(invocation, &adding.request, "added", adding.node.id);
    if (outcome == OUTCOME_SUCCESS && !invocation->json && !command_value(invocation, "request"))
        command_print(bytes_of_text(
            "Its key replaces this directory's key at the next start. Partners admit it once they know it: restart when\n"
            "`comity peers` shows a link, or send one of them `comity card`, for `comity trust update`.\n"));
    secret_free(old);
    buf_free(&sealed_file);
    buf_free(&next);
    adding_free(&adding);
    return outcome;
}

enum outcome node_add(const struct invocation *invocation) {
    const char *backup = invocation->argument_count > 1 ? invocation->arguments[1] : NULL;
    const char *from = command_value(invocation, "from"), *card = command_value(invocation, "card");
    const bool here = !backup && !from && !card && dir_state(invocation->dir) == DIR_NODE;
    if (here && command_value(invocation, "node-key"))
        return command_usage(invocation, "--node-key is for a node in a new directory: give --from DIR, and --dir NEW");
    if (here) return add_key(invocation);
    if (from ? backup || card : !backup && !card)
        return command_usage(invocation, "for a new directory specify what it begins with: a BACKUP, --from DIR, or --card FILE");
    if (from) return from_backup(invocation, from, BESIDE_DIRECTORY);
    return backup ? from_backup(invocation, backup, BESIDE_BACKUP) : add_empty(invocation, card);
}
