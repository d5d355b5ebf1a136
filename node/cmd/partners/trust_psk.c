#include "node/cmd/partners/trust_psk.h"

#include "crypto/pair.h"
#include "crypto/random.h"
#include "crypto/secret.h"
#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/private_file.h"
#include "node/cmd/cli/setup.h"
#include "node/control/requests_node.h"
#include "node/formats/json/document.h"
#include "node/identity/agency_secret.h"

#include <string.h>
#include <unistd.h>

/* --- the file --- */

static enum outcome key_read(const struct invocation *invocation, const char *path, uint8_t key[static PRESHARED_BYTES]) {
    SCOPED struct buf file = {0};
    enum err err = dir_read_given(&file, path, PRESHARED_FILE_BYTES_MAX);
    const bool good = err == OK && preshared_file_read(key, bytes_of_buf(&file));
    if (file.size > 0) secret_wipe(file.data, file.size);
    if (good) return OUTCOME_SUCCESS;
    if (err != OK && err != ERR_TOO_BIG) return setup_unreadable(invocation, path, err);
    return command_fail(invocation, OUTCOME_REFUSED,
                        "%s: not a pre-shared key: expected one line of 32 random bytes in base64; --create creates one", path);
}

static void key_write(struct private_file *file, const uint8_t key[static PRESHARED_BYTES]) {
    SCOPED struct buf line = {0};
    preshared_file_write(&line, key);
    private_file_write(file, &line);
}

/* --- the node --- */

/* Gives the running node the key pre-shared with the partner `name`; an empty key makes the node remove its stored one. */
static enum outcome key_give(const struct invocation *invocation, const char *name, struct bytes key) {
    return client_once(invocation, QUESTION(INVITE, ask_preshared, asked_text(name), key), NULL, 0);
}

static void told(const struct invocation *invocation, const char *name, const char *change, const char *before, const char *after) {
    SCOPED struct buf out = {0};
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_key(&json, "name");
        json_out_text(&json, name);
        json_out_key(&json, "preshared");
        json_out_text(&json, change);
        json_out_object_end(&json);
        json_out_line(&json);
    } else {
        buf_put_format(&out, "%s%s%s\n", before, name, after);
    }
    command_print_buf(&out);
}

static enum outcome create(const struct invocation *invocation, const char *name, const char *path) {
    struct private_file file = {0};
    struct random random;
    uint8_t key[PRESHARED_BYTES];
    if (access(path, F_OK) == 0)
        return command_fail(invocation, OUTCOME_REFUSED, "%s already exists: name another file, or give this one with --file",
                            path);
    enum outcome outcome = private_file_open(&file, invocation, path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    random_init_kernel(&random);
    random_bytes(&random, key, sizeof key);
    key_write(&file, key);
    outcome = key_give(invocation, name, bytes_of(key, sizeof key));
    secret_wipe(key, sizeof key);
    random_wipe(&random);
    return private_file_finish(&file, outcome);
}

static void holding_cell(struct buf *out, struct bytes row, struct bytes document) {
    uint64_t holding = 0, nodes = 0;
    (void)document;
    if (document_uint(&holding, row, "holding") && document_uint(&nodes, row, "nodes"))
        buf_put_format(out, "%llu of %llu", (unsigned long long)holding, (unsigned long long)nodes);
}

static enum err list_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"its nodes with the same", holding_cell}, {0}};
    return print_list(out, document, "preshared", "agency, its nodes with the same", cells,
                      "There is no pre-shared key with any partner.\n");
}

static enum outcome list(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(INVITE, ask_verb, asked_text("preshared-list")), list_words);
}

enum outcome trust_psk(const struct invocation *invocation) {
    const char *name = invocation->argument_count > 1 ? invocation->arguments[1] : NULL;
    const char *from = command_value(invocation, "file"), *to = command_value(invocation, "create");
    const bool removes = command_has(invocation, "remove");
    uint8_t key[PRESHARED_BYTES] = {0};
    if (!name && !from && !to && !removes) return list(invocation);
    if (!name || (from != NULL) + (to != NULL) + removes != 1)
        return command_usage(invocation, "usage: comity trust psk NAME --create FILE, --file FILE or --remove");
    if (to) {
        enum outcome outcome = create(invocation, name, to);
        if (outcome == OUTCOME_SUCCESS)
            told(invocation, name, "created", "Bring the file to ",
                 " by other means than this mesh. On each further node of both agencies: `comity trust psk NAME --file FILE`.\n"
                 "From then on, objects sealed to nodes with the key need that key.");
        return outcome;
    }
    enum outcome outcome = from ? key_read(invocation, from, key) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS) outcome = key_give(invocation, name, bytes_of(key, from ? sizeof key : 0));
    secret_wipe(key, sizeof key);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (from)
        told(invocation, name, "set", "This node holds the pre-shared key with ", ". `comity trust psk` shows who else does.");
    else
        told(invocation, name, "removed", "Nothing more is sealed with the pre-shared key with ", ".");
    return outcome;
}
