#include "node/net/net.h"

#include "gossip/codec/schema_table.h"

#define PEERS_MAX 1024

void net_settings_default(struct net_settings *settings) {
    *settings = (struct net_settings){.log_level = LOG_LEVEL_INFO, .links_max = NET_LINKS_MAX, .strangers_max = NET_STRANGERS_MAX};
}

static bool sound(const void *record) {
    const struct net_settings *settings = record;
    return !settings->listen[0] || endpoint_literal(bytes_of_text(settings->listen), true);
}

LAYOUT_WITH(net_settings, 0, sound, IS8(1), U8(log_level, 0, LOG_LEVEL_DEBUG), U16(links_max, 1, NET_LINKS_MAX),
            U16(strangers_max, 1, PEERS_MAX), CHARS8(listen), CHARS8(proxy_login.user), CHARS8(proxy_login.password));
LAYOUT(net_counts, U64(refused), U64(cut), U64(bytes_in), U64(bytes_out));
