#include "node/cmd/agency/restore_advice.h"

#include "node/base/dir.h"
#include "node/base/moment.h"
#include "node/cmd/cli/hint.h"
#include "node/cmd/cli/terminal.h"
#include "node/identity/root_file.h"
#include "node/engine/base/policy/policy_file.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define SERVICE_BACKUPS "/var/backups/comity" /* the one folder that the service may write to without a drop-in */

static void missing_tell(const struct invocation *invocation, const char *setting, const char *path) {
    if (path && path[0] && access(path, F_OK) != 0 && errno == ENOENT)
        command_fail(invocation, OUTCOME_SUCCESS,
                     "warning: %s names %s, which is not on this machine. A backup does not include it", setting, path);
}

void restore_missing_tell(const struct invocation *invocation, const struct config *config) {
    static struct policy_settings policy;
    char message[POLICY_FILE_ERROR_MAX];
    bool found;
    missing_tell(invocation, "web.certificate", config->web_certificate);
    missing_tell(invocation, "web.key", config->web_key);
    missing_tell(invocation, "web.client_ca", config->web_client_ca);
    missing_tell(invocation, "constituents.certificate", config->portal_certificate);
    missing_tell(invocation, "constituents.key", config->portal_key);
    missing_tell(invocation, "proxy.login", config->proxy_login);
    if (policy_file_read_dir(&policy, invocation->dir, &found, message) != OK) return;
    missing_tell(invocation, "never_block.warninglists", policy.warninglists.folder);
    policy_file_free(&policy);
}

/* "sudo -u USER comity COMMAND --dir DIR", as far as that is needed. */
static void command_put(struct buf *out, const struct invocation *invocation, const struct owner *owner, const char *command) {
    char line[80];
    snprintf(line, sizeof line, "comity %s", command);
    hint_put(out, bytes_of_text(line), strcmp(invocation->dir, DIR_SYSTEM) != 0 ? invocation->dir : NULL,
             owner->uid != 0 ? owner->name : NULL);
}

static void run_put(struct buf *out, const struct invocation *invocation, const struct restore_facts *facts) {
    const char *folder = facts->adding->config.backup_folder;
    const bool plain = !facts->adding->passphrase.text && (!folder[0] || strcmp(folder, SERVICE_BACKUPS) == 0);
    if (strcmp(invocation->dir, DIR_SYSTEM) != 0)
        command_put(out, invocation, facts->owner, "run");
    else
        buf_put_text(out, plain ? "sudo systemctl enable --now comity" : "sudo comity-setup --restored");
}

static void start_put(struct buf *out, const struct invocation *invocation, const struct restore_facts *facts) {
    buf_put_text(out, "  2. Start the node: ");
    run_put(out, invocation, facts);
    buf_put_text(out,
                 facts->introduces
                     ? "\n     It introduces itself to its partners. After a theft, or if one confirms new nodes by hand, send its "
                       "card:\n     "
                     : "\n     It cannot introduce itself (--offline, or the old key is revoked or in a token). Send partners its "
                       "card:\n     ");
    command_put(out, invocation, facts->owner, "card");
    buf_put_text(out, " > new.card, and there: comity trust update new.card\n");
}

void restore_next_tell(const struct invocation *invocation, const struct restore_facts *facts) {
    char moment[MOMENT_TEXT_BYTES], hex[9] = "OLD", revoke[48];
    SCOPED struct buf out = {0};
    terminal_data(); /* its commands are complete, and some are for another node */
    moment_text(moment, facts->backup_ms);
    if (facts->backup_ms != 0) buf_put_format(&out, "It has the state of %.19sZ.\n", moment);
    if (facts->owner->uid != 0) buf_put_format(&out, "%s belongs to the user %s.\n", invocation->dir, facts->owner->name);
    const enum root_file root = root_file_of(invocation->dir, DIR_ROOT_KEY);
    buf_put_text(&out, root == ROOT_FILE_SAFE ? "The root key is in the node's directory again, sealed as it was.\n"
                       : root == ROOT_FILE_OPEN
                           ? "The backup had the root key, so the node's directory has it too: run `comity root seal`.\n"
                           : "The root key was not copied to this machine.\n");
    buf_put_text(&out, "\nNext:\n  1. Make sure that the old node does not run any more.");
    if (!facts->lost || !facts->lost->revoked) {
        if (facts->lost) hex_encode(hex, bytes_of(facts->lost->id, 4));
        (void)snprintf(revoke, sizeof revoke, "node revoke %s --stolen", hex);
        buf_put_text(&out, " Only if its disk was stolen, revoke it first:\n     ");
        command_put(&out, invocation, facts->owner, revoke);
        if (root == ROOT_FILE_ABSENT) buf_put_text(&out, " --key - < ROOT.KEY");
    }
    buf_put_text(&out, "\n");
    start_put(&out, invocation, facts);
    buf_put_text(&out, "  3. ");
    command_put(&out, invocation, facts->owner, "status");
    buf_put_text(&out, " lists who has access, and says when to revoke the old node.\n");
    command_print_buf(&out);
}

void restore_sibling_tell(const struct invocation *invocation, const struct restore_facts *facts) {
    SCOPED struct buf out = {0};
    terminal_data(); /* its commands are complete, and some are for another node */
    buf_put_text(&out,
                 "It has the other node's objects, partners, policy and access, but not its settings, hooks, fetches or ops.key.\n"
                 "\nNext:\n  1. Leave the other node running, and start this one: ");
    run_put(&out, invocation, facts);
    if (!facts->introduces) {
        buf_put_text(&out, "\n     It cannot introduce itself, since the other node's key is revoked or in a token. Run\n     ");
        command_put(&out, invocation, facts->owner, "card");
        buf_put_text(&out, " > new.card, and at a running node: comity trust update new.card");
    }
    buf_put_text(&out, "\n  2. ");
    command_put(&out, invocation, facts->owner, "node complete");
    buf_put_text(&out, " says when it has caught up, and serves tools.\n");
    if (!command_value(invocation, "from"))
        buf_put_text(&out, "  3. Remove the backup from this machine: it has the other node's keys.\n");
    command_print_buf(&out);
}
