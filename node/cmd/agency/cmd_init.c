/* comity init: a new agency with its first node, in an empty directory. */
#include "crypto/secret.h"
#include "node/cmd/cli/terminal.h"
#include "node/identity/card_text.h"
#include "node/formats/json/document_map.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/setup.h"
#include "node/config/config.h"
#include "node/base/dir.h"
#include "node/identity/genesis.h"
#include "node/identity/passphrase.h"
#include "node/cmd/agency/init_mark.h"
#include "node/cmd/agency/place.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/agency/token_key.h"

#include <string.h>

/* The passphrases that seal the key files; without text the files stay unsealed. */
struct seals {
    struct passphrase keys; /* the node's, the ops and the root key */
    struct passphrase next; /* the next root key */
};

/* The keys that live in PKCS#11 tokens: the options that name them, and what they take the place of. */
enum { TOKEN_ROOT, TOKEN_NEXT, TOKEN_OPS, TOKEN_NODE, TOKEN_COUNT };
static const struct {
    const char *option, *file;
    enum keyfile_kind kind;
} in_tokens[TOKEN_COUNT] = {{"root-key", DIR_ROOT_KEY, KEYFILE_ROOT},
                            {"next-root-key", DIR_ROOT_NEXT, KEYFILE_ROOT},
                            {"ops-key", DIR_OPS_KEY, KEYFILE_OPS},
                            {"node-key", DIR_NODE_SIGNING, KEYFILE_NODE}};

struct tokens {
    struct token_key keys[TOKEN_COUNT]; /* kind 0: it lives in a file */
    struct sign_key signing[TOKEN_COUNT];
};

static void tokens_close(struct tokens *tokens) {
    for (size_t i = 0; i < TOKEN_COUNT; i++) token_key_close(&tokens->keys[i]);
}

static enum outcome tokens_open(const struct invocation *invocation, struct tokens *out) {
    enum outcome outcome = OUTCOME_SUCCESS;
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < TOKEN_COUNT; i++) {
        const char *url = command_value(invocation, in_tokens[i].option);
        if (!url) continue;
        outcome = token_key_make(&out->keys[i], invocation, url, in_tokens[i].kind);
        out->signing[i] = token_key_signing(&out->keys[i]);
        for (size_t j = 0; outcome == OUTCOME_SUCCESS && j < i; j++)
            if (memcmp(out->signing[i].public_key, out->signing[j].public_key, SIGN_PUBLIC_BYTES) == 0)
                outcome = command_usage(invocation, "--%s and --%s name one key: each takes its own, as in object=%s",
                                        in_tokens[j].option, in_tokens[i].option, in_tokens[i].option);
    }
    return outcome;
}

static const struct sign_key *token_signing(const struct tokens *tokens, int which) {
    return tokens->keys[which].ref.kind != 0 ? &tokens->signing[which] : NULL;
}

static enum err refs_write(const char *dir, struct tokens *tokens, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    enum err err = OK;
    for (size_t i = 0; err == OK && i < TOKEN_COUNT; i++)
        if (tokens->keys[i].ref.kind != 0) err = token_key_write(&tokens->keys[i], dir, in_tokens[i].file, agency_id);
    return err;
}

/* The configuration comes last: a directory without one holds no node. After an error all new files are removed. */
static enum err files_write(const char *dir, const struct genesis *genesis, const struct config *config, const struct seals *seals,
                            struct tokens *tokens, struct random *random) {
    const struct bytes passphrase = passphrase_bytes(&seals->keys);
    struct buf card = {0}, yaml = {0};
    char folder[DIR_PATH_MAX];
    int mark = -1;
    const enum dir_state state = dir_state(dir);
    const bool configured = state == DIR_SETTINGS;
    enum err err = configured || state == DIR_EMPTY ? init_mark_set(&mark, dir) : ERR_EXISTS;
    if (err == OK) err = dir_path(folder, dir, DIR_TRUST);
    if (err == OK) err = card_armour(&card, bytes_of_buf(&genesis->card));
    if (err == OK) err = config_write(&yaml, config);
    if (err == OK) err = refs_write(dir, tokens, genesis->agency.id);
    if (err == OK && !token_signing(tokens, TOKEN_NEXT))
        err = place_key_write(dir, DIR_ROOT_NEXT, genesis->next, passphrase_bytes(&seals->next), random);
    if (err == OK && !token_signing(tokens, TOKEN_ROOT))
        err = place_key_write(dir, DIR_ROOT_KEY, genesis->root, passphrase, random);
    if (err == OK && !token_signing(tokens, TOKEN_OPS)) err = place_key_write(dir, DIR_OPS_KEY, genesis->ops, passphrase, random);
    if (err == OK) err = place_key_write(dir, DIR_NODE_KEY, genesis->node, passphrase, random);
    if (err == OK) err = dir_make(folder);
    if (err == OK) err = dir_create(dir, DIR_CARD, bytes_of_buf(&card), 0644);
    if (err == OK && !configured) err = dir_create(dir, DIR_CONFIG, bytes_of_buf(&yaml), 0600);
    if (err != OK && err != ERR_EXISTS) init_files_remove(dir);
    init_mark_remove(mark, dir);
    if (err == OK) place_seal_keep(dir, genesis->node);
    buf_free(&card);
    buf_free(&yaml);
    return err;
}

static void told_json(struct buf *out, const struct invocation *invocation, const struct card *card, const struct config *config,
                      bool sealed) {
    static const char *const files[] = {DIR_CONFIG, DIR_NODE_KEY, DIR_OPS_KEY, DIR_ROOT_KEY, DIR_ROOT_NEXT, DIR_CARD, DIR_TRUST};
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("dir", invocation->dir), KEY("created", (bool)true));
    card_json(&json, card, clock_wall_ms());
    json_out_keys(&json, KEY("listen", config->listen), KEY("advertise", config->advertise), KEY("passphrase", sealed));
    json_out_key(&json, "files");
    json_out_array(&json);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) json_out_text(&json, files[i]);
    json_out_array_end(&json);
    json_out_object_end(&json);
    buf_put_text(out, "\n");
}

static void told_text(struct buf *out, const struct invocation *invocation, const struct card *card, const struct config *config,
                      bool sealed) {
    const char *dir = invocation->dir;
    terminal_page();
    card_text(out, card, clock_wall_ms(), false);
    buf_put_format(out, "\n%s now holds:\n", dir);
    buf_put_format(out, "  " DIR_CONFIG "  the configuration%s\n",
                   config->listen[0] ? "" : "; without --listen this node only dials out, so partners must listen");
    buf_put_format(out, "  " DIR_NODE_KEY "     the node's keys, %s\n",
                   sealed ? "sealed under your passphrase" : "NOT sealed: no passphrase was set");
    buf_put_text(out, "  " DIR_OPS_KEY "      lets the running node renew its own certificate\n"
                      "  " DIR_ROOT_KEY "     adds and revokes this agency's nodes; keep it offline\n"
                      "  " DIR_ROOT_NEXT "  replaces root.key if that is stolen; store it in another place\n"
                      "  " DIR_CARD "         the card for partners to trust\n"
                      "\n"
                      "Next:\n");
    if (strcmp(dir, DIR_SYSTEM) == 0)
        buf_put_text(out, "  1. systemctl enable --now comity; where the service finds the passphrase: man 8 comity\n");
    else
        buf_put_text(out, "  1. Start the node: comity run --background\n");
    buf_put_text(out, config->listen[0] ? "  2. Make a code, and read it to a partner: comity invite\n"
                                        : "  2. Ask a partner that listens for a code: comity join CODE\n");
    buf_put_text(out, "     Or exchange cards and read each other the fingerprints: `comity card`, `comity trust add FILE`\n");
}

static enum outcome agency_make(const struct invocation *invocation, const struct config *config, const struct seals *seals,
                                struct tokens *tokens) {
    struct genesis_options options = {.agency_name = config->agency_name,
                                      .endpoint = config->advertise,
                                      .now_ms = clock_wall_ms(),
                                      .root = token_signing(tokens, TOKEN_ROOT),
                                      .next = token_signing(tokens, TOKEN_NEXT),
                                      .ops = token_signing(tokens, TOKEN_OPS),
                                      .node = token_signing(tokens, TOKEN_NODE)};
    struct genesis genesis;
    struct random *random = secret_new(sizeof *random);
    struct card card;
    struct buf out = {0};
    if (!random) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    random_init_kernel(random);
    enum err err = genesis_make(&genesis, &options, random);
    if (err == OK) err = card_read(&card, bytes_of_buf(&genesis.card));
    if (err == OK) err = files_write(invocation->dir, &genesis, config, seals, tokens, random);
    if (err == OK) {
        (invocation->json ? told_json : told_text)(&out, invocation, &card, config, seals->keys.size > 0);
        command_print_buf(&out);
    }
    buf_free(&out);
    genesis_free(&genesis);
    secret_free(random);
    if (err == ERR_EXISTS) return command_fail(invocation, OUTCOME_REFUSED, "another init is running in %s", invocation->dir);
    return err == OK ? OUTCOME_SUCCESS
                     : command_fail(invocation, OUTCOME_INTERNAL, "creating the agency in %s: %s", invocation->dir, err_text(err));
}

/* The next root key has a passphrase of its own; whoever gives one file, or nothing on the terminal, has the same for both. */
static enum outcome seals_get(const struct invocation *invocation, struct seals *seals) {
    const char *file = command_value(invocation, "passphrase-file"), *next = command_value(invocation, "next-passphrase-file");
    char problem[PASSPHRASE_PROBLEM_MAX] = "";
    enum err err = passphrase_get(&seals->keys, file, "New passphrase for the keys: ", true, problem);
    if (err == OK && (next || !file))
        err = passphrase_get_other(&seals->next, next, "Passphrase for the next root key (Enter: the same): ", problem);
    if (err == OK && !seals->next.text) err = passphrase_copy(&seals->next, &seals->keys);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "%s%s", problem[0] ? problem : err_text(err),
                        file ? ""
                             : "\n"
                               "(tests and appliances may use --no-passphrase: anyone who can read the files then has the keys)");
}

/* A comity.yaml that is there before the node says everything; an option may only repeat it. */
static enum outcome config_kept(const struct invocation *invocation, struct config *config) {
    char advertise[CONFIG_ADVERTISE_BYTES] = "";
    enum outcome outcome = setup_config(invocation, config);
    if (outcome == OUTCOME_SUCCESS) outcome = place_advertise(invocation, advertise);
    const struct {
        const char *option, *value;
    } settings[] = {{"agency", config->agency_name}, {"listen", config->listen},    {"advertise", config->advertise},
                    {"web", config->web_listen},     {"live", config->live_listen}, {"backup", config->backup_folder}};
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < sizeof settings / sizeof *settings; i++) {
        const char *given =
            place_typed((char[PLACE_TYPED_BYTES]){}, settings[i].option, command_value(invocation, settings[i].option));
        if (given && settings[i].value == config->advertise) given = advertise;
        if (given && strcmp(given, settings[i].value) != 0)
            outcome = command_fail(invocation, OUTCOME_REFUSED,
                                   "--%s %s differs from %s/" DIR_CONFIG ", which says '%s': change the file, or omit the option",
                                   settings[i].option, given, invocation->dir, settings[i].value);
    }
    return outcome;
}

/* For --if-missing: the node that is there stays as it is, if it is of the agency that was asked for. */
static enum outcome node_kept(const struct invocation *invocation) {
    const char *agency = command_value(invocation, "agency");
    struct card_file own = {0};
    struct buf out = {0};
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS && agency && strcmp(agency, own.card.agency.name) != 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s holds a node of %s, not of %s; nothing was changed",
                               invocation->dir, own.card.agency.name, agency);
    if (outcome == OUTCOME_SUCCESS && invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_keys(&json, KEY("dir", invocation->dir), KEY("created", (bool)false));
        card_json(&json, &own.card, clock_wall_ms());
        json_out_object_end(&json);
        json_out_line(&json);
    } else if (outcome == OUTCOME_SUCCESS) {
        buf_put_format(&out, "%s already holds a node of %s; nothing was changed.\n", invocation->dir, own.card.agency.name);
    }
    command_print_buf(&out);
    buf_free(&out);
    card_file_free(&own);
    return outcome;
}

/* Clears away an init that was killed. Then, unless the directory holds more than settings, brings those of --config there. */
static enum outcome directory_prepare(const struct invocation *invocation) {
    enum outcome outcome = setup_owner(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (init_mark_recover(invocation->dir) != OK)
        return command_fail(invocation, OUTCOME_REFUSED, "another init is running in %s", invocation->dir);
    const enum dir_state state = dir_state(invocation->dir);
    if (!settings_source_given(invocation) || state == DIR_NODE) return OUTCOME_SUCCESS;
    if (state != DIR_SETTINGS) outcome = place_empty(invocation);
    return outcome == OUTCOME_SUCCESS ? settings_source_take(invocation) : outcome;
}

static enum outcome run(const struct invocation *invocation) {
    struct config config;
    struct seals seals = {0};
    struct tokens tokens = {0};
    const char *file = command_value(invocation, "passphrase-file"), *next = command_value(invocation, "next-passphrase-file");
    if ((file || next) && command_has(invocation, "no-passphrase"))
        return command_usage(invocation, "%s and --no-passphrase contradict each other",
                             file ? "--passphrase-file" : "--next-passphrase-file");
    enum outcome outcome = directory_prepare(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (dir_state(invocation->dir) == DIR_NODE && command_has(invocation, "if-missing")) return node_kept(invocation);
    if (dir_state(invocation->dir) == DIR_NODE && settings_source_given(invocation)) return place_empty(invocation);
    const bool configured = dir_state(invocation->dir) == DIR_SETTINGS;
    outcome =
        configured ? config_kept(invocation, &config) : place_config(invocation, command_value(invocation, "agency"), &config);
    if (outcome == OUTCOME_SUCCESS && !configured) outcome = place_empty(invocation);
    if (outcome == OUTCOME_SUCCESS && !command_has(invocation, "no-passphrase")) outcome = seals_get(invocation, &seals);
    if (outcome == OUTCOME_SUCCESS) outcome = tokens_open(invocation, &tokens);
    if (outcome == OUTCOME_SUCCESS) outcome = agency_make(invocation, &config, &seals, &tokens);
    tokens_close(&tokens);
    passphrase_free(&seals.keys);
    passphrase_free(&seals.next);
    return outcome;
}

static const struct command_option options[] = {
    {"agency", "NAME", "the agency's name, at most 64 bytes"},
    {"listen", "tcp://HOST:PORT", "the address that partners' nodes connect to; without it the node only dials out"},
    {"advertise", "tcp://HOST:PORT",
     "the address that partners dial, if it differs from --listen; may be repeated, up to four times"},
    {"web", "HOST:PORT", "the address for response teams' tools (TAXII 2.1 over HTTPS); without it there is no web process"},
    {"live", "HOST:PORT", "the address for clients of the live feed (ZeroMQ with CURVE); without it there is no live feed"},
    {"backup", "FOLDER", "the folder to which the node backs itself up, best on another disk or machine"},
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    {"next-passphrase-file", "FILE", "take the next root key's passphrase from FILE; without it --passphrase-file applies to both"},
    {"root-key", "URL", "keep the root key in a PKCS#11 token, and create it there if needed: pkcs11:token=NAME;object=NAME"},
    {"next-root-key", "URL", "the same for the next root key; use another token, so that one theft does not yield both keys"},
    {"ops-key", "URL", "the same for the ops key"},
    {"node-key", "URL", "the same for the key that signs the node's publications; the node needs the token all the time"},
    TOKEN_PIN_OPTION,
    SETTINGS_SOURCE_OPTION,
    {"if-missing", NULL, "succeed without a change if the directory already holds the node: for scripts and containers"},
    {"no-passphrase", NULL, "leave the keys unsealed: for tests and appliances"},
    {0},
};

static const struct example examples[] = {
    {"Create an agency and its first node, which partners can dial",
     "init --agency cert.example --listen tcp://0.0.0.0:7447 --advertise tcp://node.cert.example:7447 --passphrase-file "
     "passphrase.txt"},
    {},
};

const struct command cmd_init = {
    .name = "init",
    .examples = examples,
    .forms = ONE_FORM("", "--agency NAME [--listen tcp://HOST:PORT] [--advertise tcp://HOST:PORT] [--web HOST:PORT] [--live "
                          "HOST:PORT] [--passphrase-file FILE | --no-passphrase]"),
    .summary = "create a new agency and its first node in an empty directory",
    .details = "The passphrase is typed twice on the terminal, or taken from --passphrase-file or from the systemd credential\n"
               "\"passphrase\". It seals the node key, the ops key and the root key; the next root key has its own passphrase.\n"
               "To create the root keys on another machine, run init there and copy the directory here\n"
               "without " DIR_ROOT_KEY " and " DIR_ROOT_NEXT ".\n"
               "If the directory already holds " DIR_CONFIG " and no node, init keeps the file and takes its settings.\n"
               "The root keys can also be kept in hardware tokens: see `man comity-pkcs11`.",
    .prints_json = true,
    .options = options,
    .run = run,
};
