
#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/settings.h"

#include <stdio.h>
#include <string.h>

void engine_settings_of_config(struct engine_settings *out, const struct config *config, const char *dir) {
    *out = (struct engine_settings){.log_level = LOG_LEVEL_INFO,
                                    .sync = config->sync,
                                    .cache_bytes = config->cache_bytes,
                                    .payload_quota_bytes = config->payload_quota_bytes,
                                    .allowance_disk_bytes = config->allowance_disk_bytes,
                                    .allowance_entry_bytes = config->allowance_entry_bytes,
                                    .allowance_time_ms = config->allowance_time_ms,
                                    .scrub_every_ms = config->scrub_every_ms,
                                    .factor_optional = config->web_factor_optional,
                                    .live_pub_max = config->live_pub[0] ? config->live_pub_label_max : TLP_NONE};
    log_level_of(config->log_level, &out->log_level);
    snprintf(out->dir, sizeof out->dir, "%s", dir);
    if (config->proxy_socks5[0]) snprintf(out->proxy, sizeof out->proxy, "tcp://%s", config->proxy_socks5);
    memcpy(out->proxy_except, config->proxy_except, sizeof out->proxy_except);
    memcpy(out->backup_folder, config->backup_folder, sizeof out->backup_folder);
    memcpy(out->portal_report, config->portal_report, sizeof out->portal_report);
    if (config->portal_listen[0]) memcpy(out->portal_url, config->portal_url, sizeof out->portal_url);
    out->backup_other_means = config->backup_other_means;
    out->carry_for = config->carry_for;
    memcpy(out->advertise, config->advertise, sizeof out->advertise);
}

static bool sound(const void *record) { return ((const struct engine_settings *)record)->dir[0] != 0; }

LAYOUT_WITH(engine_settings, 0, sound, IS8(1), U8(log_level), FLAG(sync), U64(cache_bytes), U64(payload_quota_bytes), CHARS16(dir),
            CHARS16(advertise), U64(web_begins_ms), U64(web_ends_ms), U8(live_pub_max, 0, TLP_AMBER_STRICT),
            U64(allowance_disk_bytes), U64(allowance_entry_bytes), U64(allowance_time_ms), U64(scrub_every_ms), CHARS16(proxy),
            CHARS8(proxy_except), FLAG(factor_optional), FLAG(web_unlimited), CHARS16(web_lacking), CHARS8(backup_folder),
            FLAG(backup_other_means), CHARS8(portal_url), CHARS8(portal_report), FLAG(carry_for.listed), CHARS16(carry_for.names));
