#include "node/cmd/agency/lastentry.h"

#include "crypto/secret.h"
#include "node/control/requests_node.h"
#include "node/cmd/cli/client.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/cmd/cli/setup.h"
#include "node/identity/node_signing.h"
#include "node/store/store.h"
#include "node/engine/base/policy/completeness.h"
#include "node/engine/base/runtime/rows.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#define ASK_MS 30000

/* --- of the running node --- */

static enum err running_ask(const struct invocation *invocation, const uint8_t *node_id, bool last, uint64_t seq,
                            struct link_end *end, struct told_entry *told) {
    const struct link_question question = {ASK(ENTRY_ID, ask_entry, bytes_of(node_id, node_id ? NODE_ID_BYTES : 0), last, seq),
                                           .timeout_ms = ASK_MS, TOLD(told_entry, told)};
    return link_once(invocation->dir, &question, end);
}

/* --- of a stopped one --- */

struct search {
    const uint8_t *node_id;
    uint64_t last;
};

static bool log_visit(void *context, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq_first, uint64_t seq_last) {
    struct search *search = context;
    (void)seq_first;
    if (memcmp(node_id, search->node_id, NODE_ID_BYTES) == 0) search->last = seq_last;
    return true;
}

static enum err store_look(struct store *store, bool last, struct told_entry *out) {
    struct search search = {.node_id = out->node_id};
    struct buf bytes = {0};
    struct entry entry;
    bool verified;
    enum err err = last ? store_logs(store, log_visit, &search) : OK;
    if (last) out->seq = search.last;
    memset(out->id, 0, sizeof out->id);
    if (err == OK && out->seq > 0) {
        err = store_entry(store, out->node_id, out->seq, &bytes, &verified);
        if (err == OK) err = entry_parse(&entry, bytes_of_buf(&bytes));
        if (err == OK) memcpy(out->id, entry.id, HASH_BYTES);
    }
    buf_free(&bytes);
    return err;
}

static enum err completeness_look(struct store *store, struct told_entry *out) {
    struct completeness_row row = {0};
    struct buf value = {0};
    bool found;
    enum err err = rows_get(store, ROW_KEY(ROW_COMPLETENESS), &value, &found);
    if (err == OK && found && !completeness_row_read(&row, bytes_of_buf(&value))) err = ERR_CORRUPT;
    out->before_ms = row.before_ms;
    out->complete_nodes = row.complete_nodes;
    buf_free(&value);
    return err;
}

static enum outcome stopped_find(const struct invocation *invocation, const uint8_t *node_id, bool last, struct told_entry *out) {
    struct keyfile *keys = secret_new(sizeof *keys);
    struct passphrase passphrase = {0};
    struct buf sealed = {0};
    struct store_options options = {.cache_bytes = 8u << 20, .sync = true, .now_ms = clock_wall_ms()};
    struct store *store = NULL;
    char path[DIR_PATH_MAX], why[256] = "";
    uint8_t sign_public[SIGN_PUBLIC_BYTES];
    int lock = -1;
    enum outcome outcome =
        keys ? setup_lock(invocation, &lock) : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) outcome = setup_node_key(invocation, &sealed, &passphrase, keys);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_node_public(invocation, keys, sign_public);
    if (outcome != OUTCOME_SUCCESS) goto out;
    agency_node_id(out->node_id, keys->agency_id, sign_public);
    if (node_id) memcpy(out->node_id, node_id, NODE_ID_BYTES);
    memcpy(options.store_key, keys->store_key, sizeof options.store_key);
    enum err err = dir_path(path, invocation->dir, DIR_STORE);
    options.path = path;
    if (err == OK && access(path, F_OK) == 0) {
        err = store_open(&store, &options, why, sizeof why);
        if (err == OK) err = store_look(store, last, out);
        if (err == OK) err = completeness_look(store, out);
    } else if (last) {
        out->seq = 0;
    } else if (err == OK && out->seq > 0) {
        err = ERR_NOT_FOUND;
    }
    explicit_bzero(options.store_key, sizeof options.store_key);
    if (err == ERR_NOT_FOUND)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND, "entry %" PRIu64 " of that node's log is not stored here", out->seq);
    else if (err != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "the store in %s: %s", invocation->dir, why[0] ? why : err_text(err));
out:
    if (store) store_close(store);
    secret_free(keys);
    passphrase_free(&passphrase);
    buf_free(&sealed);
    if (lock >= 0) close(lock);
    return outcome;
}

enum outcome lastentry_find(const struct invocation *invocation, const uint8_t *node_id, bool last, uint64_t seq,
                            struct told_entry *out) {
    const struct client client = {.invocation = invocation};
    struct link_end end;
    *out = (struct told_entry){.seq = seq};
    enum err err = running_ask(invocation, node_id, last, seq, &end, out);
    if (err == ERR_CLOSED) return stopped_find(invocation, node_id, last, out);
    if (err != OK) return command_fail(invocation, command_outcome(err), "asking the running node: %s", err_text(err));
    return client_ended(&client, OK, &end);
}

bool lastentry_self(const struct invocation *invocation, uint8_t node_id[static NODE_ID_BYTES]) {
    struct told_entry told;
    struct link_end end;
    struct buf sealed = {0};
    enum err err = running_ask(invocation, NULL, false, 0, &end, &told);
    if (err == OK) {
        if (end.err == OK) memcpy(node_id, told.node_id, NODE_ID_BYTES);
        return end.err == OK;
    }
    struct keyfile *keys = secret_new(sizeof *keys);
    err = keys ? dir_read(&sealed, invocation->dir, DIR_NODE_KEY, KEYFILE_BYTES_MAX) : ERR_MEMORY;
    if (err == OK && keyfile_needs_passphrase(bytes_of_buf(&sealed))) err = ERR_PASSPHRASE;
    if (err == OK) err = keyfile_open(keys, bytes_of_buf(&sealed), bytes_of(NULL, 0));
    uint8_t sign_public[SIGN_PUBLIC_BYTES];
    if (err == OK) err = node_signing_public(sign_public, invocation->dir, keys);
    if (err == OK) agency_node_id(node_id, keys->agency_id, sign_public);
    secret_free(keys);
    buf_free(&sealed);
    return err == OK;
}
