/* comity run: checks everything that can be checked before a process starts, then hands over to proc. */
#include "crypto/secret.h"
#include "node/base/apps.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/operate/app_process.h"
#include "node/cmd/operate/background.h"
#include "node/cmd/operate/neverblock_make.h"
#include "node/cmd/operate/web_renewal.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/base/endpoint.h"
#include "node/control/backup_job.h"
#include "node/engine/engine.h"
#include "node/process/keyd.h"
#include "node/process/laststop.h"
#include "node/live/live.h"
#include "node/live/live_identity.h"
#include "node/hook/settings/hook_settings.h"
#include "node/net/net.h"
#include "node/process/proc.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/agency/token_key.h"
#include "node/sso/sso.h"
#include "node/web/web.h"
#include "node/web/web_identity.h"
#include "node/engine/base/runtime/settings.h"

#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define KEY_SETTINGS_BYTES_MAX 8192

/* The settings that proc_run borrows, one buffer for each role. The key role's buffer contains the passphrase and is guarded. */
struct settings {
    struct buf net, engine, key, web, live, hook, sso, backup, of_apps[ROLE_COUNT];
    void *key_memory;
};

static void settings_free(struct settings *settings) {
    if (settings->net.data) secret_wipe(settings->net.data, settings->net.capacity);
    buf_free(&settings->net);
    buf_free(&settings->engine);
    if (settings->web.data) secret_wipe(settings->web.data, settings->web.capacity);
    buf_free(&settings->web);
    for (struct buf *each = settings->of_apps; each < settings->of_apps + ROLE_COUNT; each++) {
        if (each->data) secret_wipe(each->data, each->capacity);
        buf_free(each);
    }
    if (settings->live.data) secret_wipe(settings->live.data, settings->live.capacity);
    buf_free(&settings->live);
    buf_free(&settings->hook);
    if (settings->sso.data) secret_wipe(settings->sso.data, settings->sso.capacity);
    buf_free(&settings->sso);
    buf_free(&settings->backup);
    secret_free(settings->key_memory);
}

enum outcome listen_resolve(const struct invocation *invocation, const char *what, const char *listen,
                            char out[static ENDPOINT_BYTES_MAX]) {
    char host[ENDPOINT_HOST_MAX], address[NI_MAXHOST];
    struct addrinfo wanted = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_PASSIVE | AI_ADDRCONFIG}, *found = NULL;
    uint16_t port;
    out[0] = 0;
    if (!*listen) return OUTCOME_SUCCESS;
    int size = snprintf(out, ENDPOINT_BYTES_MAX, "%s", listen);
    if (endpoint_literal(bytes_of_text(listen), false) && size < ENDPOINT_BYTES_MAX) return OUTCOME_SUCCESS;
    if (endpoint_split(bytes_of_text(listen), host, &port) != OK)
        return command_fail(invocation, OUTCOME_REFUSED, "%s: %s is not an endpoint", what, listen);
    int failed = getaddrinfo(host, NULL, &wanted, &found);
    if (failed != 0)
        return command_fail(invocation, OUTCOME_REFUSED, "%s: the name %s cannot be resolved: %s; write an address of this machine",
                            what, host, gai_strerror(failed));
    failed = getnameinfo(found->ai_addr, found->ai_addrlen, address, sizeof address, NULL, 0, NI_NUMERICHOST);
    bool ipv6 = found->ai_family == AF_INET6;
    freeaddrinfo(found);
    size = snprintf(out, ENDPOINT_BYTES_MAX, ipv6 ? "tcp://[%s]:%u" : "tcp://%s:%u", failed == 0 ? address : "", (unsigned)port);
    if (failed == 0 && size < ENDPOINT_BYTES_MAX && endpoint_literal(bytes_of_text(out), false)) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "%s: the name %s resolves to no address that this node can listen on", what,
                        host);
}

/* Nothing where the configuration enables no web process. */
static enum outcome web_settings_make(const struct invocation *invocation, const char *dir, const struct config *config,
                                      const struct agency *own, enum log_level level, struct buf *out,
                                      struct engine_settings *engine) {
    struct web_settings web = {.log_level = level};
    char text[CONFIG_TEXT_MAX + 8];
    bool serves = config->web_listen[0] != 0 || config->web_guests[0] != 0;
    if (!serves && !config->web_metrics[0]) return OUTCOME_SUCCESS;
    snprintf(text, sizeof text, "tcp://%s", config->web_listen);
    enum outcome outcome = listen_resolve(invocation, "web.listen", config->web_listen[0] ? text : "", web.listen);
    if (outcome == OUTCOME_SUCCESS && config->web_guests[0]) {
        snprintf(text, sizeof text, "tcp://%s", config->web_guests);
        outcome = listen_resolve(invocation, "web.guests", text, web.guests);
    }
    if (outcome == OUTCOME_SUCCESS && config->web_metrics[0]) {
        snprintf(text, sizeof text, "tcp://%s", config->web_metrics);
        outcome = listen_resolve(invocation, "web.metrics", text, web.metrics);
    }
    if (outcome != OUTCOME_SUCCESS) return outcome;
    struct buf certificate = {0}, key = {0}, client_ca = {0};
    char problem[WEB_IDENTITY_PROBLEM_MAX];
    enum err err = serves ? web_identity_get(dir, config, own, &certificate, &key, problem) : OK;
    if (err == OK && serves) err = web_identity_clients(config, &client_ca, problem);
    if (err != OK) outcome = command_fail(invocation, OUTCOME_REFUSED, "%s", problem);
    memcpy(web.agency_id, own->id, AGENCY_ID_BYTES);
    snprintf(web.agency_name, sizeof web.agency_name, "%s", own->name);
    snprintf(web.dir, sizeof web.dir, "%s", dir);
    snprintf(web.url, sizeof web.url, "%s", config->web_url);
    web.certificate = bytes_of_buf(&certificate);
    const struct web_term term = web_identity_term(web.certificate);
    engine->web_begins_ms = term.begins_ms;
    engine->web_ends_ms = term.ends_ms;
    engine->web_unlimited = web_identity_faults(config, web.certificate, engine->web_lacking);
    web.key = bytes_of_buf(&key);
    web.client_ca = bytes_of_buf(&client_ca);
    if (err == OK) err = web_settings_write(out, &web);
    if (err != OK && outcome == OUTCOME_SUCCESS)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "settings of the web process: %s", err_text(err));
    if (key.data) secret_wipe(key.data, key.capacity);
    buf_free(&key);
    buf_free(&certificate);
    buf_free(&client_ca);
    return outcome;
}

/* Nothing where the configuration enables no live feed. */
static enum outcome live_settings_make(const struct invocation *invocation, const char *dir, const struct config *config,
                                       enum log_level level, struct buf *out) {
    struct live_settings live = {.log_level = level, .pub_label_max = config->live_pub_label_max};
    char text[CONFIG_TEXT_MAX + 8], problem[LIVE_IDENTITY_PROBLEM_MAX];
    enum outcome outcome = OUTCOME_SUCCESS;
    if (!config->live_listen[0] && !config->live_pub[0]) return outcome;
    snprintf(text, sizeof text, "tcp://%s", config->live_listen);
    if (config->live_listen[0]) outcome = listen_resolve(invocation, "live.listen", text, live.listen);
    snprintf(text, sizeof text, "tcp://%s", config->live_pub);
    if (outcome == OUTCOME_SUCCESS && config->live_pub[0]) outcome = listen_resolve(invocation, "live.pub", text, live.pub);
    if (outcome == OUTCOME_SUCCESS && live.pub[0] && config_loopback_problem(live.pub + strlen("tcp://")))
        outcome =
            command_fail(invocation, OUTCOME_REFUSED, "live.pub: %s is not a loopback address; write 127.0.0.1:PORT", live.pub);
    uint8_t *keys = secret_new(2 * CURVE_KEY_BYTES);
    enum err err = keys ? OK : ERR_MEMORY;
    snprintf(problem, sizeof problem, "settings of the live process: %s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS && err == OK && live.listen[0]) err = live_identity_get(dir, keys, problem);
    snprintf(live.dir, sizeof live.dir, "%s", dir);
    live.keys = bytes_of(keys, live.listen[0] ? 2 * CURVE_KEY_BYTES : 0);
    buf_reserve(out, sizeof live);
    if (outcome == OUTCOME_SUCCESS && err == OK) err = live_settings_write(out, &live);
    if (outcome == OUTCOME_SUCCESS && err != OK) outcome = command_fail(invocation, OUTCOME_REFUSED, "%s", problem);
    secret_free(keys);
    return outcome;
}

/* Nothing where no file names hooks. */
static enum outcome hooks_make(const struct invocation *invocation, const char *dir, enum log_level level, struct buf *out) {
    char why[HOOK_SETTINGS_WHY];
    uint32_t count;
    enum err err = hook_settings_make(dir, level, out, &count, why);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, err == ERR_SYNTAX ? OUTCOME_REFUSED : command_outcome(err), "%s", why);
}

/* Nothing without a console, or where no file names a provider. */
static enum outcome sso_make(const struct invocation *invocation, const char *dir, const struct config *config,
                             enum log_level level, struct buf *out) {
    char why[YAML_TREE_ERROR_MAX];
    if (!config->web_listen[0] || sso_settings_make(dir, level, out, why) == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "%s", why);
}

/* Nothing where the configuration names no backup folder. */
static enum err backup_settings_make(const char *dir, const struct config *config, struct buf *out) {
    struct backup_settings backup = {0};
    snprintf(backup.dir, sizeof backup.dir, "%s", dir);
    memcpy(backup.folder, config->backup_folder, sizeof backup.folder);
    return backup.folder[0] ? backup_settings_write(out, &backup) : OK;
}

/* The settings needed to reload the hooks while the node runs. */
struct again {
    const char *dir;
    enum log_level level;
    struct background *background;
};

static_assert(HOOK_SETTINGS_WHY <= PROC_WHY_BYTES, "a text fits");

static enum err hooks_again(void *context, struct buf *out, uint32_t *count, char why[static PROC_WHY_BYTES]) {
    const struct again *again = context;
    return hook_settings_make(again->dir, again->level, out, count, why);
}

static enum outcome settings_make(const struct invocation *invocation, const char *dir, const struct config *config,
                                  const struct agency *own, struct keyd_settings key, struct settings *out) {
    struct net_settings net;
    struct engine_settings engine;
    char problem[PROXY_LOGIN_PROBLEM_MAX];
    enum log_level level = LOG_LEVEL_INFO;
    log_level_of(config->log_level, &level);
    log_format_set(strcmp(config->log_format, "json") == 0 ? LOG_FORMAT_JSON : LOG_FORMAT_TEXT);
    log_open("run", level);
    net_settings_default(&net);
    net.log_level = key.log_level = level;
    enum outcome outcome = listen_resolve(invocation, "listen", config->listen, net.listen);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (proxy_login_read(&net.proxy_login, config->proxy_login, problem) != OK)
        return command_fail(invocation, OUTCOME_REFUSED, "%s", problem);
    engine_settings_of_config(&engine, config, dir);
    outcome = web_settings_make(invocation, dir, config, own, level, &out->web, &engine);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    EACH_APP (app)
        if (outcome == OUTCOME_SUCCESS && app->process)
            outcome = app->process->settings(invocation, config, level, &out->of_apps[app->process->role]);
    if (outcome == OUTCOME_SUCCESS) outcome = live_settings_make(invocation, dir, config, level, &out->live);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = hooks_make(invocation, dir, level, &out->hook);
    if (outcome == OUTCOME_SUCCESS) outcome = sso_make(invocation, dir, config, level, &out->sso);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    out->key_memory = secret_new(KEY_SETTINGS_BYTES_MAX);
    out->key = (struct buf){.data = out->key_memory, .capacity = KEY_SETTINGS_BYTES_MAX, .size_max = KEY_SETTINGS_BYTES_MAX};
    enum err err = out->key_memory ? dir_path(key.key_path, dir, DIR_NODE_KEY) : ERR_MEMORY;
    if (err == OK) err = net_settings_write(&out->net, &net);
    secret_wipe(&net.proxy_login, sizeof net.proxy_login);
    if (err == OK) err = engine_settings_write(&out->engine, &engine);
    if (err == OK) err = backup_settings_make(dir, config, &out->backup);
    if (err == OK) err = keyd_settings_write(&out->key, &key);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "settings of the processes: %s", err_text(err));
}

static void is_running(void *context) {
    const struct again *again = context;
    laststop_forget(again->dir);
    background_ready(again->background);
}

static enum outcome processes_run(struct settings *settings, const struct config *config, const struct agency *own, const char *dir,
                                  struct background *background) {
    char what[AGENCY_NAME_BYTES_MAX + COMMAND_DIR_MAX + 32];
    struct again again = {.dir = dir, .level = LOG_LEVEL_INFO, .background = background};
    char why[PROC_WHY_BYTES] = "";
    struct proc_options options = {
        .dir = dir, .what = what, .hooks_again = hooks_again, .running = is_running, .why = why, .context = &again};
    log_level_of(config->log_level, &again.level);
    snprintf(what, sizeof what, "node of %s in %s", config->agency_name, dir);
    options.settings[ROLE_NET] = bytes_of_buf(&settings->net);
    options.settings[ROLE_ENGINE] = bytes_of_buf(&settings->engine);
    options.settings[ROLE_KEY] = bytes_of_buf(&settings->key);
    struct web_renewal renewal = {.dir = dir, .config = config, .own = own, .settings = &settings->web};
    web_renewal_plan(&renewal);
    options.web = &renewal.proc;
    EACH_APP (app)
        if (app->process) options.settings[app->process->role] = bytes_of_buf(&settings->of_apps[app->process->role]);
    options.settings[ROLE_LIVE] = bytes_of_buf(&settings->live);
    options.settings[ROLE_HOOK] = bytes_of_buf(&settings->hook);
    options.settings[ROLE_SSO] = bytes_of_buf(&settings->sso);
    options.settings[ROLE_BACKUP] = bytes_of_buf(&settings->backup);
    background_detach(background);
    int status = proc_run(&options);
    if (status != 0) laststop_write(dir, clock_wall_ms(), why[0] ? why : "it ended without a reason: see the log");
    return status >= OUTCOME_SUCCESS && status <= OUTCOME_INTERNAL ? (enum outcome)status : OUTCOME_INTERNAL;
}

static enum outcome node_run(const struct invocation *invocation, const char *dir, const struct config *config,
                             const struct agency *own, struct background *background) {
    struct settings settings = {0};
    struct passphrase passphrase = {0}, ops_pin = {0}, node_pin = {0};
    struct buf sealed = {0};
    enum outcome outcome = setup_node_key_kept(invocation, &sealed, &passphrase);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_next_key(invocation, own, &passphrase);
    if (outcome == OUTCOME_SUCCESS) outcome = token_pin_get(invocation, DIR_OPS_KEY, &ops_pin);
    if (outcome == OUTCOME_SUCCESS) outcome = token_pin_get(invocation, DIR_NODE_SIGNING, &node_pin);
    const struct keyd_settings key = {.passphrase = passphrase_bytes(&passphrase),
                                      .ops_pin = passphrase_bytes(&ops_pin),
                                      .node_pin = passphrase_bytes(&node_pin)};
    if (outcome == OUTCOME_SUCCESS) outcome = settings_make(invocation, dir, config, own, key, &settings);
    passphrase_free(&passphrase);
    passphrase_free(&ops_pin);
    passphrase_free(&node_pin);
    buf_free(&sealed);
    if (outcome == OUTCOME_SUCCESS)
        outcome = processes_run(&settings, config, own, dir, background);
    else
        laststop_write(dir, clock_wall_ms(), command_failure());
    settings_free(&settings);
    return outcome;
}

/* The engine reads the file by itself; here the operator hears of a mistake before anything starts. */
static enum outcome policy_good(const struct invocation *invocation) {
    static struct policy_settings policy;
    bool found;
    enum outcome outcome = setup_policy(invocation, &policy, &found);
    if (outcome == OUTCOME_SUCCESS) policy_file_free(&policy);
    return outcome;
}

/* Records why a start failed before any process existed. If another node is running in the directory, nothing is written. */
static void refusal_keep(const struct invocation *invocation, int lock) {
    int own = -1;
    long holder;
    if (dir_state(invocation->dir) != DIR_NODE) return;
    if (lock < 0 && dir_lock(&own, invocation->dir, &holder) != OK) return;
    laststop_write(invocation->dir, clock_wall_ms(), command_failure());
    if (own >= 0) close(own);
}

/* Under the directory's lock, so that the files of a node that is running are not replaced. */
static enum outcome source_take(const struct invocation *invocation) {
    int lock = -1;
    if (dir_state(invocation->dir) != DIR_NODE) return OUTCOME_SUCCESS;
    enum outcome outcome = setup_owner(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_lock(invocation, &lock);
    if (outcome == OUTCOME_SUCCESS) outcome = settings_source_take(invocation);
    if (lock >= 0) close(lock);
    return outcome;
}

static enum outcome run(const struct invocation *invocation) {
    struct config config;
    struct card_file own = {0};
    int lock = -1;
    if (invocation->json && !command_has(invocation, "background"))
        return command_usage(invocation, "--json needs --background: in the foreground the node prints only its log");
    enum outcome outcome = source_take(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_config(invocation, &config);
    struct background background = {.ready = -1, .log = -1};
    if (outcome == OUTCOME_SUCCESS && command_has(invocation, "background") && dir_state(invocation->dir) == DIR_NODE) {
        outcome = background_fork(invocation, &background);
        if (background.ready < 0) return outcome;
    }
    if (outcome == OUTCOME_SUCCESS) outcome = policy_good(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_lock(invocation, &lock);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(invocation, &own);
    if (outcome != OUTCOME_SUCCESS) {
        refusal_keep(invocation, lock);
        card_file_free(&own);
        if (lock >= 0) close(lock);
        return outcome;
    }
    /* MISP's lists are JSON: they are read here, and not by the engine, which holds keys and store. */
    if (neverblock_make(invocation, NEVERBLOCK_START, NULL) != OUTCOME_SUCCESS)
        (void)command_fail(invocation, OUTCOME_SUCCESS, "the node starts with the previous never-block list");
    /* The processes get the whole path: they do not depend on where this one was started. */
    char *dir = realpath(invocation->dir, NULL);
    if (!dir || strlen(dir) >= COMMAND_DIR_MAX)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s: its absolute path cannot be found, or is longer than %d bytes",
                               invocation->dir, COMMAND_DIR_MAX - 1);
    else
        outcome = node_run(invocation, dir, &config, &own.card.agency, &background);
    card_file_free(&own);
    free(dir);
    close(lock);
    return outcome;
}

static const struct command_option options[] = {
    {"passphrase-file", "FILE", "take the passphrase from FILE instead of the terminal"},
    TOKEN_PIN_OPTION,
    SETTINGS_SOURCE_OPTION,
    {"background", NULL, "return when the node is ready or has failed; it goes on, and logs to DIR/" BACKGROUND_LOG},
    {0},
};

static const struct example examples[] = {
    {"Start the node, and return when it is ready", "run --background --passphrase-file passphrase.txt"},
    {},
};

const struct command cmd_run = {
    .name = "run",
    .examples = examples,
    .forms = ONE_FORM("", "[--passphrase-file FILE] [--pin-file FILE] [--config PATH] [--background]"),
    .summary = "run the node, in the foreground, until SIGTERM",
    .details =
        "The passphrase comes from --passphrase-file, the systemd credential \"passphrase\", or the terminal.\n"
        "If the ops key or the node key is in a PKCS#11 token, the PIN comes from --pin-file, the credential \"pin\", or the\n"
        "terminal.\n"
        "--config, or $COMITY_CONFIG, keeps the settings apart from DIR; the node copies them there at each start and reload.\n"
        "SIGHUP does what `comity reload` does.",
    .prints_json = true,
    .options = options,
    .run = run,
};
