/* comity check-config */
#include "node/cmd/cli/cmd.h"
#include "node/config/config.h"
#include "node/base/dir.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/cli/setup.h"
#include "node/base/clock.h"
#include "node/base/moment.h"
#include "node/sso/sso.h"
#include "node/web/web.h"
#include "node/web/web_identity.h"
#include "node/cmd/operate/low_port.h"

#include <stdio.h>
#include <string.h>

static void config_json(struct json_out *json, const struct config *config) {
    json_out_keys(json, KEY("agency", config->agency_name), KEY("listen", config->listen), KEY("advertise", config->advertise),
                  KEY("payload_quota_bytes", config->payload_quota_bytes), KEY("cache_bytes", config->cache_bytes),
                  KEY("sync", config->sync), KEY("log_level", config->log_level), KEY("log_format", config->log_format),
                  KEY("allowance_disk_bytes", config->allowance_disk_bytes),
                  KEY("allowance_entries_bytes", config->allowance_entry_bytes),
                  KEY("allowance_time_us", config->allowance_time_ms * 1000), KEY("backup_folder", config->backup_folder));
    json_out_key(json, "carry_for");
    config_carrying_write(json, &config->carry_for, false);
}

static bool loopback(const char *host_port) {
    return strncmp(host_port, "127.", 4) == 0 || strncmp(host_port, "[::1]:", 6) == 0 || strncmp(host_port, "localhost:", 10) == 0;
}

#define WARNING_BYTES (CONFIG_TEXT_MAX + 160)
#define SOON_MS       (14 * 24 * 3600 * 1000ull)

/* What is wrong with the operator's own web certificate; "": nothing. The node renews one that it made itself. */
static void certificate_warning(char out[static WARNING_BYTES], const struct config *config) {
    const char *path = config->web_certificate;
    struct buf file = {0};
    char moment[MOMENT_TEXT_BYTES];
    out[0] = 0;
    if (!config->web_listen[0] || !path[0]) return;
    enum err err = dir_read_path(&file, path, WEB_PEM_BYTES_MAX);
    const struct web_term term = err == OK ? web_identity_term(bytes_of_buf(&file)) : (struct web_term){0};
    const uint64_t now_ms = clock_wall_ms(), ends_ms = term.ends_ms;
    buf_free(&file);
    moment_text(moment, term.begins_ms > now_ms ? term.begins_ms : ends_ms);
    if (ends_ms == 0)
        snprintf(out, WARNING_BYTES, "web.certificate (%s) could not be checked: %s", path,
                 err == OK ? "it is no certificate in PEM form" : err_text(err));
    else if (term.begins_ms > now_ms)
        snprintf(out, WARNING_BYTES,
                 "web.certificate (%s) is not valid before %s, and tools refuse it until then: check the clock, or replace it",
                 path, moment);
    else if (ends_ms <= now_ms + SOON_MS)
        snprintf(out, WARNING_BYTES, "web.certificate (%s) %s on %.10s, and tools refuse an expired one: replace it", path,
                 ends_ms <= now_ms ? "ended" : "ends", moment);
}

/* Checks the sso.yaml beside the configuration at `path`, if there is one. */
static enum outcome sso_check(const struct invocation *invocation, const char *path) {
    char folder[DIR_PATH_MAX] = ".", why[YAML_TREE_ERROR_MAX];
    const char *slash = strrchr(path, '/');
    struct buf settings = {0};
    if (slash) snprintf(folder, sizeof folder, "%.*s", (int)(slash - path), path);
    const enum err err = sso_settings_make(folder, LOG_LEVEL_INFO, &settings, why);
    buf_free(&settings);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_REFUSED, "%s", why);
}

static enum outcome run(const struct invocation *invocation) {
    struct config config;
    struct buf out = {0};
    char path[DIR_PATH_MAX];
    enum outcome outcome = settings_source_config(invocation, &config, path);
    if (outcome == OUTCOME_SUCCESS && config.web_listen[0]) outcome = sso_check(invocation, path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    unsigned port;
    const char *setting = low_port_setting(&config, &port);
    if (setting)
        return command_fail(
            invocation, OUTCOME_REFUSED,
            "%s: %s: the node's user may not open port %u. Choose one from 1024 on, such as 8443, or allow low ports "
            "with `sysctl net.ipv4.ip_unprivileged_port_start=%u`",
            path, setting, port, port);
    char warning[WARNING_BYTES];
    certificate_warning(warning, &config);
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        config_json(&json, &config);
        json_out_keys(&json, warning[0] ? KEY("web_certificate_problem", warning) : KEY_NIL("web_certificate_problem"));
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
    } else {
        buf_put_format(&out, "%s is valid.\n", path);
        if (!config.sync) buf_put_text(&out, "Warning: sync is false; a power cut loses acknowledged data.\n");
        if (config.web_metrics[0] && !loopback(config.web_metrics))
            buf_put_format(&out, "Warning: web.metrics (%s) is not on the loopback, and has neither TLS nor a password.\n",
                           config.web_metrics);
        if (warning[0]) buf_put_format(&out, "Beware: %s.\n", warning);
        if (!config.listen[0]) buf_put_text(&out, "The node only dials out: listen is empty.\n");
    }
    command_print_buf(&out);
    buf_free(&out);
    return OUTCOME_SUCCESS;
}

static const struct command_option options[] = {{"config", "PATH", "check the comity.yaml that `run --config PATH` would take"},
                                                {0}};

static const struct example examples[] = {
    {"Check the node's settings before a restart", "check-config"},
    {},
};

const struct command cmd_check_config = {
    .name = "check-config",
    .examples = examples,
    .forms = ONE_FORM("", "[--config PATH]"),
    .summary = "check DIR/comity.yaml and report its errors",
    .details = "With --config or $COMITY_CONFIG, or if the node was last started with one, the original is checked, not its copy.",
    .prints_json = true,
    .options = options,
    .run = run};
