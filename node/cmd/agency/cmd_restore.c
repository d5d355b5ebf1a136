/* comity restore: a node from a backup, with its store and all its settings, in place of the node that is lost. */
#include "node/base/dir.h"
#include "node/cmd/agency/from_backup.h"
#include "node/cmd/cli/cmd.h"
#include "node/identity/recovery_phrase.h"

static enum outcome run(const struct invocation *invocation) {
    return from_backup(invocation, invocation->arguments[0], IN_PLACE_OF_LOST);
}

static const struct command_option options[] = {
    {"card", "FILE", "the newest card of this agency, if its chain has grown since the backup"},
    {"listen", "tcp://HOST:PORT", "the address that partners' nodes connect to, if it has changed"},
    {"advertise", "tcp://HOST:PORT", "the address that partners dial, if it has changed; may be repeated, up to four times"},
    {"key", "FILE", "the root key file to sign with (default: the one in the backup); without a charter, an ops key will do"},
    {"request", "FILE", "do not sign; write a signing request to FILE: see `comity root sign`"},
    {"owner", "USER", "as root: the node's user (default: the directory's owner; for " DIR_SYSTEM ", comity)"},
    {"offline", NULL, "show objects before any peer has answered; objects recalled since the backup reappear"},
    {"damaged", NULL, "restore even if the backup is damaged; `comity rebuild` then repairs what it can"},
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    {"key-passphrase-file", "FILE", "take the passphrase of the root or ops key from FILE, if it differs from the node's"},
    RECOVERY_OPTION,
    {"confirm-partners", NULL, "restore a backup without a seal, as of an earlier release, after you have checked its partners"},
    {0},
};

static const struct example examples[] = {
    {"Make a node from a backup, in an empty directory", "restore backup-monday --dir restored --key root.key"},
    {},
};

const struct command cmd_restore = {
    .name = "restore",
    .examples = examples,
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
