/* comity root: the agency's root keys: rotate them, and sign what nodes ask for where the keys are. */
#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/agency/cmd_root.h"
#include "node/base/dir.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/cmd/agency/ownchain.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/agency/signer.h"
#include "node/cmd/cli/out_option.h"
#include "node/identity/recovery_phrase.h"

#include <stdio.h>
#include <string.h>

/* --- requests --- */

static enum outcome request_open_file(const struct invocation *invocation, const char *path, struct request *out) {
    struct buf text = {0};
    *out = (struct request){0};
    enum err err = dir_read_given(&text, path, 2 * REQUEST_BYTES_MAX);
    bool readable = err == OK;
    if (err == OK) err = request_read(out, bytes_of_buf(&text));
    buf_free(&text);
    if (err == OK) return OUTCOME_SUCCESS;
    if (!readable) return setup_unreadable(invocation, path, err);
    return command_fail(invocation, OUTCOME_REFUSED, "%s: invalid request: %s", path, err_text(err));
}

static void told(const struct invocation *invocation, const char *change, const struct request *request, bool running) {
    struct buf out = {0};
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("change", change), KEY("generation", request->agency.generation),
                     KEY("records", request->agency.record_count), KEY("running", running),
                     KEY("signatures", request->signature_count), KEY("signatures_needed", request_threshold(request)));
        json_out_line(&json);
    } else if (strcmp(change, "applied") == 0 || strcmp(change, "rotated") == 0) {
        buf_put_format(&out, "%s: the agency's chain has %u records now, its root keys are of generation %u%s.\n", change,
                       (unsigned)request->agency.record_count, (unsigned)request->agency.generation,
                       running ? "; the running node has applied it and notifies its peers"
                               : "; the node applies it when it starts");
    } else {
        request_text(&out, request);
    }
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome sign(const struct invocation *invocation) {
    struct request request;
    struct signer signer = {0};
    struct buf text = {0};
    const char *path = invocation->arguments[1], *out = command_value(invocation, "out");
    if (!out) out = path;
    enum outcome outcome = request_open_file(invocation, path, &request);
    if (outcome == OUTCOME_SUCCESS) outcome = signer_open(&signer, invocation, &request);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = request_sign(&request, signer.key);
        if (err == OK) err = request_write(&text, &request);
        outcome = err == OK ? ownchain_file_write(invocation, out, bytes_of_buf(&text))
                            : command_fail(invocation, OUTCOME_INTERNAL, "signing: %s", err_text(err));
    }
    if (outcome == OUTCOME_SUCCESS && strcmp(out, "-") != 0) told(invocation, "signed", &request, false);
    buf_free(&text);
    signer_close(&signer);
    request_free(&request);
    return outcome;
}

static enum outcome apply(const struct invocation *invocation) {
    struct request request = {0};
    bool running = false;
    enum outcome outcome = request_open_file(invocation, invocation->arguments[1], &request);
    for (size_t i = 2; outcome == OUTCOME_SUCCESS && i < invocation->argument_count; i++) {
        struct request other;
        outcome = request_open_file(invocation, invocation->arguments[i], &other);
        if (outcome == OUTCOME_SUCCESS && request_merge(&request, &other) != OK)
            outcome = command_fail(invocation, OUTCOME_REFUSED, "%s is not the same record as %s", invocation->arguments[i],
                                   invocation->arguments[1]);
        request_free(&other);
    }
    size_t needed = outcome == OUTCOME_SUCCESS ? request_threshold(&request) : 0;
    if (outcome == OUTCOME_SUCCESS && request_seal(&request) != OK)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "not enough signatures: %zu are present, and %zu from authorised keys are required",
                               request.signature_count, needed);
    if (outcome == OUTCOME_SUCCESS)
        outcome = ownchain_give(invocation, bytes_of_buf(&request.chain), bytes_of_buf(&request.prekeys), &running);
    if (outcome == OUTCOME_SUCCESS) told(invocation, "applied", &request, running);
    request_free(&request);
    return outcome;
}

/* --- show --- */

static enum outcome show(const struct invocation *invocation) {
    struct request request;
    enum outcome outcome;
    if (invocation->argument_count == 2) {
        outcome = request_open_file(invocation, invocation->arguments[1], &request);
        if (outcome == OUTCOME_SUCCESS) told(invocation, "shown", &request, false);
        request_free(&request);
        return outcome;
    }
    struct card_file own;
    struct buf out = {0};
    outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) {
        const struct agency *agency = &own.card.agency;
        struct json_out json = json_out_of(&out);
        if (invocation->json) {
            json_out_map(&json, KEY("generation", agency->generation), KEY("keys", agency->root_count),
                         KEY("next_keys", agency->next_count), KEY("next_threshold", agency->next_threshold),
                         KEY("ops_keys", agency->ops_count), KEY("records", agency->record_count),
                         KEY("threshold", agency->threshold));
            json_out_line(&json);
        } else {
            buf_put_format(&out,
                           "Generation %u: %u of %zu root keys sign; the next root needs %u of %zu committed keys; %zu ops key%s;\n"
                           "%u of %d records.\n",
                           (unsigned)agency->generation, (unsigned)agency->threshold, agency->root_count,
                           (unsigned)agency->next_threshold, agency->next_count, agency->ops_count,
                           agency->ops_count == 1 ? "" : "s", (unsigned)agency->record_count, AGENCY_RECORDS_MAX);
        }
        command_print_buf(&out);
    }
    card_file_free(&own);
    buf_free(&out);
    return outcome;
}

void root_told(const struct invocation *invocation, const char *change, const struct request *request, bool running) {
    told(invocation, change, request, running);
}

static enum outcome offer_out(const struct invocation *invocation) { return out_as_argument(invocation, 1, true, root_offer); }

static const struct command_form forms[] = {
    {"show", "[FILE]", "", show, .means = "list"},
    {"rotate", "[OFFER...]", "", root_rotate, .marks = FORM_WEIGHTY, .means = "change"},
    {"charter", "", "", root_charter},
    {"offer", "FILE", "", root_offer},
    {"offer", "", "--out FILE", offer_out},
    {"sign", "FILE", "", sign},
    {"apply", "FILE...", "", apply},
    {"passphrase", "FILE", "", root_passphrase},
    {"seal", "", "", root_seal, .marks = FORM_WEIGHTY},
    {0},
};

static const struct command_option options[] = {
    {"key", "FILE", "the key file to sign with (default: the authorised key in the directory)"},
    {"new", "FILE", "create a root key file for a new holder, and offer its keys", "offer"},
    {"threshold", "N", "how many of the offered keys must sign from now on", "rotate"},
    {"end", "NODE", "remove this node and invalidate everything that it ever wrote; may be repeated", "rotate, charter"},
    {"restore", "NODE", "reinstate this node, which was revoked by a thief or by mistake; may be repeated", "rotate, charter"},
    {"confirm", "NODE", "confirm that this agency itself revoked this node with the ops key; may be repeated", "rotate, charter"},
    {"new-ops", NULL, "create a new ops key; the old one becomes invalid", "rotate"},
    {"request", "FILE", "do not sign; write a signing request to FILE", "rotate, charter"},
    {"out", "FILE", "write to FILE instead of overwriting the request; - is standard output", "sign"},
    {"out", "FILE", "another way to name the FILE to write", "offer"},
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    {"next-passphrase-file", "FILE", "take the next root key's passphrase from FILE, if it differs"},
    RECOVERY_OPTION,
    {"new-passphrase-file", "FILE", "take the new passphrase from FILE instead of the terminal", "passphrase"},
    {"next-root-key", "URL", "keep the new next root key in a PKCS#11 token: pkcs11:token=NAME;object=NAME", "rotate, offer"},
    {"ops-key", "URL", "with --new-ops, the same for the new ops key", "rotate"},
    TOKEN_PIN_OPTION,
    {"no-passphrase", NULL, "with --new, leave the new keys unsealed", "offer"},
    {0},
};

static const struct example examples[] = {
    {"Show the root keys, and how many must sign", "root show"},
    {"Seal the root keys under a recovery phrase", "root seal"},
    {},
};

const struct command cmd_root = {
    .name = "root",
    .examples = examples,
    .forms = forms,
    .summary = "manage the agency's root keys: seal and rotate them, sign requests, apply signed requests",
    .details =
        "rotate      puts the next root key in force (root-next.key, from where you keep it) and creates a new next key. All\n"
        "            nodes that are not revoked stay. For partners, a rotation overrides anything signed with a stolen root or\n"
        "            ops key. A single holder rotates in one step. With several holders, their OFFERs form a request that each of\n"
        "            them signs.\n"
        "charter     issues a new list of the agency's nodes, signed by root keys. For partners, it overrides anything signed\n"
        "            with ops keys. With a single holder, rotate does this automatically; with several, run charter after\n"
        "            `apply`, in the same way.\n"
        "offer       writes this holder's contribution to the next root keys to FILE. The new key file is kept as root.key.next.\n"
        "sign        shows a request (from `node add|renew|revoke --request` or `root rotate|charter --request`) and adds a\n"
        "            signature.\n"
        "apply       adds a request with enough signatures, or several signed copies of it, to the chain of this directory's\n"
        "            node.\n"
        "passphrase  seals a key file with a new passphrase, wherever the file is kept.\n"
        "seal        seals the root keys of this directory under a new recovery phrase, which it prints once and does not store.\n"
        "            A stolen disk then gives no root key away, and backups have the keys.\n"
        "FILE may be - for standard input; for offer, - is standard output.",
    .prints_json = true,
    .options = options,
};
