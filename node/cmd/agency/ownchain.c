#include "node/cmd/agency/ownchain.h"

#include "crypto/agency_choice.h"
#include "node/cmd/cli/client.h"
#include "node/base/dir.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/agency/signer.h"
#include "node/control/requests_node.h"

#include "gossip/codec/pack.h"

#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define TAKE_MS 30000

/* --- giving it --- */

static enum outcome stopped_take(const struct invocation *invocation, struct bytes chain, struct bytes prekeys) {
    struct card_file own = {0};
    struct buf binary = {0}, text = {0}, chosen = {0};
    enum agency_choice choice = AGENCY_SAME;
    int lock = -1;
    enum outcome outcome = setup_lock(invocation, &lock);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(invocation, &own);
    if (outcome != OUTCOME_SUCCESS) goto out;
    enum err err = agency_choose(&chosen, &choice, own.card.chain, chain);
    bool older = choice == AGENCY_SAME && agency_common(chain, chain) < agency_common(own.card.chain, own.card.chain);
    if (err == OK && (older || choice == AGENCY_PARTED || choice == AGENCY_SPLIT)) {
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "%s/" DIR_CARD
                               " has a different or longer version of the agency's chain: create the record again from there",
                               invocation->dir);
        goto out;
    }
    if (err == OK)
        err = card_of_chain(&binary, choice == AGENCY_SAME ? own.card.chain : bytes_of_buf(&chosen), own.card.prekeys, prekeys);
    if (err == OK) err = card_armour(&text, bytes_of_buf(&binary));
    if (err == OK) err = dir_write(invocation->dir, DIR_CARD, bytes_of_buf(&text), 0644);
    if (err != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "writing %s/" DIR_CARD ": %s", invocation->dir, err_text(err));
out:
    card_file_free(&own);
    buf_free(&binary);
    buf_free(&text);
    buf_free(&chosen);
    if (lock >= 0) close(lock);
    return outcome;
}

enum outcome ownchain_give(const struct invocation *invocation, struct bytes chain, struct bytes prekeys, bool *running) {
    const struct client client = {.invocation = invocation};
    struct link_end end;
    const struct link_question question = {ASK(CHAIN, ask_chain, chain, prekeys), .timeout_ms = TAKE_MS};
    enum err err = link_once(invocation->dir, &question, &end);
    *running = err != ERR_CLOSED;
    if (!*running) return stopped_take(invocation, chain, prekeys);
    if (err != OK)
        return command_fail(invocation, err == ERR_DENIED ? OUTCOME_REFUSED : OUTCOME_INTERNAL,
                            "the running node rejected the new record: %s; nothing was changed", err_text(err));
    return client_ended(&client, OK, &end);
}

/* --- signing it --- */

enum outcome ownchain_file_write(const struct invocation *invocation, const char *path, struct bytes content) {
    char folder[DIR_PATH_MAX], name[DIR_PATH_MAX];
    if (strcmp(path, "-") == 0) {
        command_print(content);
        return OUTCOME_SUCCESS;
    }
    snprintf(folder, sizeof folder, "%s", path);
    snprintf(name, sizeof name, "%s", path);
    enum err err = strlen(path) >= sizeof folder ? ERR_TOO_BIG : dir_write(dirname(folder), basename(name), content, 0600);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, err == ERR_DENIED || err == ERR_NOT_FOUND ? OUTCOME_REFUSED : OUTCOME_INTERNAL,
                        "writing %s: %s", path, err_text(err));
}

static enum outcome request_put(const struct invocation *invocation, const struct request *request, const char *path) {
    struct buf text = {0};
    enum err err = request_write(&text, request);
    enum outcome outcome = err == OK ? ownchain_file_write(invocation, path, bytes_of_buf(&text))
                                     : command_fail(invocation, OUTCOME_INTERNAL, "making the request: %s", err_text(err));
    buf_free(&text);
    return outcome;
}

enum outcome ownchain_sign(const struct invocation *invocation, struct request *request, bool *sealed) {
    const char *path = command_value(invocation, "request");
    struct signer signer = {0};
    *sealed = false;
    if (path) return request_put(invocation, request, path);
    enum outcome outcome = signer_open(&signer, invocation, request);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = request_sign(request, signer.key);
        if (err == OK) err = request_seal(request);
        if (err == ERR_SIGNATURE)
            outcome = command_fail(invocation, OUTCOME_REFUSED,
                                   "one signature is not enough, %zu are required: give --request FILE, and have it signed with "
                                   "`comity root sign FILE`",
                                   request_threshold(request));
        else if (err != OK)
            outcome = command_fail(invocation, OUTCOME_INTERNAL, "signing the record: %s", err_text(err));
        *sealed = err == OK;
    }
    signer_close(&signer);
    return outcome;
}
