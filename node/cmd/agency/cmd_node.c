/* comity node: the nodes of the own agency: list, renew, revoke; node/cmd/agency/cmd_node_add.c adds. */
#include "node/cmd/agency/cmd_node.h"

#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/identity/recovery_phrase.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/cmd/agency/lastentry.h"
#include "node/base/log.h"
#include "node/base/moment.h"
#include "node/identity/newnode.h"
#include "node/cmd/agency/ownchain.h"
#include "node/base/dir.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/agency/token_key.h"
#include "node/control/requests_node.h"
#include "node/cmd/agency/revoke_review.h"
#include "node/cmd/cli/terminal.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define PREFIX_CHARS_MIN 4

/* --- shared helpers --- */

void node_told(const struct invocation *invocation, const char *change, const uint8_t node_id[static NODE_ID_BYTES],
               const struct agency *agency, const char *where) {
    struct buf out = {0};
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    bool request = strcmp(where, "request") == 0, running = strcmp(where, "running") == 0;
    const struct agency_node *node = agency_node_find(agency, node_id);
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("change", change), KEY("node", hex), KEY("records", agency->record_count),
                     request ? KEY("request", command_value(invocation, "request")) : KEY_NIL("request"), KEY("running", running),
                     node && !request ? KEY_MOMENT("valid_until", node->not_after_ms) : KEY_NIL("valid_until"));
        json_out_line(&json);
    } else if (request) {
        buf_put_format(&out,
                       "The request is in %s; nothing is changed yet. Run `comity root sign` on it where a key is kept,\n"
                       "then `comity root apply` here.\n",
                       command_value(invocation, "request"));
    } else {
        buf_put_format(&out, "Node %s is %s%s.\n", hex, change,
                       running ? "; the running node has applied it and notifies its peers"
                               : "; the node applies it when it starts");
    }
    command_print_buf(&out);
    buf_free(&out);
}

enum outcome node_record_finish(const struct invocation *invocation, struct request *request, const char *change,
                                const uint8_t node_id[static NODE_ID_BYTES]) {
    bool sealed = false, running = false;
    enum outcome outcome = ownchain_sign(invocation, request, &sealed);
    if (outcome == OUTCOME_SUCCESS && sealed)
        outcome = ownchain_give(invocation, bytes_of_buf(&request->chain), bytes_of_buf(&request->prekeys), &running);
    if (outcome == OUTCOME_SUCCESS)
        node_told(invocation, change, node_id, &request->agency, !sealed ? "request" : running ? "running" : "stopped");
    return outcome;
}

/* "self", or an id, or the beginning of one that fits a single node. */
static enum outcome node_named(const struct invocation *invocation, const struct agency *agency, const char *text,
                               const struct agency_node **out) {
    uint8_t self[NODE_ID_BYTES];
    char hex[2 * NODE_ID_BYTES + 1];
    size_t found = 0, size = strlen(text);
    *out = NULL;
    if (strcmp(text, "self") == 0) {
        struct told_entry own;
        if (!lastentry_self(invocation, self)) {
            enum outcome outcome = lastentry_find(invocation, NULL, false, 0, &own);
            if (outcome != OUTCOME_SUCCESS) return outcome;
            memcpy(self, own.node_id, sizeof self);
        }
        *out = agency_node_find(agency, self);
        if (*out) return OUTCOME_SUCCESS;
        return command_fail(invocation, OUTCOME_NOT_FOUND, "the agency's chain names no node with the key of this directory");
    }
    for (size_t i = 0; size >= PREFIX_CHARS_MIN && i < agency->node_count; i++) {
        hex_encode(hex, bytes_of(agency->nodes[i].id, NODE_ID_BYTES));
        if (strncasecmp(hex, text, size) != 0) continue;
        *out = &agency->nodes[i];
        found++;
    }
    if (found == 1) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_NOT_FOUND,
                        found == 0 ? "this agency has no node %s; `comity node list` shows its nodes (at least %d characters)"
                                   : "more than one node's id begins with %s: write more of it",
                        text, PREFIX_CHARS_MIN);
}

static enum outcome own_request(const struct invocation *invocation, struct card_file *own, struct request *request) {
    *request = (struct request){0};
    enum outcome outcome = setup_own_card(invocation, own);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = request_open(request, own->card.chain);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "this agency's chain: %s", err_text(err));
}

/* --- list --- */

static const char *node_state(const struct agency_node *node, uint64_t now_ms) {
    if (node->revoked) return "revoked";
    const struct agency_term term = agency_node_term(node, now_ms);
    if (now_ms >= term.not_after_ms) return "ended";
    if (now_ms < term.not_before_ms) return "not yet valid";
    return term.not_after_ms - now_ms < NEWNODE_RENEW_MS ? "renewal due" : "valid";
}

static void node_json(struct json_out *json, const struct agency_node *node, bool self, uint64_t now_ms) {
    const struct agency_term term = agency_node_term(node, now_ms);
    json_out_object(json);
    json_out_keys(json, KEY_HEX("node", node->id, NODE_ID_BYTES), KEY("self", self), KEY("state", node_state(node, now_ms)),
                  KEY_MOMENT("valid_from", term.not_before_ms), KEY_MOMENT("valid_until", term.not_after_ms),
                  node->revoked ? KEY("revoked_after", node->suspended ? node->suspended_seq : node->revoked_seq)
                                : KEY_NIL("revoked_after"));
    json_out_key(json, "endpoints");
    json_out_array(json);
    for (size_t i = 0; i < node->endpoint_count; i++) json_out_text(json, node->endpoints[i].text);
    json_out_array_end(json);
    json_out_object_end(json);
}

static void node_text(struct buf *out, const struct agency_node *node, bool self, uint64_t now_ms) {
    char hex[2 * NODE_ID_BYTES + 1], until[MOMENT_TEXT_BYTES], safe[AGENCY_ENDPOINT_BYTES_MAX * 4 + 1];
    hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
    moment_text(until, agency_node_term(node, now_ms).not_after_ms);
    buf_put_format(out, "%s\t%s\tuntil %.10s\t%s\t", hex, node_state(node, now_ms), until, self ? "this node" : "-");
    if (node->suspended)
        buf_put_format(out, "by an ops key: confirm it with the root key, `comity node revoke %.8s --after %" PRIu64 "`", hex,
                       node->suspended_seq);
    else if (node->revoked)
        buf_put_format(out, "entries up to %" PRIu64 " stay", node->revoked_seq);
    else
        buf_put_text(out, "-");
    for (size_t i = 0; i < node->endpoint_count; i++) {
        log_escape(safe, sizeof safe, bytes_of_text(node->endpoints[i].text));
        buf_put_format(out, "%c%s", i == 0 ? '\t' : ' ', safe);
    }
    buf_put_text(out, node->endpoint_count > 0 ? "\n" : "\t-\n");
}

static enum outcome list(const struct invocation *invocation) {
    struct card_file own;
    struct buf out = {0};
    uint8_t self[NODE_ID_BYTES];
    uint64_t now_ms = clock_wall_ms();
    const struct agency_node *only = NULL;
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS && command_shown(invocation))
        outcome = node_named(invocation, &own.card.agency, command_shown(invocation), &only);
    if (outcome == OUTCOME_SUCCESS) {
        const struct agency *agency = &own.card.agency;
        struct json_out json = json_out_of(&out);
        bool known = lastentry_self(invocation, self);
        terminal_table("node 32, state 13, certificate 16, here 9, note 4, addresses");
        if (invocation->json && !only) json_out_array(&json);
        for (size_t i = 0; i < agency->node_count; i++) {
            const struct agency_node *node = &agency->nodes[i];
            if (only && node != only) continue;
            bool is_self = known && memcmp(self, node->id, NODE_ID_BYTES) == 0;
            invocation->json ? node_json(&json, node, is_self, now_ms) : node_text(&out, node, is_self, now_ms);
        }
        if (invocation->json && !only) json_out_array_end(&json);
        if (invocation->json) json_out_line(&json);
        command_print_buf(&out);
    }
    card_file_free(&own);
    buf_free(&out);
    return outcome;
}

/* --- renew --- */

/* The node of this directory is reached where its configuration says now. */
static enum outcome endpoint_now(const struct invocation *invocation, struct agency_node *node) {
    struct config config;
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (newnode_endpoints(node, config.advertise) == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "advertise in comity.yaml is longer than a certificate allows");
}

static enum outcome renew(const struct invocation *invocation) {
    const char *name = invocation->argument_count > 1 ? invocation->arguments[1] : "self";
    struct card_file own;
    struct request request;
    const struct agency_node *found;
    uint8_t self[NODE_ID_BYTES];
    uint64_t now_ms = clock_wall_ms();
    enum outcome outcome = own_request(invocation, &own, &request);
    if (outcome == OUTCOME_SUCCESS) outcome = node_named(invocation, &request.agency, name, &found);
    if (outcome == OUTCOME_SUCCESS) {
        struct agency_node node = *found;
        bool is_self = strcmp(name, "self") == 0 || (lastentry_self(invocation, self) && memcmp(self, node.id, NODE_ID_BYTES) == 0);
        if (is_self) outcome = endpoint_now(invocation, &node);
        newnode_dates(&node, now_ms);
        enum err err = outcome == OUTCOME_SUCCESS ? agency_draft_node(&request.body, &request.agency, &node, now_ms) : OK;
        if (err == ERR_REVOKED)
            outcome =
                command_fail(invocation, OUTCOME_REFUSED,
                             "this node was revoked, and a revoked node cannot be renewed: `comity node add` creates a new key");
        else if (err != OK)
            outcome = command_fail(invocation, OUTCOME_REFUSED, "no certificate can be drafted: %s", err_text(err));
        if (outcome == OUTCOME_SUCCESS) outcome = node_record_finish(invocation, &request, "renewed", node.id);
    }
    request_free(&request);
    card_file_free(&own);
    return outcome;
}

/* --- revoke --- */

static bool has_file(const struct invocation *invocation, const char *name) {
    char path[DIR_PATH_MAX];
    return dir_path(path, invocation->dir, name) == OK && access(path, F_OK) == 0;
}

/* --after SEQ; without it the last entry that is held here. */
static enum outcome cut_find(const struct invocation *invocation, const struct agency_node *node, struct told_entry *out) {
    const char *after = command_value(invocation, "after");
    char *end = NULL;
    errno = 0;
    unsigned long long seq = after ? strtoull(after, &end, 10) : 0;
    if (after && (after[0] < '0' || after[0] > '9' || *end || errno != 0 || seq > INT64_MAX))
        return command_usage(invocation, "--after %s: give the number of the node's last valid entry", after);
    *out = (struct told_entry){0};
    if (after && seq == 0) return OUTCOME_SUCCESS; /* nothing it ever wrote is good */
    enum outcome outcome = lastentry_find(invocation, node->id, !after, seq, out);
    if (outcome == OUTCOME_SUCCESS && !after && !command_has(invocation, "stolen") && out->seq > 0 &&
        has_file(invocation, DIR_RESTORED))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "this node has not caught up, so partners would hide all that the old node has published "
                            "and recalled since the backup. Repeat this when `comity status` no longer says \"nothing is "
                            "shown\", or give --after %" PRIu64 " to end its log there, or --stolen if it was stolen",
                            out->seq);
    if (outcome == OUTCOME_SUCCESS && !after && !node->revoked && out->seq > 0) revoke_absent_note(invocation, node->id, out->seq);
    if (outcome != OUTCOME_SUCCESS || out->seq > 0) return outcome;
    /* A new node that has not heard of that log yet would end all of it, everywhere and for ever. */
    return command_fail(invocation, OUTCOME_REFUSED,
                        "no entry of that node is stored here. Run this where its log is stored, or give --after SEQ, the last "
                        "valid entry; with --after 0 partners drop everything that it published");
}

/* Refuses to revoke the only node that has everything, while the agency goes on with others. */
static enum outcome last_complete_guard(const struct invocation *invocation, const struct agency *agency,
                                        const struct agency_node *node, const struct told_entry *told) {
    char hex[9], moment[MOMENT_TEXT_BYTES], before[MOMENT_TEXT_BYTES + 48] = "before those were added, or while they were away";
    bool others = false;
    if (node->revoked || !(told->complete_nodes >> (node - agency->nodes) & 1)) return OUTCOME_SUCCESS;
    if (command_has(invocation, "lost") || command_has(invocation, "stolen")) return OUTCOME_SUCCESS;
    if (told->before_ms == 0 && has_file(invocation, DIR_NODE_NEXT)) return OUTCOME_SUCCESS; /* its store goes on under a new key */
    for (size_t i = 0; i < agency->node_count; i++) {
        if (&agency->nodes[i] == node || agency->nodes[i].revoked) continue;
        if (told->complete_nodes >> i & 1) return OUTCOME_SUCCESS;
        others = true;
    }
    if (!others) return OUTCOME_SUCCESS;
    hex_encode(hex, bytes_of(node->id, 4));
    moment_text(moment, told->before_ms);
    if (told->before_ms != 0) (void)snprintf(before, sizeof before, "before %.19sZ", moment);
    return command_fail(invocation, OUTCOME_REFUSED,
                        "no other node of this agency is known to have everything, so only node %s may have what the agency "
                        "received, published and kept %s: its own archive and lists, and partners' objects. Nothing was revoked. "
                        "If another node is complete, link it, and wait until it is up to date. Otherwise add a "
                        "node from its backup (`comity node add BACKUP`), and wait until `comity node complete` there says so. If "
                        "that node and its backups are gone, give --lost",
                        hex, before);
}

static void way_back_tell(const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    struct buf out = {0};
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    buf_put_format(&out,
                   "Partners hide what it published after its entry %" PRIu64
                   ". If that was a mistake, the root key can reinstate the node:\n"
                   "`comity root charter --restore %.8s --key ROOT.KEY`\n",
                   seq, hex);
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome stolen_later(const struct invocation *invocation, const struct agency *agency, const struct agency_node *node) {
    enum outcome outcome = revoke_note_stolen(invocation, node->id);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const bool running = revoke_review_ask(invocation);
    node_told(invocation, "stolen", node->id, agency, running ? "running" : "stopped");
    revoke_review(invocation, node->id, true);
    return outcome;
}

static enum outcome revoke_run(const struct invocation *invocation) {
    struct card_file own;
    struct request request;
    struct told_entry cut = {0};
    const struct agency_node *node;
    enum outcome outcome = own_request(invocation, &own, &request);
    if (outcome == OUTCOME_SUCCESS) outcome = node_named(invocation, &request.agency, invocation->arguments[1], &node);
    const bool stolen = command_has(invocation, "stolen");
    /* The theft of a retired node's files may come to light later. */
    const bool only_stolen =
        outcome == OUTCOME_SUCCESS && stolen && node->revoked && !node->suspended && !command_has(invocation, "after");
    if (outcome == OUTCOME_SUCCESS && !only_stolen) outcome = cut_find(invocation, node, &cut);
    if (outcome == OUTCOME_SUCCESS) outcome = last_complete_guard(invocation, &request.agency, node, &cut);
    if (only_stolen) outcome = stolen_later(invocation, &request.agency, node);
    if (outcome == OUTCOME_SUCCESS && !only_stolen && node->revoked && node->revoked_seq <= cut.seq)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "it was revoked before, after entry %" PRIu64 "; only a lower entry number has an effect",
                               node->revoked_seq);
    if (outcome == OUTCOME_SUCCESS && !only_stolen) {
        enum err err = agency_draft_revoke(&request.body, &request.agency, node->id, cut.seq, cut.id, clock_wall_ms());
        uint8_t id[NODE_ID_BYTES];
        memcpy(id, node->id, sizeof id);
        outcome = err == OK ? node_record_finish(invocation, &request, "revoked", id)
                            : command_fail(invocation, OUTCOME_REFUSED, "no revocation can be drafted: %s", err_text(err));
        if (outcome == OUTCOME_SUCCESS && !invocation->json && command_has(invocation, "after") &&
            !command_value(invocation, "request"))
            way_back_tell(id, cut.seq);
        if (outcome == OUTCOME_SUCCESS && stolen) outcome = revoke_note_stolen(invocation, id);
        if (outcome == OUTCOME_SUCCESS && !command_value(invocation, "request"))
            revoke_review(invocation, id, stolen || cut.seq == 0);
    }
    request_free(&request);
    card_file_free(&own);
    return outcome;
}

static const struct command_form forms[] = {
    {"list", "", "", list, .most = SIZE_MAX},
    {"show", "NODE|self", "", list},
    {"renew", "[NODE]", "", renew},
    {"revoke", "NODE|self", "[--after SEQ] [--stolen | --lost]", revoke_run, .marks = FORM_WEIGHTY, .means = "remove"},
    {"add", "[BACKUP]", "[--from DIR | --card FILE]", node_add, .marks = FORM_WEIGHTY},
    {"complete", "", "[--confirm]", node_complete},
    {"clock", "", "[--confirm]", node_clock},
    {"passphrase", "", "[--new-passphrase-file FILE]", node_passphrase},
    {"certificate", "", "[--name HOST]", node_certificate},
    {0},
};

static const struct command_option options[] = {
    {"after", "SEQ", "the node's last valid entry (default: the last one stored here); 0: no entry is valid", "revoke"},
    {"stolen", NULL, "suspend what the node granted until it is confirmed (`comity grant`); implied by --after 0", "revoke"},
    {"lost", NULL, "revoke it even if no other node has all the agency's objects", "revoke"},
    {"from", "DIR", "copy a node of this agency on this machine, in place of a BACKUP", "add"},
    {"card", "FILE", "this agency's card: one that is newer than the BACKUP, or alone if no node or backup is left", "add"},
    {"owner", "USER", "as root: the node's user (default: the directory's owner; for " DIR_SYSTEM ", comity)", "add"},
    {"confirm-partners", NULL, "take a BACKUP without a seal, after you have checked its partners", "add"},
    {"web", "HOST:PORT", "the address of the console, the block lists and the API", "add"},
    {"listen", "tcp://HOST:PORT", "the address that partners' nodes connect to", "add"},
    {"advertise", "tcp://HOST:PORT",
     "the address that partners dial, if it differs from --listen; may be repeated, up to four times", "add"},
    {"key", "FILE", "the ops or root key file to sign with, - for standard input (default: the one in the directory)"},
    {"request", "FILE", "do not sign; write a signing request to FILE: see `comity root sign`"},
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    {"key-passphrase-file", "FILE", "take the passphrase of the root or ops key from FILE, if it differs from the node's"},
    RECOVERY_OPTION,
    {"new-passphrase-file", "FILE", "take the new passphrase from FILE instead of the terminal", "passphrase, add"},
    {"node-key", "URL", "the new node signs with a key in a PKCS#11 token: pkcs11:token=NAME;object=NAME", "add"},
    TOKEN_PIN_OPTION,
    {"no-passphrase", NULL, "leave the new keys unsealed", "add"},
    {"confirm", NULL, "declare this node's clock correct, even if partners disagree; valid until the clock is set", "clock"},
    {"confirm", NULL, "declare this node complete: it serves tools with the objects that it has", "complete"},
    {"name", "HOST", "a further name or address by which tools call a node; may be repeated", "certificate"},
    {0},
};

static const struct example examples[] = {
    {"List this agency's nodes", "node list"},
    {"Renew this node's certificate", "node renew"},
    {},
};

const struct command cmd_node = {
    .name = "node",
    .examples = examples,
    .forms = forms,
    .summary = "list, renew, revoke and add this agency's nodes; check this node's clock, change its passphrase",
    .details =
        "renew   issues a new certificate for 90 days, with the endpoint from comity.yaml. A running node with ops.key does this\n"
        "        automatically, 30 days before expiry.\n"
        "revoke  revokes a node permanently: its entries up to SEQ stay valid, later entries are invalid everywhere, and its\n"
        "        links are closed. With only an ops key, the links are closed and partners hide the later entries that they\n"
        "        received in the last 7 days; revoke the node again when the root key is available. The command lists the\n"
        "        tokens, users, clients, partners and policy changes that the node granted, and the secrets to replace.\n"
        "add     in an empty directory, creates another node of this agency as a copy of the one whose BACKUP you give. That one\n"
        "        keeps running, and keeps its jobs. In a node's own directory, creates a new key and log, which the node uses\n"
        "        from its next start; then revoke the old key.\n"
        "complete  shows whether this node has all the agency's objects. Until then it exits with 1, and no block list is served.\n"
        "clock   shows whether this node's clock is confirmed, and which clocks are wrong by how much. Until the clock is\n"
        "        confirmed, nothing is erased by date.\n"
        "passphrase  seals this directory's key files with a new passphrase, also files that had none. Stop the node first.\n"
        "certificate  replaces web.crt and web.key with ones that are only for the names of this agency's nodes. Restart the "
        "node, and give the new web.crt to browsers and tools.\n"
        "A change reaches a running node at once, and its partners through the mesh. Make changes on one node of the agency at a\n"
        "time: of two different continuations of the chain, one is dropped with all its records. NODE is a node id or\n"
        "its first characters.",
    .prints_json = true,
    .options = options,
};
