/* comity root seal: seals the root keys of this directory under a new recovery phrase (node/identity/recovery_phrase.h). */
#include "crypto/secret.h"
#include "node/cmd/agency/cmd_root.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/identity/recovery_phrase.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *const names[] = {DIR_ROOT_KEY, DIR_ROOT_NEXT};
#define KEYS countof(names)

/* Leaves `out` without keys if the file is not here, or only names a token. `other` may have the passphrase already. */
static enum outcome key_take(struct signer *out, const struct invocation *invocation, const char *name,
                             const struct signer *other) {
    char path[DIR_PATH_MAX], waiting[DIR_PATH_MAX + sizeof ".next"];
    if (dir_path(path, invocation->dir, name) != OK || access(path, F_OK) != 0) return OUTCOME_SUCCESS;
    (void)snprintf(waiting, sizeof waiting, "%s.next", path);
    if (access(waiting, F_OK) == 0)
        return command_fail(invocation, OUTCOME_REFUSED, "%s waits for a rotation: finish that first", waiting);
    out->next = other != NULL;
    const bool opened = other && other->keys && signer_opens(out, path, &other->passphrase);
    const enum outcome outcome = opened ? OUTCOME_SUCCESS : signer_open_file(out, invocation, path, KEYFILE_ROOT);
    if (outcome == OUTCOME_SUCCESS && out->ref.kind != 0) signer_close(out);
    return outcome;
}

static bool output_is_dropped(void) {
    struct stat facts;
    return fstat(STDOUT_FILENO, &facts) != 0 || (S_ISCHR(facts.st_mode) && !isatty(STDOUT_FILENO));
}

static void phrase_tell(const struct invocation *invocation, const struct passphrase *phrase) {
    terminal_data();
    char text[2 * RECOVERY_PHRASE_CHARS];
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    recovery_phrase_text(text, phrase);
    if (invocation->json) {
        json_out_map(&json, KEY("change", "sealed"), KEY("recovery_phrase", (const char *)text));
        json_out_line(&json);
    } else {
        buf_put_format(
            &out,
            "The recovery phrase of this agency's root keys:\n\n    %s\n\n"
            "Write it down now, and keep it away from this machine. It is stored nowhere, and is not shown again.\n"
            "You need it to restore a backup, to add a node, and after a theft. Backups have the keys, sealed under it.\n",
            text);
    }
    command_print_buf(&out);
    command_flush();
    if (out.data) secret_wipe(out.data, out.capacity);
    secret_wipe(text, sizeof text);
}

/* The old file's blocks are overwritten, as far as the file system does that in place. */
static enum err key_seal(struct signer *signer, const struct passphrase *phrase) {
    static const uint8_t zeros[KEYFILE_BYTES];
    struct stat facts;
    const int old = open(signer->path, O_WRONLY | O_NOFOLLOW | O_CLOEXEC);
    passphrase_free(&signer->passphrase);
    enum err err = passphrase_copy(&signer->passphrase, phrase);
    if (err == OK) err = signer_write(signer, signer->path, "", signer->keys);
    if (old < 0) return err;
    if (err == OK && fstat(old, &facts) == 0 && facts.st_nlink == 0 && dir_fd_write(old, bytes_of(zeros, sizeof zeros)) == OK)
        (void)fsync(old);
    close(old);
    return err;
}

/* The phrase is handed over before any file needs it. */
static enum outcome keys_seal(const struct invocation *invocation, struct signer signers[static KEYS]) {
    struct passphrase phrase;
    enum err err = recovery_phrase_draw(&phrase);
    const char *name = "";
    if (err == OK) phrase_tell(invocation, &phrase);
    for (size_t i = 0; err == OK && i < KEYS; i++) {
        name = names[i];
        if (signers[i].keys) err = key_seal(&signers[i], &phrase);
    }
    passphrase_free(&phrase);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "%s is not sealed: %s. Keep the phrase, and repeat the command", name,
                        err_text(err));
}

enum outcome root_seal(const struct invocation *invocation) {
    struct signer signers[KEYS] = {0};
    enum outcome outcome = setup_owner(invocation);
    if (outcome == OUTCOME_SUCCESS && output_is_dropped())
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "nobody would see the recovery phrase: let standard output go to a terminal, a pipe or a file");
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < KEYS; i++)
        outcome = key_take(&signers[i], invocation, names[i], i > 0 ? &signers[0] : NULL);
    if (outcome == OUTCOME_SUCCESS && !signers[0].keys && !signers[1].keys)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "%s holds no root key; nothing was changed", invocation->dir);
    if (outcome == OUTCOME_SUCCESS) outcome = keys_seal(invocation, signers);
    for (size_t i = 0; i < KEYS; i++) signer_close(&signers[i]);
    return outcome;
}
