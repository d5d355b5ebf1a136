#include "node/cmd/agency/adding.h"

#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/identity/newnode.h"
#include "node/cmd/agency/ownchain.h"
#include "node/cmd/agency/place.h"
#include "node/identity/trust_origin.h"

#include <string.h>

void adding_free(struct adding *adding) {
    card_file_free(&adding->card);
    request_free(&adding->request);
    passphrase_free(&adding->passphrase);
    token_key_close(&adding->token);
    secret_free(adding->keys);
    secret_free(adding->random);
}

enum outcome adding_passphrase(const struct invocation *invocation, struct adding *adding) {
    char problem[PASSPHRASE_PROBLEM_MAX];
    const char *file = command_value(invocation, "new-passphrase-file");
    const bool known = adding->passphrase.text && command_has(invocation, "passphrase-file");
    if (known && !file && !command_has(invocation, "no-passphrase")) return OUTCOME_SUCCESS; /* a pipe is read only once */
    passphrase_free(&adding->passphrase);
    adding->passphrase = (struct passphrase){0};
    if (command_has(invocation, "no-passphrase")) return OUTCOME_SUCCESS;
    const enum err err = passphrase_get(&adding->passphrase, file ? file : command_value(invocation, "passphrase-file"),
                                        "New passphrase for the node's keys: ", true, problem);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_REFUSED, "%s", problem[0] ? problem : err_text(err));
}

enum outcome adding_draft(const struct invocation *invocation, struct adding *adding, const uint8_t *store_key) {
    uint64_t now_ms = clock_wall_ms();
    const char *endpoint = adding->config.advertise[0] ? adding->config.advertise : adding->config.listen;
    const char *url = command_value(invocation, "node-key");
    enum outcome outcome = url ? token_key_make(&adding->token, invocation, url, KEYFILE_NODE) : OUTCOME_SUCCESS;
    const struct sign_key elsewhere = token_key_signing(&adding->token);
    struct sign_key signing;
    if (outcome != OUTCOME_SUCCESS) return outcome;
    adding->keys = secret_new(sizeof *adding->keys);
    adding->random = secret_new(sizeof *adding->random);
    enum err err = adding->keys && adding->random ? request_open(&adding->request, adding->card.card.chain) : ERR_MEMORY;
    if (err == OK) {
        random_init_kernel(adding->random);
        newnode_draw(adding->keys, adding->request.agency.id, now_ms, adding->random);
        if (store_key) memcpy(adding->keys->store_key, store_key, sizeof adding->keys->store_key);
        signing = newnode_signing(adding->keys, url ? &elsewhere : NULL);
        err = newnode_certificate(&adding->node, adding->keys, &signing, endpoint, now_ms);
    }
    if (err == OK) err = agency_draft_node(&adding->request.body, &adding->request.agency, &adding->node, now_ms);
    if (err == ERR_LIMIT && adding->request.agency.node_count >= AGENCY_NODES_MAX)
        return command_fail(invocation, OUTCOME_REFUSED,
                            "an agency has at most %d nodes, revoked ones included, and nothing gives a place back. To go on, "
                            "found a new agency with `comity init`, and have your partners trust it",
                            AGENCY_NODES_MAX);
    if (err == ERR_LIMIT)
        return command_fail(invocation, OUTCOME_REFUSED,
                            "the agency's chain of certificates is full: `comity root rotate` makes room");
    if (err == OK) err = newnode_prekey_entry(&adding->request.prekeys, adding->keys, &signing, now_ms);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "drafting the certificate: %s", err_text(err));
}

struct pins {
    const char *dir, *from;
    enum err err;
};

static bool pin_copy(void *context, const char *name, enum err error, const struct card_file *file) {
    struct pins *pins = context;
    struct trust_origin origin;
    trust_origin_read(&origin, pins->from, name);
    if (error == OK) pins->err = trust_origin_write(pins->dir, name, file, &origin);
    return pins->err == OK;
}

enum outcome adding_write(const struct invocation *invocation, struct adding *adding, const char *from) {
    struct buf binary = {0}, card = {0}, yaml = {0};
    struct pins pins = {.dir = invocation->dir, .from = from};
    char folder[DIR_PATH_MAX];
    enum err err = card_of_chain(&binary, bytes_of_buf(&adding->request.chain), adding->card.card.prekeys,
                                 bytes_of_buf(&adding->request.prekeys));
    if (err == OK) err = card_armour(&card, bytes_of_buf(&binary));
    if (err == OK) err = config_write(&yaml, &adding->config);
    if (err == OK) err = dir_path(folder, invocation->dir, DIR_TRUST);
    if (err == OK)
        err = place_key_write(invocation->dir, DIR_NODE_KEY, adding->keys, passphrase_bytes(&adding->passphrase), adding->random);
    if (err == OK && adding->token.ref.kind != 0)
        err = token_key_write(&adding->token, invocation->dir, DIR_NODE_SIGNING, adding->keys->agency_id);
    if (err == OK) err = dir_make(folder);
    if (err == OK && from) err = trust_files_each(from, pin_copy, &pins);
    if (err == OK) err = pins.err;
    if (err == OK) err = dir_write(invocation->dir, DIR_CARD, bytes_of_buf(&card), 0644);
    if (err == OK) err = dir_create(invocation->dir, DIR_CONFIG, bytes_of_buf(&yaml), 0600);
    if (err == OK) place_seal_keep(invocation->dir, adding->keys);
    buf_free(&binary);
    buf_free(&card);
    buf_free(&yaml);
    return err == OK ? OUTCOME_SUCCESS
                     : command_fail(invocation, OUTCOME_INTERNAL, "creating the node in %s: %s", invocation->dir, err_text(err));
}
