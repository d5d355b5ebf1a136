/* comity node passphrase: changes the passphrase of this directory's key files. */
#include "crypto/secret.h"
#include "node/base/dir.h"
#include "node/cmd/agency/cmd_node.h"
#include "node/cmd/cli/setup.h"
#include "node/identity/keyref.h"
#include "node/identity/passphrase.h"

#include <unistd.h>

/* The key files whose passphrase is changed, in this order. The node's own key comes last, so that an interrupted change resumes
   when the command is repeated with the same two passphrases. */
static const char *const files[] = {DIR_ROOT_KEY, DIR_OPS_KEY, DIR_NODE_NEXT, DIR_FORMER_KEY, DIR_NODE_KEY};
#define FILES countof(files)

struct change {
    struct passphrase before, after;
    struct keyfile *keys;
    struct random *random;
    size_t sealed;
};

static void change_free(struct change *change) {
    passphrase_free(&change->before);
    passphrase_free(&change->after);
    secret_free(change->keys);
    secret_free(change->random);
}

static enum outcome file_seal(const struct invocation *invocation, struct change *change, const char *name) {
    SCOPED struct buf file = {0}, sealed = {0};
    enum err err = dir_read(&file, invocation->dir, name, KEYFILE_BYTES_MAX);
    /* skip a key that is in a hardware token: it has a PIN instead of a passphrase. A recovery phrase stays too */
    bool there = err != ERR_NOT_FOUND && !keyref_is(bytes_of_buf(&file)) && !keyfile_needs_recovery(bytes_of_buf(&file)),
         open = false;
    if (err == OK && there) err = keyfile_open(change->keys, bytes_of_buf(&file), passphrase_bytes(&change->before));
    if (err == OK && there) open = true;
    if (open) err = keyfile_seal(&sealed, change->keys, passphrase_bytes(&change->after), change->random);
    if (open && err == OK) err = dir_write(invocation->dir, name, bytes_of_buf(&sealed), 0600);
    if (open && err == OK) change->sealed++;
    if (err == ERR_PASSPHRASE && keyfile_open(change->keys, bytes_of_buf(&file), passphrase_bytes(&change->after)) == OK) {
        change->sealed++;
        err = OK; /* an earlier, interrupted run has already changed this file's passphrase */
    } else if (err == ERR_PASSPHRASE && name != files[FILES - 1]) {
        (void)command_fail(invocation, OUTCOME_SUCCESS, "%s/%s has a different passphrase and is left unchanged", invocation->dir,
                           name);
        err = OK;
    }
    if (!there || err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, err == ERR_PASSPHRASE ? OUTCOME_REFUSED : OUTCOME_INTERNAL, "%s/%s: %s", invocation->dir, name,
                        err_text(err));
}

static enum outcome passphrases_get(const struct invocation *invocation, struct change *change) {
    char problem[PASSPHRASE_PROBLEM_MAX] = "";
    struct buf file = {0};
    enum err err = dir_read(&file, invocation->dir, DIR_NODE_KEY, KEYFILE_BYTES_MAX);
    bool locked = err == OK && keyfile_needs_passphrase(bytes_of_buf(&file));
    buf_free(&file);
    if (err != OK) return command_fail(invocation, OUTCOME_REFUSED, "%s/" DIR_NODE_KEY ": %s", invocation->dir, err_text(err));
    if (locked || command_value(invocation, "passphrase-file"))
        err = passphrase_get(&change->before, command_value(invocation, "passphrase-file"),
                             "Passphrase of the node's keys: ", false, problem);
    if (err == OK)
        err = passphrase_get(&change->after, command_value(invocation, "new-passphrase-file"),
                             "New passphrase for the node's keys: ", true, problem);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_REFUSED, "%s", problem[0] ? problem : err_text(err));
}

/* The node must be stopped: a running node rewrites its key file with the passphrase that it was started with. */
enum outcome node_passphrase(const struct invocation *invocation) {
    struct change change = {.keys = secret_new(sizeof *change.keys), .random = secret_new(sizeof *change.random)};
    int lock = -1;
    enum outcome outcome = change.keys && change.random ? setup_lock(invocation, &lock) : OUTCOME_INTERNAL;
    if (outcome == OUTCOME_SUCCESS) random_init_kernel(change.random);
    if (outcome == OUTCOME_SUCCESS) outcome = passphrases_get(invocation, &change);
    for (size_t i = 0; i < FILES && outcome == OUTCOME_SUCCESS; i++) outcome = file_seal(invocation, &change, files[i]);
    if (outcome == OUTCOME_SUCCESS) {
        struct buf out = {0};
        buf_put_format(
            &out, "%zu key file%s sealed with the new passphrase. Backups and copies of the old files open with the old one.\n",
            change.sealed, change.sealed == 1 ? " is" : "s are");
        command_print_buf(&out);
        buf_free(&out);
    }
    change_free(&change);
    if (lock >= 0) close(lock);
    return outcome;
}
