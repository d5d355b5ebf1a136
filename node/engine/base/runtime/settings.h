/* settings: the engine's start-up settings, as the parent sends them (FRAME_SETTINGS). */
#ifndef NODE_ENGINE_SETTINGS_H
#define NODE_ENGINE_SETTINGS_H

#include "gossip/codec/schema.h"
#include "node/base/log.h"
#include "node/config/config.h"

struct engine_settings {
    enum log_level log_level;
    bool sync;
    uint64_t cache_bytes;
    uint64_t payload_quota_bytes;
    uint64_t allowance_disk_bytes, allowance_entry_bytes, allowance_time_ms; /* each partner's quotas, as in struct config */
    uint64_t scrub_every_ms;
    char dir[512];
    /* The endpoints at which partners reach this node, as in struct config; empty: the node only dials out. */
    char advertise[CONFIG_ADVERTISE_BYTES];
    char proxy[CONFIG_TEXT_MAX + 8];     /* "tcp://HOST:PORT" of the SOCKS5 proxy; empty: links are direct */
    char proxy_except[CONFIG_TEXT_MAX];  /* hosts that are dialled without the proxy, as in struct config */
    uint64_t web_begins_ms, web_ends_ms; /* when the web process's TLS certificate is valid; 0: it has none */
    bool web_unlimited;                  /* that certificate is the node's own, and its authority may certify any site */
    char web_lacking[CONFIG_TEXT_MAX];   /* a name of this node that the authority may not certify; empty: none */
    enum tlp live_pub_max;               /* the strictest label on the live feed's PUB socket; TLP_NONE: there is no such socket */
    bool factor_optional;                /* console users may act without a second factor */
    char backup_folder[CONFIG_TEXT_MAX]; /* as in struct config */
    bool backup_other_means;
    char portal_url[CONFIG_TEXT_MAX], portal_report[CONFIG_TEXT_MAX]; /* as in struct config */
    struct config_carrying carry_for;
};
SCHEMA_FOR(engine_settings);
void engine_settings_of_config(struct engine_settings *out, const struct config *config, const char *dir);

#endif
